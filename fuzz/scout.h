/* SPDX-License-Identifier: MIT
 *
 * scout.h - processes that play ahead for an exhaustive search.
 *
 * Nearly all events of a search lie in tails: the part of a schedule from its last fault on. Scouts are forked from the
 * search. Each goes through the same schedules in the same order, plays only its share of the tails, and reports the
 * states that it looked up. The search makes every decision itself. It uses a report in place of playing, and plays
 * whatever is missing. So the result is the same with any number of scouts, even if one dies.
 */
#ifndef FENCEPOST_FUZZ_SCOUT_H
#define FENCEPOST_FUZZ_SCOUT_H

#include "fuzz/explore.h"
#include "fuzz/worker.h"

#define SHARES_MAX 4     /* each process repeats all that is not a tail, and has its own table of states */
#define SIGHTINGS_MAX 48 /* the gaps between them grow, so this is enough for 10^8 events */

struct sighting {
    uint64_t digest;
    ns at;
    uint64_t steps;  /* since the start of the run */
    uint32_t played; /* events since the start of the tail; nothing broke in them */
    uint32_t end;    /* enum run_end; NONE32: the run goes on, and digest is its state */
};

struct tail {
    uint64_t order[EXPLORE_FAULTS_MAX]; /* a number for each fault; a search meets tails in dictionary order of these */
    uint64_t n;
    struct sighting row[SIGHTINGS_MAX];
};

/* All zero: there are none. */
struct scouts {
    uint32_t shares; /* processes, including the search */
    uint32_t mine;   /* the share of this process; 0: it is the search */
    struct scout {
        struct worker worker;
        struct bytes told;
        size_t taken; /* of told */
        bool ended;
    } row[SHARES_MAX]; /* by share, from 1 */
};

/* Returns in the search and in each scout. If not all can be started, there are none. */
void scouts_start(struct scouts *s, uint32_t shares);
/* The search ends its scouts. A scout sends its last reports and exits. */
void scouts_end(struct scouts *s);

/* For a scout. It exits if it cannot report. */
void scout_tell(struct scouts *s, const struct tail *t);
/* For the search: waits for the report on t->order. t->n is 0 if the scout has none. */
void scout_hear(struct scouts *s, uint32_t share, struct tail *t);

#endif
