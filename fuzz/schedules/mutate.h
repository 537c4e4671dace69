/* SPDX-License-Identifier: MIT
 *
 * mutate.h - a schedule changed a little: what the guided arm and the libFuzzer mutator share.
 *
 * A mutation is a pure function of (space, parent, other, seed). Some of it is known before it is played (what is taken
 * away, changed, spliced in), and some at a point of the run: a deviation added or moved goes to where the run then is.
 * So it is played by a player whose schedule is `base` and whose draw is mutate_draw; the player's `made` is the child.
 */
#ifndef FENCEPOST_FUZZ_MUTATE_H
#define FENCEPOST_FUZZ_MUTATE_H

#include "fuzz/schedules/sample.h"

/* So many changes make a child. A run with many faults tries each pair of them, and what it breaks is shrunk anyway:
 * one to six changes, two at the mean, took the guided arm twice as many schedules. */
#define MUTATE_LEAST 7
#define MUTATE_MOST 10
#define MUTATE_ADDS MUTATE_MOST
#define MUTATE_MOVE 12 /* points that a deviation moves by at most */
#define MUTATE_NEAR 6  /* points between a deviation and its twin, less than */

struct mutation {
    const struct space *sp;
    uint64_t seed;
    kind_set kinds; /* bits: of faults that are added */
    struct schedule base;
    uint32_t next; /* before this point none of the adds is due */
    uint32_t n;    /* adds */
    struct mutate_add {
        uint32_t at;          /* at this point of the run, or the next where it may be, */
        ns from;              /* and if not 0 from this time on, not upon a message */
        struct strike strike; /* NO_STRIKE: any that may strike there, */
        ns like;              /* as long as this, where its line allows that; 0: however long */
        bool meets;           /* one that is over about when another fault is, or when a message arrives */
        bool done;
    } add[MUTATE_ADDS];
};

/* passed: points of the parent's run. other: the schedule of some other entry, to splice from; may be NULL. */
void mutate(const struct space *sp, const struct schedule *parent, uint32_t passed, const struct schedule *other,
            uint64_t seed, struct mutation *out);
/* The same with so many changes, at most MUTATE_MOST. */
void mutate_times(const struct space *sp, const struct schedule *parent, uint32_t passed, const struct schedule *other,
                  uint64_t seed, uint32_t changes, struct mutation *out);
struct strike mutate_draw(void *context, const struct sim *s, const struct choice_point *p, uint32_t at);

/* Plays it from the start. False: no memory. */
bool mutate_play(struct player *p, struct mutation *m);

#endif
