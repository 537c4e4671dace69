/* SPDX-License-Identifier: MIT
 *
 * lock_work.c - finds the steps that are a lock's *work*. result_part.h defines the other words.
 *
 * A step is a lock's work if a worker that runs alone takes it only while its node has that lock. So it does not matter
 * how the program takes, renews or loses the lock. A node cannot win an election alone, so the work of a leader is
 * found in the calm run.
 *
 * Example: a worker acquires `leader`, sets my.active, and renews. A second thread sends a mail every minute while
 * my.active is set, and a third writes a heartbeat from the start. The mail is the work of `leader`. The heartbeat is
 * not.
 *
 * A *family* is the locks that one line chooses between, such as the rows of `update first shards`. A step that needs
 * one of them is content with any other. A step's *main loop* is the endless loop around it, or else the outermost.
 *
 * The dangerous error is to find too little work: stale_work.c then does not watch that step.
 *
 * What must stay true:
 *  1. `for none` makes a step no lock's work, and `for LOCK` makes it that lock's.
 *  2. A step that no trial run has reached is the work of all locks that its thread has not given back.
 *  3. If a trial met its limit of events, a change that it has not reached needs the locks that its thread depends on.
 */
#include "model/program/graph.h"
#include "model/tables/row_data.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/observe_part.h"

/* --- what kind of work a step is ---------------------------------------------------------------------------------- */

/* It is empty if there is no loop. A loop that the thread has left does not count, such as that of its election. */
static struct ids main_loop_around(const struct model_plan *p, uint32_t pc)
{
    struct ids loop = {pc, 0};
    for (uint32_t end = pc; end < p->n_code && p->code[end].op != OP_END; end++) {
        if (!step_closes_loop(p->code, end) || p->code[end].jump > pc)
            continue;
        loop = (struct ids){p->code[end].jump, end - p->code[end].jump};
        if (step_repeats_uncounted(&p->code[end]))
            break;
    }
    return loop;
}

/* The writes that take and renew a custom lock (STEP_IN_SECTION) or a lock row do not count. The parts of a step are
 * the step itself, and for a script the steps inside it. */
static bool changes_data(const struct model_plan *p, const struct instr *step)
{
    for (const struct instr *part = step; part < step_parts_end(p, step); part++) {
        const bool keeps_lock = part->flags & STEP_IN_SECTION || step_only_keeps_lock_row(p, part);
        if (step_is(part, CHANGES_DATA) && !step_is_script(p, part) && !keeps_lock && !part->for_none)
            return true;
    }
    return false;
}

static uint8_t kinds_of_work(const struct model_plan *p, const struct instr *step)
{
    uint8_t kinds = 0;
    if (step->for_none || step->flags & (STEP_IN_SECTION | STEP_IN_SCRIPT))
        return 0;
    if (changes_data(p, step))
        kinds |= WORK_CHANGE;
    if (step_is(step, ACTS_AS_HOLDER))
        kinds |= WORK_AS_HOLDER;
    if (step_is(step, AFFECTS_PEERS) || step_only_keeps_lock_row(p, step) || step->op == OP_RECEIVE)
        kinds |= WORK_FOR_PEERS;
    return kinds;
}

static bool has_change(const struct result_judge *j, struct ids code)
{
    for (uint32_t pc = code.first; pc < code.first + code.n; pc++)
        if (j->as_work[pc].kinds & WORK_CHANGE)
            return true;
    return false;
}

static uint64_t locks_asked_in(const struct result_judge *j, struct ids code)
{
    uint64_t locks = 0;
    for (uint32_t pc = code.first; pc < code.first + code.n; pc++)
        locks |= j->c->model.code[pc].op == OP_LEAD ? UINT64_C(1) << j->c->model.code[pc].lock : j->asks_of_step[pc];
    return locks;
}

static uint64_t leadership_bit(const struct model_plan *p)
{
    return p->leadership == 0 ? 0 : UINT64_C(1) << (p->leadership - 1);
}

/* --- families ----------------------------------------------------------------------------------------------------- */

static uint64_t with_families(const struct lock_work *all, uint64_t locks)
{
    for (uint64_t left = locks; left != 0; left &= left - 1)
        locks |= all->family[lowest_bit(left)];
    return locks;
}

