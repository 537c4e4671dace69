/* SPDX-License-Identifier: MIT
 *
 * design_outcomes.c - the outcomes of a design's lines in words, and the faults of the file that test nothing.
 *
 * design_outcomes_text() prints a checklist for the terminal, in which [x] means tested:
 *
 *     13  write db/report me
 *           [x] succeeds
 *           [ ] runs after the lease has ended        hint: a worker pauses
 *               HARM: it can let an old holder overwrite newer data
 *
 * A new outcome needs a case in outcome_text(), and may have a shorter form in outcome_label(). An outcome's `row` is
 * the kind of fault that reaches it, or ROWS if no run is known. design_report.h defines the terms. The template syntax
 * of SAY() and PHRASE() is in reports/text/template.h.
 */
#include <string.h>

#include "fuzz/check/base/row_of.h"
#include "model/program/summary.h"
#include "model/tables/statement.h"
#include "reports/coverage/design_report.h"
#include "reports/text/template.h"
#include "reports/text/wrap.h"

#define HAS_CONSEQUENCE (CHANGES_DATA | ENDS_GRANT | CHANGES_ROLE)

/* Whether the line only waits for a message, a lock or a job. */
static bool only_waits(const struct model_plan *p, uint32_t line)
{
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (k->line == line && k->step_end != 0 && step_claims_job(p, k))
            return true;
    return line_does(p, line, ASKS_FOR_GRANT) || line_has_op(p, line, OP_RECEIVE);
}

struct text outcome_text(const struct covered_design *c, const struct covered_outcome *one)
{
    const struct model_plan *p = &c->d->c->model;
    const bool receives = line_has_op(p, one->at.line, OP_RECEIVE), leads = c->d->has_leaders;
    switch (one->at.outcome) {
    case OUTCOME_TRUE: return PHRASE("finds its condition true");
    case OUTCOME_FALSE: return PHRASE("finds its condition false");
    case OUTCOME_SUCCEEDS: return PHRASE("[?gets a message|succeeds]", receives);
    case OUTCOME_WAITS: return PHRASE("waits");
    case OUTCOME_RETRIES: return PHRASE("gets no answer, and retries");
    case OUTCOME_NO_MAJORITY: return PHRASE("finds no majority");
    case OUTCOME_RENEWS: return PHRASE("renews the lease");
    case OUTCOME_RENEWAL_REFUSED: return PHRASE("has a renewal refused");
    case OUTCOME_RENEWAL_UNANSWERED: return PHRASE("gets no answer until the lease ends");
    case OUTCOME_READS_SAVED: return PHRASE("reads a saved value after a restart");
    case OUTCOME_REPEAT_IGNORED: return PHRASE("is a repeat that the receiver ignores");
    case OUTCOME_REFUSED: return PHRASE("is refused");
    case OUTCOME_INTERRUPTED: return PHRASE("is stopped because the lease is lost");
    case OUTCOME_CANCELLED: return PHRASE("is interrupted by SIGTERM");
    case OUTCOME_THROWS: return PHRASE("throws an exception");
    case OUTCOME_HAPPENS_CANCELLED: return PHRASE("is interrupted by SIGTERM, but has happened");
    case OUTCOME_SHUTDOWN_FOLLOWS: return PHRASE("succeeds, and then a deployment ends its worker");
    case OUTCOME_TAKES_OVER: return PHRASE("takes over [?while another still leads|before the holder lets go]", leads);
    case OUTCOME_NO_ANSWER:
        if (only_waits(p, one->at.line))
            return PHRASE("times out");
        return PHRASE("gets no answer[?, and has not happened]", line_does(p, one->at.line, HAS_CONSEQUENCE));
    case OUTCOME_HAPPENS_UNANSWERED: return PHRASE("gets no answer, but has happened");
    case OUTCOME_CRASH_FOLLOWS: return PHRASE("succeeds, and then its worker crashes");
    case OUTCOME_AFTER_LEASE: return PHRASE("runs after [?another leader has taken over|the lease has ended]", leads);
    case OUTCOME_REPEATS: return PHRASE("repeats its side effect");
    case OUTCOME_FORGOTTEN: return PHRASE("sets a value that a crash then loses");
    case OUTCOME_BREAKS:
    case OUTCOMES: break;
    }
    if (!outcome_is_of_step(c, one))
        return PHRASE("is violated");
    if (one->faults.rule_bit == RULE_BIT(INV_NO_LOST_ACK))
        return PHRASE("is acknowledged just before its server fails");
    if (one->is.line == one->at.line)
        return PHRASE("leads to the failure");
    if (one->faults.rule_bit & RULES_OF_BAD_ENDS)
        return PHRASE("makes the last change to a wrong result");
    return PHRASE("violates [{}|a requirement]", cell_rule_name(c->d, &one->faults));
}

