/* SPDX-License-Identifier: MIT
 *
 * pool.c - the queue behind pool.h. A *slot* of the workspace plays one run at a time, and there is a slot for each
 * core.
 *
 * pool_foresee() appends a job. pool_play() moves its job to the front, and fills free slots in queue order until that
 * job is done. A run whose harm may only be unfinished work is played again with more time. The *baseline* comes from
 * the fault-free run, with which other runs are compared.
 */
#include "fuzz/real/pool.h"

#include "scenarios/src/language/scenario.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#define SHORT_EXTRA_TIME (20 * NS_PER_S)

struct pool_job {
    struct pool_job *next;
    struct trial *trial; /* trial->run is NULL until the job is done */
    uint32_t slot;       /* NONE32: the job is waiting, or done */
};

void trial_free(struct trial *trial)
{
    if (trial == NULL)
        return;
    free(trial->schedule);
    real_plan_free(trial->plan);
    real_run_free(trial->run);
    free(trial);
}

static void fail(struct pool *pool, const char *why)
{
    real_complain(&pool->problem, TROUBLE_MACHINE, NONE32, "%s", why);
    pool->has_stopped = true;
}

/* Takes over the plan. NULL: no memory. */
static struct pool_job *job_new(struct pool *pool, const char *schedule, struct real_plan *plan)
{
    struct pool_job *job = malloc(sizeof *job);
    struct trial *trial = calloc(1, sizeof *trial);
    char *copy = schedule == NULL ? NULL : strdup(schedule);
    if (job != NULL && trial != NULL && plan != NULL && (copy != NULL || schedule == NULL)) {
        trial->schedule = copy;
        trial->plan = plan;
        *job = (struct pool_job){NULL, trial, NONE32};
        return job;
    }
    free(job);
    free(trial);
    free(copy);
    real_plan_free(plan);
    fail(pool, "out of memory");
    return NULL;
}

/* The job of this schedule, or the end of the queue. */
static struct pool_job **find_job(struct pool *pool, const char *schedule)
{
    struct pool_job **link = &pool->jobs;
    for (; *link != NULL; link = &(*link)->next) {
        const char *own = (*link)->trial->schedule;
        if (own == schedule || (own != NULL && schedule != NULL && strcmp(own, schedule) == 0))
            break;
    }
    return link;
}

static struct real_plan *plan_of(const struct pool *pool, const char *schedule)
{
    static struct diags diags;
    struct real_plan *plan = real_with_faults(pool->plan, &schedule, schedule != NULL, &diags);
    ASSERT(diags.total == 0);
    if (plan != NULL && schedule == NULL)
        plan->n_faults = pool->plan->n_faults;
    return plan;
}

void pool_foresee(struct pool *pool, const char *schedule)
{
    struct pool_job **last = &pool->jobs;
    struct real_plan *plan = plan_of(pool, schedule);
    if (plan != NULL && plan->n_faults > 0 && real_can_end_early(plan))
        plan->rules->producers = pool_baseline(pool)->producers;
    while (*last != NULL)
        last = &(*last)->next;
    *last = job_new(pool, schedule, plan);
}

static void remove_job(struct pool *pool, struct pool_job **link)
{
    struct pool_job *job = *link;
    if (job->slot != NONE32)
        real_run_free(slot_take(pool->workspace, job->slot));
    *link = job->next;
    trial_free(job->trial);
    free(job);
}

void pool_cancel(struct pool *pool, const char *schedule)
{
    struct pool_job **link = find_job(pool, schedule);
    if (*link != NULL)
        remove_job(pool, link);
}

static void start_jobs(struct pool *pool)
{
    uint64_t busy = 0;
    for (const struct pool_job *job = pool->jobs; job != NULL; job = job->next)
        busy |= job->slot == NONE32 ? 0 : UINT64_C(1) << job->slot;
    for (struct pool_job *job = pool->jobs; job != NULL && !pool->has_stopped; job = job->next) {
        if (job->slot != NONE32 || job->trial->run != NULL || busy == UINT64_MAX || lowest_bit(~busy) >= pool->cores)
            continue;
        if (slot_start(pool->workspace, lowest_bit(~busy), job->trial->plan))
            job->slot = lowest_bit(~busy);
        else
            fail(pool, strerror(errno));
        busy |= busy + 1; /* sets the lowest clear bit */
    }
}

