/* SPDX-License-Identifier: MIT
 *
 * explain_chain.c - what led to a result: where its slice begins (scenarios/facts/slice.h), and what of it is told.
 *
 * The slice begins with what the broken rule looks at. For something that never happened, it begins with the last
 * steps of whoever could have done it. A fault can work by what does not happen, as a renewal that is never sent.
 * So each fault without which the rule holds is added, also if no dependence leads to it.
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/explain/explain_part.h"
#include "model/plan/inner.h"

#define TOLD_MAX 20 /* lines, beside those that are always told */
#define ALIKE_MAX 2 /* lines for one line of one thread's program, as a loop repeats it */
#define DOERS_MAX 3 /* threads that could have done something */
/* These are added to the distance of a step inside a library's protocol, which the user did not write. */
#define IN_LIBRARY 9
#define IN_BROKEN_LIBRARY 4 /* if a rule about grants broke, the protocol itself is in question */

struct chain {
    struct explanation *x;
    struct slice slice;
    const struct record *records;
    uint32_t n;
};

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

uint32_t explain_source(const struct run *run, const struct found *found, bool always, uint32_t n)
{
    uint32_t kept;
    const struct record *records = sim_trace(run->sim, &kept);
    struct found any = *found;
    any.row = always ? NONE16 : any.row;
    return last_change(&run->c->model, &any, records, n < kept ? n : kept);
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
    }
    return latest != 0;
}

