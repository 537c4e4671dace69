/* SPDX-License-Identifier: MIT
 *
 * start_times.c - sweeps the start time of each worker, and sorts what that finds: see start_times.h.
 */
#include "fuzz/check/prove/start_times.h"

#include <stdlib.h>

#include "fuzz/check/base/row_search.h"
#include "fuzz/check/prove/approximation.h"
#include "fuzz/check/prove/reached.h"
#include "fuzz/check/prove/row.h"
#include "fuzz/check/prove/timed_space.h"
#include "fuzz/exhaust/explore.h"
#include "fuzz/exhaust/reduction.h"
#include "fuzz/safeguards/trial.h"
#include "fuzz/schedules/order.h"
#include "fuzz/schedules/phases.h"

struct start_search {
    struct check_cell *cell;
    struct space *sp; /* its runs are long enough for the latest start */
    rule_set wanted;  /* the rules that are looked for: harm, and half-done work (WHOLE_WORK_WANTED) */
    uint64_t work_left;
    uint64_t work_for_reduction; /* what the sweeps get anew if the exact ones run out of work; 0: they stay exact */
    struct reduction *reduction; /* from then on; else NULL */
};

/* Called when the exact sweeps have used up their work, as when each round of a loop gives a rival a new start. The
 * reduced search tries each situation once, so the answer is no proof. False: the sweeps stay exact. */
static bool begin_to_reduce(struct start_search *search)
{
    if (!CAN_REDUCE || search->work_for_reduction == 0 || search->reduction != NULL)
        return false;
    search->reduction = calloc(1, sizeof *search->reduction);
    if (search->reduction == NULL)
        return false;
    search->reduction->is_on = search->cell->search.reached.is_reduced = true;
    search->work_left = search->work_for_reduction;
    return true;
}

/* Tries each start of the worker from `least` to `most`. The sweep ends at harm, but goes on past half-done work. In
 * its result, `rest` says how it ended apart from a finding, and `by_order` has the harm that is due to the order. */
static struct explored sweep_starts(struct start_search *search, uint16_t process, ns least, ns most, rule_set wanted)
{
    struct explore_options o = {.wanted = wanted,
                                .lesser = wanted & WHOLE_WORK_WANTED,
                                .memory = STATE_BYTES,
                                .start = start_step(search->sp, process, most),
                                .least_start = least};
    struct explored swept;
    do {
        o.work = search->work_left + 1; /* 0 would mean no limit */
        o.reduction = search->reduction;
        explore(search->sp, &o, &swept);
        search->work_left = work_minus(search->work_left, swept.work);
        search->cell->harmless_runs += swept.harmless;
    } while (!swept.found && swept.rest == EXPLORE_STEPS && begin_to_reduce(search));
    return swept;
}

/* A sweep finds the first nanosecond of a harmful range. Returns the roundest later start that does the same. */
static struct step rounded_start(struct space *sp, const struct schedule *found, rule_set broken, bool is_due_to_order)
{
    uint32_t i = 0;
    while (!step_moves_start(sp, found->row[i]))
        i++;
    ASSERT(i < found->n);
    struct schedule tried = *found;
    struct player *p = player_new(sp, broken);
    bool is_same = false;
    for (ns unit = NS_PER_S; p != NULL && unit > 1 && !is_same; unit /= 10) {
        tried.row[i].size = (found->row[i].size + unit - 1) / unit * unit;
        const bool was_played = player_play(p, &tried);
        is_same = was_played && (is_due_to_order ? p->is_due_to_order : p->found);
    }
    player_free(p);
    return is_same ? tried.row[i] : found->row[i];
}

static bool has_left_starts_open(const struct explored *swept)
{
    return swept->rest != EXPLORE_COMPLETE || swept->not_compared + swept->too_short > 0;
}

static bool is_harm(const struct counterexample *run) { return run->found && run->culprit.invariant != INV_WHOLE_WORK; }

static void note_if_unfinished(struct check_cell *cell, uint16_t process, const struct explored *swept)
{
    if (swept->rest == EXPLORE_STOPPED)
        cell_give_up(cell, OPEN_BY_STOP);
    else if (swept->rest == EXPLORE_NO_MEMORY)
        cell_give_up(cell, OPEN_BY_MEMORY);
    else if (has_left_starts_open(swept))
        cell->search.reached.open_starts |= process_bit(process);
}

/* Looks for a start in this range that does harm among rivals. The first harm that is due to the order ends a run, so
 * the sweep is repeated for the other rules. */
static struct counterexample search_range(struct start_search *search, uint16_t process, ns least, ns most)
{
    for (rule_set wanted = search->wanted; least <= most && wanted != 0;) {
        const struct explored swept = sweep_starts(search, process, least, most, wanted);
        const struct counterexample run = counterexample_of(&swept);
        if (!is_harm(&run))
            note_if_unfinished(search->cell, process, &swept);
        if (run.found) {
            search->wanted &= ~WHOLE_WORK_WANTED; /* from now on, only harm would be worse */
            return run;
        }
        if (swept.by_order.rules == 0)
            break;
        const struct step start = rounded_start(search->sp, &swept.by_order.schedule, swept.by_order.first, true);
        note_assumed_start(&search->cell->search.reached, search->sp, start, swept.by_order.first);
        wanted &= ~swept.by_order.rules;
    }
    return NO_COUNTEREXAMPLE;
}

