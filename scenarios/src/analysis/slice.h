/* SPDX-License-Identifier: MIT
 *
 * slice.h - a backward dynamic slice of a run: the events and steps that a result depends on. `fencepost explain` uses
 * it to pick the few lines of a long trace that matter. This comment is the overview of all slice*.c files.
 *
 * A *record* is an event of the trace, and a *step* is one execution of one instruction (steps.h). Both are numbered
 * from 1, and 0 means none. A *member* is a record or step in the slice. The caller calls slice_begin(), adds what the
 * broken rule looked at, and calls slice_follow(). That follows five kinds of dependence:
 *
 *     data      a step used a variable: the step that assigned it, and an `if` that skipped an assignment
 *     control   the nearest `if`, condition or failure that let a step run, and the grant that it ran under
 *     state     a server answered from its memory: the changes that left it so, and the first that came too late
 *     message   a node acted on a message: the step that sent it. Or on a timeout: the message that did not come
 *     time      a step came long after one that it depends on: the step in between that took the time
 *
 * Nearly all of a run can be reached like this. So each member has a *distance* from the failure, and the nearest are
 * followed first. A usual dependence adds SLICE_HOP, and a close one adds 1 or nothing.
 *
 * Example: a lost update, sliced from its last line.
 *
 *                               distance   found as
 *     w0: write total 5         4          state: the write that w1's read saw
 *     w1: read total as n       2          data: it assigned n
 *     w1: work 2s               2          time: the long step between the read and the write
 *     w2: write total 6         0          added by the caller: the update that is lost
 *     w1: write total n + 1     0          added by the caller: the write that breaks the rule
 *
 * Files:
 *
 *     steps.c           replays the run, to record its steps and their values
 *     slice.c           the worklist, and the links between a step and its records
 *     slice_program.c   data, control and time
 *     slice_state.c     state: grants, keys, rows and the roles of replicas
 *     slice_nodes.c     messages, timeouts, leadership and saved variables
 *     resent.c          the retransmissions that a step waited for
 *     slice_native.c    estimates for nodes in C, whose steps cannot be seen
 *     slice_part.h      the functions by which these files call each other
 *     decisive.c        looks for well-known protocol mistakes in the finished slice, with quorum.c
 *
 * fuzz/explain/explain_links.c then chooses the members that the user sees.
 *
 * What must stay true:
 *
 *  1. A member is either a record or a step, and no record or step is a member twice.
 *  2. No distance exceeds SLICE_FARTHEST. The slice is bounded, so it may lack a true dependence.
 *  3. Adding a member can move the list. So the functions that follow a member take it by value.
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

#define SLICE_SOURCES 3              /* the most writes that one request is traced back to */
#define SLICE_LONG (100 * NS_PER_MS) /* a delay from this length on is worth telling */

struct slice_member {
    uint32_t record, step; /* one of the two is 0 */
    uint32_t until;        /* the trace length when its value was used; a read missed changes up to there */
    uint32_t missed_by;    /* the step that read too early to see this change; 0: none */
    uint32_t crash;        /* the crash record that lost this assignment, or that this `save` survived; or 0 */
    uint16_t stops; /* the client that still waits because of this change, or despite this `heals`; NONE16: none */
    uint8_t why;    /* enum link_why */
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

/* Returns false if memory ran out. After the other functions, check arena->failed. */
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
/* A statement is traced as one record, and then its `sets` records. Given any of them, this returns the first. */
uint32_t slice_statement_of(const struct steps *s, uint32_t record);
/* The `sends` of the message that a `received` takes. */
uint32_t slice_sending_of(const struct steps *s, uint32_t received);
/* Whether a step is a `save` that put this `my.` variable on the disk. */
bool slice_step_saves(const struct steps *s, uint32_t number, uint32_t variable);
bool slice_crash_takes_disk(const struct steps *s, const struct record *crash);
/* Whether a read asks for this column in its WHERE, or its program looks at it afterwards. */
bool slice_column_is_used(const struct steps *s, const struct executed *read, uint32_t column);

#endif
