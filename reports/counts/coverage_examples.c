/* SPDX-License-Identifier: MIT
 *
 * coverage_examples.c - coverage on one page, for teachers: which scenarios show each safeguard and each fault.
 * It links only to the pages of `fencepost report`, so the site can have it without the other coverage pages.
 */
#include "reports/counts/coverage.h"
#include "reports/text/html.h"
#include "reports/text/template.h"

enum { SHOWN = 3 }; /* scenarios listed for each safeguard; the rest are under "More" */

static void put_link(struct text *t, const struct covered *c, const char *page, const char *words)
{
    SAY(t, "[<a href=\"{:link}/{:link}\">{:html}</a>|{:html}]", c->pages, page, words, words);
}

static void put_safeguard(struct text *t, const struct covered *c, int32_t gate)
{
    uint32_t n = 0;
    SAY(t, "<section class=\"example\"><div><h3>{}</h3><p class=\"sentence\">{:html}.</p></div><div>\n",
        gate_table[gate].name, gate_table[gate].with);
    for (uint32_t i = 0; i < c->n_files; i++) {
        if (c->file[i].decided_by != gate)
            continue;
        text_add(t, n++ == SHOWN ? "<details><summary>More</summary><p>" : "<p>");
        put_link(t, c, c->file[i].page, c->file[i].title);
        text_add(t, "</p>\n");
    }
    text_add(t, n == 0 ? "<p>No scenario names it in a <code>decided-by</code> line.</p>" : "");
    text_add(t, n > SHOWN ? "</details></div></section>\n" : "</div></section>\n");
}

static void put_own_safeguards(struct text *t, const struct covered *c)
{
    struct text links = {0};
    for (uint32_t i = 0; i < c->n_files; i++) {
        const struct covered_file *f = &c->file[i];
        if (f->decided_by < GATES)
            continue;
        SAY(&links, "<p>{}: ", gate_name(&f->own_gates, (uint32_t)f->decided_by));
        put_link(&links, c, f->page, f->title);
        text_add(&links, "</p>\n");
    }
    SAY(t,
        "[<section class=\"example\"><div><h3>Other safeguards</h3><p class=\"sentence\">These scenarios declare "
        "their own.</p></div><div>\n{}</div></section>\n]",
        links);
}

void coverage_examples(struct text *t, const struct covered *c)
{
    coverage_begin(t, "Examples for teachers", NULL);
    text_add(t, "<p>Find a scenario for the safeguard or the <a href=\"#faults\">fault</a> that you want to teach. ");
    if (c->pages != NULL)
        put_link(t, c, "index.html", "Back to the first page");
    text_add(t, "</p>\n</header>\n<main>\n<h2>Safeguards</h2>\n"
                "<p>Each scenario fails without the safeguard, and holds with it.</p>\n");
    for (int32_t gate = 0; gate < GATES; gate++)
        if (gate_table[gate].built)
            put_safeguard(t, c, gate);
    put_own_safeguards(t, c);
    text_add(t, "<h2 id=\"faults\">Faults</h2>\n");
    situation_matrices(t, c);
    coverage_end(t);
}
