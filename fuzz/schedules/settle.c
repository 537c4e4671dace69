/* SPDX-License-Identifier: MIT
 *
 * settle.c - plays a run with the ends of run_end.h, to see which one a search or a found file needs.
 *
 * A run has *settled* when its faults are over, and the workers have had the time to recover.
 * `until` may end a run before that. A rule that is judged at the end then blames a retry that had no time left, and
 * later harm is missed. So a finding is played again with a later end, and counts only if it is still there.
 * A search for harm gives all of its runs a later end. Either way, faults begin only as long as the file's own run
 * lasts, and the menu stays the same, so stored schedules keep their meaning.
 *
 * A settled run can cost five times as much. So without `--find harm`, most samples of `fuzz` are *brief*: they stop at
 * the file's own end, and are played to the later one only if they find something.
 *
 * A rule or line is *tied* to the file's end if a later end breaks it even without faults, as with an `at end` line
 * that counts the rounds of a loop. Tied rules are still judged at the written end. A *found file* is the scenario file
 * that is written for a finding.
 */
#include <stdlib.h>

#include "fuzz/schedules/found.h"
#include "fuzz/schedules/order.h"
#include "fuzz/schedules/split_brain.h"
#include "scenarios/src/runner/tied_lines.h"

#define SKIPPED_FEW 10000 /* events: a file may play so many more than the search did */
#define RECORDS_PER_EVENT 4
#define RECORDS_MAX 10000000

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

static rule_set rules_tied_to_end(const struct run *calm, ns end)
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

/* Adds the lines that the run has broken after `tied_end`. Returns whether any is new. */
static bool add_ties(const struct run *calm, struct leeway *out)
{
    const uint32_t before = out->tied_lines.n;
    for (const struct violation *v = calm->violation; v < calm->violation + calm->n_violations; v++) {
        if (v->at > out->tied_end && v->invariant >= INVARIANTS)
            tie_line(&out->tied_lines, calm->evidence[v->invariant - INVARIANTS].breach.line->line);
        if (v->at > out->tied_end && v->invariant == INV_PROGRESS)
            out->tied_rules |= RULE_BIT(INV_PROGRESS);
    }
    for (uint32_t i = 0; i < calm->n_misses; i++)
        if (calm->misses[i].at > out->tied_end)
            tie_line(&out->tied_lines, calm->c->expectations[calm->misses[i].expectation].line);
    return out->tied_lines.n > before;
}

/* A rule breaks only once in a run, so each run shows one more of its lines. */
bool space_find_ties(const struct space *sp, ns end, const ns *begins, struct leeway *out)
{
    struct space calm;
    *out = (struct leeway){.tied_end = end};
    space_copy(&calm, sp, false);
    space_reorder(&calm, sp->c.sim.lags, begins, sp->c.model.clients);
    calm.settling = SETTLES_NOTHING;
    for (bool more = sp->c.model.n_own_lines + sp->c.n_expectations > 0 || sp->c.signs >> INV_PROGRESS & 1; more;) {
        space_allow(&calm, out);
        struct player *p = player_new(&calm, 0);
        const bool played = p != NULL && player_play(p, NULL);
        more = played && add_ties(p->run, out);
        player_free(p);
        if (!played)
            return false;
    }
    return true;
}

static void move_end(struct space *sp, ns end)
{
    space_end_at(sp, until_at(end, sp->loops_change || sp->c.lasts_until > 0));
}

