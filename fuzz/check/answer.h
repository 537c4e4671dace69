/* SPDX-License-Identifier: MIT
 *
 * answer.h - the answer of `fencepost check` as data: a state for each requirement. The rows are in cell.h.
 *
 * A requirement starts as undecided. A run that breaks it makes it broken, and only a complete search makes it hold.
 *
 * For example, `always: expect db/version never decreases` states a requirement, and a lock around a write implies
 * no-stale-write. requirements.c lists them, and decide.c sets their states. check.h defines the other words.
 */
#ifndef FENCEPOST_FUZZ_CHECK_ANSWER_H
#define FENCEPOST_FUZZ_CHECK_ANSWER_H

#include "fuzz/check/cell.h"
#include "scenarios/src/runner/caveat.h"

enum requirement_source {
    SOURCE_STATED,  /* by an `always`, `at end` or `rule` line, or a `decide` or `expect` step */
    SOURCE_IMPLIED, /* by a lock, a queue, replicas, or the key of a side effect */
    SOURCE_ASSUMED  /* from the runs without faults */
};

enum requirement_state {
    REQUIREMENT_UNDECIDED,
    REQUIREMENT_NOT_TESTED, /* no run reached the situation that the requirement is about */
    REQUIREMENT_HOLDS,
    REQUIREMENT_NOT_BROKEN, /* no run of a sample or of a reduced search broke it */
    REQUIREMENT_BROKEN,
    REQUIREMENT_IGNORED
};

enum requirement_topic {
    TOPIC_LINE, /* one `always` or `at end` line */
    TOPIC_RULE,
    TOPIC_EFFECT, /* this and the next four are the parts of right-result */
    TOPIC_EFFECT_UNDER_LOCK,
    TOPIC_DATA,
    TOPIC_PROGRESS,
    TOPIC_ONE_LEADER,
    TOPIC_NO_ERROR
};

struct requirement {
    enum requirement_source source;
    enum requirement_topic topic;
    enum requirement_state state;
    uint64_t wanted;      /* the bit of its rule, as in player.h */
    const char *rule;     /* the name of its rule */
    const char *name;     /* of the lock, queue, server, store, table or side effect; NULL: none, or several */
    const char *sentence; /* of real programs; else NULL */
    uint32_t line;        /* the line that states it; 0: none */
    enum row row;         /* if it is broken: the most ordinary faults that are known to break it */
    const struct check_cell *example;
};

struct answer {
    struct arena arena;
    LIST(struct requirement) requirements;
    uint32_t doubts;                  /* bits DOUBT_x: what was accepted, although the file has not confirmed it */
    LIST(struct uncompared) unjudged; /* see DOUBT_UNJUDGED; one for each subject */
    struct caveats caveats;
    struct search_reach reached;
    struct line_set never_ran; /* handlers and branches */
    uint32_t never_threw;      /* the line of a `work` whose handler is among these, but would catch an exception */
    rule_set bugs;             /* the rules that this unsafe design should keep: see bugs_to_fix() */
    rule_set bugs_seen;        /* those that some run has violated, with or without harm */
    rule_set bugs_replayed;    /* those that the faults of the file violate */
    kind_set bug_kinds;        /* a bit for each enum fault_kind with which the file shows them */
    rule_set bugs_searched;    /* those that got a search of their own */
    uint64_t bug_runs;         /* the number of runs of that search */
};

struct design;

/* CELL_SAFE, CELL_HALF_DONE, CELL_UNDECIDED or CELL_HARM, from the states alone. */
enum finding_kind answer_verdict(const struct answer *a);
static inline bool requirement_is_intact(enum requirement_state state)
{
    return state == REQUIREMENT_HOLDS || state == REQUIREMENT_NOT_BROKEN;
}
/* The most important requirement in this state; NULL: there is none. */
const struct requirement *answer_first(const struct answer *a, enum requirement_state state);
/* The next less important requirement that is broken; NULL: there is none. */
const struct requirement *answer_next_broken(const struct answer *a, const struct requirement *after);
/* What is known of one of the bugs to fix: broken, holds or undecided. */
enum requirement_state answer_of_bug(const struct answer *a, uint32_t rule);
rule_set answer_bugs_left(const struct answer *a); /* those that are known to be broken */
/* For one of those: whether the faults that show the bug in the file, or one of their kind, still break the rule. */
bool answer_has_same_bug(const struct design *d, uint32_t rule);
/* The line of a step that states this requirement, if the runs have not tested it; otherwise 0. Agreement is tested by
 * any `decide` that ran, but each `expect` has to run. */
uint32_t answer_untested_step(const struct answer *a, const struct model_plan *p, const struct requirement *r);
excuse_set requirement_excuses(const struct design *d, const struct requirement *r); /* those that it holds by */
/* Marks r as broken, and keeps the more ordinary example. Returns true if r was not broken before. */
bool requirement_break(struct requirement *r, enum row row, const struct check_cell *example);
bool requirements_are_same(const struct requirement *a, const struct requirement *b);
void answer_free(struct answer *a);

#endif
