/* SPDX-License-Identifier: MIT
 *
 * judgement.c - gives each finding of a run its severity, lists what was left unjudged, and says what each
 * command counts. judgement.h defines the terms.
 *
 * judge() collects the violations, the verdict on the result, the first false `always` line and any error. For each,
 * severity_under() combines the rule with its circumstances. The run's severity is the worst of them.
 */
#include "scenarios/src/runner/judgement.h"

#include "model/clients/served.h"
#include "model/program/components.h"
#include "model/program/summary.h"
#include "model/queries/query.h"
#include "model/queries/workers_left.h"
#include "scenarios/src/runner/run_end.h"

/* --- the findings of a run ------------------------------------------------------------------------------------- */

/* Adds the circumstances of the case to those of the lock. The promises of a lock without data matter only because
 * they keep a second holder out, so breaking them is no harm in a file that accepts a second holder. */
static uint32_t circumstances_in_case(const struct compiled *c, uint32_t rule, uint32_t of_lock)
{
    uint32_t circumstances = of_lock;
    if (c->ignored_rules >> INV_SINGLE_HOLDER & 1 && severity_under(rule, 0) == SEVERITY_BROKEN_PROMISE)
        circumstances &= ~(uint32_t)OF_LOCK_WITHOUT_DATA;
    if (c->is_lesson)
        circumstances |= IN_LESSON;
    if (c->model.language >= 2)
        circumstances |= IN_LANGUAGE_2;
    if (c->required >> rule & 1)
        circumstances |= REQUIRED_BY_CASE;
    return circumstances;
}

/* Nearly every run has the skew that the file allows, so that excuses nothing. A suspension still does. */
static bool is_only_skewed(const struct run *r, uint16_t thread)
{
    const struct sim_plan *plan = &r->c->sim;
    return skew_bound(r->c, plan->processes[plan->threads[thread].process].machine) > 0 &&
           !(sim_condition(r->sim, thread) & CONDITION_SUSPENDED) &&
           thread_clock(r->sim, thread, CLOCK_MONOTONIC) == thread_clock(r->sim, thread, CLOCK_BOOTTIME);
}

/* Whether a wall clock has stepped in the component of the lock that the violation is about. */
static bool has_stepped_clock(const struct run *r, const struct violation *v)
{
    const struct model_plan *p = &r->model;
    const uint16_t lock = query_resource_of(r->sim, v);
    uint64_t among = ALL_PROCESSES;
    const uint16_t service = lock == NONE16 ? NONE16 : service_of_resource(&p->roster, lock);
    if (service < p->n_services)
        among = processes_in(p, component_of(p, p->sim->threads[p->services[service].thread].process));
    for (uint16_t thread = 0; thread < (uint16_t)r->c->sim.n_threads; thread++)
        if (among & process_bit(r->c->sim.threads[thread].process) &&
            sim_condition(r->sim, thread) & CONDITION_STEPPED && !is_only_skewed(r, thread))
            return true;
    return false;
}

static uint32_t circumstances_of(const struct run *r, const struct violation *v, bool has_result)
{
    const struct severity_row *row = &severity_table[v->invariant];
    uint32_t circumstances = circumstances_in_case(
        r->c, v->invariant, circumstances_of_lock(&r->model.roster, query_resource_of(r->sim, v)));
    if (has_result && r->result.excused >> v->invariant & 1)
        circumstances |= WITH_ONLY_RESULT;
    if (row->excused_by & WITH_CLOCK_STEP && r->c->excuses_clock_steps && has_stepped_clock(r, v) &&
        excuse(r->model.excused, EXCUSE_CLOCK_STEP, DEFECT_LATE, for_rule((enum invariant)v->invariant)))
        circumstances |= WITH_CLOCK_STEP;
    return circumstances & (row->raised_by | row->excused_by);
}

