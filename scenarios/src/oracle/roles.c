/* SPDX-License-Identifier: MIT
 *
 * roles.c - gives each step its roles, by a backward data-flow analysis: see roles_part.h.
 *
 * find_own_roles() first marks what each step is by itself, such as a change or the end of a round. Then each step
 * inherits "a change follows" from its successors, until nothing is added.
 *
 * An instruction's `step_end` is not 0 if it is one of those that a queue step of the user's expands to, and is the
 * same for all of them. STEP_IN_SECTION marks the steps that implement a custom lock (`to acquire`, `to renew`,
 * `to release`). An expression is postfix code that ends with EX_END. In a statement, EX_CAPTURE is a value that the
 * client computes and sends along.
 */
#include "scenarios/src/oracle/roles_part.h"

#include "model/plan/flow.h"
#include "model/program/access.h"
#include "model/program/graph.h"
#include "model/tables/statement.h"

/* --- the roles that a step has by itself --------------------------------------------------------------------- */

/* Some values that are left out, such as times, count too, because they can decide what the next worker does. */
static bool write_counts_as_change(enum left_out left_out)
{
    switch (left_out) {
    case LEFT_IN:     /* it is compared */
    case LEFT_LEASE:  /* the owner or the end of a lease */
    case LEFT_VARIES: /* times and tokens */
    case LEFT_FENCE:
    case LEFT_PEERS: return true; /* data of nodes that cannot run serially */
    default: return false;        /* it is ignored, never settles, or only a handler or a protocol writes it */
    }
}

/* For a script, this asks about the steps inside it. */
static bool makes_change(const struct subjects *subjects, uint32_t pc)
{
    const struct instr *code = subjects->p->code, *end = step_parts_end(subjects->p, &code[pc]);
    for (uint32_t part = pc; &code[part] < end; part++) {
        if (!subjects->of_user[part] || code[part].op == OP_SAVE) /* see values_match() */
            continue;
        for (struct written written = {0}; next_written(subjects, &code[part], &written);)
            if (write_counts_as_change((enum left_out)subjects->left_out[written.subject]) &&
                !subjects->of_handlers[written.subject])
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
 * order does. If the `where` has further conditions, a refusal by one of those counts as done too. That can give a
 * false alarm, but cannot hide harm. */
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

/* Recognises a `delete` without `where` that says `on refused: go on`. It is refused only if the row is gone. */
static bool deletes_if_there(const struct model_plan *plan, const struct instr *step)
{
    if (step->op != OP_ERASE || plan->tables[step->table].kind != TABLE_PLAIN ||
        plan->statements[step->statement].where != NONE32)
        return false;
    const struct handler *handler = handler_for(plan, step->handlers, ERR_REFUSED);
    if (handler == NULL || !step_is_jump(step + 1, JUMP_PLAIN))
        return false;
    return step_is_jump(&plan->code[handler->code], JUMP_PLAIN) && plan->code[handler->code].jump == step[1].jump;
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
    if (!step_is_if(step) || step_is_from_protocol(step) || step->flags & STEP_IN_SECTION)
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

/* A round ends at the jump back of a loop, or at an `exit for` that is reached without a failure: that restarts the
 * program. */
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
    const uint32_t subject = subject_of_effect(subjects, step->text);
    return subjects->left_out[subject] != LEFT_IGNORED && !subjects->of_handlers[subject];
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
    if (last_write_wins(subjects, is_insert_of_upsert ? step - 1 : step) || deletes_if_there(plan, step))
        roles |= STEP_LAST_WRITE_WINS;
    if (step_awaits_round(step) || sleeps_in_loop)
        roles |= STEP_POLLS;
    return roles;
}

/* What a transaction changes counts at its commit, and what a script changes counts at the script.
 * A transaction is one block, from its OP_BEGIN to its only OP_COMMIT, and has no other inside. So one pass in the
 * order of the code finds its writes. Its commit is a change if any branch of the block has one. */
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

/* Whether a change follows the step, in its round or later, as far as its successors know. `first` is the first
 * instruction of the program. */
static uint16_t inherited_roles(const struct subjects *subjects, uint32_t pc, uint32_t first)
{
    const struct model_plan *plan = subjects->p;
    const struct instr *step = &plan->code[pc];
    const uint16_t *roles = subjects->roles;
    const uint16_t inheritable = STEP_CHANGE_IN_ROUND | STEP_CHANGE_AHEAD;
    if (step->flags & STEP_IN_SECTION) /* the steps of a custom lock are no work of the worker's */
        return 0;
    const bool restarts = roles[pc] & STEP_ENDS_ROUND && step_ends_thread(step);
    /* FLOW_RETURN ends a handler for the whole program, or a section of a custom lock. The thread goes back to where it
     * was, which may be anywhere. So, as after a restart, any change of the program may follow, but none is known to
     * belong to this round. */
    if (op_of(step)->flow == FLOW_RETURN || restarts)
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
