/* SPDX-License-Identifier: MIT
 *
 * encoding.c - decodes text files, and edits them in their own encoding. See encoding.h.
 *
 * An edit gives a line and column of the decoded text, where a column is a byte of UTF-8. file_edited() walks the
 * original code units, and counts the position that each has after decoding. It copies the units outside the edits
 * unchanged, and encodes only the new text. So pass_unit() must count lines as normalize() produces them.
 */
#include "scenarios/src/files/encoding.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define BYTE_ORDER_MARK 0xFEFF
#define NOT_UTF8 0xFF

struct encoding {
    size_t width; /* bytes in a code unit */
    bool big_endian;
};

static uint32_t unit_at(const char *p, const struct encoding *e)
{
    uint32_t unit = 0;
    for (size_t i = 0; i < e->width; i++)
        unit = unit << 8 | (unsigned char)p[e->big_endian ? i : e->width - 1 - i];
    return unit;
}

static bool is_ascii_text(uint32_t unit) { return unit >= '\t' && unit <= '~'; }

/* NULL: UTF-8. Without a byte order mark the first character decides, since a scenario begins with ASCII. */
static const struct encoding *detect(const char *bytes, size_t n)
{
    static const struct encoding wide[] = {{4, false}, {4, true}, {2, false}, {2, true}};
    for (size_t i = 0; i < sizeof wide / sizeof *wide; i++) {
        uint32_t first = n < wide[i].width ? 0 : unit_at(bytes, &wide[i]);
        if (first == BYTE_ORDER_MARK || is_ascii_text(first))
            return &wide[i];
    }
    return NULL;
}

static size_t put_utf8(unsigned char *out, uint32_t code)
{
    static const unsigned char lead[] = {0, 0, 0xC0, 0xE0, 0xF0};
    if (code > 0x10FFFF) {
        *out = NOT_UTF8;
        return 1;
    }
    size_t length = code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4;
    for (size_t i = length - 1; i > 0; i--, code >>= 6)
        out[i] = (unsigned char)(0x80 | (code & 0x3F));
    out[0] = (unsigned char)(lead[length] | code);
    return length;
}

/* Converts UTF-16 or UTF-32. Two bytes of input give at most three of output. NULL: no memory. */
static char *to_utf8(const char *in, size_t *n, const struct encoding *e)
{
    unsigned char *out = calloc(*n / 2 * 3 + 2, 1);
    size_t at = 0, length = 0;
    if (out == NULL)
        return NULL;
    for (; at + e->width <= *n; at += e->width) {
        uint32_t code = unit_at(in + at, e), next = at + 2 * e->width <= *n ? unit_at(in + at + e->width, e) : 0;
        if (code >= 0xD800 && code < 0xDC00 && next >= 0xDC00 && next < 0xE000) { /* a surrogate pair */
            code = 0x10000 + ((code - 0xD800) << 10) + (next - 0xDC00);
            at += e->width;
        }
        length += put_utf8(out + length, code);
    }
    if (at < *n)
        out[length++] = NOT_UTF8;
    *n = length;
    return (char *)out;
}

/* A lone CR ends lines only if the first line ends with one. In other files most tools do not count it as a line
 * end, so it could hide a statement inside a comment. */
static bool cr_ends_lines(const char *text, size_t n)
{
    size_t i = 0;
    while (i < n && text[i] != '\r' && text[i] != '\n')
        i++;
    while (i < n && text[i] == '\r')
        i++;
    return i == n || text[i] != '\n';
}

static size_t normalize(char *text, size_t n)
{
    bool cr = cr_ends_lines(text, n);
    size_t at = 0, length = 0;
    while (n - at >= 3 && memcmp(text + at, "\xEF\xBB\xBF", 3) == 0)
        at += 3;
    for (; at < n; at++) {
        char c = text[at];
        if (c == '\r' && cr && (at + 1 == n || text[at + 1] != '\n'))
            c = '\n';
        while (c == '\n' && length > 0 && text[length - 1] == '\r')
            length--;
        text[length++] = c;
    }
    return length;
}

char *file_decoded(const char *bytes, size_t *n)
{
    const struct encoding *e = detect(bytes, *n);
    char *text = e != NULL ? to_utf8(bytes, n, e) : malloc(*n + 1);
    if (text != NULL && e == NULL)
        memcpy(text, bytes, *n);
    if (text != NULL)
        *n = normalize(text, *n);
    return text;
}

enum file_problem file_read_text(const char *path, char **bytes, size_t *n, int *error)
{
    enum file_problem problem = file_read(path, bytes, n, error);
    if (problem != FILE_OK)
        return problem;
    char *saved = *bytes;
    *bytes = file_decoded(saved, n);
    free(saved);
    return *bytes == NULL ? FILE_NO_MEMORY : FILE_OK;
}

/* --- editing a file as it was saved -------------------------------------------------------------------- */

struct editing {
    const char *in;
    size_t n, at;
    struct encoding e;
    char *out;
    size_t length;
    uint32_t line, column; /* of the unit at `at`, as the lexer counts them */
    bool cr;               /* a lone CR ends a line */
    const char *line_end;  /* as the file's first line has it */
};

