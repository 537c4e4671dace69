/* SPDX-License-Identifier: MIT
 *
 * checked_requirements.c - words each requirement of a design as a sentence.
 *
 * `check` infers requirements that the file does not state. The sentences use the file's own names and values, so that
 * the user notices a wrong inference. The wording depends on the requirement's topic:
 *
 *     TOPIC_RULE   no old holder of leader overwrites newer data (no-stale-write)
 *     TOPIC_DATA   db/balance ends as 110 or 120, as without faults
 *     TOPIC_LINE   "charge" happens at most once (line 14)
 *
 * In a struct times, `most` is NONE32 if there is no upper bound. checked.h defines the terms. The template syntax of
 * SAY() and PHRASE() is in reports/text/template.h.
 */
#include <string.h>

#include "model/tables/statement.h"
#include "reports/check/checked.h"
#include "reports/text/template.h"
#include "reports/verdict/fault_words.h"
#include "reports/verdict/result_words.h"

#define VALUES_SHOWN 3
#define PLACES_SHOWN 2

const char *const requirement_state_name[] = {
    [REQUIREMENT_UNDECIDED] = "undecided", [REQUIREMENT_NOT_TESTED] = "not tested",
    [REQUIREMENT_HOLDS] = "holds",         [REQUIREMENT_NOT_BROKEN] = "not broken",
    [REQUIREMENT_BROKEN] = "broken",       [REQUIREMENT_IGNORED] = "ignored"};
const char *const requirement_source_name[] = {
    [SOURCE_STATED] = "stated", [SOURCE_IMPLIED] = "implied", [SOURCE_ASSUMED] = "assumed"};

const char *requirement_state_word(enum requirement_state state)
{
    if (state == REQUIREMENT_BROKEN)
        return "violated";
    return state == REQUIREMENT_NOT_BROKEN ? "not violated" : requirement_state_name[state];
}

/* Some run has violated it, but only with start times that the answer names as an assumption. */
static bool depends_on_order(const struct design *d, const struct requirement *r)
{
    return requirement_is_intact(r->state) && r->wanted & d->answer->reached.broken_by_order &&
           !(d->c->confirmed >> DOUBT_TOGETHER & 1);
}

const char *requirement_word(const struct design *d, const struct requirement *r)
{
    return depends_on_order(d, r) ? "depends" : requirement_state_word(r->state);
}

/* A rule without an entry uses its sentence from `fencepost list rules`. */
static const char *const rule_sentence[INVARIANTS] = {
    [INV_NO_STALE_WRITE] = "no old holder[ of {name:shown}] overwrites newer data",
    [INV_NO_LOST_UPDATE] = "no update is lost between a read and its write",
    [INV_NO_LOST_ACK] = "no write that [{name:shown}|a server] has acknowledged is lost",
    [INV_OWNER_COMPLETES] = "only the worker that holds a job[ from `{name:shown}`] ends that job",
    [INV_NO_LOST_JOB] = "no job[ of {name:shown}] is lost",
    [INV_EFFECT_ONCE] = "[{name:quoted}|a side effect] happens at most once for each key or job",
    [INV_SINGLE_GRANT] = "[{name:shown}|a lock] is granted only while it is free",
    [INV_TOKEN_ORDER] = "the tokens of [{name:shown}|a lock] always grow",
    [INV_SINGLE_PRIMARY] = "no two primaries[ of {name:shown}] confirm writes at once",
    [INV_SINGLE_HOLDER] = "no two nodes believe at once that they hold [{name:shown}|a lock]",
    [INV_SINGLE_ACTOR] = "nobody works under [{name:shown}|a lock] after it has gone to another",
    [INV_NO_LOCK_FOREVER] = "the lock of a crashed holder becomes free again",
    [INV_RIGHT_RESULT] = "the data and the side effects end as without faults",
    [INV_NEVER_STUCK] = "no worker is stuck for ever",
    [INV_ONLY_HOLDER_WORKS] = "only the holder of a lock goes on with its work",
    [INV_AGREEMENT] = "no two decisions for one index differ",
    [INV_ASSERTION] = "the condition of each `expect` step is true",
    [INV_WHOLE_WORK] = "no work stays half done",
};

static const char *const leaders_sentence[INVARIANTS] = {
    [INV_NO_STALE_WRITE] = "no old leader overwrites newer data",
    [INV_ONE_LEADER_PER_TERM] = "a term has at most one leader",
    [INV_SINGLE_PRIMARY] = "two leaders never act at once",
};

