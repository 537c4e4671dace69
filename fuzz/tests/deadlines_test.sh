#!/bin/sh
# SPDX-License-Identifier: MIT
#
# deadlines_test.sh: a deadline that lies beyond `until` is judged, or named as not judged.
# shellcheck disable=SC2016 # the program prints backquotes
. sim/tests/outside.sh

# pair FILE LINE: a cut makes both nodes active, 2.5s later at the earliest. LINE is line 17.
pair() {
    printf '%s\n' 'fencepost 2' 'node a b' 'until 20s' 'may cut' 'at most 1 fault' 'a:' '  let my.active = 1' \
        '  repeat every 1s:' '    send b "beat"' 'b:' '  let my.active = 0' '  repeat:' \
        '    receive "beat" within 2500ms' '    on timeout: let my.active = 1' '    on ok: let my.active = 0' \
        'rule one-active "two nodes are not active for long"' "  $2" >"$1"
}
beyond='Undecided: line 17, because the deadline lies beyond `until`'

pair long.fence 'always within 30s even during faults: expect b.my.active != 1'
for search in 'exhaust' 'exhaust --find one-active' 'fuzz -n 100' 'fuzz -n 100 --find one-active'; do
    # shellcheck disable=SC2086 # a command with its options
    check "$search judges a deadline that lies beyond the end" 1 $search long.fence -j 1
    says 'violates one-active'
done
check "so does a search for another rule" 1 fuzz long.fence -n 100 -j 1 --find single-holder
says 'violates one-active'

pair late.fence 'always within 19s even during faults: expect b.my.active != 1'
check "a shorter deadline is judged too, if its time begins late" 1 exhaust late.fence -j 1
says 'violates one-active'
sed 's/^may cut$/may cut up to 5s/' long.fence >short.fence
check "a search that leaves time for the deadline has nothing to add" 0 exhaust short.fence -j 1
says_not 'the deadline'

# The fault-free run breaks this rule after `until`, so no search judges it in a longer run.
pair tied.fence 'always within 30s: expect b.my.active = 0'
sed 's/repeat every 1s:/repeat 3:/' tied.fence >stops.fence
check "a search does not pass a deadline that it cannot judge" 4 fuzz stops.fence -n 100 -j 1
says "$beyond"
says 'lasted up to'
check "JSON lists it as not judged" 4 fuzz stops.fence -n 100 -j 1 --json
says '{"kind":"long-deadline"'
check "and check does not say that it holds" 4 check stops.fence -j 1
printf '%s\n' 'fencepost 2' 'node a' 'until 20s' 'may pause up to 1s' 'a:' '  effect "beat"' 'rule beats "it beats"' \
    '  every 30s: expect effect "beat"' >once.fence
check "nor of an event that came once, and is not due again before the end" 4 check once.fence -j 1
says 'the deadline of line 8 lies beyond `until`'

printf '%s\n' 'fencepost 2' 'case it with progress 1m' 'lock leader central ttl 10s' 'node a b' 'until 20s' 'a, b:' \
    '  acquire leader' '  work 1s' '  release leader' 'may crash' >progress.fence
check "a search also leaves time for the deadline of a built-in rule" 0 fuzz progress.fence -n 100 -j 1 --find progress
says_not 'the deadline'
sed 's/^may crash/may pause/' progress.fence >overlaps.fence
check "other harm that it finds is not told as a search for split-brain" 1 fuzz overlaps.fence -n 100 -j 1 --find progress
holds_not err split-brain
conclude
