/* SPDX-License-Identifier: MIT
 *
 * roles.c - control-flow analysis of the programs for the oracle. result_part.h defines the words.
 *
 * Forward reachability that enters none of the user's handlers finds the steps that only a failure leads to. What only
 * those steps write is left out of results. A backward data-flow analysis then gives each step its roles
 * (model/plan/step_role.h): whether a change can still follow in this round of a loop, or at all. They show whether a
 * worker stopped with its work half done.
 *
 *     write db/a 1                             a change
 *     work 1s                                  a change follows, so a worker that stops here is half done
 *     write db/b 1                             a change
 *       on timeout: write db/state "failed"    only a failure leads here, so db/state is left out
 *
 * The constant "failed" is also noted as a *failure value*, unless a normal step writes it too. The verdict reads it as
 * "not done".
 *
 * What must stay true:
 *  1. Each fixed-point iteration only adds marks or roles, so it ends.
 *  2. The roles depend on what is left out. Whoever leaves out more calls find_roles() again.
 */
#include "model/plan/flow.h"
#include "model/program/access.h"
#include "model/program/graph.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/subjects_part.h"

/* --- reachability without failures --------------------------------------------------------------------------- */

/* A search enters neither branch of an `if` that reads a tainted variable. Each caller says what taints one. */
struct reach {
    const struct model_plan *plan;
    uint8_t *reached; /* by instruction */
    uint8_t *tainted; /* by variable of the current program, then by `my.` variable */
};

static struct reach reach_new(struct arena *arena, const struct model_plan *plan)
{
    struct reach reach = {.plan = plan};
    reach.reached = arena_alloc(arena, plan->n_code + 1);
    reach.tainted = arena_alloc(arena, plan->n_vars + plan->n_shared + 1);
    return reach;
}

/* The `my.` variables keep their taint for the next program. */
static void forget_local_taint(const struct reach *reach) { memset(reach->tainted, 0, reach->plan->n_vars); }

static void taint_variable(const struct reach *reach, struct var_span set)
{
    reach->tainted[set.shared ? reach->plan->n_vars + set.first : set.first] = true;
}

static bool reads_tainted(const struct reach *reach, uint32_t expr)
{
    for (const struct expr_op *op = &reach->plan->exprs[expr]; op->code != EX_END; op++) {
        if (op->code == EX_VAR && reach->tainted[op->arg])
            return true;
        if (op->code == EX_SHARED && reach->tainted[reach->plan->n_vars + op->arg])
            return true;
    }
    return false;
}

/* This and the next function return whether they have reached anything new. */
static bool mark_reached(const struct reach *reach, uint32_t pc)
{
    const bool is_new = !reach->reached[pc];
    reach->reached[pc] = true;
    return is_new;
}

static bool reach_successors(const struct reach *reach, uint32_t pc)
{
    const struct instr *step = &reach->plan->code[pc];
    if (step_is_if(step) && reads_tainted(reach, step->expr))
        return false;
    const struct successors successors = step_successors(reach->plan->code, pc);
    bool grew = false;
    for (uint32_t i = 0; i < successors.n; i++)
        grew |= mark_reached(reach, successors.to[i]);
    /* Inside a step that a queue's protocol makes, handlers are normal control flow. */
    for (uint32_t i = step->handlers.first; i < step->handlers.first + step->handlers.n; i++)
        if (reach->plan->handlers[i].code < step->step_end)
            grew |= mark_reached(reach, reach->plan->handlers[i].code);
    return grew;
}

static void reach_program(const struct reach *reach, struct ids code)
{
    memset(reach->reached + code.first, 0, code.n);
    reach->reached[code.first] = true;
    for (bool grew = true; grew;) {
        grew = false;
        for (uint32_t pc = code.first; pc < code.first + code.n; pc++)
            if (reach->reached[pc])
                grew |= reach_successors(reach, pc);
    }
}

/* A handler may only count its failures, and leave the rest to an `if`. So what a handler computes is tainted, and a
 * second search stops at such an `if`. */
void find_after_failure(struct arena *arena, struct subjects *subjects)
{
    const struct model_plan *plan = subjects->p;
    const struct reach reach = reach_new(arena, plan);
    if (arena->failed)
        return;
    for (uint32_t client = 0; client < plan->n_clients; client++) {
        if (plan->clients[client].keeps_for != NONE16)
            continue;
        const struct ids code = program_code(plan, client);
        forget_local_taint(&reach);
        reach_program(&reach, code);
        for (uint32_t pc = code.first; pc < code.first + code.n; pc++)
            if (!reach.reached[pc] && subjects->of_user[pc] && step_is(&plan->code[pc], COMPUTES))
                taint_variable(&reach, step_sets(plan, &plan->code[pc]));
        reach_program(&reach, code);
        for (uint32_t pc = code.first; pc < code.first + code.n; pc++)
            subjects->after_failure[pc] = !reach.reached[pc];
    }
}