/* Of a case that held: what was refused when it would have broken without the gate that it rests on; 0: nothing was. */
static uint32_t last_refusal(const struct chain *k)
{
    const struct explanation *x = k->x;
    const struct replayed *first = NULL;
    uint32_t any = 0;
    for (uint32_t i = 0; i < x->n_gates; i++)
        if (replay_breaks(&x->gate[i].replay) && (first == NULL || x->gate[i].replay.at < first->at))
            first = &x->gate[i].replay;
    for (uint32_t i = k->n; first != NULL && i-- > 0;) {
        const struct record *r = &k->records[i];
        if ((r->verb != V_REFUSES && r->verb != V_REPEATS) || r->at > first->at || is_inner_event(&x->c->model, r) ||
            (any > 0 && r->at < k->records[any - 1].at))
            continue;
        /* Of several at one instant, that of the node which would have broken the rule. */
        if (r->verb == V_REFUSES && first->node != NULL && strcmp(x->c->sim.names->text[r->object], first->node) == 0)
            return i + 1;
        any = any > 0 ? any : i + 1;
    }
    return any;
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
        chain_add(k, last_refusal(k), LINK_BROKE);
    if (x->what == EXPLAINED_RULE) {
        chain_add(k, x->run->violation[x->index].record, LINK_BROKE);
        chain_add(k, explain_conflict(x->run, &x->run->violation[x->index]), LINK_CONFLICT);
        if (x->invariant >= INVARIANTS)
            add_evidence(k, &x->run->violation[x->index]);
        add_failover(k, &x->failover);
    } else if (x->what == EXPLAINED_ALWAYS || x->what == EXPLAINED_EXPECTATION) {
        const struct miss *m = &x->run->misses[x->index];
        bool always = x->what == EXPLAINED_ALWAYS;
        if (m->near != 0)
            chain_add(k, m->near, LINK_BROKE);
        else if (!add_sources(k, m->found, m->n_found, always, m->records, LINK_BROKE) && always)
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

/* Such an error follows from the failure, and does not lead to it. */
static bool tells_of_loss(const struct model_plan *p, const struct record *error)
{
    return error->object == p->error_name[ERR_NOT_HOLDER] || error->object == p->error_name[ERR_LEASE_LOST] ||
           error->object == p->error_name[ERR_ZOMBIE];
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
        if (verb == V_CUTS || verb == V_PARTITIONS)
            (void)slice_add_record(&k->slice, first_stopped(k, f->record), LINK_CAUSE, 2 * SLICE_HOP);
    }
}

/* How many records there were when the rule broke. */
static uint32_t chain_end(const struct explanation *x)
{
    const struct violation *v = &x->run->violation[x->index];
    if (x->what == EXPLAINED_ALWAYS || x->what == EXPLAINED_EXPECTATION)
        return x->run->misses[x->index].records;
    if (x->what != EXPLAINED_RULE || rule_waits(v->invariant) || RULES_OF_RESULTS >> v->invariant & 1)
        return x->steps.n_records;
    return v->record;
}

/* --- the run without faults ---------------------------------------------------------------------------- */

/* The two runs are compiled apart, so a name may have two numbers. */
static bool same_name(const struct model_plan *p, name_id a, const struct model_plan *q, name_id b)
{
    return a == NONE16 || b == NONE16 ? a == b : strcmp(p->sim->names->text[a], q->sim->names->text[b]) == 0;
}

static bool same_event(const struct model_plan *p, const struct record *a, const struct model_plan *q,
                       const struct record *b)
{
    if (a->verb != b->verb || a->line != b->line || !same_name(p, a->actor, q, b->actor) ||
        !same_name(p, a->object, q, b->object))
        return false;
    for (uint32_t i = 0; i < p->sim->verbs[a->verb].fields; i++) {
        bool named = a->tag[i] == TAG_NAME || a->tag[i] == TAG_TEXT;
        if (a->tag[i] != b->tag[i] ||
            (named ? !same_name(p, (name_id)a->field[i], q, (name_id)b->field[i]) : a->field[i] != b->field[i]))
            return false;
    }
    return true;
}

/* Both traces are sorted by time. */
static struct divergence first_difference(const struct chain *k, const struct run *other)
{
    const struct model_plan *p = &k->x->c->model, *q = &other->c->model;
    uint32_t n, from = 0;
    const struct record *theirs = sim_trace(other->sim, &n);
    for (const struct chain_link *link = k->x->link; link < k->x->link + k->x->n_links; link++) {
        uint32_t i = link->position;
        const struct record *r = &k->records[i];
        if (!link->told || link->record == 0 || record_is_fault(r) || record_is_note(p, r))
            continue;
        while (from < n && theirs[from].at < r->at)
            from++;
        uint32_t twin = from;
        while (twin < n && theirs[twin].at == r->at && !same_event(p, r, q, &theirs[twin]))
            twin++;
        if (twin < n && theirs[twin].at == r->at)
            continue;
        /* It may be the same step at another time: count how often each run has had it. */
        uint32_t earlier = 0;
        for (uint32_t j = 0; j < i; j++)
            earlier += same_event(p, r, p, &k->records[j]);
        for (twin = 0; twin < n; twin++)
            if (same_event(p, r, q, &theirs[twin]) && earlier-- == 0)
                break;
        return (struct divergence){i + 1, twin < n ? theirs[twin].at : NS_NEVER};
    }
    return (struct divergence){0, NS_NEVER};
}

static void find_divergence(struct explaining *e, struct chain *k)
{
    struct explanation *x = k->x;
    struct replay_open without;
    if (x->what == EXPLAINED_HOLDS || x->n_faults == 0 || (x->calm.end != REPLAY_HOLDS && x->calm.end != REPLAY_OTHER))
        return;
    if (replay_open(e, &x->calm.change, 0, &without))
        x->divergence = first_difference(k, without.run);
    replay_close(&without);
}

/* --- what is told ---------------------------------------------------------------------------------------- */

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
    for (const struct slice_member *m = k->slice.members.row; m < k->slice.members.row + k->slice.members.n; m++)
        if (m->record != 0 && s->step_of[m->record - 1] == step && !record_is_fault(step_record(s, m->record)))
            return true;
    return false;
}

static bool says_something(const struct instr *k)
{
    return k->op == OP_LET || k->op == OP_SHARE || k->op == OP_UNLESS || k->op == OP_END;
}

static bool is_in_library(const struct chain *k, const struct executed *step)
{
    return scenario_protocol_at(k->x->scenario, step->k->origin).of_library;
}

