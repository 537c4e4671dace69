/* SPDX-License-Identifier: MIT
 *
 * grade_command.c - `fencepost run --grade`: who has mended which lesson.
 *
 * Each folder that is named is what one person handed in, and all the lessons are asked for: what is not in it is
 * missing. Files that are named are one hand-in of these lessons alone, or one for each of their folders if two folders
 * have the same lesson. A lesson is known by its title, or, where
 * somebody changed that, by the name of its file. A solution is compared with the lesson that it was made from:
 * today's, or one that was released earlier. Whatever is of language 1 is upgraded first.
 *
 *     ann: 8 of 11 lessons fixed
 *       01-a-lock-that-stops-nobody   fixed
 *       02-seventy-nine-seconds       not fixed: no-lost-update: rs-b wrote wal at 90.002s ...
 */
#include "reports/cli/grade_command.h"

#include "reports/embedded.h"
#include "reports/options/json_errors.h"
#include "reports/search/looking.h"
#include "reports/site/grade.h"
#include "reports/site/solution.h"
#include "reports/text/json.h"
#include "reports/text/template.h"
#include "scenarios/src/files/encoding.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

/* One lesson of a hand-in. */
struct row {
    const char *path; /* borrowed; NULL: nothing was handed in */
    struct graded g;
};

struct sheet {
    const char *name; /* the folder; NULL: files that were named, all of one person */
    bool whole;       /* the folder itself was named, so all lessons are asked for */
    struct files files;
    struct row *row;       /* one a lesson */
    struct text others;    /* files that are no lesson, as a list for people */
    struct text strangers; /* the same for programs */
    uint32_t n_others;
    uint32_t asked, mended;
    bool of_release; /* it was made from the lessons of language 1 */
};

struct course {
    const struct options *o;
    struct handout *given;    /* one a lesson */
    struct handout *released; /* one for each of released_lessons */
    struct text out;
    uint32_t asked, mended; /* of all */
    uint32_t hand_ins;
    bool told; /* the score of the only hand-in stands at its top */
};

/* --- the lessons as they were handed out ------------------------------------------------------------------------ */

/* In language 2. NULL: no memory. */
static char *lesson_text(const struct embedded_file *f, size_t *n)
{
    static struct diags diags;
    struct scenario *s = scenario_parse(f->text, f->n, f->name, NULL, 0, &diags);
    struct text_edits edits = {0};
    char *text = NULL;
    ASSERT(s == NULL ? diags.no_memory : scenario_to_mend(s) >= 0);
    *n = f->n;
    if (s != NULL && scenario_language(s) != 1)
        text = text_copied(f->text, f->n);
    else if (s != NULL && scenario_upgrade(s, &edits))
        text = file_edited(f->text, n, &edits);
    text_edits_free(&edits);
    scenario_free(s);
    return text;
}

/* False: no memory. */
static bool read_handout(struct handout *h, const struct embedded_file *f, uint32_t lesson)
{
    static struct diags diags;
    size_t n;
    uint32_t added_fault;
    char *text = lesson == NONE32 ? NULL : lesson_text(f, &n);
    h->lesson = lesson;
    if (text == NULL)
        return lesson == NONE32; /* a teacher has taken this lesson out */
    h->whole = scenario_parse(text, n, f->name, NULL, 0, &diags);
    if (h->whole != NULL && solution_strip(text, n, lesson, &added_fault))
        h->stripped = scenario_parse(text, n, f->name, NULL, 0, &diags);
    free(text);
    return h->stripped != NULL;
}

static int read_lessons(struct course *course)
{
    course->given = calloc((size_t)lessons_n + released_lessons_n, sizeof *course->given);
    if (course->given == NULL)
        return front_no_memory();
    course->released = course->given + lessons_n;
    for (uint32_t i = 0; i < lessons_n; i++)
        if (!read_handout(&course->given[i], &lessons[i], i))
            return front_no_memory();
    for (uint32_t i = 0; i < released_lessons_n; i++) {
        const struct embedded_file *f = &released_lessons[i];
        if (!read_handout(&course->released[i], f, solution_lesson(f->text, f->n, f->name)))
            return front_no_memory();
    }
    return STATUS_GOOD;
}

