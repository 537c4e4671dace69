/* SPDX-License-Identifier: MIT
 *
 * checked_cost.c - advice for a search that ran out of budget: which loop makes most events, and which edit would help.
 *
 *     Most events come from line 12, which repeats every 100ms. `retry 1s` on its lock or queue would make the
 *     search much shorter.
 *
 * A fault can begin and end in each round of a loop, so the cost grows with the square of the rounds. We replay the
 * fault-free run, find the source line that repeats most, and suggest a period about SLOWER times as long. A `retry`
 * option is suggested only after a replay has shown that it more than halves the rounds, and a `may` line only after a
 * search with it was decided.
 *
 * checked.h defines the terms. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include <stdio.h>
#include <stdlib.h>

#include "model/program/graph.h"
#include "reports/check/checked.h"
#include "reports/search/answer.h"
#include "reports/text/template.h"
#include "scenarios/src/files/encoding.h"
#include "scenarios/src/runner/flow.h"

#define SLOWER 10
#define ROUNDS_LEAST 4
#define ACTORS 256 /* slots of the hash table for each actor's latest event */

struct loop {
    uint32_t line, rounds;
    ns period;
    bool is_acquire;       /* the lock sets the period, not a `wait` of the file */
    uint32_t counted_line; /* of the file's `repeat N` around it; 0: it is in none */
};

/* Measures how a line repeats. Its rounds are its events with the same verb as the first. Gaps of up to 2 *
 * `exchange` do not count for the period, because a protocol may send several requests in a row. */
static struct loop loop_at(const struct record *trace, uint32_t n, uint32_t line, ns exchange)
{
    struct loop loop = {.line = line};
    const struct record *first = NULL, *last[ACTORS] = {0};
    /* The period is chosen among the gaps by Boyer-Moore majority vote, because a last round can be short. */
    uint32_t lead = 0;
    for (const struct record *r = trace; r < trace + n; r++) {
        first = first == NULL && r->line == line ? r : first;
        if (first == NULL || r->line != line || r->verb != first->verb)
            continue;
        const struct record *before = last[r->actor % ACTORS];
        ns gap = before != NULL && before->actor == r->actor ? r->at - before->at : 0;
        loop.rounds++;
        if (gap > 2 * exchange) {
            loop.period = lead == 0 ? gap : loop.period;
            lead = gap == loop.period ? lead + 1 : lead - 1;
        }
        last[r->actor % ACTORS] = r;
    }
    return loop;
}

/* A `receive` without a timeout repeats as often as its messages come, so the user cannot slow it down. */
static bool line_receives(const struct model_plan *p, uint32_t line)
{
    for (uint32_t pc = 0; pc < p->n_code; pc++)
        if (p->code[pc].line == line && p->code[pc].op == OP_RECEIVE && !instr_has_limit(&p->code[pc]))
            return true;
    return false;
}

/* The steps of a protocol have the line that declares its lock. */
static bool line_runs_protocol(const struct model_plan *p, uint32_t line)
{
    for (uint32_t pc = 0; pc < p->n_code; pc++)
        if (p->code[pc].line == line && p->code[pc].origin != 0)
            return true;
    return false;
}

static uint32_t counted_line_around(const struct model_plan *p, uint32_t pc)
{
    for (uint32_t end = loop_around(p, pc); end != NONE32; end = loop_around(p, end + 1)) {
        const struct instr *count = loop_count(p, p->code[end].jump);
        if (p->code[end].jump <= pc && count != NULL && count->origin == 0)
            return count->line;
    }
    return 0;
}

/* The loop with most rounds in the fault-free run. Its line is 0 if nothing repeats. */
static struct loop busiest_loop(const struct design *d)
{
    struct loop best = {0}, best_own = {0};
    uint32_t n = 0;
    struct line_set in_trace = {0};
    struct cell_run x = design_replay(d, &(struct check_cell){0});
    const struct record *trace = x.r == NULL || !(x.r->options & SIM_KEEP_TRACE) ? NULL : sim_trace(x.r->sim, &n);
    for (uint32_t i = 0; i < n; i++)
        line_set_put(&in_trace, trace[i].line, true);
    for (uint32_t line = 1; line <= FILE_LINES_MAX; line++) {
        if (!line_set_has(&in_trace, line))
            continue;
        const struct loop loop = loop_at(trace, n, line, plan_exchange(&x.c->sim));
        if (line_receives(&x.c->model, line) || loop.rounds < ROUNDS_LEAST || loop.period == 0)
            continue;
        if (loop.rounds > best.rounds)
            best = loop;
        if (loop.rounds > best_own.rounds && !line_runs_protocol(&x.c->model, line))
            best_own = loop;
    }
    /* A protocol that repeats about as often as the file's loop does so because that loop calls it. */
    if (best_own.line > 0 && best_own.period < 2 * best.period)
        best = best_own;
    for (uint32_t pc = 0; best.line > 0 && pc < x.c->model.n_code; pc++) {
        const struct instr *k = &x.c->model.code[pc];
        best.is_acquire |= k->line == best.line && k->op == OP_ACQUIRE && instr_acquire_mode(k) != ACQUIRE_TRY;
        if (k->line == best.line && best.counted_line == 0)
            best.counted_line = counted_line_around(&x.c->model, pc);
    }
    cell_run_free(&x);
    return best;
}

