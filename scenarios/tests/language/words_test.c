/* SPDX-License-Identifier: MIT */
#include "scenarios/src/language/scenario.h"

#include <stdio.h>
#include <stdlib.h>

#include "scenarios/src/language/passes/passes.h"
#include "scenarios/src/language/rewrite/reference.h"
#include "scenarios/src/language/syntax/hints.h"
#include "scenarios/tests/language/reading.h"
#include "sim/tests/test.h"

static bool is_step(const struct word *w)
{
    static const char *const queues[] = {"claim",   "heartbeat", "complete", "fail",   "enqueue", "reap",
                                         "requeue", "for",       "update",   "insert", "open",    "close"};
    if (w->group == WORDS_FAULTS || w->group == WORDS_MAY)
        return false;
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

/* Problems of an example may only be that it declares a name that nothing uses, or needs a node in C. */
static void check_example(const struct word *w, const char *text)
{
    struct diags d;
    struct scenario *s = scenario_parse(text, strlen(text), "test.fence", NULL, 0, &d);
    scenario_free(s);
    for (uint32_t i = 0; i < d.n; i++)
        if (strstr(d.row[i].text, "is never used") == NULL && strstr(d.row[i].text, "your own C code") == NULL)
            test_failed(__FILE__, __LINE__, "%s: %s: %u: %s", w->name, w->example, d.row[i].line, d.row[i].text);
}

static bool stands_below_scenario(const struct word *w)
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
    if (strstr(w->example, " c1") != NULL)
        return "node c1\nc1: native\n";
    return stands_below_scenario(w) ? "scenario \"t\"\n  " : "";
}

TEST("every word of this version reads in its own example")
{
    uint32_t n;
    const struct word *words = words_all(&n);
    for (uint32_t i = 0; i < n; i++) {
        char line[800];
        const struct word *w = &words[i];
        if (!w->built || strcmp(w->name, "fencepost") == 0 || strcmp(w->name, "use") == 0)
            continue;
        CHECK(w->example[0] != '\0' && w->syntax[0] != '\0' && w->sentence[0] != '\0');
        snprintf(line, sizeof line, "%s%s", line_before(w), w->example);
        check_example(w, world_of(w, line));
    }
}

/* --- no option is read and then forgotten --- */

static uint64_t add_bytes(uint64_t h, const void *bytes, size_t n)
{
    for (size_t i = 0; bytes != NULL && i < n; i++)
        h = hash_step(h, ((const uint8_t *)bytes)[i]);
    return h;
}
#define ADD_ROWS(rows, n) (h = add_bytes(h, (rows), (n) * sizeof *(rows)))
#define ADD(member) ADD_ROWS(&(member), 1)

/* It leaves out all texts, because a line's own text would differ whether or not its option is used. */
static uint64_t add_plan(uint64_t h, const struct compiled *c)
{
    const struct model_plan *p = &c->model;
    const struct sim_plan *sim = &c->sim;
    ADD_ROWS(sim->machines, sim->n_machines), ADD_ROWS(sim->processes, sim->n_processes),
        ADD_ROWS(sim->ids, sim->n_ids);
    ADD_ROWS(sim->links, sim->n_links), ADD_ROWS(sim->faults, sim->n_faults), ADD_ROWS(sim->triggers, sim->n_triggers);
    ADD_ROWS(p->locks, p->n_locks), ADD_ROWS(p->stores, p->n_stores), ADD_ROWS(p->registers, p->n_registers);
    ADD_ROWS(p->queues, p->n_queues), ADD_ROWS(p->jobs, p->n_jobs), ADD_ROWS(p->tables, p->n_tables);
    ADD_ROWS(p->cells, p->n_cells), ADD_ROWS(p->servers, p->n_servers), ADD_ROWS(p->replica_sets, p->n_replica_sets);
    ADD_ROWS(p->code, p->n_code), ADD_ROWS(p->exprs, p->n_exprs), ADD_ROWS(p->handlers, p->n_handlers);
    ADD_ROWS(p->opens, p->n_opens), ADD_ROWS(p->identity, sim->n_processes), ADD_ROWS(c->mays, n_allowing(c)),
        ADD_ROWS(c->nots, c->n_nots), ADD(c->n_also), ADD(c->n_nots);
    ADD_ROWS(p->replicas, p->n_replicas), ADD_ROWS(p->clients, p->n_clients);
    ADD(sim->link_default), ADD(sim->horizon), ADD(p->removed), ADD(p->lease_clock), ADD(p->token_mode);
    ADD(p->count_mode), ADD(p->stated), ADD(c->violates), ADD(c->signs), ADD(c->lasts_until);
    for (uint32_t i = 0; i < p->n_code; i++)
        if (p->code[i].statement != NONE32)
            ADD(p->statements[p->code[i].statement]);
    for (uint32_t i = 0; i < c->n_expectations; i++)
        ADD(c->expectations[i].negated), ADD(c->expectations[i].times), ADD(c->expectations[i].pattern.object);
    for (uint32_t i = 0; i < p->n_own_lines; i++)
        ADD(p->own_lines[i].within);
    return h;
}

