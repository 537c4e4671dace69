/* SPDX-License-Identifier: MIT
 *
 * roles.c - control-flow analysis of the programs for the oracle. result_part.h defines the words.
 *
 *  1. Forward reachability that enters none of the user's handlers finds the steps that only a failure leads to. What
 *     only those steps write is left out of results. In `on timeout: write db/state "failed"`, the constant is also
 *     noted as a *failure value*, unless a normal step writes it too. verdict.c reads it as "not done".
 *  2. A backward data-flow analysis gives each step its roles (model/plan/step_role.h): whether a change can still
 *     follow in this round of a loop, or at all. The roles show whether a worker stopped with its work half done.
 *
 * Both iterate to a fixed point.
 */
#include "model/plan/flow.h"
#include "model/program/access.h"
#include "model/program/graph.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/result_part.h"

/* --- steps that only a failure leads to ---------------------------------------------------------------------- */

struct reach {
    const struct model_plan *p;
    uint8_t *reached; /* by instruction: it is reachable without a failure */
    uint8_t *failed;  /* by variable of the program, then by `my.` variable: a failure handler sets it */
    uint32_t vars;
};

static bool depends_on_failure(const struct reach *r, uint32_t expr)
{
    for (const struct expr_op *op = &r->p->exprs[expr]; op->code != EX_END; op++)
        if ((op->code == EX_VAR && r->failed[op->arg]) || (op->code == EX_SHARED && r->failed[r->vars + op->arg]))
            return true;
    return false;
}

/* Marks the successors of pc as reached, and returns whether any is new. Handlers are followed only inside a step that
 * a queue's protocol makes, where they are normal control flow. */
static bool reach_on(const struct reach *r, uint32_t pc)
{
    const struct instr *k = &r->p->code[pc];
    const struct successors ways = step_successors(r->p->code, pc);
    bool grew = false;
    if (step_is_if(k) && depends_on_failure(r, k->expr))
        return false;
    for (uint32_t i = 0; i < ways.n + k->handlers.n; i++) {
        uint32_t to = i < ways.n ? ways.to[i] : r->p->handlers[k->handlers.first + i - ways.n].code;
        if (i >= ways.n && to >= k->step_end)
            continue;
        grew |= !r->reached[to];
        r->reached[to] = 1;
    }
    return grew;
}

static void reach_all(const struct reach *r, uint32_t first, uint32_t end)
{
    memset(r->reached + first, 0, end - first);
    r->reached[first] = 1;
    for (bool grew = true; grew;) {
        grew = false;
        for (uint32_t pc = first; pc < end; pc++)
            grew |= r->reached[pc] && reach_on(r, pc);
    }
}

/* A handler may only count its failures, and leave the rest to an `if`. So a second pass stops at such an `if`. */
void find_after_failure(struct arena *arena, struct subjects *x)
{
    const struct model_plan *p = x->p;
    struct reach r = {p, arena_alloc(arena, p->n_code + 1), arena_alloc(arena, p->n_vars + p->n_shared + 1), p->n_vars};
    for (uint32_t i = 0; i < p->n_clients && !arena->failed; i++) {
        if (p->clients[i].keeps_for != NONE16)
            continue;
        uint32_t first = p->clients[i].code, end = program_end(p, i);
        memset(r.failed, 0, p->n_vars);
        reach_all(&r, first, end);
        for (uint32_t pc = first; pc < end; pc++) {
            const struct var_span set = step_sets(p, &p->code[pc]);
            if (!r.reached[pc] && x->of_user[pc] && step_is(&p->code[pc], COMPUTES))
                r.failed[set.shared ? r.vars + set.first : set.first] = 1;
        }
        reach_all(&r, first, end);
        for (uint32_t pc = first; pc < end; pc++)
            x->after_failure[pc] = !r.reached[pc];
    }
}

