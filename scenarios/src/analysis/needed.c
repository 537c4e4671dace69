/* SPDX-License-Identifier: MIT
 *
 * needed.c - see needed.h.
 */
#include "scenarios/src/analysis/needed.h"

#include <string.h>

#include "model/plan/internal_events.h"
#include "model/program/graph.h"
#include "model/tables/statement.h"
#include "model/world/gate.h"
#include "scenarios/src/analysis/responsible.h"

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
    for (uint32_t end = pc; end < p->n_code; end++) {
        const struct instr *k = &p->code[end];
        if (step_closes_loop(p->code, end) && k->jump <= pc &&
            (step_repeats_uncounted(k) || loop_count(p, k->jump) != NULL))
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
                             p->statements[k->statement].key == NONE32 && instr_locked_mode(k) != LOCKED_SKIP &&
                             !asks_for_own(p, k);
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
        if (instr_locked_mode(k) == LOCKED_SKIP && t->met_a_lock)
            return false;
        if (step_is(k, READS_DATA) || statement_claims(p, k) || !asks_for_own(p, k))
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

bool needed_tells_of_polls(uint16_t verb)
{
    return verb == V_ASKS || verb == V_ACQUIRES || verb == V_REQUIRES || verb == V_FAILED || verb == V_GUARDS ||
           verb == V_REFUSES || verb == V_LOCKS || verb == V_APPLIES || verb == V_UNDOES;
}

bool needed_is_poll(struct poller *threads, const struct model_plan *p, const struct record *r)
{
    if (!needed_tells_of_polls(r->verb))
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
    case V_LOCKS: t->locks = r->actor; [[fallthrough]];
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
