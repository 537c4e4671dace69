/* SPDX-License-Identifier: MIT
 *
 * session.c - the server's side of sessions: it opens, renews and ends them, and deletes their ephemeral rows.
 *
 * session.h has the guarantees. Each server has a fixed array of slots, and its first table (the *home*) runs their
 * timers. A *beat* is a heartbeat, sent by the client's keeper thread. If a custom lock says `hold while SESSION`, each
 * beat extends its grant, and the end of the session ends it.
 *
 * The expiry timer of a healthy session must not keep the run going, or the run would never end. So the timer gets
 * TIMER_KEEPS only when the session is *fading*: its beats have stopped, or cannot arrive.
 */
#include "model/tables/session.h"

#include "model/plan/within.h"
#include "model/tables/table_part.h"
#include "model/tables/transaction.h"
#include "model/world/call.h"
#include "model/world/custom_grant.h"
#include "model/world/holding.h"

uint16_t session_lock(const struct m *m, uint16_t client, uint16_t open, uint32_t number)
{
    uint16_t lock = m->p->opens[open].lock;
    return lock != NONE16 && number != 0 && hold_of(m, client, lock)->session == number ? lock : NONE16;
}

bool attempt_is_connected(const struct m *m, const struct call *k)
{
    for (uint16_t i = 0; i < m->p->n_opens && in_section(m, k->client); i++) {
        const struct session_handle *h = handle_of(m, k->client, i);
        const struct open_plan *open = &m->p->opens[h->plan];
        if (h->number != 0 && open->ttl == 0 && open->lock == m->sections[k->client].lock &&
            open->server == declared_server_of(m->p, k->service))
            return true;
    }
    return false;
}

static void extend_session_lock(struct m *m, const struct session *s)
{
    uint16_t lock = session_lock(m, s->client, s->plan, s->number);
    if (lock != NONE16 && hold_of(m, s->client, lock)->running)
        hold_extend(m, s->client, lock, holding_of(m, s->client, lock)->token, m->p->opens[s->plan].ttl);
}

/* Another primary keeps a copy of the session going, and its client trusts that. */
static bool is_renewed_elsewhere(const struct m *m, const struct session *s)
{
    const struct session_handle *h = handle_of(m, s->client, s->plan);
    for (const struct session *copy = m->sessions; m->turn != NULL && copy < m->sessions + n_sessions(m->p); copy++)
        if (copy != s && copy->number == s->number && copy->timer != NONE32 && h->number == s->number)
            return time_before(m->s, client_clock(m, s->client, lease_clock(m->p, m->p->opens[s->plan].lock)),
                               h->deadline);
    return false;
}

static void end_session_lock(struct m *m, const struct session *s)
{
    uint16_t lock = m->p->opens[s->plan].lock;
    if (lock == NONE16 || is_renewed_elsewhere(m, s))
        return;
    const struct hold *h = hold_of(m, s->client, lock);
    if (h->session == s->number && h->running)
        hold_expire(m, s->client, lock);
    else if (handle_of(m, s->client, s->plan)->number == s->number)
        holding_given(m, s->client, lock); /* if the client still reaches `hold`, its writes precede later grants */
}

static const struct open_plan *plan_of(const struct m *m, const struct session *s) { return &m->p->opens[s->plan]; }

static uint16_t server_with(const struct m *m, const struct session *s)
{
    return (uint16_t)((uint32_t)(s - m->sessions) / m->p->sessions_per_server);
}

static uint16_t home_of(const struct m *m, const struct session *s) { return m->p->servers[server_with(m, s)].service; }

static struct session *sessions_of(const struct m *m, uint16_t service)
{
    return &m->sessions[server_of(m->p, service) * m->p->sessions_per_server];
}

/* How many slots a table looks after: the first table of a server has all of them. */
static uint32_t slots_of(const struct m *m, uint16_t service)
{
    bool first = m->p->n_opens > 0 && m->p->servers[server_of(m->p, service)].service == service;
    return first ? m->p->sessions_per_server : 0;
}

