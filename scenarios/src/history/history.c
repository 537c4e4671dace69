/* SPDX-License-Identifier: MIT
 *
 * history.c - builds a history in one pass over a trace. history.h defines the terms.
 *
 * history_begin() makes the lanes, and a table that says what each name in the trace stands for. history_step()
 * advances the time to the next record, and hands that record to each part (history_part.h). All spans are in one list
 * in the order of their beginning. The spans under way are also in a list for their kind, h->open[kind].
 */
#include "scenarios/src/history/history_part.h"

#include "model/judge/invariant.h"

/* --- spans ------------------------------------------------------------------------------------------- */

struct span *span_begin(struct history *h, enum span_kind kind, uint16_t lane, uint16_t who, name_id of)
{
    struct span *s = arena_alloc(&h->arena, sizeof *s);
    if (s == NULL)
        return &h->spare;
    *s = (struct span){.from = h->now,
                       .to = h->end,
                       .next_open = h->open[kind],
                       .made = h->entry,
                       .id = h->n_spans++,
                       .first = h->number,
                       .key = who,
                       .of = of,
                       .lane = lane,
                       .who = who,
                       .kind = (uint8_t)kind};
    *(h->newest == NULL ? &h->spans : &h->newest->next) = s;
    h->newest = h->open[kind] = s;
    return s;
}

void span_end(struct history *h, struct span *s)
{
    if (!span_is_open(s) || s == &h->spare)
        return;
    s->to = h->now;
    s->last = h->number;
    s->gone = h->entry;
    struct span **link = &h->open[s->kind];
    while (*link != s)
        link = &(*link)->next_open;
    *link = s->next_open;
}

struct span *span_replace(struct history *h, name_id name, struct span *s)
{
    s->before = h->names[name].latest;
    span_end(h, s->before);
    h->names[name].latest = s;
    return s;
}

struct span *span_find(const struct history *h, enum span_kind kind, uint32_t key, name_id of)
{
    FOR_OPEN (s, h, kind)
        if (s->key == key && s->of == of)
            return s;
    return NULL;
}

/* --- lanes and names --------------------------------------------------------------------------------- */

static const struct name_ref nothing = {NULL, NONE16, NONE16, NONE16, NONE16, NONE16, NONE16, NONE16, NONE16, NONE16};

const struct name_ref *history_name(const struct history *h, name_id name)
{
    return name == NONE16 ? &nothing : &h->names[name];
}

uint16_t history_resource(const struct history *h, const struct record *r)
{
    int of = judge_of_field[r->verb] - 1;
    if (of < 0 || r->tag[of] == TAG_NONE)
        return h->names[r->actor].resource;
    return r->tag[of] == TAG_TEXT ? h->names[r->field[of]].job : h->names[r->field[of]].resource;
}

bool history_is_quorum(const struct history *h, uint16_t resource)
{
    return is_lock(h->roster, resource) && h->roster->locks[resource].kind == LOCK_QUORUM;
}

uint16_t history_table(const struct history *h, name_id name)
{
    const struct name_ref *n = history_name(h, name);
    uint32_t row = n->row == NONE16 && is_row(h->roster, n->resource) ? n->resource - row_resource(h->roster, 0)
                                                                      : n->row;
    return row == NONE16 ? NONE16 : h->roster->rows[row].table;
}

name_id history_answered_by(const struct history *h, uint32_t number)
{
    for (; number != 0 && h->roster->n_replicas > 0; number = history_record(h, number)->cause) {
        const struct record *r = history_record(h, number);
        uint16_t from = r->verb == V_RECEIVES ? lane_of(h, field_name(r, RECEIVES_FROM)) : NONE16;
        if (from != NONE16)
            return h->lanes[from].kind == LANE_REPLICA ? h->lanes[from].name : NONE16;
    }
    return NONE16;
}

/* The process of a replica's power switch, or NONE16. */
static uint16_t switch_of(const struct roster *p, const struct replica_plan *r)
{
    return r->power == NONE16 ? NONE16 : p->sim->threads[p->services[r->power].thread].process;
}

