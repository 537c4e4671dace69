/* SPDX-License-Identifier: MIT
 *
 * needed.c - see needed.h.
 */
#include "fuzz/explain/needed.h"

#include <stdlib.h>
#include <string.h>

#include "fuzz/explain/doers.h"
#include "fuzz/schedules/sample.h"
#include "model/plan/inner.h"
#include "model/tables/statement.h"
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

/* --- polls ----------------------------------------------------------------------------------------------- */

static bool fits_refusal(const struct model_plan *p, const struct instr *k, name_id table, bool of_row)
{
    bool any_row = k->row == NONE16 && k->job_var == NONE16 && p->statements[k->statement].key == NONE32;
    return p->tables[k->table].name == table && any_row != of_row;
}

bool needed_made_refusal(const struct model_plan *p, const struct instr *k, const struct record *refusal)
{
    return refusal == NULL || fits_refusal(p, k, refusal->actor, refusal->tag[REFUSES_OF] != TAG_NONE);
}

/* Whether the WHERE has `COLUMN = VALUE` with a value of the client. */
static bool asks_for_own(const struct model_plan *p, const struct instr *k)
{
    for (uint32_t column = 0; column < p->tables[k->table].columns; column++) {
        const struct expr_op *x;
        for (uint32_t cursor = 0; (x = statement_compares(p, k, column, &cursor)) != NULL;)
            if (x->code == EX_CAPTURE)
                return true;
    }
    return false;
}

static bool stands_in_loop(const struct model_plan *p, uint32_t pc)
{
    for (const struct instr *k = &p->code[pc]; k < p->code + p->n_code; k++) {
        bool jumps_back = (k->op == OP_JUMP || k->op == OP_EVERY_NEXT) && k->jump <= pc;
        if (jumps_back && (k->op == OP_EVERY_NEXT || k->mode == JUMP_AGAIN || p->code[k->jump].op == OP_LOOP_NEXT))
            return true;
    }
    return false;
}

/* A statement in a loop of the file that tries to take a lock's row, or that asks the same in each round. */
static bool keeps_asking(const struct model_plan *p, uint32_t line)
{
    for (uint32_t pc = 0; pc < p->n_code; pc++) {
        const struct instr *k = &p->code[pc];
        if (k->line != line || k->statement == NONE32 || k->origin != 0)
            continue;
        bool takes_lock = p->tables[k->table].kind == TABLE_LOCK && statement_claims(p, k);
        bool asks_the_same = p->tables[k->table].kind == TABLE_PLAIN && k->op != OP_INSERT && k->job_var == NONE16 &&
                             p->statements[k->statement].key == NONE32 && k->mode != LOCKED_SKIP && !asks_for_own(p, k);
        return (takes_lock || asks_the_same) && stands_in_loop(p, pc);
    }
    return false;
}

/* Whether a step only looked for something to do, and there was nothing: a claim, a sweep, or a read of any row. */
static bool found_nothing(const struct model_plan *p, const struct poller *t, uint32_t line)
{
    for (const struct instr *k = p->code; k < p->code + p->n_code && t->refused && !t->of_row; k++) {
        if (k->line != line || k->statement == NONE32 || !fits_refusal(p, k, t->table, false))
            continue;
        if (k->mode == LOCKED_SKIP && t->met_a_lock)
            return false;
        if (k->op == OP_GET || statement_claims(p, k) || !asks_for_own(p, k))
            return true;
    }
    return false;
}

static void note_refusal(struct poller *threads, const struct model_plan *p, struct poller *t, const struct record *r)
{
    t->refused = true;
    t->table = r->actor;
    t->of_row = r->tag[REFUSES_OF] != TAG_NONE;
    t->met_a_lock = false;
    for (const struct poller *other = threads; other < threads + p->n_clients; other++)
        t->met_a_lock |= other != t && other->locking && other->locks == r->actor;
}

static bool tells_of_polls(uint16_t verb)
{
    return verb == V_ASKS || verb == V_ACQUIRES || verb == V_REQUIRES || verb == V_FAILED || verb == V_GUARDS ||
           verb == V_REFUSES || verb == V_LOCKS || verb == V_APPLIES || verb == V_UNDOES;
}

bool needed_is_poll(struct poller *threads, const struct model_plan *p, const struct record *r)
{
    if (!tells_of_polls(r->verb))
        return false;
    if (is_server_protocol_line(p, r->line))
        return true;
    if (r->verb == V_GUARDS && (r->field[GUARDS_GATE] != GATE_ATOMIC_CHECK || r->field[GUARDS_FAILS] == 0))
        return false;
    uint16_t client = doer_named(p, r->actor);
    client = client != NONE16 ? client : doer_named(p, r->object);
    if (client == NONE16)
        return false;
    struct poller *t = &threads[client];
    bool poll = false;
    switch (r->verb) {
    case V_GUARDS: return (t->acquiring && is_inner_line(p, r->line)) || keeps_asking(p, r->line);
    case V_REFUSES: note_refusal(threads, p, t, r); return false;
    case V_LOCKS: t->locks = r->actor; /* fall through */
    case V_APPLIES:
    case V_UNDOES: t->locking = r->verb == V_LOCKS; return false;
    case V_FAILED:
        poll = r->object == p->error_name[ERR_REFUSED] && (found_nothing(p, t, r->line) || keeps_asking(p, r->line));
        t->acquiring = t->acquiring && is_inner_line(p, r->line);
        break;
    case V_REQUIRES: break;
    default: t->acquiring = r->verb == V_ASKS; break;
    }
    t->refused = false;
    return poll;
}

/* --- samples --------------------------------------------------------------------------------------------- */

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

static bool hears(struct sim *s, uint16_t verb) { return tells_of_polls(verb) || fencepost_model.hears(s, verb); }

static void recorded(struct sim *s, const struct record *r, uint32_t index)
{
    if (!needed_is_poll(watched.threads, sim_model_plan(s), r))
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
    size_t n_threads = sp->c.model.n_clients + 1;
    watched.scenario = s;
    watched.threads = calloc(n_threads, sizeof *watched.threads);
    p->run = space_run(sp, run_new_watched(&sp->c, &model));
    p->sampling = true;
    if (p->run != NULL) {
        p->run->idling = IDLE_SKIPPED;
        p->run->sample_steps = sp->sample_steps;
    }
    bool good = watched.threads != NULL && p->run != NULL && player_play(p, NULL);
    uint32_t points = p->n_passed;
    while (good && out->schedules < most && out->schedules < SAMPLES_MAX &&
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
