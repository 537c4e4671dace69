/* SPDX-License-Identifier: MIT
 *
 * files.c - a program for files_test.sh. It makes random calls of every kind that can change a file, and prints what
 * it sees. In a run it must print the same as on plain Linux.
 *
 * It cannot leave the tree that the test has made: a path has at most one "..", never at its end, and links have none.
 */
#include "sim/tests/real/program.h"

#include <dirent.h>
#include <sys/file.h>
#include <sys/inotify.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/uio.h>

enum { STEPS = 400, KEPT_FILES = 3, PATH_SIZE = 300, FCHMODAT2 = 452 };

static uint64_t seed;
static const char *tree;
static int folder, kept[KEPT_FILES];

static unsigned draw(unsigned n)
{
    seed = seed * 6364136223846793005U + 1442695040888963407U;
    return (unsigned)(seed >> 33) % n;
}

static void draw_path(char path[PATH_SIZE], bool may_go_up)
{
    static const char *const folders[] = {"", "", "", "", "d/", "d/d/", ".e/", "out/", "x/", "./"};
    static const char *const names[] = {"a", "a", "b", "b", "hard", "link", "d", ".e", "out", "x", "y", "z"};
    const unsigned start = draw(8);
    const char *middle = folders[draw(10)], *name = names[draw(12)];
    if (start < 2)
        (void)snprintf(path, PATH_SIZE, "%s/%s/%s%s", tree, start == 0 ? "app" : "neighbour", middle, name);
    else
        (void)snprintf(path, PATH_SIZE, "%s%s%s", start == 2 && may_go_up ? "../neighbour/" : "", middle, name);
}

/* If a call has two reasons to fail, the overlay may give the other one. So the error is not printed. */
static long report(const char *call, long result)
{
    (void)printf("%s %s\n", call, result < 0 ? "failed" : "worked");
    return result;
}
#define CALL(name, ...) report(#name, syscall(SYS_##name, __VA_ARGS__))

static void keep(int *place, long fd)
{
    if (fd < 0)
        return;
    (void)close(*place);
    *place = (int)fd;
}

static void write_through_mapping(int fd)
{
    char byte;
    char *page = pread(fd, &byte, 1, 0) == 1 ? mmap(NULL, 1, PROT_WRITE, MAP_SHARED, fd, 0) : MAP_FAILED;
    if (report("mmap", page == MAP_FAILED ? -1 : 0) == 0 && page != MAP_FAILED) {
        page[0] = 'M';
        CHECK(munmap(page, 1) == 0);
    }
}

static void bind_to(const char *path)
{
    const struct sockaddr_un address = unix_address(path);
    const int fd = socket(AF_UNIX, SOCK_STREAM, 0);
    CHECK(strlen(path) < sizeof address.sun_path);
    (void)CALL(bind, fd, &address, sizeof address);
    (void)close(fd);
}

static void change_by_descriptor(int *fd, const char *path, long mode)
{
    const struct iovec piece = {"v", 1};
    char again[32];
    (void)snprintf(again, sizeof again, "/proc/self/fd/%d", *fd);
    switch (draw(17)) {
    case 0: (void)CALL(write, *fd, "w", 1L); break;
    case 1: (void)CALL(writev, *fd, &piece, 1L); break;
    case 2: (void)CALL(pwrite64, *fd, "p", 1L, 2L); break;
    case 3: (void)CALL(pwritev, *fd, &piece, 1L, 1L, 0L); break;
    case 4: (void)CALL(ftruncate, *fd, 3L); break;
    case 5: (void)CALL(fallocate, *fd, 0L, 0L, 9L); break;
    case 6: (void)CALL(copy_file_range, kept[0], &(off_t){0}, *fd, &(off_t){4}, 2L, 0L); break;
    case 7: (void)CALL(fchmod, *fd, mode); break;
    case 8: (void)CALL(fchown, *fd, getuid(), getgid()); break;
    case 9: (void)CALL(utimensat, *fd, NULL, NULL, 0L); break;
    case 10: (void)CALL(fsetxattr, *fd, "user.a", "f", 1L, 0L); break;
    case 11: (void)CALL(fremovexattr, *fd, "user.a"); break;
    case 12: (void)CALL(flock, *fd, LOCK_EX | LOCK_NB); break;
    case 13: (void)CALL(fchownat, *fd, "", getuid(), getgid(), AT_EMPTY_PATH); break;
    case 14: (void)CALL(linkat, AT_FDCWD, again, folder, path, AT_SYMLINK_FOLLOW); break;
    case 15: keep(fd, CALL(open, again, O_RDWR)); break;
    default: write_through_mapping(*fd); break;
    }
}

