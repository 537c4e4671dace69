/* SPDX-License-Identifier: MIT
 *
 * saved.h - how saved searches refer to rules, gates, situations and nodes.
 *
 * Their numbers change whenever a word is added to Fencepost. So a file holds only names, or keys made from names.
 */
#ifndef FENCEPOST_FUZZ_SAVED_H
#define FENCEPOST_FUZZ_SAVED_H

#include "fuzz/saved/lines.h"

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
