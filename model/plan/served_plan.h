/* SPDX-License-Identifier: MIT
 *
 * served_plan.h - `served by`: locks and stores whose requests go to the user's own nodes, as ordinary messages.
 */
#ifndef FENCEPOST_MODEL_SERVED_PLAN_H
#define FENCEPOST_MODEL_SERVED_PLAN_H

#include "sim/sim.h"

/* The requests come first, in the order of fencepost.h. A grant is an answer with other fields. */
enum served_kind {
    SERVED_READ,
    SERVED_WRITE,
    SERVED_FENCE,
    SERVED_ACQUIRE,
    SERVED_RENEW,
    SERVED_RELEASE,
    SERVED_ANSWER,
    SERVED_REFUSAL,
    SERVED_REDIRECT,
    SERVED_GRANT,
    SERVED_KINDS
};
enum served_field {
    SERVED_ID,
    SERVED_KEY,
    SERVED_VALUE,
    SERVED_TOKEN,
    SERVED_LOCK,
    SERVED_TTL,
    SERVED_IF_VERSION,
    SERVED_VERSION,
    SERVED_ERROR,
    SERVED_TO,
    SERVED_FIELDS
};

enum { SERVED_TRIES = 10 };      /* then a step without `within` fails with `timeout` */
enum { SERVED_JOURNAL_MIB = 4 }; /* without nodes in C, the journal holds only requests */

struct served_plan {
    struct served_service {
        const uint16_t *server; /* processes */
        uint32_t servers;       /* 0: the service is built in */
        ns retry;
    } * service;
    name_id kind_name[SERVED_KINDS];
    uint16_t first_send; /* each kind has a send_plan, in which the number of a field is its enum served_field */
};

#endif
