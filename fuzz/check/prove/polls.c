/* SPDX-License-Identifier: MIT
 *
 * polls.c - switches the skipping of polls and rounds on and off, and replays its findings as written: see polls.h.
 *
 * For example, a sweep with skipped polls finds that a pause of 10s does harm. As written, the rival polls up to 100ms
 * later, so that pause may be too short. replay_as_written() then tries 9.9s, 10.1s, 10.2s, 9.95s, and so on.
 */
#include "fuzz/check/prove/polls.h"

#include "fuzz/check/base/row_of.h"
#include "fuzz/exhaust/first_rounds.h"

#define TIMERS_OF_SLOWNESS 5 /* one for a takeover, one for a round, and the rest to spare */
#define SHIFTS 256           /* the finest division of a period, when a finding is replayed */
#define PERIODS_LATER 4      /* a step comes at most so many periods later as written than with skipped polls */

/* --- around a sweep ----------------------------------------------------------------------------------------------- */

/* Whether the run without faults comes to a steady state, in which each loop and timer then has a full round. */
static bool calm_run_repeats(const struct space *sp)
{
    struct run *r = RUN_NEW(CASE_COMPILED(&sp->c), .reads.what = FOR_STATES);
    if (r == NULL)
        return false;
    run_begin(r, &(struct run_options){0});
    const bool repeats = find_first_rounds(r, sp->last_start).approximate != NS_NEVER;
    run_free(r);
    return repeats;
}

/* `slow db by D for T` has two sweeps. That of D plays all of T for each D, so T is shortened there. The sweep of T
 * stays as it is. */
static void shorten_slowness(struct row_search *search)
{
    struct space *sp = search->sp;
    struct skipped_rounds *skipped = &search->cell->search.reached.rounds;
    /* `patience` is the longest that a program keeps retrying. */
    const ns enough = time_sum(TIMERS_OF_SLOWNESS * sp->c.model.flow->longest, sp->c.model.flow->patience);
    for (uint32_t offer = 0; offer < n_fault_offers(sp); offer++) {
        struct fault_plan *fault = fault_of_offer(sp, offer);
        const bool sweeps_amount = fault->kind == FAULT_SLOW && fault->sized == SIZE_AMOUNT;
        const bool is_too_long = fault->duration > enough && fault->duration != NS_NEVER;
        if (!sweeps_amount || !is_too_long || row_of(sp, offer) != search->row)
            continue;
        /* From these two sums, approximation.c estimates the work that was saved. */
        skipped->tried_ms += (uint64_t)(enough / NS_PER_MS);
        skipped->all_ms += (uint64_t)(fault->duration / NS_PER_MS) + 1;
        fault->duration = enough;
    }
}

bool rounds_prepare(struct row_search *search)
{
    const struct space *sp = search->sp;
    if (!search->d->skips_rounds || !sp->ends_when_steady || sp->last_start == NS_NEVER)
        return false;
    const bool repeats = calm_run_repeats(sp);
    if (repeats)
        shorten_slowness(search);
    return repeats;
}

void skipping_begin(struct row_search *search, bool skips_rounds)
{
    struct search_reach *reached = &search->cell->search.reached;
    space_skip_polls(search->sp, search->d->skips_polls ? &reached->polls : NULL);
    search->sp->skipped_rounds = skips_rounds ? &reached->rounds : NULL;
}

static void stop_skipping(struct row_search *search)
{
    space_skip_polls(search->sp, NULL);
    search->sp->skipped_rounds = NULL;
}

/* Reservoir sampling, so that a narrow interval is as likely to be kept as a wide one. */
void keep_interval(struct row_search *search, const struct schedule *shortest)
{
    if (shortest->n != 1 || step_is_timing(search->sp, shortest->row[0]))
        return;
    const uint64_t n = search->n_intervals++, slot = n < INTERVALS_KEPT ? n : hash_mix(n) % (n + 1);
    if (slot < INTERVALS_KEPT)
        search->interval[slot] = shortest->row[0];
}

/* --- replaying a finding ------------------------------------------------------------------------------------------ */

static uint64_t replay_limit(const struct row_search *search)
{
    return search->player->steps_played + trial_work(search->d);
}

/* A real poll comes up to a period later. So the start or the length of fault i is shifted by whole periods, then by
 * halves, and so on. */
