/* SPDX-License-Identifier: MIT
 *
 * lesson_report.c - see lesson_report.h.
 */
#include "reports/site/lesson_report.h"

#include "reports/embedded.h"
#include "reports/export/export.h"
#include "reports/page/page.h"
#include "reports/search/looking.h"
#include "reports/site/lesson_key.h"
#include "reports/site/lesson_page.h"
#include "reports/site/report.h"
#include "reports/text/html.h"
#include "reports/text/prose.h"
#include "reports/text/template.h"
#include "scenarios/src/embedded.h"
#include "sim/base/arena.h"

#include <stdlib.h>
#include <string.h>

#define PLAYGROUND "playground.html"
#define DOT " &middot; "

/* --- one lesson ---------------------------------------------------------------------------------- */

/* The name of one more page of the lesson; NULL: no memory. */
static const char *page_name(struct lesson_report *x, const char *root, const char *path, const char *ending)
{
    struct text name = {0};
    lesson_beside(&name, path, ending);
    const char *page = name.failed ? NULL : folder_name(x->names, root, text_c(&name));
    text_free(&name);
    return page;
}

static const char *in_folder(const char *name)
{
    const char *last = strrchr(name, '/');
    return last == NULL ? name : last + 1;
}

void lesson_handout_name(struct text *t, const char *run)
{
    text_bytes(t, in_folder(run), strlen(in_folder(run)) - strlen("html"));
    text_add(t, "fence");
}

static int write_handout(const struct lesson_report *x, const struct loaded *l, const char *run)
{
    struct text name = PHRASE("{}/", x->o->output), t = {0};
    text_bytes(&name, run, (size_t)(in_folder(run) - run));
    lesson_handout_name(&name, run);
    page_source(&t, &l->file);
    const char *file = text_c(&name);
    int status = name.failed || t.failed ? front_no_memory() : front_write_new(file, t.bytes, t.n);
    text_free(&name);
    text_free(&t);
    return status;
}

/* Room for one more row, which counts once its lesson has run; NULL: no memory. */
static struct lesson_row *new_row(struct lesson_report *x)
{
    if (!LIST_ROOM(x->row, x->n, x->capacity))
        return NULL;
    x->row[x->n] = (struct lesson_row){0};
    return &x->row[x->n];
}

/* The first case that is to stay as it is; where there is none, the one to mend. */
static uint32_t case_before(const struct scenario *s)
{
    for (uint32_t i = 0; i < scenario_cases(s); i++)
        if ((int32_t)i != scenario_to_mend(s))
            return i;
    return (uint32_t)scenario_to_mend(s);
}

/* Each is folded away under its heading. */
static void add_plans(struct text *t, const char *words, size_t n)
{
    static const char *const headings[] = {"A plan for 90 minutes", "A second class, on consensus"};
    for (size_t i = 0; i < sizeof headings / sizeof *headings; i++) {
        struct text plan = {0};
        prose_add(&plan, words, n, headings[i]);
        if (plan.n > 0)
            SAY(t, "<details><summary>{}</summary>\n{}</details>\n", headings[i], &plan);
        text_done(t, &plan);
    }
}

static int read_course(struct lesson_report *x, const char *path)
{
    struct text folder = {0};
    char *words = NULL;
    size_t n = 0;
    text_bytes(&folder, path, (size_t)(in_folder(path) - path));
    int status = lesson_read_beside(text_c(&folder), "README.md", &words, &n);
    if (words != NULL && x->plan.n == 0)
        add_plans(&x->plan, words, n);
    if (words != NULL && x->terms.n == 0)
        prose_add(&x->terms, words, n, "Terms");
    free(words);
    text_done(&x->plan, &folder);
    return x->plan.failed || x->terms.failed ? front_no_memory() : status;
}

static void put_entry(struct lesson_row *row, const struct lesson_page *page, const char *run)
{
    struct text *t = &row->entry;
    text_add(t, "<h2>");
    lesson_page_link(t, row->name[LESSON_READ], "", page->title);
    text_add(t, "</h2>\n");
    lesson_page_about(t, page);
    text_add(t, "<p class=\"source\">");
    lesson_page_link(t, run, LESSON_PROJECTOR, "Projector view");
    text_add(t, DOT);
    lesson_page_link(t, row->name[LESSON_WORKSHEET], "", "Worksheet");
    if (!page->students) {
        text_add(t, DOT);
        lesson_page_link(t, row->name[LESSON_ANSWERS], "", "Answers");
    }
    text_add(t, "</p>\n");
}

/* Empty unless --see names a playground. That has only the built-in lessons, and it has their solutions. */
static struct text playground_link(const struct options *o, const struct outcome_file *file, const char *from)
{
    struct text link = {0};
    bool is_built = false;
    for (uint32_t i = 0; i < o->n_links; i++)
        is_built |= strcmp(o->link[i].link, PLAYGROUND) == 0;
    for (uint32_t i = 0; i < lessons_n && is_built && !o->students; i++)
        if (lessons[i].n == file->n && memcmp(lessons[i].text, file->source, file->n) == 0) {
            report_link(&link, from, PLAYGROUND);
            SAY(&link, "#lesson={:link}", lessons[i].name);
            break;
        }
    return link;
}

