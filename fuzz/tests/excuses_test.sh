#!/bin/sh
# SPDX-License-Identifier: MIT
#
# excuses_test.sh: only a fault that concerns a line, a result or a lock keeps it from being judged.
. sim/tests/outside.sh

# beside FILE KEY LINE: writes more.fence, which also has that line, and a service that writes this key.
beside() {
    { cat "$1" && printf '%s\n' 'store other' 'node svc' 'svc:' '  let my.up = 1' '  write other/up 1' '  save my.up' \
        '  repeat every 5s:' "    write $2 1" '    on failure: continue' "$3"; } >more.fence
}
breaks() { says "\"invariant\":\"$1\""; }

cat >transfer.fence <<'END'
fencepost 2
store bank a 100 b 100
node w
until 30s
w:
  wait 2s
  write bank/a 90
  write bank/b 110
may crash w
END
{ cat transfer.fence && echo 'at end: expect bank/a + bank/b = 200'; } >sum.fence
{ cat transfer.fence && echo 'case a violates whole-work' && echo 'after w writes bank/a: crash w'; } >half.fence
cat >late.fence <<'END'
fencepost 2
rule shipped "shipped in time"
  after effect "charge" within 10s: expect bank/order = 1
store bank
node w
until 30s
w:
  effect "charge"
  wait 20s
  write bank/order 1
END
cat >deadlock.fence <<'END'
fencepost 2
case a violates right-result
lock one central ttl 10s
lock two central ttl 10s
node a b
until 30s
a:
  acquire one
  keep one
  wait 1s
  acquire two
  effect "a"
b:
  acquire two
  keep two
  wait 1s
  acquire one
  effect "b"
END
cat >leaders.fence <<'END'
fencepost 2
node a b
until 30s
may pause a
a:
  lead term 1
  repeat every 1s: work 10ms
b:
  wait 2s
  lead term 2
  repeat every 1s: work 10ms
END
for fault in 'at 1s: crash svc' 'at 1s: pause svc' 'at 1s: pause svc for 1h' 'at 1s: crash other' \
    'at 1s: slow other by 1m' 'at 1s: cut svc -> other for 1h' 'at 1s: hang-disk svc'; do
    for key in other/beat bank/beat; do
        beside sum.fence $key "$fault"
        check "'$fault' does not excuse an 'at end' line, if svc writes $key" 1 fuzz more.fence -n 300 --json
        breaks at-end
        beside late.fence $key "$fault"
        check "'$fault' gives a deadline no more time, if svc writes $key" 1 run more.fence --json
        breaks shipped
    done
    beside half.fence other/beat "$fault"
    check "'$fault' does not hide half-done work" 0 run more.fence --json
    breaks whole-work
    beside deadlock.fence other/beat "$fault"
    check "'$fault' does not hide a deadlock" 0 run more.fence --json
    breaks never-stuck
    beside leaders.fence other/beat "$fault"
    check "'$fault' does not hide an old leader that stays" 1 fuzz more.fence -n 20 --find split-brain --json
    check "'$fault' does not hide two leaders that work" 1 fuzz more.fence -n 20 --find right-result --json
done

awk '/wait 20s/ { print "  read other/beat" } 1' late.fence >reader.fence
for fault in 'pause svc for 15s' 'pause other for 15s' 'pause bank for 15s'; do
    beside reader.fence other/beat "at 1s: $fault"
    check "'$fault' gives more time to a writer that depends on it" 0 run more.fence --json
done

cat >tight.fence <<'END'
fencepost 2
rule shipped "shipped within a minute"
  after effect "charge" within 1m: expect db/order = 1
store db
node w
until 5m
w:
  effect "charge"
  retry every 5s: read db/order within 2500us
  write db/order 1
may slow db
END
check "a slightly slow server is not lost" 1 exhaust tight.fence --faults 1 --find shipped --json
breaks shipped
sed 's/2500us/1s/' tight.fence >patient.fence
check "a server that stays slower than the timeout is lost" 0 exhaust patient.fence --faults 1 --find shipped --json

conclude