static bool has_wrong_grant(const struct chain *k)
{
    const struct run *run = k->x->run;
    for (const struct violation *v = run->violation; v < run->violation + run->n_violations; v++)
        if (rule_of(&run->model, v->invariant)->kind == INV_PROTOCOL && v->record != 0 &&
            k->slice.of_record[v->record] != 0)
            return true;
    return false;
}

/* Lower ranks are told first. */
static uint32_t rank_of(const struct chain *k, const struct slice_member *m)
{
    const struct steps *s = &k->x->steps;
    if (m->step != 0) {
        const struct executed *step = step_at(s, m->step);
        bool waits = step->k->op == OP_WAIT || step->k->op == OP_WAIT_UNTIL;
        bool begins_protocol = step->next != NULL && step->next->step_end != 0 && step->next->line == step->k->line;
        bool inner = step->k->step_end != 0 || begins_protocol || is_in_library(k, step);
        if (has_events(k, m->step) || !(waits || (!inner && (says_something(step->k) || m->is_last))))
            return NEVER_TOLD;
        return 1u + m->distance + (inner && step->k->flags & STEP_IN_SECTION ? IN_LIBRARY : 0);
    }
    const struct record *r = step_record(s, m->record);
    uint32_t step = s->step_of[m->record - 1];
    if (m->why <= LINK_CONFLICT || m->why == LINK_ABSENCE || explain_need_of(k->x, m->record) == NEED_NEEDED)
        return ALWAYS;
    if (record_is_fault(r))
        return m->distance <= 3 * SLICE_HOP ? ALWAYS : 1u + m->distance;
    if (line_of_statement(k, m->record) != m->record || (record_is_note(s->p, r) && r->verb != V_RELIES))
        return NEVER_TOLD;
    bool inner = m->distance > 0 && r->verb != V_PROMOTES && r->verb != V_ACQUIRES &&
                 (is_inner_event(s->p, r) || r->verb == V_ADMITS || r->verb == V_OPENS) &&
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

/* A poll, a renewal or a condition says the same in each round. */
static uint32_t alike_max(const struct steps *s, const struct chain_link *link)
{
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
    for (uint32_t i = 0; rank != NULL && i < x->n_links; i++)
        rank[i] = rank_of(k, &k->slice.members.row[i]);
    for (uint32_t now = ALWAYS; rank != NULL && now <= SLICE_FARTHEST && n < TOLD_MAX; now++)
        for (uint32_t i = 0; i < x->n_links && n < TOLD_MAX; i++) {
            uint32_t alike = 0;
            for (uint32_t j = 0; rank[i] == now && j < x->n_links; j++)
                alike += x->link[j].told && are_alike(&x->steps, &x->link[i], &x->link[j]);
            bool insists = now == ALWAYS && x->link[i].why != LINK_CAUSE;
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
    link.position = m->record != 0                                                                  ? m->record - 1
                    : step->end == NONE32 || step->k->op == OP_WAIT || step->k->op == OP_WAIT_UNTIL ? step->first
                                                                                                    : step->end;
    link.is_last = step != NULL && k->slice.of_step[link.step] != 0 &&
                   k->slice.members.row[k->slice.of_step[link.step] - 1].is_last;
    return link;
}

static void keep_links(struct chain *k)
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

void explain_chain(struct explaining *e)
{
    struct explanation *x = e->x;
    struct chain k = {.x = x, .records = x->steps.record, .n = x->steps.n_records};
    if (x->what == EXPLAINED_END || !slice_begin(&k.slice, x->run, &x->steps, chain_end(x), &x->arena))
        return;
    x->broke_after = k.slice.end;
    begin(&k);
    if (x->what != EXPLAINED_HOLDS)
        add_doers(&k);
    slice_follow(&k.slice);
    add_needed_faults(&k);
    if (x->what != EXPLAINED_HOLDS)
        add_fatal_errors(&k);
    slice_follow(&k.slice);
    if (!x->arena.failed)
        keep_links(&k);
    find_divergence(e, &k);
}
