/* SPDX-License-Identifier: MIT
 *
 * table_change.c - applies an insert, update or delete to one row, and reports it to the rules as an event of a lock or
 * job.
 *
 * A table with `as lock` or `as queue` has no lock operations. change_of() infers them by comparing the row's owner,
 * token, deadline and state before and after the statement. The first line that fits counts:
 *
 *     the job was done already                           CHANGE_REWRITE
 *     the job is done now                                CHANGE_FINISH
 *     there is an owner, and the owner or token is new   CHANGE_GRANT
 *     the owner is cleared, or the job stops running     CHANGE_END
 *     only the deadline differs                          CHANGE_EXTEND
 *
 * The rules also need to know which grant a statement *speaks for*, that is, on whose authority it acts. An *heir* is a
 * restarted process whose name is still in the owner column. row_holder.c decides both. A grant is *handed* to a client
 * that did not ask for it.
 *
 * table_change() must keep this order:
 *
 *  1. Classify the change, and let a fault strike (may_change()), while the row is untouched.
 *  2. Record who acts, and what happens to the grant. These records read the old row.
 *  3. Store the cells, and then the new state of the grant.
 */
#include "model/queries/scan.h"
#include "model/tables/session.h"
#include "model/tables/snapshot.h"
#include "model/world/call.h"
#include "model/world/custom_grant.h"
#include "model/world/holding.h"
#include "model/world/shared_count.h"
#include "model/world/write_grants.h"

/* --- what a row says --------------------------------------------------------------------------- */

/* The columns that `as lock` or `as queue` names. A value is none if the column or the row does not exist. */
struct meaning {
    struct value owner, token, until, state;
};

static struct meaning meaning_before(const struct table *t, uint32_t row)
{
    const struct table_plan *p = t->plan;
    return (struct meaning){column_before(t, row, p->owner), column_before(t, row, p->token),
                            column_before(t, row, p->until), column_before(t, row, p->state)};
}

static struct value column_after(const struct cell_value *after, uint16_t column)
{
    return column == NONE16 ? value_none() : (struct value){after[column].v, after[column].tag};
}

static struct meaning meaning_after(const struct table *t, const struct cell_value *after)
{
    const struct table_plan *p = t->plan;
    return (struct meaning){column_after(after, p->owner), column_after(after, p->token), column_after(after, p->until),
                            column_after(after, p->state)};
}

static bool same(const struct table *t, struct value a, struct value b) { return value_same(t->m->s, t->m->p, a, b); }

static bool is_one_of(const struct table *t, struct value v, struct ids words)
{
    for (uint32_t i = 0; i < words.n; i++) {
        const struct word_value *w = &t->m->p->words[words.first + i];
        if (same(t, v, (struct value){w->v, w->tag}))
            return true;
    }
    return false;
}

/* The order of the tests matters: see the top of this file. */
static enum change change_of(const struct table *t, const struct meaning *was, const struct meaning *is)
{
    bool queue = t->plan->kind == TABLE_QUEUE;
    bool same_owner = same(t, was->owner, is->owner), same_token = same(t, was->token, is->token);
    bool running = is_one_of(t, was->state, t->plan->running), runs = is_one_of(t, is->state, t->plan->running);
    if (t->plan->kind == TABLE_PLAIN)
        return CHANGE_NONE;
    if (queue && is_one_of(t, was->state, t->plan->done))
        return CHANGE_REWRITE;
    if (queue && is_one_of(t, is->state, t->plan->done))
        return CHANGE_FINISH;
    if (is->owner.tag != TAG_NONE && (!same_owner || !same_token))
        return CHANGE_GRANT;
    if ((running && !runs) || (was->owner.tag != TAG_NONE && is->owner.tag == TAG_NONE))
        return CHANGE_END;
    if (!same(t, was->until, is->until) && same_owner && same_token && same(t, was->state, is->state))
        return CHANGE_EXTEND;
    return CHANGE_NONE;
}

