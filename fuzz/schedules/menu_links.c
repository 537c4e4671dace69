/* SPDX-License-Identifier: MIT
 *
 * menu_links.c - how links may close.
 *
 * Cuts: between a program and a service, or two replicas, both ways and one way.
 * Resets: between a program and a server on whose connection it depends; with `may reset`, any service.
 * Partitions: each machine alone; with up to MACHINES_SPLIT machines every split in two; with more, each candidate of a
 * quorum with half of its voters, and with one voter more: the first ones, for voters are alike; and the first primary
 * of a server with each worker, and with all of them. Nodes that talk to each other are split in every way, up to
 * NODES_SPLIT of them, and all of them then still reach the services.
 */
#include <stdio.h>

#include "fuzz/schedules/losses.h"
#include "fuzz/schedules/menu.h"
#include "model/plan/within.h"
#include "model/program/summary.h"
#include "scenarios/src/text_buffer.h"

#define NODES_SPLIT 8              /* that gives 119 splits */
#define END_MAX 200                /* bytes of one end of a link */
#define TEXT_MAX (2 * END_MAX + 4) /* both ends, and the arrow between them */

static const char *process_name(const struct build *b, uint16_t process, char text[END_MAX])
{
    const struct sim_plan *plan = &b->c->sim;
    const struct process_plan *p = &plan->processes[process];
    if (menu_hits_server(b, process))
        return plan->names->text[plan->machines[p->machine].name];
    process_alone_text(plan, process, text, END_MAX);
    return text;
}

static uint16_t set_of(const struct build *b, uint16_t replica_process)
{
    const struct model_plan *p = &b->c->model;
    uint16_t service = p->actor_of[b->c->sim.processes[replica_process].first_thread].service;
    return p->replicas[p->services[service].replica - 1].set;
}

static bool copy_each_other(const struct build *b, uint16_t from, uint16_t to)
{
    return from < to && menu_is_replica(b, from) && menu_is_replica(b, to) && set_of(b, from) == set_of(b, to);
}

/* Programs talk to services, and services to nobody but those who asked. A ping or a `send` may go to any node. */
static bool they_talk(const struct build *b, uint16_t from, uint16_t to)
{
    const struct process_plan *p = b->c->sim.processes;
    bool served = menu_is_client(b, from) != menu_is_client(b, to) && menu_does_something(b, from) &&
                  menu_does_something(b, to);
    served |= b->c->model.n_sends > 0 && from < to && is_worker(&b->c->model, from) && is_worker(&b->c->model, to);
    return p[from].machine != p[to].machine && !menu_leaves_switch(b, to) &&
           (served || (b->sweeps && (from < to || !menu_is_client(b, to)) && plan_has_op(&b->c->model, OP_PING)));
}

static void menu_cut_of(struct build *b, uint16_t from, uint16_t to, bool both_ways, bool holding)
{
    char text[TEXT_MAX], ends[2][END_MAX];
    struct fault_plan f = menu_blank(b->kind);
    f.a = menu_process(b, from);
    f.b = menu_process(b, to);
    f.both_ways = both_ways;
    f.holding = holding;
    (void)snprintf(text, sizeof text, "%s %s %s", process_name(b, from, ends[0]), both_ways ? "-" : "->",
                   process_name(b, to, ends[1]));
    f.text = menu_name(b, text);
    menu_durations(b, f, from, to, true);
}

static void menu_cut_ways(struct build *b, uint16_t from, uint16_t to, bool holding)
{
    bool forth = b->may == NULL || fault_covers_link(&b->c->sim, b->may, from, to);
    bool back = b->may == NULL || fault_covers_link(&b->c->sim, b->may, to, from);
    if (forth && back)
        menu_cut_of(b, from, to, true, holding);
    if (forth)
        menu_cut_of(b, from, to, false, holding);
    if (back)
        menu_cut_of(b, to, from, false, holding);
}

