#!/bin/sh
# SPDX-License-Identifier: MIT
#
# released_answers_test.sh [PATTERN]: `run`, `fuzz` and `check` answer as they did in the last release, unless
# last/changed_answers.txt gives a reason. A pattern, as for `grep -E`, chooses files by their paths.
# Nightly: it searches the labelled designs, the starters and the lessons.
# Part of CI: answers
released=scenarios/tests/released
wanted=$(mktemp) || exit 3
trap 'rm -f "$wanted"' EXIT

awk -v pattern="${1:-.}" '/^[^#]/ && $1 ~ pattern' $released/last/answers.txt $released/last/changed_answers.txt >"$wanted"
cut -d' ' -f1 "$wanted" | sort -u | xargs python3 -B $released/answers.py "${FENCEPOST:-${BUILD:-build}/fencepost}" |
    awk -f $released/compare.awk "$wanted" today=1 -
