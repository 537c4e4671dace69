#!/bin/sh
# SPDX-License-Identifier: MIT
#
# starters_test.sh: each file of `fencepost new` begins with the system as it is, and ends with a cure that cures.
# Slow: it searches each cure. As a sample, `check` gets every third.
# Part of CI: cures
. scenarios/tests/cures.sh

"$fencepost" new --help | tr '\n' ' ' >help
turn=0
for file in "$tree"/scenarios/start/*.fence; do
    kind=$(basename "$file" .fence)
    check "new $kind" 0 new "$kind" -o "$kind.fence"
    same "$kind.fence" "$file"
    holds help " $kind"
    check "$kind runs without a warning" 0 run -q "$kind.fence"
    silent
    grep -m 1 '^case ' "$file" >first
    holds first 'case today '
    holds first ' violates '
    schedules=20000
    if samples; then schedules=2000; fi
    if [ "$kind" = transfer ]; then
        { grep -v '^\[' "$file" &&
            printf '%s\n' 'after accounts locks app-1: partition app-1 account | app-2 db for 7s' \
                'after app-2 releases account/bob: crash app-1 for 2s' \
                'before account/bob expires app-1 #2: crash app-2 for 5s'; } >waits.fence
        check "a transfer that waits for a row at the end, and will be refused, is no wrong result" 0 \
            run --json --case cured waits.fence
    fi
    check "several faults do no harm to the cure of $kind" 0 fuzz --find harm -n $schedules -j 1 --case "$(last_case "$file")" "$file"
    samples || check "a plain search finds nothing in $kind" 0 fuzz -j 1 "$file"
    turn=$((turn + 1))
    if samples && [ $((turn % 3)) -ne 0 ]; then continue; fi
    if [ "$kind" = raft ] && samples; then continue; fi # it takes half a minute
    samples || [ "$kind" = raft ] || proven "$file" # check makes nearly the same search
    check "check calls the cure of $kind safe" 0 check -j 1 --case "$(last_case "$file")" "$file"
    if head -n 1 out | grep -q '^SAFE:'; then good; else bad "the answer is no plain SAFE"; fi
done

# It needs three faults or more, so about one search in four finds it.
grep -v ' margin ' redis-lock.fence >trusting.fence
for seed in 1 2 3 4 5 6 7 8 9 10 11 12; do
    "$fencepost" fuzz -n 2000 -j 1 --seed $seed trusting.fence >out 2>err || break
done
check "without its margin for drift, the leases of the cured Redis lock can overlap" 1 \
    fuzz -n 2000 -j 1 --seed "$seed" trusting.fence
complains 'violates single-grant'
complains 'no harm was seen'
check "with the margin they do not" 0 fuzz -n 2000 -j 1 --seed "$seed" redis-lock.fence

sed '/^ *\[fenced\] fence /d; /^at 1s: pause/d; /^case /{/fenced/!d;}; /at end: /d' balance.fence >half.fence
check "the same search breaks half a cure" 1 exhaust --faults 1 --steps 20 half.fence
says 'violates no-lost-update'
conclude
