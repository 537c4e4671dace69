/* SPDX-License-Identifier: MIT
 *
 * shared.c - resolves `my.NAME`, a variable that all threads of a process share. programs_part.h defines the words.
 *
 * These variables are not declared. At the first use, find_shared() collects each `let my.NAME` of the file, in
 * whichever case, into c->shared. The index there is the variable's number in every process, and an indexed variable
 * takes one number for each entry. A variable is `none` until it is set.
 */
#include "scenarios/src/language/programs/programs.h"
#include "scenarios/src/language/programs/programs_part.h"

#define SHARED_MAX 64

bool shared_is_next(struct compile *c)
{
    if (!at_word(c, "my") || c->t[1].kind != T_DOT)
        return false;
    uint32_t index = symbol_of_word(c, c->t);
    return index == NONE32 || !(symbol_at(c, index)->kinds & SYM_STORE);
}

static uint16_t shared_find(const struct compile *c, const char *name)
{
    for (uint16_t i = 0; i < c->shared.n; i++)
        if (strcmp(c->shared.row[i], name) == 0)
            return i;
    return NONE16;
}

static void find_shared(struct compile *c)
{
    const bool unset = has_note(c->s, NOTE_OF_SHARED);
    uint32_t names = 0;
    for (uint32_t i = 0; i < c->s->src.tokens.n; i++) {
        const struct token *t = &c->s->src.tokens.row[i];
        /* Usually only `let my.NAME` creates a variable. Any mention does so in a finding that has lost its `let`
         * (`unset`), and in text from a protocol (origin != 0), whose `let` may be in an action that this file never
         * uses. The latter does not apply when the protocol itself is being checked. */
        bool in_protocol = t->kind != T_END && t->origin != 0 && !c->s->checks_protocol;
        if (!(token_is(t, "let") || in_protocol || (unset && t->kind != T_END)) || !token_is(&t[1], "my") ||
            t[2].kind != T_DOT || t[3].kind != T_WORD || shared_find(c, t[3].text) != NONE16)
            continue;
        if (names++ == SHARED_MAX) {
            complain(c, &t[3], "a scenario has at most %d 'my.' variables", SHARED_MAX);
            return;
        }
        *LIST_ADD(c->arena, &c->shared) = t[3].text;
        for (uint32_t n = file_indexes(c, &t[1]) ? c->entries : 1; n > 1; n--)
            *LIST_ADD(c->arena, &c->shared) = "";
    }
    const struct native_code *native = native_of_file(c);
    for (uint32_t i = 0; native != NULL && i < native->n_variables; i++)
        if (shared_find(c, native->variable[i]) == NONE16)
            *LIST_ADD(c->arena, &c->shared) = native->variable[i];
}

uint16_t shared_named(struct compile *c, const char *name)
{
    if (c->shared.n == 0)
        find_shared(c);
    return shared_find(c, name);
}

void complain_node_variable(struct compile *c)
{
    const struct token *t = c->t;
    if (t[1].kind != T_DOT || t[2].kind != T_WORD)
        return;
    const struct token *name = token_is(&t[2], "my") && t[3].kind == T_DOT ? &t[4] : &t[2];
    if (c->expr.in_expectation)
        complain(c, t,
                 "an expectation sees only 'my.' variables; write %.30s.my.%.30s here, and my.%.30s in the program",
                 t->text, name->text, name->text);
    complain(c, t,
             "a program cannot read another node's variables; send the value in a message, or state the condition "
             "outside of the program, as in 'always: expect %.30s.my.%.30s = 1'",
             t->text, name->text);
}

static void complain_unknown_shared(struct compile *c, const struct token *name)
{
    const char *names[SHARED_MAX];
    uint32_t n = 0;
    for (uint32_t i = 0; i < c->shared.n && n < SHARED_MAX; i++)
        if (c->shared.row[i][0] != '\0')
            names[n++] = c->shared.row[i];
    complain_unknown(c, name, "'my.' variable", names, n);
}

/* The lines of all cases count, so that a case can leave out the `let`. */
static void warn_if_never_set_here(struct compile *c, const struct token *name)
{
    /* There is no warning if checks are off, if the statement has an error already, or inside a protocol or a lock's
     * section. Nor is there one if the `let` may be missing for a reason: a search wrote the file, or C code may set
     * the variable. */
    if (c->checks == NULL || c->bad || name->origin != 0 || c->body.section != SECTION_NONE ||
        has_note(c->s, NOTE_OF_SHARED) || scenario_is_finding(c->s) || native_of_file(c) != NULL)
        return;
    for (const struct token *let = c->s->src.tokens.row; (let = next_step(c, let, "let")) != NULL;)
        if (token_is(&let[1], "my") && let[2].kind == T_DOT && token_is(&let[3], name->text) && is_on_this_node(c, let))
            return;
    warn_of_misreading(c, name,
                       "my.%.40s is always none here, because only other nodes set theirs; give it a first value with "
                       "'let' in this node's program",
                       name->text);
}

uint16_t take_shared(struct compile *c)
{
    if (c->body.program == NULL)
        complain(c, c->t, "say whose variable this is, as in NODE.my.%.40s", c->t[2].text);
    else if (variable_find(c, c->t->text) != NONE32)
        complain(c, c->t, "this program has a variable named 'my'; give it another name");
    if (c->shared.n == 0)
        find_shared(c);
    c->t += 2;
    const struct token *name = take_name(c, "a name after 'my.'");
    uint16_t index = shared_find(c, name->text);
    if (c->shared.n == 0)
        complain(c, name, "no line sets my.%.40s; set it with 'let'", name->text);
    else if (index == NONE16)
        complain_unknown_shared(c, name);
    warn_if_never_set_here(c, name);
    return index;
}

uint16_t shared_of_node(struct compile *c, uint32_t node, const struct token *name)
{
    const uint16_t variable = shared_named(c, name->text);
    const struct native_code *native = native_of_file(c);
    bool is_set = has_note(c->s, NOTE_OF_SHARED) || scenario_is_finding(c->s), is_local = false;
    for (uint32_t i = 0; native != NULL && i < native->n_variables; i++)
        is_set |= token_is(name, native->variable[i]);
    for (const struct token *let = c->s->src.tokens.row; (let = next_step(c, let, "let")) != NULL;) {
        is_set |= token_is(&let[1], "my") && let[2].kind == T_DOT && token_is(&let[3], name->text) &&
                  node_may_run(c, node, let);
        is_local |= token_is(&let[1], name->text) && node_may_run(c, node, let);
    }
    if (is_set && variable != NONE16)
        return variable;
    if (is_local)
        complain(c, name, "'%.40s' is a local variable, which no expectation can see; call it my.%.40s in the program",
                 name->text, name->text);
    else if (variable != NONE16 || c->shared.n == 0)
        complain(c, name, "%.40s never sets my.%.40s; name a node that does, or set it with 'let'",
                 name_text(c, symbol_at(c, node)->name), name->text);
    else
        complain_unknown_shared(c, name);
    return NONE16;
}
