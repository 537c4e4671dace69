/* SPDX-License-Identifier: MIT
 *
 * procfs.c - /proc as a node sees it: only its own processes, with virtual ids and times.
 *
 * A program that opens a file with ids, times or measurements gets an ordinary file with the corrected text.
 * The use of memory is a constant, because the real one differs from run to run.
 */
#include "sim/real/files/overlay_part.h"

#if ENGINE_IS_BUILT
#include <dirent.h>
#include <stdarg.h>

enum { MAPPED_PAGES = 25600, RESIDENT_PAGES = 2560 };

/* --- which processes there are ------------------------------------------------------------------------------- */

/* A process that has ended stays until its parent has waited for it. After that, its real id may be reused. */
static bool is_reaped(const struct node *n, const struct process *p)
{
    if (p->threads > 0)
        return false;
    const pid_t parent = (pid_t)proc_number(&(struct thread){.tid = p->pid}, "status", "\nPPid:\t", 10);
    return virtual_id(p->pid) != p->id || real_id(n, parent) == 0;
}

static void forget_reaped(struct node *n)
{
    n->last_process = NULL;
    for (struct process **link = &n->processes, *p; (p = *link) != NULL;) {
        if (is_reaped(n, p)) {
            *link = p->next;
        } else {
            n->last_process = p;
            link = &p->next;
        }
    }
}

/* Takes the real id of any of its threads. NULL: the node has no such process. */
static const struct process *find_process(struct node *n, pid_t tid)
{
    if (tid == 0)
        return NULL;
    FOR_THREADS (t, n)
        if (t->tid == tid)
            return t->process;
    forget_reaped(n);
    for (const struct process *p = n->processes; p != NULL; p = p->next)
        if (p->pid == tid)
            return p;
    return NULL;
}

bool node_has_id(struct node *n, int id) { return find_process(n, real_id(n, id)) != NULL; }

static size_t digits(const char *text) { return strspn(text, "0123456789"); }

/* Reads the real id from /proc/ID or /proc/PID/task/ID, and returns the rest of the path. Without one, it is 0. */
static const char *split_path(const char *path, pid_t *tid)
{
    const char *rest = path + strlen("/proc");
    *tid = 0;
    for (const char *before = "/"; strncmp(rest, before, strlen(before)) == 0; before = "/task/") {
        const char *id = rest + strlen(before);
        if (digits(id) == 0)
            break;
        *tid = (pid_t)number_after(id, "", 10);
        rest = id + digits(id);
    }
    return rest;
}

bool procfs_has_ids(const char *folder)
{
    pid_t tid;
    return lies_in(folder, "/proc") && (strcmp(folder, "/proc") == 0 || strcmp(split_path(folder, &tid), "/task") == 0);
}

/* The engine's own folder has the handles of originals.c. */
int procfs_step(const struct thread *t, struct file *f, const char *name, size_t length)
{
    char real[16];
    if (digits(name) < length || length > strlen("999999999"))
        return overlay_step(f, name, length);
    const int id = (int)number_after(name, "", 10);
    const pid_t tid = id < FIRST_ID ? id : real_id(t->node, id);
    if (id >= FIRST_ID && (uint32_t)(id - FIRST_ID) / IDS_PER_NODE != t->node->index)
        engine_note_lack(t->node, "a process of another node in /proc (hidden)");
    if (find_process(t->node, tid) == NULL && tid != getpid())
        return -ENOENT;
    (void)snprintf(real, sizeof real, "%d", (int)tid);
    f->is_rerouted |= tid != id;
    return overlay_step(f, real, strlen(real));
}

static void list_id(struct listing *listing, int id)
{
    char name[16];
    (void)snprintf(name, sizeof name, "%d", id);
    listing_add(listing, name, (struct listed){.inode = (uint64_t)id, .type = DT_DIR});
}

const struct listing *procfs_list(struct node *n, const char *folder)
{
    static struct listing real, of_processes[REAL_NODES_MAX + 1], of_threads;
    pid_t tid;
    (void)split_path(folder, &tid);
    const struct process *owner = find_process(n, tid);
    struct listing *listing = tid == 0 ? &of_processes[n->index] : &of_threads;
    listing_clear(listing);
    if (tid == 0 && real_is_worker(engine.plan, n->index) && real_workers(engine.plan) != 1U << n->index)
        engine_note_lack(n, "a process of another node in /proc (hidden)");
    if (real.entries.n == 0)
        (void)listing_read(&real, "/proc");
    for (uint32_t i = 0; i < real.entries.n; i++)
        if (is_dots(real.names.text.row[i]) || (tid == 0 && digits(real.names.text.row[i]) == 0))
            listing_add(listing, real.names.text.row[i], real.entries.row[i]);
    forget_reaped(n);
    for (const struct process *p = n->processes; p != NULL; p = p->next)
        if (tid == 0 || p == owner)
            list_id(listing, p->id);
    FOR_THREADS (t, n)
        if (t->process == owner && t->tid != owner->pid)
            list_id(listing, t->id);
    listing_sort(listing);
    return listing;
}

