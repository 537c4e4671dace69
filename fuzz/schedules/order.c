/* SPDX-License-Identifier: MIT
 *
 * order.c - see order.h.
 */
#include "fuzz/schedules/order.h"

#include "fuzz/schedules/menu.h"
#include "fuzz/schedules/phases.h"
#include "fuzz/schedules/sample.h"
#include "model/granters.h"
#include "model/program/broadcast.h"
#include "model/program/graph.h"
#include "model/program/summary.h"

#define VARIED_ONE_IN 16 /* each of the four variations of order_draw() gets one sample in this many */
#define LAGS 3           /* different lags, and none, can put four nodes in any order */
#define LATE_STEPS_MAX (SCHEDULE_MAX / 4)

/* --- who differs -------------------------------------------------------------------------------------------------- */

bool client_can_be_late(const struct space *sp, uint32_t client)
{
    const struct model_plan *p = &sp->c.model;
    return p->clients[client].keeps_for == NONE16 && !p->clients[client].background &&
           sp->role[process_of_client(p, client)] != NONE16;
}

static uint32_t thread_in_node(const struct model_plan *p, uint32_t client)
{
    return (uint32_t)p->clients[client].thread - p->sim->processes[process_of_client(p, client)].first_thread;
}

bool clients_are_alike(const struct space *sp, uint32_t a, uint32_t b)
{
    const struct model_plan *p = &sp->c.model;
    return sp->role[process_of_client(p, a)] == sp->role[process_of_client(p, b)] &&
           thread_in_node(p, a) == thread_in_node(p, b);
}

bool has_different_rival(const struct space *sp, uint16_t process)
{
    const struct model_plan *p = &sp->c.model;
    const uint64_t asks = granters_asked(p, NULL, process);
    const bool races = n_resources(p) == 0 && p->n_sends == 0 && plan_does(p, CHANGES_DATA);
    for (uint16_t i = 0; sp->role[process] != NONE16 && (asks != 0 || races) && i < (uint16_t)p->sim->n_processes; i++)
        if (sp->role[i] == i && i != sp->role[process] &&
            (races ? share_program(p, i, process) : (granters_asked(p, NULL, i) & asks) != 0))
            return true;
    return false;
}

uint32_t late_start_offer(const struct space *sp, uint16_t process)
{
    uint32_t offer = sp->first_late;
    for (; sp->offers[offer].victim != process; offer++)
        ASSERT(offer < late_message_offer(sp));
    return offer;
}

/* --- samples ------------------------------------------------------------------------------------------------------ */

static ns drawn_lag(uint64_t seed, uint16_t process) { return sample_below(sample_hash(seed, process), LAGS + 1); }

/* Half of the nodes start late: evenly up to the latest start, or over its powers of two. */
static ns drawn_wait(uint64_t seed, uint16_t process, ns most)
{
    const uint64_t h = sample_hash(seed, process);
    const uint64_t span = (uint64_t)most >> (h & 2 ? 0 : sample_below(sample_hash(h, 1), 8));
    const ns wait = h & 1 ? 0 : (ns)(sample_hash(h, 2) % (span + 1));
    const ns round = round_near(wait, wait / 64);
    return round < most ? round : most;
}

/* A worker that starts after the file's own end would not run at all. */
static ns latest_drawn(const struct space *sp, const struct offer *o)
{
    const ns end = sp->last_start < sp->c.sim.horizon ? sp->last_start : sp->c.sim.horizon;
    return o->most < end ? o->most : end;
}

static bool has_drawn_start(const struct space *sp, const struct schedule *s)
{
    for (uint32_t i = 0; i < s->n; i++)
        if (sp->faults[s->row[i].fault].kind == FAULT_PHASE)
            return true;
    return false;
}

const struct schedule *order_draw(struct player *p, uint64_t seed, const struct schedule *s, struct schedule *out)
{
    enum { LATE_STARTS, LATE_MESSAGES, ONLY_LATE_MESSAGES, LATE_RIVAL };
    const struct space *sp = p->sp;
    const uint32_t how = sample_below(sample_hash(seed, 60), VARIED_ONE_IN);
    seed = sample_hash(seed, 61);
    if (how > LATE_RIVAL || (!space_has_orders(sp) && (how != LATE_RIVAL || !sp->draws_starts)))
        return s;
    p->late_messages = how == LATE_MESSAGES || how == ONLY_LATE_MESSAGES ? seed | 1 : 0;
    if (how == ONLY_LATE_MESSAGES) { /* a fault often ends the run before the tie, or before the step that fails */
        p->only_ties = true;
        out->n = 0;
        return out;
    }
    if (how == LATE_MESSAGES || has_drawn_start(sp, s))
        return s;
    *out = *s;
    for (uint32_t i = sp->first_late; i < late_message_offer(sp) && out->n < LATE_STEPS_MAX; i++) {
        const struct offer *o = &sp->offers[i];
        const ns written = written_start(&sp->c.sim, o->victim), most = latest_drawn(sp, o) - written;
        const ns late = how == LATE_RIVAL && sp->draws_starts && most > LAG_MAX ? drawn_wait(seed, o->victim, most)
                                                                                : drawn_lag(seed, o->victim);
        if (late > 0)
            (void)schedule_put(out, (struct step){0, sp->own + i, STEP_DATED, written + late});
    }
    return out;
}

