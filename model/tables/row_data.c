/* SPDX-License-Identifier: MIT
 *
 * row_data.c - see row_data.h.
 */
#include "model/tables/row_data.h"

#include "model/tables/statement.h"

static bool is_update_of_user(const struct instr *k) { return k->op == OP_UPDATE && k->origin == 0; }

/* What a claim computes describes the grant too: when it began, its version, or the number of the attempt. */
static bool is_part_of_grant(const struct model_plan *p, uint32_t table, uint32_t column)
{
    const struct table_plan *t = &p->tables[table];
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++) {
        const uint32_t value = k->table == table ? statement_sets(p, k, column) : NONE32;
        if (value != NONE32 && !expr_is_constant(p, value) && statement_claims(p, k))
            return true;
    }
    return column_has_meaning(t, column) || column + 1 == t->expiry || expr_reads_column(p, t->alive, column);
}

static bool changes_grant(const struct model_plan *p, const struct instr *k)
{
    for (uint32_t column = 0; column < p->tables[k->table].columns; column++)
        if (statement_sets(p, k, column) != NONE32 && is_part_of_grant(p, k->table, column))
            return true;
    return false;
}

bool column_holds_data_beside_grant(const struct model_plan *p, uint32_t table, uint32_t column)
{
    const struct table_plan *t = &p->tables[table];
    bool set_by_claim = false, set_with_grant = false, set_alone = false;
    if (t->kind == TABLE_PLAIN || t->expiry != 0 || is_part_of_grant(p, table, column))
        return false;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++) {
        if (k->table != table)
            continue;
        if (k->op == OP_ERASE && t->kind == TABLE_LOCK) /* nothing in the row outlasts the grant */
            return false;
        if (statement_sets(p, k, column) == NONE32)
            continue;
        if (statement_claims(p, k))
            set_by_claim = true;
        else if (is_update_of_user(k) && changes_grant(p, k))
            set_with_grant = true;
        else if (is_update_of_user(k))
            set_alone = true;
    }
    /* A column that is "busy" from the claim to the release, and "free" otherwise, only repeats the owner. */
    return set_alone || (set_with_grant && !set_by_claim);
}

bool statement_sets_only_data(const struct model_plan *p, const struct instr *k)
{
    if (!is_update_of_user(k))
        return false;
    const struct ids sets = p->statements[k->statement].sets;
    for (uint32_t i = sets.first; i < sets.first + sets.n; i++)
        if (!p->columns[p->tables[k->table].first_column + p->sets[i].column].data_beside_grant)
            return false;
    return sets.n > 0;
}
