/* SPDX-License-Identifier: MIT
 *
 * text_warning.c - finds a comparison with a text that no value can ever be, such as `me = "Main"` beside a node
 * `main`, or `role = "leder"`.
 *
 * A run makes no new texts. So a value can only be a name, or a text that some line of the file has outside a
 * comparison. That line may belong to any case, and therefore the warnings come after the last case is compiled.
 */
#include <stdio.h>
#include <string.h>

#include "scenarios/src/language/passes/passes.h"
#include "scenarios/src/language/programs/programs.h"

enum { PLACE_KEY_BYTES = 40 };

static void add_text(struct checks *checks, struct interner *set, const char *text)
{
    (void)intern(checks->arena, set, text, strlen(text));
}

static bool has_text(const struct interner *set, const char *text)
{
    return interner_find(set, text, strlen(text)) != UINT32_MAX;
}

/* Statements and unrolled loops copy their tokens, so only its place identifies a token. */
static const char *place_key(char key[PLACE_KEY_BYTES], struct place at)
{
    (void)snprintf(key, PLACE_KEY_BYTES, "%u:%u:%u", at.line, at.column, at.origin);
    return key;
}

void collect_names(struct compile *c)
{
    struct checks *checks = c->checks;
    for (const struct symbol *s = c->symbols.row; s < LIST_END(&c->symbols); s++)
        add_text(checks, &checks->possible_texts, name_text(c, s->name));
    for (uint32_t i = 0; i < c->jobs.n; i++)
        add_text(checks, &checks->possible_texts, name_text(c, c->jobs.row[i].name));
    for (uint32_t i = 0; i < c->rows.n; i++)
        if (c->rows.row[i].key != NONE16)
            add_text(checks, &checks->possible_texts, name_text(c, c->rows.row[i].key));
    for (uint32_t i = 0; i < c->clients.n; i++) {
        uint16_t process = c->threads.row[c->clients.row[i].thread].process;
        add_text(checks, &checks->node_names, name_text(c, c->processes.row[process].name));
        if (c->identity.row[process] != NONE16)
            add_text(checks, &checks->node_names, name_text(c, c->identity.row[process]));
    }
    for (const struct symbol *s = c->symbols.row; s < LIST_END(&c->symbols); s++)
        if (s->kinds & SYM_NODE)
            add_text(checks, &checks->node_names, name_text(c, s->name));
    if (c->out->model.served == NULL)
        return;
    for (uint32_t i = 0; i < SERVED_ANSWER; i++) /* the kinds of request of `served by` */
        add_text(checks, &checks->possible_texts, name_text(c, c->out->model.served->kind_name[i]));
    for (uint32_t i = 0; i < c->registers.n; i++)
        add_text(checks, &checks->possible_texts, name_text(c, c->registers.row[i].name));
    for (const struct symbol *s = c->symbols.row; s < LIST_END(&c->symbols); s++)
        if (s->kinds & (SYM_LOCK | SYM_STORE))
            add_text(checks, &checks->possible_texts, name_text(c, s->name));
}

static void collect_texts(const struct scenario *s, struct checks *checks)
{
    struct interner compared = {0};
    char key[PLACE_KEY_BYTES];
    for (uint32_t i = 0; i < checks->comparisons.n; i++)
        add_text(checks, &compared, place_key(key, checks->comparisons.row[i].place));
    add_text(checks, &checks->possible_texts, "primary"); /* the roles of a replica */
    add_text(checks, &checks->possible_texts, "standby");
    for (const struct token *t = s->src.tokens.row; t < LIST_END(&s->src.tokens); t++) {
        bool is_key = t > s->src.tokens.row && t[-1].kind == T_SLASH && t->kind != T_END;
        bool compares_lock_key = t->sealed && !t->of_protocol;
        if (is_key ||
            (t->kind == T_STRING && !compares_lock_key && !has_text(&compared, place_key(key, token_place(t)))))
            add_text(checks, &checks->possible_texts, t->text);
    }
}

static void warn_of_text(const struct scenario *s, struct checks *checks, const struct text_comparison *x)
{
    const struct interner *possible = x->with_node ? &checks->node_names : &checks->possible_texts;
    if (has_text(possible, x->text))
        return;
    const struct line *line = source_line(&s->src, x->place.line);
    for (uint32_t i = 0; line != NULL && line_reads_nodes(line_start(s, line)) && i < s->cases.n; i++)
        if (line_kept(s, line, i, s->cases.row[i].off)) /* the typo may make this invariant hold vacuously */
            diag_note_misread(checks->warnings, i, x->place.line);
    const char *problem = x->with_node ? "no node is named" : "no line sets anything to";
    const char *near = nearest_word(x->text, strlen(x->text), possible->text.row, possible->text.n);
    if (near != NULL)
        diag_warn(checks->warnings, DIAG_WARNING, x->place, "%s \"%.60s\"; did you mean \"%.60s\"?", problem, x->text,
                  near);
    else
        diag_warn(checks->warnings, DIAG_WARNING, x->place, "%s \"%.60s\", so the two sides are never equal", problem,
                  x->text);
}

void warn_of_texts(const struct scenario *s, struct checks *checks)
{
    if (checks->comparisons.n == 0 || scenario_is_finding(s))
        return;
    collect_texts(s, checks);
    for (uint32_t i = 0; i < checks->comparisons.n && !checks->arena->failed; i++)
        warn_of_text(s, checks, &checks->comparisons.row[i]);
}
