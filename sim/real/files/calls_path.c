/* SPDX-License-Identifier: MIT
 *
 * calls_path.c - the paths of a call, and the calls that only look at a file or a folder.
 *
 * The first section resolves the path arguments that a call's row in call_table.c describes, and *reroutes* them: it
 * replaces the program's path by the real path of the file. The handlers of stat, readlink, getcwd and getdents then
 * hide the overlay (overlay_part.h): they show the original paths and inode numbers, virtual times and merged folders.
 */
#include "sim/real/files/overlay_part.h"

#if ENGINE_IS_BUILT
#include <dirent.h>
#include <sys/sysmacros.h>

/* --- paths as arguments -------------------------------------------------------------------------------------- */

static const struct path_argument *argument(const struct thread *t, int which)
{
    return &call_table[t->call.number].path[which];
}

int path_descriptor(const struct thread *t, int which)
{
    const struct path_argument *a = argument(t, which);
    return a->folder == NO_ARG ? AT_FDCWD : (int)t->call.arg[a->folder];
}

uint64_t path_flags(const struct thread *t)
{
    const struct path_argument *a = argument(t, 0);
    return a->flags == NO_ARG ? 0 : t->call.arg[a->flags];
}

static bool follows_link(const struct thread *t, enum last_link rule, const char *path)
{
    const uint64_t flags = path_flags(t);
    if (rule == LINK_IS_ENTRY || (rule == LINK_BY_OPEN_FLAGS && flags & O_CREAT && flags & O_EXCL))
        return false;
    if (path[strlen(path) - 1] == '/')
        return true;
    switch (rule) {
    case LINK_FOLLOWED: return !(flags & AT_SYMLINK_NOFOLLOW);
    case LINK_BY_OPEN_FLAGS: return !(flags & O_NOFOLLOW);
    default: return flags & AT_SYMLINK_FOLLOW;
    }
}

int path_resolve(const struct thread *t, int which, struct file *f)
{
    const struct path_argument *a = argument(t, which);
    char path[PATH_MAX + 1];
    f->path[0] = '\0';
    if (a->path == NO_ARG)
        return BY_DESCRIPTOR;
    peek_text(t, t->call.arg[a->path], path, PATH_BYTES); /* most are short */
    if (strlen(path) == PATH_BYTES - 1)
        peek_text(t, t->call.arg[a->path], path, sizeof path);
    if (path[0] == '\0')
        return BY_DESCRIPTOR;
    if (strlen(path) == PATH_MAX)
        return -ENAMETOOLONG;
    return overlay_resolve(t, path_descriptor(t, which), path, follows_link(t, a->link, path), f);
}

int path_resolve_existing(const struct thread *t, struct file *f)
{
    const int error = path_resolve(t, 0, f);
    return error == 0 && f->type == 0 ? -ENOENT : error;
}

enum next path_fail(struct thread *t, int error) { return error == BY_DESCRIPTOR ? GOES_ON : answer(t, error); }

bool path_reroute(const struct thread *t, struct call *call, int which, const struct file *f)
{
    const struct path_argument *a = argument(t, which);
    struct kernel_path path;
    if (!overlay_reroutes(f, &path))
        return false;
    call->arg[a->path] = scratch(t, which, path.text, strlen(path.text) + 1);
    if (f->layer != LAYER_ORIGINAL || S_ISLNK(f->type))
        return true;
    /* The new path may be a handle, which is a link in /proc. So the kernel has to follow it. */
    if (call->number == SYS_lstat)
        call->number = SYS_stat;
    else if (a->flags != NO_ARG)
        call->arg[a->flags] &= ~(uint64_t)(a->link == LINK_BY_OPEN_FLAGS ? O_NOFOLLOW : AT_SYMLINK_NOFOLLOW);
    return true;
}

enum next path_pass_on(struct thread *t, const struct file *f)
{
    struct call call = t->call;
    if (path_reroute(t, &call, 0, f))
        (void)run_call(t, call);
    return GOES_ON;
}

