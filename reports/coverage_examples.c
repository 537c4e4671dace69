/* SPDX-License-Identifier: MIT
 *
 * coverage_examples.c - coverage on one page, for teachers: which scenarios show each safeguard and each fault.
 * It links only to the pages of `fencepost report`, so the site can have it without the other coverage pages.
 */
#include "reports/coverage.h"
#include "reports/html.h"

enum { SHOWN = 3 }; /* scenarios of a safeguard; the rest are folded */

static void put_link(struct text *t, const struct covered *c, const char *page, const char *words)
{
    if (c->pages != NULL) {
        text_add(t, "<a href=\"");
        html_link(t, c->pages);
        text_char(t, '/');
        html_link(t, page);
        text_add(t, "\">");
    }
    html_text(t, words);
    text_add(t, c->pages != NULL ? "</a>" : "");
}

static void put_safeguard(struct text *t, const struct covered *c, int32_t gate)
{
    uint32_t n = 0;
    text_add(t, "<section class=\"example\"><div><h3>");
    text_add(t, gate_table[gate].name);
    text_add(t, "</h3><p class=\"sentence\">");
    html_text(t, gate_table[gate].with);
    text_add(t, ".</p></div><div>\n");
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

void coverage_examples(struct text *t, const struct covered *c)
{
    coverage_begin(t, "Examples for teachers", NULL);
    text_add(t, "<p>Find a scenario for the safeguard or the <a href=\"#faults\">fault</a> that you want to teach. ");
    if (c->pages != NULL)
        put_link(t, c, "index.html", "Back to the front page");
    text_add(t, "</p>\n</header>\n<main>\n<h2>Safeguards</h2>\n"
                "<p>Each scenario fails without the safeguard, and holds with it.</p>\n");
    for (int32_t gate = 0; gate < GATES; gate++)
        if (gate_table[gate].built)
            put_safeguard(t, c, gate);
    text_add(t, "<h2 id=\"faults\">Faults</h2>\n");
    if (c->situations != NULL)
        situation_matrices(t, c->situations);
    coverage_end(t);
}
