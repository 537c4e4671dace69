/* SPDX-License-Identifier: MIT
 *
 * defaults.c - the defaults of a file: which safeguards ("gates") are on, what `at end:` means, and `case today` if it
 * has no case. The versions of the language, `fencepost 1` and `fencepost 2`, differ here:
 *
 *                                    language 1          language 2
 *     gates that the user supplies   on                  off
 *     gates that a service lacks     on                  off for that service
 *     `at end:` that names no case   describes the run   the rule `at-end`
 *
 * The plan has the other two differences: see `language` in model/plan/plan.h.
 */
#include "scenarios/src/language/syntax/bounds.h"
#include "scenarios/src/language/syntax/tree.h"

#define BIT(gate) (UINT32_C(1) << (gate))

uint32_t gates_of_user(const struct scenario *s)
{
    return gates_all(&s->own_gates) & (GATES_OF_USER | ~(BIT(GATES) - 1));
}

/* --- what services lack ------------------------------------------------------------------------------ */

/* Returns the gates that can apply to the lock or queue of this line, or 0 for another line. Sets *lacks to the gates
 * that this kind of service lacks. */
static uint32_t service_of(const struct scenario *s, const struct line *line, uint32_t *lacks)
{
    const struct token *t = line_start(s, line);
    *lacks = line->lacks;
    if (line->of_queue || (token_is(t, "queue") && t[1].kind == T_WORD))
        return ~GATES_OF_LOCKS;
    if (!token_is(t, "lock") || t[1].kind != T_WORD)
        return 0;
    for (const struct lock_service *row = lock_services; row->word != NULL; row++)
        *lacks |= token_is(&t[2], row->word) ? row->lacks : 0;
    return ~GATES_OF_QUEUES;
}

/* Returns the gates that some of the case's services have. */
static uint32_t read_services(const struct scenario *s, uint32_t case_index, struct case_row *row)
{
    uint32_t has = 0, lacks;
    for (const struct line *line = s->src.lines.row; line < LIST_END(&s->src.lines); line++) {
        if (line->n == 0 || line->bad || line->depth > 0 || !line_kept(s, line, case_index, row->off))
            continue;
        uint32_t could = service_of(s, line, &lacks);
        row->lacks |= could & lacks;
        has |= could & ~lacks;
    }
    return has;
}

static uint32_t lacked_by_servers(const struct scenario *s, uint32_t case_index, const struct case_row *row)
{
    uint32_t lacks = 0;
    for (const struct line *line = s->src.lines.row; line < LIST_END(&s->src.lines); line++)
        if (line->of_server && line->n > 0 && !line->bad && line->depth == 0 &&
            line_kept(s, line, case_index, row->off))
            lacks |= line->lacks;
    return lacks;
}

/* Rejects a filter [GATE] that is ambiguous, because one service has the gate and another lacks it. In a filter, the
 * `value` of a gate's token is -1 - its number. */
static void check_brackets(const struct scenario *s, const struct case_row *row, uint32_t unclear, struct diags *d)
{
    for (const struct line *line = s->src.lines.row; line < LIST_END(&s->src.lines); line++)
        for (uint32_t k = 0; k < line->n && line_token(s, line, k) < line_start(s, line); k++) {
            const struct token *t = line_token(s, line, k);
            if (t->kind != T_WORD || t->value >= 0 || t->origin != 0 || !(unclear >> (-1 - t->value) & 1))
                continue;
            diag_add(d, token_place(t),
                     "one lock or queue has '%s' and another lacks it; write 'with %s' or 'without %s' in case '%.60s'",
                     t->text, t->text, t->text, row->name);
            unclear &= ~BIT(-1 - t->value);
        }
}

void tree_read_services(struct scenario *s, struct diags *d)
{
    for (uint32_t i = 0; i < s->cases.n; i++) {
        struct case_row *row = &s->cases.row[i];
        uint32_t has = read_services(s, i, row), unclear = has & row->lacks;
        row->lacks |= lacked_by_servers(s, i, row);
        uint32_t unsaid = row->lacks & ~row->with & ~row->off.all;
        if (s->language < 2)
            continue;
        row->off.any |= unsaid;
        check_brackets(s, row, unsaid & unclear, d);
    }
}

/* --- requirements ------------------------------------------------------------------------------------ */

bool line_names_case(const struct scenario *s, const struct line *line)
{
    for (const struct token *t = line_token(s, line, 0); t < line_start(s, line); t++)
        if (t->kind == T_WORD && t->value > 0)
            return true;
    return false;
}

bool line_requires(const struct scenario *s, const struct line *line)
{
    if (line->n == 0 || line->bad || line->depth > 0)
        return false;
    const struct token *t = line_start(s, line);
    return token_is(t, "at") && token_is(&t[1], "end") && !line_names_case(s, line);
}

void tree_add_end_rule(struct scenario *s, struct diags *d)
{
    const struct line *line = s->src.lines.row, *end = line + s->src.lines.n;
    while (line < end && !line_requires(s, line))
        line++;
    if (s->language < 2 || line == end || find_rule(s, &(struct token){.kind = T_WORD, .text = END_RULE}) != NONE32)
        return;
    if (s->n_rules == OWN_RULES_MAX)
        diag_add(d, token_place(line_start(s, line)),
                 "a scenario can have at most %d rules, and its 'at end' lines are one; indent them below a rule",
                 OWN_RULES_MAX);
    else
        s->rules[s->n_rules++] = (struct invariant_word){END_RULE, "the `at end` lines are true", "", INV_HARM,
                                                         CLIENTS_SEE_IT};
}

/* --- the case of a file that names none ---------------------------------------------------------------- */

void imply_case(struct source *src, struct arena *a)
{
    uint32_t version = NONE32;
    for (uint32_t i = 0; i < src->lines.n; i++) {
        const struct line *line = &src->lines.row[i];
        if (line->n > 0 && line->depth == 0 && token_is(skip_filters(&src->tokens.row[line->first]), "case"))
            return;
        version = version == NONE32 && line->n > 0 ? i : version;
    }
    if (version == NONE32 || !token_is(&src->tokens.row[src->lines.row[version].first], "fencepost"))
        return;
    /* The line goes behind the title, which is where a file that a search writes has it. */
    uint32_t at = src->lines.row[version].end, number = src->lines.row[version].number;
    while (at < src->lines.n && src->lines.row[at].n == 0)
        at++;
    bool titled = at < src->lines.n && token_is(&src->tokens.row[src->lines.row[at].first], "scenario");
    at = src->lines.row[titled ? at : version].end;
    struct line line = {.number = number, .first = src->tokens.n, .n = 2, .end = at + 1, .implied = 1};
    static const char *const words[] = {"case", "today", ""};
    for (uint32_t i = 0; i < 3; i++)
        *LIST_ADD(a, &src->tokens) = (struct token){
            .kind = i < 2 ? T_WORD : T_END, .line = number, .column = 1, .text = words[i]};
    LIST_ADD(a, &src->lines);
    if (a->failed)
        return;
    for (uint32_t i = src->lines.n - 1; i > at; i--) {
        src->lines.row[i] = src->lines.row[i - 1];
        src->lines.row[i].end++;
    }
    src->lines.row[at] = line;
}
