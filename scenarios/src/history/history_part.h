/* SPDX-License-Identifier: MIT
 *
 * history_part.h - the parts of the fold. Each sees every record, and begins and ends its own kinds of span.
 */
#ifndef FENCEPOST_SCENARIOS_HISTORY_PART_H
#define FENCEPOST_SCENARIOS_HISTORY_PART_H

#include "scenarios/src/history/history.h"

void history_grants_start(struct history *h);
void history_grants(struct history *h, const struct record *r);
void history_stores_start(struct history *h);
void history_stores(struct history *h, const struct record *r);
void history_clients_start(struct history *h, uint32_t lane);
void history_clients(struct history *h, const struct record *r);
void history_faults_start(struct history *h);
void history_faults(struct history *h, const struct record *r);
/* history_roles.c. The first two run before the other parts, and history_roles() after them. */
void history_roles_start(struct history *h);
void history_enter_replica(struct history *h, const struct record *r);
void history_roles(struct history *h, const struct record *r);
/* Time passes from h->now to `to`, with no record in between. */
void history_clients_pass(struct history *h, ns to);
void history_faults_pass(struct history *h, ns to);

/* Begins a span at the current record. Without memory it returns a spare one, so callers need not check. */
struct span *span_begin(struct history *h, enum span_kind kind, uint16_t lane, uint16_t who, name_id of);
/* Ends a span at the current record, unless it is NULL or has ended. */
void span_end(struct history *h, struct span *s);
/* Makes s the latest state of a name, and ends the state before it. Returns s. */
struct span *span_replace(struct history *h, name_id name, struct span *s);

static inline uint16_t lane_of(const struct history *h, name_id name) { return history_name(h, name)->lane; }

/* Whether a record's actor is the process of a replica's programs, or one of its threads. */
static inline bool is_of_programs(const struct history *h, const struct record *r)
{
    uint16_t lane = history_lane(h, r);
    return lane != NONE16 && h->lanes[lane].kind == LANE_REPLICA && r->actor != h->lanes[lane].name &&
           h->names[r->actor].process == h->roster->replicas[h->lanes[lane].index].programs;
}

#endif