/* Plays the schedule for so much longer, or as much of that as the limits allow. False: no such run came to its end. */
static bool play_longer(struct player *of, const struct schedule *schedule, ns more)
{
    struct settler *s = of->settler;
    for (uint32_t i = s->sp.room; i < s->sp.c.sim.n_faults; i++)
        sim_refault(s->player->run->sim, i);
    for (uint32_t i = 0; i < SHORTER_ENDS && !of->failed; i++) {
        move_end(&s->sp, end_after_recovery(space_written_end(of->sp), more, i, false));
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
        space_copy(&s->sp, p->sp, true);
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

uint64_t player_events(const struct player *p)
{
    return p->steps_played + p->run->rehearsed + (p->settler != NULL ? p->settler->player->steps_played : 0) +
           (p->run->judge != NULL ? result_reference_events(p->run->judge) : 0);
}

void settler_free(struct settler *s)
{
    if (s != NULL)
        player_free(s->player);
    free(s);
}

static bool keep_written_end(struct space *sp, const struct settler *s)
{
    struct leeway leeway;
    const bool good = space_find_ties(&s->sp, space_written_end(sp), sp->c.sim.begins, &leeway);
    space_allow(sp, &leeway);
    return good;
}

static void settle_all_at(struct space *sp, ns end, uint64_t events)
{
    const uint64_t steps = sp->sample_steps + 2 * events;
    sp->sample_steps = steps < sp->c.sim.limits.steps ? steps : sp->c.sim.limits.steps;
    sp->settling = SETTLES_ALL;
    sp->bounds.horizon = end;
    move_end(sp, end);
}

bool space_end_as_seeded(struct space *sp, const struct compiled *seeded)
{
    struct run *r = seeded == NULL ? NULL : REPLAY(CASE_COMPILED(sp->whole), .reads.what = FOR_STATES);
    bool good = r != NULL;
    if (good && r->broken_at_end & RULES_OF_FILE && seeded->model.tied_end > 0) {
        good = find_tied_lines(seeded, &sp->c.model.tied_lines);
        sp->last_start = sp->c.model.tied_end = seeded->model.tied_end;
        settle_all_at(sp, seeded->sim.horizon, r->events * (uint64_t)(seeded->sim.horizon / sp->last_start));
    }
    run_free(r);
    compiled_free(seeded);
    return good;
}

bool space_settle_all(struct space *sp)
{
    if (!space_cuts_runs(sp) || sp->c.model.tied_lines.n > 0) /* a run has only one earlier end */
        return true;
    struct player *p = player_new(sp, 0);
    const struct settler *s = p == NULL ? NULL : settler_of(p);
    bool good = s != NULL && !p->failed;
    if (good && s->tied != UINT64_MAX) {
        good = keep_written_end(sp, s);
        sp->last_start = sp->settling == SETTLES_ALL ? sp->last_start : space_written_end(sp);
        sp->recovers_from = space_longest_fault(sp);
        sp->brief_end = until_of(&sp->c);
        settle_all_at(sp, s->sp.c.sim.horizon, s->player->run->events);
    }
    player_free(p);
    return good;
}

/* --- one run --------------------------------------------------------------------------------------------------- */

/* For how long the faults may put the work off. A clock that steps puts off the end of a lease that another fault has
 * left behind. */
static ns delay_of(const struct space *sp, const struct schedule *s)
{
    const bool has_several_faults = sp->own + schedule_faults(sp, s) > 1;
    ns delay = 0;
    for (const struct step *step = s->row; step < s->row + s->n; step++) {
        const struct fault_plan f = step_fault(sp, *step);
        if (step_is_timing(sp, *step) && sp->recovers_from > 0 && !step_moves_start(sp, *step))
            continue;
        if (fault_table[f.kind].sizes == SIZE_BOTH && f.duration != NS_NEVER)
            delay = time_sum(delay, f.duration);
        else if (fault_length(&f) != NS_NEVER && (!kind_has(f.kind, KIND_STEPS_WALL) || has_several_faults))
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
    if (sp->recovers_from > 0 && delay <= sp->recovers_from && schedule_faults(sp, &p->made) <= 1 &&
        !schedule_moves_start(sp, &p->made))
        return 0; /* the end of this space was chosen for such a fault */
    const ns longest = delay > space_longest_fault(sp) ? delay : space_longest_fault(sp);
    return time_sum(overhang > longest ? overhang : longest, sp->c.model.flow->recovery);
}

static bool is_judged_at_end(const struct player *p)
{
    return culprit_bit(p->culprit) & (p->run->broken_at_end | p->sp->excusable);
}

static bool player_ended_too_soon(const struct player *p)
{
    return culprit_bit(p->culprit) & p->run->broken_at_end &&
           (p->sp->settling == SETTLES_ALL ||
            query_faults_end(p->run->sim) > p->run->end_ns - p->sp->c.model.flow->recovery);
}

bool player_recovers(struct player *p)
{
    const struct model_plan *plan = &p->sp->c.model;
    if (culprit_bit(p->culprit) & p->run->broken_at_end &&
        (plan->tied_rules & RULES_OF_FILE || plan->tied_lines.n > 0) && p->found_at > plan->tied_end)
        p->found_at = plan->tied_end; /* a found file with a later end would break the tied lines too */
    const ns more = is_judged_at_end(p) ? time_to_settle(p) : 0;
    struct settler *s = more == 0 ? NULL : settler_of(p);
    if (s == NULL || s->tied & culprit_bit(p->culprit))
        return false;
    s->player->wanted = culprit_bit(p->culprit);
    if (!play_longer(p, &p->made, more) || s->player->fails)
        return false;
    if (s->player->found && s->tied == 0 && p->found_at != plan->tied_end && player_ended_too_soon(p))
        p->found_at = s->player->found_at; /* as the found file will show it */
    p->recovers |= !s->player->found;
    return !s->player->found;
}

struct space_end space_end_of(const struct space *sp)
{
    return (struct space_end){until_of(&sp->c), sp->settling, sp->recovers_from};
}

/* Brief runs cost less, so shrinking gets further with them. The found file keeps that end, so its proof holds too. */
struct space_end player_needed_end(const struct player *p)
{
    const struct space *sp = p->sp;
    if (!sp->has_brief_samples || is_judged_at_end(p) || p->found_at > sp->brief_end.horizon)
        return space_end_of(sp);
    return (struct space_end){sp->brief_end, SETTLES_FINDINGS, 0};
}

void player_set_end(struct player *p, struct space_end end)
{
    space_end_at(p->sp, end.until);
    p->sp->settling = end.settling;
    p->sp->recovers_from = end.recovers_from;
    p->run->lasts_until = end.until.lasts_until;
}

/* The end with which the player's last run settles. 0: it has done so, or it cannot go on. */
static ns player_settled_end(struct player *p)
{
    const ns more = time_to_settle(p);
    const struct settler *s = more == 0 ? NULL : settler_of(p);
    return s != NULL && s->tied == 0 && play_longer(p, &p->made, more) ? s->sp.c.sim.horizon : 0;
}

/* --- a finding ------------------------------------------------------------------------------------------------- */

/* Two leaders in different terms are a finding for what follows, so the file has to show that too. */
static ns shown_until(const struct player *p)
{
    if (!p->found || !blames_old_leader(p->sp, p->run, p->culprit.invariant))
        return p->found_at;
    const ns harm = old_leader_harm(p->run, true, p->found_at);
    if (harm != NS_NEVER)
        return harm;
    return p->whole ? p->run->end_ns : p->found_at;
}

/* Returns an `until` right after the violation, or 0 if the found file needs none. A run that hit a limit needs one,
 * because a replay that ends in an error breaks no rule. So does a run with idle rounds or an excused outage. */
ns found_early_end(const struct player *p)
{
    const struct sim *s = p->run->sim;
    bool idled = sim_skipped(s) > SKIPPED_FEW || sim_endless_outages(s) != 0 || sim_horizon(s) != p->sp->c.sim.horizon;
    if (!p->found || is_error(p->culprit) || (p->whole && !idled))
        return 0;
    return end_after_violation(p->run, shown_until(p), p->whole);
}

/* An old leader that stays can be seen to do so only in a run that outlasts the faults. 0: the run does already, or the
 * finding is another. */
static ns until_old_leader_shows(const struct player *p)
{
    if (!p->found || !p->whole || !blames_old_leader(p->sp, p->run, p->culprit.invariant) ||
        old_leader_harm(p->run, true, p->found_at) != NS_NEVER)
        return 0;
    return end_after_old_leader(&p->sp->c, query_faults_end(p->run->sim));
}

void found_bounds(const struct player *p, struct finding *f)
{
    const struct sim *s = p->run->sim;
    const struct sim_limits *limits = &p->sp->c.sim.limits;
    uint64_t records = RECORDS_PER_EVENT * (sim_steps(s) + sim_skipped(s));
    if (f->until == 0 && sim_horizon(s) != p->sp->c.sim.horizon)
        f->until = sim_horizon(s);
    if (sim_skipped(s) > 0 && (records > limits->steps || records > limits->records))
        f->records = RECORDS_MAX;
}

static enum severity severity_until(const struct scenario *s, uint32_t case_index, const struct player *p,
                                    struct culprit c, const struct finding *f, bool *no_memory)
{
    struct scenario *file = scenario_edited(s, case_index, f);
    const enum severity severity = found_severity(file, p->sp, &c, no_memory);
    scenario_free(file);
    return severity;
}

/* A short run is easier to read. So a file gets the end at which its run has settled only if it would otherwise give
 * another judgement, or none that can be trusted. If an earlier end gives the same judgement, it gets that. False:
 * no memory. */
static bool settle_file(const struct scenario *s, uint32_t case_index, struct player *p, struct culprit c,
                        struct finding *f)
{
    struct finding settled = *f;
    settled.until = player_settled_end(p);
    if (settled.until == 0 && p->whole && p->sp->settling == SETTLES_ALL)
        settled.until = p->sp->c.sim.horizon;
    else if (settled.until == 0 && p->whole && f->until > 0)
        settled.until = p->run->end_ns;
    if (settled.until <= f->until)
        return !p->failed;
    settled.exactly = p->sp->loops_change;
    bool no_memory = p->failed;
    const enum severity of_brief = severity_until(s, case_index, p, c, f, &no_memory),
                        of_whole = severity_until(s, case_index, p, c, &settled, &no_memory);
    /* A replay blames the design for a fault that never ends, which the search has excused. */
    const bool is_unfair = of_brief != SEVERITY_NONE && of_whole > of_brief && sim_endless_outages(p->run->sim) != 0;
    if (of_brief != SEVERITY_NONE &&
        (of_whole == SEVERITY_NONE || is_unfair || (of_whole == of_brief && !player_ended_too_soon(p))))
        return !no_memory;
    *f = settled;
    if (of_whole == SEVERITY_NONE || (culprit_bit(c) & p->run->broken_at_end && p->found_at >= p->run->end_ns))
        return !no_memory;
    const ns written = p->sp->settling == SETTLES_ALL ? p->sp->last_start : space_written_end(p->sp);
    for (ns end = written; end > 0 && end < settled.until; end = end_after_too_short(end)) {
        f->until = end;
        f->exactly = end == p->sp->whole->sim.horizon ? p->sp->whole->lasts_until > 0 : settled.exactly;
        if (end >= p->found_at && severity_until(s, case_index, p, c, f, &no_memory) == of_whole)
            return !no_memory;
    }
    *f = settled;
    return !no_memory;
}

bool found_choose_end(const struct scenario *s, uint32_t case_index, struct player *p, struct culprit c, bool settles,
                      struct finding *f)
{
    if (until_old_leader_shows(p) > 0)
        f->until = until_old_leader_shows(p);
    else if (found_early_end(p) > 0)
        f->until = found_early_end(p);
    else if (p->found && is_error(c) && p->run->end_ns > p->sp->whole->sim.horizon)
        f->until = p->sp->c.sim.horizon; /* the error comes while the run settles */
    found_bounds(p, f);
    if (p->found && culprit_bit(c) & RULES_OF_RESULTS && p->run->result.settled_at > 0) {
        f->until = end_after_last_change(p->run);
        f->exactly = true;
        return !p->failed;
    }
    if (f->until > 0 && p->whole)
        f->until = end_after_work(&p->sp->c, until_of(p->sp->whole), f->until, &p->failed);
    f->exactly = p->sp->c.lasts_until > 0;
    return !p->failed && (!settles || !p->found || is_reached(c) || settle_file(s, case_index, p, c, f));
}
