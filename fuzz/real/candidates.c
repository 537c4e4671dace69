/* SPDX-License-Identifier: MIT
 *
 * candidates.c - generates the candidates of candidates.h.
 *
 * Each entry of row_faults[] is tried before and after the points that it fits(), and within long waits between points.
 * add_fault() chooses the victim and the length, and drops what the `may` lines forbid. Pauses and cuts begin with
 * their longest length; candidates_learn() adds shorter ones if that did no harm.
 */
#include "fuzz/real/candidates.h"

#include <stdlib.h>
#include <string.h>

#define LONG_SILENCE (100 * NS_PER_MS)

enum {
    LESS_LIKELY = 12,   /* added to the rank of a fault that is less likely to do harm than others at its point */
    FEW_POINTS = 6,     /* points that get the faults whose exact moment matters little */
    FEW_WAITS = 3,      /* waits that get them */
    SECOND_FAULTS = 60, /* in all, without their shorter lengths */
};

static const struct row_fault {
    enum row row;
    enum real_action action;
    bool hits_server;
    bool is_aimed; /* tried at every point, and not only at FEW_POINTS */
    enum real_scope scope;
} row_faults[] = {{ROW_WORKER_PAUSES, REAL_PAUSE, .is_aimed = true},
                  {ROW_WORKER_CRASHES, REAL_CRASH, .is_aimed = true},
                  {ROW_CUT, REAL_CUT, .is_aimed = true},
                  {ROW_LOST, REAL_DROP, .is_aimed = true},
                  {ROW_TWICE, REAL_DELAY, .is_aimed = true},
                  {ROW_SERVER_HANGS, REAL_PAUSE, .hits_server = true, .is_aimed = true},
                  {ROW_SERVER_RESTARTS, REAL_CRASH, .hits_server = true, .is_aimed = true},
                  {ROW_PRIMARY_CUT, REAL_CUT, .hits_server = true, .is_aimed = true},
                  {ROW_DEPLOY, REAL_DEPLOY, .hits_server = false},
                  {ROW_DEPLOY, REAL_DEPLOY, .hits_server = true},
                  {ROW_FAILOVER, REAL_FAILOVER, .hits_server = true},
                  {ROW_WORKER_CLOCK, REAL_JUMP, .hits_server = false},
                  {ROW_SERVER_CLOCK, REAL_JUMP, .hits_server = true},
                  {ROW_REBOOT, REAL_CRASH, .hits_server = true, .scope = SCOPE_MACHINE},
                  {ROW_REBOOT, REAL_CRASH, .hits_server = false, .scope = SCOPE_MACHINE}};
enum { ROW_FAULTS = sizeof row_faults / sizeof *row_faults };

static void add(struct candidates *all, struct candidate c)
{
    *LIST_ADD(&all->arena, &all->list) = c;
    all->planned[c.row]++;
}

static void add_with_length(struct candidates *all, struct candidate c, ns length, uint32_t later)
{
    c.draft = draft_with_length(c.draft, length);
    c.rank += later;
    c.is_longest = c.is_foreseen = c.is_played = false;
    add(all, c);
}

static bool allows(const struct real_may *may, const struct row_fault *k, uint32_t node)
{
    return may->action == k->action && may->scope == k->scope && may->nodes >> node & 1;
}

/* Fills in whom the fault hits. False: it cannot happen there. */
static bool aim(const struct trial *fault_free, const struct row_fault *k, const struct point *p, struct draft_fault *f)
{
    const struct real_plan *plan = fault_free->plan;
    const uint32_t victim = k->hits_server ? p->primary : p->node;
    f->action = k->action;
    f->scope = k->scope;
    f->nodes = 1U << victim;
    if (k->row == ROW_PRIMARY_CUT)
        f->nodes |= 1U << p->node;
    f->others = ((1U << plan->n_nodes) - 1) & ~f->nodes;
    if (k->action == REAL_DROP && p->server != NONE32 && !(p->is_datagram && !f->is_after)) {
        f->others = f->nodes;
        f->nodes = 1U << p->server;
    }
    if (k->action == REAL_DEPLOY || k->action == REAL_FAILOVER)
        return can_be_planned(fault_free, k->action, victim);
    if (k->row == ROW_TWICE)
        return p->is_datagram && f->point != NULL && !f->is_after;
    if (k->row == ROW_REBOOT) /* without a network, it is only a crash */
        return plan->rules->n_mays > 0 || p->server != NONE32 || p->kind == REAL_SENDS;
    if (k->row == ROW_PRIMARY_CUT)
        return (f->others & plan->servers) != 0;
    return (k->action != REAL_CUT && k->action != REAL_DROP) || f->others != 0;
}

