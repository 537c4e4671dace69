/* SPDX-License-Identifier: MIT
 *
 * coverage_command.c - `fencepost coverage`: what the scenarios have shown, and what not yet.
 *
 * A case that is not as expected counts as any other: what it came to, it came to. A file that is wrong ends it, before
 * anything is written: half a set would be told as a whole one. But a table of all files gives it a row that says so.
 */
#include "fuzz/check/base/replay.h"
#include "reports/cli/grade_command.h"
#include "reports/counts/coverage.h"
#include "reports/counts/covered_lines.h"
#include "reports/coverage/design_report.h"
#include "reports/options/long_work.h"
#include "reports/options/own_files.h"
#include "reports/page/page.h"
#include "reports/search/looking.h"
#include "reports/text/folder.h"
#include "reports/text/template.h"
#include "reports/text/wrap.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define MORE_COVERAGE "<h2 id=\"counts\">More coverage</h2>\n"
#define OVERVIEW_LINKS_MAX 4
/* The overview takes seconds for each file, and the counts take milliseconds. Pages are worth the wait for a whole
 * class, but not for the whole library. */
#define SURVEY_FILES_MAX 50
#define GALLERY_FILES_MAX 200

/* --- the kinds -------------------------------------------------------------------------------------------- */

/* In the order of the list of pages. */
static const struct coverage_kind coverage_kinds[] = {
    {"examples.html", "Examples for teachers", "the scenarios that show each safeguard and each fault",
     .page = coverage_examples},
    {"protocol.html", "Safeguards in detail", "what each safeguard accepted and refused, and under which faults",
     .page = protocol_page},
    {"protocol.spec", .data = protocol_spec},
    {"protocol.info", .data = protocol_info},
    {"situations.html", "Faults in detail", "what was going on when each kind of fault happened",
     .page = situation_page},
    {"situations.json", .data = situation_table_json},
    {"covered-lines.html", "Which scenarios run this line", "the code, line by line", covered_lines_are_there,
     .page = covered_lines_list},
};
#define KINDS (sizeof coverage_kinds / sizeof *coverage_kinds)

/* --- lines of the scenarios ------------------------------------------------------------------------------- */

/* The cases of a file together: what one came to, is come to. */
static bool add_lines(struct covered *c)
{
    const struct protocol *p = &c->protocol;
    for (uint32_t i = 0; i < p->n_lines; i++) {
        struct covered_file *f = &c->file[c->run[p->line[i].run].file];
        f->lines = p->line[i].line > f->lines ? p->line[i].line : f->lines;
    }
    for (uint32_t i = 0; i < c->n_files; i++) {
        c->file[i].times = malloc((c->file[i].lines + 1) * sizeof *c->file[i].times);
        for (uint32_t line = 0; c->file[i].times != NULL && line <= c->file[i].lines; line++)
            c->file[i].times[line] = LINE_IS_NONE;
        if (c->file[i].times == NULL)
            return false;
    }
    for (uint32_t i = 0; i < p->n_lines; i++) {
        uint64_t *times = &c->file[c->run[p->line[i].run].file].times[p->line[i].line];
        *times = (*times == LINE_IS_NONE ? 0 : *times) + p->line[i].times;
    }
    return true;
}

/* --- writing ---------------------------------------------------------------------------------------------- */

static int write_kind(const struct covered *c, const struct coverage_kind *kind)
{
    struct text t = {0};
    if (kind->is_there != NULL && !kind->is_there(c))
        return STATUS_GOOD;
    (kind->page != NULL ? kind->page : kind->data)(&t, c);
    int status = front_write(c->folder, kind->name, &t);
    text_free(&t);
    return status;
}

static int write_counts(const struct covered *c)
{
    int status = STATUS_GOOD;
    for (size_t i = 0; i < KINDS && status == STATUS_GOOD; i++)
        status = write_kind(c, &coverage_kinds[i]);
    if (status == STATUS_GOOD)
        status = covered_lines_write(c, c->folder);
    return status;
}

static int write_viewer(const char *folder)
{
    int status = STATUS_GOOD;
    for (enum viewer_part part = 0; part < VIEWER_PARTS && status == STATUS_GOOD; part++) {
        struct text t = {0};
        const char *name = page_viewer(&t, part);
        status = front_write(folder, name, &t);
        text_free(&t);
    }
    return status;
}

