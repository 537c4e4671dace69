/* SPDX-License-Identifier: MIT
 *
 * What a user wrote stays text in Markdown.
 */
#include "reports/text/markdown.h"
#include "reports/text/template.h"

#include "sim/tests/test.h"

static void check_written(void (*write)(struct text *, struct text), const char *given, const char *expected)
{
    struct text t = {0};
    write(&t, PHRASE("{}", given));
    CHECK_STR(text_c(&t), expected);
    text_free(&t);
}

TEST("in Markdown, no word becomes a link, a mention, a formula or a tag")
{
    check_written(markdown_words, "b did \"pay $5 to @ops\", twice.", "b did `\"pay $5 to @ops\"`, twice.");
    check_written(markdown_words, "see: www.x.invalid, http://x #1 <i>", "see: `www.x.invalid`, `http://x` `#1` `<i>`");
    check_written(markdown_words, "\"a|@b\" from 2s*", "`\"a`\\|`@b\"` from 2s\\*");
}

TEST("in Markdown, code stays code, and no backtick ends a span early")
{
    check_written(markdown_words, "its `may ... up to` lines", "its `may ... up to` lines");
    check_written(markdown_words, "a`@b", "`` a`@b ``");
    check_written(markdown_code, "explain 'a|b_c'", "`explain 'a|b_c'`");
    check_written(markdown_code, "", "");
}
