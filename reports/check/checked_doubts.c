/* SPDX-License-Identifier: MIT
 *
 * checked_doubts.c - the conditions of the verdict "SAFE, if ...", and advice on how to settle each.
 *
 * A doubt is an assumption, or a behaviour of which only the user knows whether it is acceptable. The user can forbid
 * the behaviour with a requirement, or confirm it with an `ignore rule` line:
 *
 *     doubt_text()      "charge" may happen again after a restart
 *     how_to_forbid()   If all starts serve one request, add the line `always: expect effect "charge" at most once`.
 *
 * A new doubt needs a branch in doubt_text(). If it is below NAMED_DOUBTS, it also needs a branch in how_to_forbid()
 * and an entry in is_right[]. The last `return` of both functions is for DOUBT_DEADLOCK.
 *
 * "Calm" means fault-free; checked.h defines the other terms. The template syntax of SAY() and PHRASE() is in
 * reports/text/template.h.
 */
#include "reports/check/checked.h"
#include "reports/text/template.h"
#include "reports/verdict/result_words.h"
#include "reports/verdict/verdict.h"

/* An entry of subject i in the fault-free result, if possible one that the run changed. NULL: the subject has no
 * entry, or is not doubtful. */
static const struct result_entry *repeated_place(const struct design *d, uint32_t i)
{
    const struct result *calm = result_without_faults(d->judge);
    const struct result_entry *found = NULL;
    for (uint32_t k = calm->n; k-- > 0 && result_repeat_is_doubtful(d->judge, i);) {
        const struct result_entry *e = &calm->entry[k];
        if (result_subject_of(d->judge, e->place) == i && e->place.kind != PLACE_ROW_CONTENTS &&
            (found == NULL || e->value.v != result_at_start(d->judge, e->place).v))
            found = e;
    }
    return found;
}

static struct text repeats_text(const struct design *d)
{
    struct text t = {0};
    struct subject subject;
    for (uint32_t i = result_subjects(d->judge); i-- > 0;) { /* backwards, to name side effects first */
        result_subject(d->judge, i, &subject);
        if (!result_repeat_is_doubtful(d->judge, i))
            continue;
        int64_t times = result_effects(result_without_faults(d->judge), subject.owner);
        SAY(&t, "[?, and ]", t.n > 0);
        if (subject.is_effect)
            SAY(&t, "{:quoted} may happen [?{} times, and ]again after a restart", d->c->sim.names->text[subject.owner],
                times > 1, times);
        else
            SAY(&t, "each start of a worker may change {:shown} again", (const char *)subject.text);
    }
    return t;
}

static struct text entry_text(const struct model_plan *p, const struct result_entry *e)
{
    const struct text place = result_place_text(p, e->place), value = result_value_text(p, e->place, e->value);
    const struct value key = {e->place.key, e->place.tag};
    if (e->place.kind == PLACE_EFFECT)
        return PHRASE("{:quoted} done {}[? for {}]", p->sim->names->text[e->place.index], value,
                      e->place.tag != TAG_NONE, p->sim, key);
    if (e->place.kind == PLACE_KEY || e->place.kind == PLACE_CELL)
        return PHRASE("{} = {}", place, value);
    if (e->place.kind == PLACE_JOB && e->value.v == RESULT_DEAD_JOB.v)
        return PHRASE("{} out of attempts", place);
    if (e->place.kind == PLACE_ROW || (e->place.kind == PLACE_JOB && e->place.tag != TAG_NONE))
        return PHRASE("{} {}", place, value);
    return PHRASE("{} in {}", value, place);
}

/* A condition on keys and cells that is true of this ending, and false of the run without faults. It may be empty. */
static struct text condition_of_ending(const struct design *d, const struct other_ending *ending)
{
    const struct model_plan *p = &d->c->model;
    struct text t = {0};
    bool differs = false;
    for (const struct result_entry *e = ending->entry; e < ending->entry + ending->n; e++) {
        const struct result_pair x = {e->place, e->value, result_value(result_without_faults(d->judge), e->place)};
        if ((e->place.kind != PLACE_KEY && e->place.kind != PLACE_CELL) || e->value.tag == TAG_NS)
            continue;
        differs |= result_pair_differs(&x);
        SAY(&t, "[? and ]{} = [?none|{}]", t.n > 0, result_place_text(p, e->place), e->value.tag == TAG_NONE,
            result_value_text(p, e->place, e->value));
    }
    return PHRASE("[?{}]", differs, t);
}

