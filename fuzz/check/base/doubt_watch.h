/* SPDX-License-Identifier: MIT
 *
 * doubt_watch.h - notices which run of a search is the first to raise a doubt, so that its question can show that run.
 *
 * Runs raise some doubts (answer/doubts.h) by leaving notes that stay for the whole search: an ending in the judge of
 * results, a flag in the plan's `ran`, an excuse. So the run after which a note first appears is the one that has left
 * it. hunt/doubt_example.h replays that run before it is shown. Nothing here changes a verdict.
 */
#ifndef FENCEPOST_FUZZ_CHECK_BASE_DOUBT_WATCH_H
#define FENCEPOST_FUZZ_CHECK_BASE_DOUBT_WATCH_H

#include "fuzz/check/base/design.h"

struct doubt_watch {
    const struct compiled *c; /* of the search */
    const struct excused *excused;
    uint32_t wanted, caught;                  /* bits DOUBT_x */
    struct schedule schedule[DOUBTS_OF_RUNS]; /* in the order of doubts_of_runs[] */
};
/* For explore_options.after_run, with a struct doubt_watch as its context. It never stops the search. */
bool watch_for_doubts(void *watch, const struct schedule *schedule);
/* Whether the example of this cell raises the doubt, when it is replayed. */
bool example_raises_doubt(const struct design *d, const struct check_cell *example, enum doubt doubt);

#endif
