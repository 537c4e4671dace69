/* SPDX-License-Identifier: MIT
 *
 * serial.c - enumerates the reference results: those of a set of starts that run serially, without faults.
 * result_part.h defines the words. Begin with enumerate_references(), at the end.
 *
 * This is a depth-first search over the choices of a scheduler. play() runs until there is a choice, and each
 * alternative is tried from a snapshot. visit() prunes states that were seen before, and record() lists a result.
 *
 * SERIAL_WHOLE chooses the order of the starts. The next start begins when the run has settled: the previous start has
 * ended or only polls, and its leases have expired. It does not wait for plain rows to expire, or no idempotency key
 * would ever stop a second charge. SERIAL_ALL adds five choices:
 *
 *  1. The next start begins as soon as the others only wait. So a client can get its answer before it gives up.
 *  2. Between two rounds of a loop, a start that holds no lock is suspended, and another goes on. So two workers can
 *     share the jobs.
 *  3. An optional start ends between two rounds. That run still counts as whole, but see endings.c.
 *  4. A start that stopped midway in the judged run ends after one of its changes. That run is not whole.
 *  5. While a start holds a lock, another is refused by its first step, `acquire try`, and does the rest later.
 *
 * Example: a and b each take two jobs, and write their name into each. SERIAL_WHOLE finds aabb and bbaa. Choice 2 adds
 * abab and the like. If a stopped midway in the judged run, choice 4 adds the runs in which it leaves a job half done.
 *
 * A planned switchover or a worker's own time limit makes some writes fail even without faults, and under a fault they
 * may succeed. So if a write fails, the search is repeated without the nodes that only promote and demote replicas
 * (*operators*), and without the threads that only give a job back (*watchdogs*).
 *
 * The *lost programs* (references.lost) are programs of replicas that a fault has stopped or cut off in the judged run.
 * The search also switches them off: at the start, and after each of their changes of the result.
 *
 * One reference too many is the dangerous error: a harmful run with that result then counts as right. A missing one
 * makes a right result look wrong.
 *
 * What must stay true:
 *  A. A run of SERIAL_ALL is no reference if some step has both succeeded and changed the result more often than in any
 *     run of SERIAL_WHOLE. This tells "charged twice" from "stopped before the second write".
 *  B. Nor is a run that is not whole, if other starts have made up for every step. Then nothing is half done, and a new
 *     result means that the stop has changed the order, as when an old job's value is written last.
 *  C. Nor is a whole run that breaks a rule.
 *  D. Each try_...() function leaves the simulator as it found it.
 *  E. A search that meets a limit marks its references as incomplete.
 */
#include <stdlib.h>

#include "model/program/access.h"
#include "model/program/graph.h"
#include "model/tables/row_data.h"
#include "scenarios/src/oracle/result_part.h"

#define VISITED_SLOTS 32768
#define VISITED_MAX (VISITED_SLOTS / 2) /* a fuller table would make linear probing slow */
#define CHOICES_MAX 200                 /* on one branch; each takes some frames of the stack, and a snapshot */
#define FINAL_EVENTS 32      /* we look for final data for so many events after a change: enough for its answer */
#define UNSEEN_CHANGES_MAX 3 /* choice 4 is tried after at most so many changes in a row that no result shows */
#define REPLICATION_MARGIN NS_PER_S        /* beyond a standby's lag, for the messages to and from it */
#define EXPIRY_SHARES (2 * (ns)STARTS_MAX) /* all starts together wait for at most half of a row's remaining life */

enum phase { PHASE_WAITING, PHASE_RUNNING, PHASE_SUSPENDED, PHASE_OVER };

struct start_state {
    uint8_t phase;
    uint8_t unseen_changes;   /* since its last change of the result */
    uint16_t suspended;       /* in PHASE_SUSPENDED: the thread */
    uint32_t rounds;          /* finished rounds that changed the result, of loops that keep variables */
    uint32_t pc_after_change; /* 1 + the step that last changed the result in the round under way; 0: none has */
};

/* Whether the start's last change of the result in the round under way was at the instruction pc, or at a later one. */
static inline bool last_change_is_from(const struct start_state *start, uint32_t pc)
{
    return start->pc_after_change > pc;
}

/* The scheduler's state on one branch of the search, beside the simulator's. Each alternative gets a copy. */
struct branch {
    struct start_state start[STARTS_MAX];
    struct step_counts counts;
    uint32_t starts_begun, choices;
    uint8_t touched_workers; /* a bit for each that was started or taken down */
    uint8_t refused_workers; /* a bit for each that choice 5 has been tried with */
    bool stopped_midway;     /* choice 4 was taken */
    bool tried_early_start;  /* choice 1 has been tried since quiet_since */
    ns quiet_since;          /* the last change of the result, or the last choice */
    uint32_t quiet_events;   /* since then */
    uint64_t result_hash;
};

struct search {
    struct result_judge *j;
    struct observer *run;
    struct references *out;
    enum serial_depth depth;
    uint64_t last_event; /* the end of the budget */
    bool change_failed, without_watchdogs;
    uint32_t n_visited;
    uint64_t visited[VISITED_SLOTS]; /* a hash set with open addressing; 0 is an empty slot */
};

static void play(struct search *search, struct branch branch);

static inline struct sim *sim_in(const struct search *search) { return search->run->r->sim; }
static inline const struct model_plan *plan_in(const struct search *search) { return &search->run->r->model; }

