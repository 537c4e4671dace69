/* SPDX-License-Identifier: MIT
 *
 * decisive.h - finds the step at which a message-passing protocol went wrong, such as a vote that was counted twice.
 *
 * Nothing here knows Paxos or Raft. Each decisive_kind is a pattern that is matched against the run and its slice
 * (slice.h), and the fields of struct decisive are the evidence. For example, a node votes, crashes without saving the
 * vote, and votes again: that is DECISIVE_LOST, with the first vote in `earlier` and the second in `record`. quorum.h
 * defines quorums and outward events.
 */
#ifndef FENCEPOST_SCENARIOS_DECISIVE_H
#define FENCEPOST_SCENARIOS_DECISIVE_H

#include "scenarios/src/analysis/quorum.h"
#include "scenarios/src/analysis/slice.h"

enum decisive_kind {
    DECISIVE_NONE,
    DECISIVE_LOST,     /* the node acted (`earlier`) on `assignment`, lost it in `crash`, and read the variable */
    DECISIVE_TWICE,    /* the node took `message` after `earlier`, an equal message from the same sender */
    DECISIVE_STALE,    /* `field` of `message` is lower than in `earlier`, which the node itself had sent */
    DECISIVE_LOWERED,  /* `assignment` made a `my.` variable lower than it `was`, because of `message` */
    DECISIVE_TIMEOUT,  /* the node decided or led after `timeout`, in conflict with `earlier` */
    DECISIVE_BOTH,     /* a node gave both quorums one answer (`earlier`, `record`), perhaps across a `crash` */
    DECISIVE_QUORUMS,  /* `own` and `other` are the two sides; `shared` is in both, and answered `message` */
    DECISIVE_DEPARTURE /* no pattern fits; a safeguard marks the event, which followed `own`, `message` or `timeout` */
};

/* Records and steps count from 1, and 0 is none. */
struct decisive {
    enum decisive_kind kind;
    uint32_t record;                  /* the decisive event */
    uint32_t earlier, message, crash; /* records; a message is its `sends` */
    uint32_t assignment, timeout;     /* steps */
    uint32_t field;
    struct value was;
    name_id shared; /* NONE16: none */
    struct quorum own, other;
};

/* The node of an event, the last step that set a variable, and the message that a step was handling. */
name_id node_at(const struct steps *s, uint32_t record);
uint32_t assignment_before(const struct steps *s, uint32_t step, struct var_span v);
uint32_t message_before(const struct steps *s, uint32_t step);

/* Whether the rule also breaks without the fault of this record. */
typedef bool (*fault_is_idle)(const void *context, uint32_t record);

/* Looks at `my.` variables. */
struct decisive decisive_lost_state(const struct slice *k, fault_is_idle is_idle, const void *context);
/* DECISIVE_LOST for a local variable, if others can see the event `record` and one from before the crash. The caller
 * has found that this event, which may be 0, changes if the variable survives. */
struct decisive decisive_lost_local(const struct slice *k, uint32_t assignment, uint32_t crash, uint32_t record);
/* Tries the patterns other than DECISIVE_LOST. v may be NULL. */
struct decisive decisive_in_run(const struct slice *k, const struct violation *v);
/* Describes an event that is already known to be decisive. */
struct decisive decisive_at(const struct slice *k, const struct violation *v, uint32_t record);
/* The `sends` of both votes of each node that two leaders with leases have both counted. Returns how many. */
uint32_t decisive_double_votes(const struct slice *k, const struct violation *v, uint32_t sent[2 * QUORUM_MAX]);

#endif
