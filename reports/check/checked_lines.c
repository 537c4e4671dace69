/* SPDX-License-Identifier: MIT
 *
 * checked_lines.c - finds the lines of a fix in the user's file.
 *
 * The fix of `check` is a copy of the file with more lines, which the reader never sees. A "filter" is the `[today]`
 * that limits a line to some cases.
 */
#include <string.h>

#include "reports/check/checked.h"
#include "reports/text/template.h"

const char *after_filter(const char *line)
{
    line += strspn(line, " \t");
    if (*line == '[' && strchr(line, ']') != NULL)
        line = strchr(line, ']') + 1;
    return line + strspn(line, " \t");
}

struct text unfiltered_line(const struct scenario *s, uint32_t line)
{
    struct text whole = {0};
    size_t n = 0;
    const char *source = scenario_line(s, line, &n);
    if (source != NULL)
        text_bytes(&whole, source, n);
    struct text t = PHRASE("{}", after_filter(text_c(&whole)));
    text_done(&t, &whole);
    return t;
}

static bool line_reads(const struct scenario *s, uint32_t line, const char *words)
{
    struct text t = unfiltered_line(s, line);
    const bool same = strcmp(text_c(&t), words) == 0;
    text_free(&t);
    return same;
}

/* Maps a line number of the fixed copy to the user's file. The nth line with a given text in the copy is the nth
 * such line in the file. A line that the fix added maps to the line above it. */
uint32_t users_line(const struct checked *k, uint32_t line)
{
    uint32_t found = 0;
    for (; line > 0 && found == 0; line--) {
        struct text words = unfiltered_line(k->fix.scenario, line);
        uint32_t nth = 0;
        for (uint32_t i = 1; i <= line; i++)
            nth += line_reads(k->fix.scenario, i, text_c(&words));
        for (uint32_t i = 1; i <= line && found == 0; i++)
            if (line_reads(k->design[k->shown].written, i, text_c(&words)) && --nth == 0)
                found = i;
        text_free(&words);
    }
    return found;
}
