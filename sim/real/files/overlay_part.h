/* SPDX-License-Identifier: MIT
 *
 * overlay_part.h - the run's copy-on-write view of all files. It works much like overlayfs, but needs no mount: the
 * engine stops at each call that has a path, resolves that path itself, and hands the kernel the right file.
 *
 *     the program says      /home/ann/app/app.db
 *     before any change     /home/ann/app/app.db                          the original, which is only ever read
 *     after a change        /tmp/fp-XXXXXX/07/files/home/ann/app/app.db   the run's copy, in the upper folder
 *
 *  1. No call that changes or locks a file ever gets an original. The file is copied first, or the run ends undecided.
 *  2. A folder is copied without its entries, as soon as it is opened, entered or changed. It is then *merged*: it
 *     shows the entries of its copy, and those entries of its original that were neither copied nor removed.
 *  3. No program has an original open while the run has a copy of it, because it would not see later changes. If that
 *     is about to happen, the run starts again, and this time the file is copied when it is opened.
 *  4. A copy shows the device and inode number of its original, because `rm -r` and lock libraries compare them.
 *     A new file shows the device of its folder.
 *
 * A path here is absolute, has no link, "." or "..", and is empty for the root. An int result is 0 or -errno.
 */
#ifndef FENCEPOST_SIM_LINUX_OVERLAY_PART_H
#define FENCEPOST_SIM_LINUX_OVERLAY_PART_H

#include "sim/real/engine_part.h"

#if ENGINE_IS_BUILT
#include <sys/statfs.h>

enum { LONGEST_PATH = PATH_MAX - 128 }; /* which leaves room for the path of the upper folder */

enum layer {
    LAYER_ORIGINAL, /* the run has no copy of it */
    LAYER_MERGED,   /* a folder that shows the entries of both its copy and its original */
    LAYER_UPPER,    /* only the upper folder counts. If the file is not there, it was removed or never made */
    LAYER_DIRECT,   /* it is changed in place: the run's own folder, and the scenario's `writable` folders */
    LAYER_KERNEL    /* /proc, /sys and terminals, which cannot be copied */
};

struct file {
    char path[LONGEST_PATH];
    enum layer layer;
    mode_t type;        /* S_IFREG and so on; 0: it does not exist */
    bool is_rerouted;   /* the kernel would resolve the program's own path differently, so the path must be replaced */
    const char *ending; /* "/" or "/." if the program's path ended so, which matters to some calls */
};

struct kernel_path {
    char text[PATH_MAX];
};

struct listed {
    uint64_t inode;
    unsigned char type; /* DT_REG and so on */
    bool is_present;
    bool is_original; /* it was read from the original of a merged folder */
};

/* The entries of a folder. A name keeps its number, so that the number can be a position in the folder. */
struct listing {
    struct interner names;
    LIST(struct listed) entries;
    LIST(uint32_t) present; /* the numbers of those that exist now, which in a spool folder are few of all */
    bool has_read_original;
};

/* What the engine has saved of a folder that the programs' user cannot enter. */
struct closed_folder {
    struct stat st;
    struct statfs filesystem;
    struct listing listing;
};

/* What the run knows of a path that exists outside it. */
struct original {
    enum layer layer;
    mode_t type;
    bool was_opened;
    dev_t device; /* once it has been copied */
    /* These two are for a folder that the programs' user cannot reach. See originals.c. */
    int handle; /* a descriptor of the engine; 0: none */
    struct closed_folder *closed;
};

struct copy {
    struct stat original;
    bool shows_owner; /* of the original */
    bool is_removed;  /* so another file may have its inode number by now */
    struct listing listing;
};

/* --- listing.c: the entries of a folder -------------------------------------------------------------------------- */

