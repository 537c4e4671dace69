/* SPDX-License-Identifier: MIT
 *
 * crash.c - what a replica loses when it crashes, steps down, or goes back to a backup.
 *
 * Its log, role, source, token and configuration are on its disk. A write that waited is then visible there.
 * A `diskless` one keeps all of that but its log and its data.
 *
 * `losing everything` leaves position 0 and token 1, and keeps the role and the source. After that, or after a
 * `restore`, a primary starts a branch under its old term, and its standbys follow it. A replica has one log, so if
 * one of its tables is kept in memory, a crash counts as the loss of all its entries.
 *
 * replica_part.h defines the terms.
 */
#include "model/replicas/replica_part.h"
#include "model/tables/table.h"
#include "model/world/call.h"

static void data_services_forget(struct replica *r, bool everything)
{
    for (uint32_t i = 1; i < r->set->services; i++)
        call_forget_served(r->m, (uint16_t)(r->service + i), everything);
}

/* Ends all client connections, at a crash or a demotion. The timers of the replica's stores and tables must have been
 * cancelled already. */
void drop_clients(struct replica *r)
{
    struct m *m = r->m;
    turn_open(r);
    FOR_ITEMS(m, x)
    {
        if (x->owner != r->index || !x->waits || x->kind == ITEM_FENCE)
            continue;
        if (x->kind == ITEM_ENTRY && x->call != NONE16)
            hear_unconfirmed(r, x);
        x->waits = x->kind == ITEM_ENTRY;
        if (!x->waits)
            timer_stop(m, &x->timer);
        item_stops_waiting(r, x);
    }
    for (uint32_t i = 0; i < m->state->calls_used && sim_process_up(m->s, r->process); i++) {
        const struct call *k = &m->calls[i];
        if (k->serving && k->service > r->service && k->service < r->service + r->set->services)
            call_bounce(m, (uint16_t)i);
    }
    data_services_forget(r, false);
    tables_drop_clients(r->view);
    turn_flush(r);
    entry_show(r, r->state->head);
}

static void forget_timers(struct replica *r)
{
    FOR_ITEMS(r->m, x)
    {
        if (set_of_replica(r->m->p, x->owner) == r->set)
            x->copying[r->index - r->set->first] = 0;
        if (x->owner != r->index)
            continue;
        x->timer = x->ship_timer = NONE32;
        if (x->kind == ITEM_FENCE) {
            x->waits = 0;
            item_stops_waiting(r, x);
        }
    }
    FOR_SET(r->set, i)
    *follower_of(r->m, r->index, i) = (struct follower){.timer = NONE32};
    r->state->applies = r->state->confirms = r->state->fell_back = 0;
}

/* Makes the replica's log end at `to`, with the data that the replica shows now. A primary starts a branch there, so
 * that its standbys can tell its next writes from those that it has lost. */
static void rewind_to(struct replica *r, struct log_point to, int64_t term, uint32_t line)
{
    struct log_point from = head_of(r->m, r->index);
    FOR_ITEMS(r->m, x)
    x->waits &= x->owner != r->index;
    struct item *entry = entry_add(r, 0, line);
    if (entry == NULL)
        return;
    struct m *data = entry_view(r->m, entry);
    data_copy(data, r->view, r->m->p->replicas[r->index].set, UINT64_MAX, ALL_REGISTERS);
    entry->at = to;
    r->state->shipped = entry->slot;
    bool branches = r->state->primary && !r->set->restart_standby;
    if (!branches)
        entry->term = term;
    else if (!branch_begin(r, to, line))
        return;
    struct value f[V_REWINDS_FIELDS] = {[REWINDS_POSITION] = value_int(to.position),
                                        [REWINDS_BRANCH] = value_int(entry->at.branch),
                                        [REWINDS_PARENT] = branches ? value_int(to.branch) : value_none(),
                                        [REWINDS_FROM] = value_int(from.position)};
    replica_tell(r, V_REWINDS, NONE16, f, line);
    history_changed(r);
}

static void show_start(struct replica *r)
{
    struct m *m = r->m;
    const struct m start = m_layout(m->s, m->p, sim_model_start(m->s), NULL);
    data_copy(r->view, &start, m->p->replicas[r->index].set, UINT64_MAX, ALL_REGISTERS);
    data_services_forget(r, true);
}