/* Finds a session by its number, or returns NULL. A replica finds only its own copy. Other callers get the copy that
 * ends last. */
static struct session *find(const struct m *m, int64_t number)
{
    struct session *found = NULL;
    for (uint32_t i = 0; number != 0 && i < n_sessions(m->p); i++) {
        struct session *s = &m->sessions[i];
        if (s->number != number || (m->turn != NULL && !service_is_here(m, home_of(m, s))))
            continue;
        if (m->p->n_replicas == 0)
            return s;
        if (found == NULL || found->timer == NONE32 || (s->timer != NONE32 && found->fading))
            found = s;
    }
    return found;
}

bool session_is_logged(const struct m *m, int64_t number)
{
    const struct session *s = find(m, number);
    return s != NULL && plan_of(m, s)->ttl > 0;
}

uint64_t rows_unlogged(const struct m *m)
{
    uint64_t rows = 0;
    for (uint32_t row = 0; m->p->n_opens > 0 && row < m->p->n_rows; row++) {
        const struct session *s = find(m, m->row_sessions[row]);
        rows |= s != NULL && plan_of(m, s)->ttl == 0 ? row_bit(row) : 0;
    }
    return rows;
}

uint16_t session_home(const struct m *m, uint16_t client, uint16_t set)
{
    for (uint32_t i = 0; i < m->p->n_opens; i++) {
        const struct session *s = find(m, handle_of(m, client, (uint16_t)i)->number);
        if (s != NULL && plan_of(m, s)->ttl == 0 && set_of_service(m->p, home_of(m, s)) == set)
            return home_of(m, s);
    }
    return NONE16;
}

static void tell(struct m *m, const struct session *s, uint16_t verb, name_id why)
{
    uint16_t home = home_of(m, s);
    struct value f[V_DISMISSES_FIELDS] = {value_int(s->number), value_name(why)};
    uint32_t n = verb_table[verb].fields;
    ASSERT(n <= V_DISMISSES_FIELDS);
    data_record(m, service_process(m, home), service_name(m, home), verb, client_node(m, s->client), f, n, 0);
}

static uint16_t thread_of(const struct m *m, const struct session *s) { return server_thread(m->p, server_with(m, s)); }

static bool is_fading(const struct m *m, const struct session *s)
{
    const struct session_handle *h = handle_of(m, s->client, s->plan);
    return h->number != s->number || !h->keeps ||
           !sim_reaches(m->s, thread_of(m, s), client_thread(m, m->p->clients[s->client].keeper));
}

static void set_timer(struct m *m, struct session *s)
{
    ASSERT(s->number != 0 && plan_of(m, s)->ttl > 0);
    timer_stop(m, &s->timer);
    s->fading = is_fading(m, s);
    s->timer = timer_set(m->s, &(struct timer){.thread = thread_of(m, s),
                                               .clock = CLOCK_BOOTTIME,
                                               .flags = s->fading ? TIMER_KEEPS : 0,
                                               .kind = T_SESSION,
                                               .subject = s - m->sessions,
                                               .deadline = s->until});
}

static void restart_ttl(struct m *m, struct session *s)
{
    s->until = thread_clock(m->s, thread_of(m, s), CLOCK_BOOTTIME) + plan_of(m, s)->ttl;
    extend_session_lock(m, s);
    set_timer(m, s);
}

void sessions_look(struct m *m)
{
    for (struct session *s = m->sessions; s < m->sessions + n_sessions(m->p); s++)
        if (s->number != 0 && s->timer != NONE32 && !s->fading && is_fading(m, s))
            set_timer(m, s);
}

ns session_time_left(const struct m *m, uint32_t number)
{
    const struct session *s = find(m, number);
    if (s == NULL || plan_of(m, s)->ttl == 0)
        return s == NULL ? 0 : NS_NEVER;
    ns left = s->timer == NONE32 ? plan_of(m, s)->ttl : s->until - thread_clock(m->s, thread_of(m, s), CLOCK_BOOTTIME);
    return time_later(m->s, left, 1); /* a paused server has not ended it yet */
}

