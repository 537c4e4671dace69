/* SPDX-License-Identifier: MIT
 *
 * slice_part.h - the dependences that slice.c follows. Each function adds what one member depends on.
 */
#ifndef FENCEPOST_SCENARIOS_SLICE_PART_H
#define FENCEPOST_SCENARIOS_SLICE_PART_H

#include "scenarios/src/analysis/slice.h"

void slice_follow_program(struct slice *k, struct slice_member step); /* slice_program.c: data, control and time */
void slice_follow_state(struct slice *k, struct slice_member record); /* slice_state.c */
/* The same for a step that no server has answered: it waits, or it asks a replica for its role. */
void slice_follow_waiting(struct slice *k, struct slice_member step);
/* A lease ended because no renewal came after this one: adds what the thread that sent it did instead. */
void slice_follow_silence(struct slice *k, uint32_t renewal, uint32_t expiry, uint32_t distance);
/* If the step failed, adds each assignment of its handler that later holds a thread back, and where it does. */
void slice_follow_handler(struct slice *k, struct slice_member failure);
/* Whether an instruction uses a variable that another assigns. */
bool slice_uses_result(const struct model_plan *p, const struct instr *user, const struct instr *assigner);

void slice_follow_native(struct slice *k, uint16_t client, uint32_t record, uint32_t distance); /* slice_native.c */

/* slice_nodes.c */
void slice_follow_node(struct slice *k, struct slice_member step);
void slice_follow_message(struct slice *k, struct slice_member received);
/* A step has read a `my.` variable that nothing has assigned since this crash. */
void slice_follow_disk(struct slice *k, const struct executed *step, uint32_t variable, uint32_t crash,
                       uint32_t distance);

#endif
