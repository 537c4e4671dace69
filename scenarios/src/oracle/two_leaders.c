/* SPDX-License-Identifier: MIT
 *
 * two_leaders.c - detects a lasting split-brain: two nodes that both lead and both go on working, long after the faults
 * are over. result_part.h defines the words.
 *
 * Even a correct election has two leaders for a while. But each may write to a disk of its own, and then no rule about
 * data ever breaks. So a run that ends with two leaders is played on: for one grace period, in which the old leader can
 * hear of the new one, and then for another grace period, in which at most one of them may work.
 *
 * Example: leader a pauses, and b is elected. If a steps down at b's next heartbeat, all is well. If a never checks its
 * term again, and both still write in the second period, that is a split-brain.
 *
 * A worker that takes a lock and then loops for ever is a leader too. A semaphore may have one for each permit. Workers
 * that ask again in each round, and let each lease expire, only take turns. A row of a lock table is often left to
 * expire, so its holder leads only as long as it tries to renew the row.
 *
 * What must stay true:
 *  1. No grace period begins while a fault lasts in the leaders' component.
 *  2. Leaders that merely believe in their role are not reported: too many of them must also work.
 *  3. If a limit or an error cuts the watch short before too many have worked, the outcome is unknown.
 *  4. Workers that take turns count as one leader together. They never excuse a leader that does not ask again.
 */
#include "model/program/graph.h"
#include "model/program/summary.h"
#include "model/tables/row_data.h"
#include "scenarios/src/oracle/observe_part.h"

/* A grace period is generous, so that a slow but correct election is not blamed. */
#define GRACE_TIMERS 10             /* it lasts so many times the longest timer of the file, */
#define GRACE_LEAST (60 * NS_PER_S) /* and at least this long */
#define AHEAD_EVENTS 100000         /* the first one also ends after so many events, as with very fast heartbeats */

static ns grace_period(const struct flow *flow)
{
    if (flow->longest > NS_MAX / GRACE_TIMERS)
        return NS_MAX;
    const ns by_timers = GRACE_TIMERS * flow->longest;
    return by_timers > GRACE_LEAST ? by_timers : GRACE_LEAST;
}

/* --- who leads ------------------------------------------------------------------------------------------------- */

/* With the step `lead`, a node leads if its own check says so, whatever the others think. With any other lock, it leads
 * if it has not given the lock back, even after its lease, and runs a program that loops with it. */
static bool leads(const struct model_plan *p, struct sim *sim, uint16_t lock, uint16_t process)
{
    if (is_leadership(p, lock))
        return query_believes(sim, lock, process);
    for (uint16_t client = 0; client < (uint16_t)p->n_clients; client++) {
        if (process_of_client(p, client) != process || !query_has(sim, client, lock))
            continue;
        const bool runs = query_step(sim, client) != NONE32;
        if (runs && locks_held_in_loops(p, client) >> lock & 1)
            return true;
    }
    return false;
}

static uint32_t leaders_allowed(const struct model_plan *p, uint16_t lock)
{
    return is_semaphore(p, lock) ? p->locks[lock].permits : 1;
}

/* The components of the lock's leaders, if there are more than it allows. Else 0. */
uint64_t rival_leaders(const struct model_plan *p, struct sim *sim, uint16_t lock)
{
    uint32_t leaders = 0;
    uint64_t components = 0;
    for (uint16_t process = 0; process < (uint16_t)p->sim->n_processes; process++)
        if (leads(p, sim, lock, process)) {
            leaders++;
            components |= component_of(p, process);
        }
    return leaders > leaders_allowed(p, lock) ? components : 0;
}

uint64_t locks_of_leaders(const struct model_plan *p)
{
    uint64_t locks = 0;
    for (uint32_t client = 0; client < p->n_clients; client++)
        locks |= locks_held_in_loops(p, client);
    for (uint32_t lock = 0; lock < p->n_locks; lock++) {
        if (is_leadership(p, lock))
            locks |= UINT64_C(1) << lock;
        else if (p->locks[lock].shares) /* any number of readers may hold it */
            locks &= ~(UINT64_C(1) << lock);
    }
    return locks;
}

