/* SPDX-License-Identifier: MIT
 *
 * start_notes.c - updates the notes of start_notes.h as steps succeed and fail, and answers queries about a thread's
 * position.
 *
 * model/plan/step_role.h defines *change*, *round* and the roles of steps. Each thread has a struct start_notes. At a
 * crash, the flags of all threads of the process are merged into one element of its first thread's `earlier`.
 */
#include "model/clients/start_notes.h"

#include "model/world/holding.h"

#include "model/clients/client_part.h"
#include "model/clients/custom_lock.h"
#include "model/program/graph.h"
#include "model/queries/entries.h"
#include "model/queries/query.h"
#include "model/tables/statement.h"
#include "model/tables/transaction.h"

uint32_t query_step(struct sim *s, uint16_t client)
{
    const struct m *m = m_of(s);
    if (principal(m, client) != client || m->clients[client].stage == STAGE_ENDED)
        return NONE32;
    return in_section(m, client) ? (uint32_t)(section_caller(m, client) - m->p->code) : m->clients[client].pc;
}

struct program_place query_place(struct sim *s, uint16_t client)
{
    const struct m *m = m_of(s);
    const struct client_state *c = &m->clients[client];
    bool runs = principal(m, client) == client ? c->stage != STAGE_ENDED && c->generation > 0 : in_section(m, client);
    return (struct program_place){runs ? c->pc : NONE32, runs && c->stage == STAGE_FRESH};
}

struct value query_variable(struct sim *s, uint16_t client, uint32_t number, bool shared)
{
    const struct m *m = m_of(s);
    uint32_t at = (shared ? first_shared(m, client) : m->p->clients[client].first_var) + number;
    return at < m->p->n_vars ? (struct value){m->vars[at].v, m->vars[at].tag} : value_none();
}

struct value query_index(struct sim *s, uint16_t client, uint32_t number, bool shared)
{
    const struct m *m = m_of(s);
    const struct var_state *entry =
        &m->vars[(shared ? first_shared(m, client) : m->p->clients[client].first_var) + number];
    return entry->tag == TAG_NONE ? value_none() : entry_index(entry);
}

static uint16_t role_now(const struct m *m, uint16_t client)
{
    uint32_t pc = query_step(m->s, client);
    return pc == NONE32 ? 0 : m->p->roles[pc];
}

/* Encodes a step as 1 + its offset in the program. So equal programs have equal notes, wherever their code is. */
static uint32_t noted(const struct m *m, uint16_t client, uint32_t pc) { return 1 + pc - m->p->clients[client].code; }

void notes_round_ends(struct m *m, uint16_t client)
{
    struct start_notes *n = &m->notes[client];
    const struct instr *k = client_instr(m, client);
    if (k->op == OP_EXIT || n->changed_at >= noted(m, client, k->jump))
        n->changed_at = 0;
    n->marks = n->failed_at != 0 ? ROUND_IS_NEW : 0;
}

static bool acts_under_old_grant(const struct m *m, uint16_t client)
{
    const struct client_state *c = &m->clients[client];
    for (uint64_t left = c->acting ? c->acting_on : 0; left != 0; left &= left - 1) {
        const struct inv_lock *latest = &m->inv.locks[lowest_bit(left)];
        if (latest->grants > 0 && latest->holder.name != client_node(m, client) &&
            !holding_is_one_of_many(m, c->acting_owner, lowest_bit(left)))
            return true;
    }
    return false;
}

/* The locks that some thread of a process has, and those that one has had since the process started. */
static struct node_locks locks_of_node(const struct m *m, uint16_t process)
{
    struct node_locks locks = {0};
    uint16_t end;
    for (uint16_t client = clients_of(m, process, &end); client < end; client++) {
        locks.has |= m->notes[client].unheard;
        for (uint64_t left = m->state->in_play; left != 0; left &= left - 1) {
            const struct holding *g = holding_of(m, client, lowest_bit(left));
            locks.has |= (uint64_t)g->held << lowest_bit(left);
            locks.had |= (uint64_t)g->ever << lowest_bit(left);
        }
    }
    locks.had |= locks.has;
    return locks;
}

