/* SPDX-License-Identifier: MIT
 *
 * inv_store.c - invariants about what stores commit: no-stale-write, no-lost-update (of a table's cells too),
 * no-lost-ack, no-zombie-write, and effect-once for what cannot be undone.
 */
#include "model/invariant.h"

static bool has(const struct record *r, int field) { return record_has(r, field); }

/* The register of a commit: its key's name, or the store's own name for the lone register. */
static uint16_t register_of(const struct judge *j, const struct record *r)
{
    return judge_register(j, has(r, COMMITS_KEY) ? (name_id)r->field[COMMITS_KEY] : r->actor);
}

/* The resource whose token a commit carries; NONE16: nobody's. */
static uint16_t issuer_of(const struct judge *j, const struct record *r)
{
    int field = has(r, COMMITS_SOURCE) ? COMMITS_SOURCE : COMMITS_ISSUER;
    return has(r, field) ? judge_lock(j, (name_id)r->field[field]) : NONE16;
}

/* The row of a commit's store and issuer; NULL: it carried no token. */
static struct inv_mark *mark_of(const struct judge *j, const struct record *r)
{
    uint32_t issuers = n_issuers(j->p);
    uint16_t store = judge_store(j, r->actor);
    ASSERT(store != NONE16);
    if (!has(r, COMMITS_TOKEN))
        return NULL;
    uint16_t issuer = issuer_of(j, r);
    if (issuer == NONE16)
        issuer = (uint16_t)(issuers - 1);
    return &j->m.marks[store * issuers + issuer];
}

/* No write or delete commits on a store, whichever key, after one with a larger token of the same issuer. */
void inv_no_stale_write(struct judge *j, const struct record *r, uint32_t number)
{
    const struct inv_mark *mark = mark_of(j, r);
    if (mark && mark->token > (uint64_t)r->field[COMMITS_TOKEN] + 1)
        violated(j, INV_NO_STALE_WRITE, r, number, mark->record, judge_process(j, r->object), r->actor);
}

/* The thread that wrote: the object of a commit. A cell's change says `.by` whom it is. */
static struct who writer(const struct record *r)
{
    bool cell = r->verb == V_SETS;
    name_id thread = cell ? (name_id)r->field[SETS_BY] : r->object;
    if (cell && !has(r, SETS_BY))
        return (struct who){NONE16, 0};
    return (struct who){thread, (uint16_t)r->field[cell ? SETS_START : COMMITS_START]};
}

static struct inv_register *updated(const struct judge *j, const struct record *r)
{
    uint16_t reg = r->verb == V_SETS ? judge_register(j, r->object) : register_of(j, r);
    ASSERT(reg != NONE16);
    return &j->m.registers[reg];
}

static name_id node_of(const struct judge *j, struct who thread)
{
    name_id process = thread.name == NONE16 ? NONE16 : judge_process(j, thread.name);
    return process == NONE16 ? thread.name : process;
}

/* The write that was recorded last went by this version: has another thread written since? */
static void went_by(struct judge *j, const struct record *r, const struct inv_register *reg, struct who who,
                    int64_t read)
{
    bool by_me = same_who(reg->who, who);
    if ((by_me ? reg->other_version : reg->version) > read)
        violated(j, INV_NO_LOST_UPDATE, r, j->m.state->latest, by_me ? reg->other_record : reg->record, node_of(j, who),
                 j->m.state->service);
}

/* A write whose value uses what its thread read never overwrites a write by another thread after that read. */
void inv_no_lost_update(struct judge *j, const struct record *r, uint32_t number)
{
    int based = r->verb == V_SETS ? SETS_BASED : COMMITS_BASED;
    ASSERT(number == j->m.state->latest);
    if (has(r, based))
        went_by(j, r, updated(j, r), writer(r), r->field[based]);
}

/* A write without a token is stale where a later grant of the same lock or job has written. And a write whose
 * conditions used a reading loses an update just as one whose value did. */
void inv_overwrites(struct judge *j, const struct record *r, uint32_t number)
{
    const struct judge_name *place = &j->names[r->object];
    const struct who who = {r->actor, (uint16_t)r->field[OVERWRITES_START]};
    (void)number;
    if (has(r, OVERWRITES_UNDER)) {
        ASSERT(place->data != NONE16);
        struct inv_writer *w =
            &j->m.writers[place->data * n_resources(j->p) + judge_lock(j, (name_id)r->field[OVERWRITES_UNDER])];
        if (r->field[OVERWRITES_GRANT] >= w->grant)
            *w = (struct inv_writer){(uint32_t)r->field[OVERWRITES_GRANT], j->m.state->latest};
        else if (r->field[OVERWRITES_BLIND])
            violated(j, INV_NO_STALE_WRITE, r, j->m.state->latest, w->record, node_of(j, who), j->m.state->service);
    }
    if (has(r, OVERWRITES_READ))
        went_by(j, r, &j->m.registers[place->reg], who, r->field[OVERWRITES_READ]);
}

