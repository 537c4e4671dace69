/* SPDX-License-Identifier: MIT
 *
 * row_based.c - tracks which earlier reads a statement depends on, for the rule no-lost-update.
 *
 * For each column of the statement's row, the call gets two versions of that cell:
 *
 *     based    data dependence: the new value was computed from this version, as in `n row.n + 1`. In carried_row()
 *     looked   control dependence: a condition that led to the write saw this version. In carried_looks()
 *
 * Both are stored as 1 + the version, and 0 means no dependence. table_change.c passes them on to the rule. A *source*
 * is the index of a store's key or of a cell, with the keys first. table_part.h defines *capture*.
 */
#include "model/queries/expr.h"
#include "model/tables/table_part.h"

/* Returns 1 + the oldest version of `source` from which a capture in `expr` was computed, or 0. */
static uint32_t set_based(const struct m *m, uint16_t client, const struct statement_plan *statement, uint32_t expr,
                          uint32_t source)
{
    uint32_t oldest = 0;
    for (const struct expr_op *op = &m->p->exprs[expr]; op->code != EX_END; op++) {
        uint32_t based = op->code == EX_CAPTURE
                             ? expr_based(m, client, m->p->captures[statement->captures.first + op->arg], source)
                             : 0;
        if (based && (!oldest || based < oldest))
            oldest = based;
    }
    return oldest;
}

/* The latest reading of a cell that the statement depends on, through the conditions above it or through its WHERE.
 * A WHERE that reads the column looks at it again on the server: see looked_at() in table_change.c. */
static uint32_t cell_looked(const struct m *m, uint16_t client, const struct instr *k, uint32_t column, uint32_t source)
{
    const struct statement_plan *statement = &m->p->statements[k->statement];
    uint32_t looked = expr_looked(m, client, k, source);
    for (uint32_t op = statement_sets(m->p, k, column); op != NONE32 && m->p->exprs[op].code != EX_END; op++) {
        const struct expr_op *x = &m->p->exprs[op];
        uint32_t chosen = x->code != EX_CAPTURE
                              ? 0
                              : expr_depends(m, client, m->p->captures[statement->captures.first + x->arg], source);
        looked = chosen > looked ? chosen : looked;
    }
    if (looked == 0 && expr_reads_column(m->p, statement->where, column))
        return set_based(m, client, statement, statement->where, source);
    return looked;
}

/* Fills in carried_looks(), and marks the captures that were read from this row. Returns false if the statement depends
 * on no read of the row. `sources` is only a quick filter, with one bit for each source modulo 64. */
static bool note_looks(struct m *m, uint16_t client, const struct instr *k, uint16_t call, uint32_t row)
{
    struct ids captures = m->p->statements[k->statement].captures;
    uint64_t sources = step_sources(m, client, k);
    bool any = false;
    for (uint32_t i = 0; i < captures.n; i++)
        sources |= expr_sources(m, client, m->p->captures[captures.first + i]);
    for (uint32_t column = 0, source = m->p->n_registers + cell_at(m->p, row, 0);
         column < m->p->tables[k->table].columns; column++, source++) {
        carried_looks(m, call)[column].version = 0;
        if (!(sources >> source % 64 & 1))
            continue;
        any = true;
        carried_looks(m, call)[column].version = cell_looked(m, client, k, column, source);
        for (uint32_t i = 0; i < captures.n; i++)
            if (expr_based(m, client, m->p->captures[captures.first + i], source) != 0)
                captured(m, call)[i].version = 1;
    }
    return any;
}

void note_based(struct m *m, uint16_t client, const struct instr *k, uint16_t call, uint32_t of)
{
    const struct statement_plan *statement = &m->p->statements[k->statement];
    const struct table_plan *table = &m->p->tables[k->table];
    struct cell_value *row = carried_row(m, call);
    for (uint32_t i = 0; i < table->columns; i++)
        row[i].version = 0;
    if (of == NONE16 || !note_looks(m, client, k, call, of))
        return;
    for (uint32_t i = 0; i < statement->sets.n; i++) {
        const struct set_plan *set = &m->p->sets[statement->sets.first + i];
        uint32_t cell = table->first_cell + (of - table->first_row) * table->columns + set->column;
        row[set->column].version = set_based(m, client, statement, set->expr, m->p->n_registers + cell);
    }
}
