/* SPDX-License-Identifier: MIT
 *
 * harm.c - see harm.h.
 */
#include "fuzz/search/harm.h"

#include "fuzz/exhaust/explore.h"
#include "fuzz/workers/interrupt.h"

#define SECOND_SHARE 64          /* the second search gets this part of the first one's events, */
#define SECOND_STEPS_LEAST 50000 /* and at least so many */
#define SWEEP_WORK_LEAST 1000000 /* the same after `exhaust`, which should come to the end of a small design */

static bool goes_on(void *context, uint32_t bound, uint32_t thousandths, uint64_t steps)
{
    (void)context, (void)bound, (void)thousandths, (void)steps;
    return !must_stop();
}

/* These three return false if memory ran out. */
static bool try_suspect(struct harm_search *h)
{
    struct player *p = player_new(h->target.sp, h->target.wanted);
    const bool good = p != NULL && player_play(p, h->suspect);
    h->found = good && p->found;
    if (h->found)
        h->finding = (struct discovery){.schedule = p->made, .culprit = p->culprit, .at = p->found_at};
    player_free(p);
    return good;
}

static bool try_all(struct harm_search *h)
{
    const struct explore_options how = {.faults = h->faults,
                                        .wanted = h->target.wanted,
                                        .memory = h->memory,
                                        .work = h->work,
                                        .glances = true,
                                        .tick = goes_on};
    struct explored x;
    explore(h->target.sp, &how, &x);
    h->found = x.found;
    h->is_complete = x.end == EXPLORE_COMPLETE;
    h->finding = (struct discovery){.schedule = x.schedule, .culprit = x.culprit, .at = x.at};
    return x.end != EXPLORE_NO_MEMORY;
}

static bool try_samples(struct harm_search *h)
{
    const struct search_options how = {.seed = h->seed,
                                       .schedules = h->schedules,
                                       .memory = h->memory,
                                       .arms = PORTFOLIO,
                                       .workers = 1,
                                       .wanted = h->target.wanted,
                                       .narrow = true};
    struct search *s = search_new(h->target.sp, &how);
    if (s == NULL)
        return false;
    enum round_end end = ROUND_MORE;
    while (end == ROUND_MORE && s->steps < h->steps && !must_stop())
        end = search_round(s);
    h->found = end == ROUND_FOUND;
    h->finding = s->finding;
    h->played = s->played;
    search_free(s);
    return end != ROUND_NO_MEMORY;
}

bool search_for_harm(struct harm_search *h, const struct target *first)
{
    struct target *t = &h->target;
    struct diags diags = {0};
    *t = *first;
    t->stripped = NULL; /* it borrows the scenario */
    t->sp = NULL;
    t->goal.rules = h->by_name ? h->rules : 0;
    t->goal.signs = 0;
    t->goal.two_leaders = false;
    t->goal.harm = !h->by_name;
    t->goal.phases = first->sp->draws_starts && first->sp->broken_by_phase == 0;
    t->goal.merges_states |= !(h->rules >> INV_LINEARIZABLE & 1) || first->wanted >> INV_LINEARIZABLE & 1;
    if (goal_open(&t->goal, t->scenario, t->case_index, first->sp->c.without, first->sp->c.put_back, &diags, &t->sp,
                  &t->wanted) != SPACE_OK)
        return false;
    t->wanted &= h->rules;
    return try_suspect(h) && (h->found || h->work == 0 || try_all(h)) &&
           (h->found || h->schedules == 0 || try_samples(h));
}

/* The rules that may only seem to do harm in the runs of this space. */
static rule_set uncertain_rules(const struct space *sp)
{
    const rule_set judged_at_end = RULES_OF_FILE | RULES_OF_WAITING | RULE_BIT(INV_NO_LOST_JOB) |
                                   RULE_BIT(INV_NO_LOST_ACK);
    return rules_excused_by(WITH_ONLY_RESULT) | (space_cuts_runs(sp) ? judged_at_end : 0);
}

struct uncounted find_uncounted(const struct target *target, const struct search_options *how, uint32_t faults,
                                uint64_t steps)
{
    const struct space *sp = target->sp;
    const rule_set uncounted = threshold_rules(&sp->c, THRESHOLD_HARM) & ~target->wanted & ~sp->c.model.hidden_rules;
    const rule_set unwatched = (target->goal.rules == 0 && !target->goal.harm) || target->is_resumed ? uncounted : 0;
    const rule_set suspected = sp->seen & uncounted;
    rule_set harms = suspected & ~uncertain_rules(sp), others = sp->seen;
    struct harm_search h = {.seed = how->seed, .memory = how->memory, .rules = suspected | unwatched};
    if (faults == NONE32) {
        h.schedules = UINT64_MAX;
        h.steps = SECOND_STEPS_LEAST + steps / SECOND_SHARE;
    } else {
        h.faults = faults;
        h.work = SWEEP_WORK_LEAST + steps / SECOND_SHARE;
    }
    if (harms == 0 && (h.rules != 0 || target->is_resumed) && sp->calm_steps > 0 && !interrupted()) {
        const bool good = search_for_harm(&h, target);
        harms = h.found ? culprit_bit(h.finding.culprit) : 0;
        others |= good && h.target.sp != NULL ? h.target.sp->seen : 0;
        target->sp->seen |= others & (SEEN_NO_REFERENCE | SEEN_TOO_COSTLY); /* a saved search does not keep these */
        target_close(&h.target);
        if (!good)
            return (struct uncounted){.no_memory = true};
    }
    if (harms != 0)
        return (struct uncounted){SEVERITY_HARM, .rules = harms};
    if (others & SEEN_NOT_COMPARED)
        return (struct uncounted){SEVERITY_NOT_COMPARED, .rules = RIGHT_RESULT_WANTED};
    if (others & WHOLE_WORK_WANTED & ~target->wanted)
        return (struct uncounted){SEVERITY_HALF_DONE, .rules = WHOLE_WORK_WANTED};
    if (suspected != 0 && !h.is_complete)
        return (struct uncounted){SEVERITY_BROKEN_PROMISE, .rules = suspected};
    return (struct uncounted){SEVERITY_NONE, .rules = faults != NONE32 && !h.is_complete ? unwatched : 0};
}
