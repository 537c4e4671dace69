/* SPDX-License-Identifier: MIT
 *
 * usage.h - everything that one command accepts, collected from the tables of commands, options and formats.
 * `--help`, the man page and the three completion scripts are each a layout of it.
 */
#ifndef FENCEPOST_REPORTS_USAGE_H
#define FENCEPOST_REPORTS_USAGE_H

#include "reports/cli/placeholder.h"
#include "reports/export/format.h"

#define USAGE_OPTIONS_MAX 48

/* The value of an option, or the operands of a command. */
struct usage_value {
    const char *word;               /* "FILE"; NULL: there is none */
    const struct placeholder *what; /* NULL if word is */
    char list[32];                  /* what a completion script calls it: "safeguard", "format_run" */
};

struct usage {
    const struct command *command;
    struct usage_value operands;
    struct usage_option {
        const char *name, *sentence;
        char letter[2]; /* "": none */
        bool common;    /* every command has it */
        struct usage_value value;
    } option[USAGE_OPTIONS_MAX];
    const struct format_word *format[FORMATS];
    uint32_t n_options, n_formats;
};

struct usage usage_of(const struct tables *tables, const struct command *c);

#endif
