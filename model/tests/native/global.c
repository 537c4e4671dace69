/* SPDX-License-Identifier: MIT
 *
 * global.c - a lock server that keeps its state in global variables. Only a replay after a restart shows that.
 */
#include <fencepost.h>
#include <stdlib.h>

static int64_t holder, token;

static void *start(int me, int nodes, const void *disk, size_t size)
{
    (void)me, (void)nodes, (void)disk;
    if (size == 0) {
        holder = FENCEPOST_NONE;
        token = 0;
    }
    fencepost_disk_write(0, "x", 1);
    fencepost_disk_sync();
    return NULL;
}

static void on_request(void *state, const struct fencepost_request *r)
{
    (void)state;
    if (holder != FENCEPOST_NONE && holder != r->client) {
        fencepost_refuse(r->id, FENCEPOST_REFUSED);
        return;
    }
    holder = r->kind == FENCEPOST_RELEASE ? FENCEPOST_NONE : r->client;
    fencepost_answer(r->id, r->kind == FENCEPOST_ACQUIRE ? ++token : 0, 0);
}

void fencepost_setup(struct fencepost_node *node)
{
    node->start = start;
    node->stop = free;
    node->request = on_request;
    fencepost_declare_timeout(600 * FENCEPOST_MS, 600 * FENCEPOST_MS);
}
