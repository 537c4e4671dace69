/* SPDX-License-Identifier: MIT
 *
 * environment.c - the environment of all programs of a scenario. nodes.c adds what differs from node to node.
 *
 * Inherited variables change runs and slow them down. So only those are passed on that lead to programs and libraries.
 */
#include "sim/real/workspace_part.h"

#if ENGINE_IS_BUILT
#include <glob.h>

static const char *const inherited[] = {
    "LD_LIBRARY_PATH", "PYTHONPATH",     "PYTHONHOME", "PYTHONUSERBASE", "VIRTUAL_ENV", "CONDA_PREFIX", "PYENV_ROOT",
    "PYENV_VERSION",   "NODE_PATH",      "GEM_HOME",   "GEM_PATH",       "RUBYLIB",     "RBENV_ROOT",   "RBENV_VERSION",
    "BUNDLE_PATH",     "BUNDLE_GEMFILE", "JAVA_HOME",  "CLASSPATH",      "PERL5LIB",    "DOTNET_ROOT"};

/* Output goes to a terminal, so that it is not buffered. It must get neither colours nor a pager from that. */
static const char *const fixed[] = {
    "LANG=C.UTF-8", "TZ=UTC", "TERM=dumb", "NO_COLOR=1", "PAGER=cat", "PYTHONDONTWRITEBYTECODE=1",
    /* Java would lock a file in /tmp that is named after its id, and parallel runs have equal ids. */
    "JAVA_TOOL_OPTIONS=-XX:-UsePerfData"};

/* A later value replaces an earlier one. */
static void set(struct workspace *w, const char *variable)
{
    uint32_t i = 0;
    size_t n = strcspn(variable, "=") + 1;
    while (i < w->n_variables && strncmp(w->variable[i], variable, n) != 0)
        i++;
    ASSERT(i < VARIABLES_MAX);
    w->variable[i] = variable;
    w->n_variables += i == w->n_variables;
}

static bool exists(const char *path) { return access(path, F_OK) == 0; }

/* `list` is a PATH. Returns the folder in which the program lies, behind any links; NULL: it is not found. */
static const char *folder_of(struct workspace *w, const char *list, const char *program)
{
    char found[PATH_MAX];
    for (size_t n = 0; *list != '\0'; list += n + (list[n] == ':')) {
        n = strcspn(list, ":");
        if (realpath(workspace_text(w, "%.*s/%s", (int)n, list, program), found) != NULL)
            return workspace_text(w, "%.*s", (int)parent_length(found, strlen(found)), found);
    }
    return NULL;
}

/* Whether a word of some command is the name of a file in this folder. */
static bool has_command(struct workspace *w, const struct real_plan *plan, const char *folder)
{
    for (uint32_t i = 0; i < plan->n_nodes; i++)
        for (const char *at = plan->node[i].command; *at != '\0'; at += strspn(at, " ;\n")) {
            size_t n = strcspn(at, " ;\n");
            if (n > 2 && !plan->node[i].is_member && exists(workspace_text(w, "%s/%.*s", folder, (int)n, at)))
                return true;
            at += n;
        }
    return false;
}

/* Returns a search path without the folders that the programs' user cannot enter: there, the shell would report each
 * missing command as forbidden. With a plan, the list is a PATH, and only a folder with one of the plan's commands
 * is worth a note. */
static const char *open_folders(struct workspace *w, const char *list, const struct real_plan *plan)
{
    const char *kept = "";
    for (size_t n = 0; *list != '\0'; list += n + (list[n] == ':')) {
        n = strcspn(list, ":");
        const char *folder = arena_text(&w->arena, list, n);
        if (lies_in(folder, w->here) || !workspace_is_closed(w, folder))
            kept = workspace_text(w, "%s%s%s", kept, kept[0] == '\0' ? "" : ":", folder);
        else if (plan == NULL || has_command(w, plan, folder))
            workspace_note_if_closed(w, folder);
    }
    return kept;
}

/* If PATH has only a link to the program, its neighbours are needed too. The last match is the newest version. */
static const char *with_program_folders(struct workspace *w, const struct real_plan *plan, const char *path)
{
    for (const struct real_program_folder *f = plan->program_folders; f->program != NULL; f++) {
        glob_t found = {0};
        const char *folder = folder_of(w, path, f->program);
        if (folder != NULL && strstr(workspace_text(w, ":%s:", path), workspace_text(w, ":%s:", folder)) == NULL)
            path = workspace_text(w, "%s:%s", path, folder);
        if (folder == NULL && glob(f->pattern, 0, NULL, &found) == 0)
            path = workspace_text(w, "%s:%s", found.gl_pathv[found.gl_pathc - 1], path);
        globfree(&found);
    }
    return path;
}

static void set_path(struct workspace *w, const struct real_plan *plan)
{
    static const char *const beside[] = {"node_modules/.bin", "venv/bin", ".venv/bin"};
    const char *path = getenv("PATH");
    path = with_program_folders(w, plan, path == NULL ? "/usr/local/bin:/usr/bin:/bin" : path);
    for (size_t i = 0; i < sizeof beside / sizeof *beside; i++)
        if (exists(workspace_text(w, "%s/%s", w->here, beside[i])))
            path = workspace_text(w, "%s/%s:%s", w->here, beside[i], path);
    set(w, workspace_text(w, "PATH=%s", open_folders(w, path, plan)));
}

/* Each node gets a HOME of its own, which would hide what `pip --user` and `gem --user-install` have installed. */
static void set_user_packages(struct workspace *w)
{
    const char *home = getenv("HOME");
    if (home != NULL && exists(workspace_text(w, "%s/.local/lib", home)))
        set(w, workspace_text(w, "PYTHONUSERBASE=%s/.local", home));
    if (home != NULL && exists(workspace_text(w, "%s/.local/share/gem", home)))
        set(w, workspace_text(w, "XDG_DATA_HOME=%s/.local/share", home));
}

void environment_make(struct workspace *w, const struct real_plan *plan)
{
    set_user_packages(w);
    for (size_t i = 0; i < sizeof inherited / sizeof *inherited; i++) {
        const char *value = getenv(inherited[i]);
        if (value == NULL)
            continue;
        set(w, workspace_text(w, "%s=%s", inherited[i], value));
        if (strstr(inherited[i], "_ROOT") == NULL) /* a version manager matters only if PATH leads to it */
            (void)open_folders(w, value, NULL);
    }
    set_path(w, plan);
    for (size_t i = 0; i < sizeof fixed / sizeof *fixed; i++)
        set(w, fixed[i]);
    for (uint32_t i = 0; i < plan->n_presets; i++)
        set(w, plan->preset[i]);
    for (uint32_t i = 0; i < plan->n_variables; i++)
        set(w, plan->variable[i]);
}

#endif
