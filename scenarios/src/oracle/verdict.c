/* SPDX-License-Identifier: MIT
 *
 * verdict.c - gives a run that has ended its verdict, from a safety check of its data and several probes. result_part.h
 * and verdict_part.h define the words. Begin with result_judge().
 *
 *  1. The data is compared with the results of serial runs (compare.c).
 *  2. Whatever the data says, the run is stuck if workers are deadlocked, or if the faults are over and a worker asks
 *     in vain for ever.
 *  3. A lock's work is harm if the worker was refused, or lost the lock long ago (stale_work.c). So is a side effect
 *     with neither key nor job that a worker has after its lock has gone to another, who has it too.
 *  4. If all that shows no harm, each component is judged alone, so that a fault in one hides nothing in another.
 *  5. The result may excuse broken rules (only_result.c). If it is right, we note for the report what work was skipped
 *     (skipped_work.c), and whether only a fault leads to it (endings.c).
 *
 * Example: a run ends while a paused worker has made one of its two writes. Step 1 finds no such result, but the run
 * may only have ended too soon. So a copy is played on until it has settled, and all steps are repeated for that copy.
 * If it never settles, the run is "not compared".
 *
 * What must stay true:
 *  1. Once a step has found something worse than half done, no later step makes the verdict milder.
 *  2. Between two verdicts, no component is hidden, and j->got is the result of the whole run.
 */
#include "scenarios/src/oracle/verdict_part.h"

static bool is_worse_than_half_done(enum result_kind kind) { return kind > RESULT_HALF_DONE; }

/* Wrong data that the file ignores must not hide other harm. */
static bool is_harm(const struct result_judge *j, enum result_kind kind)
{
    const uint32_t rule = result_rule(kind);
    return rule != NONE32 && rule != INV_WHOLE_WORK && !ignores_rule(j, (enum invariant)rule);
}

static struct excused *excuses_of_run(struct sim *sim)
{
    const struct model_plan *plan = sim_model_plan(sim);
    return plan->excused;
}

/* --- harm that the data does not show. Each check replaces the verdict if it finds some --------------------------- */

static enum deadlock check_deadlock(struct result_judge *j, struct sim *sim, struct result_verdict *verdict)
{
    if (!deadlock_is_suspected(j, sim))
        return DEADLOCK_NONE;
    if (!copy_run(j, sim, &j->later))
        return DEADLOCK_NONE;
    const enum deadlock deadlock = deadlock_probe(j, &j->later, verdict);
    if (deadlock == DEADLOCK_FOUND)
        verdict->kind = RESULT_STUCK;
    return deadlock;
}

/* Whether somebody asks for a lock or a primary for ever. This is not asked while a fault is *outstanding*: its
 * beginning or its end is still to come. */
static void check_progress(struct result_judge *j, struct sim *sim, struct result_verdict *verdict)
{
    if (!may_be_stuck(j, sim) || sim_outstanding_among(sim, j->judged))
        return;
    if (!copy_run(j, sim, &j->later))
        return;
    const struct future future = probe_future(j, &j->later, false);
    if (future.is_unknown) {
        verdict->probe_is_open = true;
        if (!is_harm(j, verdict->kind))
            verdict->kind = unknown_future(j, verdict);
    } else if (future.what != NONE16) {
        *verdict = (struct result_verdict){
            .kind = RESULT_STUCK, .about = future.what, .asker = future.asker, .got = &j->got};
    }
}

static bool is_judged_effect(const struct subjects *subjects, name_id effect, uint64_t components)
{
    const uint32_t subject = subject_of_effect(subjects, effect);
    if (subject == subjects->n || !(subjects->component[subject] & components))
        return false;
    return subjects->left_out[subject] != LEFT_IGNORED && !subjects->of_handlers[subject];
}

/* No result shows what a lock around side effects without a key protects. So a late one is harm, unless it was the only
 * one in its component, and so cannot have overlapped with another. */