int64_t path_run(struct thread *t, const struct file *f)
{
    struct call call = t->call;
    (void)path_reroute(t, &call, 0, f);
    return run_call(t, call);
}

/* --- looking at a file --------------------------------------------------------------------------------------- */

/* The nth argument after the call's path. */
static uint64_t behind_path(const struct thread *t, int nth) { return t->call.arg[argument(t, 0)->path + nth]; }

enum next call_look(struct thread *t)
{
    struct file f;
    const int error = path_resolve_existing(t, &f);
    return error != 0 ? path_fail(t, error) : path_pass_on(t, &f);
}

enum next call_access(struct thread *t)
{
    struct file f;
    const int error = path_resolve_existing(t, &f), mode = (int)behind_path(t, 1);
    if (error != 0)
        return path_fail(t, error);
    if (f.layer == LAYER_ORIGINAL && mode & W_OK && (S_ISREG(f.type) || S_ISDIR(f.type)))
        return answer(t, may_write_original(&f) ? original_access(f.path, mode & ~W_OK) : -EACCES);
    return path_pass_on(t, &f);
}

static const char *as_programs_see(const char *kernel_path)
{
    return strcmp(kernel_path, engine.upper) == 0 ? "/" : without_upper(kernel_path);
}

enum next call_readlink(struct thread *t)
{
    struct file f;
    char target[PATH_MAX] = "";
    const int error = path_resolve_existing(t, &f), room = (int)behind_path(t, 2);
    if (error != 0)
        return path_fail(t, error);
    if (!S_ISLNK(f.type) || room <= 0)
        return answer(t, -EINVAL);
    if (overlay_link(t, &f, target, sizeof target - 1) < 0)
        return answer(t, -errno);
    const char *shown = as_programs_see(target);
    const size_t n = strnlen(shown, (size_t)room);
    return answer(t, poke(t, behind_path(t, 1), shown, n) ? (int64_t)n : -EFAULT);
}

enum next call_getcwd(struct thread *t)
{
    char path[PATH_MAX];
    if (!descriptor_path(t, AT_FDCWD, path) || names_removed_file(path))
        return GOES_ON;
    const char *shown = as_programs_see(path);
    const size_t size = strlen(shown) + 1;
    if (size > t->call.arg[1])
        return answer(t, -ERANGE);
    return answer(t, poke(t, t->call.arg[0], shown, size) ? (int64_t)size : -EFAULT);
}

/* --- stat ---------------------------------------------------------------------------------------------------- */

/* The scenario's folder belongs to the programs' user, also before it is copied. Git and PostgreSQL check that. */
static bool shows_other_owner(const struct file *f)
{
    return f->layer == LAYER_ORIGINAL && engine.workspace->changes_user && lies_in(f->path, engine.workspace->here);
}

/* Stats the file that the call names, and finds the path that disguise_file() needs. */
static int stat_of_call(const struct thread *t, struct stat *st, struct kernel_path *path)
{
    struct file f;
    int error = path_resolve_existing(t, &f);
    if (error == BY_DESCRIPTOR && t->call.number != SYS_fstat && !(path_flags(t) & AT_EMPTY_PATH))
        return t->call.arg[argument(t, 0)->path] == 0 ? -EFAULT : -ENOENT;
    path->text[0] = '\0';
    if (error == BY_DESCRIPTOR && engine.spans_devices)
        (void)descriptor_path(t, path_descriptor(t, 0), path->text);
    if (error == BY_DESCRIPTOR)
        return descriptor_stat(t, (uint64_t)path_descriptor(t, 0), st) ? 0 : -EBADF;
    if (error != 0)
        return error;
    if (f.ending[0] != '\0' && !S_ISDIR(f.type))
        return -ENOTDIR;
    if (f.layer != LAYER_ORIGINAL) {
        *path = overlay_path(&f);
        return fstatat(AT_FDCWD, path->text, st, S_ISLNK(f.type) ? AT_SYMLINK_NOFOLLOW : 0) == 0 ? 0 : -errno;
    }
    error = original_stat(f.path, st);
    if (shows_other_owner(&f)) {
        st->st_uid = engine.workspace->user;
        st->st_gid = engine.workspace->group;
    }
    return error;
}