void menu_cut(struct build *b)
{
    uint16_t n = (uint16_t)b->c->sim.n_processes;
    for (uint16_t from = 0; from < n && !(b->sp->lacks_cuts && b->may == NULL); from++)
        for (uint16_t to = 0; to < n && !menu_failed(b); to++) {
            if (!(menu_is_client(b, from) && they_talk(b, from, to)) && !copy_each_other(b, from, to))
                continue;
            if (b->may == NULL || !b->may->holding)
                menu_cut_ways(b, from, to, false);
            if (b->may == NULL || b->may->holding || b->sweeps)
                menu_cut_ways(b, from, to, true);
        }
}

/* The server with which this step has more at stake than one request that can time out; NONE16: none. */
static uint16_t connected_server(const struct model_plan *p, const struct instr *k)
{
    if (k->op == OP_OPEN)
        return p->opens[k->open].ttl == 0 ? p->opens[k->open].server : NONE16;
    if (k->op == OP_BEGIN || (k->table != NONE16 && k->within == WITHIN_FOREVER))
        return p->tables[k->table].server;
    return NONE16;
}

bool plan_has_connections(const struct model_plan *p)
{
    for (uint32_t pc = 0; pc < p->n_code; pc++)
        if (connected_server(p, &p->code[pc]) != NONE16)
            return true;
    return false;
}

static bool depends_on_connection(const struct model_plan *p, uint16_t process, uint16_t table)
{
    for (uint32_t i = 0; i < p->n_clients && table != NONE16; i++) {
        if (p->clients[i].keeps_for != NONE16 || p->sim->threads[p->clients[i].thread].process != process)
            continue;
        for (uint32_t pc = p->clients[i].code, end = program_end(p, i); pc < end; pc++)
            if (connected_server(p, &p->code[pc]) == p->tables[table].server)
                return true;
    }
    return false;
}

/* Whether the name of this service's machine means just the services that share its connection. */
static bool machine_names_connection(const struct build *b, uint16_t service, uint16_t machine)
{
    const struct model_plan *p = &b->c->model;
    for (const struct process_plan *q = p->sim->processes; q < p->sim->processes + p->sim->n_processes; q++) {
        const struct actor *a = &p->actor_of[q->first_thread];
        if (q->name == p->sim->machines[machine].name)
            return false;
        if (q->machine == machine &&
            (a->kind != ACTOR_TABLE || connection_end_of(p, a->service) != connection_end_of(p, service)))
            return false;
    }
    return true;
}

static void menu_reset_of(struct build *b, uint16_t from, uint16_t service, uint16_t to)
{
    const struct sim_plan *plan = &b->c->sim;
    uint16_t machine = plan->processes[to].machine;
    char text[TEXT_MAX], ends[2][END_MAX];
    const char *server = process_name(b, to, ends[1]);
    struct fault_plan f = menu_blank(b->kind);
    f.both_ways = 1;
    f.a = menu_process(b, from);
    f.b = menu_process(b, to);
    if (machine_names_connection(b, service, machine)) {
        server = plan->names->text[plan->machines[machine].name];
        f.b = (struct ids){b->ids.n, 0};
        for (uint16_t p = 0; p < plan->n_processes; p++)
            if (plan->processes[p].machine == machine)
                f.b.n += menu_one(b, p).n;
    }
    (void)snprintf(text, sizeof text, "%s - %s", process_name(b, from, ends[0]), server);
    f.text = menu_name(b, text);
    add_offer(b, &f, 0, from, to);
    b->family++;
}

void menu_reset(struct build *b)
{
    const struct model_plan *p = &b->c->model;
    for (uint16_t from = 0; from < p->sim->n_processes; from++)
        for (uint16_t service = 0; service < p->n_services && menu_is_client(b, from) && !menu_failed(b); service++) {
            uint16_t to = p->sim->threads[p->services[service].thread].process;
            bool is_asked = b->may == NULL ? depends_on_connection(p, from, p->services[service].table)
                                           : fault_covers_link(p->sim, b->may, from, to);
            if (is_asked && !menu_leaves_switch(b, to))
                menu_reset_of(b, from, service, to);
        }
}

