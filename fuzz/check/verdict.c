/* SPDX-License-Identifier: MIT
 *
 * verdict.c - combines the cells and requirements of a design (check.h) into one verdict, for text, JSON and exit
 * status.
 *
 * The worst result wins, in the order of enum finding_kind. A gap makes a design undecided at best, and a doubt turns
 * SAFE into "SAFE, if". A reduced search turns either into NO HARM FOUND. With --strict, lesser findings can fail too.
 */
#include "fuzz/check/check.h"

static enum finding_kind worst_before(const struct design *d, enum row end)
{
    enum finding_kind worst = design_gap(d) != GAP_NONE ? CELL_UNDECIDED : CELL_SAFE;
    for (uint32_t row = 0; row < end; row++)
        worst = d->cell[row].kind > worst ? d->cell[row].kind : worst;
    return worst;
}

enum finding_kind design_worst(const struct design *d)
{
    enum finding_kind of_rows = worst_before(d, ROW_AFTER_CRASH);
    return d->answer != NULL && answer_verdict(d->answer) > of_rows ? answer_verdict(d->answer) : of_rows;
}

enum finding_kind design_worst_single(const struct design *d)
{
    return worst_before(d, ROW_AFTER_CRASH) < design_worst(d) ? design_worst(d) : worst_before(d, ROW_OWN_FAULTS);
}

row_set reduced_rows(const struct design *d)
{
    row_set rows = 0;
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++)
        rows |= cell_is_reduced(&d->cell[row]) ? ROW_BIT(row) : 0;
    return rows;
}

bool design_has_error(const struct design *d)
{
    const struct check_cell *plain = &d->cell[ROW_NONE];
    return plain->kind == CELL_HARM && plain->n_lines == 0 && plain->rule_bit == ERRORS_WANTED;
}

enum row design_worst_row(const struct design *d)
{
    enum row worst = ROW_NONE;
    for (uint32_t row = 0; row <= ROW_SEVERAL; row++)
        worst = cell_is_worse(&d->cell[row], &d->cell[worst]) ? row : worst;
    for (uint32_t row = ROW_EXCEPTION; row >= ROW_DEPLOY && worst != ROW_NONE && d->c != NULL; row--)
        if (d->cell[row].kind > CELL_SAFE && !cell_is_worse(&d->cell[worst], &d->cell[row]))
            worst = row;
    bool by_crash = !row_is_of_handlers(worst) && worst != ROW_NONE && d->cell[worst].kind == CELL_HALF_DONE &&
                    d->cell[ROW_WORKER_CRASHES].kind == CELL_HALF_DONE;
    return by_crash ? ROW_WORKER_CRASHES : worst;
}

bool cell_fails(enum strictness strict, const struct check_cell *cell)
{
    return cell->kind == CELL_HARM || (cell->kind == CELL_HALF_DONE && strict != STRICT_NOT) ||
           (cell->kind == CELL_TWO_HOLDERS && strict == STRICT_ALL);
}

/* Like design_worst_row(), but a row that fails the command goes before an undecided row. */
static enum row worst_failing_row(const struct design *d, enum strictness strict)
{
    enum row worst = design_worst_row(d);
    for (uint32_t row = 0; row <= ROW_SEVERAL && d->cell[worst].kind != CELL_HARM; row++)
        if (cell_fails(strict, &d->cell[row]) &&
            (!cell_fails(strict, &d->cell[worst]) || cell_is_worse(&d->cell[row], &d->cell[worst])))
            worst = row;
    return worst;
}

static enum design_verdict_kind kind_of(const struct design *d, const struct design_verdict *v)
{
    if (design_has_error(d))
        return DESIGN_ERROR;
    if (v->fails)
        return v->cell.kind == CELL_HALF_DONE ? DESIGN_HALF_DONE : DESIGN_NOT_SAFE;
    switch (design_worst(d)) {
    case CELL_HARM: return DESIGN_NOT_SAFE;
    case CELL_UNDECIDED: return DESIGN_UNDECIDED;
    case CELL_HALF_DONE: return DESIGN_HALF_DONE;
    default: break;
    }
    if (reduced_rows(d) != 0)
        return DESIGN_NO_HARM_FOUND;
    return design_doubts(d) != 0 ? DESIGN_SAFE_IF : DESIGN_SAFE;
}

struct design_verdict design_verdict(const struct design *d, enum strictness strict)
{
    const struct requirement *r = d->answer == NULL ? NULL : answer_first(d->answer, REQUIREMENT_BROKEN);
    const enum row row = worst_failing_row(d, strict);
    struct design_verdict v = {.row = row, .cell = d->cell[row]};
    if (r != NULL && (r->example->kind == v.cell.kind || r->example->kind == CELL_HARM) && !design_has_error(d)) {
        v = (struct design_verdict){.row = r->row, .cell = *r->example, .broken = r};
        if (!v.cell.sample.is_real)
            v.cell.rule_bit = r->wanted;
    }
    const struct named_failure *first = design_first_failure(d);
    if (first != NULL && first->cell.kind == v.cell.kind)
        v = (struct design_verdict){.row = first->row, .cell = first->cell, .broken = first->broken};
    v.fails = cell_fails(strict, &v.cell);
    v.kind = kind_of(d, &v);
    return v;
}
