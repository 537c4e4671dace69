/* SPDX-License-Identifier: MIT
 *
 * range.h - times that a file leaves open. Each takes the lower end of its range, unless a `stretch` says otherwise.
 */
#ifndef FENCEPOST_SIM_RANGE_H
#define FENCEPOST_SIM_RANGE_H

#include "sim/world.h"

/* How long a message takes on this link now. */
ns range_delay(const struct sim *s, const struct link_plan *link);

#endif