static inline uint16_t process_of_start(const struct search *search, uint32_t i)
{
    return search->j->worker[search->out->starts.start[i].worker];
}

/* The start that this process has now; NONE32: none. */
static uint32_t start_of(const struct search *search, const struct branch *branch, uint16_t process)
{
    for (uint32_t i = 0; i < search->out->starts.n; i++) {
        const bool is_alive = branch->start[i].phase == PHASE_RUNNING || branch->start[i].phase == PHASE_SUSPENDED;
        if (is_alive && process_of_start(search, i) == process)
            return i;
    }
    return NONE32;
}

/* Whether the process was given a lock, job or row, and has not given it back. Its lease may be over. */
static bool holds_something(const struct search *search, uint16_t process)
{
    const struct model_plan *plan = plan_in(search);
    for (uint16_t client = 0; client < (uint16_t)plan->n_clients; client++) {
        if (process_of_client(plan, client) != process)
            continue;
        for (uint16_t resource = 0; resource < (uint16_t)n_grantable(plan); resource++)
            if (query_has(sim_in(search), client, resource))
                return true;
    }
    return false;
}

static bool another_holds_something(const struct search *search, uint16_t process)
{
    for (uint32_t i = 0; i < search->j->scope.workers; i++)
        if (search->j->worker[i] != process && holds_something(search, search->j->worker[i]))
            return true;
    return false;
}

static inline bool has_change_ahead(const struct search *search, uint16_t client)
{
    const uint32_t pc = search->run->step[client];
    return pc != NONE32 && search->run->roles[pc] & STEP_CHANGE_AHEAD;
}

/* Whether the run broke a rule that no result can excuse. The other rules are judged by means of these very runs. */
static bool has_done_harm(const struct search *search)
{
    const rule_set harms = rules_usually(SEVERITY_HARM) & ~rules_excused_by(WITH_ONLY_RESULT);
    const struct violation *violations;
    for (uint32_t i = query_violations(sim_in(search), &violations); i-- > 0;)
        if (harms & RULE_BIT(violations[i].invariant))
            return true;
    return false;
}

/* --- limits, snapshots and visited states ------------------------------------------------------------------------- */

static inline void give_up(struct search *search) { search->out->incomplete[search->depth] = true; }
static inline bool has_given_up(const struct search *search) { return search->out->incomplete[search->depth]; }

static inline void check_limits(struct search *search, const struct branch *branch)
{
    if (search->run->events > search->last_event || branch->choices > CHOICES_MAX || search->j->arena.failed)
        give_up(search);
}

/* The caller frees it. NULL: no memory. */
static void *take_snapshot(struct search *search)
{
    void *snapshot = malloc(run_copy_size(search->run->r));
    if (snapshot == NULL)
        search->j->arena.failed = true;
    else
        run_copy(search->run->r, snapshot);
    return snapshot;
}

static void restore(struct search *search, const void *snapshot)
{
    run_back(search->run->r, snapshot);
    observer_moved(search->run);
}

/* Where a choice is made. This is part of a state's key, because each place has other alternatives. The four kinds
 * of values do not overlap. */
#define WHEN_SETTLED NONE16
#define WHEN_ALL_WAIT NONE32
static uint32_t when_suspended(uint32_t start) { return start; }
static uint32_t when_round_ends(uint32_t pc, uint32_t start) { return WHEN_SETTLED + 1 + pc * STARTS_MAX + start; }

/* What the future of a start depends on, apart from the data. One that can change nothing more has no future. */
static uint64_t start_key(const struct search *search, const struct branch *branch, uint32_t i)
{
    const struct start_state *start = &branch->start[i];
    const bool is_alive = start->phase == PHASE_RUNNING || start->phase == PHASE_SUSPENDED;
    if (!is_alive || !query_starts(sim_in(search), process_of_start(search, i)).goes_on)
        return start->phase;
    return (uint64_t)start->rounds << 16 | (uint64_t)start->unseen_changes << 8 | start->phase;
}

/* The key is lossy: two states with one key may differ in data that is left out. A missed result causes a false alarm
 * at worst, and an exact key would give too many orders even for a few jobs. */
static uint64_t state_key(const struct search *search, const struct branch *branch, uint32_t when)
{
    struct sim *sim = sim_in(search);
    const struct model_plan *plan = plan_in(search);
    const uint64_t situation = (uint64_t)when << 2 | (uint64_t)has_done_harm(search) << 1 | branch->stopped_midway;
    uint64_t key = hash_step(branch->result_hash, situation);
    key = hash_step(key, hash_bytes(branch->counts.changed, sizeof branch->counts.changed));
    for (uint32_t i = 0; i < search->out->starts.n; i++)
        key = hash_step(key, start_key(search, branch, i));
    for (uint16_t client = 0; client < (uint16_t)plan->n_clients; client++) {
        key = hash_step(key, has_change_ahead(search, client));
        for (uint16_t resource = 0; resource < (uint16_t)n_grantable(plan); resource++)
            key = hash_step(key, query_has(sim, client, resource));
    }
    for (uint32_t i = 0; i < search->j->scope.workers; i++)
        key = hash_step(key, sim_process_up(sim, search->j->worker[i]));
    for (uint64_t left = search->out->lost; left != 0; left &= left - 1)
        key = hash_step(key, sim_process_up(sim, lowest_bit(left)));
    return key;
}

