/* SPDX-License-Identifier: MIT
 *
 * template.c - see template.h. A template is read once, from left to right. A choice in brackets is written as it is
 * read, and taken back if one of its gaps was empty.
 */
#include "reports/text/template.h"

#include <string.h>

#include "reports/text/html.h"
#include "reports/text/line.h"

#define NESTING_MAX 6
#define GAP_MAX 96 /* bytes between the braces */

#define ARG(kind, member, v) ((struct template_arg){kind, {.member = (v)}, NULL})
struct template_arg template_string(const char *v) { return ARG(FILL_STRING, pointer, v); }
struct template_arg template_signed(int64_t v) { return ARG(FILL_SIGNED, number, (uint64_t)v); }
struct template_arg template_unsigned(uint64_t v) { return ARG(FILL_UNSIGNED, number, v); }
struct template_arg template_value(struct value v) { return ARG(FILL_VALUE, value, v); }
struct template_arg template_text(const struct text *v) { return ARG(FILL_TEXT, text, *v); }
struct template_arg template_owned(struct text v) { return ARG(FILL_OWNED, text, v); }
struct template_arg template_plan(const struct sim_plan *v) { return ARG(FILL_PLAN, pointer, v); }
struct template_arg template_record(const struct record *v) { return ARG(FILL_RECORD, pointer, v); }
struct template_arg template_vocabulary(struct vocabulary v) { return ARG(FILL_VOCABULARY, vocabulary, v); }
struct template_arg template_same(struct template_arg v) { return v; }

struct template_arg template_named(const char *name, struct template_arg v)
{
    v.name = name;
    return v;
}

struct filling {
    struct text *t;
    const struct template_arg *args, *next;
    const struct sim_plan *plan;
    const struct record *record[2];
    struct vocabulary vocabulary;
};

struct bracket {
    size_t start;     /* the length of the output when the bracket opened */
    bool conditional; /* [?...]: empty gaps do not matter */
    bool skipping;    /* the current choice is left out */
    bool decided;     /* all later choices are left out */
};

/* --- gaps that take an argument ---------------------------------------------------------------- */

/* Consumes the next positional argument. After the last, it returns the FILL_END marker. */
static const struct template_arg *take(struct filling *f)
{
    while (f->next->name != NULL || f->next->type == FILL_PLAN || f->next->type == FILL_RECORD ||
           f->next->type == FILL_VOCABULARY)
        f->next++;
    return f->next->type == FILL_END ? f->next : f->next++;
}

/* The argument of a gap whose name has n bytes. NULL: there is none, so the gap reads a record. */
static const struct template_arg *argument_of(struct filling *f, const char *name, size_t n)
{
    if (n == 0)
        return take(f);
    for (const struct template_arg *arg = f->args; arg->type != FILL_END; arg++)
        if (arg->name != NULL && strncmp(arg->name, name, n) == 0 && arg->name[n] == '\0')
            return arg;
    return NULL;
}

static uint64_t number(const struct template_arg *arg)
{
    ASSERT(arg->type == FILL_SIGNED || arg->type == FILL_UNSIGNED);
    return arg->as.number;
}

/* The add_ functions that return bool return false for none and NONE16, which print a word but count as empty. */
static bool add_name(const struct filling *f, name_id name)
{
    ASSERT(f->plan != NULL);
    text_shown(f->t, name == NONE16 ? "somebody" : line_who(f->plan, name));
    return name != NONE16;
}

static bool add_actor(const struct filling *f, const struct record *r)
{
    text_shown(f->t, r->actor == NONE16 ? "somebody" : line_actor(f->plan, r));
    return r->actor != NONE16;
}

static bool add_value(const struct filling *f, struct value v)
{
    ASSERT(f->plan != NULL);
    line_value(f->t, f->plan, v);
    return v.tag != TAG_NONE;
}

/* Adds a path as the operand of a command, where a leading dash would make it an option. */
static void add_path(struct text *t, const char *path)
{
    text_add(t, path[0] == '-' && path[1] != '\0' ? "./" : "");
    text_shell(t, path);
}

static void add_moment(struct text *t, ns at) { text_time(t, at - at % NS_PER_MS); }

