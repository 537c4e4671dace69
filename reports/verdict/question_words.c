/* SPDX-License-Identifier: MIT
 *
 * question_words.c - see question_words.h.
 *
 * A *condition* is an expression of the scenario language, which the user pastes after `expect`. One that is offered is
 * false for the run in question, and true for the runs without faults. It is empty if none is known. The template
 * syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/verdict/question_words.h"

#include "reports/text/json.h"
#include "reports/text/template.h"
#include "reports/text/wrap.h"
#include "reports/verdict/result_words.h"
#include "scenarios/src/runner/judgement.h"

void question_words_free(struct question_words *q)
{
    text_free(&q->asks);
    text_free(&q->ending);
    text_free(&q->no.words);
    text_free(&q->no.line);
    text_free(&q->yes.words);
    text_free(&q->yes.line);
}

static struct text answer_text(const struct answer_words *a, const char *indent)
{
    return PHRASE("[?{}{}\n][?" PASTED "{}  {}\n]", a->words.n > 0, indent, &a->words, a->line.n > 0, indent, &a->line);
}

struct text question_answers(const struct question_words *q, const char *indent)
{
    return PHRASE("{}{}", answer_text(&q->no, indent), answer_text(&q->yes, indent));
}

struct answer_words requirement_answer(const char *if_not, struct text condition)
{
    const bool is_form = condition.n == 0;
    return (struct answer_words){
        PHRASE("If {}, write what must be true[?, in this form|. For example]:", if_not, is_form),
        PHRASE("at end: expect [{}|CONDITION]", condition)};
}

struct answer_words ignore_rule_answer(const char *if_so, const char *rule)
{
    return (struct answer_words){PHRASE("If {}, add:", if_so), PHRASE("ignore rule {}", rule)};
}

/* --- conditions --------------------------------------------------------------------------------------------------- */

static bool is_key_or_cell(struct result_place place)
{
    return place.kind == PLACE_KEY || place.kind == PLACE_CELL || place.kind == PLACE_SAVED;
}
static bool is_count_of_rows(struct result_place place)
{
    return place.kind == PLACE_ROWS || place.kind == PLACE_COUNT;
}
static bool values_differ(struct value a, struct value b) { return a.tag != b.tag || a.v != b.v; }

/* A result leaves out a count that is 0. */
static struct value or_zero(struct result_place place, struct value v)
{
    return v.tag == TAG_NONE && !is_key_or_cell(place) ? (struct value){0, TAG_INT} : v;
}

static struct text literal(const struct model_plan *p, struct result_place place, struct value v)
{
    return PHRASE("[?none|{}]", v.tag == TAG_NONE, result_value_text(p, place, v));
}

struct text changed_condition(const struct model_plan *p, struct result_pair x)
{
    if (x.place.kind == PLACE_EFFECT)
        return PHRASE("effect {:quoted} at least once", p->sim->names->text[x.place.index]);
    if (is_count_of_rows(x.place))
        return PHRASE("(count {}) != {}", result_place_text(p, x.place), x.b.v);
    if (is_key_or_cell(x.place) && !value_is_placeholder(x.b))
        return PHRASE("{} != {}", result_place_text(p, x.place), literal(p, x.place, x.b));
    return (struct text){0};
}

struct text equality_condition(const struct model_plan *p, struct result_place place, struct value v)
{
    if (!is_key_or_cell(place) || v.tag == TAG_NS || place_expires(p, place))
        return (struct text){0};
    return PHRASE("{} = {}", result_place_text(p, place), literal(p, place, v));
}

/* --- half-done work ----------------------------------------------------------------------------------------------- */

/* The two places whose values do not go together, at the start and at the end of the half-done run. */
struct two_places {
    struct result_place place[2];
    struct value first[2], last[2];
};

/* A property of the values of those places. */
typedef bool (*property_fn)(const struct two_places *two, struct value a, struct value b);

static bool keeps_sum(const struct two_places *two, struct value a, struct value b)
{
    int64_t sum, first_sum;
    if (a.tag != TAG_INT || b.tag != TAG_INT || two->first[0].tag != TAG_INT || two->first[1].tag != TAG_INT)
        return false;
    const bool overflows = __builtin_add_overflow(a.v, b.v, &sum) ||
                           __builtin_add_overflow(two->first[0].v, two->first[1].v, &first_sum);
    return !overflows && sum == first_sum;
}

static bool changes_both_or_none(const struct two_places *two, struct value a, struct value b)
{
    return values_differ(a, two->first[0]) == values_differ(b, two->first[1]);
}

static bool changes_second(const struct two_places *two, struct value, struct value b)
{
    return values_differ(b, two->first[1]);
}

static bool ends_otherwise(const struct two_places *two, struct value a, struct value b)
{
    return values_differ(a, two->last[0]) || values_differ(b, two->last[1]);
}

