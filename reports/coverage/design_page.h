/* SPDX-License-Identifier: MIT
 *
 * design_page.h - what the parts of a coverage page share.
 *
 * The page has no script. Each outcome is a radio button, and a style rule shows the panel of the one that is chosen.
 * A panel follows its line, which is where a phone shows it. A wide screen shows it beside the program.
 *
 * A "panel" has the details of one outcome: a hint, the test line and a picture of the run. design_report.h defines the
 * other terms.
 */
#ifndef FENCEPOST_REPORTS_DESIGN_PAGE_H
#define FENCEPOST_REPORTS_DESIGN_PAGE_H

#include "reports/coverage/design_report.h"

/* Many outcomes share a run, so each is played and written once. */
struct drawn_run {
    const struct design *d;
    struct check_cell faults;
    struct text link, picture, sentence; /* the last two are HTML. Only a run of the fix has a sentence */
};

struct design_page {
    const struct checked *k;
    const struct design_report *report;
    bool table_first;
    const struct text *footer;
    struct text *card_picture; /* gets the first picture in small, for the overview; may be NULL */
    struct text folder, back;  /* the folder of the runs, below --output; the link from there to the page */
    struct table_links links;
    struct arena arena;
    LIST(struct drawn_run) drawn;
    uint32_t n_choices; /* the radio buttons so far, which numbers their ids */
    int status;         /* of writing the runs */
};

/* design_runs.c */
void design_write_cells(struct design_page *p);
/* Writes the step-by-step page of a run, and draws it. The result is valid until the next call.
 * NULL: the faults do not fit the design, or p->status has an error. */
const struct drawn_run *design_draw(struct design_page *p, const struct design *d, const struct check_cell *faults);
/* Draws the cure under faults of the shown design. NULL also if there is no cure, if some fault is not injected, or
 * if the run still does harm. */
const struct drawn_run *design_draw_fixed(struct design_page *p, const struct check_cell *faults);
void design_draw_card(struct design_page *p, const struct design *d, const struct check_cell *faults);
/* The run to show if no outcome does harm. Returns its heading. */
struct text design_example(const struct checked *k, const struct covered_design *c, struct check_cell *faults);

/* design_lines.c: the program with its outcomes and their panels. */
void design_lines_html(struct text *t, struct design_page *p, const struct covered_design *c);

/* design_panel.c. These return the HTML inside a panel. Only a design's first panel shows its run without a click. */
struct text outcome_panel(struct design_page *p, const struct covered_design *c, const struct covered_outcome *one,
                          bool is_first);
struct text line_panel(struct design_page *p, const struct covered_design *c, uint32_t line);
struct text example_panel(struct design_page *p, const struct covered_design *c);

/* design_fix.c */
struct text fix_in_brief(const struct design_report *r); /* as HTML. Empty: the shown design needs none */
struct text fix_in_full(const struct design_report *r);  /* as HTML. Empty: none is known */
void design_safeguards_html(struct text *t, const struct design *d, uint32_t gates);
/* The fix of `check` is a copy of the file with more lines, which the reader never sees. If d is that fix, this
 * changes each "line N" in `words` to the number in the user's file. It takes ownership of `words`. */
struct text with_users_lines(const struct checked *k, const struct design *d, struct text words);

/* design_grid.c */
void design_grid_html(struct text *t, const struct checked *k, const struct covered_design *c, const char *role);

#endif
