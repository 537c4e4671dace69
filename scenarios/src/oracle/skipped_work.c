/* SPDX-License-Identifier: MIT
 *
 * skipped_work.c - finds two problems that a right result can hide. Only the user can say whether they matter, so they
 * are noted for the report. result_part.h defines the words.
 *
 * Skipped work. A start that has failed may be left out, as if its request had never come. That is fair if it crashed,
 * or stopped because a server did not answer. But a worker that is turned away by the lock or marker of a dead one
 * takes the work for done, and so does one that ignores a failed write.
 *
 * Late side effects. A result counts side effects, but has no order. So an old leader may point DNS at itself after
 * the new one has done so.
 *
 * What must stay true:
 *  1. Neither problem is harm: they are only notes beside a right result.
 *  2. The notes do not depend on the order in which the runs are judged, because several processes share a search.
 */
#include "model/program/graph.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/result_part.h"

/* --- skipped work -------------------------------------------------------------------------------------------- */

/* A worker that claims jobs is also turned away when there is no job. If a job still waits, the verdict tries
 * whether it can be done. If none does, what is missing was skipped. */
uint32_t workers_that_skipped(const struct result_judge *j, struct sim *sim, bool job_waits)
{
    uint32_t workers = 0;
    for (uint32_t i = 0; i < j->scope.workers && i < RESULT_WORKERS_MAX; i++) {
        const struct worker_starts starts = query_starts(sim, j->worker[i]);
        if (!starts.gave_up || !(starts.flags & START_SKIPPED))
            continue;
        const bool may_still_get_done = job_waits && worker_claims_jobs(&j->c->model, j->worker[i]);
        if (!may_still_get_done)
            workers |= UINT32_C(1) << i;
    }
    return workers;
}

bool each_start_is_a_request(const struct compiled *c) { return c->confirmed >> DOUBT_REPEATS & 1; }

/* Two workers of one cron job turn each other away on purpose. So work counts as missing only if the calm run does it,
 * or if the file says that each start is a request of its own. If a requirement demands the work, it reports the
 * loss itself. */
static bool is_missing_work(const struct result_judge *j, struct result_pair pair, uint32_t subject)
{
    const struct value actual = pair.a, without_skips = pair.b, in_calm = result_value(&j->calm, pair.place);
    const bool is_request = each_start_is_a_request(j->c);
    if (pair.place.kind == PLACE_JOB)
        return false;
    if (pair.place.kind == PLACE_EFFECT) {
        const bool is_too_rare = actual.v < without_skips.v && (is_request || actual.v < in_calm.v);
        return is_too_rare && !effect_has_lower_bound(j, pair.place.index);
    }
    const bool differs_from_calm = result_pair_differs(&(struct result_pair){pair.place, actual, in_calm});
    return (is_request || differs_from_calm) && !j->subjects.demanded[subject];
}

void note_skipped_work(struct result_judge *j, struct result_pair pair)
{
    const uint32_t subject = subject_of_place(&j->subjects, pair.place);
    if (is_missing_work(j, pair, subject))
        endings_add_skipped(&j->endings, 1 + subject, &(struct result_entry){pair.place, pair.a});
}

/* --- late side effects --------------------------------------------------------------------------------------- */

static bool has_effect_with_stable_key(const struct subjects *subjects, uint32_t client, name_id effect)
{
    const struct model_plan *plan = subjects->p;
    const struct ids code = program_code(plan, client);
    for (uint32_t pc = code.first; pc < code.first + code.n; pc++)
        if (step_is_effect(&plan->code[pc], effect) && effect_has_stable_key(subjects, &plan->code[pc]))
            return true;
    return false;
}

static uint64_t locks_of_program(const struct result_judge *j, uint32_t client)
{
    const struct ids code = program_code(&j->c->model, client);
    uint64_t locks = 0;
    for (uint32_t pc = code.first; pc < code.first + code.n; pc++)
        locks |= j->asks_of_step[pc];
    return locks;
}

/* Returns the subject of the side effect at pc if its order can matter, or else NONE32. It cannot if every program that
 * takes the lock has this side effect with a stable key, because the key deduplicates it. */
uint32_t result_late_subject(const struct result_judge *j, uint32_t pc)
{
    const struct subjects *subjects = &j->subjects;
    const struct model_plan *plan = subjects->p;
    const name_id effect = plan->code[pc].text;
    const uint32_t subject = subject_of_effect(subjects, effect);
    const bool is_compared = subject != subjects->n && subjects->left_out[subject] == LEFT_IN;
    if (!is_compared || subjects->read_midway[subject] || subjects->of_handlers[subject])
        return NONE32;
    uint64_t locks = 0;
    for (uint32_t client = 0; client < plan->n_clients; client++)
        if (pc >= plan->clients[client].code && pc < program_end(plan, client))
            locks |= locks_of_program(j, client);
    for (uint32_t client = 0; client < plan->n_clients; client++)
        if (locks_of_program(j, client) & locks && !has_effect_with_stable_key(subjects, client, effect))
            return subject;
    return NONE32;
}

bool result_has_effects_in_order(const struct result_judge *j)
{
    /* A result lists its side effects first. */
    const bool has_several_effects = j->calm.n > 1 && j->calm.entry[1].place.kind == PLACE_EFFECT;
    return j->scope.workers > 1 && has_several_effects;
}
