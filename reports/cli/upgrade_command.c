/* SPDX-License-Identifier: MIT
 *
 * upgrade_command.c - `fencepost upgrade`: rewrites files of language 1 in language 2.
 *
 * It runs every case before and after, and writes a file only if all come out the same.
 */
#include "reports/search/looking.h"
#include "reports/text/template.h"
#include "scenarios/src/files/encoding.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

struct ending {
    uint64_t digest;
    ns end;
    enum verdict verdict;
    bool as_expected;
    bool lock_stays; /* no-lock-forever broke */
};

static int play(const struct loaded *l, uint32_t i, struct ending *out)
{
    int status = STATUS_GOOD;
    struct run *r = front_replay(l, (struct replay){.of = CASE_AT(l->scenario, i)}, &status);
    if (r != NULL)
        *out = (struct ending){r->digest, r->end_ns, r->verdict, r->as_expected, false};
    for (uint32_t k = 0; r != NULL && k < r->n_violations; k++)
        out->lock_stays |= r->violation[k].invariant == INV_NO_LOCK_FOREVER;
    run_free(r);
    return status;
}

static int compare(const struct loaded *l, uint32_t i, struct ending was, struct ending is)
{
    const char *name = scenario_case_name(l->scenario, i);
    if (was.digest != is.digest) {
        struct text end = PHRASE("{:duration}", was.end);
        front_complain(
            "%s is left as it is: case '%s' would run longer, because in language 2 a main program with "
            "`repeat every` runs until the file's `until`. The run ends at %s now. Change `until` to that time, "
            "and upgrade again",
            l->file.path, name, text_c(&end));
        text_free(&end);
    } else if (was.verdict != is.verdict || was.as_expected != is.as_expected) {
        front_complain(
            "%s is left as it is: case '%s' would have another result, because %s", l->file.path, name,
            is.lock_stays
                ? "no-lock-forever is a failure in language 2. Add it to the case's `violates`, and upgrade again"
                : "its run ends differently in language 2");
    } else {
        return STATUS_GOOD;
    }
    return STATUS_FAILED;
}

/* Plays each case before and after the edits, and compares the runs. Afterwards l holds the upgraded text. */
static int check_cases(struct loaded *l, const struct text_edits *edits)
{
    uint32_t n = scenario_cases(l->scenario);
    struct ending *was = calloc(n, sizeof *was), is = {0};
    if (was == NULL)
        return front_no_memory();
    int status = STATUS_GOOD;
    for (uint32_t i = 0; i < n && status == STATUS_GOOD; i++)
        status = play(l, i, &was[i]);
    if (status == STATUS_GOOD) {
        status = front_upgrade(l, edits);
        if (status == STATUS_WRONG)
            front_complain("%s is left as it is: language 2 does not accept it. Mend that error, and upgrade again",
                           l->file.path);
    }
    for (uint32_t i = 0; i < n && status == STATUS_GOOD; i++) {
        status = play(l, i, &is);
        if (status == STATUS_GOOD)
            status = compare(l, i, was[i], is);
    }
    free(was);
    return status;
}

/* Computes and verifies the edits. There are none if the file is already in language 2. */
static int find_edits(const char *path, const struct options *o, struct text_edits *edits)
{
    static struct diags diags;
    struct loaded l;
    int status = front_read(&l, path, NULL);
    if (status != STATUS_GOOD)
        return status;
    if (text_is_protocol(l.bytes, l.file.n)) {
        char *summary = protocol_file_text(l.bytes, l.file.n, PROTOCOL_CHECKED_SUMMARY, &diags);
        if (summary == NULL)
            status = front_complain_diags(&l, path, &diags);
        else if (!protocol_file_upgrade(l.bytes, l.file.n, edits))
            status = front_no_memory();
        free(summary);
    } else {
        status = front_parse(&l, path, o);
        if (status != STATUS_GOOD)
            return status;
        if (scenario_language(l.scenario) == 1)
            status = scenario_upgrade(l.scenario, edits) ? check_cases(&l, edits) : front_no_memory();
    }
    front_unload(&l);
    return status;
}

/* Returns 0 or an errno. It checks the permissions itself, because the final rename would replace even a read-only
 * file. */
static int rewrite(const char *path, const struct text_edits *edits)
{
    struct stat st;
    char *old = NULL;
    size_t n = 0;
    int error = 0;
    if (stat(path, &st) != 0 || access(path, W_OK) != 0)
        return errno;
    if (!S_ISREG(st.st_mode) || !(st.st_mode & (S_IWUSR | S_IWGRP | S_IWOTH)))
        return EACCES;
    if (file_read(path, &old, &n, &error) != FILE_OK)
        return error != 0 ? error : ENOMEM;
    char *bytes = file_edited(old, &n, edits);
    struct text t = {.failed = bytes == NULL};
    text_bytes(&t, bytes, n);
    error = write_output(path, &t);
    text_free(&t);
    free(bytes);
    free(old);
    return error;
}

static int upgrade_file(const char *path, const struct options *o, struct text *t)
{
    struct text_edits edits = {0};
    int status = find_edits(path, o, &edits);
    int error = status == STATUS_GOOD && edits.n > 0 ? rewrite(path, &edits) : 0;
    if (error != 0) {
        front_complain("cannot write %s: %s. It is left as it is", path, strerror(error));
        status = STATUS_BROKEN;
    } else if (status == STATUS_GOOD) {
        SAY(t, "{:shown}: [?upgraded to|already in] language 2\n", path, edits.n > 0);
    }
    text_edits_free(&edits);
    return status;
}

int command_upgrade(const struct options *o)
{
    struct text t = front_report(1);
    int status = STATUS_GOOD;
    for (uint32_t i = 0; i < o->n_operands; i++) {
        struct files files = {.with_protocols = true};
        if (strcmp(o->operand[i], "-") == 0) {
            front_complain("upgrade rewrites a file in place, so it cannot take standard input; name the file");
            status = STATUS_WRONG;
            continue;
        }
        enum file_problem problem = files_add(&files, o->operand[i]);
        if (problem != FILE_OK)
            status = front_worse(status, front_complain_file(o->operand[i], problem, files.error));
        for (size_t k = 0; problem == FILE_OK && k < files.n; k++) {
            status = front_worse(status, upgrade_file(files.path[k], o, &t));
            status = front_worse(status, front_put(&t));
        }
        files_free(&files);
    }
    text_free(&t);
    return status;
}
