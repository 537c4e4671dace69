/* SPDX-License-Identifier: MIT
 *
 * timeline.h - what a picture draws of a history: bars, messages, marks and clocks. It has no layout and no colours.
 */
#ifndef FENCEPOST_REPORTS_TIMELINE_H
#define FENCEPOST_REPORTS_TIMELINE_H

#include "reports/text/text.h"
#include "scenarios/src/history/history_run.h"

#define SHORT_NS (NS_PER_S / 10) /* what lasts less is a moment, to the eye */

enum fate { FATE_ARRIVES, FATE_LOST, FATE_HELD };
extern const char *const fate_name[3];
extern const char *const lane_kind_name[LANE_KINDS];
extern const char *const bar_kind_name[SPANS_DRAWN];

struct flight {
    ns sent, at;   /* at: when its receiver took it, or where it was lost; held: since when it waits at a closed link */
    uint32_t a, b; /* what sent it; what it led to first, or what tells of its loss */
    uint32_t fault;    /* what delayed, held, duplicated or reordered it; 0: nothing did */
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

/* Writes that one replica confirmed, and that were lost together. */
struct loss {
    const struct replica_write *write; /* the first */
    uint32_t count;
    uint32_t told; /* the record that acknowledges the first, or else confirms it */
    uint32_t gone; /* the record that loses them; 0: an old primary keeps them, and the current one never gets them */
    uint16_t told_lane, gone_lane;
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

enum rounds_kind { ROUNDS_POLL, ROUNDS_RENEW, ROUNDS_LOST, ROUNDS_SEND };

/* A thread does the same again and again, and nothing comes of it. All rounds but the first are folded. */
struct folded_rounds {
    ns from, again, to; /* when the first round begins, the first folded one, and the last */
    uint32_t count;     /* the first included */
    name_id thread;
    uint16_t lane;
    uint8_t kind; /* enum rounds_kind */
};

enum lane_role {
    SHOWN_AS_IT_IS,
    SHOWN_AS_SERVER, /* a protocol's table, as one bar that names the holder */
    SHOWN_NOT        /* nothing goes wrong there, and only a protocol uses it or the file ignores it */
};

struct timeline {
    struct history h;
    uint32_t n_bars, n_flights, n_marks, n_losses;
    /* Sorted by lane and time, the network last. Faults that overlap are one bar, and a SPAN_MARK is a point.
     * A SPAN_LOG that grows in folded rounds has 1 + its newest write as its token. */
    struct span *bars;
    struct flight *flights; /* in the order of the records that end them */
    struct mark *marks;
    struct loss *losses;
    struct pieces *clocks; /* [machine * CLOCKS + enum clock_kind] */
    /* From timeline_story() on: */
    struct flight *all_flights; /* `flights`, with those of folded rounds too */
    uint32_t n_all_flights;
    uint8_t *role;   /* [lane]: enum lane_role */
    uint8_t *folded; /* [record] */
    uint8_t *polls;  /* [record]: it belongs to a round of polls, folded or the first */
    struct folded_rounds *rounds;
    uint32_t n_rounds;
    bool failed; /* out of memory: it is not whole */
};

/* The timeline of a run that was played. The run outlives it. Ask t->failed; free it in any case. */
void timeline_make(struct timeline *t, const struct run *r);
void timeline_free(struct timeline *t);
/* The same as a story: protocols speak their own words, and `least` or more rounds in a row are folded. */
void timeline_story(struct timeline *t, const struct run *r, uint32_t least);
enum { ROUNDS_LEAST = 3 };

static inline bool bar_is_fault(const struct span *b) { return b->kind >= SPAN_PAUSED && b->kind <= SPAN_CUT; }
static inline bool bar_is_role(const struct span *b) { return b->kind >= SPAN_PRIMARY && b->kind <= SPAN_STANDBY; }
static inline bool timeline_folds(const struct timeline *t, uint32_t number)
{
    return number > 0 && t->folded[number - 1];
}
static inline bool bar_is_power_off(const struct timeline *t, const struct span *b)
{
    return b->kind == SPAN_DOWN && record_is_power_off(t->h.plan, history_record(&t->h, b->first));
}
static inline bool flight_is_of_nodes(const struct timeline *t, const struct flight *f)
{
    return f->a != 0 && history_record(&t->h, f->a)->verb == V_SENDS;
}
/* The lane of the stretches with several leaders. */
#define LEADERS_LANE "leaders"
static inline bool lane_is_of_leaders(const struct timeline *t, const struct lane *lane)
{
    return lane->kind == LANE_LOCK && is_leadership(t->h.roster, lane->index);
}
/* "main and spare", of a SPAN_LEADERS. */
struct text timeline_leaders(const struct timeline *t, const struct span *b);
/* The side of a partition or a cut that a lane is on, from 1. 0: none, or the bar is neither. */
uint32_t timeline_side(const struct timeline *t, const struct span *b, uint32_t lane);
/* Whether this partition or cut has lost the message, or holds it. */
bool timeline_stops(const struct timeline *t, const struct span *closed, const struct flight *f);
/* A fault begins. A message that is lost is only the result of one. */
bool record_begins_fault(const struct record *r);

/* timeline_protocol.c */
/* Whether only the steps of a protocol use the table of this lane. */
bool timeline_is_protocols(const struct timeline *t, uint32_t lane);
bool timeline_is_protocols_table(const struct timeline *t, uint16_t table);
/* Whether a protocol has started this thread, to send heartbeats or to sweep. */
bool timeline_is_protocols_thread(const struct model_plan *p, uint32_t client);
/* The name of the protocol that makes the lock or table of this lane; NULL: none does. */
const char *timeline_protocol(const struct timeline *t, uint32_t lane);
/* What the real system calls a message; else what the trace calls it. */
struct text timeline_word(const struct timeline *t, const struct flight *f);

/* --- the parts of timeline_make() and timeline_story() ------------------------------------------------- */

void timeline_sort_bars(struct timeline *t);
void timeline_messages(struct timeline *t);
/* Puts bars of holders in the place of the values in protocols' tables, out of order. */
void timeline_holders(struct timeline *t);
void timeline_rounds(struct timeline *t, uint32_t least);

/* timeline_replicas.c */
void timeline_losses(struct timeline *t);
void timeline_fold_protocols(struct timeline *t);
/* Whether all threads of this lane belong to a server's protocol. */
bool timeline_is_watcher(const struct timeline *t, uint32_t lane);
/* A log that grows in folded rounds stays one bar. With `by_writes`, so does one that only gains an empty entry. */
void timeline_join_logs(struct timeline *t, bool by_writes);

#endif
