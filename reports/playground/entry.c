/* SPDX-License-Identifier: MIT
 *
 * entry.c - what the page calls in the WebAssembly build. wasi.js is the other side.
 *
 * A request is a command line and a scenario. The page has some commands of its own, which print JSON:
 *
 *     play [NAME VALUE]...            all cases, with these values for params
 *     verdicts CASE NAME VALUE...     one case, for each value of one param
 *     overview CASE SIZE              the overview picture of one case: wide, medium or narrow
 *     table CELL...                   the table of `check`; entry_check.c says what a CELL is
 *     harm CASE CELL...               whether `check` finds harm in one case
 *     faults CASE LINE...             the text with other faults
 *     words                           the table of words
 *
 * They keep no state, so one instance can serve many requests. Any other command goes to the program's main().
 */
#include "reports/playground/entry.h"

#include "reports/page/page.h"
#include "reports/page/timeline_svg.h"
#include "reports/text/json.h"
#include "reports/verdict/reason.h"
#include "reports/verdict/verdict.h"
#include "scenarios/src/language/syntax/tree.h"

#include <stdlib.h>
#include <string.h>

#define FILE_NAME "scenario.fence"
#define ARGUMENTS_MAX 1024

int fencepost_main(int argc, char **argv);
int playground_answer(char *request, size_t size, uint32_t argc);

struct used_file refuse_file(const char *scenario_file, const char *name)
{
    (void)scenario_file;
    (void)name;
    return (struct used_file){.problem = "the playground has only one file; paste the protocol into it"};
}

static void add_problems(struct text *t, const struct diags *diags)
{
    static const char *const severity[] = {[DIAG_ERROR] = "error", [DIAG_WARNING] = "warning", [DIAG_NOTE] = "note"};
    for (const struct diag *d = diags->row; d < diags->row + diags->n; d++)
        JSON_OBJECT(t, "line", d->line, "column", d->column, "length", d->length, "severity", severity[d->level],
                    "message", PHRASE("{}[; for example: {}]", (const char *)d->text, d->example));
    t->failed |= diags->no_memory;
}

/* Reports the lines that had no effect in any case. `run` calls them errors. Here they are warnings, because the
 * picture helps to fix them. */
static void add_idle_lines(struct text *t, const struct tally *tally)
{
    for (uint32_t i = 0; i < tally->n; i++) {
        if (tally->row[i].fired > 0)
            continue;
        struct text message = {0};
        outcome_idle(&message, &tally->row[i]);
        JSON_OBJECT(t, "line", tally->row[i].line, "column", 0, "length", 0, "severity", "warning", "message", message);
    }
}

static void add_params(struct text *t, const struct scenario *s)
{
    json_open(t, "params", '[');
    for (uint32_t i = 0; i < s->src.lines.n; i++) {
        const struct line *line = &s->src.lines.row[i];
        if (line->depth > 0 || line->n == 0 || !token_is(line_start(s, line), "param"))
            continue;
        const struct token *name = line_start(s, line) + 1, *last = line_token(s, line, line->n - 1);
        if (last - name < 2)
            continue;
        const struct token *first = name + 2;
        const char *kind = last->kind == T_DURATION ? "duration" : last->kind == T_NUMBER ? "number" : "other";
        JSON_OBJECT(t, "name", name->text, "kind", kind, "value", first->kind == T_MINUS ? -last->value : last->value,
                    "line", first->line, "column", first->column, "length",
                    last->column + last->length - first->column);
    }
    text_char(t, ']');
}

static void add_safeguards(struct text *t, const struct scenario *s, const struct compiled *c)
{
    uint32_t unsaid = gates_off_by_default(s) | (scenario_language(s) >= 2 ? c->lacks : 0);
    json_open(t, "safeguards", '[');
    for (uint32_t gate = 0; gate < GATES + c->own_gates.n; gate++) {
        if (!gate_exists(&c->own_gates, gate) || c->idle >> gate & 1)
            continue;
        JSON_BEGIN(t, "name", scenario_gate_name(s, gate), "text", scenario_gate_text(s, gate));
        text_key_bool(t, "on", !(c->model.off_for_some >> gate & 1));
        text_key_bool(t, "byDefault", !(unsaid >> gate & 1));
        text_char(t, '}');
    }
    text_char(t, ']');
}

static void add_verdict(struct text *t, const struct outcome_file *f, const struct run *r)
{
    uint32_t head = r->verdict == VERDICT_VIOLATES ? outcome_headline(r) : NONE32;
    struct text sentence = outcome_always(r);
    if (head != NONE32)
        verdict_sentence(&sentence, r, &r->violation[head]);
    outcome_error(&sentence, f, r);
    SAY(&sentence, "[but {}]", reason_uncounted(r));
    JSON_FIELDS(t, "severity", severity_name[r->judgement.severity]);
    JSON_FIELDS(t, "verdict", verdict_name[outcome_verdict(r)], "sentence", sentence);
    JSON_FIELDS(t, "rule", head == NONE32 ? "" : scenario_rule_name(f->scenario, r->violation[head].invariant));
}

static void add_case(struct text *t, const struct outcome_file *f, const struct compiled *c, struct tally *tally)
{
    struct run *r = REPLAY(CASE_COMPILED(c), .reads.what = FOR_JUDGEMENT);
    if (r != NULL && tally_add(tally, r)) {
        JSON_BEGIN(t, "name", c->name, "line", c->line);
        add_verdict(t, f, r);
        add_safeguards(t, f->scenario, c);
        struct text page = {0};
        page_json(&page, f, r);
        text_key(t, "page");
        SAY(t, "{}", page);
        text_char(t, '}');
    } else {
        t->failed = true;
    }
    run_free(r);
}

