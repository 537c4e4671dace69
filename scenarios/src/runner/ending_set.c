/* SPDX-License-Identifier: MIT
 *
 * ending_set.c - a set of endings (`struct endings` in result.h), which the searches of `check`
 * fill and join. Equal hashes mean equal endings.
 *
 * What must stay true: a set with `has_question` holds at least one ending that is not accepted, even if it is full.
 */
#include <string.h>

#include "scenarios/src/runner/result.h"

/* False: there is no room. */
static bool pack_entries(struct endings *all, const struct result_entry *entries, uint32_t n, uint8_t *indexes)
{
    for (uint32_t i = 0; i < n; i++) {
        uint32_t at = 0;
        while (at < all->n_entries && result_entry_hash(&all->entry[at]) != result_entry_hash(&entries[i]))
            at++;
        if (at == ENDING_ENTRIES_MAX)
            return false;
        all->n_entries += at == all->n_entries;
        all->entry[at] = entries[i];
        indexes[i] = (uint8_t)at;
    }
    return true;
}

static bool pack_ending(struct endings *all, const struct other_ending *ending)
{
    struct packed_ending packed = {.is = ending->is};
    const bool has_room = all->n < ENDINGS_MAX && pack_entries(all, ending->entry, ending->is.n, packed.entry) &&
                          pack_entries(all, ending->listed, ending->is.n_listed, packed.listed);
    if (has_room)
        all->packed[all->n++] = packed;
    return has_room;
}

void endings_add(struct endings *all, const struct other_ending *ending)
{
    struct packed_ending *known = all->packed;
    while (known < all->packed + all->n && known->is.hash != ending->is.hash)
        known++;
    if (known < all->packed + all->n) {
        if (!known->is.is_accepted && known->is.culprit < ending->is.culprit)
            known->is.culprit = ending->is.culprit;
        if (ending->is.is_accepted || !known->is.is_accepted)
            return;
        *known = all->packed[--all->n]; /* it is a question after all */
    }
    if (!pack_ending(all, ending)) {
        all->more = true;
        if (!ending->is.is_accepted && !all->has_question) { /* the accepted ones give way to the first question */
            all->n = all->n_entries = 0;
            (void)pack_ending(all, ending);
        }
    }
    all->has_question |= !ending->is.is_accepted;
}

struct other_ending endings_get(const struct endings *all, uint32_t i)
{
    ASSERT(i < all->n);
    const struct packed_ending *packed = &all->packed[i];
    struct other_ending ending = {.is = packed->is};
    for (uint32_t k = 0; k < ending.is.n; k++)
        ending.entry[k] = all->entry[packed->entry[k]];
    for (uint32_t k = 0; k < ending.is.n_listed; k++)
        ending.listed[k] = all->entry[packed->listed[k]];
    return ending;
}

/* Inserts `skipped` (1 + a subject) into a descending list. The highest subjects and the highest example are kept, so
 * that the order of the runs does not matter. */
void endings_add_skipped(struct endings *all, uint32_t skipped, const struct result_entry *example)
{
    const bool is_higher_example = entry_is_higher(example, &all->skipped_example);
    if (skipped > all->skipped[0] || (skipped == all->skipped[0] && is_higher_example))
        all->skipped_example = *example;
    uint32_t to_insert = skipped;
    for (uint32_t i = 0; i < SKIPPED_SUBJECTS_MAX; i++) {
        const uint32_t listed = all->skipped[i];
        if (to_insert == listed)
            return;
        if (to_insert > listed) {
            all->skipped[i] = to_insert;
            to_insert = listed;
        }
    }
}

void endings_join(struct endings *all, const struct endings *more)
{
    all->more |= more->more;
    all->by_requirement |= more->by_requirement;
    all->by_ignore_line |= more->by_ignore_line;
    for (uint32_t i = 0; i < SKIPPED_SUBJECTS_MAX; i++)
        endings_add_skipped(all, more->skipped[i], &more->skipped_example);
    for (uint32_t i = 0; i < more->n; i++) {
        const struct other_ending ending = endings_get(more, i);
        endings_add(all, &ending);
    }
}

/* --- an ending for another case ----------------------------------------------------------------------------------- */

/* Each compiled case numbers its names anew. NONE32: `to` lacks this one. */
static uint32_t translate_name(const struct names *from, const struct names *to, int64_t name)
{
    for (uint32_t i = 0; i < to->n; i++)
        if (strcmp(to->text[i], from->text[name]) == 0)
            return i;
    return NONE32;
}

/* Returns false if `to` lacks one of its names. */
static bool translate_entry(const struct names *from, const struct names *to, struct result_entry *entry)
{
    bool lacks_name = false;
    if (entry->place.kind == PLACE_EFFECT) {
        const uint32_t effect = translate_name(from, to, entry->place.index);
        entry->place.index = (uint16_t)effect;
        lacks_name |= effect == NONE32;
    }
    if (entry->place.tag == TAG_TEXT) {
        entry->place.key = translate_name(from, to, entry->place.key);
        lacks_name |= entry->place.key == NONE32;
    }
    if (entry->value.tag == TAG_TEXT) {
        entry->value.v = translate_name(from, to, entry->value.v);
        lacks_name |= entry->value.v == NONE32;
    }
    return !lacks_name;
}

/* Leaves out the entries with a name that `to` lacks. */
static struct other_ending translate_ending(const struct names *from, const struct names *to,
                                            const struct other_ending *ending)
{
    struct other_ending translated = *ending;
    translated.is.n = 0;
    for (uint32_t i = 0; i < ending->is.n; i++) {
        translated.entry[translated.is.n] = ending->entry[i];
        translated.is.n += translate_entry(from, to, &translated.entry[translated.is.n]);
    }
    for (uint32_t i = 0; i < translated.is.n_listed; i++)
        if (!translate_entry(from, to, &translated.listed[i]))
            translated.is.n_listed = 0;
    return translated;
}

void endings_join_renamed(struct endings *all, const struct names *to, const struct endings *more,
                          const struct names *from)
{
    all->by_requirement |= more->by_requirement;
    all->by_ignore_line |= more->by_ignore_line;
    for (uint32_t i = 0; i < more->n; i++) {
        const struct other_ending own = endings_get(more, i), ending = translate_ending(from, to, &own);
        endings_add(all, &ending);
    }
}
