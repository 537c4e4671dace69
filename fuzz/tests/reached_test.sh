#!/bin/sh
# SPDX-License-Identifier: MIT
#
# reached_test.sh: a search that finds nothing says what its runs reached, whatever the cores, and across a stop.
# shellcheck source=/dev/null disable=SC2154
. sim/tests/outside.sh

cat >pair.fence <<'END'
fencepost 2
node main spare
main:
  lead term 1
  repeat 3:
    send spare "beat"
    wait 1s
spare:
  repeat 3:
    receive "beat" within 2s
    on timeout:
      lead term 2
      stop
  let n = 1
  if n > 1: wait 1s
  if n > 2:
    wait 2s
END
check "failovers are counted" 0 fuzz pair.fence -n 3000 -j 1
says 'runs in which the leader changed'
says 'Line 17 never ran.'
says 'The branch at line 15 never ran.'
says '%'
mv out one
check "with two processes" 0 fuzz pair.fence -n 3000 -j 2
same out one
check "a search is stopped" 0 fuzz pair.fence -n 1000 -j 1 --state kept
check "and goes on" 0 fuzz pair.fence -n 3000 -j 2 --state kept
same out one
check "the folder alone knows what was reached" 0 fuzz pair.fence -n 1 --state kept --json
says '"lines_never_run":[15,17]'

echo 'may duplicate' >>pair.fence
check "a spare that starts late misses a beat" 0 fuzz pair.fence -n 200 -j 1
says '%'
says 'Line 17 never ran.'
says 'The branch at line 15 never ran.'
echo 'ignore rule any-start-time' >>pair.fence
check "faults that cause no failover" 0 fuzz pair.fence -n 200 -j 1
says '200  none'
says 'Lines 12, 13 and 17 never ran.'
check "the same as data" 0 fuzz pair.fence -n 200 -j 1 --json
says '"reached":{"runs":200,"handovers":0,"lines_never_run":[12,13,15,17]}'

write_writers
check "a lock changes its holder" 0 fuzz writers.fence --case fenced -n 50 -j 1
says 'the lock changed hands'
says_not 'never ran'
printf 'fencepost 2\nstore db\nnode a\na: write db 1\n' >alone.fence
check "without a lock there is no holder to count" 0 fuzz alone.fence -n 50 -j 1
says_not 'runs in which'
conclude
