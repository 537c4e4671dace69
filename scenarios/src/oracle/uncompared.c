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
 * it. A *requirement* is a condition that the file states. *Peers* are nodes that need each other to make progress, and
 * so have no serial runs to compare with. result_part.h defines the other words.
 *
 * The dangerous error is to report too little: the design can then be SAFE although nothing checks the step. A needless
 * report at worst leads to a question (fuzz/check/answer/unjudged.c).
 *
 * What must stay true:
 *  1. A write is reported unless is_compared() or needs_no_judge() has a reason. A new exception belongs there.
 *  2. This is static analysis: it plays no run, and changes nothing in the oracle.
 */
#include "model/program/access.h"
#include "model/tables/row_data.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/subjects_part.h"

/* --- what a subject holds ------------------------------------------------------------------------------------ */

static bool has_requirement(const struct subjects *subjects, uint32_t subject)
{
    return subjects->traits[subject] & TRAIT_STATED;
}

/* Whether the subject would be compared, but is in rows that the server deletes at some time. No result has those. */
bool subject_expires(const struct subjects *subjects, uint32_t subject)
{
    const uint32_t table = table_of_subject(subjects, subject);
    if (table == NONE32 || subjects->p->tables[table].expiry == 0)
        return false;
    const bool is_open_jobs = is_table_subject(subjects, subject) && subjects->p->tables[table].kind == TABLE_QUEUE;
    return subjects->left_out[subject] == LEFT_IN && !is_open_jobs;
}

/* Whether the column accumulates, as in `set paid max(paid, now) + 1h`. Then each write matters, whoever reads it. */
static bool adds_to_itself(const struct subjects *subjects, uint32_t subject)
{
    const struct model_plan *plan = subjects->p;
    const uint32_t table = table_of_subject(subjects, subject), column = column_of_subject(subjects, subject);
    for (const struct instr *step = plan->code; step < plan->code + plan->n_code; step++) {
        if (step->table != table || step_is_from_protocol(step))
            continue;
        const uint32_t value = statement_sets(plan, step, column);
        if (expr_reads_column(plan, value, column) && expr_adds(plan, value))
            return true;
    }
    return false;
}

/* The bits of enum sort, for a subject that is a column. SORT_READ: its value is used somewhere. SORT_READING: it may
 * hold the reading of a clock. */
static uint8_t sort_of_column(const struct result_judge *j, uint32_t subject)
{
    return j->flow->columns[subject - j->subjects.columns];
}

/* Whether the column is internal state that the programs read back: a time, a token, an expiring value, or a peer's own
 * data. Such a column matters only by what the programs do with it. */
static bool is_state_of_protocol(const struct result_judge *j, uint32_t subject)
{
    const struct subjects *subjects = &j->subjects;
    if (!is_column_subject(subjects, subject))
        return false;
    const bool is_read_back = sort_of_column(j, subject) & SORT_READ;
    if (!is_read_back || has_requirement(subjects, subject))
        return false;
    const bool is_of_peers = subjects->component[subject] & j->of_peers;
    if (is_of_peers && table_is_at_node(subjects->p, table_of_subject(subjects, subject)))
        return true;
    const bool is_temporary = subjects->left_out[subject] == LEFT_VARIES || subject_expires(subjects, subject);
    return is_temporary && !adds_to_itself(subjects, subject);
}

/* Whether the subject is a table with `as lock` or `as queue`. */
static bool is_lock_or_queue_table(const struct subjects *subjects, uint32_t subject)
{
    return is_table_subject(subjects, subject) &&
           subjects->p->tables[table_of_subject(subjects, subject)].kind != TABLE_PLAIN;
}

/* Whether the subject is the bookkeeping of a lock, lease or queue. Also true if no step writes it. */
static bool belongs_to_grant(const struct subjects *subjects, uint32_t subject)
{
    return subjects->left_out[subject] == LEFT_UNWRITTEN || subjects->left_out[subject] == LEFT_LEASE ||
           is_lock_or_queue_table(subjects, subject);
}

