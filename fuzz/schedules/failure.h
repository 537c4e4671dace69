/* SPDX-License-Identifier: MIT
 *
 * failure.h - whether two runs fail in the same way. Shrinking, explaining and found files all ask here.
 */
#ifndef FENCEPOST_FUZZ_FAILURE_H
#define FENCEPOST_FUZZ_FAILURE_H

#include "fuzz/schedules/player.h"

/* Unlike a culprit, it means the same in a case that was compiled apart. */
struct failure {
    uint32_t rule;    /* as a culprit's invariant, but RULE_ALWAYS for each `always` line */
    uint32_t line;    /* of that `always`, of an `expect` step, or of a rule of the file */
    const char *node; /* it lasts as long as its case */
    uint64_t death;   /* all deaths of nodes in C break one rule, but they are different bugs */
    enum severity severity;
};

struct failure failure_named(const struct compiled *c, struct culprit what);
struct failure failure_of(const struct run *r, struct culprit what); /* with the line and death in that run */
/* `seen` may be more severe. Where `wanted` has no line, node or death, any will do. */
bool same_failure(struct failure wanted, struct failure seen);
bool run_violates(const struct run *r, struct failure wanted);

/* True: a node in C has hung since the last call. Then only the next run can tell a hang from a slow callback. */
static inline bool restore_time_limit(const struct compiled *c)
{
    return c->model.native != NULL && c->model.native->code->restore_time_limit();
}

#endif
