/* SPDX-License-Identifier: MIT
 *
 * timeline_replicas.c - prepares the timeline (timeline.h) of a run with replicated servers.
 *
 *  1. timeline_losses() lists the lost writes. Writes that one replica confirmed and one event lost form one entry.
 *  2. timeline_fold_protocols() "folds", that is hides, the events of the background threads that manage failover,
 *     because they poll for ever. It keeps the requests that made a replica lead, step down, follow or power off, and
 *     those behind a violation.
 *  3. timeline_join_logs() merges neighbouring bars of a replica's log.
 *
 * Records (events) are numbered from 1, and 0 means none. A "flight" is a message from record `a` to record `b`.
 */
#include "reports/page/timeline.h"

/* --- lost writes ------------------------------------------------------------------------------------------- */

static struct loss loss_of(const struct history *h, const struct replica_write *w)
{
    struct loss l = {.write = w, .count = 1, .told_lane = h->replicas[w->by].lane};
    l.told = w->acknowledged != 0 ? w->acknowledged : w->confirmed;
    l.gone = w->lacked > w->logged ? w->lacked : w->dropped;
    l.gone_lane = l.gone != 0 ? history_lane(h, history_record(h, l.gone))
                              : h->replicas[server_log_of(&h->logs, w->by)->current].lane;
    return l;
}

/* Pass 0 takes the writes that were acknowledged to a client. Only if none of them was lost, pass 1 takes the
 * others. */
void timeline_losses(struct timeline *t)
{
    struct history *h = &t->h;
    LIST(struct loss) losses = {0};
    for (int pass = 0; pass < 2 && losses.n == 0; pass++)
        for (uint32_t i = 0; i < h->logs.writes.n; i++) {
            const struct replica_write *w = &h->logs.writes.row[i];
            if (w->client == NONE16 || (w->acknowledged != 0) != (pass == 0) || !write_is_lost(&h->logs, w))
                continue;
            struct loss l = loss_of(h, w);
            uint32_t k = 0;
            while (k < losses.n && (losses.row[k].gone != l.gone || losses.row[k].told_lane != l.told_lane))
                k++;
            if (k < losses.n)
                losses.row[k].count++;
            else
                *LIST_ADD(&h->arena, &losses) = l;
        }
    t->losses = losses.row;
    t->n_losses = losses.n;
}

/* --- a server's protocol ----------------------------------------------------------------------------------- */

static bool is_background(const struct history *h, uint16_t client)
{
    return client != NONE16 && h->plan->clients[client].background;
}

/* Whether a background thread caused the event. Events of replication (from V_LOGS on) never count, nor do faults
 * (below V_RECEIVES), except for a lost or held message. */
static bool is_poll(const struct timeline *t, const struct record *r)
{
    const struct history *h = &t->h;
    uint16_t client = history_client(h, r);
    if (r->verb >= V_LOGS || (r->verb < V_RECEIVES && r->verb != V_LOSES && r->verb != V_HOLDS))
        return false;
    if (client != NONE16 && r->verb != V_RECEIVES)
        return is_background(h, client);
    return is_background(h, client) || timeline_folds(t, r->cause);
}

/* Makes a record visible again, with its chain of causes back to the thread's request. */
static void unfold(struct timeline *t, uint32_t number)
{
    for (; timeline_folds(t, number); number = history_record(&t->h, number)->cause) {
        const struct record *r = history_record(&t->h, number);
        t->folded[number - 1] = 0;
        if (r->verb != V_RECEIVES && history_client(&t->h, r) != NONE16)
            return;
    }
}

void timeline_fold_protocols(struct timeline *t)
{
    const struct history *h = &t->h;
    for (uint32_t i = 0; i < h->n_records; i++)
        t->folded[i] = is_poll(t, &h->records[i]);
    for (const struct record *r = h->records; r < h->records + h->n_records; r++)
        if (r->verb == V_LEADS || r->verb == V_STEPS_DOWN || r->verb == V_FOLLOWS || record_is_power_off(h->plan, r))
            unfold(t, r->cause);
    for (uint32_t i = 0; i < h->run->n_violations; i++) {
        unfold(t, h->run->violation[i].record);
        unfold(t, h->run->violation[i].other);
    }
    uint32_t n = 0;
    for (uint32_t i = 0; i < t->n_flights; i++)
        if (!timeline_folds(t, t->flights[i].a) && !timeline_folds(t, t->flights[i].b))
            t->flights[n++] = t->flights[i];
    t->n_flights = n;
}

bool timeline_is_watcher(const struct timeline *t, uint32_t lane)
{
    const struct model_plan *p = t->h.plan;
    bool watches = false;
    for (uint16_t i = 0; i < p->n_clients && t->h.lanes[lane].kind != LANE_REPLICA; i++) {
        if (p->sim->processes[process_of_client(p, i)].name != t->h.lanes[lane].name)
            continue;
        if (!is_background(&t->h, i))
            return false;
        watches = true;
    }
    return watches;
}

/* --- logs -------------------------------------------------------------------------------------------------- */

/* A merged bar keeps its newest write in `token`; any other bar of a log has it in `key`. */
static int64_t newest_write(const struct span *log) { return log->token.tag == TAG_INT ? log->token.v : log->key; }

void timeline_join_logs(struct timeline *t, bool by_writes)
{
    struct span *log = NULL;
    uint32_t n = 0;
    for (const struct span *b = t->bars; b < t->bars + t->n_bars; b++) {
        if (b->kind == SPAN_LOG && log != NULL && log->lane == b->lane &&
            (timeline_folds(t, b->first) || (by_writes && b->key == newest_write(log)))) {
            log->to = b->to;
            log->last = b->last;
            log->value = (struct value){0};
            log->token = (struct value){newest_write(b), TAG_INT};
            continue;
        }
        t->bars[n] = *b;
        log = b->kind == SPAN_LOG ? &t->bars[n] : log;
        n++;
    }
    t->n_bars = n;
}