/* Adds the state to the visited set, and returns whether it is new. */
static bool visit(struct search *search, const struct branch *branch, uint32_t when)
{
    ASSERT(search->n_visited < VISITED_SLOTS);
    const uint64_t key = state_key(search, branch, when), never_zero = key | 1;
    uint64_t slot = hash_mix(key) % VISITED_SLOTS;
    for (; search->visited[slot] != 0; slot = (slot + 1) % VISITED_SLOTS)
        if (search->visited[slot] == never_zero)
            return false;
    search->visited[slot] = never_zero;
    search->n_visited++;
    if (search->n_visited > VISITED_MAX)
        give_up(search);
    return true;
}

/* --- recording a result ------------------------------------------------------------------------------------------- */

static bool leaves_a_step_undone(const struct search *search, const struct branch *branch)
{
    for (uint32_t kind = 0; kind < STEP_KINDS; kind++)
        if (branch->counts.done[kind] < search->out->most.done[kind])
            return true;
    return false;
}

static bool some_start_must_go_on(const struct search *search, const struct branch *branch)
{
    for (uint32_t i = 0; i < search->out->starts.n; i++) {
        const uint8_t phase = branch->start[i].phase;
        if (phase == PHASE_SUSPENDED || (phase == PHASE_WAITING && !search->out->starts.start[i].optional))
            return true;
    }
    return false;
}

static void raise_counts(struct step_counts *most, const struct step_counts *counts)
{
    for (uint32_t kind = 0; kind < STEP_KINDS; kind++) {
        if (counts->done[kind] > most->done[kind])
            most->done[kind] = counts->done[kind];
        if (counts->changed[kind] > most->changed[kind])
            most->changed[kind] = counts->changed[kind];
    }
}

static bool breaks_a_rule(const struct search *search)
{
    if (has_done_harm(search))
        return true;
    return !search->j->calm_breaks_line && result_breaks_always_line(search->j, sim_in(search));
}

/* The reference with the run's present result, which has this hash. It is added if there is none. */
static struct reference *find_or_add_reference(struct search *search, uint64_t hash)
{
    struct result_judge *j = search->j;
    struct references *out = search->out;
    for (uint32_t i = 0; i < out->list.n; i++)
        if (out->list.row[i].result.hash == hash)
            return &out->list.row[i];
    result_read(&j->subjects, sim_in(search), &j->scratch[0]);
    struct reference *added = LIST_ADD(&j->arena, &out->list);
    *added = (struct reference){.result = result_kept(&j->arena, &j->scratch[0])};
    return added;
}

/* Lists the result of a run that has settled, unless B or C at the top of this file forbids it. */
static void record(struct search *search, const struct branch *branch)
{
    const bool is_whole = !branch->stopped_midway;
    ASSERT(is_whole || search->depth == SERIAL_ALL);
    if (!is_whole && !leaves_a_step_undone(search, branch))
        return;
    if (some_start_must_go_on(search, branch))
        return;
    if (search->depth == SERIAL_WHOLE) {
        raise_counts(&search->out->most, &branch->counts);
        if (search->j->subjects.keeps_expired != 0)
            search->j->forgetful_in_turn |= query_forgotten(sim_in(search)).tables;
    }
    if (is_whole && !search->j->keeps_all_references && breaks_a_rule(search)) {
        search->out->breaks_rule = true;
        return;
    }
    struct reference *reference = find_or_add_reference(search, branch->result_hash);
    reference->whole |= is_whole;
    if (search->depth == SERIAL_WHOLE && branch->starts_begun > reference->starts)
        reference->starts = branch->starts_begun;
}

/* --- watchdogs and operators -------------------------------------------------------------------------------------- */

/* Whether the client is a further thread of a worker, whose only change is to give a job back. */
static bool is_watchdog(const struct result_judge *j, uint32_t client)
{
    const struct model_plan *plan = &j->c->model;
    const uint16_t main_thread = plan->sim->processes[process_of_client(plan, client)].first_thread;
    if (plan->clients[client].keeps_for != NONE16 || plan->clients[client].thread == main_thread)
        return false;
    bool gives_back = false;
    for (uint32_t pc = plan->clients[client].code; pc < program_end(plan, client); pc++) {
        if (!(j->subjects.roles[pc] & STEP_CHANGES))
            continue;
        if (!statement_only_gives_job_back(plan, &plan->code[pc]))
            return false;
        gives_back = true;
    }
    return gives_back;
}

static bool has_watchdog(const struct result_judge *j)
{
    for (uint32_t client = 0; client < j->c->model.n_clients; client++)
        if (is_watchdog(j, client))
            return true;
    return false;
}

static void hold_watchdogs(struct search *search, uint16_t process)
{
    const struct model_plan *plan = &search->j->c->model;
    for (uint32_t client = 0; client < plan->n_clients; client++)
        if (process_of_client(plan, client) == process && is_watchdog(search->j, client))
            sim_hold_thread(sim_in(search), plan->clients[client].thread, true);
}

/* Whether the client changes the roles of replicas, and is not a worker's. */
static bool is_operator(const struct result_judge *j, uint32_t client)
{
    const struct model_plan *plan = &j->c->model;
    const bool is_main_program = plan->clients[client].keeps_for == NONE16 && !plan->clients[client].background;
    if (!is_main_program || j->is_worker[process_of_client(plan, client)])
        return false;
    for (uint32_t pc = plan->clients[client].code; pc < program_end(plan, client); pc++)
        if (step_is(&plan->code[pc], CHANGES_ROLE))
            return true;
    return false;
}

