/* SPDX-License-Identifier: MIT
 *
 * checked_doubts.c - the words for each doubt: mostly a question, with a line for each answer.
 *
 * A doubt is an assumption, or a behaviour of which only the user knows whether it is acceptable. The user can forbid
 * the behaviour with a requirement, or confirm it with an `ignore rule` line:
 *
 *     may "charge" happen again after a restart?
 *     always: expect effect "charge" at most once
 *     ignore rule one-request
 *
 * A new doubt needs a case in question_of_doubt().
 *
 * "Calm" means fault-free; checked.h defines the other terms. The template syntax of SAY() and PHRASE() is in
 * reports/text/template.h.
 */
#include "reports/check/checked.h"
#include "reports/text/template.h"
#include "reports/verdict/question_words.h"
#include "reports/verdict/reason.h"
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
        if (result_subject_of(d->judge, e->place) == i && !place_is_hash(e->place) &&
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
        SAY(&t, "[?, and ]may ", t.n > 0);
        if (subject.is_effect)
            SAY(&t, "{:quoted} happen [?{} times, and ]again after a restart", d->c->sim.names->text[subject.owner],
                times > 1, times);
        else
            SAY(&t, "each start of a worker change {:shown} again", (const char *)subject.text);
    }
    return t;
}

/* Whether a reader would take endings[i] for the shown ending, or for an earlier one. */
static bool repeats_an_ending(const struct design *d, const struct other_ending *shown,
                              const struct other_ending *endings, uint32_t i)
{
    for (uint32_t k = 0; k <= i; k++) {
        const struct other_ending *other = k == i ? shown : &endings[k];
        if (other->is.is_accepted)
            continue;
        if (other->is.hash == endings[i].is.hash || endings_differ_only_in_names(d->c, other, &endings[i]))
            return true;
    }
    return false;
}

static struct other_ending first_open_ending(const struct endings *all)
{
    uint32_t i = 0;
    while (all->packed[i].is.is_accepted)
        i++;
    return endings_get(all, i);
}

/* It asks about all endings. Its run, and the line that forbids, are about one of them. */
static struct question_words question_of_endings(const struct design *d, const struct check_cell *run)
{
    const struct endings *all = &d->answer->reached.endings;
    struct endings of_run = {0};
    const struct model_plan *p = &d->c->model;
    if (run != NULL) {
        struct cell_run x = design_replay(d, run);
        if (x.r != NULL)
            result_add_ending(x.r->judge, x.r->sim, d->c->sim.names, &of_run);
        cell_run_free(&x);
    }
    struct other_ending endings[ENDINGS_MAX];
    for (uint32_t i = 0; i < all->n; i++)
        endings[i] = endings_get(all, i);
    const struct other_ending first = first_open_ending(of_run.has_question ? &of_run : all), *shown = &first;
    struct question_words q = ending_question(d->c, d->judge, shown);
    text_free(&q.yes.words);
    text_free(&q.yes.line);
    q.yes = endings_answer(d->c, d->judge, endings, all->n, all->more);
    struct text others = {0};
    uint32_t n_others = 0;
    for (uint32_t i = 0; i < all->n; i++)
        if (!endings[i].is.is_accepted && !repeats_an_ending(d, shown, endings, i))
            SAY(&others, "[?;]\n    {}", n_others++ > 0, ending_text(p, &endings[i]));
    if (n_others == 0)
        return q;
    text_free(&q.asks);
    SAY(&q.asks, "may a run end with {}, or in [?more than ]{#other way|other ways}?", ending_text(p, shown), all->more,
        n_others);
    SAY(&q.ending, ". Other runs end with:{}", others);
    return q;
}

static struct text work_text(const struct design *d, uint32_t subject)
{
    struct subject s;
    result_subject(d->judge, subject, &s);
    return PHRASE("[?{:quoted}|a write of {:shown}]", s.is_effect, d->c->sim.names->text[s.owner],
                  (const char *)s.text);
}

