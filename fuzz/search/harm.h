/* SPDX-License-Identifier: MIT
 *
 * harm.h - a short search that follows a finding: for harm, if the finding does none, or for the bug of another case.
 */
#ifndef FENCEPOST_FUZZ_HARM_H
#define FENCEPOST_FUZZ_HARM_H

#include "fuzz/search/goal.h"
#include "fuzz/search/search.h"

/* A short second search of the same case, as with `--find harm`, or with `--find` and its rules. */
struct harm_search {
    uint64_t seed, memory;
    bool by_name; /* the rules count also if they do no harm */
    /* What to try, in this order. */
    rule_set rules;
    const struct schedule *suspect; /* a schedule to play first; NULL: the fault-free run */
    uint32_t faults;                /* then all schedules with at most this many faults */
    uint64_t work;                  /* the budget for that; 0: skip it */
    uint64_t schedules, steps;      /* then this many samples, with at most `steps` events */
    /* What came of it. The caller closes the target in any case. */
    struct target target;
    bool found, is_complete;
    struct discovery finding;
    uint64_t played;
};
bool search_for_harm(struct harm_search *h, const struct target *first); /* false: no memory */

#endif
