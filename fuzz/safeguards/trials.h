/* SPDX-License-Identifier: MIT
 *
 * trials.h - runs the trials of one case side by side, each in a process of its own, and keeps their results.
 */
#ifndef FENCEPOST_FUZZ_TRIALS_H
#define FENCEPOST_FUZZ_TRIALS_H

#include "fuzz/safeguards/trial.h"
#include "fuzz/workers/worker.h"

/* It begins as zeros but for `of`, `pool` and `asked`. */
struct trials {
    struct trial_case of;
    struct pool *pool; /* several cases can share it */
    struct kept_result *first;
    uint32_t asked; /* the gates that searches have depended on so far */
    uint32_t n_done;
    bool no_memory;
};

/* NULL: it is not known yet. A result lives until trials_free(). */
const struct trial_result *trials_result(const struct trials *all, const struct trial *t);
bool trials_have_room(const struct trials *all);
/* Whether a process is free, and none works on a trial that is likely to answer this one. */
bool trials_can_start(const struct trials *all, const struct trial *t);
/* With one worker, or if no process can be started, it runs the trial to its end. */
void trials_start(struct trials *all, const struct trial *t);
/* Waits until a trial of any case ends, or a signal comes. */
void trials_wait(struct pool *pool);
/* Ends the trials that still run, too. */
void trials_free(struct trials *all);

#endif
