/* SPDX-License-Identifier: MIT
 *
 * finding.h - a violation that was found in real programs, and the lengths of the fault that cause it.
 *
 * A *promise* is one requirement on the programs (struct real_promise), and a *finding* is a schedule (draft.h) that
 * breaks one. finding_shorten() replays it with a few shorter lengths of its last fault, for a better example.
 * finding_find_window() bisects, to 100ms, for the shortest and the longest length that break the promise.
 */
#ifndef FENCEPOST_FUZZ_REAL_FINDING_H
#define FENCEPOST_FUZZ_REAL_FINDING_H

#include "fuzz/check/base/cell.h"
#include "fuzz/real/draft.h"

/* Two findings have the same *outcome* if they break the same promise, and the harm lasts in both or in neither. */
struct real_finding {
    struct real_finding *next; /* a less important one */
    uint32_t run;              /* the search found it in its run of this number */
    enum row row;
    uint32_t promise;
    bool is_lasting, is_shortened;
    struct draft draft;
    const struct trial *trial;
    struct trial *owned; /* the run that showed it, unless another finding of that run owns it */
    /* Owned: the run with a shortened fault, or NULL. If there is one, `trial` points to it. */
    struct trial *shorter;
    struct repetition repeated;
    struct check_cell cell;
};

static inline bool have_same_outcome(const struct real_finding *a, const struct real_finding *b)
{
    return a->promise == b->promise && a->is_lasting == b->is_lasting;
}
static inline bool row_is_planned(enum row row) { return row == ROW_DEPLOY || row == ROW_FAILOVER; }
/* What people do on purpose is more ordinary than any accident. A split of the servers is rarer than a wrong clock. */
static inline uint32_t row_rarity(enum row row)
{
    if (row == ROW_NONE || row_is_planned(row))
        return row;
    return ROWS + (row == ROW_PRIMARY_CUT ? ROW_FAILOVER : row);
}
bool finding_comes_before(const struct real_finding *a, const struct real_finding *b);
void finding_shorten(struct pool *pool, struct real_finding *f);
/* Sets the lengths of its cell. They stay unknown if a run on the way cannot be judged. */
void finding_find_window(struct pool *pool, struct real_finding *f, ns longest);

#endif
