#!/bin/sh
# SPDX-License-Identifier: MIT
#
# failover_trial_test.sh: a failover that the `may` lines never trigger is safe only if a trial shows it.
. sim/tests/outside.sh

cat >standby.fence <<'END'
fencepost 2
node a b
until 10s
may pause up to 500ms
at most 1 pause
ignore rule any-start-time
a:
  lead
  repeat every 1s:
    send b "beat"
b:
  repeat:
    receive "beat" within 3s
    on timeout: break
  lead
  wait 20s
END
check "short pauses need not change the leader" 0 check standby.fence -j 1
says 'a takeover from a, which no single allowed fault causes'

sed_lines 's/on timeout: break/on timeout: stop/; s/^    on timeout.*/&\n    if me = a: break/' \
    standby.fence >gives_up.fence
check "a standby that does not take over from a dead leader leaves it undecided" 4 check gives_up.fence -j 1
says 'no two different nodes have led'

sed 's/up to 500ms/up to 5s/' standby.fence >long.fence
check "a pause that does change the leader is still judged" 1 check long.fence -j 1
says_not 'a takeover from'
conclude
