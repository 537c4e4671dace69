/* SPDX-License-Identifier: MIT
 *
 * diagnosis.c - asks `explain` for the name of the failure in a cell's example: see diagnosis.h.
 */
#include "fuzz/check/hunt/diagnosis.h"

#include <stdlib.h>

#include "fuzz/explain/explain.h"

struct diagnosis design_diagnose(const struct design *d, const struct check_cell *cell)
{
    static struct diags diags;
    const struct change change = {.half_done = true, .about = cell->rule_bit, .depth = EXPLAIN_CHAIN};
    struct diagnosis found = {.rule = NONE32};
    /* An example with the file's own faults is a case of the file as written. Any other needs its lines added. */
    struct design_file file = cell->own_faults ? (struct design_file){0} : design_with_lines(d, cell, &diags);
    const struct scenario *s = cell->own_faults ? d->written : file.scenario;
    struct explanation *x = NULL;
    if (s != NULL)
        x = explain_new(s, cell->own_faults ? cell->own_case : d->case_index, &change, &diags);
    if (x != NULL)
        found = x->diagnosis;
    if (cell->rule_bit != 0) /* a search can know of harm that a replay is too short for, such as a lost job */
        found.rule = lowest_bit(cell->rule_bit);
    explain_free(x);
    scenario_free(file.scenario);
    free(file.text);
    return found;
}
