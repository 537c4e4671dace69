/* SPDX-License-Identifier: MIT
 *
 * visited.h - the states that an exhaustive search has been in, by digest, and with how many faults left.
 *
 * Eight bytes a state: 60 bits of the digest and the most faults that were left there, in open addressing, in huge
 * pages where the system has them. It grows when it is five eighths full; if it cannot, it fills seven eighths.
 * n states of 60 bits collide with a probability of at most n^2 / 2^61: a state that collides is taken for one that
 * was seen.
 */
#ifndef FENCEPOST_FUZZ_VISITED_H
#define FENCEPOST_FUZZ_VISITED_H

#include "sim/base/base.h"

#define VISITED_LEFT_MAX 14 /* faults */

struct visited {
    uint64_t *row; /* digest << 4 | 1 + left; 0: free */
    uint64_t size; /* rows: a power of two */
    uint64_t n;    /* in use */
    uint64_t most; /* bytes that all of it may take */
    size_t mapped;
};

enum seen { SEEN_NEW, SEEN_BEFORE, SEEN_NO_ROOM };

/* False: no memory. */
bool visited_begin(struct visited *v, uint64_t most_bytes);
void visited_end(struct visited *v);
/* SEEN_BEFORE: it was there with at least so many left. Else it is there now. */
enum seen visited_add(struct visited *v, uint64_t digest, uint32_t left);
void visited_expect(const struct visited *v, uint64_t digest); /* it is added soon, so its row is fetched */

/* Bytes that it takes. */
uint64_t visited_bytes(const struct visited *v);

#endif