static struct text bound_text(const struct compiled *c, name_id effect, struct times times)
{
    uint32_t count = times.most == NONE32 ? times.least : times.most;
    return PHRASE("{:quoted} happens [?at least |[?at most ]][?once|{} times]", c->sim.names->text[effect],
                  times.most == NONE32, times.least < times.most, count == 1, count);
}

/* If the line only bounds how often one side effect happens, returns that effect and sets *times. Else returns
 * NONE16. */
static name_id effect_of_line(const struct compiled *c, uint32_t line, struct times *times)
{
    const struct model_plan *p = &c->model;
    for (const struct expectation *e = c->expectations; e < c->expectations + c->n_expectations; e++)
        if (e->line == line && e->what == EXPECT_EFFECT) {
            *times = e->times;
            return e->text;
        }
    for (uint32_t i = 0; i < p->n_own_lines; i++) {
        const struct expr_op *op = &p->exprs[p->own_lines[i].expr];
        if (p->own_lines[i].line == line && op->code == EX_FACT && op[1].code == EX_END &&
            p->facts[op->arg].kind == FACT_EFFECTS && fact_key(&p->facts[op->arg]).tag == TAG_NONE) {
            *times = p->facts[op->arg].times;
            return (name_id)p->facts[op->arg].pattern.value[0];
        }
    }
    return NONE16;
}

static struct text line_text(const struct design *d, uint32_t line)
{
    const struct compiled *c = d->c;
    const struct model_plan *p = &c->model;
    struct times times;
    const name_id effect = effect_of_line(c, line, &times);
    if (effect != NONE16)
        return bound_text(c, effect, times);
    for (uint32_t i = 0, rounds = 0; i < c->n_expectations; i++) {
        if (c->expectations[i].line != line || ++rounds < 2)
            continue;
        size_t length; /* a `for` made several expectations of this line, so quote its source */
        struct text written = {0};
        const char *source = scenario_line(d->written, line, &length);
        text_bytes(&written, source + strspn(source, " \t"), length - strspn(source, " \t"));
        return PHRASE("`{:shown}`", written);
    }
    for (uint32_t i = 0; i < c->n_expectations; i++)
        if (c->expectations[i].line == line)
            return PHRASE("always, {:shown}", c->expectations[i].written);
    const struct own_line *l = p->own_lines;
    while (l + 1 < p->own_lines + p->n_own_lines && l->line != line)
        l++;
    const name_id expired = result_expired_table_of(d->judge, line);
    return PHRASE("at the end, [when the rows of {:shown} have expired, ]{:shown}",
                  expired == NONE16 ? NULL : c->sim.names->text[expired], l->text);
}

/* Intersects the bounds that the file's lines put on a side effect. Only requirements in `state` count. */
static struct times stated_times(const struct design *d, const char *name, enum requirement_state state)
{
    struct times all = {0, NONE32}, times;
    for (const struct requirement *r = d->answer->requirements.row; r < LIST_END(&d->answer->requirements); r++) {
        const name_id effect = r->topic == TOPIC_LINE && r->state == state ? effect_of_line(d->c, r->line, &times)
                                                                           : NONE16;
        if (effect == NONE16 || strcmp(d->c->sim.names->text[effect], name) != 0)
            continue;
        all.least = times.least > all.least ? times.least : all.least;
        all.most = times.most < all.most ? times.most : all.most;
    }
    return all;
}

static bool is_once_by_key(const struct requirement *r)
{
    return r->topic == TOPIC_RULE && r->wanted == RULE_BIT(INV_EFFECT_ONCE);
}

static bool is_about_an_effect(const struct requirement *r)
{
    return r->sentence == NULL && r->name != NULL && (is_once_by_key(r) || r->topic == TOPIC_EFFECT);
}

/* Whether both effect-once and the comparison of results cover this side effect, and reached the same state. */
static bool is_judged_twice(const struct design *d, const struct requirement *r)
{
    for (const struct requirement *other = d->answer->requirements.row; other < LIST_END(&d->answer->requirements);
         other++)
        if (other != r && is_about_an_effect(other) && other->state == r->state && strcmp(other->name, r->name) == 0)
            return true;
    return false;
}

/* Three requirements can cover one side effect: a line of the file, the rule effect-once, and the comparison of
 * results. The line is preferred. Of the other two, we keep effect-once if they are violated, and else the
 * comparison, because each then says more. */
