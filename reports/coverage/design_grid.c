/* SPDX-License-Identifier: MIT
 *
 * design_grid.c - the requirements of a design by kinds of fault, as HTML.
 *
 * A list words the requirements as R1, R2, and so on. The table below it has a column for each, and a row for each kind
 * of fault. A cell shows a tick (holds), a cross (violated) or a question mark (undecided). The data comes from
 * fuzz/coverage/requirement_grid.h.
 *
 * design_report.h defines the terms. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/coverage/design_page.h"
#include "reports/text/html_table.h"
#include "reports/text/template.h"

#define COLUMNS_MAX 7 /* of one table, so that it fits a phone */

static void add_cell(struct text *t, const struct graded_requirement *one, enum row row)
{
    const bool is_violated = one->broken >> row & 1, holds = one->holds >> row & 1;
    const enum finding_kind kind = is_violated ? CELL_HARM : holds ? CELL_SAFE : CELL_UNDECIDED;
    SAY(t, "<td class=\"{}\"><span role=\"img\" aria-label=\"[?violated|[?holds|undecided]]\">{}</span></td>",
        cell_looks[kind].class, is_violated, holds, cell_looks[kind].sign);
}

static void add_table(struct text *t, const struct covered_design *c, uint32_t first)
{
    const struct requirement_grid *g = &c->grid;
    const uint32_t end = g->n - first < COLUMNS_MAX ? g->n : first + COLUMNS_MAX;
    text_add(t, "<table>\n");
    html_thead_begin(t, "Fault");
    for (uint32_t i = first; i < end; i++)
        html_column(t, PHRASE("R{}", g->requirement[i].label));
    html_thead_end(t);
    text_add(t, "\n<tbody>\n");
    for (uint32_t row = 0; row <= ROW_SEVERAL; row++) {
        const struct check_cell *cell = &c->d->cell[row];
        if (!(g->rows >> row & 1))
            continue;
        SAY(t, "<tr><th scope=\"row\">{:html} <small>[?up to {}][? (in part)]</small></th>",
            row == ROW_NONE ? faultless_title(cell) : row_title(row), cell->lengths.bound > 0,
            length_text(cell->lengths.bound), cell->only_kinds != 0 || cell->lengths.untried.most > 0);
        for (uint32_t i = first; i < end; i++)
            add_cell(t, &g->requirement[i], row);
        text_add(t, "</tr>\n");
    }
    text_add(t, "</tbody></table>\n");
}

static const char *state_of(const struct graded_requirement *one)
{
    if (one->broken != 0)
        return "violated";
    return one->r.state == REQUIREMENT_HOLDS ? "holds" : "undecided";
}

void design_grid_html(struct text *t, const struct checked *k, const struct covered_design *c, const char *role)
{
    row_set open = 0;
    SAY(t, "<div class=\"grid\">\n<h3>{} <code>{:html}</code></h3>\n<ul>\n", role, &c->name);
    for (uint32_t i = 0; i < c->grid.n; i++) {
        const struct graded_requirement *one = &c->grid.requirement[i];
        SAY(t, "<li class=\"[?harm|[?safe|open]]\"><b>R{} {}</b> <span>{:html}[? <small>assumed</small>]</span></li>\n",
            one->broken != 0, one->r.state == REQUIREMENT_HOLDS, one->label, state_of(one),
            with_users_lines(k, c->d, requirement_text(c->d, &one->r)), one->r.source == SOURCE_ASSUMED);
    }
    SAY(t, "[<li class=\"open\"><b>question</b> <span>{:html}</span></li>\n]</ul>\n<div>\n",
        with_users_lines(k, c->d, questions_text(c->d)));
    for (uint32_t first = 0; first < c->grid.n; first += COLUMNS_MAX)
        add_table(t, c, first);
    for (uint32_t i = 0; i < c->grid.n; i++)
        open |= c->grid.rows & ~(c->grid.requirement[i].holds | c->grid.requirement[i].broken);
    SAY(t,
        "<p class=\"place\">&#10003; holds[?, with the file's start times] &emsp; &#10007;&nbsp;violated[?<br>? "
        "undecided: other harm comes first, or "
        "the search could not say]</p>\n",
        design_worst(c->d) == CELL_HARM, open != 0);
    SAY(t, "[?<p class=\"place\">The file's <code>may</code> lines choose these faults. Others were not tried.</p>\n]",
        restricts_faults(c->d->c));
    SAY(t,
        "[?<p class=\"place\">It is not safe even with {}, so the search ended there.</p>"
        "\n]</div>\n</div>\n",
        c->d->cell[ROW_NONE].kind == CELL_HARM, faultless_title(&c->d->cell[ROW_NONE]));
}