/* Adds a finding. is_open: only a comparison of results that could not be made would tell whether it is harm. */
static void add(struct judgement *j, struct run_finding f, bool is_open)
{
    f.severity = severity_under(f.rule, f.circumstances);
    if (is_open && f.severity == SEVERITY_HARM)
        f.severity = SEVERITY_NOT_COMPARED;
    f.is_failure |= f.severity >= SEVERITY_HALF_DONE;
    j->finding[j->n++] = f;
    j->damage |= RULE_BIT(f.rule) & usual_harms();
    if (f.severity > j->severity)
        j->severity = f.severity;
    if (f.severity == SEVERITY_HARM)
        j->harms |= RULE_BIT(f.rule);
}

static struct run_finding finding_at(uint32_t rule, ns at)
{
    return (struct run_finding){.rule = rule, .violation = NONE32, .at = at};
}

static ns first_false_always(const struct run *r)
{
    const struct miss *misses;
    ns first = NS_NEVER;
    for (uint32_t i = 0, n = jury_misses(r->jury, &misses); i < n; i++)
        if (r->c->expectations[misses[i].expectation].when == EXPECT_ALWAYS && misses[i].at < first)
            first = misses[i].at;
    return first;
}

static void judge(const struct run *r, const struct violation *v, uint32_t n, bool has_result, struct judgement *out)
{
    out->severity = SEVERITY_NONE;
    out->harms = out->damage = out->questions = out->n = 0;
    for (uint32_t i = 0; i < n; i++) {
        struct run_finding f = {.rule = v[i].invariant, .violation = i, .at = v[i].at};
        f.is_failure = r->counted >> f.rule & 1;
        if (f.rule < INVARIANTS)
            f.circumstances = circumstances_of(r, &v[i], has_result);
        add(out, f, has_result && r->result.unproved >> f.rule & 1);
    }
    const uint32_t of_result = has_result ? result_rule(r->result.kind) : NONE32;
    /* A warning that the case names in `signs` is already among the violations. */
    if (of_result != NONE32 && !((r->c->signs | r->model.hidden_rules) >> of_result & 1)) {
        add(out, finding_at(of_result, sim_now(r->sim)), false);
        out->questions |= of_result == INV_WHOLE_WORK ? RULE_BIT(ASKS_HALF_DONE) : 0;
    }
    if (has_result && r->result.ending != NULL)
        out->questions |= RULE_BIT(ASKS_ENDING);
    if (has_result && r->result.may_be_wrong)
        add(out, finding_at(r->result.probe_is_open ? INV_ONLY_HOLDER_WORKS : INV_RIGHT_RESULT, sim_now(r->sim)), true);
    if (r->c->n_expectations > 0 && first_false_always(r) != NS_NEVER)
        add(out, finding_at(RULE_ALWAYS, first_false_always(r)), false);
    if (run_has_error(r))
        add(out, finding_at(RULE_ERROR, sim_now(r->sim)), false);
}

void judge_run(struct run *r) { judge(r, r->violation, r->n_violations, true, &r->judgement); }

void judge_run_so_far(const struct run *r, bool has_result, struct judgement *out)
{
    const struct violation *v;
    const uint32_t n = run_broken(r, &v);
    judge(r, v, n, has_result, out);
}

const struct run_finding *worst_finding(const struct judgement *j)
{
    for (uint32_t i = 0; i < j->n; i++)
        if (j->finding[i].severity == j->severity)
            return &j->finding[i];
    return NULL;
}

const char *judged_rule_name(const struct compiled *c, uint32_t rule)
{
    if (rule < RULES)
        return rule_of(&c->model, rule)->name;
    return rule == RULE_ERROR ? "error" : "always";
}

/* --- the whole judgement --------------------------------------------------------------------------------------- */

/* Renewals can keep a deadlocked run going up to a limit, and then it has no result. So it is ended earlier. */
static bool judge_deadlock(struct run *r)
{
    if (r->end == END_FAILED || n_grantable(&r->model) < 2 || r->broken_at_end & RULES_OF_RESULTS)
        return true;
    r->compared = REPLAY(CASE_COMPILED(r->c), .end = ENDS_AT(end_before_limit(r)),
                         .rules = {.is_changed = true, .judges_result = true});
    if (r->compared == NULL)
        return false;
    if (r->compared->result.n_deadlocked == 0) {
        run_free(r->compared);
        r->compared = NULL;
    } else if (r->compared->judgement.harms & ~r->judgement.harms & RULE_BIT(INV_NEVER_STUCK)) {
        add(&r->judgement, finding_at(INV_NEVER_STUCK, r->compared->end_ns), false);
    }
    return true;
}

