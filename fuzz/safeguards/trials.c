/* SPDX-License-Identifier: MIT
 *
 * trials.c - see trials.h. A process sends its result, and then the result's text with its closing zero.
 */
#include "fuzz/safeguards/trials.h"

#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "fuzz/workers/interrupt.h"

struct kept_result {
    struct kept_result *next;
    struct trial_result result;
};

/* A task of the pool. */
struct running_trial {
    struct trials *owner;
    struct trial trial;
};

const struct trial_result *trials_result(const struct trials *all, const struct trial *t)
{
    for (const struct kept_result *k = all->first; k != NULL; k = k->next)
        if (trial_answers(&all->of, &k->result, t))
            return &k->result;
    return NULL;
}

/* Takes over r->text. New results go last, so that a lookup always finds the same result for a trial. */
static void append(struct trials *all, const struct trial_result *r)
{
    struct kept_result **last = &all->first;
    while (*last != NULL)
        last = &(*last)->next;
    *last = malloc(sizeof **last);
    if (*last == NULL) {
        free(r->text);
        all->no_memory = true;
        return;
    }
    **last = (struct kept_result){.result = *r};
}

static void keep(struct trials *all, const struct trial_result *r)
{
    struct trial_result also;
    append(all, r);
    if (r->asked != UINT32_MAX)
        all->asked |= r->asked;
    if (trial_also(&all->of, r, &also))
        append(all, &also);
    all->n_done++;
}

static void run_here(struct trials *all, const struct trial *t)
{
    struct trial_result r;
    all->no_memory |= !trial_run(&all->of, t, &r);
    if (all->no_memory || interrupted())
        free(r.text);
    else
        keep(all, &r);
}

[[noreturn]] static void be_worker(const struct trials *all, const struct trial *t, const struct worker *w)
{
    struct trial_result r;
    bool good = trial_run(&all->of, t, &r) && !interrupted() && worker_tell(w, &r, sizeof r) &&
                worker_tell(w, r.text, r.length) && worker_tell(w, "", 1);
    _exit(good ? 0 : 1);
}

bool trials_have_room(const struct trials *all) { return all->pool->n < all->of.o->workers && all->pool->n < POOL_MAX; }

bool trials_can_start(const struct trials *all, const struct trial *t)
{
    struct trial one = trial_plain(&all->of, *t);
    uint32_t asked = t->kind >= TRIAL_SHRINK ? UINT32_MAX : all->asked;
    for (uint32_t i = 0; i < all->pool->n; i++) {
        const struct running_trial *run = all->pool->row[i].task;
        struct trial other = trial_plain(&all->of, run->trial);
        if (run->owner == all && other.kind == one.kind && other.seed == one.seed &&
            !((other.without ^ one.without) & asked))
            return false;
    }
    return trials_have_room(all) && !all->no_memory;
}

void trials_start(struct trials *all, const struct trial *t)
{
    struct worker w;
    ASSERT(trials_can_start(all, t));
    struct running_trial *run = all->of.o->workers == 1 ? NULL : malloc(sizeof *run);
    if (run == NULL || !worker_fork(&w)) {
        free(run);
        run_here(all, t);
        return;
    }
    *run = (struct running_trial){all, *t};
    pool_add(all->pool, run, w);
    if (w.pid == 0)
        be_worker(all, t, &w);
}

static void take_out(struct pool *pool, struct running_trial *run)
{
    pool_remove(pool, run);
    free(run);
}

/* If the process failed, the trial runs again here: it then succeeds, or fails where the user sees why. */
static void finish(const struct pooled *ended)
{
    const struct running_trial *run = ended->task;
    const struct text *told = &ended->told;
    struct trial_result r;
    int status = worker_end(&ended->worker);
    if (!told->failed && told->n > sizeof r && WIFEXITED(status) && WEXITSTATUS(status) == 0) {
        memcpy(&r, told->bytes, sizeof r);
        ASSERT(told->n == sizeof r + r.length + 1);
        r.text = r.length > 0 ? strdup(told->bytes + sizeof r) : NULL;
        run->owner->no_memory |= r.length > 0 && r.text == NULL;
        keep(run->owner, &r);
    } else if (!interrupted()) {
        run_here(run->owner, &run->trial);
    }
}

/* Kills the running trials of this owner, and any trial whose result is known by now. */
static void cancel_trials(struct pool *pool, const struct trials *owner)
{
    for (uint32_t i = pool->n; i-- > 0;) {
        struct running_trial *run = pool->row[i].task;
        if (run->owner != owner && trials_result(run->owner, &run->trial) == NULL)
            continue;
        worker_kill(&pool->row[i].worker);
        take_out(pool, run);
    }
}

void trials_wait(struct pool *pool)
{
    const struct pooled *heard = NULL;
    bool ended = false;
    while (!ended && pool->n > 0 && !interrupted())
        heard = pool_hear(pool, &ended);
    if (ended) {
        finish(heard);
        take_out(pool, heard->task);
    }
    cancel_trials(pool, NULL);
}

void trials_free(struct trials *all)
{
    cancel_trials(all->pool, all);
    while (all->first != NULL) {
        struct kept_result *k = all->first;
        all->first = k->next;
        free(k->result.text);
        free(k);
    }
}
