/* SPDX-License-Identifier: MIT
 *
 * outcome.c - see outcome.h. A case is its verdict and a few events. One that fails says each
 * thing that is not as it was stated, and shows for each failed expectation its line, what was
 * found instead, and the trace around that.
 */
#include "reports/verdict/outcome.h"
#include "reports/verdict/reason.h"

#include "reports/text/line.h"
#include "reports/text/template.h"
#include "reports/text/wrap.h"
#include "reports/verdict/caveat_words.h"
#include "reports/verdict/event_words.h"
#include "reports/verdict/key_events.h"
#include "reports/verdict/problem.h"
#include "reports/verdict/question_words.h"
#include "reports/verdict/verdict.h"

#include <stdlib.h>
#include <string.h>

#define INDENT 10
#define BELOW "          " /* as many blanks */
#define LINES_BEFORE 3     /* of the trace, up to the record that matters */
#define LINES_AFTER 2
#define MISSES_SHOWN 10 /* of a case */

/* --- the trace around a record ------------------------------------------------------------------ */

/* Some lines of the trace up to a record, and behind it; notes only if it is one itself. */
static void lines_around(struct text *t, const struct run *r, uint32_t centre, bool mark)
{
    uint32_t n, from = centre, shown = 1;
    const struct record *records = sim_trace(r->sim, &n);
    const struct sim_plan *plan = &r->c->sim;
    for (uint32_t i = centre; i > 0 && shown < LINES_BEFORE; i--) {
        if (!line_is_detail(&r->c->model, &records[i - 1])) {
            from = i - 1;
            shown++;
        }
    }
    uint32_t line[LINES_BEFORE + LINES_AFTER], lines = 0;
    size_t width = 0;
    for (uint32_t i = from, after = 0; i < n && after < LINES_AFTER; i++) {
        if ((i != centre || !mark) && line_is_detail(&r->c->model, &records[i]))
            continue;
        after += i > centre;
        ASSERT(lines < LINES_BEFORE + LINES_AFTER);
        line[lines++] = i;
        width = line_wider(width, records[i].at);
    }
    for (uint32_t k = 0; k < lines; k++) {
        SAY(t, "        [?>| ] ", line[k] == centre && mark);
        if (plan_is_opaque(&r->model)) { /* a line of the trace lacks the fields of a message */
            line_time(t, records[line[k]].at, width);
            SAY(t, "  {}", event_words(r, &records[line[k]]));
        } else {
            line_record(t, plan, &records[line[k]], width);
        }
        text_char(t, '\n');
    }
}

/* --- questions ------------------------------------------------------------------------------------ */

/* ask 12s: What will the ledger say at the end? -> "from w1" */
static void answer_text(struct text *t, const struct run *r, uint32_t i)
{
    SAY(t, BELOW "ask {:duration}: {:name} -> {:quoted}\n", &r->c->sim, r->c->asks[i].at, r->c->asks[i].question,
        line_name(&r->c->sim, r->c->choices[run_answer(r, i)].text));
}

static void asks_text(struct text *t, const struct outcome_file *f, const struct run *r)
{
    for (uint32_t i = 0; r->asked && i < r->c->n_asks; i++) {
        if (run_answer(r, i) == NONE32) {
            struct text what = {0};
            outcome_unanswered(&what, r, i);
            text_add(t, PASTED);
            problem_line(t, f->path, f->source, f->n, r->c->asks[i].line, text_c(&what));
            text_done(t, &what);
        } else if (!f->quiet) {
            answer_text(t, r, i);
        }
    }
}

/* --- failed expectations ------------------------------------------------------------------------------ */

/* False: it has no requests. */
static bool add_stall(struct text *t, const struct run *r, struct stall stall)
{
    struct key_event events[STALL_EVENTS_MAX];
    const uint32_t n = key_events_of_stall(r, stall, events);
    key_events_add(t, events, n, INDENT);
    return n > 0;
}

