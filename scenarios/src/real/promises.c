/* SPDX-License-Identifier: MIT
 *
 * promises.c - reads `line "TEXT" means ...`, `require rule` and `ignore rule`, and lists what runs are judged on.
 *
 * Each such requirement is a *promise* (real.h). For example, `line "queued" means job` and `line "sent" means effect`
 * give two: "sent" happens at most once for each key, and each "queued" is followed by "sent". Variables such as `jobs`
 * and `holds` are bit sets over rules->line.
 */
#include "scenarios/src/real/real_part.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

/* By enum real_harm. */
static const char *const rule_names[] = {
    "progress",        "single-primary", "one-leader-per-term", "single-holder", "no-stale-write",
    "no-zombie-write", "effect-once",    "no-lost-job",         END_RULE,        NULL};

static enum real_harm rule_of_harm(enum real_harm harm) { return harm == HARM_WRONG_RESULT ? HARM_LOST_UPDATE : harm; }

/* --- reading ------------------------------------------------------------------------------------------------- */

static void read_hold_options(struct cursor *c, struct real_line *line)
{
    const char *const options[] = {"per", line->meaning == MEANS_HOLDING ? "unless" : NULL, NULL};
    while (c->at->kind != T_END) {
        if (cursor_choice(c, "word", options) == 0) {
            cursor_need(c, "key");
            line->is_per_key = true;
        } else {
            cursor_need(c, "paused");
            line->excuses_pauses = true;
        }
    }
}

static const char *read_field_name(struct cursor *c)
{
    const struct token *name = cursor_token(c, T_STRING, "the name of a field in quotes, such as \"job\"");
    if (name->text[0] == '\0' || name->text[strcspn(name->text, " =:\"'")] != '\0')
        cursor_fail(c, name, "expected only the name of the field, such as \"job\" for job=7 or \\\"job\\\":7");
    return name->text;
}

static void read_key_fields(struct cursor *c, struct real_line *line)
{
    do {
        if (cursor_has_room(c, line->n_key_fields, REAL_KEY_FIELDS_MAX, "fields of a key"))
            line->key_field[line->n_key_fields++] = read_field_name(c);
    } while (c->at->kind == T_STRING);
}

static const char *read_part_of_statement(struct cursor *c, const char *what)
{
    const struct token *text = cursor_token(c, T_STRING, what);
    if (text->text[strspn(text->text, " ")] == '\0')
        cursor_fail(c, text, "this text is empty, so every statement would match");
    return text->text;
}

static void read_statement(struct cursor *c, struct real_line *line)
{
    if (line->statement != NULL)
        cursor_fail(c, c->at - 1, "this line names its statement already");
    line->statement = read_part_of_statement(c, "`last change`, or a part of the statement in quotes");
}

static void read_write_options(struct cursor *c, struct real_line *line)
{
    enum { PER, TOKEN, FIELD = 3 };
    const char *options[] = {"per", "token", "by", NULL, NULL};
    const struct token *per = NULL;
    c->plan->records_writes = true;
    while (c->at->kind != T_END) {
        options[FIELD] = per != NULL && c->at == per + 2 ? "field" : NULL;
        const uint32_t option = cursor_choice(c, "word", options);
        if (option == PER) {
            per = c->at - 1;
            cursor_need(c, "key");
            line->is_per_key = true;
        } else if (option == FIELD) {
            read_key_fields(c, line);
        } else if (option == TOKEN) {
            if (line->token_field != NULL)
                cursor_fail(c, c->at - 1, "this line names the field of its token already");
            cursor_need(c, "field");
            line->token_field = read_field_name(c);
        } else if (cursor_takes(c, "last")) {
            cursor_need(c, "change");
            line->is_last_change = true;
        } else {
            read_statement(c, line);
        }
    }
    for (uint32_t i = 0; i < line->n_key_fields && line->token_field != NULL; i++)
        if (strcmp(line->key_field[i], line->token_field) == 0)
            cursor_fail(c, per, "the token cannot be a part of the key, because then no two tokens would be compared");
    if (line->token_field != NULL && per != NULL && line->n_key_fields == 0)
        cursor_fail(c, per, "the token is in a field, so name the key's field too, as in `per key field \"job\"`");
}