/* `f` says when. with_outage: a server's crash is also tried with a long outage. */
static void add_fault(struct candidates *all, const struct row_fault *k, const struct point *p, struct draft_fault f,
                      uint32_t rank, bool with_outage)
{
    const struct real_plan *plan = all->fault_free->plan;
    const uint32_t victim = k->hits_server ? p->primary : p->node;
    if (victim == NONE32 || !aim(all->fault_free, k, p, &f))
        return;
    if (k->action == REAL_PAUSE || k->action == REAL_CUT || (k->row == ROW_SERVER_RESTARTS && with_outage))
        f.length = LONGEST_FAULT;
    else if (k->action == REAL_CRASH && !stays_down(all->fault_free, victim))
        f.length = RESTART;
    if (k->action == REAL_JUMP)
        f.length = USUAL_STEP;
    if (!real_may(plan, k->action, k->scope, victim, &f.length))
        return;
    for (uint32_t i = 0; i < plan->rules->n_mays; i++)
        if (allows(&plan->rules->may[i], k, victim))
            all->mays |= 1U << i;
    if ((k->action == REAL_CUT || k->action == REAL_DROP) && !all->fault_free->run->uses_network) {
        all->without_network |= ROW_BIT(k->row);
        return;
    }
    struct candidate c = {.row = k->row, .draft = {{f}, 1}, .rank = rank};
    c.is_longest = k->action == REAL_PAUSE || k->action == REAL_CUT || (k->action == REAL_CRASH && f.length > RESTART);
    c.is_first = k->row == ROW_WORKER_PAUSES && f.point != NULL && p->is_declared_write && !f.is_after;
    if ((c.is_longest || k->action == REAL_JUMP) && f.length > all->longest[k->row])
        all->longest[k->row] = f.length;
    if (k->action == REAL_JUMP && f.length > USUAL_STEP)
        add_with_length(all, c, -USUAL_STEP, 0);
    add(all, c);
    if (k->action == REAL_JUMP)
        add_with_length(all, c, -f.length, 0);
    if (k->action == REAL_CRASH && f.length > RESTART)
        add_with_length(all, c, RESTART, 0);
}

/* Whether to try this fault before, or after, this point. A printed line or a file does not touch the network, and a
 * server learns of a request only later. In those cases both sides give the same run, so only one is tried. */
static bool fits(const struct row_fault *k, const struct point *p, bool is_after)
{
    const bool is_request = p->kind == REAL_SENDS;
    if (p->is_minor)
        return k->row == (is_after ? ROW_WORKER_CRASHES : ROW_WORKER_PAUSES);
    if (p->kind == REAL_FILE)
        return k->row == ROW_WORKER_PAUSES || k->row == ROW_WORKER_CRASHES;
    if (k->action == REAL_DROP)
        return is_request && (is_after ? p->server != NONE32 : p->server == NONE32 || p->is_datagram);
    if (k->hits_server)
        return is_after != is_request;
    return is_after || (k->is_aimed && (k->action != REAL_CUT || is_request));
}

/* A crash does most harm after a change, and a pause before one. Clients often handle a broken connection only after
 * its handshake. */
