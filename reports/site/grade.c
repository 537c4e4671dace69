/* SPDX-License-Identifier: MIT
 *
 * grade.c - see grade.h. In this order, for each question makes sense only when those before it are answered:
 *
 *   1. No line but the one to change is another. So nobody took away a fault, a case, a program or an expectation,
 *      or said less of the case than was said. The lines that solution_strip() takes out do not count.
 *   2. Each other case runs to the digest that it had. The line to change may reach no further than its case.
 *   3. Where the line is the case's own, it takes away no gate that it did not, and takes none away in another manner.
 *   4. The case holds, everything that is expected of it is true, and none of what the lesson says that it breaks does.
 *   5. The same is true of each hidden run (hidden_run.h), with the student's line in it.
 *   6. A short search, with a fixed seed and the lesson's `may` lines, does not bring the lesson's failure back.
 *
 * What the file itself says of its case is no proof: (4) asks the run, by the lesson's own words.
 */
#include "reports/site/grade.h"

#include "fuzz/schedules/found.h"
#include "fuzz/search/goal.h"
#include "fuzz/search/search.h"
#include "reports/embedded.h"
#include "reports/page/page.h"
#include "reports/site/hidden_run.h"
#include "reports/site/solution.h"
#include "reports/text/line.h"
#include "reports/text/template.h"
#include "reports/verdict/problem.h"
#include "reports/verdict/verdict.h"
#include "scenarios/src/files/encoding.h"
#include "scenarios/src/runner/judgement.h"

const char *const grade_name[GRADES] = {
    [GRADE_MENDED] = "mended",         [GRADE_UNTOUCHED] = "as handed out",
    [GRADE_NOT_MENDED] = "not mended", [GRADE_LESS_GUARDED] = "less guarded",
    [GRADE_OTHER_RUN] = "another run", [GRADE_ELSEWHERE] = "changed elsewhere",
    [GRADE_TWICE] = "handed in twice", [GRADE_WRONG] = "with errors",
    [GRADE_MISSING] = "not handed in",
};

const char *const grade_words[GRADES] = {
    [GRADE_MENDED] = "fixed",
    [GRADE_UNTOUCHED] = "unchanged",
    [GRADE_NOT_MENDED] = "not fixed",
    [GRADE_LESS_GUARDED] = "safeguard removed",
    [GRADE_OTHER_RUN] = "another case changed",
    [GRADE_ELSEWHERE] = "wrong line changed",
    [GRADE_TWICE] = "submitted twice",
    [GRADE_WRONG] = "has errors",
    [GRADE_MISSING] = "not submitted",
};

/* --- lines --------------------------------------------------------------------------------------------------- */

/* `node db wall +1m30s`: no blanks around it, and one where several stand. */
static struct text quoted_line(const struct scenario *s, uint32_t number)
{
    size_t n = 0;
    const char *line = scenario_line(s, number, &n);
    struct text shown = {0};
    for (size_t i = 0; i < n; i++)
        if (line[i] != ' ' || (shown.n > 0 && i + 1 < n && line[i + 1] != ' '))
            text_char(&shown, line[i]);
    return PHRASE("`{:shown}`", shown);
}

/* Where the two files part. */
static void tell_difference(struct text *t, const struct scenario *given, const struct scenario *handed_in,
                            const struct lesson_difference *d)
{
    if (d->handed_in == 0)
        SAY(t, "the file lacks {}", quoted_line(given, d->given));
    else if (d->given == 0)
        SAY(t, "line {} was added: {}", d->handed_in, quoted_line(handed_in, d->handed_in));
    else
        SAY(t, "line {} is {} and was {}", d->handed_in, quoted_line(handed_in, d->handed_in),
            quoted_line(given, d->given));
    SAY(t, "; the line to change is {}", quoted_line(given, scenario_change(given)));
}

/* --- the cases that stay --------------------------------------------------------------------------------------- */

/* The lesson says what is judged, whatever the student's line says. Wrong results count too. */
static rule_set signs_of(const struct compiled *given)
{
    return given->signs | (threshold_rules(given, THRESHOLD_GRADER) & RULES_OF_RESULTS);
}

