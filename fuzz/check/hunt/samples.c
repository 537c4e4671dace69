/* SPDX-License-Identifier: MIT
 *
 * samples.c - draws random faults, and plays them until one does harm or the work runs out: see samples.h.
 *
 * A single fault is drawn as a pair: one of the row's faults, and one decision point of the run without faults.
 *
 * Words (fuzz/schedules/space.h has more):
 *     offer           one fault or choice of timing that a search may use. Offer i is sp->faults[sp->own + i]. They are
 *                     sorted: faults first, phases from sp->first_phase on, and late starts from sp->first_late on
 *     decision point  a place in a run at which a fault can strike, such as just before a write
 *     phase           a later start of a periodic node, within its period
 *     harm by order   harm that stays when a late worker and its rivals for a lock or job all start equally late. The
 *                     file may mean its order, as with a report that reads a total at 10s, so that is no finding
 *     second search   one that skips idle polls or repeated situations of a loop, and so is not exact
 *     work            a cost in simulated events. d->o->work / SHARE_X is the part of the budget that X gets
 */
#include "fuzz/check/hunt/samples.h"

#include <stdio.h>

#include "fuzz/check/base/row_of.h"
#include "fuzz/check/hunt/example.h"
#include "fuzz/schedules/menu.h"
#include "fuzz/schedules/sample.h"
#include "fuzz/search/search.h"
#include "sim/base/shortcut.h"

#define SAMPLES 2000
#define SAMPLES_OF_POLLS 600 /* fewer in a second search, because most rows then need samples */
#define SAMPLES_OF_START 16  /* faults that are tried with each start time */
#define SAMPLES_OF_TIES 400
#define SAMPLED_FAULTS 3
#define DRAWS_PER_SAMPLE 64 /* attempts to draw a fault and a point; most pairs do not fit */
#define DRAWS_MAX ((uint64_t)DRAWS_PER_SAMPLE * SAMPLES)
#define HALVINGS_MAX 12 /* so the shortest lengths that are drawn often are about a 2000th of the longest */

/* A sample has found harm that is due to the order of the workers (fuzz/schedules/order.h). That is no finding, so it
 * becomes an assumption of the answer. Returns false if memory ran out. */
static bool note_harm_by_order(struct search_reach *reached, struct player *p, struct schedule s,
                               struct culprit culprit)
{
    char *text = reached->assumed_start.line;
    struct found_lines lines;
    reached->broken_by_order |= reported_rule_bit(culprit);
    const bool file_confirms_order = p->sp->c.confirmed >> DOUBT_TOGETHER & 1;
    const bool has_example = reached->assumed_start.broken != 0;
    if (file_confirms_order || has_example)
        return true;
    const bool has_lines = found_lines(p, &s, &lines);
    for (size_t i = 0, n = 0; i < lines.n && n < CELL_LINE_BYTES; i++)
        n += (size_t)snprintf(text + n, CELL_LINE_BYTES - n, "%s%s", i > 0 ? "; " : "", lines.line[i]);
    found_free(&lines);
    reached->assumed_start.broken = reported_rule_bit(culprit);
    reached->assumed_start.has_fault = schedule_faults(p->sp, &s) > 0;
    return has_lines;
}

/* --- several faults ---------------------------------------------------------------------------------------------- */

static struct counterexample without_needless_faults(struct row_search *search, struct counterexample run)
{
    search->player->wanted = culprit_bit(run.culprit);
    for (uint32_t i = run.schedule.n; i-- > 0;) {
        struct schedule fewer = run.schedule;
        schedule_remove(&fewer, i);
        const struct counterexample without = play_schedule(search, &fewer);
        if (without.found)
            run = (struct counterexample){true, fewer, without.culprit};
    }
    return run;
}

/* Whether the last run came to its end and got a verdict. Only such a run may be counted as harmless. */
static bool was_judged(const struct player *p) { return p->whole && p->run->result.kind != RESULT_NOT_COMPARED; }

struct several_faults {
    struct doubt_watch *watch;
    uint64_t runs;             /* a sample may draw fewer faults, or some that never strike, and does not count then */
    struct discovery by_order; /* the first sample whose harm was due to the order. schedule.n is 0: there was none */
};

static void watch_several(void *context, const struct player *p)
{
    struct several_faults *seen = context;
    (void)watch_for_doubts(seen->watch, &p->made);
    seen->runs += was_judged(p) && schedule_faults(p->sp, &p->made) > 1;
    if (p->is_due_to_order && seen->by_order.schedule.n == 0)
        seen->by_order = (struct discovery){.schedule = p->made, .culprit = p->culprit};
}