struct node_locks query_locks_of_node(struct sim *s, uint16_t process) { return locks_of_node(m_of(s), process); }
struct unlocked_work query_unlocked_work(struct sim *s, uint16_t client) { return m_of(s)->notes[client].unlocked; }

/* A claim can take a row although its answer is lost. The thread learns of that from a later statement on that table:
 * a second claim that only extends the grant, a renewal, or a read. */
static void note_unheard_rows(struct m *m, uint16_t client, const struct instr *k)
{
    uint64_t *unheard = &m->notes[client].unheard;
    for (const struct instr *part = k; part < step_parts_end(m->p, k); part++) {
        if (!step_is(part, ON_ROW) || step_is_script(m->p, part) || m->p->tables[part->table].kind != TABLE_LOCK)
            continue;
        const bool says_own = part == k && k->row != NONE16 && k->op == OP_UPDATE && !statement_gives_up(m->p, k) &&
                              (statement_claims(m->p, k) || statement_insists_on_own(m->p, k));
        for (uint64_t left = statement_rows(m->p, part); left != 0; left &= left - 1) {
            const uint16_t resource = lowest_bit(left);
            const uint64_t bit = left & -left;
            const struct row_state *row = &m->rows[resource - row_resource(m->p, 0)];
            const bool is_own = says_own || (row->held && client_process(m, row->holder) == client_process(m, client));
            if (holding_of(m, client, resource)->held || (!is_own && !row->held))
                *unheard &= ~bit;
            else if (is_own)
                *unheard |= bit;
        }
    }
}

/* The client has got one of these locks. Marks the threads of other nodes that are in a long step of its work. */
static void note_long_steps(struct m *m, uint16_t client, uint64_t locks)
{
    for (uint16_t other = 0; other < (uint16_t)m->p->n_clients; other++) {
        const struct client_state *c = &m->clients[other];
        if (c->stage != STAGE_WAIT || c->timer == NONE32 || client_process(m, other) == client_process(m, client))
            continue;
        const struct instr *step = client_instr(m, other);
        const bool is_its_work = step->op == OP_WORK && step->for_lock != NONE16 && locks >> step->for_lock & 1;
        if (is_its_work && time_before(m->s, m->p->lock_work->too_long, timer_run_left(m->s, c->timer)))
            m->notes[other].marks |= MUCH_WORK_LEFT;
    }
}

/* Work that ends is over when the oracle looks for stale work, so the run itself counts its stale rounds. One long step
 * counts as enough of them. */
static void count_stale_round(struct m *m, uint16_t client, uint32_t pc)
{
    struct unlocked_work *noted = &m->notes[client].unlocked;
    const uint16_t lock = m->p->code[pc].for_lock;
    uint16_t rival = 0;
    while (rival < m->p->sim->n_processes && process_name(m, rival) != m->inv.locks[lock].holder.name)
        rival++;
    if (!query_went_to_another(m->s, lock, client_process(m, client)) || rival == m->p->sim->n_processes ||
        !(locks_of_node(m, rival).has >> lock & 1))
        noted->rounds = 0;
    else if (m->notes[client].marks & MUCH_WORK_LEFT || ++noted->rounds == m->p->lock_work->of_step[pc].rounds)
        *noted = (struct unlocked_work){pc, (uint8_t)lock, UNLOCKED_TOO_LONG, .rival = rival};
}

/* Notes a step of a lock's work that has succeeded without that lock. A thread whose node has had the lock may only be
 * slow to hear of a release, unless it has just asked for the lock itself. */
