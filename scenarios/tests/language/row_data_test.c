/* SPDX-License-Identifier: MIT
 *
 * row_data_test.c - which columns of a lock's or job's row are data, and which are notes on the grant.
 */
#include <stdio.h>
#include <string.h>

#include "model/program/access.h"
#include "model/tables/row_data.h"
#include "scenarios/tests/language/compiling.h"
#include "sim/tests/test.h"

#define LOCK "as lock owner who until ends"
#define ALIVE "as lock owner who alive ends > now and x != none"
#define QUEUE "as queue owner who until ends running state = \"run\" done state = \"done\""

struct example {
    const char *table;    /* its `as` line */
    const char *first;    /* the value of x at the start */
    const char *in_claim; /* what the claim sets besides the owner and the lease */
    const char *later;    /* what a later update sets */
};

static const struct compiled *plan_of_example(struct example e)
{
    static char text[1024];
    (void)snprintf(text, sizeof text,
                   "fencepost 2\ncase a holds\ntable t\n  %s\n  row r x %s who none ends 0s state \"new\"\nnode w\nw:\n"
                   "  update t/r set who me ends now + 10s %s where ends < now\n  update t/r set %s where who = me\n",
                   e.table, e.first, e.in_claim, e.later);
    return plan_of(text, 0);
}

/* NULL: the example has an error, or no such column. */
static const struct column_plan *column_named(const struct compiled *c, const char *name)
{
    for (uint32_t i = 0; c != NULL && i < c->model.n_columns; i++)
        if (strcmp(c->sim.names->text[c->model.columns[i].name], name) == 0)
            return &c->model.columns[i];
    return NULL;
}

/* 1: x is data; 0: it is a note; -1: the example has an error. */
static int x_is_data(struct example e)
{
    const struct column_plan *found = column_named(plan_of_example(e), "x");
    return found == NULL ? -1 : found->data_beside_grant;
}

TEST("times, counts, names and constants that go with a grant are notes")
{
    static const struct example notes[] = {
        {LOCK, "0s", "x now", "who none"},
        {LOCK, "0s", "x now", "x now"},
        {LOCK, "0", "x x + 1", "x x + 1"},
        {LOCK, "0", "x x + 1", "x 0"},
        {LOCK, "none", "x me", "x none"},
        {LOCK, "1", "", "who none x none"},
        {LOCK, "\"new\"", "x \"busy\"", "who none x \"free\""},
        {ALIVE, "0s", "", "x now"},
        {ALIVE, "0", "x x + 5", "who none"},
        {QUEUE, "none", "", "state \"new\" x \"timeout\""},
        {QUEUE, "0", "", "who none x x + 1"},
    };
    for (size_t i = 0; i < sizeof notes / sizeof *notes; i++)
        CHECK(x_is_data(notes[i]) == 0);
}

TEST("any other value makes a column data, whichever statement sets it")
{
    static const struct example data[] = {
        {LOCK, "0", "x x - 10", "who none"},
        {LOCK, "0", "x x - 1", "who none"},
        {LOCK, "0", "x x + x", "who none"},
        {LOCK, "0s", "", "x now"},
        {LOCK, "0", "", "ends now + 10s x x + 1"},
        {LOCK, "0", "x 0", "who none x 7"},
        {LOCK, "none", "x none", "x 7"},
        {LOCK, "1", "", "x 1"},
        {LOCK, "1", "", "x none"},
        {LOCK, "none", "x me", "x me"},
        {LOCK, "none", "x none", "who none x \"ok\""},
        {LOCK, "none", "x \"busy\"", "x \"ok\""},
        {ALIVE, "0", "", "x x + 10"},
        {QUEUE, "none", "", "state \"done\" x \"ok\""},
        {QUEUE, "0", "", "state \"new\" x x + 10"},
        {QUEUE, "0", "", "state \"run\" x 10"},
        {QUEUE, "0", "", "state me x 10"},
    };
    for (size_t i = 0; i < sizeof data / sizeof *data; i++)
        CHECK(x_is_data(data[i]) == 1);
}

