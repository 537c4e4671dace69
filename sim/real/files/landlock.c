/* SPDX-License-Identifier: MIT
 *
 * landlock.c - a second barrier, in case the overlay has a bug: the kernel itself forbids the engine and all programs
 * to write, make or remove a file outside the run. It does not cover modes, owners or times.
 *
 * It needs Linux 5.19. Elsewhere, or where a container forbids it, the overlay works alone.
 */
#include "sim/real/files/overlay_part.h"

#if ENGINE_IS_BUILT
#include <sys/prctl.h>

/* From linux/landlock.h, which older systems do not have. */
enum { ASK_FOR_VERSION = 1, PATH_BENEATH = 1 };
enum { WRITE_FILE = 1 << 1, REMOVE_AND_MAKE = 0x1ff << 4, MOVE = 1 << 13, TRUNCATE = 1 << 14 };
enum { VERSION_WITH_MOVE = 2, VERSION_WITH_TRUNCATE = 3 };

static void allow(long rules, const char *path, uint64_t rights)
{
    const struct {
        uint64_t rights;
        int32_t fd;
    } rule = {rights, open(path, O_PATH | O_CLOEXEC)};
    if (rule.fd < 0)
        return;
    engine_need(syscall(SYS_landlock_add_rule, rules, (long)PATH_BENEATH, &rule, 0L) == 0, "set up Landlock");
    (void)close(rule.fd);
}

void landlock_restrict(void)
{
    static const char *const without_data[] = {"/dev/null", "/dev/zero", "/dev/full", "/dev/random", "/dev/urandom",
                                               "/dev/tty",  "/dev/ptmx", "/dev/pts",  "/proc"};
    const struct workspace *w = engine.workspace;
    const long version = syscall(SYS_landlock_create_ruleset, NULL, 0L, (long)ASK_FOR_VERSION);
    if (version < VERSION_WITH_MOVE)
        return;
    const uint64_t write = version < VERSION_WITH_TRUNCATE ? WRITE_FILE : WRITE_FILE | TRUNCATE;
    const uint64_t all = write | REMOVE_AND_MAKE | MOVE;
    const long rules = syscall(SYS_landlock_create_ruleset, &all, sizeof all, 0L);
    engine_need(rules >= 0, "set up Landlock");
    allow(rules, engine.folder, all);
    allow(rules, w->data, all);
    for (uint32_t i = 0; i < w->n_writables; i++)
        allow(rules, original_path(w->writable[i]).text, all);
    for (size_t i = 0; i < sizeof without_data / sizeof *without_data; i++)
        allow(rules, without_data[i], write);
    engine_need(prctl(PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L) == 0 && syscall(SYS_landlock_restrict_self, rules, 0L) == 0,
                "set up Landlock");
    (void)close((int)rules);
}

#endif
