/* SPDX-License-Identifier: MIT
 *
 * failures.c - diagnoses the failing examples of a design, and orders them: see failures.h.
 *
 * Each failing cell and requirement gets a diagnosis of its example, and the best example of each name is kept. The
 * failures are ordered by enum concern, and then by enum failure_class. For example, a pause breaks every lock whose
 * store compares no token. If a design also releases its lock with a plain DEL, that is the user's own mistake, and
 * comes first, unless the file states a requirement that only the pause breaks. Nothing here changes a verdict.
 */
#include "fuzz/check/answer/failures.h"

#include <stdlib.h>
#include <string.h>

#include "fuzz/check/answer/ranking.h"
#include "fuzz/check/hunt/diagnosis.h"

/* --- the order --------------------------------------------------------------------------------------------------- */

enum failure_class {
    CLASS_SPECIFIC,   /* a mistake of this design, such as a release that does not check the owner */
    CLASS_GENERIC,    /* a weakness of every design of its kind, such as a stale write without fencing tokens */
    CLASS_OF_SERVICE, /* a weakness that a built-in service has by itself, and that the file has not asked for */
    CLASS_UNNAMED,    /* no classic failure fits */
    CLASS_LESSER,     /* half-done work beside harm, unless it comes from a specific mistake */
    CLASS_LEFT_OUT    /* any other finding that is milder than the design's worst. It is not shown */
};

bool failure_is_specific(const struct named_failure *f)
{
    const bool is_generic = classic_table[f->is.classic].traits & CLASSIC_IS_GENERIC;
    return f->is.classic != CLASSIC_NONE && !is_generic && !f->is.is_of_service;
}

static enum failure_class class_of(const struct design *d, const struct named_failure *f)
{
    if (failure_is_specific(f))
        return CLASS_SPECIFIC;
    if (f->cell.kind != design_worst(d))
        return f->cell.kind == CELL_HALF_DONE && f->is.classic != CLASSIC_NONE ? CLASS_LESSER : CLASS_LEFT_OUT;
    if (f->is.classic == CLASSIC_NONE)
        return CLASS_UNNAMED;
    return f->is.is_of_service ? CLASS_OF_SERVICE : CLASS_GENERIC;
}

/* How much the file itself is about a failure. The lower, the more so. */
enum concern {
    CONCERN_BUG,        /* this case should hold, and fix the rule that another case `violates` */
    CONCERN_STATED,     /* it breaks a line of the file, such as `always: expect ...` */
    CONCERN_OWN_FAULTS, /* the fault lines of the file, such as `at 1s: pause w1`, give the same failure */
    CONCERN_NONE
};

struct ranking {
    const struct design *d;
    const struct named_failure *own; /* of the file's own faults; NULL: they do not fail */
};

static enum concern concern_of(const struct ranking *r, const struct named_failure *f)
{
    const bool is_single = row_is_single(f->row);
    if (f->cell.kind != design_worst(r->d))
        return CONCERN_NONE;
    if (f->broken != NULL && is_single && f->broken->wanted & r->d->answer->bugs)
        return CONCERN_BUG;
    if (f->broken != NULL && is_single && f->broken->source == SOURCE_STATED)
        return CONCERN_STATED;
    if (r->own == NULL || !diagnoses_agree(r->own->is, f->is))
        return CONCERN_NONE;
    /* A file whose faults show a specific mistake is about that mistake, whatever else it requires. */
    return class_of(r->d, f) == CLASS_SPECIFIC ? CONCERN_STATED : CONCERN_OWN_FAULTS;
}

/* In a tie, the order of the candidates decides. */
static bool comes_before(const struct ranking *r, const struct named_failure *a, const struct named_failure *b)
{
    if (concern_of(r, a) != concern_of(r, b))
        return concern_of(r, a) < concern_of(r, b);
    if (class_of(r->d, a) != class_of(r->d, b))
        return class_of(r->d, a) < class_of(r->d, b);
    if (a->cell.kind != b->cell.kind)
        return a->cell.kind > b->cell.kind;
    return a->row == ROW_NONE && b->row != ROW_NONE;
}

/* --- the candidates ---------------------------------------------------------------------------------------------- */

struct candidates {
    struct arena arena;
    LIST(struct named_failure) list;
};

static bool is_same_run(const struct check_cell *a, const struct check_cell *b)
{
    bool same = a->n_lines == b->n_lines && a->own_faults == b->own_faults && a->rule_bit == b->rule_bit;
    for (uint32_t i = 0; same && i < a->n_lines; i++)
        same = strcmp(a->line[i], b->line[i]) == 0;
    return same;
}

