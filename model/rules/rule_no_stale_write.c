/* SPDX-License-Identifier: MIT
 *
 * rule_no_stale_write.c - an earlier holder never writes after a later one.
 *
 * This breaks it: the lease of w1 runs out. w2 gets the lock and writes `db/x`. Then w1 writes `db/x`.
 * This does not: the late write of w1 lands before the first write of w2.
 *
 * A write with a token is stale if the store has accepted a larger token of the same lock, job or row, for any key.
 * `token e.token` belongs to whatever `e` came from, also through a copy. Any other number belongs to the lock that
 * guards the store. A compare-and-set over another holder's value is not stale, because it has read that value.
 *
 * With or without a token, the order of the grants judges each key too: see grant_order.c.
 */
#include "model/judge/write_rules.h"

struct inv_mark {   /* one store and issuer */
    uint64_t token; /* largest committed + 1; 0: none */
    uint32_t record;
    uint32_t spare;
};
static_assert(sizeof(struct inv_mark) == 16, "struct inv_mark has no padding");

static uint32_t n_marks(const struct roster *p) { return p->n_stores * n_issuers(p); }
static struct inv_mark *marks(const struct judge *j) { return j->own[INV_NO_STALE_WRITE]; }
static size_t bytes(const struct roster *p) { return n_marks(p) * sizeof(struct inv_mark); }

/* The row of a commit's store and issuer; NULL: it carried no token. */
static struct inv_mark *mark_of(const struct judge *j, const struct record *r)
{
    uint32_t issuers = n_issuers(j->p);
    uint16_t store = judge_store(j, r->actor);
    ASSERT(store != NONE16);
    if (!record_has(r, COMMITS_TOKEN))
        return NULL;
    uint16_t issuer = judge_issuer(j, r);
    if (issuer == NONE16)
        issuer = (uint16_t)(issuers - 1);
    return &marks(j)[store * issuers + issuer];
}

/* An old leader gets no excuse, because no comparison of results would notice what it writes. */
bool lower_token_is_stale(const struct judge *j, uint16_t issuer, bool builds_on, bool is_shared)
{
    return !builds_on || !is_shared || (issuer == NONE16 ? j->p->leadership != 0 : is_leadership(j->p, issuer));
}

static bool is_stale(const struct judge *j, const struct record *r)
{
    const struct inv_register *reg = judge_written(j, r);
    const bool builds_on = line_has(j->p, r->line, LINE_IF_UNCHANGED) && record_has(r, COMMITS_BASED) &&
                           r->field[COMMITS_BASED] == reg->version;
    return lower_token_is_stale(j, judge_issuer(j, r), builds_on,
                                (same_who(reg->who, record_writer(r)) ? reg->other_version : reg->version) > 0);
}

/* No write or delete commits on a store, whichever key, after one with a larger token of the same issuer. */
static void check_token(struct judge *j, const struct record *r, uint32_t number)
{
    struct inv_mark *mark = mark_of(j, r);
    uint64_t token = (uint64_t)r->field[COMMITS_TOKEN] + 1;
    if (mark && mark->token > token && is_stale(j, r)) {
        note_overwritten(j, judge_written(j, r));
        violated(j, INV_NO_STALE_WRITE, r, number, mark->record, judge_process(j, r->object), r->actor);
    } else if (mark && mark->token < token) {
        *mark = (struct inv_mark){token, number, 0};
    }
}

static void digest(const struct judge *j, ns now, struct hasher *h)
{
    (void)now;
    for (uint32_t i = 0; i < n_marks(j->p); i++)
        if (marks(j)[i].token)
            feed(h, FEED_MARK, i, marks(j)[i].token);
    grant_order_digest(j, h);
}

const struct rule rule_no_stale_write = {
    .needs = HAS_STORE | HAS_TABLE,
    .hears = HEARS({V_COMMITS, check_token}, {V_REMOVES, check_token}, {V_OVERWRITES, grant_order_hear}),
    .bytes = bytes,
    .digest = digest,
    .at_end = grant_order_at_end,
    .result = "{resource} accepted a stale write from {node}",
    .says = SAYS({V_SERVES, V_SERVES,
                  "{actor} confirmed the write of {object} to {key} {with_token} at {at}, which took effect after the "
                  "{b.what} of {b.object}[ with token {b.token}| under a later grant]"},
                 {ANY_VERB, ANY_VERB,
                  "{did} [with token {token} at {at}, after [{b.writer_of_same}|{b.did}] with token {b.newer_token} "
                  "at {b.at}|[with token {token} ]at {at}, over what the later holder {b.writer} wrote at {b.at}"
                  "|{with_token} at {at}]"}),
};
