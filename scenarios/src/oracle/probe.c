/* SPDX-License-Identifier: MIT
 *
 * probe.c - trial runs that answer what static analysis cannot. result_part.h defines the words.
 *
 *     probe_endless()         Which subjects never settle, such as a heartbeat counter? It watches a long run without
 *                             faults, and leaves out what still changes in the second half.
 *     probe_calm()            What is the result of the calm run?
 *     result_try_restarts()   What is done a second time if each worker restarts after it has finished?
 *     probe_future()          Is a run *stuck*: after the faults, does a worker ask for a lock or a primary for ever?
 *
 * Each probe is bounded both in simulated time and in events. Probes overwrite j->scratch.
 */
#include <stdlib.h>

#include "model/program/access.h"
#include "model/program/graph.h"
#include "model/program/summary.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/result_part.h"

/* Resets j->plain, and starts the worker with process number `only`, or all workers if that is NONE32. */
static void start_workers(struct result_judge *j, uint32_t only)
{
    const struct sim_plan *plan = &j->c->sim;
    struct observer *o = &j->plain;
    observer_reset(o);
    for (uint16_t i = 0; i < (uint16_t)plan->n_processes; i++)
        if (j->is_worker[i] && (only == NONE32 || only == i))
            sim_start(o->r->sim, i);
}

/* --- places that never stop changing --------------------------------------------------------------------------- */

enum { NEVER_SETTLES = 1, KEEPS_GROWING = 2 }; /* bits of result_judge.never_settles */

struct history {
    ns changed, grew;    /* when the subject last changed, and last left the range below */
    int64_t least, most; /* the range of its numbers so far */
    bool has_numbers;
};

static void note_change(const struct subjects *x, const struct result_pair *pair, ns now, struct history *all)
{
    struct history *h = &all[subject_of_place(x, pair->place)];
    uint16_t kind = pair->place.kind;
    bool counts = kind == PLACE_KEY || kind == PLACE_CELL || (kind == PLACE_EFFECT && pair->place.tag == TAG_NONE);
    h->changed = now;
    if (!counts || pair->b.tag != TAG_INT || (h->has_numbers && h->least <= pair->b.v && pair->b.v <= h->most))
        return;
    h->least = h->has_numbers && h->least < pair->b.v ? h->least : pair->b.v;
    h->most = h->has_numbers && h->most > pair->b.v ? h->most : pair->b.v;
    h->has_numbers = true;
    h->grew = now;
}

static void watch_changes(struct result_judge *j, ns until, struct history *all)
{
    struct observer *o = &j->plain;
    struct result *before = &j->scratch[0], *now = &j->scratch[1];
    result_read(&j->subjects, o->r->sim, before);
    for (uint64_t end = o->events + PROBE_EVENTS; o->events < end && observer_step(o, until);) {
        if (o->client == NONE16 || !(o->roles[o->pc] & STEP_CHANGES))
            continue;
        result_read(&j->subjects, o->r->sim, now);
        if (now->hash == before->hash)
            continue;
        struct result_pair pair;
        for (uint32_t i = 0, k = 0; result_next_pair(before, now, &i, &k, &pair);)
            if (result_pair_differs(&pair))
                note_change(&j->subjects, &pair, sim_now(o->r->sim), all);
        idle_look_later(&o->r->idler, o->r->sim);
        struct result *older = before;
        before = now;
        now = older;
    }
}

/* Whether the subject (NONE32: any) is written in a loop without a count, or by a program that restarts itself. No
 * other subject can change for ever. */
static bool may_be_endless(const struct subjects *x, uint32_t subject)
{
    const struct model_plan *p = x->p;
    for (uint32_t end = 0; end < p->n_code; end++) {
        const struct instr *k = &p->code[end];
        if (!(x->roles[end] & STEP_ENDS_ROUND) || !(step_repeats_uncounted(k) || step_ends_thread(k)))
            continue;
        for (uint32_t pc = step_ends_thread(k) ? 0 : k->jump; pc < end; pc++) {
            uint32_t cursor = 0, value, target;
            while (x->of_user[pc] && (target = step_target(x, &p->code[pc], &cursor, &value)) != NONE32)
                if (target == subject || subject == NONE32)
                    return true;
        }
    }
    return false;
}