static struct text endings_text(const struct design *d)
{
    const struct endings *all = &d->answer->reached.endings;
    const struct model_plan *p = &d->c->model;
    struct text t = PHRASE("a run may end");
    for (uint32_t i = 0; i < all->n; i++) {
        SAY(&t, "[?, or] with", i > 0);
        for (uint32_t k = 0; k < all->ending[i].n; k++) {
            const struct result_entry *e = &all->ending[i].entry[k];
            SAY(&t, "[?[? and|,]] ", k > 0, k + 1 == all->ending[i].n);
            SAY(&t, "{}", entry_text(p, e));
        }
    }
    SAY(&t, "[?, or in further ways]", all->more);
    return t;
}

static struct text work_text(const struct design *d, uint32_t subject)
{
    struct subject s;
    result_subject(d->judge, subject, &s);
    return PHRASE("[?{:quoted}|a write of {:shown}]", s.is_effect, d->c->sim.names->text[s.owner],
                  (const char *)s.text);
}

/* Each entry of all->skipped is 1 + the index of a subject, and 0 ends the list. */
static struct text skipped_text(const struct design *d, const struct endings *all)
{
    struct text others = {0};
    for (uint32_t i = 1; i < SKIPPED_SUBJECTS_MAX && all->skipped[i] != 0; i++)
        SAY(&others, "[?, and ][?{}|further work]", i > 1, i + 1 < SKIPPED_SUBJECTS_MAX,
            work_text(d, all->skipped[i] - 1));
    return PHRASE("{} may be skipped for good[ (as may {})], by a worker that is turned away or ignores a failure",
                  work_text(d, all->skipped[0] - 1), others);
}

/* `late` has bit i % 64 set for each subject i that happened late. */
static struct text late_text(const struct design *d, uint64_t late)
{
    struct text names = {0};
    struct subject s;
    for (uint32_t i = 0; i < result_subjects(d->judge); i++) {
        result_subject(d->judge, i, &s);
        if (s.is_effect && late >> i % 64 & 1)
            SAY(&names, "[? or ]{:quoted}", names.n > 0, d->c->sim.names->text[s.owner]);
    }
    return PHRASE("{} may happen after its lock has gone to another worker", names);
}

static const char *assumption_of(enum doubt approximation)
{
    return approximation == DOUBT_POLLS ? "the exact moment of a poll does not matter"
                                        : "it does not matter in which round of a loop a fault begins or ends";
}

static struct text reason_for(enum doubt approximation, const struct search_reach *reached)
{
    if (approximation == DOUBT_ROUNDS)
        return PHRASE("The leader loops for ever, which gives too many runs to try.");
    return PHRASE("A worker that waits at line {} asks again every {}, which gives too many runs to try.",
                  reached->polls.line, length_text(reached->polls.period));
}

static struct text method_of(const struct design *d, enum doubt approximation)
{
    uint64_t samples = 0;
    uint32_t kinds = 0;
    for (row_set left = rows_with_approximation(d, approximation); left != 0; left &= left - 1, kinds++)
        samples += d->cell[lowest_bit(left)].sample.played;
    struct text t = PHRASE("{} So for {#kind|kinds} of fault, ", reason_for(approximation, &d->answer->reached), kinds);
    if (approximation == DOUBT_POLLS)
        SAY(&t, "an idle worker asked only when something had changed, and then at once.");
    else
        SAY(&t, "the search left out the rounds in which no data and no variable changes any more. The round can "
                "matter if a fault is only just long enough. With enough --work, all rounds are tried.");
    if (approximation == DOUBT_POLLS || !(design_doubts(d) >> DOUBT_POLLS & 1))
        SAY(&t, "[? {:grouped} samples with the real timing found no harm, which is no proof.]", samples > 1, samples);
    return t;
}