static void note_work_of_lock(struct m *m, uint16_t client, uint32_t pc)
{
    const struct work_of_step *work = &m->p->lock_work->of_step[pc];
    struct unlocked_work *noted = &m->notes[client].unlocked;
    if ((work->rounds != 0 || m->notes[client].marks & MUCH_WORK_LEFT) && noted->kind < UNLOCKED_REFUSED)
        count_stale_round(m, client, pc);
    m->notes[client].marks &= (uint8_t)~MUCH_WORK_LEFT;
    if (work->needs == 0 || noted->kind >= UNLOCKED_REFUSED)
        return;
    const struct node_locks locks = locks_of_node(m, client_process(m, client));
    const bool has_other_lock = locks.has & ~work->seen_with & m->p->lock_work->asked;
    for (uint64_t left = work->needs; left != 0 && noted->kind != UNLOCKED_REFUSED; left &= left - 1) {
        const uint8_t lock = (uint8_t)lowest_bit(left);
        const uint64_t family = m->p->lock_work->family[lock];
        const bool asked_in_vain = m->notes[client].marks & ASKED_IN_VAIN;
        const uint64_t will_do = asked_in_vain && work->of_this_round ? UINT64_C(1) << lock : family;
        if (has_other_lock || locks.has & will_do) {
            if (noted->lock == lock)
                *noted = (struct unlocked_work){.rounds = noted->rounds};
            continue;
        }
        const bool is_refused = !(locks.had & family) || asked_in_vain;
        if (work->doubted >> lock & 1)
            m->inv.state->left_out = (struct assumed_lock){{m->p->code[pc].line}, lock, .is_missing = true};
        else if (is_refused && work->insists >> lock & 1)
            *noted = (struct unlocked_work){pc, lock, UNLOCKED_REFUSED, {0}};
        else if (locks.had >> lock & 1 || !(locks.had & family))
            *noted = (struct unlocked_work){pc, lock, UNLOCKED_FOR_NOW, {noted->rounds}};
    }
}

void notes_step_done(struct m *m, uint16_t client)
{
    struct start_notes *n = &m->notes[client];
    const struct client_state *c = &m->clients[client];
    uint16_t role = m->p->roles[c->pc];
    bool again = n->failed_at == noted(m, client, c->pc);
    if (m->p->ran != NULL)
        m->p->ran[c->pc] |= RAN_DONE;
    if (m->p->lock_work != NULL) {
        if (step_is(client_instr(m, client), ON_ROW))
            note_unheard_rows(m, client, client_instr(m, client));
        if (n->marks & ASKED_IN_VAIN && step_asks_for(m->p, client_instr(m, client)) != 0)
            n->marks &= (uint8_t)~ASKED_IN_VAIN;
        if (m->p->lock_work->too_long != 0)
            note_long_steps(m, client, step_asks_for(m->p, client_instr(m, client)));
        note_work_of_lock(m, client, c->pc);
    }
    if (role & STEP_CHANGES && n->marks & BLOCK_GAVE_UP) { /* it may have written before its `if` */
        n->marks &= (uint8_t)~BLOCK_GAVE_UP;
        n->flags |= START_WROTE;
        return;
    }
    if (role & STEP_CHANGES) {
        n->flags |= START_WROTE | (!again && n->marks & ROUND_IS_NEW ? START_STOPPED : 0);
        n->changed_at = noted(m, client, c->pc);
    }
    if (role & STEP_CHANGES || again) {
        n->failed_at = 0;
        n->marks &= ASKED_IN_VAIN;
    }
    if (!step_is(client_instr(m, client), HAS_SIDE_EFFECT) || !acts_under_old_grant(m, client))
        return;
    if (role & STEP_KEYLESS_EFFECT && (c->last_job == 0 || is_lock(m->p, c->last_job - 1U)))
        n->flags |= START_LATE_EFFECT;
    if (m->p->ran != NULL)
        m->p->ran[c->pc] |= RAN_LATE;
}

/* A request that was sent may take effect, though no answer comes. */
static void note_unanswered(struct m *m, uint16_t client)
{
    struct start_notes *n = &m->notes[client];
    if (role_now(m, client) & STEP_CHANGES && m->clients[client].stage != STAGE_FRESH &&
        m->clients[client].call != NONE16) {
        n->flags |= START_WROTE;
        n->changed_at = noted(m, client, m->clients[client].pc);
    }
}

/* Whether the handler ends the program before its first jump. */
static bool handler_stops(const struct model_plan *p, const struct handler *handler)
{
    const struct instr *k = &p->code[handler->code];
    while (op_of(k)->flow == FLOW_NEXT || op_of(k)->flow == FLOW_BRANCH)
        k++;
    return op_of(k)->flow == FLOW_END;
}