/* --- the texts ----------------------------------------------------------------------------------------------- */

struct contents {
    char text[2 * PAGE];
    size_t length;
};

__attribute__((format(printf, 2, 3))) static void put(struct contents *c, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    (void)vsnprintf(c->text + c->length, sizeof c->text - c->length, format, args);
    va_end(args);
    c->length += strlen(c->text + c->length);
}

static int shown_id(const char *real) { return virtual_id((pid_t)number_after(real, "", 10)); }

/* The state that /proc shows. The real state is useless, because to the kernel each thread is stopped by its tracer. */
static const char *state_of(const struct thread *reader, const struct process *p, pid_t tid)
{
    if (p->threads == 0)
        return "Z (zombie)";
    if (p->is_stopped || p->pauses != 0)
        return "T (stopped)";
    return tid == reader->tid ? "R (running)" : "S (sleeping)";
}

/* The fields have their numbers from proc(5). */
static void put_stat(struct contents *c, char *real, const struct process *p, const char *state)
{
    enum {
        PARENT = 4,
        SESSION = 6,
        FAULTS = 10,
        CHILDREN_CPU = 17,
        START = 22,
        MAPPED,
        RESIDENT,
        CORE = 39,
        DELAY = 42
    };
    char *name = strchr(real, '('), *rest = strrchr(real, ')');
    if (name == NULL || rest == NULL)
        return;
    put(c, "%d %.*s) %c", shown_id(real), (int)(rest - name), name, state[0]);
    rest += strlen(") S ");
    for (int i = PARENT; i <= DELAY && rest != NULL; i++) {
        const char *field = strsep(&rest, " ");
        if (i <= SESSION)
            put(c, " %d", shown_id(field));
        else if (i == START)
            put(c, " %lld", (long long)((MONOTONIC_ORIGIN + p->started_at) / CLOCK_TICK));
        else if (i == MAPPED || i == RESIDENT)
            put(c, " %d", i == MAPPED ? MAPPED_PAGES * PAGE : RESIDENT_PAGES);
        else
            put(c, " %s", (i >= FAULTS && i <= CHILDREN_CPU) || i == CORE || i == DELAY ? "0" : field);
    }
    put(c, " %s", rest == NULL ? "\n" : rest);
}

static bool is_one_of(const char *name, const char *names)
{
    char word[64];
    (void)snprintf(word, sizeof word, " %.60s ", name);
    return strstr(names, word) != NULL;
}

static void put_status(struct contents *c, char *real, const char *state)
{
    for (char *value; (value = strsep(&real, "\n")) != NULL && strchr(value, ':') != NULL;) {
        const char *name = strsep(&value, ":");
        put(c, "%s:", name);
        if (is_one_of(name, " Tgid Pid PPid NStgid NSpid NSpgid NSsid "))
            put(c, "\t%d\n", shown_id(value + 1));
        else if (is_one_of(name,
                           " Ngid TracerPid Cpus_allowed_list voluntary_ctxt_switches nonvoluntary_ctxt_switches "))
            put(c, "\t0\n");
        else if (strcmp(name, "State") == 0)
            put(c, "\t%s\n", state);
        else if (strcmp(name, "Cpus_allowed") == 0)
            put(c, "\t1\n");
        else if (strcmp(name, "SigQ") == 0)
            put(c, "\t0%s\n", value + strcspn(value, "/"));
        else if (is_one_of(name, " VmPeak VmSize "))
            put(c, "\t%8d kB\n", MAPPED_PAGES * (PAGE / 1024));
        else if (is_one_of(name, " VmHWM VmRSS RssAnon VmData "))
            put(c, "\t%8d kB\n", RESIDENT_PAGES * (PAGE / 1024));
        else if (is_one_of(name, " RssFile RssShmem VmPTE VmSwap "))
            put(c, "\t%8d kB\n", 0);
        else
            put(c, "%s\n", value);
    }
}

