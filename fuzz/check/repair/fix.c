/* SPDX-License-Identifier: MIT
 *
 * fix.c - proposes sets of edits, scores them by replays, and gives the best a table: see fix.h.
 *
 * A *part* is one edit, such as "make the store compare tokens", or one safeguard that is switched on. A *set* is one
 * or more parts. `scratch` holds the design of the set that is being tried, and `out` the best fix so far.
 *
 * A *gate* is a safeguard that a case can switch on or off. Those below GATES are built in, such as `store-token`.
 * Those from GATES up to GATES_MAX are the ones that the file declares.
 */
#include "fuzz/check/repair/fix.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "fuzz/check/answer/failures.h"
#include "fuzz/check/base/replay.h"
#include "fuzz/check/base/row_of.h"
#include "fuzz/check/hunt/diagnosis.h"
#include "fuzz/check/prove/table.h"
#include "fuzz/check/repair/fix_proof.h"
#include "scenarios/src/files/encoding.h"
#include "scenarios/src/runner/meter.h"

#define TABLES_MAX 4
#define PARTS_MAX (EDITS + GATES_MAX)
#define SETS_MAX 256 /* later sets are not tried. They come in the order in which they are made, single parts first */
#define HARMS_MAX (ROWS * (TABLES_MAX + 1))
#define PARSE_EVENTS 3000 /* the cost of parsing and compiling a file, in events */
#define SLOW_TAKEOVER (3600 * NS_PER_S)

/* The size of a set is the sum over its parts, and smaller is better. Most parts count 1: see size_of(). */
#define SIZE_OF_TRANSACTION 2
#define SIZE_OF_CHECK 3
#define EXTENDED_SIZE_MAX 2 /* a larger set gets a further part only after it has had a table */

/* The rank of a table is the sum of these, and lower is better. */
enum {
    RANK_UNDECIDED = 1,
    RANK_HARM = 2,   /* of any kind. With several faults only, it is not worth the table of another set */
    RANK_OF_ROW = 4, /* for each row that has harm with one fault, or the file's own. It outweighs all else */
};

struct search_for_fix {
    const struct design *d, *designs;
    uint32_t n_designs;
    const struct narrowing *only; /* NULL: all harm counts */
    const struct compiled *c;
    struct fix_proof proof;
    uint32_t n_tables;
    uint32_t n_parts, n_sets, n_harms;
    struct fix part[PARTS_MAX]; /* single edits that apply */
    struct set {
        struct fix fix;
        uint32_t size;
        uint32_t played, left; /* harmful faults replayed so far, and how many still do harm */
        bool done;             /* the set has had its table, or cannot be applied */
    } set[SETS_MAX];
    struct check_cell harm[HARMS_MAX];
};

void found_fix_free(struct found_fix *f)
{
    design_close(&f->design);
    scenario_free(f->scenario);
    free(f->text);
    f->scenario = NULL;
    f->text = NULL;
}

/* Returns false if an edit has no place in this file, the result does not parse, or the search is to stop. Free *out in
 * either case. */
static bool apply(const struct search_for_fix *repair, struct fix fix, struct found_fix *out)
{
    static struct diags diags;
    const struct check_options *o = repair->d->o;
    *out = (struct found_fix){.fix = fix};
    if (!o->goes_on(o->context)) /* to edit and compile a large file takes a while */
        return false;
    meter_add(2 * PARSE_EVENTS);
    out->text = design_with_fix(repair->d->written, repair->d->case_index, repair->c, fix, &out->told, &out->length);
    if (out->text == NULL || out->told.applied != fix.edits)
        return false;
    out->scenario = scenario_parse_loosely(out->text, out->length, o->file, o->settings, o->n_settings, file_read_used,
                                           &diags);
    if (out->scenario == NULL || !design_open(&out->design, o, out->scenario,
                                              (uint32_t)scenario_case_find(out->scenario, out->told.case_name), &diags))
        return false;
    out->design.narrowing = repair->only;
    return true;
}

