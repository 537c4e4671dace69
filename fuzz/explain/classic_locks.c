/* SPDX-License-Identifier: MIT
 *
 * classic_locks.c - the tests of classic.h for locks, for claims of jobs, and for the writes that they should protect.
 *
 * A holder is *replaced* once its lock or job has been granted to another node.
 */
#include "fuzz/explain/classic_part.h"
#include "model/tables/statement.h"

#define OVERWRITING_RULES (RULE_BIT(INV_NO_STALE_WRITE) | RULE_BIT(INV_NO_LOST_UPDATE))

static uint32_t violating_step(const struct run_facts *f, uint32_t rule)
{
    const struct violation *v = violation_of(f, rule);
    return v == NULL ? 0 : step_of_record(f, v->record);
}

/* The table of a statement that the file itself has. NULL: the step is none. */
static const struct table_plan *users_table(const struct run_facts *f, uint32_t step)
{
    if (!is_users_step(f, step) || !step_is(step_at(f->s, step)->k, ON_ROW))
        return NULL;
    return &f->p->tables[step_at(f->s, step)->k->table];
}

static bool has_failed(const struct run_facts *f) { return f->x->diagnosis.rule != NONE32; }

/* --- waiting for ever -------------------------------------------------------------------------------------------- */

struct blame blame_deadlock(const struct run_facts *f)
{
    for (uint32_t i = f->s->list.n; i > 0 && f->result->n_deadlocked > 0; i--) {
        const struct executed *step = step_at(f->s, i);
        for (uint32_t k = 0; k < f->result->n_deadlocked && k < DEADLOCK_TOLD_MAX; k++)
            if (f->result->deadlocked[k].thread == doer_name(f->p, step->client))
                return blame_step(f, i); /* the last step of a thread in the cycle */
    }
    return NO_BLAME;
}

static bool sets_no_end(const struct model_plan *p, const struct instr *k)
{
    const struct table_plan *table = &p->tables[k->table];
    const uint32_t column = table->until != NONE16 || table->expiry == 0 ? table->until : table->expiry - 1U;
    const uint32_t end = statement_sets(p, k, column);
    return table->alive == NONE32 && (end == NONE32 || (expr_is_constant(p, end) && p->exprs[end].tag == TAG_NONE));
}

/* The claim of a row in such a table that set no end, and whose holder still has the row when the run ends. */
static uint32_t endless_claim(const struct run_facts *f, enum table_kind kind)
{
    static const uint16_t endings[] = {V_FREES, V_FINISHES, V_RETURNS, V_EXPIRES, V_EXTENDS};
    const uint32_t last = f->s->n_records;
    for (uint32_t i = last; i > 0; i--) {
        const uint32_t step = step_record(f->s, i)->verb == V_GRANTS ? step_of_record(f, i) : 0;
        const struct instr *k = step == 0 ? NULL : step_at(f->s, step)->k;
        if (k == NULL || !step_writes_rows(k) || f->p->tables[k->table].kind != kind || !sets_no_end(f->p, k))
            continue;
        bool has_ended = next_holders_grant(f, i, last) != 0;
        for (size_t e = 0; e < sizeof endings / sizeof *endings; e++)
            has_ended |= event_of_grant(f, i, endings[e], last) != 0;
        if (!has_ended)
            return step;
    }
    return 0;
}

struct blame blame_no_expiry(const struct run_facts *f)
{
    const bool is_stuck = f->result->kind == RESULT_STUCK || f->broken & RULE_BIT(INV_NO_LOCK_FOREVER);
    return is_stuck && f->faults != 0 ? blame_step(f, endless_claim(f, TABLE_LOCK)) : NO_BLAME;
}

struct blame blame_no_job_lease(const struct run_facts *f)
{
    const bool is_lost = f->broken & RULE_BIT(INV_NO_LOST_JOB) || f->result->kind == RESULT_STUCK ||
                         f->result->kind == RESULT_HALF_DONE;
    return is_lost && f->faults != 0 ? blame_step(f, endless_claim(f, TABLE_QUEUE)) : NO_BLAME;
}

/* --- releases ---------------------------------------------------------------------------------------------------- */

/* The cell, row or key that an event changes. NONE16: it changes none. */
static name_id changed_by(const struct record *r)
{
    if (r->verb == V_SETS || r->verb == V_ADDS)
        return r->object;
    if (r->verb == V_COMMITS || r->verb == V_REMOVES)
        return field_name(r, COMMITS_KEY);
    return r->verb == V_ERASES ? field_name(r, ERASES_OF) : NONE16;
}

