/* SPDX-License-Identifier: MIT
 *
 * judge.c - builds the oracle of a case, and answers questions about what it compares. See result_part.h first.
 *
 * prepare() finds the subjects and the workers. It then leaves out, in turn, data that never settles, the data of
 * peers, and what only failure handlers write. The order matters: the roles of the steps depend on what is left out, so
 * they are computed again, and the calm result is read last.
 */
#include <stdlib.h>

#include "model/program/graph.h"
#include "model/tables/row_data.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/result_part.h"
#include "scenarios/src/runner/flow.h"

/* Whether the program does nothing but ask for locks. No work is stuck if such a program never gets its lock. */
static bool only_asks_for_locks(const struct model_plan *p, uint32_t client)
{
    for (const struct instr *k = p->code + p->clients[client].code; k < p->code + program_end(p, client); k++)
        if (step_asks_for(p, k) == 0 && op_of(k)->flow != FLOW_JUMP && k->op != OP_EVERY_INIT && step_has_line(k))
            return false;
    return true;
}

static void note_worker_steps(struct result_judge *j, uint32_t client, uint16_t process)
{
    const struct model_plan *p = &j->c->model;
    bool uses_locks = !only_asks_for_locks(p, client);
    for (uint32_t pc = p->clients[client].code, end = program_end(p, client); pc < end; pc++) {
        uint64_t asks = step_asks_for(p, &p->code[pc]);
        uint32_t known = 0;
        j->is_worker[process] |= is_worker(p, process) && (asks != 0 || j->subjects.roles[pc] & STEP_CHANGES);
        asks = j->asks_of_step[pc] = uses_locks ? asks : 0;
        while (known < j->asks.n && j->asks.row[known] != asks)
            known++;
        if (asks != 0 && known == j->asks.n)
            *LIST_ADD(&j->arena, &j->asks) = asks;
    }
}

static bool is_pinged(const struct model_plan *p, uint16_t process)
{
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (k->op == OP_PING && (k->process == process || k->name_expr != NONE32))
            return true;
    return false;
}

static void find_workers(struct result_judge *j)
{
    const struct model_plan *p = &j->c->model;
    for (uint32_t i = 0; i < p->n_clients; i++)
        if (p->clients[i].keeps_for == NONE16)
            note_worker_steps(j, i, process_of_client(p, i));
    for (uint16_t process = 0; process < (uint16_t)p->sim->n_processes; process++) {
        if (j->is_worker[process] && j->scope.workers < RESULT_WORKERS_MAX) {
            j->worker[j->scope.workers] = process;
            j->pinged |= (uint8_t)(is_pinged(p, process) << j->scope.workers);
        }
        j->scope.workers += j->is_worker[process];
    }
}

/* Hashes the step's opcode, its row and the subjects that it writes, with those of its script or transaction. Equal
 * steps of two programs must count together, or work that each does once would not show as done twice. */
static uint64_t hash_of_targets(const struct subjects *x, uint32_t pc)
{
    const struct instr *k = &x->p->code[pc];
    uint64_t h = hash_step(k->op, k->row);
    uint32_t cursor, value, subject;
    for (const struct instr *part = k; part < step_parts_end(x->p, k); part++)
        for (cursor = 0; (subject = step_target(x, part, &cursor, &value)) != NONE32;)
            h = hash_step(h, subject);
    for (uint32_t at = pc, begin = k->op == OP_COMMIT ? transaction_begin(x->p, pc) : pc; at > begin; at--)
        for (cursor = 0; (subject = step_target(x, &x->p->code[at], &cursor, &value)) != NONE32;)
            h = hash_step(h, subject);
    return h;
}

static void find_step_kinds(struct result_judge *j)
{
    uint64_t kinds[STEP_KINDS];
    uint32_t n = 0;
    for (uint32_t pc = 0; pc < j->c->model.n_code; pc++) {
        if (!(j->subjects.roles[pc] & STEP_CHANGES))
            continue;
        uint64_t h = hash_of_targets(&j->subjects, pc);
        uint32_t kind = 0;
        while (kind < n && kinds[kind] != h)
            kind++;
        if (kind == n && n < STEP_KINDS)
            kinds[n++] = h;
        j->step_kind[pc] = (uint8_t)(kind < STEP_KINDS ? kind : h % STEP_KINDS);
    }
}

static const struct references *references_of_all_workers(struct result_judge *j)
{
    struct start_set all = {.n = (uint8_t)j->scope.workers};
    for (uint8_t i = 0; i < all.n; i++)
        all.start[i].worker = i;
    return references_of(j, &all, SERIAL_WHOLE);
}

/* Leaves out what only failure handlers write. `on refused: insert ...` is a usual way to write a missing row, so a
 * handler counts only if no serial order of the workers reaches it without faults. */
