/* SPDX-License-Identifier: MIT
 *
 * outcome_coverage.c - collects the outcomes that a design can have, and then those of its tests (outcome_coverage.h).
 *
 * Outcomes are read from a trace, which the exhaustive search does not keep. So this file plays runs of its own:
 *
 *  1. the run without faults (the *calm* run);
 *  2. single faults with round lengths;
 *  3. the harmful examples of the table, and the runs that line_coverage.c has found;
 *  4. the file's tests.
 *
 * take_run() lists each new outcome with the faults that reach it. A harmful run *blames* one of its outcomes.
 */
#include "fuzz/coverage/outcome_coverage.h"

#include <stdlib.h>
#include <string.h>

#include "fuzz/check/base/row_of.h"
#include "fuzz/check/hunt/example.h"
#include "fuzz/coverage/best_example.h"
#include "fuzz/schedules/skew.h"
#include "fuzz/workers/interrupt.h"
#include "model/program/summary.h"
#include "model/queries/sometimes.h"

#define ROW_EVENTS (SMALL_SEARCH_WORK / 16)
#define OCCURRENCES 2 /* faults are tried at this many occurrences of each decision point */

/* A pause at just the right moment reaches these too, but a cut link is the hint that a student can follow. */
#define BEST_BY_CUT (1U << OUTCOME_RETRIES | 1U << OUTCOME_NO_MAJORITY | 1U << OUTCOME_RENEWAL_UNANSWERED)

/* A replay ends at `until`, and excuses no fault. So only a search can say that a fault breaks one of these rules. */
#define RULES_FOR_SEARCH \
    (RULES_OF_FILE | RULE_BIT(INV_NO_LOST_JOB) | RULE_BIT(INV_NO_LOST_ACK) | RULE_BIT(INV_NO_LOCK_FOREVER))

struct outcome_search {
    const struct design *d;
    struct outcome_coverage *out;
    struct outcomes calm, seen; /* of the calm run; and of any run, even if no replay confirmed them */
    uint64_t sometimes;         /* a bit for each `sometimes` line that some test has made true */
    ns calm_end;                /* when the last step of the calm run ends */
    bool no_memory;
};

/* --- replays ----------------------------------------------------------------------------------------------------- */

struct replayed {
    struct cell_run x;
    struct outcomes outcomes;
    struct line_set breaks;     /* every line at which a rule breaks, also if another is blamed */
    struct line_outcome blamed; /* line 0: it does no harm, or at no line */
    /* A requirement of the file that the run violates, or NULL; and the last change of the wrong result. */
    const struct requirement *stated;
    struct line_outcome also_blamed;
    struct diagnosis is;
    bool is_rare;       /* see is_rare() */
    bool breaks_others; /* a rule breaks at another step too */
    ns end;             /* when the last step ends; NS_NEVER: a step never ends */
};

/* Whether the search of the design has found one of these rules violated. line 0: in any line. */
static bool is_known_broken(const struct design *d, rule_set rules, uint32_t line)
{
    for (const struct requirement *r = d->answer->requirements.row; r < LIST_END(&d->answer->requirements); r++)
        if (r->state == REQUIREMENT_BROKEN && r->wanted & rules && (line == 0 || r->line == line))
            return true;
    return false;
}

static name_id wrong_subject(const struct cell_run *x)
{
    for (uint32_t i = 0; i < x->r->n_violations; i++)
        if (RULES_OF_BAD_ENDS >> x->r->violation[i].invariant & 1)
            return x->r->result.about;
    return NONE16;
}

/* Harm that no step's outcome explains belongs to the violated `expect` line, or else to the last change of the wrong
 * data. 0: there is no such line. A line counts even if it is `unjudged` in this run, as it would in the same test. */
static uint32_t line_of_result(const struct design *d, const struct cell_run *x, const struct steps *steps)
{
    for (uint32_t i = 0; i < x->r->n_violations; i++) {
        const uint32_t rule = x->r->violation[i].invariant;
        if (rule >= INVARIANTS && is_known_broken(d, RULE_BIT(rule), 0))
            return x->r->evidence[rule - INVARIANTS].breach.line->line;
    }
    for (uint32_t i = 0; x->always_false && i < x->r->n_misses; i++)
        if (is_known_broken(d, ALWAYS_WANTED, x->c->expectations[x->r->misses[i].expectation].line))
            return x->c->expectations[x->r->misses[i].expectation].line;
    return line_of_last_change(steps, wrong_subject(x));
}