/* --- records ------------------------------------------------------------------------------------------ */

/* The row's current grant and the statement's sender (`by`), as fields for the records. */
struct touch {
    name_id node; /* the holder's node, or the sender's if the row is free */
    /* own: the sender acts under this grant; past: the lease has run out */
    bool own, past;
    struct value token, by, start, by_start, by_token; /* `by` is none if `own` is set */
    uint16_t grantee, grantee_start;                   /* the client that a grant goes to */
};

static struct touch touch_of(const struct table *t, uint32_t row, const struct call *k, uint16_t grantee)
{
    const struct m *m = t->m;
    const struct row_state *r = &m->rows[row];
    bool held = r->held;
    bool speaks = k->arg[ARG_SPEAKS] >= 0;
    struct touch x;
    x.own = held && speaks && client_process(m, r->holder) == client_process(m, k->client) &&
            r->holder_start == k->start && r->token == k->arg[ARG_TOKEN];
    x.past = !time_before(t->m->s, server_wall(t), r->promised);
    x.node = client_node(m, held ? r->holder : k->client);
    x.token = row_token(m, row);
    x.by = x.own ? value_none() : value_name(client_node(m, k->client));
    x.start = held ? value_int(r->holder_start) : value_none();
    x.by_start = value_int(k->start);
    x.by_token = speaks ? shown_token(m, row_resource(m->p, row), k->arg[ARG_TOKEN]) : value_none();
    x.grantee = grantee;
    x.grantee_start = grantee == k->client ? k->start : sim_start_count(m->s, client_process(m, grantee));
    return x;
}

/* The client of `update first` does not know the row. So its grant on that row, and its reads of it, are looked up only
 * now. They are still as at sending, unless the thread has given up waiting for the answer. */
static void bind_call_to_row(const struct table *t, uint32_t row, struct call *k)
{
    uint16_t resource = row_resource(t->m->p, row), process = client_process(t->m, k->client);
    if (k->reg != NONE16 || k->start != sim_start_count(t->m->s, process))
        return;
    note_based(t->m, k->client, instr_of(t, k), (uint16_t)(k - t->m->calls), row);
    uint16_t speaker = holding_owner(t->m, k->client, resource);
    if (speaker == NONE16)
        return;
    k->arg[ARG_SPEAKS] = speaker;
    k->arg[ARG_TOKEN] = holding_of(t->m, speaker, resource)->epoch;
}

/* Whether sums and differences of such a time still fit into 64 bits. */
static bool in_range(struct value until)
{
    const ns far = INT64_C(1) << 62;
    return until.tag != TAG_NS || (until.v > -far && until.v < far);
}

/* How long a lease is that ends at `until` of the server's wall clock; none where there is no such column. */
static struct value lease_left(const struct table *t, struct value until)
{
    return until.tag == TAG_NS && in_range(until) ? value_ns(until.v - server_wall(t)) : value_none();
}

static struct value token_of(const struct meaning *row)
{
    return row->token.tag == TAG_INT || row->token.tag == TAG_NS ? row->token : value_token(-1);
}

static void record_speaker(const struct table *t, uint32_t row, const struct call *k, enum speaks speaks)
{
    struct value f[V_SPEAKS_FIELDS] = {[SPEAKS_START] = value_int(k->start), [SPEAKS_FOR] = value_int(speaks)};
    data_record(t->m, NONE16, client_name(t->m, k->client), V_SPEAKS, t->m->p->rows[row].name, f, V_SPEAKS_FIELDS,
                k->line);
}

static uint16_t verb_of(const struct table *t, enum change change, const struct touch *x)
{
    bool lock = t->plan->kind == TABLE_LOCK;
    switch (change) {
    case CHANGE_REWRITE: return V_REWRITES;
    case CHANGE_FINISH: return V_FINISHES;
    case CHANGE_GRANT: return V_GRANTS;
    case CHANGE_EXTEND: return V_EXTENDS;
    case CHANGE_END: return !lock ? V_RETURNS : !x->own && x->past ? V_EXPIRES : V_FREES;
    default: return V_CHANGES;
    }
}

