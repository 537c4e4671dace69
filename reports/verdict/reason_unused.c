/* SPDX-License-Identifier: MIT
 *
 * reason_unused.c - notes on what a file says and a run did not use: messages that a full mailbox dropped, a `lead`
 * or `decide` that nobody reached, and a fault that hit nothing.
 *
 * Such a run may pass vacuously. For example:
 *
 *     the `drop` in line 9 did nothing, because no such message was sent from 5.000s on
 *
 * A fault is matched with its events by its source line. The verbs of faults are those below V_RECEIVES. reason.h
 * defines the terms. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "model/clients/served.h"
#include "reports/text/template.h"
#include "reports/verdict/reason.h"
#include "scenarios/src/analysis/dropped.h"
#include "scenarios/src/runner/caveat.h"

#define FAULTS_TOLD 3

struct text reason_full_mailbox(const char *node, uint32_t dropped, uint32_t capacity, bool without_fault)
{
    return PHRASE("the mailbox of {:shown} was full, and dropped {#message|messages}[? with no fault]. It holds {}; "
                  "`limit mailbox {}` makes room, and `limit mailbox {}` says that the loss is intended",
                  node, dropped, without_fault, capacity, mailbox_that_fits(capacity, dropped), capacity);
}

struct text reason_dropped_messages(const struct run *r)
{
    const struct dropped d = messages_dropped(r);
    if (d.n == 0 || (d.after_fault && outcome_verdict(r) != VERDICT_HOLDS))
        return (struct text){0};
    return reason_full_mailbox(r->model.sim->names->text[d.node], d.n, r->model.mailbox, !d.after_fault);
}

static bool has_verb(const struct run *r, uint16_t verb)
{
    uint32_t n;
    const struct record *records = sim_trace(r->sim, &n);
    for (uint32_t i = 0; i < n; i++)
        if (records[i].verb == verb)
            return true;
    return false;
}

struct text reason_unanswered(const struct run *r)
{
    const struct m *m = m_of(r->sim);
    const struct served_request *q = served_unanswered(m);
    if (q == NULL)
        return (struct text){0};
    return PHRASE("the servers of {:name} never answered `{:name}` with a yes, so the rules had too little to judge",
                  &r->c->sim, service_name(m, q->call.service), m->p->served->kind_name[q->kind]);
}

static bool serves_in_c(const struct run *r) { return r->model.native != NULL && r->model.served != NULL; }

bool reason_nobody_led(const struct run *r)
{
    return r->model.leadership != 0 && !serves_in_c(r) && !has_verb(r, V_TAKES_LEAD);
}
/* A node in C that elects a leader may not be meant to decide anything, so it gets no note. */
bool reason_nobody_decided(const struct run *r)
{
    return r->model.decisions > 0 && !serves_in_c(r) && !has_verb(r, V_DECIDES) &&
           !(plan_is_opaque(&r->model) && has_verb(r, V_TAKES_LEAD));
}

/* Whether the program of this thread had ended before an event, and did nothing more. */
static bool ended_before(const struct run *r, name_id thread, const struct record *event)
{
    uint32_t n;
    const struct record *records = sim_trace(r->sim, &n);
    while (n > 0 && (records[n - 1].actor != thread || records[n - 1].verb < V_RECEIVES))
        n--;
    return n > 0 && records[n - 1].verb == V_ENDS && &records[n - 1] < event;
}

/* Whether all work that the fault could disturb was over at the event `begins`. A pause of one node disturbs only
 * that node's programs (`all_victims`). Any other fault may reach every program (`all`), and a restore or a loss of
 * data matters even after they have ended. */
static bool came_too_late(const struct run *r, const struct fault_plan *f, const struct record *begins)
{
    const struct model_plan *p = &r->model;
    uint32_t n, victims = 0;
    const struct record *records = sim_trace(r->sim, &n);
    bool all = f->kind != FAULT_RESTORE && f->losing < LOSING_EVERYTHING,
         all_victims = f->kind == FAULT_PAUSE && f->a.n == 1;
    for (const struct record *e = begins; e < records + n && all; e++)
        all = e->verb < V_RECEIVES;
    for (uint32_t i = 0; i < p->n_clients && (all || all_victims); i++) {
        const struct thread_plan *thread = &p->sim->threads[p->clients[i].thread];
        const bool is_over = p->clients[i].keeps_for != NONE16 || ended_before(r, thread->name, begins);
        all &= is_over || p->clients[i].background;
        if (all_victims && thread->process == p->sim->ids[f->a.first]) {
            all_victims = is_over && p->clients[i].keeps_for == NONE16;
            victims++;
        }
    }
    return all || (all_victims && victims > 0);
}

