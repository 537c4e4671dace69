/* SPDX-License-Identifier: MIT
 *
 * outcomes.c - classifies how each line ended in one run (outcomes.h).
 *
 * outcomes_of_run() makes one pass over the trace or the executed steps (scenarios/src/analysis/steps.h) for each
 * family of outcomes: answers, attempts to get a lock, renewals, branches, leases, crashes and `my.` variables. For
 * example, a write with both a `commits` record and a timeout is OUTCOME_HAPPENS_UNANSWERED. The passes are
 * independent, and only set bits. The last section chooses the outcome that is blamed for a violation.
 */
#include "fuzz/coverage/outcomes_part.h"

#include "model/judge/ledger_trace.h"
#include "model/plan/internal_events.h"
#include "model/program/summary.h"
#include "model/tables/statement.h"
#include "model/tables/table.h"

bool line_does(const struct model_plan *p, uint32_t line, uint32_t properties)
{
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (k->line == line && !(k->flags & STEP_IN_SECTION) && step_is(k, properties))
            return true;
    return false;
}

/* As step_of, but what a node serves belongs to the client's step that asked for it. */
static uint32_t asking_step(const struct steps *s, const struct record *served)
{
    for (const struct record *r = served; served->verb == V_SERVES && r-- > s->record;) {
        const uint32_t step = s->step_of[r - s->record];
        if (r->verb == V_SENDS && step != 0 && step_is(step_at(s, step)->k, IS_REQUEST) &&
            node_of(s->p, step_at(s, step)) == served->object && r->field[SENDS_KIND] == served->field[SERVES_WHAT] &&
            r->field[SENDS_2] == served->field[SERVES_KEY] &&
            (!record_has(served, SERVES_VALUE) || r->field[SENDS_3] == served->field[SERVES_VALUE]))
            return step;
    }
    /* A server that pauses in the middle of a request finishes it later. The causes lead back through the pause. */
    const bool is_resumed = s->step_of[served - s->record] == 0 && served->cause != 0 &&
                            step_record(s, served->cause)->verb == V_RESUMES;
    for (uint32_t i = served->cause; is_resumed && i != 0; i = step_record(s, i)->cause)
        if (s->step_of[i - 1] != 0 && step_at(s, s->step_of[i - 1])->k->line == served->line)
            return s->step_of[i - 1];
    return s->step_of[served - s->record];
}

static bool takes_effect(uint16_t verb)
{
    return verb == V_COMMITS || verb == V_REMOVES || verb == V_SETS || verb == V_ADDS || verb == V_ERASES ||
           verb == V_APPLIES || verb == V_FINISHES || verb == V_FREES || verb == V_EFFECTS || verb == V_LEADS ||
           verb == V_SERVES;
}

/* --- answers ----------------------------------------------------------------------------------------------------- */

static enum outcome outcome_of_error(const struct model_plan *p, name_id error, bool has_happened)
{
    if (error == p->error_name[ERR_QUORUM_LOST])
        return OUTCOME_NO_MAJORITY;
    if (error == p->error_name[ERR_SIGTERM])
        return has_happened ? OUTCOME_HAPPENS_CANCELLED : OUTCOME_CANCELLED;
    if (error == p->error_name[ERR_EXCEPTION])
        return OUTCOME_THROWS;
    if (is_no_answer(p, error))
        return has_happened ? OUTCOME_HAPPENS_UNANSWERED : OUTCOME_NO_ANSWER;
    return error == p->error_name[ERR_LEASE_LOST] ? OUTCOME_INTERRUPTED : OUTCOME_REFUSED;
}

/* Whether the step is the last of its line. A queue's protocol has several for one line, and handles some failures. */
static bool ends_its_line(const struct model_plan *p, const struct executed *step)
{
    return step->k->step_end == 0 || step->next == NULL || step->next >= &p->code[step->k->step_end] ||
           step->next->step_end != step->k->step_end;
}