uint64_t locks_with_two_leaders(const struct result_judge *j, struct sim *sim)
{
    uint64_t locks = 0;
    for (uint64_t left = j->leader_locks; left != 0; left &= left - 1)
        if (rival_leaders(&j->c->model, sim, lowest_bit(left)) & ~j->subjects.hidden)
            locks |= UINT64_C(1) << lowest_bit(left);
    return locks;
}

bool two_lead_after_faults(const struct result_judge *j, struct sim *sim)
{
    if (locks_with_two_leaders(j, sim) == 0)
        return false;
    return !faults_last(j, sim, false) && !sim_outstanding_among(sim, j->judged);
}

/* --- the first grace period: do both still lead? --------------------------------------------------------------- */

static bool is_down_or_impaired(const struct sim *sim, uint64_t processes, uint64_t dispensable)
{
    for (uint64_t left = processes & ~dispensable; left != 0; left &= left - 1)
        if (!sim_process_up(sim, lowest_bit(left)))
            return true;
    return sim_impaired_among(sim, processes, 0);
}

/* The grace period begins after the last fault, and no earlier than the end of the run, because the new leader may have
 * just been elected. Returns whether the rivals still lead at its end. A process that stays down is a fault that never
 * ends, unless it is among `dispensable`. play() plays one event of the copy, or returns false if none is due. */
bool two_leaders_persist(const struct run *run, uint16_t lock, uint64_t dispensable, play_fn play, void *copy)
{
    const struct model_plan *p = &run->model;
    struct sim *sim = run->sim;
    const uint64_t processes = processes_in(p, rival_leaders(p, sim, lock));
    const ns grace = grace_period(p->flow);
    ns grace_begins = sim_now(sim);
    for (uint32_t events = 0; events < AHEAD_EVENTS; events++) {
        const bool awaits_fault = sim_outstanding_among(sim, processes) || sim_held_up(sim, processes);
        const bool fault_never_ends = !awaits_fault && is_down_or_impaired(sim, processes, dispensable);
        if (fault_never_ends)
            return false;
        const bool grace_has_end = !awaits_fault && grace < NS_MAX - grace_begins;
        const bool has_played = play(copy, grace_has_end ? grace_begins + grace : END_OF_TIME);
        if (!has_played)
            break;
        if (rival_leaders(p, sim, lock) == 0)
            return false;
        if (awaits_fault)
            grace_begins = sim_now(sim);
    }
    return sim_fail_code(sim) == 0 && !sim_outstanding_among(sim, processes);
}

/* --- the second grace period: do both work? -------------------------------------------------------------------- */

/* The endless loop around this step, or else the outermost loop. It is empty if there is no loop. A loop that the
 * thread has left does not count, such as that of its election. */
static struct ids main_loop_around(const struct model_plan *p, uint32_t pc)
{
    struct ids loop = {pc, 0};
    for (uint32_t end = pc; p->code[end].op != OP_END; end++) {
        if (!step_closes_loop(p->code, end) || p->code[end].jump > pc)
            continue;
        loop = (struct ids){p->code[end].jump, end - p->code[end].jump};
        if (step_repeats_uncounted(&p->code[end]))
            break;
    }
    return loop;
}

/* The writes that take and renew a custom lock (STEP_IN_SECTION) or a lock row do not count. The parts of a step are
 * the step itself, and for a script the steps inside it. */
static bool changes_data(const struct model_plan *p, const struct instr *step)
{
    for (const struct instr *part = step; part < step_parts_end(p, step); part++) {
        const bool keeps_lock = part->flags & STEP_IN_SECTION || step_only_keeps_lock_row(p, part);
        if (step_is(part, CHANGES_DATA) && !step_is_script(p, part) && !keeps_lock)
            return true;
    }
    return false;
}

static bool loop_changes_data(const struct model_plan *p, uint32_t pc)
{
    const struct ids loop = main_loop_around(p, pc);
    for (uint32_t i = loop.first; i < loop.first + loop.n; i++)
        if (changes_data(p, &p->code[i]))
            return true;
    return false;
}