static void mark_endless(struct subjects *x, uint32_t subject, bool grows)
{
    const struct table_plan *t = subject >= x->tables && subject < x->queues ? &x->p->tables[subject - x->tables]
                                                                             : NULL;
    x->left_out[subject] = LEFT_UNSETTLED;
    x->traits[subject] |= grows ? TRAIT_GROWS : 0;
    for (uint32_t i = 0; t != NULL && i < t->columns; i++)
        if (x->left_out[x->columns + t->first_column + i] == LEFT_IN)
            x->left_out[x->columns + t->first_column + i] = LEFT_UNSETTLED;
}

/* A shortcut for a keepalive timer that may be hours long. Only a fault starts that timer, so it is enough that the
 * data settles within the other timers. */
static bool settles_before_keepalive(struct result_judge *j, struct history *all)
{
    if (j->flow->far_keepalive == 0 || j->flow->near_recovery >= j->flow->far_keepalive)
        return false;
    watch_changes(j, observer_later(&j->plain, PROBE_SETTLES * j->flow->near_recovery), all);
    for (uint32_t subject = 0; subject < j->subjects.n; subject++)
        if (all[subject].changed > sim_now(j->plain.r->sim) / 2)
            return false;
    return true;
}

/* A standby changes nothing while its leader runs, so each worker also runs alone. */
static void watch_for_endless(struct result_judge *j)
{
    const struct subjects *x = &j->subjects;
    struct history *all = arena_alloc(&j->arena, (x->n + 1) * sizeof *all);
    if (all == NULL || !may_be_endless(x, NONE32))
        return;
    for (uint32_t i = 0; i <= j->scope.workers && i <= RESULT_WORKERS_MAX; i++) {
        memset(all, 0, x->n * sizeof *all);
        start_workers(j, i == 0 ? NONE32 : j->worker[i - 1]);
        if (settles_before_keepalive(j, all))
            continue;
        const ns watch = j->scope.settle < NS_MAX / PROBE_SETTLES ? PROBE_SETTLES * j->scope.settle : NS_MAX;
        watch_changes(j, observer_later(&j->plain, watch), all);
        ns half = sim_now(j->plain.r->sim) / 2;
        for (uint32_t subject = 0; subject < x->n; subject++)
            if (all[subject].changed > half && (subject >= x->columns || may_be_endless(x, subject)))
                j->never_settles[subject] |= NEVER_SETTLES | (all[subject].grew > half ? KEEPS_GROWING : 0);
    }
}

void probe_endless(struct result_judge *j, const struct result_judge *like)
{
    struct subjects *x = &j->subjects;
    j->never_settles = arena_alloc(&j->arena, x->n + 1);
    if (j->never_settles == NULL)
        return;
    if (like != NULL && like->subjects.n == x->n)
        memcpy(j->never_settles, like->never_settles, x->n);
    else
        watch_for_endless(j);
    for (uint32_t subject = 0; subject < x->n; subject++)
        if (j->never_settles[subject] != 0)
            mark_endless(x, subject, j->never_settles[subject] & KEEPS_GROWING);
}

uint64_t result_hash_of_unsettled(const struct result_judge *j)
{
    uint64_t hash = 0;
    for (uint32_t subject = 0; subject < j->subjects.n; subject++)
        hash = hash_step(hash, j->never_settles[subject]);
    return hash;
}

/* --- the run without faults ------------------------------------------------------------------------------------ */

/* Plays until the result has not changed for scope.settle. Returns false if the run fails or uses up its events. */
static bool settle(struct result_judge *j, struct result *r)
{
    struct observer *o = &j->plain;
    result_read(&j->subjects, o->r->sim, r);
    for (uint64_t end = o->events + 10 * (uint64_t)QUIET_EVENTS; o->events < end;) {
        uint64_t before = r->hash, quiet = o->events + QUIET_EVENTS;
        for (ns until = observer_later(o, j->scope.settle); o->events < quiet && observer_step(o, until);)
            continue;
        result_read(&j->subjects, o->r->sim, r);
        if (o->broken || r->hash == before)
            return !o->broken;
    }
    return false;
}

void probe_calm(struct result_judge *j)
{
    start_workers(j, NONE32);
    result_read(&j->subjects, j->plain.r->sim, &j->scratch[1]);
    j->at_start = result_kept(&j->arena, &j->scratch[1]);
    find_demanded(j, j->plain.r->sim);
    j->scope.settles = settle(j, &j->scratch[1]) || sim_fail_code(j->plain.r->sim) != 0;
    j->calm = result_kept(&j->arena, &j->scratch[1]);
    for (uint16_t i = 0; i < (uint16_t)j->c->model.n_jobs; i++)
        j->dead_in_calm[i] = query_job(j->plain.r->sim, i, JOB_DEAD, NONE16);
    j->calm_breaks_line = result_breaks_always_line(j, j->plain.r->sim);
}

