/* SPDX-License-Identifier: MIT
 *
 * steps.h - the execution history of a run: every instruction that a thread executed, and the events that it made.
 *
 * The trace has no event for `let` or `if`, and does not say what a variable held. So the run is played once more, and
 * each thread is looked at after each event. The run itself does not change.
 */
#ifndef FENCEPOST_SCENARIOS_STEPS_H
#define FENCEPOST_SCENARIOS_STEPS_H

#include "model/program/access.h"
#include "model/program/graph.h"
#include "scenarios/src/runner/run.h"
#include "sim/base/arena.h"

/* One execution of one instruction. Steps and records are numbered from 1, and 0 is none. */
struct executed {
    const struct instr *k;
    const struct instr *next; /* where the thread went on; NULL: nowhere, or not yet */
    ns began, ended;
    uint32_t before;            /* the thread's previous step since it started */
    uint32_t caller;            /* inside a custom lock: the `acquire` or `release` that runs it */
    uint32_t first, end;        /* how many records there were when it began and ended; end NONE32: it never ended */
    uint32_t acted;             /* how many steps had begun when it read its variables; 0: it never did */
    uint32_t values;            /* index into steps.values of what it assigned */
    struct ids compared;        /* in steps.values too: both sides of each comparison of times in its condition */
    uint32_t held_before, held; /* of an `acquire` or `release`: how often the node held that lock before and after */
    uint16_t client;
    bool failed;
};

struct steps {
    const struct model_plan *p;
    const struct record *record;
    uint32_t n_records;
    uint32_t *step_of;  /* by index of a record: the step that made it, or whose request a server made it for */
    uint64_t sometimes; /* sometimes_reached() */
    LIST(struct executed) list;
    LIST(struct value) values;
};

/* Plays the run again with these options. The arena owns the result. False: no memory. */
bool steps_record(struct steps *out, struct run *r, const struct run_options *options, struct arena *arena);

static inline const struct executed *step_at(const struct steps *s, uint32_t step) { return &s->list.row[step - 1]; }
static inline const struct record *step_record(const struct steps *s, uint32_t record)
{
    return &s->record[record - 1];
}
/* An inner `acquire` or `release` of a re-entrant lock. It only changes a count, and most locks make no event of it. */
static inline bool step_is_reentrant(const struct executed *step)
{
    return step->held_before > 0 && step->held > 0 && step->held != step->held_before;
}
static inline bool record_is_fault(const struct record *r) { return r->verb < V_RECEIVES; }
static inline bool moves_clock(uint16_t verb)
{
    return verb == V_JUMPS || verb == V_DRIFTS || verb == V_SLEWS || verb == V_SUSPENDS;
}
static inline bool record_is_note(const struct model_plan *p, const struct record *r)
{
    return p->sim->verbs[r->verb].flags & VERB_NOTE;
}
/* The client that made this record. NONE16: a server did. */
uint16_t record_thread(const struct model_plan *p, const struct record *r);
/* The same, or else the client at whose request the server made it. */
uint16_t record_client(const struct model_plan *p, const struct record *r);

/* What a step put into the i-th of the variables of step_sets(). The indexes of an indexed variable follow its
 * values, in the same order. False: it assigned nothing. */
bool step_value(const struct steps *s, const struct executed *step, uint32_t i, struct value *out);
/* The steps of the handler that a failed step went to. Begin with `after` = `failed`. 0: there are no more. */
uint32_t handler_step_after(const struct steps *s, uint32_t failed, uint32_t after);

#endif
