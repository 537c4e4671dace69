/* SPDX-License-Identifier: MIT
 *
 * lesson_key.c - see lesson_key.h.
 */
#include "reports/site/lesson_key.h"

#include <stdlib.h>
#include <string.h>

#include "reports/site/report.h"
#include "reports/verdict/problem.h"
#include "scenarios/src/files/encoding.h"

#define BESIDE_BYTES_MAX (UINT32_C(1) << 20) /* ample for a lesson's text or key */

void lesson_beside(struct text *t, const char *path, const char *ending)
{
    static const char scenario[] = ".fence";
    size_t n = strlen(path), tail = sizeof scenario - 1;
    text_bytes(t, path, n > tail && strcmp(path + n - tail, scenario) == 0 ? n - tail : n);
    text_add(t, ending);
}

int lesson_read_beside(const char *path, const char *ending, char **bytes, size_t *n)
{
    struct text name = {0};
    int error = 0, status = STATUS_GOOD;
    *bytes = NULL;
    *n = 0;
    lesson_beside(&name, path, ending);
    enum file_problem problem = name.failed ? FILE_NO_MEMORY : file_read_text(text_c(&name), bytes, n, &error);
    bool large = problem == FILE_OK && *n > BESIDE_BYTES_MAX;
    if (problem != FILE_OK && problem != FILE_MISSING)
        status = front_complain_file(text_c(&name), problem, error);
    if (large) {
        front_complain("%s: too large: a lesson's text or key may have at most %u bytes; this has %zu", text_c(&name),
                       BESIDE_BYTES_MAX, *n);
        status = STATUS_WRONG;
    }
    if (problem != FILE_OK || large) {
        free(*bytes);
        *bytes = NULL;
    }
    text_free(&name);
    return status;
}

void mended_free(struct mended *m)
{
    run_free(m->run);
    scenario_free(m->l.scenario);
    text_free(&m->source);
    text_free(&m->line);
}

/* The first line of the key. */
static void take_key(struct text *t, const char *key, size_t n)
{
    const char *end = memchr(key, '\n', n);
    n = end == NULL ? n : (size_t)(end - key);
    text_bytes(t, key, n);
}

static void replace_line(struct mended *m, const struct loaded *l)
{
    size_t n = 0, indent = 0;
    const char *line = problem_source_line(l->bytes, l->file.n, scenario_change(l->scenario), &n);
    ASSERT(line != NULL);
    while (indent < n && line[indent] == ' ')
        indent++;
    text_bytes(&m->source, l->bytes, (size_t)(line - l->bytes) + indent);
    text_bytes(&m->source, m->line.n > 0 ? m->line.bytes : "", m->line.n);
    text_bytes(&m->source, line + n, l->file.n - (size_t)(line + n - l->bytes));
}

bool lesson_with_line(struct mended *m, const struct loaded *l, const char *path, const struct options *o,
                      struct diags *diags)
{
    replace_line(m, l);
    *diags = (struct diags){.no_memory = m->source.failed};
    if (!m->source.failed)
        m->l.scenario = scenario_parse_using(m->source.bytes, m->source.n, path, o->setting, o->n_settings,
                                             file_read_used, diags);
    m->l.file = l->file;
    m->l.file.scenario = m->l.scenario;
    m->l.file.source = m->l.bytes = m->source.bytes;
    m->l.file.n = m->source.n;
    m->l.file.path = path;
    return m->l.scenario != NULL;
}

/* Plays the mended case. A key that does not fix it gives STATUS_FAILED, as a failed expectation does. */
static int play_mended(struct mended *m, const struct loaded *l, const struct options *o, const char *path)
{
    static struct diags diags;
    int status = STATUS_GOOD;
    struct text name = {0};
    lesson_beside(&name, path, ".key");
    (void)lesson_with_line(m, l, text_c(&name), o, &diags);
    /* One line replaces one line, so the errors have the line numbers of the original file. */
    if (m->l.scenario == NULL && !diags.no_memory)
        front_complain("%s: with this line in the place of line %u of %s:", text_c(&name),
                       (unsigned)scenario_change(l->scenario), path);
    if (m->l.scenario == NULL)
        status = front_complain_diags(&m->l, path, &diags);
    else
        m->run = report_play(&m->l, (uint32_t)scenario_to_mend(l->scenario), &status);
    if (m->run != NULL && !(m->run->as_expected && m->run->verdict == VERDICT_HOLDS)) {
        front_complain("%s: this line does not fix case %s", text_c(&name), m->run->c->name);
        status = STATUS_FAILED;
    }
    m->l.file.path = path;
    text_done(&m->source, &name);
    return status;
}

int lesson_mend(struct mended *m, const struct loaded *l, const struct options *o, const char *path)
{
    char *key;
    size_t n;
    int status = lesson_read_beside(path, ".key", &key, &n);
    if (key == NULL)
        return status;
    take_key(&m->line, key, n);
    free(key);
    (void)text_c(&m->line); /* adds the terminating NUL, which can fail */
    if (m->line.failed)
        return front_no_memory();
    return play_mended(m, l, o, path);
}