/* Gives TRAIT_REPEATS to rows and side effects of which a serial run has more than the calm run. In the calm run, a
 * lock may turn the second worker away. If that worker starts later, it adds a row or has a side effect under its own
 * name, which no restart of the first worker would do. */
static void mark_repeats_of_rivals(struct result_judge *j)
{
    const struct result *in_turn = result_reference(j, 0);
    for (const struct result_entry *e = j->calm.entry; in_turn != NULL && e < j->calm.entry + j->calm.n; e++) {
        const bool adds_rows = e->place.kind == PLACE_ROWS && e->value.v > result_at_start(j, e->place).v &&
                               result_value(in_turn, e->place).v > e->value.v;
        const bool adds_effects = e->place.kind == PLACE_EFFECT &&
                                  result_effects(in_turn, e->place.index) > result_effects(&j->calm, e->place.index);
        if (adds_rows || adds_effects)
            j->subjects.traits[subject_of_place(&j->subjects, e->place)] |= TRAIT_REPEATS;
    }
}

void result_try_restarts(struct result_judge *j)
{
    struct subjects *x = &j->subjects;
    struct sim *s = j->plain.r->sim;
    struct result *again = &j->scratch[1];
    if (j->has_tried_restarts)
        return;
    j->has_tried_restarts = true;
    start_workers(j, NONE32);
    if (!j->scope.compares || !settle(j, again))
        return;
    for (uint32_t i = 0; i < j->scope.workers; i++) {
        sim_switch_off(s, j->worker[i], NS_NEVER, 0);
        sim_restart(s, j->worker[i], 0);
    }
    observer_moved(&j->plain);
    (void)settle(j, again);
    for (const struct result_entry *e = again->entry; e < again->entry + again->n; e++)
        if (e->place.kind < PLACE_COUNT && e->place.kind != PLACE_ROW &&
            result_pair_differs(&(struct result_pair){e->place, e->value, result_value(&j->calm, e->place)}))
            x->traits[subject_of_place(x, e->place)] |= TRAIT_REPEATS;
    for (const struct instr *k = x->p->code; k < x->p->code + x->p->n_code; k++) /* `key me` differs by node */
        if (step_is_keyed_effect(k) && x->p->exprs[k->expr].code == EX_ME && result_effects(&j->calm, k->text) > 1)
            x->traits[subject_of_effect(x, k->text)] |= TRAIT_REPEATS;
    find_bounded(j, s);
    mark_repeats_of_rivals(j);
}

struct value result_of_one_start(struct result_judge *j, struct result_place place)
{
    for (uint32_t i = 0; i < j->scope.workers && i < RESULT_WORKERS_MAX; i++) {
        start_workers(j, j->worker[i]);
        if (settle(j, &j->scratch[1]) && result_value(&j->scratch[1], place).v != result_at_start(j, place).v)
            return result_value(&j->scratch[1], place);
    }
    return result_value(&j->calm, place);
}

/* The result with this subject alone, whether or not it is left out. */
static void read_subject(struct subjects *x, struct sim *s, uint32_t subject, struct result *out)
{
    const uint8_t left_out = x->left_out[subject];
    uint32_t n = 0;
    x->left_out[subject] = LEFT_IN;
    result_read(x, s, out);
    x->left_out[subject] = left_out;
    for (uint32_t i = 0; i < out->n; i++)
        if (subject_of_place(x, out->entry[i].place) == subject)
            out->entry[n++] = out->entry[i];
    out->n = n;
}

bool result_find_difference(struct result_judge *j, struct sim *a, struct sim *b, struct result_pair *out)
{
    result_read(&j->subjects, a, &j->scratch[0]);
    result_read(&j->subjects, b, &j->scratch[1]);
    for (uint32_t i = 0, k = 0; result_next_pair(&j->scratch[0], &j->scratch[1], &i, &k, out);)
        if (result_pair_differs(out))
            return true;
    return false;
}

uint64_t result_subject_hash(struct result_judge *j, struct sim *s, uint32_t subject)
{
    uint64_t h = 0;
    read_subject(&j->subjects, s, subject, &j->scratch[0]);
    for (const struct result_entry *e = j->scratch[0].entry; e < j->scratch[0].entry + j->scratch[0].n; e++)
        h = hash_step(hash_step(hash_step(h, (uint64_t)e->place.key), e->value.tag), (uint64_t)e->value.v);
    return h;
}

