/* SPDX-License-Identifier: MIT
 *
 * texts.c - the logged lines and the deaths of nodes in C, by their hashes. Each text is kept once.
 */
#include "model/native/native_part.h"

#include <stdlib.h>
#include <string.h>

enum { BUCKETS = 4096 };

static struct kept_text {
    struct kept_text *next;
    int64_t key;
    char text[];
} * buckets[BUCKETS];

const char *native_text(int64_t key)
{
    for (const struct kept_text *kept = buckets[key % BUCKETS]; kept != NULL; kept = kept->next)
        if (kept->key == key)
            return kept->text;
    return "";
}

int64_t native_text_keep(const char *text)
{
    const int64_t key = (int64_t)(hash_text(text) >> 1);
    if (text[0] == '\0' || native_text(key)[0] != '\0')
        return key;
    struct kept_text *kept = malloc(sizeof *kept + strlen(text) + 1);
    if (kept == NULL)
        guard_give_up("fencepost_log: out of memory");
    *kept = (struct kept_text){buckets[key % BUCKETS], key};
    memcpy(kept->text, text, strlen(text) + 1);
    buckets[key % BUCKETS] = kept;
    return key;
}
