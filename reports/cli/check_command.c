/* SPDX-License-Identifier: MIT
 *
 * check_command.c - `fencepost check`: is the design safe, against which faults, and what is the smallest fix?
 *
 * This file validates the options and drives the output. One scenario goes to check_one(), which uses
 * reports/check/checked.h; that header defines designs, rows and cells. Several files or a folder go to check_many(),
 * which uses reports/survey/survey.h.
 *
 * During the search, a terminal gets a preview on standard error. It is erased with ANSI escapes before each update,
 * and before the answer goes to standard output. Without a terminal, standard output gets the first words of the answer
 * as soon as they are certain.
 */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "reports/cli/grade_command.h"
#include "reports/options/long_work.h"
#include "reports/options/own_files.h"
#include "reports/search/looking.h"
#include "reports/survey/survey.h"
#include "reports/text/template.h"
#include "reports/text/wrap.h"
#include "scenarios/src/files/encoding.h"

enum { SCREEN_LINES = 24 };

/* The state of the preview: how many cells were known, how many screen lines it takes, and whether it shows harm. */
struct showing {
    uint32_t cells, lines;
    bool harm;
    size_t printed; /* bytes of the answer that standard output has already */
};

/* Moves the cursor up over the preview, and clears the rest of the screen. */
static void erase_rows(struct showing *c, struct text *t)
{
    SAY(t, "[?\033\\[{}A\033\\[J]", c->lines > 0, c->lines);
    c->lines = 0;
}

/* Counts the lines that t takes on the screen, including those that the terminal wraps, such as a long command. */
static uint32_t screen_lines(const struct text *t, size_t columns)
{
    uint32_t lines = 0;
    for (size_t i = 0, column = 0; i < t->n; i++) {
        column += (t->bytes[i] & 0xc0) != 0x80;
        if (t->bytes[i] == '\n' || column > columns) {
            column = t->bytes[i] != '\n';
            lines++;
        }
    }
    return lines;
}

/* The rest of the headline names the plainest example, which only the whole table shows. With several designs, the
 * headline may yet be about another one. With -o, a cell can report the harm of a phase that it then takes back. */
static void print_verdict_early(const struct checked *k, struct showing *c)
{
    const bool has_preview = terminal_columns(2) > 0 || terminal_columns(1) > 0;
    const bool is_no_error = k->design->known & ROW_BIT(ROW_NONE) && !design_has_error(k->design);
    const bool is_certain = k->n == 1 && k->o->output == NULL && is_no_error;
    if (c->printed > 0 || k->o->format != FORMAT_TEXT || has_preview || !is_certain)
        return;
    struct text t = PHRASE("NOT SAFE");
    c->printed = t.n;
    (void)front_put(&t); /* the rest of the answer will meet the same error */
    text_free(&t);
}

/* The progress callback. The preview has the rows that are known, or a counterexample as soon as there is harm. */
static void show_rows(struct checked *k)
{
    struct showing *c = k->context;
    uint32_t known = 0;
    uint64_t runs = 0;
    row_set open = 0;
    for (uint32_t i = 0; i < k->n * ROWS; i++) {
        const struct design *d = &k->design[i / ROWS];
        known += (uint32_t)(d->known >> i % ROWS & 1);
        open |= (row_set)(i % ROWS <= ROW_SEVERAL && d->cell[i % ROWS].search.work > 0) << i % ROWS & ~d->known;
        runs += d->cell[i % ROWS].harmless_runs + d->cell[i % ROWS].sample.played;
    }
    bool harm = design_worst(&k->design[k->shown]) == CELL_HARM;
    if (!c->harm && (known != c->cells || harm) && k->o->format == FORMAT_TEXT && terminal_columns(2) > 0) {
        struct text t = {0}, so_far = {0};
        checked_text_so_far(&so_far, k);
        text_wrap(&so_far, front_columns(2));
        looking_progress_end();
        erase_rows(c, &t);
        c->lines = screen_lines(&so_far, terminal_columns(2));
        SAY(&t, "{}", so_far);
        (void)front_put_complaint(&t);
        text_free(&t);
    }
    if (harm) {
        long_work_keep_going();
        print_verdict_early(k, c);
    }
    c->cells = known;
    c->harm = harm;
    int64_t seconds = (machine_now() - k->begun) / NS_PER_S;
    struct text still = PHRASE("[; still trying: {}]", rows_text(open));
    if (!harm)
        looking_progress("no harm so far in %" PRIu64 " run%s and %" PRId64 "s%s", runs, runs == 1 ? "" : "s", seconds,
                         text_c(&still));
    else
        looking_progress("after %" PRId64 "s%s", seconds, text_c(&still));
    text_free(&still);
}

static int write_pages(const struct checked *k)
{
    struct text info = {0};
    int status = design_page_write(k, "index.html");
    design_lines_info(&info, k);
    if (status == STATUS_GOOD && (info.n > 0 || info.failed))
        status = front_write(k->o->output, TRACEFILE_NAME, &info);
    text_free(&info);
    return status;
}

