/* SPDX-License-Identifier: MIT
 *
 * service_test.c - checks that each struct service is complete. C would silently set a forgotten member to zero.
 */
#include "model/world/service.h"

#include "sim/tests/test.h"

TEST("every kind of service has a complete row")
{
    for (int kind = 0; kind < ACTOR_KINDS; kind++) {
        const struct service *row = service_table[kind];
        CHECK((row == NULL) == (kind == ACTOR_CLIENT || kind == ACTOR_IDLE));
        if (row == NULL)
            continue;
        CHECK(row->arrived != NULL && row->serve != NULL);
        if (kind == ACTOR_REPLICA || kind == ACTOR_POWER)
            continue; /* model/replicas keeps their data and timers */
        CHECK(row->crashed != NULL && row->data != NULL);
        CHECK((row->timer == NULL) == (row->restarted == NULL));
        CHECK(row->again == NULL || row->timer != NULL); /* a turn in the line ends by a timer */
        CHECK((row->lapsed == NULL) == (kind == ACTOR_STORE));
        int client_steps = (row->acquire != NULL) + (row->release != NULL) + (row->force_release != NULL);
        CHECK_EQ(client_steps, kind == ACTOR_CENTRAL || kind == ACTOR_VOTER ? 3 : 0);
    }
}
