/* SPDX-License-Identifier: MIT
 *
 * hasher.h - the digest of a state, by which a search knows a state that it has seen.
 */
#ifndef FENCEPOST_SIM_HASHER_H
#define FENCEPOST_SIM_HASHER_H

#include "sim/base/base.h"

/* An incremental hash of a state. Times must be fed relative to now.
 *
 * The hash is a sum with one term for each word. A term depends on every bit of its word, and on the word's position
 * or tag. No term depends on the previous term, so a processor computes several at once. A field that has its
 * default value in most states is fed with hash_tagged(), and only if it differs from that default. */
struct hasher {
    uint64_t h;
    uint64_t at; /* encodes the position of the word that was fed last */
};

static inline uint64_t hash_mix(uint64_t word)
{
    word *= UINT64_C(0xBF58476D1CE4E5B9);
    word = (word ^ word >> 32) * UINT64_C(0x94D049BB133111EB);
    return word ^ word >> 29;
}

static inline void hash_word(struct hasher *h, uint64_t word)
{
    h->at += UINT64_C(0x9E3779B97F4A7C15);
    h->h += hash_mix(word ^ h->at);
}

static inline void hash_words(struct hasher *h, uint64_t a, uint64_t b)
{
    hash_word(h, a);
    hash_word(h, b);
}

/* Four words for the price of two. Each is spread by a factor of its own, as in the digest of a trace. */
static inline void hash_four(struct hasher *h, uint64_t a, uint64_t b, uint64_t c, uint64_t d)
{
    hash_word(h, a + hash_spread(b, UINT64_C(0x9FB21C651E98DF25)) + hash_spread(c, UINT64_C(0xC2B2AE3D27D4EB4F)) +
                     hash_spread(d, UINT64_C(0xA0761D6478BD642F)));
}

/* Feeds a word under a tag instead of a position. Tags below 2^40 are reserved for the model. */
static inline void hash_tagged(struct hasher *h, uint64_t tag, uint64_t word)
{
    h->h += hash_mix(word ^ (tag + 1) * UINT64_C(0xD6E8FEB86659FD93));
}

#endif
