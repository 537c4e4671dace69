/* SPDX-License-Identifier: MIT
 *
 * event_words_test.c - checks that each kind of event has a sentence that mentions its fields. It gives each field a
 * distinct number, and looks for that number in the sentence.
 */
#include "reports/verdict/event_words.h"

#include "reports/text/node_words.h"
#include "reports/text/template.h"
#include "scenarios/tests/played.h"

#include "sim/tests/test.h"

#define FIRST_VALUE 7001

static const char nodes[] = "fencepost 2\nscenario \"x\"\ncase a holds\nnode one two\none, two:\n  send others "
                            "\"hello\"\n  receive \"hello\"\n";

/* Each field that the trace prints gets a number of its own. */
static struct record example_of(const struct sim_plan *plan, uint16_t verb)
{
    struct record r = {.verb = verb, .actor = plan->processes[0].name, .object = plan->processes[1].name};
    for (unsigned i = 0; i < verb_table[verb].fields; i++) {
        bool is_left_out = verb == V_CHOICE || (verb == V_STALLS && i == STALLS_HAPPENS) ||
                           (verb == V_DRIFTS && i == DRIFTS_PPM);
        if (verb_table[verb].field_name[i][0] != '.' && !is_left_out) {
            r.tag[i] = TAG_INT;
            r.field[i] = FIRST_VALUE + i;
        }
    }
    return r;
}

TEST("each kind of event has a sentence, with every field that the trace prints")
{
    struct played_case p = played(nodes, "a", 0);
    for (uint16_t verb = 0; p.run != NULL && verb < VERBS; verb++) {
        const struct sim_plan *plan = &p.run->c->sim;
        struct record r = example_of(plan, verb);
        struct text t = {0};
        if (verb_table[verb].flags & VERB_ASIDE)
            continue;
        if (event_template(verb) != NULL)
            SAY(&t, event_template(verb), plan, &r);
        else if (!node_words(&t, &p.run->c->model, &r))
            test_failed(__FILE__, __LINE__, "`%s` has no sentence", verb_table[verb].name);
        for (unsigned i = 0; i < verb_table[verb].fields; i++) {
            struct text value = PHRASE("{}", r.field[i]);
            if (r.tag[i] != TAG_NONE && strstr(text_c(&t), text_c(&value)) == NULL)
                test_failed(__FILE__, __LINE__, "\"%s\" lacks the field `%s`", text_c(&t),
                            verb_table[verb].field_name[i]);
            text_free(&value);
        }
        text_free(&t);
    }
    played_free(&p);
}
