/* SPDX-License-Identifier: MIT
 *
 * design_lines.c - where one fault breaks a design, and which of its lines never ran: as HTML, and for lcov.
 */
#include <stdlib.h>
#include <string.h>

#include "reports/survey/survey.h"
#include "reports/text/html.h"
#include "reports/text/template.h"
#include "reports/verdict/problem.h"

/* NULL: no memory, and t says so. */
static struct line_facts *facts_of(struct text *t, const struct design *d)
{
    struct line_facts *facts = malloc(LINES_MAX * sizeof *facts);
    if (facts != NULL && design_lines(d, facts))
        return facts;
    t->failed = true;
    free(facts);
    return NULL;
}

/* If the run without faults was not searched, no line is known to have been left out. */
static bool has_run(const struct design *d)
{
    return d->known >> ROW_NONE & 1 && d->cell[ROW_NONE].kind != CELL_UNDECIDED;
}

/* --- as HTML ------------------------------------------------------------------------------------------------- */

static struct text nouns_of(uint32_t rows)
{
    struct text t = {0};
    for (uint32_t row = 0; row < ROWS; row++)
        if (rows >> row & 1)
            SAY(&t, "[?[?, | or ]]{}", t.n > 0, rows >> row > 1, row_words[row].noun);
    return t;
}

/* How much of a line is left without its comment. `#2` counts a step, and is none. */
static size_t without_comment(const char *line, size_t n)
{
    bool quoted = false;
    size_t end = 0;
    for (size_t i = 0; i < n; i++) {
        if (line[i] == '#' && !quoted && !(i + 1 < n && line[i + 1] >= '0' && line[i + 1] <= '9'))
            break;
        quoted ^= line[i] == '"';
        i += quoted && line[i] == '\\' && i + 1 < n;
        end = line[i] == ' ' || line[i] == '\t' ? end : i + 1;
    }
    return end;
}

static void add_line(struct text *t, const struct design *d, uint32_t number, const char *line, size_t n,
                     const struct line_facts *f)
{
    bool never = f->ran == 0 && has_run(d), open = f->open != 0 && d->cell[ROW_NONE].kind != CELL_HARM;
    enum finding_kind kind = !f->is_step || never            ? CELL_ABSENT
                             : f->harmful != 0               ? CELL_HARM
                             : open                          ? CELL_UNDECIDED
                             : f->tried == 0 || f->open != 0 ? CELL_NOT_TRIED
                                                             : CELL_SAFE;
    SAY(t, "<tr class=\"{}\"><td>{}</td><td><code>", f->is_step ? cell_looks[kind].class : "head", number);
    html_bytes(t, line, without_comment(line, n));
    text_add(t, "</code></td><td>");
    if (kind == CELL_HARM)
        SAY(t, "{} {} here does harm[; undecided for {}]", cell_looks[kind].sign, nouns_of(f->harmful),
            nouns_of(f->open));
    else if (kind == CELL_UNDECIDED)
        SAY(t, "{} undecided for {}", cell_looks[kind].sign, nouns_of(f->open));
    else if (kind == CELL_SAFE)
        SAY(t, "<span role=\"img\" aria-label=\"no harm\">{}</span>", cell_looks[kind].sign);
    else if (f->is_step && never)
        SAY(t, "{} no schedule ran it", cell_looks[kind].sign);
    text_add(t, "</td></tr>\n");
}

/* Harm that the lines cannot show. */
static void add_others(struct text *t, const struct design *d, uint32_t shown)
{
    uint32_t rows = 0;
    for (uint32_t row = ROW_NONE + 1; row < ROW_OWN_FAULTS; row++)
        rows |= (uint32_t)(d->cell[row].kind == CELL_HARM) << row;
    SAY(t, "[?<p>It breaks with no fault at all, so no line is to blame for one.</p>\n]",
        d->cell[ROW_NONE].kind == CELL_HARM);
    SAY(t, "[<p>These do harm too, at no particular line: {:html}.</p>\n]", rows_text(rows & ~shown));
}