bool requirement_is_redundant(const struct design *d, const struct requirement *r)
{
    if (!is_about_an_effect(r))
        return false;
    const struct times stated = stated_times(d, r->name, r->state);
    const bool is_broken = r->state == REQUIREMENT_BROKEN;
    if (is_once_by_key(r))
        return stated.most != NONE32 || (!is_broken && is_judged_twice(d, r));
    if (is_broken)
        return stated.least > 0 || stated.most != NONE32 || is_judged_twice(d, r);
    return stated.least == stated.most;
}

/* "110 or 120": what the runs without faults give, in all orders of the workers. */
static struct text values_text(const struct design *d, struct result_place place)
{
    struct value seen[VALUES_SHOWN + 1];
    struct text t = {0};
    const struct result *r = result_reference(d->judge, 0);
    for (uint32_t i = 0, n = 0; r != NULL && n <= VALUES_SHOWN; r = result_reference(d->judge, ++i)) {
        uint32_t same = 0;
        seen[n] = value_in_result(r, place);
        while (seen[same].tag != seen[n].tag || seen[same].v != seen[n].v)
            same++;
        if (same < n)
            continue;
        SAY(&t, "[? or ][?{}|...]", n > 0, n < VALUES_SHOWN, result_value_text(&d->c->model, place, seen[n]));
        n++;
    }
    return t;
}

static struct text result_text(const struct design *d, const struct requirement *r)
{
    const struct result *calm = result_reference(d->judge, 0);
    struct subject subject;
    struct text t = {0};
    for (uint32_t i = 0, n = 0; calm != NULL && i < calm->n && n <= PLACES_SHOWN; i++) {
        const struct result_place place = calm->entry[i].place;
        result_subject(d->judge, result_subject_of(d->judge, place), &subject);
        if (subject.is_effect != (r->topic == TOPIC_EFFECT) ||
            strcmp(d->c->sim.names->text[subject.owner], r->name) != 0)
            continue;
        if (place.kind == PLACE_ROW_CONTENTS && r->has_mixed_rows) /* the number of rows is right */
            SAY(&t, "[?and|{:shown} ends] with the same values in each row, ", t.n > 0, r->name);
        if (place.kind == PLACE_LINKS && r->has_mixed_rows)
            SAY(&t, "with the same links between rows, ");
        if (place.kind == PLACE_ROW || place.kind >= PLACE_COUNT)
            continue;
        if (subject.is_effect) { /* a line of the file may have the upper bound already */
            const bool only_least = d->c->ignored_rules >> INV_EFFECT_ONCE & 1 ||
                                    stated_times(d, r->name, r->state).most == result_effects(calm, place.index);
            return PHRASE("{:quoted} happens [?at least ]{}, as without faults", r->name, only_least,
                          values_text(d, place));
        }
        SAY(&t, "[?{} ends [?with|as] {}|and so on], ", n++ < PLACES_SHOWN, result_place_text(&d->c->model, place),
            place.kind == PLACE_ROWS, values_text(d, place));
    }
    return PHRASE("[{}|[?{:quoted} happens|{:shown} ends] ]as without faults", t, r->topic == TOPIC_EFFECT, r->name,
                  r->name);
}

/* The comparison also accepts some results that no run without faults has. The sentence must name them, unless the
 * requirement is violated anyway. With a queue, a worker that fails is no excuse, because another one gets the job. */
static const char *other_accepted_results(const struct design *d, enum requirement_state state)
{
    const struct endings *endings = &d->answer->reached.endings;
    const struct model_plan *p = &d->c->model;
    if (state == REQUIREMENT_BROKEN)
        return NULL;
    if (requirement_is_intact(state) && (endings->has_question || endings->by_ignore_line))
        return "except in the endings that only a fault leads to";
    if (requirement_is_intact(state) && endings->by_requirement)
        return "or as your requirements allow";
    if (requirement_is_intact(state) && (design_worst(d) == CELL_HALF_DONE || endings->skipped[0] != 0))
        return "where the work is finished";
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (step_claims_job(p, k))
            return NULL;
    return each_start_is_a_request(d->c) ? "or as if a worker that failed had not run, or had run again"
                                         : "or as if a worker that failed had not run";
}