struct text outcome_label(const struct covered_design *c, const struct covered_outcome *one)
{
    static const char *const shorter[OUTCOMES] = {[OUTCOME_TRUE] = "true",
                                                  [OUTCOME_FALSE] = "false",
                                                  [OUTCOME_RETRIES] = "no answer, retries",
                                                  [OUTCOME_NO_MAJORITY] = "no majority",
                                                  [OUTCOME_RENEWS] = "renews",
                                                  [OUTCOME_RENEWAL_REFUSED] = "renewal refused",
                                                  [OUTCOME_RENEWAL_UNANSWERED] = "no answer until the lease ends",
                                                  [OUTCOME_READS_SAVED] = "reads a saved value",
                                                  [OUTCOME_REPEAT_IGNORED] = "repeat ignored",
                                                  [OUTCOME_REFUSED] = "refused",
                                                  [OUTCOME_INTERRUPTED] = "stopped, lease lost",
                                                  [OUTCOME_CANCELLED] = "SIGTERM",
                                                  [OUTCOME_THROWS] = "throws",
                                                  [OUTCOME_HAPPENS_CANCELLED] = "SIGTERM, done",
                                                  [OUTCOME_SHUTDOWN_FOLLOWS] = "then shuts down",
                                                  [OUTCOME_TAKES_OVER] = "takes over",
                                                  [OUTCOME_HAPPENS_UNANSWERED] = "no answer, done",
                                                  [OUTCOME_CRASH_FOLLOWS] = "then crashes",
                                                  [OUTCOME_REPEATS] = "happens again",
                                                  [OUTCOME_FORGOTTEN] = "lost in a crash"};
    const struct model_plan *p = &c->d->c->model;
    if (one->at.outcome == OUTCOME_BREAKS && one->is.line == one->at.line)
        return PHRASE("{}", classic_table[one->is.classic].name);
    if (one->at.outcome == OUTCOME_BREAKS && one->does_harm && outcome_is_of_step(c, one))
        return cell_harm_words(c->d, &one->faults);
    if (one->at.outcome == OUTCOME_AFTER_LEASE)
        return PHRASE("after [?a takeover|the lease]", c->d->has_leaders);
    if (one->at.outcome == OUTCOME_NO_ANSWER && !only_waits(p, one->at.line))
        return PHRASE("no answer[?, not done]", line_does(p, one->at.line, HAS_CONSEQUENCE));
    return PHRASE("[{}|{}]", shorter[one->at.outcome], outcome_text(c, one));
}

/* A row of the table has several kinds of fault. These are named themselves, because the others may do no harm. The
 * title of a deployment's row is no sentence. */
static const char *own_title(uint32_t kind)
{
    switch (kind) {
    case FAULT_SUSPEND: return "a machine is suspended";
    case FAULT_DEPLOY: return "a node is deployed";
    case FAULT_RESTORE: return "a server is restored from a backup";
    case FAULT_DISK_HANG: return "a disk hangs";
    case FAULT_DISK_SLOW: return "a disk is slow";
    default: return NULL;
    }
}

