/* SPDX-License-Identifier: MIT
 *
 * ending_notes.c - describes an ending that only a fault leads to, and notes it for the answer. endings.c and
 * new_endings.c find such endings, and result_part.h defines the words.
 *
 * A description has a few places for the question, and all places that a line must list (listed.c). Endings that the
 * file accepts are noted too, because the line that a question offers must not rule them out.
 */
#include "scenarios/src/oracle/verdict_part.h"

/* --- what the answer shows ---------------------------------------------------------------------------------------- */

static bool subject_differs_from_calm(const struct result_judge *j, const struct result *result, uint32_t subject)
{
    struct result_pair pair;
    for (uint32_t i = 0, k = 0; result_next_pair(result, &j->calm, &i, &k, &pair);)
        if (is_unlike_calm(j, &pair) && subject_of_place(&j->subjects, pair.place) == subject)
            return true;
    return false;
}

static bool is_existence_of_rows(struct result_place place)
{
    return place.kind == PLACE_ROW || place.kind == PLACE_ROWS;
}

/* Whether a place that ends as in the calm run helps to read the ending, as the first of two equal invoice numbers. */
static bool is_context(const struct result_judge *j, const struct result *result, const struct result_pair *pair,
                       enum ending_detail detail)
{
    if (is_existence_of_rows(pair->place) || pair->a.v == result_at_start(j, pair->place).v)
        return false;
    if (detail == SHOW_ALL_CHANGES || pair->place.kind == PLACE_EFFECT)
        return true;
    return subject_differs_from_calm(j, result, subject_of_place(&j->subjects, pair->place));
}

/* Summarises the result by the places that differ from the calm run, and by as much context as fits beside them. The
 * existence of rows is omitted if their values show it. */
static struct other_ending summarise(const struct result_judge *j, const struct result *result,
                                     enum ending_detail detail)
{
    struct result_pair pair;
    uint32_t different_values = 0;
    for (uint32_t i = 0, k = 0; result_next_pair(result, &j->calm, &i, &k, &pair);)
        if (is_unlike_calm(j, &pair) && !is_existence_of_rows(pair.place))
            different_values++;

    struct other_ending ending = {.is = {.hash = result->hash, .is_calm = result->hash == j->calm.hash}};
    uint32_t n_context = 0;
    for (uint32_t i = 0, k = 0; ending.is.n < ENDING_PLACES_MAX && result_next_pair(result, &j->calm, &i, &k, &pair);) {
        if (is_unlike_calm(j, &pair)) {
            if (is_existence_of_rows(pair.place) && different_values > 0)
                continue;
        } else {
            const bool has_room = different_values + n_context < ENDING_PLACES_MAX;
            if (!has_room || !is_context(j, result, &pair, detail))
                continue;
            n_context++;
        }
        ending.entry[ending.is.n++] = (struct result_entry){pair.place, pair.a};
    }
    return ending;
}

/* Whether a line can name the entry. */
static bool can_be_listed(const struct result_judge *j, const struct result_entry *entry)
{
    const struct result_place place = entry->place;
    const bool has_plain_key = place.tag == TAG_NONE || place.tag == TAG_TEXT ||
                               (place.tag == TAG_INT && place.key >= 0);
    return !place_is_hash(place) && !place_expires(j->subjects.p, place) &&
           (has_plain_key || (place.kind == PLACE_COUNT && value_is_placeholder((struct value){place.key, place.tag})));
}

/* An entry that a line must list may stand for several places of the result, as the total of a side effect does. */
static bool listed_entry_is_new(struct result_judge *j, const struct result *result, const struct result_entry *entry)
{
    struct result_place place = entry->place;
    if (place.kind == PLACE_ROW)
        place.column = 0;
    for (uint32_t i = 0; place.kind == PLACE_EFFECT && place.tag == TAG_NONE && i < result->n; i++) {
        const struct result_entry *part = &result->entry[i];
        if (part->place.kind == PLACE_EFFECT && part->place.index == place.index)
            return result_effects(&j->calm, place.index) == 0 && value_is_new(j, part->place, part->value);
    }
    return value_is_new(j, place, result_value(result, place));
}

