/* SPDX-License-Identifier: MIT
 *
 * data_events.c - records writes to shared files, and the transactions of SQLite (REAL_READS and REAL_WRITES).
 *
 * SQLite runs inside the program, so its statements cannot be seen. But its file format fixes which bytes it locks:
 *
 *                            with a rollback journal, in DB      with a write-ahead log, in DB-shm
 *     a transaction begins   a read lock on the pending byte     a read lock on one of the read marks
 *     it begins to write     a write lock on the reserved byte   a write lock on byte 120
 *     it commits             the change counter in DB changes    a frame in DB-wal has the size of the database
 *     it ends its writing    the write locks are given up        byte 120 is unlocked
 *
 * A writing transaction becomes an event when it gets its write lock. Only one can have that lock at a time, so these
 * events are in the order of the commits. The pages that it changes, and its end, are filled in later. The lock belongs
 * to the process, so any of its threads may carry the transaction on.
 *
 * A written page is no commit. A large transaction writes pages before it commits or rolls back, and a checkpoint
 * copies committed pages from the log into the database.
 */
#include "sim/real/files/overlay_part.h"

#if ENGINE_IS_BUILT

enum { PENDING_BYTE = 0x40000000, RESERVED_BYTE, FIRST_SHARED_BYTE };
enum { LOG_WRITE_BYTE = 120, LOG_CHECKPOINT_BYTE, FIRST_READ_MARK = 123, LAST_READ_MARK = 127, LOG_OPEN_BYTE };
enum { FRAME_HEADER_BYTES = 24, CHANGE_COUNTER_OFFSET = 24 };

struct database {
    struct real_event *writing; /* the latest transaction that got the write lock; NULL: it has ended */
    int checkpointer;           /* the thread that has the checkpoint lock, or 0 */
    bool knows_counter;
    unsigned char counter[4]; /* the change counter before that transaction */
};

static struct interner paths; /* of the databases, as events show them */
static LIST(struct database) databases;

size_t database_length(const char *path)
{
    static const char *const suffixes[] = {"-journal", "-wal", "-shm", "-shm (deleted)"};
    const char *suffix = strrchr(path, '-');
    for (size_t i = 0; i < sizeof suffixes / sizeof *suffixes && suffix != NULL; i++)
        if (strcmp(suffix, suffixes[i]) == 0)
            return (size_t)(suffix - path);
    return strlen(path);
}

/* The database that this file belongs to, or NULL. */
static struct database *database_of(const char *path)
{
    const uint32_t i = interner_find(&paths, path, database_length(path));
    return i == NONE32 ? NULL : &databases.row[i];
}

static struct database *add_database(const char *path)
{
    (void)intern(&engine.arena, &paths, path, database_length(path));
    struct database *db = LIST_ADD(&engine.arena, &databases);
    engine_need(!engine.arena.failed, "get memory");
    *db = (struct database){0};
    return db;
}

static const char *path_of(const struct database *db) { return paths.text.row[db - databases.row]; }

/* The open writing transaction of this thread's process, or NULL. */
static struct real_event *writing_on(const struct thread *t, const struct database *db)
{
    struct real_event *e = db->writing;
    return e != NULL && e->node == t->node->index && e->process == t->process->id ? e : NULL;
}

static struct real_event *record_transaction(struct thread *t, const struct database *db, enum real_event_kind kind)
{
    struct real_event *e = engine_record_file(t, kind, path_of(db));
    if (e != NULL)
        e->is_of_sqlite = true;
    return e;
}

