/* SPDX-License-Identifier: MIT
 *
 * serial.c - enumerates the reference results: those of a set of starts that run serially, without faults.
 * result_part.h defines the words.
 *
 * This is a depth-first search over the choices of a scheduler. play() runs until there is a choice, choose() tries
 * each alternative from a snapshot, is_new() prunes visited states, and record() lists a result.
 *
 * SERIAL_WHOLE chooses the order of the starts. The next start begins when the run has settled: the previous start has
 * ended or only polls, and its leases have expired. It does not wait for plain rows to expire, or no idempotency key
 * would ever stop a second charge. SERIAL_ALL adds five choices:
 *
 *  1. The next start begins as soon as the others only wait. So a client can get its answer before it gives up.
 *  2. Between two rounds of a loop, a start that holds no lock is suspended (*parked*), and another goes on. So two
 *     workers can share the jobs.
 *  3. An optional start ends between two rounds. That run still counts as whole, but see endings.c.
 *  4. A start that stopped midway in the judged run ends after one of its changes. That run is not whole.
 *  5. While a start holds a lock, another is refused by its first step, `acquire try`, and does the rest later.
 *
 * Three kinds of run must not become references:
 *
 *  - A run of SERIAL_ALL in which some step has both succeeded and changed the result more often than in any run of
 *    SERIAL_WHOLE. This tells "charged twice" from "stopped before the second write".
 *  - A run that is not whole, if other starts have made up for every step. Then nothing is half done, and a new result
 *    means that the stop has changed the order, as when an old job's value is written last.
 *  - A whole run that breaks a rule.
 *
 * A planned switchover or a worker's own time limit makes some writes fail even without faults, and under a fault they
 * may succeed. So if a write fails, the search is repeated without the nodes that only promote and demote replicas
 * (*operators*), and without the threads that only give a job back.
 */
#include <stdlib.h>

#include "model/program/access.h"
#include "model/program/graph.h"
#include "model/tables/row_data.h"
#include "scenarios/src/oracle/result_part.h"

#define SERIAL_EVENTS 2000000
#define LOW_EFFORT_EVENTS 1000
#define SEEN_SLOTS 32768
#define FINAL_EVENTS 32 /* record_if_final() tries for so many events after a change: enough for its answer */
#define DEPTH_MAX 200
#define IDLE_STOPS_MAX 3 /* choice 4 is tried after at most so many changes in a row that no result shows */

enum phase { PHASE_WAITING, PHASE_RUNNING, PHASE_PARKED, PHASE_OVER };

/* A node of the search tree: the scheduler's state beside the simulator's. Each branch gets a copy. `ran` counts the
 * starts that have begun. `stopped` says that choice 4 was taken, and `offered` that choice 1 has been tried since the
 * last change. */
struct node {
    struct start_state {
        uint8_t phase, idle_stops;
        uint16_t parked;     /* in PHASE_PARKED: the suspended thread */
        uint32_t rounds;     /* finished rounds that changed the result, of loops that keep variables */
        uint32_t changed_at; /* 1 + the step that last changed the result in the round under way; 0: none has */
    } start[STARTS_MAX];
    struct step_counts counts;
    uint32_t ran, depth;
    uint8_t begun; /* one bit for each worker that was started or taken down */
    bool stopped, offered;
    uint8_t tried; /* a bit for each worker that choice 5 has been tried with */
    ns changed_at;
    uint32_t quiet; /* events since changed_at: the last change of the result, or the last choice */
    uint64_t hash;  /* of the result */
};

struct serial {
    struct result_judge *j;
    struct observer *o;
    struct references *out;
    enum serial_depth depth;
    uint64_t events_most;
    bool change_failed, without_time_limits;
    uint32_t n_seen;
    uint64_t seen[SEEN_SLOTS];
};

static void play(struct serial *x, struct node n);

static uint16_t process_of_start(const struct serial *x, uint32_t i)
{
    return x->j->worker[x->out->starts.start[i].worker];
}

/* The start that this process has now; NONE32: none. */
static uint32_t start_of(const struct serial *x, const struct node *n, uint16_t process)
{
    for (uint32_t i = 0; i < x->out->starts.n; i++)
        if (process_of_start(x, i) == process &&
            (n->start[i].phase == PHASE_RUNNING || n->start[i].phase == PHASE_PARKED))
            return i;
    return NONE32;
}

static bool gives_up(struct serial *x, const struct node *n)
{
    x->out->incomplete[x->depth] |= x->o->events > x->events_most || n->depth > DEPTH_MAX || x->j->arena.failed;
    return x->out->incomplete[x->depth];
}

/* --- branches --------------------------------------------------------------------------------------------------- */

