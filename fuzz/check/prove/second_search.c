/* SPDX-License-Identifier: MIT
 *
 * second_search.c - estimates the exact search, starts the second one, and chooses between their cells: see
 * second_search.h.
 */
#include "fuzz/check/prove/second_search.h"

#include <stdlib.h>

#include "fuzz/check/prove/approximation.h"
#include "fuzz/check/prove/table.h"

#define LONG_SEARCH UINT64_C(85000000) /* about 20 seconds of CPU time, which is long with any budget */
#define FAR_TOO_MUCH 4                 /* times the budget. Even an early estimate is not that far off */
#define WORK_PER_SKIPPED_POLL 256      /* a search that skips fewer polls than one for so much work gains little */
#define RATIO_UNIT 1024                /* for a ratio in whole numbers */

/* --- estimates --------------------------------------------------------------------------------------------------- */

static uint64_t work_spent(const struct design *d)
{
    uint64_t all = 0;
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++)
        all += d->cell[row].search.work;
    return all;
}

/* Of all rows, from how far their searches have come. Each timing is taken to cost as much as the file's timing. This
 * sees only the pass under way, so the true work is usually 2 to 4 times as much. */
static uint64_t work_by_progress(const struct design *d)
{
    uint64_t all = 0;
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++) {
        const struct cell_progress *search = &d->cell[row].search;
        const uint64_t so_far = search->needs > search->work ? search->needs : search->work;
        const bool has_timings_to_come = search->next < TASK_OTHER_TIMINGS && search->timings > 0;
        all += has_timings_to_come ? search->timings * so_far : so_far;
    }
    return all;
}

/* Of all rows, from what their reduced searches have left out. If that was too high for the rows whose exact search has
 * finished, this design merges many states, and the estimate for the others is lowered in the same ratio. */
static uint64_t work_by_reduction(const struct column *c)
{
    uint64_t open = 0, guessed = 1, used = 1;
    for (row_set left = c->searched_twice; left != 0; left &= left - 1) {
        const enum row row = lowest_bit(left);
        if (!cell_is_reduced(&c->second[row]))
            continue;
        if (c->d->cell[row].search.next != TASK_NONE) {
            open += work_without_skipping(&c->second[row]);
        } else {
            guessed += work_without_skipping(&c->second[row]);
            used += c->d->cell[row].search.work;
        }
    }
    return used < guessed ? open / RATIO_UNIT * (used * RATIO_UNIT / guessed) : open;
}

static bool has_had_short_search(const struct design *d) { return work_spent(d) >= d->work / SHARE_SHORT_SEARCH; }

/* --- starting the second search ---------------------------------------------------------------------------------- */

/* Whether the exact search of the row has ended for lack of work or memory. */
static bool has_too_many_runs(const struct design *d, enum row row)
{
    const struct check_cell *cell = &d->cell[row];
    const bool was_given_up = is_known(d, row) && cell->kind == CELL_UNDECIDED;
    return was_given_up && (cell->why == OPEN_BY_WORK || cell->why == OPEN_BY_STATES);
}

static bool looks_long(const struct column *c)
{
    const struct design *d = c->d;
    if (c->searched_twice != 0 || c->is_hopeless)
        return true;
    const uint64_t share = d->work / SHARE_LONG_SEARCH, long_search = share < LONG_SEARCH ? share : LONG_SEARCH;
    uint64_t after_next_round = 0;
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++)
        after_next_round += d->cell[row].search.work * (is_searching(d, row) ? GROWTH : 1);
    return after_next_round > long_search || work_by_progress(d) - work_spent(d) > long_search;
}

static row_set rows_to_search(const struct column *c)
{
    const struct design *d = c->d;
    const bool has_harm = design_has_harm(d, SINGLE_ROWS | ROW_BIT(ROW_OWN_FAULTS));
    if (d->second.when == SECOND_NEVER || (d->second.reduces && has_harm))
        return 0;
    const bool is_due = d->second.when == SECOND_SOON ||
                        (CAN_REDUCE && d->second.when == SECOND_IF_LONG && looks_long(c));
    const enum row first = d->second.reduces ? ROW_NONE + 1 : ROW_NONE; /* a reduction leaves out only faults */
    row_set rows = 0;
    for (uint32_t row = first; row < ROW_OWN_FAULTS; row++)
        if (has_too_many_runs(d, row) || (is_due && has_used_first_round(d, row)))
            rows |= ROW_BIT(row);
    return rows & ~c->searched_twice;
}