void inv_remember_update(struct judge *j, const struct record *r, uint32_t number)
{
    struct inv_register *reg = updated(j, r);
    struct who who = writer(r);
    if (reg->version && !same_who(reg->who, who)) {
        reg->other_version = reg->version;
        reg->other_record = reg->record;
    }
    reg->version = (uint32_t)r->field[r->verb == V_SETS ? SETS_VERSION : COMMITS_VERSION];
    reg->record = number;
    reg->who = who;
}

/* No write commits after a newer token than its own was granted. */
void inv_no_zombie_write(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t lock = issuer_of(j, r);
    if (!has(r, COMMITS_TOKEN) || lock == NONE16)
        return;
    const struct inv_lock *l = &j->m.locks[lock];
    int64_t token = r->field[COMMITS_TOKEN];
    if (!l->record || token == l->last_token)
        return;
    bool older = token < l->last_token;
    for (uint32_t i = 0; i < l->grants; i++)
        older = older || l->past_token[i] == token; /* tokens without an order: the order of grants counts */
    if (older)
        violated(j, INV_NO_ZOMBIE_WRITE, r, number, l->record, judge_process(j, r->object), r->actor);
}

void inv_remember_store(struct judge *j, const struct record *r, uint32_t number)
{
    struct inv_mark *mark = mark_of(j, r);
    if (mark && (uint64_t)r->field[COMMITS_TOKEN] + 1 > mark->token) {
        mark->token = (uint64_t)r->field[COMMITS_TOKEN] + 1;
        mark->record = number;
    }
    inv_remember_update(j, r, number);
}

/* An acknowledged write that nothing overwrote is still there: a store forgets no version that a client heard of. */
void inv_no_lost_ack(struct judge *j, const struct record *r, uint32_t number)
{
    if (r->verb == V_HEARS) {
        if (r->tag[HEARS_KEY] == TAG_NONE)
            return;
        struct inv_register *reg = &j->m.registers[judge_register(j, (name_id)r->field[HEARS_KEY])];
        if ((uint32_t)r->field[HEARS_VERSION] >= reg->acked_version) {
            reg->acked_version = (uint32_t)r->field[HEARS_VERSION];
            reg->acked_record = number;
        }
        if (reg->lost_version && reg->acked_version == reg->lost_version) /* acknowledged, and gone already */
            violated(j, INV_NO_LOST_ACK, r, number, reg->lost_record, judge_process(j, r->actor), r->object);
        return;
    }
    if (judge_register(j, r->object) == NONE16) /* not a store's */
        return;
    struct inv_register *reg = &j->m.registers[judge_register(j, r->object)];
    reg->lost_version = reg->version;
    reg->lost_record = number;
    if (reg->acked_version && reg->acked_version == reg->version)
        violated(j, INV_NO_LOST_ACK, r, number, reg->acked_record, node_of(j, reg->who), r->actor);
}

void inv_forget_effects(struct judge *j, uint16_t row)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < j->p->effects && j->m.effects[i].tag != TAG_NONE; i++) {
        struct inv_effect e = j->m.effects[i];
        j->m.effects[i] = (struct inv_effect){0};
        if (e.tag != TAG_NAME || e.key != resource_name(j->p, row))
            j->m.effects[kept++] = e;
    }
}

/* Two effects are the same if name and key are. The job stands in for a key that is missing, or that differs from
 * attempt to attempt. Without either, none is the same as another. */
void inv_effect_once(struct judge *j, const struct record *r, uint32_t number)
{
    enum { E_NAME, E_KEY, E_JOB, E_ATTEMPT, E_VARIES };
    bool of_attempt = has(r, E_ATTEMPT) || (has(r, E_VARIES) && has(r, E_JOB));
    int known_by = has(r, E_KEY) && !of_attempt ? E_KEY : E_JOB;
    struct value key = {r->field[known_by], r->tag[known_by]};
    if (key.tag == TAG_NONE)
        return;
    for (uint32_t i = 0; i < j->p->effects; i++) {
        struct inv_effect *e = &j->m.effects[i];
        if (e->tag == TAG_NONE) {
            *e = (struct inv_effect){key.v, (name_id)r->field[E_NAME], (uint16_t)key.tag, number};
            return;
        }
        bool same_key = value_equal(j->p->sim->names, (struct value){e->key, e->tag}, key);
        if (e->name == r->field[E_NAME] && same_key) {
            violated(j, INV_EFFECT_ONCE, r, number, e->record, judge_process(j, r->actor), e->name);
            return;
        }
    }
}
