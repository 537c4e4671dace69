/* SPDX-License-Identifier: MIT
 *
 * looking_output.c - where a search writes what it found, and what it says of cases in which it found nothing: see
 * looking.h.
 */
#define _XOPEN_SOURCE 700 /* realpath */
#include "reports/search/looking.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "reports/options/own_files.h"
#include "reports/text/folder.h"
#include "reports/text/template.h"

/* The folder of a file's name; "." where it names none. False: it is too long. */
static bool folder_of(const char *path, char *out, size_t size)
{
    const char *slash = strrchr(path, '/');
    size_t n = slash == NULL || slash == path ? 1 : (size_t)(slash - path);
    if (n >= size)
        return false;
    memcpy(out, slash == NULL ? "." : path, n);
    out[n] = '\0';
    return true;
}

static bool is_same_file(const char *a, const char *b)
{
    struct stat x, y;
    return stat(a, &x) == 0 && stat(b, &y) == 0 && x.st_dev == y.st_dev && x.st_ino == y.st_ino;
}

bool in_same_folder(const char *a, const char *b)
{
    char x[PATH_MAX], y[PATH_MAX];
    return folder_of(a, x, sizeof x) && folder_of(b, y, sizeof y) && is_same_file(x, y);
}

/* The descriptor that a path such as /dev/stdout stands for. -1: it is an ordinary path. */
static int descriptor_of(const char *path)
{
    static const char *const folders[] = {"/dev/fd/", "/proc/self/fd/"};
    if (strcmp(path, "/dev/stdout") == 0 || strcmp(path, "/dev/stderr") == 0)
        return strcmp(path, "/dev/stdout") == 0 ? STDOUT_FILENO : STDERR_FILENO;
    for (size_t i = 0; i < sizeof folders / sizeof *folders; i++) {
        const size_t n = strlen(folders[i]);
        if (strncmp(path, folders[i], n) != 0)
            continue;
        int fd = 0;
        const char *digit = path + n;
        for (; *digit >= '0' && *digit <= '9' && fd < INT_MAX / 10; digit++)
            fd = 10 * fd + (*digit - '0');
        return digit > path + n && *digit == '\0' ? fd : -1;
    }
    return -1;
}

/* A rename would replace such a file all the same. Root may write any file, so the mode counts too. */
static bool is_read_only(const char *path)
{
    struct stat st;
    return descriptor_of(path) < 0 && stat(path, &st) == 0 && S_ISREG(st.st_mode) &&
           ((st.st_mode & 0222) == 0 || access(path, W_OK) != 0);
}

static int check_replaced_file(const char *path)
{
    return descriptor_of(path) >= 0 ? STATUS_GOOD : own_files_check_result(path);
}

int looking_check_output(const struct options *o)
{
    char folder[PATH_MAX];
    struct stat st;
    if (o->output == NULL)
        return STATUS_GOOD;
    if (o->output[0] == '\0' || !folder_of(o->output, folder, sizeof folder)) {
        front_complain("--output takes the name of a file");
        return STATUS_WRONG;
    }
    if (stat(folder, &st) != 0 || !S_ISDIR(st.st_mode)) {
        front_complain("%s: there is no folder %s", o->output, folder);
        return STATUS_BROKEN;
    }
    if (stat(o->output, &st) == 0 && S_ISDIR(st.st_mode)) {
        front_complain("%s: is a folder", o->output);
        return STATUS_BROKEN;
    }
    if (is_read_only(o->output)) {
        front_complain("%s is read-only, and would be lost; choose another name for -o", o->output);
        return STATUS_WRONG;
    }
    return check_replaced_file(o->output);
}

/* Opening its path again would begin at the start of the file, and overwrite what is there. 0, or errno. */
static int write_to_descriptor(int fd, const struct text *t)
{
    (void)fflush(stdout);
    for (size_t done = 0; done < t->n;) {
        const ssize_t put = write(fd, t->bytes + done, t->n - done);
        if (put <= 0)
            return put < 0 ? errno : EIO;
        done += (size_t)put;
    }
    return 0;
}

