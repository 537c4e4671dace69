/* SPDX-License-Identifier: MIT
 *
 * explain_cause.c - chooses the step to blame in a run whose nodes send messages (scenarios/src/analysis/decisive.h).
 *
 * The best evidence is a *cure*: a safeguard of the file with which the same faults break nothing. There are three
 * cases:
 *
 *  1. The cure can be switched on during a run. The step is the last at which that still helps (explain_switch.c).
 *  2. It cannot, as with a longer timeout. The step is the first that the cure changes, apart from times.
 *  3. The cure adds a `save`. That shifts all later steps and may help by luck, so it is named only together with a
 *     value that a crash has lost.
 *
 * Without a cure, the patterns of decisive.h choose the step. Its evidence is then added to the slice. A lost local
 * variable (explain_lost.c) is the cause unless the cure acts on another node, or before the crash.
 */
#include "fuzz/explain/explain_part.h"
#include "model/program/summary.h"

static bool is_compared(const struct record *r) { return record_is_outward(r) || r->verb == V_SWITCHES_OFF; }

static bool same_value(const struct model_plan *p, struct value a, const struct model_plan *q, struct value b)
{
    if (a.tag != b.tag)
        return false;
    if (a.tag == TAG_NAME || a.tag == TAG_TEXT)
        return explain_same_name(p, (name_id)a.v, q, (name_id)b.v);
    return a.tag == TAG_NS || a.tag == TAG_NONE || a.v == b.v;
}

static struct value field_of(const struct record *r, uint32_t i) { return (struct value){r->field[i], r->tag[i]}; }

static bool same_deed(const struct model_plan *p, const struct record *a, const struct model_plan *q,
                      const struct record *b)
{
    bool same = a->verb == b->verb && explain_same_name(p, a->object, q, b->object);
    for (uint32_t i = 0; same && a->verb != V_SENDS && i < p->sim->verbs[a->verb].fields; i++)
        same = same_value(p, field_of(a, i), q, field_of(b, i));
    if (!same || a->verb != V_SENDS)
        return same;
    const uint32_t n = p->sends[a->field[SENDS_SEND]].n;
    same = n == q->sends[b->field[SENDS_SEND]].n && same_value(p, field_of(a, SENDS_KIND), q, field_of(b, SENDS_KIND));
    for (uint32_t i = 0; same && i < n; i++)
        same = same_value(p, sent_value(a, i), q, sent_value(b, i));
    return same;
}

/* The first event of a run that its thread does not have at the same place in the other run; NULL: none. */
static const struct record *first_change(const struct run *run, const struct run *other)
{
    const struct model_plan *p = &run->c->model, *q = &other->c->model;
    uint32_t n, n_theirs;
    const struct record *ours = sim_trace(run->sim, &n), *theirs = sim_trace(other->sim, &n_theirs), *first = NULL;
    for (uint32_t client = 0; client < p->n_clients; client++)
        for (uint32_t i = 0, twin = 0; i < n && (first == NULL || &ours[i] < first); i++) {
            if (!is_compared(&ours[i]) || ours[i].actor != doer_name(p, client))
                continue;
            while (twin < n_theirs &&
                   !(is_compared(&theirs[twin]) && explain_same_name(p, ours[i].actor, q, theirs[twin].actor)))
                twin++;
            if (twin == n_theirs || !same_deed(p, &ours[i], q, &theirs[twin++]))
                first = &ours[i];
        }
    return first;
}

/* The first step of a plan whose line the other plan lacks; NULL: none. */
static const struct instr *extra_step(const struct model_plan *p, const struct model_plan *other)
{
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (step_has_line(k) && k->origin == 0 && !plan_has_line(other, k->line))
            return k;
    return NULL;
}

/* The event by which a thread acts on what it did at this point: the next that others can see, before its next
 * `receive`. Without one, it is the message that the thread was handling. */
static const struct record *event_at(const struct explanation *x, struct switch_point point)
{
    const struct steps *s = &x->steps;
    const struct record *handled = NULL;
    bool has_passed = false;
    for (uint32_t i = 1, receives = 0; i <= s->list.n && receives <= point.receives; i++) {
        const struct executed *step = step_at(s, i);
        if (step->client == point.client && step->k->op == OP_RECEIVE)
            receives++;
        if (step->client != point.client || receives != point.receives)
            continue;
        has_passed |= step->began > point.at || (step->began == point.at && step->k->line >= point.line);
        for (uint32_t r = step->first; r < step->end && r < s->n_records; r++) {
            if (s->step_of[r] == i && s->record[r].verb == V_RECEIVED)
                handled = &s->record[r];
            else if (s->step_of[r] == i && has_passed && record_is_outward(&s->record[r]))
                return &s->record[r];
        }
    }
    return handled;
}

/* A safeguard that changes the run before a needed fault may only make that fault miss. */
static bool precedes_needed_fault(const struct explanation *x, const struct record *r)
{
    for (const struct fault_fact *f = x->fault; f < x->fault + x->n_faults; f++)
        if (f->need == NEED_NEEDED && f->at > r->at)
            return true;
    return false;
}

static const struct record *first_departure(const struct run *run, const struct run *cured)
{
    const struct record *ours = first_change(run, cured), *theirs = first_change(cured, run);
    if (ours == NULL || !record_is_outward(ours) || (theirs != NULL && theirs->at < ours->at))
        return NULL;
    return ours;
}

