/* SPDX-License-Identifier: MIT
 *
 * history_test.c - what a picture does not show of a history. reports/page/timeline_test.c checks the spans that are
 * drawn.
 */
#include "scenarios/history/history.h"
#include "scenarios/history/situations.h"
#include "scenarios/tests/played.h"
#include "sim/tests/test.h"

static void check_position(int verb, int field, const char *name)
{
    CHECK_STR(verb_table[verb].field_name[field], name);
}

TEST("the verbs that the history reads alike have their fields in the same positions")
{
    static const uint16_t ends[] = {V_FINISHES, V_DEAD_LETTERS, V_REWRITES};
    static const uint16_t messages[] = {V_LOSES, V_HOLDS, V_DELAYS, V_DUPLICATES, V_REORDERS};
    for (int verb = 0; verb < VERBS; verb++)
        for (int i = 0; i < verb_table[verb].fields && verb != V_REFUSES && verb != V_REVERTS; i++)
            if (strcmp(verb_table[verb].field_name[i], "token") == 0)
                check_position(verb, FIELD_TOKEN, "token");
    for (size_t i = 0; i < sizeof ends / sizeof *ends; i++)
        check_position(ends[i], FIELD_BY, "by");
    for (size_t i = 0; i < sizeof messages / sizeof *messages; i++) {
        check_position(messages[i], FIELD_TO, "to");
        check_position(messages[i], FIELD_WHAT, "what");
    }
}

#define STORY                                                                              \
    "fencepost 1\nscenario \"x\"\ncase a holds\nlock l central ttl 10s\nstore s\nnode w\n" \
    "w:\n  acquire l\n  write s 1\n  wait 30s\n"

static int64_t end_ms(const char *text, enum span_kind kind)
{
    struct played_case p = played(text, NULL, 0);
    struct history h;
    CHECK(history_make(&h, p.run));
    const struct span *s = h.spans;
    while (s != NULL && s->kind != kind)
        s = s->next;
    int64_t end = s == NULL ? -1 : s->to / NS_PER_MS;
    history_free(&h);
    played_free(&p);
    return end;
}

TEST("a lease ends when it was promised to, even if its service notices later or forgets it earlier")
{
    CHECK_EQ(end_ms(STORY "at 5s: pause l for 10s\n", SPAN_HOLDS), 15000);
    CHECK_EQ(end_ms(STORY "at 5s: pause l for 10s\n", SPAN_LEASE), 10002);
    CHECK_EQ(end_ms(STORY "at 5s: crash l for 1s losing everything\n", SPAN_HOLDS), 5000);
    CHECK_EQ(end_ms(STORY "at 5s: crash l for 1s losing everything\n", SPAN_LEASE), 10002);
}

TEST("a clock has two readings in the instant of its jump")
{
    struct played_case p = played(STORY "at 5s: wall w jumps +7s\n", NULL, 0);
    struct history h;
    CHECK(history_make(&h, p.run));
    uint32_t jump = 1;
    while (history_record(&h, jump)->verb != V_JUMPS)
        jump++;
    uint16_t machine = h.names[history_record(&h, jump)->actor].machine;
    ns before = history_clock(&h, machine, CLOCK_WALL, 5 * NS_PER_S, jump - 1);
    CHECK_EQ(history_clock(&h, machine, CLOCK_WALL, 5 * NS_PER_S, jump), before + 7 * NS_PER_S);
    history_free(&h);
    played_free(&p);
}

TEST("a service that has lost everything has no lease running and no token to remember")
{
    struct played_case p = played(STORY "at 2s: crash l for 1s losing everything\nat 4s: pause l for 1s\n"
                                        "at 2s: crash s for 1s losing everything\nat 4s: pause s for 1s\n",
                                  NULL, 0);
    struct situations found;
    CHECK(situations_of_run(&found, p.run));
    CHECK_EQ(found.n, 3);
    CHECK(situation_has(&found.set, situation_cell(STRUCK_WIPE, AT_LEASE_RUNS)));
    CHECK(situation_has(&found.set, situation_cell(STRUCK_WIPE, AT_MARKED)));
    CHECK(situation_has(&found.set, situation_cell(STRUCK_PAUSE, AT_REST)));
    played_free(&p);
}
