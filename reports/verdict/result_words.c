/* SPDX-License-Identifier: MIT
 *
 * result_words.c - see result_words.h.
 *
 * In a struct result_pair, `a` is the value in this run, and `b` the value that it is compared with. The template
 * syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/verdict/result_words.h"

#include <string.h>

#include "model/tables/statement.h"
#include "reports/text/template.h"
#include "reports/verdict/question_words.h"
#include "scenarios/src/runner/judgement.h"

static struct value text_value(name_id name) { return (struct value){name, TAG_TEXT}; }
static struct value key_of(struct result_place place) { return (struct value){place.key, place.tag}; }

/* A row's key without quotes, as in orders/7. */
static struct text bare_key(const struct model_plan *p, struct result_place place)
{
    struct value key = {place.key, place.tag == TAG_TEXT ? TAG_NAME : place.tag};
    return PHRASE("{}", p->sim, key);
}

static name_id column_name(const struct model_plan *p, struct result_place place)
{
    return p->columns[p->tables[place.index].first_column + place.column].name;
}

struct text result_place_text(const struct model_plan *p, struct result_place place)
{
    const struct sim_plan *plan = p->sim;
    switch ((enum place_kind)place.kind) {
    case PLACE_EFFECT: return PHRASE("the side effect {}[ for {}]", plan, text_value(place.index), key_of(place));
    case PLACE_KEY: return PHRASE("{:name}", plan, p->registers[place.index].name);
    case PLACE_ROWS:
    case PLACE_ROW_CONTENTS: return PHRASE("{:name}", plan, p->tables[place.index].name);
    case PLACE_ROW: return PHRASE("the row {:name}/{}", plan, p->tables[place.index].name, bare_key(p, place));
    case PLACE_CELL:
        return PHRASE("{:name}/{}.{:name}", plan, p->tables[place.index].name, bare_key(p, place),
                      column_name(p, place));
    case PLACE_COUNT:
        return PHRASE("{:name} where {:name} [?!= none|= {}]", plan, p->tables[place.index].name, column_name(p, place),
                      value_is_placeholder(key_of(place)), key_of(place));
    case PLACE_LINKS:
        if (place.column == LINKS_OF_KEY)
            return PHRASE("{:name}", plan, p->registers[place.index].name);
        if (place.column == LINKS_OF_ROWS)
            return PHRASE("{:name}", plan, p->tables[place.index].name);
        return PHRASE("{:name}.{:name}", plan, p->tables[place.index].name, column_name(p, place));
    case PLACE_SAVED:
        return PHRASE("{:name}.my.{:shown}[?\\[{}\\]]", plan, plan->processes[place.column].name,
                      p->shared_names[place.index], place.tag != TAG_NONE, key_of(place));
    case PLACE_JOB: break;
    }
    name_id queue = place.column ? p->tables[place.index].name : p->queues[place.index].name;
    return place.tag == TAG_NONE ? PHRASE("{:name}", plan, queue) : PHRASE("the job {}", plan, key_of(place));
}

static struct text placeholder_text(const struct model_plan *p, struct result_place place, struct value v)
{
    if (place.kind == PLACE_CELL && p->columns[p->tables[place.index].first_column + place.column].is_claim_time)
        return PHRASE("the time of a claim");
    return PHRASE("a [?new time|[?token|generated value]]", v.v == RESULT_NEW_TIME.v, v.v == RESULT_NEW_TOKEN.v);
}

struct text result_value_text(const struct model_plan *p, struct result_place place, struct value v)
{
    if (value_is_placeholder(v))
        return placeholder_text(p, place, v);
    switch ((enum place_kind)place.kind) {
    case PLACE_EFFECT: return PHRASE("{#time|times}", v.v);
    case PLACE_ROWS:
    case PLACE_COUNT: return PHRASE("{#row|rows}", v.v);
    case PLACE_ROW_CONTENTS: return PHRASE("values in other rows");
    case PLACE_LINKS: return PHRASE("links to other places");
    case PLACE_ROW: return PHRASE("[?there|missing]", v.v != 0);
    case PLACE_JOB:
        return place.tag == TAG_NONE ? PHRASE("{#open job|open jobs}", v.v)
                                     : PHRASE("[?unfinished|finished]", v.v != 0);
    default: return PHRASE("{}", p->sim, v);
    }
}

