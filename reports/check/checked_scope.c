/* SPDX-License-Identifier: MIT
 *
 * checked_scope.c - what the answer of `fencepost check` does not cover: data, side effects, faults and takeovers.
 *
 * The limits appear in three places:
 *
 *     checked_gap()             after "UNDECIDED: no harm was found, but"
 *     checked_unjudged_data()   at the end of a SAFE headline, as in "The file ignores `db/log`."
 *     checked_scope_notes()     below the table, as in "Not tried: a restore from a backup."
 *
 * The last two sort the names of uncompared data into the lists of a struct names_left. checked.h defines the terms.
 * The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include <stdlib.h>
#include <string.h>

#include "model/program/summary.h"
#include "reports/check/checked.h"
#include "reports/text/template.h"
#include "reports/verdict/reason.h"

#define NAMED_MAX 6

struct text checked_gap(const struct design *d)
{
    const char *name = d->cell[ROW_NONE].design.gap_name;
    switch (design_gap(d)) {
    case GAP_NOTHING_JUDGED:
        return PHRASE("little was judged: it has no lock, job or rule of its own, and no data with a final value. If a "
                      "table is your lock or queue, declare it with `as lock` or `as queue`");
    case GAP_ENDLESS:
        return PHRASE(
            "{:shown} grows for ever, so it has no final value to compare. Give its loop a count, write a rule "
            "for it, or add the line `ignore {:shown}`",
            name, name);
    case GAP_UNWATCHED:
        return PHRASE("the nodes talk to each other, and nothing says what must be true of {:shown}. Add a line such "
                      "as `[?always|at end]: expect {:shown} [?at most once|= VALUE]`, or a `rule`",
                      name, strchr(name, '"') != NULL, name, strchr(name, '"') != NULL);
    case GAP_FULL_MAILBOX: return reason_full_mailbox(name, d->cell[ROW_NONE].design.dropped, MAILBOX_DEFAULT, true);
    case GAP_ALIVE_FAILS: return mishap_text(MISHAP_ALIVE_FAILS);
    case GAP_RACE: return mishap_text(MISHAP_RACE);
    case GAP_TOO_MANY_TURNS: return mishap_text(MISHAP_TOO_MANY_TURNS);
    case GAP_NO_PARTITIONS: return PHRASE(TOO_MANY_MACHINES ". Use fewer, or rule partitions out with `may` lines");
    case GAP_ONE_WORKER:
        return PHRASE("only one worker asks for {:shown}, so nobody competes for it. Add a second worker", name);
    case GAP_NO_TAKEOVER:
        return PHRASE("in no run did a worker take {:shown} over from a holder that was gone. Let a second worker ask "
                      "for it after the lease has ended",
                      name);
    case GAP_NO_FAILOVER:
        return PHRASE("in no run was a standby of {:shown} promoted after an acknowledged write. Let whoever promotes "
                      "it keep watching",
                      name);
    case GAP_AFTER_UNTIL:
        return PHRASE("line {} first runs at {:time}, which is after `until`. Raise `until` beyond that",
                      d->cell[ROW_NONE].design.late_line, d->cell[ROW_NONE].design.late_at);
    case GAP_SMALL_BUDGET:
        return PHRASE("with so little work the search has left out runs that it may usually try. Leave out --work");
    case GAP_NONE: break;
    }
    return (struct text){0};
}

enum { EXPIRING = LEFT_REASONS, JOB_ENDS, REASONS, IN_FIRST_LINE = REASONS, LISTS };

/* Comma-separated names of what the comparison of results leaves out. Below REASONS there is a list for each reason:
 * the LEFT_ values and two more. IN_FIRST_LINE has what the headline must name. */
struct names_left {
    struct text list[LISTS];
    uint32_t n[LISTS];
    bool has_state; /* there is a server that a restore or a lost disk could set back */
    bool may_stall, switches_off, draws;
};

static void add_name(struct names_left *left, uint32_t reason, const char *name)
{
    struct text item = PHRASE("`{:shown}`", name);
    if (strstr(text_c(&left->list[reason]), text_c(&item)) == NULL && left->n[reason]++ <= NAMED_MAX)
        SAY(&left->list[reason], "[?, ][?{}|and more]", left->n[reason] > 1, left->n[reason] <= NAMED_MAX, &item);
    text_done(&left->list[reason], &item);
}

