/* SPDX-License-Identifier: MIT
 *
 * stale_work.c - finds a worker that does a lock's work without the lock. lock_work.c says which steps are that work,
 * and result_part.h defines the other words. Begin with check_work_of_locks(), at the end.
 *
 * A worker that was refused may do none of the work. The run itself notes that (model/clients/start_notes.c), and
 * also a counted loop that goes on for too long.
 *
 * A worker that has lost the lock needs time to hear of that. So a run that ends with such a *suspect* is played on,
 * for two grace periods. It is harm if in both of them the suspect does the work after a *rival* has had the lock. A
 * semaphore needs as many rivals at once as it has permits, and two shared holders are no rivals.
 *
 * Example: leader a pauses, and b is elected. If a steps down at b's next heartbeat, all is well. If a never checks its
 * term again, and both still write in the second period, that is a split-brain.
 *
 * What must stay true:
 *  1. No grace period begins while a fault lasts.
 *  2. A suspect that gets the lock again is cleared. So workers may take turns, and let each lease expire.
 *  3. A rival holds the lock by the word of its server, or else is a suspect that works too. Nobody vouches for a
 *     leadership, so a rival leader must always work.
 *  4. If a limit or an error cuts a period short while there are suspects, the outcome is unknown.
 */
#include "model/program/graph.h"
#include "scenarios/src/oracle/observe_part.h"
#include "scenarios/src/oracle/verdict_part.h"

#define PERIOD_EVENTS 1000000 /* enough for a minute in which a few nodes send without a pause */

struct watched {
    bool is_suspect;
    bool is_shared;        /* its grant is */
    bool in_changing_loop; /* it was seen in a loop that changes data */
    uint8_t did;           /* enum work_kind: in this period */
    uint8_t did_stale;     /* the same, after its rivals were seen */
    uint16_t rival;        /* the last of those rivals; NONE16: there were too few so far */
};

struct watch {
    struct result_judge *j;
    const struct model_plan *p;
    struct sim *sim;
    uint16_t lock;
    struct watched *node; /* by process */
};

static bool has_lock(const struct watch *w, uint16_t process)
{
    return query_locks_of_node(w->sim, process).has >> w->lock & 1;
}

static bool holds_lock(const struct watch *w, uint16_t lock, uint16_t process)
{
    return is_leadership(w->p, lock) ? query_believes(w->sim, lock, process) : query_holds(w->sim, lock, process);
}

static uint32_t permits(const struct watch *w)
{
    return is_semaphore(w->p, w->lock) ? w->p->locks[w->lock].permits : 1;
}

/* --- the suspects ------------------------------------------------------------------------------------------------- */

static bool has_too_many_holders(const struct watch *w)
{
    uint32_t exclusive = 0;
    bool any_shared = false;
    for (uint16_t process = 0; process < (uint16_t)w->p->sim->n_processes; process++) {
        if (!holds_lock(w, w->lock, process))
            continue;
        const bool is_shared = query_shares(w->sim, w->lock, process);
        any_shared |= is_shared;
        exclusive += !is_shared;
    }
    return exclusive + any_shared > permits(w);
}

static bool has_work_ahead(const struct watch *w, uint16_t client)
{
    const uint32_t pc = query_step(w->sim, client);
    return pc != NONE32 && w->j->as_work[pc].ahead >> w->lock & 1;
}

/* Whether the thread may go on with the lock's work, although the lock is not safely its own. */
static bool raises_suspicion(const struct watch *w, uint16_t client)
{
    const uint16_t process = process_of_client(w->p, client);
    if (!has_work_ahead(w, client) || !(w->j->judged & process_bit(process)))
        return false;
    if (!has_lock(w, process)) {
        const struct unlocked_work unlocked = query_unlocked_work(w->sim, client);
        return unlocked.kind != UNLOCKED_NEVER && unlocked.lock == w->lock;
    }
    return !holds_lock(w, w->lock, process) || query_went_to_another(w->sim, w->lock, process) ||
           has_too_many_holders(w);
}

static bool has_suspects(const struct watch *w)
{
    for (uint16_t client = 0; client < (uint16_t)w->p->n_clients; client++)
        if (raises_suspicion(w, client))
            return true;
    return false;
}

