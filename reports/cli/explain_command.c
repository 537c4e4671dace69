/* SPDX-License-Identifier: MIT
 *
 * explain_command.c - `fencepost explain`: why a case came out as it did, in sentences.
 *
 * Without --case it is the first that breaks; of a file in which none does, the only one.
 */
#include "reports/check/checked.h"
#include "reports/explain/explain.h"
#include "reports/page/page.h"
#include "reports/search/looking.h"
#include "reports/text/template.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "reports/cli/grade_command.h"
#include "reports/site/lesson_key.h"

/* The case that is meant. Complains itself. */
static int find_case(const struct loaded *l, const struct options *o, uint32_t *i)
{
    const struct scenario *s = l->scenario;
    int32_t found = o->n_cases > 0 ? scenario_case_find(s, o->case_name[0]) : -1;
    int status = STATUS_GOOD;
    for (uint32_t k = 0; o->n_cases == 0 && k < scenario_cases(s) && found < 0; k++) {
        const struct compiled *c = front_compile(l, k, front_without(o, l->scenario), front_put_back(o, l->scenario),
                                                 &status);
        if (c == NULL)
            return status;
        found = c->violates || scenario_cases(s) == 1 ? (int32_t)k : -1;
        compiled_free(c);
    }
    if (found < 0)
        return front_unknown_case(s, l->file.path, o->n_cases > 0 ? o->case_name[0] : NULL);
    *i = (uint32_t)found;
    return STATUS_GOOD;
}

/* A late write that left the right data still gets its fix. */
static bool did_harm(const struct run *r) { return ((r->judgement.harms & ~ERRORS_WANTED) | r->judgement.damage) != 0; }

static bool has_faults_of(const struct compiled *other, const struct compiled *c)
{
    for (const struct fault_plan *f = c->sim.faults; f < c->sim.faults + c->sim.n_faults; f++) {
        if (f > c->sim.faults && f[-1].line == f->line)
            continue;
        uint32_t i = 0;
        while (i < other->sim.n_faults && other->sim.faults[i].line != f->line)
            i++;
        if (i == other->sim.n_faults)
            return false;
    }
    return true;
}

/* A file ends with the design that it recommends, so the last case that holds under the same faults is named.
 * Returns its index, or NONE32. */
static uint32_t add_own_fix(struct text *t, const struct explanation *x, const struct loaded *l)
{
    static struct diags diags;
    uint32_t found = NONE32;
    for (uint32_t i = scenario_cases(l->scenario); i-- > 0 && found == NONE32;) {
        const struct compiled *other = scenario_compile(l->scenario, i, 0, 0, &diags);
        const bool may_fix = i != x->case_index && other != NULL && !other->violates && has_faults_of(other, x->c);
        struct run *r = may_fix ? REPLAY(CASE_COMPILED(other), .reads.what = FOR_JUDGEMENT) : NULL;
        found = r != NULL && outcome_verdict(r) == VERDICT_HOLDS && !did_harm(r) ? i : NONE32;
        if (found != NONE32)
            SAY(t, "\nThe file has its own fix: the case {:shown} holds[? under the same faults].\n", other->name,
                x->c->sim.n_faults > 0);
        run_free(r);
        compiled_free(other);
    }
    return found;
}

/* The line that a student would write after reading this fix. Empty: the fix changes other lines than that. */
static struct text answer_from(const struct scenario *s, const struct fix_told *fix)
{
    const char *name = scenario_case_name(s, (uint32_t)scenario_to_mend(s));
    struct text t = {0};
    size_t n = 0;
    const char *line = scenario_line(s, scenario_change(s), &n);
    if (scenario_line_tells(s, scenario_change(s))) {
        if (fix->n != 1 || fix->change[0].line != scenario_change(s))
            return t;
        SAY(&t, "\\[{}\\] ", name);
        text_bytes(&t, fix->change[0].text, strcspn(fix->change[0].text, ":")); /* its reason follows the colon */
    } else if (fix->n == 0) {                                                   /* it is the `case` line */
        const char *rest = strstr(line, name) + strlen(name);
        SAY(&t, "case {}", name);
        for (uint32_t left = fix->gates; left != 0; left &= left - 1)
            SAY(&t, " with {}", scenario_gate_name(s, lowest_bit(left)));
        text_bytes(&t, rest, n - (size_t)(rest - line));
    }
    return t;
}

