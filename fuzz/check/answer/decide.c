/* SPDX-License-Identifier: MIT
 *
 * decide.c - marks requirements as broken or as holding, and searches again for those that are open: see decide.h.
 */
#include "fuzz/check/answer/decide.h"

#include <stdlib.h>

#include "fuzz/check/answer/caveats.h"
#include "fuzz/check/answer/doubts.h"
#include "fuzz/check/answer/overdue.h"
#include "fuzz/check/answer/ranking.h"
#include "fuzz/check/answer/requirements.h"
#include "fuzz/check/answer/undone.h"
#include "fuzz/check/answer/unjudged.h"
#include "fuzz/check/answer/verdict.h"
#include "fuzz/check/base/replay.h"
#include "fuzz/check/prove/reached.h"
#include "fuzz/check/prove/table.h"
#include "fuzz/search/goal.h"
#include "fuzz/search/untried.h"
#include "model/program/summary.h"

/* A further divisor of the work of search_for_effects_and_jobs(), for a design that polls often. Its search could not
 * finish anyway, so it gets just enough work to try the likely faults (hunt/likely.h). */
#define SHARE_OF_LIKELY_FAULTS 16

/* --- when a requirement holds ------------------------------------------------------------------------------------ */

static bool lacks_takeover(enum gap gap)
{
    return gap == GAP_ONE_WORKER || gap == GAP_NO_TAKEOVER || gap == GAP_NO_FAILOVER;
}

static bool line_was_tested(const struct answer *a, uint32_t line) { return line_set_has(&a->reached.tested, line); }

uint32_t answer_untested_step(const struct answer *a, const struct model_plan *p, const struct requirement *r)
{
    uint32_t untested = 0;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++) {
        if (!(step_states(k) & r->wanted))
            continue;
        if (k->op == OP_DECIDE && line_was_tested(a, k->line))
            return 0;
        if (untested == 0 && !line_was_tested(a, k->line))
            untested = k->line;
    }
    return untested;
}

/* The rules for leaders can only break if two different nodes lead. If only one has led because the `may` lines allow
 * no fault that replaces it, it is enough that another node takes over in a separate run without the first. */
static bool lacks_second_leader(const struct design *d, const struct answer *a)
{
    if (d->c->model.leadership == 0)
        return false;
    return a->reached.leaders == 0 || (has_led_alone(a) && !d->cell[ROW_NONE].design.replaces_leader);
}

static bool stated_was_tested(const struct design *d, const struct answer *a, const struct requirement *r)
{
    const struct model_plan *p = &d->c->model;
    for (uint32_t i = 0; i < p->n_own_lines && r->topic == TOPIC_RULE; i++) {
        const struct own_line *own = &p->own_lines[i];
        const bool cannot_miss_deadline = own->line == d->cell[ROW_NONE].design.long_deadline;
        if (r->wanted >> own->rule & 1 && (!line_was_tested(a, own->line) || cannot_miss_deadline))
            return false;
    }
    if (r->wanted & plan_states(p))
        return answer_untested_step(a, p, r) == 0;
    return line_was_tested(a, r->line);
}

static bool was_tested(const struct design *d, const struct answer *a, const struct requirement *r)
{
    if (r->source == SOURCE_STATED)
        return stated_was_tested(d, a, r);
    if (r->source == SOURCE_IMPLIED)
        return !lacks_second_leader(d, a) && !lacks_takeover(design_gap(d));
    return true;
}

/* The mishaps that make a design undecided, whatever its cells say. */
static enum gap gap_of_mishaps(uint8_t mishaps)
{
    if (mishaps & MISHAP_TOO_MANY_TURNS)
        return GAP_TOO_MANY_TURNS;
    if (mishaps & MISHAP_ALIVE_FAILS)
        return GAP_ALIVE_FAILS;
    return mishaps & MISHAP_RACE ? GAP_RACE : GAP_NONE;
}

/* Whether the table of `searched` would show a violation of the rules that it looks for: every row is finished and has
 * no harm, no run was misjudged, and faults have reached every step. */
