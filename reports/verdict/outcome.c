/* SPDX-License-Identifier: MIT
 *
 * outcome.c - see outcome.h. A case that went as expected is one line. One that did not says each
 * thing that is not as it was stated, and shows for each failed expectation its line, what was
 * found instead, and the trace around that.
 */
#include "reports/verdict/outcome.h"
#include "reports/verdict/reason.h"

#include "reports/text/line.h"
#include "reports/text/template.h"
#include "reports/verdict/problem.h"
#include "reports/verdict/verdict.h"

#include <string.h>

#define INDENT 4
#define LINES_BEFORE 3 /* of the trace, up to the record that matters */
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
    size_t width = LINE_TIME_WIDTH;
    for (uint32_t i = from, after = 0; i < n && after < LINES_AFTER; i++) {
        if ((i != centre || !mark) && line_is_detail(&r->c->model, &records[i]))
            continue;
        after += i > centre;
        ASSERT(lines < LINES_BEFORE + LINES_AFTER);
        line[lines++] = i;
        width = line_wider(width, records[i].at);
    }
    for (uint32_t k = 0; k < lines; k++) {
        text_repeat(t, ' ', INDENT);
        text_add(t, line[k] == centre && mark ? "> " : "  ");
        line_record(t, plan, &records[line[k]], width);
        text_char(t, '\n');
    }
}

/* --- questions ------------------------------------------------------------------------------------ */

/* ask 12s: What will the ledger say at the end? -> "from w1" */
static void answer_text(struct text *t, const struct run *r, uint32_t i)
{
    SAY(t, "    ask {:duration}: {:name} -> {:quoted}\n", &r->c->sim, r->c->asks[i].at, r->c->asks[i].question,
        line_name(&r->c->sim, r->c->choices[run_answer(r, i)].text));
}

static void asks_text(struct text *t, const struct outcome_file *f, const struct run *r)
{
    for (uint32_t i = 0; r->asked && i < r->c->n_asks; i++) {
        if (run_answer(r, i) == NONE32) {
            struct text what = {0};
            outcome_unanswered(&what, r, i);
            problem_line(t, f->path, f->source, f->n, r->c->asks[i].line, text_c(&what));
            text_done(t, &what);
        } else if (!f->quiet) {
            answer_text(t, r, i);
        }
    }
}

/* --- failed expectations ------------------------------------------------------------------------------ */

