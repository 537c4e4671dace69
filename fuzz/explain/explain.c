/* SPDX-License-Identifier: MIT
 *
 * explain.c - see explain.h. What is explained, and in which order the facts are gathered.
 *
 * Of several rules that broke the one that the case names first is explained: that is what its author means. Of those
 * that no case names, the one that broke first: a consequence does not explain its cause.
 */
#include "fuzz/explain/explain.h"

#include <stdlib.h>
#include <string.h>

#include "fuzz/explain/explain_part.h"
#include "scenarios/src/runner/judgement.h"

/* --- what is explained ------------------------------------------------------------------------- */

/* Where the case's line names it; behind all others where it does not. */
static uint32_t place_on_case_line(const struct compiled *c, uint32_t invariant)
{
    for (uint32_t i = 0; i < c->n_expected; i++)
        if (c->expected[i].rules >> invariant & 1)
            return i;
    return c->n_expected;
}

static bool comes_first(const struct run *r, const struct violation *a, const struct violation *b)
{
    uint32_t named = place_on_case_line(r->c, a->invariant), other = place_on_case_line(r->c, b->invariant);
    return named != other ? named < other : a->record < b->record;
}

static bool choose_rule(struct explanation *x)
{
    const struct run *r = x->run;
    bool found = false;
    for (uint32_t i = 0; i < r->n_violations; i++) {
        const bool is_asked = x->base.about >> r->violation[i].invariant & 1;
        if (!is_asked && (!run_counts(r, i) || (found && !comes_first(r, &r->violation[i], &r->violation[x->index]))))
            continue;
        found = true;
        x->index = i;
        x->invariant = r->violation[i].invariant;
        if (is_asked)
            break;
    }
    return found;
}

/* The first miss of an `always` line, or of any. */
static bool choose_miss(struct explanation *x, bool always)
{
    const struct run *r = x->run;
    bool found = false;
    for (uint32_t i = 0; i < r->n_misses; i++) {
        const struct miss *m = &r->misses[i];
        bool is_always = r->c->expectations[m->expectation].when == EXPECT_ALWAYS;
        if (is_always != always || (!is_always && !r->plain) || (found && r->misses[x->index].at <= m->at))
            continue;
        found = true;
        x->index = i;
        x->invariant = is_always ? RULES + m->expectation : NONE32;
    }
    return found;
}

static void choose(struct explanation *x)
{
    x->invariant = NONE32;
    if (choose_rule(x))
        x->what = EXPLAINED_RULE;
    else if (choose_miss(x, true))
        x->what = EXPLAINED_ALWAYS;
    else if (x->run->verdict == VERDICT_ERROR)
        x->what = EXPLAINED_END;
    else if (choose_miss(x, false))
        x->what = EXPLAINED_EXPECTATION;
    else
        x->what = EXPLAINED_HOLDS;
}

/* --- life ------------------------------------------------------------------------------------------ */

/* Whether a node begins to lead, or one of the verdict's two leaders gets their lock. */
static bool makes_leader(const struct model_plan *p, const struct record *r, const struct result_verdict *v)
{
    if (r->verb != V_ACQUIRES || r->object != v->about)
        return r->verb == V_TAKES_LEAD;
    const name_id node = record_node(p, r);
    return node == v->leaders[0] || node == v->leaders[1];
}

