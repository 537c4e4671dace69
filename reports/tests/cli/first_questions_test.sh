#!/bin/sh
# SPDX-License-Identifier: MIT
#
# first_questions_test.sh: the program tells a newcomer which starters there are, what a word means, and what to run next.
. sim/tests/outside.sh

check "plain new lists each starter with its title, and keeps its status" 2 new
for file in "$tree"/scenarios/start/*.fence; do
    holds err "$(printf '  %-17s%.30s' "$(basename "$file" .fence)" "$(sed -n 's/^scenario "\(.*\)"/\1/p' "$file")")"
done
check "list explains a cell of check" 0 list STALE
says 'overwrite newer data (the rule no-stale-write)'
for cell in LOST TWICE WRONG DISAGREE ERROR safe overlap undecided 'not tried' 'NEVER WORKS AGAIN' \
    'no harm: split-brain' takeover SAFE 'NOT SAFE' 'NO HARM FOUND' UNDECIDED; do
    check "list takes $cell for a word of check's answer, whatever else mentions it" 0 list "$cell"
    says 'In the answer of'
done
check "also one of two words" 0 list TWO HOLDERS
says 'single-actor'
check "explain suggests fuzz for a failure that needs two faults" 0 explain --case today "$tree"/scenarios/start/election.fence
says 'Next: fencepost fuzz'
conclude