/* All of its pages, from runs that were played. */
static int draw(struct lesson_row *row, const struct loaded *l, const struct run *before, const struct mended *m,
                const struct checked *table, const char *run, const struct options *o)
{
    struct text handout = {0}, playground = playground_link(o, &l->file, row->name[LESSON_READ]);
    lesson_handout_name(&handout, run);
    char *words;
    size_t n;
    int status = lesson_read_beside(l->file.path, ".md", &words, &n);
    if (words == NULL || !prose_title(&row->title, words, n))
        text_add(&row->title, scenario_title(l->scenario));
    struct lesson_page page = {.file = &l->file,
                               .path = o->students ? text_c(&handout) : export_path(l->file.path),
                               .before = before,
                               .mended = m->run,
                               .key = m->run == NULL ? NULL : m->line.bytes,
                               .words = words == NULL ? "" : words,
                               .n_words = words == NULL ? 0 : n,
                               .title = text_c(&row->title),
                               .run = in_folder(run),
                               .worksheet = in_folder(row->name[LESSON_WORKSHEET]),
                               .playground = playground.n > 0 ? text_c(&playground) : NULL,
                               .table = table,
                               .students = o->students};
    lesson_page_read(&row->article[LESSON_READ], &page);
    lesson_page_worksheet(&row->article[LESSON_WORKSHEET], &page);
    lesson_page_answers(&row->article[LESSON_ANSWERS], &page);
    put_entry(row, &page, run);
    prose_add(&row->topics, page.words, page.n_words, NULL);
    lesson_page_about(&row->topics, &page);
    text_done(&row->title, &handout);
    text_done(&row->title, &playground);
    free(words);
    return row->title.failed ? front_no_memory() : status;
}

static void show_progress(struct checked *k) { looking_progress("checking %s", in_folder(k->l->file.path)); }

/* The table of `check` for the case to mend. NULL: there is nothing to check, or *status says why. */
static struct checked *table_of(const struct loaded *l, const struct options *o, const struct mended *m, int *status)
{
    uint32_t to_mend = (uint32_t)scenario_to_mend(l->scenario);
    struct checked *k = checked_new(l, o);
    int opened = k == NULL ? front_no_memory() : checked_add(k, l->scenario, to_mend, "As it is");
    if (opened == STATUS_GOOD && m->run != NULL)
        opened = checked_add(k, m->l.scenario, to_mend, "With the fix");
    *status = front_worse(*status, opened);
    if (opened != STATUS_GOOD || !design_has_subject(k->design)) {
        checked_free(k);
        return NULL;
    }
    for (uint32_t i = 0; i < k->n; i++)
        design_leave_out(&k->design[i], ROW_SEVERAL);
    k->progress = show_progress;
    checked_work_out(k);
    looking_progress_end();
    return k;
}

int lesson_report_add(struct lesson_report *x, const struct loaded *l, const char *root, const char *path,
                      const char *run)
{
    static const char *const ending[LESSON_PARTS] = {"-lesson.fence", "-worksheet.fence", "-answers.fence"};
    struct lesson_row *row = new_row(x);
    if (row == NULL)
        return front_no_memory();
    for (int part = 0; part < LESSON_PARTS; part++) {
        row->name[part] = page_name(x, root, path, ending[part]);
        if (row->name[part] == NULL)
            return front_no_memory();
    }
    struct mended m = {0};
    int status = lesson_mend(&m, l, x->o, path);
    struct run *before = status < STATUS_WRONG ? report_play(l, case_before(l->scenario), &status) : NULL;
    if (before != NULL) {
        x->n++;
        row->run = run;
        struct checked *table = table_of(l, x->o, &m, &status);
        status = front_worse(status, draw(row, l, before, &m, table, run, x->o));
        checked_free(table);
        status = front_worse(status, read_course(x, path));
        if (x->o->students)
            status = front_worse(status, write_handout(x, l, run));
    }
    run_free(before);
    mended_free(&m);
    return status;
}

/* --- all of them --------------------------------------------------------------------------------- */

static int compare(const void *left, const void *right)
{
    const struct lesson_row *a = left, *b = right;
    return strcmp(a->name[LESSON_READ], b->name[LESSON_READ]); /* no two pages have one name */
}

static void append(struct text *t, const struct text *part)
{
    text_bytes(t, part->n > 0 ? part->bytes : "", part->n);
    t->failed = t->failed || part->failed;
}

static void link_from(struct text *t, const char *from, const char *to, const char *words)
{
    struct text link = {0};
    report_link(&link, from, to);
    lesson_page_link(t, text_c(&link), "", words);
    text_done(t, &link);
}

