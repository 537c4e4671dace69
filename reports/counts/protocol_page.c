/* SPDX-License-Identifier: MIT
 *
 * protocol_page.c - protocol coverage as a page: the matrix, each gate with its conjuncts, and the lines of the
 * scenarios that no case came to.
 */
#include "reports/counts/coverage.h"
#include "reports/text/html.h"
#include "reports/text/html_table.h"
#include "reports/text/template.h"
#include "reports/verdict/problem.h"

#include <string.h>

/* --- the matrix --------------------------------------------------------------------------------------------- */

static struct matrix_cell cell_of(const struct covered *c, uint32_t row, uint32_t column)
{
    struct protocol_cell cell = protocol_cell(&c->protocol, row, column);
    return (struct matrix_cell){cell.runs, cell.first_run, cell.first};
}

static void put_cell(struct text *t, const struct covered *c, uint32_t row, uint32_t column)
{
    struct matrix_cell cell = cell_of(c, row, column);
    if (cell.cases == 0 && column != COLUMN_ANY)
        text_add(t, "<td></td>");
    else
        matrix_count(t, c, cell);
}

static const char *never(const struct protocol_row *row)
{
    return row->said == SAID_NO ? protocol_never((enum conjunct)row->conjunct) : NULL;
}

static void put_row(struct text *t, const struct covered *c, uint32_t i)
{
    struct protocol_row row = protocol_row(i);
    SAY(t, "<tr><th scope=\"row\"[? class=\"cannot\">|>]", never(&row) != NULL);
    protocol_said(t, &row);
    text_add(t, "</th>");
    if (never(&row) != NULL) {
        SAY(t, "<td class=\"cannot\">cannot</td><td class=\"cannot\" colspan=\"{}\">{:html}</td></tr>\n", ACTIVE_KINDS,
            never(&row));
        return;
    }
    put_cell(t, c, i, COLUMN_ANY);
    for (uint32_t column = 0; column < ACTIVE_KINDS; column++)
        put_cell(t, c, i, column);
    text_add(t, "</tr>\n");
}

/* Of the rows with no case, those of several conjuncts at once are left out: they are no more than the sum of them. */
static bool is_shown(const struct covered *c, uint32_t i, bool with_cases)
{
    struct protocol_row row = protocol_row(i);
    bool many = row.said == SAID_NO_MANY || row.said == SAID_NOTHING_MANY;
    return protocol_cell(&c->protocol, i, COLUMN_ANY).runs > 0 ? with_cases : !with_cases && !many;
}

/* The rows that some case came to, or the others. */
static void put_rows(struct text *t, const struct covered *c, bool with_cases)
{
    const char *columns[1 + ACTIVE_KINDS] = {"cases"};
    uint32_t gate = GATES;
    for (uint32_t i = 0; i < ACTIVE_KINDS; i++)
        columns[1 + i] = active_name[i];
    matrix_begin(t, "Safeguard", columns, 1 + ACTIVE_KINDS);
    for (uint32_t i = 0; i < protocol_rows(); i++) {
        if (!is_shown(c, i, with_cases))
            continue;
        const char *name = gate_table[protocol_row(i).gate].name;
        if (protocol_row(i).gate != gate)
            SAY(t, "[?</tbody>\n<tbody>\n]<tr><th class=\"gate\" colspan=\"{}\"><a href=\"#{}\">{}</a></th></tr>\n",
                gate != GATES, 2 + ACTIVE_KINDS, name, name);
        gate = protocol_row(i).gate;
        put_row(t, c, i);
    }
    matrix_end(t);
}

static void put_matrix(struct text *t, const struct covered *c)
{
    uint32_t empty = 0;
    for (uint32_t i = 0; i < protocol_rows(); i++)
        empty += is_shown(c, i, false);
    text_add(t, "<h2>What the safeguards decided, and under which faults</h2>\n");
    matrix_legend(t);
    text_add(t, "<p>A fault counts as active while it lasts, and then for the length of the longest lease. A changed "
                "clock stays active. A check during two faults counts for both.</p>\n");
    put_rows(t, c, true);
    SAY(t, "<details><summary>{#row|rows} with no case</summary>\n", empty);
    put_rows(t, c, false);
    text_add(t, "</details>\n");
}

/* --- gates ---------------------------------------------------------------------------------------------------- */

static void put_conjunct(struct text *t, const struct covered *c, enum conjunct k)
{
    enum gate gate = (enum gate)conjunct_table[k].gate;
    SAY(t, "<tr><th scope=\"row\">{:html}</th>", conjunct_table[k].holds);
    if (protocol_never(k) != NULL) {
        SAY(t, "<td class=\"cannot\">{:html}</td>", protocol_never(k));
    } else {
        matrix_named(t, c, cell_of(c, protocol_row_of(gate, true, conjunct_bit(k, true)), COLUMN_ANY));
    }
    matrix_named(t, c, cell_of(c, protocol_row_of(gate, false, conjunct_bit(k, true)), COLUMN_ANY));
    text_add(t, "</tr>\n");
}

