/* SPDX-License-Identifier: MIT
 *
 * export_tap.c - TAP 13, the latest version that every harness takes.
 *
 *     TAP version 13
 *     1..2
 *     ok 1 - paused.fence fenced
 *     not ok 2 - paused.fence advisory
 *       ---
 *       message: "..."
 *       ...
 *
 * The block below a failure is YAML: its strings are JSON's, which YAML takes, and what has several lines is a literal
 * block. For `prove`, its first line has no leading blanks, and it has no empty lines.
 */
#include "reports/export/export.h"
#include "reports/export/export_run.h"
#include "reports/text/template.h"

#include <string.h>

/* `#` would begin a directive. */
static void description(struct text *t, const char *string)
{
    struct text shown = {0};
    text_shown(&shown, string);
    for (size_t i = 0; i < shown.n; i++) {
        if (shown.bytes[i] == '#' || shown.bytes[i] == '\\')
            text_char(t, '\\');
        text_char(t, shown.bytes[i]);
    }
    text_done(t, &shown);
}

static void key(struct text *t, const char *name, const char *value)
{
    if (value == NULL)
        return;
    SAY(t, "  {}: {:json}\n", name, value);
}

static void block(struct text *t, const char *name, const char *lines)
{
    if (lines == NULL || lines[0] == '\0')
        return;
    SAY(t, "  {}: |\n", name);
    lines += strspn(lines, " \n");
    while (*lines != '\0') {
        size_t n = strcspn(lines, "\n");
        text_add(t, "    ");
        text_bytes(t, lines, n);
        text_char(t, '\n');
        lines += n + strspn(lines + n, "\n");
    }
}

void tap_point(struct text *t, const struct test_point *point, uint64_t n)
{
    struct text raw = PHRASE("[?ok|not ok] {} - ", point->status == STATUS_GOOD, n);
    description(&raw, point->file);
    text_add(&raw, point->name != NULL ? " " : "");
    description(&raw, point->name != NULL ? point->name : "");
    text_char(&raw, '\n');
    if (point->status != STATUS_GOOD) {
        text_add(&raw, "  ---\n");
        key(&raw, "message", point->message);
        key(&raw, "severity", point->status == STATUS_WRONG ? "error" : "fail");
        key(&raw, "again", point->again);
        block(&raw, "detail", point->detail);
        text_add(&raw, "  ...\n");
    }
    if (point->severity != SEVERITY_NONE)
        SAY(&raw, "# severity: {}\n", severity_name[point->severity]);
    if (point->warns)
        SAY(&raw, "[# {:shown}\n]", point->message);
    export_plain(t, &raw);
}

void tap_whole(struct text *t, struct text *points, uint64_t n)
{
    SAY(t, "TAP version 13\n1..{}\n{}", n, points);
    text_free(points);
}

void tap_bail_out(struct text *t, const char *why) { SAY(t, "TAP version 13\nBail out! {}\n", why); }
