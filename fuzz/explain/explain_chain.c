/* SPDX-License-Identifier: MIT
 *
 * explain_chain.c - what led to a result: where its slice begins (scenarios/src/analysis/slice.h).
 *
 * The slice begins with what the broken rule looks at. For something that never happened, it begins with the last
 * steps of whoever could have done it. A fault can work by what does not happen, as a renewal that is never sent.
 * So each fault without which the rule holds is added, also if no dependence leads to it.
 */
#include <string.h>

#include "fuzz/explain/explain_part.h"
#include "model/plan/internal_events.h"
#include "scenarios/src/analysis/setter.h"
#include "scenarios/src/analysis/unsent.h"

#define DOERS_MAX 3    /* threads that could have done something */
#define EFFECTS_MAX 12 /* that get a line each. More come from a loop, whose line counts them */

static void chain_add(struct chain *k, uint32_t record, enum link_why why)
{
    (void)slice_add_record(&k->slice, record > k->n ? 0 : record, why, 0);
}

/* --- where it begins --------------------------------------------------------------------------------- */

/* The last record that is no note, of the first n. */
static uint32_t last_of(const struct chain *k, uint32_t n)
{
    while (n > 0 && record_is_note(&k->x->c->model, &k->records[n - 1]))
        n--;
    return n;
}

/* For `never decreases`: the change before the decrease left the value at its highest. */
static void add_peak(struct chain *k, const struct found *found, uint32_t decrease)
{
    const struct model_plan *p = k->x->steps.p;
    if (decrease == 0 || p->exprs[found->op].code != EX_MONOTONIC)
        return;
    struct found operand = {.row = NONE16, .value = found->value};
    for (operand.op = found->op - (uint32_t)p->exprs[found->op].imm; operand.op < found->op; operand.op++)
        chain_add(k, last_change(p, &operand, k->records, slice_statement_of(&k->x->steps, decrease) - 1),
                  LINK_CONFLICT);
}

uint32_t explain_source(const struct run *run, const struct found *found, bool always, uint32_t n)
{
    uint32_t kept;
    const struct record *records = sim_trace(run->sim, &kept);
    struct found any = *found;
    any.row = always ? NONE16 : any.row;
    return last_change(&run->c->model, &any, records, n < kept ? n : kept);
}

/* All side effects, among the first n records, that have the text of this one. */
static void add_counted_effects(struct chain *k, uint32_t last, uint32_t n)
{
    const struct record *like = last == 0 ? NULL : &k->records[last - 1];
    for (uint32_t added = 0; like != NULL && like->verb == V_EFFECTS && n > 0 && added < EFFECTS_MAX; n--)
        if (k->records[n - 1].verb == V_EFFECTS &&
            k->records[n - 1].field[EFFECTS_VALUE] == like->field[EFFECTS_VALUE]) {
            chain_add(k, n, LINK_CONFLICT);
            added++;
        }
}

static bool counts_effects(const struct model_plan *p, const struct found *found)
{
    return p->exprs[found->op].code == EX_FACT && p->facts[p->exprs[found->op].arg].kind == FACT_EFFECTS;
}

/* The events that gave a line the values that broke it. The latest gets the reason `last`. False: there are none. */
static bool add_sources(struct chain *k, const struct found *found, uint32_t n_found, bool always, uint32_t n,
                        enum link_why last)
{
    const struct run *run = k->x->run;
    uint32_t latest = 0;
    for (uint32_t i = 0; i < n_found; i++) {
        uint32_t source = explain_source(run, &found[i], always, n);
        latest = source > latest ? source : latest;
    }
    chain_add(k, latest, last);
    for (uint32_t i = 0; i < n_found; i++) {
        chain_add(k, explain_source(run, &found[i], always, n), LINK_CONFLICT);
        chain_add(k, explain_source(run, &found[i], false, n), LINK_CONFLICT);
        add_peak(k, &found[i], latest);
        if (counts_effects(&run->c->model, &found[i]))
            add_counted_effects(k, explain_source(run, &found[i], false, n), n);
    }
    return latest != 0;
}

static void add_setters(struct chain *k, const struct found *found, uint32_t n_found, ns at)
{
    for (uint32_t i = 0; i < n_found; i++) {
        const struct setter setter = setter_of(&k->x->steps, &found[i], at, k->slice.end);
        slice_add_step(&k->slice, setter.step, 0, 0)->is_evidence = true;
        slice_add_record(&k->slice, setter.record, LINK_STATE, 0)->is_evidence = true;
        chain_add(k, setter.crash, LINK_STATE);
    }
}

