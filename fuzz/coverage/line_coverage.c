/* SPDX-License-Identifier: MIT
 *
 * line_coverage.c - searches for faults that reach each probe of line_coverage.h.
 *
 *  1. Replay the runs that are known: the file's own, and the examples of the table.
 *  2. Search without faults, with each timing (other start times, fuzz/check/prove/timing.h).
 *  3. Give each row a short search. Long searches follow only while some probe has been reached by no row at all.
 *
 * Runs mark their instructions in model_plan.ran. When a run marks a probe that is still `wanted`, after_run()
 * simplifies its schedule, turns it into fault lines, and replays those.
 */
#include "fuzz/coverage/line_coverage.h"

#include <stdlib.h>
#include <string.h>

#include "fuzz/check/base/row_of.h"
#include "fuzz/check/hunt/example.h"
#include "fuzz/check/prove/timed_space.h"
#include "fuzz/schedules/menu.h"
#include "fuzz/schedules/sample.h"
#include "model/program/graph.h"

#define COVERAGE_BYTES (UINT64_C(100) << 20)
#define SHORT_WORK (SMALL_SEARCH_WORK / 8)
#define SAMPLES 500
#define REPLAYS_MAX 200 /* of one search; each costs a whole run, which its budget does not count */
#define WORDS (LINES_MAX / 64)

struct coverage_search {
    const struct design *d;
    struct line_coverage *out;
    struct space *written;
    struct line_set steps;
    struct probes seen; /* reached by any run of a search, even if no replay confirmed it */
    row_set complete;   /* a bit for each row that was searched completely */
    uint64_t work;      /* the work that is left for long searches */
    bool no_memory;
    /* The remaining fields belong to the current search. */
    enum row row;
    struct timed_space timed;
    struct player *player;
    struct probes wanted;
    uint32_t replays;
};

/* --- sets of probes ---------------------------------------------------------------------------------------------- */

static void probes_add(struct probes *to, const struct probes *more)
{
    for (uint32_t i = 0; i < PROBES * WORDS; i++)
        to->at[i / WORDS].bits[i % WORDS] |= more->at[i / WORDS].bits[i % WORDS];
}

static void probes_remove(struct probes *from, const struct probes *these)
{
    for (uint32_t i = 0; i < PROBES * WORDS; i++)
        from->at[i / WORDS].bits[i % WORDS] &= ~these->at[i / WORDS].bits[i % WORDS];
}

static bool probes_overlap(const struct probes *a, const struct probes *b)
{
    for (uint32_t i = 0; i < PROBES * WORDS; i++)
        if (a->at[i / WORDS].bits[i % WORDS] & b->at[i / WORDS].bits[i % WORDS])
            return true;
    return false;
}

static bool probes_any(const struct probes *p) { return probes_overlap(p, p); }

/* The code that closes a block has the block's last line, and runs without it. So only a line's first instruction
 * counts. ran NULL: all probes that the plan has. */
static struct probes probes_of(const struct model_plan *p, const struct line_set *steps, const uint8_t *ran)
{
    struct probes out = {0};
    for (uint32_t pc = 0; pc < p->n_code; pc++) {
        const struct instr *k = &p->code[pc];
        const bool closes_repeat = step_is_jump(k, JUMP_AGAIN); /* `repeat:` has no other instruction */
        const uint8_t marks = ran == NULL ? UINT8_MAX : ran[closes_repeat ? k->jump : pc];
        if (marks == 0 || !step_has_line(k) || k->line >= LINES_MAX || !line_set_has(steps, k->line))
            continue;
        if (pc == 0 || k[-1].line != k->line || !step_has_line(k - 1))
            line_set_put(&out.at[PROBE_LINE], k->line, true);
        if (k->below_head > 0)
            line_set_put(&out.at[PROBE_LINE], k->line - k->below_head, true);
        if (step_is_if(k) && k->origin == 0 && marks & RAN_TRUE)
            line_set_put(&out.at[PROBE_TRUE], k->line, true);
        if (step_is_if(k) && k->origin == 0 && marks & RAN_FALSE)
            line_set_put(&out.at[PROBE_FALSE], k->line, true);
    }
    return out;
}

static struct probes unreached(const struct line_coverage *c)
{
    struct probes left = c->all;
    for (uint32_t row = 0; row <= ROW_SEVERAL; row++)
        if (row != ROW_OWN_FAULTS)
            probes_remove(&left, &c->by_row[row]);
    return left;
}

/* --- replays ----------------------------------------------------------------------------------------------------- */

