#!/bin/sh
# SPDX-License-Identifier: MIT
#
# Each `make` line of the README does what its text says, in a fresh copy of the tree whose path has a space.
# Nightly: it builds the program three times.
# Part of CI: first-steps
# shellcheck source=/dev/null disable=SC2154,SC2034
. sim/tests/outside.sh
mkdir -p "My Projects/fencepost"
ln -s "My Projects/fencepost" copy
(cd "$tree" && tar cf - .ci .github .make LICENSE Makefile README.md fencepost.c fuzz model reports scenarios sim) | tar xf - -C copy

# ends_with STATUS: runs the line in $name, without the variables of the make that runs this test.
ends_with() {
    (cd -P copy && env -i PATH="$PATH" HOME="$work" sh -c "$name") >out 2>&1 </dev/null
    got=$?
    if [ $got -eq "$1" ]; then good; else bad "status $got, not $1"; fi
}
lines_at_most() { if [ "$(wc -l <out)" -le "$1" ]; then good; else bad "it prints more than $1 lines"; fi; }

sed -n 's/ *#.*//; s/^    \(make .*\)/\1/p' copy/README.md >lines
while read -r name; do
    case $name in
    'make test')
        ends_with 0
        says ' passed, 0 failed'
        ;;
    'make replay')
        ends_with 0
        says_not 'compiling'
        says 'all as expected'
        ;;
    'make fuzz')
        ends_with 0
        says 'both led in term 1'
        tail -n 1 out >last-line
        holds last-line 'found the split-brain'
        says "inputs to Fencepost's parser"
        tail -n 15 out >last-lines
        holds last-lines 'SPLIT-BRAIN'
        ;;
    'make fuzz SCENARIO='*)
        ends_with 2
        says 'both led in term 1'
        ;;
    'make coverage')
        ends_with 0
        says 'is ready: open build/coverage/index.html'
        says 'This takes about'
        says 'broken on purpose'
        says 'count only what the lessons'
        lines_at_most 7
        is_there copy/build/coverage/designs/13-one-term-two-leaders.html
        says_not 'lcov could not'
        is_there copy/build/coverage/covered-lines.html
        ;;
    'make coverage SCENARIO='*)
        ends_with 0
        lines_at_most 5
        holds copy/build/coverage/index.html "$(sed -n 's/^!.Coverage report: \(.*\)].*/\1/p' copy/README.md)"
        ;;
    *) bad "this test does not know what the README claims of it" ;;
    esac
done <lines

name='make clean'
ends_with 0
prints_nothing
is_not_there copy/build
conclude
