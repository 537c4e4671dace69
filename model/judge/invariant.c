/* SPDX-License-Identifier: MIT
 *
 * invariant.c - what the names in an event stand for, and what a violation notes.
 */
#include "model/judge/invariant.h"

#include <string.h>

#include "model/plan/severity.h"

/* --- what names stand for ------------------------------------------------------------------- */

static void first_wins(uint16_t *field, uint32_t index)
{
    ASSERT(index < NONE16);
    if (*field == NONE16)
        *field = (uint16_t)index;
}

static void name_threads(const struct roster *p, struct judge_name *names)
{
    for (uint16_t i = 0; i < p->n_services; i++) {
        uint16_t thread = p->services[i].thread;
        if (p->actor_of[thread].kind != ACTOR_VOTER)
            continue;
        first_wins(&names[p->sim->threads[thread].name].voter, i);
        first_wins(&names[p->sim->threads[thread].name].lock, p->services[i].lock);
    }
    for (uint32_t i = 0; i < p->n_clients; i++)
        first_wins(&names[p->sim->threads[p->clients[i].thread].name].client, i);
    for (uint32_t i = 0; i < p->sim->n_threads; i++)
        first_wins(&names[p->sim->threads[i].name].process, p->sim->processes[p->sim->threads[i].process].name);
}

static void name_jobs(const struct roster *p, struct judge_name *names)
{
    for (uint32_t i = 0; i < p->n_queues; i++)
        first_wins(&names[p->queues[i].name].queue, i);
    for (uint32_t i = 0; i < p->n_jobs; i++) {
        first_wins(&names[p->jobs[i].object].lock, job_resource(p, i));
        first_wins(&names[p->jobs[i].name].job, job_resource(p, i));
    }
}

/* The rows of a plain table are nothing that can be granted. */
static void name_rows(const struct roster *p, struct judge_name *names)
{
    for (uint32_t i = 0; i < p->n_tables; i++)
        first_wins(&names[p->tables[i].name].table, i);
    for (uint32_t i = 0; i < p->n_rows; i++)
        if (p->tables[p->rows[i].table].kind != TABLE_PLAIN)
            first_wins(&names[p->rows[i].name].lock, row_resource(p, i));
    for (uint32_t i = 0; i < p->n_cells; i++)
        first_wins(&names[p->cells[i].name].reg, p->n_registers + i);
    uint32_t data = p->n_registers;
    for (uint32_t i = 0; i < p->n_rows; i++) {
        const struct table_plan *t = &p->tables[p->rows[i].table];
        for (uint32_t column = 0; column < t->columns; column++) {
            struct judge_name *cell = &names[p->cells[cell_at(p, i, column)].name];
            if (column_is_data(p, t, column))
                first_wins(&cell->data, data++);
            else if (column_has_meaning(t, column))
                first_wins(&cell->meant, row_resource(p, i));
        }
    }
}

uint32_t judge_data_count(const struct roster *p)
{
    uint32_t n = p->n_registers;
    for (uint32_t i = 0; i < p->n_tables; i++)
        for (uint32_t column = 0; column < p->tables[i].columns; column++)
            n += column_is_data(p, &p->tables[i], column) ? p->tables[i].rows : 0;
    return n;
}

void judge_prepare(const struct roster *p, struct judge_name *names)
{
    memset(names, 0xff, p->sim->names->n * sizeof *names); /* NONE16 in each field */
    for (uint16_t i = 0; i < p->n_locks; i++)
        first_wins(&names[p->locks[i].name].lock, i);
    for (uint16_t i = 0; i < p->n_stores; i++)
        first_wins(&names[p->stores[i].name].store, i);
    for (uint16_t i = 0; i < p->n_registers; i++) {
        first_wins(&names[p->registers[i].name].reg, i);
        first_wins(&names[p->registers[i].name].data, i);
    }
    name_jobs(p, names);
    name_rows(p, names);
    name_threads(p, names); /* behind the locks: a lock's name is not a voter's */
}

/* --- what a record is about ----------------------------------------------------------------- */

