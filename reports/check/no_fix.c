/* SPDX-License-Identifier: MIT
 *
 * no_fix.c - what `check`, `explain` and the pages say about harm that no known edit removes.
 *
 * The standard advice is never simulated, and wrong advice is worse than none. So each rule below asks for the violated
 * rule, for the kinds of fault that do harm, and for something in the program or the failing run.
 */
#include "model/program/access.h"
#include "model/program/summary.h"
#include "model/tables/statement.h"
#include "reports/check/checked.h"
#include "reports/text/template.h"

#define CLOCK_ROWS (ROW_BIT(ROW_WORKER_CLOCK) | ROW_BIT(ROW_SERVER_CLOCK))
#define WAITING_RULES (RULE_BIT(INV_NO_LOST_JOB) | RULE_BIT(INV_NO_LOCK_FOREVER))
#define CRASH_ROWS (ROW_BIT(ROW_WORKER_CRASHES) | ROW_BIT(ROW_SERVER_RESTARTS))

struct harm {
    const struct model_plan *p;
    const struct run *r; /* the example */
    rule_set rules;      /* that it violates */
    row_set rows;        /* of the single faults that do harm */
};

static bool needs_one_clock(const struct harm *h)
{
    return h->rows != 0 && !(h->rows & ~CLOCK_ROWS) && h->p->sim->clocks_are_read >> CLOCK_WALL & 1 &&
           h->rules & (SPLIT_BRAIN_RULES | RULE_BIT(INV_NO_STALE_WRITE) | RULE_BIT(INV_NO_LOST_UPDATE));
}

static bool needs_tokens(const struct harm *h)
{
    const struct model_plan *p = h->p;
    uint32_t locks = p->n_locks - (p->leadership != 0), with_token = 0;
    for (uint32_t i = 0; i < p->n_locks; i++)
        with_token += !p->locks[i].tokenless && !is_leadership(p, i);
    for (uint32_t i = 0; i < p->n_tables; i++) {
        locks += p->tables[i].kind == TABLE_LOCK;
        with_token += p->tables[i].kind == TABLE_LOCK && p->tables[i].token != NONE16;
    }
    return locks > 0 && with_token == 0 && h->rows & ROW_BIT(ROW_WORKER_PAUSES) &&
           h->rules & (RULE_BIT(INV_NO_STALE_WRITE) | RULE_BIT(INV_NO_LOST_UPDATE));
}

static bool elects_twice(const struct harm *h)
{
    return h->p->n_sends > 0 && h->rules & (RULE_BIT(INV_ONE_LEADER_PER_TERM) | RULE_BIT(INV_AGREEMENT));
}

static bool needs_saved_votes(const struct harm *h)
{
    return elects_twice(h) && h->rows != 0 && !(h->rows & ~CRASH_ROWS);
}

static bool needs_majority(const struct harm *h)
{
    return elects_twice(h) && h->rules & RULE_BIT(INV_ONE_LEADER_PER_TERM) &&
           h->rows & (ROW_BIT(ROW_NONE) | ROW_BIT(ROW_CUT) | ROW_BIT(ROW_TWICE));
}

/* The example's result has a number that an update has changed more often than without faults. */
static bool needs_request_id(const struct harm *h)
{
    const struct result_verdict *v = &h->r->result;
    if (v->kind != RESULT_WRONG || h->rules & RULE_BIT(INV_NO_LOST_UPDATE) || v->differs.place.kind != PLACE_CELL ||
        v->differs.a.tag != TAG_INT || v->differs.b.tag != TAG_INT || h->rows & ROW_BIT(ROW_NONE))
        return false;
    const int64_t start = result_at_start(h->r->judge, v->differs.place).v, got = v->differs.a.v, due = v->differs.b.v;
    bool adds = false;
    for (const struct instr *k = h->p->code; k < h->p->code + h->p->n_code; k++)
        if (k->table == v->differs.place.index && k->op == OP_UPDATE)
            adds |= expr_reads_column(h->p, statement_sets(h->p, k, v->differs.place.column), v->differs.place.column);
    return adds && ((start < due && due < got) || (start > due && due > got));
}

static bool needs_idempotency_key(const struct harm *h)
{
    return h->rules & RULE_BIT(INV_EFFECT_ONCE) && h->p->off_for_some >> GATE_EFFECT_KEY & 1 &&
           h->rows & ROW_BIT(ROW_WORKER_CRASHES);
}

/* A side effect happens too often, and each attempt makes up its own key. */
static bool needs_stable_key(const struct harm *h)
{
    const struct result_verdict *v = &h->r->result;
    bool is_fresh = false;
    if (v->kind != RESULT_WRONG || v->differs.place.kind != PLACE_EFFECT || v->differs.a.v <= v->differs.b.v)
        return false;
    for (const struct instr *k = h->p->code; k < h->p->code + h->p->n_code; k++)
        if (step_is_effect(k, v->differs.place.index) && step_is_keyed_effect(k))
            is_fresh |= value_behind(h->p, k, &h->p->exprs[k->expr])->code == EX_UNIQUE;
    return is_fresh;
}

