/* SPDX-License-Identifier: MIT
 *
 * starts.c - lists the starts of the judged run, which its reference runs are to repeat.
 *
 * A *start* is one life of a worker's program, until it ends or crashes. A *change* is a step that writes data or has a
 * side effect, and a *round* is one pass through a loop. A *reference run* repeats the starts one after another,
 * without faults, and the judged run is right if it ends with the data of one of them.
 *
 * As with a pending operation in a check of linearizability, a start that has not finished may count or not. So it is
 * *optional*: a reference run may leave it out, or end it early. Every other start is *required*.
 *
 * Example: a crashes between two writes, restarts and finishes. b crashes for good before its first write. The starts
 * are (a, optional, stops) and (a, required). b has none, because it has left no trace.
 *
 * An optional start allows more reference results than a required one. So marking a start as optional without need can
 * hide harm, and the opposite mistake gives a false alarm.
 *
 * What must stay true:
 *  1. The starts are sorted by worker, and those of one worker by time.
 *  2. Only a worker's last start can be required.
 *  3. If a start that has written is left out for lack of room, `lacks_some_starts` or `too_many_starts` says so.
 */
#include "scenarios/src/oracle/verdict_part.h"

static void add_start(struct judged_run *run, uint32_t worker, bool is_optional, bool stops)
{
    ASSERT(worker < RESULT_WORKERS_MAX);
    if (run->starts.n == STARTS_MAX)
        run->too_many_starts = true;
    else
        run->starts.start[run->starts.n++] = (struct start){
            .worker = (uint8_t)worker, .optional = is_optional, .stops = stops};
    run->stopped_midway |= stops;
}

static void note_start_flags(struct judged_run *run, uint16_t process, uint8_t flags)
{
    if (flags & START_LATE_EFFECT) /* a side effect with neither key nor job, under a lock that had gone to another */
        run->late_effect |= component_of(sim_model_plan(run->sim), process);
}

/* Adds the worker's last start, and at most most_earlier of those before it. An obliged worker does not count as failed
 * merely because it gave up. query_starts() tells:
 *
 *     earlier[]   the flags of the earlier starts that have written and crashed. The rest is about the last start
 *     goes_on     it can still come to a change
 *     gave_up     one of its threads has failed, and has no change left to make
 *     sending     it waits for the answer to a change, which may or may not have taken effect
 *     part_way    it would count as START_STOPPED, between two changes of a round, if it never ran again
 *
 * and these are the flags of a start:
 *
 *     START_BEGUN        its program has begun to run
 *     START_WROTE        it has made a change, or has sent one and got no answer
 *     START_STOPPED      it left a round in which it had made a change, and had another one to make
 *     START_LOST_LEASE   a step failed with `lease-lost` before a change could follow */
static void add_worker(struct judged_run *run, uint32_t worker, uint16_t process, bool is_obliged,
                       uint32_t most_earlier)
{
    const struct worker_starts state = query_starts(run->sim, process);
    run->lacks_some_starts |= state.n_earlier > most_earlier;
    for (uint32_t i = 0; i < state.n_earlier && i < EARLIER_STARTS_MAX; i++) {
        if (i < most_earlier)
            add_start(run, worker, true, state.earlier[i] & START_STOPPED);
        note_start_flags(run, process, state.earlier[i]);
    }

    const bool is_up = sim_process_up(run->sim, process);
    const bool is_held_up = state.goes_on && run->fault_lasts;
    const bool has_failed = !is_up || is_held_up || (state.gave_up && !is_obliged);
    const bool is_optional = has_failed || !(state.flags & START_BEGUN);
    const bool may_have_written = state.flags & START_WROTE || (is_held_up && state.sending);
    const bool is_held_up_midway = is_held_up && (state.part_way || state.sending);
    /* A leader that has lost its lease and goes on counts as restarted, because it begins its work anew. */
    if (!is_optional && may_have_written && state.flags & START_LOST_LEASE)
        add_start(run, worker, true, state.flags & START_STOPPED);
    if (!is_optional || may_have_written)
        add_start(run, worker, is_optional, state.flags & START_STOPPED || is_held_up_midway);
    note_start_flags(run, process, state.flags);

    if (is_held_up && state.in_transaction) /* the others may skip the rows that it has locked */
        run->stopped_midway = true;
    if (is_optional || sim_start_count(run->sim, process) > 1)
        run->starts.may_be_down |= (uint8_t)(1U << worker);
    if (!is_up && (state.n_earlier > 0 || may_have_written))
        run->worker_stays_down = true;
}

/* Takes as many earlier starts of each worker as fit. With more than RESULT_WORKERS_MAX workers, no run is compared. */
static struct judged_run collect_starts(const struct result_judge *j, struct sim *sim, bool fault_lasts,
                                        uint64_t components, uint32_t obliged)
{
    for (uint32_t most_earlier = EARLIER_STARTS_MAX;; most_earlier--) {
        struct judged_run run = {.sim = sim, .fault_lasts = fault_lasts};
        for (uint32_t i = 0; i < j->scope.workers && i < RESULT_WORKERS_MAX; i++)
            if (component_of(&j->c->model, j->worker[i]) & components)
                add_worker(&run, i, j->worker[i], obliged >> i & 1, most_earlier);
        run.starts.may_be_down &= j->pinged; /* that a worker is down shows only if another sends it a `ping` */
        if (!run.too_many_starts || most_earlier == 0)
            return run;
    }
}

/* Only the faults of the components that are being judged count as lasting. */
struct judged_run describe_run(const struct result_judge *j, struct sim *sim, uint64_t components)
{
    return collect_starts(j, sim, may_be_held_up(j, sim), components, 0);
}

struct judged_run describe_run_after_faults(const struct result_judge *j, struct sim *sim, uint64_t components,
                                            uint32_t obliged)
{
    return collect_starts(j, sim, false, components, obliged);
}

/* The optional start that stands for all those of a worker. One that stopped midway can do all that the others can. */
static uint32_t best_optional_start(const struct start_set *starts, uint8_t worker)
{
    uint32_t first = NONE32;
    for (uint32_t i = 0; i < starts->n; i++) {
        if (starts->start[i].worker != worker || !starts->start[i].optional)
            continue;
        if (starts->start[i].stops)
            return i;
        if (first == NONE32)
            first = i;
    }
    return first;
}

struct start_set one_optional_start_each(const struct start_set *starts)
{
    struct start_set fewer = {.may_be_down = starts->may_be_down};
    for (uint32_t i = 0; i < starts->n; i++)
        if (!starts->start[i].optional || i == best_optional_start(starts, starts->start[i].worker))
            fewer.start[fewer.n++] = starts->start[i];
    return fewer;
}

/* They are all required, so that runs share their references however their workers have crashed. */
struct start_set last_starts(const struct start_set *starts, bool with_optional)
{
    struct start_set last = {.may_be_down = starts->may_be_down};
    for (uint32_t i = 0; i < starts->n; i++) {
        const struct start *start = &starts->start[i];
        if (worker_starts_again(starts, i))
            ASSERT(start->optional);
        else if (with_optional || !start->optional)
            last.start[last.n++].worker = start->worker;
    }
    return last;
}
