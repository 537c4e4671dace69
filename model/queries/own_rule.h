/* SPDX-License-Identifier: MIT
 *
 * own_rule.h - the rules that a scenario file declares with `rule`. They are numbered from INVARIANTS on.
 *
 * Unlike built-in rules they read the state of the servers, so the runner calls them between two events.
 * They set no timers: a rule can make a run longer, but it changes no event of it.
 */
#ifndef FENCEPOST_MODEL_OWN_RULE_H
#define FENCEPOST_MODEL_OWN_RULE_H

#include "model/queries/query.h"

void own_rules_report_to(struct sim *s, breach_fn report, comes_true_fn comes_true, void *context);
/* Before the first event. Fails the run if an `always` line is false already. */
void own_rules_begin(struct sim *s);
void own_rules_after_event(struct sim *s);
/* Breaks the rules whose time runs out before the next event, and moves the clock there. */
void own_rules_expire(struct sim *s);
bool own_line_holds(struct sim *s, const struct own_line *l); /* its condition is true now. It changes nothing */
bool own_line_is_true(struct sim *s, const struct own_line *l, uint16_t facts_seen); /* an error fails the run */
bool own_rules_wait(struct sim *s);     /* whether the run has to go on until a rule is decided */
bool own_rules_may_wait(struct sim *s); /* false: no rule of this file ever waits or expires */
/* Whether a fault for good that a search has added leaves no worker that reaches its servers. */
bool own_rules_excused(struct sim *s);
void own_rules_end(struct sim *s);
bool own_end_line_holds(struct sim *s, const struct own_line *l); /* as own_line_holds(), with the events so far */
/* The same for a part of its condition, such as one side of an `or`. A longer part counts as false. */
enum { PART_OPS_MAX = 128 };
bool own_end_part_holds(struct sim *s, const struct own_line *l, struct ids part);

/* A search starts this worker later than the file does. Call it before the first event. */
void own_rules_start_late(struct sim *s, uint16_t process, ns at);
ns own_rules_last_start(struct sim *s); /* the latest such start; 0: there is none */
void own_rules_step_failed(struct sim *s, uint16_t client, bool looked_for_work, bool found_no_row);
/* A process_bit() for each worker that has ended, and may have come too early for a late worker with another program:
 * it has looked in vain for a job, a row or a message, or has failed before that worker started. So has one whose
 * `where` found no row before that worker's first change. */
uint64_t own_rules_too_early(struct sim *s);
/* How long this line was false, if it was overdue and no other line was so for longer. Else 0. */
ns own_line_overdue_for(struct sim *s, uint32_t line);
/* As query_broken_with(), for the writes that broke a rule of the file. */
uint64_t own_rules_broken_with(struct sim *s, uint32_t rule);
/* Adds to the n rows of `out` as query_undecided() does, and returns how many there are then. */
uint32_t own_rules_undecided(struct sim *s, struct undecided *out, uint32_t n, uint32_t most);
bool own_fact(struct sim *s, uint32_t fact);                  /* of the line that is being judged */
uint32_t own_fact_count(struct sim *s, const struct fact *f); /* FACT_EFFECTS: how often its side effect has happened */

bool pattern_matches(const struct pattern *p, const struct record *r);

uint32_t own_rules_bytes(const struct model_plan *p); /* of the world */
/* Hooks the rules into the judge of this sim, before invariants_prepare(). */
void own_rules_prepare(struct sim *s);

#endif
