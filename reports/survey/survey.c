/* SPDX-License-Identifier: MIT
 *
 * survey.c - checks many files, one after the other, and keeps what the overview needs of each.
 *
 * survey_work_out() sorts the files by path, and takes each student's name from the folder. It then loads, grades and
 * checks each file, writes its page, and keeps a summary in its struct survey_file. A file with errors does not stop
 * the survey. survey.h defines the terms.
 */
#include "reports/survey/survey.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "reports/coverage/design_report.h"
#include "reports/options/json_errors.h"
#include "reports/search/looking.h"
#include "reports/site/lesson_key.h"
#include "reports/site/report.h"
#include "reports/survey/survey_part.h"
#include "reports/text/json.h"
#include "reports/text/template.h"
#include "sim/base/arena.h"

#define SURVEY_SHARE 4 /* the default search budget is divided by this for each file */

/* NULL: no memory. */
static struct survey_file *add_file(struct survey *s, const char *root, const char *path)
{
    const char *page = folder_name(&s->names, root, path);
    char *copy = page == NULL || !LIST_ROOM(s->file, s->n, s->capacity) ? NULL : text_copied(path, strlen(path));
    if (copy == NULL)
        return NULL;
    s->file[s->n] = (struct survey_file){.path = copy, .page = page};
    return &s->file[s->n++];
}

/* A missing file or empty folder is added too, so that a student who handed in nothing has a row. */
int survey_add(struct survey *s, const char *operand)
{
    struct files files = {0};
    enum file_problem problem = files_add(&files, operand);
    int status = problem == FILE_OK ? STATUS_GOOD : front_complain_file(operand, problem, files.error);
    struct survey_file *missing = status == STATUS_WRONG ? add_file(s, operand, operand) : NULL;
    if (missing != NULL) {
        missing->missing = true;
        missing->why = PHRASE("{}\n", file_problem_text(problem, files.error));
    }
    for (size_t i = 0; i < files.n && status == STATUS_GOOD; i++)
        status = add_file(s, operand, files.path[i]) == NULL ? front_no_memory() : STATUS_GOOD;
    files_free(&files);
    return status;
}

bool survey_has_refused(const struct survey *s, const char *path)
{
    for (uint32_t i = 0; s != NULL && i < s->n; i++)
        if (s->file[i].refused && strcmp(s->file[i].path, path) == 0)
            return true;
    return false;
}

void survey_free(struct survey *s)
{
    for (uint32_t i = 0; i < s->n; i++) {
        struct survey_file *f = &s->file[i];
        free(f->path);
        free(f->student);
        text_free(&f->graded.why);
        text_free(&f->label);
        text_free(&f->title);
        text_free(&f->why);
        text_free(&f->fix);
        text_free(&f->lines);
        text_free(&f->opening.failure);
        text_free(&f->opening.picture);
        text_free(&f->harm_step);
        text_free(&f->harm_outcome);
        text_free(&f->harm_note);
        for (uint32_t k = 0; k < f->n; k++)
            survey_design_free(&f->design[k]);
    }
    free(s->file);
    test_points_free(&s->points);
    folder_names_free(&s->names);
    text_free(&s->info);
}

/* --- the names of the files ----------------------------------------------------------------------------------- */

static const char *file_name(const char *path)
{
    const char *slash = strrchr(path, '/');
    return slash == NULL ? path : slash + 1;
}

static size_t common_folder(const struct survey *s)
{
    size_t n = (size_t)(file_name(s->file->path) - s->file->path);
    for (uint32_t i = 1; i < s->n; i++)
        while (n > 0 && (s->file->path[n - 1] != '/' || strncmp(s->file->path, s->file[i].path, n) != 0))
            n--;
    return n;
}

static int by_file_name(const void *left, const void *right)
{
    const struct survey_file *a = left, *b = right;
    int order = strcmp(file_name(a->path), file_name(b->path));
    return order != 0 ? order : strcmp(a->path, b->path);
}

static int by_path(const void *left, const void *right)
{
    const struct survey_file *a = left, *b = right;
    return strcmp(a->path, b->path);
}

/* Sets label, student and task from the path without its first `skip` bytes. "ann/lock.fence" gives "ann/lock",
 * "ann" and "lock.fence". Returns false if memory runs out. */
static bool name_file(struct survey_file *f, size_t skip)
{
    const char *name = file_name(f->path), *rest = f->path + skip, *dot = strrchr(name, '.');
    const bool is_folder = f->missing && (dot == NULL || strcmp(dot, ".fence") != 0);
    const char *end = name + strlen(name);
    size_t n = (size_t)((is_folder ? end : name) - rest);
    while (n > 0 && rest[n - 1] == '/')
        n--;
    if (!is_folder && dot != NULL && dot > name)
        end = dot;
    text_bytes(&f->label, rest, (size_t)(end - rest));
    f->task = is_folder ? NULL : name;
    f->student = text_copied(rest, n);
    return f->student != NULL;
}

