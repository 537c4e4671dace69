/* SPDX-License-Identifier: MIT
 *
 * slice.h - a backward dynamic slice of a run: the events and steps that a result depends on.
 *
 * The caller names what a broken rule looks at. From there the slice follows five kinds of dependence:
 *
 *     data      a step used a variable: the step that assigned it, and an `if` that skipped an assignment
 *     control   the nearest `if`, condition or failure that let a step run, and the grant that it ran under
 *     state     a server answered from its memory: the changes that left it so, and the first that came too late
 *     message   a node acted on a message: the step that sent it. Or on a timeout: the message that did not come
 *     time      a step came long after one that it depends on: the step in between that took the time
 *
 * For example, `write total n + 1` depends on `read total as n`, and that read on the write that it saw.
 * Nearly all of a run can be reached like this. So each member has a distance, and the nearest are followed first.
 */
#ifndef FENCEPOST_SCENARIOS_SLICE_H
#define FENCEPOST_SCENARIOS_SLICE_H

#include "scenarios/src/analysis/steps.h"

enum link_why {
    LINK_BROKE,    /* the record that broke the rule; of a case that held, the refusal that kept it from breaking */
    LINK_CONFLICT, /* the earlier fact that it conflicts with */
    LINK_CAUSE,    /* a later member depends on it through a message, a variable or a condition */
    LINK_STATE,    /* it left behind what a later member found: the end of an earlier grant, a vote, what was read */
    LINK_ABSENCE   /* a needed fault from which nothing leads here: it worked by what did not happen */
};

#define SLICE_HOP 2u      /* the distance of one dependence */
#define SLICE_FARTHEST 12 /* nothing farther away is a member */

#define SLICE_SOURCES 3              /* statements, of those that one request depends on */
#define SLICE_LONG (100 * NS_PER_MS) /* a delay from this length on is worth telling */

struct slice_member {
    uint32_t record, step; /* one of the two is 0 */
    uint32_t until;        /* how many records there were when its value was acted on */
    uint32_t missed_by;    /* the step that read too early to see this change; 0 */
    uint32_t crash;        /* the record of the crash that lost this assignment, or that this `save` outlasted; 0 */
    uint16_t stops;        /* the client that still waits because of this change; NONE16 */
    uint8_t why;           /* enum link_why */
    uint8_t distance;
    bool followed;
    bool is_evidence; /* an explanation must show it */
    bool is_last;     /* the last step of a thread that should have done something */
};

struct slice {
    const struct run *run;
    const struct steps *s;
    struct arena *arena;
    uint32_t end;        /* how many records there were when the rule broke */
    uint32_t *of_record; /* by number of a record or step: 1 + index of its member */
    uint32_t *of_step;
    LIST(struct slice_member) members;
};

/* False: no memory. Later, the arena says so. */
bool slice_begin(struct slice *k, const struct run *run, const struct steps *s, uint32_t end, struct arena *arena);
/* These add a member, or bring one nearer. The result is valid until the next call. Number 0 adds nothing. */
struct slice_member *slice_add_record(struct slice *k, uint32_t record, enum link_why why, uint32_t distance);
struct slice_member *slice_add_step(struct slice *k, uint32_t step, uint32_t until, uint32_t distance);
/* For something that never happened: what this thread did last, and why it did not come to a wanted instruction. */
void slice_add_thread(struct slice *k, uint16_t client, const uint8_t *wanted);
void slice_follow(struct slice *k);

/* The changes that a server's answer to a read, a conditional write or a claim rests on. Returns how many. 0: it rests
 * on starting values, or this record is no such answer. */
uint32_t slice_writes_seen(const struct slice *k, uint32_t record, uint32_t out[SLICE_SOURCES]);
/* Whether a step that has not ended is held up, and was not just cut off by the end of the first n records. */
static inline bool slice_step_is_held_up(const struct steps *s, const struct executed *step, uint32_t n)
{
    const bool waits_for = step->k->statement != NONE32 && s->p->statements[step->k->statement].waits;
    const bool is_request = step_is(step->k, ON_DATA) || step->k->op == OP_BEGIN;
    return waits_for || !is_request || n == 0 || step_record(s, n)->at - step->began >= SLICE_LONG;
}
/* The record that stands for a statement: the one that its `sets` follow. */
uint32_t slice_statement_of(const struct steps *s, uint32_t record);
/* The `sends` of the message that a `received` takes. */
uint32_t slice_sending_of(const struct steps *s, uint32_t received);
/* Whether a step is a `save` that put this `my.` variable on the disk. */
bool slice_step_saves(const struct steps *s, uint32_t number, uint32_t variable);
bool slice_crash_takes_disk(const struct steps *s, const struct record *crash);
/* Whether a read asks for this column in its WHERE, or its program looks at it afterwards. */
bool slice_column_is_used(const struct steps *s, const struct executed *read, uint32_t column);

#endif
