/* SPDX-License-Identifier: MIT
 *
 * proof_test.c - a cell becomes safe only with the record of complete searches.
 */
#include "fuzz/check/prove/proof.h"

#include "sim/tests/test.h"

struct attempt {
    struct check_cell cell;
    bool is_design_unsafe;
};

static void make_safe(void *context)
{
    struct attempt *a = context;
    cell_make_safe(&a->cell, &a->cell.search.record, a->is_design_unsafe);
}

/* The file's timing was swept to its end, and then this one. */
static struct attempt after_sweep(struct explored second, bool has_harm)
{
    struct attempt a = {.cell.kind = CELL_NO_HARM_SEEN};
    const struct search_record more = record_of_sweep(&second, has_harm);
    a.cell.search.record = record_of_sweep(&(struct explored){.rest = EXPLORE_COMPLETE}, false);
    record_join(&a.cell.search.record, &more);
    a.cell.search.record.has_all_timings = true;
    return a;
}

static struct attempt complete(void) { return after_sweep((struct explored){.rest = EXPLORE_COMPLETE}, false); }

static bool is_refused(struct attempt a) { return test_asserts(make_safe, &a, NULL); }

TEST("complete sweeps of all timings make a cell safe")
{
    struct attempt a = complete();
    make_safe(&a);
    CHECK_EQ(a.cell.kind, CELL_SAFE);
}

TEST("one sweep that is unfinished, has a run without a verdict, or has harm, makes no cell safe")
{
    CHECK(is_refused(after_sweep((struct explored){.rest = EXPLORE_STEPS}, false)));
    CHECK(is_refused(after_sweep((struct explored){.rest = EXPLORE_UNDECIDED}, false)));
    CHECK(is_refused(after_sweep((struct explored){.rest = EXPLORE_COMPLETE, .not_compared = 1}, false)));
    CHECK(is_refused(after_sweep((struct explored){.rest = EXPLORE_COMPLETE, .too_short = 1}, false)));
    CHECK(is_refused(after_sweep((struct explored){.rest = EXPLORE_COMPLETE}, true)));
}

TEST("samples and reduced searches make no cell safe")
{
    struct attempt sampled = {.cell = {.kind = CELL_NO_HARM_SEEN, .sample.played = 2000}}, reduced = complete();
    sampled.cell.search.record.has_all_timings = true;
    reduced.cell.search.reached.is_reduced = true;
    CHECK(is_refused(sampled));
    CHECK(is_refused(reduced));
}

TEST("the file's timing alone is enough only in a design that is unsafe anyway")
{
    struct attempt a = complete();
    a.cell.search.record.has_all_timings = false;
    CHECK(is_refused(a));
    a.is_design_unsafe = true;
    CHECK(!is_refused(a));
}
