/* SPDX-License-Identifier: MIT
 *
 * replica.c - sets up the replicas, and dispatches their messages and timers. replica_part.h defines the terms.
 *
 * At the start, the first replica of each set is the primary, and all share one entry with the initial data.
 *
 *  1. An event for a store or table runs on the replica's view, between turn_begin() and turn_end() (apply.c).
 *  2. Every event but the arrival of a ping ends with replicas_look(). So a handler need not work out which
 *     confirmations or repeated shipments its change makes due.
 */
#include "model/replicas/replica_part.h"
#include "model/tables/table.h"
#include "model/world/call.h"

#include <string.h>

void replica_tell(struct replica *r, uint16_t verb, name_id object, const struct value *f, uint32_t line)
{
    record(r->m, r->process, r->name, verb, object, f, verb_table[verb].fields, line);
}

bool replica_before(struct replica *r, uint16_t verb, name_id object)
{
    return sim_before(r->m->s, r->thread, r->name, verb, object);
}

uint32_t replica_timer_set(struct replica *r, enum timer_kind kind, int64_t subject, ns after, unsigned flags)
{
    if (after == 0)
        return sim_soon(r->m->s, r->thread, (uint16_t)kind, subject, flags);
    return timer_set(r->m->s, &(struct timer){.thread = r->thread,
                                              .clock = CLOCK_BOOTTIME,
                                              .flags = (uint8_t)flags,
                                              .kind = (uint16_t)kind,
                                              .subject = subject,
                                              .deadline = thread_clock(r->m->s, r->thread, CLOCK_BOOTTIME) + after});
}

void replica_send(struct replica *r, uint32_t to, struct message msg)
{
    static const uint8_t words[] = {[MSG_SHIP] = WHAT_LOG,     [MSG_COPIED] = WHAT_COPIED, [MSG_CHECK] = WHAT_CHECK,
                                    [MSG_CHECKED] = WHAT_DONE, [MSG_FENCE] = WHAT_DEMOTE,  [MSG_FENCED] = WHAT_DONE};
    const struct model_plan *p = r->m->p;
    ASSERT(msg.kind >= MSG_SHIP && msg.kind <= MSG_FENCED && to != r->index);
    msg.from = r->thread;
    msg.to = replica_thread(p, to);
    msg.conn = (uint16_t)(2 * p->n_clients * p->n_services + r->index * p->n_replicas + to);
    msg.what = p->what[words[msg.kind]];
    sim_send(r->m->s, &msg);
}

/* --- the start ---------------------------------------------------------------------------------------- */

static void set_ready(struct m *m, const struct replica_set *set)
{
    struct replica *first = replica_of(m, set->first);
    *first->all = (struct set_state){
        .term = 1, .settle_timer = NONE32, .branches = 1, .current = set->first, .named = set->first};
    struct item *entry = log_add(first, ITEM_ENTRY, m->replicas.data_bytes, 0);
    ASSERT(entry != NULL);
    entry->at = LOG_START;
    entry->term = 1;
    memcpy(entry_data(entry), m->rows, m->replicas.data_bytes);
    FOR_SET(set, i)
    {
        memcpy(replica_view(m, i)->rows, m->rows, m->replicas.data_bytes);
        m->replicas.each[i] = (struct replica_state){.token = 1,
                                                     .power_timer = NONE32,
                                                     .head = entry->slot,
                                                     .shipped = entry->slot,
                                                     .shown = entry->slot,
                                                     .source = i == set->first ? NONE16 : set->first,
                                                     .primary = i == set->first,
                                                     .sync = set->sync};
        FOR_SET(set, k)
        *follower_of(m, i, k) = (struct follower){.timer = NONE32};
        if (i != set->first)
            *follower_of(m, set->first, i) = (struct follower){
                .has = LOG_START, .timer = NONE32, .contact = set->needs > 0 ? CONTACT_NOW : CONTACT_NONE};
    }
}