static void miss_text(struct text *t, const struct outcome_file *f, const struct run *r, const struct miss *m)
{
    const struct expectation *e = &r->c->expectations[m->expectation];
    size_t n;
    const char *line = problem_source_line(f->source, f->n, e->line, &n);
    SAY(t, "    {:shown}:{}: failed expectation\n", f->path, e->line);
    if (line != NULL) {
        size_t at = 0, end = n;
        while (at + 7 <= n && memcmp(line + at, "expect ", 7) != 0)
            at++;
        at = at + 7 <= n ? at + 7 : 0;
        while (end > at + 1 && (line[end - 1] == ' ' || line[end - 1] == '\r'))
            end--;
        problem_show(t, line, n, (uint32_t)at + 1, (uint32_t)(end - at), INDENT + 4);
    }
    text_repeat(t, ' ', INDENT + 4);
    text_add(t, "found: ");
    outcome_found(t, r, m);
    text_char(t, '\n');
    uint32_t kept;
    (void)sim_trace(r->sim, &kept);
    uint32_t centre = m->near > 0 ? m->near : m->records;
    if (centre > 0 && centre <= kept)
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

enum emphasis outcome_emphasis(const struct run *r, uint32_t i)
{
    if (!violation_is_failure(r, i))
        return SHOWN_AS_WARNING;
    if (r->role[i] == ROLE_UNEXPECTED)
        return SHOWN_AS_UNEXPECTED;
    const bool follows = r->role[i] == ROLE_AND_THEN || (r->role[i] == ROLE_WARNING && r->verdict != VERDICT_HOLDS);
    return follows ? SHOWN_AS_FURTHER : SHOWN_AS_FAILURE;
}

uint32_t outcome_headline(const struct run *r)
{
    static const enum role order[] = {ROLE_EXPECTED, ROLE_UNEXPECTED};
    for (size_t k = 0; k < 2; k++)
        for (uint32_t i = 0; i < r->n_violations; i++)
            if (r->role[i] == order[k])
                return i;
    return NONE32;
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

/* Frees the words. */
static void styled_line(struct text *t, int indent, enum style style, struct text words)
{
    text_repeat(t, ' ', (size_t)indent);
    text_style(t, style);
    SAY(t, "{}", words);
    text_style(t, STYLE_PLAIN);
    text_char(t, '\n');
}

/* The line above has said "holds" already. */
static void reason_text(struct text *t, struct reason *reason, int indent)
{
    if (reason->sentence.n > strlen("holds, ")) {
        text_repeat(t, ' ', (size_t)indent);
        SAY(t, "{}\n", text_c(&reason->sentence) + strlen("holds, "));
    }
    for (uint32_t i = 0; i < reason->n_notes; i++) {
        text_repeat(t, ' ', (size_t)indent);
        SAY(t, "note: {}\n", &reason->note[i]);
    }
}

static void more_violations(struct text *t, const struct run *r, uint32_t head, bool warnings, int indent)
{
    static const char *const word[] = {"and", "not expected:", "and then", "warning"};
    for (uint32_t i = 0; i < r->n_violations; i++)
        if (i != head && (run_counts(r, i) || warnings))
            styled_line(t, indent, r->role[i] == ROLE_UNEXPECTED ? STYLE_BAD : STYLE_DIM,
                        PHRASE("{} {}", word[outcome_emphasis(r, i)], outcome_violation(r, i)));
}

const char *outcome_open_why(const struct undecided *u)
{
    static const char *const why[] = {
        [WHY_NOBODY_ASKED] = "the job is unfinished, and no worker asked late enough to tell if it is lost",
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

static void undecided_text(struct text *t, const struct run *r, int indent)
{
    for (uint32_t i = 0; i < r->n_undecided; i++) {
        struct text words = PHRASE("undecided  ");
        outcome_open(&words, r, &r->undecided[i]);
        styled_line(t, indent, STYLE_DIM, words);
    }
}

/* What the case states and the run did not show. */
static void missing_violations(struct text *t, const struct run *r, int indent)
{
    const struct compiled *c = r->c;
    for (uint32_t k = 0; c->violates && !r->mended && k < c->n_expected; k++)
        if (r->broken_by[k] == 0)
            styled_line(t, indent, STYLE_BAD, PHRASE("did not break: {}", outcome_prediction(c, &c->expected[k])));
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

const char *lesser_severity_words(enum severity severity)
{
    if (severity == SEVERITY_HARM || severity == SEVERITY_NONE)
        return "";
    if (severity == SEVERITY_NOT_COMPARED)
        return "not compared; ";
    return severity == SEVERITY_HALF_DONE ? "work half done; " : "no harm seen; ";
}

static void case_line(struct text *t, const struct outcome_file *f, const struct run *r, uint32_t head)
{
    uint32_t misses = count_misses(r);
    bool bad = !r->as_expected;
    text_add(t, "  ");
    text_pad(t, r->c->name, f->name_width);
    SAY(t, "  {:<8}  ", verdict_name[outcome_verdict(r)]);
    text_style(t, bad ? STYLE_BAD : STYLE_GOOD);
    text_add(t, outcome_as_expected(r));
    text_style(t, STYLE_PLAIN);
    if (r->verdict == VERDICT_ERROR) {
        text_add(t, "  ");
        outcome_error(t, f, r);
    } else if (head != NONE32) {
        SAY(t, "  {}{}", lesser_severity_words(r->judgement.severity), outcome_violation(r, head));
        if (bad && misses > 0 && r->role[head] == ROLE_EXPECTED)
            SAY(t, "; the case predicts that, but {#expectation|expectations} failed", misses);
    } else if (outcome_verdict(r) != r->verdict) {
        SAY(t, "  {}", outcome_always(r));
    } else if (bad && misses > 0) {
        SAY(t, "  {#expectation|expectations} failed", misses);
    } else if (r->n_unanswered > 0) {
        SAY(t, "  {#question|questions} without one answer", r->n_unanswered);
    }
    SAY(t, "[[?, and|  but] {}]", bad && misses + r->n_unanswered > 0, reason_uncounted(r));
    text_char(t, '\n');
}

static void misses_text(struct text *t, const struct outcome_file *f, const struct run *r)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < r->n_misses; i++)
        if (outcome_miss_counts(r, &r->misses[i]) && n++ < MISSES_SHOWN)
            miss_text(t, f, r, &r->misses[i]);
    if (n > MISSES_SHOWN)
        SAY(t, "    and {} more\n", n - MISSES_SHOWN);
}

struct text outcome_strict(const struct run *r)
{
    const enum strict_result result = strict_result(r);
    if (result == STRICTLY_NOT_JUDGED) {
        struct arena arena = {0};
        struct caveats all = {0};
        caveats_add_run(&arena, &all, r, UINT32_MAX);
        const struct text why = arena.failed ? (struct text){.failed = true} : caveats_reasons(&all, UINT32_MAX);
        arena_free(&arena);
        return why;
    }
    if (result == STRICTLY_TRUE)
        return (struct text){0};
    if (!r->c->violates || r->mended)
        return PHRASE("it does harm");
    return PHRASE("it breaks {}, which the case does not predict",
                  judged_rule_name(r->c, lowest_bit(r->judgement.harms & strict_rules(r->c))));
}

static void seeded_text(struct text *t, const struct run *r, int indent)
{
    const struct sim_tally *tally = sim_tally(r->sim);
    const struct succession *x = &r->succession;
    if (tally == NULL)
        return;
    text_repeat(t, ' ', (size_t)indent);
    SAY(t, "seed {}: {:grouped} fault[?s]; {:grouped} message[?s] sent, {:grouped} lost", r->c->sim.seed, tally->faults,
        tally->faults != 1, tally->sent, tally->sent != 1, tally->lost);
    if (x->lock != NONE16)
        SAY(t, "; {:grouped} change[?s] of [?leader|the holder of {:name}], and at most {:time} without one",
            &r->c->sim, x->changes, x->changes != 1, is_leadership(&r->model, x->lock), r->model.locks[x->lock].name,
            x->longest_vacancy);
    text_char(t, '\n');
}

void outcome_case(struct text *t, const struct outcome_file *f, const struct run *r, const char *again)
{
    uint32_t head = r->verdict == VERDICT_ERROR ? NONE32 : outcome_headline(r);
    int indent = INDENT + f->name_width;
    struct reason reason;
    reason_make(&reason, f, r);
    case_line(t, f, r, head);
    outcome_error_line(t, f, r, INDENT + 4);
    if (r->verdict != VERDICT_ERROR)
        missing_violations(t, r, indent);
    if (r->verdict == VERDICT_HOLDS)
        reason_text(t, &reason, indent);
    more_violations(t, r, head, f->warnings, indent);
    if (r->verdict != VERDICT_HOLDS)
        reason_text(t, &reason, indent);
    reason_done(t, &reason);
    undecided_text(t, r, indent);
    if (f->tells_strict)
        styled_line(t, indent, STYLE_PLAIN,
                    PHRASE("`--strict` does not pass this case, because {}", outcome_strict(r)));
    misses_text(t, f, r);
    asks_text(t, f, r);
    seeded_text(t, r, indent);
    if (!r->as_expected)
        SAY(t, "[    again: {}\n]", again);
}
