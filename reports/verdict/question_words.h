/* SPDX-License-Identifier: MIT
 *
 * question_words.h - the words of a *question*: something that only the user can decide. Every command shows it alike:
 *
 *     may a transfer stay half done?                                               asks
 *     accounts/bob.balance ends as 100, not 110, although ...                      ending
 *     If it may not, write what must be true. For example:                         no.words
 *       at end: expect accounts/alice.balance + accounts/bob.balance = 200         no.line
 *     If it may, add:                                                              yes.words
 *       ignore rule whole-work                                                     yes.line
 *
 * This file has the two questions about how a run ended. Those about a whole design are in reports/check/.
 */
#ifndef FENCEPOST_REPORTS_QUESTION_WORDS_H
#define FENCEPOST_REPORTS_QUESTION_WORDS_H

#include "reports/text/text.h"
#include "scenarios/src/runner/result.h"

struct question_words {
    struct text asks;   /* in lower case, with its question mark */
    struct text ending; /* how its run ended, without a full stop; empty if it is about no run */
    /* A line that Fencepost cannot derive is a form, with capitals for what the user fills in. */
    struct answer_words {
        struct text words; /* they end with a colon if there is a line */
        struct text line;  /* for the scenario file; empty if no single line gives this answer */
    } no, yes;
};
void question_words_free(struct question_words *q);

/* v is RESULT_HALF_DONE. The judge, the verdict and the ending are all of the case c. */
struct question_words half_done_question(const struct compiled *c, struct result_judge *j,
                                         const struct result_verdict *v);
struct question_words plain_half_done_question(void); /* about no particular run */
/* For an ending that only a fault leads to. */
struct question_words ending_question(const struct compiled *c, struct result_judge *j,
                                      const struct other_ending *ending);
/* How to accept these n endings. `has_more`: there are others, which are not known. */
struct answer_words endings_answer(const struct compiled *c, struct result_judge *j, const struct other_ending *endings,
                                   uint32_t n, bool has_more);
/* Either of those two, for a run whose judgement raises it. question: ASKS_x. */
struct run;
struct question_words run_question(const struct run *r, uint32_t question);
void question_json_begin(struct text *t, struct question_words *q); /* an object, which the caller closes */
/* Both answers as whole lines, each after `indent`, for text_wrap(). */
struct text question_answers(const struct question_words *q, const char *indent);

/* `If it may not, write what must be true`, with this condition as its example, or with a form if that is empty. */
struct answer_words requirement_answer(const char *if_not, struct text condition);
/* `If it may, add:` and `ignore rule NAME`. */
struct answer_words ignore_rule_answer(const char *if_so, const char *rule);
/* `orders/a.number = 1 and orders/b.number = 1` */
struct text ending_text(const struct model_plan *p, const struct other_ending *ending);
/* The condition that x.place no longer has its first value, x.b. Empty if the language cannot say that. */
struct text changed_condition(const struct model_plan *p, struct result_pair x);
/* The condition that a key or cell has this value. Empty for another place, or for a time. */
struct text equality_condition(const struct model_plan *p, struct result_place place, struct value v);

/* --- ending_line.c --- */

static inline bool ending_has_line(const struct other_ending *e) { return e->is.n_listed > 0 && e->is.unusual != 0; }

/* The condition for those of the n endings that have a line. It also allows each with the names of two alike nodes
 * swapped. Empty: there are none, or too many. */
struct text endings_condition(const struct compiled *c, struct result_judge *j, const struct other_ending *endings,
                              uint32_t n);
/* One ending without a guard, as in `db/n = 20 and effect "mail" 2 times`. Empty: no line can list it. */
struct text ending_condition(const struct model_plan *p, const struct other_ending *ending);
/* Whether the two are the same, or become so if the names of alike nodes are swapped. */
bool endings_differ_only_in_names(const struct compiled *c, const struct other_ending *a, const struct other_ending *b);
/* The condition that the place has this value. Empty if the language cannot say that. */
struct text entry_condition(const struct model_plan *p, const struct result_entry *e);

#endif
