/* SPDX-License-Identifier: MIT
 *
 * table.c - rows and columns of one's own, changed by statements: the lock or queue that most people have.
 *
 *     update -> sync -> find a row that the WHERE takes, change it, answer: all in one event (atomic-check)
 *     without atomic-check:  update -> find -> sync -> change that row, whatever became of it in between
 *
 *  1. A statement is atomic: its expressions see the row as it was before, its clock is this server's wall clock, and
 *     what it took from the client is what the client had when it was sent.
 *  2. What a statement did to the grant of a row is read from the row before and after it, by the five rules of
 *     the reference ("Tables"), and said in the words of the built-in services, so that every invariant applies.
 *  3. The holder of a row is the process of the last grant. row_holder.c says who gets a grant, and who speaks for it.
 *  4. No row changed is `refused`, and nothing else: the table does not know why.
 *
 * Known weakness: nothing here is safe by itself. The WHERE clause is the protocol.
 *
 * Sources: conditional updates, SKIP LOCKED and RETURNING as PostgreSQL and SQLite have them.
 */
#include "model/tables/session.h"
#include "model/tables/table_part.h"
#include "model/tables/transaction.h"
#include "model/world/call.h"
#include "model/world/gate_note.h"

static void read_value(struct table *t, uint16_t call)
{
    struct call *k = &t->m->calls[call];
    struct value f[V_ANSWERS_FIELDS] = {[ANSWERS_START] = value_int(k->start)};
    if (!table_value(t, call, &f[ANSWERS_VALUE]))
        return;
    data_record(t->m, t->process, t->plan->name, V_ANSWERS, client_name(t->m, k->client), f, V_ANSWERS_FIELDS, k->line);
    k->reply[REPLY_VALUE] = f[ANSWERS_VALUE].v;
    k->reply[REPLY_TAG] = (int64_t)f[ANSWERS_VALUE].tag;
    call_answer(t->m, call, ANS_VALUE);
}

void table_read(struct table *t, uint16_t call)
{
    struct call *k = &t->m->calls[call];
    uint32_t row;
    if (statement_of(t, k)->waits && watch_holds_back(t, call))
        return;
    if (statement_of(t, k)->value != NONE32) {
        read_value(t, call);
        return;
    }
    if (table_check(t, call, &row))
        table_answer_row(t, call, row);
}

void table_answer_row(struct table *t, uint16_t call, uint32_t row)
{
    const struct call *k = &t->m->calls[call];
    struct value f[V_ANSWERS_FIELDS] = {[ANSWERS_KEY] = row_name(t, row), [ANSWERS_START] = value_int(k->start)};
    data_record(t->m, t->process, t->plan->name, V_ANSWERS, client_name(t->m, k->client), f, V_ANSWERS_FIELDS, k->line);
    table_carry_back(t, row, call);
    call_answer(t->m, call, ANS_VALUE);
}

/* --- requests ----------------------------------------------------------------------------------------------- */

void upsert_choose(const struct table *t, uint16_t call, enum request kind)
{
    struct call *k = &t->m->calls[call];
    ASSERT(kind == REQ_INSERT || kind == REQ_UPDATE);
    if (!statement_of(t, k)->upsert || k->kind == kind || k->flags & CALL_CHECKED)
        return;
    k->kind = (uint8_t)kind;
    k->arg[ARG_INSTR] += kind == REQ_INSERT ? 1 : -1;
}

static void upsert_look(const struct table *t, uint16_t call)
{
    uint16_t row = t->m->calls[call].reg;
    upsert_choose(t, call, row != NONE16 && t->m->rows[row].exists ? REQ_UPDATE : REQ_INSERT);
}

bool table_check(struct table *t, uint16_t call, uint32_t *row)
{
    struct call *k = &t->m->calls[call];
    uint32_t found = 0;
    bool admitted = false;
    if (k->kind == REQ_INSERT ? !table_takes(t, call, k->reg, &admitted) : !table_find(t, call, &found))
        return false;
    if (admitted)
        found = k->reg + 1u;
    if (found == 0) {
        table_refuse(t, call);
        return false;
    }
    *row = found - 1;
    return true;
}

/* `update first` is a claim: without atomic-claim it looks a row up, and takes that one a sync later. */
static bool is_claim(const struct table *t, const struct call *k)
{
    return k->kind == REQ_UPDATE && k->reg == NONE16 && t->plan->kind == TABLE_QUEUE;
}

static bool looks_first(const struct table *t, const struct call *k)
{
    if (k->kind == REQ_INSERT && k->reg == NONE16) /* `[next]` has no row yet */
        return false;
    if (statement_of(t, k)->all)
        return false;
    return !gate_acts(t->m, GATE_ATOMIC_CHECK) || (is_claim(t, k) && !gate_acts(t->m, GATE_ATOMIC_CLAIM));
}

