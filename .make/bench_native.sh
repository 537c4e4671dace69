#!/bin/sh
# make bench-native: nodes in C in Fencepost, and in a plain random loop (peers/random_loop.c). CPU time on one core.
# Each time is the median of five seeds. LIBRAFT=yes adds libraft, and takes minutes; LIBRAFT=only leaves out the rest.
# With OLD=FOLDER, the library of that clone also searches libraft.
set -eu
examples=model/native/examples
work=$BUILD/bench-native
mkdir -p "$work"

build() { # SOURCE LIBRARY...
    $CC -O2 -Imodel/native "$@" "$BUILD/libfencepost.a" -o "$work/sim"
    $CC -O2 -Imodel/native reports/bench/peers/random_loop.c "$@" -o "$work/loop"
}

# Prints the milliseconds and the status of a command. Only bash's `time` is exact enough.
cpu() {
    bash -c 'TIMEFORMAT="%3U %3S"; time { "$@" >/dev/null 2>&1; } 2>/dev/null; echo $?' bash "$@" 2>&1 |
        awk 'NR == 1 { ms = ($1 + $2) * 1000 } END { print ms, $1 }'
}

ours() { cpu "$work/sim" fuzz "$work/s.fence" --case "$case" --find "$rule" -j 1 -n "$1" --seed "$2"; }
loop() { cpu "$work/loop" "$1" "$2" "$nodes" "$until"; }

# The loop cannot shrink. So this finds out which schedule fails, and then times the search up to the one before.
unshrunk() {
    status=0
    "$work/sim" fuzz "$work/s.fence" --case "$case" --find "$rule" -n "$1" --seed "$2" --steps 1 --json \
        >"$work/answer" 2>/dev/null || status=$?
    before=$(grep -o '"schedules":[0-9]*' "$work/answer" | awk -F : 'NR == 1 { print ($2 > 1 ? $2 - 1 : 1) }')
    echo "$(ours "$before" "$2" | cut -d ' ' -f 1) $status"
}

median() { # ours|unshrunk|loop RUNS
    for seed in 1 2 3 4 5; do "$1" "$2" $seed; done | sort -n |
        awk 'NR == 3 { ms = $1 } $2 == 1 || $2 > 128 { found++ } END { printf "%6d ms, %d of 5", ms, found }'
}
rate() { "$1" "$2" 1 | awk -v n="$2" '{ print $2 ? "status " $2 : int(n * 1000 / $1) " a second" }'; }
row() { printf '%-36s %20s %20s %20s\n' "$@"; }

election() { # NODES SED-SCRIPT
    nodes=$1 until=1000 case=fixed rule=one-leader-per-term
    sed "$2" $examples/election.c >"$work/node.c"
    sed "/^may also/d; s/n0 n1 n2/$(seq -f 'n%g' -s ' ' 0 $((nodes - 1)))/" $examples/election.fence >"$work/s.fence"
    build "$work/node.c"
}

planted() { # NAME NODES SED-SCRIPT
    election "$2" "$3"
    row "$1" "$(median unshrunk 200000)" "$(median loop 2000000)" "$(median ours 200000)"
}

elections() {
    row '' Fencepost 'the loop' 'Fencepost, shrunk'
    election 3 ''
    row 'schedules of the correct election' "$(rate ours 100000)" "$(rate loop 100000)"
    for hours in 1 10; do
        printf '%s\n' 'net loss 5%' 'every 20s..40s: crash whoever leads for 5s' | cat "$work/s.fence" - |
            sed "s/^until.*/until ${hours}h/" >"$work/long.fence"
        row "${hours}h of random faults" "$(cpu "$work/sim" run --case fixed "$work/long.fence" | sed 's/ / ms, status /')"
    done
    planted 'a voter does not sync' 3 's/fencepost_get("sync-vote", 0)/0/'
    planted 'a candidate does not sync' 3 '/^    fencepost_disk_sync/d'
    planted 'a restart forgets the vote' 3 's/n->saved.term, n->saved.voted/n->saved.term, NOBODY/'
    planted 'an old vote counts' 3 's/term < n->saved.term/(& \&\& kind != VOTE)/
        s/fencepost_lead(term)/fencepost_lead(n->saved.term)/'
    planted 'a vote counts twice' 5 '/n->voters |=/d'
    planted 'the votes of a lost election count' 5 's/n->votes = 1;/n->votes += n->votes == 0;/'
}

[ "${LIBRAFT:-no}" = only ] || elections
[ "${LIBRAFT:-no}" != no ] || exit 0

ten_seeds() { # ours|loop RUNS
    for seed in 1 2 3 4 5 6 7 8 9 10; do "$1" "$2" $seed; done |
        awk '{ ms += $1 } $2 == 1 || $2 > 128 { found++ } END { printf "%6d ms, %d of 10", ms / NR, found }'
}

nodes=3 until=10000 case=today rule=agreement
cp $examples/libraft.fence "$work/s.fence"
build $examples/libraft.c -lraft
echo 'The lost entry of libraft, as the mean of seeds 1 to 10:'
row 'Fencepost, shrunk' "$(ten_seeds ours 100000)"
row 'the loop, not shrunk' "$(ten_seeds loop 300000)"
[ -n "${OLD:-}" ] || exit 0
$CC -O2 -I"$OLD/model/native" $examples/libraft.c "$OLD/build/libfencepost.a" -lraft -o "$work/sim"
row 'the other clone, shrunk' "$(ten_seeds ours 100000)"