static struct counterexample replay_shifted(struct row_search *search, struct schedule schedule, uint32_t i,
                                            bool shifts_start)
{
    const struct step fault = schedule.row[i];
    const ns period = search->cell->search.reached.polls.period;
    const uint64_t most_work = replay_limit(search);
    for (int64_t parts = 1; parts <= SHIFTS; parts *= 2)
        for (int64_t n = -parts; n <= 2 * parts && search->player->steps_played < most_work; n++) {
            const bool was_tried = parts > 1 && n % 2 == 0;
            if (was_tried)
                continue;
            const ns shift = period * n / parts;
            schedule.row[i] = step_shifted(search->sp, fault, shifts_start ? shift : 0, shifts_start ? 0 : shift);
            const struct counterexample run = play_schedule(search, &schedule);
            if (run.found)
                return run;
        }
    return NO_COUNTEREXAMPLE;
}

/* When fault i strikes while polls are skipped. NS_NEVER: not known. */
static ns time_of_fault(struct row_search *search, bool skips_rounds, const struct schedule *schedule, uint32_t i)
{
    ns at = NS_NEVER;
    skipping_begin(search, skips_rounds);
    struct player *p = player_new(search->sp, 0);
    if (p != NULL) {
        p->note_points = true;
        if (player_play(p, schedule))
            at = step_time(p, schedule->row[i]);
    }
    player_free(p);
    stop_skipping(search);
    return at;
}

/* A fault such as "before the 3rd poll of w1" names its moment by a count. With skipped polls, the 3rd poll may come at
 * 10s, and as written at 300ms. So this tries the fault at each step of the run as written that is near the time
 * `at`. */
static struct counterexample replay_near(struct row_search *search, struct schedule schedule, uint32_t i, ns at)
{
    const struct space *sp = search->sp;
    const ns period = search->cell->search.reached.polls.period;
    const uint64_t most_work = replay_limit(search);
    const struct step fault = schedule.row[i];
    struct counterexample run = NO_COUNTEREXAMPLE;
    struct player *calm = at == NS_NEVER ? NULL : player_new(search->sp, 0);
    if (calm == NULL)
        return run;
    calm->note_points = true;
    const uint32_t n_points = player_play(calm, NULL) ? calm->n_points : 0;
    for (uint32_t n = 0; n < n_points && !run.found && search->player->steps_played < most_work; n++) {
        const struct passed *point = &calm->points[n];
        const bool is_near = point->at >= at - period && point->at <= at + PERIODS_LATER * period;
        if (!is_near || point->at > sp->last_start || !space_offers(sp, &point->p, fault.fault - sp->own))
            continue;
        for (ns longer = 0; longer <= 2 * period && !run.found; longer += period / 2 + 1) {
            schedule.row[i] = step_shifted(sp, (struct step){point->p.address, fault.fault, 0, fault.size}, 0, longer);
            run = play_schedule(search, &schedule);
        }
    }
    player_free(calm);
    return run;
}

/* Looks for a run with every poll, in which a fault like this one breaks a wanted rule. */
static struct counterexample replay_as_written(struct row_search *search, bool skips_rounds,
                                               const struct schedule *schedule, rule_set wanted)
{
    const uint32_t i = first_fault(search->sp, schedule);
    search->player->wanted = wanted;
    struct counterexample run = play_schedule(search, schedule);
    if (run.found || i == schedule->n)
        return run;
    run = replay_shifted(search, *schedule, i, false);
    if (!run.found)
        run = replay_near(search, *schedule, i, time_of_fault(search, skips_rounds, schedule, i));
    if (!run.found && step_is_dated(&schedule->row[i]))
        run = replay_shifted(search, *schedule, i, true);
    return run;
}

struct confirmed skipping_end(struct row_search *search, bool skips_rounds, struct explored swept)
{
    struct confirmed result = {.swept = swept};
    stop_skipping(search);
    if (!search->d->skips_polls || !swept.found)
        return result;
    const rule_set rule = culprit_bit(swept.culprit);
    const bool changes_verdict = (rule & (search->harms | WHOLE_WORK_WANTED)) != 0; /* harm, or half-done work */
    struct counterexample run = replay_as_written(search, skips_rounds, &swept.schedule, search->harms | rule);
    if (!run.found && changes_verdict) {
        /* `rest` is how the sweep ended apart from its finding. This value says that it did not finish. */
        result.swept.rest = EXPLORE_STEPS;
        result.lacks_replay = true;
    } else if (!run.found) {
        /* It found a split-brain that hurt no data. As written, the same fault may give a mere overlap. */
        run = replay_as_written(search, skips_rounds, &swept.schedule, search->lesser);
    }
    result.swept.found = run.found;
    result.swept.schedule = run.schedule;
    result.swept.culprit = run.culprit;
    return result;
}
