/* SPDX-License-Identifier: MIT
 *
 * undone.h - finds work that a design never gets done, although no run shows harm.
 */
#ifndef FENCEPOST_FUZZ_CHECK_ANSWER_UNDONE_H
#define FENCEPOST_FUZZ_CHECK_ANSWER_UNDONE_H

#include "fuzz/check/base/design.h"

/* Adds a caveat for each job that is never completed, and each write that never succeeds. */
void find_undone_work(const struct design *d, struct answer *a);

/* This is for a design that has its answer. `kind` is FAULT_DEPLOY or FAULT_THROW. */
struct untested_handler {
    uint32_t line; /* of its first step; 0: there is none */
    name_id node;  /* the node to name in a `may` line; NONE16: no node had this fault */
};
struct untested_handler design_untested_handler(const struct design *d, enum fault_kind kind);
/* The line of a `work` that one of these faults cuts short, and whose job is completed all the same; 0: none. */
uint32_t design_unfinished_work(const struct design *d);

#endif