void listing_add(struct listing *listing, const char *name, struct listed entry); /* and marks it as present */
bool listing_read(struct listing *listing, const char *folder); /* adds its entries. False: it cannot be read */
void listing_clear(struct listing *listing);                    /* marks all as absent */
void listing_sort(struct listing *listing);                     /* puts `present` into ascending order */
/* In a sorted listing, the first place in `present` that has this number or a higher one. */
uint32_t listing_seek(const struct listing *listing, uint64_t number);
static inline const char *listing_name(const struct listing *listing, uint32_t place)
{
    return listing->names.text.row[listing->present.row[place]];
}

/* --- originals.c: the files outside the run, which it only reads ------------------------------------------------ */

struct original *original_find(const char *path); /* NULL: the run has not come across it */
struct original *original_add(const char *path, enum layer layer, mode_t type);
struct kernel_path original_path(const char *path);
int original_stat(const char *path, struct stat *st);
int original_statfs(const char *path, struct statfs *filesystem);
int original_access(const char *path, int mode);
ssize_t original_link(const char *path, char *target, size_t size);
/* Whether this is, or contains, the top folder of a LAYER_DIRECT or LAYER_KERNEL. */
bool original_has_mount(const char *path);
/* Whether a program has this file open, or has a shared mapping of it. */
bool original_is_in_use(const struct stat *st);
bool listing_read_original(struct listing *listing, const char *path);

/* --- overlay.c: which file a path stands for --------------------------------------------------------------------- */

/* Resolves a path as the kernel would for this thread. A missing last part is no error: then f->type is 0. */
int overlay_resolve(const struct thread *t, int folder, const char *path, bool follows_link, struct file *f);
/* From a folder to one of its entries. */
int overlay_step(struct file *f, const char *name, size_t length);
enum layer overlay_layer(const char *path);
struct kernel_path overlay_path(const struct file *f); /* under which the kernel finds it */
/* The same with its ending. False: the path that the program gave leads there too. */
bool overlay_reroutes(const struct file *f, struct kernel_path *path);
struct kernel_path upper_path(const char *path);
const char *without_upper(const char *kernel_path); /* the reverse. Any other path stays as it is */
/* These two take what a link in /proc says, such as "/tmp/x (deleted)" or "pipe:[4711]". */
bool names_removed_file(const char *kernel_path);
bool may_change_in_place(const char *kernel_path);
ssize_t overlay_link(const struct thread *t, const struct file *f, char *target, size_t size);
/* Updates and sorts the listing. False: some entries may be missing, because the original cannot be read. */
bool overlay_list(const char *path, struct listing *listing);

/* --- procfs.c: /proc as a node sees it. The paths have real ids -------------------------------------------------- */

bool procfs_has_ids(const char *folder); /* as the names of its entries. The next two are for such a folder */
int procfs_step(const struct thread *t, struct file *f, const char *name, size_t length);
const struct listing *procfs_list(struct node *n, const char *folder);
/* Before a file of /proc is opened to be read. `f` may become another file. */
void procfs_substitute(const struct thread *t, struct file *f);

/* --- copies.c: copy-up ------------------------------------------------------------------------------------------- */

struct inode_name {
    char text[40];
};
struct inode_name inode_name(const struct stat *st);
/* Ends the run as undecided. */
[[noreturn]] void refuse_change(const char *path, const char *why);
[[noreturn]] void refuse_for_error(const char *path, int error);
/* Ends the run so that it is played again, and copies this original when it is opened. */
[[noreturn]] void restart_with_copy(const char *path, const struct stat *st);
bool is_copied_at_open(const struct file *f);
bool may_write_original(const struct file *f);
/* These do nothing to a file that is not in LAYER_ORIGINAL. */
void copy_up(struct file *f);
void copy_up_if_linked(struct file *f); /* if another hard link of it has been copied */
/* For a call that discards the contents. If that call fails, copy_undo() brings the original back. */
void copy_up_empty(struct file *f);
void copy_undo(const struct file *f);
void copy_up_parents(const struct file *f);
void copy_up_tree(struct file *f);                /* with all that is below it */
struct copy *copy_find(const struct stat *upper); /* NULL: it is no copy */
void copy_forget(const struct stat *upper);       /* this name of it has been removed */

