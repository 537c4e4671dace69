/* SPDX-License-Identifier: MIT
 *
 * differences.c - compares a result with a list of reference results, place by place. It plays no runs.
 *
 * Example: a transfer moves all 10 from x to y. Its references end with (x 0, y 10), which is whole, or (x 0, y 0).
 *
 *     the judged run   matches a whole one   each value is possible   something happened too often
 *     x 0, y 10        yes                   yes                      no
 *     x 0, y 0         no                    yes                      no
 *     x 0, y 20        no                    no                       yes
 *
 * A *place* is one value of a result, such as a key, a cell or the count of a side effect. A *subject* is a group of
 * places, such as a column. A *reference* is the result of a serial run without faults; it is *whole* if no worker
 * stopped between two changes of a round. j->calm is the result of the concurrent run without faults.
 *
 * A wrong "matches" or "is possible" is the dangerous error: it can hide harm. So can a wrong "not too often", because
 * compare.c then goes on to look for an excuse. The opposite errors give false alarms.
 *
 * What must stay true:
 *  1. Only values_match() says whether a difference between two values counts.
 *  2. Results with equal hashes are taken as equal.
 */
#include "scenarios/src/oracle/verdict_part.h"

/* Users expect every job to be done, so a reference with an open job counts as so many differences further away. */
#define OPEN_JOB_PENALTY 65535

/* --- one place ---------------------------------------------------------------------------------------------------- */

bool is_accepted_repeat(const struct result_judge *j, const struct result_pair *pair)
{
    if (!ignores_rule(j, INV_EFFECT_ONCE) || pair->place.kind != PLACE_EFFECT)
        return false;
    return pair->b.v > 0 && pair->a.v > pair->b.v;
}

bool place_is_of_handlers(const struct result_judge *j, struct result_place place)
{
    return j->has_handler_data && j->subjects.of_handlers[subject_of_place(&j->subjects, place)];
}

bool is_unlike_calm(const struct result_judge *j, const struct result_pair *pair)
{
    return result_pair_differs(pair) ||
           (place_is_of_handlers(j, pair->place) && !same_in_results(pair->a, result_at_start(j, pair->place)));
}

/* A saved variable may be data, or only a note for the node's own recovery. What only failure handlers write may be a
 * refund, or only a log. So a difference in either is no harm. It is an other ending (endings.c). */
bool values_match(const struct result_judge *j, const struct result_pair *pair)
{
    return !result_pair_differs(pair) || pair->place.kind == PLACE_SAVED || is_accepted_repeat(j, pair) ||
           place_is_of_handlers(j, pair->place);
}

/* Whether some reference has the value pair.a at this place. */
bool value_is_possible(const struct result_judge *j, struct reference_span span, struct result_pair pair)
{
    for (uint32_t i = 0; i < span.n; i++) {
        pair.b = result_value(&span.row[i].result, pair.place);
        if (values_match(j, &pair))
            return true;
    }
    /* Another worker may still take a job. If only the contents of rows differ, each value is a possible one. */
    return pair.place.kind == PLACE_JOB || place_is_hash(pair.place);
}

/* A number that repeated work can push too far, such as a balance or the count of a side effect. */
static bool is_amount(const struct result_entry *entry)
{
    const enum place_kind kind = entry->place.kind;
    return entry->value.tag == TAG_INT && kind != PLACE_ROW && kind < PLACE_COUNT;
}

/* Whether the entry lies outside the range of its initial value and its values in the references. */
static bool is_out_of_range(const struct result_judge *j, struct reference_span span, const struct result_entry *entry)
{
    int64_t least = result_at_start(j, entry->place).v, most = least;
    for (uint32_t i = 0; i < span.n; i++) {
        const int64_t value = result_value(&span.row[i].result, entry->place).v;
        if (value < least)
            least = value;
        if (value > most)
            most = value;
    }
    return entry->value.v < least || entry->value.v > most;
}

bool has_moved_too_far(const struct result_judge *j, struct reference_span span, const struct result_entry *entry)
{
    const struct result_pair pair = {.place = entry->place, .a = entry->value};
    return is_amount(entry) && !value_is_possible(j, span, pair) && is_out_of_range(j, span, entry);
}

/* A place that only a server changes counts for all components. */
uint64_t component_of_place(const struct result_judge *j, struct result_place place)
{
    const uint64_t component = j->subjects.component[subject_of_place(&j->subjects, place)];
    return component != 0 ? component : ALL_COMPONENTS;
}

/* --- whole results ------------------------------------------------------------------------------------------------ */

static uint32_t count_differences(const struct result_judge *j, const struct result *result,
                                  const struct result *reference)
{
    struct result_pair pair;
    uint32_t count = 0;
    for (uint32_t i = 0, k = 0; result_next_pair(result, reference, &i, &k, &pair);)
        count += !values_match(j, &pair);
    return count;
}

bool matches_whole_reference(const struct result_judge *j, const struct result *result, struct reference_span span)
{
    /* Otherwise values_match() is plain equality, and the hash decides. */
    const bool unequal_may_match = j->has_handler_data || ignores_rule(j, INV_EFFECT_ONCE) ||
                                   j->subjects.keeps_expired != 0 || j->subjects.saved < j->subjects.effects;
    for (uint32_t i = 0; i < span.n; i++) {
        const struct reference *reference = &span.row[i];
        if (!reference->whole)
            continue;
        if (reference->result.hash == result->hash)
            return true;
        if (unequal_may_match && count_differences(j, result, &reference->result) == 0)
            return true;
    }
    return false;
}

