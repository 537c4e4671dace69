/* SPDX-License-Identifier: MIT
 *
 * workers_left.c - decides whether faults have left any worker that could meet a deadline. See workers_left.h.
 *
 * A worker is a program that changes data, has side effects, or takes locks or jobs. It must reach all servers that it
 * uses: of replicas one, and of the servers of a lock a majority. If a `may` line names the target of the fault, any
 * one server is enough. A program that has ended counts only as a spare: it shares a step with a worker that is cut
 * off, such as the same side effect or an update of the same table.
 *
 * An excuse hides a violation, so it must hold only where no design could have met the deadline. The excuses differ in
 * which programs count, and in who can replace a lost one:
 *
 *     excuse                     counts                  is replaced by
 *     no_worker_is_left()        takes_jobs()            any other such program
 *     workers_are_stranded()     is_working_program()    any in its component that reaches its servers
 *     work_has_died()            loops_for_ever()        such a loop that shares its work, or, if the lost loop only
 *                                                        watches, any such loop in its component
 *     request_was_never_made()   is_working_program()    a worker for which are_of_one_kind() is true
 *     query_services_gone()      the same, or a sender   the same, or another sender of one of its messages
 */
#include "model/queries/workers_left.h"

#include "model/program/access.h"
#include "model/program/components.h"
#include "model/program/graph.h"
#include "model/queries/query.h"

/* A `hold` is only the end of an `acquire`. */
static bool takes_grant(const struct instr *k) { return step_is(k, GETS_GRANT) && k->op != OP_HOLD; }

/* Whether a program with this step may take over an open job. One that only tidies up, as a reaper does, will not. */
static bool is_work(const struct model_plan *p, const struct instr *k)
{
    if (k->op == OP_UPDATE && p->tables[k->table].kind != TABLE_PLAIN) {
        struct ids sets = p->statements[k->statement].sets;
        for (const struct set_plan *set = &p->sets[sets.first]; set < &p->sets[sets.first + sets.n]; set++)
            if (set->column == p->tables[k->table].owner)
                return p->exprs[set->expr].code != EX_CONST || p->exprs[set->expr].tag != TAG_NONE;
    }
    return takes_grant(k) || step_is(k, HAS_SIDE_EFFECT) || k->op == OP_WRITE || reads_for_update(k);
}

static bool takes_jobs(const struct model_plan *p, uint16_t client)
{
    uint32_t end = p->clients[client].keeps_for == NONE16 ? program_end(p, client) : 0;
    for (uint32_t pc = p->clients[client].code; pc < end; pc++)
        if (is_work(p, &p->code[pc]))
            return true;
    return false;
}

/* Whether a process that is down will restart through `exit for`. A crash with `for` need not be considered, because it
 * suspends deadlines anyway. A crash just before the `exit` sets no timer. */
static bool starts_again(const struct m *m, uint16_t process)
{
    for (uint16_t i = 0; i < m->p->n_clients && !sim_process_up(m->s, process); i++)
        if (client_process(m, i) == process && m->p->clients[i].keeps_for == NONE16 &&
            step_restarts_process(client_instr(m, i)) && timers_last(m->s, T_RESTART, client_instr(m, i)->line) >= 0)
            return true;
    return false;
}

static bool a_job_is_free(const struct m *m, const struct judge *j, uint64_t cone)
{
    for (uint16_t i = (uint16_t)j->p->n_locks; i < (uint16_t)n_grantable(j->p); i++)
        if (judge_is_job(j, i) && judge_phase(j, i) == INV_OPEN && judge_free(&j->m.locks[i]) &&
            !judge_job(j, i)->erased && judge_job(j, i)->asked_record == 0 &&
            cone & process_bit(service_process(m, service_of_resource(j->p, i))))
            return true;
    return false;
}

bool no_worker_is_left(const struct m *m, const struct judge *j, uint64_t cone)
{
    for (uint16_t i = 0; i < m->p->n_clients; i++)
        if (takes_jobs(m->p, i) && (m->clients[i].stage != STAGE_ENDED || starts_again(m, client_process(m, i))))
            return false;
    return a_job_is_free(m, j, cone);
}

