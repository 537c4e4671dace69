/* SPDX-License-Identifier: MIT
 *
 * explain_lost.c - finds the local variables that a crash erased, and with which the rule would have held.
 *
 * A crash erases every local variable, and the restart gives each a new first value. So no dependence leads to the old
 * value, and most such losses are harmless. A re-run decides: in it, a thread gets its old values back when it returns
 * to the loop that had set them. If the rule then holds, each variable that it can do without is left out again.
 *
 * Only an assignment in a loop can be lost. A restart repeats the others. A `my.` variable counts as local if it gets a
 * first value too, and is never saved. decisive_lost_state() finds the loss of any other.
 */
#include <string.h>

#include "fuzz/explain/explain_part.h"
#include "model/program/graph.h"
#include "model/world/state.h"

#define CRASHES_MAX 4    /* the last ones, of those that erased something */
#define VARIABLES_MAX 12 /* of one thread: those that it set last */

struct erased {
    uint32_t assignment;
    struct var_span variable;
    struct ids loop;          /* the instructions of the outermost loop around the assignment */
    struct var_state *values; /* just before the crash */
    bool is_left_out, is_due;
};

/* What one crash took from one thread. */
struct loss {
    uint32_t crash, n;
    uint16_t client;
    struct erased erased[VARIABLES_MAX];
    uint32_t departure; /* see first_other_deed() */
};

static struct ids outermost_loop(const struct model_plan *p, uint32_t pc)
{
    struct ids loop = {0};
    const struct ids program = program_of_step(p, &p->code[pc]);
    for (uint32_t end = pc; end < program.first + program.n; end++)
        if (step_closes_loop(p->code, end) && p->code[end].jump <= pc)
            loop = (struct ids){p->code[end].jump, end + 1 - p->code[end].jump};
    return loop;
}

static bool is_listed(const struct loss *loss, struct var_span variable)
{
    for (const struct erased *one = loss->erased; one < loss->erased + loss->n; one++)
        if (one->variable.first == variable.first && one->variable.shared == variable.shared)
            return true;
    return false;
}

static bool counts_as_local(const struct steps *s, uint32_t assignment, struct var_span variable)
{
    bool has_first_value = false;
    for (uint32_t i = 1; variable.shared && i <= s->list.n; i++) {
        const struct instr *k = step_at(s, i)->k;
        if (step_node(s, i) != step_node(s, assignment))
            continue;
        if (slice_step_saves(s, i, variable.first))
            return false;
        has_first_value |= span_has(step_sets(s->p, k), (struct var_ref){variable.first, true}) &&
                           receive_before(s, i) == 0 && !step_reads_variable(s, i, variable) &&
                           loop_around(s->p, (uint32_t)(k - s->p->code)) == NONE32;
    }
    return !variable.shared || has_first_value;
}

/* The thread's last step that began before this record. 0: it has none, or has crashed since. */
static uint32_t last_step_before(const struct steps *s, uint16_t client, uint32_t record)
{
    uint32_t last = 0;
    for (uint32_t i = 1; i <= s->list.n && step_at(s, i)->first < record; i++)
        last = step_at(s, i)->client == client ? i : last;
    for (uint32_t i = record - 1; last != 0 && i > step_at(s, last)->first; i--)
        if (step_record(s, i)->verb == V_CRASHES && step_record(s, i)->actor == step_node(s, last))
            return 0;
    return last;
}

static struct loss loss_in(const struct steps *s, uint32_t crash, uint16_t client)
{
    struct loss loss = {.crash = crash, .client = client};
    for (uint32_t i = last_step_before(s, client, crash); i != 0 && loss.n < VARIABLES_MAX; i = step_at(s, i)->before) {
        const struct executed *step = step_at(s, i);
        const struct var_span variable = step_sets(s->p, step->k);
        const bool is_users_let = step_is(step->k, COMPUTES) && step->k->origin == 0 && step->caller == 0;
        if (!is_users_let || step->values == NONE32 || is_listed(&loss, variable))
            continue;
        const struct ids loop = outermost_loop(s->p, (uint32_t)(step->k - s->p->code));
        if (loop.n > 0)
            loss.erased[loss.n++] = (struct erased){.assignment = i, .variable = variable, .loop = loop};
    }
    const uint32_t n = loss.n;
    loss.n = 0;
    for (uint32_t i = 0; i < n; i++)
        if (counts_as_local(s, loss.erased[i].assignment, loss.erased[i].variable))
            loss.erased[loss.n++] = loss.erased[i];
    return loss;
}

/* --- the re-run ------------------------------------------------------------------------------------------ */

static void keep_or_restore(struct run *run, struct loss *loss)
{
    const struct m *m = m_of(run->sim);
    const uint32_t pc = query_place(run->sim, loss->client).pc;
    uint32_t n_records;
    (void)sim_trace(run->sim, &n_records);
    for (struct erased *one = loss->erased; one < loss->erased + loss->n; one++) {
        const uint32_t base = one->variable.shared ? first_shared(m, loss->client)
                                                   : m->p->clients[loss->client].first_var;
        struct var_state *variable = &m->vars[base + one->variable.first];
        const size_t bytes = one->variable.n * sizeof *variable;
        if (n_records < loss->crash) {
            memcpy(one->values, variable, bytes);
        } else if (one->is_due && pc >= one->loop.first && pc < one->loop.first + one->loop.n) {
            one->is_due = false;
            if (one->values->resource == 0) /* a job or row is of no use without its grant */
                memcpy(variable, one->values, bytes);
        }
    }
}

