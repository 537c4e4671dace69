/* SPDX-License-Identifier: MIT
 *
 * fault_list.h - the faults of a run as a list of plain ones, however long, and delta debugging of that list.
 *
 * A schedule has room for 64 faults, and an hour of random ones has thousands. So this comes before shrink.h.
 */
#ifndef FENCEPOST_FUZZ_FAULT_LIST_H
#define FENCEPOST_FUZZ_FAULT_LIST_H

#include "fuzz/schedules/found.h"

struct fault_list {
    struct sim_plan plan; /* of the case, without its seed and its faults */
    struct until end;
    ns first_end;           /* before it was reduced */
    struct tied_lines tied; /* a file without random lines has to do without these */
    const struct compiled *written;
    const struct space *sp;
    LIST(struct listed_fault) all;
    struct fault_plan *faults; /* these two are those of the plan, for the run under way */
    struct trigger_plan *triggers;
    uint64_t events; /* that reducing has played */
    bool (*stops)(void);
    struct run_finding failure;
    struct failure wanted;   /* what a shorter list has to show */
    uint64_t failure_events; /* of the whole run */
    rule_set broken_at_end;  /* of that run */
    bool fails;
    bool is_minimal; /* it no longer fails if any one fault is left out */
    struct arena arena;
};

/* Of a finished run: its worst finding among those that such a search wants. NULL: there is none. */
const struct run_finding *wanted_finding(const struct run *r, const struct space *sp, rule_set wanted);

/* Plays the case, and lists what strikes. c and sp outlive the list, whose arena is to be freed. False: no memory. */
bool fault_list_record(struct fault_list *l, const struct compiled *c, const struct space *sp, rule_set wanted);
/* Leaves out faults and `holding` while the same rule breaks, and ends the run soon after that. False: no memory. */
bool fault_list_reduce(struct fault_list *l, bool (*stops)(void));
/* Plays the list to its end. The caller frees the run before the list changes. NULL: no memory. */
struct run *fault_list_play(struct fault_list *l);
/* A line for each fault, with room for one more. NULL: no memory, or the language cannot say one of them. */
const char **fault_list_lines(struct fault_list *l);

#endif