/* Adds what a line must list, and the jobs that have ended in a new way. */
static void add_listing(struct result_judge *j, struct sim *sim, const struct result *result, uint64_t components,
                        struct other_ending *ending)
{
    struct result_entry end;
    uint32_t n_ends = 0;
    for (uint32_t cursor = 0; next_new_job_end(j, sim, &cursor, &end);)
        n_ends += (component_of_place(j, end.place) & components) != 0;
    find_places_to_list(j, sim, result, components);
    ending->is.hash = result->forgotten.tables;
    ending->is.has_unnamed_rows = subject_with_unnamed_rows(j, result, components) != NONE32;
    ending->is.n_listed = j->to_list.n <= LISTED_PLACES_MAX && !ending->is.has_unnamed_rows ? j->to_list.n : 0;
    for (uint32_t i = 0; i < j->to_list.n; i++) {
        const struct result_entry *entry = &j->to_list.row[i];
        const bool is_job_end = entry->place.kind == PLACE_JOB ||
                                (n_ends > 0 && subject_has_several_job_ends(
                                                   &j->subjects, subject_of_place(&j->subjects, entry->place)));
        if (is_job_end && ending->is.n < ENDING_PLACES_MAX)
            ending->entry[ending->is.n++] = *entry;
        if (!can_be_listed(j, entry))
            ending->is.n_listed = 0;
        ending->is.hash += result_entry_hash(entry);
        if (i >= LISTED_PLACES_MAX)
            continue;
        ending->listed[i] = *entry;
        if (is_job_end || listed_entry_is_new(j, result, entry))
            ending->is.unusual |= UINT32_C(1) << i;
    }
}

/* --- the notes ---------------------------------------------------------------------------------------------------- */

static void note_accepted(struct result_judge *j, struct other_ending ending)
{
    ending.is.is_accepted = true;
    if (ending.is.unusual != 0)
        endings_add(&j->endings, &ending);
}

static void note_listed(struct result_judge *j, struct sim *sim, const struct result *result, uint64_t components)
{
    struct other_ending ending = {0};
    j->endings.by_requirement = true;
    add_listing(j, sim, result, components, &ending);
    note_accepted(j, ending);
}

static void note_ending(struct result_judge *j, const struct other_ending *ending)
{
    if (ignores_rule(j, INV_RIGHT_RESULT))
        return;
    if (ending->is.culprit == 0 && j->c->confirmed >> DOUBT_ENDING & 1) {
        j->endings.by_ignore_line = true;
        note_accepted(j, *ending);
        return;
    }
    endings_add(&j->endings, ending);
    if (!j->has_ending)
        j->ending = *ending;
    j->has_ending = true;
}

static uint64_t components_unlike_calm(const struct result_judge *j, const struct result *result)
{
    struct result_pair pair;
    uint64_t components = 0;
    for (uint32_t i = 0, k = 0; result_next_pair(result, &j->calm, &i, &k, &pair);)
        components |= is_unlike_calm(j, &pair) ? component_of_place(j, pair.place) : 0;
    return components;
}

/* No line lists what a node has saved, or whether a job is open. */
static bool line_can_accept(const struct result_judge *j, const struct result *result)
{
    struct result_pair pair;
    for (uint32_t i = 0, k = 0; result_next_pair(result, &j->calm, &i, &k, &pair);)
        if (result_pair_differs(&pair) && pair.place.kind >= PLACE_SAVED)
            return false;
    return true;
}

bool line_accepts_result(struct result_judge *j, struct sim *sim, const struct result *result)
{
    const uint64_t components = components_unlike_calm(j, result);
    if (!line_can_accept(j, result) || subject_with_unnamed_rows(j, result, components) != NONE32)
        return false;
    find_places_to_list(j, sim, result, components);
    return one_line_lists_all(j, sim) || expectation_lists_all(j, sim);
}

void note_accepted_result(struct result_judge *j, struct sim *sim, const struct result *result)
{
    note_listed(j, sim, result, components_unlike_calm(j, result));
}

