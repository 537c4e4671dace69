/* SPDX-License-Identifier: MIT
 *
 * needed_count.c - plays samples of a search, and reads their records as they come.
 */
#include "fuzz/safeguards/needed_count.h"

#include <stdlib.h>
#include <string.h>

#include "fuzz/schedules/sample.h"
#include "fuzz/workers/interrupt.h"
#include "scenarios/src/analysis/needed.h"

#define SAMPLES_MAX 2000
#define EVENTS_MAX 500000

static bool gives_tokens(const struct model_plan *p)
{
    for (uint32_t i = 0; i < p->n_locks + p->n_jobs; i++)
        if (!is_tokenless(p, i))
            return true;
    return false;
}

/* The trace of a long run takes 100 MB, so we read its records as they come. */
static struct {
    const struct scenario *scenario;
    uint32_t gates;
    struct poller *threads;
} watched;

static bool hears(struct sim *s, uint16_t verb)
{
    return needed_tells_of_polls(verb) || fencepost_model.hears(s, verb);
}

static void recorded(struct sim *s, const struct record *r, uint32_t index)
{
    if (!needed_is_poll(watched.threads, sim_model_plan(s), r))
        watched.gates |= needed_at(watched.scenario, sim_model_plan(s), r);
    if (fencepost_model.hears(s, r->verb))
        fencepost_model.recorded(s, r, index);
}

static void count_run(const struct run *r, uint32_t gates, struct needed *out)
{
    if (!gives_tokens(&r->c->model)) /* then monotonic-token protects nothing */
        gates &= ~(UINT32_C(1) << GATE_MONOTONIC_TOKEN);
    for (uint32_t g = 0; g < GATES_MAX; g++)
        out->in[g] += gates >> g & 1;
    out->schedules++;
}

bool needed_count(const struct scenario *s, struct space *sp, uint64_t seed, uint32_t faults, uint64_t most,
                  struct needed *out)
{
    struct player *p = player_new(sp, 0);
    *out = (struct needed){0};
    if (p == NULL)
        return false;
    run_free(p->run);
    struct sim_model model = fencepost_model;
    model.hears = hears;
    model.recorded = recorded;
    size_t n_threads = sp->c.model.n_clients + 1;
    watched.scenario = s;
    watched.threads = calloc(n_threads, sizeof *watched.threads);
    p->run = space_run(
        sp, (struct replay_reads){
                .what = FOR_FINDINGS, .idling = IDLE_SKIPPED, .more = SIM_NOTES | SIM_ASIDES, .model = &model});
    player_set_sampling(p, true);
    if (p->run != NULL)
        p->run->sample_steps = sp->sample_steps;
    bool good = watched.threads != NULL && p->run != NULL && player_play(p, NULL);
    uint32_t points = p->n_passed;
    while (good && !must_stop() && out->schedules < most && out->schedules < SAMPLES_MAX &&
           p->steps_played < EVENTS_MAX + sp->calm_steps) {
        struct sample sample = sample_begin(sp, SAMPLE_SWARM, sample_hash(seed, out->schedules), points);
        sample.left = sample.left < faults ? sample.left : faults;
        watched.gates = 0;
        memset(watched.threads, 0, n_threads * sizeof *watched.threads);
        good = sample_play(p, &sample);
        count_run(p->run, watched.gates, out);
    }
    player_free(p);
    free(watched.threads);
    return good;
}
