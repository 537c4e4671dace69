/* SPDX-License-Identifier: MIT
 *
 * custom_lock.c - runs the sections of a custom lock; see custom_lock.h.
 *
 *     acquire --> to acquire --hold--> the next step
 *        ^            | an error, its end, `within`, or the loss of another lease
 *        +-- retry -- to release --> the step fails, if it may not try again
 *
 *  - `to release` also runs after an attempt that failed or was broken off. `acquire ... within` fails only after
 *    that.
 *  - `acquire ... try` makes one attempt, in which a `wait for` does not wait. It fails with `timeout` or
 *    `unreachable` if a step did, and else with `refused`.
 *  - A holder that acquires again stops renewing, and loses the lock if the attempt fails.
 *  - The steps of a section have no lease check and carry no token, and the rules for writes ignore them.
 *  - A renewal keeps the token. It is a new grant if it gives another token, or if somebody else held the lock in
 *    between.
 */
#include "model/clients/custom_lock.h"

#include "model/clients/client_part.h"
#include "model/clients/idle_polls.h"
#include "model/queries/expr.h"
#include "model/tables/session.h"
#include "model/tables/table.h"
#include "model/tables/transaction.h"
#include "model/world/gate_note.h"
#include "model/world/holding.h"

/* --- into a section, and out of it ------------------------------------------------------------------ */

/* Finds the OP_RETURN of a section, whose `jump` is the section's first step. m->returns caches the result. */
static const struct instr *return_of(const struct m *m, uint16_t client, uint16_t lock, enum lock_section section)
{
    uint32_t *known = &m->returns[(client * m->p->n_locks + lock) * (SECTION_RELEASE + 1) + section];
    const struct instr *first = &m->p->code[m->p->clients[client].code], *k = first + *known;
    ASSERT(section <= SECTION_RELEASE);
    while (k->op != OP_RETURN || k->lock != lock || instr_section(k) != section) {
        k++;
        ASSERT(k < m->p->code + m->p->n_code);
    }
    *known = (uint32_t)(k - first);
    return k;
}

const struct instr *section_caller(const struct m *m, uint16_t client)
{
    ASSERT(in_section(m, client) && principal(m, client) == client);
    return &m->p->code[m->p->clients[client].code + m->sections[client].caller];
}

bool section_only_tries(const struct m *m, uint16_t client)
{
    return in_section(m, client) && m->sections[client].section == SECTION_ACQUIRE &&
           instr_acquire_mode(section_caller(m, client)) == ACQUIRE_TRY;
}

static void abort_current_step(struct m *m, uint16_t client)
{
    uint8_t flags = m->clients[client].stage == STAGE_ENDED ? 0 : client_instr(m, client)->flags;
    if (flags & STEP_IN_SECTION && flags & STEP_IN_TRANSACTION)
        transaction_goes_to(m, client, NONE32);
    client_leave_step(m, client);
    m->clients[client].generation++;
}

static void enter(struct m *m, uint16_t client, uint16_t lock, enum lock_section section)
{
    struct section_run *run = &m->sections[client];
    if (run->section == SECTION_NONE && section != SECTION_RENEW)
        run->caller = m->clients[client].pc - m->p->clients[client].code;
    run->lock = lock;
    run->section = (uint8_t)section;
    abort_current_step(m, client);
    bool resigns = section == SECTION_RENEW && hold_of(m, principal(m, client), lock)->resigns;
    client_go_to(m, client, return_of(m, client, lock, resigns ? SECTION_RELEASE : section)->jump);
}

/* Leaves the section. A program returns to its `acquire` or `release`, and a keeper becomes idle. */
static void leave(struct m *m, uint16_t client)
{
    struct client_state *c = &m->clients[client];
    ASSERT(in_section(m, client));
    abort_current_step(m, client);
    c->pc = m->p->clients[client].code + m->sections[client].caller;
    c->stage = m->sections[client].section == SECTION_RENEW ? STAGE_ENDED : STAGE_ACT;
    m->sections[client] = (struct section_run){0};
}

/* --- acquire and release ---------------------------------------------------------------------------- */

/* The timer for the `within` of the whole `acquire` or `release`. The section's steps need the thread's own timer, so
 * this borrows `retry_timer`, which a custom lock does not use otherwise. */
