/* SPDX-License-Identifier: MIT
 *
 * outcome.h - what `fencepost run` says of a case and of a file, in words. description.h has it as data.
 *
 *     ok    advisory  violates no-stale-write, as expected
 *     FAIL  fenced    holds, but 1 expectation failed
 *     ask   transfer  holds, but it leaves work half done
 */
#ifndef FENCEPOST_REPORTS_OUTCOME_H
#define FENCEPOST_REPORTS_OUTCOME_H

#include "reports/text/text.h"
#include "scenarios/src/runner/judgement.h"
#include "scenarios/src/runner/passing.h"
#include "scenarios/src/runner/replay.h"

/* The exit status. When several hold, the largest is returned. */
enum status {
    STATUS_GOOD = 0,   /* as expected; two runs are the same */
    STATUS_FAILED = 1, /* a case is not as it says, two runs differ, a run hit its event limit */
    STATUS_WRONG = 2,  /* the command line or a scenario is wrong */
    STATUS_BROKEN = 3, /* the machine failed: output cannot be written, no memory */
    STATUS_UNDONE = 4  /* a question is open, something was not judged, or a search ended before it could say */
};
static inline int status_of_standing(enum case_standing standing)
{
    static const int status[] = {
        [STANDING_PASSES] = STATUS_GOOD, [STANDING_OPEN] = STATUS_UNDONE, [STANDING_FAILS] = STATUS_FAILED};
    return status[standing];
}

/* A file being reported. */
struct outcome_file {
    const char *path;
    const char *source; /* the text of the file */
    size_t n;
    const struct scenario *scenario;
    int name_width;     /* of the longest case name */
    bool quiet;         /* what is as it should be is not said */
    bool warnings;      /* signs that the case does not name are said too */
    bool does_not_pass; /* the case is as it predicts, but has other harm, an open question or an unjudged line */
    bool verbose;
};

/* The run violates a rule, and its file has no `case` line. Such a file predicts nothing, so the answer only says what
 * broke, and offers `explain`. */
bool outcome_is_plain_failure(const struct outcome_file *f, const struct run *r);
/* One case and its evidence, for text_wrap(). again: the command that shows it again, NULL: none. */
void outcome_case(struct text *t, const struct outcome_file *f, const struct run *r, const char *again);

/* The question that keeps the case from passing, as ASKS_x. NONE32: it has none. */
uint32_t outcome_question(const struct outcome_file *f, const struct run *r);

/* The verdict names the violations that the case predicts, those that fail it, and any harm or split-brain that is
 * worse than what it predicts. */
bool outcome_names(const struct run *r, uint32_t i);
/* How many violations people read before this one: those that are named come first, from the most serious on. */
uint32_t outcome_rank(const struct run *r, uint32_t i);
uint32_t outcome_ranked(const struct run *r, uint32_t rank); /* the violation with this rank */
/* The violation that stands for the case: the first that is named. NONE32: none is. */
uint32_t outcome_headline(const struct run *r);
/* "no-stale-write: w1 wrote ..." and "no-stale-write by w1 at 13s..14s". The caller frees them. */
struct text outcome_violation(const struct run *r, uint32_t i);
struct text outcome_prediction(const struct compiled *c, const struct expected_violation *e);
/* If the command line changed the case, only a failed `always` counts. */
bool outcome_miss_counts(const struct run *r, const struct miss *m);
/* The first `always` line outside a rule that was false; NULL: none was. */
const struct miss *outcome_false_always(const struct run *r);
/* The verdict that people read. A false `always` line violates, although JSON and the `case` line go by rules alone. */
enum verdict outcome_verdict(const struct run *r);
/* What the severity adds to that verdict: "does harm", "no harm seen". Empty: the verdict says it all. */
struct text outcome_judgement(const struct run *r);
struct text outcome_verdict_words(const struct run *r); /* both together: "holds, but does harm" */
/* How a view shows violation i: by its finding, and by what the case predicts. */
enum emphasis { SHOWN_AS_FAILURE, SHOWN_AS_UNEXPECTED, SHOWN_AS_FURTHER, SHOWN_AS_WARNING };
enum emphasis outcome_emphasis(const struct run *r, uint32_t i);
/* "the `always` of line 16: stock/lamp.left was -1 at 4.002s"; empty unless that alone makes the verdict. */
struct text outcome_always(const struct run *r);
/* "as expected", "NOT as expected"; of a case that says `until mended` "to fix", "fixed". */
const char *outcome_as_expected(const struct run *r);
/* What the run found instead of an expectation, as one sentence: `ledger was "from w2"`. */
void outcome_found(struct text *t, const struct run *r, const struct miss *m);
struct text outcome_variable(const struct model_plan *p, const struct visible_plan *v); /* n1.my.term */
void outcome_value(struct text *t, const struct run *r, const struct found *found);     /* "db/x was 3" */
void outcome_breach(struct text *t, const struct run *r, const struct violation *v);    /* of a rule of the file */
/* Why a run came to no end of its own: "the limit ... was reached"; nothing when it did. f may be NULL. */
void outcome_error(struct text *t, const struct outcome_file *f, const struct run *r);
/* The line of the file at which the run failed, with its newline; nothing where no line did it. */
void outcome_error_line(struct text *t, const struct outcome_file *f, const struct run *r, size_t indent);
/* What to suggest instead of a limit that was reached: that many times it, but no more than the language takes; 0: it
 * is the most already. */
uint64_t outcome_raised(const char *word, uint64_t limit, uint64_t times);
/* What the run left undecided, and why: `no-lost-job "mail-7": its service is down`. */
void outcome_open(struct text *t, const struct run *r, const struct undecided *u);
const char *outcome_open_why(const struct undecided *u);
/* Why question i has not one answer: `this question has no answer ...`. */
void outcome_unanswered(struct text *t, const struct run *r, uint32_t i);
/* The sentence that says that a trigger is idle or a question's time never comes, or that `decided-by` does not
 * decide. */
void outcome_idle(struct text *t, const struct idle_line *line);
void outcome_undecided(struct text *t, const struct scenario *s, const struct decision *d);

#endif
