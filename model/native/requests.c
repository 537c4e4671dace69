/* SPDX-License-Identifier: MIT
 *
 * requests.c - `served by` for nodes in C: a request as they get it, and their replies. See model/clients/served.h.
 */
#include "model/clients/node_actions.h"
#include "model/clients/served.h"
#include "model/native/native_part.h"

#include <inttypes.h>
#include <string.h>

static_assert(sizeof(struct fencepost_request) == 160, "users store requests, so their size never changes");
static_assert(FENCEPOST_RELEASE == SERVED_RELEASE + 1, "both have the same order");

/* The C interface has only int64_t values. So a name, text or duration is encoded as INT64_MIN + (tag << 56 | value).
 * unpacked() decodes such a number only if a client has written that value. */
static int64_t packed(struct value v)
{
    if (v.tag == TAG_NONE)
        return FENCEPOST_NONE;
    return v.tag == TAG_INT ? v.v : INT64_MIN + ((int64_t)v.tag << 56 | (v.v & ((INT64_C(1) << 56) - 1)));
}

static struct value unpacked(const struct m *m, uint16_t reg, int64_t number)
{
    const struct value v = {number & ((INT64_C(1) << 56) - 1), (uint64_t)number >> 56 ^ 0x80};
    if (number == FENCEPOST_NONE)
        return value_none();
    if (number >= INT64_MIN / 2)
        return value_int(number);
    if ((!value_is_word(v) || v.v < m->p->sim->names->n) && packed(v) == number && *served_writes_of(m, reg, v) != 0)
        return v;
    FOR_EACH_REQUEST (q, m) /* it may be the value of another key */
        if (packed(served_field(m, q, SERVED_VALUE)) == number)
            return served_field(m, q, SERVED_VALUE);
    return value_int(number);
}

/* Keepers and servers have no number of their own. */
static int64_t client_number(const struct m *m, uint16_t client)
{
    int64_t number = 0;
    for (uint16_t i = 0; i < principal(m, client); i++)
        if (principal(m, i) == i && (m->p->clients[i].code != m->p->clients[m->p->native->client[0]].code ||
                                     m->p->code[m->p->native->pc].var != NONE16))
            number++;
    return number;
}

uint32_t native_add_request(struct m *m, int64_t id)
{
    const struct served_request *q = served_find(m, id);
    const uint16_t store = m->p->services[q->call.service].store;
    const struct value ttl = served_field(m, q, SERVED_TTL);
    struct fencepost_request r = {.id = id,
                                  .client = client_number(m, q->call.client),
                                  .kind = q->kind + 1,
                                  .store = store == NONE16 ? FENCEPOST_NONE : store,
                                  .key = q->call.reg == NONE16 ? FENCEPOST_NONE
                                                               : q->call.reg - m->p->stores[store].first_register,
                                  .value = packed(served_field(m, q, SERVED_VALUE)),
                                  .if_version = packed(served_field(m, q, SERVED_IF_VERSION)),
                                  .lock = q->call.about == NONE16 ? FENCEPOST_NONE : q->call.about,
                                  .token = packed(served_field(m, q, SERVED_TOKEN)),
                                  .ttl = ttl.tag == TAG_NONE ? FENCEPOST_NONE : ttl.v};
    const char *name = m->p->sim->names->text[served_field(m, q, SERVED_KEY).v];
    memcpy(r.name, name, strnlen(name, sizeof r.name - 1));
    const uint32_t place = journal_add(m, (struct entry){.kind = ON_REQUEST, .size = sizeof r});
    memcpy(bytes_of(entry_at(m->journal, place)), &r, sizeof r);
    return place;
}

static struct served_reply reply_of(const struct m *m, const struct served_request *q, enum served_kind kind,
                                    const int64_t *said)
{
    static const enum error errors[] = {[FENCEPOST_REFUSED] = ERR_REFUSED,
                                        [FENCEPOST_STALE_TOKEN] = ERR_STALE_TOKEN,
                                        [FENCEPOST_CONFLICT] = ERR_CONFLICT,
                                        [FENCEPOST_NOT_HOLDER] = ERR_NOT_HOLDER};
    struct served_reply reply = {.kind = kind, .version = said[1]};
    if (kind == SERVED_ANSWER)
        reply.value = unpacked(m, q->call.reg, said[0]);
    else if (kind == SERVED_REFUSAL && said[0] >= FENCEPOST_REFUSED && said[0] <= FENCEPOST_NOT_HOLDER)
        reply.value = value_name(m->p->error_name[errors[said[0]]]);
    else if (kind == SERVED_REDIRECT && said[0] >= 0 && said[0] < m->p->native->n_nodes)
        reply.value = value_name(client_node(m, m->p->native->client[said[0]]));
    return reply;
}

bool native_reply(struct m *m, uint16_t server, const struct entry *e)
{
    struct served_request *q = served_find(m, e->a);
    sim_about_to_send(m->s, m->p->served->kind_name[e->b]);
    if (!client_before(m, server, V_SENDS, client_node(m, q->call.client)))
        return false;
    served_reply(m, server, q, reply_of(m, q, (enum served_kind)e->b, (const void *)bytes_of(e)));
    return true;
}

static void add_reply(const char *call, int64_t id, enum served_kind kind, const int64_t said[2], const char *advice)
{
    const struct m *m = native_caller.m;
    const struct served_request *q = m == NULL ? NULL : served_find(m, id);
    if (m != NULL && (q == NULL || q->taken == 0))
        guard_misuse(call, "no server has got a request with the id %" PRId64 "; pass request->id", id);
    if (m != NULL && !served_reply_fits(m, q, reply_of(m, q, kind, said)))
        guard_misuse(call, "%s", advice);
    (void)journal_call((struct entry){.kind = REPLIES, .size = 2 * sizeof *said, .a = id, .b = kind}, said);
}

void fencepost_answer(int64_t id, int64_t value, int64_t version)
{
    add_reply(__func__, id, SERVED_ANSWER, (int64_t[]){value, version},
              "a version is 0 or more, and the token of a grant is from 0 to 2^62 - 1");
}

void fencepost_refuse(int64_t id, int error)
{
    add_reply(__func__, id, SERVED_REFUSAL, (int64_t[]){error, 0}, "pass an error such as FENCEPOST_REFUSED");
}

void fencepost_redirect(int64_t id, int node)
{
    add_reply(__func__, id, SERVED_REDIRECT, (int64_t[]){node, 0},
              "pass a node that `served by` names for this service");
}
