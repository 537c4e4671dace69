/* SPDX-License-Identifier: MIT
 *
 * internal_events.h - which events only show how a protocol works. Explanations and pages leave them out.
 */
#ifndef FENCEPOST_MODEL_INTERNAL_EVENTS_H
#define FENCEPOST_MODEL_INTERNAL_EVENTS_H

#include "model/plan/plan.h"

bool is_server_protocol_line(const struct model_plan *p, uint32_t line);
bool is_inner_event(const struct model_plan *p, const struct record *r);

/* The grants, beliefs and acts by which the rules for locks follow `lead` and `resign`. */
bool is_of_leadership(const struct model_plan *p, const struct record *r);

/* A leader's last renewal before some node begins to lead, or before `end`. Pictures have no room for the others. */
bool is_last_lead_renewal(const struct record *r, const struct record *end);

#endif