static void *branch_point(struct serial *x)
{
    void *copy = malloc(run_copy_size(x->o->r));
    if (copy != NULL)
        run_copy(x->o->r, copy);
    x->j->arena.failed |= copy == NULL;
    return copy;
}

static void go_back(struct serial *x, const void *copy)
{
    run_back(x->o->r, copy);
    observer_moved(x->o);
}

/* Whether the run broke a rule that no result can excuse. The other rules are judged by means of these very runs. */
static bool has_done_harm(const struct serial *x)
{
    const rule_set harms = rules_usually(SEVERITY_HARM) & ~rules_excused_by(WITH_ONLY_RESULT);
    const struct violation *v;
    for (uint32_t i = query_violations(x->o->r->sim, &v); i-- > 0;)
        if (harms >> v[i].invariant & 1)
            return true;
    return false;
}

/* What the future of a start depends on, apart from the data. One that can change nothing more has no future. */
static uint64_t start_key(const struct serial *x, const struct node *n, uint32_t i)
{
    const struct start_state *start = &n->start[i];
    if (start->phase == PHASE_OVER || start->phase == PHASE_WAITING ||
        !query_starts(x->o->r->sim, process_of_start(x, i)).goes_on)
        return start->phase;
    return (uint64_t)start->rounds << 16 | (uint64_t)start->idle_stops << 8 | start->phase;
}

/* Adds the node to the visited set (open addressing; 0 is an empty slot), and returns whether it is new. `how` tells
 * the kinds of choice apart. The key is lossy: two nodes with one key may differ in data that is left out. A missed
 * result causes a false alarm at worst, and an exact key would give too many orders even for a few jobs. */
static bool is_new(struct serial *x, const struct node *n, uint32_t how)
{
    uint64_t key = hash_step(hash_step(n->hash, (uint64_t)how << 2 | (uint64_t)has_done_harm(x) << 1 | n->stopped),
                             hash_bytes(n->counts.changed, sizeof n->counts.changed));
    for (uint32_t i = 0; i < x->out->starts.n; i++)
        key = hash_step(key, start_key(x, n, i));
    for (uint16_t i = 0; i < (uint16_t)x->o->r->model.n_clients; i++) {
        key = hash_step(key, x->o->step[i] != NONE32 && x->o->roles[x->o->step[i]] & STEP_CHANGE_AHEAD);
        for (uint16_t k = 0; k < (uint16_t)n_grantable(&x->o->r->model); k++)
            key = hash_step(key, query_has(x->o->r->sim, i, k));
    }
    for (uint32_t i = 0; i < x->j->scope.workers; i++)
        key = hash_step(key, sim_process_up(x->o->r->sim, x->j->worker[i]));
    for (uint64_t left = x->out->lost; left != 0; left &= left - 1)
        key = hash_step(key, sim_process_up(x->o->r->sim, lowest_bit(left)));
    uint64_t slot = hash_mix(key) % SEEN_SLOTS;
    while (x->seen[slot] != 0 && x->seen[slot] != (key | 1))
        slot = (slot + 1) % SEEN_SLOTS;
    if (x->seen[slot] != 0)
        return false;
    x->seen[slot] = key | 1;
    x->out->incomplete[x->depth] |= ++x->n_seen > SEEN_SLOTS / 2;
    return true;
}

static bool leaves_a_step_undone(const struct serial *x, const struct node *n)
{
    for (uint32_t k = 0; k < STEP_KINDS; k++)
        if (n->counts.done[k] < x->out->most.done[k])
            return true;
    return false;
}

static void record(struct serial *x, const struct node *n)
{
    struct references *out = x->out;
    if (n->stopped && !leaves_a_step_undone(x, n))
        return;
    for (uint32_t i = 0; i < out->starts.n; i++)
        if (n->start[i].phase == PHASE_PARKED || (n->start[i].phase == PHASE_WAITING && !out->starts.start[i].optional))
            return;
    for (uint32_t k = 0; k < STEP_KINDS && x->depth == SERIAL_WHOLE; k++) {
        out->most.done[k] = n->counts.done[k] > out->most.done[k] ? n->counts.done[k] : out->most.done[k];
        out->most.changed[k] = n->counts.changed[k] > out->most.changed[k] ? n->counts.changed[k]
                                                                           : out->most.changed[k];
    }
    if (!n->stopped && !x->j->keeps_all_references &&
        (has_done_harm(x) || (!x->j->calm_breaks_line && result_breaks_always_line(x->j, x->o->r->sim)))) {
        out->breaks_rule = true;
        return;
    }
    for (uint32_t i = 0; i < out->list.n; i++) {
        struct reference *r = &out->list.row[i];
        if (r->result.hash != n->hash)
            continue;
        r->starts = n->ran > r->starts && x->depth == SERIAL_WHOLE ? n->ran : r->starts;
        r->whole |= !n->stopped;
        return;
    }
    result_read(&x->j->subjects, x->o->r->sim, &x->j->scratch[0]);
    *LIST_ADD(&x->j->arena, &out->list) = (struct reference){result_kept(&x->j->arena, &x->j->scratch[0]),
                                                             x->depth == SERIAL_WHOLE ? n->ran : 0, !n->stopped};
}