static bool holds_in(const struct result *r, const struct two_places *two, property_fn property)
{
    return property(two, or_zero(two->place[0], result_value(r, two->place[0])),
                    or_zero(two->place[1], result_value(r, two->place[1])));
}

/* Whether the property is false for the half-done run, and true for each run without faults. */
static bool tells_apart(struct result_judge *j, const struct two_places *two, property_fn property)
{
    if (property(two, two->last[0], two->last[1]) || !holds_in(result_without_faults(j), two, property))
        return false;
    for (uint32_t i = 0; result_reference(j, i) != NULL; i++)
        if (!holds_in(result_reference(j, i), two, property))
            return false;
    return true;
}

/* A condition counts a side effect over all of its keys. */
static bool has_condition(const struct result_judge *j, struct result_place place)
{
    const struct result *calm = result_without_faults(j);
    if (place.kind == PLACE_EFFECT)
        return result_value(calm, place).v == result_effects(calm, place.index);
    return is_key_or_cell(place) || is_count_of_rows(place);
}

static bool is_transfer(struct result_judge *j, const struct two_places *two)
{
    return is_key_or_cell(two->place[0]) && is_key_or_cell(two->place[1]) && tells_apart(j, two, keeps_sum);
}

static struct text whole_work_condition(const struct model_plan *p, struct result_judge *j,
                                        const struct two_places *two)
{
    if (place_expires(p, two->place[1]))
        return (struct text){0};
    if (place_expires(p, two->place[0]))
        return has_condition(j, two->place[1]) && tells_apart(j, two, changes_second)
                   ? changed_condition(p, (struct result_pair){two->place[1], .b = two->first[1]})
                   : (struct text){0};
    if (is_transfer(j, two))
        return PHRASE("{} + {} = {}", result_place_text(p, two->place[0]), result_place_text(p, two->place[1]),
                      two->first[0].v + two->first[1].v);
    if (has_condition(j, two->place[0]) && has_condition(j, two->place[1]) && tells_apart(j, two, changes_both_or_none))
        return PHRASE("({}) = ({})", changed_condition(p, (struct result_pair){two->place[0], .b = two->first[0]}),
                      changed_condition(p, (struct result_pair){two->place[1], .b = two->first[1]}));
    if (!tells_apart(j, two, ends_otherwise))
        return (struct text){0};
    return PHRASE("[not ({} and {})]", equality_condition(p, two->place[0], two->last[0]),
                  equality_condition(p, two->place[1], two->last[1]));
}

static struct question_words question_about(const char *work, struct text condition)
{
    return (struct question_words){.asks = PHRASE("may {} stay half done?", work),
                                   .no = requirement_answer("it may not", condition),
                                   .yes = ignore_rule_answer("it may", invariant_table[INV_WHOLE_WORK].name)};
}

struct question_words plain_half_done_question(void) { return question_about("work", (struct text){0}); }

struct question_words half_done_question(const struct compiled *c, struct result_judge *j,
                                         const struct result_verdict *v)
{
    ASSERT(v->kind == RESULT_HALF_DONE);
    const bool has_two = result_pair_differs(&v->beside);
    const struct result_pair *first = has_two ? &v->beside : &v->differs;
    struct two_places two = {.place = {first->place, v->differs.place}, .last = {first->a, v->differs.a}};
    for (uint32_t i = 0; i < 2; i++) {
        two.first[i] = or_zero(two.place[i], result_at_start(j, two.place[i]));
        two.last[i] = or_zero(two.place[i], two.last[i]);
    }
    struct text condition = {0};
    if (has_two)
        condition = whole_work_condition(&c->model, j, &two);
    else if (tells_apart(j, &two, ends_otherwise))
        condition = PHRASE("[not ({})]", equality_condition(&c->model, v->differs.place, v->differs.a));
    struct question_words q = question_about(has_two && is_transfer(j, &two) ? "a transfer" : "work", condition);
    q.ending = result_differences(&c->model, v);
    return q;
}

/* --- an ending that only a fault leads to ------------------------------------------------------------------------- */

static struct text entry_text(const struct model_plan *p, const struct result_entry *e)
{
    const struct text value = result_value_text(p, e->place, e->value);
    const struct value key = {e->place.key, e->place.tag};
    if (e->place.kind == PLACE_EFFECT)
        return PHRASE("{:quoted} done {}[? for {}]", p->sim->names->text[e->place.index], value,
                      e->place.tag != TAG_NONE, p->sim, key);
    const struct text place = result_place_text(p, e->place);
    if (is_key_or_cell(e->place))
        return PHRASE("{} = {}", place, value);
    if (e->place.kind == PLACE_ROW || (e->place.kind == PLACE_JOB && e->place.tag != TAG_NONE))
        return PHRASE("{} [?out of attempts|{}]", place, e->value.v == RESULT_DEAD_JOB.v, value);
    return PHRASE("{} in {}", value, place);
}