/* The only leader is no suspect. Nor is one that has stepped down, unless it has steps that only a leader may take. */
static bool may_go_on_working(const struct watch *w, uint16_t client)
{
    if (!has_work_ahead(w, client))
        return false;
    if (!is_leadership(w->p, w->lock))
        return true;
    if (holds_lock(w, w->lock, process_of_client(w->p, client)))
        return has_too_many_holders(w);
    const struct ids code = program_code(w->p, client);
    for (uint32_t pc = code.first; pc < code.first + code.n; pc++) {
        const struct work_of_step *work = &w->j->lock_work.of_step[pc];
        if ((work->needs & ~work->doubted) >> w->lock & 1)
            return true;
    }
    return false;
}

/* Clears the suspects that can do no more of the work, and returns whether any is left. */
static bool keep_suspects(const struct watch *w)
{
    bool any = false;
    for (uint16_t process = 0; process < (uint16_t)w->p->sim->n_processes; process++) {
        bool goes_on = false;
        for (uint16_t client = 0; w->node[process].is_suspect && client < (uint16_t)w->p->n_clients; client++)
            goes_on |= process_of_client(w->p, client) == process && may_go_on_working(w, client);
        w->node[process].is_suspect = goes_on;
        any |= goes_on;
    }
    return any;
}

/* --- one grace period --------------------------------------------------------------------------------------------- */

/* Whether the node does this step under another lock in place of the watched one, as after a move to another shard. */
static bool works_under_other_lock(const struct watch *w, uint16_t process, uint32_t pc)
{
    const struct lock_work *all = &w->j->lock_work;
    uint64_t others = w->j->as_work[pc].with_several ? 0 : all->family[w->lock];
    if (all->of_step[pc].seen_with != 0)
        others |= all->asked & ~all->of_step[pc].seen_with;
    others &= query_locks_of_node(w->sim, process).has & ~(UINT64_C(1) << w->lock);
    for (; others != 0; others &= others - 1)
        if (holds_lock(w, lowest_bit(others), process))
            return !holds_lock(w, w->lock, process);
    return false;
}

static bool is_work_of_lock(const struct watch *w, uint16_t process, uint32_t pc)
{
    const struct work_of_step *work = &w->j->lock_work.of_step[pc];
    const bool is_holder = is_leadership(w->p, w->lock) ? holds_lock(w, w->lock, process) : has_lock(w, process);
    const uint64_t locks = is_holder ? w->j->as_work[pc].of_holder : work->needs & ~work->doubted;
    return locks >> w->lock & 1 && !works_under_other_lock(w, process, pc);
}

static void note_work(const struct watch *w, uint16_t client, uint32_t pc, uint8_t kinds)
{
    const uint16_t process = process_of_client(w->p, client);
    struct watched *node = &w->node[process];
    if (kinds == 0 || !is_work_of_lock(w, process, pc))
        return;
    if (w->p->code[pc].op == OP_WORK && w->p->code[pc].for_lock == w->lock) /* the user says that it matters */
        kinds |= WORK_CHANGE;
    node->did |= kinds;
    if (node->rival != NONE16)
        node->did_stale |= kinds;
}

/* A node that waits for requests works as soon as one comes, unless the store is going to refuse its writes. */
static uint8_t work_while_waiting(const struct watch *w, const struct instr *step)
{
    if (step->op == OP_WORK && !step->for_none)
        return WORK_AS_HOLDER;
    if (step->op != OP_RECEIVE || instr_has_limit(step))
        return 0;
    /* A gate is a safeguard that a case can switch off. off_for_some has a bit for each that some server lacks. */
    const bool stores_check_tokens = !(w->p->off_for_some >> GATE_STORE_TOKEN & 1);
    return WORK_AS_HOLDER | WORK_FOR_PEERS | (stores_check_tokens ? 0 : WORK_CHANGE);
}

/* The kind of step that counts as work. If a node changes data in its loop, only such changes count: an old leader
 * whose writes the store refuses may still compute and send without harm. */
static enum work_kind work_that_counts(const struct watch *w, uint16_t process)
{
    if (w->node[process].in_changing_loop)
        return WORK_CHANGE;
    for (uint32_t client = 0; client < w->p->n_clients; client++) {
        if (process_of_client(w->p, client) != process || !client_is_users(w->p, client))
            continue;
        const struct ids code = program_code(w->p, client);
        for (uint32_t pc = code.first; pc < code.first + code.n; pc++)
            if (w->j->as_work[pc].kinds & WORK_AS_HOLDER)
                return WORK_AS_HOLDER;
    }
    return WORK_FOR_PEERS;
}

