/* SPDX-License-Identifier: MIT
 *
 * key_events.h - the evidence for a verdict: a few events of a traced run, in the order of time.
 *
 *     12.008s  db accepts the write of w2 (token 2)
 *     22.005s  db accepts the write of w1 (token 1), which is older
 *
 * Callers collect events from the functions below in one array, and print it with key_events_add(). A "stall" is an
 * interval without progress (scenarios/src/analysis/stall.h).
 */
#ifndef FENCEPOST_REPORTS_KEY_EVENTS_H
#define FENCEPOST_REPORTS_KEY_EVENTS_H

#include "reports/text/line.h"
#include "scenarios/src/analysis/stall.h"

#define STALL_EVENTS_MAX 6
#define LOST_WRITES_MAX 2
/* The 4 are a repeated request, an earlier violation, and the two events that conflict. */
#define KEY_EVENTS_MAX (STALL_EVENTS_MAX + LOST_WRITES_MAX + 4)

struct key_event {
    ns at;
    struct text words;
    bool follows_faults; /* sorts after the faults that have the same time */
    uint32_t line;       /* the source line, if the event is a fault */
};

/* The events that conflict. rule may be RULE_ALWAYS or RULE_ERROR. Returns how many; 0: the run did not break it. */
uint32_t key_events_of(const struct run *r, uint32_t rule, struct key_event out[KEY_EVENTS_MAX]);
/* "fault: w1 pauses for 20s", for the first faults that have an event of their own. A slower step or link has none. */
uint32_t key_events_of_faults(const struct run *r, struct key_event *out, uint32_t room);
/* The last request that took effect twice on the key or lock of this violation. Without one, the words are empty. */
struct key_event key_event_of_repeat(const struct run *r, const struct violation *v);
/* Summarises the requests during a stall, with one event for each group of similar requests. If there are too many
 * groups, the unsuccessful requests are preferred. Returns the number of events. */
uint32_t key_events_of_stall(const struct run *r, struct stall stall, struct key_event out[STALL_EVENTS_MAX]);
void key_events_sort(struct key_event *all, uint32_t n); /* events of the same time keep their order */
/* Sorts them, adds a line for each, and frees their words. */
void key_events_add(struct text *t, struct key_event *all, uint32_t n, int indent);

/* Cuts the times of a sentence to milliseconds, except those that would then look alike. Frees `words`. */
struct text with_rounded_times(struct text words);

/* Whether e begins, ends or shows a fault. `first` begins its trace. */
bool record_is_of_fault(const struct model_plan *p, const struct record *first, const struct record *e);

#endif
