/* SPDX-License-Identifier: MIT
 *
 * example_end.c - replays an example with other ends, and keeps the plainest that works: see example_end.h.
 */
#include "fuzz/check/hunt/example_end.h"

#include <stdio.h>
#include <string.h>

#include "fuzz/check/base/replay.h"
#include "model/queries/query.h"

/* Whether a replay has the cell's kind and rule. `fault` replaces the cell's faults, unless it is NULL. */
static bool shows_the_same(const struct design *d, const struct check_cell *cell, const char *fault)
{
    struct check_cell again = *cell;
    if (fault != NULL) {
        again.n_lines = again.n_timing;
        cell_add_line(&again, fault);
    }
    judge_cell(d, &again);
    return again.kind == cell->kind && again.rule_bit == cell->rule_bit;
}

/* Whether a fault is not over at the end of the run, or a message arrives over a few round trips after that. */
static bool fault_outlasts_run(const struct cell_run *x)
{
    const ns end = x->c->sim.horizon;
    return sim_faults_outstanding(x->r->sim) || query_faults_end(x->r->sim) > end ||
           sim_last_arrival(x->r->sim, ALL_PROCESSES) - end > plan_exchange(&x->c->sim);
}

/* Whether a rule of the file broke only at an end that came in the middle of the fault. Such a run shows nothing. */
static bool ends_during_fault(const struct design *d, const struct check_cell *cell)
{
    struct cell_run x = design_replay(d, cell);
    const struct violation *harm = x.r != NULL && x.harm != NONE32 ? &x.r->violation[x.harm] : NULL;
    const bool is_own_rule_at_end = harm != NULL && harm->invariant >= INVARIANTS && harm->at == x.c->sim.horizon;
    const bool is_during_fault = is_own_rule_at_end && fault_outlasts_run(&x);
    cell_run_free(&x);
    return is_during_fault;
}

/* A cell has its n_timing lines of timing first, and then its faults. `until` is the last line of the timing. */
static bool has_until_line(const struct check_cell *cell)
{
    return cell->n_timing > 0 && strncmp(cell->line[cell->n_timing - 1], "until ", strlen("until ")) == 0;
}

/* If the example is about a result that is final only after its run has ended: an end that shows it. Otherwise 0. */
static ns end_of_result(const struct design *d, const struct check_cell *cell)
{
    if (!(cell->rule_bit & RULES_OF_RESULTS))
        return 0;
    struct cell_run x = design_replay(d, cell);
    const ns end = x.r != NULL && x.r->result.settled_at > 0 ? end_after_last_change(x.r) : 0;
    cell_run_free(&x);
    return end;
}

static void set_until_line(struct check_cell *cell, ns end)
{
    char date[48];
    if (!has_until_line(cell)) {
        if (cell->n_lines == CELL_LINES) /* the example still breaks its rule, but its run ends before that shows */
            return;
        memmove(cell->line[cell->n_timing + 1], cell->line[cell->n_timing],
                (cell->n_lines++ - cell->n_timing) * sizeof *cell->line);
        cell->n_timing++;
    }
    (void)date_text(end, date, sizeof date);
    (void)snprintf(cell->line[cell->n_timing - 1], CELL_LINE_BYTES, "until %s exactly", date + strlen("at "));
}

struct check_cell without_until_line(const struct check_cell *cell)
{
    struct check_cell shorter = *cell;
    if (!has_until_line(cell))
        return shorter;
    shorter.n_lines--;
    shorter.n_timing--;
    memmove(shorter.line[shorter.n_timing], cell->line[cell->n_timing],
            (cell->n_lines - cell->n_timing) * sizeof *cell->line);
    return shorter;
}

static bool still_shows_finding(const struct design *d, const struct check_cell *shorter)
{
    if (!shows_the_same(d, shorter, NULL))
        return false;
    if (ends_during_fault(d, shorter))
        return false;
    return end_of_result(d, shorter) == 0;
}

void choose_end(const struct design *d, struct check_cell *cell)
{
    const ns later_end = end_of_result(d, cell);
    if (later_end > 0) {
        set_until_line(cell, later_end);
        return;
    }
    if (!has_until_line(cell))
        return;
    struct check_cell shorter = without_until_line(cell);
    const bool has_finding = cell->kind == CELL_HARM || cell_is_lesser(cell->kind);
    if (has_finding && !still_shows_finding(d, &shorter))
        return;
    /* The cell's second example, a fault at a later line, must work without `until` too. Else it is dropped. */
    if (shorter.by_line.latest[0] != '\0' && !shows_the_same(d, &shorter, shorter.by_line.latest))
        shorter.by_line.latest[0] = '\0';
    /* Longer faults than the example's may still need the line, so the cell remembers it. */
    memcpy(shorter.lengths.window_end, cell->line[cell->n_timing - 1], sizeof shorter.lengths.window_end);
    *cell = shorter;
}
