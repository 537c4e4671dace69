/* SPDX-License-Identifier: MIT
 *
 * table_data.c - the rows of a table at the start, after a crash and after a restore.
 *
 * A table `in memory` is saved only with durable-grant. Without it, a crash puts back the rows that the file lists: a
 * listed job is ready again, and one that was enqueued is lost. So does a crash `losing memory`, unless the case
 * names that safeguard.
 */
#include "model/plan/within.h"
#include "model/tables/session.h"
#include "model/tables/table_part.h"
#include "model/tables/transaction.h"
#include "model/world/call.h"
#include "model/world/gate_note.h"

void rows_ready(struct m *m)
{
    for (uint32_t i = 0; i < m->p->n_rows; i++) {
        m->rows[i].exists = (uint8_t)m->p->rows[i].listed;
        m->rows[i].holder = NONE16;
        m->rows[i].lapse_timer = m->rows[i].lost_timer = NONE32;
    }
    for (uint32_t i = 0; i < m->p->n_cells; i++) {
        m->cells[i].v = m->p->cells[i].v;
        m->cells[i].tag = m->p->cells[i].tag;
    }
}

struct value row_grant(const struct m *m, uint32_t row)
{
    bool has = m->p->tables[m->p->rows[row].table].token != NONE16;
    return has ? (struct value){m->rows[row].token, m->rows[row].timed ? TAG_NS : TAG_INT} : value_none();
}

static bool is_as_listed(const struct table *t)
{
    const struct m *m = t->m;
    for (uint32_t row = t->plan->first_row; row < (uint32_t)t->plan->first_row + t->plan->rows; row++) {
        if (m->rows[row].exists != m->p->rows[row].listed)
            return false;
        for (uint32_t i = first_cell(t, row); m->rows[row].exists && i < first_cell(t, row) + t->plan->columns; i++)
            if (m->cells[i].version != 0)
                return false;
    }
    return true;
}

/* Without durable-grant, the disk has only the initial rows. The rules see this as the restore of a backup from time
 * 0. */
static void lose_memory(const struct table *t, enum losing losing)
{
    struct m *m = t->m;
    bool is_forced = losing == LOSING_MEMORY && table_is_saved_by_default(m->p, t->plan);
    if (!is_forced)
        gate_note(m, GATE_DURABLE_GRANT, by_service(t->service, NONE16), conjunct_bit(C_ON_DISK, !is_as_listed(t)));
    if (gate_acts_for(m, GATE_DURABLE_GRANT, (uint32_t)t->plan->lacks) && !is_forced)
        return;
    const struct m start = m_layout(m->s, m->p, sim_model_start(m->s), NULL);
    table_data(&(struct copy){.to = m, .from = &start, .service = t->service, .restores = 1});
    call_forget_served(m, t->service, true);
}

/* A statement without a time limit finds its connection closed when it is sent again. */
void table_close_connections(struct m *m, uint16_t service)
{
    for (uint16_t client = 0; client < m->p->n_clients; client++) {
        uint16_t call = m->clients[client].call;
        if (call == NONE16 || m->calls[call].service != service ||
            m->p->code[m->clients[client].pc].within != WITHIN_FOREVER)
            continue;
        m->calls[call].answer = ANS_REFUSED;
        m->calls[call].reply[REPLY_ERROR] = ERR_UNREACHABLE;
    }
}

/* What was committed is on disk and survives, but for `losing everything` and `in memory`. */
void table_crashed(struct m *m, uint16_t service, enum losing losing)
{
    struct table t = table_of(m, service);
    call_forget_served(m, service, losing == LOSING_EVERYTHING);
    watches_crashed(m, service);
    transactions_crashed(m, service);
    sessions_crashed(m, service, losing);
    if (losing == LOSING_EVERYTHING) {
        m->numbers[t.table] = 0;
        expiry_forget(&t, true);
    } else if (t.plan->in_memory) {
        lose_memory(&t, losing);
    }
    table_close_connections(m, service);
    for (uint32_t i = 0; i < t.plan->rows && losing == LOSING_EVERYTHING; i++) {
        uint32_t row = t.plan->first_row + i;
        /* a promised lease still gets its `lapses` */
        m->rows[row].exists = m->rows[row].held = m->rows[row].granted = 0;
        table_clear_cells(&t, row);
    }
}

