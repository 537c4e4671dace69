/* SPDX-License-Identifier: MIT
 *
 * file_identity.c - the device, inode number and link count that programs see on a file.
 *
 * All files of the upper folder lie on the device of /tmp. But `git` and `find -xdev` stop where the device changes. So
 * a copy shows the device of its original, and a new file that of the nearest merged folder above it.
 */
#include "sim/real/files/overlay_part.h"

#if ENGINE_IS_BUILT

/* This bit keeps a new file's inode number apart from those of originals. JavaScript's numbers can still hold it. */
#define NEW_INODE_BIT (UINT64_C(1) << 48)

/* By the inode of an original with several hard links: how many the run has added, less those that it has removed. */
static struct interner linked;
static LIST(int) added_links;

/* --- devices ------------------------------------------------------------------------------------------------- */

const struct original *merged_folder_at(char path[PATH_MAX])
{
    const struct original *o;
    while ((o = original_find(path)) == NULL || o->layer != LAYER_MERGED) {
        ASSERT(path[0] != '\0');
        path[parent_length(path, strlen(path))] = '\0';
    }
    return o;
}

static dev_t device_at(const char *path, size_t length)
{
    char folder[PATH_MAX];
    (void)append_text(folder, length + 1, 0, path);
    return merged_folder_at(folder)->device;
}

static dev_t device_of_folder(const struct file *entry)
{
    copy_up_parents(entry);
    return device_at(entry->path, parent_length(entry->path, strlen(entry->path)));
}

static bool is_in_overlay(const struct file *f)
{
    return f->layer != LAYER_DIRECT && f->layer != LAYER_KERNEL && f->path[0] != '\0';
}

bool lie_on_different_devices(const struct file *a, const struct file *b)
{
    return is_in_overlay(a) && is_in_overlay(b) && device_of_folder(a) != device_of_folder(b);
}

static void disguise_new_file(struct stat *st, const char *kernel_path)
{
    if (!engine.spans_devices || !lies_in(kernel_path, engine.upper))
        return;
    const char *path = without_upper(kernel_path);
    const dev_t device = device_at(path, strlen(path));
    if (device == engine.upper_device)
        return;
    st->st_dev = device;
    st->st_ino ^= NEW_INODE_BIT;
}

/* --- hard links ---------------------------------------------------------------------------------------------- */

void count_link(const struct stat *upper, int change)
{
    const struct copy *copy = copy_find(upper);
    if (copy == NULL || S_ISDIR(upper->st_mode) || copy->original.st_nlink <= 1)
        return;
    const struct inode_name name = inode_name(&copy->original);
    const uint32_t i = intern(&engine.arena, &linked, name.text, strlen(name.text));
    if (i == added_links.n)
        (void)LIST_ADD(&engine.arena, &added_links);
    engine_need(!engine.arena.failed, "get memory");
    added_links.row[i] += change;
}

static nlink_t links_of(const struct stat *original)
{
    const struct inode_name name = inode_name(original);
    const uint32_t i = interner_find(&linked, name.text, strlen(name.text));
    return i == NONE32 ? original->st_nlink : (nlink_t)((int64_t)original->st_nlink + added_links.row[i]);
}

/* --- what programs see --------------------------------------------------------------------------------------- */

static void disguise_copy(struct stat *st, const struct copy *copy)
{
    st->st_dev = copy->original.st_dev;
    st->st_ino = copy->original.st_ino;
    if (S_ISDIR(st->st_mode))
        st->st_nlink = 1; /* which tells `find` that the number of subfolders is unknown */
    else if (copy->original.st_nlink > 1)
        st->st_nlink = links_of(&copy->original);
    /* tar would take the copy-up of a folder for a change while it reads. */
    if (S_ISDIR(st->st_mode) && memcmp(&st->st_mtim, &copy->original.st_mtim, sizeof st->st_mtim) == 0) {
        st->st_size = copy->original.st_size;
        st->st_nlink = copy->original.st_nlink;
    }
    if (copy->shows_owner) {
        st->st_uid = copy->original.st_uid;
        st->st_gid = copy->original.st_gid;
    }
}

void disguise_file(struct stat *st, const char *kernel_path)
{
    const struct copy *copy = copy_find(st);
    if (copy != NULL) {
        disguise_copy(st, copy);
        return;
    }
    if (!S_ISDIR(st->st_mode) && st->st_nlink > 1)
        st->st_nlink = links_of(st);
    disguise_new_file(st, kernel_path);
}

#endif