static void put_process_file(struct contents *c, const struct thread *t, pid_t tid, const char *path, const char *name)
{
    char real[PAGE];
    const struct process *p = find_process(t->node, tid);
    if (p == NULL || !is_one_of(name, " /stat /status /statm /children "))
        return;
    read_page(path, real);
    if (strcmp(name, "/stat") == 0)
        put_stat(c, real, p, state_of(t, p, tid));
    else if (strcmp(name, "/status") == 0)
        put_status(c, real, state_of(t, p, tid));
    else if (strcmp(name, "/statm") == 0)
        put(c, "%d %d 0 0 0 %d 0\n", MAPPED_PAGES, RESIDENT_PAGES, RESIDENT_PAGES);
    else
        for (char *rest = real; rest != NULL && digits(rest) > 0;)
            put(c, "%d ", shown_id(strsep(&rest, " ")));
}

/* The machine is idle, has one core, and has the memory that sysinfo() reports. */
static void put_machine_file(struct contents *c, struct node *n, const char *name)
{
    const long long up = (engine.now + clock_origin(n, CLOCK_BOOTTIME)) / CLOCK_TICK;
    const long long boot = (clock_origin(n, CLOCK_REALTIME) - clock_origin(n, CLOCK_BOOTTIME)) / NS_PER_S;
    if (strcmp(name, "/uptime") == 0) {
        put(c, "%lld.%02lld %lld.%02lld\n", up / 100, up % 100, up / 100, up % 100);
    } else if (strcmp(name, "/stat") == 0) {
        put(c, "cpu  0 0 0 %lld 0 0 0 0 0 0\ncpu0 0 0 0 %lld 0 0 0 0 0 0\nintr 0\nctxt 0\n", up, up);
        put(c, "btime %lld\nprocesses %u\nprocs_running 1\nprocs_blocked 0\nsoftirq 0\n", boot, (unsigned)n->n_ids);
    } else if (strcmp(name, "/loadavg") == 0) {
        put(c, "0.00 0.00 0.00 1/%u %u\n", (unsigned)n->n_threads,
            (unsigned)(FIRST_ID + IDS_PER_NODE * n->index + n->n_ids));
    } else if (strcmp(name, "/meminfo") == 0) {
        put(c, "MemTotal: 8388608 kB\nMemFree: 4194304 kB\nMemAvailable: 4194304 kB\nBuffers: 0 kB\nCached: 0 kB\n"
               "Active: 4194304 kB\nInactive: 0 kB\nSwapTotal: 0 kB\nSwapFree: 0 kB\nShmem: 0 kB\nSlab: 0 kB\n"
               "Hugepagesize: 2048 kB\n");
    } else if (strcmp(name, "/sys/kernel/hostname") == 0) {
        put(c, "%s\n", name_of(n));
    } else if (strcmp(name, "/sys/kernel/random/boot_id") == 0) {
        put(c, "%08x-0000-4000-8000-000000000000\n", (unsigned)n->reboots + 1);
    } else if (strcmp(name, "/sys/kernel/random/uuid") == 0) {
        const unsigned long long a = node_random(n), b = node_random(n);
        put(c, "%08llx-%04llx-4%03llx-8%03llx-%012llx\n", a >> 32, a >> 16 & 0xffff, a & 0xfff, b & 0xfff, b >> 16);
    }
}

/* A file is named after its text, so it is written only once. Redis reads the same one ten times a second. */
void procfs_substitute(const struct thread *t, struct file *f)
{
    static struct interner written;
    struct contents c;
    pid_t tid;
    const char *name = split_path(f->path, &tid);
    c.length = 0;
    if (is_one_of(name, " /locks /net/tcp /net/udp /net/unix "))
        engine_note_lack(t->node, "the lists of sockets and locks in /proc");
    if (tid == 0)
        put_machine_file(&c, t->node, name);
    else
        put_process_file(&c, t, tid, f->path, name);
    if (c.length == 0)
        return;
    (void)snprintf(f->path, sizeof f->path, "%s/proc-%016llx", engine.folder, (unsigned long long)hash_text(c.text));
    f->layer = LAYER_DIRECT;
    f->is_rerouted = true;
    if (interner_find(&written, f->path, strlen(f->path)) != NONE32)
        return;
    (void)intern(&engine.arena, &written, f->path, strlen(f->path));
    const int fd = open(f->path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0444);
    struct stat st = {0};
    engine_need(fd >= 0 && write(fd, c.text, c.length) == (ssize_t)c.length && fstat(fd, &st) == 0 && close(fd) == 0,
                "write a file of /proc");
    file_times_update(t->node, &st, ALL_TIMES);
}

#endif
