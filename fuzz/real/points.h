/* SPDX-License-Identifier: MIT
 *
 * points.h - where a fault is worth injecting into real programs, and for how long, as their runs show it.
 *
 * A real run has too many events to try a fault at each. So the events are grouped by kind, and the first few of each
 * kind become injection *points*. A *judged line* is a line of a program's output that the rules read. Points near such
 * a line rank first, because the data is usually written there.
 */
#ifndef FENCEPOST_FUZZ_REAL_POINTS_H
#define FENCEPOST_FUZZ_REAL_POINTS_H

#include "fuzz/real/pool.h"

enum { MOMENTS_MAX = 8 };

/* A request of a node, an operation on a shared file, or a printed line that is judged. */
struct point {
    char event[REAL_NAME_BYTES + REAL_LABEL_BYTES + 32]; /* as a trigger: w1 sends "SET balance" #2 */
    uint32_t node;
    uint32_t server;    /* the server that the node last sent to; NONE32: none */
    uint32_t primary;   /* if that is a replica, the current primary; else the same */
    uint32_t rank;      /* the lower it is, the likelier a fault does harm here */
    uint32_t index;     /* the index of its event in the run */
    ns silent_from, at; /* of its node's previous event, and of its own */
    enum real_event_kind kind;
    bool is_minor;          /* it gets only a pause before it, and a crash after it */
    bool is_declared_write; /* a line that means `write` stands for it, or it claims the token */
    bool is_datagram;
    bool is_handshake; /* a handshake, and the first of its kind */
};

/* Returns the points of a run, sorted by rank. The caller frees them; NULL means that memory ran out.
 * Of nodes with the same command, only one gives points: its first two events of each kind (a label such as "UPDATE
 * jobs"), and the first in each context (the distance to a judged line, and the wait before). Each different
 * statement, or transaction of SQLite, that this leaves out gives a minor point. */
struct point *points_of(const struct trial *trial, uint32_t *n);

/* A *step* is a kind of event together with the kind before it on its node. This adds a run's steps to those that are
 * known, and returns whether any was new. `out`, if given, gets the first that no other recovery had. */
enum { RECOVERY_STEPS = 4 };
struct recovery {
    struct point point[RECOVERY_STEPS];
    uint32_t n;
};
bool points_of_recovery(const struct trial *trial, struct arena *arena, struct interner *known, struct recovery *out);

/* For a run whose last fault is long: shorter lengths, each of which ends just after a worker has done something new.
 * That may be a node that the fault hit. A window of harm usually opens at such a moment. To take over
 * another node's key is always new. The lengths ascend. */
uint32_t lengths_of(const struct trial *trial, ns lengths[MOMENTS_MAX]);

/* "25.1s" */
struct duration_text {
    char text[32];
};
struct duration_text duration_text(ns length);

#endif