static bool depends_on_clock(const struct reach *reach, uint32_t expr)
{
    return expr_has_op(reach->plan, expr, EX_CLOCK) || reads_tainted(reach, expr);
}

/* Reaches the steps in `ran`, and those that no `if` on a clock guards. What is computed from a clock is tainted. */
static void reach_without_clocks(const struct reach *reach, struct ids code, const uint8_t *ran)
{
    reach->reached[code.first] = true;
    for (bool grew = true; grew;) {
        grew = false;
        for (uint32_t pc = code.first; pc < code.first + code.n; pc++) {
            const struct instr *step = &reach->plan->code[pc];
            const struct var_span set = step_sets(reach->plan, step);
            const bool assigns = step_is(step, COMPUTES) && set.n > 0 && step->expr != NONE32;
            if (assigns && depends_on_clock(reach, step->expr))
                taint_variable(reach, set);
            if (ran != NULL && ran[pc])
                reach->reached[pc] = true;
            const bool checks_clock = step_is_if(step) && depends_on_clock(reach, step->expr);
            if (reach->reached[pc] && !checks_clock)
                grew |= reach_successors(reach, pc);
        }
    }
}

const uint8_t *find_late_effects(struct arena *arena, const struct subjects *subjects, const uint8_t *ran)
{
    const struct model_plan *plan = subjects->p;
    const struct reach reach = reach_new(arena, plan);
    uint8_t *is_late = arena_alloc(arena, plan->n_code + 1);
    for (uint32_t client = 0; client < plan->n_clients && !arena->failed; client++) {
        if (plan->clients[client].keeps_for != NONE16)
            continue;
        const struct ids code = program_code(plan, client);
        forget_local_taint(&reach);
        reach_without_clocks(&reach, code, ran);
        bool has_lease = false;
        for (uint32_t pc = code.first; pc < code.first + code.n; pc++) {
            const struct instr *step = &plan->code[pc];
            const bool is_behind_clock_check = !reach.reached[pc] && !subjects->after_failure[pc];
            has_lease |= step_is(step, ASKS_FOR_GRANT | GETS_GRANT) || step_claims_job(plan, step);
            is_late[pc] = has_lease && is_behind_clock_check && step_is(step, HAS_SIDE_EFFECT);
        }
    }
    return is_late;
}

/* Whether the program can end without a fault. A refusal needs no fault, so `on refused: stop` counts. */
static bool can_end(const struct reach *reach, struct ids code)
{
    const struct model_plan *plan = reach->plan;
    bool ends = false;
    reach_program(reach, code);
    for (uint32_t pc = code.first; pc < code.first + code.n; pc++) {
        const struct instr *step = &plan->code[pc];
        if (!reach->reached[pc])
            continue;
        (void)reach_successors(reach, pc);
        for (uint32_t i = step->handlers.first; i < step->handlers.first + step->handlers.n; i++)
            if (plan->handlers[i].error == ERR_REFUSED)
                reach->reached[plan->handlers[i].code] = true;
        ends |= step_ends_thread(step);
    }
    return ends;
}

static bool restarts_or_claims_jobs(const struct model_plan *plan, uint32_t client)
{
    const struct ids code = program_code(plan, client), handlers = plan->clients[client].handlers;
    for (uint32_t pc = code.first; pc < code.first + code.n; pc++)
        if (step_restarts_process(&plan->code[pc]) || step_claims_job(plan, &plan->code[pc]))
            return true;
    for (uint32_t i = handlers.first; i < handlers.first + handlers.n; i++)
        if (step_restarts_process(&plan->code[plan->handlers[i].code]))
            return true;
    return false;
}

const uint8_t *find_services(struct arena *arena, const struct model_plan *plan)
{
    const struct reach reach = reach_new(arena, plan);
    uint8_t *is_service = arena_alloc(arena, plan->sim->n_processes + 1);
    for (uint32_t client = 0; client < plan->n_clients && !arena->failed; client++) {
        if (plan->clients[client].keeps_for != NONE16)
            continue;
        const uint16_t process = process_of_client(plan, client);
        const bool is_main_program = plan->clients[client].thread == plan->sim->processes[process].first_thread;
        if (is_main_program)
            is_service[process] |= !can_end(&reach, program_code(plan, client));
        is_service[process] |= restarts_or_claims_jobs(plan, client);
    }
    return is_service;
}

