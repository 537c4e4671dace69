/* SPDX-License-Identifier: MIT
 *
 * resent.h - the retransmissions of a request that waits for its answer without a time limit, as over TCP.
 *
 * They have no event of their own. The trace shows each *attempt* only where it is lost or arrives.
 */
#ifndef FENCEPOST_SCENARIOS_RESENT_H
#define FENCEPOST_SCENARIOS_RESENT_H

#include "scenarios/src/analysis/steps.h"

#define RESENT_KEPT 4

/* Records count from 1, and 0 is none. */
struct resent {
    uint32_t n;                  /* attempts after the first, up to the one that ended the delay */
    uint32_t first[RESENT_KEPT]; /* the first of those */
    uint32_t last;
    bool backs_off; /* the last gap is longer than the first */
    uint32_t heal;  /* a `heals` after which the request still had to wait for its next attempt */
};

/* All is 0 unless this step has waited for a retransmission while its link worked. */
struct resent resent_of(const struct steps *s, uint32_t step);

#endif
