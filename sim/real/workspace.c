/* SPDX-License-Identifier: MIT
 *
 * workspace.c - makes the temporary folder, has it removed whatever happens, and starts an engine for each run.
 *
 * slot_start() forks an engine, which writes its events into shared memory; slot_take() copies them out. The *cleaner*
 * is a process that blocks on a pipe, the *lifeline*. Fencepost and each engine hold its write end, so the cleaner
 * wakes when they have all gone, even by SIGKILL, and removes the folder. workspace_part.h shows the folder's layout.
 */
#include "sim/real/workspace_part.h"

#if ENGINE_IS_BUILT
#include "sim/real/call_table_part.h"

#include <poll.h>
#include <pwd.h>
#include <sched.h>
#include <stdarg.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <time.h>

enum { NOBODY = 65534, TEXT_BYTES_PER_EVENT = 400 };

const char *workspace_text(struct workspace *w, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    size_t size = (size_t)vsnprintf(NULL, 0, format, args) + 1;
    va_end(args);
    char *text = arena_alloc(&w->arena, size);
    if (text == NULL)
        return "";
    va_start(args, format);
    (void)vsnprintf(text, size, format, args);
    va_end(args);
    return text;
}

static void close_between(int first, int last)
{
    if (first > last || syscall(SYS_close_range, first, last, 0) == 0)
        return;
    for (long fd = first, most = sysconf(_SC_OPEN_MAX); fd <= last && fd < most; fd++)
        (void)close((int)fd);
}

void close_descriptors_but(int keep, int keep_too)
{
    int low = keep < keep_too ? keep : keep_too, high = keep < keep_too ? keep_too : keep;
    close_between(3, low - 1);
    close_between(low + 1, high - 1);
    close_between(high + 1, INT_MAX);
}

/* --- the user ------------------------------------------------------------------------------------------------ */

/* `right` is S_IWOTH or S_IXOTH. */
static bool user_may(const struct workspace *w, const struct stat *st, mode_t right)
{
    if (st->st_uid == w->user)
        return st->st_mode & right << 6;
    return st->st_mode & (st->st_gid == w->group ? right << 3 : right);
}

/* The length of the shortest part of an absolute path that the programs' user cannot enter; 0: there is none. */
static size_t closed_part(const struct workspace *w, const char *folder)
{
    char part[PATH_MAX];
    struct stat st;
    for (size_t n = 1; w->changes_user && folder[0] == '/' && n < sizeof part && folder[n - 1] != '\0'; n++) {
        if (folder[n] != '/' && folder[n] != '\0')
            continue;
        (void)snprintf(part, n + 1, "%s", folder);
        if (stat(part, &st) != 0 || !S_ISDIR(st.st_mode))
            return 0;
        if (!user_may(w, &st, S_IXOTH))
            return n;
    }
    return 0;
}

bool workspace_is_closed(const struct workspace *w, const char *folder) { return closed_part(w, folder) > 0; }

void workspace_note_if_closed(struct workspace *w, const char *folder)
{
    if (w->closed[0] == '\0')
        (void)snprintf(w->closed, closed_part(w, folder) + 1, "%s", folder);
}

const char *workspace_closed_folder(const struct workspace *w) { return w->closed[0] == '\0' ? NULL : w->closed; }

/* PostgreSQL refuses to run as root. */
static void choose_user(struct workspace *w, const char *name, struct real_problem *problem)
{
    if (name == NULL && geteuid() != 0)
        return;
    const struct passwd *user = getpwnam(name == NULL ? "nobody" : name);
    w->user = user == NULL ? NOBODY : user->pw_uid;
    w->group = user == NULL ? NOBODY : user->pw_gid;
    w->changes_user = w->user != geteuid();
    if (name != NULL && user == NULL)
        real_complain(problem, TROUBLE_PROGRAM, NONE32, "--user: there is no user '%.100s'", name);
    else if (w->changes_user && geteuid() != 0)
        real_complain(problem, TROUBLE_PROGRAM, NONE32, "--user: only root can run programs as another user");
}

/* --- the folder ---------------------------------------------------------------------------------------------- */

/* The cleaner has a session and a name of its own, so that neither Ctrl-C nor `pkill fencepost` ends it. Programs
 * that are being killed may still make a file, so the cleaner tries more than once. */
