/* SPDX-License-Identifier: MIT
 *
 * replica_state.c - see replica_state.h.
 */
#include "model/world/replica_state.h"

/* Returns the address in the copy `data` that corresponds to `part` of the model's own data, which begins at
 * m->rows. */
static void *moved(const struct m *m, uint8_t *data, const void *part)
{
    size_t offset = (size_t)((const uint8_t *)part - (const uint8_t *)m->rows);
    ASSERT(offset <= m->replicas.data_bytes);
    return data + offset;
}

void view_show(struct m *view, uint8_t *data)
{
    const struct m *m = m_of(view->s);
    view->rows = moved(m, data, m->rows);
    view->cells = moved(m, data, m->cells);
    view->row_sessions = moved(m, data, m->row_sessions);
    view->numbers = moved(m, data, m->numbers);
    view->registers = moved(m, data, m->registers);
    view->marks = moved(m, data, m->marks);
    view->key_marks = moved(m, data, m->key_marks);
}

struct m *entry_view(const struct m *m, struct item *entry)
{
    struct m *view = &m->replicas.views[m->p->n_replicas];
    ASSERT(entry->kind == ITEM_ENTRY);
    view_show(view, entry_data(entry));
    return view;
}

/* --- records ----------------------------------------------------------------------------------------- */

/* The most records that a turn can buffer: those of a transaction's 64 changes, and of the end of every row's lease. */
uint32_t records_held_most(const struct model_plan *p)
{
    return p->n_replicas == 0 ? 0 : 64 * (8 + (3 + n_grantable(p)) * p->columns_max) + 8 * p->n_rows;
}

void record_on(struct m *m, uint32_t replica, const struct record *r)
{
    struct record *draft = sim_head(m->s)->drafts[r->verb];
    if (draft == NULL)
        return;
    *draft = *r;
    draft->on = (uint16_t)(process_of_replica(m->p, replica) + 1);
    sim_emit(m->s, draft, process_of_replica(m->p, replica), verb_table[r->verb].fields);
}

static bool tells_of_a_change(uint16_t verb)
{
    return verb != V_ANSWERS && verb != V_REFUSES && verb != V_BLOCKS && verb != V_LOCKS && verb != V_STAGES &&
           verb != V_UNDOES && verb != V_PROLONGS;
}

void turn_record(struct m *view, name_id actor, uint16_t verb, name_id object, const struct value *f, uint32_t n,
                 uint32_t line)
{
    struct replica_memory *memory = &m_of(view->s)->replicas;
    struct record r = {.line = (uint16_t)line, .actor = actor, .verb = verb, .object = object};
    ASSERT(n <= RECORD_FIELDS);
    for (uint32_t i = 0; i < n; i++)
        record_set(&r, i, f[i]);
    if (!tells_of_a_change(verb))
        record_on(view, view->turn->replica, &r);
    else if (memory->n_held < records_held_most(view->p))
        memory->held[memory->n_held++] = r;
    else
        sim_fail(view->s, FAIL_CHANGES, line);
}

/* --- questions --------------------------------------------------------------------------------------- */

struct item *item_in(const struct m *m, uint32_t slot)
{
    struct item *x = item_at(m, 0);
    while (x != NULL && x->slot != slot)
        x = item_after(m, x);
    ASSERT(x != NULL);
    return x;
}

bool row_is_on_a_replica(const struct m *m, uint32_t row)
{
    bool there = false;
    for (uint32_t i = 0; i < m->p->n_replicas; i++)
        there = there || replica_view(m, i)->rows[row].exists;
    FOR_ITEMS(m, x)
    there = there || (x->kind == ITEM_ENTRY && entry_view(m, x)->rows[row].exists);
    return there;
}

struct value replica_field(const struct m *m, uint32_t replica, enum replica_field field)
{
    const struct replica_state *r = &m->replicas.each[replica];
    switch (field) {
    case REPLICA_ROLE: return value_text(m->p->role_name[r->primary]);
    case REPLICA_SOURCE: return value_text(r->source == NONE16 ? NONE16 : m->p->replicas[r->source].name);
    case REPLICA_TERM: return value_int(item_in(m, r->head)->term);
    case REPLICA_POSITION: return value_int(item_in(m, r->head)->at.position);
    case REPLICA_APPLIED: return value_int(item_in(m, r->shown)->at.position);
    default: ASSERT(field == REPLICA_TOKEN); return value_int(r->token);
    }
}
