/* SPDX-License-Identifier: MIT
 *
 * voter.c - nodes 0 and 1 each ask node 2 for its only vote. It syncs that vote only if my.durable is set.
 */
#include <fencepost.h>
#include <stdlib.h>

#define SECOND (1000 * FENCEPOST_MS)
enum { ASK, VOTE };
enum { VOTER = 2 };

static void *start(int me, int nodes, const void *disk, size_t size)
{
    bool *voted = malloc(sizeof *voted);
    (void)nodes, (void)disk;
    *voted = size > 0;
    if (me != VOTER)
        fencepost_set_timer(0, me * SECOND);
    return voted;
}

static void timer(void *state, int which)
{
    (void)state, (void)which;
    fencepost_send(VOTER, ASK, "", 0);
}

static void message(void *state, int from, int kind, const void *bytes, size_t size)
{
    bool *voted = state;
    (void)bytes, (void)size;
    if (kind == VOTE) {
        fencepost_lead(1);
    } else if (!*voted) {
        *voted = true;
        fencepost_disk_write(0, voted, sizeof *voted);
        if (fencepost_get("durable", 0))
            fencepost_disk_sync();
        fencepost_send(from, VOTE, "", 0);
    }
}

void fencepost_setup(struct fencepost_node *node)
{
    node->start = start;
    node->stop = free;
    node->message = message;
    node->timer = timer;
    node->has_terms = true;
    fencepost_declare_message(ASK, "ask");
    fencepost_declare_message(VOTE, "vote");
    fencepost_declare_timeout(SECOND, SECOND);
}
