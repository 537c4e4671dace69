/* SPDX-License-Identifier: MIT
 *
 * flow.h - the results of a static data-flow analysis of a plan, which scenarios/src/runner/flow.c computes for
 * searches.
 *
 * A search merges states with equal digests. With these facts, a digest can leave out what cannot affect the future,
 * such as dead variables and the absolute time. So one round of a polling loop looks like the next. A *reading* is a
 * value that was read from a clock.
 */
#ifndef FENCEPOST_MODEL_FLOW_H
#define FENCEPOST_MODEL_FLOW_H

#include "sim/base/shortcut.h"

/* What a variable, a column or a capture may hold. */
enum sort {
    SORT_DURATION = 1,
    SORT_READING = 2, /* of a clock, perhaps with a duration added */
    SORT_UNIQUE = 4,
    SORT_CLOCKED = 8, /* it was worked out from a reading */
    SORT_READ = 16,   /* the value is used somewhere */
    SORT_DATE = 32    /* a row has it from the start, and it may be meant as a reading of a wall clock */
};

struct flow {
    const uint64_t *live; /* by instruction, `live_words` each: the variables that may still be read from there on */
    uint32_t live_words;
    const uint8_t *vars, *columns, *captures; /* enum sort; by variable of the world, and as in the plan */
    const uint8_t *curves;                    /* by op: it multiplies or divides by something clocked */
    const uint8_t *counts;                    /* by instruction: it may be a step of counting */
    /* by process: it is restarted after a crash. Any other worker is a one-off request */
    const uint8_t *is_service;
    /* The case has a step or an operand that nobody has checked against the shortcuts. */
    bool has_unlisted;
    bool absolute;       /* it may matter what time it is, and not just how long ago things were */
    bool opaque;         /* all that is asked of a `unique` is whether it equals another */
    bool orders_uniques; /* a program may sort, compare or compute with values of `unique`, or send one as a token */
    bool scales;         /* something may grow faster or slower than the clocks */
    bool apart;          /* threads that change no data cannot affect each other */
    /* Programs read only their monotonic clocks, and no reading leaves its process. So only the age of a reading on its
     * own clock matters, and not how far a suspension has put that clock behind. */
    bool local;
    ns longest;   /* of all leases, timeouts, waits and durations of programs */
    ns reaction;  /* the same, without the steps `work D for LOCK` */
    ns greatest;  /* the same as `longest`, with every keepalive, and the dates in rows as durations */
    ns last_date; /* when the wall clocks have reached every date in a row */
    ns patience;  /* the longest that a program keeps trying, with all rounds of its counted loops */
    ns ripe;      /* whatever has been started has shown its effect after this time */
    ns settle;    /* the same, without the keepalives of servers to which nobody keeps a connection */
    ns recovery;  /* the same, without a keepalive that is not among the `longest` */
    /* A keepalive that is far longer than every other timer, and two of the times above without it. 0: none is. */
    ns far_keepalive, near_longest, near_recovery;
    /* The greatest default of a protocol's LIMIT, if they are all far beyond the other timers. Only `greatest` and
     * `ripe` then count it. 0: there is none. */
    ns far_limit;
};

/* For a shortcut that reasons about the steps of the programs. `flow` may be NULL, outside a search. */
static inline bool flow_allows(const struct flow *flow, enum shortcut shortcut)
{
    return shortcut_is_on(shortcut) && (flow == NULL || !flow->has_unlisted);
}

/* No value of `unique` is smaller. */
#define UNIQUE_LEAST INT64_C(1000000000)

#endif
