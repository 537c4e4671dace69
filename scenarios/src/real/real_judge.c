/* SPDX-License-Identifier: MIT
 *
 * real_judge.c - judges a run of real programs on each of its promises (real.h).
 *
 * real_judge() first checks that the run can be trusted (real_doubts.c). It then translates the events into the records
 * of a model, partitioned into *subjects* such as one lock or job (real_trace.h), and runs the models' rules on each
 * subject from a fresh state. Stale writes (stale_writes.c), `at end:` lines (real_check.c) and progress (progress.c)
 * come last. All report through real_violate().
 */
#include "model/judge/rule.h"
#include "scenarios/src/real/real_part.h"
#include "scenarios/src/real/real_trace.h"

#include <string.h>

#define LASTING (30 * NS_PER_S) /* two holders that overlap for so long after the faults will not sort it out */

bool real_is_statement(const struct real_plan *plan, const struct real_run *run, const struct real_event *e)
{
    return e->kind == REAL_PRINTS && real_is_worker(plan, e->node) && real_text(run, e)[0] != ' ';
}

/* The longer text wins, so that "not leading" is not taken for "leading". */
const struct real_line *real_line_of(const struct real_plan *plan, const struct real_run *run,
                                     const struct real_event *e, const char **key)
{
    const struct real_line *best = NULL;
    for (uint32_t i = 0; i < plan->rules->n_lines && real_is_statement(plan, run, e); i++) {
        const struct real_line *line = &plan->rules->line[i];
        const char *found = strstr(real_text(run, e), line->text);
        if (found == NULL || (best != NULL && strlen(best->text) >= strlen(line->text)))
            continue;
        best = line;
        found += strlen(line->text);
        *key = found + strspn(found, " ");
    }
    return best;
}

enum real_meaning real_meaning_of(const struct real_plan *plan, const struct real_run *run, const struct real_event *e,
                                  const char **key)
{
    const struct real_line *line = real_line_of(plan, run, e, key);
    return line == NULL ? MEANS_NOTHING : line->meaning;
}

const struct real_line *real_longer_line(const struct real_plan *plan, const struct real_run *run, const char *text)
{
    for (const struct real_event *e = run->events; e < run->events + run->n_events; e++) {
        const char *key;
        const struct real_line *line = real_line_of(plan, run, e, &key);
        if (line != NULL && strcmp(line->text, text) != 0 && strstr(real_text(run, e), text) != NULL)
            return line;
    }
    return NULL;
}

const struct real_event *real_indented_line(const struct real_plan *plan, const struct real_run *run, const char *text)
{
    for (const struct real_event *e = run->events; e < run->events + run->n_events; e++)
        if (e->kind == REAL_PRINTS && real_is_worker(plan, e->node) && !real_is_statement(plan, run, e) &&
            strstr(real_text(run, e), text) != NULL)
            return e;
    return NULL;
}

int64_t real_term_of(const char *key)
{
    static const char separators[] = " =:#,([\"'";
    uint64_t term = 0;
    while (*key != '\0' && (*key < '0' || *key > '9')) {
        key += strcspn(key, separators);
        key += strspn(key, separators);
    }
    if (*key == '\0')
        return -1;
    for (; *key >= '0' && *key <= '9'; key++)
        term = 10 * term + (uint64_t)(*key - '0');
    return (int64_t)(term & INT64_MAX);
}

bool real_is_judged(const struct real_plan *plan, const struct real_run *run, const struct real_event *e)
{
    const char *key;
    return real_meaning_of(plan, run, e, &key) != MEANS_NOTHING || real_is_counted(plan, run, e);
}

/* --- violations ---------------------------------------------------------------------------------------------- */

/* The order in which violations are reported. Those with an event, such as two holders and a repeated effect, go by
 * time, unless only one is about two primaries. The others go by enum real_harm. */
