/* SPDX-License-Identifier: MIT
 *
 * stray_test.c - what is said of a line or word that stands where it would do nothing.
 */
#include "scenarios/tests/language/slips.h"
#include "sim/tests/test.h"

#define WORLD "fencepost 2\nlock l central ttl 10s\nnode a\na: acquire l\n"
#define OWN_LINE "'with', 'without' and the prediction belong on the case's own line"
#define LIST_GATES "`fencepost list safeguards` shows all"
#define STRAY "'with' belongs on the case's own line, before any prediction: case NAME with store-token holds"

static const char *whole(const char *text) { return problem_from(text, 0, 0); }
static const char *behind(const char *lines) { return problem_behind(WORLD, lines, 0); }

TEST("a block on the first line of a program gets a warning")
{
    CHECK_STR(whole("fencepost 2\nnode a\na: repeat 2:\n  work 1s\n"),
              "3:4: warning: this 'repeat' is ignored; put it on a line of its own, with its steps indented below it");
}

TEST("lines below a case or the version are an error, and a warning in language 1")
{
    static const struct slip slips[] = {
        {WORLD "case c\n  with store-token\n", "6:3: " STRAY},
        {WORLD "case c\n  holds\n", "6:3: 'case' takes no indented lines; " OWN_LINE},
        {WORLD "case c\n  # only a comment\n", ""},
        {"fencepost 1\nnode a\na: wait 1s\ncase c\n  # why\n  nonsense\n",
         "6:3: warning: lines indented below 'case' are ignored; " OWN_LINE},
        {"fencepost 1\ncase c\n  nonsense\nlock l redis-nx\nnode a\na: acquire l\n",
         "3:3: warning: lines indented below 'case' are ignored; " OWN_LINE},
        {"fencepost 2\n  until 1s\nnode a\na: wait 1s\n",
         "2:3: 'fencepost' takes no indented lines; move this one to the left margin"},
    };
    CHECK_SLIPS(slips, whole);
}

TEST("a wrong or misplaced 'with' leads to the right form")
{
    static const struct slip slips[] = {
        {"case c with magic", "1:13: unknown safeguard 'magic'; " LIST_GATES},
        {"case c without magic", "1:16: unknown safeguard 'magic'; " LIST_GATES},
        {"case c with fencing", "1:13: unknown safeguard 'fencing'; did you mean 'store-token'?"},
        {"case c with", "1:12: expected the name of a safeguard after 'with'; " LIST_GATES},
        {"case c with holds", "1:13: expected the name of a safeguard after 'with'; " LIST_GATES},
        {"case c with lease-check, store-token",
         "1:24: put only spaces between safeguards, as in 'with store-token lease-check'"},
        {"case c violates single-grant with store-token", "1:30: " STRAY},
        {"with store-token", "1:1: " STRAY},
        {"store db with store-token", "1:10: " STRAY},
        {"lock m redis-nx with store-token", "1:17: " STRAY},
        {"node b\nb: acquire l with store-token", "2:14: " STRAY},
    };
    CHECK_SLIPS(slips, behind);
}

#define FORM                                                                                                          \
    "expected at, marks, forgets, guarded, or a first value: a number, duration or \"text\", as in 'store db report " \
    "0' or 'store db = 0'"
#define READER "\nnode b\nb: read db/report"
#define UNUSED "has a first value, but no step reads or writes it"

TEST("a first value that is wrong, or that no step uses, is pointed out")
{
    static const struct slip slips[] = {
        {"store db report = 0" READER, "1:10: " FORM},
        {"store db report old" READER, "1:10: " FORM},
        {"store db report 0" READER, ""},
        {"store db reprot 0" READER, "1:10: warning: 'db/reprot' " UNUSED "; did you mean 'db/report'?"},
        {"store db = 0" READER, "1:7: warning: 'db' " UNUSED "; did you mean 'db/report'?"},
        {"store db report 0\ncase x\ncase y\nnode b\nb:\n  wait 1s\n  [y] read db/report", ""},
        {"store db report 0\ncase x\ncase y\nnode b\n[y] b: read db/report", ""}, /* x has no step at all */
    };
    CHECK_SLIPS(slips, behind);
}

#define PROTOCOL(line) "protocol p \"P\"\n  " line "\n  to acquire: hold for 10s\nlock m p\nnode b\nb: acquire m"
#define LACKS "write 'lacks' and then the safeguards, as in 'lacks safe-clock'"

TEST("a 'lacks' line that cannot apply is refused")
{
    static const struct slip slips[] = {
        {PROTOCOL("lacks safe-clock"), ""},
        {PROTOCOL("lack safe-clock"), "2:3: " LACKS},
        {PROTOCOL("lacks: safe-clock"), "2:3: " LACKS},
    };
    CHECK_SLIPS(slips, behind);
    CHECK(strstr(behind(PROTOCOL("lacks store-token")), "only the user's code supplies 'store-token'") != NULL);
    CHECK(strstr(behind(PROTOCOL("lacks complete-token")), "of queues, and this protocol is a lock") != NULL);
}
