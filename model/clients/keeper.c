/* SPDX-License-Identifier: MIT
 *
 * keeper.c - a thread of its own that renews a lease while its program works.
 *
 *     grant                 + renew          + 2 renew         ...          on the lease's clock
 *       |---- ttl/3 --------->| renews         | renews
 *                             |-- ttl/6 --> no answer: sends the same request again
 *
 *  1. The rhythm counts from the moment the lease was granted to the client.
 *  2. Only an explicit yes moves the deadline, and then to the request's first sending + ttl - margin.
 *  3. stop-on-loss: a refusal interrupts the program at once; so does the watchdog, a timer of the process (a pause of
 *     the keeper thread does not stop it) at the lease's end less the margin. Without the gate a refusal is
 *     logged, and on it goes.
 *  4. A quorum renewal needs a majority of votes; it is lost when so many refused that none is left.
 *  5. A job's renewal is its heartbeat; refused, it is `zombie`. Without lease-covers-work
 *     there are no beats, unless the queue says `renew`; the watchdog stays.
 *  6. For a custom lock the keeper runs `to renew`, and the rhythm counts from the last `hold`.
 *  7. With `keep within`, the watchdog counts from the start of a renewal, and not from the last `hold`. It alone ends
 *     the renewals, also without stop-on-loss. With `then release` the keeper first runs `to release`.
 *  8. A lock that renews itself interrupts only a program that has said `keep`, as a session does.
 */
#include "model/clients/client.h"
#include "model/clients/client_part.h"
#include "model/clients/custom_lock.h"
#include "model/clients/served.h"
#include "model/tables/session.h"
#include "model/world/call.h"
#include "model/world/gate_note.h"
#include "model/world/holding.h"

static uint16_t keeper_of(const struct m *m, uint16_t client) { return m->p->clients[client].keeper; }

static uint32_t keeper_timer_set(struct m *m, uint16_t client, uint16_t resource, enum timer_kind kind, int clock,
                                 ns deadline)
{
    return timer_set(m->s, &(struct timer){.thread = client_thread(m, keeper_of(m, client)),
                                           .clock = (uint8_t)clock,
                                           .kind = (uint16_t)kind,
                                           .subject = resource,
                                           .deadline = deadline});
}

static ns round_of(const struct m *m, uint16_t resource)
{
    return is_custom(m->p, resource) ? m->p->locks[resource].round : 0;
}

static bool keeps_itself(const struct m *m, uint16_t resource)
{
    return is_custom(m->p, resource) && m->p->locks[resource].keeps_itself;
}

static bool is_heeded(const struct m *m, uint16_t client, uint16_t resource)
{
    return !keeps_itself(m, resource) || hold_of(m, client, resource)->heeded;
}

/* Whether the keeper, which knows this against the lease, interrupts the program. */
static bool stops(struct m *m, uint16_t asker, uint16_t resource, enum conjunct which)
{
    return is_heeded(m, principal(m, asker), resource) &&
           !gate_lets(m, GATE_STOP_ON_LOSS, by_client(asker, resource), conjunct_bit(which, true));
}

static void watchdog_at(struct m *m, uint16_t client, uint16_t resource, ns deadline)
{
    struct holding *g = holding_of(m, client, resource);
    g->watchdog_timer = timer_set(m->s, &(struct timer){.thread = client_thread(m, client),
                                                        .clock = (uint8_t)lease_clock(m->p, resource),
                                                        .kind = T_WATCHDOG,
                                                        .process_wide = 1,
                                                        .subject = resource,
                                                        .deadline = deadline});
}

static void watchdog_set(struct m *m, uint16_t client, uint16_t resource)
{
    struct holding *g = holding_of(m, client, resource);
    timer_stop(m, &g->watchdog_timer);
    if (round_of(m, resource) == 0 && is_heeded(m, client, resource) && gate_acts(m, GATE_STOP_ON_LOSS) &&
        g->deadline != NS_NEVER)
        watchdog_at(m, client, resource, g->deadline);
}

void keeper_watch(struct m *m, uint16_t client, uint16_t resource)
{
    if (holding_of(m, client, resource)->keeps)
        watchdog_set(m, client, resource);
}

