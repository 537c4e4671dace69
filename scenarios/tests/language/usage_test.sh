#!/bin/sh
# SPDX-License-Identifier: MIT
#
# A wrong guess gets the right line, in its error and from `list`.
# shellcheck source=/dev/null disable=SC2154,SC2034
. sim/tests/outside.sh

with_line() { # KIND-OF-LOCK LINE
    printf 'fencepost 2\nlock l %s ttl 10s\nstore db\nnode a b\na, b:\n  acquire l\n  write db/x me\n%s\n' "$1" "$2" >t.fence
}

while IFS='~' read -r guess shown; do
    with_line central "$guess"
    check "$guess" 2 run t.fence
    complains "$shown"
    mv err plain
    { printf '\357\273\277' && awk '{ printf "%s\r\n", $0 }' t.fence; } >saved && mv saved t.fence
    check "$guess, with a byte order mark and CRLF" 2 run t.fence
    same plain err
done <<'END'
pause a 15s~at 5s: pause w1 for 12s
at 1s: pause a 15s~pause NAME... [for D]
at 1s: a pauses for 3s~at 5s: pause w1 for 12s
at 1s: GC a~at 5s: pause w1 for 12s
skew b +5s~wall w1 jumps +5s
at 1s: clock a +5s~wall w1 jumps +5s
at 1s: drift a 5%~clock w1 drifts +100000ppm
at 1s: partition a from b~partition w1 | w2
at 1s: partition {a} {b}~partition w1 | w2
at 1s: partition a -> db~cut w1 -> ledger
at 1s: clock a skew +3s~wall w1 jumps +5s
always: expect db/x.token never decreases~built-in rule token-order
at 1s: clock a drifts +5ppm for 3s~clock a drifts +0ppm
always: expect l.holder = a~NODE holds l
at 1s: pause a, for 3s~pause NAME... [for D]
  write db/y done~a text needs double quotes
at 1s: clock a drifts -60%~at most 50%
at end: expect db/x exists~!= none
at end: expect l is free~no leader among
always: expect holders(l) <= 1~single-holder
never: db/x = 1~always: expect not (
after 5s: crash a~at TIME: FAULT
may pause a for 5s~may pause [NAME...] [up to D]
store other fenced~case fenced with store-token
  v[me] = 1~let votes[me] = 1
  decide commit~a text needs double quotes
  write~syntax      write
test: drop a -> b~test before w1 writes
invariant: db/x = 1~always: expect
assert db/x = 1~at end: expect
END

with_line central 'at 1ms: pause a b for 3s'
check "names in a fault" 0 trace t.fence
mv out plain
with_line central 'at 1ms: pause a, b for 3s'
check "commas between them change nothing" 0 trace t.fence
same plain out

with_line central 'node idle'
check "an unused name is no matter of syntax" 2 run t.fence
holds_not err example

for term in skew drift GC invariant assert fenced; do
    check "list knows $term" 0 list $term
    says '  example '
done

with_line redis-nx 'at 1ms: crash l for 1s'
check "in a fault, a lock stands for its one server" 0 trace t.fence
says 'l.keys crashes'
with_line 'redlock servers r1..r3' 'at 1ms: crash l for 1s'
check "a lock with several servers lists them" 2 run t.fence
complains 'name some of these: r1 r2 r3'
conclude
