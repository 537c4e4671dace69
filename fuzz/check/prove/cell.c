/* SPDX-License-Identifier: MIT
 *
 * cell.c - goes through the timings of one cell: see cell.h.
 *
 * Each timing goes through search_timing(). That calls row.h, and keeps the worse of its result and c->cell.
 */
#include "fuzz/check/prove/cell.h"

#include <stdlib.h>

#include "fuzz/check/base/replay.h"
#include "fuzz/check/hunt/example_end.h"
#include "fuzz/check/hunt/samples.h"
#include "fuzz/check/prove/approximation.h"
#include "fuzz/check/prove/counters.h"
#include "fuzz/check/prove/row.h"
#include "fuzz/check/prove/set_up.h"
#include "fuzz/check/prove/start_times.h"
#include "fuzz/check/prove/witness.h"
#include "fuzz/safeguards/trial.h"
#include "fuzz/schedules/phases.h"

/* --- plain runs ---------------------------------------------------------------------------------------------- */

/* The worst of the runs that the file has for this design. */
static struct check_cell replay_own_faults(const struct design *d)
{
    struct check_cell worst = {.kind = CELL_ABSENT};
    for (uint32_t i = 0; i < scenario_cases(d->written); i++) {
        struct check_cell cell = {.own_faults = true, .own_case = i};
        if (!(d->cases >> i & 1))
            continue;
        judge_cell(d, &cell);
        reached_join(&worst.search.reached, &cell.search.reached);
        cell.search.reached = worst.search.reached;
        if (cell.faults > 0 && cell_is_worse(&cell, &worst))
            worst = cell;
    }
    return worst;
}

static bool ends_deadlocked(const struct design *d, const struct check_cell *cell)
{
    struct cell_run run = design_replay(d, cell);
    const bool is_deadlocked = run.r != NULL && run.r->result.n_deadlocked > 0;
    cell_run_free(&run);
    return is_deadlocked;
}

/* A design that is too large to search can still break in its plain run. Then the undecided cell gets that harm. */
static void try_plain_run(const struct design *d, struct check_cell *cell)
{
    struct check_cell plain = *cell;
    judge_cell(d, &plain);
    if (plain.kind == CELL_UNDECIDED && plain.n_lines == 0) {
        /* Renewals can keep a deadlocked run going for ever, and only a run that ends has a result. */
        cell_add_line(&plain, "until 1h");
        plain.n_timing = plain.n_lines;
        if (ends_deadlocked(d, &plain))
            judge_cell(d, &plain);
    }
    if (plain.kind == CELL_HARM)
        *cell = plain;
}

/* --- one timing ---------------------------------------------------------------------------------------------- */

static enum open_because why_no_space(enum space_problem problem)
{
    switch (problem) {
    case SPACE_TOO_MUCH: return OPEN_BY_SIZE;
    case SPACE_ENDLESS: return OPEN_BY_ENDLESS;
    case SPACE_NOTHING: return OPEN_BY_NOTHING;
    default: return OPEN_BY_MEMORY;
    }
}

static void give_up_on_space(const struct design *d, struct check_cell *cell, enum space_problem problem)
{
    cell->stop = (struct cell_stop){0};
    if (problem == SPACE_ENDLESS) { /* a replay shows which limit it reaches */
        struct cell_run run = design_replay(d, cell);
        cell->stop.limits = run.r == NULL ? 0 : run_stop(run.r);
        cell_run_free(&run);
    }
    cell_give_up(cell, why_no_space(problem));
}

static void search_timing_with(struct cell_search *c, struct space *written, const struct timing *timing,
                               void (*search)(struct cell_search *, struct space *, struct check_cell *))
{
    struct timed_space timed;
    const enum space_problem problem = take_timing(c, written, timing, &timed);
    struct check_cell *found = &timed.lines;
    c->cell.search.asked |= trial_asked(c->d->bare, written);
    if (problem == SPACE_OK)
        search(c, timed.sp, found);
    else
        give_up_on_space(c->d, found, problem);
    if (c->row == ROW_NONE && found->kind == CELL_UNDECIDED)
        try_plain_run(c->d, found);
    if (!c->ended)
        choose_end(c->d, found);
    /* A `may` line can name a step that does not happen with other start times. Such a timing has no runs to judge. */
    const bool has_no_faults = found->kind == CELL_UNDECIDED && found->why == OPEN_BY_NOTHING;
    if (timing_is_written(timing) || !has_no_faults)
        take_worse(&c->cell, *found);
    timed_close(&timed, written);
}