const uint8_t judge_of_field[VERBS] = {
    [V_GRANTS] = 1 + GRANTS_OF,     [V_EXTENDS] = 1 + EXTENDS_OF,
    [V_EXPIRES] = 1 + EXPIRES_OF,   [V_FREES] = 1 + FREES_OF,
    [V_FINISHES] = 1 + FINISHES_OF, [V_RETURNS] = 1 + RETURNS_OF,
    [V_LAPSES] = 1 + LAPSES_OF,     [V_REFUSES] = 1 + REFUSES_OF,
    [V_ERASES] = 1 + ERASES_OF,     [V_DEAD_LETTERS] = 1 + DEAD_LETTERS_OF,
    [V_REWRITES] = 1 + REWRITES_OF,
};

uint16_t judge_named(const struct judge *j, const struct record *r, uint32_t field)
{
    const struct judge_name *name = &j->names[r->field[field]];
    return r->tag[field] == TAG_TEXT ? name->job : name->lock;
}

name_id judge_resource_name(const struct judge *j, const struct record *r)
{
    uint16_t resource = judge_resource(j, r);
    ASSERT(resource != NONE16);
    return is_lock(j->p, resource) ? r->actor : resource_name(j->p, resource);
}

struct who judge_doer(const struct judge *j, const struct record *r)
{
    name_id name = record_has(r, T_BY) ? (name_id)r->field[T_BY] : r->object;
    name_id process = name == NONE16 ? NONE16 : judge_process(j, name);
    return (struct who){process == NONE16 ? name : process, (uint16_t)r->field[T_BY_START]};
}

static const struct table_plan *table_of(const struct roster *p, uint32_t row)
{
    return &p->tables[p->rows[row].table];
}

bool judge_is_job(const struct judge *j, uint16_t resource)
{
    if (!is_row(j->p, resource))
        return is_job(j->p, resource);
    return table_of(j->p, resource - j->p->n_locks - j->p->n_jobs)->kind == TABLE_QUEUE;
}

static bool row_begins_done(const struct roster *p, uint32_t row)
{
    const struct table_plan *t = table_of(p, row);
    if (t->state == NONE16)
        return false;
    const struct cell_plan *c = &p->cells[t->first_cell + (row - t->first_row) * t->columns + t->state];
    return judge_is_done(p, t, (struct value){c->v, c->tag});
}

enum inv_phase judge_phase(const struct judge *j, uint16_t resource)
{
    const struct roster *p = j->p;
    const struct inv_job *job = judge_job(j, resource);
    if (job->phase != INV_PLANNED)
        return (enum inv_phase)job->phase;
    if (is_job(p, resource))
        return p->jobs[resource - p->n_locks].listed ? INV_OPEN : INV_ABSENT;
    uint32_t row = resource - p->n_locks - p->n_jobs;
    if (!p->rows[row].listed)
        return INV_ABSENT;
    return row_begins_done(p, row) ? INV_FINAL : INV_OPEN;
}

uint16_t judge_asked(const struct judge *j, uint16_t resource)
{
    if (is_lock(j->p, resource))
        return (uint16_t)(1 + resource);
    if (is_job(j->p, resource))
        return (uint16_t)(1 + j->p->n_locks + j->p->jobs[resource - j->p->n_locks].queue);
    return 0;
}

name_id judge_client_node(const struct judge *j, uint32_t client)
{
    const struct sim_plan *sim = j->p->sim;
    return sim->processes[sim->threads[j->p->clients[client].thread].process].name;
}

bool judge_is_dead(const struct judge *j, struct who who)
{
    for (uint32_t i = 0; i < j->p->n_clients; i++)
        if (j->m.crashed[i] != 0 && judge_client_node(j, i) == who.name)
            return who.start <= j->m.crashed[i];
    return false;
}

bool judge_for_holder(const struct judge *j, const struct record *r)
{
    uint16_t speaks = j->m.state->speaks;
    return (speaks == SPEAKS_FOR_HOLDER || speaks == SPEAKS_AS_HEIR) && is_row(j->p, judge_resource(j, r));
}

