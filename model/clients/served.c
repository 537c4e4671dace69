/* SPDX-License-Identifier: MIT
 *
 * served.c - translates between a client's calls and the messages of the nodes that serve them. See served.h.
 *
 *     served_send() -> served_taken() -> served_reply() -> served_hear()
 *     client           server            server            client
 *
 * The requests in the journal have two indexes: skip links by id (served_find()), and a tree of the writes by key and
 * value (served_writes_of()).
 */
#include "model/clients/served.h"

#include "model/clients/client_part.h"
#include "model/world/custom_grant.h"
#include "model/world/holding.h"

#include <string.h>

enum { REPLY_ID = 0 }; /* no service uses the `reply` of such a call, so it holds the id of the request under way */

static const enum error refusals[] = {ERR_REFUSED, ERR_STALE_TOKEN, ERR_CONFLICT, ERR_NOT_HOLDER};
enum { REFUSALS = sizeof refusals / sizeof *refusals };

struct served_request *served_find(const struct m *m, int64_t id)
{
    if (m->served == NULL || id < 1 || id > m->served->ids)
        return NULL;
    struct served_request *q = served_at(m, m->served->last);
    while (q->id != id)
        q = served_at(m, (q->id & (q->id - 1)) >= id ? q->skip : q->previous);
    return q;
}

/* A digital search tree, in which the bits of a hash choose the path. Equal texts and names can have different ids, so
 * for those only the key is hashed. */
uint32_t *served_writes_of(const struct m *m, uint16_t reg, struct value v)
{
    uint32_t *link = &m->served->writes;
    for (uint64_t path = hash_mix(hash_step(reg, value_is_number(v) ? (uint64_t)v.v : 0)); *link != 0; path >>= 1) {
        struct served_request *q = served_at(m, *link);
        if (q->call.reg == reg && value_equal(m->p->sim->names, served_field(m, q, SERVED_VALUE), v))
            break;
        link = &q->child[path & 1];
    }
    return link;
}

struct value served_field(const struct m *m, const struct served_request *q, enum served_field field)
{
    const struct call *c = &q->call;
    const bool is_conditional = field == SERVED_IF_VERSION && q->kind == SERVED_WRITE && c->flags & CALL_UNCHANGED;
    const struct served_request *read = is_conditional ? served_find(m, c->arg[ARG_UNCHANGED]) : NULL;
    switch (field) {
    case SERVED_ID: return value_int(q->id);
    case SERVED_KEY: return value_text(c->reg != NONE16 ? m->p->registers[c->reg].name : service_name(m, c->service));
    case SERVED_VALUE: return q->kind == SERVED_WRITE ? (struct value){c->arg[ARG_VALUE], c->tag} : value_none();
    case SERVED_TOKEN:
        return c->about == NONE16 || q->kind == SERVED_ACQUIRE ? value_none() : value_int(c->arg[ARG_TOKEN]);
    case SERVED_LOCK: return c->about < m->grantable ? value_text(resource_name(m->p, c->about)) : value_none();
    case SERVED_TTL: return q->kind >= SERVED_ACQUIRE ? value_ns(m->p->locks[c->about].ttl) : value_none();
    default: return is_conditional ? value_int(read != NULL ? read->version : 0) : value_none();
    }
}

static const struct send_plan *send_of(const struct m *m, enum served_kind kind)
{
    return &m->p->sends[m->p->served->first_send + kind];
}

static struct message message_of(const struct m *m, uint16_t from, uint16_t to, enum served_kind kind)
{
    return node_message(m, from, to, m->p->served->kind_name[kind], (uint16_t)(m->p->served->first_send + kind));
}

/* --- the client sends -------------------------------------------------------------------------------- */

static enum served_kind kind_of(const struct call *c)
{
    switch (c->kind) {
    case REQ_READ: return SERVED_READ;
    case REQ_FENCE: return SERVED_FENCE;
    case REQ_ASK: return SERVED_ACQUIRE;
    case REQ_RENEW: return SERVED_RENEW;
    case REQ_RELEASE: return SERVED_RELEASE;
    default: return SERVED_WRITE;
    }
}

