#!/bin/sh
# SPDX-License-Identifier: MIT
#
# Every search keeps to `may skew`, `may not restart` and `at most N KIND`, and still finds what they allow.
# shellcheck source=/dev/null disable=SC2154,SC2034
. sim/tests/outside.sh

cat >lease <<'END'
fencepost 2
param term = 10s
node server client
client:
  send server "ask"
  receive "lease" within 1s as m
  lead until boottime + (m.ends - margin - wall)
  wait 2 * term
server:
  receive "ask"
  let ends = wall + term
  send client "lease" ends ends
  repeat:
    if wall >= ends: break
    wait ends - wall
  lead
  wait 1s
END
cat >fischer <<'END'
fencepost 2
param delta = 1100ms
store x
node p1 p2
ignore x
ignore rule no-lost-update
p1, p2:
  read x as seen
  if seen != none: stop
  write x me
  wait delta
  read x as seen
  if seen != me: stop
  decide me
END
cat >three-phase <<'END'
fencepost 2
node c p1 p2
until 20s
c:
  send others "can"
  repeat 2:
    receive "yes" within 1s
    on timeout:
      decide "abort"
      send others "abort"
      stop
  send others "pre"
  repeat 2:
    receive "ack" within 500ms
    on timeout: go on
  decide "commit"
  send others "commit"
p1, p2:
  let my.state = "abort"
  let due = boottime + 3s
  if me = p2: let due = boottime + 6s
  repeat:
    receive until due as m
    on timeout: break
    if m.kind = "can": send c "yes"
    else if m.kind = "pre":
      let my.state = "commit"
      send c "ack"
    else if m.kind = "adopt": let my.state = m.state
    else:
      decide m.kind
      stop
  if me = p1:
    send p2 "adopt" state my.state
    wait 1s
  decide my.state
END
# It fails if its clock leaves the bound, or if it is seen to move by more than `travel` in all.
cat >clock <<'END'
fencepost 2
node a b
ignore rule any-start-time  # `truth` counts from the start of the run
a:
  let truth = 12h
  let last = wall - truth
  let my.moved = 0s
  repeat 3:
    send b "tick"
    wait 1s
    let truth = truth + 1s
    let offset = wall - truth
    if offset > last: let my.moved = my.moved + offset - last
    else: let my.moved = my.moved + last - offset
    let last = offset
    if my.moved > travel: decide "far"
    if offset > 100ms or offset + 100ms < 0s: decide "outside"
b:
  decide "near"
  repeat 3: receive "tick"
END
cat >stale <<'END'
fencepost 2
node a b
a:
  send b "time" sent wall
  decide "fresh"
b:
  let began = wall
  receive "time" as m
  if began - m.sent >= 200ms and wall - began > 1s: decide "stale"
END

# with MODEL LINE...: writes them to f.fence.
with() {
    cp "$1" f.fence
    shift
    printf '%s\n' "$@" >>f.fence
}
quiet() { check "$1: fuzz" 0 fuzz -j 1 --find harm --schedules 4000 --json f.fence; }
found() {
    rm -f found.fence
    check "$1: fuzz" 1 fuzz -j 1 --find harm --schedules 4000 --json -o found.fence f.fence
}
exhausts() { check "$1: exhaust" "$2" exhaust --find harm --faults "$3" --json f.fence; }
verdict() {
    check "$1: check" "$2" check -j 1 --json f.fence
    says "\"answer\":\"$3:"
}
skew='may skew up to 100ms'

with lease 'param margin = 200ms' "$skew"
quiet "a lease that allows for two wrong clocks"
exhausts "that lease" 0 2
verdict "that lease" 0 SAFE
says_not skew-combinations
with lease 'param margin = 200ms' "$skew" 'at 0s: wall server jumps +100ms'
quiet "the file's own jump uses up the bound"
says untried-fault
with lease 'param margin = 200ms' "$skew" 'node x y z' 'x, y, z: wait 1s'
verdict "with five clocks, it names what it left out" 0 SAFE
says skew-combinations
with lease 'param margin = 200ms' "$skew" 'may drift up to 500ppm'
found "drift adds to the bound if the file asks for it"
with lease 'param margin = 200ms' 'may also skew up to 100ms' 'may not crash' 'may not pause' 'may not suspend'
quiet "the default jumps and drift are left out"
with lease 'param margin = 100ms' 'may skew client up to 100ms'
quiet "only the named clock is wrong"

with lease 'param margin = 100ms' "$skew"
verdict "a lease that allows for one wrong clock" 1 "NOT SAFE"
says "with clock skew alone"
check "an offset at the start is not called a fault" 1 check -j 1 --work 5% f.fence
says 'clock skew: the wall clock of client starts 100ms behind'
says_not 's  fault:'
found "that lease"
says '"faults":[]'
holds found.fence 'at 0s: wall server jumps +100ms'
holds found.fence 'at 0s: wall client jumps -100ms'
check "the found file replays" 0 run found.fence
check "it shrinks to the same" 0 shrink --json found.fence
says '"faults":[]'
check "shrink names the cause" 0 shrink found.fence
complains "with clock skew alone"
check "the finding names its cause" 1 fuzz -j 1 --find harm -o again.fence f.fence
complains "with clock skew alone"

with stale "$skew" 'may not step wall' 'may delay up to 2s' 'at most 1 fault'
found "skew is there before the first line, and is no fault"
verdict "one fault beside extreme clocks" 1 "NOT SAFE"

