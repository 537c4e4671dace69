/* SPDX-License-Identifier: MIT
 *
 * failover.c - see failover.h. A replica's state at some event is found by scanning the trace backwards from there. Its
 * *head* is the last entry of its log, and it has a write if that write is in the history of its head.
 */
#include "scenarios/src/analysis/failover.h"

#include "model/judge/invariant.h"
#include "model/program/summary.h"
#include "scenarios/src/analysis/responsible.h"

/* --- one replica at one moment ----------------------------------------------------------------------------- */

uint16_t failover_replica_of(const struct failover *f, const struct record *r)
{
    return r->on == 0 ? NONE16 : replica_named(f->p, f->p->sim->processes[r->on - 1].name);
}

const struct record *failover_last(const struct failover *f, uint32_t replica, uint16_t verb, uint16_t or_verb,
                                   const struct record *at)
{
    for (const struct record *r = at; r > f->first; r--)
        if ((r[-1].verb == verb || r[-1].verb == or_verb) && r[-1].actor == failover_name(f, replica))
            return r - 1;
    return NULL;
}

static bool moves_head(uint16_t verb)
{
    return verb == V_LOGS || verb == V_COPIES || verb == V_LEADS || verb == V_REWINDS || verb == V_DISCARDS;
}

static struct log_point head_at(const struct failover *f, uint32_t replica, const struct record *at)
{
    for (const struct record *r = at; r > f->first; r--)
        if (moves_head(r[-1].verb) && r[-1].actor == failover_name(f, replica))
            return record_entry(r - 1);
    return LOG_START;
}

static bool head_has(const struct failover *f, struct log_point head, const struct replica_write *w)
{
    return history_has(server_log_of(&f->logs, w->by)->forks.row, head, w->entry);
}

static bool same_server(const struct failover *f, uint32_t a, uint32_t b)
{
    return f->p->replicas[a].set == f->p->replicas[b].set;
}

bool failover_has(const struct failover *f, uint32_t replica, const struct replica_write *w, const struct record *at)
{
    return same_server(f, replica, w->by) && head_has(f, head_at(f, replica, at), w);
}

bool failover_is_primary(const struct failover *f, uint32_t replica, const struct record *at)
{
    const struct record *role = failover_last(f, replica, V_LEADS, V_STEPS_DOWN, at);
    return role == NULL ? set_of_replica(f->p, replica)->first == replica : role->verb == V_LEADS;
}

bool is_power_off(const struct model_plan *p, const struct record *r)
{
    return r->verb == V_CRASHES && p->n_replicas > 0 && line_has_op(p, r->line, OP_POWER_OFF);
}

/* --- one write --------------------------------------------------------------------------------------------- */

uint32_t failover_copies(const struct failover *f, const struct replica_write *w)
{
    uint32_t copies = 0;
    for (const struct record *r = f->first + w->logged; r < f->first + w->confirmed; r++) {
        uint16_t replica = r->verb == V_COPIES ? replica_named(f->p, r->actor) : NONE16;
        if (replica != NONE16 && same_server(f, replica, w->by) && head_has(f, record_entry(r), w))
            copies |= replica_bit(replica);
    }
    return copies;
}

const struct record *failover_turn(const struct failover *f, const struct replica_write *w)
{
    const struct record *turn = failover_record(f, w->lacked);
    if (turn == NULL || turn->verb != V_TAKES_OVER)
        return turn;
    const struct record *promotion = failover_last(f, replica_named(f->p, turn->actor), V_LEADS, V_LEADS, turn);
    return promotion != NULL && promotion->at == turn->at ? promotion : turn;
}

/* The process of a thread. Any other name stands for itself. */
static name_id node_of(const struct model_plan *p, name_id name)
{
    uint16_t client = doer_named(p, name);
    return client == NONE16 ? name : p->sim->processes[process_of_client(p, client)].name;
}

