/* SPDX-License-Identifier: MIT
 *
 * slice_state.c - the dependences of an event on what a server had in its memory.
 *
 * The trace has no cause for such a dependence, but it has the event that left the state behind: a grant rests on the
 * end of the grant before, an election on its votes, a read on the write that it saw.
 *
 * So each function here searches the trace for such events. slice.h has the overview. A *transfer* is an event that
 * changes who holds a lock or job (ledger_is_transfer()), and a *look* is what one request read at a server.
 */
#include <string.h>

#include "model/judge/ledger_trace.h"
#include "model/program/access.h"
#include "model/tables/statement.h"
#include "scenarios/src/analysis/quorum.h"
#include "scenarios/src/analysis/slice_part.h"

#define THINGS_MAX 12 /* cells and rows, in the statements that one request depends on */

static struct value field(const struct slice *k, const struct record *r, const char *name)
{
    return record_field(k->s->p->sim, r, name);
}

static void add_state(struct slice *k, uint32_t record, uint32_t distance)
{
    (void)slice_add_record(k, record, LINK_STATE, distance + SLICE_HOP);
}

/* --- grants ---------------------------------------------------------------------------------------------- */

/* Returns the key, row or job that a record is about; TAG_NONE if it names none. */
static struct value subject(const struct slice *k, const struct record *r)
{
    if (r->verb != V_ADDS)
        return r->verb == V_ANSWERS ? field(k, r, "key") : field(k, r, "of");
    return (struct value){r->object, TAG_NAME};
}

static bool same_subject(struct value a, struct value b) { return a.tag == TAG_NONE ? b.tag == TAG_NONE : a.v == b.v; }

/* Adds the previous transfer, and any loss of the service's memory since. The end of a lease also depends on its
 * last renewal. A release by the holder itself is not followed further, unless the slice starts there. */
static void follow_ledger(struct slice *k, struct slice_member m)
{
    const struct record *r = step_record(k->s, m.record);
    struct value of = subject(k, r), by = field(k, r, "by");
    if (r->verb == V_FREES && by.v == r->object && m.distance > 0)
        return;
    struct ledger_past past = ledger_before(k->s->record, m.record);
    /* A row is taken over without an `expires`. */
    bool wants_renewal = r->verb == V_EXPIRES || (of.tag != TAG_NONE && (r->verb == V_GRANTS || r->verb == V_RETURNS));
    for (uint32_t i = m.record - 1; i > past.transfer; i--) {
        const struct record *q = step_record(k->s, i);
        if (q->actor == r->actor && (q->verb == V_CRASHES || q->verb == V_RESTARTS || q->verb == V_FORGETS ||
                                     (q->verb == V_REVERTS && (of.tag != TAG_NAME || q->object == of.v))))
            add_state(k, i, m.distance);
        if (wants_renewal && i == past.renewal) {
            add_state(k, i, m.distance);
            slice_follow_silence(k, i, m.record, m.distance + SLICE_HOP);
        }
    }
    if (past.transfer != 0)
        add_state(k, past.transfer, m.distance + (step_record(k->s, past.transfer)->verb == V_ADDS ? SLICE_HOP : 0));
}

/* Adds the expiry of this grant directly, because many other holders may come between it and the holder's late act. */
static void add_expiry(struct slice *k, struct slice_member m)
{
    const struct record *grant = step_record(k->s, m.record);
    for (uint32_t i = m.record + 1; i <= k->end; i++) {
        const struct record *r = step_record(k->s, i);
        if (ledger_is_transfer(r->verb) && r->actor == grant->actor && r->object == grant->object &&
            same_subject(subject(k, r), subject(k, grant))) {
            add_state(k, r->verb == V_EXPIRES ? i : 0, m.distance);
            return;
        }
    }
}

/* Adds the holder's last `acquire` or `release` of this lock, if that has only changed its count. */
static void add_reentry(struct slice *k, struct slice_member m)
{
    const struct steps *s = k->s;
    const struct record *grant = step_record(s, m.record);
    uint32_t last = 0;
    for (uint32_t i = 1; i <= s->list.n && step_at(s, i)->first <= k->end; i++) {
        const struct executed *step = step_at(s, i);
        if (step->first < m.record || step->held_before == 0 || step_node(s, i) != grant->object ||
            s->p->locks[step->k->lock].name != grant->actor)
            continue;
        if (step->held == 0 && step->end <= k->end)
            return;
        last = step_is_reentrant(step) && step->end <= k->end ? i : last;
    }
    (void)slice_add_step(k, last, 0, m.distance + 1U);
}

