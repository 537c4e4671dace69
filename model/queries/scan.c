/* SPDX-License-Identifier: MIT
 *
 * scan.c - evaluates the ops that look through a table: see scan.h. A scan is a loop in the postfix code:
 *
 *     EX_SCAN        pushes a count of 0, and goes to the first row. Without rows, it skips the loop
 *     ...            the condition, in which EX_SCAN_COLUMN reads the current row
 *     EX_SCAN_END    adds the condition's result to the count, and jumps back if there is another row
 *
 * In both ends of the loop, `arg` is the table and `imm` the distance to the other end.
 */
#include "model/queries/scan.h"

#include "model/queries/query.h"

/* The text "7" names the same row as the number 7. */
struct value normal_key(const struct m *m, struct value key)
{
    if (!value_is_word(key))
        return key;
    const char *text = m->p->sim->names->text[key.v];
    int64_t number = 0;
    int n = 0;
    for (; n < 18 && text[n] >= '0' && text[n] <= '9'; n++)
        number = number * 10 + (text[n] - '0');
    return n > 0 && text[n] == '\0' && (text[0] != '0' || n == 1) ? value_int(number) : key;
}

struct value row_key(const struct m *m, uint32_t row)
{
    ASSERT(row < m->p->n_rows);
    return is_spare_row(m->p, row) ? m->keys[row] : value_text(m->p->rows[row].key);
}

static bool is_same_key(const struct m *m, struct value its, struct value normal)
{
    return its.tag != TAG_NONE && value_same(m->s, m->p, value_is_word(normal) ? its : normal_key(m, its), normal);
}

/* The first row from this one on that has a key, or else the end of the table. Most spare rows never get one. Both the
 * crowd rows and the other spare rows get their first keys in order, so a row without a key ends its group. */
static uint32_t next_keyed_row(const struct m *m, const struct table_plan *t, uint32_t row)
{
    const uint32_t end = (uint32_t)t->first_row + t->rows, first_crowd = end - t->crowd_rows;
    while (row >= end - t->spare_rows && row < end && m->keys[row].tag == TAG_NONE)
        row = row < first_crowd ? first_crowd : end;
    return row;
}

FLAT uint16_t row_with_key(const struct m *m, uint16_t table, struct value key)
{
    ASSERT(table < m->p->n_tables);
    const struct table_plan *t = &m->p->tables[table];
    const uint32_t end = (uint32_t)t->first_row + t->rows, first_spare = end - t->spare_rows;
    key = normal_key(m, key);
    for (uint32_t row = t->first_row; key.tag != TAG_NONE && (row = next_keyed_row(m, t, row)) < end; row++)
        if (is_same_key(m, row < first_spare ? value_text(m->p->rows[row].key) : m->keys[row], key))
            return (uint16_t)row;
    return NONE16;
}

/* Moves the innermost scan to the first row from this one on that exists. False: the scan is over. */
static bool move_to(const struct m *m, struct scan *scan, const struct table_plan *table, uint32_t row)
{
    ASSERT(scan->depth > 0 && scan->depth <= SCANS_MAX);
    for (; (row = next_keyed_row(m, table, row)) < (uint32_t)table->first_row + table->rows; row++)
        if (m->rows[row].exists) {
            scan->row[scan->depth - 1] = (uint16_t)row;
            return true;
        }
    scan->depth--;
    return false;
}

static struct value cell_value(const struct m *m, uint16_t row, uint32_t column)
{
    if (row == NONE16 || !m->rows[row].exists)
        return value_none();
    const struct cell_state *cell = &m->cells[cell_at(m->p, row, column)];
    return (struct value){cell->v, cell->tag};
}

FLAT const struct expr_op *scan_step(const struct m *m, struct scan *scan, const struct expr_op *op,
                                     struct value *stack, uint32_t *n)
{
    scan->begun = true;
    m = m->scanned != NULL ? m->scanned : m;
    if (op->code == EX_SCAN_COLUMN) {
        ASSERT(*n < EXPR_STACK && op->imm < scan->depth);
        stack[(*n)++] = cell_value(m, scan->row[op->imm], op->arg);
        return op;
    }
    const struct table_plan *table = &m->p->tables[op->arg];
    if (op->code == EX_SCAN) {
        ASSERT(*n < EXPR_STACK);
        stack[(*n)++] = value_int(0);
        scan->depth++;
        return move_to(m, scan, table, table->first_row) ? op : op + op->imm;
    }
    if (op->code == EX_CELL_AT) {
        stack[*n - 1] = cell_value(m, row_with_key(m, op->arg, stack[*n - 1]), (uint32_t)op->imm);
        return op;
    }
    ASSERT(op->code == EX_SCAN_END && *n >= 2);
    struct value met = stack[--*n];
    if (met.tag != TAG_BOOL)
        return NULL;
    stack[*n - 1].v += met.v;
    if (met.v && m->matches != NULL && op - op->imm == &m->p->exprs[m->matches->scan]) {
        m->matches->rows[scan->row[0] / 64] |= UINT64_C(1) << scan->row[0] % 64;
        if (m->matches->count++ == 0)
            m->matches->first_row = scan->row[0];
    }
    return move_to(m, scan, table, scan->row[scan->depth - 1] + 1u) ? op - op->imm : op;
}
