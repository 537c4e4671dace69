/* SPDX-License-Identifier: MIT
 *
 * own_rule.h - the rules that a scenario file declares with `rule`. They are numbered from INVARIANTS on.
 *
 * Unlike built-in rules they read the state of the servers, so the runner calls them between two events.
 * They set no timers: a rule can make a run longer, but it changes no event of it.
 */
#ifndef FENCEPOST_MODEL_OWN_RULE_H
#define FENCEPOST_MODEL_OWN_RULE_H

#include "model/query.h"

/* A line of the printed trace, with or without its details. */
struct pattern {
    ns at;                 /* -1: whenever (a pasted line may begin with its time) */
    name_id actor, object; /* NONE16: any */
    uint16_t verb;
    uint16_t n_fields;
    uint8_t which[RECORD_FIELDS]; /* field index in the verb table */
    uint8_t tag[RECORD_FIELDS];
    int64_t value[RECORD_FIELDS];
};
bool pattern_matches(const struct pattern *p, const struct record *r);

/* A part of a rule's condition that is not a comparison. EX_FACT stands for it. */
struct fact {
    enum { FACT_EVENT, FACT_EFFECTS, FACT_NO_LEADER } kind;
    uint32_t bit;           /* its bit in a set of the facts of its line */
    struct pattern pattern; /* FACT_EVENT, FACT_EFFECTS */
    uint32_t count;         /* FACT_EFFECTS */
    struct ids among;       /* FACT_NO_LEADER: processes */
    const char *text;       /* as the file has it */
};
#define LINE_FACTS_MAX 12

struct own_line {
    enum { OWN_ALWAYS, OWN_AFTER, OWN_EVERY, OWN_END } when;
    uint32_t rule;
    ns within; /* 0: it is judged at once */
    struct pattern after;
    uint32_t expr;
    struct ids facts;      /* rows of plan->facts */
    uint32_t first_window; /* see own_line_windows() */
    uint32_t line;
    name_id about;    /* the first node or service that it names: pictures mark the violation there */
    const char *text; /* the condition, as the file has it */
};

/* How many waits a line can have at once. An older wait has seen all that a newer one has, and waits that have seen the
 * same events are merged. So there is at most one for each number of events, and one that has just begun. */
static inline uint32_t own_line_windows(const struct own_line *l) { return l->when == OWN_AFTER ? l->facts.n + 2 : 1; }

struct breach {
    const struct own_line *line;
    ns since; /* when the wait began that ran out; -1: the line broke without waiting */
};
/* Called at the moment when a rule breaks, so that it can still read the values. */
typedef void (*breach_fn)(void *context, const struct breach *b);

void own_rules_report_to(struct sim *s, breach_fn report, void *context);
/* Before the first event. Fails the run if an `always` line is false already. */
void own_rules_begin(struct sim *s);
void own_rules_after_event(struct sim *s);
/* Breaks the rules whose time runs out before the next event, and moves the clock there. */
void own_rules_expire(struct sim *s);
bool own_rules_wait(struct sim *s); /* whether the run has to go on until a rule is decided */
void own_rules_end(struct sim *s);
/* Adds to the n rows of `out` as query_undecided() does, and returns how many there are then. */
uint32_t own_rules_undecided(struct sim *s, struct undecided *out, uint32_t n, uint32_t most);
bool own_fact(struct sim *s, uint32_t fact); /* of the line that is being judged */

/* For rule.c. */
struct judge;
uint32_t own_rules_bytes(const struct model_plan *p);
bool own_rules_hear(const struct model_plan *p, uint32_t verb);
void own_rules_on_record(struct judge *j, const struct record *r, uint32_t number);
void own_rules_prepare(struct judge *j);
void own_rules_digest(const struct judge *j, ns now, const struct renaming *as, struct hasher *h);

#endif