/* A lock stays taken after a crash, and some claim of it sets no expiry. */
static bool needs_atomic_expiry(const struct harm *h)
{
    bool lacks_expiry = false;
    for (const struct instr *k = h->p->code; k < h->p->code + h->p->n_code; k++)
        if (k->statement != NONE32 && k->table != NONE16 && h->p->tables[k->table].kind == TABLE_LOCK &&
            statement_claims(h->p, k) && h->p->tables[k->table].alive == NONE32)
            lacks_expiry |= statement_sets(h->p, k, h->p->tables[k->table].until) == NONE32;
    return lacks_expiry && h->rules & RULE_BIT(INV_NO_LOCK_FOREVER) && h->rows & ROW_BIT(ROW_WORKER_CRASHES);
}

static bool needs_growing_token(const struct harm *h)
{
    return h->rules & RULE_BIT(INV_TOKEN_ORDER) && h->rows & ROW_BIT(ROW_NONE) && h->p->n_sends == 0 &&
           h->p->n_tables > 0;
}

static bool needs_lease_on_jobs(const struct harm *h)
{
    bool has_lease = h->p->n_queues > 0;
    for (uint32_t i = 0; i < h->p->n_tables; i++)
        has_lease |= h->p->tables[i].kind == TABLE_QUEUE &&
                     (h->p->tables[i].until != NONE16 || h->p->tables[i].alive != NONE32);
    return h->rules & RULE_BIT(INV_NO_LOST_JOB) && h->rows & ROW_BIT(ROW_WORKER_CRASHES) && !has_lease;
}

static bool needs_orderly_shutdown(const struct harm *h)
{
    bool has_lease = h->p->n_queues > 0 || h->p->n_locks > (h->p->leadership != 0);
    for (uint32_t i = 0; i < h->p->n_tables; i++)
        has_lease |= h->p->tables[i].kind == TABLE_LOCK || h->p->tables[i].kind == TABLE_QUEUE;
    return h->rows == ROW_BIT(ROW_DEPLOY) && has_lease;
}

static const struct {
    bool (*fits)(const struct harm *h);
    const char *words, *starter;
} advice_table[] = {
    {needs_orderly_shutdown,
     "on SIGTERM, stop taking work, finish the job while you renew its lease, and only then release", "deployment"},
    {needs_one_clock, "let one monotonic clock both set and check the end of a lease", "clock-skew"},
    {needs_tokens, "use a lock that gives fencing tokens, and let the store refuse older ones", "fencing"},
    {needs_saved_votes, "let a node save its vote or promise before it answers", "election"},
    {needs_majority, "lead only with the votes of more than half of all nodes, each counted once", "election"},
    {needs_request_id, "give each request an id, and store that id in the same transaction as the update",
     "consumer-group"},
    {needs_idempotency_key, "send an idempotency key with the side effect, so that its receiver drops a repeat",
     "idempotency-key"},
    {needs_stable_key, "take the idempotency key from the job or request, so that each attempt sends the same one",
     "idempotency-key"},
    {needs_atomic_expiry, "take the lock and set its expiry in one statement", "sql-lock"},
    {needs_growing_token, "raise the token in the statement that takes the lock", "sql-lock"},
    {needs_lease_on_jobs, "keep a job in the queue under a lease until its work is done", "queue"},
};

static struct text advice_for(const struct design *d, enum row row, const struct check_cell *example)
{
    struct text t = {0};
    if (row >= ROW_OWN_FAULTS || example->kind != CELL_HARM)
        return t;
    struct cell_run x = design_replay(d, example);
    struct harm h = {.p = &d->c->model, .r = x.r};
    for (uint32_t i = 0; i < ROW_OWN_FAULTS; i++)
        h.rows |= d->cell[i].kind == CELL_HARM ? ROW_BIT(i) : 0;
    if (row == ROW_WORKER_CRASHES) /* a replay ends too soon to see that something waits for ever */
        h.rules = (example->rule_bit | d->cell[row].rule_bit) & WAITING_RULES;
    for (uint32_t i = 0; x.r != NULL && i < x.r->n_violations; i++)
        h.rules |= RULE_BIT(x.r->violation[i].invariant);
    for (size_t i = 0; x.r != NULL && t.n == 0 && i < sizeof advice_table / sizeof *advice_table; i++)
        SAY(&t, "[?The standard advice, not tested here: {} (`{fencepost} new {}` shows it).]",
            advice_table[i].fits(&h), advice_table[i].words, advice_table[i].starter);
    cell_run_free(&x);
    return t;
}

/* The shown example may break only a line of the user's, which says nothing of the cause. The table's example may. */
struct text standard_advice(const struct checked *k)
{
    const struct design *d = k->fix.text != NULL ? &k->fix.design : &k->design[k->shown];
    if (d->c == NULL || lesson_case(d->written) >= 0)
        return (struct text){0};
    const struct design_verdict shown = design_verdict(d, STRICT_NOT);
    const enum row worst = design_worst_row(d);
    return PHRASE("[{}|{}]", advice_for(d, shown.row, &shown.cell), advice_for(d, worst, &d->cell[worst]));
}

static bool only_samples_do_harm(const struct design *d)
{
    for (uint32_t row = 0; row < ROW_SEVERAL; row++)
        if (d->cell[row].kind == CELL_HARM || d->cell[row].kind == CELL_SKIPPED)
            return false;
    return d->cell[ROW_SEVERAL].kind == CELL_HARM;
}

struct text no_fix_text(const struct checked *k)
{
    if (only_samples_do_harm(&k->design[k->shown]))
        return PHRASE("No fix was looked for, because only a sample found this harm.");
    return PHRASE("No fix was found[ before {}].", k->stopped);
}