static size_t whole_words(size_t bytes) { return (bytes + 7) / 8 * 8; }

size_t replicas_scratch_bytes(const struct model_plan *p)
{
    if (p->n_replicas == 0)
        return 0;
    return m_layout(NULL, p, NULL, NULL).replicas.data_bytes + records_held_most(p) * sizeof(struct record) +
           whole_words((p->n_replicas + 2) * sizeof(struct m)) + whole_words(p->n_replicas * sizeof(struct replica));
}

static void actor_ready(struct m *m, uint32_t index)
{
    const struct replica_plan *plan = &m->p->replicas[index];
    struct replica *r = replica_of(m, index);
    *r = (struct replica){.m = m,
                          .view = replica_view(m, index),
                          .turn = {.admits = turn_admits, .replica = (uint16_t)index, .call = NONE16},
                          .state = &m->replicas.each[index],
                          .set = &m->p->replica_sets[plan->set],
                          .all = &m->replicas.sets[plan->set],
                          .forks = forks_of(m, index),
                          .index = (uint16_t)index,
                          .service = plan->service,
                          .thread = replica_thread(m->p, index),
                          .process = process_of_replica(m->p, index),
                          .name = plan->name};
    r->view->turn = &r->turn;
    view_show(r->view, m->replicas.data + (size_t)index * m->replicas.data_bytes);
}

void replicas_prepare(struct m *m, void *scratch)
{
    const struct model_plan *p = m->p;
    *m->replicas.log = (struct log){0};
    m->replicas.held = scratch;
    m->replicas.before = (uint8_t *)(m->replicas.held + records_held_most(p));
    m->replicas.views = (void *)(m->replicas.before + m->replicas.data_bytes);
    m->replicas.actors = (void *)((uint8_t *)m->replicas.views + whole_words((p->n_replicas + 2) * sizeof(struct m)));
    for (uint32_t i = 0; i < p->n_replicas + 2; i++)
        m->replicas.views[i] = *m;
    view_show(before_turn(m), m->replicas.before);
    for (uint32_t i = 0; i < p->n_replicas; i++)
        actor_ready(m, i);
    for (uint32_t i = 0; i < p->sim->n_backups * p->n_replicas; i++)
        m->replicas.backups[i] = NONE16;
    for (uint32_t i = 0; i < p->n_replica_sets; i++)
        set_ready(m, &p->replica_sets[i]);
}

/* --- events ------------------------------------------------------------------------------------------- */

void replicas_look(struct m *m)
{
    services_change(m);
    for (uint32_t i = 0; i < m->p->n_replicas; i++) {
        if (!sim_process_up(m->s, process_of_replica(m->p, i)))
            continue;
        struct replica *r = replica_of(m, i);
        contact_look(r);
        confirm_look(r);
        copy_look(r);
    }
    for (uint32_t i = 0; i < m->p->n_replica_sets; i++)
        mirror_primary(m, (uint16_t)i);
    log_tidy(m);
}

static bool is_for_data(const struct actor *a) { return a->kind == ACTOR_STORE || a->kind == ACTOR_TABLE; }

static void request_arrives(struct replica *r, const struct message *msg)
{
    const struct call *k = &r->m->calls[msg->call];
    turn_begin(r);
    if (k->serving || k->answer != ANS_NONE || !request_is_refused(r, msg->call, true)) {
        r->turn.call = msg->call;
        call_deliver(r->view, msg);
    }
    turn_end(r);
}

void replica_deliver(struct m *m, const struct actor *a, const struct message *msg)
{
    struct replica *r = replica_of(m, m->p->services[a->service].replica - 1U);
    if (msg->kind == MSG_REQUEST && is_for_data(a))
        request_arrives(r, msg);
    else if (msg->kind == MSG_REQUEST)
        call_deliver(m, msg);
    else if (msg->kind >= MSG_FENCE)
        fence_message(r, m->p->services[m->p->actor_of[msg->from].service].replica - 1U, msg);
    else
        copy_message(r, m->p->services[m->p->actor_of[msg->from].service].replica - 1U, msg);
    if (msg->kind != MSG_REQUEST || m->calls[msg->call].kind != REQ_STATUS) /* pings are frequent, and change nothing */
        replicas_look(m);
}

