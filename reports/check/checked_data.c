/* SPDX-License-Identifier: MIT
 *
 * checked_data.c - the answer of `fencepost check` for programs: as JSON, or as JUnit XML.
 *
 * The JSON is one object: {"file", "answer", "status", "designs": [{"name", "cells": [...], ...}], "fix"}. Released
 * fields and values must keep working. In JUnit, each cell that was searched is one test, called a "point".
 *
 * checked.h defines the terms, and reports/text/json.h the JSON_ macros.
 */
#include "reports/check/checked.h"

#include "reports/text/json.h"
#include "reports/text/template.h"

static const char *const result_name[] = {[CELL_NO_HARM_SEEN] = "safe",       [CELL_ABSENT] = "absent",
                                          [CELL_SKIPPED] = "skipped",         [CELL_NOT_TRIED] = "not-tried",
                                          [CELL_TAKEOVER] = "measured",       [CELL_SAFE] = "safe",
                                          [CELL_TWO_HOLDERS] = "two-holders", [CELL_HALF_DONE] = "half-done",
                                          [CELL_UNDECIDED] = "undecided",     [CELL_HARM] = "harm"};

/* "safe" and "two-holders" both promise that there is no harm, which a sample or an approximation cannot. */
static const char *result_of(enum finding_kind kind, bool is_proved)
{
    return !is_proved && cell_was_tried(kind) && kind < CELL_HALF_DONE ? "no-harm-found" : result_name[kind];
}

const char *design_result_name(const struct design *d)
{
    const enum finding_kind worst = design_worst(d);
    const enum design_verdict_kind verdict = design_verdict(d, STRICT_NOT).kind;
    if (verdict == DESIGN_UNDECIDED && worst != CELL_HALF_DONE)
        return result_name[CELL_UNDECIDED];
    return result_of(worst, verdict == DESIGN_SAFE);
}

static void json_lengths(struct text *t, const char *key, struct lengths lengths)
{
    if (lengths.most == 0)
        return;
    json_open(t, key, '{');
    JSON_FIELDS(t, "least_ns", lengths.least, "most_ns", lengths.most);
    text_char(t, '}');
}

static void json_approximations(struct text *t, const struct search_reach *r)
{
    if (r->polls.line > 0) {
        json_open(t, "skipped_polls", '{');
        JSON_FIELDS(t, "rule", doubt_rule_name[DOUBT_POLLS], "line", r->polls.line, "period_ns", r->polls.period);
        text_char(t, '}');
    }
    if (has_skipped_rounds(&r->rounds)) {
        json_open(t, "skipped_rounds", '{');
        JSON_FIELDS(t, "rule", doubt_rule_name[DOUBT_ROUNDS]);
        if (r->rounds.faults_until > 0)
            JSON_FIELDS(t, "faults_until_ns", r->rounds.faults_until);
        text_char(t, '}');
    }
}

static void json_cell(struct text *t, const struct checked *k, const struct design *d, enum row row)
{
    const struct check_cell *cell = &d->cell[row];
    JSON_BEGIN(t, "row", row_words[row].id, "result", result_of(cell->kind, row_is_proved(d, row)), "text",
               cell_text(d, row));
    if (cell_is_reduced(cell)) {
        text_key_bool(t, "reduced", true);
        JSON_FIELDS(t, "why", "the search was reduced, which is no proof", "harmless_runs", cell->harmless_runs,
                    "harmless_up_to_ns", cell->lengths.harmless_up_to);
    }
    if (cell->kind == CELL_UNDECIDED)
        JSON_FIELDS(t, "why", cell_why(k, d, cell), "harmless_runs", cell->harmless_runs, "harmless_up_to_ns",
                    cell->lengths.harmless_up_to);
    if (cell->kind == CELL_HARM || cell_is_lesser(cell->kind))
        JSON_FIELDS(t, "rule", cell_rule_name(d, cell), "severity", severity_name[cell_severity(d, cell)]);
    if (cell->kind >= CELL_TWO_HOLDERS && row == ROW_OWN_FAULTS)
        JSON_FIELDS(t, "case", scenario_case_name(d->written, cell->own_case));
    if (cell->kind != CELL_HARM)
        json_lengths(t, "not_tried", cell->lengths.untried);
    json_open(t, "faults", '[');
    for (uint32_t i = 0; i < cell->n_lines && !cell_has_no_finding(cell->kind); i++)
        JSON_ITEMS(t, (const char *)cell->line[i]);
    text_char(t, ']');
    if (cell->old_value.n_lines > 0) {
        json_open(t, "old_value_faults", '[');
        for (uint32_t i = 0; i < cell->old_value.n_lines; i++)
            JSON_ITEMS(t, (const char *)cell->old_value.line[i]);
        text_char(t, ']');
    }
    json_lengths(t, "window", cell->lengths.window);
    json_lengths(t, "lengths", cell->lengths.all);
    if (cell->lengths.window.most > 0)
        text_key_bool(t, "window_exact", cell->lengths.window.exact);
    if (cell->lengths.window.most > 0 && cell->lengths.window_end[0] != '\0')
        JSON_FIELDS(t, "window_until", (const char *)cell->lengths.window_end);
    if (cell->lengths.window.most > 0 && cell->lengths.is_delay)
        text_key_bool(t, "window_is_delay", true);
    if (cell->lengths.all.most > 0) {
        text_key_bool(t, "least_proved", cell->lengths.least_proved);
        text_key_bool(t, "most_proved", cell->lengths.most_proved);
    }
    if (cell->lengths.for_good)
        text_key_bool(t, "for_good", true);
    if (cell_is_narrow(cell))
        text_key_bool(t, "some_kinds_only", true);
    if (cell->lengths.bound > 0)
        JSON_FIELDS(t, "bound_ns", cell->lengths.bound);
    json_approximations(t, &cell->search.reached);
    if (row == ROW_SEVERAL || cell->kind == CELL_UNDECIDED || cell_is_reduced(cell) ||
        approximations_of(&cell->search.reached) != 0)
        JSON_FIELDS(t, "samples", cell->sample.played);
    if (cell->kind == CELL_TAKEOVER && row == ROW_WRITES_LOST) {
        JSON_FIELDS(t, "lost", cell->writes.lost, "acknowledged", cell->writes.acknowledged);
    } else if (cell->kind == CELL_TAKEOVER) {
        json_number_or_null(t, row > ROW_WRITES_LOST ? "outage_ns" : "takeover_ns",
                            cell->takeover.took != NS_NEVER && cell->takeover.took > 0, cell->takeover.took);
        text_key_bool(t, "longer", cell->takeover.is_open);
    }
    text_char(t, '}');
}

