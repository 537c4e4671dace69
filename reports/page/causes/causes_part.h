/* SPDX-License-Identifier: MIT
 *
 * causes_part.h - what the parts of causes_find() share: see causes.h.
 */
#ifndef FENCEPOST_REPORTS_CAUSES_PART_H
#define FENCEPOST_REPORTS_CAUSES_PART_H

#include "fuzz/explain/explain.h"
#include "reports/page/knowledge.h"

struct cause_search {
    struct causes *out;
    struct arena *arena;
    const struct knowledge *k;
    const struct timeline *t;
    const struct steps *s;
    const struct explanation *x; /* NULL: the run holds */
    uint32_t last;               /* the record of the failure, or of the later end */
    struct side side[2];
    bool timed_out[2];    /* by side */
    uint32_t stale_reply; /* its `sends`, if that is the diagnosis */
    /* The last step before a crash that is needed, and the step that the crash prevented; or NULL. */
    const struct executed *before_crash;
    const struct instr *prevented;
};

static inline uint16_t lane_of_node(const struct cause_search *w, name_id node)
{
    return history_name(&w->t->h, node)->lane;
}
static inline ns time_of(const struct cause_search *w, uint32_t record) { return step_record(w->s, record)->at; }
static inline const char *kept_words(const struct cause_search *w, struct text words)
{
    return text_to_arena(&words, w->arena);
}

/* ends.c */
void add_reason_bar(struct cause_search *w, struct reason_bar bar);

/* messages.c */
void find_cause_messages(struct cause_search *w);

/* bars.c */
void find_decision_bars(struct cause_search *w);
void find_promise_bars(struct cause_search *w);
void find_prevented_steps(struct cause_search *w);
void find_two_holders(struct cause_search *w);
void find_deadlock(struct cause_search *w);
const char *variable_of(const struct cause_search *w, uint32_t assignment); /* without `my.` */
/* The first word of a step as the file writes it, with the side effect or the data that it names. */
const char *brief_step(const struct cause_search *w, const struct instr *k);

/* caption.c. Empty: no cause is known. */
struct text cause_caption(const struct cause_search *w);

#endif