static bool is_refusal(const struct model_plan *p, const struct record *r)
{
    return r->verb == V_REFUSES || r->verb == V_REPEATS ||
           (r->verb == V_FAILED && r->object == p->error_name[ERR_LEASE_LOST]);
}

/* Such an error follows from a lost lease, and does not lead to it. */
static bool tells_of_loss(const struct model_plan *p, const struct record *error)
{
    return error->object == p->error_name[ERR_NOT_HOLDER] || error->object == p->error_name[ERR_LEASE_LOST] ||
           error->object == p->error_name[ERR_ZOMBIE];
}

/* A case can also hold by several safeguards that cover for each other, or by its own lines, such as a `where`. */
static uint32_t last_unusual_refusal(const struct chain *k)
{
    const struct steps *s = &k->x->steps;
    for (uint32_t i = k->n; i-- > 0;) {
        const struct record *r = &k->records[i];
        const struct executed *step = s->step_of[i] == 0 ? NULL : step_at(s, s->step_of[i]);
        if (r->verb == V_REPEATS || (r->verb == V_FAILED && tells_of_loss(s->p, r) && step != NULL &&
                                     s->p->clients[step->client].keeps_for == NONE16))
            return i + 1;
        if (explain_is_unusual_refusal(k->x, i + 1))
            return i + 1;
    }
    return 0;
}

/* What was refused when the case would have broken without one of its gates, or before; 0: nothing was. */
static uint32_t refusal_by(const struct chain *k, const struct replayed *without)
{
    const struct explanation *x = k->x;
    uint32_t any = 0;
    for (uint32_t i = k->n; i-- > 0;) {
        const struct record *r = &k->records[i];
        if (!is_refusal(&x->c->model, r) || r->at > without->at || is_inner_event(&x->c->model, r) ||
            (any > 0 && r->at < k->records[any - 1].at))
            continue;
        /* Of several at one instant, that of the node which would have broken the rule. */
        if (r->verb == V_REFUSES && without->node != NULL &&
            strcmp(x->c->sim.names->text[r->object], without->node) == 0)
            return i + 1;
        any = any > 0 ? any : i + 1;
    }
    return any;
}

/* Of a case that held: the refusal of each gate that it needs. Only the first may come long before the rule
 * would break. */
static void add_refusals(struct chain *k)
{
    const struct explanation *x = k->x;
    ns first = NS_NEVER;
    for (const struct gate_fact *g = x->gate; g < x->gate + x->n_gates; g++)
        first = replay_breaks(&g->replay) && g->replay.at < first ? g->replay.at : first;
    for (const struct gate_fact *g = x->gate; g < x->gate + x->n_gates; g++) {
        const uint32_t refusal = replay_breaks(&g->replay) ? refusal_by(k, &g->replay) : 0;
        if (refusal != 0 && (g->replay.at == first || g->replay.at - k->records[refusal - 1].at < SLICE_LONG))
            chain_add(k, refusal, LINK_BROKE);
    }
    if (k->slice.members.n == 0 || !x->c->sim.is_seeded) /* a seeded run has many, of which the last means little */
        chain_add(k, last_unusual_refusal(k), LINK_STATE);
}

uint32_t explain_open_lock(const struct run *run, const struct violation *v, uint32_t after)
{
    uint32_t n;
    const struct record *r = sim_trace(run->sim, &n);
    for (uint32_t i = after; i < v->record; i++) {
        bool open = r[i].verb == V_LOCKS;
        for (uint32_t j = i; open && j < v->record; j++)
            open = (r[j].verb != V_APPLIES && r[j].verb != V_UNDOES) || r[j].object != r[i].object;
        if (open)
            return i + 1;
    }
    return 0;
}

/* The events that gave a rule of the file the values that broke it. */
static void add_evidence(struct chain *k, const struct violation *v)
{
    const struct evidence *e = &k->x->run->evidence[v->invariant - INVARIANTS];
    (void)add_sources(k, e->found, e->n_found, breaks_at_once(e->breach.line), v->record, LINK_CONFLICT);
    add_setters(k, e->found, e->n_found, v->at);
    for (uint32_t i = explain_open_lock(k->x->run, v, 0); i != 0; i = explain_open_lock(k->x->run, v, i))
        chain_add(k, i, LINK_STATE);
}

static void add_state(struct chain *k, const struct record *r)
{
    chain_add(k, r == NULL ? 0 : (uint32_t)(r - k->records) + 1, LINK_STATE);
}