bool failover_was_answered(const struct failover *f, const struct replica_write *w)
{
    if (w->acknowledged != 0 || w->confirmed == 0 || w->client == NONE16)
        return w->acknowledged != 0;
    name_id node = node_of(f->p, w->client);
    for (const struct record *r = f->first + w->logged; r < f->end; r++) {
        if ((r->verb == V_FAILED && r->actor == w->client) || (r->verb == V_CRASHES && r->actor == node))
            return false;
        if (r->verb == V_HEARS && r->actor == w->client)
            return r >= f->first + w->confirmed;
    }
    return false;
}

/* --- two primaries ----------------------------------------------------------------------------------------- */

static bool serves(const struct failover *f, uint32_t replica, const struct record *at)
{
    const struct record *life = failover_last(f, replica, V_CRASHES, V_RESTARTS, at);
    return failover_is_primary(f, replica, at) && (life == NULL || life->verb == V_RESTARTS);
}

static bool is_part_of(const struct failover *f, name_id name, uint32_t replica)
{
    uint16_t programs = f->p->replicas[replica].programs;
    return name == failover_name(f, replica) ||
           (programs != NONE16 && node_of(f->p, name) == f->p->sim->processes[programs].name);
}

static const struct record *pause_at(const struct failover *f, uint32_t replica, const struct record *at)
{
    const struct record *pause = NULL;
    for (const struct record *r = f->first; r < at; r++)
        if (pause == NULL && (r->verb == V_PAUSES || r->verb == V_SUSPENDS) && is_part_of(f, r->actor, replica))
            pause = r;
        else if (pause != NULL && r->verb == V_RESUMES && r->actor == pause->actor)
            pause = NULL;
    return pause;
}

struct two_primaries failover_rivals(const struct failover *f, uint32_t a, uint32_t b, const struct record *at)
{
    if (a == b || !same_server(f, a, b) || !serves(f, a, at) || !serves(f, b, at))
        return (struct two_primaries){0};
    const struct record *of_a = failover_last(f, a, V_LEADS, V_LEADS, at);
    const struct record *of_b = failover_last(f, b, V_LEADS, V_LEADS, at);
    bool a_is_old = of_a == NULL || (of_b != NULL && of_a < of_b);
    struct two_primaries two = {.promotion = a_is_old ? of_b : of_a, .old = (uint16_t)(a_is_old ? a : b)};
    ASSERT(two.promotion != NULL);
    const struct record *restart = failover_last(f, two.old, V_RESTARTS, V_RESTARTS, at);
    two.restart = restart != NULL && restart > two.promotion ? restart : NULL;
    two.pause = pause_at(f, two.old, two.promotion);
    for (const struct record *r = at; r < f->end && two.end == NULL; r++)
        if ((r->verb == V_STEPS_DOWN || r->verb == V_CRASHES) &&
            (r->actor == failover_name(f, a) || r->actor == failover_name(f, b)))
            two.end = r;
    return two;
}

/* --- a write that a replica lacked ------------------------------------------------------------------------- */

/* The node that did this, or for which it was done. */
static name_id node_behind(const struct model_plan *p, const struct record *r)
{
    struct value by = record_field(p->sim, r, "by");
    return node_of(p, by.tag == TAG_NAME ? (name_id)by.v : doer_named(p, r->actor) != NONE16 ? r->actor : r->object);
}

/* Returns the last event, up to and including `at`, in which a replica served the node of `at`; or NULL. With
 * `read`, only answers count. */
static const struct record *last_served(const struct failover *f, const struct record *at, bool read)
{
    name_id node = node_behind(f->p, at);
    for (const struct record *r = at + 1; r > f->first; r--)
        if (r[-1].on != 0 && (!read || r[-1].verb == V_ANSWERS) && node_behind(f->p, r - 1) == node)
            return r - 1;
    return NULL;
}