/* True also of a file that is no lesson. */
static bool passes_grader(const struct loaded *l, const struct fix_told *fix)
{
    static struct diags diags;
    if (scenario_to_mend(l->scenario) < 0)
        return true;
    struct mended m = {.line = answer_from(l->scenario, fix)};
    struct graded g = {.grade = GRADE_NOT_MENDED};
    const char *lesson = NULL;
    if (HAS_FOLDERS && m.line.n > 0 && lesson_with_line(&m, l, l->file.path, &(struct options){0}, &diags))
        (void)grade_if_lesson(l->file.path, &m.l, &lesson, &g);
    text_free(&g.why);
    mended_free(&m);
    return g.grade == GRADE_MENDED;
}

static int put(const struct explanation *x, const struct loaded *l, const struct options *o)
{
    struct text t = front_report(1);
    struct telling k;
    telling_make(&k, x, &l->file, o, o->format == FORMAT_JSON ? program_name : o->program,
                 o->format != FORMAT_JSON && !o->verbose && !o->commands);
    k.gives_fix = o->format != FORMAT_JSON && !o->commands && o->without == 0 && o->put_back == 0 && did_harm(x->run);
    k.gives_fix &= !plan_is_opaque(&x->c->model);
    if (o->format == FORMAT_JSON)
        explain_json(&t, &k);
    else
        explain_text(&t, &k);
    const bool fails = outcome_verdict(x->run) == VERDICT_VIOLATES || did_harm(x->run);
    uint32_t own_fix = NONE32;
    /* Code in C is fixed in C. Another case may hold only because it asks less. */
    if (o->format != FORMAT_JSON && !o->commands && fails && x->c->model.native == NULL && !page_hides_fix(l->scenario))
        own_fix = add_own_fix(&t, x, l);
    int status = o->format == FORMAT_JSON ? front_put(&t) : front_put_answer(&t, 1);
    if (status == STATUS_GOOD && k.gives_fix) {
        struct text safeguards = {.colour = t.colour};
        explain_safeguards_text(&safeguards, &k);
        checked_advice(&t, l, o, x, &safeguards, own_fix, passes_grader);
        text_done(&t, &safeguards);
        status = front_put_answer(&t, 1);
    }
    telling_free(&k);
    text_free(&t);
    return status;
}

static int explain_loaded(const struct loaded *l, const struct options *o)
{
    static struct diags diags;
    uint32_t i = 0;
    int status = find_case(l, o, &i);
    if (status != STATUS_GOOD)
        return status;
    memset(&diags, 0, sizeof diags);
    struct explanation *x = explain_as_asked(l, i, o, EXPLAIN_ALL, &diags);
    if (x == NULL)
        return front_complain_diags(l, l->file.path, &diags);
    status = put(x, l, o);
    if (x->run->verdict == VERDICT_ERROR)
        status = front_worse(status, front_status_of(x->run));
    explain_free(x);
    return status;
}

int command_explain(const struct options *o)
{
    struct loaded l;
    if (o->n_operands != 1) {
        front_complain("explain takes one file, but got %" PRIu32, o->n_operands);
        return STATUS_WRONG;
    }
    char *path = text_copied(o->operand[0], strlen(o->operand[0]));
    if (path == NULL)
        return front_no_memory();
    struct options chosen = *o;
    const char *name = o->n_cases == 0 ? front_split_case(path) : NULL;
    if (name != NULL)
        chosen.case_name[chosen.n_cases++] = name;
    int status = front_load(&l, path, &chosen);
    if (status == STATUS_GOOD) {
        native_checks_one_run = true; /* the others are variations of it, which the user has not asked for */
        status = explain_loaded(&l, &chosen);
        front_unload(&l);
    }
    free(path);
    return status;
}