static void free_lessons(struct course *course)
{
    for (uint32_t i = 0; course->given != NULL && i < lessons_n + released_lessons_n; i++) {
        scenario_free(course->given[i].whole);
        scenario_free(course->given[i].stripped);
    }
    free(course->given);
}

/* NULL: the lesson is newer. */
static const struct handout *in_language_1(const struct course *course, uint32_t lesson)
{
    for (uint32_t i = 0; i < released_lessons_n; i++)
        if (strcmp(released_lessons[i].name, lessons[lesson].name) == 0)
            return &course->released[i];
    return NULL;
}

static bool fits(const struct handout *h, const struct scenario *solution)
{
    struct lesson_difference d = lesson_compare(h->stripped, solution);
    return d.given == 0 && d.handed_in == 0;
}

/* The lesson that a solution was made from. If it fits none, the language that it was written in decides. */
static const struct handout *made_from(const struct course *course, uint32_t lesson, const struct scenario *solution,
                                       bool upgraded)
{
    const struct handout *today = &course->given[lesson], *oldest = in_language_1(course, lesson);
    if (upgraded && oldest != NULL && fits(oldest, solution))
        return oldest;
    if (fits(today, solution))
        return today;
    for (uint32_t i = 0; i < released_lessons_n; i++)
        if (course->released[i].lesson == lesson && fits(&course->released[i], solution))
            return &course->released[i];
    return upgraded && oldest != NULL ? oldest : today;
}

/* --- one file ------------------------------------------------------------------------------------ */

static void add_stranger(struct sheet *sheet, const char *path)
{
    SAY(&sheet->others, "[?, ]{:shown}", sheet->n_others > 0, path);
    text_comma(&sheet->strangers);
    text_json(&sheet->strangers, path);
    sheet->n_others++;
}

/* A second file of the same lesson: nobody knows which one is meant. */
static void add_again(struct row *row, const char *path)
{
    text_clear(&row->g.why);
    row->g.grade = GRADE_TWICE;
    row->g.ran = false;
    SAY(&row->g.why, "{:shown} and {:shown}", row->path, path);
}

static int upgrade(struct loaded *l)
{
    struct text_edits edits = {0};
    int status = scenario_upgrade(l->scenario, &edits) ? front_upgrade(l, &edits) : front_no_memory();
    text_edits_free(&edits);
    return status;
}

static int grade_file(const struct course *course, struct sheet *sheet, const char *path)
{
    struct loaded l;
    uint32_t added_fault;
    int status = front_read(&l, path, NULL);
    uint32_t i = solution_lesson(status == STATUS_GOOD ? l.bytes : "", l.file.n, path);
    if (status == STATUS_GOOD && i != NONE32 && !solution_strip(l.bytes, l.file.n, i, &added_fault))
        status = front_no_memory();
    if (status == STATUS_GOOD)
        status = front_parse(&l, path, course->o);
    if (status == STATUS_GOOD)
        status = front_check_gates(course->o, &l);
    bool upgraded = status == STATUS_GOOD && scenario_language(l.scenario) == 1;
    if (upgraded)
        status = upgrade(&l);
    bool reads = status == STATUS_GOOD;
    if (status == STATUS_BROKEN) {
        /* nothing can be graded */
    } else if (i == NONE32) {
        add_stranger(sheet, path);
    } else if (sheet->row[i].path != NULL) {
        add_again(&sheet->row[i], path);
    } else {
        sheet->row[i].path = path;
        sheet->row[i].g.grade = GRADE_WRONG;
        if (reads) {
            const struct handout *given = made_from(course, i, l.scenario, upgraded);
            sheet->of_release |= given == in_language_1(course, i);
            status = grade_lesson(&sheet->row[i].g, given, &course->given[i], &l);
        }
    }
    front_unload(&l);
    return status;
}

/* --- a hand-in, told ----------------------------------------------------------------------------- */

/* A class may have got only the first 11 or 13 lessons, and their files do not show that. So the lessons from each of
 * these on are asked for only if the folder has one of them. */
static const uint32_t later_lessons[] = {11, 13};

static bool has_lesson_from(const struct sheet *sheet, uint32_t first)
{
    for (uint32_t i = first; i < lessons_n; i++)
        if (sheet->row[i].path != NULL)
            return true;
    return false;
}

