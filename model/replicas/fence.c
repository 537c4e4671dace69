/* SPDX-License-Identifier: MIT
 *
 * fence.c - two ways to stop an old primary at a failover. replica_part.h defines the terms.
 *
 * With the safeguard fence-first, a replica that is to be promoted sends MSG_FENCE to every other primary. The
 * `promote` waits in an ITEM_FENCE, and is served again when all have stepped down. After FENCE_NS it is refused. The
 * machine of a crashed database still answers, and a machine that is switched off counts as demoted. Both replicas come
 * back as standbys.
 *
 * `power-off` (STONITH) needs no answer from the replica: a separate power switch stops its processes.
 */
#include "model/replicas/replica_part.h"
#include "model/world/call.h"

#define FENCE_NS (2 * NS_PER_S)

/* --- fence-first -------------------------------------------------------------------------------------- */

static void step_down_unasked(struct m *m, uint32_t replica, uint32_t line)
{
    struct replica *r = replica_of(m, replica);
    step_down(r, line);
}

static void ask(struct replica *r, const struct item *fence, uint32_t other)
{
    replica_send(r, other,
                 (struct message){.kind = MSG_FENCE, .wants_answer = 1, .call = flight_of(r->m, fence, other)});
}

static uint16_t all_of(const struct replica *r) { return (uint16_t)((1U << r->set->n) - 1); }

bool fence_others(struct replica *r, uint16_t call)
{
    struct m *m = r->m;
    uint16_t rivals = 0;
    FOR_SET(r->set, i)
    {
        if (sim_is_off(m->s, process_of_replica(m->p, i)))
            step_down_unasked(m, i, m->calls[call].line);
        rivals |= m->replicas.each[i].primary ? bit_in_set(m, i) : 0;
    }
    struct item *fence = rivals == 0 ? NULL : log_add(r, ITEM_FENCE, 0, m->calls[call].line);
    if (fence == NULL)
        return rivals != 0;
    fence->waits = 1;
    fence->call = call;
    fence->heard = all_of(r) & (uint16_t)~rivals;
    fence->timer = replica_timer_set(r, T_FENCE, fence->slot, FENCE_NS, TIMER_KEEPS);
    m->calls[call].serving++;
    FOR_SET(r->set, i)
    if (rivals & bit_in_set(m, i))
        ask(r, fence, i);
    return true;
}

/* Ends the wait, and returns the call of the `promote`. */
static uint16_t fence_end(struct replica *r, struct item *fence)
{
    uint16_t call = fence->call;
    timer_stop(r->m, &fence->timer);
    fence->waits = 0;
    fence->call = NONE16;
    return call;
}

/* A bounced MSG_FENCE means that the other database has crashed. It is demoted, or asked again if it has restarted. */
void fence_message(struct replica *r, uint32_t from, const struct message *msg)
{
    struct item *fence = item_in(r->m, slot_of_flight(r->m, msg->call));
    bool bounced = msg->flags & MESSAGE_BOUNCE;
    if (msg->kind == MSG_FENCE && !bounced) {
        step_down(r, fence->line);
        replica_send(r, from, (struct message){.kind = MSG_FENCED, .call = msg->call});
        return;
    }
    if (!fence->waits)
        return;
    if (bounced && sim_process_up(r->m->s, process_of_replica(r->m->p, from))) {
        ask(r, fence, from);
        return;
    }
    if (bounced)
        step_down_unasked(r->m, from, fence->line);
    fence->heard |= bit_in_set(r->m, from);
    if (fence->heard == all_of(r))
        replica_timer_set(r, T_SERVE, fence_end(r, fence), 0, TIMER_KEEPS);
}

void fence_time_is_up(struct replica *r, uint32_t slot)
{
    struct item *fence = item_in(r->m, slot);
    fence->timer = NONE32;
    uint16_t call = fence_end(r, fence);
    r->m->calls[call].serving--;
    role_refuse(r, call, ERR_REFUSED);
}

/* --- power-off ---------------------------------------------------------------------------------------- */

void power_serve(struct m *m, uint16_t call)
{
    const struct call *k = &m->calls[call];
    uint32_t replica = m->p->services[k->service].replica - 1U;
    uint16_t programs = m->p->replicas[replica].programs, thread = m->p->services[k->service].thread;
    uint32_t *timer = &m->replicas.each[replica].power_timer;
    ns duration = k->arg[ARG_VALUE];
    sim_switch_off(m->s, process_of_replica(m->p, replica), duration, k->line);
    if (programs != NONE16)
        sim_switch_off(m->s, programs, duration, k->line);
    timer_stop(m, timer);
    if (duration != NS_NEVER)
        *timer = timer_set(m->s, &(struct timer){.thread = thread,
                                                 .clock = CLOCK_BOOTTIME,
                                                 .flags = TIMER_OBSERVER | TIMER_KEEPS,
                                                 .kind = T_POWER,
                                                 .subject = k->line,
                                                 .deadline = thread_clock(m->s, thread, CLOCK_BOOTTIME) + duration});
    call_answer(m, call, ANS_OK);
}

void power_on(struct replica *r, uint32_t line)
{
    uint16_t programs = r->m->p->replicas[r->index].programs;
    r->state->power_timer = NONE32;
    sim_restart(r->m->s, r->process, line);
    if (programs != NONE16)
        sim_restart(r->m->s, programs, line);
}