static name_id object_of(const struct table *t, uint16_t verb, const struct touch *x, const struct call *k)
{
    return verb == V_CHANGES  ? client_name(t->m, k->client)
           : verb == V_GRANTS ? client_node(t->m, x->grantee)
                              : x->node;
}

/* Why a finished job is open again. */
static name_id why_anew(const struct table *t, uint32_t row)
{
    const uint16_t cleared = t->plan->cleared;
    if (cleared != 0 && column_before(t, row, cleared - 1).tag == TAG_NONE)
        return t->m->p->why_duplicate;
    return t->m->p->why_operator;
}

static void record_change(struct table *t, uint32_t row, uint16_t verb, const struct touch *x, const struct meaning *is,
                          const struct call *k)
{
    bool anew = is_one_of(t, column_before(t, row, t->plan->state), t->plan->done);
    struct value why = anew                 ? value_name(why_anew(t, row))
                       : !x->own && x->past ? value_name(t->m->p->why_expired)
                                            : value_none();
    struct value of = row_name(t, row), none = value_none(), ttl = lease_left(t, is->until);
    struct value grants[8] = {token_of(is), value_int(x->grantee_start), ttl, value_ns(0), none, none, none, of};
    struct value extends[8] = {x->token, x->by, x->start, x->by_start, ttl, none, x->by_token, of};
    struct value expires[4] = {x->token, x->start, x->by, of};
    struct value frees[7] = {x->token, x->by, x->start, x->by_start, none, x->by_token, of};
    struct value returns[7] = {x->token, x->by, x->start, x->by_start, x->by_token, why, of};
    struct value ends[6] = {x->token, x->by, x->start, x->by_start, x->by_token, of};
    const struct value *f = verb == V_GRANTS    ? grants
                            : verb == V_EXTENDS ? extends
                            : verb == V_EXPIRES ? expires
                            : verb == V_FREES   ? frees
                            : verb == V_RETURNS ? returns
                            : verb == V_CHANGES ? &of
                                                : ends;
    data_record(t->m, t->process, t->plan->name, verb, object_of(t, verb, x, k), f, verb_table[verb].fields, k->line);
}

/* --- the grant of a row ---------------------------------------------------------------------------------- */

void table_set_lease(struct table *t, uint32_t row, struct value until)
{
    struct row_state *r = &t->m->rows[row];
    r->promised = until.tag == TAG_NS ? until.v : NS_NEVER;
    timer_stop(t->m, &r->lapse_timer);
    if (t->m->turn == NULL && r->held && until.tag == TAG_NS &&
        until.v <= NS_MAX) /* for replicas: model/replicas/notify_rules.c */
        set_lapse(t->m, t->service, &r->lapse_timer, row, CLOCK_WALL, until.v < -NS_MAX ? -NS_MAX : until.v);
}

/* Makes the client the row's holder. Its later statements speak for this grant, unless its process has restarted
 * since. */
static void set_holder(struct table *t, uint32_t row, uint16_t client, uint16_t start, bool handed)
{
    uint16_t resource = row_resource(t->m->p, row);
    struct holding *g = holding_of(t->m, client, resource);
    t->m->rows[row].holder = client;
    t->m->rows[row].holder_start = start;
    if (start != sim_start_count(t->m->s, client_process(t->m, client)))
        return;
    holding_given(t->m, client, resource);
    g->epoch = t->m->rows[row].token;
    g->ever = 1;
    g->handed = handed;
    if (handed && g->grant == 0)
        g->grant = g->given; /* it may write without ever looking at the row */
}

