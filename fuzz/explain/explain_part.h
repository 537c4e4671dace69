/* SPDX-License-Identifier: MIT
 *
 * explain_part.h - what the parts of explain.c share.
 */
#ifndef FENCEPOST_FUZZ_EXPLAIN_PART_H
#define FENCEPOST_FUZZ_EXPLAIN_PART_H

#include "fuzz/explain/explain.h"

/* An explanation in the making. */
struct explaining {
    struct explanation *x;
    bool no_memory;
    bool patient; /* re-runs are followed to their ends, however long that takes */
};

/* --- explain_replay.c ----------------------------------------------------------------------- */

/* Plays the case with a change beyond the command line's. whole: same_trace is asked too. */
void replay_change(struct explaining *e, const struct change *change, bool whole, struct replayed *out);
/* The same for another case of the file. */
void replay_case(struct explaining *e, uint32_t case_index, const struct change *change, struct replayed *out);
/* Plays it and hands the run out. more: SIM_POINTS, or 0. NULL: it does not compile, or no memory. */
struct run *replay_open(struct explaining *e, const struct change *change, unsigned more);
void replay_read_outcome(struct explanation *x, const struct run *r, struct replayed *out);

/* explain_switch.c: the last moment at which turning a safeguard on still prevents the failure. */
struct switch_point {
    ns at;
    uint32_t receives, line; /* its thread had begun so many `receive` steps */
    uint16_t client; /* the thread that then came to this line of the safeguard; NONE16: no such moment was found */
};
struct switch_point explain_last_switch(struct explaining *e, uint32_t gate, const struct model_plan *cured);

/* One gate, as a change. */
static inline struct change change_gate(uint32_t without, uint32_t put_back)
{
    return (struct change){.without = without, .put_back = put_back};
}
/* The line of one fault as another, or REVISION_NONE, in the explanation's memory. */
struct change change_line(struct explaining *e, uint32_t line, const char *fault);
/* Without the faults of these rows. */
struct change change_without(struct explaining *e, const struct fault_fact *const *rows, uint32_t n);

/* A fault and what it waits for as a line of the language; NULL: no line says that. t NULL: it is dated. */
const char *explain_line(struct explaining *e, const struct fault_plan *f, const struct trigger_plan *t);

/* --- explain_chain.c, explain_cause.c, explain_links.c, explain_divergence.c, explain_rounds.c, explain_gaps.c --- */

struct chain {
    struct explanation *x;
    struct slice slice;
    const struct record *records;
    uint32_t n;
};

uint32_t explain_chain_end(const struct explanation *x); /* how many records there were when the rule broke */
uint32_t explain_last_change(const struct run *run, struct result_place place); /* its record; 0: there is none */
void explain_cures(struct explaining *e);                                       /* after explain_gates() */
/* Finds the decisive step, and adds its evidence to the slice. */
void explain_cause(struct explaining *e, struct chain *k);
/* explain_lost.c: adds the assignments to local variables whose loss in a crash let the rule break. Returns the
 * last decisive step that such a loss led to, if there is one. */
struct decisive explain_lost_locals(struct explaining *e, struct chain *k);
bool explain_is_evidence(const struct explanation *x, uint32_t record, uint32_t step); /* the step, if record is 0 */
void explain_between(struct chain *k);                                                 /* after explain_cause() */
bool explain_requests(struct chain *k);        /* false: the finding is not about a served lock or store */
void explain_choose_links(struct chain *k);    /* turns the slice into the explanation's links */
void explain_divergence(struct explaining *e); /* after that */
/* Tells the round in which a counter first went wrong, in place of later rounds that repeat it. */
void explain_first_rounds(struct explanation *x, const struct run *fault_free);
/* Whether a write or a `require` of the user's is refused with this event, after a fault, and never again. */
bool explain_is_unusual_refusal(const struct explanation *x, uint32_t record);
void explain_note_changes(struct explanation *x); /* fills changes_data */
void explain_close_gaps(struct chain *k);         /* at the very end */
/* Two runs are compiled apart, so a name may have two numbers. */
bool explain_same_name(const struct model_plan *p, name_id a, const struct model_plan *q, name_id b);

/* --- the others --------------------------------------------------------------------------------- */

void explain_faults(struct explaining *e);  /* explain_faults.c: which were needed; the point of no return */
void explain_pairs(struct explaining *e);   /* of those that were not, the pairs of which one was */
void explain_windows(struct explaining *e); /* explain_windows.c: within what they break, and the nearest that passes */
void explain_gates(struct explaining *e);   /* explain_gates.c */
void explain_chain(struct explaining *e);   /* explain_chain.c: after explain_faults() */
/* Whether the case lacks this safeguard, and the explained rule holds with it. */
bool explain_is_cured_by(struct explaining *e, uint32_t gate);
void explain_diagnosis(struct explaining *e); /* classic.c: at the very end */

#endif
