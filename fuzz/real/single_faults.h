/* SPDX-License-Identifier: MIT
 *
 * single_faults.h - the search of `check --real`: one fault at a time, before and after each kind of request.
 *
 *  1. Play the run without faults twice, and take the candidates from it (candidates.h).
 *  2. Pauses before the declared writes and their claim come first, because a missing fence shows there. Then the rows
 *     take turns. A row whose runs show new steps gets its next turn sooner.
 *  3. Each long fault adds shorter ones. Bisecting from the longest would miss a window such as 25s to 30s when 90s
 *     does no harm. A crash that did no harm adds second faults in its recovery.
 *  4. A row goes on after a finding, until it has had every outcome that the file can have (finding.h).
 *  5. The findings are shortened and repeated, and bisection finds the edges of their windows.
 *
 * It is a sample, and proves nothing safe.
 */
#ifndef FENCEPOST_FUZZ_REAL_SINGLE_FAULTS_H
#define FENCEPOST_FUZZ_REAL_SINGLE_FAULTS_H

#include "fuzz/check/check.h"
#include "fuzz/real/finding.h"

struct real_search {
    /* The caller sets these. */
    struct pool *pool;
    struct design *design; /* it gets the cells and the answer */
    /* Called at most once, when the first finding is shortened and no outcome can be worse. It stays first. */
    void (*found)(struct real_search *search);

    struct trial *fault_free;         /* NULL: the pool stopped first */
    struct trial *different;          /* the second run without faults, if it was not alike */
    struct real_finding *findings;    /* one for each row and outcome, the most important first */
    struct trial *undecided[ROWS];    /* an example */
    const struct real_may *untried;   /* a line that no fault fits; NULL: there is none */
    uint32_t holders;                 /* the nodes that held in some run */
    uint32_t hung;                    /* harmless runs in which a node no longer ended by itself */
    uint32_t late;                    /* harmless runs in which an `at end:` line came true only after `until` */
    uint32_t unreported;              /* harmless runs with a write whose token was not printed */
    struct trial *unreported_example; /* the first of them */
    struct trial *claim_example;      /* the first harmless run with a zombie, or that rests on a guessed claim */
    uint32_t killed;                  /* the nodes that some deployment had to kill */
    uint32_t left;                    /* candidates that were still to be played */
    bool has_told;
};

void single_faults_search(struct real_search *search);
struct real_finding *finding_of_row(const struct real_search *search, enum row row); /* the most important, or NULL */
/* If no other node ever took over, no run could have had two holders. */
static inline bool has_lone_holder(const struct real_search *s) { return __builtin_popcount(s->holders) == 1; }
void real_search_free(struct real_search *search);

/* real_answer.c: fills in the design from the findings. tested: the promises that some run has tested. */
void real_fill_answer(struct real_search *search, uint64_t tested);

#endif