static bool last_update_is_watched(struct example e)
{
    const struct compiled *c = plan_of_example(e);
    for (uint32_t pc = c == NULL ? 0 : c->model.n_code; pc-- > 0;)
        if (c->model.code[pc].op == OP_UPDATE)
            return statement_writes_under_grant(&c->model, &c->model.code[pc]);
    return false;
}

TEST("no-stale-write watches data that is set with a release, but leaves the end of a job to the rules for jobs")
{
    CHECK(last_update_is_watched((struct example){LOCK, "none", "", "who none x me"}));
    CHECK(last_update_is_watched((struct example){QUEUE, "none", "", "ends now + 10s x me"}));
    CHECK(!last_update_is_watched((struct example){QUEUE, "none", "", "state \"done\" x me"}));
    CHECK(!last_update_is_watched((struct example){LOCK, "0s", "x now", "x now"}));
}

#define BY_NAME "update t/r set who me ends now + 10s where ends < now"
#define BY_KEY "update t/[me] set who me ends now + 10s where ends < now"

struct program {
    const char *table, *claim, *later; /* the `as` line, and two statements */
};

static const struct compiled *plan_of_program(struct program e)
{
    static char text[1024];
    (void)snprintf(text, sizeof text,
                   "fencepost 2\ncase a holds\ntable t\n  %s\n  row r x 0 y 0s who none ends 0s state \"new\"\n"
                   "  row d x 1\nnode w\nw:\n  %s\n  %s\n",
                   e.table, e.claim, e.later);
    return plan_of(text, 0);
}

/* 1: the last statement is a step of the lock or queue; 0: it is not; -1: the example has an error. */
static int last_serves_grant(struct program e)
{
    const struct compiled *c = plan_of_program(e);
    for (uint32_t pc = c == NULL ? 0 : c->model.n_code; pc-- > 0;)
        if (step_writes_rows(&c->model.code[pc]))
            return statement_serves_grant(&c->model, &c->model.code[pc]);
    return -1;
}

TEST("whatever takes, renews, prepares or gives up a grant is a step of the lock or queue")
{
    static const struct program steps[] = {
        {LOCK, BY_NAME, "update t/r set ends now + 10s"},
        {LOCK, BY_NAME, "update t/r set x 0 who none"},
        {LOCK, BY_NAME " and x = 0", "update t/r set x x + 1"},
        {LOCK, BY_NAME, "update t/r set who none where y + 5s < now\n  update t/r set y now"},
        {LOCK, "update t/r set who me where x = 0", "update t/r set x x + 1"},
        {"as lock owner who token x until ends", BY_NAME, "update t/r set x x + 1"},
        {"as lock owner who\n  expire at y", BY_NAME, "update t/r set y now + 10s"},
        {ALIVE, BY_NAME, "update t/r set x 5"},
        {QUEUE, BY_NAME, "update t/r set state \"done\""},
        {QUEUE, BY_NAME, "insert t/[next] x 1"},
        {"", BY_NAME, "update t/r set who none"},
        {LOCK, BY_NAME, "insert t/r x 0"},
        {LOCK, BY_KEY, "insert t/[me] who none"},
        {LOCK, BY_NAME, "delete t/r"},
        {LOCK, BY_KEY, "delete t/[me]"},
        {LOCK, BY_NAME, "delete t/[me] where who = me"},
        {LOCK, BY_NAME " as held", "delete held"},
        {LOCK, BY_NAME, "delete all t where ends < now"},
        {"as lock owner who token x until ends", BY_NAME, "delete first t where x = 1"},
    };
    for (size_t i = 0; i < sizeof steps / sizeof *steps; i++)
        CHECK(last_serves_grant(steps[i]) == 1);
}

