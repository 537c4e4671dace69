/* SPDX-License-Identifier: MIT
 *
 * skew.h - wall clocks that stay within a bound of true time, as `may skew` says.
 *
 * The offset with which such a clock starts is timing, and no fault: a step of FAULT_SKEW, dated 0s. Each later change
 * is an ordinary jump. The sum of a clock's steps is within the bound at every moment.
 *
 * For example, a clock with a bound of 100ms that starts 30ms ahead has *room* to jump 70ms ahead or 130ms back. A
 * *step* here is an entry of a schedule (player.h).
 */
#ifndef FENCEPOST_FUZZ_SKEW_H
#define FENCEPOST_FUZZ_SKEW_H

#include "fuzz/schedules/player.h"

#define SKEW_COMBINED_MAX 4 /* each further clock would double the work of an exhaustive search */

static inline uint32_t skewed_clocks(const struct space *sp) { return (sp->first_order - sp->first_skew) / 2; }
bool schedule_has_skew(const struct space *sp, const struct schedule *s);

/* The greatest size with which a further step keeps the bound, if it strikes at `now`, after all undated steps of s.
 * 0: it may not strike. NS_NEVER: it sets no such clock. */
ns skew_room(const struct space *sp, const struct schedule *s, struct step step, ns now);
/* Cuts the step down to that size. False: it may not strike. */
bool skew_clamp(const struct space *sp, const struct schedule *s, struct step *step, ns now);
/* Whether the steps dated later than `after`, up to `until`, keep the bound. The undated ones struck before them. */
bool skew_is_kept(const struct space *sp, const struct schedule *s, ns after, ns until);
/* Narrows the sizes or starts of a step to those that keep the bound. The player's last run has it, and its points. */
void skew_narrow(const struct player *p, struct step step, bool by_start, ns *least, ns *most);
uint64_t skew_digest(const struct space *sp, const struct schedule *s); /* of the offsets after all its steps */

/* The starts of an exhaustive search. In number 0 all clocks are right, and in the others each is at an extreme: in
 * every combination, or with more than SKEW_COMBINED_MAX clocks, all together and each one against the rest. */
uint32_t skew_combinations(const struct space *sp);
void skew_put_combination(const struct space *sp, uint32_t number, struct schedule *s);
void skew_draw(const struct space *sp, uint64_t seed, struct schedule *s);

#endif
