/* SPDX-License-Identifier: MIT
 *
 * file_events.c - which operations on shared files are events, and their texts, such as "rmdir ledger.lock".
 *
 * Only an operation that succeeds is an event, so a program that polls for a lock adds none. A handler announces what
 * its call is about to do, and calls_handle() records that once the result is known.
 */
#include "sim/real/files/overlay_part.h"

#if ENGINE_IS_BUILT

static char announced[REAL_TEXT_BYTES];
static bool is_of_sqlite;
static uint32_t opened_transaction;

/* A path in the scenario's folder starts there, so that it is the same in each clone. */
const char *shown_path(const char *path)
{
    const char *here = engine.workspace->here;
    if (!lies_in(path, here))
        return path;
    return strcmp(path, here) == 0 ? "." : path + strlen(here) + 1;
}

/* The nodes' own folders lie in the workspace. A scenario may itself lie below a folder of caches. */
bool file_is_shared(const struct thread *t, const char *path)
{
    const char *here = engine.workspace->here;
    return t->node->index < engine.plan->n_nodes && path[0] == '/' && !lies_in(path, engine.workspace->root) &&
           !is_cache(lies_in(path, here) ? path + strlen(here) : path);
}

/* SQLite makes and removes these under its lock on the database, whose events stand for them. */
static bool is_journal(const char *path)
{
    struct file database;
    char name[PATH_MAX];
    if (path[database_length(path)] == '\0')
        return false;
    (void)snprintf(name, sizeof name, "%.*s", (int)database_length(path), path);
    return overlay_resolve(NULL, AT_FDCWD, name, true, &database) == 0 && S_ISREG(database.type);
}

/* The path of the run's folder differs from run to run. */
static size_t add_path(size_t n, const char *before, const char *path)
{
    n = append_text(announced, sizeof announced, n, before);
    if (!lies_in(path, engine.folder))
        return append_text(announced, sizeof announced, n, shown_path(path));
    n = append_text(announced, sizeof announced, n, "$RUN");
    return append_text(announced, sizeof announced, n, path + strlen(engine.folder));
}

enum next file_event_announce(struct thread *t, const char *verb, const char *path, const char *new_path)
{
    if (!file_is_shared(t, path) && (new_path == NULL || !file_is_shared(t, new_path)))
        return GOES_ON;
    const size_t n = add_path(append_text(announced, sizeof announced, 0, verb), " ", path);
    if (new_path != NULL)
        (void)add_path(n, " to ", new_path);
    if (faults_foresee(t->node, REAL_FILE, announced))
        return wait_and_repeat(t, THREAD_READY, NOT_BEGUN);
    return GOES_ON;
}

enum next file_event_announce_entry(struct thread *t, const char *verb, const struct file *f)
{
    if (f->layer == LAYER_KERNEL || lies_in(f->path, "/proc") || is_journal(f->path))
        return GOES_ON;
    return file_event_announce(t, verb, f->path, NULL);
}

void file_event_is_of_sqlite(const struct real_event *opened)
{
    is_of_sqlite = true;
    opened_transaction = opened == NULL ? 0 : real_number(engine.run, opened);
}

enum next file_event_finish(struct thread *t, enum next next)
{
    if (announced[0] != '\0' && next == GOES_ON && t->state != THREAD_GONE && processor_result(t) >= 0) {
        struct real_event *e = engine_record_file(t, REAL_FILE, announced);
        if (e != NULL && is_of_sqlite) {
            e->is_of_sqlite = true;
            e->number = opened_transaction;
        }
        (void)faults_see(REAL_BEFORE, t->node, REAL_FILE, announced);
        if (faults_see(REAL_AFTER, t->node, REAL_FILE, announced))
            next = park(t, THREAD_READY, NS_NEVER);
    }
    announced[0] = '\0';
    is_of_sqlite = false;
    return next;
}

#endif
