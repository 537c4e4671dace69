/* SPDX-License-Identifier: MIT
 *
 * settle.c - a run has *settled* when its faults are over, and the workers have had the time to recover.
 *
 * `until` may end a run before that. A rule that is judged at the end then blames a retry that had no time left, and
 * later harm is missed. So a finding is played again with a later end, and counts only if it is still there.
 * A search for harm gives all of its runs a later end. Either way, faults begin only as long as the file's own run
 * lasts, and the menu stays the same, so stored schedules keep their meaning.
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/schedules/menu.h"
#include "fuzz/schedules/player.h"

/* A copy of a space, whose end can be moved. It borrows all that the space owns. */
struct settler {
    struct space sp;
    struct player *player;
    rule_set tied; /* see rules_tied_to_end(). All rules, if even the run without faults cannot go on */
};

ns space_longest_fault(const struct space *sp)
{
    return sp->longest > sp->bounds.longest || !sp->unbounded ? sp->bounds.longest : sp->longest;
}

rule_set rules_tied_to_end(const struct run *calm, ns end)
{
    rule_set tied = calm->broken_at_end & RULES_OF_FILE;
    for (const struct violation *v = calm->violation; v < calm->violation + calm->n_violations; v++)
        if (v->at > end)
            tied |= RULE_BIT(v->invariant) & (RULES_OF_FILE | RULE_BIT(INV_PROGRESS));
    for (uint32_t i = 0; i < calm->n_misses; i++)
        if (calm->misses[i].at > end)
            tied |= ALWAYS_WANTED;
    return tied;
}

static void move_end(struct space *sp, ns end)
{
    sp->c.sim.horizon = end;
    if (sp->loops_change || sp->c.lasts_until > 0)
        sp->c.lasts_until = end;
}

/* Plays the schedule for so much longer, or as much of that as the limits allow. False: no such run came to its end. */
static bool play_longer(struct player *of, const struct schedule *schedule, ns more)
{
    struct settler *s = of->settler;
    for (uint32_t i = s->sp.room; i < s->sp.c.sim.n_faults; i++)
        sim_refault(s->player->run->sim, i);
    for (uint32_t i = 0; i < SHORTER_ENDS && !of->failed; i++) {
        move_end(&s->sp, round_up(time_sum(space_written_end(of->sp), more >> 2 * i)));
        s->player->run->lasts_until = s->sp.c.lasts_until;
        of->failed = !player_play(s->player, schedule);
        if (!of->failed && (s->player->whole || s->player->fails))
            return true;
    }
    return false;
}

/* NULL: no memory. */
static struct settler *settler_of(struct player *p)
{
    if (p->settler != NULL)
        return p->settler;
    struct settler *s = calloc(1, sizeof *s);
    if (s != NULL) {
        s->sp = *p->sp;
        s->sp.c.model.sim = &s->sp.c.sim;
        s->sp.c.model.ran = NULL;
        s->sp.c.model.differences = NULL;
        s->sp.c.skips_history = true;
        s->sp.settling = SETTLES_NOTHING;
        move_end(&s->sp, NS_MAX);
        s->player = player_new(&s->sp, 0);
    }
    if (s == NULL || s->player == NULL) {
        free(s);
        p->failed = true;
        return NULL;
    }
    p->settler = s;
    s->tied = UINT64_MAX;
    if (play_longer(p, NULL, time_sum(space_longest_fault(p->sp), p->sp->c.model.flow->recovery)))
        s->tied = rules_tied_to_end(s->player->run, space_written_end(p->sp));
    return s;
}

void settler_free(struct settler *s)
{
    if (s != NULL)
        player_free(s->player);
    free(s);
}

/* False: no memory. */
static bool keep_written_end(struct space *sp, const struct settler *s)
{
    const struct run *calm = s->player->run;
    sp->c.model.tied_end = space_written_end(sp);
    sp->c.model.tied_rules = s->tied & ~ALWAYS_WANTED;
    if (!(s->tied & ALWAYS_WANTED))
        return true;
    struct expectation *all = arena_alloc(&sp->arena, sp->c.n_expectations * sizeof *all);
    if (all == NULL)
        return false;
    sp->c.expectations = memcpy(all, sp->c.expectations, sp->c.n_expectations * sizeof *all);
    for (uint32_t i = 0; i < calm->n_misses; i++)
        all[calm->misses[i].expectation].is_tied = calm->misses[i].at > sp->c.model.tied_end;
    return true;
}

