/* SPDX-License-Identifier: MIT
 *
 * visited_ranges.h - what an exhaustive search has been through: single states, and lines of states.
 *
 * A *line* is a row of states whose times move by equal steps. Its key says all but the place on the line. Of each line
 * the table keeps the spans of places that are known.
 *
 * A digest does not know the time. Without `until` that is right. With it, two visits are one only if the time that is
 * left cannot matter: see enum time_left.
 */
#ifndef FENCEPOST_FUZZ_VISITED_RANGES_H
#define FENCEPOST_FUZZ_VISITED_RANGES_H

#include "fuzz/exhaust/visited.h"

enum time_left {
    LEFT_ENDLESS, /* the file has no `until` */
    LEFT_ENOUGH,  /* a visit stands for later ones: their runs are the same, but end sooner */
    LEFT_EXACT    /* a rule may break just because the run ends. A visit stands only for one at the same time */
};

struct known {
    enum time_left time_left;
    ns end;        /* of the runs that are looked up now. Searches with different ends can share a table */
    uint64_t most; /* bytes */
    struct visited states;
    struct span *spans;
    uint32_t *heads; /* by the low bits of a key: 1 + its first span */
    uint32_t n_spans, max_spans;
    bool marked; /* what was added since the mark: */
    uint32_t marked_spans, n_changes, max_changes;
    struct known_change *changes;
    struct known_trial {
        bool on;
        uint32_t spans, changes; /* when it began */
    } trial;
};

/* False: no memory. To be ended in any case. */
bool known_begin(struct known *k, enum time_left time_left, uint64_t most_bytes);
void known_end(struct known *k);

/* SEEN_BEFORE: it was there with at least so many faults left. Else it is known from now on. */
enum seen known_state(struct known *k, uint64_t digest, uint32_t left, ns at);

struct places {
    int64_t first, last;
};
/* The same for some places of a line, with no fault left. at: the time of place 0. SEEN_NEW: the places at both ends
 * that were known are taken off. */
enum seen known_line(struct known *k, uint64_t key, ns at, struct places *places);
/* How many times known_line() has added places to this line. */
uint32_t known_additions(const struct known *k, uint64_t key, ns at);

/* A state is known as soon as it is met, before all that follows it is. So a search that is broken off, and goes on
 * later, must forget what it has added since it last had no loose ends. */
void known_mark(struct known *k);
bool known_forget(struct known *k); /* back to the mark. False: there is none, or memory was too short for it */

/* What is added during a trial can be taken back. A trial that would add too much meets SEEN_NO_ROOM. */
void known_begin_trial(struct known *k);
void known_end_trial(struct known *k, bool keep);

uint64_t known_count(const struct known *k);
uint64_t known_bytes(const struct known *k);

#endif
