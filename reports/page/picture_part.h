/* SPDX-License-Identifier: MIT
 *
 * picture_part.h - the steps that turn a run into the overview picture.
 *
 *     jobs  [w1, token 1 ][w2, token 2        ]
 *     w1    [paused for 1m       ][works on, without the job]
 *     w2                  [works              ]             |
 *                              write, token 2 v             v
 *     db                                      [result = w2  ][= w1]
 *                                    db accepted a stale write from w1
 *
 * Each process has a lane, with one row of bars. A message is an arrow, and any other event is a pin on its lane.
 *
 * If two leaders or two decisions conflict, the picture is *focused* on them and their causes (causes.h). Then a *band*
 * joins the two lanes, and a partition is a *wall* between its sides.
 *
 *  1. picture_content.c chooses the failure, the arrows and the pins.
 *  2. picture_focus.c chooses the bars, and picture_bars.c reduces those of each lane to one row of segments.
 *  3. picture_order.c sorts the lanes, and picture_areas.c finds the walls that fit between them.
 *  4. picture_time.c gives each instant an x, so that the most important labels have room.
 *  5. picture_layout.c gives each lane a y.
 *  6. timeline_svg.c has the shapes drawn, and then the labels, which picture_words.c keeps from overlapping.
 *
 * All positions are integers, so every machine writes the same bytes.
 */
#ifndef FENCEPOST_REPORTS_PICTURE_PART_H
#define FENCEPOST_REPORTS_PICTURE_PART_H

#include "reports/page/knowledge.h"

/* Pixels. LINE is the height of a line of text, and KNOWN that of the row of a variable. */
enum { BAR = 24, LINE = 19, KNOWN = 20, MARGIN = 10, AXIS = 28, STRIPE = 10, ROW_INDENT = 8 };
enum { SMALL_WIDTH = 300, SMALL_HEIGHT = 164 }; /* a small picture is laid out at this size, and then scaled down */
enum { INSTANTS = 512, BOXES = 2048 };
enum { SPAN_REASON = SPANS_DRAWN }; /* a struct reason_bar; the span's `key` is its index */

/* When room is short, labels get it in this order. */
enum priority { ESSENTIAL, IMPORTANT, ORDINARY, OPTIONAL };

/* In the order in which their labels are placed. */
enum pin_kind {
    PIN_FAILURE,
    PIN_PREVENTED, /* in a run without a failure: the refusal, or the like, that the picture is about */
    PIN_EARLIER,   /* the event that the failure conflicts with */
    PIN_REFUSAL,
    PIN_GONE, /* a replica loses a write */
    PIN_TOLD, /* a client was told that this write is stored */
    PIN_FAULT,
    PIN_NOTE
};
struct pin {
    ns at;
    const struct record *record; /* NULL for a loss, and for a failure that no event causes */
    uint16_t lane;
    uint8_t kind;
    const struct loss *loss; /* PIN_TOLD, PIN_GONE */
};

struct arrow {
    const struct flight *flight;
    ns from, to;  /* they are equal for a quick request, which is drawn straight up or down */
    bool is_main; /* it leads to the main pin */
    bool is_earlier, is_refused;
    uint16_t colour_of; /* a lane */
    const char *words;  /* NULL: those of its flight */
};

/* A stretch of a lane in which one bar is on top. */
struct segment {
    ns from, to; /* NS_NEVER: it reaches the right edge */
    const struct span *bar;
    const struct span *also;  /* a covered bar that the label mentions too, such as a second holder; or NULL */
    const struct span *frame; /* the leadership, hold or decision that this lies inside of, or is; or NULL */
    bool mistaken;            /* the node has lost its lock or job, and does not know it */
};

/* Two nodes lead, hold one lock, or wait for each other. */
struct band {
    ns from, to;
    uint16_t lane[2];
    const char *words;
    bool does_harm;
};