static bool is_part_of(const struct run_facts *f, uint32_t record, enum op op)
{
    const uint32_t step = step_of_record(f, record), caller = step == 0 ? 0 : step_at(f->s, step)->caller;
    return caller != 0 && step_at(f->s, caller)->k->op == op &&
           !has_several_holders(f->p, step_at(f->s, caller)->k->lock);
}

/* No rule sees who holds the data of a custom lock. This finds the step of a `release` that has removed what the
 * `acquire` of a later holder had written. */
static uint32_t late_custom_release(const struct run_facts *f)
{
    for (uint32_t i = 1; i <= f->end; i++) {
        const struct record *r = step_record(f->s, i);
        const bool removes = r->verb == V_ERASES || r->verb == V_REMOVES ||
                             (r->verb == V_SETS && r->tag[SETS_VALUE] == TAG_NONE) ||
                             (r->verb == V_COMMITS && r->tag[COMMITS_VALUE] == TAG_NONE);
        if (!removes || !is_part_of(f, i, OP_RELEASE) || !was_replaced(f, i))
            continue;
        uint32_t written = i - 1;
        while (written > 0 && changed_by(step_record(f->s, written)) != changed_by(r))
            written--;
        if (is_part_of(f, written, OP_ACQUIRE) &&
            step_node(f->s, step_of_record(f, written)) != step_node(f->s, step_of_record(f, i)))
            return step_of_record(f, i);
    }
    return 0;
}

struct blame blame_foreign_release(const struct run_facts *f)
{
    const uint32_t step = violating_step(f, INV_OWNER_RELEASES);
    const struct table_plan *table = users_table(f, step);
    if (step == 0)
        return blame_step(f, late_custom_release(f));
    if (table != NULL && table->kind == TABLE_LOCK) {
        const struct instr *k = step_at(f->s, step)->k;
        return statement_asks_for_holder(f->p, k) || where_reads(f->p, k, table->until) ? NO_BLAME
                                                                                        : blame_step(f, step);
    }
    const bool lacks_check = step_at(f->s, step)->k->op == OP_RELEASE && f->p->removed >> GATE_RELEASE_TOKEN & 1;
    return lacks_check ? blame_step(f, step) : NO_BLAME;
}

/* The record at which the lease of a grant ran out, up to `to`. */
static uint32_t expiry_of(const struct run_facts *f, uint32_t grant, uint32_t to)
{
    const uint32_t lapse = event_of_grant(f, grant, V_LAPSES, to);
    return lapse != 0 ? lapse : event_of_grant(f, grant, V_EXPIRES, to);
}

/* The step by which the node of a write or side effect had itself given up its grant, before that step began. */
static uint32_t release_before(const struct run_facts *f, uint32_t record)
{
    const uint32_t step = step_of_record(f, record), grant = step == 0 ? 0 : grant_before(f, step);
    const uint32_t began = step == 0 ? 0 : step_at(f->s, step)->first;
    uint32_t ending = event_of_grant(f, grant, V_FREES, began);
    if (ending == 0)
        ending = event_of_grant(f, grant, V_RETURNS, began);
    const uint32_t release = step_of_record(f, ending);
    if (release == 0 || step_node(f->s, release) != step_node(f->s, step) || expiry_of(f, grant, ending) != 0 ||
        !client_is_users(f->p, step_at(f->s, release)->client))
        return 0;
    return crash_between(f, step_node(f->s, step), ending, began) == 0 ? release : 0;
}

struct blame blame_early_release(const struct run_facts *f)
{
    static const uint32_t rules[] = {INV_NO_STALE_WRITE, INV_NO_LOST_UPDATE, INV_EFFECT_ONCE};
    for (size_t i = 0; i < sizeof rules / sizeof *rules; i++) {
        const struct violation *v = violation_of(f, rules[i]);
        if (v == NULL)
            continue;
        const uint32_t release = release_before(f, v->record);
        const struct blame blame = blame_step(f, release != 0 ? release : release_before(f, v->other));
        if (blame.line != 0)
            return blame;
    }
    return NO_BLAME;
}

/* --- holders that were replaced ---------------------------------------------------------------------------------- */

static bool is_update(const struct model_plan *p, const struct instr *k)
{
    return k->op == OP_UPDATE && step_gives_row(p, k);
}