/* --- rows -------------------------------------------------------------------------------------------- */

/* The SESSION of `insert ... of SESSION`. NONE32: the call is another statement. */
static uint32_t session_expr(const struct table *t, uint16_t call)
{
    const struct instr *k = instr_of(t, &t->m->calls[call]);
    return k->op == OP_INSERT ? instr_token_expr(k) : NONE32;
}

/* Returns the number of the session in `insert ... of SESSION`, or 0 without `of`. */
static uint32_t named_session(const struct table *t, uint16_t call)
{
    uint32_t expr = session_expr(t, call);
    if (expr == NONE32)
        return 0;
    ASSERT(t->m->p->exprs[expr].code == EX_CAPTURE);
    return (uint32_t)captured(t->m, call)[t->m->p->exprs[expr].arg].v;
}

bool session_is_gone(struct m *m, uint16_t call)
{
    struct table t = table_of(m, m->calls[call].service);
    return session_expr(&t, call) != NONE32 && find(m, named_session(&t, call)) == NULL;
}

bool session_row_is_logged(struct m *m, uint16_t call)
{
    struct table t = table_of(m, m->calls[call].service);
    return named_session(&t, call) == 0 || session_is_logged(m, named_session(&t, call));
}

void session_takes_row(struct m *m, uint16_t call, uint32_t row)
{
    struct table t = table_of(m, m->calls[call].service);
    ASSERT(m->p->n_opens > 0 && m->calls[call].kind != REQ_UPDATE);
    m->row_sessions[row] = named_session(&t, call);
}

bool sessions_own_any(const struct m *m, const struct call *k, const uint64_t *rows)
{
    for (uint32_t i = 0; i < n_sessions(m->p); i++) {
        const struct session *s = &m->sessions[i];
        if (s->number == 0 || s->client != k->client || s->start != k->start || s->fading || plan_of(m, s)->ttl > 0 ||
            server_with(m, s) != server_of(m->p, k->service))
            continue;
        for (uint32_t row = 0; row < m->p->n_rows; row++)
            if (m->row_sessions[row] == s->number && rows[row / 64] >> row % 64 & 1 && find(m, s->number) == s)
                return true;
    }
    return false;
}

/* Deleting a held row of a lock or queue counts as the expiry of its lease. */
static void end_grant(const struct table *t, uint32_t row, bool has_lapsed)
{
    struct m *m = t->m;
    struct row_state *r = &m->rows[row];
    name_id holder = client_node(m, r->holder);
    struct value lapses[V_LAPSES_FIELDS] = {[LAPSES_TOKEN] = row_token(m, row), [LAPSES_OF] = row_name(t, row)};
    struct value expires[V_EXPIRES_FIELDS] = {[EXPIRES_TOKEN] = row_token(m, row),
                                              [EXPIRES_START] = value_int(r->holder_start),
                                              [EXPIRES_OF] = row_name(t, row)};
    ASSERT(r->held && t->plan->kind != TABLE_PLAIN);
    if (!has_lapsed)
        data_record(m, t->process, t->plan->name, V_LAPSES, holder, lapses, V_LAPSES_FIELDS, 0);
    data_record(m, t->process, t->plan->name, V_EXPIRES, holder, expires, V_EXPIRES_FIELDS, 0);
    timer_stop(m, &r->lapse_timer);
    r->promised = 0;
    r->held = 0;
}

void table_drop_row(struct table *t, uint32_t row, name_id who, bool has_lapsed)
{
    struct m *m = t->m;
    struct value name = row_name(t, row);
    if (m->p->n_opens > 0)
        m->row_sessions[row] = 0;
    if (!m->rows[row].exists)
        return;
    if (m->rows[row].held)
        end_grant(t, row, has_lapsed);
    data_record(m, t->process, t->plan->name, V_ERASES, who, &name, 1, 0);
    m->rows[row].exists = 0;
    table_clear_cells(t, row);
}