/* Why the fault had no effect, as a template whose gap takes the fault's time. NULL: it may have had an effect. */
static const char *why_unmet(const struct run *r, const struct fault_plan *f)
{
    uint32_t n;
    const struct record *e = sim_trace(r->sim, &n), *end = e + n;
    while (e < end && e->line != f->line)
        e++;
    if (fault_hits(f, HITS_MESSAGE))
        return e == end ? "no such message was sent from {:time} on" : NULL;
    if (f->kind == FAULT_FAIL)
        return e == end ? "the node made no such call of fencepost_fails() from {:time} on" : NULL;
    if (f->kind == FAULT_LOSE_SECTOR)
        return sim_is_armed(r->sim, (uint32_t)(f - r->c->sim.faults))
                   ? "from {:time} on, no restart after `keeping unsynced` had such a sector"
                   : NULL;
    if (f->kind == FAULT_THROW)
        return e == end ? "the node had no `work` step to fail from {:time} on" : NULL;
    if (e == end)
        return f->at > r->end_ns ? "the run had ended before {:time}" : NULL;
    if (came_too_late(r, f, e))
        return "the work that it could disturb was over before {:time}";
    /* Tables and replicas notice a cut even if no message is sent. */
    if (!fault_hits(f, HITS_LINKS) || r->model.n_tables + r->model.n_replicas > 0)
        return NULL;
    while (e < end && e->verb != V_LOSES && e->verb != V_HOLDS)
        e++;
    return e == end || e->at - f->at > f->duration ? "no message met a link that it closed at {:time}" : NULL;
}

static bool line_has_event(const struct run *r, uint32_t line)
{
    uint32_t n;
    const struct record *e = sim_trace(r->sim, &n);
    while (n > 0 && e[n - 1].line != line)
        n--;
    return n > 0 || !(r->options & SIM_KEEP_TRACE);
}

/* If a line has a warning, that already explains why it does nothing, so no note blames the seed. */
static bool has_warning(const struct compiled *c, uint32_t line)
{
    const struct diags *warnings = scenario_warnings(c->scenario);
    for (uint32_t i = 0; i < warnings->n; i++)
        if (warnings->row[i].line == line)
            return true;
    return false;
}

static void note_lines_without_victim(struct reason *out, const struct run *r)
{
    const struct sim_plan *plan = &r->c->sim;
    const uint32_t before = out->n_notes;
    for (const struct fault_plan *f = plan->faults; f != NULL && f < plan->faults + plan->n_faults; f++)
        if (f->holder_of != 0 && (f == plan->faults || f[-1].line != f->line) && !line_has_event(r, f->line))
            reason_add_note(out, PHRASE("line {} did nothing, because nobody [?led|held {:name}] when it was due[?, or "
                                        "sent such a message]",
                                        plan, f->line, is_leadership(&r->model, f->holder_of - 1),
                                        resource_name(&r->model, f->holder_of - 1),
                                        fault_table[f->kind].verb == NONE16 || fault_hits(f, HITS_MESSAGE)));
    for (uint32_t i = 0; i < r->c->n_random_lines && out->n_notes == before; i++)
        if (!line_has_event(r, r->c->random_lines[i]) && !has_warning(r->c, r->c->random_lines[i]))
            reason_add_note(out, PHRASE("line {} hit nothing with this seed", r->c->random_lines[i]));
}

/* A fault that waits for an event is left out: if the event never comes, that is an error of its own. */
static void note_unmet_faults(struct reason *out, const struct run *r)
{
    const struct sim_plan *plan = &r->c->sim;
    uint32_t told = 0;
    for (const struct fault_plan *f = plan->faults;
         f != NULL && f < plan->faults + plan->n_faults && told < FAULTS_TOLD; f++) {
        const char *word = f->kind == FAULT_LOSE_SECTOR ? "lose-sector" : fault_table[f->kind].may;
        const bool is_dated = f->at >= 0 && !fault_is_chosen(r->c, f) && !kind_has(f->kind, KIND_TIMING) &&
                              word != NULL;
        const char *why = is_dated ? why_unmet(r, f) : NULL;
        if (why == NULL)
            continue;
        reason_add_note(out, PHRASE("the `{}` in line {} did nothing, because {}", word, f->line, PHRASE(why, f->at)));
        told++;
    }
}

static bool leads_until(const struct model_plan *p)
{
    for (uint32_t pc = 0; pc < p->n_code; pc++)
        if (p->code[pc].op == OP_LEAD && step_has_due(&p->code[pc]))
            return true;
    return false;
}

void reason_note_unused(struct reason *out, const struct run *r)
{
    struct text dropped = reason_dropped_messages(r);
    if (dropped.n > 0 || dropped.failed)
        reason_add_note(out, dropped);
    if (outcome_verdict(r) != VERDICT_HOLDS)
        return;
    if (served_unanswered(m_of(r->sim)) != NULL)
        reason_add_note(out, reason_unanswered(r));
    if (values_pass_through_c(&r->model))
        reason_add_note(out, PHRASE("no-lost-update and right-result were not judged for values that pass through C"));
    if (reason_nobody_led(r))
        reason_add_note(out, PHRASE("no node reached a `lead` step[? before its `until` time], so the rules about "
                                    "leaders had nothing to judge",
                                    leads_until(&r->model)));
    if (reason_nobody_decided(r))
        reason_add_note(out, PHRASE("no node decided anything, so the rule agreement had nothing to judge"));
    note_lines_without_victim(out, r);
    note_unmet_faults(out, r);
}
