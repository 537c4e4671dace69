/* SPDX-License-Identifier: MIT
 *
 * history_roles.c - the spans on a replica's lane: its role, its log, and its data while it is a primary. history.h
 * defines the terms.
 *
 * Each replica of a server has its own version of a row or register, but the other parts of the fold know only
 * h->names[].latest. So view() swaps in the states of the replica on which a record happens, before those parts see it.
 *
 *  1. Between two records, `names` has the states of the current primary. So a belief is true if that primary agrees.
 *  2. The trace reports a write only once, and not for each copy. So inherit() gives a new primary the states that the
 *     writes in its log have made.
 */
#include "scenarios/src/history/history_part.h"

#include "model/judge/invariant.h"

/* --- data -------------------------------------------------------------------------------------------- */

/* The server of a register, row or cell; NONE16: it has no replicas, or the name is something else. */
static uint16_t server_of(const struct history *h, name_id name)
{
    const struct roster *p = h->roster;
    uint16_t table = history_table(h, name), reg = history_name(h, name)->reg;
    if (reg != NONE16)
        return set_of_service(p, p->stores[p->registers[reg].store].service);
    return table == NONE16 ? NONE16 : set_of_service(p, p->tables[table].service);
}

/* Points the names of the server's stores and tables at this replica's lane. */
static void place_services(struct history *h, uint16_t replica)
{
    const struct roster *p = h->roster;
    for (uint32_t i = 1; i < set_of_replica(p, replica)->services; i++) {
        const struct service_plan *s = &p->services[p->replicas[replica].service + i];
        if (p->actor_of[s->thread].kind == ACTOR_STORE)
            h->names[p->stores[s->store].name].lane = h->replicas[replica].lane;
        else
            h->names[p->tables[s->table].name].lane = h->replicas[replica].lane;
    }
    h->viewed[p->replicas[replica].set] = replica;
}

static void view(struct history *h, uint16_t replica)
{
    uint16_t server = h->roster->replicas[replica].set, old = h->viewed[server];
    if (old == replica)
        return;
    for (uint32_t name = 0; name < h->roster->sim->names->n; name++) {
        if (server_of(h, (name_id)name) != server)
            continue;
        h->replicas[old].latest[name] = h->names[name].latest;
        h->names[name].latest = h->replicas[replica].latest[name];
    }
    place_services(h, replica);
}

/* Switches to the record's replica, and sets h->entry. The effects of a write are the records that directly follow
 * its `confirms`, on the same lane and at the same time. */
void history_enter_replica(struct history *h, const struct record *r)
{
    if (r->verb == V_CONFIRMS)
        h->entry = record_entry(r);
    else if (r->on == 0 || h->number == 1 || r[-1].at != r->at || history_lane(h, r - 1) != history_lane(h, r))
        h->entry = (struct log_point){0, 0};
    if (r->on != 0)
        view(h, h->lanes[history_lane(h, r)].index);
}

/* The write that made this state. A lease runs out without a write, so a lapsed span takes that of its predecessor. */
static struct log_point made_by(const struct span *s)
{
    while (s->made.position == 0 && s->lapsed && s->before != NULL)
        s = s->before;
    return s->made;
}

static bool is_state(const struct span *s) { return s->kind >= SPAN_ATTEMPT && s->kind <= SPAN_VALUE; }

/* The newest state of one name among the writes that a replica has. */
struct heir {
    const struct span *state; /* NULL: the name has none */
    uint32_t position;        /* of the write that said so */
};

/* Begins a copy of the newest span of each name, among the spans whose writes are in this replica's log. */
static void inherit(struct history *h, uint16_t replica)
{
    const struct log_point *forks = server_log_of(&h->logs, replica)->forks.row, head = h->logs.head[replica];
    struct heir *heirs = arena_alloc(&h->arena, h->roster->sim->names->n * sizeof *heirs);
    for (const struct span *s = h->spans; s != NULL && heirs != NULL; s = s->next) {
        struct log_point made = made_by(s);
        if (!is_state(s) || server_of(h, s->of) != h->roster->replicas[replica].set)
            continue;
        if (made.position != 0 && made.position >= heirs[s->of].position && history_has(forks, head, made))
            heirs[s->of] = (struct heir){s, made.position};
        if (s->gone.position > heirs[s->of].position && history_has(forks, head, s->gone))
            heirs[s->of] = (struct heir){NULL, s->gone.position};
    }
    for (uint32_t name = 0; heirs != NULL && name < h->roster->sim->names->n; name++) {
        const struct span *old = heirs[name].state;
        if (old == NULL)
            continue;
        struct span *s = span_begin(h, old->kind, h->replicas[replica].lane, old->who, old->of);
        s->token = old->token;
        s->first_token = old->first_token;
        s->value = old->value;
        s->lapsed = old->lapsed;
        s->made = made_by(old);
        span_replace(h, old->of, s);
    }
}

/* Ends the spans of a replica's data, and rebuilds them from its log if it serves. A state that is not in the log,
 * which a standby can grant too, is left to end by its own records. */