/* Returns whether there are any. */
static bool switch_operators_off(struct search *search)
{
    const struct model_plan *plan = &search->j->c->model;
    bool any = false;
    for (uint32_t client = 0; client < plan->n_clients; client++) {
        if (is_operator(search->j, client)) {
            sim_switch_off(sim_in(search), process_of_client(plan, client), NS_NEVER, 0);
            any = true;
        }
    }
    observer_moved(search->run);
    return any;
}

/* --- choosing the next start -------------------------------------------------------------------------------------- */

/* NOLINTBEGIN(misc-no-recursion): at most CHOICES_MAX deep */
static void play_after_choice(struct search *search, struct branch branch)
{
    branch.choices++;
    branch.tried_early_start = false;
    branch.quiet_since = sim_now(sim_in(search));
    branch.quiet_events = 0;
    observer_moved(search->run);
    play(search, branch);
}

static void take_down(struct search *search, struct branch branch, uint32_t worker)
{
    const uint16_t process = search->j->worker[worker];
    const uint32_t start = start_of(search, &branch, process);
    if (start != NONE32)
        branch.start[start].phase = PHASE_OVER;
    branch.touched_workers |= (uint8_t)(1U << worker);
    sim_switch_off(sim_in(search), process, NS_NEVER, 0);
    play_after_choice(search, branch);
}

/* Whether a start keeps a later one of the same worker from beginning. */
static bool comes_first(const struct search *search, const struct branch *branch, uint32_t earlier, uint32_t later)
{
    const struct start *starts = search->out->starts.start;
    switch ((enum phase)branch->start[earlier].phase) {
    case PHASE_WAITING:
        if (!starts[earlier].optional)
            return true;
        /* Skipping it gains nothing if it can do all that the later one can, and leaves that one for later. */
        return starts[later].optional && starts[earlier].stops >= starts[later].stops;
    case PHASE_RUNNING: /* if it still has something to do, take_down() must end it, as a separate choice */
        return query_starts(sim_in(search), process_of_start(search, earlier)).goes_on;
    case PHASE_SUSPENDED: return true;
    case PHASE_OVER: break;
    }
    return false;
}

static bool may_begin_or_resume(const struct search *search, const struct branch *branch, uint32_t i)
{
    const struct start *starts = search->out->starts.start;
    if (branch->start[i].phase != PHASE_WAITING)
        return branch->start[i].phase == PHASE_SUSPENDED;
    for (uint32_t earlier = 0; earlier < i; earlier++)
        if (starts[earlier].worker == starts[i].worker && comes_first(search, branch, earlier, i))
            return false;
    return true;
}

static void begin_or_resume(struct search *search, struct branch branch, uint32_t i)
{
    struct sim *sim = sim_in(search);
    const struct start *starts = search->out->starts.start;
    const uint16_t process = process_of_start(search, i);
    const uint8_t worker_bit = (uint8_t)(1U << starts[i].worker);
    if (branch.start[i].phase == PHASE_SUSPENDED) {
        sim_hold_thread(sim, branch.start[i].suspended, false);
    } else {
        ASSERT(branch.start[i].phase == PHASE_WAITING);
        if (branch.touched_workers & worker_bit) {
            sim_switch_off(sim, process, NS_NEVER, 0);
            sim_restart(sim, process, 0);
        } else {
            sim_start(sim, process);
        }
        if (search->without_watchdogs)
            hold_watchdogs(search, process);
        branch.starts_begun++;
    }
    for (uint32_t earlier = 0; earlier < i; earlier++)
        if (starts[earlier].worker == starts[i].worker)
            branch.start[earlier].phase = PHASE_OVER;
    branch.start[i].phase = PHASE_RUNNING;
    branch.touched_workers |= worker_bit;
    play_after_choice(search, branch);
}

/* Whether switching this worker off is allowed and can matter: it still runs or holds a grant, or it is pinged. */
static bool may_take_down(const struct search *search, const struct branch *branch, uint32_t worker)
{
    const struct start_set *starts = &search->out->starts;
    const uint16_t process = search->j->worker[worker];
    const uint32_t i = start_of(search, branch, process);
    const bool is_pinged = search->j->pinged >> worker & 1;
    if (i == NONE32) {
        const bool is_untouched = !(branch->touched_workers >> worker & 1);
        return is_pinged && is_untouched && starts->may_be_down >> worker & 1;
    }
    if (branch->start[i].phase != PHASE_RUNNING || !starts->start[i].optional)
        return false;
    if (starts->runs_to_end && !worker_starts_again(starts, i))
        return false;
    return is_pinged || query_starts(sim_in(search), process).goes_on || holds_something(search, process);
}

/* Tries each start as the next to run. `when` is WHEN_SETTLED, WHEN_ALL_WAIT or when_suspended(). In a settled run, it
 * also tries to take each worker down. */
static void try_each_start(struct search *search, const struct branch *branch, uint32_t when)
{
    check_limits(search, branch);
    if (has_given_up(search))
        return;
    const bool is_new = visit(search, branch, when);
    if (!is_new)
        return;
    void *snapshot = take_snapshot(search);
    if (snapshot == NULL)
        return;
    for (uint32_t i = 0; i < search->out->starts.n; i++) {
        const bool was_just_suspended = when == when_suspended(i);
        if (!was_just_suspended && may_begin_or_resume(search, branch, i)) {
            begin_or_resume(search, *branch, i);
            restore(search, snapshot);
        }
    }
    for (uint32_t worker = 0; when == WHEN_SETTLED && worker < search->j->scope.workers; worker++) {
        if (may_take_down(search, branch, worker)) {
            take_down(search, *branch, worker);
            restore(search, snapshot);
        }
    }
    free(snapshot);
}

