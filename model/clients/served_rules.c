/* SPDX-License-Identifier: MIT
 *
 * served_rules.c - checks the writes of a `served by` store from the outside, as a history checker does. See served.h.
 *
 * Nobody sees when such a store commits, and its answers may leave in any order. A write is *taken* when a server first
 * receives it, and *confirmed* when a server answers yes or a read shows its value. Two writes are compared only if one
 * of these facts shows which came first:
 *
 *  1. One was confirmed before the other was taken.
 *  2. They have the same key, and the server has given them versions.
 *  3. A read began after one was confirmed, and got a value that only the other has written.
 *
 * Only the second fact trusts the server, and it never overrules the others, so wrong versions cannot hide a violation
 * that those show. judge_pair() passes each ordered pair to the rules (model/judge/write_rules.h). Where the order is
 * unknown, the server gets the benefit of the doubt: the write is *excused*, and judged again when more is known.
 *
 * To avoid comparing all pairs, the confirmed writes are chained into *series*, newest first. In a series, each write
 * *subsumes* its predecessor: it has the same thread and key, and no older token, grant or version. So a later write
 * that conflicts with the predecessor conflicts with it too. A new write is therefore compared only with the writes
 * that overlap it in time, and with one more of each series.
 */
#include "model/clients/served.h"

#include "model/clients/node_actions.h"
#include "model/judge/write_rules.h"
#include "model/world/shared_count.h"
#include "model/world/write_grants.h"

#define FOR_EACH_LINKED(q, m, first, link) \
    for (struct served_request * (q) = served_at(m, first); (q) != NULL; (q) = served_at(m, (q)->link))
/* The confirmed writes and fences to compare with `q`, in the series for whose `head` the condition holds. */
#define FOR_EACH_RIVAL(other, m, q, condition)                                             \
    FOR_EACH_LINKED (head, m, (m)->served->series, next_series)                            \
        for (struct served_request * (other) = (condition) ? head : NULL; (other) != NULL; \
             (other) = precedes(other, q) ? NULL : served_at(m, (other)->subsumes))

static struct judge *judge_of(const struct m *m) { return &scratch_of(m->s)->judge; }

static bool precedes(const struct served_request *a, const struct served_request *b)
{
    return a->done != 0 && a->done < b->taken;
}

static bool have_one_key(const struct served_request *a, const struct served_request *b)
{
    return a->kind == SERVED_WRITE && b->kind == SERVED_WRITE && a->call.reg == b->call.reg;
}

static bool have_one_thread(const struct served_request *a, const struct served_request *b)
{
    return a->call.client == b->call.client && a->call.start == b->call.start;
}

/* Whether a is known to have taken effect before b. Both must write the same key. */
static bool is_before(const struct served_request *a, const struct served_request *b)
{
    return precedes(a, b) || (a->version > 0 && a->version < b->version && !precedes(b, a));
}

static bool subsumes(const struct m *m, const struct served_request *later, const struct served_request *earlier)
{
    const struct call *a = &earlier->call, *b = &later->call;
    bool does = have_one_thread(earlier, later) && a->service == b->service && a->reg == b->reg &&
                a->about == b->about && a->under == b->under && a->traits == b->traits &&
                a->arg[ARG_TOKEN] <= b->arg[ARG_TOKEN] && a->grant <= b->grant && earlier->version <= later->version &&
                earlier->taken < later->taken;
    for (uint32_t i = 0; does && a->traits & WRITE_UNDER_SEVERAL && i < m->grantable; i++)
        does = earlier->grants[i].grant <= later->grants[i].grant &&
               earlier->grants[i].traits == later->grants[i].traits &&
               (earlier->grants[i].grant == 0) == (later->grants[i].grant == 0);
    return does;
}

static void add_to_series(struct m *m, struct served_request *q)
{
    uint32_t *link = &m->served->series;
    while (*link != 0 && !subsumes(m, q, served_at(m, *link)))
        link = &served_at(m, *link)->next_series;
    q->subsumes = *link;
    if (*link != 0)
        *link = served_at(m, *link)->next_series;
    q->next_series = m->served->series;
    m->served->series = served_place(m, q);
}

/* --- what a write has seen and replaced. Where the order is open, the one that excuses it counts ------ */

/* Whether the write has a *basis*: a read of its key, on which its value or a condition depends. */
static bool has_basis(const struct served_request *write)
{
    return write->kind == SERVED_WRITE && (write->call.arg[ARG_BASED] >= 0 || write->call.looked != 0);
}

