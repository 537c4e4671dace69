/* SPDX-License-Identifier: MIT
 *
 * verdict.h - combines the cells and requirements of a design into one verdict, for text, JSON and exit status.
 *
 * The worst result wins. From best to worst, the results of a cell (base/cell.h) give these verdicts:
 *
 *     absent, not tried       none: the row has no faults
 *     no harm seen            NO HARM FOUND if the search was reduced. For the samples and the file's own faults, none
 *     safe, two holders       SAFE, or NO HARM FOUND after an approximation. Two holders that hurt no data are no harm
 *     half done               UNDECIDED, because that is a question, as most doubts are (doubts.h)
 *     undecided               UNDECIDED, as also with a gap (prove/witness.h) or an untested requirement
 *     harm                    NOT SAFE
 *
 * The rows come in this order: no fault, each single fault, the file's own faults, samples with several faults, and
 * measurements, which do not count. With --strict, two holders fail too.
 */
#ifndef FENCEPOST_FUZZ_CHECK_ANSWER_VERDICT_H
#define FENCEPOST_FUZZ_CHECK_ANSWER_VERDICT_H

#include "fuzz/check/base/design.h"
#include "fuzz/explain/classic.h"

/* The failures of a design, with one example for each name. The first is the one to show: see failures.c. */
#define NAMED_FAILURES_MAX 6
struct named_failures {
    uint32_t n;
    struct named_failure {
        struct diagnosis is;
        enum row row;
        struct check_cell cell;           /* it may do no harm, if the design has harm elsewhere */
        const struct requirement *broken; /* NULL: it is the example of a cell */
    } row[NAMED_FAILURES_MAX];
};

static inline const struct named_failure *design_first_failure(const struct design *d)
{
    return d->failures != NULL && d->failures->n > 0 ? d->failures->row : NULL;
}

row_set reduced_rows(const struct design *d);  /* a bit for each cell_is_reduced() */
row_set unproved_rows(const struct design *d); /* a bit for each cell_lacks_proof() */
bool design_has_error(const struct design *d); /* as `run` would show it without any fault */
/* The worst of its cells and its requirements. With a gap it is undecided at best. CELL_SAFE only says that
 * nothing is worse: the verdict also asks unproved_rows() and design_doubts(). */
enum finding_kind design_worst(const struct design *d);
enum finding_kind design_worst_single(const struct design *d); /* leaves out the rows with several faults */
enum row design_worst_row(const struct design *d);
bool cell_fails(enum strictness strict, const struct check_cell *cell); /* it has harm, or what --strict counts so */

/* These doubts are no questions. An approximation gives NO HARM FOUND. The others are limits of the search, which no
 * line of the file lifts, and give UNDECIDED. */
#define DOUBTS_OF_APPROXIMATIONS (DOUBT_BIT(DOUBT_POLLS) | DOUBT_BIT(DOUBT_ROUNDS))
#define DOUBTS_OF_LIMITS (DOUBT_BIT(DOUBT_STARTS) | DOUBT_BIT(DOUBT_OLD_TERM))
enum { QUESTION_HALF_DONE = DOUBTS };
/* A DOUBT_BIT() for each kind of question that is open. A design with harm has none. */
uint32_t design_questions(const struct design *d);
/* Whether something was not judged, or a search did not finish. */
bool design_is_unfinished(const struct design *d);

struct design_verdict {
    enum design_verdict_kind {
        DESIGN_SAFE,
        DESIGN_NO_HARM_FOUND, /* all searches have finished, but some were reduced or approximate */
        DESIGN_UNDECIDED,
        DESIGN_NOT_SAFE,
        DESIGN_ERROR
    } kind;
    /* The example that the first line of the answer is about. */
    enum row row;
    struct check_cell cell;
    bool fails;
    const struct requirement *broken; /* the requirement whose example it is, or NULL */
};
struct design_verdict design_verdict(const struct design *d, enum strictness strict);
/* The same for the plainest run that leaves work half done. The design must have that question. */
struct design_verdict design_half_done(const struct design *d);

enum severity design_severity(const struct design *d); /* the worst of its cells */

#endif
