/* SPDX-License-Identifier: MIT
 *
 * processes.c - the single processes of a node: how a fault names one, and which of them a search should aim at.
 *
 * A fault names a process by a part of its *title*, which is its command line without folders. A process *acts* when it
 * sends or prints. Processes of one node that act in turns, such as a worker and its heartbeat, can fail separately, so
 * they are listed in run->process for the search.
 */
#include "sim/real/engine_part.h"

#if ENGINE_IS_BUILT

/* Folders differ from run to run, so they are left out. So is the command of `sh -c`, which would make the shell match
 * the name of each program that it starts. */
void process_read_title(const struct process *p, char title[REAL_TITLE_BYTES])
{
    char path[40], line[PAGE] = "";
    size_t n = 0;
    (void)snprintf(path, sizeof path, "/proc/%d/cmdline", (int)p->pid);
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    title[0] = '\0';
    if (fd < 0)
        return;
    const ssize_t size = read(fd, line, sizeof line - 1);
    (void)close(fd);
    for (const char *word = line; word - line < size && *word != '\0'; word += strlen(word) + 1) {
        const char *slash = strrchr(word, '/');
        n = append_text(title, REAL_TITLE_BYTES, n, n > 0 ? " " : "");
        n = append_text(title, REAL_TITLE_BYTES, n, slash == NULL || strchr(word, ' ') != NULL ? word : slash + 1);
        if (strcmp(word, "-c") == 0)
            break;
    }
}

/* A program can change its command line, as in "postgres: walsender". Both the old and the new one count. */
static bool has_title(const struct process *p, const char *text)
{
    char title[REAL_TITLE_BYTES];
    if (request_contains(p->title, text))
        return true;
    process_read_title(p, title);
    return request_contains(title, text);
}

struct process *process_find(const struct node *n, const char *text, uint32_t ordinal)
{
    FOR_THREADS (t, n)
        if (t->tid == t->process->pid && has_title(t->process, text) && --ordinal == 0)
            return t->process;
    return NULL;
}

void processes_describe(const struct node *n, char *out, size_t size)
{
    char title[REAL_TITLE_BYTES];
    size_t length = 0;
    (void)append_text(out, size, 0, "none");
    FOR_THREADS (t, n) {
        if (t->tid != t->process->pid)
            continue;
        process_read_title(t->process, title);
        length = append_text(out, size, length, length > 0 ? ", \"" : "\"");
        length = append_text(out, size, append_text(out, size, length, title), "\"");
    }
}

/* --- processes that work side by side ------------------------------------------------------------------------ */

static void list_process(const struct node *n, struct process *p)
{
    struct real_run *run = engine.run;
    if (engine.now < engine.plan->nodes_start) /* it may only be setting a server up */
        return;
    if (p->listed != NULL || run->n_processes == REAL_PROCESSES_MAX)
        return;
    struct real_process *row = p->listed = &run->process[run->n_processes++];
    *row = (struct real_process){.node = n->index, .ordinal = 1, .from = p->started_at, .to = NS_NEVER};
    /* The name has its first two words, as far as they can stand in quotes. */
    for (size_t i = 0, spaces = 0; p->title[i] >= ' ' && p->title[i] <= '~'; i++) {
        if (strchr("\"\\", p->title[i]) != NULL || (p->title[i] == ' ' && ++spaces == 2))
            break;
        row->name[i] = p->title[i];
    }
    while (row->ordinal < n->n_threads && process_find(n, row->name, row->ordinal) != p)
        row->ordinal++;
}

/* A short command acts for the script that runs it, and the forks of a server act for its main process. */
static struct process *owner_of(const struct node *n, struct process *p)
{
    const bool is_server = engine.plan->servers >> n->index & 1;
    while (p->parent != NULL && p->parent->threads > 0 &&
           (engine.now - p->started_at < NS_PER_S || (is_server && strcmp(p->title, p->parent->title) == 0)))
        p = p->parent;
    return p;
}

/* Two processes work side by side if one acts, then the other, and then the first again while both live. A wrapper
 * that only waits for its child never does. */
void process_has_acted(struct node *n, struct process *p, struct real_event *e)
{
    struct process *owner = owner_of(n, p), *previous = n->last_actor;
    if (owner->has_acted && previous != owner && previous->threads > 0) {
        list_process(n, owner);
        list_process(n, previous);
    }
    owner->has_acted = true;
    n->last_actor = owner;
    e->process = p->id;
    if (e->kind == REAL_PRINTS && p->first_line == NULL)
        p->first_line = e;
}

void process_has_ended(const struct process *p)
{
    const struct real_run *run = engine.run;
    if (p->listed != NULL)
        p->listed->to = engine.now;
    for (struct real_event *e = p->first_line; e != NULL && e < run->events + run->n_events; e++)
        if (e->kind == REAL_PRINTS && e->process == p->id)
            e->number = run->n_events;
}

#endif
