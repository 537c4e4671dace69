/* SPDX-License-Identifier: MIT
 *
 * hang.c - a node whose timer hangs after a restart. A macro adds something that must not be taken for that hang.
 */
#include <fencepost.h>
#include <stdbool.h>
#include <stdlib.h>
#include <time.h>

enum { SLOW_START, SLOW_TIMER, HANGS_IN_STOP };
#ifndef BESIDES
#define BESIDES SLOW_START
#endif

enum { AFTER_RESTART, WITHOUT_CRASH };
static const int besides = BESIDES;

static void compute(clock_t milliseconds)
{
    for (const clock_t begun = clock(); clock() - begun < milliseconds * (CLOCKS_PER_SEC / 1000);) {
    }
}

static void *start(int me, int nodes, const void *disk, size_t size)
{
    (void)me, (void)nodes, (void)size;
    if (disk != NULL) {
        fencepost_set_timer(AFTER_RESTART, FENCEPOST_MS);
    } else {
        compute(besides == SLOW_START ? 70 : 0);
        fencepost_disk_write(0, "x", 1);
        fencepost_disk_sync();
        fencepost_set_timer(WITHOUT_CRASH, 1500 * FENCEPOST_MS);
    }
    return calloc(1, sizeof(bool));
}

static void timer(void *has_fired, int which)
{
    *(bool *)has_fired = true;
    compute(which == AFTER_RESTART ? 60000 : besides == SLOW_TIMER ? 70 : 0);
}

static void stop(void *has_fired)
{
    compute(besides == HANGS_IN_STOP && *(bool *)has_fired ? 60000 : 0);
    free(has_fired);
}

void fencepost_setup(struct fencepost_node *node)
{
    node->start = start;
    node->timer = timer;
    node->stop = stop;
    fencepost_declare_timeout(100 * FENCEPOST_MS, 100 * FENCEPOST_MS);
}
