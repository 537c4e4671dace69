/* SPDX-License-Identifier: MIT
 *
 * branch.h - the histories of a server with replicas: a tree, in which each promotion starts a branch.
 *
 *     branch 0   1 - 2 - 3 - 4          db.1 logged 4, and nobody copied it
 *                         \
 *     branch 1             4 - 5        db.2 was promoted at 3
 *
 * The model, the rules and the reports each keep a table of their own. Branch 0 has no parent.
 */
#ifndef FENCEPOST_MODEL_BRANCH_H
#define FENCEPOST_MODEL_BRANCH_H

#include "sim/base/base.h"

/* Names an entry of the log, or the history that ends with that entry. */
struct log_point {
    uint32_t branch, position;
};

#define LOG_START ((struct log_point){0, 1})

static inline bool same_point(struct log_point a, struct log_point b)
{
    return a.branch == b.branch && a.position == b.position;
}

/* Whether `history` contains `entry`. forks[b] is the last entry that branch b shares with its parent. A parent always
 * has a smaller number. */
static inline bool history_has(const struct log_point *forks, struct log_point history, struct log_point entry)
{
    while (history.branch > entry.branch) {
        struct log_point fork = forks[history.branch];
        history = (struct log_point){fork.branch, fork.position < history.position ? fork.position : history.position};
    }
    return history.branch == entry.branch && history.position >= entry.position;
}

/* The last position that two histories share. */
static inline uint32_t histories_share(const struct log_point *forks, struct log_point a, struct log_point b)
{
    uint32_t shared = a.position < b.position ? a.position : b.position;
    while (a.branch != b.branch) {
        struct log_point *younger = a.branch > b.branch ? &a : &b;
        *younger = forks[younger->branch];
        shared = younger->position < shared ? younger->position : shared;
    }
    return shared;
}

#endif