static bool has_outcomes(const struct instr *k)
{
    return k->step_end != 0 || k->op == OP_LEAD || step_is(k, IS_REQUEST | IS_CONDITION | HAS_SIDE_EFFECT);
}

static void read_answers(struct reader *x)
{
    const struct steps *s = x->s;
    uint8_t *happened = arena_alloc(&x->arena, s->list.n + 1);
    if (happened == NULL)
        return;
    for (uint32_t i = 0; i < s->n_records; i++)
        if (!is_of_leadership(x->p, &s->record[i])) /* a leader that dies of a timeout gives up its lead in that step */
            happened[asking_step(s, &s->record[i])] |= takes_effect(s->record[i].verb);
    for (uint32_t i = 0; i < s->n_records; i++) {
        const struct executed *step = s->record[i].verb == V_FAILED ? users_step(s, s->step_of[i]) : NULL;
        if (step != NULL && ends_its_line(x->p, step))
            note(x, step, outcome_of_error(x->p, s->record[i].object, happened[s->step_of[i]]));
    }
    for (const struct executed *step = s->list.row; step < LIST_END(&s->list); step++)
        if (is_users(x->p, step) && has_outcomes(step->k) && !step->failed && step->next != NULL &&
            ends_its_line(x->p, step))
            note(x, step, OUTCOME_SUCCEEDS);
}

static void read_branches(struct reader *x)
{
    for (const struct executed *step = x->s->list.row; step < LIST_END(&x->s->list); step++)
        if (is_users(x->p, step) && step_is_if(step->k) && step->k->origin == 0 && step->next != NULL && !step->failed)
            note(x, step, step->next == step->k + 1 ? OUTCOME_TRUE : OUTCOME_FALSE);
}

/* --- attempts to get a lock or a job ----------------------------------------------------------------------------- */

struct attempt {
    const struct executed *step;
    const struct record *first;
    uint32_t requests, answers, refusals;
};

static uint32_t voters_asked(const struct model_plan *p, const struct instr *k)
{
    return k->op == OP_ACQUIRE && p->locks[k->lock].kind == LOCK_QUORUM ? p->locks[k->lock].voters : 0;
}

static void note_failed_attempt(struct reader *x, const struct attempt *a)
{
    const uint32_t voters = voters_asked(x->p, a->step->k);
    if (voters > 0)
        note(x, a->step, 2 * a->refusals > voters ? OUTCOME_WAITS : OUTCOME_NO_MAJORITY);
    else
        note(x, a->step, a->answers < a->requests ? OUTCOME_RETRIES : OUTCOME_WAITS);
}

/* The attempts of an `acquire` or `claim` are one step, but a queue's protocol repeats a statement within its line. */
static bool is_retry(const struct steps *s, const struct attempt *a, const struct executed *step)
{
    while (step != a->step && step->before != 0 && !ends_its_line(s->p, step_at(s, step->before)))
        step = step_at(s, step->before);
    return step == a->step && (step->k->step_end == 0 || step->failed);
}

static void read_attempt(struct reader *x, struct attempt *a, const struct executed *step, const struct record *r)
{
    const bool has_voters = voters_asked(x->p, step->k) > 0;
    const bool asks_next_voter = has_voters && a->step == step && r->field[ASKS_EPOCH] == a->first->field[ASKS_EPOCH];
    const struct instr *inner = step_at(x->s, x->s->step_of[r - x->s->record])->k;
    if (r->verb == op_of(step->k)->verb && !asks_next_voter) {
        if (a->step != NULL && a->step->k == step->k && is_retry(x->s, a, step))
            note_failed_attempt(x, a);
        *a = (struct attempt){.step = step, .first = r};
    }
    const bool is_woken = r->verb == V_ANSWERS && step_watches(x->p, inner) && r->cause != 0 &&
                          users_step(x->s, x->s->step_of[r->cause - 1]) != step;
    note(x, r->verb == V_QUEUES || r->verb == V_BLOCKS || is_woken ? step : NULL, OUTCOME_WAITS);
    const bool only_enters = inner->op == OP_ACQUIRE && x->p->locks[inner->lock].kind == LOCK_CUSTOM;
    a->requests += step_is(inner, IS_REQUEST) && !only_enters && r->verb != V_SENDS &&
                   x->p->sim->verbs[r->verb].flags & VERB_BEFORE && record_thread(x->p, r) == step->client;
    a->answers += r->verb == V_HEARS || r->verb == V_RECEIVED || r->verb == V_CALLS;
    a->refusals += r->verb == V_REFUSES;
}