/* The first requirement of the file that the search has found violated, and that this run violates too. */
static const struct requirement *stated_requirement(const struct design *d, const struct cell_run *x, uint32_t line)
{
    rule_set broken = x->always_false ? ALWAYS_WANTED : 0;
    for (uint32_t i = 0; i < x->r->n_violations; i++)
        broken |= RULE_BIT(x->r->violation[i].invariant) & x->harms & RULES_OF_FILE;
    for (const struct requirement *r = d->answer->requirements.row; r < LIST_END(&d->answer->requirements); r++)
        if (r->source == SOURCE_STATED && r->state == REQUIREMENT_BROKEN && r->wanted & broken &&
            (r->topic != TOPIC_LINE || r->line == line))
            return r;
    return NULL;
}

/* A suspend or a bad disk should not be the example if a pause or a cut does the same. */
static bool is_rare(uint32_t kind) { return kind == FAULT_SUSPEND || kind_has(kind, KIND_DISK); }

/* A harmless run gets no name, unless it has the design's first failure. Tests must be able to reach that too. */
static struct diagnosis diagnose(const struct design *d, const struct check_cell *faults, bool does_harm)
{
    const struct named_failure *first = design_first_failure(d);
    const struct diagnosis none = {.rule = NONE32};
    if (does_harm)
        return design_diagnose(d, faults);
    if (first == NULL || first->cell.kind != CELL_TWO_HOLDERS)
        return none;
    const struct diagnosis is = design_diagnose(d, faults);
    return is.classic == first->is.classic ? is : none;
}

/* Where no step breaks a rule, as in a deadlock, the blame is only a guess. The line of a classic failure is better. */
static void blame_guilty_line(const struct outcome_search *s, const struct steps *steps, struct replayed *run)
{
    const struct cell_run *x = &run->x;
    if (run->is.line == 0 || run->is.line >= LINES_MAX)
        return;
    const struct line_outcome guilty = outcome_of_line(&run->outcomes, &s->calm, run->is.line);
    const bool breaks_at_step = x->harm != NONE32 && line_of_violation(steps, &x->r->violation[x->harm]) != 0;
    const bool is_requirement = run->blamed.line != 0 && !plan_has_line(steps->p, run->blamed.line);
    if (guilty.line != 0 && guilty.line != run->blamed.line && !breaks_at_step && !is_requirement)
        run->blamed = guilty;
}

/* known: the diagnosis of these faults, or NULL. False: they do not fit the design. Free out->x in any case. */
static bool replay(struct outcome_search *s, const struct check_cell *faults, const struct diagnosis *known,
                   struct replayed *out)
{
    struct arena arena = {0};
    struct steps steps;
    struct cell_run *x = &out->x;
    out->blamed = (struct line_outcome){0};
    *x = design_replay(s->d, faults);
    if (x->r == NULL || !(x->r->options & SIM_KEEP_TRACE) || x->r->end == END_FULL)
        return false;
    const bool does_harm = cell_run_kind(x) == CELL_HARM || cell_run_kind(x) == CELL_HALF_DONE;
    const bool read = steps_record(&steps, x->r, &(struct run_options){0}, &arena) &&
                      outcomes_of_run(&steps, &out->outcomes);
    if (read && does_harm)
        out->blamed = outcome_to_blame(&steps, &out->outcomes, &s->calm,
                                       x->harm == NONE32 ? NULL : &x->r->violation[x->harm], wrong_subject(x));
    const uint32_t of_result = read && does_harm ? line_of_result(s->d, x, &steps) : 0;
    if (out->blamed.line == 0 && of_result < LINES_MAX)
        out->blamed = (struct line_outcome){of_result, OUTCOME_BREAKS};
    out->stated = read && does_harm ? stated_requirement(s->d, x, of_result) : NULL;
    /* What also happens without faults, such as the timeout of an idle claim, explains nothing. */
    if (out->stated != NULL && faults->n_lines > 0 && of_result != 0 && of_result < LINES_MAX &&
        outcomes_have(&s->calm, out->blamed.line, out->blamed.outcome))
        out->blamed = (struct line_outcome){of_result, OUTCOME_BREAKS};
    out->also_blamed = out->stated != NULL ? outcome_of_last_change(&steps, &out->outcomes, wrong_subject(x))
                                           : (struct line_outcome){0};
    out->is_rare = false;
    for (uint32_t i = 0; i < x->c->sim.n_faults; i++)
        out->is_rare |= is_rare(x->c->sim.faults[i].kind);
    out->end = 0;
    for (uint32_t i = 1; read && i <= steps.list.n; i++) {
        const ns end = step_at(&steps, i)->end == NONE32 ? NS_NEVER : step_at(&steps, i)->ended;
        out->end = end > out->end ? end : out->end;
    }
    out->breaks = (struct line_set){0};
    for (uint32_t i = 0; read && i < x->r->n_violations; i++)
        if (run_counts(x->r, i))
            line_set_put(&out->breaks, line_of_violation(&steps, &x->r->violation[i]), true);
    out->breaks_others = false;
    for (uint32_t line = 1; line < LINES_MAX; line++)
        out->breaks_others |= line != out->blamed.line && line_set_has(&out->breaks, line);
    if (read && !line_does(steps.p, of_result, CHANGES_DATA))
        line_set_put(&out->breaks, of_result, true);
    out->is = (struct diagnosis){.rule = NONE32};
    if (read)
        out->is = known != NULL ? *known : diagnose(s->d, faults, does_harm);
    if (read && does_harm)
        blame_guilty_line(s, &steps, out);
    if (out->blamed.line != 0)
        out->outcomes.of_line[out->blamed.line] |= 1U << out->blamed.outcome;
    s->no_memory |= !read;
    arena_free(&arena);
    return read;
}

