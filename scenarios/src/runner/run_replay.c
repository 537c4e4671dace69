/* SPDX-License-Identifier: MIT
 *
 * run_replay.c - turns a `struct replay` (run.h) into a run. open_run() takes three steps:
 *
 *  1. It compiles the case, or takes the caller's compiled case.
 *  2. It applies the replay's faults, end and rules. A compiled case is constant, so changes go to a shallow copy.
 *  3. It makes the run, which records only what the caller will read (FOR_x), because a trace is expensive.
 *     run_replay() also plays the run; run_new() leaves that to a search.
 */
#include <stdlib.h>

#include "model/judge/linear.h"
#include "scenarios/src/runner/judgement.h"
#include "scenarios/src/runner/tied_lines.h"

/* --- the case -------------------------------------------------------------------------------------------------- */

struct replayed_case {
    struct scenario *scenario; /* this and `compiled` are owned; NULL: there is nothing to free */
    const struct compiled *compiled;
    /* The case that is played. Without a change it is the original, so that a search can move its end. */
    const struct compiled *c;
    struct compiled copy;
    bool is_cut; /* the replay has lowered the limit of events */
};

static void close_case(struct replayed_case *k)
{
    if (k == NULL)
        return;
    compiled_free(k->compiled);
    scenario_free(k->scenario);
    free(k);
}

static const struct compiled *compile(struct replayed_case *k, const struct replay_case *x, struct diags *diags)
{
    if (x->kind == CASE_PARSED) {
        k->scenario = x->text == NULL ? NULL : scenario_parse(x->text, x->length, "found", NULL, 0, diags);
        return k->scenario == NULL ? NULL : scenario_compile(k->scenario, 0, 0, 0, diags);
    }
    const struct scenario *s = x->scenario;
    if (x->n_revisions > 0)
        s = k->scenario = scenario_revised(s, x->revisions, x->n_revisions, diags);
    int32_t i = x->kind == CASE_BY_INDEX ? (int32_t)x->index : 0;
    if (s != NULL && x->kind == CASE_BY_NAME && x->name != NULL)
        i = scenario_case_find(s, x->name);
    return s == NULL || i < 0 ? NULL : scenario_compile(s, (uint32_t)i, x->without, x->put_back, diags);
}

/* Copy on write. */
static struct compiled *changed(struct replayed_case *k)
{
    if (k->c != &k->copy) {
        k->copy = *k->c;
        k->copy.model.sim = &k->copy.sim;
        k->c = &k->copy;
    }
    return &k->copy;
}

static void change_end(struct replayed_case *k, const struct replay_ending *x)
{
    k->is_cut = x->kind == ENDING_EVENTS && k->c->sim.limits.steps > x->events;
    if (k->is_cut) {
        changed(k)->sim.limits.steps = x->events;
    } else if (x->kind == ENDING_UNTIL) {
        changed(k)->sim.horizon = x->until.horizon;
        changed(k)->lasts_until = x->until.lasts_until;
    } else if (x->kind == ENDING_RECORDS && x->records > 0) {
        changed(k)->sim.limits.records = x->records;
    } else if (x->kind == ENDING_NEVER) {
        struct compiled *c = changed(k);
        c->sim.horizon = NS_MAX;
        c->sim.limits.steps = UINT64_MAX;
        c->model.ran = NULL;
        c->model.excused = NULL;
        c->model.omission = NULL;
        c->model.differences = NULL;
    }
}

static void judge_as_search(struct compiled *c, const struct replay_rules *x)
{
    if (c->model.tied_end == 0) { /* a run with random lines has its own */
        c->model.tied_rules = x->search->model.tied_rules;
        c->model.tied_end = x->search->model.tied_end;
    }
    if (x->kind == JUDGING_SEARCH) {
        c->signs = x->search->signs;
        c->calls_ending_wrong = false;
        c->expectations = x->search->expectations;
        c->n_expectations = x->search->n_expectations;
        c->n_asks = c->n_choices = 0;
    } else {
        c->is_lesson = x->search->is_lesson;
        c->required = x->search->required;
    }
}

static void remove_faults(struct sim_plan *plan)
{
    plan->n_faults = plan->n_triggers = 0;
    plan->is_seeded = false;
}

