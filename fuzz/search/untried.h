/* SPDX-License-Identifier: MIT
 *
 * untried.h - finds the `may` lines that allow a fault which the search does not have.
 */
#ifndef FENCEPOST_FUZZ_UNTRIED_H
#define FENCEPOST_FUZZ_UNTRIED_H

#include "fuzz/schedules/space.h"
#include "scenarios/src/runner/caveat.h"

/* The case allows partitions, by a line or by default, but no search has any for so many machines. */
bool is_too_large_to_partition(const struct compiled *c);

/* written: the case as the user wrote it, for the numbers of its lines. It may be NULL. */
void caveats_add_untried(struct arena *arena, struct caveats *all, const struct space *sp,
                         const struct compiled *written);

#endif
