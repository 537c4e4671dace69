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

static const struct {
    const char *word;
    bool has_switch;
} rows[] = {
#define X(name, word, has_switch) [name] = {word, has_switch},
    SHORTCUT_TABLE(X)
#undef X
        [SWITCH_SAMPLES] = {"samples", true}};

/* Returns a bit for each switch that the word names. */
static uint64_t switches_called(const char *word)
{
    uint64_t bits = 0;
    for (uint32_t i = 0; i < sizeof rows / sizeof *rows; i++)
        if (rows[i].has_switch && (strcmp(word, rows[i].word) == 0 || (strcmp(word, "all") == 0 && i < SHORTCUTS)))
            bits |= UINT64_C(1) << i;
    return bits;
}

int main(int argc, char **argv)
{
    if (argc == 2 && strcmp(argv[1], "--list") == 0) {
        for (uint32_t i = 0; i < SHORTCUTS; i++)
            if (rows[i].has_switch)
                (void)puts(rows[i].word);
        return 0;
    }
    if (argc < 3) {
        (void)fputs("usage: without NAME,NAME... COMMAND [ARGUMENT...]\n       without --list\n", stderr);
        return 2;
    }
    for (const char *name = strtok(argv[1], ","); name != NULL; name = strtok(NULL, ",")) {
        const bool stays_on = name[0] == '-';
        const uint64_t bits = switches_called(name + stays_on);
        if (bits == 0 && strcmp(name, "none") != 0) {
            (void)fprintf(stderr,
                          "without: '%s' is no shortcut that can be switched off. --list prints those that can\n",
                          name + stays_on);
            return 2;
        }
        shortcuts_off = stays_on ? shortcuts_off & ~bits : shortcuts_off | bits;
    }
    argv[1] = argv[0];
    return fencepost_main(argc - 1, argv + 1);
}