bool error_ended_a_worker(const struct m *m, uint64_t cone)
{
    for (uint16_t i = 0; i < m->p->n_clients; i++)
        if (client_is_among(m->p, i, cone) && takes_jobs(m->p, i) && query_died_at(m->s, i) != NULL &&
            sim_process_up(m->s, client_process(m, i)))
            return true;
    return false;
}

/* --- workers that reach their servers ------------------------------------------------------------- */

static bool changes_something(const struct instr *k)
{
    return step_is(k, CHANGES_DATA) || takes_grant(k) || k->op == OP_ENQUEUE;
}

/* Whether both have a step that makes the same change. So a program shares work with itself, unless it only watches. */
static bool share_work(const struct model_plan *p, uint16_t one, uint16_t other)
{
    if (component_of_client(p, one) != component_of_client(p, other))
        return false;
    const struct instr *one_end = &p->code[program_end(p, one)], *other_end = &p->code[program_end(p, other)];
    for (const struct instr *a = &p->code[p->clients[one].code]; a < one_end; a++)
        for (const struct instr *b = &p->code[p->clients[other].code]; changes_something(a) && b < other_end; b++)
            if (a->op == b->op && a->lock == b->lock && a->queue == b->queue && a->table == b->table &&
                a->store == b->store && a->text == b->text)
                return true;
    return false;
}

static bool is_working_program(const struct m *m, uint16_t client)
{
    return m->p->clients[client].keeps_for == NONE16 && is_worker(m->p, client_process(m, client)) &&
           share_work(m->p, client, client) && !process_serves(m->p, client_process(m, client));
}

/* Whether the scenario's own lines have a periodic or endless loop that no `break` leaves. */
static bool loops_for_ever(const struct model_plan *p, uint16_t client)
{
    uint32_t furthest_break = 0;
    for (uint32_t pc = p->clients[client].code; p->clients[client].keeps_for == NONE16 && pc < program_end(p, client);
         pc++) {
        const struct instr *k = &p->code[pc];
        if (step_is_jump(k, JUMP_BREAK) && k->jump > furthest_break)
            furthest_break = k->jump;
        if (furthest_break <= pc && k->origin == 0 && (step_is_periodic(k) || step_is_jump(k, JUMP_AGAIN)))
            return true;
    }
    return false;
}

bool work_has_died(const struct m *m, uint16_t client)
{
    const struct model_plan *p = m->p;
    if (query_died_at(m->s, client) == NULL || !sim_process_up(m->s, client_process(m, client)) ||
        !loops_for_ever(p, client))
        return false;
    for (uint16_t i = 0; i < p->n_clients; i++)
        if ((m->clients[i].stage != STAGE_ENDED || starts_again(m, client_process(m, i))) && loops_for_ever(p, i) &&
            (is_working_program(m, client) ? share_work(p, client, i)
                                           : component_of_client(p, i) == component_of_client(p, client)))
            return false;
    return true;
}

static ns shortest_timeout(const struct model_plan *p, uint16_t client, uint16_t service)
{
    ns shortest = NS_MAX;
    for (uint32_t pc = p->clients[client].code, end = program_end(p, client); pc < end; pc++) {
        const ns timeout = p->code[pc].within > 0 ? p->code[pc].within : REQUEST_TIMEOUT_NS;
        if (step_service(p, &p->code[pc]) == service && timeout < shortest)
            shortest = timeout;
    }
    return shortest;
}

/* A slow server counts as unreachable if it would answer some step after its timeout. But less than twice the usual
 * time is no excuse: a timeout has to allow for that. */
static bool reaches(const struct m *m, uint16_t client, const struct instr *k, uint16_t service)
{
    const uint16_t from = client_thread(m, client), to = m->p->services[service].thread;
    const ns slowness = sim_slowness(m->s, service_process(m, service));
    if (!sim_reaches(m->s, from, to))
        return false;
    if (slowness == 0)
        return true;
    const ns usual = sim_link_delay(m->s, from, to) + sim_link_delay(m->s, to, from) + m->p->sim->sync_ns;
    return time_before(m->s, slowness, usual) ||
           time_before(m->s, slowness + usual, shortest_timeout(m->p, client, step_service(m->p, k)));
}

