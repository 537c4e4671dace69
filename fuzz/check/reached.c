/* SPDX-License-Identifier: MIT
 *
 * reached.c - the coverage of a search: which handlers and branches ran, and which requirements were put to the test.
 *
 * All runs of a search set flags in model_plan.ran. reached_note() turns those flags into sets of lines (struct
 * search_reach in cell.h). decide.c uses them to detect vacuous truth: a requirement whose `after` event never happened
 * is "not tested", and does not count as holding.
 */
#include <string.h>

#include "fuzz/check/cell_search.h"
#include "model/program/graph.h"
#include "model/program/summary.h"

/* Adds the line of instruction pc if it ran. With ran NULL, every branch counts. */
static void add_branch(const struct model_plan *p, const uint8_t *ran, uint32_t pc, struct line_set *out)
{
    if (step_has_line(&p->code[pc]) && (ran == NULL || ran[pc]))
        line_set_put(out, p->code[pc].line, true);
}

/* A handler that is not below its step was made by the compiler, as for `retry` or `restart after`. */
static void add_handlers(const struct model_plan *p, const uint8_t *ran, struct ids handlers, uint32_t below,
                         struct line_set *out)
{
    for (uint32_t i = handlers.first; i < handlers.first + handlers.n; i++)
        if (p->code[p->handlers[i].code].line > below)
            add_branch(p, ran, p->handlers[i].code, out);
}

static void add_branches(const struct model_plan *p, const uint8_t *ran, struct line_set *out)
{
    for (uint32_t pc = 0; pc < p->n_code; pc++) {
        const struct instr *k = &p->code[pc];
        add_handlers(p, ran, k->handlers, k->line, out);
        if (!step_is_if(k) || k->origin != 0)
            continue;
        add_branch(p, ran, pc + 1, out);
        const struct branches b = branches_of(p, k);
        if (b.otherwise < b.end)
            add_branch(p, ran, k->jump, out);
    }
    for (const struct client_plan *c = p->clients; c < p->clients + p->n_clients; c++)
        for (uint32_t i = c->handlers.first; i < c->handlers.first + c->handlers.n; i++)
            if (p->code[p->handlers[i].code].origin == 0 && p->code[p->handlers[i].code].op != OP_EXIT)
                add_branch(p, ran, p->handlers[i].code, out);
}

struct line_set branches_never_run(const struct model_plan *p, const struct search_reach *reached)
{
    struct line_set never = {0};
    add_branches(p, NULL, &never);
    for (uint32_t i = 0; i < LINES_MAX / 64; i++)
        never.bits[i] &= ~reached->branches.bits[i];
    return never;
}

uint32_t work_never_thrown(const struct design *d, const struct line_set *never_ran)
{
    const struct model_plan *p = &d->c->model;
    for (uint32_t i = 0; i < d->c->n_nots; i++)
        if (d->c->nots[i].kind == FAULT_THROW)
            return 0;
    for (uint32_t client = 0; client < p->n_clients && d->cell[ROW_EXCEPTION].kind < CELL_SAFE; client++) {
        const struct ids code = program_code(p, client);
        for (const struct instr *k = &p->code[code.first]; k < &p->code[code.first + code.n]; k++) {
            const struct handler *own = handler_for(p, k->handlers, ERR_EXCEPTION);
            const struct handler *h = own != NULL ? own : handler_for(p, p->clients[client].handlers, ERR_EXCEPTION);
            if (step_can_throw(k) && k->origin == 0 && h != NULL && line_set_has(never_ran, p->code[h->code].line) &&
                process_is_users_node(p, p->sim->threads[p->clients[client].thread].process))
                return k->line;
        }
    }
    return 0;
}

/* "At most once" says nothing about a side effect that never happens. "Never" and "at least once" do. */
static bool bound_was_tested(const struct model_plan *p, name_id effect, struct times times)
{
    for (uint32_t pc = 0; pc < p->n_code; pc++)
        if (step_is_effect(&p->code[pc], effect) && p->ran[pc])
            return true;
    return times.least > 0 || times.most == 0;
}

static bool own_line_was_tested(const struct model_plan *p, uint32_t line)
{
    const struct own_line *l = &p->own_lines[line];
    for (uint32_t i = l->facts.first; i < l->facts.first + l->facts.n; i++) {
        const struct fact *f = &p->facts[i];
        if (f->kind == FACT_EFFECTS && !bound_was_tested(p, (name_id)f->pattern.value[0], f->times))
            return false;
    }
    if (variable_without_value(p, p->ran, l->expr) != NULL)
        return false;
    return l->when != OWN_AFTER || p->ran[ran_trigger(p, line)] & RAN_TRIGGERED;
}

