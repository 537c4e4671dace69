/* SPDX-License-Identifier: MIT
 *
 * checked_unjudged.c - the question about a write or side effect that no requirement covers (DOUBT_UNJUDGED).
 *
 * Each such subject has a question of its own, with a scenario line that checks the subject, and one that waives it:
 *
 *     does it matter whether "mail" happens?
 *     at end: expect effect "mail" at least once
 *     ignore "mail"
 *
 * A "condition" here is an expression in the scenario language, which the user pastes after `expect`. It is empty if
 * none is known. checked.h defines the other terms. The template syntax of SAY() and PHRASE() is in
 * reports/text/template.h.
 */
#include <string.h>

#include "reports/check/checked.h"
#include "reports/text/template.h"
#include "reports/verdict/result_words.h"

/* Whether a requirement limits the values of data that never stops changing, but does not demand that it goes on. */
static bool lacks_only_progress(const struct uncompared *u, const struct subject *s)
{
    return s->stated && !s->is_effect && s->left_out == LEFT_UNSETTLED && u->kind == UNCOMPARED_STEP && !u->may_repeat;
}

static struct text what_is_asked(const struct design *d, const struct uncompared *u, const struct subject *s)
{
    const char *name = s->text;
    if (lacks_only_progress(u, s))
        return PHRASE("may writes of {:shown} be missing?", name);
    if (u->kind == UNCOMPARED_JOB_END)
        return PHRASE("does it matter which of its `done` values {:shown} ends with?", name);
    if (u->kind == UNCOMPARED_LEASE)
        return PHRASE("is {:shown} a part of a lease?", name);
    if (u->kind == UNCOMPARED_KEYS)
        return PHRASE("does it matter which keys the rows of {:shown} get?", name);
    if (u->kind == UNCOMPARED_NOTE || s->is_saved || s->left_out == LEFT_VARIES)
        return PHRASE("does it matter which value {:shown} ends with?", name);
    if (u->kind == UNCOMPARED_EXPIRES)
        return PHRASE("does it matter what {:shown} holds until its row expires?", name);
    return PHRASE("does it matter [?[?whether and ]how often|whether] [?{:quoted} happens|{:shown} is written][? every "
                  "time]?",
                  u->may_repeat, u->one_may_be_missing, s->is_effect, d->c->sim.names->text[s->owner], name,
                  !u->may_repeat && !u->may_be_missing);
}

static struct text subject_has_changed(const struct design *d, uint32_t subject)
{
    const struct subject_change change = result_change_of(d->judge, subject);
    return change.n == 0 ? (struct text){0} : changed_condition(&d->c->model, change.first);
}

struct value value_in_result(const struct result *r, struct result_place place)
{
    return place.kind == PLACE_EFFECT ? (struct value){result_effects(r, place.index), TAG_INT}
                                      : result_value(r, place);
}

/* A condition that the value has changed would hold even if one of two deposits were skipped. So this asks for the
 * full value if all orders of the workers agree on it. */
struct text nothing_was_skipped(const struct design *d)
{
    const struct model_plan *p = &d->c->model;
    const struct result_entry *short_of = &d->answer->reached.endings.skipped_example;
    const struct result_place place = short_of->place;
    const struct result *whole = each_start_is_a_request(d->c) ? result_reference(d->judge, 0) : NULL;
    struct result_pair x = {.place = place,
                            .a = value_in_result(whole != NULL ? whole : result_without_faults(d->judge), place)};
    if (place.kind == PLACE_EFFECT)
        return PHRASE("effect {:quoted} at least [?once|{} times]", p->sim->names->text[place.index], x.a.v <= 1,
                      x.a.v);
    bool is_certain = place.kind != PLACE_ROW;
    for (uint32_t i = 0; is_certain && result_reference(d->judge, i) != NULL; i++) {
        x.b = value_in_result(result_reference(d->judge, i), place);
        is_certain = !result_pair_differs(&x);
    }
    if (!is_certain || value_is_placeholder(x.a))
        return subject_has_changed(d, result_subject_of(d->judge, place));
    const bool counts = place.kind == PLACE_ROWS || place.kind == PLACE_COUNT;
    if (counts || (x.a.tag == TAG_INT && short_of->value.tag == TAG_INT))
        return PHRASE("[?(count {})|{}] [?>=|<=] {}", counts, result_place_text(p, place), result_place_text(p, place),
                      x.a.v > short_of->value.v, x.a.v);
    return PHRASE("{} = [?none|{}]", result_place_text(p, place), x.a.tag == TAG_NONE,
                  result_value_text(p, place, x.a));
}

