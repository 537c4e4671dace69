/* SPDX-License-Identifier: MIT
 *
 * draw.h - the values of `random`. No seed reaches a run, so each thread cycles through a few fixed draws.
 */
#ifndef FENCEPOST_MODEL_DRAW_H
#define FENCEPOST_MODEL_DRAW_H

#include "model/world/state.h"

/* The thread's next draw from this row of the sim's ranges. It is a decision point, where a `stretch` can set it. */
ns draw_next(struct m *m, uint16_t client, uint16_t range);

#endif
