/* SPDX-License-Identifier: MIT
 *
 * judgement.h - the one judgement of a run, which every command reads.
 *
 *     detectors -> judgement of a run -> answer of a search -> words, JSON, exit status
 *
 * The detectors are the rules, the judge of results, and the `always` lines. The judgement gives each of their findings
 * its severity (model/plan/severity.h). A command's *threshold* says which findings it counts, and passing.h gives
 * the exit status.
 *
 * A *circumstance* is a fact that raises or excuses a finding, such as a clock that was stepped. *Harm* is the severity
 * SEVERITY_HARM. A *sign* is a rule that is only a warning, unless the case names it. `ran` is an array of flags in
 * which runs note the steps and lines that they have reached (ran_bytes()).
 */
#ifndef FENCEPOST_SCENARIOS_JUDGEMENT_H
#define FENCEPOST_SCENARIOS_JUDGEMENT_H

#include "scenarios/src/runner/caveat.h"
#include "scenarios/src/runner/run.h"

/* Raise it when some schedule gets another verdict than in the last release. Saved searches, shards and shared proofs
 * record it, because a schedule that another judge has passed may fail today. Files without it count as version 0. */
#define JUDGE_VERSION 2

/* A false `always` line and an error of a program count as rules, with the highest bits of a rule_set. */
enum { RULE_ERROR = 62, RULE_ALWAYS = 63 };
#define ALWAYS_WANTED RULE_BIT(RULE_ALWAYS)
#define ERRORS_WANTED RULE_BIT(RULE_ERROR)
/* So do the two questions about how a run ended: may work stay half done, and may a fault lead to this ending? */
enum { ASKS_HALF_DONE = 55, ASKS_ENDING = 56 };
#define RUN_QUESTIONS (RULE_BIT(ASKS_HALF_DONE) | RULE_BIT(ASKS_ENDING))
static_assert(RULES <= ASKS_HALF_DONE, "these bits are no rule's");
#define RULES_OF_FILE (RULE_BIT(RULES) - RULE_BIT(INVARIANTS))

/* The file need not have asked for these. For no-stale-write, it is the lock of a write that may be assumed. */
#define RULES_MAYBE_ASSUMED (RULES_OF_RESULTS | RULE_BIT(INV_NO_LOST_UPDATE) | RULE_BIT(INV_NO_STALE_WRITE))

/* For run_replay(), with FOR_JUDGEMENT. It may take further runs, to compare the result. False: no memory. */
bool complete_judgement(struct run *r);
/* The run whose `result` the judgement of r rests on. */
static inline const struct run *run_of_result(const struct run *r) { return r->compared != NULL ? r->compared : r; }
static inline bool violation_is_failure(const struct run *r, uint32_t i) { return r->judgement.finding[i].is_failure; }

/* For run_finish(). If the run has no judge of results, no result is wrong and none excuses a rule. */
void judge_run(struct run *r);
/* The same for a run that a search is playing. has_result: run_judge_result() has just judged it. */
void judge_run_so_far(const struct run *r, bool has_result, struct judgement *out);
/* The first finding with the run's severity. NULL: there is none. */
const struct run_finding *worst_finding(const struct judgement *j);
const char *judged_rule_name(const struct compiled *c, uint32_t rule);

/* The first line of these rules of the user's, beyond the line `after`, that no run has judged. ran: the plan's `ran`
 * after those runs. NONE32: there is none. */
uint32_t next_unjudged_line(const struct compiled *c, const uint8_t *ran, rule_set rules, uint32_t after);
uint32_t run_unjudged_line(const struct run *r, uint32_t after); /* the same for one replay */
/* The same for an `always` line that may have missed a value: see before_overwrite() in model/queries/visible.c. */
uint32_t next_raced_line(const struct compiled *c, const uint8_t *ran, rule_set rules, uint32_t after);
/* CAVEAT_RACED or CAVEAT_NEVER_JUDGED. */
struct caveat unjudged_line_caveat(const struct compiled *c, const uint8_t *ran, uint32_t line);
/* What a finished run has left unjudged. */
caveat_set run_unjudged(const struct run *r);
/* Adds a caveat for each item of run_unjudged() that is of these kinds. */
void caveats_add_run(struct arena *arena, struct caveats *all, const struct run *r, caveat_set kinds);
/* A variable of this condition that those runs never gave a value, so that it was not judged. NULL: there is none. */
const struct visible_plan *variable_without_value(const struct model_plan *p, const uint8_t *ran, uint32_t expr);

enum threshold {
    THRESHOLD_RUN, /* `run` and `gates` */
    THRESHOLD_GRADER,
    THRESHOLD_SEARCH, /* `fuzz`, `exhaust`, `shrink` and libFuzzer, without --find */
    THRESHOLD_HARM,   /* `check`, `coverage` and `--find harm`. Only findings with SEVERITY_HARM count, and one with
 * SEVERITY_NOT_COMPARED leaves the answer undecided */
    THRESHOLDS
};
/* `check --strict` also fails on two holders. */
enum strictness { STRICT_NOT, STRICT_ALL };
/* The rules whose findings can make such a command fail. */
rule_set threshold_rules(const struct compiled *c, enum threshold t);
/* Those of THRESHOLD_HARM that are there only because two nodes might get the same token. */
rule_set harms_only_with_same_token(const struct compiled *c);
/* Of these rules, those that a run judges and counts only if its case has them among its `signs`. */
rule_set signs_among(rule_set rules);
/* What is harm without any circumstance. A search prefers to show these. */
rule_set usual_harms(void);
rule_set stated_rules(const struct compiled *c); /* those that judge lines which the user wrote */

#endif
