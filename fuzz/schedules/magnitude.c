/* SPDX-License-Identifier: MIT
 *
 * magnitude.c - how long a fault lasts: from the scenario's own constants.
 *
 * Leases first, for what is about them breaks just under and just over them; then what programs work and wait;
 * then a duration that is longer than the whole calm run.
 */
#include <string.h>

#include <stdlib.h>

#include "fuzz/schedules/menu.h"
#include "model/program/graph.h"
#include "scenarios/src/runner/flow.h"

/* The next on the ladder of durations that people say: 1 2 5 10 20 30 s, 1 2 5 10 20 30 min, 1 2 5 h ... */
static ns say_longer(ns than)
{
    static const int64_t steps[] = {1, 2, 5, 10, 20, 30};
    ns unit = NS_PER_MS;
    while (unit * 1000 <= than && unit < NS_PER_S)
        unit = NS_PER_S;
    for (; unit <= 3600 * NS_PER_S; unit = unit < NS_PER_S ? NS_PER_S : unit * 60)
        for (int i = 0; i < 6; i++)
            if (unit * steps[i] > than)
                return unit * steps[i];
    return than + 24 * 3600 * NS_PER_S;
}

void add_duration(ns *list, uint32_t *n, uint32_t most, ns d)
{
    uint32_t i = 0;
    if (d <= 0 || d > DURATION_LONGEST || *n == most)
        return;
    for (uint32_t k = 0; k < *n; k++)
        if (list[k] / 10 >= (list[k] > d ? list[k] - d : d - list[k]))
            return;
    while (i < *n && list[i] < d)
        i++;
    memmove(&list[i + 1], &list[i], (*n - i) * sizeof *list);
    list[i] = d;
    *n += 1;
}

static void add_lease(struct build *b, ns lease) { add_duration(b->lease, &b->n_leases, LEASES_MAX, lease); }

/* Durations that stand in statements on tables are leases: `until now + 30s`. So are the timeouts of C code. */
static void collect_row_leases(struct build *b)
{
    const struct model_plan *p = &b->c->model;
    for (uint32_t i = 0; (p->n_tables > 0 || p->native != NULL) && i < p->n_exprs; i++)
        if (p->exprs[i].code == EX_CONST && p->exprs[i].tag == TAG_NS && p->exprs[i].imm >= NS_PER_MS)
            add_lease(b, p->exprs[i].imm);
}

/* A primary is as good as gone once those who watch it have looked. */
static void collect_failover_times(struct build *b)
{
    const struct model_plan *p = &b->c->model;
    for (uint32_t i = 0; i < p->n_replica_sets; i++) {
        add_lease(b, p->replica_sets[i].fallback);
        add_lease(b, p->replica_sets[i].needs_within);
        add_lease(b, p->replica_sets[i].dns);
        add_lease(b, p->replica_sets[i].lag >= NS_PER_S ? p->replica_sets[i].lag : 0);
    }
    for (uint32_t i = 0; i < p->n_code && p->n_replicas > 0; i++)
        if (step_awaits_round(&p->code[i]) && p->code[i].duration >= REQUEST_TIMEOUT_NS)
            add_lease(b, p->code[i].duration);
}

static void collect_leases(struct build *b)
{
    const struct model_plan *p = &b->c->model;
    for (uint32_t i = 0; i < n_declared_leases(p); i++)
        add_lease(b, declared_lease(p, i));
    collect_row_leases(b);
    collect_failover_times(b);
    if (b->n_leases == 0)
        add_lease(b, REQUEST_TIMEOUT_NS);
}

/* What programs work and wait: whoever stops for longer lets that go by. */
static void collect_steps(struct build *b)
{
    const struct model_plan *p = &b->c->model;
    for (uint32_t i = 0; i < p->n_code; i++) {
        const struct instr *k = &p->code[i];
        if (step_is(k, HAS_LENGTH) && k->expr == NONE32)
            add_duration(b->stop, &b->n_stops, DURATIONS_MAX - 1, round_up(k->duration + k->duration / 5));
    }
    for (uint32_t i = 0; i < p->sim->n_ranges; i++) {
        const struct range_plan *r = &p->sim->ranges[i];
        if (r->is_random)
            add_duration(b->stop, &b->n_stops, DURATIONS_MAX - 1, round_up(r->most + r->most / 5));
    }
}