static void beat_set(struct m *m, uint16_t client, uint16_t resource)
{
    struct holding *g = holding_of(m, client, resource);
    if (is_custom(m->p, resource) ? !m->p->locks[resource].renews : rhythm_of(m->p, resource) == 0)
        return;
    g->beat_timer = keeper_timer_set(m, client, resource, T_BEAT, lease_clock(m->p, resource), g->beat);
}

/* The next beat that lies ahead: beats missed in a pause are not made up for. */
static void next_beat(struct m *m, uint16_t client, uint16_t resource)
{
    struct holding *g = holding_of(m, client, resource);
    ns rhythm = rhythm_of(m->p, resource);
    ns late = client_clock(m, client, lease_clock(m->p, resource)) - g->beat;
    g->beat += rhythm;
    if (!time_before(m->s, late, rhythm))
        g->beat += time_units(m->s, late, rhythm) * rhythm;
    beat_set(m, client, resource);
}

void keeper_start(struct m *m, uint16_t client, uint16_t resource)
{
    struct holding *g = holding_of(m, client, resource);
    if (g->keeps)
        return; /* kept already: the rhythm stays */
    g->keeps = 1;
    hold_kept(m, client, resource);
    bool custom = is_custom(m->p, resource);
    ns rhythm = custom ? hold_of(m, client, resource)->rhythm : rhythm_of(m->p, resource);
    g->beat += rhythm; /* client_acquired() left the moment of the grant there */
    ns late = client_clock(m, client, lease_clock(m->p, resource)) - g->beat;
    if (rhythm > 0 && time_before(m->s, 0, late))
        g->beat += custom ? late : (time_units(m->s, late, rhythm) + 1) * rhythm;
    beat_set(m, client, resource);
    watchdog_set(m, client, resource);
}

bool keeper_begin(struct m *m, uint16_t client, uint16_t resource)
{
    record(m, client_process(m, client), client_name(m, client), V_KEEPS, resource_name(m->p, resource), NULL, 0,
           client_instr(m, client)->line);
    if (!keeps_itself(m, resource)) {
        keeper_start(m, client, resource);
        return true;
    }
    hold_of(m, client, resource)->heeded = 1;
    if (!holding_of(m, client, resource)->keeps && stops(m, client, resource, C_RENEWED_IN_TIME)) {
        holding_lose(m, client, resource);
        return false;
    }
    if (round_of(m, resource) == 0)
        keeper_watch(m, client, resource);
    return true;
}

void keeper_end(struct m *m, uint16_t client, uint16_t resource)
{
    struct holding *g = holding_of(m, client, resource);
    if (!g->keeps)
        return;
    timer_stop(m, &g->beat_timer);
    timer_stop(m, &g->watchdog_timer);
    timer_stop(m, &g->retry_timer);
    call_abandon_all(m, keeper_of(m, client), resource);
    g->keeps = g->renewing = 0;
    if (!is_custom(m->p, resource))
        return;
    hold_of(m, client, resource)->resigns = 0;
    custom_stop_renewal(m, keeper_of(m, client), resource);
}

/* --- renewing ------------------------------------------------------------------------------------ */

static void renewal_over(struct m *m, uint16_t client, uint16_t resource)
{
    struct holding *g = holding_of(m, client, resource);
    g->renewing = 0;
    timer_stop(m, &g->retry_timer);
    call_abandon_all(m, keeper_of(m, client), resource);
}

static bool is_quorum(const struct m *m, uint16_t resource)
{
    return is_lock(m->p, resource) && m->p->locks[resource].kind == LOCK_QUORUM;
}

static uint16_t voters_of(const struct m *m, uint16_t resource)
{
    return is_quorum(m, resource) ? m->p->locks[resource].voters : 1;
}

/* The one service that decides, or a voter of the quorum. */
static uint16_t renewer(const struct m *m, uint16_t resource, uint16_t voter)
{
    return is_lock(m->p, resource) ? (uint16_t)(m->p->locks[resource].service + voter)
                                   : queue_of_job(m->p, resource)->service;
}