static void remember(struct table *t, uint32_t row, enum change change, const struct meaning *is)
{
    struct row_state *r = &t->m->rows[row];
    if (change == CHANGE_GRANT) {
        r->held = r->granted = 1;
        put_in_play(t->m, row_resource(t->m->p, row));
        r->token = token_of(is).v;
        r->timed = is->token.tag == TAG_NS;
        r->token_reused = time_before(t->m->s, r->token, 0) ||
                          !time_before(t->m->s, (int64_t)(r->tokens_below - 1), r->token);
        r->tokens_below = r->token_reused ? r->tokens_below : (uint64_t)r->token + 1;
        table_set_lease(t, row, is->until);
    } else if (change == CHANGE_EXTEND) {
        table_set_lease(t, row, is->until);
    } else if (change == CHANGE_END || change == CHANGE_FINISH) {
        timer_stop(t->m, &r->lapse_timer);
        r->promised = 0;
        if (change == CHANGE_END)
            r->held = 0;
    }
}

/* --- statements ---------------------------------------------------------------------------------------------- */

/* What a statement makes of one column of a row; none where it does not set it, or cannot work it out. */
static struct value set_to(const struct table *t, uint16_t call, uint32_t row, uint16_t column)
{
    uint32_t expr = statement_sets(t->m->p, instr_of(t, &t->m->calls[call]), column);
    struct value v;
    enum model_failure failure;
    return expr != NONE32 && table_evaluate(t, call, row, expr, &v, &failure) ? v : value_none();
}

/* The length of the lease that a refused claim asked for, or the integer 1 if it asked for no lease. */
static struct value lease_of_grant(const struct table *t, struct value until)
{
    struct value lease = lease_left(t, until);
    return lease.tag == TAG_NS ? lease : value_int(1);
}

/* If the refused statement was a claim, returns lease_of_grant() for it. Otherwise returns none. */
static struct value would_grant(const struct table *t, uint16_t call)
{
    const struct call *k = &t->m->calls[call];
    uint32_t from = k->reg != NONE16 ? k->reg : t->plan->first_row;
    uint32_t to = k->reg != NONE16 ? k->reg + 1u : t->plan->first_row + (uint32_t)t->plan->rows;
    for (uint32_t row = from; row < to && k->kind == REQ_UPDATE; row++) {
        struct meaning was = meaning_before(t, row);
        enum model_failure failure;
        if (!t->m->rows[row].exists) { /* without a row, evaluate only the owner and the deadline */
            if (set_to(t, call, row, t->plan->owner).tag != TAG_NONE)
                return lease_of_grant(t, set_to(t, call, row, t->plan->until));
            continue;
        }
        if (!table_work_out(t, call, row, &failure))
            continue;
        struct meaning is = meaning_after(t, carried_row(t->m, call));
        if (change_of(t, &was, &is) == CHANGE_GRANT)
            return lease_of_grant(t, is.until);
    }
    return value_none();
}

/* Records the refused claims of an heir. The row still has its name, so would_grant() may see no change of owner. */
static void record_heirs(const struct table *t, uint16_t call)
{
    const struct call *k = &t->m->calls[call];
    if (k->kind != REQ_UPDATE || t->plan->kind == TABLE_PLAIN)
        return;
    for (uint32_t row = t->plan->first_row; row < t->plan->first_row + (uint32_t)t->plan->rows; row++)
        if ((k->reg == NONE16 || k->reg == row) && row_inherited(t->m, call, row) &&
            statement_claims(t->m->p, instr_of(t, k)) && !row_is_done_with(t->m, call, row))
            record_speaker(t, row, k, SPEAKS_IN_VAIN);
}

