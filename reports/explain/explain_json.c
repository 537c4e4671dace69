/* SPDX-License-Identifier: MIT
 *
 * explain_json.c - an explanation as one JSON object, on one line.
 *
 *     {"v":1,"file":..,"scenario":.., the fields of description.h,
 *      "explains":"rule","invariant":"no-stale-write","at_ns":..,"story":..,"replays":62,
 *      "lost_writes":[{"writer":"app","of":"orders/7","acknowledged_by":"db.1","at_ns":..,"record":6,
 *                      "never_on":["db.2"],"left_on":["db.1"]}],      only in a file with replicas
 *      "cause":{"kind":"lost state","text":..,"record":31,"gate":"save-vote","line":68},      only if one is known
 *      "chain":[{"record":2,"why":"cause","told":true}, ..],           record: its index, as `trace --json` counts
 *      "faults":[{"line":25,"came":true,"at_ns":..,"need":"needed","other_line":null,
 *                 "windows":[{"of":"length","own":12000000000,"tried":[[10000000000,"holds"], ..]}]}],
 *      "gates":[{"gate":"store-token","outcome":"holds","same_trace":false}, ..],
 *      "no_return_line":25,
 *      "lines":[{"part":"faults","text":..,"record":null,"outcome":"holds","invariant":null,"case":..,"command":..}]}
 *
 * A line of the part "chain" has a record, a "remark" and perhaps the "source" of its statement. Between those stand
 * lines of the part "step", which have no record: a `let`, an `if` or a `wait` makes no event.
 *
 * A value of a window is in nanoseconds, of a rate in parts in 10^9; null: without end. Outcomes: "holds", "same" (the
 * invariant that is explained breaks), "other", "no end", "long"
 * (not followed to its end), "impossible", "unasked".
 */
#include "reports/explain/explain.h"

#include "reports/explain/explain_part.h"
#include "reports/text/json.h"
#include "reports/verdict/description.h"
#include "reports/verdict/diagnosis_words.h"

static const char *const outcome_word[] = {"unasked", "holds", "same", "other", "no end", "long", "impossible"};
static const char *const explains_word[] = {"rule", "always", "expectation", "end", "nothing"};
static const char *const why_word[] = {"broke", "conflict", "cause", "state", "absence"};
static const char *const need_word[] = {"unasked", "needed", "not needed", "either"};
static const char *const window_word[] = {"length", "amount", "rate", "time", "moment", "message"};

static void key_invariant(struct text *t, const struct explanation *x, uint32_t invariant)
{
    if (invariant < RULES)
        JSON_FIELDS(t, "invariant", rule_of(&x->c->model, invariant)->name);
    else if (invariant == NONE32)
        JSON_FIELDS(t, "invariant", JSON_NULL);
    else
        JSON_FIELDS(t, "invariant", PHRASE("always {}", x->c->expectations[invariant - RULES].line));
}

static void add_chain(struct text *t, const struct explanation *x)
{
    json_open(t, "chain", '[');
    for (uint32_t i = 0; i < x->n_links; i++) {
        if (x->link[i].record == 0)
            continue;
        JSON_BEGIN(t, "record", x->link[i].record - 1, "why", why_word[x->link[i].why]);
        text_key_bool(t, "told", x->link[i].told);
        text_char(t, '}');
    }
    text_char(t, ']');
}

/* The line of a fault; NONE32: null. */
static void key_line(struct text *t, const char *key, const struct explanation *x, uint32_t fault)
{
    uint32_t line = fault == NONE32 ? NONE32 : x->fault[fault].line;
    json_number_or_null(t, key, line != NONE32, line);
}

static void add_window(struct text *t, const struct scanned *w, uint32_t of)
{
    JSON_BEGIN(t, "of", window_word[of], "own", (uint64_t)w->own);
    json_open(t, "tried", '[');
    for (uint32_t i = 0; i < w->n; i++) {
        if (w->tried[i].value == NS_NEVER)
            JSON_ARRAY(t, JSON_NULL, outcome_word[w->tried[i].replay.end]);
        else
            JSON_ARRAY(t, w->tried[i].value, outcome_word[w->tried[i].replay.end]);
    }
    text_add(t, "]}");
}

static void add_faults(struct text *t, const struct explanation *x)
{
    json_open(t, "faults", '[');
    for (uint32_t i = 0; i < x->n_faults; i++) {
        const struct fault_fact *f = &x->fault[i];
        text_comma(t);
        text_char(t, '{');
        key_line(t, "line", x, i);
        text_key_bool(t, "came", f->came);
        json_number_or_null(t, "at_ns", f->came, f->at);
        JSON_FIELDS(t, "need", need_word[f->need]);
        key_line(t, "other_line", x, f->need == NEED_EITHER ? f->other : NONE32);
        json_open(t, "windows", '[');
        for (uint32_t of = 0; of < WINDOWS; of++)
            if (f->window[of].n > 0)
                add_window(t, &f->window[of], of);
        text_add(t, "]}");
    }
    text_char(t, ']');
}

static void add_gates(struct text *t, const struct explanation *x)
{
    json_open(t, "gates", '[');
    for (uint32_t i = 0; i < x->n_gates; i++) {
        JSON_BEGIN(t, "gate", scenario_gate_name(x->scenario, x->gate[i].gate), "outcome",
                   outcome_word[x->gate[i].replay.end]);
        text_key_bool(t, "same_trace", x->gate[i].replay.same_trace);
        text_char(t, '}');
    }
    text_char(t, ']');
}

static void add_line(struct text *t, const struct telling *k, const struct told *row)
{
    const struct explanation *x = k->x;
    bool is_step = row->kind == TOLD_EVENT && row->record == 0;
    JSON_BEGIN(t, "part", is_step ? "step" : told_part_name[row->part], "text",
               row->kind == TOLD_EVENT ? &row->event : &row->words);
    if (row->record != 0)
        JSON_FIELDS(t, "record", row->record - 1);
    if (row->kind == TOLD_EVENT)
        JSON_FIELDS(t, "at_ns", row->at, "remark", &row->words);
    if (row->source.n > 0)
        JSON_FIELDS(t, "source", &row->source);
    if (row->replay != NULL) {
        JSON_FIELDS(t, "outcome", outcome_word[row->replay->end]);
        key_invariant(t, x, replay_breaks(row->replay) ? row->replay->invariant : NONE32);
        JSON_FIELDS(t, "case", scenario_case_name(x->scenario, row->case_index), "command", &row->command);
    }
    text_char(t, '}');
}

void explain_json(struct text *t, const struct telling *k)
{
    const struct explanation *x = k->x;
    description_begin(t, k->file->path, x->scenario);
    description_fields(t, k->file, x->run);
    JSON_FIELDS(t, "explains", explains_word[x->what]);
    key_invariant(t, x, x->invariant);
    if (x->what == EXPLAINED_RULE)
        JSON_FIELDS(t, "at_ns", x->run->violation[x->index].at);
    JSON_FIELDS(t, "story", &k->story, "replays", x->replays);
    if (x->c->model.n_replicas > 0)
        explain_json_lost(t, x);
    explain_json_cause(t, k);
    diagnosis_json(t, told_diagnosis(x));
    add_chain(t, x);
    add_faults(t, x);
    add_gates(t, x);
    key_line(t, "no_return_line", x, x->no_return);
    json_open(t, "lines", '[');
    for (uint32_t i = 0; i < k->n; i++)
        add_line(t, k, &k->row[i]);
    text_add(t, "]}\n");
    t->failed = t->failed || k->failed;
}
