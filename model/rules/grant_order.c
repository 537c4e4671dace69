/* SPDX-License-Identifier: MIT
 *
 * grant_order.c - detects stale writes without fencing tokens, from the order in which the writers got their grants.
 *
 * This is one half of no-stale-write. A *place* is a key, or a data column of a row. For each place and each lock or
 * job, writers_of() remembers the latest grant that has written there. model/world/write_grants.h says which grants a
 * write belongs to.
 *
 * A write is stale if another holder has written to the place, and this writer has the earlier grant of every lock or
 * job that both held. So one sound lock is enough to put two writes in order. A grant that both writes share says
 * nothing. A write is not stale if it builds on the newer value, if it changes nothing, if the server computes it from
 * `now`, or if holders write that place only after their release.
 *
 * A thread that takes no lock acts *for its node*: under those locks of the node that it is linked to (`linked` in
 * struct program_usage). The exception is a place that it also writes before their first grant. Such a write may still
 * come, after a restart or a delay, so a violation that depends on that thread is reported only at the end of the run.
 *
 * The real system may have a link that the scenario does not show. So a second copy of each place is judged as if such
 * threads acted under all that their node holds. A write that is stale only there breaks no rule, and is reported as
 * left out.
 */
#include "model/judge/write_rules.h"

/* The write that is being judged. Each mask has one bit for each lock, job or row. */
struct write {
    uint32_t data; /* the index of the place; from n_data on, of its second copy */
    uint16_t client;
    bool for_node;
    uint64_t under;          /* the grants that the write belongs to */
    uint64_t held;           /* those of them that are not released */
    uint64_t assumed;        /* the write's link to these is inferred, and not stated in the file */
    uint64_t with_token;     /* whose token it carries */
    uint64_t earlier, later; /* how its grant compares with the latest that has written there */
};

static struct inv_writer *writers_of(const struct judge *j, uint32_t data)
{
    return &j->m.writers[(size_t)data * j->m.n_grantable];
}

static uint64_t hash_writer(uint32_t index, const struct inv_writer *w)
{
    if (w->grant == 0)
        return 0;
    return hash_mix(hash_step(both(index << 2 | (uint32_t)w->guarded << 1 | w->with_token, w->grant), w->held));
}

static void set_writer(struct judge *j, struct inv_writer *w, struct inv_writer to)
{
    const uint32_t index = (uint32_t)(w - j->m.writers);
    if (w->grant != to.grant || w->held != to.held || w->guarded != to.guarded || w->with_token != to.with_token)
        *j->m.writers_hash += hash_writer(index, &to) - hash_writer(index, w);
    *w = to;
}

/* --- threads that act for their node --------------------------------------------------------------------------- */

static uint32_t n_threads(const struct judge *j) { return j->p->usage.acts_for_node == NULL ? 0 : j->p->n_clients; }

static struct inv_thread_writes *threads_of(const struct judge *j, uint32_t data)
{
    return &j->m.thread_writes[(size_t)data * n_threads(j)];
}

/* The client that made the remembered write for its node; NONE16: the holder itself made it. */
static uint16_t writer_for_node(const struct judge *j, uint32_t data, uint32_t resource)
{
    for (uint32_t i = 0; i < n_threads(j); i++)
        if (threads_of(j, data)[i].for_node >> resource & 1)
            return (uint16_t)i;
    return NONE16;
}

static void forget_thread(struct judge *j, uint32_t data, uint16_t client)
{
    struct inv_thread_writes *threads = threads_of(j, data);
    for (uint64_t left = threads[client].for_node; left != 0; left &= left - 1)
        set_writer(j, &writers_of(j, data)[lowest_bit(left)], (struct inv_writer){0});
    threads[client] = (struct inv_thread_writes){.unguarded = 1};
    for (uint32_t i = 0; i < n_threads(j); i++)
        if (threads[i].rival == client + 1)
            threads[i].rival = 0;
}

/* Notes whether the remembered write came from a thread that acts for its node. Once the holder itself has written
 * under a grant, the entry no longer depends on such a thread. */
static void note_thread(struct judge *j, const struct write *x, uint32_t resource, bool is_new_grant)
{
    if (x->for_node && !is_new_grant)
        return;
    for (uint32_t i = 0; i < n_threads(j); i++)
        threads_of(j, x->data)[i].for_node &= ~(UINT64_C(1) << resource);
    if (x->for_node)
        threads_of(j, x->data)[x->client].for_node |= UINT64_C(1) << resource;
}

