/* SPDX-License-Identifier: MIT
 *
 * explain_links.c - chooses the members of a slice (scenarios/src/analysis/slice.h) that an explanation shows.
 *
 * Each member becomes a *link* (struct chain_link), and a link that is shown is *told*.
 *
 *  1. rank_of() ranks each member. The violation, needed faults and evidence get ALWAYS, and redundant members
 *     NEVER_TOLD. All others get their distance, plus a penalty for routine steps and for library code.
 *  2. choose_told() takes links by rising rank, up to TOLD_MAX. A line that a loop repeats is taken only once or twice.
 *  3. The links are sorted into the order of the trace. Until then, link i belongs to member i.
 */
#include <stdlib.h>

#include "fuzz/explain/explain_part.h"
#include "model/plan/internal_events.h"
#include "model/program/graph.h"

#define TOLD_MAX 20        /* lines, beside those that are always told */
#define TOLD_WITH_CAUSE 12 /* the same, if the decisive step and its evidence are among those */
#define ALIKE_MAX 2        /* lines for one line of one thread's program, as a loop repeats it */
/* These are added to the distance of a step inside a library's protocol, which the user did not write. */
#define IN_LIBRARY 9
#define IN_BROKEN_LIBRARY 4 /* if a rule about grants broke, the protocol itself is in question */
#define ROUTINE 8           /* the same for is_routine_of_node() */

enum { ALWAYS = 0, NEVER_TOLD = 1000 };

static bool is_named_by_rule(const struct chain *k, uint32_t record)
{
    uint32_t member = k->slice.of_record[record];
    return member != 0 && k->slice.members.row[member - 1].why <= LINK_CONFLICT;
}

/* One line stands for a statement: the column that the rule names, if there is one. */
static uint32_t line_of_statement(const struct chain *k, uint32_t record)
{
    for (uint32_t i = record + 1; k->records[record - 1].verb == V_CHANGES && i <= k->n; i++) {
        if (slice_statement_of(&k->x->steps, i) != record)
            break;
        if (k->records[i - 1].verb == V_SETS && is_named_by_rule(k, i))
            return i;
    }
    return record;
}

static bool has_events(const struct chain *k, uint32_t step)
{
    const struct steps *s = &k->x->steps;
    for (const struct slice_member *m = k->slice.members.row; m < LIST_END(&k->slice.members); m++)
        if (m->record != 0 && s->step_of[m->record - 1] == step && !record_is_fault(step_record(s, m->record)))
            return true;
    return false;
}

static bool says_something(const struct instr *k) { return step_is(k, COMPUTES) || step_is_if(k) || !step_has_line(k); }

static bool is_in_library(const struct chain *k, const struct executed *step)
{
    return scenario_protocol_at(k->x->scenario, step->k->origin).of_library;
}

static bool has_wrong_grant(const struct chain *k)
{
    const struct run *run = k->x->run;
    for (const struct violation *v = run->violation; v < run->violation + run->n_violations; v++)
        if (severity_under(v->invariant, 0) == SEVERITY_BROKEN_PROMISE && v->record != 0 &&
            k->slice.of_record[v->record] != 0)
            return true;
    return false;
}

/* Whether a message was taken without delay. Then the line of its `send` is enough. */
static bool is_prompt_receipt(const struct steps *s, uint32_t record)
{
    uint32_t sent = step_record(s, record)->verb == V_RECEIVED ? slice_sending_of(s, record) : 0;
    return sent != 0 && step_record(s, record)->at - step_record(s, sent)->at <= s->p->sim->link_default.delay_min;
}

/* Whether the assignment sets the deadline variable of a `receive until`. */
static bool sets_timer(const struct model_plan *p, const struct instr *assignment)
{
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (k->op == OP_RECEIVE && step_has_due(k) && p->exprs[assignment->expr].code == EX_CLOCK &&
            p->exprs[instr_due_expr(k)].code == EX_VAR && p->exprs[instr_due_expr(k)].arg == assignment->var)
            return true;
    return false;
}

/* Whether a step tells the reader little: an `if` that did not apply, start-up code, a timer, or a constant that the
 * file shows anyway. */
