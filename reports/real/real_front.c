/* SPDX-License-Identifier: MIT
 *
 * real_front.c - checks a command line with --real, and opens each of its files for the command.
 *
 * For each file, take_file() parses it, opens a pool, calls the command from commands[], and prints what the command
 * has added to f->out. JUnit, TAP and index.html cover all files, so they are written last. real_part.h defines the
 * terms.
 */
#include "reports/options/json_errors.h"
#include "reports/real/real_part.h"
#include "reports/search/looking.h"
#include "scenarios/src/files/encoding.h"

#include <stdlib.h>
#include <string.h>

#define BIT(format) (1U << (format))
/* In a build without the engine for real programs, no pool opens, so the linker can leave the commands out. */
#define WITH_ENGINE(command) (ENGINE_IS_BUILT ? (command) : NULL)

static const struct real_command {
    const char *name;
    int (*run)(struct real_file *f);
    unsigned formats; /* besides text */
    bool takes_several;
} commands[] = {
    {"run", WITH_ENGINE(real_command_run), BIT(FORMAT_JSON) | BIT(FORMAT_JUNIT) | BIT(FORMAT_TAP), true},
    {"trace", WITH_ENGINE(real_command_trace), BIT(FORMAT_JSON) | BIT(FORMAT_JSONL), false},
    {"explain", WITH_ENGINE(real_command_explain), BIT(FORMAT_JSON), false},
    {"report", WITH_ENGINE(real_command_report), 0, true},
    {"fuzz", WITH_ENGINE(real_command_fuzz), BIT(FORMAT_JSON), false},
    {"check", WITH_ENGINE(real_command_check), BIT(FORMAT_JSON) | BIT(FORMAT_JUNIT) | BIT(FORMAT_MARKDOWN), true}};

int command_is_real(const struct options *o, bool *is_real)
{
    *is_real = false;
    for (uint32_t i = 0; i < o->n_operands && !*is_real && (o->real || (o->dry && o->n_operands == 1)); i++) {
        char *text = NULL;
        size_t n;
        int error;
        enum file_problem problem = file_read_text(o->operand[i], &text, &n, &error);
        *is_real = problem == FILE_OK && text_is_real(text, n);
        free(text);
        if (problem == FILE_NO_MEMORY)
            return front_no_memory();
    }
    return STATUS_GOOD;
}

static bool check_command_line(const struct options *o, const struct real_command *c)
{
    if (o->only_for_models != NULL)
        front_complain("%s is for models; a file with `runs` has no use for it", o->only_for_models);
    else if (o->format != FORMAT_TEXT && !(c->formats & BIT(o->format)))
        front_complain("%s --real has no format '%s'; use text or json", c->name, format_table[o->format].name);
    else if (o->n_operands > 1 && !c->takes_several)
        front_complain("%s takes one file", c->name);
    else if (strcmp(c->name, "report") == 0 && o->output == NULL)
        front_complain("report takes a folder for its pages: -o DIR");
    else
        return true;
    return false;
}

/* --- one file ------------------------------------------------------------------------------------------------ */

/* If a rule's text was never printed, the faults may be the cause, or the file may be wrong. A fault-free run
 * decides; if it shows an error of the program, it is returned instead. */
struct trial *real_play(struct real_file *f)
{
    struct trial *t = pool_play(&f->pool, f->o->n_only > 0 ? text_c(&f->only) : NULL);
    if (t == NULL || t->verdict.unprinted == NULL || t->run->injected == 0 || real_status(t) != STATUS_GOOD)
        return t;
    struct trial *fault_free = pool_play(&f->pool, "");
    bool is_wrong = fault_free == NULL || fault_free->verdict.problem.trouble == TROUBLE_PROGRAM;
    trial_free(is_wrong ? t : fault_free);
    return is_wrong ? fault_free : t;
}

int real_status(const struct trial *t)
{
    const enum real_trouble trouble = t->verdict.problem.trouble;
    const enum case_standing standing = standing_of(
        (struct case_facts){.has_harm = trial_harms(t), .is_unjudged = trouble != TROUBLE_NONE});
    if (standing == STANDING_FAILS || trouble == TROUBLE_UNDECIDED)
        return status_of_standing(standing);
    if (trouble == TROUBLE_NONE)
        return trial_missed(t) != 0 ? STATUS_WRONG : STATUS_GOOD;
    return trouble == TROUBLE_PROGRAM ? STATUS_WRONG : STATUS_BROKEN;
}

struct text real_again(const struct real_file *f, const char *verb, const struct trial *t)
{
    struct text line = PHRASE("fencepost {} --real [--user {:shell} ]{:path}", verb, f->o->user, f->path);
    if (t->schedule != NULL && t->schedule[0] == '\0')
        text_add(&line, " --only none");
    for (const char *at = t->schedule; at != NULL && *at != '\0'; at += *at == '\n') {
        struct text one = {0};
        text_bytes(&one, at, strcspn(at, "\n"));
        at += strcspn(at, "\n");
        SAY(&line, " --only {:shell}", one);
    }
    return line;
}

/* The pool asks this before more runs. It shows progress, and estimates whether `runs` more fit into --time. */
static bool goes_on(struct pool *pool, uint32_t runs)
{
    const struct real_file *f = pool->context;
    ns spent = machine_now() - f->began;
    if (spent > NS_PER_S)
        looking_progress("%s: %u runs in %llds", f->path, (unsigned)pool->played, (long long)(spent / NS_PER_S));
    const ns needed = spent / (pool->played + 1) * runs;
    return !interrupted() && (f->o->look.time == 0 || pool->is_confirming || spent + needed < f->o->look.time);
}