/* What a process was seen to do: three kinds of work, any step in a loop that changes data, and two requests. */
enum seen {
    SEEN_CHANGE = 1,    /* a step that changes data */
    SEEN_AS_HOLDER = 2, /* a step that the rules count as work under a lock, such as `work` or `effect` */
    SEEN_FOR_PEERS = 4, /* a step that matters to the other nodes, such as `send`, `decide` or a renewal */
    SEEN_IN_CHANGING_LOOP = 8,
    SEEN_ASKING = 16,  /* it has asked for the lock whose leaders are watched */
    SEEN_RENEWING = 32 /* that lock is a row, and it has tried to renew it */
};

static void note_step(const struct model_plan *p, uint8_t *seen, uint32_t pc)
{
    if (changes_data(p, &p->code[pc]))
        *seen |= SEEN_CHANGE;
    if (step_is(&p->code[pc], ACTS_AS_HOLDER))
        *seen |= SEEN_AS_HOLDER;
    if (step_is(&p->code[pc], AFFECTS_PEERS) || step_only_keeps_lock_row(p, &p->code[pc]))
        *seen |= SEEN_FOR_PEERS;
    if (!(*seen & SEEN_IN_CHANGING_LOOP) && loop_changes_data(p, pc))
        *seen |= SEEN_IN_CHANGING_LOOP;
}

/* If the step can renew any of several rows, its request tells which. That of a script does not. */
static bool is_renewing_row(const struct model_plan *p, const struct observer *copy, uint16_t client, uint16_t row)
{
    const uint64_t rows = step_renews_rows(p, &p->code[copy->step[client]]);
    if (!(rows >> row & 1))
        return false;
    return rows == UINT64_C(1) << row || query_requested(copy->r->sim, client) == row;
}

static void note_requests(const struct result_judge *j, const struct observer *copy, uint16_t lock, uint8_t *seen)
{
    const struct model_plan *p = &j->c->model;
    for (uint16_t client = 0; client < (uint16_t)p->n_clients; client++) {
        const uint32_t pc = copy->step[client];
        if (pc == NONE32)
            continue;
        if (j->asks_of_step[pc] >> lock & 1)
            seen[process_of_client(p, client)] |= SEEN_ASKING;
        if (is_renewing_row(p, copy, client, lock))
            seen[process_of_client(p, client)] |= SEEN_RENEWING;
    }
}

/* Plays a grace period, and fills `seen`, which is by process. copy->served gets the locks that were granted in that
 * time. Returns false if an error or the limit of events has ended the period early. */
static bool watch_work(const struct result_judge *j, struct observer *copy, uint16_t lock, uint8_t *seen)
{
    const struct model_plan *p = &j->c->model;
    const struct play_limit limit = limit_from_now(copy, grace_period(j->flow), QUIET_EVENTS);
    memset(seen, 0, p->sim->n_processes);
    copy->served = 0;
    note_requests(j, copy, lock, seen);
    while (observer_next(copy, limit)) {
        note_requests(j, copy, lock, seen);
        if (copy->done_by != NONE16)
            note_step(p, &seen[process_of_client(p, copy->done_by)], copy->done);
    }
    return !copy->broken && copy->events < limit.events;
}

/* The kind of step that counts as a leader's work. If a leader changes data in its loop, only such changes count: an
 * old leader whose writes the store refuses may still compute and send without harm. */
static enum seen work_of_leaders(const struct model_plan *p, const struct observer *copy, const uint8_t *seen,
                                 uint16_t lock)
{
    enum seen work = SEEN_FOR_PEERS;
    for (uint32_t client = 0; client < p->n_clients; client++) {
        const uint16_t process = process_of_client(p, client);
        if (!leads(p, copy->r->sim, lock, process))
            continue;
        const bool is_in_changing_loop = copy->step[client] != NONE32 && loop_changes_data(p, copy->step[client]);
        if (is_in_changing_loop || seen[process] & SEEN_IN_CHANGING_LOOP)
            return SEEN_CHANGE;
        const struct ids code = program_code(p, client);
        for (uint32_t pc = code.first; pc < code.first + code.n; pc++)
            if (step_is(&p->code[pc], ACTS_AS_HOLDER))
                work = SEEN_AS_HOLDER;
    }
    return work;
}

