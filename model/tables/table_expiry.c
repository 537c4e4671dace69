/* SPDX-License-Identifier: MIT
 *
 * table_expiry.c - `expire at COLUMN`: a table deletes a row when its wall clock reaches the time in that column.
 *
 *  1. A table has one timer, for its earliest row. It is set anew after each event that may have changed a row.
 *  2. On a plain server the timer fires also during a pause or a crash. Redis looks at the time on each access, so no
 *     client could tell the difference, and no request that the pause has held meets an expired row.
 *  3. Of replicas only the running primary deletes, and it logs that as any other change.
 *  4. A locked row stays until it is free: the change that is under way may give it a later time.
 *  5. A run goes on until its rows have expired, but its result has to show what they held. So a plan with roles keeps
 *     a copy of each row that has expired since the last write to its table. That write drops the copies, and marks the
 *     table as *forgetful*: it may lack so many rows for no other reason than time. No step reads any of this.
 *
 * Source: Redis, "EXPIRE", on how keys expire and how that is replicated.
 */
#include "model/queries/query.h"
#include "model/tables/session.h"
#include "model/tables/table_part.h"
#include "model/tables/transaction.h"

static bool is_locked(const struct m *m, uint32_t row)
{
    for (const struct transaction *x = m->transactions; x < m->transactions + m->p->n_transactions; x++)
        if (x->locks & row_bit(row))
            return true;
    return m->turn != NULL && m->turn->locked & row_bit(row);
}

static ns expiry_of(const struct table *t, uint32_t row)
{
    struct value at = column_before(t, row, (uint16_t)(t->plan->expiry - 1));
    if (at.tag != TAG_NS || at.v > NS_MAX || is_locked(t->m, row))
        return NS_NEVER;
    return at.v < -NS_MAX ? -NS_MAX : at.v;
}

static void set_timer(const struct table *t, ns at)
{
    uint32_t *kept = &t->m->expiry_timers[t->service];
    if (*kept != 0)
        timer_cancel(t->m->s, *kept - 1);
    *kept = 0;
    if (at == NS_NEVER)
        return;
    uint8_t flags = set_of_service(t->m->p, t->service) == NONE16 ? TIMER_KEEPS | TIMER_OBSERVER : TIMER_KEEPS;
    *kept = 1 +
            timer_set(t->m->s,
                      &(struct timer){
                          .thread = t->thread, .clock = CLOCK_WALL, .flags = flags, .kind = T_EXPIRE, .deadline = at});
}

void expiry_begin(struct m *m, uint16_t service)
{
    struct table t = table_of(m, service);
    if (t.plan->expiry != 0)
        set_timer(&t, server_wall(&t));
}

void expiry_update(const struct table *t)
{
    bool serves = t->m->turn == NULL || (!is_on_standby(t->m) && sim_process_up(t->m->s, t->process));
    ns first = NS_NEVER;
    for (uint32_t row = t->plan->first_row; serves && row < (uint32_t)t->plan->first_row + t->plan->rows; row++)
        first = time_earlier(t->m->s, expiry_of(t, row), first);
    set_timer(t, first);
}

static bool keeps_expired_rows(const struct table *t)
{
    return t->m->p->roles != NULL && table_keeps_expired_rows(t->m->p, t->plan);
}

static void keep_expired_row(const struct table *t, uint32_t row)
{
    struct m *m = t->m;
    m->expired_keys[row] = query_row_key(m->s, row);
    memcpy(&m->expired_cells[first_cell(t, row)], &m->cells[first_cell(t, row)], t->plan->columns * sizeof *m->cells);
}

void expiry_forget(const struct table *t, bool loses_rows)
{
    struct m *m = t->m;
    if (!keeps_expired_rows(t))
        return;
    uint32_t lost = loses_rows ? t->plan->rows : 0;
    for (uint32_t row = t->plan->first_row; row < (uint32_t)t->plan->first_row + t->plan->rows; row++) {
        if (m->expired_keys[row].tag == TAG_NONE)
            continue;
        lost++;
        m->expired_keys[row] = (struct value){0};
        memset(&m->expired_cells[first_cell(t, row)], 0, t->plan->columns * sizeof *m->cells);
    }
    m->forgotten->tables |= (uint64_t)(lost > 0) << t->table;
    for (; lost > 0 && m->forgotten->rows < t->plan->rows; lost--)
        m->forgotten->rows++;
}

struct value query_expired_key(struct sim *s, uint32_t row) { return m_of(s)->expired_keys[row]; }

struct value query_expired_cell(struct sim *s, uint32_t cell)
{
    return (struct value){m_of(s)->expired_cells[cell].v, m_of(s)->expired_cells[cell].tag};
}

struct forgotten query_forgotten(struct sim *s) { return *m_of(s)->forgotten; }

void expiry_timer(struct m *m, const struct timer *timer)
{
    struct table t = table_of(m, m->p->actor_of[timer->thread].service);
    m->expiry_timers[t.service] = 0;
    for (uint32_t row = t.plan->first_row; !is_on_standby(m) && row < (uint32_t)t.plan->first_row + t.plan->rows;
         row++) {
        if (time_before(m->s, server_wall(&t), expiry_of(&t, row)))
            continue;
        const struct row_state *r = &m->rows[row];
        bool has_lapsed = r->held && r->lapse_timer == NONE32 && !time_before(m->s, server_wall(&t), r->promised);
        m->state->counted++; /* a search must not take this round of a loop for an idle one */
        if (keeps_expired_rows(&t))
            keep_expired_row(&t, row);
        table_drop_row(&t, row, t.plan->name, has_lapsed);
    }
}
