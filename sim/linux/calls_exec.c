/* SPDX-License-Identifier: MIT
 *
 * calls_exec.c - starts the program that a path stands for in the run's view of the files.
 *
 * The kernel would look for a script's interpreter among the originals, and would hand it the rerouted path as $0.
 * So the engine reads the "#!" line itself.
 */
#include "sim/linux/overlay_part.h"

#if ENGINE_IS_BUILT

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

/* Puts the interpreter, its option and the script in front of the arguments of execve. False: there are too many. */
static bool pass_to_interpreter(const struct thread *t, const struct script *s)
{
    uint64_t *list = t->node->shared->arguments, first = 0;
    const uint64_t line = scratch(t, 1, s->line, sizeof s->line), given = t->call.arg[1];
    size_t n = 0;
    list[n++] = line + s->interpreter;
    if (s->line[s->option] != '\0')
        list[n++] = line + s->option;
    list[n++] = t->call.arg[0];
    list[n] = 0;
    if (!peek(t, given, &first, sizeof first) || first == 0)
        return true;
    for (uint64_t at = given + sizeof first; n < SCRIPT_ARGUMENTS_MAX && peek(t, at, &list[n], sizeof *list);
         at += sizeof *list)
        if (list[n++] == 0)
            return true;
    return false;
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
    struct file program, interpreter;
    struct kernel_path path;
    struct script script;
    struct call call = t->call;
    if (!t->node->has_started && t->tid == t->node->first_pid) /* the engine's own start of /bin/sh */
        return GOES_ON;
    int error = path_resolve_existing(t, &program);
    if (error != 0)
        return path_fail(t, error);
    const bool is_rerouted = path_reroute(t, &call, 0, &program);
    if (call.number == SYS_execve && read_script(&program, &script)) {
        error = overlay_resolve(t, AT_FDCWD, script.line + script.interpreter, true, &interpreter);
        if (error != 0)
            return answer(t, error);
        if ((overlay_reroutes(&interpreter, &path) || is_rerouted) && pass_to_interpreter(t, &script)) {
            call.arg[0] = scratch(t, 0, path.text, strlen(path.text) + 1);
            call.arg[1] = SHARED_ADDRESS + offsetof(struct shared, arguments);
            return execute(t, &call);
        }
    }
    return is_rerouted ? execute(t, &call) : GOES_ON;
}

#endif