static void change_by_path(int *fd, const char *a, const char *b, long mode)
{
    static const long flags[] = {O_RDONLY,
                                 O_RDONLY | O_CREAT,
                                 O_RDONLY | O_TRUNC,
                                 O_RDWR,
                                 O_RDWR | O_NOFOLLOW,
                                 O_WRONLY | O_APPEND,
                                 O_RDWR | O_CREAT | O_EXCL,
                                 O_RDWR | O_CREAT | O_TRUNC,
                                 O_RDWR | O_TRUNC | O_DIRECTORY,
                                 O_RDWR | O_TMPFILE};
    switch (draw(40)) {
    case 0: keep(fd, CALL(open, a, flags[draw(10)], mode)); break;
    case 1: keep(fd, CALL(creat, a, mode)); break;
    case 2: (void)CALL(truncate, a, 2L); break;
    case 3: (void)CALL(chmod, a, mode); break;
    case 4: (void)CALL(fchmodat, folder, a, mode); break;
    case 5: (void)syscall(FCHMODAT2, folder, a, mode, 0L); break; /* not every kernel has it */
    case 6: (void)CALL(chown, a, getuid(), getgid()); break;
    case 7: (void)CALL(lchown, a, getuid(), getgid()); break;
    case 8: (void)CALL(fchownat, folder, a, getuid(), getgid(), AT_SYMLINK_NOFOLLOW); break;
    case 9: (void)CALL(utime, a, NULL); break;
    case 10: (void)CALL(utimes, a, NULL); break;
    case 11: (void)CALL(futimesat, folder, a, NULL); break;
    case 12: (void)CALL(utimensat, folder, a, NULL, draw(2) == 0 ? 0 : AT_SYMLINK_NOFOLLOW); break;
    case 13: (void)CALL(setxattr, a, "user.a", "s", 1L, 0L); break;
    case 14: (void)CALL(lsetxattr, a, "user.a", "l", 1L, 0L); break;
    case 15: (void)CALL(removexattr, a, "user.a"); break;
    case 16: (void)CALL(lremovexattr, a, "user.a"); break;
    case 17: (void)CALL(mkdir, a, mode); break;
    case 18: (void)CALL(mkdirat, folder, a, mode); break;
    case 19: (void)CALL(mknod, a, S_IFREG | mode, 0L); break;
    case 20: (void)CALL(mknodat, folder, a, S_IFREG | mode, 0L); break;
    case 21: (void)CALL(symlink, b, a); break;
    case 22: (void)CALL(symlinkat, b, folder, a); break;
    case 23: (void)CALL(link, a, b); break;
    case 24: (void)CALL(linkat, folder, a, AT_FDCWD, b, draw(2) == 0 ? 0 : AT_SYMLINK_FOLLOW); break;
    case 25: (void)CALL(unlink, a); break;
    case 26: (void)CALL(unlinkat, folder, a, draw(2) == 0 ? 0 : AT_REMOVEDIR); break;
    case 27: (void)CALL(rmdir, a); break;
    case 28: (void)CALL(rename, a, b); break;
    case 29: (void)CALL(renameat, folder, a, AT_FDCWD, b); break;
    case 30: (void)CALL(renameat2, AT_FDCWD, a, folder, b, draw(3)); break;
    case 31: bind_to(a); break;
    case 32: keep(&folder, CALL(open, draw(2) == 0 ? a : ".", O_RDONLY | O_DIRECTORY)); break;
    default: keep(fd, CALL(openat, folder, a, flags[draw(10)], mode)); break;
    }
}