static bool holds_something(const struct serial *x, uint16_t process)
{
    const struct model_plan *p = &x->o->r->model;
    for (uint16_t i = 0; i < (uint16_t)p->n_clients; i++)
        for (uint16_t k = 0; process_of_client(p, i) == process && k < (uint16_t)n_grantable(p); k++)
            if (query_has(x->o->r->sim, i, k))
                return true;
    return false;
}

/* NOLINTBEGIN(misc-no-recursion): at most DEPTH_MAX deep */
static void go_on(struct serial *x, struct node n)
{
    n.depth++;
    n.offered = false;
    n.changed_at = sim_now(x->o->r->sim);
    n.quiet = 0;
    observer_moved(x->o);
    play(x, n);
}

static void take_down(struct serial *x, struct node n, uint32_t worker)
{
    uint32_t i = start_of(x, &n, x->j->worker[worker]);
    if (i != NONE32)
        n.start[i].phase = PHASE_OVER;
    n.begun |= (uint8_t)(1U << worker);
    sim_switch_off(x->o->r->sim, x->j->worker[worker], NS_NEVER, 0);
    go_on(x, n);
}

/* Whether start i may begin or resume. The starts of one worker keep their order. An earlier start that still has
 * something to do or to release must first be ended by take_down(), as a separate choice. */
static bool may_begin(const struct serial *x, const struct node *n, uint32_t i)
{
    const struct start_set *all = &x->out->starts;
    uint16_t process = process_of_start(x, i);
    if (n->start[i].phase != PHASE_WAITING)
        return n->start[i].phase == PHASE_PARKED;
    for (uint32_t k = 0; k < i; k++) {
        if (all->start[k].worker != all->start[i].worker)
            continue;
        if (n->start[k].phase == PHASE_PARKED || (n->start[k].phase == PHASE_WAITING && !all->start[k].optional) ||
            (n->start[k].phase == PHASE_RUNNING && query_starts(x->o->r->sim, process).goes_on))
            return false;
        /* The earlier one can do all that this one can, and leaves this one for later. */
        if (n->start[k].phase == PHASE_WAITING && all->start[i].optional && all->start[k].stops >= all->start[i].stops)
            return false;
    }
    return true;
}

/* Whether the client is a watchdog: a further thread of a worker, whose only change is to give a job back. */
static bool is_time_limit(const struct result_judge *j, uint32_t client)
{
    const struct model_plan *p = &j->c->model;
    const struct client_plan *c = &p->clients[client];
    bool gives_back = false;
    if (c->keeps_for != NONE16 || c->thread == p->sim->processes[process_of_client(p, client)].first_thread)
        return false;
    for (uint32_t pc = c->code; pc < program_end(p, client); pc++) {
        if (!(j->subjects.roles[pc] & STEP_CHANGES))
            continue;
        if (!statement_only_gives_job_back(p, &p->code[pc]))
            return false;
        gives_back = true;
    }
    return gives_back;
}

static bool has_time_limit(const struct result_judge *j)
{
    for (uint32_t i = 0; i < j->c->model.n_clients; i++)
        if (is_time_limit(j, i))
            return true;
    return false;
}

static void hold_time_limits(struct serial *x, uint16_t process)
{
    const struct model_plan *p = &x->j->c->model;
    for (uint32_t i = 0; i < p->n_clients; i++)
        if (process_of_client(p, i) == process && is_time_limit(x->j, i))
            sim_hold_thread(x->o->r->sim, p->clients[i].thread, true);
}

static void begin(struct serial *x, struct node n, uint32_t i)
{
    const struct start_set *all = &x->out->starts;
    struct sim *s = x->o->r->sim;
    uint16_t process = process_of_start(x, i);
    if (n.start[i].phase == PHASE_PARKED) {
        sim_hold_thread(s, n.start[i].parked, false);
    } else if (n.begun >> all->start[i].worker & 1) {
        sim_switch_off(s, process, NS_NEVER, 0);
        sim_restart(s, process, 0);
    } else {
        sim_start(s, process);
    }
    if (x->without_time_limits && n.start[i].phase == PHASE_WAITING)
        hold_time_limits(x, process);
    for (uint32_t k = 0; k < i; k++)
        n.start[k].phase = all->start[k].worker == all->start[i].worker ? PHASE_OVER : n.start[k].phase;
    n.ran += n.start[i].phase == PHASE_WAITING;
    n.start[i].phase = PHASE_RUNNING;
    n.begun |= (uint8_t)(1U << all->start[i].worker);
    go_on(x, n);
}