static bool is_routine_of_node(const struct model_plan *p, const struct executed *step)
{
    const struct instr *k = step->k;
    if (step_is_if(k))
        return step->next != k + 1 || step->began == 0;
    if (k->op == OP_CLEAR || (step_is(k, ASSIGNS) && sets_timer(p, k)))
        return true;
    if (k->op == OP_SET_ENTRY)
        return p->exprs[k->name_expr].code == EX_CONST && p->exprs[k->expr].code == EX_CONST;
    bool sets_up = step_is(k, ASSIGNS) && (op_of(k)->var != VAR_SHARED || step->began == 0);
    return sets_up && p->exprs[k->expr].code == EX_CONST && p->exprs[k->expr + 1].code == EX_END;
}

/* Lower ranks are told first. */
static uint32_t rank_of(const struct chain *k, const struct slice_member *m)
{
    const struct steps *s = &k->x->steps;
    if (m->is_evidence || explain_is_evidence(k->x, m->record, m->step))
        return ALWAYS;
    if (m->step != 0) {
        const struct executed *step = step_at(s, m->step);
        bool waits = step_is(step->k, SLEEPS);
        bool begins_protocol = step->next != NULL && step->next->step_end != 0 && step->next->line == step->k->line;
        bool inner = step->k->step_end != 0 || begins_protocol || is_in_library(k, step);
        if (has_events(k, m->step) ||
            !(waits || step_is_reentrant(step) || (!inner && (says_something(step->k) || m->is_last))))
            return NEVER_TOLD;
        if (m->crash != 0)
            return k->x->decisive.kind == DECISIVE_NONE ? ALWAYS : 1u + m->distance + ROUTINE;
        if (s->p->n_sends > 0 && !m->is_last && is_routine_of_node(s->p, step))
            return 1u + m->distance + ROUTINE;
        return 1u + m->distance + (inner && step->k->flags & STEP_IN_SECTION ? IN_LIBRARY : 0);
    }
    const struct record *r = step_record(s, m->record);
    uint32_t step = s->step_of[m->record - 1];
    if (m->why <= LINK_CONFLICT || m->why == LINK_ABSENCE || explain_need_of(k->x, m->record) == NEED_NEEDED)
        return ALWAYS;
    if (record_is_fault(r))
        return m->distance <= 3 * SLICE_HOP ? ALWAYS : 1u + m->distance;
    if (line_of_statement(k, m->record) != m->record ||
        (record_is_note(s->p, r) && r->verb != V_RELIES && r->verb != V_RENEWS_LEAD))
        return NEVER_TOLD;
    if (is_of_leadership(s->p, r) || is_prompt_receipt(s, m->record))
        return NEVER_TOLD;
    bool inner = m->distance > 0 && r->verb != V_PROMOTES && r->verb != V_ACQUIRES && r->verb != V_REVERTS &&
                 r->verb != V_FORGETS && (is_inner_event(s->p, r) || r->verb == V_ADMITS || r->verb == V_OPENS) &&
                 (step == 0 || is_in_library(k, step_at(s, step)));
    if (inner && r->verb == V_REQUIRES && r->field[REQUIRES_VALUE])
        return NEVER_TOLD;
    return 1u + m->distance + (!inner ? 0u : has_wrong_grant(k) ? IN_BROKEN_LIBRARY : IN_LIBRARY);
}

static bool are_alike(const struct steps *s, const struct chain_link *a, const struct chain_link *b)
{
    if (a->record == 0 || b->record == 0)
        return a->record == b->record && step_at(s, a->step)->k == step_at(s, b->step)->k &&
               step_at(s, a->step)->client == step_at(s, b->step)->client;
    const struct record *x = step_record(s, a->record), *y = step_record(s, b->record);
    return x->verb == y->verb && x->actor == y->actor && x->line == y->line &&
           (x->object == y->object || x->verb == V_REVERTS);
}

