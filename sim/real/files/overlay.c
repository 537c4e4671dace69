/* SPDX-License-Identifier: MIT
 *
 * overlay.c - resolves a path in the run's view of the files, and lists a folder there. See overlay_part.h.
 *
 * Resolution goes one component at a time, as in the kernel. overlay_step() finds the layer of the next component, and
 * walk() replaces a symbolic link by its target. There are no whiteout files: a removed original is known as
 * LAYER_UPPER, and is missing from the upper folder.
 */
#include "sim/real/files/overlay_part.h"

#if ENGINE_IS_BUILT

enum { LINKS_MAX = 40 }; /* in one path, as in Linux */

struct kernel_path upper_path(const char *path)
{
    struct kernel_path result;
    size_t n = append_text(result.text, sizeof result.text, 0, engine.upper);
    n = append_text(result.text, sizeof result.text, n, path);
    ASSERT(n < sizeof result.text);
    return result;
}

const char *without_upper(const char *kernel_path)
{
    return lies_in(kernel_path, engine.upper) ? kernel_path + strlen(engine.upper) : kernel_path;
}

static bool is_in_upper(const struct file *f) { return f->layer == LAYER_MERGED || f->layer == LAYER_UPPER; }

struct kernel_path overlay_path(const struct file *f)
{
    return is_in_upper(f) ? upper_path(f->path) : original_path(f->path);
}

bool overlay_reroutes(const struct file *f, struct kernel_path *path)
{
    *path = overlay_path(f);
    const bool differs = strcmp(path->text, f->path) != 0;
    (void)append_text(path->text, sizeof path->text, strlen(path->text), f->ending);
    return differs || f->is_rerouted;
}

enum layer overlay_layer(const char *path)
{
    char above[PATH_MAX];
    const struct original *o = original_find(path);
    if (o != NULL)
        return o->layer;
    (void)append_text(above, sizeof above, 0, path);
    while ((o = original_find(above)) == NULL)
        above[parent_length(above, strlen(above))] = '\0';
    return o->layer == LAYER_DIRECT || o->layer == LAYER_KERNEL ? o->layer : LAYER_UPPER;
}

/* --- one step ------------------------------------------------------------------------------------------------ */

static int look_in(struct file *f, enum layer layer)
{
    struct stat st;
    f->layer = layer;
    f->type = 0;
    if (lstat(overlay_path(f).text, &st) != 0)
        return errno == ENOENT ? 0 : -errno;
    f->type = st.st_mode & S_IFMT;
    return 0;
}

/* Sets the layer and type of f. On entry, f has its own path, but still the layer of its folder. */
static int look_up(struct file *f)
{
    struct stat st;
    if (f->layer != LAYER_ORIGINAL && f->layer != LAYER_MERGED)
        return look_in(f, f->layer);
    const struct original *o = original_find(f->path);
    if (o != NULL && o->layer == LAYER_UPPER)
        return look_in(f, LAYER_UPPER);
    if (o == NULL && f->layer == LAYER_MERGED && look_in(f, LAYER_UPPER) == 0 && f->type != 0)
        return 0;
    if (o == NULL) {
        int error = original_stat(f->path, &st);
        f->layer = LAYER_UPPER;
        f->type = 0;
        if (error != 0)
            return error == -ENOENT ? 0 : error;
        o = original_add(f->path, LAYER_ORIGINAL, st.st_mode);
        file_times_keep_if_cached(f->path, &st);
    }
    f->layer = o->layer;
    f->type = o->type;
    f->is_rerouted |= o->closed != NULL;
    return 0;
}

static void go_up_to(struct file *f, size_t length)
{
    f->path[length] = '\0';
    f->layer = overlay_layer(f->path);
    f->type = S_IFDIR;
}

