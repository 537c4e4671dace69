/* SPDX-License-Identifier: MIT
 *
 * judge_alone_test.c - the judge needs a roster and events, and nothing of the simulation that made them.
 */
#include <stdlib.h>

#include "model/judge/linear.h"
#include "model/judge/rule.h"
#include "model/queries/query.h"
#include "scenarios/src/runner/run.h"
#include "scenarios/tests/library.h"
#include "sim/tests/test.h"

/* What is left of a run when its sim has been freed. */
struct exported {
    struct roster roster;
    struct record *events;
    uint32_t n_events, n_violations;
    struct violation violations[RULES];
    struct violation not_linear; /* all zero: `linearizable` holds */
    ns end;
    bool idle;
};

/* The others are rules of the file, or are judged after the run. */
static bool is_heard_rule(uint32_t rule) { return rule < INVARIANTS && rule_table[rule]->hears != NULL; }

/* False: the run is not whole, so it has no verdict. */
static bool export_case(const struct compiled *c, struct exported *out)
{
    struct run *r = REPLAY(CASE_COMPILED(c), .rules.is_changed = true, .reads.more = SIM_ASIDES);
    CHECK(r != NULL);
    if (r == NULL || (r->end != END_IDLE && r->end != END_HORIZON)) {
        run_free(r);
        return false;
    }
    *out = (struct exported){.roster = c->model.roster, .end = sim_now(r->sim), .idle = r->end == END_IDLE};
    const struct record *trace = sim_trace(r->sim, &out->n_events);
    const struct violation *v;
    for (uint32_t i = 0, n = query_violations(r->sim, &v); i < n; i++)
        if (is_heard_rule(v[i].invariant))
            out->violations[out->n_violations++] = v[i];
    for (v = r->violation; v < r->violation + r->n_violations; v++)
        out->not_linear = v->invariant == INV_LINEARIZABLE ? *v : out->not_linear;
    out->events = malloc((out->n_events + 1) * sizeof *trace);
    ASSERT(out->events != NULL);
    memcpy(out->events, trace, out->n_events * sizeof *trace);
    run_free(r);
    return true;
}

static bool is_judged_alike(const struct exported *x)
{
    struct invariant_state state = {0};
    struct judge_name *names = malloc(x->roster.sim->names->n * sizeof *names);
    struct judge j = {.p = &x->roster, .m.state = &state, .names = names};
    void *memory = calloc(1, judge_lay_out(j.p, NULL, &j.m));
    ASSERT(names != NULL && memory != NULL);
    judge_lay_out(j.p, memory, &j.m);
    judge_prepare(j.p, names);
    invariants_prepare(&j);
    for (uint32_t i = 0; i < x->n_events; i++)
        invariants_on_record(&j, &x->events[i], i + 1);
    invariants_end(&j, x->end, x->idle);
    free(memory);
    free(names);
    return state.n_violations == x->n_violations &&
           memcmp(state.violations, x->violations, x->n_violations * sizeof *x->violations) == 0;
}

static bool is_linearized_alike(const struct exported *x)
{
    struct violation broken = {0};
    struct undecided undecided;
    uint32_t n;
    size_t bytes = linear_bytes(&x->roster, x->events, x->n_events);
    void *memory = malloc(bytes + 1);
    ASSERT(memory != NULL);
    if (bytes == 0 || linear_judge(&x->roster, x->events, x->n_events, memory, &broken, &undecided, 1, &n) != LINEAR_NO)
        broken = (struct violation){0};
    free(memory);
    return memcmp(&broken, &x->not_linear, sizeof broken) == 0;
}

struct tally {
    uint32_t cases, violations, not_linear;
};

static void judge_case(const char *path, const struct scenario *s, uint32_t i, void *context)
{
    struct tally *tally = context;
    struct exported x;
    struct diags diags = {0};
    const struct compiled *c = scenario_compile(s, i, 0, 0, &diags);
    if (c != NULL && export_case(c, &x)) {
        if (!is_judged_alike(&x) || !is_linearized_alike(&x))
            test_failed(__FILE__, __LINE__, "%s, case %s: other violations", path, c->name);
        tally->cases++;
        tally->violations += x.n_violations;
        tally->not_linear += x.not_linear.record != 0;
        free(x.events);
    }
    compiled_free(c);
}

TEST("each case of the library breaks the same rules when it is judged from its events and its roster alone")
{
    struct tally tally = {0};
    visit_library(judge_case, &tally);
    CHECK(tally.cases > 500 && tally.violations > 500 && tally.not_linear > 0);
}
