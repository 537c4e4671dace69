/* SPDX-License-Identifier: MIT
 *
 * compare.c - decides whether the data of a run is right: whether some serial run without faults ends with it.
 * result_part.h has an example, and it and verdict_part.h define the words. Begin with judge_data().
 *
 * The first line that fits the result decides:
 *
 *  1. It is the result of a whole reference run, and no job waits: right.
 *  2. The run has not settled: unjudged. verdict.c plays it on, and asks again.
 *  3. Work was repeated (new_endings.c): wrong.
 *  4. Only work is missing, and a row of model/plan/excuse.h covers that: excused.
 *  5. The ending is merely new, or a line of the file lists it: an other ending.
 *  6. Some place has a value that no reference run ends with, or no start has stopped and no job waits: wrong.
 *  7. Else it is half done.
 *
 * Missing writes in 6 are a question if a requirement relates them to what was done (stated.c). A run is stuck if a job
 * waits, no fault lasts, and a worker asks for that job in vain.
 *
 * A write that loses to a newer timestamp, as in `set at t where at < t`, has not failed. A worker that ignores a
 * failed write and goes on to its next change has not stopped, so that result is wrong.
 *
 * What must stay true:
 *  1. The references of a subset of the starts can show that a result is right or excused, but never that it is harm.
 *  2. A result that an incomplete search has not found is "not compared", unless is_plainly_wrong() has a proof.
 *  3. The verdict does not depend on how deep an earlier one has searched the cached references.
 */
#include "scenarios/src/oracle/verdict_part.h"

/* --- excuses ------------------------------------------------------------------------------------------------------ */

/* Returns `kind`, unless the missing work only waits. excuse() returns whether `reason` covers the defect, and if so
 * notes it for the report under `slot`, the rule or subject at stake. No reason covers DEFECT_LASTING. */
static enum result_kind unless_only_waiting(struct result_judge *j, enum result_kind kind, enum outlook outlook,
                                            enum excuse reason, uint32_t slot, struct result_verdict *verdict)
{
    if (outlook == WORK_UNKNOWN)
        return unknown_future(j, verdict);
    const enum defect defect = outlook == WORK_GETS_DONE ? DEFECT_WAITING : DEFECT_LASTING;
    const bool is_excused = excuse(j->excused, reason, defect, slot);
    return is_excused ? RESULT_EXCUSED : kind;
}

static uint32_t slot_of_place(const struct result_judge *j, struct result_place place)
{
    return for_subject(subject_of_place(&j->subjects, place));
}

/* Offers the excuse for each place that differs from the reference. Returns whether it covers them all. */
static bool excuse_differences(const struct result_judge *j, const struct result *reference, enum excuse reason)
{
    struct result_pair pair;
    bool covers_all = true;
    for (uint32_t i = 0, k = 0; result_next_pair(&j->got, reference, &i, &k, &pair);)
        if (!values_match(j, &pair))
            covers_all &= excuse(j->excused, reason, DEFECT_MISSING, slot_of_place(j, pair.place));
    return covers_all;
}

/* --- a result that some whole reference has ----------------------------------------------------------------------- */

/* A reference run in which a failed worker never ran leaves that worker's job open too. So a result can match one,
 * although nobody can finish the job. */
static enum result_kind classify_matched(struct result_judge *j, const struct judged_run *run,
                                         struct result_verdict *verdict)
{
    if (!run->has_settled || !job_may_be_lost(j)) /* judge_data() lets a run with such a job settle first */
        return RESULT_RIGHT;
    const enum excuse reason = is_in_outage(j, run) ? EXCUSE_OUTAGE : EXCUSE_JOB_WAITS;
    const enum outlook outlook = try_to_finish_work(j, run->sim, (struct reference_span){0});
    const enum result_kind kind = unless_only_waiting(j, RESULT_HALF_DONE, outlook, reason, for_rule(INV_NO_LOST_JOB),
                                                      verdict);
    if (kind == RESULT_EXCUSED)
        return RESULT_RIGHT;
    if (kind == RESULT_HALF_DONE) {
        verdict->nearest = &j->calm;
        verdict->each_is_possible = true;
        blame_waiting_job(j, verdict);
    }
    return kind;
}

