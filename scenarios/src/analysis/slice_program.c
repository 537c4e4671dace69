/* SPDX-License-Identifier: MIT
 *
 * slice_program.c - the dependences of a step on earlier steps: data, control and time. slice.h defines them.
 *
 * Programs have only structured jumps, so control dependence needs no post-dominators: a step depends on an `if` that
 * encloses it, or that could have left the block.
 *
 * A *section* is the code of a custom lock, which runs on behalf of an `acquire` or `release`, its *caller*. Note that
 * `k` alone is the slice or an instruction, and `step->k` is always the step's instruction.
 */
#include "model/program/access.h"
#include "model/program/graph.h"
#include "model/tables/statement.h"
#include "scenarios/src/analysis/quorum.h"
#include "scenarios/src/analysis/responsible.h"
#include "scenarios/src/analysis/slice_part.h"

#define LOOKED_BACK_MAX 2000 /* steps of one thread, for one dependence */

/* --- the text of a program ------------------------------------------------------------------------------- */

static bool assigns(const struct model_plan *p, const struct instr *from, const struct instr *to, struct var_ref v)
{
    for (const struct instr *k = from; k < to; k++)
        if (span_has(step_sets(p, k), v))
            return true;
    return false;
}

static void used_variables(const struct model_plan *p, const struct instr *step, var_visit visit, void *context)
{
    for (const struct instr *k = step; k < step_parts_end(p, step); k++)
        step_reads(p, k, visit, context);
}

struct use {
    struct var_ref wanted; /* number NONE32: any */
    bool found;
};

static void note_use(void *context, struct var_span read)
{
    struct use *use = context;
    use->found |= use->wanted.number == NONE32 || span_has(read, use->wanted);
}

static bool uses(const struct model_plan *p, const struct instr *k, uint32_t variable)
{
    struct use use = {{variable, false}, false};
    used_variables(p, k, note_use, &use);
    return use.found;
}

bool slice_uses_result(const struct model_plan *p, const struct instr *user, const struct instr *assigner)
{
    const struct var_span vars = step_sets(p, assigner);
    for (uint32_t i = 0; !vars.shared && i < vars.n; i++)
        if (uses(p, user, vars.first + i))
            return true;
    return false;
}

bool slice_column_is_used(const struct steps *s, const struct executed *read, uint32_t column)
{
    const struct model_plan *p = s->p;
    const struct instr *k = read->k;
    uint16_t program = p->clients[read->client].keeps_for == NONE16 ? read->client : p->clients[read->client].keeps_for;
    if (k->statement != NONE32 && expr_reads_column(p, p->statements[k->statement].where, column))
        return true;
    for (uint32_t pc = p->clients[program].code, end = program_end(p, program); pc < end && k->var != NONE16; pc++)
        if (uses(p, &p->code[pc], k->var + 1 + column))
            return true;
    return false;
}

/* The branch that an executed `if` did not take, as `then` up to `end`. */
static struct branches skipped_by(const struct model_plan *p, const struct executed *step)
{
    struct branches b = branches_of(p, step->k);
    return step->next == b.then ? (struct branches){b.otherwise, NULL, b.end}
                                : (struct branches){b.then, NULL, b.otherwise};
}

static bool leaves_block(const struct model_plan *p, const struct instr *k, struct branches b)
{
    if (step_is_jump(k, JUMP_BREAK) || step_is_jump(k, JUMP_CONTINUE) || step_is_jump(k, JUMP_ROLLBACK))
        return &p->code[k->jump] < b.then || &p->code[k->jump] >= b.end;
    return step_ends_thread(k) || op_of(k)->flow == FLOW_RETURN || step_raises(k);
}

/* Whether the step is a finished `if` that reads a variable. Any other `if` only tells the nodes of one program
 * apart. */
static bool is_choice(const struct model_plan *p, const struct executed *step)
{
    return step_is_if(step->k) && step->next != NULL && uses(p, step->k, NONE32);
}

static bool controls(const struct model_plan *p, const struct executed *choice, const struct instr *k)
{
    struct branches b = branches_of(p, choice->k);
    for (const struct instr *inner = b.then; inner < b.end; inner++)
        if (inner == k || leaves_block(p, inner, b))
            return true;
    return false;
}

