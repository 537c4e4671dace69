/* SPDX-License-Identifier: MIT */
#include "scenarios/language/scenario.h"

#include <stdio.h>
#include <stdlib.h>

#include "scenarios/language/reference.h"
#include "scenarios/language/syntax/hints.h"
#include "scenarios/language/tests/reading.h"
#include "sim/tests/test.h"

static bool is_step(const struct word *w)
{
    static const char *const queues[] = {"claim",   "heartbeat", "complete", "fail",   "enqueue", "reap",
                                         "requeue", "for",       "update",   "insert", "open",    "close"};
    for (size_t i = 0; i < sizeof queues / sizeof *queues; i++)
        if (strcmp(w->name, queues[i]) == 0 && w->group != WORDS_VERBS && w->group != WORDS_DECLARATIONS)
            return true;
    return w->group == WORDS_STEPS || strncmp(w->example, "ping ", 5) == 0;
}

/* The world with the example in it, and what examples about jobs and rows name. */
static const char *world_of(const struct word *w, const char *line)
{
    static char text[16384];
    snprintf(text, sizeof text, "%s%s", is_step(w) ? with_step(line) : with_line(line), reading_jobs);
    return text;
}

/* Problems of an example may only be that it declares a name that nothing uses. */
static void check_example(const struct word *w, const char *text)
{
    struct diags d;
    struct scenario *s = scenario_parse(text, strlen(text), "test.fence", NULL, 0, &d);
    scenario_free(s);
    for (uint32_t i = 0; i < d.n; i++)
        if (strstr(d.row[i].text, "is never used") == NULL)
            test_failed(__FILE__, __LINE__, "%s: %s: %u: %s", w->name, w->example, d.row[i].line, d.row[i].text);
}

static bool is_header_word(const struct word *w)
{
    return strcmp(w->name, "source") == 0 || strcmp(w->name, "lesson") == 0 || strcmp(w->name, "decided-by") == 0 ||
           strcmp(w->name, "reach") == 0;
}

/* The line that an example needs before it. */
static const char *line_before(const struct word *w)
{
    if (strcmp(w->name, "send") == 0)
        return "receive\n";
    if (strcmp(w->name, "resign") == 0)
        return "lead\n";
    if (strcmp(w->name, "save") == 0)
        return "let my.term = 1\n";
    return is_header_word(w) ? "scenario \"t\"\n  " : "";
}

TEST("every word of this version reads in its own example")
{
    uint32_t n;
    const struct word *words = words_all(&n);
    for (uint32_t i = 0; i < n; i++) {
        char line[400];
        const struct word *w = &words[i];
        if (!w->built || strcmp(w->name, "fencepost") == 0 || strcmp(w->name, "use") == 0)
            continue;
        CHECK(w->example[0] != '\0' && w->syntax[0] != '\0' && w->sentence[0] != '\0');
        snprintf(line, sizeof line, "%s%s", line_before(w), w->example);
        check_example(w, world_of(w, line));
    }
}

TEST("the lines that the field's other terms lead to can be read")
{
    for (const struct other_term *term = other_terms; term->terms != NULL; term++)
        check_example(&(struct word){.name = term->terms, .example = term->example}, with_line(term->example));
}

TEST("every group of words has a name, and every word a group")
{
    uint32_t n;
    const struct word *words = words_all(&n);
    for (uint32_t g = 0; g < WORD_GROUPS; g++)
        CHECK(word_group_name((enum word_group)g)[0] != '\0');
    for (uint32_t i = 0; i < n; i++)
        CHECK(words[i].group < WORD_GROUPS);
}

/* --- the reference ------------------------------------------------------------------------------- */

#define GUIDE "scenarios/manual/writing.md"
#define REFERENCE "scenarios/manual/reference.md"
#define PROSE "scenarios/language/reference.txt"

/* NULL outside the tree. */
static char *new_reference(void)
{
    size_t n = 0;
    char *prose = read_file(PROSE, &n);
    if (prose == NULL) {
        test_skip("the tests do not run in the tree");
        return NULL;
    }
    char *page = words_reference(prose, &n);
    CHECK(page != NULL);
    free(prose);
    return page;
}

TEST("the reference has every word of the table, as the table has it")
{
    size_t n = 0;
    char *words = new_reference();
    if (words == NULL)
        return;
    if (getenv("FENCEPOST_REFERENCE") != NULL) {
        FILE *f = fopen(REFERENCE, "wb");
        CHECK(f != NULL && fputs(words, f) >= 0);
        CHECK(f != NULL && fclose(f) == 0);
    }
    char *page = read_file(REFERENCE, &n);
    if (page == NULL || strcmp(page, words) != 0)
        test_failed(__FILE__, __LINE__, "%s is out of date: run `make reference`", REFERENCE);
    free(page);
    free(words);
}

TEST("the reference has a table for each group, names each word, and has no filler examples")
{
    size_t length = 0;
    uint32_t n;
    const struct word *words = words_all(&n);
    char *page = new_reference();
    if (page == NULL)
        return;
    CHECK(strstr(page, "expect not w1") == NULL && strstr(page, "case other") == NULL);
    for (uint32_t g = 0; g < WORD_GROUPS; g++) {
        char line[40];
        snprintf(line, sizeof line, "@%s", word_group_title((enum word_group)g));
        char *table = words_reference(line, &length);
        if (table == NULL || table[0] != '|' || strstr(page, table) == NULL)
            test_failed(__FILE__, __LINE__, "%s lacks the line %s", PROSE, line);
        free(table);
    }
    for (uint32_t i = 0; i < n; i++)
        if (words[i].built && strstr(page, words[i].name) == NULL)
            test_failed(__FILE__, __LINE__, "the reference lacks %s", words[i].name);
    free(page);
}

TEST("every whole file in the guide reads, and prints as it stands there")
{
    size_t n = 0, files = 0;
    char *page = read_file(GUIDE, &n);
    if (page == NULL) {
        test_skip("the tests do not run in the tree");
        return;
    }
    for (char *at = page; (at = strstr(at, "```fence")) != NULL; files++) {
        at += strcspn(at, "\n"); /* a name may stand behind it */
        at += *at == '\n';
        char *end = strstr(at, "```");
        CHECK(end != NULL);
        if (end == NULL)
            break;
        *end = '\0';
        struct scenario *s = reads(at);
        size_t length = 0;
        char *printed = s == NULL ? NULL : scenario_print(s, &length);
        if (printed != NULL)
            CHECK_STR(printed, at);
        free(printed);
        scenario_free(s);
        at = end + 1;
    }
    CHECK(files >= 2);
    free(page);
}
