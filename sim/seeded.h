/* SPDX-License-Identifier: MIT
 *
 * seeded.h - what the seed of a plan decides during a run: which messages are lost, and the length of each range.
 *
 * A draw depends on the seed, on the names of its link or thread, and on how many draws that one has had. So another
 * line in the file, or a message on another link, changes no draw.
 */
#ifndef FENCEPOST_SIM_SEEDED_H
#define FENCEPOST_SIM_SEEDED_H

#include "sim/world.h"

/* Returns the `net loss` line that loses this message, or NULL. *takes: its delay; -1: its link has no range. */
const struct fault_plan *seeded_message(struct sim *s, uint16_t from, uint16_t to, const struct link_plan *link,
                                        ns *takes);
ns seeded_length(struct sim *s, uint16_t thread, const struct range_plan *r);

#endif
