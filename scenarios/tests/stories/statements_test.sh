#!/bin/sh
# SPDX-License-Identifier: MIT
#
# statements_test.sh: statements behave as in PostgreSQL; the errors of `all` and `or update`; the warning about NULL.
. sim/tests/outside.sh

awk '/^fencepost [12]/ { close(file); file = "story-" ++n ".fence" } n { print >file }' "$tree/scenarios/tests/stories/statements.stories"
for file in story-*; do
    check "$(sed -n 's/^scenario //p' "$file")" 0 run -q "$file"
done

# steps STATUS STEPS: column o of table t can be none, and n cannot.
steps() {
    printf 'fencepost 1\ncase c holds\ntable t\n  row a n 1 o none\nnode w\nw:\n  %b\nat end: expect no t where o != none and o != 9 and n = 99\n' "$2" >a.fence
    check "$2" "$1" run a.fence
}
steps 2 'update all t set n 1 as r'
complains "a.fence:7:24: error: 'as' keeps one row"
steps 2 'delete all t by n'
complains "it needs 'first'"
steps 2 'read all t'
complains "a 'read' gives one row"
steps 2 'delete all t/a'
complains "'all' searches a whole table"
steps 2 'delete all tt'
complains "unknown table 'tt'"
steps 2 'insert t/a n 1 or update n 2'
complains "expected 'set' after 'or update'"
steps 2 'insert t/a n n + 1 or update set n 2'
complains "because the row is new"
steps 2 'insert t/[next] n 1 or update set n 2 by n down'
complains "it needs 'first'"
steps 2 'insert t/a n 1 or update set n 2 n 3'
complains "appears twice"

for step in 'delete t/a where o != 1' 'delete all t where n = 1 and not (o = 1 or n = 2)' 'require some t where 1 != o' \
    'insert t/a n 1 or update set n 2 where not o < 3' 'update t/a set n (count t where o != 1)' \
    'delete t/a where t/a.o != 1' 'delete t/a where o != 1 and n != none'; do
    steps 0 "$step"
    complains "a.fence:7:3: warning: column 'o' can be none"
done
for source in 'update t/a set n none' 'insert t/b o 1'; do
    steps 0 "delete t/a where n != 1\n  on refused: $source"
    complains "warning: column 'n' can be none"
done
for step in 'delete t/a where n != 1' 'delete t/a where o != none' 'delete t/a where o = none or o != 1' \
    'delete t/a where not o = 1 and none != o' 'delete t/a where o = 1 and not n = 2' 'delete t/a where not some t where o = 1' \
    'delete t/a where t/a.o = none or t/a.o != 1'; do
    steps 0 "$step"
    if grep -q 'can be none' err; then bad "warns"; else good; fi
done
conclude
