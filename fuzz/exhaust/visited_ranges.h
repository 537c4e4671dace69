/* SPDX-License-Identifier: MIT
 *
 * visited_ranges.h - the visited set of an exhaustive search. It holds single states, and whole ranges of states.
 *
 * A sweep (sweep.h) visits many states at once, which differ only in times that move by equal steps. Such states form a
 * *line*. A key identifies the line, and an integer *place* a state on it. For each line the table keeps the *spans*
 * (intervals) of visited places. If places 0 to 10 are known, a lookup of 5 to 20 answers that 11 to 20 are new.
 *
 * A state's digest leaves out the absolute time. That is right for runs without `until`. With `until`, one visit stands
 * for another only if the time that is left cannot matter: see enum time_left.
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
    uint64_t most; /* the memory limit, in bytes */
    struct visited states;
    struct span *spans;
    uint32_t *heads; /* hash buckets: 1 + index of the first span; 0: empty */
    uint32_t n_spans, max_spans;
};

/* Returns false if memory ran out. Call known_end() in either case. */
bool known_begin(struct known *k, enum time_left time_left, uint64_t most_bytes);
void known_end(struct known *k);

/* Returns SEEN_BEFORE if the state was visited with at least `left` faults left. Otherwise it records the state. */
enum seen known_state(struct known *k, uint64_t digest, uint32_t left, ns at);

struct places {
    int64_t first, last;
};
/* Like known_state(), for a span of a line with no fault left. `at` is the time of place 0. With SEEN_NEW, the
 * visited places at both ends are removed from *places. */
enum seen known_line(struct known *k, uint64_t key, ns at, struct places *places);

uint64_t known_count(const struct known *k);
uint64_t known_bytes(const struct known *k);

#endif
