/* SPDX-License-Identifier: MIT
 *
 * table_watch.c - `wait for`: a read that the table answers once its condition is true.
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

/* Where a program reads a clock no state comes twice, so the kernel cannot tell that retries are in vain. After so
 * many since the last fault they go on, but no longer keep the run going. */
enum { ARG_TRIES = ARG_TOKEN, TRIES_MAX = 12 };

/* What cannot be worked out counts as come, so that the caller meets the error. */
static bool has_come(struct m *m, struct expr_scope scope, uint32_t expr, bool wanted, ns ahead)
{
    struct value v;
    enum model_failure failure;
    scope.ahead = ahead;
    return !expr_on_server(m, &scope, expr, &v, &failure) || v.tag != TAG_BOOL || (v.v != 0) == wanted;
}

static bool reads_now(const struct model_plan *p, uint32_t expr)
{
    while (p->exprs[expr].code != EX_END && p->exprs[expr].code != EX_NOW)
        expr++;
    return p->exprs[expr].code == EX_NOW;
}

/* How soon the first of the condition's comparisons changes, as in `expires < now`. 0: that is not known. */
static ns first_change(struct m *m, struct expr_scope scope, uint32_t expr)
{
    enum { MARGINS_MAX = 16 };
    struct margin rows[2][MARGINS_MAX];
    struct gauge after[2] = {{.row = rows[0], .max = MARGINS_MAX}, {.row = rows[1], .max = MARGINS_MAX}};
    for (ns ahead = 0; ahead < 2; ahead++) {
        sim_gauge(m->s, &after[ahead]);
        (void)has_come(m, scope, expr, true, ahead);
    }
    sim_gauge(m->s, NULL);
    if (after[0].n != after[1].n || after[0].n > MARGINS_MAX)
        return 0;
    ns first = 0;
    for (uint32_t i = 0; i < after[0].n; i++) {
        const int64_t margin = rows[0][i].value, next = rows[1][i].value;
        if (rows[0][i].kind != MARGIN_SIGN || margin <= -NS_MAX / 2 || margin >= NS_MAX / 2)
            return 0;
        if (margin < 0 ? next <= margin : next >= margin) /* it stands still, or moves away from its change */
            continue;
        const ns change = margin < 0 ? -margin : margin + 1;
        if (first == 0 || change < first)
            first = change;
    }
    return first;
}

static bool turns_at(struct m *m, struct expr_scope scope, uint32_t expr, bool wanted, ns ahead)
{
    return ahead > 0 && has_come(m, scope, expr, wanted, ahead) && !has_come(m, scope, expr, wanted, ahead - 1);
}

/* Two guesses, and then a binary search, which takes for granted that time alone turns a condition only once. */
static ns time_of_turn(struct m *m, struct expr_scope scope, uint32_t expr, bool wanted, ns late)
{
    if (turns_at(m, scope, expr, wanted, scope.ahead))
        return scope.ahead;
    const ns first = first_change(m, scope, expr);
    if (turns_at(m, scope, expr, wanted, first))
        return first;
    ns early = 0;
    while (late - early > 1) {
        ns middle = early + (late - early) / 2;
        if (has_come(m, scope, expr, wanted, middle))
            late = middle;
        else
            early = middle;
    }
    return late;
}

/* A gauge sees the two sides of the turn, and not the way there. */
ns time_until(struct m *m, struct expr_scope scope, uint32_t expr, bool wanted)
{
    ASSERT(expr < m->p->n_exprs);
    if (has_come(m, scope, expr, wanted, 0))
        return 0;
    if (!reads_now(m->p, expr) || !has_come(m, scope, expr, wanted, NS_MAX / 2))
        return NS_NEVER;
    struct gauge *gauge = sim_gauge(m->s, NULL);
    ns turn = time_of_turn(m, scope, expr, wanted, NS_MAX / 2);
    sim_gauge(m->s, gauge);
    for (ns side = turn - 1; gauge != NULL && side <= turn; side++)
        (void)has_come(m, scope, expr, wanted, side);
    return turn;
}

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

/* The answer that follows may get lost. */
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
