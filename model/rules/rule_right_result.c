/* SPDX-License-Identifier: MIT
 *
 * rule_right_result.c - declares right-result, whole-work, never-stuck and only-holder-works. They listen to no event,
 * because scenarios/src/oracle/ judges them after the run. This file only keeps a bitmap for that oracle: the keys and
 * cells in which a stale write or a lost update has happened.
 *
 * This breaks it: w1 adds 10 for a job and crashes before it completes the job. w2 adds 10 again.
 * This does not: w1 crashes before it adds anything, and w2 does the job.
 */
#include "model/judge/rule.h"

static uint32_t n_words(const struct roster *p) { return (p->n_registers + p->n_cells) / 64 + 1; }

static size_t bytes(const struct roster *p) { return n_words(p) * sizeof(uint64_t); }

uint64_t *judge_overwritten(const struct judge *j) { return j->own[INV_RIGHT_RESULT]; }

static void digest(const struct judge *j, ns now, struct hasher *h)
{
    (void)now;
    for (uint32_t i = 0; j->gauging->searching && i < n_words(j->p); i++)
        if (judge_overwritten(j)[i] != 0)
            feed(h, FEED_RULE + INV_RIGHT_RESULT, i, judge_overwritten(j)[i]);
}

const struct rule rule_right_result = {
    .bytes = bytes,
    .digest = digest,
    .result = "the run ended with a wrong result",
    .says = SAYS({ANY_VERB, ANY_VERB, "the run ended with a wrong result"}),
};

const struct rule rule_whole_work = {
    .result = "the run ended with work that is half done",
    .says = SAYS({ANY_VERB, ANY_VERB, "the run ended with work that is half done"}),
};

const struct rule rule_never_stuck = {
    .result = "the run ended with a worker that is stuck",
    .says = SAYS({ANY_VERB, ANY_VERB, "the run ended with a worker that is stuck"}),
};

const struct rule rule_only_holder_works = {
    .result = "a node did a lock's work without the lock",
    .says = SAYS({ANY_VERB, ANY_VERB, "a node did a lock's work without the lock"}),
};
