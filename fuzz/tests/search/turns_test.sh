#!/bin/sh
# SPDX-License-Identifier: MIT
#
# No kind of fault keeps `fuzz` from another, and some of its runs have many late messages.
# Slow: each finding is shrunk.
# shellcheck source=/dev/null disable=SC2154
. sim/tests/outside.sh

# No sample hits this one size. The pauses and crashes of the workers are more than the sweep can finish.
cat >exact.fence <<'END'
fencepost 2
case today with store-token
lock l central ttl 5s
store db
node w1 w2 w3 gen
w1, w2, w3:
  repeat 2:
    acquire l
    work 1s
    write db/[me] 1
    release l
gen:
  let offset = boottime - wall
  wait 1s
  expect boottime - wall - offset != 1234567891ns
may pause
may crash
END
check "a sweep that cannot finish says so" 0 fuzz exact.fence -j 1 -n 3000 --find assertion -v
says 'It also did a part of'
echo 'may step wall gen' >>exact.fence
check "steps of a clock get their turn in it" 1 fuzz exact.fence -j 1 -n 3000 --steps 1 --find assertion -o found.fence
holds found.fence 'wall gen jumps -1.234567891s'

# Each node votes for the last one that asks. For a tie, each must hear all others, and in an order of its own.
cat >tie.fence <<'END'
fencepost 2
node n1..n5
until 1s
rule no-tie "the vote is never split five ways"
  always: expect not (n1.my.votes = 1 and n2.my.votes = 1 and n3.my.votes = 1 and n4.my.votes = 1 and n5.my.votes = 1)
n1..n5:
  send others "ask"
  let asks = 0
  let votes = 0
  repeat:
    receive within 300ms as m
    on timeout: break
    if m.kind = "ask":
      let asks = asks + 1
      if asks = 4: send [m.from] "vote"
    if m.kind = "vote": let votes = votes + 1
  if asks = 4: let my.votes = votes
END
for seed in 1 2 3 4 5 6; do
    check "seed $seed finds a tie among five nodes" 1 fuzz tie.fence -j 1 -n 1500 --seed $seed --steps 1 -o found.fence
done
check "the tie replays" 0 run found.fence --json
says '"verdict":"violates"'
conclude
