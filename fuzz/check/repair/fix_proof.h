/* SPDX-License-Identifier: MIT
 *
 * fix_proof.h - decides whether a set of edits may be called a fix. fix.c proposes the sets.
 *
 * A table without harm is not enough, because an edit can also pass by stopping the work. With a quorum that nobody
 * reaches, for example, there are never two leaders. So a fix must:
 *
 *  1. stop the failure that the user is shown, and not only at that very moment;
 *  2. still do the design's work: make its changes, elect a leader, and replace a holder that has died;
 *  3. add no warning to the file.
 *
 * To accept a false fix is the dangerous error, because the user is told to make it. To refuse a good one only loses
 * advice. The *table* of a design has a *row* for each kind of fault, whose *cell* has a result and an example run. The
 * rows before ROW_OWN_FAULTS have at most one fault. The next two have the file's own faults, and several faults.
 */
#ifndef FENCEPOST_FUZZ_CHECK_REPAIR_FIX_PROOF_H
#define FENCEPOST_FUZZ_CHECK_REPAIR_FIX_PROOF_H

#include "fuzz/check/repair/fix.h"

/* What is known of the design without a fix. All but `d` is worked out when it is first needed. */
struct fix_proof {
    const struct design *d;
    struct work_done *work;
    bool knows_elections, was_sampled, is_found_by_samples;
    bool elects;
};

bool fix_deserves_table(struct fix_proof *x, struct found_fix *fixed);  /* the cheap part of the proof */
bool fix_is_proved(struct fix_proof *x, const struct found_fix *fixed); /* the rest, once it has its table */
/* For a fix that admits further harm, so that it need not pass samples. */
bool fix_is_partly_proved(const struct fix_proof *x, const struct found_fix *fixed);
/* Whether the very run that the answer shows no longer breaks its rule, also if it has the file's own faults. */
bool fix_stops_shown_run(const struct design *d, const struct design *fixed);
void fix_proof_end(struct fix_proof *x);

#endif
