#!/bin/sh
# SPDX-License-Identifier: MIT
#
# A scenario means what it says, or gets a warning. Each file here has a line that is easy to misread.
# Slow: it checks each file.
# shellcheck source=/dev/null disable=SC2016,SC2154,SC2034
. sim/tests/outside.sh
cp "$tree"/reports/tests/misread/*.fence .

while IFS='|' read -r file command status warning answer; do
    check "$command $file" "$status" "$command" "$file.fence"
    if [ -n "$warning" ]; then complains "$file.fence:$warning"; else silent; fi
    says "$answer"
done <<'END'
alive-divides-by-zero|run|4|6:21: warning: this is a division by zero|this run is undecided
crash-keeps-log-in-flight|check|4||only unsent changes are lost
decides-unquoted|run|1||violates at-end
field-of-other-kind|run|4|10:29: warning: m.index is always none|holds
for-over-set|check|4|8:12: warning: 'votes' is no group|UNDECIDED, one question: is line 8 meant
foreign-boottime|check|4|11:3: warning: 'until' takes|UNDECIDED, one question: is line 11 meant
foreign-my|run|4|9:20: warning: my.ballot is always none|holds
group-twice|check|0||SAFE:
lead-until-duration|run|0|11:3: warning: 'until' takes|holds
long-slow-period|check|1||NOT SAFE
save-takes-later-value|run|1||found.n = 1, acked.n = 2
save-takes-later-value|check|1||NOT SAFE
saved-boottime|check|4|9:3: warning: this saves|UNDECIDED, one question: is line 9 meant
saved-boottime|fuzz|0|9:3: warning: this saves|what line 9 was meant to say
stream-overtaken|run|1|4:15: warning: 'stream' keeps only|assertion
test-expect|run|4|12:11: warning: nothing judges|holds
test-in-for|coverage|0||Your tests reach all 3 outcomes
value-shadow|check|4|8:28: warning: behind 'where'|UNDECIDED, one question: is line 8 meant
wait-for-misses-its-moment|run|4||this run is undecided
wiped-disk|check|1||NOT SAFE
END

sed 's/x = 0/x = false/' number-as-condition.fence >t.fence
check "the hint for false says how to test the number" 2 run t.fence
complains 'as in if done = 1'
sed 's/if x:/if x = 1:/' number-as-condition.fence >t.fence
check "and that works" 0 run t.fence

{ cat alive-divides-by-zero.fence && printf '%s\n' 'may drop' 'ignore rule single-holder' 'ignore rule single-actor'; } >t.fence
for search in 'fuzz -j 1 -n 20' 'exhaust --faults 1'; do
    # shellcheck disable=SC2086 # a command with its options
    check "$search does not pass a lease that cannot be computed" 4 $search t.fence
    says 'an `alive` condition that divides by zero'
done

check "--verbose states what the model assumes" 0 check --verbose group-twice.fence
says 'arrives at most twice'

# scenario LINE...: a file with the nodes a and b.
scenario() { printf '%s\n' 'fencepost 2' 'node a b' "$@" >t.fence; }

scenario 'group cluster = a b a' 'cluster.beat:' '  if me = "b": decide 1' 'a, b:' '  let n = 0' \
    '  for x in cluster: let n = n + 1' '  expect n = 2' 'at end: expect cluster decides 1' \
    'at end: expect not cluster decides 2'
check "a group has threads, events, and each member once" 0 run t.fence
echo 'at end: expect not cluster decides' >>t.fence
check "a group does what any of its threads does" 1 run t.fence

scenario 'group g = a b' 'a: decide 1' 'b: wait 1s' 'at end: expect g decides' 'may pause'
check "check says that one member of a group is enough" 0 check t.fence
says 'line 6 for each member of its group'
echo 'for n in g: at end: expect n decides' >>t.fence
check "and a loop asks for all" 1 check t.fence

scenario 'a: send b "x"' 'b: receive' 'at 0s: drop a -> b # 2'
check "a number in a comment is no ordinal" 0 run t.fence
complains 'write #2'

scenario 'a, b:' '  let due = boottime + 5s' '  wait 1s' '  if boottime > due: expect 1 = 2' 'may pause'
check "a condition reads a clock, and a search finds the pause that it needs" 1 exhaust --faults 1 t.fence
complains '0.500s  fault: a pauses for 10s (4.501s is enough'
scenario 'table t' '  row r seen 0s' 'a: update t/r set seen wall' 'b: wait 1s' 'at 0s: wall a jumps +1h' \
    'at end: expect t/r.seen = 13h'
check "a statement reads the clock of its client" 0 run t.fence
scenario 'table t' '  row r seen 0s' 'a, b: wait for t/r.seen < wall'
check "a server cannot wait for the clock of a client" 2 run t.fence

while IFS='|' read -r step warning; do
    scenario 'store s' 'a, b:' '  let t = boottime' '  write s/t t' '  read s/t as theirs' '  require theirs != none' "  $step"
    "$fencepost" run t.fence >out 2>err
    name=$step
    if [ -n "$warning" ]; then complains "$warning"; else silent; fi
done <<'END'
if t > 5s: stop|with a duration
if wall - t > 5s: stop|read the same clock for both
if theirs + 1s < boottime: stop|another node's
wait 10s * (9 / 10)|numbers are whole
wait t + 1s|takes a duration
wait t + 1s - boottime|
if boottime - t > 10s / 2: stop|
if t > 0s and theirs = t: stop|
END
scenario 'a:' '  send b "ask" asked boottime' '  receive "yes" as m' '  lead until m.asked + 5s' \
    'b:' '  receive "ask" as m' '  send a "yes" asked m.asked'
check "a reading that comes back to its node gets no warning" 0 run t.fence
silent

scenario 'case wrong' 'case right' 'a, b:' '  [wrong] if boottime < 1ms: stop' '  decide 1'
check "a warning about one case leaves the other SAFE" 0 check --strict=safe --case right t.fence
check "but not its own" 4 check --strict=safe --case wrong t.fence

scenario 'sync 10ms' 'b: wait 1s' 'a:' '  if my.n != none: decide my.n' '  let my.n = 1' '  save my.n' '  wait 2s' \
    'a.two:' '  wait 5ms' '  let my.n = 2' '  save my.n' 'at 1ms: pause a.main for 100ms' 'at 1s: crash a for 1s' \
    'at end: expect a decides 2'
check "a save that was overtaken puts no older value back" 0 run t.fence

scenario 'a: send b "x"' 'b:' '  receive' '  decide 1' 'may drop' 'may reset a - b'
for command in check fuzz exhaust; do
    check "$command names a fault that it does not try" 0 $command t.fence
    head -n 1 out >first
    holds first 'some of the faults of line 8'
done
scenario 'store db' 'a, b:' '  write db/[me] monotonic' '  read db/[me] as s' '  if monotonic - s > 5s: stop'
check "a reading under a computed key may be the node's own" 0 run t.fence
silent
scenario 'store db' 'b: wait 1s' 'a:' '  write db/t monotonic' '  write db/d 0s' '  read db/d as d' '  wait d' \
    '  read db/t as t' '  if monotonic < t: stop'
check "each key has its own kind of time, and one that no other node uses stays the node's own" 0 run t.fence
silent
scenario 'store db' 'a, b:' '  write db/t monotonic' '  read db/t as t' '  if monotonic < t: stop'
check "a key that two nodes use gets the warning" 0 run t.fence
complains "another node's"
for end in '#1  # 3' '# 2024'; do
    scenario 'a: send b "x"' 'b:' '  receive within 1s' '  on timeout: stop' "at 0s: drop a -> b $end"
    check "'$end' is no misspelt ordinal" 0 run t.fence
    silent
done

conclude
