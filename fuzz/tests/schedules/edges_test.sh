#!/bin/sh
# SPDX-License-Identifier: MIT
#
# The searches try clocks that are wrong from the start, and the lower end of a random time.
# shellcheck source=/dev/null disable=SC2154
. sim/tests/outside.sh

cat >jump.fence <<'END'
fencepost 2
node main spare
may step wall main up to 1s
may drop

main:
  let ends = wall + 10s          # the first line reads the clock
  lead until boottime + 10s
  send spare "lease" ends ends
  send spare "stay"
  wait 20s

spare:
  receive "lease" as m
  receive "stay" within m.ends - wall
  on ok: stop
  on timeout: lead
  wait 1s
END
cat >drift.fence <<'END'
fencepost 2
node main spare
param gap = 11s
may drift up to 5%
ignore rule any-start-time     # only the common start keeps the two apart
main:
  wait 10s
  lead until boottime + 1ms
  wait 1s
spare:
  wait gap
  lead
  wait 5s
END
for file in jump drift; do
    check "fuzz finds a $file before the first event, beside another fault" 1 fuzz $file.fence -j 1 -n 2000
    check "exhaust finds that $file too" 1 exhaust $file.fence -o found.fence
    check "the found file replays" 0 run found.fence --json
    says '"verdict":"violates"'
    echo 'at most 1 fault' | cat $file.fence - >one.fence
    check "a $file from the start counts as a fault" 0 fuzz one.fence -j 1 -n 2000
done
check "exhaust finds a single drift during the first wait" 1 exhaust drift.fence --faults 1 --set gap=10500ms
check "no search drifts beyond the bound" 0 fuzz drift.fence -j 1 -n 2000 --set gap=11060ms

cat >lowest.fence <<'END'
fencepost 2
node main spare
param least = 10s
may drop
main:
  lead until boottime + least + 1s + 1us
  send spare "stay"
  wait 30s
spare:
  receive "stay" within 1s
  on ok: stop
  on timeout: go on
  wait random least..20s
  lead
  wait 1s
END
for least in 10s 0s; do
    check "a random time is $least, its lower end, beside a fault" 1 fuzz lowest.fence -j 1 -n 2000 --set least=$least
done

# needs_two WHAT LINE...
needs_two() {
    what=$1
    shift
    printf '%s\n' 'fencepost 2' 'node a b' "$@" >waits.fence
    echo 'at most 1 fault' | cat waits.fence - >one.fence
    for command in fuzz exhaust check; do
        check "$command finds two $what" 1 $command waits.fence -j 1 --json
        check "$command finds nothing with one of them" 0 $command one.fence -j 1 --json
    done
}
needs_two "jumps in a program that only waits" 'may step wall up to 100ms' 'a:' '  let t = wall' '  wait 1s' \
    '  expect wall - t >= 850ms' 'b: wait 1s'
needs_two "pauses that are far from the only points" 'may pause up to 1s' 'b: work 1ms' 'a:' '  let t = boottime' \
    '  repeat 5: wait 2s' '  expect boottime - t <= 11500ms'
conclude
