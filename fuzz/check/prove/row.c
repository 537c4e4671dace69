/* SPDX-License-Identifier: MIT
 *
 * row.c - the sweep of one row with one timing, and what may be concluded from it: see row.h.
 *
 * search_single_faults() goes through these steps, and stops at the first harm:
 *
 *  1. a few likely faults (hunt/likely.h);
 *  2. the sweep, with iterative deepening on the length of the fault. Whenever it has used its work, more_work() waits
 *     for a greater allowance;
 *  3. if the sweep has left runs out: fixed lengths and samples, which may find harm in those, but prove nothing.
 *
 * Without harm, conclude() says from the sweep's result whether the cell is harmless or undecided.
 */
#include "fuzz/check/prove/row.h"

#include <stdio.h>
#include <stdlib.h>

#include "fuzz/check/base/row_of.h"
#include "fuzz/check/hunt/doubt_example.h"
#include "fuzz/check/hunt/example.h"
#include "fuzz/check/hunt/foreign_release.h"
#include "fuzz/check/hunt/likely.h"
#include "fuzz/check/hunt/samples.h"
#include "fuzz/check/measure/failover.h"
#include "fuzz/check/measure/lengths.h"
#include "fuzz/check/measure/lines.h"
#include "fuzz/check/measure/old_value.h"
#include "fuzz/check/measure/takeover.h"
#include "fuzz/check/prove/counters.h"
#include "fuzz/check/prove/polls.h"
#include "fuzz/check/prove/proof.h"
#include "fuzz/check/prove/reached.h"
#include "fuzz/safeguards/trial.h"
#include "model/program/summary.h"
#include "model/queries/steady.h"
#include "sim/base/shortcut.h"

#define LONG_SWEEP (UINT64_C(8) * SMALL_SEARCH_WORK) /* after so much work, a quick search for harm costs little more */
#define TRIALS_OF_LONG_SWEEP 8    /* a cell that has used so many times trial_work() gets its samples */
#define TRIALS_OF_LONG_ESTIMATE 4 /* and so does one that is estimated to need so many */
#define UNLIMITED_WORK (UINT64_MAX / 2)

struct row_sweep {
    struct row_search search;
    struct cell_search *of_cell;
    bool skips_rounds;               /* see rounds_prepare() */
    bool has_tried_fixed_lengths;    /* or needs not try them */
    uint64_t harmless_runs;          /* of the sweeps that have ended */
    const struct explored *progress; /* of the sweep under way */
    struct counterexample hunted;    /* harm that another search found while the sweep waited */
};

/* --- between two parts of a sweep ---------------------------------------------------------------------------- */

static void note_coverage(struct row_search *search)
{
    note_lines_run(search);
    reached_note(&search->sp->c, &search->cell->search.reached);
}

/* False: the search has ended. */
static bool wait_for(struct row_sweep *sweep, enum task task, uint64_t work_done)
{
    struct row_search *search = &sweep->search;
    search->cell->search.asked = trial_asked(search->d->bare, search->sp);
    note_coverage(search);
    return cell_waits_for(sweep->of_cell, task, work_done, search->cell);
}

/* A cell gets its samples once. The table of a fix needs them only where its sweeps are approximate. */
static struct counterexample sample_once(struct row_sweep *sweep)
{
    struct cell_search *c = sweep->of_cell;
    const bool needs_samples = c->row != ROW_NONE && (!c->d->quick || is_second_search(c->d));
    if (!needs_samples || c->has_samples || c->fixed_work > 0 || !shortcut_is_on(SWITCH_SAMPLES))
        return NO_COUNTEREXAMPLE;
    c->has_samples = true;
    return sample_faults(&sweep->search);
}

static bool may_not_finish(const struct row_sweep *sweep, uint64_t work_done)
{
    const uint64_t used = sweep->of_cell->work + work_done, trial = trial_work(sweep->search.d);
    const bool has_long_estimate = work_done > 0 && sweep->progress->needs > TRIALS_OF_LONG_ESTIMATE * trial;
    return used >= TRIALS_OF_LONG_SWEEP * trial || (used >= trial && has_long_estimate);
}