/* Whether the failure is an ordinary "no": a refusal, or a timeout on a lock that somebody else holds. A conflict
 * counts only if the program handles it. Otherwise its caller gets the error, as for a stale token. */
static bool is_turned_away(const struct m *m, uint16_t client, enum error e, bool is_handled)
{
    const struct instr *k = client_instr(m, client);
    if (e != ERR_TIMEOUT || k->op != OP_ACQUIRE)
        return e == ERR_REFUSED || (e == ERR_CONFLICT && is_handled);
    const struct inv_lock *lock = &m->inv.locks[k->lock];
    return !judge_free(lock) && lock->holder.name != client_node(m, client);
}

/* The mark would only tell states apart, unless the node has had a lock of that family before. */
static void note_refusal(struct m *m, uint16_t client, enum error e)
{
    const uint64_t asked = step_asks_for(m->p, client_instr(m, client));
    if (asked == 0)
        return;
    if (locks_of_node(m, client_process(m, client)).had & m->p->lock_work->family[lowest_bit(asked)])
        m->notes[client].marks |= ASKED_IN_VAIN;
    if (e == ERR_REFUSED)
        m->notes[client].unheard &= ~asked;
}

void notes_step_failed(struct m *m, uint16_t client, enum error e, const struct handler *own,
                       const struct handler *wide)
{
    struct start_notes *n = &m->notes[client];
    const struct instr *k = client_instr(m, client);
    uint16_t role = role_now(m, client);
    n->marks &= (uint8_t) ~(BLOCK_GAVE_UP | MUCH_WORK_LEFT);
    if (m->p->lock_work != NULL)
        note_refusal(m, client, e);
    if (e == ERR_TIMEOUT || e == ERR_UNREACHABLE || e == ERR_LEASE_LOST || e == ERR_SIGTERM)
        note_unanswered(m, client);
    if (e == ERR_REFUSED && role & STEP_LAST_WRITE_WINS)
        return;
    if (own != NULL && own->code < k->step_end) /* a protocol handles it, and the program's own step goes on */
        return;
    if (role & STEP_CHANGE_AHEAD)
        n->flags |= START_FAILED | (e == ERR_LEASE_LOST ? START_LOST_LEASE : 0);
    const struct handler *handler = own != NULL ? own : wide;
    if (!is_turned_away(m, client, e, handler != NULL) && (handler == NULL || handler_stops(m->p, handler)))
        n->flags &= (uint8_t)~START_SKIPPED;
    else if (role & STEP_CHANGE_AHEAD)
        n->flags |= START_SKIPPED;
    if (role & STEP_CHANGE_IN_ROUND && n->changed_at != 0 && n->failed_at == 0)
        n->failed_at = noted(m, client, m->clients[client].pc);
}

void notes_branch_taken(struct m *m, uint16_t client, const struct instr *k, bool yes)
{
    struct start_notes *n = &m->notes[client];
    const uint32_t pc = (uint32_t)(k - m->p->code);
    if (!(m->p->roles[pc] & (yes ? STEP_GIVES_UP_IF_TRUE : STEP_GIVES_UP_IF_FALSE)))
        return;
    n->flags |= START_FAILED | START_SKIPPED;
    if (n->changed_at != 0 && n->failed_at == 0)
        n->failed_at = noted(m, client, pc);
    if (k->flags & (STEP_IN_TRANSACTION | STEP_IN_SCRIPT))
        n->marks |= BLOCK_GAVE_UP;
}

void notes_program_ends(struct m *m, uint16_t client)
{
    struct start_notes *n = &m->notes[client];
    n->flags |= n->failed_at != 0 ? START_STOPPED : 0;
    n->changed_at = n->failed_at = n->marks = 0;
}

static bool is_part_way(const struct m *m, uint16_t client)
{
    const struct start_notes *n = &m->notes[client];
    return n->failed_at != 0 || (n->changed_at != 0 && role_now(m, client) & STEP_CHANGE_IN_ROUND);
}

static bool exits_as_usual(const struct m *m, uint16_t first, uint16_t end)
{
    for (uint16_t client = first; client < end; client++)
        if (role_now(m, client) & STEP_ENDS_ROUND && client_instr(m, client)->op == OP_EXIT)
            return true;
    return false;
}

