#!/bin/sh
# make fuzz-results: turns off each safeguard that a case needs against faults, and counts the schedules until each
# strategy finds the failure. It prints a table and keeps it in build/RESULTS.md.
# SCOPE names the files or folders, SEEDS is the number of searches, and RUNS limits the schedules of each.
set -eu
. .make/own_files.sh
out=$BUILD/RESULTS.md runs=${RUNS:-30000} seeds=${SEEDS:-5}
may_replace "$out" BUILD
make_stage

# Status 1 is a finding, and 4 is a proof that ran out of steps.
search() {
    "$BUILD/fencepost" "$@" -n "$runs" --steps 1 --json || case $? in 1 | 4) ;; *) exit 3 ;; esac
}

cell() {
    for seed in $(seq "$seeds"); do
        search fuzz "$file" --case "$name" --without "$gate" --seed "$seed" "$@"
    done >"$work/json"
    sed -n 's/.*"after":\([0-9]*\).*/\1/p' "$work/json" | sort -n | awk -v seeds="$seeds" -v runs="$runs" '
        function nth(n) { return n <= NR ? after[n] : ">" runs }
        { after[NR] = $1 }
        END { printf " %s (%s) |", nth(int((seeds + 1) / 2)), nth(seeds) }'
}

# shellcheck disable=SC2086 # a list of paths
search gates ${SCOPE:-fuzz/seeded} >"$work/gates"
{
    printf '# Schedules until a search finds the bug: the median (and the worst) of %s seeds\n\n' "$seeds"
    echo '| File | Case | Without | default | single | swarm | guided | branch | uniform | pct |'
    echo '|---|---|---|---|---|---|---|---|---|---|'
    awk -F'"' '{
        for (i = 1; i < NF; i++) {
            if ($i == "gate") gate = $(i + 2)
            if ($i == "without" && $(i + 4) == "found") print gate, $8, $4
        }
    }' "$work/gates" | while read -r gate name file; do
        printf '| %s | %s | %s |' "$file" "$name" "$gate"
        cell
        for strategy in single swarm guided branch uniform pct; do cell --strategy $strategy; done
        echo
    done
} >"$work/table"
mv "$work/table" "$out"
cat "$out"