static bool name_files(struct survey *s)
{
    const size_t skip = common_folder(s);
    qsort(s->file, s->n, sizeof *s->file, by_file_name);
    for (struct survey_file *f = s->file + 1; f < s->file + s->n; f++)
        if (strcmp(file_name(f->path), file_name(f[-1].path)) == 0)
            f->recurs = f[-1].recurs = true;
    qsort(s->file, s->n, sizeof *s->file, by_path);
    for (uint32_t i = 0; i < s->n; i++)
        if (!name_file(&s->file[i], skip))
            return false;
    return true;
}

/* --- one file ------------------------------------------------------------------------------------------------- */

static void show_file(const struct survey *s, const char *doing)
{
    looking_progress("%s file %" PRIu32 " of %" PRIu32 ", after %" PRId64 "s", doing, s->done + 1, s->n,
                     (machine_now() - s->begun) / NS_PER_S);
}

static void show_progress(struct checked *k) { show_file(k->context, "checking"); }

static uint64_t cases_of(const struct survey *s, const struct scenario *file)
{
    if (lesson_case(file) >= 0)
        return UINT64_C(1) << lesson_case(file);
    return s->ends_only ? 1 | UINT64_C(1) << (scenario_cases(file) - 1) : ALL_CASES;
}

/* The first line of the lesson's text, if that lies beside the file. */
static struct text lesson_heading(const struct survey_file *f)
{
    struct text t = {0};
    char *bytes = NULL;
    size_t n = 0;
    if (f->is_lesson && lesson_read_beside(f->path, ".md", &bytes, &n) == STATUS_GOOD && n > 2 && bytes[0] == '#')
        for (size_t i = 2; i < n && bytes[i] != '\n' && bytes[i] != '\r'; i++)
            text_char(&t, bytes[i]);
    free(bytes);
    return t;
}

/* A source line without its indentation and without its case filters, such as `[today]`. */
static struct text step_words(const struct checked *k, uint32_t line)
{
    struct text code = source_code(k, line), t = {0};
    const char *at = text_c(&code) + strspn(text_c(&code), " \t");
    while (*at == '[') {
        at += strcspn(at, "]");
        at += strspn(at, "] \t");
    }
    text_add(&t, at);
    text_done(&t, &code);
    return t;
}

static void keep_outcomes(struct survey_file *f, const struct checked *k, const struct covered_design *c)
{
    const struct covered_outcome *harm = worst_outcome(c);
    f->outcomes = (struct outcome_counts){.all = c->outcomes.list.n, .tested = c->outcomes.tested};
    for (const struct covered_outcome *one = c->outcomes.list.row; one < LIST_END(&c->outcomes.list); one++)
        f->outcomes.untested_harm += one->tests == 0 && one->does_harm;
    f->may_have_more_outcomes = c->unfinished != NULL || plan_is_opaque(&c->d->c->model);
    if (harm == NULL)
        return;
    f->harm_step = step_words(k, harm->at.line);
    f->harm_outcome = outcome_text(c, harm);
    f->harm_note = PHRASE("{}{}", cell_harm_words(c->d, &harm->faults), outcome_cause(c, harm));
}

static void keep_failure(struct survey_file *f, const struct checked *k)
{
    const enum design_verdict_kind kind = checked_verdict(k).kind;
    f->opening.shows_failure = kind == DESIGN_NOT_SAFE || design_worst(&k->design[k->shown]) == CELL_HALF_DONE;
    f->opening.failure = design_failure_name(&k->design[k->shown]);
}

/* Counts the outcomes, and with --output writes their page. */
static int cover_file(struct survey *s, struct survey_file *f, const struct checked *k)
{
    struct text name = PHRASE("[?answers/]designs/{}", f->fix.n > 0, f->page), back = {0};
    report_link(&back, text_c(&name), f->fix.n > 0 ? "answers/index.html" : "index.html");
    struct design_report *r = name.failed || back.failed ? NULL : design_report_new(k);
    int status = r == NULL ? front_no_memory() : STATUS_GOOD;
    const bool has_card = s->ends_only && f->fix.n == 0;
    if (r != NULL && s->o->output != NULL) {
        show_file(s, "writing the pages of");
        status = design_report_write_row(r, text_c(&name), text_c(&back), has_card ? &f->opening.picture : NULL);
    }
    if (r != NULL && has_card) {
        keep_outcomes(f, k, &r->design[k->shown]);
        keep_failure(f, k);
    }
    if (r != NULL && f->fix.n == 0)
        f->lines = PHRASE("[?{}: ]{}[ {}]", k->n > 1, checked_design_title(k, k->shown),
                          design_headline(&r->design[k->shown]), design_exercise(&r->design[k->shown]));
    if (r != NULL)
        design_report_free(r);
    if (f->fix.n == 0 && s->o->output != NULL)
        design_lines_info(&s->info, k);
    text_free(&name);
    text_free(&back);
    return status;
}