/* These searches are wasted on a safe cell, so they wait until its sweep turns out to be long. */
static struct counterexample hunt_if_long(struct row_sweep *sweep, uint64_t work_done)
{
    struct counterexample harm = NO_COUNTEREXAMPLE;
    if (!sweep->has_tried_fixed_lengths && work_done >= LONG_SWEEP) {
        sweep->has_tried_fixed_lengths = true;
        harm = search_fixed_lengths(&sweep->search, 0);
        /* A sweep comes to endless faults last, and the fixed lengths lack some, such as a thread that hangs. */
        if (!harm.found)
            harm = search_endless_faults(&sweep->search, SMALL_SEARCH_WORK);
    }
    if (!harm.found && !is_second_search(sweep->search.d) && may_not_finish(sweep, work_done))
        harm = sample_once(sweep);
    return harm;
}

/* Called before a sweep, and whenever it has used its work. Returns its new limit of work, or 0 to end it. */
static uint64_t more_work(void *context, uint64_t work_done)
{
    struct row_sweep *sweep = context;
    struct cell_search *c = sweep->of_cell;
    struct check_cell *cell = sweep->search.cell;
    if (c->fixed_work > 0)
        return work_done < c->fixed_work ? c->fixed_work : 0;
    const struct counterexample harm = hunt_if_long(sweep, work_done);
    if (harm.found) {
        sweep->hunted = harm;
        return 0;
    }
    if (work_done > 0) {
        cell->harmless_runs = sweep->harmless_runs + sweep->progress->harmless;
        c->needs = c->work + sweep->progress->needs;
    }
    const bool goes_on = wait_for(sweep, c->task, work_done);
    c->needs = 0;
    if (!goes_on)
        return 0;
    cell->search.reached.polls.ignores_times = is_reducing(c->reduction);
    const uint64_t allowed = c->allowed.work - c->work;
    return sweep->has_tried_fixed_lengths || allowed < LONG_SWEEP ? allowed : LONG_SWEEP;
}

/* --- the sweep ----------------------------------------------------------------------------------------------- */

static bool note_interval(void *context, const struct schedule *shortest)
{
    struct row_sweep *sweep = context;
    if (sweep->search.d->skips_polls)
        keep_interval(&sweep->search, shortest);
    return watch_for_doubts(&sweep->search.watch, shortest);
}

/* Sweeps the lengths up to `most`. 0 means all lengths, and also the faults that have no length. */
static struct confirmed sweep_up_to(struct row_sweep *sweep, ns most)
{
    struct row_search *search = &sweep->search;
    struct explored swept = {.end = EXPLORE_STEPS, .rest = EXPLORE_STEPS};
    sweep->progress = &swept;
    const uint64_t work = more_work(sweep, 0);
    const struct explore_options o = {.wanted = search->harms | search->lesser,
                                      .lesser = search->lesser,
                                      .most_size = most,
                                      .gap_from = search->cell->lengths.untried.least,
                                      .gap_to = search->cell->lengths.untried.most,
                                      .work = work,
                                      .ties = space_has_orders(search->sp) ? &sweep->of_cell->ties : NULL,
                                      .reduction = sweep->of_cell->reduction,
                                      .more_work = more_work,
                                      .after_run = note_interval,
                                      .context = sweep};
    skipping_begin(search, sweep->skips_rounds);
    if (work > 0)
        explore_row(search, o, &swept);
    sweep->progress = NULL;
    sweep->harmless_runs += swept.harmless;
    search->cell->harmless_runs = sweep->harmless_runs;
    return skipping_end(search, sweep->skips_rounds, swept);
}

static bool has_found_harm(const struct row_search *search, const struct explored *swept)
{
    return swept->found && culprit_bit(swept->culprit) & search->harms;
}