/* One replica is enough, since any can take over. A quorum needs a majority, and the same is assumed of `served by`. */
static bool can_be_answered(const struct m *m, uint16_t client, const struct instr *k, uint16_t service)
{
    uint16_t set = set_of_service(m->p, service), lock = lock_of_service(m->p, service);
    uint32_t voters = lock == NONE16 ? 0 : m->p->locks[lock].voters, n = 0;
    if (is_served(m->p, service)) {
        const struct served_service *s = &m->p->served->service[service];
        for (uint32_t i = 0; i < s->servers; i++)
            n += sim_reaches(m->s, client_thread(m, client), m->p->sim->processes[s->server[i]].first_thread);
        return 2 * n > s->servers;
    }
    for (uint32_t i = 0; set != NONE16 && i < m->p->n_replicas; i++)
        if (m->p->replicas[i].set == set && reaches(m, client, k, m->p->replicas[i].service))
            return true;
    for (uint32_t i = 0; i < voters; i++)
        n += reaches(m, client, k, (uint16_t)(service + i));
    return voters > 0 ? 2 * n > voters : reaches(m, client, k, service);
}

/* A custom lock is taken to need a majority of its servers, as Redlock does. */
static bool reaches_its_servers(const struct m *m, uint16_t client, bool any_server)
{
    bool some = false, all = true;
    uint64_t counted = 0; /* machines of custom locks */
    int32_t votes = 0;
    for (uint32_t pc = m->p->clients[client].code, end = program_end(m->p, client); pc < end; pc++) {
        uint16_t service = step_service(m->p, &m->p->code[pc]);
        if (service == NONE16)
            continue;
        bool served = can_be_answered(m, client, &m->p->code[pc], service);
        uint64_t machine = UINT64_C(1) << thread_machine(m->s, m->p->services[service].thread) % 64;
        some |= served;
        if (!(m->p->code[pc].flags & STEP_IN_SECTION)) {
            all &= served;
        } else if (!(counted & machine)) {
            counted |= machine;
            votes += served ? 1 : -1;
        }
    }
    return (any_server && some) || (all && (counted == 0 || votes > 0));
}

static bool is_cut_off(const struct m *m, uint16_t client, bool any_server)
{
    uint16_t process = client_process(m, client), keeper = m->p->clients[client].keeper;
    bool runs = sim_thread_runs(m->s, client_thread(m, client)) &&
                (keeper == NONE16 || sim_thread_runs(m->s, client_thread(m, keeper)));
    return !(runs || starts_again(m, process)) || sim_held_up(m->s, process_bit(process)) ||
           (sim_disk_is_unusable(m->s, process) && program_syncs(m->p, client)) ||
           !reaches_its_servers(m, client, any_server);
}

static bool exchanges_messages(const struct model_plan *p, uint16_t process)
{
    for (uint16_t i = 0; i < p->n_clients; i++) {
        const struct ids code = program_code(p, i);
        for (uint32_t pc = code.first; process_of_client(p, i) == process && pc < code.first + code.n; pc++)
            if (p->code[pc].op == OP_SEND || p->code[pc].op == OP_RECEIVE || p->code[pc].op == OP_NATIVE)
                return true;
    }
    return false;
}

bool node_is_cut_off(const struct m *m, uint16_t process)
{
    const struct process_plan *all = m->p->sim->processes;
    uint32_t peers = 0, reached = 0;
    for (uint16_t i = 0; i < m->p->n_clients; i++)
        if (client_process(m, i) == process && m->p->clients[i].keeps_for == NONE16 &&
            !reaches_its_servers(m, i, false))
            return true;
    if (!exchanges_messages(m->p, process))
        return false;
    for (uint16_t i = 0; i < (uint16_t)m->p->sim->n_processes; i++) {
        if (!exchanges_messages(m->p, i))
            continue;
        peers++;
        reached += i == process || sim_reaches(m->s, all[process].first_thread, all[i].first_thread);
    }
    return 2 * reached <= peers;
}

bool query_restarts_itself(struct sim *s, uint16_t process) { return starts_again(m_of(s), process); }

bool query_is_cut_off(struct sim *s, uint16_t client) { return is_cut_off(m_of(s), client, false); }

