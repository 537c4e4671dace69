/* SPDX-License-Identifier: MIT
 *
 * random_loop.c - the plain random loop that a user would write in place of Fencepost. It implements the part of
 * fencepost.h that the examples use. It cannot shrink or explain, and a sync takes no time.
 *
 *     loop RUNS SEED NODES MILLISECONDS
 *
 * Each run draws its own rates of loss, delay, duplication, cuts and crashes. The status is 1 at a finding.
 */
#include <fencepost.h>
#include <stdlib.h>
#include <string.h>

enum { NODES = 5, FLYING = 4096, DISK = 32768, INDEXES = 512, NEVER = 1 << 30 };

static struct node {
    void *state; /* NULL: it is down */
    int64_t due; /* its one timer, or its restart */
    int syncs_owed;
    size_t size, synced_size;
    char disk[DISK], synced[DISK];
} node[NODES], *current;
static struct message {
    int64_t at;
    int from, to, kind;
    size_t size;
    void *bytes;
} net[FLYING];
static struct {
    int64_t now, loss, late, twice, cut_until[NODES][NODES], leader[INDEXES], decided[INDEXES];
    int flying;
} run;
static struct fencepost_node user;
static int64_t timeout_ms;
static uint64_t seed;
static int nodes;

static int64_t below(int64_t n)
{
    seed = seed * 6364136223846793005U + 1442695040888963407U;
    return (int64_t)((seed >> 32) * (uint64_t)n >> 32);
}

static void agree(int64_t *known, int64_t value)
{
    if (*known != 0 && *known != value)
        exit(1);
    *known = value;
}

/* NOLINTBEGIN(misc-unused-parameters): the header sets these signatures */
void fencepost_declare_message(int kind, const char *name) {}
void fencepost_declare_field(int kind, const char *name, size_t offset, size_t size) {}
void fencepost_declare_variable(const char *name) {}
void fencepost_declare_timeout(int64_t least, int64_t most) { timeout_ms = most / FENCEPOST_MS; }
void fencepost_show(const char *name, int64_t value) {}
void fencepost_log(const char *format, ...) {}
void fencepost_resign(void) {}
int64_t fencepost_get(const char *name, int64_t otherwise) { return 1; } /* every safeguard is on */
int64_t fencepost_monotonic(void) { return run.now * FENCEPOST_MS; }
int64_t fencepost_random_time(int64_t least, int64_t most) { return least + below(most - least + 1); }
void fencepost_set_timer(int timer, int64_t after) { current->due = run.now + after / FENCEPOST_MS; }
void fencepost_lead(int64_t term) { agree(&run.leader[term % INDEXES], current - node + 1); }
void fencepost_decide(int64_t index, int64_t value) { agree(&run.decided[index % INDEXES], value); }
void fencepost_disk_sync_async(void) { current->syncs_owed++; }
/* NOLINTEND(misc-unused-parameters) */

void fencepost_disk_sync(void)
{
    current->synced_size = current->size;
    memcpy(current->synced, current->disk, current->size);
}

void fencepost_disk_write(size_t offset, const void *bytes, size_t size)
{
    memcpy(current->disk + offset, bytes, size);
    if (offset + size > current->size)
        current->size = offset + size;
}

void fencepost_send(int to, int kind, const void *bytes, size_t size)
{
    const int from = (int)(current - node);
    for (int copies = below(100) < run.twice ? 2 : 1; copies > 0; copies--) {
        const int64_t delay = below(100) < run.late ? 1 + below(timeout_ms * 3 / 2) : 1;
        if (below(100) >= run.loss && run.cut_until[from][to] <= run.now && run.flying < FLYING)
            net[run.flying++] = (struct message){run.now + delay, from, to, kind, size, memcpy(malloc(size), bytes, size)};
    }
}

static void crash(int64_t restart)
{
    if (current->state != NULL)
        user.stop(current->state);
    current->state = NULL;
    current->syncs_owed = 0;
    current->due = restart;
    current->size = current->synced_size;
    memcpy(current->disk, current->synced, current->size);
}

static void play_event(void)
{
    struct message *next = NULL;
    current = node;
    for (int i = 1; i < nodes; i++)
        if (node[i].due < current->due)
            current = &node[i];
    run.now = current->due;
    for (int i = 0; i < run.flying; i++)
        if (net[i].at < run.now) {
            next = &net[i];
            run.now = next->at;
        }
    if (next != NULL) {
        const struct message m = *next;
        *next = net[--run.flying];
        current = &node[m.to];
        if (current->state != NULL)
            user.message(current->state, m.from, m.kind, m.bytes, m.size);
        free(m.bytes); /* NOLINT(clang-analyzer-unix.Malloc): it has left the array */
    } else if (current->state == NULL) {
        current->state = user.start((int)(current - node), nodes, current->synced, current->synced_size);
    } else {
        current->due = NEVER;
        user.timer(current->state, 0);
    }
    for (; current->syncs_owed > 0; current->syncs_owed--) {
        fencepost_disk_sync();
        user.synced(current->state);
    }
}

static int64_t none_or_below(int64_t n) { return below(2) == 0 ? 0 : below(n); }

static void play_run(int64_t until)
{
    const int64_t cuts = none_or_below(40), crashes = none_or_below(20);
    memset(&run, 0, sizeof run);
    run.loss = none_or_below(50);
    run.late = none_or_below(50);
    run.twice = none_or_below(20);
    for (int events = 0; run.now < until && events < 5000; events++) {
        play_event();
        if (below(1000) < cuts) {
            const int64_t a = below(nodes), b = below(nodes);
            run.cut_until[a][b] = run.now + below(timeout_ms * 5 / 2);
            if (below(2) == 0)
                run.cut_until[b][a] = run.cut_until[a][b];
        }
        if (below(1000) < crashes)
            crash(run.now + below(timeout_ms));
    }
    for (current = node; current < node + nodes; current++) {
        current->synced_size = 0;
        crash(0);
    }
    while (run.flying > 0)
        free(net[--run.flying].bytes);
}

int main(int argc, char **argv)
{
    if (argc != 5)
        return 2;
    seed = strtoull(argv[2], NULL, 10);
    nodes = (int)strtol(argv[3], NULL, 10);
    fencepost_setup(&user);
    for (long left = strtol(argv[1], NULL, 10); left > 0; left--)
        play_run(strtol(argv[4], NULL, 10));
    return 0;
}
