/* SPDX-License-Identifier: MIT
 *
 * html_table_test.c - the heads of tables.
 */
#include "reports/text/html_table.h"

#include "sim/tests/test.h"

TEST("each title of a table has a scope, and cannot add markup to the page")
{
    struct text t = {0};
    HTML_THEAD(&t, "<a>", "b&c");
    html_two_line_column(&t, "<d", "e>");
    CHECK_STR(text_c(&t), "<thead><tr><th scope=\"col\">&lt;a&gt;</th><th scope=\"col\">b&amp;c</th></tr></thead>"
                          "<th scope=\"col\">&lt;d<br>e&gt;</th>");
    text_free(&t);
}
