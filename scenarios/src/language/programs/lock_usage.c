/* SPDX-License-Identifier: MIT
 *
 * lock_usage.c - see lock_usage.h.
 *
 * A forward data-flow analysis finds the locks and jobs that a thread may hold at each step. The text does not show how
 * two threads interleave, so a step counts as under every lock that another thread of its node takes.
 * The leadership is a lock like the others. A job always protects data, because its own state is data.
 */
#include "scenarios/src/language/programs/lock_usage.h"

#include "model/program/access.h"
#include "model/program/graph.h"
#include "model/tables/row_data.h"
#include "model/tables/statement.h"

/* The locks and jobs that may be held before an instruction, one bit each. */
struct held {
    uint64_t once, twice; /* at least once, and twice: a re-entrant lock outlasts its inner release */
};

static bool is_on_table(const struct model_plan *p, const struct instr *k, enum table_kind kind)
{
    return step_writes_rows(k) && !step_is_script(p, k) && p->tables[k->table].kind == kind;
}

/* Whether the user wrote the step, or a queue step that expands to it. A protocol's threads and sections do not
 * count. */
static bool is_of_user(const struct instr *k)
{
    return !(k->flags & STEP_IN_SECTION) && (k->origin == 0 || k->step_end != 0);
}

static uint64_t locks_taken(const struct model_plan *p, const struct instr *k)
{
    if (k->origin != 0 || step_is_script(p, k))
        return 0;
    return k->op == OP_LEAD || k->op == OP_NATIVE ? UINT64_C(1) << k->lock : step_asks_for(p, k);
}

static uint64_t jobs_of(const struct model_plan *p, uint16_t queue) /* NONE16: of all queues */
{
    uint64_t jobs = 0;
    for (uint32_t job = 0; job < p->n_jobs; job++)
        if (queue == NONE16 || p->jobs[job].queue == queue)
            jobs |= UINT64_C(1) << job_resource(p, job);
    return jobs;
}

static uint64_t jobs_claimed(const struct model_plan *p, const struct instr *k)
{
    if (step_is_script(p, k) || !step_claims_job(p, k))
        return 0;
    return k->op == OP_CLAIM ? jobs_of(p, k->queue) : statement_rows(p, k);
}

static uint64_t grants_ended(const struct model_plan *p, const struct instr *k)
{
    if (k->op == OP_RELEASE || (k->op == OP_RESIGN && p->leadership != 0))
        return UINT64_C(1) << k->lock;
    if (step_is(k, ENDS_GRANT)) /* the text does not show which job that is */
        return jobs_of(p, NONE16);
    return (is_on_table(p, k, TABLE_LOCK) || is_on_table(p, k, TABLE_QUEUE)) && statement_gives_up(p, k)
               ? statement_rows(p, k)
               : 0;
}

/* Unites `from` into *to, and returns whether *to has grown. */
static bool join(struct held *to, struct held from)
{
    const bool grows = (from.once & ~to->once) != 0 || (from.twice & ~to->twice) != 0;
    to->once |= from.once;
    to->twice |= from.twice;
    return grows;
}

static bool join_handlers(const struct model_plan *p, struct held *before, struct ids handlers, struct held from)
{
    bool grows = false;
    for (uint32_t i = handlers.first; i < handlers.first + handlers.n; i++)
        grows |= join(&before[p->handlers[i].code], from);
    return grows;
}

/* The transfer function: passes what is held after pc to its successors and handlers, and returns whether any has
 * grown. A step that fails has taken nothing, but a release counts as soon as it is sent. */
static bool propagate(const struct model_plan *p, uint32_t client, uint32_t pc, struct held *before)
{
    const struct instr *k = &p->code[pc];
    const uint64_t released = grants_ended(p, k), taken = locks_taken(p, k) | jobs_claimed(p, k);
    struct held after = {(before[pc].once & ~released) | before[pc].twice, before[pc].twice & ~released};
    bool grows = join_handlers(p, before, k->handlers, after);
    grows |= join_handlers(p, before, p->clients[client].handlers, after);
    if (k->op == OP_ACQUIRE && p->locks[k->lock].counted != COUNTED_NEVER)
        after.twice |= after.once & taken;
    after.once |= taken;
    const struct successors next = step_successors(p->code, pc);
    for (uint32_t i = 0; i < next.n; i++)
        grows |= join(&before[next.to[i]], after);
    if (step_is_jump(k, JUMP_OK))
        grows |= join(&before[pc + 1], after);
    return grows;
}

static bool changes_data(const struct model_plan *p, const struct instr *k)
{
    if (!is_of_user(k) || step_is_script(p, k) || step_claims_job(p, k) || step_only_keeps_lock_row(p, k))
        return false;
    return step_is(k, CHANGES_DATA | CHANGES_QUEUE | CHANGES_ROLE);
}

/* What the program of one thread does. */
struct thread_usage {
    uint64_t takes, jobs;                /* the locks that it takes, and the jobs that it may claim */
    uint64_t at_changes, at_stores;      /* the locks that it may hold at a change, and at a write to a store */
    bool takes_exclusive;                /* it takes a job, or a lock that is not shared */
    bool changes, writes, writes_stores; /* whether it has any such step */
};