/* Deletes the rows whose session has ended. `who` is the name that the trace gives for it. */
static void drop_rows(struct m *m, name_id who)
{
    for (uint32_t row = 0; row < m->p->n_rows; row++) {
        if (m->row_sessions[row] == 0 || find(m, m->row_sessions[row]) != NULL ||
            table_service_here(m, m->p->rows[row].table) == NONE16)
            continue;
        struct table t = table_of(m, table_service_here(m, m->p->rows[row].table));
        table_drop_row(&t, row, who, false);
    }
    if (m->p->watched)
        tables_changed(m);
}

/* --- the end of a session ---------------------------------------------------------------------------- */

static bool travels_with(const struct m *m, const struct session *s, const struct call *k)
{
    return s->number != 0 && plan_of(m, s)->traits & OPEN_FOR_STATEMENTS &&
           call_is_between(m, k, s->client, s->start, server_with(m, s));
}

const struct session *session_carrying(const struct m *m, const struct call *k)
{
    for (const struct session *s = m->sessions; s < m->sessions + n_sessions(m->p); s++)
        if (travels_with(m, s, k))
            return s;
    return NULL;
}

bool session_is_busy(const struct m *m, const struct session *s, const struct call *except)
{
    for (const struct call *other = m->calls; other < m->calls + m->state->calls_used; other++)
        if (other != except && other->serving && travels_with(m, s, other))
            return true;
    return false;
}

static bool connection_is_lost(const struct m *m, const struct call *k)
{
    for (uint16_t i = 0; i < (uint16_t)m->p->n_opens; i++) {
        const struct session_handle *h = handle_of(m, k->client, i);
        const struct open_plan *open = &m->p->opens[h->plan];
        if (h->number != 0 && open->traits & OPEN_FOR_STATEMENTS &&
            open->server == declared_server_of(m->p, k->service) && find(m, h->number) == NULL)
            return true;
    }
    return false;
}

bool session_rejects(const struct m *m, const struct call *k)
{
    const struct session *s = session_carrying(m, k);
    if (s != NULL && session_is_busy(m, s, k))
        return true;
    return !call_is_about(k, ABOUT_SESSION) && connection_is_lost(m, k);
}

/* A late statement that its client has given up cannot arrive after the end of its connection. */
static void lose_late_statements(struct m *m, const struct session *s)
{
    for (uint32_t i = 0; i < m->state->calls_used; i++)
        if (!call_is_free(m, i) && !m->calls[i].waiting && travels_with(m, s, &m->calls[i]))
            m->calls[i].reset = 1;
}

static void end(struct m *m, struct session *s, enum session_word why)
{
    name_id who = client_name(m, s->client);
    ASSERT(s->number != 0);
    tell(m, s, V_DISMISSES, m->p->session_words[why]);
    end_session_lock(m, s);
    lose_late_statements(m, s);
    timer_stop(m, &s->timer);
    connection_close(m, CONNECTION_SESSION, (uint16_t)(s - m->sessions));
    *s = (struct session){0};
    if (why != SESSION_RESTORE) /* the other tables may not have their backups yet */
        drop_rows(m, who);
}

void session_expires(struct m *m, const struct timer *t)
{
    m->sessions[t->subject].timer = NONE32;
    end(m, &m->sessions[t->subject], SESSION_EXPIRED);
}

void session_hang_up(struct m *m, uint32_t number)
{
    struct session *s = find(m, number);
    if (s == NULL || plan_of(m, s)->ttl > 0)
        return;
    s->fading = 1;
    connections_look(m);
}

static bool waits_forever(const struct m *m, uint16_t call)
{
    const struct call *k = &m->calls[call];
    return m->clients[k->client].call == call && client_instr(m, k->client)->within == WITHIN_FOREVER;
}