static struct served_request *add_request(struct m *m, uint16_t call)
{
    struct served_state *s = m->served;
    struct call *c = &m->calls[call];
    const uint32_t grants = c->traits & WRITE_UNDER_SEVERAL ? m->grantable * (uint32_t)sizeof(struct carried_grant) : 0;
    const uint32_t place = journal_take(m, ((uint32_t)sizeof(struct served_request) + grants + 7) / 8 * 8);
    const uint32_t skip = served_place(m, served_find(m, s->ids & (s->ids + 1)));
    struct served_request *q = served_at(m, place);
    if (c->kind == REQ_ASK)
        c->first_sent = client_clock(m, c->client, CLOCK_BOOTTIME);
    c->reply[REPLY_ID] = ++s->ids;
    *q = (struct served_request){
        .id = s->ids, .previous = s->last, .kind = (uint16_t)kind_of(c), .slot = call, .sent = ++s->moment, .call = *c};
    memset(q->call.reply, 0, sizeof q->call.reply);
    memcpy(q->grants, carried_grants(m, c), grants);
    q->skip = skip;
    if (q->kind == SERVED_WRITE) {
        uint32_t *link = served_writes_of(m, c->reg, served_field(m, q, SERVED_VALUE));
        if (*link != 0)
            memcpy(q->child, served_at(m, *link)->child, sizeof q->child);
        q->same_value = *link;
        *link = place;
    }
    s->last = place;
    journal_grown(m, c->line);
    return q;
}

static uint16_t *route_of(const struct m *m, const struct call *c)
{
    return &m->served->route[principal(m, c->client) * m->p->n_services + c->service];
}

static void post_request(struct m *m, struct served_request *q)
{
    const struct send_plan *send = send_of(m, q->kind);
    struct value values[MESSAGE_FIELDS_MAX] = {0};
    struct message msg = message_of(m, q->call.client,
                                    m->p->served->service[q->call.service].server[*route_of(m, &q->call) - 1], q->kind);
    for (uint32_t i = 0; i < send->n; i++)
        values[i] = served_field(m, q, send->field[i].number);
    const uint32_t record = node_posts_values(m, q->call.client, &msg, values);
    if (q->sent_record == 0)
        q->sent_record = record;
}

static ns lease_left(const struct m *m, const struct call *c)
{
    const struct lock_plan *lock = &m->p->locks[c->about];
    return c->first_sent + lock->ttl - lock->margin - client_clock(m, c->client, CLOCK_BOOTTIME);
}

void served_send(struct m *m, uint16_t call)
{
    struct call *c = &m->calls[call];
    struct served_request *q = served_find(m, c->reply[REPLY_ID]);
    const uint32_t servers = m->p->served->service[c->service].servers;
    uint16_t *route = route_of(m, c);
    if (*route == 0) /* clients begin at different servers */
        *route = (uint16_t)(client_process(m, c->client) % servers + 1);
    else if (q != NULL)
        *route = (uint16_t)(*route % servers + 1);
    if (q == NULL || (c->kind == REQ_ASK && lease_left(m, c) <= 0))
        q = add_request(m, call);
    q->is_redirected = false;
    post_request(m, q);
}

/* --- the server replies ------------------------------------------------------------------------------ */

void served_taken(struct m *m, const struct received *got)
{
    struct served_request *q = served_kind_of(m->p, got->send) < SERVED_ANSWER ? served_find(m, got->value[0]) : NULL;
    if (q == NULL || q->taken != 0)
        return;
    q->taken = ++m->served->moment;
    if (q->kind == SERVED_WRITE)
        served_note_grants(m, q);
}

/* These two return the number of choices if the value names none. */
static uint32_t refusal_named(const struct m *m, struct value name)
{
    uint32_t i = 0;
    while (i < REFUSALS && !value_equal(m->p->sim->names, name, value_name(m->p->error_name[refusals[i]])))
        i++;
    return i;
}

static uint32_t server_named(const struct m *m, const struct served_service *s, struct value name)
{
    uint32_t i = 0;
    while (i < s->servers && !value_equal(m->p->sim->names, name, value_name(process_name(m, s->server[i]))))
        i++;
    return i;
}

