/* SPDX-License-Identifier: MIT
 *
 * outcomes.h - how each line of a program ended in one run.
 *
 * In a distributed program most lines run without any fault. What differs is how they end: a write can succeed, be
 * refused, time out with or without having happened, or land after its lease has ended. These are its branches.
 */
#ifndef FENCEPOST_FUZZ_OUTCOMES_H
#define FENCEPOST_FUZZ_OUTCOMES_H

#include "fuzz/check/base/cell.h"
#include "scenarios/src/analysis/steps.h"

/* The order matters: if several outcomes could have caused some harm, the later one is blamed. */
enum outcome {
    OUTCOME_TRUE, /* this and the next are the branches of an `if`. This is also that of a `sometimes` line */
    OUTCOME_FALSE,
    OUTCOME_SUCCEEDS,
    OUTCOME_WAITS,   /* for a lock or a job */
    OUTCOME_RETRIES, /* an `acquire` or `claim` that got no answer */
    OUTCOME_NO_MAJORITY,
    OUTCOME_RENEWS, /* this and the next two are those of `keep` */
    OUTCOME_RENEWAL_REFUSED,
    OUTCOME_RENEWAL_UNANSWERED,
    OUTCOME_READS_SAVED, /* it reads a `my.` variable that was saved before a restart */
    OUTCOME_REPEAT_IGNORED,
    OUTCOME_REFUSED,
    OUTCOME_INTERRUPTED, /* by `lease-lost` */
    OUTCOME_CANCELLED,   /* by SIGTERM */
    OUTCOME_THROWS,
    OUTCOME_TAKES_OVER, /* from a holder or leader that has not let go */
    OUTCOME_NO_ANSWER,  /* no answer came, and the request took no effect */
    OUTCOME_HAPPENS_UNANSWERED,
    OUTCOME_HAPPENS_CANCELLED, /* SIGTERM ended the wait for its answer, but the request took effect */
    OUTCOME_SHUTDOWN_FOLLOWS,  /* as the next, but the node ends in a deployment */
    OUTCOME_CRASH_FOLLOWS,     /* the node crashes before the thread's next write or side effect */
    OUTCOME_AFTER_LEASE,
    OUTCOME_REPEATS,
    OUTCOME_FORGOTTEN, /* a crash loses the `my.` variable that it has set, after the node has told others */
    OUTCOME_BREAKS,    /* it breaks a requirement, with none of the outcomes above; or it states one that is violated */
    OUTCOMES
};

struct outcomes {
    uint32_t of_line[LINES_MAX]; /* a bit for each */
};
static_assert(OUTCOMES < 32, "struct outcomes has a bit for each");

static inline bool outcomes_have(const struct outcomes *all, uint32_t line, enum outcome outcome)
{
    return all->of_line[line] >> outcome & 1;
}

struct line_outcome {
    uint32_t line; /* 0: none */
    enum outcome outcome;
};

bool line_does(const struct model_plan *p, uint32_t line, uint32_t properties);
/* Finds all outcomes except OUTCOME_BREAKS. Returns false if memory ran out. */
bool outcomes_of_run(const struct steps *s, struct outcomes *out);
uint32_t line_of_violation(const struct steps *s, const struct violation *v); /* 0: none */
uint32_t line_of_last_change(const struct steps *s, name_id subject); /* a side effect, store or table. 0: none */
/* The outcome of the last change of this subject, if that came too late or once too often. */
struct line_outcome outcome_of_last_change(const struct steps *s, const struct outcomes *got, name_id subject);
/* The gravest outcome of this line that the run without faults lacks. Its line is 0 if there is none. */
struct line_outcome outcome_of_line(const struct outcomes *got, const struct outcomes *calm, uint32_t line);
/* Where a run with these outcomes went wrong. v may be NULL. calm: the outcomes of the run without faults.
 * wrong: the side effect, store or table that has a wrong result, or NONE16. */
struct line_outcome outcome_to_blame(const struct steps *s, const struct outcomes *got, const struct outcomes *calm,
                                     const struct violation *v, name_id wrong);

#endif