/* The first shipment of a write that got lost on its way to the replica. */
static void add_lost_shipment(struct chain *k, const struct replica_write *w, name_id to)
{
    for (const struct record *r = k->records + w->logged; r < k->records + k->n; r++) {
        if (r->verb != V_LOSES || r->cause <= w->logged || r->field[LOSES_TO] != to)
            continue;
        const struct record *sent = &k->records[r->cause - 1];
        if (sent->verb == V_SHIPS && sent->actor == k->records[w->logged - 1].actor) {
            add_state(k, r);
            return;
        }
    }
}

/* A promotion sends no message to those whom it misleads, so no cause leads to it. */
static void add_failover(struct chain *k, const struct failover *f)
{
    const struct missed_write *m = &f->missed;
    add_state(k, f->two.promotion);
    add_state(k, f->two.restart);
    if (f->lost != NULL) {
        chain_add(k, f->lost->acknowledged, LINK_STATE);
        add_state(k, failover_turn(f, f->lost));
        add_lost_shipment(k, f->lost, failover_turn(f, f->lost)->actor);
    }
    if (m->served == NULL)
        return;
    add_state(k, m->done);
    add_state(k, m->served);
    add_state(k, failover_last(f, m->lacker, V_LEADS, V_REWINDS, m->served));
    if (m->write != NULL)
        add_lost_shipment(k, m->write, failover_name(f, m->lacker));
}

static void begin(struct chain *k)
{
    const struct explanation *x = k->x;
    if (x->what == EXPLAINED_HOLDS)
        add_refusals(k);
    const struct other_ending *ending = x->what == EXPLAINED_HOLDS ? x->run->result.ending : NULL;
    for (uint32_t i = 0; ending != NULL && i < ending->is.n; i++)
        chain_add(k, explain_last_change(x->run, ending->entry[i].place), LINK_CAUSE);
    if (x->what == EXPLAINED_RULE) {
        chain_add(k, x->run->violation[x->index].record, LINK_BROKE);
        chain_add(k, explain_conflict(x->run, &x->run->violation[x->index]), LINK_CONFLICT);
        if (x->invariant >= INVARIANTS)
            add_evidence(k, &x->run->violation[x->index]);
        if (RULES_OF_RESULTS >> x->invariant & 1 && x->run->result.differs.place.kind == PLACE_EFFECT)
            add_counted_effects(k, x->run->violation[x->index].record, k->n);
        add_failover(k, &x->failover);
    } else if (x->what == EXPLAINED_ALWAYS || x->what == EXPLAINED_EXPECTATION) {
        const struct miss *m = &x->run->misses[x->index];
        bool always = x->what == EXPLAINED_ALWAYS;
        add_setters(k, m->found, m->n_found, m->at);
        if (m->near != 0)
            chain_add(k, m->near, LINK_BROKE);
        else if (!add_sources(k, m->found, m->n_found, always, m->records, LINK_BROKE) && always &&
                 x->c->expectations[m->expectation].reads.bits == 0)
            chain_add(k, last_of(k, m->records), LINK_BROKE);
    }
}

static void add_doers(struct chain *k)
{
    const struct explanation *x = k->x;
    const struct model_plan *p = &x->c->model;
    const struct violation *v = x->what == EXPLAINED_RULE ? &x->run->violation[x->index] : NULL;
    uint8_t *wanted = arena_alloc(&k->x->arena, p->n_code + 1);
    for (uint32_t client = 0, n = 0; wanted != NULL && client < p->n_clients && n < DOERS_MAX; client++) {
        bool waits = v != NULL && v->invariant == INV_PROGRESS && v->node == doer_name(p, client);
        if (!waits && !(v != NULL ? doer_of_rule(x->run, v, client, wanted)
                                  : doer_of_miss(x->run, &x->run->misses[x->index], client, wanted)))
            continue;
        slice_add_thread(&k->slice, (uint16_t)client, wanted);
        n++;
    }
}

/* An error that nothing handles ends a program, and with it all that the program would still have done. */
static void add_fatal_errors(struct chain *k)
{
    const struct steps *s = &k->x->steps;
    for (uint32_t i = 0, n = k->slice.members.n; i < n; i++) {
        struct slice_member m = k->slice.members.row[i];
        const struct record *error = m.step == 0 ? NULL : doer_fatal_error(k->x->run, step_at(s, m.step)->client);
        if (error != NULL && error < k->records + k->slice.end && !tells_of_loss(s->p, error))
            (void)slice_add_record(&k->slice, (uint32_t)(error - k->records) + 1, LINK_STATE, m.distance + SLICE_HOP);
    }
}

enum need explain_need_of(const struct explanation *x, uint32_t record)
{
    for (const struct fault_fact *f = x->fault; f < x->fault + x->n_faults; f++)
        if (f->record == record)
            return f->need == NEED_NOT && f->without.end != REPLAY_SAME ? NEED_UNASKED : (enum need)f->need;
    return NEED_UNASKED;
}

