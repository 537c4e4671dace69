/* SPDX-License-Identifier: MIT
 *
 * index.c - see index.h. Each row carries what it can be filtered by as data-* attributes; index.js makes the
 * choices from them, so that without scripts there is nothing that does not work.
 */
#include "reports/site/index.h"

#include "reports/embedded.h"
#include "reports/page/page.h"
#include "reports/text/html.h"
#include "reports/text/html_table.h"
#include "reports/text/template.h"
#include "sim/base/arena.h"

#include <stdlib.h>
#include <string.h>

/* --- systems ----------------------------------------------------------------------------------------------- */

static bool is_name(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' || c == '_' ||
           c == '.';
}

/* The name of the repository that ends at `end`, a '#': owner/NAME#12. 0: there is none. */
static size_t repository(const char *source, const char *end)
{
    const char *p = end;
    while (p > source && is_name(p[-1]))
        p--;
    return p > source && p[-1] == '/' ? (size_t)(end - p) : 0;
}

static bool holds(const struct text *t, const char *name, size_t n)
{
    for (size_t i = 0; i + n <= t->n; i++)
        if (memcmp(t->bytes + i, name, n) == 0 && (i == 0 || t->bytes[i - 1] == ' ') &&
            (i + n == t->n || t->bytes[i + n] == ','))
            return true;
    return false;
}

static void add_system(struct text *t, const char *name, size_t n)
{
    if (n == 0 || holds(t, name, n))
        return;
    text_add(t, t->n > 0 ? ", " : "");
    text_bytes(t, name, n);
}

void index_system(struct text *t, const char *source)
{
    size_t start = t->n;
    for (const char *p = strchr(source, '#'); p != NULL; p = strchr(p + 1, '#')) {
        size_t n = repository(source, p);
        add_system(t, p - n, n);
    }
    const char *behind = strncmp(source, "INC-", 4) == 0 ? strstr(source, ": ") : NULL;
    if (t->n == start && behind != NULL)
        add_system(t, behind + 2, strcspn(behind + 2, ";,"));
}

/* --- rows ---------------------------------------------------------------------------------------------------- */

void index_begin(struct index *x)
{
    text_clear(&x->verdicts);
    text_clear(&x->gates);
    text_clear(&x->words);
    x->its_cases = x->its_unexpected = x->its_failures = 0;
}

static void list_item(struct text *t, const char *word)
{
    if (holds(t, word, strlen(word)))
        return;
    text_add(t, t->n > 0 ? ", " : "");
    text_add(t, word);
}

static void broken(struct index *x, const struct run *r)
{
    const char *before = " ";
    for (uint32_t rank = 0; rank < r->n_violations; rank++) {
        const uint32_t i = outcome_ranked(r, rank);
        if (!outcome_names(r, i) || !violation_is_failure(r, i))
            continue;
        const char *name = rule_of(&r->c->model, r->violation[i].invariant)->name;
        SAY(&x->verdicts, "{}{}", before, name);
        list_item(&x->words, name);
        before = ", ";
    }
}

void index_case(struct index *x, const struct run *r)
{
    SAY(&x->verdicts, "<li>{:html}: {}", r->c->name, verdict_name[outcome_verdict(r)]);
    list_item(&x->words, verdict_name[outcome_verdict(r)]);
    broken(x, r);
    SAY(&x->verdicts, "[ ({})]", outcome_judgement(r));
    text_add(&x->verdicts, r->as_expected ? "</li>" : " <b class=\"bad\">NOT as expected</b></li>");
    if (!r->as_expected)
        list_item(&x->words, "not as expected");
    for (uint32_t g = 0; g < GATES_MAX; g++)
        if ((r->c->asked_for | r->c->declined) >> g & 1)
            list_item(&x->gates, gate_name(&r->c->own_gates, g));
    x->its_cases++;
    x->its_failures += outcome_verdict(r) != VERDICT_HOLDS;
    x->its_unexpected += !r->as_expected;
}

/* A new row; NULL: no memory. */
static struct index_row *new_row(struct index *x, const char *name)
{
    if (!LIST_ROOM(x->row, x->n, x->capacity)) {
        x->failed = true;
        return NULL;
    }
    x->row[x->n] = (struct index_row){.name = name, .order = x->n};
    return &x->row[x->n++];
}

static void attribute(struct text *t, const char *key, const struct text *value)
{
    SAY(t, " data-{}=\"{:html}\"", key, value);
}

/* What a scenario can be filtered by; the deciding gate is among its gates. */
static void attributes(struct index *x, struct text *t, const struct scenario *s)
{
    struct text decider = {0}, system = {0};
    int32_t gate = page_decided_by(s);
    if (gate >= 0) {
        text_add(&decider, scenario_gate_name(s, (uint32_t)gate));
        list_item(&x->gates, scenario_gate_name(s, (uint32_t)gate));
    }
    index_system(&system, scenario_source(s) == NULL ? "" : scenario_source(s));
    attribute(t, "gate", &x->gates);
    attribute(t, "decided", &decider);
    attribute(t, "verdict", &x->words);
    attribute(t, "system", &system);
    text_done(t, &decider);
    text_done(t, &system);
}

static void cell(struct text *t, const char *string) { SAY(t, "</td><td>{:html}", string); }

