#!/bin/sh
# SPDX-License-Identifier: MIT
#
# many_nodes_test.sh: shrink works on a file's own faults, also if a search could not list all possible ones.
. sim/tests/outside.sh

# design NODES FAULT...
design() {
    nodes=$1
    shift
    printf '%s\n' 'fencepost 2' 'case today violates no-stale-write' 'lock leader central ttl 10s' 'store db' \
        "node w1..w$nodes" 'w1, w2:' '  acquire leader' '  work 2s' '  write db/version me' '  release leader' \
        "w3..w$nodes: wait 3s" "$@" >design.fence
}

# shrinks WHAT: only the pause is needed, and --as-is keeps the run as it was.
shrinks() {
    check "shrink takes $1" 0 shrink design.fence -o found.fence
    holds found.fence 'pause w1'
    holds_not found.fence '2500ms'
    check "the shrunk file of $1 still fails" 0 run found.fence
    says 'violates no-stale-write'
    digest=$("$fencepost" run --json design.fence | grep -o '"digest":"[^"]*"')
    check "--as-is takes $1" 0 shrink --as-is design.fence -o plain.fence
    check "--as-is keeps the run of $1" 0 run --json plain.fence
    says "${digest:-a digest}"
    rm -f found.fence plain.fence
}

design 30 'at 1s: pause whoever holds leader for 15s' 'at 2500ms: crash w7'
shrinks "a chosen victim among 30 nodes"
design 100 'at 1s: pause w1 for 15s' 'at 2500ms: isolate w7 for 1s'
shrinks "a partition of 100 nodes"
design 1000 'at 1s: pause w1 for 15s' 'at 2500ms: isolate w7 for 1s'
shrinks "a partition whose names fit on no line"
design 1000 'at 1s: pause w1 for 15s' 'at 2500ms: crash w7'
shrinks "plain faults among 1000 nodes"
check "a fuzzer input still needs the fault space" 2 shrink design.fence --to-input -o input
complains 'faults are possible'
conclude
