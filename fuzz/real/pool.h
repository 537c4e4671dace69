/* SPDX-License-Identifier: MIT
 *
 * pool.h - plays and judges runs of real programs on several cores, for code that asks for one run after another.
 *
 * A search says which runs it will probably want, and idle cores play those ahead (speculative execution). It sees only
 * the runs that it asks for, so its result does not depend on the number of cores.
 *
 * A schedule is a text of fault lines, as --only takes them, one on each line. NULL means the file's own faults.
 */
#ifndef FENCEPOST_FUZZ_REAL_POOL_H
#define FENCEPOST_FUZZ_REAL_POOL_H

#include "scenarios/src/real/real.h"
#include "sim/real/engine.h"

/* One run of the programs with one schedule, and its verdict. It owns all that it points to. */
struct trial {
    char *schedule;
    struct real_plan *plan;
    struct real_run *run;
    struct real_verdict verdict;
};

struct pool {
    /* The caller sets these. The plan outlives the pool and its trials. */
    const struct real_plan *plan;
    uint32_t cores;
    /* Whether there is time for so many further runs. It is asked about ten times a second. */
    bool (*goes_on)(struct pool *pool, uint32_t runs);
    void *context;

    uint32_t played;             /* runs that were asked for */
    bool has_stopped;            /* by goes_on() or by the problem */
    bool is_confirming;          /* pool_confirm() is running, so goes_on() must ignore its time limit */
    struct real_problem problem; /* why nothing can be played */
    struct trial *setup;         /* if that is a failed set-up of a server: its run */
    struct real_lacks lacks;     /* of all runs that were asked for */
    uint32_t printed;            /* the `line` lines that matched in any of those, a bit each */
    struct real_baseline baseline;
    struct workspace *workspace;
    struct pool_job *jobs;
};

/* Returns false, and sets pool->problem, on failure. Call pool_close() in either case. */
bool pool_open(struct pool *pool, const char *path, const char *user);
void pool_close(struct pool *pool);

/* Queues a run that will probably be asked for. */
void pool_foresee(struct pool *pool, const char *schedule);
void pool_cancel(struct pool *pool, const char *schedule); /* takes one pool_foresee() back */
void pool_cancel_all(struct pool *pool);
/* Waits for the run of this schedule. The caller frees it with trial_free(). NULL: the pool has stopped. */
struct trial *pool_play(struct pool *pool, const char *schedule);
/* Plays the fault-free run, unless that has been done. It is still unknown if the pool has stopped. */
const struct real_baseline *pool_baseline(struct pool *pool);
void trial_free(struct trial *trial);

static inline bool trial_harms(const struct trial *t) { return t != NULL && t->verdict.n_violations > 0; }
/* The promise that its nth violation broke. */
static inline const struct real_promise *trial_broken(const struct trial *t, uint32_t nth)
{
    return &t->plan->rules->promise[t->verdict.violation[nth].invariant];
}
/* The faults that never began, a bit each. */
static inline uint32_t trial_missed(const struct trial *t)
{
    return (uint32_t)((UINT64_C(1) << t->plan->n_faults) - 1) & ~t->run->injected;
}
static inline bool trial_is_judged(const struct trial *t)
{
    return t->verdict.problem.trouble == TROUBLE_NONE && trial_missed(t) == 0;
}

/* Plays a trial's schedule again. */
struct repetition {
    uint32_t runs, harmful;
    struct trial *different; /* the first run with another digest, or NULL; the caller frees it */
};
struct repetition pool_repeat(struct pool *pool, const struct trial *trial, uint32_t times);
/* The same for the main finding of a search, even if the time is up. */
struct repetition pool_confirm(struct pool *pool, const struct trial *trial, uint32_t times);

#endif
