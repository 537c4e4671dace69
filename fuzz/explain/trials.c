/* SPDX-License-Identifier: MIT
 *
 * trials.c - see trials.h. A process sends its result, and then the result's text with its closing zero.
 */
#include "fuzz/explain/trials.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "fuzz/schedules/interrupt.h"

struct kept_result {
    struct kept_result *next;
    struct trial_result result;
};

const struct trial_result *trials_result(const struct trials *all, const struct trial *t)
{
    for (const struct kept_result *k = all->first; k != NULL; k = k->next)
        if (trial_answers(&all->of, &k->result, t))
            return &k->result;
    return NULL;
}

/* Takes the text. It goes last, so that a trial always gets the same result. */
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

_Noreturn static void be_worker(const struct trials *all, const struct trial *t, const struct worker *w)
{
    struct trial_result r;
    bool good = trial_run(&all->of, t, &r) && !interrupted() && worker_tell(w, &r, sizeof r) &&
                worker_tell(w, r.text, r.length) && worker_tell(w, "", 1);
    _exit(good ? 0 : 1);
}

bool trials_have_room(const struct trials *all)
{
    return all->pool->n < all->of.o->workers && all->pool->n < TRIALS_AT_ONCE;
}

bool trials_can_start(const struct trials *all, const struct trial *t)
{
    struct trial one = trial_plain(&all->of, *t);
    uint32_t asked = t->kind >= TRIAL_SHRINK ? UINT32_MAX : all->asked;
    for (const struct running_trial *run = all->pool->row; run < all->pool->row + all->pool->n; run++) {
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
    if (all->of.o->workers == 1 || !worker_fork(&w))
        run_here(all, t);
    else if (w.pid == 0)
        be_worker(all, t, &w);
    else
        all->pool->row[all->pool->n++] = (struct running_trial){.owner = all, .trial = *t, .worker = w};
}

static struct running_trial take_out(struct trial_pool *pool, uint32_t i)
{
    struct running_trial run = pool->row[i];
    pool->row[i] = pool->row[--pool->n];
    return run;
}

static void cancel(struct running_trial run)
{
    (void)kill(run.worker.pid, SIGKILL);
    (void)worker_end(&run.worker);
    free(run.told.row);
}

/* If the process failed, the trial runs again here: it then succeeds, or fails where the user sees why. */
static void finish(struct running_trial run)
{
    struct trials *all = run.owner;
    struct trial_result r;
    int status = worker_end(&run.worker);
    if (!run.told.failed && run.told.n > sizeof r && WIFEXITED(status) && WEXITSTATUS(status) == 0) {
        memcpy(&r, run.told.row, sizeof r);
        ASSERT(run.told.n == sizeof r + r.length + 1);
        r.text = r.length > 0 ? strdup((const char *)run.told.row + sizeof r) : NULL;
        all->no_memory |= r.length > 0 && r.text == NULL;
        keep(all, &r);
    } else if (!interrupted()) {
        run_here(all, &run.trial);
    }
    free(run.told.row);
}

/* Returns a trial that has sent everything, or NONE32. */
static uint32_t hear(struct trial_pool *pool)
{
    struct pollfd from[TRIALS_AT_ONCE];
    uint32_t n = pool->n;
    for (uint32_t i = 0; i < n; i++)
        from[i] = (struct pollfd){.fd = pool->row[i].worker.fd, .events = POLLIN};
    if (poll(from, n, 100) <= 0)
        return NONE32;
    for (uint32_t i = 0; i < n; i++)
        if (from[i].revents != 0 && !worker_hear(&pool->row[i].worker, &pool->row[i].told))
            return i;
    return NONE32;
}

void trials_wait(struct trial_pool *pool)
{
    uint32_t ended = NONE32;
    while (ended == NONE32 && pool->n > 0 && !interrupted())
        ended = hear(pool);
    if (ended != NONE32)
        finish(take_out(pool, ended));
    for (uint32_t i = pool->n; i > 0; i--)
        if (trials_result(pool->row[i - 1].owner, &pool->row[i - 1].trial) != NULL)
            cancel(take_out(pool, i - 1));
}

void trials_free(struct trials *all)
{
    for (uint32_t i = all->pool->n; i > 0; i--)
        if (all->pool->row[i - 1].owner == all)
            cancel(take_out(all->pool, i - 1));
    while (all->first != NULL) {
        struct kept_result *k = all->first;
        all->first = k->next;
        free(k->result.text);
        free(k);
    }
}