/* Comparing a result takes further runs. They are skipped where no result can change the severity. False: no memory. */
bool complete_judgement(struct run *r)
{
    const rule_set certain = (usual_harms() | RULE_BIT(INV_NO_LOCK_FOREVER)) & ~rules_excused_by(WITH_ONLY_RESULT);
    if (r->judge != NULL && r->verdict != VERDICT_ERROR)
        return true;
    if (r->model.native != NULL && r->model.n_services == 0 && r->model.effects == 0) /* it has no data */
        return true;
    if (r->verdict == VERDICT_ERROR || !(r->options & SIM_KEEP_TRACE) || r->judgement.harms & certain & ~ALWAYS_WANTED)
        return judge_deadlock(r);
    r->compared = REPLAY(CASE_COMPILED(r->c),
                         .rules = {.is_changed = true, .judges_result = true, .asks_about_ending = true});
    if (r->compared != NULL && r->compared->n_violations == r->n_violations) /* nodes in C may not repeat a run */
        r->judgement = r->compared->judgement;
    return r->compared != NULL;
}

/* Whether the line is judged only when something triggers it, and not in every state. */
static bool needs_trigger(const struct own_line *l) { return l->when != OWN_ALWAYS || l->within > 0; }

/* A follower may never set what a leader sets, so a value on any node will do. */
const struct visible_plan *variable_without_value(const struct model_plan *p, const uint8_t *ran, uint32_t expr)
{
    for (; p->n_visible > 0 && expr != NONE32 && p->exprs[expr].code != EX_END; expr++) {
        if (p->exprs[expr].code != EX_VISIBLE)
            continue;
        const struct visible_plan *v = &p->visible[p->exprs[expr].arg];
        bool had_value = false;
        for (const struct visible_plan *any = p->visible; any < p->visible + p->n_visible; any++)
            had_value |= any->variable == v->variable && ran[ran_visible(p, any)] & RAN_HAD_VALUE;
        if (!had_value || !(ran[ran_visible(p, v)] & RAN_PUBLISHED))
            return v;
    }
    return NULL;
}

static bool reads_raced(const struct model_plan *p, const uint8_t *ran, uint32_t expr)
{
    for (; p->n_visible > 0 && expr != NONE32 && p->exprs[expr].code != EX_END; expr++)
        if (p->exprs[expr].code == EX_VISIBLE && ran[ran_visible(p, &p->visible[p->exprs[expr].arg])] & RAN_RACED)
            return true;
    return false;
}

uint32_t next_raced_line(const struct compiled *c, const uint8_t *ran, rule_set rules, uint32_t after)
{
    const struct model_plan *p = &c->model;
    uint32_t next = NONE32;
    for (const struct own_line *l = p->own_lines; l != NULL && l < p->own_lines + p->n_own_lines; l++)
        if (rules >> l->rule & 1 && !needs_trigger(l) && l->line > after && l->line < next &&
            reads_raced(p, ran, l->expr))
            next = l->line;
    for (const struct expectation *e = c->expectations; e != NULL && e < c->expectations + c->n_expectations; e++)
        if (rules & ALWAYS_WANTED && e->when == EXPECT_ALWAYS && e->line > after && e->line < next &&
            reads_raced(p, ran, e->expr))
            next = e->line;
    return next;
}

