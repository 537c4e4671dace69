#!/bin/sh
# SPDX-License-Identifier: MIT
#
# inner_steps_test.sh: the polls and other inner steps of a protocol do not fill explanations, pages or searches.
# Slow: it explains and reports on real protocols.
. sim/tests/outside.sh

cp "$tree/scenarios/systems/sqs.fence" "$tree/scenarios/systems/redlock.fence" .

check "a queue is explained by its jobs" 0 explain --case slow sqs.fence
says "orders grants orders/order-1 to w2 (token 2)"
says_not "orders sets"
says_not 'w2 gets the error "refused"'

check "the page of a queue has no polls, but has the refusal of a job" 0 report -o . sqs.fence
holds sqs.html "w1 failed zombie"
holds sqs.html "orders refuses w1 refused of orders/order-1"
holds_not sqs.html "orders sets"
holds_not sqs.html "w2 failed refused"
holds_not sqs.html '"sent":1003000000'

check "the page of a lock has no inner events" 0 report -o . redlock.fence
holds redlock.html "leader grants w2"
holds_not redlock.html "updates r1/lock"
holds_not redlock.html "r1 receives"
holds_not redlock.html '"window":['

check "a slew of 17 hours does not make faults as long" 0 fuzz -n 1 --json --case slewed redlock.fence
says '"longest_ns":90000000000,'

conclude
