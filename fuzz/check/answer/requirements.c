/* SPDX-License-Identifier: MIT
 *
 * requirements.c - finds the rules that apply to a design, and those that a replay breaks: see requirements.h.
 *
 * The list has the file's own rules, and the built-in rules that apply. For example, no-lost-job is listed only if some
 * program claims jobs. An unlisted rule is judged all the same, and joins the list if it breaks. So a short list
 * hides no harm. But only a listed requirement can be "not tested", which keeps a design from being SAFE.
 */
#include "fuzz/check/answer/requirements.h"

#include <string.h>

#include "fuzz/check/answer/ranking.h"
#include "fuzz/check/base/replay.h"
#include "model/granters.h"
#include "model/judge/rule.h"
#include "model/program/summary.h"
#include "model/queries/own_rule.h"
#include "model/tables/statement.h"

bool requirements_are_same(const struct requirement *a, const struct requirement *b)
{
    if (a->topic != b->topic || a->wanted != b->wanted)
        return false;
    if (a->topic == TOPIC_EFFECT || a->topic == TOPIC_DATA) {
        ASSERT(a->name != NULL && b->name != NULL);
        return strcmp(a->name, b->name) == 0;
    }
    return a->topic != TOPIC_LINE || a->line == b->line;
}

/* Finds the requirement, or adds it. */
static struct requirement *listed(struct answer *a, struct requirement r)
{
    for (struct requirement *known = a->requirements.row; known < LIST_END(&a->requirements); known++)
        if (requirements_are_same(known, &r))
            return known;
    r.rule = arena_text(&a->arena, r.rule, strlen(r.rule));
    if (r.name != NULL)
        r.name = arena_text(&a->arena, r.name, strlen(r.name));
    struct requirement *added = LIST_ADD(&a->arena, &a->requirements);
    *added = r;
    return added;
}

static struct requirement of_always(const struct expectation *e)
{
    return (struct requirement){
        .source = SOURCE_STATED, .topic = TOPIC_LINE, .wanted = ALWAYS_WANTED, .rule = "always", .line = e->line};
}

static struct requirement of_own_line(const struct model_plan *p, const struct own_line *l)
{
    const char *rule = rule_of(p, l->rule)->name;
    return (struct requirement){.source = SOURCE_STATED,
                                .topic = strcmp(rule, END_RULE) == 0 ? TOPIC_LINE : TOPIC_RULE,
                                .wanted = UINT64_C(1) << l->rule,
                                .rule = rule,
                                .line = l->line};
}

static enum requirement_source source_of(uint32_t rule, enum requirement_topic topic)
{
    if (rule == INV_AGREEMENT || rule == INV_ASSERTION)
        return SOURCE_STATED;
    bool assumed = rule == INV_NO_LOST_UPDATE ||
                   (RULES_OF_RESULTS >> rule & 1 &&
                    (topic == TOPIC_RULE || topic == TOPIC_EFFECT || topic == TOPIC_DATA));
    return assumed ? SOURCE_ASSUMED : SOURCE_IMPLIED;
}

static struct requirement of_rule(uint32_t rule, enum requirement_topic topic, const char *name)
{
    return (struct requirement){.source = source_of(rule, topic),
                                .topic = topic,
                                .wanted = UINT64_C(1) << rule,
                                .rule = invariant_table[rule].name,
                                .name = name};
}

/* --- what there is to watch -------------------------------------------------------------------------------------- */

/* Whether the design has anything that a rule applies to, such as a lock or a queue, and its name. */
struct watched {
    bool any;
    const char *name; /* NULL: there are several */
};

struct uses {
    struct watched lock, queue, granter, server, keyed_effect;
    bool reads, writes;
};

static void watch(struct watched *w, const char *name)
{
    w->name = !w->any || w->name == name ? name : NULL;
    w->any = true;
}

/* In a program that claims jobs, the job stands in for a missing key. */
static void watch_keyed_effects(const struct model_plan *p, struct ids program, struct watched *effects)
{
    const struct instr *first = &p->code[program.first], *end = first + program.n;
    bool claims_jobs = false;
    for (const struct instr *k = first; k < end; k++)
        claims_jobs |= step_claims_job(p, k);
    for (const struct instr *k = first; k < end; k++)
        if (step_is_keyed_effect(k) || (step_is(k, HAS_SIDE_EFFECT) && claims_jobs))
            watch(effects, p->sim->names->text[k->text]);
}