void real_read_meaning(struct cursor *c)
{
    static const char *const meanings[] = {"effect",   "job",   "holding", "not",     "leading",
                                           "progress", "write", "claim",   "refused", NULL};
    struct real_rules *rules = c->plan->rules;
    const struct token *text = cursor_token(c, T_STRING, "a text in quotes that your program prints");
    struct real_line line = {.text = text->text, .line = text->line, .column = text->column};
    if (text->text[0] == '\0')
        cursor_fail(c, text, "this text is empty, so every line would match");
    for (uint32_t i = 0; i < rules->n_lines; i++)
        if (strcmp(rules->line[i].text, text->text) == 0)
            cursor_fail(c, text, "this text has a meaning already; for a second one, print another line");
    cursor_need(c, "means");
    line.meaning = MEANS_EFFECT + cursor_choice(c, "meaning", meanings);
    if (line.meaning == MEANS_NOT_HOLDING)
        cursor_need(c, "holding");
    if (line.meaning == MEANS_HOLDING || line.meaning == MEANS_NOT_HOLDING)
        read_hold_options(c, &line);
    if (real_has_token(&line))
        read_write_options(c, &line);
    if (line.meaning == MEANS_LEADING && !(cursor_takes(c, "in") && cursor_takes(c, "term")))
        cursor_expected(c, "`leading in term`, or `holding` for a leader without terms");
    line.may_repeat = line.meaning == MEANS_EFFECT && c->at->kind != T_END;
    if (line.may_repeat && !(cursor_takes(c, "at") && cursor_takes(c, "least") && cursor_takes(c, "once")))
        cursor_expected(c, "`at least once` or the end of the line");
    if (cursor_has_room(c, rules->n_lines, REAL_LIST_MAX, "`line` lines"))
        rules->line[rules->n_lines++] = line;
}

void real_read_ignore(struct cursor *c)
{
    struct real_rules *rules = c->plan->rules;
    if (cursor_choice(c, "word", (const char *const[]){"rule", "change", NULL}) == 0) {
        rules->ignored |= 1U << cursor_choice(c, "rule of real programs", rule_names);
        return;
    }
    const char *text = read_part_of_statement(c, "a part of the statement in quotes");
    if (!c->failed && cursor_has_room(c, rules->n_ignored_changes, REAL_LIST_MAX, "`ignore change` lines"))
        rules->ignored_change[rules->n_ignored_changes++] = text;
}

void real_read_require(struct cursor *c)
{
    cursor_need(c, "rule");
    c->plan->rules->zombie_line = c->at->line;
    c->plan->rules->zombie_column = c->at->column;
    (void)cursor_choice(c, "rule to require", (const char *const[]){rule_names[HARM_ZOMBIE_WRITE], NULL});
}

/* --- the list ------------------------------------------------------------------------------------------------ */

__attribute__((format(printf, 5, 6))) static struct real_promise *
promise(struct real_plan *plan, enum real_harm harm, uint32_t source, uint32_t line, const char *format, ...)
{
    struct real_rules *rules = plan->rules;
    char sentence[400];
    va_list args;
    va_start(args, format);
    (void)vsnprintf(sentence, sizeof sentence, format, args);
    va_end(args);
    ASSERT(rules->n_promises < REAL_PROMISES_MAX);
    struct real_promise *p = &rules->promise[rules->n_promises++];
    *p = (struct real_promise){.rule = rule_names[rule_of_harm(harm)],
                               .sentence = arena_text(&plan->arena, sentence, strlen(sentence)),
                               .line = line,
                               .is_stated = line != 0,
                               .is_ignored = rules->ignored >> rule_of_harm(harm) & 1,
                               .harm = harm,
                               .source = source};
    return p;
}

uint32_t real_lines_meaning(const struct real_rules *rules, enum real_meaning meaning)
{
    uint32_t lines = 0;
    for (uint32_t i = 0; i < rules->n_lines; i++)
        lines |= (uint32_t)(rules->line[i].meaning == meaning) << i;
    return lines;
}

