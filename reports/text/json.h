/* SPDX-License-Identifier: MIT
 *
 * json.h - writes JSON into a text. Commas are added where they are needed.
 *
 *     json_open(t, "faults", '[');
 *     JSON_OBJECT(t, "line", 25, "need", "needed");        "faults":[{"line":25,"need":"needed"}]
 *     text_char(t, ']');
 *
 * A value is an integer, a string (NULL: null) or a struct text. A struct text that is passed by value is freed.
 * One call takes up to six fields or twelve items. For true and false use text_key_bool().
 */
#ifndef FENCEPOST_REPORTS_JSON_H
#define FENCEPOST_REPORTS_JSON_H

#include "reports/text/template.h"

#define JSON_FIELDS(t, ...) json_list(t, "", true, TEMPLATE_ARGS(__VA_ARGS__)) /* key, value ... of an open object */
#define JSON_BEGIN(t, ...) json_list(t, "{", true, TEMPLATE_ARGS(__VA_ARGS__)) /* a new object that stays open */
#define JSON_OBJECT(t, ...) json_list(t, "{}", true, TEMPLATE_ARGS(__VA_ARGS__))
#define JSON_ITEMS(t, ...) json_list(t, "", false, TEMPLATE_ARGS(__VA_ARGS__)) /* values of an open array */
#define JSON_ARRAY(t, ...) json_list(t, "[]", false, TEMPLATE_ARGS(__VA_ARGS__))
#define JSON_NULL ((const char *)NULL)

/* A field whose value begins with this bracket. */
void json_open(struct text *t, const char *key, char bracket);
void json_number_or_null(struct text *t, const char *key, bool known, int64_t v);
void json_list(struct text *t, const char *brackets, bool keys, struct template_arg *args); /* for the macros */

#endif
