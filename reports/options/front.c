/* SPDX-License-Identifier: MIT
 *
 * front.c - see front.h.
 */
#include "reports/options/front.h"

#include "fuzz/search/policy.h"
#include "reports/export/export.h"
#include "reports/options/json_errors.h"
#include "reports/options/own_files.h"
#include "reports/options/progress.h"
#include "reports/text/folder.h"
#include "reports/text/template.h"
#include "reports/verdict/problem.h"
#include "scenarios/src/files/encoding.h"
#include "scenarios/src/language/rewrite/design.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* --- formats ---------------------------------------------------------------------------------------- */

/* "text, json and fence" */
static void format_names(struct text *t, const char *const *names, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        text_add(t, i == 0 ? "" : i + 1 < n ? ", " : " and ");
        text_add(t, names[i]);
    }
}

int front_take_format(struct options *o, const char *command, unsigned of, const char *value)
{
    const char *names[FORMATS];
    uint32_t n = 0;
    for (uint32_t i = 0; i < FORMATS; i++) {
        if (!(format_table[i].of & of))
            continue;
        names[n++] = format_table[i].name;
        if (strcmp(value, format_table[i].name) == 0) {
            o->format = (enum format)i;
            return STATUS_GOOD;
        }
    }
    const char *near = nearest_word(value, strlen(value), names, n);
    struct text all = {0};
    format_names(&all, names, n);
    front_complain("%s has no format '%s'; it has %s%s%s%s", command, value, text_c(&all),
                   near == NULL ? "" : "; did you mean '", near == NULL ? "" : near, near == NULL ? "" : "'?");
    text_free(&all);
    return STATUS_WRONG;
}

/* --- complaints and output ------------------------------------------------------------------- */

/* As text_shown(), to standard error, and without memory: it may be that there is none. */
static void complain_shown(const char *string, size_t n)
{
    while (n > 0) {
        size_t good = 0, length;
        while (good < n && (length = text_character(string + good, n - good)) > 0)
            good += length;
        (void)fwrite(string, 1, good, stderr);
        if (good < n)
            (void)fprintf(stderr, "\\x%02x", (unsigned)(unsigned char)string[good++]);
        string += good;
        n -= good;
    }
}

void front_complain(const char *format, ...)
{
    before_io();
    static char said[16384]; /* a path has 4096 bytes; a longer word is cut */
    va_list args;
    va_start(args, format);
    looking_progress_end();
    (void)fflush(stdout);
    int n = vsnprintf(said, sizeof said, format, args);
    bool cut = n >= (int)sizeof said;
    (void)fputs("fencepost: ", stderr);
    complain_shown(said, cut ? sizeof said - 1 : n < 0 ? 0 : (size_t)n);
    (void)fputs(cut ? " ...\n" : "\n", stderr);
    va_end(args);
    if (strncmp(said, "note: ", strlen("note: ")) != 0)
        json_errors_keep_complaint(said);
}

int front_no_memory(void)
{
    front_complain("out of memory");
    return STATUS_BROKEN;
}

/* Writes a report out and empties it. A closed pipe ends quietly: whoever read has read enough. */
int front_put(struct text *t)
{
    before_io();
    if (t->failed)
        return front_no_memory();
    if (t->n > 0)
        looking_progress_end();
    errno = 0;
    bool good = t->n == 0 || fwrite(t->bytes, 1, t->n, stdout) == t->n;
    good = fflush(stdout) == 0 && good;
    text_clear(t);
    if (good)
        return STATUS_GOOD;
    int error = errno;
    if (error != EPIPE)
        front_complain("cannot write: %s", strerror(error));
    return STATUS_BROKEN;
}

int front_put_complaint(struct text *t)
{
    before_io();
    (void)fflush(stdout);
    if (t->failed)
        return front_no_memory();
    if (t->n > 0) {
        looking_progress_end();
        (void)fwrite(t->bytes, 1, t->n, stderr);
    }
    text_clear(t);
    return STATUS_GOOD;
}