/* How many links like this one may be told. A poll, a renewal or a condition says the same in each round. */
static uint32_t alike_max(const struct steps *s, const struct chain_link *link)
{
    /* Each round has another message. But the line of an indexed variable shows all of its entries. */
    if (link->record == 0 && s->p->n_sends > 0)
        return step_sets_entries(step_at(s, link->step)->k) ? 1 : ALIKE_MAX;
    uint16_t verb = link->record == 0 ? V_REFUSES : step_record(s, link->record)->verb;
    return verb == V_REFUSES || verb == V_EXTENDS || verb == V_PINGS || verb == V_LOSES || verb == V_WORKS ||
                   verb == V_REVERTS
               ? 1
               : ALIKE_MAX;
}

static void choose_told(struct chain *k)
{
    struct explanation *x = k->x;
    uint32_t *rank = arena_alloc(&x->arena, (x->n_links + 1) * sizeof *rank), n = 0;
    const uint32_t most = x->decisive.kind == DECISIVE_NONE ? TOLD_MAX : TOLD_WITH_CAUSE;
    for (uint32_t i = 0; rank != NULL && i < x->n_links; i++)
        rank[i] = rank_of(k, &k->slice.members.row[i]);
    for (uint32_t now = ALWAYS; rank != NULL && now <= SLICE_FARTHEST && n < most; now++)
        for (uint32_t i = 0; i < x->n_links && n < most; i++) {
            uint32_t alike = 0;
            for (uint32_t j = 0; rank[i] == now && j < x->n_links; j++)
                alike += x->link[j].told && are_alike(&x->steps, &x->link[i], &x->link[j]);
            bool insists = now == ALWAYS && (x->link[i].why != LINK_CAUSE || k->slice.members.row[i].is_evidence ||
                                             explain_is_evidence(x, x->link[i].record, x->link[i].step));
            if (rank[i] != now || (!insists && alike >= alike_max(&x->steps, &x->link[i])))
                continue;
            x->link[i].told = true;
            n += now != ALWAYS;
        }
}

static int by_position(const void *one, const void *other)
{
    const struct chain_link *a = one, *b = other;
    if (a->position != b->position)
        return a->position < b->position ? -1 : 1;
    if (a->record != b->record)
        return a->record < b->record ? -1 : 1;
    return a->step < b->step ? -1 : a->step > b->step;
}

static struct chain_link link_of(const struct chain *k, const struct slice_member *m)
{
    const struct steps *s = &k->x->steps;
    struct chain_link link = {
        .record = m->record, .step = m->step, .missed_by = m->missed_by, .stops = m->stops, .why = m->why};
    link.step = m->record == 0 ? m->step : s->step_of[m->record - 1];
    const struct executed *step = link.step == 0 ? NULL : step_at(s, link.step);
    if (m->record != 0 || step == NULL)
        link.position = m->record - 1;
    else /* a wait is told where it begins */
        link.position = step->end == NONE32 || step_is(step->k, SLEEPS) ? step->first : step->end;
    link.is_last = step != NULL && k->slice.of_step[link.step] != 0 &&
                   k->slice.members.row[k->slice.of_step[link.step] - 1].is_last;
    if (k->slice.of_step[link.step] != 0)
        link.crash = k->slice.members.row[k->slice.of_step[link.step] - 1].crash;
    return link;
}

void explain_choose_links(struct chain *k)
{
    struct explanation *x = k->x;
    struct slice_member *members = k->slice.members.row;
    uint32_t n = k->slice.members.n;
    x->link = arena_alloc(&x->arena, (n + 1) * sizeof *x->link);
    for (uint32_t i = 0; i < n; i++)
        if (members[i].record != 0 && members[i].missed_by != 0)
            members[k->slice.of_record[line_of_statement(k, members[i].record)] - 1].missed_by = members[i].missed_by;
    for (; x->link != NULL && x->n_links < n; x->n_links++)
        x->link[x->n_links] = link_of(k, &members[x->n_links]);
    choose_told(k);
    n = 0;
    for (uint32_t i = 0; i < x->n_links; i++)
        if (x->link[i].record != 0 || x->link[i].told)
            x->link[n++] = x->link[i];
    x->n_links = n;
    if (n > 0)
        qsort(x->link, n, sizeof *x->link, by_position);
}
