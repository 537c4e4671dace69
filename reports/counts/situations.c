/* SPDX-License-Identifier: MIT
 *
 * situations.c - situation coverage as text and as JSON.
 *
 * A cell belongs to the first case that reached it, in the order in which the scenarios were named; so the same files
 * give the same bytes. What can never be reached is left out of every count.
 */
#include "reports/counts/coverage.h"
#include "reports/options/json_errors.h"
#include "reports/text/json.h"

static enum situation_side side_of(uint32_t cell)
{
    return (enum situation_side)situation_phase_table[situation_phase_of(cell)].side;
}

struct situation_count situation_table_count(const struct covered *c, enum situation_side side)
{
    struct situation_count n = {0, 0, 0};
    for (uint32_t i = 0; i < SITUATION_CELLS; i++) {
        bool never = situation_never(i) != NULL;
        if (!situation_is(i) || (side != SIDES && side_of(i) != side))
            continue;
        n.never += never;
        n.reachable += !never;
        n.reached += !never && c->situation[i].cases > 0;
    }
    return n;
}

uint32_t situation_table_contradiction(const struct covered *c)
{
    for (uint32_t i = 0; i < SITUATION_CELLS; i++)
        if (c->situation[i].cases > 0 && (!situation_is(i) || situation_never(i) != NULL))
            return i;
    return NONE32;
}

/* --- words --------------------------------------------------------------------------------------------------- */

struct text situation_words(uint32_t cell)
{
    return PHRASE("{}[?:|,] {}", situation_kind_table[situation_kind_of(cell)].words, side_of(cell) == SIDE_MESSAGE,
                  situation_phase_table[situation_phase_of(cell)].words);
}

static void add_cell(struct text *t, const struct covered *c, uint32_t i)
{
    struct matrix_cell cell = c->situation[i];
    SAY(t, "  {:<44}  ", situation_name(i));
    if (cell.cases == 0)
        SAY(t, "[never: {}|-]\n", situation_never(i));
    else
        SAY(t, "{}  {:shown}:{:shown} {:time}\n", cell.cases, c->file[c->run[cell.run].file].path,
            c->run[cell.run].name, cell.at);
}

void situation_table_text(struct text *t, const struct covered *c)
{
    text_add(
        t, "A situation is a fault and what was going on when it hit. Each row shows how many cases reach it,\n"
           "and the first of them. To search for one that is marked -, run: fencepost fuzz FILE --reach SITUATION\n\n");
    for (int side = 0; side < SIDES; side++) {
        text_style(t, STYLE_BOLD);
        text_add(t, situation_side_name[side]);
        text_style(t, STYLE_PLAIN);
        struct situation_count n = situation_table_count(c, (enum situation_side)side);
        SAY(t, ": {} of {} situations reached\n", n.reached, n.reachable);
        for (uint32_t i = 0; i < SITUATION_CELLS; i++)
            if (situation_is(i) && side_of(i) == (enum situation_side)side)
                add_cell(t, c, i);
    }
    struct situation_count all = situation_table_count(c, SIDES);
    SAY(t, "{#scenario|scenarios}, {#case|cases}: {} of {} situations reached\n", c->n_files, c->n_runs, all.reached,
        all.reachable);
}

/* --- JSON ----------------------------------------------------------------------------------------------------- */

static void json_cell(struct text *t, const struct covered *c, uint32_t i)
{
    struct matrix_cell cell = c->situation[i];
    JSON_BEGIN(t, "cell", situation_name(i), "words", situation_words(i));
    JSON_FIELDS(t, "victims", situation_side_name[side_of(i)], "cases", cell.cases);
    if (cell.cases == 0) {
        JSON_FIELDS(t, "first", JSON_NULL);
    } else {
        json_open(t, "first", '{');
        JSON_FIELDS(t, "file", c->file[c->run[cell.run].file].path, "case", c->run[cell.run].name, "at_ns", cell.at);
        text_char(t, '}');
    }
    JSON_FIELDS(t, "never", situation_never(i));
    text_char(t, '}');
}

void situation_table_json(struct text *t, const struct covered *c)
{
    struct situation_count n = situation_table_count(c, SIDES);
    JSON_BEGIN(t, "scenarios", c->n_files, "cases", c->n_runs);
    JSON_FIELDS(t, "reachable", n.reachable, "reached", n.reached, "never", n.never);
    json_open(t, "cells", '[');
    for (uint32_t i = 0; i < SITUATION_CELLS; i++)
        if (situation_is(i))
            json_cell(t, c, i);
    text_char(t, ']');
    json_errors_add(t, NULL);
    text_add(t, "}\n");
}
