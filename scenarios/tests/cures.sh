# SPDX-License-Identifier: MIT
# shellcheck shell=sh
# Sourced by the tests that search the library's cures. The limits count events and schedules, so no result depends on the machine.
. sim/tests/outside.sh

last_case() { awk '$1 == "case" { name = $2 } END { print name }' "$1"; }

# proven FILE: the last case holds, and a complete search finds no single fault that breaks it.
proven() {
    check "the cure of ${1#"$tree"/} survives every fault" 0 exhaust --faults 1 --steps 40 --case "$(last_case "$1")" "$1"
    says 'The search is complete'
    silent
}

# sampled FILE CASE [SCHEDULES]: a seeded search finds no schedule that breaks it.
sampled() {
    check "no sample breaks the case $2 of ${1#"$tree"/}" 0 fuzz -j 1 --seed 1 -n "${3:-1000}" --case "$2" "$1"
    says 'Nothing found'
}

# unbroken FILE CASE: the same, but the search may ask questions. An incident has no line for a step that fails.
unbroken() {
    name="no sample breaks the case $2 of ${1#"$tree"/}"
    "$fencepost" fuzz -j 1 --seed 1 -n 1000 --case "$2" "$1" >out 2>err
    case $?:$(head -n 1 out) in
    0:*) says 'Nothing found' ;;
    4:'UNDECIDED, '*) says 'Nothing else found' && says_not 'Undecided:' ;;
    *) bad "it finds something, or is undecided" ;;
    esac
}
