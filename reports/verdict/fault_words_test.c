/* SPDX-License-Identifier: MIT */
#include "reports/verdict/fault_words.h"

#include "model/plan/words.h"
#include "reports/text/template.h"
#include "sim/types/fault_table.h"

#include "sim/tests/test.h"

static void says(const char *line, const char *sentence)
{
    struct text t = fault_sentence(line);
    CHECK_STR(text_c(&t), sentence);
    text_free(&t);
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
    says("after ann inserts: wall ann jumps -2m", "Just after ann inserts, the wall clock of ann jumps back by 2m.");
}

TEST("a name in quotes stays as it is, whatever it holds")
{
    says("after w1 completes \"a: {b} [c] #2\": pause w1",
         "Just after w1 completes \"a: {b} [c] #2\", w1 pauses, and never resumes.");
}

TEST("a line that is no fault has no sentence")
{
    says("", "");
    says("net a - b delay 5ms", "");
    says("at 5s: reboot w1", "");
    says("always: pause w1", "");
}

static const char *example_of_gap(const char *gap, const struct fault_row *row)
{
    if (strncmp(gap, "{whom}", 6) == 0 && row->traits & KIND_SIDES)
        return "a | b";
    if (strncmp(gap, "{whom}", 6) == 0 && (row->hits == HITS_LINKS || row->hits == HITS_CONNECTIONS))
        return "a - b";
    if (strncmp(gap, "{whom}", 6) == 0 && row->hits == HITS_POINT)
        return row == &fault_table[FAULT_FAIL] ? "a \"alloc\"" : "a 16";
    if (strncmp(gap, "{whom}", 6) == 0)
        return row->hits == HITS_MESSAGE ? "a -> b" : "a";
    static const char *const examples[][2] = {
        {"{length}", "1s"}, {"{amount}", "1s"}, {"{signed}", "+1s"}, {"{rate}", "+5ppm"}, {"{order}", "timers"}};
    for (size_t i = 0; i < sizeof examples / sizeof *examples; i++)
        if (strncmp(gap, examples[i][0], strlen(examples[i][0])) == 0)
            return examples[i][1];
    return "";
}

TEST("each kind of fault has a sentence")
{
    for (const struct fault_row *row = fault_table; row < fault_table + FAULTS; row++) {
        struct text line = PHRASE("at 1s: ");
        for (const char *form = row->form; *form != '\0'; form++) {
            if (*form != '{') {
                text_char(&line, *form);
                continue;
            }
            text_add(&line, example_of_gap(form, row));
            form = strchr(form, '}');
        }
        struct text sentence = fault_sentence(text_c(&line));
        if (sentence.n == 0)
            test_failed(__FILE__, __LINE__, "`%s` has no sentence", text_c(&line));
        text_free(&sentence);
        text_free(&line);
    }
}

TEST("each kind of event can be the moment of a fault")
{
    for (uint32_t i = 0; i < 2 * VERBS; i++) {
        struct text line = PHRASE("after one {}[? two]: heal", verb_table[i / 2].name, i % 2);
        struct text sentence = fault_sentence(text_c(&line));
        if (strncmp(text_c(&sentence), "Just after one ", 15) != 0 || strstr(text_c(&sentence), "  ") != NULL)
            test_failed(__FILE__, __LINE__, "`%s` reads \"%s\"", text_c(&line), text_c(&sentence));
        text_free(&sentence);
        text_free(&line);
    }
}
