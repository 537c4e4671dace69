/* SPDX-License-Identifier: MIT
 *
 * harm.h - harm that a search does not count, and has to name all the same.
 *
 * A search notes the severity of each run that it plays. That is not always enough. Its runs may lack the result that
 * would excuse a rule, or the time to settle. And they do not watch for two holders, which would slow them down.
 * In these cases, a short search for harm follows.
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
    const struct schedule *suspect; /* or NULL */
    uint32_t faults;                /* all schedules with at most so many, */
    uint64_t work;                  /* as far as this lasts */
    uint64_t schedules, steps;      /* samples, and their events at most */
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
    rule_set rules; /* that broke. With SEVERITY_NONE: those for which not all schedules were tried */
    bool no_memory;
};
/* steps: those of that search. faults: the bound of `exhaust`; NONE32: it took samples. */
struct uncounted find_uncounted(const struct target *target, const struct search_options *how, uint32_t faults,
                                uint64_t steps);

#endif