static bool starts_again(const struct serial *x, uint32_t i)
{
    const struct start_set *all = &x->out->starts;
    return i + 1 < all->n && all->start[i + 1].worker == all->start[i].worker;
}

/* Whether switching this worker off is allowed and can matter: it still runs or holds a grant, or it is pinged. */
static bool may_take_down(const struct serial *x, const struct node *n, uint32_t worker)
{
    uint16_t process = x->j->worker[worker];
    uint32_t i = start_of(x, n, process);
    bool pinged = x->j->pinged >> worker & 1;
    if (i == NONE32)
        return pinged && x->out->starts.may_be_down >> worker & 1 && !(n->begun >> worker & 1);
    if (x->out->starts.runs_to_end && !starts_again(x, i))
        return false;
    return n->start[i].phase == PHASE_RUNNING && x->out->starts.start[i].optional &&
           (pinged || query_starts(x->o->r->sim, process).goes_on || holds_something(x, process));
}

/* Tries each start as the next to run. If the run has not `settled`, this is choice 1 or 2. `last` is the start that
 * has just been parked, or NONE32. */
static void choose(struct serial *x, struct node n, bool settled, uint32_t last)
{
    if (settled)
        record(x, &n);
    void *copy = gives_up(x, &n) || !is_new(x, &n, settled ? NONE16 : last) ? NULL : branch_point(x);
    for (uint32_t i = 0; copy != NULL && i < x->out->starts.n; i++)
        if (i != last && may_begin(x, &n, i)) {
            begin(x, n, i);
            go_back(x, copy);
        }
    for (uint32_t worker = 0; copy != NULL && settled && worker < x->j->scope.workers; worker++)
        if (may_take_down(x, &n, worker)) {
            take_down(x, n, worker);
            go_back(x, copy);
        }
    free(copy);
}

/* --- the further choices of SERIAL_ALL ------------------------------------------------------------------------- */

static bool another_holds_something(const struct serial *x, uint16_t process)
{
    for (uint32_t i = 0; i < x->j->scope.workers; i++)
        if (x->j->worker[i] != process && holds_something(x, x->j->worker[i]))
            return true;
    return false;
}

/* Whether all running starts with a change ahead are blocked or polling. A start that is about to get its lock is not:
 * if the next began now, the two could race, and the result of that race would count as right. */
static bool only_waits(const struct serial *x, const struct node *n)
{
    const struct model_plan *p = &x->o->r->model;
    for (uint16_t i = 0; i < (uint16_t)p->n_clients; i++) {
        uint32_t pc = x->o->step[i], start = pc == NONE32 ? NONE32 : start_of(x, n, process_of_client(p, i));
        if (start == NONE32 || !(x->o->roles[pc] & STEP_CHANGE_AHEAD) || n->start[start].phase == PHASE_PARKED)
            continue;
        if (x->j->asks_of_step[pc] != 0 && !another_holds_something(x, process_of_client(p, i)))
            return false;
        uint32_t loop = x->o->roles[pc] & STEP_POLLS ? loop_around(p, pc) : NONE32;
        bool polls = loop != NONE32 && n->start[start].changed_at <= p->code[loop].jump;
        if (!polls && query_waits_at(x->o->r->sim, i) == NULL)
            return false;
    }
    return true;
}

/* Returns a time after which every standby has what was written. */
static ns time_to_replicate(const struct model_plan *p)
{
    ns time = 0;
    for (uint32_t i = 0; i < p->n_replica_sets; i++)
        time = p->replica_sets[i].lag + NS_PER_S > time ? p->replica_sets[i].lag + NS_PER_S : time;
    return time;
}

/* Explores choice 1, and restores the run. Returns false if that choice is not possible yet. */
static bool let_another_begin(struct serial *x, const struct node *n)
{
    struct sim *s = x->o->r->sim;
    ns at = n->changed_at + time_to_replicate(&x->o->r->model);
    if (sim_next_at(s) <= at || (sim_next_at(s) != NS_NEVER && !sim_next_event(s).rests) || !only_waits(x, n))
        return false;
    if (sim_next_at(s) - sim_now(s) <= x->o->r->c->sim.sync_ns) /* a server may still be writing its answer to disk */
        return false;
    void *copy = branch_point(x);
    if (copy == NULL)
        return true;
    sim_pass_time(s, at > sim_now(s) ? at : sim_now(s));
    choose(x, *n, false, NONE32);
    go_back(x, copy);
    free(copy);
    return true;
}

