/* SPDX-License-Identifier: MIT
 *
 * table.c - plans each round of the table, and runs its jobs: see table.h. column.h has the data.
 *
 * Most designs of a file differ only in their *gates*, which are safeguards that a case can switch off. Such designs
 * are *kin*. A search that never asked for those gates goes the same way in both designs, so one job serves both. For
 * that, kin take their turns in a row one after another. The dangerous error is to share a cell that the design's own
 * search would not have found: see would_find_the_same().
 */
#include "fuzz/check/prove/table.h"

#include <stdlib.h>

#include "fuzz/check/base/row_of.h"
#include "fuzz/check/prove/approximation.h"
#include "fuzz/check/prove/saved_cells.h"
#include "fuzz/check/prove/second_search.h"
#include "fuzz/check/prove/set_up.h"
#include "sim/base/shortcut.h"

enum { ROUND_PLAIN, ROUND_LIKELY, ROUND_SWEEPS, ROUND_OTHER_TIMINGS };

/* --- sharing searches --------------------------------------------------------------------------------------- */

static bool are_kin(const struct design *a, const struct design *b)
{
    const bool has_same_text = a->kin.hash != 0 && a->kin.hash == b->kin.hash;
    const bool has_same_approximation = a->skips_rounds == b->skips_rounds && a->reduces == b->reduces;
    return shortcut_is_on(SHORTCUT_KIN) && a != b && has_same_text && has_same_approximation;
}

/* Whether d's own search would have come to this cell of the other design. */
static bool would_find_the_same(const struct design *d, const struct design *other, const struct check_cell *cell)
{
    const struct design_kin *a = &other->kin, *b = &d->kin;
    const uint32_t different_gates = (a->removed ^ b->removed) | (a->off_for_all ^ b->off_for_all) |
                                     (a->off_for_some ^ b->off_for_some);
    if (!are_kin(other, d) || different_gates & cell->search.asked)
        return false;
    const bool watches_same_rules = (a->harms | a->lesser) == (b->harms | b->lesser);
    if (cell_has_no_finding(cell->kind)) /* none of them broke, so it does not matter which are harm */
        return watches_same_rules;
    if (cell->kind == CELL_UNDECIDED)
        return watches_same_rules && a->harms == b->harms;
    return a->harms == b->harms && a->lesser == b->lesser;
}

/* The table of a fix can take a cell from a design whose table is complete. NULL: none of them fits. */
static const struct check_cell *cell_to_borrow(const struct design *d, enum row row)
{
    for (const struct design *other = d->others; other != NULL && other < d->others + d->n_others; other++) {
        const struct check_cell *cell = &other->cell[row];
        const bool is_proved = cell->search.next == TASK_NONE && cell->kind < CELL_UNDECIDED && !cell_is_reduced(cell);
        if (is_proved && would_find_the_same(d, other, cell))
            return cell;
    }
    return NULL;
}

static void borrow_cell(struct design *d, enum row row, const struct check_cell *borrowed)
{
    struct check_cell *cell = &d->cell[row];
    ASSERT(d->quick);
    *cell = *borrowed;
    cell->search.work = 0;
    if (cell->kind == CELL_TWO_HOLDERS) { /* the search of a fix would not have looked for that */
        cell->kind = CELL_NO_HARM_SEEN;
        cell->lengths.window = (struct lengths){0};
    }
    row_finish(d, row);
}

/* The job of an earlier column, as long as its search goes the way that this column's would. Else the column's own. */
static struct job *job_for(struct table *t, struct column *c, enum row row)
{
    if (!row_is_single(row) || c->own[row].has_cell)
        return &c->own[row];
    for (struct column *other = t->column; other < c; other++)
        if (other->own[row].has_cell && would_find_the_same(c->d, other->d, &other->own[row].cell))
            return &other->own[row];
    return &c->own[row];
}

/* --- one round -------------------------------------------------------------------------------------------------- */

static bool has_turn(const struct table *t, const struct column *c, enum row row)
{
    for (const struct column *other = t->column; other < c && row_is_single(row); other++)
        if (other->due & ROW_BIT(row) && are_kin(other->d, c->d))
            return false;
    return c->due & ROW_BIT(row);
}

static bool is_reduced(const struct column *c, enum row row) { return c->d->reduces || c->reducing & ROW_BIT(row); }

