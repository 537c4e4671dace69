/* SPDX-License-Identifier: MIT
 *
 * apply.c - runs the ordinary code of a store or table on a replica, and turns its changes into log entries.
 *
 * turn_begin() saves a copy of the replica's data. The store or table then changes the data in place, as on any server,
 * while its records and its answer are buffered. turn_end() compares the data with the copy, and on a primary logs the
 * difference. replica_part.h defines the terms.
 *
 *  1. Clients must not see an unconfirmed write. So the changed rows and keys get their old values back until the entry
 *     is confirmed. With `reads early` they keep the new values.
 *  2. A request that would change or lock such a row or key is *parked*: it waits until the entry is shown.
 *  3. Fence marks, the counters of `next` and sessions are never set back: a later write must not slip in below them.
 */
#include "model/replicas/replica_part.h"
#include "model/tables/table.h"
#include "model/tables/transaction.h"
#include "model/world/call.h"

#include <string.h>

static bool keeps_locked(const struct replica *r, const struct item *x)
{
    return x->kind == ITEM_ENTRY && x->owner == r->index && x->waits;
}

void turn_open(struct replica *r)
{
    r->turn.first_held = r->m->replicas.n_held;
    r->turn.call = NONE16;
    r->turn.answer = ANS_NONE;
}

void turn_begin(struct replica *r)
{
    turn_open(r);
    r->turn.locked = 0;
    FOR_ITEMS(r->m, x)
    r->turn.locked |= keeps_locked(r, x) ? x->rows : 0;
    r->turn.local = rows_unlogged(r->view);
    memcpy(r->m->replicas.before, r->view->rows, r->m->replicas.data_bytes);
}

void turn_drop(struct replica *r) { r->m->replicas.n_held = r->turn.first_held; }

void turn_flush(struct replica *r)
{
    for (uint32_t i = r->turn.first_held; i < r->m->replicas.n_held; i++)
        hear_record(r, &r->m->replicas.held[i], sim_now(r->m->s));
    turn_drop(r);
}

/* --- before a request is served ----------------------------------------------------------------------- */

static bool needs_primary(struct replica *r, uint16_t call)
{
    const struct call *k = &r->m->calls[call];
    return call_is_about(k, ABOUT_REGISTER) ? k->kind != REQ_READ : table_needs_primary(r->view, call);
}

static bool changes_data(struct replica *r, uint16_t call)
{
    return r->m->calls[call].kind != REQ_GET && r->m->calls[call].kind != REQ_BEAT && needs_primary(r, call);
}

/* A standby refuses what needs a primary, and checked reads unless the client chose that replica. A primary refuses a
 * change if fewer standbys than `needs` are in contact. It tests this only on arrival, so that a commit that has begun
 * is not refused. */
bool request_is_refused(struct replica *r, uint16_t call, bool arrives)
{
    struct call *k = &r->m->calls[call];
    if (k->kind == REQ_PING)
        return false;
    bool reads = k->kind == REQ_READ || k->kind == REQ_GET;
    if (r->state->primary ? !arrives || enough_in_contact(r) || !changes_data(r, call)
                          : !needs_primary(r, call) && !(reads && r->set->reads == READS_CHECKED && !k->named))
        return false;
    struct value f[V_REFUSES_FIELDS] = {[REFUSES_VALUE] = value_name(r->m->p->error_name[ERR_READ_ONLY])};
    turn_record(r->view, service_name(r->m, k->service), V_REFUSES, client_name(r->m, k->client), f, V_REFUSES_FIELDS,
                k->line);
    k->reply[REPLY_ERROR] = ERR_READ_ONLY;
    call_answer(r->m, call, ANS_REFUSED);
    return true;
}

static const struct item *locker_of(const struct replica *r, uint64_t rows, uint16_t reg)
{
    FOR_ITEMS(r->m, x)
    if (keeps_locked(r, x) && (x->rows & rows || (reg != NONE16 && x->reg == reg)))
        return x;
    return NULL;
}

/* Parks a call that needs a row or key with a pending write, or refuses it under `nowait`. Returns false if the call
 * can be served now. */
