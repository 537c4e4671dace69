#!/bin/sh
# SPDX-License-Identifier: MIT
#
# `run`, `fuzz` and `check` answer as they did in the releases, unless changed_answers.txt gives a reason.
# Nightly: it searches the labelled designs, the starters and the lessons.
# Part of CI: answers
released=scenarios/tests/released

# Oldest first, so that the latest correction of an answer counts.
while read -r release _; do
    for file in "$released/$release/answers.txt" "$released/$release/changed_answers.txt"; do
        [ ! -f "$file" ] || set -- "$@" "$file"
    done
done <"$released/releases.txt"

cut -d' ' -f1 "$released"/*/answers.txt | uniq |
    xargs python3 scenarios/tests/released/answers.py "${BUILD:-build}/fencepost" |
    awk -F ' = ' '
        /^#/ || NF < 2 { next }
        today { got[$1] = $2; next }
        { wanted[$1] = $2 }
        END {
            for (question in wanted) {
                if (got[question] == wanted[question]) {
                    passed++
                } else {
                    failed++
                    printf "FAIL  %s: expected \"%s\", got \"%s\"\n", question, wanted[question], got[question]
                }
            }
            printf "%d passed, %d failed\n", passed, failed
            exit failed > 0
        }' "$@" today=1 -
