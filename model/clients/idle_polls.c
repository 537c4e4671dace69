/* SPDX-License-Identifier: MIT
 *
 * idle_polls.c - skips the idle rounds of polling loops. idle_polls.h has the idea. Each thread is in one of four
 * phases:
 *
 *     POLL_IDLE     the round has changed nothing so far. If it ends so, polls_skip() lengthens the sleep
 *     POLL_BUSY     something has changed, so the next sleep has its written length
 *     POLL_SKIPS    the thread is in a lengthened sleep
 *     POLL_ROUSED   a timer has ended that sleep, so the next round counts as busy
 *
 * Changes of data are detected by hashing it before and after each event.
 */
#include "model/clients/idle_polls.h"

#include "model/clients/client_part.h"
#include "model/plan/poll_period.h"
#include "model/program/access.h"
#include "model/program/graph.h"
#include "model/queries/query.h"
#include "model/tables/session.h"
#include "model/tables/table.h"
#include "model/tables/transaction.h"

/* --- sleeping and waking ------------------------------------------------------------------------------------------ */

static void sleep_until(struct m *m, uint16_t client, ns deadline)
{
    const struct instr *k = client_instr(m, client);
    if (k->op == OP_EVERY_NEXT)
        client_variable(m, client, k->var)->v = deadline;
    client_timer_set(m, client, k->op == OP_ACQUIRE ? T_RETRY : T_WAIT, CLOCK_MONOTONIC, deadline,
                     m->polls[client].timer_flags);
}

/* A crash or a lost lease may have ended the sleep. */
static bool is_asleep(const struct m *m, uint16_t client)
{
    const struct client_state *c = &m->clients[client];
    return m->polls[client].phase == POLL_SKIPS && c->timer != NONE32 && c->pc == m->polls[client].sleep;
}

static void wake(struct m *m, uint16_t client, enum poll_phase next)
{
    struct poll_round *round = &m->polls[client];
    if (is_asleep(m, client)) {
        sleep_until(m, client, client_clock(m, client, CLOCK_MONOTONIC));
        round->phase = (uint8_t)next;
    } else if (round->phase != POLL_ROUSED) {
        round->phase = POLL_BUSY;
    }
}

/* Wakes the threads of a process, or with NONE16 those of all processes. */
static void wake_threads(struct m *m, uint16_t process, enum poll_phase next)
{
    for (uint16_t i = 0; i < (uint16_t)m->p->n_clients; i++)
        if (process == NONE16 || client_process(m, i) == process)
            wake(m, i, next);
}

static bool is_candidate(const struct m *m, uint16_t client)
{
    if (principal(m, client) != client || m->clients[client].stage == STAGE_ENDED)
        return false;
    const struct instr *k = client_instr(m, client);
    return k->op == OP_ACQUIRE && m->p->locks[k->lock].kind == LOCK_QUORUM;
}

/* The same for a change of data, which means nothing to a candidate. */
static void wake_readers(struct m *m, uint16_t process)
{
    for (uint16_t i = 0; i < (uint16_t)m->p->n_clients; i++)
        if ((process == NONE16 || client_process(m, i) == process) && !is_candidate(m, i))
            wake(m, i, POLL_BUSY);
}

void polls_wake_all(struct m *m)
{
    if (m->p->has_poll_rounds)
        wake_threads(m, NONE16, POLL_BUSY);
}

void polls_note_no_answer(struct m *m, uint16_t client)
{
    if (!sim_fault_lasts(m->s))
        wake(m, client, POLL_BUSY);
}

void query_wake_polls(struct sim *s) { polls_wake_all(m_of(s)); }

/* At the sleep itself, the variables of the conditions around it still count as live. */
static uint32_t step_after_sleep(const struct model_plan *p, uint32_t pc)
{
    if (p->code[pc].op != OP_WAIT)
        return pc;
    pc++;
    for (uint32_t i = 0; i < p->n_code && p->code[pc].op == OP_JUMP; i++)
        pc = p->code[pc].jump;
    return pc;
}

/* The time of the next `repeat every` round does not count, and one value of `unique` is as good as another. */
static bool has_changed_a_variable(const struct m *m, uint16_t client)
{
    const struct client_plan *plan = &m->p->clients[client];
    const uint32_t next = step_after_sleep(m->p, m->clients[client].pc);
    for (uint32_t i = 0; i < plan->vars; i++) {
        const uint32_t var = plan->first_var + i;
        const struct var_state *now = &m->vars[var];
        const struct poll_variable *then = &m->poll_variables[var];
        if (m->is_round[var] || !(live_variables(m, client, next, i / 64) >> i % 64 & 1))
            continue;
        const bool is_unique = m->p->flow->vars[var] & SORT_UNIQUE && now->v >= UNIQUE_LEAST && then->v >= UNIQUE_LEAST;
        if (now->tag != then->tag || then->slope != 0 || (!is_unique && !time_same(m->s, now->v, then->v)))
            return true;
    }
    return false;
}

static void note_approximation(const struct m *m, uint16_t client, ns period)
{
    struct skipped_polls *skipped = m->p->skipped;
    if (skipped->line == 0 || period < skipped->period) {
        skipped->line = client_instr(m, client)->line;
        skipped->period = period;
    }
}