static uint32_t *limit_timer(const struct m *m, uint16_t client, uint16_t lock)
{
    return &holding_of(m, client, lock)->retry_timer;
}

static void limit_time(struct m *m, uint16_t client, uint16_t lock, ns within)
{
    uint32_t *timer = limit_timer(m, client, lock);
    if (within > 0 && *timer == NONE32)
        *timer = timer_set(m->s, &(struct timer){.thread = client_thread(m, client),
                                                 .clock = CLOCK_MONOTONIC,
                                                 .flags = TIMER_KEEPS,
                                                 .kind = T_GIVE_UP,
                                                 .subject = lock,
                                                 .deadline = client_clock(m, client, CLOCK_MONOTONIC) + within});
}

void custom_left(struct m *m, uint16_t client)
{
    const struct instr *k = client_instr(m, client);
    if (is_custom(m->p, k->lock))
        timer_stop(m, limit_timer(m, client, k->lock));
}

/* Whether this `acquire` re-enters a lock that the thread holds, and whose server counts the entries. */
static bool is_nested(const struct m *m, uint16_t client, const struct instr *k)
{
    return m->p->locks[k->lock].counted == COUNTED_BY_SERVER && holding_covers(m, client, k);
}

void custom_acquire(struct m *m, uint16_t client, const struct instr *k)
{
    name_id name = m->p->locks[k->lock].name;
    ASSERT(!in_section(m, client));
    if (hold_counts_up(m, client, k) || !client_before(m, client, V_ASKS, name))
        return;
    if (!is_nested(m, client, k))
        keeper_end(m, client, k->lock); /* the attempt overwrites the variables that a renewal needs */
    if (m->p->locks[k->lock].shares)
        client_set(m, client, return_of(m, client, k->lock, SECTION_ACQUIRE)->var,
                   (struct var_state){.v = (k->flags & STEP_SHARED) != 0, .token = -1, .tag = TAG_BOOL});
    limit_time(m, client, k->lock, instr_acquire_mode(k) == ACQUIRE_WITHIN ? k->duration : 0);
    client_record(m, client, V_ASKS, name, NULL, 0);
    enter(m, client, k->lock, SECTION_ACQUIRE);
}

static void let_go(struct m *m, uint16_t owner, uint16_t lock, uint32_t line)
{
    hold_free(m, owner, lock, line);
    release_sent(m, owner, lock);
}

/* A thread that releases for another needs the variables of that thread's attempt. */
static void copy_variables(struct m *m, uint16_t client, uint16_t owner, uint16_t lock)
{
    const struct instr *to = return_of(m, client, lock, SECTION_RELEASE);
    const struct instr *from = return_of(m, owner, lock, SECTION_RELEASE);
    ASSERT(instr_n_vars(to) == instr_n_vars(from));
    for (uint16_t i = 0; i < instr_n_vars(to); i++)
        client_set(m, client, (uint16_t)(to->var + i), *client_variable(m, owner, (uint16_t)(from->var + i)));
}

void custom_release(struct m *m, uint16_t client, const struct instr *k, uint16_t owner)
{
    struct holding *g = holding_of(m, owner, k->lock);
    struct value token = shown_token(m, k->lock, g->token);
    if (hold_counts_down(m, client, k, owner))
        return;
    client_record(m, client, V_RELEASES, m->p->locks[k->lock].name, &token, 1);
    if (!g->held) {
        client_fail(m, client, ERR_NOT_HOLDER);
        return;
    }
    g->draining = 0;
    if (g->again > 0)
        g->again--;
    else
        let_go(m, owner, k->lock, k->line);
    if (owner != client)
        copy_variables(m, client, owner, k->lock);
    limit_time(m, client, k->lock, k->within);
    enter(m, client, k->lock, SECTION_RELEASE);
}

static void undo_attempt(struct m *m, uint16_t client)
{
    uint16_t lock = m->sections[client].lock;
    ASSERT(m->sections[client].section == SECTION_ACQUIRE);
    if (!is_nested(m, client, section_caller(m, client)))
        let_go(m, client, lock, section_caller(m, client)->line);
    enter(m, client, lock, SECTION_RELEASE);
}

