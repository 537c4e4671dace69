/* SPDX-License-Identifier: MIT
 *
 * explain_requests.c - explains a violation of a *served* lock or store, which nodes of the scenario implement.
 *
 * Such a failure is clearest from the clients' side, as when two of them were granted one lock. So this file marks as
 * evidence in the slice (scenarios/src/analysis/slice.h) the few requests that contradict each other, the answers to
 * them, and the server's last steps before each answer. For a stall (stall.h there), it marks the last grant and the
 * steps behind the last refusal.
 */
#include "fuzz/explain/explain_part.h"
#include "model/clients/served.h"
#include "scenarios/src/analysis/quorum.h"

/* Returns the request that a record belongs to, or NULL. A client's own event comes just before the first message of
 * its request, or just after the answer. */
static const struct served_request *request_at(const struct chain *k, const struct m *m, uint32_t record)
{
    const struct served_request *found = NULL;
    const struct record *r = &k->records[record - 1];
    const bool begins = r->verb == V_WRITES || r->verb == V_DELETES;
    const bool ends = r->verb == V_GETS || r->verb == V_GRANTS || r->verb == V_EXTENDS;
    FOR_EACH_REQUEST (q, m) {
        const name_id about = (name_id)served_field(m, q, SERVED_KEY).v;
        if (q->done_record == record || (begins && about == r->object && q->sent_record > record) ||
            (ends && (about == r->object || about == r->actor) && q->heard_record < record &&
             q->heard_record > (found != NULL ? found->heard_record : 0)))
            found = q;
    }
    return found;
}

static void add_event(struct chain *k, uint32_t record)
{
    if (record != 0 && record <= k->slice.end)
        slice_add_record(&k->slice, record, LINK_STATE, 0)->is_evidence = true;
}

struct reading {
    struct var_span message;
    bool reads_more;
};

static void note_read(void *context, struct var_span read)
{
    struct reading *r = context;
    r->reads_more |= !span_has(r->message, (struct var_ref){read.first, read.shared});
}

/* Adds what the server tested and set before it answered, except an `if` that only dispatches on the message. */
static void add_handler(struct chain *k, uint32_t send)
{
    enum { STEPS_TOLD = 5 };
    const struct steps *s = &k->x->steps;
    const uint32_t receive = receive_before(s, send);
    for (uint32_t i = send, told = 0; receive != 0 && i > receive && told < STEPS_TOLD; i = step_at(s, i)->before) {
        const struct executed *step = step_at(s, i);
        struct reading r = {step_sets(s->p, step_at(s, receive)->k), step->compared.n > 0};
        step_reads(s->p, step->k, note_read, &r);
        if (step_is_if(step->k) ? r.reads_more : step_is(step->k, ASSIGNS) || step_sets_entries(step->k)) {
            slice_add_step(&k->slice, i, 0, 0)->is_evidence = true;
            told++;
        }
    }
}

static void add_request(struct chain *k, const struct served_request *q)
{
    enum { ANSWERS_TOLD = 3 };
    if (q == NULL)
        return;
    add_event(k, q->sent_record);
    for (uint32_t i = q->sent_record, told = 0; i < k->slice.end && told < ANSWERS_TOLD; i++) {
        const struct record *r = &k->records[i];
        const enum served_kind kind = served_kind_sent(k->x->run, r);
        if ((kind == SERVED_ANSWER || kind == SERVED_GRANT || kind == SERVED_REFUSAL) && r->field[SENDS_1] == q->id) {
            add_event(k, i + 1);
            add_handler(k, k->x->steps.step_of[i]);
            told++;
        }
    }
}

/* The lease of the earlier holder may rest on a renewal, and the server may have ended it for another's release. */
static void add_lease_changes(struct chain *k, const struct m *m, const struct served_request *earlier,
                              const struct served_request *later)
{
    uint32_t wanted = 1U << SERVED_RENEW | 1U << SERVED_RELEASE;
    FOR_EACH_REQUEST (q, m)
        if (wanted >> q->kind & 1 && q->call.service == later->call.service && q->done > earlier->taken &&
            q->taken < later->done) {
            add_request(k, q);
            wanted &= ~(1U << q->kind);
        }
}

static void add_lost_writes(struct chain *k)
{
    enum { CRASHES_TOLD = 3 };
    for (uint32_t i = k->slice.end, told = 0; i > 0 && told < CRASHES_TOLD; i--)
        if (k->records[i - 1].verb == V_READS_DISK || k->records[i - 1].verb == V_LOSES_WRITES) {
            add_event(k, i);
            told++;
        }
}

/* 1 + the last such reply up to the end of the stall; 0: there is none. */
static uint32_t last_reply(const struct chain *k, enum served_kind kind)
{
    uint32_t i = k->slice.end;
    while (i > 0 && (k->records[i - 1].at > k->x->stall.to || served_kind_sent(k->x->run, &k->records[i - 1]) != kind))
        i--;
    return i;
}

/* Who got a lock last, and why the server refuses. The requests themselves are many, and are told in groups. */
static void add_stall(struct chain *k)
{
    const uint32_t refusal = last_reply(k, SERVED_REFUSAL), grant = last_reply(k, SERVED_GRANT);
    if (grant != 0 && k->records[grant - 1].at <= k->x->stall.from)
        add_event(k, grant);
    if (refusal != 0 && k->records[refusal - 1].at >= k->x->stall.from)
        add_handler(k, k->x->steps.step_of[refusal - 1]);
}

bool explain_requests(struct chain *k)
{
    const struct m *m = m_of(k->x->run->sim);
    if (k->x->what != EXPLAINED_HOLDS)
        add_lost_writes(k);
    if (k->x->stall.to != 0) {
        add_stall(k);
        /* A file's own line may be about any program, so the slice goes on where it can follow the servers. */
        return m->p->native != NULL || k->x->invariant < INVARIANTS || k->x->what == EXPLAINED_HOLDS;
    }
    if (m->served == NULL || k->x->what != EXPLAINED_RULE || k->x->invariant >= INVARIANTS)
        return false;
    const struct violation *v = &k->x->run->violation[k->x->index];
    const struct served_request *q = v->record == 0 ? NULL : request_at(k, m, v->record);
    if (q == NULL)
        return false;
    const struct served_request *other = v->other == 0 ? NULL : request_at(k, m, v->other);
    add_request(k, q);
    add_request(k, other);
    add_request(k, v->invariant == INV_NO_LOST_UPDATE ? served_basis(m, q) : served_find(m, q->source));
    if (v->invariant == INV_SINGLE_GRANT && other != NULL)
        add_lease_changes(k, m, other, q);
    return true;
}