static void wait_for_a_job(struct pool *pool)
{
    uint32_t slot = slot_wait(pool->workspace, NS_PER_S / 10);
    for (struct pool_job *job = pool->jobs; job != NULL && slot != NONE32; job = job->next) {
        if (job->slot != slot)
            continue;
        job->slot = NONE32;
        job->trial->run = slot_take(pool->workspace, slot);
        if (job->trial->run != NULL && job->trial->run->must_restart) {
            real_run_free(job->trial->run);
            job->trial->run = NULL;
        } else if (job->trial->run == NULL || !real_read_operations(job->trial->plan, job->trial->run)) {
            fail(pool, "out of memory");
        }
    }
    pool->has_stopped |= !pool->goes_on(pool, 0);
}

static struct trial *finish_first_job(struct pool *pool)
{
    struct pool_job *job = pool->jobs;
    for (start_jobs(pool); !pool->has_stopped && job->trial->run == NULL; start_jobs(pool))
        wait_for_a_job(pool);
    if (pool->has_stopped)
        return NULL;
    struct trial *trial = job->trial;
    pool->jobs = job->next;
    free(job);
    if (!pool->baseline.is_known && trial->plan->n_faults == 0 && trial->plan->rules->n_promises > 0 &&
        trial->plan->until == pool->plan->until)
        real_baseline_make(&pool->baseline, trial->plan, trial->run);
    real_judge(trial->plan, trial->run, &pool->baseline, &trial->verdict);
    if (trial->verdict.problem.trouble != TROUBLE_MACHINE)
        return trial;
    fail(pool, trial->verdict.problem.text);
    trial_free(trial);
    return NULL;
}

/* Takes over the plan, and plays it before all that wait. */
static struct trial *play_now(struct pool *pool, const char *schedule, struct real_plan *plan)
{
    struct pool_job *job = job_new(pool, schedule, plan);
    if (job == NULL)
        return NULL;
    job->next = pool->jobs;
    pool->jobs = job;
    return finish_first_job(pool);
}

const struct real_baseline *pool_baseline(struct pool *pool)
{
    if (!pool->baseline.is_known)
        trial_free(play_now(pool, NULL, plan_of(pool, "")));
    return &pool->baseline;
}

static bool has_stalled(const struct trial *t) { return trial_harms(t) && trial_broken(t, 0)->harm == HARM_STALL; }

/* Whether its harm may be only that the work was not yet done when `until` ended the run. */
static bool may_be_cut_short(const struct trial *t)
{
    bool ends_badly = has_stalled(t) && !trial_broken(t, 0)->is_stated;
    for (uint32_t i = 0; i < t->verdict.n_violations; i++)
        ends_badly |= trial_broken(t, i)->harm >= HARM_LOST_UPDATE;
    return ends_badly && t->run->end >= t->plan->until && t->run->end - t->plan->until < REAL_EXTRA_TIME;
}

static bool have_same_end(const struct trial *a, const struct trial *b)
{
    char words[2][400];
    bool is_same = a->verdict.broken == b->verdict.broken;
    for (uint32_t i = 0; i < a->plan->rules->n_checks && is_same; i++) {
        real_check_words(&a->plan->rules->check[i], a->plan, a->run, words[0], sizeof words[0]);
        real_check_words(&b->plan->rules->check[i], b->plan, b->run, words[1], sizeof words[1]);
        is_same = strcmp(words[0], words[1]) == 0;
    }
    return is_same;
}

static void judge_with_baseline(struct pool *pool, struct trial *t)
{
    if (t != NULL && t->verdict.needs_baseline)
        real_judge(t->plan, t->run, pool_baseline(pool), &t->verdict);
}

static struct trial *play_longer(struct pool *pool, const struct trial *t, ns extra_time)
{
    struct real_plan *plan = plan_of(pool, t->schedule);
    if (plan != NULL)
        plan->rules->extra_time = extra_time;
    struct trial *longer = play_now(pool, t->schedule, plan);
    judge_with_baseline(pool, longer);
    return longer;
}

/* The commands of `output` run when the nodes are gone, so to play on means to play again. Most late work needs only a
 * short time. If the whole extra time changes nothing, the first run is kept, because it is easier to read. */