static struct covered_outcome *listed(struct outcome_search *s, struct line_outcome at, enum row row,
                                      const struct check_cell *faults)
{
    struct outcome_coverage *c = s->out;
    for (struct covered_outcome *known = c->list.row; known < LIST_END(&c->list); known++)
        if (known->at.line == at.line && known->at.outcome == at.outcome)
            return known;
    struct covered_outcome *added = LIST_ADD(&c->arena, &c->list);
    *added = (struct covered_outcome){.at = at, .row = row, .faults = *faults};
    return added;
}

static rule_set broken_rule(const struct cell_run *x)
{
    const uint32_t broken = x->harm != NONE32 ? x->harm : x->lesser;
    if (x->always_false)
        return ALWAYS_WANTED;
    return broken == NONE32 ? ERRORS_WANTED : RULE_BIT(x->r->violation[broken].invariant);
}

static bool is_at(struct line_outcome a, struct line_outcome b) { return a.line == b.line && a.outcome == b.outcome; }

static rule_set blamed_rule(const struct replayed *run, struct line_outcome at)
{
    return run->stated == NULL || is_at(at, run->blamed) ? broken_rule(&run->x)
                                                         : RULE_BIT(lowest_bit(run->stated->wanted));
}

/* A picture marks only one failure, so the best example of an outcome's harm has no other. */
static bool is_better_example(const struct covered_outcome *one, const struct replayed *run, enum row row,
                              const struct check_cell *faults)
{
    if (cell_run_kind(&run->x) != one->faults.kind)
        return cell_run_kind(&run->x) > one->faults.kind;
    if (one->is.classic != CLASSIC_NONE && run->is.classic != one->is.classic)
        return false;
    if ((one->stated != NULL) != (run->stated != NULL))
        return run->stated != NULL && (!run->is_rare || one->is_rare);
    if (one->is_rare != run->is_rare)
        return one->is_rare;
    if (run->stated != NULL && run->stated == one->stated && row != one->row)
        return row == run->stated->row;
    if (one->shares_run != run->breaks_others)
        return one->shares_run && blamed_rule(run, one->at) == one->faults.rule_bit;
    return diagnoses_agree(one->is, run->is) && teaches_better(example_rank(&run->x, run->is, row, faults), one->rank);
}

static bool shows_harm(const struct design *d, const struct cell_run *x)
{
    return cell_run_kind(x) == design_worst(d) &&
           (!(broken_rule(x) & RULES_FOR_SEARCH) || is_known_broken(d, broken_rule(x), 0));
}

static void mark_harm(struct covered_outcome *one, const struct replayed *run, enum row row,
                      const struct check_cell *faults)
{
    const struct cell_run *x = &run->x;
    one->does_harm = cell_run_kind(x) == CELL_HARM || cell_run_kind(x) == CELL_HALF_DONE;
    one->is = run->is;
    one->shares_run = run->breaks_others;
    one->is_rare = run->is_rare;
    one->stated = run->stated;
    one->rank = example_rank(x, run->is, row, faults);
    one->row = row;
    one->faults = *faults;
    one->faults.kind = cell_run_kind(x);
    one->faults.rule_bit = blamed_rule(run, one->at);
}