/* --- what only failure handlers write ------------------------------------------------------------------------ */

#define NO_SUBJECT (-1) /* the key of a failure value that a normal step writes too */

/* `insert ... or update` is two instructions: this update, and then the insert. */
static bool is_update_of_upsert(const struct model_plan *plan, const struct instr *step)
{
    return step->op == OP_UPDATE && plan->statements[step->statement].upsert;
}

static bool only_follows_failure(const struct subjects *subjects, uint32_t pc, const uint8_t *ran)
{
    if (is_update_of_upsert(subjects->p, &subjects->p->code[pc])) /* it never runs as a step of its own */
        pc++;
    return subjects->after_failure[pc] && !ran[pc];
}

/* The value of an expression of this step. Its tag is TAG_NONE if that is no constant. */
static struct value constant_value(const struct model_plan *plan, const struct instr *step, uint32_t expr)
{
    const bool is_capture = expr != NONE32 && plan->exprs[expr].code == EX_CAPTURE;
    if (is_capture && plan->exprs[expr + 1].code == EX_END)
        expr = captured_expr(plan, step, &plan->exprs[expr]);
    if (!expr_is_constant(plan, expr))
        return (struct value){0, TAG_NONE};
    return (struct value){plan->exprs[expr].imm, plan->exprs[expr].tag};
}

static void note_handler_writes(struct arena *arena, struct subjects *subjects, uint32_t pc)
{
    const struct instr *step = &subjects->p->code[pc];
    for (struct written written = {0}; next_written(subjects, step, &written);) {
        const struct value value = constant_value(subjects->p, step, written.expr);
        subjects->compensates[pc] = true;
        if (value.tag != TAG_NONE)
            *LIST_ADD(arena, &subjects->failure_value) = (struct result_entry){{.key = written.subject}, value};
    }
}

static void forget_failure_value(struct subjects *subjects, uint32_t subject, struct value value)
{
    for (uint32_t i = 0; i < subjects->failure_value.n; i++) {
        struct result_entry *entry = &subjects->failure_value.row[i];
        if (entry->place.key == subject && entry->value.tag == value.tag && entry->value.v == value.v)
            entry->place.key = NO_SUBJECT;
    }
}

void leave_out_after_failure(struct arena *arena, struct subjects *subjects, const uint8_t *ran)
{
    const struct model_plan *plan = subjects->p;
    uint8_t *has_normal_write = arena_alloc(arena, subjects->n + 1);
    const uint8_t *is_late = find_late_effects(arena, subjects, ran);
    if (arena->failed)
        return;
    for (uint32_t pc = 0; pc < plan->n_code; pc++)
        if (subjects->of_user[pc] && only_follows_failure(subjects, pc, ran))
            note_handler_writes(arena, subjects, pc);

    for (uint32_t pc = 0; pc < plan->n_code; pc++) {
        if (!subjects->of_user[pc] || only_follows_failure(subjects, pc, ran))
            continue;
        for (struct written written = {0}; next_written(subjects, &plan->code[pc], &written);) {
            has_normal_write[written.subject] |= !is_late[pc];
            forget_failure_value(subjects, written.subject, constant_value(plan, &plan->code[pc], written.expr));
        }
    }

    for (uint32_t subject = 0; subject < subjects->n; subject++)
        if (!has_normal_write[subject] && subjects->left_out[subject] == LEFT_IN)
            subjects->left_out[subject] = LEFT_AFTER_FAILURE;
}

/* --- the roles that a step has by itself --------------------------------------------------------------------- */

/* Some values that are left out, such as times, count too, because they can decide what the next worker does. */
static bool write_counts_as_change(enum left_out left_out)
{
    switch (left_out) {
    case LEFT_IN:
    case LEFT_LEASE:
    case LEFT_VARIES:
    case LEFT_PEERS: return true;
    default: return false;
    }
}

/* For a script, this asks about the steps inside it. */
static bool makes_change(const struct subjects *subjects, uint32_t pc)
{
    const struct instr *code = subjects->p->code, *end = step_parts_end(subjects->p, &code[pc]);
    for (uint32_t part = pc; &code[part] < end; part++) {
        if (!subjects->of_user[part])
            continue;
        for (struct written written = {0}; next_written(subjects, &code[part], &written);)
            if (write_counts_as_change((enum left_out)subjects->left_out[written.subject]))
                return true;
    }
    return false;
}

