#!/bin/sh
# make bench-peers: runs the same work in Fencepost, ns-3, SystemC and Spin. .github/CONTRIBUTING.md has the
# method.
set -eu
export LC_ALL=C SYSTEMC_DISABLE_COPYRIGHT_MESSAGE=1
peers=$PWD/sim/bench/peers
sh sim/scripts/deps.sh peers
mkdir -p "${BUILD:?}/peers"
cd "$BUILD/peers"

build_peers() {
    echo "Building the programs for ns-3, SystemC and Spin."
    g++ -std=c++17 -O2 -DNDEBUG -o hold_ns3 "$peers/hold_ns3.cc" -lns3-core
    g++ -std=c++17 -O2 -DNDEBUG -o hold_systemc "$peers/hold_systemc.cc" -lsystemc
    spin -a "$peers/lock.pml"
    # Spin leaves out all that this model does not need. With -DHC4 it would miss 3% of the states.
    gcc -O2 -w -DSAFETY -DNOREDUCE -DNOFAIR -DNOBOUNDCHECK -DNOCOMP -o pan pan.c
}

hold() { # NAME COMMAND...
    printf '%s ' "hold-$nodes" "$1"
    shift
    "$@"
}

lock() { # NAME COMMAND...
    printf '%s ' lock "$1"
    shift
    ("$@" && times) >lock.out
    # The last line has the user and system time of the command, as in "0m0.41s 0m0.02s".
    awk '/states, stored/ { states = $1 }
        $2 == "transitions" { transitions = $1 }
        { split($0, t, /[ms] */) }
        END { print 1e9 * (60 * (t[1] + t[3]) + t[2] + t[4]) / states, states, transitions }' lock.out
}

if [ ! -f pan ] || [ -n "$(find "$peers" "$peers/../bench_peers.sh" -newer pan)" ]; then build_peers; fi
echo "Measuring five rounds."
for _ in 1 2 3 4 5; do
    for nodes in 16 1000; do
        hold Fencepost ../hold_peer $nodes
        for scheduler in Map Heap PriorityQueue Calendar List; do
            hold ns-3/$scheduler ./hold_ns3 $nodes $scheduler
        done
        hold SystemC ./hold_systemc $nodes
    done
    lock Fencepost ../lock_peer
    lock Spin ./pan -n -m100000 -w20
done >rounds
awk -f "$peers/table.awk" rounds
