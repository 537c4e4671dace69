/* SPDX-License-Identifier: MIT
 *
 * order.c - node 0 gets a message at 1s and 3s, and a timer at 2s and 4s. my.order has a digit for each: 1 for a
 * message, and 2 for a timer.
 */
#include <fencepost.h>
#include <stdlib.h>

#define SECOND (1000 * FENCEPOST_MS)

struct node {
    int me, order;
};

static void *start(int me, int nodes, const void *disk, size_t size)
{
    struct node *n = calloc(1, sizeof *n);
    (void)nodes, (void)disk, (void)size;
    n->me = me;
    fencepost_set_timer(0, (2 - me) * SECOND);
    fencepost_set_timer(1, (4 - me) * SECOND);
    return n;
}

static void append(struct node *n, int digit)
{
    n->order = 10 * n->order + digit;
    fencepost_show("order", n->order);
}

static void message(void *state, int from, int kind, const void *bytes, size_t size)
{
    (void)from, (void)kind, (void)bytes, (void)size;
    append(state, 1);
}

static void timer(void *state, int which)
{
    struct node *n = state;
    if (n->me == 0)
        append(n, 2);
    else
        fencepost_send(0, 0, &which, sizeof which);
}

void fencepost_setup(struct fencepost_node *node)
{
    node->start = start;
    node->stop = free;
    node->message = message;
    node->timer = timer;
    fencepost_declare_message(0, "x");
    fencepost_declare_variable("order");
    fencepost_declare_timeout(4 * SECOND, 4 * SECOND);
}
