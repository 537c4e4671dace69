/* SPDX-License-Identifier: MIT
 *
 * copies.c - copy-up: gives the run its own copy of a file, or ends the run if that cannot be done.
 *
 * As in overlayfs, the parent folders are copied first, without their entries. Then the file is copied with its mode,
 * times and extended user attributes. A table maps each copy's inode to the stat of its original, for file_identity.c.
 * If a program still has the original open, the run restarts (rule 3 of overlay_part.h, which also has the terms).
 */
#include "sim/real/files/overlay_part.h"

#if ENGINE_IS_BUILT
#include <sys/xattr.h>

enum { TREE_FILES_MAX = 100000, SMALL_FILE = 64 << 10 };

static struct interner inodes;
static LIST(struct copy) copies;
static uint64_t copied_bytes;
static bool has_hard_links;

void refuse_change(const char *path, const char *why)
{
    if (engine.running == NULL)
        engine_stop(TROUBLE_MACHINE, NULL, "cannot copy %.300s: %s", path, why);
    engine_stop(TROUBLE_UNDECIDED, engine.running->node,
                "was stopped before it could change %.300s, because the run cannot have a copy of it: %s", path, why);
}

void refuse_for_error(const char *path, int error)
{
    if (error == EACCES && engine.workspace->changes_user)
        refuse_change(path, "the programs' user may not read it; choose another with `--user root` or `--user NAME`");
    refuse_change(path, strerror(error));
}

static void need_room(const char *path, uint64_t bytes)
{
    char why[200];
    const uint32_t most = file_megabytes();
    if (copied_bytes + bytes <= (uint64_t)most << 20)
        return;
    (void)snprintf(why, sizeof why,
                   "a run copies at most %u MB, and this would make %llu; use smaller test data, "
                   "or raise `limit megabytes`",
                   (unsigned)most, (unsigned long long)((copied_bytes + bytes - 1) >> 20) + 1);
    refuse_change(path, why);
}

/* --- files that are copied when they are opened -------------------------------------------------------------- */

bool is_copied_at_open(const struct file *f)
{
    const struct early_copies *early = engine.early_copies;
    struct stat st;
    return early->largest > 0 && lies_in(f->path, early->folder) && original_stat(f->path, &st) == 0 &&
           st.st_size <= early->largest;
}

/* Each restart shortens the folder or doubles the size, so there are only a few, however many files are concerned. */
void restart_with_copy(const char *path, const struct stat *st)
{
    struct early_copies wanted = {.largest = SMALL_FILE};
    need_room(path, (uint64_t)st->st_size);
    (void)append_text(wanted.folder, parent_length(path, strlen(path)) + 1, 0, path);
    while (wanted.largest < st->st_size)
        wanted.largest *= 2;
    /* A file with several hard links may be open by a name in another folder. */
    while (!early_copies_widen(engine.early_copies, &wanted)) {
        if (st->st_nlink <= 1 || wanted.folder[0] == '\0')
            refuse_change(path, "a program has the original open");
        wanted.folder[parent_length(wanted.folder, strlen(wanted.folder))] = '\0';
    }
    engine.run->must_restart = true;
    engine_stop(TROUBLE_UNDECIDED, NULL, "the run has to start again");
}

/* --- permissions and identity -------------------------------------------------------------------------------- */

/* The programs' user owns each copy. So the copy of a stranger's file gives its owner what the original gave that user.
 * The scenario's folder counts as the user's own, and so does everything if root has started Fencepost. */
static mode_t mode_of_copy(const char *path, const struct stat *st)
{
    mode_t mode = st->st_mode & (S_ISDIR(st->st_mode) ? 07777 : 0777);
    if (st->st_uid != geteuid() && lies_in(path, engine.workspace->here))
        return S_ISDIR(st->st_mode) ? mode | S_IRWXU : mode;
    if (st->st_uid == geteuid() || geteuid() == 0 || engine.workspace->changes_user)
        return mode;
    mode &= ~(mode_t)S_IRWXU;
    if (original_access(path, R_OK) == 0)
        mode |= S_IRUSR;
    if (original_access(path, W_OK) == 0)
        mode |= S_IWUSR;
    if (original_access(path, X_OK) == 0)
        mode |= S_IXUSR;
    return mode;
}

