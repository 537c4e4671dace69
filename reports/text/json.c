/* SPDX-License-Identifier: MIT
 *
 * json.c - see json.h.
 */
#include "reports/text/json.h"

static void add_value(struct text *t, struct template_arg *v)
{
    if (v->type == FILL_STRING) {
        text_json(t, v->as.pointer);
    } else if (v->type == FILL_SIGNED) {
        text_i64(t, (int64_t)v->as.number);
    } else if (v->type == FILL_UNSIGNED) {
        text_u64(t, v->as.number);
    } else {
        ASSERT(v->type == FILL_TEXT || v->type == FILL_OWNED);
        text_json_bytes(t, v->as.text.bytes, v->as.text.n);
        t->failed |= v->as.text.failed;
        if (v->type == FILL_OWNED)
            text_free(&v->as.text);
    }
}

void json_list(struct text *t, const char *brackets, bool keys, struct template_arg *args)
{
    if (*brackets != '\0') {
        text_comma(t);
        text_char(t, *brackets++);
    }
    for (; args->type != FILL_END; args++) {
        text_comma(t);
        if (keys) {
            ASSERT(args->type == FILL_STRING);
            add_value(t, args++);
            text_char(t, ':');
        }
        add_value(t, args);
    }
    text_add(t, brackets);
}

void json_open(struct text *t, const char *key, char bracket)
{
    text_key(t, key);
    text_char(t, bracket);
}

void json_number_or_null(struct text *t, const char *key, bool known, int64_t v)
{
    text_key(t, key);
    SAY(t, "[?{}|null]", known, v);
}
