/* SPDX-License-Identifier: MIT
 *
 * looking_open.c - what a search without a finding has left open, and above all its questions:
 *
 *     UNDECIDED in case today, one question: may a transfer stay half done?
 *       Before app updates accounts/bob, app crashes.
 *       accounts/alice.balance ends as 90, and accounts/bob.balance as 100
 *     If it may not, ...
 *
 * "Looking" means searching; looking.h declares the function. The text goes to the collected answer (answer.h), or into
 * JSON. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/search/finding.h"
#include "reports/text/json.h"
#include "reports/text/template.h"
#include "reports/verdict/fault_words.h"
#include "reports/verdict/question_words.h"
#include "reports/verdict/result_words.h"

/* --- questions ---------------------------------------------------------------------------------------------------- */

struct shown_question {
    struct question_words words;
    struct text faults;  /* whole lines */
    struct text command; /* it replays the run; empty: none was found that does */
};

static bool raises(const struct run *r, uint32_t question)
{
    return r != NULL && r->judgement.questions >> question & 1;
}

static struct text command_for(const struct target *t, const struct options *o)
{
    struct text command = {0};
    front_add_command(&command, o->program, "run", o, t->name, t->l->file.path);
    return command;
}

static void show_seed(struct shown_question *q, const struct target *t, const struct options *o, const struct asked *a)
{
    struct options seeded = *o;
    seeded.has_seed = true;
    seeded.seed = a->seed;
    scenario_set_seed(t->written, &a->seed);
    struct run *r = REPLAY(CASE_TO_FREE(target_as_written(t)), .reads.what = FOR_JUDGEMENT);
    scenario_set_seed(t->written, NULL);
    if (raises(r, a->question)) {
        q->words = run_question(r, a->question);
        q->faults = PHRASE("  The random faults are those of seed {}.\n", a->seed);
        q->command = command_for(t, &seeded);
    }
    run_free(r);
}

/* The words come from the replay if that raises the question too, and else from the run of the search. */
static void show_schedule(struct shown_question *q, const struct target *t, const struct options *o,
                          const struct asked *a)
{
    struct player *p = player_new(t->sp, RULE_BIT(a->question));
    struct schedule_replay x = {0};
    const bool good = p != NULL && player_play(p, &a->schedule) && schedule_replay_make(&x, t, o, p) &&
                      player_play(p, &a->schedule);
    q->faults.failed = !good;
    if (good && raises(x.run, a->question)) {
        q->words = run_question(x.run, a->question);
        q->command = command_for(t, a->schedule.n > 0 || t->stripped != NULL ? &x.o : o);
    } else if (good && raises(p->run, a->question)) {
        q->words = run_question(p->run, a->question);
    }
    SAY(&q->faults, "[?  The file's own faults strike.\n]", t->sp->own > 0);
    for (uint32_t i = 0; good && i < x.lines.n; i++)
        SAY(&q->faults, "  {}\n", fault_sentence(&t->sp->c, &x.lines.fault[i]));
    schedule_replay_free(&x);
    player_free(p);
}

static struct shown_question show_question(const struct target *t, const struct options *o, const struct asked *a)
{
    struct shown_question q = {0};
    if (a->by == ASKED_BY_SEED)
        show_seed(&q, t, o, a);
    else if (a->by == ASKED_BY_SCHEDULE)
        show_schedule(&q, t, o, a);
    if (q.words.asks.n == 0) {
        q.words.asks = PHRASE("may [?work stay half done|a fault lead to an ending that no other run has]?",
                              a->question == ASKS_HALF_DONE);
        q.words.ending = PHRASE("some run ended so, but the search stopped before it could show one");
    }
    return q;
}

static void add_question_text(struct text *t, const struct case_search *k, uint32_t i, struct shown_question *q)
{
    if (k->n_asked == 1)
        SAY(t, VERDICT "UNDECIDED, one question in case {:shown}: {}\n", k->target.name, &q->words.asks);
    else
        SAY(t, "[?" VERDICT "UNDECIDED, {} questions in case {:shown}.\n]{}. {}\n", i == 0, k->n_asked, k->target.name,
            i + 1, &q->words.asks);
    SAY(t, "{}  {}\n{}[To replay that run:\n  " PASTED "{}\n]", &q->faults, &q->words.ending,
        question_answers(&q->words, ""), &q->command);
}

static void add_questions(struct text *t, const struct case_search *k, const struct options *o)
{
    const bool json = o->format == FORMAT_JSON;
    struct text words = {0};
    if (json)
        json_open(t, "questions", '[');
    for (uint32_t i = 0; i < k->n_asked; i++) {
        struct shown_question q = show_question(&k->target, o, &k->asked[i]);
        if (json) {
            question_json_begin(t, &q.words);
            JSON_FIELDS(t, "command", q.command.n > 0 ? text_c(&q.command) : NULL);
            text_char(t, '}');
        } else {
            add_question_text(&words, k, i, &q);
        }
        text_done(t, &q.faults);
        text_done(t, &q.command);
        question_words_free(&q.words);
    }
    if (json)
        text_char(t, ']');
    answer_add(ANSWER_QUESTIONS, k->target.name, words);
}

/* --- the rest ----------------------------------------------------------------------------------------------------- */

bool looking_conclude(struct case_search *k, const struct explore_options *exhausted)
{
    const bool good = policy_conclude(k, exhausted);
    looking_progress_end();
    looking_leave_status(standing_of_search(&k->target.not_judged));
    return good;
}

static enum severity severity_of_search(const struct case_search *k)
{
    if (caveats_count(&k->target.not_judged, CAVEAT_BIT(CAVEAT_RESULT_OPEN)) > 0)
        return SEVERITY_NOT_COMPARED;
    return caveats_count(&k->target.not_judged, CAVEAT_BIT(CAVEAT_HALF_DONE)) > 0 ? SEVERITY_HALF_DONE : SEVERITY_NONE;
}

void looking_add_open(struct text *t, const struct case_search *k, const struct options *o, enum severity worst)
{
    const struct target *target = &k->target;
    const enum severity severity = worst != SEVERITY_NONE ? worst : severity_of_search(k);
    struct text words = PHRASE("[?some runs show signs of harm, and are undecided: {}]",
                               severity_of_search(k) == SEVERITY_NOT_COMPARED, WHY_NOT_COMPARED);
    SAY(&words, "[[?; ]{}; `{fencepost} run` shows why]", words.n > 0,
        caveats_reasons(&target->not_judged, CAVEAT_BIT(CAVEAT_FALSE_LINE)));
    SAY(&words, "[?[?; ]the case predicts harm, so only what --find names was looked for]",
        target->goal.predicted.harm && target->goal.rules != 0 && !target->goal.harm, words.n > 0);
    t->failed |= words.failed;
    add_questions(t, k, o);
    if (o->format == FORMAT_JSON) {
        JSON_FIELDS(t, "severity", severity_name[severity], "not_counted", words.n > 0 ? text_c(&words) : NULL);
        text_free(&words);
        return;
    }
    answer_add(ANSWER_SEEN, target->name, words);
}