static bool allows_more(struct allowance allowed, const struct check_cell *cell)
{
    return allows(allowed, cell->search.next, cell->search.work);
}

static void take_report(struct column *c, enum row row, const struct check_cell *report)
{
    c->d->cell[row] = *report;
    if (report->search.next == TASK_NONE)
        row_finish(c->d, row);
    c->asks[row] = NULL;
    c->due &= ~ROW_BIT(row);
}

/* Takes the cell's report for this round, or starts its job. Returns false if neither is possible now. */
static bool advance(struct table *t, struct column *c, enum row row)
{
    if (!has_turn(t, c, row) || (c->asks[row] != NULL && c->asks[row]->runs))
        return false;
    struct job *job = job_for(t, c, row);
    if (job->has_cell && !allows_more(c->allowed, &job->cell)) {
        take_report(c, row, &job->cell);
        return true;
    }
    if (t->jobs.n == c->d->o->workers)
        return false;
    const bool is_new_job = job == &c->own[row] && !job->has_cell && row_is_single(row);
    if (is_new_job) {
        /* The other timings can wait in the first round: if that finds harm, no other row is searched. */
        const bool has_made_a_space = set_up_more(c->d, t->round > ROUND_LIKELY);
        if (has_made_a_space)
            return true;
    }
    c->asks[row] = job;
    struct allowance allowed = c->allowed;
    allowed.reduces = is_reduced(c, row);
    job_run(&t->jobs, job, allowed);
    return true;
}

/* Advances one cell. The samples with several faults come first, because they are one long job. False: none can. */
static bool advance_next(struct table *t)
{
    bool has_advanced = false;
    for (struct column *c = t->column; c < t->column + t->n && !has_advanced; c++)
        has_advanced = advance(t, c, ROW_SEVERAL);
    for (struct column *c = t->column; c < t->column + t->n; c++)
        for (uint32_t row = 0; row < ROWS && !has_advanced; row++) {
            if (is_known(c->d, row) && c->asks[row] == NULL)
                c->due &= ~ROW_BIT(row);
            else
                has_advanced = advance(t, c, row);
        }
    return has_advanced;
}

/* --- between two rounds ------------------------------------------------------------------------------------------ */

/* The work that each searching cell can get beyond the latest limit, if they share what is left of the budget. */
static uint64_t share_of_rest(const struct table *t, const struct column *c)
{
    const struct design *d = c->d;
    const uint64_t least_worth_a_round = d->o->work / SHARE_FIRST_ROUND / 2;
    uint64_t left = column_budget(t, c), n_searching = 0;
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++) {
        const uint64_t used = d->cell[row].search.work;
        const bool may_use_limit = is_searching(d, row) && used < c->allowed.work;
        left = work_minus(left, may_use_limit ? c->allowed.work : used);
        n_searching += is_searching(d, row);
    }
    if (n_searching == 0 || left / n_searching < least_worth_a_round)
        return 0;
    return left / n_searching;
}

/* The work that each cell may have used by the end of the next round. It never shrinks. */
static uint64_t next_limit(const struct table *t, const struct column *c)
{
    const uint64_t limit = c->allowed.work;
    if (t->round <= ROUND_SWEEPS)
        return first_round_work(c->d);
    /* Where the second search has replaced the long rows, the other rows get their second search too. */
    if (c->takes_second && !c->takes_reduced && (c->searched_twice & ~c->d->known) == 0)
        return limit;
    const uint64_t most = column_budget(t, c) / 2; /* a cell has one core */
    if (limit >= most)
        return limit;
    const uint64_t of_rest = share_of_rest(t, c), of_short_search = share_of_short_search(c);
    const uint64_t with_share = limit + (of_rest < of_short_search ? of_rest : of_short_search);
    const uint64_t next = with_share < GROWTH * limit ? with_share : GROWTH * limit;
    return next < most ? next : most;
}

/* If fewer faults do harm already, a search with more of them would only show that again. */
static bool is_skipped(const struct design *d, enum row row)
{
    if (row == ROW_SEVERAL) /* it may have been sampled already */
        return design_has_harm(d, SINGLE_ROWS) && cell_was_tried(d->cell[row].kind);
    const bool is_open = row_is_single(row) && !is_known(d, row) && d->cell[row].kind != CELL_HARM;
    return is_open && d->cell[ROW_NONE].kind == CELL_HARM;
}

