/* SPDX-License-Identifier: MIT
 *
 * export.h - a run for other programs to read: what every format needs of a trace. format.h lists the formats.
 *
 * All of it is read from the trace and its history. Everything is an integer, in the order of the records; no format
 * asks the machine, the locale or the time, so one run gives one text.
 *
 * A *lane* is a process, or, behind the last of them, the network: what a picture draws a line for.
 */
#ifndef FENCEPOST_REPORTS_EXPORT_H
#define FENCEPOST_REPORTS_EXPORT_H

#include "reports/export/format.h"
#include "reports/verdict/outcome.h"
#include "scenarios/src/history/history_run.h"

/* A line of an explanation: an event, or a step of a program that makes none. */
struct story_line {
    uint32_t record;   /* 1 + index; 0: it is such a step */
    uint32_t position; /* how many records came before it */
    uint16_t client;   /* of such a step; NONE16: it is a fault */
    ns at;
    const struct text *event, *remark;
};
struct story {
    const struct story_line *line; /* in the order of the run */
    uint32_t n;                    /* 0: nothing is explained */
};

struct exported {
    const struct outcome_file *f;
    const struct run *r;
    const struct sim_plan *sim;
    const struct model_plan *model;
    const struct record *record;
    uint32_t n;     /* records, notes too */
    uint32_t lanes; /* processes, then the network */
    uint16_t *lane; /* by record */
    uint8_t *sends; /* by record: 1: a message that it sent arrived, or was lost */
    struct history h;
    LIST(const struct span *) leases; /* its spans of the kind SPAN_LEASE */
    struct story story;
    bool notes; /* the user asked for notes too */
};

/* Borrows file and run. False: no memory, and there is nothing to close. */
bool export_open(struct exported *x, const struct outcome_file *f, const struct run *r);
void export_close(struct exported *x);

/* The process that made a record; NONE16: none did. */
uint16_t export_process(const struct exported *x, const struct record *r);
const char *export_lane_name(const struct exported *x, uint32_t lane);
static inline uint32_t export_net(const struct exported *x) { return x->lanes - 1; }
bool export_is_note(const struct exported *x, uint32_t record);
/* A record in words, as a new text. */
struct text export_words(const struct exported *x, uint32_t record);
/* Which record sent the message that this one receives or loses; NONE32: none that another process made (an answer
 * `unreachable` comes from nobody). */
uint32_t export_sender(const struct exported *x, uint32_t record);
/* The name of the message that this record receives or loses: "write". */
const char *export_what(const struct exported *x, uint32_t record);
/* What the run is about: the record of the first violation that makes the verdict, else of the first sign; NONE32. */
uint32_t export_centre(const struct exported *x);
bool export_is_broken(const struct exported *x, uint32_t record);
/* The names of what the record broke, " and " between them: "violates no-stale-write". Nothing where it broke none. */
struct text export_marks(const struct exported *x, uint32_t record);

/* The path as a reader elsewhere may see it: an absolute one is cut to its last part. */
const char *export_path(const char *path);

/* --- escapes: each takes over `raw`, a part built for t ------------------------------------------------ */

/* As it is, but for what turns the direction of writing or ends a line unseen: bytes as \xHH. */
void export_plain(struct text *t, struct text *raw);
/* JSON or EDN, whole: the same characters as \uXXXX, and `<`, so that it can stand in a script of a page. */
void export_json_safe(struct text *t, struct text *raw);

#endif