struct text fault_kinds_text(const struct design *d, enum row row, const struct check_cell *faults)
{
    uint32_t count[ROWS] = {0};
    const char *title[ROWS] = {0};
    struct text t = PHRASE("[?the clocks are skewed]", faults->has_skew);
    struct cell_run x = row >= ROW_OWN_FAULTS || faults->n_lines > 0 ? design_compile(d, faults) : (struct cell_run){0};
    count[row] = 1;
    for (uint32_t i = 0; x.c != NULL && i < x.c->sim.n_faults; i++) {
        const enum row its = row_of_written(&x.c->model, &x.c->sim.faults[i]);
        count[its] += row >= ROW_OWN_FAULTS;
        title[its] = own_title(x.c->sim.faults[i].kind);
    }
    cell_run_free(&x);
    for (uint32_t i = ROW_NONE + 1; i < ROW_OWN_FAULTS; i++)
        SAY(&t, "[?[? and ]{}[? ({} faults)]]", count[i] > 0, t.n > 0,
            title[i] != NULL && count[i] == 1 ? title[i] : row_title(i), count[i] > 1 && row == ROW_SEVERAL, count[i]);
    return t;
}

struct text outcome_cause(const struct covered_design *c, const struct covered_outcome *one)
{
    if (one->row == ROW_NONE && !one->faults.has_skew)
        return PHRASE(" without any fault");
    const bool is_tested = one->harmful_test.kind != CELL_ABSENT;
    return PHRASE("[ when {}|[ when {}]]",
                  is_tested ? fault_kinds_text(c->d, ROW_OWN_FAULTS, &one->harmful_test) : PHRASE(""),
                  fault_kinds_text(c->d, one->row, &one->faults));
}

struct text outcome_harm(const struct covered_design *c, const struct covered_outcome *one)
{
    if (!one->does_harm)
        return (struct text){0};
    if (one->stated != NULL && one->stated->topic == TOPIC_LINE && one->faults.rule_bit & one->stated->wanted &&
        outcome_is_of_step(c, one))
        return PHRASE("break your requirement in line {}", one->stated->line);
    if (one->at.outcome == OUTCOME_REPEATS && one->faults.rule_bit != 0) /* the usual phrase would say the same twice */
        return PHRASE("violate {:shown}", cell_rule_name(c->d, &one->faults));
    return cell_harm_phrase(c->d, &one->faults);
}

/* A `test` reads best with its fault first, so the lines of the timing come last. */
struct text test_lines(const struct check_cell *faults, const char *indent)
{
    struct text t = {0};
    for (uint32_t i = faults->n_timing; i < faults->n_lines + faults->n_timing; i++)
        SAY(&t, "[?\n]{}[?  |test ]{:shown}", t.n > 0, indent, t.n > 0,
            (const char *)faults->line[i % faults->n_lines]);
    return t;
}

struct text outcome_hint(const struct covered_design *c, const struct covered_outcome *one)
{
    return PHRASE("[?most voters are cut off|[{}|other timing]]",
                  one->at.outcome == OUTCOME_NO_MAJORITY && one->row == ROW_CUT,
                  fault_kinds_text(c->d, one->row, &one->faults));
}

/* Ranks harmful outcomes. The first failure of `check` comes first, at its own line. Then harm outranks half-done work.
 * In a tie we prefer, in this order: an outcome whose harm a test shows, one that violates a requirement of the file,
 * and an ordinary fault. Last come the fault and the rule of the verdict, because the fix is known to stop that. */
static uint32_t weight_of(const struct covered_outcome *one, const struct design *d)
{
    const struct design_verdict verdict = design_verdict(d, STRICT_NOT);
    const struct named_failure *first = design_first_failure(d);
    const bool is_first = first != NULL && diagnoses_agree(first->is, one->is);
    return 1024U * is_first + 512U * (is_first && first->is.line == one->at.line) + 32U * one->faults.kind +
           16U * (one->harmful_test.kind != CELL_ABSENT) + 8U * (one->stated != NULL) + 4U * !one->is_rare +
           2U * (one->row == verdict.row) + (one->faults.rule_bit == verdict.cell.rule_bit);
}

const struct covered_outcome *worst_outcome(const struct covered_design *c)
{
    const struct covered_outcome *worst = NULL;
    for (const struct covered_outcome *one = c->outcomes.list.row; one < LIST_END(&c->outcomes.list); one++)
        if (one->does_harm && (worst == NULL || weight_of(one, c->d) > weight_of(worst, c->d)))
            worst = one;
    return worst;
}