const struct served_request *served_basis(const struct m *m, const struct served_request *write)
{
    if (!has_basis(write))
        return NULL;
    return served_find(m, write->call.arg[ARG_BASED] >= 0 ? write->call.arg[ARG_BASED] : write->call.looked - 1);
}

static bool cannot_have_seen(const struct served_request *read, const struct served_request *write)
{
    if (read == NULL) /* `if unchanged` without a read asks for a key that was never written */
        return true;
    return precedes(read, write) || ((read->version > 0 || read->source == 0) && read->version < write->version);
}

/* Whether `old` may be the write that `write` has directly overwritten. An unanswered attempt of the same thread does
 * not count: if it took effect, it has done the same harm. */
static bool may_replace(const struct m *m, const struct served_request *write, const struct served_request *old)
{
    if (old == write || !have_one_key(old, write) || old->taken == 0 || is_before(write, old) ||
        (old->version > 0 && old->version == write->version && !precedes(old, write)) ||
        (old->done == 0 && (old->is_refused || have_one_thread(old, write))))
        return false;
    FOR_EACH_RIVAL (other, m, write, have_one_key(head, write))
        if (is_before(old, other) && is_before(other, write))
            return false;
    return true;
}

static bool changes_nothing(const struct m *m, const struct served_request *write)
{
    const struct value v = served_field(m, write, SERVED_VALUE);
    FOR_EACH_LINKED (old, m, *served_writes_of(m, write->call.reg, v), same_value)
        if (may_replace(m, write, old))
            return write_changes_nothing(m, &write->call, served_field(m, old, SERVED_VALUE), v);
    return false;
}

static bool builds_on_last(const struct m *m, const struct served_request *write)
{
    const struct served_request *read = served_basis(m, write);
    FOR_EACH_RIVAL (other, m, write, have_one_key(head, write))
        if (is_before(other, write) && cannot_have_seen(read, other))
            return false;
    return write->call.flags & CALL_UNCHANGED && write->call.arg[ARG_BASED] > 0;
}

static bool shares_its_key(const struct m *m, const struct served_request *write)
{
    FOR_EACH_RIVAL (other, m, write, have_one_key(head, write) && !have_one_thread(head, write))
        if (!is_before(write, other))
            return true;
    FOR_EACH_REQUEST (q, m)
        if (q->done == 0 && may_replace(m, write, q))
            return true;
    return false;
}

static struct saved_count count_of(const struct m *m, const struct call *c)
{
    return (struct saved_count){{client_node(m, c->client), c->start}, shared_count_variable(m->p, c, 0), c->tally};
}

static bool loses(const struct m *m, struct served_request *write, const struct served_request *other)
{
    if (!has_basis(write) || !have_one_key(write, other) || have_one_thread(write, other) ||
        !cannot_have_seen(served_basis(m, write), other))
        return false;
    bool contains = false;
    for (const struct served_request *q = served_at(m, m->served->last);
         q != NULL && write->call.tally != 0 && !contains; q = served_at(m, q->previous))
        contains = q->call.tally != 0 && may_replace(m, write, q) &&
                   count_contains(count_of(m, &write->call), count_of(m, &q->call));
    write->is_excused |= contains;
    return missed_write_is_lost(judge_of(m), write->call.line, contains);
}

/* --- telling the rules ------------------------------------------------------------------------------- */

static void record_confirmation(struct m *m, struct served_request *q)
{
    const struct value f[V_SERVES_FIELDS] = {
        [SERVES_WHAT] = value_name(m->p->served->kind_name[q->kind]),
        [SERVES_KEY] = value_name((name_id)served_field(m, q, SERVED_KEY).v),
        [SERVES_VALUE] = served_field(m, q, SERVED_VALUE),
        [SERVES_TOKEN] = served_field(m, q, SERVED_TOKEN),
        [SERVES_VERSION] = q->version > 0 || q->kind == SERVED_READ ? value_int(q->version) : value_none()};
    q->done_record = client_record(m, q->server, V_SERVES, client_node(m, q->call.client), f, V_SERVES_FIELDS);
}

/* The event that breaks a rule comes last in a trace, so a write that was answered too early is confirmed again. */
static void blame(struct m *m, enum invariant rule, const struct served_request *earlier, struct served_request *later)
{
    if (later->done_record < earlier->done_record)
        record_confirmation(m, later);
    violated(judge_of(m), rule, &(struct record){.at = sim_now(m->s)}, later->done_record, earlier->done_record,
             client_node(m, later->call.client), service_name(m, later->call.service));
}