/* Each entry of all->skipped is 1 + the index of a subject, and 0 ends the list. */
static struct text other_skipped_work(const struct design *d, const struct endings *all)
{
    struct text others = {0};
    for (uint32_t i = 1; i < SKIPPED_SUBJECTS_MAX && all->skipped[i] != 0; i++)
        SAY(&others, "[?, and ][?{}|further work]", i > 1, i + 1 < SKIPPED_SUBJECTS_MAX,
            work_text(d, all->skipped[i] - 1));
    return others;
}

static struct text skipped_text(const struct design *d, const struct endings *all)
{
    return PHRASE("{} may be skipped for good[ (as may {})], by a worker that is turned away or ignores a failure",
                  work_text(d, all->skipped[0] - 1), other_skipped_work(d, all));
}

/* `late` has bit i % 64 set for each subject i that happened late. */
static struct text late_effects(const struct design *d, uint64_t late)
{
    struct text names = {0};
    struct subject s;
    for (uint32_t i = 0; i < result_subjects(d->judge); i++) {
        result_subject(d->judge, i, &s);
        if (s.is_effect && late >> i % 64 & 1)
            SAY(&names, "[? or ]{:quoted}", names.n > 0, d->c->sim.names->text[s.owner]);
    }
    return names;
}

const char *assumption_of(enum doubt approximation)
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

static bool has_harmless_table(const struct design *d)
{
    return design_worst(d) < CELL_UNDECIDED || design_gap(d) == GAP_SMALL_BUDGET;
}