static bool is_asked(const struct course *course, const struct sheet *sheet, uint32_t i)
{
    for (size_t k = 0; k < sizeof later_lessons / sizeof *later_lessons; k++)
        if (i >= later_lessons[k] && !has_lesson_from(sheet, later_lessons[k]))
            return false;
    bool too_new = sheet->of_release && in_language_1(course, i) == NULL;
    return (sheet->whole && !too_new) || sheet->row[i].path != NULL;
}

static int name_width(void)
{
    size_t width = 0;
    for (uint32_t i = 0; i < lessons_n; i++)
        width = strlen(lessons[i].name) > width ? strlen(lessons[i].name) : width;
    return (int)width;
}

static void tell_row(struct course *course, const struct sheet *sheet, uint32_t i)
{
    struct text *t = &course->out;
    const struct row *row = &sheet->row[i];
    text_add(t, "  ");
    text_pad(t, lessons[i].name, name_width());
    text_add(t, "  ");
    text_style(t, row->g.grade == GRADE_MENDED ? STYLE_GOOD : STYLE_BAD);
    text_add(t, grade_words[row->g.grade]);
    text_style(t, STYLE_PLAIN);
    SAY(t, "[?: ]{}\n", row->g.why.n > 0, &row->g.why);
    if (row->g.grade != GRADE_NOT_MENDED || row->g.hidden)
        return;
    const struct scenario *given = course->given[i].whole;
    SAY(t, "    to see the run: {:shell} run --case {:shell} [?-- ]{:shell}\n", course->o->program,
        scenario_case_name(given, (uint32_t)scenario_to_mend(given)), row->path[0] == '-', row->path);
}

/* "8 of 11 lessons fixed" */
static void tell_score(struct text *t, uint32_t mended, uint32_t asked)
{
    SAY(t, "{} of {#lesson|lessons} fixed\n", mended, asked);
}

static void tell_sheet(struct course *course, struct sheet *sheet)
{
    struct text *t = &course->out;
    if (sheet->name != NULL) {
        text_style(t, STYLE_BOLD);
        text_shown(t, sheet->name);
        text_style(t, STYLE_PLAIN);
        text_add(t, ": ");
        tell_score(t, sheet->mended, sheet->asked);
    }
    for (uint32_t i = 0; i < lessons_n; i++)
        if (is_asked(course, sheet, i) && !(course->o->quiet && sheet->row[i].g.grade == GRADE_MENDED))
            tell_row(course, sheet, i);
    if (sheet->n_others > 0)
        SAY(t, "  not [?a lesson:|lessons:] {}\n", sheet->n_others == 1, &sheet->others);
}

static void row_json(struct course *course, struct sheet *sheet, uint32_t i)
{
    struct text *t = &course->out;
    struct row *row = &sheet->row[i];
    JSON_BEGIN(t, "lesson", lessons[i].name, "file", row->path, "grade", grade_name[row->g.grade]);
    text_key_bool(t, "mended", row->g.grade == GRADE_MENDED);
    text_key(t, "why");
    if (row->g.why.n > 0)
        text_json_bytes(t, row->g.why.bytes, row->g.why.n);
    else
        text_add(t, "null");
    text_key(t, "digest");
    if (row->g.ran)
        SAY(t, "\"{:digest}\"", row->g.digest);
    else
        text_add(t, "null");
    text_char(t, '}');
}

static void sheet_json(struct course *course, struct sheet *sheet, bool good)
{
    struct text *t = &course->out;
    text_add(t, "{\"v\":1,\"handed_in\":");
    text_json(t, sheet->name);
    json_open(t, "lessons", '[');
    for (uint32_t i = 0; i < lessons_n; i++)
        if (is_asked(course, sheet, i))
            row_json(course, sheet, i);
    text_char(t, ']');
    json_open(t, "no_lessons", '[');
    text_bytes(t, sheet->n_others > 0 ? sheet->strangers.bytes : "", sheet->strangers.n);
    text_char(t, ']');
    JSON_FIELDS(t, "mended", sheet->mended, "of", sheet->asked);
    json_errors_add(t, NULL);
    text_key(t, "good");
    text_add(t, good ? "true}\n" : "false}\n");
}