static void read_attempts(struct reader *x)
{
    const struct model_plan *p = x->p;
    struct attempt *last = arena_alloc(&x->arena, (p->n_clients + 1) * sizeof *last);
    for (uint32_t i = 0; last != NULL && i < x->s->n_records; i++) {
        const struct executed *step = users_step(x->s, x->s->step_of[i]);
        if (step != NULL &&
            (step_is(step->k, ASKS_FOR_GRANT) || (step->k->step_end != 0 && step_claims_job(p, step->k))))
            read_attempt(x, &last[step->client], step, &x->s->record[i]);
    }
    /* A run ends before the next attempt of a candidate that can never win. A round takes a tenth of the lease. */
    for (const struct attempt *a = last; last != NULL && a < last + p->n_clients; a++)
        if (a->step != NULL && a->step->end == NONE32 && voters_asked(p, a->step->k) > 0 &&
            a->first->at + p->locks[a->step->k->lock].ttl / 10 < p->sim->horizon)
            note_failed_attempt(x, a);
}

/* --- leases and side effects ------------------------------------------------------------------------------------- */

static bool is_same_resource(const struct model_plan *p, const struct record *a, const struct record *b)
{
    const struct value one = record_field(p->sim, a, "of"), other = record_field(p->sim, b, "of");
    return a->actor == b->actor && one.tag == other.tag && one.v == other.v;
}

static bool is_shared(const struct model_plan *p, name_id resource)
{
    for (uint32_t i = 0; i < p->n_locks; i++)
        if (p->locks[i].name == resource)
            return p->locks[i].permits > 1 || p->locks[i].shares;
    return false;
}

/* The node that had this lock, job or lead before, and has not let go of it. NONE16: there is none. */
static name_id overtaken_by(const struct steps *s, const struct record *grant)
{
    bool is_over = false;
    int64_t released = INT64_MIN;
    for (const struct record *r = grant; r-- > s->record;) {
        if (record_has(grant, GRANTS_QUORUM) && r->verb == V_RELEASES && r->object == grant->actor &&
            r->field[RELEASES_TOKEN] > released) /* only the voters of such a lock say that they are free */
            released = r->field[RELEASES_TOKEN];
        if (!ledger_is_transfer(r->verb) || !is_same_resource(s->p, r, grant))
            continue;
        if (r->verb == V_FREES || r->verb == V_FINISHES || (r->verb == V_GRANTS && r->field[GRANTS_TOKEN] == released))
            return NONE16;
        if (r->verb == V_GRANTS)
            return r->object != grant->object && (is_over || !is_shared(s->p, r->actor)) ? r->object : NONE16;
        is_over = true;
    }
    return NONE16;
}

static bool ends_lease(const struct record *r)
{
    return r->verb == V_RETURNS || r->verb == V_FORCES || (r->verb == V_LAPSES && !record_has(r, LAPSES_VOTER));
}

static bool is_repeat(const struct steps *s, const struct record *effect)
{
    for (const struct record *r = s->record; r < effect; r++) {
        bool same = r->verb == V_EFFECTS;
        for (uint32_t i = EFFECTS_VALUE; i <= EFFECTS_JOB && same; i++)
            same = r->tag[i] == effect->tag[i] && r->field[i] == effect->field[i];
        if (same)
            return true;
    }
    return false;
}

