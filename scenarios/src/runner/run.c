/* SPDX-License-Identifier: MIT
 *
 * run.c - see run.h. The loop, the verdict, and the proof that a run can be repeated.
 */
#include "scenarios/src/runner/run.h"

#include "model/judge/linear.h"
#include "scenarios/src/runner/meter.h"

#include <stdlib.h>
#include <string.h>

#include "model/queries/sometimes.h"
#include "scenarios/src/runner/judgement.h"

const char *const verdict_name[3] = {"holds", "violates", "error"};

struct meter meter = {.limit = UINT64_MAX};

static struct sim *under_way;

struct sim *run_under_way(void) { return under_way; }

bool run_lengthen_trace(struct run *r)
{
    if (r->options & SIM_SHORT_TRACE && !sim_resize_trace(r->sim, r->c->sim.limits.records))
        return false;
    r->options &= ~(unsigned)SIM_SHORT_TRACE;
    return true;
}

/* --- the loop ---------------------------------------------------------------------------------- */

/* Every event before `next` has run: judges what is due by then. Behind the horizon no time comes. */
static void judge(struct run *r, ns next)
{
    ns horizon = sim_horizon(r->sim);
    jury_instant(r->jury, r->c, r->sim, next > horizon ? horizon + 1 : next);
}

/* How far the run goes on with nothing to keep it; -1: not at all. */
static ns kept_until(const struct run *r)
{
    ns until = jury_until(r->jury);
    return RARELY(r->lasts_until > 0) && r->lasts_until > until ? r->lasts_until : until;
}

APART static void watch_succession(struct run *r, ns now)
{
    struct succession *x = &r->succession;
    const uint16_t holder = query_holder(r->sim, x->lock);
    if (x->vacant_since >= 0 && now - x->vacant_since > x->longest_vacancy)
        x->longest_vacancy = now - x->vacant_since;
    if (holder == NONE16 && x->vacant_since < 0)
        x->vacant_since = now;
    if (holder == NONE16)
        return;
    if (x->last != NONE16 && holder != x->last)
        x->changes++;
    x->last = holder;
    x->vacant_since = -1;
}

/* What is judged after an event, or when there was none. Returns false when the run is over, with *end. until: how far
 * it was to go on with nothing to keep it. */
static bool judge_step(struct run *r, enum sim_status status, ns until, enum run_end *end)
{
    switch (status) {
    case SIM_RAN: {
        if (RARELY(r->model.n_sometimes > 0))
            sometimes_after_event(r->sim);
        if (RARELY(r->succession.lock != NONE16))
            watch_succession(r, sim_now(r->sim));
        if (r->c->n_expectations == 0)
            return true;
        jury_event(r->jury, r->c, r->sim);
        ns next = sim_next_at(r->sim);
        if (next > sim_now(r->sim))
            judge(r, next);
        return true;
    }
    case SIM_IDLE:
    case SIM_EMPTY:
        /* Nothing more comes up to `until`. What is judged there may open a window that ends later. */
        *end = END_IDLE;
        if (until < 0)
            return false;
        judge(r, until + 1);
        return jury_until(r->jury) > until;
    case SIM_HORIZON:
        *end = END_HORIZON;
        judge(r, NS_NEVER);
        return false;
    case SIM_STEPS: *end = END_STEPS; return false;
    case SIM_FULL: *end = END_FULL; return false;
    case SIM_FAILED: *end = END_FAILED; return false;
    }
    ASSERT(r->sim == NULL);
    return false;
}

/* While a rule of the file waits, the run goes on: up to the horizon, even if nothing more happens. */
APART static bool step_with_rules(struct run *r, enum run_end *end)
{
    ns until = kept_until(r);
    enum sim_status status = sim_step(r->sim, own_rules_wait(r->sim) ? NS_NEVER : until);
    if (status == SIM_RAN)
        own_rules_after_event(r->sim);
    if (status == SIM_EMPTY && own_rules_wait(r->sim)) {
        sim_pass_time(r->sim, sim_horizon(r->sim));
        status = SIM_HORIZON;
    }
    bool more = judge_step(r, status, until, end);
    if (status == SIM_RAN)
        own_rules_expire(r->sim);
    return more;
}

