/* SPDX-License-Identifier: MIT
 *
 * checked_grid.c - the table of `fencepost check` as plain text, or as Markdown.
 *
 * Plain text has to fit on a screen. So without -v, the kinds of fault that are safe in every design share one row, and
 * the cells get shorter if the designs then fit side by side. Designs that still do not fit go into a further table.
 *
 * lay_out() makes these choices, and checked_grid() prints. checked.h shows a table and defines the terms.
 */
#include <string.h>

#include "reports/check/checked.h"
#include "reports/text/markdown.h"
#include "reports/text/template.h"
#include "reports/text/wrap.h"

#define TITLE_WIDTH 29
#define COLUMN_GAP 2
#define HEADING ROWS /* the row number that stands for the heading */

struct grid {
    const struct checked *k;
    bool is_markdown;
    enum brevity brevity;
    row_set rows;   /* bit set of the rows to print */
    row_set merged; /* bit set of the safe rows that are printed as one */
};

/* The highest row in `merged` is printed for all of them. */
static bool stands_for_merged(const struct grid *g, enum row row) { return row != HEADING && g->merged >> row == 1; }

static struct text shown_cell(const struct design *d, enum row row, enum brevity brevity)
{
    const struct check_cell *cell = &d->cell[row];
    const ns proved = cell->lengths.harmless_up_to;
    const bool in_full = brevity == CELLS_IN_FULL;
    if (cell_is_redundant(d, row))
        return PHRASE("");
    if (in_full && cell->kind == CELL_UNDECIDED && proved > 0 && proved < cell->lengths.bound)
        return PHRASE("undecided (no harm up to {})", length_text(proved));
    /* Capitals alone would not tell HALF DONE from `half done`, nor SPLIT-BRAIN from `split-brain`. */
    return PHRASE("[?no harm: ][?harm: ]{}[? with {}]",
                  cell->kind == CELL_TWO_HOLDERS && !cell->sample.is_real && !cell_is_overlap(d, cell) &&
                      !cell_lacks_proof(d, cell),
                  cell->kind == CELL_HARM && cell->rule_bit == RULE_BIT(INV_WHOLE_WORK),
                  cell_brief_text(d, row, brevity), in_full && row == ROW_NONE && cell->kind == CELL_HARM,
                  faultless_title(cell));
}

/* The longest fault of a row. It can differ between designs. Merged rows show the shortest of theirs. */
static struct text bound_text(const struct grid *g, enum row row)
{
    const row_set rows = row == HEADING ? 0 : stands_for_merged(g, row) ? g->merged : ROW_BIT(row);
    ns least = 0, most = 0;
    for (uint32_t i = 0; i < g->k->n * ROWS; i++) {
        const ns bound = rows >> i % ROWS & 1 ? g->k->design[i / ROWS].cell[i % ROWS].lengths.bound : 0;
        least = bound > 0 && (least == 0 || bound < least) ? bound : least;
        most = bound > most ? bound : most;
    }
    if (least == 0)
        return PHRASE("[?up to]", row == HEADING);
    return PHRASE("{}[?..{}]", length_text(least), most > least && rows != g->merged, length_text(most));
}

/* The first column has the bounds, and each further one a design. */
static struct text column_text(const struct grid *g, uint32_t column, enum row row)
{
    if (column == 0)
        return bound_text(g, row);
    return row == HEADING ? checked_design_title(g->k, column - 1)
                          : shown_cell(&g->k->design[column - 1], row, g->brevity);
}

static size_t column_width(const struct grid *g, uint32_t column)
{
    size_t width = 0;
    for (uint32_t row = 0; row <= HEADING; row++) {
        struct text cell = row == HEADING || g->rows >> row & 1 ? column_text(g, column, row) : (struct text){0};
        width = cell.n > width ? cell.n : width;
        text_free(&cell);
    }
    return width + COLUMN_GAP;
}

static struct text title_text(const struct grid *g, enum row row)
{
    const row_set single_faults = SINGLE_ROWS & ~ROW_BIT(ROW_NONE);
    if (!stands_for_merged(g, row))
        return PHRASE("{}", row == HEADING ? "one fault" : checked_row_title(g->k, row));
    return PHRASE((g->rows & single_faults & ~g->merged) == 0 ? "all {} kinds (see -v)" : "{} other kinds (see -v)",
                  __builtin_popcountll(g->merged));
}