/* --- the further choices of SERIAL_ALL ---------------------------------------------------------------------------- */

/* Whether the step at pc waits between two rounds of a loop, and this round has not changed the result. */
static bool is_polling(const struct search *search, const struct start_state *start, uint32_t pc)
{
    if (!(search->run->roles[pc] & STEP_POLLS))
        return false;
    const uint32_t loop_end = loop_around(plan_in(search), pc);
    return loop_end != NONE32 && !last_change_is_from(start, plan_in(search)->code[loop_end].jump);
}

/* Whether all running starts with a change ahead are blocked or polling. A start that is about to get its lock is not:
 * if the next began now, the two could race, and the result of that race would count as right. */
static bool all_only_wait(const struct search *search, const struct branch *branch)
{
    const struct model_plan *plan = plan_in(search);
    for (uint16_t client = 0; client < (uint16_t)plan->n_clients; client++) {
        if (!has_change_ahead(search, client))
            continue;
        const uint16_t process = process_of_client(plan, client);
        const uint32_t pc = search->run->step[client], i = start_of(search, branch, process);
        if (i == NONE32 || branch->start[i].phase == PHASE_SUSPENDED)
            continue;
        const bool gets_its_lock = search->j->asks_of_step[pc] != 0 && !another_holds_something(search, process);
        if (gets_its_lock)
            return false;
        if (!is_polling(search, &branch->start[i], pc) && query_waits_at(sim_in(search), client) == NULL)
            return false;
    }
    return true;
}

/* Returns a time after which every standby has what was written. */
static ns time_to_replicate(const struct model_plan *plan)
{
    ns longest = 0;
    for (uint32_t i = 0; i < plan->n_replica_sets; i++)
        if (plan->replica_sets[i].lag + REPLICATION_MARGIN > longest)
            longest = plan->replica_sets[i].lag + REPLICATION_MARGIN;
    return longest;
}

/* Choice 1. If it is not possible yet, play() asks again after the next event. */
static void try_early_start(struct search *search, struct branch *branch)
{
    struct sim *sim = sim_in(search);
    const ns replicated_at = branch->quiet_since + time_to_replicate(plan_in(search)), next_at = sim_next_at(sim);
    if (next_at <= replicated_at)
        return;
    const bool is_quiescent = next_at == NS_NEVER || sim_next_event(sim).rests;
    if (!is_quiescent || !all_only_wait(search, branch))
        return;
    if (next_at - sim_now(sim) <= search->run->r->c->sim.sync_ns) /* a server may still be writing to its disk */
        return;
    branch->tried_early_start = true;
    void *snapshot = take_snapshot(search);
    if (snapshot == NULL)
        return;
    sim_pass_time(sim, replicated_at > sim_now(sim) ? replicated_at : sim_now(sim));
    try_each_start(search, branch, WHEN_ALL_WAIT);
    restore(search, snapshot);
    free(snapshot);
}

/* Choice 2, for start i. This client of it has just ended a round. */
static void try_suspending(struct search *search, struct branch branch, uint32_t i, uint16_t client)
{
    if (holds_something(search, process_of_start(search, i)))
        return;
    void *snapshot = take_snapshot(search);
    if (snapshot == NULL)
        return;
    branch.start[i].phase = PHASE_SUSPENDED;
    branch.start[i].suspended = plan_in(search)->clients[client].thread;
    sim_hold_thread(sim_in(search), branch.start[i].suspended, true);
    const ns lag = time_to_replicate(plan_in(search)), until = observer_later(search->run, lag);
    for (bool has_more = lag > 0; has_more;)
        has_more = observer_step(search->run, until);
    try_each_start(search, &branch, when_suspended(i));
    restore(search, snapshot);
    free(snapshot);
}

/* Choice 3 for start i, or choice 4 if it is `midway`. */
static void try_ending(struct search *search, struct branch branch, uint32_t i, bool midway)
{
    void *snapshot = take_snapshot(search);
    if (snapshot == NULL)
        return;
    branch.stopped_midway |= midway;
    take_down(search, branch, search->out->starts.start[i].worker);
    restore(search, snapshot);
    free(snapshot);
}

/* Plays on without this program of a lost replica. */
static void try_without(struct search *search, const struct branch *branch, uint16_t process)
{
    void *snapshot = take_snapshot(search);
    if (snapshot == NULL)
        return;
    sim_switch_off(sim_in(search), process, NS_NEVER, 0);
    play_after_choice(search, *branch);
    restore(search, snapshot);
    free(snapshot);
}

/* Returns the program's `acquire try`, if it has a handler and only timed steps come before it. Else NONE32. */
static uint32_t first_try(const struct model_plan *p, uint16_t client)
{
    uint32_t pc = p->clients[client].code;
    while (step_is(&p->code[pc], HAS_LENGTH))
        pc++;
    const struct instr *step = &p->code[pc];
    const bool is_try = step->op == OP_ACQUIRE && instr_acquire_mode(step) == ACQUIRE_TRY;
    return is_try && step->handlers.n > 0 ? pc : NONE32;
}