static void check_late_effect(const struct result_judge *j, const struct judged_run *run,
                              struct result_verdict *verdict)
{
    if (run->late_effect == 0 || ignores_rule(j, INV_EFFECT_ONCE))
        return;
    struct effect_count effect;
    name_id name = NONE16;
    uint32_t count = 0;
    for (uint32_t i = 0; (effect = query_effect(run->sim, i)).count > 0; i++) {
        if (effect.key.tag == TAG_NONE && is_judged_effect(&j->subjects, effect.name, run->late_effect)) {
            count += effect.count;
            name = effect.name;
        }
    }
    if (count > 1)
        *verdict = (struct result_verdict){
            .kind = RESULT_LATE_EFFECT, .about = name, .asker = NONE16, .differs.place.index = name, .got = &j->got};
}

/* Steps 2 and 3, for the components that are not hidden. */
static void look_beyond_data(struct result_judge *j, const struct judged_run *run, struct result_verdict *verdict)
{
    const bool judges_progress = !ignores_rule(j, INV_NEVER_STUCK);
    const enum deadlock deadlock = judges_progress ? check_deadlock(j, run->sim, verdict) : DEADLOCK_NONE;
    if (judges_progress && deadlock != DEADLOCK_FOUND)
        check_progress(j, run->sim, verdict);
    if (!is_harm(j, verdict->kind) && !ignores_rule(j, INV_ONLY_HOLDER_WORKS))
        check_work_of_locks(j, run->sim, verdict);
    if (is_harm(j, verdict->kind))
        return;
    verdict->probe_is_open |= deadlock == DEADLOCK_UNDECIDED;
    if (deadlock == DEADLOCK_UNDECIDED)
        verdict->kind = RESULT_NOT_COMPARED;
    else if (!ignores_rule(j, INV_RIGHT_RESULT))
        check_late_effect(j, run, verdict);
}

/* Steps 1 to 3. RESULT_UNJUDGED: the run has to settle first. */
static void look_for_harm(struct result_judge *j, const struct judged_run *run, struct result_verdict *verdict)
{
    *verdict = (struct result_verdict){.about = NONE16, .asker = NONE16, .got = &j->got};
    result_read(&j->subjects, run->sim, &j->got);
    verdict->kind = judge_data(j, run, verdict);
    if (verdict->kind != RESULT_UNJUDGED)
        look_beyond_data(j, run, verdict);
}

static bool part_is_worse(const struct result_judge *j, enum result_kind of_part, enum result_kind of_whole)
{
    return is_harm(j, of_part) || (of_part == RESULT_HALF_DONE && of_whole == RESULT_EXCUSED);
}

/* Step 4: replaces the verdict by that of a single component, if that is worse. */
static void judge_components_alone(struct result_judge *j, const struct judged_run *whole,
                                   struct result_verdict *verdict)
{
    ASSERT(j->subjects.hidden == 0);
    for (uint64_t left = j->components; left != 0 && !is_harm(j, verdict->kind); left &= left - 1) {
        const uint64_t component = UINT64_C(1) << lowest_bit(left);
        j->subjects.hidden = ~component;
        j->judged = processes_in(&j->c->model, component);
        struct judged_run part = describe_run(j, whole->sim, component);
        part.has_settled = whole->has_settled;
        struct result_verdict alone;
        look_for_harm(j, &part, &alone);
        if (alone.kind == RESULT_UNJUDGED) {
            verdict->kind = RESULT_UNJUDGED;
            break;
        }
        if (part_is_worse(j, alone.kind, verdict->kind)) {
            if (alone.nearest != NULL && verdict->nearest != NULL) /* reports show it beside the whole result */
                alone.nearest = verdict->nearest;
            *verdict = alone;
        } else if (alone.kind == RESULT_NOT_COMPARED && verdict->kind < RESULT_HALF_DONE) {
            verdict->kind = RESULT_NOT_COMPARED; /* what is unknown about a part is unknown about the whole */
            verdict->still_changes |= alone.still_changes;
            verdict->may_be_wrong |= alone.may_be_wrong;
            verdict->probe_is_open |= alone.probe_is_open;
        }
    }
    j->subjects.hidden = 0;
    j->judged = ALL_PROCESSES;
    result_read(&j->subjects, whole->sim, &j->got);
}

/* --- notes about a right result ----------------------------------------------------------------------------------- */

