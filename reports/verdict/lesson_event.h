/* SPDX-License-Identifier: MIT
 *
 * lesson_event.h - an event as a sentence for students: "client-2 writes storage/x = 2 (token 2)".
 */
#ifndef FENCEPOST_REPORTS_LESSON_EVENT_H
#define FENCEPOST_REPORTS_LESSON_EVENT_H

#include "reports/text/line.h"

/* False for notes, and for routine messages whose result is another event. */
bool lesson_event_matters(const struct run *run, const struct record *r);
void lesson_event(struct text *t, const struct run *run, const struct record *r);
/* The same, but adds nothing and returns false if the words of the trace read well. */
bool lesson_event_reworded(struct text *t, const struct run *run, const struct record *r);

#endif
