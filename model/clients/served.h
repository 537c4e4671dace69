/* SPDX-License-Identifier: MIT
 *
 * served.h - `served by`: the user's own nodes implement a lock or store, and ordinary clients test it as a black box.
 *
 * A client's call becomes a message to one of those nodes, and the reply becomes the call's answer. Requests are kept
 * in the *journal*, an append-only buffer in which a *place* is a byte offset, and 0 means none.
 *
 *  1. Without an answer, a client sends the same request, with the same id, to the next server.
 *  2. A lease counts from the first sending, on the client's clock. A grant that comes later than that is thrown away.
 *     So with a correct server, clients hold the lock one after another, in whichever order its answers leave.
 *  3. Each request stays in the journal, where served_rules.c compares it with the others.
 */
#ifndef FENCEPOST_MODEL_SERVED_H
#define FENCEPOST_MODEL_SERVED_H

#include "model/world/call.h"

#include <stddef.h>

struct served_request {
    uint32_t id, previous; /* ids count from 1; the place of the request before it */
    uint16_t kind, slot;   /* enum served_kind; the index of its call */
    bool is_heard, is_redirected;
    uint16_t server; /* the thread that has confirmed it */
    /* Logical timestamps, or 0 for "not yet". sent: the first sending. taken: a server first took it from its mailbox.
     * done: the first positive reply, or for a read the last one before its client heard it. */
    uint32_t sent, taken, done;
    /* 1 + the index of an event: its first message; its `serves`; the answer that its client took. */
    uint32_t sent_record, done_record, heard_record;
    int64_t version; /* of its key, as the server says; 0: it does not say */
    uint32_t source; /* of a read: the id of the latest write that can have given its value, or 0 */
    bool is_refused;
    bool is_excused; /* it would break a rule, but for what it may have replaced */
    union {
        struct call call; /* as it was sent. Where a built-in store has the version of a read, this has its id */
        struct {          /* overlays the call's unused `reply`, so that the journal holds more requests */
            unsigned char sent_part[offsetof(struct call, reply)];
            /* the place of the request with the id `id & (id - 1)`, for served_find() */
            uint32_t skip;
            uint32_t child[2], same_value;  /* of a write: see served_writes_of() */
            uint32_t next_series, subsumes; /* of a confirmed write or fence: see served_rules.c */
            uint32_t newer_grant, rival;    /* when a server first took the write: see write_rules.h */
        };
    };
    struct carried_grant grants[]; /* with WRITE_UNDER_SEVERAL */
};

struct served_state {
    uint32_t ids, answered, moment, last; /* last: the place of the latest request */
    uint32_t writes, series;              /* places: the root of the tree of writes; the first series */
    uint16_t route[];                     /* by client and service: 1 + which of its servers is asked */
};

static inline struct served_request *served_at(const struct m *m, uint32_t place)
{
    return place == 0 ? NULL : (struct served_request *)(void *)(m->journal + place);
}
static inline uint32_t served_place(const struct m *m, const struct served_request *q)
{
    return q == NULL ? 0 : (uint32_t)((const unsigned char *)q - m->journal);
}
/* The latest comes first. */
#define FOR_EACH_REQUEST(q, m) \
    for (struct served_request * (q) = served_at(m, (m)->served->last); (q) != NULL; (q) = served_at(m, (q)->previous))

struct served_request *served_find(const struct m *m, int64_t id); /* NULL: no request has it */
/* Where the place of the latest write of this value is kept. Its `same_value` leads to the earlier ones. */
uint32_t *served_writes_of(const struct m *m, uint16_t reg, struct value v);
struct value served_field(const struct m *m, const struct served_request *q, enum served_field field);

void served_send(struct m *m, uint16_t call);
static inline void request_send(struct m *m, uint16_t call)
{
    if (is_served(m->p, m->calls[call].service))
        served_send(m, call);
    else
        call_send(m, call);
}
void served_taken(struct m *m, const struct received *got); /* a node takes any message from its mailbox */

struct served_reply {
    enum served_kind kind;
    struct value value; /* what was read, a token, the name of an error, or that of another server */
    int64_t version;
};
bool served_reply_fits(const struct m *m, const struct served_request *q, struct served_reply reply);
void served_reply(struct m *m, uint16_t server, struct served_request *q, struct served_reply reply);
/* For a `send` of the language. False: it is no reply. */
bool served_reply_sent(struct m *m, uint16_t server, const struct message *msg, const struct value *values);
void served_hear(struct m *m, const struct message *reply);
/* A read, write, fence or acquire to a service that has said yes to no request of that kind. NULL: there is none. */
const struct served_request *served_unanswered(const struct m *m);

/* served_rules.c */
void served_note_grants(struct m *m, struct served_request *write); /* a server takes it for the first time */
void served_judge(struct m *m, uint16_t server, struct served_request *q, struct served_reply reply);
const struct served_request *served_basis(const struct m *m, const struct served_request *write); /* a read, or NULL */

#endif
