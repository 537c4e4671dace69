/* SPDX-License-Identifier: MIT
 *
 * verify_test.c - see verify.h.
 */
#include "scenarios/tests/verify.h"

#include <stdlib.h>

struct outcome {
    uint64_t digest, state, events, records, misses, violations, undecided, answers;
    uint64_t verdict; /* and whether as expected, and the end */
};

static struct outcome outcome_of(struct run *r)
{
    struct outcome o = {r->digest, sim_state_digest(r->sim), r->events, r->records, 0, 0, 0, 0, 0};
    for (uint32_t i = 0; i < r->n_misses; i++)
        o.misses = hash_step(o.misses + 1, (uint64_t)r->misses[i].expectation << 8 | r->misses[i].why);
    for (uint32_t i = 0; i < r->n_violations; i++) {
        const struct violation *v = &r->violation[i];
        o.violations = hash_step(o.violations + 1, (uint64_t)v->at);
        o.violations = hash_step(o.violations, (uint64_t)v->invariant << 32 | v->record);
    }
    for (uint32_t i = 0; i < r->n_undecided; i++) {
        const struct undecided *u = &r->undecided[i];
        o.undecided = hash_step(o.undecided + 1, (uint64_t)u->invariant << 32 | (uint32_t)u->resource << 16 | u->why);
    }
    for (uint32_t k = 0; r->asked && k < r->c->n_choices; k++)
        o.answers = hash_step(o.answers + 1, r->choice[k]);
    o.verdict = (uint64_t)r->verdict << 16 | (uint64_t)r->end << 8 | r->as_expected;
    return o;
}

static const char *difference(const struct outcome *a, const struct outcome *b)
{
    return a->digest != b->digest           ? "trace digest"
           : a->records != b->records       ? "count of records"
           : a->events != b->events         ? "count of events"
           : a->verdict != b->verdict       ? "verdict"
           : a->violations != b->violations ? "violations"
           : a->misses != b->misses         ? "failed expectations"
           : a->undecided != b->undecided   ? "what stays undecided"
           : a->answers != b->answers       ? "answers"
           : a->state != b->state           ? "state digest"
                                            : NULL;
}

/* Compares a run that has been played again (played: there was memory for it) with the first. */
static const char *again_differs(struct run *r, const struct outcome *first, bool played)
{
    if (!played)
        return "no memory";
    struct outcome again = outcome_of(r);
    return difference(first, &again);
}

/* Plays to half of the events, copies, plays to the end, goes back to the copy, and plays to the end again. */
static const char *verify_snapshot(struct run *r, const struct outcome *first)
{
    run_begin(r, NULL);
    while (sim_steps(r->sim) < first->events / 2 && run_step(r)) {
    }
    unsigned char *copy = malloc(run_copy_size(r));
    if (copy == NULL)
        return "no memory for a snapshot";
    run_copy(r, copy);
    const struct run_options options = {.plain = true};
    const char *what = again_differs(r, first, run_play_copy(r, copy, &options));
    if (what == NULL)
        what = again_differs(r, first, run_play_copy(r, copy, &options));
    free(copy);
    return what;
}

const char *run_verify(const struct compiled *c)
{
    struct run *r = REPLAY(CASE_COMPILED(c));
    const char *what = "no memory";
    if (r != NULL) {
        struct outcome first = outcome_of(r);
        what = again_differs(r, &first, run_play(r, NULL));
        if (what == NULL)
            what = verify_snapshot(r, &first);
    }
    run_free(r);
    return what;
}