static bool poke_statx(const struct thread *t, const struct stat *st, struct timespec born)
{
    enum { BASIC_FIELDS_AND_BIRTH = 0xfff };
    const struct { /* struct statx, which musl does not have */
        uint32_t mask, block_size;
        uint64_t attributes;
        uint32_t links, user, group, mode;
        uint64_t inode, size, blocks, known_attributes;
        struct timespec times[4];
        uint32_t devices[4];
        uint64_t unused[14];
    } x = {.mask = BASIC_FIELDS_AND_BIRTH,
           .block_size = (uint32_t)st->st_blksize,
           .links = (uint32_t)st->st_nlink,
           .user = st->st_uid,
           .group = st->st_gid,
           .mode = st->st_mode,
           .inode = st->st_ino,
           .size = (uint64_t)st->st_size,
           .blocks = (uint64_t)st->st_blocks,
           .times = {st->st_atim, born, st->st_ctim, st->st_mtim},
           .devices = {major(st->st_rdev), minor(st->st_rdev), major(st->st_dev), minor(st->st_dev)}};
    return poke(t, t->call.arg[4], &x, sizeof x);
}

enum next call_stat(struct thread *t)
{
    struct stat st = {0};
    struct kernel_path path;
    const int error = stat_of_call(t, &st, &path);
    if (error != 0)
        return answer(t, error);
    const struct file_times times = file_times_of(&st);
    disguise_file(&st, path.text);
    st.st_atim = times.accessed;
    st.st_mtim = times.modified;
    st.st_ctim = times.changed;
    if (t->call.number == SYS_statx)
        return answer(t, poke_statx(t, &st, times.born) ? 0 : -EFAULT);
    return answer(t, poke(t, t->call.arg[t->call.number == SYS_newfstatat ? 2 : 1], &st, sizeof st) ? 0 : -EFAULT);
}

/* A file of the upper folder shows the filesystem that goes with its device. */
enum next call_statfs(struct thread *t)
{
    struct file f;
    struct kernel_path path = {""};
    struct statfs filesystem;
    char folder[PATH_MAX];
    const int error = path_resolve_existing(t, &f);
    if (error == 0 && f.ending[0] != '\0' && !S_ISDIR(f.type))
        return answer(t, -ENOTDIR);
    if (error == 0)
        path = overlay_path(&f);
    else if (t->call.number == SYS_fstatfs)
        (void)descriptor_path(t, path_descriptor(t, 0), path.text);
    if (lies_in(path.text, engine.upper)) {
        (void)append_text(folder, sizeof folder, 0, without_upper(path.text));
        if (merged_folder_at(folder)->device != engine.upper_device && original_statfs(folder, &filesystem) == 0)
            return answer(t, poke(t, t->call.arg[1], &filesystem, sizeof filesystem) ? 0 : -EFAULT);
    }
    return error != 0 ? path_fail(t, error) : path_pass_on(t, &f);
}

/* --- listing a folder ---------------------------------------------------------------------------------------- */

/* The offsets in a struct linux_dirent64, and in a linux_dirent, which has the type at its end. */
enum { NEXT = 8, SIZE = 16, TYPE_OR_NAME = 18 };

static size_t type_offset(const struct thread *t, uint16_t size)
{
    return t->call.number == SYS_getdents64 ? TYPE_OR_NAME : (size_t)size - 1;
}

struct open_folder {
    char path[PATH_MAX]; /* as the kernel has it */
    struct stat st;
};

/* Gives an entry of the upper folder the inode number that stat shows. Returns the entry's size. */
static size_t disguise_entry(const struct thread *t, unsigned char *entry, const struct open_folder *folder)
{
    struct stat st = {.st_dev = folder->st.st_dev};
    uint16_t size;
    memcpy(&size, entry + SIZE, sizeof size);
    memcpy(&st.st_ino, entry, sizeof st.st_ino);
    st.st_mode = (mode_t)DTTOIF(entry[type_offset(t, size)]);
    disguise_file(&st, folder->path);
    memcpy(entry, &st.st_ino, sizeof st.st_ino);
    return size;
}

