/* SPDX-License-Identifier: MIT
 *
 * files.c - see files.h. A folder is walked with a list of folders still to do, and no recursion.
 */
#include "scenarios/src/files/files.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "scenarios/src/files/encoding.h"
#include "scenarios/src/text_buffer.h"

void (*files_skips_real)(const char *path);
bool files_reports_dot_real;

void files_free(struct files *f)
{
    for (size_t i = 0; i < f->n; i++)
        free(f->path[i]);
    free(f->path);
    f->path = NULL;
    f->n = f->capacity = 0;
}

/* Takes over path, which is malloc'd or NULL for "no memory". */
static enum file_problem push(struct files *f, char *path)
{
    if (path == NULL)
        return FILE_NO_MEMORY;
    if (f->n == FILES_MAX) {
        free(path);
        return FILE_TOO_LARGE;
    }
    if (f->n == f->capacity) {
        size_t capacity = f->capacity == 0 ? 64 : 2 * f->capacity;
        char **grown = realloc(f->path, capacity * sizeof *grown);
        if (grown == NULL) {
            free(path);
            return FILE_NO_MEMORY;
        }
        f->path = grown;
        f->capacity = capacity;
    }
    f->path[f->n++] = path;
    return FILE_OK;
}

/* "folder/name", or a copy of folder when name is NULL. */
static char *join(const char *folder, const char *name)
{
    size_t a = strlen(folder), b = name == NULL ? 0 : strlen(name);
    while (name != NULL && a > 1 && folder[a - 1] == '/')
        a--;
    char *path = malloc(a + b + 2);
    if (path == NULL)
        return NULL;
    memcpy(path, folder, a);
    if (name != NULL && path[a - 1] != '/')
        path[a++] = '/';
    if (b > 0)
        memcpy(path + a, name, b);
    path[a + b] = '\0';
    return path;
}

const char *file_on_disk(const char *path, char place[PLACE_BYTES])
{
    static const char library[] = "scenarios";
    const size_t n = sizeof library - 1;
    struct stat st;
    if (files_installed()[0] == '\0' || strncmp(path, library, n) != 0 || (path[n] != '\0' && path[n] != '/') ||
        lstat(library, &st) == 0)
        return path;
    int length = snprintf(place, PLACE_BYTES, "%s%s", files_installed(), path + n);
    return length > 0 && length < PLACE_BYTES ? place : path;
}

static bool has_suffix(const char *name, const char *suffix)
{
    const char *dot = strrchr(name, '.');
    return dot != NULL && strcmp(dot, suffix) == 0;
}

/* A file that cannot be read is kept, so that whoever loads it says why. */
static enum file_problem push_if_model(struct files *f, char *path)
{
    char *text = NULL;
    size_t n;
    int error, before = errno;
    enum file_problem problem = file_read(path, &text, &n, &error);
    if (problem == FILE_OK && (memchr(text, '\0', n) != NULL || memchr(text, '\n', n) == NULL)) {
        free(text); /* only UTF-16, UTF-32 and CR line ends are worth converting here */
        problem = file_read_text(path, &text, &n, &error);
    }
    bool is_real = problem == FILE_OK && text_is_real(text, n);
    bool is_left_out = is_real || (problem == FILE_OK && !f->with_protocols && text_is_protocol(text, n));
    free(text);
    if (is_real && files_skips_real != NULL)
        files_skips_real(path);
    errno = before;
    if (!is_left_out && problem != FILE_NO_MEMORY)
        return push(f, path);
    free(path);
    return problem;
}

/* A name inside a folder: a scenario goes to f, a folder to `todo`, anything else nowhere. */
static enum file_problem take(struct files *f, struct files *todo, const char *folder, const char *name)
{
    struct stat st;
    char *path = join(folder, name);
    if (path == NULL)
        return FILE_NO_MEMORY;
    char place[PLACE_BYTES];
    const char *real = file_on_disk(path, place);
    if (lstat(real, &st) == 0) {
        if (S_ISDIR(st.st_mode))
            return push(todo, path);
        bool file = S_ISREG(st.st_mode) || (S_ISLNK(st.st_mode) && stat(real, &st) == 0 && S_ISREG(st.st_mode));
        if (file && has_suffix(name, ".fence"))
            return push_if_model(f, path);
        if (file && has_suffix(name, ".real") && files_reports_dot_real)
            files_skips_real(path);
    }
    free(path);
    return FILE_OK;
}

static enum file_problem read_folder(struct files *f, struct files *todo, const char *folder)
{
    char place[PLACE_BYTES];
    DIR *d = opendir(file_on_disk(folder, place));
    if (d == NULL) {
        f->error = errno;
        return errno == ENOMEM ? FILE_NO_MEMORY : FILE_UNREADABLE;
    }
    enum file_problem problem = FILE_OK;
    const struct dirent *entry;
    for (errno = 0; problem == FILE_OK && (entry = readdir(d)) != NULL; errno = 0)
        if (entry->d_name[0] != '.')
            problem = take(f, todo, folder, entry->d_name);
    if (errno != 0) {
        f->error = errno;
        problem = FILE_UNREADABLE;
    }
    (void)closedir(d);
    return problem;
}

