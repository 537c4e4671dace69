/* SPDX-License-Identifier: MIT
 *
 * output.c - what programs print.
 *
 * Both streams of a node are a pseudo-terminal, so that libc and Python write each line at once. The engine takes the
 * bytes from the program's memory and skips the write, because a terminal passes them on at its own pace.
 * The standard output of a final command is a pipe: on a terminal, redis-cli and psql would decorate their values.
 */
#include "sim/real/engine_part.h"

#if ENGINE_IS_BUILT

enum { ESCAPE = 0x1b };

static struct {
    int pipe;
    struct stat file;
    char text[REAL_TEXT_BYTES];
    size_t length;
} final;

static char *tidied, *foreseen; /* REAL_LINE_BYTES each */

static int open_pipe(struct stat *st)
{
    int ends[2];
    engine_need(pipe2(ends, O_CLOEXEC) == 0 && fstat(ends[1], st) == 0, "make a pipe");
    return ends[1];
}

void output_open(struct node *n)
{
    int master = posix_openpt(O_RDWR | O_NOCTTY | O_CLOEXEC);
    const char *name = master >= 0 && unlockpt(master) == 0 ? ptsname(master) : NULL;
    n->terminal = name == NULL ? -1 : open(name, O_WRONLY | O_NOCTTY | O_CLOEXEC);
    if (n->terminal < 0 || fstat(n->terminal, &n->terminal_file) != 0) {
        n->terminal = open_pipe(&n->terminal_file);
        engine_note(n, "has no terminal, so a line counts only when it is flushed");
    }
    n->line = engine_alloc(REAL_LINE_BYTES);
    if (n->index < engine.plan->n_nodes)
        return;
    final.pipe = open_pipe(&final.file);
    tidied = engine_alloc(REAL_LINE_BYTES);
    foreseen = engine_alloc(REAL_LINE_BYTES);
}

int output_for_final_command(void) { return final.pipe; }

bool output_is(const struct node *n, const struct stat *st)
{
    return is_same_file(st, &n->terminal_file) || is_same_file(st, &final.file);
}

static bool is_in_name(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '-';
}

/* Whether this folder stands at line[at]. "/apple" does not have the folder "/app". */
static bool has_folder_at(const char *line, size_t length, size_t at, const char *folder)
{
    const size_t end = at + strlen(folder);
    return end > at + 1 && end <= length && memcmp(line + at, folder, end - at) == 0 &&
           (end == length || !is_in_name(line[end]));
}

/* Copies a line without colours, and without the paths that differ from run to run or from clone to clone. */
static const char *tidy(const char *line, size_t length)
{
    char *text = tidied;
    const char *here = engine.workspace->here;
    size_t n = 0;
    for (size_t i = 0; i < length;) {
        if (line[i] == '/' && has_folder_at(line, length, i, engine.folder)) {
            n = append_text(text, REAL_LINE_BYTES, n, "$RUN");
            i += strlen(engine.folder);
            continue;
        }
        if (line[i] == '/' && (n == 0 || !is_in_name(text[n - 1])) && has_folder_at(line, length, i, here)) {
            text[n++] = '.';
            i += strlen(here);
            continue;
        }
        if (line[i] == ESCAPE && i + 1 < length && line[i + 1] == '[') {
            for (i += 2; i < length && line[i] < '@';)
                i++;
        } else if (line[i] != '\r' && line[i] != '\0') {
            text[n++] = (char)(line[i] == '\t' ? ' ' : line[i]);
        }
        i++;
    }
    while (n > 0 && text[n - 1] == ' ')
        n--;
    text[n] = '\0';
    return text;
}

/* Adds bytes to a line, and tells the faults of each line that they end. */
static bool add_lines(struct node *n, enum real_when when, char *line, size_t *length, const char *bytes, size_t size)
{
    bool is_due = false;
    for (size_t i = 0; i < size; i++) {
        if (bytes[i] != '\n') {
            if (*length < REAL_LINE_BYTES - 1)
                line[(*length)++] = bytes[i];
            else if (when == REAL_AFTER && real_is_worker(engine.plan, n->index))
                real_complain(&engine.run->problem, TROUBLE_UNDECIDED, NONE32,
                              "%s printed a line of more than 1 MB, whose end was not read; print shorter lines",
                              name_of(n));
            continue;
        }
        const char *text = tidy(line, *length);
        *length = 0;
        if (when == REAL_AFTER) {
            (void)engine_record(REAL_PRINTS, n, text);
            node_follow_role(n, text);
        }
        is_due |= faults_see(when, n, REAL_PRINTS, text);
    }
    return is_due;
}

bool output_foresee(struct node *n, const struct stat *st, const char *bytes, size_t size)
{
    size_t length = n->line_length;
    if (is_same_file(st, &final.file) || memchr(bytes, '\n', size) == NULL)
        return false;
    memcpy(foreseen, n->line, length);
    return add_lines(n, REAL_BEFORE, foreseen, &length, bytes, size);
}

bool output_take(struct node *n, const struct stat *st, const char *bytes, size_t size)
{
    if (!is_same_file(st, &final.file))
        return add_lines(n, REAL_AFTER, n->line, &n->line_length, bytes, size);
    size_t room = sizeof final.text - 1 - final.length;
    memcpy(final.text + final.length, bytes, size < room ? size : room);
    final.length += size < room ? size : room;
    return false;
}

void output_flush(struct node *n)
{
    const char *text = tidy(n->line, n->line_length);
    n->line_length = 0;
    if (text[0] != '\0')
        (void)engine_record(REAL_PRINTS, n, text);
}

const char *output_take_final(void)
{
    while (final.length > 0 && strchr(" \t\r\n", final.text[final.length - 1]) != NULL)
        final.length--;
    final.text[final.length] = '\0';
    final.length = 0;
    return final.text + strspn(final.text, " \t\r\n");
}

#endif
