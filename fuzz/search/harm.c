/* SPDX-License-Identifier: MIT
 *
 * harm.c - see harm.h.
 */
#include "fuzz/search/harm.h"

#include "fuzz/exhaust/explore.h"
#include "fuzz/workers/interrupt.h"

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
    t->goal.only_rules = h->by_name;
    t->goal.phases = first->sp->draws_starts;
    t->goal.merges_states |= !(h->rules >> INV_LINEARIZABLE & 1) || first->wanted >> INV_LINEARIZABLE & 1;
    if (goal_open(&t->goal, t->scenario, t->case_index, first->sp->c.without, first->sp->c.put_back, &diags, &t->sp,
                  &t->wanted) != SPACE_OK)
        return false;
    t->wanted &= h->rules;
    return try_suspect(h) && (h->found || h->work == 0 || try_all(h)) &&
           (h->found || h->schedules == 0 || try_samples(h));
}