static size_t depth_of(const char *path)
{
    size_t n = 0;
    for (; *path != '\0'; path++)
        n += *path == '/';
    return n;
}

static int by_bytes(const void *a, const void *b) { return strcmp(*(char *const *)a, *(char *const *)b); }

static enum file_problem add_folder(struct files *f, const char *path)
{
    struct files todo = {0};
    size_t first = f->n, depth = depth_of(path);
    enum file_problem problem = push(&todo, join(path, NULL));
    for (size_t i = 0; problem == FILE_OK && i < todo.n; i++) {
        if (depth_of(todo.path[i]) > depth + FOLDER_DEPTH_MAX)
            problem = FILE_TOO_LARGE;
        else
            problem = read_folder(f, &todo, todo.path[i]);
    }
    files_free(&todo);
    if (problem == FILE_OK && f->n == first)
        return FILE_NONE;
    if (f->n > first)
        qsort(f->path + first, f->n - first, sizeof *f->path, by_bytes);
    return problem;
}

static bool is_standard_input(const char *path) { return strcmp(path, "-") == 0; }

enum file_problem files_add(struct files *f, const char *path)
{
    struct stat st;
    f->error = 0;
    if (is_standard_input(path))
        return push(f, join(path, NULL));
    char place[PLACE_BYTES];
    if (stat(file_on_disk(path, place), &st) != 0) {
        f->error = errno;
        return errno == ENOENT || errno == ENOTDIR ? FILE_MISSING : FILE_UNREADABLE;
    }
    return S_ISDIR(st.st_mode) ? add_folder(f, path) : push(f, join(path, NULL));
}

static enum file_problem read_all(FILE *in_file, size_t most, char **bytes, size_t *n)
{
    before_io();
    struct text content = {0};
    char chunk[16384];
    size_t got;
    do {
        got = fread(chunk, 1, sizeof chunk, in_file);
        text_bytes(&content, chunk, got);
    } while (got == sizeof chunk && content.n <= most && !content.failed);
    bool too_large = content.n > most;
    if (too_large || ferror(in_file)) {
        text_free(&content);
        return too_large ? FILE_TOO_LARGE : FILE_UNREADABLE;
    }
    *bytes = text_detach(&content, n);
    return *bytes != NULL ? FILE_OK : FILE_NO_MEMORY;
}

enum file_problem file_read(const char *path, char **bytes, size_t *n, int *error)
{
    return file_read_most(path, FILE_BYTES_MAX, bytes, n, error);
}

/* A pipe ends once: what came, or went wrong, is kept for whoever names it again. */
static enum file_problem read_input(size_t most, char **bytes, size_t *n, int *error)
{
    static char *kept;
    static size_t kept_n;
    static bool was_read;
    static enum file_problem problem;
    static int kept_error;
    if (!was_read) {
        problem = read_all(stdin, most, &kept, &kept_n);
        kept_error = errno;
        was_read = true;
    }
    *error = kept_error;
    if (problem != FILE_OK)
        return problem;
    if (kept_n > most)
        return FILE_TOO_LARGE;
    *bytes = malloc(kept_n + 1);
    if (*bytes == NULL)
        return FILE_NO_MEMORY;
    memcpy(*bytes, kept, kept_n);
    *n = kept_n;
    return FILE_OK;
}

/* How opening it failed. */
static enum file_problem not_opened(int error)
{
    return error == ENOENT || error == ENOTDIR ? FILE_MISSING : error == ENOMEM ? FILE_NO_MEMORY : FILE_UNREADABLE;
}

enum file_problem file_read_most(const char *path, size_t most, char **bytes, size_t *n, int *error)
{
    *bytes = NULL;
    *n = 0;
    *error = 0;
    errno = 0;
    if (is_standard_input(path)) {
        enum file_problem problem = read_input(most, bytes, n, error);
        *error = problem == FILE_UNREADABLE ? *error : 0;
        return problem;
    }
    char place[PLACE_BYTES];
    FILE *in_file = fopen(file_on_disk(path, place), "rb");
    if (in_file == NULL) {
        *error = errno;
        return not_opened(errno);
    }
    errno = 0;
    enum file_problem problem = read_all(in_file, most, bytes, n);
    if (problem == FILE_UNREADABLE)
        *error = errno;
    (void)fclose(in_file);
    return problem;
}

const char *file_problem_text(enum file_problem problem, int error)
{
    switch (problem) {
    case FILE_NO_MEMORY: return "out of memory";
    case FILE_MISSING: return "no such file or folder";
    case FILE_UNREADABLE: return error != 0 ? strerror(error) : "cannot be read";
    case FILE_TOO_LARGE: return "too large: a file has at most 64 MiB, a folder 100000 files in 32 levels";
    case FILE_NONE: return "a folder without scenarios: no *.fence file below it, or only protocols and real programs";
    case FILE_OK: break;
    }
    return "no problem";
}
