/* SPDX-License-Identifier: MIT
 *
 * reason_doubts.c - notes on what a run left undone: programs that still wait or have died, rules that were never
 * judged, and a `check` that was switched off.
 *
 * Each means that `holds` proves less than it seems to. For example:
 *
 *     when the run ended at 60.000s, w2 was still waiting in line 8 for leader (held by w1)
 *
 * reason.h defines the terms. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "model/program/summary.h"
#include "model/queries/workers_left.h"
#include "model/world/gate.h"
#include "reports/text/line.h"
#include "reports/text/template.h"
#include "reports/verdict/caveat_words.h"
#include "reports/verdict/reason.h"
#include "scenarios/src/analysis/responsible.h"
#include "scenarios/src/history/history_run.h"
#include "scenarios/src/runner/judgement.h"
#include "scenarios/src/runner/run_end.h"

#define PROGRAMS_TOLD 3

void reason_add_note(struct reason *out, struct text words)
{
    if (out->n_notes < NOTES_MAX)
        out->note[out->n_notes++] = words;
    else
        text_done(&out->sentence, &words);
}

/* " for l (held by a and b)", if this thread ends the run in a wait for a lock that somebody holds. */
static void add_holders(struct reason *out, struct text *t, const struct run *r, uint32_t client)
{
    struct history h;
    name_id holders[PROGRAMS_TOLD + 1], lock = NONE16;
    uint32_t n = 0;
    if (history_make(&h, r)) {
        FOR_OPEN (s, &h, SPAN_WAITS)
            lock = s->key == client ? s->of : lock;
    } else {
        out->failed = true;
    }
    const uint16_t resource = lock == NONE16 ? NONE16 : history_name(&h, lock)->resource;
    const struct span *s = NULL;
    while (resource != NONE16 && n <= PROGRAMS_TOLD && (s = history_holder_at(&h, resource, r->end_ns, s)) != NULL)
        if (!s->overdue)
            holders[n++] = h.lanes[s->who].name;
    if (n > 0) {
        SAY(t, " for {:name} (held by ", r->model.sim, lock);
        line_names(t, r->model.sim, holders, n, PROGRAMS_TOLD);
        text_add(t, ")");
    }
    history_free(&h);
}

/* Two kinds of wait get no note. A `claim` is meant to wait at an empty queue, and no-lost-job covers a job that it
 * missed. A background thread, such as a server's protocol, never ends. */
void reason_note_waiting(struct reason *out, const struct run *r)
{
    const struct model_plan *p = &r->model;
    struct text who = {0};
    uint32_t n = 0;
    for (uint32_t i = 0; i < p->n_clients; i++) {
        const struct instr *k = query_waits_at(r->sim, (uint16_t)i);
        if (k == NULL || k->op == OP_CLAIM || p->clients[i].background || n++ >= PROGRAMS_TOLD)
            continue;
        SAY(&who, "[?, ]{:name}[? was still waiting] in line {}", p->sim, n > 1, doer_name(p, i), n == 1, k->line);
        if (k->op == OP_ACQUIRE)
            add_holders(out, &who, r, i);
    }
    if (n > 0)
        reason_add_note(out, PHRASE("when the run ended at {:time}, {}[?, and {} more]", r->end_ns, who,
                                    n > PROGRAMS_TOLD, n - PROGRAMS_TOLD));
}

/* Whether this program's fatal error can have caused the reported failure. For a missed deadline, any program can be
 * the cause. */
static bool came_before(const struct run *r, uint32_t client, const struct record *error)
{
    uint32_t n, head = outcome_headline(r);
    const struct record *first = sim_trace(r->sim, &n);
    if (head != NONE32) {
        const struct violation *v = &r->violation[head];
        bool waited = v->invariant >= INVARIANTS && r->evidence[v->invariant - INVARIANTS].breach.since >= 0;
        return error < first + v->record && (waited || doer_of_rule(r, v, client, NULL));
    }
    for (uint32_t i = 0; i < r->n_misses; i++)
        if (outcome_miss_counts(r, &r->misses[i]) && error->at <= r->misses[i].at &&
            doer_of_miss(r, &r->misses[i], client, NULL))
            return true;
    return false;
}

