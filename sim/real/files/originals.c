/* SPDX-License-Identifier: MIT
 *
 * originals.c - the files outside a run: what the run knows of them, and how it reads them.
 *
 * Under root, programs run as another user, who may be unable to reach the scenario's folder, as below /root. So the
 * engine opens each entry of that folder before it becomes that user. These handles lead past the closed folders,
 * through /proc, and each file's own permissions still apply. Of the folders above, programs learn only the names.
 */
#include "sim/real/files/overlay_part.h"

#if ENGINE_IS_BUILT

enum { HANDLES_MAX = 5000, KERNEL_FOLDERS = 3, OWN_FOLDERS = 2 };

static struct interner paths;
struct known {
    struct original *original; /* it stays in place when the list grows */
};
static LIST(struct known) known;
static const char *mounts[KERNEL_FOLDERS + OWN_FOLDERS + REAL_LIST_MAX];
static uint32_t n_mounts, n_handles;
static pid_t engine_pid;

static struct original *find(const char *path, size_t length)
{
    uint32_t i = interner_find(&paths, path, length);
    return i == NONE32 ? NULL : known.row[i].original;
}

struct original *original_find(const char *path) { return find(path, strlen(path)); }

struct original *original_add(const char *path, enum layer layer, mode_t type)
{
    struct original *o = original_find(path);
    if (o == NULL) {
        o = engine_alloc(sizeof *o);
        (void)intern(&engine.arena, &paths, path, strlen(path));
        LIST_ADD(&engine.arena, &known)->original = o;
        engine_need(!engine.arena.failed, "get memory");
    }
    o->layer = layer;
    o->type = type & S_IFMT;
    return o;
}

bool original_has_mount(const char *path)
{
    for (uint32_t i = 0; i < n_mounts; i++)
        if (lies_in(mounts[i], path))
            return true;
    return false;
}

/* --- reading ------------------------------------------------------------------------------------------------- */

struct kernel_path original_path(const char *path)
{
    struct kernel_path result;
    for (size_t n = strlen(path); n_handles > 0 && n > 0; n = parent_length(path, n)) {
        const struct original *o = find(path, n);
        if (o == NULL || o->handle == 0)
            continue;
        const char *rest = path[n] == '\0' && S_ISDIR(o->type) ? "/." : path + n;
        (void)snprintf(result.text, sizeof result.text, "/proc/%d/fd/%d%s", (int)engine_pid, o->handle, rest);
        return result;
    }
    (void)append_text(result.text, sizeof result.text, 0, path[0] == '\0' ? "/" : path);
    return result;
}

int original_stat(const char *path, struct stat *st)
{
    const struct original *o = original_find(path);
    if (o != NULL && o->closed != NULL) {
        *st = o->closed->st;
        return 0;
    }
    if (o != NULL && o->handle != 0)
        return fstat(o->handle, st) == 0 ? 0 : -errno;
    if (lstat(original_path(path).text, st) == 0)
        return 0;
    const int error = errno;
    const struct original *parent = find(path, parent_length(path, strlen(path)));
    return o == NULL && parent != NULL && parent->closed != NULL ? -ENOENT : -error;
}

int original_statfs(const char *path, struct statfs *filesystem)
{
    const struct original *o = original_find(path);
    if (o != NULL && o->closed != NULL) {
        *filesystem = o->closed->filesystem;
        return 0;
    }
    return statfs(original_path(path).text, filesystem) == 0 ? 0 : -errno;
}

int original_access(const char *path, int mode) { return access(original_path(path).text, mode) == 0 ? 0 : -errno; }

ssize_t original_link(const char *path, char *target, size_t size)
{
    const struct original *o = original_find(path);
    if (o != NULL && o->handle != 0)
        return readlinkat(o->handle, "", target, size);
    return readlink(original_path(path).text, target, size);
}

bool listing_read_original(struct listing *listing, const char *path)
{
    const struct original *o = original_find(path);
    if (o == NULL || o->closed == NULL)
        return listing_read(listing, original_path(path).text);
    for (uint32_t i = 0; i < o->closed->listing.entries.n; i++)
        listing_add(listing, o->closed->listing.names.text.row[i], o->closed->listing.entries.row[i]);
    return true;
}

/* --- who has one open ---------------------------------------------------------------------------------------- */

