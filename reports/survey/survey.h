/* SPDX-License-Identifier: MIT
 *
 * survey.h - runs `check` or `coverage` on many files, such as the solutions of a class, and gives one overview.
 *
 * Call survey_add() for each operand, then survey_work_out(), and then survey_text() or survey_html(). With --output,
 * the folder gets:
 *
 *     DIR/index.html           the overview of all files, or the page of the only file
 *     DIR/lines.info           what is known of their lines, as an lcov tracefile
 *     DIR/designs/NAME.html    the page of each of many files
 *     DIR/answers/             for the teacher: the overview with the fixes of the lessons, and the page of each fix
 *     PAGE.runs/               beside each such page: the runs of its cells
 *     PAGE.lines/N-NAME.info   the part of lines.info for its Nth design, because lcov 2.5 would add up the designs
 *
 * A "standing" is a file's verdict in the overview. A "lesson" is an exercise with a case to fix ("mend"), and its
 * "key" is the teacher's answer (reports/site/lesson_key.h). An "outcome" is one way in which a line can end
 * (fuzz/coverage/outcomes.h). reports/check/checked.h defines designs, rows and cells.
 */
#ifndef FENCEPOST_REPORTS_SURVEY_H
#define FENCEPOST_REPORTS_SURVEY_H

#include "reports/check/checked.h"
#include "reports/coverage/design_report.h"
#include "reports/site/grade.h"
#include "reports/text/folder.h"

/* What a cell of the overview says. The first four are the answers of `check`. */
enum survey_standing {
    STANDING_SAFE,
    STANDING_NO_HARM_FOUND,
    STANDING_UNDECIDED,
    STANDING_NOT_SAFE,
    STANDING_NOT_FIXED, /* `check` finds no harm, but the grader fails it */
    STANDING_TWICE,
    STANDING_ERRORS,
    STANDING_NOT_CHECKED,
    STANDING_MISSING,
    STANDINGS
};

struct survey_design {
    struct text name;
    enum survey_standing standing;
    struct text note;        /* a few words: what goes wrong, or what limits the answer */
    struct text tried;       /* the kinds of fault, in a few words */
    struct text headline;    /* of `check` */
    struct text words[ROWS]; /* of each cell; empty: it has no result */
    struct text footnotes;   /* to those words, a line each */
    enum finding_kind kind[ROWS];
    bool is_half_done;
    bool bounded; /* `may` lines limit its faults */
};

struct outcome_counts {
    uint32_t all, tested, untested_harm;
};

/* What the file's own page opens with. It is of one design, which need not be the worst. */
struct survey_opening {
    bool shows_failure;
    struct text failure; /* its name; may be empty */
    struct text picture; /* as HTML; may be empty */
};

struct survey_file {
    char *path;
    const char *page; /* below designs/ */
    char *student;    /* its folder, relative to the common folder of all files; may be "" */
    const char *task; /* the name of its lesson, or else its file name; NULL: it is a folder without files */
    struct text label, title;
    struct text why; /* why it was not checked */
    uint32_t n;      /* designs kept: the worst, and the best if that is better; 0: not checked */
    struct survey_design design[2];
    struct text lines;                              /* the headline of its report; only with --output */
    struct outcome_counts outcomes;                 /* only for `coverage` */
    bool may_have_more_outcomes;                    /* their search ended early, or only sampled */
    struct survey_opening opening;                  /* only for `coverage` */
    struct text harm_step, harm_outcome, harm_note; /* of one outcome that does harm; empty: none does */
    bool missing;
    bool refused; /* it is missing, or has errors */
    bool recurs;  /* other folders have a file of this name */
    bool is_to_mend;
    bool is_lesson; /* one that the grader knows */
    bool is_graded;
    struct graded graded;
    struct text fix; /* the line from a lesson's key. If there is one, the designs are those before and after it */
};

struct survey {
    const struct options *o;
    bool ends_only; /* For `coverage`: check only the first and the last case of each file, or a lesson and its key. */
    /* grade_if_lesson(). It is passed in because this folder must not include reports/cli/. */
    int (*grade)(const char *path, const struct loaded *l, const char **lesson, struct graded *g);
    struct test_points points; /* for JUnit */
    struct survey_file *file;
    uint32_t n, capacity, done;
    ns begun;
    const char *stopped;
    struct folder_names names;
    struct text info;
};

/* survey.c. These return a status. */
int survey_add(struct survey *s, const char *operand); /* a file, or a folder of them */
/* Checks all files. With --output it writes their pages and the tracefile. JSON goes out file by file. */
int survey_work_out(struct survey *s);
int survey_add_fixes(struct survey *s); /* then checks each lesson with its fix, which takes longer */
/* Whether the file was found to be missing or to have errors. s may be NULL. */
bool survey_has_refused(const struct survey *s, const char *path);
void survey_free(struct survey *s);

/* survey_text.c */
void survey_text(struct text *t, const struct survey *s); /* also as Markdown */

/* survey_page.c */
void survey_html(struct text *t, const struct survey *s); /* the caller must add survey_end_page() */
int survey_write_answers(const struct survey *s);         /* if some lesson has a key. Returns a status */

#endif