static struct text sentence_of(const struct design *d, const struct requirement *r)
{
    if (r->sentence != NULL)
        return PHRASE("{:shown} ({})", r->sentence, r->rule);
    uint32_t rule = lowest_bit(r->wanted);
    switch (r->topic) {
    case TOPIC_LINE: return PHRASE("{} (line {})", line_text(d, r->line), r->line);
    case TOPIC_EFFECT:
    case TOPIC_DATA: return PHRASE("{}[, {}]", result_text(d, r), other_accepted_results(d, r->state));
    case TOPIC_EFFECT_UNDER_LOCK: return PHRASE("only the current holder of the lock does {:quoted}", r->name);
    case TOPIC_PROGRESS: return PHRASE("after the faults, nobody waits[ for {:shown}] for ever", r->name);
    case TOPIC_ONE_LEADER:
        if (r->name != NULL)
            return PHRASE("after the faults, no more workers go on under {:shown} than it has permits", r->name);
        return PHRASE("after the faults, only one leader goes on working");
    case TOPIC_WORK_UNDER_LOCK: return PHRASE("a worker that has not got {:shown} does none of its work", r->name);
    case TOPIC_NO_ERROR: return PHRASE("no program stops with an error");
    case TOPIC_RULE: break;
    }
    if (requirement_excuses(d, r) & EXCUSE_BIT(EXCUSE_ONLY_RESULT))
        return PHRASE("{} can break, but then the final values are still those without faults[?, or as if a refused "
                      "worker had not run]",
                      r->rule, rule == INV_TOKEN_ORDER);
    if (rule < INVARIANTS && d->c->model.leadership != 0 && leaders_sentence[rule] != NULL)
        return PHRASE("{} ({})", leaders_sentence[rule], r->rule);
    if (rule == INV_SINGLE_GRANT && has_semaphore(&d->c->model))
        return PHRASE("[{:shown}|a lock] never has more holders than permits ({})", r->name, r->rule);
    if (rule < INVARIANTS && rule_sentence[rule] != NULL)
        return PHRASE("{} ({})", PHRASE(rule_sentence[rule], NAMED("name", r->name)), r->rule);
    return PHRASE("{:shown} ({:shown})", rule_of(&d->c->model, rule)->holds_when, r->rule);
}

struct text requirement_text(const struct design *d, const struct requirement *r)
{
    struct text t = sentence_of(d, r);
    for (uint32_t e = 0; e < EXCUSES; e++)
        if (requirement_excuses(d, r) >> e & 1)
            SAY(&t, "[, {}]", excuse_table[e].words);
    SAY(&t, "[?, but in some runs only from {} on, which is after `until`]", r->true_from > 0,
        length_text(r->true_from));
    SAY(&t, "[?, if the workers start when the file says]", depends_on_order(d, r));
    return t;
}

struct text requirement_cause(const struct design *d, const struct requirement *r)
{
    struct text t = {0};
    if (r->state != REQUIREMENT_BROKEN)
        return t;
    for (uint32_t i = 0; i < r->example->n_lines && (r->row != ROW_SEVERAL || r->example->sample.is_real); i++)
        SAY(&t, "[?; ]{:shown}", i > 0, (const char *)r->example->line[i]);
    if (t.n == 0)
        return PHRASE("The cause: {}.", row_words[r->row].cause);
    return PHRASE("The cause: `{}`.[ {}]", t, cell_fault_sentence(d, r->example, r->example->n_lines - 1));
}

struct text requirements_open(const struct design *d)
{
    const struct requirement *r = answer_first(d->answer, REQUIREMENT_NOT_TESTED);
    if (r != NULL && r->source == SOURCE_IMPLIED && d->answer->reached.leaders == 0)
        return PHRASE(
            "no node reached a `lead` step, in any of the runs. `fencepost trace` shows what they did instead");
    if (r != NULL && r->source == SOURCE_IMPLIED)
        return PHRASE(
            "no two different nodes have led, in any of the runs. Let another node `lead` when the first is gone");
    if (r != NULL && d->cell[ROW_NONE].design.long_deadline != 0)
        return PHRASE("the deadline of line {} lies beyond `until`, and a longer run breaks its rule even without "
                      "faults. Raise `until` to see that",
                      d->cell[ROW_NONE].design.long_deadline);
    if (r != NULL && r->wanted == RULE_BIT(INV_AGREEMENT))
        return PHRASE("no node decided anything, in any of the runs. `{fencepost} trace` shows what they did instead");
    if (r != NULL && r->wanted == RULE_BIT(INV_ASSERTION))
        return PHRASE("no run reached the `expect` in line {}. Move it to where a program comes, or remove it",
                      answer_untested_step(d->answer, &d->c->model, r));
    if (r != NULL)
        return PHRASE("this was not tested, because no run has its event or side effect: {}", requirement_text(d, r));
    return PHRASE("no requirement is left to check. State one with an `always` or `at end` line");
}