static struct text assumptions_text(uint32_t approximations)
{
    struct text t = {0};
    for (; approximations != 0; approximations &= approximations - 1)
        SAY(&t, "[?, and ]that {}", t.n > 0, assumption_of(lowest_bit(approximations)));
    return t;
}

struct text checked_approximations(const struct checked *k)
{
    const struct design *shown = &k->design[k->shown];
    struct search_reach reached = {0};
    struct text names = {0};
    uint32_t all = 0;
    for (const struct design *d = k->design; d < k->design + k->n; d++) {
        const uint32_t in_verdict = d == shown && design_worst(d) < CELL_HALF_DONE ? design_doubts(d) : 0;
        const uint32_t its = d->answer == NULL ? 0 : approximations_of(&d->answer->reached) & ~in_verdict;
        if (its == 0)
            continue;
        all |= its;
        reached.polls = its >> DOUBT_POLLS & 1 ? d->answer->reached.polls : reached.polls;
        SAY(&names, "[?, ]'{:shown}'", names.n > 0, checked_design_title(k, (uint32_t)(d - k->design)));
    }
    struct text t = {0};
    for (uint32_t left = all; left != 0; left &= left - 1)
        SAY(&t, "{} ", reason_for(lowest_bit(left), &reached));
    SAY(&t, "[?So some results without harm[? in {}] assume {}.]", all != 0, k->n > 1, names, assumptions_text(all));
    return t;
}

struct text doubts_of_fix(const struct design *fixed)
{
    struct search_reach reached = {0};
    struct text t = {0};
    for (uint32_t row = 0; row < ROW_SEVERAL; row++)
        reached_join(&reached, &fixed->cell[row].search.reached);
    const uint32_t doubts = doubts_of_right_runs(fixed, &reached);
    if (doubts >> DOUBT_LATE & 1)
        SAY(&t, "But {}.", late_text(fixed, reached.late));
    if (doubts >> DOUBT_SKIPPED & 1)
        SAY(&t, "[? And|But] {}.", t.n > 0, skipped_text(fixed, &reached.endings));
    if (lock_is_assumed(reached.left_out))
        SAY(&t, "[? ]An {}.", t.n > 0, assumed_lock_text(&fixed->c->model, reached.left_out, LEFT_OUT_WORDS));
    SAY(&t, "[[? ]The search of this fix assumes {}.]", t.n > 0,
        assumptions_text(approximations_of(&reached) & ~fixed->c->confirmed));
    return t;
}

static struct text undone_text(const struct design *d)
{
    struct text t = PHRASE("[a job of {} may stay open for ever, even without faults]",
                           caveats_subjects(&d->answer->caveats, CAVEAT_BIT(CAVEAT_NEVER_COMPLETED)));
    SAY(&t, "[[?, and if ]every write of {} may be refused, even without faults]", t.n > 0,
        caveats_subjects(&d->answer->caveats, CAVEAT_BIT(CAVEAT_ALWAYS_REFUSED)));
    return t;
}

static struct text undone_advice(const struct design *d)
{
    const struct caveat *c = d->answer->caveats.list.row;
    while (caveat_table[c->kind].doubt != DOUBT_UNDONE)
        c++;
    return PHRASE("That work is never done, so it was not put to the test. `{fencepost} trace` shows why. If that is "
                  "meant, confirm it with the line `ignore {:shown}`.",
                  c->name);
}

