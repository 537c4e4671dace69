/* SPDX-License-Identifier: MIT
 *
 * file_times.c - the times that programs see on files. A lock file often counts as stale by its age.
 *
 * The kernel cannot be told a ctime or a time of birth, so the engine keeps the times of each file that the run has
 * touched. The times of all other files are moved to before the run's start, and keep their order.
 */
#include "sim/real/files/overlay_part.h"

#if ENGINE_IS_BUILT

enum { DAY = 86400, DAYS_PER_CENTURY = 36500 };

static struct interner keys;
static LIST(struct file_times) table;

/* A copy's times are kept under the inode of its original. */
static const struct stat *identity(const struct stat *st)
{
    const struct copy *copy = copy_find(st);
    return copy == NULL ? st : &copy->original;
}

static bool is_before(struct timespec a, struct timespec b)
{
    return a.tv_sec < b.tv_sec || (a.tv_sec == b.tv_sec && a.tv_nsec < b.tv_nsec);
}

/* Maps a real time to before the run: the century from REAL_EPOCH - DAY on is compressed into that one day. */
static struct timespec before_run(struct timespec real)
{
    const int64_t last_day = REAL_EPOCH - DAY;
    if (real.tv_sec < last_day)
        return real;
    if (!is_before(real, engine.workspace->made_at))
        return (struct timespec){REAL_EPOCH, 0};
    const ns since = ((real.tv_sec - last_day) * NS_PER_S + real.tv_nsec) / DAYS_PER_CENTURY;
    return (struct timespec){last_day + since / NS_PER_S, since % NS_PER_S};
}

/* The real atime would tell of earlier runs. */
static struct file_times untouched(const struct stat *st)
{
    const struct timespec modified = before_run(st->st_mtim);
    return (struct file_times){modified, modified, before_run(st->st_ctim), modified};
}

struct file_times file_times_of(const struct stat *st)
{
    st = identity(st);
    const struct inode_name key = inode_name(st);
    const uint32_t i = interner_find(&keys, key.text, strlen(key.text));
    return i == NONE32 ? untouched(st) : table.row[i];
}

static struct file_times *entry(const struct stat *st)
{
    st = identity(st);
    const struct inode_name key = inode_name(st);
    const uint32_t i = intern(&engine.arena, &keys, key.text, strlen(key.text));
    if (i == table.n)
        *LIST_ADD(&engine.arena, &table) = untouched(st);
    engine_need(!engine.arena.failed, "get memory");
    return &table.row[i];
}

/* Python's .pyc files, Java's class archives and Ruby's Bootsnap hold the mtime of their source, and need it equal. */
void file_times_keep_if_cached(const char *path, const struct stat *st)
{
    const char *suffix = strrchr(path, '.');
    if (suffix != NULL && (strcmp(suffix, ".py") == 0 || strcmp(suffix, ".jar") == 0 || strcmp(suffix, ".rb") == 0))
        entry(st)->modified = st->st_mtim;
}

void file_times_update(const struct node *n, const struct stat *st, unsigned which)
{
    struct file_times *times = entry(st);
    const ns wall = clock_read(n, CLOCK_REALTIME);
    const struct timespec now = {wall / NS_PER_S, wall % NS_PER_S};
    if (which & (ATIME | CHOSEN_ATIME))
        times->accessed = which & ATIME ? now : st->st_atim;
    if (which & (MTIME | CHOSEN_MTIME))
        times->modified = which & MTIME ? now : st->st_mtim;
    if (which & CTIME)
        times->changed = now;
    if (which & BTIME)
        times->born = now;
}

/* As with relatime, Linux's default, only the first read after a change counts. */
void file_times_note_read(const struct node *n, const struct stat *st)
{
    const struct file_times *times = entry(st);
    if (!is_before(times->modified, times->accessed) || !is_before(times->changed, times->accessed))
        file_times_update(n, st, ATIME);
}

#endif
