/* SPDX-License-Identifier: MIT
 *
 * skipped_polls_test.c - tests the approximate search of `check` that skips idle polls (fuzz/check/prove/polls.h).
 *
 * The tests force that search with `skips_polls`, because in `check` the exact search may find a bug first. Each
 * searches one kind of fault in a file of polls/, and replays the result with the file's real timing.
 */
#include <stdio.h>
#include <stdlib.h>

#include "fuzz/check/check.h"
#include "scenarios/src/files/encoding.h"
#include "sim/tests/test.h"

static bool always(void *context) { return context == NULL; }

struct searched {
    struct check_cell cell;
    enum finding_kind as_written; /* the result of replaying the cell's faults with every poll */
};

static struct searched search(const char *name, enum row row)
{
    static struct design d;
    static struct diags diags;
    struct searched out = {0};
    char path[128], *text = NULL;
    size_t n = 0;
    int error = 0;
    (void)snprintf(path, sizeof path, "reports/tests/check/polls/%s.fence", name);
    const struct check_options o = {.file = path, .workers = 1, .work = 300000000, .goes_on = always};
    if (file_read_text(path, &text, &n, &error) != FILE_OK)
        return out;
    struct scenario *s = scenario_parse_loosely(text, n, path, NULL, 0, file_read_used, &diags);
    if (s != NULL && design_open(&d, &o, s, 0, &diags)) {
        d.skips_polls = d.quick = true;
        design_leave_out(&d, row + 1);
        check_table(&d, 1);
        struct cell_run x = design_replay(&d, &d.cell[row]);
        out = (struct searched){d.cell[row], cell_run_kind(&x)};
        cell_run_free(&x);
    }
    design_close(&d);
    scenario_free(s);
    free(text);
    return out;
}

/* Expects that the systematic search finds the harm, without random samples. */
static void sweep_finds(const char *name)
{
    const struct searched x = search(name, ROW_WORKER_PAUSES);
    CHECK_EQ(x.cell.kind, CELL_HARM);
    CHECK_EQ(x.as_written, CELL_HARM);
    CHECK_EQ(x.cell.sample.played, 0);
    CHECK(x.cell.search.reached.polls.rounds > 0);
}

SLOW_TEST("a skipped poll wakes when time makes its statement match") { sweep_finds("narrow-grace-plain-table"); }
SLOW_TEST("a skipped poll wakes when time changes an answer") { sweep_finds("narrow-grace-look-first"); }
SLOW_TEST("a skipped poll wakes when its own clock passes a limit") { sweep_finds("narrow-waiter-clock"); }
SLOW_TEST("a skipped poll wakes when a key expires") { sweep_finds("ttl-key-grace"); }
SLOW_TEST("a skipped poll sees a state that is briefer than its period")
{
    sweep_finds("narrow-window-shorter-than-poll");
}

SLOW_TEST("samples with the real timing find harm that needs a late poll")
{
    const struct searched x = search("missed-window", ROW_WORKER_PAUSES);
    CHECK_EQ(x.cell.kind, CELL_HARM);
    CHECK_EQ(x.as_written, CELL_HARM);
}

TEST("a finding that does not replay as written is neither harm nor safe")
{
    const struct searched x = search("between-two-polls", ROW_NONE);
    CHECK_EQ(x.cell.kind, CELL_UNDECIDED);
    CHECK_EQ(x.cell.why, OPEN_BY_POLL);
}