static void search_timing(struct cell_search *c, struct space *written, const struct timing *timing)
{
    search_timing_with(c, written, timing, search_row);
}

/* Searches with at most this work, which the budget does not count. Returns the work that it took. */
static uint64_t search_timing_outside_budget(struct cell_search *c, struct space *written, const struct timing *timing,
                                             uint64_t most_work)
{
    const uint64_t work_before = c->work;
    c->fixed_work = most_work;
    search_timing(c, written, timing);
    c->fixed_work = 0;
    const uint64_t work = c->work - work_before;
    c->work = work_before;
    return work;
}

/* Takes back the result of a timing that is not needed for a verdict. The gates that it has asked for still count. */
static void undo_timing(struct cell_search *c, const struct check_cell *before)
{
    const uint32_t asked = c->cell.search.asked;
    c->cell = *before;
    c->cell.search.asked = asked;
}

static bool is_harmless_so_far(const struct cell_search *c) { return !c->ended && cell_is_harmless(c->cell.kind); }

/* --- longer faults ------------------------------------------------------------------------------------------- */

/* Returns the space for all further timings. If a counter needs longer faults, that is a new one, and `written` is
 * freed. */
static struct space *search_longer_faults(struct cell_search *c, struct space *written)
{
    const struct design *d = c->d;
    const struct check_cell found = c->cell;
    const bool ends_too_soon = found.kind == CELL_UNDECIDED && found.why == OPEN_BY_END;
    /* Only a fault that never ends has done harm. To report just that would suggest that each fault that ends is safe,
     * although a longer one may exhaust a counter. */
    const bool has_only_endless_harm = found.kind == CELL_HARM && found.lengths.for_good && found.lengths.all.most == 0;
    const bool may_gain = cell_is_harmless(found.kind) || ends_too_soon || has_only_endless_harm;
    const bool may_have_counter = found.search.reached.counts;
    if (c->ended || !may_gain || !may_have_counter)
        return written;

    /* The length that a fault needs. 0: the faults are long enough already. NS_NEVER: no such length was found. */
    const ns patience = counters_patience(written, c->row);
    c->cell.search.asked |= trial_asked(d->bare, written);
    if (patience == NS_NEVER && !has_only_endless_harm)
        cell_give_up(&c->cell, OPEN_BY_COUNTER);
    if (patience == 0 || patience == NS_NEVER)
        return written;
    struct space *longer = NULL;
    const enum space_problem problem = open_written(d, c->row, patience, &longer);
    if (problem != SPACE_OK && !has_only_endless_harm)
        give_up_on_space(d, &c->cell, problem);
    if (problem != SPACE_OK)
        return written;

    space_free(written);
    c->set_up = NULL;
    const struct check_cell with_short_faults = c->cell;
    /* The next search covers all that the first one did. */
    c->cell.kind = CELL_ABSENT;
    c->cell.search.record = (struct search_record){0};
    c->task = TASK_LONG;
    search_timing(c, longer, &WRITTEN_TIMING);
    if (has_only_endless_harm && c->cell.kind != CELL_HARM)
        c->cell = with_short_faults;
    return longer;
}

/* --- start times --------------------------------------------------------------------------------------------- */

static rule_set sampled_harms(const struct design *d, const struct space *sp)
{
    return space_judged_rules(sp, design_harms(d, sp->whole) & ~RULE_BIT(INV_LINEARIZABLE));
}

/* Without a fault, every start is tried, and with one a sample. A start that seems to do harm is then searched as a
 * timing, which gives the cell its example. */