static void report(struct judge *j, const struct violation *v, uint16_t place, struct assumed_lock assumed)
{
    if (!(j->m.state->broken >> INV_NO_STALE_WRITE & 1))
        j->m.state->assumed = assumed;
    note_overwritten(j, &j->m.registers[place]);
    violated(j, INV_NO_STALE_WRITE, &(struct record){.at = v->at}, v->record, v->other, v->node, v->resource);
}

void grant_order_at_end(struct judge *j, ns now, bool idle)
{
    (void)now;
    (void)idle;
    for (uint32_t i = 0; i < j->m.n_places * n_threads(j); i++) {
        const struct inv_thread_writes *t = &j->m.thread_writes[i];
        if (t->rival != 0 && i < j->m.n_data * n_threads(j))
            report(j, &t->pending, t->place, t->assumed);
        else if (t->rival != 0 && !((j->m.state->broken | j->p->hidden_rules) >> INV_NO_STALE_WRITE & 1))
            j->m.state->left_out = t->assumed;
    }
}

/* --- one write ------------------------------------------------------------------------------------------------- */

COLD static void note_stale(struct judge *j, const struct record *r, const struct write *x, uint32_t resource)
{
    const uint16_t rival = writer_for_node(j, x->data, resource), place = judge_register(j, r->object);
    const struct violation v = {.at = r->at,
                                .record = j->m.state->latest,
                                .other = writers_of(j, x->data)[resource].record,
                                .node = judge_process(j, r->actor),
                                .resource = j->m.state->service};
    const struct assumed_lock assumed = {
        {x->assumed >> resource & 1 ? r->line : 0, writers_of(j, x->data)[resource].assumed_line},
        (uint16_t)resource,
        false};
    if (!x->for_node && rival == NONE16 && x->data < j->m.n_data) {
        struct invariant_state *state = j->m.state;
        const bool is_first = !(state->broken >> INV_NO_STALE_WRITE & 1);
        report(j, &v, place, assumed);
        /* A case that predicts a wrong token need not name the write that this token lets through. */
        if (is_first && x->with_token != 0 && state->broken >> INV_TOKEN_ORDER & 1)
            state->together[INV_NO_STALE_WRITE] |= state->broken;
        return;
    }
    struct inv_thread_writes *own = &threads_of(j, x->data)[x->client];
    if (own->rival != 0)
        return;
    own->pending = v;
    own->place = place;
    own->assumed = assumed;
    own->rival = (uint16_t)(1 + (rival == NONE16 ? x->client : rival));
    j->end_matters = true;
}

/* A slow node may learn of its term, or of its grant from a protocol, after the next holder has. So if both writes
 * carry increasing tokens, the tokens give the order, and rule_no_stale_write.c has judged it. */
static bool tokens_give_order(const struct judge *j, const struct write *x, uint32_t resource)
{
    return x->with_token >> resource & 1 && writers_of(j, x->data)[resource].with_token &&
           (is_leadership(j->p, resource) || !(j->m.state->broken >> INV_TOKEN_ORDER & 1));
}

static void compare_grants(const struct judge *j, struct write *x)
{
    for (uint64_t left = x->under; left != 0; left &= left - 1) {
        const uint32_t i = lowest_bit(left), grant = j->m.write_grants[i].grant,
                       latest = writers_of(j, x->data)[i].grant;
        if (grant < latest && !tokens_give_order(j, x, i))
            x->earlier |= UINT64_C(1) << i;
        else if (grant != latest)
            x->later |= UINT64_C(1) << i;
    }
}

static bool judge_under(struct judge *j, const struct record *r, const struct write *x, uint32_t resource)
{
    struct inv_writer *w = &writers_of(j, x->data)[resource], next = *w;
    const bool is_late = x->earlier >> resource & 1 && (w->held & x->held & x->later) == 0;
    if (x->held >> resource & 1)
        next.guarded = 1;
    if (!is_late) {
        next.held = x->held;
        next.record = j->m.state->latest;
        next.grant = j->m.write_grants[resource].grant & 0x3fffffff;
        next.with_token = x->with_token >> resource & 1;
        if (next.grant != w->grant || w->assumed_line != 0)
            next.assumed_line = x->assumed >> resource & 1 ? r->line : 0;
        note_thread(j, x, resource, next.grant != w->grant);
    } else if (next.guarded && r->field[OVERWRITES_BLIND]) {
        note_stale(j, r, x, resource);
    }
    set_writer(j, w, next);
    return is_late && next.guarded;
}

