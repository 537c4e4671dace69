/* SPDX-License-Identifier: MIT
 *
 * column.c - the budget of a design, and the ways in which its cells become final: see column.h.
 */
#include "fuzz/check/prove/column.h"

#include "fuzz/check/prove/proof.h"

/* Unsafe designs share a small budget, so that a table with many of them takes about as long as a table with two. */
uint64_t column_budget(const struct table *t, const struct column *c)
{
    const struct design *d = c->d;
    const uint64_t whole = c->is_hopeless ? d->work / SHARE_UNDECIDED : d->work;
    if (d->thorough || !design_has_harm(d, SINGLE_ROWS | ROW_BIT(ROW_OWN_FAULTS)))
        return whole;
    const uint64_t for_two_unsafe = d->o->work / SHARE_UNSAFE * 2;
    const uint64_t if_unsafe = for_two_unsafe / (t->n > 2 ? t->n : 2);
    return if_unsafe < whole ? if_unsafe : whole;
}

uint64_t first_round_work(const struct design *d)
{
    const bool expects_second_search = d->polling == POLLING_OFTEN || d->second.when == SECOND_SOON;
    return d->o->work / SHARE_FIRST_ROUND / (expects_second_search ? GROWTH : 1);
}

bool is_searching(const struct design *d, enum row row)
{
    return row_is_single(row) && !is_known(d, row) && d->cell[row].search.next <= TASK_OTHER_TIMINGS;
}

bool has_used_first_round(const struct design *d, enum row row)
{
    return is_searching(d, row) && d->cell[row].search.work >= first_round_work(d);
}

/* A cell can get half of the budget at most. So one that is estimated to need more than all of it cannot finish.
 * The estimate counts only after the cell has used trial_work(), a small part of the budget. */
bool needs_whole_budget(const struct design *d, enum row row)
{
    const struct cell_progress *search = &d->cell[row].search;
    return search->work >= trial_work(d) && search->needs > d->work;
}

/* A design with harm needs no other timings, unless it has a semaphore. A semaphore is in danger only while all its
 * permits are in use, and few files time their workers so. */
bool skips_other_timings(const struct design *d)
{
    return design_has_harm(d, SINGLE_ROWS) && !d->cell[ROW_NONE].design.has_permits;
}

/* Samples, the file's own faults and reduced searches stay CELL_NO_HARM_SEEN. */
static void make_safe_if_swept(struct design *d, enum row row)
{
    struct check_cell *cell = &d->cell[row];
    if (!row_is_single(row) || cell->search.reached.is_reduced)
        return;
    if (cell->kind == CELL_NO_HARM_SEEN)
        cell_make_safe(cell, &cell->search.record, design_has_harm(d, SINGLE_ROWS));
    else if (cell_is_lesser(cell->kind))
        record_assert_complete(&cell->search.record);
}

void row_finish(struct design *d, enum row row)
{
    make_safe_if_swept(d, row);
    d->known |= ROW_BIT(row);
}

void row_settle(struct design *d, enum row row, enum finding_kind kind, enum open_because why)
{
    ASSERT(!cell_is_harmless(kind));
    d->cell[row] = (struct check_cell){.kind = kind, .why = why};
    d->known |= ROW_BIT(row);
}

void row_cut_short(struct design *d, enum row row, enum open_because why)
{
    const enum task next = d->cell[row].search.next;
    const bool lacks_written_timing = next < TASK_OTHER_TIMINGS;
    const bool lacks_other_timings = next == TASK_OTHER_TIMINGS && !skips_other_timings(d);
    if (lacks_written_timing || lacks_other_timings)
        cell_give_up(&d->cell[row], why);
    else
        make_safe_if_swept(d, row);
}
