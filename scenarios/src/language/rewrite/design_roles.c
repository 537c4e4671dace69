/* SPDX-License-Identifier: MIT
 *
 * design_roles.c - which nodes a file treats alike, so that their order in a `node` line cannot change a verdict.
 *
 * Two nodes are alike if each list of names that has one of them also has the other, as in `node a b` and `a, b:`.
 * A line that stands alone at the top level may instead be repeated for each: `start a at 1s` and `start b at 1s`.
 * Any other mention sets a node apart: `if me = "b"`, `may crash a`, `db/a` or `send a "go"`.
 *
 * This reads the text, and not the plan, because the plan has a group only as one step or term for each member.
 *
 * Each mention of a node adds a hash of its context to that node's sum, so symmetric nodes get equal sums.
 */
#include <string.h>

#include "scenarios/src/language/compiler/compile.h"
#include "scenarios/src/language/rewrite/design_part.h"

static bool is_range(const struct token *t) { return t->kind == T_WORD && t[1].kind == T_DOTS && t[2].kind == T_WORD; }

static bool names_process(const struct sim_plan *plan, const struct token *t, uint32_t process)
{
    const char *name = plan->names->text[plan->processes[process].name];
    if (!is_range(t))
        return name[0] == t->text[0] && strcmp(name, t->text) == 0;
    struct range part;
    return range_read(t->text, name, &part) && range_read(name, t[2].text, &part);
}

/* `a`, `a.renew` or `n1..n5`. Returns the token behind it, or t if no node is named there. */
static const struct token *behind_node(const struct sim_plan *plan, const struct token *t)
{
    bool is_node = false;
    for (uint32_t i = 0; (t->kind == T_WORD || t->kind == T_STRING) && i < plan->n_processes && !is_node; i++)
        is_node = names_process(plan, t, i);
    if (!is_node)
        return t;
    for (t += is_range(t) ? 3 : 1; t->kind == T_DOT && t[1].kind != T_END;)
        t += 2;
    return t;
}

/* Returns the token behind the list of nodes at t. A quoted name, or a name within a path, is a list of one. */
static const struct token *behind_list(const struct sim_plan *plan, const struct token *t, bool is_in_path)
{
    const struct token *end = behind_node(plan, t);
    while (t->kind == T_WORD && !is_in_path) {
        const struct token *next = end + (end->kind == T_COMMA);
        if (next->kind != T_WORD || behind_node(plan, next) == next)
            break;
        end = behind_node(plan, next);
    }
    return end;
}

static uint64_t hash_tokens(uint64_t h, const struct token *first, const struct token *end)
{
    for (const struct token *t = first; t < end; t++)
        h = hash_step(hash_step(h, t->kind), t->text != NULL ? hash_text(t->text) : (uint64_t)t->value);
    return h;
}

static void add_list(const struct sim_plan *plan, const struct token *t, const struct token *end, uint64_t place,
                     uint64_t *hash)
{
    while (t < end) {
        const struct token *behind = behind_node(plan, t);
        const uint64_t mention = hash_mix(hash_tokens(place, t + (is_range(t) ? 3 : 1), behind));
        for (uint32_t i = 0; i < plan->n_processes; i++)
            hash[i] += names_process(plan, t, i) ? mention : 0;
        t = behind + (behind < end && behind->kind == T_COMMA);
    }
}

static void add_line(const struct scenario *s, const struct sim_plan *plan, const struct line *line, uint64_t *hash)
{
    const struct token *first = line_token(s, line, 0), *end = first + line->n;
    const bool stands_alone = line->depth == 0 && s->src.lines.row + line->end == line + 1;
    for (const struct token *t = first; t < end;) {
        if (behind_node(plan, t) == t) {
            t++;
            continue;
        }
        const struct token *behind = behind_list(plan, t, t > first && (t[-1].kind == T_SLASH || t[-1].kind == T_DOT));
        const uint64_t rest = hash_tokens(hash_step(hash_tokens(0, first, t), 0), behind, end);
        add_list(plan, t, behind, hash_step(rest, stands_alone ? 0 : line->number), hash);
        t = behind;
    }
}

/* No search reads these lines. */
static bool is_about_one_run(const struct scenario *s, const struct line *line)
{
    const struct token *first = line_start(unexpanded(s), line);
    return line_describes_run(s, line) || (line->depth == 0 && (token_is(first, "test") || token_is(first, "case")) &&
                                           !line_is_program(unexpanded(s), line));
}

void design_roles(const struct scenario *s, const struct sim_plan *plan, uint64_t *hash)
{
    const struct source *src = &unexpanded(s)->src;
    memset(hash, 0, plan->n_processes * sizeof *hash);
    for (uint32_t i = 0; i < src->lines.n; i++) {
        const struct line *line = &src->lines.row[i];
        if (line->n > 0 && is_about_one_run(s, line))
            i = line->end - 1;
        else if (line->n > 0)
            add_line(unexpanded(s), plan, line, hash);
    }
}
