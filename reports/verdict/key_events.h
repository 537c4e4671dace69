/* SPDX-License-Identifier: MIT
 *
 * key_events.h - the evidence for a verdict: a few events of a traced run, in the order of time.
 *
 *     12.008s  db accepts the write of w2 (token 2)
 *     22.005s  db accepts the write of w1 (token 1), which is older
 */
#ifndef FENCEPOST_REPORTS_KEY_EVENTS_H
#define FENCEPOST_REPORTS_KEY_EVENTS_H

#include "reports/text/line.h"

#define KEY_EVENTS_MAX 3

struct key_event {
    ns at;
    struct text words;
};

/* The events that conflict. rule may be RULE_ALWAYS or RULE_ERROR. Returns how many; 0: the run did not break it. */
uint32_t key_events_of(const struct run *r, uint32_t rule, struct key_event out[KEY_EVENTS_MAX]);
/* "fault: w1 pauses for 20s", for the first faults that have an event of their own. A slower step or link has none. */
uint32_t key_events_of_faults(const struct run *r, struct key_event *out, uint32_t room);
/* Adds a line for each, and frees their words. Events of the same time keep their order. */
void key_events_add(struct text *t, struct key_event *all, uint32_t n, int indent);

/* Cuts the times of a sentence to milliseconds, except those that would then look alike. Frees `words`. */
struct text with_rounded_times(struct text words);

/* Whether e begins, ends or shows a fault. `first` begins its trace. */
bool record_is_of_fault(const struct model_plan *p, const struct record *first, const struct record *e);

#endif