static void json_requirement(struct text *t, const struct design *d, const struct requirement *r)
{
    JSON_BEGIN(t, "text", requirement_text(d, r), "source", requirement_source_name[r->source], "state",
               requirement_state_name[r->state], "rule", r->rule);
    json_number_or_null(t, "line", r->line > 0, r->line);
    excuses_json(t, requirement_excuses(d, r));
    if (r->state == REQUIREMENT_BROKEN) {
        JSON_FIELDS(t, "row", row_words[r->row].id);
        json_open(t, "faults", '[');
        for (uint32_t i = 0; i < r->example->n_lines; i++)
            JSON_ITEMS(t, (const char *)r->example->line[i]);
        text_char(t, ']');
    }
    text_char(t, '}');
}

void checked_requirements_json(struct text *t, const struct design *d)
{
    json_open(t, "requirements", '[');
    for (uint32_t i = 0; i < d->answer->requirements.n; i++)
        json_requirement(t, d, &d->answer->requirements.row[i]);
    text_char(t, ']');
}

static void json_question(struct text *t, const struct design *d, struct question *q)
{
    question_json_begin(t, &q->words);
    if (q->has_run && q->run.own_faults)
        JSON_FIELDS(t, "case", scenario_case_name(d->written, q->run.own_case));
    if (q->has_run) {
        json_open(t, "faults", '[');
        for (uint32_t i = 0; i < q->run.n_lines; i++)
            JSON_ITEMS(t, (const char *)q->run.line[i]);
        text_char(t, ']');
    }
    text_char(t, '}');
}

/* `safe_if` has one text for each doubt, whether that is a question or not. */
static void json_questions(struct text *t, const struct design *d)
{
    struct questions all = questions_of(d);
    json_open(t, "questions", '[');
    for (struct question *q = all.list.row; q < LIST_END(&all.list); q++)
        json_question(t, d, q);
    text_char(t, ']');
    json_open(t, "safe_if", '[');
    for (const struct question *q = all.list.row; q < LIST_END(&all.list); q++)
        if (q->kind != QUESTION_HALF_DONE)
            JSON_ITEMS(t, &q->words.asks);
    for (uint32_t left = design_doubts(d) & DOUBTS_OF_APPROXIMATIONS; left != 0; left &= left - 1)
        JSON_ITEMS(t, assumption_of(lowest_bit(left)));
    if (design_doubts(d) & DOUBTS_OF_LIMITS)
        JSON_ITEMS(t, limits_text(d));
    text_char(t, ']');
    t->failed |= all.arena.failed;
    questions_free(&all);
}

