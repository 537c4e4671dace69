/* SPDX-License-Identifier: MIT
 *
 * stopped_proof_test.c - tests the verdict of a `check` whose proof is ended by --time or Ctrl-C. The search is stopped
 * after a certain amount of work, and not of time, so the tests are repeatable.
 */
#include <stdlib.h>

#include "fuzz/check/check.h"
#include "scenarios/src/files/encoding.h"
#include "sim/tests/test.h"

#define FILE_NAME "reports/tests/check/loops/shard-leases.fence"
#define BUDGET UINT64_C(1200000000) /* so large that no estimate ends the proof */

static struct design d;

static bool has_work_left(void *most) { return d.cell[ROW_CUT].search.work < *(const uint64_t *)most; }

/* Searches only the cuts, until their exact search has done so much work. */
static enum design_verdict_kind verdict_after(uint64_t work)
{
    static struct diags diags;
    enum design_verdict_kind kind = DESIGN_ERROR;
    char *text = NULL;
    size_t n = 0;
    const struct check_options o = {.file = FILE_NAME,
                                    .workers = 1,
                                    .work = BUDGET,
                                    .goes_on = has_work_left,
                                    .context = &work,
                                    .may_reduce = true};
    if (file_read_text(FILE_NAME, &text, &n, &(int){0}) != FILE_OK)
        return kind;
    struct scenario *s = scenario_parse_loosely(text, n, FILE_NAME, NULL, 0, file_read_used, &diags);
    if (s != NULL && design_open(&d, &o, s, 0, &diags)) {
        design_leave_out(&d, ROW_CUT + 1);
        for (uint32_t row = ROW_NONE + 1; row < ROW_CUT; row++) {
            d.cell[row].kind = CELL_ABSENT;
            d.known |= ROW_BIT(row);
        }
        check_table(&d, 1);
        kind = design_verdict(&d, STRICT_NOT).kind;
    }
    design_close(&d);
    scenario_free(s);
    free(text);
    return kind;
}

SLOW_TEST("a proof that is stopped after the reduced search gives its answer")
{
    CHECK_EQ(verdict_after(BUDGET / 100), DESIGN_NO_HARM_FOUND);
    CHECK_EQ(d.work_for_proof, 0);
}

SLOW_TEST("a search that is stopped before the reduced search is undecided")
{
    CHECK_EQ(verdict_after(BUDGET / 512), DESIGN_UNDECIDED);
}