/* A spare that has ended too early counts as one that is left: a better design would have kept it waiting. */
static bool can_stand_in(const struct m *m, uint16_t client, bool any_server)
{
    if (m->clients[client].stage != STAGE_ENDED || starts_again(m, client_process(m, client)))
        return true;
    for (uint16_t k = 0; k < m->p->n_clients; k++)
        if (k != client && is_working_program(m, k) && is_cut_off(m, k, any_server) && share_work(m->p, client, k))
            return true;
    return false;
}

bool workers_are_stranded(const struct m *m, bool any_server, uint64_t cone)
{
    uint64_t cut_off = 0, served = 0; /* components */
    for (uint16_t i = 0; i < m->p->n_clients; i++) {
        if (served & component_of_client(m->p, i) || !is_working_program(m, i))
            continue;
        if (is_cut_off(m, i, any_server)) {
            if (client_is_among(m->p, i, cone))
                cut_off |= component_of_client(m->p, i);
        } else if (can_stand_in(m, i, any_server)) {
            served |= component_of_client(m->p, i);
        }
    }
    return (cut_off & ~served) != 0;
}

/* --- who comes back ------------------------------------------------------------------------------- */

/* Hashes which places a program changes, and in which order, but not the values. */
static uint64_t hash_of_changes(const struct model_plan *p, uint16_t client)
{
    uint64_t h = 0;
    for (const struct instr *k = &p->code[p->clients[client].code]; k < &p->code[program_end(p, client)]; k++)
        if (changes_something(k))
            h = hash_step(hash_step(h, k->op), (uint64_t)k->table << 32 | (uint64_t)k->store << 16 | k->text);
    return h;
}

/* A reaper and its workers update the same table, but cannot stand in for each other. */
static bool are_of_one_kind(const struct model_plan *p, uint16_t one, uint16_t other)
{
    return share_work(p, one, other) &&
           ((takes_jobs(p, one) && takes_jobs(p, other)) || hash_of_changes(p, one) == hash_of_changes(p, other));
}

static bool is_dead(const struct m *m, uint16_t client)
{
    return !sim_process_up(m->s, client_process(m, client)) && !starts_again(m, client_process(m, client));
}

static bool was_last_of_its_kind(const struct m *m, uint16_t client)
{
    if (!is_dead(m, client) || !is_working_program(m, client))
        return false;
    for (uint16_t i = 0; i < m->p->n_clients; i++)
        if (!is_dead(m, i) && is_working_program(m, i) && are_of_one_kind(m->p, client, i))
            return false;
    return true;
}

static bool sends_alike(const struct model_plan *p, uint16_t one, uint16_t other)
{
    const struct instr *one_end = &p->code[program_end(p, one)], *other_end = &p->code[program_end(p, other)];
    for (const struct instr *a = &p->code[p->clients[one].code]; a < one_end; a++)
        for (const struct instr *b = &p->code[p->clients[other].code]; a->op == OP_SEND && b < other_end; b++)
            if (b->op == OP_SEND && a->text == b->text)
                return true;
    return false;
}

/* A program that changes nothing itself can still be the only one that asks others to. */
static bool was_last_sender(const struct m *m, uint16_t client)
{
    if (m->p->clients[client].keeps_for != NONE16 || !is_dead(m, client) || is_working_program(m, client) ||
        !sends_alike(m->p, client, client))
        return false;
    for (uint16_t i = 0; i < m->p->n_clients; i++)
        if (m->p->clients[i].keeps_for == NONE16 && !is_dead(m, i) && sends_alike(m->p, client, i))
            return false;
    return true;
}

uint64_t query_services_gone(struct sim *s, const uint8_t *is_service, uint64_t processes)
{
    const struct m *m = m_of(s);
    uint64_t components = 0;
    for (uint16_t i = 0; i < m->p->n_clients; i++)
        if (is_service[client_process(m, i)] && client_is_among(m->p, i, processes) &&
            (was_last_of_its_kind(m, i) || was_last_sender(m, i)))
            components |= component_of_client(m->p, i);
    return components;
}

bool request_was_never_made(const struct m *m, uint64_t cone)
{
    for (uint16_t i = 0; i < m->p->n_clients && m->p->roles != NULL; i++)
        if (client_is_among(m->p, i, cone) && was_last_of_its_kind(m, i) &&
            query_starts(m->s, client_process(m, i)).n_earlier == 0)
            return true;
    return false;
}