/* A schedule has room for only a few late messages. So some runs spread them more thinly, to reach later ties. */
struct strike order_draw_message(const struct player *p, const struct choice_point *point)
{
    const struct space *sp = p->sp;
    const uint64_t seed = p->late_messages, lot = point_lot(seed, point->address);
    static const uint32_t spreads[] = {2, 2, 2, 4, 8, 16, 32, 128};
    const uint32_t one_in = spreads[sample_below(sample_hash(seed, NONE16), sizeof spreads / sizeof *spreads)];
    if (p->made.n >= LATE_STEPS_MAX || !space_offers(sp, point, late_message_offer(sp)) || (lot >> 8) % one_in != 0)
        return NO_STRIKE;
    const struct process_plan *processes = sp->c.sim.processes;
    const ns usual = plan_link(&sp->c.sim, processes[point->from].machine, processes[point->to].machine)->delay_min;
    return (struct strike){sp->own + late_message_offer(sp), usual + 1 + (ns)(lot % LAGS)};
}

/* When the message of this point arrives; NS_NEVER: a fault has struck it. */
static ns arrival_of(const struct player *p, const struct passed *sent, ns usual)
{
    for (const struct step *step = p->made.row; step < p->made.row + p->made.n; step++)
        if (step->address == sent->p.address && !step_is_dated(step))
            return step_varies_order(p->sp, *step) ? sent->at + step->size : NS_NEVER;
    return sent->at + usual;
}

/* The point before that of a message is the record of its `send`, which names the thread. */
static bool is_by_same_sender(const struct passed *a, const struct passed *b)
{
    return b->p.kind == CHOICE_MESSAGE && a->p.from == b->p.from && a->p.to == b->p.to && a[-1].p.what == V_SENDS &&
           b[-1].p.what == V_SENDS && a[-1].p.actor == b[-1].p.actor;
}

bool order_reorders_a_sender(const struct player *p)
{
    const struct sim_plan *plan = &p->sp->c.sim;
    for (const struct step *step = p->made.row; step < p->made.row + p->made.n; step++) {
        const struct passed *late = step_is_dated(step) ? NULL : player_point(p, step->address);
        if (late == NULL || late == p->points || !step_varies_order(p->sp, *step))
            continue;
        const struct link_plan *link = plan_link(plan, plan->processes[late->p.from].machine,
                                                 plan->processes[late->p.to].machine);
        const ns arrives = late->at + step->size;
        for (const struct passed *next = late + 1; next < p->points + p->n_points && next->at < arrives; next++)
            if (link->range == 0 && is_by_same_sender(late, next) && arrival_of(p, next, link->delay_min) < arrives)
                return true;
    }
    return false;
}

static bool differs_only_in_size(const struct space *sp, uint32_t a, uint32_t b)
{
    const struct fault_plan *x = &sp->faults[a], *y = &sp->faults[b];
    return x->kind == y->kind && x->thread == y->thread && x->losing == y->losing && x->a.n == y->a.n &&
           offer_of(sp, a)->victim == offer_of(sp, b)->victim && (x->duration == NS_NEVER) == (y->duration == NS_NEVER);
}

struct strike order_adjust(const struct player *p, const struct choice_point *point, struct strike drawn)
{
    const struct space *sp = p->sp;
    const uint64_t h = sample_hash(schedule_hash(&p->made) + point->address, drawn.fault + (uint64_t)drawn.size);
    const ns length = fault_sized(&sp->faults[drawn.fault], drawn.size).duration;
    struct strike chosen = drawn;
    for (uint32_t i = sp->n_sampled, n = 1; i < sp->first_brief; i++) {
        if (!differs_only_in_size(sp, drawn.fault, sp->own + i) || !space_offers(sp, point, i) ||
            (length != NS_NEVER && length > sp->offers[i].most))
            continue;
        n++;
        if (sample_below(sample_hash(h, n), n) == 0)
            chosen = (struct strike){sp->own + i, length == NS_NEVER ? 0 : length};
    }
    return chosen;
}