/* Whether a safeguard or a condition has kept a late step from doing harm in this run. */
static bool shows_refusal(const struct outcome_search *s, const struct replayed *run)
{
    const uint32_t refusals = 1U << OUTCOME_REFUSED | 1U << OUTCOME_REPEAT_IGNORED | 1U << OUTCOME_INTERRUPTED;
    const uint32_t late = 1U << OUTCOME_AFTER_LEASE | 1U << OUTCOME_REPEAT_IGNORED | 1U << OUTCOME_INTERRUPTED;
    for (uint32_t line = 1; line < LINES_MAX && cell_run_kind(&run->x) < CELL_UNDECIDED && !run->is_rare; line++) {
        const uint32_t news = run->outcomes.of_line[line] & ~s->calm.of_line[line];
        if (news & refusals && news & late && line_does(&run->x.c->model, line, CHANGES_DATA | HAS_SIDE_EFFECT))
            return true;
    }
    return false;
}

/* A test of the user's that has the first failure is shown in place of any run that we have found. */
static void offer_first_failure(struct covered_outcome *first, const struct replayed *run, enum row row,
                                const struct check_cell *faults)
{
    if (first->at.line == 0 || first->row == ROW_OWN_FAULTS || run->is.classic != first->is.classic ||
        run->is.line != first->at.line || cell_run_kind(&run->x) != first->faults.kind)
        return;
    if (row == ROW_OWN_FAULTS && first->harmful_test.kind == CELL_ABSENT && first->faults.n_lines > 0) {
        first->harmful_test = *faults;
        first->harmful_test.kind = first->faults.kind;
    }
    if (row < ROW_OWN_FAULTS && run->is_rare <= first->is_rare &&
        teaches_better(example_rank(&run->x, run->is, row, faults), first->rank))
        mark_harm(first, run, row, faults);
}

static void take_run(struct outcome_search *s, struct replayed *run, enum row row, const struct check_cell *faults,
                     bool is_test)
{
    if (is_test)
        s->sometimes |= sometimes_reached(run->x.r->sim);
    if (is_test && s->out->first_failure.at.line != 0 && run->is.classic == s->out->first_failure.is.classic)
        s->out->first_failure.tests++;
    offer_first_failure(&s->out->first_failure, run, row, faults);
    if (is_test && shows_harm(s->d, &run->x))
        s->out->misses_harm = false;
    if (row != ROW_NONE && (s->out->refusal.row == ROW_NONE || (is_test && s->out->refusal.row != ROW_OWN_FAULTS)) &&
        shows_refusal(s, run))
        s->out->refusal = (struct reaching_faults){row, *faults};
    for (const struct covered_outcome *one = s->out->list.row; one < LIST_END(&s->out->list); one++)
        if (one->at.outcome == OUTCOME_BREAKS && line_set_has(&run->breaks, one->at.line))
            run->outcomes.of_line[one->at.line] |= 1U << OUTCOME_BREAKS;
    for (uint32_t line = 1; line < LINES_MAX; line++) {
        s->seen.of_line[line] |= run->outcomes.of_line[line];
        for (uint32_t outcome = 0; run->outcomes.of_line[line] >> outcome != 0; outcome++) {
            if (!outcomes_have(&run->outcomes, line, outcome))
                continue;
            struct covered_outcome *one = listed(s, (struct line_outcome){line, outcome}, row, faults);
            one->tests += is_test;
            if (BEST_BY_CUT >> outcome & 1 && row == ROW_CUT && one->row != ROW_CUT && one->tests == 0)
                *one = (struct covered_outcome){.at = one->at, .row = row, .faults = *faults};
            if (!is_at(one->at, run->blamed) && !is_at(one->at, run->also_blamed))
                continue;
            if (!one->does_harm ||
                (row < ROW_OWN_FAULTS && one->tests == 0 && is_better_example(one, run, row, faults)))
                mark_harm(one, run, row, faults);
            if (is_test && one->harmful_test.kind == CELL_ABSENT && blamed_rule(run, one->at) == one->faults.rule_bit) {
                one->harmful_test = *faults;
                one->harmful_test.kind = one->faults.kind;
            }
        }
    }
}

static void try_faults(struct outcome_search *s, enum row row, const struct check_cell *faults, bool is_test)
{
    struct replayed run;
    if (replay(s, faults, NULL, &run))
        take_run(s, &run, row, faults, is_test);
    cell_run_free(&run.x);
}

/* --- the tests --------------------------------------------------------------------------------------------------- */

static bool strikes(const struct cell_run *x, uint32_t fault)
{
    uint32_t n;
    const struct record *trace = sim_trace(x->r->sim, &n);
    for (uint32_t i = 0; i < n; i++)
        if (trace[i].line == x->c->sim.faults[fault].line)
            return true;
    return kind_has(x->c->sim.faults[fault].kind, KIND_TIMING);
}