void sample_several_faults(struct row_search *search)
{
    struct space *sp = search->sp;
    struct check_cell *cell = search->cell;
    struct several_faults seen = {.watch = &search->watch};
    const bool has_faults = sp->first_late > 0;
    cell->kind = has_faults ? CELL_NOT_TRIED : CELL_ABSENT;
    if (!has_faults || sp->at_most < 2)
        return;
    sp->at_most = sp->at_most < SAMPLED_FAULTS ? sp->at_most : SAMPLED_FAULTS;
    sp->draws_starts = sp->passes_over_order = true;
    /* The arms are the strategies of the fuzzer: the usual ones, except that for single faults. */
    const struct search_options o = {.seed = 1,
                                     .schedules = SAMPLES,
                                     .arms = PORTFOLIO & ~(1U << ARM_SINGLE),
                                     .workers = 1,
                                     .wanted = search->harms,
                                     .played = watch_several,
                                     .context = &seen,
                                     .narrow = true};
    struct search *fuzzer = search_new(sp, &o);
    enum round_end end = fuzzer == NULL ? ROUND_NO_MEMORY : ROUND_MORE;
    while (end == ROUND_MORE && fuzzer->steps < search->d->o->work / SHARE_DETAILS)
        end = search_round(fuzzer);
    if (seen.by_order.schedule.n > 0 &&
        !note_harm_by_order(&cell->search.reached, search->player, seen.by_order.schedule, seen.by_order.culprit))
        end = ROUND_NO_MEMORY;

    const struct result_scope *scope = result_scope(sp->c.judge);
    cell->sample.played = 0;
    if (end == ROUND_FOUND) {
        const struct counterexample found = {true, fuzzer->finding.schedule, fuzzer->finding.culprit};
        const struct counterexample smaller = without_needless_faults(search, found);
        take_finding(search, &smaller);
    } else if (end != ROUND_MORE && end != ROUND_BUDGET && end != ROUND_DONE) {
        cell_give_up(cell, end == ROUND_INTERRUPTED ? OPEN_BY_STOP : OPEN_BY_MEMORY);
    } else if (scope->has_places && !scope->compares) {
        cell_give_up(cell, why_not_compared(sp));
    } else if (seen.runs > 0) {
        cell->kind = CELL_NO_HARM_SEEN;
        cell->sample.played = seen.runs;
    }
    search_free(fuzzer);
}

/* --- drawing one fault of a row ---------------------------------------------------------------------------------- */

struct fault_sampler {
    const struct space *sp;
    struct check_cell *cell;
    struct player *calm; /* it keeps the decision points of the run without faults; NULL: no memory */
    uint32_t n_points;   /* the first so many of those are drawn */
    uint32_t n_offers;
    uint16_t offer[OFFERS_MAX];
    uint64_t random_state;
};

/* `only` has a bit for each offer that may be drawn; NULL: all of the row. The caller frees `calm`. */
static struct fault_sampler sampler_new(struct space *sp, enum row row, const uint64_t *only, struct check_cell *cell)
{
    struct fault_sampler sampler = {.sp = sp, .cell = cell, .calm = player_new(sp, 0), .random_state = row};
    for (uint32_t offer = 0; offer < n_fault_offers(sp); offer++) {
        const bool is_allowed = only == NULL || only[offer / 64] >> offer % 64 & 1;
        const bool stands_for_all_sizes = sp->offers[offer].last; /* the others are fixed sizes of such an offer */
        if (is_allowed && stands_for_all_sizes && row_of(sp, offer) == row)
            sampler.offer[sampler.n_offers++] = (uint16_t)offer;
    }
    if (sampler.calm != NULL)
        sampler.calm->note_points = true;
    return sampler;
}

static uint64_t draw_below(struct fault_sampler *sampler, uint64_t n)
{
    ASSERT(n > 0);
    sampler->random_state = hash_step(sampler->random_state, n);
    return hash_mix(sampler->random_state) % n;
}

/* Half of the lengths are spread evenly, and half over the orders of magnitude. */
static ns draw_length(struct fault_sampler *sampler, ns most)
{
    const struct lengths untried = sampler->cell->lengths.untried;
    if (untried.most > 0 && untried.least < most)
        most = untried.least;
    const uint64_t halvings = draw_below(sampler, 2) == 0 ? 0 : draw_below(sampler, HALVINGS_MAX);
    const ns length = (ns)draw_below(sampler, (uint64_t)(most >> halvings) + 1) / NS_PER_MS * NS_PER_MS;
    return length > 0 ? length : most;
}

