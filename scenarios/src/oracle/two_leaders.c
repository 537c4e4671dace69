/* SPDX-License-Identifier: MIT
 *
 * two_leaders.c - detects a lasting split-brain: two nodes that both lead and both go on working, long after the faults
 * are over. result_part.h defines the words.
 *
 * Even a correct election has two leaders for a while. But each may write to a disk of its own, and then no rule about
 * data ever breaks. So a run that ends with two leaders is played on: for one grace period, in which the old leader can
 * hear of the new one, and then for another grace period, in which at most one of them may work.
 *
 * A worker that takes a lock and then loops for ever is a leader too. A semaphore may have one for each permit.
 */
#include "model/program/graph.h"
#include "model/program/summary.h"
#include "scenarios/src/oracle/result_part.h"

#define GRACE_LEAST (60 * NS_PER_S)
#define GRACE_TIMERS 10
#define AHEAD_EVENTS 100000

/* How long an old leader may take to hear of a new one, once the faults are over. */
static ns leader_grace(const struct flow *flow)
{
    if (flow->longest > NS_MAX / GRACE_TIMERS)
        return NS_MAX;
    return GRACE_TIMERS * flow->longest > GRACE_LEAST ? GRACE_TIMERS * flow->longest : GRACE_LEAST;
}

static bool leads(const struct model_plan *p, struct sim *s, uint16_t lock, uint16_t process)
{
    if (is_leadership(p, lock))
        return query_believes(s, lock, process);
    for (uint16_t client = 0; client < (uint16_t)p->n_clients; client++)
        if (process_of_client(p, client) == process && query_has(s, client, lock) && query_step(s, client) != NONE32 &&
            program_loops_with_lock(p, client))
            return true;
    return false;
}

static uint32_t leaders_allowed(const struct model_plan *p, uint16_t lock)
{
    return is_semaphore(p, lock) ? p->locks[lock].permits : 1;
}

uint64_t rival_leaders(const struct model_plan *p, struct sim *s, uint16_t lock)
{
    uint32_t leaders = 0;
    uint64_t components = 0;
    for (uint16_t process = 0; process < (uint16_t)p->sim->n_processes; process++)
        if (leads(p, s, lock, process)) {
            leaders++;
            components |= component_of(p, process);
        }
    return leaders > leaders_allowed(p, lock) ? components : 0;
}

static bool fault_lasts(const struct sim *s, uint64_t processes, uint64_t dispensable)
{
    for (uint64_t left = processes & ~dispensable; left != 0; left &= left - 1)
        if (!sim_process_up(s, lowest_bit(left)))
            return true;
    return sim_impaired_among(s, processes, 0);
}

/* The grace period begins after the last fault, and no earlier than the end of the run, because the new leader may have
 * just been elected. */
bool two_leaders_persist(const struct run *r, uint16_t lock, uint64_t dispensable, play_fn play, void *copy)
{
    const struct model_plan *p = &r->model;
    struct sim *s = r->sim;
    const uint64_t processes = processes_in(p, rival_leaders(p, s, lock));
    const ns grace = leader_grace(p->flow);
    ns quiet = sim_now(s);
    for (uint32_t events = 0; events < AHEAD_EVENTS; events++) {
        const bool disturbed = sim_outstanding_among(s, processes) || sim_held_up(s, processes);
        if (!disturbed && fault_lasts(s, processes, dispensable))
            return false;
        if (!play(copy, disturbed || grace >= NS_MAX - quiet ? NS_MAX - 1 : quiet + grace))
            break;
        if (rival_leaders(p, s, lock) == 0)
            return false;
        if (disturbed)
            quiet = sim_now(s);
    }
    return sim_fail_code(s) == 0 && !sim_outstanding_among(s, processes);
}

uint16_t lock_with_two_leaders(const struct result_judge *j, struct sim *s)
{
    const struct model_plan *p = &j->c->model;
    for (uint16_t lock = 0; j->has_leaders && lock < (uint16_t)p->n_locks; lock++)
        if ((is_leadership(p, lock) || !p->locks[lock].shares) && rival_leaders(p, s, lock) & ~j->subjects.hidden)
            return lock;
    return NONE16;
}

bool plan_has_leaders(const struct model_plan *p)
{
    for (uint32_t client = 0; client < p->n_clients; client++)
        if (program_loops_with_lock(p, client))
            return true;
    return p->leadership != 0;
}

bool two_lead_after_faults(const struct result_judge *j, struct sim *s)
{
    return lock_with_two_leaders(j, s) != NONE16 && !faults_last(j, s, false) && !sim_outstanding_among(s, j->judged);
}

/* Whether the endless loop in which this step runs changes data. A loop that the thread has left does not count, such
 * as that of its election. */
