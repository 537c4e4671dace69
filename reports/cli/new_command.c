/* SPDX-License-Identifier: MIT
 *
 * new_command.c - `fencepost new KIND`: a first file to adapt. The files are those of scenarios/start.
 */
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "reports/embedded.h"
#include "reports/options/front.h"
#include "reports/real/real_commands.h"
#include "reports/text/template.h"
#include "reports/text/wrap.h"

#define KINDS_MAX 32

/* Each starter is described by the title in its `scenario` line. */
static int list_starters(void)
{
    static const char title_line[] = "\nscenario \"", row[] = "  {:<17}{}\n";
    struct text t = {0};
    for (uint32_t i = 0; i < starters_n; i++) {
        struct text source = {0}, title = {0};
        text_bytes(&source, starters[i].text, starters[i].n);
        const char *line = strstr(text_c(&source), title_line);
        if (line != NULL)
            text_bytes(&title, line + strlen(title_line), strcspn(line + strlen(title_line), "\""));
        SAY(&t, row, starters[i].name, title);
        text_done(&t, &source);
    }
    SAY(&t, row, "c-election", "An election written in C, with its scenario and Makefile");
    SAY(&t, row, "c-lock-service", "A course project: fix a lock server in C, in five stages");
    SAY(&t, row, "real -- COMMAND", "A file that runs your own program under faults");
    front_complain("name one of these starters, as in: fencepost new redis-lock -o mine.fence");
    text_wrap(&t, front_columns(2) > 0 ? front_columns(2) : SIZE_MAX);
    (void)fputs(text_c(&t), stderr);
    text_free(&t);
    return STATUS_WRONG;
}

static int complain_kind(const struct options *o)
{
    const char *names[KINDS_MAX], *near = NULL, *word = o->n_operands == 1 ? o->operand[0] : NULL;
    struct text all = {0};
    ASSERT(starters_n + 1 < KINDS_MAX);
    for (uint32_t i = 0; i < starters_n + 2; i++) {
        names[i] = i < starters_n ? starters[i].name : (const char *[]){"c-election", "c-lock-service"}[i - starters_n];
        text_add(&all, i == 0 ? "" : i <= starters_n ? ", " : " or ");
        text_add(&all, names[i]);
        if (word != NULL && word[0] != '\0' && near == NULL && strstr(names[i], word) != NULL)
            near = names[i];
    }
    if (word != NULL && near == NULL)
        near = nearest_word(word, strlen(word), names, starters_n + 2);
    if (word != NULL && strcmp(word, "real") == 0)
        front_complain("new real takes the command of your program, as in: fencepost new real -- python3 worker.py");
    else if (word == NULL)
        front_complain("new takes one kind: %s", text_c(&all));
    else if (near == NULL)
        front_complain("there is no kind '%s'; expected %s", word, text_c(&all));
    else
        front_complain("there is no kind '%s'; expected %s; did you mean '%s'?", word, text_c(&all), near);
    text_free(&all);
    return STATUS_WRONG;
}

#define PROJECT_FILE(name, bytes)              \
    {                                          \
        name, (const char *)(bytes), bytes##_n \
    }

static int write_project(const struct options *o, const struct embedded_file *files, size_t n, const char *next)
{
    const char *folder = o->output != NULL ? o->output : ".";
    struct text t = PHRASE("Wrote ");
    int status = STATUS_GOOD;
    (void)mkdir(folder, 0777); /* if that fails, so does the first file */
    for (size_t i = 0; i < n && status == STATUS_GOOD; i++) {
        struct text path = PHRASE("{}/{}", folder, files[i].name);
        if (access(text_c(&path), F_OK) == 0) {
            front_complain("%s exists already; name a new folder with -o", text_c(&path));
            status = STATUS_WRONG;
        }
        text_free(&path);
    }
    for (size_t i = 0; i < n && status == STATUS_GOOD; i++) {
        struct text path = PHRASE("{}/{}", folder, files[i].name);
        status = front_write_new(text_c(&path), files[i].text, files[i].n);
        SAY(&t, "[?[? and |, ]]{}", i > 0, i + 1 == n, files[i].name);
        text_free(&path);
    }
    SAY(&t, ". Next[, in {:shown}]:\n{}", o->output != NULL ? o->output : "", next);
    if (status == STATUS_GOOD)
        status = front_put(&t);
    text_free(&t);
    return status;
}

int command_new(const struct options *o)
{
    const struct embedded_file election[] = {PROJECT_FILE("election.c", embedded_node_source),
                                             PROJECT_FILE("election.fence", embedded_node_scenario),
                                             PROJECT_FILE("Makefile", embedded_node_makefile)};
    const struct embedded_file course[] = {
        PROJECT_FILE("README.md", embedded_course_page),      PROJECT_FILE("server.c", embedded_course_server),
        PROJECT_FILE("stages.fence", embedded_course_stages), PROJECT_FILE("Makefile", embedded_course_makefile),
        PROJECT_FILE("grade.sh", embedded_course_grader),     PROJECT_FILE("node.mk", embedded_node_makefile)};
    if (o->n_operands == 1 && strcmp(o->operand[0], "c-election") == 0)
        return write_project(o, election, sizeof election / sizeof *election,
                             "    make\n"
                             "    ./my-sim fuzz election.fence -o found.fence\n");
    if (o->n_operands == 1 && strcmp(o->operand[0], "c-lock-service") == 0)
        return write_project(o, course, sizeof course / sizeof *course, "    less README.md\n    make grade\n");
    const struct embedded_file *file = NULL;
    for (uint32_t i = 0; i < starters_n && o->n_operands == 1; i++)
        if (strcmp(starters[i].name, o->operand[0]) == 0)
            file = &starters[i];
    struct text t = {0};
    if (o->n_operands > 1 && strcmp(o->operand[0], "real") == 0)
        real_starter(&t, o->operand + 1, o->n_operands - 1, o->output);
    else if (file != NULL)
        text_bytes(&t, file->text, file->n);
    else
        return o->n_operands == 0 ? list_starters() : complain_kind(o);
    int status = o->output == NULL || t.failed ? front_put(&t) : front_write_new(o->output, t.bytes, t.n);
    text_free(&t);
    return status;
}