/* --- file_identity.c: the device, inode number and link count that programs see ---------------------------------- */

/* Changes what the kernel says of a file. The path may also be that of its folder. It matters only for a file in the
 * upper folder, and only if engine.spans_devices. */
void disguise_file(struct stat *st, const char *kernel_path);
void count_link(const struct stat *upper, int change); /* a name of this file was made (1) or removed (-1) */
/* Shortens the path of a file in the upper folder until it is that of a merged folder. */
const struct original *merged_folder_at(char path[PATH_MAX]);
/* Whether Linux would refuse to move or link one to the other. For LAYER_DIRECT, the kernel decides. */
bool lie_on_different_devices(const struct file *a, const struct file *b);

/* --- file_times.c: the times that programs see. Each `st` is what the kernel says ------------------------------- */

struct file_times {
    struct timespec accessed, modified, changed, born;
};

/* The first four become the node's wall time. A chosen time is taken from `st`. */
enum { ATIME = 1, MTIME = 2, CTIME = 4, BTIME = 8, CHOSEN_ATIME = 16, CHOSEN_MTIME = 32 };
enum { ALL_TIMES = ATIME | MTIME | CTIME | BTIME };
void file_times_update(const struct node *n, const struct stat *st, unsigned which);
struct file_times file_times_of(const struct stat *st);
void file_times_keep_if_cached(const char *path, const struct stat *st); /* when the run comes across an original */

/* --- file_events.c: operations on shared files, as events ---------------------------------------------------- */

/* A runtime tries to write its cache unasked, and does without it if it cannot. */
static inline bool is_cache(const char *path)
{
    return strstr(path, "/__pycache__") != NULL || strstr(path, "/.cache") != NULL;
}

const char *shown_path(const char *path);
bool file_is_shared(const struct thread *t, const char *path);
/* STOPS: a fault comes first, and the call will be made again. Otherwise the handler must run the call or answer it.
 * Only a rename has a new path. */
enum next file_event_announce(struct thread *t, const char *verb, const char *path, const char *new_path);
enum next file_event_announce_entry(struct thread *t, const char *verb, const struct file *f);
void file_event_is_of_sqlite(const struct real_event *opened); /* the transaction that the lock opens, or NULL */

/* --- data_events.c ------------------------------------------------------------------------------------------- */

enum lock_strength { UNLOCKED, SHARED, EXCLUSIVE };
size_t database_length(const char *path); /* without the suffix of SQLite's journal, log or index */
bool may_be_sqlite_lock(uint64_t first);  /* by its first byte */
void data_event_lock(struct thread *t, const char *path, enum lock_strength strength,
                     uint64_t first); /* it succeeded */
void data_event_write(struct thread *t, int fd);

/* --- calls_path.c: what the handlers of calls with paths share ---------------------------------------------------- */

enum { BY_DESCRIPTOR = 1 }; /* from path_resolve(): the call has no path, or an empty one */
/* Resolves the call's first or second path, which its row in the table describes. */
int path_resolve(const struct thread *t, int which, struct file *f);
int path_resolve_existing(const struct thread *t, struct file *f); /* the first path */
/* Answers with the error. With BY_DESCRIPTOR the kernel runs the call as it is. */
enum next path_fail(struct thread *t, int error);
uint64_t path_flags(const struct thread *t);
int path_descriptor(const struct thread *t, int which);
/* Makes the call lead to this file. False: it did so already. */
bool path_reroute(const struct thread *t, struct call *call, int which, const struct file *f);
/* These run the thread's own call on this file. The second always waits for the result, which costs a stop. */
enum next path_pass_on(struct thread *t, const struct file *f);
int64_t path_run(struct thread *t, const struct file *f);

#endif
#endif