[[noreturn]] static void clean_up_later(const char *root, int folder, int lifeline)
{
    char byte;
    (void)setsid();
    (void)prctl(PR_SET_NAME, "fp-cleaner");
    for (int i = 0; i < 3; i++)
        (void)signal((int[]){SIGINT, SIGTERM, SIGHUP}[i], SIG_IGN);
    close_descriptors_but(folder, lifeline);
    for (int fd = 0; fd < 3; fd++)
        if (fd != folder && fd != lifeline)
            (void)close(fd);
    while (read(lifeline, &byte, 1) < 0 && errno == EINTR)
        continue;
    for (int tries = 0; tries < 100 && !(folder_empty(folder) && (rmdir(root) == 0 || errno == ENOENT)); tries++)
        (void)poll(NULL, 0, 20);
    _exit(0);
}

/* Opens a pipe, and forks. If either fails, it returns -1 and leaves no descriptor open. */
static pid_t fork_with_pipe(int ends[2])
{
    if (pipe2(ends, O_CLOEXEC) != 0)
        return -1;
    const pid_t child = fork();
    if (child < 0) {
        const int error = errno;
        (void)close(ends[0]);
        (void)close(ends[1]);
        errno = error;
    }
    return child;
}

/* The path of a unix socket has about 100 bytes, so a long TMPDIR does not do. */
static int make_root(struct workspace *w)
{
    char place[PATH_MAX];
    const char *wanted = getenv("TMPDIR");
    int ends[2];
    bool fits = wanted != NULL && realpath(wanted, place) != NULL && strlen(place) < ROOT_BYTES - sizeof "/fp-XXXXXX" &&
                closed_part(w, place) == 0;
    if (!fits && realpath("/tmp", place) == NULL)
        return -1;
    (void)snprintf(w->root, sizeof w->root, "%.45s/fp-XXXXXX", place);
    (void)clock_gettime(CLOCK_REALTIME_COARSE, &w->made_at);
    int root = mkdtemp(w->root) == NULL ? -1 : folder_open(AT_FDCWD, w->root);
    if (root < 0 || (w->cleaner = fork_with_pipe(ends)) < 0) {
        int error = errno;
        if (root >= 0)
            (void)close(root);
        (void)rmdir(w->root);
        errno = error;
        return -1;
    }
    if (w->cleaner == 0)
        clean_up_later(w->root, root, ends[0]);
    (void)close(ends[0]);
    w->lifeline = ends[1];
    return root;
}

/* Gives the folder to the programs' user, and closes the descriptor. */
static bool hand_over(const struct workspace *w, int folder)
{
    bool good = folder >= 0 && (!w->changes_user || fchown(folder, w->user, w->group) == 0);
    (void)close(folder);
    return good;
}

/* The root is handed over last. Until then, nobody else can put a link in our way. */
static void make_folders(struct workspace *w, struct real_problem *problem)
{
    mode_t mask = umask(022);
    int root = make_root(w);
    if (root < 0 || !hand_over(w, folder_make(root, "data")) || !hand_over(w, root))
        real_complain(problem, TROUBLE_MACHINE, NONE32, "cannot make a temporary folder: %s", strerror(errno));
    (void)snprintf(w->data, sizeof w->data, "%s/data", w->root);
    (void)umask(mask);
}

/* Makes the folder if it is missing. Returns what is wrong with it, or NULL. */
static const char *add_writable(struct workspace *w, const char *written)
{
    const char *path = written[0] == '/' ? written : workspace_text(w, "%s/%s", w->here, written);
    char resolved[PATH_MAX];
    struct stat st;
    if (mkdir(path, 0777) == 0 ? !hand_over(w, folder_open(AT_FDCWD, path)) : errno != EEXIST)
        return errno == ENOENT ? "the folder above it does not exist; make that first" : strerror(errno);
    if (realpath(path, resolved) == NULL || stat(resolved, &st) != 0)
        return strerror(errno);
    if (!S_ISDIR(st.st_mode))
        return "expected a folder, but this is a file";
    if (strcmp(resolved, "/") == 0 || strcmp(resolved, "/etc") == 0 || strcmp(resolved, "/dev") == 0 ||
        lies_in(resolved, "/proc") || lies_in(resolved, "/sys"))
        return "expected a folder of your own, but this one belongs to the system";
    if (w->changes_user && !user_may(w, &st, S_IWOTH))
        return "the programs' user may not write there; change the folder's owner, or add `--user root`";
    if (!w->changes_user && access(resolved, W_OK) != 0)
        return strerror(errno);
    w->writable[w->n_writables++] = workspace_text(w, "%s", resolved);
    return NULL;
}