static bool park(struct replica *r, uint16_t call)
{
    struct m *m = r->m;
    struct call *k = &m->calls[call];
    uint64_t rows = table_rows_wanted(r->view, call, r->turn.locked);
    uint16_t reg = request_table[k->kind].writes ? k->reg : NONE16;
    const struct item *locker = locker_of(r, rows, reg);
    if (locker == NULL)
        return false;
    if (rows != 0 && instr_locked_mode(call_step(m, call)) == LOCKED_NOWAIT) {
        transaction_conflict(r->view, call, UNDO_NOWAIT);
        return true;
    }
    struct value f[V_BLOCKS_FIELDS] = {
        [BLOCKS_OF] = value_name(rows != 0 ? m->p->rows[lowest_bit(rows & locker->rows)].name
                                           : m->p->registers[reg].name),
        [BLOCKS_BEHIND] = value_name(locker->client == NONE16 ? NONE16 : client_name(m, locker->client))};
    turn_record(r->view, service_name(m, k->service), V_BLOCKS, client_name(m, k->client), f, V_BLOCKS_FIELDS, k->line);
    struct item *x = log_add(r, ITEM_PARKED, 0, k->line);
    if (x == NULL)
        return true;
    x->rows = rows;
    x->reg = reg;
    x->call = call;
    x->waits = 1;
    k->serving++;
    return true;
}

bool turn_admits(struct m *view, uint16_t call)
{
    struct replica *r = replica_of(view, view->turn->replica);
    const struct call *k = &view->calls[call];
    r->turn.call = call;
    if (request_is_refused(r, call, false) || park(r, call))
        return false;
    return !changes_data(r, call) ||
           (call_is_about(k, ABOUT_ROW) && step_joins_transaction(view->p, call_step(view, call))) ||
           sim_before(view->s, view->p->services[k->service].thread, r->name, V_LOGS, client_name(view, k->client));
}

/* --- after a request is served --------------------------------------------------------------------- */

/* Whether no-lost-ack covers this write. It covers a job's insert, and what the scenario's own steps (not those of a
 * protocol) write to stores and plain tables. */
static bool is_judged(const struct replica *r, const struct m *before, uint64_t rows, uint16_t reg)
{
    const struct model_plan *p = r->m->p;
    if (r->turn.answer != ANS_OK || call_is_about(&r->m->calls[r->turn.call], ABOUT_SESSION))
        return false;
    bool own = !is_inner_line(p, r->m->calls[r->turn.call].line), judged = reg != NONE16 && own;
    own = rows != 0 && own && call_step(r->m, r->turn.call)->origin == 0;
    for (; rows != 0; rows &= rows - 1) {
        uint32_t row = lowest_bit(rows), kind = p->tables[p->rows[row].table].kind;
        judged |= kind == TABLE_PLAIN ? own
                                      : kind == TABLE_QUEUE && r->view->rows[row].exists && !before->rows[row].exists;
    }
    return judged;
}

static void hold_answer(struct replica *r, struct item *x)
{
    x->client = r->turn.answer == ANS_NONE ? NONE16 : r->m->calls[r->turn.call].client;
    x->call = r->turn.answer == ANS_NONE ? NONE16 : r->turn.call;
    x->answer = r->turn.answer;
    if (x->call != NONE16)
        r->m->calls[x->call].serving++;
    r->turn.answer = ANS_NONE;
    item_waits(r, x);
}

/* Moves the turn's changes and buffered records into the entry. Row locks are not replicated, so the entry shows the
 * jobs of `as queue locked` as not held. */
static void fill_entry(struct replica *r, struct item *entry, uint64_t rows, uint16_t reg)
{
    struct m *m = r->m, *data = entry_view(m, entry);
    uint64_t hidden = r->turn.local | rows_unlogged(r->view) | (r->turn.locked & ~rows);
    data_copy(data, r->view, m->p->replicas[r->index].set, ~hidden, reg);
    for (uint32_t row = 0; row < m->p->n_rows; row++)
        data->rows[row].held &= !is_locked_queue(&m->p->tables[m->p->rows[row].table]);
    memcpy(entry_records(m, entry), &m->replicas.held[r->turn.first_held], entry->n_records * sizeof(struct record));
    turn_drop(r);
    entry->of = rows != 0 ? m->p->rows[lowest_bit(rows)].name : reg != NONE16 ? m->p->registers[reg].name : NONE16;
}

