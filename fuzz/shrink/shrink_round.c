/* SPDX-License-Identifier: MIT
 *
 * shrink_round.c - gives each size and each start a round number from the middle of its window.
 */
#include "fuzz/shrink/shrink_part.h"

#define WINDOW_WORK 3000000  /* for all windows of one pass: see sweeper_work() */
#define PASSES_MAX 6         /* each value moves the windows of the others */
#define WIDEST 10            /* a window that reaches the bound counts only up to so many times its lower end, */
#define WIDE (10 * NS_PER_S) /* or up to this */

static ns value_of(const struct shrinker *z, struct step step, bool start)
{
    return start ? (ns)step.address : step_size(z->sp, step);
}

/* Keeps the value if it breaks the same rule. *step is the step that has it then. */
static bool try_value(struct shrinker *z, struct step *step, bool start, ns value)
{
    struct schedule s = shrink_without(&z->best, schedule_find(&z->best, step->address, step->fault), 1);
    struct culprit culprit = z->out->culprit;
    struct step changed = step_with(*step, start, value);
    if (value == value_of(z, *step, start))
        return true;
    if ((value == 0 && !start) || !schedule_put(&s, changed) || z->no_memory)
        return false;
    z->out->replays++;
    z->no_memory = !player_play(z->p, &s);
    z->out->culprit.node = z->o->held ? culprit.node : z->p->culprit.node;
    if (z->no_memory || z->p->made.n != s.n || !shrink_adopt(z, &s)) {
        z->out->culprit = culprit;
        return false;
    }
    *step = changed;
    return true;
}

/* False: there is none. */
static bool find_window(struct shrinker *z, struct step step, bool start, struct size_window *w)
{
    struct culprit c = z->out->culprit;
    uint32_t i = schedule_find(&z->best, step.address, step.fault);
    if (!shrink_has_windows(z) || step_is_phase(z->sp, step) || step_varies_order(z->sp, step) || z->no_memory ||
        shrink_is_late(z->o))
        return false;
    z->no_memory = !schedule_window(z->p, &z->best, i, start, c, WINDOW_WORK / z->best.n / (z->best.n > 2 ? 4 : 1), w);
    return !z->no_memory && w->least <= w->most;
}

/* Without a window it tries the round numbers on both sides. */
static void round_value(struct shrinker *z, struct step *step, bool start)
{
    struct size_window w;
    ns least, most, value = value_of(z, *step, start);
    if (step_varies_order(z->sp, *step)) /* a rounder number would be no tie, or the start of the file */
        return;
    if (!step_bounds(z->p, &z->best, schedule_find(&z->best, step->address, step->fault), start, &least, &most)) {
        z->no_memory |= z->p->failed;
        return;
    }
    if (z->sp->faults[step->fault].kind == FAULT_SKEW && try_value(z, step, false, most)) /* the file's own number */
        return;
    if (find_window(z, *step, start, &w)) {
        ns wide = w.least > WIDE / WIDEST ? WIDEST * w.least : WIDE;
        w.most = w.most == most && w.most > wide ? wide : w.most;
        ns middle = window_middle(w, value);
        if ((z->o->chosen && value < middle && value % (NS_PER_S / 10) == 0) || try_value(z, step, start, middle))
            return;
    }
    for (ns unit = NS_PER_S; unit > 1; unit /= 10) {
        ns up = (value + unit - 1) / unit * unit, down = value / unit * unit;
        if ((up <= most && try_value(z, step, start, up)) || (down >= least && try_value(z, step, start, down)))
            return;
    }
}

static bool has_start(const struct shrinker *z, struct step step)
{
    return step_is_dated(&step) && !step_is_timing(z->sp, step);
}

void shrink_round_all(struct shrinker *z)
{
    struct schedule before = {.n = 0};
    for (uint32_t pass = 0; pass < PASSES_MAX && !schedule_equal(&before, &z->best); pass++) {
        struct schedule steps = before = z->best;
        for (struct step *step = steps.row; step < steps.row + steps.n; step++) {
            round_value(z, step, false);
            if (has_start(z, *step))
                round_value(z, step, true);
        }
        if (steps.n == 1 && !has_start(z, steps.row[0]))
            return;
    }
}

/* A sweep does not let its runs settle, so its window may reach into values that fail only for lack of time. */
static bool recovers_at(struct shrinker *z, const struct step_window *w, ns value)
{
    struct schedule other = z->best;
    if (!space_cuts_runs(z->sp))
        return false;
    schedule_remove(&other, schedule_find(&other, w->step.address, w->step.fault));
    (void)schedule_put(&other, step_with(w->step, w->start, value));
    z->no_memory |= !player_play(z->p, &other);
    return z->p->recovers && !z->p->found;
}

void shrink_note_windows(struct shrinker *z)
{
    struct shrunk *out = z->out;
    for (const struct step *step = z->best.row; step < z->best.row + z->best.n; step++)
        for (uint32_t start = 0; start <= has_start(z, *step) && out->n_windows < SHRUNK_WINDOWS; start++) {
            struct step_window *w = &out->window[out->n_windows];
            *w = (struct step_window){.step = *step, .start = start};
            if (!start && z->sp->faults[step->fault].spans > 0) /* its length would have to change too */
                continue;
            out->n_windows += find_window(z, *step, start, &w->values) &&
                              w->values.least <= value_of(z, *step, start) &&
                              value_of(z, *step, start) <= w->values.most && !recovers_at(z, w, w->values.least) &&
                              !recovers_at(z, w, w->values.most);
        }
}
