/* SPDX-License-Identifier: MIT
 *
 * phases.h - other start times for periodic nodes.
 *
 * As a file has them, all nodes start at 0s and tick in step. A rival that asks on whole seconds then never sees a
 * window between them. A *phase* is a start within the node's first period. It is timing, and no fault: a dated step
 * of a schedule, which a found file has as a `start` line.
 *
 * A node is *periodic* if it sends, receives or leads in a loop whose rounds take a fixed time. It has a phase if
 * another node is periodic too, and if it has no `start` line.
 */
#ifndef FENCEPOST_FUZZ_PHASES_H
#define FENCEPOST_FUZZ_PHASES_H

#include "fuzz/schedules/player.h"
#include "scenarios/src/runner/caveat.h"

/* Its latest start: one period after its own written start, or after that of a node which starts within this
 * period. 0: it has no phase. */
ns latest_phase(const struct compiled *c, uint16_t process);
ns period_among_periodic(const struct compiled *c, uint16_t process); /* the same, whatever the file says of starts */
bool schedule_has_phase(const struct space *sp, const struct schedule *s);
/* Gives each node that can have one a phase. */
void phases_draw(const struct space *sp, uint64_t seed, struct schedule *s);

/* One node's phase in each gap that the file's durations leave in its period. Of nodes that are alike, it is the last
 * one's. */
#define PHASE_GAPS_MAX 64
struct phase_gaps {
    uint32_t n;
    bool has_more; /* than there is room for */
    struct step start[PHASE_GAPS_MAX];
    ns width[PHASE_GAPS_MAX]; /* ascending, because samples are likely to hit the wide gaps */
};
void phases_in_gaps(const struct space *sp, struct phase_gaps *out);

/* The player has just found that phases break a rule without a fault, so the author may have meant a common start.
 * From now on, the runs of its space keep the written starts. */
void phases_give_up(const struct player *p);
/* Calls phases_give_up() if phases alone, from the gaps or drawn, break one of these rules. False: no memory. */
bool phases_try_alone(struct space *sp, rule_set wanted);
/* One caveat for each node with a phase. */
void caveats_add_phases(struct arena *arena, struct caveats *all, const struct compiled *c, enum caveat_kind kind);

#endif
