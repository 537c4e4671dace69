/* SPDX-License-Identifier: MIT
 *
 * role.c - the requests that change what a replica is: promote, demote, attach, configure; and ping.
 *
 * A replica keeps the highest token that it has seen. `demote` needs a larger one, so it is a vote. A step without a
 * token is always obeyed.
 *
 * A promotion's term is its token, or else the highest term so far plus 1. It starts a branch of the log with an empty
 * entry, and first applies what the replica has received, unless it says `losing unapplied`. A change takes one disk
 * sync and survives a restart. Asking for what is already so changes nothing.
 *
 * replica_part.h defines the terms.
 */
#include "model/replicas/replica_part.h"
#include "model/tables/table.h"
#include "model/world/call.h"
#include "model/world/gate_note.h"

/* --- answers ------------------------------------------------------------------------------------------ */

enum {
    STATUS_TOKEN = REPLY_TOKEN,
    STATUS_TERM = REPLY_VALUE,
    STATUS_POSITIONS = REPLY_VERSION,
    STATUS_ROLE = REPLY_TAG
};

/* Unpacks the reply that answer() builds. The low byte of STATUS_ROLE stays 0, because it is read as a value's tag. */
struct value status_field(const struct m *m, const int64_t *reply, enum replica_field field)
{
    uint16_t source = (uint16_t)(reply[STATUS_ROLE] >> 16);
    switch (field) {
    case REPLICA_ROLE: return value_text(m->p->role_name[reply[STATUS_ROLE] >> 8 & 1]);
    case REPLICA_SOURCE: return value_text(source == NONE16 ? NONE16 : m->p->replicas[source].name);
    case REPLICA_TERM: return value_int(reply[STATUS_TERM]);
    case REPLICA_POSITION: return value_int(reply[STATUS_POSITIONS] >> 32);
    case REPLICA_APPLIED: return value_int(reply[STATUS_POSITIONS] & UINT32_MAX);
    default: ASSERT(field == REPLICA_TOKEN); return value_int(reply[STATUS_TOKEN]);
    }
}

static void answer(struct replica *r, uint16_t call)
{
    int64_t *reply = r->m->calls[call].reply;
    const struct item *head = item_in(r->m, r->state->head);
    reply[STATUS_TOKEN] = r->state->token;
    reply[STATUS_TERM] = head->term;
    reply[STATUS_POSITIONS] = (int64_t)head->at.position << 32 | item_in(r->m, r->state->shown)->at.position;
    reply[STATUS_ROLE] = (int64_t)r->state->source << 16 | (int64_t)r->state->primary << 8;
    call_answer(r->m, call, ANS_OK);
}

void role_refuse(struct replica *r, uint16_t call, enum error e)
{
    struct call *k = &r->m->calls[call];
    struct value f[V_REFUSES_FIELDS] = {
        [REFUSES_VALUE] = value_name(r->m->p->error_name[e]), [REFUSES_TOKEN] = value_token(k->arg[ARG_TOKEN])};
    replica_tell(r, V_REFUSES, client_name(r->m, k->client), f, k->line);
    k->reply[REPLY_ERROR] = e;
    call_answer(r->m, call, ANS_REFUSED);
}

/* --- the current primary ------------------------------------------------------------------------------ */

void history_changed(struct replica *r)
{
    const struct model_plan *p = r->m->p;
    if (r->all->current != r->index)
        return;
    const struct m *data = entry_view(r->m, item_in(r->m, r->state->head));
    for (uint64_t rows = rows_of_set(r->m, p->replicas[r->index].set); rows != 0; rows &= rows - 1)
        if (is_queue_row(p, row_resource(p, lowest_bit(rows))) && !data->rows[lowest_bit(rows)].exists)
            replica_tell(r, V_LACKS, p->rows[lowest_bit(rows)].name, NULL, 0);
}

static void take_over(struct m *m, uint32_t replica)
{
    struct replica *r = replica_of(m, replica);
    if (r->all->current == replica)
        return;
    r->all->current = r->index;
    replica_tell(r, V_TAKES_OVER, r->set->name, NULL, 0);
    history_changed(r);
    if (r->set->dns == 0)
        r->all->named = r->index;
    else
        timer_set(m->s, &(struct timer){.thread = r->thread,
                                        .clock = CLOCK_TRUE,
                                        .flags = TIMER_OBSERVER,
                                        .kind = T_NAME,
                                        .deadline = sim_now(m->s) + r->set->dns});
}

/* --- promote ------------------------------------------------------------------------------------------ */

bool branch_begin(struct replica *r, struct log_point fork, uint32_t line)
{
    if (r->all->branches == r->m->p->terms) {
        sim_fail(r->m->s, FAIL_TERMS, line);
        return false;
    }
    ASSERT(fork.branch < r->all->branches); /* history_has() relies on this order */
    r->forks[r->all->branches] = fork;
    item_in(r->m, r->state->head)->at.branch = r->all->branches++;
    followers_forget(r);
    return true;
}

static void drop_unapplied(struct replica *r, uint32_t line)
{
    struct log_point from = head_of(r->m, r->index), to = item_in(r->m, r->state->shown)->at;
    struct value f[V_REWINDS_FIELDS] = {[REWINDS_POSITION] = value_int(to.position),
                                        [REWINDS_BRANCH] = value_int(to.branch),
                                        [REWINDS_FROM] = value_int(from.position)};
    r->state->head = r->state->shipped = r->state->shown;
    if (!same_point(from, to))
        replica_tell(r, V_REWINDS, NONE16, f, line);
}