static void hold_running_starts(struct search *search, const struct branch *branch, bool hold)
{
    const struct process_plan *processes = search->run->r->c->sim.processes;
    for (uint32_t i = 0; i < search->out->starts.n; i++)
        if (branch->start[i].phase == PHASE_RUNNING)
            sim_hold_thread(sim_in(search), processes[process_of_start(search, i)].first_thread, hold);
}

/* Plays until the client has been at this step and has left it. False: it has not, or somebody has made a change or
 * ended a round before. */
static bool play_past_step(struct search *search, const struct branch *branch, uint16_t client, uint32_t pc)
{
    struct observer *run = search->run;
    const ns until = observer_later(run, search->j->scope.settle);
    for (bool has_arrived = false; !has_arrived || run->step[client] == pc;) {
        check_limits(search, branch);
        if (has_given_up(search))
            return false;
        const bool has_played = observer_step(run, until);
        if (!has_played || run->client != NONE16)
            return false;
        has_arrived |= run->step[client] == pc;
    }
    return true;
}

/* Choice 5, for start i. The refused start is suspended at once, so it cannot race with the holder. */
static void try_refusal(struct search *search, struct branch *branch, uint32_t i)
{
    const uint8_t worker_bit = (uint8_t)(1U << search->out->starts.start[i].worker);
    if ((branch->touched_workers | branch->refused_workers) & worker_bit)
        return;
    const uint16_t process = process_of_start(search, i);
    const uint16_t thread = search->run->r->c->sim.processes[process].first_thread;
    const uint16_t client = plan_in(search)->actor_of[thread].client;
    const uint32_t try_pc = first_try(plan_in(search), client);
    if (try_pc == NONE32 || !another_holds_something(search, process))
        return;
    void *snapshot = take_snapshot(search);
    if (snapshot == NULL)
        return;
    branch->refused_workers |= worker_bit;
    hold_running_starts(search, branch, true);
    sim_start(sim_in(search), process);
    observer_moved(search->run);
    const bool has_asked = play_past_step(search, branch, client, try_pc);
    if (has_asked && !holds_something(search, process) && has_change_ahead(search, client)) {
        hold_running_starts(search, branch, false);
        sim_hold_thread(sim_in(search), thread, true);
        struct branch refused = *branch;
        refused.start[i].phase = PHASE_SUSPENDED;
        refused.start[i].suspended = thread;
        refused.touched_workers |= worker_bit;
        play_after_choice(search, refused);
    }
    restore(search, snapshot);
    free(snapshot);
}

/* --- one branch, event by event ----------------------------------------------------------------------------------- */

enum progress { BRANCH_GOES_ON, BRANCH_ENDS };

/* Brings branch->result_hash up to date, and returns whether it has changed. */
static bool update_result(struct search *search, struct branch *branch)
{
    const uint64_t hash = observed_result_hash(&search->j->subjects, search->run, &search->j->scratch[0]);
    if (hash == branch->result_hash)
        return false;
    if (search->j->usual_values == VALUES_WANTED)
        note_usual_values(search->j, sim_in(search));
    branch->result_hash = hash;
    branch->quiet_since = sim_now(sim_in(search));
    branch->quiet_events = 0;
    branch->tried_early_start = false;
    idle_look_later(&search->run->r->idler, sim_in(search));
    return true;
}

static void note_failed_change(struct search *search)
{
    search->change_failed = true;
    if (some_primary_is_missing(search->j, sim_in(search))) { /* such a run is no measure of others */
        search->j->scope.meets_outage = true;
        search->out->incomplete[SERIAL_ALL] = true;
    }
}

/* A at the top of this file. */
static bool is_done_too_often(const struct search *search, const struct step_counts *counts, uint32_t kind)
{
    const struct step_counts *most = &search->out->most;
    return counts->done[kind] > most->done[kind] && counts->changed[kind] > most->changed[kind];
}

/* Counts the change that this process has just tried, and explores stopping there. */
static enum progress after_change(struct search *search, struct branch *branch, uint16_t process)
{
    const uint32_t pc = search->run->pc, kind = search->j->step_kind[pc];
    const bool result_changed = update_result(search, branch);
    if (!result_changed && !search->run->succeeded) {
        note_failed_change(search);
        return BRANCH_GOES_ON;
    }
    if (branch->counts.done[kind] < UINT16_MAX)
        branch->counts.done[kind]++;
    if (result_changed && branch->counts.changed[kind] < UINT16_MAX)
        branch->counts.changed[kind]++;
    const bool is_lost_program = search->out->lost & process_bit(process);
    if (!is_lost_program)
        search->out->kinds_of_others |= UINT64_C(1) << kind;
    else if (result_changed)
        try_without(search, branch, process);
    if (search->depth == SERIAL_WHOLE)
        return BRANCH_GOES_ON;
    if (is_done_too_often(search, &branch->counts, kind))
        return BRANCH_ENDS;

    const uint32_t i = start_of(search, branch, process);
    if (i == NONE32)
        return BRANCH_GOES_ON;
    struct start_state *start = &branch->start[i];
    if (result_changed) {
        start->pc_after_change = pc + 1;
        start->unseen_changes = 0;
    } else if (start->unseen_changes < UNSEEN_CHANGES_MAX) {
        start->unseen_changes++;
    } else {
        return BRANCH_GOES_ON;
    }
    if (search->out->starts.start[i].stops)
        try_ending(search, *branch, i, true);
    return BRANCH_GOES_ON;
}

