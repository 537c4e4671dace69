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
#ifndef FENCEPOST_FUZZ_CHECK_PROVE_SET_UP_H
#define FENCEPOST_FUZZ_CHECK_PROVE_SET_UP_H

#include "fuzz/check/prove/progress.h"
#include "fuzz/check/prove/timed_space.h"

/* It starts as zeros. */
struct set_up {
    /* What is made next: the written space, the same with a later end, the list of other timings, and their spaces. */
    enum { SET_UP_WRITTEN, SET_UP_TIMING, SET_UP_FIND_TIMINGS, SET_UP_OTHER_TIMINGS, SET_UP_DONE } next;
    struct space *written; /* NULL: it could not be made, or was taken */
    uint32_t n_timings;    /* the file's own, and then the others */
    uint32_t n_made;
    struct timing timing[1 + TIMINGS_MAX];
    struct timed_space timed[1 + TIMINGS_MAX]; /* without a scenario: it is not here */
};

/* Makes one more space. False: none is missing. */
bool set_up_more(struct design *d, bool with_other_timings);
void set_up_free(struct set_up *s);

/* The design's space with the file's timing. With `patience`, its faults outlast that time too. */
enum space_problem open_written(const struct design *d, enum row row, ns patience, struct space **out);
/* These three act like open_written(), timed_open_row() and find_other_timings(), but take their result from
 * the set-up if it is there. */
enum space_problem take_written(struct cell_search *c, struct space **out);
enum space_problem take_timing(struct cell_search *c, struct space *written, const struct timing *timing,
                               struct timed_space *out);
uint32_t take_other_timings(const struct cell_search *c, struct space *written, struct timing out[TIMINGS_MAX]);

#endif
