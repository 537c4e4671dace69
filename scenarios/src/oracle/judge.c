/* SPDX-License-Identifier: MIT
 *
 * judge.c - builds the test oracle of a case, and answers questions about what it compares. See result_part.h first.
 *
 * prepare() finds the subjects and the workers. It then leaves out, in turn, data that never settles, the data of
 * peers, and what only failure handlers write if a requirement judges it.
 *
 * Example: a worker writes a heartbeat every second, and adds 10 to a balance. Only the balance is compared. So only
 * that write is a change, and a crash after a heartbeat leaves nothing half done.
 *
 * The *roles* of a step say whether it is a change, and whether one can follow it (model/plan/step_role.h).
 *
 * What must stay true:
 *  1. The roles of the steps depend on what is left out, so they are computed again after more was left out.
 *  2. So do results. The calm result is read last, and references that were cached before are dropped.
 */
#include <stdlib.h>

#include "model/program/graph.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/roles_part.h"
#include "scenarios/src/oracle/subjects_part.h"
#include "scenarios/src/oracle/verdict_part.h"
#include "scenarios/src/runner/flow.h"

/* --- the workers -------------------------------------------------------------------------------------------------- */

/* Whether the program does nothing but ask for locks. No work is stuck if such a program never gets its lock. */
static bool only_asks_for_locks(const struct model_plan *plan, uint32_t client)
{
    for (uint32_t pc = plan->clients[client].code; pc < program_end(plan, client); pc++) {
        const struct instr *step = &plan->code[pc];
        const bool is_scaffolding = op_of(step)->flow == FLOW_JUMP || step->op == OP_EVERY_INIT || !step_has_line(step);
        if (!is_scaffolding && step_asks_for(plan, step) == 0)
            return false;
    }
    return true;
}

static void add_ask(struct result_judge *j, uint64_t locks)
{
    for (uint32_t i = 0; i < j->asks.n; i++)
        if (j->asks.row[i] == locks)
            return;
    *LIST_ADD(&j->arena, &j->asks) = locks;
}

/* Notes which locks the program needs, and whether it makes its process a worker. */
static void scan_program(struct result_judge *j, uint32_t client)
{
    const struct model_plan *plan = &j->c->model;
    const uint16_t process = process_of_client(plan, client);
    const bool needs_locks = !only_asks_for_locks(plan, client);
    for (uint32_t pc = plan->clients[client].code, end = program_end(plan, client); pc < end; pc++) {
        const uint64_t locks = step_asks_for(plan, &plan->code[pc]);
        const bool is_work = locks != 0 || j->subjects.roles[pc] & STEP_CHANGES;
        if (is_work && is_worker(plan, process))
            j->is_worker[process] = true;
        j->asks_of_step[pc] = needs_locks ? locks : 0;
        if (j->asks_of_step[pc] != 0)
            add_ask(j, locks);
    }
}

static bool may_be_pinged(const struct model_plan *plan, uint16_t process)
{
    for (uint32_t pc = 0; pc < plan->n_code; pc++) {
        const struct instr *step = &plan->code[pc];
        if (step->op == OP_PING && (step->process == process || step->name_expr != NONE32))
            return true;
    }
    return false;
}

/* scope.workers counts them all, but j->worker has room only for the first RESULT_WORKERS_MAX. */
static void find_workers(struct result_judge *j)
{
    const struct model_plan *plan = &j->c->model;
    for (uint32_t client = 0; client < plan->n_clients; client++)
        if (plan->clients[client].keeps_for == NONE16)
            scan_program(j, client);
    for (uint16_t process = 0; process < (uint16_t)plan->sim->n_processes; process++) {
        if (!j->is_worker[process])
            continue;
        const uint32_t worker = j->scope.workers++;
        if (worker >= RESULT_WORKERS_MAX)
            continue;
        j->worker[worker] = process;
        if (may_be_pinged(plan, process))
            j->pinged |= (uint8_t)(1U << worker);
    }
}

/* The components that have a program. 0: the file has only one. */
static uint64_t separate_components(const struct model_plan *plan)
{
    uint64_t components = 0;
    for (uint32_t client = 0; client < plan->n_clients; client++) {
        const uint64_t component = component_of_client(plan, client);
        if (processes_in(plan, ~component) != 0)
            components |= component;
    }
    return components;
}

/* --- the kinds of changes ----------------------------------------------------------------------------------------- */

