/* SPDX-License-Identifier: MIT
 *
 * template_test.c - tests SAY() and PHRASE(). reports/text/template.h describes their syntax.
 */
#include "reports/text/template.h"

#include "model/plan/words.h"
#include "sim/tests/test.h"

enum { N_W1, N_LEDGER, N_TEXT };
static const char *const texts[] = {"w1", "ledger", "{a}"};
static const struct names names = {3, texts, NULL};
static const struct sim_plan plan = {.names = &names, .verbs = verb_table, .n_verbs = VERBS};
static const struct record commit = {.at = 13 * NS_PER_S,
                                     .actor = N_LEDGER,
                                     .verb = V_COMMITS,
                                     .object = N_W1,
                                     .tag = {[COMMITS_TOKEN] = TAG_INT, [COMMITS_VALUE] = TAG_TEXT},
                                     .field = {[COMMITS_TOKEN] = 7, [COMMITS_VALUE] = N_TEXT}};
static const struct record stop = {.actor = N_W1, .verb = V_STOPS, .object = NONE16}, *const no_record = NULL;

static void is(struct text t, const char *expected)
{
    CHECK_STR(text_c(&t), expected);
    text_free(&t);
}

TEST("gaps take the arguments in order, each in its form")
{
    is(PHRASE("{} {} {}", "a", -1, UINT64_MAX), "a -1 18446744073709551615");
    is(PHRASE("{:time} {:duration} {:grouped}", NS_PER_S, 90 * NS_PER_S, 1234), "1.000s 1m30s 1,234");
    is(PHRASE("{:shown} {:quoted} {:shell} {:json}", "\033", "a", "a b", (char *)NULL), "\\x1b \"a\" 'a b' null");
    is(PHRASE("{#case|cases}, [{#gap|gaps}]", 1, 0), "1 case, 0 gaps");
    is(PHRASE("{:name} and {:name}", &plan, N_W1, NONE16), "w1 and somebody");
}

TEST("arguments and escaped characters are not read as a template")
{
    is(PHRASE("\\[{}\\] | \\{}", "[{}|"), "[[{}|] | {}");
}

TEST("a named argument fills any number of gaps")
{
    is(PHRASE("{n:duration} {} {n}[ {no}]", NAMED("no", ""), NAMED("n", 1000), NAMED("unused", PHRASE("x")), 2),
       "1us 2 1000");
}

TEST("a phrase is escaped as a whole")
{
    is(PHRASE("{:html} {:link} {:shell}", PHRASE("<{}>", 1), "a b", PHRASE("")), "&lt;1&gt; a%20b ''");
}

TEST("gaps read two records")
{
    is(PHRASE("{object} wrote {value} at {at}; {b.event}", &plan, &commit, &stop),
       "w1 wrote \"{a}\" at 13.000s; w1 stops");
    is(PHRASE("{token} {object}", &plan, &stop), "none somebody");
}

TEST("brackets give the first choice that has no empty gap")
{
    is(PHRASE("[{key}|{actor}|x][ token {token}][ after {b.at}]", &plan, &commit, no_record), "ledger token 7");
    is(PHRASE("[a[ {key}] {token}][b[ {token}] {key}][{key}[c|d]]", &plan, &commit), "a 7");
    is(PHRASE("[a{}|b{}|c]{}", "", (char *)NULL, 1), "c1");
}

TEST("a condition chooses, and the part that is left out still takes its arguments")
{
    is(PHRASE("[?{}|{}] {}", true, 1, 2, 3), "1 3");
    is(PHRASE("[?[?{:name}|b]|c{}] {}", false, true, 999, "", 3), "c 3");
}

static bool add_verb(struct text *t, const void *context, const char *word, const struct record *r)
{
    if (strcmp(word, "verb") != 0)
        return false;
    text_add(t, ((const struct verb *)context)[r->verb].name);
    return true;
}

TEST("a vocabulary adds words")
{
    struct vocabulary more = {add_verb, verb_table};
    is(PHRASE("{actor} {verb}, {b.verb}", &plan, &commit, &stop, more), "ledger commits, stops");
}

TEST("a phrase fills a gap, and passes on that memory ran out")
{
    struct text t = {0}, failed = {.failed = true};
    is(PHRASE("a {}[ c{}]", PHRASE("b{}", 1), &t), "a b1");
    SAY(&t, "[{}]", &failed);
    CHECK(t.failed);
    CHECK(PHRASE("[{}]", failed).failed);
}

static struct text scratch;
static void fill_with_a_string(void *template) { SAY(&scratch, (char *)template, &plan, &commit, "a"); }

TEST("a template that does not fit its arguments fails an assertion")
{
    char wrong[][16] = {"", "{}{}", "{:time}", "{:shwon}", "{}[{tokn}]", "[{}", "{}]", "{", "[?a]", "{}[[[[[[["};
    const char *expression;
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++)
        CHECK(test_asserts(fill_with_a_string, wrong[i], &expression));
    text_free(&scratch);
}

TEST("a gap can be a column, or be escaped for a page")
{
    struct text t = PHRASE("{:<4}|{:>4}|{:>2}|{:html}|{:link}", "a", 12, PHRASE("long"), PHRASE("<{}>", 1), "a b");
    CHECK_STR(text_c(&t), "a   |  12|long|&lt;1&gt;|a%20b");
    text_free(&t);
}