static uint32_t rank_at(const struct row_fault *k, const struct point *p, bool is_after)
{
    if (p->is_handshake && k->row == ROW_LOST)
        return 1;
    if (p->kind != REAL_PRINTS && k->row == (is_after ? ROW_WORKER_PAUSES : ROW_WORKER_CRASHES))
        return p->rank + LESS_LIKELY;
    return p->rank;
}

static void add_point(struct candidates *all, const struct point *p, uint32_t nth)
{
    for (const struct row_fault *k = row_faults; k < row_faults + ROW_FAULTS; k++)
        for (int is_after = 0; is_after < 2; is_after++)
            if (fits(k, p, is_after) && (k->is_aimed || (nth < FEW_POINTS && k->action != REAL_JUMP)))
                add_fault(all, k, p, (struct draft_fault){.point = p, .is_after = is_after}, rank_at(k, p, is_after),
                          nth < FEW_POINTS);
}

/* In the wait before a point, a node is idle or in the middle of a job. What it reads from a file or writes to one is
 * no event, so only a pause in that wait is sure to come between the two. */
static void add_wait(struct candidates *all, const struct point *p, uint32_t nth)
{
    const struct draft_fault middle = {.at = (p->silent_from + p->at) / 2 / NS_PER_MS * NS_PER_MS};
    const struct draft_fault end = {.at = p->at / NS_PER_MS * NS_PER_MS - NS_PER_MS};
    for (const struct row_fault *k = row_faults; k < row_faults + ROW_FAULTS; k++) {
        if (k->row == ROW_WORKER_PAUSES) {
            add_fault(all, k, p, end, p->rank + LESS_LIKELY, true);
            add_fault(all, k, p, middle, p->rank + LESS_LIKELY, true);
        } else if (nth < FEW_WAITS && k->action != REAL_DROP) {
            add_fault(all, k, p, middle, nth, true);
        }
    }
}

/* Adds pauses and crashes of one process: at the first few points of its node, and in the middle of its life. */
static void add_process(struct candidates *all, const struct real_process *process, const struct point *points,
                        uint32_t n)
{
    const struct trial *t = all->fault_free;
    const struct point victim = {.node = process->node};
    const ns to = process->to < t->run->end ? process->to : t->run->end;
    const ns from = process->from > t->plan->nodes_start ? process->from : t->plan->nodes_start;
    const ns middle = (from + to) / 2 / NS_PER_MS * NS_PER_MS;
    for (enum real_action action = REAL_PAUSE; action <= REAL_CRASH && from < to; action++) {
        const struct row_fault k = {ROW_PROCESS, action, .scope = SCOPE_PROCESS};
        uint32_t rank = 0;
        for (const struct point *p = points; p < points + n && rank < FEW_WAITS; p++)
            if ((p->node == process->node || p->primary == process->node) && p->at > process->from && p->at < to)
                add_fault(all, &k, &victim, (struct draft_fault){.point = p, .is_after = true, .process = process},
                          rank++, false);
        add_fault(all, &k, &victim, (struct draft_fault){.at = middle, .process = process}, 1, false);
    }
}

/* A `may` line can name a node that has no points, such as a standby. */
static void add_for_may(struct candidates *all, const struct real_may *may)
{
    const struct real_plan *plan = all->fault_free->plan;
    const ns middle = (plan->nodes_start + all->fault_free->run->end) / 2 / NS_PER_MS * NS_PER_MS;
    for (uint32_t node = 0; node < plan->n_nodes; node++) {
        const bool is_server = plan->node[node].is_server;
        const struct point p = {
            .node = is_server ? lowest_bit(real_workers(plan)) : node, .server = NONE32, .primary = node};
        for (const struct row_fault *k = row_faults; k < row_faults + ROW_FAULTS; k++)
            if (k->hits_server == is_server && allows(may, k, node))
                add_fault(all, k, &p, (struct draft_fault){.at = middle}, 0, true);
    }
}