void table_refuse(struct table *t, uint16_t call)
{
    struct call *k = &t->m->calls[call];
    struct value f[V_REFUSES_FIELDS] = {[REFUSES_VALUE] = value_name(t->m->p->error_name[ERR_REFUSED]),
                                        [REFUSES_CLAIM] = would_grant(t, call),
                                        [REFUSES_OF] = k->reg != NONE16 ? row_name(t, k->reg) : value_none()};
    if (k->reg != NONE16 && f[REFUSES_CLAIM].tag != TAG_NONE && row_is_done_with(t->m, call, k->reg))
        record_speaker(t, k->reg, k, SPEAKS_TOO_LATE);
    data_record(t->m, t->process, t->plan->name, V_REFUSES, client_name(t->m, k->client), f, V_REFUSES_FIELDS, k->line);
    record_heirs(t, call);
    for (uint32_t row = t->plan->first_row; row < t->plan->first_row + (uint32_t)t->plan->rows; row++)
        if (row_is_due_later(t->m, call, row))
            record_speaker(t, row, k, SPEAKS_TOO_EARLY);
    table_return_number(t, call);
    k->reply[REPLY_ERROR] = ERR_REFUSED;
    call_answer(t->m, call, ANS_REFUSED);
}

/* Returns 1 + the version of the cell on which the statement's conditions relied, or 0 (see row_based.c). An atomic
 * WHERE reads the current cell, so it cancels the dependence on an older read. */
static uint32_t looked_at(const struct table *t, uint16_t call, uint32_t column)
{
    const struct call *k = &t->m->calls[call];
    const struct cell_value *look = &carried_looks(t->m, call)[column];
    uint32_t where = statement_of(t, k)->where;
    if (look->version == 0)
        return 0;
    if (expr_reads_column(t->m->p, where, column))
        return k->flags & CALL_CHECKED ? (uint32_t)look->v : 0;

    return look->version;
}

void table_clear_cells(struct table *t, uint32_t row)
{
    for (uint16_t i = 0; i < t->plan->columns; i++) {
        struct cell_state *c = &t->m->cells[first_cell(t, row) + i];
        c->v = 0;
        c->tag = TAG_NONE;
    }
}

/* Stores and records the columns that the statement sets. An insert or a delete first clears all columns. */
static void set_cells(struct table *t, uint32_t row, uint16_t call)
{
    const struct call *k = &t->m->calls[call];
    const struct statement_plan *statement = statement_of(t, k);
    struct cell_value *after = carried_row(t->m, call);
    for (uint32_t i = 0; RARELY(t->m->p->ran != NULL) && k->kind == REQ_ERASE && i < t->plan->columns; i++) {
        const struct cell_state *c = &t->m->cells[first_cell(t, row) + i];
        hold_note_overwrite(t->m, k->client, (struct value){c->v, c->tag}, value_none());
    }
    if (k->kind != REQ_UPDATE)
        table_clear_cells(t, row);
    for (uint32_t i = 0; i < statement->sets.n; i++) {
        uint32_t column = t->m->p->sets[statement->sets.first + i].column;
        uint32_t cell = first_cell(t, row) + column;
        struct cell_state *c = &t->m->cells[cell];
        bool idle = k->kind == REQ_UPDATE &&
                    write_changes_nothing(t->m, k, (struct value){c->v, c->tag}, column_after(after, (uint16_t)column));
        shared_count_saved(t->m, k, t->m->p->cells[cell].name, column);
        if (RARELY(t->m->p->ran != NULL))
            hold_note_overwrite(t->m, k->client, (struct value){c->v, c->tag}, column_after(after, (uint16_t)column));
        c->v = after[column].v;
        c->tag = after[column].tag;
        c->version++;
        struct value f[V_SETS_FIELDS] = {[SETS_VALUE] = {c->v, c->tag},
                                         [SETS_BY] = value_name(client_name(t->m, k->client)),
                                         [SETS_VERSION] = value_int(c->version),
                                         [SETS_BASED] = value_token((int64_t)after[column].version - 1),
                                         [SETS_START] = value_int(k->start)};
        data_record(t->m, t->process, t->plan->name, V_SETS, t->m->p->cells[cell].name, f, V_SETS_FIELDS, k->line);
        /* `n n + 1` overwrites nothing. Nor does `n row.n + 1` under a WHERE, if nobody has written since. */
        bool from_itself = expr_reads_column(t->m->p, t->m->p->sets[statement->sets.first + i].expr, column);
        bool builds_on = from_itself || (statement->where != NONE32 && after[column].version == c->version);
        uint32_t looked = from_itself || after[column].version != 0 ? 0 : looked_at(t, call, column);
        bool moves_forward = k->kind == REQ_UPDATE && t->m->p->columns[t->plan->first_column + column].moves_forward;
        if (!column_has_meaning(t->plan, column))
            write_record_grants(t->m, k, t->m->p->cells[cell].name, looked, !builds_on && !idle && !moves_forward);
    }
}

