#!/bin/sh
# SPDX-License-Identifier: MIT
#
# Neither harm nor what was not judged passes.
# shellcheck source=/dev/null disable=SC2154,SC2034,SC2086 # $search is a list of words
. sim/tests/outside.sh

cat >quiet-harm.fence <<'END'
fencepost 2
store db n 0
node w1
w1:
  retry every 1s:
    read db/n as n
    write db/n n + 1
after w1 writes: drop db -> w1
END
cat >at-end-after-violation.fence <<'END'
fencepost 2
case today violates no-stale-write
lock leader central ttl 10s
store db
node w1 w2
w1, w2:
  acquire leader
  work 2s
  write db/report me
  release leader
at 1s: pause w1 for 20s
at end: expect db/report = 99
END
cat >rule-hides-harm.fence <<'END'
fencepost 2
lock leader central ttl 10s
store db
node w1 w2
w1, w2:
  acquire leader
  work 2s
  write db/report me
  release leader
until 10s
rule r "never met"
  after w1 acquires leader within 1m: expect db/report = 99
may pause
END
cat >six-workers.fence <<'END'
fencepost 2
lock leader central ttl 10s
store db
node w1 w2 w3 w4 w5 w6
w1, w2, w3, w4, w5, w6:
  acquire leader
  work 2s
  if me = "w1": write db/price 100
  else: write db/price 200
  release leader
END
echo 'may pause w1' >>six-workers.fence
sed 's/200$/100/' six-workers.fence >equal.fence

check "a quiet run fails for harm" 1 run -q quiet-harm.fence
says '1 held but did harm'
says "  FAIL  "
check "so does TAP" 1 run quiet-harm.fence --format tap
says 'not ok 1'
check "a false line beside a predicted violation fails" 1 run -q at-end-after-violation.fence
says 'also violates at-end, which the case does not predict'
check "a deadline beyond the end is undecided" 4 run rule-hides-harm.fence --json
says '"lines_not_judged":[12]'
check "JUnit counts it as a failure" 4 run rule-hides-harm.fence --format junit
says 'failures="1"'
check "1 wins over 4" 1 run rule-hides-harm.fence quiet-harm.fence
check "only check takes a value for --strict" 2 run --strict=safe quiet-harm.fence

cat >rounds.fence <<'END'
fencepost 2
store db n 0
node w
until 3500ms
w:
  repeat every 1s:
    read db/n as n
    write db/n n + 1
at end: expect db/n = 4
may delay w -> db up to 10ms
END
cat >counter.fence <<'END'
fencepost 2
store db n 0 a 0 b 0
node x y p q
x, y:
  read db/n as n
  write db/n n + 1
p: write db/a 1
q:
  wait 1s
  write db/b 1
rule order "a is written first"
  always: expect db/a >= db/b
may pause p
END
{ cat equal.fence && printf 'case same\ncase other\n[other] always: expect db/price != 100\n'; } >both.fence
for search in 'fuzz -j 1 -n 300' 'exhaust --faults 1'; do
    check "$search: a sixth worker hides no harm" 1 $search six-workers.fence --find harm --json
    says '"severity":"harm"'
    check "$search: an unknown excuse is undecided" 4 $search equal.fence --find harm -o found.fence
    complains 'whether that does harm is undecided'
    check "$search has written that schedule" 0 run found.fence --json
    says '"severity":"not-compared"'
    check "$search looks on for proved harm in the next case" 1 $search both.fence --find harm -o found.fence
    holds found.fence 'case other'

    check "$search: a rule that needs the file's end hides no later harm" 1 $search rule-hides-harm.fence --find harm --json
    says '"invariant":"no-stale-write"'
    check "$search names a rule that it never judged" 4 $search rule-hides-harm.fence --with store-token --json
    says '"kind":"never-judged"'
    check "$search counts rounds at the file's end" 0 $search rounds.fence
    sed 's/= 4/= 5/' rounds.fence >more.fence
    check "$search finds a wrong count there" 1 $search more.fence --find harm
    { cat rounds.fence && echo 'at 2s: expect db/n = 9'; } >own.fence
    check "$search fails for a false line about the file's own run" 1 $search own.fence

    check "$search names a rule that cannot break" 4 $search rounds.fence --find owner-completes --json
    says '"kind":"cannot-break","name":"owner-completes"'
    check "$search names the cases that it leaves" 1 $search both.fence -o found.fence --json
    says '"not_searched":"other"'
    check "$search: an assumed requirement hides no stated one" 1 $search counter.fence --json
    says '"invariant":"order"'
done

cat >harm-skips-stale-read.fence <<'END'
fencepost 2
case today violates linearizable
store db replicas 2 x 0
node reader writer
may delay reader -> db.1 up to 1ms
reader:
  read db/x
  wait 8s
  read db/x
writer:
  wait 1s
  promote db.2
  connect db.2
  write db/x 1
at 500ms: partition db.1 reader | db.2 writer for 20s
END
check "a stale read is harm" 1 fuzz harm-skips-stale-read.fence --case today --find harm -n 200 -j 1 --json
says '"invariant":"linearizable"'

cat >found-file-runs-for-hours.fence <<'END'
fencepost 2
lock l zookeeper ttl 6s
store db
node a b
until 40s
may pause up to 20s
a, b:
  acquire l
  let my.on = 1
  wait 1h
a.events, b.events:
  repeat every 5s:
    if my.on = 1: write db/x me
END
check "harm that needs no fault, but a later end, gets a found file" 1 \
    fuzz -j 1 -n 200 found-file-runs-for-hours.fence -o found.fence
holds found.fence 'until 1h'
check "which replays it" 0 run found.fence
says 'violates no-stale-write'
sed 's/^  wait 1h$/  repeat: wait 1h/' found-file-runs-for-hours.fence >holds-on.fence
check "a found file keeps an end that shows its finding" 1 fuzz -j 1 -n 200 holds-on.fence
says 'until 40s'

for fault in '100s: pause w1 for 20s' '3s: pause w1 for 1s' '1s: cut w1 - db for 500ms' '100s: wall w1 jumps +5s'; do
    check "a fault that hits nothing gets a note: $fault" 0 run equal.fence --only "at $fault"
    says 'did nothing'
done
for fault in '1s: pause w1' '1s: crash w1' '1s: cut w1 - db for 5s' '1s: pause db'; do
    check "a fault that hits something gets none: $fault" 0 run equal.fence --only "at $fault"
    says_not 'did nothing'
done
conclude
