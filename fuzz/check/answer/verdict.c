/* SPDX-License-Identifier: MIT
 *
 * verdict.c - takes the worst of the cells and requirements of a design, and chooses the example to show: see
 * verdict.h.
 */
#include "fuzz/check/answer/verdict.h"

#include "fuzz/check/answer/ranking.h"
#include "fuzz/check/base/replay.h"

#define JUDGED_ROWS (ROW_SEVERAL + 1) /* the later rows are measurements */

static bool has_requirement(const struct answer *a, enum requirement_state state)
{
    return answer_first(a, state) != NULL;
}

/* A design needs at least one requirement that was put to the test, and none that is open. Each broken one is harm,
 * except the rule whole-work. A requirement is "not broken" in place of "holds" if some search was reduced. */
static enum finding_kind worst_of_requirements(const struct answer *a)
{
    const struct requirement *broken = answer_first(a, REQUIREMENT_BROKEN);
    if (broken != NULL && broken->wanted != WHOLE_WORK_WANTED)
        return CELL_HARM;
    const bool some_is_open = has_requirement(a, REQUIREMENT_UNDECIDED) || has_requirement(a, REQUIREMENT_NOT_TESTED);
    const bool some_is_intact = has_requirement(a, REQUIREMENT_HOLDS) || has_requirement(a, REQUIREMENT_NOT_BROKEN);
    if (some_is_open || !some_is_intact)
        return CELL_UNDECIDED;
    return broken != NULL ? CELL_HALF_DONE : CELL_SAFE;
}

static enum finding_kind worst_before(const struct design *d, enum row end)
{
    enum finding_kind worst = design_gap(d) != GAP_NONE ? CELL_UNDECIDED : CELL_SAFE;
    for (uint32_t row = 0; row < end; row++)
        worst = d->cell[row].kind > worst ? d->cell[row].kind : worst;
    return worst;
}

enum finding_kind design_worst(const struct design *d)
{
    const enum finding_kind of_rows = worst_before(d, JUDGED_ROWS);
    if (d->answer == NULL)
        return of_rows;
    const enum finding_kind of_requirements = worst_of_requirements(d->answer);
    return of_requirements > of_rows ? of_requirements : of_rows;
}

enum finding_kind design_worst_single(const struct design *d)
{
    const bool is_due_to_requirements = design_worst(d) > worst_before(d, JUDGED_ROWS);
    return is_due_to_requirements ? design_worst(d) : worst_before(d, ROW_OWN_FAULTS);
}

enum severity design_severity(const struct design *d)
{
    enum severity worst = design_worst(d) == CELL_HARM ? SEVERITY_HARM : SEVERITY_NONE;
    for (uint32_t row = 0; row < JUDGED_ROWS && worst < SEVERITY_HARM; row++) {
        const enum severity severity = cell_severity(d, &d->cell[row]);
        worst = severity > worst ? severity : worst;
    }
    return worst;
}

row_set reduced_rows(const struct design *d)
{
    row_set rows = 0;
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++)
        rows |= cell_is_reduced(&d->cell[row]) ? ROW_BIT(row) : 0;
    return rows;
}

row_set unproved_rows(const struct design *d)
{
    row_set rows = 0;
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++)
        rows |= cell_lacks_proof(d, &d->cell[row]) ? ROW_BIT(row) : 0;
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
    for (uint32_t row = 0; row < JUDGED_ROWS; row++)
        if (cell_is_worse(&d->cell[row], &d->cell[worst]))
            worst = row;
    if (worst == ROW_NONE)
        return worst;
    /* A file has these two rows only by asking for them, so they win a tie. Real programs have no plan. */
    static const enum row asked_for[] = {ROW_EXCEPTION, ROW_DEPLOY};
    for (size_t i = 0; i < sizeof asked_for / sizeof *asked_for && d->c != NULL; i++) {
        const struct check_cell *cell = &d->cell[asked_for[i]];
        if (cell->kind > CELL_SAFE && !cell_is_worse(&d->cell[worst], cell))
            worst = asked_for[i];
    }
    /* A crash is the plainest way to leave work half done. */
    const bool crash_does_the_same = d->cell[worst].kind == CELL_HALF_DONE &&
                                     d->cell[ROW_WORKER_CRASHES].kind == CELL_HALF_DONE;
    return crash_does_the_same && !row_is_of_handlers(worst) ? ROW_WORKER_CRASHES : worst;
}

