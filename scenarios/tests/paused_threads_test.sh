#!/bin/sh
# SPDX-License-Identifier: MIT
#
# paused_threads_test.sh: a paused thread does not freeze what rules see of the other threads of its node.
. sim/tests/outside.sh

cat >hidden.fence <<'END'
fencepost 2
lock leader central ttl 10s
store db
node a
until 10s
always: expect a.my.n < 2
a:
  let my.n = 0
  acquire leader
  let my.n = 2
  wait 1s
  let my.n = 0
  release leader
a.side:
  repeat every 1s:
    if my.n = 1: read db/x
before a asks leader: pause a.side for 8s
END
check "a value that lasts for a second is seen while another thread is paused" 1 run hidden.fence
says 'a.my.n was 2'

cat >reset.fence <<'END'
fencepost 2
lock leader central ttl 10s
store db
node a b
start b at 5s
until 10s
always: expect not (a.my.active = 1 and b.my.active = 1)
a, b:
  acquire leader
  let my.active = 1
  work 1s
  release leader
  let my.active = 0
a.side:
  repeat every 1s:
    if my.active = 1: read db/x
may pause a.side
END
check "a value that was reset does not linger while another thread is paused" 0 fuzz reset.fence -j 1 -n 5000
says 'Nothing found'
conclude