/* Returns the entry's size; 0: there is no room. */
static size_t put_entry(const struct thread *t, unsigned char *to, size_t room, const struct listing *listing,
                        uint32_t i)
{
    const char *name = listing->names.text.row[i];
    const uint64_t next = (uint64_t)i + 1;
    /* The name is followed by a NUL, the type takes a byte, and entries are aligned to 8 bytes. */
    const uint16_t size = (uint16_t)((TYPE_OR_NAME + strlen(name) + 2 + 7) / 8 * 8);
    if (size > room)
        return 0;
    memset(to, 0, size);
    memcpy(to, &listing->entries.row[i].inode, sizeof(uint64_t));
    memcpy(to + NEXT, &next, sizeof next);
    memcpy(to + SIZE, &size, sizeof size);
    memcpy(to + (t->call.number == SYS_getdents64 ? TYPE_OR_NAME + 1 : TYPE_OR_NAME), name, strlen(name) + 1);
    to[type_offset(t, size)] = listing->entries.row[i].type;
    return size;
}

/* NULL: the kernel's own listing has the right names. */
static const struct listing *listing_of(const struct thread *t, const struct open_folder *folder, bool is_at_start)
{
    if (procfs_has_ids(folder->path))
        return procfs_list(t->node, folder->path);
    struct copy *copy = copy_find(&folder->st);
    if (copy == NULL)
        return NULL;
    if (is_at_start)
        (void)overlay_list(without_upper(folder->path), &copy->listing);
    return &copy->listing;
}

static enum next list_new_folder(struct thread *t, const struct open_folder *folder, unsigned char *buffer, size_t room)
{
    const int64_t size = run_call(t, with_arg(t->call, 2, room));
    if (size <= 0 || !peek(t, t->call.arg[1], buffer, (size_t)size))
        return GOES_ON;
    for (size_t n = 0; n < (size_t)size;)
        n += disguise_entry(t, buffer + n, folder);
    (void)poke(t, t->call.arg[1], buffer, (size_t)size);
    return GOES_ON;
}

/* The descriptor's own offset keeps the number of the next entry, so dup, fork and rewinddir need no more code. */
enum next call_getdents(struct thread *t)
{
    static unsigned char buffer[1 << 15];
    const uint64_t fd = t->call.arg[0];
    const size_t asked = (uint32_t)t->call.arg[2], room = asked < sizeof buffer ? asked : sizeof buffer;
    struct open_folder folder;
    size_t n = 0;
    if (!descriptor_stat(t, fd, &folder.st) || !S_ISDIR(folder.st.st_mode) || !descriptor_path(t, (int)fd, folder.path))
        return GOES_ON;
    const bool is_upper = lies_in(folder.path, engine.upper);
    uint64_t next = descriptor_offset(t, fd);
    const struct listing *listing = listing_of(t, &folder, next == 0);
    if (listing == NULL)
        return is_upper ? list_new_folder(t, &folder, buffer, room) : GOES_ON;
    uint32_t place = listing_seek(listing, next);
    for (; place < listing->present.n; place++) {
        const uint32_t number = listing->present.row[place];
        const size_t size = put_entry(t, buffer + n, room - n, listing, number);
        if (size == 0)
            break;
        if (is_upper && !listing->entries.row[number].is_original)
            (void)disguise_entry(t, buffer + n, &folder);
        n += size;
        next = (uint64_t)number + 1;
    }
    if (n == 0)
        return answer(t, place < listing->present.n ? -EINVAL : 0);
    if (!poke(t, t->call.arg[1], buffer, n))
        return answer(t, -EFAULT);
    return INJECT(t, SYS_lseek, fd, next, SEEK_SET) < 0 ? GOES_ON : answer(t, (int64_t)n);
}

#endif
