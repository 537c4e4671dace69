#!/bin/sh
# Each scenario of scenarios/real/examples gives its known answer and repeats: as this user, as another, and in a
# container. `check --real` finds the harm without the staged fault.
# Nightly: it plays real servers several hundred times.
# Part of CI: real
. sim/tests/outside.sh
# shellcheck source=sim/tests/real/engine.sh
. "$tree/sim/tests/real/engine.sh"
compile limits
use_examples

answers() { # NAME STATUS TEXT
    name=$1
    has_packages_for "$1" || return 0
    check "$1$where" "$2" run --real --repeat "$repeats" "$1.real"
    says "$3"
    says "$repeats runs, $(($2 * repeats)) with harm; all had the same order and times"
}

all_answers() {
    for example in deposit fenced redlock lease; do answers $example 1 'the output is 10, but'; done
    answers row_lock 0 'no harm in this run'
    answers steady 1 'the output is 60, but'
    answers steady_aof 0 'no harm in this run'
    answers counter 1 'is 250'
    answers lead 1 'single-holder: w2 printed "leading" at 13.'
    answers tasks 1 'effect-once: w2 printed "charged order-7"'
}

finds() { # NAME FAULT
    name=$1
    has_packages_for "$1" || return 0
    { grep -v '^before ' "$1.real" && echo "${3:-}"; } >search.fence
    check "check finds the harm of $1" 1 check --real search.fence
    says 'one pause of a worker can lose an update'
    says "$2"
    says 'The finding repeated 3 times in 3.'
}

fuzzes() { # NAME STATUS TEXT OPTION...
    example=$1 status=$2 text=$3 name=$1
    shift 3
    has_packages_for "$example" || return 0
    check "fuzz $* $example" "$status" fuzz --real "$@" "$example.real"
    says "$text"
    [ "$status" -eq 0 ] || says 'The finding repeated 3 times in 3.'
}

name='two primaries'
if has_packages_for split_brain; then
    check 'two primaries are in the verdict and the timeline' 1 report --real -o pages split_brain.real \
        --only 'at 6s: partition cache1 w1 | cache2 cache-s1 cache-s2 cache-s3 for 10s'
    says 'single-primary: cache1 confirmed "INCRBY balance 10"'
    holds pages/split_brain.real.html '<title>cache2 is a primary from 11.'
    check 'an answer that nobody waits for is no confirmation' 0 run --real --only 'at 6s: pause cache1 for 10s' \
        split_brain.real
    check 'a failover alone makes no two primaries' 0 run --real --only 'at 6s: crash cache1' split_brain.real
fi

for name in deposit lease; do
    has_packages_for $name || continue
    check "explain marks the write of $name that loses an update" 0 explain --real $name.real
    if grep -q 'w1 -> .*<- another node has written this since it was read' out; then good; else bad 'it does not'; fi
    says_not ': CONNECT'
done
fuzzes election 1 'two leaders in term 1' -n 100
name=election
if has_packages_for election; then
    echo 'may pause' >>election.real
    check 'check finds the second vote' 1 check --real election.real
    says 'two leaders in term 1'
fi

if samples; then
    finds fenced 'before w1 sends "EVAL if": pause w1 for 26s' 'may pause w1'
    says 'LOST 25.1s to 30'
else
    finds deposit 'before w1 sends "SET balance": pause w1 for 26s'
    finds fenced 'before w1 sends "EVAL if": pause w1 for 26s'
    finds lease 'before w1 sends "UPDATE account": pause w1 for 26s'
    finds redlock 'before w1 sends "set balance": pause w1 for' 'may pause w1'
    if has_packages_for row_lock; then
        check 'check finds no harm in row_lock' 0 check --real row_lock.real
        says 'NO HARM FOUND'
    fi
    for seed in 1 2; do
        fuzzes split_brain 1 'one fault can make two primaries, and lose an update' --seed $seed
    done
    fuzzes orders 0 'Nothing found in 30 schedules' -n 30
    fuzzes orders_careless 1 'can lose an update'
    fuzzes lead 1 'can make two holders at once'
    repeats=5 where=
    all_answers
fi

if [ "$(id -u)" -eq 0 ] && command -v setpriv >/dev/null; then
    cp "$fencepost" "$work/fencepost"
    fencepost=$work/fencepost
    under 'setpriv --reuid 65533 --regid 65533 --clear-groups'
    repeats=2 where=' as an ordinary user'
    answers deposit 1 'the output is 10, but'
fi

under "$PWD/limits container"
repeats=$(samples && echo 2 || echo 5) where=' in a container'
all_answers
conclude
