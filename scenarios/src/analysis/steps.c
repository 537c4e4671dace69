/* SPDX-License-Identifier: MIT
 *
 * steps.c - the execution history of a run. A thread has begun a new step when it stands at another instruction, or
 * at the beginning of the same one again.
 */
#include "scenarios/src/analysis/steps.h"

#include "model/program/access.h"
#include "model/program/graph.h"
#include "model/queries/sometimes.h"
#include "scenarios/src/analysis/responsible.h"

#define OPERANDS_MAX 16

struct thread_seen {
    struct program_place place;
    uint32_t step; /* the thread's current step; 0: none */
};

struct recorder {
    struct steps *s;
    struct sim *sim;
    struct arena *arena;
    struct thread_seen *thread;
    uint32_t n_seen; /* records that have been assigned to steps */
};

bool step_value(const struct steps *s, const struct executed *step, uint32_t i, struct value *out)
{
    if (step->values == NONE32)
        return false;
    *out = s->values.row[step->values + i];
    return true;
}

/* Whether a jump of a handler that begins at `first` only leaves a branch or closes a loop of that handler. */
static bool stays_in_handler(const struct model_plan *p, const struct instr *first, const struct instr *jump)
{
    const struct instr *target = &p->code[jump->jump];
    for (const struct instr *k = first; k < jump; k++)
        if (k == target || (step_is_if(k) && branches_of(p, k).end == target && target > jump))
            return true;
    return false;
}

uint32_t handler_step_after(const struct steps *s, uint32_t failed, uint32_t after)
{
    const struct instr *first = step_at(s, failed)->next;
    if (!step_at(s, failed)->failed || first == NULL || first->flags & STEP_IN_SECTION ||
        (after != failed && step_at(s, after)->failed))
        return 0;
    uint32_t i = after + 1;
    while (i <= s->list.n && step_at(s, i)->client != step_at(s, failed)->client)
        i++;
    if (i > s->list.n || step_at(s, i)->before == 0)
        return 0;
    const struct instr *k = step_at(s, i)->k;
    const bool leaves = op_of(k)->flow == FLOW_JUMP && !(k->flags & STEP_IN_SECTION) &&
                        !stays_in_handler(s->p, first, k);
    return leaves || k->op == OP_RESUME ? 0 : i;
}

/* The verbs of replication are the server's, although a replica's main program has the same name as the replica.
 * They are the rows of MODEL_VERB_TABLE from V_LOGS to just before V_TAKES_OVER. A new one must be named here. */
uint16_t record_thread(const struct model_plan *p, const struct record *r)
{
    return r->verb >= V_LOGS && r->verb < V_TAKES_OVER ? NONE16 : doer_named(p, r->actor);
}

uint16_t record_client(const struct model_plan *p, const struct record *r)
{
    struct value by = record_field(p->sim, r, "by");
    uint16_t own = record_thread(p, r);
    return own != NONE16 ? own : doer_named(p, by.tag == TAG_NAME ? (name_id)by.v : r->object);
}

/* --- records ------------------------------------------------------------------------------------------- */

/* Whether a server's timer made the record, as at the end of a lease or of a row. Its cause then only set the timer. */
static bool is_by_timer(const struct steps *s, const struct record *r)
{
    const struct record *cause = r->cause == 0 ? NULL : step_record(s, r->cause);
    if (r->verb == V_EXPIRES || r->verb == V_LAPSES || r->verb == V_DISMISSES)
        return true;
    return (r->verb == V_ERASES || r->verb == V_UNDOES || r->verb == V_RETURNS) && cause != NULL &&
           cause->at != r->at && cause->verb != V_RECEIVES && !record_is_fault(cause);
}

static bool answers_a_waiter(uint16_t verb)
{
    return verb == V_GRANTS || verb == V_CALLS || verb == V_ANSWERS || verb == V_LOCKS || verb == V_REFUSES;
}

static bool has_moved(const struct recorder *w, uint16_t client)
{
    struct program_place now = query_place(w->sim, client), was = w->thread[client].place;
    return now.pc != was.pc || now.fresh != was.fresh;
}

static bool has_line(const struct steps *s, uint32_t step, uint32_t line)
{
    for (const struct instr *k = step_at(s, step)->k; k < step_parts_end(s->p, step_at(s, step)->k); k++)
        if (k->line == line)
            return true;
    return false;
}

/* The step to which a record belongs, or 0. The first rule that fits decides:
 *
 *  1. What happens to a message, and a loss of the lead that no line caused, belong to the step of their cause.
 *  2. A fault, a server's timer and a violation belong to no step.
 *  3. A client's own record belongs to its current step.
 *
 * All other records are a server's:
 *
 *  4. If the client or its keeper has just passed the `hold` of a custom lock, the record belongs to that step.
 *  5. It belongs to the step of its cause, if that step has the record's line. So a late request stays with the step
 *     that sent it. But if w1's release makes the server answer the waiting w2, that answer is not w1's.
 *  6. It belongs to the client's current step, if that has the record's line. During a commit, we look for that line
 *     among the earlier steps of the transaction.
 *  7. It belongs to the step of its cause, unless that is another client's. */