/* "leader.3" is a voter of "leader". */
static bool is_voter_of(const struct slice *k, name_id voter, name_id lock)
{
    const char *a = k->s->p->sim->names->text[voter], *b = k->s->p->sim->names->text[lock];
    size_t n = strlen(b);
    return strncmp(a, b, n) == 0 && a[n] == '.';
}

static void follow_votes(struct slice *k, struct slice_member m)
{
    const struct record *r = step_record(k->s, m.record);
    for (uint32_t i = 1; i < m.record; i++) {
        const struct record *q = step_record(k->s, i);
        if (q->verb == V_VOTES && q->object == r->object &&
            value_equal(k->s->p->sim->names, field(k, q, "epoch"), field(k, r, "token")) &&
            is_voter_of(k, q->actor, r->actor))
            add_state(k, i, m.distance);
    }
}

/* Adds the faults that moved the clock of a process, and so its deadlines, after the first `from` records. */
static void follow_clock(struct slice *k, struct slice_member m, const struct process_plan *process, uint32_t from)
{
    for (uint32_t i = from + 1; i < m.record; i++)
        if (moves_clock(step_record(k->s, i)->verb) &&
            step_record(k->s, i)->actor == k->s->p->sim->machines[process->machine].name)
            add_state(k, i, m.distance);
}

static void follow_timer(struct slice *k, struct slice_member m)
{
    const struct sim_plan *plan = k->s->p->sim;
    const struct record *r = step_record(k->s, m.record);
    for (const struct process_plan *p = plan->processes; p < plan->processes + plan->n_processes; p++)
        if (p->name == r->actor)
            follow_clock(k, m, p, r->cause);
}

/* Adds the faults of the server's clock if the statement's WHERE uses `now`. */
static void follow_now(struct slice *k, struct slice_member m, const struct instr *instr)
{
    const struct model_plan *p = k->s->p;
    uint16_t thread = p->services[p->tables[instr->table].service].thread, on = step_record(k->s, m.record)->on;
    for (uint32_t op = p->statements[instr->statement].where; op != NONE32 && p->exprs[op].code != EX_END; op++)
        if (p->exprs[op].code == EX_NOW) {
            follow_clock(k, m, &p->sim->processes[on != 0 ? on - 1 : p->sim->threads[thread].process], 0);
            return;
        }
}

/* --- data ------------------------------------------------------------------------------------------------ */

/* What one request read at a server. `answer` is NULL for a request without an answer. */
struct look {
    const struct executed *step;
    uint32_t at;  /* how many records came before it */
    uint32_t row; /* NONE32: it looked at all rows */
    const struct record *answer;
};

static uint32_t row_named(const struct model_plan *p, struct value name)
{
    for (uint32_t row = 0; row < p->n_rows && name.tag == TAG_NAME; row++)
        if (p->rows[row].name == name.v)
            return row;
    return NONE32;
}

static bool reads_column(const struct slice *k, const struct look *look, uint32_t column)
{
    const struct model_plan *p = k->s->p;
    const struct statement_plan *statement = &p->statements[look->step->k->statement];
    for (uint32_t i = 0; i < statement->sets.n; i++)
        if (expr_reads_column(p, p->sets[statement->sets.first + i].expr, column))
            return true;
    return statement->script || slice_column_is_used(k->s, look->step, column);
}

static bool changes_expr(const struct model_plan *p, uint32_t expr, const struct record *r)
{
    for (; expr != NONE32 && p->exprs[expr].code != EX_END; expr++)
        if (record_changes(p, &(struct found){.op = expr, .row = NONE16}, r))
            return true;
    return false;
}

/* A script's own statement names one table, but its steps may read any table of the server. */
static bool changes_script_reads(const struct model_plan *p, const struct instr *script, const struct record *r)
{
    for (const struct instr *k = script + 1; k < p->code + script->jump; k++) {
        if (k->statement == NONE32)
            continue;
        const struct statement_plan *statement = &p->statements[k->statement];
        const bool reads_rows = statement->value == NONE32 && step_is(k, READS_DATA);
        if (changes_expr(p, statement->where, r) || changes_expr(p, statement->value, r) ||
            (reads_rows && r->actor == p->tables[k->table].name))
            return true;
    }
    return false;
}

