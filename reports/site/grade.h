/* SPDX-License-Identifier: MIT
 *
 * grade.h - what somebody made of a lesson: whether the one line was changed, nothing else was, and the case is mended.
 */
#ifndef FENCEPOST_REPORTS_GRADE_H
#define FENCEPOST_REPORTS_GRADE_H

#include "reports/options/front.h"

enum grade {
    GRADE_MENDED,
    GRADE_UNTOUCHED,    /* as it was handed out */
    GRADE_NOT_MENDED,   /* the case still breaks, or does not do what is expected of it */
    GRADE_LESS_GUARDED, /* its own line takes more away than it did */
    GRADE_OTHER_RUN,    /* a case that was to stay as it was runs otherwise */
    GRADE_ELSEWHERE,    /* a line was changed that is not the one to change */
    GRADE_TWICE,        /* of two files nobody knows which one is meant */
    GRADE_WRONG,        /* it has errors, which were told */
    GRADE_MISSING,      /* nothing was handed in */
    GRADES
};
extern const char *const grade_name[GRADES];  /* in JSON: "mended", "not mended" ... */
extern const char *const grade_words[GRADES]; /* for people: "fixed", "not fixed" ... */

struct graded {
    enum grade grade;
    struct text why; /* on one line; empty where there is nothing to say */
    bool hidden;     /* it failed only in a run that the student does not see */
    bool ran;        /* the case to mend came to its end */
    uint64_t digest; /* of that run */
};

/* A lesson as it was handed out, today or earlier. */
struct handout {
    uint32_t lesson; /* index in `lessons` */
    struct scenario *whole;
    struct scenario *stripped; /* by solution_strip() */
};

/* Grades a stripped solution that was made from `given`. The hidden runs are those of today's lesson. g is zero at
 * first, and its text the caller's to free. Complains of errors of the file; the status is not that of the grade: it is
 * good where there is one. */
int grade_lesson(struct graded *g, const struct handout *given, const struct handout *today,
                 const struct loaded *handed_in);

#endif
