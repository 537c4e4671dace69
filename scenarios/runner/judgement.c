/* SPDX-License-Identifier: MIT
 *
 * judgement.c - see judgement.h.
 */
#include "scenarios/runner/judgement.h"

#include <stdlib.h>

/* --- the findings of a run ------------------------------------------------------------------------------------- */

/* Adds those of the case to those of the lock. The promises of a lock without data matter only because they keep a
 * second holder out, so they are no harm in a file that accepts one. */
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

static bool has_stepped_clock(const struct run *r)
{
    for (uint16_t thread = 0; thread < (uint16_t)r->c->sim.n_threads; thread++)
        if (sim_condition(r->sim, thread) & CONDITION_STEPPED)
            return true;
    return false;
}

/* With too many workers to compare, an excuse that is not proved counts. The result then leaves `check` undecided. */
static uint32_t circumstances_of(const struct run *r, const struct violation *v, bool has_result)
{
    const struct severity_row *row = &severity_table[v->invariant];
    uint32_t circumstances = circumstances_in_case(
        r->c, v->invariant, circumstances_of_lock(&r->model.roster, query_resource_of(r->sim, v)));
    if (has_result && (r->result.excused | r->result.unproved) >> v->invariant & 1)
        circumstances |= WITH_ONLY_RESULT;
    if (row->excused_by & WITH_CLOCK_STEP && r->c->excuses_clock_steps && has_stepped_clock(r))
        circumstances |= WITH_CLOCK_STEP;
    return circumstances & (row->raised_by | row->excused_by);
}

static void add(struct judgement *j, uint32_t rule, uint32_t violation, ns at, uint32_t circumstances)
{
    const enum severity severity = severity_under(rule, circumstances);
    j->finding[j->n++] = (struct run_finding){rule, violation, at, severity, circumstances, true};
    j->damage |= RULE_BIT(rule) & usual_harms();
    if (severity > j->severity)
        j->severity = severity;
    if (severity == SEVERITY_HARM)
        j->harms |= RULE_BIT(rule);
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
    out->harms = out->damage = out->n = 0;
    for (uint32_t i = 0; i < n; i++)
        add(out, v[i].invariant, i, v[i].at, v[i].invariant < INVARIANTS ? circumstances_of(r, &v[i], has_result) : 0);
    const uint32_t of_result = has_result ? result_rule(r->result.kind) : NONE32;
    if (of_result != NONE32 && !((r->c->signs | r->model.hidden_rules) >> of_result & 1)) /* a sign has a violation */
        add(out, of_result, NONE32, sim_now(r->sim), 0);
    if (r->c->n_expectations > 0 && first_false_always(r) != NS_NEVER)
        add(out, RULE_ALWAYS, NONE32, first_false_always(r), 0);
    if (run_has_error(r))
        add(out, RULE_ERROR, NONE32, sim_now(r->sim), 0);
}

void judge_run(struct run *r)
{
    judge(r, r->violation, r->n_violations, true, &r->judgement);
    for (uint32_t i = 0; i < r->n_violations; i++)
        r->judgement.finding[i].is_failure = run_counts(r, i);
}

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
    r->shortened = malloc(sizeof *r->shortened);
    if (r->shortened == NULL)
        return false;
    *r->shortened = *r->c;
    r->shortened->model.sim = &r->shortened->sim;
    if (r->verdict == VERDICT_ERROR)
        r->shortened->sim.horizon = r->end_ns / 2;
    r->compared = run_with_result(r->shortened);
    if (r->compared == NULL)
        return false;
    if (r->compared->result.n_deadlocked > 0) {
        r->judgement.severity = SEVERITY_HARM;
    } else {
        run_free(r->compared);
        r->compared = NULL;
    }
    return true;
}

/* Comparing a result takes further runs. They are saved where no result can change the severity. False: no memory. */
static bool judge_result(struct run *r)
{
    const rule_set certain = (usual_harms() | RULE_BIT(INV_NO_LOCK_FOREVER)) & ~rules_excused_by(WITH_ONLY_RESULT);
    if (r->verdict == VERDICT_ERROR || !(r->options & SIM_KEEP_TRACE) || r->judgement.harms & certain & ~ALWAYS_WANTED)
        return judge_deadlock(r);
    if (r->judge != NULL)
        return true;
    r->compared = run_with_result(r->c);
    if (r->compared != NULL && r->compared->n_violations == r->n_violations) /* nodes in C may not repeat a run */
        r->judgement = r->compared->judgement;
    return r->compared != NULL;
}

struct run *run_judged(const struct compiled *c, const struct run_options *options)
{
    struct run *r = options != NULL && options->may_lose_trace ? run_case_however_long(c, options)
                                                               : run_case(c, options);
    if (r == NULL || judge_result(r))
        return r;
    run_free(r);
    return NULL;
}

/* --- what makes a command fail --------------------------------------------------------------------------------- */

/* The commands differ because their exit statuses are promised. */
static const struct threshold_row {
    bool by_severity; /* else all failures and protocol rules count, and the warnings that the case names */
    rule_set besides;
} threshold_table[THRESHOLDS] = {
    [THRESHOLD_RUN] = {false, ALWAYS_WANTED},
    [THRESHOLD_GRADER] = {false, ALWAYS_WANTED | RULE_BIT(INV_RIGHT_RESULT)},
    [THRESHOLD_SEARCH] = {false, ALWAYS_WANTED | RULE_BIT(INV_RIGHT_RESULT) | ERRORS_WANTED},
    [THRESHOLD_HARM] = {true, ALWAYS_WANTED | ERRORS_WANTED},
};

rule_set threshold_rules(const struct compiled *c, enum threshold t)
{
    const struct threshold_row *row = &threshold_table[t];
    rule_set rules = row->besides;
    uint32_t of_locks = 0;
    for (uint32_t i = 0; row->by_severity && i < n_grantable(&c->model); i++)
        of_locks |= circumstances_of_lock(&c->model.roster, i);
    for (uint32_t i = 0; i < n_rules(&c->model); i++) {
        const bool counts = row->by_severity ? severity_under(i, circumstances_in_case(c, i, of_locks)) == SEVERITY_HARM
                                             : rule_of(&c->model, i)->kind != INV_SIGN || c->signs >> i & 1;
        if (counts)
            rules |= RULE_BIT(i);
    }
    return rules;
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