/* A custom lock's `hold ... token row.COLUMN`, where the update that gave the row has left that column alone.
 * If a fault is needed, another statement may have raised the token, and the fault has undone that. */
static struct blame blame_token_of_hold(const struct run_facts *f, uint32_t hold)
{
    const uint32_t expr = instr_token_expr(step_at(f->s, hold)->k), update = source_of_value(f, hold, is_update);
    if (f->faults != 0 || expr == NONE32 || !is_users_step(f, update))
        return NO_BLAME;
    const struct expr_op *token = &f->p->exprs[expr];
    const struct instr *k = step_at(f->s, update)->k;
    const uint32_t column = (uint32_t)token->arg - k->var - 1; /* the columns follow the row's own variable */
    if (token[0].code != EX_VAR || token[1].code != EX_END || column >= f->p->tables[k->table].columns)
        return NO_BLAME;
    return statement_sets(f->p, k, column) == NONE32 ? (struct blame){.line = k->line} : NO_BLAME;
}

struct blame blame_token_not_raised(const struct run_facts *f)
{
    const uint32_t step = violating_step(f, INV_TOKEN_ORDER);
    if (step != 0 && step_at(f->s, step)->k->op == OP_HOLD)
        return blame_token_of_hold(f, step);
    const struct table_plan *table = users_table(f, step);
    if (table == NULL || table->token == NONE16 || step_at(f->s, step)->k->op != OP_UPDATE)
        return NO_BLAME;
    return statement_sets(f->p, step_at(f->s, step)->k, table->token) == NONE32 ? blame_step(f, step) : NO_BLAME;
}

/* The `work` of the grant's holder during which this record happened. */
static uint32_t work_during(const struct run_facts *f, uint32_t grant, uint32_t record)
{
    for (uint32_t i = 1; i <= f->s->list.n && step_at(f->s, i)->first < record; i++) {
        const struct executed *step = step_at(f->s, i);
        if (step->k->op == OP_WORK && step->end >= record && step_node(f->s, i) == step_record(f->s, grant)->object)
            return i;
    }
    return 0;
}

struct blame blame_short_lease(const struct run_facts *f)
{
    uint32_t calm = 0; /* the records before any fault. Even one that the failure does not need can end a lease */
    while (calm < f->end && !record_is_fault(step_record(f->s, calm + 1)))
        calm++;
    for (uint32_t grant = 1; grant <= calm && f->faults == 0; grant++) {
        const uint32_t takeover = step_record(f->s, grant)->verb == V_GRANTS ? next_holders_grant(f, grant, calm) : 0;
        const uint32_t expiry = expiry_of(f, grant, takeover);
        if (expiry != 0 && event_of_grant(f, grant, V_EXTENDS, expiry) == 0 && work_during(f, grant, expiry) != 0)
            return blame_step(f, work_during(f, grant, expiry));
    }
    return NO_BLAME;
}

static struct blame blame_zombie_for(const struct run_facts *f, uint32_t rule)
{
    const uint32_t step = violating_step(f, rule);
    if (step == 0 || !was_replaced(f, violation_of(f, rule)->record))
        return NO_BLAME;
    if (users_table(f, step) != NULL)
        return statement_asks_for_holder(f->p, step_at(f->s, step)->k) ? NO_BLAME : blame_step(f, step);
    return blame_if_cured(f, rule == INV_OWNER_EXTENDS ? GATE_HEARTBEAT_TOKEN : GATE_COMPLETE_TOKEN, step);
}

struct blame blame_zombie_worker(const struct run_facts *f)
{
    static const uint32_t rules[] = {INV_OWNER_COMPLETES, INV_OWNER_EXTENDS, INV_FINAL_STAYS_FINAL};
    struct blame blame = NO_BLAME;
    for (size_t i = 0; i < sizeof rules / sizeof *rules && blame.line == 0; i++)
        blame = blame_zombie_for(f, rules[i]);
    return blame;
}

static bool has_condition(const struct model_plan *p, const struct instr *k)
{
    return k->statement != NONE32 ? p->statements[k->statement].where != NONE32 : (k->flags & WRITE_IF_UNCHANGED) != 0;
}

