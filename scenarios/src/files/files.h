/* SPDX-License-Identifier: MIT
 *
 * files.h - finding, reading and writing files.
 *
 * A folder stands for every *.fence below it, sorted byte by byte, so that the order never depends on the
 * machine. Protocols and names that begin with a dot are left out, and links to folders are not followed: no walk
 * goes round in a circle. A file that is named is read whatever it is called; "-" is standard input, which is read
 * once and kept, so that it can be named twice.
 *
 * If the current folder has no `scenarios`, an installed program reads paths that begin with it from its library.
 */
#ifndef FENCEPOST_SCENARIOS_FILES_H
#define FENCEPOST_SCENARIOS_FILES_H

#include "sim/base/base.h"

#define FILE_BYTES_MAX (UINT32_C(64) << 20) /* a scenario is a page or two: what is larger is a mistake */
#define FOLDER_DEPTH_MAX 32
#define FILES_MAX 100000
#define PLACE_BYTES 4096

enum file_problem {
    FILE_OK,
    FILE_NO_MEMORY,
    FILE_MISSING,
    FILE_UNREADABLE, /* no permission, not a file, an error of the disk: error says which */
    FILE_TOO_LARGE,  /* also: too many files, folders too deep */
    FILE_NONE        /* a folder without scenarios */
};

struct files {
    char **path; /* NUL-terminated, owned */
    size_t n, capacity;
    int error;           /* errno of the last problem, 0: none */
    bool with_protocols; /* a folder gives its protocol files too */
};

/* The folder of the installed library; "" if this program is not installed. */
const char *files_installed(void);
/* Where a path is on disk: the path itself, or its place in the installed library, written to `place`. */
const char *file_on_disk(const char *path, char place[PLACE_BYTES]);

/* A folder never gives a file with `runs`. If this is set, it is told of each. */
extern void (*files_skips_real)(const char *path);
/* Whether it is also told of files named *.real, which only a user who gave --real expects to be played. */
extern bool files_reports_dot_real;

void files_free(struct files *f);
/* Adds a file, or what a folder holds. */
enum file_problem files_add(struct files *f, const char *path);
/* Reads a whole file into a malloc'd block (never NULL when FILE_OK, also for an empty file). */
enum file_problem file_read(const char *path, char **bytes, size_t *n, int *error);
/* The same of what is no scenario, with at most so many bytes. */
enum file_problem file_read_most(const char *path, size_t most, char **bytes, size_t *n, int *error);

enum file_writing {
    FILE_NEW,     /* EEXIST if the name is taken */
    FILE_REPLACE, /* an old file passes on its mode and owner. Its other hard links keep the old bytes */
    FILE_DERIVED  /* the same without a sync, for what can be made again, such as a page */
};
/* Writes a file whole or not at all, and syncs it before it gets its name. 0, or errno. */
int file_write(const char *path, const char *bytes, size_t n, enum file_writing how);
#define FILE_PART_PREFIX ".fencepost-" /* of its temporary name, which only kill -9 leaves behind */

/* "no such file or folder", ...; error tells more where the machine knows more. */
const char *file_problem_text(enum file_problem problem, int error);

#endif