/* True also if the original cannot be examined: the attempt to copy it will then report the error. */
bool may_write_original(const struct file *f)
{
    struct stat st;
    return geteuid() == 0 || original_stat(f->path, &st) != 0 || mode_of_copy(f->path, &st) & S_IWUSR;
}

/* Encodes device and inode as a key for hash tables. Each read and stat needs a key, and snprintf would be too slow. */
struct inode_name inode_name(const struct stat *st)
{
    struct inode_name name = {""};
    char *at = name.text;
    for (uint64_t rest = st->st_dev; rest != 0; rest /= 16)
        *at++ = (char)('a' + rest % 16);
    *at++ = S_ISSOCK(st->st_mode) ? '=' : '-'; /* bind() sets no times, so it must not inherit a removed file's */
    for (uint64_t rest = st->st_ino; rest != 0; rest /= 16)
        *at++ = (char)('a' + rest % 16);
    return name;
}

struct copy *copy_find(const struct stat *upper)
{
    const struct inode_name name = inode_name(upper);
    const uint32_t i = interner_find(&inodes, name.text, strlen(name.text));
    return i == NONE32 || copies.row[i].is_removed ? NULL : &copies.row[i];
}

static void remember(const char *path, const struct stat *original)
{
    struct stat st;
    engine_need(lstat(upper_path(path).text, &st) == 0, "find the copy of a file");
    const struct inode_name name = inode_name(&st);
    const uint32_t i = intern(&engine.arena, &inodes, name.text, strlen(name.text));
    if (i == copies.n)
        (void)LIST_ADD(&engine.arena, &copies);
    engine_need(!engine.arena.failed, "get memory");
    copies.row[i] = (struct copy){*original, .shows_owner = geteuid() != 0 && !lies_in(path, engine.workspace->here)};
}

/* --- one file ------------------------------------------------------------------------------------------------ */

/* Copy-up must work in a folder without write permission, and must leave no trace in the folder's times. */
struct unlocked_folder {
    struct kernel_path path;
    struct stat st;
};

static void unlock_folder_of(const char *path, struct unlocked_folder *folder)
{
    folder->path = upper_path(path);
    *strrchr(folder->path.text, '/') = '\0';
    if (stat(folder->path.text, &folder->st) != 0)
        refuse_for_error(path, errno);
    if ((folder->st.st_mode & S_IRWXU) != S_IRWXU)
        (void)chmod(folder->path.text, folder->st.st_mode | S_IRWXU);
}

static void set_times(const char *path, const struct stat *st)
{
    (void)utimensat(AT_FDCWD, path, (struct timespec[]){st->st_atim, st->st_mtim}, AT_SYMLINK_NOFOLLOW);
}

static void restore_folder(const struct unlocked_folder *folder)
{
    if ((folder->st.st_mode & S_IRWXU) != S_IRWXU)
        (void)chmod(folder->path.text, folder->st.st_mode);
    set_times(folder->path.text, &folder->st);
}

