/* SPDX-License-Identifier: MIT
 *
 * entry_check.c - `fencepost check` for the playground, with a cache of results that the web page holds.
 *
 * The page cancels a search by terminating its Web Worker, which loses all state. So each cell of the table
 * (reports/check/checked.h) is sent to the page as soon as it is known, and the page passes it back with the next
 * request. Such a CELL is a string:
 *
 *     KEY DESIGN ROW: OFFSET BYTE OFFSET BYTE ...
 *
 * It lists the nonzero bytes of the struct check_cell. KEY is a hash of the scenario without its faults and comment
 * lines, so the cache survives edits to those. What must stay true:
 *
 *  1. A struct check_cell is valid when copied byte by byte into another instance of the program.
 *  2. ROW_OWN_FAULTS is never cached, because it depends on the faults.
 */
#include <stdlib.h>
#include <string.h>

#include "reports/check/checked.h"
#include "reports/playground/entry.h"
#include "reports/text/json.h"

#define PAGE_WORK 25 /* percent of the default budget: a page has one core, and cannot fork */

/* --- the text with other faults ---------------------------------------------------------------------------- */

static bool is_wrong(const struct diags *diags, uint32_t line)
{
    for (uint32_t i = 0; i < diags->n; i++)
        if (diags->row[i].line == line)
            return true;
    return false;
}

/* The scenario with these fault lines in place of its own. A param that only the old faults used would be an error,
 * so it is commented out. */
static struct text with_faults(const struct outcome_file *f, const char *case_name, char **lines, uint32_t n_lines)
{
    struct diags diags = {0};
    size_t n;
    char *text = design_with_faults(f->scenario, case_name, (const char *const *)lines, n_lines, &n);
    struct text t = {.failed = text == NULL};
    if (text == NULL)
        return t;
    scenario_free(scenario_parse_using(text, n, f->path, NULL, 0, refuse_file, &diags));
    uint32_t number = 1;
    for (size_t at = 0; at < n; number += text[at++] == '\n') {
        bool is_param = (at == 0 || text[at - 1] == '\n') && n - at > 6 && memcmp(text + at, "param ", 6) == 0;
        text_add(&t, is_param && is_wrong(&diags, number) ? "# " : "");
        text_char(&t, text[at]);
    }
    t.failed |= diags.no_memory;
    free(text);
    return t;
}

/* On an error, adds {"problem": ...} to t and returns NULL. */
static struct scenario *parse(struct text *t, const struct outcome_file *f)
{
    struct diags diags = {0};
    struct scenario *s = scenario_parse_using(f->source, f->n, f->path, NULL, 0, refuse_file, &diags);
    if (s == NULL)
        JSON_OBJECT(t, "problem", diags.row[0].text);
    t->failed |= diags.no_memory;
    return s;
}

/* Prints one case as a file of its own, without the names that it does not use. Empty if that is not possible. */
static struct text case_alone(const struct outcome_file *f, struct text *whole, const char *case_name)
{
    struct diags diags = {0};
    const char *source = text_c(whole);
    struct scenario *s = scenario_parse_loosely(source, strlen(source), f->path, NULL, 0, refuse_file, &diags);
    int32_t i = s == NULL ? -1 : scenario_case_find(s, case_name);
    size_t n;
    char *text = i < 0 ? NULL : scenario_print_found(s, (uint32_t)i, &(struct finding){.claim = "holds"}, &n);
    struct text t = PHRASE("[{}]", text);
    free(text);
    scenario_free(s);
    return t;
}

void answer_faults(struct text *t, struct outcome_file f, const char *case_name, char **lines, uint32_t n_lines)
{
    struct scenario *s = parse(t, &f);
    if (s == NULL)
        return;
    f.scenario = s;
    struct text for_case = with_faults(&f, case_name, lines, n_lines), alone = case_alone(&f, &for_case, case_name);
    JSON_ARRAY(t, with_faults(&f, NULL, lines, n_lines), for_case, alone);
    scenario_free(s);
}

/* --- cells that the page keeps ----------------------------------------------------------------------------- */

