#!/bin/sh
# SPDX-License-Identifier: MIT
#
# `at most N of ... lost`, `may also`, `may not` and disks that hang; and the step that `explain` marks in an outage.
# Slow: it makes some twenty searches.
. sim/tests/outside.sh

# beats LINE...: w leads while it hears beats, and so as long as one of a and b is left.
beats() {
    printf '%s\n' 'fencepost 2' 'node a b w' 'group pair = a b' 'until 8s' 'pair:' \
        '  repeat every 500ms: send w "beat"' 'w:' '  repeat:' '    receive "beat" within 1s' '    on timeout:' \
        '      resign' '      continue' '    lead' 'rule hears "w hears somebody"' \
        '  always within 3s: expect w holds leadership' "$@" >s.fence
}

beats 'may crash pair'
check "a deadline that breaks only with two nodes lost says so" 1 fuzz s.fence -n 2000
complains 'only with 2 nodes lost for good'
complains 'at most 1 of a b w lost'
beats 'may crash pair' 'at most 1 of pair lost'
check "the limit removes that finding" 0 fuzz s.fence -n 2000
beats 'at most 1 of pair lost'
check "with all kinds of fault too, for w is not named and so stays up" 0 fuzz s.fence -n 3000
beats 'may crash pair' 'at most 2 of a b lost'
check "a limit of two keeps it" 1 fuzz s.fence -n 2000
beats 'may crash pair' 'may cut'
check "without a limit, the finding loses the fewest nodes" 1 fuzz s.fence
holds_not err 'nodes lost for good'

beats 'at most 3 of pair lost'
check "a count above its group is refused" 2 run s.fence
complains 's.fence:16:9'
complains 'write 2 or less'
beats 'may crash' 'may also pause'
check "may also beside a plain may is refused" 2 run s.fence
complains 's.fence:17:'
complains "write 'also' both here and in line 16"
beats 'may crash a' 'may not crash'
check "may not must leave a fault" 2 run s.fence
complains 'leaves no fault'

# saver LINE...: a decides 1 at its first start, and the same after a restart unless its disk was wiped.
saver() {
    printf '%s\n' 'fencepost 2' 'node a' 'until 5s' 'a:' '  if my.x = none: let my.x = unique' '  save my.x' \
        '  decide my.x' '  wait 4s' "$@" >s.fence
}

saver
check "the default faults wipe no disk" 0 fuzz s.fence -n 1000
saver 'may also crash a losing everything'
check "may also adds that" 1 fuzz s.fence -n 1000
saver 'may also crash a losing everything' 'at most 0 of a lost'
check "a wiped node is lost" 0 fuzz s.fence -n 1000
check "also for exhaust" 0 exhaust s.fence --faults 1
saver
grep -v save s.fence >forgets.fence
check "a node that saves nothing fails after a crash" 1 fuzz forgets.fence -n 1000
echo 'may not crash' >>forgets.fence
check "may not takes that fault away" 0 fuzz forgets.fence -n 1000

saver 'a.other:' '  wait 1s' '  lead' 'at 0s: hang-disk a for 2s' 'at 1500ms: expect a holds leadership' \
    'at 1500ms: expect not a decides' 'at 2500ms: expect a decides'
check "a save waits for a disk that hangs, while other threads go on" 0 run s.fence
saver 'at 0s: slow-disk a by 700ms' 'at 600ms: expect not a decides' 'at 800ms: expect a decides'
check "a slow disk delays a save" 0 run s.fence

check "explain marks the step that wiped the log" 0 explain "$tree/fuzz/deep/outages/snapshot-suffix.fence" \
    --case staged --json
says 'after \"snapshot\"'
says 'is the last at which the safeguard keep-suffix would have prevented the failure'

check "and quotes the line of the thread that it marks" 0 explain "$tree/fuzz/deep/outages/disk-stall.fence" --case staged
says 'line 85:'

# copier LINE...: w needs its disk and the stores a and b to go on writing. z is a bystander.
copier() {
    printf '%s\n' 'fencepost 2' 'store a' 'store b' 'node w z' 'until 30s' 'rule goes-on "work goes on"' \
        '  every 10s: expect w writes b' 'z: wait 5s' 'w:' '  repeat every 1s:' '    let my.x = 1' '    save my.x' \
        '    read a as x' '    on timeout: continue' '    on unreachable: continue' '    write b my.x' \
        '    on timeout: continue' '    on unreachable: continue' "$@" >s.fence
}

for may in 'may' 'may also'; do
    copier "$may crash a"
    check "'$may crash' of a server asks that its loss be survived" 1 exhaust s.fence --faults 1
done
copier 'may crash a' 'at most 1 of a b lost' 'at 1s: crash z'
check "the file's own loss of a bystander leaves the limit to the search" 1 exhaust s.fence --faults 1
copier 'may crash a' 'at most 1 of w a b lost' 'at 1s: slow-disk w by 1ms'
check "so does a slight slowness in the file" 1 exhaust s.fence --faults 1
for fault in hang-disk slow-disk cut; do
    copier "may $fault" 'at most 1 of w lost'
    check "no deadline applies once $fault has stopped the only worker" 0 fuzz s.fence -n 500
done
copier 'at 900ms: slow-disk w by 15s for 200ms'
check "a deadline waits for a save that outlasts the slowness" 0 run s.fence
copier 'may crash a b up to 1s' 'may not crash a'
check "what may not removes is not reported as untried" 0 exhaust s.fence --faults 1
says_not 'some of the faults'
copier 'case one' 'case two' 'may hang-disk z'
check "the fault of a disk that nobody uses gives no SAFE" 4 check s.fence
complains 'this fault does nothing'
beats 'may crash b' 'at most 1 of pair lost' 'at 100ms: cut b - w' 'at 200ms: heal' 'at 2s: cut a - w'
check "a cut after the last heal counts as a loss" 0 fuzz s.fence -n 300

for fault in hang-disk slow-disk; do
    printf '%s\n' 'fencepost 2' 'store b' 'node w' 'until 10s' 'w:' '  repeat every 500ms:' '    let my.x = 1' \
        '    save my.x' '    write b my.x' "may $fault" >s.fence
    check "work that $fault holds up is no wrong result" 0 check s.fence
    check "nor for fuzz" 0 fuzz s.fence -n 500
    printf '%s\n' 'fencepost 2' 'lock l central ttl 5s' 'store db' 'node a b' 'a, b:' '  acquire l' '  read db as x' \
        '  let my.x = me' '  save my.x' '  write db my.x' '  release l' "may $fault" >s.fence
    check "but a stale write after $fault is harm" 1 check s.fence
done

conclude
