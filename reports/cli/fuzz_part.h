/* SPDX-License-Identifier: MIT
 *
 * fuzz_part.h - what the parts of `fencepost fuzz` share: fuzz_command.c searches, fuzz_words.c says what was covered,
 * fuzz_state.c keeps a search in a folder, and fuzz_shards.c has parts of one, and their union.
 */
#ifndef FENCEPOST_REPORTS_FUZZ_PART_H
#define FENCEPOST_REPORTS_FUZZ_PART_H

#include "fuzz/saved/keep.h"
#include "fuzz/saved/shard.h"
#include "reports/search/finding.h"

/* One case being searched. */
struct looked {
    struct case_search cs; /* it is first, so that its `save` can find the rest */
    const struct options *o;
    struct keep *keep;       /* of --state, NULL: none */
    struct discovery *found; /* by now; owned */
    uint32_t n_found;
    struct culprit
        own[RULES + 1]; /* what the file's own run breaks; the folder has its files, but the saved search does not */
    uint32_t n_own;
    enum severity severity; /* the worst of the findings in the folder */
    ns saved;               /* when the state was */
    int saving;             /* the worst status of fuzz_state_round() */
    bool cut;               /* the round under way, and what comes of it, is not kept */
};

static inline uint32_t fuzz_findings(const struct looked *k) { return k->n_own + k->n_found; }

/* --- what is searched ------------------------------------------------------------------------------ */

/* What is told of d, shrunk to z; how: an empty text of the caller's, which has to last as long. */
struct finding_told fuzz_finding(const struct looked *k, const struct discovery *d, const struct shrunk *z,
                                 struct text *how);
/* Says that the file's own run breaks c, so that there is nothing to search for. */
int fuzz_complain_calm(const struct looked *k, struct culprit c);
/* ROUND_NO_MEMORY, ROUND_BROKEN. */
int fuzz_complain_round(const struct looked *k);

/* --- what is said (fuzz_words.c) ------------------------------------------------------------------- */

/* A case in which nothing was found; or, with --keep-going, all that was. */
int fuzz_put_nothing(struct looked *k);
/* The case and what was covered, as an object that is not closed. */
void fuzz_add_object(struct text *t, const struct looked *k);

/* fuzz_reach.c: what the runs have reached, if some were counted. */
void fuzz_reach_answer(struct text *details, const char *case_name, const struct search *s);
void fuzz_reach_json(struct text *t, const struct search *s);

/* --- the folder of --state (fuzz_state.c) ------------------------------------------------------------ */

bool fuzz_keys(const struct scenario *s, const struct options *o, struct keep_keys *keys); /* false: no memory */
int fuzz_state_open(struct loaded *l, const struct options *o, struct keep *keep);
/* Goes on where the folder's search ended. STATUS_FAILED: with a finding whose file had to be written again. */
int fuzz_state_take_up(struct looked *k);
/* A round that the budget cuts is not kept: what goes on with a larger one plays it whole. */
int fuzz_state_save(struct looked *k);
bool fuzz_state_round(struct case_search *cs, bool round_is_over); /* the `save` of a struct case_search */
/* What the search has just found: into the folder, to be passed over from now on. */
int fuzz_state_note(struct looked *k);
/* The same for a finding of the file's own run, before fuzz_state_take_up(). It leaves the saved search as it is. */
int fuzz_state_note_own(struct looked *k);
int fuzz_state_note_seed(struct looked *k, struct culprit c); /* likewise, for the seed that breaks c */

/* --- parts of a search (fuzz_shards.c) ---------------------------------------------------------------- */

/* Searches a case, and adds what it has to `all`, a struct shards. */
int fuzz_shard_case(struct loaded *l, uint32_t i, const struct options *o, void *all);
int fuzz_shards_put(const struct options *o, const struct shards *all);
/* --merge. */
int fuzz_merge(const struct options *o);

#endif