/* Whether the instruction asks something, and the program goes on as planned only if the answer is yes. */
static bool is_condition(const struct model_plan *p, const struct instr *k)
{
    if (k->statement != NONE32)
        return (k->op == OP_INSERT && (k->handlers.n > 0 || k->flags & STEP_IN_TRANSACTION)) || reads_for_update(k) ||
               step_is_script(p, k) || p->statements[k->statement].where != NONE32 || p->statements[k->statement].waits;
    return (step_is(k, IS_CONDITION) && !step_raises(k)) || k->flags & WRITE_IF_UNCHANGED;
}

/* A request that a custom lock can rest on. */
static bool is_request(const struct instr *k) { return step_is(k, ON_DATA) || k->op == OP_OPEN; }

/* Whether the instruction only reads or sets variables. */
static bool is_local(const struct instr *k) { return step_is(k, COMPUTES | TESTS) || op_of(k)->var == VAR_NEXT_ITEM; }

/* --- dependences ----------------------------------------------------------------------------------------- */

/* The step whose dependences are being added. */
struct following {
    struct slice *k;
    const struct executed *step;
    uint32_t until, distance; /* given to each member that is added */
    uint32_t earliest;        /* the earliest step of the same thread that was added, for follow_time() */
};

static void depend(struct following *f, uint32_t step)
{
    (void)slice_add_step(f->k, step, f->until, f->distance);
    if (step != 0 && step_at(f->k->s, step)->client == f->step->client && step < f->earliest)
        f->earliest = step;
}

/* The last fault of this kind on the step's process, after the first `from` records and among the first `to`. */
static uint32_t fault_on(const struct slice *k, const struct executed *step, uint16_t verb, uint32_t from, uint32_t to)
{
    const struct model_plan *p = k->s->p;
    const struct process_plan *process = &p->sim->processes[process_of_client(p, step->client)];
    for (uint32_t i = to < k->end ? to : k->end; i > from; i--) {
        const struct record *r = step_record(k->s, i);
        if (r->verb == verb && (r->actor == process->name || r->actor == doer_name(p, step->client) ||
                                r->actor == p->sim->machines[process->machine].name))
            return i;
    }
    return 0;
}

/* If the step reads a clock, adds the last fault of each kind that moved it. Only wall clocks jump. */
static void follow_clock(struct following *f)
{
    const struct expr_op *op = f->step->k->expr == NONE32 ? NULL : &f->k->s->p->exprs[f->step->k->expr];
    static const uint16_t moves[] = {V_JUMPS, V_DRIFTS, V_SLEWS, V_SUSPENDS};
    for (; op != NULL && op->code != EX_END; op++)
        for (uint32_t i = op->arg == CLOCK_WALL ? 0 : 1; op->code == EX_CLOCK && i < sizeof moves / sizeof *moves; i++)
            (void)slice_add_record(f->k, fault_on(f->k, f->step, moves[i], 0, f->step->first), LINK_STATE, f->distance);
}

/* Data dependence: adds the last assignment since the node's last crash, and the last `if` that skipped a later one. */
static void follow_variable(void *context, struct var_span read)
{
    const struct var_ref v = {read.first, read.shared};
    struct following *f = context;
    const struct steps *s = f->k->s;
    const struct model_plan *p = s->p;
    uint32_t crash = fault_on(f->k, f->step, V_CRASHES, 0, f->step->first);
    bool skipped = false;
    for (uint32_t i = f->step->acted; i > 0 && step_at(s, i)->first >= crash; i--) {
        const struct executed *earlier = step_at(s, i);
        bool sees = v.shared ? process_of_client(p, earlier->client) == process_of_client(p, f->step->client)
                             : earlier->client == f->step->client ||
                                   earlier->client == p->clients[f->step->client].keeps_for ||
                                   p->clients[earlier->client].keeps_for == f->step->client;
        if (!sees || earlier == f->step || earlier->next == NULL || earlier->end > f->step->end ||
            earlier->acted > f->step->acted)
            continue;
        if (!skipped && is_choice(p, earlier) &&
            assigns(p, skipped_by(p, earlier).then, skipped_by(p, earlier).end, v)) {
            skipped = true;
            depend(f, i);
        }
        if (!assigns(p, earlier->k, step_parts_end(p, earlier->k), v))
            continue;
        depend(f, i);
        return;
    }
    if (v.shared)
        (void)slice_add_record(f->k, crash, LINK_STATE, f->distance);
    if (v.shared && crash != 0 && p->has_node_steps)
        slice_follow_disk(f->k, f->step, v.number, crash, f->distance);
}

