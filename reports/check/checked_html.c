/* SPDX-License-Identifier: MIT
 *
 * checked_html.c - the table of `fencepost check` as HTML, for its page, the lessons and the playground.
 *
 * A cell has a symbol, words, and a "strip": a horizontal bar whose axis is the fault's length, from 0 to the longest
 * in the row. Coloured parts are laid over the bar. Their classes in check.css are `harm`, `two` (an overlap, a
 * harmless split-brain or half-done work), `open` (unknown) and `none` (not tried).
 *
 * checked.h defines the terms. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/check/checked.h"

#include <string.h>

#include "reports/text/html.h"
#include "reports/text/html_table.h"
#include "reports/text/template.h"

#define STRIP_PARTS 1000
#define STRIP_LEAST 20 /* the minimum width of a part, in thousandths, so that it stays visible */

const struct cell_look cell_looks[] = {
    [CELL_ABSENT] = {"none", "&ndash;"},    [CELL_SKIPPED] = {"none", "&ndash;"},
    [CELL_NOT_TRIED] = {"none", "&ndash;"}, [CELL_TAKEOVER] = {"takeover", ""},
    [CELL_SAFE] = {"safe", "&#10003;"},     [CELL_TWO_HOLDERS] = {"two", "!"},
    [CELL_HALF_DONE] = {"two", "&frac12;"}, [CELL_UNDECIDED] = {"open", "?"},
    [CELL_HARM] = {"harm", "&#10007;"},     [CELL_NO_HARM_SEEN] = {"safe", "&#10003;"}};

/* A row that was skipped because the design breaks without faults is shown as harm. One without a proof does not
 * look safe. */
enum finding_kind cell_shown_as(const struct design *d, enum row row)
{
    if (cell_lacks_proof(d, &d->cell[row]) && cell_has_no_finding(d->cell[row].kind))
        return CELL_UNDECIDED;
    return d->cell[row].kind == CELL_SKIPPED && row != ROW_SEVERAL ? CELL_HARM : d->cell[row].kind;
}

struct text cell_run_name(uint32_t design, enum row row) { return PHRASE("{}-{}.html", design + 1, row_words[row].id); }

static ns row_bound(const struct checked *k, enum row row)
{
    ns most = 0;
    for (uint32_t i = 0; i < k->n; i++)
        most = k->design[i].cell[row].lengths.bound > most ? k->design[i].cell[row].lengths.bound : most;
    return most;
}

/* Colours the lengths from..to on a strip that spans 0..whole. Harm is drawn even if it has only one length. */
static void add_part(struct text *t, const char *class, ns from, ns to, ns whole)
{
    ns unit = whole / STRIP_PARTS + 1, left = from / unit, width = to / unit - left;
    if (to <= from && strcmp(class, "harm") != 0)
        return;
    width = to >= whole ? STRIP_PARTS - left : width;
    width = width < STRIP_LEAST ? STRIP_LEAST : width;
    left = left + width > STRIP_PARTS ? STRIP_PARTS - width : left;
    SAY(t, "<i class=\"{}\" style=\"left:{}.{}%;width:{}.{}%\"></i>", class, left / 10, left % 10, width / 10,
        width % 10);
}

/* Only lengths that were searched to the end are drawn as harmless. */
static void add_strip(struct text *t, const struct check_cell *cell, enum finding_kind kind, ns whole)
{
    struct lengths lengths = kind == CELL_HARM ? cell->lengths.all : cell->lengths.window;
    bool window = (kind == CELL_HARM || cell_is_lesser(kind)) && lengths.most > 0 && whole > 0;
    SAY(t, "<span class=\"strip {}\">",
        cell_looks[!window                 ? kind
                   : cell_is_reduced(cell) ? CELL_UNDECIDED
                                           : CELL_SAFE]
            .class);
    if (window && kind == CELL_HARM) {
        add_part(t, "open", 0, cell->lengths.least_proved ? 0 : lengths.least, whole);
        add_part(t, "open", lengths.most, cell->lengths.most_proved ? 0 : cell->lengths.bound, whole);
    }
    if (cell->lengths.bound > 0)
        add_part(t, "none", cell->lengths.bound, whole, whole);
    if (window)
        add_part(t, cell_looks[kind].class, lengths.least, lengths.most, whole);
    text_add(t, "</span>");
}