/* Whether any fault hits this actor or one of its messages. The verbs before V_RECEIVES are those of faults. */
static bool is_hit(const struct history *h, name_id name)
{
    for (const struct record *r = h->records; r < h->records + h->n_records; r++) {
        bool on_message = r->verb == V_LOSES || r->verb == V_HOLDS || r->verb == V_DELAYS || r->verb == V_DUPLICATES ||
                          r->verb == V_REORDERS;
        if (on_message ? r->object == name || field_name(r, FIELD_TO) == name
                       : r->verb < V_RECEIVES && r->actor == name)
            return true;
    }
    return false;
}

/* The process whose lane shows this process: its replica, or else the process itself. */
static uint16_t host_of(const struct history *h, uint16_t process)
{
    const struct roster *p = h->roster;
    for (uint32_t i = 0; i < p->n_replicas; i++)
        if (p->replicas[i].programs == process ||
            (switch_of(p, &p->replicas[i]) == process && !is_hit(h, p->sim->processes[process].name)))
            return process_of_replica(p, i);
    return process;
}

static struct lane process_lane(const struct roster *p, uint16_t process)
{
    static const uint16_t kinds[ACTOR_KINDS] = {
        [ACTOR_CENTRAL] = LANE_LOCK, [ACTOR_VOTER] = LANE_VOTER,     [ACTOR_QUEUE] = LANE_QUEUE,
        [ACTOR_STORE] = LANE_STORE,  [ACTOR_TABLE] = LANE_TABLE,     [ACTOR_CLIENT] = LANE_CLIENT,
        [ACTOR_IDLE] = LANE_NODE,    [ACTOR_REPLICA] = LANE_REPLICA, [ACTOR_POWER] = LANE_NODE};
    const struct process_plan *plan = &p->sim->processes[process];
    const struct actor *a = &p->actor_of[plan->first_thread];
    struct lane lane = {plan->name, kinds[a->kind], process, plan->machine, a->service, NONE16};
    if (a->service == NONE16)
        return lane;
    const struct service_plan *s = &p->services[a->service];
    lane.index = a->kind == ACTOR_STORE   ? s->store
                 : a->kind == ACTOR_QUEUE ? s->queue
                 : a->kind == ACTOR_TABLE ? s->table
                 : s->replica != 0        ? (uint16_t)(s->replica - 1)
                                          : s->lock;
    return lane;
}

/* Lanes of one kind keep the order of the file. Clients and nodes count as one kind. */
static void make_lanes(struct history *h)
{
    const struct roster *p = h->roster;
    for (int kind = 0; kind < LANE_KINDS; kind++) {
        for (uint16_t i = 0; i < p->sim->n_processes; i++) {
            struct lane lane = process_lane(p, i);
            if ((lane.kind == LANE_NODE ? LANE_CLIENT : lane.kind) == kind && host_of(h, i) == i)
                h->lanes[h->n_lanes++] = lane;
        }
        for (uint16_t i = 0; kind == LANE_LOCK && i < p->n_locks; i++)
            if (history_is_quorum(h, i) || is_custom(p, i))
                h->lanes[h->n_lanes++] = (struct lane){p->locks[i].name, LANE_LOCK, NONE16, NONE16, NONE16, i};
    }
}