/* Whether `earlier` is internal to a custom lock or a queue's protocol. A program sees only a failure of the whole. */
static bool is_hidden_from(const struct executed *earlier, const struct executed *step)
{
    const struct instr *k = earlier->k, *next = earlier->failed ? earlier->next : NULL;
    if (k->flags & STEP_IN_SECTION)
        return earlier->caller != step->caller && (next == NULL || next->flags & STEP_IN_SECTION);
    return k->step_end != 0 && k->step_end != step->k->step_end && (next == NULL || next->step_end == k->step_end);
}

/* Adds the nearest failure, condition or controlling `if`. Returns false if the thread has had none since it
 * started. */
static bool follow_control(struct following *f)
{
    const struct steps *s = f->k->s;
    const struct executed *step = f->step;
    uint32_t i = step->before;
    for (uint32_t n = 0; i != 0 && i != step->caller; i = step_at(s, i)->before, n++) {
        const struct executed *earlier = step_at(s, i);
        if (n == LOOKED_BACK_MAX)
            return true;
        if (is_hidden_from(earlier, step))
            continue;
        if (earlier->failed || is_condition(s->p, earlier->k) ||
            (is_choice(s->p, earlier) && controls(s->p, earlier, step->k)))
            break;
    }
    if (i != step->caller)
        depend(f, i);
    return i != 0;
}

/* A custom lock's `hold` depends on every request of the current attempt. */
static void follow_attempt(struct following *f)
{
    const struct steps *s = f->k->s;
    const struct instr *later = f->step->k;
    for (uint32_t i = f->step->before; i != 0 && i != f->step->caller && step_at(s, i)->k < later;) {
        later = step_at(s, i)->k;
        if (is_request(later))
            depend(f, i);
        i = step_at(s, i)->before;
    }
}

static bool gets_grant(const struct model_plan *p, const struct executed *step)
{
    const struct instr *k = step->k;
    if (step->failed || step->next == NULL)
        return false;
    if (step->next->flags & ~k->flags & STEP_IN_SECTION) /* a custom lock has only begun its attempt */
        return false;
    return (step_is(k, GETS_GRANT) && !step_is(k, OF_NODE)) || (k->statement != NONE32 && statement_claims(p, k));
}

/* Adds the thread's last grant, and any `release` since: after a release, the step runs without the lock. */
static void follow_grant(struct following *f)
{
    const struct steps *s = f->k->s;
    uint32_t i = f->step->before;
    for (uint32_t n = 0; i != 0 && n < LOOKED_BACK_MAX; i = step_at(s, i)->before, n++) {
        const struct executed *earlier = step_at(s, i);
        bool granted = gets_grant(s->p, earlier);
        if (granted || step_is(earlier->k, ENDS_GRANT))
            depend(f, i);
        if (granted)
            return;
    }
}

/* The count of a re-entrant lock rests on the node's previous `acquire` or `release` of it. */
static void follow_count(struct slice *k, struct slice_member m)
{
    const struct executed *step = step_at(k->s, m.step);
    const bool asks_server = k->s->p->locks[step->k->lock].counted == COUNTED_BY_SERVER;
    for (uint32_t i = m.step - 1; i > 0; i--) {
        const struct executed *earlier = step_at(k->s, i);
        if (earlier->held != earlier->held_before && earlier->k->lock == step->k->lock &&
            step_node(k->s, i) == step_node(k->s, m.step)) {
            if (step_is_reentrant(earlier) || !asks_server) /* or else the server's events lead to the grant */
                (void)slice_add_step(k, i, 0, m.distance + 1U);
            return;
        }
    }
}

/* Adds the longest step since f->earliest, if it took at least SLICE_LONG and a quarter of the time in between. */
static void follow_time(struct following *f)
{
    const struct steps *s = f->k->s;
    uint32_t longest = 0;
    ns most = SLICE_LONG;
    for (uint32_t i = f->step->before, n = 0; i > f->earliest && n < LOOKED_BACK_MAX; i = step_at(s, i)->before, n++) {
        ns took = step_at(s, i)->ended - step_at(s, i)->began;
        longest = took >= most ? i : longest;
        most = took >= most ? took : most;
    }
    if (longest != 0 && most >= (f->step->began - step_at(s, f->earliest)->ended) / 4)
        (void)slice_add_step(f->k, longest, 0, f->distance);
}

