/* SPDX-License-Identifier: MIT
 *
 * renewals.c - finds the outcomes (outcomes.h) of lease renewals: renewed, refused, or unanswered until the lease ran
 * out.
 *
 * A `keep` step ends at once, and another thread, the *keeper*, sends its renewals. So follow_lease() scans the trace
 * from each `keep` until the holder stops keeping the lease, and matches answers to requests by their causes. Where a
 * protocol renews without a `keep` line, as etcd does, the outcomes go to the `acquire`.
 */
#include "fuzz/coverage/outcomes_part.h"

#include "model/program/graph.h"

struct kept_lease {
    const struct executed *keep;  /* the `keep`, or the `acquire` if no `keep` follows it */
    name_id name;                 /* of the lock, the job or the session's server. NONE16: a protocol keeps a job */
    const struct record *session; /* the start of the session on which the lock depends, or NULL */
    uint32_t reentries;
    bool is_unanswered, is_over;
    uint32_t lapsed_votes; /* since the last renewal */
};

static name_id name_of_service(const struct model_plan *p, uint32_t service)
{
    return p->sim->threads[p->services[service].thread].name;
}

static bool is_voter(const struct model_plan *p, uint16_t lock, name_id name)
{
    for (uint32_t i = 0; p->locks[lock].kind == LOCK_QUORUM && i < p->locks[lock].voters; i++)
        if (name_of_service(p, p->locks[lock].service + i) == name)
            return true;
    return false;
}

static void mark_shared(void *context, struct var_span read)
{
    struct var_span *wanted = context;
    wanted->shared |= read.shared && read.first == wanted->first;
}

/* A queue's protocol keeps a job by naming it in a `my.` variable, for a thread that updates its row. */
static bool is_renewal(const struct steps *s, const struct kept_lease *l, const struct record *r)
{
    const struct model_plan *p = s->p;
    const struct instr *k = l->keep->k;
    if (l->name == NONE16) {
        const uint32_t step = r->verb == V_UPDATES ? s->step_of[r - s->record] : 0;
        struct var_span job = {.first = instr_shared(k)};
        if (step != 0 && step_at(s, step)->k->step_end == 0 && node_of(p, step_at(s, step)) == node_of(p, l->keep))
            step_reads(p, step_at(s, step)->k, mark_shared, &job);
        return job.shared;
    }
    if (record_thread(p, r) != p->clients[l->keep->client].keeper)
        return false;
    if (k->op == OP_KEEP_SESSION || k->job_var != NONE16)
        return r->object == l->name;
    for (uint32_t i = 0; r->verb == V_BEATS && l->session != NULL && i < p->n_opens; i++)
        if (p->opens[i].lock == k->lock && p->servers[p->opens[i].server].name == r->object)
            return r->field[BEATS_SESSION] == l->session->field[ADMITS_SESSION];
    return r->object == l->name || is_voter(p, k->lock, r->object);
}

static bool is_request(const struct kept_lease *l, const struct record *r)
{
    return l->name == NONE16 ? r->verb == V_UPDATES
                             : r->verb == V_RENEWS || r->verb == V_HEARTBEATS || r->verb == V_BEATS;
}

/* An answer does not name its lease, but its causes lead back to the request. NULL: no server had a part in it. */
static const struct record *request_of(const struct steps *s, const struct kept_lease *l, const struct record *answer)
{
    const struct record *r = answer;
    bool has_travelled = false;
    while (!is_request(l, r) && r->cause != 0) {
        r = step_record(s, r->cause);
        has_travelled |= r->actor != answer->actor;
    }
    return is_request(l, r) && has_travelled ? r : NULL;
}

static bool answers_renewal(const struct steps *s, const struct kept_lease *l, const struct record *answer)
{
    const struct record *r = request_of(s, l, answer);
    return r != NULL && (r->actor == answer->actor || answer->verb == V_EXTENDS) && is_renewal(s, l, r);
}

static bool follows_other_renewal(const struct steps *s, const struct kept_lease *l, const struct record *failure)
{
    const struct record *r = request_of(s, l, failure);
    return r != NULL && record_thread(s->p, r) == s->p->clients[l->keep->client].keeper && !is_renewal(s, l, r);
}

static bool is_success(const struct steps *s, const struct kept_lease *l, const struct record *r)
{
    if (l->keep->k->op == OP_KEEP_SESSION)
        return r->verb == V_RECEIVES && r->cause != 0 && step_record(s, r->cause)->verb == V_PROLONGS;
    return r->verb == (l->name == NONE16 ? V_EXTENDS : V_RENEWED);
}

/* With `keep within`, the renewal thread also fails when it gives up. */
static bool is_refusal(const struct model_plan *p, const struct instr *keep, const struct record *r)
{
    const bool gives_up = r->object == p->error_name[ERR_LEASE_LOST] && keep->lock != NONE16 &&
                          p->locks[keep->lock].round > 0;
    return r->verb == V_FAILED && !is_no_answer(p, r->object) && !gives_up;
}

