/* SPDX-License-Identifier: MIT
 *
 * table.c - works out the cells side by side, each in a process of its own. So a cell can be ended at any moment.
 *
 * Most designs of a file differ only in their gates. A search that never asked for those gates goes the same way in
 * both designs, so its cell is taken over.
 */
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "fuzz/check/check_part.h"
#include "fuzz/schedules/worker.h"
#include "scenarios/runner/meter.h"

#define WORKERS_MAX 64
#define BIT(row) (UINT32_C(1) << (row))
#define SINGLE_ROWS (BIT(ROW_OWN_FAULTS) - 1)

struct pool {
    uint32_t n;
    struct job {
        struct design *d;
        enum row row;
        struct worker worker;
        struct bytes told;
    } job[WORKERS_MAX];
};

static bool has_harm(const struct design *d, uint32_t rows)
{
    for (uint32_t row = 0; row < ROWS; row++)
        if (rows >> row & 1 && d->cell[row].kind == CELL_HARM)
            return true;
    return false;
}

/* The rows with fewer faults. If one of them has harm, this one has nothing to add. */
static uint32_t rests_on(enum row row)
{
    return row == ROW_SEVERAL ? SINGLE_ROWS : row != ROW_NONE && SINGLE_ROWS >> row & 1 ? BIT(ROW_NONE) : 0;
}

/* The writes that those rows lose count too. And a takeover, which can take long, does not start ahead of them. */
static uint32_t waits_for(enum row row)
{
    return row == ROW_WRITES_LOST ? SINGLE_ROWS : row_is_takeover(row) ? BIT(ROW_NONE) : rests_on(row);
}

static bool is_running(const struct pool *pool, const struct design *d, enum row row)
{
    for (const struct job *j = pool->job; j < pool->job + pool->n; j++)
        if (j->d == d && j->row == row)
            return true;
    return false;
}

static bool are_kin(const struct design *a, const struct design *b)
{
    return a != b && a->kin.hash != 0 && a->kin.hash == b->kin.hash;
}

/* Whether the search of d's cell would come to what the other design has. */
static bool answers(const struct design *other, const struct design *d, enum row row)
{
    const struct design_kin *a = &other->kin, *b = &d->kin;
    const struct check_cell *cell = &other->cell[row];
    uint32_t gates = (a->removed ^ b->removed) | (a->off_for_all ^ b->off_for_all) |
                     (a->off_for_some ^ b->off_for_some);
    if (!are_kin(other, d) || !(SINGLE_ROWS & other->known & BIT(row)) || gates & cell->asked)
        return false;
    if (d->cell[row].before_arrivals != CELL_ABSENT && !cell->arrived)
        return false;
    if (cell->kind == CELL_SAFE)
        return (a->harms | a->lesser) == (b->harms | b->lesser);
    return (cell_is_lesser(cell->kind) || cell->kind == CELL_HARM) && a->harms == b->harms && a->lesser == b->lesser;
}

/* Which cell ends first differs from run to run. So within a table, a cell is taken only if d's own search would get
 * as much work. More changes nothing where a sweep came to its end. */
static bool gets_its_work(const struct design *other, const struct design *d, enum row row)
{
    bool had_all = other->had_all & BIT(row);
    if (other->cell[row].arrived && d->cell[row].before_arrivals == CELL_ABSENT)
        return false;
    if (other->share != d->share || other->o->work != d->o->work || other->o->lines != d->o->lines)
        return false;
    return had_all == d->hopeful || (d->hopeful && other->cell[row].kind != CELL_HARM);
}

static bool take_over(const struct design *designs, uint32_t n, struct design *d, enum row row)
{
    for (const struct design *other = designs; other < designs + n; other++)
        if (answers(other, d, row) && gets_its_work(other, d, row)) {
            d->cell[row] = other->cell[row];
            return true;
        }
    for (uint32_t i = 0; i < d->n_others; i++)
        if (d->others[i].cell[row].kind != CELL_HARM && answers(&d->others[i], d, row)) {
            struct check_cell *cell = &d->cell[row];
            ASSERT(d->quick);
            *cell = d->others[i].cell[row];
            if (cell->kind == CELL_TWO_HOLDERS) {
                cell->kind = CELL_SAFE;
                cell->window = (struct lengths){0};
            }
            return true;
        }
    return false;
}

static bool kin_is_running(const struct pool *pool, const struct design *d, enum row row)
{
    for (const struct job *j = pool->job; j < pool->job + pool->n; j++)
        if (are_kin(j->d, d) && j->row == row)
            return true;
    return false;
}

/* All searches of a design have one menu, and making it can take long. */
static bool is_too_large(const struct design *d, enum row row)
{
    return waits_for(row) & BIT(ROW_NONE) && d->cell[ROW_NONE].kind == CELL_UNDECIDED &&
           d->cell[ROW_NONE].why == OPEN_BY_SIZE;
}

static void quit(void) { _exit(0); }

/* A worker sends its cell, and then the number of events that it played. Past the meter's limit it sends nothing. */
static void serve(const struct worker *w, struct design *d, enum row row)
{
    uint64_t before = meter.events;
    meter.exhausted = quit;
    cell_work_out(d, row);
    uint64_t events = meter.events - before;
    _exit(!worker_tell(w, &d->cell[row], sizeof d->cell[row]) || !worker_tell(w, &events, sizeof events));
}