size_t front_columns(int fd)
{
    size_t columns = 0;
    for (const char *at = getenv("COLUMNS"); at != NULL && *at >= '0' && *at <= '9' && columns < 100000; at++)
        columns = 10 * columns + (size_t)(*at - '0');
    return columns > 0 ? columns : terminal_columns(fd);
}

int front_put_answer(struct text *t, int fd)
{
    text_wrap(t, front_columns(fd));
    return fd == 1 ? front_put(t) : front_put_complaint(t);
}

static bool wants_colour(int fd)
{
    before_io();
    const char *no_color = getenv("NO_COLOR"), *term = getenv("TERM");
    return isatty(fd) && (no_color == NULL || no_color[0] == '\0') && term != NULL && strcmp(term, "dumb") != 0;
}

struct text front_report(int fd)
{
    struct text t = {NULL, 0, 0, false, wants_colour(fd)};
    return t;
}

/* --- a scenario in memory ------------------------------------------------------------------------ */

void front_unload(struct loaded *l)
{
    scenario_free(l->scenario);
    scenario_free(l->written);
    scenario_free(l->original);
    free(l->bytes);
    free(l->saved);
    memset(l, 0, sizeof *l);
}

int front_complain_diags(const struct loaded *l, const char *path, const struct diags *diags)
{
    if (diags->no_memory)
        return front_no_memory();
    struct text t = front_report(2);
    problem_list(&t, path, l->bytes, l->file.n, diags);
    for (const struct diag *d = diags->row; d < diags->row + diags->n; d++)
        if (d->level == DIAG_ERROR)
            json_errors_keep(path, d->line, d->column, d->text);
    if (l->why != NULL)
        problem_list(l->why, export_path(path), l->bytes, l->file.n, diags);
    int status = front_worse(STATUS_WRONG, front_put_complaint(&t));
    text_free(&t);
    return status;
}

/* Some commands walk a folder twice. */
void front_note_real_file(const char *path)
{
    static struct arena arena;
    static struct interner noted;
    uint32_t before = noted.text.n;
    if (intern(&arena, &noted, path, strlen(path)) >= before)
        front_complain("note: skipped %s, which starts real programs; to play it, name the file and add --real", path);
}

int front_complain_file(const char *path, enum file_problem problem, int error)
{
    if (problem == FILE_NO_MEMORY)
        return front_no_memory();
    json_errors_keep(path, 0, 0, file_problem_text(problem, error));
    char file[4096];
    (void)snprintf(file, sizeof file, "%s", path);
    const char *name = problem == FILE_MISSING ? front_split_case(file) : NULL;
    if (name != NULL && access(file, F_OK) == 0)
        front_complain("%s: %s; to choose a case here, write '--case %s %s'", path, file_problem_text(problem, error),
                       name, file);
    else
        front_complain("%s: %s", path, file_problem_text(problem, error));
    return STATUS_WRONG;
}

static void measure_names(struct outcome_file *f)
{
    size_t width = 0;
    for (uint32_t i = 0; i < scenario_cases(f->scenario); i++) {
        size_t n = strlen(scenario_case_name(f->scenario, i));
        width = n > width ? n : width;
    }
    f->name_width = width > 40 ? 40 : (int)width;
}

/* What front_complain_file() says, where it is kept. */
static void keep_problem(struct text *why, const char *path, enum file_problem problem, int error)
{
    if (why == NULL)
        return;
    SAY(why, "{:shown}: {}\n", export_path(path), file_problem_text(problem, error));
}