/* An `expect` step may stand in a branch that is meant never to run. So if any has run, all count as judged. */
uint32_t next_unjudged_line(const struct compiled *c, const uint8_t *ran, rule_set rules, uint32_t after)
{
    const struct model_plan *p = &c->model;
    uint32_t next = NONE32;
    for (uint32_t pc = 0; rules & ~p->hidden_rules & RULE_BIT(INV_ASSERTION) && pc < p->n_code; pc++) {
        const struct instr *k = &p->code[pc];
        if (k->op == OP_EXPECT && ran[pc] != 0) {
            next = NONE32;
            break;
        }
        if (k->op == OP_EXPECT && k->line > after && k->line < next)
            next = k->line;
    }
    for (uint32_t i = 0; i < p->n_own_lines; i++) {
        const struct own_line *l = &p->own_lines[i];
        if (!(rules >> l->rule & 1) || l->line <= after || l->line >= next)
            continue;
        if ((needs_trigger(l) && !(ran[ran_trigger(p, i)] & RAN_JUDGED)) ||
            variable_without_value(p, ran, l->expr) != NULL)
            next = l->line;
    }
    for (const struct expectation *e = c->expectations; e != NULL && e < c->expectations + c->n_expectations; e++)
        if (rules & ALWAYS_WANTED && e->when == EXPECT_ALWAYS && e->line > after && e->line < next &&
            variable_without_value(p, ran, e->expr) != NULL)
            next = e->line;
    const uint32_t raced = next_raced_line(c, ran, rules, after);
    return raced < next ? raced : next;
}

struct caveat unjudged_line_caveat(const struct compiled *c, const uint8_t *ran, uint32_t line)
{
    uint32_t rank = 0;
    for (uint32_t pc = 0; pc < c->model.n_code; pc++)
        rank += c->model.code[pc].op == OP_EXPECT && c->model.code[pc].line < line;
    for (uint32_t i = 0; i < c->model.n_own_lines; i++)
        rank += c->model.own_lines[i].line < line;
    for (uint32_t i = 0; i < c->n_expectations; i++)
        rank += c->expectations[i].line < line;
    const bool is_raced = next_raced_line(c, ran, UINT64_MAX, line - 1) == line;
    return (struct caveat){is_raced ? CAVEAT_RACED : CAVEAT_NEVER_JUDGED, .line = line, .rank = rank};
}

uint32_t run_unjudged_line(const struct run *r, uint32_t after)
{
    if (r->verdict == VERDICT_ERROR || r->model.ran == NULL)
        return NONE32;
    return next_unjudged_line(r->c, r->model.ran, ~r->judgement.harms, after);
}

/* Dead workers are a caveat only in a seeded run. If the user wrote each fault, a worker's death is intended. */
caveat_set run_unjudged(const struct run *r)
{
    caveat_set kinds = run_unjudged_line(r, 0) != NONE32 ? CAVEAT_BIT(CAVEAT_NEVER_JUDGED) : 0;
    if (r->verdict != VERDICT_HOLDS)
        return kinds;
    if (r->judgement.severity == SEVERITY_NOT_COMPARED || !(r->options & SIM_KEEP_TRACE))
        kinds |= CAVEAT_BIT(CAVEAT_RESULT_OPEN);
    if (run_of_result(r)->result.lacks_reference && run_of_result(r)->result.kind == RESULT_NOT_COMPARED)
        kinds |= CAVEAT_BIT(CAVEAT_NO_REFERENCE);
    for (uint32_t i = 0; i < r->n_undecided; i++)
        kinds |= r->undecided[i].why == WHY_OLD_TERM ? CAVEAT_BIT(CAVEAT_OLD_TERM) : 0;
    for (uint32_t i = 0; r->c->sim.is_seeded && i < r->model.n_clients; i++)
        kinds |= work_has_died(m_of(r->sim), (uint16_t)i) ? CAVEAT_BIT(CAVEAT_NO_WORKER) : 0;
    kinds |= caveats_of_mishaps(query_mishaps(r->sim));
    kinds |= rules_hidden_by_servers(r->c, 0, r->model.ran) != 0 ? CAVEAT_BIT(CAVEAT_SERVED) : 0;
    return served_unanswered(m_of(r->sim)) != NULL ? kinds | CAVEAT_BIT(CAVEAT_UNANSWERED) : kinds;
}

/* The names of the nodes whose work has died, as in "w1 w2". */
static const char *dead_nodes(struct arena *arena, const struct run *r)
{
    const struct sim_plan *plan = &r->c->sim;
    struct text names = {0};
    for (uint32_t node = 0; node < plan->n_machines; node++) {
        bool has_died = false;
        for (uint32_t i = 0; i < r->model.n_clients; i++)
            has_died |= plan->processes[process_of_client(&r->model, i)].machine == node &&
                        work_has_died(m_of(r->sim), (uint16_t)i);
        text_add(&names, has_died && names.n > 0 ? " " : "");
        text_add(&names, has_died ? plan->names->text[plan->machines[node].name] : "");
    }
    return text_to_arena(&names, arena);
}