static bool takes_exclusive(const struct model_plan *p, const struct instr *k)
{
    if (k->op == OP_ACQUIRE)
        return !is_semaphore(p, k->lock) && !(k->flags & STEP_SHARED);
    return step_asks_for(p, k) != 0 || step_claims_job(p, k);
}

static struct thread_usage usage_of_thread(const struct model_plan *p, uint32_t client, struct held *before)
{
    struct thread_usage u = {0};
    if (p->clients[client].background)
        return u;
    const struct ids code = program_code(p, client);
    for (bool grows = true; grows;) {
        grows = false;
        for (uint32_t pc = code.first; pc < code.first + code.n; pc++)
            grows |= propagate(p, client, pc, before);
    }
    for (uint32_t pc = code.first; pc < code.first + code.n; pc++) {
        const struct instr *k = &p->code[pc];
        u.takes |= locks_taken(p, k);
        u.jobs |= jobs_claimed(p, k);
        u.takes_exclusive |= takes_exclusive(p, k);
        if (!changes_data(p, k))
            continue;
        const uint64_t held = before[pc].once | (k->for_lock == NONE16 ? 0 : UINT64_C(1) << k->for_lock);
        u.changes = true;
        u.writes |= step_is(k, WRITES_DATA) && !k->for_none;
        u.at_changes |= held;
        if (step_writes_register(k)) {
            u.writes_stores = true;
            u.at_stores |= held;
        }
    }
    return u;
}

static bool overlap(struct ids a, struct ids b) { return a.first < b.first + b.n && b.first < a.first + a.n; }

static void clear_if_read(void *context, struct var_span read)
{
    struct var_span *unread = context;
    if (read.shared && overlap((struct ids){read.first, read.n}, (struct ids){unread->first, unread->n}))
        unread->n = 0;
}

/* Whether step r of this process may read the message, key, row or `my.` variable that step w writes. */
static bool reads_from(const struct model_plan *p, uint32_t process, const struct instr *r, const struct instr *w)
{
    if (w->op == OP_SEND)
        return r->op == OP_RECEIVE && (r->text == NONE16 || r->text == w->text) &&
               (w->process == process || w->name_expr != NONE32);
    if (step_writes_register(w))
        return r->op == OP_READ && overlap(step_registers(p, r), step_registers(p, w));
    if (step_writes_rows(w) && !step_is_script(p, w))
        return r->op == OP_GET && r->table == w->table && (r->row == w->row || r->row == NONE16 || w->row == NONE16);
    struct var_span unread = step_sets(p, w);
    if (!unread.shared || r->op == OP_SAVE)
        return false;
    step_reads(p, r, clear_if_read, &unread);
    return unread.n == 0;
}

/* Returns the locks and jobs under which the thread `taker` may write something that the thread `reader` reads. */
static uint64_t links_between(const struct model_plan *p, uint32_t reader, uint32_t taker, const struct held *before)
{
    const struct ids reads = program_code(p, reader), writes = program_code(p, taker);
    uint64_t linked = 0;
    for (const struct instr *w = p->code + writes.first; w < p->code + writes.first + writes.n; w++) {
        const uint64_t held = before[w - p->code].once | locks_taken(p, w) | jobs_claimed(p, w);
        for (uint32_t pc = reads.first; pc < reads.first + reads.n && (held & ~linked) != 0; pc++)
            if (is_of_user(w) && reads_from(p, process_of_client(p, reader), &p->code[pc], w))
                linked |= held;
    }
    return linked;
}

void find_lock_usage(const struct model_plan *p, struct arena *arena, struct program_usage *u)
{
    if (n_grantable(p) == 0)
        return;
    struct held *before = arena_alloc(arena, (p->n_code + 1) * sizeof *before);
    struct thread_usage *threads = arena_alloc(arena, (p->n_clients + 1) * sizeof *threads);
    bool *acts_for_node = arena_alloc(arena, (p->n_clients + 1) * sizeof *acts_for_node);
    uint64_t *linked = arena_alloc(arena, (p->n_clients + 1) * sizeof *linked);
    uint64_t *follows = arena_alloc(arena, (p->n_clients + 1) * sizeof *follows);
    uint64_t taken = 0, with_data = 0;
    if (arena->failed)
        return;
    for (uint32_t i = 0; i < p->n_clients; i++)
        threads[i] = usage_of_thread(p, i, before);
    for (uint32_t i = 0; i < p->n_clients; i++) {
        const struct thread_usage *own = &threads[i];
        taken |= own->takes;
        with_data |= own->at_changes;
        u->held_at_stores |= own->at_stores;
        if (own->writes_stores)
            u->held_at_stores |= own->jobs;
        for (uint32_t k = 0; client_is_users(p, i) && k < p->n_clients; k++) {
            if (k == i || process_of_client(p, k) != process_of_client(p, i) || !(threads[k].takes | threads[k].jobs))
                continue;
            const uint64_t links = links_between(p, i, k, before);
            follows[i] |= links;
            if (!own->changes)
                continue;
            with_data |= threads[k].takes;
            if (own->writes_stores)
                u->held_at_stores |= threads[k].takes | threads[k].jobs;
            if (own->writes && !own->takes_exclusive && threads[k].takes_exclusive) {
                acts_for_node[i] = true;
                linked[i] |= links;
            }
        }
        if (acts_for_node[i])
            u->acts_for_node = acts_for_node;
    }
    u->linked = linked;
    u->follows = follows;
    u->locks_without_data = taken & ~with_data;
}