/* Notes the missing work if j->got is right only because the workers that skipped their work were left out. */
static void find_skipped_work(struct result_judge *j, struct sim *sim)
{
    if (!j->scope.compares || sim_faults_outstanding(sim))
        return;
    if (j->got.hash == j->calm.hash && !each_start_is_a_request(j->c))
        return;
    const uint32_t skipped = workers_that_skipped(j, sim, a_job_waits(j));
    if (skipped == 0)
        return;
    /* A handler has made up for the work. The question about that ending shows what is missing, or a line lists it. */
    if (result_has_new_value(j, &j->got) && (j->has_ending || line_accepts_result(j, sim, &j->got)))
        return;
    const struct judged_run obliged = describe_run_after_faults(j, sim, ALL_COMPONENTS, skipped);
    const struct references *all = references_of(j, &obliged.starts, SERIAL_WHOLE);
    if (all == NULL || matches_whole_reference(j, &j->got, unbroken_references(all)))
        return;
    all = references_of(j, &obliged.starts, SERIAL_ALL);
    if (all == NULL || matches_whole_reference(j, &j->got, every_reference(all)))
        return;

    const struct result *complete = all->n_whole > 0 ? nearest_reference(j, &j->got, every_reference(all)) : &j->calm;
    struct result_pair pair;
    for (uint32_t i = 0, k = 0; result_next_pair(&j->got, complete, &i, &k, &pair);)
        if (!values_match(j, &pair))
            note_skipped_work(j, pair);
}

/* Notes the ending of a right run, if only a fault leads to it. The run may have ended too soon, or during an outage.
 * What counts then is how a copy ends that goes on, and whose outage ends. If that is unknown, j->got counts. */
static void find_other_ending(struct result_judge *j, const struct judged_run *run)
{
    if (job_may_be_lost(j)) /* judge_data() has finished the job in a copy, and has looked at that ending */
        return;
    bool is_fault_free = is_fault_free_ending(j, run->sim, &j->got, &run->starts);
    if (is_fault_free)
        return;

    const bool has_settled = play_until_settled(j, run->sim, &j->later, &(ns){0});
    if (!has_settled) {
        note_other_ending(j, run->sim, &j->got, SHOW_DIFFERENCES);
        return;
    }
    const struct judged_run copy = describe_run(j, j->later.r->sim, ALL_COMPONENTS);
    result_read(&j->subjects, copy.sim, &j->recovered);
    is_fault_free = is_fault_free_ending(j, copy.sim, &j->recovered, &copy.starts);
    if (is_fault_free)
        return;
    if (!is_in_outage(j, &copy)) {
        note_other_ending(j, copy.sim, &j->recovered, SHOW_DIFFERENCES);
        return;
    }

    const enum outlook outlook = play_recovery(j, copy.sim);
    if (outlook == WORK_UNKNOWN) {
        note_other_ending(j, run->sim, &j->got, SHOW_DIFFERENCES);
        return;
    }
    is_fault_free = judge_recovered_ending(j);
    if (is_fault_free)
        (void)excuse(j->excused, EXCUSE_OUTAGE, DEFECT_WAITING, for_rule(INV_WHOLE_WORK));
}

/* --- the verdict -------------------------------------------------------------------------------------------------- */

/* With too many workers for reference runs, the calm result gives hints. They prove nothing. */
static void guess_from_calm_result(const struct result_judge *j, struct sim *sim, struct result_verdict *verdict)
{
    const struct reference calm = {.result = j->calm};
    verdict->unproved = guess_excused_rules(j, sim);
    for (const struct result_entry *entry = j->got.entry; entry < j->got.entry + j->got.n; entry++)
        verdict->may_be_wrong |= has_moved_too_far(j, (struct reference_span){&calm, 1}, entry);
}

/* Steps 1 to 5. Returns false if the run has to settle first. The verdict is then RESULT_UNJUDGED. */
static bool try_to_judge(struct result_judge *j, struct sim *sim, bool has_settled, struct result_verdict *verdict)
{
    struct judged_run run = describe_run(j, sim, ALL_COMPONENTS);
    run.has_settled = has_settled;
    look_for_harm(j, &run, verdict);
    if (j->components != 0 && verdict->kind != RESULT_UNJUDGED) {
        const bool may_hide_harm = verdict->kind != RESULT_RIGHT || run.fault_lasts || sim_faults_outstanding(sim);
        if (may_hide_harm)
            judge_components_alone(j, &run, verdict);
    }
    if (verdict->kind == RESULT_UNJUDGED)
        return false;

    const bool was_compared = j->scope.compares && verdict->kind != RESULT_NOT_COMPARED;
    if (was_compared && !is_worse_than_half_done(verdict->kind))
        add_excused_rules(j, &run, verdict);
    if (verdict->kind == RESULT_RIGHT) {
        if (j->looks_for_endings)
            find_other_ending(j, &run);
        if (!run.fault_lasts)
            find_skipped_work(j, sim);
    } else if (verdict->kind == RESULT_NOT_COMPARED) {
        if (ignores_rule(j, INV_RIGHT_RESULT) && !verdict->probe_is_open) {
            verdict->kind = RESULT_UNJUDGED;
            verdict->may_be_wrong = false;
        } else if (j->scope.workers > RESULT_WORKERS_MAX && !ignores_rule(j, INV_RIGHT_RESULT)) {
            guess_from_calm_result(j, sim, verdict);
        }
    }
    return true;
}