static void add_cell(struct text *t, const struct checked *k, uint32_t i, enum row row, const struct table_links *links)
{
    const struct design *d = &k->design[i];
    const struct check_cell *cell = &d->cell[row];
    enum finding_kind kind = cell_shown_as(d, row);
    bool linked = links != NULL && links->rows[i] >> row & 1, awaited = !(d->known >> row & 1) && k->stopped == NULL;
    bool shorter = cell_is_harmless(kind) && cell->lengths.bound > 0 && cell->lengths.bound < row_bound(k, row);
    if (cell_is_redundant(d, row)) {
        text_add(t, "<td class=\"none\"></td>");
        return;
    }
    if (awaited) {
        text_add(t, "<td class=\"none\"><span class=\"strip none\"></span>not known yet</td>");
        return;
    }
    SAY(t, "<td class=\"{}\" data-cell=\"{} {}\">", cell_looks[kind].class, i, row_words[row].id);
    if (linked && links->folder == NULL)
        SAY(t, "<a href=\"{:link}\">", links->page[row]);
    else if (linked)
        SAY(t, "<a href=\"{:link}/{}\">", links->folder, cell_run_name(i, row));
    if (row < ROW_OWN_FAULTS && !cell->sample.is_real)
        add_strip(t, cell, kind, row_bound(k, row));
    SAY(t, "[<b aria-hidden=\"true\">{}</b> ]{:html}[?, with {}][? up to {}][?</a>]</td>", cell_looks[kind].sign,
        cell_words(d, row), row == ROW_NONE && kind == CELL_HARM, faultless_title(cell), shorter,
        length_text(cell->lengths.bound), linked);
}

static bool was_tried(const struct checked *k, enum row row)
{
    for (uint32_t i = 0; i < k->n; i++)
        if (k->design[i].cell[row].kind > CELL_NOT_TRIED)
            return true;
    return false;
}

static bool takeovers_are_alike(const struct checked *k)
{
    bool alike = true;
    for (uint32_t n = 0; n < 2 * k->n; n++) {
        struct text a = cell_text(&k->design[n / 2], ROW_AFTER_CRASH);
        struct text b = cell_text(&k->design[n / 2], ROW_AFTER_CUT + n % 2);
        alike = alike && strcmp(text_c(&a), text_c(&b)) == 0;
        text_free(&a);
        text_free(&b);
    }
    return alike;
}

/* The table is transposed, with faults as columns, so that it fits on a worksheet. */
void checked_blank_html(struct text *t, const struct checked *k)
{
    text_add(t,
             "<div class=\"faults blank\" tabindex=\"0\" role=\"group\" aria-label=\"The table to fill in\"><table>\n");
    html_thead_begin(t, "Design");
    for (uint32_t row = 0; row <= ROW_SEVERAL; row++)
        if (was_tried(k, row))
            html_two_line_column(t, row_words[row].head[0], row_words[row].head[1]);
    html_thead_end(t);
    text_add(t, "\n<tbody>\n");
    for (uint32_t i = 0; i < k->n; i++) {
        SAY(t, "<tr><th scope=\"row\">{:html}</th>", checked_design_title(k, i));
        for (uint32_t row = 0; row <= ROW_SEVERAL; row++)
            if (was_tried(k, row))
                SAY(t, "<td>[?&ndash;]</td>", !cell_was_tried(cell_shown_as(&k->design[i], row)));
        text_add(t, "</tr>\n");
    }
    text_add(t, "</tbody></table></div>\n");
}