/* Counts, tells, and gives the status. A stranger among files that were named is no lesson that anybody mended. */
static int end_sheet(struct course *course, struct sheet *sheet)
{
    for (uint32_t i = 0; i < lessons_n; i++) {
        struct row *row = &sheet->row[i];
        row->g.grade = row->path == NULL ? GRADE_MISSING : row->g.grade;
        sheet->asked += is_asked(course, sheet, i);
        sheet->mended += row->g.grade == GRADE_MENDED;
        course->out.failed = course->out.failed || row->g.why.failed;
    }
    bool good = sheet->mended == sheet->asked && (sheet->whole || sheet->n_others == 0);
    course->out.failed = course->out.failed || sheet->others.failed || sheet->strangers.failed;
    course->asked += sheet->asked;
    course->mended += sheet->mended;
    course->told = ++course->hand_ins == 1 && sheet->name != NULL;
    if (course->o->format == FORMAT_JSON)
        sheet_json(course, sheet, good);
    else
        tell_sheet(course, sheet);
    return good ? STATUS_GOOD : STATUS_FAILED;
}

static void free_sheet(struct sheet *sheet)
{
    for (uint32_t i = 0; sheet->row != NULL && i < lessons_n; i++)
        text_free(&sheet->row[i].g.why);
    free(sheet->row);
    text_free(&sheet->others);
    text_free(&sheet->strangers);
    files_free(&sheet->files);
}

static int grade_sheet(struct course *course, struct sheet *sheet)
{
    int status = STATUS_GOOD;
    sheet->row = calloc(lessons_n, sizeof *sheet->row);
    if (sheet->row == NULL)
        return front_no_memory();
    for (size_t i = 0; i < sheet->files.n && status < STATUS_BROKEN; i++)
        status = front_worse(status, grade_file(course, sheet, sheet->files.path[i]));
    return status < STATUS_BROKEN ? front_worse(status, end_sheet(course, sheet)) : status;
}

/* --- all of them --------------------------------------------------------------------------------- */

/* A folder is a hand-in of its own; files that follow one another are one together. Returns the next operand. */
static uint32_t next_hand_in(const struct options *o, uint32_t i, struct sheet *sheet, int *status)
{
    for (; i < o->n_operands; i++) {
        struct files found = {0};
        enum file_problem problem = files_add(&found, o->operand[i]);
        bool is_file = problem == FILE_OK && found.n == 1 && strcmp(found.path[0], o->operand[i]) == 0;
        files_free(&found);
        if (problem == FILE_OK && !is_file && sheet->files.n > 0)
            return i;
        if (problem == FILE_OK)
            problem = files_add(&sheet->files, o->operand[i]);
        if (problem != FILE_OK)
            *status = front_worse(*status, front_complain_file(o->operand[i], problem, sheet->files.error));
        if (problem == FILE_OK && !is_file) {
            sheet->name = o->operand[i];
            sheet->whole = true;
            return i + 1;
        }
    }
    return i;
}

/* A pipe can be read only once, so it is known only by its name. */
static uint32_t lesson_at(const char *path)
{
    struct stat st;
    char *bytes = NULL;
    size_t n;
    int error;
    bool read = stat(path, &st) == 0 && S_ISREG(st.st_mode) && file_read_text(path, &bytes, &n, &error) == FILE_OK;
    uint32_t i = read ? solution_lesson(bytes, n, path) : solution_lesson("", 0, path);
    free(bytes);
    return i;
}

/* Whether two folders have the same lesson. */
static bool is_class(const struct files *named)
{
    const char **seen = calloc(lessons_n, sizeof *seen);
    bool found = false;
    for (size_t i = 0; seen != NULL && i < named->n && !found; i++) {
        uint32_t lesson = lesson_at(named->path[i]);
        if (lesson == NONE32)
            continue;
        found = seen[lesson] != NULL && !in_same_folder(seen[lesson], named->path[i]);
        seen[lesson] = named->path[i];
    }
    free(seen);
    return found;
}

/* Grades the named files of one folder, if file `first` is the first of them. */
static int grade_student(struct course *course, const struct files *named, size_t first)
{
    const char *path = named->path[first], *slash = strrchr(path, '/');
    for (size_t i = 0; i < first; i++)
        if (in_same_folder(named->path[i], path))
            return STATUS_GOOD;
    char *folder = slash == NULL ? text_copied(".", 1) : text_copied(path, (size_t)(slash - path));
    struct sheet sheet = {.name = folder};
    int status = folder == NULL ? front_no_memory() : STATUS_GOOD;
    for (size_t i = first; i < named->n && status == STATUS_GOOD; i++) {
        if (i > first && !in_same_folder(named->path[i], path))
            continue;
        enum file_problem problem = files_add(&sheet.files, named->path[i]);
        if (problem != FILE_OK)
            status = front_complain_file(named->path[i], problem, sheet.files.error);
    }
    if (status == STATUS_GOOD)
        status = grade_sheet(course, &sheet);
    free_sheet(&sheet);
    free(folder);
    return status;
}

