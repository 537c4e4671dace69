/* SPDX-License-Identifier: MIT
 *
 * reason.h - why a run holds, and notes on anything suspicious that breaks no rule.
 *
 *     holds, because the store refused the late write of w1 (store-token)
 *     note: the `pause` in line 9 did nothing, because the run had ended before 30.000s
 *
 * A run can pass because a safeguard ("gate") worked, or only because nothing was tested. These sentences let the user
 * tell which. `run`, `explain` and the page all show them. reason_make() is the entry point. It calls the reason_note_
 * functions, which append to `note` if they have something to say.
 *
 * In these files a "record" is an event of the trace, a "client" is a thread that runs a program, and a "resource" is a
 * lock, job or row. "Asides" are extra events, such as the decisions of gates, which a trace has only with SIM_ASIDES.
 * The template syntax of SAY() and PHRASE() is in reports/text/template.h.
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
    struct text sentence;     /* "holds, because ..."; empty for any other verdict */
    struct text proved;       /* the part of it that a replay has shown, or what is undecided; it may be empty */
    struct text calm_overlap; /* see reason_calm_overlap() */
    uint32_t n_details;       /* how many notes, at the start, are about overlaps */
    uint32_t gates;           /* bit set of the gates that the verdict relies on */
    uint32_t n_overlaps, n_notes;
    struct overlap overlap[RESOURCES_MAX]; /* the first of each resource */
    struct text note[NOTES_MAX];
    bool stopped_early; /* a note already says that all writers stopped early */
    bool failed;        /* no memory */
};

/* Fills *out, which can take several replays. reason_done() frees it, and marks t as failed if memory ran out. */
void reason_make(struct reason *out, const struct outcome_file *f, const struct run *r);
void reason_done(struct text *t, struct reason *reason);
/* The keys "severity", "reason", "rests_on", "at_once" and "notes" of a case. */
void reason_json(struct text *t, const struct outcome_file *f, const struct run *r);

/* reason_notes.c: the overlaps and the notes, from the trace. */
void reason_read_trace(struct reason *out, const struct run *r);
void reason_add_overlap(struct text *t, const struct run *r, const struct overlap *o);
/* An overlap that no fault has caused, in words; or empty. It does no harm in this run, but is seldom meant. `fault` is
 * the first, or NULL. */
struct text reason_calm_overlap(const struct reason *reason, const struct run *r, const struct record *fault);

/* reason_harm.c: notes on harm that no rule counts, for a run that holds. */
void reason_note_harm(struct reason *out, const struct run *r);

/* A wrong result of a run that holds, or a right one of a run that broke a rule. */
void reason_note_result(struct reason *out, const struct run *r);
/* For a run that holds but does harm, leaves work half done, was not compared or has no worker left: a clause such
 * as "it does harm: ...". Else empty. */
struct text reason_uncounted(const struct run *r);

/* reason_doubts.c: notes on what makes a verdict say less than it seems to. */
void reason_add_note(struct reason *out, struct text words); /* takes the words; drops them beyond NOTES_MAX */
/* A `repeat every` loop need not keep a run going, so a run can end before a poller sees its work. This says so, and
 * gives the `until` line that helps. It is empty unless a replay with that line meets the `at end` lines. */
struct text reason_still_due(const struct run *r);
void reason_note_waiting(struct reason *out, const struct run *r);
/* Notes the programs that ended with an unhandled error. Unless `all`, only those whose end may explain the failure. */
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
