/* SPDX-License-Identifier: MIT
 *
 * rule_test.c - checks that each struct rule is complete. C would silently set a forgotten member to zero.
 */
#include "model/judge/rule.h"

#include "sim/tests/test.h"

TEST("every rule has a complete row")
{
    for (int i = 0; i < INVARIANTS; i++) {
        const struct rule *row = rule_table[i];
        CHECK((row->hears == NULL) == (row->needs_trace || RULES_OF_RESULTS >> i & 1));
        CHECK((row->bytes == NULL) == (row->digest == NULL));
        CHECK(row->at_end != NULL || row->undecided == NULL);
        CHECK(row->at_end != NULL || (!row->takes_time && row->before_each == NULL));
        CHECK(row->result != NULL && row->says != NULL);
        CHECK(!(RULES_ON_REQUEST >> i & 1) || invariant_table[i].kind == INV_SIGN);
    }
}

TEST("the last sentence of a rule fits any events, and no earlier one does")
{
    for (int i = 0; i < INVARIANTS; i++)
        for (const struct sentence *s = rule_table[i]->says; s != NULL && s->text != NULL; s++)
            CHECK((s->verb == ANY_VERB && s->earlier_verb == ANY_VERB) == (s[1].text == NULL));
}

TEST("no rule hears a verb twice")
{
    for (int i = 0; i < INVARIANTS; i++) {
        int heard[VERBS] = {0};
        for (const struct hearing *h = rule_table[i]->hears; h != NULL && h->hear != NULL; h++)
            CHECK(h->verb < VERBS && heard[h->verb]++ == 0);
    }
}

static bool is_heard(struct roster plan, uint16_t verb)
{
    static uint64_t memory[64];
    struct judge j = {.p = &plan, .m.own = (uint8_t *)memory};
    invariants_prepare(&j);
    return j.first[verb] != NULL;
}

TEST("a rule hears nothing if it cannot apply or is not asked for")
{
    CHECK(is_heard((struct roster){.n_stores = 1}, V_HEARS));
    CHECK(!is_heard((struct roster){.n_stores = 0}, V_HEARS));
    CHECK(is_heard((struct roster){.unjudged = 0}, V_ACTS));
    CHECK(!is_heard((struct roster){.unjudged = RULES_ON_REQUEST}, V_ACTS));
}
