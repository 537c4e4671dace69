/* SPDX-License-Identifier: MIT
 *
 * live.c - liveness analysis: which variables may still be read, at each step of a program.
 *
 * A search leaves dead variables out of a state's digest, and so merges more states. This is the usual backward
 * data-flow analysis with a bit set for each instruction, iterated to a fixed point. A *handler* is code that runs when
 * a step fails. A *section* is a subroutine that implements an operation of a custom lock.
 *
 *  1. A step sets its variable only if it succeeds. So the edges to its handlers kill nothing.
 *  2. Sections and program-wide handlers have no return edge here. The digest adds what is live where they will return.
 *  3. A section may begin at any time, also on another thread. What is live at its beginning is live everywhere.
 *  4. The server sets the variables of a script while the client still stands before that script. So the edge along the
 *     script's `jump`, which kills nothing, must count.
 */
#include "model/program/access.h"
#include "model/program/graph.h"
#include "scenarios/src/runner/flow.h"

struct liveness {
    const struct model_plan *p;
    const struct client_plan *client;
    uint64_t *rows, *row; /* the live sets of all instructions, and the set that is being computed */
    uint32_t words, end;  /* the words in each set; the end of the client's program */
};

static void set_live(const struct liveness *x, uint32_t var, bool live)
{
    if (var < x->client->vars)
        x->row[var / 64] = (x->row[var / 64] & ~(UINT64_C(1) << var % 64)) | (uint64_t)live << var % 64;
}

static void add_read(void *liveness, struct var_span read)
{
    for (uint32_t i = 0; !read.shared && i < read.n; i++)
        set_live(liveness, read.first + i, true);
}

/* Adds what is live at the successor `pc`. NONE32 adds nothing. */
static void add_way(const struct liveness *x, uint32_t pc)
{
    for (uint32_t i = 0; pc < x->end && i < x->words; i++)
        x->row[i] |= x->rows[pc * x->words + i];
}

static void add_handlers(const struct liveness *x, struct ids handlers)
{
    for (uint32_t i = handlers.first; i < handlers.first + handlers.n; i++)
        add_way(x, x->p->handlers[i].code);
}

/* Only the edge to the next instruction kills variables: every other edge may be taken before they are set. */
static void add_success(const struct liveness *x, const struct instr *k, uint32_t pc)
{
    const struct var_span set = step_sets(x->p, k);
    const enum var_use use = op_of(k)->var;
    if (step_falls_through(k) || step_is_jump(k, JUMP_OK))
        add_way(x, pc + 1);
    for (uint32_t i = 0; !set.shared && i < set.n; i++)
        set_live(x, set.first + i, use == VAR_OPAQUE || use == VAR_NEXT_ITEM);
    if (op_of(k)->flow != FLOW_RETURN)
        add_way(x, k->jump);
}

static void add_failure(const struct liveness *x, const struct instr *k, uint32_t pc)
{
    add_handlers(x, k->handlers);
    if (x->client->handlers.n == 0 || k->flags & STEP_IN_SECTION)
        return;
    add_handlers(x, x->client->handlers);
    if (step_is(k, IS_SILENT) || step_ends_thread(k))
        return; /* the step cannot fail, and is repeated after an interruption */
    add_way(x, pc + 1);
    add_way(x, pc + 2);
    add_way(x, k->step_end == 0 ? NONE32 : k->step_end);
    add_way(x, k->flags & STEP_IN_TRANSACTION ? transaction_end(x->p, pc) : NONE32);
}

/* The variables of enclosing conditions count as read too, because the rules ask what those conditions have read. */
static void add_reads(struct liveness *x, const struct instr *k)
{
    step_reads(x->p, k, add_read, x);
    while (k->condition != 0) {
        k -= k->condition;
        expr_reads(x->p, k->expr, add_read, x);
    }
}

/* Recomputes the live set of one instruction. Returns whether the set grew. */
static bool look_at(struct liveness *x, uint32_t pc)
{
    const struct instr *k = &x->p->code[pc];
    bool grew = false;
    memset(x->row, 0, x->words * sizeof *x->row);
    add_success(x, k, pc);
    add_failure(x, k, pc);
    add_reads(x, k);
    for (uint32_t i = 0; i < x->words; i++) {
        grew |= (x->row[i] & ~x->rows[pc * x->words + i]) != 0;
        x->rows[pc * x->words + i] |= x->row[i];
    }
    return grew;
}

static void analyse_program(struct liveness *x)
{
    for (bool grew = true; grew;) {
        grew = false;
        for (uint32_t pc = x->end; pc > x->client->code; pc--)
            grew |= look_at(x, pc - 1);
    }
    /* Point 3: what is live at the beginning of any section is added to every set. */
    memset(x->row, 0, x->words * sizeof *x->row);
    for (uint32_t pc = x->client->code; pc < x->end; pc++)
        add_way(x, x->p->code[pc].op == OP_RETURN ? x->p->code[pc].jump : NONE32);
    for (uint32_t i = x->client->code * x->words; i < x->end * x->words; i++)
        x->rows[i] |= x->row[i % x->words];
}

void flow_find_live(struct arena *arena, const struct model_plan *p, struct flow *flow)
{
    struct liveness x = {.p = p, .words = 1};
    for (uint32_t i = 0; i < p->n_clients; i++)
        x.words = p->clients[i].vars / 64U + 1 > x.words ? p->clients[i].vars / 64U + 1 : x.words;
    x.rows = arena_alloc(arena, ((size_t)p->n_code + 1) * x.words * sizeof *x.rows);
    x.row = arena_alloc(arena, x.words * sizeof *x.row);
    for (uint32_t i = 0; i < p->n_clients && !arena->failed; i++) {
        if (p->clients[i].keeps_for != NONE16)
            continue;
        x.client = &p->clients[i];
        x.end = program_end(p, i);
        analyse_program(&x);
    }
    if (!flow_allows(flow, SHORTCUT_LIVE) && !arena->failed)
        memset(x.rows, 0xff, (size_t)p->n_code * x.words * sizeof *x.rows);
    flow->live = x.rows;
    flow->live_words = x.words;
}
