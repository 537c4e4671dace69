/* SPDX-License-Identifier: MIT
 *
 * html_table.h - the head of a table in a page. Each title is escaped, and has the scope that a screen reader needs.
 *
 *     text_add(t, "<table>");
 *     HTML_THEAD(t, "Scenario", "Cases");
 *     text_add(t, "<tbody>\n");
 *
 * The page writes the rows with SAY(), because their cells have classes and links of their own.
 */
#ifndef FENCEPOST_REPORTS_HTML_TABLE_H
#define FENCEPOST_REPORTS_HTML_TABLE_H

#include "reports/text/text.h"

#define HTML_THEAD(t, ...) html_thead(t, (const char *const[]){__VA_ARGS__, NULL})
void html_thead(struct text *t, const char *const *titles); /* at least one title, and then NULL */

/* The same in steps, for columns that depend on the data. */
void html_thead_begin(struct text *t, const char *first_title);
void html_column(struct text *t, struct text title); /* frees the title */
void html_two_line_column(struct text *t, const char *top, const char *bottom);
void html_thead_end(struct text *t);

#endif
