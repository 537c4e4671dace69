/* SPDX-License-Identifier: MIT
 *
 * survival.h - how many schedules a search needed, over many seeds, some of which found nothing.
 *
 * A seed that found nothing within the cap is *censored*: all that is known is that it needs more. Every seed has the
 * same cap, so the Kaplan-Meier estimate is the plain share of those that were still looking, and a median is known as
 * soon as more than half of the seeds found something.
 */
#ifndef FENCEPOST_FUZZ_SURVIVAL_H
#define FENCEPOST_FUZZ_SURVIVAL_H

#include "sim/base/base.h"

#define SURVIVAL_MAX 51
#define SURVIVAL_CENSORED UINT64_MAX

struct survival {
    uint32_t n;                   /* seeds */
    uint64_t cap;                 /* schedules of each at most */
    uint64_t after[SURVIVAL_MAX]; /* schedules played when it was found, or SURVIVAL_CENSORED; in order of size */
};

void survival_begin(struct survival *s, uint64_t cap);
/* In its place. There is room. */
void survival_add(struct survival *s, uint64_t after);

uint32_t survival_found(const struct survival *s);
/* The smallest number that at least so many per cent of the seeds needed no more than; SURVIVAL_CENSORED: above the
 * cap. At least one seed. */
uint64_t survival_quantile(const struct survival *s, uint32_t percent);

#endif
