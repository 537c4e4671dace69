/* SPDX-License-Identifier: MIT
 *
 * coverage.c - plays a set of scenarios and counts what each case reaches. See coverage.h.
 *
 * covered_play() loads each file and plays each case once. For a run it counts the "situations" that occurred
 * (scenarios/src/history/situations.h), and which of the file's own safeguards were on. Unless `situations_only` is
 * set, protocol_add() also counts what the built-in safeguards did. A run belongs to the file that was added last.
 *
 * The functions that return bool return false if memory runs out.
 */
#include "reports/counts/coverage.h"

#include <stdlib.h>
#include <string.h>

#include "reports/search/looking.h"

static bool grow(void **rows, uint32_t n, uint32_t *most, size_t size)
{
    if (n < *most)
        return true;
    uint32_t more = *most == 0 ? 64 : 2 * *most;
    void *bigger = realloc(*rows, more * size);
    if (bigger == NULL)
        return false;
    *rows = bigger;
    *most = more;
    return true;
}

static char *copy(const char *string) { return text_copied(string, strlen(string)); }

bool covered_add_file(struct covered *c, const char *root, const struct outcome_file *file)
{
    if (!grow((void **)&c->file, c->n_files, &c->files_max, sizeof *c->file))
        return false;
    struct covered_file *f = &c->file[c->n_files++];
    *f = (struct covered_file){.path = copy(file->path),
                               .page = folder_name(&c->names, root, file->path),
                               .bytes = text_copied(file->source, file->n),
                               .n = file->n,
                               .title = copy(scenario_title(file->scenario)),
                               .own_gates = *scenario_gates(file->scenario),
                               .decided_by = scenario_decided_by(file->scenario)};
    return f->path != NULL && f->page != NULL && f->bytes != NULL && f->title != NULL;
}

static bool add_situations(struct covered *c, const struct run *r, uint32_t run)
{
    struct situations reached;
    if (!situations_of_run(&reached, r))
        return false;
    for (uint32_t i = 0; i < reached.n; i++) {
        struct matrix_cell *cell = &c->situation[reached.row[i].cell];
        if (cell->cases == 0)
            *cell = (struct matrix_cell){.run = run, .at = reached.row[i].at};
        cell->cases++;
    }
    return true;
}

bool covered_add_run(struct covered *c, const struct run *r)
{
    ASSERT(c->n_files > 0);
    if (!grow((void **)&c->run, c->n_runs, &c->runs_max, sizeof *c->run))
        return false;
    uint32_t run = c->n_runs++;
    coverage_own_count(&c->file[c->n_files - 1], r);
    c->run[run] = (struct covered_run){c->n_files - 1, copy(r->c->name)};
    return c->run[run].name != NULL && add_situations(c, r, run) &&
           (c->situations_only || protocol_add(&c->protocol, r, run));
}

static int play_case(struct covered *c, const struct loaded *l, uint32_t i)
{
    int status = STATUS_GOOD;
    const struct replay how = {.of = CASE_AT(l->scenario, i), .reads.more = c->situations_only ? 0 : SIM_ASIDES};
    struct run *r = front_replay(l, how, &status);
    if (r != NULL && !covered_add_run(c, r))
        status = front_no_memory();
    status = front_worse(status, front_complain_error(l, r));
    run_free(r);
    return status;
}

static int play_file(struct covered *c, const char *root, const char *path, const struct options *o)
{
    if (survey_has_refused(c->table, path))
        return STATUS_WRONG;
    struct loaded l;
    int status = front_load(&l, path, o);
    if (status != STATUS_GOOD)
        return status;
    if (!covered_add_file(c, root, &l.file))
        status = front_no_memory();
    for (uint32_t i = 0; i < scenario_cases(l.scenario) && status == STATUS_GOOD; i++)
        status = play_case(c, &l, i);
    front_unload(&l);
    return status;
}

/* A file with errors ends the loop, except for `situations` or with an overview table. Errors that the table has
 * already reported are not printed again. */
int covered_play(struct covered *c, const struct options *o)
{
    int status = folder_take(&c->names, "index.html") ? STATUS_GOOD : front_no_memory();
    int fatal = c->situations_only || c->table != NULL ? STATUS_BROKEN : STATUS_FAILED;
    for (uint32_t k = 0; k < o->n_operands && status < fatal; k++) {
        struct files files = {0};
        enum file_problem problem = files_add(&files, o->operand[k]);
        if (survey_has_refused(c->table, o->operand[k]))
            status = STATUS_WRONG;
        else if (problem != FILE_OK)
            status = front_worse(status, front_complain_file(o->operand[k], problem, files.error));
        for (size_t i = 0; problem == FILE_OK && i < files.n && status < fatal; i++) {
            looking_progress("playing file %zu of %zu in %s", i + 1, files.n, o->operand[k]);
            status = front_worse(status, play_file(c, o->operand[k], files.path[i], o));
        }
        files_free(&files);
    }
    looking_progress_end();
    return status;
}

void covered_free(struct covered *c)
{
    for (uint32_t i = 0; i < c->n_runs; i++)
        free(c->run[i].name);
    for (uint32_t i = 0; i < c->n_files; i++) {
        free(c->file[i].path);
        free(c->file[i].bytes);
        free(c->file[i].title);
        free(c->file[i].times);
    }
    free(c->run);
    free(c->file);
    protocol_free(&c->protocol);
    folder_names_free(&c->names);
    tracefile_free(&c->code);
}
