/* SPDX-License-Identifier: MIT
 *
 * set_up.h - the spaces that the rows of one design have in common.
 *
 * To make a space, the file is compiled, and several long runs without faults are played. That can take a second, and
 * a design has a dozen rows, each with several timings. So the table makes these spaces once, before it starts the
 * jobs (job.h). Each job inherits its own copy of them through fork(), and may change that copy.
 *
 * A search *takes* a space from here, and then owns it. It makes any space that it does not find here: one for other
 * rules or timings, or one that an earlier search has taken because there is no fork().
 */
#ifndef FENCEPOST_FUZZ_CHECK_SET_UP_H
#define FENCEPOST_FUZZ_CHECK_SET_UP_H

#include "fuzz/check/cell_search.h"

/* It starts as zeros. */
struct set_up {
    enum { SET_UP_WRITTEN, SET_UP_TIMING, SET_UP_ARRIVALS, SET_UP_OTHER_TIMINGS, SET_UP_DONE } next;
    struct space *written; /* NULL: it could not be made, or was taken */
    uint32_t n_timings;    /* the file's own, and then its arrivals */
    uint32_t n_made;
    struct arrival arrival[1 + ARRIVALS_MAX];
    struct timed timed[1 + ARRIVALS_MAX]; /* without a scenario: it is not here */
};

/* Makes one more space. False: none is missing. */
bool set_up_more(struct design *d, bool with_arrivals);
void set_up_free(struct set_up *s);

/* The design's space with the file's timing. With `patience`, its faults outlast that time too. */
enum space_problem open_written(const struct design *d, enum row row, ns patience, struct space **out);
/* These two act like open_written() and timed_open_row(), but take the space from the set-up if it is there. */
enum space_problem take_written(struct cell_search *c, struct space **out);
enum space_problem take_timing(struct cell_search *c, struct space *written, const struct arrival *arrival,
                               struct timed *out);
uint32_t take_arrivals(const struct cell_search *c, struct space *written, struct arrival out[ARRIVALS_MAX]);

#endif