static void miss_text(struct text *t, const struct outcome_file *f, const struct run *r, const struct miss *m)
{
    const struct expectation *e = &r->c->expectations[m->expectation];
    size_t n;
    const char *line = problem_source_line(f->source, f->n, e->line, &n);
    SAY(t, PASTED BELOW "{:shown}:{}: failed expectation\n", f->path, e->line);
    if (line != NULL) {
        size_t at = 0, end = n;
        while (at + 7 <= n && memcmp(line + at, "expect ", 7) != 0)
            at++;
        at = at + 7 <= n ? at + 7 : 0;
        while (end > at + 1 && (line[end - 1] == ' ' || line[end - 1] == '\r'))
            end--;
        text_add(t, PASTED);
        problem_show(t, line, n, (uint32_t)at + 1, (uint32_t)(end - at), INDENT + 2);
    }
    text_add(t, BELOW "  found: ");
    outcome_found(t, r, m);
    text_char(t, '\n');
    uint32_t kept;
    (void)sim_trace(r->sim, &kept);
    uint32_t centre = m->near > 0 ? m->near : m->records;
    if (!add_stall(t, r, stall_of_miss(r, m)) && centre > 0 && centre <= kept)
        lines_around(t, r, centre - 1, m->near > 0);
}

/* --- verdicts -------------------------------------------------------------------------------------- */

const struct miss *outcome_false_always(const struct run *r)
{
    const struct miss *first = NULL;
    for (uint32_t i = 0; i < r->n_misses; i++) {
        const struct miss *m = &r->misses[i];
        if (r->c->expectations[m->expectation].when == EXPECT_ALWAYS && (first == NULL || m->at < first->at))
            first = m;
    }
    return first;
}

enum verdict outcome_verdict(const struct run *r)
{
    return r->verdict == VERDICT_HOLDS && outcome_false_always(r) != NULL ? VERDICT_VIOLATES : r->verdict;
}

struct text outcome_always(const struct run *r)
{
    struct text t = {0};
    if (outcome_verdict(r) == r->verdict)
        return t;
    const struct miss *m = outcome_false_always(r);
    SAY(&t, "the `always` of line {}: ", r->c->expectations[m->expectation].line);
    outcome_found(&t, r, m);
    return t;
}

struct text outcome_judgement(const struct run *r)
{
    static const char *const words[SEVERITIES] = {[SEVERITY_HALF_DONE] = "leaves work half done",
                                                  [SEVERITY_NOT_COMPARED] = "its result was not compared",
                                                  [SEVERITY_HARM] = "does harm"};
    const enum verdict verdict = outcome_verdict(r);
    const enum severity severity = r->judgement.severity;
    if (verdict == VERDICT_VIOLATES && severity < SEVERITY_HALF_DONE)
        return PHRASE("no harm seen");
    return PHRASE("[?{}]", verdict != VERDICT_VIOLATES || severity != SEVERITY_HARM,
                  words[severity] != NULL && verdict != VERDICT_ERROR ? words[severity] : "");
}

struct text outcome_verdict_words(const struct run *r)
{
    return PHRASE("{}[, [?but ]{}]", verdict_name[outcome_verdict(r)], outcome_verdict(r) == VERDICT_HOLDS,
                  outcome_judgement(r));
}

static uint32_t seriousness(const struct run *r, uint32_t i)
{
    return 2U * r->judgement.finding[i].severity + !(OVERLAP_RULES >> r->violation[i].invariant & 1);
}

bool outcome_names(const struct run *r, uint32_t i)
{
    if (r->role[i] != ROLE_AND_THEN)
        return r->role[i] != ROLE_WARNING;
    for (uint32_t k = 0; k < r->n_violations; k++)
        if (r->role[k] == ROLE_EXPECTED && seriousness(r, k) >= seriousness(r, i))
            return false;
    return r->judgement.finding[i].severity == SEVERITY_HARM || STRONG_RULES >> r->violation[i].invariant & 1;
}