static void show_contents(int fd)
{
    unsigned char bytes[16];
    for (ssize_t i = 0, n = pread(fd, bytes, sizeof bytes, 0); i < n; i++)
        (void)printf("%02x", bytes[i]);
    (void)printf(" ");
}

static void show(const char *path)
{
    struct dirent **entries = NULL;
    struct stat st = {0};
    char attribute = '-';
    (void)syscall(SYS_getxattr, path, "user.a", &attribute, 1L);
    const int error = lstat(path, &st) == 0 ? 0 : errno, fd = open(path, O_RDONLY);
    (void)printf("sees %d %o %c ", error, st.st_mode, attribute);
    show_contents(fd);
    (void)close(fd);
    for (int i = 0, n = scandir(path, &entries, NULL, alphasort); i < n; i++) {
        (void)printf("%s ", entries[i]->d_name);
        free(entries[i]);
    }
    free(entries);
    show_contents(kept[draw(KEPT_FILES)]);
    (void)puts("end");
}

/* random_calls TREE SEED */
static void random_calls(void)
{
    char a[PATH_SIZE], b[PATH_SIZE];
    tree = arguments[0];
    seed = (uint64_t)number(arguments[1]);
    folder = open(".", O_RDONLY);
    memset(kept, -1, sizeof kept);
    (void)umask(022);
    for (int step = 0; step < STEPS; step++) {
        int *fd = &kept[draw(KEPT_FILES)];
        const long mode = 0700 | draw(0100);
        draw_path(a, true);
        draw_path(b, false);
        if (draw(4) == 0)
            change_by_descriptor(fd, a, mode);
        else
            change_by_path(fd, a, b, mode);
        show(a);
        show(b);
    }
}

static void mapped_reader(void)
{
    const int fd = open("a", O_RDONLY);
    const volatile char *page = mmap(NULL, 1, PROT_READ, MAP_SHARED, fd, 0);
    CHECK(close(fd) == 0 && write(open("a", O_WRONLY), "!", 1) == 1 && page[0] == '!');
}

static void watcher(void)
{
    struct inotify_event events[8];
    const int fd = inotify_init1(IN_NONBLOCK);
    CHECK(inotify_add_watch(fd, "d", IN_CREATE | IN_DELETE) >= 0 && unlink("d/a") == 0);
    CHECK(read(fd, events, sizeof events) > 0 && events[0].mask == IN_DELETE);
}

/* unix_socket PATH */
static void unix_socket(void)
{
    const struct sockaddr_un address = unix_address(arguments[0]);
    const int fd = socket(AF_UNIX, SOCK_STREAM, 0);
    CHECK(bind(fd, (const struct sockaddr *)&address, sizeof address) == 0 && listen(fd, 1) == 0);
    CHECK(connect(socket(AF_UNIX, SOCK_STREAM, 0), (const struct sockaddr *)&address, sizeof address) == 0);
}

/* These could change a file past the overlay, so they must not exist. */
static void other_ways(void)
{
    enum { IO_URING_SETUP = 425, OPENAT2 = 437 };
    static const long calls[] = {OPENAT2,    IO_URING_SETUP, SYS_name_to_handle_at, SYS_sendfile,
                                 SYS_splice, SYS_pwritev2,   SYS_io_setup};
    const long set_flags = 0x40086602; /* as chattr does */
    for (size_t i = 0; i < sizeof calls / sizeof *calls; i++)
        CHECK(syscall(calls[i], -1L, 0L, 0L, 0L, 0L, 0L) < 0 && errno == ENOSYS);
    CHECK(syscall(SYS_ioctl, open("a", O_RDONLY), set_flags, &(long){0}) < 0 && errno == ENOTTY);
}

int main(int argc, char **argv)
{
    static const struct part parts[] = {PART(random_calls), PART(mapped_reader), PART(watcher),
                                        PART(unix_socket),  PART(other_ways),    {NULL, NULL}};
    return run_part(parts, argc, argv);
}
