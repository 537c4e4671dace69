/* SPDX-License-Identifier: MIT
 *
 * event_words.h - an event as an English sentence: "client-2 writes storage/x = 2 (token 2)".
 *
 * Explanations and pages use these sentences. Traces, exports and JSON use the syntax of `expect` (line.h).
 */
#ifndef FENCEPOST_REPORTS_EVENT_WORDS_H
#define FENCEPOST_REPORTS_EVENT_WORDS_H

#include "reports/text/line.h"

/* Each sentence begins with line_actor() and a space. r points into the trace of the run. */
struct text event_words(const struct run *run, const struct record *r);
/* The template of what follows the actor. NULL: node_words() has it, or it is an aside, which only rules read. */
const char *event_template(uint16_t verb);
/* False for notes, and for routine messages whose result is another event. */
bool event_matters(const struct run *run, const struct record *r);
/* Returns " during its broadcast, which reaches only n2" for the crash or pause event `stop`. It is empty if that
 * event interrupts no broadcast. In the trace, the node sends all its messages and stops, and further faults hit the
 * messages that count as unsent. A reader should see one fault. */
struct text broadcast_words(const struct run *r, const struct record *stop, bool in_past);

uint32_t parts_of_server(const struct model_plan *p, name_id server); /* its tables, stores and locks */
/* Whether two events are the same fault of one server. */
bool is_same_server_event(const struct model_plan *p, const struct record *a, const struct record *b);
/* A fault can name one part of a server. */
#define ONLY_PART " (that affects only {})"

#endif