/* A condition that the normal work was done. It tests the first place that the fault-free run changes. */
static struct text work_was_done(const struct design *d)
{
    struct text t = {0};
    struct subject s;
    for (uint32_t i = 0; i < result_subjects(d->judge) && t.n == 0; i++) {
        result_subject(d->judge, i, &s);
        if (s.left_out == LEFT_IN || s.left_out == LEFT_PEERS)
            t = subject_has_changed(d, i);
    }
    return t;
}

/* Advice for a subject that only changes after a fault. We guess that it should change exactly if the normal work
 * was not done, and offer that only as an example. */
static struct answer_words advice_for_fault(const struct design *d, const struct uncompared *u, const struct subject *s)
{
    const struct model_plan *p = &d->c->model;
    struct text happened = {0};
    if (s->is_effect || u->subject < p->n_registers) {
        const struct result_place place = {.kind = s->is_effect ? PLACE_EFFECT : PLACE_KEY,
                                           .index = s->is_effect ? s->owner : (uint16_t)u->subject};
        happened = changed_condition(p, (struct result_pair){.place = place, .b = {0, TAG_NONE}});
    } else {
        happened = PHRASE("(count {:name}) > 0", p->sim, s->owner);
    }
    return (struct answer_words){PHRASE("If it matters, write when it must happen and when not. For example:"),
                                 PHRASE("at end: expect [({}) != ({})|CONDITION]", happened, work_was_done(d))};
}

/* A condition that is true after the fault-free run, and false if one change is missing. */
static struct text judging_condition(const struct model_plan *p, const struct uncompared *u, const struct subject *s,
                                     struct subject_change change)
{
    const struct result_pair x = change.first;
    if (s->left_out == LEFT_UNSETTLED)
        return (struct text){0};
    if (s->is_effect)
        return PHRASE("effect {:quoted} [?|at least ][?once|{} times]", p->sim->names->text[s->owner], u->may_repeat,
                      change.n == 1, change.n);
    if (x.place.kind == PLACE_ROWS)
        return PHRASE("(count {}) = {}", result_place_text(p, x.place), x.a.v);
    if (u->may_repeat || (!u->may_be_missing && change.n == 1))
        return (struct text){0};
    if (x.place.kind == PLACE_CELL && change.n > 1)
        return PHRASE("(count {:name} where {} != [?none|{}]) >= {}", p->sim, s->owner, strrchr(s->text, '.') + 1,
                      x.b.tag == TAG_NONE, result_value_text(p, x.place, x.b), change.n);
    return changed_condition(p, x);
}

/* Advice for data that counts as part of a lock or job. No value is right or wrong there, so the user must move the
 * data to a place that is compared. */
static struct answer_words advice_for_grant(const struct subject *s)
{
    if (s->is_queue)
        return (struct answer_words){PHRASE("If it matters, give their workers a step such as:"),
                                     PHRASE("effect \"done\"")};
    if (s->is_table)
        return (struct answer_words){.words = PHRASE("If it matters, keep that row in a table without `as lock`.")};
    return (struct answer_words){.words = PHRASE("If it matters, give that data a column that no claim sets.")};
}