static void begin_page(struct text *t, const struct lesson_report *x, const char *name, const char *title)
{
    html_head(t, title);
    text_bytes(t, (const char *)embedded_page_css, embedded_page_css_n);
    text_bytes(t, (const char *)embedded_check_css, embedded_check_css_n);
    text_bytes(t, (const char *)embedded_lesson_css, embedded_lesson_css_n);
    text_add(t, "</style>\n</head>\n<body class=\"lesson\">\n<nav>");
    link_from(t, name, "index.html", "Fencepost");
    text_add(t, DOT);
    link_from(t, name, LESSON_LIST, "All lessons");
    if (x->terms_name != NULL) {
        text_add(t, DOT);
        link_from(t, name, x->terms_name, "Terms");
    }
    text_add(t, "</nav>\n<main>\n");
}

/* Writes the page and frees it. */
static int end_page(struct text *t, const struct lesson_report *x, const char *name)
{
    text_add(t, "</main>\n</body>\n</html>\n");
    int status = front_write(x->o->output, name, t);
    text_free(t);
    return status;
}

static int write_one(const struct lesson_report *x, uint32_t i, int part)
{
    struct text t = {0};
    struct lesson_row *row = &x->row[i];
    begin_page(&t, x, row->name[part], text_c(&row->title));
    append(&t, &row->article[part]);
    if (i + 1 < x->n) {
        text_add(&t, "<nav>Next: ");
        link_from(&t, row->name[part], row[1].name[part], text_c(&row[1].title));
        text_add(&t, "</nav>\n");
    }
    return end_page(&t, x, row->name[part]);
}

static int write_together(const struct lesson_report *x, int part, const char *name, const char *title)
{
    struct text t = {0};
    begin_page(&t, x, name, title);
    for (uint32_t i = 0; i < x->n; i++)
        append(&t, &x->row[i].article[part]);
    return end_page(&t, x, name);
}

/* A name for a page about all lessons. It is taken last, so that no scenario's page has to give way. */
static const char *shared_name(struct lesson_report *x, const char *file) { return folder_name(x->names, file, file); }

static int write_terms(struct lesson_report *x)
{
    struct text t = {0};
    x->terms_name = shared_name(x, "lessons-terms.fence");
    if (x->terms_name == NULL)
        return front_no_memory();
    begin_page(&t, x, x->terms_name, "Terms");
    text_add(&t, "<h1>Terms</h1>\n");
    append(&t, &x->terms);
    return end_page(&t, x, x->terms_name);
}

static void put_for_teacher(struct text *t, const struct lesson_report *x, const char *worksheets, const char *answers)
{
    SAY(t,
        "<p>Teachers can print <a href=\"{:link}\">all worksheets</a> and <a href=\"{:link}\">all answers with "
        "teaching notes</a>. To grade solutions, run <code>fencepost run --grade FOLDER</code>.</p>\n",
        worksheets, answers);
    append(t, &x->plan);
}

static int write_list(const struct lesson_report *x, const char *worksheets, const char *answers)
{
    struct text t = {0};
    begin_page(&t, x, LESSON_LIST, "Lessons");
    text_add(&t, "<h1>Lessons</h1>\n<p>In each lesson you predict what a small system will do, watch the run, and fix "
                 "it by changing one line.</p>\n");
    if (x->o->students)
        SAY(&t, "<p>You can print <a href=\"{:link}\">all worksheets</a>.</p>\n", worksheets);
    else
        put_for_teacher(&t, x, worksheets, answers);
    for (uint32_t i = 0; i < x->n; i++)
        append(&t, &x->row[i].entry);
    return end_page(&t, x, LESSON_LIST);
}

int lesson_report_end(struct lesson_report *x)
{
    if (x->n == 0)
        return STATUS_GOOD;
    const char *worksheets = shared_name(x, "lessons-worksheets.fence");
    const char *answers = shared_name(x, "lessons-answers.fence");
    if (worksheets == NULL || answers == NULL)
        return front_no_memory();
    qsort(x->row, x->n, sizeof *x->row, compare);
    int status = x->terms.n > 0 ? write_terms(x) : STATUS_GOOD;
    for (uint32_t i = 0; i < x->n; i++)
        for (int part = 0; part < LESSON_PARTS && status == STATUS_GOOD; part++)
            if (part != LESSON_ANSWERS || !x->o->students)
                status = write_one(x, i, part);
    if (status == STATUS_GOOD)
        status = write_together(x, LESSON_WORKSHEET, worksheets, "All worksheets");
    if (status == STATUS_GOOD && !x->o->students)
        status = write_together(x, LESSON_ANSWERS, answers, "All answers");
    return status == STATUS_GOOD ? write_list(x, worksheets, answers) : status;
}

void lesson_report_free(struct lesson_report *x)
{
    for (uint32_t i = 0; i < x->n; i++) {
        text_free(&x->row[i].title);
        text_free(&x->row[i].topics);
        text_free(&x->row[i].entry);
        for (int part = 0; part < LESSON_PARTS; part++)
            text_free(&x->row[i].article[part]);
    }
    text_free(&x->plan);
    text_free(&x->terms);
    free(x->row);
}
