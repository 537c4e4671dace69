/* SPDX-License-Identifier: MIT
 *
 * json_errors.c - see json_errors.h.
 */
#include "reports/options/json_errors.h"

#include <stdlib.h>
#include <string.h>

#include "reports/options/front.h"
#include "reports/text/json.h"
#include "sim/base/arena.h"

struct kept_error {
    struct text file, message;
    uint32_t line, column;
    bool is_printed;
};

static struct {
    bool is_wanted, no_memory;
    struct kept_error *error;
    uint32_t n, capacity;
    struct text complaint;
} kept;

void json_errors_begin(void) { kept.is_wanted = true; }

void json_errors_keep(const char *file, uint32_t line, uint32_t column, const char *message)
{
    if (!kept.is_wanted)
        return;
    if (!LIST_ROOM(kept.error, kept.n, kept.capacity)) {
        kept.no_memory = true;
        return;
    }
    struct kept_error *e = &kept.error[kept.n++];
    *e = (struct kept_error){.line = line, .column = column};
    text_add(&e->file, file);
    text_add(&e->message, message);
    kept.no_memory |= e->file.failed || e->message.failed;
}

void json_errors_keep_complaint(const char *message)
{
    if (!kept.is_wanted)
        return;
    text_clear(&kept.complaint);
    text_add(&kept.complaint, message);
}

static void add_error(struct text *t, const char *file, uint32_t line, uint32_t column, struct text *message)
{
    JSON_BEGIN(t, "file", file);
    json_number_or_null(t, "line", line > 0, line);
    json_number_or_null(t, "column", line > 0 && column > 0, column);
    JSON_FIELDS(t, "message", message);
    text_char(t, '}');
}

void json_errors_add(struct text *t, const char *file)
{
    bool is_open = false;
    t->failed |= kept.no_memory;
    for (uint32_t i = 0; i < kept.n; i++) {
        struct kept_error *e = &kept.error[i];
        if (e->is_printed || (file != NULL && strcmp(text_c(&e->file), file) != 0))
            continue;
        if (!is_open)
            json_open(t, "errors", '[');
        is_open = true;
        add_error(t, text_c(&e->file), e->line, e->column, &e->message);
        e->is_printed = true;
    }
    if (is_open)
        text_char(t, ']');
}

/* Adds the JSON line for a file's errors. With a NULL file, it holds the last message that had no place. */
static void add_line(struct text *t, const char *file)
{
    struct text line = {0};
    JSON_BEGIN(&line, "v", 1, "file", file, "status", STATUS_WRONG);
    if (file != NULL) {
        json_errors_add(&line, file);
    } else {
        json_open(&line, "errors", '[');
        add_error(&line, NULL, 0, 0, &kept.complaint);
        text_char(&line, ']');
    }
    text_add(&line, "}\n");
    SAY(t, "{}", line);
}

void json_errors_end(struct text *t, int status)
{
    if (status == STATUS_WRONG) {
        t->failed |= kept.no_memory || kept.complaint.failed;
        if (kept.n == 0 && kept.complaint.n > 0)
            add_line(t, NULL);
        for (uint32_t i = 0; i < kept.n; i++)
            if (!kept.error[i].is_printed)
                add_line(t, text_c(&kept.error[i].file));
    }
    for (uint32_t i = 0; i < kept.n; i++) {
        text_free(&kept.error[i].file);
        text_free(&kept.error[i].message);
    }
    free(kept.error);
    text_free(&kept.complaint);
    memset(&kept, 0, sizeof kept);
}