/* Lets each store and table drop what was not on disk. Their records are discarded: the rules see one `rewinds`. */
static void lose_data(struct replica *r, enum losing losing)
{
    struct m *m = r->m;
    uint32_t slots = m->p->sessions_per_server;
    turn_open(r);
    for (uint32_t i = 0; i < slots && (losing == LOSING_EVERYTHING || r->set->diskless); i++)
        m->sessions[m->p->replicas[r->index].server * slots + i] = (struct session){0};
    for (uint32_t i = 1; i < r->set->services; i++) {
        uint16_t service = (uint16_t)(r->service + i);
        service_on(m, m->p->services[service].thread)->crashed(r->view, service, losing);
    }
    turn_drop(r);
    const struct m *disk = entry_view(m, item_in(m, r->state->head));
    if (losing == LOSING_EVERYTHING) {
        r->state->token = 1;
        rewind_to(r, (struct log_point){0, 0}, 1, 0);
    } else if (r->set->diskless && !same_point(head_of(m, r->index), LOG_START)) {
        show_start(r);
        rewind_to(r, LOG_START, 1, 0);
    } else if (rows_changed(r->view, disk, rows_of_set(m, m->p->replicas[r->index].set)) != 0) {
        rewind_to(r, LOG_START, 1, 0);
    }
}

/* Returns the replica whose database this process is, or NONE16. */
static uint16_t replica_in(const struct m *m, uint16_t process)
{
    const struct actor *a = &m->p->actor_of[m->p->sim->processes[process].first_thread];
    return a->kind == ACTOR_REPLICA ? (uint16_t)(m->p->services[a->service].replica - 1) : NONE16;
}

bool replicas_crashed(struct m *m, uint16_t process, enum losing losing)
{
    if (replica_in(m, process) == NONE16) {
        for (uint32_t i = 0; i < m->p->n_replica_sets; i++)
            m->replicas.routes[process * m->p->n_replica_sets + i] = 0;
        return false;
    }
    struct replica *r = replica_of(m, replica_in(m, process));
    forget_timers(r);
    call_forget_served(m, r->service, losing == LOSING_EVERYTHING);
    drop_clients(r);
    r->state->shipped = r->state->head;
    lose_data(r, losing);
    FOR_SET(r->set, i)
    {
        uint32_t first = 2 * m->p->n_clients * m->p->n_services;
        sim_conn_break(m->s, (uint16_t)(first + r->index * m->p->n_replicas + i));
        sim_conn_break(m->s, (uint16_t)(first + i * m->p->n_replicas + r->index));
    }
    return true;
}

void replica_restarted(struct m *m, uint16_t service)
{
    struct replica *r = replica_of(m, m->p->services[service].replica - 1U);
    if (r->set->restart_standby)
        step_down(r, 0);
    if (!r->state->primary)
        return;
    FOR_ITEMS(m, x)
    if (x->owner == r->index && x->waits)
        item_waits(r, x);
    begin_to_serve(r);
}

/* --- backups ------------------------------------------------------------------------------------------ */

bool replica_back_up(struct m *m, uint16_t process, uint32_t backup)
{
    uint16_t replica = replica_in(m, process);
    if (replica != NONE16)
        m->replicas.backups[backup * m->p->n_replicas + replica] = m->replicas.each[replica].head;
    return replica != NONE16;
}

bool replica_restore(struct m *m, uint16_t process, uint32_t backup, uint32_t line)
{
    if (replica_in(m, process) == NONE16)
        return false;
    struct replica *r = replica_of(m, replica_in(m, process));
    uint16_t *slot = &m->replicas.backups[backup * m->p->n_replicas + r->index];
    ASSERT(!sim_process_up(m->s, process));
    if (*slot == NONE16) {
        sim_fail(m->s, FAIL_BACKUP, line);
        return true;
    }
    entry_show(r, *slot);
    data_services_forget(r, true);
    rewind_to(r, item_in(m, *slot)->at, item_in(m, *slot)->term, line);
    *slot = NONE16;
    lose_data(r, LOSING_VOLATILE);
    return true;
}