struct strike order_leave_out(const struct space *sp, struct strike stop, uint16_t receiver)
{
    const struct fault_plan f = fault_sized(&sp->faults[stop.fault], stop.size);
    for (uint32_t fault = sp->own + sp->n_sampled; fault < sp->own + sp->first_brief; fault++)
        if (receiver < BROADCAST_PROCESSES && differs_only_in_size(sp, stop.fault, fault) &&
            sp->faults[fault].unsent == (f.unsent | 1U << receiver))
            return (struct strike){fault, f.duration == NS_NEVER ? 0 : f.duration};
    return NO_STRIKE;
}

/* --- what stays untried ------------------------------------------------------------------------------------------- */

/* Whether the other nodes are not all alike. */
static bool others_differ(const struct space *sp, uint16_t process)
{
    uint16_t role = NONE16;
    for (uint16_t i = 0; i < (uint16_t)sp->c.sim.n_processes; i++) {
        if (i == process || sp->role[i] == NONE16)
            continue;
        if (role != NONE16 && sp->role[i] != role)
            return true;
        role = sp->role[i];
    }
    return false;
}

static bool has_untried_order(const struct model_plan *p, uint32_t pc, uint16_t process)
{
    const struct instr *k = &p->code[pc];
    if (k->op != OP_SEND)
        return k->op == OP_NEXT_OTHER && order_of_loop(p->code, p->exprs, pc) == LOOP_IN_TURN;
    if (k->process != NONE16) /* a group has one instruction for each member */
        return __builtin_popcount(earlier_receivers(p, k, k->process)) >= RECEIVERS_MAX ||
               (k->process >= BROADCAST_PROCESSES && k[1].op == OP_SEND && k[1].line == k->line);
    uint32_t receivers = 0;
    const bool is_broadcast = k->name_expr == NONE32 || p->sends[instr_send(k)].is_in_loop;
    for (uint16_t to = 0; is_broadcast && to < p->sim->n_processes; to++)
        receivers += to == process || !is_worker(p, to) ? 0 : to < BROADCAST_PROCESSES ? 1 : RECEIVERS_MAX;
    return receivers > RECEIVERS_MAX;
}

/* A candidate of a quorum lock waits a little longer between its tries than the one declared before it. While one of
 * three holds the lock, that decides who is next, and no line of a file can change it. */
static uint64_t retry_in_order(const struct space *sp, uint32_t lock)
{
    const struct model_plan *p = &sp->c.model;
    uint64_t candidates = 0;
    uint32_t n = 0, roles = 0;
    for (uint16_t i = 0; p->locks[lock].kind == LOCK_QUORUM && i < (uint16_t)p->sim->n_processes; i++) {
        if (!(granters_asked(p, NULL, i) & granter_bit(granter_of(p, lock))))
            continue;
        candidates |= process_bit(i);
        n++;
        roles += sp->role[i] == i;
    }
    return n > 2 && roles > 1 ? candidates : 0;
}

void caveats_add_orders(struct arena *arena, struct caveats *all, const struct space *sp,
                        const struct model_plan *written, uint64_t untried)
{
    const struct model_plan *p = &sp->c.model;
    const struct instr *lines = written->n_code == p->n_code ? written->code : p->code;
    for (uint32_t lock = 0; lock < p->n_locks; lock++)
        untried |= retry_in_order(sp, lock);
    for (uint16_t i = 0; i < (uint16_t)p->sim->n_processes; i++)
        if (untried & process_bit(i) && sp->role[i] != NONE16)
            caveats_add(arena, all,
                        (struct caveat){CAVEAT_ORDER_OF_NODES, .name = p->sim->names->text[p->sim->processes[i].name]});
    for (uint32_t i = 0; p->has_node_steps && i < p->n_clients; i++) {
        if (!client_can_be_late(sp, i) || !others_differ(sp, process_of_client(p, i)))
            continue;
        for (uint32_t pc = p->clients[i].code, end = program_end(p, i); pc < end; pc++)
            if (has_untried_order(p, pc, process_of_client(p, i)))
                caveats_add(arena, all, (struct caveat){CAVEAT_ORDER_IN_STEP, .line = lines[pc].line});
    }
}

/* --- late starts -------------------------------------------------------------------------------------------------- */

bool are_rivals(const struct model_plan *p, uint16_t a, uint16_t b)
{
    return a != b && is_worker(p, a) && is_worker(p, b) &&
           (share_program(p, a, b) || (granters_asked(p, NULL, a) & granters_asked(p, NULL, b)) != 0);
}

