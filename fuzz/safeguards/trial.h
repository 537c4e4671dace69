/* SPDX-License-Identifier: MIT
 *
 * trial.h - one of the many searches from which gates.h learns which safeguards (gates) a case needs.
 *
 * A *trial* is a search, or a shrinking, with some gates switched off. The kinds that end in _WHOLE have every gate on.
 * A result depends on the trial alone, so trials can run in any order and in any process.
 *
 * Results are reused. Each records the gates that its runs consulted (`asked`). If a search without gate A never
 * consulted gate B, then the search without A and B would go the same way, and the first result *answers* it.
 */
#ifndef FENCEPOST_FUZZ_TRIAL_H
#define FENCEPOST_FUZZ_TRIAL_H

#include "fuzz/safeguards/gates.h"

struct trial_case {
    const struct scenario *s;
    uint32_t index;
    const struct gates_options *o;
    struct space *whole; /* with every gate in place; NULL: there is nothing to search in it */
};

enum trial_kind { TRIAL_SAMPLE_WHOLE, TRIAL_EXHAUST_WHOLE, TRIAL_SAMPLE, TRIAL_EXHAUST, TRIAL_SHRINK, TRIAL_SEEDS };

struct trial {
    enum trial_kind kind;
    uint32_t without;                /* bits of gates */
    uint64_t gone;                   /* the rules that are not looked for: see standing.h */
    uint64_t seed;                   /* of samples */
    uint16_t seeds, enough;          /* TRIAL_SEEDS: `seeds` searches run until `enough` have a finding */
    bool brief;                      /* an exhaustive search with a part of the events; only a finding counts */
    const struct trial_result *from; /* TRIAL_SHRINK: the result whose finding is shrunk */
};

struct trial_result {
    struct trial trial;
    uint32_t asked; /* the gates that it depends on */
    bool masked;    /* a rule may have broken as a run failed, which is no finding but can hide one */
    bool minimal;
    enum looked_for what;
    struct culprit culprit;
    const char *invariant; /* lives as long as the scenario */
    struct schedule schedule;
    uint64_t after;                       /* schedules of a sample, events of an exhaustive search */
    uint64_t found_after[GATES_SEEDS];    /* TRIAL_SEEDS: schedules of each; 0: it found nothing */
    uint32_t n_fallen, fallen[RULES + 1]; /* the rules that break even with every gate on */
    struct space_bounds bounds;           /* of its space; all 0: there was none */
    uint32_t faults, at_most;
    char *text; /* the shrunk file, malloc'd; NULL: none */
    size_t length;
};

/* False: no memory. */
bool trial_run(const struct trial_case *c, const struct trial *t, struct trial_result *out);
/* The gates that the runs in this space have depended on so far. */
uint32_t trial_asked(const struct scenario *s, const struct space *sp);
/* A _WHOLE trial also answers the ordinary trial for the rules that it left unbroken. trial_plain() converts the
 * trial, and trial_also() its result. trial_also() returns false if there is no such result. */
struct trial trial_plain(const struct trial_case *c, struct trial t);
bool trial_also(const struct trial_case *c, const struct trial_result *r, struct trial_result *out);
/* Whether t would come to this result, too. */
bool trial_answers(const struct trial_case *c, const struct trial_result *r, const struct trial *t);

#endif
