/* SPDX-License-Identifier: MIT
 *
 * listing.c - the entries of a folder that the engine lists in place of the kernel. See overlay_part.h.
 */
#include "sim/real/files/overlay_part.h"

#if ENGINE_IS_BUILT
#include <dirent.h>

void listing_add(struct listing *listing, const char *name, struct listed entry)
{
    const uint32_t i = intern(&engine.arena, &listing->names, name, strlen(name));
    if (i == listing->entries.n)
        (void)LIST_ADD(&engine.arena, &listing->entries);
    engine_need(!engine.arena.failed, "get memory");
    if (!listing->entries.row[i].is_present)
        *LIST_ADD(&engine.arena, &listing->present) = i;
    engine_need(!engine.arena.failed, "get memory");
    listing->entries.row[i] = entry;
    listing->entries.row[i].is_present = true;
}

bool listing_read(struct listing *listing, const char *folder)
{
    DIR *entries = opendir(folder);
    if (entries == NULL)
        return false;
    for (const struct dirent *e; (e = readdir(entries)) != NULL;)
        listing_add(listing, e->d_name, (struct listed){.inode = e->d_ino, .type = e->d_type});
    (void)closedir(entries);
    return true;
}

void listing_clear(struct listing *listing)
{
    while (listing->present.n > 0)
        listing->entries.row[listing->present.row[--listing->present.n]].is_present = false;
}

static int compare_numbers(const void *a, const void *b)
{
    const uint32_t x = *(const uint32_t *)a, y = *(const uint32_t *)b;
    if (x == y)
        return 0;
    return x < y ? -1 : 1;
}

void listing_sort(struct listing *listing)
{
    if (listing->present.n > 1)
        qsort(listing->present.row, listing->present.n, sizeof *listing->present.row, compare_numbers);
}

uint32_t listing_seek(const struct listing *listing, uint64_t number)
{
    uint32_t low = 0, high = listing->present.n;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if (listing->present.row[middle] < number)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

#endif