/* Whether the programs use the rows of this table as markers: one reads them, or several insert them. Otherwise the
 * rows are there for somebody outside the file, and a missed `delete` matters. */
static bool rows_are_markers(const struct model_plan *plan, uint32_t table)
{
    uint32_t inserts = 0;
    for (uint32_t client = 0; client < plan->n_clients; client++) {
        const struct ids code = program_code(plan, client);
        for (uint32_t pc = code.first; pc < code.first + code.n; pc++) {
            const struct instr *step = &plan->code[pc];
            if (!step_is(step, ON_ROW) || step->table != table)
                continue;
            if (step->op == OP_GET)
                return true;
            inserts += step->op == OP_INSERT;
        }
    }
    return inserts > 1 || plan->tables[table].kind != TABLE_PLAIN;
}

/* Whether the column is a part of a lease other than its deadline: its owner, or a counter. */
static bool is_lease_owner_or_counter(const struct result_judge *j, uint32_t subject)
{
    return j->subjects.left_out[subject] == LEFT_LEASE && !(sort_of_column(j, subject) & SORT_READING);
}

static bool lease_has_owner(const struct result_judge *j, uint32_t table)
{
    for (uint32_t column = 0; column < j->c->model.tables[table].columns; column++) {
        const uint32_t subject = subject_of_column(&j->subjects, table, column);
        if (is_lease_owner_or_counter(j, subject) && !adds_to_itself(&j->subjects, subject))
            return true;
    }
    return false;
}

/* Whether some statement has the column in its `where`, or reads anything of its table into a variable. */
static bool column_may_be_used(const struct model_plan *plan, uint32_t table, uint32_t column)
{
    for (const struct instr *step = plan->code; step < plan->code + plan->n_code; step++) {
        if (!step_is(step, ON_ROW) || step->table != table)
            continue;
        if (step->var != NONE16 || expr_reads_column(plan, plan->statements[step->statement].where, column))
            return true;
    }
    return false;
}

/* A counter that grows beside a deadline is left out as a part of a lease (taint.c). But if that lease has no owner,
 * and no step uses the counter, it may be data, such as the number of orders that were billed. */
static bool lease_counter_may_be_data(const struct result_judge *j, uint32_t subject)
{
    const struct subjects *subjects = &j->subjects;
    if (!is_column_subject(subjects, subject) || !is_lease_owner_or_counter(j, subject))
        return false;
    if (subjects->ignored[subject] || has_requirement(subjects, subject))
        return false;
    const uint32_t table = table_of_subject(subjects, subject);
    if (subjects->p->tables[table].kind != TABLE_PLAIN || lease_has_owner(j, table))
        return false;
    return !column_may_be_used(subjects->p, table, column_of_subject(subjects, subject));
}

/* --- whether a write is judged ------------------------------------------------------------------------------- */

/* A job that is added twice, or never, shows only in what its workers change. */
static bool adds_job_that_leaves_no_trace(const struct subjects *subjects, const struct instr *step)
{
    const bool adds_job = step->op == OP_INSERT && subjects->p->tables[step->table].kind == TABLE_QUEUE;
    if (!adds_job || !(subjects->traits[subjects->tables + step->table] & TRAIT_KEYS_VARY))
        return false;
    for (uint32_t subject = 0; subject < subjects->n; subject++)
        if (!belongs_to_grant(subjects, subject))
            return false;
    return true;
}

static bool is_step_of_grant(const struct subjects *subjects, const struct instr *step)
{
    if (step_is_from_protocol(step))
        return true;
    return statement_serves_grant(subjects->p, step) && !adds_job_that_leaves_no_trace(subjects, step);
}

static bool is_compared(const struct result_judge *j, const struct instr *step, uint32_t subject)
{
    const struct subjects *subjects = &j->subjects;
    const bool is_of_peers = subjects->component[subject] & j->of_peers;
    if (subjects->left_out[subject] != LEFT_IN || is_of_peers || subject_expires(subjects, subject))
        return false;
    return !is_lock_or_queue_table(subjects, subject) || is_step_of_grant(subjects, step);
}

