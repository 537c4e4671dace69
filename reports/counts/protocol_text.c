/* SPDX-License-Identifier: MIT
 *
 * protocol_text.c - protocol coverage as lines of text, and as JSON.
 */
#include "reports/counts/coverage.h"
#include "reports/text/json.h"

void protocol_said(struct text *t, const struct protocol_row *row)
{
    static const char *const word[] = {"lets through",
                                       "refuses: ",
                                       "refuses for several reasons",
                                       "switched off, would have let through",
                                       "switched off, would have refused: ",
                                       "switched off, would have refused for several reasons"};
    text_add(t, word[row->said]);
    if (row->conjunct < CONJUNCTS)
        text_add(t, conjunct_table[row->conjunct].fails);
}

uint32_t protocol_alone_count(const struct protocol *p, uint32_t *out_of)
{
    uint32_t seen = 0;
    *out_of = 0;
    for (uint32_t c = 0; c < CONJUNCTS; c++) {
        bool can = protocol_never((enum conjunct)c) == NULL;
        *out_of += can;
        seen += can && protocol_alone(p, (enum conjunct)c);
    }
    return seen;
}

/* --- text ------------------------------------------------------------------------------------------------- */

/* Rows with no case are only counted. */
static void add_gate(struct text *t, const struct covered *c, uint32_t gate, struct text *unasked)
{
    struct text rows = {0};
    uint32_t empty = 0;
    for (uint32_t i = protocol_first_row(gate); i < protocol_rows() && protocol_row(i).gate == gate; i++) {
        struct protocol_row row = protocol_row(i);
        uint32_t runs = protocol_cell(&c->protocol, i, COLUMN_ANY).runs;
        bool never = row.said == SAID_NO && protocol_never((enum conjunct)row.conjunct) != NULL;
        empty += runs == 0 && !never && row.said != SAID_NO_MANY && row.said != SAID_NOTHING_MANY;
        if (runs == 0)
            continue;
        SAY(&rows, "{:>8}{:>14}  ", runs, protocol_cell(&c->protocol, i, ACTIVE_NONE).runs);
        protocol_said(&rows, &row);
        text_char(&rows, '\n');
    }
    if (rows.n == 0) {
        SAY(unasked, "[?, ]{}", unasked->n > 0, gate_table[gate].name);
    } else {
        text_style(t, STYLE_BOLD);
        text_add(t, gate_table[gate].name);
        text_style(t, STYLE_PLAIN);
        SAY(t, "[? ({#more row|more rows} with no case)]\n{}", empty > 0, empty, &rows);
    }
    text_done(t, &rows);
}

void protocol_summary(struct text *t, const struct covered *c)
{
    uint32_t out_of, alone = protocol_alone_count(&c->protocol, &out_of);
    struct text unasked = {0};
    text_add(t, "   cases  without fault  what the safeguards decided\n");
    for (uint32_t gate = 0; gate < GATES; gate++)
        if (gate_table[gate].built)
            add_gate(t, c, gate, &unasked);
    SAY(t, "[No case came to these safeguards: {}.\n]", unasked);
    coverage_own_text(t, c);
    SAY(t, "{} of {#condition|conditions} of safeguards tested one by one, in {#case|cases}\n", alone, out_of,
        c->n_runs);
}

/* --- JSON -------------------------------------------------------------------------------------------------- */

static const char *const said_key[] = {"yes", "no", "no_several", "absent_yes", "absent_no", "absent_no_several"};

static void json_runs(struct text *t, const struct covered *c)
{
    json_open(t, "runs", '[');
    for (uint32_t i = 0; i < c->n_runs; i++)
        JSON_OBJECT(t, "file", c->file[c->run[i].file].path, "case", c->run[i].name);
    text_char(t, ']');
}

/* A kind of fault, or null for "whatever was active", with every run that came there: [run, times, first ns]. */
static void json_column(struct text *t, const struct covered *c, uint32_t row, uint32_t column)
{
    JSON_BEGIN(t, "fault", column == COLUMN_ANY ? NULL : active_name[column]);
    json_open(t, "runs", '[');
    for (uint32_t i = 0; i < c->protocol.n_seen; i++) {
        const struct protocol_seen *seen = &c->protocol.seen[i];
        if (seen->row == row && seen->column == column)
            JSON_ARRAY(t, seen->run, seen->times, seen->first);
    }
    text_add(t, "]}");
}

static void json_rows(struct text *t, const struct covered *c)
{
    json_open(t, "rows", '[');
    for (uint32_t i = 0; i < protocol_rows(); i++) {
        struct protocol_row row = protocol_row(i);
        JSON_BEGIN(t, "gate", gate_table[row.gate].name, "said", said_key[row.said]);
        JSON_FIELDS(t, "conjunct", row.conjunct < CONJUNCTS ? conjunct_table[row.conjunct].name : NULL);
        json_open(t, "cells", '[');
        for (uint32_t column = 0; column <= COLUMN_ANY; column++)
            if (protocol_cell(&c->protocol, i, column).runs > 0)
                json_column(t, c, i, column);
        text_add(t, "]}");
    }
    text_char(t, ']');
}

static void json_conjuncts(struct text *t, const struct covered *c)
{
    json_open(t, "conjuncts", '[');
    for (uint32_t k = 0; k < CONJUNCTS; k++) {
        JSON_BEGIN(t, "gate", gate_table[conjunct_table[k].gate].name, "name", conjunct_table[k].name);
        JSON_FIELDS(t, "holds", conjunct_table[k].holds, "fails", conjunct_table[k].fails);
        text_key_bool(t, "alone", protocol_alone(&c->protocol, (enum conjunct)k));
        JSON_FIELDS(t, "never", protocol_never((enum conjunct)k));
        text_char(t, '}');
    }
    text_char(t, ']');
}

static void json_lines(struct text *t, const struct covered *c)
{
    json_open(t, "lines", '[');
    for (uint32_t i = 0; i < c->n_files; i++) {
        JSON_BEGIN(t, "file", c->file[i].path);
        json_open(t, "times", '[');
        for (uint32_t line = 1; line <= c->file[i].lines; line++)
            if (c->file[i].times[line] != LINE_IS_NONE)
                JSON_ARRAY(t, line, c->file[i].times[line]);
        text_add(t, "]}");
    }
    text_char(t, ']');
}

void protocol_json(struct text *t, const struct covered *c)
{
    text_add(t, "{\"v\":1");
    json_runs(t, c);
    json_conjuncts(t, c);
    json_rows(t, c);
    coverage_own_json(t, c);
    json_lines(t, c);
    text_add(t, "}\n");
}
