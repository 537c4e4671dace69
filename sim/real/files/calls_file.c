/* SPDX-License-Identifier: MIT
 *
 * calls_file.c - the calls that open, make, change, move or remove a file. Each first copies what it would change.
 *
 * A handler resolves the path, announces the event (file_events.c), copies the file to the upper folder (copies.c),
 * runs the call on the copy, and updates the virtual times (file_times.c). If the announcement returns STOPS, a fault
 * comes first, and the handler later runs again from its start. overlay_part.h has the terms and the invariants.
 */
#include "sim/real/files/overlay_part.h"

#if ENGINE_IS_BUILT
#include <sys/sysmacros.h>
#include <sys/un.h>

enum { NO_REPLACE = 1, EXCHANGE = 2 }; /* flags of renameat2 */
enum { WATCHED_FILE_MAX = 1 << 20 };

/* --- times --------------------------------------------------------------------------------------------------- */

static void set_times(const struct thread *t, const char *kernel_path, unsigned which)
{
    struct stat st;
    if (lstat(kernel_path, &st) == 0)
        file_times_update(t->node, &st, which);
}

static void set_times_of_descriptor(const struct thread *t, uint64_t fd, unsigned which)
{
    struct stat st;
    if (descriptor_stat(t, fd, &st))
        file_times_update(t->node, &st, which);
}

/* Updates a folder's times after this entry was made or removed. A folder can be a lock too, as in `mkdir lock; echo
 * $$ >lock/pid`. */
static void set_time_of_folder(const struct thread *t, const struct file *entry)
{
    struct kernel_path path = overlay_path(entry);
    path.text[parent_length(path.text, strlen(path.text)) + 1] = '\0';
    set_times(t, path.text, MTIME | CTIME);
}

static int64_t run_and_set_times(struct thread *t, const struct file *f, unsigned which)
{
    const int64_t result = path_run(t, f);
    if (result >= 0)
        set_times(t, overlay_path(f).text, f->type == 0 ? ALL_TIMES : which);
    if (result >= 0 && f->type == 0) {
        set_time_of_folder(t, f);
        if (real_is_worker(engine.plan, t->node->index))
            clock_pass_microsecond(t->node);
    }
    return result;
}

/* A descriptor that is open for writing never leads to an original. To wait for the result would cost a stop. */
enum next call_write_file(struct thread *t)
{
    const uint64_t fd = t->call.arg[t->call.number == SYS_copy_file_range ? 2 : 0];
    if (t->call.number != SYS_write || t->call.arg[2] > 0) {
        set_times_of_descriptor(t, fd, MTIME | CTIME);
        data_event_write(t, (int)fd);
    }
    return GOES_ON;
}

/* Which times a call of truncate or of the utime family sets. */
static unsigned touched_times(const struct thread *t)
{
    const uint64_t address = t->call.arg[call_table[t->call.number].path[0].path + 1];
    struct timespec given[2] = {0};
    unsigned which = 0;
    if (t->call.number == SYS_truncate)
        return MTIME | CTIME;
    if (address == 0)
        return ATIME | MTIME | CTIME;
    if (t->call.number == SYS_utimensat)
        (void)peek(t, address, given, sizeof given);
    if (given[0].tv_nsec != UTIME_OMIT)
        which |= CTIME | (given[0].tv_nsec == UTIME_NOW ? ATIME : CHOSEN_ATIME);
    if (given[1].tv_nsec != UTIME_OMIT)
        which |= CTIME | (given[1].tv_nsec == UTIME_NOW ? MTIME : CHOSEN_MTIME);
    return which;
}

/* --- what cannot be copied ----------------------------------------------------------------------------------- */

/* Ends the run for a change to a file that cannot be copied. If Linux would forbid it too, the program gets EACCES. */
static int forbid(const struct file *f)
{
    if (f->type == 0 ? geteuid() != 0 : access(overlay_path(f).text, W_OK) != 0)
        return -EACCES;
    refuse_change(f->path, f->layer == LAYER_KERNEL ? "it belongs to the kernel" : "it is a device");
}

/* Resolves a path that is to be changed. If only the switch to the programs' user forbids that, the run ends:
 * whoever started Fencepost could have made the change, so the failure must not pass for the program's own. */