static bool is_same_operand(const struct model_plan *plan, const struct instr *step, const struct expr_op *left,
                            const struct expr_op *right)
{
    if (left->code == EX_CAPTURE && right->code == EX_CAPTURE) {
        left = &plan->exprs[captured_expr(plan, step, left)];
        right = &plan->exprs[captured_expr(plan, step, right)];
        if (left[1].code != EX_END || right[1].code != EX_END)
            return false;
    }
    return left->code == right->code && left->arg == right->arg && left->imm == right->imm;
}

/* Whether the operand `column` is a column of clock readings, and the update sets it to just the operand `time`. */
static bool sets_timestamp(const struct subjects *subjects, const struct instr *update, const struct expr_op *column,
                           const struct expr_op *time)
{
    const struct model_plan *plan = subjects->p;
    if (column->code != EX_COLUMN)
        return false;
    const uint32_t value = statement_sets(plan, update, column->arg);
    if (value == NONE32 || plan->exprs[value + 1].code != EX_END)
        return false;
    const bool holds_times = subjects->flow->columns[plan->tables[update->table].first_column + column->arg] &
                             SORT_READING;
    return holds_times && is_same_operand(plan, update, &plan->exprs[value], time);
}

/* Recognises `set at t where at < t`, where t is a clock's reading. Such a write is refused only if the row has a newer
 * value. So it counts as done, and some serial order must explain the result. A wrong clock can give a result that no
 * order does. */
static bool last_write_wins(const struct subjects *subjects, const struct instr *step)
{
    const struct model_plan *plan = subjects->p;
    if (step->op != OP_UPDATE || plan->tables[step->table].kind != TABLE_PLAIN)
        return false;
    const uint32_t where = plan->statements[step->statement].where;
    if (where == NONE32)
        return false;
    /* The code is postfix, so the simple operands of a comparison are just before it. */
    for (const struct expr_op *op = &plan->exprs[where]; op->code != EX_END; op++) {
        if ((op->code == EX_LT || op->code == EX_LE) && sets_timestamp(subjects, step, op - 2, op - 1))
            return true;
        if ((op->code == EX_GT || op->code == EX_GE) && sets_timestamp(subjects, step, op - 1, op - 2))
            return true;
    }
    return false;
}

/* Whether a write or side effect of the user's can come at this step, or later in its round. The roles cannot tell,
 * because a commit or a script counts as a change even if an `if` inside it skips every write. A round only jumps
 * forward, so one pass is enough. */
static bool write_follows(const struct subjects *subjects, uint32_t from)
{
    uint8_t *reached = memset(subjects->reached, 0, subjects->p->n_code);
    reached[from] = true;
    for (uint32_t pc = from; pc < subjects->p->n_code; pc++) {
        if (!reached[pc])
            continue;
        if (makes_change(subjects, pc))
            return true;
        const struct successors successors = step_successors(subjects->p->code, pc);
        for (uint32_t i = 0; i < successors.n; i++)
            reached[successors.to[i]] = true;
    }
    return false;
}

uint16_t skipping_branch(const struct subjects *subjects, uint32_t pc)
{
    const struct instr *step = &subjects->p->code[pc];
    if (!step_is_if(step) || step->origin != 0 || step->flags & STEP_IN_SECTION)
        return 0;
    const bool writes_if_true = write_follows(subjects, pc + 1);
    const bool writes_if_false = write_follows(subjects, step->jump);
    if (writes_if_true == writes_if_false)
        return 0;
    return writes_if_true ? STEP_GIVES_UP_IF_FALSE : STEP_GIVES_UP_IF_TRUE;
}

/* An `if` whose serial runs skip work too, as in `if done = none`, is no way to give up: it is part of the job. */
static uint16_t branch_that_gives_up(const struct subjects *subjects, uint32_t pc)
{
    if (subjects->ran == NULL)
        return 0;
    const uint16_t branch = skipping_branch(subjects, pc);
    const uint8_t taken = branch == STEP_GIVES_UP_IF_TRUE ? RAN_TRUE : RAN_FALSE;
    return subjects->ran[pc] & taken ? 0 : branch;
}

static bool ends_round(const struct subjects *subjects, uint32_t pc)
{
    const struct instr *step = &subjects->p->code[pc];
    if (!subjects->of_user[pc] || step->step_end != 0)
        return false;
    const bool is_usual_restart = step_restarts_process(step) && !subjects->after_failure[pc];
    return step_closes_loop(subjects->p->code, pc) || is_usual_restart;
}

static bool is_judged_keyless_effect(const struct subjects *subjects, const struct instr *step)
{
    if (!step_is(step, HAS_SIDE_EFFECT) || step->expr != NONE32)
        return false;
    const uint8_t left_out = subjects->left_out[subject_of_effect(subjects, step->text)];
    return left_out != LEFT_IGNORED && left_out != LEFT_AFTER_FAILURE;
}