struct text doubt_text(const struct design *d, enum doubt doubt)
{
    const struct model_plan *p = &d->c->model;
    struct result_pair x;
    if (doubt == DOUBT_ORDER && order_is_doubtful(d, &x))
        return PHRASE("the order of the workers may decide between {} and {} for {}",
                      result_value_text(p, x.place, x.a), result_value_text(p, x.place, x.b),
                      result_place_text(p, x.place));
    if (doubt == DOUBT_REPEATS)
        return repeats_text(d);
    if (doubt == DOUBT_ENDING)
        return endings_text(d);
    if (doubt == DOUBT_SKIPPED)
        return skipped_text(d, &d->answer->reached.endings);
    if (doubt == DOUBT_LATE)
        return late_text(d, d->answer->reached.late);
    if (doubt == DOUBT_UNLINKED)
        return assumed_lock_text(p, d->answer->reached.left_out, "{writes} not under {lock}");
    if (doubt == DOUBT_UNJUDGED)
        return unjudged_text(d);
    if (doubt == DOUBT_EXCUSED)
        return PHRASE("the deadline of {} may be missed when a fault takes a server or the last worker away for good",
                      caveats_subjects(&d->answer->caveats, CAVEAT_BIT(CAVEAT_EXCUSED_DEADLINE)));
    if (doubt == DOUBT_TOGETHER)
        return PHRASE("the [?nodes start together|workers start when the file says]",
                      d->answer->reached.needs_common_start);
    if (doubt == DOUBT_ROLLING)
        return PHRASE("the old process ends before the new one starts");
    if (doubt == DOUBT_STARTS)
        return PHRASE("no other start time of {} does harm",
                      caveats_subjects(&d->answer->caveats, CAVEAT_BIT(CAVEAT_OPEN_STARTS)));
    if (doubt == DOUBT_UNDONE)
        return undone_text(d);
    if (doubt == DOUBT_POLLS || doubt == DOUBT_ROUNDS)
        return PHRASE("{}", assumption_of(doubt));
    if (doubt == DOUBT_RANDOM)
        return PHRASE("the random faults of {} do no harm with other seeds either (`fuzz` tries those)",
                      caveats_subjects(&d->answer->caveats, CAVEAT_BIT(CAVEAT_RANDOM)));
    if (doubt == DOUBT_OLD_TERM)
        return PHRASE("no term that is older than the last 32 has two leaders");
    if (doubt == DOUBT_MISREAD)
        return PHRASE("{} is meant as its warning describes it",
                      caveats_subjects(&d->answer->caveats, CAVEAT_BIT(CAVEAT_MISREAD)));
    if (doubt == DOUBT_ONE_RUN)
        return PHRASE("{} (not judged) need not hold under faults",
                      caveats_subjects(&d->answer->caveats, CAVEAT_BIT(CAVEAT_OUTSIDE_RULE)));
    return PHRASE("a transaction may fail in a deadlock, and not be tried again");
}

struct text doubts_text(const struct design *d)
{
    struct text t = {0};
    for (uint32_t i = DOUBTS; i-- > 0;) /* backwards, to name the rarer doubts first */
        if (design_doubts(d) >> i & 1)
            SAY(&t, "[?, and if ]{}", t.n > 0, doubt_text(d, i));
    return t;
}

struct text caveats_sentence(const struct design *d, caveat_set kinds)
{
    for (uint32_t kind = 0; kind < CAVEAT_KINDS; kind++)
        if (design_doubts(d) >> caveat_table[kind].doubt & 1)
            kinds &= ~CAVEAT_BIT(kind);
    return d->answer == NULL ? (struct text){0} : PHRASE("[Not judged: {}.]", caveats_text(&d->answer->caveats, kinds));
}

static int64_t calm_count(const struct design *d, const struct subject *effect)
{
    return result_effects(result_without_faults(d->judge), effect->owner);
}

/* How often a side effect happens if the workers start one after another, where that is more often than with the file's
 * start times. 0: there is no such side effect. */
static int64_t repeats_by_timing(const struct design *d, struct subject *effect)
{
    if (d->answer == NULL || design_worst(d) != CELL_HARM || each_start_is_a_request(d->c) ||
        d->c->ignored_rules >> INV_EFFECT_ONCE & 1 || result_reference(d->judge, 0) == NULL)
        return 0;
    for (uint32_t i = 0; i < result_subjects(d->judge); i++) {
        result_subject(d->judge, i, effect);
        const int64_t in_turn = result_effects(result_reference(d->judge, 0), effect->owner);
        if (effect->is_effect && !effect->stated && calm_count(d, effect) > 0 && in_turn > calm_count(d, effect))
            return in_turn;
    }
    return 0;
}