static int resolve_for_change(const struct thread *t, int which, struct file *f)
{
    const int error = path_resolve(t, which, f);
    if (error == -EACCES && engine.workspace->changes_user && !is_cache(f->path) &&
        original_access(f->path, F_OK) == -EACCES)
        refuse_for_error(f->path, EACCES);
    return error;
}

/* /dev/null, zero, full, random and urandom; /dev/tty and ptmx; and the pseudo-terminals. */
static bool keeps_no_data(const struct file *f)
{
    enum { MEMORY = 1, NULL_DEVICE = 3, ZERO = 5, URANDOM = 9, TERMINALS = 5, CONSOLE = 1 };
    struct stat st;
    if (!S_ISCHR(f->type) || stat(overlay_path(f).text, &st) != 0)
        return false;
    const unsigned kind = major(st.st_rdev), number = minor(st.st_rdev);
    if (kind == MEMORY)
        return number == NULL_DEVICE || (number >= ZERO && number <= URANDOM);
    return (kind == TERMINALS && number != CONSOLE) || lies_in(f->path, "/dev/pts");
}

/* Whether the file is a setting of one of the node's threads, such as /proc/self/oom_score_adj. */
static bool is_own_setting(const struct thread *t, const struct file *f)
{
    char folder[32];
    FOR_THREADS (u, t->node) {
        (void)snprintf(folder, sizeof folder, "/proc/%d", (int)u->tid);
        if (lies_in(f->path, folder))
            return strstr(f->path, "/fd/") == NULL;
    }
    return false;
}

bool descriptor_claim(const struct thread *t, int fd)
{
    char path[PATH_MAX];
    struct stat st;
    if (!descriptor_path(t, fd, path) || may_change_in_place(path))
        return true;
    if (overlay_layer(path) == LAYER_KERNEL || !descriptor_stat(t, (uint64_t)fd, &st) || S_ISCHR(st.st_mode))
        return false;
    restart_with_copy(path, &st);
}

/* --- opening ------------------------------------------------------------------------------------------------- */

static int prepare_new(const struct file *f)
{
    if (f->type != 0)
        return -EEXIST;
    if (f->layer == LAYER_KERNEL)
        return forbid(f);
    copy_up_parents(f);
    return 0;
}

/* The copy of a folder that may not be read would look empty. */
static int prepare_folder(struct file *f, int mode)
{
    if (f->layer != LAYER_ORIGINAL)
        return 0;
    const int error = original_find(f->path)->closed != NULL ? 0 : original_access(f->path, mode);
    if (error == 0)
        copy_up(f);
    return error;
}

static bool opens_to_write(uint64_t flags) { return (flags & O_ACCMODE) != O_RDONLY || flags & O_TRUNC; }

static enum next write_over_original(struct thread *t, struct file *f, uint64_t flags)
{
    struct stat st;
    if (!may_write_original(f))
        return answer(t, -EACCES);
    const bool discards = flags & O_TRUNC && S_ISREG(f->type) && original_stat(f->path, &st) == 0 && st.st_nlink == 1;
    if (discards)
        copy_up_empty(f);
    else if (is_cache(f->path) && original_access(f->path, R_OK) != 0)
        return answer(t, -EACCES);
    else
        copy_up(f);
    if (run_and_set_times(t, f, flags & O_TRUNC ? MTIME | CTIME : 0) < 0 && discards)
        copy_undo(f);
    return GOES_ON;
}

/* To read a named pipe would take its data away. O_CREAT is how flock(1) opens the file that it is about to lock. */
static enum next read_original(struct thread *t, struct file *f, uint64_t flags)
{
    if (!S_ISFIFO(f->type) && !(flags & O_CREAT) && !is_copied_at_open(f)) {
        original_find(f->path)->was_opened = true;
        return path_pass_on(t, f);
    }
    const int error = S_ISLNK(f->type) ? 0 : original_access(f->path, R_OK);
    if (error != 0)
        return answer(t, error);
    copy_up(f);
    return path_pass_on(t, f);
}

