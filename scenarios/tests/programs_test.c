/* SPDX-License-Identifier: MIT
 *
 * programs_test.c - handlers, loops, time limits, shared variables, arithmetic and names that are values.
 */
#include "scenarios/tests/story.h"
#include "sim/tests/test.h"

#define PLAIN "case plain holds\nstore db\nnode a\n"

TEST("on ok runs only after a success, and on failure takes what no other line names")
{
    story(PLAIN "a:\n"
                "  on refused: write db/wide 1\n"
                "  require 1 = 2\n"
                "  on ok: write db/wrong 1\n"
                "  require 1 = 2\n"
                "  on failure: write db/wrong 2\n"
                "  on timeout, refused: write db/named 1\n"
                "  require 1 = 2\n"
                "  on timeout: write db/wrong 3\n"
                "  on failure: write db/other 1\n"
                "  ping db\n"
                "  on failure: write db/wrong 4\n"
                "  on ok: write db/ok 1\n"
                "at end: expect db/wrong = none and db/wide + db/named + db/other + db/ok = 4\n");
}

TEST("a handler beside a block takes what the block does not handle, and leaves it")
{
    story(PLAIN "a:\n"
                "  let n = 0\n"
                "  repeat:\n"
                "    let n = n + 1\n"
                "    require n > 9\n"
                "    on refused: go on\n"
                "    require n < 3\n"
                "    on timeout: stop\n"
                "  on refused: write db/n n\n"
                "  repeat 2: ping db\n"
                "  on ok: effect \"done\"\n"
                "at end: expect db/n = 3\n"
                "at end: expect effect \"done\" once\n");
}

TEST("on failure excuses a lost lease only when it handles that loss")
{
    story(PLAIN "lock l central ttl 1s\n"
                "a:\n"
                "  acquire l\n"
                "  wait 2s\n"
                "  work 1s\n"
                "  on failure: write db/first 1\n"
                "  require 1 = 2\n"
                "  on failure: write db/second 1\n"
                "at end: expect db/first = 1 and db/second = none\n");
}

TEST("break and continue belong to the nearest loop")
{
    story(PLAIN "a:\n"
                "  let n = 0\n"
                "  repeat 3:\n"
                "    repeat:\n"
                "      let n = n + 1\n"
                "      if n / 2 * 2 = n: break\n"
                "    if n = 4: continue\n"
                "    effect \"round\" key n\n"
                "  repeat every 1s:\n"
                "    let n = n + 1\n"
                "    if n < 9: continue\n"
                "    break\n"
                "  write db n\n"
                "at end: expect effect \"round\" 2 times\n"
                "at end: expect 2s a writes db\n"
                "at end: expect db = 9\n");
    story(PLAIN "queue q lease 9s\n"
                "  job \"x\" \"y\" \"z\"\n"
                "a:\n"
                "  claim q 3 as batch\n"
                "  for job in batch:\n"
                "    if job = \"x\": continue\n"
                "    write db/[job] 1\n"
                "    break\n"
                "at end: expect db/x = none and db/y = 1 and db/z = none\n");
}

TEST("a run does not wait for a break that cannot come")
{
    story(PLAIN "a:\n"
                "  repeat every 1s:\n"
                "    read db as x\n"
                "    if x = 1: break\n"
                "at end: expect not 20s a reads db\n");
}

TEST("a loop that lets no time pass is an error")
{
    story_fails(PLAIN "a:\n  repeat:\n    if me = \"b\": break\n  read db\n", FAIL_SPIN, 5);
}

TEST("within shortens or lengthens the time of a request, and calls nothing back")
{
    story(PLAIN "param limit = 100ms\n"
                "table t\n"
                "  row 1 n 0\n"
                "net a -> db delay 7s\n"
                "net a -> t delay 1s\n"
                "a:\n"
                "  update t/1 set n n * 2 + 1 within limit / 2\n"
                "  on timeout: read db within (limit + 900ms) * 8 as x\n"
                "  require x = none\n"
                "at end: expect 50ms a failed timeout\n"
                "at end: expect 7.051s a requires\n"
                "at end: expect t/1.n = 1\n");
}

TEST("a file may use the new words as names")
{
    story(PLAIN "table t\n"
                "  row 1 n 0\n"
                "a:\n"
                "  let unique = 4\n"
                "  update t/1 set n unique within 5s as my\n"
                "  update t / 1 set n my.n + 1 where within = 5s within 1s\n"
                "  write db / x my.within\n"
                "at end: expect a updates t / 1\n"
                "at end: expect db / x = 5s and t/1.n = 5\n");
}

TEST("threads share my. variables, processes do not, and exit empties them")
{
    story(PLAIN "node b\n"
                "a:\n"
                "  read db/again as again\n"
                "  if again = none: let my.n = 7\n"
                "a.second, b:\n"
                "  wait 1s\n"
                "  write db/[me] my.n\n"
                "  if my.n = 7:\n"
                "    write db/again 1\n"
                "    exit for 2s\n"
                "  exit\n"
                "a.third:\n"
                "  wait 1500ms\n"
                "  write db/late 1\n"
                "at 2s: suspend a for 5s\n"
                "at 2s: expect db/a = 7 and db/b = none\n"
                "at end: expect 8.006s a restarts\n"
                "at end: expect db/a = none and db/late = none\n"
                "at end: expect not b restarts\n");
}