static struct text difference(const struct model_plan *p, const struct result_pair *d)
{
    struct text place = result_place_text(p, d->place), got = result_value_text(p, d->place, d->a);
    if (d->place.kind == PLACE_LINKS)
        return PHRASE("{} shares its values with other places than without faults", place);
    if (d->place.kind == PLACE_KEY || d->place.kind == PLACE_CELL || d->place.kind == PLACE_SAVED)
        return PHRASE("{} ends as {}, not {}", place, got, result_value_text(p, d->place, d->b));
    if (d->place.kind == PLACE_ROW_CONTENTS)
        return PHRASE("{} ends with the right values, but in the wrong rows", place);
    if (d->place.kind == PLACE_ROW || (d->place.kind == PLACE_JOB && d->place.tag != TAG_NONE))
        return PHRASE("{} is {} at the end", place, got);
    return PHRASE("{} [?happened|ends with] {}, not {}", place, d->place.kind == PLACE_EFFECT, got, d->b.v);
}

/* The words after "although". A value can be possible by itself and wrong only together with another, which this
 * names. */
static struct text other_value(const struct model_plan *p, const struct result_verdict *v)
{
    const struct result_pair pair = v->beside;
    if (!result_pair_differs(&pair))
        return (struct text){0};
    bool is_value = pair.place.kind == PLACE_KEY || pair.place.kind == PLACE_CELL || pair.place.kind == PLACE_ROW ||
                    (pair.place.kind == PLACE_JOB && pair.place.tag != TAG_NONE);
    return PHRASE("{} [?is|[?happened|has]] {}", result_place_text(p, pair.place), is_value,
                  pair.place.kind == PLACE_EFFECT, result_value_text(p, pair.place, pair.a));
}

struct text result_differences(const struct model_plan *p, const struct result_verdict *v)
{
    return PHRASE("[?if the run goes on until {:time}, ]{}[, although {}]", v->settled_at > 0, v->settled_at,
                  difference(p, &v->differs), other_value(p, v));
}

/* "w1 holds A and wants B, and w2 holds B and wants A" */
static struct text deadlock_text(const struct model_plan *p, const struct result_verdict *v)
{
    struct text t = {0};
    uint32_t n = v->n_deadlocked < DEADLOCK_TOLD_MAX ? v->n_deadlocked : DEADLOCK_TOLD_MAX;
    for (uint32_t i = 0; i < n; i++) {
        const struct deadlocked *x = &v->deadlocked[i];
        SAY(&t, "[?, ][?and ]{:name} ", p->sim, i > 0, i + 1 == v->n_deadlocked, x->thread);
        if (i > 0 || n == v->n_deadlocked)
            SAY(&t, "holds {:name} and ", p->sim, v->deadlocked[(i + n - 1) % n].wants);
        SAY(&t, "wants {:name}", p->sim, x->wants);
    }
    SAY(&t, "[?, and so on through {} more]", n < v->n_deadlocked, v->n_deadlocked - n);
    return t;
}

struct text result_sentence(const struct run *r)
{
    const struct result_verdict *v = &r->result;
    const struct model_plan *p = &r->c->model;
    switch (v->kind) {
    case RESULT_HALF_DONE:
    case RESULT_WRONG: return result_differences(p, v);
    case RESULT_LATE_EFFECT:
        return PHRASE("a worker did {} after its lock had gone to another, and that side effect has no key", p->sim,
                      text_value(v->about));
    case RESULT_STUCK:
        if (v->n_deadlocked > 0)
            return PHRASE("there is a deadlock: {}", deadlock_text(p, v));
        if (v->nearest != NULL)
            return PHRASE("{}: {:name} still asks for work, and never gets it", p->sim, difference(p, &v->differs),
                          v->asker);
        return PHRASE("the faults are over and {:name} still asks, but nobody gets {:name} again", p->sim, v->asker,
                      v->about);
    case RESULT_REFUSED_WORK:
        return PHRASE("{:name} has not got {:name}, and still does its work in line {}. If that line needs no lock, "
                      "add `for none` there",
                      p->sim, v->asker, v->about, v->line);
    case RESULT_STALE_WORK:
        if (v->line != 0)
            return PHRASE("{:name} and {:name} both work for {:name} in line {}, long after one of them has lost it",
                          p->sim, v->leaders[0], v->leaders[1], v->about, v->line);
        if (p->leadership == 0)
            return PHRASE("too many workers go on under {:name} for ever, among them {:name} and {:name}. Each must "
                          "stop when it loses the lock, or release it when it is done",
                          p->sim, v->about, v->leaders[0], v->leaders[1]);
        return PHRASE("{:name} and {:name} both still lead and work, long after the faults", p->sim, v->leaders[0],
                      v->leaders[1]);
    default: return (struct text){0};
    }
}

struct text result_note(const struct run *r)
{
    enum result_kind kind = r->result.kind;
    if (r->result.n_deadlocked > 0)
        return result_sentence(r);
    return PHRASE("[{}: {}]",
                  kind == RESULT_HALF_DONE ? "the work is half done"
                  : kind == RESULT_WRONG   ? "the result is wrong"
                                           : "the run does not end as it should",
                  result_sentence(r));
}