/* It shows the design's steps, each program with its first line. Lines of other cases are left out. */
void design_lines_html(struct text *t, const struct checked *k, uint32_t design)
{
    const struct design *d = &k->design[design];
    const struct outcome_file *file = &k->l->file;
    struct line_facts *facts = facts_of(t, d);
    const char *head = NULL;
    uint32_t shown = 0, head_number = 0;
    size_t n = 0, head_n = 0;
    SAY(t, "<div class=\"steps\">\n<h3>[?Where one fault breaks it|Its lines]</h3>\n<table><tbody>\n",
        design_worst_single(d) == CELL_HARM);
    for (uint32_t number = 1; facts != NULL && number < LINES_MAX; number++) {
        const char *line = problem_source_line(file->source, file->n, number, &n);
        if (line == NULL)
            break;
        bool begins = n > 0 && strchr(" \t#", *line) == NULL;
        if (facts[number].is_step && head != NULL && !begins)
            add_line(t, d, head_number, head, head_n, &facts[head_number]);
        if (facts[number].is_step)
            add_line(t, d, number, line, n, &facts[number]);
        head = facts[number].is_step ? NULL : begins ? line : head;
        head_n = begins ? n : head_n;
        head_number = begins ? number : head_number;
        shown |= facts[number].harmful;
    }
    text_add(t, "</tbody></table>\n");
    add_others(t, d, shown);
    SAY(t, "[?<p>Only the first {} lines are shown.</p>\n]</div>\n",
        problem_source_line(file->source, file->n, LINES_MAX, &n) != NULL, LINES_MAX - 1);
    free(facts);
}

/* --- for lcov ------------------------------------------------------------------------------------------------ */

/* A test's name: letters, digits and '_'. */
void covered_test(struct text *t, const char *path)
{
    for (const char *s = path; *s != '\0'; s++) {
        bool good = (*s >= 'a' && *s <= 'z') || (*s >= 'A' && *s <= 'Z') || (*s >= '0' && *s <= '9');
        text_bytes(t, good ? s : "_", 1);
    }
}

static uint32_t count_rows(uint32_t rows)
{
    uint32_t n = 0;
    for (; rows != 0; rows &= rows - 1)
        n++;
    return n;
}

/* Each kind of fault is a branch of the line. It is taken if the design survives that fault there. */
static void add_branches(struct text *t, uint32_t design, const struct line_facts *facts)
{
    uint32_t found = 0, hit = 0;
    for (const struct line_facts *f = facts; f < facts + LINES_MAX; f++)
        for (uint32_t row = 0; row < ROWS && f->ran != 0; row++) {
            bool open = f->open >> row & 1, survives = !open && !(f->harmful >> row & 1);
            if (f->tried >> row & 1)
                SAY(t, "BRDA:{},{},{},[?-|[?1|0]]\n", f - facts, design, row - ROW_WORKER_PAUSES, open, survives);
            found += f->tried >> row & 1;
            hit += f->tried >> row & survives;
        }
    SAY(t, "BRF:{}\nBRH:{}\n", found, hit);
}

void design_lines_info(struct text *t, const struct checked *k)
{
    char place[PLACE_BYTES];
    for (uint32_t i = 0; i < k->n && strcmp(k->l->file.path, "-") != 0 && strchr(k->l->file.path, '\n') == NULL; i++) {
        struct line_facts *facts = has_run(&k->design[i]) ? facts_of(t, &k->design[i]) : NULL;
        struct text name = PHRASE("{}", &k->name[i]);
        uint32_t found = 0, hit = 0;
        if (facts != NULL) {
            text_add(t, "TN:");
            covered_test(t, text_c(&name));
            SAY(t, "\nSF:{}\n", file_on_disk(k->l->file.path, place));
            add_branches(t, i, facts);
            for (uint32_t line = 1; line < LINES_MAX; line++) {
                SAY(t, "[?DA:{},{}\n]", facts[line].is_step, line, count_rows(facts[line].ran));
                found += facts[line].is_step;
                hit += facts[line].ran != 0;
            }
            SAY(t, "LF:{}\nLH:{}\nend_of_record\n", found, hit);
        }
        text_done(t, &name);
        free(facts);
    }
}
