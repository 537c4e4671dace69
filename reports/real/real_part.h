/* SPDX-License-Identifier: MIT
 *
 * real_part.h - what the commands for real programs share: an open file, words for its runs, and their story.
 *
 * With --real, Fencepost runs unmodified programs, and judges their messages and the lines that they print. fuzz/real/
 * plays and searches, and this folder prints. The terms:
 *
 *     trial        one run, with its plan (the parsed file), its events and its verdict
 *     pool         plays the trials of one file (fuzz/real/pool.h)
 *     schedule     the fault lines of a trial, as text; NULL: those of the file; "": none
 *     promise      a rule of the file. A violation's `invariant` is the index of a promise
 *     judged line  a printed line that the file gives a meaning, as in `line "paid" means effect`
 *     trouble      why a run is undecided or an error
 *     lack         something that a program used and the simulation does not provide
 *     story        the events of a run that are chosen for a reader
 *
 * Events are numbered from 1. A violation's `record` and `other` are the numbers of the violating event and of an
 * earlier event that it conflicts with, or 0. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#ifndef FENCEPOST_REPORTS_REAL_PART_H
#define FENCEPOST_REPORTS_REAL_PART_H

#include "fuzz/real/draft.h"
#include "reports/export/export_run.h"
#include "reports/real/real_commands.h"
#include "reports/text/folder.h"
#include "reports/text/json.h"

/* The current file of the command line. The fields from `out` on collect the output of all files. */
struct real_file {
    size_t columns; /* for text_wrap() */
    const struct options *o;
    const char *path;
    struct loaded loaded; /* only its text */
    struct real_plan *plan;
    struct text only; /* the lines of --only */
    struct pool pool;
    ns began;

    struct text out;
    struct test_points points;
    struct folder_names pages;
    struct text index; /* rows of index.html */
};

/* The commands. They add to f->out, and return an exit status. */
int real_command_run(struct real_file *f);
int real_command_trace(struct real_file *f);
int real_command_explain(struct real_file *f);
int real_command_report(struct real_file *f);
int real_command_check(struct real_file *f);
int real_command_fuzz(struct real_file *f);

/* real_front.c */
struct trial *real_play(struct real_file *f); /* with the file's faults, or those of --only */
int real_status(const struct trial *t);
/* `fencepost VERB --real FILE --only ...` */
struct text real_again(const struct real_file *f, const char *verb, const struct trial *t);

/* real_words.c */
/* Rounds for display. Threads wake a nanosecond late, or microseconds early if their clock is ahead. */
static inline ns in_milliseconds(ns at) { return (at + NS_PER_MS / 10) / NS_PER_MS * NS_PER_MS; }
extern const char *const real_event_name[REAL_WRITES + 1];
const char *real_harm_words(enum real_harm harm); /* "lose an update" */
/* `w1 sends db: SET balance 10`, cut to about so many bytes. It is not escaped. */
struct text real_event_words(const struct trial *t, const struct real_event *e, size_t most);
/* The same, but with the whole requests that the event completes. A prepared statement is sent as its values alone. */
struct text real_step_words(const struct trial *t, const struct real_event *e, size_t most);
/* Whether the line contains one of the alternatives in "this|that", ignoring case. Each must be under 40 bytes. */
bool real_shows(const char *line, const char *signs);
struct text real_cut(const char *text, size_t most);
struct text real_violation_text(const struct trial *t, uint32_t promise); /* t must violate it; not escaped */
/* `w1 sent "BZPOPMIN" every 5s ...`, for an activity that has stopped. `last` is its last event, or 0. */
struct text real_stopped_words(const struct trial *t, const struct real_activity *a, uint32_t last);
struct text real_unprinted_words(const struct trial *t, const char *text); /* why no line counted for this text */
void real_add_claim_notes(struct text *out, const struct trial *t); /* on the verdict's guessed claim, or its zombie */
struct text real_unreported_words(const struct trial *t); /* the verdict's write without a line; not escaped */
struct text real_outcome(const struct trial *t);          /* one line, not escaped */
/* For the first line of an answer: a sentence that points to the notes of real_add_failed_nodes(), or "". */
const char *real_doubt_words(const struct pool *pool, const struct trial *fault_free);
struct text real_lacks_text(const struct real_plan *plan, const struct real_lacks *lacks); /* not escaped */
/* These add whole lines for a terminal. */
void real_add_lacks(struct text *out, const struct real_plan *plan, const struct real_lacks *lacks);
void real_add_problem(struct text *out, const struct real_file *f, const struct trial *t, const struct real_problem *p);
void real_add_verdict(struct text *out, const struct real_file *f, const struct trial *t);
void real_add_failed_nodes(struct text *out, const struct pool *pool, const struct trial *t);
void real_add_forced_exit(struct text *out, const struct real_plan *plan, uint32_t node);
void real_add_difference(struct text *out, const struct trial *a, const struct trial *b);
void real_add_repetition(struct text *out, const struct repetition *r);
void real_add_faults(struct text *out, const struct trial *t, const char *indent);
/* For these two, t may be NULL. */
void real_json_violations(struct text *out, const struct trial *t);
void real_json_faults(struct text *out, const struct trial *t);

/* real_marks.c */
struct story_mark {
    const struct real_event *event; /* NULL: there is none */
    const char *remark;
};
struct story_mark story_find_mark(const struct trial *t);
const char *real_error_of(const struct trial *t, const struct real_event *exit); /* a line that it printed, or "" */

/* real_story.c. A row is an event, or a request with its answer. It stands for `count` repetitions. `distance` ranks
 * the rows when some must be left out. */
struct story_row {
    const struct real_event *event;
    const char *answer; /* or NULL */
    const char *remark; /* why it matters for the harm, or NULL */
    ns at, last;        /* when it happened, and when it was last repeated. A request happens when it is executed */
    uint32_t place;     /* the sort key: an event's number */
    uint64_t shape;     /* see request_shape() */
    uint32_t count;
    bool has_variants; /* some of its repetitions have other literals or numbers */
    bool is_evidence;  /* it is the earlier event of the violation */
    bool is_needed;    /* it is kept, and shown whole, however long the story gets */
    uint32_t distance;
    bool follows_gap; /* rows before it were left out */
};
struct story {
    LIST(struct story_row) rows;
    struct arena arena;
};
/* Keeps the needed rows, and fills up to so many with those nearest to the faults, the judged lines and the harm. */
void story_make(struct story *s, const struct trial *t, uint32_t most);
/* Libraries create their own schemas, with long statements that say nothing about the harm. One that fails is shown. */
static inline bool story_is_migration(const struct story_row *row)
{
    return row->answer != NULL && row->event->exchange->changes_schema && row->remark == NULL &&
           !request_contains(row->answer, "ERROR ");
}
bool story_breaks_rule(const struct trial *t, const struct real_event *e);

/* real_story_words.c. Texts are cut to about `most` bytes. With has_room, a row with a remark is not, and
 * neither is a needed statement. */
struct text story_words(const struct trial *t, const struct story_row *row, size_t most, bool has_room);

/* real_page.c */
int real_write_page(struct real_file *f, const struct trial *t, const char *name);
void real_page_begin(struct text *out, const char *title);

#endif