static void find_failure_handlers(struct result_judge *j)
{
    struct subjects *x = &j->subjects;
    uint8_t *ran = arena_alloc(&j->arena, ran_bytes(x->p));
    const uint8_t *may_be_late = find_late_effects(&j->arena, x, NULL);
    bool any = false, may_give_up = false;
    for (uint32_t pc = 0; may_be_late != NULL && pc < x->p->n_code; pc++) {
        any |= (x->after_failure[pc] || may_be_late[pc]) && x->roles[pc] & STEP_CHANGE_AHEAD;
        may_give_up |= skipping_branch(x, pc) != 0;
    }
    if (!(any || may_give_up) || ran == NULL || j->scope.workers > RESULT_WORKERS_MAX)
        return;
    j->plain.r->model.ran = ran;
    (void)references_of_all_workers(j);
    j->plain.r->model.ran = NULL;
    x->ran = ran;
    if (!any)
        return;
    j->references = NULL; /* the cached results have places that are left out from here on */
    leave_out_after_failure(&j->arena, x, ran);
}

/* --- when a broken rule can be excused ------------------------------------------------------------------------- */

/* Whether every attempt ends a job of this table in the same way. Only then is it enough that a result records just
 * whether the job is open. */
static bool jobs_end_alike(const struct model_plan *p, uint32_t table)
{
    const struct table_plan *t = &p->tables[table];
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++) {
        for (uint32_t i = 0; k->op == OP_UPDATE && k->table == table && k->origin == 0 && i < t->columns; i++) {
            uint32_t expr = statement_sets(p, k, i);
            if (expr == NONE32 || statement_claims(p, k) || (column_has_meaning(t, i) && i != t->state))
                continue;
            if (!expr_is_constant(p, expr))
                return false;
        }
    }
    return !table_has_several_job_ends(p, table);
}

static void find_left_out_data(struct result_judge *j)
{
    const struct subjects *x = &j->subjects;
    const struct model_plan *p = x->p;
    for (uint32_t i = 0; i < p->n_registers; i++)
        if (x->left_out[i] > LEFT_UNWRITTEN)
            *LIST_ADD(&j->arena, &j->left_out_data) = i;
    for (uint32_t row = 0; row < p->n_rows; row++) {
        const struct table_plan *t = &p->tables[p->rows[row].table];
        for (uint32_t i = 0, cell = cell_at(p, row, 0); i < t->columns; i++, cell++) {
            bool left_out = x->left_out[x->columns + t->first_column + i] > LEFT_UNWRITTEN || x->ignored_row[row] ||
                            x->ignored_cell[cell] || (!column_is_data(&p->roster, t, i) && !column_has_meaning(t, i));
            /* No result shows what an expired row held. */
            left_out |= t->expiry != 0 && x->left_out[x->columns + t->first_column + i] == LEFT_IN;
            if (left_out)
                *LIST_ADD(&j->arena, &j->left_out_data) = p->n_registers + cell;
        }
    }
}

/* Returns the rules whose violation a right result can excuse (verdict.c). A rule is not among them if its damage could
 * lie in data that results do not show. */
static rule_set excusable_rules(const struct result_judge *j)
{
    const struct subjects *x = &j->subjects;
    rule_set rules = 0;
    for (uint32_t i = 0; i < x->n && rules == 0; i++)
        if (j->scope.settles && x->left_out[i] == LEFT_IN && !(x->component[i] & j->endless))
            rules = rules_excused_by(WITH_ONLY_RESULT);
    for (uint32_t i = 0; i < x->tables; i++)
        if (x->left_out[i] == LEFT_VARIES || x->left_out[i] == LEFT_IGNORED)
            rules &= ~(RULE_BIT(INV_TOKEN_ORDER));
    for (uint32_t i = 0; i < x->p->n_tables; i++)
        if (x->p->tables[i].kind == TABLE_QUEUE && !jobs_end_alike(x->p, i))
            rules &= ~(RULE_BIT(INV_OWNER_COMPLETES) | RULE_BIT(INV_FINAL_STAYS_FINAL));
    return rules;
}

/* --- building and freeing the oracle ------------------------------------------------------------------------- */

/* Whether a run could end while a periodic loop still makes changes. `repeat every` keeps a run going only in a main
 * program, and only if the file has `until`. */
static bool loops_change(const struct result_judge *j)
{
    const struct model_plan *p = &j->c->model;
    for (uint32_t i = 0; i < p->n_clients && !p->endless; i++) {
        const struct client_plan *c = &p->clients[i];
        bool is_main = c->thread == p->sim->processes[p->sim->threads[c->thread].process].first_thread;
        if (c->keeps_for != NONE16 || (is_main && p->language >= 2 && p->sim->horizon != NS_NEVER))
            continue;
        for (uint32_t pc = c->code, end = program_end(p, i); pc < end; pc++)
            if (step_is_periodic(&p->code[pc]) && p->code[pc].origin == 0 &&
                j->subjects.roles[p->code[pc].jump] & STEP_CHANGE_IN_ROUND)
                return true;
    }
    return false;
}

static void find_scope(struct result_judge *j)
{
    struct result_scope *scope = &j->scope;
    for (uint32_t i = 0; i < j->subjects.n; i++) {
        scope->has_places |= j->subjects.left_out[i] == LEFT_IN;
        if (j->subjects.left_out[i] == LEFT_IN && !(j->subjects.component[i] & j->of_peers))
            scope->judges_whole_work = true;
        if (j->subjects.left_out[i] == LEFT_UNSETTLED)
            j->endless |= j->subjects.component[i];
    }
    scope->compares = !plan_is_opaque(&j->c->model) && scope->has_places && scope->settles &&
                      scope->workers <= RESULT_WORKERS_MAX;
    scope->excusable = excusable_rules(j);
    find_left_out_data(j);
}

