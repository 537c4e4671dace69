/* SPDX-License-Identifier: MIT
 *
 * calls_exec.c - starts the program that a path stands for in the run's view of the files.
 *
 * The kernel would look for a script's interpreter among the originals, and would hand it the rerouted path as $0.
 * So the engine reads the "#!" line itself. The kernel also names a process after the path that it was given, so the
 * engine puts the program's own path back before the first instruction.
 */
#include "sim/real/files/overlay_part.h"

#if ENGINE_IS_BUILT
#include <sys/prctl.h>

enum { SCRIPTS_MAX = 5 }; /* An interpreter may be a script too. Linux follows this many. */

struct script {
    char line[256];             /* as in Linux */
    size_t interpreter, option; /* offsets in the line */
};

static bool read_script(const struct file *f, struct script *s)
{
    const struct kernel_path path = overlay_path(f);
    const int fd = S_ISREG(f->type) && access(path.text, X_OK) == 0 ? open(path.text, O_RDONLY | O_CLOEXEC) : -1;
    *s = (struct script){0};
    if (fd < 0)
        return false;
    const bool is_script = read(fd, s->line, sizeof s->line - 1) > 2 && strncmp(s->line, "#!", 2) == 0;
    (void)close(fd);
    if (!is_script)
        return false;
    size_t end = strcspn(s->line, "\n");
    while (s->line[end - 1] == ' ' || s->line[end - 1] == '\t')
        end--;
    s->line[end] = '\0';
    s->interpreter = 2 + strspn(s->line + 2, " \t");
    end = s->interpreter + strcspn(s->line + s->interpreter, " \t");
    s->option = end + strspn(s->line + end, " \t");
    s->line[end] = '\0';
    return end > s->interpreter;
}

/* Writes the name by which Linux would know the program. */
static void note_program_name(const struct thread *t)
{
    char *name = t->node->shared->program;
    char path[PATH_MAX];
    const int folder = path_descriptor(t, 0);
    peek_text(t, t->call.arg[call_table[t->call.number].path[0].path], path, sizeof path);
    name[0] = '\0';
    if (folder != AT_FDCWD && path[0] != '/')
        (void)snprintf(name, PATH_MAX, "/dev/fd/%d/", folder);
    (void)append_text(name, PATH_MAX, strlen(name), path);
}

/* Puts the interpreters, their options and the script in front of the given arguments. False: there are too many. */
static bool pass_to_interpreter(const struct thread *t, const struct script *scripts, size_t n_scripts, uint64_t given)
{
    uint64_t *list = t->node->shared->arguments, first = 0;
    const uint64_t copies = scratch(t, 1, scripts, n_scripts * sizeof *scripts);
    size_t n = 0;
    for (size_t i = n_scripts; i-- > 0;) {
        const uint64_t line = copies + i * sizeof *scripts + offsetof(struct script, line);
        list[n++] = line + scripts[i].interpreter;
        if (scripts[i].line[scripts[i].option] != '\0')
            list[n++] = line + scripts[i].option;
    }
    list[n++] = SHARED_ADDRESS + offsetof(struct shared, program);
    list[n] = 0;
    if (!peek(t, given, &first, sizeof first) || first == 0)
        return true;
    for (uint64_t at = given + sizeof first; n < SCRIPT_ARGUMENTS_MAX && peek(t, at, &list[n], sizeof *list);
         at += sizeof *list)
        if (list[n++] == 0)
            return true;
    return false;
}

/* The kernel copies the path to the new stack. Slashes in front of it make room there for the program's name. */
static uint64_t padded_path(const struct thread *t, const struct file *f)
{
    struct kernel_path path;
    char padded[PATH_MAX];
    (void)overlay_reroutes(f, &path);
    const size_t length = strlen(path.text), wanted = strlen(t->node->shared->program);
    const size_t slashes = wanted > length ? wanted - length : 0;
    memset(padded, '/', slashes);
    memcpy(padded + slashes, path.text, length + 1);
    return scratch(t, 0, padded, slashes + length + 1);
}

void exec_restore_name(struct thread *t, uint64_t path_address)
{
    const char *name = t->node->shared->program, *slash = strrchr(name, '/');
    const uint64_t last_part = slash == NULL ? path_address : path_address + (uint64_t)(slash + 1 - name);
    if (poke(t, path_address, name, strlen(name) + 1))
        (void)processor_call_at_entry(t, (struct call){SYS_prctl, {PR_SET_NAME, last_part}});
}

/* run_call() cannot do this, because a successful execve does not return. */
static enum next execute(struct thread *t, const struct call *call)
{
    processor_set_call(t, call);
    t->has_changed_arguments = true;
    return GOES_ON;
}

enum next call_execve(struct thread *t)
{
    struct file program;
    struct kernel_path path;
    struct script scripts[SCRIPTS_MAX + 1];
    struct call call = t->call;
    size_t n_scripts = 0;
    if (!t->node->has_started && t->tid == t->node->first_pid) /* the engine's own start of /bin/sh */
        return GOES_ON;
    int error = path_resolve_existing(t, &program);
    if (error != 0)
        return path_fail(t, error);
    bool is_rerouted = path_reroute(t, &call, 0, &program);
    struct file interpreter = program;
    for (; read_script(&interpreter, &scripts[n_scripts]); n_scripts++) {
        const struct script *s = &scripts[n_scripts];
        error = n_scripts == SCRIPTS_MAX ? -ELOOP
                                         : overlay_resolve(t, AT_FDCWD, s->line + s->interpreter, true, &interpreter);
        if (error != 0)
            return answer(t, error);
        is_rerouted |= overlay_reroutes(&interpreter, &path);
    }
    if (!is_rerouted)
        return GOES_ON;
    note_program_name(t);
    const int path_index = call_table[t->call.number].path[0].path;
    if (n_scripts > 0 && pass_to_interpreter(t, scripts, n_scripts, t->call.arg[path_index + 1])) {
        call.arg[path_index] = padded_path(t, &interpreter);
        call.arg[path_index + 1] = SHARED_ADDRESS + offsetof(struct shared, arguments);
        if (call.number == SYS_execveat) /* its flags were meant for the script */
            call.arg[4] &= ~(uint64_t)AT_SYMLINK_NOFOLLOW;
    } else {
        call.arg[path_index] = padded_path(t, &program);
    }
    return execute(t, &call);
}

#endif
