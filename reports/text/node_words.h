/* SPDX-License-Identifier: MIT
 *
 * node_words.h - the events of nodes that lead and send messages, in English. Each begins with its actor.
 */
#ifndef FENCEPOST_REPORTS_NODE_WORDS_H
#define FENCEPOST_REPORTS_NODE_WORDS_H

#include "model/plan/plan.h"
#include "reports/text/text.h"

/* `n1 sends "ask" (term 2) to n3`. False, and nothing is added: it is another kind of event. */
bool node_words(struct text *t, const struct model_plan *p, const struct record *r);
/* "term 2, index 7": what a `sends` carries. It is empty for other events. */
struct text message_fields(const struct model_plan *p, const struct record *r);
struct text exact_message_fields(const struct model_plan *p, const struct record *r); /* its times are not rounded */
struct text wall_time(ns reading);                                      /* 12:00:05.003, for a reading >= 0 */
struct text rounded_value(const struct sim_plan *plan, struct value v); /* a time from 1s on has whole milliseconds */
/* The line that a node in C logs, or how it dies. message_fields() gives that too. */
struct text native_words(const struct model_plan *p, const struct record *r);
/* Of a `finds-false` event: its condition, and the values in it, as in `x = 3, my.term = 1`. Empty for other events. */
struct text false_condition(const struct sim_plan *plan, const struct record *r);
struct text false_variables(const struct model_plan *p, const struct record *r);

#endif