struct step start_step(const struct space *sp, uint16_t process, ns at)
{
    return (struct step){0, sp->own + late_start_offer(sp, process), STEP_DATED, at < NS_MAX ? at : NS_MAX};
}

static ns delay_of(const struct space *sp, struct step step)
{
    return step_size(sp, step) - written_start(&sp->c.sim, offer_of(sp, step.fault)->victim);
}

bool step_moves_start(const struct space *sp, struct step step)
{
    return step_varies_order(sp, step) && step_is_dated(&step) &&
           (delay_of(sp, step) > LAG_MAX || delay_of(sp, step) < 0);
}

bool schedule_moves_start(const struct space *sp, const struct schedule *s)
{
    for (uint32_t i = 0; i < s->n; i++)
        if (step_moves_start(sp, s->row[i]))
            return true;
    return false;
}

void step_strike_later(const struct space *sp, struct step step, struct sim *s)
{
    sim_strike_at(s, step_strike(step), (ns)step.address);
    if (step_moves_start(sp, step) && delay_of(sp, step) > 0)
        query_start_late(s, offer_of(sp, step.fault)->victim, step_size(sp, step));
}

/* Whether an earlier worker's sweep stands for this one's. Messages, random numbers, the retries of a majority election
 * and replicas all go by the order of the nodes, also if these are alike. */
static bool is_covered_by_earlier_worker(const struct space *sp, uint16_t process)
{
    const struct model_plan *p = &sp->c.model;
    bool goes_by_order = p->has_node_steps || p->n_drawers > 0 || p->n_replicas > 0;
    for (uint32_t i = 0; i < p->n_locks; i++)
        goes_by_order |= p->locks[i].kind == LOCK_QUORUM;
    const bool is_like_earlier_worker = sp->role[process] != process; /* `role` is the first worker that is alike */
    return is_like_earlier_worker && !goes_by_order;
}

bool start_needs_sweep(const struct space *sp, uint16_t process)
{
    const bool is_worker_process = sp->role[process] != NONE16;
    return is_worker_process && !keeps_stated_start(&sp->c, process) && !is_covered_by_earlier_worker(sp, process);
}

/* The worker, its rivals, their rivals, and so on: a process_bit() each. */
static uint64_t group_of(const struct model_plan *p, uint16_t process)
{
    uint64_t group = process_bit(process);
    for (uint64_t done = 0; (group & ~done) != 0;) {
        const uint16_t member = (uint16_t)lowest_bit(group & ~done);
        done |= process_bit(member);
        for (uint16_t i = 0; i < (uint16_t)p->sim->n_processes; i++)
            group |= !(group & process_bit(i)) && are_rivals(p, member, i) ? process_bit(i) : 0;
    }
    return group;
}

void starts_put_control(const struct space *sp, uint16_t process, ns delay, struct schedule *s)
{
    const uint64_t group = group_of(&sp->c.model, process);
    for (uint16_t i = 0; i < (uint16_t)sp->c.sim.n_processes; i++) /* nobody starts before 0s, and the gaps must stay */
        if (group & process_bit(i) && written_start(&sp->c.sim, i) + delay < 0)
            delay = -written_start(&sp->c.sim, i);
    for (uint16_t i = 0; i < (uint16_t)sp->c.sim.n_processes; i++) {
        const ns at = written_start(&sp->c.sim, i) + delay;
        if (group & process_bit(i) && sp->role[i] != NONE16)
            (void)schedule_put(s, start_step(sp, i, at > 0 ? at : 1));
    }
}

bool starts_blame_order(struct player *p, const struct schedule *made, bool *is_due_to_order)
{
    const struct space *sp = p->sp;
    struct schedule needed = *made, control = {.n = 0};
    *is_due_to_order = false;
    for (uint32_t i = needed.n; i-- > 0;) {
        struct schedule fewer = needed;
        schedule_remove(&fewer, i);
        if (step_moves_start(sp, needed.row[i]) && !player_play(p, &fewer))
            return false;
        if (step_moves_start(sp, needed.row[i]) && p->found)
            needed = fewer;
    }
    if (!schedule_moves_start(sp, &needed))
        return true;
    for (const struct step *step = needed.row; step < needed.row + needed.n; step++)
        if (step_moves_start(sp, *step))
            starts_put_control(sp, offer_of(sp, step->fault)->victim, delay_of(sp, *step), &control);
    for (const struct step *step = needed.row; step < needed.row + needed.n; step++)
        (void)schedule_put(&control, *step); /* it keeps the starts that it has */
    if (!player_play(p, &control))
        return false;
    *is_due_to_order = p->found;
    return true;
}
