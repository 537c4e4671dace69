/* SPDX-License-Identifier: MIT
 *
 * outcome_error.c - errors that only running a file shows: a limit is reached, a step fails, a line has no effect,
 * or `decided-by` names the wrong safeguard.
 *
 * For example: "the limit of 1000 messages was reached at 3.000s; `limit messages 2000` raises it". outcome.h declares
 * the functions. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/verdict/outcome.h"

#include "reports/text/template.h"
#include "reports/verdict/problem.h"

#include <string.h>

/* The largest value of `limit WORD`; 0 for an unknown word. These must agree with the parser: ORDER
 * scenarios/src/language/passes/top.c */
static uint64_t most_of(const char *word)
{
    static const struct {
        const char *word;
        uint32_t most;
    } rows[] = {{"events", 1000000000}, {"pending", 1000000}, {"messages", 1000000}, {"records", 10000000},
                {"labels", 10000000},   {"calls", 65000},     {"effects", 65000}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        if (strcmp(rows[i].word, word) == 0)
            return rows[i].most;
    return 0;
}

uint64_t outcome_raised(const char *word, uint64_t limit, uint64_t times)
{
    uint64_t most = most_of(word);
    return limit >= most ? 0 : limit > most / times ? most : limit * times;
}

/* Says that a limit was reached. `word` is its name in a `limit` line, or NULL if no line can raise it. */
static void full(struct text *t, const struct run *r, const char *what, const char *word, uint64_t limit)
{
    SAY(t, "the limit of {} {} was reached at {:time}", limit, what, r->end_ns);
    if (word == NULL)
        return;
    uint64_t raised = outcome_raised(word, limit, 2);
    SAY(t, "[?; `limit {} {}` raises it|, and cannot be raised further]", raised > 0, word, raised);
}

/* Translates the kernel's name of a capacity into the word for `limit`. The kernel's "events" are those in its
 * queue, which `limit` calls `pending`. `limit events` counts the events that have run. */
static void add_kernel_limit(struct text *t, const struct run *r)
{
    const char *what = r->full_name;
    if (strcmp(what, "events") == 0)
        full(t, r, "pending events", "pending", r->full_limit);
    else if (strcmp(what, "faults") == 0)
        full(t, r, "faults at one time", NULL, r->full_limit);
    else
        full(t, r, what, what, r->full_limit);
}

/* "my.x is none", or "the left side is 1" */
static struct text side_text(const struct run *r, const struct bad_values *bad, int side)
{
    const char *name = NULL;
    for (uint32_t i = 0; i < r->c->n_value_names; i++)
        if (r->c->value_names[i].op == bad->op[side])
            name = r->c->value_names[i].text;
    return PHRASE("[{:shown}|the [?left|right] side] is {}", &r->c->sim, name, side == 0, bad->value[side]);
}

static struct text failure_text(const struct run *r)
{
    struct text t = PHRASE("{}", model_failure_text((enum model_failure)r->fail_code));
    const struct bad_values *bad = query_bad_values(r->sim);
    if (bad != NULL && r->fail_code == FAIL_NO_ROW)
        SAY(&t, " (it is {})", &r->c->sim, bad->value[0]);
    else if (bad != NULL && r->fail_code == FAIL_TYPE)
        SAY(&t, " ({}, and {})", side_text(r, bad, 0), side_text(r, bad, 1));
    return t;
}

static void failed(struct text *t, const struct outcome_file *f, const struct run *r)
{
    if (r->fail_code == FAIL_CALLS)
        full(t, r, "calls", "calls", r->c->model.calls);
    else if (r->fail_code == FAIL_EFFECTS)
        full(t, r, "effects", "effects", r->c->model.effects);
    else if (f == NULL)
        SAY(t, "error in line {}: {}", r->fail_line, failure_text(r));
    else
        SAY(t, "{:shown}:{}: error: {}, at {:time}[ ({})]", f->path, r->fail_line, failure_text(r), r->end_ns,
            scenario_origin(f->scenario, r->fail_origin));
}

void outcome_error(struct text *t, const struct outcome_file *f, const struct run *r)
{
    if (r->end == END_STEPS) {
        uint64_t raised = outcome_raised("events", r->full_limit, 10);
        SAY(t, "still running after {#event|events}, at {:time}; ", r->full_limit, r->end_ns);
        SAY(t, "[?if that is meant, `limit events {}` raises the limit|the limit cannot be raised further]", raised > 0,
            raised);
        SAY(t, "[?; to end a program that loops or restarts for ever, add a line such as `until 1m`]",
            r->c->sim.horizon == NS_NEVER && r->end_ns > 0);
    } else if (r->end == END_FULL) {
        add_kernel_limit(t, r);
    } else if (r->end == END_FAILED) {
        failed(t, f, r);
    }
}

void outcome_error_line(struct text *t, const struct outcome_file *f, const struct run *r, size_t indent)
{
    if (r->end == END_FAILED && r->fail_code != FAIL_CALLS && r->fail_code != FAIL_EFFECTS)
        problem_show_word(t, f->source, f->n, r->fail_line, indent);
}

void outcome_idle(struct text *t, const struct idle_line *line)
{
    if (line->wanted == 0)
        SAY(t, "the time of this question, {:time}, is never reached: the longest case ends at {:time}", line->at,
            line->latest);
    else if (line->came > 0)
        SAY(t, "this line waits for #{}, but its event happens only {#time|times}", line->wanted, line->came);
    else
        SAY(t,
            "this event never happens, so the line has no effect; "
            "[?the nearest one that happens is '{}'|'{fencepost} trace' lists the events]",
            line->likeness > 0, line->nearest);
}

void outcome_undecided(struct text *t, const struct scenario *s, const struct decision *d)
{
    SAY(t, "decided-by {}: ", scenario_gate_name(s, d->gate));
    if (d->failing < 0)
        text_add(t, "no failing case runs without it");
    else if (d->still == 0)
        SAY(t, "case {} does not violate anything without it", scenario_case_name(s, (uint32_t)d->failing));
    else
        SAY(t, "with it, case {} still violates {}", scenario_case_name(s, (uint32_t)d->failing),
            scenario_rule_name(s, d->still - 1));
    text_add(t, ". No passing case breaks that rule without it, either. Name another safeguard");
}
