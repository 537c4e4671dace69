/* SPDX-License-Identifier: MIT
 *
 * play.c - plays one story (story.h): follows its directives from top to bottom, in an empty folder.
 *
 * The scenario is saved there as story.fence, with empty lines in place of the directives, and `tree` is a link to the
 * project. FENCEPOST names the program.
 */
#include <fcntl.h>
#include <ftw.h>
#include <limits.h>
#include <regex.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#include "scenarios/tests/stories/story.h"
#include "sim/base/base.h"

enum { LINE_BYTES = 1024, WORDS_MAX = 32, BLANKS_MAX = 9, LINES_SHOWN = 20 };

struct player {
    const struct story *story;
    int line; /* of the directive under way */
    char program[PATH_MAX];
    char *scenario;
    char command[LINE_BYTES]; /* the latest, with its `=>` */
    int waits_since;          /* its line, if no `with` has run it yet; else 0 */
    char *out, *err;          /* of the latest run; NULL: there was none */
    bool has_shown;           /* that output */
};

static char *read_whole(const char *path)
{
    char *text = NULL;
    size_t n;
    FILE *from = fopen(path, "rb"), *to = open_memstream(&text, &n);
    ASSERT(to != NULL);
    for (int c; from != NULL && (c = getc(from)) != EOF;)
        (void)putc(c == '\0' ? ' ' : c, to);
    ASSERT((from == NULL || fclose(from) == 0) && fclose(to) == 0);
    return text;
}

static void fail(struct player *p, const char *what, const char *text)
{
    test_failed(p->story->test.file, p->line, "%s%s", what, text);
    const char *const streams[] = {p->out, p->err};
    for (uint32_t i = 0; i < 2 && p->out != NULL && !p->has_shown; i++) {
        const char *line = streams[i];
        for (uint32_t n = 0; *line != '\0' && n < LINES_SHOWN; line = next_line(line), n++)
            printf("      %s: %.*s\n", i == 0 ? "out" : "err", (int)strcspn(line, "\n"), line);
    }
    p->has_shown = true;
}

/* --- the scenario --------------------------------------------------------------------------------------------- */

static char *without_directives(const char *text)
{
    char *scenario = strdup(text), *to = scenario;
    ASSERT(scenario != NULL);
    for (const char *line = text; *line != '\0'; line = next_line(line)) {
        const char *from = begins_with(line, "#>") ? line + strcspn(line, "\n") : line;
        memcpy(to, from, (size_t)(next_line(line) - from));
        to += next_line(line) - from;
    }
    while (to > scenario && to[-1] == '\n' && (to == scenario + 1 || to[-2] == '\n'))
        to--;
    *to = '\0';
    return scenario;
}

/* Each writes what `text` begins with to f, perhaps changed, and returns the number of bytes that it has taken. */
typedef size_t rewrite_fn(FILE *f, const char *text, const char *context);

static void save(const struct player *p, rewrite_fn *rewrite, const char *context, const char *more)
{
    FILE *f = fopen("story.fence", "wb");
    ASSERT(f != NULL);
    for (const char *at = p->scenario; *at != '\0';)
        at += rewrite(f, at, context);
    ASSERT(fputs(more, f) >= 0 && fclose(f) == 0);
}

static size_t as_it_is(FILE *f, const char *text, const char *context)
{
    (void)context;
    return fwrite(text, 1, 1, f);
}

static bool is_blank(const char *text) { return text[0] == '$' && text[1] >= '1' && text[1] <= '0' + BLANKS_MAX; }

/* Whether the scenario has a blank for each value that is not empty. */
static bool takes_all(const char *scenario, const char *values)
{
    char blank[] = "$1";
    for (; values != NULL; values = strchr(values, '|') == NULL ? NULL : strchr(values, '|') + 1, blank[1]++)
        if (strspn(values, " ") < strcspn(values, "|") && (!is_blank(blank) || strstr(scenario, blank) == NULL))
            return false;
    return true;
}

/* $2 becomes the second of the values, which stand between bars. */
static size_t with_values(FILE *f, const char *text, const char *values)
{
    if (!is_blank(text))
        return as_it_is(f, text, NULL);
    for (char i = '1'; i < text[1] && values != NULL; i++)
        values = strchr(values, '|') == NULL ? NULL : strchr(values, '|') + 1;
    const char *from = values == NULL ? "" : values + (text[1] > '1' && values[0] == ' '),
               *to = from + strcspn(from, "|");
    for (to -= *to == '|' && to > from && to[-1] == ' '; from < to; from++) {
        const bool breaks_line = begins_with(from, "\\n");
        (void)putc(breaks_line ? '\n' : *from, f);
        from += breaks_line;
    }
    return 2;
}

