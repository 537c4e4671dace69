/* SPDX-License-Identifier: MIT
 *
 * completion.c - see completion.h.
 */
#include "reports/cli/completion.h"

#include "reports/cli/usage.h"
#include "reports/embedded.h"
#include "reports/options/front.h"
#include "reports/text/template.h"

#include "scenarios/src/language/scenario.h"

#include <string.h>

const char *const completion_shell[SHELLS] = {"bash", "zsh", "fish"};

/* Puts a backslash before each backslash and each character of `special`. */
static struct text escaped(const char *string, const char *special)
{
    struct text t = {0};
    for (; *string != '\0'; string++) {
        if (*string == '\\' || strchr(special, *string) != NULL)
            text_char(&t, '\\');
        text_char(&t, *string);
    }
    return t;
}

static void add_commands(struct text *t, const struct tables *tables, void (*add)(struct text *, const struct usage *))
{
    for (uint32_t i = 0; i < tables->n_commands; i++) {
        const struct usage u = usage_of(tables, &tables->command[i]);
        add(t, &u);
    }
}

/* What the command calls this list of words. NULL: it has no use for it. */
static const char *list_name(const struct usage *u, const struct placeholder *p)
{
    for (uint32_t i = 0; i < u->n_options; i++)
        if (u->option[i].value.what == p)
            return u->option[i].value.list;
    return u->operands.what == p ? u->operands.list : NULL;
}

/* The list of commands, and then each list of words that a command takes. */
static void add_lists(struct text *t, const struct tables *tables,
                      void (*add)(struct text *, const char *name, const struct word_list *))
{
    struct word_list words = {.n = 0};
    for (uint32_t i = 0; i < tables->n_commands; i++)
        word_list_add(&words, tables->command[i].name, tables->command[i].sentence);
    word_list_add(&words, "help", "show a command's options; `help all` lists every command");
    add(t, "command", &words);
    for (const struct placeholder *p = placeholder_table; p < placeholder_table + PLACEHOLDERS; p++) {
        for (uint32_t i = 0; p->kind == TAKES_WORDS && i < tables->n_commands; i++) {
            const struct usage u = usage_of(tables, &tables->command[i]);
            if (list_name(&u, p) == NULL)
                continue;
            placeholder_words(p, u.command->bit, &words);
            add(t, list_name(&u, p), &words);
            if (!p->by_command)
                break;
        }
    }
}

/* --- bash ------------------------------------------------------------------------------------------- */

static void bash_command(struct text *t, const struct usage *u)
{
    SAY(t, "    {})\n        options='", u->command->name);
    for (uint32_t i = 0; i < u->n_options; i++)
        SAY(t, "[? ]{}", i > 0, u->option[i].name);
    SAY(t, "'\n[        operands={}\n]        case $2 in\n", u->operands.list);
    for (const struct usage_option *o = u->option; o < u->option + u->n_options; o++)
        if (o->value.word != NULL)
            SAY(t, "        [-{} \\| ]{}) value={} ;;\n", o->letter, o->name, o->value.list);
    text_add(t, "        esac\n        ;;\n");
}

static void bash_list(struct text *t, const char *name, const struct word_list *words)
{
    SAY(t, "    {}) printf '{}'", name, "%s\\n");
    for (uint32_t i = 0; i < words->n; i++)
        SAY(t, " {}", words->word[i].name);
    text_add(t, " ;;\n");
}

static void bash_script(struct text *t, const struct tables *tables)
{
    text_add(t, "\n# What command $1 takes, and, as $value, what its option $2 takes.\n_fencepost_on()\n{\n"
                "    case $1 in\n");
    add_commands(t, tables, bash_command);
    text_add(t, "    esac\n}\n\n# The words of list $1, one a line.\n_fencepost_words()\n{\n    case $1 in\n");
    add_lists(t, tables, bash_list);
    text_add(t, "    esac\n}\n");
    text_bytes(t, (const char *)embedded_completion_bash, embedded_completion_bash_n);
}

/* --- zsh -------------------------------------------------------------------------------------------- */

#define CONTINUED " \\\\\n        " /* in a template: the shell command goes on in the next line */

/* ":SAFEGUARD:_fencepost_safeguard". A blank as the action names the value and offers nothing. */
static struct text zsh_value(const struct usage_value *v)
{
    static const char *const builtin[TAKES_KINDS] = {
        [TAKES_ANY] = " ", [TAKES_FILE] = "_files", [TAKES_FOLDER] = "_files -/"};
    return PHRASE(":{}:[{}|_fencepost_{}]", escaped(v->word, ":"), builtin[v->what->kind], v->list);
}