/* Each transaction begins by reading. If nothing has happened since then but its own locks, it stays one event. */
static void begin_writing(struct thread *t, struct database *db)
{
    const struct real_event *last = engine.run->events + engine.run->n_events - 1;
    struct real_event *read = t->reading;
    if (read != NULL && strcmp(real_text(engine.run, read), path_of(db)) != 0)
        read = NULL;
    while (read != NULL && last > read && last->kind == REAL_FILE && last->thread == t->id)
        last--;
    t->reading = NULL;
    db->knows_counter = false;
    db->writing = read == last && read->at == engine.now ? read : record_transaction(t, db, REAL_WRITES);
    if (db->writing != NULL)
        db->writing->kind = REAL_WRITES;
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
    struct database *db = database_of(path);
    if (db == NULL && (is_log || !begins))
        return;
    if (db == NULL)
        db = add_database(path);
    struct real_event *writing = writing_on(t, db), *opened = NULL;
    if (is_log && first == LOG_CHECKPOINT_BYTE) {
        db->checkpointer = strength == EXCLUSIVE ? t->id : 0;
        if (writing != NULL && writing->thread == t->id && writing->size == 0 && strength == EXCLUSIVE)
            writing->kind = REAL_READS; /* the first connection rebuilds the log's index under the write lock */
    } else if (begins && writing == NULL) {
        opened = t->reading = record_transaction(t, db, REAL_READS);
    } else if (strength == EXCLUSIVE && first == (is_log ? (uint64_t)LOG_WRITE_BYTE : RESERVED_BYTE)) {
        if (db->checkpointer != t->id)
            begin_writing(t, db);
        opened = is_log ? writing_on(t, db) : NULL; /* there, read locks are no events */
    } else if (writing != NULL && strength != EXCLUSIVE && (!is_log || first == LOG_WRITE_BYTE)) {
        writing->number = engine.run->n_events;
        db->writing = NULL;
    }
    file_event_is_of_sqlite(opened);
}

static void add_page(struct real_event *writing, uint64_t page)
{
    writing->size |= 1U << (page < REAL_LAST_PAGE ? page : REAL_LAST_PAGE);
}

/* In the log, each page follows a header. That begins with the page's number, and then the size of the database if this
 * is the last frame of a commit. Both have four bytes. */
static void follow_log(const struct thread *t, struct real_event *writing)
{
    unsigned char header[8];
    uint64_t both = 0;
    if (t->call.arg[2] != FRAME_HEADER_BYTES || !peek(t, t->call.arg[1], header, sizeof header))
        return;
    for (size_t i = 0; i < sizeof header; i++)
        both = both << 8 | header[i];
    add_page(writing, both >> 32);
    writing->is_committed |= (uint32_t)both != 0;
}

/* The database is written in whole pages. A rollback writes the first page with the counter that it had before. */
static void follow_database(const struct thread *t, struct database *db, const char *kernel_path)
{
    unsigned char counter[sizeof db->counter];
    const uint64_t size = t->call.arg[2];
    const bool has_offset = t->call.number == SYS_pwrite64 && size > 0;
    add_page(db->writing, has_offset ? t->call.arg[3] / size + 1 : 0);
    /* Old builds of SQLite seek and then write, so there only the content shows which page this is. */
    char title[sizeof "SQLite format 3"];
    if ((has_offset && t->call.arg[3] != 0) || !peek(t, t->call.arg[1], title, sizeof title) ||
        memcmp(title, "SQLite format 3", sizeof title) != 0 ||
        !peek(t, t->call.arg[1] + CHANGE_COUNTER_OFFSET, counter, sizeof counter))
        return;
    if (!db->knows_counter) {
        const int file = open(kernel_path, O_RDONLY | O_CLOEXEC);
        if (file < 0 || pread(file, db->counter, sizeof counter, CHANGE_COUNTER_OFFSET) != sizeof counter)
            memset(db->counter, 0, sizeof counter);
        (void)close(file);
        db->knows_counter = true;
    }
    db->writing->is_committed = memcmp(counter, db->counter, sizeof counter) != 0;
}

void data_event_write(struct thread *t, int fd)
{
    char kernel_path[PATH_MAX];
    if (!real_is_worker(engine.plan, t->node->index) || (databases.n == 0 && !engine.plan->records_writes) ||
        !descriptor_path(t, fd, kernel_path) || !file_is_shared(t, without_upper(kernel_path)))
        return;
    const char *path = shown_path(without_upper(kernel_path)), *suffix = path + database_length(path);
    struct database *db = database_of(path);
    if (db != NULL && writing_on(t, db) != NULL && db->checkpointer != t->id) {
        if (strcmp(suffix, "-wal") == 0)
            follow_log(t, db->writing);
        else if (suffix[0] == '\0')
            follow_database(t, db, kernel_path);
    }
    if (!engine.plan->records_writes || db != NULL)
        return;
    const struct real_event *e = engine.run->events + engine.run->n_events - 1;
    if (e->kind != REAL_WRITES || e->thread != t->id || e->at != engine.now ||
        strcmp(real_text(engine.run, e), path) != 0)
        (void)engine_record_file(t, REAL_WRITES, path);
}

#endif