/* Explores choice 3 for start i, or choice 4 if part_way, and restores the run. */
static void try_ending(struct serial *x, struct node n, uint32_t i, bool part_way)
{
    void *copy = branch_point(x);
    if (copy == NULL)
        return;
    n.stopped |= part_way;
    take_down(x, n, x->out->starts.start[i].worker);
    go_back(x, copy);
    free(copy);
}

/* Plays on without this program of a lost replica, and comes back. */
static void try_without(struct serial *x, const struct node *n, uint16_t process)
{
    void *copy = branch_point(x);
    if (copy == NULL)
        return;
    sim_switch_off(x->o->r->sim, process, NS_NEVER, 0);
    go_on(x, *n);
    go_back(x, copy);
    free(copy);
}

/* Explores choice 2 for start i, and restores the run. */
static void try_parking(struct serial *x, struct node n, uint32_t i, uint16_t client)
{
    void *copy = holds_something(x, process_of_start(x, i)) ? NULL : branch_point(x);
    if (copy == NULL)
        return;
    n.start[i].phase = PHASE_PARKED;
    n.start[i].parked = x->o->r->model.clients[client].thread;
    sim_hold_thread(x->o->r->sim, n.start[i].parked, true);
    ns lag = time_to_replicate(&x->o->r->model);
    for (ns until = observer_later(x->o, lag); lag > 0 && observer_step(x->o, until);)
        continue;
    choose(x, n, false, i);
    go_back(x, copy);
    free(copy);
}

/* Returns the program's `acquire try`, if it has a handler and only timed steps come before it. Else NONE32. */
static uint32_t first_try(const struct model_plan *p, uint16_t client)
{
    const struct instr *k = &p->code[p->clients[client].code];
    while (step_is(k, HAS_LENGTH))
        k++;
    return k->op == OP_ACQUIRE && k->acquire_mode == ACQUIRE_TRY && k->handlers.n > 0 ? (uint32_t)(k - p->code)
                                                                                      : NONE32;
}

static void hold_running_starts(struct serial *x, const struct node *n, bool hold)
{
    for (uint32_t i = 0; i < x->out->starts.n; i++)
        if (n->start[i].phase == PHASE_RUNNING)
            sim_hold_thread(x->o->r->sim, x->o->r->c->sim.processes[process_of_start(x, i)].first_thread, hold);
}

/* Explores choice 5 for start i. The refused start is parked at once, so it cannot race with the holder. */
static void try_refusal(struct serial *x, struct node *n, uint32_t i)
{
    struct observer *o = x->o;
    const uint8_t worker = (uint8_t)(1U << x->out->starts.start[i].worker);
    if ((n->begun | n->tried) & worker)
        return;
    const uint16_t process = process_of_start(x, i), thread = o->r->c->sim.processes[process].first_thread;
    const uint16_t client = o->r->model.actor_of[thread].client;
    const uint32_t pc = first_try(&o->r->model, client);
    void *copy = pc != NONE32 && another_holds_something(x, process) ? branch_point(x) : NULL;
    if (copy == NULL)
        return;
    n->tried |= worker;
    hold_running_starts(x, n, true);
    sim_start(o->r->sim, process);
    observer_moved(o);
    bool has_asked = false, goes_on = true;
    for (ns until = observer_later(o, x->j->scope.settle); goes_on && (!has_asked || o->step[client] == pc);) {
        goes_on = !gives_up(x, n) && observer_step(o, until) && o->client == NONE16;
        has_asked |= o->step[client] == pc;
    }
    if (goes_on && !holds_something(x, process) && o->step[client] != NONE32 &&
        o->roles[o->step[client]] & STEP_CHANGE_AHEAD) {
        struct node refused = *n;
        hold_running_starts(x, n, false);
        sim_hold_thread(o->r->sim, thread, true);
        refused.start[i].phase = PHASE_PARKED;
        refused.start[i].parked = thread;
        refused.begun |= worker;
        go_on(x, refused);
    }
    go_back(x, copy);
    free(copy);
}

/* --- one run ------------------------------------------------------------------------------------------------------ */

static bool result_changed(struct serial *x, struct node *n)
{
    const uint64_t hash = observed_result_hash(&x->j->subjects, x->o, &x->j->scratch[0]);
    if (hash == n->hash)
        return false;
    n->hash = hash;
    n->changed_at = sim_now(x->o->r->sim);
    n->quiet = 0;
    n->offered = false;
    idle_look_later(&x->o->r->idler, x->o->r->sim);
    return true;
}

/* Counts the change that start i (NONE32: no start) has just tried, and explores stopping there. Returns false if the
 * run must be dropped, because the step has been done too often. */