static int check_loaded(struct survey *s, struct survey_file *f, const struct loaded *l, uint64_t cases,
                        struct text *json)
{
    struct checked *k = checked_new(l, s->o);
    if (k == NULL)
        return front_no_memory();
    k->begun = s->begun;
    k->how->work /= SURVEY_SHARE;
    k->progress = show_progress;
    k->context = s;
    k->accepts_samples = k->shares_viewer = s->ends_only;
    k->how->lines = s->o->output != NULL;
    int status = checked_choose(k, cases);
    if (status == STATUS_GOOD) {
        checked_work_out(k);
        status = s->o->output != NULL || (s->ends_only && f->fix.n == 0) ? cover_file(s, f, k) : STATUS_GOOD;
        survey_keep_designs(f, k);
        s->stopped = k->stopped;
        if (s->o->format == FORMAT_JSON)
            checked_json(json, k);
        if (s->o->format == FORMAT_JUNIT)
            checked_points(&s->points, k);
        if (status == STATUS_GOOD)
            status = checked_status(k) == STATUS_BROKEN ? front_no_memory() : checked_status(k);
    }
    checked_free(k);
    return status;
}

/* Checks the lesson with its key applied, as the file's second design. A file whose name recurs is skipped: a
 * student's folder may have a copy of the key, which is not the student's work. */
static int check_key(struct survey *s, struct survey_file *f)
{
    struct loaded l;
    struct mended m = {0};
    if (f->n != 1 || f->recurs || front_load_kept(&l, f->path, s->o, &f->why) != STATUS_GOOD)
        return STATUS_GOOD;
    int status = lesson_mend(&m, &l, s->o, f->path);
    if (status == STATUS_GOOD && m.run != NULL) {
        f->fix = PHRASE("{}", &m.line);
        status = check_loaded(s, f, &m.l, cases_of(s, l.scenario), NULL);
    }
    mended_free(&m);
    front_unload(&l);
    return status;
}

int survey_add_fixes(struct survey *s)
{
    ASSERT(s->o->format == FORMAT_TEXT);
    for (s->done = 0; s->done < s->n; s->done++)
        if (s->file[s->done].is_to_mend && check_key(s, &s->file[s->done]) == STATUS_BROKEN)
            return STATUS_BROKEN;
    looking_progress_end();
    return s->o->output == NULL ? STATUS_GOOD : survey_write_answers(s);
}

/* If l is NULL, this only finds out which lesson the file is. */
static int grade_file(const struct survey *s, struct survey_file *f, const struct loaded *l)
{
    const char *lesson = NULL;
    int status = s->grade(f->path, l, &lesson, &f->graded);
    if (lesson != NULL) {
        f->task = lesson;
        f->is_lesson = true;
        f->is_graded = l != NULL;
    }
    return status;
}

static void note_error(struct survey *s, struct survey_file *f, struct text *json)
{
    const char *why = text_c(&f->why);
    if (s->o->format == FORMAT_JSON) {
        JSON_BEGIN(json, "file", f->path, "status", STATUS_WRONG, "error", why);
        json_errors_add(json, f->path);
        text_add(json, "}\n");
    } else if (s->o->format == FORMAT_JUNIT) {
        test_points_add(&s->points, &(struct test_point){f->path, "the file", STATUS_WRONG, "it has errors", why, NULL,
                                                         .severity = SEVERITY_NONE});
        test_points_end_file(&s->points, f->path);
    }
}

/* Combines exit statuses: an error outranks "not safe", which outranks "undecided". */
static int worse(int a, int b)
{
    return a == STATUS_UNDONE && b != STATUS_GOOD ? b : b == STATUS_UNDONE && a != STATUS_GOOD ? a : front_worse(a, b);
}

int survey_work_out(struct survey *s)
{
    int status = STATUS_GOOD;
    s->begun = machine_now();
    s->points.format = FORMAT_JUNIT;
    if (s->n > 0 && !name_files(s))
        return front_no_memory();
    for (; s->done < s->n && status != STATUS_BROKEN; s->done++) {
        struct survey_file *f = &s->file[s->done];
        struct text json = {0};
        struct loaded l;
        int its = f->why.n > 0 ? STATUS_WRONG : front_load_kept(&l, f->path, s->o, &f->why);
        f->refused = its != STATUS_GOOD;
        show_file(s, "checking");
        status = worse(status, grade_file(s, f, f->refused || looking_stopped() ? NULL : &l));
        if (its == STATUS_GOOD) {
            f->title = PHRASE("[{}|{}]", lesson_heading(f), scenario_title(l.scenario));
            its = check_loaded(s, f, &l, cases_of(s, l.scenario), &json);
            f->is_to_mend = scenario_to_mend(l.scenario) >= 0;
            front_unload(&l);
        }
        if (f->n == 0)
            note_error(s, f, &json);
        status = worse(worse(status, its), front_put(&json));
        text_free(&json);
    }
    if (status != STATUS_BROKEN && (s->info.n > 0 || s->info.failed))
        status = worse(status, front_write(s->o->output, TRACEFILE_NAME, &s->info));
    looking_progress_end();
    return status;
}