static void note_idle(struct outcome_search *s, const struct fault_line *line, enum idle_because why)
{
    *LIST_ADD(&s->out->arena, &s->out->idle) = (struct idle_fault){line->line, line->column, why, ""};
}

static void check_syntax(struct outcome_search *s, const struct fault_line *line)
{
    static struct diags diags;
    struct check_cell alone = {0};
    if (strncmp(line->text, "test ", strlen("test ")) == 0) { /* it would compile, and inject nothing */
        *LIST_ADD(&s->out->arena, &s->out->idle) = (struct idle_fault){
            line->line, line->column, IDLE_UNREADABLE, "a 'test' cannot be part of another, so remove its indent"};
        return;
    }
    cell_add_line(&alone, line->text);
    const struct design_file file = design_with_lines(s->d, &alone, &diags);
    struct cell_run x = {.text = file.text, .scenario = file.scenario};
    x.c = x.scenario == NULL ? NULL : scenario_compile(x.scenario, s->d->case_index, 0, 0, &diags);
    const bool reads = x.c != NULL;
    cell_run_free(&x);
    s->no_memory |= diags.no_memory;
    if (reads || diags.n == 0)
        return;
    const size_t filter = strlen("[] ") + strlen(scenario_case_name(s->d->written, s->d->case_index));
    struct idle_fault *idle = LIST_ADD(&s->out->arena, &s->out->idle);
    *idle = (struct idle_fault){line->line, line->column, IDLE_UNREADABLE, ""};
    if (diags.row[0].column > filter)
        idle->column += diags.row[0].column - 1 - (uint32_t)filter;
    (void)append_text(idle->problem, sizeof idle->problem, 0, diags.row[0].text);
}

static enum idle_because why_idle(struct outcome_search *s, const struct fault_line *line, const struct fault_plan *f)
{
    struct check_cell alone = {0};
    cell_add_line(&alone, line->text);
    struct cell_run x = design_replay(s->d, &alone);
    const bool strikes_alone = x.r != NULL && x.c->sim.n_faults > 0 && strikes(&x, 0);
    cell_run_free(&x);
    if (strikes_alone)
        return IDLE_CROWDED;
    if (fault_hits(f, HITS_MESSAGE) && f->at >= 0)
        return IDLE_NO_MESSAGE;
    return f->at < 0 ? IDLE_NO_EVENT : IDLE_NO_MOMENT;
}

static enum idle_because why_no_news(const struct outcome_search *s, const struct sim_plan *plan)
{
    bool is_late = plan->n_faults > 0, has_length = false;
    for (const struct fault_plan *f = plan->faults; f < plan->faults + plan->n_faults; f++) {
        is_late &= f->at > s->calm_end;
        has_length |= f->amount != 0 || (f->duration > 0 && f->duration != NS_NEVER);
    }
    return is_late ? IDLE_TOO_LATE : has_length ? IDLE_NO_NEWS : IDLE_NO_LENGTH;
}

/* The line that sends the request after which this trigger fires. 0: it fires at another kind of event. */
static uint32_t request_line_of(const struct cell_run *x, const struct trigger_plan *t)
{
    const struct model_plan *p = &x->c->model;
    uint32_t n, seen = 0;
    const struct record *trace = sim_trace(x->r->sim, &n);
    for (const struct record *r = trace; !t->before && r < trace + n; r++) {
        if (r->verb != t->verb || r->actor != t->actor || (t->object != NONE16 && !t->parts && r->object != t->object))
            continue;
        if (++seen < t->ordinal)
            continue;
        /* Of a thread's own events, only the sending can also have a fault before it. */
        const bool is_sending = record_thread(p, r) != NONE16 && p->sim->verbs[r->verb].flags & VERB_BEFORE;
        for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
            if (k->line == r->line && step_is(k, IS_REQUEST) && is_sending)
                return r->line;
        break;
    }
    return 0;
}

static bool is_short_stop(const struct model_plan *p, const struct fault_plan *f)
{
    bool is_short = (f->kind == FAULT_PAUSE || f->kind == FAULT_SUSPEND) && n_declared_leases(p) > 0;
    for (uint32_t i = 0; i < n_declared_leases(p); i++)
        is_short &= f->duration < declared_lease(p, i);
    return is_short;
}