static void prepare(struct result_judge *j, const struct result_judge *like)
{
    const struct compiled *c = j->c;
    struct arena *arena = &j->arena;
    j->subjects.flow = j->flow = c->model.flow != NULL ? c->model.flow : flow_new(arena, c);
    j->is_worker = arena_alloc(arena, c->sim.n_processes + 1);
    j->worked = arena_alloc(arena, c->sim.n_processes + 1);
    j->asks_of_step = arena_alloc(arena, (c->model.n_code + 1) * sizeof *j->asks_of_step);
    j->step_kind = arena_alloc(arena, c->model.n_code + 1);
    j->says_ending = arena_alloc(arena, c->model.n_own_lines + 1);
    j->dead_in_calm = arena_alloc(arena, c->model.n_jobs + 1);
    if (arena->failed)
        return;
    subjects_find(arena, c, &j->subjects);
    j->got.entry = arena_alloc(arena, result_capacity(&j->subjects) * sizeof *j->got.entry);
    j->recovered.entry = arena_alloc(arena, result_capacity(&j->subjects) * sizeof *j->got.entry);
    for (uint32_t i = 0; i < 2; i++)
        j->scratch[i].entry = arena_alloc(arena, result_capacity(&j->subjects) * sizeof *j->got.entry);
    if (arena->failed)
        return;
    j->scope.settle = j->flow->settle;
    for (const struct fault_plan *f = c->sim.faults; f != NULL && f < c->sim.faults + c->sim.n_faults; f++)
        if (fault_table[f->kind].traits & KIND_STEPS_WALL && fault_size(f) > j->longest_jump)
            j->longest_jump = fault_size(f);
    find_wall_users(j);
    find_workers(j);
    for (uint32_t i = 0; i < c->model.n_clients; i++)
        if (processes_in(&c->model, ~component_of_client(&c->model, i)) != 0)
            j->components |= component_of_client(&c->model, i);
    deadlock_prepare(j);
    j->has_leaders = plan_has_leaders(&c->model);
    j->scope.loops_change = loops_change(j);
    if (!observer_begin(&j->plain, j, true))
        return;
    probe_endless(j, like);
    find_roles(&j->subjects);
    find_stated(j);
    leave_out_for_peers(j);
    find_failure_handlers(j);
    find_roles(&j->subjects);
    find_step_kinds(j);
    probe_calm(j);
    if (!arena->failed && find_effects_of_batches(j)) {
        j->references = NULL;
        probe_calm(j);
    }
    find_scope(j);
    if (j->subjects.failure_value.n > 0 && j->scope.compares)
        j->finished = references_of_all_workers(j);
}

struct result_judge *result_judge_like(const struct compiled *c, const struct result_judge *like)
{
    struct result_judge *j = calloc(1, sizeof *j);
    if (j == NULL)
        return NULL;
    j->c = c;
    j->judged = ALL_PROCESSES;
    prepare(j, like);
    if (!j->arena.failed)
        return j;
    result_judge_free(j);
    return NULL;
}

struct result_judge *result_judge_new(const struct compiled *c) { return result_judge_like(c, NULL); }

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

const uint16_t *result_roles(const struct result_judge *j) { return j->subjects.roles; }
static uint64_t events_of_copy(const struct observer *o) { return o->r == NULL ? 0 : o->events + o->r->rehearsed; }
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

void result_subject(const struct result_judge *j, uint32_t i, struct subject *out)
{
    const struct subjects *x = &j->subjects;
    out->left_out = (enum left_out)x->left_out[i];
    if (x->ignored[i] && subject_has_several_job_ends(x, i))
        out->left_out = LEFT_IGNORED;
    out->unseen = why_unseen(j, i);
    out->expires = subject_expires(x, i);
    out->grows = x->traits[i] & TRAIT_GROWS && out->left_out == LEFT_UNSETTLED;
    out->stated = x->traits[i] & TRAIT_STATED;
    out->decided = x->traits[i] & TRAIT_DECIDED;
    out->unwatched = x->traits[i] & TRAIT_UNWATCHED;
    out->is_effect = i >= x->effects;
    out->is_queue = i >= x->tables && i < x->effects &&
                    (i >= x->queues || x->p->tables[i - x->tables].kind == TABLE_QUEUE);
    out->owner = subject_owner(x, i);
    subject_text(x, i, out->text);
}

struct value result_at_start(const struct result_judge *j, struct result_place place)
{
    return result_value(&j->at_start, place);
}

const struct result *result_reference(struct result_judge *j, uint32_t i)
{
    const struct references *all = j->scope.compares && j->scope.workers > 0 ? references_of_all_workers(j) : NULL;
    return all != NULL && i < all->n_whole ? &all->list.row[i].result : NULL;
}