static void data_timer(struct replica *r, uint32_t slot, const struct timer *t)
{
    turn_begin(r);
    if (t->kind == T_SERVE)
        call_serve(r->view, (uint16_t)t->subject);
    else
        service_on(r->m, t->thread)->timer(r->view, slot, t);
    turn_end(r);
}

static void own_timer(struct replica *r, const struct timer *t)
{
    uint32_t subject = (uint32_t)t->subject;
    switch (t->kind) {
    case T_SERVE: call_serve(r->m, (uint16_t)subject); break;
    case T_SHIP: ship_after_lag(r, subject); break;
    case T_RESHIP: ship_again(r, subject); break;
    case T_COPY: copy_to_disk(r, t->subject); break;
    case T_APPLY: copy_apply(r); break;
    case T_CONFIRM: confirm_next(r); break;
    case T_FALLBACK: fall_back(r, subject); break;
    case T_FENCE: fence_time_is_up(r, subject); break;
    case T_PROMISE: promise_lapses(r, subject); break;
    case T_NAME: r->all->named = r->index; break;
    case T_POWER: power_on(r, subject); break;
    default: ASSERT(t->kind == T_SETTLE); r->all->settle_timer = NONE32;
    }
}

void replica_timer(struct m *m, const struct actor *a, uint32_t slot, const struct timer *t)
{
    struct replica *r = replica_of(m, m->p->services[a->service].replica - 1U);
    if (is_for_data(a))
        data_timer(r, slot, t);
    else
        own_timer(r, t);
    replicas_look(m);
}

void replica_finish(struct m *m, uint16_t call)
{
    struct replica *r = replica_of(m, m->p->services[m->calls[call].service].replica - 1U);
    if (!r->state->primary || !sim_process_up(m->s, r->process))
        return;
    turn_begin(r);
    table_finish(r->view, call);
    turn_end(r);
    replicas_look(m);
}

/* Keeps the run going for SETTLE_NS, so that a failover protocol has time to react. `anew` restarts a running timer.
 * With `until`, the protocol's own threads keep the run going: see client_timer_flags(). */
static void settle(struct m *m, bool anew)
{
    for (uint32_t i = 0; i < m->p->n_replica_sets && m->p->sim->horizon == NS_NEVER; i++) {
        const struct replica_set *set = &m->p->replica_sets[i];
        uint32_t *timer = &m->replicas.sets[i].settle_timer;
        if (!set->has_protocol || (*timer != NONE32 && !anew))
            continue;
        timer_stop(m, timer);
        *timer = timer_set(m->s, &(struct timer){.thread = replica_thread(m->p, set->first),
                                                 .clock = CLOCK_TRUE,
                                                 .flags = TIMER_OBSERVER | TIMER_KEEPS,
                                                 .kind = T_SETTLE,
                                                 .deadline = sim_now(m->s) + SETTLE_NS});
    }
}

void replicas_settle(struct m *m) { settle(m, false); }

void replicas_faulted(struct m *m)
{
    settle(m, true);
    replicas_look(m);
}

/* --- the rows of the table of services ---------------------------------------------------------------- */

static void serve(struct m *m, uint16_t call)
{
    struct replica *r = replica_of(m, m->p->services[m->calls[call].service].replica - 1U);
    role_serve(r, call);
}

static void switch_crashed(struct m *m, uint16_t service, enum losing losing)
{
    call_forget_served(m, service, losing == LOSING_EVERYTHING);
}

const struct service replica_service = {.arrived = call_serve_later, .serve = serve, .restarted = replica_restarted};
const struct service power_service = {.arrived = call_serve_later, .serve = power_serve, .crashed = switch_crashed};
