#!/bin/sh
# SPDX-License-Identifier: MIT
#
# `fuzz` finds faults that are as small as the shortest duration in the file, whatever its unit.
# Slow: each finding is shrunk.
# shellcheck source=/dev/null disable=SC2154,SC2034
. sim/tests/outside.sh

# finds WHAT FAULT: it needs at most 10,000 schedules for bug.fence, and shrinks the finding to one such fault.
finds() {
    check "fuzz finds $1" 1 fuzz bug.fence -j 1 -n 10000 --steps 100000 --find assertion -o found.fence
    name="$1 shrinks to one fault"
    if [ "$(grep -Ec '^(at|before|after) ' found.fence)" -eq 1 ]; then good; else bad "$(cat found.fence)"; fi
    holds found.fence "$2"
    check "$1 replays" 0 run found.fence --json
    says '"verdict":"violates"'
    rm -f found.fence
}

# generator WAIT TICK START: after its clock has gone back, it begins the sequence of a tick again.
generator() {
    cat <<END
fencepost 2
node gen
limit entries 32
gen:
  wait $3
  let last = 0
  let seq = 0
  repeat 12:
    wait $1
    let tick = wall / $2
    if tick = last: let seq = seq + 1
    else: let seq = 0
    if tick < last: continue
    let last = tick
    expect seen[tick * 4096 + seq] = none
    let seen[tick * 4096 + seq] = 1
END
}
for times in '300us 1ms' '3us 10us' '30ns 100ns' '30ms 100ms'; do
    generator "${times% *}" "${times#* }" "${times% *}" >bug.fence
    finds "a clock that steps back by about ${times#* }" 'wall gen jumps -'
done
generator 3us 10us 2500ms >bug.fence
finds "a step within a few microseconds of a long run" 'wall gen jumps -'

cat >bug.fence <<'END'
fencepost 2
node a
may not suspend
a:
  repeat 6:
    let offset = wall - boottime
    wait 20us
    let ticks = (wall - boottime - offset) / 10us
    expect ticks < 3 or ticks > 5
END
finds "a clock that steps forward by 30us to 60us" 'wall a jumps +'

cat >bug.fence <<'END'
fencepost 2
node a
may not suspend
a:
  repeat 6:
    let began = boottime
    wait 20us
    let ticks = (boottime - began) / 10us
    expect ticks < 5 or ticks > 7
END
finds "a pause of microseconds" 'pause a for '

cat >bug.fence <<'END'
fencepost 2
node a b
net delay 5us
may delay
a:
  repeat 8:
    send b "ping" sent wall
    wait 100us
b:
  repeat:
    receive within 1s as m
    on timeout: stop
    let ticks = (wall - m.sent) / 10us
    expect ticks < 3 or ticks > 5
END
finds "a delay of microseconds" 'delay '
conclude