/* --fault: the faults that were read give way. */
/* Makes l the file with the faults of --only in place of its own. */
static int only_these_faults(struct loaded *l, const char *path, const struct options *o, struct diags *diags)
{
    const char *lines[ONLY_MAX];
    uint32_t n = 0, n_lines = 0;
    size_t length;
    for (uint32_t i = 0; i < o->n_only; i++)
        if (strcmp(o->only[i], REVISION_NONE) != 0)
            lines[n++] = o->only[i];
    bool one_case = o->n_cases == 1 && scenario_case_find(l->scenario, o->case_name[0]) >= 0;
    char *text = design_with_faults(l->scenario, one_case ? o->case_name[0] : NULL, lines, n, &length);
    if (text == NULL)
        return front_no_memory();
    l->original = l->scenario;
    free(l->bytes);
    l->bytes = text;
    l->file.n = length;
    l->scenario = scenario_parse_loosely(text, length, path, o->setting, o->n_settings, file_read_used, diags);
    for (size_t i = 0; i < length; i++)
        n_lines += text[i] == '\n';
    if (l->scenario != NULL) {
        scenario_find_warnings(l->scenario, diags);
        for (const struct diag *d = diags->row; d < diags->row + diags->n; d++)
            if (d->line + n > n_lines && d->line <= n_lines)
                front_complain("warning: --only '%s': %s", lines[d->line + n - n_lines - 1], d->text);
        return STATUS_GOOD;
    }
    if (diags->n == 0 || diags->row[0].line + n <= n_lines || diags->row[0].line > n_lines)
        return front_complain_diags(l, path, diags);
    front_complain("--only '%s': %s", lines[diags->row[0].line + n - n_lines - 1], diags->row[0].text);
    json_errors_keep(path, 0, 0, diags->row[0].text);
    return STATUS_WRONG;
}

static int revise(struct loaded *l, const char *path, const struct options *o, struct diags *diags)
{
    l->written = l->scenario;
    l->scenario = scenario_revised(l->written, o->revision, o->n_revisions, diags);
    if (l->scenario == NULL || !scenario_check(l->scenario, diags))
        return front_complain_diags(l, path, diags);
    scenario_find_warnings(l->scenario, diags);
    for (const struct diag *d = diags->row; d < diags->row + diags->n; d++)
        for (uint32_t i = 0; i < o->n_revisions; i++)
            if (d->line == o->revision[i].line)
                front_complain("warning: --fault %u: %s", (unsigned)d->line, d->text);
    return STATUS_GOOD;
}

/* Some commands load a file twice in a row, as `diff` does. Its warnings are printed once. */
static int put_warnings(const struct loaded *l, const char *path)
{
    static uint64_t last_path;
    uint64_t this_path = hash_bytes(path, strlen(path));
    if (scenario_warnings(l->scenario)->n == 0 || this_path == last_path)
        return STATUS_GOOD;
    last_path = this_path;
    struct text t = front_report(2);
    problem_list(&t, path, l->bytes, l->file.n, scenario_warnings(l->scenario));
    int status = front_put_complaint(&t);
    text_free(&t);
    return status;
}

int front_read(struct loaded *l, const char *path, struct text *why)
{
    int error;
    memset(l, 0, sizeof *l);
    l->why = why;
    enum file_problem problem = file_read(path, &l->saved, &l->n_saved, &error);
    l->file.n = l->n_saved;
    l->bytes = problem == FILE_OK ? file_decoded(l->saved, &l->file.n) : NULL;
    if (l->bytes == NULL) {
        problem = problem == FILE_OK ? FILE_NO_MEMORY : problem;
        front_unload(l);
        l->why = why;
        keep_problem(why, path, problem, error);
        return front_complain_file(path, problem, error);
    }
    return STATUS_GOOD;
}