/* Adds a length, rounded to the largest unit that changes it by at most 2 %. */
static void add_about(struct text *t, ns length)
{
    static const ns units[] = {3600 * NS_PER_S, 60 * NS_PER_S, NS_PER_S, 100 * NS_PER_MS, NS_PER_MS, 1000, 1};
    const ns *unit = units;
    while (*unit > 1 && length % *unit > length / 50 && *unit - length % *unit > length / 50)
        unit++;
    text_duration(t, length > 0 && length < NS_MAX ? (length + *unit / 2) / *unit * *unit : length);
}

static const struct form {
    const char *gap;
    void (*of_string)(struct text *t, const char *v);
    void (*of_signed)(struct text *t, int64_t v);
    void (*of_unsigned)(struct text *t, uint64_t v);
} forms[] = {
    {"", text_add, text_i64, text_u64},
    {":shown", text_shown, NULL, NULL},
    {":quoted", text_quoted, NULL, NULL},
    {":shell", text_shell, NULL, NULL},
    {":json", text_json, NULL, NULL},
    {":time", NULL, text_time, NULL},
    {":duration", NULL, text_duration, NULL},
    {":grouped", NULL, NULL, text_grouped},
    {":digest", NULL, NULL, text_digest},
    {":html", html_text, NULL, NULL},
    {":link", html_link, NULL, NULL},
    {":moment", NULL, add_moment, NULL},
    {":about", NULL, add_about, NULL},
    {":path", add_path, NULL, NULL},
    {NULL, NULL, NULL, NULL},
};

static void write_in_form(struct text *t, const char *gap, const struct template_arg *arg)
{
    const struct form *form = forms;
    while (form->gap != NULL && strcmp(form->gap, gap) != 0)
        form++;
    if (arg->type == FILL_STRING) {
        ASSERT(form->of_string != NULL);
        if (arg->as.pointer != NULL || form->of_string == text_json)
            form->of_string(t, arg->as.pointer);
    } else if (form->of_unsigned != NULL && (arg->type == FILL_UNSIGNED || form->of_signed == NULL)) {
        form->of_unsigned(t, number(arg));
    } else {
        ASSERT(form->of_signed != NULL);
        form->of_signed(t, (int64_t)number(arg));
    }
}

/* Parses ":<18" or ":>9" into a width for text_pad(), which is negative for right alignment. */
static int column_width(const char *gap)
{
    int width = 0;
    for (const char *digit = gap + 2; *digit != '\0'; digit++) {
        ASSERT(*digit >= '0' && *digit <= '9' && width < 100);
        width = 10 * width + (*digit - '0');
    }
    return gap[1] == '<' ? width : -width;
}

/* Columns and the forms of a string need their argument as a string first. */
static void write_as_string(struct text *t, const char *gap, const struct template_arg *arg)
{
    struct text plain = {0};
    if (arg->type == FILL_TEXT || arg->type == FILL_OWNED)
        text_bytes(&plain, arg->as.text.bytes, arg->as.text.n);
    else
        write_in_form(&plain, "", arg);
    const struct template_arg string = template_string(text_c(&plain));
    if (gap[1] == '<' || gap[1] == '>')
        text_pad(t, string.as.pointer, column_width(gap));
    else
        write_in_form(t, gap, &string);
    text_done(t, &plain);
}

static bool add_argument(const struct filling *f, char *gap, const struct template_arg *arg)
{
    if (strcmp(gap, ":name") == 0)
        return add_name(f, (name_id)number(arg));
    if (gap[0] == '\0' && arg->type == FILL_VALUE)
        return add_value(f, arg->as.value);
    if (gap[0] == '\0' && (arg->type == FILL_TEXT || arg->type == FILL_OWNED)) {
        text_bytes(f->t, arg->as.text.bytes, arg->as.text.n);
    } else if (gap[0] == '#') {
        char *bar = strchr(gap, '|');
        ASSERT(bar != NULL);
        *bar = '\0';
        text_count(f->t, number(arg), gap + 1, bar + 1);
    } else if (gap[1] == '<' || gap[1] == '>' || arg->type == FILL_TEXT || arg->type == FILL_OWNED) {
        write_as_string(f->t, gap, arg);
    } else {
        write_in_form(f->t, gap, arg);
    }
    return true;
}

/* --- gaps that read a record ------------------------------------------------------------------- */

static bool add_field(const struct filling *f, const struct record *r, const char *name)
{
    struct value v = record_field(f->plan, r, name);
    bool known = v.tag != TAG_NONE; /* a misspelt field must not pass for an empty one */
    for (const struct verb *verb = f->plan->verbs; !known && verb < f->plan->verbs + f->plan->n_verbs; verb++)
        for (unsigned i = 0; i < verb->fields; i++)
            known |= strcmp(verb->field_name[i] + (verb->field_name[i][0] == '.'), name) == 0;
    ASSERT(known);
    return add_value(f, v);
}