/* `a b | c d`, with the names of the machines on each side. */
static name_id sides_name(struct build *b, const uint16_t *sides)
{
    const struct sim_plan *plan = &b->c->sim;
    struct text text = {0};
    for (uint16_t side = 1; side <= 2; side++) {
        if (side == 2)
            text_add(&text, " |");
        for (uint16_t m = 0; m < plan->n_machines; m++) {
            if (sides[m] != side)
                continue;
            if (text.n > 0)
                text_add(&text, " ");
            text_add(&text, plan->names->text[plan->machines[m].name]);
        }
    }
    const name_id name = menu_name(b, text_c(&text));
    b->arena->failed |= text.failed;
    text_free(&text);
    return name;
}

/* sides: one a machine, 1 or 2, or 0 for neither. */
static void menu_split(struct build *b, const uint16_t *sides, bool holding)
{
    const struct sim_plan *plan = &b->c->sim;
    struct fault_plan f = menu_blank(b->kind);
    uint32_t first = b->ids.n;
    for (uint16_t m = 0; m < plan->n_machines; m++)
        *LIST_ADD(b->arena, &b->ids) = sides[m];
    f.a = (struct ids){first, b->ids.n - first};
    f.holding = holding;
    f.text = sides_name(b, sides);
    menu_durations(b, f, NONE16, NONE16, true);
}

static bool seen_before(uint64_t *seen, uint32_t *n, uint32_t most, uint64_t bits)
{
    for (uint32_t i = 0; i < *n; i++)
        if (seen[i] == bits)
            return true;
    if (*n < most)
        seen[(*n)++] = bits;
    return false;
}

/* The power switches that stay out of a partition, a bit each. */
static uint64_t unsplit_machines(const struct build *b)
{
    uint64_t bits = 0;
    for (uint32_t p = 0; p < b->c->sim.n_processes; p++)
        if (menu_leaves_switch(b, (uint16_t)p))
            bits |= UINT64_C(1) << b->c->sim.processes[p].machine;
    return bits;
}

/* Machines by bits; machine 0 is always on side 1, so that each split comes once. */
static void menu_split_bits(struct build *b, uint64_t bits, bool holding, uint64_t *seen, uint32_t *n_seen)
{
    uint16_t sides[64];
    uint32_t machines = b->c->sim.n_machines;
    uint64_t all = machines >= 64 ? UINT64_MAX : (UINT64_C(1) << machines) - 1;
    all &= ~unsplit_machines(b);
    bits = (bits & 1 ? ~bits : bits) & all;
    if (bits == 0 || seen_before(seen, n_seen, 512, bits << 1 | holding))
        return;
    for (uint32_t m = 0; m < machines; m++)
        sides[m] = (uint16_t)(bits >> m & 1 ? 2 : all >> m & 1);
    menu_split(b, sides, holding);
}

/* The machines of a candidate and of the first `voters` voters of its lock. */
static uint64_t side_of(const struct build *b, uint16_t client, const struct lock_plan *lock, uint32_t voters)
{
    const struct sim_plan *plan = &b->c->sim;
    uint64_t bits = UINT64_C(1) << plan->processes[client].machine;
    for (uint32_t v = 0; v < voters; v++) {
        uint16_t thread = b->c->model.services[lock->service + v].thread;
        bits |= UINT64_C(1) << plan->processes[plan->threads[thread].process].machine;
    }
    return bits;
}

static void menu_quorum_splits(struct build *b, bool holding, uint64_t *seen, uint32_t *n)
{
    const struct model_plan *p = &b->c->model;
    for (uint32_t l = 0; l < p->n_locks; l++)
        for (uint16_t c = 0; p->locks[l].kind == LOCK_QUORUM && c < b->c->sim.n_processes; c++) {
            uint32_t half = p->locks[l].voters / 2u;
            if (!menu_is_client(b, c))
                continue;
            menu_split_bits(b, side_of(b, c, &p->locks[l], half), holding, seen, n);
            menu_split_bits(b, side_of(b, c, &p->locks[l], half + 1), holding, seen, n);
        }
}

