/* SPDX-License-Identifier: MIT
 *
 * split_brain.h - what a search for split-brain looks for.
 *
 * It finds a split-brain (STRONG_RULES), or an overlap that does harm. Every lease allows an overlap, so by itself that
 * is no finding, unless the lock protects no data. The finding is then the harm, such as a stale write.
 *
 * Even a correct election has two leaders at once, in different terms, until the old one hears of the new term. So with
 * `lead term`, such an overlap counts only if the run does harm, or if the old leader outlasts all faults.
 */
#ifndef FENCEPOST_FUZZ_SPLIT_BRAIN_H
#define FENCEPOST_FUZZ_SPLIT_BRAIN_H

#include "fuzz/schedules/space.h"

static inline bool asks_for_split_brain(uint64_t rules) { return (rules & SPLIT_BRAIN_RULES) == SPLIT_BRAIN_RULES; }

/* Whether anything can lead, be a primary, or hold a lock or a job. If not, a search would pass for no good reason. */
bool can_have_split_brain(const struct model_plan *p);
#define NOTHING_CAN_LEAD                                                                                           \
    "nothing leads or holds a lock, so a search cannot see a split-brain. Add the step `lead` where a node takes " \
    "over, or `acquire` a lock. `fencepost new heartbeat` prints an example"

/* Sets `overlap_needs_harm`, and gives the space its `ahead` if the case has terms. To be called for a search that asks
 * for split-brain, and does not name one of OVERLAP_RULES besides. False: no memory. */
bool split_brain_excuse_overlaps(struct space *sp);
static inline bool is_mere_overlap(const struct space *sp, const struct run_finding *f)
{
    return sp->overlap_needs_harm && f->rule < INVARIANTS && OVERLAP_RULES >> f->rule & 1 &&
           f->severity != SEVERITY_HARM;
}
bool run_has_broken(const struct run *r, rule_set rules); /* any of them, so far */
static inline rule_set wanted_in_run(const struct space *sp, const struct run *r, rule_set wanted)
{
    const bool lacks_overlap = sp->only_after_overlap != 0 && !run_has_broken(r, OVERLAP_RULES);
    return lacks_overlap ? wanted & ~sp->only_after_overlap : wanted;
}
static inline bool is_old_leader(const struct space *sp, uint32_t invariant)
{
    return sp->ahead != NULL && invariant < INVARIANTS && OVERLAP_RULES >> invariant & 1;
}
/* The same for a run that has finished, in which this rule may have broken for a lock instead. */
bool blames_old_leader(const struct space *sp, const struct run *r, uint32_t invariant);

/* When the run first did harm, from this time on. NS_NEVER: it has done none. ended: run_finish() has judged it. */
ns old_leader_harm(const struct run *r, bool ended, ns from);
/* Whether two nodes lead now, and still do long after the faults have ended, if no other fault strikes. It looks past
 * `until`, and leaves the run as it was. */
bool old_leader_stays(const struct space *sp, const struct run *r);

/* The lease of a custom lock is what its holder counts, so single-grant also breaks if the lease has truly ended and
 * only the holder's clock stood still. That is an overlap, and no split-brain. Returns the name of that holder, if it
 * was suspended and the same run has no split-brain with safe-clock; otherwise NULL. r is a run of s with its trace,
 * or NULL. */
const char *holder_with_stopped_clock(const struct scenario *s, const struct run *r);

#endif