/* Judges the write as if it had only these of its grants. */
static bool judge_write(struct judge *j, const struct record *r, struct write x, uint64_t grants)
{
    x.under &= grants;
    x.held &= grants;
    if (x.for_node && x.under == 0)
        forget_thread(j, x.data, x.client);
    if (x.for_node && threads_of(j, x.data)[x.client].unguarded)
        return false;
    compare_grants(j, &x);
    bool is_late = false;
    for (uint64_t left = x.under; left != 0; left &= left - 1)
        is_late |= judge_under(j, r, &x, lowest_bit(left));
    return is_late;
}

/* A write under several grants comes as several records. All but the last have WRITE_UNDER_SEVERAL, and are only
 * collected. */
bool grant_order_judge(struct judge *j, const struct record *r)
{
    const int64_t traits = r->field[OVERWRITES_TRAITS];
    struct write x = {
        .data = j->names[r->object].data, .client = j->names[r->actor].client, .for_node = traits & WRITE_FOR_NODE};
    if (x.data == NONE16) /* the column is bookkeeping of the grant, and not data */
        return false;
    if (!record_has(r, OVERWRITES_UNDER)) {
        for (; x.for_node && x.data < j->m.n_places; x.data += j->m.n_data)
            forget_thread(j, x.data, x.client);
        return false;
    }
    const uint16_t resource = judge_lock(j, (name_id)r->field[OVERWRITES_UNDER]);
    j->m.write_grants[resource] = (struct inv_write_grant){(uint32_t)r->field[OVERWRITES_GRANT], (uint32_t)traits};
    if (traits & WRITE_UNDER_SEVERAL)
        return false;
    for (uint32_t i = 0; i < j->m.n_grantable; i++) {
        const struct inv_write_grant told = j->m.write_grants[i];
        if (told.grant == 0)
            continue;
        x.under |= UINT64_C(1) << i;
        if (!(told.traits & WRITE_AFTER_RELEASE))
            x.held |= UINT64_C(1) << i;
        if (told.traits & WRITE_WITH_ITS_TOKEN)
            x.with_token |= UINT64_C(1) << i;
    }
    uint64_t own = x.under, linked = 0;
    if (n_threads(j) > 0 && j->p->usage.acts_for_node[x.client]) {
        own = x.for_node ? 0 : UINT64_C(1) << resource;
        linked = j->p->usage.linked[x.client];
    }
    if (!line_has(j->p, r->line, LINE_HAS_FOR))
        x.assumed = ~(own & (x.held | x.with_token));
    const bool is_late = judge_write(j, r, x, own | linked);
    if (n_threads(j) > 0) {
        x.data += j->m.n_data;
        x.assumed = ~own;
        judge_write(j, r, x, own | x.held);
    }
    for (uint64_t left = x.under; left != 0; left &= left - 1)
        j->m.write_grants[lowest_bit(left)] = (struct inv_write_grant){0};
    return is_late;
}

void grant_order_hear(struct judge *j, const struct record *r, uint32_t number)
{
    (void)number;
    (void)grant_order_judge(j, r);
}

void grant_order_forget_latest(struct judge *j, name_id key)
{
    for (uint32_t data = j->names[key].data; data < j->m.n_places; data += j->m.n_data)
        for (struct inv_writer *w = writers_of(j, data); w < writers_of(j, data + 1); w++)
            set_writer(j, w, (struct inv_writer){.guarded = w->guarded});
}

void inv_forget_writers(struct judge *j, name_id cell)
{
    const uint16_t first = j->names[cell].data;
    for (uint32_t data = first; first != NONE16 && data < j->m.n_places; data += j->m.n_data) {
        for (uint32_t i = 0; i < j->m.n_grantable; i++)
            set_writer(j, &writers_of(j, data)[i], (struct inv_writer){0});
        for (uint32_t i = 0; i < n_threads(j); i++)
            threads_of(j, data)[i].for_node = threads_of(j, data)[i].unguarded = 0;
    }
}

static name_id thread_name(const struct judge *j, uint32_t client)
{
    return j->p->sim->threads[j->p->clients[client].thread].name;
}

void grant_order_digest(const struct judge *j, struct hasher *h)
{
    const uint32_t threads = n_threads(j);
    feed(h, FEED_WRITER, 0, *j->m.writers_hash);
    for (uint32_t i = 0; threads > 0 && i < j->m.n_places * threads; i++) {
        const struct inv_thread_writes *t = &j->m.thread_writes[i];
        const uint32_t rival = t->rival == 0 ? 0 : 1U + thread_name(j, t->rival - 1U);
        if (t->for_node != 0 || rival != 0 || t->unguarded)
            feed(h, FEED_WRITER, 1 + i / threads,
                 hash_step(both(thread_name(j, i % threads), rival << 1 | t->unguarded), t->for_node));
    }
}