struct keeping {
    uint64_t key; /* the hash of everything that the cells depend on */
    char **kept;
    uint32_t n_kept;
    row_set given[DESIGNS_MAX]; /* a bit for each row that the page has */
};

static uint64_t key_of(struct text *t, const struct outcome_file *f, const char *case_name)
{
    struct text bare = with_faults(f, NULL, NULL, 0);
    uint64_t key = case_name == NULL ? 0 : hash_bytes(case_name, strlen(case_name));
    for (const char *line = text_c(&bare); *line != '\0'; line += strspn(line, "\n")) {
        size_t n = strcspn(line, "\n");
        key = line[strspn(line, " ")] == '#' ? key : hash_step(key, hash_bytes(line, n));
        line += n;
    }
    text_done(t, &bare);
    return key;
}

static struct text cell_label(const struct checked *k, uint32_t i, enum row row)
{
    const struct keeping *x = k->context;
    return PHRASE("{:digest} {} {}:", x->key, i, row_words[row].id);
}

/* Serializes a cell as described at the top. */
static struct text packed_cell(const struct checked *k, uint32_t i, enum row row)
{
    struct text t = cell_label(k, i, row);
    const unsigned char *bytes = (const unsigned char *)&k->design[i].cell[row];
    for (uint32_t at = 0; at < sizeof(struct check_cell); at++)
        if (bytes[at] != 0)
            SAY(&t, " {} {}", at, (uint32_t)bytes[at]);
    return t;
}

/* Reads a blank and the digits behind it. */
static uint32_t take_number(const char **at)
{
    uint32_t n = 0;
    for (*at += **at == ' '; **at >= '0' && **at <= '9'; ++*at)
        n = n * 10 + (uint32_t)(**at - '0');
    return n;
}

static void unpack_cell(struct check_cell *cell, const char *numbers)
{
    memset(cell, 0, sizeof *cell);
    while (*numbers == ' ') {
        uint32_t at = take_number(&numbers);
        ASSERT(at < sizeof *cell);
        ((unsigned char *)cell)[at] = (unsigned char)take_number(&numbers);
    }
}

static void recall_cell(struct checked *k, uint32_t i, enum row row)
{
    struct keeping *x = k->context;
    struct text label = cell_label(k, i, row);
    for (uint32_t n = 0; n < x->n_kept && !label.failed; n++)
        if (strncmp(x->kept[n], text_c(&label), label.n) == 0) {
            unpack_cell(&k->design[i].cell[row], x->kept[n] + label.n);
            k->design[i].known |= ROW_BIT(row);
            x->given[i] |= ROW_BIT(row);
        }
    text_free(&label);
}

/* Sends the newly known cells to the page, and fills unknown cells from the page's cache. */
static void trade_cells(struct text *t, struct checked *k)
{
    struct keeping *x = k->context;
    JSON_FIELDS(t, "key", PHRASE("{:digest}", x->key));
    json_open(t, "kept", '[');
    for (uint32_t n = 0; n < k->n * ROWS; n++) {
        uint32_t i = n / ROWS, bit = UINT32_C(1) << n % ROWS;
        enum row row = n % ROWS;
        if (row == ROW_OWN_FAULTS)
            continue;
        if (k->design[i].known & ~x->given[i] & bit)
            JSON_ITEMS(t, packed_cell(k, i, row));
        x->given[i] = (x->given[i] & ~bit) | (k->design[i].known & bit);
        if (!(k->design[i].known & bit))
            recall_cell(k, i, row);
    }
    text_char(t, ']');
}

/* --- the table ---------------------------------------------------------------------------------------------- */

static bool has_run(const struct design *d, enum row row)
{
    const struct check_cell *cell = &d->cell[row];
    bool needs_no_lines = (row == ROW_NONE || row == ROW_OWN_FAULTS) && cell_was_tried(cell->kind);
    return d->known >> row & 1 && cell->kind != CELL_UNDECIDED && (cell->n_lines > 0 || needs_no_lines);
}