/* Makes this write the judge's latest, and returns the last record that write_record_grants() would emit for it. */
static struct record overwrite_of(const struct m *m, const struct served_request *write, bool is_blind)
{
    struct judge *j = judge_of(m);
    const struct call *c = &write->call;
    j->m.state->latest = write->done_record;
    j->m.state->service = service_name(m, c->service);
    for (uint32_t i = 0; c->traits & WRITE_UNDER_SEVERAL && i < m->grantable; i++)
        j->m.write_grants[i] = (struct inv_write_grant){write->grants[i].grant, write->grants[i].traits};
    return (struct record){.at = sim_now(m->s),
                           .line = c->line,
                           .actor = client_name(m, c->client),
                           .verb = V_OVERWRITES,
                           .object = m->p->registers[c->reg].name,
                           .tag[OVERWRITES_UNDER] = c->grant != 0 ? TAG_NAME : TAG_NONE,
                           .field = {[OVERWRITES_UNDER] = c->grant != 0 ? resource_name(m->p, c->under) : 0,
                                     [OVERWRITES_GRANT] = c->grant,
                                     [OVERWRITES_BLIND] = is_blind,
                                     [OVERWRITES_TRAITS] = c->traits & ~WRITE_UNDER_SEVERAL}};
}

static bool judge_grants(struct m *m, const struct served_request *write, bool is_blind)
{
    const struct record r = overwrite_of(m, write, is_blind);
    return grant_order_judge(judge_of(m), &r);
}

static void judge_grants_from(struct m *m, const struct served_request *write)
{
    grant_order_forget_latest(judge_of(m), m->p->registers[write->call.reg].name);
    (void)judge_grants(m, write, false);
}

/* A write between the two can be in order despite its earlier grant: by another lock, or as a compare-and-set. */
static bool has_earlier_grant(struct m *m, const struct served_request *earlier, const struct served_request *later)
{
    judge_grants_from(m, earlier);
    if (!judge_grants(m, later, false))
        return false;
    FOR_EACH_RIVAL (between, m, later, have_one_key(head, later)) {
        if (!(between->call.traits & WRITE_UNDER_SEVERAL) && !(between->call.flags & CALL_UNCHANGED))
            continue;
        judge_grants_from(m, earlier);
        if (!is_before(between, earlier) && !is_before(later, between) && !judge_grants(m, between, false) &&
            !judge_grants(m, later, false))
            return false;
    }
    return true;
}

/* With its yes to a fence, a server has promised to refuse lower tokens. So `earlier` may be a fence. */
static void judge_pair(struct m *m, const struct served_request *earlier, struct served_request *later)
{
    const struct call *a = &earlier->call, *b = &later->call;
    if (later->kind == SERVED_WRITE && b->about != NONE16 && a->about == b->about &&
        b->arg[ARG_TOKEN] < a->arg[ARG_TOKEN]) {
        const bool builds_on = builds_on_last(m, later);
        if (lower_token_is_stale(judge_of(m), b->about < m->grantable ? b->about : NONE16, builds_on,
                                 builds_on && (earlier->kind == SERVED_FENCE || shares_its_key(m, later))))
            blame(m, INV_NO_STALE_WRITE, earlier, later);
        else
            later->is_excused = true;
    }
    if (have_one_key(earlier, later) && b->grant != 0 && has_earlier_grant(m, earlier, later)) {
        const bool is_blind = !builds_on_last(m, later) && !changes_nothing(m, later);
        later->is_excused |= !is_blind;
        if (is_blind && later->done_record < earlier->done_record)
            record_confirmation(m, later);
        judge_grants_from(m, earlier);
        (void)judge_grants(m, later, is_blind);
    }
    if (loses(m, later, earlier))
        blame(m, INV_NO_LOST_UPDATE, earlier, later);
}

void served_note_grants(struct m *m, struct served_request *write)
{
    const name_id node = client_node(m, write->call.client);
    if (write->call.about < m->grantable && !(m->p->unjudged >> INV_NO_ZOMBIE_WRITE & 1))
        write->newer_grant = superseding_grant(judge_of(m), write->call.about, node, write->call.arg[ARG_TOKEN]);
    write->rival = rival_of_writing_leader(judge_of(m), node);
}

/* Applies the rules that need no second write. The write took effect at some time since it was taken, so only what was
 * true during all that time counts. */