struct subject_change result_change_of(struct result_judge *j, uint32_t subject)
{
    struct observer *o = &j->plain;
    struct subject_change change = {.n = 0};
    struct result_pair pair;
    start_workers(j, NONE32);
    read_subject(&j->subjects, o->r->sim, subject, &j->scratch[0]);
    const uint64_t end = o->events + QUIET_EVENTS;
    for (ns until = observer_later(o, j->scope.settle); o->events < end && observer_step(o, until);)
        continue;
    read_subject(&j->subjects, o->r->sim, subject, &j->scratch[1]);
    for (uint32_t i = 0, k = 0; result_next_pair(&j->scratch[1], &j->scratch[0], &i, &k, &pair);) {
        if (!result_pair_differs(&pair))
            continue;
        if (change.n == 0)
            change.first = pair;
        change.n += pair.place.kind == PLACE_EFFECT ? pair.a.v : 1;
    }
    return change;
}

/* --- what would come of a run ---------------------------------------------------------------------------------- */

bool is_replica_or_its_programs(const struct model_plan *p, uint32_t process)
{
    return replica_on_machine(p, p->sim->processes[process].machine) != NONE16;
}

bool message_is_late(const struct result_judge *j, struct sim *s)
{
    return sim_held_up(s, j->judged) || sim_last_arrival(s, j->judged) - sim_now(s) > j->flow->longest;
}

/* Whether a fault is still in effect. A worker that stays down does not count: the others must do without it. */
bool faults_last(const struct result_judge *j, struct sim *s, bool but_lost_replicas)
{
    const struct model_plan *p = &j->c->model;
    for (uint16_t i = 0; i < (uint16_t)p->sim->n_processes; i++)
        if (!j->is_worker[i] && !sim_process_up(s, i) && j->judged & process_bit(i) &&
            !(but_lost_replicas && is_replica_or_its_programs(p, i)))
            return true;
    return sim_impaired_among(s, j->judged, CONDITION_SLOW) || message_is_late(j, s) || query_serving(s, j->judged);
}

bool replica_is_primary(const struct model_plan *p, struct sim *s, uint32_t replica)
{
    const struct expr_op role = {.code = EX_REPLICA, .arg = (uint16_t)replica, .imm = REPLICA_ROLE};
    return query_datum(s, &role).v == p->role_name[1];
}

static uint32_t running_primaries(const struct model_plan *p, struct sim *s, const struct replica_set *set,
                                  uint32_t *up)
{
    uint32_t primaries = 0;
    *up = 0;
    for (uint32_t i = set->first; i < (uint32_t)set->first + set->n; i++) {
        bool runs = sim_process_up(s, process_of_replica(p, i));
        *up += runs;
        primaries += runs && replica_is_primary(p, s, i);
    }
    return primaries;
}

bool place_is_down(const struct result_judge *j, struct sim *s, struct result_place place)
{
    const struct model_plan *p = &j->c->model;
    uint32_t up;
    if (place.kind == PLACE_EFFECT || place.kind == PLACE_JOB)
        return false;
    uint16_t service = place.kind == PLACE_KEY ? p->stores[p->registers[place.index].store].service
                                               : p->tables[place.index].service;
    if (set_of_service(p, service) != NONE16)
        return running_primaries(p, s, &p->replica_sets[set_of_service(p, service)], &up) == 0;
    return !sim_process_up(s, p->sim->threads[p->services[service].thread].process);
}

/* Whether a server's protocol chooses the standbys that a write waits for, as synchronous Patroni and Kafka do. It
 * promotes no other, because that one may lack acknowledged writes. */
static bool protocol_chooses_standbys(const struct model_plan *p, uint32_t set)
{
    for (uint32_t i = 0; i < p->n_clients; i++) {
        const uint16_t replica = replica_on_machine(p, p->sim->processes[process_of_client(p, i)].machine);
        if (replica == NONE16 || p->replicas[replica].set != set)
            continue;
        for (uint32_t pc = p->clients[i].code; pc < program_end(p, i); pc++)
            if (p->code[pc].op == OP_CONFIGURE && p->code[pc].origin != 0)
                return true;
    }
    return false;
}

