/* SPDX-License-Identifier: MIT
 *
 * lease_words.c - see lease_words.h. Only a row's lease can get shorter: the built-in services renew by a fixed time.
 */
#include "reports/verdict/lease_words.h"

#include "reports/text/node_words.h"
#include "scenarios/src/history/history_run.h"

/* The cell with the end of a row's lease; NULL: `of` names no such row. */
static const struct cell_plan *until_cell(const struct model_plan *p, struct value of)
{
    for (uint32_t row = 0; row < p->n_rows && of.tag == TAG_NAME; row++) {
        const struct table_plan *table = &p->tables[p->rows[row].table];
        if (p->rows[row].name == of.v && table->until != NONE16)
            return &p->cells[cell_at(p, row, table->until)];
    }
    return NULL;
}

static bool sets(const struct record *r, const struct cell_plan *cell)
{
    return r->verb == V_SETS && r->object == cell->name;
}

/* The column's values are compared, not true times: the table's clock may have jumped in between. */
bool lease_shortened(const struct run *run, const struct record *r)
{
    const struct cell_plan *cell = r->verb == V_EXTENDS ? until_cell(&run->c->model, field_value(r, EXTENDS_OF)) : NULL;
    if (cell == NULL)
        return false;
    uint32_t n;
    const struct record *first = sim_trace(run->sim, &n), *before = r, *after = r;
    while (before > first && !sets(before, cell))
        before--;
    while (after < first + n && !sets(after, cell))
        after++;
    struct value was = sets(before, cell) ? field_value(before, SETS_VALUE) : (struct value){cell->v, cell->tag};
    struct value is = after < first + n ? field_value(after, SETS_VALUE) : was;
    return was.tag == TAG_NS && is.tag == TAG_NS && is.v < was.v;
}

void lease_words(struct text *t, const struct run *run, const struct record *r)
{
    const struct sim_plan *plan = &run->c->sim;
    if (!node_words(t, &run->c->model, r))
        line_words_as(t, plan, r, lease_shortened(run, r) ? "shortens" : plan->verbs[r->verb].name);
}