/* Whether r changes something that the request read. *unseen: the request got another value than r wrote. */
static bool changes_look(const struct slice *k, const struct look *look, const struct record *r, bool *unseen)
{
    const struct model_plan *p = k->s->p;
    const struct instr *instr = look->step->k;
    *unseen = false;
    if (instr->statement == NONE32) {
        const struct record *a = look->answer;
        bool writes = (r->verb == V_COMMITS || r->verb == V_REMOVES) &&
                      (a->verb == V_REFUSES ||
                       value_equal(k->s->p->sim->names, field(k, r, "key"), field(k, a, "key")));
        *unseen = writes && a->verb == V_ANSWERS && a->tag[ANSWERS_VERSION] != TAG_NONE &&
                  r->field[COMMITS_VERSION] != a->field[ANSWERS_VERSION];
        return r->actor == a->actor && (writes || r->verb == V_FORGETS || r->verb == V_REVERTS ||
                                        (r->verb == V_RAISES && (a->verb == V_REFUSES || instr->reg == NONE16)));
    }
    if (r->verb != V_SETS && r->verb != V_ADDS && r->verb != V_ERASES && r->verb != V_FORGETS && r->verb != V_REVERTS &&
        r->verb != V_COMMITS)
        return false;
    const struct statement_plan *statement = &p->statements[instr->statement];
    const struct table_plan *table = &p->tables[instr->table];
    for (uint32_t row = table->first_row; row < (uint32_t)table->first_row + table->rows; row++) {
        if (statement->value != NONE32 || (look->row != NONE32 && look->row != row))
            continue;
        if ((r->verb == V_ADDS || r->verb == V_ERASES) && subject(k, r).v == p->rows[row].name)
            return true;
        for (uint32_t column = 0; column < table->columns; column++) {
            struct value seen;
            if (!record_changes_cell(p, cell_at(p, row, column), r) || !reads_column(k, look, column))
                continue;
            *unseen = r->verb == V_SETS && step_is(instr, READS_DATA) &&
                      step_value(k->s, look->step, 1 + column, &seen) &&
                      !value_equal(k->s->p->sim->names, seen, field(k, r, ""));
            return true;
        }
    }
    return changes_expr(p, statement->where, r) || changes_expr(p, statement->value, r) ||
           (statement->script && changes_script_reads(p, instr, r));
}

static bool is_by(const struct slice *k, uint32_t record, const struct executed *step)
{
    uint32_t its = k->s->step_of[record - 1];
    return its != 0 && step_at(k->s, its)->client == step->client;
}

static void add_missed(struct slice *k, const struct look *look, uint32_t record, uint32_t distance)
{
    if (record != 0)
        slice_add_record(k, slice_statement_of(k->s, record), LINK_STATE, distance + 1)->missed_by =
            (uint32_t)(look->step - k->s->list.row) + 1;
}

/* The cell, row or store that a change is about. */
static name_id changed_thing(const struct slice *k, const struct record *r)
{
    if (r->verb == V_ERASES)
        return (name_id)subject(k, r).v;
    return r->verb == V_SETS || r->verb == V_ADDS ? r->object : r->actor;
}

/* Adds a write that the request saw. If the request still waits, the write is marked as its obstacle, unless it made
 * the waiter's own row, as in `where number < mine.number`. */
static void add_source(struct slice *k, const struct look *look, uint32_t record, uint32_t distance)
{
    uint32_t step = k->s->step_of[record - 1];
    bool own = is_by(k, record, look->step) && !step_at(k->s, step)->failed &&
               slice_uses_result(k->s->p, look->step->k, step_at(k->s, step)->k);
    struct slice_member *added = slice_add_record(k, record, LINK_STATE, distance + SLICE_HOP);
    if (look->answer == NULL && look->step->end == NONE32 && !own && slice_step_is_held_up(k->s, look->step, k->end))
        added->stops = look->step->client;
}

/* The last change of each thing that a request read. */
struct sources {
    uint32_t n, statement[SLICE_SOURCES]; /* the latest first */
    uint32_t staged;                      /* instead of earlier ones: a change by the request's own transaction */
    uint32_t hidden;                      /* a later change that a snapshot or a standby has hidden */
};

static struct sources sources_of(const struct slice *k, const struct look *look)
{
    const struct steps *s = k->s;
    struct sources found = {0};
    name_id thing[THINGS_MAX];
    uint32_t n_things = 0;
    for (uint32_t i = look->at; i > 0 && found.n < SLICE_SOURCES && n_things < THINGS_MAX; i--) {
        const struct record *r = step_record(s, i);
        bool unseen, known = false;
        if (s->step_of[i - 1] != 0 && step_at(s, s->step_of[i - 1]) == look->step)
            continue;
        if (r->verb == V_STAGES && look->step->k->flags & STEP_IN_TRANSACTION && is_by(k, i, look->step) &&
            row_named(s->p, subject(k, r)) == look->row) {
            found.staged = i;
            found.hidden = 0;
            break;
        }
        if (!changes_look(k, look, r, &unseen))
            continue;
        for (uint32_t j = 0; j < n_things; j++)
            known |= thing[j] == changed_thing(k, r);
        found.hidden = unseen && !known && !is_by(k, i, look->step) ? i : found.hidden;
        if (known || unseen)
            continue;
        thing[n_things++] = changed_thing(k, r);
        if (found.n == 0 || slice_statement_of(s, i) != found.statement[found.n - 1])
            found.statement[found.n++] = slice_statement_of(s, i);
    }
    return found;
}