/* The call of this renewal to one service, NONE16: none yet. */
static uint16_t renewal_call(const struct m *m, uint16_t keeper, uint16_t service, uint16_t resource)
{
    for (uint16_t i = 0; i < m->state->calls_used; i++) {
        const struct call *c = &m->calls[i];
        if (c->waiting && c->client == keeper && c->service == service && c->about == resource)
            return i;
    }
    return NONE16;
}

/* A renewal names the service that it goes to, a heartbeat the job. */
static uint16_t renewal_verb(const struct m *m, uint16_t resource)
{
    return is_lock(m->p, resource) ? V_RENEWS : V_HEARTBEATS;
}

static name_id renewal_object(const struct m *m, uint16_t resource, uint16_t voter)
{
    return is_lock(m->p, resource) && !is_custom(m->p, resource) ? service_name(m, renewer(m, resource, voter))
                                                                 : resource_name(m->p, resource);
}

static bool may_renew(struct m *m, uint16_t client, uint16_t resource, uint16_t voter)
{
    uint16_t keeper = keeper_of(m, client);
    return sim_before(m->s, client_thread(m, keeper), client_name(m, keeper), renewal_verb(m, resource),
                      renewal_object(m, resource, voter));
}

static bool has_answered(const struct holding *g, uint16_t voter) { return (g->votes | g->refusals) >> voter & 1; }

/* Sends to one voter (the one service of a central resource), and goes on to the next in an event of its own. */
static void renew_step(struct m *m, uint16_t client, uint16_t resource)
{
    struct holding *g = holding_of(m, client, resource);
    uint16_t keeper = keeper_of(m, client);
    uint16_t service = renewer(m, resource, g->voter);
    if (!has_answered(g, g->voter)) {
        uint16_t call = renewal_call(m, keeper, service, resource);
        if (call == NONE16)
            call = call_new(m, keeper, service, is_lock(m->p, resource) ? REQ_RENEW : REQ_HEARTBEAT, 0);
        if (call == NONE16)
            return;
        m->calls[call].about = resource;
        m->calls[call].arg[ARG_TOKEN] = g->token;
        m->calls[call].arg[ARG_STAMP] = client_clock(m, client, CLOCK_WALL);
        struct value f = shown_token(m, resource, g->token);
        record(m, client_process(m, client), client_name(m, keeper), renewal_verb(m, resource),
               renewal_object(m, resource, g->voter), &f, 1, 0);
        request_send(m, call);
    }
    if (++g->voter < voters_of(m, resource))
        sim_soon(m->s, client_thread(m, keeper), T_KEEP_STEP, resource, 0);
}

static void renew_send(struct m *m, uint16_t client, uint16_t resource)
{
    struct holding *g = holding_of(m, client, resource);
    g->voter = 0;
    ns patience = lease_of(m->p, resource) / 6;
    if (patience > REQUEST_TIMEOUT_NS)
        patience = REQUEST_TIMEOUT_NS;
    timer_stop(m, &g->retry_timer);
    g->retry_timer = keeper_timer_set(m, client, resource, T_KEEP_RETRY, CLOCK_MONOTONIC,
                                      client_clock(m, client, CLOCK_MONOTONIC) + patience);
    renew_step(m, client, resource);
}

static void renew_custom(struct m *m, uint16_t client, uint16_t lock)
{
    struct holding *g = holding_of(m, client, lock);
    uint16_t keeper = keeper_of(m, client);
    struct value f = shown_token(m, lock, g->token);
    g->renewing = 1;
    g->sent = client_clock(m, client, lease_clock(m->p, lock));
    if (round_of(m, lock) > 0 && g->watchdog_timer == NONE32)
        watchdog_at(m, client, lock, g->sent + round_of(m, lock));
    record(m, client_process(m, client), client_name(m, keeper), V_RENEWS, m->p->locks[lock].name, &f, 1, 0);
    custom_renew(m, keeper);
}