static void add_run(struct text *t, const struct checked *k, uint32_t i, enum row row)
{
    const struct design *d = &k->design[i];
    const struct check_cell *cell = &d->cell[row];
    JSON_BEGIN(t, "cell", PHRASE("{} {}", i, row_words[row].id), "caseName",
               scenario_case_name(d->written, row == ROW_OWN_FAULTS ? cell->own_case : d->case_index));
    text_key_bool(t, "own", row == ROW_OWN_FAULTS);
    json_open(t, "faults", '[');
    for (uint32_t n = 0; n < cell->n_lines; n++)
        JSON_ITEMS(t, (const char *)cell->line[n]);
    text_add(t, "]}");
}

static void add_table(struct text *t, const struct checked *k)
{
    struct text html = {0};
    uint32_t known = 0;
    json_open(t, "runs", '[');
    for (uint32_t n = 0; n < k->n * ROWS; n++) {
        known += k->design[n / ROWS].known >> n % ROWS & 1;
        if (has_run(&k->design[n / ROWS], n % ROWS))
            add_run(t, k, n / ROWS, n % ROWS);
    }
    text_char(t, ']');
    checked_table_html(&html, k, NULL);
    JSON_FIELDS(t, "html", html, "percent", 100 * known / (k->n * ROWS));
}

/* The progress callback. It writes JSON to standard error, framed like a terminal's progress line, which wasi.js
 * passes to the page. */
static void between_cells(struct checked *k)
{
    struct text t = PHRASE("\r\033\\[K");
    text_char(&t, '{');
    trade_cells(&t, k);
    if (!k->design->quick)
        add_table(&t, k);
    text_char(&t, '}');
    (void)front_put_complaint(&t);
    text_add(&t, "\r\033[K");
    (void)front_put_complaint(&t);
    text_free(&t);
    if (k->design->quick && design_worst(k->design) == CELL_HARM)
        k->stopped = "harm was found";
}

static void add_answer(struct text *t, const struct checked *k)
{
    struct text legend = {0};
    JSON_BEGIN(t, "headline", checked_headline(k), "choice", checked_choice(k), "result",
               design_result_name(&k->design[k->shown]));
    if (!k->design->quick) {
        add_table(t, k);
        checked_requirements_html(&legend, &k->design[k->shown]);
        checked_legend_html(&legend, k, true);
        JSON_FIELDS(t, "legend", legend);
    }
    text_char(t, '}');
}

static int work_out(struct text *t, struct checked *k, struct keeping *x)
{
    int status = checked_choose(k, ALL_CASES);
    if (status != STATUS_GOOD)
        return status;
    k->progress = between_cells;
    k->context = x;
    k->design->quick = k->o->n_cases > 0;
    if (k->design->quick)
        design_leave_out(k->design, ROW_AFTER_CRASH);
    for (uint32_t i = 0; i < k->n; i++)
        x->given[i] = k->design[i].known;
    k->how->has_less_work = false; /* its budget is the usual one of a page */
    checked_work_out(k);
    add_answer(t, k);
    return status;
}

void answer_check(struct text *t, struct outcome_file f, const char *case_name, char **kept, uint32_t n_kept)
{
    const struct options o = {
        .work = PAGE_WORK, .look.jobs = 1, .n_cases = case_name != NULL, .case_name = {case_name}};
    struct text why = {0};
    struct loaded l = {.file = f, .bytes = (char *)f.source, .scenario = parse(t, &f), .why = &why};
    if (l.scenario == NULL)
        return;
    l.file.scenario = l.scenario;
    struct keeping x = {.key = key_of(t, &l.file, case_name), .kept = kept, .n_kept = n_kept};
    struct checked *k = checked_new(&l, &o);
    int status = k == NULL || t->failed ? STATUS_BROKEN : work_out(t, k, &x);
    if (status == STATUS_WRONG)
        JSON_OBJECT(t, "problem", &why);
    t->failed |= status == STATUS_BROKEN;
    text_free(&why);
    checked_free(k);
    scenario_free(l.scenario);
}
