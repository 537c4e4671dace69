/* SPDX-License-Identifier: MIT
 *
 * fix_proof.c - tests a proposed fix against the three conditions of fix_proof.h: the failure, the work and the
 * warnings.
 *
 * For example, a fix that raises a quorum to all voters has no harm in its table. But with one voter down it elects
 * nobody, while the old design did, so still_elects() refuses it.
 */
#include "fuzz/check/repair/fix_proof.h"

#include <stdio.h>
#include <string.h>

#include "fuzz/check/answer/ranking.h"
#include "fuzz/check/answer/verdict.h"
#include "fuzz/check/base/replay.h"
#include "fuzz/search/search.h"
#include "model/program/summary.h"
#include "scenarios/src/oracle/work.h"

#define NODES_STOPPED_MAX 9 /* each costs a replay */
#define SAMPLED_EVENTS UINT64_C(4000000)

/* --- the shown failure ------------------------------------------------------------------------------------------- */

/* The example that the answer shows, or will show once it has its requirements. */
static const struct check_cell *shown_failure(const struct design *d, enum row *row)
{
    const struct requirement *first = d->answer == NULL ? NULL : answer_first(d->answer, REQUIREMENT_BROKEN);
    *row = first != NULL ? first->row : design_worst_row(d);
    return first != NULL ? first->example : &d->cell[*row];
}

static bool replay_breaks(const struct design *d, const struct check_cell *example)
{
    struct cell_run x = design_replay(d, example);
    bool breaks = example->rule_bit == ALWAYS_WANTED && x.always_false;
    for (uint32_t i = 0; x.r != NULL && cell_run_kind(&x) == CELL_HARM && i < x.r->n_violations; i++)
        breaks |= RULE_BIT(x.r->violation[i].invariant) == example->rule_bit;
    cell_run_free(&x);
    return breaks;
}

static bool replay_is_half_done(const struct design *d, const struct check_cell *example)
{
    struct cell_run x = design_replay(d, example);
    const bool is_half_done = x.r != NULL && x.r->result.kind == RESULT_HALF_DONE;
    cell_run_free(&x);
    return is_half_done;
}

/* An edit shifts the steps behind it, so the example's fault may miss. The table tries that kind at every moment. */
static bool fix_stops_shown_failure(const struct design *d, const struct design *fixed)
{
    enum row row;
    const struct check_cell *example = shown_failure(d, &row);
    if (example->kind != CELL_HARM || row >= ROW_OWN_FAULTS)
        return true;
    const struct check_cell *after = &fixed->cell[row];
    return !(after->kind == CELL_HARM && after->rule_bit == example->rule_bit) && after->kind != CELL_SKIPPED &&
           !replay_breaks(fixed, example);
}

bool fix_stops_shown_run(const struct design *d, const struct design *fixed)
{
    enum row row;
    struct check_cell example = *shown_failure(d, &row);
    if (example.own_faults) { /* they belong to a case, so the fixed case gets them as lines */
        struct design_tests own = design_tests(d, example.own_case);
        const rule_set rule_bit = example.rule_bit;
        example = own.n > 0 ? own.run[0].faults : (struct check_cell){0};
        example.rule_bit = rule_bit;
        arena_free(&own.lines.arena);
    }
    struct cell_run x = design_replay(fixed, &example);
    const bool has_verdict = cell_run_kind(&x) != CELL_UNDECIDED;
    cell_run_free(&x);
    return has_verdict && replay_breaks(d, &example) && !replay_breaks(fixed, &example);
}

/* Whether random schedules without the file's faults violate the rule, as with `fuzz --rediscover all`. */
static bool samples_find(const struct design *d, rule_set rule, uint64_t events)
{
    static struct diags diags;
    struct space *sp;
    if (space_new(d->bare, d->case_index, 0, 0, signs_among(rule) | (rule & RULES_OF_RESULTS), &diags, &sp) != SPACE_OK)
        return false;
    const struct search_options o = {.seed = 1,
                                     .schedules = UINT64_MAX,
                                     .memory = STATE_BYTES,
                                     .arms = PORTFOLIO,
                                     .workers = 1,
                                     .wanted = rule,
                                     .narrow = true};
    sp->settling = SETTLES_FINDINGS;
    struct search *s = search_new(sp, &o);
    enum round_end end = s == NULL ? ROUND_NO_MEMORY : ROUND_MORE;
    while (end == ROUND_MORE && s->steps < events && d->o->goes_on(d->o->context))
        end = search_round(s);
    search_free(s);
    space_free(sp);
    return end == ROUND_FOUND;
}

/* If only several faults do harm, the fixed design may survive them only because they now strike at other moments:
 * `after a saves #2` does so once the fix adds a `save`. So samples must not find the failure in it. That says nothing
 * unless they find it in the old design, and if they do not, few fixes are trusted: those that edit no step, and,
 * if the example has one fault, those that add no `save`. */
static bool passes_samples(struct fix_proof *x, const struct found_fix *fixed)
{
    enum row row;
    const struct check_cell *example = shown_failure(x->d, &row);
    if (example->kind != CELL_HARM)
        return true;
    if (row < ROW_OWN_FAULTS) /* an undecided row has not shown that the failure is gone */
        return fixed->design.cell[row].kind != CELL_UNDECIDED ||
               !samples_find(&fixed->design, example->rule_bit, SAMPLED_EVENTS);
    if (!x->was_sampled)
        x->is_found_by_samples = samples_find(x->d, example->rule_bit, SAMPLED_EVENTS);
    x->was_sampled = true;
    const bool only_switches_safeguards_on = fixed->fix.edits == 0;
    const bool adds_save = fixed->fix.edits >= EDIT_BIT(EDIT_SAVE); /* all edits from EDIT_SAVE on do */
    if (!x->is_found_by_samples)
        return only_switches_safeguards_on || (example->faults == 1 && !adds_save);
    return !samples_find(&fixed->design, example->rule_bit, 2 * SAMPLED_EVENTS);
}