static size_t with_other_names(FILE *f, const char *text, const char *context)
{
    static const char *const names[][2] = {{"a", "zeta"},  {"b", "alpha"},   {"w1", "host-9"}, {"w2", "host-2"},
                                           {"q", "tasks"}, {"l", "mutexes"}, {"db", "pg"}};
    const size_t n = strspn(text, "abcdefghijklmnopqrstuvwxyz0123456789-");
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (strlen(names[i][0]) == n && begins_with(text, names[i][0]))
            return fputs(names[i][1], f) >= 0 ? n : 0;
    return n == 0 ? as_it_is(f, text, context) : fwrite(text, 1, n, f);
}

static uint64_t number_at(const char *text)
{
    uint64_t n = 0;
    for (; *text >= '0' && *text <= '9'; text++)
        n = 10 * n + (uint64_t)(*text - '0');
    return n;
}

static size_t three_times_as_long(FILE *f, const char *text, const char *context)
{
    const size_t n = strspn(text, "0123456789");
    if (n == 0)
        return as_it_is(f, text, context);
    if (text[n] == '\0' || strchr("smh", text[n]) == NULL)
        return fwrite(text, 1, n, f);
    (void)fprintf(f, "%" PRIu64, 3 * number_at(text));
    return n;
}

/* --- commands ------------------------------------------------------------------------------------------------- */

/* Splits the text in place, at spaces outside single quotes. */
static void split_words(char *text, char **words)
{
    uint32_t n = 0;
    for (text += strspn(text, " "); *text != '\0'; text += strspn(text, " ")) {
        const bool is_quoted = *text == '\'';
        ASSERT(n < WORDS_MAX);
        words[n++] = text += is_quoted;
        text += strcspn(text, is_quoted ? "'" : " ");
        if (*text != '\0')
            *text++ = '\0';
    }
    words[n] = NULL;
}

static bool redirect(int fd, const char *path, int flags) { return dup2(open(path, flags, 0600), fd) == fd; }

