/* SPDX-License-Identifier: MIT
 *
 * file_write.c - writes a file whole or not at all: under a new name first, and then by a rename.
 */
#include "scenarios/src/files/files.h"
#include "sim/base/base.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static int sync_file(int fd)
{
    while (fsync(fd) != 0)
        if (errno != EINTR)
            return errno == EINVAL ? 0 : errno; /* EINVAL: this file system has no fsync */
    return 0;
}

static int put_all(int fd, const char *bytes, size_t n)
{
    while (n > 0) {
        ssize_t put = write(fd, bytes, n);
        if (put <= 0)
            return put < 0 ? errno : EIO;
        bytes += put;
        n -= (size_t)put;
    }
    return 0;
}

/* Creates the temporary file, and puts its path into `part`. O_EXCL protects a user's file, and the target of a
 * link. */
static int open_part(const char *folder, mode_t mode, char part[PLACE_BYTES])
{
    int fd = -1;
    errno = EEXIST;
    for (int i = 0; i < 100 && fd < 0 && errno == EEXIST; i++) {
        errno = ENAMETOOLONG;
        if (snprintf(part, PLACE_BYTES, "%s" FILE_PART_PREFIX "%d-%d.part", folder, (int)getpid(), i) < PLACE_BYTES)
            fd = open(part, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
    }
    return fd;
}

/* Only root can set the owner, so other users try to keep the group. If that fails too, the group loses its access. */
static int keep_owner_and_mode(int fd, const struct stat *old)
{
    bool has_group = fchown(fd, old->st_uid, old->st_gid) == 0 || fchown(fd, (uid_t)-1, old->st_gid) == 0;
    return fchmod(fd, old->st_mode & (has_group ? 07777 : 0707)) == 0 || errno == EPERM ? 0 : errno;
}

/* Makes the rename survive a power cut. Errors are ignored: not every system can do this, and the file is complete. */
static void sync_folder(const char *folder)
{
    int fd = open(folder[0] == '\0' ? "." : folder, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return;
    (void)sync_file(fd);
    (void)close(fd);
}

/* Renames `part` to `path`. With is_new, an empty file reserves the name first, so that no other file is replaced.
 * link() would do both at once, but not every file system has it. */
static int give_name(const char *part, const char *path, bool is_new)
{
    int fd = is_new ? open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600) : -1;
    if (is_new && fd < 0)
        return errno;
    if (is_new)
        (void)close(fd);
    int error = rename(part, path) == 0 ? 0 : errno;
    if (error != 0 && is_new)
        (void)unlink(path);
    return error;
}

static int write_and_rename(const char *folder, const char *path, const char *bytes, size_t n, enum file_writing how)
{
    char part[PLACE_BYTES];
    struct stat old;
    bool exists = lstat(path, &old) == 0, replaces = exists && S_ISREG(old.st_mode), is_durable = how != FILE_DERIVED;
    if (exists && how == FILE_NEW)
        return EEXIST;
    int fd = open_part(folder, replaces ? 0600 : 0666, part);
    if (fd < 0)
        return errno;
    int error = put_all(fd, bytes, n);
    if (error == 0 && replaces)
        error = keep_owner_and_mode(fd, &old);
    if (error == 0 && is_durable)
        error = sync_file(fd);
    if (close(fd) != 0 && error == 0)
        error = errno;
    if (error == 0)
        error = give_name(part, path, how == FILE_NEW);
    if (error != 0)
        (void)unlink(part);
    else if (is_durable)
        sync_folder(folder);
    return error;
}

int file_write(const char *path, const char *bytes, size_t n, enum file_writing how)
{
    before_io();
    char folder[PLACE_BYTES];
    const char *slash = strrchr(path, '/');
    sigset_t all, before;
    if (strlen(path) >= sizeof folder)
        return ENAMETOOLONG;
    (void)snprintf(folder, slash == NULL ? 1 : (size_t)(slash - path) + 2, "%s", path);
    (void)sigfillset(&all);
    (void)sigprocmask(SIG_BLOCK, &all, &before); /* Ctrl-C must not leave the temporary file behind */
    int error = write_and_rename(folder, path, bytes, n, how);
    (void)sigprocmask(SIG_SETMASK, &before, NULL);
    return error;
}
