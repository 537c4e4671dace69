/* SPDX-License-Identifier: MIT
 *
 * texts.c - interns the log lines, death messages and names of failure points of nodes in C.
 *
 * An event has no room for a text, so it holds the text's hash as a key. The table uses linear probing, and never
 * shrinks.
 */
#include "model/native/native_part.h"

#include <stdlib.h>
#include <string.h>

static struct kept_text {
    int64_t key;
    char *text; /* NULL: the slot is free */
} * table;
static size_t slots, used;

static struct kept_text *slot_of(int64_t key)
{
    size_t i = hash_mix((uint64_t)key) & (slots - 1);
    while (table[i].text != NULL && table[i].key != key)
        i = (i + 1) & (slots - 1);
    return &table[i];
}

static void grow(void)
{
    struct kept_text *old = table;
    const size_t n = slots;
    slots = n == 0 ? 1024 : 2 * n;
    table = calloc(slots, sizeof *table);
    if (table == NULL)
        guard_give_up("fencepost_log: out of memory");
    for (size_t i = 0; i < n; i++)
        if (old[i].text != NULL)
            *slot_of(old[i].key) = old[i];
    free(old);
}

/* Returns the text that has this key from now on. */
static const char *keep(int64_t key, const char *text)
{
    const int64_t blocks = sanitizer_blocks;
    if (2 * used >= slots)
        grow();
    struct kept_text *slot = slot_of(key);
    if (slot->text == NULL) {
        *slot = (struct kept_text){key, strdup(text)};
        used++;
    }
    if (slot->text == NULL)
        guard_give_up("fencepost_log: out of memory");
    sanitizer_blocks = blocks; /* these allocations must not count as the node's leaks */
    return slot->text;
}

const char *native_text(int64_t key) { return slots == 0 || slot_of(key)->text == NULL ? "" : slot_of(key)->text; }

int64_t native_text_keep(const char *text)
{
    const int64_t key = (int64_t)(hash_text(text) >> 1);
    (void)keep(key, text);
    return key;
}

uint16_t native_point_keep(const char *name)
{
    const uint16_t point = point_of_name(name);
    const char *first = keep(point, name);
    if (strcmp(first, name) != 0)
        guard_give_up("fencepost_fails: \"%s\" and \"%s\" have the same hash; rename one of them", first, name);
    return point;
}