static enum next open_file(struct thread *t, uint64_t flags)
{
    struct file f;
    const bool writes = opens_to_write(flags);
    int error = writes || flags & O_CREAT ? resolve_for_change(t, 0, &f) : path_resolve(t, 0, &f);
    if (error != 0)
        return path_fail(t, error);
    const bool creates = f.type == 0 && flags & O_CREAT;
    const bool overwrites = S_ISREG(f.type) && flags & O_TRUNC && !(flags & O_EXCL);
    if ((creates || overwrites) && file_event_announce_entry(t, creates ? "create" : "overwrite", &f) == STOPS)
        return STOPS;
    if (f.type == 0 || (flags & O_CREAT && flags & O_EXCL))
        error = flags & O_CREAT ? prepare_new(&f) : -ENOENT;
    else if (S_ISDIR(f.type))
        error = prepare_folder(&f, writes || flags & O_PATH ? X_OK : R_OK);
    else if (S_ISCHR(f.type) || S_ISBLK(f.type) || f.layer == LAYER_KERNEL)
        error = !writes || keeps_no_data(&f) || is_own_setting(t, &f) ? 0 : forbid(&f);
    else if (f.layer == LAYER_ORIGINAL)
        return writes ? write_over_original(t, &f, flags) : read_original(t, &f, flags);
    if (error != 0)
        return answer(t, error);
    if (!writes && S_ISREG(f.type) && lies_in(f.path, "/proc"))
        procfs_substitute(t, &f);
    if (creates || overwrites)
        (void)run_and_set_times(t, &f, MTIME | CTIME);
    else if ((flags & O_TMPFILE) == O_TMPFILE)
        set_times_of_descriptor(t, (uint64_t)path_run(t, &f), ALL_TIMES);
    else
        return path_pass_on(t, &f);
    return GOES_ON;
}

/* With O_PATH the kernel ignores the flags that would write. */
enum next call_open(struct thread *t) { return open_file(t, path_flags(t) & O_PATH ? O_PATH : path_flags(t)); }
enum next call_creat(struct thread *t) { return open_file(t, O_WRONLY | O_CREAT | O_TRUNC); }

enum next call_chdir(struct thread *t)
{
    struct file f;
    int error = path_resolve_existing(t, &f);
    if (error == 0)
        error = S_ISDIR(f.type) ? prepare_folder(&f, X_OK) : -ENOTDIR;
    return error != 0 ? path_fail(t, error) : path_pass_on(t, &f);
}

/* A later copy-up would look like a new file to the watcher, so the small entries of a folder are copied now. */
static void copy_watched_entries(const struct file *folder)
{
    struct listing listing = {0};
    struct stat st;
    (void)overlay_list(folder->path, &listing);
    for (uint32_t i = 0; i < listing.present.n; i++) {
        struct file entry = *folder;
        const char *name = listing_name(&listing, i);
        if (overlay_step(&entry, name, strlen(name)) == 0 && (S_ISREG(entry.type) || S_ISDIR(entry.type)) &&
            original_access(entry.path, R_OK) == 0 && original_stat(entry.path, &st) == 0 &&
            st.st_size <= WATCHED_FILE_MAX)
            copy_up(&entry);
    }
}

enum next call_inotify_add_watch(struct thread *t)
{
    struct file f;
    const int error = path_resolve_existing(t, &f);
    if (error != 0)
        return path_fail(t, error);
    if ((S_ISREG(f.type) || S_ISDIR(f.type)) && original_access(f.path, R_OK) == 0)
        copy_up(&f);
    if (f.layer == LAYER_MERGED)
        copy_watched_entries(&f);
    return path_pass_on(t, &f);
}

/* --- changing ------------------------------------------------------------------------------------------------ */

static int prepare_change(struct file *f)
{
    if (f->type == 0)
        return -ENOENT;
    if (f->layer == LAYER_KERNEL)
        return forbid(f);
    copy_up(f);
    return 0;
}

/* A change to the mode, owner or time of a terminal or of /dev/null succeeds, and does nothing. */
static enum next change(struct thread *t, unsigned times)
{
    struct file f;
    int error = resolve_for_change(t, 0, &f);
    if (error == BY_DESCRIPTOR && !descriptor_claim(t, path_descriptor(t, 0)))
        return answer(t, 0);
    if (error == BY_DESCRIPTOR) {
        if (run_call(t, t->call) == 0)
            set_times_of_descriptor(t, (uint64_t)path_descriptor(t, 0), times);
        return GOES_ON;
    }
    if (error == 0 && keeps_no_data(&f))
        return answer(t, 0);
    if (error == 0)
        error = prepare_change(&f);
    if (error != 0)
        return answer(t, error);
    (void)run_and_set_times(t, &f, times);
    return GOES_ON;
}

