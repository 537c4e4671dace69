/* SPDX-License-Identifier: MIT
 *
 * reached.c - turns the flags that runs have set into sets of lines: see reached.h.
 */
#include "fuzz/check/prove/reached.h"

#include <stdio.h>
#include <string.h>

#include "model/program/graph.h"
#include "model/program/summary.h"

/* Adds the line of instruction pc if it ran. With ran NULL, every branch counts. */
static void add_branch(const struct model_plan *p, const uint8_t *ran, uint32_t pc, struct line_set *out)
{
    if (step_has_line(&p->code[pc]) && (ran == NULL || ran[pc]))
        line_set_put(out, p->code[pc].line, true);
}

/* A handler that the user wrote begins on a later line than its step. Any other was made by the compiler, as for
 * `retry` or `restart after`. */
static void add_handlers(const struct model_plan *p, const uint8_t *ran, struct ids handlers, uint32_t step_line,
                         struct line_set *out)
{
    for (uint32_t i = handlers.first; i < handlers.first + handlers.n; i++)
        if (p->code[p->handlers[i].code].line > step_line)
            add_branch(p, ran, p->handlers[i].code, out);
}

static void add_branches(const struct model_plan *p, const uint8_t *ran, struct line_set *out)
{
    for (uint32_t pc = 0; pc < p->n_code; pc++) {
        const struct instr *step = &p->code[pc];
        add_handlers(p, ran, step->handlers, step->line, out);
        if (!step_is_if(step) || step_is_from_protocol(step))
            continue;
        add_branch(p, ran, pc + 1, out);
        const struct branches b = branches_of(p, step);
        const bool has_else = b.otherwise < b.end;
        if (has_else)
            add_branch(p, ran, step->jump, out);
    }
    for (const struct client_plan *c = p->clients; c < p->clients + p->n_clients; c++)
        for (uint32_t i = c->handlers.first; i < c->handlers.first + c->handlers.n; i++)
            if (!step_is_from_protocol(&p->code[p->handlers[i].code]) && p->code[p->handlers[i].code].op != OP_EXIT)
                add_branch(p, ran, p->handlers[i].code, out);
}

struct line_set branches_never_run(const struct model_plan *p, const struct search_reach *reached)
{
    struct line_set never = {0};
    add_branches(p, NULL, &never);
    for (uint32_t i = 0; i < LINE_SET_WORDS; i++)
        never.bits[i] &= ~reached->branches.bits[i];
    return never;
}

