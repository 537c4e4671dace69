/* SPDX-License-Identifier: MIT
 *
 * advice.c - the fix of `fencepost check`, as `explain` gives it.
 *
 * Its cells get less work, so that an explanation stays quick. If that leaves a cell undecided, it advises nothing.
 */
#include "reports/check/checked.h"
#include "reports/cli/looking.h"
#include "reports/text/template.h"

#define WORK_SHARE 2

static void show_progress(struct checked *k)
{
    (void)k;
    looking_progress("looking for the smallest fix");
}

static bool is_decided(const struct design *d)
{
    for (uint32_t row = 0; row < ROWS; row++)
        if (d->cell[row].kind == CELL_UNDECIDED)
            return false;
    return true;
}

void checked_advice(struct text *t, const struct loaded *l, const struct options *o, uint32_t case_index)
{
    struct checked *k = checked_new(l, o);
    t->failed |= k == NULL;
    if (k == NULL)
        return;
    k->how->work = CELL_WORK / WORK_SHARE;
    k->progress = show_progress;
    if (checked_add(k, l->written != NULL ? l->written : l->scenario, case_index, "") == STATUS_GOOD) {
        k->design->quick = true;
        checked_work_out(k, true);
        looking_progress_end();
    }
    text_char(t, '\n');
    if (k->fix.text != NULL && is_decided(&k->fix.design))
        checked_fix_text(t, k);
    SAY(t, "For [?the faults that it survives|a fix]: fencepost check {:shell} --case {}\n",
        k->fix.text != NULL && is_decided(&k->fix.design), l->file.path, scenario_case_name(l->scenario, case_index));
    checked_free(k);
}
