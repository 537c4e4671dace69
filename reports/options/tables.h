/* SPDX-License-Identifier: MIT
 *
 * tables.h - the shape of the front door's tables. The rows stand in fencepost.c, which reads command lines by them and
 * writes `--help` from them; whoever else writes down what there is gets the same rows (struct options has them).
 */
#ifndef FENCEPOST_REPORTS_TABLES_H
#define FENCEPOST_REPORTS_TABLES_H

#include "sim/base/base.h"

struct options;

struct command {
    const char *name;
    const char *operands;
    const char *sentence;
    const char *example;
    const char *more;   /* a second example, or NULL */
    const char *detail; /* whole sentences, for its own --help and the man page */
    int (*run)(const struct options *o);
    unsigned bit;   /* its own, of the front door's ON_x */
    unsigned least; /* operands */
};

/* An option as it stands on a command line. */
struct option_use {
    const struct command *command;
    const struct option_word *option;
    char *value; /* in argv, and `take` may cut it. NULL: it has none */
};

enum option_trait {
    REAL_TOO = 1,      /* it applies to real programs as well as to models */
    REAL_ONLY = 2,     /* it applies only to real programs */
    MERGE_TOO = 4,     /* `fuzz --merge` accepts it, although that does not search */
    OPTIONAL_VALUE = 8 /* its row names no value, but one may follow a '=' */
};

struct option_word {
    const char *name;  /* with its dashes */
    char letter;       /* 0: none */
    const char *value; /* what it takes, NULL: nothing */
    const char *sentence;
    unsigned on;                                                  /* the bits of the commands that have it */
    unsigned traits;                                              /* bits of enum option_trait */
    int (*take)(struct options *o, const struct option_use *use); /* returns a status, and complains itself */
    size_t offset;        /* of its member of struct options, where several options share one `take` */
    uint32_t least, most; /* of a number */
};

/* Everything that the front door knows of itself; all of it constant. */
struct tables {
    const char *version;
    const char *day;   /* of the version, never of a build: "November 30, 2026" */
    const char *about; /* what the program is for */
    const struct command *command;
    const struct option_word *option;
    uint32_t n_commands, n_options;
};

#endif
