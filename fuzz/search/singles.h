/* SPDX-License-Identifier: MIT
 *
 * singles.h - all schedules of one fault, numbered with the likeliest first.
 *
 * A long run has hundreds of millions of them. So we count them all, but keep only a page of them. To fill another
 * page, we play the calm run again.
 */
#ifndef FENCEPOST_FUZZ_SINGLES_H
#define FENCEPOST_FUZZ_SINGLES_H

#include "fuzz/schedules/player.h"

#define SINGLES_PAGE 16384
#define SINGLES_RANKS 515U /* the last three are for faults behind the frozen menu */

struct singles {
    uint64_t n;
    uint64_t rank_start[SINGLES_RANKS]; /* the number of each rank's first schedule */
    struct step *page;                  /* the caller frees it */
    uint64_t page_start, page_end;
};

/* Both functions use the player, and return false when memory runs out. */
bool singles_count(struct singles *s, struct player *p);
/* Puts n schedules on the page, or as many as are left. */
bool singles_load(struct singles *s, struct player *p, uint64_t first, uint32_t n);

static inline struct step singles_get(const struct singles *s, uint64_t number)
{
    ASSERT(number >= s->page_start && number < s->page_end);
    return s->page[number - s->page_start];
}

#endif