/* A leader that waits for requests works as soon as one comes, unless the store is going to refuse its writes. */
static bool awaits_work(const struct model_plan *p, const struct observer *o, enum seen work, uint16_t process)
{
    /* A gate is a safeguard that a case can switch off. off_for_some has a bit for each that some server lacks. */
    const bool stores_check_tokens = !(p->off_for_some >> GATE_STORE_TOKEN & 1);
    if (work == SEEN_CHANGE && stores_check_tokens)
        return false;
    for (uint32_t client = 0; client < p->n_clients; client++) {
        const uint32_t pc = o->step[client];
        if (pc != NONE32 && process_of_client(p, client) == process && p->code[pc].op == OP_RECEIVE &&
            !instr_has_limit(&p->code[pc]))
            return true;
    }
    return false;
}

static bool takes_turns(const struct observer *copy, uint8_t seen, uint16_t lock)
{
    const bool lock_was_granted = copy->served >> lock & 1;
    return lock_was_granted && seen & SEEN_ASKING;
}

static bool all_leaders_take_turns(const struct model_plan *p, const struct observer *copy, const uint8_t *seen,
                                   uint16_t lock)
{
    for (uint16_t process = 0; process < (uint16_t)p->sim->n_processes; process++)
        if (leads(p, copy->r->sim, lock, process) && !takes_turns(copy, seen[process], lock))
            return false;
    return true;
}

/* Two of the leaders that work. */
struct split_brain {
    uint16_t first;
    uint16_t surplus; /* the first beyond those that the lock allows; NONE16: there is no split-brain */
};

static struct split_brain find_split_brain(const struct model_plan *p, const struct observer *copy, const uint8_t *seen,
                                           uint16_t lock)
{
    const enum seen work = work_of_leaders(p, copy, seen, lock);
    uint16_t first = NONE16;
    uint32_t at_work = 0;
    bool has_counted_turns = false;
    for (uint16_t process = 0; process < (uint16_t)p->sim->n_processes; process++) {
        const bool works = seen[process] & work || awaits_work(p, copy, work, process);
        if (!works || !leads(p, copy->r->sim, lock, process))
            continue;
        const bool only_takes_turns = takes_turns(copy, seen[process], lock);
        const bool has_left_row = is_row(p, lock) && !only_takes_turns && !(seen[process] & SEEN_RENEWING);
        if (has_left_row || (only_takes_turns && has_counted_turns))
            continue;
        has_counted_turns |= only_takes_turns;
        if (first == NONE16)
            first = process;
        at_work++;
        if (at_work > leaders_allowed(p, lock))
            return (struct split_brain){first, process};
    }
    return (struct split_brain){first, NONE16};
}

static bool play_observed(void *observer, ns until) { return observer_step(observer, until); }

enum two_leaders two_leaders_probe(struct result_judge *j, struct observer *copy, uint16_t lock,
                                   struct result_verdict *verdict)
{
    const struct model_plan *p = &j->c->model;
    const bool both_still_lead = two_leaders_persist(copy->r, lock, ALL_PROCESSES, play_observed, copy);
    if (!both_still_lead)
        return copy->broken ? TWO_LEADERS_UNKNOWN : TWO_LEADERS_NONE;

    const bool has_watched_whole_period = watch_work(j, copy, lock, j->worked);
    const struct split_brain split = find_split_brain(p, copy, j->worked, lock);
    if (split.surplus == NONE16) {
        const bool is_known = has_watched_whole_period || all_leaders_take_turns(p, copy, j->worked, lock);
        return is_known ? TWO_LEADERS_NONE : TWO_LEADERS_UNKNOWN;
    }
    *verdict = (struct result_verdict){
        .about = resource_name(p, lock),
        .asker = NONE16,
        .leaders = {p->sim->processes[split.first].name, p->sim->processes[split.surplus].name},
        .of_semaphore = is_semaphore(p, lock),
        .got = &j->got,
    };
    return TWO_LEADERS_FOUND;
}
