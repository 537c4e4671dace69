/* SPDX-License-Identifier: MIT
 *
 * situation_page.c - situation coverage as a page: four matrices, the cells that no scenario has reached in words,
 * those that none can with the reason, and the first scenario that reaches each. To be read without scripts, and
 * printed.
 */
#include "reports/counts/coverage.h"
#include "reports/text/html.h"
#include "reports/text/html_table.h"
#include "reports/text/template.h"

#include <string.h>

static bool is_of(uint32_t cell, enum situation_side side)
{
    return situation_is(cell) && situation_phase_table[situation_phase_of(cell)].side == (uint64_t)side;
}

static bool kind_strikes(uint32_t kind, enum situation_side side)
{
    return situation_kind_table[kind].side >> side & 1;
}

/* --- the matrices ------------------------------------------------------------------------------------------- */

static void put_cell(struct text *t, const struct covered *c, uint32_t cell)
{
    if (situation_never(cell) != NULL)
        SAY(t, "<td class=\"cannot\" title=\"{:html}\">cannot</td>", situation_never(cell));
    else
        matrix_count(t, c, c->situation[cell]);
}

static bool has_cases(const struct covered *c, uint32_t phase, enum situation_side side)
{
    for (uint32_t kind = 0; kind < SITUATION_KINDS; kind++)
        if (kind_strikes(kind, side) &&
            c->situation[situation_cell((enum situation_kind)kind, (enum situation_phase)phase)].cases > 0)
            return true;
    return false;
}

/* The rows that some case came to, or the others. */
static void put_matrix(struct text *t, const struct covered *c, enum situation_side side, bool with_cases)
{
    const char *columns[SITUATION_KINDS];
    uint32_t n = 0;
    for (uint32_t kind = 0; kind < SITUATION_KINDS; kind++)
        if (kind_strikes(kind, side))
            columns[n++] = situation_kind_table[kind].words;
    matrix_begin(t, "when it happened", columns, n);
    for (uint32_t phase = 0; phase < SITUATION_PHASES; phase++) {
        if (situation_phase_table[phase].side != (uint64_t)side || has_cases(c, phase, side) != with_cases)
            continue;
        SAY(t, "<tr><th scope=\"row\">{:html}</th>", situation_phase_table[phase].words);
        for (uint32_t kind = 0; kind < SITUATION_KINDS; kind++)
            if (kind_strikes(kind, side))
                put_cell(t, c, situation_cell((enum situation_kind)kind, (enum situation_phase)phase));
        text_add(t, "</tr>\n");
    }
    matrix_end(t);
}

static void put_side(struct text *t, const struct covered *c, enum situation_side side)
{
    static const char *const said[SIDES] = {
        [SIDE_PROGRAM] = "The rows say what the node was doing. A fault counts once for each of its threads.",
        [SIDE_SERVICE] = "The rows say what the lock, voter, store, queue or table was doing.",
        [SIDE_MESSAGE] = "The rows say which message was hit. A cut link hits the messages that it loses or holds.",
        [SIDE_CLOCK] = "The rows say whose lease the clock was measuring.",
    };
    struct situation_count n = situation_table_count(c, side);
    SAY(t, "<section id=\"{}\">\n<h2>Faults that hit {}: {} of {}</h2>\n<p>{}</p>\n", situation_side_name[side],
        situation_side_name[side], n.reached, n.reachable, said[side]);
    uint32_t empty = 0;
    for (uint32_t phase = 0; phase < SITUATION_PHASES; phase++)
        empty += situation_phase_table[phase].side == (uint64_t)side && !has_cases(c, phase, side);
    if (n.reached > 0)
        put_matrix(t, c, side, true);
    if (empty > 0) {
        SAY(t, "<details><summary>{#row|rows} with no case</summary>\n", empty);
        put_matrix(t, c, side, false);
        text_add(t, "</details>\n");
    }
    text_add(t, "</section>\n");
}

/* --- lists --------------------------------------------------------------------------------------------------- */