static bool step(struct run *r, enum run_end *end)
{
    meter_add(1);
    if (r->model.n_own_lines > 0 && !r->looks_ahead)
        return step_with_rules(r, end);
    ns until = kept_until(r);
    return judge_step(r, sim_step(r->sim, until), until, end);
}

static inline void pass_idle_rounds(struct run *r)
{
    if (RARELY(sim_steps(r->sim) >= r->idler.from) && r->idling != IDLE_PLAYED)
        (void)idle_look(&r->idler, &r, 1, r->idling, r->awaited);
    if (RARELY(sim_steps(r->sim) % IDLE_QUIET_EVERY == 0) && r->sample_steps > 0)
        (void)idle_end_if_quiet(&r->idler, &r, 1, r->awaited);
}

/* All events of a run in which nothing is expected and no rule waits, so that no deadline lies between two of them. */
static void run_through(struct run *r, const struct run_options *watcher)
{
    ns until = kept_until(r);
    enum sim_status status;
    const bool has_rules = r->model.n_own_lines > 0;
    ASSERT(r->c->n_expectations == 0);
    while ((status = sim_step(r->sim, until)) == SIM_RAN) {
        meter_add(1);
        if (has_rules && !r->looks_ahead)
            own_rules_after_event(r->sim);
        if (watcher != NULL)
            watcher->after(watcher->context, r->sim);
        pass_idle_rounds(r);
    }
    if (has_rules)
        meter_add(1); /* as step() does, so that a search stops at the same place either way */
    bool more = judge_step(r, status, until, &r->end);
    ASSERT(!more);
}

/* --- the verdict --------------------------------------------------------------------------------- */

bool is_passing_overlap(const struct run *r, const struct violation *v)
{
    const uint16_t lock = query_resource_of(r->sim, v);
    if (!(OVERLAP_RULES >> v->invariant & 1) || !is_leadership(&r->model, lock) || r->model.locks[lock].tokenless)
        return false;
    for (const struct run_finding *f = r->judgement.finding; f < r->judgement.finding + r->judgement.n; f++)
        if (!(OVERLAP_RULES >> f->rule & 1) && f->severity == SEVERITY_HARM && f->at >= v->at)
            return false;
    return rival_leaders(&r->model, r->sim, lock) == 0;
}

static bool names_violation(const struct run *r, const struct expected_violation *e, const struct violation *v)
{
    if (e->rules == SPLIT_BRAIN_RULES && is_passing_overlap(r, v))
        return false;
    return e->rules >> v->invariant & 1 && (e->by == NONE16 || e->by == v->node) &&
           (e->from < 0 || (v->at >= e->from && v->at <= e->to));
}

/* behind: it came no earlier than the first violation that the case names. */
static enum role role_of(const struct run *r, const struct violation *v, bool named, bool behind)
{
    const struct compiled *c = r->c;
    uint32_t kind = rule_of(&c->model, v->invariant)->kind;
    if (named)
        return ROLE_EXPECTED;
    for (uint32_t i = 0; i < c->n_expected; i++)
        if (c->expected[i].rules >> v->invariant & 1)
            return r->broken_by[i] > 0 ? ROLE_AND_THEN : ROLE_UNEXPECTED; /* again, or not as it is named */
    if (kind == INV_SIGN)
        return c->signs >> v->invariant & 1 ? ROLE_UNEXPECTED : ROLE_WARNING;
    for (uint32_t i = 0; i < c->n_expected; i++)
        if (r->broken_by[i] > 0 && query_broken_with(r->sim, v->invariant) & c->expected[i].rules)
            return ROLE_AND_THEN;
    bool follows = kind == INV_PROTOCOL || strcmp(rule_of(&c->model, v->invariant)->name, END_RULE) == 0;
    return follows && behind ? ROLE_AND_THEN : ROLE_UNEXPECTED;
}

