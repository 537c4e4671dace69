/* SPDX-License-Identifier: MIT
 *
 * caveats.h - lists what the searches of a design have not judged, such as a kind of fault that no `may` line allows.
 *
 * The answer prints each *caveat* (scenarios/src/runner/caveat.h). Some of them are also doubts (doubts.h), and so keep
 * a design from SAFE. The table of caveats says which. So a missing caveat is the dangerous error: the answer then
 * claims more than was searched. Words (fuzz/check/check.h has more):
 *
 *     reached   what the runs of all searches have noted: see struct search_reach in base/cell.h
 *     space     the faults and choices of timing that a search may try. Each is an *offer*
 *     rivals    two workers that run the same program, or ask for the same lock or queue
 *     phase     a start of a periodic node within its first period, so that the nodes do not tick in step
 *     excuse    a reason for which a search lets a defect pass, such as a deadline that is missed during an outage
 */
#ifndef FENCEPOST_FUZZ_CHECK_ANSWER_CAVEATS_H
#define FENCEPOST_FUZZ_CHECK_ANSWER_CAVEATS_H

#include "fuzz/check/base/design.h"

/* Fills a->caveats, from the file and from a->reached. */
void find_caveats(const struct design *d, struct answer *a);
static inline bool has_led_alone(const struct answer *a) /* only one process has ever been the leader */
{
    return a->reached.leaders != 0 && (a->reached.leaders & (a->reached.leaders - 1)) == 0;
}

#endif