/* Of several cures, the one that changes the run last is the most precise. */
static void note_cure(struct explaining *e, uint32_t gate, const struct run *cured)
{
    struct explanation *x = e->x;
    const struct instr *k = extra_step(&cured->c->model, &x->c->model);
    if (k != NULL && k->op == OP_SAVE) {
        x->saving_cure = (struct cure){.gate = gate, .line = k->line};
        return;
    }
    k = k != NULL ? k : extra_step(&x->c->model, &cured->c->model);
    if (k == NULL)
        return;
    const struct switch_point point = explain_last_switch(e, gate, &cured->c->model);
    const struct record *first = first_departure(x->run, cured);
    const struct record *last = point.client == NONE16 ? NULL : event_at(x, point);
    if (last == NULL && first != NULL && precedes_needed_fault(x, first))
        return;
    const struct record *marked = last != NULL ? last : first;
    if (first != NULL && last != NULL && first > last && record_is_outward(last) && first->actor == last->actor &&
        first->at == last->at)
        marked = first; /* of several events at that moment, it is the one that the safeguard changes */
    const uint32_t record = marked == NULL ? 0 : (uint32_t)(marked - x->steps.record) + 1;
    if (record > x->cure.departure && record <= explain_chain_end(x) && x->steps.step_of[record - 1] != 0)
        x->cure = (struct cure){gate, marked != first ? point.line : k->line, record, marked != first};
}

static bool has_cause(const struct explanation *x)
{
    return x->c->model.n_sends > 0 && (x->what == EXPLAINED_RULE || x->what == EXPLAINED_ALWAYS);
}

void explain_cures(struct explaining *e)
{
    struct explanation *x = e->x;
    for (const struct gate_fact *g = x->gate; has_cause(x) && g < x->gate + x->n_gates; g++) {
        if (g->gate < GATES || g->replay.end != REPLAY_HOLDS)
            continue;
        struct run *cured = replay_open(e, &g->replay.change, 0);
        if (cured != NULL)
            note_cure(e, g->gate, cured);
        run_free(cured);
    }
}

static bool is_idle(const void *x, uint32_t record) { return explain_need_of(x, record) == NEED_NOT; }

bool explain_is_evidence(const struct explanation *x, uint32_t record, uint32_t step)
{
    const struct decisive *d = &x->decisive;
    if (record == 0)
        return step != 0 && step == d->assignment;
    bool found = record == d->record || record == d->earlier || record == d->message || record == d->crash;
    found |= record == d->own.record || record == d->other.record;
    for (uint32_t i = 0; i < QUORUM_MAX; i++)
        found |= record == d->own.sent[i] || record == d->other.sent[i];
    return found;
}

static bool cure_follows_loss(const struct explanation *x, const struct decisive *loss)
{
    return x->cure.departure > loss->crash && node_at(&x->steps, x->cure.departure) == node_at(&x->steps, loss->record);
}

static void choose_decisive(struct chain *k, const struct violation *v, const struct decisive *local)
{
    struct explanation *x = k->x;
    if (x->saving_cure.line != 0 || x->cure.line == 0)
        x->decisive = decisive_lost_state(&k->slice, is_idle, x);
    const bool is_unproved = x->saving_cure.line == 0 && k->slice.of_step[x->decisive.assignment] == 0;
    if (x->decisive.record != 0 && is_unproved) {
        /* No dependence leads to this loss, so a lost local variable, or a message that should not have counted, is
         * the better evidence. */
        const struct decisive other = local->record != 0 ? *local : decisive_in_run(&k->slice, v);
        if (other.kind == DECISIVE_LOST || other.kind == DECISIVE_STALE || other.kind == DECISIVE_TWICE ||
            other.kind == DECISIVE_LOWERED)
            x->decisive = other;
    }
    if (x->decisive.record != 0)
        x->cure = x->saving_cure;
    else if (local->record != 0 && (x->cure.line == 0 || cure_follows_loss(x, local)))
        x->decisive = *local;
    else if (x->cure.line != 0)
        x->decisive = decisive_at(&k->slice, v, x->cure.departure);
    else
        x->decisive = decisive_in_run(&k->slice, v);
}

static void add_evidence(struct chain *k, const struct violation *v)
{
    const struct explanation *x = k->x;
    for (uint32_t i = 1; i <= k->slice.end; i++)
        if (explain_is_evidence(x, i, 0))
            (void)slice_add_record(&k->slice, i, LINK_CAUSE, i == x->decisive.record ? 0 : 3 * SLICE_HOP);
    struct slice_member *assignment = slice_add_step(&k->slice, x->decisive.assignment, 0, 2 * SLICE_HOP);
    if (x->decisive.kind == DECISIVE_LOST)
        assignment->crash = x->decisive.crash;
    uint32_t vote[2 * QUORUM_MAX];
    for (uint32_t i = 0, n = decisive_double_votes(&k->slice, v, vote); i < n; i++)
        slice_add_record(&k->slice, vote[i], LINK_CAUSE, 3 * SLICE_HOP)->is_evidence = true;
}

void explain_cause(struct explaining *e, struct chain *k)
{
    struct explanation *x = k->x;
    if (x->what != EXPLAINED_RULE && x->what != EXPLAINED_ALWAYS)
        return;
    const struct violation *v = x->what == EXPLAINED_RULE ? &x->run->violation[x->index] : NULL;
    const struct decisive local = explain_lost_locals(e, k);
    if (has_cause(x)) {
        choose_decisive(k, v, &local);
        add_evidence(k, v);
    }
    slice_follow(&k->slice);
}