static bool changes_place(const struct model_plan *p, const struct record *r, const struct result_verdict *v)
{
    const struct result_place place = v->differs.place;
    if (v->kind == RESULT_STUCK)
        return r->verb == V_GRANTS;
    if (v->kind == RESULT_STALE_WORK)
        return makes_leader(p, r, v);
    if (v->kind == RESULT_REFUSED_WORK)
        return false;
    switch ((enum place_kind)place.kind) {
    case PLACE_EFFECT:
        return r->verb == V_EFFECTS && r->field[EFFECTS_VALUE] == place.index &&
               (place.tag == TAG_NONE || r->field[EFFECTS_KEY] == place.key || r->field[EFFECTS_JOB] == place.key);
    case PLACE_KEY:
        return (r->verb == V_COMMITS || r->verb == V_REMOVES) &&
               r->field[COMMITS_KEY] == p->registers[place.index].name;
    case PLACE_CELL:
    case PLACE_COUNT:
        for (uint32_t i = 0; i < p->tables[place.index].rows && r->verb == V_SETS; i++)
            if (r->object == p->cells[cell_at(p, p->tables[place.index].first_row + i, place.column)].name)
                return true;
        return false;
    case PLACE_LINKS:
        if (place_is_in_store(place))
            return r->verb == V_COMMITS && r->field[COMMITS_KEY] == p->registers[place.index].name;
        [[fallthrough]];
    case PLACE_ROW_CONTENTS: return (r->verb == V_ADDS || r->verb == V_SETS) && r->actor == v->about;
    default: return (r->verb == V_ADDS || r->verb == V_ERASES) && r->actor == v->about;
    }
}

uint32_t explain_last_change(const struct run *run, struct result_place place)
{
    struct subject subject;
    uint32_t n;
    const struct record *trace = sim_trace(run->sim, &n);
    result_subject(run->judge, result_subject_of(run->judge, place), &subject);
    const struct result_verdict of_place = {.kind = RESULT_WRONG, .about = subject.owner, .differs.place = place};
    while (n > 0 && !(place.kind == PLACE_JOB ? trace[n - 1].verb == V_DEAD_LETTERS
                                              : changes_place(&run->model, &trace[n - 1], &of_place)))
        n--;
    return n;
}

/* The first record in which a node acknowledges a job after its SIGTERM or its exception. 0: there is none. */
static uint32_t acknowledged_in_cleanup(const struct run *run)
{
    uint32_t n;
    const struct record *trace = sim_trace(run->sim, &n);
    for (uint32_t i = 0; i < n; i++) {
        const bool is_cut_short = trace[i].verb == V_FAILED &&
                                  (trace[i].object == run->model.error_name[ERR_SIGTERM] ||
                                   trace[i].object == run->model.error_name[ERR_EXCEPTION]);
        const name_id node = is_cut_short ? record_node(&run->c->model, &trace[i]) : NONE16;
        for (uint32_t k = i + 1; is_cut_short && k < n && !(trace[k].verb == V_GRANTS && trace[k].object == node); k++)
            if (trace[k].verb == V_FINISHES && trace[k].object == node)
                return k + 1;
    }
    return 0;
}

/* The first work in the verdict's line that follows a failure of its worker, and that failure. Without any failure,
 * it is the worker's last work in that line. */
static void find_refused_work(const struct run *run, struct violation *v)
{
    uint32_t n, failure = 0;
    const struct record *trace = sim_trace(run->sim, &n);
    for (uint32_t i = 0; i < n && v->other == 0; i++) {
        if (record_node(&run->model, &trace[i]) != run->result.asker)
            continue;
        if (trace[i].verb == V_FAILED || trace[i].verb == V_ACQUIRES) {
            failure = trace[i].verb == V_FAILED ? i + 1 : 0;
        } else if (trace[i].line == run->result.line) {
            v->record = i + 1;
            v->other = failure;
        }
    }
}

/* A result is judged at the end, and no event breaks its rule. So the story leads to the last two changes of the place
 * that differs. If nothing changed it, the story leads to a job that was acknowledged unfinished, to the last crash
 * or dead job, or else to the first failure. A refusal counts least, because an idle poll is one. */