static bool comes_before(const struct real_rules *rules, const struct violation *a, const struct violation *b)
{
    const enum real_harm first = rules->promise[a->invariant].harm, second = rules->promise[b->invariant].harm;
    if (a->record != 0 && b->record != 0 && (first == HARM_TWO_PRIMARIES) == (second == HARM_TWO_PRIMARIES))
        return a->at < b->at || (a->at == b->at && a->record < b->record);
    if (first == second)
        return a->other < b->other;
    return first < second && first < HARM_LOST_UPDATE;
}

/* Keeps the earliest violation of each promise. */
void real_violate(struct judging *j, uint32_t promise, ns at, uint32_t event, uint32_t earlier)
{
    const struct real_rules *rules = j->plan->rules;
    const struct violation v = {at, promise, event, earlier, NONE16, NONE16};
    struct real_verdict *verdict = j->verdict;
    ASSERT(promise < rules->n_promises);
    uint32_t i = 0;
    j->ends_badly |= rules->promise[promise].harm >= HARM_LOST_JOB;
    while (i < verdict->n_violations && verdict->violation[i].invariant != promise)
        i++;
    if (rules->promise[promise].is_ignored ||
        (i < verdict->n_violations && !comes_before(rules, &v, &verdict->violation[i])))
        return;
    verdict->n_violations += i == verdict->n_violations;
    for (; i > 0 && comes_before(rules, &v, &verdict->violation[i - 1]); i--)
        verdict->violation[i] = verdict->violation[i - 1];
    verdict->violation[i] = v;
    verdict->broken |= UINT64_C(1) << promise;
    if (rules->promise[promise].harm == HARM_STALL)
        verdict->lasting |= UINT64_C(1) << promise;
}

/* --- the rules of the models --------------------------------------------------------------------------------- */

static uint32_t first_event(const struct real_subject *s, uint16_t verb)
{
    uint32_t i = 0;
    while (i + 1 < s->n && s->records[i].verb != verb)
        i++;
    return s->events[i];
}

/* Whether a lock has had two or more holders throughout the last LASTING of the run, with the faults over. */
static bool has_lasting_holders(const struct judging *j, const struct real_subject *s)
{
    int holders = 0;
    for (const struct record *r = s->records; r < s->records + s->n; r++) {
        if (holders < 2 && j->run->end - r->at < LASTING)
            return false;
        holders += (r->verb == V_BELIEVES) - (r->verb == V_DOUBTS);
    }
    return holders > 1 && j->run->end - real_quiet_from(j->plan, j->run) >= LASTING;
}

static void judge_subject(struct judging *j, struct judge *judge, const struct real_subject *s, bool judges_end)
{
    const struct violation *v = judge->m.state->violations;
    const bool is_ignored = j->plan->rules->promise[s->promise].is_ignored;
    for (uint32_t i = 0; i < s->n; i++)
        invariants_on_record(judge, &s->records[i], i + 1);
    if (judges_end)
        invariants_end(judge, j->run->end, true);
    if (invariants_undecided(judge, NULL, 0) > 0 && !is_ignored)
        real_complain(&j->verdict->problem, TROUBLE_UNDECIDED, NONE32,
                      "the job \"%.150s\" had no effect, but no node was left to do it; " REAL_RESTART_ADVICE, s->key);
    if (judge->m.state->n_violations == 0)
        return;
    if (v->invariant == INV_NO_LOST_JOB)
        real_violate(j, s->promise, v->at, 0, first_event(s, V_ADDS));
    else
        real_violate(j, s->promise, v->at, s->events[v->record - 1], s->events[v->other - 1]);
    if (!is_ignored && has_lasting_holders(j, s))
        j->verdict->lasting |= UINT64_C(1) << s->promise;
}