/* False: the fault that was drawn cannot strike at the point that was drawn. */
static bool draw_fault(struct fault_sampler *sampler, struct step *out)
{
    const struct space *sp = sampler->sp;
    const uint32_t offer = sampler->offer[draw_below(sampler, sampler->n_offers)];
    const struct choice_point *point = &sampler->calm->points[draw_below(sampler, sampler->n_points)].p;
    *out = (struct step){.address = point->address, .fault = sp->own + offer};
    if (sp->offers[offer].swept && sp->offers[offer].most > 0)
        out->size = draw_length(sampler, sp->offers[offer].most);
    return space_offers(sp, point, offer);
}

/* Draws a fault near a border that the sweep found with polls skipped. The true border is within a period or two. */
static bool draw_near_interval(struct fault_sampler *sampler, const struct row_search *search, struct step *out)
{
    const ns period = search->cell->search.reached.polls.period;
    const uint64_t kept = search->n_intervals < INTERVALS_KEPT ? search->n_intervals : INTERVALS_KEPT;
    const struct step border = search->interval[draw_below(sampler, kept)];
    const ns later = (ns)draw_below(sampler, (uint64_t)period + 1);
    const ns longer = (ns)draw_below(sampler, 2 * (uint64_t)period + 1) - period / 2;
    *out = step_shifted(search->sp, border, later, longer);
    return step_is_dated(out) || player_point(sampler->calm, out->address) != NULL;
}

/* --- one row ----------------------------------------------------------------------------------------------------- */

static struct counterexample play_faults(struct fault_sampler *sampler, struct row_search *search)
{
    const struct design *d = search->d;
    struct player *p = search->player;
    uint64_t *played = &search->cell->sample.played;
    const uint64_t most_work = p->steps_played +
                               d->o->work / (is_second_search(d) ? SHARE_POLL_SAMPLES : SHARE_SAMPLES);
    const uint64_t most_runs = is_second_search(d) ? SAMPLES_OF_POLLS : SAMPLES;
    p->wanted = search->harms;
    for (uint64_t i = 0; i < DRAWS_MAX && *played < most_runs && p->steps_played < most_work; i++) {
        struct schedule schedule = {.n = 1};
        bool fits = false;
        if (search->n_intervals > 0 && *played % 2 == 1)
            fits = draw_near_interval(sampler, search, &schedule.row[0]);
        if (!fits)
            fits = draw_fault(sampler, &schedule.row[0]);
        if (!fits)
            continue;
        if (!player_play(p, &schedule))
            break;
        if (p->found)
            return (struct counterexample){true, p->made, p->culprit};
        *played += was_judged(p);
    }
    return NO_COUNTEREXAMPLE;
}

static struct counterexample play_ties(struct fault_sampler *sampler, struct row_search *search)
{
    struct player *p = search->player;
    const uint64_t most_work = p->steps_played + search->d->o->work / SHARE_TIE_SAMPLES;
    p->wanted = search->harms;
    for (uint64_t i = 0, played = 0; i < DRAWS_MAX && played < SAMPLES_OF_TIES && p->steps_played < most_work; i++) {
        struct schedule schedule = {.n = search->row != ROW_NONE};
        if (schedule.n > 0 && !draw_fault(sampler, &schedule.row[0]))
            continue;
        /* This seed makes some messages of the next run a few nanoseconds late. 0 would turn that off. */
        p->late_messages = sample_hash(sampler->random_state, played++) | 1;
        if (!player_play(p, &schedule))
            break;
        if (p->found)
            return without_needless_faults(search, (struct counterexample){true, p->made, p->culprit});
    }
    return NO_COUNTEREXAMPLE;
}

static struct counterexample sample_with(struct row_search *search,
                                         struct counterexample (*play)(struct fault_sampler *, struct row_search *))
{
    struct fault_sampler sampler = sampler_new(search->sp, search->row, search->offers, search->cell);
    struct player *calm = sampler.calm;
    struct counterexample harm = NO_COUNTEREXAMPLE;
    if (calm == NULL)
        return harm;
    (void)player_play(calm, NULL);
    while (sampler.n_points < calm->n_points && calm->points[sampler.n_points].at <= search->sp->last_start)
        sampler.n_points++;
    if (sampler.n_points > 0 && (sampler.n_offers > 0 || search->row == ROW_NONE))
        harm = play(&sampler, search);
    player_free(calm);
    return harm;
}

