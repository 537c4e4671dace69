/* SPDX-License-Identifier: MIT
 *
 * replay.c - replays a design with the lines of a cell, and reads the judgement of that run: see replay.h.
 *
 * For example, a cell has the line "at 1s: pause w1 for 20s". design_replay() puts it into the file, compiles the case
 * and plays it. If that run breaks no-stale-write, cell_run_kind() is CELL_HARM.
 */
#include "fuzz/check/base/replay.h"

#include <stdlib.h>

#include "fuzz/exhaust/explore.h"
#include "model/program/summary.h"

/* Of several findings, a cell shows the harm that it names or else the first. Without harm, it shows half-done work,
 * or else a split-brain. */
static void choose_findings(const struct check_cell *cell, uint64_t harms, uint64_t lesser, struct cell_run *out)
{
    rule_set would_replace_lesser = UINT64_MAX; /* the rules that are worse than out->lesser; at first, all */
    out->harms = out->r->judgement.harms & harms;
    for (uint32_t i = 0; i < out->r->n_violations; i++) {
        const struct run_finding *f = &out->r->judgement.finding[i];
        if (f->severity == SEVERITY_HARM) {
            if (harms >> f->rule & 1 && (out->harm == NONE32 || RULE_BIT(f->rule) == cell->rule_bit))
                out->harm = i;
        } else if ((lesser | harms) >> f->rule & 1 && would_replace_lesser >> f->rule & 1) {
            out->lesser = i;
            would_replace_lesser = wanted_past_lesser(UINT64_MAX, RULE_BIT(f->rule));
        }
    }
    out->always_false = out->harms & ALWAYS_WANTED && out->r->n_misses > 0;
    out->fails = out->r->end == END_FAILED;
}

struct cell_run design_compile(const struct design *d, const struct check_cell *cell)
{
    static struct diags diags;
    struct cell_run x = {.harm = NONE32, .lesser = NONE32};
    if (cell->own_faults) {
        x.c = scenario_compile(d->written, cell->own_case, 0, 0, &diags);
        return x;
    }
    const struct design_file file = design_with_lines(d, cell, &diags);
    x.text = file.text;
    x.length = file.length;
    x.scenario = file.scenario;
    if (x.scenario != NULL)
        x.c = scenario_compile(x.scenario, d->case_index, 0, 0, &diags);
    return x;
}

/* x has the compiled case. */
static struct cell_run play(const struct design *d, const struct check_cell *cell, struct cell_run x)
{
    /* The run is judged as the search has judged it. With these `signs`, its final data counts although the case may
     * not ask for that. The `leeway` says how to judge the file's lines if the search has moved the end or a start. */
    x.r = REPLAY(
        CASE_COMPILED(x.c),
        .rules = {.is_changed = true, .signs = RULES_OF_RESULTS, .leeway = cell->own_faults ? NULL : &cell->leeway},
        .reads.ran = x.ran);
    if (x.r != NULL) /* the `unjudged` rules break by the order of the example's starts alone */
        choose_findings(cell, design_harms(d, x.c) & ~cell->unjudged, design_lesser(d, x.c), &x);
    return x;
}

struct cell_run design_replay(const struct design *d, const struct check_cell *cell)
{
    const struct cell_run x = design_compile(d, cell);
    return x.c == NULL ? x : play(d, cell, x);
}

struct cell_run design_replay_with_flags(const struct design *d, const struct check_cell *cell)
{
    struct cell_run x = design_compile(d, cell);
    if (x.c != NULL)
        x.ran = calloc(ran_bytes(&x.c->model), 1);
    return x.ran == NULL ? x : play(d, cell, x);
}

enum finding_kind cell_run_kind(const struct cell_run *x)
{
    if (x->harm != NONE32 || x->always_false || x->fails)
        return CELL_HARM;
    if (x->r == NULL || x->r->verdict == VERDICT_ERROR)
        return CELL_UNDECIDED;
    if (x->lesser == NONE32)
        return CELL_NO_HARM_SEEN;
    return x->r->violation[x->lesser].invariant == INV_WHOLE_WORK ? CELL_HALF_DONE : CELL_TWO_HOLDERS;
}

/* The rule that a cell of this kind reports for the run; 0: none. */
static rule_set rule_of_run(const struct cell_run *x, enum finding_kind kind)
{
    const uint32_t violation = x->harm == NONE32 && cell_is_lesser(kind) ? x->lesser : x->harm;
    ASSERT(violation == NONE32 || x->r != NULL);
    if (violation != NONE32)
        return RULE_BIT(x->r->violation[violation].invariant);
    if (x->fails)
        return ERRORS_WANTED;
    return x->always_false ? ALWAYS_WANTED : 0;
}

