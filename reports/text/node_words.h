/* SPDX-License-Identifier: MIT
 *
 * node_words.h - the events of nodes that lead and send messages, in English. Each begins with its actor.
 *
 * These are the events of user-written protocols, such as elections, and of "native" nodes, which are written in C. A
 * `struct record` is one event of the trace. The caller frees each returned text.
 */
#ifndef FENCEPOST_REPORTS_NODE_WORDS_H
#define FENCEPOST_REPORTS_NODE_WORDS_H

#include "model/plan/plan.h"
#include "reports/text/text.h"

/* Adds a sentence such as `n1 sends "ask" (term=2) to n3`. For other kinds of event it adds nothing and returns
 * false. */
bool node_words(struct text *t, const struct model_plan *p, const struct record *r);
/* The payload of a `sends` event, as in "term=2, index=7". For other events it is the same as native_words(). */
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
