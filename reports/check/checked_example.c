/* SPDX-License-Identifier: MIT
 *
 * checked_example.c - describes the counterexample of a cell, below the headline of `fencepost check`.
 *
 * A cell keeps the fault lines of its counterexample, but no trace. So the functions here replay those lines, and print
 * the faults and the conflicting events (reports/verdict/key_events.h), followed by notes:
 *
 *      1.000s  fault: w1 pauses for 20s
 *     12.008s  db accepts the write of w2 (token 2)
 *     22.005s  violation of no-stale-write: db accepts the write of w1 (token 1), which is older
 *
 * In a struct cell_run, `harm` and `lesser` are indexes into the run's violations, or NONE32. checked.h defines the
 * terms. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include <string.h>

#include "model/judge/ledger_trace.h"
#include "reports/check/checked.h"
#include "reports/search/fault_sums.h"
#include "reports/text/template.h"
#include "reports/verdict/event_words.h"
#include "reports/verdict/key_events.h"
#include "reports/verdict/reason.h"
#include "reports/verdict/result_words.h"
#include "scenarios/src/analysis/unsent.h"

#define FAULTS_SHOWN 6

/* Says whether a restart repairs half-done work, by a replay in which a permanent crash lasts 1s. Empty if the fault
 * is not a crash. */