void reason_note_dead(struct reason *out, const struct run *r, bool all)
{
    for (uint32_t i = 0, n = 0; i < r->model.n_clients && n < PROGRAMS_TOLD; i++) {
        const struct record *e = doer_fatal_error(r, i);
        if (e == NULL || !(all || came_before(r, i, e)))
            continue;
        reason_add_note(out,
                        PHRASE("{actor} ended at {at}, because line {} failed with `{object}` and nothing handled that",
                               &r->c->sim, e, e->line));
        n++;
    }
}

struct text reason_no_worker(const struct run *r)
{
    ns last = 0;
    if (!(run_unjudged(r) >> CAVEAT_NO_WORKER & 1))
        return (struct text){0};
    for (uint32_t i = 0; i < r->model.n_clients; i++) {
        const struct record *e = work_has_died(m_of(r->sim), (uint16_t)i) ? doer_fatal_error(r, i) : NULL;
        last = e != NULL && e->at > last ? e->at : last;
    }
    return PHRASE("no worker was left[? after {:duration}[? of {:duration}]]", last > 0,
                  (last + NS_PER_S - 1) / NS_PER_S * NS_PER_S, last < r->model.tied_end, r->model.tied_end);
}

static bool happened(const struct run *r, const struct pattern *event)
{
    uint32_t n;
    const struct record *records = sim_trace(r->sim, &n);
    for (uint32_t i = 0; i < n; i++)
        if (pattern_matches(event, &records[i]))
            return true;
    return false;
}

/* A `for` expands one line into several conditions. *noted is the last line with a note, so each line gets only one. */
static void note_without_value(struct reason *out, const struct run *r, uint32_t line, uint32_t expr, uint32_t *noted)
{
    const struct visible_plan *v = variable_without_value(&r->model, r->model.ran, expr);
    if (v == NULL || line <= *noted || run_unjudged_line(r, line - 1) != line)
        return;
    reason_add_note(out,
                    PHRASE("line {} was never judged, because {} never had a value; give it a first value with `let`",
                           line, outcome_variable(&r->model, v)));
    *noted = line;
}

void reason_note_unjudged(struct reason *out, const struct run *r)
{
    const struct model_plan *p = &r->model;
    rule_set with_lines = 0;
    for (uint32_t i = 0, noted = 0; p->ran != NULL && i < r->c->n_expectations; i++)
        note_without_value(out, r, r->c->expectations[i].line, r->c->expectations[i].expr, &noted);
    for (uint32_t i = 0, noted = 0; p->ran != NULL && i < p->n_own_lines; i++)
        note_without_value(out, r, p->own_lines[i].line, p->own_lines[i].expr, &noted);
    const uint32_t raced = p->ran == NULL ? NONE32 : next_raced_line(r->c, p->ran, UINT64_MAX, 0);
    if (raced != NONE32 && run_unjudged_line(r, raced - 1) == raced)
        reason_add_note(out, PHRASE("line {} was not judged: {}", raced, mishap_text(MISHAP_RACE)));
    if (p->n_sometimes > 0)
        reason_add_note(out,
                        PHRASE("`sometimes` (line {}) is not judged in one run; `fuzz` judges it", p->sometimes->line));
    for (uint32_t i = 0, noted = 0; i < p->n_own_lines; i++) {
        const struct own_line *l = &p->own_lines[i];
        with_lines |= RULE_BIT(l->rule);
        if (p->excused->of[for_line(l->line)] & EXCUSE_BIT(EXCUSE_MORE_TIME) && l->line > noted) {
            reason_add_note(out, overdue_text(p, l->line, own_line_overdue_for(r->sim, l->line)));
            noted = l->line;
        }
        if (l->when == OWN_AFTER && !happened(r, &l->after))
            reason_add_note(out,
                            PHRASE("line {} of the rule {} was never judged, because its `after` event did not happen",
                                   l->line, rule_of(p, l->rule)->name));
    }
    for (uint32_t rule = INVARIANTS; rule < n_rules(p); rule++)
        if (!(with_lines >> rule & 1))
            reason_add_note(out, PHRASE("the rule {} was never judged, because it has no line in this case",
                                        rule_of(p, rule)->name));
}