static void follow_sources(struct slice *k, const struct look *look, uint32_t distance)
{
    const struct sources found = sources_of(k, look);
    for (uint32_t i = 0; i < found.n; i++)
        add_source(k, look, found.statement[i], distance + i);
    add_state(k, found.staged, distance);
    add_missed(k, look, found.hidden, distance);
}

/* Whether the same server answered the thread again after the change. The thread then goes by that later answer. */
static bool reads_again(const struct slice *k, const struct look *look, uint32_t change, uint32_t until)
{
    for (uint32_t i = change; i <= until && i <= k->end; i++)
        if (step_record(k->s, i)->verb == V_ANSWERS && step_record(k->s, i)->actor == look->answer->actor &&
            is_by(k, i, look->step))
            return true;
    return false;
}

/* The first change by another thread between a read and the act that rested on it. */
static void follow_missed(struct slice *k, const struct look *look, struct slice_member m)
{
    bool unseen;
    for (uint32_t i = look->at + 1; i <= m.until && i <= k->end; i++)
        if (changes_look(k, look, step_record(k->s, i), &unseen) && !is_by(k, i, look->step)) {
            if (!look->step->failed || !reads_again(k, look, i, m.until))
                add_missed(k, look, i, m.distance);
            return;
        }
}

static struct look look_of(const struct slice *k, uint32_t answer, const struct executed *step)
{
    const struct record *r = step_record(k->s, answer);
    const uint32_t row = row_named(k->s->p, subject(k, r));
    return (struct look){step, answer - 1, row != NONE32 || step->k->row == NONE16 ? row : step->k->row, r};
}

static bool is_by_server(const struct steps *s, const struct record *r)
{
    return record_thread(s->p, r) == NONE16 && !record_is_fault(r) && !record_is_note(s->p, r);
}

static bool answers_on_data(const struct record *r, const struct executed *step)
{
    return step != NULL && step_is(step->k, ON_DATA) && r->verb != V_SETS && r->verb != V_BLOCKS && r->verb < V_LOGS;
}

uint32_t slice_writes_seen(const struct slice *k, uint32_t record, uint32_t out[SLICE_SOURCES])
{
    const struct steps *s = k->s;
    const struct record *r = step_record(s, record);
    const struct executed *step = s->step_of[record - 1] == 0 ? NULL : step_at(s, s->step_of[record - 1]);
    if (step == NULL || !is_by_server(s, r) || r->verb == V_LOCKS)
        return 0;
    if (r->verb == V_GRANTS && step->k->op == OP_CLAIM && step->k->statement == NONE32) {
        out[0] = ledger_before(s->record, record).transfer;
        return out[0] != 0 && (step_record(s, out[0])->verb != V_ADDS || s->step_of[out[0] - 1] != 0);
    }
    const struct statement_plan *statement = step->k->statement == NONE32 ? NULL
                                                                          : &s->p->statements[step->k->statement];
    const bool has_condition = step->k->flags & WRITE_IF_UNCHANGED || step->k->op == OP_INSERT ||
                               (step->k->statement != NONE32 && (statement->where != NONE32 || statement->script));
    if (!answers_on_data(r, step) || !(has_condition || step_is(step->k, READS_DATA) || r->verb == V_REFUSES))
        return 0;
    const struct look look = look_of(k, record, step);
    struct sources found = sources_of(k, &look);
    if (found.staged != 0)
        found.statement[found.n++] = found.staged;
    memcpy(out, found.statement, sizeof found.statement);
    return found.n;
}

static void follow_data(struct slice *k, struct slice_member m, const struct executed *step)
{
    const struct record *r = step_record(k->s, m.record);
    const struct look look = look_of(k, m.record, step);
    bool reads = step_is(step->k, READS_DATA);
    if (step->k->statement != NONE32 || reads || r->verb == V_REFUSES || step->k->flags & WRITE_IF_UNCHANGED)
        follow_sources(k, &look, m.distance);
    if (reads)
        follow_missed(k, &look, m);
    if (step->k->statement != NONE32)
        follow_now(k, m, step->k);
}

