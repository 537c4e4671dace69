#!/bin/sh
# SPDX-License-Identifier: MIT
#
# Each file of fuzz/stories is a design with a known answer. Below each `# search:` line, a `# must:` line gives it:
#
#   find RULE [with N]   a finding breaks RULE, has at most N faults, and replays with `run`
#   pass                 nothing is found
#   settle               nothing is found, and the result says that `until` has cut no run short
#   name line N          the answer says that line N was not tried
#   error                a run-time error is shown with its line
# Slow: it runs complete searches.
# shellcheck source=/dev/null disable=SC2154,SC2034
. sim/tests/outside.sh

finds() { # RULE MOST SEARCH...
    rule=$1 most=$2
    shift 2
    check "$story: $*" 1 "$@" --json -o found.fence
    says "\"invariant\":\"$rule\""
    faults=$(sed -n -e 's/\\"//g' -e 's/.*"faults":\[\([^]]*\)\].*/\1/p' out | tr -cd '"' | wc -c)
    if [ $((faults / 2)) -le "$most" ]; then good; else bad "has more than $most faults"; fi
    check "$story: its finding replays" 0 run -v found.fence
    says " $rule"
}

# shellcheck disable=SC2086 # $search is a list of words
judge() { # SEARCH MUST...
    search="$1 $file"
    case $2 in
    find) finds "$3" "${5:-64}" $search ;;
    pass) check "$story: $1" 0 $search ;;
    settle)
        check "$story: $1" 0 $search --json
        says '"cuts_runs_short":false'
        ;;
    name)
        check "$story: $1" 0 $search
        says "ine $4 was not tried"
        ;;
    error)
        check "$story: $1" 1 $search
        if grep -q "$story:[0-9]*: error: " err; then good; else bad "shows no error"; fi
        ;;
    *) bad "$story: no such demand: $2" ;;
    esac
}

for file in "$tree"/fuzz/stories/*.fence; do
    story=${file##*/}
    cp "$file" .
    file=$story
    name="$story runs as expected"
    "$fencepost" run --json "$file" >out 2>err
    case $? in 0 | 4) says_not '"as_expected":false' ;; *) bad "it fails" ;; esac # 4: only a fault judges some line
    sed -n -e 's/^# search: //p' -e 's/^# must: //p' "$file" >demands
    is_there demands
    while read -r command && read -r must; do
        # shellcheck disable=SC2086
        judge "$command" $must
    done <demands
done
conclude