/* Recomputes the leases of `alive`, but discards the records: the rules keep the leases that they know. */
void begin_to_serve(struct replica *r)
{
    uint16_t home = r->m->p->servers[r->m->p->replicas[r->index].server].service;
    if (home == NONE16)
        return;
    turn_open(r);
    if (r->m->p->watched)
        tables_changed(r->view);
    turn_drop(r);
    turn_begin(r);
    sessions_restarted(r->view, home);
    turn_end(r);
}

static void lead(struct replica *r, const struct call *k)
{
    if (k->arg[ARG_MODE] == REPLICA_LOSING_UNAPPLIED)
        drop_unapplied(r, k->line);
    entry_show(r, r->state->head);
    struct log_point fork = head_of(r->m, r->index);
    struct item *entry = entry_add(r, 0, k->line);
    if (entry == NULL || !branch_begin(r, fork, k->line))
        return;
    entry->term = k->arg[ARG_TOKEN] >= 0 ? k->arg[ARG_TOKEN] : r->all->term + 1;
    r->state->primary = 1;
    r->state->source = NONE16;
    item_waits(r, entry);
    struct value f[V_LEADS_FIELDS] = {[LEADS_POSITION] = value_int(entry->at.position),
                                      [LEADS_BRANCH] = value_int(entry->at.branch),
                                      [LEADS_PARENT] = value_int(fork.branch),
                                      [LEADS_TERM] = value_int(entry->term)};
    replica_tell(r, V_LEADS, NONE16, f, k->line);
    ship_later(r, entry);
    if (!time_before(r->m->s, entry->term, r->all->term)) {
        r->all->term = entry->term;
        take_over(r->m, r->index);
    }
    begin_to_serve(r);
}

static bool has_rival(const struct replica *r)
{
    FOR_SET(r->set, i)
    if (i != r->index && r->m->replicas.each[i].primary)
        return true;
    return false;
}

/* Returns false if the call must not be answered now: it waits for fence-first, or a fault has interrupted it. */
static bool promote(struct replica *r, uint16_t call)
{
    const struct call *k = &r->m->calls[call];
    if (r->state->primary)
        return true;
    if (k->arg[ARG_FENCES] &&
        !gate_lets(r->m, GATE_FENCE_FIRST, by_call(k), conjunct_bit(C_NO_OTHER_PRIMARY, has_rival(r))) &&
        fence_others(r, call))
        return false;
    if (!replica_before(r, V_LEADS, NONE16))
        return false;
    lead(r, k);
    return true;
}

/* --- demote, attach, configure ------------------------------------------------------------------------ */

void step_down(struct replica *r, uint32_t line)
{
    if (!r->state->primary)
        return;
    if (sim_process_up(r->m->s, r->process)) {
        for (uint32_t i = 1; i < r->set->services; i++)
            timers_drop(r->m->s, r->m->p->services[r->service + i].thread);
        drop_clients(r);
    }
    FOR_ITEMS(r->m, x)
    {
        if (x->owner != r->index || x->kind == ITEM_FENCE)
            continue;
        timer_stop(r->m, &x->timer);
        x->waits = 0;
    }
    r->state->primary = r->state->fell_back = 0;
    replica_tell(r, V_STEPS_DOWN, NONE16, NULL, line);
}

static void attach(struct replica *r, uint16_t source, uint32_t line)
{
    if (r->state->source == source)
        return;
    step_down(r, line);
    r->state->source = source;
    replica_tell(r, V_FOLLOWS, r->m->p->replicas[source].name, NULL, line);
    if (r->all->current == r->index && r->m->replicas.each[source].primary)
        take_over(r->m, source);
    copy_greet(r);
}

static void configure(struct replica *r, const struct call *k)
{
    if (k->arg[ARG_MODE] == REPLICA_SET_SYNC)
        r->state->sync = (uint8_t)k->arg[ARG_VALUE];
    else if (k->arg[ARG_MODE] == REPLICA_WITHOUT)
        r->state->without |= bit_in_set(r->m, (uint32_t)k->arg[ARG_VALUE]);
    else
        r->state->without &= (uint16_t)~bit_in_set(r->m, (uint32_t)k->arg[ARG_VALUE]);
}

void role_serve(struct replica *r, uint16_t call)
{
    const struct call *k = &r->m->calls[call];
    int64_t token = k->arg[ARG_TOKEN];
    if (token >= 0 && time_before(r->m->s, token, r->state->token + (k->kind == REQ_DEMOTE))) {
        role_refuse(r, call, ERR_STALE_TOKEN);
        return;
    }
    if (k->kind == REQ_ATTACH && k->arg[ARG_VALUE] == r->index) {
        role_refuse(r, call, ERR_REFUSED);
        return;
    }
    if (k->kind == REQ_PROMOTE && !promote(r, call))
        return;
    if (token >= 0)
        r->state->token = token;
    if (k->kind == REQ_DEMOTE) {
        step_down(r, k->line);
        r->state->source = NONE16;
    } else if (k->kind == REQ_ATTACH) {
        attach(r, (uint16_t)k->arg[ARG_VALUE], k->line);
    } else if (k->kind == REQ_CONFIGURE) {
        configure(r, k);
    }
    answer(r, call);
}