bool space_settle_all(struct space *sp)
{
    if (!space_cuts_runs(sp))
        return true;
    struct player *p = player_new(sp, 0);
    const struct settler *s = p == NULL ? NULL : settler_of(p);
    bool good = s != NULL && !p->failed;
    if (good && s->tied != UINT64_MAX) {
        good = keep_written_end(sp, s);
        const uint64_t steps = sp->sample_steps + 2 * s->player->run->events;
        sp->sample_steps = steps < sp->c.sim.limits.steps ? steps : sp->c.sim.limits.steps;
        sp->settling = SETTLES_ALL;
        sp->last_start = space_written_end(sp);
        sp->recovers_from = space_longest_fault(sp);
        sp->bounds.horizon = s->sp.c.sim.horizon;
        move_end(sp, s->sp.c.sim.horizon);
    }
    player_free(p);
    return good;
}

/* --- one run --------------------------------------------------------------------------------------------------- */

/* For how long the faults may put the work off. A clock that steps puts off the end of a lease that another fault has
 * left behind. */
static ns delay_of(const struct space *sp, const struct schedule *s)
{
    ns delay = 0;
    for (const struct step *step = s->row; step < s->row + s->n; step++) {
        const struct fault_plan f = step_fault(sp, *step);
        if (step_is_timing(sp, *step) && sp->recovers_from > 0)
            continue;
        if (fault_table[f.kind].sizes == SIZE_BOTH && f.duration != NS_NEVER)
            delay = time_sum(delay, f.duration);
        else if (fault_length(&f) != NS_NEVER && (!kind_has(f.kind, KIND_STEPS_WALL) || schedule_faults(sp, s) > 1))
            delay = time_sum(delay, fault_length(&f));
    }
    return delay;
}

/* How much longer than the space's end the last run needs. 0: it has settled. */
static ns time_to_settle(const struct player *p)
{
    const struct space *sp = p->sp;
    if (sp->settling == SETTLES_NOTHING || !p->whole || p->made.n == 0 || !space_cuts_runs(sp) ||
        (p->run->end != END_HORIZON && !sp->loops_change))
        return 0;
    const ns delay = delay_of(sp, &p->made), overhang = query_faults_end(p->run->sim) - space_written_end(sp);
    if (sp->recovers_from > 0 && delay <= sp->recovers_from && schedule_faults(sp, &p->made) <= 1)
        return 0; /* the end of this space was chosen for such a fault */
    const ns longest = delay > space_longest_fault(sp) ? delay : space_longest_fault(sp);
    return time_sum(overhang > longest ? overhang : longest, sp->c.model.flow->recovery);
}

static bool is_judged_at_end(const struct player *p)
{
    return culprit_bit(p->culprit) & (p->run->broken_at_end | p->sp->excusable);
}

bool player_ended_too_soon(const struct player *p)
{
    return culprit_bit(p->culprit) & p->run->broken_at_end &&
           (p->sp->settling == SETTLES_ALL ||
            query_faults_end(p->run->sim) > p->run->end_ns - p->sp->c.model.flow->recovery);
}

bool player_recovers(struct player *p)
{
    const ns more = is_judged_at_end(p) ? time_to_settle(p) : 0;
    struct settler *s = more == 0 ? NULL : settler_of(p);
    if (s == NULL || s->tied & culprit_bit(p->culprit))
        return false;
    s->player->wanted = culprit_bit(p->culprit);
    if (!play_longer(p, &p->made, more) || s->player->fails)
        return false;
    if (s->player->found && s->tied == 0 && player_ended_too_soon(p))
        p->found_at = s->player->found_at; /* as the found file will show it */
    p->recovers |= !s->player->found;
    return !s->player->found;
}

ns player_settled_end(struct player *p)
{
    const ns more = time_to_settle(p);
    const struct settler *s = more == 0 ? NULL : settler_of(p);
    return s != NULL && s->tied == 0 && play_longer(p, &p->made, more) ? s->sp.c.sim.horizon : 0;
}