/* How many of the rows before `end` have harm. A row is skipped if the design breaks without any fault. */
static uint32_t harms_of(const struct design *d, enum row end)
{
    uint32_t n = 0;
    for (uint32_t row = 0; row < end; row++)
        n += d->cell[row].kind == CELL_HARM || (d->cell[row].kind == CELL_SKIPPED && row != ROW_SEVERAL);
    return n;
}

static void learn(struct search_for_fix *repair, const struct design *d)
{
    for (uint32_t row = 0; row <= ROW_SEVERAL; row++)
        if (d->cell[row].kind == CELL_HARM && row != ROW_OWN_FAULTS && repair->n_harms < HARMS_MAX)
            repair->harm[repair->n_harms++] = d->cell[row];
}

/* Plays the harmful faults until more than `most` do harm. */
static void score(struct search_for_fix *repair, struct set *set, uint32_t most, struct found_fix *scratch)
{
    if (set->done || set->left > most || set->played == repair->n_harms)
        return;
    set->done = !apply(repair, set->fix, scratch);
    scratch->design.scored = true;
    for (; !set->done && set->left <= most && set->played < repair->n_harms; set->played++) {
        meter_add(PARSE_EVENTS);
        struct cell_run run = design_replay(&scratch->design, &repair->harm[set->played]);
        set->left += cell_run_kind(&run) == CELL_HARM;
        cell_run_free(&run);
    }
    found_fix_free(scratch);
}

/* A worker's own check cannot stop a write that is on its way. It may pass the table only because the worker then never
 * writes, so it comes after all pairs of other edits. A transaction changes at least two steps. */
static uint32_t size_of(struct fix part)
{
    if (part.edits >> EDIT_TRANSACTION & 1)
        return SIZE_OF_TRANSACTION;
    const uint32_t own_checks = UINT32_C(1) << GATE_LEASE_CHECK | UINT32_C(1) << GATE_STOP_ON_LOSS;
    return part.gates & own_checks ? SIZE_OF_CHECK : 1;
}

static void add_set(struct search_for_fix *repair, struct fix a, struct fix b, uint32_t size)
{
    struct fix fix = {a.edits | b.edits, a.gates | b.gates};
    const bool has_both_alternatives = (fix.edits >> EDIT_TOKEN & fix.edits >> EDIT_FENCE & 1) ||
                                       (fix.edits >> EDIT_SYNC_ONE & fix.edits >> EDIT_SYNC_ALL & 1);
    bool known = false;
    for (uint32_t i = 0; i < repair->n_sets; i++)
        known |= repair->set[i].fix.edits == fix.edits && repair->set[i].fix.gates == fix.gates;
    if (!has_both_alternatives && !known && repair->n_sets < SETS_MAX)
        repair->set[repair->n_sets++] = (struct set){.fix = fix, .size = size};
}

static void add_part(struct search_for_fix *repair, struct fix part, struct found_fix *scratch)
{
    if (apply(repair, part, scratch) &&
        (!(scratch->told.gates >> GATE_STORE_TOKEN & 1) || stores_compare_tokens(&repair->c->model)))
        repair->part[repair->n_parts++] = part;
    found_fix_free(scratch);
}

/* Without a restart, `save` only shifts the timing, which can make a known fault miss. */
static bool may_restart(const struct design *d)
{
    bool restarts = d->c == NULL || row_without_search(d->c, ROW_WORKER_CRASHES) == CELL_UNDECIDED;
    for (uint32_t row = 0; row <= ROW_SEVERAL && !restarts; row++) {
        uint32_t n = 0;
        struct cell_run x = d->cell[row].kind == CELL_HARM ? design_replay(d, &d->cell[row]) : (struct cell_run){0};
        const struct record *trace = x.r == NULL ? NULL : sim_trace(x.r->sim, &n);
        for (uint32_t i = 0; i < n; i++)
            restarts |= trace[i].verb == V_RESTARTS;
        cell_run_free(&x);
    }
    return restarts;
}

