/* SPDX-License-Identifier: MIT
 *
 * service.c - see service.h.
 */
#include "model/service.h"

const struct service *const service_table[ACTOR_KINDS] = {
    [ACTOR_CENTRAL] = &central_service, [ACTOR_VOTER] = &voter_service, [ACTOR_STORE] = &store_service,
    [ACTOR_QUEUE] = &queue_service,     [ACTOR_TABLE] = &table_service,
};

const struct lock_service lock_services[LOCK_SERVICES_MAX + 1] = {
    {.word = "central", .kind = LOCK_CENTRAL},
    {.word = "quorum", .kind = LOCK_QUORUM},
    /* SET key value NX PX ttl. Source: the Redis manual, "Distributed Locks with Redis" and EXPIRE. */
    {.word = "redis", .kind = LOCK_CENTRAL, .tokenless = true, .by_own_wall = true, .frees_at_expiry = true},
    {.word = "custom", .kind = LOCK_CUSTOM},
};
