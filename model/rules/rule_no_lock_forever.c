/* SPDX-License-Identifier: MIT
 *
 * rule_no_lock_forever.c - a lock whose holder has crashed is free again within a stated time.
 *
 *     FREE --grant--> HELD --crash--> ORPHANED --release, or the next grant--> ...
 *                       ^-------------/  a restarted holder goes on with the lock
 *
 * The time counts from the crash, or from a later grant or extension. Other faults do not stop it. It is judged when
 * the lock changes, and at the end. As for single-grant, a lease runs to its promised end even if the service forgets
 * it. Known weakness: a run that ends before the time is up goes by that promise, and overlooks a clock set back.
 *
 * This breaks it: w1 takes a row that has no expiry, and crashes. Nothing frees the row.
 * This does not: w1 stays alive and keeps the row for an hour.
 *
 * The default time is two leases plus the service's margin and lock-delay, or 1m in a table without leases. An expired
 * row still breaks the rule if it turns clients away and nobody ever gets it, unless it does so only because the work
 * is done. A row that the dead holder of a custom lock leaves behind breaks `progress` instead.
 */
#include "model/judge/rule.h"

#define WITHOUT_LEASE_NS (60 * NS_PER_S) /* the default where there is no lease to go by */

enum { FREE, HELD, ORPHANED };

/* Whom the table has turned away after the time was up. A restarted holder might have taken the row with its next
 * statement. So its first refusal does not count if it crashes again, or if the run is cut off. */
enum { REFUSED_NOBODY, REFUSED_HOLDER_ONCE, REFUSED_CLIENT };

struct watch { /* one lock or row */
    ns since;
    uint32_t record;  /* the crash, or the late grant */
    name_id restored; /* 1 + the holder that a backup has brought back; 0: none */
    uint8_t state;
    uint8_t refused;
    uint32_t undecided;
    uint32_t refuses_for_data; /* 1: the next refusal only means that the work is done (SPEAKS_TOO_LATE) */
};
static_assert(sizeof(struct watch) == 24, "struct watch has no padding");

static size_t bytes(const struct roster *p) { return n_grantable(p) * sizeof(struct watch); }

static struct watch *watch_of(const struct judge *j, uint32_t lock)
{
    ASSERT(lock < n_grantable(j->p));
    return (struct watch *)j->own[INV_NO_LOCK_FOREVER] + lock;
}

static bool is_quorum(const struct roster *p, uint32_t lock)
{
    return is_lock(p, lock) && p->locks[lock].kind == LOCK_QUORUM;
}

static const struct table_plan *table_of_row(const struct roster *p, uint32_t row)
{
    ASSERT(is_row(p, row));
    return &p->tables[p->rows[row - row_resource(p, 0)].table];
}

static name_id holder(const struct judge *j, uint32_t lock)
{
    name_id restored = watch_of(j, lock)->restored;
    return restored != 0 ? (name_id)(restored - 1) : j->m.locks[lock].holder.name;
}

/* How long the service keeps the lock closed after a lease has run out. */
static ns delay(const struct roster *p, uint32_t lock)
{
    return is_lock(p, lock) ? p->locks[lock].service_margin + p->locks[lock].lock_delay : 0;
}

/* A lease that begins on a clock that is ahead, and ends on one that is behind, lasts twice the skew longer. */
static ns allowed(const struct judge *j, uint32_t lock)
{
    const struct roster *p = j->p;
    if (p->stated[INV_NO_LOCK_FOREVER] != 0)
        return p->stated[INV_NO_LOCK_FOREVER];
    if (is_lock(p, lock))
        return 2 * (p->locks[lock].ttl + p->skew) + delay(p, lock);
    ns lease = j->m.voters[table_of_row(p, lock)->service].longest;
    return lease > 0 ? 2 * (lease + p->skew) : WITHOUT_LEASE_NS;
}

static bool is_late(const struct judge *j, uint32_t lock, ns at)
{
    return watch_of(j, lock)->state == ORPHANED &&
           time_before(j->gauging, allowed(j, lock), at - watch_of(j, lock)->since);
}

/* A quorum's lock is blocked while the holder's votes leave no majority for anybody else. */
static bool is_blocked(const struct judge *j, uint32_t lock)
{
    const struct inv_lock *l = &j->m.locks[lock];
    if (watch_of(j, lock)->restored != 0) /* a restored lease is old: only a refusal shows that it blocks */
        return table_of_row(j->p, lock)->until == NONE16;
    if (!is_quorum(j->p, lock))
        return !judge_free(l);
    const struct lock_plan *plan = &j->p->locks[lock];
    uint32_t votes = 0;
    for (uint32_t i = plan->service; i < (uint32_t)plan->service + plan->voters; i++)
        votes += j->m.voters[i].ended == INV_RUNNING && same_who(j->m.voters[i].who, l->holder);
    return 2 * votes >= plan->voters;
}

