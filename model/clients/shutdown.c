/* SPDX-License-Identifier: MIT
 *
 * shutdown.c - see shutdown.h.
 */
#include "model/clients/shutdown.h"

#include "model/clients/client_part.h"
#include "model/clients/custom_lock.h"
#include "model/program/summary.h"
#include "model/world/holding.h"

static bool is_waiting_hook(const struct m *m, uint16_t client)
{
    const struct client_plan *plan = &m->p->clients[client];
    return m->p->code[plan->code].op == OP_END && handler_for(m->p, plan->handlers, ERR_SIGTERM) != NULL &&
           sim_has_signal(m->s, client_thread(m, client));
}

bool shutdown_has_programs(struct sim *s, uint16_t process)
{
    const struct m *m = m_of(s);
    uint16_t end;
    for (uint16_t i = clients_of(m, process, &end); i < end; i++)
        if (client_is_users(m->p, i) && (m->clients[i].stage != STAGE_ENDED || is_waiting_hook(m, i)))
            return true;
    return false;
}

void shutdown_begins(struct sim *s, uint16_t process)
{
    struct m *m = m_of(s);
    uint16_t end;
    if (!process_handles_sigterm(m->p, process)) {
        sim_exit(s, process, NS_NEVER, 0);
        return;
    }
    for (uint16_t i = clients_of(m, process, &end); i < end; i++)
        if (client_is_users(m->p, i))
            sim_soon(s, client_thread(m, i), T_SIGNAL, 0, TIMER_KEEPS);
}

/* A custom lock finishes its `release` first. A step that takes no time is followed by another one at once. */
static bool can_be_interrupted(const struct m *m, uint16_t client)
{
    if (m->clients[client].stage == STAGE_ENDED || step_is(client_instr(m, client), IS_SILENT))
        return false;
    return !in_section(m, client) || m->sections[client].section == SECTION_ACQUIRE;
}

bool shutdown_interrupts(struct m *m, uint16_t client)
{
    if (!client_is_users(m->p, client) || !sim_has_signal(m->s, client_thread(m, client)) ||
        !can_be_interrupted(m, client))
        return false;
    const struct instr *k = in_section(m, client) ? section_caller(m, client) : client_instr(m, client);
    if (handler_for(m->p, k->handlers, ERR_SIGTERM) == NULL && !client_handles(m, client, ERR_SIGTERM))
        return false;
    sim_take_signal(m->s, client_thread(m, client));
    if (release_waits_for_drain(m, client)) /* the release is called off, so the other threads may act again */
        holding_of(m, holding_owner(m, client, k->lock), k->lock)->draining = 0;
    client_interrupt(m, client, ERR_SIGTERM);
    return true;
}

void shutdown_signal_arrives(struct m *m, uint16_t client)
{
    const struct client_state *c = &m->clients[client];
    if (c->stage == STAGE_ENDED && is_waiting_hook(m, client))
        client_start(m, client);
    else
        (void)shutdown_interrupts(m, client);
}

void shutdown_program_ends(struct m *m, uint16_t process)
{
    if (sim_is_stopping(m->s, process) && !shutdown_has_programs(m->s, process))
        sim_exit(m->s, process, NS_NEVER, 0);
}