struct text checked_approximations(const struct checked *k)
{
    const struct design *shown = &k->design[k->shown];
    struct search_reach reached = {0};
    struct text names = {0};
    uint32_t all = 0;
    for (const struct design *d = k->design; d < k->design + k->n; d++) {
        const uint32_t in_verdict = d == shown && has_harmless_table(d) ? design_doubts(d) : 0;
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
        SAY(&t, "But {} may happen after its lock has gone to another worker.", late_effects(fixed, reached.late));
    if (doubts >> DOUBT_SKIPPED & 1)
        SAY(&t, "[? And|But] {}.", t.n > 0, skipped_text(fixed, &reached.endings));
    if (lock_is_assumed(reached.left_out))
        SAY(&t, "[? ]But {}.", t.n > 0, left_out_text(&fixed->c->model, reached.left_out));
    SAY(&t, "[[? ]The search of this fix assumes {}.]", t.n > 0,
        assumptions_text(approximations_of(&reached) & ~fixed->c->confirmed));
    return t;
}

struct text limits_text(const struct design *d)
{
    struct text t = {0};
    if (design_doubts(d) >> DOUBT_STARTS & 1)
        SAY(&t, "not all start times of {} could be decided. Raise --work, or let the workers poll less often",
            caveats_subjects(&d->answer->caveats, CAVEAT_BIT(CAVEAT_OPEN_STARTS)));
    if (design_doubts(d) >> DOUBT_OLD_TERM & 1)
        SAY(&t, "[?. Also, ]a term that is older than the last 32 was not checked for two leaders", t.n > 0);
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

static struct answer_words words_only(const char *words) { return (struct answer_words){.words = PHRASE("{}", words)}; }

static struct answer_words with_line(const char *words, struct text line)
{
    return (struct answer_words){PHRASE("{}", words), line};
}

static struct question_words question_of_repeats(const struct design *d)
{
    const struct text line = line_against_repeats(d);
    return (struct question_words){.asks = PHRASE("{}?", repeats_text(d)),
                                   .no = line.n > 0 ? with_line("If all starts serve one request, add:", line)
                                                    : requirement_answer("all starts serve one request", line)};
}

static struct question_words question_of_order(const struct design *d)
{
    const struct model_plan *p = &d->c->model;
    struct result_pair x = {0};
    (void)order_is_doubtful(d, &x);
    const struct value written = result_value(result_without_faults(d->judge), x.place);
    return (struct question_words){
        .asks = PHRASE("may the order of the workers decide between {} and {} for {}?",
                       result_value_text(p, x.place, x.a), result_value_text(p, x.place, x.b),
                       result_place_text(p, x.place)),
        .no = requirement_answer("only one of them is right", equality_condition(p, x.place, written))};
}

static struct question_words question_of_deadline(const struct design *d)
{
    struct question_words q = {
        .asks = PHRASE("may the deadline of {} be missed when a fault takes a server or the last worker away for good?",
                       caveats_subjects(&d->answer->caveats, CAVEAT_BIT(CAVEAT_EXCUSED_DEADLINE)))};
    if (d->answer->reached.mishaps & MISHAP_WORKERS_DIED)
        q.no = with_line("If the deadline must survive such errors, the workers must handle them, or restart, in this "
                         "form:",
                         PHRASE("node NAME restart after 1s"));
    else
        q.no = with_line("If the deadline must survive the loss of a server, name that server, in this form:",
                         PHRASE("may crash NAME"));
    return q;
}

static struct question_words question_of_starts(const struct design *d)
{
    const struct search_reach *reached = &d->answer->reached;
    if (reached->needs_common_start)
        return (struct question_words){
            .asks = PHRASE("do the nodes always start together?"),
            .ending = PHRASE("with other start times, a rule breaks without any fault. `{fencepost} fuzz` shows how"),
            .no = with_line("If they need not, add such a start, in this form:", PHRASE("start NODE at TIME"))};
    return (struct question_words){.asks = PHRASE("do the workers always start when the file says?"),
                                   .ending = PHRASE("this run violates {:shown}[? without any fault]",
                                                    judged_rule_name(d->c, lowest_bit(reached->assumed_start.broken)),
                                                    !reached->assumed_start.has_fault),
                                   .no = words_only("If that can happen, make one worker wait for the other.")};
}

static struct question_words question_of_assumed_lock(const struct design *d)
{
    const struct model_plan *p = &d->c->model;
    const struct assumed_lock lock = d->answer->reached.left_out;
    if (lock.is_missing)
        return (struct question_words){
            .asks = assumed_lock_text(p, lock, "does line {line} need {lock}?"),
            .ending = PHRASE("a worker without that lock runs the line too"),
            .no = words_only("If so, let such a worker skip it."),
            .yes = with_line("If not, add this to the end of the line:", PHRASE("for none"))};
    struct question_words q = {
        .asks = assumed_lock_text(p, lock, "is it true that {writes} under {lock}?"),
        .ending = PHRASE("if so, an old holder overwrites newer data, but nothing in the file shows that"),
        .no = with_line("If so, add this to the end of the write:", assumed_lock_text(p, lock, "{for}")),
        .yes = with_line("If not, add this to the end of the write:", PHRASE("for none"))};
    if (q.no.line.n == 0) {
        text_free(&q.no.words);
        q.no = words_only("If so, let that thread read a `my.` variable that the holder sets.");
    }
    return q;
}

static struct text subjects_of(const struct design *d, enum caveat_kind kind)
{
    return caveats_subjects(&d->answer->caveats, CAVEAT_BIT(kind));
}

/* The answer `yes` of a doubt below NAMED_DOUBTS is left to the caller. */
static struct question_words question_of_doubt(const struct design *d, enum doubt doubt, const struct check_cell *run)
{
    const struct search_reach *reached = &d->answer->reached;
    switch (doubt) {
    case DOUBT_REPEATS: return question_of_repeats(d);
    case DOUBT_ENDING: return question_of_endings(d, run);
    case DOUBT_ORDER: return question_of_order(d);
    case DOUBT_EXCUSED: return question_of_deadline(d);
    case DOUBT_TOGETHER: return question_of_starts(d);
    case DOUBT_UNLINKED: return question_of_assumed_lock(d);
    case DOUBT_DEADLOCK:
        return (struct question_words){
            .asks = PHRASE("may a transaction fail in a deadlock, and not be tried again?"),
            .no = words_only(
                "If it must not fail, lock the rows in the same order everywhere, or put it into `retry`.")};
    case DOUBT_SKIPPED:
        return (struct question_words){
            .asks = PHRASE("may {} be skipped for good[ (and {})]?", work_text(d, reached->endings.skipped[0] - 1),
                           other_skipped_work(d, &reached->endings)),
            .ending = PHRASE("a worker is turned away, or ignores a failure"),
            .no = requirement_answer("that work must not be skipped", nothing_was_skipped(d))};
    case DOUBT_LATE:
        return (struct question_words){
            .asks = PHRASE("may {} happen after its lock has gone to another worker?", late_effects(d, reached->late)),
            .ending = PHRASE("no lease can stop a late side effect"),
            .no = with_line("If its order matters, the receiver must check a fencing token. Model it in this form:",
                            PHRASE("write STORE/KEY VALUE"))};
    case DOUBT_ROLLING:
        return (struct question_words){
            .asks = PHRASE("does the old process always end before the new one starts?"),
            .ending = PHRASE("a rolling update, which is the default in Kubernetes, runs both for a while"),
            .no = {.words = PHRASE("If both can run, give {} a second node with the same program.",
                                   subjects_of(d, CAVEAT_DEPLOY_ORDER))}};
    case DOUBT_UNNAMED:
        return (struct question_words){
            .asks = PHRASE("does the real system have these safeguards: {}?",
                           reason_gate_names(d->written, d->answer->unnamed_gates)),
            .ending = PHRASE("language 1 switches such safeguards on unasked, and the design is not safe without them"),
            .no = words_only("If it lacks one, write `without` and that name in the case."),
            .yes = with_line("If it has them, name them in the file with:",
                             PHRASE("{fencepost} upgrade {}", d->o->file))};
    case DOUBT_UNFINISHED:
        return (struct question_words){
            .asks = PHRASE("may a job be completed although its `work` in line {} was cut short?",
                           d->answer->unfinished_work),
            .ending = PHRASE("that happens after SIGTERM or an exception"),
            .no = words_only("If that work must be done, let the handler give the job back."),
            .yes = ignore_rule_answer("that work may be skipped", doubt_rule_name[DOUBT_SKIPPED])};
    case DOUBT_HISTORY:
        return (struct question_words){
            .asks = PHRASE("may a read return an old value?"),
            .ending = PHRASE("a replica can answer with one although the final data is right, and `check` does not see "
                             "that"),
            .no = with_line("If it may not, search for such a read with:",
                            PHRASE("{fencepost} fuzz {} --find linearizable", d->o->file)),
            .yes = ignore_rule_answer("it may", invariant_table[INV_LINEARIZABLE].name)};
    case DOUBT_ONE_RUN:
        return (struct question_words){
            .asks = PHRASE("must {} (not judged) hold under faults?", subjects_of(d, CAVEAT_OUTSIDE_RULE)),
            .no = with_line("If so, make it an `always`, `after` or `at end` line, and indent it below:",
                            PHRASE("rule NAME \"what must hold\"")),
            .yes = with_line("If it is only about the run of one case, begin it with:",
                             PHRASE("\\[{}\\]", d->c->name))};
    case DOUBT_MISREAD:
        return (struct question_words){
            .asks = PHRASE("is {} meant as its warning describes it?", subjects_of(d, CAVEAT_MISREAD)),
            .no = words_only("Either way, rewrite the line so that the warning goes.")};
    case DOUBT_RANDOM:
        return (struct question_words){
            .asks = PHRASE("must the random faults of {} do no harm with other seeds either?",
                           subjects_of(d, CAVEAT_RANDOM)),
            .ending = PHRASE("`check` plays one seed, and `fuzz` tries others"),
            .no = with_line("If each such fault is to be searched, replace the line, in this form:",
                            PHRASE("may FAULT")),
            .yes = words_only("If they are only for `run` and `fuzz`, move them to a file of their own.")};
    default: ASSERT(false); return (struct question_words){0};
    }
}

/* Work that is never done, even without faults. */
static struct question_words question_of_undone_work(const struct caveat *c)
{
    return (struct question_words){
        .asks = PHRASE(c->kind == CAVEAT_NEVER_COMPLETED
                           ? "may a job of {:shown} stay open for ever, even without faults?"
                           : "may every write of {:shown} be refused, even without faults?",
                       c->name),
        .ending = PHRASE("that work is never done, so it was not put to the test"),
        .no = {.words = PHRASE("If it may not, correct the program. `{fencepost} trace` shows why.")},
        .yes = with_line("If that is meant, add:", PHRASE("ignore {:shown}", c->name))};
}

/* When the line `ignore rule NAME` is right. ending_question() has its own words. */
static const char *const is_right[NAMED_DOUBTS] = {[DOUBT_REPEATS] = "each start is a request of its own",
                                                   [DOUBT_DEADLOCK] = "it may fail",
                                                   [DOUBT_ORDER] = "any order is fine",
                                                   [DOUBT_SKIPPED] = "that work may be skipped",
                                                   [DOUBT_LATE] = "a side effect may come late",
                                                   [DOUBT_EXCUSED] = "it need not",
                                                   [DOUBT_TOGETHER] = "they always start as in the file",
                                                   [DOUBT_POLLS] = "the moment does not matter",
                                                   [DOUBT_ROUNDS] = "the round does not matter",
                                                   [DOUBT_ROLLING] = "the old process always ends first"};

void add_questions_of_doubt(struct questions *all, const struct design *d, enum doubt doubt)
{
    const struct answer *a = d->answer;
    if (doubt == DOUBT_UNJUDGED) {
        for (const struct uncompared *u = a->unjudged.row; u < LIST_END(&a->unjudged); u++)
            (void)questions_add(all, doubt, unjudged_question(d, u));
        return;
    }
    if (doubt == DOUBT_UNDONE) {
        for (const struct caveat *c = a->caveats.list.row; c < LIST_END(&a->caveats.list); c++)
            if (caveat_table[c->kind].doubt == DOUBT_UNDONE)
                (void)questions_add(all, doubt, question_of_undone_work(c));
        return;
    }
    struct check_cell run = {0};
    const bool has_run = find_doubt_example(d, doubt, &run);
    struct question *q = questions_add(all, doubt, question_of_doubt(d, doubt, has_run ? &run : NULL));
    q->has_run = has_run;
    q->run = run;
    if (doubt < NAMED_DOUBTS && is_right[doubt] != NULL)
        q->words.yes = ignore_rule_answer(is_right[doubt], doubt_rule_name[doubt]);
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
    const struct design *d = &k->design[k->shown];
    struct subject repeated;
    if (repeats_by_timing(d, &repeated) > 0)
        each(t, k,
             PHRASE("If all starts serve one request, add the line `always: expect effect {:quoted} at most [?once|{} "
                    "times]`.",
                    d->c->sim.names->text[repeated.owner], calm_count(d, &repeated) == 1, calm_count(d, &repeated)));
    if (design_worst(d) == CELL_UNDECIDED || (design_worst(d) == CELL_HARM && k->o->verbose))
        each(t, k, caveats_sentence(d, ALL_CAVEATS));
    if (design_worst(d) == CELL_UNDECIDED)
        each(t, k, PHRASE("[Also, {}.]", limits_text(d)));
    if (!has_harmless_table(d))
        return;
    if (d->answer != NULL && d->answer->never_threw != 0)
        each(t, k,
             PHRASE("The `work` in line {} never threw an exception, so its handler was not tested. To try that, add "
                    "`may [?also ]throw`.",
                    d->answer->never_threw, d->c->n_mays == 0));
    for (uint32_t line = 1; d->answer != NULL && line <= FILE_LINES_MAX; line++)
        if (line_was_overdue(d, line))
            each(t, k, PHRASE("In some runs, {}.", overdue_text(&d->c->model, line, 0)));
    for (uint32_t left = design_doubts(d) & DOUBTS_OF_APPROXIMATIONS; left != 0; left &= left - 1) {
        const enum doubt approximation = lowest_bit(left);
        each(t, k, method_of(d, approximation));
        each(t, k,
             PHRASE("If {}, confirm that with the line `ignore rule {}`.", is_right[approximation],
                    doubt_rule_name[approximation]));
    }
}