void index_add(struct index *x, const struct scenario *s, const char *name)
{
    struct index_row *row = new_row(x, name);
    if (row == NULL)
        return;
    struct text *t = &row->html;
    int32_t gate = page_decided_by(s);
    text_add(t, "<tr");
    attributes(x, t, s);
    SAY(&row->link, "<a href=\"{:link}\">{:html}</a>", name, scenario_title(s));
    SAY(t, "><td>{}", &row->link);
    if (page_lesson(s) != NULL)
        SAY(t, "<p>{:html}</p>", page_lesson(s));
    SAY(t, "</td><td><ul>{}</ul>", &x->verdicts);
    cell(t, gate >= 0 ? scenario_gate_name(s, (uint32_t)gate) : "");
    cell(t, scenario_source(s));
    text_add(t, "</td></tr>\n");
    row->fails = x->its_failures > 0;
    row->incident_of = index_incident_of(s);
    x->incidents += row->incident_of != NULL;
    x->cases += x->its_cases;
    x->unexpected += x->its_unexpected;
    x->failed = x->failed || row->link.failed || x->verdicts.failed || x->gates.failed || x->words.failed;
}

void index_also(struct index *x, const char *link, const char *words)
{
    SAY(&x->also, "<a href=\"{:link}\"><b>{:html}</b></a>\n", link, words);
    x->failed = x->failed || x->also.failed;
}

void index_free(struct index *x)
{
    text_free(&x->also);
    for (uint32_t i = 0; i < x->n; i++) {
        text_free(&x->row[i].html);
        text_free(&x->row[i].link);
    }
    text_free(&x->story);
    text_free(&x->lesson_links);
    free(x->row);
    text_free(&x->verdicts);
    text_free(&x->gates);
    text_free(&x->words);
    memset(x, 0, sizeof *x);
}

/* --- the page ---------------------------------------------------------------------------------------------------- */

/* How much of a name is its folder: up to its last '/'. */
static size_t folder_of(const char *name)
{
    const char *last = strrchr(name, '/');
    return last == NULL ? 0 : (size_t)(last - name);
}

/* By folder, then by name. Failures come first in both. */
static int compare(const void *left, const void *right)
{
    const struct index_row *a = left, *b = right;
    size_t m = folder_of(a->name), n = folder_of(b->name);
    int folders = memcmp(a->name, b->name, m < n ? m : n);
    if (a->folder_fails != b->folder_fails)
        return a->folder_fails > b->folder_fails ? -1 : 1;
    if (folders != 0)
        return folders;
    if (m != n)
        return m < n ? -1 : 1;
    if (a->fails != b->fails)
        return a->fails ? -1 : 1;
    int names = strcmp(a->name, b->name);
    return names != 0 ? names : a->order < b->order ? -1 : a->order > b->order;
}

static bool same_folder(const char *a, const char *b)
{
    return folder_of(a) == folder_of(b) && memcmp(a, b, folder_of(a)) == 0;
}

static void sort_rows(struct index *x)
{
    qsort(x->row, x->n, sizeof *x->row, compare);
    for (uint32_t first = 0, end = 0; first < x->n; first = end) {
        uint32_t fails = 0;
        for (; end < x->n && same_folder(x->row[first].name, x->row[end].name); end++)
            fails += x->row[end].fails;
        for (uint32_t i = first; i < end; i++)
            x->row[i].folder_fails = 100 * fails / (end - first);
    }
    qsort(x->row, x->n, sizeof *x->row, compare);
}

static void put_head(struct text *t, const struct index *x)
{
    html_head(t, "See how locks fail");
    text_bytes(t, (const char *)embedded_page_css, embedded_page_css_n);
    text_add(t, "</style>\n</head>\n<body class=\"index\">\n");
    index_front(t, x);
    SAY(t,
        "<h2>All scenarios</h2>\n"
        "<p>{#scenario|scenarios}, {#case|cases}: [?all|{} not] as expected.[? Each scenario shows a lock or a job "
        "queue "
        "in trouble. Its cases run the same story with different safeguards switched on.]</p>\n",
        x->n, x->cases, x->unexpected == 0, x->unexpected, native_linked == NULL);
    SAY(t,
        "<details id=\"list\"[? open]><summary>The list, by folder</summary>\n"
        "<form id=\"filters\" hidden></form>\n"
        "<p id=\"shown\" role=\"status\"></p>\n",
        (x->incidents == 0 && !x->students) || x->unexpected > 0);
}

static void put_section(struct text *t, const char *name, size_t n)
{
    text_add(t, "<section>\n<h3>");
    html_bytes(t, n > 0 ? name : "scenarios", n > 0 ? n : strlen("scenarios"));
    text_add(t, "</h3>\n<table>");
    HTML_THEAD(t, "Scenario", "Cases", "Prevented by", "Source");
    text_add(t, "<tbody>\n");
}

void index_end(struct index *x, struct text *out)
{
    if (x->n > 0)
        sort_rows(x);
    put_head(out, x);
    for (uint32_t i = 0; i < x->n; i++) {
        size_t n = folder_of(x->row[i].name);
        bool first = i == 0 || !same_folder(x->row[i - 1].name, x->row[i].name);
        if (first && i > 0)
            text_add(out, "</tbody></table>\n</section>\n");
        if (first)
            put_section(out, x->row[i].name, n);
        text_bytes(out, x->row[i].html.n > 0 ? x->row[i].html.bytes : "", x->row[i].html.n);
        out->failed = out->failed || x->row[i].html.failed;
    }
    SAY(out, "[?</tbody></table>\n</section>\n]</details>\n</main>\n<script>\n", x->n > 0);
    text_bytes(out, (const char *)embedded_index_js, embedded_index_js_n);
    text_add(out, "</script>\n</body>\n</html>\n");
    out->failed = out->failed || x->failed;
}
