/* SPDX-License-Identifier: MIT
 *
 * notify_rules.c - reports a replicated change to the rules once, when a primary first confirms it.
 *
 * Until then the change's records wait in its log entry. A new primary confirms what it has inherited, and a failover
 * takes nothing out of the rules' memory. So a grant that was only logged may be given out again, and a confirmed grant
 * may not. Writes on two branches are judged by no-lost-ack, not by no-lost-update. Rules with a time limit count it
 * from the last promotion at the earliest.
 *
 * A row's lease begins when it is logged, so the rules are told only the time that remains. They also need a `lapses`
 * event at its end, on which the replicas may disagree. So each row has a single timer, for the lease that was reported
 * last. The mirror's row stores it in `lapse_timer`, with the holder's name and token in the `lost_` fields.
 *
 * replica_part.h defines the terms.
 */
#include "model/replicas/replica_part.h"
#include "model/tables/table.h"

/* Returns the row of a lock or queue table that the record is about, or NONE16. */
static uint16_t row_of(const struct m *m, const struct record *record)
{
    uint32_t of = judge_of_field[record->verb];
    for (uint32_t row = 0; of != 0 && record->tag[of - 1] == TAG_NAME && row < m->p->n_rows; row++)
        if (m->p->rows[row].name == record->field[of - 1])
            return m->p->tables[m->p->rows[row].table].kind == TABLE_PLAIN ? NONE16 : (uint16_t)row;
    return NONE16;
}

/* Restarts the row's timer for the lease in this record. `ttl` is the index of the field with the lease's length. */
static void promise(struct replica *r, uint16_t row, const struct record *record, int ttl)
{
    struct row_state *watch = &r->m->rows[row];
    timer_stop(r->m, &watch->lapse_timer);
    watch->lost_holder = record->object;
    watch->lost_token = record_token(record, T_TOKEN);
    watch->lost_tag = record->tag[T_TOKEN];
    if (record->tag[ttl] != TAG_NS || time_before(r->m->s, NS_MAX, record->field[ttl]))
        return;
    ns left = time_later(r->m->s, record->field[ttl], 0);
    watch->lapse_timer = timer_set(r->m->s,
                                   &(struct timer){.thread = r->thread,
                                                   .clock = CLOCK_WALL,
                                                   .flags = TIMER_OBSERVER | TIMER_URGENT,
                                                   .kind = T_PROMISE,
                                                   .subject = row,
                                                   .deadline = thread_clock(r->m->s, r->thread, CLOCK_WALL) + left});
}

void promise_lapses(struct replica *r, uint32_t row)
{
    const struct model_plan *p = r->m->p;
    struct row_state *watch = &r->m->rows[row];
    struct record lapse = {.actor = p->tables[p->rows[row].table].name, .verb = V_LAPSES, .object = watch->lost_holder};
    watch->lapse_timer = NONE32;
    record_set(&lapse, LAPSES_TOKEN, (struct value){watch->lost_token, watch->lost_tag});
    record_set(&lapse, LAPSES_OF, value_name(p->rows[row].name));
    record_on(r->m, r->index, &lapse);
}

/* The current primary still counts this grant as running, so its end on another replica ends nothing. */
static bool is_renewed_elsewhere(const struct replica *r, uint16_t row, const struct record *record)
{
    const struct row_state *there = &replica_view(r->m, r->all->current)->rows[row];
    return r->all->current != r->index && there->held && client_node(r->m, there->holder) == record->object;
}

void hear_record(struct replica *r, const struct record *record, ns logged)
{
    struct record heard = *record;
    uint16_t row = row_of(r->m, record), verb = record->verb;
    int ttl = verb == V_GRANTS ? GRANTS_TTL : EXTENDS_TTL;
    if (row == NONE16) {
        record_on(r->m, r->index, record);
        return;
    }
    struct row_state *watch = &r->m->rows[row];
    bool watched = watch->lost_holder == record->object &&
                   time_same(r->m->s, watch->lost_token, record_token(record, T_TOKEN));
    if (verb == V_LAPSES && is_renewed_elsewhere(r, row, record))
        return;
    if ((verb == V_GRANTS || verb == V_EXTENDS) && heard.tag[ttl] == TAG_NS)
        heard.field[ttl] -= sim_now(r->m->s) - logged;
    record_on(r->m, r->index, &heard);
    if (verb == V_GRANTS || (verb == V_EXTENDS && watched))
        promise(r, row, &heard, ttl);
    else if (watched && (verb == V_FREES || verb == V_RETURNS || verb == V_FINISHES || verb == V_LAPSES))
        timer_stop(r->m, &watch->lapse_timer);
}

void hear_history(struct replica *r, struct log_point at)
{
    FOR_ITEMS(r->m, x)
    {
        if (x->n_records == 0 || set_of_replica(r->m->p, x->owner) != r->set || !history_has(r->forks, at, x->at))
            continue;
        for (uint32_t i = 0; i < x->n_records; i++)
            hear_record(r, &entry_records(r->m, x)[i], x->logged);
        x->n_records = 0;
    }
}

/* A worker holds a job of `as queue locked` only while the row is locked. That lock ends now without a confirmed
 * commit, so the rules are told that the job was given back. */
void hear_unconfirmed(struct replica *r, struct item *entry)
{
    const struct model_plan *p = r->m->p;
    for (uint32_t i = 0; i < entry->n_records; i++) {
        struct record end = entry_records(r->m, entry)[i];
        uint16_t row = row_of(r->m, &end);
        if (row == NONE16 || !is_locked_queue(&p->tables[p->rows[row].table]) ||
            (end.verb != V_FINISHES && end.verb != V_RETURNS))
            continue;
        end.verb = V_RETURNS;
        record_set(&end, RETURNS_WHY, value_none());
        record_set(&end, RETURNS_OF, value_name(p->rows[row].name));
        hear_record(r, &end, entry->logged);
    }
}
