/* SPDX-License-Identifier: MIT
 *
 * saved.h - how saved searches give their versions, and refer to rules, gates, situations and nodes.
 *
 * The numbers of these change whenever a word is added to Fencepost. So a file holds only names, or keys made from
 * names.
 */
#ifndef FENCEPOST_FUZZ_SAVED_H
#define FENCEPOST_FUZZ_SAVED_H

#include "fuzz/saved/lines.h"

/* The first line of a file, such as `fencepost-shard 5 judge 1`. */
struct saved_versions {
    uint64_t format;
    uint64_t judge; /* the JUDGE_VERSION that passed its schedules. 0: the line does not say */
};
void saved_write_versions(struct text *l, const char *word, struct saved_versions v);
struct saved_versions saved_read_versions(struct reading *r, const char *word);

/* Keys of sets, to tell whether two searches are the same. */
uint64_t saved_rules_key(uint64_t wanted);                                    /* bits as in player.h */
uint64_t saved_situations_key(uint64_t key, const struct situation_set *set); /* adds the set to `key` */

/* `no-stale-write w1`, `pause:holding -`, `always 0 -` for the first `always` line of the case, or `!error 12 -` for an
 * error in line 12. */
void saved_write_culprit(struct text *l, const struct space *sp, struct culprit c);
struct culprit saved_read_culprit(struct reading *r, const struct space *sp);
/* Reads the two numbers that format 5 has in that place. */
struct culprit saved_read_numbered_culprit(struct reading *r, const struct space *sp);

#endif