/* The first message that a closed link stopped. The trace does not say which link that was. */
static uint32_t first_stopped(const struct chain *k, uint32_t cut)
{
    for (uint32_t i = cut; i < k->slice.end && k->records[i].verb != V_HEALS; i++)
        if (k->records[i].verb == V_LOSES || k->records[i].verb == V_HOLDS)
            return i + 1;
    return 0;
}

/* What follows from a SIGTERM: the steps that it interrupts, the threads that stop, and the end of the process. */
static void add_shutdown(struct chain *k, uint32_t sigterm)
{
    const struct model_plan *p = &k->x->c->model;
    for (uint32_t i = sigterm; i < k->slice.end; i++) {
        const struct record *r = &k->records[i];
        const bool is_handled = r->verb == V_FAILED && r->object == p->error_name[ERR_SIGTERM];
        const name_id node = r->verb == V_CRASHES ? r->actor : record_node(p, r);
        if ((!is_handled && r->verb != V_STOPS && r->verb != V_CRASHES) || node != k->records[sigterm - 1].actor)
            continue;
        (void)slice_add_record(&k->slice, i + 1, LINK_ABSENCE, SLICE_HOP);
        if (r->verb == V_CRASHES)
            return;
    }
}

static void add_needed_faults(struct chain *k)
{
    for (const struct fault_fact *f = k->x->fault; f < k->x->fault + k->x->n_faults; f++) {
        /* A rule that also breaks without faults may break in another way then. */
        if (f->record != 0 && f->record <= k->slice.end && k->x->calm.end != REPLAY_HOLDS)
            (void)slice_add_record(&k->slice, f->record, LINK_CAUSE, 4 * SLICE_HOP);
        if (f->record == 0 || (f->need != NEED_NEEDED && f->need != NEED_EITHER))
            continue;
        uint16_t verb = k->records[f->record - 1].verb;
        (void)slice_add_record(&k->slice, f->record, LINK_ABSENCE, SLICE_HOP);
        const struct record *stop = broadcast_stop_of(k->x->run, &k->records[f->record - 1]);
        if (stop != NULL)
            (void)slice_add_record(&k->slice, (uint32_t)(stop - k->records) + 1, LINK_ABSENCE, SLICE_HOP);
        if (verb == V_GETS_SIGTERM)
            add_shutdown(k, f->record);
        if (verb == V_CUTS || verb == V_PARTITIONS)
            (void)slice_add_record(&k->slice, first_stopped(k, f->record), LINK_CAUSE, 2 * SLICE_HOP);
    }
}

uint32_t explain_chain_end(const struct explanation *x)
{
    const struct violation *v = &x->run->violation[x->index];
    if (x->what == EXPLAINED_ALWAYS || x->what == EXPLAINED_EXPECTATION)
        return x->run->misses[x->index].records;
    if (x->what != EXPLAINED_RULE || rule_waits(v->invariant) || RULES_OF_RESULTS >> v->invariant & 1)
        return x->steps.n_records;
    return v->record;
}

void explain_chain(struct explaining *e)
{
    struct explanation *x = e->x;
    struct chain k = {.x = x, .records = x->steps.record, .n = x->steps.n_records};
    if (x->what == EXPLAINED_END || !slice_begin(&k.slice, x->run, &x->steps, explain_chain_end(x), &x->arena))
        return;
    x->broke_after = k.slice.end;
    explain_note_changes(x);
    x->stall = x->what == EXPLAINED_RULE    ? stall_of_violation(x->run, &x->run->violation[x->index])
               : x->what == EXPLAINED_HOLDS ? stall_of_run(x->run)
                                            : stall_of_miss(x->run, &x->run->misses[x->index]);
    if (x->stall.to == 0 || x->invariant >= INVARIANTS) /* the last grant before a stall is no violation */
        begin(&k);
    if (explain_requests(&k)) {
        add_needed_faults(&k);
        if (!x->arena.failed)
            explain_choose_links(&k);
        return;
    }
    if (x->what != EXPLAINED_HOLDS)
        add_doers(&k);
    slice_follow(&k.slice);
    add_needed_faults(&k);
    if (x->what != EXPLAINED_HOLDS)
        add_fatal_errors(&k);
    slice_follow(&k.slice);
    if (!x->arena.failed)
        explain_cause(e, &k);
    if (!x->arena.failed)
        explain_between(&k);
    if (!x->arena.failed)
        explain_choose_links(&k);
    explain_divergence(e);
    if (!x->arena.failed)
        explain_close_gaps(&k);
}