/* Finds for each violation that the case names the one that broke. Returns the record of the first; NONE32:
 * none broke, or the case names none. */
static uint32_t match_expected(struct run *r)
{
    const struct compiled *c = r->c;
    uint32_t first = NONE32;
    memset(r->broken_by, 0, sizeof r->broken_by);
    for (uint32_t k = 0; c->violates && k < c->n_expected; k++) {
        for (uint32_t i = 0; i < r->n_violations; i++) {
            if (r->broken_by[k] > 0 || !names_violation(r, &c->expected[k], &r->violation[i]))
                continue;
            r->broken_by[k] = i + 1;
            if (r->violation[i].record < first)
                first = r->violation[i].record;
        }
    }
    return first;
}

static bool is_named(const struct run *r, uint32_t i)
{
    for (uint32_t k = 0; k < r->c->n_expected; k++)
        if (r->broken_by[k] == i + 1)
            return true;
    return false;
}

/* Matches what broke with what the case says. True: just what it says. What breaks by one record breaks at
 * once: none of it comes before the other. */
static bool judge_violations(struct run *r)
{
    const struct compiled *c = r->c;
    bool good = true;
    uint32_t first = match_expected(r);
    for (uint32_t i = 0; i < r->n_violations; i++) {
        const struct violation *v = &r->violation[i];
        r->role[i] = role_of(r, v, is_named(r, i), v->record >= first);
        good = good && r->role[i] != ROLE_UNEXPECTED;
    }
    for (uint32_t k = 0; c->violates && k < c->n_expected; k++)
        good = good && r->broken_by[k] > 0;
    return good;
}

bool run_counts(const struct run *r, uint32_t i) { return r->counted >> r->violation[i].invariant & 1; }

/* A failure of the model has the bit of its code, and these follow. */
enum { FIRST_LIMIT_STOP = 58, LIMIT_STOPS = 6 };
static const struct {
    const char *full_name, *text;
} limit_stops[LIMIT_STOPS] = {
    {"", "a run had too many events, as an endless loop has; `limit events N` allows more"},
    {"events", "too many events waited at once; `limit pending N` allows more"},
    {"messages", "too many messages were in flight; `limit messages N` allows more"},
    {"records", "the trace was full; `limit records N` allows more"},
    {"labels", "there were too many points for faults; `limit labels N` allows more"},
    {"faults", "too many faults were active at once"},
};

uint64_t run_stop(const struct run *r)
{
    const int32_t code = sim_fail_code(r->sim);
    ASSERT(code < (int32_t)lowest_bit(STOP_NOT_COMPARED));
    if (code > 0)
        return UINT64_C(1) << code;
    for (uint32_t i = 0; i < LIMIT_STOPS && (r->end == END_STEPS || r->end == END_FULL); i++)
        if (strcmp(limit_stops[i].full_name, sim_full_name(r->sim)) == 0)
            return UINT64_C(1) << (FIRST_LIMIT_STOP + i);
    return 0;
}

const char *run_stop_text(uint32_t bit)
{
    return bit < FIRST_LIMIT_STOP ? model_failure_text((enum model_failure)bit)
                                  : limit_stops[bit - FIRST_LIMIT_STOP].text;
}

bool run_has_error(const struct run *r)
{
    const int32_t code = sim_fail_code(r->sim);
    return code != 0 && !failure_is_limit((enum model_failure)code);
}

/* It ended by itself: no limit, and no error of the scenario. */
static bool is_whole(const struct run *r) { return r->end == END_IDLE || r->end == END_HORIZON; }

static enum verdict find_verdict(const struct run *r)
{
    if (!is_whole(r))
        return VERDICT_ERROR;
    for (uint32_t i = 0; i < r->n_violations; i++)
        if (run_counts(r, i))
            return VERDICT_VIOLATES;
    return VERDICT_HOLDS;
}