bool cell_fails(enum strictness strict, const struct check_cell *cell)
{
    return cell->kind == CELL_HARM || (cell->kind == CELL_TWO_HOLDERS && strict == STRICT_ALL);
}

/* Like design_worst_row(), but a row that fails the command goes before an undecided row. */
static enum row worst_failing_row(const struct design *d, enum strictness strict)
{
    enum row worst = design_worst_row(d);
    for (uint32_t row = 0; row < JUDGED_ROWS && d->cell[worst].kind != CELL_HARM; row++)
        if (cell_fails(strict, &d->cell[row]) &&
            (!cell_fails(strict, &d->cell[worst]) || cell_is_worse(&d->cell[row], &d->cell[worst])))
            worst = row;
    return worst;
}

/* Whether a row of a model has seen no harm, but has not become safe. That is so while the table is under way. */
static bool has_row_without_proof(const struct design *d)
{
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++)
        if (d->cell[row].kind == CELL_NO_HARM_SEEN && !d->cell[row].sample.is_real)
            return true;
    return false;
}

bool design_is_unfinished(const struct design *d)
{
    if (design_worst(d) == CELL_UNDECIDED || design_doubts(d) & DOUBTS_OF_LIMITS)
        return true;
    return reduced_rows(d) == 0 && has_row_without_proof(d);
}

/* The first row with half-done work, but a crash before all others. ROWS: there is none. */
static enum row half_done_row(const struct design *d)
{
    if (d->cell[ROW_WORKER_CRASHES].kind == CELL_HALF_DONE)
        return ROW_WORKER_CRASHES;
    for (uint32_t row = 0; row < JUDGED_ROWS; row++)
        if (d->cell[row].kind == CELL_HALF_DONE)
            return row;
    return ROWS;
}

uint32_t design_questions(const struct design *d)
{
    if (design_worst(d) == CELL_HARM)
        return 0;
    const bool asks_half_done = half_done_row(d) != ROWS && !d->predicts_half_done;
    const uint32_t of_doubts = design_doubts(d) & ~(DOUBTS_OF_APPROXIMATIONS | DOUBTS_OF_LIMITS);
    return of_doubts | (asks_half_done ? DOUBT_BIT(QUESTION_HALF_DONE) : 0);
}

static enum design_verdict_kind kind_of(const struct design *d, const struct design_verdict *v)
{
    if (design_has_error(d))
        return DESIGN_ERROR;
    if (v->fails || design_worst(d) == CELL_HARM)
        return DESIGN_NOT_SAFE;
    if (design_is_unfinished(d) || design_questions(d) != 0)
        return DESIGN_UNDECIDED;
    const bool has_proof = unproved_rows(d) == 0 && design_doubts(d) == 0;
    return has_proof ? DESIGN_SAFE : DESIGN_NO_HARM_FOUND;
}

/* The example is that of the first named failure (failures.h). A design that has none yet shows that of its most
 * important broken requirement, or else that of its worst cell. Neither may show less than the worst cell does. */
static struct design_verdict choose_example(const struct design *d, enum strictness strict)
{
    const enum row row = worst_failing_row(d, strict);
    struct design_verdict v = {.row = row, .cell = d->cell[row]};
    const struct requirement *broken = d->answer == NULL ? NULL : answer_first(d->answer, REQUIREMENT_BROKEN);
    const bool shows_as_much = broken != NULL &&
                               (broken->example->kind == v.cell.kind || broken->example->kind == CELL_HARM);
    if (shows_as_much && !design_has_error(d)) {
        v = (struct design_verdict){.row = broken->row, .cell = *broken->example, .broken = broken};
        if (!v.cell.sample.is_real) /* real programs name their rules in another way */
            v.cell.rule_bit = broken->wanted;
    }
    const struct named_failure *first = design_first_failure(d);
    if (first != NULL && first->cell.kind == v.cell.kind)
        return (struct design_verdict){.row = first->row, .cell = first->cell, .broken = first->broken};
    return v;
}

struct design_verdict design_verdict(const struct design *d, enum strictness strict)
{
    struct design_verdict v = choose_example(d, strict);
    v.fails = cell_fails(strict, &v.cell);
    v.kind = kind_of(d, &v);
    return v;
}

struct design_verdict design_half_done(const struct design *d)
{
    const struct design_verdict v = design_verdict(d, STRICT_NOT);
    if (v.cell.kind == CELL_HALF_DONE)
        return v;
    const enum row row = half_done_row(d);
    ASSERT(row != ROWS);
    return (struct design_verdict){.kind = v.kind, .row = row, .cell = d->cell[row]};
}
