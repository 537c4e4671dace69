#!/bin/sh
# make bench-check OLD=FOLDER: CPU times beside those of another clone, which is built already. The two take turns.
# PART chooses one of starters, broken, correct, loops, leaders, queues, fuzz, elections and findings. PART=shortcuts needs
# no other clone.
set -eu
[ "${PART:-}" = shortcuts ] || old=${OLD:?name the other clone, as in OLD=../released}

cpu() {
    (
        "$@" >/dev/null 2>&1 || true
        times
    ) | awk -F '[ms ]+' 'END { all = ($1 + $3) * 60 + $2 + $4; print (all > 0 ? all : 0.01) }' # the shell counts hundredths
}

table() { # TITLE. Reads lines of a name, two times and a remark.
    awk -v title="$1" 'BEGIN { printf "%-44s %8s %8s %6s\n", title, "other", "this", "ratio" }
        { printf "%-44s %8.2f %8.2f %6.2f", $1, $2, $3, $3 / $2; old += $2; new += $3; logs += log($3 / $2) }
        { $1 = $2 = $3 = ""; print }
        END { printf "%-44s %8.2f %8.2f %6.2f; geometric mean %.2f\n\n", "all", old, new, new / old, exp(logs / NR) }'
}

compare_check() { # REMARK FILE OPTION...
    remark=$1
    shift
    if [ -f "$old/$1" ]; then # this clone's file may have words that the other does not know
        before=$(cd "$old" && cpu build/fencepost check "$@")
    else
        before=$(cpu "$old/build/fencepost" check "$@")
    fi
    echo "$(basename "$1" .fence) $before $(cpu "$BUILD/fencepost" check "$@") $remark"
}