static bool grants_no_token(const struct m *m, const struct served_request *q, struct value token)
{
    return q->kind == SERVED_ACQUIRE && token.tag == TAG_NONE && is_tokenless(m->p, q->call.about);
}

bool served_reply_fits(const struct m *m, const struct served_request *q, struct served_reply reply)
{
    const struct served_service *s = &m->p->served->service[q->call.service];
    if (reply.kind == SERVED_REFUSAL)
        return refusal_named(m, reply.value) < REFUSALS;
    if (reply.kind == SERVED_REDIRECT)
        return server_named(m, s, reply.value) < s->servers;
    return reply.version >= 0 &&
           (q->kind != SERVED_ACQUIRE || grants_no_token(m, q, reply.value) ||
            (reply.value.tag == TAG_INT && reply.value.v >= 0 && reply.value.v < INT64_C(1) << 62));
}

void served_reply(struct m *m, uint16_t server, struct served_request *q, struct served_reply reply)
{
    const bool is_yes = reply.kind == SERVED_ANSWER;
    struct message msg = message_of(m, server, client_process(m, q->call.client),
                                    is_yes && q->kind == SERVED_ACQUIRE ? SERVED_GRANT : reply.kind);
    struct value values[MESSAGE_FIELDS_MAX] = {value_int(q->id), reply.value};
    if (is_yes && q->kind != SERVED_READ && q->kind != SERVED_ACQUIRE)
        values[1] = value_none();
    if (q->kind <= SERVED_WRITE && reply.version > 0)
        values[2] = value_int(reply.version);
    msg.to = client_thread(m, q->call.client);
    msg.buffered = 0; /* it waits for a paused client, and not in its mailbox */
    (void)node_posts_values(m, server, &msg, values);
    if (reply.kind != SERVED_REDIRECT)
        served_judge(m, server, q, reply);
}

bool served_reply_sent(struct m *m, uint16_t server, const struct message *msg, const struct value *values)
{
    const struct send_plan *send = &m->p->sends[msg->arg[ARG_SEND]];
    struct value field[SERVED_FIELDS] = {
        [SERVED_ERROR] = value_name(m->p->error_name[ERR_REFUSED]), [SERVED_VERSION] = value_int(0)};
    struct served_reply reply = {.kind = SERVED_ANSWER};
    while (reply.kind < SERVED_GRANT && m->p->served->kind_name[reply.kind] != msg->what)
        reply.kind++;
    if (reply.kind == SERVED_GRANT)
        return false;
    for (uint32_t i = 0; i < send->n; i++)
        if (send->field[i].number < SERVED_FIELDS && values[i].tag != TAG_NONE)
            field[send->field[i].number] = values[i];
    struct served_request *q = field[SERVED_ID].tag == TAG_INT ? served_find(m, field[SERVED_ID].v) : NULL;
    if (q == NULL || client_process(m, q->call.client) != m->p->sim->threads[msg->to].process) {
        client_broken(m, server, FAIL_NO_REQUEST);
        return true;
    }
    reply.value = field[send_of(m, reply.kind == SERVED_ANSWER && q->kind == SERVED_ACQUIRE ? SERVED_GRANT : reply.kind)
                            ->field[1]
                            .number];
    reply.version = field[SERVED_VERSION].tag == TAG_INT ? field[SERVED_VERSION].v : -1;
    if (served_reply_fits(m, q, reply))
        served_reply(m, server, q, reply);
    else
        client_broken(m, server, FAIL_REPLY);
    return true;
}

const struct served_request *served_unanswered(const struct m *m)
{
    for (uint32_t service = 0; m->served != NULL && service < m->p->n_services; service++) {
        const struct served_request *first[SERVED_ANSWER] = {0};
        uint32_t answered = 1U << SERVED_RENEW | 1U << SERVED_RELEASE;
        FOR_EACH_REQUEST (q, m) {
            if (q->call.service != service)
                continue;
            first[q->kind] = q;
            if (q->done != 0)
                answered |= 1U << q->kind;
        }
        for (uint32_t kind = 0; kind < SERVED_ANSWER; kind++)
            if (first[kind] != NULL && !(answered >> kind & 1))
                return first[kind];
    }
    return NULL;
}