static void search_starts(struct cell_search *c, struct space *written)
{
    struct search_reach *reached = &c->cell.search.reached;
    /* With this mishap, a run may have missed a moment at which a condition on the time changes. The design is then
     * undecided anyway, and each event costs as much as a thousand. */
    if (!is_harmless_so_far(c) || reached->mishaps & MISHAP_TOO_MANY_TURNS)
        return;
    struct timing suspect = WRITTEN_TIMING;
    if (c->row == ROW_NONE) {
        suspect = find_harmful_start(c->d, written, &c->cell);
    } else {
        const struct step start = sample_starts(c->d, c->row, written, sampled_harms(c->d, written), &c->cell);
        if (start.size > 0)
            suspect = timing_with_start(written, offer_of(written, start.fault)->victim, start.size);
    }
    if (timing_is_written(&suspect))
        return;
    (void)search_timing_outside_budget(c, written, &suspect, c->d->o->work / SHARE_UNSAFE);
    /* The sweep of starts ended at that finding. If it does not repeat, the later starts are still open. */
    const bool has_repeated = c->cell.kind >= CELL_HALF_DONE || reached->assumed_start.broken != 0;
    if (c->row == ROW_NONE && !has_repeated)
        reached->open_starts |= process_bit(suspect.start[0].process);
}

/* --- ties ---------------------------------------------------------------------------------------------------- */

/* `ties` are those that the sweep of this timing has met. Its visited states cannot be reused. */
static void search_ties(struct cell_search *c, struct space *written, const struct timing *timing,
                        const struct ties *ties)
{
    const uint64_t work_before = c->work;
    /* No search reorders threads that tie for a variable of their node, so the cell notes those nodes as `unordered`.
     * A pause makes threads tie too, but the sweep tries each order in which they resume. */
    if (c->row == ROW_NONE)
        c->cell.search.reached.unordered |= ties->among_threads;
    if (ties->n == 0)
        return;
    c->ties = *ties;
    search_timing_with(c, written, timing, search_row_with_other_ties);
    c->work = work_before;
}

/* --- phases -------------------------------------------------------------------------------------------------- */

struct searched_phase {
    bool counts; /* false: it was undecided, or harmful without a fault, and the cell has kept its verdict */
    uint64_t work;
};

static struct searched_phase search_phase(struct cell_search *c, struct space *written, struct step phase,
                                          uint64_t most_work)
{
    const struct check_cell before = c->cell;
    const struct timing timing = {
        .n = 1, .start = {{offer_of(written, phase.fault)->victim, phase.size}}, .delay = phase.size, .is_phase = true};
    const uint64_t work = search_timing_outside_budget(c, written, &timing, most_work);
    const bool needs_no_fault = c->cell.kind == CELL_HARM && c->cell.faults == 0;
    const bool counts = c->cell.kind != CELL_UNDECIDED && !needs_no_fault;
    if (!counts)
        undo_timing(c, &before);
    if (needs_no_fault) /* the file may mean that its nodes start together, so that becomes an assumption */
        c->cell.search.reached.needs_common_start = true;
    return (struct searched_phase){counts, work};
}

/* Tries each phase without a fault, and then samples phases with one. Returns a phase that seems to do harm with a
 * fault; its size is 0 if there is none. */
static struct step find_suspect_phase(struct cell_search *c, struct space *written)
{
    const rule_set harms = sampled_harms(c->d, written);
    struct step suspect = {0};
    space_count_only_harm(written, harms);
    written->settling = SETTLES_FINDINGS; /* a run with a finding is played on, to see whether it repairs that */
    /* This sets `broken_by_phase` if some phase breaks a rule without any fault. */
    const bool had_memory = phases_try_alone(written, harms);
    if (!had_memory)
        cell_give_up(&c->cell, OPEN_BY_MEMORY);
    if (written->broken_by_phase == 0)
        suspect = sample_phases(c->d, c->row, written, harms, &c->cell);
    written->settling = SETTLES_NOTHING;
    c->cell.search.reached.needs_common_start |= written->broken_by_phase != 0;
    return suspect;
}

/* Each phase costs about as much as the file's timing did, which is `work_each`. */
static void search_phases(struct cell_search *c, struct space *written, uint64_t work_each)
{
    if (!space_has_phases(written) || !is_harmless_so_far(c))
        return;
    struct phase_gaps phases;
    phases_in_gaps(written, &phases);
    bool has_left_some_out = phases.has_more;
    const struct step suspect = find_suspect_phase(c, written);
    if (suspect.size > 0)
        has_left_some_out |= !search_phase(c, written, suspect, c->d->o->work / SHARE_UNSAFE).counts;

    uint64_t work_left = c->d->o->work / SHARE_PHASES;
    uint32_t n_done = 0;
    while (n_done < phases.n && work_each < work_left && written->broken_by_phase == 0 && is_harmless_so_far(c)) {
        const struct searched_phase searched = search_phase(c, written, phases.start[n_done], work_left);
        if (!searched.counts)
            break;
        work_left = work_minus(work_left, searched.work);
        n_done++;
    }
    has_left_some_out |= n_done < phases.n;
    c->cell.search.reached.skips_phases = has_left_some_out && is_harmless_so_far(c);
}