/* Whether the server has no primary although it should. If all replicas are up, one must accept writes. If at least
 * half are up and the plan promotes, one must have the role. Waiting for standbys has a price, which `check` shows as
 * an outage: that primary may be unable to confirm writes, or no survivor may be eligible. */
static bool lacks_primary(const struct result_judge *j, struct sim *s, uint32_t set)
{
    const struct model_plan *p = &j->c->model;
    uint32_t up, n = p->replica_sets[set].n, primaries = running_primaries(p, s, &p->replica_sets[set], &up);
    if (up == n)
        return query_writer(s, set) == NONE16;
    return primaries == 0 && 2 * up >= n && plan_promotes(p) && !protocol_chooses_standbys(p, set);
}

/* Whether the program has asked for the lock, and has gone on into a loop that does not ask again. */
static bool is_past_claim(const struct result_judge *j, uint16_t client, uint32_t pc, uint16_t lock)
{
    const struct model_plan *p = &j->c->model;
    const uint32_t end = loop_around(p, pc);
    for (uint32_t at = end; end != NONE32 && at-- > p->clients[client].code;)
        if (j->asks_of_step[at] >> lock & 1)
            return at < p->code[end].jump;
    return false;
}

/* Whether the client works while the service counts it as the holder. A leader whose claim got no answer does not know
 * of its grant, but still renews the row that has its name, and works. */
static bool works_under(const struct result_judge *j, struct sim *s, uint16_t client, uint16_t lock)
{
    const struct model_plan *p = &j->c->model;
    const struct instr *k = &p->code[query_step(s, client)];
    bool works = step_is(k, ACTS_AS_HOLDER) || j->subjects.roles[k - p->code] & STEP_CHANGES;
    return (works || (step_writes_rows(k) && is_past_claim(j, client, query_step(s, client), lock))) &&
           query_holds(s, lock, process_of_client(p, client));
}

/* Returns those locks of `among` that a running program holds, one bit each. */
static uint64_t locks_in_use(const struct result_judge *j, struct sim *s, uint64_t among)
{
    uint64_t used = 0;
    for (uint16_t client = 0; client < (uint16_t)j->c->model.n_clients; client++)
        for (uint64_t left = query_step(s, client) == NONE32 ? 0 : among; left != 0; left &= left - 1)
            if (query_has(s, client, lowest_bit(left)) || works_under(j, s, client, lowest_bit(left)))
                used |= UINT64_C(1) << lowest_bit(left);
    return used;
}

static uint64_t all_asked(const struct result_judge *j)
{
    uint64_t all = 0;
    for (uint32_t i = 0; i < j->asks.n; i++)
        all |= j->asks.row[i];
    return all;
}

static bool all_asks_are_met(const struct result_judge *j, uint64_t served)
{
    for (uint32_t i = 0; i < j->asks.n; i++)
        if ((j->asks.row[i] & served) == 0)
            return false;
    return true;
}

bool some_primary_is_missing(const struct result_judge *j, struct sim *s)
{
    for (uint32_t set = 0; set < j->c->model.n_replica_sets; set++)
        if (lacks_primary(j, s, set))
            return true;
    return false;
}

static bool a_worker_runs(const struct result_judge *j, struct sim *s)
{
    const struct model_plan *p = &j->c->model;
    for (uint16_t client = 0; client < (uint16_t)p->n_clients; client++) {
        uint32_t pc = query_step(s, client);
        if (pc != NONE32 && j->subjects.of_user[p->clients[client].code])
            return true;
    }
    return false;
}

bool may_be_stuck(const struct result_judge *j, struct sim *s)
{
    if (!a_worker_runs(j, s) || faults_last(j, s, true))
        return false;
    return some_primary_is_missing(j, s) ||
           (!all_asks_are_met(j, locks_in_use(j, s, all_asked(j))) && !faults_last(j, s, false));
}

/* The server that a step of the user's writes to, if it has replicas; else NONE16. */
static uint16_t set_written_by(const struct model_plan *p, const struct instr *k)
{
    if (step_writes_register(k))
        return set_of_service(p, p->stores[step_store(p, k)].service);
    return step_writes_rows(k) ? set_of_service(p, p->tables[k->table].service) : NONE16;
}

/* Notes in f who is asking for a job, for a lock that nobody gets, or for a missing primary. `served` has the locks
 * that somebody has held during the probe. */
