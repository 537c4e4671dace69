/* SPDX-License-Identifier: MIT
 *
 * coverage_own.c - coverage of the safeguards ("gates") that scenario files declare themselves.
 *
 * Unlike a built-in gate, such a gate has no conditions to count. So we count the cases that have it on and off:
 *
 *     saved-vote of election.fence: on in 1 case (0 failing), off in 2 cases (2 failing)
 *
 * In a bit set of gates, a file's own gate i has the bit GATES + i. The template syntax of SAY() and PHRASE() is in
 * reports/text/template.h.
 */
#include "reports/counts/coverage.h"
#include "reports/text/json.h"

void coverage_own_count(struct covered_file *f, const struct run *r)
{
    for (uint32_t i = 0; i < f->own_gates.n; i++) {
        struct covered_cases *count = r->c->model.removed >> (GATES + i) & 1 ? &f->off[i] : &f->on[i];
        count->cases++;
        count->failing += r->verdict == VERDICT_VIOLATES;
    }
}

static struct text cases(const struct covered_cases *count)
{
    return PHRASE("[?no case|{#case|cases} ({} failing)]", count->cases == 0, count->cases, count->failing);
}

/* The template gets the gate, its file, the cases with it and those without it. */
static struct text rows(const struct covered *c, const char *row)
{
    struct text t = {0};
    for (uint32_t k = 0; k < c->n_files; k++) {
        const struct covered_file *f = &c->file[k];
        for (uint32_t i = 0; i < f->own_gates.n; i++)
            SAY(&t, row, f->own_gates.name[i], f->path, cases(&f->on[i]), cases(&f->off[i]));
    }
    return t;
}

void coverage_own_text(struct text *t, const struct covered *c)
{
    SAY(t, "[safeguards that the files declare\n{}]", rows(c, "  {} of {:shown}: on in {}, off in {}\n"));
}

void coverage_own_html(struct text *t, const struct covered *c)
{
    SAY(t, "[<h2>Safeguards that the files declare</h2>\n<ul>\n{}</ul>\n]",
        rows(c, "<li><b>{}</b> of {:html}: on in {}, off in {}</li>\n"));
}

void coverage_own_json(struct text *t, const struct covered *c)
{
    json_open(t, "own_gates", '[');
    for (uint32_t k = 0; k < c->n_files; k++) {
        const struct covered_file *f = &c->file[k];
        for (uint32_t i = 0; i < f->own_gates.n; i++) {
            JSON_BEGIN(t, "gate", f->own_gates.name[i], "file", f->path);
            JSON_FIELDS(t, "on", f->on[i].cases, "on_failing", f->on[i].failing);
            JSON_FIELDS(t, "off", f->off[i].cases, "off_failing", f->off[i].failing);
            text_char(t, '}');
        }
    }
    text_char(t, ']');
}