/* A primary that is cut off does harm only if it keeps some client. */
static void menu_primary_splits(struct build *b, bool holding, uint64_t *seen, uint32_t *n)
{
    const struct model_plan *p = &b->c->model;
    for (uint32_t i = 0; i < p->n_replica_sets; i++) {
        uint64_t primary = machine_bit(&b->c->sim, process_of_replica(p, p->replica_sets[i].first)), workers = 0;
        for (uint32_t k = 0; k < b->c->sim.n_processes; k++) {
            if (!is_worker(p, k))
                continue;
            menu_split_bits(b, primary | machine_bit(&b->c->sim, k), holding, seen, n);
            workers |= machine_bit(&b->c->sim, k);
        }
        menu_split_bits(b, primary | workers, holding, seen, n);
    }
}

static void menu_splits(struct build *b, bool holding)
{
    uint64_t seen[512];
    uint32_t n = 0, machines = b->c->sim.n_machines;
    for (uint16_t m = 0; m < machines && m < 64; m++)
        if (menu_may_machine(b, m) != NONE16)
            menu_split_bits(b, UINT64_C(1) << m, holding, seen, &n);
    if (b->may != NULL && !b->may->all)
        return;
    for (uint64_t left = unsplit_machines(b); left != 0 && left >> (machines - 1) & 1;) /* switches come last */
        machines--;
    for (uint64_t bits = 2; machines <= MACHINES_SPLIT && bits < UINT64_C(1) << machines; bits += 2)
        menu_split_bits(b, bits, holding, seen, &n);
    if (machines > MACHINES_SPLIT && machines <= 64) {
        menu_quorum_splits(b, holding, seen, &n);
        menu_primary_splits(b, holding, seen, &n);
    }
}

void menu_partition(struct build *b)
{
    if (b->c->sim.n_machines < 2 || b->c->sim.n_machines > 64)
        return;
    if (b->may == NULL || !b->may->holding)
        menu_splits(b, false);
    if (b->may == NULL || b->may->holding || b->sweeps)
        menu_splits(b, true);
}

/* Only samples draw these. They would multiply the work of a search that tries every single fault. */
void menu_split_nodes(struct build *b)
{
    const struct model_plan *p = &b->c->model;
    uint16_t machine[NODES_SPLIT + 1], sides[64] = {0};
    uint32_t n = 0;
    if (p->n_sends == 0 || p->sim->n_machines <= MACHINES_SPLIT || p->sim->n_machines > 64 ||
        (b->may != NULL && !b->may->all))
        return;
    for (uint32_t i = 0; i < p->sim->n_processes && n <= NODES_SPLIT; i++)
        if (is_worker(p, i))
            machine[n++] = p->sim->processes[i].machine;
    if (n < 4 || n > NODES_SPLIT)
        return;
    const uint32_t first = b->offers.n;
    for (uint32_t bits = 2; bits < 1U << n; bits += 2) { /* the first node stays on side 1, so each split comes once */
        uint32_t on_second = 0;
        for (uint32_t i = 0; i < n; i++) {
            sides[machine[i]] = bits >> i & 1 ? 2 : 1;
            on_second += bits >> i & 1;
        }
        if (on_second >= 2 && n - on_second >= 2)
            menu_split(b, sides, b->may != NULL && b->may->holding);
    }
    for (uint32_t i = first; i < b->offers.n && !menu_failed(b); i++)
        b->offers.row[i].last = 0;
}

/* `may partition a b c` also cuts off several of these machines together. menu_splits() has each alone. */
void menu_split_named(struct build *b)
{
    uint64_t seen[512];
    uint32_t n_seen = 0;
    if (b->may == NULL || b->may->all || b->may->a.n > MACHINES_SPLIT || b->c->sim.n_machines > 64)
        return;
    for (uint32_t subset = 1; subset < 1U << b->may->a.n; subset++) {
        uint64_t machines = 0;
        for (uint32_t i = 0; i < b->may->a.n; i++)
            if (subset >> i & 1)
                machines |= machine_bit(&b->c->sim, b->c->sim.ids[b->may->a.first + i]);
        if (!b->may->holding)
            menu_split_bits(b, machines, false, seen, &n_seen);
        menu_split_bits(b, machines, true, seen, &n_seen);
    }
}