static uint64_t hash_targets(const struct subjects *subjects, const struct instr *step, uint64_t hash)
{
    uint32_t value, subject;
    for (uint32_t cursor = 0; (subject = step_target(subjects, step, &cursor, &value)) != NONE32;)
        hash = hash_step(hash, subject);
    return hash;
}

/* Hashes the step's opcode, its row and the subjects that it writes, with those of its script or transaction. */
static uint64_t signature_of_change(const struct subjects *subjects, uint32_t pc)
{
    const struct model_plan *plan = subjects->p;
    const struct instr *step = &plan->code[pc];
    uint64_t hash = hash_step(step->op, step->row);
    for (const struct instr *part = step; part < step_parts_end(plan, step); part++)
        hash = hash_targets(subjects, part, hash);
    if (step->op == OP_COMMIT)
        for (uint32_t at = pc, begin = transaction_begin(plan, pc); at > begin; at--)
            hash = hash_targets(subjects, &plan->code[at], hash);
    return hash;
}

/* Equal steps of two programs must count together, or work that each does once would not show as done twice. If there
 * are more than STEP_KINDS, some different ones count together too. */
static void find_step_kinds(struct result_judge *j)
{
    uint64_t signatures[STEP_KINDS];
    uint32_t n_kinds = 0;
    for (uint32_t pc = 0; pc < j->c->model.n_code; pc++) {
        if (!(j->subjects.roles[pc] & STEP_CHANGES))
            continue;
        const uint64_t signature = signature_of_change(&j->subjects, pc);
        uint32_t kind = 0;
        while (kind < n_kinds && signatures[kind] != signature)
            kind++;
        if (kind == STEP_KINDS)
            kind = (uint32_t)(signature % STEP_KINDS);
        else if (kind == n_kinds)
            signatures[n_kinds++] = signature;
        j->step_kind[pc] = (uint8_t)kind;
    }
}

/* --- what is compared --------------------------------------------------------------------------------------------- */

static const struct references *references_of_all_workers(struct result_judge *j)
{
    const struct start_set all = one_start_each(j);
    return references_of(j, &all, SERIAL_WHOLE);
}

static void drop_cached_references(struct result_judge *j) { j->references = NULL; }

/* Finds what only failure handlers write. `on refused: insert ...` is a usual way to write a missing row, so a
 * handler counts only if no serial order of the workers reaches it without faults. */
static void find_failure_handlers(struct result_judge *j)
{
    struct subjects *subjects = &j->subjects;
    uint8_t *ran = arena_alloc(&j->arena, ran_bytes(subjects->p));
    const uint8_t *may_be_late = find_late_effects(&j->arena, subjects, NULL);
    if (ran == NULL || may_be_late == NULL || j->scope.workers > RESULT_WORKERS_MAX)
        return;
    /* The serial runs are played only if some step needs them: a handler that may write, or an `if` that may skip the
     * rest of a round's writes. may_be_late marks the side effects behind an `if` that checks a lease by the clock. */
    bool handler_may_write = false, may_skip_work = false;
    for (uint32_t pc = 0; pc < subjects->p->n_code; pc++) {
        const bool may_follow_failure = subjects->after_failure[pc] || may_be_late[pc];
        handler_may_write |= may_follow_failure && subjects->roles[pc] & STEP_CHANGE_AHEAD;
        may_skip_work |= skipping_branch(subjects, pc) != 0;
    }
    if (!handler_may_write && !may_skip_work)
        return;

    j->plain.r->model.ran = ran; /* the serial runs note there which steps they reach */
    (void)references_of_all_workers(j);
    j->plain.r->model.ran = NULL;
    subjects->ran = ran;
    if (handler_may_write) {
        drop_cached_references(j);
        find_handler_data(&j->arena, subjects, ran);
        leave_out_stated_handler_data(j);
    }
}

/* If rows expire between two writes even without faults, only the timing decides which of them a result would show.
 * Returns whether there is such a table. */
static bool leave_out_forgetful_tables(struct result_judge *j)
{
    if (j->subjects.keeps_expired == 0)
        return false;
    if (j->scope.workers <= RESULT_WORKERS_MAX && j->scope.settles)
        (void)references_of_all_workers(j);
    const uint64_t forgetful = j->subjects.keeps_expired & (j->calm.forgotten.tables | j->forgetful_in_turn);
    j->subjects.keeps_expired &= ~forgetful;
    return forgetful != 0;
}

/* `repeat every` keeps a run going only in a main program, and only if the file has `until` and is written in version 2
 * of the language or later. */
