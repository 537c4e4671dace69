/* SPDX-License-Identifier: MIT
 *
 * primary_loss.h - runs in which the primary of a replicated server crashes, hangs or is cut off for ever.
 *
 * The fault begins right after a write of the run without faults is confirmed, or at one of a few times spread over the
 * period of the health checks. measure/failover.c measures these runs, and prove/witness.c asks whether any has a
 * failover at all.
 */
#ifndef FENCEPOST_FUZZ_CHECK_BASE_PRIMARY_LOSS_H
#define FENCEPOST_FUZZ_CHECK_BASE_PRIMARY_LOSS_H

#include "fuzz/check/base/cell.h"

#define WRITES_MAX 16 /* fault times right after a write */
#define SPREAD 8      /* fault times spread over the period of the health checks */

struct primary_loss {
    struct space *sp;
    struct run *r;    /* NULL: no memory. The caller frees it */
    struct step step; /* the fault of the latest run */
    uint32_t ids;     /* sp->ids_used at the start. Each new fault resets it to this, to reuse the room */
    uint32_t n;
    ns moment[WRITES_MAX + SPREAD]; /* the fault times */
    bool failed;                    /* no memory for a trace */
};

struct primary_loss primary_loss_open(struct space *sp); /* plays the run without faults, to choose the fault times */
/* Starts a run with the fault. With `spares_workers`, a cut leaves the links to the workers intact. Returns false if
 * the space has no room for the fault, or `at` is past the end. */
bool primary_loss_begin(struct primary_loss *t, enum fault_kind kind, const struct replica_set *set, ns at,
                        bool spares_workers);
/* Whether the latest run has outgrown its trace. Then it has got a longer one, and has to be played again. */
bool primary_loss_repeats(struct primary_loss *t);
/* Plays a whole run. Returns as primary_loss_begin() does. */
bool primary_loss_play(struct primary_loss *t, enum fault_kind kind, const struct replica_set *set, ns at,
                       bool spares_workers);

#endif