static bool has_judged_every_run(const struct explored *swept)
{
    return swept->rest == EXPLORE_COMPLETE && swept->not_compared == 0 && swept->too_short == 0;
}

/* Iterative deepening. Each step plays the beginnings of the shorter faults again, so it pays only for long ones.
 * Unless it has harm or was stopped, the result is that of the last step, which has all lengths. */
static struct confirmed sweep_all_lengths(struct row_sweep *sweep)
{
    struct cell_search *c = sweep->of_cell;
    struct cell_lengths *lengths = &sweep->search.cell->lengths;
    const bool has_untried = lengths->untried.most > 0;
    const bool deepens = c->task < TASK_OTHER_TIMINGS && !row_is_of_clocks(c->row);
    for (ns most = has_untried ? lengths->untried.least : SHORT_FAULTS; deepens && most <= lengths->bound / DEEPER;
         most *= DEEPER) {
        const struct confirmed step = sweep_up_to(sweep, most);
        const bool was_stopped = step.swept.rest == EXPLORE_STEPS || step.swept.rest == EXPLORE_STOPPED;
        if (has_found_harm(&sweep->search, &step.swept) || sweep->hunted.found || was_stopped)
            return step;
        if (!has_judged_every_run(&step.swept))
            break;
        lengths->harmless_up_to = most;
        c->task = TASK_LONG;
        if (has_untried)
            break;
    }
    return sweep_up_to(sweep, 0);
}

/* --- what follows from it ------------------------------------------------------------------------------------ */

static enum open_because why_unfinished(enum explore_end end)
{
    switch (end) {
    case EXPLORE_LIMITS: return OPEN_BY_LIMIT;
    case EXPLORE_UNDECIDED: return OPEN_BY_CURVE;
    case EXPLORE_STEPS: return OPEN_BY_WORK;
    case EXPLORE_MEMORY: return OPEN_BY_STATES;
    case EXPLORE_STOPPED: return OPEN_BY_STOP;
    default: return OPEN_BY_MEMORY;
    }
}

/* What the runs of this sweep ran into, so that an undecided cell can name it. */
static struct cell_stop stop_of(const struct row_search *search, const struct explored *swept)
{
    const struct space *sp = search->sp;
    struct cell_stop stop = {.limits = swept->stops, .curve = swept->undecided_line};
    struct found_lines lines = {0};
    if (swept->rest != EXPLORE_LIMITS)
        return stop;
    if (sp->c.sim.horizon != search->d->c->sim.horizon)
        stop.until = sp->c.sim.horizon;
    (void)found_lines(search->player, &swept->first_stop, &lines);
    for (uint32_t i = 0; i < lines.n; i++)
        if (search->row != ROW_NONE && row_of(sp, lines.made.row[i].fault - sp->own) == search->row)
            (void)snprintf(stop.fault, sizeof stop.fault, "%s", lines.line[i]);
    found_free(&lines);
    return stop;
}

/* Gives the cell its result, after searches that found no harm. */
static void conclude(struct row_search *search, const struct confirmed *result)
{
    const struct explored *swept = &result->swept;
    struct check_cell *cell = search->cell;
    ASSERT(cell->kind == CELL_UNDECIDED && !has_found_harm(search, swept));
    const uint64_t runs_with_one_fault = swept->per_bound[1];
    /* The `may` lines allow faults of this row, but the runs gave them no place to strike. */
    const bool has_struck_nothing = search->sp->c.n_mays > 0 && search->row != ROW_NONE && runs_with_one_fault == 0;
    cell->stop = stop_of(search, swept);
    if (result->lacks_replay)
        cell_give_up(cell, OPEN_BY_POLL);
    else if (swept->rest != EXPLORE_COMPLETE)
        cell_give_up(cell, why_unfinished(swept->rest));
    else if (swept->not_compared > 0)
        cell_give_up(cell, why_not_compared(search->sp));
    else if (swept->too_short > 0)
        cell_give_up(cell, OPEN_BY_END);
    else if (swept->found) /* a lesser finding, past which the sweep has gone on */
        take_example(search, counterexample_of(swept));
    else if (has_struck_nothing)
        cell_give_up(cell, OPEN_BY_NOTHING);
    else
        cell->kind = CELL_NO_HARM_SEEN;
    if (cell_is_harmless(cell->kind))
        cell->lengths.harmless_up_to = cell->lengths.untried.most > 0 ? cell->lengths.untried.least
                                                                      : cell->lengths.bound;
}