/* An option with a value can be repeated, and the value can be part of the same word. */
static struct text zsh_option(const struct usage_option *o, bool is_short)
{
    struct text help = PHRASE("\\[{}\\]", escaped(o->sentence, "]"));
    if (o->value.word != NULL)
        return PHRASE("*[?-{}+|{}=]{}{}", is_short, o->letter, o->name, help, zsh_value(&o->value));
    return PHRASE("[(-{} {})][?-{}|{}]{}", o->letter, o->name, is_short, o->letter, o->name, help);
}

static void zsh_command(struct text *t, const struct usage *u)
{
    SAY(t, "\n_fencepost_on_{}() \\{\n    _arguments -S :", u->command->name);
    for (const struct usage_option *o = u->option; o < u->option + u->n_options; o++) {
        if (o->letter[0] != '\0')
            SAY(t, CONTINUED "{:shell}", zsh_option(o, true));
        SAY(t, CONTINUED "{:shell}", zsh_option(o, false));
    }
    if (u->operands.word != NULL)
        SAY(t, CONTINUED "{:shell}", PHRASE("*{}", zsh_value(&u->operands)));
    text_add(t, "\n}\n");
}

static void zsh_list(struct text *t, const char *name, const struct word_list *words)
{
    SAY(t, "\n_fencepost_{}() \\{\n    local -a found=(", name);
    for (const struct word_meaning *w = words->word; w < words->word + words->n; w++)
        SAY(t, "\n        {:shell}", PHRASE("{}[:{}]", escaped(w->name, ":"), escaped(w->sentence, "")));
    SAY(t, "\n    )\n    _describe {} found\n}\n", name);
}

/* zsh calls the whole file as a function, so the part that does the work comes last. */
static void zsh_script(struct text *t, const struct tables *tables)
{
    add_commands(t, tables, zsh_command);
    add_lists(t, tables, zsh_list);
    text_bytes(t, (const char *)embedded_completion_zsh, embedded_completion_zsh_n);
}

/* --- fish ------------------------------------------------------------------------------------------- */

static struct text fish_offers(const struct usage_value *v)
{
    if (v->word == NULL || v->what->kind == TAKES_ANY)
        return (struct text){0};
    return PHRASE(" -a '([?__fish_complete_directories|__fencepost_{}])'", v->what->kind == TAKES_FOLDER, v->list);
}

static void fish_command(struct text *t, const struct usage *u)
{
    struct text start = PHRASE("complete -c fencepost -n '__fencepost_on {}'", u->command->name);
    text_char(t, '\n');
    for (const struct usage_option *o = u->option; o < u->option + u->n_options; o++) {
        SAY(t, "{}[ -s {}] -l {}", &start, o->letter, o->name + strlen("--"));
        if (o->value.word != NULL)
            SAY(t, "[? -r -F| -x{}]", o->value.what->kind == TAKES_FILE, fish_offers(&o->value));
        SAY(t, " -d '{}'\n", escaped(o->sentence, "'"));
    }
    SAY(t, "[{}{}\n]", start, fish_offers(&u->operands));
}

static void fish_list(struct text *t, const char *name, const struct word_list *words)
{
    SAY(t, "\nfunction __fencepost_{}\n    printf '{}'", name, "%s\\t%s\\n");
    for (const struct word_meaning *w = words->word; w < words->word + words->n; w++)
        SAY(t, CONTINUED "'{}' '{}'", escaped(w->name, "'"), escaped(w->sentence, "'"));
    text_add(t, "\nend\n");
}

static void fish_script(struct text *t, const struct tables *tables)
{
    text_bytes(t, (const char *)embedded_completion_fish, embedded_completion_fish_n);
    add_commands(t, tables, fish_command);
    add_lists(t, tables, fish_list);
}

/* --- the command ------------------------------------------------------------------------------------ */

static void (*const script_of[SHELLS])(struct text *, const struct tables *) = {bash_script, zsh_script, fish_script};

int command_completion(const struct options *o)
{
    const char *shell = o->operand[0];
    if (o->n_operands > 1) {
        front_complain("completion takes one shell, not '%s' too", o->operand[1]);
        return STATUS_WRONG;
    }
    for (int i = 0; i < SHELLS; i++) {
        if (strcmp(shell, completion_shell[i]) != 0)
            continue;
        struct text t = front_report(1);
        text_add(&t, script_of[i] == zsh_script ? "#compdef fencepost\n" : "");
        SAY(&t, "# fencepost {}, completion for {}: written by `fencepost completion {}`, from its tables.\n",
            o->tables->version, shell, shell);
        script_of[i](&t, o->tables);
        int status = front_put(&t);
        text_free(&t);
        return status;
    }
    const char *near = nearest_word(shell, strlen(shell), completion_shell, SHELLS);
    front_complain("no completion for '%s'; choose bash, zsh or fish%s%s%s", shell,
                   near != NULL ? "; did you mean '" : "", near != NULL ? near : "", near != NULL ? "'?" : "");
    return STATUS_WRONG;
}