static bool is_read_before(const struct run *r, uint32_t a, uint32_t b)
{
    if (outcome_names(r, a) != outcome_names(r, b))
        return outcome_names(r, a);
    if (seriousness(r, a) != seriousness(r, b))
        return seriousness(r, a) > seriousness(r, b);
    return r->role[a] != r->role[b] ? r->role[a] < r->role[b] : a < b;
}

uint32_t outcome_rank(const struct run *r, uint32_t i)
{
    uint32_t rank = 0;
    for (uint32_t k = 0; k < r->n_violations; k++)
        rank += is_read_before(r, k, i);
    return rank;
}

uint32_t outcome_ranked(const struct run *r, uint32_t rank)
{
    uint32_t i = 0;
    ASSERT(rank < r->n_violations);
    while (outcome_rank(r, i) != rank)
        i++;
    return i;
}

uint32_t outcome_headline(const struct run *r)
{
    return r->n_violations > 0 && outcome_names(r, outcome_ranked(r, 0)) ? outcome_ranked(r, 0) : NONE32;
}

/* "And then" needs something that is read before it, both in the trace and in the list of violations. */
static bool follows_headline(const struct run *r, uint32_t i)
{
    const uint32_t head = outcome_headline(r);
    if (head == NONE32)
        return false;
    const uint32_t first = r->violation[head].record, own = r->violation[i].record;
    return first != own ? first < own : head < i;
}

enum emphasis outcome_emphasis(const struct run *r, uint32_t i)
{
    if (!violation_is_failure(r, i))
        return SHOWN_AS_WARNING;
    if (r->role[i] == ROLE_UNEXPECTED)
        return SHOWN_AS_UNEXPECTED;
    const bool follows = r->role[i] == ROLE_AND_THEN || (r->role[i] == ROLE_WARNING && r->verdict != VERDICT_HOLDS);
    return follows && follows_headline(r, i) ? SHOWN_AS_FURTHER : SHOWN_AS_FAILURE;
}

struct text outcome_violation(const struct run *r, uint32_t i)
{
    struct text t = PHRASE("{}: ", rule_of(&r->c->model, r->violation[i].invariant)->name);
    verdict_sentence(&t, r, &r->violation[i]);
    return t;
}

struct text outcome_prediction(const struct compiled *c, const struct expected_violation *e)
{
    return PHRASE("{}[ by {:name}][? at {:duration}..{:duration}]", &c->sim,
                  e->rules == SPLIT_BRAIN_RULES ? "split-brain" : rule_of(&c->model, lowest_bit(e->rules))->name, e->by,
                  e->from >= 0, e->from, e->to);
}

const char *outcome_open_why(const struct undecided *u)
{
    static const char *const why[] = {
        [WHY_NOBODY_ASKED] = "the job is unfinished, but this run does not show whether it is lost",
        [WHY_DOWN] = "its service is down",
        [WHY_KEPT] = "its lease is still being renewed",
        [WHY_FAULT] = "a fault never ends",
        [WHY_HORIZON] = "the run ended too early to tell",
        [WHY_TOO_MUCH] = "it would take too long to say",
        [WHY_NOT_DUE] = "the job is not due yet",
        [WHY_NO_WORKER] = "a job is waiting, but no worker is left to take it",
        [WHY_OLD_TERM] =
            "this node led in a term that is older than the last 32, which are all that the rule remembers",
        [WHY_NO_PRIMARY] = ("the primary lacks an acknowledged write, but it is down or demoted, so a replica that "
                            "has the write may yet take over")};
    ASSERT(u->why < sizeof why / sizeof *why);
    return why[u->why];
}

void outcome_open(struct text *t, const struct run *r, const struct undecided *u)
{
    SAY(t, "{}[? {:name}]: {}", &r->c->sim, rule_of(&r->c->model, u->invariant)->name, u->invariant < INVARIANTS,
        u->resource, outcome_open_why(u));
}

bool outcome_miss_counts(const struct run *r, const struct miss *m)
{
    return r->plain || r->c->expectations[m->expectation].when == EXPECT_ALWAYS;
}

static uint32_t count_misses(const struct run *r)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < r->n_misses; i++)
        n += outcome_miss_counts(r, &r->misses[i]);
    return n;
}