static void show_data(struct history *h, uint16_t replica, bool serves)
{
    view(h, replica);
    for (int kind = SPAN_ATTEMPT; kind <= SPAN_VALUE; kind++)
        FOR_OPEN (s, h, kind)
            if (s->lane == h->replicas[replica].lane && made_by(s).position != 0)
                span_end(h, s);
    if (serves)
        inherit(h, replica);
    h->replicas[replica].serves = serves;
}

/* --- roles and logs ---------------------------------------------------------------------------------- */

static bool runs_as_primary(const struct history *h, uint32_t replica)
{
    return h->logs.primaries & ~h->logs.down & replica_bit(replica);
}

static void show_role(struct history *h, uint16_t replica)
{
    const struct replica_set *set = set_of_replica(h->roster, replica);
    struct replica_view *v = &h->replicas[replica];
    bool primary = runs_as_primary(h, replica), down = h->logs.down & replica_bit(replica);
    uint32_t other = primary ? NONE16 : v->source;
    for (uint32_t i = set->first; primary && i < set->first + set->n; i++)
        other = i != replica && runs_as_primary(h, i) ? i : other;
    enum span_kind kind = !primary ? SPAN_STANDBY : other == NONE16 ? SPAN_PRIMARY : SPAN_RIVAL;
    uint16_t who = other == NONE16 ? NONE16 : h->replicas[other].lane;
    if (!down && span_is_open(v->role) && v->role->kind == kind && v->role->who == who)
        return;
    span_end(h, v->role);
    if (!down)
        v->role = span_begin(h, kind, v->lane, who, NONE16);
}

static void show_log(struct history *h, uint16_t replica)
{
    struct replica_view *v = &h->replicas[replica];
    uint32_t last = last_write_on(&h->logs, replica);
    if (v->log != NULL && v->log->key == last && v->log->value.v == h->logs.head[replica].position)
        return;
    span_end(h, v->log);
    v->log = span_begin(h, SPAN_LOG, v->lane, NONE16, NONE16);
    v->log->key = last;
    v->log->value = (struct value){h->logs.head[replica].position, TAG_INT};
}

/* Whether a standby obeys this `demote` message. Only a refusal has a record, so this looks ahead for one. */
static bool is_obeyed_demotion(const struct history *h, const struct record *r)
{
    if (r->verb != V_RECEIVES || field_name(r, RECEIVES_WHAT) != h->roster->what[WHAT_DEMOTE] ||
        r->tag[RECEIVES_BOUNCED] != TAG_NONE)
        return false;
    for (const struct record *next = r + 1; next < h->records + h->n_records; next++)
        if (next->cause == h->number)
            return next->verb != V_REFUSES;
    return false;
}

static void of_replica(struct history *h, uint16_t replica, const struct record *r)
{
    const struct replica_set *set = set_of_replica(h->roster, replica);
    if (r->verb == V_FOLLOWS)
        h->replicas[replica].source = replica_named(h->roster, r->object);
    else if (r->verb == V_LEADS || is_obeyed_demotion(h, r))
        h->replicas[replica].source = NONE16;
    if (r->verb >= V_LOGS)
        show_log(h, replica);
    for (uint16_t i = set->first; i < set->first + set->n; i++) {
        bool serves = runs_as_primary(h, i) || server_log_of(&h->logs, i)->current == i;
        bool turns = i == replica && (r->verb == V_LEADS || r->verb == V_REWINDS || r->verb == V_DISCARDS);
        show_role(h, i);
        if (serves != h->replicas[i].serves || (serves && turns))
            show_data(h, i, serves);
    }
}

void history_roles(struct history *h, const struct record *r)
{
    uint16_t lane = history_lane(h, r);
    replica_logs_step(&h->logs, r, h->number, &h->arena);
    if (lane == NONE16 || h->lanes[lane].kind != LANE_REPLICA)
        return;
    uint16_t replica = h->lanes[lane].index;
    if (r->actor == h->lanes[lane].name && !h->arena.failed)
        of_replica(h, replica, r);
    uint16_t current = server_log_of(&h->logs, replica)->current;
    view(h, current);
    if (r->verb == V_LAPSES && replica != current) /* only the replica that gave the lease records its lapse */
        history_grants(h, r);
}

void history_roles_start(struct history *h)
{
    const struct roster *p = h->roster;
    replica_logs_start(&h->logs, p, &h->arena);
    h->replicas = arena_alloc(&h->arena, p->n_replicas * sizeof *h->replicas);
    for (uint16_t i = 0; i < p->n_replicas && !h->arena.failed; i++) {
        uint16_t first = set_of_replica(p, i)->first;
        h->replicas[i] = (struct replica_view){
            .latest = arena_alloc(&h->arena, p->sim->names->n * sizeof(struct span *)),
            .lane = lane_of(h, p->replicas[i].name),
            .source = i == first ? NONE16 : first,
            .serves = i == first};
        if (i == first)
            place_services(h, i);
        show_role(h, i);
        show_log(h, i);
    }
}