static bool wait_for_details(struct row_sweep *sweep)
{
    if (sweep->search.d->quick)
        return false;
    return wait_for(sweep, TASK_DETAILS, 0);
}

static void describe_harm(struct row_sweep *sweep, struct counterexample harm)
{
    struct row_search *search = &sweep->search;
    take_example(search, harm);
    search->cell->lengths.all = search->cell->lengths.window;
    const bool has_length = schedule_faults(search->sp, &harm.schedule) > 0 && search->cell->lengths.bound > 0;
    if (has_length && wait_for_details(sweep))
        measure_lengths(search, harm.schedule);
}

static bool has_left_runs_out(const struct row_sweep *sweep, const struct explored *swept)
{
    const bool is_approximate = approximations_of(&sweep->search.cell->search.reached) != 0;
    return swept->rest != EXPLORE_COMPLETE || is_approximate || is_reducing(sweep->of_cell->reduction);
}

/* The harm that the sweep has found, or else that a hunt finds in the runs that it has left out. */
static struct counterexample harm_after_sweep(struct row_sweep *sweep, const struct explored *swept)
{
    struct counterexample harm = sweep->hunted;
    if (harm.found)
        return harm;
    if (has_found_harm(&sweep->search, swept))
        return counterexample_of(swept);
    if (sweep->of_cell->ended || !has_left_runs_out(sweep, swept))
        return NO_COUNTEREXAMPLE;
    if (!sweep->has_tried_fixed_lengths)
        harm = search_fixed_lengths(&sweep->search, 0);
    if (!harm.found)
        harm = sample_once(sweep);
    return harm;
}

static void search_single_faults(struct row_sweep *sweep)
{
    struct row_search *search = &sweep->search;
    struct cell_search *c = sweep->of_cell;
    cell_give_up(search->cell, OPEN_BY_WORK);
    sweep->has_tried_fixed_lengths = is_second_search(search->d); /* the exact search has done that */
    if (c->task == TASK_LIKELY && !is_second_search(search->d)) {
        const struct quick_result likely = search_likely_faults(search);
        if (likely.harm.found) {
            describe_harm(sweep, likely.harm);
            return;
        }
        sweep->has_tried_fixed_lengths = likely.has_tried_fixed_lengths;
    }
    if (c->task == TASK_LIKELY)
        c->task = TASK_SWEEP;

    const struct confirmed result = sweep_all_lengths(sweep);
    const struct counterexample harm = harm_after_sweep(sweep, &result.swept);
    search->cell->search.record = record_of_sweep(&result.swept, harm.found);
    if (harm.found)
        describe_harm(sweep, harm);
    else
        conclude(search, &result);
}

/* The state of a node in C cannot be compared, so no sweep can cover it. */
static void sample_opaque_design(struct row_sweep *sweep)
{
    cell_give_up(sweep->search.cell, OPEN_BY_SERVED);
    const struct counterexample harm = sample_once(sweep);
    if (harm.found)
        take_finding(&sweep->search, &harm);
}