/* A statement can compare a token only with a value of its client's, or with another row. */
static bool compares_token(const struct run_facts *f, uint32_t record)
{
    const struct instr *k = step_at(f->s, step_of_record(f, record))->k;
    if (k->statement != NONE32) {
        const uint32_t where = f->p->statements[k->statement].where;
        return where != NONE32 && (expr_has_op(f->p, where, EX_CAPTURE) || expr_has_op(f->p, where, EX_CELL) ||
                                   expr_has_op(f->p, where, EX_CELL_AT) || expr_has_op(f->p, where, EX_SCAN));
    }
    const bool has_token = record_field(f->p->sim, step_record(f->s, record), "token").tag != TAG_NONE;
    return has_token && gate_on(f->p, GATE_STORE_TOKEN) && !f->p->stores[step_store(f->p, k)].unconditional;
}

struct blame blame_no_fencing(const struct run_facts *f)
{
    const uint32_t step = violating_step(f, INV_NO_STALE_WRITE);
    if (step == 0 || !step_is(step_at(f->s, step)->k, ON_DATA))
        return NO_BLAME;
    const uint32_t record = violation_of(f, INV_NO_STALE_WRITE)->record;
    /* After a token has gone back, it is the new holder whose write looks old. */
    const bool is_old_holder = was_replaced(f, record) || !(f->broken & RULE_BIT(INV_TOKEN_ORDER));
    return is_old_holder && !compares_token(f, record) ? blame_step(f, step) : NO_BLAME;
}

/* --- races ------------------------------------------------------------------------------------------------------- */

struct blame blame_lost_update(const struct run_facts *f)
{
    const uint32_t step = violating_step(f, INV_NO_LOST_UPDATE);
    return is_users_step(f, step) && is_computed_from_read(f, step) ? blame_step(f, step) : NO_BLAME;
}

/* The thread's last read of the data that this step writes, if a condition lies between the two. */
static uint32_t check_before(const struct run_facts *f, uint32_t write)
{
    bool is_tested = false;
    for (uint32_t i = step_at(f->s, write)->before; i != 0; i = step_at(f->s, i)->before) {
        const struct instr *k = step_at(f->s, i)->k;
        if (on_same_data(k, step_at(f->s, write)->k))
            return step_is(k, READS_DATA) && (is_tested || has_condition(f->p, k)) ? i : 0;
        is_tested |= step_is(k, TESTS);
    }
    return 0;
}

static bool is_unconditional_write(const struct run_facts *f, uint32_t step)
{
    const struct instr *k = step_at(f->s, step)->k;
    return is_users_step(f, step) && f->x->changes_data[step] && step_is(k, WRITES_DATA) && !has_condition(f->p, k) &&
           !is_computed_from_read(f, step);
}

/* Whether another thread has checked the same data, and then changed it between this check and its write. */
static bool is_raced(const struct run_facts *f, uint32_t check, uint32_t write)
{
    for (uint32_t i = 1; i <= f->s->list.n && step_at(f->s, i)->first <= step_at(f->s, write)->end; i++) {
        const struct executed *other = step_at(f->s, i);
        const bool is_rival = other->client != step_at(f->s, write)->client && other->end > step_at(f->s, check)->first;
        if (is_rival && on_same_data(other->k, step_at(f->s, write)->k) && is_unconditional_write(f, i) &&
            check_before(f, i) != 0)
            return true;
    }
    return false;
}

/* Under a lock, a check and its write race only if the lock has failed. That has other names. */
static bool is_under_lock(const struct run_facts *f, uint32_t step)
{
    return grant_before(f, step) != 0 && !statement_claims(f->p, step_at(f->s, step)->k);
}

struct blame blame_check_then_act(const struct run_facts *f)
{
    if (!has_failed(f))
        return NO_BLAME;
    for (uint32_t i = f->s->list.n; i > 0; i--) {
        if (step_at(f->s, i)->first >= f->end || !step_is(step_at(f->s, i)->k, WRITES_DATA))
            continue;
        /* This comes first because it ends at the last round of a loop. The other tests may read the whole run. */
        const uint32_t check = check_before(f, i);
        if (check != 0 && is_unconditional_write(f, i) && !is_under_lock(f, i) && is_raced(f, check, i))
            return blame_step(f, i);
    }
    const struct blame blame = blame_if_cured(f, GATE_ATOMIC_CLAIM, violating_step(f, INV_SINGLE_CLAIM));
    if (blame.line != 0 || !(f->broken & OVERWRITING_RULES))
        return blame;
    const uint32_t stale = violating_step(f, INV_NO_STALE_WRITE);
    return blame_if_cured(f, GATE_ATOMIC_CHECK, stale != 0 ? stale : violating_step(f, INV_NO_LOST_UPDATE));
}
