/* SPDX-License-Identifier: MIT
 *
 * references.c - memoises the search for reference results (serial.c), and sets its budget. result_part.h defines the
 * words.
 *
 * A search for faults judges thousands of runs, but they have few different sets of starts. Example: wherever worker a
 * crashes between its two writes, the starts are the same, so their orders are played only once. The search is also
 * deepened only on demand, because most results are among those of SERIAL_WHOLE.
 *
 * What must stay true:
 *  1. The key of an entry has all that can differ between two searches of one oracle. Whoever changes which subjects
 *     are compared must empty the cache.
 *  2. Deepening keeps the first n_whole results in their places.
 */
#include "scenarios/src/oracle/result_part.h"

#define LOW_BUDGET 1000 /* in place of FULL_BUDGET, with EFFORT_LOW (scenarios/src/runner/result.h) */

struct start_set one_start_each(const struct result_judge *j)
{
    ASSERT(j->scope.workers <= RESULT_WORKERS_MAX);
    struct start_set all = {.n = (uint8_t)j->scope.workers};
    for (uint8_t i = 0; i < all.n; i++)
        all.start[i].worker = i;
    return all;
}

/* Whether the orders are too many even if only one worker has stopped. Samples crash all of them, again and again, and
 * each new set of starts would then use up the whole budget for nothing. */
static bool one_crash_exceeds_budget(struct result_judge *j)
{
    struct references pilot = {.starts = one_start_each(j)};
    pilot.starts.start[0].optional = pilot.starts.start[0].stops = true;
    const uint64_t hidden = j->subjects.hidden;
    j->subjects.hidden = 0;
    enumerate_references(j, &pilot, SERIAL_WHOLE, FULL_BUDGET);
    enumerate_references(j, &pilot, SERIAL_ALL, FULL_BUDGET);
    j->subjects.hidden = hidden;
    return pilot.incomplete[SERIAL_ALL];
}

bool effort_is_low(struct result_judge *j)
{
    if (j->effort != EFFORT_SAMPLES)
        return j->effort == EFFORT_LOW;
    if (j->cost == COST_UNKNOWN) {
        const bool is_costly = one_crash_exceeds_budget(j);
        j->cost = is_costly ? COST_HIGH : COST_LOW;
    }
    return j->cost == COST_HIGH;
}

static uint64_t budget_for(struct result_judge *j, const struct start_set *starts, enum serial_depth depth)
{
    bool has_restart = false;
    for (uint32_t i = 0; i < starts->n; i++)
        has_restart |= worker_starts_again(starts, i);
    if (depth == SERIAL_WHOLE && !has_restart) /* these orders are few, and every verdict begins with them */
        return FULL_BUDGET;
    const bool saves_effort = effort_is_low(j);
    return saves_effort ? LOW_BUDGET : FULL_BUDGET;
}

/* Adds an empty entry if there is none. NULL: no memory. */
static struct references *cache_entry(struct result_judge *j, const struct start_set *starts, uint64_t lost)
{
    struct references *entry;
    for (entry = j->references; entry != NULL; entry = entry->next) {
        const bool same_setting = entry->hidden == j->subjects.hidden && entry->effort == j->effort;
        if (same_setting && entry->lost == lost && memcmp(&entry->starts, starts, sizeof *starts) == 0)
            return entry;
    }
    entry = arena_alloc(&j->arena, sizeof *entry);
    if (entry == NULL)
        return NULL;
    *entry = (struct references){
        .starts = *starts, .hidden = j->subjects.hidden, .lost = lost, .effort = j->effort, .next = j->references};
    j->references = entry;
    return entry;
}

const struct references *references_without(struct result_judge *j, const struct start_set *starts, uint64_t lost,
                                            enum serial_depth depth)
{
    ASSERT(starts->n <= STARTS_MAX);
    struct references *entry = cache_entry(j, starts, lost);
    if (entry == NULL)
        return NULL;
    while (entry->depth < depth && !j->arena.failed) {
        const enum serial_depth next = entry->depth + 1;
        const uint64_t budget = budget_for(j, starts, next);
        enumerate_references(j, entry, next, budget);
    }
    return j->arena.failed ? NULL : entry;
}

const struct references *references_of(struct result_judge *j, const struct start_set *starts, enum serial_depth depth)
{
    return references_without(j, starts, 0, depth);
}

bool all_references_break_rules(const struct references *all)
{
    for (uint32_t i = 0; i < all->list.n; i++)
        if (all->list.row[i].whole)
            return false;
    return all->breaks_rule;
}

/* A bit for each step_kind that has this side effect. */
static uint64_t kinds_with_effect(const struct result_judge *j, name_id effect)
{
    const struct model_plan *plan = &j->c->model;
    uint64_t kinds = 0;
    for (uint32_t pc = 0; pc < plan->n_code; pc++)
        if (step_is_effect(&plan->code[pc], effect) && j->subjects.roles[pc] & STEP_CHANGES)
            kinds |= UINT64_C(1) << j->step_kind[pc];
    return kinds;
}

bool exceeds_every_reference(const struct result_judge *j, const struct references *whole, const struct result *result)
{
    const struct model_plan *plan = &j->c->model;
    if (whole->incomplete[SERIAL_WHOLE])
        return false;
    for (uint32_t pc = 0; pc < plan->n_code; pc++) {
        if (!step_is(&plan->code[pc], HAS_SIDE_EFFECT))
            continue;
        const name_id effect = plan->code[pc].text;
        const uint64_t kinds = kinds_with_effect(j, effect);
        int64_t most = 0;
        for (uint64_t left = kinds; left != 0; left &= left - 1)
            most += whole->most.done[lowest_bit(left)];
        if (most > 0 && result_effects(result, effect) > most)
            return true;
    }
    return false;
}