static void note_test(struct outcome_search *s, uint32_t line, const struct replayed *run)
{
    const struct sim_plan *plan = &run->x.c->sim;
    for (uint32_t i = 0; i < s->out->tests.n; i++)
        if (s->out->tests.row[i].line == line) /* several cases can have it */
            return;
    struct played_test *test = LIST_ADD(&s->out->arena, &s->out->tests);
    *test = (struct played_test){.line = line};
    for (uint32_t i = 0; i < LINES_MAX; i++)
        test->news.of_line[i] = run->outcomes.of_line[i] & ~s->calm.of_line[i];
    for (uint32_t i = 0; i < plan->n_triggers && test->request_line == 0; i++) {
        test->request_line = request_line_of(&run->x, &plan->triggers[i]);
        (void)trigger_text(plan, &plan->triggers[i], test->trigger, sizeof test->trigger);
    }
    for (uint32_t i = 0; i < plan->n_faults; i++)
        if (is_short_stop(&run->x.c->model, &plan->faults[i]) && strikes(&run->x, i))
            test->short_stop = plan->faults[i].duration;
}

static bool is_subset(const struct outcomes *some, const struct outcomes *all)
{
    for (uint32_t line = 1; line < LINES_MAX; line++)
        if (some->of_line[line] & ~all->of_line[line])
            return false;
    return true;
}

/* The n lines are those of one run. */
static void try_test(struct outcome_search *s, const struct fault_line *lines, uint32_t n,
                     const struct check_cell *faults)
{
    const uint32_t known = s->out->idle.n;
    struct replayed run;
    s->out->has_test_lines |= lines->test != 0;
    for (uint32_t i = 0; i < n && lines->test != 0; i++)
        check_syntax(s, &lines[i]);
    if (s->out->idle.n > known)
        return;
    const bool played = replay(s, faults, NULL, &run);
    for (uint32_t i = 0; played && i < faults->n_lines; i++) {
        const uint32_t fault = fault_of_line(&run.x, faults, i);
        if (fault != NONE32 && !strikes(&run.x, fault))
            note_idle(s, &lines[i], why_idle(s, &lines[i], &run.x.c->sim.faults[fault]));
    }
    if (played && lines->test != 0) {
        take_run(s, &run, ROW_OWN_FAULTS, faults, true);
        note_test(s, lines->line, &run);
        if (s->out->idle.n == known && run.x.c->sim.n_faults > 0 && is_subset(&run.outcomes, &s->calm))
            note_idle(s, lines, why_no_news(s, &run.x.c->sim));
    }
    cell_run_free(&run.x);
}

static void try_tests(struct outcome_search *s)
{
    const struct design *d = s->d;
    for (uint32_t i = 0; i < scenario_cases(d->written); i++) {
        if (!(d->cases >> i & 1))
            continue;
        struct design_tests tests = design_tests(d, i);
        if (tests.n > 0 && tests.run[0].first->test == 0)
            try_faults(s, ROW_OWN_FAULTS, &(struct check_cell){.own_faults = true, .own_case = i}, true);
        for (uint32_t k = 0; k < tests.n; k++)
            try_test(s, tests.run[k].first, tests.run[k].faults.n_lines, &tests.run[k].faults);
        s->no_memory |= tests.lines.arena.failed;
        arena_free(&tests.lines.arena);
    }
}

/* --- single faults ----------------------------------------------------------------------------------------------- */

struct prober {
    struct space *sp;
    struct player *player; /* it has played the run without faults, and kept its points */
    struct player *writer; /* turns schedules into fault lines */
    struct run *run;
    struct step fault;
};

static uint32_t choose(void *context, const struct choice_point *point, struct strike *strikes_here)
{
    const struct prober *x = context;
    strikes_here[0] = step_strike(x->fault);
    return point->address == x->fault.address;
}

/* Whether the run with x->fault has an outcome that no other had. */
static bool has_new_outcome(struct outcome_search *s, struct prober *x)
{
    const struct run_options options = {.choose = choose, .context = x};
    struct arena arena = {0};
    struct steps steps;
    struct outcomes got;
    bool any = false;
    const bool read = run_play(x->run, &options) && x->run->verdict != VERDICT_ERROR &&
                      steps_record(&steps, x->run, &options, &arena) && outcomes_of_run(&steps, &got);
    for (uint32_t line = 1; read && line < LINES_MAX; line++) {
        any |= (got.of_line[line] & ~s->seen.of_line[line]) != 0;
        s->seen.of_line[line] |= got.of_line[line];
    }
    arena_free(&arena);
    return any;
}

/* Tries only faults that hit a party of this point, and of each family only the mildest and the three harshest
 * sizes. */
