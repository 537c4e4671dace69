/* SPDX-License-Identifier: MIT
 *
 * reference.c - the words of the language, group by group, as Markdown: what each is written like, what it
 * means, and an example. Words of later versions are left out. The prose around the tables is in reference.txt.
 */
#include "scenarios/src/language/rewrite/reference.h"

#include <stdlib.h>
#include <string.h>

#include "model/plan/excuse.h"
#include "model/plan/severity.h"
#include "scenarios/src/language/scenario.h"

struct page {
    char *text; /* NULL while it is only measured */
    size_t n;
};

static void page_bytes(struct page *p, const char *text, size_t n)
{
    if (p->text != NULL)
        memcpy(p->text + p->n, text, n);
    p->n += n;
}

static void page_text(struct page *p, const char *text) { page_bytes(p, text, strlen(text)); }

/* Every bar in a table's cell is escaped. */
static void page_cell(struct page *p, const char *text)
{
    for (; *text != '\0'; text++) {
        if (*text == '|')
            page_text(p, "\\");
        page_bytes(p, text, 1);
    }
}

/* The head of each table whose rows begin with a name. The rows of the other groups begin with their syntax. */
static const char *const columns[WORD_GROUPS] = {
    [WORDS_ERRORS] = "| Error | Meaning |\n|---|---|\n",
    [WORDS_VERBS] = "| Verb | Meaning | A fault can come |\n|---|---|---|\n",
    [WORDS_GATES] = "| Safeguard | With it | Without it |\n|---|---|---|\n",
    [WORDS_INVARIANTS] = "| Rule | Kind | It holds when | But |\n|---|---|---|---|\n",
    [WORDS_DEFAULTS] = "| Setting | Default | Set it with |\n|---|---|---|\n",
    [WORDS_LIMITS] = "| Limit | What it counts |\n|---|---|\n",
};

static void page_column(struct page *p, const char *quote, const char *text)
{
    page_text(p, "| ");
    page_text(p, quote);
    page_cell(p, text);
    page_text(p, quote);
    page_text(p, " ");
}

static const char *moments_of(const struct verb *v)
{
    if (v->flags & VERB_BEFORE)
        return "before or after";
    return v->flags & VERB_AFTER ? "after" : "neither";
}

/* `nth` is the word's place in its group, and so in the model's table. */
static void page_row(struct page *p, const struct word *w, uint32_t nth)
{
    page_column(p, "`", columns[w->group] != NULL ? w->name : w->syntax);
    if (w->group == WORDS_GATES) {
        page_column(p, "", gate_table[nth].with);
        page_column(p, "", gate_table[nth].without);
    } else if (w->group == WORDS_INVARIANTS) {
        page_column(p, "", rule_kind_title(nth));
        page_column(p, "", invariant_table[nth].holds_when);
        page_column(p, "", invariant_table[nth].not_promised);
    } else {
        page_column(p, "", w->sentence);
    }
    if (w->group == WORDS_VERBS)
        page_column(p, "", moments_of(&verb_table[nth]));
    if (w->group == WORDS_DEFAULTS)
        page_column(p, "`", w->syntax);
    page_text(p, "|\n");
}

static void page_examples(struct page *p, const struct word *words, uint32_t n, size_t group)
{
    const char *last = NULL;
    for (const struct word *w = words; w < words + n; w++) {
        if (w->group != group || !w->built || !word_shows_example(w))
            continue;
        if (last == NULL)
            page_text(p, "\nSeparate examples:\n\n```\n");
        else if (strchr(last, '\n') != NULL || strchr(w->example, '\n') != NULL)
            page_text(p, "\n");
        page_text(p, w->example);
        page_text(p, "\n");
        last = w->example;
    }
    page_text(p, last != NULL ? "```\n" : "");
}

static void page_group(struct page *p, size_t group)
{
    uint32_t n, nth = 0;
    const struct word *words = words_all(&n);
    page_text(p, columns[group] != NULL ? columns[group] : "| Syntax | Meaning |\n|---|---|\n");
    for (uint32_t i = 0; i < n; i++) {
        if (words[i].group != group)
            continue;
        if (words[i].built)
            page_row(p, &words[i], nth);
        nth++;
    }
    page_examples(p, words, n, group);
}