/* Sweeps the starts of a periodic node within its first period. Returns whether they are free of harm, so that its
 * later starts say something new. The file may have fixed its phase, or confirmed a common start. */
static bool search_first_period(struct start_search *search, uint16_t process, ns period)
{
    const struct compiled *c = &search->sp->c;
    struct search_reach *reached = &search->cell->search.reached;
    const ns written = written_start(&c->sim, process);
    const bool confirms_starts = c->confirmed >> DOUBT_TOGETHER & 1; /* `ignore rule any-start-time` */
    if (confirms_starts)
        return false;
    const struct explored swept = sweep_starts(search, process, written + LAG_MAX + 1, written + LAG_MAX + period,
                                               search->wanted);
    const bool does_harm = swept.found || swept.by_order.rules != 0;
    const bool has_start_line = (c->fixed_starts & process_bit(process)) != 0;
    if (does_harm && !has_start_line)
        reached->needs_common_start = true;
    else if (!does_harm && has_left_starts_open(&swept))
        reached->open_starts |= process_bit(process);
    return !does_harm;
}

/* Sweeps the later starts of the worker, and then the earlier ones unless it is periodic. Starts up to LAG_MAX
 * nanoseconds after the written one only decide ties, which have a search of their own. */
static struct counterexample search_worker(struct start_search *search, const struct space *written, uint16_t process)
{
    const ns start = written_start(&written->c.sim, process), period = period_among_periodic(&written->c, process);
    if (!start_needs_sweep(written, process))
        return NO_COUNTEREXAMPLE;
    if (period > 0) {
        const bool is_harmless = search_first_period(search, process, period);
        if (!is_harmless)
            return NO_COUNTEREXAMPLE;
    }
    const struct counterexample later = search_range(search, process, start + LAG_MAX + 1 + period,
                                                     time_sum(start, written->start_bound));
    if (is_harm(&later) || period > 0)
        return later;
    const struct counterexample earlier = search_range(search, process, 1, start - 1);
    return earlier.found ? earlier : later;
}

static struct timing search_workers(struct start_search *search, const struct space *written)
{
    struct timing worst = WRITTEN_TIMING;
    for (uint16_t process = 0; process < (uint16_t)written->c.sim.n_processes; process++) {
        if (search->cell->kind >= CELL_UNDECIDED)
            break;
        const struct counterexample run = search_worker(search, written, process);
        if (!run.found)
            continue;
        const struct step start = rounded_start(search->sp, &run.schedule, culprit_bit(run.culprit), false);
        worst = timing_with_start(written, process, start.size);
        if (is_harm(&run))
            break;
    }
    return worst;
}

/* A second search proves nothing, unless the file has confirmed its approximation. So it may soon be reduced. */
static uint64_t work_for_exact_sweeps(const struct design *d)
{
    const bool is_confirmed = d->c->confirmed & (DOUBT_BIT(DOUBT_POLLS) | DOUBT_BIT(DOUBT_ROUNDS));
    const bool may_prove = !is_second_search(d) || is_confirmed;
    return d->o->work / (may_prove || !design_may_reduce(d) ? SHARE_STARTS : SHARE_TRIAL);
}

struct timing find_harmful_start(const struct design *d, struct space *written, struct check_cell *cell)
{
    struct timed_space timed;
    struct timing worst = WRITTEN_TIMING;
    const enum space_problem problem = timed_open_for_starts(&timed, d, written);
    cell->design.start_bound = written->start_bound;
    if (problem == SPACE_OK) {
        struct space *sp = timed.sp;
        const rule_set rules = design_harms(d, sp->whole) | (design_lesser(d, sp->whole) & WHOLE_WORK_WANTED);
        struct start_search search = {.cell = cell,
                                      .sp = sp,
                                      .wanted = space_judged_rules(sp, rules & ~RULE_BIT(INV_LINEARIZABLE)),
                                      .work_left = work_for_exact_sweeps(d)};
        search.work_for_reduction = design_may_reduce(d) ? d->o->work / SHARE_STARTS : 0;
        search_prepare(sp, search.wanted & ~WHOLE_WORK_WANTED, &cell->search.reached.excused);
        sp->passes_over_order = true; /* harm that is due to the order goes to `by_order`, and is no finding */
        worst = search_workers(&search, written);
        free(search.reduction);
        sp->passes_over_order = false;
        space_note_excuses_in(sp, NULL);
        cell->search.asked |= trial_asked(d->bare, sp);
    } else {
        cell->search.reached.open_starts = UINT64_MAX;
    }
    timed_close(&timed, written);
    return worst;
}
