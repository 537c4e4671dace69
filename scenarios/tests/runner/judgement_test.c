/* SPDX-License-Identifier: MIT
 *
 * judgement_test.c - the severity of a run, and the exit status that it gives.
 */
#include "scenarios/src/runner/judgement.h"
#include "scenarios/src/runner/passing.h"
#include "scenarios/tests/played.h"
#include "sim/tests/test.h"

static bool is_judged(const char *text, enum severity severity, enum case_standing standing)
{
    struct played_case p = played(text, "c", 0);
    const bool same = p.run != NULL && p.run->judgement.severity == severity && run_standing(p.run) == standing;
    played_free(&p);
    return same;
}

#define WRITERS(prediction, nodes, step)                                                                      \
    "fencepost 2\ncase c " prediction "\nlock l central ttl 10s\nstore db\nnode " nodes "\ngroup ws = " nodes \
    "\nws:\n  acquire l\n  work 2s\n  " step "\n  release l\n"
#define STALE "violates no-stale-write"
#define SIX "w1 w2 w3 w4 w5 w6"
#define PAUSE "at 1s: pause w1 for 60s\n"
#define TWO_PRICES "if me = w1: write db/x 1\n  else: write db/x 2"

TEST("an excuse is proved, refuted or unknown")
{
    CHECK(is_judged(WRITERS(STALE, "w1 w2", "write db/x 1") PAUSE, SEVERITY_BROKEN_PROMISE, STANDING_PASSES));
    CHECK(is_judged(WRITERS(STALE, "w1 w2", TWO_PRICES) PAUSE, SEVERITY_HARM, STANDING_PASSES));
    CHECK(is_judged(WRITERS(STALE, SIX, TWO_PRICES) PAUSE, SEVERITY_HARM, STANDING_PASSES));
    CHECK(is_judged(WRITERS(STALE, SIX, "write db/x 1") PAUSE, SEVERITY_NOT_COMPARED, STANDING_PASSES));
}

#define DEPOSIT "retry every 1s:\n    read db/n as n\n    if n = none: let n = 0\n    write db/n n + 1"
#define LOST_ANSWER "after w1 writes: drop db -> w1\n"

TEST("a repeated deposit never passes, however many workers there are")
{
    CHECK(is_judged(WRITERS("holds", "w1 w2", DEPOSIT) LOST_ANSWER, SEVERITY_HARM, STANDING_FAILS));
    CHECK(is_judged(WRITERS("holds", SIX, DEPOSIT) LOST_ANSWER, SEVERITY_NOT_COMPARED, STANDING_OPEN));
    CHECK(is_judged(WRITERS("holds", SIX, DEPOSIT), SEVERITY_NONE, STANDING_PASSES));
}

TEST("a false line passes only if the case predicts it by name")
{
    CHECK(is_judged(WRITERS(STALE, "w1 w2", TWO_PRICES) PAUSE "at end: expect db/x = 2\n", SEVERITY_HARM,
                    STANDING_FAILS));
    CHECK(is_judged(WRITERS(STALE " and at-end", "w1 w2", TWO_PRICES) PAUSE "at end: expect db/x = 2\n", SEVERITY_HARM,
                    STANDING_PASSES));
}

#define WITH_RULE(line) WRITERS("holds", "w1 w2", TWO_PRICES) "until 10s\nrule r \"r\"\n  " line "\n"

TEST("a line is true, false or not judged")
{
    CHECK(is_judged(WITH_RULE("after w1 acquires l within 1m: expect db/x = 2"), SEVERITY_NONE, STANDING_PASSES));
    CHECK(is_judged(WITH_RULE("after w1 acquires l within 1s: expect db/x = 2"), SEVERITY_HARM, STANDING_FAILS));
    CHECK(is_judged(WITH_RULE("after w1 acquires l within 1m: expect db/x = 3"), SEVERITY_NONE, STANDING_OPEN));
    CHECK(is_judged(WITH_RULE("after w1 crashes: expect db/x = 3"), SEVERITY_NONE, STANDING_OPEN));
    CHECK(is_judged(WRITERS("holds", "w1 w2", "write db/x 1\n  if 1 = 2: expect 1 = 1"), SEVERITY_NONE, STANDING_OPEN));
}

#define DEADLOCK                                                                                                   \
    "fencepost 2\ncase c\nlock x central ttl 10s\nlock y central ttl 10s\nstore db\nnode a b\nlimit events 5000\n" \
    "a:\n  acquire x\n  keep x\n  work 1s\n  acquire y\n  write db/a 1\n"                                          \
    "b:\n  acquire y\n  keep y\n  work 1s\n  acquire x\n  write db/b 1\nignore rule no-lock-forever\n"

TEST("a deadlock has one severity, whether a limit or `until` ends its run")
{
    CHECK(is_judged(DEADLOCK, SEVERITY_HARM, STANDING_FAILS));
    CHECK(is_judged(DEADLOCK "until 5m\n", SEVERITY_HARM, STANDING_FAILS));
    CHECK(is_judged(DEADLOCK "ignore rule never-stuck\n", SEVERITY_NONE, STANDING_FAILS)); /* it stops at the limit */
    CHECK(is_judged(DEADLOCK "ignore rule right-result\nuntil 5m\n", SEVERITY_HARM, STANDING_FAILS));
    CHECK(is_judged(DEADLOCK "ignore rule right-result\nignore rule never-stuck\nuntil 5m\n", SEVERITY_NONE,
                    STANDING_PASSES));
}