/* Settles the cells that need no more search. */
static void settle_needless(struct design *d)
{
    /* All searches of a design have one menu of faults. Making it can take long, so a menu that is too large is made
     * once. */
    const bool is_too_large = d->cell[ROW_NONE].kind == CELL_UNDECIDED && d->cell[ROW_NONE].why == OPEN_BY_SIZE;
    for (uint32_t row = ROW_NONE + 1; row < ROWS; row++) {
        if (is_skipped(d, row))
            row_settle(d, row, CELL_SKIPPED, 0);
        else if (is_too_large && !is_known(d, row) && row != ROW_OWN_FAULTS)
            row_settle(d, row, CELL_UNDECIDED, OPEN_BY_SIZE);
    }
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++) {
        if (is_known(d, row))
            continue;
        const struct check_cell *borrowed = cell_to_borrow(d, row);
        if (d->cell[row].search.next == TASK_OTHER_TIMINGS && skips_other_timings(d))
            row_finish(d, row);
        else if (borrowed != NULL)
            borrow_cell(d, row, borrowed);
    }
}

static void give_up_for_lack_of_work(struct design *d, enum row row)
{
    row_cut_short(d, row, OPEN_BY_WORK);
    row_finish(d, row);
}

static void give_up_hopeless_cells(struct column *c)
{
    struct design *d = c->d;
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++) {
        /* The estimate is far too high for a reduced sweep, whose first moments have most of the new situations. */
        const bool is_too_long = !is_reduced(c, row) && needs_whole_budget(d, row);
        if (is_searching(d, row) && (is_too_long || gains_nothing(c, row))) {
            give_up_for_lack_of_work(d, row);
            c->is_hopeless = true;
        }
    }
}

/* `sweeps_go_on`: some row of single faults still searches for its verdict. */
static bool may_begin(const struct table *t, const struct design *d, enum row row, bool sweeps_go_on)
{
    if (row == ROW_WRITES_LOST) /* the writes that the single faults lose count too */
        return (SINGLE_ROWS & ~d->known) == 0;
    const bool nobody_waits_for_samples = d->quick || design_has_harm(d, ROW_BIT(ROW_OWN_FAULTS));
    if (row == ROW_SEVERAL && nobody_waits_for_samples)
        return !sweeps_go_on;
    if (row == ROW_SEVERAL || row_is_takeover(row))
        return t->round >= ROUND_SWEEPS;
    return row == ROW_NONE || row == ROW_OWN_FAULTS || t->round >= ROUND_LIKELY;
}

static enum task last_task(const struct table *t, const struct design *d)
{
    if (t->round == ROUND_LIKELY)
        return TASK_LIKELY;
    if (t->round < ROUND_OTHER_TIMINGS)
        return TASK_SWEEP;
    return skips_other_timings(d) ? TASK_LONG : TASK_OTHER_TIMINGS;
}

static bool some_sweep_goes_on(const struct table *t, const struct column *c)
{
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++)
        if (is_searching(c->d, row) && (t->round < ROUND_OTHER_TIMINGS || allows_more(c->allowed, &c->d->cell[row])))
            return true;
    return false;
}

static void plan_round(struct table *t, struct column *c)
{
    struct design *d = c->d;
    settle_needless(d);
    const bool has_used_budget = t->round > ROUND_OTHER_TIMINGS && next_limit(t, c) == c->allowed.work;
    reduce_if_too_long(c, has_used_budget);
    give_up_hopeless_cells(c);
    c->allowed.work = next_limit(t, c);
    c->allowed.last = last_task(t, d);

    /* Cells that end leave their share to the others, so a cell is given up only when none goes on. */
    const bool sweeps_go_on = some_sweep_goes_on(t, c);
    for (uint32_t row = 0; row < ROW_OWN_FAULTS && !sweeps_go_on; row++)
        if (is_searching(d, row))
            give_up_for_lack_of_work(d, row);
    c->allowed.details = !sweeps_go_on;

    for (uint32_t row = 0; row < ROWS; row++) {
        const bool has_allowance = !row_is_single(row) || allows_more(c->allowed, &d->cell[row]);
        if (!is_known(d, row) && has_allowance && may_begin(t, d, row, sweeps_go_on))
            c->due |= ROW_BIT(row);
    }
}

