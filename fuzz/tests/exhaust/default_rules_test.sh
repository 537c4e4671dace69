#!/bin/sh
# SPDX-License-Identifier: MIT
#
# default_rules_test.sh: the shortcuts of the search also work with the rules that are on by default.
. sim/tests/outside.sh

# at_most FIELD N: the answer counts no more than that. These counts are the same on every machine.
at_most() {
    count=$(sed -n "s/.*\"$1\":\([0-9]*\).*/\1/p" out)
    if [ "${count:-0}" -gt 0 ] && [ "$count" -le "$2" ]; then good; else bad "it has $count $1, not at most $2"; fi
}

cat >cut.fence <<'END'
fencepost 2
case fenced with store-token
lock l central ttl 10s
store db
node a b
a, b:
  acquire l
  work 2s
  write db me
  release l
may cut
END
check "a cut need not begin while its link is idle" 0 exhaust --faults 1 --json cut.fence
says '"complete":true'
at_most schedules 3000 # without the shortcut, over 8,000

cat >beats.fence <<'END'
fencepost 2
node a b
until 20s
a:
  lead term 1
  repeat:
    send b "beat"
    wait 500ms
b:
  repeat:
    receive within 2s
    on timeout: continue
may pause up to 3s
END
check "equal states of different rounds merge" 0 exhaust --faults 1 --json beats.fence
says '"complete":true'
at_most events 10000 # without the shortcut, over 120,000
conclude
