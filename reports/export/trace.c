/* SPDX-License-Identifier: MIT
 *
 * trace.c - see trace.h.
 */
#include "reports/export/trace.h"

#include "reports/export/export.h"
#include "reports/text/node_words.h"
#include "reports/text/template.h"
#include "reports/verdict/lease_words.h"

#include <string.h>

static void head(struct text *t, const struct outcome_file *f, const struct run *r)
{
    SAY(t, "scenario {:quoted}\ncase {}\n\n", scenario_title(f->scenario), r->c->name);
}

/* The marks of what the record broke; a sign that the case does not name is a sign, not a violation. */
static void marks(struct text *t, const struct run *r, uint32_t record, size_t indent)
{
    static const char *const word[] = {"^ violates ", "^ violates ", "^ and then violates ", "^ warning "};
    for (uint32_t i = 0; i < r->n_violations; i++) {
        const struct violation *v = &r->violation[i];
        if (v->record != record)
            continue;
        text_repeat(t, ' ', indent);
        text_style(t, !violation_is_failure(r, i) ? STYLE_DIM : STYLE_BAD);
        SAY(t, "{}{}", word[outcome_emphasis(r, i)], outcome_violation(r, i));
        text_style(t, STYLE_PLAIN);
        text_char(t, '\n');
    }
}

static bool is_broken(const struct run *r, uint32_t record)
{
    for (uint32_t i = 0; i < r->n_violations; i++)
        if (r->violation[i].record == record)
            return true;
    return false;
}

/* The verdict, with the names of what was broken by it, and what stays undecided. */
static void foot(struct text *t, const struct outcome_file *f, const struct run *r)
{
    SAY(t, "\nverdict {}[ {}]", verdict_name[outcome_verdict(r)], outcome_always(r));
    for (uint32_t i = 0, n = 0; r->verdict == VERDICT_VIOLATES && i < r->n_violations; i++)
        if (run_counts(r, i))
            SAY(t, "[? and] {}", n++ > 0, rule_of(&r->c->model, r->violation[i].invariant)->name);
    SAY(t, "[ ({})]", outcome_judgement(r));
    if (r->verdict == VERDICT_ERROR) {
        text_add(t, ": ");
        outcome_error(t, f, r);
        text_char(t, '\n');
        outcome_error_line(t, f, r, 4);
    } else {
        text_char(t, '\n');
    }
    for (uint32_t i = 0; i < r->n_undecided; i++) {
        text_add(t, "undecided ");
        outcome_open(t, r, &r->undecided[i]);
        text_char(t, '\n');
    }
    SAY(t, "digest {:digest}\n", r->digest);
}

static bool is_shown(const struct run *r, const struct record *records, uint32_t i, bool notes)
{
    bool says_little = line_is_note(&r->c->sim, &records[i]) || line_is_echo(&r->c->sim, records, &records[i]);
    return notes || !says_little || is_broken(r, i + 1);
}

void trace_text(struct text *t, const struct outcome_file *f, const struct run *r, bool notes)
{
    uint32_t n;
    const struct record *records = sim_trace(r->sim, &n);
    size_t width = LINE_TIME_WIDTH;
    for (uint32_t i = 0; i < n; i++)
        if (is_shown(r, records, i, notes))
            width = line_wider(width, records[i].at);
    head(t, f, r);
    for (uint32_t i = 0; i < n; i++) {
        if (!is_shown(r, records, i, notes))
            continue;
        line_record(t, &r->c->sim, &records[i], width);
        SAY(t, "[ ({})]", exact_message_fields(&r->c->model, &records[i]));
        text_add(t, lease_shortened(r, &records[i]) ? "  # the lease gets shorter\n" : "\n");
        marks(t, r, i + 1, width + 2);
    }
    foot(t, f, r);
}

void trace_export(struct text *t, const struct outcome_file *f, const struct run *r, enum format format, bool notes,
                  struct story story)
{
    struct exported x;
    if (!export_open(&x, f, r)) {
        t->failed = true;
        return;
    }
    ASSERT(format_table[format].write != NULL);
    x.notes = notes;
    x.story = story;
    format_table[format].write(t, &x);
    export_close(&x);
}

/* --- decision points --------------------------------------------------------------------------- */

static int64_t point_field(const struct run *r, const struct record *one, const char *name)
{
    return line_field(&r->c->sim, one, name).v;
}

static void point(struct text *t, const struct run *r, const struct record *one)
{
    const struct sim_plan *plan = &r->c->sim;
    int64_t kind = point_field(r, one, "kind"), what = point_field(r, one, "what");
    if (kind == CHOICE_BEFORE || kind == CHOICE_AFTER) {
        ASSERT(what >= 0 && (uint32_t)what < plan->n_verbs);
        SAY(t, "[?before|after] {actor} {}[ {object}]", plan, one, kind == CHOICE_BEFORE, plan->verbs[what].name);
    } else if (kind == CHOICE_RESUME) {
        SAY(t, "{actor} resumes", plan, one);
    } else {
        SAY(t, "[?delay ]{actor} -> [{object}]", plan, one, kind == CHOICE_DELAY);
    }
    text_add(t, " #");
    text_i64(t, point_field(r, one, "#"));
}

void trace_points(struct text *t, const struct outcome_file *f, const struct run *r)
{
    uint32_t n, count = 0;
    const struct record *records = sim_trace(r->sim, &n);
    size_t width = LINE_TIME_WIDTH;
    for (uint32_t i = 0; i < n; i++)
        if (records[i].verb == V_CHOICE)
            width = line_wider(width, records[i].at);
    head(t, f, r);
    for (uint32_t i = 0; i < n; i++) {
        if (records[i].verb != V_CHOICE)
            continue;
        count++;
        line_time(t, records[i].at, width);
        text_add(t, "  ");
        point(t, r, &records[i]);
        text_char(t, '\n');
    }
    SAY(t, "\n{#decision point|decision points}\n", count);
}