/* Ends the jobs that no open cell uses, because a waiting process keeps its memory. */
static void end_needless_jobs(struct table *t)
{
    for (struct column *c = t->column; c < t->column + t->n; c++)
        for (uint32_t row = 0; row < ROWS; row++) {
            bool needed = false;
            for (struct column *user = c; user < t->column + t->n; user++)
                needed |= !is_known(user->d, row) && job_for(t, user, row) == &c->own[row];
            if (!needed)
                job_end(&t->jobs, &c->own[row]);
        }
}

/* --- the whole table --------------------------------------------------------------------------------------------- */

/* Plans the next round. Returns false if none is needed. */
static bool next_round(struct table *t)
{
    bool is_complete = true;
    if (t->round > ROUND_SWEEPS)
        search_second_time(t);
    for (struct column *c = t->column; c < t->column + t->n; c++) {
        take_second_cells(t, c);
        const row_set known_before = c->d->known;
        plan_round(t, c);
        /* A row that has just been given up may get a second search in the next round. */
        const bool may_search_again = c->d->second.when != SECOND_NEVER;
        is_complete &= (may_search_again ? known_before : c->d->known) == ALL_ROWS;
    }
    end_needless_jobs(t);
    t->round++;
    return !is_complete;
}

static void play_rounds(struct table *t, const struct check_options *o)
{
    bool has_work = true;
    while (has_work && o->goes_on(o->context)) {
        const bool has_advanced = advance_next(t);
        if (has_advanced)
            continue;
        if (t->jobs.n > 0)
            jobs_hear(&t->jobs);
        else
            has_work = next_round(t);
    }
}

static bool may_have_own_faults(const struct design *d)
{
    static struct diags diags;
    bool any = false;
    for (uint32_t i = 0; i < scenario_cases(d->written) && !any; i++) {
        if (!(d->cases >> i & 1))
            continue;
        const struct compiled *c = scenario_compile(d->written, i, 0, 0, &diags);
        any = c == NULL || plan_has_faults(&c->sim);
        compiled_free(c);
    }
    return any;
}

/* A row without faults is not undecided, even if its search never began. Making a menu now could take long. */
static void settle_empty_rows(struct design *d)
{
    for (uint32_t row = ROW_NONE + 1; row < ROWS; row++) {
        if (d->cell[row].kind != CELL_UNDECIDED)
            continue;
        enum finding_kind kind = d->c == NULL ? CELL_UNDECIDED : row_without_search(d->c, row);
        if (row == ROW_OWN_FAULTS && !may_have_own_faults(d))
            kind = CELL_ABSENT;
        if (kind != CELL_UNDECIDED)
            d->cell[row] = (struct check_cell){.kind = kind, .said = restricts_faults(d->c)};
    }
}

static void open_column(struct column *c, struct design *d)
{
    d->kin = design_kin(d);
    cells_load(d);
    c->d = d;
    c->owns_set_up = d->set_up == NULL;
    if (c->owns_set_up)
        d->set_up = calloc(1, sizeof *d->set_up);
    design_choose_approximation(d);
    for (uint32_t row = 0; row < ROWS; row++)
        c->own[row] = (struct job){.d = d, .row = row};
}

static void close_column(struct table *t, struct column *c)
{
    /* If the table was stopped, exact searches may still be open. Then the second search counts. */
    c->takes_second = c->takes_reduced = true;
    take_second_cells(t, c);
    for (uint32_t row = 0; row < ROWS; row++)
        job_end(&t->jobs, &c->own[row]);
    if (c->owns_set_up) {
        set_up_free(c->d->set_up);
        c->d->set_up = NULL;
    }
}

void check_table(struct design *designs, uint32_t n)
{
    const struct check_options *o = designs->o;
    struct table t = {.column = calloc(n, sizeof *t.column), .n = n};
    const enum open_because why_unfinished = t.column == NULL ? OPEN_BY_MEMORY : OPEN_BY_STOP;
    ASSERT(n > 0 && o->workers > 0 && o->workers <= POOL_MAX);
    if (t.column != NULL) {
        for (uint32_t i = 0; i < n; i++)
            open_column(&t.column[i], &designs[i]);
        play_rounds(&t, o);
        for (uint32_t i = 0; i < n; i++)
            close_column(&t, &t.column[i]);
        free(t.column);
    }
    for (struct design *d = designs; d < designs + n; d++) {
        for (uint32_t row = 0; row < ROWS; row++)
            if (!is_known(d, row))
                row_cut_short(d, row, why_unfinished);
        settle_empty_rows(d);
        cells_save(d);
    }
}