static struct uses find_uses(const struct design *d)
{
    const struct model_plan *p = &d->c->model;
    const char *const *names = p->sim->names->text;
    struct uses u = {0};
    struct subject subject;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++) {
        if (granters_of_step(p, k) != 0) {
            const char *name = names[granter_name(p, lowest_bit(granters_of_step(p, k)))];
            watch(step_claims_job(p, k) ? &u.queue : &u.lock, name);
            watch(&u.granter, name);
        }
        u.reads |= !step_is_from_protocol(k) && step_is(k, READS_DATA);
    }
    for (uint32_t client = 0; client < p->n_clients; client++)
        watch_keyed_effects(p, program_code(p, client), &u.keyed_effect);
    for (uint32_t i = 0; i < p->n_replica_sets; i++)
        watch(&u.server, names[p->replica_sets[i].name]);
    for (uint32_t i = 0; i < result_subjects(d->judge); i++) {
        result_subject(d->judge, i, &subject);
        u.writes |= !subject.is_effect && !subject.is_queue && subject.left_out != LEFT_UNWRITTEN;
    }
    return u;
}

static struct watched watched_by(const struct design *d, const struct uses *u, uint32_t rule)
{
    const struct result_scope *scope = result_scope(d->judge);
    const struct model_plan *p = &d->c->model;
    if (p->leadership != 0) { /* some step is `lead`. It takes the lock with the index leadership - 1 */
        bool has_terms = !p->locks[p->leadership - 1].tokenless;
        if ((rule == INV_NO_STALE_WRITE && u->writes) || (rule == INV_ONE_LEADER_PER_TERM && has_terms) ||
            (rule == INV_SINGLE_PRIMARY && (!has_terms || p->effects > 0)))
            return (struct watched){true, NULL};
    }
    switch (rule) {
    case INV_NO_STALE_WRITE: return (struct watched){u->granter.any && u->writes, u->granter.name};
    case INV_NO_LOST_UPDATE: return (struct watched){u->reads && u->writes && !scope->has_peers, NULL};
    case INV_NO_LOST_ACK:
    case INV_SINGLE_PRIMARY: return u->server;
    case INV_OWNER_COMPLETES:
    case INV_NO_LOST_JOB: return u->queue;
    case INV_EFFECT_ONCE: return u->keyed_effect;
    case INV_ONE_LEADER_PER_TERM:
        return (struct watched){rule_applies(&p->roster, rule) && u->lock.any && p->leadership == 0, NULL};
    case INV_SINGLE_GRANT:
    case INV_SINGLE_HOLDER:
    case INV_SINGLE_ACTOR:
    case INV_TOKEN_ORDER: return u->lock;
    case INV_AGREEMENT:
    case INV_ASSERTION: return (struct watched){plan_states(p) >> rule & 1, NULL};
    case INV_RIGHT_RESULT:
    case INV_NEVER_STUCK:
    case INV_ONLY_HOLDER_WORKS: return (struct watched){false, NULL}; /* list_results() has their parts */
    case INV_WHOLE_WORK: return (struct watched){scope->judges_whole_work, NULL};
    default: return (struct watched){d->c->signs >> rule & 1, NULL}; /* the case names it, as in `holds and RULE` */
    }
}

static void list_results(const struct design *d, const struct uses *u, rule_set judged, struct answer *a)
{
    struct subject s;
    if (judged >> INV_NEVER_STUCK & 1 && (u->granter.any || u->server.any))
        (void)listed(a, of_rule(INV_NEVER_STUCK, TOPIC_PROGRESS, u->granter.any ? u->granter.name : u->server.name));
    if (judged >> INV_ONLY_HOLDER_WORKS & 1 && d->c->model.leadership != 0)
        (void)listed(a, of_rule(INV_ONLY_HOLDER_WORKS, TOPIC_ONE_LEADER, NULL));
    for (uint32_t i = 0; judged >> INV_RIGHT_RESULT & 1 && i < result_subjects(d->judge); i++) {
        result_subject(d->judge, i, &s);
        const bool is_compared = s.left_out == LEFT_IN;
        if (is_compared && !s.is_queue && !s.expires && !s.is_saved)
            (void)listed(
                a, of_rule(INV_RIGHT_RESULT, s.is_effect ? TOPIC_EFFECT : TOPIC_DATA, d->c->sim.names->text[s.owner]));
    }
}

