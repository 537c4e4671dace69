/* SPDX-License-Identifier: MIT
 *
 * checked_unjudged.c - words and advice for the writes and side effects that no requirement covers (DOUBT_UNJUDGED).
 *
 * The verdict is then conditional. For the first ADVISED_MAX subjects, the advice offers a scenario line that checks
 * the subject, and a line that waives it:
 *
 *     SAFE, if nothing relies on whether "mail" happens. ...
 *     To judge ..., add the line `at end: expect effect "mail" at least once`.
 *     If it does not matter, confirm that with the line `ignore ...`.
 *
 * A "condition" here is an expression in the scenario language, which the user pastes after `expect`. It is empty if
 * none is known. checked.h defines the other terms. The template syntax of SAY() and PHRASE() is in
 * reports/text/template.h.
 */
#include <string.h>

#include "reports/check/checked.h"
#include "reports/text/template.h"
#include "reports/verdict/result_words.h"

#define ADVISED_MAX 3

/* Whether a requirement limits the values of data that never stops changing, but does not demand that it goes on. */
static bool lacks_only_progress(const struct uncompared *u, const struct subject *s)
{
    return s->stated && !s->is_effect && s->left_out == LEFT_UNSETTLED && u->kind == UNCOMPARED_STEP && !u->may_repeat;
}

struct text unjudged_text(const struct design *d)
{
    const struct answer *a = d->answer;
    struct text t = {0};
    struct subject s;
    if (a->unjudged.n == 1) {
        result_subject(d->judge, a->unjudged.row->subject, &s);
        if (lacks_only_progress(a->unjudged.row, &s))
            return PHRASE("writes of {:shown} may be missing", (const char *)s.text);
    }
    for (uint32_t i = 0; i < a->unjudged.n; i++) {
        const struct uncompared *u = &a->unjudged.row[i];
        result_subject(d->judge, u->subject, &s);
        SAY(&t, "[?nothing relies on |[?, or |, ]]", i == 0, i + 1 == a->unjudged.n);
        if (u->kind == UNCOMPARED_JOB_END || u->kind == UNCOMPARED_EXPIRES) {
            SAY(&t, "[?which of its `done` values|what] {:shown} [?ends with|holds until its row expires]",
                u->kind == UNCOMPARED_JOB_END, (const char *)s.text, u->kind == UNCOMPARED_JOB_END);
            continue;
        }
        SAY(&t, "[?[?whether and ]how often|whether] ", u->may_repeat, u->one_may_be_missing);
        if (s.is_effect)
            SAY(&t, "{:quoted} happens", d->c->sim.names->text[s.owner]);
        else
            SAY(&t, "{:shown} is written", (const char *)s.text);
        SAY(&t, "[? every time]", !u->may_repeat && !u->may_be_missing);
    }
    return t;
}

/* The condition that a place has changed. x.b is its value at the start. */
static struct text has_changed(const struct model_plan *p, struct result_pair x)
{
    if (x.place.kind == PLACE_EFFECT)
        return PHRASE("effect {:quoted} at least once", p->sim->names->text[x.place.index]);
    if (x.place.kind == PLACE_ROWS || x.place.kind == PLACE_COUNT)
        return PHRASE("(count {}) != {}", result_place_text(p, x.place), x.b.v);
    if (x.place.kind == PLACE_KEY || x.place.kind == PLACE_CELL)
        return PHRASE("{} != [?none|{}]", result_place_text(p, x.place), x.b.tag == TAG_NONE,
                      result_value_text(p, x.place, x.b));
    return (struct text){0};
}