/* Plays a copy of the run on, and judges that. Returns false if it does not settle. */
static bool judge_when_settled(struct result_judge *j, struct sim *sim, struct result_verdict *verdict)
{
    ns changed_at;
    const bool has_settled = play_until_settled(j, sim, &j->settled, &changed_at);
    if (!has_settled)
        return false;
    const bool is_judged = try_to_judge(j, j->settled.r->sim, true, verdict);
    ASSERT(is_judged);
    verdict->settled_at = changed_at;
    return true;
}

bool result_judge(struct result_judge *j, struct sim *sim, struct result_verdict *verdict)
{
    j->excused = excuses_of_run(sim);
    j->has_ending = false;
    bool is_judged = try_to_judge(j, sim, false, verdict);
    const bool has_unknown_line = j->has_unknown_line; /* set by result_line_comes_true() in play_on.c */
    if (!is_judged)
        is_judged = judge_when_settled(j, sim, verdict);
    if (!is_judged && ignores_rule(j, INV_RIGHT_RESULT)) { /* the other rules need no final data */
        const struct judged_run run = describe_run(j, sim, ALL_COMPONENTS);
        look_beyond_data(j, &run, verdict);
    }
    const bool is_unknown = has_unknown_line || (!is_judged && !ignores_rule(j, INV_RIGHT_RESULT));
    if (is_unknown && !is_worse_than_half_done(verdict->kind))
        verdict->kind = unknown_future(j, verdict);
    j->has_unknown_line = false;
    verdict->ending = j->has_ending && verdict->kind < RESULT_HALF_DONE ? &j->ending : NULL;
    return !j->arena.failed;
}

/* A shortcut for a search, which asks it about a run whose data can no longer change, although the run has not ended.
 * True: the run will end as right, with all broken rules excused. False is always safe: the search then plays on.
 *
 * A worker that restarts later finds nothing to do, so a right result stays right. But its start can add a second
 * reference result, which would end an excuse. So nothing is excused here while faults remain. */
bool result_stays_right(struct result_judge *j, struct sim *sim, struct result_verdict *verdict)
{
    const struct judged_run run = describe_run(j, sim, ALL_COMPONENTS);
    if (!j->scope.compares || run.too_many_starts)
        return false;
    const bool may_deadlock = j->suspects != NULL;
    if (may_deadlock || may_work_without_lock(j, sim))
        return false;
    const rule_set broken = broken_excusable_rules(sim);
    if (broken != 0) {
        const bool faults_remain = run.fault_lasts || sim_faults_outstanding(sim);
        if (faults_remain || run.lacks_some_starts)
            return false;
    }

    result_read(&j->subjects, sim, &j->got);
    const struct references *all = references_of(j, &run.starts, SERIAL_WHOLE);
    j->excused = excuses_of_run(sim);
    if (all == NULL || a_job_waits(j) || !matches_whole_reference(j, &j->got, unbroken_references(all)))
        return false;
    if (j->looks_for_endings) {
        j->has_ending = false;
        const bool is_fault_free = is_fault_free_ending(j, sim, &j->got, &run.starts);
        if (!is_fault_free || j->has_ending) /* a dead job is an ending too */
            return false;
    }
    if (!run.fault_lasts)
        find_skipped_work(j, sim);
    const rule_set excused = excuse_broken_rules(j, &run, true);
    *verdict = (struct result_verdict){.kind = RESULT_RIGHT, .excused = excused, .got = &j->got};
    return excused == broken;
}
