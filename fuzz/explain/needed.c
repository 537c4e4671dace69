/* SPDX-License-Identifier: MIT
 *
 * needed.c - see needed.h.
 */
#include "fuzz/explain/needed.h"

#include "fuzz/schedules/sample.h"
#include "model/world/gate.h"

#define SAMPLES_MAX 2000
#define EVENTS_MAX 500000

uint32_t needed_at(const struct scenario *s, const struct model_plan *p, const struct record *r)
{
    if (r->verb == V_GUARDS)
        return r->field[GUARDS_ON] && r->field[GUARDS_FAILS] ? UINT32_C(1) << r->field[GUARDS_GATE] : 0;
    bool refused = r->verb == V_FAILED &&
                   (r->object == p->error_name[ERR_REFUSED] || r->object == p->error_name[ERR_CONFLICT]);
    return refused && r->line > 0 ? scenario_gates_marked(s, r->line) & ~p->removed : 0;
}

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
} watched;

static bool hears(struct sim *s, uint16_t verb)
{
    return verb == V_GUARDS || verb == V_FAILED || fencepost_model.hears(s, verb);
}

static void recorded(struct sim *s, const struct record *r, uint32_t index)
{
    watched.gates |= needed_at(watched.scenario, sim_model_plan(s), r);
    if (fencepost_model.hears(s, r->verb))
        fencepost_model.recorded(s, r, index);
}

static void count_run(const struct run *r, uint32_t gates, struct needed *out)
{
    if (!gives_tokens(&r->c->model))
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
    watched.scenario = s;
    p->run = space_run(sp, run_new_watched(&sp->c, &model));
    p->sampling = true;
    if (p->run != NULL)
        p->run->idling = IDLE_SKIPPED;
    bool good = p->run != NULL && player_play(p, NULL);
    uint32_t points = p->n_passed;
    while (good && out->schedules < most && out->schedules < SAMPLES_MAX &&
           p->steps_played < EVENTS_MAX + sp->calm_steps) {
        struct sample sample = sample_begin(sp, SAMPLE_SWARM, sample_hash(seed, out->schedules), points);
        sample.left = sample.left < faults ? sample.left : faults;
        watched.gates = 0;
        good = sample_play(p, &sample);
        count_run(p->run, watched.gates, out);
    }
    player_free(p);
    return good;
}
