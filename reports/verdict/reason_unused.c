/* SPDX-License-Identifier: MIT
 *
 * reason_unused.c - notes on what a file says and a run did not use: messages that a full mailbox dropped, a `lead`
 * or `decide` that nobody reached, and a fault that met no message.
 */
#include "reports/text/template.h"
#include "reports/verdict/reason.h"
#include "scenarios/facts/dropped.h"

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

bool reason_nobody_led(const struct run *r) { return r->model.leadership != 0 && !has_verb(r, V_TAKES_LEAD); }
/* C code that leads need not be meant to decide. */
bool reason_nobody_decided(const struct run *r)
{
    return r->model.decisions > 0 && !has_verb(r, V_DECIDES) &&
           !(plan_is_opaque(&r->model) && has_verb(r, V_TAKES_LEAD));
}

static bool line_has_event(const struct run *r, uint32_t line)
{
    uint32_t n;
    const struct record *records = sim_trace(r->sim, &n);
    for (uint32_t i = 0; i < n; i++)
        if (records[i].line == line)
            return true;
    return false;
}

/* A fault that waits for an event is left out: if the event never comes, that is an error of its own. */
static void note_unmet_faults(struct reason *out, const struct run *r)
{
    const struct sim_plan *plan = &r->c->sim;
    uint32_t told = 0;
    for (uint32_t i = 0; i < plan->n_faults && told < FAULTS_TOLD; i++) {
        const struct fault_plan *f = &plan->faults[i];
        if (!fault_hits(f, HITS_MESSAGE) || kind_has(f->kind, KIND_TIMING) || f->at < 0 || line_has_event(r, f->line))
            continue;
        reason_add_note(out, PHRASE("the `{}` in line {} did nothing, because no such message was sent from {:time} on",
                                    fault_table[f->kind].may, f->line, f->at));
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
    if (reason_nobody_led(r))
        reason_add_note(out, PHRASE("no node reached a `lead` step[? before its `until` time], so the rules about "
                                    "leaders had nothing to judge",
                                    leads_until(&r->model)));
    if (reason_nobody_decided(r))
        reason_add_note(out, PHRASE("no node decided anything, so the rule agreement had nothing to judge"));
    note_unmet_faults(out, r);
}
