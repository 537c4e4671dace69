/* SPDX-License-Identifier: MIT
 *
 * matrix.c - see matrix.h.
 */
#include "reports/counts/matrix.h"

#include "reports/counts/coverage.h"
#include "reports/text/html_table.h"
#include "reports/text/template.h"

void matrix_legend(struct text *t)
{
    text_add(t, "<p class=\"legend\"><span class=\"none\">0: no case</span><span class=\"one\">1: one case</span>"
                "<span class=\"more\">more</span> Each number counts cases and links to the first one.</p>\n");
}

void matrix_begin(struct text *t, const char *corner, const char *const *columns, uint32_t n)
{
    text_add(t, "<div class=\"wide\"><table class=\"matrix\">");
    html_thead_begin(t, corner);
    for (uint32_t i = 0; i < n; i++)
        html_column(t, PHRASE("{}", columns[i]));
    html_thead_end(t);
    text_add(t, "<tbody>\n");
}

void matrix_end(struct text *t) { text_add(t, "</tbody></table></div>\n"); }

static struct text example(const struct covered *c, struct matrix_cell cell, bool as_number)
{
    if (cell.cases == 0)
        return (struct text){0};
    const struct covered_run *run = &c->run[cell.run];
    const struct covered_file *file = &c->file[run->file];
    struct text name = PHRASE("{:html}, case {:html}, {:time}", file->path, run->name, cell.at);
    struct text rest = as_number ? PHRASE(" title=\"{}\">{}", name, cell.cases) : PHRASE(">{}", name);
    if (c->pages == NULL)
        return PHRASE("<span{}</span>", rest);
    struct text seconds = PHRASE("{:time}", cell.at);
    seconds.n -= seconds.n > 0; /* the viewer takes no unit */
    return PHRASE("<a href=\"[{:link}/]{:link}#case={:link}&amp;t={}\"{}</a>", c->pages, file->page, run->name, seconds,
                  rest);
}

struct text matrix_example(const struct covered *c, struct matrix_cell cell) { return example(c, cell, false); }

void matrix_count(struct text *t, const struct covered *c, struct matrix_cell cell)
{
    SAY(t, "<td class=\"{}\">[{}|0]</td>", coverage_shade(cell.cases), example(c, cell, true));
}

void matrix_named(struct text *t, const struct covered *c, struct matrix_cell cell)
{
    SAY(t, "<td class=\"{}\">[{}|no case]</td>", coverage_shade(cell.cases), example(c, cell, false));
}