/* A line with a computed key compiles to one step for each lock that it can name. */
static void find_families(struct result_judge *j)
{
    const struct model_plan *p = &j->c->model;
    struct lock_work *all = &j->lock_work;
    uint64_t of_line = 0;
    uint32_t line = 0;
    all->asked = leadership_bit(p);
    if (p->leadership != 0)
        all->family[p->leadership - 1] = all->asked;
    for (uint32_t pc = 0; pc < p->n_code; pc++) {
        if (j->asks_of_step[pc] == 0)
            continue;
        of_line = with_families(all, j->asks_of_step[pc] | (p->code[pc].line == line ? of_line : 0));
        line = p->code[pc].line;
        all->asked |= of_line;
        for (uint64_t left = of_line; left != 0; left &= left - 1)
            all->family[lowest_bit(left)] = of_line;
    }
}

/* --- trial runs --------------------------------------------------------------------------------------------------- */

/* By instruction, with a bit for each lock. */
struct sighting {
    uint64_t with, without; /* its node had the lock there; it had no lock of that family */
    uint64_t cut_short;     /* a trial might still have come to this change */
    bool with_several;
};

/* Plays a run of these workers, and notes at each step of work which of the `wanted` locks its node has. */
static void watch_trial(struct result_judge *j, uint32_t workers, uint64_t wanted, struct sighting *seen)
{
    struct observer *plain = &j->plain;
    start_workers(j, workers);
    const struct play_limit limit = limit_from_now(plain, j->scope.settle, QUIET_EVENTS);
    while (observer_next(plain, limit)) {
        if (plain->done_by == NONE16 || j->as_work[plain->done].kinds == 0)
            continue;
        const uint16_t process = process_of_client(&j->c->model, plain->done_by);
        const uint64_t has = query_locks_of_node(plain->r->sim, process).has & wanted;
        struct sighting *here = &seen[plain->done];
        here->with |= has;
        here->without |= wanted & ~with_families(&j->lock_work, has);
        for (uint64_t left = has; left != 0; left &= left - 1)
            here->with_several |= (left & (left - 1) & j->lock_work.family[lowest_bit(left)]) != 0;
    }
    for (uint32_t pc = 0; plain->events >= limit.events && pc < j->c->model.n_code; pc++)
        if (j->as_work[pc].kinds & WORK_CHANGE && !j->subjects.after_failure[pc])
            seen[pc].cut_short |= wanted;
}

static bool has_program_of_earlier_worker(const struct result_judge *j, uint16_t process)
{
    for (uint16_t earlier = 0; earlier < process; earlier++)
        if (j->is_worker[earlier] && share_program(&j->c->model, earlier, process))
            return true;
    return false;
}

/* Workers with one program can differ by `me`, so the first few all run. */
static void play_trials(struct result_judge *j, struct sighting *seen)
{
    const uint64_t leadership = leadership_bit(&j->c->model), locks = j->lock_work.asked & ~leadership;
    uint32_t played = 0;
    for (uint16_t process = 0; locks != 0 && process < (uint16_t)j->c->sim.n_processes; process++)
        if (j->is_worker[process] && (played++ < RESULT_WORKERS_MAX || !has_program_of_earlier_worker(j, process)))
            watch_trial(j, process, locks, seen);
    if (leadership != 0)
        watch_trial(j, ALL_WORKERS, leadership, seen);
}

/* --- which locks a step works for --------------------------------------------------------------------------------- */

static void find_needs(struct result_judge *j, uint32_t client, const struct sighting *seen, struct work_of_step *work)
{
    const struct model_plan *p = &j->c->model;
    const struct ids code = program_code(p, client);
    const uint64_t own = locks_asked_in(j, code);
    const uint64_t known = with_families(&j->lock_work,
                                         own | (p->usage.follows == NULL ? 0 : p->usage.follows[client]));
    for (uint32_t pc = code.first; pc < code.first + code.n; pc++) {
        const struct instr *step = &p->code[pc];
        struct step_as_work *as_work = &j->as_work[pc];
        if (as_work->kinds == 0)
            continue;
        const uint64_t named = step->for_lock == NONE16 ? 0 : UINT64_C(1) << step->for_lock;
        const uint64_t with = seen[pc].with != 0 ? seen[pc].with : seen[pc].cut_short & known;
        const uint64_t always_with = with_families(&j->lock_work, with) & ~seen[pc].without;
        uint64_t unseen = own & ~always_with & ~seen[pc].without;
        if (j->subjects.after_failure[pc]) /* a row that was lost cannot be given back */
            unseen &= (UINT64_C(1) << p->n_locks) - 1;
        as_work->of_holder = named | always_with | unseen | leadership_bit(p);
        as_work->with_several = seen[pc].with_several;
        as_work->in_changing_loop = has_change(j, main_loop_around(p, pc));
        work[pc].seen_with = named != 0 ? UINT64_MAX : seen[pc].with; /* no other lock stands in for a named one */
        if (as_work->kinds & (WORK_CHANGE | WORK_AS_HOLDER))
            work[pc].needs = named | (always_with & known);
    }
}