const char *outcome_as_expected(const struct run *r)
{
    if (!r->as_expected)
        return "NOT as expected";
    return r->mended ? "fixed" : r->c->to_mend ? "to fix" : "as expected";
}

static void misses_text(struct text *t, const struct outcome_file *f, const struct run *r)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < r->n_misses; i++)
        if (outcome_miss_counts(r, &r->misses[i]) && n++ < MISSES_SHOWN)
            miss_text(t, f, r, &r->misses[i]);
    if (n > MISSES_SHOWN)
        SAY(t, BELOW "and {} more\n", n - MISSES_SHOWN);
}

/* --- the answer ---------------------------------------------------------------------------------------- */

uint32_t outcome_question(const struct outcome_file *f, const struct run *r)
{
    const rule_set open = r->judgement.questions & questions_to_ask(prediction_of_run(r));
    return f->does_not_pass && r->as_expected && open != 0 ? lowest_bit(open) : NONE32;
}

/* The rule of the first harm that fails a case which is otherwise as it predicts. NONE32: it has none. */
static uint32_t unpredicted_harm(const struct outcome_file *f, const struct run *r)
{
    const rule_set harms = r->judgement.harms & unpredicted_harms(r->c, prediction_of_run(r));
    return f->does_not_pass && harms != 0 ? lowest_bit(harms) : NONE32;
}

/* What the verdict does not count, and why the case does not pass. */
static struct text caveat_clause(const struct outcome_file *f, const struct run *r, const struct caveats *unjudged)
{
    struct text t = reason_uncounted(r);
    if (!f->does_not_pass || (t.n > 0 && r->judgement.severity != SEVERITY_HALF_DONE))
        return t;
    if (unpredicted_harm(f, r) != NONE32 && r->c->violates && !r->mended)
        return PHRASE("[{}, and ]it also violates {}, which the case does not predict", t,
                      judged_rule_name(r->c, unpredicted_harm(f, r)));
    if (unpredicted_harm(f, r) != NONE32)
        return PHRASE("[{}, and ]it does harm", t);
    if (outcome_question(f, r) == ASKS_ENDING)
        SAY(&t, "[?, and ]no run without faults has its ending", t.n > 0);
    else if (outcome_question(f, r) == ASKS_HALF_DONE && t.n == 0)
        SAY(&t, "the case does not predict the half-done work");
    SAY(&t, "[[?, and ]{}]", t.n > 0, caveats_reasons(unjudged, ALL_CAVEATS));
    return t;
}

bool outcome_is_plain_failure(const struct outcome_file *f, const struct run *r)
{
    return f->scenario != NULL && !scenario_has_case_line(f->scenario) && outcome_verdict(r) == VERDICT_VIOLATES;
}

/* "no-stale-write and effect-once", of those that the verdict names. roles has a bit for each. */
static struct text rules_named(const struct run *r, uint32_t roles, bool in_order_of_time)
{
    struct text t = {0};
    uint32_t left = 0;
    for (uint32_t i = 0; i < r->n_violations; i++)
        left += outcome_names(r, i) && roles >> r->role[i] & 1;
    for (uint32_t rank = 0; left > 0; rank++) {
        const uint32_t i = in_order_of_time ? rank : outcome_ranked(r, rank);
        if (outcome_names(r, i) && roles >> r->role[i] & 1)
            SAY(&t, "[?[?,| and] ]{}", t.n > 0, --left > 0, judged_rule_name(r->c, r->violation[i].invariant));
    }
    return t;
}

static struct text violated_rules(const struct run *r, uint32_t roles) { return rules_named(r, roles, false); }

