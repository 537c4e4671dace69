/* SPDX-License-Identifier: MIT
 *
 * windows.c - finds borders and windows (windows.h). Both run a sweep with a limit on work, collect its stretches
 * (sweep.h) in a list, sort the list by value, and compare neighbours.
 */
#include "fuzz/exhaust/windows.h"

#include <stdlib.h>

#include "fuzz/workers/interrupt.h"
#include "model/queries/own_rule.h"

#define BORDER_WORK 200000
#define TICK_STEPS 4096

/* A stretch, in units of the grid. `what` is query_outcome() for borders; for windows it is 1 if the rule broke. */
struct outcome {
    ns least, most, step;
    uint64_t what;
};

struct listing {
    struct sweeper *w;
    struct outcome *row;
    uint32_t n, max;
    uint64_t until;        /* the sweep stops when sweeper_work() reaches this */
    struct culprit wanted; /* the violation whose window is sought; invariant NONE32 for borders */
    ns grid;               /* the unit of the rows */
    /* The sweep finished, and no stretch was undecided. */
    bool whole;
};

static void list(struct listing *l, const struct stretch *s, uint64_t what)
{
    l->whole &= s->end != STRETCH_UNDECIDED;
    if (s->end == STRETCH_UNDECIDED)
        return;
    if (LIST_ROOM(l->row, l->n, l->max))
        l->row[l->n++] = (struct outcome){s->least / l->grid, s->most / l->grid, s->step / l->grid, what};
    else
        l->w->stop = SWEEP_NO_MEMORY;
}

static void tick(void *context)
{
    struct listing *l = context;
    l->w->next_tick = l->w->steps + TICK_STEPS;
    if (sweeper_work(l->w) >= l->until || interrupted())
        l->w->stop = SWEEP_STOPPED;
}

static int by_least(const void *a, const void *b)
{
    ns one = ((const struct outcome *)a)->least, other = ((const struct outcome *)b)->least;
    return (one > other) - (one < other);
}

/* Runs the sweep with these callbacks, and then restores the sweeper's own. The caller frees the sorted l->row. */
static void list_all(struct listing *l, const struct sweep *s, void (*tell)(void *, const struct stretch *))
{
    struct sweeper *w = l->w, before = *w;
    w->tell = tell;
    w->tick = tick;
    w->context = l;
    w->next_tick = w->steps;
    w->wanted = l->wanted.invariant == NONE32 ? 0 : culprit_bit(l->wanted);
    l->whole = true;
    l->grid = sweep_grid(w->sp, s->schedule);
    sweep(w, s);
    l->whole &= w->stop == SWEEP_GOES_ON;
    before.steps = w->steps;
    before.chores = w->chores;
    before.stop = w->stop == SWEEP_NO_MEMORY ? w->stop : before.stop;
    *w = before;
    if (l->n > 0)
        qsort(l->row, l->n, sizeof *l->row, by_least);
}

/* --- borders --------------------------------------------------------------------------------------------- */

static void tell_outcome(void *context, const struct stretch *s)
{
    struct listing *l = context;
    list(l, s, query_outcome(l->w->run->sim));
}

uint32_t sweep_borders(struct sweeper *w, struct sweep s, ns *values)
{
    struct listing l = {.w = w, .until = sweeper_work(w) + BORDER_WORK, .wanted = {NONE32, NONE16}};
    uint32_t n = 0;
    s.merges = s.orders = false;
    list_all(&l, &s, tell_outcome);
    for (uint32_t i = 1; i < l.n && n + 2 <= BORDERS_MAX; i++) {
        if (l.row[i].what == l.row[i - 1].what)
            continue;
        if (n == 0 || values[n - 1] != l.row[i - 1].most * l.grid)
            values[n++] = l.row[i - 1].most * l.grid;
        values[n++] = l.row[i].least * l.grid;
    }
    free(l.row);
    return n;
}

/* --- windows --------------------------------------------------------------------------------------------- */

static void tell_break(void *context, const struct stretch *s)
{
    struct listing *l = context;
    list(l, s, s->end == STRETCH_BROKE && s->culprit.invariant == l->wanted.invariant);
}

static bool has_value(const struct outcome *o, ns value)
{
    return value >= o->least && value <= o->most && (value - o->least) % o->step == 0;
}

/* Returns a stretch that contains the value and breaks the rule, or NULL. */
static const struct outcome *breaking(const struct listing *l, ns value)
{
    uint32_t low = 0, high = l->n;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (l->row[middle].least <= value)
            low = middle + 1;
        else
            high = middle;
    }
    while (low-- > 0)
        if (l->row[low].what && has_value(&l->row[low], value))
            return &l->row[low];
    return NULL;
}

