/* SPDX-License-Identifier: MIT
 *
 * identity.c - a program for identity_test.sh. It asks for names and numbers that a shell cannot see.
 */
#include "sim/tests/real/program.h"

#include <dirent.h>
#include <sys/auxv.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/statfs.h>

static void own_name(void)
{
    char name[16] = "";
    const char *path = (const char *)getauxval(AT_EXECFN); /* NOLINT(performance-no-int-to-ptr) */
    CHECK(prctl(PR_GET_NAME, name) == 0 && printf("%s was started as %s\n", name, path) > 0);
}

/* start_in FOLDER PROGRAM ARGUMENTS... */
static void start_in(void)
{
    enum { FOLDER = 9 };
    CHECK(dup2(open(arguments[0], O_RDONLY), FOLDER) == FOLDER);
    CHECK(syscall(SYS_execveat, FOLDER, arguments[1], arguments + 1, environ, 0L) == 0);
}

/* Each way to ask must give the same answer, and all must lie on the filesystem of the current folder. */
static void check_entry(int folder, const struct dirent *e)
{
    struct stat here, by_path, by_descriptor;
    struct statfs own, filesystem;
    const int fd = openat(folder, e->d_name, O_RDONLY);
    CHECK(stat(".", &here) == 0 && fstatat(folder, e->d_name, &by_path, 0) == 0 && fstat(fd, &by_descriptor) == 0);
    CHECK(by_path.st_dev == here.st_dev && by_descriptor.st_dev == here.st_dev);
    CHECK(by_path.st_ino == e->d_ino && by_descriptor.st_ino == e->d_ino);
    CHECK(statfs("/dev/shm", &own) == 0 && fstatfs(fd, &filesystem) == 0 && filesystem.f_type == own.f_type);
    CHECK(close(fd) == 0);
}

/* entries FOLDER...: they lie in /dev/shm. */
static void entries(void)
{
    for (char **path = arguments; *path != NULL; path++) {
        DIR *folder = opendir(*path);
        int n = 0;
        CHECK(folder != NULL);
        for (const struct dirent *e; (e = readdir(folder)) != NULL; n++)
            check_entry(dirfd(folder), e);
        CHECK(closedir(folder) == 0 && printf("%s has %d entries\n", *path, n) > 0);
    }
}

/* move FROM TO: mv(1) would copy the file if that fails. */
static void move(void) { (void)puts(rename(arguments[0], arguments[1]) == 0 ? "moved" : strerror(errno)); }

/* A position in a folder stays valid while another reader sees entries go and come. */
static void two_readers(void)
{
    char name[16];
    int kept = 0;
    DIR *first = opendir("."), *second = opendir(".");
    for (int i = 0; i < 3000; i++)
        CHECK(snprintf(name, sizeof name, "%s%d", i % 2 == 0 ? "kept" : "gone", i) > 0 &&
              close(creat(name, 0600)) == 0);
    for (const struct dirent *e; (e = readdir(first)) != NULL;) {
        if (strncmp(e->d_name, "kept", strlen("kept")) != 0 || ++kept != 100)
            continue;
        for (int i = 1; i < 3000; i += 2)
            CHECK(snprintf(name, sizeof name, "gone%d", i) > 0 && unlink(name) == 0);
        while ((e = readdir(second)) != NULL)
            CHECK(strncmp(e->d_name, "gone", strlen("gone")) != 0);
    }
    CHECK(kept == 1500);
}

int main(int argc, char **argv)
{
    static const struct part parts[] = {PART(own_name), PART(start_in),    PART(entries),
                                        PART(move),     PART(two_readers), {NULL, NULL}};
    return run_part(parts, argc, argv);
}