/* How the run differs from what its file says. */
static struct text surprise_clause(const struct outcome_file *f, const struct run *r)
{
    const struct compiled *c = r->c;
    struct text t = {0};
    for (uint32_t k = 0; c->violates && !r->mended && k < c->n_expected; k++)
        if (r->broken_by[k] == 0)
            SAY(&t, "[? and|the file expects it to violate] {}", t.n > 0, outcome_prediction(c, &c->expected[k]));
    if (t.n == 0 && r->verdict == VERDICT_VIOLATES && !outcome_is_plain_failure(f, r))
        SAY(&t, "[?[the file does not expect {}]|the file expects it to hold]", c->violates,
            violated_rules(r, 1U << ROLE_UNEXPECTED));
    SAY(&t, "[?[?, and ]{#question has|questions have} no single answer]", r->n_unanswered > 0, t.n > 0,
        r->n_unanswered);
    if (count_misses(r) > (uint32_t)(outcome_verdict(r) != r->verdict))
        SAY(&t, "[?, and ]{#expectation|expectations} failed", t.n > 0, count_misses(r));
    return t;
}

static struct text verdict_clause(const struct outcome_file *f, const struct run *r, const struct text *caveat)
{
    if (r->verdict == VERDICT_ERROR)
        return PHRASE("stops at [?an error|a limit]", run_has_error(r));
    const bool violates = outcome_verdict(r) == VERDICT_VIOLATES;
    struct text t = PHRASE("{}[ {}]", verdict_name[outcome_verdict(r)],
                           rules_named(r, UINT32_MAX, outcome_is_plain_failure(f, r)));
    const bool names_more = outcome_headline(r) != NONE32 && r->role[outcome_headline(r)] == ROLE_AND_THEN;
    if (outcome_verdict(r) != r->verdict)
        SAY(&t, " the `always` of line {}", r->c->expectations[outcome_false_always(r)->expectation].line);
    SAY(&t, "[?[ ({})]]", violates, outcome_judgement(r));
    if (r->as_expected || f->does_not_pass)
        SAY(&t, "[?, and is [?fixed|yours to fix]|[?; the case predicts only {}|[?, as expected]]][, but {}]",
            r->c->to_mend, r->mended, names_more, violated_rules(r, 1U << ROLE_EXPECTED), violates, caveat);
    else
        SAY(&t, "[, but {}][, and {}]", surprise_clause(f, r), caveat);
    return t;
}

/* Frees the words. If there are none, it adds no line. */
static void add_below(struct text *t, const struct outcome_file *f, struct text words)
{
    SAY(t, "[" BELOW "{}\n]", f->verbose ? words : with_rounded_times(words));
}

static bool is_listed(const struct key_event *all, uint32_t n, struct key_event *e)
{
    for (uint32_t i = 0; i < n; i++)
        if (all[i].at == e->at && all[i].words.n == e->words.n && !all[i].words.failed && !e->words.failed &&
            memcmp(all[i].words.bytes, e->words.bytes, e->words.n) == 0)
            return true;
    return false;
}

/* The events of all violations that the verdict names, as one story. */
static void add_all_events(struct text *t, const struct run *r)
{
    struct key_event *all = calloc((size_t)r->n_violations * KEY_EVENTS_MAX, sizeof *all), events[KEY_EVENTS_MAX];
    uint32_t n = 0, named = 0;
    for (uint32_t i = 0; i < r->n_violations; i++)
        named += outcome_names(r, i);
    for (uint32_t i = 0; all != NULL && i < r->n_violations; i++) {
        const uint32_t rule = r->violation[i].invariant;
        const uint32_t n_events = outcome_names(r, i) ? key_events_of(r, rule, events) : 0;
        for (uint32_t k = 0; k < n_events; k++) {
            SAY(&events[k].words, "[? ({})]", named > 1 && k + 1 == n_events, judged_rule_name(r->c, rule));
            if (is_listed(all, n, &events[k]))
                text_free(&events[k].words);
            else
                all[n++] = events[k];
        }
    }
    t->failed |= all == NULL;
    key_events_add(t, all, n, INDENT);
    free(all);
}