/* Whether a lock or queue of the file accepts `retry VALUE`, and the rounds then fall below half. */
static bool retry_helps(const struct design *d, struct loop loop, const char *value)
{
    static struct diags diags;
    struct design slower = {0};
    size_t n;
    bool is_set;
    char *text = design_with_option(d->written, d->case_index, (struct setting){"retry", value}, &n, &is_set);
    struct scenario *s = text == NULL ? NULL
                                      : scenario_parse_loosely(text, n, d->o->file, d->o->settings, d->o->n_settings,
                                                               file_read_used, &diags);
    bool helps = is_set && s != NULL && design_open(&slower, d->o, s, d->case_index, &diags) &&
                 busiest_loop(&slower).rounds < loop.rounds / 2;
    design_close(&slower);
    scenario_free(s);
    free(text);
    return helps;
}

static const char *fault_of(enum row row)
{
    switch (row) {
    case ROW_PRIMARY_DIES:
    case ROW_WORKER_CRASHES:
    case ROW_SERVER_RESTARTS: return "crash";
    case ROW_PRIMARY_CUT:
    case ROW_CUT: return "partition";
    case ROW_LATE: return "delay";
    case ROW_TWICE: return "duplicate";
    case ROW_PRIMARY_HANGS:
    case ROW_WORKER_PAUSES:
    case ROW_SERVER_HANGS: return "pause";
    default: return NULL;
    }
}

/* Rounds down to a multiple of the largest unit that fits. */
static ns round_down(ns length)
{
    static const ns units[] = {3600 * NS_PER_S, 60 * NS_PER_S, 10 * NS_PER_S, NS_PER_S, 100 * NS_PER_MS, NS_PER_MS, 1};
    const ns *unit = units;
    while (*unit > length && *unit > 1)
        unit++;
    return length / *unit * *unit;
}

/* Whether a `may` line already limits a fault's length. Halving that limit could make faults shorter than the lease,
 * so it is not suggested. */
static bool bounds_its_faults(const struct design *d)
{
    const struct compiled *c = d->c;
    bool bounds = false;
    for (uint32_t i = 0; c != NULL && i < c->n_mays; i++)
        bounds |= c->mays[i].amount > 0 && !(fault_table[c->mays[i].kind].sizes & SIZE_RATE);
    return bounds;
}

/* The first design and row that ran out of work, beginning with the shown design. NULL: there is none. */
static const struct design *first_out_of_work(const struct checked *k, enum row *row)
{
    for (uint32_t i = 0; i < k->n * ROWS; i++) {
        const struct design *d = &k->design[(k->shown + i / ROWS) % k->n];
        *row = i % ROWS;
        if (d->cell[*row].kind == CELL_UNDECIDED && d->cell[*row].why == OPEN_BY_WORK)
            return d;
    }
    return NULL;
}

void checked_try_fewer_faults(struct checked *k)
{
    enum row row;
    struct arena arena = {0};
    const struct design *d = first_out_of_work(k, &row);
    if (d != &k->design[k->shown] || design_worst(d) != CELL_UNDECIDED || fault_of(row) == NULL ||
        d->cell[row].lengths.bound == 0 || bounds_its_faults(d))
        return;
    const struct flow *flow = flow_new(&arena, d->c);
    const ns half = d->cell[row].lengths.bound / 2;
    const ns length = flow != NULL && 2 * flow->longest < half ? 2 * flow->longest : half;
    struct text line = PHRASE("may {} up to {:duration}", fault_of(row), round_down(length));
    if (!line.failed && design_is_decided_with(d, text_c(&line)))
        (void)snprintf(k->fewer_faults, sizeof k->fewer_faults, "%s", text_c(&line));
    text_free(&line);
    arena_free(&arena);
}

/* A round value of --work for so many times the present budget, and at least four times. */
static struct text work_option(const struct checked *k, uint64_t times)
{
    uint64_t percent = 1;
    for (uint32_t i = 0; percent < k->o->work * (times < 4 ? 4 : times); i++)
        percent = i % 3 == 1 ? percent / 2 * 5 : percent * 2; /* 1, 2, 5, 10, 20, .. */
    return PHRASE("--work {}[?%]", percent < 100 ? percent : percent / 100, percent < 100);
}

/* The option --work, by the estimates of the open cells. A cell gets half of the budget at most. Those
 * estimates tend to be low, so they count twice. */
