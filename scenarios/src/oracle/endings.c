/* SPDX-License-Identifier: MIT
 *
 * endings.c - finds the *other endings*: results that are no harm, but that only a fault leads to. The user is
 * asked about them: "may a run end with ...?" result_part.h defines the words. Begin with
 * is_fault_free_ending(), at the end.
 *
 * There are two kinds. A *new ending* matches no reference run (new_endings.c), and only a line that lists it accepts
 * it. This file finds the other kind.
 *
 * The reference runs of a verdict repeat the restarts of the judged run, and let its failed workers stop between two
 * rounds. That avoids false alarms, but it also accepts whatever those faults do. Example: a worker keeps its next
 * invoice number in memory. If it restarts, two orders get invoice 1, and so they do in the reference run.
 *
 * So a right result is compared a second time, with *fault-free* references. In those, each worker runs to its end, or
 * does not run at all if it has failed in the judged run. If none of them has the result, it is an other ending.
 *
 * Three things let the user decide otherwise:
 *  - An `at end` line says what is right for the data that differs. That line then judges it (stated.c).
 *  - The program does its work again at each start. That has an "if" of its own, so here a worker may restart once it
 *    has finished.
 *  - The file ignores whole-work. A worker may then stop between two rounds.
 *
 * What must stay true:
 *  1. Nothing here changes a verdict, so `check` still agrees with the replay of its examples.
 *  2. The events of these references are counted apart. A short search for likely harm would otherwise spend all its
 *     work on them.
 */
#include "scenarios/src/oracle/verdict_part.h"

const struct endings *result_endings(const struct result_judge *j) { return &j->endings; }

void result_look_for_endings(struct result_judge *j, enum endings_wanted wanted)
{
    if (j != NULL)
        j->looks_for_endings = j->scope.compares && !ignores_rule(j, INV_RIGHT_RESULT) ? wanted : NO_ENDINGS;
}

void result_add_ending(struct result_judge *j, struct sim *sim, const struct names *names, struct endings *all)
{
    result_look_for_endings(j, ALL_ENDINGS);
    (void)result_judge(j, sim, &(struct result_verdict){0});
    result_look_for_endings(j, NO_ENDINGS);
    endings_join_renamed(all, names, &j->endings, j->c->sim.names);
}

/* --- the second comparison ---------------------------------------------------------------------------------------- */

bool result_repeat_is_doubtful(const struct result_judge *j, uint32_t subject)
{
    const uint8_t traits = j->subjects.traits[subject];
    const bool is_accepted = subject >= j->subjects.effects && ignores_rule(j, INV_EFFECT_ONCE);
    return traits & TRAIT_REPEATS && !(traits & TRAIT_BOUNDED) && !is_accepted;
}

/* Whether the user has confirmed that each start does the work again, or is going to be asked that. */
static bool restarts_have_own_doubt(struct result_judge *j)
{
    if (each_start_is_a_request(j->c))
        return true;
    result_try_restarts(j);
    for (uint32_t subject = 0; subject < j->subjects.n; subject++)
        if (result_repeat_is_doubtful(j, subject))
            return true;
    return false;
}

/* A program that should run for ever, and that an error has ended. Its process is up, so nobody restarts it. */
static bool has_abandoned_its_work(const struct result_judge *j, struct sim *sim, uint16_t process)
{
    if (!j->flow->is_service[process] || worker_claims_jobs(&j->c->model, process))
        return false;
    const struct worker_starts state = query_starts(sim, process);
    return sim_process_up(sim, process) && state.gave_up && !state.goes_on;
}

/* A result that is compared with the fault-free references, and the run that has it. */
struct comparison {
    struct sim *sim;
    const struct result *got;
    const struct start_set *starts;
    bool asks_requirements; /* a difference is accepted if a requirement covers it */
};

/* All workers, with one start each or with all that they had. A worker may be left out if its last start has failed. */
static struct start_set fault_free_starts(const struct result_judge *j, const struct comparison *comparison,
                                          bool with_restarts)
{
    const struct start_set *judged = comparison->starts;
    struct start_set all = {.may_be_down = judged->may_be_down, .runs_to_end = !ignores_rule(j, INV_WHOLE_WORK)};
    uint32_t i = 0;
    for (uint8_t worker = 0; worker < j->scope.workers; worker++) {
        const uint32_t workers_left = j->scope.workers - worker; /* each needs room for one start */
        bool has_failed = true;                                  /* one without a start has left no trace */
        for (; i < judged->n && judged->start[i].worker == worker; i++) {
            if (with_restarts && worker_starts_again(judged, i) && all.n + workers_left < STARTS_MAX)
                all.start[all.n++] = (struct start){.worker = worker, .optional = true};
            has_failed = judged->start[i].optional;
        }
        const bool may_be_left_out = has_failed && !has_abandoned_its_work(j, comparison->sim, j->worker[worker]);
        all.start[all.n++] = (struct start){.worker = worker, .optional = may_be_left_out};
    }
    ASSERT(i == judged->n); /* they are sorted by worker */
    return all;
}