static bool copy_contents(const char *from, const char *to)
{
    const int in = open(from, O_RDONLY | O_CLOEXEC);
    const int out = in < 0 ? -1 : open(to, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    ssize_t n = -1;
    while (out >= 0 && (n = file_copy_some(in, out)) > 0)
        engine_watch(NULL);
    const int error = errno;
    (void)close(in);
    (void)close(out);
    errno = error;
    return n == 0;
}

static void copy_extended_attributes(const char *from, const char *to)
{
    static char names[1 << 16], value[1 << 16];
    const ssize_t n = listxattr(from, names, sizeof names);
    for (ssize_t at = 0; at < n; at += (ssize_t)strlen(names + at) + 1) {
        const ssize_t size = getxattr(from, names + at, value, sizeof value);
        if (size >= 0 && strncmp(names + at, "user.", strlen("user.")) == 0)
            (void)setxattr(to, names + at, value, (size_t)size, 0);
    }
}

/* False: see errno. */
static bool make_like(const char *path, const struct stat *st, bool with_contents)
{
    const struct kernel_path from = original_path(path), to = upper_path(path);
    char target[PATH_MAX] = "";
    bool is_made;
    if (S_ISDIR(st->st_mode))
        is_made = mkdir(to.text, 0700) == 0;
    else if (!with_contents)
        is_made = mknod(to.text, S_IFREG | 0600, 0) == 0;
    else if (S_ISREG(st->st_mode))
        is_made = copy_contents(from.text, to.text);
    else if (S_ISLNK(st->st_mode))
        is_made = original_link(path, target, sizeof target - 1) > 0 && symlink(target, to.text) == 0;
    else if (S_ISFIFO(st->st_mode) || S_ISSOCK(st->st_mode))
        is_made = mknod(to.text, st->st_mode, 0) == 0;
    else
        refuse_change(path, "it is a device");
    if (!is_made)
        return false;
    /* Root in a container may be unable to give a file away. */
    if (geteuid() == 0 && lchown(to.text, st->st_uid, st->st_gid) != 0 && errno != EPERM && errno != EINVAL)
        return false;
    set_times(to.text, st);
    if (S_ISLNK(st->st_mode))
        return true;
    copy_extended_attributes(from.text, to.text);
    return chmod(to.text, mode_of_copy(path, st)) == 0;
}

/* The copy of a file with several hard links gets an extra link here, from which its other names are linked. */
static struct kernel_path spare_link(const struct stat *st)
{
    struct kernel_path path;
    (void)snprintf(path.text, sizeof path.text, "%s/links/%s", engine.folder, inode_name(st).text);
    return path;
}

static bool make_copy(const char *path, const struct stat *st, bool with_contents)
{
    if (!with_contents || !S_ISREG(st->st_mode))
        return make_like(path, st, with_contents);
    if (st->st_nlink > 1 && link(spare_link(st).text, upper_path(path).text) == 0)
        return true;
    need_room(path, (uint64_t)st->st_size);
    copied_bytes += (uint64_t)st->st_size;
    has_hard_links |= st->st_nlink > 1;
    return make_like(path, st, true) && (st->st_nlink <= 1 || link(upper_path(path).text, spare_link(st).text) == 0);
}

/* Copies one file or folder. Its parent must have been copied. */
static void copy_one(const char *path, bool with_contents)
{
    struct original *o = original_find(path);
    struct unlocked_folder folder;
    struct stat st;
    if (o == NULL || o->layer != LAYER_ORIGINAL)
        return;
    const int error = original_stat(path, &st);
    if (error != 0)
        refuse_for_error(path, -error);
    if (!S_ISDIR(st.st_mode) && (o->was_opened || (with_contents && st.st_nlink > 1)) && original_is_in_use(&st))
        restart_with_copy(path, &st);
    unlock_folder_of(path, &folder);
    if (!make_copy(path, &st, with_contents))
        refuse_for_error(path, errno);
    remember(path, &st);
    restore_folder(&folder);
    o->layer = S_ISDIR(st.st_mode) ? LAYER_MERGED : LAYER_UPPER;
    o->device = st.st_dev;
    engine.spans_devices |= S_ISDIR(st.st_mode) && st.st_dev != engine.upper_device;
}

void copy_up_parents(const struct file *f)
{
    char parent[LONGEST_PATH];
    for (size_t n = 0; f->path[n] != '\0' && f->layer != LAYER_DIRECT; n++) {
        parent[n] = '\0';
        if (f->path[n] == '/')
            copy_one(parent, true);
        parent[n] = f->path[n];
    }
}

static void copy_with_parents(struct file *f, bool with_contents)
{
    if (f->layer != LAYER_ORIGINAL)
        return;
    copy_up_parents(f);
    copy_one(f->path, with_contents);
    f->layer = overlay_layer(f->path);
    ASSERT(f->layer == LAYER_MERGED || f->layer == LAYER_UPPER);
}

void copy_up(struct file *f) { copy_with_parents(f, true); }
void copy_up_empty(struct file *f) { copy_with_parents(f, false); }

void copy_up_if_linked(struct file *f)
{
    struct stat st;
    if (has_hard_links && f->layer == LAYER_ORIGINAL && S_ISREG(f->type) && original_stat(f->path, &st) == 0 &&
        st.st_nlink > 1 && access(spare_link(&st).text, F_OK) == 0)
        copy_up(f);
}

void copy_forget(const struct stat *upper)
{
    struct copy *copy = copy_find(upper);
    if (copy != NULL && (S_ISDIR(upper->st_mode) || upper->st_nlink == 1))
        copy->is_removed = true;
}

void copy_undo(const struct file *f)
{
    const struct kernel_path path = upper_path(f->path);
    struct unlocked_folder folder;
    struct stat st = {0};
    unlock_folder_of(f->path, &folder);
    engine_need(lstat(path.text, &st) == 0 && unlink(path.text) == 0, "remove the copy of a file");
    restore_folder(&folder);
    copy_forget(&st);
    (void)original_add(f->path, LAYER_ORIGINAL, f->type);
}

int overlay_replace(const char *path)
{
    struct unlocked_folder folder;
    struct file f;
    errno = -overlay_resolve(NULL, AT_FDCWD, path, false, &f);
    if (errno != 0)
        return -1;
    ASSERT(f.layer == LAYER_ORIGINAL || f.layer == LAYER_UPPER);
    copy_up_parents(&f);
    (void)original_add(f.path, LAYER_UPPER, S_IFREG);
    unlock_folder_of(f.path, &folder);
    const int fd = open(upper_path(f.path).text, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644);
    restore_folder(&folder);
    return fd;
}

/* --- a tree -------------------------------------------------------------------------------------------------- */

struct tree {
    LIST(const char *) paths; /* of its originals and merged folders; a folder stands before its entries */
    uint64_t bytes;
};

static void add_to_tree(struct tree *tree, const struct file *f)
{
    struct stat st;
    if (f->layer != LAYER_ORIGINAL && f->layer != LAYER_MERGED)
        return;
    const char *path = arena_text(&engine.arena, f->path, strlen(f->path));
    *LIST_ADD(&engine.arena, &tree->paths) = path;
    engine_need(!engine.arena.failed, "get memory");
    if (S_ISREG(f->type) && original_stat(path, &st) == 0)
        tree->bytes += (uint64_t)st.st_size;
}

static void add_entries_to_tree(struct tree *tree, const char *path)
{
    struct listing listing = {0};
    struct file folder = {.layer = overlay_layer(path), .type = S_IFDIR};
    (void)append_text(folder.path, sizeof folder.path, 0, path);
    if (!overlay_list(path, &listing))
        refuse_for_error(path, EACCES);
    for (uint32_t i = 0; i < listing.present.n && tree->paths.n <= TREE_FILES_MAX; i++) {
        struct file entry = folder;
        const char *name = listing_name(&listing, i);
        if (is_dots(name))
            continue;
        const int error = overlay_step(&entry, name, strlen(name));
        if (error != 0)
            refuse_for_error(entry.path, -error);
        add_to_tree(tree, &entry);
    }
}

/* The tree is measured first, so that one past a limit is refused at once. */
void copy_up_tree(struct file *f)
{
    struct tree tree = {0};
    if (original_has_mount(f->path))
        refuse_change(f->path, "a `writable` folder, or one that the run needs, would be moved or removed with it");
    add_to_tree(&tree, f);
    for (uint32_t i = 0; i < tree.paths.n; i++) {
        if (S_ISDIR(original_find(tree.paths.row[i])->type))
            add_entries_to_tree(&tree, tree.paths.row[i]);
        if (tree.paths.n > TREE_FILES_MAX)
            refuse_change(f->path, "a run cannot move a folder with over 100,000 files");
        need_room(f->path, tree.bytes);
    }
    copy_up_parents(f);
    for (uint32_t i = 0; i < tree.paths.n; i++) {
        engine_watch(NULL);
        copy_one(tree.paths.row[i], true);
        original_find(tree.paths.row[i])->layer = LAYER_UPPER;
    }
    f->layer = overlay_layer(f->path);
}

#endif