/* Writes the file of --fix: a copy of the user's file, in the same encoding, with a new case. A comment on that case
 * says what the fix achieves. */
static int write_fix(const struct checked *k)
{
    static struct diags diags;
    char place[PLACE_BYTES];
    const struct design *d = &k->design[k->shown];
    struct text comment = PHRASE("  # {} with the fix of `check`. {}", scenario_case_name(d->written, d->case_index),
                                 fix_outcome(k));
    const struct fix_copy copy = {k->fix.claim[0] == '\0' ? NULL : k->fix.claim, text_c(&comment),
                                  !in_same_folder(file_on_disk(k->l->file.path, place), k->o->fix)};
    const struct compiled *c = comment.failed ? NULL : scenario_compile(d->written, d->case_index, 0, 0, &diags);
    struct text_edits edits = {0};
    size_t n = k->l->n_saved;
    bool edited = c != NULL && design_fix_edits(d->written, d->case_index, c, k->fix.fix, copy, &edits);
    char *bytes = edited ? file_edited(k->l->saved, &n, &edits) : NULL;
    int status = bytes == NULL ? front_no_memory() : front_write_new(k->o->fix, bytes, n);
    free(bytes);
    text_edits_free(&edits);
    compiled_free(c);
    text_free(&comment);
    return status;
}

static void say_page(struct text *t, const struct options *o, int status)
{
    SAY(t, "[?Its page: {:shown}/index.html\n]", o->output != NULL && o->format == FORMAT_TEXT && status == STATUS_GOOD,
        o->output);
}

static uint32_t lines_on_screen(const struct text *t)
{
    struct text wrapped = PHRASE("{}", t);
    text_wrap(&wrapped, front_columns(1));
    const uint32_t lines = screen_lines(&wrapped, terminal_columns(1) > 0 ? terminal_columns(1) : SIZE_MAX);
    text_free(&wrapped);
    return lines;
}

static int put_part(struct text *t, const struct options *o, size_t printed)
{
    if (o->format == FORMAT_TEXT)
        text_wrap(t, front_columns(1));
    if (printed > 0 && t->n >= printed) {
        t->n -= printed;
        memmove(t->bytes, t->bytes + printed, t->n);
    }
    const int status = front_put(t);
    text_free(t);
    return status;
}

static struct text new_part(const struct options *o)
{
    return o->format == FORMAT_TEXT ? front_report(1) : (struct text){0};
}

static int end_preview(struct showing *showing)
{
    struct text t = front_report(2);
    looking_progress_end();
    erase_rows(showing, &t);
    const int status = front_put_complaint(&t);
    text_free(&t);
    return status;
}

static int write_files(struct checked *k)
{
    const struct options *o = k->o;
    int status = STATUS_GOOD;
    if (o->fix != NULL && k->fix.text != NULL)
        status = write_fix(k);
    else if (o->fix != NULL)
        front_complain("there is no fix to write, so %s was not made", o->fix);
    k->wrote_fix = status == STATUS_GOOD ? o->fix : NULL;
    return HAS_FOLDERS && o->output != NULL ? front_worse(status, write_pages(k)) : status;
}

/* People get the verdict and the table before the search for a fix. JSON and JUnit are one document, and come last. */
static int answer(struct checked *k)
{
    const struct options *o = k->o;
    const bool is_document = o->format == FORMAT_JSON || o->format == FORMAT_JUNIT;
    struct showing showing = {0};
    for (uint32_t i = 0; i < k->n; i++) {
        k->how[i].lines = o->output != NULL;
        k->how[i].may_reduce = true;
        k->how[i].stays_undecided = design_stays_undecided;
    }
    k->progress = show_rows;
    k->context = &showing;
    checked_work_out(k);
    checked_try_fewer_faults(k);
    int status = end_preview(&showing);
    struct text t = new_part(o);
    const bool ends_with_note = !is_document && checked_text(&t, k);
    uint32_t lines = lines_on_screen(&t);
    status = front_worse(status, put_part(&t, o, showing.printed));

    const bool is_wanted = status == STATUS_GOOD || o->fix != NULL || o->output != NULL; /* the reader may be gone */
    if (o->vary == NULL && is_wanted)
        checked_find_fix(k);
    long_work_keep_going();
    status = front_worse(status, write_files(k));
    t = new_part(o);
    if (is_document)
        (o->format == FORMAT_JSON ? checked_json : checked_junit)(&t, k);
    else
        checked_next_steps(&t, k, ends_with_note);
    say_page(&t, o, status);
    lines += lines_on_screen(&t);
    if (o->format == FORMAT_TEXT && lines > SCREEN_LINES) { /* the headline has scrolled away */
        text_char(&t, '\n');
        checked_verdict_lines(&t, k);
    }
    status = front_worse(status, put_part(&t, o, 0));
    return status != STATUS_GOOD ? status : checked_status(k);
}