static void start(struct pool *pool, struct design *d, enum row row)
{
    struct worker w;
    if (has_harm(d, rests_on(row))) {
        d->cell[row] = (struct check_cell){.kind = CELL_SKIPPED};
    } else if (is_too_large(d, row)) {
        d->cell[row] = (struct check_cell){.kind = CELL_UNDECIDED, .why = OPEN_BY_SIZE};
    } else if (!worker_fork(&w)) {
        cell_work_out(d, row);
    } else if (w.pid == 0) {
        serve(&w, d, row);
    } else {
        pool->job[pool->n++] = (struct job){d, row, w, {0}};
        return;
    }
    d->known |= BIT(row);
}

/* If a share of the work found no harm, the cells that it left open are searched again. */
static void give_all_work(struct design *d)
{
    const uint32_t rows = SINGLE_ROWS | BIT(ROW_OWN_FAULTS);
    if ((d->share == 1 && d->quick) || d->hopeful || d->frugal || (rows & ~d->known) || has_harm(d, rows))
        return;
    d->hopeful = true;
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++)
        if (d->cell[row].kind == CELL_UNDECIDED && d->cell[row].why == OPEN_BY_WORK) {
            d->cell[row].why = OPEN_BY_STOP;
            d->known &= ~BIT(row);
        }
}

/* If no single fault did harm, the cells that were decided are undecided again, until the arrivals are searched. */
static void ask_for_arrivals(struct design *d)
{
    if ((SINGLE_ROWS | BIT(ROW_OWN_FAULTS)) & ~d->known || has_harm(d, SINGLE_ROWS))
        return;
    for (struct check_cell *cell = d->cell; cell < d->cell + ROW_OWN_FAULTS; cell++)
        if (cell->kind >= CELL_SAFE && cell->kind < CELL_UNDECIDED && !cell->arrived) {
            cell->before_arrivals = cell->kind;
            cell_give_up(cell, OPEN_BY_STOP);
            d->known &= ~BIT(cell - d->cell);
        }
}

/* Returns whether it did anything. Rows that are quick, and often absent, come first.
 * A cell that may soon be taken over comes last. */
static bool start_next(struct pool *pool, struct design *designs, uint32_t n)
{
    static const enum row first[] = {ROW_NONE, ROW_OWN_FAULTS, ROW_DISK_LOST};
    const uint32_t n_first = sizeof first / sizeof *first;
    for (struct design *d = designs; d < designs + n; d++) {
        give_all_work(d);
        ask_for_arrivals(d);
    }
    for (uint32_t i = 0; i < n_first + 2 * ROWS; i++) {
        enum row row = i < n_first ? first[i] : (enum row)((i - n_first) % ROWS);
        for (struct design *d = designs; d < designs + n; d++) {
            if (d->known & BIT(row) || waits_for(row) & ~d->known || is_running(pool, d, row) ||
                (i < n_first + ROWS && kin_is_running(pool, d, row)))
                continue;
            d->had_all |= d->hopeful ? BIT(row) : 0;
            if (!has_harm(d, rests_on(row)) && take_over(designs, n, d, row))
                d->known |= BIT(row);
            else
                start(pool, d, row);
            return true;
        }
    }
    return false;
}

static void finish(struct pool *pool, uint32_t i, bool told_all)
{
    struct job *j = &pool->job[i];
    if (!told_all)
        (void)kill(j->worker.pid, SIGKILL);
    (void)worker_end(&j->worker);
    struct check_cell *cell = &j->d->cell[j->row];
    uint64_t events = meter.limit == UINT64_MAX ? 0 : meter.limit + 1;
    if (told_all && j->told.n == sizeof *cell + sizeof events) {
        memcpy(cell, j->told.row, sizeof *cell);
        memcpy(&events, (const char *)j->told.row + sizeof *cell, sizeof events);
    } else if (told_all) {
        cell->why = OPEN_BY_DEATH;
    }
    meter_add(events);
    j->d->known |= told_all ? BIT(j->row) : 0;
    free(j->told.row);
    *j = pool->job[--pool->n];
}

static void hear(struct pool *pool)
{
    struct pollfd from[WORKERS_MAX];
    for (uint32_t i = 0; i < pool->n; i++)
        from[i] = (struct pollfd){.fd = pool->job[i].worker.fd, .events = POLLIN};
    if (poll(from, pool->n, 100) <= 0)
        return;
    for (uint32_t i = pool->n; i-- > 0;)
        if (from[i].revents != 0 && !worker_hear(&pool->job[i].worker, &pool->job[i].told))
            finish(pool, i, true);
}

void check_table(struct design *designs, uint32_t n)
{
    const struct check_options *o = designs->o;
    struct pool pool = {0};
    ASSERT(n > 0 && o->workers > 0 && o->workers <= WORKERS_MAX);
    for (struct design *d = designs; d < designs + n; d++)
        d->kin = design_kin(d);
    while (o->goes_on(o->context)) {
        if (pool.n < o->workers && start_next(&pool, designs, n))
            continue;
        if (pool.n == 0)
            return;
        hear(&pool);
    }
    while (pool.n > 0)
        finish(&pool, 0, false);
    for (struct design *d = designs; d < designs + n; d++)
        ask_for_arrivals(d);
}
