/* SPDX-License-Identifier: MIT
 *
 * inv_digest.c - what of the invariants' memory counts as state.
 *
 * Numbers of records do not: they only say where a violation points. True times count as what is left until then, or
 * how long ago they were, up to what a judgement can depend on. Rows that are looked up by what is in them are added up
 * in whatever order they stand.
 */
#include "model/judge/rule.h"

static inline uint64_t left(const struct judge *j, ns now, ns at) { return time_word_left(j->gauging, at - now); }

static bool is_for_search(const struct judge *j) { return j->gauging->searching && j->host.is_in_outage != NULL; }

/* What judgements ask of a resource's past. */
struct asks {
    bool tokens; /* a store's writes carry its tokens */
    bool votes;  /* a quorum decides */
    bool end;    /* a grant can be too early for it: no job's can */
};

static struct asks asks_of(const struct judge *j, uint32_t resource)
{
    const struct roster *p = j->p;
    bool quorum = resource < p->n_locks && p->locks[resource].kind == LOCK_QUORUM;
    return (struct asks){p->n_stores > 0, quorum, !judge_is_job(j, (uint16_t)resource)};
}

/* The past grants, oldest first: what a later one is compared with. */
static void digest_past(const struct inv_lock *l, struct asks asks, struct hasher *h)
{
    uint32_t first = l->grants < PAST_GRANTS ? 0 : l->next_past;
    for (uint32_t i = 0; i < l->grants && (asks.tokens || asks.votes); i++) {
        uint32_t row = (first + i) % PAST_GRANTS;
        hash_words(h, (uint64_t)l->past_token[row], asks.votes ? l->past_votes[row] : 0);
        if (asks.votes)
            hash_word(h, l->past_who[row].name);
    }
}

/* Nothing is asked of a lock before its first grant. Whether a regrant came too early is asked while the lease runs, or
 * after it lapsed. */
static void digest_lock(const struct judge *j, uint32_t resource, ns now, struct hasher *h)
{
    const struct inv_lock *l = &j->m.locks[resource];
    hash_word(h, both(who_word(l->holder),
                      (uint32_t)(l->let_go && !judge_free(l)) << 16 | (uint32_t)l->grants << 8 | l->ended));
    if (l->grants == 0)
        return;
    struct asks asks = asks_of(j, resource);
    hash_words(h, (uint64_t)l->last_token, (uint64_t)l->max_token << 1 | (l->max_record != 0));
    if (asks.end && l->ended <= INV_LAPSED)
        hash_word(h, left(j, now, l->ends_at - l->margin));
    if (judge_first_start(l) != l->holder.start)
        hash_word(h, judge_first_start(l));
    if (asks.votes)
        hash_word(h, l->rests_on);
    digest_past(l, asks, h);
}

static void digest_voter(const struct judge *j, const struct inv_voter *v, ns ttl, ns now, struct hasher *h)
{
    uint32_t rows = v->votes < PAST_GRANTS ? v->votes : PAST_GRANTS;
    hash_word(h, both(who_word(v->who), rows << 8 | v->ended));
    if (rows == 0)
        return;
    hash_words(h, left(j, now, v->voted_at + ttl), (uint64_t)v->epoch);
    for (uint32_t i = 0; i < rows; i++) {
        uint32_t row = (v->votes - rows + i) % PAST_GRANTS;
        hash_words(h, (uint64_t)v->past_epoch[row], who_word(v->past_who[row]));
    }
}

static void digest_locks(const struct judge *j, ns now, struct hasher *h)
{
    const struct roster *p = j->p;
    for (uint32_t i = 0, n = n_grantable(p); i < n; i++)
        digest_lock(j, i, now, h);
    for (uint32_t i = 0; i < p->n_services; i++) {
        const struct inv_voter *v = &j->m.voters[i];
        ns offered = v->called_at + REQUEST_TIMEOUT_NS - now;
        if (v->longest)
            feed(h, FEED_LEASE, i, time_word(j->gauging, v->longest));
        if (v->down)
            feed(h, FEED_SERVICE, 2 * i, v->down);
        if (v->called_at > 0 && offered >= 0) /* what is over of it stands with who asks */
            feed(h, FEED_SERVICE, 2 * i + 1, time_word(j->gauging, offered));
        if (p->actor_of[p->services[i].thread].kind == ACTOR_VOTER)
            digest_voter(j, v, p->locks[p->services[i].lock].ttl, now, h);
    }
}

static void digest_stores(const struct judge *j, struct hasher *h)
{
    const struct roster *p = j->p;
    for (uint32_t i = 0; i < p->n_registers + p->n_cells; i++) {
        const struct inv_register *r = &j->m.registers[i];
        if ((r->version | r->acked_version | r->lost_version) == 0)
            continue;
        feed(h, FEED_REGISTER, 4 * i, both(r->version, r->other_version));
        feed(h, FEED_REGISTER, 4 * i + 1, both(r->acked_version, r->lost_version));
        feed(h, FEED_REGISTER, 4 * i + 2, who_word(r->who));
    }
}

/* From when on a judgement counts, and how far. */
struct span {
    const struct gauging *gauging;
    ns now, quiet, most;
};