/* --- the design's work ------------------------------------------------------------------------------------------- */

static struct work_done *work_of(const struct design *d) { return d->c == NULL ? NULL : work_done_new(d->c); }

static bool makes_same_changes(struct fix_proof *x, const struct found_fix *fixed)
{
    enum work_match match = WORK_SAME;
    const bool uses_own_safeguard = fixed->told.gates >> GATES != 0; /* the bits below GATES are the built-in ones */
    if (uses_own_safeguard) /* it can switch any lines on or off, so compare only what each worker does alone */
        match = WORK_ALONE;
    else if (!cell_has_no_finding(x->d->cell[ROW_NONE].kind)) /* the old design may do too much even without faults */
        match = WORK_ANY_AMOUNT;
    if (x->work == NULL)
        x->work = work_of(x->d);
    struct work_done *work = work_of(&fixed->design);
    const bool keeps = x->work != NULL && work != NULL && work_is_kept(x->work, work, match);
    work_done_free(work);
    return keeps;
}

/* Whether a node leads, decides or gets a lock while this node is down. NULL: none is. */
static bool elects(const struct design *d, const char *without)
{
    struct check_cell faults = {0};
    char line[CELL_LINE_BYTES];
    uint32_t n = 0;
    bool any = false;
    (void)snprintf(line, sizeof line, "at 0s: crash %s", without != NULL ? without : "");
    if (without != NULL)
        cell_add_line(&faults, line);
    struct cell_run x = design_replay(d, &faults);
    const struct record *trace = x.r == NULL ? NULL : sim_trace(x.r->sim, &n);
    for (uint32_t i = 0; i < n; i++)
        any |= trace[i].verb == V_TAKES_LEAD || trace[i].verb == V_DECIDES || trace[i].verb == V_ACQUIRES;
    cell_run_free(&x);
    return any;
}

static const char *node_name(const struct design *d, uint32_t process)
{
    return d->c->sim.names->text[d->c->sim.machines[d->c->sim.processes[process].machine].name];
}

/* An election changes no data, so work.h does not see it. A quorum of all voters elects, but not with one down. */
static bool still_elects(struct fix_proof *x, const struct found_fix *fixed)
{
    const struct design *d = x->d;
    const bool has_larger_quorum = fixed->fix.edits >> EDIT_QUORUM & 1;
    if (d->c == NULL || !(has_larger_quorum || plan_sends_or_leads(&d->c->model)))
        return true;
    const uint32_t nodes = d->c->sim.n_processes < NODES_STOPPED_MAX ? d->c->sim.n_processes : NODES_STOPPED_MAX;
    if (!x->knows_elections)
        x->elects = elects(d, NULL);
    x->knows_elections = true;
    bool keeps = !x->elects || elects(&fixed->design, NULL);
    for (uint32_t i = 0; keeps && has_larger_quorum && i < nodes; i++)
        keeps = elects(&fixed->design, node_name(d, i)) || !elects(d, node_name(d, i));
    return keeps;
}

/* An edit can prevent all harm by letting nobody take over, as a transaction around a whole job does. */
static bool still_takes_over(const struct design *old, const struct design *fixed)
{
    const struct check_cell *before = &old->cell[ROW_AFTER_CRASH], *after = &fixed->cell[ROW_AFTER_CRASH];
    if (before->kind == CELL_TAKEOVER && before->takeover.took != NS_NEVER && after->kind == CELL_TAKEOVER &&
        after->takeover.took == NS_NEVER)
        return false;
    const bool nobody_asked = before->kind == CELL_TAKEOVER && before->takeover.took == 0; /* 0: no rival was asking */
    return design_gap(fixed) != GAP_NO_TAKEOVER || design_gap(old) == GAP_NO_TAKEOVER || nobody_asked;
}

/* --- all of it --------------------------------------------------------------------------------------------------- */

static uint32_t count_warnings(const struct diags *all)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < all->n; i++)
        n += all->row[i].level == DIAG_WARNING;
    return n;
}

static bool adds_warning(const struct design *d, struct found_fix *fixed)
{
    static struct diags after;
    after = (struct diags){0};
    scenario_find_warnings(fixed->scenario, &after);
    return count_warnings(&after) > count_warnings(scenario_warnings(d->written));
}

bool fix_deserves_table(struct fix_proof *x, struct found_fix *fixed)
{
    enum row row;
    const struct check_cell *example = shown_failure(x->d, &row);
    if (example->kind == CELL_HARM && row < ROW_OWN_FAULTS && replay_breaks(&fixed->design, example))
        return false;
    /* A refusal that leaves the job unfinished only trades one wrong ending for another. */
    if (example->kind == CELL_HARM && fixed->told.sql[0] != '\0' && replay_is_half_done(&fixed->design, example))
        return false;
    return makes_same_changes(x, fixed) && still_elects(x, fixed) && !adds_warning(x->d, fixed);
}

bool fix_is_partly_proved(const struct fix_proof *x, const struct found_fix *fixed)
{
    return fix_stops_shown_failure(x->d, &fixed->design) && still_takes_over(x->d, &fixed->design);
}

bool fix_is_proved(struct fix_proof *x, const struct found_fix *fixed)
{
    return fix_is_partly_proved(x, fixed) && passes_samples(x, fixed);
}

void fix_proof_end(struct fix_proof *x) { work_done_free(x->work); }
