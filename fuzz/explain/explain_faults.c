/* SPDX-License-Identifier: MIT
 *
 * explain_faults.c - which faults were needed, and after which one it was too late.
 *
 * Each fault of the case is left out alone. Then they are left out from the last to the first, as long as it breaks:
 * the last that has to stay is the point of no return. At the end, when the rest has been asked, those without which it
 * breaks all the same are left out in pairs: where it holds without both, either is enough.
 */
#include <stdlib.h>

#include "fuzz/explain/explain_part.h"

/* --- when each came ------------------------------------------------------------------------------ */

static void find_comings(struct explanation *x)
{
    const struct sim_plan *plan = &x->c->sim;
    for (uint32_t i = 0; i < plan->n_faults; i++) {
        const struct fault_plan *f = &plan->faults[i];
        x->fault[i] = (struct fault_fact){
            .fault = i, .line = f->line, .trigger = NONE32, .at = f->at, .came = f->at <= x->run->end_ns};
    }
    for (uint32_t i = 0; i < plan->n_triggers; i++) {
        uint32_t fault = plan->triggers[i].fault;
        if (fault == NONE32 || x->fault[fault].trigger != NONE32)
            continue;
        x->fault[fault].trigger = i;
        x->fault[fault].came = sim_trigger_fired(x->run->sim, i, &x->fault[fault].at);
    }
}

/* Those that came before those that did not, and then by time; else as in the file. */
static int by_coming(const void *left, const void *right)
{
    const struct fault_fact *a = left, *b = right;
    if (a->came != b->came)
        return a->came ? -1 : 1;
    if (a->came && a->at != b->at)
        return a->at < b->at ? -1 : 1;
    return (a->fault > b->fault) - (a->fault < b->fault);
}

struct strike_log {
    struct sim_observer observer;
    struct run *run;
    ns end;                 /* of what can have led to the result */
    uint32_t *last_of_line; /* 1 + a fault */
};

static void note_strike(struct sim_observer *self, uint32_t fault)
{
    struct strike_log *log = (struct strike_log *)self;
    if (sim_now(log->run->sim) <= log->end)
        log->last_of_line[log->run->c->sim.faults[fault].line] = fault + 1;
}

/* Of a line that repeats or chooses its victim, the last fault that struck before the result stands for all. */
static void keep_last_strikes(struct explanation *x, uint32_t last_line)
{
    const struct sim_plan *plan = &x->c->sim;
    struct strike_log log = {{note_strike, NULL}, NULL, x->run->end_ns, NULL};
    if (x->what == EXPLAINED_RULE || x->what == EXPLAINED_ALWAYS)
        log.end = x->what == EXPLAINED_RULE ? x->run->violation[x->index].at : x->run->misses[x->index].at;
    log.last_of_line = arena_alloc(&x->arena, (last_line + 1) * sizeof *log.last_of_line);
    log.run = log.last_of_line == NULL ? NULL : RUN_NEW(CASE_COMPILED(x->run->c), .reads.what = FOR_STATES);
    if (log.run != NULL)
        sim_observe(log.run->sim, &log.observer);
    x->arena.failed |= log.run == NULL || !run_play(log.run, NULL);
    for (uint32_t i = 0; i < plan->n_faults && log.run != NULL; i++)
        if (fault_is_chosen(x->c, &plan->faults[i]))
            x->fault[i].came = log.last_of_line[plan->faults[i].line] == i + 1;
    run_free(log.run);
}