static struct text subject_has_changed(const struct design *d, uint32_t subject)
{
    const struct subject_change change = result_change_of(d->judge, subject);
    return change.n == 0 ? (struct text){0} : has_changed(&d->c->model, change.first);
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
    if (!is_certain)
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
static struct text advice_for_fault(const struct design *d, const struct uncompared *u, const struct subject *s)
{
    const struct model_plan *p = &d->c->model;
    struct text happened = {0};
    if (s->is_effect || u->subject < p->n_registers) {
        const struct result_place place = {.kind = s->is_effect ? PLACE_EFFECT : PLACE_KEY,
                                           .index = s->is_effect ? s->owner : (uint16_t)u->subject};
        happened = has_changed(p, (struct result_pair){.place = place, .b = {0, TAG_NONE}});
    } else {
        happened = PHRASE("(count {:name}) > 0", p->sim, s->owner);
    }
    return PHRASE(
        "Only a fault leads to {:shown}. To judge it, add a line that says when it must happen and when not[, "
        "such as `at end: expect ({}) != ({})`].",
        (const char *)s->text, happened, work_was_done(d));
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
    return has_changed(p, x);
}

/* Advice for data that counts as part of a lock or job. No value is right or wrong there, so the user must move the
 * data to a place that is compared. */
static struct text advice_for_grant(const struct subject *s)
{
    const char *name = s->text;
    if (s->is_queue)
        return PHRASE("The jobs of {:shown} change nothing, so no result shows how many there are. To judge that, give "
                      "their workers a line such as `effect \"done\"`.",
                      name);
    if (strchr(name, '.') == NULL)
        return PHRASE("The rows of {:shown} are taken for locks. To judge a row with data, keep it in a table without "
                      "`as lock`.",
                      name);
    return PHRASE("{:shown} is taken for a part of the lock or job. To judge data in it, give that data a column that "
                  "no claim sets.",
                  name);
}

static struct text advice_for_end_of_job(const struct model_plan *p, const struct subject *s,
                                         struct subject_change change)
{
    const struct result_pair x = change.first;
    struct text example = {0};
    if (change.n > 0 && x.place.kind == PLACE_CELL)
        example = PHRASE("{} = {}", result_place_text(p, x.place), result_value_text(p, x.place, x.a));
    return PHRASE(
        "Each `done` value counts as finished. To judge {:shown}, add an `at end` line that says when a job may "
        "end with which[, such as `at end: expect {}`].",
        (const char *)s->text, example);
}

static struct text how_to_judge(const struct design *d, const struct uncompared *u, const struct subject *s)
{
    if (u->kind == UNCOMPARED_EXPIRES)
        return PHRASE(
            "A run goes on until its rows have expired, so neither `at end` nor the comparison sees {:shown}. To "
            "judge it, add an `always` line about it, or check the design without `expire at`.",
            (const char *)s->text);
    if (u->kind == UNCOMPARED_IN_GRANT)
        return advice_for_grant(s);
    const struct subject_change change = result_change_of(d->judge, u->subject);
    if (u->kind == UNCOMPARED_JOB_END)
        return advice_for_end_of_job(&d->c->model, s, change);
    if (change.n == 0)
        return advice_for_fault(d, u, s);
    return PHRASE("To judge {:shown}, add [the line `at end: expect {}`|a `rule` that relates it to another step, as "
                  "in `after EVENT within 1m: expect ...`].",
                  (const char *)s->text, judging_condition(&d->c->model, u, s, change));
}

void unjudged_advice(struct text *t, const struct checked *k, line_fn each)
{
    const struct design *d = &k->design[k->shown];
    struct subject s;
    for (uint32_t i = 0; d->answer != NULL && i < d->answer->unjudged.n && i < ADVISED_MAX; i++) {
        const struct uncompared *u = &d->answer->unjudged.row[i];
        result_subject(d->judge, u->subject, &s);
        each(t, k,
             PHRASE("[?Your requirements held even when [?every|a] write of {:shown} was left out. ]{}",
                    lacks_only_progress(u, &s), u->may_be_missing, (const char *)s.text, how_to_judge(d, u, &s)));
        each(t, k,
             PHRASE("If it does not matter, confirm that with the line `ignore {:shown}`.[? Your requirements about it "
                    "are still checked.]",
                    (const char *)s.text, s.stated));
    }
}