static bool is_conclusive(const struct design *searched, const struct answer *a)
{
    for (uint32_t row = 0; row <= ROW_SEVERAL; row++)
        if (searched->cell[row].kind == CELL_UNDECIDED || searched->cell[row].kind == CELL_HARM)
            return false;
    return gap_of_mishaps(a->reached.mishaps) == GAP_NONE && design_gap(searched) != GAP_AFTER_UNTIL &&
           searched->c != NULL && !is_too_large_to_partition(searched->c);
}

/* The only function that makes a requirement hold. It decides the open requirements of the rules `wanted`, if the table
 * of `searched` allows that. `d` is the design in which they must have been put to the test. */
static void settle(const struct design *d, const struct design *searched, struct answer *a, uint64_t wanted)
{
    if (!is_conclusive(searched, a))
        return;
    const enum requirement_state intact = unproved_rows(searched) != 0 ? REQUIREMENT_NOT_BROKEN : REQUIREMENT_HOLDS;
    for (struct requirement *r = a->requirements.row; r < LIST_END(&a->requirements); r++)
        if (r->state == REQUIREMENT_UNDECIDED && r->wanted & wanted)
            r->state = was_tested(d, a, r) ? intact : REQUIREMENT_NOT_TESTED;
}

/* --- when it is broken ------------------------------------------------------------------------------------------- */

/* Adds to the answer what the table of `searched` has reached, and marks the requirements that its examples break. The
 * examples are replayed in `replayed_in`. Returns true if a new requirement broke. */
static bool learn(struct answer *a, const struct design *searched, const struct design *replayed_in)
{
    bool any_new = false;
    for (uint32_t row = 0; row <= ROW_SEVERAL; row++) {
        struct search_reach reached = searched->cell[row].search.reached;
        /* A verdict and its doubts are about single faults, so only these facts are taken from runs with several. */
        if (row == ROW_SEVERAL)
            reached = (struct search_reach){.branches = reached.branches,
                                            .tested = reached.tested,
                                            .done = reached.done,
                                            .endings = reached.endings,
                                            .left_out = reached.left_out,
                                            .assumed_start = reached.assumed_start,
                                            .broken_by_order = reached.broken_by_order};
        if (row == ROW_SEVERAL)
            memset(reached.endings.skipped, 0, sizeof reached.endings.skipped);
        reached_join(&a->reached, &reached);
        if (searched->cell[row].kind != CELL_HARM && searched->cell[row].kind != CELL_HALF_DONE)
            continue;
        struct check_cell *kept = arena_alloc(&a->arena, sizeof *kept);
        if (a->arena.failed)
            return false;
        *kept = searched->cell[row];
        any_new |= mark_broken(a, replayed_in, row, kept);
    }
    return any_new;
}

static bool is_about_effects_or_jobs(const struct requirement *r)
{
    return r->topic == TOPIC_EFFECT || r->wanted & (UINT64_C(1) << INV_EFFECT_ONCE | UINT64_C(1) << INV_NO_LOST_JOB);
}

/* The open requirements that are stated, or else those about side effects and jobs. */
static struct narrowing open_requirements(const struct answer *a, bool stated)
{
    struct narrowing n = {0};
    for (const struct requirement *r = a->requirements.row; r < LIST_END(&a->requirements); r++)
        if (r->state == REQUIREMENT_UNDECIDED && (stated ? r->source == SOURCE_STATED : is_about_effects_or_jobs(r)))
            n.wanted |= r->wanted;
    for (const struct requirement *r = a->requirements.row; r < LIST_END(&a->requirements); r++) {
        if (r->topic == TOPIC_LINE && r->state == REQUIREMENT_BROKEN && r->wanted & n.wanted)
            line_set_put(&n.without_lines, r->line, true);
        /* Data and side effects share the bit of right-result, so wrong data would end a search for side effects. */
        if (r->topic == TOPIC_DATA && r->wanted & n.wanted && n.n_ignored < IGNORED_MAX)
            n.ignored[n.n_ignored++] = r->name;
    }
    return n;
}

/* Computes the table of a copy in which only these requirements count. The caller closes and frees it. NULL: there is
 * nothing to search for, the search is to stop, or the copy cannot be made. */
static struct design *search_narrowed(const struct design *d, const struct check_options *o, const struct narrowing *n)
{
    struct design *narrowed = n->wanted == 0 || !o->goes_on(o->context) ? NULL : malloc(sizeof *narrowed);
    if (narrowed == NULL)
        return NULL;
    if (!design_narrow(narrowed, d, o, n)) {
        design_close(narrowed);
        free(narrowed);
        return NULL;
    }
    check_table(narrowed, 1);
    return narrowed;
}

