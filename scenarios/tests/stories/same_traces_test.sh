#!/bin/sh
# SPDX-License-Identifier: MIT
#
# same_traces_test.sh: two checks that compare whole traces, which a story cannot.
. sim/tests/outside.sh

patroni() { # OPTIONS
    printf '%s\n' 'fencepost 2' "server db patroni replicas 2 $1" 'at 11s: cut db.1 - etcd' 'table t at db' 'node app' \
        'until 1m' 'app: insert t/1 n 1' >a.fence
    check "Patroni with $1" 0 trace a.fence
}

# corrects GIVEN USED [KEPT]: Patroni runs with these values, exactly as if the file had said so.
corrects() {
    patroni "$1"
    complains "it runs with $2 (in "
    cp out corrected
    patroni "$2 ${3:-}"
    silent
    same corrected out
}
corrects 'ttl 10s' 'ttl 20s loop-wait 1s retry-timeout 9s'
corrects 'ttl 21s' 'loop-wait 1s' 'ttl 21s'
corrects 'ttl 29s' 'loop-wait 9s' 'ttl 29s'
corrects 'loop-wait 500ms retry-timeout 1s' 'loop-wait 1s retry-timeout 3s'
corrects 'retry-timeout 1m' 'loop-wait 1s retry-timeout 14s'

printf '%s\n' 'fencepost 2' 'node a drift +250000ppm' 'a:' '  lead until boottime + 5s' '  let due = boottime + 10s' \
    '  lead until due' '  lead until due' '  lead until boottime + 5s' '  lead' '  wait 1m' >renews.fence
check "each move of a lease's end is a note, in true time" 0 trace --notes renews.fence
grep -o 'renews-lead[^)]*' out >moves
printf 'renews-lead%s\n' ' until 8.000s' ' until 4.000s' '' >wanted
same moves wanted
conclude