/* Ties that this cannot cover leave the cell harmless. They are noted in it, and the answer names them. */
static void search_other_ties(struct row_sweep *sweep)
{
    struct row_search *search = &sweep->search;
    struct cell_search *c = sweep->of_cell;
    struct check_cell *cell = search->cell;
    const struct explore_options o = {.faults = c->row == ROW_NONE ? 0 : 1,
                                      .wanted = search->harms | search->lesser,
                                      .lesser = search->lesser,
                                      .memory = STATE_BYTES,
                                      .work = c->work_for_ties,
                                      .only = search->offers,
                                      .skips_ranges = c->row != ROW_NONE,
                                      .reduction = c->reduction,
                                      .gap_from = cell->lengths.untried.least,
                                      .gap_to = cell->lengths.untried.most,
                                      .after_run = watch_for_doubts,
                                      .context = &search->watch};
    struct explored swept = {0};
    ASSERT(cell_is_harmless(c->cell.kind));
    skipping_begin(search, sweep->skips_rounds);
    const enum ties_end end = explore_ties(search->sp, &c->ties, o, &swept);
    const struct confirmed result = skipping_end(search, sweep->skips_rounds, swept);
    c->work_for_ties = work_minus(c->work_for_ties, swept.work);

    cell->kind = CELL_NO_HARM_SEEN;
    cell->lengths.harmless_up_to = cell->lengths.bound;
    cell->search.record.has_harm = has_found_harm(search, &result.swept);
    /* Not every order was covered if a search did not finish, or if one run has several ties. For that, all ties within
     * protocols count as one. */
    if (end == TIES_OPEN || c->ties.repeats_outside)
        cell->search.reached.unordered = ties_nodes(&c->ties, search->sp);
    if (result.lacks_replay) {
        cell_give_up(cell, OPEN_BY_POLL);
        return;
    }
    /* TIES_UNSHOWN: another order has a finding, but no schedule that could be printed shows it. */
    if (end == TIES_UNSHOWN || end == TIES_NO_MEMORY) {
        cell_give_up(cell, end == TIES_UNSHOWN ? OPEN_BY_TIE : OPEN_BY_MEMORY);
        return;
    }
    struct counterexample sampled = NO_COUNTEREXAMPLE;
    if (c->ties.repeats && !cell->search.record.has_harm) /* a tie that repeats can go another way each time */
        sampled = sample_ties(search);
    if (sampled.found) {
        take_finding(search, &sampled);
    } else if (result.swept.found) {
        take_example(search, counterexample_of(&result.swept));
        cell->lengths.all = cell->lengths.window;
    }
}

/* --- the faults of a row ------------------------------------------------------------------------------------- */

/* Fills search->offers, and what the cell says of them. Returns the kinds of fault that the row has. */
static kind_set choose_offers(struct row_search *search)
{
    const struct space *sp = search->sp;
    struct check_cell *cell = search->cell;
    kind_set kinds = 0;
    for (uint32_t i = 0; i < sp->n_offers; i++) {
        const struct offer *offer = &sp->offers[i];
        const enum row row = row_of(sp, i);
        /* Offers of ROW_NONE are choices of timing, which every row has. An offer with a stand-in is left to that one,
         * which has the same effect. */
        if (row == ROW_NONE || (row == search->row && explore_stand_in(sp, i) == i))
            offers_add(search->offers, i);
        if (row != search->row)
            continue;
        kinds |= KIND_BIT(offer->kind);
        const bool has_length = row != ROW_NONE && offer->swept && offer->last;
        if (has_length && offer->most > cell->lengths.bound)
            cell->lengths.bound = offer->most;
    }
    if (cell->lengths.bound < cell->lengths.untried.most)
        cell->lengths.untried = (struct lengths){0};
    cell->said = sp->said; /* the file restricts the faults, so it may have left some kinds out of this row */
    cell->only_kinds = sp->said && (row_kinds(search->row) & ~kinds) != 0 ? kinds : 0;
    return kinds;
}

static bool has_messages(const struct model_plan *p)
{
    return p->n_services + p->n_sends > 0 || p->native != NULL || plan_has_op(p, OP_PING);
}

/* The data of a replica without a store or table is not simulated, so its loss would do no harm. */
static bool has_replicas_without_data(const struct model_plan *p)
{
    for (uint32_t i = 0; i < p->n_replica_sets; i++)
        if (p->replica_sets[i].services == 1) /* the replica's own service, and no other */
            return true;
    return false;
}

