/* SPDX-License-Identifier: MIT
 *
 * draw.c - see draw.h.
 *
 * A range is cut into bands, at least one for each thread that draws, and each band into DRAWS slots. Draw number j of
 * thread i is the middle of slot j in band i + j. So:
 *
 *  1. Threads that have drawn equally often are a band apart: 21ms for seven nodes and 150ms..300ms.
 *  2. No two threads share a slot, so they are apart however often each has drawn.
 *  3. With an odd number of bands, the cycles of no two threads have the same sum, so their loops drift apart.
 */
#include "model/world/draw.h"

/* Point 3 needs DRAWS to be a power of two. A state can repeat only after a whole cycle of draws. */
enum { DRAWS = 4, BANDS_LEAST = 3 };

static ns usual_draw(const struct range_plan *r, uint32_t thread, uint32_t threads, uint32_t position)
{
    const int64_t bands = threads < BANDS_LEAST ? BANDS_LEAST : threads | 1;
    const int64_t slot = (thread + position) % bands * DRAWS + position;
    const ns width = (r->most - r->least) / (bands * DRAWS), offset = slot * width + width / 2;
    ns unit = NS_PER_MS; /* people read these times, so they are as round as the slots allow */
    while (unit > 1 && 2 * unit > width)
        unit /= 10;
    return r->least + offset / unit * unit;
}

ns draw_next(struct m *m, uint16_t client, uint16_t range)
{
    const uint16_t owner = principal(m, client);
    const uint32_t position = m->draws[owner];
    ASSERT(range < m->p->sim->n_ranges && m->p->n_drawers > 0);
    m->draws[owner] = (uint8_t)((position + 1) % DRAWS);
    const ns usual = usual_draw(&m->p->sim->ranges[range], m->p->clients[owner].drawer, m->p->n_drawers, position);
    return sim_stretched(m->s, client_thread(m, client), range, usual);
}
