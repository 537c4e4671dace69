/* SPDX-License-Identifier: MIT
 *
 * description.c - see description.h.
 *
 * A "miss" is a failed `expect` line, and an "ask" is a multiple-choice question of a lesson. Released fields must keep
 * working. The JSON_ macros are in reports/text/json.h.
 */
#include "reports/verdict/description.h"

#include "reports/text/json.h"
#include "reports/text/line.h"
#include "reports/verdict/caveat_words.h"
#include "reports/verdict/problem.h"
#include "reports/verdict/question_words.h"
#include "reports/verdict/reason.h"
#include "reports/verdict/verdict.h"

static const char *name(const struct run *r, name_id id) { return id == NONE16 ? NULL : line_name(&r->c->sim, id); }

static void add_violation(struct text *t, const struct run *r, const struct violation *v)
{
    struct text sentence = {0};
    verdict_sentence(&sentence, r, v);
    JSON_BEGIN(t, "invariant", rule_of(&r->c->model, v->invariant)->name);
    JSON_FIELDS(t, "kind", invariant_kind_name[rule_of(&r->c->model, v->invariant)->kind], "node", name(r, v->node));
    text_key(t, "resource");
    line_json_name(t, &r->c->model, v->resource);
    JSON_FIELDS(t, "at_ns", v->at, "text", sentence);
    text_char(t, '}');
}

static void add_undecided(struct text *t, const struct run *r, const struct undecided *u)
{
    JSON_BEGIN(t, "invariant", rule_of(&r->c->model, u->invariant)->name);
    text_key(t, "resource");
    line_json_name(t, &r->c->model, u->resource);
    JSON_FIELDS(t, "text", outcome_open_why(u));
    text_char(t, '}');
}

static void add_miss(struct text *t, const struct outcome_file *f, const struct run *r, const struct miss *m)
{
    uint32_t number = r->c->expectations[m->expectation].line;
    size_t n = 0;
    const char *line = problem_source_line(f->source, f->n, number, &n);
    for (; n > 0 && *line == ' '; n--)
        line++;
    struct text source = {0}, found = {0};
    text_bytes(&source, line, n);
    outcome_found(&found, r, m);
    JSON_OBJECT(t, "line", number, "text", source, "found", found, "at_ns", m->at);
}

static void add_asks(struct text *t, const struct run *r)
{
    json_open(t, "asks", '[');
    for (uint32_t i = 0; i < r->c->n_asks; i++) {
        const struct ask *ask = &r->c->asks[i];
        uint32_t answer = run_answer(r, i);
        JSON_BEGIN(t, "at_ns", ask->at, "question", name(r, ask->question));
        json_open(t, "choices", '[');
        for (uint32_t k = 0; k < ask->n_choices; k++)
            JSON_ITEMS(t, name(r, r->c->choices[ask->first_choice + k].text));
        text_char(t, ']');
        JSON_FIELDS(t, "answer", answer == NONE32 ? NULL : name(r, r->c->choices[answer].text));
        text_char(t, '}');
    }
    text_char(t, ']');
}

/* Requires that the run ended with an error, or that one of its questions has no single answer. */
static struct text error_text(const struct outcome_file *f, const struct run *r)
{
    struct text error = {0};
    if (r->verdict == VERDICT_ERROR) {
        outcome_error(&error, f, r);
        return error;
    }
    uint32_t i = 0;
    while (run_answer(r, i) != NONE32)
        i++;
    SAY(&error, "{:shown}:{}: error: ", f->path, r->c->asks[i].line);
    outcome_unanswered(&error, r, i);
    return error;
}

void description_begin(struct text *t, const char *path, const struct scenario *s)
{
    JSON_BEGIN(t, "v", 1, "file", path, "scenario", s == NULL ? NULL : scenario_title(s));
}

void description_fields(struct text *t, const struct outcome_file *f, const struct run *r)
{
    JSON_FIELDS(t, "case", r->c->name, "verdict", verdict_name[r->verdict]);
    text_key_bool(t, "as_expected", r->as_expected);
    if (r->c->to_mend)
        text_key_bool(t, "mended", r->mended && r->as_expected);
    json_open(t, "violations", '[');
    for (uint32_t i = 0; i < r->n_violations; i++)
        add_violation(t, r, &r->violation[i]);
    text_char(t, ']');
    json_open(t, "undecided", '[');
    for (uint32_t i = 0; i < r->n_undecided; i++)
        add_undecided(t, r, &r->undecided[i]);
    text_char(t, ']');
    json_open(t, "failed_expectations", '[');
    for (uint32_t i = 0; i < r->n_misses; i++)
        if (outcome_miss_counts(r, &r->misses[i]))
            add_miss(t, f, r, &r->misses[i]);
    text_char(t, ']');
    if (run_unjudged_line(r, 0) != NONE32) {
        json_open(t, "lines_not_judged", '[');
        for (uint32_t line = 0; (line = run_unjudged_line(r, line)) != NONE32;)
            JSON_ITEMS(t, line);
        text_char(t, ']');
    }
    struct arena arena = {0};
    struct caveats unjudged = {0};
    caveats_add_run(&arena, &unjudged, r, ALL_CAVEATS);
    t->failed |= arena.failed;
    if (unjudged.list.n > 0 && !arena.failed)
        caveats_json(t, "not_judged", &unjudged);
    arena_free(&arena);
    if (outcome_question(f, r) != NONE32) {
        struct question_words q = run_question(r, outcome_question(f, r));
        json_open(t, "questions", '[');
        question_json_begin(t, &q);
        text_add(t, "}]");
        question_words_free(&q);
    }
    const struct sim_tally *tally = sim_tally(r->sim);
    if (tally != NULL)
        JSON_FIELDS(t, "seed", r->c->sim.seed, "faults_struck", tally->faults, "messages_sent", tally->sent,
                    "messages_lost", tally->lost);
    if (tally != NULL && r->succession.lock != NONE16)
        JSON_FIELDS(t, "holder_changes", r->succession.changes, "longest_vacancy_ns", r->succession.longest_vacancy);
    if (scenario_asks(f->scenario))
        add_asks(t, r);
    if (r->verdict == VERDICT_ERROR || r->n_unanswered > 0)
        JSON_FIELDS(t, "error", error_text(f, r));
    JSON_FIELDS(t, "digest", PHRASE("{:digest}", r->digest), "events", r->events, "end_ns", r->end_ns);
    reason_json(t, f, r);
}

void description_object(struct text *t, const struct outcome_file *f, const struct run *r)
{
    text_char(t, '{');
    description_fields(t, f, r);
    text_char(t, '}');
}