/* How many misses count: all in a plain run, else those of `always`. They stay in place. */
static uint32_t misses_that_count(const struct run *r)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < r->n_misses; i++)
        n += r->plain || r->c->expectations[r->misses[i].expectation].when == EXPECT_ALWAYS;
    return n;
}

/* --- questions --------------------------------------------------------------------------------------- */

static uint8_t judge_choice(struct run *r, const struct ask_choice *choice)
{
    struct value v;
    enum model_failure failure = FAIL_TYPE;
    if (choice->effect != NONE16)
        return times_allow(choice->times, query_effects(r->sim, choice->effect)) ? CHOICE_TRUE : CHOICE_FALSE;
    if (!expr_eval(r->sim, NONE16, choice->expr, &v, &failure))
        return (uint8_t)((unsigned)CHOICE_FAILED + (unsigned)failure);
    if (v.tag != TAG_BOOL)
        return (uint8_t)((unsigned)CHOICE_FAILED + (unsigned)FAIL_TYPE);
    return v.v != 0 ? CHOICE_TRUE : CHOICE_FALSE;
}

/* A choice that cannot be asked is no answer, and leaves none to the question. */
static bool has_answer(const struct run *r, const struct ask *ask)
{
    uint32_t n = 0;
    for (uint32_t k = 0; k < ask->n_choices; k++) {
        uint8_t state = r->choice[ask->first_choice + k];
        if (state >= CHOICE_FAILED)
            return false;
        n += state == CHOICE_TRUE;
    }
    return n == 1;
}

static void judge_asks(struct run *r)
{
    const struct compiled *c = r->c;
    r->asked = r->plain && is_whole(r);
    r->n_unanswered = 0;
    for (uint32_t k = 0; r->asked && k < c->n_choices; k++)
        r->choice[k] = judge_choice(r, &c->choices[k]);
    for (uint32_t i = 0; r->asked && i < c->n_asks; i++)
        r->n_unanswered += !has_answer(r, &c->asks[i]);
}

uint32_t run_answer(const struct run *r, uint32_t i)
{
    const struct ask *ask = &r->c->asks[i];
    ASSERT(i < r->c->n_asks);
    if (!r->asked || !has_answer(r, ask))
        return NONE32;
    uint32_t k = ask->first_choice;
    while (r->choice[k] != CHOICE_TRUE)
        k++;
    return k;
}

/* --- the end ------------------------------------------------------------------------------------------ */

/* Into its place among the others, which are in order of the records that broke them; behind those of its own. */
static void add_violation(struct run *r, const struct violation *v)
{
    ASSERT(r->n_violations < RULES);
    uint32_t i = r->n_violations++;
    for (; i > 0 && r->violation[i - 1].record > v->record; i--)
        r->violation[i] = r->violation[i - 1];
    r->violation[i] = *v;
}

/* `linearizable`, over the whole trace. False: no memory. */
static bool judge_trace(struct run *r)
{
    const struct model_plan *p = &r->c->model;
    struct violation broken;
    uint32_t records, n;
    const struct record *trace = sim_trace(r->sim, &records);
    size_t bytes = linear_bytes(&p->roster, trace, records);
    void *memory = bytes == 0 ? NULL : malloc(bytes);
    if (memory == NULL)
        return bytes == 0;
    if (linear_judge(&p->roster, trace, records, memory, &broken, r->undecided + r->n_undecided,
                     UNDECIDED_MAX - r->n_undecided, &n) == LINEAR_NO)
        add_violation(r, &broken);
    free(memory);
    r->n_undecided += n;
    return true;
}

bool run_judge_result(struct run *r)
{
    r->result = (struct result_verdict){.kind = RESULT_UNJUDGED};
    if (r->judge == NULL || !is_whole(r) || sim_fail_code(r->sim) != 0)
        return true;
    const uint64_t before = result_copy_events(r->judge);
    if (!result_judge(r->judge, r->sim, &r->result))
        return false;
    r->played_on += result_copy_events(r->judge) - before;
    uint32_t rule = result_rule(r->result.kind);
    if (rule != NONE32 && r->c->signs >> rule & 1)
        query_add_violation(r->sim, (enum invariant)rule, r->result.about);
    return true;
}