/* Whether a write that is not compared is still not worth a report. */
static bool needs_no_judge(const struct result_judge *j, const struct instr *step, uint32_t subject)
{
    const struct subjects *subjects = &j->subjects;
    if (subjects->ignored[subject] || is_queue_subject(subjects, subject))
        return true;
    const bool expires = subject_expires(subjects, subject);
    if (expires && subjects->read_midway[subject]) /* a requirement reads it during the run, while it is there */
        return true;
    if (expires && is_table_subject(subjects, subject)) {
        const bool is_delete_of_user = step->op == OP_ERASE && !step_is_from_protocol(step);
        return !is_delete_of_user || rows_are_markers(subjects->p, step->table);
    }
    if (!belongs_to_grant(subjects, subject))
        return is_state_of_protocol(j, subject);
    /* A report names an update by a column, and an insert or delete by its table. */
    const bool names_step = step->op == OP_UPDATE ? is_column_subject(subjects, subject)
                                                  : is_table_subject(subjects, subject);
    return !names_step || is_step_of_grant(subjects, step);
}

/* --- whether it could happen too often, without anybody noticing --------------------------------------------- */

/* A write is not idempotent if it is an increment, or an insert with a new key. */
static bool is_idempotent(const struct subjects *subjects, const struct instr *step, struct written written)
{
    const uint32_t subject = written.subject;
    if (is_table_subject(subjects, subject))
        return step->op != OP_INSERT || !(subjects->traits[subject] & TRAIT_KEYS_VARY);
    if (subjects->left_out[subject] == LEFT_VARIES) /* a sum such as `now + 1h` is no increment */
        return !is_column_subject(subjects, subject) || !adds_to_itself(subjects, subject);
    return !expr_adds(subjects->p, written.expr);
}

static bool effect_may_repeat(const struct result_judge *j, const struct instr *step, enum left_out why)
{
    if (effect_has_upper_bound(j, step->text))
        return false;
    if (why == LEFT_AFTER_FAILURE) /* even once can be too often, as a refund of an order that stands */
        return true;
    const bool accepts_repeats = j->c->ignored_rules >> INV_EFFECT_ONCE & 1;
    if (accepts_repeats || effect_has_stable_key(&j->subjects, step))
        return false;
    const bool is_in_loop_of_leader = why == LEFT_UNSETTLED && j->c->model.leadership != 0;
    return !is_in_loop_of_leader; /* the rule single-primary judges that */
}

static bool may_repeat(const struct result_judge *j, const struct instr *step, struct written written)
{
    const struct subjects *subjects = &j->subjects;
    const enum left_out why = (enum left_out)subjects->left_out[written.subject];
    if (belongs_to_grant(subjects, written.subject))
        return !has_requirement(subjects, written.subject);
    if (why == LEFT_IN)
        return false;
    if (is_effect_subject(subjects, written.subject))
        return effect_may_repeat(j, step, why);
    if (has_requirement(subjects, written.subject))
        return false;
    return why == LEFT_AFTER_FAILURE || !is_idempotent(subjects, step, written);
}

/* --- the questions of reports -------------------------------------------------------------------------------- */

static bool ignores_results(const struct result_judge *j) { return j->c->ignored_rules >> INV_RIGHT_RESULT & 1; }

static enum uncompared_kind kind_of(const struct subjects *subjects, uint32_t subject)
{
    if (subject_expires(subjects, subject))
        return UNCOMPARED_EXPIRES;
    return belongs_to_grant(subjects, subject) ? UNCOMPARED_IN_GRANT : UNCOMPARED_STEP;
}

