/* SPDX-License-Identifier: MIT
 *
 * served_rules.c - no-stale-write, no-lost-update and no-lost-ack for a store that the user's nodes serve.
 *
 * Nobody sees when such a store commits, and its answers may leave in any order. So two writes are compared only if one
 * of these shows which came first:
 *
 *  1. One was confirmed before any server had taken the other.
 *  2. They have the same key, and the server has given them versions.
 *  3. A read began after one was confirmed, and got a value that only the other has written.
 *
 * Only the second trusts the server, and it never overrules the others. So wrong versions hide nothing that they show.
 */
#include "model/clients/served.h"

#include "model/clients/node_actions.h"
#include "model/judge/rule.h"

static bool precedes(const struct served_request *a, const struct served_request *b)
{
    return a->done != 0 && a->done < b->taken;
}

static bool have_one_key(const struct served_request *a, const struct served_request *b)
{
    return a->kind == SERVED_WRITE && b->kind == SERVED_WRITE && a->call.reg == b->call.reg;
}

static bool has_value(const struct m *m, const struct served_request *write, struct value v)
{
    return value_equal(m->p->sim->names, served_field(m, write, SERVED_VALUE), v);
}

/* It is conditional, or its value or a condition around it came from a read of its key. */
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

/* Whether the write rests on a read that cannot have seen the other write, which is another node's. */
static bool misses(const struct m *m, const struct served_request *write, const struct served_request *read,
                   const struct served_request *other)
{
    if (!has_basis(write) || !have_one_key(write, other) ||
        client_process(m, write->call.client) == client_process(m, other->call.client))
        return false;
    if (read == NULL) /* `if unchanged` without a read asks for a key that was never written */
        return true;
    return precedes(read, other) || ((read->version > 0 || read->source == 0) && read->version < other->version);
}

/* As for a built-in store, a compare-and-set is judged by what it has read, and writes without tokens by their
 * grants. */
static bool is_stale(const struct m *m, const struct served_request *earlier, const struct served_request *later)
{
    const struct call *a = &earlier->call, *b = &later->call;
    if (later->kind != SERVED_WRITE || (b->flags & CALL_UNCHANGED && b->arg[ARG_BASED] > 0))
        return false;
    if (a->about != NONE16 && a->about == b->about && a->arg[ARG_TOKEN] != b->arg[ARG_TOKEN])
        return b->arg[ARG_TOKEN] < a->arg[ARG_TOKEN];
    return have_one_key(earlier, later) && b->grant != 0 && b->grant < a->grant && a->under == b->under &&
           a->client != b->client && !(a->traits & WRITE_AFTER_RELEASE) &&
           !(a->traits & b->traits & WRITE_UNDER_SEVERAL) &&
           !has_value(m, earlier, served_field(m, later, SERVED_VALUE));
}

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
    violated(&scratch_of(m->s)->judge, rule, &(struct record){.at = sim_now(m->s)}, later->done_record,
             earlier->done_record, client_node(m, later->call.client), service_name(m, later->call.service));
}

static void judge_pair(struct m *m, const struct served_request *earlier, struct served_request *later,
                       const struct served_request *basis)
{
    if (is_stale(m, earlier, later))
        blame(m, INV_NO_STALE_WRITE, earlier, later);
    if (misses(m, later, basis, earlier))
        blame(m, INV_NO_LOST_UPDATE, earlier, later);
}

static void confirm(struct m *m, uint16_t server, struct served_request *q)
{
    const struct served_request *basis = served_basis(m, q);
    if (q->done == 0)
        q->done = ++m->served->moment;
    q->server = server;
    record_confirmation(m, q);
    FOR_EACH_REQUEST (other, m) {
        if (other == q || other->done_record == 0 || other->call.service != q->call.service)
            continue;
        const bool has_versions = have_one_key(q, other) && q->version > 0 && other->version > 0;
        if (precedes(other, q) || (has_versions && other->version < q->version))
            judge_pair(m, other, q, basis);
        else if (has_versions && q->version < other->version)
            judge_pair(m, q, other, served_basis(m, other));
        if (has_versions && (q->version == other->version || (precedes(other, q) && q->version < other->version)))
            blame(m, INV_NO_LOST_ACK, other, q);
        if (misses(m, q, basis, other) &&
            misses(m, other, served_basis(m, other), q)) /* in either order, one is lost */
            blame(m, INV_NO_LOST_UPDATE, other, q);
    }
}

/* Some write of the value that it got has to have its version, or one that is not known. */
static void judge_version(struct m *m, struct served_request *read, struct served_reply yes)
{
    const struct served_request *other = NULL;
    FOR_EACH_REQUEST (q, m) {
        if (q->kind != SERVED_WRITE || q->call.reg != read->call.reg || !has_value(m, q, yes.value))
            continue;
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
    FOR_EACH_REQUEST (q, m) {
        if (q->kind != SERVED_WRITE || q->call.reg != read->call.reg || q->taken == 0 || !has_value(m, q, got))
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
    const struct served_request *basis = served_basis(m, source);
    FOR_EACH_REQUEST (q, m)
        if (q != source && q->done > source->taken && q->done < read->sent && have_one_key(q, source) &&
            !precedes(source, q))
            judge_pair(m, q, source, basis);
}

void served_judge(struct m *m, uint16_t server, struct served_request *q, struct served_reply yes)
{
    if (q->kind == SERVED_WRITE || q->kind == SERVED_FENCE) {
        const bool is_first = q->done == 0 || (q->kind == SERVED_WRITE && q->version == 0 && yes.version > 0);
        if (is_first && q->kind == SERVED_WRITE)
            q->version = yes.version;
        if (is_first)
            confirm(m, server, q);
    } else if (q->done == 0 || !q->is_heard) {
        q->done = ++m->served->moment;
        q->server = server;
        if (q->kind == SERVED_READ) {
            judge_read(m, server, q, yes.value);
            judge_version(m, q, yes);
        }
    }
}