const struct covered_outcome *first_outcome(const struct covered_design *c)
{
    const struct covered_outcome *listed = worst_outcome(c), *failure = &c->outcomes.first_failure;
    const bool shows_it = listed != NULL && listed->at.line == failure->at.line &&
                          listed->is.classic == failure->is.classic;
    return shows_it || failure->at.line == 0 ? listed : failure;
}

struct text design_headline(const struct covered_design *c)
{
    const struct outcome_coverage *all = &c->outcomes;
    uint32_t harmful = 0, untested = 0;
    struct text doubt = PHRASE("[Coverage is undecided, because {}. ]", c->unfinished);
    if (all->list.n == 0)
        return PHRASE("{}{}", doubt, design_lines_summary(c));
    for (const struct covered_outcome *one = all->list.row; one < LIST_END(&all->list); one++) {
        harmful += one->does_harm;
        untested += one->does_harm && one->tests == 0;
    }
    const uint32_t n = untested > 0 ? untested : harmful, others = harmful - n;
    return PHRASE("{}Your tests reach [?all|{} of] {#outcome|outcomes}[? found so far|[? found in samples]]."
                  "[? {}[?, and so [?does a tested one|do {} tested ones]].]",
                  doubt, c->unfinished == NULL && all->tested == all->list.n, all->tested, all->list.n,
                  c->unfinished != NULL, plan_is_opaque(&c->d->c->model), n > 0,
                  PHRASE("[?One|{}] [?un]tested [?outcome does|outcomes do] harm", n == 1, n, untested > 0, n == 1),
                  others > 0, others == 1, others);
}

static const char *idle_reason(const struct idle_fault *f)
{
    switch (f->why) {
    case IDLE_UNREADABLE: break;
    case IDLE_NO_EVENT:
        return "this fault never strikes, because its event never happens. `fencepost trace` shows the events";
    case IDLE_NO_MESSAGE: return "this fault never strikes, because no such message is sent from that time on";
    case IDLE_NO_MOMENT: return "this fault never strikes, because the run is over by then";
    case IDLE_CROWDED:
        return "this fault never strikes, because the other faults of its run get in the way. Put it on a `test` line "
               "of its own";
    case IDLE_TOO_LATE: return "this test strikes after all programs have ended. Try an earlier moment";
    case IDLE_NO_LENGTH: return "this test strikes, but every line ends as it does without faults. Try another moment";
    case IDLE_NO_NEWS:
        return "this test strikes, but every line ends as it does without faults. Try another moment, or a longer "
               "fault";
    }
    return f->problem;
}

struct text idle_faults_text(const struct checked *k, const struct covered_design *c, bool errors)
{
    const struct idle_fault *all = c->outcomes.idle.row;
    struct text t = {0};
    for (uint32_t i = 0; i < c->outcomes.idle.n; i++) {
        bool is_new = (all[i].why == IDLE_UNREADABLE) == errors; /* several cases can have the same line */
        for (uint32_t before = 0; before < i; before++)
            is_new &= all[before].line != all[i].line;
        SAY(&t, "[?{:shown}:{}:{}: [?error: ]{:shown}\n]", is_new, k->l->file.path, all[i].line, all[i].column, errors,
            idle_reason(&all[i]));
    }
    return t;
}

static void add_outcome(struct text *t, const struct checked *k, const struct covered_design *c,
                        const struct covered_outcome *one)
{
    if (one->tests > 0 || one->row == ROWS)
        SAY(t, "    \\[[?x| ]\\] {}\n", one->tests > 0, outcome_text(c, one));
    else
        SAY(t, "    \\[ \\] {:<37}  hint: {}\n", outcome_text(c, one), outcome_hint(c, one));
    text_style(t, STYLE_BAD);
    if (one->does_harm) /* for an untested outcome, the hint has already named the faults */
        SAY(t, "        HARM: it can {}[?{}]\n", outcome_harm(c, one), one->tests > 0, outcome_cause(c, one));
    text_style(t, STYLE_PLAIN);
    SAY(t, "[?[{}\n]]", k->o->verbose, test_lines(&one->faults, "          " PASTED));
}

