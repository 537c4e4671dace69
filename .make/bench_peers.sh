#!/bin/sh
# make bench-peers: runs the same work in Fencepost, ns-3, SystemC and Spin. .github/CONTRIBUTING.md has the
# method. From the environment:
#
#   ONLY          speed: only events and states a second; paxos: only the time to find five mistakes in Paxos
#   MISTAKES      cases of fuzz/deep/paxos.fence, in place of all five
#   LIMIT         seconds of CPU for each search of a mistake (default 40)
#   FUZZ_OPTIONS  further options of `fencepost fuzz`
set -eu
export LC_ALL=C SYSTEMC_DISABLE_COPYRIGHT_MESSAGE=1
peers=$PWD/reports/bench/peers
script=$PWD/.make/bench_peers.sh
paxos=$PWD/fuzz/deep/paxos.fence
ONLY=${ONLY:-} LIMIT=${LIMIT:-40} MISTAKES=${MISTAKES:-$(sed -n 's/^# finds: //p' "$paxos")}

fail() { echo "bench-peers: $*" >&2; exit 1; }
case $ONLY in '' | speed | paxos) ;; *) fail "ONLY is 'speed' or 'paxos', not '$ONLY'" ;; esac
case $LIMIT in 0* | *[!0-9]*) fail "LIMIT is a number of seconds, not '$LIMIT'" ;; esac
for mistake in $MISTAKES; do
    grep '^# finds: ' "$paxos" | tr ' ' '\n' | grep -qxF -- "$mistake" || fail "$paxos has no mistake '$mistake'"
done
if [ "$ONLY" != paxos ] || ! command -v spin >/dev/null; then sh .make/deps.sh peers; fi
mkdir -p "${BUILD:?}/peers"
cd "$BUILD/peers"

# --- events and states a second ---------------------------------------------------------

build_peers() {
    echo "Building the programs for ns-3, SystemC and Spin."
    g++ -std=c++23 -O2 -DNDEBUG -o hold_ns3 "$peers/hold_ns3.cc" -lns3-core
    # SystemC links only if this macro names the standard with which Debian has built it.
    g++ -std=c++23 -DSC_CPLUSPLUS=201703L -O2 -DNDEBUG -o hold_systemc "$peers/hold_systemc.cc" -lsystemc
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

compare_speed() {
    if [ ! -f pan ] || [ -n "$(find "$peers" "$script" -newer pan)" ]; then build_peers; fi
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
}

# --- five mistakes in Paxos -------------------------------------------------------------

# timed SECONDS COMMAND...: ends the command after so much CPU time. Sets $status and $seconds; its output is in `log`.
timed() {
    status=0
    (
        # shellcheck disable=SC3045 # dash, bash and the BSDs' sh all have these options
        ulimit -c 0 && ulimit -t "$1"
        shift
        "$@" || status=$?
        times >cpu
        exit $status
    ) >log 2>&1 || status=$?
    seconds=$(awk -F '[ms] *' 'END { printf "%.2f", 60 * ($1 + $3) + $2 + $4 }' cpu)
}

# Systems enforce the limit with one of two signals. They count the time more coarsely than `times` does.
was_stopped() { [ $status -gt 128 ] && kill -l $status | grep -Eqx 'KILL|XCPU'; }

# fuzz_paxos CASE SEED SCHEDULES
fuzz_paxos() {
    # shellcheck disable=SC2086 # a list of options
    timed "$LIMIT" ../../fencepost fuzz "$paxos" --case "$1" --seed "$2" -n "$3" -j 1 --json ${FUZZ_OPTIONS:-}
    [ $status -le 1 ] || [ $status -eq 4 ] || was_stopped || fail "fencepost ends with status $status: $(cat log)"
}

# Sets $ours to the median over five seeds, or to the seed that misses the mistake.
time_fencepost() {
    : >seeds
    for seed in 1 2 3 4 5; do
        fuzz_paxos "$1" $seed 100000000
        if [ $status -ne 1 ] || ! grep -qF '"finding":{"invariant":"agreement"' log; then
            ours="seed $seed misses" missed="$missed $1"
            return
        fi
        echo "$seconds" >>seeds
    done
    ours=$(sort -n seeds | sed -n 3p)
}

# time_spin BUG TRIES SECONDS: sets $compile, and $search to the time until the finding, or to why there is none.
time_spin() {
    timed 600 sh -c "spin -DBUG=$1 -DTRIES=$2 -a paxos.pml && gcc -O2 -w -DSAFETY -DMEMLIM=4096 -o pan pan.c"
    [ $status -eq 0 ] || fail "Spin cannot compile paxos.pml: $(cat log)"
    compile=$seconds
    timed "$3" ./pan -E -n
    if grep -q '^pan:.* assertion violated' log; then
        search=$seconds
    elif grep -Eq 'MEMLIM bound|out of memory' log; then
        search="out of memory after $seconds"
    elif grep -q 'errors: 0' log; then
        search="nothing in $seconds"
    elif was_stopped; then
        search="stopped after $seconds"
    else
        fail "Spin's search ends with status $status: $(cat log)"
    fi
}

spin_has_found() { [ "$search" = "$seconds" ]; }

row() { printf '%-12s %14s %14s   %s\n' "$@"; }

compare_paxos() {
    mkdir -p paxos
    cd paxos
    # Spin writes its trail beside the model.
    cp "$peers/paxos.pml" .
    echo "Searching the correct Paxos: 20,000 schedules in Fencepost, and 5 s in Spin."
    fuzz_paxos paxos 1 20000
    [ $status -eq 0 ] || fail "Fencepost ends with status $status on the correct Paxos: $(cat log)"
    time_spin 0 3 5
    if spin_has_found; then fail "Spin reports a bug in the correct Paxos: $(cat log)"; fi

    missed=
    row mistake Fencepost 'Spin compiles' 'Spin searches'
    for mistake in $MISTAKES; do
        time_fencepost "$mistake"
        bug=$(echo "$mistake" | tr a-z- A-Z_)
        time_spin "$bug" 3 "$LIMIT"
        theirs=$search
        if ! spin_has_found; then
            time_spin "$bug" 2 "$LIMIT"
            theirs="$theirs; with two tries for each proposer, not three: $search"
        fi
        row "$mistake" "$ours" "$compile" "$theirs"
    done
    echo "Seconds of CPU. Fencepost's are the median of five seeds, until the shrunk finding. Spin's are from one run."
    [ -z "$missed" ] || fail "within $LIMIT s, Fencepost misses:$missed"
}

if [ "$ONLY" != paxos ]; then compare_speed; fi
if [ "$ONLY" != speed ]; then compare_paxos; fi