static uint32_t step_for(const struct recorder *w, const struct record *r)
{
    const struct steps *s = w->s;
    uint16_t own = record_thread(s->p, r), client = record_client(s->p, r);
    uint32_t cause = r->cause == 0 ? 0 : s->step_of[r->cause - 1];
    if (r->verb == V_RECEIVES || r->verb == V_LOSES || r->verb == V_HOLDS || r->verb == V_DELAYS ||
        r->verb == V_DUPLICATES || r->verb == V_REORDERS || r->verb == V_OVERFLOWS ||
        (r->verb == V_LOSES_LEAD && r->line == 0))
        return cause;
    if (record_is_fault(r) || is_by_timer(s, r) || r->verb == V_BREAKS)
        return 0;
    if (own != NONE16)
        return w->thread[own].step;

    for (uint16_t i = 0; client != NONE16 && i < s->p->n_clients; i++)
        if ((i == client || s->p->clients[i].keeps_for == client) && w->thread[i].step != 0 &&
            step_at(s, w->thread[i].step)->k->op == OP_HOLD && has_moved(w, i))
            return w->thread[i].step;
    if (cause != 0 && has_line(s, cause, r->line)) {
        uint16_t sender = step_at(s, cause)->client;
        if (!answers_a_waiter(r->verb) || client == sender || client == s->p->clients[sender].keeps_for)
            return cause;
    }
    uint32_t step = client == NONE16 ? 0 : w->thread[client].step;
    bool commits = step != 0 && step_at(s, step)->k->op == OP_COMMIT;
    while (commits && step != 0 && step_at(s, step)->k->line != r->line && step_at(s, step)->k->op != OP_BEGIN)
        step = step_at(s, step)->before;
    if (step != 0 && step_at(s, step)->k->line == r->line)
        return step;
    return cause != 0 && (client == NONE16 || client == step_at(s, cause)->client) ? cause : 0;
}

static void read_records(struct recorder *w)
{
    struct steps *s = w->s;
    uint32_t n;
    s->record = sim_trace(w->sim, &n);
    for (; w->n_seen < n && w->n_seen < s->n_records; w->n_seen++) {
        const struct record *r = &s->record[w->n_seen];
        uint32_t step = s->step_of[w->n_seen] = step_for(w, r);
        if (step != 0 && r->verb == V_FAILED)
            s->list.row[step - 1].failed = true;
    }
}

/* --- steps --------------------------------------------------------------------------------------------- */

/* A step inside a custom lock fails without an event. */
static bool went_to_handler(const struct model_plan *p, const struct executed *step)
{
    const struct instr *k = step->k;
    bool asks = step_is(k, IS_REQUEST | IS_CONDITION);
    return asks && k->flags & STEP_IN_SECTION && step->next != NULL && step->next != step_parts_end(p, k);
}

static void keep_values(struct recorder *w, struct executed *step)
{
    struct steps *s = w->s;
    const struct var_span vars = step_sets(s->p, step->k);
    uint32_t first = s->values.n;
    for (uint32_t i = 0; i < vars.n; i++)
        *LIST_ADD(w->arena, &s->values) = query_variable(w->sim, step->client, vars.first + i, vars.shared);
    for (uint32_t i = 0; step_sets_entries(step->k) && i < vars.n; i++)
        *LIST_ADD(w->arena, &s->values) = query_index(w->sim, step->client, vars.first + i, vars.shared);
    step->values = vars.n > 0 && !w->arena->failed ? first : NONE32;
}

/* Returns the value of a constant time, a plain variable or a clock; else TAG_NONE. Other reads could change the
 * run. */
static struct value operand_value(const struct recorder *w, uint16_t client, const struct expr_op *op)
{
    if (op->code == EX_CONST && op->tag == TAG_NS)
        return (struct value){op->imm, TAG_NS};
    if (op->code == EX_CLOCK)
        return (struct value){thread_clock(w->sim, w->s->p->clients[client].thread, (enum clock_kind)op->arg), TAG_NS};
    if ((op->code == EX_VAR || op->code == EX_SHARED) && op->imm == 0)
        return query_variable(w->sim, client, op->arg, op->code == EX_SHARED);
    return (struct value){0};
}

/* Evaluates the postfix condition of an `if` again, to store both sides of each comparison of times. It ends at
 * EX_END, or earlier at a `count` or `never decreases`: those are the last codes of enum expr_code. */