static bool loops_keep_run_going(const struct model_plan *plan, uint32_t client)
{
    const uint16_t thread = plan->clients[client].thread;
    const bool is_main = thread == plan->sim->processes[plan->sim->threads[thread].process].first_thread;
    const bool has_until = plan->sim->horizon != NS_NEVER;
    return is_main && plan->language >= 2 && has_until;
}

/* Whether a run could end while a periodic loop still makes changes. */
static bool loops_change(const struct result_judge *j)
{
    const struct model_plan *plan = &j->c->model;
    if (plan->endless) /* every main program repeats for ever, so the run lasts as long as it may */
        return false;
    for (uint32_t client = 0; client < plan->n_clients; client++) {
        if (plan->clients[client].keeps_for != NONE16 || loops_keep_run_going(plan, client))
            continue;
        for (uint32_t pc = plan->clients[client].code, end = program_end(plan, client); pc < end; pc++) {
            const struct instr *step = &plan->code[pc];
            const bool ends_loop_of_user = step_is_periodic(step) && !step_is_from_protocol(step);
            if (ends_loop_of_user && j->subjects.roles[step->jump] & STEP_CHANGE_IN_ROUND)
                return true;
        }
    }
    return false;
}

static void find_scope(struct result_judge *j)
{
    struct result_scope *scope = &j->scope;
    scope->orders_uniques = j->subjects.orders_uniques;
    for (uint32_t i = 0; i < j->subjects.n; i++) {
        const uint64_t component = j->subjects.component[i];
        if (j->subjects.left_out[i] == LEFT_IN) {
            scope->has_places = true;
            scope->judges_whole_work |= !(component & j->of_peers) &&
                                        (i < j->subjects.saved || i >= j->subjects.effects);
        } else if (j->subjects.left_out[i] == LEFT_UNSETTLED) {
            j->endless |= component;
        }
    }
    /* An opaque plan has state that the simulator cannot see, such as that of nodes written in C. */
    const bool can_run_serially = !plan_is_opaque(&j->c->model) && scope->workers <= RESULT_WORKERS_MAX;
    scope->compares = can_run_serially && scope->has_places && scope->settles;
}

/* --- building and freeing the oracle ------------------------------------------------------------------------------ */

static ns longest_clock_jump(const struct compiled *compiled)
{
    ns longest = 0;
    for (uint32_t i = 0; i < compiled->sim.n_faults; i++) {
        const struct fault_plan *fault = &compiled->sim.faults[i];
        if (fault_table[fault->kind].traits & KIND_STEPS_WALL && fault_size(fault) > longest)
            longest = fault_size(fault);
    }
    return longest;
}

/* Finds the subjects, and allocates the arrays of the oracle. Each has a spare entry, so that none is empty. */
static void allocate(struct result_judge *j)
{
    const struct model_plan *plan = &j->c->model;
    struct arena *arena = &j->arena;
    j->subjects.flow = j->flow = plan->flow != NULL ? plan->flow : flow_new(arena, j->c);
    j->is_worker = arena_alloc(arena, j->c->sim.n_processes + 1);
    j->asks_of_step = arena_alloc(arena, (plan->n_code + 1) * sizeof *j->asks_of_step);
    j->step_kind = arena_alloc(arena, plan->n_code + 1);
    j->says_ending = arena_alloc(arena, plan->n_own_lines + 1);
    j->demands_work = arena_alloc(arena, plan->n_own_lines + 1);
    j->dead_in_calm = arena_alloc(arena, plan->n_jobs + 1);
    if (arena->failed)
        return;
    subjects_find(arena, j->c, &j->subjects);
    const size_t result_bytes = result_capacity(&j->subjects) * sizeof(struct result_entry);
    j->got.entry = arena_alloc(arena, result_bytes);
    j->recovered.entry = arena_alloc(arena, result_bytes);
    j->scratch[0].entry = arena_alloc(arena, result_bytes);
    j->scratch[1].entry = arena_alloc(arena, result_bytes);
}

/* Without memory it may stop early, and j->arena.failed says so. */
static void prepare(struct result_judge *j, const struct result_judge *like)
{
    const struct model_plan *plan = &j->c->model;
    allocate(j);
    if (j->arena.failed)
        return;

    /* What the plan alone tells. */
    j->scope.settle = j->flow->settle;
    j->longest_jump = longest_clock_jump(j->c);
    find_wall_users(j);
    find_workers(j);
    j->components = separate_components(plan);
    deadlock_prepare(j);
    j->scope.loops_change = loops_change(j);

    /* What is left out. This takes trial runs. */
    if (!observer_begin(&j->plain, j, true))
        return;
    find_lock_work(j, like);
    probe_endless(j, like);
    find_roles(&j->subjects);
    find_stated(j);
    leave_out_for_peers(j);
    find_failure_handlers(j);
    find_roles(&j->subjects);
    find_step_kinds(j);

    /* The results that verdicts compare with. */
    probe_calm(j);
    if (j->arena.failed)
        return;
    if (leave_out_forgetful_tables(j)) {
        drop_cached_references(j);
        probe_calm(j);
    }
    const bool drops_keys_of_effects = find_effects_of_batches(j);
    if (drops_keys_of_effects) {
        drop_cached_references(j);
        probe_calm(j);
    }
    find_scope(j);
    prepare_excusable_rules(j);
}