enum next call_change(struct thread *t) { return change(t, CTIME); }
enum next call_touch(struct thread *t) { return change(t, touched_times(t)); }

enum next call_make(struct thread *t)
{
    struct file f;
    int error = resolve_for_change(t, 0, &f);
    if (error == 0)
        error = prepare_new(&f);
    if (error != 0)
        return path_fail(t, error);
    const bool is_folder = t->call.number == SYS_mkdir || t->call.number == SYS_mkdirat;
    if (file_event_announce_entry(t, is_folder ? "mkdir" : "create", &f) == STOPS)
        return STOPS;
    (void)run_and_set_times(t, &f, ALL_TIMES);
    return GOES_ON;
}

enum next call_link(struct thread *t)
{
    struct file from, to;
    struct call call = t->call;
    struct stat st;
    int error = resolve_for_change(t, 1, &to);
    if (error == 0)
        error = prepare_new(&to);
    if (error != 0)
        return path_fail(t, error);
    error = resolve_for_change(t, 0, &from);
    if (error == BY_DESCRIPTOR && !descriptor_claim(t, path_descriptor(t, 0)))
        error = -EXDEV;
    if (error == 0 && from.type != 0 && lie_on_different_devices(&from, &to))
        error = -EXDEV;
    if (error == 0)
        error = prepare_change(&from);
    if (error < 0)
        return answer(t, error);
    if (file_event_announce_entry(t, "create", &to) == STOPS)
        return STOPS;
    if (error == 0)
        (void)path_reroute(t, &call, 0, &from);
    (void)path_reroute(t, &call, 1, &to);
    if (run_call(t, call) == 0 && lstat(overlay_path(&to).text, &st) == 0) {
        count_link(&st, 1);
        file_times_update(t->node, &st, CTIME);
        set_time_of_folder(t, &to);
    }
    return GOES_ON;
}

/* --- removing and moving ------------------------------------------------------------------------------------- */

static bool is_empty(const struct file *folder)
{
    struct listing listing = {0};
    if (!overlay_list(folder->path, &listing))
        return false;
    for (uint32_t i = 0; i < listing.present.n; i++)
        if (!is_dots(listing_name(&listing, i)))
            return false;
    return true;
}

/* Runs a call that removes `f` or puts another file in its place. `f` exists, and is the call's path `which`.
 * The kernel removes an empty copy of it, and so makes all its usual checks. */
static int64_t run_removal(struct thread *t, struct call call, int which, struct file *f, bool takes_folder)
{
    const bool is_original_file = f->layer == LAYER_ORIGINAL && !S_ISDIR(f->type);
    struct stat st = {0};
    if (f->layer == LAYER_KERNEL)
        return forbid(f);
    if (S_ISDIR(f->type) && !takes_folder)
        return -EISDIR;
    if (f->layer == LAYER_DIRECT && original_has_mount(f->path))
        return -EBUSY;
    if (is_original_file) {
        copy_up_empty(f);
    } else if (f->layer == LAYER_ORIGINAL || f->layer == LAYER_MERGED) {
        if (!is_empty(f))
            return -ENOTEMPTY;
        copy_up_tree(f);
    }
    (void)lstat(overlay_path(f).text, &st);
    (void)path_reroute(t, &call, which, f);
    const int64_t result = run_call(t, call);
    if (result == 0) {
        file_times_update(t->node, &st, CTIME);
        count_link(&st, -1);
        copy_forget(&st);
        set_time_of_folder(t, f);
    } else if (is_original_file) {
        copy_undo(f);
    }
    return result;
}

enum next call_remove(struct thread *t)
{
    struct file f;
    const int error = resolve_for_change(t, 0, &f);
    if (error != 0)
        return path_fail(t, error);
    if (f.type == 0)
        return answer(t, -ENOENT);
    const bool takes_folder = t->call.number == SYS_rmdir || path_flags(t) & AT_REMOVEDIR;
    if (file_event_announce_entry(t, takes_folder ? "rmdir" : "remove", &f) == STOPS)
        return STOPS;
    return answer(t, run_removal(t, t->call, 0, &f, takes_folder));
}

