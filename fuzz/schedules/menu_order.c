/* SPDX-License-Identifier: MIT
 *
 * menu_order.c - adds to the menu (space.h) the offers that vary the order of the nodes (order.h).
 *
 *  1. Interrupted broadcasts. If a node sends to a, b and c, a plain crash can only cut off the end of that list. So
 *     each crash or pause of a sender gets copies whose `unsent` bits also leave out a, b, or both.
 *  2. Late nodes: a later start for each worker, and then one offer for a late message, which must be the last. The
 *     latest start comes after the others have finished, and their longest timer has run out.
 */
#include "fuzz/schedules/menu.h"
#include "fuzz/schedules/order.h"
#include "fuzz/schedules/phases.h"
#include "model/program/broadcast.h"

/* --- broadcasts --------------------------------------------------------------------------------------------------- */

/* Returns a bit for each other worker that comes before some receiver of this `send`. */
static uint32_t not_last_in(const struct model_plan *p, const struct instr *k, uint16_t sender)
{
    uint32_t others = 0, earlier = 0;
    for (uint16_t to = 0; k->op == OP_SEND && to < (uint16_t)p->sim->n_processes; to++) {
        if (!is_worker(p, to) || (k->process == NONE16 ? to == sender : to != k->process))
            continue;
        earlier |= earlier_receivers(p, k, to);
    }
    for (uint16_t to = 0; earlier != 0 && to < (uint16_t)p->sim->n_processes && to < BROADCAST_PROCESSES; to++)
        others |= to != sender && is_worker(p, to) ? 1U << to : 0;
    return earlier & others;
}

static bool stops_thread(const struct build *b, uint32_t offer, uint16_t thread)
{
    const struct fault_plan *f = &b->faults.row[b->sp->own + offer];
    const struct offer *o = &b->offers.row[offer];
    const uint16_t process = b->c->sim.threads[thread].process;
    if (!o->last || (f->kind != FAULT_CRASH && !kind_has(f->kind, KIND_FREEZES)))
        return false;
    if (f->thread != NONE16)
        return f->thread == thread;
    return fault_suspends(f) ? o->machine == b->c->sim.processes[process].machine : o->victim == process;
}

/* With many receivers there are too many subsets. Then only single receivers and prefixes of the list are left out. */
static bool is_tried(uint32_t unsent, uint32_t receivers)
{
    const uint32_t rest = receivers & ~unsent;
    return __builtin_popcount(receivers) < RECEIVERS_MAX || __builtin_popcount(unsent) == 1 || rest == 0 ||
           unsent < (rest & (0 - rest));
}

static void add_subsets(struct build *b, uint32_t offer, uint32_t receivers)
{
    /* This visits each nonempty subset of `receivers`, in ascending order. */
    for (uint32_t unsent = receivers & (0 - receivers); unsent != 0; unsent = (unsent - receivers) & receivers) {
        if (!is_tried(unsent, receivers) || menu_failed(b))
            continue;
        struct fault_plan f = b->faults.row[b->sp->own + offer];
        f.unsent = (uint16_t)unsent;
        menu_add_as_is(b, f, b->offers.row[offer]);
    }
}

void menu_interrupt_broadcasts(struct build *b)
{
    const struct model_plan *p = &b->c->model;
    uint16_t *receivers = p->n_sends == 0 ? NULL : arena_alloc(b->arena, p->n_clients * sizeof *receivers);
    for (uint32_t i = 0; receivers != NULL && i < p->n_clients; i++)
        for (uint32_t pc = p->clients[i].code, end = p->clients[i].keeps_for == NONE16 ? program_end(p, i) : pc;
             pc < end; pc++)
            receivers[i] |= (uint16_t)not_last_in(p, &p->code[pc], process_of_client(p, i));
    for (uint32_t offer = 0; receivers != NULL && offer < b->sp->n_sampled && !menu_failed(b); offer++) {
        uint32_t all = 0;
        for (uint32_t i = 0; i < p->n_clients; i++)
            all |= receivers[i] != 0 && stops_thread(b, offer, p->clients[i].thread) ? receivers[i] : 0;
        add_subsets(b, offer, all);
    }
}

/* --- late nodes --------------------------------------------------------------------------------------------------- */

/* Two programs that are not alike: those of two nodes, or two threads of one. */
static bool has_different_programs(const struct space *sp)
{
    const struct model_plan *p = &sp->c.model;
    uint32_t first = NONE32;
    for (uint32_t i = 0; i < p->n_clients; i++) {
        if (!client_can_be_late(sp, i))
            continue;
        if (first != NONE32 && !clients_are_alike(sp, first, i))
            return true;
        first = i;
    }
    return false;
}

void menu_late_nodes(struct build *b)
{
    struct space *sp = b->sp;
    if (menu_failed(b))
        return;
    const struct flow *flow = sp->c.model.flow;
    const ns timer = flow->far_keepalive > 0 ? flow->near_longest : flow->longest;
    sp->has_orders = has_different_programs(sp);
    sp->start_bound = round_up(time_sum(time_sum(b->busy_until, timer), NS_PER_S));
    for (uint16_t p = 0; p < (uint16_t)b->c->sim.n_processes; p++) {
        if (sp->role[p] == NONE16)
            continue;
        struct fault_plan f = menu_blank(FAULT_PHASE);
        const ns written = written_start(&b->c->sim, p);
        const bool is_free = period_among_periodic(b->c, p) == 0 ||
                             (!(b->c->fixed_starts & process_bit(p)) && has_different_rival(sp, p));
        const ns latest = is_free && !keeps_stated_start(b->c, p) ? time_sum(written, sp->start_bound) : 0;
        f.a = menu_one(b, p);
        f.amount = written + 1;
        menu_add_as_is(b, f,
                       (struct offer){.most = latest > written + LAG_MAX ? latest : written + LAG_MAX,
                                      .kind = FAULT_PHASE,
                                      .victim = p,
                                      .machine = b->c->sim.processes[p].machine,
                                      .peer = NONE16});
    }
    struct fault_plan f = menu_blank(FAULT_STRETCH_MESSAGE);
    f.amount = b->c->sim.link_default.delay_min + 1;
    menu_add_as_is(
        b, f,
        (struct offer){
            .kind = FAULT_STRETCH_MESSAGE, .at_message = 1, .victim = NONE16, .machine = NONE16, .peer = NONE16});
}
