#!/bin/sh
# SPDX-License-Identifier: MIT
#
# custom_locks_test.sh: custom locks give their verdicts, a search breaks Redlock, and a wrong lock gets a clear error.
# Slow: it searches real protocols.
. sim/tests/outside.sh

awk '/^fencepost [12]/ { close(file); file = "story-" ++n ".fence" } n { print >file }' "$tree/scenarios/tests/stories/custom_locks.stories"
for file in story-*.fence; do
    check "$(sed -n 's/^scenario //p' "$file")" 0 run -q "$file"
    silent
done

# No suspension at any point breaks a protocol that counts its lease from the request. The lengths lie around the lease.
for protocol in 'redis-nx ttl 300ms fencing counter' 'redlock servers r1..r3 ttl 300ms' 'shedlock ttl 300ms' \
    'dynamodb lease 300ms renew 80ms fencing counter' 'client-go lease 300ms deadline 150ms fencing transitions'; do
    cat >sound.fence <<END
fencepost 1
case calm without lease-check holds
lock l $protocol retry 70ms
node a b
a, b:
  on failure: go on
  if me = "b": wait 20ms
  acquire l
  keep l
  work 110ms
  release l
END
    "$fencepost" run --points sound.fence | sed -n 's/^ *[0-9.]*s  after //p' >points
    rm -rf grid && mkdir grid
    awk 'NR == FNR { text = text $0 "\n"; next }
        {
            file = "grid/" FNR ".fence"
            printf "%s", text >file
            for (ms = 180; ms <= 440; ms += 20)
                printf "case c%d without lease-check holds\n[c%d] after %s: suspend a for %dms\n", ms, ms, $0, ms >file
            close(file)
        }' sound.fence points
    check "no suspension breaks $protocol" 0 run -q grid
done

cat >five.fence <<'END'
fencepost 1
scenario "Redlock: three of five clocks jump, and two hold the lock"
case jumped violates single-grant and no-lost-update
case steady holds
lock leader redlock servers r1..r5 ttl 30s
table file
  row f n 0
node w1 w2
w1, w2:
  acquire leader
  read file/f as f
  work 10s
  update file/f set n f.n + 1
  release leader
[jumped] at 1s: wall r1 r2 r3 jumps +1h
END
check "Redlock breaks only if the clocks jump" 0 run five.fence
sed 's/r1..r5 ttl 30s/east west id ttl 12s/; s/r1 r2 r3/west id/; s/leader/mutex/; s/w1/votes/; s/w2/start/' five.fence >three.fence
check "the same with three servers, another lease and other names" 0 run three.fence
sed 's/r1 r2 r3/r1 r2/; s/violates.*/holds/' five.fence >minority.fence
check "two of five clocks are not enough" 0 run minority.fence
check "explain tells the grants, and the steps of the protocol that made them" 0 explain --commands five.fence
says "leader is granted to w2"
says "r1 changes r1/lock for w2"
says "r3 has its wall clock stepped by 1h"
says_not "checks its condition"
says_not "lease was over"
check "a history has one operation for an acquire" 0 trace --format edn five.fence:steady
says ':type :ok, :f :acquire, :on "leader"'
says_not ":info"

grep -v jumped five.fence >calm.fence
check_long "a search breaks Redlock without a hint" 1 fuzz -j 1 -n 2000 -o found.fence calm.fence
check "the finding replays" 0 run found.fence
if [ "$(grep -cE '^(\[.*\] )?(at [0-9]|before|after)' found.fence)" -le 2 ]; then good; else bad "more than two faults"; fi

# wrong MESSAGE LOCK [PROGRAM]
wrong() {
    printf 'fencepost 1\nscenario "t"\ncase c holds\nlock m custom%b\nnode a\na:\n  acquire m\n%b\n' "$2" "${3:-}" >wrong.fence
    check "$1" 2 run wrong.fence
    cat err >>out
    says "$1"
}
good='\n  to acquire: hold for 1s'
wrong "needs 'to acquire:'" ''
wrong "did you mean 'acquire'" '\n  to aquire: hold for 1s'
wrong "did you mean 'retry'" " rety 1s$good"
wrong "expected 'to acquire:'" '\n  hold for 1s'
wrong "appears twice" "$good$good"
wrong "can never succeed" '\n  to acquire: wait 1s'
wrong "put it last" '\n  to acquire:\n    hold for 1s\n    wait 1s'
wrong "needs a duration above 0s" '\n  to acquire: hold for 3'
wrong "a token must be a number" "$good token \"x\""
wrong "a token is a number" "$good token me"
wrong "a duration that is not negative" '\n  to acquire: hold for me'
wrong "another 'hold' of this lock has one" "$good\n  to renew: hold for 1s token 1"
wrong "cannot use 'acquire'" "$good\n  to release: acquire m"
wrong "cannot use a lock" "$good\n  to release: release m"
wrong "'hold' belongs below" "$good" '  hold for 1s'
wrong "has no 'to renew:'" "$good" '  keep m'
renews='\n  to renew: hold for 1s'
wrong "it has no 'to renew:'" '\n  to acquire:\n    keep\n    hold for 1s'
wrong "counts for every attempt" "\n  to acquire:\n    if me = a: keep\n    hold for 1s$renews"
wrong "counts for every attempt" "$good\n  to renew:\n    keep\n    hold for 1s"
wrong "expected 'release'" "\n  to acquire:\n    keep within 1s then stop\n    hold for 1s$renews"
wrong "needs a 'to release:'" "\n  to acquire:\n    keep within 1s then release\n    hold for 1s$renews"
wrong "remove 'anyway'" "$good trust 1s anyway"
wrong "can read 'lease-clock'" "$good" '  let t = lease-clock'
wrong "no service can free" "$good" '  force-release m'
wrong "ping a table" "$good" '  ping m'
wrong "no server of its own" "$good" 'at 1s: crash m'
wrong "gives no fencing token" "$good" 'at end: expect token m = 1'
wrong "'mine'" '\n  to acquire: hold for mine' '  let mine = 1s\n  wait mine'
conclude
