/* SPDX-License-Identifier: MIT
 *
 * embedded.h - files that the build puts into the program.
 *
 * To embed something, add one line here or in reports/embedded.h. It declares the array NAME and its length NAME_n,
 * and .make/embed.sh reads the same line to define them. Paths start at the folder of the header.
 */
#ifndef FENCEPOST_SCENARIOS_EMBEDDED_H
#define FENCEPOST_SCENARIOS_EMBEDDED_H

#include "sim/base/base.h"

/* The playground has one file and no folders, and its size has a limit. So it leaves out the pages, the grader, the
 * starters of `new`, saved searches and shards, and the protocols that only those need. */
#ifdef __wasi__
#define HAS_FOLDERS false
#else
#define HAS_FOLDERS true
#endif

struct embedded_file {
    const char *name; /* without its ending */
    const char *text; /* n bytes and a NUL */
    size_t n;
};

/* The .fence files of a folder, sorted by name. */
#define EMBED_FOLDER(name, path)              \
    extern const struct embedded_file name[]; \
    extern const uint32_t name##_n

/* The same for the files with another ending. */
#define EMBED_FOLDER_OF(name, path, ending) EMBED_FOLDER(name, path)

/* The bytes of a file. */
#define EMBED_FILE(name, path)          \
    extern const unsigned char(name)[]; \
    extern const size_t name##_n

/* Scripts or styles, joined in this order, without comment lines and indentation. They never contain `</`. */
#define EMBED_PAGE(name, ...) EMBED_FILE(name, "")

EMBED_FOLDER(lessons, "../lessons"); /* grading needs the originals, and a student may have changed the folder */
EMBED_FOLDER(starters, "../start");  /* for `fencepost new` */
EMBED_FOLDER_OF(cluster_files, "real/clusters", "sh");
EMBED_FOLDER(protocol_files, "../protocols");
/* Earlier texts of corrected protocols. `consul.03` is the text that the third release was the last to have. */
EMBED_FOLDER(released_protocols, "../protocols/released");

#endif
