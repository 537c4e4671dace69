/* SPDX-License-Identifier: MIT
 *
 * advice.c - the fix of `fencepost check`, as `explain` gives it.
 *
 * Its cells get less work, so that an explanation stays quick. If that leaves a cell undecided, it advises nothing.
 */
#include <stdlib.h>

#include "reports/check/checked.h"
#include "reports/cli/looking.h"
#include "reports/text/template.h"

#define WORK_SHARE 2

static bool goes_on(void *context)
{
    (void)context;
    looking_progress("looking for the smallest fix");
    return true;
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
    static struct diags diags;
    const struct check_options how = {l->file.path,           o->setting, o->n_settings, o->look.jobs,
                                      CELL_WORK / WORK_SHARE, goes_on,    NULL};
    struct checked *k = calloc(1, sizeof *k);
    t->failed |= k == NULL;
    if (k == NULL)
        return;
    k->o = o;
    k->l = l;
    k->n = 1;
    if (design_open(k->design, &how, l->written != NULL ? l->written : l->scenario, case_index, &diags)) {
        k->design->quick = true;
        check_table(k->design, 1);
        check_fix(k->design, &k->fix);
        looking_progress_end();
    }
    text_char(t, '\n');
    if (k->fix.text != NULL && is_decided(&k->fix.design))
        checked_fix_text(t, k);
    SAY(t, "For [?the faults that it survives|a fix]: fencepost check {:shell} --case {}\n",
        k->fix.text != NULL && is_decided(&k->fix.design), l->file.path, scenario_case_name(l->scenario, case_index));
    found_fix_free(&k->fix);
    design_close(k->design);
    free(k);
}
