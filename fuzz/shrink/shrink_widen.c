/* SPDX-License-Identifier: MIT
 *
 * shrink_widen.c - replaces a fault that needs an exact length or time, which readers dismiss as a coincidence.
 *
 * A fault is *narrow* if the failure disappears when its size changes by 2%, or its start by 10ms, in both directions.
 * We try random substitutes for it, because a random fault hits a wide window far more often than a narrow one. A
 * substitute stays if, after shrinking again, the schedule has fewer narrow faults.
 */
#include "fuzz/schedules/sample.h"
#include "fuzz/shrink/shrink_part.h"

#define SIZE_MARGIN 50                /* a size is narrow if it can neither grow nor shrink by this part of it */
#define START_MARGIN (10 * NS_PER_MS) /* the same for a start */
#define WIDEN_EVENTS 1500000          /* about 0.1s. One of several faults seldom has a substitute, and gets far less */
#define WIDEN_TRIES 4000

static bool fails_with(struct shrinker *z, uint32_t i, bool start, ns value)
{
    struct schedule s = shrink_without(&z->best, i, 1);
    if (value < 0 || value > NS_MAX || !schedule_put(&s, step_with(z->best.row[i], start, value)))
        return false;
    z->no_memory |= !player_play(z->p, &s);
    return z->p->found;
}

static bool is_narrow(struct shrinker *z, uint32_t i)
{
    const struct step step = z->best.row[i];
    const ns size = step_size(z->sp, step), start = (ns)step.address;
    if (step.fault < z->sp->own || step_is_timing(z->sp, step))
        return false;
    if (step_is_dated(&step) && start > 0 && !fails_with(z, i, true, start + START_MARGIN) &&
        !fails_with(z, i, true, start - START_MARGIN))
        return true;
    return size != NS_NEVER && !fails_with(z, i, false, size + size / SIZE_MARGIN) &&
           !fails_with(z, i, false, size - size / SIZE_MARGIN);
}

static uint32_t count_narrow(struct shrinker *z)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < z->best.n; i++)
        n += is_narrow(z, i);
    return n;
}

/* Plays a random fault in place of fault i, and adopts it if the rule breaks. False: z has not changed.
 * Readers would dismiss a wrong clock or an endless fault too, so it brings in none. */
static bool try_substitute(struct shrinker *z, uint32_t i, uint64_t seed)
{
    const struct space *sp = z->sp;
    const struct schedule rest = shrink_without(&z->best, i, 1);
    const uint32_t fault = sp->own + (uint32_t)sample_hash(seed, 0) % sp->n_sampled;
    const uint32_t at = ((uint32_t)sample_hash(seed, 1) % (z->passed + 1)) >> seed % 4; /* more often early */
    if (space_rank(sp, fault) > RANK_OTHER && space_rank(sp, fault) > space_rank(sp, z->best.row[i].fault))
        return false;
    if (!shrink_play_with(z, &rest, fault, at) || !z->p->found || z->p->made.n != z->best.n)
        return false;
    if (!z->o->held)
        shrink_blame(z, (struct culprit){z->out->culprit.invariant, z->p->culprit.node});
    (void)shrink_adopt(z, &z->p->made);
    return true;
}

void shrink_widen(struct shrinker *z)
{
    if (!z->o->widens || z->o->counted || !shrink_has_windows(z) || z->sp->n_sampled == 0)
        return;
    const uint64_t until = z->until, faults = shrink_faults(z);
    for (uint32_t i = 0; i < z->best.n; i++) {
        if (!is_narrow(z, i))
            continue;
        const struct schedule before = z->best;
        const struct culprit culprit = z->out->culprit;
        const uint32_t narrow = count_narrow(z);
        z->until = UINT64_MAX;
        z->steps_until = shrink_work(z) + WIDEN_EVENTS / (faults * faults * faults);
        for (uint64_t seed = 0; seed < WIDEN_TRIES && !shrink_spent(z); seed++) {
            if (!try_substitute(z, i, seed))
                continue;
            if (count_narrow(z) < narrow) {
                shrink_pass_all(z);
                shrink_round_all(z);
                if (count_narrow(z) < narrow) /* a milder fault may be narrow again */
                    break;
            }
            shrink_blame(z, culprit);
            (void)shrink_adopt(z, &before);
        }
    }
    z->until = until;
    z->steps_until = UINT64_MAX;
}