/* Runs a case that was handed in; NULL: *status says why, or it does not compile, which was told. */
static struct run *play(const struct loaded *l, const char *name, rule_set signs, int *status)
{
    int32_t i = scenario_case_find(l->scenario, name);
    return i < 0 ? NULL
                 : front_replay(l, (struct replay){.of = CASE_AT(l->scenario, (uint32_t)i), .rules.signs = signs},
                                status);
}

/* Whether a case that was to stay as it was does. */
static int compare_case(struct graded *g, const struct scenario *given, uint32_t i, const struct loaded *handed_in)
{
    int status = STATUS_GOOD;
    const char *name = scenario_case_name(given, i);
    struct run *r = REPLAY(CASE_AT(given, i));
    if (r == NULL)
        return front_no_memory();
    const uint64_t wanted = r->digest;
    run_free(r);
    r = play(handed_in, name, 0, &status);
    if (r != NULL && r->digest != wanted) {
        g->grade = GRADE_OTHER_RUN;
        SAY(&g->why, "case {:shown} runs differently now; your line must apply only to case {:shown}", name,
            scenario_case_name(given, (uint32_t)scenario_to_mend(given)));
    } else if (r == NULL && status == STATUS_GOOD) {
        g->grade = GRADE_WRONG;
    }
    run_free(r);
    return status;
}

static int compare_cases(struct graded *g, const struct scenario *given, const struct loaded *handed_in)
{
    int status = STATUS_GOOD;
    for (uint32_t i = 0; i < scenario_cases(given) && status == STATUS_GOOD && g->grade == GRADE_MENDED; i++)
        if ((int32_t)i != scenario_to_mend(given))
            status = compare_case(g, given, i, handed_in);
    return status;
}

/* --- the case to mend -------------------------------------------------------------------------------------------- */

/* A gate that this case is without, and the lesson's is not, or is in another manner; -1: none. */
static int more_is_gone(const struct compiled *given, const struct compiled *c)
{
    const struct model_plan *a = &given->model, *b = &c->model;
    for (int gate = 0; gate < GATES_MAX; gate++)
        if (!gate_on(b, (enum gate)gate) && gate_on(a, (enum gate)gate))
            return gate;
    if (!gate_on(b, GATE_SAFE_CLOCK) && a->lease_clock != b->lease_clock)
        return GATE_SAFE_CLOCK;
    if (!gate_on(b, GATE_MONOTONIC_TOKEN) && a->token_mode != b->token_mode)
        return GATE_MONOTONIC_TOKEN;
    return !gate_on(b, GATE_STRICT_MAJORITY) && a->count_mode != b->count_mode ? GATE_STRICT_MAJORITY : -1;
}

static bool names(const struct compiled *given, uint32_t invariant)
{
    for (uint32_t k = 0; k < given->n_expected; k++)
        if (given->expected[k].rules >> invariant & 1)
            return true;
    return false;
}

/* The first violation that fails the lesson; NONE32: there is none. */
static uint32_t first_broken(const struct compiled *given, const struct run *r)
{
    for (uint32_t i = 0; i < r->n_violations; i++)
        if (run_counts(r, i) || names(given, r->violation[i].invariant))
            return i;
    return NONE32;
}

static uint32_t first_unanswered(const struct run *r)
{
    uint32_t i = 0;
    while (i + 1 < r->c->n_asks && run_answer(r, i) != NONE32)
        i++;
    return i;
}

/* Why the run is no mended one. False: it is one. */
static bool tell_failure(struct text *t, const struct compiled *given, const struct loaded *l, const struct run *r)
{
    uint32_t broken = first_broken(given, r);
    if (r->verdict == VERDICT_ERROR) {
        outcome_error(t, &l->file, r);
    } else if (broken != NONE32) {
        SAY(t, "{}: ", rule_of(&r->c->model, r->violation[broken].invariant)->name);
        verdict_sentence(t, r, &r->violation[broken]);
    } else if (r->n_misses > 0) {
        page_miss(t, &l->file, r, &r->misses[0]);
    } else if (r->n_unanswered > 0) {
        outcome_unanswered(t, r, first_unanswered(r));
    } else if (!r->as_expected) {
        text_add(t, "the case holds now, but its line still says `violates`; write `holds` instead");
    } else {
        return false;
    }
    return true;
}