static bool loop_changes_data(const struct model_plan *p, uint32_t pc)
{
    uint32_t first = pc, last = pc;
    bool is_endless = false;
    for (uint32_t end = pc; !is_endless && p->code[end].op != OP_END; end++)
        if (step_closes_loop(p->code, end) && p->code[end].jump <= pc) {
            first = p->code[last = end].jump;
            is_endless = step_repeats_uncounted(&p->code[end]);
        }
    for (uint32_t i = first; i < last; i++)
        if (step_is(&p->code[i], CHANGES_DATA) && !(p->code[i].flags & STEP_IN_SECTION))
            return true;
    return false;
}

/* What a process was seen to do: three kinds of work, and any step in a loop that changes data. */
enum seen { SEEN_CHANGE = 1, SEEN_AS_HOLDER = 2, SEEN_FOR_PEERS = 4, SEEN_IN_CHANGING_LOOP = 8 };

static void note_step(const struct model_plan *p, uint8_t *seen, uint32_t pc)
{
    *seen |= step_is(&p->code[pc], CHANGES_DATA) ? SEEN_CHANGE : 0;
    *seen |= step_is(&p->code[pc], ACTS_AS_HOLDER) ? SEEN_AS_HOLDER : 0;
    *seen |= step_is(&p->code[pc], AFFECTS_PEERS) ? SEEN_FOR_PEERS : 0;
    if (!(*seen & SEEN_IN_CHANGING_LOOP) && loop_changes_data(p, pc))
        *seen |= SEEN_IN_CHANGING_LOOP;
}

/* The kind of step that counts as a leader's work. If a leader changes data in its loop, only such changes count: an
 * old leader whose writes the store refuses may still compute and send without harm. */
static enum seen work_of_leaders(const struct model_plan *p, const struct observer *o, const uint8_t *seen,
                                 uint16_t lock)
{
    enum seen work = SEEN_FOR_PEERS;
    for (uint32_t client = 0; client < p->n_clients; client++) {
        const struct ids code = program_code(p, client);
        const uint16_t process = process_of_client(p, client);
        if (!leads(p, o->r->sim, lock, process))
            continue;
        if (seen[process] & SEEN_IN_CHANGING_LOOP ||
            (o->step[client] != NONE32 && loop_changes_data(p, o->step[client])))
            return SEEN_CHANGE;
        for (uint32_t pc = code.first; pc < code.first + code.n; pc++)
            if (step_is(&p->code[pc], ACTS_AS_HOLDER))
                work = SEEN_AS_HOLDER;
    }
    return work;
}

/* A leader that waits for requests works as soon as one comes, unless the store is going to refuse its writes. */
static bool awaits_work(const struct model_plan *p, const struct observer *o, enum seen work, uint16_t process)
{
    if (work == SEEN_CHANGE && !(p->off_for_some >> GATE_STORE_TOKEN & 1))
        return false;
    for (uint32_t client = 0; client < p->n_clients; client++) {
        const uint32_t pc = o->step[client];
        if (pc != NONE32 && process_of_client(p, client) == process && p->code[pc].op == OP_RECEIVE &&
            !p->code[pc].has_limit)
            return true;
    }
    return false;
}

static uint16_t next_at_work(const struct model_plan *p, const struct observer *o, const uint8_t *seen, uint16_t lock,
                             uint16_t from)
{
    const enum seen work = work_of_leaders(p, o, seen, lock);
    for (uint16_t process = from; process < (uint16_t)p->sim->n_processes; process++)
        if (leads(p, o->r->sim, lock, process) && (seen[process] & work || awaits_work(p, o, work, process)))
            return process;
    return NONE16;
}

static bool play_observed(void *observer, ns until) { return observer_step(observer, until); }

bool two_leaders_probe(struct result_judge *j, struct observer *o, struct result_verdict *v)
{
    const struct model_plan *p = &j->c->model;
    const uint16_t lock = lock_with_two_leaders(j, o->r->sim);
    ASSERT(lock != NONE16);
    if (!two_leaders_persist(o->r, lock, ALL_PROCESSES, play_observed, o))
        return false;
    const uint64_t end = o->events + QUIET_EVENTS;
    memset(j->worked, 0, p->sim->n_processes);
    o->served = 0;
    for (ns until = observer_later(o, leader_grace(j->flow)); o->events < end && observer_step(o, until);)
        if (o->done_by != NONE16)
            note_step(p, &j->worked[process_of_client(p, o->done_by)], o->done);
    if (o->served >> lock & 1) /* the lock was granted again: the nodes take turns, and let each lease expire */
        return false;
    const uint16_t first = next_at_work(p, o, j->worked, lock, 0);
    uint16_t second = first;
    for (uint32_t i = 0; i < leaders_allowed(p, lock) && second != NONE16; i++)
        second = next_at_work(p, o, j->worked, lock, (uint16_t)(second + 1));
    if (second == NONE16)
        return false;
    *v = (struct result_verdict){.about = p->locks[lock].name,
                                 .asker = NONE16,
                                 .leaders = {p->sim->processes[first].name, p->sim->processes[second].name},
                                 .of_semaphore = is_semaphore(p, lock),
                                 .got = &j->got};
    return true;
}