static void fill_row_of_single_faults(struct row_sweep *sweep, bool varies_ties)
{
    struct row_search *search = &sweep->search;
    const struct compiled *c = &search->sp->c;
    const enum row row = search->row;
    const kind_set kinds = choose_offers(search);
    const bool hits_a_message = row >= ROW_LATE && row <= ROW_TWICE;
    if (hits_a_message && c->n_mays == 0 && !has_messages(&c->model))
        search->cell->kind = CELL_ABSENT;
    else if (kinds == 0 && row != ROW_NONE)
        search->cell->kind = empty_row_kind(c, row);
    else if (varies_ties)
        search_other_ties(sweep);
    else if (plan_is_opaque(&c->model))
        sample_opaque_design(sweep);
    else
        search_single_faults(sweep);
    if (row_needs_replicas(row) && cell_is_harmless(search->cell->kind) && has_replicas_without_data(&c->model))
        cell_give_up(search->cell, OPEN_BY_NO_DATA);
}

static void fill_cell(struct row_sweep *sweep, bool varies_ties)
{
    struct row_search *search = &sweep->search;
    const bool measures_failover = search->row >= ROW_WRITES_LOST; /* that row, and those of outages */
    if (measures_failover)
        measure_failover(search->d, search->sp, search->row, search->cell);
    else if (row_is_takeover(search->row))
        measure_takeover(search->sp, search->row, search->cell);
    else if (search->row != ROW_SEVERAL)
        fill_row_of_single_faults(sweep, varies_ties);
    else if (shortcut_is_on(SWITCH_SAMPLES))
        sample_several_faults(search);
    else
        search->cell->kind = CELL_ABSENT;
}

/* Further examples and figures for the reader. None of them changes the cell's verdict. */
static void add_details(struct row_sweep *sweep)
{
    struct row_search *search = &sweep->search;
    const bool is_shown = !search->d->quick && !sweep->of_cell->ended;
    const bool may_fail = is_shown && search->cell->kind > CELL_SAFE; /* it has a finding, or is undecided */
    if (may_fail && search->row == ROW_WORKER_PAUSES)
        find_old_value(search);
    if (may_fail && (search->row == ROW_WORKER_PAUSES || search->row == ROW_LATE)) /* these can delay a release */
        find_foreign_release(search);
    note_coverage(search);
    if (search->cell->kind != CELL_HARM)
        keep_doubt_examples(search);
    if (!is_shown || !search->d->o->lines)
        return;
    if (search->cell->kind != CELL_HARM || wait_for_details(sweep))
        measure_lines(search);
}

/* --- setting a search up ------------------------------------------------------------------------------------- */

/* Whether runs may end early, in a steady state (model/queries/steady.h). In that state the data is proved to be final,
 * but the locks have only been watched for a while. So all harm must be about data. A repeated token counts as a rule
 * about data, because it harms only through a write. */
static bool only_data_is_harm(const struct space *sp, rule_set harms)
{
    const rule_set of_data = usual_harms() | ERRORS_WANTED | RULES_OF_RESULTS | RULE_BIT(INV_TOKEN_ORDER) |
                             harms_only_with_same_token(sp->whole);
    /* From `fencepost 2` on, a lock that is held for ever is a failure. It does not prevent the early end. */
    const rule_set stuck_lock = sp->c.model.language >= 2 ? RULE_BIT(INV_NO_LOCK_FOREVER) : 0;
    return (harms & ~of_data & ~stuck_lock) == 0;
}

void search_prepare(struct space *sp, rule_set harms, struct excused *notes)
{
    sp->skips_history = !plan_is_opaque(&sp->c.model);
    space_count_only_harm(sp, harms);
    sp->ends_when_steady = only_data_is_harm(sp, harms) && steady_is_possible(&sp->c.model);
    space_note_excuses_in(sp, notes);
}

