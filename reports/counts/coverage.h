/* SPDX-License-Identifier: MIT
 *
 * coverage.h - what a set of scenarios has shown, and what not yet: a page for each kind of coverage.
 *
 * `fencepost coverage` and `fencepost situations` play every case once and count it in a struct covered. Each file
 * that `coverage` writes is a row of coverage_kinds[] in coverage_command.c.
 */
#ifndef FENCEPOST_REPORTS_COVERAGE_H
#define FENCEPOST_REPORTS_COVERAGE_H

#include "fuzz/safeguards/protocol.h"
#include "reports/counts/matrix.h"
#include "reports/counts/tracefile.h"
#include "reports/options/front.h"
#include "reports/survey/survey.h"
#include "reports/text/folder.h"

/* A case that was played. */
struct covered_run {
    uint32_t file; /* index */
    char *name;    /* of the case; owned */
};

struct covered_cases {
    uint32_t cases, failing;
};

struct covered_file {
    char *path;       /* as the command line has it; owned */
    const char *page; /* of `fencepost report`, within its folder; owned by covered.names */
    char *bytes;      /* its text; owned */
    size_t n;
    char *title;        /* owned */
    int32_t decided_by; /* a gate; -1: none */
    struct own_gates own_gates;
    struct covered_cases on[OWN_GATES_MAX], off[OWN_GATES_MAX]; /* the cases with each of these, and without it */
    /* by line, from 1: how often the cases came to it, LINE_IS_NONE where there is nothing to come to; owned */
    uint64_t *times;
    uint32_t lines; /* the last with something */
};
#define LINE_IS_NONE UINT64_MAX

struct covered {
    struct covered_run *run;
    uint32_t n_runs, runs_max;
    struct covered_file *file;
    uint32_t n_files, files_max;
    const char *folder; /* that the pages are written to, as the command line has it */
    const char *pages;  /* link from there to the pages of `fencepost report`; "": the same folder; NULL: none */
    struct see_also link[SEE_ALSO_MAX]; /* for the list of pages */
    uint32_t n_links;
    struct folder_names names;
    bool situations_only; /* the command `situations`: it leaves `protocol` empty, and goes on after a wrong file */
    const struct survey *table; /* it has told of the files that are wrong, so they are left out; or NULL */
    struct protocol protocol;
    struct matrix_cell situation[SITUATION_CELLS];
    struct tracefile code; /* of `--code` */
};

/* Plays and counts all cases of the operands. Returns a status. */
int covered_play(struct covered *c, const struct options *o);
/* Its steps: a file found below `root`, then each of its runs. False: no memory. */
bool covered_add_file(struct covered *c, const char *root, const struct outcome_file *file);
bool covered_add_run(struct covered *c, const struct run *r);
void covered_free(struct covered *c);

/* coverage_own.c: the gates that the files declare. */
void coverage_own_count(struct covered_file *f, const struct run *r);
void coverage_own_text(struct text *t, const struct covered *c);
void coverage_own_html(struct text *t, const struct covered *c);
void coverage_own_json(struct text *t, const struct covered *c);

/* --- kinds of coverage ------------------------------------------------------------------------------------ */

struct coverage_kind {
    const char *name; /* of what is written: "protocol.html" */
    const char *title, *sentence;
    bool (*is_there)(const struct covered *c);             /* NULL: always */
    void (*page)(struct text *t, const struct covered *c); /* NULL: it is in no list of pages, */
    void (*data)(struct text *t, const struct covered *c); /* and this is what is written */
};

/* --- coverage_page.c: for every page --------------------------------------------------------------------- */

/* <head> up to the title, inside <header>; up: the list of pages, relative; NULL: it is that. What follows ends with
 * `</header><main>`. */
void coverage_begin(struct text *t, const char *title, const char *up);
void coverage_end(struct text *t);
const char *coverage_shade(uint32_t cases); /* the class of a cell: none, one, more */
void coverage_links(struct text *t, const struct covered *c, const struct coverage_kind *kind, uint32_t n);

void coverage_examples(struct text *t, const struct covered *c); /* coverage_examples.c */

/* --- protocol coverage ------------------------------------------------------------------------------------ */

/* protocol_text.c */
void protocol_said(struct text *t, const struct protocol_row *row);        /* "refuses: its token is below ..." */
uint32_t protocol_alone_count(const struct protocol *p, uint32_t *out_of); /* conjuncts seen deciding alone, of ... */
void protocol_summary(struct text *t, const struct covered *c);
void protocol_json(struct text *t, const struct covered *c);

void protocol_page(struct text *t, const struct covered *c); /* protocol_page.c */
void protocol_spec(struct text *t, const struct covered *c); /* protocol_info.c: the pseudo-source, a row a line ... */
void protocol_info(struct text *t, const struct covered *c); /* ... and the tracefile about it and the scenarios */

/* --- situation coverage ----------------------------------------------------------------------------------- */

/* situations.c */
struct situation_count {
    uint32_t reachable, reached, never;
};
struct situation_count situation_table_count(const struct covered *c, enum situation_side side); /* SIDES: all */
/* A cell that was reached although situation_never() says that no run can: a bug. NONE32: none. */
uint32_t situation_table_contradiction(const struct covered *c);
struct text situation_words(uint32_t cell); /* "pause, between check and act"; the caller frees it */
void situation_table_text(struct text *t, const struct covered *c);
void situation_table_json(struct text *t, const struct covered *c);

/* situation_page.c */
void situation_summary(struct text *t, const struct covered *c); /* "2 of 267 situations reached, by ..." */
void situation_matrices(struct text *t, const struct covered *c);
void situation_page(struct text *t, const struct covered *c);

#endif