/* The gates that the case has switched off for some lock, queue or store, and that could change its runs. */
static uint32_t lacking_gates(const struct compiled *c)
{
    return c->model.off_for_some & ~c->idle & gates_all(&c->own_gates);
}

/* The file's own safeguards come first: they are what its author had in mind. */
static void find_parts(struct search_for_fix *repair, struct found_fix *scratch)
{
    const uint32_t lacking = lacking_gates(repair->c) | gates_only_assumed(&repair->c->model);
    for (uint32_t gate = GATES; gate < GATES_MAX; gate++)
        if (lacking >> gate & 1)
            add_part(repair, (struct fix){.gates = UINT32_C(1) << gate}, scratch);
    /* The edits from EDIT_SAVE on each save one variable. */
    for (uint32_t edit = 0, end = may_restart(repair->d) ? EDITS : EDIT_SAVE; edit < end; edit++)
        add_part(repair, (struct fix){.edits = EDIT_BIT(edit)}, scratch);
    for (uint32_t gate = 0; gate < GATES; gate++)
        if (lacking >> gate & 1)
            add_part(repair, (struct fix){.gates = UINT32_C(1) << gate}, scratch);
    for (uint32_t i = 0; i < repair->n_parts; i++)
        add_set(repair, repair->part[i], repair->part[i], size_of(repair->part[i]));
}

static void extend(struct search_for_fix *repair, struct set set)
{
    for (uint32_t i = 0; i < repair->n_parts; i++)
        add_set(repair, set.fix, repair->part[i], set.size + size_of(repair->part[i]));
}

static bool is_better(const struct set *a, const struct set *b)
{
    return b == NULL || (a->left != b->left ? a->left < b->left : a->size < b->size);
}

/* The set that should have the next table. A set that helps but is not enough is tried with each further edit. */
static struct set *choose(struct search_for_fix *repair, struct found_fix *scratch)
{
    const struct check_options *o = repair->d->o;
    struct set *best = NULL;
    for (struct set *set = repair->set; set < repair->set + repair->n_sets && o->goes_on(o->context); set++) {
        if (best != NULL && best->left == 0 && set->size >= best->size)
            continue;
        score(repair, set, best == NULL || set->size == 1 ? repair->n_harms : best->left, scratch);
        const bool is_worse_than_best = set->played < repair->n_harms; /* so score() has stopped early */
        const bool stops_no_harm = repair->n_harms > 0 && set->left == repair->n_harms;
        if (set->done || is_worse_than_best || stops_no_harm)
            continue;
        const bool is_promising = set->size == 1 || is_better(set, best);
        if (set->left > 0 && set->size <= EXTENDED_SIZE_MAX && is_promising)
            extend(repair, *set);
        best = is_better(set, best) ? set : best;
    }
    return best;
}

/* Scores a table; lower is better. Several faults together count only between fixes that no single fault harms. */
static uint32_t rank(const struct design *d)
{
    const uint32_t of_rows = RANK_OF_ROW * harms_of(d, ROW_SEVERAL);
    if (design_worst(d) == CELL_HARM)
        return of_rows + RANK_HARM;
    return design_worst(d) == CELL_UNDECIDED ? of_rows + RANK_UNDECIDED : of_rows;
}

static uint32_t rows_half_done(const struct design *d)
{
    uint32_t n = 0;
    for (uint32_t row = 0; row < ROW_SEVERAL; row++)
        n += d->cell[row].kind == CELL_HALF_DONE;
    return n;
}

/* The worst table that is accepted. */
struct fix_limits {
    uint32_t rank, rows_half_done;
};
#define ANY_HALF_DONE ROWS /* as rows_half_done: no limit */