static struct answer_words how_to_judge(const struct design *d, const struct uncompared *u, const struct subject *s)
{
    const struct model_plan *p = &d->c->model;
    if (u->kind == UNCOMPARED_EXPIRES)
        return (struct answer_words){.words = PHRASE("If it matters, check the design without `expire at`.")};
    if (u->kind == UNCOMPARED_IN_GRANT || u->kind == UNCOMPARED_NOTE)
        return advice_for_grant(s);
    if (u->kind == UNCOMPARED_LEASE)
        return (struct answer_words){
            PHRASE("If so, declare that below its table, with `as lock` or `as queue`, in this form:"),
            PHRASE("as lock owner COLUMN until COLUMN")};
    if (u->kind == UNCOMPARED_KEYS)
        return (struct answer_words){
            .words = PHRASE("If it matters, keep that key in a column too, and write what must "
                            "be true of that column.")};
    if (s->is_saved || s->left_out == LEFT_VARIES)
        return requirement_answer("it matters", (struct text){0});
    const struct subject_change change = result_change_of(d->judge, u->subject);
    const struct result_pair x = change.first;
    if (u->kind == UNCOMPARED_JOB_END && change.n > 0 && x.place.kind == PLACE_CELL)
        return requirement_answer("it matters",
                                  PHRASE("{} = {}", result_place_text(p, x.place), result_value_text(p, x.place, x.a)));
    if (u->kind == UNCOMPARED_JOB_END)
        return requirement_answer("it matters", (struct text){0});
    if (change.n == 0)
        return advice_for_fault(d, u, s);
    const struct text condition = judging_condition(p, u, s, change);
    if (condition.n > 0)
        return requirement_answer("it matters", condition);
    return (struct answer_words){PHRASE("If it matters, add a `rule` that relates it to another step, in this form:"),
                                 PHRASE("after EVENT within 1m: expect CONDITION")};
}

static struct text why_unjudged(const struct design *d, const struct uncompared *u, const struct subject *s)
{
    const char *name = s->text;
    if (u->kind == UNCOMPARED_EXPIRES)
        return PHRASE("a run goes on until its rows have expired, so neither `at end` nor the comparison sees it");
    if (u->kind == UNCOMPARED_LEASE)
        return PHRASE("it looks like one, so the comparison leaves it out");
    if (u->kind == UNCOMPARED_KEYS)
        return PHRASE("they differ from run to run, so a wrong link to another table would go unnoticed");
    if (u->kind == UNCOMPARED_NOTE)
        return PHRASE("it is taken for a note on the lock or job, but no `where` tests it");
    if (s->left_out == LEFT_VARIES)
        return PHRASE("it is computed from times, tokens or generated values, so it differs from run to run");
    if (s->is_saved)
        return PHRASE("[?it never stops changing|nodes that talk to each other have no runs to compare with]",
                      s->left_out == LEFT_UNSETTLED);
    if (u->kind == UNCOMPARED_JOB_END)
        return PHRASE("each `done` value counts as finished");
    if (u->kind == UNCOMPARED_IN_GRANT && s->is_queue)
        return PHRASE("the jobs of {:shown} change nothing, so no result shows how many there are", name);
    if (u->kind == UNCOMPARED_IN_GRANT)
        return PHRASE("[?the rows of {:shown} are taken for locks|it is taken for a part of the lock or job]",
                      s->is_table, name);
    if (lacks_only_progress(u, s))
        return PHRASE("your requirements held even when [?every|a] write of {:shown} was left out", u->may_be_missing,
                      name);
    return PHRASE("[?only a fault leads to {:shown}]", result_change_of(d->judge, u->subject).n == 0, name);
}

struct question_words unjudged_question(const struct design *d, const struct uncompared *u)
{
    struct subject s;
    result_subject(d->judge, u->subject, &s);
    return (struct question_words){
        .asks = what_is_asked(d, u, &s),
        .ending = why_unjudged(d, u, &s),
        .no = how_to_judge(d, u, &s),
        .yes = {
            PHRASE(
                "If [?that lease need not be judged|it does not matter], add[? this line. Your requirements about it "
                "are still checked]:",
                u->kind == UNCOMPARED_LEASE, s.stated),
            PHRASE("ignore {:shown}", (const char *)s.text)}};
}