/* A step of the lock that is sent again finds the connection closed, and does not get its old answer. */
static void reset_statement(struct m *m, const struct session *s)
{
    uint16_t call = m->clients[s->client].call;
    if (call == NONE16 || handle_of(m, s->client, s->plan)->number != s->number || !waits_forever(m, call))
        return;
    struct call *k = &m->calls[call];
    if (call_is_at_service(k) || !attempt_is_connected(m, k) || server_of(m->p, k->service) != server_with(m, s))
        return;
    k->answer = ANS_REFUSED;
    k->reply[REPLY_ERROR] = ERR_UNREACHABLE;
}

void session_disconnected(struct m *m, uint16_t slot, enum connection_end why)
{
    ASSERT(plan_of(m, &m->sessions[slot])->ttl == 0);
    if (why == END_KEEPALIVE || why == END_RESET)
        reset_statement(m, &m->sessions[slot]);
    end(m, &m->sessions[slot],
        why == END_SERVER_CRASH ? SESSION_CRASH
        : why == END_KEEPALIVE  ? SESSION_KEEPALIVE
                                : SESSION_DISCONNECTED);
}

/* --- requests ---------------------------------------------------------------------------------------- */

/* Whether the client has given up this connection: it lost an answer, or it opens another into the same variable. */
static bool is_abandoned(const struct m *m, const struct session *s, const struct call *k)
{
    return plan_of(m, s)->ttl == 0 && s->start == k->start &&
           plan_of(m, s)->handle == m->p->opens[k->arg[ARG_OPEN]].handle &&
           handle_of(m, s->client, s->plan)->number != s->number;
}

/* Opens a session, after ending those that the client has abandoned. Returns NULL if the client has too many. */
static struct session *admit(struct m *m, const struct call *k)
{
    struct session *all = sessions_of(m, k->service), *s = NULL;
    uint32_t own = 0;
    for (uint32_t i = slots_of(m, k->service); i-- > 0;) {
        bool is_own = all[i].number != 0 && all[i].client == k->client;
        if (is_own && k->waiting && is_abandoned(m, &all[i], k))
            end(m, &all[i], SESSION_DISCONNECTED);
        else
            own += is_own;
        s = all[i].number == 0 ? &all[i] : s;
    }
    if (own == SESSIONS_PER_THREAD)
        return NULL;
    ASSERT(s != NULL);
    *s = (struct session){0, ++*m->last_session, NONE32, (uint16_t)k->arg[ARG_OPEN], k->client, k->start, 0};
    tell(m, s, V_ADMITS, NONE16);
    if (plan_of(m, s)->ttl == 0)
        connection_open(m, k, CONNECTION_SESSION, (uint16_t)(s - m->sessions));
    return s;
}

uint16_t beat_new(struct m *m, uint16_t keeper, const struct session_handle *h, uint16_t service)
{
    uint16_t call = call_new(m, keeper, service, REQ_BEAT, 0);
    if (call != NONE16) {
        m->calls[call].arg[ARG_SESSION] = h->number;
        call_for_open(m, &m->calls[call], h->plan);
    }
    return call;
}

static void refuse(struct m *m, uint16_t call)
{
    struct call *k = &m->calls[call];
    k->reply[REPLY_ERROR] = k->kind == REQ_BEAT ? ERR_LEASE_LOST : ERR_REFUSED;
    struct value f[V_REFUSES_FIELDS] = {[REFUSES_VALUE] = value_name(m->p->error_name[k->reply[REPLY_ERROR]])};
    data_record(m, service_process(m, k->service), service_name(m, k->service), V_REFUSES, client_name(m, k->client), f,
                V_REFUSES_FIELDS, k->line);
    call_answer(m, call, ANS_REFUSED);
}

/* An `open ... within forever` is a handshake, so it needs the way back too. */
bool session_arrives(struct m *m, uint16_t call)
{
    const struct call *k = &m->calls[call];
    if (k->kind == REQ_CLOSE && m->p->n_transactions > 0)
        transaction_unblocks(m, call); /* its client may have given up a wait */
    return k->kind != REQ_OPEN || !waits_forever(m, call) ||
           sim_link_delay(m->s, m->p->services[k->service].thread, client_thread(m, k->client)) != NS_NEVER;
}