void caveats_add_run(struct arena *arena, struct caveats *all, const struct run *r, caveat_set kinds)
{
    for (caveat_set left = kinds & run_unjudged(r); left != 0; left &= left - 1) {
        struct caveat c = {.kind = (enum caveat_kind)lowest_bit(left)};
        if (c.kind == CAVEAT_UNANSWERED)
            c.name = r->c->sim.names->text[r->model.served->kind_name[served_unanswered(m_of(r->sim))->kind]];
        if (c.kind == CAVEAT_NO_WORKER)
            c.name = dead_nodes(arena, r);
        if (c.kind == CAVEAT_SERVED)
            caveats_add_rules(arena, all, c.kind, rules_hidden_by_servers(r->c, 0, r->model.ran));
        else if (c.kind != CAVEAT_NEVER_JUDGED)
            caveats_add(arena, all, c);
        while (c.kind == CAVEAT_NEVER_JUDGED && (c.line = run_unjudged_line(r, c.line)) != NONE32)
            caveats_add(arena, all, unjudged_line_caveat(r->c, r->model.ran, c.line));
    }
}

/* --- what each command counts ---------------------------------------------------------------------------------- */

static const struct threshold_row {
    bool by_severity; /* else all failures and protocol rules count, and the warnings that the case names */
    rule_set besides; /* rules that count in either case */
} threshold_table[THRESHOLDS] = {
    [THRESHOLD_RUN] = {false, ALWAYS_WANTED},
    [THRESHOLD_GRADER] = {false, ALWAYS_WANTED | RULES_OF_BAD_ENDS},
    [THRESHOLD_SEARCH] = {false, ALWAYS_WANTED | RULES_OF_BAD_ENDS | ERRORS_WANTED},
    [THRESHOLD_HARM] = {true, ALWAYS_WANTED | ERRORS_WANTED},
};

/* The rules that reach the threshold, if the locks' circumstances in `left_out` are ignored. */
static rule_set rules_above(const struct compiled *c, enum threshold t, uint32_t left_out)
{
    const struct threshold_row *row = &threshold_table[t];
    rule_set rules = row->besides;
    uint32_t of_locks = 0;
    for (uint32_t i = 0; row->by_severity && i < n_grantable(&c->model); i++)
        of_locks |= circumstances_of_lock(&c->model.roster, i) & ~left_out;
    for (uint32_t i = 0; i < n_rules(&c->model); i++) {
        const bool counts = row->by_severity ? severity_under(i, circumstances_in_case(c, i, of_locks)) == SEVERITY_HARM
                                             : rule_of(&c->model, i)->kind != INV_SIGN || c->signs >> i & 1;
        if (counts)
            rules |= RULE_BIT(i);
    }
    return rules;
}

rule_set threshold_rules(const struct compiled *c, enum threshold t) { return rules_above(c, t, 0); }

rule_set harms_only_with_same_token(const struct compiled *c)
{
    return rules_above(c, THRESHOLD_HARM, 0) & ~rules_above(c, THRESHOLD_HARM, WITH_SAME_TOKEN);
}

rule_set signs_among(rule_set rules)
{
    rule_set signs = 0;
    for (uint32_t i = 0; i < INVARIANTS; i++)
        if (invariant_table[i].kind == INV_SIGN)
            signs |= RULE_BIT(i);
    return rules & signs;
}

rule_set usual_harms(void) { return rules_usually(SEVERITY_HARM) | RULES_OF_FILE | ALWAYS_WANTED; }

rule_set stated_rules(const struct compiled *c)
{
    rule_set rules = plan_states(&c->model) & ~c->model.hidden_rules;
    for (uint32_t i = 0; i < c->model.n_own_lines; i++)
        rules |= RULE_BIT(c->model.own_lines[i].rule);
    for (uint32_t i = 0; i < c->n_expectations; i++)
        if (c->expectations[i].when == EXPECT_ALWAYS)
            rules |= ALWAYS_WANTED;
    return rules;
}