TEST("a write that cannot change who holds a row is no step of the lock or queue")
{
    static const struct program others[] = {
        {LOCK, BY_NAME, "update t/r set x x + 1"},
        {LOCK, BY_NAME, "update t/r set x none"},
        {"as lock owner who token x until ends", BY_NAME, "update t/r set x x + 10"},
        {LOCK "\n  expire at y", BY_NAME, "update t/r set y now + 1h"},
        {QUEUE, BY_NAME, "update t/r set state me"},
        {"", BY_NAME, "update t/r set x x + 1"},
        {LOCK, BY_NAME, "insert t/[next] who none x 10"},
        {LOCK, BY_KEY, "insert t/[next] x 10"},
        {LOCK, BY_NAME, "delete t/d"},
        {LOCK, BY_NAME, "delete t/[me]"},
        {LOCK, BY_KEY, "delete first t where x > 0"},
    };
    for (size_t i = 0; i < sizeof others / sizeof *others; i++)
        CHECK(last_serves_grant(others[i]) == 0);
}

/* 1 or 0; -1: the example has an error. */
static int marks_progress_after(const char *claim, const char *column, const char *later)
{
    const struct column_plan *found = column_named(plan_of_program((struct program){LOCK, claim, later}), column);
    return found == NULL ? -1 : found->marks_progress;
}

static int marks_progress(const char *column, const char *later)
{
    return marks_progress_after(BY_NAME, column, later);
}

TEST("a constant that only claims set and test marks progress, and is no note")
{
    const char *marks = "update t/r set who me x 1 where x = 0", *release = "update t/r set who none";
    CHECK(marks_progress_after(marks, "x", release) == 1);
    CHECK(marks_progress_after(marks, "x", "update t/r set who none x 0") == 0);
    CHECK(marks_progress_after(marks, "x", "update t/r set who me x 2 where x != 2") == 1);
    CHECK(marks_progress_after(marks, "x", "delete t/r") == 0);
    CHECK(marks_progress_after("update t/r set who me x 1 where ends < now", "x", release) == 0);
    CHECK(marks_progress_after("update t/r set who me x x + 1 where x < 3", "x", release) == 0);
}

TEST("the time of a claim marks progress if it keeps the next claim from a free row")
{
    const char *release = "update t/r set who none";
    const char *hourly = "update t/r set who me y now where (who = none or ends < now) and (y = none or y + 1h < now)";
    CHECK(marks_progress_after(hourly, "y", release) == 1);
    CHECK(marks_progress_after(hourly, "y", "update t/r set who none y 0s") == 0);
    CHECK(marks_progress_after("update t/r set who me y now where ends < now or y + 1h < now", "y", release) == 0);
    CHECK(marks_progress_after("update t/r set who me y now where not (y + 1h > now) and no t where x = 1 or x = 2",
                               "y", release) == 1);
    CHECK(marks_progress_after("update t/r set who me y now where ends < now", "y", release) == 0);
    CHECK(marks_progress_after("update t/r set who me y now", "y", release) == 0);
    CHECK(marks_progress_after("update t/r set who me ends now + 1h where ends < now", "ends", release) == 0);
}

TEST("data marks progress only if no statement can set it back")
{
    CHECK(marks_progress("x", "update t/r set x 1\n  update t/r set x 1") == 1);
    CHECK(marks_progress("x", "update t/r set x x + 1\n  update t/r set x x + 1") == 1);
    CHECK(marks_progress("x", "update t/r set x x - 10") == 1);
    CHECK(marks_progress("x", "update t/r set x 1\n  update t/r set x 0") == 0);
    CHECK(marks_progress("state", "update t/r set state \"busy\"\n  update t/r set state \"free\"") == 0);
    CHECK(marks_progress("x", "update t/r set x x + 1\n  update t/r set x x - 1") == 0);
    CHECK(marks_progress("x", "update t/r set x x + 10\n  update t/r set x x - 10") == 0);
    CHECK(marks_progress("x", "update t/r set x 1\n  delete t/r") == 0);
}