/* A leader that renews its lease keeps the others out even while it gets nothing done. Only a deadline shows that. */
static bool loops_without_deadline(const struct design *d)
{
    const struct model_plan *p = &d->c->model;
    for (uint32_t i = 0; i < p->n_own_lines; i++)
        if (p->own_lines[i].within > 0)
            return false;
    return result_scope(d->judge)->keeps_lock_in_loop;
}

/* Whether a question already names this subject. */
static bool is_doubted(const struct design *d, uint32_t subject)
{
    for (uint32_t i = 0; i < d->answer->unjudged.n; i++)
        if (d->answer->unjudged.row[i].subject == subject)
            return true;
    return false;
}

static void add_design(struct names_left *left, const struct design *d)
{
    static const uint32_t reason_of[UNSEEN_REASONS] = {[UNSEEN_NOTE] = LEFT_LEASE,
                                                       [UNSEEN_VARIES] = LEFT_VARIES,
                                                       [UNSEEN_EXPIRES] = EXPIRING,
                                                       [UNSEEN_JOB_END] = JOB_ENDS};
    struct subject subject;
    if (d->answer == NULL)
        return;
    for (uint32_t i = 0; i < result_subjects(d->judge); i++) {
        result_subject(d->judge, i, &subject);
        if (subject.left_out >= LEFT_LEASE)
            add_name(left, subject.left_out, subject.text);
        else if (subject.unseen != UNSEEN_NONE)
            add_name(left, reason_of[subject.unseen], subject.text);
        if (subject.unseen != UNSEEN_NONE && !is_doubted(d, i))
            add_name(left, IN_FIRST_LINE, subject.text);
    }
    left->has_state |= d->c->model.n_services > 0;
    left->switches_off |= plan_has_op(&d->c->model, OP_SWITCH_OFF);
    left->draws |= d->c->model.n_drawers > 0;
    left->may_stall |= loops_without_deadline(d);
}

/* Warns that lease-check guards every step. A user who writes a `check` step may think that it is the only check,
 * and the model is then safer than the real code. */
static struct text checks_at_every_step(const struct design *d)
{
    const struct model_plan *p = &d->c->model;
    for (const struct instr *k = p->code; k < p->code + p->n_code && gate_on(p, GATE_LEASE_CHECK); k++)
        if (k->op == OP_CHECK && k->origin == 0)
            return PHRASE("But with `lease-check`, every step checks the lease, and not only line {}. If your code "
                          "checks only there, read `boottime` and use `require` instead.",
                          k->line);
    return (struct text){0};
}

static struct text unordered(const struct design *d)
{
    struct text t = {0};
    if (d->answer == NULL || d->c->confirmed >> DOUBT_ORDER & 1)
        return t;
    SAY(&t, "[?the workers]", order_of_rivals_matters(d));
    SAY(&t, "[?[? and of ]the side effects]", result_has_effects_in_order(d->judge), t.n > 0);
    return t;
}

struct text checked_unjudged_data(const struct checked *k)
{
    struct names_left left = {0};
    struct text rest = {0};
    for (const struct design *d = k->design; d < k->design + k->n; d++)
        add_design(&left, d);
    SAY(&rest, "[ The file ignores {}.]", &left.list[LEFT_IGNORED]);
    const struct design *shown = &k->design[k->shown];
    SAY(&left.list[IN_FIRST_LINE], "[[?, and ]the order of {}]", left.n[IN_FIRST_LINE] > 0, unordered(shown));
    SAY(&rest, "[ Not compared: {}.]", &left.list[IN_FIRST_LINE]);
    const caveat_set said_elsewhere = CAVEAT_BIT(CAVEAT_PHASES_SKIPPED) | CAVEAT_BIT(CAVEAT_EXCUSED_END) |
                                      (left.n[LEFT_IGNORED] > 0 ? CAVEAT_BIT(CAVEAT_IGNORED_PLACE) : 0);
    SAY(&rest, "[ {}]", caveats_sentence(shown, ~said_elsewhere));
    SAY(&rest, "[ {}]", checks_at_every_step(shown));
    for (uint32_t i = 0; i < LISTS; i++)
        text_free(&left.list[i]);
    return rest;
}

static bool tries_slowness(const struct check_cell *cell)
{
    return cell_was_tried(cell->kind) && (cell->only_kinds == 0 || cell->only_kinds >> FAULT_SLOW & 1);
}

