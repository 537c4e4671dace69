/* SPDX-License-Identifier: MIT
 *
 * survey_design.c - summarises the result of `check` for one file, so that the full result can be freed.
 *
 * It keeps the worst design, and the best if that is better. Each becomes a struct survey_design, with a standing, the
 * words of its cells, and a note such as "lost update when a worker pauses". survey.h defines the terms. The template
 * syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/coverage/design_report.h"
#include "reports/survey/survey_part.h"
#include "reports/text/template.h"

#define KINDS_NAMED 2 /* kinds of fault that are named after "tried:" */

static const enum survey_standing standing_of_verdict[] = {[DESIGN_SAFE] = STANDING_SAFE,
                                                           [DESIGN_NO_HARM_FOUND] = STANDING_NO_HARM_FOUND,
                                                           [DESIGN_UNDECIDED] = STANDING_UNDECIDED,
                                                           [DESIGN_NOT_SAFE] = STANDING_NOT_SAFE,
                                                           [DESIGN_ERROR] = STANDING_ERRORS};

static struct text cause_of(const struct design *d, const struct design_verdict *x)
{
    const enum row row = x->row;
    if (row == ROW_NONE)
        return PHRASE("[?with clock skew alone|without any fault]", x->cell.has_skew);
    if (row < ROW_OWN_FAULTS)
        return PHRASE("when {}", fault_kinds_text(d, row, &x->cell));
    return PHRASE("under {}", row_words[row].cause);
}

static struct text note_of(const struct design *d, enum survey_standing standing, const struct design_verdict *x)
{
    switch (standing) {
    case STANDING_ERRORS: return PHRASE("the run without faults stops with an error");
    case STANDING_NO_HARM_FOUND: return PHRASE("no proof");
    case STANDING_NOT_SAFE:
        if (x->cell.kind == CELL_TWO_HOLDERS)
            return PHRASE("{} {}", harmless_words(d, &x->cell), cause_of(d, x));
        return PHRASE("{} {}", cell_harm_words(d, &x->cell), cause_of(d, x));
    case STANDING_UNDECIDED:
        if (x->cell.kind == CELL_UNDECIDED)
            return PHRASE("[?it was only sampled|the search did not finish]", x->cell.why == OPEN_BY_SERVED);
        if (design_is_unfinished(d))
            return PHRASE("the runs prove too little");
        if (design_questions(d) >> QUESTION_HALF_DONE & 1)
            return PHRASE("half done {}", cause_of(d, x));
        return PHRASE("a question is open");
    default:
        return PHRASE("[not tried: {}|[?under the faults that it allows]]", rows_of(d, CELL_NOT_TRIED),
                      d->cell[ROW_NONE].said);
    }
}

static struct text tried_text(const struct design *d)
{
    struct text first = PHRASE("[?its own faults]", cell_was_tried(d->cell[ROW_OWN_FAULTS].kind));
    uint32_t n = first.n > 0;
    for (uint32_t row = ROW_NONE + 1; row < ROW_OWN_FAULTS; row++)
        if (cell_was_tried(d->cell[row].kind) && n++ < KINDS_NAMED)
            SAY(&first, "[?, ]{}", n > 1, row_title(row));
    return PHRASE("tried: [{}|no fault][?, and {} more]", first, n > KINDS_NAMED, n - KINDS_NAMED);
}

/* If the design as a whole is worse than any of its cells, the search proved too little, and its safe cells are
 * shown as undecided. */
static void keep_cells(struct survey_design *kept, const struct design *d)
{
    const bool proves_too_little = design_worst(d) > CELL_SAFE && design_worst(d) > d->cell[design_worst_row(d)].kind;
    bool partial = false, cut = false;
    for (uint32_t row = 0; row < ROWS; row++) {
        const struct check_cell *cell = &d->cell[row];
        kept->kind[row] = cell_is_redundant(d, row) ? CELL_SKIPPED : cell->kind;
        if (kept->kind[row] == CELL_SAFE && cell_lacks_proof(d, cell))
            kept->kind[row] = CELL_UNDECIDED;
        if (proves_too_little && cell_has_no_finding(cell->kind)) {
            kept->kind[row] = CELL_UNDECIDED;
            kept->words[row] = PHRASE("undecided");
        } else if (kept->kind[row] >= CELL_NOT_TRIED) {
            kept->words[row] = cell->kind == CELL_HARM ? cell_words(d, row) : cell_text(d, row);
            partial |= cell_is_partial(cell);
            cut |= cell_has_shortest_cut(d, row);
        }
    }
    kept->footnotes = PHRASE("[?* Other lengths may do harm too.\n][?{}\n]", partial, cut, (const char *)real_cut_note);
}

/* checked_verdict() and checked_headline() describe k->shown, so that is set to i temporarily. */
static void keep_design(struct survey_file *f, struct checked *k, uint32_t i)
{
    const struct design *d = &k->design[i];
    const uint32_t shown = k->shown;
    struct survey_design *kept = &f->design[f->n++];
    k->shown = i;
    const struct design_verdict example = checked_verdict(k);
    *kept = (struct survey_design){.standing = standing_of_verdict[example.kind], .bounded = d->cell[ROW_NONE].said};
    kept->is_half_done = design_worst(d) == CELL_HALF_DONE;
    kept->name = PHRASE("[?{}]", k->n > 1, checked_design_title(k, i));
    kept->note = note_of(d, kept->standing, &example);
    kept->tried = tried_text(d);
    kept->headline = checked_headline(k);
    keep_cells(kept, d);
    k->shown = shown;
}

/* Ranks a design: 0 is SAFE, even with two holders, 1 is NO HARM FOUND, and 2 has a question. Two holders rank as harm
 * if --strict fails them. */
static uint32_t severity(const struct checked *k, const struct design *d)
{
    const enum finding_kind worst = design_worst(d);
    if (worst < CELL_HALF_DONE && cell_fails(k->o->strict, &d->cell[design_worst_row(d)]))
        return 2 * CELL_HARM;
    if (worst < CELL_HALF_DONE)
        return design_verdict(d, STRICT_NOT).kind;
    return 2 * worst;
}

/* Of two unsafe designs, the one that fewer kinds of fault break is better. */
static uint32_t badness(const struct checked *k, const struct design *d)
{
    uint32_t n = severity(k, d) * ROWS;
    for (uint32_t row = 0; row <= ROW_OWN_FAULTS; row++)
        n += cell_shown_as(d, row) == CELL_HARM;
    return n;
}

/* In a tie, the first design is the worst and the last is the best, because a file usually ends with its fix. */
void survey_keep_designs(struct survey_file *f, struct checked *k)
{
    uint32_t worst = 0, best = 0;
    for (uint32_t i = 1; i < k->n; i++) {
        if (severity(k, &k->design[i]) > severity(k, &k->design[worst]))
            worst = i;
        if (badness(k, &k->design[i]) <= badness(k, &k->design[best]))
            best = i;
    }
    keep_design(f, k, worst);
    if (badness(k, &k->design[best]) < badness(k, &k->design[worst]))
        keep_design(f, k, best);
}

void survey_design_free(struct survey_design *d)
{
    text_free(&d->name);
    text_free(&d->note);
    text_free(&d->tried);
    text_free(&d->headline);
    text_free(&d->footnotes);
    for (uint32_t row = 0; row < ROWS; row++)
        text_free(&d->words[row]);
}
