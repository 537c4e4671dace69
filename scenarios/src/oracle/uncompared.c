/* SPDX-License-Identifier: MIT
 *
 * uncompared.c - the writes and side effects that the comparison of results does not judge in full.
 *
 * A step can go wrong in two ways: it never happens, or it happens too often. The comparison sees both if a place
 * that the step changes is part of the result. The rules for locks and jobs judge the steps of a lock or queue. For any
 * other step, only a rule or a requirement of the file can.
 *
 * Example: `set paid max(paid, now) + 1h` computes with a time, so `paid` is left out, and no result shows that the
 * hour was added twice. result_uncompared() reports such a step. A *grant* here is the holding of a lock or job, with
 * the columns that record it. A *requirement* is a condition that the file states. *Peers* are nodes that need each
 * other to make progress, and so have no serial runs to compare with. result_part.h defines the other words.
 *
 * The dangerous error is to report too little: the design can then be SAFE although nothing checks the step. A needless
 * report at worst leads to a question (fuzz/check/answer/unjudged.c).
 *
 * What must stay true:
 *  1. A write is reported unless is_compared() or needs_no_judge() has a reason. Only what the file declares as
 *     the state of a lock or job needs no judge. A guess is no reason.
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

static bool is_counter(const struct subjects *subjects, uint32_t column_subject)
{
    const struct source source = subjects->source[column_subject];
    const bool is_read_back = subjects->flow->columns[column_subject - subjects->columns] & SORT_READ;
    return source.kind == SOURCE_NUMBER && source.detail == NUMBER_COMPUTED && is_read_back;
}

/* A counter in a row that expires begins again at a moment that only the timing decides. */
bool subject_expires(const struct subjects *subjects, uint32_t subject)
{
    const uint32_t table = table_of_subject(subjects, subject);
    if (table == NONE32 || subjects->p->tables[table].expiry == 0 || subjects->left_out[subject] != LEFT_IN)
        return false;
    if (subjects->keeps_expired >> table & 1)
        return is_column_subject(subjects, subject) && is_counter(subjects, subject);
    return !is_table_subject(subjects, subject) || subjects->p->tables[table].kind != TABLE_QUEUE;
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

static bool is_in_plain_table(const struct subjects *subjects, uint32_t subject)
{
    const uint32_t table = table_of_subject(subjects, subject);
    return table != NONE32 && subjects->p->tables[table].kind == TABLE_PLAIN;
}

/* It only looks like a part of a lease: the file has not declared its table as a lock or queue. */
static bool is_guessed_lease(const struct subjects *subjects, uint32_t subject)
{
    return subjects->left_out[subject] == LEFT_LEASE && is_in_plain_table(subjects, subject);
}

/* It may as well be data, such as the number of orders that were billed. So it has a question of its own. */
static bool is_guessed_counter(const struct subjects *subjects, uint32_t subject)
{
    return is_guessed_lease(subjects, subject) && subjects->source[subject].kind == SOURCE_TOKEN;
}

static bool holds_times(const struct subjects *subjects, uint32_t subject)
{
    return subjects->source[subject].kind == SOURCE_STAMP || subjects->source[subject].kind == SOURCE_MIXED;
}

/* An `ignore` line for the deadline of a lease also covers its owner. */
static bool lease_is_confirmed(const struct subjects *subjects, uint32_t part)
{
    if (!is_guessed_lease(subjects, part) || is_guessed_counter(subjects, part))
        return false;
    const uint32_t table = table_of_subject(subjects, part);
    for (uint32_t column = 0; column < subjects->p->tables[table].columns; column++) {
        const uint32_t subject = subject_of_column(subjects, table, column);
        if (subjects->ignored[subject] && holds_times(subjects, subject))
            return true;
    }
    return false;
}

/* A note steers its grant if a `where` of that table tests it, as with a limit on attempts. What an insert gives a job
 * is its input, and the result shows what the workers have made of it. */
static bool note_serves_grant(const struct subjects *subjects, uint32_t subject)
{
    const struct model_plan *plan = subjects->p;
    const uint32_t table = table_of_subject(subjects, subject), column = column_of_subject(subjects, subject);
    bool is_updated = false;
    for (const struct instr *step = plan->code; step < plan->code + plan->n_code; step++) {
        if (!step_is(step, ON_ROW) || step->table != table || step_is_script(plan, step))
            continue;
        const struct statement_plan *statement = &plan->statements[step->statement];
        if (expr_reads_column(plan, statement->where, column) || statement->by == column)
            return true;
        is_updated |= step->op == OP_UPDATE && statement_sets(plan, step, column) != NONE32;
    }
    return !is_updated && subjects->flow->columns[subject - subjects->columns] & SORT_READ;
}

/* Whether the rows of this table are counted without their keys, and those keys may link them to another table. */
static bool has_unknown_keys(const struct subjects *subjects, uint32_t subject)
{
    const struct source keys = subjects->source[subject];
    return source_varies(keys) && keys.kind != SOURCE_GENERATED && subjects->left_out[subject] == LEFT_IN &&
           is_in_plain_table(subjects, subject);
}

static bool keys_may_link_tables(const struct subjects *subjects, uint32_t subject)
{
    if (!is_table_subject(subjects, subject) || !has_unknown_keys(subjects, subject))
        return false;
    for (uint32_t earlier = subjects->tables; earlier < subject; earlier++)
        if (has_unknown_keys(subjects, earlier))
            return true;
    return false;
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
    if (subjects->left_out[subject] != LEFT_IN || is_of_peers || subject_expires(subjects, subject) ||
        keys_may_link_tables(subjects, subject))
        return false;
    return !is_lock_or_queue_table(subjects, subject) || is_step_of_grant(subjects, step);
}

/* A table at a node that has `lead` or `decide` is like a saved variable: the rules judge what comes of it. */
static bool is_state_of_protocol(const struct result_judge *j, uint32_t subject)
{
    const struct subjects *subjects = &j->subjects;
    const uint32_t table = table_of_subject(subjects, subject);
    const uint64_t protocols = j->of_peers & components_that_lead_or_decide(subjects->p);
    if (!is_column_subject(subjects, subject) || !(subjects->component[subject] & protocols))
        return false;
    return table_is_at_node(subjects->p, table) && j->flow->columns[subject - subjects->columns] & SORT_READ;
}

/* Whether a write that is not compared is still not worth a report. */
static bool needs_no_judge(const struct result_judge *j, const struct instr *step, uint32_t subject)
{
    const struct subjects *subjects = &j->subjects;
    if (subjects->ignored[subject] || is_queue_subject(subjects, subject))
        return true;
    if (subjects->left_out[subject] == LEFT_FENCE)
        return true;
    if (is_guessed_lease(subjects, subject))
        return is_table_subject(subjects, subject) || lease_is_confirmed(subjects, subject);
    if (is_saved_subject(subjects, subject))
        return subjects->left_out[subject] == LEFT_UNWRITTEN;
    if (!belongs_to_grant(subjects, subject))
        return is_state_of_protocol(j, subject);
    if (step->op != OP_ERASE && subject_notes_grant(subjects, subject) && !note_serves_grant(subjects, subject))
        return false;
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
    if (subjects->left_out[subject] == LEFT_VARIES) /* it may be computed from its own old value */
        return false;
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
    if (is_guessed_lease(subjects, written.subject) && !is_guessed_counter(subjects, written.subject))
        return false;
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
    if (keys_may_link_tables(subjects, subject))
        return UNCOMPARED_KEYS;
    if (is_guessed_lease(subjects, subject))
        return is_guessed_counter(subjects, subject) ? UNCOMPARED_STEP : UNCOMPARED_LEASE;
    if (subject_notes_grant(subjects, subject))
        return UNCOMPARED_NOTE;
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

    bool is_partly_compared = false;
    for (struct written written = {0}; next_written(subjects, step, &written);) {
        if (!step_can_write(subjects->p, pc, written.subject)) /* `[me]`, for example, cannot name every key */
            continue;
        const bool is_judged = is_compared(j, step, written.subject);
        if (is_judged && step->op == OP_ERASE) /* the columns go with the row */
            return false;
        is_partly_compared |= is_judged;
        if (is_judged || needs_no_judge(j, step, written.subject))
            continue;
        /* A question about a lease names its deadline. */
        const bool is_deadline = is_guessed_lease(subjects, written.subject) && holds_times(subjects, written.subject);
        if (out->subject == NONE32 || (is_deadline && is_guessed_lease(subjects, out->subject)))
            *out = (struct uncompared){.subject = written.subject,
                                       .may_be_missing = true,
                                       .one_may_be_missing = true,
                                       .may_repeat = may_repeat(j, step, written),
                                       .kind = kind_of(subjects, written.subject)};
    }
    /* A requirement that misses the step may only miss its other columns. */
    out->needs_own_requirement = is_partly_compared && out->subject != NONE32 &&
                                 !has_requirement(subjects, out->subject);
    return out->subject != NONE32;
}

bool result_step_writes(const struct result_judge *j, uint32_t pc, uint32_t subject)
{
    const struct subjects *subjects = &j->subjects;
    if (!subjects->of_user[pc] || subjects->ignored[subject])
        return false;
    if (subjects->of_handlers[subject] || belongs_to_grant(subjects, subject))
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
    if ((is_lease_column && !lease_is_confirmed(subjects, subject)) || subject_notes_grant(subjects, subject))
        return UNSEEN_NOTE;
    if (is_reported_as_expiring(subjects, subject))
        return UNSEEN_EXPIRES;
    if (subjects->left_out[subject] == LEFT_VARIES)
        return UNSEEN_VARIES;
    if (subject_has_several_job_ends(subjects, subject))
        return UNSEEN_JOB_END;
    return UNSEEN_NONE;
}