static void find_result_records(struct run *run, struct violation *v)
{
    uint32_t n, failure = v->record, weight = 0;
    const struct record *trace = sim_trace(run->sim, &n);
    v->record = v->other = 0;
    for (uint32_t i = 0; i < n; i++) {
        uint32_t its = trace[i].verb == V_CRASHES || trace[i].verb == V_DEAD_LETTERS ? 3 + i
                       : trace[i].verb != V_FAILED                                   ? 0
                       : trace[i].object == run->model.error_name[ERR_REFUSED]       ? 1
                                                                                     : 2;
        failure = its > weight ? i + 1 : failure;
        weight = its > weight ? its : weight;
        if (changes_place(&run->model, &trace[i], &run->result)) {
            v->other = v->record;
            v->record = i + 1;
        }
    }
    if (run->result.kind == RESULT_REFUSED_WORK)
        find_refused_work(run, v);
    if (v->record == 0)
        v->record = acknowledged_in_cleanup(run);
    v->record = v->record != 0 ? v->record : failure;
}

static bool play(struct explaining *e, const struct scenario *s, struct diags *diags)
{
    struct explanation *x = e->x;
    const struct run_options options = {.plain = x->base.without == 0 && x->base.put_back == 0 && x->base.n == 0};
    x->c = scenario_compile(s, x->case_index, x->base.without, x->base.put_back, diags);
    if (x->c == NULL)
        return false;
    struct replay replay = {.of = CASE_COMPILED(x->c),
                            .rules = {.is_changed = !options.plain, .judges_result = true, .asks_about_ending = true},
                            .reads.what = FOR_JUDGEMENT};
    x->run = run_replay(&replay);
    uint32_t rule = x->run == NULL ? NONE32 : result_rule(x->run->result.kind);
    if (rule != NONE32 && (rule != INV_WHOLE_WORK || x->base.half_done) && !choose_rule(x) && !choose_miss(x, true)) {
        replay.rules.signs = x->signs = RULE_BIT(rule);
        run_free(x->run);
        x->run = run_replay(&replay);
    }
    e->no_memory = x->run == NULL || !steps_record(&x->steps, x->run, &options, &x->arena);
    for (uint32_t i = 0; !e->no_memory && i < x->run->n_violations; i++)
        if (RULES_OF_RESULTS >> x->run->violation[i].invariant & 1)
            find_result_records(x->run, &x->run->violation[i]);
    return !e->no_memory;
}

static struct explanation *give_up(struct explaining *e, struct diags *diags)
{
    diags->no_memory |= e->no_memory || e->x->arena.failed;
    explain_free(e->x);
    return NULL;
}

struct explanation *explain_new(const struct scenario *s, uint32_t case_index, const struct change *change,
                                struct diags *diags)
{
    struct explaining e = {.x = calloc(1, sizeof *e.x)};
    *diags = (struct diags){0};
    if (e.x == NULL) {
        diags->no_memory = true;
        return NULL;
    }
    e.x->scenario = s;
    e.x->case_index = case_index;
    e.x->base = *change;
    e.x->decided_by = -1;
    e.x->decided_in = e.x->no_return = e.x->nearest.fault = NONE32;
    if (change->n > 0)
        s = e.x->revised = scenario_revised(s, change->revision, change->n, diags);
    if (s == NULL || !play(&e, s, diags))
        return give_up(&e, diags);
    choose(e.x);
    failover_read(&e.x->failover, e.x->run, e.x->what == EXPLAINED_RULE ? &e.x->run->violation[e.x->index] : NULL,
                  &e.x->arena);
    explain_faults(&e);
    if (change->depth == EXPLAIN_ALL || e.x->c->model.n_sends > 0)
        explain_gates(&e);
    explain_cures(&e);
    if (change->depth == EXPLAIN_ALL)
        explain_windows(&e);
    explain_pairs(&e);
    explain_chain(&e);
    explain_diagnosis(&e);
    return e.no_memory || e.x->arena.failed ? give_up(&e, diags) : e.x;
}

void explain_free(struct explanation *x)
{
    if (x == NULL)
        return;
    run_free(x->run);
    compiled_free(x->c);
    scenario_free(x->revised);
    arena_free(&x->arena);
    free(x);
}
