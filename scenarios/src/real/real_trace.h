/* SPDX-License-Identifier: MIT
 *
 * real_trace.h - a run of real programs as a roster and records, for the judge and the history that models use.
 *
 * A run can have far more locks, jobs and terms than a roster has room for, but no rule compares two of them. So the
 * trace is partitioned by key, as in Jepsen's independent checker. Each *subject* is one named lock, effect, job, term
 * or cluster with records of its own, and the roster has one resource of each kind, which stands for the subject.
 */
#ifndef FENCEPOST_SCENARIOS_REAL_TRACE_H
#define FENCEPOST_SCENARIOS_REAL_TRACE_H

#include "scenarios/src/real/real.h"

struct real_subject {
    uint32_t promise; /* NONE32: its records are the faults */
    const char *key;
    struct record *records;
    uint32_t *events; /* by record: 1 + the index of its event */
    uint32_t n;
};

struct real_trace {
    struct roster roster; /* each node is one process with one thread, and the name of node i is i */
    LIST(struct real_subject) subjects;
    struct arena arena; /* owns all of it; `failed`: memory ran out, and there are no subjects */
};

void real_trace_make(struct real_trace *t, const struct real_plan *plan, const struct real_run *run);

#endif
