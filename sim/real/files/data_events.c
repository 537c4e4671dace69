/* SPDX-License-Identifier: MIT
 *
 * data_events.c - records writes to shared files, and the transactions of SQLite (REAL_READS and REAL_WRITES).
 *
 * SQLite runs inside the program, so its statements cannot be seen. But its file format fixes which bytes it locks:
 *
 *                            with a rollback journal, in DB      with a write-ahead log, in DB-shm
 *     a transaction begins   a read lock on the pending byte     a read lock on one of the read marks
 *     it begins to write     a write lock on the reserved byte   a write lock on byte 120
 *     it ends its writing    the write locks are given up        byte 120 is unlocked
 *
 * A writing transaction becomes an event when it gets its write lock. Only one can have that lock at a time, so these
 * events are in the order of the commits. The pages that it changes, and its end, are filled in later.
 */
#include "sim/real/files/overlay_part.h"

#if ENGINE_IS_BUILT

enum { PENDING_BYTE = 0x40000000, RESERVED_BYTE, FIRST_SHARED_BYTE };
enum { LOG_WRITE_BYTE = 120, LOG_CHECKPOINT_BYTE, FIRST_READ_MARK = 123, LAST_READ_MARK = 127, LOG_OPEN_BYTE };
enum { FRAME_HEADER_BYTES = 24 };

static struct interner databases; /* by the paths that events show */

size_t database_length(const char *path)
{
    static const char *const suffixes[] = {"-journal", "-wal", "-shm", "-shm (deleted)"};
    const char *suffix = strrchr(path, '-');
    for (size_t i = 0; i < sizeof suffixes / sizeof *suffixes && suffix != NULL; i++)
        if (strcmp(suffix, suffixes[i]) == 0)
            return (size_t)(suffix - path);
    return strlen(path);
}

static bool is_of_database(const char *path)
{
    return interner_find(&databases, path, database_length(path)) != NONE32;
}

/* The thread's latest transaction, if that is of this kind and on the database of this file. */
static struct real_event *transaction_on(const struct thread *t, const char *path, enum real_event_kind kind)
{
    struct real_event *e = kind == REAL_WRITES ? t->writing : t->reading;
    const char *name = e == NULL ? "" : real_text(engine.run, e);
    return strlen(name) == database_length(path) && strncmp(name, path, strlen(name)) == 0 ? e : NULL;
}

static struct real_event *record_transaction(const struct thread *t, const char *path, enum real_event_kind kind)
{
    const uint32_t i = intern(&engine.arena, &databases, path, database_length(path));
    engine_need(!engine.arena.failed, "get memory");
    struct real_event *e = engine_record_file(t, kind, databases.text.row[i]);
    if (e != NULL)
        e->is_of_sqlite = true;
    return e;
}

/* Each transaction begins by reading. If nothing has happened since then but its own locks, it stays one event. */
static void begin_writing(struct thread *t, const char *path)
{
    const struct real_event *last = engine.run->events + engine.run->n_events - 1;
    struct real_event *read = transaction_on(t, path, REAL_READS);
    while (read != NULL && last > read && last->kind == REAL_FILE && last->thread == t->id)
        last--;
    t->reading = NULL;
    t->writing = read == last && read->at == engine.now ? read : record_transaction(t, path, REAL_WRITES);
    if (t->writing != NULL)
        t->writing->kind = REAL_WRITES;
}

bool may_be_sqlite_lock(uint64_t first)
{
    return (first >= PENDING_BYTE && first <= FIRST_SHARED_BYTE) || (first >= LOG_WRITE_BYTE && first <= LOG_OPEN_BYTE);
}

void data_event_lock(struct thread *t, const char *path, enum lock_strength strength, uint64_t first)
{
    path = shown_path(path);
    const bool is_log = path[database_length(path)] != '\0';
    const bool begins = strength == SHARED &&
                        (is_log ? first >= FIRST_READ_MARK && first <= LAST_READ_MARK : first == PENDING_BYTE);
    if (!is_of_database(path) && (is_log || !begins))
        return;
    struct real_event *writing = transaction_on(t, path, REAL_WRITES), *opened = NULL;
    if (begins && writing == NULL) {
        opened = t->reading = record_transaction(t, path, REAL_READS);
    } else if (strength == EXCLUSIVE && first == (is_log ? (uint64_t)LOG_WRITE_BYTE : RESERVED_BYTE)) {
        begin_writing(t, path);
        opened = is_log ? t->writing : NULL; /* there, read locks are no events */
    } else if (writing != NULL && strength == EXCLUSIVE && is_log && first == LOG_CHECKPOINT_BYTE) {
        writing->kind = REAL_READS; /* the first connection rebuilds the log's index under the write lock */
    } else if (writing != NULL && strength != EXCLUSIVE && (!is_log || first == LOG_WRITE_BYTE)) {
        writing->number = engine.run->n_events;
        t->writing = NULL;
    }
    file_event_is_of_sqlite(opened);
}

/* The database is written in whole pages. In the log, each page follows a header that begins with its number. */
static uint32_t written_page_bit(const struct thread *t, const char *suffix)
{
    const uint64_t size = t->call.arg[2];
    unsigned char number[4] = {0};
    uint64_t page = 0;
    if (strcmp(suffix, "-wal") == 0 && size == FRAME_HEADER_BYTES && peek(t, t->call.arg[1], number, sizeof number))
        for (size_t i = 0; i < sizeof number; i++)
            page = page << 8 | number[i];
    else if (suffix[0] != '\0')
        return 0;
    else if (t->call.number == SYS_pwrite64 && size > 0)
        page = t->call.arg[3] / size + 1;
    return 1U << (page < REAL_LAST_PAGE ? page : REAL_LAST_PAGE);
}

void data_event_write(struct thread *t, int fd)
{
    char kernel_path[PATH_MAX];
    if (!real_is_worker(engine.plan, t->node->index) || (t->writing == NULL && !engine.plan->records_writes) ||
        !descriptor_path(t, fd, kernel_path) || !file_is_shared(t, without_upper(kernel_path)))
        return;
    const char *path = shown_path(without_upper(kernel_path));
    struct real_event *e = transaction_on(t, path, REAL_WRITES);
    if (e != NULL)
        e->size |= written_page_bit(t, path + database_length(path));
    if (!engine.plan->records_writes || is_of_database(path))
        return;
    e = engine.run->events + engine.run->n_events - 1;
    if (e->kind != REAL_WRITES || e->thread != t->id || e->at != engine.now ||
        strcmp(real_text(engine.run, e), path) != 0)
        (void)engine_record_file(t, REAL_WRITES, path);
}

#endif
