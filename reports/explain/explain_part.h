/* SPDX-License-Identifier: MIT
 *
 * explain_part.h - what the parts of an explanation's words share.
 */
#ifndef FENCEPOST_REPORTS_EXPLAIN_PART_H
#define FENCEPOST_REPORTS_EXPLAIN_PART_H

#include "reports/explain/explain.h"
#include "reports/verdict/reason.h"

/* A new line, to be filled. It moves when the next is added. Without memory it swallows its words. */
struct told *telling_add(struct telling *k, enum told_part part, enum told_kind kind);
/* The same for what a re-run shows: with its command. */
struct told *telling_add_replay(struct telling *k, enum told_part part, enum told_kind kind, const struct replayed *r,
                                uint32_t case_index);
/* The words of a new sentence. r is the re-run of this case that shows it, or NULL. */
struct text *telling_sentence(struct telling *k, enum told_part part, const struct replayed *r);
struct text *telling_detail(struct telling *k, enum told_part part, const struct replayed *r, bool is_detail);

/* "the run holds", "w1 violates no-stale-write at 13.005s" */
struct text told_outcome(const struct explanation *x, const struct replayed *r);
/* "the pause of w1", "the delay of w1 -> ledger" */
struct text told_fault(const struct explanation *x, const struct fault_fact *row);
static inline bool is_timing(const struct explanation *x, const struct fault_fact *row)
{
    return kind_has(x->c->sim.faults[row->fault].kind, KIND_TIMING);
}
struct text told_line(const struct telling *k, uint32_t line); /* "line 7", or "the fault of --only" */
struct text told_event(const struct telling *k, const struct record *r);

/* explain_story.c. The reason has a sentence only if the case holds. */
void tell_story(struct telling *k, struct reason *reason);
struct text told_wrong_clock(const struct sim_plan *plan); /* empty: all clocks start right */
/* explain_cause.c */
void tell_cause(struct telling *k);
void explain_json_cause(struct text *t, const struct telling *k);
/* explain_rule.c */
void tell_rule(struct telling *k, struct reason *reason);
/* explain_slice.c */
void tell_chain(struct telling *k);
/* explain_replicas.c. The first writes the story's last sentence, or returns false. The second adds to it. */
bool tell_failover_result(struct text *t, const struct explanation *x);
void tell_failover_cause(struct text *t, const struct explanation *x);
void tell_replicas(struct telling *k);
void explain_json_lost(struct text *t, const struct explanation *x);
/* explain_beliefs.c */
void tell_beliefs(struct telling *k);
/* explain_faults.c */
void tell_faults(struct telling *k);
void tell_nearest(struct telling *k);
/* explain_gates.c */
void tell_gates(struct telling *k);

#endif
