/* SPDX-License-Identifier: MIT
 *
 * sha1.c - SHA-1 (FIPS 180-4), because Redis names a script by it. Nothing here relies on it for security.
 */
#include "scenarios/src/real/operations.h"

#include <stdio.h>

enum { BLOCK_BYTES = 64, ROUNDS = 80 };

static uint32_t rotated(uint32_t x, int bits) { return x << bits | x >> (32 - bits); }

static void add_block(uint32_t state[5], const unsigned char block[BLOCK_BYTES])
{
    uint32_t w[ROUNDS], a = state[0], b = state[1], c = state[2], d = state[3], e = state[4];
    for (size_t i = 0; i < ROUNDS; i++) {
        w[i] = i < 16 ? big_endian(block + 4 * i) : rotated(w[i - 3] ^ w[i - 8] ^ w[i - 14] ^ w[i - 16], 1);
        const uint32_t mixed[] = {((b & c) | (~b & d)) + 0x5a827999, (b ^ c ^ d) + 0x6ed9eba1,
                                  ((b & c) | (b & d) | (c & d)) + 0x8f1bbcdc, (b ^ c ^ d) + 0xca62c1d6};
        const uint32_t next = rotated(a, 5) + mixed[i / 20] + e + w[i];
        e = d;
        d = c;
        c = rotated(b, 30);
        b = a;
        a = next;
    }
    const uint32_t added[] = {a, b, c, d, e};
    for (size_t i = 0; i < 5; i++)
        state[i] += added[i];
}

/* The bytes are padded with 0x80, zeros, and their number of bits in the last eight bytes of a block. */
void sha1_text(const unsigned char *bytes, size_t n, char out[SHA1_DIGITS + 1])
{
    uint32_t state[] = {0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476, 0xc3d2e1f0};
    unsigned char block[BLOCK_BYTES] = {0};
    const size_t padded = (n + 8) / BLOCK_BYTES * BLOCK_BYTES + BLOCK_BYTES;
    for (size_t i = 0; i < padded; i++) {
        const size_t left = padded - 1 - i;
        const uint64_t padding = i == n ? 0x80 : left < 8 ? (uint64_t)n * 8 >> 8 * left : 0;
        block[i % BLOCK_BYTES] = i < n ? bytes[i] : (unsigned char)padding;
        if (left % BLOCK_BYTES == 0)
            add_block(state, block);
    }
    for (size_t i = 0; i < 5; i++)
        (void)snprintf(out + 8 * i, 9, "%08x", (unsigned)state[i]);
}