/* After a long gap, `repeat every` counts its rounds from now on. If it kept its old phase, a search would again have
 * to distinguish the lengths of a fault by the round in which they end. */
static void restart_rounds(struct m *m, uint16_t client, const struct instr *k)
{
    struct var_state *last = client_variable(m, client, k->var);
    const ns now = client_clock(m, client, CLOCK_MONOTONIC);
    if (time_before(m->s, last->v + k->duration, now)) {
        last->v = now - k->duration;
        note_approximation(m, client, k->duration);
    }
}

bool polls_skip(struct m *m, uint16_t client, ns period, unsigned flags)
{
    struct poll_round *round = &m->polls[client];
    const uint32_t pc = m->clients[client].pc;
    const ns longest = m->p->flow->longest, now = client_clock(m, client, CLOCK_MONOTONIC);
    const bool skips = round->phase == POLL_IDLE && round->sleep == pc && is_poll_period(m->p->flow, period) &&
                       !has_changed_a_variable(m, client);
    round->phase = skips ? POLL_SKIPS : POLL_BUSY;
    if (!skips && m->p->code[pc].op == OP_EVERY_NEXT && is_poll_period(m->p->flow, period))
        restart_rounds(m, client, &m->p->code[pc]);
    if (!skips)
        return false;
    note_approximation(m, client, period);
    round->period = step_awaits_round(&m->p->code[pc]) ? period : period + now - round->began;
    round->timer_flags = (uint8_t)flags;
    const ns due = round->began + time_earlier(m->s, round->same_for, longest + longest / 8);
    sleep_until(m, client, time_later(m->s, due, now));
    return true;
}

/* It gets no time to wake up: one that counted from its last election would keep equal states apart. */
bool polls_skip_elections(struct m *m, uint16_t client, ns period, unsigned flags)
{
    struct poll_round *round = &m->polls[client];
    const bool skips = round->phase == POLL_IDLE && round->sleep == m->clients[client].pc;
    round->phase = skips ? POLL_SKIPS : POLL_BUSY;
    if (!skips)
        return false;
    note_approximation(m, client, period);
    round->period = period;
    round->timer_flags = (uint8_t)flags;
    sleep_until(m, client, NS_NEVER);
    return true;
}

/* --- the events of a round ---------------------------------------------------------------------------------------- */

static void begin_round(struct m *m, uint16_t client)
{
    const struct client_plan *plan = &m->p->clients[client];
    struct poll_round *round = &m->polls[client];
    const ns now = client_clock(m, client, CLOCK_MONOTONIC);
    if (round->period > 0 && now > round->began) { /* only a statistic, so a sweep need not split here */
        m->p->skipped->rounds += (uint64_t)costly_rounds(now - round->began, round->period);
        m->p->skipped->sleeps++;
    }
    *round = (struct poll_round){.began = now,
                                 .same_for = NS_NEVER,
                                 .sleep = m->clients[client].pc,
                                 .phase = round->phase == POLL_ROUSED ? POLL_BUSY : POLL_IDLE};
    for (uint32_t var = plan->first_var; var < plan->first_var + plan->vars; var++)
        m->poll_variables[var] = (struct poll_variable){.v = m->vars[var].v, .tag = m->vars[var].tag};
}

static void note_step(struct m *m, uint16_t client)
{
    struct poll_round *round = &m->polls[client];
    const struct instr *k = client_instr(m, client);
    if (round->phase != POLL_IDLE || k->op == OP_WORK || k->op == OP_SET_ENTRY || step_is(k, OF_NODE) ||
        step_watches(m->p, k)) {
        round->phase = POLL_BUSY;
    } else if (step_is(k, IS_REQUEST)) {
        const struct var_span set = step_sets(m->p, k);
        round->sees_times |= k->op == OP_GET && set.n > 1;
        for (uint32_t i = 0; !set.shared && i < set.n; i++)
            if (m->poll_variables[m->p->clients[client].first_var + set.first + i].slope != 0)
                round->phase = POLL_BUSY;
    }
}

static void note_timer_of_client(struct m *m, uint16_t client, const struct timer *t)
{
    const bool is_current = t->subject == m->clients[client].generation && principal(m, client) == client;
    switch (t->kind) {
    case T_STEP: note_step(m, client); break;
    case T_WAIT:
    case T_RETRY:
        if (is_current)
            begin_round(m, client);
        break;
    case T_WORK:
    case T_CANVASS:
    case T_BEAT:
    case T_KEEP_STEP:
    case T_KEEP_RETRY:
    case T_SESSION_BEAT: break;
    case T_CALL:
    case T_WITHIN: polls_note_no_answer(m, client); break;
    default: wake_threads(m, client_process(m, client), POLL_ROUSED);
    }
}

/* --- changes of data ---------------------------------------------------------------------------------------------- */