static void released(struct m *m, uint16_t client)
{
    struct section_run run = m->sections[client];
    ASSERT(run.section == SECTION_RELEASE);
    leave(m, client);
    if (run.error != 0) {
        client_fail(m, client, (enum error)(run.error - 1));
    } else if (client_instr(m, client)->op == OP_RELEASE) {
        custom_left(m, client);
        client_next(m, client);
    } else {
        m->clients[client].stage = STAGE_RETRY;
        if (RARELY(m->skips_polls) && polls_skip(m, client, m->p->locks[run.lock].retry, TIMER_RETRY))
            return;
        client_timer_set(m, client, T_RETRY, CLOCK_MONOTONIC,
                         client_clock(m, client, CLOCK_MONOTONIC) + m->p->locks[run.lock].retry, TIMER_RETRY);
    }
}

void section_interrupt(struct m *m, uint16_t client, enum error e)
{
    struct section_run *run = &m->sections[client];
    ASSERT(run->section == SECTION_ACQUIRE || run->section == SECTION_RELEASE);
    if (run->error == 0 || e != ERR_TIMEOUT) /* the program must hear of a lost lease */
        run->error = (uint8_t)(1 + e);
    if (run->section == SECTION_ACQUIRE)
        undo_attempt(m, client);
}

void custom_time_is_up(struct m *m, uint16_t client, uint16_t lock)
{
    bool releases = in_section(m, client) && section_caller(m, client)->op == OP_RELEASE;
    *limit_timer(m, client, lock) = NONE32;
    client_gives_up(m, client);
    client_interrupt(m, client, ERR_TIMEOUT);
    if (releases)
        released(m, client);
}

/* --- renewals: a keeper runs one at a time ---------------------------------------------------------- */

void custom_renew(struct m *m, uint16_t keeper)
{
    ASSERT(principal(m, keeper) != keeper);
    for (uint16_t lock = 0; lock < m->p->n_locks && !in_section(m, keeper); lock++)
        if (is_custom(m->p, lock) && holding_of(m, principal(m, keeper), lock)->renewing)
            enter(m, keeper, lock, SECTION_RENEW);
}

void custom_stop_renewal(struct m *m, uint16_t keeper, uint16_t lock)
{
    holding_of(m, principal(m, keeper), lock)->renewing = 0;
    if (!in_section(m, keeper) || m->sections[keeper].lock != lock)
        return;
    leave(m, keeper);
    custom_renew(m, keeper);
}

/* --- clients that come to `hold` late --------------------------------------------------------------- */

static ns time_suspended(const struct m *m, uint16_t client)
{
    return client_clock(m, client, CLOCK_BOOTTIME) - client_clock(m, client, CLOCK_MONOTONIC);
}

static ns suspended_in_lease(const struct m *m, uint16_t client)
{
    const struct section_run *run = &m->sections[client];
    return run->begun ? time_suspended(m, client) - run->slept_before : 0;
}

void section_sends(struct m *m, uint16_t client)
{
    struct section_run *run = &m->sections[client];
    if (run->read) {
        run->slept_before = time_suspended(m, client);
        run->read = 0;
        run->begun = 1;
    }
    if (run->section != SECTION_ACQUIRE)
        return;
    run->asked = 1; /* this request may be the one that gets the lock */
    run->overtaken = 0;
    if (run->begun || m->p->locks[run->lock].holds_late)
        holding_of(m, client, run->lock)->given = 0;
}

/* The server has answered its last request, though the client may not have read that yet. */
static bool is_answered(const struct m *m, uint16_t client)
{
    uint16_t call = m->clients[client].call;
    return m->sections[client].asked && (call == NONE16 || m->calls[call].answer != ANS_NONE);
}

/* Called when `client` reaches `hold`. Another client may have won the lock earlier, and be slow to reach its own
 * `hold`: it is *overtaken*, and has the older token. If it comes too late for a grant, its writes must count as older
 * than those of all later grants, so it gets its grant number now. All such clients get the same number, because
 * nothing tells their order. */
