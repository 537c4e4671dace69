#!/bin/sh
# SPDX-License-Identifier: MIT
#
# depth_test.sh: `check` searches short faults before long ones, and says how far it came.
# Nightly: its searches use up their work.
. sim/tests/outside.sh

{ cat "$tree/sim/bench/designs/advisory-leader.fence" && echo 'may crash postgres'; } >restart.fence
name='a short restart is found with little work, whatever the keepalive'
"$fencepost" check restart.fence --work 1% -j 1 >out 2>err
says 'NOT SAFE: stale write (no fencing token) in line 12. One crash of a server'

{ cat "$tree/sim/bench/designs/outbox.fence" && echo 'may suspend r1 r2 up to 6h'; } >pause.fence
check "long faults that are too many for a proof get the reduced search" 4 check pause.fence --work 1% -j 1
says 'no harm found'
says 'Leave out --work'

name='a search that runs out of work names the length that it has finished'
without=$(dirname "$fencepost")/without
if [ -x "$without" ]; then
    "$without" reduced check pause.fence --work 1% -j 1 >out 2>err
    says 'UNDECIDED: no harm from faults of up to 16m'
    says 'undecided (no harm up to 16m)'
    says 'Runs that did no harm: a worker pauses'
    says_not 'before the keepalive'
else
    skip "$without is missing"
fi
conclude
