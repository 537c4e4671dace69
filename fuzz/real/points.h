/* SPDX-License-Identifier: MIT
 *
 * points.h - where a fault is worth injecting into real programs, and for how long, as their runs show it.
 */
#ifndef FENCEPOST_FUZZ_REAL_POINTS_H
#define FENCEPOST_FUZZ_REAL_POINTS_H

#include "fuzz/real/pool.h"

enum { MOMENTS_MAX = 8 };

/* A request of a node, or a printed line that is judged. */
struct point {
    char event[REAL_NAME_BYTES + REAL_LABEL_BYTES + 32]; /* w1 sends "SET balance" #2 */
    uint32_t node;
    uint32_t server;    /* that the node has last sent to; NONE32: none */
    uint32_t primary;   /* if that is a replica, the current primary; else the same */
    uint32_t distance;  /* in events of its node, to the nearest judged line */
    uint32_t index;     /* of its event */
    ns silent_from, at; /* of its node's previous event, and of its own */
    bool is_request;
};

/* The first two of each kind, of one node for each command. Those next to a judged line come first, because they
 * usually write the data. The caller frees them. NULL: no memory. */
struct point *points_of(const struct trial *trial, uint32_t *n);

/* For a run with one long fault: shorter lengths, each of which ends just after another node has done something new.
 * A window of harm usually opens at such a moment. They ascend. */
uint32_t lengths_of(const struct trial *trial, ns lengths[MOMENTS_MAX]);

/* "25.1s" */
struct duration_text {
    char text[32];
};
struct duration_text duration_text(ns length);

#endif
