/* SPDX-License-Identifier: MIT
 *
 * survey_overview.c - arranges many files as students by lessons, or as files before and after their fix, and has the
 * words that the terminal and the page share.
 *
 * A "task" is a lesson, or else a file name, and a "student" is a folder. The files count as a school class if at least
 * half of them share their task with another student. The summary then reads:
 *
 *     3 students, 2 tasks: 4 safe, 1 not safe, 1 not submitted.
 *
 * survey_part.h describes the tables, and survey.h defines the other terms. The template syntax of SAY() and PHRASE()
 * is in reports/text/template.h.
 */
#include <stdlib.h>
#include <string.h>

#include "reports/survey/survey_part.h"
#include "reports/text/template.h"
#include "sim/base/arena.h"

const struct standing_look standing_looks[STANDINGS] = {
    [STANDING_SAFE] = {"safe", NULL, NULL, CELL_SAFE},
    [STANDING_NO_HARM_FOUND] = {"no harm found", NULL, "the search left some runs out, so it is no proof",
                                CELL_UNDECIDED},
    [STANDING_UNDECIDED] = {"undecided", NULL, "no harm was found, but it is not shown to be safe", CELL_UNDECIDED},
    [STANDING_NOT_SAFE] = {"not safe", NULL, NULL, CELL_HARM},
    [STANDING_NOT_FIXED] = {"not fixed", NULL, "no harm was found, but `fencepost run --grade` fails it", CELL_HARM},
    [STANDING_TWICE] = {"submitted twice", NULL, NULL, CELL_ABSENT},
    [STANDING_ERRORS] = {"has errors", "with errors", NULL, CELL_ABSENT},
    [STANDING_NOT_CHECKED] = {"not tried", NULL, NULL, CELL_ABSENT},
    [STANDING_MISSING] = {"not submitted", NULL, NULL, CELL_ABSENT}};

/* --- one cell ------------------------------------------------------------------------------------------------- */

/* The grade is about the file as it was handed in, and not about the fix from a key. */
static bool has_grade(const struct overview_cell *cell)
{
    return cell->design != NULL && cell->design == cell->file->design && cell->file->is_graded;
}

static struct overview_cell cell_of(const struct survey_file *f, uint32_t i)
{
    if (f->n == 0)
        return (struct overview_cell){.file = f,
                                      .standing = f->refused && !f->missing ? STANDING_ERRORS : STANDING_NOT_CHECKED};
    struct overview_cell cell = {.file = f, .design = &f->design[i], .standing = f->design[i].standing};
    if (has_grade(&cell) && f->graded.grade != GRADE_MENDED && cell.standing < STANDING_NOT_SAFE)
        cell.standing = STANDING_NOT_FIXED;
    return cell;
}

/* Whether the grader passes a solution that `check` does not call safe. The cell then says both. */
static bool is_only_fixed(const struct overview_cell *cell)
{
    return has_grade(cell) && cell->file->graded.grade == GRADE_MENDED && cell->standing != STANDING_SAFE &&
           cell->standing <= STANDING_NOT_SAFE;
}

struct text overview_words(const struct overview_cell *cell)
{
    return PHRASE("[?fixed, ]{}", is_only_fixed(cell), standing_looks[cell->standing].words);
}

struct text overview_tested(const struct overview_row *row, bool is_class)
{
    uint32_t tested = 0, outcomes = 0;
    for (uint32_t i = 0; i < (is_class ? row->n : 1); i++)
        if (row->cell[i].file != NULL) {
            tested += row->cell[i].file->outcomes.tested;
            outcomes += row->cell[i].file->outcomes.all;
        }
    return PHRASE("[?{} of {}]", outcomes > 0, tested, outcomes);
}

static struct text why_not_checked(const struct survey_file *f)
{
    const struct text *why = &f->why;
    struct text t = {0};
    const char *end = why->n == 0 ? NULL : memchr(why->bytes, '\n', why->n);
    text_bytes(&t, why->n == 0 ? "" : why->bytes, end == NULL ? why->n : (size_t)(end - why->bytes));
    return t;
}