void table_carry_back(struct table *t, uint32_t row, uint16_t call)
{
    struct cell_value *after = carried_row(t->m, call);
    for (uint16_t i = 0; i < t->plan->columns; i++) {
        const struct cell_state *c = &t->m->cells[first_cell(t, row) + i];
        after[i] = (struct cell_value){c->v, c->version, c->tag, 0};
    }
    t->m->calls[call].reply[REPLY_ROW] = (int64_t)row;
}

/* Records an insert or a delete. This record must precede the one about the row's grant. */
static void record_presence(struct table *t, uint32_t row, const struct call *k)
{
    if (k->kind == REQ_INSERT) {
        struct value f[V_ADDS_FIELDS] = {[ADDS_BY] = value_name(client_node(t->m, k->client)),
                                         [ADDS_KEY] = is_spare_row(t->m->p, row) ? row_key(t->m, row) : value_none()};
        data_record(t->m, t->process, t->plan->name, V_ADDS, t->m->p->rows[row].name, f, V_ADDS_FIELDS, k->line);
    } else if (k->kind == REQ_ERASE) {
        struct value f = row_name(t, row);
        data_record(t->m, t->process, t->plan->name, V_ERASES, client_name(t->m, k->client), &f, 1, k->line);
        for (uint16_t i = 0; i < t->plan->columns; i++)
            if (!column_has_meaning(t->plan, i))
                write_record_grants(t->m, k, t->m->p->cells[first_cell(t, row) + i].name,
                                    looked_at(t, (uint16_t)(k - t->m->calls), i), true);
    }
}

/* A finished row may be deleted, and its other columns are free. A statement that asks for the finished state begins
 * a new job, and may claim it at once. */
static enum change change_of_finished(const struct table *t, uint16_t call, uint32_t row, const struct meaning *is)
{
    const struct instr *step = instr_of(t, &t->m->calls[call]);
    bool touches = false;
    for (uint16_t i = 0; i < t->plan->columns; i++)
        touches = touches || (column_has_meaning(t->plan, i) && statement_sets(t->m->p, step, i) != NONE32);
    if (!touches)
        return CHANGE_NONE;
    if (!row_state_named(t->m, call, row))
        return CHANGE_REWRITE;
    if (is_one_of(t, is->state, t->plan->done))
        return CHANGE_NONE;
    return is->owner.tag != TAG_NONE && statement_sets(t->m->p, step, t->plan->owner) != NONE32 ? CHANGE_GRANT
                                                                                                : CHANGE_END;
}

static enum change change_by(const struct table *t, uint16_t call, uint32_t row, const struct meaning *is)
{
    struct meaning was = meaning_before(t, row);
    enum change change = change_of(t, &was, is);
    if (change == CHANGE_REWRITE)
        return change_of_finished(t, call, row, is);
    if (change == CHANGE_FINISH && t->m->calls[call].kind == REQ_INSERT)
        return CHANGE_NONE; /* a job that is inserted as done was not completed by any worker */
    bool same_name = (change == CHANGE_NONE || change == CHANGE_EXTEND) && is->owner.tag != TAG_NONE;
    return same_name && row_taken_by_namesake(t->m, call, row) ? CHANGE_GRANT : change;
}

/* Decides on whose authority the statement acts. Anybody whose WHERE names a grant may end or extend it, but only the
 * holder may pass it on. */