static void promise_effects(struct real_plan *plan, struct diags *diags)
{
    const struct real_line *lines = plan->rules->line;
    const uint32_t jobs = real_lines_meaning(plan->rules, MEANS_JOB);
    const uint32_t effects = real_lines_meaning(plan->rules, MEANS_EFFECT);
    bool names_effect_of_jobs = false;
    for (uint32_t rest = effects; rest != 0; rest &= rest - 1) {
        const uint32_t i = lowest_bit(rest);
        const struct real_line *l = &lines[i];
        names_effect_of_jobs |= l->may_repeat;
        if (!l->may_repeat)
            promise(plan, HARM_TWICE, i, l->line, "\"%s\" happens at most once for each key", l->text)->lines = 1U << i;
        else if (jobs == 0)
            diag_add(diags, (struct place){.line = l->line, .column = l->column},
                     "nothing says for which keys this must happen; add `line \"TEXT\" means job`");
        else
            promise(plan, HARM_LOST_JOB, i, l->line, "each \"%s\" is followed by \"%s\" at least once",
                    lines[lowest_bit(jobs)].text, l->text)
                ->lines = jobs | 1U << i;
    }
    if (jobs == 0 || names_effect_of_jobs)
        return;
    const struct real_line *job = &lines[lowest_bit(jobs)];
    if (effects == 0)
        diag_add(diags, (struct place){0}, "no job could ever be done; add `line \"TEXT\" means effect`");
    else
        promise(plan, HARM_LOST_JOB, lowest_bit(jobs), job->line, "each \"%s\" is followed by \"%s\"%s", job->text,
                lines[lowest_bit(effects)].text, (effects & (effects - 1)) != 0 ? " or another effect" : "")
            ->lines = jobs | effects;
}

static void promise_lock(struct real_plan *plan, uint32_t holds, uint32_t releases)
{
    if (holds == 0)
        return;
    const struct real_line *l = &plan->rules->line[lowest_bit(holds)];
    promise(plan, HARM_TWO_HOLDERS, lowest_bit(holds), l->line, "\"%s\" is true of one node at a time%s%s", l->text,
            l->is_per_key ? " for each key" : "", l->excuses_pauses ? ", not counting a paused one" : "")
        ->lines = holds | releases;
}

/* A `not holding` line has to say `per key` only in a file with both kinds of lock. */
static void promise_locks(struct real_plan *plan, struct diags *diags)
{
    const uint32_t holds = real_lines_meaning(plan->rules, MEANS_HOLDING);
    const uint32_t releases = real_lines_meaning(plan->rules, MEANS_NOT_HOLDING);
    uint32_t keyed = 0;
    for (uint32_t i = 0; i < plan->rules->n_lines; i++)
        keyed |= (uint32_t)plan->rules->line[i].is_per_key << i;
    keyed &= holds | releases;
    if (keyed != 0 && (keyed & holds) == 0) {
        const struct real_line *l = &plan->rules->line[lowest_bit(keyed)];
        diag_add(diags, (struct place){.line = l->line, .column = l->column}, "no line means `holding per key`");
    }
    if ((holds & ~keyed) == 0)
        keyed |= releases;
    promise_lock(plan, holds & ~keyed, releases & ~keyed);
    promise_lock(plan, holds & keyed, releases & keyed);
}

static void promise_leaders(struct real_plan *plan)
{
    const uint32_t leads = real_lines_meaning(plan->rules, MEANS_LEADING);
    if (leads != 0) {
        const struct real_line *l = &plan->rules->line[lowest_bit(leads)];
        promise(plan, HARM_TWO_LEADERS, lowest_bit(leads), l->line, "at most one node prints \"%s\" for each term",
                l->text)
            ->lines = leads;
    }
    for (uint32_t i = 0; i < plan->n_clusters; i++)
        (void)promise(plan, HARM_TWO_PRIMARIES, i, 0,
                      plan->cluster[i].has_terms ? "%s has at most one primary in each term"
                                                 : "no old primary of %s confirms a write",
                      plan->cluster[i].name);
}

static bool have_same_key(const struct real_line *a, const struct real_line *b)
{
    bool is_same = a->is_per_key == b->is_per_key && a->n_key_fields == b->n_key_fields;
    for (uint32_t i = 0; i < a->n_key_fields && is_same; i++)
        is_same = strcmp(a->key_field[i], b->key_field[i]) == 0;
    return is_same;
}

/* A claim or a refusal with another kind of key would never be compared with a write. But a leader may claim once for
 * all keys, as long as its claim only tells where its writes begin. */