static uint64_t hash_of_holders(const struct m *m, uint64_t h)
{
    const struct model_plan *p = m->p;
    for (const struct lock_state *l = m->locks; l < m->locks + p->n_locks; l++)
        h = hash_step(h, (uint64_t)l->lease.holder << 16 | l->in_line);
    for (uint32_t i = 0; i < p->n_services; i++)
        h = hash_step(h, m->voters[i].lease.holder);
    for (uint32_t i = 0; i < p->n_jobs; i++)
        h = hash_step(h, (uint64_t)m->jobs[i].phase << 8 | m->jobs[i].expired);
    for (uint32_t i = 0; i < p->n_transactions; i++)
        h = hash_step(h, m->transactions[i].locks);
    for (uint32_t i = 0; i < n_sessions(p); i++)
        h = hash_step(h, m->sessions[i].number);
    for (uint32_t i = 0; i < p->n_stores * n_issuers(p); i++)
        h = hash_step(h, m->marks[i]);
    return h;
}

static struct polled_data data_of_servers(const struct m *m, bool has_readers)
{
    struct polled_data data = {.is_watched = true, .has_readers = has_readers};
    for (uint16_t i = 0; i < (uint16_t)m->p->n_locks; i++)
        if (m->p->locks[i].kind == LOCK_QUORUM)
            data.votes = hash_step(data.votes, votes_of_leader(m, i));
    if (!has_readers)
        return data;
    data.hash = hash_of_holders(m, query_progress(m->s));
    for (uint32_t i = 0; i < m->p->n_tables; i++)
        data.hash += (uint64_t)m->numbers[i];
    for (uint32_t i = 0; i < m->p->n_rows; i++)
        data.hash = hash_step(data.hash, m->rows[i].exists);
    for (const struct cell_state *c = m->cells; c < m->cells + m->p->n_cells; c++) {
        data.hash += c->tag == TAG_NS ? 0 : c->version + (UINT64_C(1) << 32);
        data.renewals += c->tag == TAG_NS ? c->version : 0;
        data.times += c->tag == TAG_NS ? (uint64_t)c->v : 0;
    }
    return data;
}

static uint64_t hash_of_shared_without_times(const struct m *m)
{
    uint64_t h = 0;
    for (uint32_t i = m->p->n_vars - m->p->sim->n_processes * m->p->n_shared; i < m->p->n_vars; i++)
        h = hash_step(hash_step(h, m->vars[i].tag), m->vars[i].tag == TAG_NS ? 0 : (uint64_t)m->vars[i].v);
    return h;
}

/* A step changes a server only if it calls services_change(). */
static struct polled_data data_of_nodes(const struct m *m)
{
    struct polled_data data = {.is_watched = true};
    data.hash = m->p->skipped->ignores_times ? hash_of_shared_without_times(m) : query_shared(m->s);
    for (uint32_t i = 0; i < m->p->effects && m->effects[i].name != 0; i++)
        data.hash += m->effects[i].count;
    return data;
}

static bool is_step(const struct timer *t) { return t != NULL && t->kind == T_STEP; }

struct polled_data polls_before_event(struct m *m, const struct timer *t)
{
    const struct actor *a = t == NULL ? NULL : &m->p->actor_of[t->thread];
    if (a != NULL && a->kind == ACTOR_CLIENT)
        note_timer_of_client(m, a->client, t);
    bool is_watched = false, has_readers = false;
    for (uint16_t i = 0; i < (uint16_t)m->p->n_clients && !has_readers; i++) {
        const bool is_idle = m->polls[i].phase == POLL_IDLE || m->polls[i].phase == POLL_SKIPS;
        is_watched |= is_idle;
        has_readers = is_idle && !is_candidate(m, i);
    }
    if (!is_watched)
        return (struct polled_data){.is_watched = false};
    return is_step(t) ? data_of_nodes(m) : data_of_servers(m, has_readers);
}

/* The end of a row's lease changes nothing in its table: a poll sees it by comparing times. */
static bool is_timer_of_server(const struct m *m, const struct timer *t)
{
    const uint16_t owner = t == NULL ? ACTOR_CLIENT : m->p->actor_of[t->thread].kind;
    return owner != ACTOR_CLIENT && t->kind != T_SERVE && (t->kind != T_LAPSE || owner != ACTOR_TABLE);
}

void polls_after_event(struct m *m, const struct timer *t, struct polled_data before)
{
    if (!before.is_watched)
        return;
    const struct polled_data now = is_step(t) ? data_of_nodes(m) : data_of_servers(m, before.has_readers);
    const bool has_new_times = now.renewals != before.renewals;
    if (is_timer_of_server(m, t))
        wake_threads(m, NONE16, POLL_ROUSED);
    else if ((is_step(t) && services_changed(m)) || now.votes != before.votes)
        polls_wake_all(m);
    else if (now.hash != before.hash || (has_new_times && time_before(m->s, (int64_t)(now.times - before.times), 0)))
        wake_readers(m, is_step(t) ? m->p->sim->threads[t->thread].process : NONE16);
    for (uint16_t i = 0; has_new_times && i < (uint16_t)m->p->n_clients; i++)
        if ((m->polls[i].phase == POLL_IDLE && !is_candidate(m, i)) || m->polls[i].sees_times)
            wake(m, i, POLL_BUSY);
}