static void note_askers(const struct result_judge *j, const struct observer *o, uint64_t served, struct future *f)
{
    const struct model_plan *p = &j->c->model;
    for (uint32_t client = 0; client < p->n_clients; client++) {
        if (o->step[client] == NONE32 || !j->subjects.of_user[o->step[client]] ||
            !client_is_among(p, client, j->judged))
            continue;
        const struct instr *k = &p->code[o->step[client]];
        name_id node = p->sim->processes[process_of_client(p, client)].name;
        uint64_t locks = j->asks_of_step[o->step[client]];
        uint16_t set = set_written_by(p, k);
        if (step_claims_job(p, k))
            f->job_asker = node;
        if (f->what != NONE16)
            continue;
        if (locks != 0 && (locks & served) == 0 && !faults_last(j, o->r->sim, false))
            f->what = resource_name(p, lowest_bit(locks));
        else if (set != NONE16 && lacks_primary(j, o->r->sim, set))
            f->what = p->replica_sets[set].name;
        f->asker = node;
    }
}

/* Whether programs may act on the wall clock of their own machine. Requests for locks and jobs carry its reading. */
static bool programs_use_wall(const struct model_plan *p)
{
    for (uint32_t i = 0; i < p->n_exprs; i++)
        if (p->exprs[i].code == EX_CLOCK && p->exprs[i].arg == CLOCK_WALL)
            return true;
    return plan_is_opaque(p) || p->n_locks + p->n_queues > 0 || p->lease_clock == CLOCK_WALL;
}

/* Whether a server may act on its wall clock: for `now`, for rows that expire, or to end a lease on a replica. */
static bool servers_use_wall(const struct model_plan *p)
{
    for (uint32_t i = 0; i < p->n_tables && p->n_replicas > 0; i++)
        if (p->tables[i].kind != TABLE_PLAIN)
            return true;
    return p->sim->clocks_are_read >> CLOCK_WALL & 1;
}

static bool runs_a_server(const struct model_plan *p, uint16_t machine)
{
    for (uint32_t i = 0; i < p->n_services; i++)
        if (p->sim->processes[p->sim->threads[p->services[i].thread].process].machine == machine)
            return true;
    return replica_on_machine(p, machine) != NONE16;
}

void find_wall_users(struct result_judge *j)
{
    const struct model_plan *p = &j->c->model;
    const bool programs = programs_use_wall(p), servers = servers_use_wall(p);
    for (uint16_t i = 0; i < (uint16_t)p->sim->n_processes; i++)
        if (programs || (servers && runs_a_server(p, p->sim->processes[i].machine)))
            j->uses_wall |= process_bit(i);
}

/* A wall clock that has jumped makes a lease in a table last that much longer, also if the clock has jumped back
 * since. A clock that nobody reads delays nothing. */
ns time_to_recover(const struct result_judge *j, struct sim *s)
{
    ns off = 0, jump = 0;
    for (uint16_t thread = 0; thread < (uint16_t)j->c->sim.n_threads; thread++) {
        if (!(j->uses_wall & process_bit(j->c->sim.threads[thread].process)))
            continue;
        ns by = llabs(thread_clock(s, thread, CLOCK_WALL) - WALL_START - sim_now(s));
        off = sim_condition(s, thread) & CONDITION_STEPPED && by > off ? by : off;
        jump = sim_wall_has_jumped(s, thread_machine(s, thread)) ? j->longest_jump : jump;
    }
    return j->scope.settle + off + jump;
}

/* Plays on in two phases: the first lets the run recover, and the second notes who is still asking. */
struct future probe_future(struct result_judge *j, struct observer *o, bool for_jobs)
{
    struct sim *s = o->r->sim;
    o->served = 0;
    struct future f = {false, NONE16, NONE16, NONE16};
    uint64_t asked = all_asked(j), served = locks_in_use(j, s, asked), end = o->events + 4 * (uint64_t)QUIET_EVENTS;
    for (uint32_t half = 0; half < 2; half++) {
        ns until = observer_later(o, half == 0 ? time_to_recover(j, s) : j->scope.settle);
        do {
            served |= o->served | locks_in_use(j, s, asked & ~served);
            if (!for_jobs && all_asks_are_met(j, served) && !some_primary_is_missing(j, s))
                return (struct future){false, NONE16, NONE16, NONE16};
            if (half == 1)
                note_askers(j, o, served, &f);
        } while (o->events <= end && observer_step(o, until));
        if (o->broken || o->events > end)
            return (struct future){true, NONE16, NONE16, NONE16};
    }
    f.what = may_be_stuck(j, s) ? f.what : NONE16;
    return f;
}
