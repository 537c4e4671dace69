/* SPDX-License-Identifier: MIT
 *
 * verdict_part.h - the steps of one verdict, which verdict.c puts together. result_part.h defines the words.
 *
 * A job *waits* if it is open in the judged run, but not in the calm run. Everywhere, j->got is the result of the
 * judged run.
 *
 * The kinds of verdict are ordered (enum result_kind): UNJUDGED, NOT_COMPARED, RIGHT, OTHER_ENDING, EXCUSED, HALF_DONE,
 * WRONG, LATE_EFFECT, STUCK, STALE_WORK, REFUSED_WORK. result_rule() says which rule each breaks.
 *
 * Judging too mildly is the dangerous error, because an unsafe design may then count as SAFE. What cannot be decided is
 * NOT_COMPARED, which keeps a search from proving safety.
 */
#ifndef FENCEPOST_SCENARIOS_VERDICT_PART_H
#define FENCEPOST_SCENARIOS_VERDICT_PART_H

#include "scenarios/src/oracle/result_part.h"

#define ALL_COMPONENTS UINT64_MAX

static inline bool ignores_rule(const struct result_judge *j, enum invariant rule)
{
    return j->c->ignored_rules >> rule & 1;
}

/* Returns the kind of a run whose continuation has met a limit, and notes that reason. */
static inline enum result_kind unknown_future(struct result_judge *j, struct result_verdict *verdict)
{
    j->scope.still_changes = verdict->still_changes = true;
    return RESULT_NOT_COMPARED;
}

/* --- starts.c --- */

/* A run that has ended, and what its workers have been through. */
struct judged_run {
    struct sim *sim;
    bool has_settled; /* it is a copy that was played on until its result was final */
    bool fault_lasts;
    struct start_set starts; /* which the reference runs are to repeat */
    bool too_many_starts;    /* even without earlier starts, there are more than STARTS_MAX */
    bool lacks_some_starts;  /* some optional starts are not in `starts`, so no result can be proved wrong */
    bool stopped_midway;     /* some start has stopped between two changes of a round */
    bool worker_stays_down;  /* a worker that has written something is down */
    uint64_t late_effect;    /* the components in which a start has START_LATE_EFFECT */
};

/* Both look only at the workers of these components. The second takes all faults as over, and makes the last start of
 * the workers in `obliged` (bit i: j->worker[i]) required, even if it gave up. */
struct judged_run describe_run(const struct result_judge *j, struct sim *sim, uint64_t components);
struct judged_run describe_run_after_faults(const struct result_judge *j, struct sim *sim, uint64_t components,
                                            uint32_t obliged);
/* Subsets of the starts. Their reference results are among those of all starts. */
struct start_set one_optional_start_each(const struct start_set *starts);
struct start_set last_starts(const struct start_set *starts, bool with_optional);

/* --- differences.c --- */

/* The references that a result is compared with: some rows of a `struct references`. */
struct reference_span {
    const struct reference *row;
    uint32_t n;
};
static inline struct reference_span every_reference(const struct references *all)
{
    return (struct reference_span){all->list.row, all->list.n};
}
/* Only those of SERIAL_WHOLE, however deep an earlier verdict has searched this entry of the cache. */
static inline struct reference_span unbroken_references(const struct references *all)
{
    return (struct reference_span){all->list.row, all->n_whole};
}

/* In each pair, `a` is the value in the judged run, and `b` that in a reference. */
bool values_match(const struct result_judge *j, const struct result_pair *pair);
bool matches_whole_reference(const struct result_judge *j, const struct result *result, struct reference_span span);
/* Whether some reference has pair.a at this place, whatever it has elsewhere. */
bool value_is_possible(const struct result_judge *j, struct reference_span span, struct result_pair pair);
/* Whether this is a number outside the range of its first value and its values in the references. */
bool has_moved_too_far(const struct result_judge *j, struct reference_span span, const struct result_entry *entry);
uint64_t component_of_place(const struct result_judge *j, struct result_place place);
bool differs_only_in(const struct result_judge *j, const struct result *reference, uint64_t components);
const struct result *nearest_reference(const struct result_judge *j, const struct result *result,
                                       struct reference_span span);
/* Fills `nearest`, `differs`, `about`, `beside`, `each_is_possible` and `only_difference`. */
void describe_difference(const struct result_judge *j, struct reference_span span, struct result_verdict *verdict);
int64_t count_waiting_jobs(const struct result_judge *j, const struct result *result);
void blame_waiting_job(const struct result_judge *j, struct result_verdict *verdict); /* one must wait */

static inline bool a_job_waits(const struct result_judge *j) { return count_waiting_jobs(j, &j->got) > 0; }
static inline bool job_may_be_lost(const struct result_judge *j)
{
    return a_job_waits(j) && !ignores_rule(j, INV_NO_LOST_JOB);
}

/* --- new_endings.c, ending_notes.c --- */

/* What a result is that matches no whole reference. */
struct classified {
    enum { WORK_REPEATED, WORK_LOST, MERELY_NEW, LISTED_BY_LINE } kind;
    bool is_astray;            /* a component that differs has a new value */
    uint32_t new_subject;      /* that of the first new value */
    uint64_t components;       /* those that differ from the nearest reference */
    struct result_pair blamed; /* for the first two kinds: the place that shows it, unless a job waits */
};
/* `result` is that of `sim`. */
struct classified classify_ending(struct result_judge *j, struct sim *sim, const struct result *result,
                                  struct reference_span span);
/* Notes a new or listed ending for the answer. Returns false for any other kind. */
bool accept_ending(struct result_judge *j, struct sim *sim, const struct result *result, struct classified ending);
const struct other_ending *describe_wrong_ending(struct result_judge *j, struct sim *sim, struct reference_span span);

/* --- compare.c --- */

/* Judges j->got, and describes in `verdict` what is wrong with it. RESULT_UNJUDGED: the run has to settle first. */
enum result_kind judge_data(struct result_judge *j, const struct judged_run *run, struct result_verdict *verdict);

/* --- recovery.c --- */

enum outlook { WORK_GETS_DONE, WORK_STAYS_MISSING, WORK_UNKNOWN };

uint64_t components_without_service(const struct result_judge *j, struct sim *sim);
bool is_in_outage(const struct result_judge *j, const struct judged_run *run);
/* Ends the outage in a copy of the run, j->later, and tells whether its waiting jobs get done. Its result is
 * j->recovered, unless that is WORK_UNKNOWN. */
enum outlook play_recovery(struct result_judge *j, struct sim *sim);
/* The same, but the result must also be right. `known` has references of the run's own starts, or is empty. */
enum outlook try_to_finish_work(struct result_judge *j, struct sim *sim, struct reference_span known);
/* After play_recovery(): returns whether its result is a fault-free ending, and notes it if it is not. */
bool judge_recovered_ending(struct result_judge *j);

/* --- only_result.c --- */

void prepare_excusable_rules(struct result_judge *j); /* sets scope.excusable and left_out_data */
rule_set broken_excusable_rules(struct sim *sim);
/* Returns the rules that the result excuses. Unless the run `is_finished`, only overwritten places must be final. */
rule_set excuse_broken_rules(struct result_judge *j, const struct judged_run *run, bool is_finished);
/* The same for a verdict. It sets `excused`, or `unproved` and the kind RESULT_NOT_COMPARED. */
void add_excused_rules(struct result_judge *j, const struct judged_run *run, struct result_verdict *verdict);
/* For too many workers to compare: the broken rules that reference runs might have excused. */
rule_set guess_excused_rules(const struct result_judge *j, struct sim *sim);

#endif