static bool matches(struct result_judge *j, const struct comparison *comparison, const struct result *reference)
{
    if (comparison->got->hash == reference->hash)
        return true;
    if (reference->forgotten.tables & ~comparison->got->forgotten.tables)
        return false; /* its rows have expired, but ours were never written */
    struct result_pair pair;
    for (uint32_t i = 0, k = 0; result_next_pair(comparison->got, reference, &i, &k, &pair);) {
        if (!result_pair_differs(&pair) || is_accepted_repeat(j, &pair))
            continue;
        if (j->looks_for_endings == ENDINGS_OF_WORK && place_is_of_handlers(j, pair.place))
            continue;
        if (!comparison->asks_requirements || !requirement_covers(j, comparison->sim, &pair))
            return false;
    }
    return true;
}

static bool search_for_match(struct result_judge *j, const struct comparison *comparison,
                             const struct start_set *starts)
{
    const struct references *all = NULL;
    for (enum serial_depth depth = SERIAL_WHOLE; depth <= SERIAL_ALL; depth++) {
        all = references_of(j, starts, depth);
        if (all == NULL)
            return false;
        for (uint32_t i = 0; i < all->list.n; i++)
            if (matches(j, comparison, &all->list.row[i].result))
                return true;
    }
    if (!all->incomplete[SERIAL_ALL])
        return false;
    /* The list is incomplete, and may lack the match. That counts as no match, so the user is asked. Only a sample with
     * low effort lets the ending pass, because it proves nothing anyway. */
    return j->effort == EFFORT_SAMPLES && effort_is_low(j);
}

/* A conflict can reach a handler without any fault, and nothing has judged what that handler wrote. */
static bool calm_is_a_reference(const struct result_judge *j)
{
    struct result_pair pair;
    for (uint32_t i = 0, k = 0; j->has_handler_data && result_next_pair(&j->calm, &j->at_start, &i, &k, &pair);)
        if (result_pair_differs(&pair) && place_is_of_handlers(j, pair.place))
            return j->looks_for_endings == ENDINGS_OF_WORK;
    return true;
}

static bool search_fault_free_runs(struct result_judge *j, const struct comparison *comparison)
{
    if (calm_is_a_reference(j) && matches(j, comparison, &j->calm))
        return true;
    const struct start_set once = fault_free_starts(j, comparison, false);
    const struct start_set with_restarts = fault_free_starts(j, comparison, true);
    const bool found = search_for_match(j, comparison, &once);
    if (found || with_restarts.n == once.n)
        return found;
    const bool may_restart = restarts_have_own_doubt(j);
    if (!may_restart)
        return false;
    return search_for_match(j, comparison, &with_restarts);
}

bool result_has_new_value(struct result_judge *j, const struct result *result)
{
    struct result_pair pair;
    for (uint32_t i = 0, k = 0; result_next_pair(result, &j->calm, &i, &k, &pair);)
        if (is_unlike_calm(j, &pair) && value_is_new(j, pair.place, pair.a))
            return true;
    return false;
}

bool is_fault_free_ending(struct result_judge *j, struct sim *sim, const struct result *result,
                          const struct start_set *judged)
{
    ASSERT(j->subjects.hidden == 0);
    const uint64_t events_before = j->plain.events;
    note_job_ends(j, sim, result);
    struct comparison comparison = {.sim = sim, .got = result, .starts = judged};
    bool found = (j->looks_for_endings == NEW_VALUES && !result_has_new_value(j, result)) ||
                 search_fault_free_runs(j, &comparison);
    if (!found) {
        comparison.asks_requirements = true;
        found = line_accepts_result(j, sim, result) || search_fault_free_runs(j, &comparison);
        if (found)
            note_accepted_result(j, sim, result);
    }
    j->events_for_endings += j->plain.events - events_before;
    j->plain.events = events_before;
    return found;
}
