#!/bin/sh
# SPDX-License-Identifier: MIT
#
# fine_lines_test.sh: the rules tell harm from what only looks like it, and a run that holds names what no rule counts.
. sim/tests/outside.sh

awk '/^fencepost [12]/ { close(file); file = "story-" ++n ".fence" } n { print >file }' \
    "$tree/scenarios/tests/stories/fine_lines.stories"
for file in story-*.fence; do
    check "$(sed -n 's/^scenario //p' "$file")" 0 run -q "$file"
done

check "a deadline without workers" 0 run --case nobody-left "$(grep -l 'The last worker is gone' story-*.fence)"
says "undecided  in-time: a job is waiting, but no worker is left to take it"
check "a job that is not due" 0 run --case scheduler "$(grep -l 'before a job is due' story-*.fence)"
says "undecided  no-lost-job q/1: the job is not due yet"

# plain QUEUE FAULT: two workers and one job.
plain() {
    cat >plain.fence <<EOF
fencepost 1
scenario "Two workers and one job"
case mine holds
queue jobs $1
  job "a"
node w1 w2
w1, w2:
  if me = "w2": wait 2s
  claim jobs within 5h as job
  on timeout: stop
  work 10s
  effect "charge" key job
  complete job
$2
EOF
    check "$1, ${2:-no fault}" 0 run -v plain.fence
}
plain "solid-queue retry 10m" "at 1s: crash w1"
says 'note: jobs/a ended as "failed" at '
says_not "a condition refused"
plain "graphile retry 10m" "at 1s: crash w1"
says "note: jobs/a waited for 4h"
says_not "a condition refused"
plain "sqs retry 10m" "at 1s: pause w1 for 11m"
says 'note: w1 repeated the side effect "charge"'
plain "graphile retry 10m" ""
says_not "note:"
says_not "a condition refused"
conclude