/* Whether the lease runs out at this record: at the server, at too many voters, or by the holder's own clock. */
static bool runs_out(const struct steps *s, struct kept_lease *l, const struct record *r)
{
    const struct model_plan *p = s->p;
    const uint16_t client = l->keep->client;
    if (r->verb == V_FAILED)
        return r->object == p->error_name[ERR_LEASE_LOST] && !follows_other_renewal(s, l, r) &&
               (record_thread(p, r) == client || record_thread(p, r) == p->clients[client].keeper);
    if ((r->verb != V_LAPSES && r->verb != V_DISMISSES) || r->object != node_of(p, l->keep))
        return false;
    if (r->verb == V_DISMISSES)
        return l->keep->k->op == OP_KEEP_SESSION &&
               r->actor == name_of_service(p, p->servers[p->opens[instr_open(l->keep->k)].server].service);
    for (uint32_t i = 0; record_has(r, LAPSES_OF) && i < p->n_jobs; i++)
        if (p->jobs[i].object == l->name)
            return p->jobs[i].name == r->field[LAPSES_OF];
    if (record_has(r, LAPSES_OF))
        return l->name == NONE16;
    if (record_has(r, LAPSES_VOTER))
        return l->keep->k->lock != NONE16 && is_voter(p, l->keep->k->lock, r->actor) &&
               2 * ++l->lapsed_votes >= p->locks[l->keep->k->lock].voters;
    return r->actor == l->name;
}

static bool stops_keeping(const struct steps *s, struct kept_lease *l, const struct record *r)
{
    const uint32_t step = s->step_of[r - s->record];
    if (r->verb == V_CRASHES)
        return r->actor == node_of(s->p, l->keep);
    if (l->name == NONE16)
        return r->verb == V_GRANTS && record_has(r, GRANTS_OF) && r->object == node_of(s->p, l->keep);
    if (step == 0 || users_step(s, step) == l->keep || step_at(s, step)->client != l->keep->client)
        return false;
    if (r->object == l->name && r->verb != V_KEEPS && l->keep->k->lock != NONE16 &&
        s->p->locks[l->keep->k->lock].counted != COUNTED_NEVER) {
        l->reentries += r->verb == V_ACQUIRES;
        return r->verb == V_RELEASES && l->reentries-- == 0;
    }
    return r->verb == V_ENDS || (r->object == l->name && (r->verb == V_KEEPS || r->verb == V_CLOSES ||
                                                          step_is(step_at(s, step)->k, ENDS_GRANT | GETS_GRANT)));
}

static void follow_lease(struct reader *x, struct kept_lease l, const struct record *r)
{
    const struct steps *s = x->s;
    for (; r < s->record + s->n_records && !stops_keeping(s, &l, r); r++) {
        const bool succeeds = is_success(s, &l, r);
        if (is_request(&l, r)) {
            l.is_unanswered |= is_renewal(s, &l, r);
        } else if ((succeeds || is_refusal(x->p, l.keep->k, r)) && answers_renewal(s, &l, r)) {
            note(x, l.keep, succeeds ? OUTCOME_RENEWS : OUTCOME_RENEWAL_REFUSED);
            l = (struct kept_lease){l.keep, l.name, l.session, l.reentries, .is_over = !succeeds};
        } else if (!l.is_over && runs_out(s, &l, r)) {
            note(x, l.is_unanswered ? l.keep : NULL, OUTCOME_RENEWAL_UNANSWERED);
            l.is_over = true;
        }
    }
}

static bool is_acquire_without_keep(const struct model_plan *p, const struct executed *step)
{
    if (step == NULL || step->k->op != OP_ACQUIRE || p->clients[step->client].keeper == NONE16)
        return false;
    const struct instr *end = &p->code[program_end(p, step->client)];
    for (const struct instr *k = step->k + 1; k < end; k++)
        if ((k->op == OP_KEEP || k->op == OP_ACQUIRE) && k->lock == step->k->lock && !(k->flags & STEP_IN_SECTION))
            return k->op == OP_ACQUIRE;
    return true;
}

/* A client has one slot for each lock, and one for the sessions that belong to no lock. */
static uint32_t session_slot(const struct model_plan *p, const struct executed *step)
{
    return step->client * (p->n_locks + 1) + (step->k->lock < p->n_locks ? step->k->lock : p->n_locks);
}

void outcomes_read_renewals(struct reader *x)
{
    const struct steps *s = x->s;
    const size_t slots = (size_t)x->p->n_clients * (x->p->n_locks + 1);
    const struct record **last_session = arena_alloc(&x->arena, (slots + 1) * sizeof(const struct record *));
    for (const struct record *r = s->record; last_session != NULL && r < s->record + s->n_records; r++) {
        const uint32_t number = s->step_of[r - s->record];
        const struct executed *step = users_step(s, number);
        if (r->verb == V_ADMITS && step != NULL)
            last_session[session_slot(x->p, step)] = r;
        if (r->verb == V_KEEPS ? step != NULL && step == step_at(s, number)
                               : r->verb == V_ACQUIRES && is_acquire_without_keep(x->p, step))
            follow_lease(
                x,
                (struct kept_lease){.keep = step, .name = r->object, .session = last_session[session_slot(x->p, step)]},
                r + 1);
    }
    for (const struct executed *step = s->list.row; step < LIST_END(&s->list); step++)
        if (is_users(x->p, step) && step->k->op == OP_SHARE && step->k->step_end != 0 &&
            !line_does(x->p, step->k->line, IS_REQUEST))
            follow_lease(x, (struct kept_lease){.keep = step, .name = NONE16}, &s->record[step->first]);
}
