#!/bin/sh
# SPDX-License-Identifier: MIT
#
# polls_test.sh: `check` decides designs whose workers poll, and says when it has skipped their idle polls.
# Slow: it works out eight tables.
. sim/tests/outside.sh
polls=$tree/reports/tests/check/polls

check "a run ends with its work, also if the looks keep step with a poll" 0 \
    check "$polls/looks-miss-every-rest.fence" -j 1 --work 1%
says 'SAFE: '
check "a sum behind a false condition keeps no run going" 0 \
    exhaust "$polls/spent-ignores-short-circuit.fence" --faults 1 -j 1 --json
if [ "$(grep -o '"events":[0-9]*' out | uniq | wc -l)" -eq 1 ]; then good; else bad "the cases differ in events"; fi

{ cat "$polls/queue.fence" && echo 'may crash w1 w2 w3'; } >fast.fence
check "with less than the usual work, skipped polls do not pass" 4 check fast.fence --work 3%
says 'UNDECIDED: no harm was found, but with so little work'
says 'at line 18 asks again every 200ms'
sed 's/200ms/20ms/' fast.fence >faster.fence
check "fast polls give NO HARM FOUND, which --strict=safe fails" 1 check faster.fence --strict=safe
says 'NO HARM FOUND. This is no proof'
says 'no harm found'
says 'at line 18 asks again every 20ms'
says 'ignore rule exact-polls'
check "JSON names the assumption" 0 check faster.fence --json -j 1
says '"safe_if":["the exact moment of a poll does not matter"]'
says '"verdict":"no-harm-found"'
says '"row":"worker-crashes","result":"no-harm-found"'
says '"skipped_polls":{"rule":"exact-polls","line":18,"period_ns":20000000}'
cp out one
check "the number of processes changes nothing" 0 check faster.fence --json -j 2
same one out

{ cat fast.fence && echo 'ignore rule exact-polls'; } >confirmed.fence
check "a line confirms the assumption, and a note remains" 0 check confirmed.fence --work 3% --strict=safe
says 'SAFE: '
says 'at line 18 asks again every 200ms'

sed 's/ with effect-key//' fast.fence >unkeyed.fence
check "a fix is decided too, and has the assumption" 1 check unkeyed.fence --work 10% --json
says 'The search of this fix assumes'
says_not 'Undecided'

sed 's/200ms/600ms/; s/^may crash.*/may crash w1/' fast.fence >slower.fence
check "a design that the exact search can decide stays exact" 0 check slower.fence --work 10% --json
says '"safe_if":[]'
says_not skipped_polls
{ cat "$polls/../verdicts/outbox-polls-in-a-transaction.fence" && echo 'may cut'; } >keepalive.fence
check "the many rounds in a keepalive of hours do not end the exact search" 0 check keepalive.fence --json
says_not skipped_polls
conclude