/* Where the request began that ended in a grant. */
static const struct record *asking_for(const struct failover *f, const struct record *grant)
{
    const struct record *r = grant;
    for (; r > f->first; r--) {
        bool asks = r->verb == V_ASKS || r->verb == V_CLAIMS || (grant->on != 0 && r->verb == V_UPDATES);
        if (asks && node_of(f->p, r->actor) == grant->object)
            break;
    }
    return r;
}

/* Of the node's writes that the replica lacked, the last up to `earlier`, or else the first after it. */
static struct missed_write find_missed(const struct failover *f, const struct record *served,
                                       const struct record *earlier)
{
    struct missed_write m = {.node = node_behind(f->p, earlier), .lacker = failover_replica_of(f, served)};
    const struct record *asked = earlier->verb == V_GRANTS ? asking_for(f, earlier) : earlier;
    struct log_point head = head_at(f, m.lacker, served);
    bool logged = false;
    for (uint32_t i = 0; i < f->logs.writes.n; i++) {
        const struct replica_write *w = &f->logs.writes.row[i];
        const struct record *done = failover_record(f, w->logged);
        if (done > served || (done > earlier && m.write != NULL))
            break;
        if (node_of(f->p, w->client) != m.node || !same_server(f, w->by, m.lacker))
            continue;
        bool grants = done > asked && done < earlier;
        logged |= grants;
        if (!head_has(f, head, w))
            m = (struct missed_write){served, done, w, NULL, m.node, w->by, m.lacker, grants};
    }
    const struct record *step = earlier->verb == V_GRANTS && !logged ? last_served(f, earlier, false) : NULL;
    uint16_t on = step != NULL && step > asked ? failover_replica_of(f, step) : m.lacker;
    if (m.write == NULL && on != m.lacker && same_server(f, on, m.lacker))
        m = (struct missed_write){served, step, NULL, NULL, m.node, on, m.lacker, true};
    m.turn = failover_last(f, m.lacker, V_LEADS, V_REWINDS, served);
    if (m.served == NULL || (m.turn != NULL && m.turn < m.done))
        m.turn = NULL;
    return m;
}

static void read_missed(struct failover *f, const struct record *broke, const struct record *earlier)
{
    for (int read = 0; read < 2 && f->missed.served == NULL; read++) {
        const struct record *served = last_served(f, broke, read);
        if (served != NULL)
            f->missed = find_missed(f, served, earlier);
    }
    if (f->missed.served != NULL)
        f->two = failover_rivals(f, f->missed.on, f->missed.lacker, f->missed.served);
}

/* --- all of it --------------------------------------------------------------------------------------------- */

static void read_lost(struct failover *f, bool is_the_rule)
{
    for (uint32_t i = 0; i < f->logs.writes.n; i++)
        if (failover_is_lost(f, &f->logs.writes.row[i]) && f->n_lost++ == 0 && is_the_rule)
            f->lost = &f->logs.writes.row[i];
    if (f->lost != NULL)
        f->two = failover_rivals(f, f->lost->by, replica_named(f->p, failover_turn(f, f->lost)->actor),
                                 failover_record(f, f->lost->confirmed));
}

void failover_read(struct failover *f, const struct run *r, const struct violation *v, struct arena *arena)
{
    uint32_t n;
    *f = (struct failover){.p = &r->c->model, .first = sim_trace(r->sim, &n)};
    f->end = f->first + n;
    if (f->p->n_replicas == 0)
        return;
    replica_logs_make(&f->logs, r, arena);
    if (v == NULL || arena->failed)
        return;
    const struct record *broke = failover_record(f, v->record), *earlier = failover_record(f, v->other);
    bool lost_ack = v->invariant == INV_NO_LOST_ACK;
    read_lost(f, lost_ack && earlier != NULL && (broke->verb == V_RELIES || earlier->verb == V_RELIES));
    if (v->invariant == INV_SINGLE_PRIMARY)
        f->two = failover_rivals(f, replica_named(f->p, broke->actor), replica_named(f->p, earlier->actor), broke);
    else if (!lost_ack && v->invariant < INVARIANTS && earlier != NULL)
        read_missed(f, broke, earlier);
}
