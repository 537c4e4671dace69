/* SPDX-License-Identifier: MIT
 *
 * cell.c - compares and fills the cells of the table: see cell.h.
 */
#include "fuzz/check/base/cell.h"

#include <stdio.h>
#include <string.h>

#include "model/program/summary.h"

#define TYPICAL_TIMINGS 3 /* the file's own, a rival that asks during the first turn, and one that asks late */

const enum doubt doubts_of_runs[DOUBTS_OF_RUNS] = {DOUBT_ENDING, DOUBT_DEADLOCK, DOUBT_SKIPPED, DOUBT_LATE,
                                                   DOUBT_EXCUSED};

bool cell_is_worse(const struct check_cell *a, const struct check_cell *b)
{
    if (cell_has_no_finding(a->kind) && cell_has_no_finding(b->kind))
        return false;
    if (a->kind != b->kind)
        return a->kind > b->kind;
    return cell_is_split_brain(a) && !cell_is_split_brain(b);
}

void cell_add_line(struct check_cell *cell, const char *line)
{
    if (cell->n_lines < CELL_LINES)
        (void)snprintf(cell->line[cell->n_lines++], CELL_LINE_BYTES, "%s", line);
}

struct side_example side_example_of(const struct check_cell *cell)
{
    struct side_example example = {.n_timing = cell->n_timing, .leeway = cell->leeway};
    for (; example.n_lines < cell->n_lines; example.n_lines++) {
        if (example.n_lines == SIDE_EXAMPLE_LINES || strlen(cell->line[example.n_lines]) >= sizeof *example.line)
            return (struct side_example){0};
        (void)append_text(example.line[example.n_lines], sizeof *example.line, 0, cell->line[example.n_lines]);
    }
    return example;
}

struct check_cell cell_of_side_example(const struct side_example *example)
{
    struct check_cell cell = {.n_timing = example->n_timing, .leeway = example->leeway};
    for (uint32_t i = 0; i < example->n_lines; i++)
        cell_add_line(&cell, example->line[i]);
    return cell;
}

void cell_give_up(struct check_cell *cell, enum open_because why)
{
    cell->kind = CELL_UNDECIDED;
    cell->why = why;
}

enum open_because why_not_compared(const struct space *sp)
{
    const struct result_scope *scope = result_scope(sp->c.judge);
    if (plan_is_opaque(&sp->c.model))
        return OPEN_BY_SERVED;
    if (scope->workers > RESULT_WORKERS_MAX)
        return OPEN_BY_WORKERS;
    if (!scope->settles)
        return OPEN_BY_UNSETTLED;
    if (scope->lacks_reference)
        return OPEN_BY_REFERENCES;
    if (scope->still_changes)
        return OPEN_BY_CHANGES;
    return scope->meets_outage ? OPEN_BY_OUTAGE : OPEN_BY_ORDERS;
}

rule_set reported_rule_bit(struct culprit c)
{
    return is_excused_rule(c) ? RULE_BIT(c.invariant - EXCUSED) : culprit_bit(c);
}

uint64_t cell_work_needed(const struct check_cell *cell)
{
    const struct cell_progress *search = &cell->search;
    if (search->least_needed > 0)
        return search->least_needed;
    const uint64_t so_far = search->needs > search->work ? search->needs : search->work;
    return search->next < TASK_OTHER_TIMINGS ? TYPICAL_TIMINGS * so_far : so_far;
}

void reached_join(struct search_reach *all, const struct search_reach *more)
{
    for (uint32_t i = 0; i < LINE_SET_WORDS; i++) {
        all->branches.bits[i] |= more->branches.bits[i];
        all->tested.bits[i] |= more->tested.bits[i];
        all->done.bits[i] |= more->done.bits[i];
        all->changes.bits[i] |= more->changes.bits[i];
    }
    excused_join(&all->excused, &more->excused);
    if (all->assumed_start.broken == 0)
        all->assumed_start = more->assumed_start;
    if (all->foreign_release.n_lines == 0)
        all->foreign_release = more->foreign_release;
    for (uint32_t i = 0; i < DOUBTS_OF_RUNS; i++)
        if (all->doubtful_run[i].n_lines == 0)
            all->doubtful_run[i] = more->doubtful_run[i];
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