/* Prints a JUnit report for a file with errors, because empty output is not valid XML. */
static int report_wrong_file(const char *path)
{
    struct test_points points = {.format = FORMAT_JUNIT};
    struct text t = {0};
    test_points_add(&points, &(struct test_point){path, NULL, STATUS_WRONG, "it has errors; see standard error", "",
                                                  NULL, .severity = SEVERITY_NONE});
    test_points_end_file(&points, path);
    test_points_put(&t, &points);
    int status = front_worse(STATUS_WRONG, front_put(&t));
    text_free(&t);
    return status;
}

static int check_one(const struct options *o)
{
    struct loaded l;
    int status = front_load(&l, o->operand[0], o);
    if (status == STATUS_WRONG && o->format == FORMAT_JUNIT)
        return report_wrong_file(o->operand[0]);
    if (status != STATUS_GOOD)
        return status;
    struct checked *k = checked_new(&l, o);
    interrupt_listen();
    long_work_limit(o->look.time);
    status = k == NULL ? front_no_memory() : checked_choose(k, ALL_CASES);
    if (k != NULL && status == STATUS_GOOD)
        status = answer(k);
    checked_free(k);
    front_unload(&l);
    return status;
}

static int check_many(const struct options *o)
{
    struct survey s = {.o = o, .grade = grade_if_lesson};
    int status = STATUS_GOOD, written = STATUS_GOOD;
    for (uint32_t i = 0; i < o->n_operands && status != STATUS_BROKEN; i++)
        status = front_worse(status, survey_add(&s, o->operand[i]));
    interrupt_listen();
    int checked = status == STATUS_BROKEN || s.n == 0 ? status : survey_work_out(&s);
    if (checked != STATUS_BROKEN && s.n > 0) {
        struct text page = {0}, t = o->format == FORMAT_TEXT ? front_report(1) : (struct text){0};
        if (o->output != NULL) {
            survey_html(&page, &s);
            survey_end_page(&page);
            written = front_write(o->output, "index.html", &page);
        }
        if (o->format == FORMAT_JUNIT)
            test_points_put(&t, &s.points);
        else if (o->format != FORMAT_JSON)
            survey_text(&t, &s);
        say_page(&t, o, written);
        written = front_worse(written, front_put(&t));
        text_free(&page);
        text_free(&t);
    }
    survey_free(&s);
    return checked == STATUS_BROKEN                      ? checked
           : front_worse(status, written) != STATUS_GOOD ? front_worse(status, written)
                                                         : checked;
}

static bool is_many(const struct options *o)
{
    char place[PLACE_BYTES];
    struct stat st;
    return o->n_operands > 1 || (stat(file_on_disk(o->operand[0], place), &st) == 0 && S_ISDIR(st.st_mode));
}

static int check_command_line(const struct options *o)
{
    struct stat st;
    const char *stray = NULL;
    for (uint32_t i = 0; i < o->n_operands && o->strict == STRICT_ALL; i++)
        if ((strcmp(o->operand[i], "half-done") == 0 || strcmp(o->operand[i], "safe") == 0) &&
            stat(o->operand[i], &st) != 0)
            stray = o->operand[i];
    if (stray != NULL)
        front_complain("there is no file '%s'; did you mean --strict=%s?", stray, stray);
    else if (is_many(o) && (o->fix != NULL || o->vary != NULL))
        front_complain("%s is for one file, not for several or a folder", o->fix != NULL ? "--fix" : "--vary");
    else if (o->output != NULL && (o->output[0] == '\0' || (stat(o->output, &st) == 0 && !S_ISDIR(st.st_mode))))
        front_complain("-o takes a folder to write to, but '%s' is none", o->output);
    else if (o->output != NULL && own_files_lacks_mark(o->output, "index.html", SURVEY_BODY))
        front_complain("%s/index.html is no page of check, and would be lost; choose another folder", o->output);
    else if (o->fix != NULL && o->no_fix)
        front_complain("--fix writes the fix that --no-fix leaves out; use one of them");
    else if (o->fix != NULL && o->vary != NULL)
        front_complain("--vary looks for no fix; leave out --fix or --vary");
    else if (o->fix != NULL && strcmp(o->fix, "-") == 0)
        front_complain("--fix takes the name of a new file, because standard output has the table");
    else if (o->fix != NULL && lstat(o->fix, &st) == 0)
        front_complain("%s exists already; choose another name, or remove it first", o->fix);
    else
        return own_files_check_page(o->output, TRACEFILE_NAME);
    return STATUS_WRONG;
}

int command_check(const struct options *o)
{
    int status = check_command_line(o);
    if (status == STATUS_GOOD)
        status = HAS_FOLDERS && is_many(o) ? check_many(o) : check_one(o);
    looking_die();
    return status;
}
