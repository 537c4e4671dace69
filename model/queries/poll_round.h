/* SPDX-License-Identifier: MIT
 *
 * poll_round.h - computes for how long the later rounds of a polling loop would repeat the current round, if no data
 * changes. model/clients/idle_polls.h skips those rounds.
 *
 * Only the clocks differ between such rounds. So each time in an expression gets a *slope*: by how much it would
 * grow if the whole round came one nanosecond later.
 *
 *     now, wall, monotonic              1
 *     a column, a constant              0
 *     let left = deadline - monotonic  -1, and `left` keeps that slope for the rest of the round
 *
 * Two times with different slopes meet at a known moment: `deadline < now` stays false for as long as the deadline is
 * ahead. A round that does more with a clock than add, subtract and compare is not idle.
 */
#ifndef FENCEPOST_MODEL_POLL_ROUND_H
#define FENCEPOST_MODEL_POLL_ROUND_H

#include "model/queries/expr.h"

enum poll_phase {
    POLL_BUSY,   /* the round under way, or the sleep, is played as written */
    POLL_IDLE,   /* nothing has changed since this round began */
    POLL_SKIPS,  /* the thread sleeps until something changes */
    POLL_ROUSED, /* it was woken by something that takes a moment, so it also asks one period later */
};

/* The state of one thread's polling. It is in no digest: states that differ only here are the same state of the
 * design. */
struct poll_round {
    ns began;            /* on the thread's monotonic clock */
    ns same_for;         /* a round that begins less than this much later goes the same way; NS_NEVER: any does */
    ns period;           /* of the rounds that it skips */
    uint32_t sleep;      /* the instruction after which the round began */
    uint8_t phase;       /* enum poll_phase */
    uint8_t timer_flags; /* of that sleep */
    uint8_t sees_times;  /* 1: it would notice that a time in a cell has moved ahead */
    int8_t slope;        /* of the expression that it evaluated last */
};
static_assert(sizeof(struct poll_round) == 32, "struct poll_round has no padding");

struct poll_variable {
    int64_t v; /* with `tag`, its value when the round began */
    uint32_t tag;
    int32_t slope;
};
static_assert(sizeof(struct poll_variable) == 16, "struct poll_variable has no padding");

static inline bool round_is_idle(const struct m *m, uint16_t client)
{
    return RARELY(m->skips_polls) && client != NONE16 && m->polls[client].phase == POLL_IDLE;
}

/* Evaluates an expression of an idle round. With a scope, it is part of a statement on its server. */
bool round_evaluate(struct m *m, uint16_t client, const struct expr_scope *scope, uint32_t expr, struct value *out,
                    enum model_failure *failure);
/* The step has assigned the expression that was evaluated last. */
void round_note_assignment(struct m *m, uint16_t client, const struct instr *k);

#endif