static bool is_worth_trying(const struct space *sp, const struct choice_point *point, uint32_t k)
{
    const struct offer *o = &sp->offers[k];
    const struct family *family = &sp->families[o->family];
    const uint16_t actor = sp->process_of[point->actor],
                   peer = point->peer == NONE16 ? NONE16 : sp->process_of[point->peer];
    const bool is_near = o->at_message || o->victim == NONE16 || o->victim == actor || o->victim == peer ||
                         o->peer == actor;
    return is_near && space_offers(sp, point, k) && (k == family->first || k + 3 >= family->first + family->n);
}

static rule_set rules_not_to_blame(struct outcome_search *s, struct prober *x)
{
    x->writer->wanted = RULES_FOR_SEARCH & player_verdict(x->sp);
    s->no_memory |= !player_play(x->writer, &(struct schedule){1, {x->fault}});
    return x->writer->found ? 0 : x->writer->wanted;
}

/* A prime stride spreads the tries over all points and faults, in case the work ends early. */
static void search_row(struct outcome_search *s, struct prober *x, enum row row, bool rare_faults)
{
    const uint64_t stride = 1000003, n = (uint64_t)x->player->n_points * x->sp->n_frozen;
    uint64_t events = 0;
    for (uint32_t line = 1; row == ROW_CUT && !rare_faults && line < LINES_MAX; line++)
        s->seen.of_line[line] &= ~BEST_BY_CUT;
    for (uint64_t i = 0; i < n && events < ROW_EVENTS && !s->no_memory; i++) {
        const uint32_t k = (uint32_t)(i * stride % n % x->sp->n_frozen);
        const struct choice_point *point = &x->player->points[i * stride % n / x->sp->n_frozen].p;
        if (!is_worth_trying(x->sp, point, k) || row_of(x->sp, k) != row ||
            is_rare(x->sp->offers[k].kind) != rare_faults)
            continue;
        x->fault = (struct step){point->address, x->sp->own + k, 0, 0};
        if (!skew_clamp(x->sp, &(struct schedule){0}, &x->fault, 0))
            continue;
        const bool is_new = has_new_outcome(s, x);
        events += x->run->events + 1;
        if (!is_new)
            continue;
        struct check_cell faults = {0};
        cell_take_schedule(&faults, x->writer, &(struct schedule){1, {x->fault}});
        faults.unjudged = rules_not_to_blame(s, x);
        try_faults(s, row, &faults, false);
    }
}

static void try_single_faults(struct outcome_search *s)
{
    static struct diags diags;
    struct prober x = {0};
    if (space_new(s->d->bare, s->d->case_index, 0, 0, 0, &diags, &x.sp) != SPACE_OK)
        return;
    x.sp->skips_history = true;
    x.sp->settling = SETTLES_FINDINGS;
    x.sp->loops_change = result_scope(s->d->judge)->loops_change;
    x.player = player_new(x.sp, 0);
    x.writer = player_new(x.sp, 0);
    x.run = space_run(x.sp, (struct replay_reads){.more = SIM_SHORT_TRACE});
    s->no_memory |= x.player == NULL || x.writer == NULL || x.run == NULL;
    if (!s->no_memory) {
        x.player->note_points = true;
        s->no_memory |= !player_play(x.player, NULL);
        uint32_t n = 0;
        for (uint32_t i = 0; i < x.player->n_points; i++)
            if (x.player->points[i].p.occurrence <= OCCURRENCES)
                x.player->points[n++] = x.player->points[i];
        x.player->n_points = n;
    }
    for (int rare_faults = 0; rare_faults <= 1; rare_faults++)
        for (uint32_t row = ROW_NONE + 1; row < ROW_OWN_FAULTS && !s->no_memory && s->d->o->goes_on(s->d->o->context);
             row++)
            search_row(s, &x, row, rare_faults);
    run_free(x.run);
    player_free(x.writer);
    player_free(x.player);
    space_free(x.sp);
}

/* --- all of it --------------------------------------------------------------------------------------------------- */

static void try_harmful_runs(struct outcome_search *s)
{
    const struct design *d = s->d;
    for (const struct requirement *r = d->answer->requirements.row; r < LIST_END(&d->answer->requirements); r++)
        if (r->state == REQUIREMENT_BROKEN && r->row != ROW_OWN_FAULTS)
            try_faults(s, r->row, r->example, false);
    for (uint32_t row = ROW_NONE + 1; row <= ROW_SEVERAL; row++)
        if (row != ROW_OWN_FAULTS && d->cell[row].kind > CELL_SAFE && d->cell[row].faults > 0 &&
            d->cell[row].n_lines > 0)
            try_faults(s, row, &d->cell[row], false);
}

