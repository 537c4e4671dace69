/* SPDX-License-Identifier: MIT
 *
 * folders.c - copies and removes trees of files.
 *
 * Everything goes through descriptors and follows no link. So a link that a program leaves behind can never lead a
 * removal out of our own folder, also when root removes what `nobody` wrote.
 */
#include "sim/real/workspace_part.h"

#if ENGINE_IS_BUILT
#include <dirent.h>

enum { TREE_DEPTH_MAX = 400 };

struct walk {
    bool (*visit)(struct walk *walk, int at, const char *name, const struct stat *st);
    int to;
    uint32_t depth;
    bool has_failed;
};

int folder_open(int at, const char *name) { return openat(at, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC); }

int folder_make(int at, const char *name)
{
    return mkdirat(at, name, 0700) == 0 || errno == EEXIST ? folder_open(at, name) : -1;
}

/* Visits the entries of a folder until one fails. A visitor goes deeper by calling this again. */
static bool walk_folder(struct walk *walk, int at, const char *name)
{
    int folder = walk->depth < TREE_DEPTH_MAX ? folder_open(at, name) : -1;
    DIR *entries = folder < 0 ? NULL : fdopendir(folder);
    bool good = entries != NULL;
    struct stat st;
    walk->depth++;
    for (const struct dirent *e; good && (e = readdir(entries)) != NULL;)
        if (!is_dots(e->d_name) && fstatat(folder, e->d_name, &st, AT_SYMLINK_NOFOLLOW) == 0)
            good = walk->visit(walk, folder, e->d_name, &st);
    walk->depth--;
    int error = errno;
    if (entries != NULL)
        (void)closedir(entries);
    else if (folder >= 0)
        (void)close(folder);
    errno = error;
    return good;
}

/* --- copying ------------------------------------------------------------------------------------------------- */

/* copy_file_range() shares the blocks where the file system can, but does not work between two file systems. */
ssize_t file_copy_some(int from, int to)
{
    static char buffer[1 << 17];
    ssize_t n = syscall(SYS_copy_file_range, (long)from, NULL, (long)to, NULL, 16L << 20, 0L);
    if (n > 0)
        return n;
    n = read(from, buffer, sizeof buffer);
    for (ssize_t done = 0, written = 0; done < n; done += written) {
        written = write(to, buffer + done, (size_t)(n - done));
        if (written < 0)
            return -1;
    }
    return n;
}

static bool copy_file(int at, const char *name, const struct stat *st, int to, mode_t mode)
{
    int in = openat(at, name, O_RDONLY | O_NOFOLLOW | O_CLOEXEC);
    int out = in < 0 ? -1 : openat(to, name, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
    bool good = out >= 0;
    for (ssize_t left = st->st_size, n = 0; good && left > 0; left -= n)
        good = (n = file_copy_some(in, out)) > 0;
    if (good)
        (void)futimens(out, (struct timespec[]){st->st_atim, st->st_mtim});
    int error = errno;
    (void)close(in);
    (void)close(out);
    errno = error;
    return good;
}

static bool copy_entry(struct walk *walk, int at, const char *name, const struct stat *st)
{
    char target[PATH_MAX] = {0};
    if (S_ISLNK(st->st_mode))
        return readlinkat(at, name, target, sizeof target - 1) > 0 && symlinkat(target, walk->to, name) == 0;
    if (!S_ISDIR(st->st_mode))
        return !S_ISREG(st->st_mode) || copy_file(at, name, st, walk->to, st->st_mode & 0777);
    struct walk below = *walk;
    below.to = mkdirat(walk->to, name, (st->st_mode & 0777) | 0700) == 0 ? folder_open(walk->to, name) : -1;
    bool good = below.to >= 0 && walk_folder(&below, at, name);
    (void)close(below.to);
    return good;
}

bool folder_copy(int from, int to) { return walk_folder(&(struct walk){.visit = copy_entry, .to = to}, from, "."); }

/* --- removing ------------------------------------------------------------------------------------------------ */

static bool remove_entry(struct walk *walk, int at, const char *name, const struct stat *st)
{
    struct stat parent;
    if (S_ISDIR(st->st_mode) && fstat(at, &parent) == 0 && parent.st_dev == st->st_dev) {
        bool is_closed = (st->st_mode & 0700) != 0700 && st->st_uid == geteuid();
        if (!is_closed || fchmodat(at, name, 0700, 0) == 0)
            (void)walk_folder(walk, at, name);
    }
    if (unlinkat(at, name, S_ISDIR(st->st_mode) ? AT_REMOVEDIR : 0) != 0)
        walk->has_failed = true;
    return true;
}

bool folder_empty(int folder)
{
    struct walk walk = {.visit = remove_entry};
    return walk_folder(&walk, folder, ".") && !walk.has_failed;
}

#endif
