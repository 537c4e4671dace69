/* SPDX-License-Identifier: MIT
 *
 * real_answer.c - converts the findings of `check --real` (single_faults.h) into the cells and requirements of
 * fuzz/check/check.h, so that the same reports can print them.
 *
 * Each promise (finding.h) becomes a requirement. The search is a sample, so at best a requirement is "not broken", and
 * only if every planned run was played and judged.
 */
#include "fuzz/real/single_faults.h"

#include <stdlib.h>

/* The reports choose their words by the rules of models, so each kind of harm maps to the nearest rule. */
static const enum invariant nearest_rule[] = {
    [HARM_STALL] = INV_NO_LOCK_FOREVER,
    [HARM_TWO_PRIMARIES] = INV_SINGLE_PRIMARY,
    [HARM_TWO_LEADERS] = INV_ONE_LEADER_PER_TERM,
    [HARM_TWO_HOLDERS] = INV_SINGLE_HOLDER,
    [HARM_STALE_WRITE] = INV_NO_STALE_WRITE,
    [HARM_ZOMBIE_WRITE] = INV_NO_STALE_WRITE,
    [HARM_TWICE] = INV_EFFECT_ONCE,
    [HARM_LOST_JOB] = INV_NO_LOST_JOB,
    [HARM_LOST_UPDATE] = INV_NO_LOST_UPDATE,
    [HARM_WRONG_RESULT] = INV_RIGHT_RESULT,
};

static void fill_example(struct real_finding *f, const struct check_cell *of_row)
{
    const struct real_plan *plan = f->trial->plan;
    const struct lengths window = f->cell.lengths.window;
    f->cell = *of_row;
    f->cell.kind = CELL_HARM;
    f->cell.lengths.all = f->cell.lengths.window = window;
    f->cell.rule_bit = RULE_BIT(nearest_rule[plan->rules->promise[f->promise].harm]);
    for (uint32_t i = 0; i < plan->n_faults && i < CELL_LINES; i++)
        (void)append_text(f->cell.line[f->cell.n_lines++], CELL_LINE_BYTES, 0, plan->fault[i].written);
}

/* Returns whether every planned run was played and judged. */
static bool fill_cells(struct real_search *s)
{
    struct check_cell *cells = s->design->cell;
    bool is_whole = s->left == 0 && s->untried == NULL, has_faults = false;
    for (enum row row = ROW_NONE; row < ROWS; row++) {
        cells[row].sample.is_real = true;
        if (cells[row].sample.planned == 0)
            continue;
        cells[row].kind = cells[row].harmless_runs == cells[row].sample.planned ? CELL_NO_HARM_SEEN : CELL_UNDECIDED;
        if (s->undecided[row] != NULL)
            is_whole = false;
        if (row != ROW_NONE)
            has_faults = true;
    }
    for (struct real_finding *f = s->findings; f != NULL; f = f->next)
        fill_example(f, &cells[f->row]);
    for (enum row row = ROW_NONE; row < ROWS; row++)
        if (finding_of_row(s, row) != NULL)
            cells[row] = finding_of_row(s, row)->cell;
    s->design->known = ALL_ROWS;
    return is_whole && has_faults;
}

/* Returns the promise's own finding, or else a finding whose run breaks it too; or NULL. */
static const struct real_finding *finding_that_breaks(const struct real_search *s, uint32_t promise)
{
    const struct real_finding *other = NULL;
    for (const struct real_finding *f = s->findings; f != NULL; f = f->next) {
        if (f->promise == promise)
            return f;
        if (other == NULL && f->trial->verdict.broken >> promise & 1)
            other = f;
    }
    return other;
}

void real_fill_answer(struct real_search *search, uint64_t tested)
{
    const struct real_rules *rules = search->pool->plan->rules;
    const bool is_whole = fill_cells(search);
    struct answer *a = search->design->answer = calloc(1, sizeof *a);
    for (uint32_t i = 0; i < rules->n_promises && a != NULL; i++) {
        const struct real_promise *p = &rules->promise[i];
        const struct real_finding *f = finding_that_breaks(search, i);
        const bool needs_two = p->harm == HARM_TWO_HOLDERS || p->harm == HARM_TWO_LEADERS ||
                               p->harm == HARM_STALE_WRITE || p->harm == HARM_ZOMBIE_WRITE;
        struct requirement r = {.source = p->is_stated ? SOURCE_STATED : SOURCE_IMPLIED,
                                .topic = TOPIC_RULE,
                                .rule = p->rule,
                                .sentence = p->sentence,
                                .line = p->line};
        if (p->is_ignored)
            r.state = REQUIREMENT_IGNORED;
        else if (f != NULL)
            (void)requirement_break(&r, f->row, &f->cell);
        else if (is_whole && (!(tested >> i & 1) || (needs_two && has_lone_holder(search))))
            r.state = REQUIREMENT_NOT_TESTED;
        else if (is_whole)
            r.state = REQUIREMENT_NOT_BROKEN;
        *LIST_ADD(&a->arena, &a->requirements) = r;
    }
}
