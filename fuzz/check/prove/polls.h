/* SPDX-License-Identifier: MIT
 *
 * polls.h - sweeps that skip idle polls, or the later rounds of a leader. approximation.h says which designs get them.
 *
 * A worker that polls every 100ms splits a pause of a minute into 600 intervals. With *skipped polls*
 * (model/clients/idle_polls.h) it sleeps until something changes instead. Such runs are not those of the file, so:
 *
 *  1. a finding counts only if a fault like it breaks a rule of the file as written. If none does, harm or half-done
 *     work leaves the row undecided. A finding that hurts no data is dropped, as the sweep has gone on past it;
 *  2. a row without a finding also gets samples as written, and its design has no proof (DOUBT_POLLS).
 *
 * With *skipped rounds* (fuzz/exhaust/first_rounds.h), faults begin only in the first rounds of a leader's loop, and a
 * server is slow only for a few of the design's timers. Those are runs of the file, so a finding needs no replay. But
 * the design has no proof (DOUBT_ROUNDS).
 */
#ifndef FENCEPOST_FUZZ_CHECK_PROVE_POLLS_H
#define FENCEPOST_FUZZ_CHECK_PROVE_POLLS_H

#include "fuzz/check/base/row_search.h"

/* Returns whether the sweeps of this timing can skip rounds. If so, it shortens the long `slow` faults of the space. */
bool rounds_prepare(struct row_search *search);

/* The result of a sweep, with a finding of the file as written or with none. */
struct confirmed {
    struct explored swept;
    bool lacks_replay; /* the sweep found harm that no run as written shows, so it counts as unfinished */
};
/* These two go around a sweep. They change nothing in a design without approximations. */
void skipping_begin(struct row_search *search, bool skips_rounds);
struct confirmed skipping_end(struct row_search *search, bool skips_rounds, struct explored swept);

/* Offers the shortest fault of one interval of a sweep to search->interval, near which samples are drawn later. */
void keep_interval(struct row_search *search, const struct schedule *shortest);

#endif
