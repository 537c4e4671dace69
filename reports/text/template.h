/* SPDX-License-Identifier: MIT
 *
 * template.h - a sentence is written as one string, with gaps that its arguments fill.
 *
 *     SAY(t, "Line {} broke {#rule|rules} at {:time}.", line, n, at);
 *     SAY(t, "{object} wrote {key}[ with token {token}] at {at}[, after {b.object}]", plan, write, earlier);
 *
 * These gaps each take the next argument, also in a part that is left out:
 *
 *     {}                                         a string, an integer, a struct value, or a struct text
 *     {:shown} {:quoted} {:shell} {:json}        a string or text, as text_shown() and so on print it
 *     {:path}                                    the same as {:shell}, with ./ before a leading dash
 *     {:html} {:link}                            the same, as html_text() and html_link() print it
 *     {:<18} {:>9}                               a string, integer or text, at the left or right of a column
 *     {:time} {:duration} {:grouped} {:digest}   an integer, as text_time() and so on print it
 *     {:moment} {:about}                         a time to the millisecond; a length that is rounded, such as 1h
 *     {:name}                                    a name_id
 *     {#case|cases}                              "1 case", "2 cases"
 *     [?this] [?this|that]                       a condition
 *
 * Those gaps pass over named arguments, a plan, up to two records, and a vocabulary. These gaps read them:
 *
 *     {who} {length:duration}     NAMED("who", ...): for templates in a table, which each use what they need
 *     {actor} {object} {at}       of the first record; {b.actor} and so on are of the second
 *     {event}                     the whole record, as line_words() prints it
 *     {token} {value} ...         a field, by the name that it has in JSON; or a word of the vocabulary
 *
 * {fencepost} is the name of this program, for a command that is suggested.
 *
 * [this] is left out if one of its own gaps is empty: NULL, "", none, NONE16, or a field that the record lacks.
 * [this|that|...] is the first choice without an empty gap. Outside of these, none is "none" and NONE16 is "somebody".
 * Brackets nest. A backslash makes the next character plain. A template that does not fit its arguments is a bug, and
 * fails an assertion. So a template is always our own text: what a user wrote goes into an argument.
 *
 * Examples:
 *
 *     SAY(t, "[?, ]{}", i > 0, name)          "w1" if i is 0, and else ", w1": this builds a list
 *     SAY(t, "[Not tried: {}.]", list)        nothing at all if the list is empty
 *     PHRASE("[?once|{} times]", n == 1, n)   "once" or "3 times"
 *
 * A record is one event of a trace. The plan (struct sim_plan) is needed to print names and values. A struct text is a
 * growing string whose `failed` flag records a failed allocation (scenarios/src/text_buffer.h).
 */
#ifndef FENCEPOST_REPORTS_TEMPLATE_H
#define FENCEPOST_REPORTS_TEMPLATE_H

#include "reports/text/text.h"
#include "sim/sim.h"

/* SAY(t, template, up to 11 arguments) adds to t. A struct text that is passed by value is freed. */
#define SAY(t, ...) template_fill(t, TEMPLATE_ARGS(__VA_ARGS__))
/* The same as a new struct text, usually to be the argument of another template. */
#define PHRASE(...) template_phrase(TEMPLATE_ARGS(__VA_ARGS__))
#define NAMED(name, x) template_named(name, TEMPLATE_1(x))

/* More words for gaps. `add` is asked first, and returns false if the word is not its own. r is the record that the
 * gap is about; if that is NULL, the gap is empty and `add` is not asked. */
struct vocabulary {
    bool (*add)(struct text *t, const void *context, const char *word, const struct record *r);
    const void *context;
};

/* --- private: each argument carries its type, so no gap can misread it ------------------------------ */

struct template_arg {
    enum {
        FILL_END,
        FILL_STRING,
        FILL_SIGNED,
        FILL_UNSIGNED,
        FILL_VALUE,
        FILL_TEXT,
        FILL_OWNED,
        FILL_PLAN,
        FILL_RECORD,
        FILL_VOCABULARY
    } type;
    union {
        const void *pointer;
        uint64_t number;
        struct value value;
        struct text text;
        struct vocabulary vocabulary;
    } as;
    const char *name;
};

void template_fill(struct text *t, struct template_arg *args);
struct text template_phrase(struct template_arg *args);

struct template_arg template_string(const char *v);
struct template_arg template_signed(int64_t v);
struct template_arg template_unsigned(uint64_t v);
struct template_arg template_value(struct value v);
struct template_arg template_text(const struct text *v);
struct template_arg template_owned(struct text v);
struct template_arg template_plan(const struct sim_plan *v);
struct template_arg template_record(const struct record *v);
struct template_arg template_vocabulary(struct vocabulary v);
struct template_arg template_named(const char *name, struct template_arg v);
struct template_arg template_same(struct template_arg v);

/* clang-format off */
#define TEMPLATE_1(x) _Generic((x),                                           \
    char *: template_string, const char *: template_string,                   \
    unsigned long: template_unsigned, unsigned long long: template_unsigned,  \
    struct value: template_value, struct text: template_owned,                \
    struct text *: template_text, const struct text *: template_text,         \
    struct sim_plan *: template_plan, const struct sim_plan *: template_plan, \
    struct record *: template_record, const struct record *: template_record, \
    struct template_arg: template_same,                                       \
    struct vocabulary: template_vocabulary, default: template_signed)(x)
#define TEMPLATE_2(x, ...) TEMPLATE_1(x), TEMPLATE_1(__VA_ARGS__)
#define TEMPLATE_3(x, ...) TEMPLATE_1(x), TEMPLATE_2(__VA_ARGS__)
#define TEMPLATE_4(x, ...) TEMPLATE_1(x), TEMPLATE_3(__VA_ARGS__)
#define TEMPLATE_5(x, ...) TEMPLATE_1(x), TEMPLATE_4(__VA_ARGS__)
#define TEMPLATE_6(x, ...) TEMPLATE_1(x), TEMPLATE_5(__VA_ARGS__)
#define TEMPLATE_7(x, ...) TEMPLATE_1(x), TEMPLATE_6(__VA_ARGS__)
#define TEMPLATE_8(x, ...) TEMPLATE_1(x), TEMPLATE_7(__VA_ARGS__)
#define TEMPLATE_9(x, ...) TEMPLATE_1(x), TEMPLATE_8(__VA_ARGS__)
#define TEMPLATE_10(x, ...) TEMPLATE_1(x), TEMPLATE_9(__VA_ARGS__)
#define TEMPLATE_11(x, ...) TEMPLATE_1(x), TEMPLATE_10(__VA_ARGS__)
#define TEMPLATE_12(x, ...) TEMPLATE_1(x), TEMPLATE_11(__VA_ARGS__)
#define TEMPLATE_N(a, b, c, d, e, f, g, h, i, j, k, l, n, ...) TEMPLATE_##n
#define TEMPLATE_ARGS(...) ((struct template_arg[]){ \
    TEMPLATE_N(__VA_ARGS__, 12, 11, 10, 9, 8, 7, 6, 5, 4, 3, 2, 1, 0)(__VA_ARGS__), {.type = FILL_END}})
/* clang-format on */

#endif