static bool after_change(struct serial *x, struct node *n, uint32_t i)
{
    uint32_t pc = x->o->pc, kind = x->j->step_kind[pc];
    const uint16_t process = process_of_client(&x->o->r->model, x->o->client);
    bool changed = result_changed(x, n), done = changed || x->o->succeeded;
    x->change_failed |= !done;
    if (!done && some_primary_is_missing(x->j, x->o->r->sim))
        x->j->scope.meets_outage = x->out->incomplete[SERIAL_ALL] = true;
    if (done && n->counts.done[kind] < UINT16_MAX)
        n->counts.done[kind]++;
    if (changed && n->counts.changed[kind] < UINT16_MAX)
        n->counts.changed[kind]++;
    if (done && !(x->out->lost & process_bit(process)))
        x->out->kinds_of_others |= UINT64_C(1) << kind;
    else if (changed)
        try_without(x, n, process);
    if (x->depth == SERIAL_WHOLE || !done)
        return true;
    if (n->counts.done[kind] > x->out->most.done[kind] && n->counts.changed[kind] > x->out->most.changed[kind])
        return false;
    if (i == NONE32 || (!changed && n->start[i].idle_stops == IDLE_STOPS_MAX))
        return true;
    n->start[i].changed_at = changed ? pc + 1 : n->start[i].changed_at;
    n->start[i].idle_stops = changed ? 0 : n->start[i].idle_stops + 1;
    if (x->out->starts.start[i].stops)
        try_ending(x, *n, i, true);
    return true;
}

/* Whether a variable carries over into the loop's next round. If none does, all of its rounds begin alike. */
static bool loop_has_memory(const struct result_judge *j, uint32_t end)
{
    const struct model_plan *p = &j->c->model;
    const uint64_t *live = &j->flow->live[(size_t)p->code[end].jump * j->flow->live_words];
    for (uint32_t pc = p->code[end].jump; pc < end; pc++) {
        const struct var_span set = step_sets(p, &p->code[pc]);
        for (uint32_t var = set.first; var < set.first + set.n && p->code[pc].origin == 0; var++)
            if (set.shared || live[var / 64] >> var % 64 & 1)
                return true;
    }
    return step_ends_thread(&p->code[end]);
}

/* Explores choices 2 and 3. Returns false if the search has been here before. */
static bool after_round(struct serial *x, struct node *n, uint32_t i)
{
    uint32_t pc = x->o->pc, changed_at = n->start[i].changed_at;
    uint16_t client = x->o->client;
    if (!x->o->succeeded || changed_at <= x->o->r->model.code[pc].jump || changed_at > pc)
        return true;
    n->start[i].changed_at = 0;
    n->start[i].rounds += loop_has_memory(x->j, pc);
    if (!is_new(x, n, NONE16 + 1 + pc * STARTS_MAX + i))
        return false;
    if (x->out->starts.start[i].optional && !x->out->starts.runs_to_end)
        try_ending(x, *n, i, false);
    try_parking(x, *n, i, client);
    return true;
}

static bool workers_have_ended(const struct serial *x)
{
    const struct model_plan *p = &x->o->r->model;
    for (uint16_t i = 0; i < (uint16_t)p->n_clients; i++) {
        uint32_t pc = x->o->step[i];
        if (pc != NONE32 && x->j->is_worker[process_of_client(p, i)] &&
            (x->o->roles[pc] & (STEP_POLLS | STEP_CHANGE_AHEAD)) != STEP_POLLS)
            return false;
    }
    return true;
}

static bool plain_rows_expire(const struct table_plan *t) { return t->expiry != 0 && t->kind == TABLE_PLAIN; }

static bool some_plain_rows_expire(const struct model_plan *p)
{
    for (uint32_t i = 0; i < p->n_tables; i++)
        if (plain_rows_expire(&p->tables[i]))
            return true;
    return false;
}

/* When the next start has to begin, so that all starts come before a plain row expires. */
static ns before_expiry(const struct serial *x)
{
    const struct model_plan *p = &x->o->r->model;
    struct sim *s = x->o->r->sim;
    ns least = NS_NEVER;
    for (const struct table_plan *t = p->tables; t != NULL && t < p->tables + p->n_tables; t++) {
        if (!plain_rows_expire(t))
            continue;
        ns now = thread_clock(s, p->services[t->service].thread, CLOCK_WALL);
        for (uint32_t row = t->first_row; row < (uint32_t)t->first_row + t->rows; row++) {
            struct value at = query_cell(s, cell_at(p, row, t->expiry - 1U));
            least = at.tag == TAG_NS && at.v > now && at.v - now < least ? at.v - now : least;
        }
    }
    return least == NS_NEVER ? NS_NEVER : observer_later(x->o, least / (2 * (ns)STARTS_MAX));
}