/* An overdue beat sends at its place among what is overdue: in its own event, not in one that comes after it. */
static void beat(struct m *m, uint16_t client, uint16_t resource, ns due)
{
    struct holding *g = holding_of(m, client, resource);
    if (!g->keeps || !time_same(m->s, due, g->beat))
        return; /* a pause held it up while the keeping ended */
    g->beat_timer = NONE32;
    if (!g->renewing && !may_renew(m, client, resource, 0))
        return;
    if (is_custom(m->p, resource)) {
        renew_custom(m, client, resource);
        return;
    }
    next_beat(m, client, resource);
    if (g->renewing)
        return; /* the one before is still being sent again */
    g->renewing = 1;
    g->votes = g->refusals = 0;
    g->sent = client_clock(m, client, lease_clock(m->p, resource));
    gate_clock_sends(m, keeper_of(m, client));
    renew_send(m, client, resource);
}

void keeper_timer(struct m *m, uint16_t keeper, const struct timer *t)
{
    if (t->kind != T_BEAT && t->kind != T_KEEP_STEP && t->kind != T_KEEP_RETRY) {
        client_timer(m, keeper, t); /* of a step of `to renew` */
        return;
    }
    uint16_t client = m->p->clients[keeper].keeps_for;
    uint16_t resource = (uint16_t)t->subject;
    struct holding *g = holding_of(m, client, resource);
    if (t->kind == T_KEEP_STEP) {
        if (g->renewing && g->voter < voters_of(m, resource) &&
            (has_answered(g, g->voter) || may_renew(m, client, resource, g->voter)))
            renew_step(m, client, resource);
    } else if (t->kind == T_BEAT) {
        beat(m, client, resource, t->deadline);
    } else {
        ASSERT(t->kind == T_KEEP_RETRY);
        g->retry_timer = NONE32;
        if (g->renewing && (has_answered(g, 0) || may_renew(m, client, resource, 0)))
            renew_send(m, client, resource);
    }
}

static void renewed(struct m *m, uint16_t client, uint16_t resource)
{
    struct holding *g = holding_of(m, client, resource);
    uint16_t keeper = keeper_of(m, client);
    bool quorum = is_quorum(m, resource);
    struct value f[V_RENEWED_FIELDS] = {[RENEWED_TOKEN] = shown_token(m, resource, g->token),
                                        [RENEWED_VOTERS] = quorum ? value_int((int64_t)g->votes) : value_none()};
    uint64_t votes = g->votes;
    record(m, client_process(m, client), client_name(m, keeper), V_RENEWED, resource_name(m->p, resource), f,
           V_RENEWED_FIELDS, 0);
    renewal_over(m, client, resource);
    gate_clock_got(m, client, keeper, resource);
    gate_note(m, GATE_STOP_ON_LOSS, by_client(keeper, resource), 0);
    holding_renewed(m, client, resource, g->sent, votes);
    watchdog_set(m, client, resource);
}

static void log_failure(struct m *m, uint16_t keeper, int64_t error)
{
    record(m, client_process(m, keeper), client_name(m, keeper), V_FAILED, m->p->error_name[error], NULL, 0, 0);
}

/* stop-on-loss: interrupts the program. */
void keeper_lost(struct m *m, uint16_t client, uint16_t resource, enum error e)
{
    keeper_end(m, client, resource);
    holding_lose(m, client, resource);
    if (!(client_handles_loss(m, client) >> resource & 1))
        client_interrupt(m, client, e);
}

static void give_up(struct m *m, uint16_t client, uint16_t resource)
{
    if (stops(m, client, resource, C_RENEWED_IN_TIME)) {
        keeper_lost(m, client, resource, ERR_LEASE_LOST);
        return;
    }
    keeper_end(m, client, resource);
    log_failure(m, keeper_of(m, client), ERR_LEASE_LOST);
}

/* `then release` counts only where some program releases the lock. */
static bool releases_first(const struct m *m, uint16_t resource)
{
    if (!is_custom(m->p, resource) || !m->p->locks[resource].releases_first)
        return false;
    for (const struct instr *k = m->p->code; k < m->p->code + m->p->n_code; k++)
        if (k->op == OP_RELEASE && k->lock == resource)
            return true;
    return false;
}