/* Here, r->failed marks the variables that were worked out from a clock. */
static bool depends_on_clock(const struct reach *r, uint32_t expr)
{
    for (const struct expr_op *op = &r->p->exprs[expr]; op->code != EX_END; op++)
        if (op->code == EX_CLOCK)
            return true;
    return depends_on_failure(r, expr);
}

static void reach_on_time(const struct reach *r, uint32_t first, uint32_t end, const uint8_t *ran)
{
    r->reached[first] = 1;
    for (bool grew = true; grew;) {
        grew = false;
        for (uint32_t pc = first; pc < end; pc++) {
            const struct instr *k = &r->p->code[pc];
            const struct var_span set = step_sets(r->p, k);
            if (step_is(k, COMPUTES) && set.n > 0 && k->expr != NONE32 && depends_on_clock(r, k->expr))
                r->failed[set.shared ? r->vars + set.first : set.first] = 1;
            r->reached[pc] |= ran != NULL && ran[pc];
            grew |= r->reached[pc] && !(step_is_if(k) && depends_on_clock(r, k->expr)) && reach_on(r, pc);
        }
    }
}

const uint8_t *find_late_effects(struct arena *arena, const struct subjects *x, const uint8_t *ran)
{
    const struct model_plan *p = x->p;
    struct reach r = {p, arena_alloc(arena, p->n_code + 1), arena_alloc(arena, p->n_vars + p->n_shared + 1), p->n_vars};
    uint8_t *is_late = arena_alloc(arena, p->n_code + 1);
    for (uint32_t i = 0; i < p->n_clients && !arena->failed; i++) {
        if (p->clients[i].keeps_for != NONE16)
            continue;
        const uint32_t first = p->clients[i].code, end = program_end(p, i);
        memset(r.failed, 0, p->n_vars);
        reach_on_time(&r, first, end, ran);
        bool has_lease = false;
        for (uint32_t pc = first; pc < end; pc++) {
            const struct instr *k = &p->code[pc];
            has_lease |= step_is(k, ASKS_FOR_GRANT | GETS_GRANT) || step_claims_job(p, k);
            is_late[pc] = has_lease && !r.reached[pc] && !x->after_failure[pc] && step_is(k, HAS_SIDE_EFFECT);
        }
    }
    return is_late;
}

/* Whether the program can end without a fault. A refusal needs no fault, so `on refused: stop` counts. */
static bool can_end(const struct reach *r, uint32_t first, uint32_t end)
{
    bool ends = false;
    reach_all(r, first, end);
    for (uint32_t pc = first; pc < end; pc++) {
        const struct instr *k = &r->p->code[pc];
        if (!r->reached[pc])
            continue;
        (void)reach_on(r, pc);
        for (uint32_t i = k->handlers.first; i < k->handlers.first + k->handlers.n; i++)
            if (r->p->handlers[i].error == ERR_REFUSED)
                r->reached[r->p->handlers[i].code] = 1;
        ends |= step_ends_thread(k);
    }
    return ends;
}

const uint8_t *find_services(struct arena *arena, const struct model_plan *p)
{
    struct reach r = {p, arena_alloc(arena, p->n_code + 1), arena_alloc(arena, p->n_vars + p->n_shared + 1), p->n_vars};
    uint8_t *is_service = arena_alloc(arena, p->sim->n_processes + 1);
    for (uint32_t i = 0; i < p->n_clients && !arena->failed; i++) {
        const struct client_plan *c = &p->clients[i];
        if (c->keeps_for != NONE16)
            continue;
        uint32_t process = p->sim->threads[c->thread].process, end = program_end(p, i);
        bool serves = c->thread == p->sim->processes[process].first_thread && !can_end(&r, c->code, end);
        for (uint32_t pc = c->code; pc < end; pc++)
            serves |= step_restarts_process(&p->code[pc]) || step_claims_job(p, &p->code[pc]);
        for (uint32_t h = c->handlers.first; h < c->handlers.first + c->handlers.n; h++)
            serves |= step_restarts_process(&p->code[p->handlers[h].code]);
        is_service[process] |= serves;
    }
    return is_service;
}

