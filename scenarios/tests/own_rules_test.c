/* SPDX-License-Identifier: MIT
 *
 * own_rules_test.c - when each form of `rule` breaks, and what faults do to its time.
 */
#include "scenarios/src/runner/run.h"
#include "scenarios/tests/language/reading.h"
#include "scenarios/tests/story.h"
#include "sim/tests/test.h"

#define RULE "rule r \"it is so\"\n"
#define WRITER "store db\nnode a\na:\n  write db 1\n  wait until 10s\n  write db 2\n  wait until 20s\n  write db 1\n"
#define TICKER "node a\na:\n  repeat every 10s:\n    effect \"tick\"\nuntil 1m\n"

TEST("always, after and at end each look at their own moment")
{
    story("case one violates r at 10002ms\ncase two violates r at 20s\ncase three violates r at 20003ms\n"
          "case four holds\n" WRITER RULE "  [one] always: expect db != 2\n"
          "  [two] after a writes db: expect db != 2\n"
          "  [three] at end: expect db = 2\n"
          "  [four] at end: expect db = 1 and a writes db 2 and not (a crashes or a writes db 3)\n"
          "  [four] after a writes db 2: expect db = 1 and db commits a\n");
}

TEST("always within allows exactly its time, and begins again when the condition was true")
{
    story("case short violates r at 20001ms\ncase exact holds\ncase later violates r at 31002ms\n" WRITER RULE
          "  [short] always within 9999ms: expect db = 1\n"
          "  [exact] always within 10s: expect db = 1\n"
          "  [later] always within 11s: expect db = 2\n");
}

TEST("after within counts only the events that follow each of its events")
{
    story("case old violates r at 35s\ncase both violates r at 50s\ncase first violates r at 30s\ncase fine "
          "holds\n" WRITER RULE "  [old] after a writes db 1 within 15s: expect a writes db 2\n"
          "  [both] after a writes db 1 within 30s: expect a writes db 2 and db commits a\n"
          "  [first] after a writes within 30s: expect db commits a and db = 3\n"
          "  [fine] after a writes within 2ms: expect db commits a\n");
}

TEST("a forbidden event breaks the rule anywhere in the time after the latest event")
{
    story("case inside violates r at 34s\ncase outside holds\n"
          "node a\na:\n  repeat 3:\n    effect \"tick\"\n    wait 10s\n"
          "at 21s: pause a for 1m\n[inside] at 34s: crash a\n[outside] at 36s: crash a\n" RULE
          "  after effect \"tick\" within 15s: expect not a crashes\n");
}

TEST("a fault with an end stops the time of a rule, and one without excuses nothing")
{
    story("case calm holds\ncase paused holds\ncase dead violates r at 25s\ncase jumped violates r at 32s\n"
          "case late holds\n" TICKER RULE "  every 10s: expect effect \"tick\"\n"
          "[paused] at 15s: pause a for 30s\n[dead jumped] at 15s: crash a\n[jumped] at 22s: wall a jumps +1h\n"
          "[late] at 55s: crash a\n");
}

TEST("a cut restarts the time once, a drop restarts it, and a heal lets it run again")
{
    story("case cut violates r at 21s\ncase dropped violates r at 30s\ncase healed violates r at 23s\n" WRITER RULE
          "  after db commits within 20s: expect db = 3\n"
          "[cut] at 1s: cut a - db\n[dropped] at 1s: drop a -> db\n"
          "[healed] at 1s: cut a - db for 1h\n[healed] at 3s: heal\n");
}

TEST("a process that keeps exiting gains no time, but a crash does")
{
    story("case loop violates r at 10s\ncase crashed violates r at 15s\n"
          "node a\na:\n  work 2s\n  exit for 1s\nuntil 1m\n[crashed] at 4s: crash a for 1s\n" RULE
          "  every 10s: expect a stops\n");
}

TEST("a rule can count side effects and ask for a leader")
{
    story("case twice violates r at 10s\n" TICKER RULE
          "  always: expect not effect \"tick\" or effect \"tick\" once\n");
    story("case lapsed violates r at 15002ms\nlock l central ttl 10s\nnode a\na:\n  acquire l\n  wait 1m\n" RULE
          "  always within 5s: expect not no leader among a\n");
}

TEST("a rule can look through a table")
{
    story("case left violates r at 1h\ncase counted holds\n"
          "table jobs\n  row 1 state \"ready\"\n  row 2 state \"ready\"\n"
          "node a\na:\n  update jobs/1 set state \"done\"\n" RULE
          "  [left] always within 1h: expect no jobs where state = \"ready\"\n"
          "  [counted] at end: expect (count jobs where state = \"done\") = 1 and a updates and some jobs\n");
}

TEST("a rule that is false from the start is an error, and one that cannot be evaluated later is broken")
{
    story_fails("case c holds\n" RULE "  always: expect db > 0\n" WRITER, FAIL_RULE, 3);
    story("case c violates r at 0s\n" RULE "  after a writes: expect db + 1 > 0\n" WRITER);
}

TEST("old names win over the word rule, and a rule of the file wins over a built-in one")
{
    story("case c holds\nnode rule every\nrule:\n  work 1s\nevery:\n  work 1s\n");
    story("case c without effect-key holds\nnode a\na:\n  repeat 2:\n    effect \"x\" key 1\n"
          "rule effect-once \"twice is fine\"\n  at end: expect effect \"x\" 2 times\n");
}

#define TWO_RULES \
    "fencepost 2\nscenario \"s\"\ncase c violates r\n" RULE "  always: expect db != 2\nrule other \"it is so\"\n"

TEST("one write may break a rule of the file and others at once, but a later write may not")
{
    story("case own violates r\ncase built-in violates no-lost-update\n" RULE "  always: expect t/1.n >= t/1.former\n"
          "table t\n  row 1 n 0 former 0\nnode a b\n"
          "a:\n  read t/1 as seen\n  work 5s\n  update t/1 set former n n seen.n + 1\n"
          "b:\n  wait 1s\n  update t/1 set former n n 9\n");
    for (int later = 0; later < 2; later++) {
        struct scenario *s = reads(later ? TWO_RULES "  always: expect db != 3\n" WRITER "  write db 3\n"
                                         : TWO_RULES "  always: expect db != 2\n" WRITER);
        struct diags d = {0};
        const struct compiled *c = scenario_compile(s, 0, 0, 0, &d);
        struct run *r = REPLAY(CASE_COMPILED(c));
        CHECK_EQ(r->n_violations, 2);
        CHECK_EQ(r->as_expected, !later);
        run_free(r);
        compiled_free(c);
        scenario_free(s);
    }
}

TEST("a late message puts a deadline off only if it holds up the last worker")
{
    story("case alone holds\ncase spare violates r at 1m\ncase overtaken holds\n" RULE
          "  always within 1m: expect effect \"done\" once\n"
          "store db\nnode a b\n"
          "a:\n  repeat:\n    read db\n    on ok: break\n    on failure: wait 1s\n  effect \"done\"\n"
          "b:\n  [spare] wait 1h\n  [spare] write db 1\n  stop\n"
          "[alone spare] at 0s: delay a -> db by 90s\n[overtaken] at 0s: delay a -> db by 90s overtaken\n"
          "[overtaken] at 7s: expect effect \"done\" once\n");
}
