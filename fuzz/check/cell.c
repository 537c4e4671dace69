/* SPDX-License-Identifier: MIT
 *
 * cell.c - one cell of the table: the worst that its row does, with the file's timing or with another arrival.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "fuzz/check/check_part.h"
#include "fuzz/explain/trial.h"

/* Gives the cell the result of its one run. */
static void judge_run(const struct design *d, struct check_cell *cell)
{
    struct cell_run x;
    design_replay(d, cell, &x);
    cell->kind = cell_run_kind(&x);
    cell->why = x.r == NULL ? OPEN_BY_MEMORY : OPEN_BY_LIMIT;
    uint32_t broken = x.harm != NONE32 || !cell_is_lesser(cell->kind) ? x.harm : x.lesser;
    (void)snprintf(cell->rule, sizeof cell->rule, "%s",
                   broken != NONE32 ? rule_of(&x.c->model, x.r->violation[broken].invariant)->name
                   : x.fails        ? "error"
                   : x.always_false ? "always"
                                    : "");
    cell->faults = x.c == NULL ? 1 : x.c->sim.n_faults;
    cell_run_free(&x);
}

/* The worst of the runs that the file has for this design. */
static void own_faults(struct design *d)
{
    struct check_cell *cell = &d->cell[ROW_OWN_FAULTS], worst = {.kind = CELL_ABSENT};
    for (uint32_t i = 0; i < scenario_cases(d->written); i++) {
        if (!(d->cases >> i & 1))
            continue;
        *cell = (struct check_cell){.own_case = i};
        judge_run(d, cell);
        worst = cell->faults > 0 && cell->kind > worst.kind ? *cell : worst;
    }
    *cell = worst;
}

/* A design that is too large to search can still break in its plain run. */
static void try_plain_run(const struct design *d, struct check_cell *cell)
{
    struct check_cell plain = *cell;
    judge_run(d, &plain);
    if (plain.kind == CELL_HARM)
        *cell = plain;
}

static void give_up_on_space(struct check_cell *cell, enum space_problem problem)
{
    cell_give_up(cell, problem == SPACE_TOO_MUCH  ? OPEN_BY_SIZE
                       : problem == SPACE_ENDLESS ? OPEN_BY_ENDLESS
                       : problem == SPACE_NOTHING ? OPEN_BY_NOTHING
                                                  : OPEN_BY_MEMORY);
}

static bool shows_the_same(const struct design *d, const struct check_cell *cell, const char *fault)
{
    struct check_cell again = *cell;
    if (fault != NULL) {
        again.n_lines = again.n_timing;
        cell_add_line(&again, fault);
    }
    judge_run(d, &again);
    return again.kind == cell->kind && strcmp(again.rule, cell->rule) == 0;
}

/* Most examples need no later end, and are easier to read without it. */
static void drop_needless_end(const struct design *d, struct check_cell *cell)
{
    if (cell->n_timing == 0 || strncmp(cell->line[cell->n_timing - 1], "until ", strlen("until ")) != 0)
        return;
    struct check_cell shorter = *cell;
    shorter.n_lines--;
    shorter.n_timing--;
    memmove(shorter.line[shorter.n_timing], cell->line[cell->n_timing],
            (cell->n_lines - cell->n_timing) * sizeof *cell->line);
    bool has_finding = cell->kind == CELL_HARM || cell_is_lesser(cell->kind);
    if (has_finding && !shows_the_same(d, &shorter, NULL))
        return;
    if (shorter.latest[0] != '\0' && !shows_the_same(d, &shorter, shorter.latest))
        shorter.latest[0] = '\0';
    memcpy(shorter.window_end, cell->line[cell->n_timing - 1], sizeof shorter.window_end);
    *cell = shorter;
}

static void take_worse(struct check_cell *cell, struct check_cell *other)
{
    for (uint32_t i = 0; i < LINES_MAX / 64; i++)
        cell->ran.bits[i] = other->ran.bits[i] |= cell->ran.bits[i];
    cell->asked = other->asked |= cell->asked;
    if (other->kind > cell->kind)
        *cell = *other;
}

static void search_with(const struct design *d, enum row row, struct space *written, const struct arrival *arrival,
                        struct check_cell *cell)
{
    struct timed t;
    enum space_problem problem = timed_open(&t, d, written, arrival);
    struct check_cell *found = &t.lines;
    uint64_t unjudged = found->unjudged;
    if (problem == SPACE_OK)
        row_work_out(d, row, t.sp, ~unjudged, found);
    else
        give_up_on_space(found, problem);
    if (row == ROW_NONE && found->kind == CELL_UNDECIDED)
        try_plain_run(d, found);
    drop_needless_end(d, found);
    if (arrival->n == 0)
        *cell = *found;
    else if (found->kind != CELL_UNDECIDED || found->why != OPEN_BY_NOTHING)
        take_worse(cell, found);
    if (arrival->n == 0 && unjudged != 0 && cell->kind != CELL_HARM) {
        *found = (struct check_cell){.kind = CELL_ABSENT};
        row_work_out(d, row, written, unjudged, found);
        take_worse(cell, found);
    }
    timed_close(&t, written);
}

static void search_arrivals(const struct design *d, enum row row, struct space *written, struct check_cell *cell)
{
    struct arrival arrivals[ARRIVALS_MAX];
    uint32_t n = find_arrivals(written, arrivals);
    if (n == NONE32)
        cell_give_up(cell, OPEN_BY_MEMORY);
    for (uint32_t i = 0; i < n && cell->kind < CELL_UNDECIDED; i++)
        search_with(d, row, written, &arrivals[i], cell);
    if (row == ROW_NONE && cell->kind < CELL_UNDECIDED)
        witness_work_out(d, written, arrivals, n, cell);
    cell->asked |= trial_asked(d->bare, written);
    cell->arrived = true;
}

static uint32_t signs_of(const struct design *d, enum row row)
{
    bool has_data = design_has_data(d->bare);
    if (row_is_takeover(row))
        return 0;
    return RULES_OF_RESULTS | (!has_data || (!d->quick && row != ROW_SEVERAL) ? two_holders(has_data) : 0);
}

void cell_work_out(struct design *d, enum row row)
{
    static struct diags diags;
    struct check_cell *cell = &d->cell[row];
    struct space *written = NULL;
    bool arrives = cell->before_arrivals != CELL_ABSENT;
    if (row == ROW_OWN_FAULTS) {
        own_faults(d);
        return;
    }
    cell->kind = cell->before_arrivals;
    cell->before_arrivals = CELL_ABSENT;
    if (!arrives)
        *cell = (struct check_cell){.kind = CELL_ABSENT};
    enum space_problem problem = space_new(d->bare, d->case_index, 0, 0, signs_of(d, row), &diags, &written);
    if (problem != SPACE_OK)
        give_up_on_space(cell, problem);
    else if (row_is_takeover(row))
        row_work_out(d, row, written, UINT64_MAX, cell);
    else if (arrives)
        search_arrivals(d, row, written, cell);
    else
        search_with(d, row, written, &(struct arrival){0}, cell);
    if (row == ROW_NONE && problem != SPACE_OK)
        try_plain_run(d, cell);
    cell->compared = row == ROW_NONE && problem == SPACE_OK && result_scope(written->c.judge)->compares;
    space_free(written);
}
