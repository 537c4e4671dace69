/* SPDX-License-Identifier: MIT
 *
 * custom_grant.c - the grant of a custom lock. It begins with `hold`, and ends on the holder's lease clock, with a
 * release, or with the process. Nothing here keeps two processes from holding at once: single-grant judges that.
 */
#include "model/world/custom_grant.h"

#include "model/world/holding.h"

static void tell(struct m *m, uint16_t client, uint16_t lock, uint16_t verb, const struct value *f, uint32_t n,
                 uint32_t line)
{
    ASSERT(principal(m, client) == client);
    record(m, client_process(m, client), m->p->locks[lock].name, verb, client_node(m, client), f, n, line);
}

static struct value start_of(const struct m *m, uint16_t client)
{
    return value_int(sim_start_count(m->s, client_process(m, client)));
}

static struct value token_of(const struct m *m, uint16_t client, uint16_t lock)
{
    return shown_token(m, lock, holding_of(m, client, lock)->token);
}

void hold_trust(struct m *m, uint16_t client, uint16_t lock, ns length)
{
    const struct lock_plan *plan = &m->p->locks[lock];
    holding_of(m, client, lock)->deadline = client_clock(m, client, lease_clock(m->p, lock)) + length;
    if (m->p->clients[client].keeper == NONE16)
        return;
    ns whole = plan->holds_late && !time_before(m->s, 0, length) ? plan->ttl : length;
    hold_of(m, client, lock)->rhythm = plan->renew > 0 ? plan->renew : time_part(m->s, whole + 2, 3);
}

static void run_for(struct m *m, uint16_t client, uint16_t lock, ns length)
{
    struct hold *h = hold_of(m, client, lock);
    struct holding *g = holding_of(m, client, lock);
    ASSERT(length > 0);
    if (h->running)
        timer_stop(m, &h->timer);
    if (h->session != 0 || is_leadership(m->p, lock)) { /* the server ends it, or the node itself */
        *h = (struct hold){.timer = NONE32, .running = 1, .session = h->session};
        return;
    }
    hold_trust(m, client, lock, length);
    h->running = 1;
    h->timer = timer_set(m->s, &(struct timer){.thread = client_thread(m, client),
                                               .clock = (uint8_t)lease_clock(m->p, lock),
                                               .flags = TIMER_OBSERVER,
                                               .kind = T_HOLD,
                                               .subject = lock,
                                               .deadline = g->deadline});
}

void hold_grant(struct m *m, uint16_t client, uint16_t lock, int64_t token, ns length, uint32_t line)
{
    struct lock_state *l = &m->locks[lock];
    struct value f[V_GRANTS_FIELDS] = {[GRANTS_TOKEN] = shown_token(m, lock, token),
                                       [GRANTS_START] = start_of(m, client),
                                       [GRANTS_TTL] = length == NS_NEVER ? value_none() : value_ns(length),
                                       [GRANTS_MARGIN] = value_ns(0)};
    ASSERT(token >= 0);
    l->lease.holder = client;
    l->last_token = token;
    l->granted = 1;
    if (holding_of(m, client, lock)->shared)
        tell(m, client, lock, V_SHARES, NULL, 0, line);
    tell(m, client, lock, V_GRANTS, f, V_GRANTS_FIELDS, line);
    run_for(m, client, lock, length);
}

void hold_overtaken(struct m *m, uint16_t client, uint16_t lock) { tell(m, client, lock, V_OVERTAKEN, NULL, 0, 0); }

/* With another token, or after another holder, a renewal is a new grant, so that the rules look at it. */
void hold_extend(struct m *m, uint16_t client, uint16_t lock, int64_t token, ns length)
{
    struct holding *g = holding_of(m, client, lock);
    ASSERT(g->held);
    if (!time_same(m->s, token, g->token) ||
        (!hold_of(m, client, lock)->running &&
         (m->locks[lock].lease.holder != client || m->p->locks[lock].permits > 1 || m->p->locks[lock].shares))) {
        g->token = token;
        hold_grant(m, client, lock, token, length, 0);
        holding_given(m, client, lock);
        g->grant = g->given;
        g->given = 0;
        return;
    }
    struct value f[V_EXTENDS_FIELDS] = {[EXTENDS_TOKEN] = token_of(m, client, lock),
                                        [EXTENDS_START] = start_of(m, client),
                                        [EXTENDS_BY_START] = start_of(m, client),
                                        [EXTENDS_TTL] = value_ns(length)};
    tell(m, client, lock, V_EXTENDS, f, V_EXTENDS_FIELDS, 0);
    run_for(m, client, lock, length);
}

void hold_expire(struct m *m, uint16_t client, uint16_t lock)
{
    struct value lapses[V_LAPSES_FIELDS] = {[LAPSES_TOKEN] = token_of(m, client, lock)};
    struct value expires[V_EXPIRES_FIELDS] = {
        [EXPIRES_TOKEN] = token_of(m, client, lock), [EXPIRES_START] = start_of(m, client)};
    ASSERT(hold_of(m, client, lock)->running);
    hold_of(m, client, lock)->running = 0;
    tell(m, client, lock, V_EXPIRES, expires, V_EXPIRES_FIELDS, 0);
    tell(m, client, lock, V_LAPSES, lapses, V_LAPSES_FIELDS, 0);
}

void hold_free(struct m *m, uint16_t client, uint16_t lock, uint32_t line)
{
    struct hold *h = hold_of(m, client, lock);
    struct value f[V_FREES_FIELDS] = {[FREES_TOKEN] = token_of(m, client, lock),
                                      [FREES_START] = start_of(m, client),
                                      [FREES_BY_START] = start_of(m, client)};
    if (h->running) {
        timer_stop(m, &h->timer);
        tell(m, client, lock, V_FREES, f, V_FREES_FIELDS, line);
    }
    *h = (struct hold){0};
}

bool hold_runs(const struct m *m, uint16_t lock, uint16_t process)
{
    for (uint16_t i = 0; i < m->p->n_clients; i++)
        if (client_process(m, i) == process && hold_of(m, i, lock)->running)
            return true;
    return false;
}

/* Whether the value is the name of this thread's node, or a `unique` value that the thread has in a variable. */
static bool stands_for(const struct m *m, uint16_t client, struct value v)
{
    const struct client_plan *c = &m->p->clients[client];
    const uint16_t process = client_process(m, client);
    const name_id identity = m->p->identity[process] != NONE16 ? m->p->identity[process] : process_name(m, process);
    if (value_is_word(v))
        return value_equal(m->p->sim->names, v, value_text(identity));
    for (uint32_t i = c->first_var; i < c->first_var + c->vars && v.tag == TAG_INT && v.v >= UNIQUE_LEAST; i++)
        if (m->vars[i].tag == TAG_INT && m->vars[i].v == v.v)
            return true;
    return false;
}

/* A custom lock does not say which data is the lock. But a release that removes the mark of the current holder has
 * freed that holder's lock. */
void hold_note_overwrite(const struct m *m, uint16_t client, struct value was, struct value is)
{
    if (!in_section(m, client) || m->sections[client].section != SECTION_RELEASE)
        return;
    for (uint16_t other = 0; other < m->p->n_clients; other++)
        if (client_process(m, other) != client_process(m, client) &&
            hold_of(m, other, m->sections[client].lock)->running && stands_for(m, other, was) &&
            !stands_for(m, other, is))
            m->p->ran[ran_mishaps(m->p)] |= MISHAP_FOREIGN_RELEASE;
}
