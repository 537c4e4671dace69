/* SPDX-License-Identifier: MIT
 *
 * restore_test.c - what `restore` does to each kind of service.
 */
#include "scenarios/tests/story.h"
#include "scenarios/tests/told.h"
#include "sim/tests/test.h"

#define TWO_HOLDERS                 \
    "node w1 w2\n"                  \
    "w1:\n  wait 2s\n  acquire l\n" \
    "w2:\n  wait 20s\n  acquire l\n"

TEST("a restored lock server gives a token again, unless the backup has it")
{
    story("case old violates token-order by w2\ncase fresh holds\n"
          "lock l central ttl 10s\n" TWO_HOLDERS "[old] at 15s: restore l to 1s\n"
          "[old] at end: expect 15s l reverts l token 0 lost-token 1\n"
          "[fresh] at 15s: restore l to 3s\n"
          "[fresh] at end: expect 15s l expires w1 token 1\n"
          "[fresh] at end: expect w2 acquires l token 2\n");
}

TEST("a lease that a restore loses is still promised, and a backup has only what was on disk")
{
    story("case old violates single-grant by w2\ncase fresh holds\n"
          "case memory without durable-grant violates single-grant by w2\n"
          "lock l central ttl 30s\n"
          "node w1 w2\n"
          "w1:\n  acquire l\n  keep l\n  work 40s\n  on lease-lost: stop\n"
          "w2:\n  wait 32s\n  acquire l\n"
          "[old] at 31s: restore l to 1s\n"
          "[fresh memory] at 31s: restore l to 30500ms\n");
}

TEST("a quorum forgets an epoch when its voters are restored")
{
    story("case a violates one-vote and token-order and one-leader-per-term\n"
          "lock l quorum voters 3 ttl 10s\n" TWO_HOLDERS "at 15s: restore l to 1s\n"
          "at end: expect w2 acquires l token 1\n");
}

TEST("a restored store loses an acknowledged write, its version and its mark")
{
    story("case a violates no-lost-ack by w1 at 3s..3s\n"
          "store s\nnode w1\n"
          "w1:\n  write s/k 1 token 1\n  wait 2s\n  write s/k 2 token 2\n"
          "at 3s: restore s to 1s\n"
          "at end: expect s reverts s/k to 1 lost 2\n"
          "at end: expect s reverts s token 1 lost-token 2\n"
          "at end: expect s/k = 1\n");
}

TEST("a restored queue hands out a finished job again")
{
    story("case a violates final-stays-final by w2 and token-order\n"
          "queue q lease 30s\n  job \"one\"\nnode w1 w2\n"
          "w1:\n  claim q as job\n  complete job\n"
          "w2:\n  wait 5s\n  claim q as job\n  complete job\n"
          "at 3s: restore q to 0s\n"
          "at end: expect q reverts \"one\" token 0 lost w1 lost-token 1\n");
}

TEST("a server's name restores all its services, and one that is down stays down")
{
    story("case a holds\n"
          "table t at db\n  row 1 n 0\ntable u at db\n  row 1 n 0\nnode w1 w2\n"
          "w1:\n  wait 2s\n  update t/1 set n 5\n  update u/1 set n 5\n"
          "w2:\n  wait 9s\n  read t/1 as x\n  update t/1 set n x.n + 1\n"
          "at 3s: crash u for 4s\n"
          "at 4s: restore db to 1s\n"
          "at end: expect 4s t restarts\nat end: expect 7s u restarts\n"
          "at end: expect t reverts t/1.n to 0 lost 5\n"
          "at end: expect t/1.n = 1 and u/1.n = 0\n");
}

TEST("the lost lease of a row lapses when it was promised to")
{
    story("case late holds\ncase early violates single-grant by w2\n"
          "table t\n  as lock owner owner until ends\n  row 1 owner none ends none\nnode w1 w2\n"
          "w1:\n  update t/1 set owner me ends now + 10s where owner = none\n"
          "w2:\n  wait 5s\n  [late] wait 6s\n  update t/1 set owner me ends now + 10s where owner = none\n"
          "at 3s: restore t to 0s\n"
          "at end: expect t/1.owner = w2\n");
}

TEST("a restore that an event triggers before its backup is an error of the scenario")
{
    story_fails("case a holds\nstore s\nnode w1\nw1:\n  write s 1\nbefore s commits: restore s to 5s\n", FAIL_BACKUP,
                6);
}

static uint64_t state_at(const char *text, ns at)
{
    struct told t = tell(text);
    uint64_t digest = 0;
    if (t.s != NULL) {
        run_to(t.s, at);
        digest = sim_state_digest(t.s);
    }
    told_free(&t);
    return digest;
}

#define OVERWRITTEN(value, backup) \
    "case a holds\nstore s\nnode w1\nw1:\n  write s " value "\n  wait 2s\n  write s 9\nat 9s: restore s to " backup "\n"

TEST("two states that differ only in their backup have different digests")
{
    CHECK(state_at(OVERWRITTEN("1", "1s"), 5 * NS_PER_S) != state_at(OVERWRITTEN("2", "1s"), 5 * NS_PER_S));
    CHECK(state_at(OVERWRITTEN("1", "3s"), 5 * NS_PER_S) == state_at(OVERWRITTEN("2", "3s"), 5 * NS_PER_S));
}