int overlay_step(struct file *f, const char *name, size_t length)
{
    const size_t n = strlen(f->path);
    if (!S_ISDIR(f->type))
        return f->type == 0 ? -ENOENT : -ENOTDIR;
    if (n + 1 + length >= sizeof f->path)
        return -ENAMETOOLONG;
    f->path[n] = '/';
    memcpy(f->path + n + 1, name, length);
    f->path[n + 1 + length] = '\0';
    f->ending = "";
    if (is_dots(f->path + n + 1)) {
        go_up_to(f, length == 1 ? n : parent_length(f->path, n));
        f->ending = "/.";
        return 0;
    }
    if (strcmp(f->path, engine.upper) == 0) { /* as in a path that the kernel has told */
        go_up_to(f, 0);
        f->is_rerouted = true;
        return 0;
    }
    int error = look_up(f);
    f->is_rerouted |= f->layer == LAYER_UPPER;
    return error;
}

/* --- /proc --------------------------------------------------------------------------------------------------- */

/* /proc/self would name the engine, if the engine read it. */
ssize_t overlay_link(const struct thread *t, const struct file *f, char *target, size_t size)
{
    if (t != NULL && strcmp(f->path, "/proc/self") == 0)
        return snprintf(target, size, "%d", t->process->id);
    if (t != NULL && strcmp(f->path, "/proc/thread-self") == 0)
        return snprintf(target, size, "%d/task/%d", t->process->id, t->id);
    return is_in_upper(f) ? readlink(upper_path(f->path).text, target, size) : original_link(f->path, target, size);
}

bool names_removed_file(const char *kernel_path)
{
    const char *mark = strrchr(kernel_path, ' ');
    return mark != NULL && strcmp(mark, " (deleted)") == 0 && access(kernel_path, F_OK) != 0;
}

/* A link such as /proc/7/fd/3 can lead to something without a path: "pipe:[4711]", or a file that was removed. */
static bool stops_at_link(struct file *f, const char *target)
{
    const bool is_pipe_or_like = target[0] != '/' && strchr(target, ':') != NULL;
    if (!lies_in(f->path, "/proc") || !(is_pipe_or_like || names_removed_file(target)))
        return false;
    f->type = S_IFREG;
    f->layer = may_change_in_place(target) ? LAYER_DIRECT : LAYER_KERNEL;
    return true;
}

bool may_change_in_place(const char *kernel_path)
{
    return kernel_path[0] != '/' || strncmp(kernel_path, "/memfd:", strlen("/memfd:")) == 0 ||
           overlay_layer(kernel_path) == LAYER_DIRECT;
}

/* --- a whole path -------------------------------------------------------------------------------------------- */

/* What is left to walk stands at the end of the buffer, so that a link's target can be put in front of it. */
struct rest {
    char buffer[3 * PATH_MAX], *at;
};

static bool put_in_front(struct rest *rest, const char *text)
{
    const size_t n = strlen(text);
    if (n > (size_t)(rest->at - rest->buffer))
        return false;
    rest->at -= n;
    memcpy(rest->at, text, n);
    return true;
}

static int follow_link(const struct thread *t, struct file *f, struct rest *rest)
{
    char target[PATH_MAX];
    const ssize_t n = overlay_link(t, f, target, sizeof target - 1);
    if (n < 0)
        return -errno;
    target[n] = '\0';
    if (stops_at_link(f, target))
        return 0;
    go_up_to(f, target[0] == '/' ? 0 : parent_length(f->path, strlen(f->path)));
    return put_in_front(rest, target) ? 0 : -ENAMETOOLONG;
}

static int walk(const struct thread *t, struct rest *rest, bool follows_link, struct file *f)
{
    int error = 0, links = 0;
    while (error == 0 && rest->at[strspn(rest->at, "/")] != '\0') {
        char *name = rest->at + strspn(rest->at, "/");
        const size_t length = strcspn(name, "/");
        rest->at = name + length;
        if (t != NULL && procfs_has_ids(f->path))
            error = procfs_step(t, f, name, length);
        else
            error = overlay_step(f, name, length);
        const bool is_last = rest->at[strspn(rest->at, "/")] == '\0';
        if (error == 0 && S_ISLNK(f->type) && (follows_link || !is_last))
            error = ++links > LINKS_MAX ? -ELOOP : follow_link(t, f, rest);
    }
    if (rest->at[0] == '/' && f->ending[0] == '\0')
        f->ending = "/";
    return error;
}

