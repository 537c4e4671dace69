/* SPDX-License-Identifier: MIT
 *
 * start_times.c - tries every start time of each worker, in the run without faults. cell_search.h has the words.
 *
 * The arrivals (arrival.c) are a few starts that get every fault. Harm can also need one particular start, and no
 * fault:
 *
 *     w1 works for 40s under a lease of 30s. Only a w2 that asks between 30s and 40s gets the lock while w1 works.
 *
 * A start is one number, as the length of a pause is. So one sweep for each worker tries all of them exactly, up to the
 * space's `start_bound`. What the sweep finds has one of three outcomes:
 *
 *     harm among rivals (fuzz/schedules/order.h)     the cell's finding
 *     harm that is due to the order of the workers    an assumption: "SAFE, if"
 *     harm by the phase of a periodic node            the assumption of fuzz/schedules/phases.h
 */
#include <stdio.h>

#include "fuzz/check/cell_search.h"
#include "fuzz/safeguards/trial.h"
#include "fuzz/schedules/order.h"
#include "fuzz/schedules/phases.h"

struct start_search {
    struct cell_search *c;
    struct space *sp; /* its runs are long enough for the latest start */
    rule_set wanted;
    uint64_t work; /* that is left */
    struct explored x;
};

void note_assumed_start(struct search_reach *reached, const struct space *sp, struct step start, rule_set broken)
{
    char date[48];
    reached->broken_by_order |= broken;
    if (sp->c.confirmed >> DOUBT_TOGETHER & 1 || reached->assumed_start.broken != 0)
        return;
    (void)date_text(start.size, date, sizeof date);
    (void)snprintf(reached->assumed_start.line, sizeof reached->assumed_start.line, "start %s %s",
                   sp->c.sim.names->text[sp->c.sim.processes[offer_of(sp, start.fault)->victim].name], date);
    reached->assumed_start.broken = broken;
}

/* A sweep finds the first nanosecond of a harmful range. Returns the roundest later start that does the same. */
static struct step rounded(struct start_search *s, const struct schedule *found, rule_set broken)
{
    uint32_t i = 0;
    while (!step_moves_start(s->sp, found->row[i]))
        i++;
    struct schedule tried = *found;
    struct player *p = player_new(s->sp, broken);
    bool is_same = false;
    for (ns unit = NS_PER_S; p != NULL && unit > 1 && !is_same; unit /= 10) {
        tried.row[i].size = (found->row[i].size + unit - 1) / unit * unit;
        is_same = player_play(p, &tried) && (s->x.found ? p->found : p->is_due_to_order);
    }
    player_free(p);
    return is_same ? tried.row[i] : found->row[i];
}

static void sweep_starts(struct start_search *s, uint16_t process, ns least, ns most, rule_set wanted)
{
    const struct explore_options o = {.wanted = wanted,
                                      .lesser = wanted & WHOLE_WORK_WANTED,
                                      .memory = STATE_BYTES,
                                      .work = s->work + 1,
                                      .start = start_step(s->sp, process, most),
                                      .least_start = least};
    explore(s->sp, &o, &s->x);
    s->work -= s->x.work < s->work ? s->x.work : s->work;
    s->c->cell.harmless_runs += s->x.harmless;
}

/* Returns whether a start in this range does harm among rivals. The first harm that is due to the order ends a run, so
 * the sweep is repeated for the other rules. */
static bool harms_rivals(struct start_search *s, uint16_t process, ns least, ns most)
{
    struct check_cell *cell = &s->c->cell;
    for (rule_set wanted = s->wanted; least <= most && wanted != 0; wanted &= ~s->x.by_order.rules) {
        sweep_starts(s, process, least, most, wanted);
        if (s->x.found)
            return true;
        if (s->x.rest == EXPLORE_STOPPED || s->x.rest == EXPLORE_NO_MEMORY)
            cell_give_up(cell, s->x.rest == EXPLORE_STOPPED ? OPEN_BY_STOP : OPEN_BY_MEMORY);
        else if (s->x.rest != EXPLORE_COMPLETE || s->x.not_compared + s->x.too_short > 0)
            cell->search.reached.open_starts |= process_bit(process);
        if (s->x.by_order.rules == 0)
            break;
        note_assumed_start(&cell->search.reached, s->sp, rounded(s, &s->x.by_order.schedule, s->x.by_order.first),
                           s->x.by_order.first);
    }
    return false;
}

