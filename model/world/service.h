/* SPDX-License-Identifier: MIT
 *
 * service.h - the interface that each kind of service implements: its handlers for requests, timers and crashes.
 *
 * Each service's file ends with its struct service. model.c and call.c reach a service only through that struct.
 */
#ifndef FENCEPOST_MODEL_SERVICE_H
#define FENCEPOST_MODEL_SERVICE_H

#include "model/world/state.h"

/* A lease whose promised time is over: whose it was, under which token, and where its timer is kept. */
struct lapse {
    uint32_t *kept;
    uint16_t client;
    struct value token, voter, of;
};

struct copy;

struct service {
    /* Every service has these four. `sync`: the answer has to wait for the disk. */
    void (*arrived)(struct m *m, uint16_t call, bool sync);
    void (*serve)(struct m *m, uint16_t call);
    void (*crashed)(struct m *m, uint16_t service, enum losing losing);
    void (*data)(const struct copy *c); /* copies its data to or from a backup: see backup.h */
    /* A client that stands in line has sent its request again. NULL if the service has no line. */
    void (*again)(struct m *m, uint16_t call);
    /* A request that it has answered arrives again. NULL: that changes nothing. */
    void (*duplicated)(struct m *m, uint16_t call);
    /* A crash cancels timers, so a service that has timers sets them again at its restart. Else both are NULL. */
    void (*timer)(struct m *m, uint32_t slot, const struct timer *t);
    void (*restarted)(struct m *m, uint16_t service);
    /* Decodes the subject that the service gave to set_lapse(). NULL if it grants no leases. */
    struct lapse (*lapsed)(struct m *m, uint16_t service, int64_t subject);
    /* The client's half of a lock; NULL for other services. `owner` is the thread whose grant is released. */
    void (*acquire)(struct m *m, uint16_t client, const struct instr *k);
    void (*release)(struct m *m, uint16_t client, const struct instr *k, uint16_t owner);
    void (*force_release)(struct m *m, uint16_t client, const struct instr *k);
};

extern const struct service *const service_table[ACTOR_KINDS]; /* in model.c; NULL for clients and idle nodes */

static inline const struct service *service_on(const struct m *m, uint16_t thread)
{
    const struct service *row = service_table[m->p->actor_of[thread].kind];
    ASSERT(row != NULL);
    return row;
}

/* Sets the timer that tells the rules when a promised lease is over. It replaces the timer in *slot. */
void set_lapse(struct m *m, uint16_t service, uint32_t *slot, int64_t subject, int clock, ns deadline);

#endif