static struct probes replay(struct coverage_search *s, const struct check_cell *faults)
{
    struct probes reached = {0};
    struct cell_run x = design_compile(s->d, faults);
    if (x.c != NULL && (!faults->own_faults || plan_has_faults(&x.c->sim))) {
        uint8_t *ran = calloc(ran_bytes(&x.c->model), 1);
        x.r = ran == NULL ? NULL : REPLAY(CASE_COMPILED(x.c), .reads.ran = ran);
        s->no_memory |= x.r == NULL;
        if (x.r != NULL)
            reached = probes_of(&x.c->model, &s->steps, ran);
        free(ran);
    }
    cell_run_free(&x);
    return reached;
}

/* Keeps the run if it reaches something that is wanted. */
static void try_faults(struct coverage_search *s, enum row row, const struct check_cell *faults)
{
    struct line_coverage *c = s->out;
    const struct probes reached = replay(s, faults);
    if (!probes_overlap(&reached, &s->wanted))
        return;
    if (!LIST_ROOM(c->run, c->n_runs, c->runs_max)) {
        s->no_memory = true;
        return;
    }
    c->run[c->n_runs++] = (struct reaching_run){row, *faults, reached};
    c->rows |= ROW_BIT(row);
    probes_add(&c->by_row[row], &reached);
    probes_remove(&s->wanted, &reached);
}

/* Reads and clears the marks. Returns whether the runs since the last call have reached a wanted probe. */
static bool take_marks(struct coverage_search *s)
{
    const struct model_plan *p = &s->timed.sp->c.model;
    const struct probes reached = probes_of(p, &s->steps, p->ran);
    memset(p->ran, 0, p->n_code);
    probes_add(&s->seen, &reached);
    return probes_overlap(&reached, &s->wanted);
}

static bool reaches_wanted(struct coverage_search *s, const struct schedule *schedule)
{
    s->no_memory |= !player_play(s->player, schedule);
    return take_marks(s);
}

/* Drops the steps that are not needed, and rounds the lengths of the others. */
static void simplify(struct coverage_search *s, struct schedule *schedule)
{
    for (uint32_t i = schedule->n; i-- > 0;) {
        struct schedule fewer = *schedule, rounded = *schedule;
        const ns size = schedule->row[i].size;
        schedule_remove(&fewer, i);
        if (reaches_wanted(s, &fewer)) {
            *schedule = fewer;
        } else if (size > 0 && size < offer_of(s->timed.sp, rounded.row[i].fault)->most / 2) {
            rounded.row[i].size = round_up(size);
            if (reaches_wanted(s, &rounded))
                *schedule = rounded;
        }
    }
}

static enum row row_of_schedule(const struct space *sp, const struct schedule *schedule)
{
    enum row row = ROW_NONE;
    for (const struct step *step = schedule->row; step < schedule->row + schedule->n; step++)
        if (!step_is_timing(sp, *step))
            row = row == ROW_NONE ? row_of(sp, step->fault - sp->own) : ROW_SEVERAL;
    return row;
}

/* The fault is tried without the lines of the timing first, because that is how a student would write it. */
static void try_schedule(struct coverage_search *s, struct schedule schedule)
{
    struct check_cell timed = s->timed.lines, plain = {0};
    simplify(s, &schedule);
    cell_take_schedule(&timed, s->player, &schedule);
    for (uint32_t i = timed.n_timing; i < timed.n_lines; i++)
        cell_add_line(&plain, timed.line[i]);
    try_faults(s, row_of_schedule(s->timed.sp, &schedule), &plain);
    if (take_marks(s) && timed.n_timing > 0)
        try_faults(s, row_of_schedule(s->timed.sp, &schedule), &timed);
}

/* --- searches ---------------------------------------------------------------------------------------------------- */

static bool goes_on(const struct coverage_search *s)
{
    return !s->no_memory && probes_any(&s->wanted) && s->d->o->goes_on(s->d->o->context);
}

static bool tick(void *context, uint32_t bound, uint32_t thousandths, uint64_t steps)
{
    (void)bound;
    (void)thousandths;
    (void)steps;
    return goes_on(context);
}

static bool after_run(void *context, const struct schedule *schedule)
{
    struct coverage_search *s = context;
    if (!take_marks(s))
        return true;
    const struct schedule played = *schedule; /* a copy, because the next run may overwrite *schedule */
    for (uint32_t known = NONE32; known != s->out->n_runs && reaches_wanted(s, &played);) {
        known = s->out->n_runs;
        try_schedule(s, played);
    }
    return ++s->replays < REPLAYS_MAX && goes_on(s);
}