struct lapse table_lapsed(struct m *m, uint16_t service, int64_t subject)
{
    uint32_t i = (uint32_t)subject % m->p->n_rows;
    struct row_state *row = &m->rows[i];
    struct value of = value_name(m->p->rows[i].name);
    ASSERT(m->p->rows[i].table == m->p->services[service].table);
    if (subject >= m->p->n_rows) /* see watch_lost_lease() */
        return (struct lapse){&row->lost_timer, row->lost_holder, {row->lost_token, row->lost_tag}, value_none(), of};
    return (struct lapse){&row->lapse_timer, row->holder, row_grant(m, i), value_none(), of};
}

/* The lease was promised, so it lapses under its own holder's name, whoever has the row after the restore. */
static void watch_lost_lease(struct m *m, uint16_t service, uint32_t row)
{
    struct row_state *r = &m->rows[row];
    ASSERT(r->holder != NONE16);
    r->lost_holder = r->holder;
    r->lost_token = row_grant(m, row).v;
    r->lost_tag = (uint16_t)row_grant(m, row).tag;
    timer_stop(m, &r->lapse_timer);
    set_lapse(m, service, &r->lost_timer, m->p->n_rows + row, CLOCK_WALL,
              r->promised < -NS_MAX ? -NS_MAX : r->promised);
}

static struct datum row_datum(const struct m *m, uint32_t row)
{
    const struct row_state *r = &m->rows[row];
    struct datum d = datum_of_grant(m, r->held ? r->holder : NONE16, row_token(m, row));
    d.start = value_int(r->holder_start);
    return d;
}

static void copy_row(const struct copy *c, uint32_t row)
{
    struct row_state *to = &c->to->rows[row];
    const struct row_state *from = &c->from->rows[row];
    copy_note(c, c->to->p->rows[row].name, row_datum(c->to, row), row_datum(c->from, row),
              to->exists != from->exists || !time_same(c->from->s, to->promised, from->promised));
    if (to->lapse_timer != NONE32 && (to->holder != from->holder || to->token != from->token || !from->held))
        watch_lost_lease(c->to, c->service, row);
    to->token = from->token;
    to->promised = from->promised;
    to->holder = from->holder;
    to->holder_start = from->holder_start;
    to->exists = from->exists;
    to->granted = from->granted;
    to->held = from->held && !is_locked_queue(&c->to->p->tables[c->to->p->rows[row].table]); /* no backup has locks */
    to->timed = from->timed;
    to->token_reused = from->token_reused;
}

static struct datum cell_datum(const struct cell_state *cell)
{
    return (struct datum){.value = {cell->v, cell->tag}, .version = value_int(cell->version)};
}

void table_data(const struct copy *c)
{
    struct table t = table_of(c->to, c->service);
    if (t.m->turn == NULL) /* a replica has its sessions from the log */
        sessions_data(c);
    if (c->restores)
        expiry_forget(&t, true);
    c->to->numbers[t.table] = c->from->numbers[t.table];
    for (uint32_t row = t.plan->first_row; row < (uint32_t)t.plan->first_row + t.plan->rows; row++) {
        copy_row(c, row);
        for (uint32_t i = first_cell(&t, row); i < first_cell(&t, row) + t.plan->columns; i++) {
            copy_note(c, t.m->p->cells[i].name, cell_datum(&c->to->cells[i]), cell_datum(&c->from->cells[i]), false);
            c->to->cells[i] = c->from->cells[i];
        }
    }
}
