/* SPDX-License-Identifier: MIT
 *
 * table_watch.c - `wait for`: a long poll. The table holds the read (a *watch*) back until its condition is true.
 *
 *  1. While the table holds the request, no message travels. So a watch that waits in vain lets the run end.
 *  2. If the request or the answer is lost, or the table crashes, the client asks again every 5 s.
 *  3. The timer that wakes a watch is the table's. It is kept as the timer of the client's step, and ends with it.
 *  4. A `blocking` watch looks for a deadlock, and obeys `lock-wait`. The call keeps that timer of the table.
 *     It stands for a statement on a connection, so the time between its repeats doubles.
 */
#include "model/queries/expr.h"
#include "model/tables/table_part.h"
#include "model/tables/transaction.h"
#include "model/world/call.h"

/* If a program reads a clock, no state repeats, so the kernel cannot tell that retries are futile. After TRIES_MAX
 * retries since the last fault they continue, but no longer keep the run going. */
enum { ARG_TRIES = ARG_TOKEN, TRIES_MAX = 12 };

static ns time_to_answer(const struct table *t, uint16_t call)
{
    const struct statement_plan *statement = statement_of(t, &t->m->calls[call]);
    struct expr_scope scope = {.call = call};
    ns soonest = NS_NEVER;
    ASSERT(statement->waits);
    if (statement->value != NONE32)
        return time_until(t->m, scope, statement->value, true);
    for (uint32_t row = t->plan->first_row; row < (uint32_t)t->plan->first_row + t->plan->rows; row++) {
        if (!t->m->rows[row].exists)
            continue;
        scope.first_cell = first_cell(t, row);
        ns time = statement->where == NONE32 ? 0 : time_until(t->m, scope, statement->where, true);
        soonest = time_earlier(t->m->s, time, soonest);
    }
    return soonest;
}

/* The client's call, if a table holds it back; else NONE16. */
static uint16_t watch_of(const struct m *m, uint32_t client)
{
    uint16_t call = m->clients[client].call;
    return call != NONE16 && m->calls[call].flags & CALL_WATCHES ? call : NONE16;
}

bool watch_blocks(const struct m *m, uint16_t call)
{
    return watch_of(m, m->calls[call].client) == call && step_blocks(m->p, call_step(m, call));
}

static void ask_again_later(struct m *m, uint16_t call)
{
    struct call *k = &m->calls[call];
    ASSERT(k->waiting && k->timer == NONE32);
    k->flags &= (uint8_t)~CALL_WATCHES;
    client_call_timer(m, k->client, call, repeat_after(m, k->client), k->arg[ARG_TRIES] < TRIES_MAX ? TIMER_RETRY : 0);
}

void watch_sent(struct m *m, uint16_t call)
{
    int64_t *tries = &m->calls[call].arg[ARG_TRIES];
    *tries += m->p->sim->clocks_are_read != 0 && time_before(m->s, *tries, TRIES_MAX);
    ask_again_later(m, call);
}

static void hold_back(struct m *m, uint16_t call)
{
    struct call *k = &m->calls[call];
    bool again = k->flags & CALL_WATCHES;
    if (!again) {
        k->flags |= CALL_WATCHES;
        k->arg[ARG_TRIES] = 0;
        timer_stop(m, &k->timer);
    }
    /* A timer that came while a repeat of the request was being served has done nothing, so it is set anew. */
    if (!watch_blocks(m, call) || k->timer != NONE32)
        return;
    if (!again) {
        m->clients[k->client].backoffs = 0;
        transaction_blocks(m, call);
    }
    if (lock_wait(m, k) > DEADLOCK_CHECK_NS)
        k->timer = transaction_timer(m, k->service, T_WATCH_DEADLOCK, k->client, DEADLOCK_CHECK_NS);
    else
        k->timer = transaction_timer(m, k->service, T_WATCH_LOCK_WAIT, k->client, lock_wait(m, k));
}

/* Restarts the client's retry timer, because the answer that follows may get lost. */
static void stop_holding(struct m *m, uint16_t call)
{
    timer_stop(m, &m->clients[m->calls[call].client].timer);
    timer_stop(m, &m->calls[call].timer);
    ask_again_later(m, call);
    transaction_unblocks(m, call);
}

bool watch_holds_back(struct table *t, uint16_t call)
{
    struct call *k = &t->m->calls[call];
    if (time_to_answer(t, call) > 0) {
        if (k->flags & CALL_TRY)
            table_refuse(t, call);
        else
            hold_back(t->m, call);
        return true;
    }
    if (watch_of(t->m, k->client) == call)
        stop_holding(t->m, call);
    return false;
}

