/* SPDX-License-Identifier: MIT
 *
 * step_ask.c - asking a service for a lock or a job, waiting in line, asking anew.
 *
 *  1. The lease counts from the first sending of the request that is granted.
 *  2. A request without an answer is sent again, the same one. Whoever is called asks anew, with a new request, and
 *     waits for the answer to the old one no more.
 *  3. `try` is sent once, and fails at once; `within` gives up after its time, on the node's monotonic clock.
 */
#include "model/clients/client_part.h"
#include "model/clients/served.h"
#include "model/program/graph.h"
#include "model/world/call.h"

uint16_t ask_service(const struct m *m, const struct instr *k)
{
    return k->op == OP_CLAIM ? m->p->queues[k->queue].service : m->p->locks[k->lock].service;
}

static name_id ask_object(const struct m *m, const struct instr *k)
{
    return k->op == OP_CLAIM ? m->p->queues[k->queue].name : m->p->locks[k->lock].name;
}

void ask_within(struct m *m, uint16_t client, const struct instr *k)
{
    if (k->acquire_mode == ACQUIRE_WITHIN)
        client_limit(m, client, k->duration);
}

static bool ask_new(struct m *m, uint16_t client, const struct instr *k)
{
    uint16_t call = client_call(m, client, ask_service(m, k), op_of(k)->request);
    if (call == NONE16)
        return false;
    m->calls[call].arg[ARG_STAMP] = client_clock(m, client, CLOCK_WALL);
    m->calls[call].arg[ARG_COUNT] = k->batch > 0 ? k->batch : 1;
    if (k->acquire_mode == ACQUIRE_TRY)
        m->calls[call].flags = CALL_TRY;
    return true;
}

static void ask_send(struct m *m, uint16_t client, const struct instr *k)
{
    struct client_state *c = &m->clients[client];
    if (c->call == NONE16 && !ask_new(m, client, k))
        return;
    c->stage = STAGE_WAIT;
    struct value f = k->op == OP_CLAIM && k->batch > 0 ? value_int(k->batch) : value_none();
    client_record(m, client, op_of(k)->verb, ask_object(m, k), &f, 1);
    request_send(m, c->call);
    if (k->acquire_mode == ACQUIRE_TRY && is_served(m->p, ask_service(m, k)))
        client_limit(m, client, request_timeout(m->p, ask_service(m, k)));
    client_call_timer(m, client, c->call, REQUEST_TIMEOUT_NS,
                      k->acquire_mode == ACQUIRE_BLOCK ? TIMER_RETRY : TIMER_KEEPS);
}

void act_ask(struct m *m, uint16_t client, const struct instr *k)
{
    if (client_before(m, client, op_of(k)->verb, ask_object(m, k)))
        ask_send(m, client, k);
}

void ask_turn(struct m *m, uint16_t client, const struct instr *k)
{
    struct client_state *c = &m->clients[client];
    if (!client_before(m, client, op_of(k)->verb, ask_object(m, k)))
        return;
    call_abandon(m, c->call);
    c->call = NONE16;
    ask_send(m, client, k);
}