/* A partition or a cut. */
struct wall {
    struct span span;
    bool is_drawn; /* between each two neighbouring lanes that it separates */
};

/* A label asks for so many pixels between two instants, which are indexes. A lower rank is served first. */
struct need {
    uint32_t from, to;
    int width, rank;
    bool granted;
};

struct instant {
    ns at;
    int x;
    bool key;          /* of a fault, a refusal or the failure */
    bool has_event;    /* an arrow or a pin is here, which must stand apart from the one before */
    bool after_stripe; /* instants before it are left out */
};

/* What a box is taken by, a bit each. Words never cover words, and the others only if they must. */
enum taker { BY_WORDS = 1, BY_BAR = 2, BY_ARROW = 4, BY_ANY = 7, BY_LANE = 8 };
struct box {
    int left, top, right, bottom;
    unsigned by;
};

struct picture {
    struct text *t;
    struct text words; /* they come last, on top of everything */
    struct timeline line;
    const struct knowledge *knowledge;
    const struct violation *failure; /* the one that is marked; NULL: none, or an `always` line is false */
    LIST(struct pin) pins;
    LIST(struct arrow) arrows;
    LIST(struct segment) segments; /* by lane, and then by time */
    LIST(struct band) bands;
    LIST(struct wall) walls;
    LIST(uint32_t) undrawn; /* the records of the faults that only the footer names */
    LIST(struct need) needs;
    LIST(uint32_t) lanes;                 /* those that are drawn, from top to bottom */
    struct instant instant[INSTANTS + 1]; /* the last is the right edge */
    uint32_t n_instants, n_taken;
    struct box taken[BOXES];
    int *lane_y;   /* the middle of each lane's bars; 0: not drawn */
    int *lane_end; /* below its bars, labels and rows */
    int *row_y;    /* the top of each row of the knowledge; likewise */
    ns until;      /* nothing later is drawn */
    int left, right, top, height;
    int lead_in;    /* the room before the first instant, for the label of the first message */
    int sentence_y; /* the top of the main pin's sentence */
    int bottom;     /* of the lanes */
    int footer_y;
    bool partial;  /* a stretch of time is left out */
    bool is_small; /* for a card: it has no axis and no sentence, and only bars have labels */
};

static inline int least(int a, int b) { return a < b ? a : b; }
static inline int most(int a, int b) { return a > b ? a : b; }
static inline bool picture_lane_is(const struct picture *p, uint32_t lane, enum lane_kind kind)
{
    return lane < p->line.h.n_lanes && p->line.h.lanes[lane].kind == kind;
}
static inline bool picture_hides(const struct picture *p, uint32_t lane)
{
    return lane < p->line.h.n_lanes && p->line.role[lane] == SHOWN_NOT;
}
static inline const struct causes *picture_causes(const struct picture *p) { return &p->knowledge->causes; }
/* NULL: the bar is one of the history. */
static inline const struct reason_bar *picture_reason(const struct picture *p, const struct span *b)
{
    return b->kind == SPAN_REASON ? &picture_causes(p)->bars.row[b->key] : NULL;
}
static inline bool picture_in_conflict(const struct picture *p, uint32_t record)
{
    return p->failure != NULL && record != 0 && (record == p->failure->record || record == p->failure->other);
}
/* The pin that gets the picture's one sentence; or NULL. */
static inline const struct pin *picture_main_pin(const struct picture *p)
{
    return p->pins.n > 0 && p->pins.row[0].kind <= PIN_PREVENTED ? p->pins.row : NULL;
}

/* picture_content.c */
void picture_choose(struct picture *p);
bool picture_tells(const struct picture *p, uint32_t record); /* `explain` tells it, or there is no explanation */
bool picture_has_pin(const struct picture *p, enum pin_kind kind, ns at, uint16_t lane);

/* picture_focus.c */
void picture_choose_bars(struct picture *p);
/* Whether a fault that lasts until `to` is drawn. If not, it is noted for the footer. */
bool picture_draws_fault(struct picture *p, uint32_t record, uint16_t lane, ns to);