/* `ignore rule same-ending` does not accept what a handler writes. If nothing else differs, that may be only a log. */
static void blame_handler_data(const struct result_judge *j, const struct result *result, struct other_ending *ending)
{
    struct result_pair pair;
    bool work_differs = false;
    for (uint32_t i = 0, k = 0; result_next_pair(result, &j->calm, &i, &k, &pair);) {
        if (!place_is_of_handlers(j, pair.place))
            work_differs |= result_pair_differs(&pair);
        else if (is_unlike_calm(j, &pair) && ending->is.culprit == 0)
            ending->is.culprit = 1 + subject_of_place(&j->subjects, pair.place);
    }
    ending->is.log = work_differs ? 0 : ending->is.culprit;
}

void note_other_ending(struct result_judge *j, struct sim *sim, const struct result *result, enum ending_detail detail)
{
    struct other_ending ending = summarise(j, result, detail);
    if (line_can_accept(j, result))
        add_listing(j, sim, result, components_unlike_calm(j, result), &ending);
    if (j->looks_for_endings != ENDINGS_OF_WORK)
        blame_handler_data(j, result, &ending);
    note_ending(j, &ending);
}

/* No line lists what a node has saved. So each such value that a line would have to list is a question of its own. */
static void note_saves(struct result_judge *j, struct sim *sim, const struct result *result, uint64_t components)
{
    struct result_pair pair;
    for (uint32_t i = 0, k = 0; result_next_pair(result, &j->calm, &i, &k, &pair);) {
        if (pair.place.kind != PLACE_SAVED || requirement_covers(j, sim, &pair))
            continue;
        if (!result_pair_differs(&pair) && !(component_of_place(j, pair.place) & components))
            continue;
        struct other_ending ending = summarise(j, result, SHOW_ALL_CHANGES);
        ending.is.culprit = 1 + subject_of_place(&j->subjects, pair.place);
        note_ending(j, &ending);
    }
}

bool accept_ending(struct result_judge *j, struct sim *sim, const struct result *result, struct classified found)
{
    if (found.kind == LISTED_BY_LINE) {
        note_listed(j, sim, result, found.components);
        note_saves(j, sim, result, found.components);
    }
    if (found.kind != MERELY_NEW)
        return found.kind == LISTED_BY_LINE;
    struct other_ending ending = summarise(j, result, SHOW_ALL_CHANGES);
    add_listing(j, sim, result, found.components, &ending);
    ending.is.culprit = 1 + found.new_subject;
    note_ending(j, &ending);
    return true;
}

const struct other_ending *describe_wrong_ending(struct result_judge *j, struct sim *sim, struct reference_span span)
{
    struct other_ending *ending = &j->wrong_ending;
    const struct result *nearest = nearest_reference(j, &j->got, span);
    struct result_pair pair;
    uint64_t components = 0;
    for (uint32_t i = 0, k = 0; result_next_pair(&j->got, nearest, &i, &k, &pair);)
        components |= values_match(j, &pair) ? 0 : component_of_place(j, pair.place);
    ending->is.n = ending->is.unusual = 0;
    add_listing(j, sim, &j->got, components, ending);
    if (!listing_has_change(j) || a_job_waits(j))
        ending->is.n_listed = 0;
    return ending;
}

/* A result says only whether a job is open, so a job that has run out of attempts looks like one that is done. The
 * states of a table's jobs have a question of their own (uncompared.c). */
void note_job_ends(struct result_judge *j, struct sim *sim, const struct result *result)
{
    struct result_entry end;
    for (uint32_t cursor = 0; next_new_job_end(j, sim, &cursor, &end);) {
        struct other_ending ending = {0};
        add_listing(j, sim, result, component_of_place(j, end.place), &ending);
        const bool is_decided = j->subjects.traits[subject_of_place(&j->subjects, end.place)] & TRAIT_DECIDED;
        if (end.place.kind != PLACE_JOB || is_decided || one_line_lists_all(j, sim))
            note_accepted(j, ending);
        else
            note_ending(j, &ending);
    }
}
