/* SPDX-License-Identifier: MIT
 *
 * quiescence_part.h - what quiescence.c and steady.c share. Both are forward data-flow analyses of one program at a
 * time.
 */
#ifndef FENCEPOST_MODEL_QUIESCENCE_PART_H
#define FENCEPOST_MODEL_QUIESCENCE_PART_H

#include "model/world/state.h"

/* The analyses give up on a plan with more instructions. */
#define SPENT_CODE_MAX 4096

/* The steps of one program that can still be reached. reach() merges one more path into a step, and marks the step
 * TO_FOLLOW if anything changes. An analysis iterates until `grew` stays false. */
struct reach {
    enum { NOT_REACHED, TO_FOLLOW, FOLLOWED } state[SPENT_CODE_MAX];
    uint32_t known[SPENT_CODE_MAX]; /* a bit for each of its variables whose value is known on every way to the step */
    bool grew;
};

static inline void reach(struct reach *r, uint32_t pc, uint32_t known)
{
    if (r->state[pc] != NOT_REACHED && (r->known[pc] & ~known) == 0)
        return;
    r->known[pc] = r->state[pc] == NOT_REACHED ? known : r->known[pc] & known;
    r->state[pc] = TO_FOLLOW;
    r->grew = true;
}

static inline void reach_handlers(const struct model_plan *p, struct reach *r, struct ids handlers, uint32_t known)
{
    for (uint32_t i = 0; i < handlers.n; i++)
        reach(r, p->handlers[handlers.first + i].code, known);
}

/* A table in which a protocol keeps its own notes, such as which processes are alive. */
bool is_for_notes(const struct model_plan *p, uint16_t table);
/* Whether the loop that this step closes may go round with no time passing, which is an error. */
bool may_spin(const struct model_plan *p, uint16_t client, uint32_t closing);
/* Whether each rule of the file holds now, and asks only for data. Then it holds for as long as the data stays. */
bool own_rules_are_spent(struct sim *s);

#endif
