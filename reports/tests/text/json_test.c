/* SPDX-License-Identifier: MIT
 *
 * json_test.c - tests the JSON_ macros of reports/text/json.h.
 */
#include "reports/text/json.h"

#include "sim/tests/test.h"

TEST("JSON gets its commas, and each value is written by its type")
{
    struct text t = {0}, empty = {0};
    JSON_BEGIN(&t, "a", -1, "b", UINT64_MAX, "c", JSON_NULL, "d", &empty);
    json_open(&t, "e", '[');
    JSON_OBJECT(&t, "f", PHRASE("{:quoted}", "["));
    JSON_ARRAY(&t, 1, "{");
    JSON_ITEMS(&t, 2);
    text_char(&t, ']');
    json_number_or_null(&t, "g", false, 3);
    CHECK_STR(text_c(&t), "{\"a\":-1,\"b\":18446744073709551615,\"c\":null,\"d\":\"\","
                          "\"e\":[{\"f\":\"\\\"[\\\"\"},[1,\"{\"],2],\"g\":null");
    text_free(&t);
}

TEST("JSON with a value that ran out of memory is marked as failed")
{
    struct text t = {0}, part = {.failed = true};
    JSON_ITEMS(&t, part);
    CHECK(t.failed);
    text_free(&t);
}
