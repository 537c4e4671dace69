/* SPDX-License-Identifier: MIT
 *
 * uncompared.c - the writes and side effects that the comparison of results does not judge in full.
 *
 * A step can go wrong in two ways: it never happens, or it happens too often. The comparison sees both if a place
 * that the step changes is part of the result. The rules for locks and jobs judge the steps of a lock or queue. For any
 * other step, only a rule or a requirement of the file can.
 *
 * Example: `write db/seen wall` stores a time, so db/seen is left out, and no result shows that the write was lost.
 * result_uncompared() reports such a step. A *grant* here is the holding of a lock or job, with the columns that record
 * it. result_part.h defines the other words.
 */
#include "model/program/access.h"
#include "model/tables/row_data.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/result_part.h"

static uint32_t table_of_subject(const struct subjects *x, uint32_t subject)
{
    if (subject < x->columns || subject >= x->queues)
        return NONE32;
    return subject < x->tables ? x->p->columns[subject - x->columns].table : subject - x->tables;
}

bool subject_expires(const struct subjects *x, uint32_t subject)
{
    const uint32_t table = table_of_subject(x, subject);
    return table != NONE32 && x->p->tables[table].expiry != 0 && x->left_out[subject] == LEFT_IN &&
           !(subject >= x->tables && x->p->tables[table].kind == TABLE_QUEUE);
}

/* Whether the column accumulates, as in `set paid max(paid, now) + 1h`. Then each write matters, whoever reads it. */
static bool adds_to_itself(const struct subjects *x, uint32_t subject)
{
    const struct model_plan *p = x->p;
    const uint32_t table = table_of_subject(x, subject), column = subject - x->columns - p->tables[table].first_column;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++) {
        const uint32_t value = k->table == table && k->origin == 0 ? statement_sets(p, k, column) : NONE32;
        if (expr_reads_column(p, value, column) && expr_adds(p, value))
            return true;
    }
    return false;
}

/* Whether the column is internal state that the programs read back: a time, a token, an expiring value, or a peer's own
 * data. Such a column matters only by what the programs do with it. */
static bool is_state_of_protocol(const struct result_judge *j, uint32_t subject)
{
    const struct subjects *x = &j->subjects;
    if (subject < x->columns || subject >= x->tables)
        return false;
    const uint32_t column = subject - x->columns;
    const bool is_of_peer = x->component[subject] & j->of_peers && table_is_at_node(x->p, x->p->columns[column].table);
    const bool is_read_back = j->flow->columns[column] & SORT_READ && !(x->traits[subject] & TRAIT_STATED);
    const bool is_temporary = x->left_out[subject] == LEFT_VARIES || subject_expires(x, subject);
    return (is_of_peer || (is_temporary && !adds_to_itself(x, subject))) && is_read_back;
}

/* Whether the subject is a table with `as lock` or `as queue`. */
static bool is_lock_or_queue_table(const struct subjects *x, uint32_t subject)
{
    return subject >= x->tables && subject < x->queues && x->p->tables[subject - x->tables].kind != TABLE_PLAIN;
}

/* Whether the subject is the bookkeeping of a lock, lease or queue. Also true if no step writes it. */
static bool belongs_to_grant(const struct subjects *x, uint32_t subject)
{
    return x->left_out[subject] == LEFT_UNWRITTEN || x->left_out[subject] == LEFT_LEASE ||
           is_lock_or_queue_table(x, subject);
}

/* A job that is added twice, or never, shows only in what its workers change. */
static bool adds_job_that_leaves_no_trace(const struct subjects *x, const struct instr *k)
{
    if (k->op != OP_INSERT || x->p->tables[k->table].kind != TABLE_QUEUE ||
        !(x->traits[x->tables + k->table] & TRAIT_KEYS_VARY))
        return false;
    for (uint32_t i = 0; i < x->n; i++)
        if (!belongs_to_grant(x, i))
            return false;
    return true;
}

static bool is_step_of_grant(const struct subjects *x, const struct instr *k)
{
    return k->origin != 0 || (statement_serves_grant(x->p, k) && !adds_job_that_leaves_no_trace(x, k));
}

/* Whether the programs use the rows of this table as markers: one reads them, or several insert them. Otherwise the
 * rows are there for somebody outside the file, and a missed `delete` matters. */
