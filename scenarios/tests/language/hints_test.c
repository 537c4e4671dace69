/* SPDX-License-Identifier: MIT
 *
 * hints_test.c - what people type, and the advice that they get.
 */
#include <string.h>

#include "scenarios/tests/language/reading.h"
#include "sim/tests/test.h"

static void check_has(int line, const char *said, const char *part)
{
    if (strstr(said, part) == NULL)
        test_failed(__FILE__, line, "\"%s\" does not contain \"%s\"", said, part);
}
#define CHECK_HINT(said, part) check_has(__LINE__, said, part)

TEST("hints: a word from another system leads to ours, not to the nearest spelling")
{
    CHECK_STR(step_problem("sleep 40s"), "1:1: unknown step 'sleep'; did you mean 'wait' (idle) or 'work' (busy)?");
    CHECK_HINT(step_problem("lock leader"), "'acquire'");
    CHECK_HINT(step_problem("test at 1s: crash w1"), "remove its indent");
    CHECK_HINT(step_problem("may crash"), "remove its indent");
    CHECK_HINT(line_problem("may crash\n  test at 1s: crash w1"), "remove its indent");
    CHECK_HINT(line_problem("at 0s: crash w1\n  test at 1s: crash w1"), "remove its indent");
    CHECK_HINT(line_problem("until 1m\n  test at 1s: crash w1"), "remove its indent");
    CHECK_HINT(step_problem("unlock leader"), "'release'");
    CHECK_HINT(step_problem("SET leader NX PX 30000"), "'acquire LOCK'");
    CHECK_HINT(step_problem("gc 40s"), "a pause is a fault");
    CHECK_HINT(step_problem("pause 40s"), "a pause is a fault");
    CHECK_HINT(step_problem("cron 5m:\n  work 1s"), "'repeat every 1m:'");
    CHECK_HINT(step_problem("insert into jobs values (1)"), "leave out 'into'");
    CHECK_HINT(step_problem("delete from jobs"), "leave out 'from'");
    CHECK_HINT(step_problem("acquire leader timeout 5s"), "'within'");
    CHECK_HINT(step_problem("UPDATE jobs"), "did you mean 'update'?");
    CHECK_HINT(line_problem("cron every 5m:\n  work 1s"), "'repeat every 1m:'");
    CHECK_HINT(line_problem("mutex m"), "'lock NAME central ttl 30s'");
    CHECK_HINT(line_problem("lock m central timeout 5s"), "'ttl'");
    CHECK_HINT(line_problem("at 5s: gc w1 for 5s"), "the fault 'pause'");
    CHECK_HINT(line_problem("may kill w1"), "the fault 'crash'");
    CHECK_HINT(line_problem("case b without fencing holds"), "did you mean 'store-token'?");
    CHECK_HINT(line_problem("worker:\n  work 1s"), "declare it with the line 'node worker'");
    CHECK_HINT(line_problem("table t\n  row 1 s 0\nnode n\nn: update t/1 set s = 1"), "without '='");
}

TEST("hints: a word that has a hint is still a valid name")
{
    CHECK_STR(line_problem("node cron worker\nlock mutex central ttl 9s\ncron worker:\n  acquire mutex"), "");
}

TEST("hints: a character that a word processor changed is named, with what to type")
{
    CHECK_STR(step_problem("work\302\2401s"), "1:5: this is a non-breaking space (U+00A0); type a plain space");
    CHECK_HINT(step_problem("effect 'done'"), "1:8: this is a single quote; put a text in plain double quotes");
    CHECK_HINT(step_problem("effect \342\200\234x\342\200\235"), "1:8: this is a typographic quote (U+201C)");
    CHECK_HINT(step_problem("effect \"x\342\200\235"), "1:10: this is a typographic quote (U+201D)");
    CHECK_HINT(step_problem("work\342\200\213 1s"), "a zero-width space (U+200B); delete it");
    CHECK_HINT(step_problem("force\342\200\223release leader"), "dash (U+2013); type a plain hyphen");
    CHECK_HINT(step_problem("repeat 2\357\274\232"), "(U+FF1A); type :");
    CHECK_HINT(line_problem("node b\303\244r"), "(U+00E4) is allowed only in texts and comments");
    CHECK_STR(step_problem("effect \"\342\200\234x\342\200\235\" # it's\302\240fine"), "");
}

TEST("hints: the only case is found when it is mistyped or indented")
{
    CHECK_STR(problem("fencepost 1\n\ncaes a holds\n"), "3:1: unknown statement 'caes'; did you mean 'case'?");
    CHECK_HINT(problem("fencepost 1\nCASE a violates single-grant\n"), "2:1: unknown statement 'CASE'; did you");
    CHECK_HINT(problem("fencepost 1\nscenario \"x\"\n  case a holds\n"), "3:3: this 'case' is indented");
}

TEST("hints: a table that is called 'holds' is not taken for a mistyped case")
{
    CHECK_HINT(problem("fencepost 2\ntable holds\nnode a\na: stop\n"), "2:7: 'holds' is a reserved word");
}

TEST("hints: a number far past a limit names the real limit")
{
    CHECK_HINT(line_problem("node n1..n1000000000"), "at most 1000 names");
    CHECK_STR(line_problem("lock q quorum voters 1000000000000000000 ttl 9s"),
              "1:22: expected a number of voters from 1 to 64");
}