static int write_list(const struct covered *c, const char *name)
{
    struct text t = {0};
    survey_begin_page(&t, "Coverage");
    text_add(&t, "<h1>Coverage</h1>\n");
    coverage_links(&t, c, coverage_kinds, KINDS);
    survey_end_page(&t);
    int status = front_write(c->folder, name, &t);
    text_free(&t);
    return status;
}

static uint32_t count_links(const struct covered *c)
{
    uint32_t n = c->n_links + (c->pages != NULL);
    for (const struct coverage_kind *kind = coverage_kinds; kind < coverage_kinds + KINDS; kind++)
        n += kind->page != NULL && (kind->is_there == NULL || kind->is_there(c));
    return n;
}

/* A long list of links gets a page of its own. The overview keeps the examples and the scenarios. */
static int write_index(const struct covered *c, const struct survey *s)
{
    if (s->n == 0)
        return write_list(c, "index.html");
    struct text t = {0};
    int status = STATUS_GOOD;
    survey_html(&t, s);
    text_add(&t, MORE_COVERAGE);
    if (count_links(c) <= OVERVIEW_LINKS_MAX) {
        coverage_links(&t, c, coverage_kinds, KINDS);
    } else {
        coverage_links(&t, &(struct covered){.n_files = c->n_files, .n_runs = c->n_runs, .pages = c->pages},
                       coverage_kinds, 1);
        text_add(&t, "<p><a href=\"all-pages.html\">All pages</a>, with safeguards and faults in detail.</p>\n");
        status = write_list(c, "all-pages.html");
    }
    survey_end_page(&t);
    if (status == STATUS_GOOD)
        status = front_write(c->folder, "index.html", &t);
    text_free(&t);
    return status;
}

static uint32_t files_max(const struct options *o) { return o->output != NULL ? GALLERY_FILES_MAX : SURVEY_FILES_MAX; }

static int put_survey(const struct covered *c, const struct survey *s, const struct options *o)
{
    int status = c->folder != NULL ? write_index(c, s) : STATUS_GOOD;
    if (status != STATUS_GOOD)
        return status;
    struct text t = front_report(1);
    if (o->format == FORMAT_JSON) {
        protocol_json(&t, c);
    } else if (s->n > 0) {
        survey_text(&t, s);
        text_add(&t, "`--counts` shows which conditions of the safeguards these files test.\n");
        SAY(&t, "[\nThe report: {:shown}/index.html\n]", c->folder);
    } else {
        SAY(&t, "[?The overview is for up to {} files. Name fewer, or choose some with --designs.\n\n]",
            !o->counts && c->n_files > 1, files_max(o));
        protocol_summary(&t, c);
        situation_summary(&t, c);
        text_char(&t, '\n');
        text_wrap(&t, o->counts ? SIZE_MAX : front_columns(1));
    }
    status = front_put(&t);
    text_free(&t);
    return status;
}

/* --- one file --------------------------------------------------------------------------------------------- */

static bool wants_search(const struct options *o)
{
    return !o->counts && (o->format != FORMAT_JSON || o->output != NULL);
}

static bool is_one_file(const struct covered *c, const struct options *o)
{
    return o->designs == NULL && o->n_operands == 1 && c->n_files == 1 && strcmp(c->file->path, o->operand[0]) == 0 &&
           strcmp(o->operand[0], "-") != 0;
}

static void show_progress(struct checked *k)
{
    looking_progress("trying faults, after %" PRId64 "s", (machine_now() - k->begun) / NS_PER_S);
}

/* Links may lead to the place that the page has among many files, so that place leads on to it. */
static int write_report(const struct covered *c, const struct design_report *r)
{
    struct text footer = {0}, info = {0}, link = {0}, name = PHRASE("designs/{}", c->file->page);
    coverage_links(&footer, c, coverage_kinds, KINDS);
    design_lines_info(&info, r->k);
    survey_begin_page(&link, "Coverage");
    SAY(&link, "<h1><a href=\"../index.html\">The report of {:html}</a></h1>\n", c->file->title);
    survey_end_page(&link);
    int status = design_report_write(r, "index.html", &footer);
    if (status == STATUS_GOOD && (info.n > 0 || info.failed))
        status = front_write(c->folder, TRACEFILE_NAME, &info);
    if (status == STATUS_GOOD)
        status = name.failed ? front_no_memory() : front_write(c->folder, text_c(&name), &link);
    text_free(&footer);
    text_free(&info);
    text_free(&link);
    text_free(&name);
    return status;
}