static bool rows_are_markers(const struct model_plan *p, uint32_t table)
{
    uint32_t inserts = 0;
    for (uint32_t i = 0; i < p->n_clients; i++) {
        const struct ids code = program_code(p, i);
        for (const struct instr *k = &p->code[code.first]; k < &p->code[code.first + code.n]; k++) {
            if (!step_is(k, ON_ROW) || k->table != table)
                continue;
            if (k->op == OP_GET)
                return true;
            inserts += k->op == OP_INSERT;
        }
    }
    return inserts > 1 || p->tables[table].kind != TABLE_PLAIN;
}

static bool is_time(const struct result_judge *j, uint32_t subject)
{
    return j->flow->columns[subject - j->subjects.columns] & SORT_READING;
}

/* A counter that grows beside a deadline is left out as a part of a lease (taint.c). But if that lease has no owner,
 * and no step uses the counter, it may be data, such as the number of orders that were billed. */
static bool may_be_data(const struct result_judge *j, uint32_t subject)
{
    const struct subjects *x = &j->subjects;
    const struct model_plan *p = x->p;
    if (subject < x->columns || subject >= x->tables || x->left_out[subject] != LEFT_LEASE || is_time(j, subject))
        return false;
    const uint32_t table = table_of_subject(x, subject), first = x->columns + p->tables[table].first_column;
    for (uint32_t other = first; other < first + p->tables[table].columns; other++)
        if (x->left_out[other] == LEFT_LEASE && !is_time(j, other) && !adds_to_itself(x, other))
            return false;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (step_is(k, ON_ROW) && k->table == table &&
            (k->var != NONE16 || expr_reads_column(p, p->statements[k->statement].where, subject - first)))
            return false;
    return p->tables[table].kind == TABLE_PLAIN && !x->ignored[subject] && !(x->traits[subject] & TRAIT_STATED);
}

static bool needs_no_judge(const struct result_judge *j, const struct instr *k, uint32_t subject)
{
    const struct subjects *x = &j->subjects;
    if (x->ignored[subject] || (subject >= x->queues && subject < x->effects))
        return true;
    if (subject_expires(x, subject) && x->read_midway[subject])
        return true;
    if (subject_expires(x, subject) && subject >= x->tables)
        return k->op != OP_ERASE || k->origin != 0 || rows_are_markers(x->p, k->table);
    if (!belongs_to_grant(x, subject))
        return is_state_of_protocol(j, subject);
    /* A report names an update by a column, and an insert or delete by its table. */
    const bool names_step = k->op == OP_UPDATE ? subject < x->tables : subject >= x->tables;
    return !names_step || is_step_of_grant(x, k);
}

static bool is_compared(const struct result_judge *j, const struct instr *k, uint32_t subject)
{
    const struct subjects *x = &j->subjects;
    if (x->left_out[subject] != LEFT_IN || x->component[subject] & j->of_peers || subject_expires(x, subject))
        return false;
    return !is_lock_or_queue_table(x, subject) || is_step_of_grant(x, k);
}

/* Whether repeating the step changes the subject further, as an increment does, or an insert with a new key. */
static bool adds_up(const struct subjects *x, const struct instr *k, uint32_t subject, uint32_t value)
{
    if (subject >= x->tables && subject < x->queues)
        return k->op == OP_INSERT && x->traits[subject] & TRAIT_KEYS_VARY;
    if (x->left_out[subject] == LEFT_VARIES)
        return subject >= x->columns && subject < x->tables && adds_to_itself(x, subject);
    return expr_adds(x->p, value);
}

static bool effect_may_repeat(const struct result_judge *j, const struct instr *k, uint32_t subject)
{
    const enum left_out why = (enum left_out)j->subjects.left_out[subject];
    if (effect_has_upper_bound(j, k->text))
        return false;
    if (why == LEFT_AFTER_FAILURE) /* even once can be too often, as a refund of an order that stands */
        return true;
    if (j->c->ignored_rules >> INV_EFFECT_ONCE & 1 || effect_has_stable_key(&j->subjects, k))
        return false;
    return why != LEFT_UNSETTLED || j->c->model.leadership == 0; /* single-primary judges a leader's endless loop */
}