struct text overview_note(const struct overview_cell *cell)
{
    if (cell->again != NULL)
        return PHRASE("{:shown} and {:shown} are the same lesson", &cell->file->label, &cell->again->label);
    if (cell->untried != 0)
        return PHRASE("{:shown} does not try what breaks other solutions: {}", cell->file->task,
                      rows_text(cell->untried));
    if (cell->design == NULL)
        return why_not_checked(cell->file);
    if (cell->standing == STANDING_NOT_FIXED)
        return PHRASE("the grader says: {}", grade_words[cell->file->graded.grade]);
    return PHRASE("{}", &cell->design->note);
}

bool overview_shows_harm(const struct overview_cell *cell)
{
    return cell->design == cell->file->design && cell->file->harm_step.n > 0;
}

struct text overview_coverage_note(const struct overview_cell *cell)
{
    if (overview_shows_harm(cell))
        return PHRASE("{}", &cell->file->harm_note);
    return cell->standing == STANDING_SAFE ? PHRASE("{}", &cell->design->tried) : overview_note(cell);
}

struct outcome_counts overview_totals(const struct survey *s)
{
    struct outcome_counts sum = {0};
    for (const struct survey_file *f = s->file; f < s->file + s->n; f++) {
        sum.all += f->outcomes.all;
        sum.tested += f->outcomes.tested;
        sum.untested_harm += f->outcomes.untested_harm;
    }
    return sum;
}

/* --- a class -------------------------------------------------------------------------------------------------- */

static bool is_of_student(const struct survey_file *f) { return f->student[0] != '\0'; }

/* Whether another student has a file for the same task. */
static bool is_shared(const struct survey *s, const struct survey_file *f)
{
    if (f->task == NULL || !is_of_student(f))
        return false;
    for (const struct survey_file *other = s->file; other < s->file + s->n; other++)
        if (other->task != NULL && strcmp(other->task, f->task) == 0 && is_of_student(other) &&
            strcmp(other->student, f->student) != 0)
            return true;
    return false;
}

/* The column of the file's task, or n_columns if there is none. */
static uint32_t column_of(const struct overview_table *table, const struct survey_file *f)
{
    uint32_t i = 0;
    while (i < table->n_columns && strcmp(table->task[i]->task, f->task) != 0)
        i++;
    return i;
}

/* Inserts a column, keeping the tasks sorted by name. */
static void add_column(struct overview_table *table, const struct survey_file *f)
{
    uint32_t i = table->n_columns++;
    for (; i > 0 && strcmp(table->task[i - 1]->task, f->task) > 0; i--)
        table->task[i] = table->task[i - 1];
    table->task[i] = f;
}

/* Returns whether the files are a class whose tasks fit into a table. A few names recur in any library of scenarios,
 * so at least half of the files must share a task. */
static bool choose_columns(struct overview_table *table, const struct survey *s)
{
    uint32_t files = 0, shared = 0;
    for (const struct survey_file *f = s->file; f < s->file + s->n; f++) {
        const bool shares = is_shared(s, f);
        files += f->task != NULL;
        shared += shares;
        if (!(shares || (f->is_lesson && is_of_student(f))) || column_of(table, f) < table->n_columns)
            continue;
        if (table->n_columns == OVERVIEW_COLUMNS_MAX)
            return false;
        add_column(table, f);
    }
    return shared > 0 && 2 * shared >= files;
}

/* NULL: no memory. */
static struct overview_row *add_row(struct overview_table *table, const struct survey_file *f)
{
    if (!LIST_ROOM(table->row, table->n_rows, table->capacity))
        return NULL;
    table->row[table->n_rows] = (struct overview_row){.file = f};
    return &table->row[table->n_rows++];
}

static struct overview_row *row_of_student(struct overview_table *table, const struct survey_file *f)
{
    for (uint32_t i = table->n_rows; i-- > 0;)
        if (strcmp(table->row[i].file->student, f->student) == 0)
            return &table->row[i];
    struct overview_row *row = add_row(table, f);
    while (row != NULL && row->n < table->n_columns)
        row->cell[row->n++].standing = STANDING_MISSING;
    return row;
}

static row_set rows_with(const struct survey_design *d, enum finding_kind kind)
{
    row_set rows = 0;
    for (uint32_t row = 0; d != NULL && row < ROW_OWN_FAULTS; row++)
        if (d->kind[row] == kind)
            rows |= ROW_BIT(row);
    return rows;
}