uint32_t work_never_thrown(const struct design *d, const struct line_set *never_ran)
{
    const struct model_plan *p = &d->c->model;
    for (uint32_t i = 0; i < d->c->n_nots; i++)
        if (d->c->nots[i].kind == FAULT_THROW)
            return 0;
    if (cell_was_tried(d->cell[ROW_EXCEPTION].kind))
        return 0;
    for (uint32_t client = 0; client < p->n_clients; client++) {
        const struct ids code = program_code(p, client);
        for (const struct instr *step = &p->code[code.first]; step < &p->code[code.first + code.n]; step++) {
            const struct handler *own = handler_for(p, step->handlers, ERR_EXCEPTION);
            const struct handler *handler = own != NULL ? own
                                                        : handler_for(p, p->clients[client].handlers, ERR_EXCEPTION);
            const bool is_users_work = step_can_throw(step) && !step_is_from_protocol(step) &&
                                       process_is_users_node(p, process_of_client(p, client));
            if (is_users_work && handler != NULL && line_set_has(never_ran, p->code[handler->code].line))
                return step->line;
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
        /* Such a fact counts a side effect, whose name is the first value of its pattern. */
        if (f->kind == FACT_EFFECTS && !bound_was_tested(p, (name_id)f->pattern.value[0], f->times))
            return false;
    }
    if (variable_without_value(p, p->ran, l->expr) != NULL)
        return false;
    return l->when != OWN_AFTER || p->ran[ran_trigger(p, line)] & RAN_TRIGGERED;
}

static void note_requirements(const struct compiled *c, struct search_reach *out)
{
    const struct model_plan *p = &c->model;
    for (uint32_t i = 0; i < c->n_expectations; i++) {
        const struct expectation *e = &c->expectations[i];
        const bool was_tested = e->what == EXPECT_EFFECT ? bound_was_tested(p, e->text, e->times)
                                                         : variable_without_value(p, p->ran, e->expr) == NULL;
        if (was_tested)
            line_set_put(&out->tested, e->line, true);
    }
    for (uint32_t i = 0; i < p->n_own_lines; i++)
        if (own_line_was_tested(p, i))
            line_set_put(&out->tested, p->own_lines[i].line, true);
}

static void note_step(const struct compiled *c, uint32_t pc, struct search_reach *out)
{
    const struct instr *step = &c->model.code[pc];
    const uint8_t ran = c->model.ran[pc];
    if (ran == 0)
        return;
    const bool states_requirement = step_states(step) != 0; /* as `expect` and `decide` do */
    if (states_requirement)
        line_set_put(&out->tested, step->line, true);
    if (step_is(step, CHANGES_DATA) || step->op == OP_SAVE)
        line_set_put(&out->changes, step->line, true);
    if (step_is(step, CHANGES_DATA) && ran & RAN_DONE)
        line_set_put(&out->done, step->line, true);
    /* A side effect came after its lock had gone to another worker. NONE32: a rule judges that, or it cannot matter. */
    const uint32_t late = c->judge != NULL && ran & RAN_LATE ? result_late_subject(c->judge, pc) : NONE32;
    if (late != NONE32)
        out->late |= UINT64_C(1) << late % 64;
}

/* Whether some number that is compared has had three values or more, as a retry counter has. */
static bool has_counted(const struct model_plan *p)
{
    for (uint32_t i = 0; p->differences != NULL && i < n_differences(p); i++)
        if (p->differences[i].least < p->differences[i].most && p->differences[i].most - p->differences[i].least >= 2)
            return true;
    return false;
}

void reached_note(const struct compiled *c, struct search_reach *out)
{
    const struct model_plan *p = &c->model;
    add_branches(p, p->ran, &out->branches);
    note_requirements(c, out);
    for (uint32_t pc = 0; pc < p->n_code; pc++)
        note_step(c, pc, out);
    for (uint32_t i = 0; i < p->sim->n_processes; i++)
        out->leaders |= (uint64_t)p->ran[ran_leader(p, i)] << i % 64;
    out->counts |= has_counted(p);
    /* Keeps the first example of a write that would be stale if the file said that it is under some lock. */
    if (!lock_is_assumed(out->left_out))
        memcpy(&out->left_out, &p->ran[ran_left_out(p)], sizeof out->left_out);
    out->mishaps |= p->ran[ran_mishaps(p)];
    if (next_raced_line(c, p->ran, UINT64_MAX, 0) != NONE32) /* some `always` line may have missed a value */
        out->mishaps |= MISHAP_RACE;
    if (c->judge != NULL)
        endings_join(&out->endings, result_endings(c->judge));
}

void note_assumed_start(struct search_reach *reached, const struct space *sp, struct step start, rule_set broken)
{
    char date[48];
    reached->broken_by_order |= broken;
    const bool confirms_starts = sp->c.confirmed >> DOUBT_TOGETHER & 1; /* `ignore rule any-start-time` */
    if (confirms_starts || reached->assumed_start.broken != 0)
        return;
    (void)date_text(start.size, date, sizeof date);
    (void)snprintf(reached->assumed_start.line, sizeof reached->assumed_start.line, "start %s %s",
                   sp->c.sim.names->text[sp->c.sim.processes[offer_of(sp, start.fault)->victim].name], date);
    reached->assumed_start.broken = broken;
}