/* Whatever is near it, and not as long as the calm run, gives way. */
static void add_longest(struct build *b)
{
    ns longest = say_longer(b->sp->calm_end);
    add_duration(b->stop, &b->n_stops, DURATIONS_MAX, longest);
    while (longest <= DURATION_LONGEST && b->stop[b->n_stops - 1] <= b->sp->calm_end) {
        b->n_stops--;
        add_duration(b->stop, &b->n_stops, DURATIONS_MAX, longest);
    }
}

/* Three timers, or the busy part of the fault-free run and one timer. */
static ns longest_by(const struct build *b, ns timer)
{
    ns run = round_up(b->busy_until + timer);
    return 3 * timer > run || run > DURATION_LONGEST ? 3 * timer : run;
}

static ns longest_hard_deadline(const struct model_plan *p)
{
    ns longest = 0;
    for (uint32_t i = 0; i < p->n_own_lines; i++)
        if (p->own_lines[i].is_hard && p->own_lines[i].within > longest)
            longest = p->own_lines[i].within;
    return longest < DURATION_LONGEST ? longest : DURATION_LONGEST;
}

/* A fault must also outlast the patience of every program, and reach every date, with a timer to spare. A hard deadline
 * may only begin then. */
static ns longest_in(const struct build *b, const struct flow *flow)
{
    ns timer = flow->longest, usual = longest_by(b, timer);
    ns awaited = flow->patience > flow->last_date ? flow->patience : flow->last_date;
    return (awaited + timer <= usual ? usual : (awaited + 2 * timer - 1) / timer * timer) +
           longest_hard_deadline(&b->c->model);
}

ns longest_fault(const struct build *b) { return longest_in(b, b->sp->c.model.flow); }

static void add_hard_deadline(struct build *b)
{
    struct flow *flow = longest_hard_deadline(&b->c->model) > 0 ? flow_new_frozen(b->arena, &b->sp->c) : NULL;
    if (flow == NULL)
        return;
    if (b->sp->c.model.flow->patience > flow->patience) /* see struct fault_times */
        flow->patience = b->sp->c.model.flow->patience;
    add_duration(b->stop, &b->n_stops, DURATIONS_MAX - 1, longest_in(b, flow));
}

/* A slow server goes on serving, so its rounds change data, and none of them can be skipped. */
ns longest_slowness(const struct build *b)
{
    const struct flow *flow = b->sp->c.model.flow;
    const ns own_run = b->sp->last_start, far = 100;
    ns timer = REQUEST_TIMEOUT_NS;
    if (flow->longest / far <= own_run)
        return b->sp->longest;
    for (uint32_t i = 0; i < b->n_leases; i++)
        timer = b->lease[i] > timer && b->lease[i] / far <= own_run ? b->lease[i] : timer;
    ns longest = round_up((own_run > flow->patience ? own_run : flow->patience) + 3 * timer +
                          longest_hard_deadline(&b->c->model));
    return longest < b->sp->longest ? longest : b->sp->longest;
}

void collect_durations(struct build *b)
{
    collect_leases(b);
    add_hard_deadline(b);
    for (uint32_t i = 0; i < b->n_leases; i++)
        add_duration(b->stop, &b->n_stops, DURATIONS_MAX - 1, round_up(b->lease[i] + b->lease[i] / 5));
    for (uint32_t i = 0; i < b->n_leases; i++) {
        add_duration(b->stop, &b->n_stops, DURATIONS_MAX - 1, b->lease[i] - b->lease[i] / 10);
        add_duration(b->stop, &b->n_stops, DURATIONS_MAX - 1, 2 * b->lease[i]);
    }
    for (uint32_t i = 0; i < b->n_leases; i++) /* the rhythm of renewals */
        add_duration(b->stop, &b->n_stops, DURATIONS_MAX - 1, round_up(b->lease[i] / 3));
    collect_steps(b);
    add_longest(b);
    b->sp->longest = longest_by(b, b->sp->c.model.flow->greatest);
}

ns round_near(ns time, ns slack)
{
    ns unit = NS_PER_S;
    while (unit > 1 && llabs((time + unit / 2) / unit * unit - time) > slack)
        unit /= 10;
    return (time + unit / 2) / unit * unit;
}