/* The frozen menu comes first, for its round numbers. Returns whether the search was complete. */
static bool sweep(struct coverage_search *s, uint64_t work)
{
    struct space *sp = s->timed.sp;
    uint64_t of_row[OFFERS_MAX / 64] = {0}, frozen[OFFERS_MAX / 64] = {0};
    struct explored x;
    for (uint32_t k = 0; k < sp->n_offers; k++) {
        if (row_of(sp, k) == ROW_NONE || (row_of(sp, k) == s->row && explore_stand_in(sp, k) == k))
            of_row[k / 64] |= UINT64_C(1) << k % 64;
        if (k < sp->n_frozen)
            frozen[k / 64] |= UINT64_C(1) << k % 64;
    }
    struct explore_options o = {.faults = s->row != ROW_NONE,
                                .memory = COVERAGE_BYTES,
                                .work = work / 4 + 1,
                                .offers = frozen,
                                .only = of_row,
                                .tick = tick,
                                .after_run = after_run,
                                .context = s};
    explore(sp, &o, &x);
    if (!goes_on(s))
        return false;
    o.offers = NULL;
    o.work = work + 1;
    explore(sp, &o, &x);
    s->work -= x.work < s->work ? x.work : s->work;
    (void)take_marks(s);
    return x.end == EXPLORE_COMPLETE;
}

static void sample(struct coverage_search *s, uint64_t work)
{
    struct player *p = s->player;
    (void)reaches_wanted(s, NULL);
    const uint32_t points = p->n_passed;
    for (uint64_t seed = 0; seed < SAMPLES && p->steps_played < work && goes_on(s); seed++) {
        struct sample drawn = sample_begin(p->sp, SAMPLE_PCT, seed, points);
        player_set_sampling(p, true);
        s->no_memory |= !sample_play(p, &drawn);
        player_set_sampling(p, false);
        p->draw = NULL;
        (void)after_run(s, &p->made);
    }
}

static bool has_faults(const struct space *sp, enum row row)
{
    for (uint32_t k = 0; k < sp->n_offers; k++)
        if (row_of(sp, k) == row || (row == ROW_SEVERAL && (sp->at_most > 1 || plan_is_opaque(&sp->c.model))))
            return true;
    return row == ROW_NONE;
}

static void search_row(struct coverage_search *s, enum row row, uint64_t work)
{
    if (!has_faults(s->timed.sp, row))
        s->complete |= ROW_BIT(row);
    if (s->complete >> row & 1 || !goes_on(s))
        return;
    s->row = row;
    s->replays = 0;
    if (row == ROW_SEVERAL)
        sample(s, work);
    else if (sweep(s, work))
        s->complete |= ROW_BIT(row);
}

static void search_without_faults(struct coverage_search *s)
{
    s->wanted = unreached(s->out);
    search_row(s, ROW_NONE, SMALL_SEARCH_WORK);
}

/* Rows that end early leave their work to a second pass over the others. */
static void search_unreached(struct coverage_search *s)
{
    s->wanted = unreached(s->out);
    for (uint32_t row = 0; row < ROW_OWN_FAULTS && s->work > 0; row++)
        search_row(s, row, s->work / ROW_OWN_FAULTS);
    for (uint32_t row = 0; row < ROW_OWN_FAULTS && s->work > 0; row++)
        search_row(s, row, s->work);
}

static void search_with_faults(struct coverage_search *s)
{
    for (uint32_t row = ROW_NONE + 1; row < ROW_OWN_FAULTS; row++) {
        s->wanted = s->out->all;
        probes_remove(&s->wanted, &s->out->by_row[ROW_NONE]);
        probes_remove(&s->wanted, &s->out->by_row[row]);
        search_row(s, row, SHORT_WORK);
        for (uint32_t i = 0; i < WORDS; i++) /* what the table's search came to is worth more work */
            s->wanted.at[PROBE_LINE].bits[i] &= s->d->cell[row].search.reached.branches.bits[i];
        s->wanted = (struct probes){{s->wanted.at[PROBE_LINE]}};
        search_row(s, row, SMALL_SEARCH_WORK);
    }
    search_unreached(s);
    search_row(s, ROW_SEVERAL, SMALL_SEARCH_WORK);
}