static void judge_visible_run(struct graded *g, const struct compiled *given, const struct loaded *l,
                              const struct run *r)
{
    int gate = more_is_gone(given, r->c);
    g->ran = r->verdict != VERDICT_ERROR;
    g->digest = r->digest;
    if (gate >= 0) {
        g->grade = GRADE_LESS_GUARDED;
        SAY(&g->why, "the line switches off {}[?; leave it on| in a different way]",
            scenario_gate_name(l->scenario, (uint32_t)gate), gate_on(&given->model, (enum gate)gate));
    } else if (tell_failure(&g->why, given, l, r)) {
        g->grade = GRADE_NOT_MENDED;
    }
}

static int judge_case(struct graded *g, const struct scenario *given, const struct loaded *handed_in)
{
    static struct diags diags;
    uint32_t i = (uint32_t)scenario_to_mend(given);
    const struct compiled *wanted = scenario_compile(given, i, 0, 0, &diags);
    int status = STATUS_GOOD;
    ASSERT(wanted != NULL || diags.no_memory);
    if (wanted == NULL)
        return front_no_memory();
    scenario_decide_like(handed_in->scenario, wanted);
    struct run *r = play(handed_in, wanted->name, signs_of(wanted), &status);
    if (r != NULL)
        judge_visible_run(g, wanted, handed_in, r);
    run_free(r);
    compiled_free(wanted);
    return status;
}

/* Steps 2 to 4. The solution gets the lesson's `ignore` lines in the place of its own. */
static int judge_solution(struct graded *g, const struct scenario *given, const struct loaded *handed_in)
{
    static struct diags diags;
    struct text source = {0};
    text_bytes(&source, handed_in->bytes, handed_in->file.n);
    text_char(&source, '\n');
    solution_add_ignores(&source, given);
    if (source.failed) {
        text_free(&source);
        return front_no_memory();
    }
    struct loaded l = *handed_in;
    l.file.source = l.bytes = source.bytes;
    l.file.n = source.n;
    l.file.scenario = l.scenario = scenario_parse_using(l.bytes, l.file.n, l.file.path, NULL, 0, file_read_used,
                                                        &diags);
    int status = l.scenario == NULL ? front_complain_diags(&l, l.file.path, &diags) : compare_cases(g, given, &l);
    if (status == STATUS_GOOD && g->grade == GRADE_MENDED)
        status = judge_case(g, given, &l);
    scenario_free(l.scenario);
    text_free(&source);
    return status;
}

/* --- the runs that the student does not see ---------------------------------------------------------------------- */

/* A line with which the variant does not even compile fails it. */
static int judge_hidden_run(struct graded *g, const struct compiled *wanted, struct hidden_run *h)
{
    static struct diags diags;
    struct scenario *s = scenario_parse_loosely(h->source.bytes, h->source.n, "hidden", NULL, 0, file_read_used,
                                                &diags);
    scenario_decide_like(s, wanted);
    struct run *r = REPLAY(CASE_NAMED(s, wanted->name), .rules.signs = signs_of(wanted), .diags = &diags);
    if (r == NULL || !r->as_expected || first_broken(wanted, r) != NONE32) {
        g->grade = GRADE_NOT_MENDED;
        g->hidden = true;
        SAY(&g->why, "your line works in the lesson's own run, but not in a run {:shown}", text_c(&h->hint));
    }
    run_free(r);
    scenario_free(s);
    return diags.no_memory ? front_no_memory() : STATUS_GOOD;
}

enum { SEARCH_SEED = 1, SEARCH_SCHEDULES = 1500, SEARCH_MEMORY = 16 << 20 };