int overlay_resolve(const struct thread *t, int folder, const char *path, bool follows_link, struct file *f)
{
    struct rest rest;
    char start[PATH_MAX] = "";
    rest.at = rest.buffer + sizeof rest.buffer - 1;
    *rest.at = '\0';
    go_up_to(f, 0);
    f->ending = "";
    if (path[0] != '/' && !descriptor_path(t, folder, start))
        return -EBADF;
    if (path[0] != '/' && start[0] != '/')
        return -ENOTDIR;
    f->is_rerouted = lies_in(start, engine.upper);
    if (!put_in_front(&rest, path) || !put_in_front(&rest, "/") || !put_in_front(&rest, without_upper(start)))
        return -ENAMETOOLONG;
    const int error = walk(t, &rest, follows_link, f);
    if (error == 0)
        copy_up_if_linked(f);
    return error;
}

/* --- listing ------------------------------------------------------------------------------------------------- */

/* Temporary folders of Fencepost come and go, and would make one run differ from the next. */
static bool is_workspace(const char *path)
{
    const char *own = engine.workspace->root;
    return strlen(path) == strlen(own) && strncmp(path, own, strlen(own) - strlen("XXXXXX")) == 0;
}

/* Keeps only the entries of the original that the run has neither replaced nor removed. */
static void keep_originals(const char *path, struct listing *listing)
{
    char entry[PATH_MAX + NAME_MAX + 2];
    const size_t n = append_text(entry, sizeof entry, append_text(entry, sizeof entry, 0, path), "/");
    uint32_t kept = 0;
    for (uint32_t i = 0; i < listing->present.n; i++) {
        struct listed *listed = &listing->entries.row[listing->present.row[i]];
        (void)append_text(entry, sizeof entry, n, listing_name(listing, i));
        const struct original *o = original_find(entry);
        listed->is_present = listed->is_original && (o == NULL || o->layer != LAYER_UPPER) && !is_workspace(entry);
        if (listed->is_present)
            listing->present.row[kept++] = listing->present.row[i];
    }
    listing->present.n = kept;
}

/* The original comes first, so that the order does not depend on which files have been copied. It is read only once,
 * because an entry that has left it never comes back. */
bool overlay_list(const char *path, struct listing *listing)
{
    const enum layer layer = overlay_layer(path);
    if (layer == LAYER_UPPER) {
        listing_clear(listing);
    } else if (!listing->has_read_original) {
        listing_clear(listing);
        listing->has_read_original = listing_read_original(listing, path);
        for (uint32_t i = 0; i < listing->present.n; i++)
            listing->entries.row[listing->present.row[i]].is_original = true;
    }
    keep_originals(path, listing);
    if (layer == LAYER_MERGED || layer == LAYER_UPPER)
        (void)listing_read(listing, upper_path(path).text);
    listing_sort(listing);
    return layer == LAYER_UPPER || listing->has_read_original;
}

/* --- the start of a run -------------------------------------------------------------------------------------- */

void overlay_prepare(void)
{
    struct file here;
    struct stat st = {0};
    engine_need(stat(engine.folder, &st) == 0, "find the run's folder");
    engine.upper_device = st.st_dev;
    errno = -overlay_resolve(NULL, AT_FDCWD, engine.workspace->here, true, &here);
    engine_need(errno == 0, "enter the scenario's folder");
    copy_up(&here);
    (void)append_text(engine.work, sizeof engine.work, 0, overlay_path(&here).text);
}

#endif
