/* SPDX-License-Identifier: MIT
 *
 * stopped_rules_test.c - if --time ends `check` right after its table, a rule of the file that an example breaks is
 * still violated, and leads the answer. No clock stops the search here, so the tests are repeatable.
 */
#include <stdio.h>

#include "fuzz/check/check.h"
#include "scenarios/tests/language/reading.h"
#include "sim/tests/test.h"

#define BUDGET UINT64_C(10000000)

static bool has_time_left(void *is_over) { return !*(const bool *)is_over; }

/* The overlap breaks single-holder first, and so the table names only that. */
static void check_leads_with_own_rule(const char *work, enum row row)
{
    static struct diags diags;
    static struct design d;
    char text[512];
    bool is_over = false;
    (void)snprintf(text, sizeof text,
                   "fencepost 2\nlock item central ttl 20s\nnode a b\nstart b at 1s\n"
                   "a, b:\n  acquire item\n  let my.held = 1\n  work %s\n  let my.held = 0\n  release item\n"
                   "may pause a\nrule one-inside \"two never work under the lock at once\"\n"
                   "  always: expect not (a.my.held = 1 and b.my.held = 1)\n",
                   work);
    const struct check_options o = {
        .file = "", .workers = 1, .work = BUDGET, .goes_on = has_time_left, .context = &is_over};
    struct scenario *s = reads(text);
    if (s != NULL && design_open(&d, &o, s, 0, &diags)) {
        check_table(&d, 1);
        is_over = true;
        CHECK(d.cell[row].kind == CELL_HARM && d.cell[row].rule_bit != RULE_BIT(INVARIANTS));
        CHECK(check_requirements(&d, true));
    }
    const struct requirement *first = d.answer == NULL ? NULL : answer_first(d.answer, REQUIREMENT_BROKEN);
    CHECK_STR(first == NULL ? "none" : first->rule, "one-inside");
    CHECK(first != NULL && first->row == row);
    design_close(&d);
    scenario_free(s);
}

TEST("a rule that the run without faults breaks is violated, although its own search never began")
{
    check_leads_with_own_rule("40s", ROW_NONE);
}

TEST("so is a rule that the example of a single fault breaks") { check_leads_with_own_rule("5s", ROW_WORKER_PAUSES); }
