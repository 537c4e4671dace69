/* SPDX-License-Identifier: MIT
 *
 * visited_test.c - the table of states: what counts as seen, growth, and no byte more than it may take.
 */
#include "fuzz/exhaust/visited.h"
#include "fuzz/schedules/sample.h"
#include "sim/tests/test.h"

#include <stdlib.h>

#define FIRST (UINT64_C(64) << 10) /* bytes of a new table */
#define FIRST_FULL (FIRST / 8 / 8 * 7)
#define ROOMY (UINT64_C(64) << 20)

static struct visited v;

static uint64_t digest(uint64_t i) { return sample_hash(77, i); }

/* How many new states it takes until there is no room; most: give up. */
static uint64_t fill(uint64_t from, uint64_t most)
{
    for (uint64_t i = from; i < from + most; i++)
        if (visited_add(&v, digest(i), 0) != SEEN_NEW)
            return i - from;
    return most;
}

TEST("a state is seen by who has no more faults left, and new to who has more")
{
    CHECK(visited_begin(&v, ROOMY));
    CHECK_EQ(visited_add(&v, 5, 2), SEEN_NEW);
    CHECK_EQ(visited_add(&v, 5, 2), SEEN_BEFORE);
    CHECK_EQ(visited_add(&v, 5, 1), SEEN_BEFORE);
    CHECK_EQ(visited_add(&v, 5, 0), SEEN_BEFORE);
    CHECK_EQ(visited_add(&v, 5, 3), SEEN_NEW);
    CHECK_EQ(visited_add(&v, 5, 3), SEEN_BEFORE);
    CHECK_EQ(visited_add(&v, 6, 0), SEEN_NEW);
    CHECK_EQ(visited_add(&v, 5, VISITED_LEFT_MAX), SEEN_NEW);
    CHECK_EQ(visited_add(&v, 5, VISITED_LEFT_MAX), SEEN_BEFORE);
    CHECK_EQ(v.n, 2);
    visited_end(&v);
}

static void add_too_many_left(void *context)
{
    (void)context;
    (void)visited_add(&v, 1, VISITED_LEFT_MAX + 1);
}

TEST("more faults left than a row has room for are refused")
{
    CHECK(visited_begin(&v, ROOMY));
    CHECK(test_asserts(add_too_many_left, NULL, NULL));
    visited_end(&v);
}

TEST("the digest 0 is a state as others are, and so are digests that differ in one bit")
{
    CHECK(visited_begin(&v, ROOMY));
    CHECK_EQ(visited_add(&v, 0, 0), SEEN_NEW);
    CHECK_EQ(visited_add(&v, 0, 0), SEEN_BEFORE);
    for (int bit = 0; bit < 64; bit++) {
        CHECK_EQ(visited_add(&v, UINT64_C(1) << bit, 1), SEEN_NEW);
        CHECK_EQ(visited_add(&v, UINT64_C(1) << bit, 1), SEEN_BEFORE);
    }
    CHECK_EQ(v.n, 65);
    visited_end(&v);
}

TEST("it grows when it is five eighths full, and forgets nothing")
{
    const uint64_t full = FIRST / 8 / 8 * 5;
    CHECK(visited_begin(&v, ROOMY));
    CHECK_EQ(fill(0, full), full);
    CHECK_EQ(visited_bytes(&v), FIRST);
    CHECK_EQ(fill(full, 1), 1);
    CHECK_EQ(visited_bytes(&v), 2 * FIRST);
    CHECK_EQ(fill(full + 1, 40000), 40000);
    CHECK_EQ(v.n, full + 40001);
    CHECK(v.n <= v.size / 8 * 5);
    uint64_t again = 0;
    for (uint64_t i = 0; i < v.n; i++)
        again += visited_add(&v, digest(i), 0) == SEEN_BEFORE;
    CHECK_EQ(again, full + 40001);
    visited_end(&v);
}

TEST("it takes no more memory than it may, with the old table beside the new: a byte less and it does not grow")
{
    CHECK(visited_begin(&v, 0)); /* the first is always there */
    CHECK_EQ(fill(0, 2 * FIRST_FULL), FIRST_FULL);
    CHECK_EQ(visited_add(&v, digest(0), 0), SEEN_BEFORE);
    CHECK_EQ(visited_add(&v, digest(0), 1), SEEN_NEW); /* it has its row */
    visited_end(&v);
    CHECK(visited_begin(&v, 3 * FIRST - 1));
    CHECK_EQ(fill(0, 2 * FIRST_FULL), FIRST_FULL);
    visited_end(&v);
    CHECK(visited_begin(&v, 3 * FIRST));
    CHECK_EQ(fill(0, 3 * FIRST_FULL), 2 * FIRST_FULL);
    CHECK_EQ(visited_bytes(&v), 2 * FIRST);
    visited_end(&v);
    CHECK(visited_begin(&v, 6 * FIRST - 1));
    CHECK_EQ(fill(0, 5 * FIRST_FULL), 2 * FIRST_FULL);
    visited_end(&v);
    CHECK(visited_begin(&v, 6 * FIRST));
    CHECK_EQ(fill(0, 5 * FIRST_FULL), 4 * FIRST_FULL);
    visited_end(&v);
}
