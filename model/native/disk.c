/* SPDX-License-Identifier: MIT
 *
 * disk.c - the simulated disk of a node in C, with torn writes after a crash.
 *
 * There is no disk image. The WRITES entries of the journal (native_part.h) form a linked list, the latest first, and
 * disk_read() applies them from the oldest on. After a crash, each sector with an unsynced write is a failure point: a
 * fault can set it back to its synced contents.
 */
#include "model/native/native_part.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { SECTOR = 512, SECTORS = NATIVE_DISK_BYTES / SECTOR };
static_assert((int)SECTORS <= (int)FIRST_NAMED_POINT, "a sector's number is that of its failure point");

enum fate { CLEAN, KEPT, LOST };

/* Returns the new head of the list. */
static uint32_t reverse(const unsigned char *journal, uint32_t place)
{
    uint32_t head = 0;
    while (place != 0) {
        const uint32_t next = entry_at(journal, place)->link;
        entry_at(journal, place)->link = head;
        head = place;
        place = next;
    }
    return head;
}

uint32_t disk_size(const unsigned char *journal, uint32_t last_write)
{
    uint32_t size = 0;
    for (uint32_t i = last_write; i != 0; i = entry_at(journal, i)->link)
        if (entry_at(journal, i)->a + entry_at(journal, i)->size > size)
            size = (uint32_t)entry_at(journal, i)->a + entry_at(journal, i)->size;
    return size;
}

unsigned char *disk_read(const unsigned char *journal, uint32_t last_write, uint32_t size)
{
    unsigned char *bytes = size == 0 ? NULL : calloc(size, 1);
    if (bytes == NULL)
        guard_give_up("out of memory");
    const uint32_t oldest = reverse(journal, last_write);
    for (uint32_t i = oldest; i != 0; i = entry_at(journal, i)->link)
        memcpy(bytes + entry_at(journal, i)->a, bytes_of(entry_at(journal, i)), entry_at(journal, i)->size);
    (void)reverse(journal, oldest);
    return bytes;
}

/* Adds a write that gives the sector its synced bytes back. */
static void lose_sector(struct m *m, struct native_node *n, uint32_t sector, uint32_t size)
{
    const uint32_t offset = sector * SECTOR, length = size - offset < SECTOR ? size - offset : SECTOR;
    unsigned char *synced = disk_read(m->journal, n->durable, size);
    n->written = journal_add(m, (struct entry){.kind = WRITES, .size = length, .link = n->written, .a = offset});
    memcpy(bytes_of(entry_at(m->journal, n->written)), synced + offset, length);
    free(synced);
}

/* As in " sector 0..3, 16". */
static void list_sectors(const uint8_t *fates, uint32_t n, enum fate fate, char *text, size_t room)
{
    size_t used = 0;
    (void)snprintf(text, room, " nothing");
    for (uint32_t i = 0; i < n && used < room; i++)
        if (fates[i] == fate && (i == 0 || fates[i - 1] != fate))
            used += (size_t)snprintf(text + used, room - used, "%s %u", used == 0 ? " sector" : ",", i);
        else if (fates[i] == fate && (i + 1 == n || fates[i + 1] != fate))
            used += (size_t)snprintf(text + used, room - used, "..%u", i);
}

static void record_fates(struct m *m, uint16_t client, const uint8_t *fates, uint32_t n, uint32_t line)
{
    char kept[100], lost[100], text[256];
    list_sectors(fates, n, KEPT, kept, sizeof kept);
    list_sectors(fates, n, LOST, lost, sizeof lost);
    (void)snprintf(text, sizeof text, "of its unsynced writes, it finds%s, and has lost%s", kept, lost);
    const struct value key = value_int(keeps_texts(m) ? native_text_keep(text) : 0);
    record(m, client_process(m, client), client_name(m, client), V_READS_DISK, NONE16, &key, 1, line);
}

/* If nothing is lost, only the process has died, and the writes are still not synced. */
void disk_after_crash(struct m *m, uint32_t number)
{
    static uint8_t fates[SECTORS];
    struct native_node *n = native_node(m, number);
    if (n->written == n->durable)
        return;
    const uint16_t client = m->p->native->client[number];
    const uint32_t size = disk_size(m->journal, n->written), sectors = (size + SECTOR - 1) / SECTOR;
    const struct fault_plan *power_cut = NULL;
    memset(fates, CLEAN, sectors);
    for (uint32_t i = n->written; i > n->durable; i = entry_at(m->journal, i)->link) {
        const struct entry *e = entry_at(m->journal, i);
        memset(fates + e->a / SECTOR, KEPT, (size_t)((e->a + e->size - 1) / SECTOR - e->a / SECTOR + 1));
    }
    for (uint32_t i = 0; i < sectors && journal_has_room(m, SECTOR); i++) {
        const struct fault_plan *f = fates[i] == KEPT ? sim_fails(m->s, client_process(m, client), (uint16_t)i) : NULL;
        if (f == NULL)
            continue;
        fates[i] = LOST;
        power_cut = f;
        lose_sector(m, n, i, size);
    }
    if (power_cut != NULL)
        n->durable = n->written;
    record_fates(m, client, fates, sectors, power_cut != NULL ? power_cut->line : 0);
}