/* Reports the violation. `number` is the event that shows it, or 0. */
static void stuck(struct judge *j, uint32_t lock, ns at, uint32_t number)
{
    ASSERT(watch_of(j, lock)->state == ORPHANED);
    violated_at_end(j, INV_NO_LOCK_FOREVER, at, number, watch_of(j, lock)->record, holder(j, lock),
                    resource_name(j->p, lock));
}

static void row_is_lost(struct judge *j, uint32_t row, ns at)
{
    if (is_late(j, row, at) && is_blocked(j, row))
        stuck(j, row, at, 0);
    *watch_of(j, row) = (struct watch){.state = FREE};
}

static void crashes(struct judge *j, const struct record *r, uint32_t number)
{
    bool loses_disk = record_has(r, CRASHES_LOSING) &&
                      r->field[CRASHES_LOSING] == j->p->sim->losing_name[LOSING_EVERYTHING];
    for (uint32_t i = 0; i < n_grantable(j->p); i++) {
        struct watch *w = watch_of(j, i);
        if (loses_disk && is_row(j->p, i) && table_of_row(j->p, i)->name == r->actor)
            row_is_lost(j, i, r->at);
        else if (w->state == HELD && holder(j, i) == r->actor)
            *w = (struct watch){.since = r->at, .record = number, .restored = w->restored, .state = ORPHANED};
        else if (w->refused == REFUSED_HOLDER_ONCE && holder(j, i) == r->actor)
            w->refused = REFUSED_NOBODY;
    }
}

/* A backup can free a row, or give it back to a holder that has died since. */
static void reverts(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t row = record_has(r, REVERTS_START) ? judge_lock(j, r->object) : NONE16;
    if (row == NONE16 || judge_is_job(j, row) || r->field[REVERTS_TO] == r->field[REVERTS_LOST])
        return;
    row_is_lost(j, row, r->at);
    if (!record_has(r, REVERTS_TO))
        return;
    struct who back = {(name_id)r->field[REVERTS_TO], (uint16_t)r->field[REVERTS_START]};
    *watch_of(j, row) = (struct watch){.since = r->at,
                                       .record = number,
                                       .restored = (name_id)(back.name + 1),
                                       .state = judge_is_dead(j, back) ? ORPHANED : HELD};
}

static void changes(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t lock = judge_resource(j, r);
    if (lock == NONE16 || judge_is_job(j, lock))
        return;
    struct watch *w = watch_of(j, lock);
    if (is_late(j, lock, r->at + (r->verb == V_LAPSES ? delay(j->p, lock) : 0)) && is_blocked(j, lock))
        stuck(j, lock, r->at, number);
    if (r->verb == V_GRANTS) {
        bool dead = judge_is_dead(j, record_grantee(r, GRANTS_START));
        *w = (struct watch){.since = r->at, .record = number, .state = dead ? ORPHANED : HELD};
    } else if (r->verb != V_LAPSES && !is_quorum(j->p, lock)) {
        *w = (struct watch){.state = FREE};
    }
}

/* A quorum's voters may vote for the last holder again, after the lock was free. If that holder has released the lock,
 * it is only a candidate now. If it has crashed, this is like a late grant. */
static void votes(struct judge *j, const struct record *r, uint32_t number)
{
    const uint16_t lock = judge_resource(j, r);
    const struct inv_lock *l = &j->m.locks[lock];
    struct watch *w = watch_of(j, lock);
    (void)number;
    if (!same_who(record_grantee(r, VOTES_START), l->holder) || is_blocked(j, lock))
        return;
    if (l->ended == INV_RELEASED)
        *w = (struct watch){.state = FREE};
    else if (w->state == ORPHANED)
        w->since = r->at;
}

static bool is_from_dead_holder(const struct judge *j, const struct record *r, uint32_t row)
{
    const struct who sender = {judge_process(j, r->actor), (uint16_t)r->field[SPEAKS_START]};
    return sender.name == holder(j, row) && judge_is_dead(j, sender);
}