/* Whether there are such components, and all differences of j->got from the reference are in them. */
bool differs_only_in(const struct result_judge *j, const struct result *reference, uint64_t components)
{
    if (components == 0)
        return false;
    struct result_pair pair;
    for (uint32_t i = 0, k = 0; result_next_pair(&j->got, reference, &i, &k, &pair);)
        if (!values_match(j, &pair) && !(component_of_place(j, pair.place) & components))
            return false;
    return true;
}

/* Jobs are sorted last. */
static bool has_open_job(const struct result *result)
{
    return result->n > 0 && result->entry[result->n - 1].place.kind == PLACE_JOB;
}

/* The whole reference with the fewest differences from the result. A tie goes to the run with more starts. */
const struct result *nearest_reference(const struct result_judge *j, const struct result *result,
                                       struct reference_span span)
{
    ASSERT(span.n > 0);
    const struct reference *best = span.row;
    uint32_t least = NONE32;
    for (uint32_t i = 0; i < span.n; i++) {
        const struct reference *reference = &span.row[i];
        if (!reference->whole)
            continue;
        uint32_t distance = count_differences(j, result, &reference->result);
        if (has_open_job(&reference->result))
            distance += OPEN_JOB_PENALTY;
        if (distance < least || (distance == least && reference->starts > best->starts)) {
            best = reference;
            least = distance;
        }
    }
    return &best->result;
}

/* --- what a report names ------------------------------------------------------------------------------------------ */

/* Names the first place that has an impossible value, or else the first that differs from verdict->nearest. */
static void name_difference(const struct result_judge *j, struct reference_span span, struct result_verdict *verdict)
{
    const struct subjects *subjects = &j->subjects;
    struct result_pair pair;
    uint32_t first = NONE32;
    verdict->each_is_possible = verdict->only_difference = true;
    for (uint32_t i = 0, k = 0; result_next_pair(&j->got, verdict->nearest, &i, &k, &pair);) {
        if (values_match(j, &pair))
            continue;
        const uint32_t subject = subject_of_place(subjects, pair.place);
        const name_id owner = subject_owner(subjects, subject);
        const bool is_first_impossible = verdict->each_is_possible && !value_is_possible(j, span, pair);
        if (first == NONE32 || is_first_impossible) {
            verdict->differs = pair;
            verdict->about = owner;
        }
        if (first == NONE32)
            first = subject;
        if (is_first_impossible)
            verdict->each_is_possible = false;
        /* A missing or extra row and its cells are one difference. Subjects are numbered keys first, then columns,
         * and then, from `tables` on, the rows of tables, queues and side effects. */
        const bool is_cell_of_first = first >= subjects->tables && subject < subjects->tables &&
                                      owner == verdict->about;
        if (subject != first && !is_cell_of_first)
            verdict->only_difference = false;
    }
}

/* The nearest whole reference that has the value pair->a at that place. NULL: there is none. */
static const struct result *nearest_with_value(const struct result_judge *j, struct reference_span span,
                                               const struct result_pair *pair)
{
    const struct result *best = NULL;
    uint32_t least = NONE32;
    for (uint32_t i = 0; i < span.n; i++) {
        const struct result *reference = &span.row[i].result;
        if (!span.row[i].whole || !same_in_results(result_value(reference, pair->place), pair->a))
            continue;
        const uint32_t distance = count_differences(j, &j->got, reference);
        if (distance < least) {
            best = reference;
            least = distance;
        }
    }
    return best;
}

void describe_difference(const struct result_judge *j, struct reference_span span, struct result_verdict *verdict)
{
    verdict->nearest = nearest_reference(j, &j->got, span);
    name_difference(j, span, verdict);

    /* A reference that agrees at the named place disagrees at another. Those two values do not go together. */
    const struct result *agreeing = nearest_with_value(j, span, &verdict->differs);
    if (agreeing == NULL)
        return;
    for (uint32_t i = 0, k = 0; result_next_pair(&j->got, agreeing, &i, &k, &verdict->beside);)
        if (!values_match(j, &verdict->beside))
            return;
}

/* --- waiting jobs ------------------------------------------------------------------------------------------------- */

static bool is_waiting_job(const struct result_pair *with_calm)
{
    return with_calm->place.kind == PLACE_JOB && with_calm->a.v > with_calm->b.v;
}

int64_t count_waiting_jobs(const struct result_judge *j, const struct result *result)
{
    if (!has_open_job(result))
        return 0;
    struct result_pair pair;
    int64_t count = 0;
    for (uint32_t i = 0, k = 0; result_next_pair(result, &j->calm, &i, &k, &pair);)
        if (is_waiting_job(&pair))
            count += pair.a.v - pair.b.v;
    return count;
}

void blame_waiting_job(const struct result_judge *j, struct result_verdict *verdict)
{
    for (uint32_t i = 0, k = 0; result_next_pair(&j->got, &j->calm, &i, &k, &verdict->differs);)
        if (is_waiting_job(&verdict->differs))
            break;
    ASSERT(is_waiting_job(&verdict->differs));
    verdict->about = subject_owner(&j->subjects, subject_of_place(&j->subjects, verdict->differs.place));
}