static uint32_t unit_ahead(const struct editing *x, size_t units)
{
    return x->at + (units + 1) * x->e.width <= x->n ? unit_at(x->in + x->at + units * x->e.width, &x->e) : 0;
}

static void find_line_end(struct editing *x)
{
    size_t i = 0, crs = 0;
    while (unit_ahead(x, i) != '\r' && unit_ahead(x, i) != '\n' && (i + 1) * x->e.width <= x->n)
        i++;
    while (unit_ahead(x, i + crs) == '\r')
        crs++;
    x->cr = crs > 0 && unit_ahead(x, i + crs) != '\n';
    x->line_end = x->cr ? "\r" : crs > 0 ? "\r\n" : "\n";
}

/* Advances by one code unit, and outputs it if `copy`. Each half of a surrogate pair counts as two bytes of UTF-8. */
static void pass_unit(struct editing *x, bool copy)
{
    unsigned char utf8[4];
    uint32_t unit = unit_ahead(x, 0);
    bool half = x->e.width == 2 && unit >= 0xD800 && unit < 0xE000;
    x->column += x->e.width == 1 ? 1 : half ? 2 : (uint32_t)put_utf8(utf8, unit);
    if (unit == '\n' || (unit == '\r' && x->cr && unit_ahead(x, 1) != '\n')) {
        x->line++;
        x->column = 1;
    }
    memcpy(x->out + x->length, x->in + x->at, x->e.width);
    x->length += copy ? x->e.width : 0;
    x->at += x->e.width;
}

static void pass_byte_order_marks(struct editing *x)
{
    size_t units = x->e.width == 1 ? 3 : 1;
    while (x->e.width == 1 ? x->n - x->at >= 3 && memcmp(x->in + x->at, "\xEF\xBB\xBF", 3) == 0
                           : unit_ahead(x, 0) == BYTE_ORDER_MARK)
        for (size_t i = 0; i < units; i++)
            pass_unit(x, true);
    x->column = 1;
}

static void put_unit(struct editing *x, uint32_t unit)
{
    for (size_t i = 0; i < x->e.width; i++)
        x->out[x->length++] = (char)(unit >> 8 * (x->e.big_endian ? x->e.width - 1 - i : i) & 0xFF);
}

/* Writes the first character of valid UTF-8, and returns what follows it. */
static const char *put_character(struct editing *x, const char *text)
{
    uint32_t code = (unsigned char)*text++;
    if (x->e.width > 1 && code >= 0xC0)
        for (code &= code >= 0xF0 ? 0x07 : code >= 0xE0 ? 0x0F : 0x1F; (*text & 0xC0) == 0x80; text++)
            code = code << 6 | (uint32_t)(*text & 0x3F);
    if (x->e.width == 2 && code >= 0x10000) {
        put_unit(x, 0xD800 + ((code - 0x10000) >> 10));
        code = 0xDC00 + (code & 0x3FF);
    }
    put_unit(x, code);
    return text;
}

static bool is_before_end(const struct editing *x, const struct text_edit *edit)
{
    uint32_t unit = unit_ahead(x, 0);
    if (x->line != edit->line)
        return x->line < edit->line;
    return x->column < edit->column + edit->length && unit != '\r' && unit != '\n';
}

static void apply(struct editing *x, const struct text_edit *edit)
{
    while (x->at + x->e.width <= x->n && is_before_end(x, edit))
        pass_unit(x, x->line < edit->line || x->column < edit->column);
    for (const char *c = edit->text; *c != '\0';) {
        for (const char *end = x->line_end; *c == '\n' && *end != '\0'; end++)
            put_unit(x, (uint32_t)*end);
        c = *c == '\n' ? c + 1 : put_character(x, c);
    }
}

char *file_edited(const char *bytes, size_t *n, const struct text_edits *edits)
{
    const struct encoding *wide = detect(bytes, *n);
    struct editing x = {.in = bytes, .n = *n, .e = wide != NULL ? *wide : (struct encoding){1, false}, .line = 1};
    size_t room = *n + 1;
    for (uint32_t i = 0; i < edits->n; i++)
        room += 2 * x.e.width * strlen(edits->row[i].text);
    x.out = calloc(room, 1);
    if (x.out == NULL)
        return NULL;
    find_line_end(&x);
    pass_byte_order_marks(&x);
    for (uint32_t i = 0; i < edits->n; i++)
        apply(&x, &edits->row[i]);
    memcpy(x.out + x.length, bytes + x.at, *n - x.at);
    *n = x.length + (*n - x.at);
    x.out[*n] = '\0';
    return x.out;
}

struct used_file file_read_used(const char *scenario_file, const char *name)
{
    char path[PLACE_BYTES];
    const char *slash = strrchr(scenario_file, '/');
    int folder = slash == NULL ? 0 : (int)(slash + 1 - scenario_file), error = 0;
    if (snprintf(path, sizeof path, "%.*s%s", folder, scenario_file, name) >= (int)sizeof path)
        return (struct used_file){.problem = "its path is too long"};
    struct used_file file = {0};
    enum file_problem problem = file_read_text(path, &file.text, &file.n, &error);
    if (problem == FILE_OK)
        return file;
    return (struct used_file){.problem = problem == FILE_NO_MEMORY ? NULL : file_problem_text(problem, error)};
}