static void add_row(struct text *t, const struct grid *g, enum row row, uint32_t first, uint32_t end)
{
    struct text bound = bound_text(g, row);
    size_t gap = column_width(g, 0) - bound.n;
    SAY(t, g->is_markdown ? "| {} | {}" : "  {:<27}{}", title_text(g, row), bound);
    for (uint32_t i = first; i < end; i++) {
        struct text cell = column_text(g, i + 1, row);
        if (g->is_markdown)
            text_add(t, " | ");
        else
            text_repeat(t, ' ', gap);
        gap = column_width(g, i + 1) - cell.n;
        text_style(t, row == HEADING || g->k->design[i].cell[row].kind == CELL_HARM ? STYLE_BOLD : STYLE_PLAIN);
        if (g->is_markdown)
            markdown_words(t, cell);
        else
            SAY(t, "{}", cell);
        text_style(t, STYLE_PLAIN);
    }
    while (!g->is_markdown && t->n > 0 && t->bytes[t->n - 1] == ' ') /* after empty cells */
        t->n--;
    SAY(t, "[? \\|]\n", g->is_markdown);
}

/* Returns the index after the last design that fits into a table starting at `first`. At least one always fits. */
static uint32_t designs_that_fit(const struct grid *g, uint32_t first)
{
    const size_t columns = front_columns(1) > 0 ? front_columns(1) : WRAP_PIPE;
    uint32_t end = first;
    for (size_t width = TITLE_WIDTH + column_width(g, 0); end < g->k->n; end++) {
        width += column_width(g, end + 1);
        if (width - COLUMN_GAP > columns && end > first && !g->is_markdown)
            break;
    }
    return end;
}

static bool is_safe_everywhere(const struct checked *k, enum row row)
{
    for (const struct design *d = k->design; d < k->design + k->n; d++)
        if (!cell_has_no_finding(d->cell[row].kind) || cell_is_narrow(&d->cell[row]) || d->cell[row].sample.is_real ||
            !row_is_proved(d, row) || cell_is_redundant(d, row))
            return false;
    return true;
}

static struct grid lay_out(const struct checked *k, row_set rows)
{
    struct grid g = {.k = k, .is_markdown = k->o->format == FORMAT_MARKDOWN};
    const bool is_brief = !g.is_markdown && !k->o->verbose;
    for (uint32_t row = 0; row < ROWS; row++) {
        if (checked_row_is_redundant(k, row) || !(rows >> row & 1))
            continue;
        g.rows |= ROW_BIT(row);
        if (is_brief && row > ROW_NONE && row < ROW_OWN_FAULTS && is_safe_everywhere(k, row))
            g.merged |= ROW_BIT(row);
    }
    g.merged = g.merged & (g.merged - 1) ? g.merged : 0;
    for (uint32_t row = 0; row < ROWS; row++)
        if (g.merged >> row & 1 && !stands_for_merged(&g, row))
            g.rows &= ~ROW_BIT(row);
    while (is_brief && g.brevity < CELLS_WITHOUT_LENGTHS && designs_that_fit(&g, 0) < k->n)
        g.brevity++;
    g.brevity = is_brief && designs_that_fit(&g, 0) < k->n ? CELLS_SHORT : g.brevity;
    return g;
}

enum brevity checked_grid_brevity(const struct checked *k) { return lay_out(k, ALL_ROWS).brevity; }

void checked_grid(struct text *t, const struct checked *k, row_set rows)
{
    const struct grid g = lay_out(k, rows);
    for (uint32_t first = 0, end; first < k->n; first = end) {
        end = designs_that_fit(&g, first);
        add_row(t, &g, HEADING, first, end);
        for (uint32_t i = 0; g.is_markdown && i <= k->n + 1; i++)
            text_add(t, i <= k->n ? "|---" : "|---|\n");
        for (uint32_t row = 0; row < ROWS; row++) {
            if (row == ROW_OWN_FAULTS && g.merged != 0) /* the merged row comes last among the single faults */
                add_row(t, &g, lowest_bit(g.merged & g.rows), first, end);
            if ((g.rows & ~g.merged) >> row & 1)
                add_row(t, &g, row, first, end);
        }
        text_char(t, '\n');
    }
}