struct result_judge *result_judge_like(const struct compiled *compiled, const struct result_judge *like)
{
    struct result_judge *j = calloc(1, sizeof *j);
    if (j == NULL)
        return NULL;
    j->c = compiled;
    j->judged = ALL_PROCESSES;
    prepare(j, like);
    if (!j->arena.failed)
        return j;
    result_judge_free(j);
    return NULL;
}

struct result_judge *result_judge_new(const struct compiled *compiled) { return result_judge_like(compiled, NULL); }

void result_judge_free(struct result_judge *j)
{
    if (j == NULL)
        return;
    run_free(j->plain.r);
    run_free(j->settled.r);
    run_free(j->later.r);
    free(j->snapshot);
    arena_free(&j->arena);
    free(j);
}

/* --- questions about the oracle ----------------------------------------------------------------------------------- */

const uint16_t *result_roles(const struct result_judge *j) { return j->subjects.roles; }

static uint64_t events_of_copy(const struct observer *copy)
{
    return copy->r == NULL ? 0 : copy->events + copy->r->rehearsed;
}

uint64_t result_copy_events(const struct result_judge *j)
{
    return events_of_copy(&j->settled) + events_of_copy(&j->later);
}
uint64_t result_reference_events(const struct result_judge *j) { return j->plain.events; }

uint64_t result_events_for_endings(const struct result_judge *j) { return j == NULL ? 0 : j->events_for_endings; }

void result_set_effort(struct result_judge *j, enum effort effort)
{
    if (j != NULL)
        j->effort = effort;
}

const struct result_scope *result_scope(const struct result_judge *j) { return &j->scope; }
const struct result *result_without_faults(const struct result_judge *j) { return &j->calm; }
bool result_is_worker(const struct result_judge *j, uint32_t process) { return j->is_worker[process]; }
uint32_t result_subjects(const struct result_judge *j) { return j->subjects.n; }

uint32_t result_subject_of(const struct result_judge *j, struct result_place place)
{
    return subject_of_place(&j->subjects, place);
}

static bool subject_is_queue(const struct subjects *subjects, uint32_t subject)
{
    if (subject >= subjects->queues)
        return subject < subjects->saved;
    return subject >= subjects->tables && subjects->p->tables[subject - subjects->tables].kind == TABLE_QUEUE;
}

void result_subject(const struct result_judge *j, uint32_t subject, struct subject *out)
{
    const struct subjects *subjects = &j->subjects;
    const uint8_t traits = subjects->traits[subject];
    out->left_out = (enum left_out)subjects->left_out[subject];
    if (subjects->ignored[subject] && subject_has_several_job_ends(subjects, subject))
        out->left_out = LEFT_IGNORED;
    out->unseen = why_unseen(j, subject);
    out->expires = subject_expires(subjects, subject);
    out->grows = traits & TRAIT_GROWS && out->left_out == LEFT_UNSETTLED;
    out->stated = traits & TRAIT_STATED;
    out->decided = traits & TRAIT_DECIDED;
    out->unwatched = traits & TRAIT_UNWATCHED;
    out->is_effect = subject >= subjects->effects;
    out->is_saved = subject >= subjects->saved && subject < subjects->effects;
    out->is_queue = subject_is_queue(subjects, subject);
    out->is_table = subject >= subjects->tables && subject < subjects->queues;
    out->owner = subject_owner(subjects, subject);
    subject_text(subjects, subject, out->text);
}

struct value result_at_start(const struct result_judge *j, struct result_place place)
{
    return result_value(&j->at_start, place);
}

const struct result *result_reference(struct result_judge *j, uint32_t i)
{
    if (!j->scope.compares || j->scope.workers == 0)
        return NULL;
    const struct references *all = references_of_all_workers(j);
    if (all == NULL || i >= all->n_whole)
        return NULL;
    return &all->list.row[i].result;
}