/* Whether a variable carries over into the loop's next round. If none does, all of its rounds begin alike. */
static bool loop_has_memory(const struct result_judge *j, uint32_t loop_end)
{
    const struct model_plan *plan = &j->c->model;
    const uint32_t loop_begin = plan->code[loop_end].jump;
    const uint64_t *live = &j->flow->live[(size_t)loop_begin * j->flow->live_words];
    for (uint32_t pc = loop_begin; pc < loop_end; pc++) {
        if (step_is_from_protocol(&plan->code[pc]))
            continue;
        const struct var_span set = step_sets(plan, &plan->code[pc]);
        for (uint32_t var = set.first; var < set.first + set.n; var++)
            if (set.shared || live[var / 64] >> var % 64 & 1)
                return true;
    }
    return step_ends_thread(&plan->code[loop_end]);
}

/* Explores choices 2 and 3, if this process has just ended a round that changed the result. */
static enum progress after_round(struct search *search, struct branch *branch, uint16_t process)
{
    const uint32_t loop_end = search->run->pc, i = start_of(search, branch, process);
    const uint16_t client = search->run->client;
    if (i == NONE32 || !search->run->succeeded)
        return BRANCH_GOES_ON;
    struct start_state *start = &branch->start[i];
    const uint32_t loop_begin = plan_in(search)->code[loop_end].jump;
    const bool round_changed_result = last_change_is_from(start, loop_begin) && !last_change_is_from(start, loop_end);
    if (!round_changed_result)
        return BRANCH_GOES_ON;
    start->pc_after_change = 0;
    if (loop_has_memory(search->j, loop_end))
        start->rounds++;
    const bool is_new = visit(search, branch, when_round_ends(loop_end, i));
    if (!is_new)
        return BRANCH_ENDS;
    if (search->out->starts.start[i].optional && !search->out->starts.runs_to_end)
        try_ending(search, *branch, i, false);
    try_suspending(search, *branch, i, client);
    return BRANCH_GOES_ON;
}

static enum progress after_event(struct search *search, struct branch *branch)
{
    const struct observer *run = search->run;
    if (run->client == NONE16)
        return BRANCH_GOES_ON;
    const uint16_t process = process_of_client(plan_in(search), run->client);
    if (run->roles[run->pc] & STEP_CHANGES)
        return after_change(search, branch, process);
    if (search->depth == SERIAL_ALL)
        return after_round(search, branch, process);
    return BRANCH_GOES_ON;
}

/* No event is due. Unless the run has broken down, or a server has changed the result by itself, it has settled. */
static enum progress after_silence(struct search *search, struct branch *branch)
{
    if (search->run->broken) {
        /* An error in some order takes only that order away. A limit may hide any result. */
        const bool is_error = search->run->r->end == END_FAILED &&
                              !failure_is_limit((enum model_failure)sim_fail_code(sim_in(search)));
        if (!is_error)
            give_up(search);
        return BRANCH_ENDS;
    }
    const bool result_changed = update_result(search, branch);
    if (result_changed)
        return BRANCH_GOES_ON;
    record(search, branch);
    try_each_start(search, branch, WHEN_SETTLED);
    return BRANCH_ENDS;
}

/* Whether the workers have ended, or only poll with no change ahead. */
static bool workers_have_ended(const struct search *search)
{
    const struct model_plan *plan = plan_in(search);
    for (uint16_t client = 0; client < (uint16_t)plan->n_clients; client++) {
        const uint32_t pc = search->run->step[client];
        if (pc == NONE32 || !search->j->is_worker[process_of_client(plan, client)])
            continue;
        if (!(search->run->roles[pc] & STEP_POLLS) || has_change_ahead(search, client))
            return false;
    }
    return true;
}

static bool plain_rows_expire(const struct table_plan *table)
{
    return table->expiry != 0 && table->kind == TABLE_PLAIN;
}

static bool some_plain_rows_expire(const struct model_plan *plan)
{
    for (uint32_t i = 0; i < plan->n_tables; i++)
        if (plain_rows_expire(&plan->tables[i]))
            return true;
    return false;
}

/* When the next start has to begin, so that all starts come before a plain row expires. NS_NEVER: none will. */
static ns deadline_for_next_start(const struct search *search)
{
    const struct model_plan *plan = plan_in(search);
    ns shortest_life = NS_NEVER;
    for (uint32_t i = 0; i < plan->n_tables; i++) {
        const struct table_plan *table = &plan->tables[i];
        if (!plain_rows_expire(table))
            continue;
        const uint32_t expiry_column = table->expiry - 1U;
        const ns now = thread_clock(sim_in(search), plan->services[table->service].thread, CLOCK_WALL);
        for (uint32_t row = table->first_row; row < (uint32_t)table->first_row + table->rows; row++) {
            const struct value expiry = query_cell(sim_in(search), cell_at(plan, row, expiry_column));
            if (expiry.tag == TAG_NS && expiry.v > now && expiry.v - now < shortest_life)
                shortest_life = expiry.v - now;
        }
    }
    if (shortest_life == NS_NEVER)
        return NS_NEVER;
    return observer_later(search->run, shortest_life / EXPIRY_SHARES);
}

/* Once no program can change any data, even from its start, every order of the other starts gives this result. */
static void record_as_final(struct search *search, struct branch branch)
{
    (void)update_result(search, &branch);
    for (uint32_t i = 0; i < search->out->starts.n; i++) {
        if (branch.start[i].phase == PHASE_WAITING)
            branch.starts_begun++;
        branch.start[i].phase = PHASE_OVER;
    }
    record(search, &branch);
}