/* Returns the farthest value in a direction (1 or -1) up to which all values break the rule. Stretches with a step
 * above 1 interleave, such as the even and the odd values. So `step` values in a row must break the rule before we
 * can jump to the nearest end of their stretches. */
static ns reach(const struct listing *l, ns from, int direction)
{
    for (ns inside = 1; inside > 0;) {
        ns end = direction > 0 ? NS_NEVER : -1, step = 1;
        for (inside = 0; inside < step; inside++) {
            const struct outcome *o = breaking(l, from + direction * (inside + 1));
            if (o == NULL)
                break;
            step = o->step > step ? o->step : step;
            end = direction > 0 ? (o->most < end ? o->most : end) : (o->least > end ? o->least : end);
        }
        from = inside == step ? end : from + direction * inside;
    }
    return from;
}

static struct size_window window_around(const struct listing *l, ns value)
{
    const struct outcome *chosen = NULL;
    for (const struct outcome *o = l->row; o < LIST_END(l); o++)
        if (o->what && (chosen == NULL || has_value(o, value / l->grid)))
            chosen = o;
    if (chosen == NULL)
        return (struct size_window){1, 0, l->whole};
    return (struct size_window){reach(l, chosen->least, -1) * l->grid, reach(l, chosen->least, 1) * l->grid, l->whole};
}

/* Where the whole range is too much work, it sweeps ever wider parts around the value, until the window fits. */
static void widen_window(struct listing *l, const struct sweep *whole, ns value, struct size_window *out)
{
    struct sweep s = *whole;
    for (ns span = NS_PER_S / 10; !out->exact && span < NS_MAX; span *= 4) {
        s.least = value - span > whole->least ? value - span : whole->least;
        s.most = value + span < whole->most ? value + span : whole->most;
        l->n = 0;
        list_all(l, &s, tell_break);
        struct size_window w = window_around(l, value);
        if (!l->whole)
            return;
        w.exact = (s.least == whole->least || w.least > s.least + l->grid) &&
                  (s.most == whole->most || w.most < s.most - l->grid);
        if (w.exact || out->least > value || out->most < value || w.most - w.least > out->most - out->least)
            *out = w;
    }
}

bool schedule_window(struct player *p, const struct schedule *schedule, uint32_t i, bool by_start, struct culprit c,
                     uint64_t work, struct size_window *out)
{
    struct sweeper w;
    struct listing l = {.w = &w, .until = work, .wanted = c};
    struct schedule swept = *schedule;
    struct sweep s = {.schedule = &swept, .swept = i, .by_start = by_start};
    ns value = by_start ? (ns)schedule->row[i].address : step_size(p->sp, schedule->row[i]);
    void *base = NULL;
    s.is_last = schedule->n == 1 && !space_outlasts_data(p->sp);
    s.skips_result = !(culprit_bit(c) & (RULES_OF_RESULTS | p->sp->excusable | EXCUSED_WANTED));
    *out = (struct size_window){1, 0, false};
    if (!step_bounds(p, schedule, i, by_start, &s.least, &s.most))
        return !p->failed;
    bool good = sweeper_begin(&w, p->sp);
    if (good) {
        run_begin(w.run, &(struct run_options){.plain = false});
        s.base = base = malloc(run_copy_size(w.run));
    }
    if (base != NULL) {
        run_copy(w.run, base);
        list_all(&l, &s, tell_break);
        *out = window_around(&l, value);
        l.until += work / 2;
        if (w.stop == SWEEP_GOES_ON && value >= s.least && value <= s.most)
            widen_window(&l, &s, value, out);
    }
    good = base != NULL && w.stop != SWEEP_NO_MEMORY;
    free(l.row);
    free(base);
    sweeper_end(&w);
    return good;
}

ns window_middle(struct size_window w, ns old)
{
    static const ns minute = 60 * NS_PER_S;
    static const ns units[] = {60 * minute, 10 * minute, minute, 10 * NS_PER_S, 5 * NS_PER_S};
    ns middle = w.least + (w.most - w.least) / 2, slack = (w.most - w.least) / 4, unit = NS_PER_S * 10;
    ASSERT(w.least <= w.most);
    for (size_t i = 0;; i++) {
        unit = i < sizeof units / sizeof *units ? units[i] : unit > NS_PER_S ? NS_PER_S : unit / 10;
        ns round = (middle + unit / 2) / unit * unit;
        if (old % unit == 0 && old >= middle - slack && old <= middle + slack)
            return old;
        if (round >= middle - slack && round <= middle + slack)
            return round;
    }
}