/* --- a result that none has --------------------------------------------------------------------------------------- */

/* Whether each impossible value may be due to an outage: its server is down, or the last worker that would write it. */
static bool outage_may_explain(const struct result_judge *j, struct sim *sim, struct reference_span span,
                               const struct result_verdict *verdict)
{
    if (differs_only_in(j, verdict->nearest, components_without_service(j, sim)))
        return true;
    struct result_pair pair;
    for (uint32_t i = 0, k = 0; result_next_pair(&j->got, verdict->nearest, &i, &k, &pair);)
        if (!values_match(j, &pair) && !value_is_possible(j, span, pair) && !place_is_down(j, sim, pair.place))
            return false;
    return place_is_down(j, sim, verdict->differs.place);
}

/* Returns `kind`, which is wrong or half done, unless the missing work gets done after a recovery. */
static enum result_kind unless_recoverable(struct result_judge *j, const struct judged_run *run,
                                           struct reference_span span, const struct classified *ending,
                                           enum result_kind kind, struct result_verdict *verdict)
{
    const bool job_waits = a_job_waits(j), in_outage = is_in_outage(j, run);
    if (!in_outage && !job_waits)
        return kind;
    if (ending->kind == WORK_REPEATED || ending->kind == LISTED_BY_LINE)
        return kind;
    if (kind == RESULT_WRONG && !ending->is_astray && !outage_may_explain(j, run->sim, span, verdict))
        return kind;

    const enum excuse reason = in_outage ? EXCUSE_OUTAGE : EXCUSE_JOB_WAITS;
    const uint32_t slot = kind == RESULT_WRONG ? slot_of_place(j, verdict->differs.place) : for_rule(INV_WHOLE_WORK);
    const enum outlook outlook = try_to_finish_work(j, run->sim, span);
    kind = unless_only_waiting(j, kind, outlook, reason, slot, verdict);
    if (kind == RESULT_EXCUSED && job_waits)
        (void)excuse(j->excused, reason, DEFECT_WAITING, for_rule(INV_NO_LOST_JOB));
    return kind;
}

/* Returns `kind`, unless some worker goes on asking for a waiting job and never gets it. The verdict names both. */
static enum result_kind unless_starved(struct result_judge *j, const struct judged_run *run, enum result_kind kind,
                                       struct result_verdict *verdict)
{
    if (!a_job_waits(j) || run->fault_lasts || ignores_rule(j, INV_NEVER_STUCK))
        return kind;
    if (!copy_run(j, run->sim, &j->later))
        return kind;
    verdict->asker = probe_future(j, &j->later, true).job_asker;
    if (verdict->asker == NONE16)
        return kind;
    blame_waiting_job(j, verdict);
    return RESULT_STUCK;
}

/* Lines 4, 6 and 7 at the top of this file. describe_difference() has filled the verdict. */
static enum result_kind classify_unmatched(struct result_judge *j, const struct judged_run *run,
                                           struct reference_span span, const struct classified *ending,
                                           struct result_verdict *verdict)
{
    ASSERT(run->has_settled && verdict->nearest != NULL);
    const bool is_half_done = verdict->each_is_possible && (run->stopped_midway || a_job_waits(j));
    const enum result_kind unexcused = is_half_done ? RESULT_HALF_DONE : RESULT_WRONG;

    /* If a service is gone, such as the one that gives jobs back, a worker may ask in vain only until that restarts. */
    if (components_without_service(j, run->sim) != 0) {
        const enum result_kind kind = unless_recoverable(j, run, span, ending, unexcused, verdict);
        if (kind != unexcused)
            return kind;
        return unless_starved(j, run, unexcused, verdict);
    }
    const enum result_kind kind = unless_starved(j, run, unexcused, verdict);
    if (kind != unexcused)
        return kind;
    return unless_recoverable(j, run, span, ending, unexcused, verdict);
}

/* Returns `kind`, unless the ending is no harm by line 5, or a requirement makes its missing writes a question. A case
 * that says `violates right-result` has answered that question. */
