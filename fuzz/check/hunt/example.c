/* SPDX-License-Identifier: MIT
 *
 * example.c - rounds a counterexample, and prints its faults as lines: see example.h.
 */
#include "fuzz/check/hunt/example.h"

#include <stdio.h>
#include <string.h>

#include "fuzz/check/hunt/likely.h"
#include "fuzz/exhaust/windows.h"
#include "fuzz/schedules/skew.h"

#define EXAMPLE_SPAN (2 * NS_PER_S) /* an example is at most twice the shortest length, or this much longer */

/* --- a finding as lines -------------------------------------------------------------------------------------- */

/* Adds the `until` and `limit` lines without which the latest run of the player could not be replayed. */
static void add_bounds(struct check_cell *cell, struct player *player)
{
    struct finding bounds = {0};
    char text[CELL_LINE_BYTES], time[48];
    found_bounds(player, &bounds);
    if (bounds.until > 0 && player->sp->c.sim.horizon == NS_NEVER) {
        (void)date_text(bounds.until, time, sizeof time);
        (void)snprintf(text, sizeof text, "until %s", time + strlen("at "));
        cell_add_line(cell, text);
    }
    static const char *const limits[] = {"events", "records"}; /* both are raised to the same number */
    for (size_t i = 0; bounds.records > 0 && i < sizeof limits / sizeof *limits; i++) {
        (void)snprintf(text, sizeof text, "limit %s %u", limits[i], (unsigned)bounds.records);
        cell_add_line(cell, text);
    }
}

/* `slow X by D for T` has two numbers. Whether D is the one that the search varies. */
static bool varies_delay(const struct fault_plan *fault)
{
    return fault_table[fault->kind].sizes == SIZE_BOTH && fault->sized != SIZE_LENGTH;
}

/* Whether T in `slow X by D for T` is a multiple of D, so that D cannot change by itself. */
static bool length_follows_delay(const struct fault_plan *fault) { return fault->spans > 0; }

void cell_take_schedule(struct check_cell *cell, struct player *player, const struct schedule *schedule)
{
    const struct space *sp = player->sp;
    struct found_lines lines;
    player->wanted = 0;
    cell->faults = schedule_faults(sp, schedule);
    cell->n_lines = cell->n_timing;
    const bool has_lines = found_lines(player, schedule, &lines);
    if (!has_lines)
        cell_give_up(cell, OPEN_BY_MEMORY);
    cell->timers_first = cell->breaks_tie = cell->lengths.is_delay = false;
    cell->has_skew = schedule_has_skew(sp, schedule);
    for (uint32_t i = 0; i < lines.n; i++) {
        const struct fault_plan *fault = &sp->faults[lines.made.row[i].fault];
        cell_add_line(cell, lines.line[i]);
        cell->breaks_tie |= step_varies_order(sp, lines.made.row[i]);
        cell->timers_first |= fault->order == RESUME_TIMERS_FIRST;
        cell->lengths.is_delay |= varies_delay(fault);
    }
    found_free(&lines);
    add_bounds(cell, player);
}

void take_finding(struct row_search *search, const struct counterexample *run)
{
    struct check_cell *cell = search->cell;
    ASSERT(run->found);
    if (is_harmful(search, run))
        cell->kind = CELL_HARM;
    else
        cell->kind = run->culprit.invariant == INV_WHOLE_WORK ? CELL_HALF_DONE : CELL_TWO_HOLDERS;
    cell->rule_bit = reported_rule_bit(run->culprit);
    cell_take_schedule(cell, search->player, &run->schedule);
}

/* --- a round length ------------------------------------------------------------------------------------------ */

/* Removes the choices of timing that the finding does not need, such as an order after a pause. */
static void drop_needless_timing(const struct row_search *search, struct schedule *schedule)
{
    for (uint32_t i = schedule->n; i-- > 0;) {
        if (!step_is_timing(search->sp, schedule->row[i]))
            continue;
        struct schedule fewer = *schedule;
        schedule_remove(&fewer, i);
        const struct counterexample without = play_schedule(search, &fewer);
        if (without.found)
            *schedule = fewer;
    }
}