static bool add_from_record(const struct filling *f, const char *gap)
{
    bool second = strncmp(gap, "b.", 2) == 0;
    const char *word = second ? gap + 2 : gap;
    const struct record *r = f->record[second];
    ASSERT(f->plan != NULL);
    if (r == NULL || (f->vocabulary.add != NULL && f->vocabulary.add(f->t, f->vocabulary.context, word, r)))
        return true;
    if (strcmp(word, "actor") == 0)
        return add_actor(f, r);
    if (strcmp(word, "object") == 0)
        return add_name(f, r->object);
    if (strcmp(word, "at") == 0)
        text_time(f->t, r->at);
    else if (strcmp(word, "event") == 0)
        line_words(f->t, f->plan, r);
    else
        return add_field(f, r, strcmp(word, "value") == 0 ? "" : word);
    return true;
}

/* --- the template ------------------------------------------------------------------------------ */

/* s is just behind the opening brace. Returns what follows the closing one. */
static const char *fill_gap(struct filling *f, struct bracket *in, const char *s)
{
    char gap[GAP_MAX] = "";
    size_t n = strcspn(s, "}"), before = f->t->n;
    ASSERT(s[n] == '}' && n + 1 < sizeof gap);
    memcpy(gap, s, n);
    if (strcmp(gap, "fencepost") == 0) {
        if (!in->skipping)
            text_shell(f->t, program_name);
        return s + n + 1;
    }
    size_t n_name = strcspn(gap, ":#");
    const struct template_arg *arg = argument_of(f, gap, n_name);
    ASSERT(arg == NULL || arg->type != FILL_END);
    if (!in->skipping) {
        bool has_value = arg != NULL ? add_argument(f, gap + n_name, arg) : add_from_record(f, gap);
        if ((!has_value || f->t->n == before) && !in->conditional) {
            f->t->n = in->start;
            in->skipping = true;
        }
    }
    return s + n + 1;
}

/* stack[0] stands for the text outside all brackets. It is marked conditional so that an empty gap does not erase
 * it. */
static void fill(struct filling *f, const char *s)
{
    struct bracket stack[NESTING_MAX + 1] = {{.conditional = true}}, *in = stack;
    while (*s != '\0') {
        char c = *s++;
        if (c == '{') {
            s = fill_gap(f, in, s);
        } else if (c == '[') {
            ASSERT(in < stack + NESTING_MAX);
            bool hidden = in->skipping, conditional = *s == '?', unmet = conditional && number(take(f)) == 0;
            *++in = (struct bracket){f->t->n, conditional, hidden || unmet, hidden};
            s += conditional;
        } else if (c == '|' && in > stack) {
            in->decided |= !in->skipping;
            in->skipping = in->decided;
        } else if (c == ']') {
            ASSERT(in > stack);
            in--;
        } else {
            if (c == '\\' && *s != '\0')
                c = *s++;
            if (!in->skipping)
                text_char(f->t, c);
        }
    }
    const struct template_arg *unused = take(f);
    ASSERT(unused->type == FILL_END);
    ASSERT(in == stack);
}

void template_fill(struct text *t, struct template_arg *args)
{
    ASSERT(args->type == FILL_STRING);
    struct filling f = {.t = t, .args = args, .next = args + 1};
    unsigned records = 0;
    for (const struct template_arg *arg = args; arg->type != FILL_END; arg++) {
        if (arg->type == FILL_PLAN) {
            f.plan = arg->as.pointer;
        } else if (arg->type == FILL_VOCABULARY) {
            f.vocabulary = arg->as.vocabulary;
        } else if (arg->type == FILL_RECORD) {
            ASSERT(records < 2);
            f.record[records++] = arg->as.pointer;
        } else if (arg->type == FILL_TEXT) {
            t->failed |= arg->as.text.failed;
        }
    }
    fill(&f, args->as.pointer);
    for (struct template_arg *arg = args; arg->type != FILL_END; arg++)
        if (arg->type == FILL_OWNED)
            text_done(t, &arg->as.text);
}

struct text template_phrase(struct template_arg *args)
{
    struct text t = {0};
    template_fill(&t, args);
    return t;
}
