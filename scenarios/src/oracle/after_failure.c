/* SPDX-License-Identifier: MIT
 *
 * after_failure.c - finds the steps that only a failure leads to, and the data that no other step writes.
 *
 *     write db/b 1
 *       on timeout: write db/errors 1
 *
 * No run without faults changes db/errors. So each value of it is a new ending, unless a requirement judges it
 * (stated.c). subjects_part.h defines the other words.
 *
 * The search is by forward reachability. It enters none of the user's handlers. It also stops at an `if` whose outcome
 * may depend on a failure, or on a clock: such a variable is *tainted*. Each iteration only adds marks, so it ends. The
 * same search says which processes never end by themselves (find_services() in result.h).
 */
#include "scenarios/src/oracle/subjects_part.h"

#include "model/plan/flow.h"
#include "model/program/access.h"
#include "model/program/graph.h"
#include "model/tables/statement.h"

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
        if (reach->plan->handlers[i].code < step->step_end) /* step_end is 0 in any other step */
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

static bool only_follows_failure(const struct subjects *subjects, uint32_t pc, const uint8_t *ran)
{
    if (is_update_of_upsert(subjects->p, &subjects->p->code[pc])) /* it never runs as a step of its own */
        pc++;
    return subjects->after_failure[pc] && !ran[pc];
}

void find_handler_data(struct arena *arena, struct subjects *subjects, const uint8_t *ran)
{
    const struct model_plan *plan = subjects->p;
    const uint8_t *is_late = find_late_effects(arena, subjects, ran);
    if (arena->failed)
        return;
    for (uint32_t subject = 0; subject < subjects->n; subject++)
        subjects->of_handlers[subject] = subjects->left_out[subject] == LEFT_IN;
    for (uint32_t pc = 0; pc < plan->n_code; pc++) {
        if (!subjects->of_user[pc] || only_follows_failure(subjects, pc, ran) || is_late[pc])
            continue;
        for (struct written written = {0}; next_written(subjects, &plan->code[pc], &written);)
            subjects->of_handlers[written.subject] = false;
    }
}