/* Whether the place is a column of a lock table that only claims update. It changes with each takeover, which may be
 * its purpose. */
static bool only_claims_set(const struct model_plan *p, struct result_place place)
{
    if (place.kind != PLACE_CELL || p->tables[place.index].kind != TABLE_LOCK)
        return false;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (k->op == OP_UPDATE && k->table == place.index && statement_sets(p, k, place.column) != NONE32 &&
            !statement_claims(p, k))
            return false;
    return true;
}

/* The run without faults is left unjudged, because a search shares its judge, which keeps only the last result. */
static bool differs_from_calm(const struct run *r, struct result_pair *out)
{
    struct run *calm = RUN_NEW(CASE_COMPILED(r->c), .faults = NO_FAULTS, .reads.what = FOR_STATES);
    if (calm == NULL)
        return false;
    run_begin(calm, &(struct run_options){0});
    while (run_step(calm))
        continue;
    const bool differs = result_find_difference(r->judge, r->sim, calm->sim, out);
    run_free(calm);
    return differs;
}

bool result_is_as_without_faults(const struct run *r) { return !differs_from_calm(r, &(struct result_pair){0}); }

/* The last write that the store or table of this place refused for its token. Empty if there is none. */
static struct text refused_write(const struct run *r, struct result_place place)
{
    struct subject subject;
    uint32_t n;
    const struct record *trace = sim_trace(r->sim, &n);
    result_subject(r->judge, result_subject_of(r->judge, place), &subject);
    while (n-- > 0)
        if (trace[n].verb == V_REFUSES && trace[n].actor == subject.owner &&
            trace[n].field[REFUSES_VALUE] == r->model.error_name[ERR_STALE_TOKEN])
            return PHRASE("{actor} refused the write of {object} at {at}", &r->c->sim, &trace[n]);
    return (struct text){0};
}

struct text result_excuse_note(const struct run *r)
{
    struct result_pair pair;
    if (!differs_from_calm(r, &pair))
        return PHRASE("this harmed no data: what it changed ends with the same value as in every run without faults");
    return PHRASE("this does not count as harm, though the result is not that without faults: [{}, and ]{}",
                  refused_write(r, pair.place), difference(&r->c->model, &pair));
}

/* `ignore` is not offered if it would hide a real problem: the file has a requirement on the subject, no other data
 * would be compared, or half-done work left a value missing. */
static struct text ignore_advice(const struct run *r)
{
    const struct result_verdict *v = &r->result;
    struct subject subject;
    bool differs = (v->kind == RESULT_WRONG || v->kind == RESULT_HALF_DONE) && v->only_difference;
    if ((!differs || v->differs.place.kind == PLACE_JOB) && v->kind != RESULT_LATE_EFFECT)
        return (struct text){0};
    struct subject other;
    bool is_only_data = !only_claims_set(&r->c->model, v->differs.place);
    result_subject(r->judge, result_subject_of(r->judge, v->differs.place), &subject);
    for (uint32_t i = 0; i < result_subjects(r->judge); i++) {
        result_subject(r->judge, i, &other);
        size_t n = strlen(subject.text);
        bool is_part = strncmp(other.text, subject.text, n) == 0 && (other.text[n] == '\0' || other.text[n] == '.');
        if (other.left_out == LEFT_IN && !is_part && (subject.is_effect || !(other.is_effect || other.is_queue)))
            is_only_data = false;
    }
    bool is_missing_value = v->kind == RESULT_HALF_DONE && (v->differs.b.tag != TAG_INT || subject.is_effect);
    if (subject.stated || is_only_data || is_missing_value)
        return (struct text){0};
    return PHRASE(
        "If that does not matter to you, as for [?a notice|a counter or a log], add the line `ignore {:shown}`.",
        subject.is_effect, (const char *)subject.text);
}

struct text result_advice(const struct run *r)
{
    const struct result_verdict *v = &r->result;
    if ((r->judgement.harms | v->excused) & ~(RULES_OF_RESULTS | ALWAYS_WANTED))
        return (struct text){0};
    struct text advice = ignore_advice(r);
    if (advice.n > 0 || v->kind != RESULT_WRONG || v->wrong_ending == NULL || r->judgement.harms & ALWAYS_WANTED)
        return advice;
    if (v->wrong_ending->is.n_listed > 0)
        return PHRASE("If this ending is right, list it beside the others: `at end: expect OTHERS or ({})`.",
                      ending_condition(&r->c->model, v->wrong_ending));
    struct subject subject;
    result_subject(r->judge, result_subject_of(r->judge, v->differs.place), &subject);
    return PHRASE("If this ending is right, write a requirement for that data, and add `ignore {:shown}`.",
                  (const char *)subject.text);
}
