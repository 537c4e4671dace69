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
 */
#include <string.h>

#include "model/program/graph.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/result_part.h"

/* A worker that claims jobs is also turned away when there is no job. If a job still waits, verdict.c tries
 * whether it can be done. If none does, what is missing was skipped. */
uint32_t workers_that_skipped(const struct result_judge *j, struct sim *s, bool job_waits)
{
    uint32_t workers = 0;
    for (uint32_t i = 0; i < j->scope.workers && i < RESULT_WORKERS_MAX; i++) {
        const struct worker_starts w = query_starts(s, j->worker[i]);
        if (w.gave_up && w.flags & START_SKIPPED && !(job_waits && worker_claims_jobs(&j->c->model, j->worker[i])))
            workers |= UINT32_C(1) << i;
    }
    return workers;
}

bool each_start_is_a_request(const struct compiled *c) { return c->confirmed >> DOUBT_REPEATS & 1; }

/* Inserts `skipped` (1 + a subject) into a descending list. The highest subjects and the highest example are kept, so
 * that the order of the runs does not matter. */
void add_skipped(struct endings *all, uint32_t skipped, const struct result_entry *example)
{
    if (skipped > all->skipped[0] ||
        (skipped == all->skipped[0] && memcmp(example, &all->skipped_example, sizeof *example) > 0))
        all->skipped_example = *example;
    for (uint32_t i = 0; i < SKIPPED_SUBJECTS_MAX && skipped != all->skipped[i]; i++) {
        if (skipped < all->skipped[i])
            continue;
        const uint32_t lower = all->skipped[i];
        all->skipped[i] = skipped;
        skipped = lower;
    }
}

/* Two workers of one cron job turn each other away on purpose. So work counts as missing only if the calm run does it,
 * or if the file says that each start is a request of its own. */
void note_skipped_work(struct result_judge *j, struct result_pair pair)
{
    const uint32_t subject = subject_of_place(&j->subjects, pair.place);
    const struct result_pair with_calm = {pair.place, pair.a, result_value(&j->calm, pair.place)};
    const bool is_request = each_start_is_a_request(j->c);
    bool is_missing = false;
    if (pair.place.kind == PLACE_EFFECT)
        is_missing = pair.a.v < pair.b.v && (is_request || pair.a.v < with_calm.b.v) &&
                     !effect_has_lower_bound(j, pair.place.index);
    else if (pair.place.kind != PLACE_JOB)
        is_missing = (is_request || result_pair_differs(&with_calm)) && !j->subjects.demanded[subject];
    if (is_missing)
        add_skipped(&j->endings, 1 + subject, &(struct result_entry){pair.place, pair.a});
}

static bool has_with_stable_key(const struct subjects *x, uint32_t client, name_id effect)
{
    for (uint32_t pc = x->p->clients[client].code; pc < program_end(x->p, client); pc++)
        if (step_is_effect(&x->p->code[pc], effect) && effect_has_stable_key(x, &x->p->code[pc]))
            return true;
    return false;
}

static uint64_t locks_of(const struct result_judge *j, uint32_t client)
{
    const struct model_plan *p = &j->c->model;
    uint64_t locks = 0;
    for (uint32_t pc = p->clients[client].code; p->clients[client].keeps_for == NONE16 && pc < program_end(p, client);
         pc++)
        locks |= j->asks_of_step[pc];
    return locks;
}

/* The order cannot matter if every program that takes the lock has this side effect with a stable key, because the key
 * deduplicates it. */
uint32_t result_late_subject(const struct result_judge *j, uint32_t pc)
{
    const struct subjects *x = &j->subjects;
    const name_id effect = x->p->code[pc].text;
    const uint32_t subject = subject_of_effect(x, effect);
    if (subject == x->n || x->left_out[subject] != LEFT_IN || x->read_midway[subject])
        return NONE32;
    uint64_t locks = 0;
    for (uint32_t i = 0; i < x->p->n_clients; i++)
        if (pc >= x->p->clients[i].code && pc < program_end(x->p, i))
            locks |= locks_of(j, i);
    for (uint32_t i = 0; i < x->p->n_clients; i++)
        if (locks_of(j, i) & locks && !has_with_stable_key(x, i, effect))
            return subject;
    return NONE32;
}

bool result_has_effects_in_order(const struct result_judge *j)
{
    return j->scope.workers > 1 && j->calm.n > 1 && j->calm.entry[1].place.kind == PLACE_EFFECT;
}
