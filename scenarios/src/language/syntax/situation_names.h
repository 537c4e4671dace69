/* SPDX-License-Identifier: MIT
 *
 * situation_names.h - a situation as a file names it: `pause:between-check-and-act`.
 */
#ifndef FENCEPOST_LANGUAGE_SITUATION_NAMES_H
#define FENCEPOST_LANGUAGE_SITUATION_NAMES_H

#include "model/judge/situation.h"

/* "pause:between-check-and-act": as a command line has it. Lasts. */
const char *situation_name(uint32_t cell);
/* The cell of that name; NONE32: there is none. */
uint32_t situation_find(const char *name);

#endif