static bool has_condition(const struct model_plan *p, const struct instr *step)
{
    if (step->statement == NONE32)
        return step_is(step, TESTS) || (step->op == OP_WRITE && step->flags & WRITE_IF_UNCHANGED);
    const struct statement_plan *statement = &p->statements[step->statement];
    return statement->where != NONE32 || (step->op == OP_INSERT && !statement->upsert);
}

/* Whether a server or a receiver decides if the change takes effect. The comparison of results judges that decision. */
static bool is_guarded(const struct subjects *subjects, const struct instr *step)
{
    const struct model_plan *p = subjects->p;
    if (step_is_script(p, step) || effect_has_stable_key(subjects, step) || has_condition(p, step))
        return true;
    while (step > p->code && step->flags & STEP_IN_TRANSACTION && step[-1].flags & STEP_IN_TRANSACTION)
        step--;
    for (; step->flags & STEP_IN_TRANSACTION; step++)
        if (has_condition(p, step))
            return true;
    return false;
}

static bool is_in_counted_loop(const struct model_plan *p, uint32_t pc)
{
    const uint32_t end = loop_around(p, pc);
    return end != NONE32 && !step_repeats_uncounted(&p->code[end]);
}

/* Whether each round of a counted loop asks for one of the locks, and then comes to the step at pc without a branch.
 * A `for` over a range is unrolled: the line of the step comes again on the other side of a request. */
static bool follows_request_of_round(const struct result_judge *j, struct ids code, uint32_t pc, uint64_t locks)
{
    const struct model_plan *p = &j->c->model;
    uint32_t request = pc;
    while (!(j->asks_of_step[request] & locks)) {
        if (request == code.first || step_is_if(&p->code[request]) || step_is_jump(&p->code[request], JUMP_OK))
            return false;
        request--;
    }
    for (uint32_t earlier = code.first; earlier < request; earlier++)
        if (p->code[earlier].line == p->code[pc].line)
            return true;
    return is_in_counted_loop(p, pc) && p->code[loop_around(p, pc)].jump <= request;
}

/* So many rounds of this `work D for LOCK` outlast a grace period. 0: it is no such step, or its loop is endless. */
static uint16_t most_stale_rounds(const struct result_judge *j, uint32_t pc)
{
    const struct instr *step = &j->c->model.code[pc];
    if (step->op != OP_WORK || step->for_lock == NONE16 || step->duration <= 0 || !is_in_counted_loop(&j->c->model, pc))
        return 0;
    const ns rounds = grace_period(j->flow->longest) / step->duration + 1;
    return rounds < UINT16_MAX ? (uint16_t)rounds : UINT16_MAX;
}

/* The locks whose work a branch in this code may skip, although it does not skip the step at pc. */
static uint64_t work_that_may_be_skipped(const struct model_plan *p, struct ids code, uint32_t pc,
                                         const struct work_of_step *work)
{
    bool has_branch = false;
    uint64_t other_work = 0;
    for (uint32_t at = code.first; at < code.first + code.n; at++) {
        const struct instr *step = &p->code[at];
        const bool leads_to_pc = at < pc && pc < step->jump && step_is_if(step);
        has_branch |= (step_is_if(step) || step_is_jump(step, JUMP_OK)) && !step_is_from_protocol(step) && !leads_to_pc;
        if (step->line != p->code[pc].line && has_branch)
            other_work |= work[at].needs;
    }
    return other_work;
}

/* A `work` step only prepares a change, if there is one. And if the program has some work for the holder alone, as
 * in `if my.leader: effect "mail"`, then the steps beside it may be meant for every worker. */
static void weigh_work(struct result_judge *j, uint32_t client, uint64_t with_changes, struct work_of_step *work)
{
    const struct model_plan *p = &j->c->model;
    const struct ids code = program_code(p, client);
    for (uint32_t pc = code.first; pc < code.first + code.n; pc++) {
        const struct instr *step = &p->code[pc];
        if (work[pc].needs == 0)
            continue;
        const struct ids loop = main_loop_around(p, pc);
        if (step->for_lock == NONE16)
            work[pc].doubted = work[pc].needs & work_that_may_be_skipped(p, loop.n > 0 ? loop : code, pc, work);
        uint64_t counts = work[pc].needs & ~leadership_bit(p);
        if (!(j->as_work[pc].kinds & WORK_CHANGE) && step->for_lock == NONE16)
            counts &= j->as_work[pc].in_changing_loop ? 0 : loop.n > 0 ? UINT64_MAX : ~with_changes;
        const bool is_named_work = step->op == OP_WORK && step->for_lock != NONE16;
        work[pc].insists = is_guarded(&j->subjects, step) && !is_named_work ? 0 : counts;
        work[pc].of_this_round = follows_request_of_round(j, code, pc, work[pc].needs);
        work[pc].rounds = most_stale_rounds(j, pc);
        /* A loop that asks in each round has an old grant, whether or not it is the holder. */
        j->as_work[pc].of_holder &= ~(work[pc].doubted & locks_asked_in(j, loop) & ~leadership_bit(p));
        j->scope.keeps_lock_in_loop |= loop.n > 0 && step_repeats_uncounted(&p->code[loop.first + loop.n]) &&
                                       work[pc].needs & ~locks_asked_in(j, loop) & ~leadership_bit(p);
    }
}