static void json_answer(struct text *t, const struct design *d)
{
    checked_requirements_json(t, d);
    json_questions(t, d);
    json_approximations(t, &d->answer->reached);
    caveats_json(t, "caveats", &d->answer->caveats);
    if (d->answer->bugs != 0) {
        json_open(t, "bugs_to_fix", '[');
        for (rule_set left = d->answer->bugs; left != 0; left &= left - 1)
            JSON_OBJECT(t, "rule", judged_rule_name(d->c, lowest_bit(left)), "state",
                        requirement_state_name[answer_of_bug(d->answer, lowest_bit(left))], "schedules",
                        d->answer->bugs_searched >> lowest_bit(left) & 1 ? d->answer->bug_runs : 0);
        text_char(t, ']');
    }
    json_number_or_null(t, "start_bound_ns", d->cell[ROW_NONE].design.start_bound > 0,
                        d->cell[ROW_NONE].design.start_bound);
    json_open(t, "overdue_lines", '[');
    for (uint32_t line = 1; line <= FILE_LINES_MAX; line++)
        if (line_was_overdue(d, line))
            JSON_ITEMS(t, line);
    text_char(t, ']');
    json_open(t, "never_ran", '[');
    for (uint32_t line = 1; line <= FILE_LINES_MAX && design_worst(d) < CELL_UNDECIDED; line++)
        if (line_set_has(&d->answer->never_ran, line))
            JSON_ITEMS(t, line);
    text_char(t, ']');
}

static void json_cells(struct text *t, const struct checked *k, const struct design *d)
{
    JSON_FIELDS(t, "result", design_result_name(d), "severity", severity_name[design_severity(d)]);
    if (design_worst(d) < CELL_HALF_DONE && reduced_rows(d) != 0)
        text_key_bool(t, "reduced", true);
    if (design_gap(d) != GAP_NONE)
        JSON_FIELDS(t, "why", checked_gap(d));
    json_open(t, "cells", '[');
    for (uint32_t row = 0; row < ROWS; row++)
        if (d->cell[row].kind != CELL_ABSENT)
            json_cell(t, k, d, row);
    text_char(t, ']');
}

static void json_sentence(struct text *t, const struct checked *k, struct text words)
{
    (void)k;
    if (words.n > 0)
        JSON_ITEMS(t, &words);
    text_done(t, &words);
}

static void json_fix(struct text *t, const struct checked *k)
{
    const struct fix_told *told = &k->fix.told;
    json_open(t, "fix", '{');
    JSON_FIELDS(t, "design", &k->name[k->shown], "text", fix_outcome(k), "partial", checked_fix_is_partial(k));
    JSON_FIELDS(t, "name", fix_title(k, checked_fix_parts(k), FIX_NAMES_ONLY));
    if (told->sql[0] != '\0')
        JSON_FIELDS(t, "sql", (const char *)told->sql);
    json_open(t, "changes", '[');
    for (const struct fix_change *c = told->change; c < told->change + told->n; c++) {
        JSON_BEGIN(t, "line", c->line, "text", (const char *)c->text);
        text_char(t, '}');
    }
    text_char(t, ']');
    json_open(t, "with", '[');
    for (uint32_t gate = 0; gate < GATES_MAX; gate++)
        if (told->gates >> gate & 1)
            JSON_ITEMS(t, scenario_gate_name(k->l->scenario, gate));
    text_char(t, ']');
    json_open(t, "caveats", '[');
    checked_fix_caveats(t, k, json_sentence);
    text_char(t, ']');
    json_cells(t, k, &k->fix.design);
    text_char(t, '}');
}

void checked_json(struct text *t, const struct checked *k)
{
    static const char *const verdict_id[] = {[DESIGN_SAFE] = "safe",
                                             [DESIGN_NO_HARM_FOUND] = "no-harm-found",
                                             [DESIGN_UNDECIDED] = "undecided",
                                             [DESIGN_NOT_SAFE] = "not-safe",
                                             [DESIGN_ERROR] = "error"};
    text_char(t, '{');
    JSON_FIELDS(t, "file", k->l->file.path, "answer", checked_headline(k), "status", checked_status(k));
    json_open(t, "designs", '[');
    for (uint32_t i = 0; i < k->n; i++) {
        const struct design *d = &k->design[i];
        JSON_BEGIN(t, "name", &k->name[i], "case", scenario_case_name(d->written, d->case_index));
        JSON_FIELDS(t, "verdict", verdict_id[design_verdict(d, k->o->strict).kind]);
        text_key_bool(t, "predicts_failure", k->predicts_failure[i]);
        text_key_bool(t, "predicts_harm", k->predicts_harm[i]);
        failures_json(t, d);
        json_cells(t, k, d);
        if (d->answer != NULL)
            json_answer(t, d);
        json_open(t, "notes", '[');
        checked_remarks(t, k, d, json_sentence);
        text_char(t, ']');
        text_char(t, '}');
    }
    text_char(t, ']');
    if (k->fix.text != NULL)
        json_fix(t, k);
    else
        JSON_FIELDS(t, "fix", (const char *)NULL);
    struct text advice = standard_advice(k);
    JSON_FIELDS(t, "advice", advice.n > 0 ? text_c(&advice) : NULL);
    text_done(t, &advice);
    text_add(t, "}\n");
}

