/* SPDX-License-Identifier: MIT
 *
 * protocol_check.c - a protocol file on its own: recognises it, checks it and describes it.
 *
 * The check appends a small scenario that uses every action, once with the defaults and once for each choice
 * and each parameter that may be left out.
 */
#include <stdlib.h>

#include "scenarios/src/language/expansion/expand.h"
#include "scenarios/src/language/syntax/print.h"

static bool has_line(const char *text, size_t n, const char *word)
{
    size_t length = strlen(word);
    for (size_t at = 0; at + length < n;) {
        if (text[at] == word[0] && memcmp(text + at, word, length) == 0 &&
            (text[at + length] == ' ' || text[at + length] == '\t'))
            return true;
        const char *end = memchr(text + at, '\n', n - at);
        at = end == NULL ? n : (size_t)(end - text) + 1;
    }
    return false;
}

bool text_is_protocol(const char *text, size_t n)
{
    return !has_line(text, n, "case") && !has_line(text, n, "scenario") && !has_line(text, n, "node") &&
           has_line(text, n, "protocol");
}

static void out_pair(struct text *o, const char *first, const char *second)
{
    text_add(o, first);
    text_add(o, second);
}

static void write_program(struct text *o, const struct protocol *p)
{
    static const char *const steps[][2] = {{"acquire", "acquire it"},
                                           {"renew", "keep it"},
                                           {"release", "release it"},
                                           {"enqueue", "enqueue it \"b\""},
                                           {"claim", "claim it as job"},
                                           {"keep", "keep job"},
                                           {"heartbeat", "heartbeat job"},
                                           {"check", "check job"},
                                           {"complete", "complete job"},
                                           {"fail", "fail job"},
                                           {"reap", "reap it"}};
    out_pair(o, p->is_queue ? "\n  job \"a\"" : "", "\nnode its-user\nits-user:");
    text_add(o, p->is_server ? "\n  ping it" : "");
    for (size_t i = 0; i < sizeof steps / sizeof *steps; i++)
        if (protocol_has(p, steps[i][0]))
            out_pair(o, "\n  ", steps[i][1]);
}

/* Compiles the protocol with parameter number `chosen` (NONE32: none) set to `choice`. An error in the appended
 * scenario is shown at the protocol's first line. */
static void check_with(const struct protocol *p, uint32_t chosen, const char *choice, struct diags *d)
{
    struct text o = {0};
    if (d->total > 0 || d->no_memory)
        return;
    out_pair(&o, p->src->text, "\ncase plain holds\nuntil 1m\n");
    out_pair(&o, protocol_kind(p), " it ");
    out_pair(&o, p->name, p->is_server ? " replicas 3" : "");
    for (uint32_t i = 0; i < p->parameters.n; i++) {
        const struct parameter *row = &p->parameters.row[i];
        if (i != chosen && (row->optional || row->fallback != NULL))
            continue;
        out_pair(&o, " ", row->name);
        if (row->kind == BIND_NAME || row->kind == BIND_NAMES)
            out_pair(&o, " its-", row->name);
        else
            out_pair(&o, " ", i == chosen ? choice : parameter_example(row));
    }
    write_program(&o, p);
    if (!o.failed)
        scenario_check_protocol(o.bytes, o.n, d);
    d->no_memory |= o.failed;
    text_free(&o);
    for (uint32_t i = 0; i < d->n; i++)
        if (d->row[i].line > p->src->starts.n) {
            d->row[i].line = p->src->lines.row[p->line].number;
            d->row[i].column = d->row[i].length = 1;
        }
}

static void check(const struct protocol *p, struct diags *d)
{
    check_with(p, NONE32, "", d);
    for (uint32_t i = 0; i < p->parameters.n; i++) {
        const struct parameter *row = &p->parameters.row[i];
        if (row->optional)
            check_with(p, i, parameter_example(row), d);
        for (uint32_t k = 0; k < row->choices.n; k++)
            check_with(p, i, row->choices.row[k], d);
    }
}

static void describe(struct text *o, const struct protocol *p)
{
    out_pair(o, "  ", protocol_kind(p));
    out_pair(o, " NAME ", p->name);
    out_pair(o, p->title[0] == '\0' ? "" : ": ", p->title);
    text_add(o, p->is_server ? "\n      replicas NUMBER" : "");
    for (const struct line *line = &p->src->lines.row[p->line + 1]; line < p->src->lines.row + p->body; line++) {
        if (line->n == 0)
            continue;
        text_add(o, "\n      ");
        out_tokens(o, source_start(p->src, line), source_start(p->src, line) + line->n);
        if (line->comment != NULL)
            out_pair(o, "  ", line->comment);
    }
    text_add(o, "\n");
}

char *protocol_file_text(const char *text, size_t n, enum protocol_text what, struct diags *d)
{
    struct scenario s = {0};
    struct text o = {0};
    *d = (struct diags){0};
    protocol_file_read(&s, "", text, n, 0, d);
    for (const struct protocol *p = s.protocols; p != NULL && d->total == 0 && !s.arena.failed; p = p->next) {
        if (what != PROTOCOL_SUMMARY)
            check(p, d);
        if (what != PROTOCOL_CANONICAL)
            describe(&o, p);
        for (uint32_t i = 0; what == PROTOCOL_CANONICAL && p->next == NULL && i < p->src->lines.n; i++)
            out_line(&o, p->src, &p->src->lines.row[i]);
    }
    char *result = text_detach(&o, NULL);
    d->no_memory |= s.arena.failed || result == NULL;
    arena_free(&s.arena);
    if (d->total == 0 && !d->no_memory)
        return result;
    free(result);
    return NULL;
}
