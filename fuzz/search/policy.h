/* SPDX-License-Identifier: MIT
 *
 * policy.h - the way through the search of one case, for `fuzz`, --state, shards, `exhaust` and libFuzzer:
 *
 *     play the file's own run -> search -> choose a finding -> shrink it
 *                                      '-> without a finding: find a run for each question
 *
 * A command fills in the budget, and prints what comes of each stage. Nothing here prints.
 *
 * The first violation found is not always the best to show, so "choose" may search on for a better one (ranking.h). In
 * a search for split-brain, an *overlap* (OVERLAP_RULES) is two holders or leaders at once, which a correct lease can
 * have too. A split-brain (STRONG_RULES) never happens in a correct lock or election, and so is preferred. Likewise,
 * what --find names is preferred to other harm.
 *
 * A question (scenarios/src/runner/passing.h) must not stop the search for harm. So the search only notes that some run
 * has raised it. If it finds nothing else, it is repeated with that question as its finding.
 */
#ifndef FENCEPOST_FUZZ_POLICY_H
#define FENCEPOST_FUZZ_POLICY_H

#include "fuzz/search/harm.h"
#include "fuzz/search/ranking.h"
#include "fuzz/search/unjudged.h"
#include "fuzz/shrink/fault_list.h"
#include "fuzz/workers/interrupt.h"

#define PROOF_STEPS (UINT64_C(20) * 1000000) /* events of a proof that a finding is minimal, unless --steps says */

/* An open question, and a run that raises it. */
struct asked {
    uint32_t question;                                               /* ASKS_x */
    enum { ASKED_WITHOUT_RUN, ASKED_BY_SCHEDULE, ASKED_BY_SEED } by; /* without a run: the time ran out */
    struct schedule schedule;
    uint64_t seed;
};
#define ASKED_MAX 2

struct case_search {
    struct target target;
    /* The caller sets these. */
    struct search_options how;
    struct shrink_options shrinks;
    ns begun, time;   /* on machine_now(). time 0: there is no limit */
    uint32_t seeds;   /* how many seeds to play, if the file has random lines */
    uint64_t samples; /* of all shards, which share the seeds too; 0: it is no shard */
    bool keeps_going; /* after a finding, which `save` has passed over */
    void (*progress)(const struct case_search *k, const struct culprit *shrinking); /* may be NULL */
    bool (*save)(struct case_search *k, bool round_is_over); /* around each round; false: stop. NULL: nobody saves */
    /* The results. */
    struct search *search; /* NULL: it takes no samples */
    enum round_end end;
    uint64_t failing_seed;
    uint64_t tried_strong; /* schedules that broke none of the preferred rules, after another finding */
    uint32_t n_asked;
    struct asked asked[ASKED_MAX];
    bool timed_out;
    uint32_t sweeps; /* how many exhaustive searches of single faults were started */
    bool swept_all;  /* the last of them was complete */
};

void policy_start_clock(const struct case_search *k); /* sets time_limit */
bool policy_open(struct case_search *k);              /* makes its `search`. False: no memory */
void policy_close(struct case_search *k);

/* Plays the run that `run` plays, unless --rediscover has removed it, and then further seeds. ROUND_FOUND:
 * `failing_seed` breaks *what. A file without a seed has its failure in the search's first schedule.
 * ROUND_DONE: there is nothing to search, and the target's `not_judged` says why. */
enum round_end policy_play_own_run(struct case_search *k, struct culprit *what);
/* Searches until the budget ends, or until it has the finding that people should see first. It sets `end`. */
void policy_search(struct case_search *k);
/* The same for all schedules within a bound. */
void policy_exhaust(struct case_search *k, const struct explore_options *o, struct explored *out);
/* Replaces an overlap, or harm that --find does not name, by a finding of the preferred rules, if its own run has one,
 * or else a further search within the budget. The player then wants only those rules. False: no memory. */
bool policy_prefer_strong(struct case_search *k, struct player *p, struct discovery *d);
/* For a search without a finding: completes `asked` and the target's `not_judged`, from which standing_of_search()
 * follows. exhausted: the options of policy_exhaust(); NULL: it took samples. False: no memory. */
bool policy_conclude(struct case_search *k, const struct explore_options *exhausted);

/* These shrink a finding into *z. Where *d is not const, a finding that people should see first may replace it. False:
 * no memory. */
bool policy_shrink(struct case_search *k, const struct discovery *d, struct shrunk *z); /* one of several samples */
bool policy_shrink_sampled(struct case_search *k, struct shrunk *z);                    /* its search's `finding` */
bool policy_shrink_exhausted(struct case_search *k, struct player *p, uint32_t faults, struct discovery *d,
                             struct shrunk *z);
bool policy_shrink_harm(struct player *p, const struct shrink_options *o, struct discovery *d, struct shrunk *z);
/* For a schedule that the user gave. Shrinking the result once more gives the same file. */
bool policy_shrink_given(struct player *p, const struct shrink_options *o, struct discovery *d, struct shrunk *z);
static inline bool policy_shrink_list(struct fault_list *l) { return fault_list_reduce(l, must_stop); }

/* The scenario of z without the programs and jobs that it does not need. The caller frees it. NULL: it needs all. */
struct scenario *policy_shrink_scenario(const struct target *t, struct player *p, const struct shrunk *z,
                                        const struct found_file *plain);
/* Shrinks the faults of such a scenario, whose case is c and whose space is sp. The caller frees *p. False: the result
 * is no better than `before`, or fails with fewer faults than the whole design needs; or no memory. */
bool policy_shrink_anew(struct space *sp, const struct compiled *c, const struct shrink_options *o,
                        const struct shrunk *before, struct player **p, struct shrunk *z);

#endif