/* A late release is not meant here: it takes the grant from an heir that counts on it. */
bool judge_by_forebear(const struct judge *j, const struct record *r)
{
    uint16_t resource = judge_resource(j, r);
    const struct inv_lock *l = &j->m.locks[resource];
    if ((r->verb != V_EXTENDS && r->verb != V_FINISHES) || !is_row(j->p, resource) || !l->record ||
        l->ended > INV_LAPSED)
        return false;
    struct who by = judge_doer(j, r);
    int token = r->verb == V_EXTENDS ? EXTENDS_BY_TOKEN : FINISHES_BY_TOKEN;
    return by.name == l->holder.name && by.start >= judge_first_start(l) && by.start < l->holder.start &&
           (!record_has(r, token) || record_token(r, token) == l->last_token);
}

void judge_lease_seen(struct judge *j, const struct record *r, ns lease)
{
    uint16_t table = j->names[r->actor].table;
    lease = time_earlier(j->gauging, lease, NS_MAX); /* no run is longer, and twice this still fits */
    if (table != NONE16 && time_before(j->gauging, j->m.voters[j->p->tables[table].service].longest, lease))
        j->m.voters[j->p->tables[table].service].longest = lease;
    j->m.state->longest = time_later(j->gauging, j->m.state->longest, lease);
}

ns judge_longest_lease(const struct judge *j)
{
    ns longest = 0;
    for (uint32_t i = 0; i < j->p->n_locks; i++)
        longest = j->p->locks[i].ttl > longest ? j->p->locks[i].ttl : longest;
    for (uint32_t i = 0; i < j->p->n_queues; i++)
        longest = j->p->queues[i].lease > longest ? j->p->queues[i].lease : longest;
    return time_later(j->gauging, longest, j->m.state->longest);
}

/* --- what a violation notes ------------------------------------------------------------------ */

/* One write can break several rules, over several records: all have its time and its node. */
static void note_together(struct judge *j, enum invariant i, ns at, name_id node)
{
    struct invariant_state *state = j->m.state;
    if (state->over || !time_same(j->gauging, state->broke_at, at) || state->broke_by != node)
        state->broke = 0;
    state->broke_at = at;
    state->broke_by = node;
    state->broke |= RULE_BIT(i);
    for (uint32_t k = 0; k < state->n_violations && !state->over; k++)
        if (time_same(j->gauging, state->violations[k].at, at) && state->violations[k].node == node &&
            state->violations[k].invariant < INVARIANTS)
            state->together[state->violations[k].invariant] |= state->broke;
}

void violation_add(struct judge *j, struct violation v)
{
    struct invariant_state *state = j->m.state;
    state->broken |= UINT64_C(1) << v.invariant;
    if (state->n_violations < RULES - 1) /* the last place is for `linearizable`, which the runner adds */
        state->violations[state->n_violations++] = v;
}

/* Harm at one lock must not hide behind a harmless violation at another. Leaders of two terms matter least. */
static uint32_t weight_of(const struct judge *j, enum invariant i, name_id resource)
{
    const uint32_t circumstances = resource == NONE16 ? 0 : circumstances_of_lock(j->p, judge_lock(j, resource));
    if (severity_table[i].raised_by & circumstances)
        return 2;
    return OVERLAP_RULES >> i & 1 && !(circumstances & OF_LEADERSHIP) ? 1 : 0;
}

void violated(struct judge *j, enum invariant i, const struct record *r, uint32_t number, uint32_t other, name_id node,
              name_id resource)
{
    struct invariant_state *state = j->m.state;
    note_together(j, i, r->at, node);
    const uint32_t weight = weight_of(j, i, resource);
    const rule_set known = weight == 0 ? state->broken : state->broken_above[weight - 1];
    if ((known | j->p->hidden_rules) >> i & 1)
        return;
    if (!(state->broken >> i & 1))
        state->together[i] = state->broke;
    for (uint32_t k = 0; k < weight; k++)
        state->broken_above[k] |= RULE_BIT(i);
    violation_add(j, (struct violation){r->at, i, number, other, node, resource});
}

void violated_at_end(struct judge *j, enum invariant i, ns now, uint32_t one, uint32_t another, name_id node,
                     name_id resource)
{
    struct record end = {.at = now};
    violated(j, i, &end, one > another ? one : another, one > another ? another : one, node, resource);
}
