/* SPDX-License-Identifier: MIT
 *
 * likely.h - quick searches for harm that try only a few likely faults.
 *
 * A sweep tries every length of a fault, and may take long to come to one that plainly fails. These searches try a few
 * fixed lengths instead: those of the *frozen menu* (fuzz/schedules/space.h), which come from the design's timers.
 * Their findings have round numbers. Finding nothing proves nothing.
 *
 * An *offer* is one fault that a search may choose. *Work* is the cost of a search, counted in simulated events.
 */
#ifndef FENCEPOST_FUZZ_CHECK_HUNT_LIKELY_H
#define FENCEPOST_FUZZ_CHECK_HUNT_LIKELY_H

#include "fuzz/check/base/row_search.h"

struct quick_result {
    struct counterexample harm;
    bool has_tried_fixed_lengths; /* search_fixed_lengths() would find nothing more */
};
/* The first searches of a row, which take a few milliseconds. */
struct quick_result search_likely_faults(struct row_search *search);
/* Each fault with the fixed lengths. With a line, only faults that strike a worker there; 0: any. */
struct counterexample search_fixed_lengths(struct row_search *search, uint32_t line);
/* The same, for a run whose final data is wrong. */
struct counterexample search_wrong_result(struct row_search *search);
/* Only the faults that never end. work 0: all that is left. */
struct counterexample search_endless_faults(struct row_search *search, uint64_t work);

#endif
