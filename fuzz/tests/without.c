/* SPDX-License-Identifier: MIT
 *
 * without.c - build/without: Fencepost with some shortcuts of its searches switched off (sim/base/shortcut.h).
 *
 *     build/without symmetry,live check FILE     as `fencepost check FILE`, without these two
 *     build/without all,-merge exhaust FILE      without all but one
 *     build/without none,samples check FILE      with all shortcuts, but without the samples of `check`
 *     build/without --list                       prints the names
 */
#include <stdio.h>
#include <string.h>

#include "sim/base/shortcut.h"

int fencepost_main(int argc, char **argv); /* main() of fencepost.c */

static const char *const names[] = {
#define X(name, word) [name] = (word),
    SHORTCUT_TABLE(X)
#undef X
        [SWITCH_SAMPLES] = "samples"};

/* False: no switch has this name. */
static bool find_switches(const char *name, uint64_t *bits)
{
    *bits = strcmp(name, "all") == 0 ? (UINT64_C(1) << SHORTCUTS) - 1 : 0;
    for (uint32_t i = 0; i < sizeof names / sizeof *names; i++)
        if (strcmp(name, names[i]) == 0)
            *bits = UINT64_C(1) << i;
    return *bits != 0 || strcmp(name, "none") == 0;
}

int main(int argc, char **argv)
{
    if (argc == 2 && strcmp(argv[1], "--list") == 0) {
        for (uint32_t i = 0; i < SHORTCUTS; i++)
            (void)puts(names[i]);
        return 0;
    }
    if (argc < 3) {
        (void)fputs("usage: without NAME,NAME... COMMAND [ARGUMENT...]\n       without --list\n", stderr);
        return 2;
    }
    for (const char *name = strtok(argv[1], ","); name != NULL; name = strtok(NULL, ",")) {
        const bool stays_on = name[0] == '-';
        uint64_t bits;
        if (!find_switches(name + stays_on, &bits)) {
            (void)fprintf(stderr, "without: there is no shortcut '%s'. --list prints the names\n", name + stays_on);
            return 2;
        }
        shortcuts_off = stays_on ? shortcuts_off & ~bits : shortcuts_off | bits;
    }
    argv[1] = argv[0];
    return fencepost_main(argc - 1, argv + 1);
}