static void keep_compared_times(struct recorder *w, struct executed *step)
{
    struct value stack[OPERANDS_MAX];
    uint32_t n = 0;
    step->compared.first = w->s->values.n;
    for (const struct expr_op *op = &w->s->p->exprs[step->k->expr]; op->code < EX_COUNT && n < OPERANDS_MAX; op++) {
        struct value result = {0};
        if (is_operand(op)) {
            result = operand_value(w, step->client, op);
        } else if (is_unary(op) && n > 0) {
            n--;
        } else if (n >= 2) {
            const struct value b = stack[--n], a = stack[--n];
            const bool are_times = a.tag == TAG_NS && b.tag == TAG_NS;
            if (are_times && (op->code == EX_ADD || op->code == EX_SUB))
                result = (struct value){
                    (ns)(op->code == EX_ADD ? (uint64_t)a.v + (uint64_t)b.v : (uint64_t)a.v - (uint64_t)b.v), TAG_NS};
            if (are_times && (op->code == EX_MIN || op->code == EX_MAX))
                result = (a.v < b.v) == (op->code == EX_MIN) ? a : b;
            if (are_times && op->code >= EX_EQ && op->code <= EX_GE) {
                *LIST_ADD(w->arena, &w->s->values) = a;
                *LIST_ADD(w->arena, &w->s->values) = b;
                step->compared.n += 2;
            }
        }
        stack[n++] = result;
    }
}

static uint32_t times_held(const struct recorder *w, const struct executed *step)
{
    const bool counts = step->k->op == OP_ACQUIRE || step->k->op == OP_RELEASE;
    return counts ? query_times_held(w->sim, step->client, step->k->lock) : 0;
}

static void end_step(struct recorder *w, struct executed *step, struct program_place now)
{
    step->next = now.pc == NONE32 ? NULL : &w->s->p->code[now.pc];
    step->ended = sim_now(w->sim);
    step->end = w->n_seen;
    struct executed *outer = step->caller == 0 ? step : &w->s->list.row[step->caller - 1];
    outer->held = times_held(w, outer);
    step->failed |= went_to_handler(w->s->p, step);
    if (step->next != NULL && !step->failed)
        keep_values(w, step);
    if (step->next != NULL && step_is_if(step->k))
        keep_compared_times(w, step);
}

static uint32_t begin_step(struct recorder *w, uint16_t client, uint32_t pc, uint32_t before)
{
    struct steps *s = w->s;
    const struct instr *k = &s->p->code[pc];
    uint32_t caller = 0;
    if (before != 0 && k->flags & STEP_IN_SECTION)
        caller = step_at(s, before)->k->flags & STEP_IN_SECTION ? step_at(s, before)->caller : before;
    *LIST_ADD(w->arena, &s->list) = (struct executed){.k = k,
                                                      .began = sim_now(w->sim),
                                                      .before = before,
                                                      .caller = caller,
                                                      .first = w->n_seen,
                                                      .end = NONE32,
                                                      .values = NONE32,
                                                      .client = client};
    if (w->arena->failed)
        return 0;
    s->list.row[s->list.n - 1].held_before = times_held(w, step_at(s, s->list.n));
    return s->list.n;
}

static void look_at_thread(struct recorder *w, uint16_t client)
{
    struct thread_seen *seen = &w->thread[client];
    struct program_place now = query_place(w->sim, client);
    struct executed *step = seen->step == 0 || w->s->list.row == NULL ? NULL : &w->s->list.row[seen->step - 1];
    bool goes_on = now.pc != seen->place.pc || (now.fresh && !seen->place.fresh);
    if (step != NULL && step->acted == 0 && (goes_on || !now.fresh))
        step->acted = w->s->list.n;
    if (step != NULL && goes_on)
        end_step(w, step, now);
    if (step != NULL && goes_on && step->caller != 0 && step->next == step_at(w->s, step->caller)->k) {
        seen->step = step->caller; /* all attempts of an `acquire` are one step */
        w->s->list.row[seen->step - 1].end = NONE32;
    } else if (goes_on)
        seen->step = now.pc == NONE32 ? 0 : begin_step(w, client, now.pc, seen->step);
    seen->place = now;
}

bool steps_record(struct steps *out, struct run *r, const struct run_options *options, struct arena *arena)
{
    *out = (struct steps){.p = &r->c->model};
    out->record = sim_trace(r->sim, &out->n_records);
    out->step_of = arena_alloc(arena, (out->n_records + 1) * sizeof *out->step_of);
    struct recorder w = {out, r->sim, arena, arena_alloc(arena, (out->p->n_clients + 1) * sizeof *w.thread), 0};
    if (arena->failed)
        return false;
    for (uint32_t i = 0; i < out->p->n_clients; i++)
        w.thread[i].place.pc = NONE32;
    run_begin(r, options);
    for (bool goes_on = true; goes_on;) {
        for (uint32_t i = 0; i < out->p->n_clients; i++)
            look_at_thread(&w, (uint16_t)i);
        goes_on = run_event(r);
        read_records(&w);
    }
    out->sometimes = sometimes_reached(r->sim);
    bool finished = run_finish(r);
    out->record = sim_trace(r->sim, &w.n_seen);
    ASSERT(!finished || w.n_seen == out->n_records);
    return finished && !arena->failed;
}
