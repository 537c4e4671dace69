/* SPDX-License-Identifier: MIT
 *
 * knowledge.h - what each node of a run knows, and the step at which the run went wrong. It has no layout.
 *
 *     n3   term         | 1 ------------------------------
 *          voted        | n1 ---| lost n1 -----| n2 ------
 *                               crash          the decisive step
 *
 * A node has a row for each `my.` variable that changes. In a run that fails it also has one for each other variable
 * that it keeps from one message to the next, if `explain` tells an assignment to it. Names play no part in the choice.
 * knowledge_variables.c limits the rows of a node, and leaves out a variable that changes very often.
 * A variable whose indexes are all numbers is a log, and has a box for each entry.
 * A machine has a row for a clock only if that clock is wrong at some time.
 *
 * The trace has no variables, so the run is played again (steps.h). A run that cannot be repeated has only clocks.
 *
 * This is the data behind the rows of state in a timeline picture. A "lane" is a node's band in that picture. A
 * "record" is an event of the trace, numbered from 1. The "decisive step" is the event at which `explain` says that the
 * protocol went wrong, and the "slice" is all that the failure depends on (scenarios/src/analysis/slice.h).
 */
#ifndef FENCEPOST_REPORTS_KNOWLEDGE_H
#define FENCEPOST_REPORTS_KNOWLEDGE_H

#include "reports/page/causes.h"

/* One box of a log. */
struct known_entry {
    int64_t index;
    struct value value;
    const char *words; /* the label; it has the index only if that does not follow from the box before */
    uint32_t colour;   /* equal values have the same colour */
    bool decided;      /* some node has decided this value at this index */
    bool replaces;     /* the index had another value just before */
    bool overwrites;   /* the index has had another value that was decided */
};
enum { ENTRY_COLOURS = 6 }; /* the classes h0 to h5 */

/* The value of a variable, or the error of a clock, during one interval. */
struct known {
    ns from, to;
    const char *words, *brief; /* "": no value, or the clock is right */
    const char *lost;          /* the value that a crash lost at `from`, if the failure depends on that; or NULL */
    bool is_deployed;          /* that crash is the end of a deployment */
    const char *replaced;      /* the entries whose indexes now have other values; "" or NULL: none */
    bool decisive;             /* that loss led to the decisive step */
    LIST(struct known_entry) entries; /* of a log, by index */
    const char *note;                 /* who overwrote which decided value; or NULL */
};

struct known_row {
    const char *name;
    LIST(struct known) values; /* in the order of time, without gaps */
    uint16_t lane;
    bool is_clock;
};

struct knowledge {
    struct arena arena;
    LIST(struct known_row) rows;
    uint8_t *part;                   /* [record]: enum record_part; NULL: no failure is explained */
    const struct violation *asked;   /* set by the caller: the violation to explain; NULL: the gravest */
    const struct violation *failure; /* the violation that `explain` describes; or NULL */
    uint32_t decisive;               /* the record that `explain` names; 0: it names none */
    const char *reason;              /* that step in words, which never give away a fix */
    const char *overwrite;           /* a sentence about the first decided entry that is overwritten; or NULL */
    struct causes causes;
    bool made;
};

/* A record's role in a failure: none, in the slice, also shown by `explain`, or evidence for the decisive step. */
enum record_part { PART_NONE, PART_IN_SLICE, PART_TOLD, PART_EVIDENCE };

/* Sets k->arena.failed if memory runs out. Call knowledge_free() in any case. A failing run costs several replays. */
void knowledge_make(struct knowledge *k, const struct timeline *t);
static inline void knowledge_free(struct knowledge *k) { arena_free(&k->arena); }
/* The variable that a `let` sets, as the file writes it: `my.voted`. "": the step is no `let` of the file. */
const char *assigned_name(const struct compiled *c, const struct instr *k, struct arena *arena);

/* A wide and a narrow timeline, of which page.css shows one. A page needs the styles only once. */
void timeline_svg_knowing(struct text *t, const struct run *r, struct knowledge *k, bool with_styles);

/* --- the parts of knowledge_make() ----------------------------------------------------------------------- */

/* Ends the row's last interval and appends `value`, unless the value is unchanged. */
void known_add(struct arena *arena, struct known_row *row, struct known value);
void knowledge_native(struct knowledge *k, const struct timeline *t);
void knowledge_clocks(struct knowledge *k, const struct timeline *t);

/* x: NULL, or the explanation whose steps these are. */
void knowledge_variables(struct knowledge *k, const struct timeline *t, const struct steps *s,
                         const struct explanation *x);

#endif
