/* SPDX-License-Identifier: MIT
 *
 * fix.h - counterexample-guided repair: finds the smallest set of edits that leaves no harm in the table.
 *
 * A table costs seconds, and one run a few milliseconds. So the search repeats these steps, up to TABLES_MAX tables:
 *
 *  1. Replay the known harmful faults against each candidate set of edits.
 *  2. Choose the set that survives most of them, and of those the smallest.
 *  3. Compute its table, unless the edits are no fix whatever it shows (fix_proof.h).
 *  4. Add the harmful faults of that table to the known ones, and extend the set by each further edit.
 *
 * If no set removes any harm, a set may still make the stated requirements of the file hold. That is a partial fix, and
 * the same search finds it when only those requirements count. Failing that, a safeguard that the file offers is a
 * partial fix if it stops the failure that the answer shows.
 */
#ifndef FENCEPOST_FUZZ_CHECK_REPAIR_FIX_H
#define FENCEPOST_FUZZ_CHECK_REPAIR_FIX_H

#include "fuzz/check/base/design.h"

struct found_fix {
    struct fix fix;
    struct fix_told told;
    char *text; /* the file with the fix as a new case; NULL: no edit helps */
    size_t length;
    char claim[512]; /* what the new case predicts; "": that it holds */
    struct scenario *scenario;
    struct design design;      /* its table */
    bool is_partial;           /* it was chosen to make the file's requirements hold. `design` shows any other harm */
    bool leaves_first_failure; /* see fix_compare_with_failures() */
    /* If work stays half done: the lines of two writes that lack a transaction because a store has none. Or 0. */
    uint32_t store_writes[2];
};
/* Finds the smallest set of edits that leaves no harm in designs[which], or else the set that leaves least. All n
 * designs must have their tables. */
void check_fix(const struct design *designs, uint32_t n, uint32_t which, struct found_fix *out);
/* Looks for a partial fix, after check_requirements(). *out comes from check_fix(), and has no fix. */
void check_partial_fix(const struct design *designs, uint32_t n, uint32_t which, struct found_fix *out);
/* After design_name_failures(d). It names what the fix leaves, and notes whether that includes the first failure. */
void fix_compare_with_failures(struct found_fix *fix, const struct design *d);
void found_fix_free(struct found_fix *f);

#endif