/* --- slow replicas ------------------------------------------------------------------------------------------- */

/* The links between replicas matter in a failover. Each timing of them would cost as much as the whole proof. */
static void search_slow_replicas(struct cell_search *c, struct space *written)
{
    struct timing slow[TIMINGS_MAX];
    if (c->row != ROW_NONE && !row_needs_replicas(c->row))
        return;
    const uint32_t n = find_slow_replicas(&written->c.model, slow);
    for (uint32_t i = 0; i < n && is_harmless_so_far(c); i++) {
        const struct check_cell before = c->cell;
        (void)search_timing_outside_budget(c, written, &slow[i], c->d->work / SHARE_DETAILS);
        if (c->cell.kind == CELL_UNDECIDED && c->cell.why == OPEN_BY_WORK) {
            undo_timing(c, &before);
            c->cell.search.has_open_links = true;
        }
    }
}

/* --- all timings --------------------------------------------------------------------------------------------- */

static void search_other_timings(struct cell_search *c, struct space *written)
{
    /* Index 0 is the file's own timing, which has had its sweep. */
    struct timing timings[1 + TIMINGS_MAX] = {{0}};
    struct ties ties[1 + TIMINGS_MAX] = {c->ties};
    const uint64_t work_of_written_timing = c->work;
    c->task = TASK_OTHER_TIMINGS;
    if (!is_harmless_so_far(c))
        return;
    const bool goes_on = cell_waits_for(c, TASK_OTHER_TIMINGS, 0, &(struct check_cell){0});
    if (!goes_on)
        return;
    const uint32_t n_others = take_other_timings(c, written, timings + 1);
    if (n_others == NONE32) {
        cell_give_up(&c->cell, OPEN_BY_MEMORY);
        return;
    }
    for (uint32_t i = 1; i <= n_others && is_harmless_so_far(c); i++) {
        (void)ties_begin(&c->ties, written);
        search_timing(c, written, &timings[i]);
        ties[i] = c->ties;
    }
    search_starts(c, written);
    c->work_for_ties = c->d->work / (is_second_search(c->d) ? SHARE_POLL_TIES : SHARE_TIES);
    for (uint32_t i = 0; i <= n_others && is_harmless_so_far(c); i++)
        search_ties(c, written, &timings[i], &ties[i]);
    search_phases(c, written, work_of_written_timing);
    search_slow_replicas(c, written);
    if (c->row == ROW_NONE && is_harmless_so_far(c))
        check_vacuity(c->d, written, timings, 1 + n_others, &c->cell);
    c->cell.search.asked |= trial_asked(c->d->bare, written);
}

static void search_all_timings(struct cell_search *c)
{
    struct space *written = NULL;
    const enum space_problem problem = take_written(c, &written);
    if (problem != SPACE_OK) {
        give_up_on_space(c->d, &c->cell, problem);
        if (c->row == ROW_NONE)
            try_plain_run(c->d, &c->cell);
        space_free(written);
        return;
    }
    c->cell.design.compared = c->row == ROW_NONE && result_scope(written->c.judge)->compares;
    c->cell.design.has_permits = has_semaphore(&written->c.model);
    (void)ties_begin(&c->ties, written);
    if (row_is_takeover(c->row)) /* such a row only measures, and gives no verdict */
        search_row(c, written, &c->cell);
    else
        search_timing(c, written, &WRITTEN_TIMING);
    if (row_is_single(c->row)) {
        written = search_longer_faults(c, written);
        search_other_timings(c, written);
    }
    space_free(written);
}

void search_cell(struct cell_search *c)
{
    ASSERT(c->cell.kind == CELL_ABSENT && c->task == TASK_LIKELY);
    if (is_second_search(c->d) && design_may_reduce(c->d)) /* without memory, the search stays exact */
        c->reduction = calloc(1, sizeof *c->reduction);
    if (c->row == ROW_OWN_FAULTS)
        c->cell = replay_own_faults(c->d);
    else
        search_all_timings(c);
    cell_report_end(c);
    free(c->reduction);
}
