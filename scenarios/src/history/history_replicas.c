/* SPDX-License-Identifier: MIT
 *
 * history_replicas.c - follows each write through the logs of the replicas. history_replicas.h has the terms.
 *
 * The logs of a server form a tree (model/plan/branch.h): a promotion starts a new branch. A replica has a write if
 * that lies on the path to the replica's `head`. All writes are rechecked only when a log goes back or another replica
 * takes over, so a long run without a failover costs one step for each record.
 */
#include "scenarios/src/history/history_replicas.h"

#include "model/judge/invariant.h"

#define FOR_WRITES(w, l) for (struct replica_write *w = (l)->writes.row; w < LIST_END(&(l)->writes); w++) /* NOLINT */

static bool same_server(const struct replica_logs *l, uint32_t a, uint32_t b)
{
    return l->roster->replicas[a].set == l->roster->replicas[b].set;
}

static bool is_on(const struct replica_logs *l, const struct replica_write *w, uint32_t replica)
{
    return same_server(l, w->by, replica) &&
           history_has(server_log_of(l, replica)->forks.row, l->head[replica], w->entry);
}

/* Recomputes which replicas have each write of this replica's server. A loss is attributed to the record `number`. */
static void look(struct replica_logs *l, uint32_t replica, uint32_t number)
{
    FOR_WRITES (w, l) {
        if (!same_server(l, w->by, replica))
            continue;
        w->has = 0;
        for (uint32_t i = 0; i < l->roster->n_replicas; i++)
            w->has |= is_on(l, w, i) ? replica_bit(i) : 0;
        w->had |= w->has;
        if (w->has != 0 || w->dropped == 0)
            w->dropped = w->has != 0 ? 0 : number;
        bool lacks = !(w->has & replica_bit(server_log_of(l, replica)->current));
        if (!lacks || w->lacked == 0)
            w->lacked = lacks ? number : 0;
    }
}

struct replica_write *write_of_record(const struct replica_logs *l, const struct record *r)
{
    if (r->verb != V_LOGS && r->verb != V_CONFIRMS && r->verb != V_RELIES)
        return NULL;
    uint16_t replica = replica_named(l->roster, r->verb == V_RELIES ? r->object : r->actor);
    struct log_point entry = record_entry(r);
    for (uint32_t i = l->writes.n; i-- > 0;) {
        struct replica_write *w = &l->writes.row[i];
        if (same_server(l, w->by, replica) && w->entry.branch == entry.branch && w->entry.position <= entry.position)
            return w->entry.position == entry.position ? w : NULL;
    }
    return NULL;
}

uint32_t last_write_on(const struct replica_logs *l, uint32_t replica)
{
    uint32_t n = l->writes.n;
    while (n > 0 && !is_on(l, &l->writes.row[n - 1], replica))
        n--;
    return n;
}

static void logged(struct replica_logs *l, uint16_t replica, const struct record *r, uint32_t number, struct arena *a)
{
    const struct server_log *server = server_log_of(l, replica);
    uint32_t before = last_write_on(l, replica), count = before == 0 ? 0 : l->writes.row[before - 1].count;
    *LIST_ADD(a, &l->writes) = (struct replica_write){.entry = record_entry(r),
                                                      .before = before,
                                                      .count = count + 1,
                                                      .logged = number,
                                                      .lacked = server->current == replica ? 0 : server->parted,
                                                      .client = r->object,
                                                      .of = r->tag[LOGS_OF] == TAG_NAME ? (name_id)r->field[LOGS_OF]
                                                                                        : NONE16,
                                                      .by = replica};
}

/* Handles a record that moves a log to another branch or back, or changes the current primary. `leads` begins its
 * branch with an empty entry, and `rewinds` with no entry. */
static void turned(struct replica_logs *l, uint16_t replica, const struct record *r, uint32_t number, struct arena *a)
{
    struct server_log *server = &l->servers[l->roster->replicas[replica].set];
    struct log_point to = record_entry(r);
    look(l, replica, number);
    if (r->verb == V_LEADS)
        *LIST_ADD(a, &server->forks) = (struct log_point){(uint32_t)r->field[LEADS_PARENT], to.position - 1};
    else if (r->verb == V_REWINDS && r->tag[REWINDS_PARENT] != TAG_NONE)
        *LIST_ADD(a, &server->forks) = (struct log_point){(uint32_t)r->field[REWINDS_PARENT], to.position};
    if (a->failed)
        return;
    if (r->verb == V_TAKES_OVER)
        server->current = replica;
    else
        l->head[replica] = to;
    if (server->current == replica)
        server->parted = number;
    look(l, replica, number);
}

void replica_logs_step(struct replica_logs *l, const struct record *r, uint32_t number, struct arena *arena)
{
    if (l->roster->n_replicas == 0 || arena->failed)
        return;
    struct replica_write *w = r->verb == V_LOGS ? NULL : write_of_record(l, r);
    if (w != NULL)
        *(r->verb == V_RELIES ? &w->acknowledged : &w->confirmed) = number;
    uint16_t replica = replica_named(l->roster, r->actor);
    if (replica == NONE16)
        return;
    uint32_t bit = replica_bit(replica);
    if (r->verb == V_LOGS)
        logged(l, replica, r, number, arena);
    if (r->verb == V_LOGS || r->verb == V_COPIES)
        l->head[replica] = record_entry(r);
    else if (r->verb == V_LEADS || r->verb == V_REWINDS || r->verb == V_DISCARDS || r->verb == V_TAKES_OVER)
        turned(l, replica, r, number, arena);
    if (r->verb == V_LEADS || r->verb == V_STEPS_DOWN)
        l->primaries = r->verb == V_LEADS ? l->primaries | bit : l->primaries & ~bit;
    else if (r->verb == V_CRASHES || r->verb == V_RESTARTS)
        l->down = r->verb == V_CRASHES ? l->down | bit : l->down & ~bit;
}

void replica_logs_start(struct replica_logs *l, const struct roster *p, struct arena *arena)
{
    *l = (struct replica_logs){.roster = p};
    for (uint32_t i = 0; i < p->n_replicas; i++)
        l->head[i] = LOG_START;
    for (uint32_t i = 0; i < p->n_replica_sets; i++) {
        *LIST_ADD(arena, &l->servers[i].forks) = (struct log_point){0, 0};
        l->servers[i].current = p->replica_sets[i].first;
        l->primaries |= replica_bit(p->replica_sets[i].first);
    }
}

void replica_logs_end(struct replica_logs *l)
{
    for (uint32_t i = 0; i < l->roster->n_replica_sets; i++)
        look(l, l->servers[i].current, l->servers[i].parted);
}

bool write_is_lost(const struct replica_logs *l, const struct replica_write *w)
{
    if (w->confirmed == 0 || w->lacked == 0)
        return false;
    uint32_t current = replica_bit(server_log_of(l, w->by)->current);
    if (w->has == 0 || (l->primaries & ~l->down & current))
        return true;
    for (uint32_t i = l->writes.n; i-- > 0;) {
        const struct replica_write *kept = &l->writes.row[i];
        if (kept->acknowledged != 0 && (kept->has & current))
            return !history_has(server_log_of(l, w->by)->forks.row, w->entry, kept->entry);
    }
    return false;
}

uint32_t write_never_on(const struct replica_logs *l, const struct replica_write *w)
{
    const struct replica_set *set = set_of_replica(l->roster, w->by);
    return (replica_bit(set->n) - 1) << set->first & ~w->had;
}
