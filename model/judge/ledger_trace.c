/* SPDX-License-Identifier: MIT
 *
 * ledger_trace.c - see ledger_trace.h.
 */
#include "model/judge/ledger_trace.h"

static bool ends_grant(uint16_t verb)
{
    return verb == V_EXPIRES || verb == V_FREES || verb == V_FORCES || verb == V_FINISHES || verb == V_RETURNS ||
           verb == V_DEAD_LETTERS;
}

/* --- forwards ---------------------------------------------------------------------------------------- */

static const struct tenure no_tenure = {.kind = TENURE_NONE, .who = NONE16};

static struct value token_of(const struct record *r)
{
    return (struct value){record_has(r, T_TOKEN) ? r->field[T_TOKEN] : 0, r->tag[T_TOKEN]};
}

static struct tenure begin(const struct ledger_event *e, enum tenure_kind kind, uint16_t who)
{
    struct value token = kind == TENURE_HELD ? token_of(e->r) : no_tenure.token;
    return (struct tenure){
        .token = token, .first_token = token.v, .since = e->r, .kind = kind, .who = who, .begins = true};
}

static bool runs(struct tenure t) { return t.kind == TENURE_HELD && !t.lapsed; }

static bool is_about(const struct ledger_event *e, struct tenure t)
{
    return runs(t) && t.who == e->who && t.token.v == token_of(e->r).v;
}

static int64_t holder_start(const struct record *r)
{
    return r->verb == V_GRANTS ? r->field[GRANTS_START] : r->field[EXTENDS_START];
}

/* A process that raises the token of a row that it holds only renews its lease. */
static struct tenure granted(const struct ledger_event *e, struct tenure old)
{
    struct tenure t = begin(e, TENURE_HELD, e->who);
    if (is_row(e->p, e->resource) && runs(old) && old.who == t.who && holder_start(old.since) == holder_start(e->r))
        t.first_token = old.first_token;
    return t;
}

/* If the service does not check tokens, an extension can even start a tenure of a job that nobody held. */
static struct tenure extended(const struct ledger_event *e, struct tenure t)
{
    if (!runs(t) && (!is_lock(e->p, e->resource) || is_held_at_client(e->p, e->resource)))
        return granted(e, t);
    t.overdue = false;
    return t;
}

/* A lock is held until its service notices that the lease is over. A custom lock has no service. */
static struct tenure lapsed(const struct ledger_event *e, struct tenure t)
{
    if (is_held_at_client(e->p, e->resource))
        return no_tenure;
    if (!is_about(e, t))
        return t;
    if (is_lock(e->p, e->resource))
        t.overdue = true;
    else
        t.begins = t.lapsed = true;
    return t;
}

/* A crash loses whatever the service had not saved. The trace has no event for that loss, so it is inferred here. */
static struct tenure crashed(const struct ledger_event *e, struct tenure t, uint16_t lock)
{
    if (record_has(e->r, CRASHES_LOSING) && e->r->field[CRASHES_LOSING] == e->p->sim->losing_name[LOSING_EVERYTHING])
        return no_tenure;
    if (t.kind == TENURE_NONE || gate_on_for(e->p, GATE_DURABLE_GRANT, lock))
        return t;
    return is_job(e->p, e->resource) ? begin(e, TENURE_WAITING, NONE16) : no_tenure;
}

struct tenure ledger_after(const struct ledger_event *e, struct tenure t)
{
    bool job = is_job(e->p, e->resource) || is_queue_row(e->p, e->resource);
    switch (e->r->verb) {
    case V_GRANTS: return granted(e, t);
    case V_EXTENDS: return extended(e, t);
    case V_LAPSES: return lapsed(e, t);
    case V_CRASHES: return crashed(e, t, job ? NONE16 : e->resource);
    case V_ADDS: return job ? begin(e, TENURE_WAITING, NONE16) : t;
    case V_EXPIRES: return job ? lapsed(e, t) : no_tenure;
    case V_RETURNS:
    case V_FREES: return job ? begin(e, TENURE_WAITING, NONE16) : no_tenure;
    case V_FINISHES:
    case V_REWRITES: return job ? begin(e, TENURE_DONE, e->by) : no_tenure;
    case V_DEAD_LETTERS: return begin(e, TENURE_DEAD, e->by);
    default: return no_tenure;
    }
}

struct tenure ledger_vote_after(const struct ledger_event *e, struct tenure vote)
{
    uint16_t verb = e->r->verb;
    if (verb == V_VOTES || (verb == V_EXTENDS && !runs(vote)))
        return begin(e, TENURE_HELD, e->who);
    if (verb == V_CRASHES)
        return crashed(e, vote, NONE16);
    if (verb == V_REVERTS && vote.who == e->who)
        return vote;
    if (verb != V_EXTENDS && verb != V_LAPSES)
        return no_tenure;
    if (is_about(e, vote))
        vote.overdue = verb == V_LAPSES;
    return vote;
}

struct tenure ledger_after_count(const struct ledger_event *e, struct tenure t, struct tenure term, uint64_t standing)
{
    bool elects = e->r->verb == V_GRANTS;
    if (!elects && !(record_has(e->r, RENEWED_VOTERS) && is_about(e, term)))
        return t;
    uint64_t votes = (uint64_t)(elects ? e->r->field[GRANTS_VOTERS] : e->r->field[RENEWED_VOTERS]);
    if (elects || !runs(t))
        t = votes & ~standing ? no_tenure : begin(e, TENURE_HELD, e->who);
    t.token = term.token;
    t.votes = votes;
    return t;
}