/* The grant ends here, as at a `release`. The program works on, and hears nothing until `to release` has ended. */
static void resign(struct m *m, uint16_t client, uint16_t lock)
{
    struct holding *g = holding_of(m, client, lock);
    struct hold *h = hold_of(m, client, lock);
    uint8_t heeded = h->heeded;
    keeper_end(m, client, lock);
    hold_free(m, client, lock, 0);
    *h = (struct hold){.heeded = heeded, .resigns = 1};
    g->keeps = g->renewing = 1;
    custom_renew(m, keeper_of(m, client));
}

void keeper_too_late(struct m *m, uint16_t client, uint16_t resource)
{
    holding_of(m, client, resource)->watchdog_timer = NONE32;
    if (releases_first(m, resource))
        resign(m, client, resource);
    else
        give_up(m, client, resource);
}

static void refused(struct m *m, uint16_t client, uint16_t resource, int64_t error)
{
    struct holding *g = holding_of(m, client, resource);
    uint16_t keeper = keeper_of(m, client);
    bool hopeless = !is_quorum(m, resource) ||
                    !quorum_wins(m, resource, ~g->refusals & ((UINT64_C(1) << (voters_of(m, resource) - 1) << 1) - 1),
                                 0, true);
    if (!hopeless)
        return;
    renewal_over(m, client, resource);
    log_failure(m, keeper, error);
    enum conjunct which = is_quorum(m, resource) ? C_MAJORITY_LEFT : C_ACCEPTED;
    if (stops(m, keeper, resource, which))
        keeper_lost(m, client, resource, error == ERR_ZOMBIE ? ERR_ZOMBIE : ERR_LEASE_LOST);
}

static void beat_after(struct m *m, uint16_t client, uint16_t lock, ns pause)
{
    struct holding *g = holding_of(m, client, lock);
    ASSERT(g->keeps && !g->renewing);
    timer_stop(m, &g->beat_timer);
    g->beat = client_clock(m, client, lease_clock(m->p, lock)) + pause;
    beat_set(m, client, lock);
}

void keeper_held(struct m *m, uint16_t client, uint16_t lock)
{
    renewed(m, client, lock);
    beat_after(m, client, lock, hold_of(m, client, lock)->rhythm);
}

/* Silence is no refusal: the keeper tries again, and the watchdog ends that. */
void keeper_missed(struct m *m, uint16_t client, uint16_t lock, enum error e)
{
    ns rhythm = hold_of(m, client, lock)->rhythm, retry = m->p->locks[lock].retry;
    bool is_refusal = e == ERR_NOT_HOLDER && round_of(m, lock) == 0;
    if (hold_of(m, client, lock)->resigns) {
        give_up(m, client, lock);
        return;
    }
    beat_after(m, client, lock, !is_refusal && time_before(m->s, retry, rhythm) ? retry : rhythm);
    if (is_refusal)
        refused(m, client, lock, e);
    else
        log_failure(m, keeper_of(m, client), e);
}

void keeper_answer(struct m *m, uint16_t keeper, uint16_t call, const struct message *msg)
{
    struct call *c = &m->calls[call];
    if (call == m->clients[keeper].call) {
        client_answer(m, keeper, msg); /* to a step of `to renew` */
        return;
    }
    if (!c->waiting)
        return;
    uint16_t client = m->p->clients[keeper].keeps_for;
    uint16_t resource = c->about;
    struct holding *g = holding_of(m, client, resource);
    uint64_t bit = UINT64_C(1) << (is_quorum(m, resource) ? m->p->services[c->service].voter : 0);
    if (!g->renewing || msg->flags & MESSAGE_BOUNCE)
        return; /* too late, or nobody there: the request is sent again */
    call_abandon(m, call);
    if (msg->tags == ANS_REFUSED) {
        g->refusals |= bit;
        refused(m, client, resource, msg->arg[REPLY_ERROR]);
        return;
    }
    g->votes |= bit;
    bool enough = !is_quorum(m, resource) || quorum_wins(m, resource, g->votes, g->refusals, true);
    if (enough && is_quorum(m, resource))
        quorum_note(m, keeper, resource, g->votes);
    if (enough)
        renewed(m, client, resource);
}