static bool is_tested_and_harmless(const struct outcome_coverage *all, uint32_t line)
{
    for (const struct covered_outcome *one = all->list.row; one < LIST_END(&all->list); one++)
        if (one->at.line == line && (one->tests == 0 || one->does_harm))
            return false;
    return true;
}

/* What a test has reached, and why it may have just missed an outcome that is still untested. */
static void add_test(struct text *t, const struct covered_design *c, const struct played_test *test)
{
    struct text reached = {0};
    bool misses_answer = false, misses_expiry = false, has_expiry = false;
    for (const struct covered_outcome *one = c->outcomes.list.row; one < LIST_END(&c->outcomes.list); one++) {
        const bool is_reached = outcomes_have(&test->news, one->at.line, one->at.outcome);
        const bool needs_expiry = one->at.outcome == OUTCOME_AFTER_LEASE || one->at.outcome == OUTCOME_TAKES_OVER ||
                                  one->at.outcome == OUTCOME_RENEWAL_REFUSED;
        SAY(&reached, "[?[?; ]line {} {}]", is_reached, reached.n > 0, one->at.line, outcome_text(c, one));
        misses_answer |= one->tests == 0 && one->at.line == test->request_line;
        misses_expiry |= one->tests == 0 && needs_expiry;
        has_expiry |= is_reached && needs_expiry;
    }
    SAY(t, "The test in line {} reaches[: {}| nothing new].\n", test->line, reached);
    if (misses_answer)
        SAY(t,
            "  `{:shown}` is the sending of the request of line {}, and not its commit or its answer. "
            "`fencepost trace` shows the events around it.\n",
            (const char *)test->trigger, test->request_line);
    if (misses_expiry && !has_expiry && test->short_stop > 0)
        SAY(t, "  Its node stops for {:duration}, which is shorter than the lease.\n", test->short_stop);
}

/* Only a file without `test` lines gets an example, because finding faults is the exercise. It is the worst outcome
 * that is left to test, and of those the shortest to write. NULL: there is none. */
static const struct covered_outcome *outcome_to_suggest(const struct covered_design *c)
{
    const struct outcome_coverage *all = &c->outcomes;
    const struct covered_outcome *best = NULL, *worst = worst_outcome(c);
    if (all->has_test_lines)
        return NULL;
    if (worst != NULL && all->misses_harm && worst->faults.n_lines > 0)
        return worst;
    for (const struct covered_outcome *one = all->list.row; one < LIST_END(&all->list); one++) {
        if (one->tests > 0 || one->faults.n_lines == 0 || (one->faults.n_lines > 1 && !one->does_harm))
            continue;
        if (best == NULL ||
            (one->does_harm != best->does_harm ? one->does_harm
                                               : strlen(one->faults.line[0]) < strlen(best->faults.line[0])))
            best = one;
    }
    return best;
}

void design_outcomes_text(struct text *t, const struct checked *k, const struct covered_design *c,
                          struct text unreached)
{
    const struct outcome_coverage *all = &c->outcomes;
    const struct covered_outcome *example = outcome_to_suggest(c);
    bool is_whole = true;
    for (const struct covered_outcome *one = all->list.row; one < LIST_END(&all->list); one++) {
        if (!k->o->verbose && is_tested_and_harmless(all, one->at.line)) {
            is_whole = false;
            continue;
        }
        if (one == all->list.row || one[-1].at.line != one->at.line)
            SAY(t, "{}\n", numbered_line(k, one->at.line));
        add_outcome(t, k, c, one);
    }
    SAY(t, "[?-v adds the fully tested lines.\n][?\n]{}", !is_whole, all->list.n > 0, unreached);
    for (uint32_t i = 0; i < all->tests.n; i++)
        add_test(t, c, &all->tests.row[i]);
    SAY(t, "{}", idle_faults_text(k, c, false));
    if (example != NULL)
        SAY(t, "To test [?the harm of line {}|one more], add [?this line|these lines]:\n{}\n", example->does_harm,
            example->at.line, example->faults.n_lines == 1, test_lines(&example->faults, "  " PASTED));
    else if (all->tested < all->list.n)
        text_add(
            t, "To test more, add lines of the form `test MOMENT: FAULT`. `fencepost list faults` names the faults.\n");
}
