/* SPDX-License-Identifier: MIT
 *
 * replay.c - see replay.h.
 */
#include "scenarios/src/runner/replay.h"
#include "sim/base/arena.h"

#include <stdlib.h>
#include <string.h>

/* --- triggers and questions -------------------------------------------------------------------- */

static struct idle_line *find_line(struct tally *t, uint32_t line)
{
    for (uint32_t i = 0; i < t->n; i++)
        if (t->row[i].line == line)
            return &t->row[i];
    if (!LIST_ROOM(t->row, t->n, t->capacity))
        return NULL;
    uint32_t i = t->n++;
    for (; i > 0 && t->row[i - 1].line > line; i--)
        t->row[i] = t->row[i - 1];
    t->row[i] = (struct idle_line){.line = line};
    return &t->row[i];
}

/* How often the event of a trigger came in a run. What stands before an event is counted by the event. */
static uint32_t count_event(const struct run *r, const struct trigger_plan *t)
{
    uint32_t n, count = 0;
    const struct record *records = sim_trace(r->sim, &n);
    for (uint32_t i = 0; i < n; i++)
        count += records[i].verb == t->verb && records[i].actor == t->actor &&
                 trigger_takes(&r->c->sim, t, records[i].object);
    return count;
}

/* Up to when a run went on: a dated expectation keeps it going beyond its last event. */
static ns came_to(const struct run *r)
{
    ns to = r->end_ns;
    for (uint32_t i = 0; r->end == END_IDLE && i < r->c->n_expectations; i++) {
        const struct expectation *e = &r->c->expectations[i];
        if (e->when == EXPECT_AT && e->time > to)
            to = e->time;
    }
    return to;
}

static bool tally_asks(struct tally *t, const struct run *r)
{
    ns to = came_to(r);
    for (uint32_t i = 0; i < r->c->n_asks; i++) {
        const struct ask *ask = &r->c->asks[i];
        struct idle_line *row = find_line(t, ask->line);
        if (row == NULL)
            return false;
        row->fired += ask->at <= to;
        row->at = ask->at;
        row->latest = to > row->latest ? to : row->latest;
    }
    return true;
}

/* The verb counts most, then the actor, then the object. A row is like its table. */
static uint32_t likeness(const struct sim_plan *plan, const struct trigger_plan *t, const struct record *e)
{
    uint32_t sum = (e->verb == t->verb ? 4U : 0U) + (e->actor == t->actor ? 3U : 0U);
    if (t->object == NONE16 || e->object == NONE16)
        return sum;
    const char *wanted = plan->names->text[t->object], *found = plan->names->text[e->object];
    size_t n = strcspn(wanted, "/");
    return sum + (e->object == t->object) + (n == strcspn(found, "/") && memcmp(wanted, found, n) == 0);
}

static void find_nearest(struct idle_line *row, const struct run *r, const struct trigger_plan *t)
{
    uint32_t n;
    const struct record *records = sim_trace(r->sim, &n);
    for (const struct record *e = records; e < records + n; e++) {
        unsigned flags = verb_table[e->verb].flags;
        uint32_t like = flags & VERB_AFTER ? likeness(&r->c->sim, t, e) : 0;
        if (like <= row->likeness)
            continue;
        const struct trigger_plan near = {
            t->before && flags & VERB_BEFORE, 0, e->verb, e->actor, e->object, 1, NONE32, 0};
        trigger_text(&r->c->sim, &near, row->nearest, sizeof row->nearest);
        row->likeness = like;
    }
}

bool tally_add(struct tally *t, const struct run *r)
{
    const struct sim_plan *plan = &r->c->sim;
    for (uint32_t i = 0; i < plan->n_triggers; i++) {
        struct idle_line *row = find_line(t, r->c->trigger_line[i]);
        if (row == NULL)
            return false;
        bool fired = sim_trigger_fired(r->sim, i, NULL);
        row->fired += fired;
        row->wanted = plan->triggers[i].ordinal;
        uint32_t came = fired ? 0 : count_event(r, &plan->triggers[i]);
        if (came > row->came)
            row->came = came;
        if (row->fired == 0 && row->came == 0)
            find_nearest(row, r, &plan->triggers[i]);
    }
    return tally_asks(t, r);
}