/* Whether the phases of a periodic node are free of harm, so that its later starts say something new. The file may
 * have fixed its phase, or confirmed a common start. */
static bool phases_are_harmless(struct start_search *s, uint16_t process, ns period)
{
    const ns written = written_start(&s->sp->c.sim, process);
    if (s->sp->c.confirmed >> DOUBT_TOGETHER & 1)
        return false;
    sweep_starts(s, process, written + LAG_MAX + 1, written + LAG_MAX + period, s->wanted);
    const bool does_harm = s->x.found || s->x.by_order.rules != 0;
    if (does_harm && !(s->sp->c.fixed_starts & process_bit(process)))
        s->c->cell.search.reached.needs_common_start = true;
    else if (!does_harm && s->x.rest != EXPLORE_COMPLETE)
        s->c->cell.search.reached.open_starts |= process_bit(process);
    return !does_harm;
}

/* Whether an earlier worker's sweep stands for this one's. Messages, random numbers, the retries of a majority election
 * and replicas all go by the order of the nodes, also if these are alike. */
static bool is_covered_by_earlier_worker(const struct space *sp, uint16_t process)
{
    const struct model_plan *p = &sp->c.model;
    bool goes_by_order = p->has_node_steps || p->n_drawers > 0 || p->n_replicas > 0;
    for (uint32_t i = 0; i < p->n_locks; i++)
        goes_by_order |= p->locks[i].kind == LOCK_QUORUM;
    return sp->role[process] != process && !goes_by_order;
}

static bool worker_harms_rivals(struct start_search *s, const struct space *written, uint16_t process)
{
    const ns start = written_start(&written->c.sim, process), period = period_among_periodic(&written->c, process);
    if (written->role[process] == NONE16 || is_covered_by_earlier_worker(written, process) ||
        keeps_stated_start(&written->c, process) || (period > 0 && !phases_are_harmless(s, process, period)))
        return false;
    return harms_rivals(s, process, start + LAG_MAX + 1 + period, time_sum(start, written->start_bound)) ||
           (period == 0 && harms_rivals(s, process, 1, start - 1));
}

bool find_harmful_start(struct cell_search *c, struct space *written, struct arrival *out)
{
    struct timed t;
    struct start_search s = {.c = c, .work = c->d->o->work / SHARE_STARTS};
    const enum space_problem problem = timed_open_for_starts(&t, c->d, written);
    bool found = false;
    c->cell.design.start_bound = written->start_bound;
    if (problem != SPACE_OK)
        c->cell.search.reached.open_starts = UINT64_MAX;
    if (problem == SPACE_OK) {
        s.sp = t.sp;
        s.wanted = design_harms(c->d, s.sp->whole) | (design_lesser(c->d, s.sp->whole) & WHOLE_WORK_WANTED);
        s.wanted = space_judged_rules(s.sp, s.wanted & ~RULE_BIT(INV_LINEARIZABLE));
        search_prepare(s.sp, s.wanted & ~WHOLE_WORK_WANTED, &c->cell.search.reached.excused);
        s.sp->passes_over_order = true;
    }
    for (uint16_t i = 0; s.sp != NULL && i < (uint16_t)written->c.sim.n_processes && c->cell.kind < CELL_UNDECIDED;
         i++) {
        if (!worker_harms_rivals(&s, written, i))
            continue;
        const bool is_harm = s.x.culprit.invariant != INV_WHOLE_WORK;
        *out = arrival_at(written, i, rounded(&s, &s.x.schedule, culprit_bit(s.x.culprit)).size);
        found = true;
        s.wanted &= ~WHOLE_WORK_WANTED;
        if (is_harm)
            break;
    }
    if (s.sp != NULL) {
        s.sp->passes_over_order = false;
        space_note_excuses_in(s.sp, NULL);
        c->cell.search.asked |= trial_asked(c->d->bare, s.sp);
    }
    timed_close(&t, written);
    return found;
}
