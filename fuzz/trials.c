/* SPDX-License-Identifier: MIT
 *
 * trials.c - see trials.h. A process sends its result, and then the result's text with its closing zero.
 */
#include "fuzz/trials.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "fuzz/interrupt.h"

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

bool trials_can_start(const struct trials *all, const struct trial *t)
{
    struct trial one = trial_plain(&all->of, *t);
    uint32_t asked = t->kind >= TRIAL_SHRINK ? UINT32_MAX : all->asked;
    for (uint32_t i = 0; i < all->n_running; i++) {
        struct trial other = trial_plain(&all->of, all->running[i].trial);
        if (other.kind == one.kind && other.seed == one.seed && !((other.without ^ one.without) & asked))
            return false;
    }
    return all->n_running < all->of.o->workers && all->n_running < TRIALS_AT_ONCE && !all->no_memory;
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
        all->running[all->n_running++] = (struct running_trial){.trial = *t, .worker = w};
}

static struct running_trial take_out(struct trials *all, uint32_t i)
{
    struct running_trial run = all->running[i];
    all->running[i] = all->running[--all->n_running];
    return run;
}

static void cancel(struct running_trial run)
{
    (void)kill(run.worker.pid, SIGKILL);
    (void)worker_end(&run.worker);
    free(run.told.row);
}

/* If the process failed, the trial runs again here: it then succeeds, or fails where the user sees why. */
static void finish(struct trials *all, struct running_trial run)
{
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
static uint32_t hear(struct trials *all)
{
    struct pollfd from[TRIALS_AT_ONCE];
    uint32_t n = all->n_running;
    for (uint32_t i = 0; i < n; i++)
        from[i] = (struct pollfd){.fd = all->running[i].worker.fd, .events = POLLIN};
    if (poll(from, n, 100) <= 0)
        return NONE32;
    for (uint32_t i = 0; i < n; i++)
        if (from[i].revents != 0 && !worker_hear(&all->running[i].worker, &all->running[i].told))
            return i;
    return NONE32;
}

void trials_wait(struct trials *all)
{
    uint32_t ended = NONE32;
    while (ended == NONE32 && all->n_running > 0 && !interrupted())
        ended = hear(all);
    if (ended != NONE32)
        finish(all, take_out(all, ended));
    for (uint32_t i = all->n_running; i > 0; i--)
        if (trials_result(all, &all->running[i - 1].trial) != NULL)
            cancel(take_out(all, i - 1));
}

void trials_free(struct trials *all)
{
    while (all->n_running > 0)
        cancel(take_out(all, 0));
    while (all->first != NULL) {
        struct kept_result *k = all->first;
        all->first = k->next;
        free(k->result.text);
        free(k);
    }
}