/* Where times are listed, which of the two it is belongs to the list: the later one is not linear across a change. */
static ns later(struct span span, ns a, ns b)
{
    (void)time_word(span.gauging, a > b);
    return a > b ? a : b;
}

/* How long something has gone on since the last fault, as far as a judgement can tell it from longer: what has lasted
 * for just so long is not too late at this very instant. */
static uint64_t lasted(struct span span, ns since)
{
    ns age = span.now - later(span, since, span.quiet); /* below zero while a fault is still to end */
    return time_word_within(span.gauging, age, INT64_MIN, span.most + 1);
}

/* Until when what a service called somebody for is kept: nobody else waits in vain before. */
static ns offered_until(const struct judge *j, uint16_t service)
{
    ns called_at = j->m.voters[service].called_at;
    return called_at > 0 ? called_at + REQUEST_TIMEOUT_NS : 0;
}

/* Who waits, and for how long; a lock that is not free has yet to become so. */
static void digest_asker(const struct judge *j, uint32_t client, struct span span, struct hasher *h)
{
    const struct inv_asker *a = &j->m.askers[client];
    if (a->what == 0)
        return;
    feed(h, FEED_ASKER, 2 * client, both(a->what, a->in_line));
    uint32_t i = a->what - 1u; /* a lock, or behind them a queue */
    if (i >= j->p->n_locks) {
        feed(h, FEED_ASKER, 2 * client + 1,
             lasted(span, later(span, a->since, offered_until(j, j->p->queues[i - j->p->n_locks].service))));
        return;
    }
    const struct inv_lock *l = &j->m.locks[i];
    if (judge_free(l) && !(j->p->unjudged >> INV_PROGRESS & 1 && is_for_search(j)))
        feed(h, FEED_ASKER, 2 * client + 1,
             lasted(span, later(span, later(span, a->since, l->free_at), judge_offered_until(j, i))));
}

/* Since when a job could be claimed. Of a finished one nobody asks; but where retries in vain end a run rests on it. */
static void digest_job(const struct judge *j, uint32_t i, struct span span, struct hasher *h)
{
    const struct inv_job *job = &j->m.jobs[i];
    uint32_t resource = j->p->n_locks + i;
    const struct inv_lock *l = &j->m.locks[resource];
    hash_word(h, both((uint32_t)(job->asked_record != 0) << 16 | (uint32_t)job->erased << 8 | job->phase,
                      (uint32_t)job->early << 16 | (uint32_t)job->lapsed << 8 | job->lost));
    if (job->refused_by != 0)
        hash_word(h, job->refused_by);
    if (job->deeds != 0 || job->owed != 0 || job->done_record != 0)
        hash_word(h, both(job->done_record != 0, (uint32_t)job->owed << 8 | job->deeds));
    bool open = judge_is_job(j, (uint16_t)resource) && judge_phase(j, (uint16_t)resource) == INV_OPEN;
    if (judge_free(l) && (open || !is_for_search(j)))
        hash_word(h, lasted(span, l->free_at));
}

/* What no-lost-job and progress wait for. */
static void digest_waits(const struct judge *j, ns now, struct hasher *h)
{
    const struct invariant_state *state = j->m.state;
    ns stated = j->longest_stated, longest = 2 * judge_longest_lease(j);
    if (is_for_search(j) &&
        j->p->n_rows > 0) /* a table's lease may not be known yet, and its job may wait for a sweep */
        longest = (longest > 2 * j->host.greatest ? longest : 2 * j->host.greatest) + j->host.greatest;
    struct span span = {j->gauging, now, state->quiet_from, stated > longest ? stated : longest};
    hash_words(h, left(j, now, state->quiet_from), time_word(j->gauging, state->longest));
    hash_word(h, both(state->closed, state->lasting));
    for (uint32_t i = 0; i < j->p->n_clients; i++)
        digest_asker(j, i, span, h);
    for (uint32_t i = 0, n = n_grantable(j->p) - j->p->n_locks; i < n; i++)
        digest_job(j, i, span, h);
    /* A row that is never granted counts as free since the start. That says where a run of vain retries ends. */
    if (n_grantable(j->p) < n_resources(j->p) && !is_for_search(j))
        hash_word(h, lasted(span, 0));
}

uint64_t invariants_digest_waits(const struct judge *j, ns now)
{
    struct hasher h = {0, 0};
    digest_waits(j, now, &h);
    return h.h;
}

FLAT void invariants_digest_at(const struct judge *j, ns now, struct hasher *h)
{
    for (const digest_fn *digest = j->digested; *digest != NULL; digest++)
        (*digest)(j, now, h);
    if (RARELY(j->has_several))
        ledger_digest(j, h);
    struct hasher local = *h; /* it can stay in registers */
    hash_word(&local, j->m.state->broken);
    if (RARELY(j->m.state->broken_above[0] != 0))
        hash_words(&local, j->m.state->broken_above[0], j->m.state->broken_above[1]);
    digest_locks(j, now, &local);
    digest_stores(j, &local);
    digest_waits(j, now, &local);
    *h = local;
}