/* A quorum's leader holds the lock until one of the votes of its latest count ends. */
struct tenure ledger_after_lost_vote(struct tenure t, uint32_t voter) { return t.votes >> voter & 1 ? no_tenure : t; }

static bool is_lapse_of(const struct record *r, struct tenure t)
{
    bool counted = !record_has(r, LAPSES_VOTER) || t.votes >> r->field[LAPSES_VOTER] & 1;
    return counted && t.token.v == r->field[LAPSES_TOKEN];
}

/* The votes are counted before the thread hears of its grant. Whoever ends the grant of a row ends it for all. */
struct tenure ledger_thread_after(const struct ledger_event *e, struct tenure t, uint16_t process)
{
    const struct record *r = e->r;
    switch (r->verb) {
    case V_GRANTS:
        if (e->who == process && record_has(r, GRANTS_VOTERS))
            t.votes = (uint64_t)r->field[GRANTS_VOTERS];
        return t;
    case V_ACQUIRES: {
        struct tenure held = begin(e, TENURE_HELD, process);
        held.token.v = record_token(r, ACQUIRES_TOKEN);
        held.votes = t.votes;
        return held;
    }
    case V_RENEWED:
        if (record_has(r, RENEWED_VOTERS))
            t.votes = (uint64_t)r->field[RENEWED_VOTERS];
        t.overdue = false;
        return t;
    case V_LAPSES: t.overdue |= is_lapse_of(r, t); return t;
    case V_FREES:
    case V_FINISHES:
    case V_RETURNS:
    case V_DEAD_LETTERS: return is_row(e->p, e->resource) ? no_tenure : t;
    default: return t;
    }
}

/* A token field with TAG_NONE still holds the grant's number. If that is negative, only the holder tells leases
 * apart. */
bool ledger_ends_lease(const struct ledger_event *e, const struct record *grant)
{
    uint16_t verb = e->r->verb;
    if (grant->field[GRANTS_TOKEN] >= 0 && grant->field[GRANTS_TOKEN] != e->r->field[T_TOKEN])
        return false;
    if (is_lock(e->p, e->resource) && e->p->locks[e->resource].kind == LOCK_QUORUM)
        return verb == V_LAPSES || verb == V_RELEASES;
    return verb == V_LAPSES || ends_grant(verb);
}

/* --- backwards --------------------------------------------------------------------------------------- */

bool ledger_is_transfer(uint16_t verb)
{
    return ends_grant(verb) || verb == V_GRANTS || verb == V_VOTES || verb == V_REWRITES || verb == V_ADDS ||
           verb == V_ERASES;
}

/* The job or row that a record names; NONE16: none. */
static name_id subject_of(const struct record *r)
{
    int of = judge_of_field[r->verb] - 1;
    if (r->verb == V_ADDS)
        return r->object;
    return of >= 0 && record_has(r, of) ? (name_id)r->field[of] : NONE16;
}

bool ledger_transfers(const struct roster *p, uint32_t resource, const struct record *r)
{
    name_id name = resource_name(p, resource);
    if (r->verb == V_ADDS || r->verb == V_REVERTS)
        return r->object == name;
    return ledger_is_transfer(r->verb) && r->verb != V_REWRITES &&
           (r->actor == name || subject_of(r) == (is_job(p, resource) ? p->jobs[resource - p->n_locks].name : name));
}

struct ledger_past ledger_before(const struct record *records, uint32_t number)
{
    const struct record *r = &records[number - 1];
    bool about_all = r->verb == V_REFUSES && subject_of(r) == NONE16;
    struct ledger_past past = {0};
    for (uint32_t i = number - 1; i > 0 && past.transfer == 0; i--) {
        const struct record *q = &records[i - 1];
        if (q->actor != r->actor || (!about_all && subject_of(q) != subject_of(r)))
            continue;
        if (r->verb == V_EXPIRES && q->object != r->object)
            continue; /* another holder of a semaphore */
        if (q->verb == V_EXTENDS && past.renewal == 0)
            past.renewal = i;
        if (ledger_is_transfer(q->verb))
            past.transfer = i;
    }
    return past;
}

bool ledger_is_last_renewal(const struct record *records, uint32_t n, uint32_t number)
{
    const struct record *r = &records[number - 1];
    bool of_row = subject_of(r) != NONE16;
    for (const struct record *later = r + 1; later < records + n; later++) {
        bool ends = later->verb == V_EXPIRES || later->verb == V_RETURNS || (of_row && later->verb == V_GRANTS);
        if (later->actor == r->actor && subject_of(later) == subject_of(r) && (of_row || later->object == r->object) &&
            (ends || later->verb == V_EXTENDS))
            return ends;
    }
    return false;
}

name_id ledger_last_holder(const struct record *records, uint32_t n, name_id resource)
{
    name_id holder = NONE16;
    for (const struct record *r = records; r < records + n; r++)
        if (r->verb == V_GRANTS && (subject_of(r) == NONE16 ? r->actor : subject_of(r)) == resource)
            holder = r->object;
    return holder;
}

bool ledger_was_granted(const struct record *records, uint32_t number, name_id process)
{
    ASSERT(number > 0);
    const struct record *end = &records[number - 1];
    int of = judge_of_field[end->verb] - 1;
    ASSERT(of >= 0);
    for (const struct record *r = records; r < end; r++)
        if (r->verb == V_GRANTS && r->object == process && r->tag[GRANTS_OF] == end->tag[of] &&
            r->field[GRANTS_OF] == end->field[of])
            return true;
    return false;
}
