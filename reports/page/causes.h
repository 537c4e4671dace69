/* SPDX-License-Identifier: MIT
 *
 * causes.h - the two events of a run that conflict, and why each happened. It has no layout.
 *
 *     active   [leads                                  ]      an *end*: a node begins to lead, or decides
 *                 | hb     x hb (lost)                        the messages that an end acted on, or missed
 *     standby     [hears nothing for 3s     ][leads    ]      a *reason bar*, and the other end
 *
 * A run that has such a conflict is *focused*: its overview picture draws these causes and the faults, and nothing
 * else. Two leaders, two decisions and a deadlock are such conflicts. In a run that holds, the ends are the first two
 * leaders that overlap, or else the first takeover, from the first fault on. The facts are those of `explain`, so both
 * tell the same story.
 *
 *     causes/ends.c      the ends
 *     causes/messages.c  their messages, and the silence before a timeout
 *     causes/bars.c      what a voter had promised, what a crash prevented, two holders, and a deadlock
 *     causes/caption.c   the sentence that gives the cause
 *
 * Records and steps are numbered from 1, and 0 is none.
 */
#ifndef FENCEPOST_REPORTS_CAUSES_H
#define FENCEPOST_REPORTS_CAUSES_H

#include "reports/page/timeline.h"

enum { WORDINGS = 3 }; /* of one label. A `brevity` of 0 is the longest */

struct cause_message {
    uint32_t flight; /* an index into timeline.all_flights */
    ns taken;        /* when the program took it from its mailbox, or else when it arrived */
    uint16_t serves; /* the lane of the end that it led to; NONE16: none */
};

enum reason_kind {
    REASON_SILENCE,
    REASON_PROMISE, /* the value of a variable */
    REASON_DECISION,
    REASON_HOLD,
    REASON_BLOCKED /* it waits for a lock that `holder` has */
};

/* A bar on a node's lane that the history does not have. */
struct reason_bar {
    ns from, to; /* NS_NEVER: it reaches the right edge */
    const char *words[WORDINGS];
    const char *wants; /* REASON_BLOCKED: the label of an arrow to the holder */
    uint32_t record;   /* at which it begins; 0: none */
    uint16_t lane, holder;
    enum reason_kind kind;
};

/* What a crash erased or prevented, as the label of its bar. */
struct crash_words {
    uint32_t record;
    const char *words[WORDINGS];
};

struct conflict_end {
    uint32_t record;
    uint16_t lane;
    ns leads_until; /* NS_NEVER: it still leads at the failure */
    ns lease_end;   /* 0: it has no lease */
};

struct causes {
    bool is_focused;
    bool has_ends; /* a deadlock has none */
    struct conflict_end end[2];
    ns since; /* the earliest cause */
    ns until; /* of a deadlock: when it is complete. Of a run that holds: when that overlap or takeover ends. Else 0 */
    LIST(struct cause_message) messages;
    bool has_more_messages; /* earlier ones are left out */
    /* These three also serve a run that is not focused. */
    LIST(struct reason_bar) bars;
    LIST(struct crash_words) crashes;
    const char *caption; /* NULL: the violation's own sentence says it best */
};

bool has_two_leaders_in_turn(const struct timeline *t);

struct explanation;
struct knowledge;
struct steps;
/* Fills k->causes. x is the explanation whose steps these are, or NULL for a run that holds. */
void causes_find(struct knowledge *k, const struct timeline *t, const struct steps *s, const struct explanation *x);

#endif
