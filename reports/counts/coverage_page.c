/* SPDX-License-Identifier: MIT
 *
 * coverage_page.c - what the pages of `fencepost coverage` have in common: head, end, and the list of pages.
 */
#include "reports/counts/coverage.h"
#include "reports/embedded.h"
#include "reports/text/html.h"
#include "reports/text/template.h"

#include <string.h>

void coverage_begin(struct text *t, const char *title, const char *up)
{
    text_add(t, "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
                "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
                "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'unsafe-inline'; "
                "script-src 'unsafe-inline'; base-uri 'none'; form-action 'none'\">\n<title>");
    SAY(t, "{:html} - Fencepost</title>\n<style>\n", title);
    text_bytes(t, (const char *)embedded_coverage_css, embedded_coverage_css_n);
    text_add(t, "</style>\n</head>\n<body>\n<header>\n");
    if (up != NULL)
        SAY(t, "<p><a href=\"{:link}\">Coverage</a></p>\n", up);
    SAY(t, "<h1>{:html}</h1>\n", title);
}

void coverage_end(struct text *t) { text_add(t, "</main>\n</body>\n</html>\n"); }

const char *coverage_shade(uint32_t cases) { return cases == 0 ? "none" : cases == 1 ? "one" : "more"; }

/* --- the list of pages -------------------------------------------------------------------------------------- */

static void add_item(struct text *t, const char *link, const char *title, const char *sentence)
{
    SAY(t, "<li><a href=\"{:link}\">{:html}</a>[: {:html}]</li>\n", link, title, sentence);
}

void coverage_links(struct text *t, const struct covered *c, const struct coverage_kind *kind, uint32_t n)
{
    SAY(t, "<p>These pages show what is tested by {#scenario|scenarios} with {#case|cases}", c->n_files, c->n_runs);
    text_add(t, ".</p>\n<ul>\n");
    for (uint32_t i = 0; i < n; i++)
        if (kind[i].page != NULL && (kind[i].is_there == NULL || kind[i].is_there(c)))
            add_item(t, kind[i].name, kind[i].title, kind[i].sentence);
    for (uint32_t i = 0; i < c->n_links; i++)
        add_item(t, c->link[i].link, c->link[i].words, NULL);
    if (c->pages != NULL) {
        struct text pages = PHRASE("{}/index.html", c->pages);
        add_item(t, text_c(&pages), "The scenarios", "each with its runs as timelines");
        text_done(t, &pages);
    }
    text_add(t, "</ul>\n");
}