/* Deleting a `may` line must not make a solution look safe. So a safe solution becomes undecided if it did not try a
 * kind of fault that breaks a classmate's. For a lesson, the grader covers this. */
static void doubt_easier_tests(struct overview_table *table, uint32_t column)
{
    row_set harmful = 0;
    for (uint32_t i = 0; i < table->n_rows; i++)
        harmful |= rows_with(table->row[i].cell[column].design, CELL_HARM);
    for (uint32_t i = 0; i < table->n_rows; i++) {
        struct overview_cell *cell = &table->row[i].cell[column];
        if (cell->standing == STANDING_SAFE && !has_grade(cell))
            cell->untried = rows_with(cell->design, CELL_NOT_TRIED) & harmful;
        if (cell->untried != 0)
            cell->standing = STANDING_UNDECIDED;
    }
}

/* --- all files ------------------------------------------------------------------------------------------------ */

static bool add_to_files(struct overview_table *table, const struct survey_file *f)
{
    struct overview_row *row = add_row(table, f);
    if (row == NULL)
        return false;
    row->cell[row->n++] = cell_of(f, 0);
    if (f->n > 1)
        row->cell[row->n++] = cell_of(f, 1);
    if (row->n > table->n_columns)
        table->n_columns = row->n;
    return true;
}

/* A file that has no column is listed among the other files. */
static bool add_to_class(struct overview *v, const struct survey_file *f)
{
    struct overview_row *row = row_of_student(&v->students, f);
    if (row == NULL || f->task == NULL)
        return row != NULL;
    const uint32_t column = column_of(&v->students, f);
    if (column == v->students.n_columns)
        return add_to_files(&v->files, f);
    struct overview_cell *cell = &row->cell[column];
    if (cell->file == NULL) {
        *cell = cell_of(f, 0);
    } else {
        cell->standing = STANDING_TWICE;
        cell->again = f;
    }
    return true;
}

bool overview_make(struct overview *v, const struct survey *s)
{
    *v = (struct overview){.students.is_class = true};
    v->students.counts_outcomes = v->files.counts_outcomes = s->ends_only;
    const bool is_class = choose_columns(&v->students, s);
    for (const struct survey_file *f = s->file; f < s->file + s->n; f++) {
        const bool added = is_class && is_of_student(f) ? add_to_class(v, f) : add_to_files(&v->files, f);
        if (!added)
            return false;
    }
    for (uint32_t column = 0; column < v->students.n_columns; column++)
        doubt_easier_tests(&v->students, column);
    return true;
}

void overview_free(struct overview *v)
{
    free(v->students.row);
    free(v->files.row);
}

static const struct overview_cell *find_cell(const struct overview_table *table, const struct survey_file *f)
{
    for (uint32_t i = 0; i < table->n_rows; i++)
        for (const struct overview_cell *cell = table->row[i].cell; cell < table->row[i].cell + table->row[i].n; cell++)
            if (cell->file == f || cell->again == f)
                return cell;
    return NULL;
}

struct overview_cell overview_cell_of(const struct overview *v, const struct survey_file *f)
{
    const struct overview_cell *cell = find_cell(&v->students, f);
    if (cell == NULL)
        cell = find_cell(&v->files, f);
    if (cell != NULL)
        return *cell;
    /* A student's empty folder has no cell, and a cell names only two of the files for one lesson. */
    return (struct overview_cell){.file = f, .standing = f->task == NULL ? STANDING_MISSING : STANDING_TWICE};
}

/* --- words ---------------------------------------------------------------------------------------------------- */

struct tally_of_cells {
    uint32_t count[STANDINGS];
    bool bounded;    /* `may` lines limit the faults of some safe design */
    bool only_fixed; /* see is_only_fixed() */
};

static void tally_cells(struct tally_of_cells *sum, const struct overview_table *table, uint32_t from, uint32_t to)
{
    for (const struct overview_row *row = table->row; row != NULL && row < table->row + table->n_rows; row++)
        for (const struct overview_cell *cell = row->cell + from; cell < row->cell + to && cell < row->cell + row->n;
             cell++) {
            sum->count[cell->standing]++;
            sum->bounded |= cell->standing == STANDING_SAFE && cell->design->bounded;
            sum->only_fixed |= is_only_fixed(cell);
        }
}