/* The file's own faults can hide an error that the run without faults has. */
static int complain_of_error(const struct checked *k)
{
    for (const struct design *d = k->design; d < k->design + k->n; d++) {
        if (!design_has_error(d))
            continue;
        struct cell_run x = design_replay(d, &d->cell[ROW_NONE]);
        const int status = x.r == NULL ? front_no_memory() : front_complain_error(k->l, x.r);
        cell_run_free(&x);
        return status;
    }
    return STATUS_GOOD;
}

/* A lesson gets no fix, because finding it is the exercise. */
static int write_report_with_fix(const struct covered *c, struct checked *k, struct design_report *r)
{
    if (lesson_case(k->l->scenario) < 0)
        checked_find_fix(k);
    return design_report_take_fix(r) ? write_report(c, r) : front_no_memory();
}

static int report_designs(const struct covered *c, struct checked *k)
{
    k->how->lines = true;
    k->ranks_by_harm = lesson_case(k->l->scenario) < 0;
    k->progress = show_progress;
    interrupt_listen();
    checked_work_out(k);
    int status = complain_of_error(k);
    if (status != STATUS_GOOD)
        return status;
    struct design_report *r = design_report_new(k);
    long_work_keep_going();
    if (r == NULL)
        return front_no_memory();
    struct text t = front_report(1);
    if (k->o->format != FORMAT_JSON) {
        design_report_text(&t, r);
        status = front_put_answer(&t, 1);
    }
    if (c->folder != NULL)
        status = front_worse(status, write_report_with_fix(c, k, r));
    if (k->o->format == FORMAT_JSON) {
        protocol_json(&t, c);
    } else {
        SAY(&t, "[\n" PASTED "The report: {:shown}/index.html\n]", c->folder);
        text_wrap(&t, front_columns(1));
    }
    if (status == STATUS_GOOD)
        status = front_put(&t);
    text_free(&t);
    t = idle_faults_text(k, &r->design[k->shown], true);
    if (t.n > 0)
        status = front_worse(status, front_worse(STATUS_WRONG, front_put_complaint(&t)));
    text_free(&t);
    design_report_free(r);
    return status;
}

static uint64_t cases_to_cover(const struct scenario *s)
{
    if (lesson_case(s) >= 0 && scenario_case_find(s, "happened") >= 0)
        return ~(UINT64_C(1) << scenario_case_find(s, "happened")) | UINT64_C(1) << lesson_case(s);
    return scenario_cases(s) < DESIGNS_MAX ? ALL_CASES : 1 | UINT64_C(1) << (scenario_cases(s) - 1);
}

static bool has_nodes_in_c(const struct checked *k)
{
    const struct compiled *last = k != NULL && k->n > 0 ? k->design[k->n - 1].c : NULL;
    return last != NULL && last->model.native != NULL;
}

/* A file with nothing to check still has its counts. */
static int cover_file(const struct covered *c, const struct options *o)
{
    struct loaded l;
    int status = front_load(&l, o->operand[0], o);
    if (status != STATUS_GOOD)
        return status;
    struct checked *k = checked_new(&l, o);
    if (k != NULL)
        k->accepts_samples = k->shares_viewer = true;
    status = k == NULL ? front_no_memory() : checked_choose(k, cases_to_cover(l.scenario));
    if (k != NULL && status == STATUS_GOOD)
        status = report_designs(c, k);
    else if (status == STATUS_WRONG && o->n_cases == 0 && (o->format == FORMAT_JSON || !has_nodes_in_c(k)))
        status = put_survey(c, &(struct survey){0}, o);
    checked_free(k);
    front_unload(&l);
    return status;
}

/* --- all of it -------------------------------------------------------------------------------------------- */

