/* SPDX-License-Identifier: MIT
 *
 * harm.h - warns of harm that a search was not looking for.
 *
 * A search for one rule can end with "nothing found" although some of its runs lost data. The user should hear of that.
 * So a search notes the severity of each run that it plays, and find_uncounted() reads those notes.
 *
 * The notes are not always enough. The runs may lack the final data that would excuse a rule, or the time to recover.
 * And they do not watch for two holders, which would slow them down. In these cases a short search for harm follows.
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

/* What a search without a finding has seen all the same. */
struct uncounted {
    enum severity severity;
    rule_set rules; /* the rules that broke. With SEVERITY_NONE: those not searched completely */
    bool no_memory;
};
/* steps: those of that search. faults: the bound of `exhaust`; NONE32: it took samples. */
struct uncounted find_uncounted(const struct target *target, const struct search_options *how, uint32_t faults,
                                uint64_t steps);

#endif