void watch_blocked_timer(struct m *m, uint32_t slot, const struct timer *timer)
{
    uint16_t call = watch_of(m, (uint32_t)timer->subject);
    if (call == NONE16 || m->calls[call].timer != slot) /* the client has crashed */
        return;
    struct call *k = &m->calls[call];
    struct table t = table_of(m, k->service);
    k->timer = NONE32;
    if (k->serving || time_to_answer(&t, call) == 0)
        return;
    if (timer->kind == T_WATCH_LOCK_WAIT || waits_for_itself(m, call)) {
        stop_holding(m, call);
        transaction_conflict(m, call, timer->kind == T_WATCH_LOCK_WAIT ? UNDO_LOCK_WAIT : UNDO_DEADLOCK);
    } else if (lock_wait(m, k) != NS_NEVER) {
        k->timer = transaction_timer(m, k->service, T_WATCH_LOCK_WAIT, k->client, lock_wait(m, k) - DEADLOCK_CHECK_NS);
    }
}

void watch_timer(struct m *m, uint32_t slot, const struct timer *timer)
{
    struct client_state *c = &m->clients[timer->subject];
    if (c->timer != slot) /* the client has crashed */
        return;
    c->timer = NONE32;
    ASSERT(watch_of(m, (uint32_t)timer->subject) != NONE16);
    call_serve_later(m, c->call, false);
}

void watches_crashed(struct m *m, uint16_t service)
{
    for (uint32_t client = 0; client < m->p->n_clients; client++) {
        uint16_t call = watch_of(m, client);
        if (call == NONE16 || m->calls[call].service != service)
            continue;
        m->clients[client].timer = m->calls[call].timer = NONE32;
        ask_again_later(m, call);
    }
}

void watches_faulted(struct m *m)
{
    for (uint32_t client = 0; client < m->p->n_clients; client++) {
        uint16_t call = m->clients[client].call;
        if (call == NONE16 || m->calls[call].timer == NONE32 || !step_watches(m->p, client_instr(m, (uint16_t)client)))
            continue;
        bool tired = m->calls[call].arg[ARG_TRIES] == TRIES_MAX;
        m->calls[call].arg[ARG_TRIES] = 0;
        if (tired) {
            timer_stop(m, &m->calls[call].timer);
            ask_again_later(m, call);
        }
    }
}

/* A timer of the wall clock follows a step ahead by itself. But a step back can make a condition true that waiting
 * never would. So each table on that machine gets an event, after which it looks at its conditions again. */
void watches_clock_stepped_back(struct m *m, uint16_t machine)
{
    for (uint16_t service = 0; service < (uint16_t)m->p->n_services; service++) {
        const uint16_t thread = m->p->services[service].thread, process = service_process(m, service);
        if (m->p->actor_of[thread].kind == ACTOR_TABLE && m->p->sim->processes[process].machine == machine &&
            sim_process_up(m->s, process))
            (void)timer_set(m->s, &(struct timer){.thread = thread,
                                                  .clock = CLOCK_TRUE,
                                                  .flags = TIMER_KEEPS,
                                                  .kind = T_STEPPED_BACK,
                                                  .deadline = sim_now(m->s)});
    }
}

static void set_alarm(struct m *m, uint16_t call)
{
    struct call *k = &m->calls[call];
    struct table t = table_of(m, k->service);
    ns time = k->serving ? NS_NEVER : time_to_answer(&t, call);
    timer_stop(m, &m->clients[k->client].timer);
    if (time == NS_NEVER)
        return;
    m->clients[k->client].timer = timer_set(
        m->s, &(struct timer){.thread = t.thread,
                              .clock = time == 0 ? CLOCK_TRUE : CLOCK_WALL,
                              .flags = client_timer_flags(m, k->client, TIMER_KEEPS),
                              .kind = T_WATCH,
                              .subject = k->client,
                              .deadline = time == 0 ? sim_now(m->s) : server_wall(&t) + time});
}

void tables_changed(struct m *m)
{
    ASSERT(m->p->watched);
    for (uint32_t i = 0; i < m->p->n_tables; i++) {
        if ((m->p->tables[i].alive == NONE32 && m->p->tables[i].expiry == 0) || table_service_here(m, i) == NONE16)
            continue;
        struct table t = table_of(m, table_service_here(m, i));
        if (t.plan->alive != NONE32 && !is_on_standby(m))
            alive_update(&t);
        if (t.plan->expiry != 0)
            expiry_update(&t);
    }
    for (uint32_t client = 0; client < m->p->n_clients; client++)
        if (watch_of(m, client) != NONE16 && service_is_here(m, m->calls[watch_of(m, client)].service))
            set_alarm(m, watch_of(m, client));
}