static void put_missing(struct text *t, const struct covered *c)
{
    struct situation_count n = situation_table_count(c, SIDES);
    text_add(t, "<section id=\"missing\">\n<h2>Reached by no scenario</h2>\n");
    if (n.reached == n.reachable) {
        text_add(t, "<p>The scenarios reach every possible situation.</p>\n</section>\n");
        return;
    }
    text_add(t, "<p>A search finds one: <code>fencepost fuzz --reach SITUATION FILE</code>.</p>\n<details><summary>The "
                "list</summary>\n<ul>\n");
    for (uint32_t cell = 0; cell < SITUATION_CELLS; cell++) {
        if (!situation_is(cell) || situation_never(cell) != NULL || c->situation[cell].cases > 0)
            continue;
        SAY(t, "<li>{:html}: <code>{:html}</code></li>\n", situation_words(cell), situation_name(cell));
    }
    text_add(t, "</ul>\n</details>\n</section>\n");
}

/* One reason stands for many cells: each is said once, with what it is about. */
static void put_reason(struct text *t, uint32_t first)
{
    SAY(t, "<li>{:html}: ", situation_never(first));
    for (uint32_t cell = first; cell < SITUATION_CELLS; cell++)
        if (situation_is(cell) && situation_never(cell) == situation_never(first))
            SAY(t, "[?, ]<code>{:html}</code>", cell > first, situation_name(cell));
    text_add(t, "</li>\n");
}

static bool said_before(uint32_t cell)
{
    for (uint32_t i = 0; i < cell; i++)
        if (situation_is(i) && situation_never(i) == situation_never(cell))
            return true;
    return false;
}

static void put_never(struct text *t)
{
    text_add(t, "<section id=\"cannot\">\n<h2>What cannot be reached, and why</h2>\n<details><summary>The "
                "list</summary>\n<ul>\n");
    for (uint32_t cell = 0; cell < SITUATION_CELLS; cell++)
        if (situation_is(cell) && situation_never(cell) != NULL && !said_before(cell))
            put_reason(t, cell);
    text_add(t, "</ul>\n</details>\n</section>\n");
}

static void put_firsts(struct text *t, const struct covered *c)
{
    text_add(
        t,
        "<section id=\"first\">\n<h2>The first scenario that reaches each</h2>\n<details><summary>The list</summary>\n"
        "<div class=\"wide\"><table>");
    HTML_THEAD(t, "Situation", "Cases", "First");
    text_add(t, "<tbody>\n");
    for (uint32_t side = 0; side < SIDES; side++)
        for (uint32_t cell = 0; cell < SITUATION_CELLS; cell++) {
            if (!is_of(cell, (enum situation_side)side) || c->situation[cell].cases == 0)
                continue;
            SAY(t, "<tr><td>{:html}</td><td>{}</td><td>{}</td></tr>\n", situation_words(cell), c->situation[cell].cases,
                matrix_example(c, c->situation[cell]));
        }
    text_add(t, "</tbody></table></div>\n</details>\n</section>\n");
}

/* --- the page ------------------------------------------------------------------------------------------------- */

void situation_summary(struct text *t, const struct covered *c)
{
    struct situation_count n = situation_table_count(c, SIDES);
    SAY(t, "{} of {} situations reached, by {#scenario|scenarios} with {#case|cases}", n.reached, n.reachable,
        c->n_files, c->n_runs);
}

void situation_matrices(struct text *t, const struct covered *c)
{
    text_add(t, "<p>Each column is a kind of fault. Each row says what was going on when it happened.</p>\n");
    matrix_legend(t);
    for (int side = 0; side < SIDES; side++)
        put_side(t, c, (enum situation_side)side);
}

void situation_page(struct text *t, const struct covered *c)
{
    coverage_begin(t, "Situations", c->situations_only ? NULL : "index.html");
    text_add(t, "<p>");
    situation_summary(t, c);
    text_add(t, ".</p>\n</header>\n<main>\n");
    situation_matrices(t, c);
    put_missing(t, c);
    put_never(t);
    put_firsts(t, c);
    coverage_end(t);
}