static enum open_because why_run_was_not_compared(const struct cell_run *x)
{
    if (plan_is_opaque(&x->c->model))
        return OPEN_BY_SERVED;
    return x->r->result.lacks_reference ? OPEN_BY_REFERENCES : OPEN_BY_ORDERS;
}

/* A seed counts as one fault, and so do lines that do not compile. */
static uint32_t count_faults(const struct compiled *c)
{
    if (c == NULL || (c->sim.n_faults == 0 && c->sim.is_seeded))
        return 1;
    return c->sim.n_faults;
}

void judge_cell(const struct design *d, struct check_cell *cell)
{
    struct cell_run x = design_replay(d, cell);
    cell->kind = cell_run_kind(&x);
    cell->why = x.r == NULL ? OPEN_BY_MEMORY : OPEN_BY_LIMIT; /* it counts only if the cell is undecided */
    cell->stop.limits = x.r == NULL ? 0 : run_stop(x.r);
    cell->faults = count_faults(x.c);
    const bool is_own_run = cell->own_faults && x.r != NULL;
    if (is_own_run && cell->kind < CELL_UNDECIDED && x.r->result.kind == RESULT_NOT_COMPARED)
        cell_give_up(cell, why_run_was_not_compared(&x));
    cell->rule_bit = rule_of_run(&x, cell->kind);
    if (x.r != NULL)
        excused_join(&cell->search.reached.excused, &x.r->excused);
    const bool was_compared = is_own_run && x.r->judge != NULL && x.r->result.kind >= RESULT_RIGHT;
    if (was_compared && cell->faults > 0 && cell->kind < CELL_HALF_DONE)
        result_add_ending(x.r->judge, x.r->sim, d->c->sim.names, &cell->search.reached.endings);
    cell_run_free(&x);
}

enum severity cell_severity(const struct design *d, const struct check_cell *cell)
{
    if (cell->kind == CELL_HARM)
        return SEVERITY_HARM;
    if (cell->kind != CELL_TWO_HOLDERS)
        return cell->kind == CELL_HALF_DONE ? SEVERITY_HALF_DONE : SEVERITY_NONE;
    struct cell_run x = design_replay(d, cell);
    const bool is_warning = x.r != NULL && x.r->judgement.severity == SEVERITY_WARNING;
    cell_run_free(&x);
    return is_warning ? SEVERITY_WARNING : SEVERITY_BROKEN_PROMISE;
}

bool design_locks_out(const struct design *d, struct locked_out *out)
{
    uint32_t n = 0;
    bool found = false;
    struct cell_run x = design_replay(d, &(struct check_cell){0});
    const struct record *trace = x.r == NULL ? NULL : sim_trace(x.r->sim, &n);
    for (uint32_t i = 0; i < n && !found; i++) {
        const struct record *r = &trace[i];
        found = r->verb == V_REFUSES && r->tag[REFUSES_TOKEN] == TAG_NONE &&
                r->field[REFUSES_VALUE] == x.c->model.error_name[ERR_STALE_TOKEN];
        if (!found)
            continue;
        (void)append_text(out->store, sizeof out->store, 0, x.c->sim.names->text[r->actor]);
        (void)append_text(out->writer, sizeof out->writer, 0, x.c->sim.names->text[r->object]);
    }
    cell_run_free(&x);
    return found;
}

struct design_tests design_tests(const struct design *d, uint32_t case_index)
{
    struct design_tests tests = {.lines = design_fault_lines(d->written, case_index)};
    struct fault_line *all = tests.lines.list.row;
    const uint32_t n = tests.lines.list.n;
    tests.run = arena_alloc(&tests.lines.arena, (n + 1) * sizeof *tests.run);
    if (tests.lines.arena.failed)
        return tests;
    for (uint32_t i = 1; i < n; i++) /* the case's own faults come first, also those below a test */
        for (uint32_t k = i; k > 0 && all[k].test < all[k - 1].test; k--) {
            const struct fault_line moved = all[k];
            all[k] = all[k - 1];
            all[k - 1] = moved;
        }
    for (uint32_t i = 0; i < n; i++) {
        if (i == 0 || all[i].test != all[i - 1].test)
            tests.run[tests.n++].first = &all[i];
        cell_add_line(&tests.run[tests.n - 1].faults, all[i].text);
    }
    return tests;
}

void cell_run_free(struct cell_run *r)
{
    run_free(r->r);
    compiled_free(r->c);
    scenario_free(r->scenario);
    free(r->text);
    free(r->ran);
}

uint32_t fault_of_line(const struct cell_run *x, const struct check_cell *faults, uint32_t i)
{
    uint32_t last = 0;
    for (size_t at = 0; at < x->length; at++)
        last += x->text[at] == '\n';
    for (uint32_t k = 0; k < x->c->sim.n_faults; k++)
        if (x->c->sim.faults[k].line == last + 1 - faults->n_lines + i)
            return k;
    return NONE32;
}