static void list_faults(struct explaining *e)
{
    struct explanation *x = e->x;
    const struct sim_plan *plan = &x->c->sim;
    uint32_t last_line = 0, n;
    for (uint32_t i = 0; i < plan->n_faults; i++)
        last_line = plan->faults[i].line > last_line ? plan->faults[i].line : last_line;
    uint32_t *row_of_line = arena_alloc(&x->arena, (last_line + 1) * sizeof *row_of_line); /* from 1 */
    x->fault = arena_alloc(&x->arena, (plan->n_faults + 1) * sizeof *x->fault);
    if (row_of_line == NULL || x->fault == NULL)
        return;
    find_comings(x);
    if (chooses_faults(x->c))
        keep_last_strikes(x, last_line);
    qsort(x->fault, plan->n_faults, sizeof *x->fault, by_coming);
    /* A line below a `for` is left out as a whole, so its first fault stands for all. */
    for (uint32_t i = 0; i < plan->n_faults; i++)
        if (row_of_line[x->fault[i].line] == 0) {
            x->fault[x->n_faults++] = x->fault[i];
            row_of_line[x->fault[i].line] = x->n_faults;
        }
    /* We go backwards, so that the first record of each line stays. */
    for (const struct record *trace = sim_trace(x->run->sim, &n); n > 0; n--) {
        const struct record *r = &trace[n - 1];
        if ((r->verb < V_RECEIVES || r->verb == V_CALL_FAILS || r->verb == V_READS_DISK) && r->line <= last_line &&
            row_of_line[r->line] != 0 && r->at >= x->fault[row_of_line[r->line] - 1].at)
            x->fault[row_of_line[r->line] - 1].record = n;
    }
}

/* --- which were needed ---------------------------------------------------------------------------- */

/* What is asked of a re-run of a case that broke: whether that is over. */
static bool is_mended(const struct replayed *r) { return r->end == REPLAY_HOLDS || r->end == REPLAY_OTHER; }

static void leave_each_out(struct explaining *e)
{
    struct explanation *x = e->x;
    for (uint32_t i = 0; i < x->n_faults && i < EXPLAIN_FAULTS; i++) {
        struct fault_fact *row = &x->fault[i];
        const struct fault_fact *one[] = {row};
        const struct change without = change_without(e, one, 1);
        replay_change(e, &without, false, &row->without);
        if (row->without.end != REPLAY_UNASKED)
            row->need = is_mended(&row->without) ? NEED_NEEDED : NEED_NOT;
    }
}

/* What it breaks without, two at a time. */
void explain_pairs(struct explaining *e)
{
    struct explanation *x = e->x;
    uint32_t n = x->n_faults < EXPLAIN_PAIRED ? x->n_faults : EXPLAIN_PAIRED;
    for (uint32_t i = 0; i < n; i++)
        for (uint32_t k = i + 1; k < n; k++) {
            struct fault_fact *a = &x->fault[i], *b = &x->fault[k];
            const struct fault_fact *both[] = {a, b};
            struct replayed r;
            if (a->need != NEED_NOT || b->need != NEED_NOT)
                continue;
            const struct change without = change_without(e, both, 2);
            replay_change(e, &without, false, &r);
            if (!is_mended(&r))
                continue;
            a->need = b->need = NEED_EITHER;
            a->other = k;
            b->other = i;
            a->without_both = b->without_both = r;
        }
}

/* --- the point of no return ------------------------------------------------------------------------- */

static void find_no_return(struct explaining *e)
{
    struct explanation *x = e->x;
    const struct fault_fact **rows = arena_alloc(&x->arena, (x->n_faults + 1) * sizeof *rows);
    for (uint32_t keep = x->n_faults; rows != NULL && keep-- > 1;) {
        struct replayed r;
        for (uint32_t i = keep; i < x->n_faults; i++)
            rows[i - keep] = &x->fault[i];
        const struct change without = change_without(e, rows, x->n_faults - keep);
        replay_change(e, &without, false, &r);
        if (r.end == REPLAY_UNASKED)
            return;
        if (r.end != REPLAY_SAME)
            break;
        x->only_until = r;
        x->no_return = keep - 1;
    }
    if (x->no_return == NONE32)
        x->no_return = x->n_faults - 1;
}

void explain_faults(struct explaining *e)
{
    struct explanation *x = e->x;
    list_faults(e);
    if (x->n_faults == 0 || (x->what != EXPLAINED_RULE && x->what != EXPLAINED_ALWAYS))
        return;
    leave_each_out(e);
    if (x->n_faults > EXPLAIN_FAULTS || x->c->sim.is_seeded)
        return;
    const struct fault_fact **all = arena_alloc(&x->arena, x->n_faults * sizeof *all);
    for (uint32_t i = 0; all != NULL && i < x->n_faults; i++)
        all[i] = &x->fault[i];
    if (all == NULL)
        return;
    const struct change without = change_without(e, all, x->n_faults);
    replay_change(e, &without, false, &x->calm);
    if (x->calm.end != REPLAY_SAME)
        find_no_return(e);
}