/* A start that has written nothing is forgotten, so that more states of a search are equal. */
void notes_process_crashed(struct m *m, uint16_t process)
{
    uint16_t end, first = clients_of(m, process, &end);
    uint8_t flags = 0;
    if (first == NONE16 || (exits_as_usual(m, first, end) && !sim_is_stopping(m->s, process)))
        return;
    for (uint16_t client = first; client < end; client++) {
        struct start_notes *n = &m->notes[client];
        note_unanswered(m, client);
        flags |= (uint8_t)(n->flags | (is_part_way(m, client) ? START_STOPPED : 0));
        n->changed_at = n->failed_at = n->marks = n->flags = 0;
        n->unheard = 0;
        if (n->unlocked.kind < UNLOCKED_REFUSED)
            n->unlocked = (struct unlocked_work){0};
    }
    struct start_notes *n = &m->notes[first];
    if (flags & START_WROTE && n->n_earlier < EARLIER_STARTS_MAX)
        n->earlier[n->n_earlier] = flags & (START_WROTE | START_STOPPED | START_LATE_EFFECT);
    else if (flags & START_WROTE)
        n->earlier[EARLIER_STARTS_MAX - 1] |= flags & START_LATE_EFFECT;
    if (flags & START_WROTE && n->n_earlier <= EARLIER_STARTS_MAX)
        n->n_earlier++;
}

void notes_digest(const struct m *m, uint16_t client, struct hasher *h)
{
    const struct start_notes *n = &m->notes[client];
    uint64_t rest = (uint64_t)n->n_earlier << 16 | (uint64_t)n->flags << 8 | n->marks;
    for (uint32_t i = 0; i < n->n_earlier && i < EARLIER_STARTS_MAX; i++)
        rest = rest << 8 | n->earlier[i];
    hash_words(h, (uint64_t)n->changed_at << 32 | n->failed_at, rest);
    if (n->unlocked.kind != UNLOCKED_NEVER || n->unlocked.rounds != 0 || n->unheard != 0)
        hash_words(h, (uint64_t)n->unlocked.rounds << 16 | (uint64_t)n->unlocked.lock << 8 | n->unlocked.kind,
                   n->unheard);
}

struct worker_starts query_starts(struct sim *s, uint16_t process)
{
    const struct m *m = m_of(s);
    uint16_t end, first = clients_of(m, process, &end);
    ASSERT(first != NONE16 && m->p->roles != NULL);
    struct worker_starts w = {.n_earlier = m->notes[first].n_earlier};
    memcpy(w.earlier, m->notes[first].earlier, sizeof w.earlier);
    for (uint16_t client = first; client < end; client++) {
        const struct start_notes *n = &m->notes[client];
        bool goes_on = (role_now(m, client) & STEP_CHANGE_AHEAD) != 0;
        w.flags |= (uint8_t)(n->flags | (!goes_on && n->failed_at != 0 ? START_STOPPED : 0));
        w.goes_on |= goes_on;
        w.gave_up |= !goes_on && n->flags & START_FAILED;
        w.part_way |= is_part_way(m, client);
        w.in_transaction |= m->p->n_transactions > 0 && transaction_of_client(m, client) != NULL;
        w.sending |= role_now(m, client) & STEP_CHANGES && m->clients[client].call != NONE16;
    }
    for (uint16_t client = first; client < end; client++) /* a pause can hold one thread back while the others begin */
        if (principal(m, client) == client && !(m->notes[client].flags & START_BEGUN))
            w.flags &= (uint8_t)~START_BEGUN;
    return w;
}

bool query_went_to_another(struct sim *s, uint16_t resource, uint16_t process)
{
    const struct m *m = m_of(s);
    const struct inv_lock *latest = &m->inv.locks[resource];
    if (!is_lock(m->p, resource) || is_semaphore(m->p, resource) || m->p->locks[resource].shares)
        return false;
    return latest->grants > 0 && latest->holder.name != process_name(m, process);
}

bool query_has(struct sim *s, uint16_t client, uint16_t resource)
{
    const struct m *m = m_of(s);
    return resource < m->grantable && holding_of(m, client, resource)->held;
}