static void read_leases(struct reader *x)
{
    const struct steps *s = x->s;
    uint8_t *is_over = arena_alloc(&x->arena, x->p->sim->names->n); /* by node name: its last lease has ended */
    for (const struct record *r = s->record; is_over != NULL && r < s->record + s->n_records; r++) {
        const struct executed *step = users_step(s, asking_step(s, r));
        const bool acts = step != NULL && step_is(step->k, CHANGES_DATA | ENDS_GRANT) && !step_is(step->k, GETS_GRANT);
        if (acts && is_over[node_of(x->p, step)] &&
            (takes_effect(r->verb) || r->verb == V_REFUSES || r->verb == V_REPEATS))
            note(x, step, OUTCOME_AFTER_LEASE);
        if (r->verb == V_REPEATS || (r->verb == V_EFFECTS && is_repeat(s, r)))
            note(x, step, r->verb == V_REPEATS ? OUTCOME_REPEAT_IGNORED : OUTCOME_REPEATS);
        const name_id overtaken = r->verb == V_GRANTS ? overtaken_by(s, r) : NONE16;
        if (overtaken != NONE16) {
            note(x, step, OUTCOME_TAKES_OVER);
            is_over[overtaken] = 1;
        }
        if (r->object != NONE16 && (r->verb == V_GRANTS || r->verb == V_EXTENDS || ends_lease(r)))
            is_over[r->object] = ends_lease(r);
        if (r->verb == V_RESTARTS)
            is_over[r->actor] = 0;
    }
}

/* --- crashes ----------------------------------------------------------------------------------------------------- */

/* The last write or side effect of a thread, if the thread still had steps to take when the crash came. */
static const struct executed *last_change_before(const struct steps *s, uint16_t client, uint32_t crash)
{
    const struct executed *step = NULL;
    for (const struct executed *other = s->list.row; other < LIST_END(&s->list) && other->first <= crash; other++)
        if (other->client == client)
            step = other;
    if (step == NULL || step->end <= crash || step_ends_thread(step->k))
        return NULL;
    for (uint32_t i = step->first; i < crash && is_users(s->p, step) && step_changes_user_data(s->p, step->k); i++)
        if (s->step_of[i] != 0 && step_at(s, asking_step(s, &s->record[i])) == step &&
            takes_effect(s->record[i].verb) && !step_ends_thread(step_parts_end(s->p, step->k)))
            return step; /* only its answer was still on the way */
    while (step != NULL &&
           !(is_users(s->p, step) && step_changes_user_data(s->p, step->k) && step->next != NULL && !step->failed))
        step = step->before == 0 ? NULL : step_at(s, step->before);
    return step;
}

static enum outcome outcome_before(const struct record *crash)
{
    return record_ends_deployment(crash) ? OUTCOME_SHUTDOWN_FOLLOWS : OUTCOME_CRASH_FOLLOWS;
}

static void read_crashes(struct reader *x)
{
    const struct steps *s = x->s;
    for (uint32_t i = 0; i < s->n_records; i++)
        for (uint16_t client = 0; s->record[i].verb == V_CRASHES && client < (uint16_t)x->p->n_clients; client++)
            if (x->p->sim->processes[process_of_client(x->p, client)].name == s->record[i].actor)
                note(x, last_change_before(s, client, i), outcome_before(&s->record[i]));
}

/* --- `my.` variables --------------------------------------------------------------------------------------------- */

struct my_variable {
    const struct executed *unsaved; /* the step that set its value, if no `save` has kept that */
    const struct executed *lost;    /* such a step before the last restart, after which the node had sent a message */
    /* is_told: the node has sent a message since `unsaved`. is_restored: the saved value is unread since a restart. */
    bool is_told, is_saved, is_restored;
};