struct text ending_text(const struct model_plan *p, const struct other_ending *ending)
{
    struct text t = {0};
    for (uint32_t i = 0; i < ending->is.n; i++)
        SAY(&t, "[?[? and|,] ]{}", i > 0, i + 1 == ending->is.n, entry_text(p, &ending->entry[i]));
    return t;
}

static struct text condition_against(const struct model_plan *p, const struct result *calm,
                                     const struct other_ending *ending)
{
    struct text all = {0};
    bool differs = false;
    for (const struct result_entry *e = ending->entry; e < ending->entry + ending->is.n; e++) {
        const bool has_plain_name = e->place.kind != PLACE_ROW && (e->place.kind != PLACE_EFFECT || e->value.v > 0);
        const struct text one = has_plain_name ? entry_condition(p, e) : (struct text){0};
        differs |= one.n > 0 && values_differ(e->value, or_zero(e->place, result_value(calm, e->place)));
        SAY(&all, "[[? and ]{}]", all.n > 0, one);
    }
    return PHRASE("[?not ({})]", differs, all);
}

static struct answer_words ignore_answer(const struct result_judge *j, const char *if_so, uint32_t subject)
{
    struct subject ignored;
    result_subject(j, subject, &ignored);
    return (struct answer_words){PHRASE("If {}, add:", if_so), PHRASE("ignore {:shown}", (const char *)ignored.text)};
}

/* A line is offered if it can list all endings. Those that have no new value may also wait for a second question. */
struct answer_words endings_answer(const struct compiled *c, struct result_judge *j, const struct other_ending *endings,
                                   uint32_t n, bool has_more)
{
    uint32_t culprit = 0, log = NONE32;
    bool all_have_lines = !has_more, all_new_have_lines = !has_more, has_unnamed_rows = false;
    for (const struct other_ending *e = endings; e < endings + n; e++) {
        if (e->is.is_accepted)
            continue;
        culprit = e->is.culprit > culprit ? e->is.culprit : culprit;
        log = log == NONE32 || e->is.log == log ? e->is.log : 0;
        all_have_lines &= ending_has_line(e);
        has_unnamed_rows |= e->is.has_unnamed_rows;
        all_new_have_lines &= e->is.culprit == 0 || ending_has_line(e);
    }
    if (log != 0)
        return ignore_answer(j, "that does not matter, as for a log or an alert", log - 1);
    struct text condition = {0};
    const bool searches_judge_line = c->model.language >= 2;
    if (searches_judge_line && (culprit != 0 ? all_new_have_lines : all_have_lines))
        condition = endings_condition(c, j, endings, n);
    if (condition.n > 0)
        return (struct answer_words){PHRASE("If it may, add this line. It lists all that such a run has changed:"),
                                     PHRASE("at end: expect {}", condition)};
    text_free(&condition);
    if (culprit != 0 && has_unnamed_rows && searches_judge_line)
        return (struct answer_words){
            .words = PHRASE("If it may, give its rows keys that are the same in every run, as in `{}`. A line can then "
                            "say how each row ends. One that only counts rows would also accept the wrong one.",
                            "insert TABLE/[me]")};
    if (culprit != 0)
        return ignore_answer(j, "it may, and that data needs no comparison", culprit - 1);
    return ignore_rule_answer("it may", doubt_rule_name[DOUBT_ENDING]);
}

struct question_words ending_question(const struct compiled *c, struct result_judge *j,
                                      const struct other_ending *ending)
{
    return (struct question_words){
        .asks = PHRASE("may a run end with {}?", ending_text(&c->model, ending)),
        .ending = PHRASE("[?the workers end like this without faults too, but never if they run one after another|no "
                         "run without faults ends like this one]",
                         ending->is.is_calm),
        .no = requirement_answer("it may not", condition_against(&c->model, result_without_faults(j), ending)),
        .yes = endings_answer(c, j, ending, 1, false)};
}

struct question_words run_question(const struct run *r, uint32_t question)
{
    const struct run *judged = run_of_result(r);
    if (question == ASKS_HALF_DONE)
        return half_done_question(judged->c, judged->judge, &judged->result);
    return ending_question(judged->c, judged->judge, judged->result.ending);
}

static void answer_json(struct text *t, const char *key, struct answer_words *a)
{
    json_open(t, key, '{');
    JSON_FIELDS(t, "text", &a->words, "line", a->line.n > 0 ? text_c(&a->line) : NULL);
    text_char(t, '}');
}

void question_json_begin(struct text *t, struct question_words *q)
{
    JSON_BEGIN(t, "text", &q->asks, "why", &q->ending);
    answer_json(t, "forbid", &q->no);
    answer_json(t, "accept", &q->yes);
}
