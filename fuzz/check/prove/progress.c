/* SPDX-License-Identifier: MIT
 *
 * progress.c - merges the cells of several timings, and reports the result to the table: see progress.h.
 */
#include "fuzz/check/prove/progress.h"

#include "fuzz/check/hunt/example_end.h"
#include "fuzz/check/prove/proof.h"
#include "fuzz/check/prove/set_up.h"

void take_worse(struct check_cell *cell, struct check_cell other)
{
    for (uint32_t i = 0; i < LINE_SET_WORDS; i++)
        cell->by_line.ran.bits[i] |= other.by_line.ran.bits[i];
    reached_join(&cell->search.reached, &other.search.reached);
    record_join(&cell->search.record, &other.search.record);
    cell->search.asked |= other.search.asked;
    cell->harmless_runs += other.harmless_runs;
    cell->sample.played += other.sample.played;
    if (!cell_is_worse(&other, cell))
        return;

    /* The other cell's verdict and example count. It gets each field that is not about one timing: the sums above, and
     * those that cell.c sets in `*cell` itself. */
    other.by_line.ran = cell->by_line.ran;
    other.search.reached = cell->search.reached;
    other.search.record = cell->search.record;
    other.search.asked = cell->search.asked;
    other.search.has_open_links = cell->search.has_open_links;
    other.harmless_runs = cell->harmless_runs;
    other.sample.played = cell->sample.played;
    other.design.compared = cell->design.compared;
    other.design.has_permits = cell->design.has_permits;
    other.design.start_bound = cell->design.start_bound;
    if (cell->old_value.n_lines > 0)
        other.old_value = cell->old_value;
    const bool has_earlier_timing = cell->kind != CELL_ABSENT;
    if (has_earlier_timing) /* `harmless_up_to` is about the file's own timing, which is the first */
        other.lengths.harmless_up_to = cell->lengths.harmless_up_to;
    *cell = other;
}

static uint64_t saved_work(const struct cell_search *c) { return c->reduction == NULL ? 0 : c->reduction->saved_work; }

static struct check_cell provisional_cell(const struct cell_search *c, enum task task, uint64_t more_work,
                                          struct check_cell latest)
{
    struct check_cell so_far = c->cell;
    if (task == TASK_DETAILS)
        choose_end(c->d, &latest);
    /* A timing under way is undecided. That must not hide the verdict of the file's own timing, which is all that the
     * table needs if the design turns out to be unsafe. */
    if (task == TASK_OTHER_TIMINGS)
        latest.kind = CELL_ABSENT;
    take_worse(&so_far, latest);
    so_far.search.next = task;
    so_far.search.work = c->work + more_work;
    so_far.search.needs = c->needs;
    so_far.search.saved_work = saved_work(c);
    so_far.search.timings = c->d->set_up == NULL ? 0 : c->d->set_up->n_timings;
    return so_far;
}

/* A reduced search leaves runs out (reduction.h). If it is long even so, it becomes strict, and leaves out more. */
static void reduce_from_now(struct cell_search *c, uint64_t work_done)
{
    if (!c->reduction->is_on)
        c->work_before_reduction = work_done;
    c->reduction->is_on = c->cell.search.reached.is_reduced = true;
    c->reduction->is_strict |= work_done > c->work_before_reduction + c->d->o->work / SHARE_LENIENT;
}

bool cell_waits_for(struct cell_search *c, enum task task, uint64_t more_work, const struct check_cell *found)
{
    while (!c->ended && !allows(c->allowed, task, c->work + more_work)) {
        const struct check_cell so_far = provisional_cell(c, task, more_work, *found);
        c->ended = !c->report(c, &so_far);
    }
    if (c->allowed.reduces && c->reduction != NULL)
        reduce_from_now(c, c->work + more_work);
    return !c->ended;
}

void cell_report_end(struct cell_search *c)
{
    c->cell.search.next = TASK_NONE;
    c->cell.search.work = c->work;
    c->cell.search.saved_work = saved_work(c);
    c->cell.search.record.has_all_timings = true;
    if (!c->ended)
        (void)c->report(c, &c->cell);
}