static struct trial *wait_for_late_work(struct pool *pool, struct trial *t)
{
    if (t == NULL || !may_be_cut_short(t))
        return t;
    struct trial *longer = t->plan->n_finals > 0 ? play_longer(pool, t, SHORT_EXTRA_TIME) : NULL;
    if (longer == NULL || (may_be_cut_short(longer) && longer->run->end - t->plan->until >= SHORT_EXTRA_TIME)) {
        trial_free(longer);
        longer = play_longer(pool, t, REAL_EXTRA_TIME);
    }
    const bool keeps_first = longer != NULL && have_same_end(t, longer);
    trial_free(keeps_first ? longer : t);
    return keeps_first ? t : longer;
}

struct trial *pool_play(struct pool *pool, const char *schedule)
{
    if (*find_job(pool, schedule) == NULL)
        pool_foresee(pool, schedule);
    struct pool_job **link = find_job(pool, schedule), *job = *link;
    if (job == NULL)
        return NULL;
    *link = job->next;
    job->next = pool->jobs;
    pool->jobs = job;
    struct trial *trial = finish_first_job(pool);
    judge_with_baseline(pool, trial);
    trial = wait_for_late_work(pool, trial);
    if (pool->has_stopped) {
        trial_free(trial);
        return NULL;
    }
    for (uint32_t i = 0; trial != NULL && i < trial->run->lacks.n; i++)
        real_lacks_add(&pool->lacks, trial->run->lacks.lack[i].what, trial->run->lacks.lack[i].nodes);
    pool->printed |= trial == NULL ? 0 : trial->verdict.printed;
    pool->played++;
    return trial;
}

struct repetition pool_repeat(struct pool *pool, const struct trial *trial, uint32_t times)
{
    struct repetition r = {0};
    for (uint32_t i = 0; i < times; i++)
        pool_foresee(pool, trial->schedule);
    for (struct trial *again; r.runs < times && (again = pool_play(pool, trial->schedule)) != NULL; r.runs++) {
        r.harmful += trial_harms(again);
        if (r.different == NULL && real_digest(trial->plan, trial->run) != real_digest(again->plan, again->run))
            r.different = again;
        else
            trial_free(again);
    }
    return r;
}

void pool_cancel_all(struct pool *pool)
{
    while (pool->jobs != NULL)
        remove_job(pool, &pool->jobs);
}

struct repetition pool_confirm(struct pool *pool, const struct trial *trial, uint32_t times)
{
    const bool had_stopped = pool->has_stopped;
    if (had_stopped)
        pool_cancel_all(pool);
    pool->is_confirming = true;
    pool->has_stopped = pool->problem.trouble != TROUBLE_NONE || !pool->goes_on(pool, 0);
    const struct repetition r = pool_repeat(pool, trial, times);
    pool->is_confirming = false;
    pool->has_stopped |= had_stopped;
    return r;
}

static bool has_succeeded(const struct real_run *setup)
{
    const struct real_event *last = setup->events + setup->n_events - 1;
    return setup->is_whole && last->kind == REAL_EXITS && last->number == 0;
}

/* The times that a schema stores must lie before the start of a run. So a slow one is loaded again, and earlier. */
static void set_up_server(struct pool *pool, uint32_t server)
{
    struct trial *setup = play_now(pool, NULL, real_setup_plan(pool->plan, server));
    if (setup != NULL && has_succeeded(setup->run) && setup->run->end > setup->plan->head_start) {
        struct real_plan *earlier = real_setup_plan(pool->plan, server);
        if (earlier != NULL)
            earlier->head_start = (setup->run->end / NS_PER_S + 1) * NS_PER_S;
        trial_free(setup);
        setup = play_now(pool, NULL, earlier);
    }
    if (setup == NULL)
        return;
    if (has_succeeded(setup->run)) {
        trial_free(setup);
        return;
    }
    pool->setup = setup;
    pool->has_stopped = true;
    real_complain(&pool->problem, TROUBLE_PROGRAM, 0, "the database of %s could not be made%s%.400s",
                  pool->plan->node[server].name, setup->run->is_whole ? "" : ": ", setup->run->problem.text);
}

bool pool_open(struct pool *pool, const char *path, const char *user)
{
    pool->workspace = workspace_open(pool->plan, path, user, pool->cores, &pool->problem);
    pool->has_stopped = pool->workspace == NULL;
    for (uint32_t i = 0; i < pool->plan->n_nodes && !pool->has_stopped; i++)
        if (pool->plan->node[i].setup != NULL)
            set_up_server(pool, i);
    return !pool->has_stopped;
}

void pool_close(struct pool *pool)
{
    pool_cancel_all(pool);
    trial_free(pool->setup);
    workspace_close(pool->workspace);
}