/* "3 safe, 1 not safe", of these columns. */
static struct text counts_text(const struct overview_table *table, uint32_t from, uint32_t to)
{
    struct tally_of_cells sum = {0};
    struct text t = {0};
    tally_cells(&sum, table, from, to);
    for (uint32_t i = 0; i < STANDINGS; i++)
        SAY(&t, "[?[?, ]{} [{}|{}]]", sum.count[i] > 0, t.n > 0, sum.count[i], standing_looks[i].counted,
            standing_looks[i].words);
    return t;
}

struct text overview_summary(const struct overview_table *table)
{
    struct tally_of_cells sum = {0};
    struct text t = {0};
    tally_cells(&sum, table, 0, table->n_columns);
    if (table->is_class)
        SAY(&t, "{#student|students}, {#task|tasks}: {}.", table->n_rows, table->n_columns,
            counts_text(table, 0, table->n_columns));
    else
        SAY(&t, "{#file|files}: {}.[ After the fix: {}.]", table->n_rows, counts_text(table, 0, 1),
            counts_text(table, 1, 2));
    SAY(&t, "[? Only the faults that a file allows were tried.]", sum.bounded);
    return t;
}

struct text overview_head(const struct overview_table *table, uint32_t column)
{
    if (!table->is_class && table->n_columns == 1)
        return PHRASE("answer");
    if (!table->is_class)
        return PHRASE("[?before|after] the fix", column == 0);
    const struct survey_file *f = table->task[column];
    if (!f->is_lesson)
        return PHRASE("{:shown}", f->task);
    const char *name = f->task + strspn(f->task, "0");
    struct text number = {0};
    text_bytes(&number, name, strspn(name, "0123456789"));
    return PHRASE("[lesson {}|{:shown}]", number, f->task);
}

struct text overview_remarks(const struct overview_table *table)
{
    struct text t = {0};
    for (uint32_t i = 0; table->is_class && i < table->n_rows; i++) {
        const struct overview_row *row = &table->row[i];
        SAY(&t, "[?{:shown}: {}\n]", row->file->task == NULL, row->file->student, why_not_checked(row->file));
        for (const struct overview_cell *cell = row->cell; cell < row->cell + row->n; cell++)
            if (cell->untried != 0 || (cell->standing >= STANDING_TWICE && cell->file != NULL))
                SAY(&t, "{:shown}: {}\n", row->file->student, overview_note(cell));
    }
    return t;
}

struct text overview_legend(const struct overview *v, const struct survey *s)
{
    struct tally_of_cells sum = {0};
    tally_cells(&sum, &v->students, 0, v->students.n_columns);
    tally_cells(&sum, &v->files, 0, v->files.n_columns);
    struct text t = PHRASE("[?safe: no single fault[? that the file's `may` lines allow] does harm.\n]",
                           sum.count[STANDING_SAFE] > 0, sum.bounded);
    for (uint32_t i = 0; i < STANDINGS; i++)
        if (sum.count[i] > 0 && standing_looks[i].meaning != NULL)
            SAY(&t, "{}: {}.\n", standing_looks[i].words, standing_looks[i].meaning);
    SAY(&t, "[?fixed: `fencepost run --grade` passes it, but `check` tries more faults.\n]", sum.only_fixed);
    SAY(&t, "[The searches ended early, because {}.\n]", s->stopped);
    return t;
}

bool survey_is_known_by_title(const struct survey *s, const struct survey_file *f)
{
    for (const struct survey_file *other = s->file; other < s->file + s->n; other++)
        if (other != f && other->title.n == f->title.n &&
            (f->title.n == 0 || memcmp(other->title.bytes, f->title.bytes, f->title.n) == 0))
            return false;
    return f->title.n > 0;
}

struct text survey_file_facts(const struct survey_file *f)
{
    struct text t = PHRASE("[?{}\n]", f->n == 0, why_not_checked(f));
    if (f->is_graded && f->fix.n == 0)
        SAY(&t, "The grader says: {}[: {}].\n", grade_words[f->graded.grade], &f->graded.why);
    SAY(&t, "[{}\n]", &f->lines);
    return t;
}

struct text survey_design_title(const struct survey_file *f, const struct survey_design *d)
{
    if (f->fix.n > 0)
        return PHRASE("[?before|after] the fix", d == f->design);
    return PHRASE("[the design '{:shown}']", &d->name);
}