static void add_candidate(struct candidates *all, const struct design *d, struct named_failure f)
{
    for (const struct named_failure *known = all->list.row; known < LIST_END(&all->list); known++)
        if (is_same_run(&known->cell, &f.cell))
            return;
    f.is = design_diagnose(d, &f.cell);
    if (f.cell.rule_bit == 0) /* the example of a foreign release shows only that release, and no split-brain yet */
        f.is.is_split_brain = false;
    *LIST_ADD(&all->arena, &all->list) = f;
}

/* The broken requirements, from the most important on. */
static void add_requirements(struct candidates *all, const struct design *d)
{
    const struct answer *a = d->answer;
    for (const struct requirement *r = answer_first(a, REQUIREMENT_BROKEN); r != NULL; r = answer_next_broken(a, r)) {
        if (r->example->rule_bit == ERRORS_WANTED && r->wanted != ERRORS_WANTED)
            continue; /* a run that stops with an error is shown for that error */
        struct named_failure f = {.row = r->row, .cell = *r->example, .broken = r};
        f.cell.rule_bit = r->wanted;
        if (r->wanted == WHOLE_WORK_WANTED)
            f.cell.kind = CELL_HALF_DONE;
        add_candidate(all, d, f);
    }
}

static bool may_show_mistake(const struct design *d, enum row row)
{
    const struct check_cell *cell = &d->cell[row];
    const bool repeats_run_without_faults = row != ROW_NONE && row_is_single(row) && cell->faults == 0;
    if (repeats_run_without_faults && d->cell[ROW_NONE].kind == CELL_HARM)
        return false;
    if (cell->kind == CELL_TWO_HOLDERS) /* every lease allows an overlap, so that shows no mistake */
        return !(cell->rule_bit & OVERLAP_RULES);
    return cell->kind == CELL_HARM || cell->kind == CELL_HALF_DONE;
}

static void add_foreign_release(struct candidates *all, const struct design *d, enum row row)
{
    const struct side_example *example = &d->cell[row].search.reached.foreign_release;
    struct named_failure f = {.row = row, .cell = cell_of_side_example(example)};
    f.cell.kind = CELL_TWO_HOLDERS;
    f.cell.faults = 1;
    if (example->n_lines > 0)
        add_candidate(all, d, f);
}

/* The worst cell, and then all others in the order of the table, which goes from ordinary faults to rare ones. */
static void add_cells(struct candidates *all, const struct design *d)
{
    const enum row worst = design_worst_row(d);
    if (may_show_mistake(d, worst))
        add_candidate(all, d, (struct named_failure){.row = worst, .cell = d->cell[worst]});
    for (uint32_t row = 0; !row_is_takeover(row); row++)
        if (may_show_mistake(d, row))
            add_candidate(all, d, (struct named_failure){.row = row, .cell = d->cell[row]});
    for (uint32_t row = 0; row_is_single(row); row++)
        add_foreign_release(all, d, row);
}

/* --- the list ---------------------------------------------------------------------------------------------------- */

/* "Stale write" adds nothing to "stale write (no fencing token)", or to a cause that has led to the same violation. */
static bool is_listed(const struct named_failures *listed, const struct named_failure *f)
{
    for (const struct named_failure *known = listed->row; known < listed->row + listed->n; known++)
        if (diagnoses_agree(known->is, f->is) || (f->is.classic == CLASSIC_NONE && known->is.rule == f->is.rule))
            return true;
    return false;
}

static void keep_best_examples(struct named_failures *out, const struct design *d, const struct candidates *all)
{
    struct ranking r = {.d = d};
    for (const struct named_failure *f = all->list.row; f < LIST_END(&all->list); f++)
        if (f->row == ROW_OWN_FAULTS && f->cell.kind == design_worst(d) && r.own == NULL)
            r.own = f;
    while (out->n < NAMED_FAILURES_MAX) {
        const struct named_failure *best = NULL;
        for (const struct named_failure *f = all->list.row; f < LIST_END(&all->list); f++)
            if (class_of(d, f) != CLASS_LEFT_OUT && !is_listed(out, f) && (best == NULL || comes_before(&r, f, best)))
                best = f;
        if (best == NULL)
            return;
        out->row[out->n++] = *best;
    }
}

void design_name_failures(struct design *d)
{
    const enum finding_kind worst = design_worst(d);
    struct candidates all = {0};
    ASSERT(d->failures == NULL);
    if ((worst != CELL_HARM && worst != CELL_HALF_DONE) || design_has_error(d) || d->c == NULL)
        return;
    if (d->answer != NULL)
        add_requirements(&all, d);
    add_cells(&all, d);
    d->failures = all.arena.failed ? NULL : calloc(1, sizeof *d->failures);
    if (d->failures != NULL)
        keep_best_examples(d->failures, d, &all);
    arena_free(&all.arena);
}