static void make_reference(struct compiled *c, const struct reference_run *reference)
{
    c->model.flow = reference->flow;
    c->model.is_service = reference->flow->is_service;
    c->model.roles = reference->roles;
    c->model.lock_work = reference->lock_work;
    c->model.skipped = NULL;
    c->judge = NULL;
    c->signs &= reference->is_plain ? 0 : ~RULES_OF_RESULTS;
    c->n_expectations = c->n_asks = c->n_choices = 0;
    if (!reference->is_plain)
        return;
    remove_faults(&c->sim);
    c->sim.n_backups = c->model.n_own_lines = 0;
    c->sim.model_bytes = model_bytes(&c->model);
}

static void change_case(struct replayed_case *k, const struct replay *x)
{
    if (x->faults.kind == FAULTS_OTHER)
        changed(k)->sim = *x->faults.plan;
    if (x->faults.kind == FAULTS_NONE) {
        remove_faults(&changed(k)->sim);
        changed(k)->model.ran = NULL;
        changed(k)->model.excused = NULL;
        changed(k)->model.tied_rules = 0;
    }
    if (x->faults.begins != NULL)
        changed(k)->sim.begins = x->faults.begins;
    if (x->faults.omission != NULL)
        changed(k)->model.omission = x->faults.omission;
    change_end(k, &x->end);
    if (x->rules.kind == JUDGING_REFERENCE)
        make_reference(changed(k), x->rules.reference);
    else if (x->rules.kind != JUDGING_OWN)
        judge_as_search(changed(k), &x->rules);
    if (x->rules.signs != 0)
        changed(k)->signs |= x->rules.signs;
    if (x->rules.tied_lines != NULL)
        changed(k)->model.tied_lines = *x->rules.tied_lines;
    if (x->rules.leeway != NULL)
        plan_allow(&changed(k)->model, x->rules.leeway);
    if (x->reads.ran != NULL)
        changed(k)->model.ran = x->reads.ran;
}

/* --- the run --------------------------------------------------------------------------------------------------- */

static void keep_evidence(void *run, const struct breach *b)
{
    struct run *r = run;
    struct evidence *e = &r->evidence[b->line->rule - INVARIANTS];
    e->breach = *b;
    e->n_found = expect_found(r->c, r->sim, b->line->expr, e->found, 0);
}

/* Nodes in C have no copies, so what is missing in their runs is taken to come. No search calls them safe. */
static bool line_comes_true(void *run, const struct own_line *l, enum remedy how)
{
    struct run *r = run;
    if (plan_is_opaque(&r->model))
        return true;
    if (r->judge == NULL && r->prober == NULL)
        r->prober = result_judge_new(r->c);
    struct result_judge *j = r->judge != NULL ? r->judge : r->prober;
    if (j == NULL)
        return false;
    const uint64_t before = result_copy_events(j);
    const bool comes_true = result_line_comes_true(j, r->sim, l, how);
    r->played_on += result_copy_events(j) - before;
    return comes_true;
}

static bool reads_judgement(const struct replay *x)
{
    return x->reads.what == FOR_JUDGEMENT || x->reads.what == FOR_BRIEF_JUDGEMENT;
}

/* Allocates a run with these SIM_x options, in which the `unjudged` rules are off. NULL: no memory. */
static struct run *new_with(const struct compiled *c, const struct replay *x, unsigned options, rule_set unjudged)
{
    struct run *r = calloc(1, sizeof *r);
    if (r == NULL)
        return NULL;
    r->c = c;
    r->model = c->model;
    r->model.unjudged = unjudged;
    if (r->model.excused == NULL)
        r->model.excused = &r->excused;
    r->options = options |= x->reads.more;
    r->idling = x->reads.idling;
    r->lasts_until = c->lasts_until;
    r->succession.lock = NONE16;
    if (c->sim.is_seeded && options & SIM_DIGEST && c->model.n_locks > 0)
        r->succession.lock = (uint16_t)(c->model.leadership != 0 ? c->model.leadership - 1 : 0);
    r->counted = threshold_rules(c, THRESHOLD_RUN);
    bool judges = x->rules.judges_result || c->signs & RULES_OF_RESULTS;
    r->judge = c->judge != NULL || !judges ? c->judge : result_judge_new(c);
    if (r->judge != c->judge && (x->rules.asks_about_ending || reads_judgement(x)))
        result_look_for_endings(r->judge, ENDINGS_OF_WORK);
    if (r->judge != NULL) {
        r->model.roles = result_roles(r->judge);
        r->model.lock_work = result_lock_work(r->judge);
    }
    /* The model asks `omission` only in a run that notes its lines. */
    const bool notes_lines = r->model.ran == NULL &&
                             (x->faults.omission != NULL || (options & SIM_DIGEST && stated_rules(c) != 0));
    if (notes_lines)
        r->model.ran = r->ran = calloc(ran_bytes(&r->model), 1);
    r->jury = malloc(jury_size(c));
    r->choice = calloc(c->n_choices + 1, 1);
    r->sim = sim_new(&c->sim, x->reads.model != NULL ? x->reads.model : &fencepost_model, &r->model, r->options);
    if (r->jury == NULL || r->choice == NULL || r->sim == NULL || (judges && r->judge == NULL) ||
        (notes_lines && r->ran == NULL)) {
        run_free(r);
        return NULL;
    }
    own_rules_report_to(r->sim, keep_evidence, line_comes_true, r);
    return r;
}