TEST("a value that went through a my. variable can still lose an update")
{
    story("case plain violates no-lost-update\n"
          "store db\n"
          "node a b\n"
          "a, b:\n"
          "  read db as x\n"
          "  let my.x = x\n"
          "  write db my.x\n");
}

TEST("let empties a row with its columns, and a job")
{
    story(PLAIN "table t\n"
                "  row 1 n 5\n"
                "queue q lease 9s\n"
                "  job \"x\"\n"
                "a:\n"
                "  let row = none\n"
                "  read t/1 as row\n"
                "  write db/before row.n\n"
                "  let row = none\n"
                "  write db/after row.n\n"
                "  claim q as job\n"
                "  let job = none\n"
                "  complete job\n"
                "at end: expect db/before = 5 and db/after = none\n"
                "at end: expect a failed not-holder\n");
}

TEST("products bind tightly, round towards zero and keep their units")
{
    story(PLAIN "a:\n"
                "  let n = -7\n"
                "  let d = 3s\n"
                "  require n / 2 = -3 and 1 + n * 2 = -13 and n * n = 49 and n * 0 = 0\n"
                "  require d / 2s = 1 and d / 2 = 1500ms and 2 * d = d * 2\n"
                "  write db 8\n"
                "at end: expect db / 2 = 4\n");
    story_fails(PLAIN "a:\n  let n = 0\n  wait 1s / n\n  read db\n", FAIL_DIVISION, 6);
    story_fails(PLAIN "a:\n  let n = 4294967296\n  write db n * n\n  read db\n", FAIL_OVERFLOW, 6);
    story_fails(PLAIN "a:\n  let n = -9223372036854775807 - 1\n  write db n / -1\n  read db\n", FAIL_OVERFLOW, 6);
    story_fails(PLAIN "a:\n  let my.d = 1s\n  wait my.d * my.d\n  read db\n", FAIL_TYPE, 6);
    story_fails(PLAIN "a:\n  let my.d = 1s\n  wait 2 / my.d\n  read db\n", FAIL_TYPE, 6);
}

TEST("unique differs after a restart, and has no order")
{
    story(PLAIN "a:\n"
                "  read db/x as old\n"
                "  write db/old old\n"
                "  write db/x unique\n"
                "  write db/y unique\n"
                "  if old = none: exit for 1s\n"
                "at 500ms: expect db/x < db/y\n"
                "at end: expect db/x < db/old\n");
}

TEST("a value in brackets names a node, a service or a key")
{
    story(PLAIN "node b identity \"host-7\"\n"
                "b: write db/owner me\n"
                "a:\n"
                "  read db/owner as owner\n"
                "  ping [owner]\n"
                "  on unreachable: wait 1s\n"
                "  read db/owner as owner\n"
                "  ping [owner] within 1s\n"
                "  ping [\"db\"]\n"
                "  write db/[owner] 3\n"
                "  read db/[owner] as n\n"
                "  write db/[me] n\n"
                "  delete db/[owner]\n"
                "at end: expect a failed unreachable\n"
                "at end: expect a pings b\n"
                "at end: expect db/a = 3 and db/host-7 = none\n");
    story_fails(PLAIN "a:\n  ping [\"nobody\"]\n  read db\n", FAIL_NO_PROCESS, 5);
    story_fails(PLAIN "a:\n  read db/[\"two words\"]\n  read db\n", FAIL_NO_REGISTER, 5);
    story_fails(PLAIN "a:\n  read db as x\n  write db/[x] 1\n  read db\n", FAIL_NO_REGISTER, 6);
}

TEST("a refused search leaves none, not the row of the last round")
{
    story(PLAIN "table t\n"
                "  row 1 n 5\n"
                "a:\n"
                "  repeat 2:\n"
                "    read first t where n = 5 as row\n"
                "    on ok: update row set n 6\n"
                "    on refused: go on\n"
                "    write db row.n\n"
                "at end: expect t/1.n = 6 and db = none\n");
}

TEST("a loop that changes only a my. variable, or only reads unique, is not taken for stuck")
{
    story(PLAIN "a:\n"
                "  let my.n = 0\n"
                "  repeat every 1s:\n"
                "    let my.n = my.n + 1\n"
                "    if my.n = 50: break\n"
                "  repeat every 1s:\n"
                "    if unique < 1100000000: break\n"
                "  write db 1\n"
                "at end: expect db = 1\n");
}

TEST("break, continue and handlers work with a for over names")
{
    story(PLAIN "a:\n"
                "  for k in x y z:\n"
                "    write db/k 1\n"
                "    on ok: break\n"
                "  for k in x y z:\n"
                "    read db/k as v\n"
                "    if v = 1: continue\n"
                "    write db/k 2\n"
                "  for k in x y z:\n"
                "    require db/k = 2\n"
                "    write db/k 3\n"
                "  on refused: write db/left 1\n"
                "at end: expect db/x = 1 and db/y = 2 and db/z = 2 and db/left = 1\n");
}

TEST("a renewal can end its process")
{
    story(PLAIN "lock l custom\n"
                "  to acquire:\n"
                "    hold for 3s\n"
                "  to renew:\n"
                "    exit for 1s\n"
                "    hold for 3s\n"
                "until 2500ms\n"
                "a:\n"
                "  acquire l\n"
                "  keep l\n"
                "  wait 9s\n"
                "  write db 1\n"
                "at end: expect 2s a restarts\n");
}