static enum speaks speaker_of(const struct table *t, uint16_t call, uint32_t row, enum change change,
                              const struct touch *x)
{
    const struct call *k = &t->m->calls[call];
    if (x->own)
        return change == CHANGE_GRANT ? SPEAKS_FOR_HOLDER : SPEAKS_FOR_OWN;
    if (row_inherited(t->m, call, row))
        return change == CHANGE_EXTEND || (change == CHANGE_NONE && statement_claims(t->m->p, instr_of(t, k)))
                   ? SPEAKS_AS_HEIR
                   : SPEAKS_FOR_HOLDER;
    if (change != CHANGE_GRANT && row_grant_named(t->m, call, row))
        return SPEAKS_FOR_HOLDER;
    return k->arg[ARG_SPEAKS] >= 0 ? SPEAKS_FOR_OWN : SPEAKS_FOR_NOBODY;
}

/* Whether the statement comes from a protocol's own thread, or from its scan of the table. If such a statement gives up
 * on a job, it does not speak for an attempt that its process once had. */
static bool is_sweep(const struct table *t, const struct call *k)
{
    const struct instr *step = instr_of(t, k);
    return step->origin != 0 && (step->step_end == 0 || k->reg == NONE16);
}

static bool may_change(struct table *t, uint16_t verb, const struct touch *x, const struct call *k)
{
    if (k->kind == REQ_ERASE && verb == V_CHANGES)
        return sim_before(t->m->s, t->thread, t->plan->name, V_ERASES, client_name(t->m, k->client));
    if (k->kind == REQ_INSERT && verb == V_CHANGES)
        return true;
    return sim_before(t->m->s, t->thread, t->plan->name, verb, object_of(t, verb, x, k));
}

bool table_prepare(struct table *t, uint16_t call, uint32_t row)
{
    enum model_failure failure;
    if (!table_work_out(t, call, row, &failure))
        return table_broken(t, call, failure);
    bind_call_to_row(t, row, &t->m->calls[call]);
    return true;
}

bool table_row_is_gone(const struct table *t, uint16_t call, uint32_t row)
{
    return t->m->calls[call].kind == REQ_INSERT ? session_is_gone(t->m, call) : !t->m->rows[row].exists;
}

bool table_change(struct table *t, uint16_t call, uint32_t row)
{
    struct call *k = &t->m->calls[call];
    if (t->plan->alive != NONE32)
        alive_update(t);
    struct meaning is = meaning_after(t, carried_row(t->m, call));
    enum change change = change_by(t, call, row, &is);
    if (change == CHANGE_GRANT && t->plan->alive != NONE32)
        is.until = alive_until(t, call);
    if ((change == CHANGE_GRANT || change == CHANGE_EXTEND) && !in_range(is.until)) {
        table_broken(t, call, FAIL_UNTIL);
        return false;
    }
    if (change == CHANGE_FINISH && is_sweep(t, k) && !touch_of(t, row, k, k->client).own)
        k->arg[ARG_SPEAKS] = -1;
    struct touch x = touch_of(t, row, k, change == CHANGE_GRANT ? row_grantee(t->m, call, is.owner) : k->client);
    enum speaks speaks = speaker_of(t, call, row, change, &x);
    uint16_t verb = verb_of(t, change, &x);
    if (!(k->flags & CALL_LOGGED) && !may_change(t, verb, &x, k))
        return false;
    if (table_row_is_gone(t, call, row)) { /* a fault at this point has crashed another table of the server */
        table_refuse(t, call);
        return false;
    }
    if (t->plan->kind != TABLE_PLAIN)
        record_speaker(t, row, k, speaks);
    record_presence(t, row, k);
    if (change == CHANGE_GRANT && is_one_of(t, column_before(t, row, t->plan->state), t->plan->done))
        record_change(t, row, V_RETURNS, &x, &is, k);
    if (k->kind == REQ_UPDATE || verb != V_CHANGES)
        record_change(t, row, verb, &x, &is, k);
    bool returns_old = k->kind == REQ_ERASE && instr_of(t, k)->var != NONE16;
    if (returns_old)
        table_carry_back(t, row, call);
    if (k->kind == REQ_INSERT && t->m->p->n_transactions > 0)
        snapshots_note_insert(t->m, row);
    t->m->rows[row].exists = k->kind != REQ_ERASE;
    set_cells(t, row, call);
    if (t->m->p->n_opens > 0 && k->kind != REQ_UPDATE)
        session_takes_row(t->m, call, row);
    remember(t, row, change, &is);
    bool handed = x.grantee != k->client;
    if (change == CHANGE_GRANT || speaks == SPEAKS_AS_HEIR)
        set_holder(t, row, x.grantee, x.grantee_start, handed || speaks == SPEAKS_AS_HEIR);
    if (!returns_old)
        table_carry_back(t, row, call);
    k->reply[REPLY_GRANT] = t->m->rows[row].token;
    k->reply[REPLY_CHANGE] = handed || change == CHANGE_END ? (x.own ? CHANGE_END : CHANGE_NONE) : change;
    return true;
}