/* The last step of a custom lock's section that did or asked something. */
static uint32_t last_inner_step(const struct slice *k, uint32_t caller)
{
    uint32_t last = 0;
    for (uint32_t i = caller + 1; i <= k->s->list.n && step_at(k->s, i)->first < k->end; i++) {
        const struct executed *inner = step_at(k->s, i);
        if (inner->caller == caller && (is_request(inner->k) || step_is(inner->k, GETS_GRANT) || inner->failed))
            last = i;
    }
    return last;
}

/* How many records there were when a step took effect. */
static uint32_t effect_of(const struct slice *k, uint32_t step)
{
    uint32_t last = step_at(k->s, step)->first;
    for (uint32_t i = last; i < k->end; i++)
        if (k->s->step_of[i] == step && !record_is_note(k->s->p, &k->s->record[i]) && k->s->record[i].verb != V_FAILED)
            last = i;
    return last;
}

void slice_follow_program(struct slice *k, struct slice_member m)
{
    const struct executed *step = step_at(k->s, m.step);
    bool silent = is_local(step->k);
    struct following f = {k, step, silent || m.is_last ? m.until : effect_of(k, m.step),
                          m.distance + (silent ? 1u : SLICE_HOP), m.step};
    (void)slice_add_record(k, fault_on(k, step, V_PAUSES, step->first, step->end), LINK_CAUSE, m.distance);
    (void)slice_add_record(k, fault_on(k, step, V_SUSPENDS, step->first, step->end), LINK_CAUSE, m.distance);
    used_variables(k->s->p, step->k, follow_variable, &f);
    follow_clock(&f);
    if (step->next != NULL && step->next->flags & ~step->k->flags & STEP_IN_SECTION)
        (void)slice_add_step(k, last_inner_step(k, m.step), m.until, m.distance + 1u);
    if (step_is(step->k, HAS_LENGTH | SLEEPS))
        f.distance += SLICE_HOP;
    if (step->k->op == OP_HOLD)
        follow_attempt(&f);
    const struct executed *caller = step->caller == 0 ? NULL : step_at(k->s, step->caller);
    if (caller != NULL &&
        (step_is(caller->k, ENDS_GRANT) || (step->k->op == OP_HOLD && step->began - caller->began >= SLICE_LONG)))
        depend(&f, step->caller);
    if (!(step->k->flags & STEP_IN_SECTION) && !gets_grant(k->s->p, step) && step->k->op != OP_ACQUIRE)
        follow_grant(&f);
    f.distance += silent;
    if (!follow_control(&f))
        (void)slice_add_record(k, fault_on(k, step, V_RESTARTS, 0, step->first), LINK_CAUSE, f.distance);
    follow_time(&f);
    if (step_is_reentrant(step))
        follow_count(k, m);
}

/* --- what did not happen --------------------------------------------------------------------------------- */

static bool skips_wanted(const struct model_plan *p, const struct executed *step, const uint8_t *wanted)
{
    struct branches b = skipped_by(p, step);
    for (const struct instr *k = b.then; k < b.end; k++)
        if (wanted[k - p->code])
            return true;
    return false;
}

/* Whether the instruction says nothing about why a thread got no further. */
static bool is_bookkeeping(const struct instr *k)
{
    if (step_is(k, COMPUTES))
        return k->var != NONE16; /* and not a `my.` variable */
    return step_is(k, IS_CONTROL) || !step_has_line(k) || k->op == OP_RETURN ||
           (step_is(k, SLEEPS) && k->flags & STEP_IN_SECTION);
}