struct counterexample sample_faults(struct row_search *search)
{
    ASSERT(search->row != ROW_NONE);
    return sample_with(search, play_faults);
}

struct counterexample sample_ties(struct row_search *search) { return sample_with(search, play_ties); }

/* --- phases and late starts -------------------------------------------------------------------------------------- */

/* Returns the ith start to try among these offers. Multiples of the golden ratio (0.618) are spread evenly, however few
 * are used. Its size is 0 if that node cannot be late. */
static struct step nth_start(const struct space *sp, struct ids offers, uint32_t i)
{
    const uint32_t offer = offers.first + i % offers.n;
    const ns least = offer >= sp->first_late ? written_start(&sp->c.sim, sp->offers[offer].victim) : 0;
    const ns span = sp->offers[offer].most - least, thousandths = (ns)(i / offers.n + 1) * 618 % 1000;
    const ns delay = round_near(span / 1000 * thousandths, span / 400);
    return (struct step){.fault = sp->own + offer, .at = STEP_DATED, .size = delay > 0 ? least + delay : 0};
}

static bool breaks_with_start(struct fault_sampler *sampler, struct player *p, struct step start)
{
    const struct schedule alone = {.n = 1, .row = {start}};
    if (start.size == 0 || !player_play(sampler->calm, &alone) || sampler->calm->n_points == 0)
        return false;
    sampler->n_points = sampler->calm->n_points;
    for (uint32_t i = 0, played = 0; i < DRAWS_PER_SAMPLE * SAMPLES_OF_START && played < SAMPLES_OF_START; i++) {
        struct schedule schedule = alone;
        struct step fault;
        if (!draw_fault(sampler, &fault))
            continue;
        (void)schedule_put(&schedule, fault);
        played++;
        const bool was_played = player_play(p, &schedule);
        if (was_played && p->found)
            return true;
        if (p->is_due_to_order && !note_harm_by_order(&sampler->cell->search.reached, p, p->made, p->culprit))
            cell_give_up(sampler->cell, OPEN_BY_MEMORY);
    }
    return false;
}

static struct step first_harmful_start(struct fault_sampler *sampler, struct player *p, struct ids offers,
                                       uint64_t work)
{
    for (uint32_t i = 0; i < SAMPLES / SAMPLES_OF_START && p->steps_played < work; i++) {
        const struct step start = nth_start(sampler->sp, offers, i);
        const bool is_harmful_start = breaks_with_start(sampler, p, start);
        if (is_harmful_start)
            return start;
    }
    return (struct step){0};
}

static struct step sample_among(enum row row, struct space *sp, rule_set harms, struct check_cell *cell,
                                struct ids offers, uint64_t work)
{
    struct fault_sampler sampler = sampler_new(sp, row, NULL, cell);
    struct player *p = player_new(sp, harms);
    struct step start = {0};
    if (p == NULL || sampler.calm == NULL)
        cell_give_up(cell, OPEN_BY_MEMORY);
    else if (sampler.n_offers > 0 && shortcut_is_on(SWITCH_SAMPLES))
        start = first_harmful_start(&sampler, p, offers, work);
    player_free(p);
    player_free(sampler.calm);
    return start;
}

struct step sample_phases(const struct design *d, enum row row, struct space *sp, rule_set harms,
                          struct check_cell *cell)
{
    const struct ids offers = {sp->first_phase, sp->first_late - sp->first_phase};
    return sample_among(row, sp, harms, cell, offers, d->o->work / SHARE_PHASES);
}

struct step sample_starts(const struct design *d, enum row row, struct space *sp, rule_set harms,
                          struct check_cell *cell)
{
    const struct ids offers = {sp->first_late, late_message_offer(sp) - sp->first_late};
    struct step start = {0};
    /* A finding counts only if it does harm, is still there when the run has settled, and is not due to the order. */
    space_count_only_harm(sp, harms);
    sp->settling = SETTLES_FINDINGS;
    sp->passes_over_order = true;
    if (offers.n > 1)
        start = sample_among(row, sp, harms, cell, offers, d->o->work / SHARE_START_SAMPLES);
    sp->passes_over_order = false;
    sp->settling = SETTLES_NOTHING;
    return start;
}
