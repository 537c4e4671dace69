/* SPDX-License-Identifier: MIT
 *
 * likely.c - chooses the few faults of each quick search, and its amount of work: see likely.h.
 */
#include "fuzz/check/hunt/likely.h"

#include "fuzz/check/base/row_of.h"

#define FIRST_TRY_WORK (SMALL_SEARCH_WORK / 25) /* enough for all fixed lengths of a small design */
#define BRIEF_FAULTS_WORK (SMALL_SEARCH_WORK / 4)
#define NEAR_WRITES_WORK (SMALL_SEARCH_WORK / 2)
#define FAILOVER_WORK (4 * SMALL_SEARCH_WORK) /* the runs of a failover are long */

static struct explored explore_fixed_lengths(struct row_search *search, struct explore_options o)
{
    uint64_t frozen[OFFERS_MAX / 64] = {0};
    struct explored searched;
    for (uint32_t offer = 0; offer < search->sp->n_frozen; offer++)
        offers_add(frozen, offer);
    o.offers = frozen;
    explore_row(search, o, &searched);
    return searched;
}

struct counterexample search_fixed_lengths(struct row_search *search, uint32_t line)
{
    const uint64_t work = row_needs_replicas(search->row) ? FAILOVER_WORK : SMALL_SEARCH_WORK;
    const struct explored searched = explore_fixed_lengths(
        search, (struct explore_options){.wanted = search->harms, .work = work, .line = line});
    return counterexample_of(&searched);
}

struct counterexample search_wrong_result(struct row_search *search)
{
    const struct explore_options o = {.wanted = search->harms & RULES_OF_BAD_ENDS, .work = SMALL_SEARCH_WORK};
    const struct explored searched = explore_fixed_lengths(search, o);
    return counterexample_of(&searched);
}

struct counterexample search_endless_faults(struct row_search *search, uint64_t work)
{
    const struct space *sp = search->sp;
    uint64_t endless[OFFERS_MAX / 64] = {0};
    struct explored searched;
    for (uint32_t offer = 0; offer < n_fault_offers(sp); offer++)
        if (fault_size(fault_of_offer(sp, offer)) == NS_NEVER)
            offers_add(endless, offer);
    explore_row(search, (struct explore_options){.wanted = search->harms, .work = work, .offers = endless}, &searched);
    return counterexample_of(&searched);
}

/* Tries faults of 1s in a design with long timers. The frozen menu takes its lengths from those, so its runs are
 * long. */
static struct counterexample search_brief_faults(struct row_search *search)
{
    const struct explore_options o = {.wanted = search->harms,
                                      .offers = search->offers,
                                      .least_size = NS_PER_S,
                                      .most_size = NS_PER_S,
                                      .work = BRIEF_FAULTS_WORK};
    struct explored searched;
    if (search->cell->lengths.bound == 0 || search->sp->longest < DEEPER * SHORT_FAULTS)
        return NO_COUNTEREXAMPLE;
    explore_row(search, o, &searched);
    return counterexample_of(&searched);
}

/* With replicas most sweeps are long, so the fixed lengths get their whole work at once. */
static struct explored first_try(struct row_search *search)
{
    struct explore_options o = {.wanted = search->harms, .work = FIRST_TRY_WORK};
    if (search->sp->c.model.n_replicas > 0)
        o.work = row_needs_replicas(search->row) ? FAILOVER_WORK : SMALL_SEARCH_WORK;
    return explore_fixed_lengths(search, o);
}

struct quick_result search_likely_faults(struct row_search *search)
{
    const struct explored first = first_try(search);
    const bool is_complete = first.end == EXPLORE_COMPLETE;
    struct quick_result result = {counterexample_of(&first), is_complete || search->sp->c.model.n_replicas > 0};
    if (first.found || is_complete)
        return result;
    result.harm = search_brief_faults(search);
    if (result.harm.found)
        return result;
    /* `likely` tries only the harshest faults, and only around writes and side effects. */
    const struct explored near_writes = explore_fixed_lengths(
        search, (struct explore_options){.wanted = search->harms, .likely = true, .work = NEAR_WRITES_WORK});
    result.harm = counterexample_of(&near_writes);
    return result;
}
