/* SPDX-License-Identifier: MIT
 *
 * reason.h - what a verdict `holds` rests on, and what else a reader should know of a run that no rule says.
 * `run`, `explain` and the page all show these sentences.
 */
#ifndef FENCEPOST_REPORTS_REASON_H
#define FENCEPOST_REPORTS_REASON_H

#include "reports/verdict/outcome.h"
#include "scenarios/src/analysis/failover.h"

#define NOTES_MAX 20

/* Two nodes that worked under one lock, or on one job, at the same time. */
struct overlap {
    ns from, to;
    name_id first, second; /* who began earlier, and who later */
    uint16_t resource;
};

struct reason {
    struct text sentence; /* "holds, because ..."; empty for any other verdict */
    struct text proved;   /* the part of it that a replay has shown, or what is undecided; it may be empty */
    uint32_t n_details;   /* the first notes, which are about overlaps */
    uint32_t gates;       /* that it rests on, a bit each */
    uint32_t n_overlaps, n_notes;
    struct overlap overlap[RESOURCES_MAX]; /* the first of each resource */
    struct text note[NOTES_MAX];
    bool stopped_early; /* a note says so of all writers */
    bool failed;        /* no memory */
};

/* Plays the case again, to ask its gates. To be ended by reason_done(), which tells t if memory ran out. */
void reason_make(struct reason *out, const struct outcome_file *f, const struct run *r);
void reason_done(struct text *t, struct reason *reason);
/* The keys "severity", "reason", "rests_on", "at_once" and "notes" of a case. */
void reason_json(struct text *t, const struct outcome_file *f, const struct run *r);

/* reason_notes.c: the overlaps and the notes, from the trace. */
void reason_read_trace(struct reason *out, const struct run *r);
void reason_add_overlap(struct text *t, const struct run *r, const struct overlap *o);

/* reason_harm.c: notes on harm that no rule counts, for a run that holds. */
void reason_note_harm(struct reason *out, const struct run *r);

/* A wrong result of a run that holds, or a right one of a run that broke a rule. */
void reason_note_result(struct reason *out, const struct run *r);
/* "it does harm: ...", if the run holds although it does, or leaves work half done. Else it is empty. */
struct text reason_uncounted(const struct run *r);

/* reason_doubts.c: notes on what makes a verdict say less than it seems to. */
void reason_add_note(struct reason *out, struct text words); /* frees the words; without room it is left out */
void reason_note_waiting(struct reason *out, const struct run *r);
/* Programs that an error ended: all, or those that could have done what a rule or an expectation missed. */
void reason_note_dead(struct reason *out, const struct run *r, bool all);
void reason_note_unjudged(struct reason *out, const struct run *r);
bool reason_checks_are_off(const struct model_plan *p);              /* it has a `check`, but no lease-check */
void reason_note_check(struct reason *out, const struct run *asked); /* a run with asides */

/* reason_unused.c: notes on what the file says and the run did not use. Each needs a trace. */
void reason_note_unused(struct reason *out, const struct run *r);
struct text reason_dropped_messages(const struct run *r); /* empty: there is nothing to say */
struct text reason_full_mailbox(const char *node, uint32_t dropped, uint32_t capacity, bool without_fault);
bool reason_nobody_decided(const struct run *r);    /* although the case has a `decide` */
bool reason_nobody_led(const struct run *r);        /* although the case has a `lead` */
struct text reason_no_worker(const struct run *r);  /* empty, or see work_has_died() */
struct text reason_unanswered(const struct run *r); /* empty, or see served_unanswered() */

/* reason_replicas.c. The first two give a clause of the sentence, or nothing. */
struct text reason_fencing(const struct failover *f); /* what fence-first did */
struct text reason_failover(const struct failover *f);
struct text reason_undecided(const struct failover *f, const struct run *r); /* what follows "holds, but", or nothing */
void reason_note_replicas(struct reason *out, const struct failover *f, const struct run *r);
struct text reason_write(const struct failover *f, const struct replica_write *w); /* "app's write of orders/7" */
struct text reason_replicas(const struct failover *f, uint32_t replicas);          /* "db.2 and db.3" */

/* reason_system.c */
void reason_note_lacking(struct reason *out, const struct scenario *s, const struct run *r);
void reason_add_simplified(struct text *t, const struct scenario *s); /* a line for each protocol */
struct text reason_gate_names(const struct scenario *s, uint32_t gates);

#endif