int front_parse(struct loaded *l, const char *path, const struct options *o)
{
    static struct diags diags;
    memset(&diags, 0, sizeof diags);
    l->scenario = scenario_parse_using(l->bytes, l->file.n, path, o->setting, o->n_settings, file_read_used, &diags);
    if (l->scenario == NULL) {
        int status = front_complain_diags(l, path, &diags);
        front_unload(l);
        return status;
    }
    int status = o->n_only > 0 ? put_warnings(l, path) : STATUS_GOOD;
    if (status == STATUS_GOOD && o->n_only > 0)
        status = only_these_faults(l, path, o, &diags);
    if (status == STATUS_GOOD && o->n_revisions > 0)
        status = revise(l, path, o, &diags);
    if (status == STATUS_GOOD && o->n_only == 0)
        status = put_warnings(l, path);
    if (status != STATUS_GOOD) {
        front_unload(l);
        return status;
    }
    if (o->has_seed)
        scenario_set_seed(l->scenario, &o->seed);
    l->file.path = path;
    l->file.source = l->bytes;
    l->file.scenario = l->scenario;
    l->file.quiet = o->quiet;
    measure_names(&l->file);
    return STATUS_GOOD;
}

int front_load_kept(struct loaded *l, const char *path, const struct options *o, struct text *why)
{
    int status = front_read(l, path, why);
    return status == STATUS_GOOD ? front_parse(l, path, o) : status;
}

int front_load(struct loaded *l, const char *path, const struct options *o)
{
    int status = front_load_kept(l, path, o, NULL);
    if (status == STATUS_GOOD)
        status = front_check_gates(o, l);
    if (status != STATUS_GOOD)
        front_unload(l);
    return status;
}

/* Compiles a case; complains itself. NULL: *status says why. */
const struct compiled *front_compile(const struct loaded *l, uint32_t i, uint32_t without, uint32_t put_back,
                                     int *status)
{
    static struct diags diags;
    memset(&diags, 0, sizeof diags);
    const struct compiled *c = scenario_compile(l->scenario, i, without, put_back, &diags);
    if (c == NULL)
        *status = front_worse(*status, front_complain_diags(l, l->file.path, &diags));
    if (c != NULL && c->model.native != NULL)
        (void)c->model.native->code->restore_time_limit();
    return c;
}

struct run *front_replay(const struct loaded *l, struct replay x, int *status)
{
    ASSERT(x.of.kind == CASE_BY_INDEX);
    x.of = (struct replay_case)CASE_TO_FREE(front_compile(l, x.of.index, x.of.without, x.of.put_back, status));
    struct run *r = run_replay(&x);
    if (x.of.c != NULL && r == NULL)
        *status = front_worse(*status, front_no_memory());
    return r;
}

int front_unknown_case(const struct scenario *s, const char *path, const char *name)
{
    struct text t = front_report(2);
    const char *names[32];
    uint32_t n = scenario_cases(s);
    for (uint32_t i = 0; i < n && i < 32; i++)
        names[i] = scenario_case_name(s, i);
    const char *near = name == NULL ? NULL : nearest_word(name, strlen(name), names, n < 32 ? n : 32);
    SAY(&t, "fencepost: {:shown}: ", path);
    size_t message = t.n;
    SAY(&t, "[?which case? --case|no case '{:shown}'; there is] ", name == NULL, name);
    for (uint32_t i = 0; i < n && i < 32; i++) {
        text_add(&t, i == 0 ? "" : i + 1 < n ? ", " : name == NULL ? " or " : " and ");
        text_shown(&t, names[i]);
    }
    SAY(&t, "[; did you mean '{:shown}'?]", near);
    if (!t.failed)
        json_errors_keep(path, 0, 0, text_c(&t) + message);
    text_char(&t, '\n');
    int status = front_worse(STATUS_WRONG, front_put_complaint(&t));
    text_free(&t);
    return status;
}

static void add_gates(struct text *t, const struct options *o, const char *option, uint32_t gates)
{
    for (uint32_t g = 0; g < GATES_MAX; g++)
        if (gates >> g & 1)
            SAY(t, "{}{} ", option, gate_name(&o->own_gates, g));
}