static bool is_within(const struct design *fixed, struct fix_limits most)
{
    const bool has_table = fixed->known == ALL_ROWS && fixed->cell[ROW_NONE].kind != CELL_UNDECIDED;
    return has_table && rank(fixed) <= most.rank && rows_half_done(fixed) <= most.rows_half_done;
}

static void work_out_table(struct search_for_fix *repair, struct design *fixed)
{
    fixed->quick = true;
    fixed->work = repair->d->o->work / SHARE_FIX;
    fixed->others = repair->designs;
    fixed->n_others = repair->n_designs;
    check_table(fixed, 1);
    repair->n_tables++;
}

/* Gives the fix its table, and keeps it if it is within the limits. */
static bool confirm(struct search_for_fix *repair, struct fix fix, struct fix_limits most, struct found_fix *scratch,
                    struct found_fix *out)
{
    /* A clean table is not enough, because an edit can also pass by stopping the work: see fix_proof.h. */
    bool is_kept = apply(repair, fix, scratch) && fix_deserves_table(&repair->proof, scratch);
    if (is_kept) {
        work_out_table(repair, &scratch->design);
        learn(repair, &scratch->design);
        is_kept = is_within(&scratch->design, most) && fix_is_proved(&repair->proof, scratch);
    }
    if (is_kept) {
        found_fix_free(out);
        *out = *scratch;
    } else {
        found_fix_free(scratch);
    }
    return is_kept;
}

/* The first two writes of one program to different keys of one store. */
static void find_store_writes(const struct model_plan *p, uint32_t lines[2])
{
    for (uint32_t client = 0; client < p->n_clients; client++) {
        const struct instr *last = NULL, *end = p->code + program_end(p, client);
        for (const struct instr *k = p->code + p->clients[client].code; k < end; k++) {
            if (k->op == OP_JUMP ||
                step_is(k, HAS_SIDE_EFFECT)) /* the end of a branch, or a step that cannot be undone */
                last = NULL;
            if (k->op != OP_WRITE || step_is_from_protocol(k))
                continue;
            if (last != NULL && last->store == k->store && (last->reg != k->reg || k->name_expr != NONE32)) {
                lines[0] = last->line;
                lines[1] = k->line;
                return;
            }
            last = k;
        }
    }
}

/* Half-done work is no harm, so the search for sets does not see it. */
static void make_atomic(struct search_for_fix *repair, struct found_fix *scratch, struct found_fix *out)
{
    const struct design *now = out->text != NULL ? &out->design : repair->d;
    struct fix fix = {out->fix.edits | UINT64_C(1) << EDIT_TRANSACTION, out->fix.gates};
    if (rows_half_done(now) > 0 && harms_of(now, ROW_SEVERAL) == 0 && fix.edits != out->fix.edits)
        (void)confirm(repair, fix, (struct fix_limits){rank(now), rows_half_done(now) - 1}, scratch, out);
}

/* A takeover of hours breaks no rule unless the file has one, but nobody wants it. */
static void shorten_takeover(struct search_for_fix *repair, struct found_fix *scratch, struct found_fix *out)
{
    const struct design *now = out->text != NULL ? &out->design : repair->d;
    struct fix fix = {out->fix.edits | UINT64_C(1) << EDIT_KEEPALIVE, out->fix.gates};
    if (design_worst(now) != CELL_HARM && now->cell[ROW_AFTER_CUT].takeover.took >= SLOW_TAKEOVER &&
        fix.edits != out->fix.edits)
        (void)confirm(repair, fix, (struct fix_limits){rank(now), ANY_HALF_DONE}, scratch, out);
}