static bool is_deed_of(const struct model_plan *p, const struct record *r, uint16_t client)
{
    return record_thread(p, r) == client && !record_is_note(p, r) && !record_is_fault(r);
}

/* The thread's first event after the crash in whose place the re-run has another. 0: there is none, or the first
 * difference is one of time. A run that is only shifted may hold by luck. */
static uint32_t first_other_deed(const struct steps *s, const struct run *run, const struct loss *loss)
{
    uint32_t n, twin = loss->crash;
    const struct record *theirs = sim_trace(run->sim, &n);
    for (uint32_t i = loss->crash + 1; i <= s->n_records; i++) {
        const struct record *a = step_record(s, i);
        if (!is_deed_of(s->p, a, loss->client))
            continue;
        while (twin < n && !is_deed_of(s->p, &theirs[twin], loss->client))
            twin++;
        if (twin >= n)
            return i;
        const struct record *b = &theirs[twin++];
        if (a->verb != b->verb || a->object != b->object)
            return i;
        if (a->at != b->at)
            return 0;
        if (memcmp(a->field, b->field, sizeof a->field) != 0)
            return i;
    }
    return 0;
}

/* Whether the rule holds if the variables survive, except those that are left out. */
static bool holds_without_loss(struct explaining *e, struct run *run, struct loss *loss)
{
    struct replayed outcome = {0};
    for (struct erased *one = loss->erased; one < loss->erased + loss->n; one++)
        one->is_due = !one->is_left_out;
    run_begin(run, &(struct run_options){0});
    do
        keep_or_restore(run, loss);
    while (run_event(run));
    if (!run_finish(run)) {
        e->no_memory = true;
        return false;
    }
    replay_read_outcome(e->x, run, &outcome);
    const bool is_cut_short = run->is_cut && run->end == END_STEPS;
    if (is_cut_short || (outcome.end != REPLAY_HOLDS && outcome.end != REPLAY_OTHER))
        return false;
    loss->departure = first_other_deed(&e->x->steps, run, loss);
    return true;
}

/* Adds the assignments that matter to the slice, and returns the decisive step that one of them led to. */
static struct decisive judge_loss(struct explaining *e, struct chain *k, struct loss *loss)
{
    struct explanation *x = e->x;
    struct decisive found = {.kind = DECISIVE_NONE};
    for (struct erased *one = loss->erased; one < loss->erased + loss->n; one++)
        one->values = arena_alloc(&x->arena, one->variable.n * sizeof *one->values);
    struct run *run = RUN_NEW(CASE_COMPILED(x->c),
                              .end = ENDS_BY_EVENT(EXPLAIN_EVENTS + EXPLAIN_TIMES * x->run->events),
                              .rules = {.is_changed = true, .signs = x->signs}, .reads.what = FOR_TRACE);
    e->no_memory |= run == NULL;
    const bool matters = run != NULL && !x->arena.failed && holds_without_loss(e, run, loss);
    for (struct erased *one = loss->erased; matters && one < loss->erased + loss->n; one++) {
        one->is_left_out = true;
        one->is_left_out = holds_without_loss(e, run, loss);
    }
    run_free(run);
    for (const struct erased *one = loss->erased; matters && one < loss->erased + loss->n; one++) {
        if (one->is_left_out)
            continue;
        struct slice_member *assignment = slice_add_step(&k->slice, one->assignment, 0, 2 * SLICE_HOP);
        assignment->crash = loss->crash;
        assignment->is_evidence = true;
        slice_add_record(&k->slice, loss->crash, LINK_STATE, 2 * SLICE_HOP)->is_evidence = true;
        if (found.record == 0)
            found = decisive_lost_local(&k->slice, one->assignment, loss->crash, loss->departure);
    }
    return found;
}

struct decisive explain_lost_locals(struct explaining *e, struct chain *k)
{
    const struct steps *s = &e->x->steps;
    struct decisive latest = {.kind = DECISIVE_NONE};
    for (uint32_t crash = k->slice.end, tried = 0; crash > 0 && tried < CRASHES_MAX; crash--) {
        const struct record *r = step_record(s, crash);
        if (r->verb != V_CRASHES || explain_need_of(e->x, crash) == NEED_NOT)
            continue;
        bool erases = false;
        for (uint16_t client = 0; client < s->p->n_clients; client++) {
            if (node_of_client(s->p, client) != r->actor)
                continue;
            struct loss loss = loss_in(s, crash, client);
            if (loss.n == 0)
                continue;
            erases = true;
            const struct decisive d = judge_loss(e, k, &loss);
            latest = d.record > latest.record ? d : latest;
        }
        tried += erases;
    }
    return latest;
}
