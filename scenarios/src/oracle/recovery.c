/* SPDX-License-Identifier: MIT
 *
 * recovery.c - tells work that is only delayed from work that is lost. result_part.h and verdict_part.h define the
 * words.
 *
 * No design gets its jobs done while its database is down. But that is an excuse only if the work gets done once the
 * outage ends. So we end it in a copy of the run (play_on.c), and compare the copy's result with the references.
 *
 * Example: the only worker crashes for good with a job in its hands. In the copy it restarts, and claims the job again.
 * If that credits the account once, the work gets done. If it credits it a second time, the result matches no
 * reference, which counts as WORK_STAYS_MISSING.
 *
 * What must stay true:
 *  1. WORK_GETS_DONE is never assumed: a copy has done the work.
 *  2. A copy or a search that meets a limit gives WORK_UNKNOWN.
 */
#include "scenarios/src/oracle/verdict_part.h"

/* Whether only services are down, and all other workers have ended. The rest of the work then waits for a restart. */
static bool waits_for_restart(const struct result_judge *j, const struct judged_run *run)
{
    for (uint32_t i = 0; i < j->scope.workers && i < RESULT_WORKERS_MAX; i++) {
        const uint16_t process = j->worker[i];
        if (!(j->judged & process_bit(process)))
            continue;
        const bool is_up = sim_process_up(run->sim, process);
        if (is_up && query_starts(run->sim, process).goes_on)
            return false;
        if (!is_up && !j->flow->is_service[process])
            return false;
    }
    return run->worker_stays_down;
}

uint64_t components_without_service(const struct result_judge *j, struct sim *sim)
{
    return query_services_gone(sim, j->flow->is_service, j->judged);
}

bool is_in_outage(const struct result_judge *j, const struct judged_run *run)
{
    return run->fault_lasts || waits_for_restart(j, run) || components_without_service(j, run->sim) != 0;
}

/* Some workers take only one job in each start. So those that claim jobs start again as long as that closes some. */
enum outlook play_recovery(struct result_judge *j, struct sim *sim)
{
    if (!copy_run(j, sim, &j->later))
        return WORK_UNKNOWN;
    int64_t waited = INT64_MAX; /* so the claimers get a turn, even if the end of the outage closes no job */
    for (enum remedy remedy = REMEDY_END_OUTAGE;; remedy = REMEDY_START_CLAIMERS) {
        const bool has_settled = recover(j, &j->later, remedy);
        if (!has_settled)
            return WORK_UNKNOWN;
        result_read(&j->subjects, j->later.r->sim, &j->recovered);
        const int64_t waiting = count_waiting_jobs(j, &j->recovered);
        if (waiting == 0)
            return WORK_GETS_DONE;
        if (waiting >= waited)
            return WORK_STAYS_MISSING;
        waited = waiting;
    }
}

bool judge_recovered_ending(struct result_judge *j)
{
    const struct judged_run copy = describe_run_after_faults(j, j->later.r->sim, ALL_COMPONENTS, 0);
    const bool is_fault_free = is_fault_free_ending(j, copy.sim, &j->recovered, &copy.starts);
    if (!is_fault_free)
        note_other_ending(j, copy.sim, &j->recovered, SHOW_DIFFERENCES);
    return is_fault_free;
}

/* Whether j->recovered is right. The `known` references mostly suffice. Else we take those of the copy's own starts.
 * *is_matched is false if it is only a new ending, or one that the file lists. */
static enum outlook compare_recovered(struct result_judge *j, struct reference_span known, bool *is_matched)
{
    *is_matched = true;
    if (j->recovered.hash == j->calm.hash || matches_whole_reference(j, &j->recovered, known))
        return WORK_GETS_DONE;
    const struct judged_run copy = describe_run_after_faults(j, j->later.r->sim, ~j->subjects.hidden, 0);
    if (copy.too_many_starts)
        return WORK_UNKNOWN;
    const struct references *all = NULL;
    for (enum serial_depth depth = SERIAL_WHOLE; depth <= SERIAL_ALL; depth++) {
        all = references_of(j, &copy.starts, depth);
        if (all == NULL)
            return WORK_UNKNOWN;
        if (matches_whole_reference(j, &j->recovered, every_reference(all)))
            return WORK_GETS_DONE;
    }
    if (all->incomplete[SERIAL_ALL] || copy.lacks_some_starts)
        return WORK_UNKNOWN;
    *is_matched = false;
    if (all->list.n == 0 || j->c->calls_ending_wrong)
        return WORK_STAYS_MISSING;
    const struct classified ending = classify_ending(j, copy.sim, &j->recovered, every_reference(all));
    return accept_ending(j, copy.sim, &j->recovered, ending) ? WORK_GETS_DONE : WORK_STAYS_MISSING;
}

enum outlook try_to_finish_work(struct result_judge *j, struct sim *sim, struct reference_span known)
{
    bool is_matched = false;
    enum outlook outlook = play_recovery(j, sim);
    if (outlook == WORK_GETS_DONE)
        outlook = compare_recovered(j, known, &is_matched);
    if (outlook == WORK_GETS_DONE && is_matched && j->looks_for_endings && j->subjects.hidden == 0)
        (void)judge_recovered_ending(j);
    return outlook;
}