/* Whether the gate refused in some case, by whatever, while this kind of fault was active. */
static bool refused_under(const struct covered *c, uint32_t gate, uint32_t column)
{
    for (uint32_t i = 0; i < protocol_rows(); i++) {
        struct protocol_row row = protocol_row(i);
        bool no = row.gate == gate && (row.said == SAID_NO || row.said == SAID_NO_MANY);
        if (no && protocol_cell(&c->protocol, i, column).runs > 0)
            return true;
    }
    return false;
}

static void put_unseen(struct text *t, const struct covered *c, uint32_t gate)
{
    uint32_t n = 0;
    for (uint32_t column = ACTIVE_NONE + 1; column < ACTIVE_KINDS; column++) {
        if (refused_under(c, gate, column))
            continue;
        text_add(t, n++ == 0 ? "<p>It never refused under these faults: " : ", ");
        text_add(t, active_name[column]);
    }
    text_add(t, n > 0 ? ".</p>\n" : "<p>It was seen refusing under every kind of fault.</p>\n");
}

static void put_gate(struct text *t, const struct covered *c, uint32_t gate)
{
    SAY(t, "<details><summary>{}</summary>\n<p id=\"{}\">{:html}. Without it: {:html}", gate_table[gate].name,
        gate_table[gate].name, gate_table[gate].with, gate_table[gate].without);
    text_add(t, ".</p>\n<table>\n");
    HTML_THEAD(t, "Accepts when", "Refuses by this alone", "Switched off, but would have refused");
    text_add(t, "\n<tbody>\n");
    for (uint32_t k = 0; k < CONJUNCTS; k++)
        if (conjunct_table[k].gate == gate)
            put_conjunct(t, c, (enum conjunct)k);
    text_add(t, "</tbody>\n</table>\n<p>It accepts a request: ");
    SAY(t, "[{}|in no case].</p>\n",
        matrix_example(c, cell_of(c, protocol_row_of((enum gate)gate, true, 0), COLUMN_ANY)));
    put_unseen(t, c, gate);
    text_add(t, "</details>\n");
}

/* --- lines ---------------------------------------------------------------------------------------------------- */

static void put_idle_line(struct text *t, const struct covered *c, uint32_t file, uint32_t line, bool first)
{
    size_t n = 0;
    const char *bytes = problem_source_line(c->file[file].bytes, c->file[file].n, line, &n);
    SAY(t, "[?<h3>{:html}</h3>\n<pre>]{:>5}  ", first, c->file[file].path, line);
    html_bytes(t, bytes, n);
    text_char(t, '\n');
}

static void put_lines(struct text *t, const struct covered *c)
{
    uint64_t idle = 0, all = 0;
    struct text list = {0};
    for (uint32_t i = 0; i < c->n_files; i++) {
        const struct covered_file *f = &c->file[i];
        bool first = true;
        for (uint32_t line = 1; line <= f->lines; line++) {
            all += f->times[line] != LINE_IS_NONE;
            if (f->times[line] != 0)
                continue;
            put_idle_line(&list, c, i, line, first);
            first = false;
            idle++;
        }
        text_add(&list, first ? "" : "</pre>\n");
    }
    SAY(t, "<h2 id=\"lines\">Lines of the scenarios that never ran</h2>\n<p>{} of {#line|lines}", idle, all);
    text_add(t, " that are steps, faults, expectations or questions.</p>\n");
    SAY(t, "[<details><summary>The lines, by file</summary>\n{}</details>\n]", list);
}

/* --- the page ------------------------------------------------------------------------------------------------- */

void protocol_page(struct text *t, const struct covered *c)
{
    uint32_t out_of, alone = protocol_alone_count(&c->protocol, &out_of);
    coverage_begin(t, "Safeguards in detail", "index.html");
    SAY(t, "<p>{#scenario|scenarios}, {#case|cases}. The safeguards were checked {}", c->n_files, c->n_runs,
        c->protocol.askings);
    SAY(t, " times. A safeguard accepts a request only if all of its conditions are met. {} of {}", alone, out_of);
    text_add(t, " conditions have been tested one by one.</p>\n"
                "</header>\n<main>\n");
    put_matrix(t, c);
    text_add(t, "<h2>The safeguards, condition by condition</h2>\n");
    for (uint32_t gate = 0; gate < GATES; gate++)
        if (gate_table[gate].built)
            put_gate(t, c, gate);
    coverage_own_html(t, c);
    put_lines(t, c);
    coverage_end(t);
}