/* Returns the status, or -1 if a signal ended the program. */
static int execute(struct player *p, char *arguments)
{
    char *words[1 + WORDS_MAX + 1] = {p->program};
    int status;
    split_words(arguments, words + 1);
    const pid_t child = fork();
    if (child == 0) {
        if (redirect(0, "/dev/null", O_RDONLY) && redirect(1, ".out", O_WRONLY | O_CREAT | O_TRUNC) &&
            redirect(2, ".err", O_WRONLY | O_CREAT | O_TRUNC) && setenv("LC_ALL", "C", 1) == 0 &&
            setenv("COLUMNS", "1000", 1) == 0) /* so that no sentence wraps */
            execv(p->program, words);
        _exit(127);
    }
    ASSERT(child > 0 && waitpid(child, &status, 0) == child);
    free(p->out);
    free(p->err);
    p->out = read_whole(".out");
    p->err = read_whole(".err");
    p->has_shown = false;
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

static const struct verdict {
    const char *word, *begins;
    int status;
    bool is_half_done; /* it asks whether work may stay half done */
} verdicts[] = {{"safe", "SAFE:", 0, false},           {"no-harm", "NO HARM FOUND", 0, false},
                {"question", "UNDECIDED, ", 4, false}, {"half-done", "UNDECIDED, ", 4, true},
                {"undecided", "UNDECIDED:", 4, false}, {"not-safe", "NOT SAFE:", 1, false},
                {"harmless", "SAFE:", 0, false},       {"harmless", "NO HARM FOUND", 0, false},
                {"harmless", "UNDECIDED, ", 4, false}};

static bool has_verdict(const char *answer, int status, const struct verdict *v)
{
    const bool is_half_done = begins_with(answer, "UNDECIDED, ") && strstr(answer, " stay half done?") != NULL;
    return status == v->status && begins_with(answer, v->begins) && is_half_done == v->is_half_done;
}

/* This note is wrong for most designs, so a verdict comes with it only if the story quotes it. */
static void refuse_rare_notes(struct player *p)
{
    if (strstr(p->out, "old value can come back") != NULL && strstr(p->story->text, "An old value") == NULL)
        fail(p, "it prints: ", "old value can come back");
}

/* `wanted` is a status, or verdicts of `check` with `or` between them. */
static bool has_outcome(struct player *p, int status, char *wanted)
{
    char *words[WORDS_MAX + 1];
    bool has = false;
    split_words(wanted, words);
    for (char **word = words; *word != NULL; word++) {
        bool is_known = strcmp(*word, "or") == 0 || (strlen(*word) == 1 && **word >= '0' && **word <= '4');
        has |= is_known && **word == '0' + status;
        for (const struct verdict *v = verdicts; v < verdicts + sizeof verdicts / sizeof *verdicts; v++) {
            is_known |= strcmp(*word, v->word) == 0;
            if (strcmp(*word, v->word) == 0 && has_verdict(p->out, status, v)) {
                has = true;
                refuse_rare_notes(p);
            }
        }
        if (!is_known)
            fail(p, "expected a status, or safe, no-harm, question, harmless, half-done, undecided or not-safe; found ",
                 *word);
    }
    return has;
}

static void run_command(struct player *p, const char *command)
{
    char text[LINE_BYTES], by_default[] = "0", said[LINE_BYTES + 32];
    (void)snprintf(text, sizeof text, "%s", command);
    char *arrow = strstr(text, " => "), *wanted = arrow == NULL ? by_default : arrow + strlen(" => ");
    if (arrow != NULL)
        *arrow = '\0';
    const int status = execute(p, text);
    (void)snprintf(said, sizeof said, "status %d from ", status);
    if (!has_outcome(p, status, wanted))
        fail(p, said, command);
}

/* The number that follows `mark` in the text. 0: there is none. */
static int number_after(const char *text, const char *mark)
{
    const char *at = text == NULL ? NULL : strstr(text, mark);
    return at == NULL ? 0 : (int)number_at(at + strlen(mark));
}

/* A replay has no directive, so it fails at the line of the scenario that is an error, or false. */
static void replay(struct player *p, const char *how)
{
    if (execute(p, (char[]){"run -q story.fence"}) == 0)
        return;
    (void)execute(p, (char[]){"run --json story.fence"});
    int within = number_after(p->out, "\"line\":");
    if (within == 0) {
        (void)execute(p, (char[]){"trace --json story.fence"});
        within = number_after(strstr(p->out, "\"verb\":\"breaks\""), "\"line\":");
    }
    (void)execute(p, (char[]){"run -q story.fence"});
    const int line = p->line;
    p->line = p->story->test.line + (within > 0 ? within - 1 : 0);
    fail(p, "the replay is not as expected", how);
    p->line = line;
}

/* --- directives ----------------------------------------------------------------------------------------------- */

static void refuse_waiting_command(struct player *p)
{
    const int line = p->line;
    p->line = p->waits_since;
    if (p->waits_since != 0)
        fail(p, "this command never ran: in a story with `with` lines, each command needs one right below it", "");
    p->line = line;
    p->waits_since = 0;
}

static void take_command(struct player *p, const char *text)
{
    refuse_waiting_command(p);
    (void)snprintf(p->command, sizeof p->command, "%s", text);
    if (strstr(p->story->text, "\n#> with ") != NULL)
        p->waits_since = p->line;
    else
        run_command(p, text);
}

static void take_values(struct player *p, const char *text)
{
    p->waits_since = 0;
    if (p->command[0] == '\0' || !takes_all(p->scenario, text)) {
        fail(p, "`with` needs a command above it, and $1, $2 .. in the scenario for its values", "");
        return;
    }
    save(p, with_values, text, "");
    run_command(p, p->command);
}

static void vary(struct player *p, const char *text)
{
    save(p, with_other_names, text, "");
    replay(p, " with other names");
    save(p, three_times_as_long, text, "");
    replay(p, " with all durations three times as long");
    save(p, as_it_is, text,
         "lock idle-lock central ttl 9h\nqueue idle-queue lease 9h\n"
         "table idle-table\n  as lock owner o token t until e\n  row 1 o none t 0 e 0s\n"
         "may crash idle-lock idle-queue idle-table\nat end: expect idle-table/1.o = none\n");
    replay(p, " beside idle services");
    save(p, as_it_is, text, "");
}

static void prints(struct player *p, const char *text)
{
    if (strstr(p->out, text) == NULL)
        fail(p, "it does not print: ", text);
}

static void does_not_print(struct player *p, const char *text)
{
    if (strstr(p->out, text) != NULL)
        fail(p, "it prints: ", text);
}

static void complains(struct player *p, const char *text)
{
    if (strstr(p->err, text) == NULL)
        fail(p, "it does not complain: ", text);
}

static void does_not_complain(struct player *p, const char *text)
{
    if (p->err[0] != '\0' && strstr(p->err, text) != NULL)
        fail(p, "it complains: ", text);
}

/* The `Next:` line only repeats the faults of a finding, so it does not count. */
static void matches(struct player *p, const char *text)
{
    regex_t pattern;
    bool found = false;
    if (regcomp(&pattern, text, REG_NOSUB) != 0) {
        fail(p, "this is no basic regular expression: ", text);
        return;
    }
    for (const char *line = p->out; *line != '\0' && !found; line = next_line(line)) {
        char *one = strndup(line, strcspn(line, "\n"));
        found = one != NULL && !begins_with(one, "Next") && regexec(&pattern, one, 0, NULL, 0) == 0;
        free(one);
    }
    regfree(&pattern);
    if (!found)
        fail(p, "no line matches: ", text);
}

static void writes(struct player *p, const char *text)
{
    const size_t n = strcspn(text, " ");
    char *path = strndup(text, n), *whole = read_whole(path == NULL ? "" : path);
    if (text[n] == '\0' || strstr(whole, text + n + 1) == NULL)
        fail(p, "it does not write this text to this file: ", text);
    free(whole);
    free(path);
}

/* A name that ends in a space takes a text. The tiers have been read when the story was found. */
static const struct directive {
    const char *name;
    void (*follow)(struct player *p, const char *text);
    bool needs_run;
} directives[] = {{"fencepost ", take_command, false},
                  {"with ", take_values, false},
                  {"prints ", prints, true},
                  {"does not print ", does_not_print, true},
                  {"matches ", matches, true},
                  {"complains ", complains, true},
                  {"does not complain ", does_not_complain, true},
                  {"silent", does_not_complain, true},
                  {"writes ", writes, true},
                  {"vary", vary, true},
                  {"slow", NULL, false},
                  {"nightly", NULL, false}};
enum { DIRECTIVES = sizeof directives / sizeof *directives };

static const struct directive *directive_of(const char *line)
{
    for (const struct directive *d = directives; d < directives + DIRECTIVES; d++) {
        const size_t n = strlen(d->name);
        if (begins_with(line, "#> ") && begins_with(line + 3, d->name) &&
            (d->name[n - 1] == ' ') == (line[3 + n] != '\0'))
            return d;
    }
    return NULL;
}

/* The scenario is replayed for an expectation that no command comes before. */
static void follow(struct player *p, const char *line)
{
    const struct directive *d = directive_of(line);
    if (d == NULL) {
        p->has_shown = true;
        fail(p, "unknown directive, or one without its text: ", line);
        printf("      expected `#> ` at the start of the line, and one of:");
        for (d = directives; d < directives + DIRECTIVES; d++)
            printf(" %s%s", d->name, d->name[strlen(d->name) - 1] == ' ' ? "TEXT," : ",");
        printf(" story TITLE\n");
        return;
    }
    if (d->needs_run)
        refuse_waiting_command(p);
    if (d->needs_run && p->out == NULL)
        replay(p, "");
    if (d->follow != NULL)
        d->follow(p, line + 3 + strlen(d->name));
}

static void follow_all(void *player)
{
    struct player *p = player;
    if (p->story->title[0] == '\0')
        fail(p, "a story needs a title: a `scenario` line, or `#> story TITLE` above it", "");
    save(p, as_it_is, NULL, "");
    for (const char *at = p->story->text; *at != '\0'; at = next_line(at), p->line++) {
        char line[LINE_BYTES];
        const int n = snprintf(line, sizeof line, "%.*s", (int)strcspn(at, "\n"), at);
        if (strstr(line, "#>") == NULL && !begins_with(line + strspn(line, " \t"), "# >"))
            continue;
        if (n >= LINE_BYTES || line[n - 1] == ' ')
            fail(p, "this directive is too long, or ends with a space", "");
        follow(p, line);
    }
    refuse_waiting_command(p);
    if (p->out == NULL)
        replay(p, "");
}

static int remove_entry(const char *path, const struct stat *status, int kind, struct FTW *place)
{
    (void)status, (void)kind, (void)place;
    return remove(path);
}

void story_play(void)
{
    const struct story *story = (const struct story *)test_running();
    const char *program = getenv("FENCEPOST"), *temporary = getenv("TMPDIR"), *expression;
    struct player p = {.story = story, .line = story->test.line, .scenario = without_directives(story->text)};
    char tree[PATH_MAX], folder[PATH_MAX];
    (void)snprintf(folder, sizeof folder, "%s/story-XXXXXX",
                   temporary != NULL && *temporary != '\0' ? temporary : "/tmp");
    ASSERT(realpath(program != NULL ? program : "build/fencepost", p.program) != NULL);
    ASSERT(getcwd(tree, sizeof tree) != NULL && mkdtemp(folder) != NULL);
    if (chdir(folder) != 0 || symlink(tree, "tree") != 0)
        fail(&p, "cannot work in ", folder);
    else if (test_asserts(follow_all, &p, &expression))
        fail(&p, "assertion failed: ", expression);
    ASSERT(chdir(tree) == 0 && nftw(folder, remove_entry, 16, FTW_PHYS | FTW_DEPTH) == 0);
    free(p.scenario);
    free(p.out);
    free(p.err);
}
