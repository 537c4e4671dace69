/* SPDX-License-Identifier: MIT
 *
 * advice.c - the fix of `fencepost check --case`, as `explain` gives it.
 *
 * It is the same search, of the file as it was read. Less work for a cell could lead to another fix. So only the total
 * is capped, and a search that exceeds the cap advises nothing. The total does not depend on the order of the cells.
 */
#include "fuzz/explain/explain.h"
#include "reports/check/checked.h"
#include "reports/search/looking.h"
#include "reports/text/template.h"
#include "reports/text/wrap.h"
#include "scenarios/src/runner/meter.h"

#define ADVICE_EVENTS UINT64_C(8000000) /* about two seconds on two cores */

static bool is_within_cap(void *context)
{
    (void)context;
    looking_progress("looking for the smallest fix");
    return meter.events <= meter.limit;
}

/* A server works out when a `wait for` that reads `now` comes true, after each change. The meter does not see that. */
static uint64_t events_allowed(const struct model_plan *p)
{
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++) {
        const struct statement_plan *s = k->statement == NONE32 ? NULL : &p->statements[k->statement];
        for (uint32_t op = s != NULL && s->waits ? s->value : NONE32; op != NONE32 && p->exprs[op].code != EX_END; op++)
            if (p->exprs[op].code == EX_NOW)
                return ADVICE_EVENTS / 4;
    }
    return ADVICE_EVENTS;
}

static bool finds_answer(struct checked *k, uint32_t case_index, uint64_t events, bool with_fix)
{
    if (checked_choose(k, UINT64_C(1) << case_index) != STATUS_GOOD)
        return false;
    k->how->goes_on = is_within_cap;
    meter.limit = meter.events + events;
    k->design->quick = !with_fix;
    check_table(k->design, k->n);
    if (with_fix && is_within_cap(k)) /* a fix must pass in every order of the workers, and harm needs only one */
        meter.limit += 3 * events;
    if (with_fix)
        check_fix(k->design, k->n, k->shown, &k->fix);
    bool complete = is_within_cap(k);
    meter.limit = UINT64_MAX;
    looking_progress_end();
    return complete && (k->fix.text != NULL || design_worst(k->design) == CELL_HARM);
}

/* The file's own fix may lie outside the edits that `check` knows. Empty: no fault was found that it leaves. */
static struct text what_own_fix_leaves(const struct loaded *l, const struct options *o, uint32_t own_fix,
                                       uint64_t events)
{
    struct options any_case = *o;
    any_case.n_cases = 0; /* --case names the failing case, and not this one */
    struct checked *k = checked_new(l, &any_case);
    struct text t = {.failed = k == NULL};
    if (k != NULL && finds_answer(k, own_fix, events, false))
        SAY(&t, "[The case {:shown} fixes this run, but these can still do harm in it: {}.\n\n]",
            scenario_case_name(l->scenario, own_fix), rows_of(k->design, CELL_HARM));
    checked_free(k);
    return t;
}

static uint32_t needed_faults(const struct explanation *x)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < x->n_faults; i++)
        n += x->fault[i].need == NEED_NEEDED;
    return n;
}

void checked_advice(struct text *t, const struct loaded *l, const struct options *o, const struct explanation *x,
                    const struct text *otherwise, uint32_t own_fix,
                    bool (*is_acceptable)(const struct loaded *, const struct fix_told *))
{
    const struct compiled *c = x->c;
    uint32_t case_index = (uint32_t)scenario_case_find(l->scenario, c->name);
    struct loaded as_read = *l;
    as_read.scenario = l->original != NULL ? l->original : l->written != NULL ? l->written : l->scenario;
    struct checked *k = checked_new(&as_read, o);
    t->failed |= k == NULL;
    if (k == NULL)
        return;
    bool answered = !o->no_fix && finds_answer(k, case_index, events_allowed(&c->model), true);
    if (answered && k->fix.text != NULL && !is_acceptable(&as_read, &k->fix.told)) {
        SAY(t,
            "\nNo fix is shown, because this lesson is to be fixed by changing only line {}.\n" PASTED
            "Next: fencepost "
            "run --grade {:path}\n",
            scenario_change(as_read.scenario), l->file.path);
        checked_free(k);
        return;
    }
    if (!answered || k->fix.text == NULL)
        SAY(t, "{}", otherwise);
    text_char(t, '\n');
    if (answered && k->fix.text == NULL && own_fix != NONE32) {
        SAY(t, "{}", what_own_fix_leaves(&as_read, o, own_fix, events_allowed(&c->model)));
        case_index = own_fix;
    } else if (answered && k->fix.text == NULL) { /* `otherwise` has the advice for this very run */
        SAY(t, "[{}\n\n]", no_fix_text(k, x->diagnosis.classic != CLASSIC_NONE));
    } else if (answered) {
        design_name_failures(k->design);
        fix_compare_with_failures(&k->fix, k->design);
        checked_fix_text(t, k);
    }
    /* `check` searches single faults. So it is no help if it finds no harm, and this run needs several. */
    const bool suggests_fuzz = needed_faults(x) > 1 && !(answered && design_worst_row(k->design) < ROW_OWN_FAULTS);
    SAY(t, PASTED "Next: {fencepost} [?fuzz|check] {:path} --case {}[? --rediscover all]", suggests_fuzz, l->file.path,
        scenario_case_name(l->scenario, case_index), suggests_fuzz);
    for (uint32_t i = 0; i < o->n_settings; i++)
        SAY(t, " --set {:shell}", PHRASE("{}={}", o->setting[i].name, o->setting[i].value));
    text_char(t, '\n');
    checked_free(k);
}
