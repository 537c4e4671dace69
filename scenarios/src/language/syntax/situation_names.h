/* SPDX-License-Identifier: MIT
 *
 * situation_names.h - converts between situations and their names, such as `pause:between-check-and-act`.
 *
 * A *situation* is a kind of fault, together with the phase of the work in which it happens. Its *cell* is its number
 * in the matrix of kinds and phases. See model/judge/situation.h.
 */
#ifndef FENCEPOST_LANGUAGE_SITUATION_NAMES_H
#define FENCEPOST_LANGUAGE_SITUATION_NAMES_H

#include "model/judge/situation.h"

/* Returns the name as a static string. */
const char *situation_name(uint32_t cell);
/* The cell of that name; NONE32: there is none. */
uint32_t situation_find(const char *name);

#endif
