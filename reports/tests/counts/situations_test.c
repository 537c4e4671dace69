/* SPDX-License-Identifier: MIT
 *
 * situations_test.c - the table of situations, as text, JSON and page.
 */
#include "reports/counts/coverage.h"

#include "scenarios/tests/played.h"
#include "sim/tests/test.h"

static const char paused[] = "fencepost 1\nscenario \"x\"\ncase one holds\ncase two holds\nlock leader central ttl 9s\n"
                             "node w1\nw1:\n  acquire leader\n  work 2s\nat 1s: pause w1 for 1ms\n"
                             "[two] at 1.5s: crash w1 for 1s\n";

/* Adds a case, and before it a new file if there is a path. */
static void add(struct covered *t, const char *path, const char *case_name)
{
    struct played_case p = played(paused, case_name, 0);
    const struct outcome_file file = {.path = path, .source = paused, .scenario = p.scenario};
    CHECK(path == NULL || covered_add_file(t, path, &file));
    CHECK(p.run != NULL && covered_add_run(t, p.run));
    played_free(&p);
}

/* Two files, the first with a case, the second with two. */
static struct covered *table(const char *pages)
{
    static struct covered t;
    t = (struct covered){.pages = pages, .situations_only = true};
    add(&t, "a.fence", "one");
    add(&t, "b<c>.fence", "one");
    add(&t, NULL, "two");
    return &t;
}

static const struct matrix_cell *row(const struct covered *t, const char *name)
{
    CHECK(situation_find(name) != NONE32);
    return &t->situation[situation_find(name)];
}

TEST("a cell belongs to the first case that reached it, and counts the others")
{
    struct covered *t = table(NULL);
    CHECK_EQ(row(t, "pause:working")->cases, 3);
    CHECK_EQ(t->run[row(t, "pause:working")->run].file, 0);
    CHECK_STR(t->run[row(t, "pause:working")->run].name, "one");
    CHECK_EQ(row(t, "pause:working")->at, NS_PER_S);
    CHECK_EQ(row(t, "crash:working")->cases, 1);
    CHECK_EQ(t->run[row(t, "crash:working")->run].file, 1);
    CHECK_STR(t->run[row(t, "crash:working")->run].name, "two");
    CHECK_EQ(row(t, "crash:idle")->cases, 0);
    CHECK_EQ(t->n_runs, 3);
    covered_free(t);
}

TEST("what no run can reach is left out of every count, and reached all the same is told")
{
    struct covered *t = table(NULL);
    struct situation_count all = situation_table_count(t, SIDES), side = situation_table_count(t, SIDE_PROGRAM);
    CHECK_EQ(all.reached, 2);
    CHECK_EQ(side.reached, 2);
    CHECK(side.never > 0 && all.never > side.never && all.reachable > side.reachable);
    CHECK_EQ(situation_table_contradiction(t), NONE32);
    uint32_t cell = situation_find("slow:idle");
    t->situation[cell].cases = 1;
    CHECK_EQ(situation_table_contradiction(t), cell);
    CHECK_EQ(situation_table_count(t, SIDES).reached, 2);
    t->situation[cell].cases = 0;
    covered_free(t);
}

static bool says(struct text *t, const char *what) { return strstr(text_c(t), what) != NULL; }

TEST("as text: a line a cell, with the first case, the reason, or nothing")
{
    struct covered *t = table(NULL);
    struct text out = {0};
    situation_table_text(&out, t);
    CHECK(says(&out, "\n  pause:working                                 3  a.fence:one 1.000s\n"));
    CHECK(says(&out, "\n  crash:idle                                    -\n"));
    CHECK(says(&out, "  never: only a service can be slow to answer\n"));
    CHECK(says(&out, "\n2 scenarios, 3 cases: 2 of "));
    text_free(&out);
    covered_free(t);
}

TEST("as JSON: every cell once")
{
    struct covered *t = table(NULL);
    struct text out = {0};
    situation_table_json(&out, t);
    CHECK(says(&out, "{\"scenarios\":2,\"cases\":3,\"reachable\":"));
    CHECK(says(&out, "{\"cell\":\"pause:working\",\"words\":\"pause, working under a lock\",\"victims\":\"programs\","
                     "\"cases\":3,\"first\":{\"file\":\"a.fence\",\"case\":\"one\",\"at_ns\":1000000000},"
                     "\"never\":null}"));
    CHECK(says(&out, "\"cell\":\"crash:idle\",\"words\":\"crash, holding nothing, asking for nothing\",\"victims\":"
                     "\"programs\",\"cases\":0,\"first\":null,\"never\":null}"));
    text_free(&out);
    covered_free(t);
}

TEST("the page has a number for each cell, a link to the first run, what is missing in words, and the reasons")
{
    struct covered *t = table("pages");
    struct text out = {0}, again = {0};
    situation_page(&out, t);
    CHECK(says(&out,
               "<td class=\"more\"><a href=\"pages/a.html#case=one&amp;t=1.000\" title=\"a.fence, case one, 1.000s\">3"
               "</a></td>"));
    CHECK(says(
        &out,
        "<td class=\"one\"><a href=\"pages/b%3cc%3e.html#case=two&amp;t=1.500\" title=\"b&lt;c&gt;.fence, case two, "));
    CHECK(says(&out, "<td class=\"none\">0</td>"));
    CHECK(says(&out, "<td class=\"cannot\" title=\"only a service can be slow to answer\">cannot</td>"));
    CHECK(says(&out, "<li>crash, holding nothing, asking for nothing: <code>crash:idle</code></li>"));
    CHECK(says(&out, "<li>only a service can be slow to answer: <code>slow:idle</code>, <code>slow:acquiring</code>"));
    CHECK(says(&out, "<p>2 of "));
    CHECK(!says(&out, "<script"));
    situation_page(&again, t);
    CHECK_STR(text_c(&again), text_c(&out));
    text_free(&out);
    text_free(&again);
    covered_free(t);
}

TEST("a scenario without a page is named, and leads nowhere")
{
    struct covered *t = table(NULL);
    struct text out = {0};
    situation_page(&out, t);
    CHECK(says(&out, "<span title=\"a.fence, case one, 1.000s\">3</span>"));
    CHECK(!says(&out, "<a "));
    text_free(&out);
    covered_free(t);
}

TEST("where all is reached, the page says so")
{
    struct covered *t = table(NULL);
    struct text out = {0};
    for (uint32_t i = 0; i < SITUATION_CELLS; i++)
        if (situation_is(i) && situation_never(i) == NULL && t->situation[i].cases == 0) {
            t->situation[i].cases = 1;
            t->situation[i].run = 0;
        }
    situation_page(&out, t);
    CHECK(says(&out, "The scenarios reach every possible situation."));
    CHECK(!says(&out, "<td class=\"none\">"));
    text_free(&out);
    covered_free(t);
}

TEST("a table that has no memory says so")
{
    if (!test_counts_allocations()) {
        test_skip("allocations cannot be made to fail here");
        return;
    }
    struct played_case p = played(paused, "one", 0);
    const struct outcome_file file = {.path = "a.fence", .source = paused, .scenario = p.scenario};
    for (int64_t nth = 1; nth <= 5; nth++) {
        struct covered t = {0};
        test_fail_allocation(nth);
        CHECK(!covered_add_file(&t, file.path, &file));
        test_fail_allocation(0);
        covered_free(&t);
    }
    played_free(&p);
}