static struct text work_needed(const struct checked *k, const struct design *d)
{
    uint64_t all = 0, most = 0;
    for (const struct check_cell *cell = d->cell; cell < d->cell + ROW_OWN_FAULTS; cell++) {
        const uint64_t needs = cell->kind == CELL_UNDECIDED ? cell_work_needed(cell) : cell->search.work;
        all += needs;
        most = needs > most ? needs : most;
    }
    return work_option(k, 2 * (all > 2 * most ? all : 2 * most) / (d->work + 1) + 1);
}

struct text checked_cost(const struct checked *k)
{
    enum row row;
    const struct design *d = first_out_of_work(k, &row);
    const struct design *shown = &k->design[k->shown];
    if (d == NULL && k->o->verbose && reduced_rows(shown) != 0 && design_worst(shown) < CELL_UNDECIDED)
        d = shown;
    if (d == NULL)
        return (struct text){0};
    const struct loop loop = busiest_loop(d);
    struct text value = PHRASE("{:duration}", round_down(SLOWER * loop.period)), t = {0};
    if (loop.line > 0) {
        SAY(&t, "Most events come from line {}, which repeats every {}. ", loop.line, length_text(loop.period));
        if (retry_helps(d, loop, text_c(&value)))
            SAY(&t, "`retry {}` on its lock or queue would make the search much shorter. ", &value);
        else if (loop.counted_line > 0)
            SAY(&t, "Fewer rounds of the `repeat` in line {} would make the search much shorter. ", loop.counted_line);
        else if (!loop.is_acquire)
            SAY(&t, "Letting it repeat only every {} would make the search much shorter. ", &value);
    }
    if (k->fewer_faults[0] != '\0')
        SAY(&t, "With `{}` as the only `may` line, the design is decided. ", (const char *)k->fewer_faults);
    if (design_worst(d) == CELL_UNDECIDED)
        SAY(&t, "By a rough estimate, the whole search needs `{}`. ", work_needed(k, d));
    t.n -= t.n > 0;
    text_done(&t, &value);
    return t;
}

/* The line of the file's own `repeat` that has this line in it, or else of its first. 0: it has none. */
static uint32_t line_of_loop(const struct model_plan *p, uint32_t line)
{
    uint32_t first = 0;
    for (uint32_t pc = 0; pc < p->n_code; pc++) {
        const uint32_t end = p->code[pc].origin == 0 ? loop_around(p, pc) : NONE32;
        if (end == NONE32 || p->code[end].origin != 0)
            continue;
        if (p->code[pc].line == line)
            return p->code[end].line;
        first = first == 0 ? p->code[end].line : first;
    }
    return first;
}

struct text checked_reduction(const struct checked *k, const struct design *d)
{
    uint32_t reduced = 0, proved = 0;
    uint64_t samples = 0;
    for (const struct check_cell *cell = &d->cell[ROW_NONE + 1]; cell < d->cell + ROW_OWN_FAULTS; cell++) {
        reduced += cell_is_reduced(cell);
        proved += cell_is_harmless(cell->kind) && !cell_is_reduced(cell) &&
                  approximations_of(&cell->search.reached) == 0;
        samples += cell_is_reduced(cell) ? cell->sample.played : 0;
    }
    if (reduced_rows(d) == 0)
        return (struct text){0};
    const bool is_brief = design_worst(d) >= CELL_HALF_DONE;
    const uint32_t line = line_of_loop(&d->c->model, busiest_loop(d).line);
    const struct text kinds = k->o->verbose ? rows_text(reduced_rows(d) & ~ROW_BIT(ROW_NONE)) : (struct text){0};
    struct text t = PHRASE("[?in '{}', ][?start times[? and ]][?faults of {#kind|kinds}[ ({})]]", k->n > 1,
                           checked_design_title(k, (uint32_t)(d - k->design)), cell_is_reduced(&d->cell[ROW_NONE]),
                           reduced > 0, reduced > 0, reduced, kinds);
    t = as_sentence(PHRASE("{} were tried step by step, but not in every round of a loop[?, such as that of line {}]",
                           t, line > 0, line));
    SAY(&t, "[? {:grouped} random runs found no harm either.]", !is_brief && samples > 1, samples);
    SAY(&t, "[? The search of {#other kind|other kinds} was complete.]", !is_brief && proved > 0, proved);
    return t;
}

/* The estimates that end a proof tend to be low, so they count four times. */
struct text checked_way_to_proof(const struct checked *k)
{
    const struct design *d = &k->design[k->shown];
    if (reduced_rows(d) == 0 || design_worst(d) >= CELL_HALF_DONE)
        return (struct text){0};
    if (d->work_for_proof == 0 && design_questions(d) != 0) /* the proof waits for the answers */
        return (struct text){0};
    if (d->work_for_proof == 0 && k->stopped == NULL && cell_is_reduced(&d->cell[ROW_NONE]))
        return PHRASE("for a proof of all start times, raise --work");
    if (d->work_for_proof == 0)
        return PHRASE("the proof ended because {}; let it run longer", k->stopped != NULL ? k->stopped : "it failed");
    return PHRASE("for a proof, add {} (a rough estimate)", work_option(k, 4 * d->work_for_proof / (d->work + 1) + 1));
}
