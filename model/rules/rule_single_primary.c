/* SPDX-License-Identifier: MIT
 *
 * rule_single_primary.c - two replicas never each log and confirm a client's write while both are primaries.
 *
 * This breaks it: db.2 is promoted while db.1 is only cut off, and each confirms an order.
 * This does not: the old primary is idle, only answers reads, or cannot confirm. Or it gives the late answer to an
 * earlier write.
 *
 * The steps inside a protocol count as writes too. The late answer to an earlier write does not.
 */
#include "model/judge/rule.h"

struct inv_rivalry { /* one replica, during the time in which it and another are both primaries */
    uint32_t from;   /* its log position when that time began */
    uint32_t record; /* the event in which it confirmed a later write, or 0 */
};

static size_t bytes(const struct roster *p)
{
    return (size_t)p->n_replicas * REPLICAS_MAX * sizeof(struct inv_rivalry);
}

static struct inv_rivalry *rivalry(const struct judge *j, uint32_t replica, uint32_t other)
{
    struct inv_rivalry *all = j->own[INV_SINGLE_PRIMARY];
    return &all[replica * REPLICAS_MAX + other - set_of_replica(j->p, other)->first];
}

static bool are_rivals(const struct judge *j, uint32_t replica, uint32_t other)
{
    return other != replica && j->p->replicas[other].set == j->p->replicas[replica].set && judge_is_primary(j, other);
}

static void begin(struct judge *j, const struct record *r, uint32_t number)
{
    uint32_t replica = replica_named(j->p, r->actor);
    (void)number;
    for (uint32_t other = 0; other < j->p->n_replicas; other++) {
        if (!are_rivals(j, replica, other))
            continue;
        *rivalry(j, replica, other) = (struct inv_rivalry){record_entry(r).position, 0};
        *rivalry(j, other, replica) = (struct inv_rivalry){judge_head(j, other).position, 0};
    }
}

/* The replica's log has gone back, so it will use its positions again. */
static void go_back(struct judge *j, const struct record *r, uint32_t number)
{
    uint32_t replica = replica_named(j->p, r->actor);
    (void)number;
    for (uint32_t other = 0; other < j->p->n_replicas; other++)
        if (are_rivals(j, replica, other))
            rivalry(j, replica, other)->from = record_entry(r).position;
}

static void check(struct judge *j, const struct record *r, uint32_t number)
{
    uint32_t replica = replica_named(j->p, r->actor);
    for (uint32_t other = 0; other < j->p->n_replicas && r->object != NONE16; other++) {
        if (!are_rivals(j, replica, other) || record_entry(r).position <= rivalry(j, replica, other)->from)
            continue;
        rivalry(j, replica, other)->record = number;
        if (rivalry(j, other, replica)->record != 0)
            violated(j, INV_SINGLE_PRIMARY, r, number, rivalry(j, other, replica)->record, judge_process(j, r->object),
                     set_of_replica(j->p, replica)->name);
    }
}

static void digest(const struct judge *j, ns now, struct hasher *h)
{
    (void)now;
    for (uint32_t i = 0; i < j->p->n_replicas; i++)
        for (uint32_t other = 0; other < j->p->n_replicas && judge_is_primary(j, i); other++)
            if (are_rivals(j, i, other))
                feed(h, FEED_RULE + INV_SINGLE_PRIMARY, i * ALL_REPLICAS_MAX + other,
                     both(rivalry(j, i, other)->from, rivalry(j, i, other)->record != 0));
}

/* For leaders.c. */
#define BOTH_ACT "{did} at {at}" SAY_AFTER ", and both were leaders"

const struct rule rule_single_primary = {
    .needs = HAS_REPLICAS,
    .hears = HEARS({V_LEADS, begin}, {V_REWINDS, go_back}, {V_CONFIRMS, check}),
    .bytes = bytes,
    .digest = digest,
    .result = "two primaries of {resource} both confirmed writes",
    .says = SAYS(
        {V_TAKES_LEAD, ANY_VERB, "{actor} began to lead at {at}[, while {b.object} had led since {b.at}]"},
        {V_COMMITS, ANY_VERB, BOTH_ACT}, {V_REMOVES, ANY_VERB, BOTH_ACT}, {V_SETS, ANY_VERB, BOTH_ACT},
        {V_EFFECTS, ANY_VERB, BOTH_ACT},
        {ANY_VERB, ANY_VERB,
         "[{b.actor} confirmed a write for {b.object} at {b.at}, and ]{actor} confirmed a write for {object} at {at}, "
         "while both were primaries"}),
};