/* Adds the test for one cell. If a design breaks as its case predicts, all its tests pass. */
static void add_point(struct test_points *points, const struct checked *k, uint32_t i, enum row row)
{
    const struct design *d = &k->design[i];
    const struct check_cell *cell = &d->cell[row];
    bool broken = cell_fails(k->o->strict, cell), gap = cell->design.gap != GAP_NONE;
    int status = design_status(k, i) == STATUS_GOOD    ? STATUS_GOOD
                 : broken                              ? STATUS_FAILED
                 : cell->kind == CELL_UNDECIDED || gap ? STATUS_WRONG
                                                       : STATUS_GOOD;
    struct text test = PHRASE("{}: {}", &k->name[i], row_words[row].title);
    struct text message = status == STATUS_FAILED ? cell_story(k, d, cell)
                          : gap                   ? checked_gap(d)
                                                  : PHRASE("[?{}]", status == STATUS_WRONG, cell_why(k, d, cell));
    struct text again = status == STATUS_FAILED ? cell_command(k, d, cell) : (struct text){0};
    struct text detail = PHRASE("{}\n[{}\n][?{}\n]", cell_text(d, row), &message, cell_has_shortest_cut(d, row),
                                (const char *)real_cut_note);
    test_points_add(points,
                    &(struct test_point){k->l->file.path, text_c(&test), status, text_c(&message), text_c(&detail),
                                         again.n > 0 ? text_c(&again) : NULL, .severity = cell_severity(d, cell)});
    text_done(&points->body, &test);
    text_done(&points->body, &message);
    text_done(&points->body, &detail);
    text_done(&points->body, &again);
}

/* Adds a failing test for a design that fails or is undecided although none of its cells shows that. */
static void add_requirements_point(struct test_points *points, const struct checked *k, uint32_t i)
{
    const struct design *d = &k->design[i];
    const struct check_cell *worst = &d->cell[design_worst_row(d)];
    int status = design_status(k, i);
    const bool has_only_questions = status == STATUS_UNDONE && !design_is_unfinished(d);
    if (status == STATUS_GOOD || worst->kind >= CELL_UNDECIDED || cell_fails(k->o->strict, worst) ||
        design_gap(d) != GAP_NONE || has_only_questions)
        return;
    struct text test = PHRASE("{}: requirements", &k->name[i]);
    struct text message = status == STATUS_FAILED ? PHRASE("it is not proved safe") : design_why_open(d);
    test_points_add(points, &(struct test_point){k->l->file.path, text_c(&test),
                                                 status == STATUS_FAILED ? status : STATUS_WRONG, text_c(&message), "",
                                                 NULL, .severity = SEVERITY_NONE});
    text_done(&points->body, &test);
    text_done(&points->body, &message);
}

/* Adds a test with an error for each open question. */
static void add_question_points(struct test_points *points, const struct checked *k, uint32_t i)
{
    const struct design *d = &k->design[i];
    struct questions all = design_status(k, i) == STATUS_GOOD ? (struct questions){0} : questions_of(d);
    for (struct question *q = all.list.row; q < LIST_END(&all.list); q++) {
        struct question_words *w = &q->words;
        struct text test = PHRASE("{}: {}", &k->name[i], &w->asks);
        struct text detail = PHRASE("[{}\n][{}\n][  {}\n][{}\n][  {}\n]", &w->ending, &w->no.words, &w->no.line,
                                    &w->yes.words, &w->yes.line);
        struct text again = q->has_run ? cell_command(k, d, &q->run) : (struct text){0};
        test_points_add(points, &(struct test_point){k->l->file.path, text_c(&test), STATUS_WRONG, text_c(&w->asks),
                                                     text_c(&detail), again.n > 0 ? text_c(&again) : NULL,
                                                     .severity = SEVERITY_NONE});
        text_done(&points->body, &test);
        text_done(&points->body, &detail);
        text_done(&points->body, &again);
    }
    points->body.failed |= all.arena.failed;
    questions_free(&all);
}

void checked_points(struct test_points *points, const struct checked *k)
{
    for (uint32_t i = 0; i < k->n; i++)
        for (uint32_t row = 0; !row_is_takeover(row); row++)
            if (cell_was_tried(k->design[i].cell[row].kind))
                add_point(points, k, i, row);
    for (uint32_t i = 0; i < k->n; i++) {
        add_requirements_point(points, k, i);
        add_question_points(points, k, i);
    }
    test_points_end_file(points, k->l->file.path);
}

void checked_junit(struct text *t, const struct checked *k)
{
    struct test_points points = {.format = FORMAT_JUNIT};
    checked_points(&points, k);
    test_points_put(t, &points);
    test_points_free(&points);
}