void reached_note(const struct compiled *c, struct search_reach *out)
{
    const struct model_plan *p = &c->model;
    add_branches(p, p->ran, &out->branches);
    for (uint32_t i = 0; i < c->n_expectations; i++) {
        const struct expectation *e = &c->expectations[i];
        if (e->what == EXPECT_EFFECT ? bound_was_tested(p, e->text, e->times)
                                     : variable_without_value(p, p->ran, e->expr) == NULL)
            line_set_put(&out->tested, e->line, true);
    }
    for (uint32_t i = 0; i < p->n_own_lines; i++)
        if (own_line_was_tested(p, i))
            line_set_put(&out->tested, p->own_lines[i].line, true);
    for (uint32_t pc = 0; pc < p->n_code; pc++) {
        if (step_states(&p->code[pc]) != 0 && p->ran[pc])
            line_set_put(&out->tested, p->code[pc].line, true);
        if (step_is(&p->code[pc], CHANGES_DATA) && p->ran[pc])
            line_set_put(&out->changes, p->code[pc].line, true);
        if (step_is(&p->code[pc], CHANGES_DATA) && p->ran[pc] & RAN_DONE)
            line_set_put(&out->done, p->code[pc].line, true);
        if (p->ran[pc] & RAN_HELD)
            line_set_put(&out->held, p->code[pc].line, true);
        const uint32_t late = c->judge != NULL && p->ran[pc] & RAN_LATE ? result_late_subject(c->judge, pc) : NONE32;
        if (late != NONE32)
            out->late |= UINT64_C(1) << late % 64;
    }
    for (uint32_t i = 0; i < p->sim->n_processes; i++)
        out->leaders |= (uint64_t)p->ran[ran_leader(p, i)] << i % 64;
    for (uint32_t i = 0; p->differences != NULL && i < n_differences(p); i++)
        out->counts |= p->differences[i].least < p->differences[i].most &&
                       p->differences[i].most - p->differences[i].least >= 2;
    if (!lock_is_assumed(out->left_out))
        memcpy(&out->left_out, &p->ran[ran_left_out(p)], sizeof out->left_out);
    out->mishaps |= p->ran[ran_mishaps(p)] | (next_raced_line(c, p->ran, UINT64_MAX, 0) != NONE32 ? MISHAP_RACE : 0);
    if (c->judge != NULL)
        endings_join(&out->endings, result_endings(c->judge));
}

void reached_join(struct search_reach *all, const struct search_reach *more)
{
    for (uint32_t i = 0; i < LINES_MAX / 64; i++) {
        all->branches.bits[i] |= more->branches.bits[i];
        all->tested.bits[i] |= more->tested.bits[i];
        all->held.bits[i] |= more->held.bits[i];
        all->done.bits[i] |= more->done.bits[i];
        all->changes.bits[i] |= more->changes.bits[i];
    }
    excused_join(&all->excused, &more->excused);
    if (all->assumed_start.broken == 0)
        all->assumed_start = more->assumed_start;
    if (all->foreign_release.n_lines == 0)
        all->foreign_release = more->foreign_release;
    all->broken_by_order |= more->broken_by_order;
    all->open_starts |= more->open_starts;
    endings_join(&all->endings, &more->endings);
    if (!lock_is_assumed(all->left_out))
        all->left_out = more->left_out;
    if (more->polls.line > 0 && (all->polls.line == 0 || more->polls.period < all->polls.period)) {
        all->polls.line = more->polls.line;
        all->polls.period = more->polls.period;
    }
    if (all->rounds.faults_until == 0) { /* the file's own timing comes first */
        all->rounds.faults_until = more->rounds.faults_until;
        all->rounds.written_until = more->rounds.written_until;
    }
    all->rounds.tried_ms += more->rounds.tried_ms;
    all->rounds.all_ms += more->rounds.all_ms;
    all->polls.rounds += more->polls.rounds;
    all->polls.sleeps += more->polls.sleeps;
    all->leaders |= more->leaders;
    all->late |= more->late;
    all->unordered |= more->unordered;
    all->skips_phases |= more->skips_phases;
    all->needs_common_start |= more->needs_common_start;
    all->is_reduced |= more->is_reduced;
    all->counts |= more->counts;
    all->mishaps |= more->mishaps;
}
