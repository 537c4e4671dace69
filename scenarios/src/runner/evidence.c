/* SPDX-License-Identifier: MIT
 *
 * evidence.c - finds the event that last changed a value which a broken rule has read.
 *
 * For `expect db/x == 1`, that is the last commit, removal or loss of db/x. last_change() scans the trace backwards,
 * and record_changes() knows for each kind of operand which events can change it. A new operand that reads state needs
 * a case there. A `struct found` (expect.h) is one operand with the value that it had.
 */
#include "scenarios/src/runner/evidence.h"

#include "model/judge/ledger_trace.h"

static bool field_is(const struct model_plan *p, const struct record *r, const char *field, name_id name)
{
    struct value v = record_field(p->sim, r, field);
    return v.tag != TAG_NONE && v.v == name;
}

static bool loses(const struct record *r, name_id service, name_id what)
{
    return (r->verb == V_REVERTS || r->verb == V_FORGETS) && r->actor == service &&
           (r->object == what || r->object == NONE16);
}

static bool changes_register(const struct model_plan *p, const struct register_plan *reg, const struct record *r)
{
    name_id store = p->stores[reg->store].name;
    if (r->verb != V_COMMITS && r->verb != V_REMOVES)
        return loses(r, store, reg->name);
    return r->actor == store && (r->tag[COMMITS_KEY] == TAG_NONE ? reg->lone != 0 : r->field[COMMITS_KEY] == reg->name);
}

bool record_changes_cell(const struct model_plan *p, uint32_t cell, const struct record *r)
{
    uint32_t row = p->n_rows - 1;
    while (cell_at(p, row, 0) > cell)
        row--;
    return (r->verb == V_SETS && r->object == p->cells[cell].name) ||
           loses(r, p->tables[p->rows[row].table].name, p->cells[cell].name) ||
           (r->verb == V_ERASES && field_is(p, r, "of", p->rows[row].name));
}

/* Whether the event adds or erases the row that matched, or changes a column that the `where` reads in it. If no row
 * matched, any row counts. */
static bool changes_matches(const struct model_plan *p, const struct found *found, const struct record *r)
{
    const struct expr_op *scan = &p->exprs[found->op];
    const struct table_plan *table = &p->tables[scan->arg];
    for (uint32_t row = table->first_row; row < (uint32_t)table->first_row + table->rows; row++) {
        name_id name = p->rows[row].name;
        if (found->row != NONE16 && found->row != row)
            continue;
        if ((r->verb == V_ADDS && r->object == name) || (r->verb == V_ERASES && field_is(p, r, "of", name)))
            return true;
        for (const struct expr_op *op = scan; op < scan + scan->imm; op++)
            if (op->code == EX_SCAN_COLUMN && op->imm == 0 && record_changes_cell(p, cell_at(p, row, op->arg), r))
                return true;
    }
    return false;
}

static bool changes_replica(const struct model_plan *p, const struct expr_op *op, const struct record *r)
{
    bool moves_log = r->verb == V_LOGS || r->verb == V_COPIES || r->verb == V_DISCARDS;
    if (r->actor != p->replicas[op->arg].name)
        return false;
    if (op->imm == REPLICA_ROLE)
        return r->verb == V_LEADS || r->verb == V_STEPS_DOWN;
    return op->imm == REPLICA_SOURCE ? r->verb == V_LEADS || r->verb == V_FOLLOWS
                                     : moves_log || r->verb == V_LEADS || r->verb == V_REWINDS;
}

static bool changes_column(const struct model_plan *p, const struct table_plan *table, uint32_t column,
                           const struct record *r)
{
    for (uint32_t i = 0; i < table->rows; i++)
        if (record_changes_cell(p, cell_at(p, table->first_row + i, column), r))
            return true;
    return false;
}

bool record_changes(const struct model_plan *p, const struct found *found, const struct record *r)
{
    const struct expr_op *op = &p->exprs[found->op];
    switch (op->code) {
    case EX_REGISTER: return changes_register(p, &p->registers[op->arg], r);
    case EX_CELL: return record_changes_cell(p, op->arg, r);
    case EX_SCAN: return changes_matches(p, found, r);
    case EX_CELL_AT: return changes_column(p, &p->tables[op->arg], (uint32_t)op->imm, r);
    case EX_IS_UP:
        return (op->imm == NODE_UP ? r->verb == V_CRASHES || r->verb == V_RESTARTS : r->verb < V_RECEIVES) &&
               r->actor == p->sim->processes[op->tag].name;
    case EX_REPLICA: return changes_replica(p, op, r);
    case EX_MARK: return r->actor == p->stores[op->arg].name && (r->verb == V_RAISES || r->verb == V_COMMITS);
    case EX_LOCK_TOKEN: return r->verb == V_GRANTS && ledger_transfers(&p->roster, op->arg, r);
    case EX_HOLDS: return ledger_transfers(&p->roster, op->arg, r);
    case EX_JOB: return ledger_transfers(&p->roster, job_resource(p, op->arg), r);
    case EX_BELIEVES:
        return (r->verb == V_BELIEVES || r->verb == V_DOUBTS) && r->actor == p->sim->processes[op->imm].name &&
               r->object == resource_name(p, op->arg);
    case EX_FACT: return p->facts[op->arg].kind != FACT_NO_LEADER && pattern_matches(&p->facts[op->arg].pattern, r);
    default: return false;
    }
}

/* A write that did not leave the value that was found was lost, or never reached this replica. */
static bool wrote_otherwise(const struct model_plan *p, const struct found *found, const struct record *r)
{
    uint16_t code = p->exprs[found->op].code;
    struct value wrote = record_field(p->sim, r, "");
    return (code == EX_CELL || code == EX_REGISTER) && (r->verb == V_SETS || r->verb == V_COMMITS) &&
           !value_equal(p->sim->names, wrote, found->value);
}

uint32_t last_change(const struct model_plan *p, const struct found *found, const struct record *records, uint32_t n)
{
    uint32_t failover = 0;
    for (; n > 0 && !record_changes(p, found, &records[n - 1]); n--)
        if (failover == 0 && (records[n - 1].verb == V_LEADS || records[n - 1].verb == V_REWINDS))
            failover = n;
    return n > 0 && failover != 0 && wrote_otherwise(p, found, &records[n - 1]) ? failover : n;
}