void slice_add_thread(struct slice *k, uint16_t client, const uint8_t *wanted)
{
    const struct steps *s = k->s;
    uint32_t i = s->list.n;
    const bool has_moment = k->end != 0 && (k->end < s->n_records || step_record(s, k->end)->verb == V_BREAKS);
    const ns end = has_moment ? step_record(s, k->end)->at : NS_NEVER;
    while (i > 0 && (step_at(s, i)->client != client || step_at(s, i)->first > k->end || step_at(s, i)->began > end))
        i--;
    bool has_last = false;
    for (uint32_t n = 0; i != 0 && n < LOOKED_BACK_MAX; i = step_at(s, i)->before, n++) {
        const struct executed *step = step_at(s, i);
        bool decided = wanted[step->k - s->p->code] || (is_choice(s->p, step) && skips_wanted(s->p, step, wanted));
        if (!has_last && (step->failed || !is_bookkeeping(step->k))) {
            has_last = true;
            slice_add_step(k, step->caller == 0 ? i : step->caller, k->end, 0)->is_last = true;
            slice_add_step(k, i, k->end, 0)->is_last = step->caller == 0 || step->end == NONE32;
        }
        if (decided) {
            (void)slice_add_step(k, i, k->end, 1);
            return;
        }
    }
}

/* Whether a finished `if` or a wait holds its thread back: it skips a request, leaves its block, or takes time. */
static bool holds_back(const struct model_plan *p, const struct executed *step)
{
    if (!is_choice(p, step))
        return step_is(step->k, SLEEPS);
    const struct branches all = branches_of(p, step->k), skipped = skipped_by(p, step);
    for (const struct instr *k = all.then; k < all.end; k++) {
        const bool is_skipped = k >= skipped.then && k < skipped.end;
        if (is_skipped ? step_is(k, IS_REQUEST | AFFECTS_PEERS) : leaves_block(p, k, all) || step_is(k, SLEEPS))
            return true;
    }
    return false;
}

/* The first step that an assignment holds back; 0: none. If its line runs again before that, as it does to count
 * failures, *last becomes the last of those steps. */
static uint32_t first_held_back(const struct slice *k, uint32_t assignment, uint32_t *last)
{
    const struct steps *s = k->s;
    const struct executed *setter = step_at(s, assignment);
    const struct var_span v = step_sets(s->p, setter->k);
    for (uint32_t i = assignment + 1; i <= s->list.n && step_at(s, i)->first < k->end; i++) {
        const struct executed *step = step_at(s, i);
        if (v.shared ? step_node(s, i) != step_node(s, assignment) : step->client != setter->client)
            continue;
        if (step_reads_variable(s, i, v) && holds_back(s->p, step))
            return i;
        if (step->k == setter->k)
            *last = i;
        else if (span_has(step_sets(s->p, step->k), (struct var_ref){v.first, v.shared}) || step->before == 0)
            break;
    }
    return 0;
}

/* A handler can do harm by what no longer happens after it, and nothing depends on that. So this looks forward. */
void slice_follow_handler(struct slice *k, struct slice_member failure)
{
    const struct steps *s = k->s;
    const struct instr *failed = step_at(s, failure.step)->k;
    if (failed->op == OP_RECEIVE || step_ends_thread(failed)) /* a timer or a signal, and no failure of its own */
        return;
    for (uint32_t i = handler_step_after(s, failure.step, failure.step); i != 0 && step_at(s, i)->first < k->end;
         i = handler_step_after(s, failure.step, i)) {
        const struct instr *instr = step_at(s, i)->k;
        uint32_t last = i;
        const uint32_t held_back = step_is(instr, COMPUTES) && instr->origin == 0 ? first_held_back(k, i, &last) : 0;
        if (held_back == 0)
            continue;
        const bool is_near = failure.distance <= 2 * SLICE_HOP;
        slice_add_step(k, i, 0, failure.distance + 1U)->is_evidence |= is_near;
        slice_add_step(k, last, 0, failure.distance + 1U)->is_evidence |= is_near;
        slice_add_step(k, held_back, 0, failure.distance + 1U)->is_evidence |= is_near;
    }
}

void slice_follow_silence(struct slice *k, uint32_t renewal, uint32_t expiry, uint32_t distance)
{
    const struct steps *s = k->s;
    uint32_t sent = s->step_of[renewal - 1], last = 0;
    for (uint32_t i = sent + 1; sent != 0 && i <= s->list.n && step_at(s, i)->first < expiry; i++)
        if (step_at(s, i)->client == step_at(s, sent)->client &&
            (step_at(s, i)->failed || is_choice(s->p, step_at(s, i)) || !step_has_line(step_at(s, i)->k) ||
             !is_bookkeeping(step_at(s, i)->k)))
            last = i;
    (void)slice_add_step(k, last, 0, distance);
}