/* Returns whether all rows of single faults were searched to their end. */
static bool with_timing(struct coverage_search *s, const struct timing *timing,
                        void (*search)(struct coverage_search *s))
{
    const row_set single = SINGLE_ROWS;
    s->complete = 0;
    if (timed_open(&s->timed, s->d, s->written, timing) == SPACE_OK) {
        struct space *sp = s->timed.sp;
        sp->skips_history = true;
        sp->plays_spent_runs = true;
        space_instrument(sp, calloc(ran_bytes(&sp->c.model), 1), NULL, NULL);
        s->player = sp->c.model.ran == NULL ? NULL : player_new(sp, 0);
        s->no_memory |= s->player == NULL;
        if (s->player != NULL)
            search(s);
        player_free(s->player);
        free(sp->c.model.ran);
        space_instrument(sp, NULL, NULL, NULL);
    }
    timed_close(&s->timed, s->written);
    return (s->complete & single) == single;
}

static void search_design(struct coverage_search *s)
{
    struct line_coverage *c = s->out;
    struct timing timings[1 + TIMINGS_MAX] = {{0}}; /* the first is the file's own */
    const uint32_t others = find_other_timings(s->written, timings + 1);
    s->no_memory |= others == NONE32;
    for (uint32_t i = 0; i <= others && goes_on(s); i++)
        (void)with_timing(s, &timings[i], search_without_faults);
    const bool complete = goes_on(s) && with_timing(s, timings, search_with_faults);
    s->work /= 8; /* "never" is about the file's start times, so the others get only a short search */
    for (uint32_t i = 1; i <= others && s->work > 0 && goes_on(s); i++)
        (void)with_timing(s, &timings[i], search_unreached);
    if (!complete)
        return;
    c->never = unreached(c);
    probes_remove(&c->never, &s->seen);
    for (uint32_t row = 0; row <= ROW_SEVERAL; row++)
        probes_remove(&c->never, &(struct probes){{s->d->cell[row].search.reached.branches}});
}

/* The table's examples cost no search, and the harmful ones are the runs that matter most. */
static void replay_known_runs(struct coverage_search *s)
{
    const struct design *d = s->d;
    s->wanted = s->out->all;
    for (uint32_t i = 0; i < scenario_cases(d->written); i++) {
        if (!(d->cases >> i & 1))
            continue;
        struct design_tests tests = design_tests(d, i);
        try_faults(s, ROW_OWN_FAULTS, &(struct check_cell){.own_faults = true, .own_case = i});
        for (const struct design_test *test = tests.run; test < tests.run + tests.n; test++)
            if (test->first->test != 0)
                try_faults(s, ROW_OWN_FAULTS, &test->faults);
        s->no_memory |= tests.lines.arena.failed;
        arena_free(&tests.lines.arena);
    }
    for (uint32_t row = ROW_NONE + 1; row < ROW_OWN_FAULTS; row++) {
        s->wanted = s->out->all;
        if (d->cell[row].faults > 0 && d->cell[row].n_lines > d->cell[row].n_timing && goes_on(s))
            try_faults(s, row, &d->cell[row]);
    }
    s->wanted = s->out->all;
    try_faults(s, ROW_NONE, &(struct check_cell){0});
}

bool line_coverage_work_out(const struct design *d, struct line_coverage *out)
{
    static struct diags diags;
    struct coverage_search s = {.d = d, .out = out, .work = d->o->work / SHARE_UNSAFE / 2};
    *out = (struct line_coverage){0};
    if (d->c == NULL)
        return false;
    s.steps = lines_with_steps(&d->c->model);
    out->all = probes_of(&d->c->model, &s.steps, NULL);
    replay_known_runs(&s);
    if (goes_on(&s) && space_new(d->bare, d->case_index, 0, 0, RULES_OF_RESULTS, &diags, &s.written) == SPACE_OK)
        search_design(&s);
    space_free(s.written);
    return !s.no_memory;
}

enum reach line_coverage_reach(const struct line_coverage *c, enum probe probe, uint32_t line)
{
    for (uint32_t row = 0; row <= ROW_SEVERAL; row++)
        if (line_set_has(&c->by_row[row].at[probe], line))
            return row == ROW_NONE ? REACH_WITHOUT_FAULTS : REACH_BY_FAULT;
    return line_set_has(&c->never.at[probe], line) ? REACH_NEVER : REACH_UNKNOWN;
}

const struct reaching_run *line_coverage_run(const struct line_coverage *c, enum row row, enum probe probe,
                                             uint32_t line)
{
    if (!line_set_has(&c->all.at[probe], line))
        return NULL;
    for (uint32_t i = 0; i < c->n_runs; i++)
        if (c->run[i].row == row && line_set_has(&c->run[i].reached.at[probe], line))
            return &c->run[i];
    return NULL;
}
