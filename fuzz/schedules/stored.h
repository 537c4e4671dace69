/* SPDX-License-Identifier: MIT
 *
 * stored.h - a step as saved searches and fuzz inputs hold it, so that those of released versions keep their meaning.
 *
 *  1. Offers that were added since then have the last places, wherever they stand on the menu.
 *  2. A swept fault without a size has the greatest size of released versions. If today's differs, NS_MAX stands for
 *     it.
 */
#ifndef FENCEPOST_FUZZ_STORED_H
#define FENCEPOST_FUZZ_STORED_H

#include "fuzz/schedules/player.h"

/* Each undoes the other. Neither changes a step whose fault is not on the menu. */
struct step step_to_stored(const struct space *sp, struct step step);
struct step step_from_stored(const struct space *sp, struct step step);

/* One of these two, for each step. */
struct schedule schedule_mapped(const struct space *sp, const struct schedule *s,
                                struct step (*map)(const struct space *sp, struct step step));

#endif