static void evidence_text(struct text *t, const struct outcome_file *f, const struct run *r)
{
    static const char *const word[] = {"and", "not expected:", "and then", "warning"};
    const uint32_t head = r->verdict == VERDICT_ERROR ? NONE32 : outcome_headline(r);
    struct key_event events[KEY_EVENTS_MAX];
    const bool is_plain = outcome_is_plain_failure(f, r);
    if (head != NONE32) {
        if (is_plain)
            add_all_events(t, r);
        else
            key_events_add(t, events, key_events_of(r, r->violation[head].invariant, events), INDENT);
        add_below(t, f, PHRASE("[?{}]", f->verbose, outcome_violation(r, head)));
    } else if (r->verdict == VERDICT_HOLDS && r->n_misses == 0) {
        (void)add_stall(t, r, stall_of_run(r));
    }
    for (uint32_t rank = 0; rank < r->n_violations; rank++) {
        const uint32_t i = outcome_ranked(r, rank);
        if (i == head)
            continue;
        if (is_plain && outcome_names(r, i))
            add_below(t, f, PHRASE("[?{}]", f->verbose, outcome_violation(r, i)));
        else if (f->warnings || (run_counts(r, i) && (f->verbose || f->does_not_pass || !r->as_expected)))
            add_below(t, f, PHRASE("{} {}", word[outcome_emphasis(r, i)], outcome_violation(r, i)));
    }
    for (uint32_t i = 0; i < r->n_undecided; i++) {
        text_add(t, BELOW "undecided  ");
        outcome_open(t, r, &r->undecided[i]);
        text_char(t, '\n');
    }
}

/* The verdict has said "holds" already, and the caveat, of which a note may give the cause. */
static void reason_text(struct text *t, const struct outcome_file *f, const struct run *r, const char *caveat)
{
    struct reason reason;
    reason_make(&reason, f, r);
    const bool is_whole = f->verbose && !reason.sentence.failed && reason.sentence.n > strlen("holds, ");
    const char *why = is_whole ? text_c(&reason.sentence) + strlen("holds, ") : text_c(&reason.proved);
    const bool follows_but = *caveat != '\0' || !r->as_expected;
    add_below(t, f, PHRASE("[?it holds ]{}", follows_but && strncmp(why, "because ", 8) == 0, why));
    add_below(t, f, PHRASE("[note: {}]", &reason.calm_overlap));
    for (uint32_t i = f->verbose ? 0 : reason.n_details; i < reason.n_notes; i++) {
        const char *note = text_c(&reason.note[i]);
        const size_t n = strlen(caveat);
        const bool repeats = !f->verbose && strncmp(note, caveat, n) == 0 && strncmp(note + n, ", because ", 10) == 0;
        add_below(t, f, PHRASE("note: {}", repeats ? note + n + strlen(", because ") : note));
    }
    reason_done(t, &reason);
}

static void seeded_text(struct text *t, const struct run *r)
{
    const struct sim_tally *tally = sim_tally(r->sim);
    const struct succession *x = &r->succession;
    if (tally == NULL)
        return;
    SAY(t, BELOW "seed {}: {:grouped} fault[?s]; {:grouped} message[?s] sent, {:grouped} lost", r->c->sim.seed,
        tally->faults, tally->faults != 1, tally->sent, tally->sent != 1, tally->lost);
    if (x->lock != NONE16)
        SAY(t, "; {:grouped} change[?s] of [?leader|the holder of {:name}], and up to {:about} without one", &r->c->sim,
            x->changes, x->changes != 1, is_leadership(&r->model, x->lock), r->model.locks[x->lock].name,
            x->longest_vacancy);
    text_char(t, '\n');
}

/* The `case` line of the file, if it also predicted a violation of this rule. Empty: that line cannot be made. */
static struct text predicting_line(const struct outcome_file *f, const struct run *r, uint32_t rule)
{
    struct text claim = PHRASE("violates"), line = {0};
    for (uint32_t i = 0; r->c->violates && i < r->c->n_expected; i++)
        SAY(&claim, " {} and", outcome_prediction(r->c, &r->c->expected[i]));
    SAY(&claim, " {}", judged_rule_name(r->c, rule));
    const int32_t index = f->scenario == NULL ? -1 : scenario_case_find(f->scenario, r->c->name);
    const struct finding file = {.claim = text_c(&claim)};
    size_t n = 0;
    char *text = index < 0 || claim.failed ? NULL : scenario_print_found(f->scenario, (uint32_t)index, &file, &n);
    const char *at = text == NULL ? NULL : strstr(text, "\ncase ");
    if (at != NULL)
        text_bytes(&line, at + 1, strcspn(at + 1, "#\n"));
    free(text);
    text_done(&line, &claim);
    return line;
}

