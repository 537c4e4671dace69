/* SPDX-License-Identifier: MIT
 *
 * patch.c - see patch.h.
 */
#include "fuzz/search/patch.h"

#include <stdlib.h>
#include <string.h>

#include "scenarios/src/files/encoding.h"
#include "scenarios/src/language/rewrite/design.h"
#include "scenarios/src/runner/judgement.h"

/* A case with other faults. */
struct trial {
    char *text;
    struct scenario *scenario;
    struct run *r; /* NULL: the faults do not fit */
};

static struct trial play(const struct patch *p, uint32_t case_index, struct new_failure faults)
{
    static struct diags diags;
    struct trial x = {0};
    size_t length = 0;
    const bool is_patched = case_index == p->case_index;
    diags = (struct diags){0};
    x.text = design_with_faults(p->written, scenario_case_name(p->written, case_index), faults.lines, faults.n_lines,
                                &length);
    if (x.text != NULL)
        x.scenario = scenario_parse_loosely(x.text, length, p->file, p->settings, p->n_settings, file_read_used,
                                            &diags);
    if (x.scenario != NULL)
        x.r = REPLAY(CASE_AT(x.scenario, case_index, .put_back = is_patched ? p->put_back : 0),
                     .rules = {.is_changed = true, .signs = RULES_OF_RESULTS, .leeway = faults.leeway},
                     .reads.what = FOR_JUDGEMENT);
    return x;
}

static void trial_free(struct trial *x)
{
    run_free(x->r);
    scenario_free(x->scenario);
    free(x->text);
}

static bool came_to_its_end(const struct trial *x) { return x->r != NULL && x->r->verdict != VERDICT_ERROR; }

static rule_set rules_broken(const struct trial *x)
{
    rule_set rules = 0;
    for (uint32_t i = 0; x->r != NULL && i < x->r->judgement.n; i++)
        rules |= RULE_BIT(x->r->judgement.finding[i].rule);
    return rules;
}

/* --- the reported failure, with the patch ------------------------------------------------------------------------ */

static rule_set rules_predicted(const struct compiled *c)
{
    rule_set rules = 0;
    for (uint32_t i = 0; i < c->n_expected; i++)
        rules |= c->expected[i].rules;
    return rules;
}

/* Returns the rules that this case shows, if the patch mends them all; otherwise 0. */
static rule_set rules_mended(const struct patch *p, uint32_t case_index, rule_set predicted)
{
    struct fault_lines own = design_fault_lines(p->written, case_index);
    const char **lines = arena_alloc(&own.arena, (own.list.n + 1) * sizeof *lines);
    struct new_failure reported = {.lines = lines};
    rule_set mended = 0;
    if (!own.arena.failed) {
        for (const struct fault_line *line = own.list.row; line < LIST_END(&own.list); line++)
            if (line->test == 0)
                lines[reported.n_lines++] = line->text;
        struct trial before = play(p, case_index, reported), after = play(p, p->case_index, reported);
        if (came_to_its_end(&after) && !(rules_broken(&after) & predicted))
            mended = rules_broken(&before) & predicted;
        trial_free(&before);
        trial_free(&after);
    }
    arena_free(&own.arena);
    return mended;
}

struct reported_failure replay_reported_failure(const struct patch *p, rule_set rules)
{
    static struct diags diags;
    struct reported_failure out = {0};
    bool is_gone = true;
    for (uint32_t i = 0; is_gone && i < scenario_cases(p->written); i++) {
        if (!scenario_case_violates(p->written, i))
            continue;
        const struct compiled *c = scenario_compile(p->written, i, 0, 0, &diags);
        const rule_set predicted = c == NULL ? 0 : rules_predicted(c) & rules;
        is_gone = c != NULL;
        if (predicted != 0) {
            /* With the patch, a seed draws other faults. */
            const rule_set mended = c->n_random_lines > 0 ? 0 : rules_mended(p, i, predicted);
            is_gone = mended != 0;
            out.gone |= mended;
            out.case_index = out.n_cases++ == 0 ? i : out.case_index;
            for (uint32_t f = 0; f < c->sim.n_faults; f++)
                out.kinds |= KIND_BIT(c->sim.faults[f].kind);
        }
        compiled_free(c);
    }
    return is_gone ? out : (struct reported_failure){0};
}

/* --- the new failure, without the patch -------------------------------------------------------------------------- */