/* Once no program can change any data, even from its start, every order of the other starts gives this result. */
static bool record_if_final(struct serial *x, const struct node *n)
{
    if (n->quiet > FINAL_EVENTS || !query_data_is_final(x->o->r->sim))
        return false;
    struct node last = *n;
    (void)result_changed(x, &last);
    for (uint32_t i = 0; i < x->out->starts.n; i++) {
        last.ran += last.start[i].phase == PHASE_WAITING;
        last.start[i].phase = PHASE_OVER;
    }
    record(x, &last);
    return true;
}

/* Two workers may overwrite each other for ever in just one order. Such a run is cut off at the limits of
 * probe_endless(). Otherwise it would use the whole budget, and every replay would spend that again. */
static bool never_settles(const struct serial *x, ns changing_for, uint32_t events)
{
    return events > PROBE_EVENTS && changing_for / PROBE_SETTLES > x->j->scope.settle;
}

static void play(struct serial *x, struct node n)
{
    const ns began = n.changed_at;
    ns latest = NS_NEVER;
    struct observer *o = x->o;
    const bool avoids_expiry = x->depth == SERIAL_WHOLE && some_plain_rows_expire(&o->r->model);
    for (uint32_t events = 0; !gives_up(x, &n) && !record_if_final(x, &n); events++) {
        x->out->incomplete[x->depth] |= never_settles(x, n.changed_at - began, events);
        if (x->depth == SERIAL_ALL && !n.offered)
            n.offered = let_another_begin(x, &n);
        for (uint32_t i = 0; x->depth == SERIAL_ALL && i < x->out->starts.n; i++)
            try_refusal(x, &n, i);
        ns until = observer_later(o, n.changed_at + x->j->scope.settle - sim_now(o->r->sim));
        if (!avoids_expiry || !workers_have_ended(x))
            latest = NS_NEVER;
        else if (latest == NS_NEVER)
            latest = before_expiry(x);
        until = latest < until ? latest : until;
        if (n.quiet++ > QUIET_EVENTS || !observer_step(o, until)) {
            if (o->broken) /* an error in some order takes only that order away; a limit may hide any result */
                x->out->incomplete[x->depth] |= o->r->end != END_FAILED ||
                                                failure_is_limit((enum model_failure)sim_fail_code(o->r->sim));
            else if (result_changed(x, &n))
                continue;
            else
                choose(x, n, true, NONE32);
            return;
        }
        if (o->client == NONE16)
            continue;
        uint32_t i = start_of(x, &n, process_of_client(&o->r->model, o->client));
        bool is_change = o->roles[o->pc] & STEP_CHANGES;
        if (is_change && !after_change(x, &n, i))
            return;
        if (!is_change && i != NONE32 && x->depth == SERIAL_ALL && !after_round(x, &n, i))
            return;
    }
}
/* NOLINTEND(misc-no-recursion) */

static bool others_make_changes(const struct result_judge *j)
{
    const struct model_plan *p = &j->c->model;
    for (uint32_t i = 0; i < p->n_clients; i++)
        if (p->clients[i].keeps_for == NONE16 && !j->is_worker[process_of_client(p, i)] &&
            j->subjects.roles[p->clients[i].code] & STEP_CHANGE_AHEAD)
            return true;
    return false;
}

/* Switches off the nodes that change the roles of replicas and are not workers. Returns whether there are any. */
static bool switch_operators_off(struct serial *x)
{
    const struct model_plan *p = &x->j->c->model;
    bool any = false;
    for (uint32_t i = 0; i < p->n_clients; i++) {
        const uint16_t process = process_of_client(p, i);
        bool operates = false;
        if (p->clients[i].keeps_for != NONE16 || p->clients[i].background || x->j->is_worker[process])
            continue;
        for (uint32_t pc = p->clients[i].code; pc < program_end(p, i); pc++)
            operates |= step_is(&p->code[pc], CHANGES_ROLE);
        if (operates)
            sim_switch_off(x->o->r->sim, process, NS_NEVER, 0);
        any |= operates;
    }
    observer_moved(x->o);
    return any;
}

static void play_from_start(struct serial *x)
{
    struct node n = {.offered = true, .hash = observed_result_hash(&x->j->subjects, x->o, &x->j->scratch[0])};
    if (others_make_changes(x->j))
        play(x, n);
    else
        choose(x, n, true, NONE32);
}

