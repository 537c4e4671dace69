/* SPDX-License-Identifier: MIT
 *
 * doubt_watch.c - reads the notes that runs have left: see doubt_watch.h.
 */
#include "fuzz/check/base/doubt_watch.h"

#include "fuzz/check/base/replay.h"

static bool has_late_effect(const struct model_plan *p, const struct result_judge *j)
{
    for (uint32_t pc = 0; pc < p->n_code; pc++)
        if (p->ran[pc] & RAN_LATE && result_late_subject(j, pc) != NONE32)
            return true;
    return false;
}

static bool has_excused_deadline(const struct model_plan *p, const struct excused *excused)
{
    const excuse_set for_good = EXCUSE_BIT(EXCUSE_OUTAGE) | EXCUSE_BIT(EXCUSE_NO_WORKER);
    for (const struct own_line *l = p->own_lines; l < p->own_lines + p->n_own_lines; l++)
        if (l->when != OWN_END && l->within > 0 && excused->of[for_line(l->line)] & for_good)
            return true;
    return false;
}

static bool is_raised(enum doubt doubt, const struct model_plan *p, const struct result_judge *j,
                      const struct excused *excused)
{
    switch (doubt) {
    case DOUBT_ENDING: return j != NULL && result_endings(j)->has_question;
    case DOUBT_SKIPPED: return j != NULL && result_endings(j)->skipped[0] != 0;
    case DOUBT_LATE: return j != NULL && has_late_effect(p, j);
    case DOUBT_DEADLOCK: return p->ran[ran_mishaps(p)] & MISHAP_DEADLOCK;
    default: return has_excused_deadline(p, excused);
    }
}

bool watch_for_doubts(void *watch, const struct schedule *schedule)
{
    struct doubt_watch *w = watch;
    for (uint32_t i = 0; i < DOUBTS_OF_RUNS; i++) {
        const enum doubt doubt = doubts_of_runs[i];
        if ((w->wanted & ~w->caught) >> doubt & 1 && is_raised(doubt, &w->c->model, w->c->judge, w->excused)) {
            w->caught |= DOUBT_BIT(doubt);
            w->schedule[i] = *schedule;
        }
    }
    return true;
}

bool example_raises_doubt(const struct design *d, const struct check_cell *example, enum doubt doubt)
{
    struct cell_run x = design_replay_with_flags(d, example);
    const bool is_harmless = cell_is_harmless(cell_run_kind(&x));
    if (is_harmless && doubt == DOUBT_ENDING && x.r->judge != NULL)
        result_add_ending(x.r->judge, x.r->sim, d->c->sim.names, &(struct endings){0});
    /* Only a search excuses a missed deadline, so a replay shows it as a violation. */
    const bool misses_deadline = doubt == DOUBT_EXCUSED && x.harms & RULES_OF_FILE;
    const bool raises = misses_deadline || (is_harmless && is_raised(doubt, &x.r->model, x.r->judge, &x.r->excused));
    cell_run_free(&x);
    return raises;
}