static void free_one(struct run *r)
{
    if (r == NULL)
        return;
    if (r->sim != NULL)
        sim_free(r->sim);
    if (r->judge != r->c->judge)
        result_judge_free(r->judge);
    result_judge_free(r->prober);
    idle_room_free(r->room);
    free(r->ran);
    free(r->jury);
    free(r->choice);
    close_case(r->replayed);
    free(r);
}

void run_free(struct run *r)
{
    free_one(r == NULL ? NULL : r->compared);
    free_one(r);
}

bool run_judges_history(const struct compiled *c) { return linear_bytes(&c->model.roster, NULL, 0) > 0; }

static struct run *unplayed(const struct compiled *c, const struct replay *x)
{
    const rule_set unasked = x->reads.model != NULL ? 0 : RULES_ON_REQUEST & ~signs_judged(c);
    if (x->reads.what == FOR_STATES)
        return new_with(c, x, 0, unasked | (RULES_OF_WAITING & ~signs_judged(c)));
    if (x->reads.what < FOR_FINDINGS)
        return new_with(c, x, SIM_KEEP_TRACE | SIM_DIGEST | SIM_NOTES, 0);
    return new_with(c, x, x->reads.what == FOR_FINDINGS && run_judges_history(c) ? SIM_KEEP_TRACE | SIM_NOTES : 0,
                    unasked);
}

static struct run *kept_if(bool is_good, struct run *r)
{
    if (is_good)
        return r;
    run_free(r);
    return NULL;
}

static bool play(struct run *r, const struct replay *x)
{
    const bool is_plain = !x->rules.is_changed && x->reads.what != FOR_DIGEST && x->reads.what != FOR_EVENTS;
    return r != NULL && run_play(r, &(struct run_options){.plain = is_plain});
}

/* A `within` line keeps a run going until the trace shows its event. */
static bool verdict_needs_trace(const struct compiled *c)
{
    for (uint32_t i = 0; i < c->n_expectations; i++)
        if (c->expectations[i].when == EXPECT_WITHIN)
            return true;
    return run_judges_history(c);
}

/* A trace is allocated whole, and a million records are a hundred megabytes. So the run begins with a short trace.
 * If the trace outgrows its limit, a FOR_BRIEF replay may instead return a run without a trace that has nothing to
 * report. */
static struct run *played_for_trace(const struct compiled *c, const struct replay *x)
{
    const unsigned length = c->sim.limits.records > SHORT_TRACE ? SIM_SHORT_TRACE : 0;
    struct run *r = new_with(c, x, SIM_KEEP_TRACE | SIM_DIGEST | SIM_NOTES | length, 0);
    r = kept_if(play(r, x), r);
    const bool may_lose_trace = x->reads.what == FOR_BRIEF_TRACE || x->reads.what == FOR_BRIEF_JUDGEMENT;
    if (r == NULL || !may_lose_trace || r->end != END_FULL || sim_listed(r->sim) < c->sim.limits.records ||
        !c->may_outgrow_trace || x->reads.more != 0 || verdict_needs_trace(c))
        return r;
    struct run *bare = new_with(c, x, SIM_DIGEST | SIM_NOTES, 0);
    const bool holds = play(bare, x) && bare->as_expected && bare->verdict == VERDICT_HOLDS &&
                       bare->n_violations + bare->n_undecided + c->sim.n_triggers == 0; /* the trace tells these */
    run_free(holds ? r : bare);
    return holds ? bare : r;
}

