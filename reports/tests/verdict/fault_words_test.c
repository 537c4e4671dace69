/* SPDX-License-Identifier: MIT
 *
 * fault_words_test.c - compiles fault lines in a small scenario, and checks their English sentences.
 */
#include "reports/verdict/fault_words.h"

#include "model/plan/words.h"
#include "reports/text/template.h"
#include "sim/types/fault_table.h"

#include "sim/tests/test.h"

static struct scenario *scenario;

static const struct compiled *case_with(const char *line)
{
    static struct diags diags;
    struct text t = PHRASE("fencepost 2\nlock account central ttl 5s\nstore db\nnode w1 a b n1 n2 n3 app\n"
                           "w1, a, b, n1, n2, n3, app:\n  acquire account\n  write db/x 1\n  send others \"hi\"\n"
                           "  receive within 1s\n{}\n",
                           line);
    scenario = scenario_parse_loosely(text_c(&t), t.n, "a.fence", NULL, 0, NULL, &diags);
    text_free(&t);
    const struct compiled *c = scenario == NULL ? NULL : scenario_compile(scenario, 0, 0, 0, &diags);
    ASSERT(c != NULL);
    return c;
}

static void close_case(const struct compiled *c)
{
    compiled_free(c);
    scenario_free(scenario);
}

static void says(const char *line, const char *sentence)
{
    const struct compiled *c = case_with(line);
    const struct listed_fault f = fault_listed(&c->sim, 0);
    struct text t = fault_sentence(c, &f);
    CHECK_STR(text_c(&t), sentence);
    text_free(&t);
    close_case(c);
}

TEST("a fault line reads as a sentence, with its moment, its count and its ending")
{
    says("at 5s: pause w1 for 40s", "At 5s, w1 pauses for 40s.");
    says("at 0s: crash a b", "At 0s, each of a b crashes.");
    says("after n1 failed timeout #3: cut n1 - n2 for 5s",
         "Just after n1 times out for the 3rd time, the link between n1 and n2 is cut for 5s.");
    says("after n3 sends n1 #12: delay n3 -> n2 #2 by 3s overtaken",
         "Just after n3 sends a message to n1 for the 12th time, the 2nd message from n3 to n2 is delayed by 3s. A "
         "retry can overtake it.");
    says("after app asks account: crash db for 1s losing everything",
         "Just after app asks for account, db crashes, and restarts 1s later. It loses its disk.");
    says("before db changes w1: drop db -> w1",
         "Just before db changes a row for w1, the next message from db to w1 is lost.");
    says("after a inserts: wall a jumps -2m", "Just after a inserts, the wall clock of a jumps back by 2m.");
    says("at 90.000001s: clock a drifts -0.25ppm",
         "At 1m30.000001s, the clock of a begins to run slow, by 0.25 parts per million.");
    says("at 1s: partition a b | n1", "At 1s, the network separates a b from n1 for good.");
    says("at 1s: partition a | b | n1", "At 1s, the network splits into three or more groups.");
    says("at 1s: cut a -> b", "At 1s, messages from a stop reaching b for good.");
}

static void begins_with(const struct compiled *c, const struct listed_fault *f, const char *start)
{
    struct text t = fault_sentence(c, f);
    if (strncmp(text_c(&t), start, strlen(start)) != 0 || strstr(text_c(&t), "  ") != NULL)
        test_failed(__FILE__, __LINE__, "`%s` reads \"%s\"", fault_table[f->fault.kind].form, text_c(&t));
    text_free(&t);
}

TEST("each kind of fault has a sentence, and each kind of event can be its moment")
{
    const struct compiled *c = case_with("after a sends b: slow a -> b by 1s for 2s");
    for (uint32_t kind = 0; kind < FAULTS; kind++) {
        struct listed_fault f = fault_listed(&c->sim, 0);
        f.fault.kind = (uint8_t)kind;
        if (kind != FAULT_PHASE && kind != FAULT_PARTITION)
            begins_with(c, &f, "Just after a ");
    }
    for (uint32_t i = 0; i < 2 * VERBS; i++) {
        struct listed_fault f = fault_listed(&c->sim, 0);
        f.trigger.verb = (uint16_t)(i / 2);
        f.trigger.object = i % 2 ? f.trigger.object : NONE16;
        begins_with(c, &f, "Just after a ");
    }
    close_case(c);
}
