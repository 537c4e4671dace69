/* SPDX-License-Identifier: MIT
 *
 * gate_note.h - applies a safeguard (a *gate*), and notes in the trace what its check found.
 *
 * A gate's condition consists of named parts, its *conjuncts*. The caller evaluates them whether or not the gate is on,
 * and passes those that fail as a mask of conjunct_bit(). So a report can also show what a gate that is off would have
 * stopped. These notes are *asides*: extra records that are written only if m->asides is set.
 *
 * gate.c and gate_clock.c have the code.
 */
#ifndef FENCEPOST_MODEL_GATE_NOTE_H
#define FENCEPOST_MODEL_GATE_NOTE_H

#include "model/world/state.h"

/* Who applies the gate: a service for a request, a service on its own, or a client in a step. Only indexes are stored,
 * so that names and lines are looked up only when a note is written. */
struct asked_by {
    const struct call *call; /* NULL: no request */
    uint16_t client;         /* NONE16: a service asks */
    uint16_t service;
    uint16_t holder;   /* by_service(): the client whose grant is concerned, or NONE16 */
    uint16_t resource; /* by_client(): the lock, job or row that is concerned, or NONE16 */
};
static inline struct asked_by by_call(const struct call *k)
{
    return (struct asked_by){k, NONE16, k->service, NONE16, NONE16};
}
static inline struct asked_by by_service(uint16_t service, uint16_t holder)
{
    return (struct asked_by){NULL, NONE16, service, holder, NONE16};
}
static inline struct asked_by by_client(uint16_t client, uint16_t resource)
{
    return (struct asked_by){NULL, client, NONE16, NONE16, resource};
}
void gate_tell(struct m *m, enum gate gate, struct asked_by by, uint64_t fails);
/* Only writes the note. For callers that enforce the gate elsewhere. */
static inline void gate_note(struct m *m, enum gate gate, struct asked_by by, uint64_t fails)
{
    if (m->asides)
        gate_tell(m, gate, by, fails);
}
/* Writes the note, and returns whether the action may go ahead: no conjunct fails, or the gate is off. */
static inline bool gate_lets(struct m *m, enum gate gate, struct asked_by by, uint64_t fails)
{
    gate_note(m, gate, by, fails);
    return fails == 0 || !gate_acts_for(m, gate, lacks_of(m->p, by.resource));
}
bool same_identity(const struct m *m, uint16_t client_a, uint16_t client_b); /* without fresh-identity */
/* The note for fresh-identity, if the caller has the name under which `holder` got a grant in `holder_start`. */
void gate_note_identity(struct m *m, const struct call *k, uint16_t holder, uint16_t holder_start);
/* The note for one-clock: compares the wall time in the request with the clock that judges the lease. */
void gate_note_stamp(struct m *m, const struct call *k, uint32_t resource);

/* The notes for safe-clock say whether another clock would have judged a lease differently. So the next three functions
 * remember the clocks at the start of a lease. This one is called before a client sends a request. */
void gate_clock_sends(struct m *m, uint16_t client);
/* The request has led to a grant or renewal. `asker` has sent it: the client itself, or its keeper. */
void gate_clock_got(struct m *m, uint16_t client, uint16_t asker, uint16_t resource);
/* A service grants a lease. */
void gate_clock_gives(struct m *m, uint16_t service, uint32_t resource);
/* A client asks its own clock for the deadline; a service asks its own whether a lease that ends at `until` is over.
 * Notes whether another clock would have said otherwise. */
void gate_clock_asked(struct m *m, uint16_t client, uint16_t owner, uint16_t resource);
void gate_clock_judged(struct m *m, uint16_t service, uint32_t resource, ns until);

#endif