static enum result_kind unless_merely_new(struct result_judge *j, const struct judged_run *run,
                                          struct classified ending, enum result_kind kind,
                                          const struct result_verdict *verdict)
{
    const bool may_be_new = kind == RESULT_WRONG
                                ? !j->c->calls_ending_wrong
                                : kind == RESULT_HALF_DONE && ending.is_astray && !ignores_rule(j, INV_WHOLE_WORK);
    if (may_be_new && accept_ending(j, run->sim, &j->got, ending))
        return RESULT_OTHER_ENDING;
    if (kind != RESULT_WRONG || ending.kind != WORK_LOST || !line_relates_missing_writes(j, verdict->nearest))
        return kind;
    note_other_ending(j, run->sim, &j->got, SHOW_ALL_CHANGES);
    return RESULT_OTHER_ENDING;
}

/* A new value is no harm, so the verdict names the place that shows the lost or repeated work. */
static void blame(struct result_judge *j, const struct classified *ending, struct result_verdict *verdict)
{
    if (ending->kind >= MERELY_NEW || !result_pair_differs(&ending->blamed) ||
        !value_is_new(j, verdict->differs.place, verdict->differs.a))
        return;
    verdict->differs = ending->blamed;
    verdict->about = subject_owner(&j->subjects, subject_of_place(&j->subjects, ending->blamed.place));
}

/* The references in which the programs of lost replicas may stop early (lost_replicas.c). NULL: they do not apply. */
static const struct references *references_after_loss(struct result_judge *j, struct sim *sim,
                                                      const struct references *usual)
{
    const uint64_t lost = lost_replica_programs(j, sim);
    if (lost == 0)
        return NULL;
    const struct references *all = references_without(j, &usual->starts, lost, SERIAL_ALL);
    if (all == NULL || all->incomplete[SERIAL_ALL])
        return NULL;
    if (survivor_could_repair(j, sim, all, nearest_reference(j, &j->got, every_reference(usual))))
        return NULL;
    return all;
}

/* Judges a result that is missing from a complete list of references. */
static enum result_kind judge_unmatched(struct result_judge *j, struct judged_run run, const struct references *usual,
                                        struct result_verdict *verdict)
{
    ASSERT(usual->depth == SERIAL_ALL && !usual->incomplete[SERIAL_ALL]);
    struct reference_span span = every_reference(usual);
    bool is_half_done_by_replica = false;
    const struct references *after_loss = references_after_loss(j, run.sim, usual);
    if (after_loss != NULL) {
        const bool matches = matches_whole_reference(j, &j->got, every_reference(after_loss));
        if (!run.stopped_midway && lost_program_stopped_midway(j, run.sim)) {
            /* Work that a lost replica has left between two changes is half done, as that of a worker would be. */
            run.stopped_midway = true;
            is_half_done_by_replica = matches;
        } else {
            /* Steps that a lost replica could not take are excused. Other results are compared with `after_loss`. */
            if (matches) {
                const bool is_excused = excuse_differences(j, nearest_reference(j, &j->got, span), EXCUSE_LOST_REPLICA);
                if (is_excused)
                    return RESULT_EXCUSED;
            }
            span = every_reference(after_loss);
        }
    }
    describe_difference(j, span, verdict);
    verdict->each_is_possible |= is_half_done_by_replica;

    const struct classified ending = classify_ending(j, run.sim, &j->got, span);
    blame(j, &ending, verdict);
    /* Peers have no serial runs (peers.c), so no reference tells how many updates of their counters are due. */
    if (ending.kind != WORK_REPEATED && differs_only_in(j, verdict->nearest, j->of_peers)) {
        const bool is_excused = excuse_differences(j, verdict->nearest, EXCUSE_PEERS);
        if (is_excused)
            return RESULT_EXCUSED;
    }
    const enum result_kind kind = classify_unmatched(j, &run, span, &ending, verdict);
    if (run.lacks_some_starts && kind != RESULT_EXCUSED)
        return ending.kind == LISTED_BY_LINE && accept_ending(j, run.sim, &j->got, ending) ? RESULT_OTHER_ENDING
                                                                                           : RESULT_NOT_COMPARED;
    if (kind == RESULT_WRONG && (ending.kind < MERELY_NEW || j->c->calls_ending_wrong))
        verdict->wrong_ending = describe_wrong_ending(j, run.sim, span);
    return unless_merely_new(j, &run, ending, kind, verdict);
}

/* --- the search for a match, from cheap references to costly ones ------------------------------------------------- */