void session_serve(struct m *m, uint16_t call)
{
    struct call *k = &m->calls[call];
    ASSERT(call_is_about(k, ABOUT_SESSION));
    struct session *s = k->kind == REQ_OPEN ? admit(m, k) : find(m, k->arg[ARG_SESSION]);
    if (k->kind == REQ_CLOSE) {
        if (s != NULL)
            end(m, s, SESSION_CLOSED);
    } else if (s == NULL) {
        refuse(m, call);
        return;
    } else {
        if (k->kind == REQ_BEAT)
            tell(m, s, V_PROLONGS, NONE16);
        if (plan_of(m, s)->ttl > 0)
            restart_ttl(m, s);
        k->reply[REPLY_TOKEN] = s->number;
    }
    call_answer(m, call, ANS_OK);
}

/* --- crashes and backups ----------------------------------------------------------------------------- */

/* The client learns of the crash through a beat that is made up here, and bounced. */
void sessions_break(struct m *m, uint16_t service)
{
    for (uint32_t i = 0; i < slots_of(m, service); i++) {
        const struct session *s = &sessions_of(m, service)[i];
        if (s->number == 0 || !(plan_of(m, s)->traits & OPEN_WHILE_CONNECTED))
            continue;
        const struct session_handle *h = handle_of(m, s->client, s->plan);
        uint16_t call = h->number == s->number && h->keeps && s->timer != NONE32
                            ? beat_new(m, m->p->clients[s->client].keeper, h, service)
                            : NONE16;
        if (call == NONE16)
            continue;
        call_bounce(m, call);
        call_abandon(m, call);
    }
}

void sessions_crashed(struct m *m, uint16_t service, enum losing losing)
{
    for (uint32_t i = 0; i < slots_of(m, service); i++) {
        struct session *s = &sessions_of(m, service)[i];
        s->timer = NONE32;
        if (s->number != 0 && plan_of(m, s)->ttl > 0 && losing == LOSING_EVERYTHING)
            end(m, s, SESSION_CRASH);
    }
}

void sessions_restarted(struct m *m, uint16_t service)
{
    for (uint32_t i = 0; i < slots_of(m, service); i++)
        if (sessions_of(m, service)[i].number != 0 && plan_of(m, &sessions_of(m, service)[i])->ttl > 0)
            restart_ttl(m, &sessions_of(m, service)[i]);
    sessions_drop_rows(m, service);
}

void sessions_drop_rows(struct m *m, uint16_t service)
{
    if (m->p->n_opens > 0)
        drop_rows(m, service_name(m, service));
}

void sessions_data(const struct copy *c)
{
    const struct table_plan *t = table_of(c->to, c->service).plan;
    for (uint32_t i = 0; i < slots_of(c->to, c->service); i++) {
        struct session *to = &sessions_of(c->to, c->service)[i];
        const struct session *from = &sessions_of(c->from, c->service)[i];
        if (c->restores && to->number != 0 && to->number != from->number)
            end(c->to, to, SESSION_RESTORE);
        *to = plan_of(c->to, from)->ttl > 0 ? *from : (struct session){0};
        to->timer = NONE32;
    }
    for (uint32_t i = 0; c->to->p->n_opens > 0 && i < t->rows; i++)
        c->to->row_sessions[t->first_row + i] = c->from->row_sessions[t->first_row + i];
}

void sessions_digest(const struct m *m, struct hasher *h)
{
    hash_word(h, *m->last_session);
    for (uint32_t i = 0; i < n_sessions(m->p); i++) {
        const struct session *s = &m->sessions[i];
        if (s->number == 0)
            continue;
        hash_word(h, (uint64_t)i << 33 | (uint64_t)s->fading << 32 | s->number);
        hash_word(h, (uint64_t)s->plan << 32 | (uint64_t)s->start << 16 | s->client);
    }
    for (uint32_t row = 0; row < m->p->n_rows; row++)
        if (m->row_sessions[row] != 0)
            hash_word(h, (uint64_t)row << 32 | m->row_sessions[row]);
}
