/* SPDX-License-Identifier: MIT
 *
 * hash_test.c - the hash of states is the same on every machine, and keeps similar states apart.
 */
#include "sim/sim.h"
#include "sim/test.h"

#include <stdlib.h>

TEST("a folded product is the same with and without 128-bit numbers")
{
    CHECK(hash_fold_portable(UINT64_MAX, UINT64_MAX) == UINT64_MAX);
    CHECK(hash_fold_portable(UINT64_C(3) << 62, 6) == (UINT64_C(1) << 63 | 4));
    for (uint64_t i = 0; i < 1000; i++)
        CHECK(hash_fold(hash_mix(i), hash_mix(~i)) == hash_fold_portable(hash_mix(i), hash_mix(~i)));
}

static int by_value(const void *a, const void *b)
{
    uint64_t one = *(const uint64_t *)a, other = *(const uint64_t *)b;
    return (one > other) - (one < other);
}

#define WORDS 6
#define BITS (64 * WORDS)

TEST("no two states with one or two bits set have the same hash")
{
    static uint64_t hashes[BITS * (BITS + 1) / 2];
    uint32_t n = 0, same = 0;
    for (uint32_t a = 0; a < BITS; a++) {
        for (uint32_t b = a; b < BITS; b++) {
            uint64_t word[WORDS] = {0};
            struct hasher h = {0, 0};
            word[a / 64] |= UINT64_C(1) << a % 64;
            word[b / 64] |= UINT64_C(1) << b % 64;
            for (uint32_t i = 0; i < WORDS; i += 2)
                hash_words(&h, word[i], word[i + 1]);
            hashes[n++] = h.h;
        }
    }
    qsort(hashes, n, sizeof hashes[0], by_value);
    for (uint32_t i = 1; i < n; i++)
        same += hashes[i] == hashes[i - 1];
    CHECK_EQ(same, 0);
}
