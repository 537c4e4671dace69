#!/bin/sh
# SPDX-License-Identifier: MIT
#
# queues_test.sh: the library's queues do what their systems do; `finish` and `within forever`.
. sim/tests/outside.sh

awk '/^fencepost [12]/ { close(file); file = "story-" ++n ".fence" } n { print >file }' "$tree/scenarios/tests/stories/queues.stories"
for file in story-*; do
    check "$(sed -n 's/^scenario //p' "$file")" 0 run -q "$file"
done

# step STATUS STEP
step() {
    printf 'fencepost 1\ncase c holds\n%s\ntable t\n  row a n 0\nstore s\nnode w\nw:\n  read s\n  read t/a as r\n  %s\n' "${3:-}" "$2" >step.fence
    check "$2" "$1" run step.fence
}
step 2 'finish r'
complains "'finish' needs a row of a table with 'as queue owner'"
step 2 'finish t/a'
complains "expected a variable that holds a row"
step 2 'write s 1 within forever'
complains "can wait forever; give a duration"
step 0 'write s 1 within forever' 'param forever = 1h'
step 0 'let finish = 1'
conclude
