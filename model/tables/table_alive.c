/* SPDX-License-Identifier: MIT
 *
 * table_alive.c - `alive`: a grant that lasts while a condition is true, such as a heartbeat in another table.
 *
 * The moment at which the condition will turn false is the end of the lease. Whatever moves that moment extends the
 * lease in the holder's name, so the rules judge it like any other lease.
 */
#include "model/queries/expr.h"
#include "model/tables/table_part.h"

static struct value end_after(const struct table *t, ns left)
{
    ASSERT(left >= 0);
    return left == NS_NEVER ? value_none() : value_ns(server_wall(t) + left);
}

struct value alive_until(const struct table *t, uint16_t call)
{
    return end_after(t, time_until(t->m, (struct expr_scope){.call = call, .after = 1}, t->plan->alive, false));
}

static void move_end(struct table *t, uint32_t row, ns left)
{
    struct m *m = t->m;
    const struct row_state *r = &m->rows[row];
    ASSERT(r->held && r->holder != NONE16);
    struct value f[V_EXTENDS_FIELDS] = {[EXTENDS_TOKEN] = row_token(m, row),
                                        [EXTENDS_START] = value_int(r->holder_start),
                                        [EXTENDS_BY_START] = value_int(r->holder_start),
                                        [EXTENDS_TTL] = left == NS_NEVER ? value_none() : value_ns(left),
                                        [EXTENDS_BY_TOKEN] = row_token(m, row),
                                        [EXTENDS_OF] = row_name(t, row)};
    data_record(m, t->process, t->plan->name, V_EXTENDS, client_node(m, r->holder), f, V_EXTENDS_FIELDS, 0);
    table_set_lease(t, row, end_after(t, left));
}

/* The same commit may give the row to another, so the rules cannot wait for a timer. */
static void end_now(struct table *t, uint32_t row)
{
    struct m *m = t->m;
    struct row_state *r = &m->rows[row];
    ASSERT(r->held && r->holder != NONE16);
    struct value lapse[V_LAPSES_FIELDS] = {[LAPSES_TOKEN] = row_grant(m, row), [LAPSES_OF] = row_name(t, row)};
    struct value f[V_EXPIRES_FIELDS] = {[EXPIRES_TOKEN] = row_token(m, row),
                                        [EXPIRES_START] = value_int(r->holder_start),
                                        [EXPIRES_OF] = row_name(t, row)};
    r->promised = server_wall(t);
    timer_stop(m, &r->lapse_timer);
    data_record(m, t->process, t->plan->name, V_LAPSES, client_node(m, r->holder), lapse, V_LAPSES_FIELDS, 0);
    data_record(m, t->process, t->plan->name, V_EXPIRES, client_node(m, r->holder), f, V_EXPIRES_FIELDS, 0);
    row_aside(m, V_CUTS_SHORT, row, NULL, 0);
}

void alive_update(struct table *t)
{
    ns now = server_wall(t);
    for (uint32_t row = t->plan->first_row; row < (uint32_t)t->plan->first_row + t->plan->rows; row++) {
        const struct row_state *r = &t->m->rows[row];
        if (!r->exists || !r->held || judge_is_done(t->m->p, t->plan, column_before(t, row, t->plan->state)))
            continue;
        ns was = r->promised == NS_NEVER ? NS_NEVER : time_later(t->m->s, r->promised - now, 0);
        ns left = time_until(t->m, (struct expr_scope){.first_cell = first_cell(t, row)}, t->plan->alive, false);
        if (left == 0 && time_before(t->m->s, 0, was))
            end_now(t, row);
        else if (!time_same(t->m->s, left, was))
            move_end(t, row, left);
    }
}
