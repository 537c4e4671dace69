/* SPDX-License-Identifier: MIT
 *
 * table_find.c - finds the row of a statement, and works out its new values.
 *
 * `first` takes rows in the order of the file, then by number. `by` sorts `none` last. `update all` and `delete all`
 * go in the order of the keys, numbers before texts, and their `some`, `no` and `count` do not see their own changes.
 * A `where` before `or update` decides about a new row only.
 */
#include "model/queries/poll_round.h"
#include "model/queries/scan.h"
#include "model/tables/table_part.h"
#include "model/tables/transaction.h"

#include <string.h>

static bool evaluate_in(struct m *m, const struct expr_scope *scope, uint32_t expr, struct value *out,
                        enum model_failure *failure)
{
    const uint16_t client = m->calls[scope->call].client;
    return round_is_idle(m, client) ? round_evaluate(m, client, scope, expr, out, failure)
                                    : expr_on_server(m, scope, expr, out, failure);
}

bool table_evaluate(const struct table *t, uint16_t call, uint32_t row, uint32_t expr, struct value *out,
                    enum model_failure *failure)
{
    struct expr_scope scope = {.first_cell = first_cell(t, row), .call = call};
    return evaluate_in(t->m, &scope, expr, out, failure);
}

bool table_broken(const struct table *t, uint16_t call, enum model_failure failure)
{
    sim_fail(t->m->s, (int32_t)failure, failing_line(t->m, t->m->calls[call].client, t->m->calls[call].line));
    return false;
}

static bool where_holds(const struct table *t, uint16_t call, uint32_t row, bool *yes, enum model_failure *failure)
{
    uint32_t where = statement_of(t, &t->m->calls[call])->where;
    struct value v = {1, TAG_BOOL};
    *failure = FAIL_TYPE;
    *yes = false;
    if (where != NONE32 && !table_evaluate(t, call, row, where, &v, failure))
        return false;
    *yes = v.tag == TAG_BOOL && v.v != 0;
    return v.tag == TAG_BOOL;
}

bool table_would_take(const struct table *t, uint16_t call, uint32_t row, bool *yes, enum model_failure *failure)
{
    *yes = false;
    return t->m->rows[row].exists == (t->m->calls[call].kind == REQ_INSERT) || where_holds(t, call, row, yes, failure);
}

bool table_admits(const struct table *t, uint16_t call, bool *yes)
{
    enum model_failure failure;
    ASSERT(t->m->calls[call].kind == REQ_INSERT);
    return where_holds(t, call, t->plan->first_row, yes, &failure) || table_broken(t, call, failure);
}

bool table_takes(const struct table *t, uint16_t call, uint32_t row, bool *yes)
{
    enum model_failure failure;
    return table_would_take(t, call, row, yes, &failure) || table_broken(t, call, failure);
}

/* Numbers come before texts. */
static int value_order(const struct m *m, struct value a, struct value b)
{
    const char *const *text = m->p->sim->names->text;
    if (value_is_word(a) != value_is_word(b))
        return value_is_word(a) ? 1 : -1;
    return value_is_word(a) ? strcmp(text[a.v], text[b.v]) : time_order(m->s, a.v, b.v);
}

/* Rows without a value come last in both directions. */
bool table_comes_before(const struct table *t, uint16_t call, uint32_t row, uint32_t other)
{
    const struct statement_plan *statement = statement_of(t, &t->m->calls[call]);
    struct value a = column_before(t, row, statement->by), b = column_before(t, other, statement->by);
    if ((a.tag == TAG_NONE) != (b.tag == TAG_NONE))
        return b.tag == TAG_NONE;
    int order = a.tag == TAG_NONE ? 0 : value_order(t->m, a, b);
    if (order != 0)
        return (order > 0) == statement->down;
    if (statement->all || (is_spare_row(t->m->p, row) && is_spare_row(t->m->p, other)))
        return value_order(t->m, normal_key(t->m, row_key(t->m, row)), normal_key(t->m, row_key(t->m, other))) < 0;
    return row < other;
}

static bool search(const struct table *t, uint16_t call, uint32_t *found, enum model_failure *failure)
{
    const struct call *k = &t->m->calls[call];
    uint32_t from = k->reg != NONE16 ? k->reg : t->plan->first_row;
    uint32_t to = k->reg != NONE16 ? k->reg + 1u : t->plan->first_row + (uint32_t)t->plan->rows;
    bool ordered = statement_of(t, k)->by != NONE16 || statement_of(t, k)->all || t->plan->spare_rows > 0;
    *found = 0;
    for (uint32_t row = from; row < to && (*found == 0 || ordered); row++) {
        bool yes;
        if (!table_would_take(t, call, row, &yes, failure))
            return false;
        if (yes && t->m->p->n_transactions > 0 && row_is_skipped(t->m, call, row))
            continue;
        if (RARELY(t->m->turn != NULL) && t->m->turn->locked & row_bit(row) &&
            instr_locked_mode(instr_of(t, k)) == LOCKED_SKIP)
            continue;
        if (yes && (*found == 0 || table_comes_before(t, call, row, *found - 1)))
            *found = row + 1;
    }
    return true;
}

bool table_find(const struct table *t, uint16_t call, uint32_t *found)
{
    enum model_failure failure;
    return search(t, call, found, &failure) || table_broken(t, call, failure);
}

bool table_value(const struct table *t, uint16_t call, struct value *out)
{
    struct expr_scope scope = {.call = call};
    uint32_t value = statement_of(t, &t->m->calls[call])->value;
    enum model_failure failure;
    ASSERT(value != NONE32);
    return evaluate_in(t->m, &scope, value, out, &failure) || table_broken(t, call, failure);
}

bool table_work_out(const struct table *t, uint16_t call, uint32_t row, enum model_failure *failure)
{
    const struct call *k = &t->m->calls[call];
    struct cell_value *after = carried_row(t->m, call);
    const struct statement_plan *statement = statement_of(t, k);
    for (uint16_t i = 0; i < t->plan->columns; i++) {
        struct value v = k->kind == REQ_UPDATE ? column_before(t, row, i) : value_none();
        after[i].v = v.v;
        after[i].tag = (uint16_t)v.tag;
    }
    for (uint32_t i = 0; i < statement->sets.n; i++) {
        const struct set_plan *set = &t->m->p->sets[statement->sets.first + i];
        struct value v;
        if (!table_evaluate(t, call, row, set->expr, &v, failure))
            return false;
        after[set->column].v = v.v;
        after[set->column].tag = (uint16_t)v.tag;
    }
    return true;
}

uint32_t table_early_row(const struct table *t, uint16_t call)
{
    const struct call *k = &t->m->calls[call];
    enum model_failure failure;
    uint32_t found;
    if (k->kind == REQ_GET || (k->kind == REQ_INSERT && k->reg == NONE16))
        return 0;
    bool admitted;
    if (k->kind == REQ_INSERT)
        return table_would_take(t, call, k->reg, &admitted, &failure) && admitted ? k->reg + 1u : 0;
    return search(t, call, &found, &failure) ? found : 0;
}