static bool is_upsert_half(const struct model_plan *p, const struct instr *k)
{
    return k->op == OP_UPDATE && p->statements[k->statement].upsert;
}

static bool only_follows_failure(const struct subjects *x, uint32_t pc, const uint8_t *ran)
{
    pc += is_upsert_half(x->p, &x->p->code[pc]); /* the update of an upsert never runs as a step of its own */
    return x->after_failure[pc] && !ran[pc];
}

/* Returns an entry for x->failure_value. Its tag is TAG_NONE if expr is not a constant. */
static struct result_entry constant_of(const struct subjects *x, const struct instr *k, uint32_t subject, uint32_t expr)
{
    const struct expr_op *op = expr == NONE32 ? NULL : &x->p->exprs[expr];
    if (op != NULL && op->code == EX_CAPTURE && op[1].code == EX_END)
        op = &x->p->exprs[x->p->captures[x->p->statements[k->statement].captures.first + op->arg]];
    bool constant = op != NULL && op->code == EX_CONST && op[1].code == EX_END;
    return (struct result_entry){{.key = subject}, {constant ? op->imm : 0, constant ? op->tag : TAG_NONE}};
}

static void forget_failure_value(struct subjects *x, struct result_entry usual)
{
    for (struct result_entry *e = x->failure_value.row; e < LIST_END(&x->failure_value); e++)
        if (e->place.key == usual.place.key && e->value.tag == usual.value.tag && e->value.v == usual.value.v)
            e->place.key = -1;
}

/* Pass 0 collects the constants that failure handlers write. Pass 1 goes over the other steps: it cancels the constants
 * that they write too (key -1), and notes their subjects in `usual`. */
void leave_out_after_failure(struct arena *arena, struct subjects *x, const uint8_t *ran)
{
    uint8_t *usual = arena_alloc(arena, x->n + 1);
    const uint8_t *is_late = find_late_effects(arena, x, ran);
    for (uint32_t pass = 0; pass < 2 && !arena->failed; pass++) {
        for (uint32_t pc = 0; pc < x->p->n_code; pc++) {
            uint32_t cursor = 0, expr, subject;
            bool in_pass = x->of_user[pc] && only_follows_failure(x, pc, ran) == (pass == 0);
            while (in_pass && (subject = step_target(x, &x->p->code[pc], &cursor, &expr)) != NONE32) {
                struct result_entry constant = constant_of(x, &x->p->code[pc], subject, expr);
                usual[subject] |= pass == 1 && !is_late[pc];
                x->compensates[pc] = pass == 0;
                if (pass == 1)
                    forget_failure_value(x, constant);
                else if (constant.value.tag != TAG_NONE)
                    *LIST_ADD(arena, &x->failure_value) = constant;
            }
        }
    }
    for (uint32_t i = 0; i < x->n && !arena->failed; i++)
        if (!usual[i] && x->left_out[i] == LEFT_IN)
            x->left_out[i] = LEFT_AFTER_FAILURE;
}

/* --- roles -------------------------------------------------------------------------------------------------- */

/* Whether the step counts as a change. Some values that are left out, such as times, count too, because they can decide
 * what the next worker does. */
static bool makes_change(const struct subjects *x, uint32_t pc)
{
    uint32_t cursor = 0, value, subject;
    while (x->of_user[pc] && (subject = step_target(x, &x->p->code[pc], &cursor, &value)) != NONE32)
        if (x->left_out[subject] == LEFT_IN || x->left_out[subject] == LEFT_LEASE ||
            x->left_out[subject] == LEFT_VARIES || x->left_out[subject] == LEFT_PEERS)
            return true;
    return false;
}