/* The new case must predict what the file's own faults do to it. */
static void predict(struct found_fix *out)
{
    struct run *r = REPLAY(CASE_AT(out->scenario, out->design.case_index), .reads.what = FOR_DIGEST);
    char claim[sizeof out->claim] = "violates";
    size_t n = strlen(claim), bare = n;
    for (uint32_t i = 0; r != NULL && i < r->n_violations && i < VIOLATIONS_MAX && n < sizeof claim; i++)
        if (run_counts(r, i))
            n += (size_t)snprintf(claim + n, sizeof claim - n, "%s %s", n > bare ? " and" : "",
                                  rule_of(&r->model, r->violation[i].invariant)->name);
    if (n > bare)
        memcpy(out->claim, claim, sizeof claim);
    run_free(r);
}

static void try_sets(struct search_for_fix *repair, uint32_t to_beat, struct found_fix *scratch, struct found_fix *out)
{
    find_parts(repair, scratch);
    while (repair->n_tables < TABLES_MAX && to_beat > RANK_HARM) {
        struct set *set = choose(repair, scratch);
        if (set == NULL || (set->left > 0 && (out->text != NULL || repair->only != NULL)))
            break;
        set->done = true;
        if (confirm(repair, set->fix, (struct fix_limits){to_beat - 1, ANY_HALF_DONE}, scratch, out))
            to_beat = rank(&out->design);
        extend(repair, *set);
    }
}

static void search_whole(struct search_for_fix *repair, struct found_fix *scratch, struct found_fix *out)
{
    learn(repair, repair->d);
    try_sets(repair, rank(repair->d), scratch, out);
    make_atomic(repair, scratch, out);
    shorten_takeover(repair, scratch, out);
    if (rows_half_done(out->text != NULL ? &out->design : repair->d) > 0)
        find_store_writes(&repair->c->model, out->store_writes);
}

/* Looks for a fix of the stated requirements alone. Its final table, which the user sees, counts all harm again. */
static void search_for_requirements(struct search_for_fix *repair, struct found_fix *scratch, struct found_fix *out)
{
    const struct answer *a = repair->d->answer;
    struct narrowing stated = {0};
    for (const struct requirement *r = a->requirements.row; r < LIST_END(&a->requirements); r++) {
        if (r->source != SOURCE_STATED)
            continue;
        stated.wanted |= r->wanted;
        if (r->state == REQUIREMENT_BROKEN && r->row < ROW_OWN_FAULTS && repair->n_harms < ROWS)
            repair->harm[repair->n_harms++] = *r->example;
    }
    if (repair->n_harms == 0)
        return;
    repair->only = &stated;
    try_sets(repair, RANK_OF_ROW, scratch, out);
    repair->only = NULL;
    if (out->text == NULL)
        return;
    const struct fix fix = out->fix;
    const bool is_proved = design_worst_single(&out->design) < CELL_UNDECIDED;
    found_fix_free(out);
    if (is_proved && apply(repair, fix, out))
        work_out_table(repair, &out->design);
    else
        found_fix_free(out);
    out->is_partial = true;
}

static bool has_only_sampled_harm(const struct design *d) { return harms_of(d, ROW_SEVERAL) == 0; }

/* Whether it is no worse than the design. If its table is clean, it claims to be a whole fix, and needs that proof. */
static bool is_partial_fix(struct search_for_fix *repair, struct found_fix *fixed)
{
    if (!fix_stops_shown_run(repair->d, &fixed->design) || !fix_deserves_table(&repair->proof, fixed))
        return false;
    work_out_table(repair, &fixed->design);
    const struct design *d = &fixed->design;
    if (!is_within(d, (struct fix_limits){rank(repair->d), ANY_HALF_DONE}))
        return false;
    return design_worst(d) == CELL_HARM ? fix_is_partly_proved(&repair->proof, fixed)
                                        : fix_is_proved(&repair->proof, fixed);
}

