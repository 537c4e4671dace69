/* SPDX-License-Identifier: MIT
 *
 * hidden_run.c - see hidden_run.h.
 */
#include "reports/site/hidden_run.h"

#include "reports/embedded.h"
#include "scenarios/src/language/syntax/hints.h"
#include "scenarios/src/language/syntax/tree.h"

#define RUN "run "

const char *hidden_runs_of(const char *lesson)
{
    for (uint32_t i = 0; i < hidden_runs_n; i++)
        if (strcmp(hidden_runs[i].name, lesson) == 0)
            return hidden_runs[i].text;
    return "";
}

static size_t line_length(const char *line) { return strcspn(line, "\n"); }

static const char *line_after(const char *line)
{
    line += line_length(line);
    return *line == '\n' ? line + 1 : line;
}

static bool ends_run(const char *line) { return *line == '\0' || strncmp(line, RUN, strlen(RUN)) == 0; }

static void add_line(struct text *t, const char *line, size_t n)
{
    text_bytes(t, line, n);
    text_char(t, '\n');
}

/* A lesson that is being copied. */
struct copy {
    struct text *out;
    const struct scenario *lesson;
    const char *answer;
    const char *left_out; /* unindented lines that begin with one of these words are dropped */
    uint32_t next;        /* the index of the next line to copy */
};

/* Expectations are always dropped. `at most` is a limit and not a fault, so it always stays. */
static bool is_left_out(const struct copy *c, const struct line *line)
{
    const struct token *t = line_start(c->lesson, line);
    return line->depth == 0 && t->kind == T_WORD && !token_is(&t[1], "most") &&
           (word_among(t->text, c->left_out) || line_expects(t));
}

/* Copies lines up to the line `wanted`, which it skips. If there is no such line, it copies the rest and returns
 * false. */
static bool copy_until(struct copy *c, const char *wanted)
{
    while (c->next < c->lesson->src.lines.n) {
        uint32_t i = c->next++;
        const struct line *line = &c->lesson->src.lines.row[i];
        size_t n = 0;
        const char *text = scenario_line(c->lesson, line->number, &n);
        if (line->n == 0)
            continue;
        if (i == c->lesson->change) {
            for (const char *answer = c->answer; *answer != '\0'; answer = line_after(answer)) {
                text_repeat(c->out, ' ', line->indent);
                add_line(c->out, answer, line_length(answer));
            }
            c->next = line->end;
        } else if (is_left_out(c, line)) {
            c->next = line->end;
        } else if (wanted != NULL && line_length(wanted) == n && memcmp(wanted, text, n) == 0) {
            return true;
        } else {
            add_line(c->out, text, n);
        }
    }
    return false;
}

bool hidden_run_next(struct hidden_run *h, const char **runs, const struct scenario *lesson, const char *answer)
{
    struct copy c = {.out = &h->source, .lesson = unexpanded(lesson), .answer = answer, .left_out = "ask may"};
    const char *line = *runs;
    while (!ends_run(line))
        line = line_after(line);
    if (*line == '\0')
        return false;
    text_clear(&h->hint);
    text_clear(&h->source);
    text_bytes(&h->hint, line + strlen(RUN), line_length(line) - strlen(RUN));
    h->fits = true;
    for (line = line_after(line); !ends_run(line); line = line_after(line)) {
        if (*line == '-') {
            h->fits &= copy_until(&c, line + 1);
        } else if (*line == '+') {
            add_line(&h->source, line + 1, line_length(line + 1));
        } else if (*line != '#' && *line != '\n') {
            (void)copy_until(&c, NULL);
            add_line(&h->source, line, line_length(line));
        }
    }
    (void)copy_until(&c, NULL);
    *runs = line;
    return true;
}

void hidden_search_source(struct text *out, const struct scenario *lesson, const char *answer, bool has_own_faults)
{
    struct copy c = {out, unexpanded(lesson), answer, has_own_faults ? "ask" : "ask at before after", 0};
    (void)copy_until(&c, NULL);
}

void hidden_run_free(struct hidden_run *h)
{
    text_free(&h->hint);
    text_free(&h->source);
}