static void page_circumstances(struct page *p, uint32_t bits)
{
    page_text(p, "|");
    for (uint32_t i = 0; i < CIRCUMSTANCES; i++) {
        if (!(bits >> i & 1))
            continue;
        page_text(p, " ");
        page_text(p, circumstance_table[i].name);
        page_text(p, bits >> i > 1 ? "," : "");
    }
    page_text(p, " ");
}

/* Rules with equal rows in the table of severities share a row here. */
static void page_severity_rows(struct page *p, enum severity severity)
{
    for (rule_set left = rules_usually(severity); left != 0;) {
        const struct severity_row *row = &severity_table[lowest_bit(left)];
        const char *before = "| `";
        for (uint32_t i = 0; i < INVARIANTS; i++) {
            if (!(left >> i & 1) || severity_table[i].raised_by != row->raised_by ||
                severity_table[i].excused_by != row->excused_by)
                continue;
            page_text(p, before);
            page_text(p, invariant_table[i].name);
            before = "`, `";
            left &= ~RULE_BIT(i);
        }
        page_text(p, "` ");
        page_column(p, "`", severity_name[severity]);
        page_circumstances(p, row->raised_by);
        page_circumstances(p, row->excused_by);
        page_text(p, "|\n");
    }
}

static void page_severities(struct page *p)
{
    page_text(p, "| What breaks | Severity | Harm in these circumstances | Excused by |\n|---|---|---|---|\n"
                 "| a rule of your own, an `always` or `at end` line, or a program with an error | `harm` | | |\n");
    for (uint32_t severity = SEVERITY_HARM; severity > SEVERITY_NONE; severity--)
        page_severity_rows(p, (enum severity)severity);
    page_text(p, "\n");
    for (uint32_t i = 0; i < CIRCUMSTANCES; i++) {
        page_text(p, "- **");
        page_text(p, circumstance_table[i].name);
        page_text(p, ":** ");
        page_text(p, circumstance_table[i].meaning);
        page_text(p, ".\n");
    }
}

static void page_excuses(struct page *p)
{
    page_text(p, "| Excuse | It applies if | `check` adds to the requirement |\n|---|---|---|\n");
    for (const struct excuse_row *e = excuse_table; e < excuse_table + EXCUSES; e++) {
        const char *const parts[] = {"| `", e->name, "` | ", e->when, ". | ", e->words != NULL ? e->words : "", " |\n"};
        for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
            page_text(p, parts[i]);
    }
}

/* The group that a line such as "@locks" stands for; WORD_GROUPS for any other line. */
static size_t group_of_line(const char *line, size_t n)
{
    for (size_t group = 0; group < WORD_GROUPS; group++) {
        const char *title = word_group_title((enum word_group)group);
        if (line[0] == '@' && n - 1 == strlen(title) && memcmp(line + 1, title, n - 1) == 0)
            return group;
    }
    return WORD_GROUPS;
}

static void page_all(struct page *p, const char *prose)
{
    while (*prose != '\0') {
        size_t n = strcspn(prose, "\n"), group = group_of_line(prose, n);
        n += prose[n] == '\n';
        if (group < WORD_GROUPS)
            page_group(p, group);
        else if (strncmp(prose, "@severities\n", n) == 0)
            page_severities(p);
        else if (strncmp(prose, "@excuses\n", n) == 0)
            page_excuses(p);
        else
            page_bytes(p, prose, n);
        prose += n;
    }
}

char *words_reference(const char *prose, size_t *length)
{
    struct page p = {NULL, 0};
    page_all(&p, prose);
    *length = p.n;
    p.text = malloc(p.n + 1);
    if (p.text == NULL)
        return NULL;
    p.n = 0;
    page_all(&p, prose);
    p.text[p.n] = '\0';
    return p.text;
}