struct node_reader {
    struct reader *x;
    const struct executed *step;
    struct my_variable *variable; /* of the step's process */
};

static void on_read(void *context, struct var_span read)
{
    struct node_reader *n = context;
    struct my_variable *v = &n->variable[read.shared ? read.first : 0];
    if (!read.shared)
        return;
    if (n->step->k->op == OP_SAVE) {
        *v = (struct my_variable){.is_saved = true};
        return;
    }
    note(n->x, v->lost, OUTCOME_FORGOTTEN);
    note(n->x, v->is_restored && v->lost == NULL ? n->step : NULL, OUTCOME_READS_SAVED);
    v->lost = NULL;
    v->is_restored = false;
}

/* After a restart, a variable that nobody saved is `none`, and many programs then set it to 0. */
static bool sets_a_default(const struct steps *s, const struct executed *step)
{
    struct value v;
    return !step_sets_entries(step->k) && step_value(s, step, 0, &v) &&
           (v.tag == TAG_NONE || (v.tag == TAG_INT && v.v == 0));
}

static void read_variables(struct reader *x)
{
    const struct model_plan *p = x->p;
    struct my_variable *all = arena_alloc(&x->arena, (p->sim->n_processes * p->n_shared + 1) * sizeof *all);
    for (const struct executed *step = x->s->list.row; all != NULL && step < LIST_END(&x->s->list); step++) {
        const uint16_t process = process_of_client(p, step->client);
        struct node_reader n = {x, step, &all[process * p->n_shared]};
        const bool starts = step->before == 0 &&
                            p->clients[step->client].thread == p->sim->processes[process].first_thread;
        for (struct my_variable *v = n.variable; starts && v < n.variable + p->n_shared; v++)
            *v = (struct my_variable){
                .lost = v->is_told ? v->unsaved : v->lost, .is_saved = v->is_saved, .is_restored = v->is_saved};
        const bool sent = step->k->op == OP_SEND && step->acted != 0; /* a crash can come before the step ends */
        if (!is_users(p, step) || (step->next == NULL && !sent))
            continue;
        step_reads(p, step->k, on_read, &n);
        for (struct my_variable *v = n.variable; step->k->op == OP_SEND && v < n.variable + p->n_shared; v++)
            v->is_told = v->unsaved != NULL;
        const struct var_span set = step_sets(p, step->k);
        if (set.shared && set.n > 0)
            n.variable[set.first] = (struct my_variable){.unsaved = sets_a_default(x->s, step) ? NULL : step,
                                                         .is_saved = n.variable[set.first].is_saved};
    }
}

bool outcomes_of_run(const struct steps *s, struct outcomes *out)
{
    struct reader x = {.s = s, .p = s->p, .out = out};
    *out = (struct outcomes){0};
    read_answers(&x);
    read_attempts(&x);
    outcomes_read_renewals(&x);
    read_branches(&x);
    for (uint32_t i = 0; i < s->p->n_sometimes; i++)
        if (s->sometimes >> i & 1 && s->p->sometimes[i].line < LINES_MAX)
            out->of_line[s->p->sometimes[i].line] |= 1U << OUTCOME_TRUE;
    read_leases(&x);
    read_crashes(&x);
    if (s->p->n_shared > 0)
        read_variables(&x);
    const bool failed = x.arena.failed;
    arena_free(&x.arena);
    return !failed;
}

/* --- where it went wrong ----------------------------------------------------------------------------------------- */

/* Returns the highest outcome from `least` on, in line `only` or, if that is 0, in any line. Outcomes that `calm`
 * also has do not count; it may be NULL. */
static struct line_outcome gravest(const struct outcomes *got, const struct outcomes *calm, uint32_t only,
                                   enum outcome least)
{
    for (uint32_t outcome = OUTCOME_BREAKS; outcome-- > least;)
        for (uint32_t line = only > 0 ? only : 1; line < (only > 0 ? only + 1 : LINES_MAX); line++)
            if (outcomes_have(got, line, outcome) && (calm == NULL || !outcomes_have(calm, line, outcome)))
                return (struct line_outcome){line, outcome};
    return (struct line_outcome){0};
}

