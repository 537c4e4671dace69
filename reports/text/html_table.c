/* SPDX-License-Identifier: MIT
 *
 * html_table.c - see html_table.h.
 */
#include "reports/text/html_table.h"

#include "reports/text/template.h"

void html_column(struct text *t, struct text title) { SAY(t, "<th scope=\"col\">{:html}</th>", title); }

void html_two_line_column(struct text *t, const char *top, const char *bottom)
{
    SAY(t, "<th scope=\"col\">{:html}<br>{:html}</th>", top, bottom);
}

void html_thead_begin(struct text *t, const char *first_title)
{
    ASSERT(first_title != NULL);
    text_add(t, "<thead><tr>");
    html_column(t, PHRASE("{}", first_title));
}

void html_thead_end(struct text *t) { text_add(t, "</tr></thead>"); }

void html_thead(struct text *t, const char *const *titles)
{
    html_thead_begin(t, titles[0]);
    for (size_t i = 1; titles[i] != NULL; i++)
        html_column(t, PHRASE("{}", titles[i]));
    html_thead_end(t);
}
