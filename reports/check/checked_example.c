/* SPDX-License-Identifier: MIT
 *
 * checked_example.c - what the run of a cell shows beyond the name of its rule.
 */
#include <string.h>

#include "model/judge/ledger_trace.h"
#include "reports/check/checked.h"
#include "reports/cli/fault_sums.h"
#include "reports/text/template.h"
#include "reports/verdict/reason.h"
#include "reports/verdict/result_words.h"

/* For half-done work whose fault is a crash for good. */
static struct text after_restart(const struct design *d, const struct check_cell *cell, const struct fault_plan *fault)
{
    struct check_cell restarted = *cell;
    char *line = restarted.line[cell->n_timing];
    if (cell->n_lines == cell->n_timing || fault->kind != FAULT_CRASH)
        return (struct text){0};
    if (fault->duration == NS_NEVER)
        (void)append_text(line, CELL_LINE_BYTES, strlen(line), " for 1s");
    struct cell_run x = design_replay(d, &restarted);
    bool repairs = cell_run_kind(&x) < CELL_HALF_DONE;
    cell_run_free(&x);
    return PHRASE("A restart [?would repair it. If somebody always runs this program again, give its node `restart "
                  "after 1s`|does not repair it].",
                  repairs);
}

void cell_notes(struct text *t, const struct checked *k, const struct design *d, const struct check_cell *cell,
                line_fn each)
{
    struct reason reason = {0};
    struct cell_run x = design_replay(d, cell);
    if (x.r != NULL && x.r->options & SIM_KEEP_TRACE)
        reason_note_dead(&reason, x.r, outcome_verdict(x.r) == VERDICT_HOLDS);
    if (x.r != NULL && x.harm != NONE32 && !((uint64_t)RULES_OF_RESULTS >> x.r->violation[x.harm].invariant & 1))
        each(t, k, result_note(x.r));
    if (!cell->own_faults)
        each(t, k, fault_sums_note(d->c, x.r));
    if (cell->kind == CELL_HALF_DONE && x.c != NULL && x.c->sim.n_faults > 0)
        each(t, k, after_restart(d, cell, &x.c->sim.faults[0]));
    if (x.r != NULL && !x.always_false && k->fix.text == NULL)
        each(t, k, result_ignore_advice(x.r));
    for (uint32_t i = 0; i < reason.n_notes; i++)
        each(t, k, PHRASE("note: {}", &reason.note[i]));
    reason_done(t, &reason);
    cell_run_free(&x);
}

struct text checked_old_value(const struct checked *k)
{
    const struct design *d = &k->design[k->shown];
    const struct old_value *example = &d->cell[ROW_WORKER_PAUSES].old_value;
    struct text t = {0};
    struct cell_run x;
    if (example->n_lines == 0)
        return t;
    ns repaired = 0;
    uint32_t broken = old_value_replay(d, example, &x, &repaired);
    if (broken != NONE32)
        SAY(&t,
            "[?In {:shown}, an|An] old value can come back for a while. `{:shown}` breaks {}. A write at {:time} "
            "repairs it.",
            k->n > 1, &k->name[k->shown], (const char *)example->line[example->n_lines - 1],
            outcome_violation(x.r, broken), repaired);
    cell_run_free(&x);
    return t;
}

static bool had_the_job(const struct run *r, const struct violation *v)
{
    uint32_t n;
    const struct record *trace = sim_trace(r->sim, &n);
    return v->record <= n && ledger_was_granted(trace, v->record, v->node);
}

static struct text too_many_holders(const struct compiled *c, name_id lock)
{
    for (uint32_t i = 0; i < c->model.n_locks; i++)
        if (c->model.locks[i].name == lock && is_semaphore(&c->model, i))
            return PHRASE("let more workers run under {:shown} than it has permits", c->sim.names->text[lock]);
    return (struct text){0};
}

static struct text result_harm(const struct run *r)
{
    const struct result_verdict *v = &r->result;
    if (v->kind == RESULT_STUCK)
        return PHRASE("[?end in a deadlock|stop the work for ever]", v->n_deadlocked > 0);
    if (v->kind == RESULT_TWO_LEADERS && v->of_semaphore)
        return too_many_holders(r->c, v->about);
    if (v->kind == RESULT_TWO_LEADERS)
        return PHRASE("leave two leaders that both go on working");
    if (v->kind == RESULT_LATE_EFFECT)
        return PHRASE("let two workers have a side effect under one lock at once");
    bool repeats = v->differs.place.kind == PLACE_EFFECT && v->differs.b.v > 0 && v->differs.a.v > v->differs.b.v;
    return PHRASE("[?repeat a side effect: {:quoted}]", repeats, r->c->sim.names->text[v->about]);
}

struct text cell_exact_harm(const struct design *d, const struct check_cell *cell)
{
    struct text harm = {0};
    struct cell_run x = design_replay(d, cell);
    const struct violation *v = x.harm == NONE32 ? NULL : &x.r->violation[x.harm];
    if (v != NULL && v->invariant == INV_OWNER_COMPLETES)
        SAY(&harm, "let [?an old attempt finish a job|somebody end a job that another worker still has]",
            had_the_job(x.r, v));
    else if (v != NULL && v->invariant == INV_EFFECT_ONCE)
        SAY(&harm, "repeat a side effect: {:quoted}", x.c->sim.names->text[v->resource]);
    else if (v != NULL && v->invariant == INV_SINGLE_GRANT)
        harm = too_many_holders(x.c, v->resource);
    else if (v != NULL && v->invariant == INV_RIGHT_RESULT)
        harm = result_harm(x.r);
    cell_run_free(&x);
    return harm;
}