static void overtake_others(struct m *m, uint16_t client, uint16_t lock)
{
    const uint32_t grants = m->grants[lock];
    const struct lock_plan *plan = &m->p->locks[lock];
    for (uint16_t i = 0; i < m->p->n_clients; i++) {
        struct section_run *run = &m->sections[i];
        if (run->section != SECTION_ACQUIRE || run->lock != lock)
            continue;
        bool overtaken = i != client && is_answered(m, i);
        if (overtaken && !plan->tokenless)
            run->overtaken = 1;
        if (holding_of(m, i, lock)->given != 0 ||
            !((overtaken && plan->holds_late) || time_before(m->s, 0, suspended_in_lease(m, i))))
            continue;
        m->grants[lock] = grants;
        holding_given(m, i, lock);
    }
}

/* --- how a section ends ----------------------------------------------------------------------------- */

/* Maps a section's error to the program's. Errors of the network pass through, and any other becomes `no`. */
static enum error outer_error(enum error e, enum error no)
{
    return e == ERR_TIMEOUT || e == ERR_UNREACHABLE || e == ERR_READ_ONLY ? e : no;
}

void section_failed(struct m *m, uint16_t client, enum error e)
{
    struct section_run *run = &m->sections[client];
    uint16_t lock = run->lock;
    ASSERT(in_section(m, client));
    if (run->section == SECTION_RENEW) {
        custom_stop_renewal(m, client, lock);
        keeper_missed(m, principal(m, client), lock,
                      e == ERR_READ_ONLY ? ERR_UNREACHABLE : outer_error(e, ERR_NOT_HOLDER));
    } else if (run->section == SECTION_ACQUIRE) {
        if (section_only_tries(m, client))
            run->error = (uint8_t)(1 + outer_error(e, ERR_REFUSED));
        else if (e == ERR_CONFLICT && step_blocks(m->p, client_instr(m, client)))
            run->error = 1 + ERR_CONFLICT;
        else if (e == ERR_TIMEOUT && m->p->locks[lock].timeout_fails)
            run->error = 1 + ERR_TIMEOUT;
        undo_attempt(m, client);
    } else {
        if (section_caller(m, client)->op == OP_RELEASE && run->error == 0)
            run->error = (uint8_t)(1 + outer_error(e, ERR_NOT_HOLDER));
        released(m, client);
    }
}

void act_return(struct m *m, uint16_t client, const struct instr *k)
{
    (void)k;
    if (m->sections[client].section == SECTION_RELEASE)
        released(m, client);
    else
        section_failed(m, client, ERR_REFUSED);
}

/* Computes the token of a `hold`, or fails the run and returns false. A lock without tokens still numbers its
 * grants. */
static bool token_to_hold(struct m *m, uint16_t client, const struct instr *k, int64_t *token)
{
    const uint32_t expr = instr_token_expr(k);
    bool renews = m->sections[client].section == SECTION_RENEW;
    struct value v = value_int(renews ? holding_of(m, principal(m, client), k->lock)->token : 0);
    if (expr == NONE32 && !renews)
        v.v = ++m->locks[k->lock].counter;
    if (expr != NONE32 && !expr_value(m, client, expr, k->line, &v))
        return false;
    *token = v.v;
    if ((v.tag == TAG_INT || v.tag == TAG_NS) && !time_before(m->s, v.v, 0))
        return true;
    client_broken(m, client, FAIL_TOKEN);
    return false;
}

/* The grant stays the same, and its lease begins anew. */
static void hold_again(struct m *m, uint16_t client, uint16_t lock, ns length, ns trust)
{
    int64_t token = holding_of(m, client, lock)->token;
    struct value shown = shown_token(m, lock, token);
    if (time_before(m->s, 0, length))
        hold_extend(m, client, lock, token, length);
    hold_trust(m, client, lock, trust);
    holding_renewed(m, client, lock, 0, 0);
    keeper_watch(m, client, lock);
    client_record(m, client, V_ACQUIRES, m->p->locks[lock].name, &shown, 1);
    acquired_again(m, client, lock);
}