static int judge_by_search(struct graded *g, const struct compiled *wanted, const char *answer, bool has_own_faults)
{
    static struct diags diags;
    struct search_options how = {.seed = SEARCH_SEED,
                                 .schedules = SEARCH_SCHEDULES,
                                 .memory = SEARCH_MEMORY,
                                 .arms = PORTFOLIO,
                                 .workers = 1,
                                 .narrow = true};
    const struct goal goal = {.rules = wanted->expected[0].rules, .only_rules = true};
    struct text source = {0};
    struct space *sp = NULL;
    struct search *search = NULL;
    hidden_search_source(&source, wanted->scenario, answer, has_own_faults);
    struct scenario *s = scenario_parse_loosely(text_c(&source), source.n, "search", NULL, 0, file_read_used, &diags);
    const int32_t i = s == NULL ? -1 : scenario_case_find(s, wanted->name);
    enum round_end end = ROUND_DONE;
    scenario_decide_like(s, wanted);
    if (i >= 0 && goal_open(&goal, s, (uint32_t)i, 0, 0, &diags, &sp, &how.wanted) == SPACE_OK) {
        search = search_new(sp, &how);
        end = search == NULL ? ROUND_NO_MEMORY : ROUND_MORE;
    } else {
        g->grade = GRADE_NOT_MENDED;
        g->hidden = true;
        SAY(&g->why, "your line works in the lesson's own run, but the search for other faults cannot read it");
    }
    while (end == ROUND_MORE)
        end = search_round(search);
    if (end == ROUND_FOUND) {
        g->grade = GRADE_NOT_MENDED;
        g->hidden = true;
        SAY(&g->why,
            "your line works in the lesson's own run, but other faults that its `may` lines allow still break {}",
            culprit_name(sp, search->finding.culprit));
    }
    const bool no_memory = source.failed || diags.no_memory || end == ROUND_NO_MEMORY;
    search_free(search);
    space_free(sp);
    scenario_free(s);
    text_free(&source);
    return no_memory ? front_no_memory() : STATUS_GOOD;
}

static int judge_hidden_runs(struct graded *g, const struct handout *today, struct text *answer)
{
    static struct diags diags;
    const struct compiled *wanted = scenario_compile(today->whole, (uint32_t)scenario_to_mend(today->whole), 0, 0,
                                                     &diags);
    const char *name = lessons[today->lesson].name, *runs = hidden_runs_of(name);
    struct hidden_run h = {0};
    int status = STATUS_GOOD;
    if (wanted == NULL)
        return front_no_memory();
    while (status == STATUS_GOOD && !g->hidden && hidden_run_next(&h, &runs, today->whole, text_c(answer))) {
        if (answer->failed || h.source.failed || h.hint.failed) {
            status = front_no_memory();
        } else if (!h.fits) {
            front_complain("%s.hidden: the run %s leaves out a line that the lesson lacks; correct it and run `make`",
                           name, text_c(&h.hint));
            status = STATUS_WRONG;
        } else {
            status = judge_hidden_run(g, wanted, &h);
        }
    }
    for (int own = 0; own <= 1 && status == STATUS_GOOD && !g->hidden && wanted->n_mays > 0 && wanted->n_expected > 0;
         own++)
        status = judge_by_search(g, wanted, text_c(answer), own == 1);
    hidden_run_free(&h);
    compiled_free(wanted);
    return status;
}

int grade_lesson(struct graded *g, const struct handout *given, const struct handout *today,
                 const struct loaded *handed_in)
{
    struct lesson_difference d = lesson_compare(given->stripped, handed_in->scenario);
    int status = STATUS_GOOD;
    g->grade = GRADE_MENDED;
    if (d.given != 0 || d.handed_in != 0) {
        g->grade = GRADE_ELSEWHERE;
        tell_difference(&g->why, given->stripped, handed_in->scenario, &d);
    } else if (!d.changed) {
        g->grade = GRADE_UNTOUCHED;
        SAY(&g->why, "the line to change is {}", quoted_line(given->whole, scenario_change(given->whole)));
    } else {
        status = judge_solution(g, given->whole, handed_in);
    }
    if (status == STATUS_GOOD && g->grade == GRADE_MENDED) {
        struct text answer = {0};
        solution_add_answer(&answer, given->stripped, handed_in->scenario);
        status = judge_hidden_runs(g, today, &answer);
        text_free(&answer);
    }
    if (status == STATUS_WRONG)
        g->grade = GRADE_WRONG;
    return status == STATUS_WRONG ? STATUS_GOOD : g->why.failed ? front_no_memory() : status;
}