/* --- the client hears -------------------------------------------------------------------------------- */

/* A grant while another client holds the lock breaks single-grant. This notes that the order of the two is unknown. */
static void note_rival(struct m *m, uint16_t owner, uint16_t lock)
{
    const uint16_t holder = m->locks[lock].lease.holder;
    if (holder != NONE16 && holder != owner && hold_of(m, holder, lock)->running)
        hold_overtaken(m, owner, lock);
}

/* Records the grant or renewal for the rules. Returns false if the lease is over already. */
static bool hold(struct m *m, const struct call *c, int64_t token)
{
    const uint16_t owner = principal(m, c->client);
    const ns left = lease_left(m, c);
    if (left > 0 && c->kind == REQ_ASK) {
        note_rival(m, owner, c->about);
        hold_grant(m, owner, c->about, token, left, c->line);
        holding_given(m, owner, c->about);
    } else if (left > 0 && holding_of(m, owner, c->about)->held) {
        if (!hold_of(m, owner, c->about)->running)
            note_rival(m, owner, c->about);
        hold_extend(m, owner, c->about, c->arg[ARG_TOKEN], left);
    }
    return left > 0;
}

/* Two servers may each name the other, so only one redirect is followed until the next retry. */
static void follow_redirect(struct m *m, struct served_request *q, struct value server)
{
    if (q->is_redirected)
        return;
    q->is_redirected = true;
    *route_of(m, &q->call) = (uint16_t)(server_named(m, &m->p->served->service[q->call.service], server) + 1);
    post_request(m, q);
}

void served_hear(struct m *m, const struct message *reply)
{
    struct served_request *q = served_find(m, reply->arg[arg_of_field(0)]);
    struct call *c = &m->calls[q->slot];
    const enum served_kind kind = served_kind_of(m->p, (uint32_t)reply->arg[ARG_SEND]);
    struct value value = {reply->arg[arg_of_field(1)], field_tag(reply->tags, 1)};
    if (grants_no_token(m, q, value)) /* renewals and the release still have to name their grant */
        value = value_int(q->id);
    const struct value f[] = {[RECEIVED_KIND] = value_text(reply->what),
                              [RECEIVED_FROM] = value_name(process_name(m, m->p->sim->threads[reply->from].process))};
    if (!c->waiting || !is_served(m->p, c->service) || c->reply[REPLY_ID] != q->id)
        return;
    q->heard_record = record(m, client_process(m, c->client), client_name(m, c->client), V_RECEIVED, NONE16, f,
                             V_RECEIVED_FIELDS, c->line);
    if (kind == SERVED_REDIRECT) {
        follow_redirect(m, q, value);
        return;
    }
    m->served->answered++;
    q->is_heard = true;
    const bool has_lease = kind != SERVED_REFUSAL && (c->kind == REQ_ASK || c->kind == REQ_RENEW) &&
                           hold(m, c, value.v);
    if (c->kind == REQ_ASK && !has_lease && !(c->flags & CALL_TRY && kind == SERVED_REFUSAL)) {
        c->reply[REPLY_ID] = 0; /* the retry timer will send a new request */
        return;
    }
    struct message msg = {.kind = MSG_ANSWER, .call = q->slot, .what = reply->what, .tags = ANS_OK};
    if (kind == SERVED_REFUSAL) {
        msg.tags = ANS_REFUSED;
        msg.arg[REPLY_ERROR] = refusals[refusal_named(m, value) % REFUSALS];
    } else if (kind == SERVED_GRANT) {
        msg.tags = ANS_GRANT;
        msg.arg[REPLY_TOKEN] = value.v;
    } else if (q->kind == SERVED_READ) {
        q->version = reply->arg[arg_of_field(2)]; /* a retry may have got another answer than the first */
        msg.tags = ANS_VALUE;
        msg.arg[REPLY_VALUE] = value.v;
        msg.arg[REPLY_TAG] = (int64_t)value.tag;
        msg.arg[REPLY_VERSION] = q->id;
    }
    clients_message(m, c->client, &msg);
}