/* picture_areas.c */
void picture_find_areas(struct picture *p);
void picture_place_walls(struct picture *p);                                         /* after the lanes are sorted */
uint32_t picture_side(const struct picture *p, const struct wall *w, uint32_t lane); /* from 1; 0: it is on none */
bool picture_has_wall_above(const struct picture *p, const struct wall *w, uint32_t position);
int picture_wall_y(const struct picture *p, uint32_t position);
void picture_area_needs(struct picture *p);
void picture_put_areas(struct picture *p);
void picture_name_areas(struct picture *p);

/* picture_order.c */
void picture_sort_lanes(struct picture *p);
uint32_t picture_position(const struct picture *p, uint32_t lane); /* lanes.n: it is not drawn */

/* picture_arrows.c */
void picture_arrow_needs(struct picture *p);
void picture_put_arrows(struct picture *p);
void picture_name_arrows(struct picture *p, enum priority priority);

/* picture_bars.c */
struct text picture_fault_words(const struct picture *p, const struct span *b, int brevity);
void picture_find_segments(struct picture *p);
void picture_bar_needs(struct picture *p);
void picture_put_bars(struct picture *p);
void picture_name_bars(struct picture *p, enum priority priority);
bool picture_has_bar_at(const struct picture *p, uint32_t lane, int x);

/* picture_pins.c */
void picture_pin_needs(struct picture *p);
void picture_put_pins(struct picture *p);
void picture_name_pins(struct picture *p, enum priority priority);
struct text picture_pin_words(const struct picture *p, const struct pin *pin, bool full);

/* picture_sentence.c. These return their height. With a `top` of 0, they only measure it. */
int picture_put_sentence(struct picture *p, int top);
int picture_put_footer(struct picture *p, int top);

/* picture_time.c */
void picture_lay_time(struct picture *p);
void picture_need(struct picture *p, struct interval when, int width, enum priority priority, int brevity);
bool picture_shows(const struct picture *p, ns from, ns to);
int picture_x(const struct picture *p, ns at);
struct text picture_time_words(const struct picture *p, ns at);
void picture_put_axis(struct picture *p);

/* picture_layout.c */
void picture_lay(struct picture *p, int width); /* ask the arena whether it failed */
const char *picture_lane_name(const struct picture *p, uint32_t lane);
bool picture_is_server(const struct picture *p, uint32_t lane);
bool picture_is_storage(const struct picture *p, uint32_t lane);
const char *picture_hue(const struct picture *p, uint16_t lane);

/* picture_knowledge.c */
void picture_knowledge_needs(struct picture *p);
void picture_put_rows(struct picture *p);
void picture_put_logs(struct picture *p);
int picture_put_legend(struct picture *p, int top); /* as picture_put_footer() */

/* picture_words.c. `kind` is the CSS class of the words. */
/* Adds markup with the next number in the place of each '%'. */
void picture_put(struct text *t, const char *markup, const int *numbers);
ns picture_rounded(ns time);
/* Rounds the times in the words, and cuts long numbers short. It frees the words. */
const char *picture_shortened(struct picture *p, struct text words);
int picture_width(const char *words, const char *kind);
void picture_take(struct picture *p, struct box b);
void picture_text(struct picture *p, int x, int y, const char *kind, const char *words);
/* Writes on the baseline along.bottom, at the first place that none of along.by has taken. False: there is none. */
bool picture_label(struct picture *p, struct box along, const char *kind, const char *words);
/* Writes next to a point. With `must`, it goes farther away if there is no room. */
bool picture_beside(struct picture *p, int x, int y, const char *kind, const char *words, bool must);
/* Breaks words into lines within the box, each as near to x as it can be. Returns their height. With a box whose top
 * is 0, it only measures. */
int picture_paragraph(struct picture *p, struct box within, int x, const char *kind, const char *words);

#endif
