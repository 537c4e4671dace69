/* SPDX-License-Identifier: MIT
 *
 * patch.h - "did my patch work?", answered by replays.
 *
 * One case of a file predicts `violates R`, and its run is the *reported failure*. Another case should hold, and what
 * it does differently is the *patch*. If a search finds a failure in that case, two replays tell the user what it
 * means: the reported faults with the patch, and the new faults without it. Each also runs where its failure was seen,
 * because a replay that shows nothing there says nothing elsewhere.
 */
#ifndef FENCEPOST_FUZZ_PATCH_H
#define FENCEPOST_FUZZ_PATCH_H

#include "scenarios/src/runner/run.h"

/* The case that should hold, as the command has opened it. */
struct patch {
    const struct scenario *written;
    uint32_t case_index;
    const char *file; /* to find its protocols */
    const struct setting *settings;
    uint32_t n_settings;
    uint32_t put_back; /* the safeguards of --with, which are a part of the patch */
};

struct reported_failure {
    rule_set gone;       /* the predicted rules that no longer break. 0: one still does, or that is not known */
    uint32_t case_index; /* the first case that shows one of them */
    uint32_t n_cases;
    kind_set kinds; /* of the faults in those cases */
};
/* Replays the run of each case that predicts one of these rules, with the patch. */
struct reported_failure replay_reported_failure(const struct patch *p, rule_set rules);

/* A failure of the patched case. */
struct new_failure {
    uint32_t rule;            /* may be RULE_ALWAYS or RULE_ERROR */
    const char *const *lines; /* its faults and timing, as for --only */
    uint32_t n_lines;
    const struct leeway *leeway; /* may be NULL */
};

enum unpatched {
    UNPATCHED_NOT_TRIED,
    UNPATCHED_NO_REPLAY, /* the faults do not fit that case, or its run stops with an error */
    UNPATCHED_HOLDS,
    UNPATCHED_DIFFERS, /* the rule breaks, but at another line or with other values */
    UNPATCHED_FAILS
};
/* What the faults of the failure do to a case without the patch. */
enum unpatched replay_without_patch(const struct patch *p, uint32_t case_index, struct new_failure failure);

#endif