void checked_table_html(struct text *t, const struct checked *k, const struct table_links *links)
{
    bool one_takeover = takeovers_are_alike(k);
    text_add(t, "<div class=\"faults\" tabindex=\"0\" role=\"group\" aria-label=\"Faults and designs\"><table>\n");
    html_thead_begin(t, k->design->cell[ROW_NONE].sample.is_real ? "One fault, at some moments"
                                                                 : "One fault, at any moment");
    for (uint32_t i = 0; i < k->n; i++)
        html_column(t, checked_design_title(k, i));
    html_thead_end(t);
    text_add(t, "\n<tbody>\n");
    for (uint32_t row = 0; row < ROWS; row++) {
        if (!was_tried(k, row) || checked_row_is_redundant(k, row) ||
            (one_takeover && (row == ROW_AFTER_CUT || row == ROW_AFTER_HANG)))
            continue;
        SAY(t, "<tr><th scope=\"row\">{:html}[?, cut or hang][? <small>up to {}</small>]</th>",
            row == ROW_NONE ? faultless_title(&k->design[k->shown].cell[row]) : checked_row_title(k, row),
            row == ROW_AFTER_CRASH && one_takeover, row_bound(k, row) > 0, length_text(row_bound(k, row)));
        for (uint32_t i = 0; i < k->n; i++)
            add_cell(t, k, i, row, links);
        text_add(t, "</tr>\n");
    }
    text_add(t, "</tbody></table></div>\n");
}

/* Each line is an item, and what stands between backticks is code. */
void checked_items_html(struct text *t, const struct checked *k, struct text lines)
{
    (void)k;
    for (const char *at = text_c(&lines); *at != '\0'; at += strspn(at, "\n")) {
        text_add(t, "<li>");
        for (bool code = false; *at != '\0' && *at != '\n'; code = !code) {
            size_t n = strcspn(at, "`\n");
            text_add(t, code ? "<code>" : "");
            html_bytes(t, at, n);
            text_add(t, code ? "</code>" : "");
            at += n + (at[n] == '`');
        }
        text_add(t, "</li>\n");
    }
    text_done(t, &lines);
}

void checked_requirements_html(struct text *t, const struct design *d)
{
    if (d->answer == NULL)
        return;
    text_add(t, "<ul class=\"requirements\" aria-label=\"Requirements\">\n");
    for (const struct requirement *r = d->answer->requirements.row; r < LIST_END(&d->answer->requirements); r++)
        if (!requirement_is_redundant(d, r))
            SAY(t,
                "<li><b class=\"[?harm|[?safe|open]]\">{}</b> <span>{:html}[? (an assumed requirement)][. {:html}]"
                "</span></li>\n",
                r->state == REQUIREMENT_BROKEN, r->state == REQUIREMENT_HOLDS, requirement_word(d, r),
                requirement_text(d, r), r->source == SOURCE_ASSUMED, requirement_cause(d, r));
    SAY(t, "[<li><b class=\"open\">question</b> <span>{:html}</span></li>\n]</ul>\n", questions_text(d));
}

void checked_legend_html(struct text *t, const struct checked *k, bool with_notes)
{
    row_set untried = 0;
    for (uint32_t n = 0; n < k->n * ROW_OWN_FAULTS; n++) {
        enum row row = n % ROW_OWN_FAULTS;
        untried |= (row_set)(k->design[n / ROW_OWN_FAULTS].cell[row].kind == CELL_NOT_TRIED && !was_tried(k, row))
                   << row;
    }
    text_add(t, "<ul class=\"notes\">\n<li>A strip stands for the fault's length. Red reaches from the shortest to the "
                "longest that does harm. Amber is where an overlap, a harmless split-brain or half-done work was seen. "
                "Hatched is not known.</li>\n");
    checked_items_html(t, k, checked_real_cut(k));
    SAY(t, "[<li>Not tried: {:html}.</li>\n]", rows_text(untried));
    const struct diags *warnings = scenario_warnings(k->l->scenario);
    for (uint32_t i = 0; i < warnings->n; i++)
        SAY(t, "<li>Line {}: {:html}</li>\n", warnings->row[i].line, (const char *)warnings->row[i].text);
    if (with_notes) {
        checked_remarks(t, k, &k->design[k->shown], checked_items_html);
        checked_questions(t, k, checked_items_html);
        doubts_advice(t, k, checked_items_html);
        checked_notes(t, k, checked_items_html);
    }
    text_add(t, "</ul>\n");
}
