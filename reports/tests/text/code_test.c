/* SPDX-License-Identifier: MIT
 *
 * code_test.c - tests the syntax highlighting and HTML escaping of scenario lines.
 */
#include "reports/text/code.h"

#include "sim/tests/test.h"

#include <string.h>

#define SPAN(name, words) "<span class=\"fence-" name "\">" words "</span>"

static void check_line(const char *line, const char *html)
{
    struct text t = {0};
    code_html(&t, line, strlen(line));
    CHECK_STR(text_c(&t), html);
    text_free(&t);
}

TEST("the first word of each statement is coloured, and an ordinal is no comment")
{
    check_line("[a] write x[i]", SPAN("case", "[a]") " " SPAN("word", "write") " x[i]");
    check_line("after w1 #2: crash", SPAN("word", "after") " w1 " SPAN("number", "#2") ": " SPAN("word", "crash"));
}

TEST("coloured code is escaped, also where a string has no end")
{
    check_line("<b> & # <i>", SPAN("word", "&lt;b&gt;") " &amp; " SPAN("comment", "# &lt;i&gt;"));
    check_line("\"# <\\", SPAN("string", "&quot;# &lt;\\"));
}