/* Validates the lines of --only, and joins them in f->only. */
static int read_only(struct real_file *f, struct diags *diags)
{
    const char *lines[ONLY_MAX];
    uint32_t n = 0;
    for (uint32_t i = 0; i < f->o->n_only; i++)
        if (strcmp(f->o->only[i], REVISION_NONE) != 0) {
            SAY(&f->only, "[?\n]{}", n > 0, f->o->only[i]);
            lines[n++] = f->o->only[i];
        }
    struct real_plan *plan = real_with_faults(f->plan, lines, n, diags);
    real_plan_free(plan);
    if (diags->no_memory || f->only.failed)
        return front_no_memory();
    if (diags->total > 0 && (diags->row[0].line == 0 || diags->row[0].line > n))
        front_complain("--only: %s", diags->row[0].text);
    else if (diags->total > 0)
        front_complain("--only '%s': %s", lines[diags->row[0].line - 1], diags->row[0].text);
    return diags->total > 0 ? STATUS_WRONG : STATUS_GOOD;
}

static int read_file(struct real_file *f)
{
    static struct diags diags;
    int status = front_read(&f->loaded, f->path, NULL);
    if (status != STATUS_GOOD)
        return status;
    if (!text_is_real(f->loaded.bytes, f->loaded.file.n)) {
        front_complain("%s has no `runs`; give models a command of their own, without --real", f->path);
        return STATUS_WRONG;
    }
    f->plan = real_parse(f->loaded.bytes, f->loaded.file.n, &diags);
    return f->plan == NULL ? front_complain_diags(&f->loaded, f->path, &diags) : read_only(f, &diags);
}

static int complain_of_pool(struct real_file *f)
{
    struct text t = front_report(2);
    SAY(&t, "fencepost: {:shown}: {:shown}\n", f->path, f->pool.problem.text);
    json_errors_keep(f->path, 0, 0, f->pool.problem.text);
    if (f->pool.setup != NULL)
        real_add_problem(&t, f, f->pool.setup, &f->pool.problem);
    (void)front_put_complaint(&t);
    text_free(&t);
    return f->pool.problem.trouble == TROUBLE_PROGRAM ? STATUS_WRONG : STATUS_BROKEN;
}

static int play_file(struct real_file *f, const struct real_command *c)
{
    f->pool = (struct pool){.plan = f->plan, .cores = f->o->look.jobs, .goes_on = goes_on, .context = f};
    f->began = machine_now();
    bool is_open = pool_open(&f->pool, f->path, f->o->user);
    int status = ENGINE_IS_BUILT && (is_open || f->pool.problem.trouble == TROUBLE_NONE) ? c->run(f) : STATUS_GOOD;
    looking_progress_end();
    if (f->pool.problem.trouble != TROUBLE_NONE)
        status = complain_of_pool(f);
    pool_close(&f->pool);
    return status;
}

/* Combines exit statuses. The higher wins, except that STATUS_UNDONE beats only STATUS_GOOD, so that an undecided
 * file does not hide harm in another. */
static int worse(int a, int b)
{
    return a == STATUS_GOOD || (a == STATUS_UNDONE && b != STATUS_GOOD) || (b > a && b != STATUS_UNDONE) ? b : a;
}

static int take_file(struct real_file *f, const struct real_command *c)
{
    uint64_t points = f->points.n;
    int status = read_file(f);
    if (status == STATUS_GOOD && f->o->dry)
        SAY(&f->out, "{:shown}: no errors; its programs were not started\n", f->path);
    else if (status == STATUS_GOOD)
        status = play_file(f, c);
    bool has_points = f->o->format == FORMAT_JUNIT || f->o->format == FORMAT_TAP;
    if (has_points && f->points.n == points)
        test_points_add(&f->points, &(struct test_point){f->path, NULL, STATUS_WRONG, "it could not be played", "",
                                                         NULL, .severity = SEVERITY_NONE});
    test_points_end_file(&f->points, f->path);
    real_plan_free(f->plan);
    f->plan = NULL;
    front_unload(&f->loaded);
    text_free(&f->only);
    text_wrap(&f->out, f->columns);
    return worse(status, front_put(&f->out));
}

static int write_index(struct real_file *f)
{
    struct text page = {0};
    real_page_begin(&page, "Runs of real programs");
    SAY(&page, "{}</div>\n</main>\n</body>\n</html>\n", &f->index);
    int status = front_write(f->o->output, "index.html", &page);
    text_free(&page);
    if (f->o->format == FORMAT_TEXT && status == STATUS_GOOD)
        SAY(&f->out, "Open {:shown}/index.html\n", f->o->output);
    return status;
}

int command_real(const struct options *o, const char *name)
{
    const struct real_command *c = commands;
    while (strcmp(c->name, name) != 0)
        c++;
    if (!check_command_line(o, c))
        return STATUS_WRONG;
    struct real_file f = {.o = o, .out = front_report(1), .points.format = o->format};
    f.columns = o->format == FORMAT_TEXT && c->run != real_command_trace ? front_columns(1) : SIZE_MAX;
    int status = folder_take(&f.pages, "index.html") ? STATUS_GOOD : front_no_memory();
    interrupt_listen();
    for (uint32_t i = 0; i < o->n_operands && status != STATUS_BROKEN && !interrupted(); i++) {
        f.path = o->operand[i];
        status = worse(status, take_file(&f, c));
    }
    if (o->format == FORMAT_JUNIT || o->format == FORMAT_TAP)
        test_points_put(&f.out, &f.points);
    if (f.index.n > 0)
        status = worse(status, write_index(&f));
    status = worse(status, front_put(&f.out));
    text_free(&f.out);
    text_free(&f.index);
    folder_names_free(&f.pages);
    looking_die();
    return status;
}