static bool is_rival(const struct watch *w, uint16_t process)
{
    const struct watched *node = &w->node[process];
    const bool is_vouched_for = !is_leadership(w->p, w->lock) && holds_lock(w, w->lock, process);
    if (is_vouched_for && !node->is_suspect)
        return true;
    return (node->is_suspect || is_leadership(w->p, w->lock)) && node->did & work_that_counts(w, process);
}

static void look_for_rivals(const struct watch *w, uint16_t suspect)
{
    uint32_t rivals = 0;
    for (uint16_t other = 0; other < (uint16_t)w->p->sim->n_processes; other++) {
        if (other == suspect || !is_rival(w, other))
            continue;
        const bool both_share = w->node[suspect].is_shared && query_shares(w->sim, w->lock, other);
        if (!both_share && ++rivals == permits(w))
            w->node[suspect].rival = other;
    }
}

static bool gets_lock(const struct watch *w, const struct observer *copy)
{
    const struct instr *step = &w->p->code[copy->done];
    return copy->served >> w->lock & 1 || (step->op == OP_LEAD && step->lock == w->lock && !has_too_many_holders(w));
}

static void note_event(const struct watch *w, struct observer *copy)
{
    if (copy->done_by != NONE16) {
        if (gets_lock(w, copy))
            w->node[process_of_client(w->p, copy->done_by)].is_suspect = false;
        if (w->p->code[copy->done].op != OP_RECEIVE)
            note_work(w, copy->done_by, copy->done, w->j->as_work[copy->done].kinds);
    }
    copy->served = 0;
    for (uint16_t process = 0; process < (uint16_t)w->p->sim->n_processes; process++)
        if (w->node[process].is_suspect && w->node[process].rival == NONE16)
            look_for_rivals(w, process);
    for (uint16_t client = 0; client < (uint16_t)w->p->n_clients; client++) {
        const uint32_t pc = copy->step[client];
        if (pc == NONE32)
            continue;
        const struct step_as_work *step = &w->j->as_work[pc];
        if (step->in_changing_loop && step->of_holder >> w->lock & 1)
            w->node[process_of_client(w->p, client)].in_changing_loop = true;
        note_work(w, client, pc, work_while_waiting(w, &w->p->code[pc]));
    }
}

enum watch_outcome { FOUND_NOTHING, FOUND_STALE_WORK, FOUND_UNKNOWN };

/* Afterwards only those are suspects that have done stale work in this period. */
static enum watch_outcome watch_period(const struct watch *w, struct observer *copy)
{
    const struct play_limit limit = limit_from_now(copy, grace_period(w->j->flow->longest), PERIOD_EVENTS);
    const uint16_t n = (uint16_t)w->p->sim->n_processes;
    for (uint16_t process = 0; process < n; process++) {
        w->node[process].did = w->node[process].did_stale = 0;
        w->node[process].rival = NONE16;
    }
    copy->done_by = NONE16;
    /* Who waits for ever has no events, so the first look finds the work and the second the rivals. */
    note_event(w, copy);
    do {
        note_event(w, copy);
        if (copy->done_by != NONE16 && !keep_suspects(w))
            return FOUND_NOTHING;
    } while (observer_next(copy, limit));

    bool found = false;
    for (uint16_t process = 0; process < n; process++) {
        w->node[process].is_suspect &= (w->node[process].did_stale & work_that_counts(w, process)) != 0;
        found |= w->node[process].is_suspect;
    }
    if (found)
        return FOUND_STALE_WORK;
    return copy->broken || copy->events >= limit.events ? FOUND_UNKNOWN : FOUND_NOTHING;
}

/* --- the verdict -------------------------------------------------------------------------------------------------- */

static struct result_verdict stale_work(struct result_judge *j, uint16_t lock, uint16_t suspect, uint16_t rival)
{
    const struct model_plan *p = &j->c->model;
    const bool is_first = suspect < rival;
    return (struct result_verdict){
        .kind = RESULT_STALE_WORK,
        .about = resource_name(p, lock),
        .asker = NONE16,
        .leaders = {p->sim->processes[is_first ? suspect : rival].name,
                    p->sim->processes[is_first ? rival : suspect].name},
        .of_semaphore = is_semaphore(p, lock),
        .got = &j->got,
    };
}

