/* SPDX-License-Identifier: MIT
 *
 * wrap_test.c - tests line wrapping (reports/text/wrap.h), and the rounding of times in templates.
 */
#include "reports/text/wrap.h"

#include <string.h>

#include "reports/text/template.h"
#include "sim/tests/test.h"

static bool wraps(struct text t, size_t columns, const char *expected)
{
    text_wrap(&t, columns);
    const bool same = strcmp(text_c(&t), expected) == 0;
    text_free(&t);
    return same;
}

TEST("a line goes on below its indentation, or below its last column")
{
    CHECK(wraps(PHRASE("  one two three\n\nfour"), 9, "  one two\n  three\n\nfour"));
    CHECK(wraps(PHRASE("  1s  one two three\n"), 16, "  1s  one two\n      three\n"));
    CHECK(wraps(PHRASE("a-long-word b\n"), 4, "a-long-word\nb\n"));
    CHECK(wraps(PHRASE("one two six `a b`\n"), 14, "one two six\n`a b`\n"));
}

TEST("colours take no room, and a character takes one column")
{
    CHECK(wraps(PHRASE("{}", "\033[31m\xc3\xa9\033[0m b c"), 3, "\033[31m\xc3\xa9\033[0m b\nc"));
}

TEST("a pasted line never wraps, and a verdict does not in a pipe")
{
    struct text line = PHRASE("{:<100} b", "a");
    CHECK(wraps(PHRASE(PASTED "a b"), 2, "a b"));
    CHECK(wraps(PHRASE(VERDICT "a b"), 2, "a\nb"));
    CHECK(wraps(PHRASE(VERDICT "{}", &line), 0, text_c(&line)));
    CHECK(wraps(line, 0, "a\nb"));
}

TEST("times are rounded for people")
{
    CHECK(
        wraps(PHRASE("{:about} {:about} {:about}", 3610977 * NS_PER_MS, 26027 * NS_PER_MS, 1999000), 0, "1h 26s 2ms"));
    CHECK(wraps(PHRASE("{:moment}", INT64_C(3630461498750)), 0, "3630.461s"));
}
