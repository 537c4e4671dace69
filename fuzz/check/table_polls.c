/* SPDX-License-Identifier: MIT
 *
 * table_polls.c - when a row gets a second search, which skips idle polls (polls.c), and which of the two counts.
 *
 * An exact answer is worth more, even if it is slow. So usually the second search comes once the exact one has run out
 * of work. But that takes minutes, and a design that polls very often is likely to get there. Its second search comes
 * after the first round, while the exact one waits. It also shows how much work the exact search would need:
 *
 *     it found harm                       that counts, because it was replayed as written
 *     the estimate exceeds the budget     the second search counts, and the exact one ends
 *     else                                the exact search goes on, and the second counts only if that fails
 *
 * A leader that loops for ever has a further approximation, which leaves out later rounds (first_rounds.h in
 * fuzz/exhaust). If its design also polls, the second search falls back on that in the same way. So an answer rests on
 * no more assumptions than it needs.
 */
#include <stdlib.h>

#include "fuzz/check/table_part.h"

static bool has_too_many_runs(const struct design *d, enum row row)
{
    const struct check_cell *cell = &d->cell[row];
    return d->known & ROW_BIT(row) && cell->kind == CELL_UNDECIDED &&
           (cell->why == OPEN_BY_WORK || cell->why == OPEN_BY_STATES);
}

static row_set rows_to_search(const struct column *c)
{
    const struct design *d = c->d;
    row_set rows = 0;
    for (uint32_t row = 0; row < ROW_OWN_FAULTS && d->fallback != FALLBACK_NEVER; row++)
        if (has_too_many_runs(d, row) || (d->fallback == FALLBACK_SOON && has_used_first_round(d, row)))
            rows |= ROW_BIT(row);
    return rows & ~c->skipped;
}

/* Copies a design for the second search. The copy borrows all that the design owns, and has a whole budget. */
static void make_copy(const struct column *c, struct design *copy)
{
    *copy = *c->d;
    copy->skips_rounds = c->d->skips_polls || !design_may_skip_polls(c->d);
    copy->skips_polls = true;
    copy->known = ALL_ROWS & ~rows_to_search(c);
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++) {
        copy->cell[row].search.work = 0;
        if (!(copy->known & ROW_BIT(row)))
            copy->cell[row] = (struct check_cell){.kind = CELL_UNDECIDED};
    }
}

void search_with_skipped_polls(struct table *t)
{
    row_set any = 0;
    for (uint32_t i = 0; i < t->n; i++)
        any |= rows_to_search(&t->column[i]);
    struct design *copy = any == 0 ? NULL : calloc(t->n, sizeof *copy);
    if (copy == NULL)
        return;
    for (uint32_t i = 0; i < t->n; i++)
        make_copy(&t->column[i], &copy[i]);
    check_table(copy, t->n);
    for (struct column *c = t->column; c < t->column + t->n; c++)
        for (row_set left = rows_to_search(c); left != 0; left &= left - 1) {
            c->second[lowest_bit(left)] = copy[c - t->column].cell[lowest_bit(left)];
            c->skipped |= ROW_BIT(lowest_bit(left));
        }
    free(copy);
}

static void take_cell(struct column *c, enum row row)
{
    struct check_cell *exact = &c->d->cell[row], cell = c->second[row];
    if (cell.kind == CELL_HARM) { /* harm was replayed with all polls, so it rests on no assumption */
        cell.search.reached.polls = (struct skipped_polls){0};
        cell.search.reached.rounds = (struct skipped_rounds){0};
        cell.lengths.harmless_up_to = 0;
    } else if (cell_is_lesser(exact->kind) && cell_is_worse(exact, &cell)) {
        cell = *exact;
        cell.search = c->second[row].search;
        cell.sample = c->second[row].sample;
    }
    reached_join(&cell.search.reached, &exact->search.reached);
    cell.search.asked |= exact->search.asked;
    if (!c->d->skips_polls) /* else the estimate for the exact search still needs it */
        cell.search.work = exact->search.work;
    *exact = cell;
    c->d->known |= ROW_BIT(row);
}

/* A cell gets at most half of the budget. Once a design is known to be unsafe, exact cells are worth little waiting. */
static bool exact_search_is_too_long(const struct table *t, const struct column *c)
{
    uint64_t all = 0, most = 0;
    bool is_unsafe = design_worst_single(c->d) == CELL_HARM;
    for (row_set left = c->skipped; left != 0; left &= left - 1) {
        const struct check_cell *cell = &c->second[lowest_bit(left)];
        const uint64_t needs = cell->kind == CELL_HARM ? 0 : work_without_skipping(c->d, cell);
        is_unsafe |= cell->kind == CELL_HARM;
        all += needs;
        most = needs > most ? needs : most;
    }
    const uint64_t budget = is_unsafe && !c->d->thorough ? c->d->o->work / SHARE_FIRST_ROUND : column_budget(t, c);
    return all > budget || most > budget / 2;
}

void take_skipped_cells(const struct table *t, struct column *c)
{
    struct design *d = c->d;
    c->takes_skipped |= exact_search_is_too_long(t, c);
    for (row_set left = c->skipped; left != 0; left &= left - 1) {
        const enum row row = lowest_bit(left);
        const struct check_cell *second = &c->second[row];
        const bool has_failed = has_too_many_runs(d, row);
        if (d->cell[row].kind == CELL_HARM || (d->known & ROW_BIT(row) && !has_failed))
            continue;
        if (second->kind == CELL_UNDECIDED) /* with a greater budget, that search would be the first to end */
            d->cell[row].search.least_needed = cell_work_needed(second);
        if (second->kind == CELL_HARM || (second->kind != CELL_UNDECIDED && (has_failed || c->takes_skipped))) {
            take_cell(c, row);
        } else if (second->kind == CELL_UNDECIDED && second->why == OPEN_BY_POLL && has_failed) {
            d->cell[row].why = OPEN_BY_POLL;
        } else if (second->kind == CELL_UNDECIDED && second->why == OPEN_BY_WORK &&
                   work_without_skipping(d, second) > column_budget(t, c)) {
            row_cut_short(d, row, OPEN_BY_WORK);
            d->known |= ROW_BIT(row);
        }
    }
}