static void try_gates(struct search_for_fix *repair, uint32_t gates, struct found_fix *out)
{
    const struct fix fix = {.gates = gates};
    const uint32_t known = repair->n_sets;
    if (gates == 0 || out->text != NULL || repair->n_tables >= TABLES_MAX)
        return;
    add_set(repair, fix, fix, 1);
    if (repair->n_sets > known && !(apply(repair, fix, out) && is_partial_fix(repair, out))) {
        found_fix_free(out);
        *out = (struct found_fix){0};
    }
}

/* Tries each safeguard of the file's own, and then those that each case which should hold has beyond this one. */
static void search_offered(struct search_for_fix *repair, struct found_fix *out)
{
    static struct diags diags;
    const struct scenario *s = repair->d->written;
    const uint32_t lacking = lacking_gates(repair->c);
    repair->n_sets = repair->n_tables = 0;
    for (uint32_t gate = GATES; gate < GATES_MAX; gate++)
        try_gates(repair, lacking & UINT32_C(1) << gate, out);
    for (uint32_t i = 0; i < scenario_cases(s) && out->text == NULL; i++) {
        const struct compiled *other = scenario_case_violates(s, i) ? NULL : scenario_compile(s, i, 0, 0, &diags);
        if (other != NULL)
            try_gates(repair, lacking & ~other->model.off_for_some, out);
        compiled_free(other);
    }
}

static void search_any_partial(struct search_for_fix *repair, struct found_fix *scratch, struct found_fix *out)
{
    search_for_requirements(repair, scratch, out);
    if (out->text == NULL && !has_only_sampled_harm(repair->d))
        search_offered(repair, out);
}

typedef void search_fn(struct search_for_fix *repair, struct found_fix *scratch, struct found_fix *out);

static void run_search(search_fn *search, const struct design *designs, uint32_t n, uint32_t which,
                       struct found_fix *out)
{
    const struct design *d = &designs[which];
    static struct diags diags;
    struct search_for_fix *repair = calloc(1, sizeof *repair);
    struct found_fix *scratch = malloc(sizeof *scratch);
    const struct compiled *c = scenario_compile(d->written, d->case_index, 0, 0, &diags);
    if (repair != NULL && scratch != NULL && c != NULL) {
        repair->d = d;
        repair->designs = designs;
        repair->n_designs = n;
        repair->c = c;
        repair->proof = (struct fix_proof){.d = d};
        search(repair, scratch, out);
        if (out->text != NULL)
            predict(out);
        fix_proof_end(&repair->proof);
    }
    compiled_free(c);
    free(scratch);
    free(repair);
}

void check_fix(const struct design *designs, uint32_t n, uint32_t which, struct found_fix *out)
{
    *out = (struct found_fix){0};
    run_search(search_whole, designs, n, which, out);
}

void check_partial_fix(const struct design *designs, uint32_t n, uint32_t which, struct found_fix *out)
{
    ASSERT(designs[which].answer != NULL && out->text == NULL);
    run_search(search_any_partial, designs, n, which, out);
}

/* An idempotency key makes a lease that is too short harmless, but the job still runs twice. So a mistake that
 * needs no fault counts as long as it happens, and so does one that did no harm in the first place. */
static bool still_has(const struct design *fixed, const struct named_failure *f)
{
    struct cell_run x = design_replay(fixed, &f->cell);
    const bool is_milder = cell_run_kind(&x) < f->cell.kind;
    cell_run_free(&x);
    const bool counts_without_harm = failure_is_specific(f) && (f->row == ROW_NONE || f->cell.kind == CELL_TWO_HOLDERS);
    if (f->cell.own_faults || (is_milder && !counts_without_harm))
        return false;
    return design_diagnose(fixed, &f->cell).classic == f->is.classic;
}

void fix_compare_with_failures(struct found_fix *fix, const struct design *d)
{
    const struct named_failure *first = design_first_failure(d);
    if (design_worst(&fix->design) == CELL_HARM)
        design_name_failures(&fix->design);
    if (first != NULL && first->is.classic != CLASSIC_NONE)
        fix->leaves_first_failure = still_has(&fix->design, first);
}