/* What broke, and what stays undecided. Of a run that did not end by itself nothing is judged at its end. */
static bool collect(struct run *r)
{
    const struct violation *v;
    const uint32_t before_end = query_violations(r->sim, &v);
    if (is_whole(r))
        query_end(r->sim, r->end == END_IDLE);
    if (sim_fail_code(r->sim) != 0) /* a rule's `at end` line can still fail */
        r->end = END_FAILED;
    if (!run_judge_result(r))
        return false;
    uint32_t n = query_violations(r->sim, &v);
    r->n_violations = r->n_undecided = 0;
    for (uint32_t i = 0; i < n; i++)
        add_violation(r, &v[i]);
    r->broken_at_end = 0;
    for (uint32_t i = before_end; i < n; i++)
        r->broken_at_end |= RULE_BIT(v[i].invariant);
    if (!is_whole(r))
        return true;
    n = query_undecided(r->sim, r->undecided, UNDECIDED_MAX);
    r->n_undecided = n < UNDECIDED_MAX ? n : UNDECIDED_MAX;
    return judge_trace(r);
}

static bool finish(struct run *r)
{
    struct sim *s = r->sim;
    if (!collect(r))
        return false;
    r->n_misses = jury_misses(r->jury, &r->misses);
    r->digest = sim_trace_digest(s);
    r->events = sim_steps(s);
    r->records = sim_records(s);
    r->end_ns = sim_now(s);
    r->full_name = r->end == END_FULL || r->end == END_STEPS ? sim_full_name(s) : NULL;
    r->full_limit = r->end == END_STEPS ? r->c->sim.limits.steps : r->end == END_FULL ? sim_full_limit(s) : 0;
    r->fail_code = r->end == END_FAILED ? sim_fail_code(s) : 0;
    r->fail_line = r->end == END_FAILED ? sim_fail_line(s) % FAIL_ORIGIN : 0;
    r->fail_origin = r->end == END_FAILED ? sim_fail_line(s) / FAIL_ORIGIN : 0;
    r->verdict = find_verdict(r);
    judge_run(r);
    judge_asks(r);
    bool good = judge_violations(r);
    r->mended = r->c->to_mend && r->verdict == VERDICT_HOLDS;
    if (r->c->to_mend && !r->mended) /* what is expected is said of the mended case */
        r->n_misses = 0;
    r->as_expected = r->verdict != VERDICT_ERROR && (good || r->mended) && misses_that_count(r) == 0 &&
                     r->n_unanswered == 0;
    return true;
}

/* --- in pieces --------------------------------------------------------------------------------------------- */

void run_begin(struct run *r, const struct run_options *options)
{
    r->plain = options == NULL || options->plain;
    sim_choose(r->sim, options == NULL ? NULL : options->choose, options == NULL ? NULL : options->context);
    sim_reset(r->sim);
    jury_reset(r->jury, r->c);
    r->succession = (struct succession){.lock = r->succession.lock, .last = NONE16};
    if (r->sample_steps > 0)
        idle_begin_sample(&r->idler, r->sample_steps);
    else
        idle_begin(&r->idler);
    for (uint64_t left = r->model.late_starts; left != 0; left &= left - 1)
        query_start_late(r->sim, (uint16_t)lowest_bit(left), r->c->sim.begins[lowest_bit(left)]);
    if (options != NULL && options->begun != NULL)
        options->begun(options->context, r->sim);
    if (r->model.n_own_lines > 0)
        own_rules_begin(r->sim);
}

bool run_event(struct run *r) { return step(r, &r->end); }

bool run_step(struct run *r)
{
    bool more = run_event(r);
    if (more)
        pass_idle_rounds(r);
    return more;
}

bool run_finish(struct run *r)
{
    if (r->succession.lock != NONE16)
        watch_succession(r, is_whole(r) && r->lasts_until > sim_now(r->sim) ? r->lasts_until : sim_now(r->sim));
    if (r->model.native != NULL)
        r->model.native->code->run_ends(r->sim);
    jury_end(r->jury, r->c, r->sim, is_whole(r));
    return finish(r);
}

