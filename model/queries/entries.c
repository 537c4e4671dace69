/* SPDX-License-Identifier: MIT
 *
 * entries.c - see entries.h.
 */
#include "model/queries/entries.h"

#include <string.h>

/* An index is kept as one number: twice a number, or twice a name plus one. A node and the text of its name have the
 * same name_id, so they are the same index. */
static bool encode(struct value index, int64_t *code)
{
    if (value_is_word(index))
        *code = 2 * index.v + 1;
    else if (index.tag == TAG_INT && index.v <= INT64_MAX / 4 && index.v >= INT64_MIN / 4)
        *code = 2 * index.v;
    else
        return false;
    return true;
}

struct value entry_index(const struct var_state *entry)
{
    ASSERT(entry->tag != TAG_NONE);
    return entry->index % 2 == 0 ? value_int(entry->index / 2) : value_name((name_id)(entry->index / 2));
}

uint32_t entry_count(const struct m *m, const struct var_state *first)
{
    uint32_t n = 0;
    while (n < m->p->entries && first[n].tag != TAG_NONE)
        n++;
    return n;
}

/* Where the entry with this index is, or where it belongs. */
static uint32_t position_of(const struct m *m, const struct var_state *first, int64_t code, bool *exists)
{
    uint32_t at = 0;
    while (at < m->p->entries && first[at].tag != TAG_NONE && time_before(m->s, first[at].index, code))
        at++;
    *exists = at < m->p->entries && first[at].tag != TAG_NONE && time_same(m->s, first[at].index, code);
    return at;
}

bool entry_get(const struct m *m, const struct var_state *first, struct value index, struct value *out)
{
    int64_t code;
    bool exists;
    if (!encode(index, &code))
        return false;
    const uint32_t at = position_of(m, first, code, &exists);
    *out = exists ? (struct value){first[at].v, first[at].tag} : value_none();
    return true;
}

int entry_set(const struct m *m, struct var_state *first, struct value index, struct value value)
{
    int64_t code;
    bool exists;
    if (!encode(index, &code))
        return FAIL_INDEX;
    const uint32_t at = position_of(m, first, code, &exists), n = entry_count(m, first);
    if (value.tag == TAG_NONE) {
        if (exists) {
            memmove(&first[at], &first[at + 1], (n - at - 1) * sizeof *first);
            first[n - 1] = (struct var_state){0};
        }
        return 0;
    }
    if (!exists && n == m->p->entries)
        return FAIL_ENTRIES;
    if (!exists)
        memmove(&first[at + 1], &first[at], (n - at) * sizeof *first);
    first[at] = (struct var_state){.v = value.v, .index = code, .tag = (uint8_t)value.tag};
    return 0;
}