with clock 'param travel = 1h' "$skew"
quiet "no sum of jumps leaves the bound"
exhausts "no sum of jumps leaves the bound" 0 2
with clock 'param travel = 399ms' "$skew"
found "a clock goes to the other extreme and back"
exhausts "a clock goes to the other extreme and back" 1 2
with clock 'param travel = 200ms' "$skew" 'at most 1 jump'
quiet "one jump cannot go back"
with clock 'param travel = 199ms' "$skew" 'at most 1 jump'
found "the offset at the start is not that one jump"

with lease 'param margin = 200ms' "$skew" 'may not step wall'
quiet "constant offsets alone"
exhausts "constant offsets alone" 0 2
verdict "constant offsets alone" 0 SAFE
with lease 'param margin = 100ms' "$skew" 'may not step wall'
found "constant offsets that outgrow the margin"
with lease 'param margin = 100ms' "$skew" 'at 1m: wall server jumps +100ms'
quiet "a late jump of the file uses up the bound too, and the answer says so"
says untried-fault

printf '%s\n' 'fencepost 2' "$skew" 'may not step wall' >offsets
with offsets 'node a' 'a: expect wall - 12h != 41500us'
verdict "one offset between the extremes" 1 "NOT SAFE"
with offsets 'node a b' 'a: send b "t" t wall' 'b:' '  receive "t" as m' '  expect wall - m.t != 171500us'
exhausts "such an offset beside an extreme one" 1 1
with offsets 'node a b c d e' 'a, b, c, d: send e "t" t wall' 'e:' '  repeat 4:' '    receive "t" as m' \
    '    let x[m.from] = m.t' '  expect (x[a] - x[b]) + (x[c] - x[d]) < 400ms'
exhausts "two of five clocks are ahead, and two behind" 1 1
says '"faults":[]'
verdict "those five clocks" 1 "NOT SAFE"
says_not skew-combinations
with offsets 'may crash a' 'table l' '  as lock owner o' '  row 1 o none' 'node a b' 'b: wait 100s' 'a:' \
    '  if wall < 12h + 50ms: stop' '  update l/1 set o me where o = none' '  work 1s' '  update l/1 set o none where o = me'
exhausts "skew does not excuse a lock that stays taken" 1 1
says no-lock-forever
printf '%s\n' 'fencepost 2' 'lock l redis ttl 10s' 'node a' 'a:' '  acquire l' '  release l' 'may crash a' \
    'may skew l up to 30s' >expires
with expires 'case c'
check "skew may let a lock expire late, so only its early expiry is found" 1 \
    exhaust --find no-lock-forever --faults 2 f.fence
says 'case c violates no-early-regrant'
with expires 'case c with no-lock-forever 20s'
check "but not beyond a stated time" 1 exhaust --find no-lock-forever --faults 2 f.fence
says 'violates no-lock-forever'
with offsets 'node a wall +100ms' 'a: wait 1s'
check "a declared offset would move the bound" 2 run f.fence
complains "remove 'wall'"
with stale 'node c wall +1s' 'c: wait 1s' 'may skew a b up to 1s'
check "another clock may have one" 0 run f.fence

with fischer 'may pause p1 p2 up to 1s' 'at most 1 pause'
quiet "Fischer's algorithm with one pause"
exhausts "Fischer's algorithm with one pause" 0 2
verdict "Fischer's algorithm with one pause" 0 SAFE
with fischer 'may pause p1 p2 up to 1s' 'at most 2 pauses' 'at most 1 crash'
found "two pauses outlast its wait"
sed 's/at most 2 pauses/at most 1 pause/' found.fence >written.fence
check "written faults shrink although they exceed the line" 0 shrink written.fence

with three-phase 'may crash' 'may not restart'
quiet "three-phase commit whose nodes stay down"
exhausts "three-phase commit whose nodes stay down" 0 1
verdict "p2 times out before p1, if p1 starts over 3s late" 1 "NOT SAFE"
says 'start p1 at 3'
with three-phase 'may crash' 'may not restart c p1'
found "a node that is not named restarts"
says 'crash p2 for'

# refused WORDS LINE...
refused() {
    words=$1
    shift
    with stale "$@"
    check "refused: $*" 2 run f.fence
    complains "$words"
}
refused "needs a bound" 'may skew a'
refused "remove 'may step wall'" "$skew" 'may step wall a'
refused "remove 'may step wall'" 'may step wall a b' 'may skew b up to 1s'
refused "remove one 'may skew'" "$skew" 'may skew b up to 1s'
refused "write 'may not step wall'" 'may not skew'
refused "remove the 'up to'" 'may not restart a' 'may crash up to 1s'
refused "remove the 'up to'" 'may crash a up to 1s' 'may not restart'
refused "did you mean 'restart'" 'may not restrat'
refused "did you mean 'crashes'" 'at most 2 crashees'
refused "write 'jump'" 'at most 1 skew'
refused "appears twice" 'at most 1 pause' 'at most 2 pauses'
with stale 'may skew a up to 1s' 'may step wall b' 'may not restart a' 'may crash b up to 1s'
check "lines about different nodes agree" 0 run f.fence

printf '%s\n' 'fencepost 2' 'node a runs "true"' >real
for line in "$skew" 'may not restart' 'at most 1 pause'; do
    with real "$line"
    check "real programs: $line" 2 run --real f.fence
    complains "for real programs"
done
conclude
