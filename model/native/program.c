/* SPDX-License-Identifier: MIT
 *
 * program.c - identifies and re-executes the running executable, into which the user's node is linked.
 *
 * native_program() hashes the executable, to tell whether the node's code has changed. native_differs_afresh() runs a
 * scenario in a new process, whose global variables are fresh, and returns whether that exits with a failure.
 */
#include "model/native/native_part.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef __APPLE__
#include <mach-o/dyld.h>
#endif

static const char *own_path(void)
{
    static char path[4096];
#ifdef __APPLE__
    return _NSGetExecutablePath(path, &(uint32_t){sizeof path}) == 0 ? path : "";
#else
    return readlink("/proc/self/exe", path, sizeof path - 1) > 0 ? path : "";
#endif
}

/* A file that cannot be read counts as a new one each time. */
static uint64_t hash_file(const char *path)
{
    char block[16384];
    uint64_t hash = 0;
    FILE *f = fopen(path, "rb");
    if (f == NULL)
        return hash_mix((uint64_t)getpid());
    for (size_t n; !feof(f) && !ferror(f) && (n = fread(block, 1, sizeof block, f)) > 0;)
        hash = hash_step(hash, hash_bytes(block, n));
    (void)fclose(f);
    return hash;
}

/* The user's own shared libraries count too. Those of the system differ between the machines of one search. */
uint64_t native_program(void)
{
    static uint64_t hash;
    char line[4096];
    if (hash != 0)
        return hash;
    hash = hash_file(own_path());
    FILE *maps = fopen("/proc/self/maps", "r");
    while (maps != NULL && fgets(line, sizeof line, maps) != NULL) {
        line[strcspn(line, "\n")] = '\0';
        const char *path = strchr(line, '/');
        if (path != NULL && strstr(line, " r-xp ") != NULL && strcmp(path, own_path()) != 0 &&
            strncmp(path, "/usr/lib", 8) != 0 && strncmp(path, "/lib", 4) != 0)
            hash += hash_file(path);
    }
    if (maps != NULL)
        (void)fclose(maps);
    return hash;
}

bool native_differs_afresh(const char *scenario, size_t size)
{
    int status = 0;
    before_io();
    FILE *input = tmpfile();
    if (input == NULL)
        return false;
    const pid_t child = fwrite(scenario, 1, size, input) == size && fseek(input, 0, SEEK_SET) == 0 ? fork() : -1;
    if (child == 0) {
        (void)dup2(fileno(input), STDIN_FILENO);
        (void)dup2(open("/dev/null", O_WRONLY), STDOUT_FILENO);
        (void)dup2(STDOUT_FILENO, STDERR_FILENO);
        (void)execl(own_path(), own_path(), "run", "-", (char *)NULL);
        _exit(0);
    }
    while (child > 0 && waitpid(child, &status, 0) < 0 && errno == EINTR) {
    }
    (void)fclose(input);
    return WIFEXITED(status) && WEXITSTATUS(status) != 0;
}