/* 0: it does not compile. */
static uint64_t plan_of(const struct word *w, const char *example)
{
    char line[800];
    struct diags d;
    const char *use = strstr(example, "lock mine custom") != NULL ? "\nw2.user: acquire mine" : "";
    (void)snprintf(line, sizeof line, "%s%s%s", line_before(w), example, use);
    const char *text = world_of(w, line);
    struct scenario *s = scenario_read_loosely(text, strlen(text), &d);
    uint64_t h = 0;
    for (uint32_t i = 0; s != NULL && i < scenario_cases(s); i++) {
        const struct compiled *c = scenario_compile(s, i, 0, 0, &d);
        h = c == NULL ? h : add_plan(h, c);
        compiled_free(c);
    }
    scenario_free(s);
    return h;
}

static bool is_in_syntax(const struct word *w, const char *word, size_t n)
{
    for (const char *at = w->syntax + 1; *at != '\0'; at++)
        if (strchr(" [", at[-1]) != NULL && strncmp(at, word, n) == 0 && strchr(" ],:", at[n]) != NULL)
            return true;
    return word[0] == '#' || (strncmp(w->name, word, n) == 0 && strchr(" ", w->name[n]) != NULL);
}

static bool is_default(const char *option)
{
    static const char *const defaults[] = {
        " holds",
        " with store-token",  /* the world of these tests is in language 1 */
        " as y",              /* a read always has a variable, and a plan has no names of variables */
        " guarded by leader", /* that world has only this lock */
        " owner none",
        " async",
    };
    for (size_t i = 0; i < sizeof defaults / sizeof *defaults; i++)
        if (strcmp(defaults[i], option) == 0)
            return true;
    return false;
}

/* An option is a word of the syntax, with the fewest further words that can be removed together with it. */
static bool check_option(const struct word *w, const char *space, uint64_t whole)
{
    char shorter[800], option[200];
    for (const char *end = space; *end == ' ';) {
        end += 1 + strcspn(end + 1, " :\n");
        (void)snprintf(shorter, sizeof shorter, "%.*s%s", (int)(space - w->example), w->example, end);
        (void)snprintf(option, sizeof option, "%.*s", (int)(end - space), space);
        const uint64_t without = plan_of(w, shorter);
        if (without == whole && !is_default(option))
            test_failed(__FILE__, __LINE__, "'%s' changes nothing in: %s", option, w->example);
        if (without != 0)
            return true;
    }
    return false;
}

TEST("removing any one option from an example changes its plan, unless the option is the default")
{
    uint32_t n, options = 0;
    const struct word *words = words_all(&n);
    for (const struct word *w = words; w < words + n; w++) {
        const bool has_plan = strncmp(w->example, "protocol ", 9) != 0; /* nothing uses such an example */
        const uint64_t whole = w->built && has_plan && word_shows_example(w) ? plan_of(w, w->example) : 0;
        CHECK(whole == 0 || whole == plan_of(w, w->example));
        for (const char *at = w->example; whole != 0 && *at != '\0'; at++) {
            if (strncmp(at, "   # ", 5) == 0)
                at += strcspn(at, "\n") - 1;
            else if (*at == '"')
                at = strchr(at + 1, '"');
            else if (at[0] == ' ' && at[1] != ' ' && is_in_syntax(w, at + 1, strcspn(at + 1, " :\n")))
                options += check_option(w, at, whole);
        }
    }
    CHECK(options >= 100);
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
#define PROSE "scenarios/src/language/rewrite/reference.txt"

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
