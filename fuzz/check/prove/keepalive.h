/* SPDX-License-Identifier: MIT
 *
 * keepalive.h - the lengths of single faults in a design whose keepalive is far longer than its other timers.
 *
 * Faults usually last up to three times the longest timer. With a keepalive of two hours, a loop that polls every 5s
 * would split them into thousands of intervals at each start. But only a cut or a suspension starts that timer:
 *
 *     rows with such faults    |-- near --|     not tried     |-- near --keepalive-- near --|    and for ever
 *     all other rows           |-- near --|                                                      and for ever
 *
 * `near` is at least what the other timers ask for. This is a bound and no proof, so the cell names what it leaves out.
 * A cut that holds messages lasts only up to `near`: TCP does not repeat a message for hours.
 * A `may` line with a longer `up to` switches it off.
 */
#ifndef FENCEPOST_FUZZ_CHECK_PROVE_KEEPALIVE_H
#define FENCEPOST_FUZZ_CHECK_PROVE_KEEPALIVE_H

#include "fuzz/check/prove/timing.h"

struct keepalive_bounds {
    ns near;      /* 0: the row has the usual bounds, and the other functions must not be called */
    ns keepalive; /* the keepalive time; 0: no fault of the row starts that timer */
};
struct keepalive_bounds keepalive_bounds(const struct space *written, enum row row);
/* The timing with its late starts held within the bounds. */
struct timing keepalive_timing(struct keepalive_bounds bounds, struct timing timing);
/* Holds the faults of the space within the bounds, and notes in the cell which lengths are left out. */
void keepalive_shorten_faults(struct keepalive_bounds bounds, struct space *sp, struct check_cell *cell);

#endif