/* Adds what a crash or restore lost: data, sessions, and the locks of open transactions. */
static void add_losses(struct slice *k, struct slice_member m)
{
    const struct record *fault = step_record(k->s, m.record);
    for (uint32_t i = m.record + 1, n = 0; i <= k->end && step_record(k->s, i)->at == fault->at && n < SLICE_SOURCES;
         i++) {
        uint16_t verb = step_record(k->s, i)->verb;
        bool loses = verb == V_FORGETS || verb == V_REVERTS || verb == V_UNDOES || verb == V_DISMISSES ||
                     verb == V_REWINDS;
        if (loses && step_record(k->s, i)->cause >= m.record) {
            slice_add_record(k, i, LINK_STATE, m.distance + 1u)->followed = true;
            n++;
        }
    }
}

/* --- replicas -------------------------------------------------------------------------------------------- */

static bool changes_role(uint16_t verb)
{
    return verb == V_LEADS || verb == V_STEPS_DOWN || verb == V_FOLLOWS || verb == V_REWINDS || verb == V_FALLS_BACK;
}

static uint32_t last_role_change(const struct slice *k, name_id replica, uint32_t before)
{
    uint32_t i = before;
    while (i > 0 && !(step_record(k->s, i)->actor == replica && changes_role(step_record(k->s, i)->verb)))
        i--;
    return i;
}

/* A replica serves a request because of its role, and from the log that it had when it got that role. */
static void follow_role(struct slice *k, struct slice_member m)
{
    const struct model_plan *p = k->s->p;
    const struct record *r = step_record(k->s, m.record);
    name_id replica = r->on == 0 ? r->actor : p->sim->processes[r->on - 1].name;
    if (p->n_replicas > 0 && replica_named(p, replica) != NONE16 && !record_is_fault(r))
        add_state(k, last_role_change(k, replica, m.record - 1), m.distance);
}

/* --- all of them ----------------------------------------------------------------------------------------- */

void slice_follow_state(struct slice *k, struct slice_member m)
{
    const struct steps *s = k->s;
    const struct record *r = step_record(s, m.record);
    const struct executed *step = s->step_of[m.record - 1] == 0 ? NULL : step_at(s, s->step_of[m.record - 1]);
    bool on_data = step != NULL && step_is(step->k, ON_DATA);
    if (r->verb == V_CRASHES || r->verb == V_RESTORES)
        add_losses(k, m);
    if (!is_by_server(s, r))
        return;
    if (r->verb == V_GRANTS) {
        follow_votes(k, m);
        add_reentry(k, m);
    }
    if (r->verb == V_GRANTS && m.distance <= SLICE_HOP)
        add_expiry(k, m);
    if ((ledger_is_transfer(r->verb) && r->verb != V_ADDS) || (r->verb == V_REFUSES && !on_data) || r->verb == V_QUEUES)
        follow_ledger(k, m);
    if (r->verb == V_EXPIRES || r->verb == V_DISMISSES)
        follow_timer(k, m);
    for (uint32_t i = m.record - 1; r->verb == V_BLOCKS && i > 0; i--)
        if (step_record(s, i)->verb == V_LOCKS && same_subject(subject(k, r), subject(k, step_record(s, i)))) {
            add_state(k, i, m.distance);
            break;
        }
    if (answers_on_data(r, step))
        follow_data(k, m, step);
    follow_role(k, m);
}

void slice_follow_waiting(struct slice *k, struct slice_member m)
{
    const struct steps *s = k->s;
    const struct executed *step = step_at(s, m.step);
    const struct instr *instr = step->k;
    uint32_t at = step->end < k->end ? step->end : k->end;
    if (instr->statement != NONE32 && (step->end >= k->end || s->p->statements[instr->statement].waits))
        follow_sources(k, &(struct look){step, at, instr->row == NONE16 ? NONE32 : instr->row, NULL}, m.distance);
    for (uint32_t i = step->first + 1; instr->op == OP_PING && i <= at; i++)
        if (s->step_of[i - 1] == m.step && step_record(s, i)->verb == V_PINGS)
            add_state(k, last_role_change(k, step_record(s, i)->object, at), m.distance);
    if (!step_is(instr, ASKS_FOR_GRANT))
        return;
    /* The step got no grant: another thread held it, or the job came too late. */
    const name_id service = step_server_name(s->p, instr);
    for (uint32_t i = instr->op == OP_CLAIM ? k->end : at; i > 0; i--)
        if (step_record(s, i)->actor == service && ledger_is_transfer(step_record(s, i)->verb) && !is_by(k, i, step)) {
            add_state(k, i, m.distance);
            return;
        }
}
