/* SPDX-License-Identifier: MIT
 *
 * needed.c - see needed.h.
 */
#include "fuzz/needed.h"

#include "fuzz/sample.h"
#include "model/gate.h"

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

static void count_run(const struct scenario *s, const struct run *r, struct needed *out)
{
    uint32_t n, gates = 0;
    const struct record *records = sim_trace(r->sim, &n);
    for (uint32_t i = 0; i < n; i++)
        gates |= needed_at(s, &r->c->model, &records[i]);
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
    p->run = run_new(&sp->c, SIM_ASIDES);
    bool good = p->run != NULL && player_play(p, NULL);
    uint32_t points = p->n_passed;
    struct sample sample;
    p->draw = sample_draw;
    p->draw_context = &sample;
    while (good && out->schedules < most && out->schedules < SAMPLES_MAX &&
           p->steps_played < EVENTS_MAX + sp->calm_steps) {
        sample = sample_begin(sp, SAMPLE_SWARM, sample_hash(seed, out->schedules), points);
        sample.left = sample.left < faults ? sample.left : faults;
        good = player_play(p, NULL);
        count_run(s, p->run, out);
    }
    player_free(p);
    return good;
}
