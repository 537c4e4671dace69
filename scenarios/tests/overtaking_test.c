/* SPDX-License-Identifier: MIT
 *
 * overtaking_test.c - when later requests pass one that a `delay ... overtaken` has made late.
 */
#include "scenarios/tests/story.h"
#include "sim/tests/test.h"

#define TABLE "table t at db\n  row 1 n 0\nnode a\n"
#define TWO_UPDATES "  update t/1 set n 1\n  on timeout: go on\n  update t/1 set n 2\n  on timeout: go on\n"

TEST("a late request is overtaken after its timeout, and only if the delay says so")
{
    story("case plain holds\ncase short holds\ncase passed holds\n" TABLE "a:\n" TWO_UPDATES
          "[plain] at 0s: delay a -> t by 6s\n[short] at 0s: delay a -> t by 4s overtaken\n"
          "[passed] at 0s: delay a -> t by 6s overtaken\n"
          "[plain short] at end: expect t/1.n = 2\n[passed] at end: expect t/1.n = 1\n");
}

TEST("a time limit of the step ends the connection as a timeout does")
{
    story("case c holds\n" TABLE "a:\n  update t/1 set n 1, within 1s\n  on timeout: go on\n  update t/1 set n 2\n"
          "at 0s: delay a -> t by 2s overtaken\nat end: expect t/1.n = 1\n");
}

TEST("a session keeps the requests to its server in order, and no others")
{
    story("case here holds\ncase elsewhere holds\ntable u at other\n  row 1 n 0\n" TABLE
          "a:\n  [here] open db as s\n  [elsewhere] open other as s\n  wait 1s\n" TWO_UPDATES
          "  read u/1 as r\n  on timeout: go on\n  wait 1m\n"
          "at 500ms: delay a -> t by 6s overtaken\n"
          "[here] at end: expect t/1.n = 2\n[elsewhere] at end: expect t/1.n = 1\n");
}

TEST("a timeout in a transaction leaves the connection as it is")
{
    story("case c holds\n" TABLE "a:\n  transaction db:\n    update t/1 set n 1\n  on timeout: go on\n"
          "  update t/1 set n 2\n  on timeout: go on\n"
          "at 0s: delay a -> t #2 by 8s overtaken\nat 7s: expect t/1.n = 0\nat end: expect t/1.n = 2\n");
}
