/* SPDX-License-Identifier: MIT
 *
 * requirement_grid.c - see requirement_grid.h.
 *
 * The search of a row stops at its first harm. So the harmful rows are searched again for each other requirement.
 */
#include "fuzz/coverage/requirement_grid.h"

#include <stdlib.h>

static void note_broken(struct requirement_grid *g, const struct design *searched, enum row row)
{
    struct answer a = {0};
    (void)mark_broken(&a, searched, row, &searched->cell[row]);
    for (const struct requirement *r = a.requirements.row; r < LIST_END(&a.requirements); r++)
        for (uint32_t i = 0; i < g->n; i++)
            if (requirements_are_same(&g->requirement[i].r, r))
                g->requirement[i].broken |= ROW_BIT(row);
    arena_free(&a.arena);
}

/* Notes what the cells break. Returns the rows that were searched to their end without harm. */
static row_set read_table(struct requirement_grid *g, const struct design *searched)
{
    row_set harmless = 0;
    for (uint32_t row = 0; row <= ROW_SEVERAL; row++) {
        enum finding_kind kind = searched->cell[row].kind;
        if (kind == CELL_HARM || kind == CELL_HALF_DONE)
            note_broken(g, searched, row);
        if (cell_is_harmless(kind))
            harmless |= ROW_BIT(row);
    }
    return harmless;
}

static void search_for(struct requirement_grid *g, const struct design *d, struct graded_requirement *one, row_set rows)
{
    struct narrowing n = {.wanted = one->r.wanted};
    struct check_options o = *d->o;
    struct design *again = rows != 0 && o.goes_on(o.context) ? malloc(sizeof *again) : NULL;
    if (again == NULL)
        return;
    o.work /= SHARE_DETAILS;
    for (const struct graded_requirement *other = g->requirement; other < g->requirement + g->n; other++)
        if (other != one && other->r.topic == TOPIC_LINE && other->r.wanted == n.wanted)
            line_set_put(&n.without_lines, other->r.line, true);
    if (design_narrow(again, d, &o, &n)) {
        again->thorough = true;
        for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++)
            if (!(rows & ROW_BIT(row))) {
                again->cell[row].kind = CELL_ABSENT;
                again->known |= ROW_BIT(row);
            }
        check_table(again, 1);
        const row_set harmless = read_table(g, again);
        if (n.wanted !=
            RULE_BIT(INV_RIGHT_RESULT)) /* it accepts some repeats that another requirement has shown to be harm */
            one->holds |= harmless;
    }
    design_close(again);
    free(again);
}

/* A run has one result. Where that is wrong in one way, no search can tell whether it is wrong in another too. */
static row_set rows_to_search(const struct requirement_grid *g, const struct design *d,
                              const struct graded_requirement *one)
{
    row_set rows = 0;
    for (uint32_t row = 0; row < ROW_OWN_FAULTS && one->r.wanted != WHOLE_WORK_WANTED; row++)
        if (d->cell[row].kind == CELL_HARM && !design_has_error(d))
            rows |= ROW_BIT(row);
    for (uint32_t i = 0; i < g->n && one->r.wanted == RULE_BIT(INV_RIGHT_RESULT); i++)
        if (g->requirement[i].r.wanted == RULE_BIT(INV_RIGHT_RESULT))
            rows &= ~g->requirement[i].broken;
    return rows & ~one->holds & ~one->broken;
}

bool requirement_grid_work_out(const struct design *d, bool is_shown, struct requirement_grid *out)
{
    const struct answer *a = d->answer;
    *out = (struct requirement_grid){0};
    out->requirement = a == NULL ? NULL : calloc(a->requirements.n + 1, sizeof *out->requirement);
    if (out->requirement == NULL)
        return false;
    for (const struct requirement *r = a->requirements.row; r < LIST_END(&a->requirements); r++)
        if (r->state != REQUIREMENT_IGNORED)
            out->requirement[out->n++] = (struct graded_requirement){
                *r, 0, 0, r->state == REQUIREMENT_BROKEN ? ROW_BIT(r->row) : 0};
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++)
        if (cell_was_tried(d->cell[row].kind))
            out->rows |= ROW_BIT(row);
    const row_set harmless = read_table(out, d);
    for (struct graded_requirement *one = out->requirement; one < out->requirement + out->n; one++) {
        if (one->r.state == REQUIREMENT_NOT_TESTED)
            continue;
        one->holds = one->r.state == REQUIREMENT_HOLDS ? harmless | SINGLE_ROWS : harmless;
        if (is_shown)
            search_for(out, d, one, rows_to_search(out, d, one));
    }
    for (struct graded_requirement *one = out->requirement; one < out->requirement + out->n; one++) {
        one->holds &= ~one->broken;
        if (!(one->broken & out->rows & SINGLE_ROWS))
            out->rows |= one->broken;
    }
    return true;
}