static bool may_repeat(const struct result_judge *j, const struct instr *k, uint32_t subject, uint32_t value)
{
    const struct subjects *x = &j->subjects;
    if (belongs_to_grant(x, subject))
        return !(x->traits[subject] & TRAIT_STATED);
    if (x->left_out[subject] == LEFT_IN)
        return false;
    if (subject >= x->effects)
        return effect_may_repeat(j, k, subject);
    return !(x->traits[subject] & TRAIT_STATED) &&
           (x->left_out[subject] == LEFT_AFTER_FAILURE || adds_up(x, k, subject, value));
}

static enum uncompared_kind kind_of(const struct subjects *x, uint32_t subject)
{
    if (subject_expires(x, subject))
        return UNCOMPARED_EXPIRES;
    return belongs_to_grant(x, subject) ? UNCOMPARED_IN_GRANT : UNCOMPARED_STEP;
}

bool result_uncompared(const struct result_judge *j, uint32_t pc, struct uncompared *out)
{
    const struct subjects *x = &j->subjects;
    const struct instr *k = &x->p->code[pc];
    uint32_t cursor = 0, value, subject;
    *out = (struct uncompared){.subject = NONE32};
    if (j->c->ignored_rules >> INV_RIGHT_RESULT & 1)
        return false;
    while (x->of_user[pc] && (subject = step_target(x, k, &cursor, &value)) != NONE32)
        if (value != NONE32 && expr_adds(x->p, value) && may_be_data(j, subject)) {
            *out = (struct uncompared){.subject = subject, .may_repeat = true, .kind = UNCOMPARED_STEP};
            return true;
        }
    for (cursor = 0; x->of_user[pc] && (subject = step_target(x, k, &cursor, &value)) != NONE32;) {
        if (!step_can_write(x->p, pc, subject))
            continue;
        if (is_compared(j, k, subject))
            return false;
        if (out->subject == NONE32 && !needs_no_judge(j, k, subject))
            *out = (struct uncompared){.subject = subject,
                                       .may_be_missing = true,
                                       .one_may_be_missing = true,
                                       .may_repeat = may_repeat(j, k, subject, value),
                                       .kind = kind_of(x, subject)};
    }
    return out->subject != NONE32;
}

bool result_step_writes(const struct result_judge *j, uint32_t pc, uint32_t subject)
{
    const struct subjects *x = &j->subjects;
    uint32_t cursor = 0, value, target;
    if (!x->of_user[pc] || x->ignored[subject] || x->left_out[subject] == LEFT_AFTER_FAILURE ||
        belongs_to_grant(x, subject))
        return false;
    while ((target = step_target(x, &x->p->code[pc], &cursor, &value)) != NONE32)
        if (target == subject)
            return step_can_write(x->p, pc, subject);
    return false;
}

bool result_job_end(const struct result_judge *j, uint32_t pc, struct job_end *out)
{
    const struct subjects *x = &j->subjects;
    const struct instr *k = &x->p->code[pc];
    if (!statement_ends_job_as(x->p, k, &out->state))
        return false;
    const struct table_plan *t = &x->p->tables[k->table];
    out->subject = x->columns + t->first_column + t->state;
    const bool is_judged = x->traits[out->subject] & TRAIT_STATED && requirements_mention(j, t->done);
    return !is_judged && !x->ignored[out->subject] && !(j->c->ignored_rules >> INV_RIGHT_RESULT & 1);
}

static bool some_column_expires(const struct subjects *x, uint32_t table)
{
    const struct table_plan *t = &x->p->tables[table];
    for (uint32_t i = 0; i < t->columns; i++)
        if (subject_expires(x, x->columns + t->first_column + i))
            return true;
    return false;
}

enum unseen_because why_unseen(const struct result_judge *j, uint32_t subject)
{
    const struct subjects *x = &j->subjects;
    if (x->ignored[subject])
        return UNSEEN_NONE;
    if (subject_notes_grant(x, subject) || (x->left_out[subject] == LEFT_LEASE && subject < x->tables))
        return UNSEEN_NOTE;
    if (subject_expires(x, subject) && (subject < x->tables || !some_column_expires(x, subject - x->tables)))
        return UNSEEN_EXPIRES;
    if (x->left_out[subject] == LEFT_VARIES && !is_state_of_protocol(j, subject))
        return UNSEEN_VARIES;
    return subject_has_several_job_ends(x, subject) ? UNSEEN_JOB_END : UNSEEN_NONE;
}