void section_holds(struct m *m, uint16_t client, const struct instr *k, ns length, ns trust)
{
    int64_t token;
    ASSERT(in_section(m, client) && m->sections[client].lock == k->lock);
    if (!token_to_hold(m, client, k, &token))
        return;
    gate_clock_sends(m, client);
    if (m->sections[client].section == SECTION_RENEW) {
        custom_stop_renewal(m, client, k->lock);
        if (time_before(m->s, 0, length))
            hold_extend(m, principal(m, client), k->lock, token, length);
        hold_trust(m, principal(m, client), k->lock, trust);
        keeper_held(m, principal(m, client), k->lock);
        return;
    }
    bool overtaken = m->sections[client].overtaken;
    overtake_others(m, client, k->lock);
    leave(m, client);
    custom_left(m, client);
    if (is_nested(m, client, client_instr(m, client))) {
        hold_again(m, client, k->lock, length, trust);
        return;
    }
    if (hold_of(m, client, k->lock)->running && (m->p->locks[k->lock].permits > 1 || m->p->locks[k->lock].shares))
        hold_free(m, client, k->lock, 0); /* a thread has one grant of a lock */
    holding_of(m, client, k->lock)->shared = (client_instr(m, client)->flags & STEP_SHARED) != 0;
    if (k->expr == NONE32) {
        hold_grant_while(m, client, k, token);
    } else if (time_before(m->s, 0, length)) {
        if (overtaken)
            hold_overtaken(m, client, k->lock);
        hold_grant(m, client, k->lock, token, length, client_instr(m, client)->line);
        holding_given(m, client, k->lock);
    } else if (m->locks[k->lock].lease.holder == client) {
        m->locks[k->lock].lease.holder = NONE16; /* a renewal must not extend an earlier grant */
    }
    if (k->expr != NONE32)
        hold_trust(m, client, k->lock, trust);
    client_acquired(m, client, k->lock, token, 0, 0);
    hold_of(m, client, k->lock)->heeded = 0;
    if (m->p->locks[k->lock].keeps_itself)
        keeper_start(m, client, k->lock);
}

void act_hold(struct m *m, uint16_t client, const struct instr *k)
{
    struct value length;
    if (k->expr == NONE32) {
        act_hold_while(m, client, k);
        return;
    }
    if (!expr_value(m, client, k->expr, k->line, &length))
        return;
    if (length.tag != TAG_NS || time_before(m->s, NS_MAX, length.v)) {
        client_broken(m, client, FAIL_DURATION);
        return;
    }
    bool is_over = !time_before(m->s, 0, length.v);
    ns covered = is_over ? 0 : length.v - suspended_in_lease(m, client);
    if (k->duration > 0)
        section_holds(m, client, k, time_earlier(m->s, covered, k->duration), k->duration);
    else if (is_over && !instr_holds_anyway(k))
        section_failed(m, client, ERR_REFUSED);
    else
        section_holds(m, client, k, covered, length.v);
}

/* --- crashes and digests ---------------------------------------------------------------------------- */

void custom_crashed(struct m *m, uint16_t client)
{
    ASSERT(m->p->has_custom);
    m->sections[client] = (struct section_run){0};
    for (uint16_t lock = 0; lock < m->p->n_locks; lock++)
        if (is_held_at_client(m->p, lock))
            hold_free(m, client, lock, 0);
}

void custom_digest(const struct m *m, uint16_t client, struct hasher *h)
{
    const struct section_run *run = &m->sections[client];
    ASSERT(m->p->has_custom);
    hash_word(h, (uint64_t)run->caller << 32 | (uint64_t)run->lock << 16 | (uint64_t)run->section << 8 | run->error);
    hash_word(h, in_section(m, client) ? m->clients[client].lost : 0);
    hash_word(h, time_word(m->s, suspended_in_lease(m, client)) << 2 | (uint64_t)run->read << 1 | run->begun);
    hash_word(h, (uint64_t)run->asked << 1 | run->overtaken);
    for (uint16_t lock = 0; lock < m->p->n_locks; lock++) {
        if (!is_custom(m->p, lock))
            continue;
        const struct hold *hold = hold_of(m, client, lock);
        hash_word(h, time_word(m->s, hold->rhythm));
        hash_word(h, (uint64_t)hold->session << 3 | (uint64_t)hold->heeded << 2 | (uint64_t)hold->resigns << 1 |
                         hold->running);
    }
}