static bool play_events(struct run *r, const struct replay *x)
{
    if (r->model.n_own_lines > 0)
        return play(r, x);
    run_begin(r, &(struct run_options){.plain = false});
    for (r->events = 0; r->events < x->reads.events && sim_step(r->sim, NS_NEVER) == SIM_RAN;)
        r->events++;
    return true;
}

/* The limit of records can amount to a gigabyte. If it is large, a first run counts the records that are needed. */
static struct run *played_for_events(const struct compiled *c, const struct replay *x)
{
    uint32_t records = c->sim.limits.records;
    if (records > 128 * SHORT_TRACE && !(c->model.n_own_lines > 0 && verdict_needs_trace(c))) {
        struct run *counted = new_with(c, x, SIM_NOTES, 0);
        const uint32_t needed = counted != NULL && play_events(counted, x) ? sim_listed(counted->sim) + 1 : 0;
        records = needed < records ? needed : records;
        run_free(counted);
    }
    struct run *r = records == 0 ? NULL : new_with(c, x, SIM_KEEP_TRACE | SIM_SHORT_TRACE | SIM_NOTES, 0);
    if (r != NULL)
        r->options &= ~(unsigned)SIM_SHORT_TRACE; /* a longer one would not help */
    return kept_if(r != NULL && sim_resize_trace(r->sim, records) && play_events(r, x), r);
}

static struct run *played(const struct compiled *c, const struct replay *x)
{
    if (x->reads.what == FOR_EVENTS)
        return played_for_events(c, x);
    if (x->reads.what >= FOR_FINDINGS) {
        struct run *r = unplayed(c, x);
        return kept_if(play(r, x), r);
    }
    if (x->reads.what == FOR_DIGEST && !verdict_needs_trace(c)) {
        struct run *r = new_with(c, x, SIM_DIGEST | SIM_NOTES, 0);
        if (r == NULL || (play(r, x) && sim_listed(r->sim) <= c->sim.limits.records))
            return r;
        run_free(r); /* only a kept trace stops at `limit records` */
    }
    struct run *r = played_for_trace(c, x);
    return kept_if(r == NULL || !reads_judgement(x) || complete_judgement(r), r);
}

/* Finding the tied lines (tied_lines.h) costs a run. A run that breaks no line does not depend on them, unless the
 * case has an `at end` line. */
static struct run *with_tied_lines(struct compiled *c, const struct replay *x,
                                   struct run *(*make)(const struct compiled *, const struct replay *))
{
    c->model.tied_lines.is_known = true;
    if (make == played && !has_end_line(c)) {
        struct run *r = played(c, x);
        if (r == NULL || (r->n_misses == 0 && !(r->judgement.damage & RULES_OF_FILE)))
            return r;
        run_free(r);
    }
    return find_tied_lines(c, &c->model.tied_lines) ? make(c, x) : NULL;
}

static struct run *open_run(const struct replay *x, struct run *(*make)(const struct compiled *, const struct replay *))
{
    static struct diags unread;
    struct diags *diags = x->diags != NULL ? x->diags : &unread;
    struct replayed_case *k = calloc(1, sizeof *k);
    struct run *r = NULL;
    unread.no_memory = false;
    if (k != NULL) {
        k->c = x->of.kind == CASE_BORROWED || x->of.kind == CASE_OWNED ? x->of.c : compile(k, &x->of, diags);
        k->compiled = x->of.kind == CASE_BORROWED ? NULL : k->c;
    } else if (x->of.kind == CASE_OWNED) {
        compiled_free(x->of.c);
    }
    if (k != NULL && k->c != NULL) {
        change_case(k, x);
        r = x->rules.kind != JUDGING_REFERENCE && may_have_tied_lines(k->c) ? with_tied_lines(changed(k), x, make)
                                                                            : make(k->c, x);
    }
    if (r != NULL) {
        r->replayed = k;
        r->is_cut = k->is_cut;
        return r;
    }
    diags->no_memory |= k == NULL || k->c != NULL;
    if (x->no_memory != NULL)
        *x->no_memory |= diags->no_memory;
    close_case(k);
    return NULL;
}

struct run *run_replay(const struct replay *x) { return open_run(x, played); }

struct run *run_new(const struct replay *x) { return open_run(x, unplayed); }
