#!/bin/sh
# SPDX-License-Identifier: MIT
#
# Large scenarios cost memory and work in proportion. Work is the instructions inside one function, by callgrind.
# Nightly: it runs under callgrind.
# shellcheck source=/dev/null disable=SC2154,SC2034
. sim/tests/outside.sh

# scenario N TEXT: a small scenario, and then TEXT for each number up to N, which replaces &.
scenario() {
    printf '%s\n' 'fencepost 1' 'scenario "large"' 'case a holds' 'limit events 10000000' 'store s' 'node w' 'w: write s me'
    seq "$1" | sed "s/.*/$2/" | tr ';' '\n'
}

# grows FACTOR N TEXT FUNCTION ARGUMENTS...: four times N take at most FACTOR times the work.
grows() {
    factor=$1 size=$2 text=$3 inside=$4 large=0
    shift 4
    for n in "$size" $((4 * size)); do
        "${writer:-scenario}" "$n" "$text" >large.fence
        valgrind --tool=callgrind --callgrind-out-file=counts --toggle-collect="$inside" "$fencepost" "$@" large.fence >out 2>err
        small=$large large=$(sed -n 's/.*Collected : //p' err)
        [ "${large:-0}" -gt 0 ] || { skip "valgrind is missing, or cannot see $inside" && return; }
    done
    if [ "$large" -le $((factor * small)) ]; then good; else bad "$small instructions grow to $large"; fi
}

# shellcheck disable=SC3045
within_48m() { (ulimit -v 49152 && exec "$fencepost" "$@") >out 2>err; }

name="fuzz keeps neither the singles nor the trace of a long run"
scenario 2 'node n&;n&:;  repeat 10000: write s me' >long.fence
if ! within_48m --version; then
    skip "the program cannot start under ulimit -v"
elif within_48m fuzz -n 8 -j 1 --memory 16M long.fence && grep -q 'does not fit into --memory' out; then
    good
else
    bad "48 MB are not enough"
fi

name="a mutation looks at the queue once for each length, not for each fault"
# Four times the points and four times the queue give 16. A look for each fault would give 64.
grows 20 20 'w.t&: write s me' sim_due_times fuzz -n 40 -j 1 --strategy guided
name="finding the nodes that are alike takes less than cubic time"
grows 40 10 'node n&;n&: write s me;may pause n&' nodes_are_alike exhaust --faults 0
name="a pause does not look at every fault that is still to come"
grows 6 500 'at &s: pause w for 1ms' timer_rekey run -q
name="a menu does not compare its faults pair by pair"
grows 6 100 'node n&;n&: write s me' menu_make fuzz
name="explain reads the trace once for all faults"
grows 6 100 'at &s: pause w for 1ms' explain_faults explain
name="explain does not compare the leases of a long run pair by pair"
rounds() {
    printf '%s\n' 'fencepost 2' 'lock l central ttl 10s' 'store s' 'node a b' 'a, b:' "  repeat $1:" '    acquire l' \
        '    write s me' '    release l' "before a writes s #$1: pause a for 20s"
}
writer=rounds
grows 6 100 '' tell_beliefs report -o pages
conclude
