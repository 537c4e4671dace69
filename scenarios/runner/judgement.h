/* SPDX-License-Identifier: MIT
 *
 * judgement.h - the one judgement of a run, which every command reads.
 *
 *     detectors -> judgement of a run -> answer of a search -> words, JSON, exit status
 *
 * The detectors are the rules, the judge of results, and the `always` lines. The judgement gives each of their findings
 * its severity (model/plan/severity.h). A command's *threshold* says which findings make that command fail.
 */
#ifndef FENCEPOST_SCENARIOS_JUDGEMENT_H
#define FENCEPOST_SCENARIOS_JUDGEMENT_H

#include "scenarios/runner/run.h"

/* A false `always` line and an error of a program count as rules, with the highest bits of a rule_set. */
enum { RULE_ERROR = 62, RULE_ALWAYS = 63 };
#define ALWAYS_WANTED RULE_BIT(RULE_ALWAYS)
#define ERRORS_WANTED RULE_BIT(RULE_ERROR)
#define RULES_OF_FILE (RULE_BIT(RULES) - RULE_BIT(INVARIANTS))

struct run_finding {
    uint32_t rule;
    uint32_t violation; /* an index into the run's; NONE32: it has none */
    ns at;
    enum severity severity;
    uint32_t circumstances; /* those that have raised or excused it */
};

struct judgement {
    enum severity severity; /* the worst of all */
    rule_set harms;         /* the rules whose findings are harm */
    uint32_t n;
    struct run_finding finding[RULES + 3]; /* the violations in their order, the result, an `always`, an error */
};

/* The run has finished. If it has no judge of results, no result is wrong and none excuses a rule. */
void judge_run(const struct run *r, struct judgement *out);
/* The same for a run that a search is playing. has_result: run_judge_result() has just judged it. */
void judge_run_so_far(const struct run *r, bool has_result, struct judgement *out);
/* The first finding with the run's severity. NULL: there is none. */
const struct run_finding *worst_finding(const struct judgement *j);
const char *judged_rule_name(const struct compiled *c, uint32_t rule);

enum threshold {
    THRESHOLD_RUN, /* `run` and `gates` */
    THRESHOLD_GRADER,
    THRESHOLD_SEARCH, /* `fuzz`, `exhaust`, `shrink` and libFuzzer, without --find */
    THRESHOLD_HARM,   /* `check`, `coverage` and `--find harm`. Only findings with SEVERITY_HARM count */
    THRESHOLDS
};
/* `check --strict` also fails on half-done work, or on that and on two holders. */
enum strictness { STRICT_NOT, STRICT_HALF_DONE, STRICT_ALL };
/* The rules whose findings can make such a command fail. */
rule_set threshold_rules(const struct compiled *c, enum threshold t);
/* Of these rules, those that a run judges and counts only if its case has them among its `signs`. */
rule_set signs_among(rule_set rules);
/* What is harm without any circumstance. A search prefers to show these. */
rule_set usual_harms(void);

#endif