static void set_back(struct replica *r, struct item *entry, const struct m *before, uint64_t rows, uint16_t reg)
{
    entry->rows = rows;
    entry->reg = reg;
    rows_copy(r->view, before, rows);
    for (; rows != 0 && r->m->p->n_opens > 0; rows &= rows - 1)
        r->view->row_sessions[lowest_bit(rows)] = 0; /* or the end of its session would delete it a second time */
    if (reg != NONE16)
        r->view->registers[reg] = before->registers[reg];
}

static void log_changes(struct replica *r, const struct m *before, uint64_t rows, uint16_t reg)
{
    struct m *m = r->m;
    uint32_t line = r->turn.answer == ANS_NONE ? 0 : m->calls[r->turn.call].line;
    struct item *entry = entry_add(r, m->replicas.n_held - r->turn.first_held, line);
    if (entry == NULL) {
        turn_drop(r);
        return;
    }
    fill_entry(r, entry, rows, reg);
    entry->judged = is_judged(r, before, rows, reg);
    if (r->set->reads != READS_EARLY)
        set_back(r, entry, before, rows, reg);
    hold_answer(r, entry);
    struct value f[V_LOGS_FIELDS] = {[LOGS_POSITION] = value_int(entry->at.position),
                                     [LOGS_BRANCH] = value_int(entry->at.branch),
                                     [LOGS_OF] = value_name(entry->of)};
    replica_tell(r, V_LOGS, entry->client == NONE16 ? NONE16 : client_name(m, entry->client), f, line);
    ship_later(r, entry);
}

static bool marks_changed(const struct m *a, const struct m *b)
{
    const uint8_t *end = (const uint8_t *)a->rows + a->replicas.data_bytes;
    return memcmp(a->marks, b->marks, (size_t)(end - (const uint8_t *)a->marks)) != 0;
}

/* Whether the answer has to wait for a check, under `reads checked`. A step that only concerns the connection or
 * unlogged rows does not rely on the replica being the primary. */
static bool has_to_be_checked(struct replica *r)
{
    const struct call *k = &r->m->calls[r->turn.call];
    bool tells = r->turn.answer != ANS_OK || k->kind == REQ_BEAT || k->kind == REQ_FENCE;
    return r->set->reads == READS_CHECKED && r->state->primary && tells && standbys_needed(r) > 0;
}

static void answer(struct replica *r)
{
    if (r->turn.answer == ANS_NONE)
        return;
    if (!has_to_be_checked(r)) {
        call_answer(r->m, r->turn.call, (enum answer)r->turn.answer);
        return;
    }
    struct item *check = log_add(r, ITEM_CHECK, 0, r->m->calls[r->turn.call].line);
    if (check == NULL)
        return;
    hold_answer(r, check);
    check_send(r, check);
}

void turn_end(struct replica *r)
{
    struct m *m = r->m;
    if (sim_interrupted(m->s) && sim_in_handler(m->s)) {
        turn_flush(r);
        return;
    }
    const struct m *before = before_turn(m);
    uint64_t logged = rows_of_set(m, m->p->replicas[r->index].set) & ~(r->turn.local | rows_unlogged(r->view));
    uint64_t rows = rows_changed(r->view, before, logged);
    uint16_t reg = register_changed(r->view, before);
    if (!r->state->primary && r->turn.local != rows_unlogged(r->view))
        entry_show(r, r->state->shown); /* an unlogged local row may have hidden a replicated row */
    else if (r->state->primary && (rows != 0 || reg != NONE16 || marks_changed(r->view, before) ||
                                   sessions_differ(r, item_in(m, r->state->head))))
        log_changes(r, before, rows, reg);
    if (m->p->watched)
        tables_changed(r->view);
    turn_flush(r);
    answer(r);
}

void rows_look(struct replica *r)
{
    uint16_t home = r->m->p->servers[r->m->p->replicas[r->index].server].service;
    if (home == NONE16 || (r->m->p->n_opens == 0 && !r->m->p->watched))
        return;
    turn_begin(r);
    if (r->state->primary)
        sessions_drop_rows(r->view, home);
    turn_end(r);
}
