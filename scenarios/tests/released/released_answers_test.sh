#!/bin/sh
# SPDX-License-Identifier: MIT
#
# `run`, `fuzz` and `check` answer as they did at 4dfad4c6, unless changed_answers.txt gives a reason.
# Slow: it searches the labelled designs, the starters and the lessons.
release=scenarios/tests/released/4dfad4c6

cut -d' ' -f1 "$release/answers.txt" | uniq |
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
        }' "$release/answers.txt" "$release/changed_answers.txt" today=1 -