static void try_first_failure(struct outcome_search *s)
{
    const struct named_failure *first = design_first_failure(s->d);
    struct replayed run;
    if (first == NULL || first->is.line == 0 || first->is.line >= LINES_MAX)
        return;
    if (replay(s, &first->cell, &first->is, &run)) {
        s->out->first_failure.at = (struct line_outcome){first->is.line, OUTCOME_BREAKS};
        mark_harm(&s->out->first_failure, &run, first->row, &first->cell);
        s->out->first_failure.tests = first->cell.n_lines == 0;
    }
    cell_run_free(&run.x);
}

static bool uses_ignored_store(const struct compiled *c, uint32_t line)
{
    const struct model_plan *p = &c->model;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        for (uint32_t i = 0; k->line == line && step_is(k, ON_REGISTER) && i < c->n_ignored; i++)
            if (strcmp(c->ignored[i], p->sim->names->text[step_server_name(p, k)]) == 0)
                return true;
    return false;
}

/* Removes the outcomes of requests to ignored stores. The rules still watch such a store, so harmful outcomes stay. */
static void leave_out_ignored_stores(const struct compiled *c, struct outcome_coverage *out)
{
    uint32_t n = 0;
    for (const struct covered_outcome *one = out->list.row; one < LIST_END(&out->list); one++)
        if (one->does_harm || one->at.outcome < OUTCOME_SUCCEEDS || !uses_ignored_store(c, one->at.line))
            out->list.row[n++] = *one;
    out->list.n = n;
}

/* Lists each `sometimes` line that no test made true, even if no run did. Below `for`, each name must be reached. */
static void list_untested_sometimes(struct outcome_search *s)
{
    const struct model_plan *p = &s->d->c->model;
    for (uint32_t i = 0; i < p->n_sometimes && p->sometimes[i].line < LINES_MAX; i++) {
        if (s->sometimes >> i & 1)
            continue;
        struct covered_outcome *one = listed(s, (struct line_outcome){p->sometimes[i].line, OUTCOME_TRUE}, ROWS,
                                             &(struct check_cell){0});
        if (one->tests > 0)
            *one = (struct covered_outcome){.at = one->at, .row = ROWS};
    }
}

static int by_line(const void *a, const void *b)
{
    const struct line_outcome x = ((const struct covered_outcome *)a)->at, y = ((const struct covered_outcome *)b)->at;
    return x.line != y.line ? (int)x.line - (int)y.line : (int)x.outcome - (int)y.outcome;
}

/* After --time, the runs that were found are still replayed. After Ctrl-C they are not, and goes_on() notes that. */
static bool is_interrupted(const struct design *d) { return interrupted() && !d->o->goes_on(d->o->context); }

bool outcome_coverage_work_out(const struct design *d, const struct line_coverage *lines, struct outcome_coverage *out)
{
    struct outcome_search s = {.d = d, .out = out};
    struct replayed calm;
    const enum finding_kind worst = design_worst(d);
    *out = (struct outcome_coverage){.misses_harm = (worst == CELL_HARM || worst == CELL_HALF_DONE) &&
                                                    d->cell[ROW_OWN_FAULTS].kind != worst && !design_has_error(d)};
    const bool plays = replay(&s, &(struct check_cell){0}, NULL, &calm);
    if (plays) {
        take_run(&s, &calm, ROW_NONE, &(struct check_cell){0}, true);
        s.calm = calm.outcomes;
        s.calm_end = calm.end;
        try_first_failure(&s);
        try_single_faults(&s);
        try_harmful_runs(&s);
        for (uint32_t i = 0; i < lines->n_runs && !is_interrupted(d); i++) {
            struct check_cell faults = lines->run[i].faults;
            faults.unjudged |= RULES_FOR_SEARCH;
            if (lines->run[i].row != ROW_OWN_FAULTS)
                try_faults(&s, lines->run[i].row, &faults, false);
        }
        try_tests(&s);
        list_untested_sometimes(&s);
    }
    cell_run_free(&calm.x);
    leave_out_ignored_stores(d->c, out);
    if (out->list.n > 0 && !out->arena.failed)
        qsort(out->list.row, out->list.n, sizeof *out->list.row, by_line);
    for (const struct covered_outcome *one = out->list.row; one < LIST_END(&out->list); one++)
        out->tested += one->tests > 0;
    return !s.no_memory && !out->arena.failed;
}
