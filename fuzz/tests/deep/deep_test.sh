#!/bin/sh
# SPDX-License-Identifier: MIT
#
# deep_test.sh [CASE...]: a plain `fuzz`, with no `may` line, finds the bugs of this folder, which need several faults,
# and those of the starters paxos and raft.
# Nightly: it plays up to 100,000 schedules for each bug and seed.
#
# Three comments in each file of this folder say what must happen:
#
#   # finds: CASE...   each is found with all seeds but one
#   # quiet: CASE...   these are correct, so nothing is found
#   # rule: RULE       what a finding must break
#
# A fourth, `# options:`, adds to the command. The files in outages/ are models of public bug reports.
. sim/tests/outside.sh

chosen=$*
seeds='1 2 3 4 5' needed=4
if samples; then seeds=1 needed=1; fi

# listed KEY: the words of that comment in $file.
listed() { sed -n "s/^# $1: //p" "$file"; }

is_chosen() { [ -z "$chosen" ] || echo " $chosen " | grep -qF " $1 "; }

# search CASE SEED SCHEDULES. With --steps 1, no time goes into the proof that a finding is minimal.
search() {
    # shellcheck disable=SC2046 # the options are several words
    "${FENCEPOST_FAST:-$fencepost}" fuzz "$file" --case "$1" --seed "$2" -n "$3" --steps 1 --json $(listed options) \
        >out 2>err
}

# starter NAME: a copy without the faults that stage its mistakes, and with the three comments.
starter() {
    source=$tree/scenarios/start/$1.fence
    {
        grep -Ev '^\[[^]]*\] (at|after|before) ' "$source"
        awk '$1 == "case" && / violates / { print "# finds: " $2 }' "$source"
        printf '# quiet: %s\n# rule: agreement\n' "$1"
    } >"starter-$1.fence"
}
starter paxos
starter raft

finds() {
    name="${file##*/}: fuzz finds $1"
    found=0 counts=
    for seed in $seeds; do
        search "$1" "$seed" 100000
        status=$?
        if [ $status -gt 1 ]; then
            bad "status $status with seed $seed"
            return
        elif [ $status -eq 0 ]; then
            counts="$counts missed"
        elif grep -qF "\"finding\":{\"invariant\":\"$(listed rule)\"" out; then
            found=$((found + 1))
            counts="$counts $(grep -o '"schedules":[0-9]*' out | sed -n '1s/.*://p')"
        else
            counts="$counts another-rule"
        fi
    done
    echo "${file##*/} $1, schedules until the finding:$counts"
    if [ $found -ge $needed ]; then good; else bad "found with $found seeds, not $needed"; fi
}

is_quiet() {
    name="${file##*/}: fuzz finds nothing in $1"
    if search "$1" 1 20000; then good; else bad "status $?"; fi
}

for file in "$tree"/fuzz/deep/*.fence "$tree"/fuzz/deep/outages/*.fence starter-*.fence; do
    name=${file##*/}
    for key in finds quiet rule; do
        [ -n "$(listed $key)" ] || bad "has no comment '# $key:'"
    done
    for bug in $(listed finds); do
        if is_chosen "$bug"; then finds "$bug"; fi
    done
    for cure in $(listed quiet); do
        if is_chosen "$cure"; then is_quiet "$cure"; fi
    done
done
name=fuzz/deep
[ $((passed + failed)) -gt 0 ] || bad "has no case named: $chosen"

conclude