static int grade_all(struct course *course)
{
    int status = STATUS_GOOD;
    for (uint32_t i = 0; i < course->o->n_operands && status < STATUS_BROKEN;) {
        struct sheet sheet = {0};
        i = next_hand_in(course->o, i, &sheet, &status);
        if (!sheet.whole && is_class(&sheet.files)) {
            for (size_t file = 0; file < sheet.files.n && status < STATUS_BROKEN; file++)
                status = front_worse(status, grade_student(course, &sheet.files, file));
        } else if (sheet.files.n > 0 && status < STATUS_BROKEN) {
            status = front_worse(status, grade_sheet(course, &sheet));
        }
        free_sheet(&sheet);
    }
    return status;
}

/* What makes another run of it, or no run at all. */
static int check_options(const struct options *o)
{
    const char *other = o->n_settings > 0         ? "--set"
                        : o->without != 0         ? "--without"
                        : o->n_cases > 0          ? "--case"
                        : o->dry                  ? "--dry"
                        : o->points               ? "--points"
                        : o->format > FORMAT_JSON ? "a --format other than text or json"
                                                  : NULL;
    if (other == NULL)
        return STATUS_GOOD;
    front_complain("--grade cannot be used with %s; leave that option out", other);
    return STATUS_WRONG;
}

int command_grade(const struct options *o)
{
    struct course course = {.o = o, .out = front_report(1)};
    int status = check_options(o);
    if (status == STATUS_GOOD)
        status = read_lessons(&course);
    if (status == STATUS_GOOD)
        status = grade_all(&course);
    if (status < STATUS_BROKEN && o->format == FORMAT_TEXT && course.hand_ins > 0 && !course.told)
        tell_score(&course.out, course.mended, course.asked);
    if (status < STATUS_BROKEN)
        status = front_worse(status, front_put(&course.out));
    text_free(&course.out);
    free_lessons(&course);
    return status;
}

/* --- for the overview of many files -------------------------------------------------------------- */

/* It grades a copy, because --set must not reach the grade, and an upgrade must not reach the check. */
static int grade_copy(const struct course *course, uint32_t i, const struct loaded *read, struct graded *g)
{
    static struct diags diags;
    struct loaded l = {.file = read->file, .bytes = text_copied(read->bytes, read->file.n)};
    uint32_t added_fault;
    if (l.bytes == NULL || !solution_strip(l.bytes, l.file.n, i, &added_fault)) {
        free(l.bytes);
        return front_no_memory();
    }
    l.file.source = l.bytes;
    l.file.scenario = l.scenario = scenario_parse_using(l.bytes, l.file.n, l.file.path, NULL, 0, file_read_used,
                                                        &diags);
    int status = l.scenario == NULL ? front_complain_diags(&l, l.file.path, &diags) : STATUS_GOOD;
    const bool upgraded = status == STATUS_GOOD && scenario_language(l.scenario) == 1;
    if (upgraded)
        status = upgrade(&l);
    g->grade = GRADE_WRONG;
    if (status == STATUS_GOOD)
        status = grade_lesson(g, made_from(course, i, l.scenario, upgraded), &course->given[i], &l);
    front_unload(&l);
    return status == STATUS_BROKEN ? status : STATUS_GOOD;
}

int grade_if_lesson(const char *path, const struct loaded *l, const char **lesson, struct graded *g)
{
    static struct course course; /* read once, for all files */
    if (course.given == NULL && read_lessons(&course) != STATUS_GOOD)
        return STATUS_BROKEN;
    const uint32_t i = l == NULL ? solution_lesson("", 0, path) : solution_lesson(l->bytes, l->file.n, path);
    *lesson = i == NONE32 ? NULL : lessons[i].name;
    return i == NONE32 || l == NULL ? STATUS_GOOD : grade_copy(&course, i, l, g);
}