bool reason_checks_are_off(const struct model_plan *p)
{
    return plan_has_op(p, OP_CHECK) && !gate_on(p, GATE_LEASE_CHECK);
}

/* Whether lease-check would have stopped the step that made this event. */
static bool lease_was_over(const struct record *first, const struct record *check)
{
    for (const struct record *e = check; e > first; e--)
        if (e->actor == check->actor && e->verb == V_GUARDS && e->field[GUARDS_GATE] == GATE_LEASE_CHECK)
            return e->line == check->line && e->field[GUARDS_FAILS] != 0;
    return false;
}

void reason_note_check(struct reason *out, const struct run *asked)
{
    uint32_t n;
    const struct record *first = sim_trace(asked->sim, &n);
    for (const struct record *e = first; e < first + n && !gate_on(&asked->model, GATE_LEASE_CHECK); e++) {
        if (e->verb != V_CHECKS || !lease_was_over(first, e))
            continue;
        reason_add_note(
            out, PHRASE("the `check` in line {} let {actor} pass at {at} without a valid lease, because [?`without "
                        "lease-check` switches it off too|it does nothing until the case says `with lease-check`]; to "
                        "check just once, read `boottime` and use `require`",
                        &asked->c->sim, e, e->line, asked->model.language < 2));
        return;
    }
}

/* --- a loop that was still due ----------------------------------------------------------------------------------- */

static bool misses_end_expectation(const struct run *r)
{
    for (uint32_t i = 0; i < r->n_misses; i++)
        if (r->c->expectations[r->misses[i].expectation].when == EXPECT_END)
            return true;
    return false;
}

/* The step at which this client waits for its next round. NULL: it does not. */
static const struct instr *awaited_round(const struct run *r, uint16_t client)
{
    const uint32_t pc = query_step(r->sim, client);
    const bool is_up = sim_process_up(r->sim, process_of_client(&r->model, client));
    return is_up && pc != NONE32 && r->model.code[pc].op == OP_EVERY_NEXT ? &r->model.code[pc] : NULL;
}

static bool is_met_by(const struct run *r, struct until end, bool *no_memory)
{
    struct run *longer = REPLAY(CASE_COMPILED(r->c), .end = ENDS_AT(end), .reads.what = FOR_BRIEF_TRACE,
                                .no_memory = no_memory);
    bool is_met = longer != NULL && longer->verdict != VERDICT_ERROR && !misses_end_expectation(longer);
    for (uint32_t i = 0; is_met && i < longer->n_violations; i++)
        is_met = !(RULE_BIT(longer->violation[i].invariant) & RULES_OF_FILE & r->broken_at_end);
    run_free(longer);
    return is_met;
}

struct text reason_still_due(const struct run *r)
{
    struct text t = {0}, due = {0};
    uint32_t n_due = 0;
    ns period = 0;
    if (r->end != END_IDLE || !(r->broken_at_end & RULES_OF_FILE || misses_end_expectation(r)))
        return t;
    for (uint16_t client = 0; client < (uint16_t)r->model.n_clients; client++) {
        const struct instr *round = awaited_round(r, client);
        if (round == NULL || step_is_from_protocol(round))
            continue;
        SAY(&due, "[?, ]{:name}", &r->c->sim, n_due++ > 0, r->c->sim.threads[r->model.clients[client].thread].name);
        period = round->duration > period ? round->duration : period;
    }
    const struct until end = end_after_next_round(r, period);
    if (n_due > 0 && is_met_by(r, end, &t.failed))
        SAY(&t,
            "{} [?were|was] still due when the run ended, because such a loop does not keep a run going. With `until "
            "{:duration} exactly`, the `at end` lines are true",
            &due, n_due > 1, end.horizon);
    text_free(&due);
    return t;
}
