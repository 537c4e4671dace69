/* SPDX-License-Identifier: MIT
 *
 * design_report.h - the coverage of one file's designs: as a page, as text, and for lcov.
 *
 *     PAGE.html                the report
 *     PAGE.runs/               the runs that it links to
 *     PAGE.tests/N-NAME.info   the tracefile of what the tests of its Nth design reach; a branch is an outcome
 *     PAGE.lcov/N-NAME.info    the tracefile of what each kind of fault reaches
 *     ... /N-NAME.txt          the words for either, which a tracefile has no place for
 *
 * fuzz/coverage/ computes the coverage, and this folder presents it. reports/check/checked.h defines designs, rows,
 * cells and requirements. The further terms:
 *
 *     outcome   one way in which a line can end, such as "is refused" (fuzz/coverage/outcomes.h)
 *     tests     the design's fault-free run, the runs of its cases, and its `test` lines
 *     probe     a coverage point: a line ran, or its `if` was true or false (fuzz/coverage/line_coverage.h)
 *     grid      the state of each requirement under each kind of fault
 *     cure      the fix that is shown: a better design of the file, or else the fix that `check` found
 *
 * A struct check_cell named `faults` holds the fault lines of one run, for design_replay(). The caller frees each
 * returned text. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#ifndef FENCEPOST_REPORTS_DESIGN_REPORT_H
#define FENCEPOST_REPORTS_DESIGN_REPORT_H

#include "fuzz/coverage/outcome_coverage.h"
#include "fuzz/coverage/requirement_grid.h"
#include "reports/check/checked.h"
#include "reports/text/folder.h"

struct covered_design {
    const struct design *d;
    struct text name;
    struct line_coverage lines;
    struct outcome_coverage outcomes;
    struct requirement_grid grid;
    uint32_t count[REACHES]; /* the number of lines with each enum reach */
    const char *unfinished;  /* why outcomes may be missing; NULL: nothing ended the search early */
};

struct design_report {
    const struct checked *k;
    struct covered_design design[DESIGNS_MAX];
    struct covered_design fix;         /* the fix of `check`; it has a grid, but no line coverage */
    struct design *fixed;              /* fix.d: a shallow copy with its own answer; NULL: unused */
    const struct covered_design *cure; /* of design[k->shown]; NULL: it needs none, or none is known */
};

/* design_report.c. Call checked_work_out() on k first. NULL: no memory. */
struct design_report *design_report_new(const struct checked *k);
/* After checked_find_fix(). A better design of the file is preferred to that fix. False: no memory. */
bool design_report_take_fix(struct design_report *r);
void design_report_free(struct design_report *r);
static inline bool cure_is_partial(const struct design_report *r)
{
    return r->cure != NULL && design_worst(r->cure->d) == CELL_HARM;
}
void design_report_text(struct text *t, const struct design_report *r);
struct text design_lines_summary(const struct covered_design *c); /* the lines that run, and the requirements */
struct text design_exercise(const struct covered_design *c);      /* the lines that are left to test; may be empty */
struct text design_cases_left_out(const struct checked *k);       /* may be empty */
struct text design_cure(const struct design_report *r);           /* may be empty */
struct text design_limits(const struct covered_design *c); /* what "never" and "not reached" mean; may be empty */
/* The run to show for a probe: one without faults, or else with the fewest fault lines, and then of the earliest
 * row. NULL: no run reached the probe. */
const struct reaching_run *probe_run(const struct line_coverage *c, enum probe probe, uint32_t line);
struct text probe_words(const struct covered_design *design, enum probe probe, uint32_t line);
/* Whether the line runs, but no run takes this branch of it. The other branches are outcomes. */
bool branch_is_unreached(const struct line_coverage *c, enum probe probe, uint32_t line);
struct text source_code(const struct checked *k, uint32_t line); /* without its comment */
struct text numbered_line(const struct checked *k, uint32_t line);
static inline const char *row_title(enum row row) { return row == ROW_NONE ? "no fault" : row_words[row].title; }

/* design_outcomes.c */
struct text design_headline(const struct covered_design *c);
struct text outcome_text(const struct covered_design *c, const struct covered_outcome *one);  /* after "line 7" */
struct text outcome_label(const struct covered_design *c, const struct covered_outcome *one); /* the same, shorter */
struct text outcome_hint(const struct covered_design *c, const struct covered_outcome *one);
struct text outcome_harm(const struct covered_design *c, const struct covered_outcome *one); /* after "can"; or empty */
/* " when a worker pauses" */
struct text outcome_cause(const struct covered_design *c, const struct covered_outcome *one);
struct text test_lines(const struct check_cell *faults, const char *indent); /* to paste into the file */
const struct covered_outcome *worst_outcome(const struct covered_design *c); /* NULL: none does harm */
/* What the page shows first: the design's first failure at its line, or else the worst outcome. */
const struct covered_outcome *first_outcome(const struct covered_design *c);
static inline bool outcome_is_of_step(const struct covered_design *c, const struct covered_outcome *one)
{
    return line_set_has(&c->lines.all.at[PROBE_LINE], one->at.line);
}
/* As words to follow "when". Empty: it has no fault. */
struct text fault_kinds_text(const struct design *d, enum row row, const struct check_cell *faults);
/* A line for each fault that tests nothing. With `errors`, a line for each `test` line that cannot be parsed
 * instead. */
struct text idle_faults_text(const struct checked *k, const struct covered_design *c, bool errors);
void design_outcomes_text(struct text *t, const struct checked *k, const struct covered_design *c,
                          struct text unreached);

/* design_page.c. As design_page_write(), but the page begins with the coverage. footer: HTML; NULL: none. */
int design_report_write(const struct design_report *r, const char *name, const struct text *footer);
/* The same for one of many files. back: a link to their overview. Unless card_picture is NULL, it gets a small SVG of
 * the run that the page shows first, without its styles. It stays empty if the page opens without a picture. */
int design_report_write_row(const struct design_report *r, const char *name, const char *back,
                            struct text *card_picture);
struct text design_failure_name(const struct design *d); /* as in the heading of its page; may be empty */

/* design_lcov.c. They add nothing if no tracefile can name the file. */
void design_tracefile(struct text *t, const struct checked *k, const struct line_coverage *c);
void design_tests_tracefile(struct text *t, const struct checked *k, const struct covered_design *c);
void design_harm_tracefile(struct text *t, const struct checked *k, uint32_t i);

#define TRACEFILE_NAME "lines.info"
#define SURVEY_BODY "<body class=\"survey\">" /* identifies our own pages, which may be overwritten */

/* design_page.c. Writes the page `name` and its runs below k->o->output. k needs `lines`. Returns a status. */
int design_page_write(const struct checked *k, const char *name);
void survey_begin_page(struct text *t, const char *title);
void survey_begin_page_with(struct text *t, const char *title, struct text more); /* it frees `more`, for the <head> */
void survey_end_page(struct text *t);

/* design_lcov.c */
void design_lines_info(struct text *t, const struct checked *k); /* a record for each design */
/* Appends `path` as an lcov test name, with '_' for everything but letters and digits. */
void covered_test(struct text *t, const char *path);
/* Whether an SF line can name this file. Standard input has no path, and a newline would begin another record. */
bool tracefile_can_name(const char *path);

#endif