/* `w` is about the judged run. Fills the verdict if it finds stale work. */
static enum watch_outcome watch_copy(struct watch w, struct result_verdict *verdict)
{
    struct result_judge *j = w.j;
    const uint16_t n = (uint16_t)w.p->sim->n_processes;
    if (j->watched == NULL)
        j->watched = arena_alloc(&j->arena, n * sizeof *j->watched);
    if (!copy_run(j, w.sim, &j->later))
        return FOUND_UNKNOWN;
    w.sim = j->later.r->sim;
    w.node = j->watched;
    j->later.served = 0;
    for (uint16_t process = 0; process < n; process++)
        w.node[process] = (struct watched){.is_shared = query_shares(w.sim, w.lock, process)};
    for (uint16_t client = 0; client < (uint16_t)w.p->n_clients; client++)
        w.node[process_of_client(w.p, client)].is_suspect |= raises_suspicion(&w, client);

    enum watch_outcome found = watch_period(&w, &j->later);
    if (found == FOUND_STALE_WORK)
        found = watch_period(&w, &j->later);
    for (uint16_t process = 0; found == FOUND_STALE_WORK && process < n; process++) {
        if (!w.node[process].is_suspect)
            continue;
        *verdict = stale_work(j, w.lock, process, w.node[process].rival);
        break;
    }
    return found;
}

/* The locks that have suspects, one bit each. */
static uint64_t locks_with_suspects(struct result_judge *j, struct sim *sim)
{
    uint64_t locks = 0;
    for (uint64_t left = j->lock_work.asked; left != 0; left &= left - 1)
        if (has_suspects(&(struct watch){j, &j->c->model, sim, lowest_bit(left), NULL}))
            locks |= UINT64_C(1) << lowest_bit(left);
    return locks;
}

/* The first thread whose notes show harm; NONE16: there is none. */
static uint16_t noted_worker(const struct result_judge *j, struct sim *sim)
{
    const struct model_plan *p = &j->c->model;
    for (uint16_t client = 0; j->lock_work.asked != 0 && client < (uint16_t)p->n_clients; client++)
        if (query_unlocked_work(sim, client).kind >= UNLOCKED_REFUSED &&
            j->judged & process_bit(process_of_client(p, client)))
            return client;
    return NONE16;
}

bool may_work_without_lock(struct result_judge *j, struct sim *sim)
{
    for (uint32_t pc = 0; j->lock_work.asked != 0 && pc < j->c->model.n_code; pc++)
        if (j->lock_work.of_step[pc].insists != 0 && !(j->as_work[pc].kinds & WORK_CHANGE))
            return true;
    return noted_worker(j, sim) != NONE16 || locks_with_suspects(j, sim) != 0;
}

void check_work_of_locks(struct result_judge *j, struct sim *sim, struct result_verdict *verdict)
{
    const struct model_plan *p = &j->c->model;
    const uint16_t client = noted_worker(j, sim);
    if (client != NONE16) {
        const struct unlocked_work work = query_unlocked_work(sim, client);
        const uint16_t process = process_of_client(p, client);
        if (work.kind == UNLOCKED_TOO_LONG)
            *verdict = stale_work(j, work.lock, process, work.rival);
        else
            *verdict = (struct result_verdict){.kind = RESULT_REFUSED_WORK,
                                               .about = resource_name(p, work.lock),
                                               .asker = p->sim->processes[process].name,
                                               .got = &j->got};
        verdict->line = p->code[work.pc].line;
        return;
    }
    uint64_t locks = locks_with_suspects(j, sim);
    if (locks == 0 || faults_last(j, sim, false) || sim_outstanding_among(sim, j->judged))
        return;
    bool is_unknown = false;
    for (; locks != 0; locks &= locks - 1) {
        const enum watch_outcome found = watch_copy((struct watch){j, p, sim, lowest_bit(locks), NULL}, verdict);
        if (found == FOUND_STALE_WORK)
            return;
        is_unknown |= found == FOUND_UNKNOWN;
    }
    if (is_unknown) {
        verdict->kind = unknown_future(j, verdict);
        verdict->may_be_wrong = verdict->probe_is_open = true;
    }
}