bool list_requirements(const struct design *d, struct answer *a)
{
    const struct compiled *c = d->c;
    const struct uses u = find_uses(d);
    const uint64_t judged = (design_harms(d, c) | WHOLE_WORK_WANTED) & ~(uint64_t)c->model.hidden_rules;
    for (uint32_t i = 0; i < c->n_expectations; i++)
        if (c->expectations[i].when == EXPECT_ALWAYS)
            (void)listed(a, of_always(&c->expectations[i]));
    for (uint32_t i = 0; i < c->model.n_own_lines; i++)
        (void)listed(a, of_own_line(&c->model, &c->model.own_lines[i]));
    for (uint32_t rule = 0; rule < INVARIANTS; rule++) {
        const struct watched w = watched_by(d, &u, rule);
        if (rule == INV_RIGHT_RESULT)
            list_results(d, &u, judged, a);
        if (c->ignored_rules >> rule & 1)
            listed(a, of_rule(rule, TOPIC_RULE, w.name))->state = REQUIREMENT_IGNORED;
        else if (judged >> rule & 1 && w.any)
            (void)listed(a, of_rule(rule, TOPIC_RULE, w.name));
    }
    return !a->arena.failed;
}

excuse_set requirement_excuses(const struct design *d, const struct requirement *r)
{
    if (d->c == NULL) /* real programs have no model, and no excuses */
        return 0;
    const struct model_plan *p = &d->c->model;
    const excuse_set *of = d->answer->reached.excused.of;
    const uint32_t rule = lowest_bit(r->wanted);
    excuse_set set = 0;
    struct subject s;
    if (!requirement_is_intact(r->state))
        return 0;
    if (r->topic == TOPIC_LINE)
        return of[for_line(r->line)];
    if (r->topic == TOPIC_RULE && rule < INVARIANTS)
        return of[for_rule((enum invariant)rule)];
    for (uint32_t i = 0; r->topic == TOPIC_RULE && i < p->n_own_lines; i++)
        set |= p->own_lines[i].rule == rule ? of[for_line(p->own_lines[i].line)] : 0;
    for (uint32_t i = 0; (r->topic == TOPIC_EFFECT || r->topic == TOPIC_DATA) && i < result_subjects(d->judge); i++) {
        result_subject(d->judge, i, &s);
        if (s.is_effect == (r->topic == TOPIC_EFFECT) && strcmp(p->sim->names->text[s.owner], r->name) == 0)
            set |= of[for_subject(i)];
    }
    return set;
}

/* --- what a run breaks ------------------------------------------------------------------------------------------- */

static struct requirement broken_by(const struct run *r, uint32_t rule)
{
    if (rule >= INVARIANTS)
        return of_own_line(&r->model, r->evidence[rule - INVARIANTS].breach.line);
    if (!(RULES_OF_BAD_ENDS >> rule & 1))
        return of_rule(rule, TOPIC_RULE, NULL);
    if (r->result.kind == RESULT_LATE_EFFECT)
        return of_rule(rule, TOPIC_EFFECT_UNDER_LOCK, r->c->sim.names->text[r->result.about]);
    if (r->result.kind == RESULT_REFUSED_WORK)
        return of_rule(rule, TOPIC_WORK_UNDER_LOCK, r->c->sim.names->text[r->result.about]);
    if (r->result.kind == RESULT_STUCK)
        return of_rule(rule, TOPIC_PROGRESS, NULL);
    if (r->result.kind == RESULT_STALE_WORK)
        return of_rule(rule, TOPIC_ONE_LEADER, r->result.of_semaphore ? r->c->sim.names->text[r->result.about] : NULL);
    return of_rule(rule, r->result.differs.place.kind == PLACE_EFFECT ? TOPIC_EFFECT : TOPIC_DATA,
                   r->c->sim.names->text[r->result.about]);
}

static bool all_faults_have_ended(const struct cell_run *x)
{
    for (uint32_t i = 0; i < x->c->sim.n_faults; i++)
        if (x->c->sim.faults[i].duration == NS_NEVER)
            return false;
    return !sim_faults_outstanding(x->r->sim);
}