/* What can follow the step, also after a failure. Only a handler lets a thread go on without the lock it asked for. */
static uint64_t work_after(const struct result_judge *j, uint32_t client, uint32_t pc)
{
    const struct model_plan *p = &j->c->model;
    const struct instr *step = &p->code[pc];
    const struct successors next = step_successors(p->code, pc);
    uint64_t ahead = 0;
    for (uint32_t i = 0; i < next.n; i++)
        ahead |= j->as_work[next.to[i]].ahead;
    if (step->op == OP_ACQUIRE)
        ahead &= ~j->asks_of_step[pc];
    if (step_is_jump(step, JUMP_OK))
        ahead |= j->as_work[pc + 1].ahead;
    if (step->op == OP_RESUME) /* the end of a handler for the whole program */
        return j->lock_work.asked;
    const struct ids handlers[] = {step->handlers, p->clients[client].handlers};
    for (uint32_t k = 0; k < 2; k++)
        for (uint32_t i = handlers[k].first; i < handlers[k].first + handlers[k].n; i++)
            ahead |= j->as_work[p->handlers[i].code].ahead;
    return ahead;
}

static void find_work_ahead(struct result_judge *j, uint32_t client)
{
    const struct model_plan *p = &j->c->model;
    const struct ids code = program_code(p, client);
    for (uint32_t pc = code.first; pc < code.first + code.n; pc++)
        if (j->as_work[pc].of_holder != 0 && loop_around(p, pc) != NONE32 && j->asks_of_step[pc] == 0)
            j->as_work[pc].ahead = j->as_work[pc].of_holder;
    for (bool grew = true; grew;) {
        grew = false;
        for (uint32_t pc = code.first + code.n; pc-- > code.first;) {
            const uint64_t ahead = work_after(j, client, pc);
            grew |= (ahead & ~j->as_work[pc].ahead) != 0;
            j->as_work[pc].ahead |= ahead;
        }
    }
}

void find_lock_work(struct result_judge *j, const struct result_judge *like)
{
    const struct model_plan *p = &j->c->model;
    find_families(j);
    if (j->lock_work.asked == 0)
        return;
    struct work_of_step *work = arena_alloc(&j->arena, (p->n_code + 1) * sizeof *work);
    j->as_work = arena_alloc(&j->arena, (p->n_code + 1) * sizeof *j->as_work);
    j->sightings = arena_alloc(&j->arena, (p->n_code + 1) * sizeof *j->sightings);
    if (j->arena.failed)
        return;
    for (uint32_t pc = 0; pc < p->n_code; pc++)
        j->as_work[pc].kinds = j->subjects.of_user[pc] ? kinds_of_work(p, &p->code[pc]) : 0;
    if (like != NULL && like->sightings != NULL && like->c->model.n_code == p->n_code)
        memcpy(j->sightings, like->sightings, p->n_code * sizeof *j->sightings);
    else if (!plan_is_opaque(p))
        play_trials(j, j->sightings);

    uint64_t with_changes = 0;
    for (uint32_t client = 0; client < p->n_clients; client++)
        if (client_is_users(p, client))
            find_needs(j, client, j->sightings, work);
    for (uint32_t pc = 0; pc < p->n_code; pc++)
        with_changes |= j->as_work[pc].kinds & WORK_CHANGE ? work[pc].needs : 0;
    for (uint32_t client = 0; client < p->n_clients; client++) {
        if (!client_is_users(p, client))
            continue;
        weigh_work(j, client, with_changes, work);
        find_work_ahead(j, client);
    }
    j->lock_work.of_step = work;
    if (j->flow->longest > grace_period(j->flow->reaction))
        j->lock_work.too_long = grace_period(j->flow->reaction);
}

const struct lock_work *result_lock_work(const struct result_judge *j)
{
    return j->lock_work.of_step == NULL ? NULL : &j->lock_work;
}