static void add_writables(struct workspace *w, const struct real_plan *plan, struct real_problem *problem)
{
    for (uint32_t i = 0; i < plan->n_writables && problem->trouble == TROUBLE_NONE; i++) {
        const struct real_writable *folder = &plan->writable[i];
        const char *wrong = add_writable(w, folder->path);
        if (wrong != NULL)
            real_complain(problem, TROUBLE_PROGRAM, NONE32, "line %u: writable \"%.300s\": %s", (unsigned)folder->line,
                          folder->path, wrong);
    }
}

struct workspace *workspace_open(const struct real_plan *plan, const char *path, const char *user, uint32_t slots,
                                 struct real_problem *problem)
{
    struct workspace *w = calloc(1, sizeof *w);
    const char *slash = strrchr(path, '/');
    ASSERT(slots > 0 && slots <= SLOTS_MAX);
    if (w == NULL) {
        real_complain(problem, TROUBLE_MACHINE, NONE32, "out of memory");
        return NULL;
    }
    w->n_slots = slots;
    w->lifeline = -1;
    w->first_cpu = (uint32_t)sched_getcpu();
    (void)prctl(PR_SET_CHILD_SUBREAPER, 1); /* in a container nobody else may reap what a killed engine leaves */
    if (realpath(slash == NULL ? "." : arena_text(&w->arena, path, (size_t)(slash - path) + 1), w->here) == NULL)
        real_complain(problem, TROUBLE_MACHINE, NONE32, "cannot find the scenario's folder: %s", strerror(errno));
    choose_user(w, user, problem);
    workspace_note_if_closed(w, w->here);
    environment_make(w, plan);
    add_writables(w, plan, problem);
    if (problem->trouble == TROUBLE_NONE)
        make_folders(w, problem);
    if (w->arena.failed)
        real_complain(problem, TROUBLE_MACHINE, NONE32, "out of memory");
    if (problem->trouble == TROUBLE_NONE)
        return w;
    workspace_close(w);
    return NULL;
}

static int wait_for_child(pid_t child)
{
    int status = 0;
    while (waitpid(child, &status, 0) < 0 && errno == EINTR)
        continue;
    return status;
}

void workspace_close(struct workspace *w)
{
    if (w == NULL)
        return;
    for (uint32_t i = 0; i < w->n_slots; i++)
        if (w->slot[i].engine != 0)
            real_run_free(slot_take(w, i));
    (void)close(w->lifeline);
    if (w->cleaner > 0)
        (void)wait_for_child(w->cleaner);
    while (waitpid(-1, NULL, WNOHANG) > 0)
        continue;
    arena_free(&w->arena);
    free(w);
}

/* --- slots --------------------------------------------------------------------------------------------------- */

