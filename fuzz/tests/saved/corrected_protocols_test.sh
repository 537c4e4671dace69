#!/bin/sh
# SPDX-License-Identifier: MIT
#
# corrected_protocols_test.sh: what a release saved still opens after a correction of its protocols, with the same faults.
# Slow: it rebuilds the libraries of two releases.
. sim/tests/outside.sh

released=$tree/fuzz/tests/released
cp -R "$released/e6c233d3/protocols/." .

# keeps FOLDER CASE FAULT-OF-THE-SHARD [FAULT-OF-THE-INPUT]
keeps() {
    finding=$(ls "$1/$2".*.fence)
    set -- "$1" "$2" "$3" "${4:-$3}"
    check "the search of $2 opens" 1 fuzz "$1.fence" --case "$2" -j 1 -n 1 --strategy swarm --state "$1"
    complains 'a protocol was corrected since this search was saved'
    holds_not err 'no longer finds'
    same "$finding" "$released/e6c233d3/protocols/$finding"
    holds "$1/$2.state" "$(awk '$1 == "found" { print $NF }' "$released/e6c233d3/protocols/$1/$2.state")"
    check "and then is one of today" 1 fuzz "$1.fence" --case "$2" -j 1 -n 1 --strategy swarm --state "$1"
    holds_not err 'begin again'
    check "the shard of $2 keeps its finding" 1 fuzz --merge "$2.shard"
    check "and names the same fault" 0 shrink "$1.fence" "$2.shard" --case "$2" --as-is
    says "$3"
    check "so does its input" 0 shrink "$1.fence" "$2.input" --case "$2" --as-is
    says "$4"
}

sed 's/lock-delay 5m/lock-delay 4m/' locks.fence >edited.fence
check "an edit is refused, although both values now act as 60s" 2 \
    fuzz edited.fence --case consul -j 1 -n 1 --strategy swarm --state locks

# The input of consul names its 6m only by a place on the menu, whose sizes came from the lock-delay of 5m.
keeps locks consul 'before w2 opens consul: pause w1 for 8m18.038s' 'before w1 writes db/report: pause w1 for 6m'
keeps locks client-go 'after leader.leases sets leader.leases/lock.version: pause w1.main for 29.7s'
keeps locks dynamodb 'after leader.items adds leader.items/lock: pause w1 for 24s'
keeps locks zookeeper 'before w1 writes db/report: pause w1 for 1m35.753s'
keeps locks redisson 'after leader.holders adds leader.holders/spare-1: pause w1 for 50.988s'
keeps queue sqs 'after w1 acquires orders/order-1: pause w1 for 1m'

for release in 4284c17 b5ec8477; do
    released_library $release >library
    for folder in "$released/$release"/protocols/*; do
        system=${folder##*/}
        awk -v path="scenarios/systems/$system.fence" '/^==> / { wanted = $2 == path; next } wanted' library >system.fence
        rm -rf state && cp -R "$folder" state
        "$fencepost" fuzz system.fence --case "$(awk '$1 == "case" { print $2; exit }' system.fence)" \
            -j 1 -n 1 --strategy swarm --find single-primary --steps 1 --time 100ms --state state >out 2>err
        status=$? name="a search of $system from $release opens"
        case $status in 0 | 1 | 4) good ;; *) bad "it exits with $status" ;; esac
    done
done
conclude