struct text checked_locked_out(const struct design *d)
{
    struct locked_out x;
    if (!design_locks_out(d, &x))
        return (struct text){0};
    return PHRASE(
        "Even without faults, {:shown} refuses a write of {:shown}, which has no fencing token. If it is meant "
        "to succeed, give that key a store of its own.",
        (const char *)x.store, (const char *)x.writer);
}

/* The first range of fault lengths that a harmless cell skipped (fuzz/check/prove/keepalive.h). `most` is 0 if there is
 * none. */
static struct lengths untried_lengths(const struct checked *k)
{
    for (uint32_t i = 0; i < k->n * ROWS; i++) {
        const struct check_cell *cell = &k->design[i / ROWS].cell[i % ROWS];
        if (cell->lengths.untried.most > 0 && cell_is_harmless(cell->kind))
            return cell->lengths.untried;
    }
    return (struct lengths){0};
}

static bool has_open_links(const struct checked *k)
{
    for (uint32_t i = 0; i < k->n * ROWS; i++)
        if (k->design[i / ROWS].cell[i % ROWS].search.has_open_links && design_worst(&k->design[i / ROWS]) != CELL_HARM)
            return true;
    return false;
}

/* Whether a fault of the file makes a clock drift faster than a search without `may` lines does. */
static bool has_faster_drift(const struct checked *k)
{
    const struct design *d = &k->design[k->shown];
    bool is_faster = false;
    for (uint64_t left = d->c != NULL && n_allowing(d->c) == 0 ? d->cases : 0; left != 0; left &= left - 1) {
        struct diags diags;
        const struct compiled *c = scenario_compile(d->written, lowest_bit(left), 0, 0, &diags);
        for (uint32_t i = 0; c != NULL && i < c->sim.n_faults; i++)
            is_faster |= c->sim.faults[i].kind == FAULT_DRIFT && llabs(c->sim.faults[i].amount) > USUAL_DRIFT_PPB;
        compiled_free(c);
    }
    return is_faster;
}

/* Gaps are not computed for a design with harm. So this replays the design to find what GAP_FULL_MAILBOX would
 * report. */
static struct text dropped_without_faults(const struct design *d)
{
    struct run *r = d->c->model.n_sends == 0 ? NULL : REPLAY(CASE_COMPILED(d->c));
    struct text t = r == NULL ? (struct text){0} : reason_dropped_messages(r);
    run_free(r);
    return t;
}

/* What a search of deployments assumes without being told: the grace period, and which nodes it leaves alone. Without
 * `may not` lines, the row of crashes stands in for a node that has no handler. */
static struct text deployment_scope(const struct design *d)
{
    const struct compiled *c = d->c;
    if (c == NULL || design_worst(d) == CELL_HARM || !cell_was_tried(d->cell[ROW_DEPLOY].kind))
        return (struct text){0};
    bool has_own_grace = false;
    name_id spared = NONE16;
    for (const struct fault_plan *may = c->mays; may != NULL && may < c->mays + n_allowing(c); may++)
        has_own_grace |= may->kind == FAULT_DEPLOY && may->duration != GRACE_NS;
    for (uint16_t i = (uint16_t)c->sim.n_processes; c->n_mays == 0 && c->n_nots > 0 && i-- > 0;) {
        bool is_spared = process_is_users_node(&c->model, i) && !process_invites(&c->model, i, FAULT_DEPLOY);
        for (const struct fault_plan *may = c->mays; may != NULL && may < c->mays + n_allowing(c); may++)
            is_spared &= may->kind != FAULT_DEPLOY || !(may->all || ids_hold(&c->sim, may->a, i));
        spared = is_spared ? c->sim.processes[i].name : spared;
    }
    struct text t = PHRASE("[?A deployed node had {} from SIGTERM to SIGKILL; `within` on a `may deploy` line changes "
                           "that.]",
                           !has_own_grace, length_text(GRACE_NS));
    if (spared != NONE16)
        SAY(&t, "[? ]Nodes without `on sigterm`, such as {:name}, were not deployed; `may also deploy` tries them.",
            &c->sim, t.n > 0, spared);
    return t;
}

