/* SPDX-License-Identifier: MIT
 *
 * row_search.h - what every search of one row needs: the faults to try, the rules to watch, and the cell to fill.
 *
 * prove/row.c sets one up for each row and timing, and lends it to hunt/ and measure/.
 *
 * A *row* is one kind of fault, such as "a worker pauses", and its *cell* is its result. An *offer* is one fault that a
 * search may inject. A *schedule* lists the *steps* of one run: its choices of timing, and its faults. A *dated* step
 * has its time as its `address`. *Work* is the cost of a search, counted in events.
 */
#ifndef FENCEPOST_FUZZ_CHECK_BASE_ROW_SEARCH_H
#define FENCEPOST_FUZZ_CHECK_BASE_ROW_SEARCH_H

#include "fuzz/check/base/doubt_watch.h"
#include "fuzz/exhaust/explore.h"

/* A run that breaks a rule. */
struct counterexample {
    bool found; /* false: there is none, and the other fields mean nothing */
    struct schedule schedule;
    struct culprit culprit;
};
#define NO_COUNTEREXAMPLE ((struct counterexample){.found = false})

#define INTERVALS_KEPT 256

struct row_search {
    const struct design *d;
    enum row row;
    struct space *sp;                 /* the design with one timing, and the faults that it offers */
    struct player *player;            /* for single runs in that space */
    uint64_t offers[OFFERS_MAX / 64]; /* a bit for each offer that the row tries */
    rule_set harms, lesser;           /* the rules whose violation is harm, or a lesser finding */
    struct check_cell *cell;
    uint64_t work_left;  /* nearly unlimited, until a measurement sets it */
    uint64_t *work_used; /* the counter of the whole cell, which the budget reads */
    /* If the sweeps skip polls: the faults at the lower ends of some of their intervals, and how many those were. */
    struct step interval[INTERVALS_KEPT];
    uint64_t n_intervals;
    struct doubt_watch watch;
};

static inline void offers_add(uint64_t offers[OFFERS_MAX / 64], uint32_t offer)
{
    offers[offer / 64] |= UINT64_C(1) << offer % 64;
}

static inline struct counterexample counterexample_of(const struct explored *searched)
{
    return (struct counterexample){searched->found, searched->schedule, searched->culprit};
}

static inline bool is_harmful(const struct row_search *search, const struct counterexample *run)
{
    return run->found && culprit_bit(run->culprit) & search->harms;
}

/* Like explore(), with one fault of the row. It counts the work, and o.work 0 stands for all that is left. With
 * o.offers it is a sample: it tries only those offers, and proves nothing if it finds no harm. */
void explore_row(struct row_search *search, struct explore_options o, struct explored *out);
/* Plays one schedule. Its counterexample is the first violation of search->player->wanted. */
struct counterexample play_schedule(const struct row_search *search, const struct schedule *schedule);
/* The index of the schedule's first fault, after its choices of timing; schedule->n: there is none. */
uint32_t first_fault(const struct space *sp, const struct schedule *schedule);
/* The fault with a later start and a greater length. Each stays as it is if the space does not allow the change. */
struct step step_shifted(const struct space *sp, struct step step, ns later, ns longer);

#endif