/* The roles that do not depend on the steps before or after this one. */
static uint16_t local_roles(const struct subjects *subjects, uint32_t pc)
{
    const struct model_plan *plan = subjects->p;
    const struct instr *step = &plan->code[pc];
    const bool is_insert_of_upsert = pc > 0 && is_update_of_upsert(plan, step - 1);
    const bool sleeps_in_loop = step_is_all(step, SLEEPS | HAS_LENGTH) && loop_around(plan, pc) != NONE32;
    uint16_t roles = branch_that_gives_up(subjects, pc);
    if (ends_round(subjects, pc))
        roles |= STEP_ENDS_ROUND;
    if (is_judged_keyless_effect(subjects, step))
        roles |= STEP_KEYLESS_EFFECT;
    if (subjects->compensates[pc])
        roles |= STEP_COMPENSATES;
    if (last_write_wins(subjects, is_insert_of_upsert ? step - 1 : step))
        roles |= STEP_LAST_WRITE_WINS;
    if (step_awaits_round(step) || sleeps_in_loop)
        roles |= STEP_POLLS;
    return roles;
}

/* What a transaction changes counts at its commit, and what a script changes counts at the script. */
static void find_own_roles(struct subjects *subjects)
{
    const struct model_plan *plan = subjects->p;
    bool transaction_has_writes = false;
    for (uint32_t pc = 0; pc < plan->n_code; pc++) {
        const struct instr *step = &plan->code[pc];
        const bool writes = !(step->flags & STEP_IN_SCRIPT) && makes_change(subjects, pc);
        const bool is_in_transaction = step->statement != NONE32 && step_joins_transaction(plan, step);
        if (step->op == OP_BEGIN)
            transaction_has_writes = false;
        else if (writes && is_in_transaction)
            transaction_has_writes = true;

        bool is_change = writes && !is_in_transaction;
        if (step->op == OP_COMMIT)
            is_change = transaction_has_writes && subjects->of_user[pc];
        subjects->roles[pc] = local_roles(subjects, pc);
        if (is_change)
            subjects->roles[pc] |= STEP_CHANGES | STEP_CHANGE_IN_ROUND | STEP_CHANGE_AHEAD;
    }
}

/* --- the roles that a step inherits from its successors ------------------------------------------------------ */

/* `first` is the first instruction of the program. */
static uint16_t inherited_roles(const struct subjects *subjects, uint32_t pc, uint32_t first)
{
    const struct model_plan *plan = subjects->p;
    const struct instr *step = &plan->code[pc];
    const uint16_t *roles = subjects->roles;
    const uint16_t inheritable = STEP_CHANGE_IN_ROUND | STEP_CHANGE_AHEAD;
    if (step->flags & STEP_IN_SECTION)
        return 0;
    const bool restarts = roles[pc] & STEP_ENDS_ROUND && step_ends_thread(step);
    if (op_of(step)->flow == FLOW_RETURN || restarts) /* it may go on anywhere, or begin again */
        return roles[first] & STEP_CHANGE_AHEAD;
    if (roles[pc] & STEP_ENDS_ROUND) /* within the round, only what follows the loop is still to come */
        return (roles[step->jump] & STEP_CHANGE_AHEAD) | (roles[pc + 1] & inheritable);

    uint16_t ahead = 0;
    /* A protocol raises an error in the name of the user's step, so all that this step was to do is still ahead. */
    if (step->op == OP_REQUIRE && step->step_end != 0)
        for (uint32_t at = pc; at > first && plan->code[at - 1].step_end == step->step_end; at--)
            ahead |= roles[at - 1];
    const struct successors successors = step_successors(plan->code, pc);
    for (uint32_t i = 0; i < successors.n; i++)
        ahead |= roles[successors.to[i]];
    for (uint32_t i = step->handlers.first; i < step->handlers.first + step->handlers.n; i++)
        ahead |= roles[plan->handlers[i].code];
    return ahead & inheritable;
}

void find_roles(struct subjects *subjects)
{
    find_own_roles(subjects);
    for (uint32_t client = 0; client < subjects->p->n_clients; client++) {
        const struct ids code = program_code(subjects->p, client);
        for (bool grew = true; grew;) {
            grew = false;
            for (uint32_t pc = code.first + code.n; pc-- > code.first;) {
                const uint16_t inherited = inherited_roles(subjects, pc, code.first);
                grew |= (inherited & ~subjects->roles[pc]) != 0;
                subjects->roles[pc] |= inherited;
            }
        }
    }
}