/* Each search ends at one more broken requirement, so this repeats until one finds none. */
static void search_for_stated(const struct design *d, struct answer *a)
{
    for (bool any_new = true; any_new;) {
        const struct narrowing open = open_requirements(a, true);
        struct design *narrowed = search_narrowed(d, d->o, &open);
        if (narrowed == NULL)
            return;
        any_new = learn(a, narrowed, narrowed);
        settle(d, narrowed, a, open.wanted);
        design_close(narrowed);
        free(narrowed);
    }
}

/* A brief search, so it can only break a requirement. */
static void search_for_effects_and_jobs(const struct design *d, struct answer *a)
{
    const struct narrowing open = open_requirements(a, false);
    struct check_options o = *d->o;
    o.work /= SHARE_DETAILS;
    if (d->polling == POLLING_OFTEN)
        o.work /= SHARE_OF_LIKELY_FAULTS;
    struct design *narrowed = search_narrowed(d, &o, &open);
    if (narrowed == NULL)
        return;
    (void)learn(a, narrowed, d);
    design_close(narrowed);
    free(narrowed);
}

/* --- the bugs to fix --------------------------------------------------------------------------------------------- */

/* A design that stands for several cases has bugs to fix only if all of them should hold. */
static rule_set find_bugs(const struct design *d)
{
    rule_set bugs = (design_harms(d, d->c) | threshold_rules(d->c, THRESHOLD_SEARCH)) &
                    ~(rule_set)d->c->model.hidden_rules;
    for (uint64_t left = d->cases; left != 0; left &= left - 1)
        bugs &= bugs_to_fix(d->written, lowest_bit(left), d->c);
    return bugs;
}

/* The file's faults show the bug best, and the table may have no row for their kind, as for a restore. */
static void replay_bugs(const struct design *d, struct answer *a)
{
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++)
        a->bugs_seen |= d->cell[row].kind == CELL_TWO_HOLDERS ? d->cell[row].rule_bit : 0;
    for (uint32_t i = 0; i < scenario_cases(d->written); i++) {
        struct design_tests tests = design_tests(d, i);
        const bool shows_bug = scenario_case_violates(d->written, i);
        for (uint32_t k = 0; k < tests.n && (d->cases >> i & 1 || shows_bug); k++) {
            struct cell_run x = design_replay(d, &tests.run[k].faults);
            for (uint32_t v = 0; x.r != NULL && v < x.r->n_violations; v++)
                a->bugs_replayed |= RULE_BIT(x.r->violation[v].invariant);
            for (uint32_t f = 0; x.r != NULL && shows_bug && f < x.r->c->sim.n_faults; f++)
                a->bug_kinds |= KIND_BIT(x.r->c->sim.faults[f].kind);
            cell_run_free(&x);
        }
        arena_free(&tests.lines.arena);
    }
    a->bugs_seen |= a->bugs_replayed;
}

static bool has_left_timings_open(const struct search_reach *reached)
{
    return reached->unordered != 0 || reached->skips_phases || reached->open_starts != 0;
}

/* Searches briefly for the bugs to fix, except stated requirements (searched already) and rules that are no harm. One
 * that is known to be left is enough. */
static void search_for_bugs(const struct design *d, struct answer *a)
{
    const struct narrowing bugs = {.wanted = a->bugs & design_harms(d, d->c) & ~stated_rules(d->c)};
    struct check_options o = *d->o;
    o.work /= SHARE_BUGS;
    struct design *narrowed = answer_bugs_left(a) != 0 ? NULL : search_narrowed(d, &o, &bugs);
    if (narrowed == NULL)
        return;
    a->bugs_searched = bugs.wanted;
    (void)learn(a, narrowed, d);
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++)
        a->bug_runs += narrowed->cell[row].harmless_runs + narrowed->cell[row].sample.played;
    /* "The bug is fixed" is said without doubts or caveats, so it needs more than settle() asks for. */
    if (design_gap(narrowed) == GAP_NONE && !has_left_timings_open(&a->reached))
        settle(narrowed, narrowed, a, bugs.wanted);
    design_close(narrowed);
    free(narrowed);
}

