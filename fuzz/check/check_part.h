/* SPDX-License-Identifier: MIT
 *
 * check_part.h - how one cell of the table is worked out.
 */
#ifndef FENCEPOST_FUZZ_CHECK_PART_H
#define FENCEPOST_FUZZ_CHECK_PART_H

#include "fuzz/check/check.h"

/* The warnings that mean two holders. A mere belief counts only where there is nothing else to judge: a program that
 * has ended with an error believes for ever. */
static inline uint32_t two_holders(bool has_data)
{
    return UINT32_C(1) << INV_SINGLE_ACTOR | (uint32_t)!has_data << INV_SINGLE_HOLDER;
}

/* What counts as harm in this design, and what is less, as bits of player.h. c is the case as it was compiled. */
uint64_t design_harms(const struct design *d, const struct compiled *c);
uint64_t design_lesser(const struct design *d, const struct compiled *c);

bool is_worker(const struct model_plan *p, uint32_t process);

/* cell.c */
void cell_work_out(struct design *d, enum row row);
void cell_add_line(struct check_cell *cell, const char *line);
/* takeover.c */
void takeover_work_out(struct space *sp, enum row row, struct check_cell *out);

#endif