uint32_t run_broken(const struct run *r, const struct violation **violations)
{
    return query_violations(r->sim, violations);
}

uint32_t run_missed(const struct run *r, uint32_t *first)
{
    const struct miss *misses;
    uint32_t n = jury_misses(r->jury, &misses);
    *first = NONE32;
    for (uint32_t i = 0; i < n; i++)
        *first = misses[i].expectation < *first ? misses[i].expectation : *first;
    return n;
}

/* From where the run is to its end. */
static bool go_on(struct run *r, const struct run_options *options)
{
    bool watched = options != NULL && options->after != NULL;
    const ns lasts_until = r->lasts_until;
    if (options != NULL && options->earlier_end != NULL) {
        sim_limit_time(r->sim, options->earlier_end->horizon);
        r->lasts_until = options->earlier_end->lasts_until;
    }
    under_way = r->sim;
    if (r->c->n_expectations == 0 && r->model.n_sometimes == 0 && r->succession.lock == NONE16 &&
        !own_rules_may_wait(r->sim))
        run_through(r, watched ? options : NULL);
    else
        for (; run_event(r); pass_idle_rounds(r))
            if (watched)
                options->after(options->context, r->sim);
    bool good = run_finish(r);
    under_way = NULL;
    sim_limit_time(r->sim, NS_NEVER);
    r->lasts_until = lasts_until;
    return good;
}

static bool play(struct run *r, const struct run_options *options)
{
    run_begin(r, options);
    return go_on(r, options);
}

bool run_play(struct run *r, const struct run_options *options)
{
    bool watched = options != NULL && !options->may_repeat && (options->choose != NULL || options->after != NULL);
    if (watched && !run_lengthen_trace(r))
        return false;
    bool good = play(r, options);
    if (!good || !run_outgrew_trace(r))
        return good;
    return run_lengthen_trace(r) && play(r, options);
}

/* The idler and the jury come first, for their size does not change. */
static size_t world_at(const struct run *r) { return sizeof r->idler + (jury_size(r->c) + 7) / 8 * 8; }

size_t run_copy_size(const struct run *r) { return world_at(r) + sim_snapshot_size(r->sim); }

void run_copy(const struct run *r, void *out)
{
    memcpy(out, &r->idler, sizeof r->idler);
    memcpy((char *)out + sizeof r->idler, r->jury, jury_size(r->c));
    sim_snapshot(r->sim, (char *)out + world_at(r), sim_snapshot_size(r->sim));
}

void run_back(struct run *r, const void *copy)
{
    memcpy(&r->idler, copy, sizeof r->idler);
    memcpy(r->jury, (const char *)copy + sizeof r->idler, jury_size(r->c));
    sim_restore(r->sim, (const char *)copy + world_at(r));
}

bool run_play_copy(struct run *r, const void *copy, const struct run_options *options)
{
    r->plain = options->plain;
    run_back(r, copy);
    sim_choose(r->sim, options->choose, options->context);
    return go_on(r, options);
}

/* The copy of the run follows its trace. */
struct kept_run {
    uint32_t records;
    struct record trace[];
};

void *run_keep(const struct run *r, size_t *size)
{
    uint32_t records;
    const struct record *trace = sim_trace(r->sim, &records);
    *size = sizeof(struct kept_run) + records * sizeof *trace + run_copy_size(r);
    struct kept_run *k = malloc(*size);
    if (k == NULL)
        return NULL;
    k->records = records;
    memcpy(k->trace, trace, records * sizeof *trace);
    run_copy(r, k->trace + records);
    return k;
}

bool run_play_kept(struct run *r, const void *kept, const struct run_options *options)
{
    const struct kept_run *k = kept;
    sim_trace_back(r->sim, k->trace, k->records);
    return run_play_copy(r, k->trace + k->records, options);
}