/* --- all of it --------------------------------------------------------------------------------------------------- */

static void find_stopped_clocks(struct design *d)
{
    for (struct check_cell *cell = d->cell; d->c->model.has_custom && cell <= &d->cell[ROW_SEVERAL]; cell++) {
        if (cell->kind != CELL_TWO_HOLDERS || cell->rule_bit != RULE_BIT(INV_SINGLE_GRANT))
            continue;
        struct cell_run x = design_replay(d, cell);
        cell->is_stopped_clock = holder_with_stopped_clock(cell->own_faults ? d->written : x.scenario, x.r) != NULL;
        cell_run_free(&x);
    }
}

/* The safeguards that language 1 has switched on unasked, if the design may do harm without them. */
static uint32_t find_unnamed_gates(const struct design *d)
{
    uint32_t asked = 0;
    for (uint32_t row = 0; row < ROWS; row++)
        asked |= d->cell[row].search.asked;
    const struct narrowing without = {.wanted = design_harms(d, d->c), .without_gates = unnamed_gates(d->c) & asked};
    if (without.without_gates == 0 || design_worst(d) == CELL_UNDECIDED)
        return 0;
    struct design *narrowed = search_narrowed(d, d->o, &without);
    const bool needs_them = narrowed == NULL || design_worst(narrowed) >= CELL_UNDECIDED;
    if (narrowed != NULL)
        design_close(narrowed);
    free(narrowed);
    return needs_them ? without.without_gates : 0;
}

static void describe_harmless_design(const struct design *d, struct answer *a)
{
    a->unnamed_gates = find_unnamed_gates(d);
    a->unfinished_work = design_unfinished_work(d);
    find_overdue_lines(d, a);
    find_unjudged_changes(d, a);
    a->doubts = find_doubts(d, a);
    a->never_ran = branches_never_run(&d->c->model, &a->reached);
    a->never_threw = work_never_thrown(d, &a->never_ran);
}

static void search_past_first_harm(const struct design *d, struct answer *a, bool is_shown)
{
    search_for_stated(d, a);
    mark_broken_by_other_runs(a, d);
    a->bugs = find_bugs(d);
    if (a->bugs != 0)
        replay_bugs(d, a);
    search_for_bugs(d, a);
    if (is_shown)
        search_for_effects_and_jobs(d, a);
}

static void decide(struct design *d, struct answer *a, bool is_shown)
{
    (void)learn(a, d, d);
    find_caveats(d, a);
    find_stopped_clocks(d);
    const enum gap by_mishap = gap_of_mishaps(a->reached.mishaps);
    if (by_mishap != GAP_NONE)
        d->cell[ROW_NONE].design.gap = by_mishap;
    else if (is_too_large_to_partition(d->c))
        d->cell[ROW_NONE].design.gap = GAP_NO_PARTITIONS;
    settle(d, d, a, UINT64_MAX);
    if (design_worst(d) != CELL_HARM)
        describe_harmless_design(d, a);
    else if (!design_has_error(d) && !d->quick)
        search_past_first_harm(d, a, is_shown);
}

bool design_stays_undecided(const struct design *d)
{
    if (design_gap(d) != GAP_NONE || design_questions(d) != 0)
        return true;
    struct answer *a = calloc(1, sizeof *a);
    const bool is_listed = a != NULL && d->judge != NULL && list_requirements(d, a);
    if (is_listed) {
        (void)learn(a, d, d);
        find_unjudged_changes(d, a);
    }
    const bool has_question = is_listed && !a->arena.failed && (a->unjudged.n > 0 || a->reached.endings.has_question);
    answer_free(a);
    return has_question;
}

bool check_requirements(struct design *d, bool is_shown)
{
    struct answer *a = calloc(1, sizeof *a);
    ASSERT(d->answer == NULL);
    bool is_listed = a != NULL && d->judge != NULL && list_requirements(d, a);
    if (is_listed)
        decide(d, a, is_shown);
    if (is_listed && !a->arena.failed)
        d->answer = a;
    else
        answer_free(a);
    if (d->o->has_less_work && design_verdict(d, STRICT_NOT).kind == DESIGN_NO_HARM_FOUND)
        d->cell[ROW_NONE].design.gap = GAP_SMALL_BUDGET;
    return d->answer != NULL;
}
