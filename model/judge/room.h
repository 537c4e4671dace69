/* SPDX-License-Identifier: MIT
 *
 * room.h - a bump allocator for flat memory. The same code measures a block first, and then lays it out.
 */
#ifndef FENCEPOST_MODEL_ROOM_H
#define FENCEPOST_MODEL_ROOM_H

#include "sim/base/base.h"

struct room {
    uint8_t *base; /* NULL while measuring */
    size_t used;
};

static inline void *take(struct room *room, uint32_t n, uint32_t size)
{
    uint8_t *at = room->base ? room->base + room->used : NULL;
    room->used += ((size_t)n * size + 7) / 8 * 8;
    return at;
}

#endif