starters() {
    for file in scenarios/start/*.fence; do
        [ -f "$old/$file" ] || continue
        soon=$("$BUILD/fencepost" check "$file" --time 1s 2>/dev/null | head -n 1 | cut -d : -f 1)
        compare_check "after 1s: $soon" "$file"
    done | table 'check, seconds'
}

# The first case of each starter. Without the search for a fix, a command takes as long as its answer does to appear.
broken() {
    for command in check explain; do
        for file in "$old"/scenarios/start/*.fence; do
            set -- "$command" "$file" --case "$(awk '$1 == "case" { print $2; exit }' "$file")"
            echo "$(basename "$file" .fence) $(cpu "$old/build/fencepost" "$@") $(cpu "$BUILD/fencepost" "$@")" \
                "the answer after $(cpu "$BUILD/fencepost" "$@" --no-fix)"
        done | table "$command of a broken case, seconds"
    done
}

correct() {
    for file in reports/tests/check/loops/*.fence; do
        case $file in *-[abc].fence | *-misses-this.fence) ;; *) compare_check '' "$file" -j 1 ;; esac
    done | table 'check of correct designs, seconds'
}

loops() {
    for file in sim/bench/designs/*.fence; do
        soon=$("$BUILD/fencepost" check "$file" --time 2s 2>/dev/null | head -n 1 | cut -d : -f 1)
        compare_check "after 2s: $soon" "$file"
    done | table 'check of endless loops, seconds'
}

queues() {
    grep -l '^queue ' scenarios/systems/*.fence | while read -r file; do
        compare_check '' "$file" --case "$(awk '$1 == "case" { name = $2 } END { print name }' "$file")"
    done | table 'check of the last case, seconds'
}

# The other clone may not know these steps, so they are measured alone.
leaders() {
    for name in raft five; do
        cpu "$BUILD/fencepost" fuzz fuzz/seeded/election.fence --case $name -j 1 -n 100000 |
            awk -v name=$name '{ printf "fuzz of the election, case %s: %d schedules a second\n", name, 100000 / $1 }'
    done
    for file in scenarios/start/paxos.fence fuzz/deep/paxos.fence; do # with and without indexed variables
        cpu "$BUILD/fencepost" fuzz $file --case paxos -j 1 -n 50000 |
            awk -v file=$file '{ printf "fuzz of %s: %d schedules a second\n", file, 50000 / $1 }'
    done
    for name in today witness stonith fenced; do
        echo "check of heartbeat, case $name: $(cpu "$BUILD/fencepost" check scenarios/start/heartbeat.fence --case $name) s"
    done
}

link_finder() { # TREE BUILD PROGRAM [SOURCE]
    make -s -C "$1" BUILD="$2" "$2/engine.a"
    "${CC:-cc}" -O2 -I"$1" -o "$3" "reports/bench/peers/${4:-find_bug}.c" "$(cd "$1" && cd "$2" && pwd)/engine.a" -lm
}

fuzz() {
    link_finder "$old" build "$BUILD/find_bug_old"
    link_finder . "$BUILD" "$BUILD/find_bug"
    while read -r name safeguards; do
        for safeguard in $safeguards; do
            before=$("$BUILD/find_bug_old" "fuzz/seeded/$name.fence" "$safeguard")
            now=$("$BUILD/find_bug" "fuzz/seeded/$name.fence" "$safeguard")
            echo "$name:$safeguard ${before% *} ${now% *} schedules: ${before#* }, ${now#* }"
        done
    done <<END | table 'the search of fuzz, milliseconds'
d2-heartbeats-lost effect-key
d2-renewals-of-a-busy-lock stop-on-loss
d2-two-asks-lost strict-majority durable-grant monotonic-token
d3-an-even-split-of-six strict-majority
d3-own-table complete-token
d3-short-faults-add-up store-token atomic-check
d3-six-voters-any-loss strict-majority release-token
d3-three-restarts-among-much durable-grant monotonic-token
d3-three-voters-forget durable-grant monotonic-token
d4-eight-voters-halved strict-majority
d4-four-voters-forget durable-grant monotonic-token
d4-renewals-lost stop-on-loss
END
}

elections() {
    link_finder "$old" build "$BUILD/count_schedules_old" count_schedules
    link_finder . "$BUILD" "$BUILD/count_schedules" count_schedules
    while read -r file name rule; do
        set -- "fuzz/deep/$file.fence" "$name" ${rule:+"$rule"}
        before=$("$BUILD/count_schedules_old" "$@")
        now=$("$BUILD/count_schedules" "$@")
        echo "$file:$name ${before% *} ${now% *} seeds that missed it: ${before#* }, ${now#* }"
    done <<END | table 'bugs with leaders, schedules'
raft-log figure-8
raft-log any-log
raft-election counted-twice
raft-election old-vote
raft-election forgets
outages/empty-disk bug agreement
outages/snapshot-suffix bug
outages/readindex-retry bug
outages/prevote-term bug
outages/disk-stall bug
END
}

# Prints the seconds until five seeds have a shrunk finding, and the median of their faults.
find_and_shrink() { # PROGRAM STARTER CASE
    found=$BUILD/bench-found.fence
    for seed in 1 2 3 4 5; do
        rm -f "$found"
        seconds=$(cpu "$1" fuzz "$old/scenarios/start/$2.fence" --case "$3" --rediscover all --seed $seed -j 1 -o "$found")
        if [ -f "$found" ]; then
            echo "$(grep -E '^(at|after|before) ' "$found" | grep -cv stretch) $seconds"
        else
            echo "inf $seconds"
        fi
    done | sort -g | awk '{ sum += $2 } NR == 3 { median = $1 } END { print sum, median }'
}

findings() {
    for bug in paxos:today paxos:same-ballot paxos:old-promise paxos:last-value paxos:no-raise raft:today raft:any-log; do
        before=$(find_and_shrink "$old/build/fencepost" "${bug%:*}" "${bug#*:}")
        now=$(find_and_shrink "$BUILD/fencepost" "${bug%:*}" "${bug#*:}")
        echo "$bug ${before% *} ${now% *} faults: ${before#* }, ${now#* }"
    done | table 'five shrunk findings, seconds'
    set -- fuzz "$old/scenarios/start/raft.fence" --case raft --rediscover all -j 1 -n 30000
    echo "raft $(cpu "$old/build/fencepost" "$@") $(cpu "$BUILD/fencepost" "$@")" | table '30,000 schedules, seconds'
}

# "Other" is this program without one shortcut of sim/base/shortcut.h, on a design for which that shortcut pays.
shortcuts() {
    make -s BUILD="$BUILD" "$BUILD/without"
    own=sim/bench/shortcuts
    while read -r shortcut command file options; do
        # shellcheck disable=SC2086 # several words
        set -- "$command" "$file" $options -j 1 --time 30s
        echo "$shortcut $(cpu "$BUILD/without" "$shortcut" "$@") $(cpu "$BUILD/without" none "$@") $command $file"
    done <<END | table 'without and with a shortcut, seconds'
symmetry check scenarios/start/queue.fence --case keyed
ties check scenarios/start/idempotency-key.fence --case keyed
coincidence check scenarios/systems/lock-server.fence --case cured
cuts check $own/cut-links.fence
slow check $own/slow-store.fence
stand-in check sim/bench/designs/outbox.fence
merge check scenarios/start/queue.fence --case keyed
relative check $own/steady-leader.fence
local check $own/suspended-leader.fence
uniques check $own/polling-redis.fence
live check $own/polling-redis.fence
forward check scenarios/systems/sqs.fence --case cured
loops exhaust fuzz/stories/drop-in-two-seconds-of-ten-hours.fence --faults 1
spent check scenarios/start/sql-jobs.fence --case fenced
steady check $own/steady-leader.fence
first-rounds check $own/steady-leader.fence
unchanged fuzz fuzz/deep/raft-log.fence --case any-log -n 20000
kin check scenarios/start/fencing.fence
polls check $own/polling-redis.fence
reduced check reports/tests/check/loops/shard-leases.fence
keepalive check sim/bench/designs/advisory-leader.fence
END
}

for part in ${PART:-starters broken correct loops leaders queues fuzz elections findings}; do
    case $part in
    starters) starters ;;
    broken) broken ;;
    correct) correct ;;
    loops) loops ;;
    leaders) leaders ;;
    queues) queues ;;
    fuzz) fuzz ;;
    elections) elections ;;
    findings) findings ;;
    shortcuts) shortcuts ;;
    *) echo "PART is starters, broken, correct, loops, leaders, queues, fuzz, elections, findings or shortcuts, not '$part'" >&2 && exit 2 ;;
    esac
done
