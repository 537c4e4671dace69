/* SPDX-License-Identifier: MIT
 *
 * events.h - the lines about what happens in a run: faults, `may`, expectations, rules and questions.
 *
 * An event is written `ACTOR VERB [OBJECT]`, as in `w1 writes db`. A *trigger* ties a fault to an event: `before w1
 * writes: crash w1`. A `may` line allows a search to add a fault, and a question is an `ask` line. take_...() consumes
 * tokens at c->t, and reports errors through complain() (compiler/compile.h).
 */
#ifndef FENCEPOST_LANGUAGE_EVENTS_H
#define FENCEPOST_LANGUAGE_EVENTS_H

#include "scenarios/src/language/programs/programs.h"

typedef void (*machine_visit)(struct compile *c, uint16_t machine, void *context);

/* expect.c */
void compile_case_line(struct compile *c);
void compile_expectation(struct compile *c, enum expect_when when, ns time, const struct event *event);
/* Takes `effect "NAME" once` or `... N times`, and returns the count. After `not`, it may be omitted: NONE32. */
struct times take_effects(struct compile *c, name_id *effect, bool negated);
bool pattern_is_next(struct compile *c);
void take_pattern(struct compile *c, struct expectation *e);
void take_no_leader(struct compile *c, struct expectation *e);
struct times take_times(struct compile *c); /* [`at most` | `at least`] `once`, or N `times` */
/* The word `effect` of the next such step in the file, in any case; NULL: there is none. Begin with NULL. */
const struct token *next_effect_step(const struct compile *c, const struct token *after);
void check_effect(struct compile *c, const struct token *at, const char *name, enum diag_level level);

/* event.c */
void take_event(struct compile *c, bool before, struct event *out);
name_id take_actor(struct compile *c, uint32_t *symbol);
/* Takes the name before a verb: an actor, or a main thread such as w1.main, which only some verbs allow. */
name_id take_subject(struct compile *c, uint32_t *symbol);
void check_subject(struct compile *c, const struct token *at, uint32_t symbol, uint32_t verb);
uint32_t take_verb(struct compile *c);
name_id take_object(struct compile *c, uint32_t verb);
bool object_is_next(const struct compile *c, uint32_t verb);
name_id take_row_name(struct compile *c, bool cell); /* TABLE/KEY, or TABLE/KEY.COLUMN */

/* any_row.c */
void widen_triggers(struct compile *c); /* when the plan is complete */

/* fault.c */
bool is_fault_word(const char *text);
void compile_fault(struct compile *c, ns at, const struct event *event); /* one of the two: at >= 0, or an event */
void ids_add_process(struct compile *c, uint32_t first, uint16_t process);
void ids_add_thread(struct compile *c, uint32_t first, uint16_t thread);
void ids_fit(struct compile *c); /* complains if the lists are too long already */
/* Adds the processes of a symbol to a list in c->ids. first_id points to the uint32_t index where that list begins. */
void visit_processes(struct compile *c, uint32_t symbol, void *first_id);
void each_machine(struct compile *c, uint32_t symbol, machine_visit visit, void *context);
struct ids take_machines(struct compile *c);                /* NAME..., as one process for each of their machines */
void take_targets(struct compile *c, struct fault_plan *f); /* the names of what its kind hits, into `a` and `b` */
void take_grace(struct compile *c, struct fault_plan *f);   /* [within D] */
bool begins_with_word(const char *text, const char *word);  /* false if the text is NULL */
bool take_gap(const char **form, const char *gap);    /* if the form of a fault begins with this gap, moves past it */
void take_losing(struct compile *c, uint8_t *losing); /* `losing X`, if nothing is lost so far; enum losing */

/* replica_targets.c. The first two return false if the symbol needs no special treatment for replicas. */
bool visit_replicas(struct compile *c, uint32_t symbol, uint32_t first, bool with_programs);
bool each_replica_machine(struct compile *c, uint32_t symbol, machine_visit visit, void *context);
void check_replica_verb(struct compile *c, const struct token *at, uint32_t symbol, uint32_t verb);

/* ignore.c */
void compile_ignore(struct compile *c);

/* may.c */
void compile_may(struct compile *c);
void compile_at_most(struct compile *c); /* `most N faults` or `most N of NAME... lost`, behind `at` */
void finish_mays(struct compile *c);

/* ask.c */
void compile_ask(struct compile *c);
void note_ask_times(struct compile *c); /* when all lines of the case are known */
void check_ask_times(const struct checks *checks, struct diags *d);

/* rule.c */
void compile_rule(struct compile *c);
bool at_even_during(const struct compile *c);
void refuse_even_during(struct compile *c);                           /* complains if `even during faults` is next */
void read_fault(struct compile *c, ns at, const struct event *event); /* into c->events.fault */
uint16_t take_message_kind(struct compile *c, bool of_nodes);         /* 1 + the kind's name_id; 0: no text is next */
void compile_seed(struct compile *c);
void compile_loss(struct compile *c); /* behind `net` */
void compile_every(struct compile *c);
void finish_random(struct compile *c);
void compile_sometimes(struct compile *c);
void compile_requirement(struct compile *c); /* see line_requires() */
void finish_rules(struct compile *c);

#endif
