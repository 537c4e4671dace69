/* SPDX-License-Identifier: MIT
 *
 * caveats.h - lists what the searches of a design have not judged, such as a kind of fault that no `may` line allows.
 *
 * The answer prints each *caveat* (scenarios/src/runner/caveat.h). Some of them are also doubts (doubts.h), and so turn
 * SAFE into "SAFE, if". The table of caveats says which.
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