void candidates_begin(struct candidates *all, const struct trial *fault_free)
{
    const struct real_rules *rules = fault_free->plan->rules;
    struct recovery none;
    uint32_t n = 0;
    struct point *found = points_of(fault_free, &n), *points = arena_alloc(&all->arena, (n + 1) * sizeof *points);
    all->fault_free = fault_free;
    if (found == NULL)
        all->arena.failed = true;
    else if (points != NULL)
        memcpy(points, found, n * sizeof *points);
    free(found);
    for (uint32_t i = 0, major = 0, waits = 0; i < n && points != NULL && !all->arena.failed; i++) {
        add_point(all, &points[i], major);
        major += !points[i].is_minor;
        if (!points[i].is_minor && points[i].at - points[i].silent_from >= LONG_SILENCE)
            add_wait(all, &points[i], waits++);
    }
    for (uint32_t i = 0; i < fault_free->run->n_processes && points != NULL && !all->arena.failed; i++)
        add_process(all, &fault_free->run->process[i], points, n);
    for (uint32_t i = 0; i < rules->n_mays; i++)
        if (!(all->mays >> i & 1))
            add_for_may(all, &rules->may[i]);
    (void)points_of_recovery(fault_free, &all->arena, &all->steps, &none);
}

/* If two nodes could stay down, nobody might be left for the work. So a node that nobody restarts is only paused. */
static void add_second_faults(struct candidates *all, const struct draft *first, const struct point *at, uint32_t nth)
{
    struct point *p = arena_alloc(&all->arena, sizeof *p);
    if (p == NULL)
        return;
    *p = *at;
    struct candidate c = {.row = ROW_SEVERAL, .draft = *first, .rank = nth + p->rank, .is_longest = true};
    struct draft_fault *f = &c.draft.fault[c.draft.n++];
    *f = (struct draft_fault){.point = p, .action = REAL_PAUSE, .nodes = 1U << p->node, .length = LONGEST_FAULT};
    if (real_may(all->fault_free->plan, REAL_PAUSE, SCOPE_NODE, p->node, &f->length))
        add(all, c);
    ns length = RESTART;
    f->action = REAL_CRASH;
    f->is_after = true;
    if (!stays_down(all->fault_free, p->node) &&
        real_may(all->fault_free->plan, REAL_CRASH, SCOPE_NODE, p->node, &length))
        add_with_length(all, c, length, 0);
}

/* Tries the second fault of a harmful pair alone. The first may only have led the search to this moment. */
static void add_second_alone(struct candidates *all, struct draft_fault second, const struct trial *t)
{
    const enum row row = second.action == REAL_CRASH ? ROW_WORKER_CRASHES : ROW_WORKER_PAUSES;
    second.point = NULL;
    for (const struct real_event *e = t->run->events; e < t->run->events + t->run->n_events; e++)
        if (e->kind == REAL_FAULT_BEGINS)
            second.at = e->at / NS_PER_MS * NS_PER_MS;
    if (second.at < all->fault_free->run->end)
        add(all, (struct candidate){.row = row, .draft = {{second}, 1}});
}

bool candidates_learn(struct candidates *all, struct candidate played, const struct trial *t)
{
    const enum real_action first = played.draft.fault[0].action;
    const bool is_harmless = !trial_harms(t) && trial_is_judged(t);
    const bool recovers = is_harmless && played.draft.n == 1 && (first == REAL_CRASH || first == REAL_DEPLOY);
    struct recovery recovery;
    ns lengths[MOMENTS_MAX];
    const bool is_new = points_of_recovery(t, &all->arena, &all->steps, recovers ? &recovery : NULL);
    for (uint32_t i = 0; recovers && i < recovery.n && all->planned[ROW_SEVERAL] < SECOND_FAULTS; i++)
        add_second_faults(all, &played.draft, &recovery.point[i], i);
    if (played.draft.n == 2 && trial_harms(t))
        add_second_alone(all, played.draft.fault[1], t);
    const uint32_t n = played.is_longest && !trial_harms(t) ? lengths_of(t, lengths) : 0;
    for (uint32_t i = 0; i < n; i++)
        add_with_length(all, played, lengths[i], is_new ? i : i + LESS_LIKELY);
    return is_new;
}
