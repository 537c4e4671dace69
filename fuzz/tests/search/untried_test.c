/* SPDX-License-Identifier: MIT
 *
 * untried_test.c - a search tries whatever a `may` line allows, or says that it does not. The kinds and their options
 * come from fault_table. For each, a rule forbids the fault's event and its effect. The search has to break it.
 */
#include "fuzz/search/untried.h"

#include <stdio.h>

#include "fuzz/exhaust/explore.h"
#include "scenarios/tests/language/reading.h"
#include "sim/tests/test.h"

static const char world[] = "fencepost 2\n"
                            "lock l central ttl 10s\n"
                            "store s\n"
                            "table t at db\n  in memory\n  row r v 0\n"
                            "node a b\n"
                            "a:\n"
                            "  on failure: go on\n"
                            "  if my.id = none:\n    let my.id = 1\n    save my.id\n    effect \"first save\"\n"
                            "  acquire l\n"
                            "  write s 1\n"
                            "  update t/r set v 1\n"
                            "  send b \"x\"\n"
                            "  send b \"x\"\n"
                            "  effect \"e\"\n"
                            "  work 1s\n"
                            "a.two: wait 1s\n"
                            "b:\n"
                            "  receive within 1s\n"
                            "  require wall > 0s\n";

static const struct target {
    const char *written, *actors;
    const char *loss; /* what shows that it has lost its data */
} targets[] = {
    {"", "a b l s t", "effect \"first save\" 2 times"},
    {"a", "a", "effect \"first save\" 2 times"},
    {"a.two", "a", NULL},
    {"l", "l", NULL},
    {"s", "s", "s commits a and s = none"},
    {"db", "db t", "t sets t/r.v and t/r.v = 0"},
    {"a b", "a b", "effect \"first save\" 2 times"},
    {"a - s", "a", NULL},
    {"a -> s", "a", NULL},
    {"s -> a", "a", NULL},
    {"a - b", "a", NULL},
    {"a - db", "a", NULL},
};

static const struct option {
    const char *gap, *written;
} options[] = {{"", ""},
               {"{losing}", "losing everything"},
               {"{losing}", "losing unsynced"},
               {"{losing}", "losing memory"},
               {"{holding}", "holding"}};

static const char *effect_of(const struct option *o, const struct target *t)
{
    if (strcmp(o->written, "holding") == 0)
        return "net holds";
    if (strcmp(o->written, "losing everything") == 0)
        return t->loss != NULL ? t->loss : "victim crashes losing everything";
    if (strcmp(o->written, "losing memory") == 0 && strcmp(t->written, "db") == 0)
        return t->loss;
    if (strcmp(o->written, "losing unsynced") == 0 && strcmp(t->written, "s") == 0)
        return "victim crashes losing unsynced";
    return "1 = 1"; /* there is no option, or nothing of that kind to lose */
}

/* Returns whether the fault struck. */
static bool try_line(const struct fault_row *row, const struct option *o, const struct target *t)
{
    char text[2048];
    const char *verb = row->verb != NONE16 ? verb_table[row->verb].name : "loses";
    const int n = snprintf(text, sizeof text, "%smay %s %s %s\nmay drift b\n", world, row->may, t->written,
                           row == &fault_table[FAULT_SKEW] ? "up to 1s" : o->written);
    if (problem(text)[0] != '\0')
        return false;
    (void)snprintf(text + n, sizeof text - (size_t)n,
                   "group victim = %s\nrule calm \"x\"\n  always: expect not ((victim %s or net %s) and %s)\n",
                   t->actors, verb, verb, effect_of(o, t));
    struct scenario *s = reads(text);
    struct space *sp = NULL;
    struct diags diags;
    struct explored x = {0};
    if (s != NULL && space_new(s, 0, 0, 0, 0, &diags, &sp) == SPACE_OK) {
        struct caveats untried = {0};
        caveats_add_untried(&sp->arena, &untried, sp, NULL);
        explore(sp, &(struct explore_options){.faults = 1, .wanted = RULES_OF_FILE, .memory = 1 << 26}, &x);
        const bool is_partly_tried = x.found && strcmp(t->written, "a b") == 0;
        if ((x.found == (untried.list.n > 0) && !is_partly_tried) || (x.found && x.schedule.n == 0))
            test_failed(__FILE__, __LINE__, "may %s %s %s: found %d", row->may, t->written, o->written, x.found);
    }
    CHECK(sp != NULL);
    space_free(sp);
    scenario_free(s);
    return x.found;
}

TEST("each fault that a `may` line allows strikes with its option, or is named as not tried")
{
    CHECK_STR(problem(world), "");
    for (const struct fault_row *row = fault_table; row < fault_table + FAULTS; row++)
        for (size_t i = 0; row->may != NULL && i < sizeof options / sizeof *options; i++) {
            /* Only nodes in C have failure points: model/tests/native/native_test.sh searches them. */
            if (strstr(row->form, options[i].gap) == NULL || row->hits == HITS_POINT)
                continue;
            uint32_t struck = 0;
            for (size_t k = 0; k < sizeof targets / sizeof *targets; k++)
                struck += try_line(row, &options[i], &targets[k]);
            if (struck < 2)
                test_failed(__FILE__, __LINE__, "may %s %s strikes %u targets", row->may, options[i].written, struck);
        }
}