/* The files for the overview. s stays empty if none is wanted. */
static int choose_designs(struct survey *s, const struct options *o)
{
    int status = STATUS_GOOD;
    if (!wants_search(o))
        return status;
    for (uint32_t i = 0; i < (o->designs != NULL ? 1 : o->n_operands) && status != STATUS_BROKEN; i++)
        if (o->designs != NULL || strcmp(o->operand[i], "-") != 0) /* only the counts can read that */
            status = front_worse(status, survey_add(s, o->designs != NULL ? o->designs : o->operand[i]));
    if (status == STATUS_WRONG && s->n > 1 && s->n <= files_max(o))
        status = STATUS_GOOD;
    if (status != STATUS_GOOD || s->n == 0 || (o->designs == NULL && s->n > files_max(o))) {
        survey_free(s);
        *s = (struct survey){0};
    }
    return status;
}

/* Whether a design is safe is no matter of the exit status, and neither is a file that has nothing to check. */
static int survey_designs(struct survey *s)
{
    if (s->n == 0)
        return STATUS_GOOD;
    interrupt_listen();
    return survey_work_out(s) == STATUS_BROKEN ? STATUS_BROKEN : STATUS_GOOD;
}

/* The names that do not depend on the scenarios are known before the search. */
static int check_folder(const struct options *o)
{
    int status = wants_search(o) ? own_files_check_page(o->output, TRACEFILE_NAME) : STATUS_GOOD;
    for (size_t i = 0; i < KINDS && status == STATUS_GOOD; i++)
        status = own_files_check_page(o->output, coverage_kinds[i].name);
    return status;
}

int command_coverage(const struct options *o)
{
    struct covered c = {.folder = o->output, .pages = o->pages, .n_links = o->n_links};
    if (o->output != NULL && o->output[0] == '\0') {
        front_complain("coverage takes a folder to write to: fencepost coverage -o DIR FILE...");
        return STATUS_WRONG;
    }
    if (o->output == NULL && (o->pages != NULL || o->code != NULL || o->n_links > 0)) {
        front_complain(
            "--pages, --code and --see are for the pages, and those go to a folder: fencepost coverage -o DIR "
            "FILE...");
        return STATUS_WRONG;
    }
    struct options quiet = *o; /* the counts have their own JSON */
    quiet.format = FORMAT_TEXT;
    struct survey s = {.o = &quiet, .ends_only = true, .grade = grade_if_lesson};
    memcpy(c.link, o->link, sizeof c.link);
    int status = check_folder(o);
    if (status == STATUS_GOOD && o->code != NULL)
        status = covered_lines_load(&c.code, o->code);
    if (status == STATUS_GOOD)
        status = choose_designs(&s, o);
    if (status == STATUS_GOOD && s.n > 1 && o->designs == NULL && o->format != FORMAT_JSON) {
        c.table = &s;
        status = survey_designs(&s);
    }
    if (s.n == 1)
        long_work_limit(o->look.time);
    const int played = status == STATUS_GOOD ? covered_play(&c, o) : status;
    status = c.table != NULL && played == STATUS_WRONG ? STATUS_GOOD : played;
    if (status == STATUS_GOOD && !add_lines(&c))
        status = front_no_memory();
    const bool alone = status == STATUS_GOOD && wants_search(o) && is_one_file(&c, o);
    if (!alone)
        long_work_keep_going();
    if (status == STATUS_GOOD && !alone && c.table == NULL)
        status = survey_designs(&s);
    if (status == STATUS_GOOD && c.folder != NULL)
        status = write_counts(&c);
    if (status == STATUS_GOOD && c.folder != NULL && wants_search(o))
        status = write_viewer(c.folder);
    if (status == STATUS_GOOD && !alone && s.n > 0 && c.folder != NULL) /* it can be read while the fixes are checked */
        status = write_index(&c, &s);
    if (status == STATUS_GOOD && !alone && s.n > 0)
        status = survey_add_fixes(&s);
    if (status == STATUS_GOOD)
        status = alone ? cover_file(&c, o) : put_survey(&c, &s, o);
    covered_free(&c);
    survey_free(&s);
    looking_die();
    return front_worse(status, played);
}