static bool is_same_operand(const struct model_plan *p, const struct instr *k, const struct expr_op *a,
                            const struct expr_op *b)
{
    if (a->code == EX_CAPTURE && b->code == EX_CAPTURE) {
        a = &p->exprs[p->captures[p->statements[k->statement].captures.first + a->arg]];
        b = &p->exprs[p->captures[p->statements[k->statement].captures.first + b->arg]];
        if (a[1].code != EX_END || b[1].code != EX_END)
            return false;
    }
    return a->code == b->code && a->arg == b->arg && a->imm == b->imm;
}

/* Recognises `set at t where at < t`, where t is a clock's reading. Such a write is refused only if the row has a newer
 * value. So it counts as done, and some serial order must explain the result. A wrong clock can give a result that no
 * order does. */
static bool last_write_wins(const struct subjects *x, const struct instr *k)
{
    const struct model_plan *p = x->p;
    uint32_t where = k->op == OP_UPDATE && p->tables[k->table].kind == TABLE_PLAIN ? p->statements[k->statement].where
                                                                                   : NONE32;
    for (uint32_t i = where; where != NONE32 && p->exprs[i].code != EX_END; i++) {
        const struct expr_op *op = &p->exprs[i];
        if (op->code < EX_LT || op->code > EX_GE)
            continue;
        const struct expr_op *column = op - (op->code <= EX_LE ? 2 : 1), *time = op - (op->code <= EX_LE ? 1 : 2);
        uint32_t set = column->code == EX_COLUMN ? statement_sets(p, k, column->arg) : NONE32;
        if (set != NONE32 && p->exprs[set + 1].code == EX_END && is_same_operand(p, k, &p->exprs[set], time) &&
            x->flow->columns[p->tables[k->table].first_column + column->arg] & SORT_READING)
            return true;
    }
    return false;
}

static bool any_makes_change(const struct subjects *x, uint32_t pc)
{
    const struct instr *end = step_parts_end(x->p, &x->p->code[pc]);
    while (&x->p->code[pc] < end && !makes_change(x, pc))
        pc++;
    return &x->p->code[pc] < end;
}

/* Whether a write or side effect of the user's can come at this step, or later in its round. The roles cannot tell,
 * because a commit or a script counts as a change even if an `if` inside it skips every write. A round only jumps
 * forward, so one pass is enough. */
static bool write_follows(const struct subjects *x, uint32_t from)
{
    uint8_t *reached = memset(x->reached, 0, x->p->n_code);
    reached[from] = 1;
    for (uint32_t pc = from; pc < x->p->n_code; pc++) {
        if (!reached[pc])
            continue;
        if (any_makes_change(x, pc))
            return true;
        const struct successors ways = step_successors(x->p->code, pc);
        for (uint32_t i = 0; i < ways.n; i++)
            reached[ways.to[i]] = 1;
    }
    return false;
}

uint16_t skipping_branch(const struct subjects *x, uint32_t pc)
{
    const struct instr *k = &x->p->code[pc];
    if (!step_is_if(k) || k->origin != 0 || k->flags & STEP_IN_SECTION)
        return 0;
    const bool writes_if_true = write_follows(x, pc + 1);
    if (writes_if_true == write_follows(x, k->jump))
        return 0;
    return writes_if_true ? STEP_GIVES_UP_IF_FALSE : STEP_GIVES_UP_IF_TRUE;
}

/* An `if` whose serial runs skip work too, as in `if done = none`, is no way to give up: it is part of the job. */
static uint16_t gives_up_by(const struct subjects *x, uint32_t pc)
{
    const uint16_t branch = x->ran == NULL ? 0 : skipping_branch(x, pc);
    if (branch == 0 || x->ran[pc] & (branch == STEP_GIVES_UP_IF_TRUE ? RAN_TRUE : RAN_FALSE))
        return 0;
    return branch;
}

