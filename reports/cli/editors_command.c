/* SPDX-License-Identifier: MIT
 *
 * editors_command.c - `fencepost editors -o DIR`: a package for Vim, and an extension for VS Code.
 *
 * The files are those of reports/cli/editors. A gap such as {{keyword}} becomes the words of that class, and
 * {{version}} the program's version.
 */
#include "reports/cli/editors/word_classes.h"
#include "reports/embedded.h"
#include "reports/options/front.h"
#include "reports/options/tables.h"
#include "reports/text/template.h"

#include <string.h>

static const struct {
    const char *name;
    const unsigned char *text;
} files[] = {
    {"vim/compiler/fence.vim", embedded_vim_compiler},
    {"vim/ftdetect/fence.vim", embedded_vim_ftdetect},
    {"vim/ftplugin/fence.vim", embedded_vim_ftplugin},
    {"vim/syntax/fence.vim", embedded_vim_syntax},
    {"vscode/fence.tmLanguage.json", embedded_vscode_grammar},
    {"vscode/language-configuration.json", embedded_vscode_language},
    {"vscode/package.json", embedded_vscode_package},
};

static const char *const gap_of[WORD_CLASSES] = {
    [CLASS_FAULT] = "{{fault}}",    [CLASS_STATEMENT] = "{{statement}}", [CLASS_SAFEGUARD] = "{{safeguard}}",
    [CLASS_RULE] = "{{rule}}",      [CLASS_ERROR] = "{{error}}",         [CLASS_PROTOCOL] = "{{protocol}}",
    [CLASS_KEYWORD] = "{{keyword}}"};

/* Fills the gap at the start of the text, and returns its length. */
static size_t fill_gap(struct text *t, const char *text, const char *version)
{
    static const char version_gap[] = "{{version}}";
    for (int c = 0; c < WORD_CLASSES; c++) {
        if (strncmp(text, gap_of[c], strlen(gap_of[c])) == 0) {
            word_class_pattern(t, (enum word_class)c);
            return strlen(gap_of[c]);
        }
    }
    ASSERT(strncmp(text, version_gap, strlen(version_gap)) == 0);
    SAY(t, "{}[?.0]", version, strchr(version, '.') == strrchr(version, '.')); /* VS Code wants three numbers */
    return strlen(version_gap);
}

static void fill(struct text *t, const char *text, const char *version)
{
    for (const char *gap = strstr(text, "{{"); gap != NULL; gap = strstr(text, "{{")) {
        text_bytes(t, text, (size_t)(gap - text));
        text = gap + fill_gap(t, gap, version);
    }
    text_add(t, text);
}

int command_editors(const struct options *o)
{
    if (o->output == NULL || o->output[0] == '\0' || o->n_operands > 0) {
        front_complain("editors takes only a folder to write to: fencepost editors -o DIR");
        return STATUS_WRONG;
    }
    int status = STATUS_GOOD;
    for (size_t i = 0; i < sizeof files / sizeof *files && status == STATUS_GOOD; i++) {
        struct text t = {0};
        fill(&t, (const char *)files[i].text, o->tables->version);
        status = front_write(o->output, files[i].name, &t);
        text_free(&t);
    }
    return status;
}