static void judge_alone(struct m *m, const struct served_request *write)
{
    struct judge *j = judge_of(m);
    const name_id node = client_node(m, write->call.client);
    const struct record r = overwrite_of(m, write, false);
    invariants_on_record(j, &r, write->done_record);
    if (write->newer_grant != 0)
        violated(j, INV_NO_ZOMBIE_WRITE, &r, write->done_record, write->newer_grant, node,
                 service_name(m, write->call.service));
    if (write->rival != 0 && write->rival == rival_of_writing_leader(j, node))
        leader_acts(j, &r, write->done_record, node);
}

static void judge_pairs(struct m *m, struct served_request *q)
{
    FOR_EACH_RIVAL (other, m, q, head->call.service == q->call.service) {
        if (other == q)
            continue;
        const bool has_versions = have_one_key(q, other) && q->version > 0 && other->version > 0;
        if (precedes(other, q) || (has_versions && other->version < q->version))
            judge_pair(m, other, q);
        else if (has_versions && q->version < other->version)
            judge_pair(m, q, other);
        if (has_versions && (q->version == other->version || (precedes(other, q) && q->version < other->version)))
            blame(m, INV_NO_LOST_ACK, other, q);
        if (loses(m, q, other) && loses(m, other, q)) /* in either order, one is lost */
            blame(m, INV_NO_LOST_UPDATE, other, q);
    }
}

static void judge_again(struct m *m, struct served_request *q)
{
    FOR_EACH_RIVAL (other, m, q, head->call.service == q->call.service)
        if (have_one_key(other, q) ? is_before(other, q) : precedes(other, q))
            judge_pair(m, other, q);
}

/* Now that the outcome of q is known, an overlapping write may lose its excuse. */
static void review_excuses(struct m *m, const struct served_request *q)
{
    FOR_EACH_RIVAL (other, m, q, have_one_key(head, q))
        if (other != q && other->is_excused && !precedes(other, q))
            judge_again(m, other);
}

static void confirm(struct m *m, uint16_t server, struct served_request *q)
{
    const bool is_first = q->done == 0;
    if (is_first) {
        q->done = ++m->served->moment;
        add_to_series(m, q);
    }
    q->server = server;
    record_confirmation(m, q);
    judge_pairs(m, q);
    review_excuses(m, q);
    if (is_first && q->kind == SERVED_WRITE)
        judge_alone(m, q);
}

/* Checks the version that a read returns: some write of that value must have this version, or an unknown one. */
static void judge_version(struct m *m, struct served_request *read, struct served_reply yes)
{
    const struct served_request *other = NULL;
    FOR_EACH_LINKED (q, m, *served_writes_of(m, read->call.reg, yes.value), same_value) {
        if (q->version == 0 || q->version == yes.version || (yes.value.tag == TAG_NONE && yes.version == 0))
            return;
        other = q;
    }
    read->version = yes.version;
    if (other != NULL)
        blame(m, INV_NO_LOST_ACK, other, read);
}

/* A read also shows that a write without an answer has happened. */
static void judge_read(struct m *m, uint16_t server, struct served_request *read, struct value got)
{
    struct served_request *source = NULL;
    read->source = 0;
    FOR_EACH_LINKED (q, m, *served_writes_of(m, read->call.reg, got), same_value) {
        if (q->taken == 0)
            continue;
        if (source != NULL)
            return;
        source = q;
        read->source = q->id;
    }
    if (source == NULL || got.tag == TAG_NONE)
        return;
    if (source->done == 0)
        confirm(m, server, source);
    FOR_EACH_RIVAL (q, m, source, have_one_key(head, source))
        if (q != source && q->done > source->taken && q->done < read->sent && !precedes(source, q))
            judge_pair(m, q, source);
}

void served_judge(struct m *m, uint16_t server, struct served_request *q, struct served_reply reply)
{
    if (reply.kind == SERVED_REFUSAL) {
        q->is_refused = true;
        review_excuses(m, q);
    } else if (q->kind == SERVED_WRITE || q->kind == SERVED_FENCE) {
        const bool is_first = q->done == 0 || (q->kind == SERVED_WRITE && q->version == 0 && reply.version > 0);
        if (is_first && q->kind == SERVED_WRITE)
            q->version = reply.version;
        if (q->kind == SERVED_WRITE && q->version == 0 && m->p->ran != NULL)
            m->p->ran[ran_mishaps(m->p)] |= MISHAP_NO_VERSION;
        if (is_first)
            confirm(m, server, q);
    } else if (q->done == 0 || !q->is_heard) {
        q->done = ++m->served->moment;
        q->server = server;
        if (q->kind == SERVED_READ) {
            judge_read(m, server, q, reply.value);
            judge_version(m, q, reply);
        }
    }
}