void tally_free(struct tally *t)
{
    free(t->row);
    memset(t, 0, sizeof *t);
}

/* --- decided-by ---------------------------------------------------------------------------------- */

/* What a re-run said: one bit for each invariant that broke, and the verdict. */
struct rerun {
    rule_set broke;
    enum verdict verdict;
};

static bool rerun(const struct scenario *s, uint32_t i, uint32_t without, uint32_t put_back, struct rerun *out,
                  struct decision *d, struct diags *diags)
{
    struct run *r = REPLAY(CASE_AT(s, i, .without = without, .put_back = put_back), .reads.what = FOR_DIGEST,
                           .diags = diags);
    if (r == NULL) {
        d->how = diags->no_memory ? DECIDED_NO_MEMORY : DECIDED_PROBLEM;
        return false;
    }
    *out = (struct rerun){.verdict = r->verdict};
    for (uint32_t k = 0; k < r->n_violations; k++)
        out->broke |= RULE_BIT(r->violation[k].invariant);
    run_free(r);
    return true;
}

/* Which cases lack the gate, a bit each, and the invariants that the failing case names: the first that lacks it,
 * which becomes d->failing, or else the first of all. */
static bool find_failing(const struct scenario *s, struct decision *d, uint64_t *lacking, rule_set *invariants,
                         struct diags *diags)
{
    for (uint32_t i = 0; i < scenario_cases(s); i++) {
        const struct compiled *c = scenario_compile(s, i, 0, 0, diags);
        if (c == NULL) {
            d->how = diags->no_memory ? DECIDED_NO_MEMORY : DECIDED_PROBLEM;
            return false;
        }
        *lacking |= (uint64_t)(c->model.removed >> d->gate & 1) << i;
        if (c->violates && d->failing < 0 && (*lacking >> i & 1 || *invariants == 0)) {
            d->failing = *lacking >> i & 1 ? (int32_t)i : -1;
            *invariants = 0;
            for (uint32_t k = 0; k < c->n_expected; k++)
                *invariants |= c->expected[k].rules;
        }
        compiled_free(c);
    }
    return true;
}

static bool try_put_back(const struct scenario *s, struct decision *d, rule_set invariants, struct diags *diags)
{
    struct rerun stated, again;
    if (!rerun(s, (uint32_t)d->failing, 0, 0, &stated, d, diags) ||
        !rerun(s, (uint32_t)d->failing, 0, UINT32_C(1) << d->gate, &again, d, diags))
        return false;
    if (stated.verdict != VERDICT_VIOLATES)
        return true; /* it never failed: putting the gate back decides nothing */
    if (again.verdict == VERDICT_HOLDS) {
        d->how = DECIDED_PUT_BACK;
        return false;
    }
    rule_set same = again.broke & invariants;
    d->still = again.broke == 0 ? 1 : 1u + lowest_bit(same != 0 ? same : again.broke);
    return true;
}

void replay_decided_by(const struct scenario *s, struct decision *d, struct diags *diags)
{
    int32_t gate = scenario_decided_by(s);
    *d = (struct decision){DECIDED_UNSAID, 0, -1, -1, 0};
    if (gate < 0)
        return;
    ASSERT(gate < GATES_MAX);
    d->gate = (uint32_t)gate;
    rule_set invariants = 0;
    uint64_t lacking = 0;
    if (!find_failing(s, d, &lacking, &invariants, diags))
        return;
    if (d->failing >= 0 && !try_put_back(s, d, invariants, diags))
        return;
    for (uint32_t i = 0; i < scenario_cases(s); i++) {
        struct rerun before, again;
        if (scenario_case_violates(s, i) || lacking >> i & 1)
            continue;
        if (!rerun(s, i, 0, 0, &before, d, diags) || !rerun(s, i, UINT32_C(1) << d->gate, 0, &again, d, diags))
            return;
        /* A sign may break with the gate as well: that the gate does not decide. */
        if ((again.broke & ~before.broke & invariants) != 0) {
            d->how = DECIDED_TAKEN;
            d->holding = (int32_t)i;
            return;
        }
    }
    d->how = DECIDED_NO;
}
