#!/bin/sh
# SPDX-License-Identifier: MIT
#
# Runs and searches agree with the formulas of three protocols, on both sides of each safety boundary.
# Slow: it shrinks 27 findings. A sample searches one bound of each protocol.
# shellcheck source=/dev/null disable=SC2154,SC2034
. sim/tests/outside.sh

# Whether the clocks of found.fence keep to the bound, in us or ppm: each rate, and the sum of each clock's jumps so far.
keeps_to() {
    "$fencepost" trace found.fence >events
    awk -v bound="$1" '
        BEGIN { scale["ns"] = 0.001; scale["us"] = scale[""] = 1; scale["ms"] = 1000; scale["s"] = 1000000 }
        $3 == "jumps" || $3 == "drifts" {
            unit = $NF
            sub(/^[-+0-9.]*/, "", unit)
            off[$2] = ($3 == "jumps" ? off[$2] : 0) + $NF * scale[unit]
            if (!scale[unit] || off[$2] > bound + 0.0001 || -off[$2] > bound + 0.0001) beyond = 1
            seen = 1
        }
        END { exit beyond || !seen }' events
}

# boundary PARAM SAFE DIRECTION OPTION...: SAFE is the last safe value in us, and DIRECTION leads to the unsafe ones.
# The case $written has the worst schedule, and $searched has no faults of its own.
boundary() {
    param=$1 safe=$2 direction=$3
    shift 3
    what="${file##*/} with a bound of $bound"
    check "$what: the worst case holds at the boundary" 1 run "$file" --case "$written" "$@" --json --set "$param=${safe}us"
    says '"verdict":"holds"'
    check "$what: it fails 2us beyond" 0 run "$file" --case "$written" "$@" --json --set "$param=$((safe + 2 * direction))us"
    says '"verdict":"violates"'
    if samples && [ "$bound" != "$sampled" ]; then return; fi

    set -- fuzz "$file" --case "$searched" -j 1 --steps 1 --json "$@"
    check_long "$what: the search is quiet at the boundary" 0 "$@" -n 20000 --set "$param=${safe}us"
    name="$what: the search finds a margin that is 1ms short"
    found=0
    for seed in 1 2 3; do
        if samples && [ $found -eq 2 ]; then break; fi
        "${FENCEPOST_FAST:-$fencepost}" "$@" -n 5000 --seed $seed --set "$param=$((safe + 1000 * direction))us" -o found.fence >out 2>err
        grep -qF "\"invariant\":\"$rule\"" out || continue
        found=$((found + 1))
        echo "$what, seed $seed: found in schedule $(sed 's/.*"after":\([0-9]*\).*/\1/' out)"
        if keeps_to "$bound"; then good; else bad "a clock leaves the bound with seed $seed"; fi
    done
    if [ $found -ge 2 ]; then good; else bad "only $found of 3 seeds find it"; fi
}

file=$tree/scenarios/start/clock-skew.fence written=today searched=both-clocks rule=single-primary sampled=100000
for bound in 5000 100000 2000000; do
    boundary margin $((2 * bound)) -1 --set max-skew=${bound}us
done

file=$tree/scenarios/bounds/commit-wait.fence written=too-sure searched=covered rule=external-consistency sampled=7000
for bound in 4000 7000 250000; do
    boundary uncertainty $((bound - 1000 + 1)) -1 --set max-skew=${bound}us
done

file=$tree/scenarios/bounds/raft-lease.fence written=one-clock searched=both-clocks rule=single-primary sampled=10000
for bound in 500 10000 50000; do
    timeout_ns=$((10000000000 * 1000000 / (1000000 + bound) + 1))
    boundary lease $(((timeout_ns + 1000000) * (1000000 - bound) / 1000000000)) 1 \
        --set rho=${bound}ppm --set asks=$((10000500000 + timeout_ns))ns
done
conclude
