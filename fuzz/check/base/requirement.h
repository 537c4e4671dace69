/* SPDX-License-Identifier: MIT
 *
 * requirement.h - the answer of `fencepost check` as data: a state for each requirement. The rows are in cell.h.
 *
 * A requirement starts as undecided. A run that breaks it makes it broken, and only a complete search makes it hold.
 *
 * For example, `always: expect db/version never decreases` states a requirement, and a lock around a write implies
 * no-stale-write. answer/requirements.h lists them, and answer/decide.h sets their states.
 */
#ifndef FENCEPOST_FUZZ_CHECK_BASE_REQUIREMENT_H
#define FENCEPOST_FUZZ_CHECK_BASE_REQUIREMENT_H

#include "fuzz/check/base/cell.h"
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
    TOPIC_EFFECT, /* this and the next five are the parts of RULES_OF_BAD_ENDS */
    TOPIC_EFFECT_UNDER_LOCK,
    TOPIC_DATA,
    TOPIC_PROGRESS,
    TOPIC_ONE_LEADER,
    TOPIC_WORK_UNDER_LOCK,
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
    ns true_from; /* of an `at end` line: the latest time after `until` at which it came true; 0: there is none */
    bool has_mixed_rows; /* of a table: some run ends with the right values, but in the wrong rows */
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
    uint32_t unfinished_work;  /* the line of the `work` of DOUBT_UNFINISHED; 0: there is none */
    uint32_t unnamed_gates;    /* see DOUBT_UNNAMED */
    rule_set bugs;             /* the rules that this unsafe design should keep: see bugs_to_fix() */
    rule_set bugs_seen;        /* those that some run has violated, with or without harm */
    rule_set bugs_replayed;    /* those that the faults of the file violate */
    kind_set bug_kinds;        /* a bit for each enum fault_kind with which the file shows them */
    rule_set bugs_searched;    /* those that got a search of their own */
    uint64_t bug_runs;         /* the number of runs of that search */
};

static inline bool requirement_is_intact(enum requirement_state state)
{
    return state == REQUIREMENT_HOLDS || state == REQUIREMENT_NOT_BROKEN;
}

#endif
