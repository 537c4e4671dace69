/* SPDX-License-Identifier: MIT
 *
 * timeline.h - what a picture draws of a history: bars, messages, marks and clocks. It has no layout and no colours.
 */
#ifndef FENCEPOST_REPORTS_TIMELINE_H
#define FENCEPOST_REPORTS_TIMELINE_H

#include "scenarios/history/history.h"

enum fate { FATE_ARRIVES, FATE_LOST, FATE_HELD };
extern const char *const fate_name[3];
extern const char *const lane_kind_name[LANE_KINDS];
extern const char *const bar_kind_name[SPANS_DRAWN];

struct flight {
    ns sent, at;   /* at: when its receiver took it, or where it was lost; held: since when it waits at a closed link */
    uint32_t a, b; /* what sent it; what it led to first, or what tells of its loss */
    uint16_t from, to; /* lanes */
    name_id what;
    uint16_t fate; /* enum fate */
};

/* Something that befell a machine's clocks: V_JUMPS, V_DRIFTS or V_SLEWS. */
struct mark {
    uint32_t record;
    uint16_t lane;
    uint16_t machine;
};

/* From true time `from` on a clock reads read + clock_advance(now - since, ppb). */
struct piece {
    ns from, since, read;
    int64_t ppb; /* TIMELINE_STANDS: it stands still */
};
#define TIMELINE_STANDS (-NS_PER_S)

struct pieces {
    struct piece *row; /* ascending by from; the first from 0 */
    uint32_t n;
};

struct timeline {
    struct history h;
    uint32_t n_bars, n_flights, n_marks;
    /* Sorted by lane and time, the network last. Faults that overlap are one bar, and a SPAN_MARK is a point. */
    struct span *bars;
    struct flight *flights; /* in the order of the records that end them */
    struct mark *marks;
    struct pieces *clocks; /* [machine * CLOCKS + enum clock_kind] */
    bool failed;           /* out of memory: it is not whole */
};

/* The timeline of a run that was played. The run outlives it. Ask t->failed; free it in any case. */
void timeline_make(struct timeline *t, const struct run *r);
void timeline_free(struct timeline *t);
/* Pictures leave out a table that only a protocol uses, unless something goes wrong there. */
bool timeline_hides_lane(const struct timeline *t, uint32_t lane);
/* The part of timeline_make() that finds the flights. */
void timeline_messages(struct timeline *t);

#endif
