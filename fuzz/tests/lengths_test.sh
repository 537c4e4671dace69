#!/bin/sh
# SPDX-License-Identifier: MIT
#
# Windows, ranges and the word "complete", as a user meets them.
# Nightly: it searches long runs.
# shellcheck source=/dev/null disable=SC2154,SC2034
. sim/tests/outside.sh

# --- a window is exact ---------------------------------------------------------------------------------

cat >counter.fence <<'END'
fencepost 1
case c without lease-check holds
lock l redis-nx ttl 30s fencing counter
store db
node a b
a, b:
  acquire l
  read db as n
  if n = none: let n = 0
  work 2s
  write db n + 10
  release l
may pause a b up to 1m
END
check "one pause loses an update" 1 exhaust --faults 1 counter.fence
says 'before a writes db: pause a for 29s'
complains '(28.101s to 30.104s is enough)'
for length in 28100ms:0 28101ms:1 28102ms:1 30103ms:1 30104ms:1 30105ms:0; do
    { cat counter.fence && echo "before a writes db: pause a for ${length%:*}"; } >one.fence
    check "run agrees at ${length%:*}" "${length#*:}" run one.fence
done
check "JSON has the window" 1 exhaust --faults 1 --json counter.fence
says '"least_ns":28101000000,"most_ns":30104000000,"exact":true'
check "fuzz finds it with one fault" 1 fuzz counter.fence
complains '(28.101s to 30.104s is enough)'
check "gates finds it with one fault" 0 gates --json -n 100 --seeds 1 counter.fence
says 'no-lost-update'
if samples; then longest=3s; else longest=27s; fi
sed "s/up to 1m/up to $longest/" counter.fence >short.fence
check "shorter pauses are safe" 0 exhaust --faults 1 short.fence
says 'Nothing found in case c. The search is complete'

# --- ranges --------------------------------------------------------------------------------------------

cat >slow.fence <<'END'
fencepost 1
case c without store-token lease-check holds
lock l central ttl 30s
store db
node a b
a:
  acquire l
  work 1s..1m
  write db "a"
  release l
b:
  wait 1s..5s
  acquire l
  write db "b"
  release l
may crash b
END
with() { { cat slow.fence && echo "$1"; } >one.fence; }

check "run takes the lower end" 0 trace slow.fence
says 'a works for 1s'
check "slow work needs no fault" 1 exhaust --faults 1 -o found.fence slow.fence
complains 'only ordinary timing'
complains '(30.003s is enough)'
check "its finding is explained" 0 explain -v found.fence
says_not 'later, the run holds'
check "and drawn" 0 report -o pages found.fence
check "and shrunk" 1 fuzz slow.fence
complains 'only ordinary timing'
with 'at 0s: stretch a to 30002ms'
check "work just below the window holds" 0 run one.fence
with 'at 0s: stretch a to 30003ms'
check "work at its edge fails" 1 run one.fence
with 'at 0s: stretch all 1s..5s'
check "one range goes to its upper end" 0 trace one.fence
says '5.000s  b asks l'
says 'a works for 1s'
with 'at 0s: stretch all'
check "all ranges go to their upper end" 1 run one.fence
sed 's/1s\.\.1m/1s..29s/' slow.fence >quick.fence
check "work within the lease is safe" 0 exhaust --verbose --faults 1 quick.fence
says 'Ranges were all at their lower end'

with 'at 0s: stretch all 2s..3s'
check "a range that the file does not have" 2 run one.fence
complains 'one.fence:17:8: error: this case has no such range'
with 'at 0s: stretch l to 3s'
check "a service has no steps" 2 run one.fence
complains 'one.fence:17:'
sed 's/1s\.\.1m/1m..1s/' slow.fence >swapped.fence
check "a range whose ends are swapped" 2 exhaust swapped.fence
complains 'swapped.fence:8:8: error: this range ends before it begins'

# --- what is not decided is not complete ------------------------------------------------------------------

undecided() { # NAME WHY ARGUMENTS...
    why=$2 title=$1
    shift 2
    check "$title" 4 exhaust --verbose "$@"
    says "Undecided in case "
    says "$why"
    says_not 'had every length'
}

for product in '1h / d' '(d / 1ms) * (d / 1ms)'; do
    cat >curve.fence <<END
fencepost 1
case c holds
store db
node a
a:
  let t = monotonic
  work 1s
  let d = monotonic - t
  write db $product
rule odd "one value is never written"
  always: expect not db = 777777
may pause a up to 1m
END
    undecided "$product is not linear" 'line 9 multiplies or divides' --faults 1 curve.fence
done

cat >poll.fence <<'END'
fencepost 1
case c holds
store db
node a b
a:
  work 1s
  write db 1
b:
  repeat:
    read db as n
    if n = 1: break
    wait 1ms
may pause a b up to 2400h
END
undecided "100 days with a poll of 1ms" 'limit' --faults 1 poll.fence
undecided "steps run out" '--steps ran out' --steps 1 "$tree/scenarios/start/etcd.fence"
undecided "memory runs out" '--memory ran out' --memory 256K "$tree/scenarios/start/etcd.fence"

# --- rules that count only where they are named --------------------------------------------------------------

back=$tree/scenarios/faults/write-that-comes-back.fence
check "linearizable is left out, and it says so" 0 exhaust --faults 1 --rediscover kinds --case remembers "$back"
says '--find linearizable'
check "it is checked on request" 0 exhaust --faults 1 --rediscover kinds --case remembers --find linearizable "$back"
says_not 'the rule linearizable'
check "and where the case names it" 1 exhaust --faults 1 --rediscover kinds --case forgets "$back"
says 'violates linearizable by w3'
check "so is a warning" 1 exhaust --faults 1 --rediscover kinds --case assumed "$tree/scenarios/seeds/f7-silent-renewal.fence"
says 'violates single-actor'
conclude
