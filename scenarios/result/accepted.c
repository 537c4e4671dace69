/* SPDX-License-Identifier: MIT
 *
 * accepted.c - what a run may have although its result is right, so that only the user can judge it.
 *
 * Skipped work. A start that has failed may be left out, as if its request had never come. That is fair if it crashed,
 * or stopped because a server did not answer. But a worker that is turned away by the lock or marker of a dead one
 * takes the work for done, and so does one that ignores a failed write.
 *
 * Late side effects. A result counts side effects, but has no order. So an old leader may point DNS at itself after
 * the new one has done so.
 */
#include "model/program/graph.h"
#include "scenarios/result/result_part.h"

/* Such a worker is also turned away if there is just no job. A job that it does skip stays open, and is judged. */
static bool claims_jobs(const struct model_plan *p, uint16_t process)
{
    const uint32_t client = p->actor_of[p->sim->processes[process].first_thread].client;
    for (uint32_t pc = p->clients[client].code; pc < program_end(p, client); pc++)
        if (step_claims_job(p, &p->code[pc]))
            return true;
    return false;
}

static bool some_worker_has_skipped(const struct result_judge *j, struct sim *s)
{
    for (uint32_t i = 0; i < j->scope.workers && i < RESULT_WORKERS_MAX; i++) {
        const struct worker_starts w = query_starts(s, j->worker[i]);
        if (w.gave_up && w.flags & START_SKIPPED && !claims_jobs(&j->c->model, j->worker[i]))
            return true;
    }
    return false;
}

/* As a balance that has one of two deposits. A number that some order of the workers gives lacks nothing. */
static bool falls_short(struct result_judge *j, struct result_pair pair)
{
    const int64_t first = result_at_start(j, pair.place).v, got = pair.a.v, last = pair.b.v;
    if (pair.a.tag != TAG_INT || pair.b.tag != TAG_INT || !((first < got && got < last) || (last < got && got < first)))
        return false;
    for (uint32_t i = 0; result_reference(j, i) != NULL; i++)
        if (result_value(result_reference(j, i), pair.place).v == got)
            return false;
    return true;
}

/* pair.a is the run's value, and pair.b that of the run without faults. */
static bool is_missing_unjudged(struct result_judge *j, struct result_pair pair)
{
    if (!result_pair_differs(&pair) || pair.place.kind == PLACE_JOB)
        return false;
    if (pair.place.kind == PLACE_EFFECT)
        return !effect_has_lower_bound(j, pair.place.index) && (pair.a.v == 0 || falls_short(j, pair));
    const struct result_pair with_start = {pair.place, pair.a, result_at_start(j, pair.place)};
    return !j->subjects.demanded[subject_of_place(&j->subjects, pair.place)] &&
           (!result_pair_differs(&with_start) || falls_short(j, pair));
}

/* A full list keeps the highest numbers, so that the order of the runs does not matter. */
void add_skipped(struct endings *all, uint32_t skipped)
{
    for (uint32_t i = 0; i < SKIPPED_SUBJECTS_MAX && skipped != all->skipped[i]; i++) {
        if (skipped < all->skipped[i])
            continue;
        const uint32_t lower = all->skipped[i];
        all->skipped[i] = skipped;
        skipped = lower;
    }
}

void note_skipped_work(struct result_judge *j, struct sim *s)
{
    struct result_pair pair;
    if (j->got.hash == j->calm.hash || sim_faults_outstanding(s) || !some_worker_has_skipped(j, s))
        return;
    for (uint32_t i = 0, k = 0; result_next_pair(&j->got, &j->calm, &i, &k, &pair);)
        if (is_missing_unjudged(j, pair))
            add_skipped(&j->endings, 1 + subject_of_place(&j->subjects, pair.place));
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

/* If each next holder has the same side effect, its key makes the two one, and so their order cannot matter. */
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
