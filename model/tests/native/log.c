/* SPDX-License-Identifier: MIT
 *
 * log.c - a node for the tests, which appends records of two sectors to a log, and has a failure point.
 */
#include <assert.h>
#include <fencepost.h>
#include <stdlib.h>

struct record {
    int head;
    char filling[1000];
    int checksum; /* the head again */
};

static void *start(int me, int nodes, const void *disk, size_t size)
{
    const struct record *log = disk;
    size_t n = 0, *length = malloc(sizeof *length);
    for (; n < size / sizeof *log && log[n].head != 0; n++) {
        if (fencepost_get("checksums", 0) && log[n].checksum != log[n].head)
            break;
        assert(log[n].checksum == log[n].head);
    }
    fencepost_set_timer(0, 100 * FENCEPOST_MS * (nodes - me));
    *length = n;
    return length;
}

static void append(void *state, int timer)
{
    size_t *length = state;
    fencepost_set_timer(timer, 100 * FENCEPOST_MS);
    if (fencepost_fails("alloc")) {
        assert(*length != 3); /* the bug in the error path */
        return;
    }
    const struct record r = {.head = 7, .checksum = 7};
    fencepost_disk_write((*length)++ * sizeof r, &r, sizeof r);
    fencepost_disk_sync();
}

void fencepost_setup(struct fencepost_node *node)
{
    node->start = start;
    node->stop = free;
    node->timer = append;
    fencepost_declare_timeout(100 * FENCEPOST_MS, 100 * FENCEPOST_MS);
}
