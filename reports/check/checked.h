/* SPDX-License-Identifier: MIT
 *
 * checked.h - the answer of `fencepost check`, and the words that all its formats share.
 */
#ifndef FENCEPOST_REPORTS_CHECKED_H
#define FENCEPOST_REPORTS_CHECKED_H

#include "fuzz/check/check.h"
#include "fuzz/exhaust/explore.h"
#include "reports/cli/front.h"

#define DESIGNS_MAX 12
#define CELL_WORK (EXPLORE_WORK / 8)

struct checked {
    const struct options *o;
    const struct loaded *l;
    uint32_t n;
    struct design design[DESIGNS_MAX];
    struct text name[DESIGNS_MAX]; /* of each column */
    bool predicts_failure[DESIGNS_MAX];
    uint32_t shown; /* the design that the first line and the fix are about */
    bool sought_fix;
    struct found_fix fix;  /* of that one */
    const char *wrote_fix; /* the file of --fix; NULL: none was written */
    const char *stopped;   /* why it ended early; NULL: it did not */
};

extern const struct row_words {
    const char *id, *title; /* "worker-pauses", "a worker pauses" */
    const char *cause;      /* "one pause of a worker" */
} row_words[ROWS];

/* checked.c: the words. The caller frees each text. */
bool checked_has_row(const struct checked *k, enum row row);
struct text length_text(ns length);
struct text cell_text(const struct design *d, enum row row); /* "LOST from 28.1s" */
bool cell_is_partial(const struct check_cell *cell);         /* other lengths than those of its text may do harm too */
const char *cell_why(const struct checked *k, const struct check_cell *cell); /* it is undecided */
/* The row that shows best what is wrong with a design: harm before all else, and then the most ordinary fault. */
enum row design_worst_row(const struct design *d);
/* What the cell's faults lead to, from a run of them. */
struct text cell_story(const struct checked *k, const struct design *d, enum row row);
struct text cell_command(const struct checked *k, const struct design *d, enum row row); /* that shows it */
struct text checked_harms(const struct checked *k); /* what the words of its cells mean */
/* Whether in some design no other worker asks long enough to take over. */
bool checked_lacks_takeover(const struct checked *k);
struct text checked_headline(const struct checked *k);
struct text fix_outcome(const struct checked *k); /* what is left with the fix */
int design_status(const struct checked *k, uint32_t i);
int checked_status(const struct checked *k);

/* advice.c: the fix of one case, for `explain`. */
void checked_advice(struct text *t, const struct loaded *l, const struct options *o, uint32_t case_index);

/* checked_text.c and checked_data.c */
void checked_fix_text(struct text *t, const struct checked *k);
void checked_table_text(struct text *t, const struct checked *k, bool known_only);
void checked_text(struct text *t, const struct checked *k); /* also as Markdown */
void checked_json(struct text *t, const struct checked *k);
void checked_junit(struct text *t, const struct checked *k);

#endif
