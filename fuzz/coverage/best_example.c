/* SPDX-License-Identifier: MIT
 *
 * best_example.c - see best_example.h.
 */
#include "fuzz/coverage/best_example.h"

/* ROW_NONE: any fault shows it as well as another. */
static const enum row usual_fault[CLASSICS] = {
    [CLASSIC_TIMEOUT_TAKEOVER] = ROW_CUT,     [CLASSIC_SMALL_QUORUM] = ROW_CUT,
    [CLASSIC_DECIDES_ALONE] = ROW_LOST,       [CLASSIC_LEASE_FROM_REPLY] = ROW_LATE,
    [CLASSIC_STALE_REPLY] = ROW_LATE,         [CLASSIC_COUNTED_TWICE] = ROW_TWICE,
    [CLASSIC_WALL_CLOCK] = ROW_WORKER_CLOCK,  [CLASSIC_NO_FENCING] = ROW_WORKER_PAUSES,
    [CLASSIC_EARLY_ACK] = ROW_WORKER_CRASHES, [CLASSIC_DUPLICATE_EFFECT] = ROW_WORKER_CRASHES,
    [CLASSIC_NO_EXPIRY] = ROW_WORKER_CRASHES, [CLASSIC_DUAL_WRITE] = ROW_WORKER_CRASHES,
    [CLASSIC_UNSAFE_RETRY] = ROW_LOST};

struct example_rank example_rank(const struct cell_run *x, struct diagnosis is, enum row row,
                                 const struct check_cell *faults)
{
    const enum row usual = usual_fault[is.classic];
    struct example_rank rank = {.faults = faults->faults, .is_unusual = usual != ROW_NONE && row != usual};
    if (!x->c->model.has_node_steps || x->harm == NONE32)
        return rank;
    uint32_t n;
    int paused = 0;
    const struct record *trace = sim_trace(x->r->sim, &n);
    rank.fails_at = x->r->violation[x->harm].at;
    rank.hears_nothing = true;
    for (const struct record *r = trace; r < trace + n && r->at <= rank.fails_at; r++) {
        paused += (r->verb == V_PAUSES || r->verb == V_SUSPENDS) - (r->verb == V_RESUMES);
        rank.hears_nothing &= r->verb != V_RECEIVES || r->at == rank.fails_at;
    }
    rank.has_paused_node = paused > 0;
    return rank;
}

bool teaches_better(struct example_rank a, struct example_rank b)
{
    if (a.faults != b.faults)
        return a.faults < b.faults;
    if (a.is_unusual != b.is_unusual)
        return b.is_unusual;
    if (a.has_paused_node != b.has_paused_node)
        return b.has_paused_node;
    if (a.hears_nothing != b.hears_nothing)
        return b.hears_nothing;
    return a.fails_at < b.fails_at;
}