/* Many files script a failure on purpose. With other faults or safeguards, the run is not what a line could predict. */
static void offer_prediction(struct text *t, const struct outcome_file *f, const struct run *r)
{
    const uint32_t rule = outcome_question(f, r) == ASKS_HALF_DONE ? INV_WHOLE_WORK : unpredicted_harm(f, r);
    if (rule < RULES && r->plain && !r->c->to_mend)
        SAY(t, "[" BELOW "If the case is meant to show this, write:\n" PASTED BELOW "  {:shown}\n]",
            predicting_line(f, r, rule));
}

static void question_text(struct text *t, const struct outcome_file *f, const struct run *r)
{
    if (outcome_question(f, r) == NONE32)
        return;
    struct question_words q = run_question(r, outcome_question(f, r));
    SAY(t, BELOW "Question: {}\n{}", &q.asks, question_answers(&q, BELOW));
    question_words_free(&q);
}

static const char *mark_of(const struct outcome_file *f, const struct run *r)
{
    if (!r->as_expected)
        return "FAIL";
    if (!f->does_not_pass)
        return "ok";
    return outcome_question(f, r) != NONE32 ? "ask" : "warn";
}

void outcome_case(struct text *t, const struct outcome_file *f, const struct run *r, const char *again)
{
    struct arena arena = {0};
    struct caveats unjudged = {0};
    caveats_add_run(&arena, &unjudged, r, ALL_CAVEATS);
    t->failed |= arena.failed;
    if (arena.failed)
        unjudged.list.n = 0;
    struct text caveat = caveat_clause(f, r, &unjudged),
                dead = caveats_subjects(&unjudged, CAVEAT_BIT(CAVEAT_NO_WORKER));
    text_add(t, VERDICT "  ");
    text_style(t, !r->as_expected ? STYLE_BAD : f->does_not_pass ? STYLE_BOLD : STYLE_GOOD);
    text_add(t, mark_of(f, r));
    text_style(t, STYLE_PLAIN);
    text_repeat(t, ' ', strlen("FAIL  ") - strlen(mark_of(f, r)));
    if (!outcome_is_plain_failure(f, r)) {
        text_pad(t, r->c->name, f->name_width);
        text_add(t, "  ");
    }
    SAY(t, "{}[? (seed {})]\n", with_rounded_times(verdict_clause(f, r, &caveat)), dead.n > 0, r->c->sim.seed);
    if (r->verdict == VERDICT_ERROR) {
        struct text line = {0};
        outcome_error_line(&line, f, r, INDENT + 2);
        text_add(t, VERDICT BELOW);
        outcome_error(t, f, r);
        SAY(t, "\n[" PASTED "{}]", line);
    }
    if (r->verdict == VERDICT_HOLDS)
        reason_text(t, f, r, text_c(&caveat));
    evidence_text(t, f, r);
    if (r->verdict != VERDICT_HOLDS)
        reason_text(t, f, r, text_c(&caveat));
    misses_text(t, f, r);
    if (!r->as_expected)
        add_below(t, f, PHRASE("[note: {}]", reason_still_due(r)));
    asks_text(t, f, r);
    if (dead.n == 0 || f->verbose)
        seeded_text(t, r);
    question_text(t, f, r);
    offer_prediction(t, f, r);
    SAY(t, "[" PASTED BELOW "To keep them going, write: node {} restart after 1s\n]", dead);
    SAY(t, "[?[" PASTED BELOW "[?Next|again]: {}\n]]", !r->as_expected, outcome_is_plain_failure(f, r), again);
    text_done(t, &caveat);
    arena_free(&arena);
}
