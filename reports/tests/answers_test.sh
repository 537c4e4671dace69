#!/bin/sh
# SPDX-License-Identifier: MIT
#
# answers_test.sh [COMMAND...]: each whole answer is as its file in answers/ has it, and fits 80 columns.
# `make bless` renews the files, so that a change of wording shows in the diff.
# Slow: it gives twelve scenarios to each command.
# shellcheck source=/dev/null disable=SC2154,SC2034
. sim/tests/outside.sh
export COLUMNS=80
[ $# -gt 0 ] || set -- run explain fuzz exhaust shrink coverage check
mkdir bin
ln -s "$fencepost" bin/fencepost

show() {
    echo "\$ fencepost $*"
    PATH=$work/bin:$PATH fencepost "$@" 2>&1
    printf '(status %s)\n\n' $?
}

ask() { # COMMAND FILE FIRST-CASE LAST-CASE
    case $1 in
    run) show run "$2" ;;
    explain) show explain "$2" --case "$3" ;;
    shrink) show shrink "$2" --case "$3" --steps 1 -o found.fence ;;
    coverage) show coverage "$2" -j 1 --work 2% ;;
    esac
    case $2 in election.fence) schedules=5000 ;; *) schedules=500 ;; esac # its split-brain needs two faults
    for case in "$3" "$4"; do
        case $1 in
        fuzz) show fuzz "$2" --case "$case" --rediscover all -j 1 -n $schedules --steps 1 -o found.fence ;;
        exhaust) show exhaust "$2" --case "$case" --rediscover all -k 1 --steps 1 -o found.fence ;;
        check) show check "$2" --case "$case" -j 1 --work 5% ;;
        esac
    done
}

for path in scenarios/start/fencing scenarios/start/balance scenarios/start/election scenarios/start/failover \
    scenarios/start/queue scenarios/start/redis-lock scenarios/start/etcd scenarios/start/idempotency-key \
    fuzz/tests/kinds/invariant fuzz/tests/kinds/loop fuzz/tests/kinds/random fuzz/tests/kinds/served; do
    scenario=${path##*/}
    cp "$tree/$path.fence" .
    cases=$(awk '$1 == "case" { last = $2; if (!first) first = $2 } END { print first, last }' "$scenario.fence")
    for command in "$@"; do
        case $command:$scenario in run:* | *:fencing | fuzz:election | explain:served) ;; *) ! samples || continue ;; esac
        name="$command of $scenario" kept=$tree/reports/tests/answers/$command/$scenario.txt
        ask "$command" "$scenario.fence" "${cases% *}" "${cases#* }" | sed '$d' >answer
        [ -z "${FENCEPOST_BLESS:-}" ] || { mkdir -p "${kept%/*}" && cp answer "$kept"; }
        if diff "$kept" answer >out; then good; else bad "it has changed; if that is intended, run make bless"; fi
        grep -Ev '^(\$| *[A-Za-z]+:)? *(fencepost:?|test) ' answer | awk 'length > 80' >out
        prints_nothing
    done
done
conclude
