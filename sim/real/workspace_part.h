/* SPDX-License-Identifier: MIT
 *
 * workspace_part.h - the temporary folder, and what an engine process inherits. Include it before any other header.
 *
 *     /tmp/fp-XXXXXX/data/NAME      a server's own folder as each run begins
 *                    07/home/NAME   a node's own folder, in slot 7
 *                    07/files       the run's copies of all other files (overlay_part.h)
 *                    07/links       further names for some of these copies
 *                    07/net         the unix sockets behind the virtual network
 */
#ifndef FENCEPOST_SIM_LINUX_WORKSPACE_PART_H
#define FENCEPOST_SIM_LINUX_WORKSPACE_PART_H

#define _GNU_SOURCE /* NOLINT: libc's name */
#include "sim/real/engine.h"

#if ENGINE_IS_BUILT
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { VARIABLES_MAX = 96, ROOT_BYTES = 56, PATH_BYTES = 256 /* of a path that we make below the root */ };

/* The originals that a run copies even if a program only opens them to read: those in this folder, up to this size.
 * At first there are none. See the third rule of overlay_part.h. */
struct early_copies {
    char folder[PATH_MAX];
    off_t largest;
};

struct slot {
    pid_t engine; /* 0: the slot is free. The engine itself finds its parent here */
    int done;     /* a pipe that closes when the engine ends */
    /* Memory shared with the engine. The run's events follow it, then their texts, and then the traffic. */
    struct slot_memory {
        struct real_run run;
        struct early_copies early_copies;
    } * shared;
    size_t size, text_room, traffic_room;
};

struct workspace {
    char root[ROOT_BYTES], data[ROOT_BYTES + 8];
    /* The scenario's folder; and the first needed folder that `user` cannot enter, or "". */
    char here[PATH_MAX], closed[PATH_MAX];
    const char *writable[REAL_LIST_MAX]; /* absolute, and without links */
    uint32_t n_writables;
    struct early_copies early_copies; /* what all runs so far have needed */
    struct timespec made_at;          /* no file of a run has an earlier real time */
    bool changes_user;                /* programs run as `user`, who is not the user of Fencepost */
    uid_t user;
    gid_t group;
    const char *variable[VARIABLES_MAX];
    uint32_t n_variables, n_slots, first_cpu;
    pid_t cleaner;
    int lifeline; /* the cleaner begins when every copy of this is closed */
    struct slot slot[SLOTS_MAX];
    struct arena arena;
};

/* Whether the path is this folder, or below it. */
static inline bool lies_in(const char *path, const char *folder)
{
    const size_t n = strlen(folder);
    return strncmp(path, folder, n) == 0 && (path[n] == '/' || path[n] == '\0');
}

/* Of the first n bytes of an absolute path, how many stand before the last slash. */
static inline size_t parent_length(const char *path, size_t n)
{
    const char *slash = memrchr(path, '/', n);
    return slash == NULL ? 0 : (size_t)(slash - path);
}

static inline bool is_dots(const char *name) { return strcmp(name, ".") == 0 || strcmp(name, "..") == 0; }

static inline bool is_same_file(const struct stat *a, const struct stat *b)
{
    return a->st_ino == b->st_ino && a->st_dev == b->st_dev;
}

/* workspace.c */
bool early_copies_widen(struct early_copies *early, const struct early_copies *more); /* false: it had them all */
const char *workspace_text(struct workspace *w, const char *format, ...) __attribute__((format(printf, 2, 3)));
bool workspace_is_closed(const struct workspace *w, const char *folder); /* to the programs' user */
void workspace_note_if_closed(struct workspace *w, const char *folder);
void close_descriptors_but(int keep, int keep_too); /* all from 3 on */

/* environment.c */
void environment_make(struct workspace *w, const struct real_plan *plan);

/* folders.c. All take open folders, follow no link and cross no mount. False: see errno. */
bool folder_copy(int from, int to);
bool folder_empty(int folder);
ssize_t file_copy_some(int from, int to); /* how many bytes; 0: the file has ended */
int folder_open(int at, const char *name);
int folder_make(int at, const char *name); /* and opens it */

/* engine.c: the engine process. */
[[noreturn]] void engine_main(const struct workspace *w, uint32_t slot, const struct real_plan *plan);

#endif
#endif
