/* SPDX-License-Identifier: MIT
 *
 * protocol_info.c - protocol coverage as a tracefile of lcov, over a source that nobody compiles.
 *
 *     protocol.spec   a line a row: what a gate can say, in words; the kinds of fault in their order, once at the top
 *     FN, FNDA        the gates: how often each was asked
 *     DA              how often that was said
 *     BRDA            under which kind of fault, numbered in that order (lcov before 2.0 takes no names)
 *
 * A record a scenario (TN). Behind it stand the lines of the scenario itself: those that its cases came to. What reads
 * tracefiles reads this: genhtml, and the services that show coverage.
 */
#include "reports/counts/coverage.h"
#include "reports/text/template.h"

#include <stdlib.h>
#include <string.h>

#define SPEC_HEAD 3 /* lines before the first gate */

/* Each gate has a line of its own before its rows. */
static uint32_t line_of_gate(uint32_t gate)
{
    uint32_t before = 0;
    for (uint32_t g = 0; g < gate; g++)
        before += gate_table[g].built != 0;
    return SPEC_HEAD + 1 + protocol_first_row((enum gate)gate) + before;
}

static uint32_t line_of_row(uint32_t row)
{
    uint32_t gate = protocol_row(row).gate;
    return line_of_gate(gate) + 1 + row - protocol_first_row((enum gate)gate);
}

void protocol_spec(struct text *t, const struct covered *c)
{
    (void)c;
    text_add(t, "# What the safeguards can say. The branches of each line are the faults that were active then, in "
                "this order:\n# ");
    for (uint32_t column = 0; column < ACTIVE_KINDS; column++)
        SAY(t, "[?, ]{}", column > 0, active_name[column]);
    text_add(t, "\n\n");
    uint32_t gate = GATES;
    for (uint32_t i = 0; i < protocol_rows(); i++) {
        struct protocol_row row = protocol_row(i);
        if (row.gate != gate) {
            gate = row.gate;
            SAY(t, "{}: {}\n", gate_table[gate].name, gate_table[gate].with);
        }
        text_add(t, "  ");
        protocol_said(t, &row);
        text_char(t, '\n');
    }
}

/* --- the tracefile ------------------------------------------------------------------------------------------- */

/* How often the cases of one scenario came to each cell; file NONE32: of all scenarios. NULL: no memory. */
static uint64_t *counts_of(const struct covered *c, uint32_t file)
{
    uint64_t *count = calloc((size_t)protocol_rows() * (COLUMN_ANY + 1), sizeof *count);
    for (uint32_t i = 0; count != NULL && i < c->protocol.n_seen; i++) {
        const struct protocol_seen *seen = &c->protocol.seen[i];
        if (c->run[seen->run].file == file || file == NONE32)
            count[seen->row * (COLUMN_ANY + 1) + seen->column] += seen->times;
    }
    return count;
}

static uint64_t times_in(const uint64_t *count, uint32_t row, uint32_t column)
{
    return count[row * (COLUMN_ANY + 1) + column];
}

static uint64_t askings(const uint64_t *count, uint32_t gate)
{
    uint64_t times = 0;
    for (uint32_t i = 0; i < protocol_rows(); i++)
        times += protocol_row(i).gate == gate ? times_in(count, i, COLUMN_ANY) : 0;
    return times;
}

static void put_functions(struct text *t, const uint64_t *count)
{
    uint32_t found = 0, hit = 0;
    for (uint32_t gate = 0; gate < GATES; gate++) {
        if (!gate_table[gate].built)
            continue;
        SAY(t, "FN:{},{}\n", line_of_gate(gate), gate_table[gate].name);
        found++;
    }
    for (uint32_t gate = 0; gate < GATES; gate++) {
        if (!gate_table[gate].built)
            continue;
        uint64_t times = askings(count, gate);
        SAY(t, "FNDA:{},{}\n", times, gate_table[gate].name);
        hit += times > 0;
    }
    SAY(t, "FNF:{}\nFNH:{}\n", found, hit);
}

/* lcov 2.5 calls the file corrupt if it merges a branch that is 0 in one record and taken in another. So such a 0 is
 * written as "-", which gives the same sum. */
static void put_branches(struct text *t, const uint64_t *count, const uint64_t *total)
{
    uint32_t hit = 0;
    for (uint32_t row = 0; row < protocol_rows(); row++) {
        bool said = times_in(count, row, COLUMN_ANY) > 0;
        for (uint32_t column = 0; column < ACTIVE_KINDS; column++) {
            uint64_t times = said ? times_in(count, row, column) : 0;
            bool has_count = times > 0 || (said && times_in(total, row, column) == 0);
            SAY(t, "BRDA:{},0,{},[?{}|-]\n", line_of_row(row), column, has_count, times);
            hit += times > 0;
        }
    }
    SAY(t, "BRF:{}\nBRH:{}\n", (uint64_t)protocol_rows() * ACTIVE_KINDS, hit);
}

static void put_gates(struct text *t, const struct covered *c, const uint64_t *count, const uint64_t *total)
{
    uint32_t hit = 0;
    SAY(t, "SF:{}/protocol.spec\n", c->folder);
    put_functions(t, count);
    put_branches(t, count, total);
    for (uint32_t row = 0; row < protocol_rows(); row++) {
        uint64_t times = times_in(count, row, COLUMN_ANY);
        SAY(t, "DA:{},{}\n", line_of_row(row), times);
        hit += times > 0;
    }
    SAY(t, "LF:{}\nLH:{}\n", protocol_rows(), hit);
    text_add(t, "end_of_record\n");
}

static void put_scenario(struct text *t, const struct covered_file *f)
{
    uint32_t found = 0, hit = 0;
    SAY(t, "SF:{}\n", f->path);
    for (uint32_t line = 1; line <= f->lines; line++) {
        if (f->times[line] == LINE_IS_NONE)
            continue;
        SAY(t, "DA:{},{}\n", line, f->times[line]);
        found++;
        hit += f->times[line] > 0;
    }
    SAY(t, "LF:{}\nLH:{}\n", found, hit);
    text_add(t, "end_of_record\n");
}

void protocol_info(struct text *t, const struct covered *c)
{
    uint64_t *total = counts_of(c, NONE32);
    t->failed = t->failed || total == NULL;
    for (uint32_t file = 0; total != NULL && file < c->n_files; file++) {
        text_add(t, "TN:");
        covered_test(t, c->file[file].path);
        text_char(t, '\n');
        uint64_t *count = counts_of(c, file);
        if (count != NULL && strchr(c->folder, '\n') == NULL)
            put_gates(t, c, count, total);
        t->failed = t->failed || count == NULL;
        free(count);
        if (tracefile_can_name(c->file[file].path))
            put_scenario(t, &c->file[file]);
    }
    free(total);
}
