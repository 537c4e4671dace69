/* SPDX-License-Identifier: MIT
 *
 * advice.c - computes the table of a copy of the design, whose `may` lines are replaced: see advice.h.
 */
#include "fuzz/check/answer/advice.h"

#include <stdlib.h>

#include "fuzz/check/answer/verdict.h"
#include "fuzz/check/prove/table.h"

bool design_is_decided_with(const struct design *whole, const char *may_line)
{
    static struct diags diags;
    struct check_options o = *whole->o;
    struct narrowing old_lines = {0};
    struct check_cell new_line = {0};
    struct design d = {.o = &o, .written = whole->written, .case_index = whole->case_index, .narrowing = &old_lines};
    o.work /= SHARE_ADVICE;
    o.lines = false;      /* no report by line is needed */
    o.may_reduce = false; /* a reduced search proves nothing */
    /* At first `d` only serves to print the file, without its `may` lines and with the new one. design_open() then
     * overwrites it with the design of that text. */
    for (uint32_t i = 0; i < n_allowing(whole->c); i++)
        line_set_put(&old_lines.without_lines, whole->c->mays[i].line, true);
    cell_add_line(&new_line, may_line);
    const struct design_file changed = design_with_lines(&d, &new_line, &diags);
    const bool opened = changed.scenario != NULL && design_open(&d, &o, changed.scenario, whole->case_index, &diags);
    if (opened)
        check_table(&d, 1);
    const bool is_decided = opened && design_worst(&d) != CELL_UNDECIDED;
    design_close(&d);
    scenario_free(changed.scenario);
    free(changed.text);
    return is_decided;
}
