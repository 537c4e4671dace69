/* SPDX-License-Identifier: MIT
 *
 * undone.c - finds work that a design never gets done, even without faults.
 *
 * The comparison of results takes the runs without faults to be right. So a worker that forgets `complete`, or whose
 * only write has a condition that is never true, ends "as without faults" in every run, and nothing was put to the
 * test. The file may mean that, as with a queue whose readers it leaves out. So each is an assumption of the answer,
 * which `ignore PLACE` confirms.
 */
#include "fuzz/check/cell_search.h"

static void add_caveat(const struct design *d, struct answer *a, enum caveat_kind kind, uint32_t subject)
{
    struct subject s;
    result_subject(d->judge, subject, &s);
    caveats_add(&a->arena, &a->caveats, (struct caveat){kind, .name = s.text});
}

/* A job that one order of the workers completes, such as the producer first, only waits in the others. */
static bool is_open_in_every_order(const struct design *d, struct result_place job)
{
    for (uint32_t i = 0; result_reference(d->judge, i) != NULL; i++)
        if (result_value(result_reference(d->judge, i), job).tag == TAG_NONE)
            return false;
    return true;
}

void find_undone_work(const struct design *d, struct answer *a)
{
    const struct model_plan *p = &d->c->model;
    const struct result *calm = result_without_faults(d->judge);
    for (uint32_t i = 0; i < calm->n && !(d->c->ignored_rules >> INV_NO_LOST_JOB & 1); i++)
        if (calm->entry[i].place.kind == PLACE_JOB && is_open_in_every_order(d, calm->entry[i].place))
            add_caveat(d, a, CAVEAT_NEVER_COMPLETED, result_subject_of(d->judge, calm->entry[i].place));
    for (uint32_t subject = 0; subject < result_subjects(d->judge); subject++) {
        bool was_tried = false, was_done = false;
        for (uint32_t pc = 0; pc < p->n_code; pc++) {
            if (!result_step_writes(d->judge, pc, subject))
                continue;
            was_tried |= p->code[pc].line < LINES_MAX && line_set_has(&a->reached.changes, p->code[pc].line);
            was_done |= p->code[pc].line >= LINES_MAX || line_set_has(&a->reached.done, p->code[pc].line);
        }
        if (was_tried && !was_done && result_change_of(d->judge, subject).n == 0)
            add_caveat(d, a, CAVEAT_ALWAYS_REFUSED, subject);
    }
}
