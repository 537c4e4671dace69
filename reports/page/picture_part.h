/* SPDX-License-Identifier: MIT
 *
 * picture_part.h - the parts of timeline_svg(): what is drawn and where, and room for words.
 *
 * All positions are integers, so every machine writes the same bytes.
 */
#ifndef FENCEPOST_REPORTS_PICTURE_PART_H
#define FENCEPOST_REPORTS_PICTURE_PART_H

#include "reports/page/conflict.h"
#include "reports/page/knowledge.h"

/* Pixels. */
enum { BAR = 20, ROW = 23, MARGIN = 12, AXIS = 30, STRIPE = 12, CAPTION = 18, KNOWN = 18, ROW_INDENT = 8 };
enum { INSTANTS = 320, BOXES = 2048 };
enum { WORDINGS = 3 }; /* of one label, each shorter than the one before */
enum { LEVELS = 4 };   /* of a whole picture, likewise */

/* Something that happens at one instant and gets a few words. */
enum pin_kind { PIN_FAILURE, PIN_EARLIER /* event of the conflict */, PIN_FAULT, PIN_NOTE, PIN_TOLD, PIN_GONE };
struct pin {
    ns at;
    const struct record *record;       /* NULL for a failure */
    const struct violation *violation; /* of a failure; NULL: an `always` is false */
    uint16_t lane;
    uint8_t kind;
    const struct loss *loss; /* PIN_TOLD, PIN_GONE */
};

/* A step of a node that is named below its lane. */
struct caption {
    ns at;
    uint32_t record;
    uint16_t lane;
    uint8_t part; /* enum record_part; the decisive step is one above the highest */
};

/* Words need so many pixels between two times. */
struct need {
    ns from, to;
    int width;
};
struct needs {
    LIST(struct need) all;
};

struct instant {
    ns at;
    int x;
    bool key;          /* of a fault or a failure */
    bool after_stripe; /* instants before it are left out */
};

/* What a box is taken by, a bit each. Words never cover words, and the others only if they must. */
enum taker { BY_WORDS = 1, BY_BAR = 2, BY_ARROW = 4, BY_ANY = 7 };
struct box {
    int left, top, right, bottom;
    unsigned by;
};

struct picture {
    struct text *t;
    struct text words; /* they come last, on top of everything */
    struct timeline line;
    const struct knowledge *knowledge;
    const struct violation *conflict;     /* or NULL */
    LIST(struct caption) captions;        /* in the order of time */
    LIST(struct pin) pins;                /* failures first */
    struct instant instant[INSTANTS + 1]; /* the last is the right edge */
    uint32_t n_instants, n_taken;
    struct box taken[BOXES];
    int *lane_y; /* the network's is last; 0: not drawn */
    int *bar_y;  /* 0: not drawn */
    int *row_y;  /* of the rows of the knowledge; likewise */
    ns until;    /* nothing later is drawn */
    int left, right, height;
    int bottom; /* of the lanes */
    bool partial, waits_at_end;
};

static inline int least(int a, int b) { return a < b ? a : b; }
static inline int most(int a, int b) { return a > b ? a : b; }
static inline bool picture_in_conflict(const struct picture *p, uint32_t record)
{
    return p->conflict != NULL && (record == p->conflict->record || record == p->conflict->other);
}

/* picture_layout.c */
void picture_lay(struct picture *p, int width); /* ask the arena whether it failed */
const char *picture_lane_name(const struct picture *p, uint32_t lane);
bool picture_is_server(const struct picture *p, uint32_t lane);
bool picture_is_storage(const struct picture *p, uint32_t lane);
bool picture_has_captions(const struct picture *p, uint32_t lane);
bool picture_has_arrow(const struct picture *p, const struct flight *f);
bool picture_is_minor(const struct picture *p, const struct flight *f); /* the explanation does not tell of it */
bool picture_fails_at(const struct picture *p, ns at, uint16_t lane);
const char *picture_hue(const struct picture *p, uint16_t lane);
bool picture_has_rounds(const struct picture *p, const struct folded_rounds *s);
bool picture_brings_failure(const struct picture *p, const struct flight *f);
ns picture_lands(const struct picture *p, const struct flight *f);
bool picture_shows(const struct picture *p, ns from, ns to);
int picture_x(const struct picture *p, ns at);
int picture_end(const struct picture *p, const struct span *b, ns to);

/* picture_spread.c: gives each instant an x from 0 on, for the most words that fit the room. Returns the last. */
int picture_spread(struct picture *p, int room);

/* picture_knowledge.c */
const char *picture_shortened(struct picture *p, struct text words);
void picture_find_captions(struct picture *p);
void picture_knowledge_needs(struct picture *p, int level, struct needs *out);
void picture_put_rows(struct picture *p);
void picture_put_logs(struct picture *p);
void picture_put_steps(struct picture *p);
void picture_put_captions(struct picture *p, uint8_t lowest, uint8_t highest); /* those with such a part */
int picture_put_legend(struct picture *p, int y); /* returns the number of its lines; y 0: it only counts them */

/* picture_words.c */
/* Adds markup with the next number in the place of each '%'. */
void picture_put(struct text *t, const char *markup, const int *numbers);
int picture_width(const char *words, const char *kind);
void picture_take(struct picture *p, struct box b);
void picture_text(struct picture *p, int x, int y, const char *kind, const char *words);
/* Writes on the baseline along.bottom, at the first place that none of along.by has taken. False: there is none. */
bool picture_label(struct picture *p, struct box along, const char *kind, const char *words);
/* Writes beside a thing, as near as there is room. With `must`, even if there is none. */
bool picture_beside(struct picture *p, struct box thing, const char *kind, const char *words, bool must);
/* A box at a pin, with a line for each text that is not empty. Without `must`, only if it covers no words. */
void picture_callout(struct picture *p, const struct pin *pin, const char *event, const char *rule, bool must);

#endif