bool mark_broken(struct answer *a, const struct design *d, enum row row, const struct check_cell *cell)
{
    const struct requirement no_error = {
        .source = SOURCE_IMPLIED, .topic = TOPIC_NO_ERROR, .wanted = ERRORS_WANTED, .rule = "error"};
    bool any_new = false;
    struct cell_run x = design_replay(d, cell);
    for (uint32_t i = 0; x.r != NULL && i < x.r->n_violations; i++) {
        uint32_t rule = x.r->violation[i].invariant;
        /* A replay knows no excuse for a fault that never ends. So only the search can say that it loses a job,
         * or breaks a rule of the file. A run without faults needs no such excuse. */
        const char *name = rule_of(&x.c->model, rule)->name;
        const bool may_have_excuse = x.c->sim.n_faults > 0 && (rule >= INVARIANTS || rule == INV_NO_LOST_JOB);
        const bool is_reported_by_search = RULE_BIT(rule) == cell->rule_bit;
        bool counts = !may_have_excuse || is_reported_by_search ||
                      (strcmp(name, END_RULE) == 0 && all_faults_have_ended(&x));
        if ((x.harms >> rule & 1 && counts && cell->kind == CELL_HARM) ||
            (rule == INV_WHOLE_WORK && cell->kind == CELL_HALF_DONE)) {
            struct requirement *r = listed(a, broken_by(x.r, rule));
            any_new |= requirement_break(r, row, cell);
            r->has_mixed_rows |= r->topic == TOPIC_DATA && place_is_hash(x.r->result.differs.place);
        }
    }
    for (uint32_t i = 0; x.r != NULL && x.always_false && i < x.r->n_misses; i++) {
        const struct expectation *e = &x.c->expectations[x.r->misses[i].expectation];
        if (e->when == EXPECT_ALWAYS)
            any_new |= requirement_break(listed(a, of_always(e)), row, cell);
    }
    if (x.fails)
        any_new |= requirement_break(listed(a, no_error), row, cell);
    cell_run_free(&x);
    return any_new;
}

/* --- runs that no search for a single requirement plays ---------------------------------------------------------- */

/* A run records one violation of each rule, and all `at end` lines are one rule. */
static bool violates_line(const struct cell_run *x, const struct own_line *l)
{
    if (!(x->harms >> l->rule & 1))
        return false;
    return x->r->evidence[l->rule - INVARIANTS].breach.line->line == l->line ||
           (l->when == OWN_END && !own_end_line_holds(x->r->sim, l));
}

/* A search may have an excuse for a deadline or an `at end` line that the replay of its faults does not know. Then the
 * requirement is undecided, unless the fault is single: its own search has tried those. */
static void mark_lines(struct answer *a, const struct design *d, enum row row, const struct check_cell *cell)
{
    struct cell_run x = design_replay(d, cell);
    for (uint32_t i = 0; x.r != NULL && i < x.r->model.n_own_lines; i++) {
        const struct own_line *l = &x.r->model.own_lines[i];
        if (!violates_line(&x, l))
            continue;
        struct requirement *r = listed(a, of_own_line(&x.r->model, l));
        if (r->state == REQUIREMENT_BROKEN)
            continue;
        if (cell->own_faults || (l->when != OWN_END && l->within == 0))
            (void)requirement_break(r, row, cell);
        else if (row == ROW_SEVERAL)
            r->state = REQUIREMENT_UNDECIDED;
    }
    cell_run_free(&x);
}

static void mark_example(struct answer *a, const struct design *d, enum row row, const struct check_cell *cell)
{
    struct check_cell *kept = cell->kind == CELL_HARM ? arena_alloc(&a->arena, sizeof *kept) : NULL;
    if (kept == NULL || a->arena.failed)
        return;
    *kept = *cell;
    (void)mark_broken(a, d, row, kept);
    mark_lines(a, d, row, kept);
}

static bool all_stated_are_broken(const struct answer *a)
{
    for (const struct requirement *r = a->requirements.row; r < LIST_END(&a->requirements); r++)
        if (r->source == SOURCE_STATED && r->state != REQUIREMENT_BROKEN)
            return false;
    return true;
}

static bool some_stated_is_open(const struct answer *a)
{
    for (const struct requirement *r = a->requirements.row; r < LIST_END(&a->requirements); r++)
        if (r->source == SOURCE_STATED && r->state == REQUIREMENT_UNDECIDED)
            return true;
    return false;
}

void mark_broken_by_other_runs(struct answer *a, const struct design *d)
{
    if (all_stated_are_broken(a))
        return;
    for (uint64_t left = d->cell[ROW_OWN_FAULTS].kind == CELL_HARM ? d->cases : 0; left != 0; left &= left - 1) {
        struct check_cell cell = {.own_faults = true, .own_case = lowest_bit(left)};
        judge_cell(d, &cell);
        if (cell.faults > 0)
            mark_example(a, d, ROW_OWN_FAULTS, &cell);
    }
    mark_example(a, d, ROW_SEVERAL, &d->cell[ROW_SEVERAL]);
    /* The searches for single requirements may have ended early, before they came to these examples. */
    for (uint32_t row = 0; row < ROW_OWN_FAULTS && some_stated_is_open(a); row++)
        mark_example(a, d, row, &d->cell[row]);
}