/* --- what the gates would have found, for the notes ------------------------------------------------------ */

static void note_row(struct table *t, uint16_t call)
{
    const struct call *k = &t->m->calls[call];
    uint32_t found = t->m->early[call].found;
    enum model_failure failure;
    bool still;
    if (!t->m->asides || found == 0 || !table_would_take(t, call, found - 1, &still, &failure))
        return;
    still = still && k->kind == t->m->early[call].good;
    bool claim = is_claim(t, k);
    gate_note(t->m, claim ? GATE_ATOMIC_CLAIM : GATE_ATOMIC_CHECK, by_call(k),
              conjunct_bit(claim ? C_STILL_FREE : C_CHECK_ROW, !still));
}

static void table_arrived(struct m *m, uint16_t call, bool sync)
{
    struct call *k = &m->calls[call];
    struct table t = table_of(m, k->service);
    connections_used(m, k);
    if (m->p->has_statement_sessions && session_rejects(m, k)) {
        call_bounce(m, call);
        return;
    }
    if (call_is_about(k, ABOUT_SESSION)) {
        if (session_arrives(m, call))
            call_serve_later(m, call, sync);
        return;
    }
    if (m->p->n_transactions > 0 && transaction_arrived(m, call))
        return;
    if (RARELY(statement_of(&t, k)->script)) {
        call_serve_later(m, call, sync);
        return;
    }
    upsert_look(&t, call);
    if (m->asides)
        m->early[call] = (struct early){.found = table_early_row(&t, call), .good = k->kind};
    if (k->kind != REQ_GET && looks_first(&t, k)) {
        uint32_t row;
        if (!table_check(&t, call, &row))
            return;
        k->flags |= CALL_CHECKED;
        k->arg[ARG_FOUND] = row;
        for (uint16_t i = 0; i < t.plan->columns; i++)
            carried_looks(m, call)[i].v = m->cells[first_cell(&t, row) + i].version + 1;
    }
    call_serve_later(m, call, sync);
}

void table_run(struct table *t, uint16_t call)
{
    const struct call *k = &t->m->calls[call];
    uint32_t row = (uint32_t)k->arg[ARG_FOUND];
    bool checked = k->flags & CALL_CHECKED;
    upsert_choose(t, call, REQ_INSERT); /* the new row draws its number even if it is not needed */
    if (!table_take_number(t, call))
        return;
    upsert_look(t, call);
    if (!table_take_number(t, call))
        return;
    if (!(k->flags & CALL_LOGGED)) /* no gate takes a script apart */
        note_row(t, call);
    if (k->kind == REQ_GET)
        table_read(t, call);
    else if (k->kind == REQ_INSERT ? session_is_gone(t->m, call) : checked && !t->m->rows[row].exists)
        table_refuse(t, call);
    else if (checked || table_check(t, call, &row))
        table_apply(t, call, row);
}

static void table_serve(struct m *m, uint16_t call)
{
    const struct call *k = &m->calls[call];
    struct table t = table_of(m, k->service);
    if (m->p->has_statement_sessions && session_carrying(m, k) != NULL)
        connections_used(m, k);
    if (RARELY(t.plan->expiry != 0) && call_is_about(k, ABOUT_ROW) && k->kind != REQ_GET &&
        !step_is_script(m->p, instr_of(&t, k)))
        expiry_forget(&t, false);
    if (call_is_about(k, ABOUT_SESSION))
        session_serve(m, call);
    else if (RARELY(step_is_script(m->p, instr_of(&t, k))))
        script_serve(m, call);
    else if (m->p->n_transactions == 0 || !transaction_serve(&t, call))
        table_run(&t, call);
}

static void table_timer(struct m *m, uint32_t slot, const struct timer *t)
{
    switch (t->kind) {
    case T_WATCH: watch_timer(m, slot, t); break;
    case T_WATCH_DEADLOCK:
    case T_WATCH_LOCK_WAIT: watch_blocked_timer(m, slot, t); break;
    case T_STEPPED_BACK: break;
    case T_EXPIRE: expiry_timer(m, t); break;
    case T_IDLE: transaction_idle(m, t); break;
    case T_CONNECTION: connection_timer(m, t); break;
    case T_SESSION: session_expires(m, t); break;
    default: ASSERT(t->kind == T_DEADLOCK || t->kind == T_LOCK_WAIT); row_line_timer(m, t);
    }
}

static void table_restarted(struct m *m, uint16_t service)
{
    sessions_restarted(m, service);
    if (m->p->watched)
        tables_changed(m);
}

const struct service table_service = {
    .arrived = table_arrived,
    .serve = table_serve,
    .duplicated = table_duplicated,
    .crashed = table_crashed,
    .data = table_data,
    .timer = table_timer,
    .restarted = table_restarted,
    .lapsed = table_lapsed,
};