/* The copy borrows all that the design owns, and has a whole budget. */
static void make_copy(const struct column *c, struct design *copy)
{
    const struct second_search how = c->d->second;
    *copy = *c->d;
    copy->skips_polls = how.skips_polls;
    copy->skips_rounds = how.skips_rounds;
    copy->reduces = how.reduces;
    copy->second.when = SECOND_NEVER;
    copy->work_for_proof = 0;
    if (how.skips_polls) /* its spaces differ */
        copy->set_up = NULL;
    copy->known = ALL_ROWS & ~rows_to_search(c);
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++) {
        copy->cell[row].search.work = copy->cell[row].search.needs = 0;
        if (!is_known(copy, row))
            copy->cell[row] = (struct check_cell){.kind = CELL_UNDECIDED};
    }
}

static void keep_second_cells(struct column *c, const struct design *copy)
{
    for (row_set left = rows_to_search(c); left != 0; left &= left - 1) {
        c->second[lowest_bit(left)] = copy->cell[lowest_bit(left)];
        c->searched_twice |= ROW_BIT(lowest_bit(left));
    }
    if (copy->work_for_proof > c->d->work_for_proof) /* the exact search needs even more */
        c->d->work_for_proof = copy->work_for_proof;
}

void search_second_time(struct table *t)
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
    for (uint32_t i = 0; i < t->n; i++)
        keep_second_cells(&t->column[i], &copy[i]);
    free(copy);
}

/* --- within the second search ------------------------------------------------------------------------------------ */

bool gains_nothing(const struct column *c, enum row row)
{
    const struct design *d = c->d;
    const struct cell_progress *search = &d->cell[row].search;
    if (!is_second_search(d) || !has_used_first_round(d, row) || c->reducing & ROW_BIT(row))
        return false;
    const bool has_skipped_many_polls = search->reached.polls.rounds >= search->work / WORK_PER_SKIPPED_POLL;
    if (has_skipped_many_polls || has_skipped_rounds(&search->reached.rounds))
        return false;
    if (!d->reduces)
        return true;
    /* A reduction saves nothing at first, because every situation is new. */
    return search->work >= trial_work(d) && search->saved_work < search->work / 2;
}

void reduce_if_too_long(struct column *c, bool has_used_budget)
{
    struct design *d = c->d;
    const bool only_skips_polls = d->skips_polls && !d->reduces && d->work_for_proof == 0;
    if (!CAN_REDUCE || !only_skips_polls || !design_may_reduce(d) || design_has_harm(d, SINGLE_ROWS))
        return;
    const uint64_t estimate = work_by_progress(d);
    bool is_too_long = estimate > (has_had_short_search(d) ? d->work : FAR_TOO_MUCH * d->work);
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++) {
        is_too_long |= is_searching(d, row) && (has_used_budget || needs_whole_budget(d, row));
        if (gains_nothing(c, row))
            c->reducing |= ROW_BIT(row);
    }
    if (!is_too_long)
        return;
    c->reducing = SINGLE_ROWS;
    d->work_for_proof = estimate > d->work ? estimate : d->work;
    d->work += work_spent(d); /* the reduced search gets a whole budget */
}

/* --- which search counts ----------------------------------------------------------------------------------------- */

/* Replaces the exact cell by the second one. It keeps what the exact search has found and covered. */
static void take_cell(struct column *c, enum row row)
{
    struct check_cell *exact = &c->d->cell[row], cell = c->second[row];
    if (cell.kind == CELL_HARM) { /* harm was replayed as written, so it rests on no assumption */
        cell.search.reached.polls = (struct skipped_polls){0};
        cell.search.reached.rounds = (struct skipped_rounds){0};
        cell.search.reached.is_reduced = false;
        cell.lengths.harmless_up_to = 0;
    } else if (cell_is_lesser(exact->kind) && cell_is_worse(exact, &cell)) {
        /* The exact search has the worse finding, such as two holders. The evidence against harm is the second's. */
        cell = *exact;
        cell.search = c->second[row].search;
        cell.sample = c->second[row].sample;
    }
    if (cell_is_reduced(&cell))
        cell.lengths.harmless_up_to = exact->lengths.harmless_up_to;
    reached_join(&cell.search.reached, &exact->search.reached);
    cell.search.asked |= exact->search.asked;
    cell.search.work = exact->search.work;
    *exact = cell;
    row_finish(c->d, row);
}

static bool is_unsafe(const struct column *c)
{
    bool any = design_has_harm(c->d, SINGLE_ROWS);
    for (row_set left = c->searched_twice; left != 0; left &= left - 1)
        any |= c->second[lowest_bit(left)].kind == CELL_HARM;
    return any;
}

/* Whether the exact searches would exceed the budget, judged by the second searches that only skipped polls or rounds.
 * A cell gets at most half of the budget. Once a design is known to be unsafe, exact cells are worth little waiting. */