static const char *name_in(const struct run *r, name_id name)
{
    return name < r->c->sim.names->n ? r->c->sim.names->text[name] : "";
}

/* x is of run a, and y of b. A patch shifts times, so any two are alike. Names have other numbers in each case. */
static bool is_like(const struct run *a, struct value x, const struct run *b, struct value y)
{
    if (x.tag != y.tag)
        return false;
    if (x.tag == TAG_TEXT || x.tag == TAG_NAME)
        return strcmp(name_in(a, (name_id)x.v), name_in(b, (name_id)y.v)) == 0;
    return x.tag == TAG_NS || x.v == y.v;
}

/* Of `effect "mail" once`, the evidence only has that it is false. So this returns the number of mails instead. */
static struct value value_found(const struct run *r, const struct found *found)
{
    const struct expr_op *op = &r->c->model.exprs[found->op];
    if (op->code != EX_FACT || r->c->model.facts[op->arg].kind != FACT_EFFECTS)
        return found->value;
    const int64_t effect = r->c->model.facts[op->arg].pattern.value[0];
    struct value count = {0, TAG_INT};
    uint32_t n = 0;
    const struct record *trace = sim_trace(r->sim, &n);
    for (uint32_t i = 0; i < n; i++)
        count.v += trace[i].verb == V_EFFECTS && trace[i].field[EFFECTS_VALUE] == effect;
    return count;
}

static bool found_alike(const struct run *a, const struct found *x, const struct run *b, const struct found *y,
                        uint32_t n)
{
    bool alike = true;
    for (uint32_t i = 0; alike && i < n; i++)
        alike = is_like(a, value_found(a, &x[i]), b, value_found(b, &y[i]));
    return alike;
}

static const struct miss *first_false_always(const struct run *r)
{
    for (const struct miss *m = r->misses; m < r->misses + r->n_misses; m++)
        if (r->c->expectations[m->expectation].when == EXPECT_ALWAYS)
            return m;
    return NULL;
}

static const char *resource_of(const struct run *r, uint32_t rule)
{
    for (const struct violation *v = r->violation; v < r->violation + r->n_violations; v++)
        if (v->invariant == rule)
            return name_in(r, v->resource);
    return "";
}

/* Both runs break the rule. One rule can forbid several things, such as no mail and two mails. */
static bool fail_alike(const struct run *a, const struct run *b, uint32_t rule)
{
    if (rule == RULE_ERROR)
        return a->fail_line == b->fail_line && a->fail_code == b->fail_code;
    if (rule == RULE_ALWAYS) {
        const struct miss *x = first_false_always(a), *y = first_false_always(b);
        return x != NULL && y != NULL &&
               a->c->expectations[x->expectation].line == b->c->expectations[y->expectation].line &&
               x->n_found == y->n_found && found_alike(a, x->found, b, y->found, x->n_found);
    }
    if (rule >= INVARIANTS) {
        const struct evidence *x = &a->evidence[rule - INVARIANTS], *y = &b->evidence[rule - INVARIANTS];
        return x->breach.line != NULL && y->breach.line != NULL && x->breach.line->line == y->breach.line->line &&
               x->n_found == y->n_found && found_alike(a, x->found, b, y->found, x->n_found);
    }
    if (RULES_OF_RESULTS >> rule & 1) {
        const struct result_verdict *x = &run_of_result(a)->result, *y = &run_of_result(b)->result;
        return x->kind == y->kind && strcmp(name_in(a, x->about), name_in(b, y->about)) == 0 &&
               is_like(a, x->differs.a, b, y->differs.a);
    }
    return strcmp(resource_of(a, rule), resource_of(b, rule)) == 0;
}

enum unpatched replay_without_patch(const struct patch *p, uint32_t case_index, struct new_failure failure)
{
    struct trial with = play(p, p->case_index, failure), without = play(p, case_index, failure);
    enum unpatched result = UNPATCHED_NO_REPLAY;
    if (with.r != NULL && without.r != NULL && rules_broken(&with) >> failure.rule & 1) {
        if (rules_broken(&without) >> failure.rule & 1)
            result = fail_alike(with.r, without.r, failure.rule) ? UNPATCHED_FAILS : UNPATCHED_DIFFERS;
        else if (came_to_its_end(&without))
            result = UNPATCHED_HOLDS;
    }
    trial_free(&with);
    trial_free(&without);
    return result;
}