static void search(struct result_judge *j, struct references *out, enum serial_depth depth, uint64_t events)
{
    struct serial *x = calloc(1, sizeof *x);
    j->arena.failed |= x == NULL;
    if (x == NULL)
        return;
    x->j = j;
    x->o = &j->plain;
    x->out = out;
    x->depth = out->depth = depth;
    x->events_most = j->plain.events + events;
    observer_reset(x->o);
    if (!plan_is_opaque(&j->c->model))
        play_from_start(x);
    /* Each subset of them is down from the start. */
    for (uint64_t off = out->lost; off != 0; off = (off - 1) & out->lost) {
        observer_reset(x->o);
        for (uint64_t left = off; left != 0; left &= left - 1)
            sim_switch_off(x->o->r->sim, (uint16_t)lowest_bit(left), NS_NEVER, 0);
        observer_moved(x->o);
        play_from_start(x);
    }
    x->without_time_limits = x->change_failed && has_time_limit(j);
    if (x->without_time_limits || (x->change_failed && j->c->model.n_replicas > 0)) {
        observer_reset(x->o);
        memset(x->seen, 0, sizeof x->seen);
        x->n_seen = 0;
        if (switch_operators_off(x) || x->without_time_limits)
            play_from_start(x);
    }
    out->n_whole = depth == SERIAL_WHOLE ? out->list.n : out->n_whole;
    out->incomplete[depth] |= (out->list.n == 0 && !out->breaks_rule) || out->incomplete[SERIAL_WHOLE];
    free(x);
}

/* Whether the orders are too many even if only one worker has stopped. Samples crash all of them, again and again, and
 * each new set of starts would then use up the whole limit for nothing. */
static bool are_costly(struct result_judge *j)
{
    if (j->cost == COST_UNKNOWN) {
        const uint64_t hidden = j->subjects.hidden;
        struct references pilot = {.starts.n = (uint8_t)j->scope.workers};
        j->subjects.hidden = 0;
        for (uint8_t i = 0; i < pilot.starts.n; i++)
            pilot.starts.start[i] = (struct start){i, i == 0, i == 0};
        search(j, &pilot, SERIAL_WHOLE, SERIAL_EVENTS);
        search(j, &pilot, SERIAL_ALL, SERIAL_EVENTS);
        j->subjects.hidden = hidden;
        j->cost = pilot.incomplete[SERIAL_ALL] ? COST_HIGH : COST_LOW;
    }
    return j->cost == COST_HIGH;
}

bool effort_is_low(struct result_judge *j)
{
    return j->effort == EFFORT_LOW || (j->effort == EFFORT_SAMPLES && are_costly(j));
}

/* The orders of single starts are few, and every verdict begins with them. */
static uint64_t events_allowed(struct result_judge *j, const struct start_set *starts, enum serial_depth depth)
{
    bool restarts = false;
    for (uint32_t i = 1; i < starts->n; i++)
        restarts |= starts->start[i].worker == starts->start[i - 1].worker;
    return (depth == SERIAL_ALL || restarts) && effort_is_low(j) ? LOW_EFFORT_EVENTS : SERIAL_EVENTS;
}

const struct references *references_without(struct result_judge *j, const struct start_set *starts, uint64_t lost,
                                            enum serial_depth depth)
{
    ASSERT(starts->n <= STARTS_MAX);
    struct references *r = j->references;
    while (r != NULL && (memcmp(&r->starts, starts, sizeof *starts) != 0 || r->hidden != j->subjects.hidden ||
                         r->lost != lost || r->effort != j->effort))
        r = r->next;
    if (r == NULL) {
        r = arena_alloc(&j->arena, sizeof *r);
        if (r == NULL)
            return NULL;
        r->starts = *starts;
        r->hidden = j->subjects.hidden;
        r->lost = lost;
        r->effort = j->effort;
        r->next = j->references;
        j->references = r;
    }
    while (r->depth < depth && !j->arena.failed)
        search(j, r, r->depth + 1, events_allowed(j, starts, r->depth + 1));
    return j->arena.failed ? NULL : r;
}

const struct references *references_of(struct result_judge *j, const struct start_set *starts, enum serial_depth depth)
{
    return references_without(j, starts, 0, depth);
}

bool all_references_break_rules(const struct references *all)
{
    for (uint32_t i = 0; i < all->list.n; i++)
        if (all->list.row[i].whole)
            return false;
    return all->breaks_rule;
}

bool exceeds_every_reference(const struct result_judge *j, const struct references *whole, const struct result *r)
{
    const struct model_plan *p = &j->c->model;
    for (const struct instr *k = p->code; k < p->code + p->n_code && !whole->incomplete[SERIAL_WHOLE]; k++) {
        uint64_t kinds = 0;
        int64_t most = 0;
        for (uint32_t pc = 0; step_is(k, HAS_SIDE_EFFECT) && pc < p->n_code; pc++)
            if (step_is_effect(&p->code[pc], k->text) && j->subjects.roles[pc] & STEP_CHANGES)
                kinds |= UINT64_C(1) << j->step_kind[pc];
        for (uint64_t left = kinds; left != 0; left &= left - 1)
            most += whole->most.done[lowest_bit(left)];
        if (kinds != 0 && result_effects(r, k->text) > most)
            return true;
    }
    return false;
}