/* Machines come first, so that a process with the name of its machine wins. */
static void name_actors(struct history *h)
{
    const struct sim_plan *sim = h->roster->sim;
    for (uint16_t i = 0; i < sim->n_machines; i++)
        h->names[sim->machines[i].name].machine = i;
    for (uint32_t i = 0; i < h->n_lanes; i++) {
        if (h->lanes[i].machine == NONE16)
            continue;
        struct name_ref *n = &h->names[sim->machines[h->lanes[i].machine].name];
        n->lane = i < n->lane ? (uint16_t)i : n->lane;
        n->process = h->lanes[i].process < n->process ? h->lanes[i].process : n->process;
    }
    for (uint32_t i = 0; i < h->n_lanes; i++) {
        struct name_ref *n = &h->names[h->lanes[i].name];
        n->lane = (uint16_t)i;
        n->process = h->lanes[i].process;
        if (h->lanes[i].kind <= LANE_VOTER)
            n->resource = h->lanes[i].index;
    }
    for (uint16_t i = 0; h->roster->n_replicas > 0 && i < sim->n_processes; i++) {
        uint16_t host = host_of(h, i);
        if (host == i)
            continue;
        h->names[sim->processes[i].name].lane = lane_of(h, sim->processes[host].name);
        h->names[sim->processes[i].name].process = i;
    }
    for (uint32_t i = 0; i < sim->n_threads; i++) {
        const struct thread_plan *t = &sim->threads[i];
        h->names[t->name].lane = h->names[t->alone].lane = lane_of(h, sim->processes[t->process].name);
        h->names[t->name].process = h->names[t->alone].process = t->process;
    }
    for (uint32_t i = 0; i < h->roster->n_replicas; i++) /* a replica's main program has the replica's name too */
        h->names[h->roster->replicas[i].name].process = process_of_replica(h->roster, i);
    for (uint16_t i = 0; i < h->roster->n_clients; i++)
        h->names[sim->threads[h->roster->clients[i].thread].name].client = i;
}

static void name_data(struct history *h)
{
    const struct roster *p = h->roster;
    for (uint16_t i = 0; i < p->n_jobs; i++)
        h->names[p->jobs[i].object].resource = h->names[p->jobs[i].name].job = job_resource(p, i);
    for (uint16_t i = 0; i < p->n_registers; i++)
        h->names[p->registers[i].name].reg = i;
    for (uint16_t row = 0; row < p->n_rows; row++) {
        h->names[p->rows[row].name].resource = row_resource(p, row);
        for (uint16_t column = 0; column < p->tables[p->rows[row].table].columns; column++) {
            struct name_ref *cell = &h->names[p->cells[cell_at(p, row, column)].name];
            cell->row = row;
            cell->column = column;
        }
    }
}

/* --- the walk ---------------------------------------------------------------------------------------- */

bool history_begin(struct history *h, const struct roster *roster, const struct record *records, uint32_t n, ns end)
{
    const struct sim_plan *sim = roster->sim;
    *h = (struct history){.roster = roster, .end = end, .records = records, .n_records = n, .entry = LOG_START};
    h->lanes = arena_alloc(&h->arena, (sim->n_processes + h->roster->n_locks) * sizeof *h->lanes);
    h->names = arena_alloc(&h->arena, sim->names->n * sizeof *h->names);
    h->clocks = arena_alloc(&h->arena, sim->n_machines * sizeof *h->clocks);
    h->bad_news = arena_alloc(&h->arena, h->roster->n_clients * sizeof *h->bad_news);
    if (h->arena.failed)
        return false;
    for (uint32_t i = 0; i < sim->names->n; i++)
        h->names[i] = nothing;
    make_lanes(h);
    name_actors(h);
    name_data(h);
    history_roles_start(h);
    if (h->arena.failed)
        return false;
    history_grants_start(h);
    history_stores_start(h);
    history_faults_start(h);
    for (uint32_t i = 0; i < h->n_lanes; i++)
        history_clients_start(h, i);
    return !h->arena.failed;
}

static void pass(struct history *h, ns to)
{
    if (to <= h->now)
        return;
    history_clients_pass(h, to);
    history_faults_pass(h, to);
    h->now = to;
}

bool history_step(struct history *h)
{
    const struct record *r = history_record(h, h->number + 1);
    pass(h, r->at);
    h->number++;
    history_enter_replica(h, r);
    history_grants(h, r);
    history_stores(h, r);
    history_clients(h, r);
    history_faults(h, r);
    history_roles(h, r);
    return !h->arena.failed;
}

bool history_fold(struct history *h, const struct roster *roster, const struct record *records, uint32_t n, ns end)
{
    bool good = history_begin(h, roster, records, n, end);
    while (good && h->number < h->n_records)
        good = history_step(h);
    if (!good)
        return false;
    pass(h, end);
    replica_logs_end(&h->logs);
    return !h->arena.failed;
}

void history_free(struct history *h) { arena_free(&h->arena); }
