/* SPDX-License-Identifier: MIT
 *
 * rule_names.c - reads the lines `rule NAME "TEXT"`.
 *
 * The names belong to the whole file. So a rule has the same number in every case, and in a file that a search writes.
 */
#include "scenarios/src/language/syntax/tree.h"

const char *scenario_rule_name(const struct scenario *s, uint32_t rule)
{
    ASSERT(rule < INVARIANTS + s->n_rules);
    return rule < INVARIANTS ? invariant_table[rule].name : s->rules[rule - INVARIANTS].name;
}

uint32_t find_rule(const struct scenario *s, const struct token *name)
{
    for (uint32_t i = INVARIANTS + s->n_rules; i-- > 0;)
        if (token_is(name, scenario_rule_name(s, i)))
            return i;
    return NONE32;
}

static void add_rule(struct scenario *s, const struct line *line, const struct token *name)
{
    uint32_t built_in = find_rule(s, name);
    bool empty = true;
    if (built_in != NONE32)
        s->hidden_rules |= RULE_BIT(built_in);
    /* For `agreement` and `assertion`, programs/requirement_steps.c warns, and only if their steps occur. */
    if (built_in != NONE32 && built_in != INV_AGREEMENT && built_in != INV_ASSERTION)
        diag_warn(&s->warnings, DIAG_WARNING, token_place(name),
                  "this rule replaces the built-in rule '%s'; rename it to have both judged", name->text);
    for (const struct line *below = line + 1; below < s->src.lines.row + line->end; below++)
        empty = empty && below->n == 0;
    if (empty)
        diag_warn(&s->warnings, DIAG_WARNING, token_place(name),
                  "rule '%.60s' can never break; indent a line below it, such as 'at end: expect ...'", name->text);
    s->rules[s->n_rules++] = (struct invariant_word){name->text, name[1].text, "", INV_HARM, CLIENTS_SEE_IT};
}

void tree_read_rule(struct scenario *s, struct line *line, struct diags *d)
{
    const struct token *word = line_start(s, line), *name = word + 1;
    uint32_t before = d->total;
    if (line_is_program(s, line))
        return;
    if (word != line_token(s, line, 0))
        diag_add(d, token_place(line_token(s, line, 0)),
                 "a rule belongs to every case; put the [...] before the lines below it");
    else if (name->kind != T_WORD)
        diag_add(d, token_place(name), "expected the name of the rule, as in rule paid-once \"nobody pays twice\"");
    else if (word_reserved(name->text) || token_is(name, "split-brain"))
        diag_add(d, token_place(name), "'%s' has a meaning already; choose another name", name->text);
    else if (name[1].kind != T_STRING)
        diag_add(d, token_place(&name[1]), "expected what the rule says, in double quotes");
    else if (name[2].kind != T_END)
        diag_add(d, token_place(&name[2]), "expected the end of the line; indent the rule's expectations below it");
    else if (find_rule(s, name) != NONE32 && find_rule(s, name) >= INVARIANTS)
        diag_add(d, token_place(name), "rule '%.60s' already exists", name->text);
    else if (s->n_rules == OWN_RULES_MAX)
        diag_add(d, token_place(name), "a scenario can have at most %d rules; one rule can have many lines",
                 OWN_RULES_MAX);
    else
        add_rule(s, line, name);
    line->bad = d->total != before;
}