struct text repeat_without_faults(const struct design *d)
{
    struct subject effect;
    const int64_t times = repeats_by_timing(d, &effect);
    if (times == 0)
        return (struct text){0};
    return PHRASE("Even without a fault, {:quoted} happens {} times if the workers start one after another.",
                  d->c->sim.names->text[effect.owner], times);
}

/* A scenario line that limits a repeated change to what one start of a worker does; empty if there is no such
 * change. */
static struct text line_against_repeats(const struct design *d)
{
    const struct result_entry *e = NULL;
    for (uint32_t i = result_subjects(d->judge); e == NULL && i-- > 0;)
        e = repeated_place(d, i);
    if (e == NULL)
        return (struct text){0};
    const struct value once = result_of_one_start(d->judge, e->place);
    if (e->place.kind == PLACE_EFFECT)
        return PHRASE("always: expect effect {:quoted} at most [?once|{} times]", d->c->sim.names->text[e->place.index],
                      once.v <= 1, once.v);
    if (once.tag != TAG_INT)
        return PHRASE("at end: expect {} = {} or {} = {}", result_place_text(&d->c->model, e->place),
                      result_value_text(&d->c->model, e->place, once), result_place_text(&d->c->model, e->place),
                      result_value_text(&d->c->model, e->place, result_at_start(d->judge, e->place)));
    return PHRASE("at end: expect not [?count ]{} [?>|<] {}", e->place.kind == PLACE_ROWS,
                  result_place_text(&d->c->model, e->place), once.v > result_at_start(d->judge, e->place).v, once.v);
}

static struct text how_to_forbid(const struct design *d, enum doubt doubt)
{
    if (doubt == DOUBT_REPEATS)
        return PHRASE("If all starts serve one request, add [the line `{}`|an `at end` line that limits it].",
                      line_against_repeats(d));
    if (doubt == DOUBT_ORDER)
        return PHRASE("If only one of them is right, say so with a line `at end: expect ...`.");
    if (doubt == DOUBT_SKIPPED)
        return PHRASE(
            "If that work must not be skipped, add [the line `at end: expect {}`|an `at end` line that says so].",
            nothing_was_skipped(d));
    if (doubt == DOUBT_LATE)
        return PHRASE("No lease can stop a late side effect. If its order matters, the receiver must check a fencing "
                      "token: model "
                      "it as a `write` to a store.");
    if (doubt == DOUBT_EXCUSED && d->answer->reached.mishaps & MISHAP_WORKERS_DIED)
        return PHRASE("If the deadline must survive such errors, the workers must restart, or handle them.");
    if (doubt == DOUBT_EXCUSED)
        return PHRASE(
            "If the deadline must survive the loss of a server, name that server in a line such as `may crash NAME`.");
    if (doubt == DOUBT_TOGETHER && !d->answer->reached.needs_common_start)
        return PHRASE(
            "With `{:shown}`, the run violates {:shown}[? without any fault]. If that can happen, make one worker "
            "wait for the other.",
            (const char *)d->answer->reached.assumed_start.line,
            judged_rule_name(d->c, lowest_bit(d->answer->reached.assumed_start.broken)),
            !d->answer->reached.assumed_start.has_fault);
    if (doubt == DOUBT_TOGETHER)
        return PHRASE(
            "With other start times, a rule breaks without any fault. `{fencepost} fuzz --strict` shows how.");
    if (doubt == DOUBT_POLLS || doubt == DOUBT_ROUNDS)
        return method_of(d, doubt);
    if (doubt == DOUBT_ENDING)
        return PHRASE("No run without faults ends like that. If it is wrong, forbid it with [the line `at end: expect "
                      "not ({})`|an `at end` line], and `check` shows how it happens.",
                      condition_of_ending(d, &d->answer->reached.endings.ending[0]));
    if (doubt == DOUBT_ROLLING)
        return PHRASE("A rolling update, which is the default in Kubernetes, runs both for a while. To check that, "
                      "give {} a second node with the same program.",
                      caveats_subjects(&d->answer->caveats, CAVEAT_BIT(CAVEAT_DEPLOY_ORDER)));
    return PHRASE("If it must not fail, lock the rows in the same order everywhere, or put it into `retry`.");
}

