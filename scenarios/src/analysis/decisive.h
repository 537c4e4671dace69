/* SPDX-License-Identifier: MIT
 *
 * decisive.h - the decisive step of a failure among nodes that send messages, and what was wrong with it.
 *
 * Nothing here knows a protocol. Each kind is a pattern in the run itself, and its members are the evidence.
 */
#ifndef FENCEPOST_SCENARIOS_DECISIVE_H
#define FENCEPOST_SCENARIOS_DECISIVE_H

#include "scenarios/src/analysis/quorum.h"
#include "scenarios/src/analysis/slice.h"

enum decisive_kind {
    DECISIVE_NONE,
    DECISIVE_LOST,     /* the node made `earlier` after `assignment`; then `crash` lost that value, and it read on */
    DECISIVE_TWICE,    /* it took `message` although it had taken `earlier`, which is the same from the same sender */
    DECISIVE_STALE,    /* `field` of `message` is lower than in `earlier`, which the node itself had sent */
    DECISIVE_LOWERED,  /* `assignment` made a `my.` variable lower than it `was`, because of `message` */
    DECISIVE_TIMEOUT,  /* it decided or led after the `receive` in `timeout` failed, against `earlier` */
    DECISIVE_BOTH,     /* it is in both quorums, with this answer and the same one `earlier`; perhaps with a `crash` */
    DECISIVE_QUORUMS,  /* `own` and `other` are the two sides; `shared` is in both, and answered `message` */
    DECISIVE_DEPARTURE /* only the safeguard tells: it acted on `own`, on `message` or on `timeout` */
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

struct decisive decisive_lost_state(const struct slice *k, fault_is_idle is_idle, const void *context);
/* What else the run shows. v may be NULL. */
struct decisive decisive_in_run(const struct slice *k, const struct violation *v);
/* The same for an event that is known to be decisive. */
struct decisive decisive_at(const struct slice *k, const struct violation *v, uint32_t record);

#endif