static void play(struct text *t, struct outcome_file f, char **pairs, uint32_t n_words)
{
    struct setting settings[ARGUMENTS_MAX / 2];
    struct diags diags = {0};
    struct tally tally = {0};
    for (uint32_t i = 0; i + 1 < n_words; i += 2)
        settings[i / 2] = (struct setting){pairs[i], pairs[i + 1]};
    struct scenario *s = scenario_parse_using(f.source, f.n, f.path, settings, n_words / 2, refuse_file, &diags);
    f.scenario = s;
    text_char(t, '{');
    json_open(t, "cases", '[');
    for (uint32_t i = 0; s != NULL && i < scenario_cases(s) && !t->failed; i++) {
        const struct compiled *c = scenario_compile(s, i, 0, 0, &diags);
        if (c != NULL)
            add_case(t, &f, c, &tally);
        compiled_free(c);
    }
    text_char(t, ']');
    if (s != NULL)
        add_params(t, unexpanded(s));
    json_open(t, "problems", '[');
    add_problems(t, &diags);
    if (s != NULL)
        add_problems(t, scenario_warnings(s));
    add_idle_lines(t, &tally);
    text_add(t, "]}");
    tally_free(&tally);
    scenario_free(s);
}

static void try_value(struct text *t, struct outcome_file f, const char *case_name, struct setting setting)
{
    struct diags diags = {0};
    struct scenario *s = scenario_parse_using(f.source, f.n, f.path, &setting, 1, refuse_file, &diags);
    struct run *r = REPLAY(CASE_NAMED(s, case_name), .reads.what = FOR_JUDGEMENT, .diags = &diags);
    f.scenario = s;
    JSON_BEGIN(t, "value", setting.value);
    if (r != NULL)
        add_verdict(t, &f, r);
    else
        JSON_FIELDS(t, "verdict", "error", "rule", "", "sentence", diags.n > 0 ? diags.row[0].text : "no such case");
    text_char(t, '}');
    t->failed |= diags.no_memory;
    run_free(r);
    scenario_free(s);
}

static void draw_overview(struct text *t, struct outcome_file f, const char *case_name, int width)
{
    struct diags diags = {0};
    struct text svg = {0};
    struct scenario *s = scenario_parse_using(f.source, f.n, f.path, NULL, 0, refuse_file, &diags);
    struct run *r = REPLAY(CASE_NAMED(s, case_name), .reads.what = FOR_JUDGEMENT, .diags = &diags);
    if (r != NULL)
        timeline_svg(&svg, r, width);
    JSON_OBJECT(t, "svg", svg);
    t->failed |= r == NULL;
    run_free(r);
    scenario_free(s);
}

static int overview_width(const char *size)
{
    enum { SVG_MEDIUM = 580 };
    return strcmp(size, "narrow") == 0 ? SVG_NARROW : strcmp(size, "medium") == 0 ? SVG_MEDIUM : SVG_WIDE;
}

static void list_words(struct text *t)
{
    uint32_t n;
    const struct word *words = words_all(&n);
    text_char(t, '[');
    for (const struct word *w = words; w < words + n; w++)
        if (w->built)
            JSON_OBJECT(t, "name", w->name, "group", word_group_title((enum word_group)w->group), "syntax", w->syntax,
                        "sentence", w->sentence, "example", w->example);
    text_char(t, ']');
}

/* The request holds argc words, each with its NUL, and then the scenario. Returns an exit status. */
int playground_answer(char *request, size_t size, uint32_t argc)
{
    char *argv[ARGUMENTS_MAX + 1] = {0}, *rest = request;
    if (argc < 2 || argc > ARGUMENTS_MAX) {
        front_complain("a request has 2 to %d words", ARGUMENTS_MAX);
        return STATUS_WRONG;
    }
    for (uint32_t i = 0; i < argc; i++) {
        argv[i] = rest;
        rest += strlen(rest) + 1;
    }
    const struct outcome_file file = {.path = FILE_NAME, .source = rest, .n = size - (size_t)(rest - request)};
    struct text t = {0};
    if (strcmp(argv[1], "play") == 0) {
        play(&t, file, argv + 2, argc - 2);
    } else if (strcmp(argv[1], "verdicts") == 0) {
        text_char(&t, '[');
        for (uint32_t i = 4; i < argc; i++)
            try_value(&t, file, argv[2], (struct setting){argv[3], argv[i]});
        text_char(&t, ']');
    } else if (strcmp(argv[1], "overview") == 0 && argc == 4) {
        draw_overview(&t, file, argv[2], overview_width(argv[3]));
    } else if (strcmp(argv[1], "table") == 0) {
        answer_check(&t, file, NULL, argv + 2, argc - 2);
    } else if (strcmp(argv[1], "harm") == 0 && argc > 2) {
        answer_check(&t, file, argv[2], argv + 3, argc - 3);
    } else if (strcmp(argv[1], "faults") == 0 && argc > 2) {
        answer_faults(&t, file, argv[2], argv + 3, argc - 3);
    } else if (strcmp(argv[1], "words") == 0) {
        list_words(&t);
    } else {
        return fencepost_main((int)argc, argv);
    }
    int status = front_put(&t);
    text_free(&t);
    return status;
}