static bool exact_polls_are_too_many(const struct table *t, const struct column *c)
{
    uint64_t all = 0, most = 0;
    for (row_set left = c->searched_twice; left != 0; left &= left - 1) {
        const struct check_cell *cell = &c->second[lowest_bit(left)];
        if (cell->kind == CELL_HARM || cell->search.reached.is_reduced)
            continue;
        const uint64_t needs = work_without_skipping(cell);
        all += needs;
        most = needs > most ? needs : most;
    }
    const uint64_t budget = is_unsafe(c) && !c->d->thorough ? c->d->o->work / SHARE_FIRST_ROUND : column_budget(t, c);
    return all > budget || most > budget / 2;
}

/* The work that a proof needs, if that is too much. 0: a proof may still come, or would not save a reduced cell. */
static uint64_t estimate_beyond_budget(const struct column *c)
{
    bool has_reduced = false;
    for (row_set left = c->searched_twice; left != 0; left &= left - 1)
        has_reduced |= cell_is_reduced(&c->second[lowest_bit(left)]);
    const uint64_t by_progress = work_by_progress(c->d);
    const uint64_t by_reduction = work_by_reduction(c) / 3 * 2; /* this one can be too high */
    const uint64_t estimate = by_progress > by_reduction ? by_progress : by_reduction;
    return has_reduced && estimate > c->d->work ? estimate : 0;
}

/* The same, once the proof is to be given up. */
static uint64_t work_beyond_budget(const struct column *c)
{
    const struct design *d = c->d;
    bool has_failed = false;
    for (row_set left = c->searched_twice; left != 0; left &= left - 1)
        has_failed |= cell_is_reduced(&c->second[lowest_bit(left)]) && has_too_many_runs(d, lowest_bit(left));
    const uint64_t estimate = estimate_beyond_budget(c);
    if (estimate > 0 && (has_failed || has_had_short_search(d)))
        return estimate;
    return has_failed ? d->work : 0;
}

uint64_t share_of_short_search(const struct column *c)
{
    const struct design *d = c->d;
    uint64_t n_searching = 0;
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++)
        n_searching += has_used_first_round(d, row);
    const bool expects_proof = !c->stays_undecided && estimate_beyond_budget(c) == 0;
    if (c->takes_reduced || n_searching == 0 || has_had_short_search(d) || expects_proof)
        return UINT64_MAX;
    return (d->work / SHARE_SHORT_SEARCH - work_spent(d)) / n_searching + SMALL_SEARCH_WORK / 4;
}

/* Takes the row's second cell, or gives the row up, or lets its exact search go on. */
static void take_or_wait(const struct table *t, struct column *c, enum row row)
{
    struct design *d = c->d;
    const struct check_cell *second = &c->second[row];
    const bool has_failed = has_too_many_runs(d, row);
    if (d->cell[row].kind == CELL_HARM || (is_known(d, row) && !has_failed))
        return;
    if (second->kind != CELL_UNDECIDED) {
        const bool counts = cell_is_reduced(second) ? c->takes_reduced : c->takes_second;
        if (second->kind == CELL_HARM || has_failed || counts)
            take_cell(c, row);
        return;
    }
    /* The second search is undecided. A greater budget would let it end before the exact one, so its estimate is the
     * least work that could decide the row. */
    d->cell[row].search.least_needed = cell_work_needed(second);
    const bool exact_search_is_hopeless = second->why == OPEN_BY_WORK && !second->search.reached.is_reduced &&
                                          work_without_skipping(second) > column_budget(t, c);
    if (second->why == OPEN_BY_POLL && has_failed) { /* it found harm that did not replay as written */
        d->cell[row].why = OPEN_BY_POLL;
    } else if (exact_search_is_hopeless) {
        row_cut_short(d, row, OPEN_BY_WORK);
        row_finish(d, row);
    }
}

/* The user has to change such a file, and check it again. The proof can wait for that. */
static void note_if_undecided(struct column *c)
{
    const struct design *d = c->d;
    const bool may_spare_proof = design_may_reduce(d) && d->o->stays_undecided != NULL && d->narrowing == NULL;
    if (may_spare_proof && !c->takes_reduced && !c->stays_undecided && !is_unsafe(c))
        c->stays_undecided = d->o->stays_undecided(d);
}

void take_second_cells(const struct table *t, struct column *c)
{
    if (c->searched_twice == 0)
        return;
    note_if_undecided(c);
    if (CAN_REDUCE && c->d->work_for_proof == 0 && !c->takes_reduced)
        c->d->work_for_proof = work_beyond_budget(c);
    const bool needs_no_proof = is_unsafe(c) && design_may_reduce(c->d) && c->d->second.reduces;
    const bool has_searched_enough = c->stays_undecided && has_had_short_search(c->d);
    c->takes_reduced |= c->d->work_for_proof > 0 || needs_no_proof || has_searched_enough;
    c->takes_second |= c->takes_reduced || exact_polls_are_too_many(t, c);
    for (row_set left = c->searched_twice; left != 0; left &= left - 1)
        take_or_wait(t, c, lowest_bit(left));
}
