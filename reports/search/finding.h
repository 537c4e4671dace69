/* SPDX-License-Identifier: MIT
 *
 * finding.h - what a search found in a case, told: in words, as JSON, and as the scenario file that breaks.
 */
#ifndef FENCEPOST_REPORTS_FINDING_H
#define FENCEPOST_REPORTS_FINDING_H

#include "fuzz/explain/classic.h"
#include "fuzz/search/patch.h"
#include "reports/search/looking.h"

/* A short search for bugs_to_fix(), after a finding of another rule. */
struct bug_search {
    rule_set rules; /* 0: there was no such search */
    rule_set found;
    uint64_t played;
    kind_set found_with; /* the kinds of the faults that it has added to find a bug */
    /* See replay_for_patch(). */
    struct reported_failure reported;
    enum unpatched unpatched;
};

/* All that is told of a finding. Nothing here is owned. */
struct finding_told {
    const struct target *target;
    const struct options *o;
    struct player *player; /* of the target's space */
    const struct shrunk *z;
    const struct shrink_options *so; /* by which z was shrunk */
    const struct discovery *by;      /* the samples': after how many, by which arm; NULL: they did not find it */
    const char *how;                 /* where it is from, for the file; NULL: not said */
    uint64_t tried_strong;           /* as in struct case_search */
    bool looks_on;                   /* if it does no harm, a short search for harm follows */
    bool seeks_bugs;                 /* a bug_search follows, if the case has bugs to fix */
    bool lists_others;               /* finding_put() adds other single faults */
    bool says_size;                  /* whether fewer faults might do, also without -v */
    /* finding_make() sets the rest. */
    const char *split_brain; /* its sentence; NULL: it has none */
    bool is_overlap;         /* that sentence is about what every lease allows */
    char stopped_clock[72];  /* see holder_with_stopped_clock(); empty: there is none */
    bool is_only_stall;      /* progress stops, and its split-brain is a mere overlap */
    bool is_split_later;     /* the split-brain began only after the violation, so it is not its cause */
    const char *adds_up;     /* see fault_sums_note(); NULL: nothing does */
    const char *death;       /* of the first node in C that dies, or NULL */
    enum severity severity;  /* of its run, once that has settled */
    struct diagnosis is;     /* if that run fails; its line is of the user's file */
    uint64_t looked_on;      /* the schedules of that search */
    bool has_harm_beside;    /* it found some, which does not take this finding's place */
    bool one_fault_harms;    /* and that takes only one fault */
    struct bug_search bugs;
};
static inline bool is_only_overlap(const struct finding_told *f)
{
    return f->tried_strong > 0 && asks_for_split_brain(f->target->goal.rules) &&
           culprit_bit(f->z->culprit) & OVERLAP_RULES;
}
static inline enum severity finding_worst(const struct finding_told *f)
{
    return f->has_harm_beside ? SEVERITY_HARM : f->severity;
}

/* As the command line asks for it; said on a terminal, and stopped by a signal. */
struct shrink_options finding_shrinks(const struct options *o);
/* A search that begins now, with the budget of the command line. Its target is not open yet. */
struct case_search finding_search(const struct options *o);

/* "no-stale-write is broken by w1 at 13.005s", "pause:holding is reached at 2s". */
void finding_add_break(struct text *t, const struct space *sp, struct culprit c, ns at);
/* The line of the user's file with the false `always` or the error, also where the search is of that file without its
 * faults; 0: it is none. */
uint32_t finding_line(const struct target *target, struct culprit c);
/* The line of the user's file for a line of a copy with the same steps. 0: the copy has other steps. */
uint32_t finding_users_line(const struct target *target, const struct model_plan *copy, uint32_t line);
/* " by w1"; nothing where nobody is to blame. */
void finding_add_whom(struct text *t, const struct space *sp, struct culprit c);
/* "minimal: no schedule with fewer faults ..." or why that is not said. */
void finding_add_certificate(struct text *t, const struct target *target, const struct shrunk *z);
struct text finding_predicate(const struct target *target, struct culprit c); /* "violates no-stale-write" */
const char *finding_harm_words(enum severity severity);                       /* about one run; NULL for harm */
#define OTHER_CASES "Not tried: the remaining cases ({}).\n"
/* What to do with its file. path NULL: it was not saved. */
void finding_add_next(struct text *t, const struct finding_told *f, const char *path);
/* Searches for other single faults, and adds them as lines or as "also". The player of `shown` has just played it. */
void finding_add_also(struct text *t, const struct finding_told *f, const struct finding_told *shown);

/* Its scenario file, with notes at its top. Where the case breaks without some of its programs or jobs, it is of a
 * scenario without them, shrunk and proved anew. */
struct finding_made {
    char *text;
    size_t length;
    struct text adds_up, split_brain;
    struct finding_told of; /* what the file is of, with all that stands in the notes */
    struct fewer *fewer;    /* owns that, where programs or jobs were left out */
    struct fewer *harmful;  /* the same, where the finding of a short search has replaced the first */
};

/* Returns STATUS_GOOD, or what went wrong; to be unmade in any case. What f points to outlives it. */
int finding_make(const struct finding_told *f, struct finding_made *out);
void finding_unmake(struct finding_made *m);
/* The verdict, its evidence and its notes. It frees the names of the cases that were not searched. */
void finding_add_words(struct text *t, const struct finding_made *m, struct text unsearched);
/* finding_events.c: the faults with their windows, and the events that conflict. The player has just played `lines`. */
void finding_add_events(struct text *t, const struct finding_made *m, const struct found_lines *lines);

/* Makes the file, tells of it, and writes it where it goes. said: further lines for the answer;
 * with --json an object that was begun, to which "finding":{...} is added, with the file
 * in it. Returns STATUS_GOOD, or what went wrong, or STATUS_UNDONE if the finding counts only as harm and was not
 * compared. */
int finding_put(const struct finding_told *f, struct text *said);

/* The same for a search: it returns the status of the case. A finding that was not compared leaves 4 for the end. */
int finding_put_searched(const struct finding_told *f, struct text *said);

/* finding_bugs.c. `shown` has been found, by the schedule `suspect` or without any. The caller closes h->target. False:
 * no memory. */
bool search_for_bugs(struct bug_search *out, struct harm_search *h, const struct target *t, const struct options *o,
                     struct culprit shown, const struct schedule *suspect);
/* After that search: whether the reported failure is gone, and if so, whether the one that is shown also happens
 * without the patch. That is `shown`, or with NULL the case's own run. t is the case as it was searched. False: no
 * memory. */
bool replay_for_patch(struct bug_search *b, const struct target *t, const struct options *o, struct culprit culprit,
                      const struct finding_told *shown);
struct text bug_search_words(const struct target *t, const struct bug_search *b); /* whole lines, or empty */
void bug_search_json(struct text *t, const struct target *target, const struct bug_search *b);

/* A search that follows a finding. Its events are limited for the sake of very long runs. */
struct harm_search short_search(const struct options *o, rule_set rules, const struct schedule *suspect);

const char *finding_death(const struct run *r); /* of its first node in C that dies; NULL: none does, or r is NULL */

#endif