/* What a transaction changes counts at its commit, and what a script changes counts at the script. */
static void find_own_roles(struct subjects *x)
{
    const struct model_plan *p = x->p;
    bool staged = false;
    for (uint32_t pc = 0; pc < p->n_code; pc++) {
        const struct instr *k = &p->code[pc];
        bool changes = !(k->flags & STEP_IN_SCRIPT) && any_makes_change(x, pc);
        bool joins = k->statement != NONE32 && step_joins_transaction(p, k);
        bool restarts = step_restarts_process(k) && !x->after_failure[pc];
        staged = k->op != OP_BEGIN && (staged || (joins && changes));
        changes = k->op == OP_COMMIT ? staged && x->of_user[pc] : changes && !joins;
        x->roles[pc] = changes ? STEP_CHANGES | STEP_CHANGE_IN_ROUND | STEP_CHANGE_AHEAD : 0;
        if (x->of_user[pc] && k->step_end == 0 && (step_closes_loop(p->code, pc) || restarts))
            x->roles[pc] |= STEP_ENDS_ROUND;
        if (step_is(k, HAS_SIDE_EFFECT) && k->expr == NONE32 &&
            x->left_out[subject_of_effect(x, k->text)] != LEFT_IGNORED &&
            x->left_out[subject_of_effect(x, k->text)] != LEFT_AFTER_FAILURE)
            x->roles[pc] |= STEP_KEYLESS_EFFECT;
        x->roles[pc] |= gives_up_by(x, pc);
        if (x->compensates[pc])
            x->roles[pc] |= STEP_COMPENSATES;
        if (last_write_wins(x, pc > 0 && is_upsert_half(p, k - 1) ? k - 1 : k))
            x->roles[pc] |= STEP_LAST_WRITE_WINS;
        if (step_awaits_round(k) || (step_is_all(k, SLEEPS | HAS_LENGTH) && loop_around(p, pc) != NONE32))
            x->roles[pc] |= STEP_POLLS;
    }
}

/* Returns the roles that pc inherits from its successors. `first` is the first instruction of its program. */
static uint16_t roles_ahead(const struct subjects *x, uint32_t pc, uint32_t first)
{
    const struct instr *k = &x->p->code[pc];
    const uint16_t ahead = STEP_CHANGE_IN_ROUND | STEP_CHANGE_AHEAD;
    const struct successors ways = step_successors(x->p->code, pc);
    uint16_t roles = 0;
    if (op_of(k)->flow == FLOW_RETURN || (x->roles[pc] & STEP_ENDS_ROUND && step_ends_thread(k)))
        return x->roles[first] & STEP_CHANGE_AHEAD; /* it may go on anywhere, or begin again */
    if (x->roles[pc] & STEP_ENDS_ROUND)             /* within the round, only what follows the loop is still to come */
        return (x->roles[k->jump] & STEP_CHANGE_AHEAD) | (x->roles[pc + 1] & ahead);
    /* A protocol raises an error in the name of the user's step, so all that this step was to do is still ahead. */
    for (uint32_t i = pc;
         k->op == OP_REQUIRE && k->step_end != 0 && i > first && x->p->code[i - 1].step_end == k->step_end;)
        roles |= x->roles[--i] & ahead;
    for (uint32_t i = 0; i < ways.n; i++)
        roles |= x->roles[ways.to[i]] & ahead;
    for (uint32_t i = k->handlers.first; i < k->handlers.first + k->handlers.n; i++)
        roles |= x->roles[x->p->handlers[i].code] & ahead;
    return roles;
}

void find_roles(struct subjects *x)
{
    const struct model_plan *p = x->p;
    find_own_roles(x);
    for (uint32_t i = 0; i < p->n_clients; i++) {
        uint32_t first = p->clients[i].code, end = p->clients[i].keeps_for == NONE16 ? program_end(p, i) : first;
        for (bool grew = true; grew;) {
            grew = false;
            for (uint32_t pc = end; pc-- > first;) {
                uint16_t more = p->code[pc].flags & STEP_IN_SECTION ? 0 : roles_ahead(x, pc, first);
                grew |= (more & ~x->roles[pc]) != 0;
                x->roles[pc] |= more;
            }
        }
    }
}
