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
 * A write without a token belongs to the lock or job that its thread got last, also after the release. It is stale if
 * a later holder has written the same key, or the same column of data in a row of a table. It is not stale if it
 * builds on the newer value, if it changes nothing, or if holders write that place only after their release.
 */
#include "model/judge/rule.h"

struct inv_mark {   /* one store and issuer */
    uint64_t token; /* largest committed + 1; 0: none */
    uint32_t record;
    uint32_t spare;
};
_Static_assert(sizeof(struct inv_mark) == 16, "struct inv_mark has no padding");

struct inv_writer { /* one register or cell, and one resource: the latest grant that wrote there */
    uint32_t grant;
    uint32_t record;
    uint32_t guarded; /* 1: some holder has written there before its release */
};
_Static_assert(sizeof(struct inv_writer) == 12, "struct inv_writer has no padding");

static uint32_t n_marks(const struct roster *p) { return p->n_stores * n_issuers(p); }
/* The writers are many and seldom change, so their part of the state digest is kept up to date. */
static uint64_t *writers_hash(const struct judge *j) { return j->own[INV_NO_STALE_WRITE]; }
static struct inv_mark *marks(const struct judge *j) { return (struct inv_mark *)(writers_hash(j) + 1); }
static struct inv_writer *writers(const struct judge *j) { return (struct inv_writer *)(marks(j) + n_marks(j->p)); }

static size_t bytes(const struct roster *p)
{
    return sizeof(uint64_t) + n_marks(p) * sizeof(struct inv_mark) +
           sizeof(struct inv_writer) * judge_data_count(p) * n_grantable(p);
}

static void set_writer(struct judge *j, struct inv_writer *w, struct inv_writer to)
{
    uint32_t i = (uint32_t)(w - writers(j));
    if (w->grant != to.grant || w->guarded != to.guarded)
        *writers_hash(j) += hash_mix(both(2 * i + to.guarded, to.grant)) - hash_mix(both(2 * i + w->guarded, w->grant));
    *w = to;
}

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

/* An old leader gets no such excuse, because no comparison of results would notice what it writes. */
static bool builds_on_other_write(const struct judge *j, const struct record *r)
{
    const struct inv_register *reg = judge_written(j, r);
    return j->p->leadership == 0 && line_has(j->p, r->line, LINE_IF_UNCHANGED) && record_has(r, COMMITS_BASED) &&
           r->field[COMMITS_BASED] == reg->version &&
           (same_who(reg->who, record_writer(r)) ? reg->other_version : reg->version) > 0;
}

/* No write or delete commits on a store, whichever key, after one with a larger token of the same issuer. */
static void check_token(struct judge *j, const struct record *r, uint32_t number)
{
    struct inv_mark *mark = mark_of(j, r);
    uint64_t token = (uint64_t)r->field[COMMITS_TOKEN] + 1;
    if (mark && mark->token > token && !builds_on_other_write(j, r)) {
        note_overwritten(j, judge_written(j, r));
        violated(j, INV_NO_STALE_WRITE, r, number, mark->record, judge_process(j, r->object), r->actor);
    } else if (mark && mark->token < token) {
        *mark = (struct inv_mark){token, number, 0};
    }
}

/* A write without a token is stale where a later grant of the same lock or job has written. A place that is only
 * ever written after a release is not one that the lock guards. */
static void check_grant(struct judge *j, const struct record *r, uint32_t number)
{
    (void)number;
    if (!record_has(r, OVERWRITES_UNDER))
        return;
    uint16_t data = j->names[r->object].data, under = judge_lock(j, (name_id)r->field[OVERWRITES_UNDER]);
    if (data == NONE16) /* a note on the grant, which the statement sets beside its data */
        return;
    struct inv_writer *w = &writers(j)[data * n_grantable(j->p) + under];
    uint32_t grant = (uint32_t)r->field[OVERWRITES_GRANT], guarded = w->guarded || !r->field[OVERWRITES_RELEASED];
    bool late = grant < w->grant;
    set_writer(j, w, (struct inv_writer){late ? w->grant : grant, late ? w->record : j->m.state->latest, guarded});
    if (!late || !guarded || !r->field[OVERWRITES_BLIND])
        return;
    note_overwritten(j, &j->m.registers[judge_register(j, r->object)]);
    violated(j, INV_NO_STALE_WRITE, r, j->m.state->latest, w->record, judge_process(j, r->actor), j->m.state->service);
}

void inv_forget_writers(struct judge *j, name_id cell)
{
    uint16_t data = j->names[cell].data;
    for (uint32_t i = 0; data != NONE16 && i < n_grantable(j->p); i++)
        set_writer(j, &writers(j)[data * n_grantable(j->p) + i], (struct inv_writer){0});
}

static void digest(const struct judge *j, ns now, const struct renaming *as, struct hasher *h)
{
    (void)now;
    (void)as;
    for (uint32_t i = 0; i < n_marks(j->p); i++)
        if (marks(j)[i].token)
            feed(h, FEED_MARK, i, marks(j)[i].token);
    feed(h, FEED_WRITER, 0, *writers_hash(j));
}

const struct rule rule_no_stale_write = {
    .needs = HAS_STORE | HAS_TABLE,
    .hears = HEARS({V_COMMITS, check_token}, {V_REMOVES, check_token}, {V_OVERWRITES, check_grant}),
    .bytes = bytes,
    .digest = digest,
    .result = "{resource} accepted a stale write from {node}",
    .says = SAYS({ANY_VERB, ANY_VERB,
                  "{did} [with token {token} at {at}[, after [{b.writer_of_same}|{b.did}] {b.with_token} at {b.at}]"
                  "|at {at}, over what the later holder {b.writer} wrote at {b.at}"
                  "|without a token at {at}]"}),
};