/* A line of `maps` reads "7f00-7f10 r--s 00000000 fe:00 4711 /path", where the s means shared. */
static bool has_mapping_of(const struct thread *t, const struct stat *file)
{
    char line[PATH_MAX + PATH_BYTES], inode[32];
    bool is_found = false;
    (void)snprintf(line, sizeof line, "/proc/%d/maps", (int)t->tid);
    (void)snprintf(inode, sizeof inode, " %llu ", (unsigned long long)file->st_ino);
    FILE *maps = fopen(line, "re");
    if (maps == NULL)
        return false;
    while (!is_found && fgets(line, sizeof line, maps) != NULL)
        is_found = strstr(line, inode) != NULL && line[strcspn(line, " ") + strlen(" r--")] == 's';
    (void)fclose(maps);
    return is_found;
}

bool original_is_in_use(const struct stat *st)
{
    for (uint32_t i = 0; i < engine.n_nodes; i++)
        FOR_THREADS (t, &engine.node[i])
            if (t->tid == t->process->pid && (descriptor_find(t, st, -1) >= 0 || has_mapping_of(t, st)))
                return true;
    return false;
}

/* --- before the engine becomes the programs' user -------------------------------------------------------------- */

static void take_handle(struct original *o, const char *path)
{
    o->handle = open(path, O_PATH | O_NOFOLLOW | O_CLOEXEC);
    engine_need(o->handle > 0, "open the scenario's files");
    n_handles++;
}

static void list_closed_folder(const char *folder)
{
    const bool is_here = strcmp(folder, engine.workspace->here) == 0;
    struct original *o = original_add(folder, LAYER_ORIGINAL, S_IFDIR);
    if (o->closed != NULL)
        return;
    o->closed = engine_alloc(sizeof *o->closed);
    engine_need(stat(folder, &o->closed->st) == 0 && statfs(folder, &o->closed->filesystem) == 0 &&
                    listing_read(&o->closed->listing, folder),
                "read the folders that lead to the scenario");
    if (is_here && o->closed->listing.entries.n > HANDLES_MAX + 2)
        engine_stop(TROUBLE_PROGRAM, NULL,
                    "the scenario's folder has over 5,000 entries, and the programs' user cannot enter it; move the "
                    "scenario and its programs to a new folder, or add `--user root`");
    for (uint32_t i = 0; i < o->closed->listing.entries.n; i++) {
        char path[PATH_MAX + NAME_MAX + 2];
        struct stat st;
        (void)snprintf(path, sizeof path, "%s/%s", folder, o->closed->listing.names.text.row[i]);
        if (is_dots(o->closed->listing.names.text.row[i]) || original_find(path) != NULL || lstat(path, &st) != 0)
            continue;
        struct original *entry = original_add(path, LAYER_ORIGINAL, st.st_mode);
        file_times_keep_if_cached(path, &st);
        if (is_here)
            take_handle(entry, path);
    }
}

static void list_closed_way_to(const char *path)
{
    char folder[PATH_MAX];
    for (size_t n = 1; path[n - 1] != '\0'; n++) {
        if (path[n] != '/' && path[n] != '\0')
            continue;
        (void)append_text(folder, n + 1, 0, path);
        const bool has_handle = lies_in(folder, engine.workspace->here) && n > strlen(engine.workspace->here);
        if (!has_handle && overlay_layer(folder) != LAYER_DIRECT && workspace_is_closed(engine.workspace, folder))
            list_closed_folder(folder);
    }
}

static struct original *add_mount(const char *path, enum layer layer)
{
    ASSERT(n_mounts < sizeof mounts / sizeof *mounts);
    mounts[n_mounts++] = path;
    return original_add(path, layer, S_IFDIR);
}

void originals_prepare(void)
{
    static const char *const kernel_folders[KERNEL_FOLDERS] = {"/proc", "/sys", "/dev/pts"};
    const struct workspace *w = engine.workspace;
    engine_pid = getpid();
    (void)original_add("", LAYER_ORIGINAL, S_IFDIR);
    for (uint32_t i = 0; i < KERNEL_FOLDERS; i++)
        (void)add_mount(kernel_folders[i], LAYER_KERNEL);
    (void)add_mount(engine.folder, LAYER_DIRECT);
    (void)add_mount(w->data, LAYER_DIRECT);
    for (uint32_t i = 0; i < w->n_writables; i++) {
        struct original *o = add_mount(w->writable[i], LAYER_DIRECT);
        if (workspace_is_closed(w, w->writable[i]))
            take_handle(o, w->writable[i]);
    }
    list_closed_way_to(w->here);
    for (uint32_t i = 0; i < w->n_writables; i++)
        list_closed_way_to(w->writable[i]);
}

#endif
