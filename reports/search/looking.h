/* SPDX-License-Identifier: MIT
 *
 * looking.h - what the commands that search share: their options' values, interruption and time, the case that is
 * searched, and where what they find and say goes. What is said of a finding: finding.h.
 */
#ifndef FENCEPOST_REPORTS_LOOKING_H
#define FENCEPOST_REPORTS_LOOKING_H

#include "fuzz/saved/shard.h"
#include "fuzz/schedules/found.h"
#include "fuzz/schedules/phases.h"
#include "fuzz/schedules/skew.h"
#include "fuzz/schedules/split_brain.h"
#include "fuzz/search/policy.h"
#include "fuzz/search/strip.h"
#include "reports/options/front.h"
#include "reports/options/progress.h"
#include "reports/search/answer.h"
#include "scenarios/src/language/rewrite/design.h"

struct looking looking_defaults(void);

/* Values of options; they complain themselves and return a status. */
int looking_take_number(const char *option, const char *value, uint64_t least, uint64_t most, uint64_t *out);
int looking_take_time(const char *option, const char *value, ns *out);        /* 90s, 5m */
int looking_take_bytes(const char *option, const char *value, uint64_t *out); /* 512M, 2G */
int looking_take_arm(const char *value, unsigned *arms);
int looking_take_find(const char *value, struct options *o);     /* a rule, or split-brain */
int looking_take_reach(const char *value, struct looking *look); /* a situation, or `never`; adds to look->reach */
int looking_take_shard(const char *value, uint32_t *shard, uint32_t *shards);
int looking_take_rediscover(const char *value, uint32_t *out);

/* --- time and interruption ------------------------------------------------------------------- */

bool looking_stopped(void);

/* --- one case to search ----------------------------------------------------------------------- */

#define TARGETS_MAX 1024

/* Bits INV_x of the signs among what is to be found. */
rule_set target_signs(const struct options *o);
/* Adds what --find names to the goal. Complains of a name that the file does not have. */
int target_goal(const struct model_plan *p, const struct options *o, struct goal *goal);
/* The space of a case; complains itself. t is to be closed in any case. */
int target_open(struct target *t, struct loaded *l, uint32_t case_index, const struct options *o);
/* For a scenario that the user did not write: if it cannot be searched, there is no complaint. */
bool target_try_open(struct target *t, struct loaded *l, uint32_t case_index, const struct options *o);
/* The same, but it refuses a search for split-brain where nothing can lead. */
int target_open_to_search(struct target *t, struct loaded *l, uint32_t case_index, const struct options *o);
/* The cases of --case; else all that say `holds`, or, where situations are looked for, all. Bits in which[]. */
int target_cases(const struct loaded *l, const struct options *o, bool *which, uint32_t n);
/* What `fuzz` and `exhaust` search: those cases, and without --case also each that predicts a violation, but no harm.
 * Its prediction excuses no harm, but the violation is known. So it is searched as with --find harm. */
struct chosen_cases {
    bool as_asked[TARGETS_MAX], for_harm[TARGETS_MAX];
};
int choose_cases(const struct loaded *l, const struct options *o, struct chosen_cases *out);
struct options options_for_harm(const struct options *o); /* with --find harm in place of any other --find */
/* Searches those cases in turn, and returns the worst status. It stops at a finding if only one file can be written. */
typedef int (*case_search)(struct loaded *l, uint32_t case_index, const struct options *o, void *context);
int search_cases(struct loaded *l, const struct options *o, const struct chosen_cases *chosen, case_search search,
                 void *context);
/* The names of the cases that a finding in this one leaves unsearched. */
struct text unsearched_text(const struct target *t, const struct options *o);

/* Whether target_cases() has any to name. */
bool target_any_holds(const struct loaded *l, const struct options *o);

/* --- records of shards ---------------------------------------------------------------------------- */

/* Anything but SHARD_OK. line: of a record that is damaged; others have none. */
int looking_complain_shard(const char *path, uint32_t line, enum shard_result result);

/* What of the command line a search depends on: --set, --without, --find, --rediscover, --strategy. */
void looking_add_options(struct text *t, const struct options *o);

/* needed.c: of a search that found nothing in so many schedules, how often each gate was needed; as lines or as a key
 * of JSON. faults: the bound of `exhaust`; NONE32: the search is `fuzz`. */
void looking_add_needed(struct text *t, const struct target *target, const struct options *o, uint32_t faults,
                        uint64_t played);

/* --- where it goes -------------------------------------------------------------------------------- */

/* Of a case in which nothing was found: its JSON, or what -v adds to the answer (answer.h). The answer waits, for
 * standard output may become a scenario: looking_tell_aside() prints it beside one, looking_tell_all() at the end. */
int looking_tell(const struct target *target, const struct options *o, struct text *t);
int looking_tell_aside(const struct options *o);
int looking_tell_all(const struct options *o);
/* What the command exits with, unless something has failed it: 1 wins over 4. */
void looking_leave_status(enum case_standing standing);
/* If a node in C turns out not to be deterministic in this search, the schedule is printed, and written to -o. */
void looking_tell_unrepeatable(const struct loaded *l, uint32_t case_index, const struct options *o);
int looking_exit_status(int status);
/* A file that looking_tell_all() writes, unless another result has been written by then. */
void write_result_file_last(const char *text, size_t length);
/* Complains of an --output that cannot be written, or is a user's file, before anything is searched. */
int looking_check_output(const struct options *o);
/* To standard output, or whole or not at all to the file of -o; if that fails, to standard output, unless JSON has it
 * already. */
int write_result_file(const struct options *o, const char *text, size_t length);
/* Whole or not at all; a link's target, not the link. 0, or errno. */
int write_output(const char *path, const struct text *t);
bool in_same_folder(const char *a, const char *b); /* of two files, which need not exist */

/* --- what keeps a search without a finding from passing (looking_open.c) ------------------------------------ */

/* policy_conclude(), and looking_leave_status() with its result. False: no memory. */
bool looking_conclude(struct case_search *k, const struct explore_options *exhausted);
/* Adds the questions, and what else the reader has to know, to t as JSON, or else to the answer. worst: of the findings
 * in its folder. */
void looking_add_open(struct text *t, const struct case_search *k, const struct options *o, enum severity worst);

/* --- a schedule as options of `run` (looking_replay.c) ------------------------------------------------------- */

struct schedule_replay {
    struct options o; /* its `only` has the faults */
    struct found_lines lines;
    struct run *run; /* what `run` plays with those options. NULL: they do not work */
    /* These own the rest. */
    struct fault_lines own;
    struct text end;
    char *text;
    struct scenario *scenario;
};
/* For the last run of p, which has found its `culprit`. False: no memory. Free *out in either case. */
bool schedule_replay_make(struct schedule_replay *out, const struct target *t, const struct options *o,
                          struct player *p);
void schedule_replay_free(struct schedule_replay *x);

/* --- what a search leaves out (looking_limits.c) ------------------------------------------------------ */

/* Adds the limits of this file to the answer, and those that all files share to t, for -v. */
void looking_add_limits(struct text *t, const struct target *target);
void looking_json_limits(struct text *t, const struct target *target);

struct text bounds_text(struct space_bounds b); /* "14 possible faults of up to 1m" */

/* "stopped early (WHY)", for a set of run_stop(). A search that was continued may not know why. */
struct text stops_text(uint64_t stops);

#endif