/* Whether the runs of SERIAL_WHOLE already prove that a side effect has happened too often. */
static bool is_plainly_wrong(struct result_judge *j, struct sim *sim, const struct references *all,
                             struct classified *ending)
{
    if (all->n_whole == 0 || ignores_rule(j, INV_EFFECT_ONCE) || !exceeds_every_reference(j, all, &j->got))
        return false;
    *ending = classify_ending(j, sim, &j->got, unbroken_references(all));
    return ending->kind == WORK_REPEATED;
}

static enum result_kind compare_with_starts(struct result_judge *j, const struct judged_run *run,
                                            struct result_verdict *verdict)
{
    const struct references *all = references_of(j, &run->starts, SERIAL_WHOLE);
    if (all == NULL)
        return RESULT_NOT_COMPARED;
    const struct reference_span unbroken = unbroken_references(all);
    if (matches_whole_reference(j, &j->got, unbroken))
        return classify_matched(j, run, verdict);
    if (!run->has_settled)
        return RESULT_NOT_COMPARED;
    struct classified ending;
    if (is_plainly_wrong(j, run->sim, all, &ending)) {
        describe_difference(j, unbroken, verdict);
        if (run->lacks_some_starts)
            return RESULT_NOT_COMPARED;
        blame(j, &ending, verdict);
        verdict->wrong_ending = describe_wrong_ending(j, run->sim, unbroken);
        return classify_unmatched(j, run, unbroken, &ending, verdict);
    }

    all = references_of(j, &run->starts, SERIAL_ALL);
    if (all == NULL)
        return RESULT_NOT_COMPARED;
    if (matches_whole_reference(j, &j->got, every_reference(all)))
        return classify_matched(j, run, verdict);
    verdict->lacks_reference = all_references_break_rules(all);
    j->scope.lacks_reference |= verdict->lacks_reference;
    if (all->incomplete[SERIAL_ALL]) {
        const bool has_saved_effort = effort_is_low(j);
        j->scope.has_saved_effort |= has_saved_effort;
        return RESULT_NOT_COMPARED;
    }
    if (verdict->lacks_reference)
        return RESULT_NOT_COMPARED;
    return judge_unmatched(j, *run, all, verdict);
}

static bool matches_last_starts(struct result_judge *j, const struct start_set *starts, bool with_optional)
{
    const struct start_set last = last_starts(starts, with_optional);
    const struct references *all = references_of(j, &last, SERIAL_WHOLE);
    return all != NULL && matches_whole_reference(j, &j->got, unbroken_references(all));
}

/* Fewer starts have far fewer orders, and most runs share them, however often their workers have crashed. So we try
 * the last start of each worker, then one optional start of each, and need all starts only to prove harm. */
static enum result_kind compare(struct result_judge *j, const struct judged_run *run, struct result_verdict *verdict)
{
    if (run->too_many_starts)
        return RESULT_NOT_COMPARED;
    bool matches = matches_last_starts(j, &run->starts, true);
    if (!matches)
        matches = matches_last_starts(j, &run->starts, false);
    if (matches)
        return classify_matched(j, run, verdict);

    struct judged_run fewer = *run;
    fewer.starts = one_optional_start_each(&run->starts);
    fewer.lacks_some_starts = true;
    if (fewer.starts.n < run->starts.n) {
        struct result_verdict attempt = *verdict;
        const struct result_scope scope_before = j->scope;
        const enum result_kind kind = compare_with_starts(j, &fewer, &attempt);
        if (kind == RESULT_RIGHT || kind == RESULT_EXCUSED) {
            *verdict = attempt;
            return kind;
        }
        j->scope = scope_before; /* a discarded attempt leaves no caveats */
    }
    return compare_with_starts(j, run, verdict);
}

enum result_kind judge_data(struct result_judge *j, const struct judged_run *run, struct result_verdict *verdict)
{
    if (!j->scope.compares)
        return j->scope.has_places ? RESULT_NOT_COMPARED : RESULT_RIGHT;
    const enum result_kind kind = compare(j, run, verdict);
    if (run->has_settled || (kind == RESULT_RIGHT && !job_may_be_lost(j)))
        return kind;
    return RESULT_UNJUDGED;
}