/* Two workers may overwrite each other for ever in just one order. Such a run is cut off at the limits of
 * probe_endless(). Otherwise it would use the whole budget, and every replay would spend that again. */
static bool never_settles(const struct search *search, ns changing_for, uint32_t events)
{
    return events > PROBE_EVENTS && changing_for / PROBE_SETTLES > search->j->scope.settle;
}

/* Plays the branch to its end, and explores each choice on the way. */
static void play(struct search *search, struct branch branch)
{
    const ns began = branch.quiet_since;
    const bool avoids_expiry = search->depth == SERIAL_WHOLE && some_plain_rows_expire(plan_in(search));
    ns deadline = NS_NEVER;
    enum progress progress = BRANCH_GOES_ON;
    for (uint32_t events = 0; progress == BRANCH_GOES_ON; events++) {
        check_limits(search, &branch);
        if (has_given_up(search))
            return;
        if (branch.quiet_events <= FINAL_EVENTS && query_data_is_final(sim_in(search))) {
            record_as_final(search, branch);
            return;
        }
        if (never_settles(search, branch.quiet_since - began, events))
            give_up(search);
        if (search->depth == SERIAL_ALL) {
            if (!branch.tried_early_start)
                try_early_start(search, &branch);
            for (uint32_t i = 0; i < search->out->starts.n; i++)
                try_refusal(search, &branch, i);
        }

        /* The run counts as settled if no event is due by `settled_at` or `deadline`, or after QUIET_EVENTS. */
        if (!avoids_expiry || !workers_have_ended(search))
            deadline = NS_NEVER;
        else if (deadline == NS_NEVER)
            deadline = deadline_for_next_start(search);
        const ns time_to_settle = branch.quiet_since + search->j->scope.settle - sim_now(sim_in(search));
        const ns settled_at = observer_later(search->run, time_to_settle);
        bool has_played = false;
        if (branch.quiet_events <= QUIET_EVENTS)
            has_played = observer_step(search->run, deadline < settled_at ? deadline : settled_at);
        branch.quiet_events++;
        if (has_played)
            progress = after_event(search, &branch);
        else
            progress = after_silence(search, &branch);
    }
}
/* NOLINTEND(misc-no-recursion) */

/* --- the roots of the search -------------------------------------------------------------------------------------- */

static bool non_workers_make_changes(const struct result_judge *j)
{
    const struct model_plan *plan = &j->c->model;
    for (uint32_t client = 0; client < plan->n_clients; client++) {
        if (plan->clients[client].keeps_for != NONE16 || j->is_worker[process_of_client(plan, client)])
            continue;
        if (j->subjects.roles[plan->clients[client].code] & STEP_CHANGE_AHEAD)
            return true;
    }
    return false;
}

/* The run has just been reset, so no worker has begun. */
static void play_from_start(struct search *search)
{
    struct branch root = {.tried_early_start = true};
    root.result_hash = observed_result_hash(&search->j->subjects, search->run, &search->j->scratch[0]);
    if (non_workers_make_changes(search->j)) {
        play(search, root);
    } else {
        record(search, &root);
        try_each_start(search, &root, WHEN_SETTLED);
    }
}

/* Each subset of the lost programs is down from the start. */
static void play_without_lost_programs(struct search *search)
{
    const uint64_t lost = search->out->lost;
    for (uint64_t subset = lost; subset != 0; subset = (subset - 1) & lost) {
        observer_reset(search->run);
        for (uint64_t left = subset; left != 0; left &= left - 1)
            sim_switch_off(sim_in(search), lowest_bit(left), NS_NEVER, 0);
        observer_moved(search->run);
        play_from_start(search);
    }
}

static void play_without_watchdogs_and_operators(struct search *search)
{
    search->without_watchdogs = has_watchdog(search->j);
    if (!search->without_watchdogs && search->j->c->model.n_replicas == 0)
        return;
    observer_reset(search->run);
    memset(search->visited, 0, sizeof search->visited);
    search->n_visited = 0;
    const bool has_operators = switch_operators_off(search);
    if (has_operators || search->without_watchdogs)
        play_from_start(search);
}

void enumerate_references(struct result_judge *j, struct references *out, enum serial_depth depth, uint64_t budget)
{
    ASSERT(depth == out->depth + 1 || j->arena.failed); /* A and B need the counts of SERIAL_WHOLE */
    ASSERT(j->scope.workers <= RESULT_WORKERS_MAX);
    struct search *search = calloc(1, sizeof *search);
    if (search == NULL) {
        j->arena.failed = true;
        return;
    }
    search->j = j;
    search->run = &j->plain;
    search->out = out;
    search->depth = out->depth = depth;
    search->last_event = j->plain.events + budget;

    observer_reset(search->run);
    if (!plan_is_opaque(&j->c->model)) /* a plan with C code or `served by` can only be played from time 0 */
        play_from_start(search);
    play_without_lost_programs(search);
    if (search->change_failed)
        play_without_watchdogs_and_operators(search);

    if (depth == SERIAL_WHOLE)
        out->n_whole = out->list.n;
    const bool no_run_ended = out->list.n == 0 && !out->breaks_rule;
    if (no_run_ended || out->incomplete[SERIAL_WHOLE])
        give_up(search);
    free(search);
}