/* True: the step at pc is reported, and *out says for which subject, and what could go wrong unnoticed. */
bool result_uncompared(const struct result_judge *j, uint32_t pc, struct uncompared *out)
{
    const struct subjects *subjects = &j->subjects;
    const struct instr *step = &subjects->p->code[pc];
    *out = (struct uncompared){.subject = NONE32};
    if (ignores_results(j) || !subjects->of_user[pc])
        return false;

    for (struct written written = {0}; next_written(subjects, step, &written);)
        if (expr_adds(subjects->p, written.expr) && lease_counter_may_be_data(j, written.subject)) {
            *out = (struct uncompared){.subject = written.subject, .may_repeat = true, .kind = UNCOMPARED_STEP};
            return true;
        }

    /* One compared subject is enough to judge the step. Without any, the first that needs a judge is reported. */
    for (struct written written = {0}; next_written(subjects, step, &written);) {
        if (!step_can_write(subjects->p, pc, written.subject)) /* `[me]`, for example, cannot name every key */
            continue;
        if (is_compared(j, step, written.subject))
            return false;
        if (out->subject == NONE32 && !needs_no_judge(j, step, written.subject))
            *out = (struct uncompared){.subject = written.subject,
                                       .may_be_missing = true,
                                       .one_may_be_missing = true,
                                       .may_repeat = may_repeat(j, step, written),
                                       .kind = kind_of(subjects, written.subject)};
    }
    return out->subject != NONE32;
}

bool result_step_writes(const struct result_judge *j, uint32_t pc, uint32_t subject)
{
    const struct subjects *subjects = &j->subjects;
    if (!subjects->of_user[pc] || subjects->ignored[subject])
        return false;
    if (subjects->left_out[subject] == LEFT_AFTER_FAILURE || belongs_to_grant(subjects, subject))
        return false;
    for (struct written written = {0}; next_written(subjects, &subjects->p->code[pc], &written);)
        if (written.subject == subject)
            return step_can_write(subjects->p, pc, subject);
    return false;
}

/* Whether the step finishes a job with a state, such as "failed", that the file neither judges nor ignores. */
bool result_job_end(const struct result_judge *j, uint32_t pc, struct job_end *out)
{
    const struct subjects *subjects = &j->subjects;
    const struct instr *step = &subjects->p->code[pc];
    const bool ends_job = statement_ends_job_as(subjects->p, step, &out->state);
    if (!ends_job)
        return false;
    const struct table_plan *table = &subjects->p->tables[step->table];
    out->subject = subject_of_column(subjects, step->table, table->state);
    const bool is_judged = has_requirement(subjects, out->subject) && requirements_mention(j, table->done);
    return !is_judged && !subjects->ignored[out->subject] && !ignores_results(j);
}

/* What expires is reported by its columns, and by its table only if no column is reported. */
static bool is_reported_as_expiring(const struct subjects *subjects, uint32_t subject)
{
    if (!subject_expires(subjects, subject))
        return false;
    if (is_column_subject(subjects, subject))
        return true;
    const uint32_t table = table_of_subject(subjects, subject);
    for (uint32_t column = 0; column < subjects->p->tables[table].columns; column++)
        if (subject_expires(subjects, subject_of_column(subjects, table, column)))
            return false;
    return true;
}

/* Why no comparison sees a subject that a user may take for judged. UNSEEN_NONE: there is nothing to tell. */
enum unseen_because why_unseen(const struct result_judge *j, uint32_t subject)
{
    const struct subjects *subjects = &j->subjects;
    const bool is_lease_column = subjects->left_out[subject] == LEFT_LEASE && is_column_subject(subjects, subject);
    if (subjects->ignored[subject])
        return UNSEEN_NONE;
    if (is_lease_column || subject_notes_grant(subjects, subject))
        return UNSEEN_NOTE;
    if (is_reported_as_expiring(subjects, subject))
        return UNSEEN_EXPIRES;
    if (subjects->left_out[subject] == LEFT_VARIES && !is_state_of_protocol(j, subject))
        return UNSEEN_VARIES;
    if (subject_has_several_job_ends(subjects, subject))
        return UNSEEN_JOB_END;
    return UNSEEN_NONE;
}
