/* SPDX-License-Identifier: MIT
 *
 * failure.h - whether two runs fail in the same way. Shrinking, explaining and found files all ask here.
 */
#ifndef FENCEPOST_FUZZ_FAILURE_H
#define FENCEPOST_FUZZ_FAILURE_H

#include "fuzz/schedules/player.h"

/* What broke. A struct culprit (player.h) has indexes into one compiled case; this can be compared across cases. */
struct failure {
    uint32_t rule;    /* as a culprit's invariant, but RULE_ALWAYS for each `always` line */
    uint32_t line;    /* of that `always`, of an `expect` step, or of a rule of the file */
    const char *node; /* the node's name, which lives as long as the compiled case; or NULL */
    uint64_t death;   /* tells apart the deaths of nodes in C, which all break one rule; or 0 */
    enum severity severity;
};

struct failure failure_named(const struct compiled *c, struct culprit what);
struct failure failure_of(const struct run *r, struct culprit what); /* with the line and death in that run */
/* `seen` may be more severe. Where `wanted` has no line, node or death, any will do. */
bool same_failure(struct failure wanted, struct failure seen);
ns run_violates_at(const struct run *r, struct failure wanted); /* NS_NEVER: it does not */
static inline bool run_violates(const struct run *r, struct failure wanted)
{
    return run_violates_at(r, wanted) != NS_NEVER;
}

/* True: a node in C has hung since the last call. Then only the next run can tell a hang from a slow callback. */
static inline bool restore_time_limit(const struct compiled *c)
{
    return c->model.native != NULL && c->model.native->code->restore_time_limit();
}

#endif