static void speaks(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t row = judge_lock(j, r->object);
    struct watch *w = watch_of(j, row);
    (void)number;
    if (w->state != ORPHANED)
        return;
    const bool is_overdue = is_late(j, row, r->at) && is_blocked(j, row);
    if (r->field[SPEAKS_FOR] == SPEAKS_TOO_LATE) {
        w->refuses_for_data = 1;
    } else if (r->field[SPEAKS_FOR] == SPEAKS_IN_VAIN) {
        if (is_late(j, row, r->at) && !is_from_dead_holder(j, r, row))
            w->refused = w->refused == REFUSED_NOBODY ? REFUSED_HOLDER_ONCE : REFUSED_CLIENT;
    } else if (r->field[SPEAKS_FOR] == SPEAKS_AS_HEIR) { /* a restarted holder takes over what still bears its name */
        if (is_overdue)
            stuck(j, row, r->at, 0);
        *w = (struct watch){.state = HELD};
    } else if (!is_overdue && is_from_dead_holder(j, r, row)) { /* it may extend the lease, like a late grant */
        w->since = r->at;
        w->refused = REFUSED_NOBODY;
    }
}

/* Nothing in a table expires by itself. But the client's next statement may take the row, so this waits for the end. */
static void refuses(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t row = record_has(r, REFUSES_CLAIM) ? judge_resource(j, r) : NONE16;
    (void)number;
    if (row == NONE16)
        return;
    struct watch *w = watch_of(j, row);
    if (is_late(j, row, r->at) && !w->refuses_for_data)
        w->refused = REFUSED_CLIENT;
    w->refuses_for_data = 0;
}

static void at_end(struct judge *j, ns now, bool idle)
{
    for (uint32_t i = 0; i < n_grantable(j->p); i++) {
        struct watch *w = watch_of(j, i);
        const bool keeps_out = w->refused == REFUSED_CLIENT || (w->refused == REFUSED_HOLDER_ONCE && idle);
        if (w->state != ORPHANED || !(keeps_out || is_blocked(j, i)))
            continue;
        ns ends_at = j->m.locks[i].ends_at;
        bool will_be_late = ends_at == 0 || is_late(j, i, ends_at + delay(j->p, i));
        if (is_late(j, i, now) || (idle && will_be_late))
            stuck(j, i, now, 0);
        else
            w->undecided = will_be_late;
    }
}

static uint32_t undecided(const struct judge *j, uint16_t lock)
{
    return watch_of(j, lock)->undecided ? 1 + WHY_HORIZON : 0;
}

static void digest(const struct judge *j, ns now, struct hasher *h)
{
    for (uint32_t i = 0; i < n_grantable(j->p); i++) {
        const struct watch *w = watch_of(j, i);
        uint64_t age = w->state != ORPHANED ? 0 : time_word_within(j->gauging, now - w->since, 0, allowed(j, i) + 1);
        uint32_t restored = w->restored;
        feed(h, FEED_RULE + INV_NO_LOCK_FOREVER, i, hash_mix(age) ^ both(restored << 8 | w->state, w->refused));
    }
}

const struct rule rule_no_lock_forever = {
    .needs = HAS_LOCK | HAS_TABLE,
    .takes_time = true,
    .hears = HEARS({V_CRASHES, crashes}, {V_GRANTS, changes}, {V_LAPSES, changes}, {V_EXPIRES, changes},
                   {V_FREES, changes}, {V_FORCES, changes}, {V_ERASES, changes}, {V_SPEAKS, speaks},
                   {V_REFUSES, refuses}, {V_REVERTS, reverts}, {V_VOTES, votes}),
    .bytes = bytes,
    .digest = digest,
    .at_end = at_end,
    .undecided = undecided,
    .result = "{resource} was still locked for {node}, which had crashed, and nothing freed it in time",
    .says = SAYS(
        {ANY_VERB, V_CRASHES, "{node} crashed at {b.at} while it held {resource}, which was still locked at {at}"},
        {ANY_VERB, V_GRANTS,
         "{resource} was granted at {b.at} to {node}, which had asked and then crashed, and was still locked at {at}"},
        {ANY_VERB, V_REVERTS,
         "a backup gave {resource} back to the crashed {node} at {b.at}, and it was still locked at {at}"},
        {V_REVERTS, ANY_VERB,
         "a backup gave {resource} back to the crashed {node} at {at}, and nothing freed it in time"},
        {V_GRANTS, ANY_VERB,
         "{resource} was granted at {at} to {node}, which had asked and then crashed, and nothing freed it in time"},
        {ANY_VERB, ANY_VERB, "{node} crashed at {at} while it held {resource}, and nothing freed it in time"}),
};