/* A device, a pipe: written to, never replaced. 0, or errno. */
static int write_through(const char *path, const struct text *t)
{
    FILE *f = fopen(path, "wb");
    if (f == NULL)
        return errno;
    bool good = fwrite(t->bytes, 1, t->n, f) == t->n;
    good = fclose(f) == 0 && good;
    return good ? 0 : ENOSPC;
}

int write_output(const char *path, const struct text *t)
{
    before_io();
    char real[PATH_MAX];
    struct stat st;
    if (descriptor_of(path) >= 0)
        return t->failed ? ENOMEM : write_to_descriptor(descriptor_of(path), t);
    if (stat(path, &st) == 0 && !S_ISREG(st.st_mode))
        return write_through(path, t);
    if (lstat(path, &st) == 0 && S_ISLNK(st.st_mode) && realpath(path, real) != NULL)
        path = real;
    bool is_linked = stat(path, &st) == 0 && st.st_nlink > 1;
    int error = t->failed ? ENOMEM : file_write(path, t->bytes, t->n, FILE_REPLACE);
    if (error == 0 && is_linked) /* writing in place could leave half a file, and would change a backup by `cp -l` */
        front_complain("note: %s had other hard links, which keep the old text", path);
    return error;
}

int looking_tell(const struct target *target, const struct options *o, struct text *t)
{
    if (o->format == FORMAT_JSON)
        return front_put(t);
    answer_add(ANSWER_DETAILS, target->name, PHRASE("{}", t));
    return STATUS_GOOD;
}

static int put_answer(const struct options *o, int fd)
{
    struct text t = {0};
    answer_take(&t, o->verbose);
    const int status = o->format == FORMAT_JSON ? STATUS_GOOD : front_put_answer(&t, fd);
    text_free(&t);
    return status;
}

int looking_tell_aside(const struct options *o)
{
    return put_answer(o, o->output == NULL && o->look.state == NULL ? 2 : 1);
}

static enum case_standing left_standing;
static struct text last_file;

void looking_leave_status(enum case_standing standing) { left_standing = worse_standing(left_standing, standing); }

int looking_exit_status(int status)
{
    const enum case_standing left = left_standing;
    left_standing = STANDING_PASSES;
    return status == STATUS_GOOD ? status_of_standing(left) : status;
}

void write_result_file_last(const char *text, size_t length)
{
    if (last_file.n == 0)
        text_bytes(&last_file, text, length);
}

int looking_tell_all(const struct options *o)
{
    int status = last_file.failed ? front_no_memory() : STATUS_GOOD;
    if (last_file.n > 0 && !last_file.failed) {
        status = looking_tell_aside(o);
        status = front_worse(status, write_result_file(o, last_file.bytes, last_file.n));
    }
    text_free(&last_file);
    return front_worse(status, put_answer(o, 1));
}

/* If the file cannot be written, the text goes to standard output, so it is not lost. */
int write_result_file(const struct options *o, const char *text, size_t length)
{
    bool json = o->format == FORMAT_JSON;
    struct text t = {0};
    text_bytes(&t, text, length);
    text_free(&last_file);
    /* A search can take hours, and the user may have saved a file since it began. */
    int status = o->output == NULL ? STATUS_GOOD : check_replaced_file(o->output);
    const int error = o->output == NULL || t.failed || status != STATUS_GOOD ? 0 : write_output(o->output, &t);
    if (error != 0) {
        front_complain("%s: %s%s", o->output, strerror(error),
                       json ? "" : ". The result goes to standard output instead");
        status = STATUS_BROKEN;
    }
    if (o->output == NULL || (status != STATUS_GOOD && !json)) /* JSON has it already */
        status = front_worse(status, front_put(&t));
    text_free(&t);
    return status;
}