static void judge_subjects(struct judging *j, struct real_trace *t, bool judges_end)
{
    struct invariant_state state;
    struct judge_name *names = arena_alloc(&t->arena, t->roster.sim->names->n * sizeof *names);
    struct judge judge = {.p = &t->roster, .m.state = &state, .names = names};
    const size_t size = judge_lay_out(judge.p, NULL, &judge.m);
    void *memory = arena_alloc(&t->arena, size);
    if (t->arena.failed)
        return;
    judge_lay_out(judge.p, memory, &judge.m);
    judge_prepare(judge.p, names);
    invariants_prepare(&judge);
    for (const struct real_subject *s = t->subjects.row; s < LIST_END(&t->subjects); s++) {
        state = (struct invariant_state){0};
        memset(memory, 0, size);
        if (s->promise == NONE32 || s->n == 0)
            continue;
        if (j->plan->rules->promise[s->promise].harm != HARM_LOST_JOB ||
            (j->printed & real_lines_meaning(j->plan->rules, MEANS_JOB)) != 0)
            j->verdict->tested |= UINT64_C(1) << s->promise;
        judge_subject(j, &judge, s, judges_end);
    }
}

static void judge_trace(struct judging *j, bool judges_end)
{
    struct real_trace trace;
    real_trace_make(&trace, j->plan, j->run);
    if (!trace.arena.failed)
        judge_subjects(j, &trace, judges_end);
    if (trace.arena.failed)
        real_complain(&j->verdict->problem, TROUBLE_MACHINE, NONE32, "out of memory");
    arena_free(&trace.arena);
}

bool real_has_open_job(const struct real_plan *plan, const struct real_run *run)
{
    struct real_verdict verdict = {0};
    struct judging j = {.plan = plan, .run = run, .verdict = &verdict};
    if (real_lines_meaning(plan->rules, MEANS_JOB) != 0)
        judge_trace(&j, true);
    return j.ends_badly || verdict.problem.trouble != TROUBLE_NONE;
}

bool real_checks_hold(const struct real_plan *plan, const struct real_run *run)
{
    struct real_verdict verdict = {0};
    struct judging j = {.plan = plan, .run = run, .verdict = &verdict};
    for (uint32_t i = 0; i < plan->rules->n_promises && plan->n_finals == 0; i++)
        if (plan->rules->promise[i].harm >= HARM_LOST_UPDATE)
            real_judge_check(&j, i);
    return plan->n_finals == 0 && !j.ends_badly;
}

void real_judge(const struct real_plan *plan, const struct real_run *run, const struct real_baseline *baseline,
                struct real_verdict *verdict)
{
    struct judging j = {.plan = plan, .run = run, .baseline = baseline, .verdict = verdict};
    *verdict = (struct real_verdict){.problem = run->problem};
    for (const struct real_event *e = run->events; e < run->events + run->n_events; e++) {
        const char *key;
        const struct real_line *line = real_line_of(plan, run, e, &key);
        if (line == NULL)
            continue;
        j.printed |= 1U << (line - plan->rules->line);
        if (line->meaning == MEANS_HOLDING || line->meaning == MEANS_LEADING || line->meaning == MEANS_WRITE)
            verdict->holders |= 1U << e->node;
    }
    verdict->printed = j.printed;
    const bool judges_end = real_find_doubts(&j);
    /* The node with the index n_nodes runs the `output` commands. If it has the problem, their output is useless. */
    const bool has_outputs = verdict->problem.trouble == TROUBLE_NONE || verdict->problem.node != plan->n_nodes;
    judge_trace(&j, judges_end);
    for (uint32_t i = 0; i < plan->rules->n_promises && verdict->problem.trouble < TROUBLE_PROGRAM; i++) {
        const struct real_promise *p = &plan->rules->promise[i];
        if ((p->harm == HARM_STALE_WRITE || p->harm == HARM_ZOMBIE_WRITE) && !p->is_ignored)
            real_judge_writes(&j, i);
    }
    if (!judges_end)
        return;
    for (uint32_t i = 0; i < plan->rules->n_promises; i++) {
        const struct real_promise *p = &plan->rules->promise[i];
        if (p->harm >= HARM_LOST_UPDATE && has_outputs)
            real_judge_check(&j, i);
        if (p->harm == HARM_STALL && (p->lines & ~j.printed) == 0)
            verdict->tested |= UINT64_C(1) << i;
    }
    real_judge_progress(&j);
}