void checked_scope_notes(const struct checked *k, struct text note[NOTES])
{
    static const char *const because[REASONS] = {
        [LEFT_LEASE] = "notes on the lock or job",
        [EXPIRING] = "the rows expire",
        [JOB_ENDS] = "any `done` value counts as finished",
        [LEFT_VARIES] = "computed from times, tokens or generated values",
        [LEFT_FENCE] = "copies of a token",
        [LEFT_AFTER_FAILURE] = "only written after a failure",
        [LEFT_UNSETTLED] = "never stops changing",
        [LEFT_PEERS] = "the nodes talk to each other",
        [LEFT_IGNORED] = "ignored",
    };
    struct names_left left = {0};
    struct text places = {0};
    bool harmless = false, slows = false, one_timing = false;
    for (const struct design *d = k->design; d < k->design + k->n; d++) {
        for (uint32_t row = 0; row < ROWS; row++)
            one_timing |= design_worst(d) == CELL_HARM && cell_has_no_finding(d->cell[row].kind) &&
                          d->cell[row].search.next == TASK_OTHER_TIMINGS;
        SAY(&note[NOTE_LOCKED_OUT], "{}", note[NOTE_LOCKED_OUT].n == 0 ? checked_locked_out(d) : (struct text){0});
        if (design_worst(d) == CELL_HARM && d->answer != NULL && note[NOTE_NOT_JUDGED].n == 0)
            SAY(&note[NOTE_NOT_JUDGED], "[Not judged: {}.]", dropped_without_faults(d));
        if (design_worst(d) == CELL_HARM)
            continue;
        harmless = true;
        slows |= tries_slowness(&d->cell[ROW_SERVER_HANGS]) || tries_slowness(&d->cell[ROW_PRIMARY_HANGS]);
        add_design(&left, d);
    }
    for (uint32_t i = 0; i < REASONS; i++)
        if (left.n[i] > 0)
            SAY(&places, "[?; ]{} ({})", places.n > 0, left.list[i], because[i]);
    SAY(&note[NOTE_ONE_TIMING], "[?The \"safe\" rows were not searched in full, because harm was already found.]",
        one_timing);
    SAY(&note[NOTE_NOT_COMPARED], "[Not compared with a run without faults: {}.]", places);
    SAY(&note[NOTE_NOT_JUDGED],
        "[?[? ]Not judged: whether the work goes on while a fault lasts for good. To check that, write a rule with "
        "`always within`.]",
        left.may_stall, note[NOTE_NOT_JUDGED].n > 0);
    SAY(&note[NOTE_NOT_TRIED],
        "[?Not tried: a restore from a backup[?; a server that loses its disk][?; a server that answers late {} or "
        "more times in a row, and then recovers].]",
        harmless && left.has_state, !checked_has_row(k, ROW_DISK_LOST), slows, (uint32_t)SLOW_REQUESTS_MAX + 1);
    SAY(&note[NOTE_NOT_TRIED],
        "[?[? ]The rows of clocks are about a drift of up to 500ppm, and the file's own is faster. To search that, "
        "write `may drift up to Nppm`.]",
        has_faster_drift(k), note[NOTE_NOT_TRIED].n > 0);
    const struct lengths untried = untried_lengths(k);
    if (untried.most > 0)
        SAY(&note[NOTE_NOT_TRIED],
            "[? Also not|Not] tried: faults of {} to {}, which end long before the keepalive, and a cut that holds "
            "messages for over {}.",
            note[NOTE_NOT_TRIED].n > 0, length_text(untried.least), length_text(untried.most),
            length_text(untried.least));
    SAY(&note[NOTE_NOT_TRIED],
        "[?[? ]Unequal links between the replicas were tried only in part. Add a line such as `net db.1 - db.2 delay "
        "5ms` to search one in full.]",
        has_open_links(k), note[NOTE_NOT_TRIED].n > 0);
    const struct text deployments = deployment_scope(&k->design[k->shown]);
    SAY(&note[NOTE_NOT_TRIED], "[? ]{}", deployments.n > 0 && note[NOTE_NOT_TRIED].n > 0, deployments);
    SAY(&note[NOTE_NOT_TRIED], "[?[? ]The switch of `power-off` was taken never to fail.]", left.switches_off,
        note[NOTE_NOT_TRIED].n > 0);
    SAY(&note[NOTE_NOT_TRIED],
        "[?[? ]With a fault, each node took its fixed draws of `random`. Without faults, one draw at a time had every "
        "value. `fencepost fuzz` varies many draws together with faults.]",
        left.draws, note[NOTE_NOT_TRIED].n > 0);
}
