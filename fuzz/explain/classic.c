/* SPDX-License-Identifier: MIT
 *
 * classic.c - gathers the facts of a run, and takes the first row of the table whose test fits them: see classic.h.
 */
#include <string.h>

#include "fuzz/explain/classic_part.h"
#include "fuzz/schedules/split_brain.h"
#include "scenarios/src/runner/judgement.h"

const struct classic_row classic_table[CLASSICS] = {
#define X(id, test, ...) [id] = {__VA_ARGS__},
    CLASSIC_TABLE(X)
#undef X
};

static struct blame (*const test_of_row[CLASSICS])(const struct run_facts *f) = {
#define X(id, test, ...) [id] = (test),
    CLASSIC_TABLE(X)
#undef X
};

/* --- failures that no row fits ----------------------------------------------------------------------------------- */

static const struct violation_name {
    uint32_t rule;
    bool is_textbook_name; /* else it only puts the rule into words */
    const char *name;
} violation_names[] = {
    {INV_SINGLE_GRANT, true, "split-brain"},
    {INV_SINGLE_CLAIM, true, "split-brain"},
    {INV_SINGLE_PRIMARY, true, "split-brain"},
    {INV_ONE_LEADER_PER_TERM, true, "split-brain"},
    {INV_SINGLE_HOLDER, true, "overlap"},
    {INV_SINGLE_ACTOR, true, "overlap"},
    {INV_NO_ZOMBIE_WRITE, true, "overlap"},
    {INV_NO_STALE_WRITE, true, "stale write"},
    {INV_NO_LOST_UPDATE, true, "lost update"},
    {INV_NO_LOST_ACK, true, "lost write"},
    {INV_NO_LOST_JOB, true, "lost job"},
    {INV_EFFECT_ONCE, true, "duplicate side effect"},
    {INV_TOKEN_ORDER, true, "token that did not grow"},
    {INV_AGREEMENT, true, "disagreement"},
    {INV_WHOLE_WORK, false, "half-done work"},
    {INV_OWNER_COMPLETES, false, "job ended without a claim"},
    {INV_FINAL_STAYS_FINAL, false, "finished job changes"},
    {INV_NO_LOCK_FOREVER, false, "stuck lock"},
    {INV_NO_EARLY_REGRANT, false, "early regrant"},
    {INV_ASSERTION, false, "false `expect` step"},
    {INV_OWNER_RELEASES, false, "wrong release"},
    {INV_OWNER_EXTENDS, false, "wrong renewal"},
    {INV_RIGHT_RESULT, false, "wrong result"},
    {INV_NEVER_STUCK, false, "stuck worker"},
    {INV_ONLY_HOLDER_WORKS, false, "work without the lock"},
    {RULE_ALWAYS, false, "false `always` line"},
    {RULE_ERROR, false, "error"},
};

static struct violation_name name_row(uint32_t rule)
{
    for (size_t i = 0; i < sizeof violation_names / sizeof *violation_names; i++)
        if (violation_names[i].rule == rule)
            return violation_names[i];
    return (struct violation_name){0};
}

const char *name_of_violation(uint32_t rule) { return name_row(rule).name; }

const char *fallback_name(struct diagnosis d)
{
    const bool has_two_holders = d.rule < INVARIANTS && RULE_BIT(d.rule) & TWO_HOLDER_RULES;
    if (has_two_holders)
        return name_of_violation(d.is_split_brain ? INV_SINGLE_GRANT : INV_SINGLE_HOLDER);
    return name_row(d.rule).is_textbook_name ? name_of_violation(d.rule) : NULL;
}

bool diagnoses_agree(struct diagnosis a, struct diagnosis b)
{
    if (a.classic != CLASSIC_NONE || b.classic != CLASSIC_NONE)
        return a.classic == b.classic;
    if (fallback_name(a) != NULL && fallback_name(b) != NULL)
        return strcmp(fallback_name(a), fallback_name(b)) == 0;
    return a.rule == b.rule;
}

/* --- the diagnosis ----------------------------------------------------------------------------------------------- */

static uint32_t explained_rule(const struct explanation *x)
{
    if (x->what == EXPLAINED_RULE)
        return x->invariant;
    return x->what == EXPLAINED_ALWAYS ? RULE_ALWAYS : NONE32;
}

/* Other timing is no fault, except for a clock that is wrong from the start. */
static kind_set needed_faults(const struct explanation *x)
{
    kind_set kinds = 0;
    for (const struct fault_fact *f = x->fault; f < x->fault + x->n_faults; f++) {
        const uint32_t kind = x->c->sim.faults[f->fault].kind;
        if (f->came && f->need != NEED_NOT && (!kind_has(kind, KIND_TIMING) || kind == FAULT_SKEW))
            kinds |= KIND_BIT(kind);
    }
    return kinds;
}

static struct run_facts facts_of(struct explaining *e)
{
    const struct explanation *x = e->x;
    struct run_facts f = {.e = e, .x = x, .p = &x->c->model, .s = &x->steps, .result = &x->run->result};
    f.end = explain_chain_end(x);
    /* One event can break several rules, each with a record of its own. */
    while (f.end > 0 && f.end < f.s->n_records && step_record(f.s, f.end + 1)->at == step_record(f.s, f.end)->at &&
           step_of_record(&f, f.end + 1) == step_of_record(&f, f.end))
        f.end++;
    for (const struct violation *v = x->run->violation; v < x->run->violation + x->run->n_violations; v++)
        if (v->record <= f.end)
            f.broken |= RULE_BIT(v->invariant);
    f.faults = needed_faults(x);
    find_sides(&f);
    return f;
}

/* A semaphore is meant to have several holders. */
static bool is_split_brain(const struct run_facts *f)
{
    const struct explanation *x = f->x;
    const rule_set strong = f->broken & (STRONG_RULES | RULE_BIT(INV_SINGLE_CLAIM));
    if (strong != RULE_BIT(INV_SINGLE_GRANT))
        return strong != 0;
    return !has_semaphore(f->p) &&
           holder_with_stopped_clock(x->revised != NULL ? x->revised : x->scenario, x->run) == NULL;
}

void explain_diagnosis(struct explaining *e)
{
    struct explanation *x = e->x;
    x->diagnosis = (struct diagnosis){.rule = explained_rule(x)};
    if (x->what == EXPLAINED_END || e->no_memory || x->arena.failed)
        return;
    const struct run_facts f = facts_of(e);
    x->diagnosis.is_split_brain = is_split_brain(&f);
    if (f.p->native != NULL) /* the steps of a node in C cannot be seen */
        return;
    if (f.has_sides)
        memcpy(x->side, f.side, sizeof x->side);
    for (uint32_t row = CLASSIC_NONE + 1; row < CLASSICS; row++) {
        const struct blame blame = test_of_row[row](&f);
        if (blame.line == 0)
            continue;
        x->diagnosis.classic = (enum classic)row;
        x->diagnosis.line = blame.line;
        x->blamed_step = blame.step;
        x->diagnosis.is_of_service = blame.is_of_service;
        x->diagnosis.is_split_brain |= (classic_table[row].traits & CLASSIC_IS_SPLIT_BRAIN) != 0;
        return;
    }
}