void front_add_options(struct text *t, const struct options *o)
{
    SAY(t, "[?--seed {} ]", o->has_seed, o->seed);
    for (uint32_t i = 0; i < o->n_settings; i++)
        SAY(t, "--set {:shell} ", PHRASE("{}={}", o->setting[i].name, o->setting[i].value));
    if (o->without_all)
        text_add(t, "--without all ");
    else
        add_gates(t, o, "--without ", o->without);
    add_gates(t, o, "--with ", o->put_back);
    for (uint32_t i = 0; i < o->n_only; i++)
        SAY(t, "--only {:shell} ", o->only[i]);
    for (uint32_t i = 0; i < o->n_revisions; i++)
        SAY(t, "--fault {:shell} ", PHRASE("{}={}", o->revision[i].line, o->revision[i].fault));
}

void front_add_command(struct text *t, const char *program, const char *verb, const struct options *o,
                       const char *case_name, const char *path)
{
    SAY(t, "{:shell} {} ", program, verb);
    front_add_options(t, o);
    text_add(t, o->points ? "--points " : "");
    if (case_name != NULL)
        SAY(t, "--case {:shell} ", case_name);
    SAY(t, "[?-- ]{:shell}", path[0] == '-', path);
}

int front_status_of(const struct run *r)
{
    if (r->as_expected)
        return STATUS_GOOD;
    bool wrong = r->end == END_FULL || r->end == END_FAILED || r->n_unanswered > 0;
    return wrong ? STATUS_WRONG : STATUS_FAILED;
}

int front_complain_error(const struct loaded *l, const struct run *r)
{
    if (r == NULL || !run_has_error(r))
        return STATUS_GOOD;
    struct text t = front_report(2), message = {0};
    outcome_error(&message, NULL, r);
    json_errors_keep(l->file.path, r->fail_line, 0, text_c(&message));
    text_free(&message);
    outcome_error(&t, &l->file, r);
    SAY(&t, "[ (case {:shown})]\n", scenario_cases(l->scenario) > 1 ? r->c->name : NULL);
    outcome_error_line(&t, &l->file, r, 4);
    const int status = front_worse(STATUS_WRONG, front_put_complaint(&t));
    text_free(&t);
    return status;
}

const char *front_split_case(char *path)
{
    char *colon = strrchr(path, ':');
    if (colon == NULL || colon == path || access(path, F_OK) == 0)
        return NULL;
    *colon = '\0';
    return colon + 1;
}

int front_write(const char *folder, const char *name, struct text *t)
{
    const int status = own_files_check_page(folder, name);
    if (status != STATUS_GOOD)
        return status;
    int error = folder_write(folder, name, t);
    if (error == 0)
        return STATUS_GOOD;
    if (t->failed)
        return front_no_memory();
    front_complain("cannot write %s/%s: %s", folder, name, strerror(error));
    return STATUS_BROKEN;
}

int front_upgrade(struct loaded *l, const struct text_edits *edits)
{
    static struct diags diags;
    size_t n = l->file.n;
    char *bytes = file_edited(l->bytes, &n, edits);
    if (bytes == NULL)
        return front_no_memory();
    scenario_free(l->scenario);
    free(l->bytes);
    l->file.source = l->bytes = bytes;
    l->file.n = n;
    l->file.scenario = l->scenario = scenario_parse_using(bytes, n, l->file.path, NULL, 0, file_read_used, &diags);
    return l->scenario != NULL ? STATUS_GOOD : front_complain_diags(l, l->file.path, &diags);
}

int front_write_new(const char *path, const char *text, size_t n)
{
    int error = file_write(path, text, n, FILE_NEW);
    if (error == EEXIST)
        front_complain("%s exists already; choose another name, or remove it first", path);
    else if (error != 0)
        front_complain("%s: %s", path, strerror(error));
    return error == 0 ? STATUS_GOOD : error == EEXIST ? STATUS_WRONG : STATUS_BROKEN;
}