uint64_t window_work(const struct row_search *search)
{
    const bool has_long_runs = search->sp->c.model.n_replicas > 0 || search->d->polling == POLLING_OFTEN;
    return has_long_runs ? SMALL_SEARCH_WORK : 4 * SMALL_SEARCH_WORK;
}

static ns round_length_in(struct size_window window, ns found_length)
{
    const ns span = window.least > EXAMPLE_SPAN ? window.least : EXAMPLE_SPAN;
    if (window.most - window.least > span)
        window.most = window.least + span;
    return window_middle(window, found_length);
}

struct lengths round_into_window(struct row_search *search, struct counterexample *run)
{
    const struct space *sp = search->sp;
    search->player->wanted = culprit_bit(run->culprit);
    drop_needless_timing(search, &run->schedule);
    const struct counterexample replayed = play_schedule(search, &run->schedule);
    if (replayed.found)
        run->culprit = replayed.culprit;

    const uint32_t i = first_fault(sp, &run->schedule);
    if (i == run->schedule.n)
        return (struct lengths){0};
    struct step *fault = &run->schedule.row[i];
    const ns longest = offer_of(sp, fault->fault)->most;
    if (longest == 0 || step_size(sp, *fault) == NS_NEVER)
        return (struct lengths){0};
    struct size_window window = {.least = 1, .most = 0}; /* empty */
    const bool by_start = false;
    const bool has_window = schedule_window(search->player, &run->schedule, i, by_start, run->culprit,
                                            window_work(search), &window);
    if (!has_window || window.least > window.most)
        return (struct lengths){0};

    fault->size = round_length_in(window, step_size(sp, *fault));
    if (length_follows_delay(&sp->faults[fault->fault]))
        return (struct lengths){0};
    /* A row may go further than this kind of fault does. What a longer one would do is then unknown. */
    const bool is_cut_off = window.most >= longest && window.most < search->cell->lengths.bound;
    return (struct lengths){window.least, window.most, window.exact && !is_cut_off};
}

struct step *sized_step(const struct space *sp, struct schedule *schedule)
{
    const uint32_t i = first_fault(sp, schedule);
    if (i == schedule->n)
        return NULL;
    struct step *fault = &schedule->row[i];
    return offer_of(sp, fault->fault)->most > 0 && !length_follows_delay(&sp->faults[fault->fault]) ? fault : NULL;
}

/* --- the better example -------------------------------------------------------------------------------------- */

static struct lengths overlap_of(struct lengths a, struct lengths b)
{
    const struct lengths both = {a.least > b.least ? a.least : b.least, a.most < b.most ? a.most : b.most, false};
    return both.least <= both.most ? both : (struct lengths){0};
}

/* Replaces the cell's example by one whose final data is wrong too, if a quick search finds one. The cell reports
 * the first rule that the new run breaks, and its window has the lengths that both break it and leave wrong data. */
static void prefer_wrong_result(struct row_search *search)
{
    struct counterexample run = search_wrong_result(search);
    if (!run.found)
        return;
    const struct lengths with_wrong_result = round_into_window(search, &run);
    search->player->wanted = search->harms;
    const struct counterexample first_harm = play_schedule(search, &run.schedule);
    if (!first_harm.found)
        return;
    run.culprit = first_harm.culprit;
    struct counterexample scratch = run;
    search->cell->lengths.window = overlap_of(with_wrong_result, round_into_window(search, &scratch));
    take_finding(search, &run);
}

void take_example(struct row_search *search, struct counterexample run)
{
    const struct result_judge *judge = search->sp->c.judge;
    const bool compares_results = judge != NULL && result_scope(judge)->compares;
    /* Such a rule can break in a run whose result happens to be right. */
    const bool may_leave_right_result = (culprit_bit(run.culprit) & rules_excused_by(WITH_ONLY_RESULT)) != 0;
    search->cell->lengths.window = round_into_window(search, &run);
    /* An excused rule has broken without harm to the data. Beside the window, another rule may be excused first. */
    if (is_excused_rule(run.culprit))
        search->cell->lengths.window.exact = false;
    take_finding(search, &run);
    const bool has_right_result = compares_results && search->player->run->result.kind < RESULT_WRONG;
    if (is_harmful(search, &run) && may_leave_right_result && has_right_result && !search->d->quick)
        prefer_wrong_result(search);
}
