/* SPDX-License-Identifier: MIT
 *
 * outcomes_part.h - helpers of outcomes.c and renewals.c, which read a run's outcomes (outcomes.h) from its trace.
 *
 * Outcomes belong only to lines that the user wrote. So users_step() maps a step inside a custom lock to the `acquire`
 * or `release` that called it, and other internal steps to NULL, which note() ignores.
 */
#ifndef FENCEPOST_FUZZ_OUTCOMES_PART_H
#define FENCEPOST_FUZZ_OUTCOMES_PART_H

#include "fuzz/coverage/outcomes.h"

struct reader {
    const struct steps *s;
    const struct model_plan *p;
    struct outcomes *out;
    struct arena arena;
};

/* The steps of a custom lock and of a server's protocol stand on no line of the user's programs. */
static inline bool is_users(const struct model_plan *p, const struct executed *step)
{
    return step_has_line(step->k) && step->k->line < LINES_MAX && !(step->k->flags & STEP_IN_SECTION) &&
           !p->clients[step->client].background;
}

static inline const struct executed *users_step(const struct steps *s, uint32_t step)
{
    if (step != 0 && step_at(s, step)->caller != 0)
        step = step_at(s, step)->caller;
    return step != 0 && is_users(s->p, step_at(s, step)) ? step_at(s, step) : NULL;
}

/* step may be NULL. */
static inline void note(struct reader *x, const struct executed *step, enum outcome outcome)
{
    if (step != NULL)
        x->out->of_line[step->k->line] |= 1U << outcome;
}

static inline name_id node_of(const struct model_plan *p, const struct executed *step)
{
    return p->sim->processes[process_of_client(p, step->client)].name;
}

static inline bool is_no_answer(const struct model_plan *p, name_id error)
{
    return error == p->error_name[ERR_TIMEOUT] || error == p->error_name[ERR_UNREACHABLE];
}

void outcomes_read_renewals(struct reader *x);

#endif
