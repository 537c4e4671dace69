/* SPDX-License-Identifier: MIT
 *
 * ranking.h - replaces the first finding of a search by one that is more convincing.
 *
 * A lost write after a pause says more than a double grant after a clock jump. So harm comes before a rule that only a
 * service broke, and then the finding whose faults are more *ordinary*, by enum rank in fuzz/schedules/space.h. The
 * functions here run short further searches, and leave the finding as it is if those find nothing better.
 */
#ifndef FENCEPOST_FUZZ_RANKING_H
#define FENCEPOST_FUZZ_RANKING_H

#include "fuzz/search/search.h"
#include "fuzz/shrink/shrink.h"

/* Replaces what a search found by a more ordinary failure, if a short exhaustive search finds one. That has no more
 * faults than the first needs, or at most `faults`. False: no memory. */
bool ordinary_first(struct player *p, const struct shrink_options *o, uint32_t faults, struct discovery *d);

/* Two leaders without terms, or an old leader that stays, are a split-brain even if they do nothing. This replaces such
 * a finding by one that does harm, if its own run or a short exhaustive search has one. The player then looks for that
 * alone. False: no memory. */
bool ordinary_split_brain(struct player *p, const struct shrink_options *o, uint32_t faults, struct discovery *d);

/* For a case that breaks with no added fault: if that run has a failure, *culprit becomes it. False: no memory. */
bool ordinary_calm(struct player *p, struct culprit *culprit);

/* A finding from an assumed requirement must not hide one that the user stated. So unless its run breaks one too, a
 * short search looks for that, with up to so many faults. What it finds takes the finding's place, and the player then
 * wants only such findings. False: no memory. */
bool stated_first(struct player *p, const struct shrink_options *o, uint32_t faults, struct discovery *d);

#endif