static struct text after_restart(const struct design *d, const struct check_cell *cell, const struct cell_run *shown)
{
    struct check_cell restarted = *cell;
    const struct fault_plan *fault = NULL;
    char *line = NULL;
    for (uint32_t i = cell->n_timing; i < cell->n_lines && (fault == NULL || kind_has(fault->kind, KIND_TIMING)); i++) {
        const uint32_t index = fault_of_line(shown, cell, i);
        fault = index == NONE32 ? fault : &shown->c->sim.faults[index];
        line = restarted.line[i];
    }
    if (fault == NULL || fault->kind != FAULT_CRASH)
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

static uint32_t rule_shown(const struct check_cell *cell, const struct cell_run *x)
{
    const uint32_t broken = cell->kind == CELL_HARM ? x->harm : x->lesser;
    if (x->always_false && cell->rule_bit == ALWAYS_WANTED)
        return RULE_ALWAYS;
    if (x->fails && (cell->rule_bit == ERRORS_WANTED || broken == NONE32))
        return RULE_ERROR;
    return broken == NONE32 ? RULE_ALWAYS : x->r->violation[broken].invariant;
}

/* Whether the fault's event conveys the whole fault line. An event cannot show that the line also reorders messages
 * or timers. */
static bool event_shows(const struct cell_run *x, const struct check_cell *cell, uint32_t line)
{
    const uint32_t fault = fault_of_line(x, cell, line);
    return fault != NONE32 && !x->c->sim.faults[fault].overtaken && !cell->timers_first;
}

/* No rule sees who holds a custom lock, so a release of another's lock may break none. */
static uint32_t events_of_foreign_release(const struct run *r, struct key_event *out)
{
    uint32_t n;
    const struct record *trace = sim_trace(r->sim, &n), *grant = NULL;
    for (const struct record *e = trace; e < trace + n; e++) {
        if (e->verb == V_GRANTS)
            grant = e;
        const bool is_release = e->verb == V_RELEASES || e->verb == V_FREES;
        const name_id by = e->verb == V_FREES ? field_name(e, FREES_BY) : record_node(&r->c->model, e);
        if (!is_release || grant == NULL || by == NONE16 || by == grant->object)
            continue;
        out[0] = (struct key_event){.at = grant->at, .words = event_words(r, grant), .follows_faults = true};
        out[1] = (struct key_event){.at = e->at, .follows_faults = true};
        out[1].words = PHRASE("{:name} releases the lock, which {:name} now holds", &r->c->sim, by, grant->object);
        return 2;
    }
    return 0;
}

static void add_events(struct text *t, const struct checked *k, const struct design *d, const struct check_cell *cell,
                       const struct cell_run *x)
{
    struct key_event event[FAULTS_SHOWN + KEY_EVENTS_MAX];
    const uint32_t rule = rule_shown(cell, x), faults = key_events_of_faults(x->r, event, FAULTS_SHOWN);
    const bool shows_release = cell->kind == CELL_TWO_HOLDERS && cell->rule_bit == 0;
    uint32_t n = faults + (shows_release ? events_of_foreign_release(x->r, event + faults) : 0);
    const bool shows_violation = n == faults && cell->kind != CELL_ABSENT; /* the run of a doubt has no kind */
    if (shows_violation)
        n += key_events_of(x->r, rule, event + faults);
    uint32_t records, told = faults;
    const struct record *trace = sim_trace(x->r->sim, &records);
    for (uint32_t i = 0; i < records; i++)
        told += broadcast_stop_of(x->r, &trace[i]) != NULL;
    for (uint32_t i = 0; i < cell->n_lines; i++)
        if (k->o->verbose || told < x->c->sim.n_faults || !event_shows(x, cell, i))
            SAY(t, "  {:shown} (this line is added to the file)\n", (const char *)cell->line[i]);
    if (shows_violation && n > faults && rule < RULES) {
        event[n - 1].words = PHRASE("violation of {}: {}", rule_of(&x->c->model, rule)->name, event[n - 1].words);
    } else if (shows_violation && n > faults) { /* an `always` line or an error: cell_story() gives the line number */
        text_done(t, &event[n - 1].words);
        event[n - 1].words = cell_story(k, d, cell);
    }
    key_events_add(t, event, n, 2);
    SAY(t, "[?  Any later faults are not shown.\n]", faults == FAULTS_SHOWN);
}

struct text cell_example(const struct checked *k, const struct design *d, const struct check_cell *cell)
{
    struct text t = {0};
    struct reason reason = {0};
    struct cell_run x = design_replay(d, cell);
    if (x.r != NULL && x.r->options & SIM_KEEP_TRACE) {
        add_events(&t, k, d, cell, &x);
        reason_note_dead(&reason, x.r, outcome_verdict(x.r) == VERDICT_HOLDS);
    } else {
        SAY(&t, "[  {}\n]", cell_story(k, d, cell));
    }
    SAY(&t, "[?  Two things happen at the same instant, and the added nanoseconds only decide which is first.\n]",
        cell->breaks_tie);
    if (x.r != NULL && x.harm != NONE32 && !((uint64_t)RULES_OF_RESULTS >> x.r->violation[x.harm].invariant & 1))
        SAY(&t, "[  {}\n]", x.r->result.kind == RESULT_WRONG ? result_sentence(x.r) : result_note(x.r));
    if (!cell->own_faults)
        SAY(&t, "[  {}\n]", fault_sums_note(d->c, x.r));
    if (cell->kind == CELL_HALF_DONE && x.c != NULL && x.c->sim.n_faults > 0)
        SAY(&t, "[  {}\n]", after_restart(d, cell, &x));
    if (x.r != NULL && !x.always_false && d->answer != NULL)
        SAY(&t, "[  {}\n]", result_advice(x.r));
    for (uint32_t i = 0; i < reason.n_notes; i++)
        SAY(&t, "  note: {}\n", &reason.note[i]);
    reason_done(&t, &reason);
    cell_run_free(&x);
    return t;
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
            "[?In {}, an|An] old value can come back for a while. `{:shown}` breaks {}. A write at {:time} "
            "repairs it.",
            k->n > 1, checked_design_title(k, k->shown), (const char *)example->line[example->n_lines - 1],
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
    if (v->kind == RESULT_STALE_WORK && v->of_semaphore)
        return too_many_holders(r->c, v->about);
    if (v->kind == RESULT_STALE_WORK)
        return PHRASE("leave two leaders that both go on working");
    if (v->kind == RESULT_REFUSED_WORK)
        return PHRASE("let a worker do the work of {:shown} without that lock", r->c->sim.names->text[v->about]);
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
    else if (v != NULL && x.r->judgement.finding[x.harm].circumstances == WITH_SAME_TOKEN)
        SAY(&harm, "give two holders the same token, so that no store can tell them apart");
    else if (v != NULL && v->invariant == INV_SINGLE_GRANT)
        harm = too_many_holders(x.c, v->resource);
    else if (v != NULL && RULES_OF_BAD_ENDS >> v->invariant & 1)
        harm = result_harm(x.r);
    cell_run_free(&x);
    return harm;
}
