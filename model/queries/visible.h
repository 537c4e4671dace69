/* SPDX-License-Identifier: MIT
 *
 * visible.h - what expectations see of a node: a copy of each `my.` variable that they read, and whether it is up.
 *
 * Each `let` is an event, so a line that read the variables themselves would see half of an update. A node therefore
 * publishes them only when it waits, or acts on others. A crashed node keeps its last copy.
 */
#ifndef FENCEPOST_MODEL_VISIBLE_H
#define FENCEPOST_MODEL_VISIBLE_H

#include "model/world/state.h"

enum copy_state { COPY_MISSING, COPY_CURRENT, COPY_BEFORE_CRASH };
enum copy_reader { READER_RULES, READER_ALWAYS, READER_SOMETIMES, COPY_READERS };

struct visible_state {
    uint64_t changed[COPY_READERS]; /* a visible_bit() each, until that reader has taken them */
    uint64_t n_published;           /* copies that are no longer missing */
    /* The last value of each `never decreases`, and then the copies. The first `version` of a copy is its state, and
     * its first `resource` is 1 + the client that has set the variable since, or 0. */
    struct var_state value[];
};

static inline struct var_state *visible_copy(const struct m *m, uint32_t which)
{
    return &m->visible->value[m->p->n_monotonic + m->p->visible[which].first];
}

uint32_t visible_bytes(const struct model_plan *p); /* of the world */

void visible_publish(struct m *m, uint16_t client);
void visible_before_step(struct m *m, uint16_t client); /* it publishes if that is due; also when a program has ended */
void visible_crashed(struct m *m, uint16_t process);
void visible_restarted(struct m *m, uint16_t process);

bool visible_status(const struct m *m, const struct expr_op *op); /* the operator EX_IS_UP */
/* The operator EX_MONOTONIC, which replaces *v by its result. False: that is no number, duration or none. */
bool visible_never_decreases(struct m *m, const struct expr_op *op, struct value *v);

/* What has changed since this reader last asked. */
uint64_t visible_take_changes(struct m *m, enum copy_reader reader);
static inline bool visible_is_unchanged(struct node_reads r, uint64_t changes)
{
    return r.is_all && !(r.bits & changes);
}
bool visible_is_ready(const struct m *m, uint32_t expr); /* each node that it reads has published */
/* For an invariant that is false: whether some values of the nodes that have not yet published would make it true. */
bool visible_may_hold(struct m *m, uint32_t expr);

#endif
