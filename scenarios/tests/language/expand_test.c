/* SPDX-License-Identifier: MIT
 *
 * expand_test.c - the expansion of `for` and of protocols: its results, its errors, and failed allocations.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "scenarios/tests/language/reading.h"
#include "scenarios/tests/story.h"
#include "sim/tests/test.h"

#define HEAD "fencepost 1\ncase c holds\n"
#define WORKER "node w\nw:\n  claim q try as j\n"
#define REDLOCK                                                                                         \
    "protocol red\n  servers NAMES\n  ttl DURATION\n  retry DURATION = 2s\n"                            \
    "  for s in servers:\n    table s\n      row lock value none expires 0s\n"                          \
    "  to acquire:\n    let id = unique\n    let votes = 0\n    for s in servers:\n"                    \
    "      update s/lock set value id expires now + ttl\n        where value = none or expires < now\n" \
    "      on ok: let votes = votes + 1\n      on failure: go on\n"                                     \
    "    require votes * 2 > count servers\n    hold for ttl - ttl / 100\n"                             \
    "  to release:\n    for s in servers:\n      update s/lock set value none where value = id\n"       \
    "      on failure: go on\n"

TEST("for repeats lines for names, numbers, ranges and groups")
{
    story("case c holds\nstore db\ngroup all = w1..w2 x\n"
          "for w in all:\n  node w\n  w:\n    for n in 1..2, 7: write db/n n\n    write db/w [w]\n"
          "  at end: expect db/w = [w]\n"
          "at end: expect db/7 = 7 and db/2 = 2 and db/x = \"x\"\n");
}

TEST("break, continue and on work on a for over names as on any loop")
{
    story("case c holds\nstore db\nnode w\nw:\n  let sum = 0\n"
          "  for n in 1..5:\n    if n = 2: continue\n    if n = 4: break\n    let sum = sum + n\n"
          "  for n in 10 20 30:\n    require n != 20\n    let sum = sum + n\n  on refused: write db sum\n"
          "at end: expect db = 14\n");
}

TEST("a protocol takes names and params, and its variables clash with none of the user's names")
{
    story("case jumped violates single-grant\ncase one holds\n" REDLOCK "param votes = 30s\n"
          "lock l red servers r1..r3 ttl votes\nnode a id\na, id:\n  if me = id: wait 2s\n  acquire l\n  work 10s\n  "
          "release l\n"
          "[jumped] at 1s: wall r1 r2 jumps +1h\n[one] at 1s: wall r1 jumps +1h\nat end: expect id acquires l\n");
}

TEST("cases and safeguards choose the queue and its parameters")
{
    story("case built-in holds\ncase short holds\ncase long without effect-key holds\n"
          "[built-in] queue q lease 5s\n[short long] queue q sqs\n  [effect-key] visibility 5s\n"
          "node a b\na:\n  enqueue q \"x\"\n  claim q\nb:\n  wait 1s\n  claim q within 10s as j\n  on ok: complete j\n"
          "[built-in short] at end: expect q finishes b\n"
          "[long] at end: expect not q finishes b\n[long] at end: expect 11.000s b failed timeout\n");
}

TEST("after a handler of the whole program, it goes on behind the protocol's steps")
{
    story("case c holds\nqueue q sqs\n  job \"x\"\nnode w\nw:\n  on timeout: effect \"gave up\"\n"
          "  claim q\n  claim q within 2s\n  on ok: stop\n  effect \"went on\"\n"
          "at end: expect effect \"gave up\" once\nat 3s: expect effect \"went on\" once\n");
}

TEST("a protocol brings a node of its own, one for each queue")
{
    story("case c holds\nprotocol p\n  every DURATION = 5s\n"
          "  table t\n    as queue owner o done s = 1\n    row job o none s 0\n"
          "  node reaper\n  reaper:\n    repeat every every:\n      update first t set o none where o != none\n"
          "      on failure: go on\n  to claim: update first t set o me where o = none as job\n"
          "queue q p\n  job \"x\"\nqueue r p\n  job \"x\"\nnode w\nw:\n  wait 1s\n  claim q\n  claim r\n  exit\n"
          "at 2s: crash r.reaper\nat 9s: expect q/x.o = none and r/x.o = \"w\"\n");
}

TEST("mistakes with for and protocols are told at the user's line")
{
    static const char *const rows[][2] = {
        {"for s in r1..r5000:\n  node s", "3:10: a list can have at most 1000 names"},
        {"for s in 1..999:\n  for t in 1..999:\n    sync 1s", "5:5: with every 'for' and protocol written out"},
        {"for s in r5..:\n  node s", "3:10: expected a range"},
        {"for s r1:\n  node s", "3:1: expected 'in', names and ':'"},
        {"group g = g\nfor s in g: node s", "3:11: group 'g' contains itself"},
        {"for s in a: param s = 1", "3:13: 'param' cannot stand in a 'for' or a protocol"},
        {"for s in a a: node s", "3:20: 'a' is already declared as a node on line 3 (where s is a)"},
        {"queue q sqz", "3:9: unknown kind of queue 'sqz'; did you mean 'sqs'?"},
        {"lock q sqs", "3:8: 'sqs' is no protocol for a lock; write 'queue q sqs'"},
        {"queue q sqs visibilty 3s", "3:13: unknown parameter of sqs 'visibilty'; did you mean 'visibility'?"},
        {"queue q sqs visibility 3", "3:24: expected a duration, as in visibility 30s"},
        {"queue q sqs renew 3s renew 4s", "3:22: 'renew' appears twice"},
        {"queue q sqs type fifa", "3:18: unknown choice 'fifa'; did you mean 'fifo'?"},
        {"queue q sqs\n  job \"a b\"", "4:7: expected the name of a job"},
        {"queue q sqs\n" WORKER "  reap q", "7:3: protocol sqs has no 'to reap:'"},
        {"queue q sqs\n" WORKER "  claim q 2", "7:11: expected 'try' or 'within D'"},
        {"queue q sqs\n" WORKER "w.b: claim q", "7:1: two threads of 'w' claim from this queue"},
        {"queue q sqs\n  job \"x\"\n" WORKER "at end: expect job \"x\" dead", "8:20: this job is a row"},
        {"lock l red ttl 3s\n" REDLOCK, "3:8: red needs 'servers', as in servers r1..r5"},
        {"lock l p\nprotocol p\n  lock m p\n  to acquire: hold for 1s",
         "3:8: a protocol cannot use itself or another protocol (in test.fence:5)"},
        {"protocol p\n  ttl DURATON\n  to acquire: hold for ttl", "4:7: unknown kind of parameter 'DURATON'"},
        {"use \"mine.fence\"", "3:5: cannot use this file: there are no files here"},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char text[2048];
        (void)snprintf(text, sizeof text, HEAD "%s\n", rows[i][0]);
        const char *said = problem(text);
        if (!starts_with(said, rows[i][1]))
            test_failed(__FILE__, __LINE__, "%s, not %s", said, rows[i][1]);
    }
}

TEST("use, protocol and raise are still good names")
{
    story("case c holds\nnode use protocol raise\nuse raise:\n  work 1s\nprotocol: work 1s\n");
}

TEST("whichever allocation fails, the expansion says that there is no memory")
{
    static const char text[] = HEAD REDLOCK "lock l red servers a b ttl 9s\nqueue q sqs\n  [c] type fifo\n"
                                            "  job \"x\"\n" WORKER "  acquire l\n  complete j\n";
    struct scenario *s = NULL;
    for (int64_t nth = 1; s == NULL && nth < 1000; nth++) {
        struct diags d;
        test_fail_allocation(nth);
        s = scenario_parse(text, strlen(text), "test.fence", NULL, 0, &d);
        test_fail_allocation(0);
        CHECK(s != NULL || d.no_memory);
    }
    CHECK(s != NULL);
    scenario_free(s);
}
