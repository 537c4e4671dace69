/* SPDX-License-Identifier: MIT
 *
 * call.h - remote procedure calls from clients to services. call.c has the details, and state.h has struct call.
 *
 *     call_new -> call_send -> (network) -> call_deliver -> call_serve_later -> call_serve -> call_answer
 *
 * A *call* is one slot of m->calls, which holds both the request and its answer. Messages refer to it by index. Nothing
 * frees a slot: it can be reused as soon as call_is_free() is true.
 */
#ifndef FENCEPOST_MODEL_CALL_H
#define FENCEPOST_MODEL_CALL_H

#include "model/world/state.h"

static inline bool call_is_kept(const struct call *c) { return c->flags & (CALL_STANDS | CALL_BLOCKED | CALL_PINNED); }
static inline bool call_is_at_service(const struct call *c) { return c->serving || call_is_kept(c); }
/* Whether neither the client nor the service uses the call. A message for it may still be in transit. */
static inline bool call_is_idle(const struct call *c) { return !c->waiting && !call_is_at_service(c); }
static inline bool call_is_free(const struct m *m, uint32_t call)
{
    return call_is_idle(&m->calls[call]) && !sim_flies(m->s, call);
}
uint16_t call_new(struct m *m, uint16_t client, uint16_t service, enum request kind, uint32_t line);
void call_send(struct m *m, uint16_t call);   /* sends the request, or repeats it */
void call_bounce(struct m *m, uint16_t call); /* its service has crashed, and the machine closes the connection */
void call_answer(struct m *m, uint16_t call, enum answer a); /* remembers and sends calls[call].reply */
void call_answer_again(struct m *m, uint16_t call);
void call_abandon(struct m *m, uint16_t call); /* the client no longer waits; cancels its timer */
void call_abandon_all(struct m *m, uint16_t client, uint16_t resource); /* NONE16: about any resource */
void call_serve_later(struct m *m, uint16_t call, bool sync); /* T_SERVE after sync and slowness, or at once */
void call_serve(struct m *m, uint16_t call);                  /* T_SERVE: the service does it now */
void call_deliver(struct m *m, const struct message *msg);    /* a request has arrived at its service */
void conn_broken(const struct m *m, uint16_t client, uint16_t service);   /* one of them crashed */
void conn_given_up(const struct m *m, uint16_t client, uint16_t service); /* see sim_conn_give_up() */
void call_forget_served(struct m *m, uint16_t service, bool everything);  /* the service crashed */
static inline name_id call_what(const struct m *m, enum request kind) { return m->p->what[request_table[kind].what]; }
static inline bool call_is_about(const struct call *c, enum request_about about)
{
    return request_table[c->kind].about == about;
}

void client_call_timer(struct m *m, uint16_t client, uint16_t call, ns after, unsigned flags);
/* What a state digest has in place of the slot: see digest.c. */
static inline uint64_t digest_call_name(const struct m *m, uint16_t call)
{
    return call == NONE16 ? NONE16 : m->call_name[call];
}

/* The lock on whose lease_clock() the call's `first_sent` was read. NONE16: none. */
static inline uint16_t call_timed_by(const struct m *m, const struct call *c)
{
    if (c->kind == REQ_OPEN || c->kind == REQ_BEAT)
        return m->p->opens[c->arg[ARG_OPEN]].lock;
    return lock_of_service(m->p, c->service);
}

/* Ties a new `open` or beat to its line of the plan. */
static inline void call_for_open(struct m *m, struct call *c, uint16_t open)
{
    c->arg[ARG_OPEN] = open;
    c->first_sent = client_clock(m, c->client, lease_clock(m->p, call_timed_by(m, c)));
}

static inline bool syncs_grants(const struct m *m, uint16_t service)
{
    return gate_acts_for(m, GATE_DURABLE_GRANT, lacks_of(m->p, lock_of_service(m->p, service)));
}

#endif