static uint32_t line_of_record(const struct steps *s, uint32_t record)
{
    const struct executed *step = record == 0 || record > s->n_records
                                      ? NULL
                                      : users_step(s, asking_step(s, step_record(s, record)));
    return step == NULL ? 0 : step->k->line;
}

/* A rule of the file or a wrong result breaks at no step. A lost write goes wrong where it was acknowledged. */
uint32_t line_of_violation(const struct steps *s, const struct violation *v)
{
    if (v == NULL || v->invariant >= INVARIANTS || RULES_OF_RESULTS >> v->invariant & 1)
        return 0;
    const uint32_t line = line_of_record(s, v->record), earlier = line_of_record(s, v->other);
    return line == 0 || (v->invariant == INV_NO_LOST_ACK && earlier != 0) ? earlier : line;
}

/* Whether the line has the side effect, or changes the store or table, that has this name. */
static bool line_changes(const struct model_plan *p, uint32_t line, name_id subject)
{
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (k->line == line && step_changes_user_data(p, k) &&
            (step_is(k, HAS_SIDE_EFFECT) ? k->text == subject
                                         : step_is(k, ON_DATA) && step_server_name(p, k) == subject))
            return true;
    return false;
}

uint32_t line_of_last_change(const struct steps *s, name_id subject)
{
    for (uint32_t i = s->list.n; i > 0; i--)
        if (is_users(s->p, step_at(s, i)) && line_changes(s->p, step_at(s, i)->k->line, subject))
            return step_at(s, i)->k->line;
    return 0;
}

/* Removes the outcomes that only react to trouble, and so must not be blamed: those of a `ping`, and of a side
 * effect that only a fault leads to, such as a log line. */
static struct outcomes without_reactions(const struct model_plan *p, const struct outcomes *got,
                                         const struct outcomes *calm, name_id wrong)
{
    struct outcomes left = *got;
    for (uint32_t line = 1; line < LINES_MAX; line++)
        if (got->of_line[line] != 0 &&
            (line_has_op(p, line, OP_PING) ||
             (calm->of_line[line] == 0 && line_does(p, line, HAS_SIDE_EFFECT) && !line_changes(p, line, wrong))))
            left.of_line[line] &= 1U << OUTCOME_REPEATS;
    return left;
}

struct line_outcome outcome_of_last_change(const struct steps *s, const struct outcomes *got, name_id subject)
{
    const uint32_t line = line_of_last_change(s, subject);
    return line == 0 ? (struct line_outcome){0} : gravest(got, NULL, line, OUTCOME_AFTER_LEASE);
}

struct line_outcome outcome_of_line(const struct outcomes *got, const struct outcomes *calm, uint32_t line)
{
    return gravest(got, calm, line, OUTCOME_WAITS);
}

struct line_outcome outcome_to_blame(const struct steps *s, const struct outcomes *got, const struct outcomes *calm,
                                     const struct violation *v, name_id wrong)
{
    const uint32_t line = line_of_violation(s, v);
    const struct outcomes suspects = without_reactions(s->p, got, calm, wrong);
    struct line_outcome blamed = gravest(got, calm, 0, OUTCOME_FORGOTTEN);
    if (blamed.line == 0 && line != 0)
        blamed = gravest(got, NULL, line, OUTCOME_AFTER_LEASE);
    if (blamed.line == 0 && line != 0)
        return (struct line_outcome){line, OUTCOME_BREAKS};
    if (blamed.line == 0)
        blamed = gravest(&suspects, calm, 0, OUTCOME_REFUSED);
    return blamed.line != 0 ? blamed : gravest(&suspects, NULL, 0, OUTCOME_TAKES_OVER);
}
