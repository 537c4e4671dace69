/* SPDX-License-Identifier: MIT
 *
 * strip.h - a case without the file's own faults, to be found again.
 */
#ifndef FENCEPOST_FUZZ_STRIP_H
#define FENCEPOST_FUZZ_STRIP_H

#include "scenarios/src/language/scenario.h"

/* Of a case without `may` lines; what a case has of them stays, and says all of it. */
enum strip_may {
    STRIP_KINDS,  /* `may` lines for the kinds of faults that the case has, on whatever they could strike */
    STRIP_ALL,    /* none: everything may go wrong */
    STRIP_MILDER, /* as STRIP_KINDS, but links may lose the messages that the case's faults hold */
    STRIP_LOOSE   /* as STRIP_MILDER, but what is dated and strikes no message stays: a person chose its time */
};

/* STRIP_KINDS and STRIP_ALL, as --rediscover and the fuzz target take them. */
#define REDISCOVERIES 2
#define REDISCOVERY_CHOICES "'kinds' or 'all'"
extern const char *const rediscover_name[REDISCOVERIES];
bool rediscovery_named(const char *name, enum strip_may *may);

/* The case alone, its fault lines gone, marked `holds`, as a scenario of its own; to be freed. *faults says how many
 * fault lines the case had. NULL: diags says why, or that there is no memory. */
struct scenario *strip_faults(const struct scenario *s, uint32_t case_index, enum strip_may may, uint32_t *faults,
                              struct diags *diags);

#endif
