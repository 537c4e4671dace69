#!/bin/sh
# SPDX-License-Identifier: MIT
#
# thousand_nodes_test.sh: --time and signals end a search of 1,000 nodes. This is no benchmark: the limit is many times
# what they take, and only notices work that grows with the square of the nodes and never looks up.
# Slow: each search runs for a second.
. sim/tests/outside.sh
patience=15 # seconds

header() {
    printf '%s\n' 'fencepost 2' 'case c with store-token holds' 'lock l central ttl 10s' 'store db k 0' \
        'node w1..w1000' 'may pause w1 up to 20s'
}
steps() { printf '  %s\n' 'acquire l within 2s' 'on failure: stop' 'work 1s' 'write db/k 1' 'on failure: stop' 'release l'; }
{ header && echo 'w1..w1000:' && steps; } >alike.fence
{ header && awk 'BEGIN { while (i++ < 1000) printf "w%d:\n  wait %dms\n  acquire l within 2s\n  on failure: stop\n  write db/k 1\n", i, i }'; } >different.fence

# ends_with STATUS...: the search in the background ends in time, with one of these.
ends_with() {
    search=$! tenths=0
    while kill -0 $search 2>/dev/null && [ $((tenths += 1)) -le $((10 * patience)) ]; do sleep 0.1; done
    kill -KILL $search 2>/dev/null
    wait $search 2>/dev/null
    got=$?
    case " $* " in *" $got "*) good ;; *) bad "status $got, not one of $*" ;; esac
}

for file in alike.fence different.fence; do
    for command in fuzz exhaust check coverage; do
        name="--time ends $command of $file"
        "$fencepost" $command -j 1 --time 1s $file >out 2>err &
        ends_with 0 4
        name="a signal ends $command of $file"
        "$fencepost" $command -j 1 --time 1h $file >out 2>err &
        sleep 1
        kill -TERM $!
        ends_with 143
    done
done
conclude
