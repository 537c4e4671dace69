/* SPDX-License-Identifier: MIT
 *
 * timed_space.h - the space (fuzz/schedules/space.h) in which a design is searched with one timing, and with a late
 * enough end.
 *
 * A run that ends during a fault would hide the harm that follows. So faults begin only until `last_start`, and the
 * run then goes on for the longest fault and the recovery:
 *
 *     0s ---- faults begin ---- last_start ---- longest fault ---- recovery ---- until
 *
 * `last_start` is the file's own end, or later if some step has not run by then. Further rounds of a loop need no
 * faults of their own.
 *
 * All changes are `start`, `net`, `unique`, `until` and `limit rows` lines that are added to the file, so `--only` can
 * replay them. Words:
 *
 *     space      a compiled design, with the menu of faults that a search may add. An *offer* is one fault of the menu
 *     row        `enum row` is a kind of fault, and a *cell* is its verdict. `limit rows` is about database tables
 *     written    the space with the file's own timing and end
 *     leeway     what the judge allows for, because a search has moved the end or the starts. For example, a line that
 *                is true only at the file's own end is *tied* to it, and is still judged there
 *     flow       the times that follow from the programs (model/plan/flow.h), such as the time to recover from a fault
 *     keepalive  a timer of hours, as in TCP. If all others are far shorter, the flow also has the `near_` times, which
 *                leave it out. A fault then lasts briefly, or just beyond that timer, but nothing in between
 *     signs      rules that a run watches only if it is asked to
 */
#ifndef FENCEPOST_FUZZ_CHECK_PROVE_TIMED_SPACE_H
#define FENCEPOST_FUZZ_CHECK_PROVE_TIMED_SPACE_H

#include "fuzz/check/base/design.h"
#include "fuzz/check/prove/timing.h"

struct timed_space {
    struct space *sp;          /* `written` itself, if nothing had to change */
    struct scenario *scenario; /* the file with the added lines; NULL: there are none */
    struct check_cell lines;   /* an empty cell with the lines of this timing, its `unjudged` and its `leeway` */
};

/* Makes t->sp. If that is `written`, some of its faults may be shortened. Call timed_close() also after a failure. */
enum space_problem timed_open(struct timed_space *t, const struct design *d, struct space *written,
                              const struct timing *timing);
/* Like timed_open(), for one row. It may shorten the faults (keepalive.h), also those of `written`. */
enum space_problem timed_open_row(struct timed_space *t, const struct design *d, struct space *written,
                                  const struct timing *timing, enum row row);
bool row_has_own_timing(const struct space *written, enum row row); /* so that it differs from timed_open() */
/* For runs without faults, in which any worker may start up to `start_bound` later. */
enum space_problem timed_open_for_starts(struct timed_space *t, const struct design *d, struct space *written);
void timed_close(struct timed_space *t, const struct space *written);

/* In the run without faults, the last line that first runs between the file's end and `until`. Line 0: there is none.
 * If memory runs out, the step is later than any fault, so that the design is undecided (GAP_AFTER_UNTIL). */
struct new_step {
    uint32_t line;
    ns at;
};
struct new_step last_new_step(const struct space *written, ns until);
ns last_fault_start(const struct space *written); /* with the written starts */

#endif