static void check_token_lines(const struct real_rules *rules, uint32_t writes, struct diags *diags)
{
    for (const struct real_line *l = rules->line; l < rules->line + rules->n_lines; l++) {
        const struct place place = {.line = l->line, .column = l->column};
        bool fits = l->meaning == MEANS_CLAIM && !l->is_per_key && rules->zombie_line == 0;
        for (uint32_t rest = writes; rest != 0; rest &= rest - 1)
            fits |= have_same_key(l, &rules->line[lowest_bit(rest)]);
        if (real_has_token(l) && writes == 0)
            diag_add(diags, place, "no line reports the writes with this token; add `line \"TEXT\" means write`");
        else if (real_has_token(l) && !fits)
            diag_add(diags, place, "expected the same `per key` as in line %u, or no write would have this line's key",
                     (unsigned)rules->line[lowest_bit(writes)].line);
    }
}

static void promise_writes(struct real_plan *plan, struct diags *diags)
{
    const struct real_rules *rules = plan->rules;
    const uint32_t writes = real_lines_meaning(rules, MEANS_WRITE), claims = real_lines_meaning(rules, MEANS_CLAIM);
    check_token_lines(rules, writes, diags);
    if (rules->zombie_line != 0 && claims == 0)
        diag_add(diags, (struct place){.line = rules->zombie_line, .column = rules->zombie_column},
                 "this rule compares writes with claims; add `line \"TEXT\" means claim`");
    if (rules->zombie_line != 0 && rules->ignored >> HARM_ZOMBIE_WRITE & 1)
        diag_add(diags, (struct place){.line = rules->zombie_line, .column = rules->zombie_column},
                 "the file also ignores this rule; remove one of the two lines");
    if (writes == 0)
        return;
    const struct real_line *l = &plan->rules->line[lowest_bit(writes)];
    promise(plan, HARM_STALE_WRITE, lowest_bit(writes), l->line, "no write with an old token commits%s",
            l->is_per_key ? ", for each key" : "")
        ->lines = writes;
    if (rules->zombie_line != 0)
        promise(plan, HARM_ZOMBIE_WRITE, lowest_bit(writes), rules->zombie_line,
                "no write commits after a newer claim%s", l->is_per_key ? " of its key" : "")
            ->lines = writes | claims;
}

static void promise_results(struct real_plan *plan)
{
    for (uint32_t i = 0; i < plan->rules->n_checks; i++) {
        const struct real_check *k = &plan->rules->check[i];
        const bool is_sum = k->comparison == REAL_GE && k->left.term->kind == TERM_OUTPUT;
        (void)promise(plan, is_sum ? HARM_LOST_UPDATE : HARM_WRONG_RESULT, i, k->line, "at the end, %s", k->written);
    }
}

static void promise_progress(struct real_plan *plan)
{
    const struct real_rules *rules = plan->rules;
    for (uint32_t i = 0; i < rules->n_lines; i++)
        if (rules->line[i].meaning == MEANS_PROGRESS)
            promise(plan, HARM_STALL, i, rules->line[i].line, "\"%s\" keeps being printed", rules->line[i].text)
                ->lines = 1U << i;
    if (plan->until_is_given && (rules->n_checks > 0 || real_lines_meaning(rules, MEANS_JOB) != 0))
        (void)promise(plan, HARM_STALL, NONE32, 0, "the nodes work again once the faults are over");
}

void real_list_promises(struct real_plan *plan, struct diags *diags)
{
    uint32_t judged = 0;
    plan->rules->n_promises = 0;
    promise_effects(plan, diags);
    promise_locks(plan, diags);
    promise_leaders(plan);
    promise_writes(plan, diags);
    promise_results(plan);
    promise_progress(plan);
    for (uint32_t i = 0; i < plan->rules->n_promises; i++)
        judged += !plan->rules->promise[i].is_ignored;
    if (judged == 0 && diags->total == 0)
        diag_add(diags, (struct place){0},
                 "%s; add `at end: expect output \"COMMAND\" >= count prints \"TEXT\"`, "
                 "or `line \"TEXT\" means effect`, or `line \"TEXT\" means holding`",
                 plan->rules->n_promises == 0 ? "nothing says what harm is" : "every rule is ignored");
}
