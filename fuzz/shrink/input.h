/* SPDX-License-Identifier: MIT
 *
 * input.h - a schedule as the bytes of a libFuzzer input.
 *
 * Records of eight bytes. Numbers are little-endian, and the last byte says what a record is:
 *
 *     0  a deviation   4 bytes: the low half of the point's address; 2 bytes: the offer's place on the frozen menu; 0
 *     1  a deviation   the same, with a place on the whole menu (stored.c)
 *     2  a size        7 bytes: nanoseconds, for the deviation before it
 *     3  a start       the same: that deviation strikes at this time, not at a point
 *
 * No header stands there, and no length: bytes that somebody changed or cut off are an input still. What has no meaning
 * is passed over: an offer that the menu does not have, a deviation that is there already, a record that is not whole.
 * No bytes at all are the calm run. The order of deviations means nothing.
 *
 * 32 bits name a point well enough: among the few hundred points of a run two are alike once in a hundred thousand
 * runs, and then the deviation strikes at both.
 */
#ifndef FENCEPOST_FUZZ_INPUT_H
#define FENCEPOST_FUZZ_INPUT_H

#include "fuzz/schedules/player.h"

#define INPUT_RECORD 8
#define INPUT_MAX (3 * SCHEDULE_MAX * INPUT_RECORD)

/* What the bytes mean. The addresses in *out have their low half alone: for a player with low_addresses. False: there
 * are more than SCHEDULE_MAX deviations, and *out is empty. */
bool input_read(const struct space *sp, const uint8_t *data, size_t n, struct schedule *out);

/* The bytes of a schedule, whose addresses may be whole or half. Faults beside the menu
 * are left out. Returns how many bytes were written: whole deviations, at most `size`. */
size_t input_write(const struct space *sp, const struct schedule *s, uint8_t *out, size_t size);

/* What is wrong with bytes that should be an input as input_write() writes them; NULL: nothing. For whoever reads a
 * file that a person named: the fuzz target passes over what this complains of. */
const char *input_problem(const struct space *sp, const uint8_t *data, size_t n);

#endif