static void choose_rules(struct row_search *search, const struct check_cell *of_other_timings)
{
    const struct design *d = search->d;
    const struct space *sp = search->sp;
    const rule_set judged = space_judged_rules(sp, ~search->cell->unjudged);
    search->harms = design_harms(d, sp->whole) & judged;
    if (!plan_is_opaque(&sp->c.model)) /* this rule needs the whole trace, which a sweep does not keep */
        search->harms &= ~RULE_BIT(INV_LINEARIZABLE);
    search->lesser = design_lesser(d, sp->whole) & judged;
    if (d->quick)
        search->lesser &= WHOLE_WORK_WANTED;
    /* A lesser finding that another timing has shown need not be found again. */
    if (of_other_timings->kind == CELL_TWO_HOLDERS)
        search->lesser &= wanted_past_lesser(search->lesser, of_other_timings->rule_bit);
    else if (of_other_timings->kind == CELL_HALF_DONE)
        search->lesser = 0;
}

/* Lets the runs of the space note the steps that they execute, and how near their comparisons come. False: no
 * memory. */
static bool instrument(struct space *sp)
{
    const struct model_plan *plan = &sp->c.model;
    space_instrument(sp, calloc(ran_bytes(plan), 1), malloc((n_differences(plan) + 1) * sizeof *plan->differences),
                     NULL);
    if (plan->differences != NULL)
        differences_clear(plan);
    return plan->ran != NULL && plan->differences != NULL;
}

/* The doubts that the file leaves open, and that the other timings have no example of. */
static uint32_t doubts_to_watch(const struct cell_search *c)
{
    uint32_t doubts = 0;
    for (uint32_t i = 0; i < DOUBTS_OF_RUNS && !c->d->quick && c->row < ROW_OWN_FAULTS; i++)
        if (c->cell.search.reached.doubtful_run[i].n_lines == 0)
            doubts |= DOUBT_BIT(doubts_of_runs[i]);
    if (c->row == ROW_SEVERAL && !c->d->quick)
        return DOUBT_BIT(DOUBT_ENDING);
    return doubts & (~c->d->c->confirmed | DOUBT_BIT(DOUBT_ENDING));
}

static void search_in_space(struct cell_search *c, struct space *sp, struct check_cell *cell, bool varies_ties)
{
    const struct design *d = c->d;
    struct row_sweep sweep = {
        .search = {.d = d, .row = c->row, .sp = sp, .cell = cell, .work_left = UNLIMITED_WORK, .work_used = &c->work},
        .of_cell = c};
    struct row_search *search = &sweep.search;
    search->watch = (struct doubt_watch){&sp->c, &cell->search.reached.excused, .wanted = doubts_to_watch(c)};
    choose_rules(search, &c->cell);
    search_prepare(sp, search->harms, &cell->search.reached.excused);
    result_look_for_endings(sp->c.judge, d->quick                                      ? NO_ENDINGS
                                         : c->row == ROW_NONE || c->row == ROW_SEVERAL ? NEW_VALUES
                                                                                       : ALL_ENDINGS);
    const uint64_t events_for_endings = result_events_for_endings(sp->c.judge);
    sweep.skips_rounds = rounds_prepare(search);
    const bool is_instrumented = instrument(sp);
    search->player = is_instrumented ? player_new(sp, search->harms) : NULL;

    if (search->player == NULL) {
        cell_give_up(cell, OPEN_BY_MEMORY);
    } else {
        fill_cell(&sweep, varies_ties);
        add_details(&sweep);
    }

    cell->search.asked = trial_asked(d->bare, sp);
    c->work += result_events_for_endings(sp->c.judge) - events_for_endings;
    player_free(search->player);
    free(sp->c.model.ran);
    free(sp->c.model.differences);
    space_instrument(sp, NULL, NULL, NULL);
    result_look_for_endings(sp->c.judge, NO_ENDINGS);
    space_note_excuses_in(sp, NULL);
}

void search_row(struct cell_search *c, struct space *sp, struct check_cell *cell)
{
    search_in_space(c, sp, cell, false);
}

void search_row_with_other_ties(struct cell_search *c, struct space *sp, struct check_cell *cell)
{
    search_in_space(c, sp, cell, true);
}