void table_apply(struct table *t, uint16_t call, uint32_t row)
{
    if (table_prepare(t, call, row) && table_change(t, call, row))
        call_answer(t->m, call, ANS_OK);
}

void table_duplicated(struct m *m, uint16_t call)
{
    const struct call *k = &m->calls[call];
    struct table t = table_of(m, k->service);
    const bool has_updated = k->kind == REQ_UPDATE && k->answer == ANS_OK && !statement_of(&t, k)->script;
    if (t.plan->cleared == 0 || !has_updated || k->reply[REPLY_CHANGE] != CHANGE_FINISH)
        return;
    const uint32_t row = (uint32_t)k->reply[REPLY_ROW], cell = first_cell(&t, row) + t.plan->cleared - 1;
    if (!is_one_of(&t, column_before(&t, row, t.plan->state), t.plan->done))
        return;
    struct cell_state *c = &m->cells[cell];
    c->v = 0;
    c->tag = TAG_NONE;
    c->version++;
    struct value f[V_SETS_FIELDS] = {[SETS_BY] = value_name(client_name(m, k->client)),
                                     [SETS_VERSION] = value_int(c->version),
                                     [SETS_START] = value_int(k->start)};
    data_record(m, t.process, t.plan->name, V_SETS, m->p->cells[cell].name, f, V_SETS_FIELDS, k->line);
    if (m->p->watched)
        tables_changed(m);
}

/* The server takes no part in this, so it may be down or paused. */
void table_finish(struct m *m, uint16_t call)
{
    struct call *k = &m->calls[call];
    struct table t = table_of(m, k->service);
    uint32_t row = k->reg;
    if (!m->rows[row].exists || !touch_of(&t, row, k, k->client).own ||
        judge_is_done(m->p, t.plan, column_before(&t, row, t.plan->state)))
        return;
    services_change(m);
    k->flags |= CALL_LOGGED;
    if (table_prepare(&t, call, row) && table_change(&t, call, row) && m->p->watched)
        tables_changed(m);
    k->flags &= (uint8_t)~CALL_LOGGED;
}

void table_change_holder(struct table *t, const struct call *k, uint32_t row, enum change change)
{
    struct meaning is = meaning_before(t, row);
    struct touch x = touch_of(t, row, k, k->client);
    ASSERT(is_locked_queue(t->plan) && (change == CHANGE_GRANT || change == CHANGE_END));
    x.own = true;
    x.by = value_none();
    record_speaker(t, row, k, change == CHANGE_END ? SPEAKS_FOR_HOLDER : SPEAKS_FOR_NOBODY);
    record_change(t, row, verb_of(t, change, &x), &x, &is, k);
    remember(t, row, change, &is);
    if (change == CHANGE_GRANT)
        set_holder(t, row, k->client, k->start, false);
}