static bool are_hard_links(const struct file *a, const struct file *b)
{
    struct stat one, other;
    return b->type != 0 && lstat(overlay_path(a).text, &one) == 0 && lstat(overlay_path(b).text, &other) == 0 &&
           is_same_file(&one, &other);
}

static int64_t move(struct thread *t, struct file *from, struct file *to, uint64_t flags)
{
    struct call call = t->call;
    if (from->type == 0)
        return -ENOENT;
    if (from->layer == LAYER_KERNEL || to->layer == LAYER_KERNEL || lie_on_different_devices(from, to))
        return -EXDEV;
    if (to->type != 0 && flags & NO_REPLACE)
        return -EEXIST;
    if (lies_in(to->path, from->path))
        return strcmp(to->path, from->path) == 0 ? 0 : -EINVAL;
    copy_up_tree(from);
    copy_up_if_linked(to);
    if (are_hard_links(from, to)) /* Linux keeps both names */
        return 0;
    (void)path_reroute(t, &call, 0, from);
    if (to->type != 0 && !(flags & EXCHANGE))
        return run_removal(t, call, 1, to, S_ISDIR(from->type));
    copy_up_tree(to);
    (void)path_reroute(t, &call, 1, to);
    return run_call(t, call);
}

enum next call_rename(struct thread *t)
{
    struct file from, to;
    int error = resolve_for_change(t, 0, &from);
    if (error == 0)
        error = resolve_for_change(t, 1, &to);
    if (error != 0)
        return path_fail(t, error);
    if (from.type != 0 && file_event_announce(t, "rename", from.path, to.path) == STOPS)
        return STOPS;
    const int64_t result = move(t, &from, &to, path_flags(t));
    if (result == 0) {
        set_times(t, overlay_path(&from).text, CTIME); /* after an exchange */
        set_times(t, overlay_path(&to).text, CTIME);
        set_time_of_folder(t, &from);
        set_time_of_folder(t, &to);
    }
    return answer(t, result);
}

/* --- unix sockets -------------------------------------------------------------------------------------------- */

/* The path of a socket has about 100 bytes, so a longer one goes through a short link to its folder. */
static int shorten(char *path, struct sockaddr_un *address)
{
    static uint32_t n_links;
    const size_t size = sizeof address->sun_path;
    if (append_text(address->sun_path, size, 0, path) < size)
        return 0;
    char *slash = strrchr(path, '/');
    *slash = '\0';
    const int n = snprintf(address->sun_path, size, "%s/links/%u", engine.folder, (unsigned)n_links++);
    engine_need(symlink(path, address->sun_path) == 0, "shorten the path of a socket");
    *slash = '/';
    return append_text(address->sun_path, size, (size_t)n, slash) < size ? 0 : -ENAMETOOLONG;
}

int socket_path_resolve(const struct thread *t, struct sockaddr_un *address, bool binds)
{
    struct file f;
    struct kernel_path path;
    int error = overlay_resolve(t, AT_FDCWD, address->sun_path, !binds, &f);
    if (error == 0 && binds)
        error = f.type == 0 ? prepare_new(&f) : -EADDRINUSE;
    if (error != 0)
        return binds ? error : -EXDEV;
    /* Such as the socket of a local PostgreSQL. It gets the same note whether that server runs or not. */
    if (!binds && f.type == 0 && f.layer != LAYER_DIRECT && !lies_in(f.path, engine.workspace->here))
        return -EXDEV;
    const bool is_rerouted = overlay_reroutes(&f, &path);
    if (!lies_in(path.text, engine.folder)) /* To the run, such a socket is one that a dead server has left behind. */
        return f.type == 0 ? -EXDEV : -ECONNREFUSED;
    /* A name in the current folder is in the upper folder anyway, and getsockname() should give it back unchanged. */
    if (!is_rerouted || (binds && strchr(address->sun_path, '/') == NULL))
        return 0;
    return shorten(path.text, address);
}

#endif
