/* SPDX-License-Identifier: MIT
 *
 * survey_part.h - what the overview of many files has in common as text and as a page.
 *
 * The overview of a class has a row for each student and a column for each lesson. Other files get a row each, with a
 * column before their fix and one after it.
 *
 * "Class" means a class of students. survey.h defines the other terms.
 */
#ifndef FENCEPOST_REPORTS_SURVEY_PART_H
#define FENCEPOST_REPORTS_SURVEY_PART_H

#include "reports/survey/survey.h"

#define OVERVIEW_COLUMNS_MAX 40
#define TESTED "outcomes tested"

struct overview_cell {
    const struct survey_file *file;     /* NULL: nothing was handed in */
    const struct survey_design *design; /* NULL: it was not checked */
    enum survey_standing standing;
    const struct survey_file *again; /* a second file of the student for this lesson; else NULL */
    row_set untried;                 /* a bit for each kind of fault that it leaves out, and that breaks a classmate */
};

struct overview_row {
    const struct survey_file *file; /* it names the row */
    uint32_t n;                     /* the number of cells; 1 for a file without a fix */
    struct overview_cell cell[OVERVIEW_COLUMNS_MAX];
};

struct overview_table {
    bool counts_outcomes;
    bool is_class;
    uint32_t n_columns;
    const struct survey_file *task[OVERVIEW_COLUMNS_MAX]; /* of a class: a file of each column */
    struct overview_row *row;
    uint32_t n_rows, capacity;
};

/* Either table may have no rows. */
struct overview {
    struct overview_table students, files;
};

extern const struct standing_look {
    const char *words, *counted; /* the words in a cell, and after a count (NULL: the same) */
    const char *meaning;         /* for the legend; NULL: it needs no entry */
    enum finding_kind drawn_as;  /* for `cell_looks` */
} standing_looks[STANDINGS];

/* survey_design.c. Adds the worst design of k to f, and the best if that is better. */
void survey_keep_designs(struct survey_file *f, struct checked *k);
void survey_design_free(struct survey_design *d);

/* survey_overview.c. The caller frees each text. */
bool overview_make(struct overview *v, const struct survey *s); /* false: no memory. To be freed in any case */
void overview_free(struct overview *v);
struct overview_cell overview_cell_of(const struct overview *v, const struct survey_file *f); /* before its fix */
struct text overview_summary(const struct overview_table *table);
struct text overview_head(const struct overview_table *table, uint32_t column);
struct text overview_words(const struct overview_cell *cell);
struct text overview_tested(const struct overview_row *row, bool is_class); /* of a file, or of all of a student's */
struct text overview_note(const struct overview_cell *cell);
struct text overview_coverage_note(const struct overview_cell *cell); /* replaces the note for `coverage` */
bool overview_shows_harm(const struct overview_cell *cell);           /* whether it shows the file's harm_outcome */
struct outcome_counts overview_totals(const struct survey *s);
struct text overview_remarks(const struct overview_table *table); /* of a class: a line for each irregular file */
struct text overview_legend(const struct overview *v, const struct survey *s); /* a line for each word that it uses */

/* Whether the file has a unique title. Solutions to one task share a title, so they are listed by file name. */
bool survey_is_known_by_title(const struct survey *s, const struct survey_file *f);

/* survey_bar.c: the tested and untested outcomes, as HTML. */
struct text outcome_bar(struct outcome_counts n, struct text caption); /* it frees the caption, which is HTML */
struct text outcome_bar_legend(struct outcome_counts n);

/* survey_gallery.c: a card for each file or failure, as HTML. Its links are for index.html. */
void survey_gallery(struct text *t, const struct survey *s, const struct overview *v);

/* The details of a file. */
struct text survey_file_facts(const struct survey_file *f);                                  /* a line each */
struct text survey_design_title(const struct survey_file *f, const struct survey_design *d); /* may be empty */

#endif
