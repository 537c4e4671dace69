/* SPDX-License-Identifier: MIT
 *
 * row_data_test.c - which columns of a lock's or job's row are data, and which are notes on the grant.
 */
#include <stdio.h>
#include <string.h>

#include "model/tables/row_data.h"
#include "scenarios/language/tests/compiling.h"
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

/* 1: x is data; 0: it is a note; -1: the example has an error. */
static int x_is_data(struct example e)
{
    const struct compiled *c = plan_of_example(e);
    for (uint32_t i = 0; c != NULL && i < c->model.n_columns; i++)
        if (strcmp(c->sim.names->text[c->model.columns[i].name], "x") == 0)
            return c->model.columns[i].data_beside_grant;
    return -1;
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