bool line_was_overdue(const struct design *d, uint32_t line)
{
    if (!(d->answer->reached.excused.of[for_line(line)] & EXCUSE_BIT(EXCUSE_MORE_TIME)))
        return false;
    for (uint32_t i = 0; i < d->c->model.n_own_lines; i++) /* other lines have the same slot */
        if (d->c->model.own_lines[i].line == line)
            return true;
    return false;
}

void doubts_advice(struct text *t, const struct checked *k, line_fn each)
{
    static const char *const is_right[NAMED_DOUBTS] = {[DOUBT_REPEATS] = "each start is a request of its own",
                                                       [DOUBT_ENDING] = "it is proper",
                                                       [DOUBT_DEADLOCK] = "it may fail",
                                                       [DOUBT_ORDER] = "any order is fine",
                                                       [DOUBT_SKIPPED] = "that work may be skipped",
                                                       [DOUBT_LATE] = "a side effect may come late",
                                                       [DOUBT_EXCUSED] = "it need not",
                                                       [DOUBT_TOGETHER] = "they always start as in the file",
                                                       [DOUBT_POLLS] = "the moment does not matter",
                                                       [DOUBT_ROUNDS] = "the round does not matter",
                                                       [DOUBT_ROLLING] = "the old process always ends first"};
    const struct design *d = &k->design[k->shown];
    struct subject repeated;
    if (repeats_by_timing(d, &repeated) > 0)
        each(t, k,
             PHRASE("If all starts serve one request, add the line `always: expect effect {:quoted} at most [?once|{} "
                    "times]`.",
                    d->c->sim.names->text[repeated.owner], calm_count(d, &repeated) == 1, calm_count(d, &repeated)));
    if (design_worst(d) >= CELL_HALF_DONE) {
        each(t, k,
             PHRASE("[[?No other harm was found|At best, the answer will be: SAFE], if {}.]",
                    design_worst(d) != CELL_UNDECIDED, doubts_text(d)));
        if (design_worst(d) != CELL_HARM || k->o->verbose)
            each(t, k, caveats_sentence(d, ALL_CAVEATS));
        return;
    }
    if (d->answer != NULL && d->answer->never_threw != 0)
        each(t, k,
             PHRASE("The `work` in line {} never threw an exception, so its handler was not tested. To try that, add "
                    "`may [?also ]throw`.",
                    d->answer->never_threw, d->c->n_mays == 0));
    for (uint32_t line = 1; d->answer != NULL && line <= FILE_LINES_MAX; line++)
        if (line_was_overdue(d, line))
            each(t, k, PHRASE("In some runs, {}.", overdue_text(&d->c->model, line, 0)));
    if (design_doubts(d) >> DOUBT_STARTS & 1)
        each(
            t, k,
            PHRASE("Not all of those start times could be decided. Raise --work, or let the workers poll less often."));
    if (design_doubts(d) >> DOUBT_UNDONE & 1)
        each(t, k, undone_advice(d));
    if (design_doubts(d) >> DOUBT_ONE_RUN & 1)
        each(t, k,
             PHRASE("To have a line judged, indent it below `rule NAME \"what must hold\"`, as an `always`, `after` or "
                    "`at end` line. "
                    "If a line is only about the run of one case, begin it with `\\[{}\\]`.",
                    d->c->name));
    unjudged_advice(t, k, each);
    if (design_doubts(d) >> DOUBT_UNLINKED & 1)
        each(t, k, assumed_lock_text(&d->c->model, d->answer->reached.left_out, "An " LEFT_OUT_WORDS "."));
    for (uint32_t i = 0; i < NAMED_DOUBTS; i++) {
        if (!(design_doubts(d) >> i & 1))
            continue;
        each(t, k, how_to_forbid(d, i));
        each(t, k, PHRASE("If {}, confirm that with the line `ignore rule {}`.", is_right[i], doubt_rule_name[i]));
    }
}