bool slot_start(struct workspace *w, uint32_t slot, const struct real_plan *plan)
{
    struct slot *s = &w->slot[slot];
    int ends[2];
    ASSERT(slot < w->n_slots && s->engine == 0);
    s->text_room = (size_t)plan->limits.events * TEXT_BYTES_PER_EVENT + REAL_TEXT_BYTES;
    const size_t events = 2 * (size_t)plan->limits.events; /* those of files have as much room as all others */
    const size_t megabytes = (size_t)plan->limits.megabytes * (plan->n_nodes + 1); /* one share is for the headers */
    s->traffic_room = (megabytes < REAL_TRAFFIC_MEGABYTES ? megabytes : REAL_TRAFFIC_MEGABYTES) << 20;
    s->size = sizeof *s->shared + events * sizeof(struct real_event) + 2 * s->text_room + s->traffic_room;
    s->shared = mmap(NULL, s->size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (s->shared == MAP_FAILED)
        return false;
    s->shared->early_copies = w->early_copies;
    s->shared->run.events = (struct real_event *)(s->shared + 1);
    s->shared->run.texts = (char *)(s->shared->run.events + events);
    s->shared->run.traffic = (unsigned char *)s->shared->run.texts + 2 * s->text_room;
    sigset_t all, before;
    (void)sigfillset(&all);
    (void)sigprocmask(SIG_BLOCK, &all, &before); /* until the engine has its own handler for SIGTERM */
    pid_t parent = getpid(), engine = fork_with_pipe(ends);
    if (engine == 0) {
        close_descriptors_but(w->lifeline, ends[1]);
        s->engine = parent;
        engine_main(w, slot, plan);
    }
    (void)sigprocmask(SIG_SETMASK, &before, NULL);
    if (engine < 0) {
        (void)munmap(s->shared, s->size);
        return false;
    }
    (void)close(ends[1]);
    s->done = ends[0];
    s->engine = engine;
    return true;
}

uint32_t slot_wait(struct workspace *w, ns longest)
{
    struct pollfd done[SLOTS_MAX];
    for (uint32_t i = 0; i < w->n_slots; i++)
        done[i] = (struct pollfd){.fd = w->slot[i].engine == 0 ? -1 : w->slot[i].done};
    if (poll(done, w->n_slots, (int)(longest / NS_PER_MS)) > 0)
        for (uint32_t i = 0; i < w->n_slots; i++)
            if (done[i].revents != 0)
                return i;
    return NONE32;
}

static struct real_run *copy_run(const struct real_run *shared)
{
    struct real_run *run = malloc(sizeof *run);
    if (run == NULL)
        return NULL;
    *run = *shared;
    run->events = malloc(run->n_events * sizeof *run->events + 1);
    run->texts = malloc((size_t)run->n_text_bytes + 1);
    run->traffic = malloc((size_t)run->n_traffic_bytes + 1);
    if (run->events == NULL || run->texts == NULL || run->traffic == NULL) {
        real_run_free(run);
        return NULL;
    }
    memcpy(run->events, shared->events, run->n_events * sizeof *run->events);
    memcpy(run->texts, shared->texts, run->n_text_bytes);
    memcpy(run->traffic, shared->traffic, run->n_traffic_bytes);
    return run;
}

bool early_copies_widen(struct early_copies *early, const struct early_copies *more)
{
    if (early->largest >= more->largest && lies_in(more->folder, early->folder))
        return false;
    if (early->largest == 0)
        *early = *more;
    while (!lies_in(more->folder, early->folder))
        early->folder[parent_length(early->folder, strlen(early->folder))] = '\0';
    if (early->largest < more->largest)
        early->largest = more->largest;
    return true;
}

struct real_run *slot_take(struct workspace *w, uint32_t slot)
{
    struct slot *s = &w->slot[slot];
    ASSERT(s->engine > 0);
    (void)kill(s->engine, SIGTERM);
    int status = wait_for_child(s->engine);
    if (!s->shared->run.is_whole && s->shared->run.problem.trouble == TROUBLE_NONE)
        real_complain(&s->shared->run.problem, TROUBLE_MACHINE, NONE32, "the engine was ended by signal %d",
                      WTERMSIG(status));
    if (s->shared->run.must_restart)
        (void)early_copies_widen(&w->early_copies, &s->shared->early_copies);
    struct real_run *run = copy_run(&s->shared->run);
    (void)munmap(s->shared, s->size);
    (void)close(s->done);
    s->engine = 0;
    return run;
}

#else

struct workspace *workspace_open(const struct real_plan *plan, const char *path, const char *user, uint32_t slots,
                                 struct real_problem *problem)
{
    (void)plan, (void)path, (void)user, (void)slots;
    real_complain(problem, TROUBLE_PROGRAM, NONE32, "real programs need Linux on x86-64; models run everywhere");
    return NULL;
}

/* Nobody has a workspace to call these with. */
void workspace_close(struct workspace *w) { ASSERT(w == NULL); }
const char *workspace_closed_folder(const struct workspace *w) { return (void)w, NULL; }
bool slot_start(struct workspace *w, uint32_t slot, const struct real_plan *plan)
{
    return (void)w, (void)slot, (void)plan, false;
}
uint32_t slot_wait(struct workspace *w, ns longest) { return (void)w, (void)longest, NONE32; }
struct real_run *slot_take(struct workspace *w, uint32_t slot) { return (void)w, (void)slot, NULL; }

#endif
