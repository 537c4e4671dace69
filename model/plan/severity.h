/* SPDX-License-Identifier: MIT
 *
 * severity.h - what counts as harm: the severities that INVARIANT_TABLE gives, and what raises or excuses them.
 *
 * scenarios/src/runner/judgement.h applies the table to a run, and `make reference` writes it into the manual.
 */
#ifndef FENCEPOST_MODEL_SEVERITY_H
#define FENCEPOST_MODEL_SEVERITY_H

#include "model/plan/roster.h"

enum severity {
    SEVERITY_NONE,
    SEVERITY_WARNING,
    SEVERITY_BROKEN_PROMISE,
    SEVERITY_HALF_DONE,
    SEVERITY_NOT_COMPARED, /* harm, unless the result is right, and that could be neither proved nor refuted */
    SEVERITY_HARM,
    SEVERITIES
};
extern const char *const severity_name[SEVERITIES];

/* What can change the severity of a violation. circumstance_table says what each means. */
enum circumstance {
    /* Of the lock that the violation is about. */
    OF_LOCK_WITHOUT_DATA = 1 << 0,
    OF_SEMAPHORE = 1 << 1,
    OF_LEADERSHIP = 1 << 2,
    OF_CHECKED_TOKEN = 1 << 3,
    WITH_SAME_TOKEN = 1 << 4,
    /* Of the case. */
    IN_LESSON = 1 << 5,
    IN_LANGUAGE_2 = 1 << 6,
    REQUIRED_BY_CASE = 1 << 7,
    /* Of the run. These are the excuses. */
    WITH_ONLY_RESULT = 1 << 8,
    WITH_CLOCK_STEP = 1 << 9
};
enum { CIRCUMSTANCES = 10 };

struct circumstance_row {
    const char *name, *meaning;
};
extern const struct circumstance_row circumstance_table[CIRCUMSTANCES]; /* in the order of the bits */

struct severity_row {
    enum severity usual;
    uint32_t raised_by;  /* any of these circumstances makes it harm, */
    uint32_t excused_by; /* unless one of these makes it SEVERITY_BROKEN_PROMISE */
};
extern const struct severity_row severity_table[INVARIANTS];

/* The file's own rules follow the built-in ones, and are always harm. */
enum severity severity_under(uint32_t rule, uint32_t circumstances);
rule_set rules_usually(enum severity severity); /* of the built-in ones, as is the next */
rule_set rules_excused_by(enum circumstance excuse);
uint32_t circumstances_of_lock(const struct roster *p, uint32_t resource); /* it may be NONE16, or no lock */

#endif
