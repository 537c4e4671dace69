#!/bin/sh
# SPDX-License-Identifier: MIT
#
# ordinary_test.sh: correct designs with loops, in their natural size, get an answer, and their twins are not safe. A
# twin has the name of its design and a letter. All labels are model-labelled.
# Nightly: the proofs take minutes, and the Kafka consumer longest.
. sim/tests/outside.sh
loops=$tree/reports/tests/check/loops

passes() { # NAME ANSWER
    check "$1 gets its answer" 0 check "$loops/$1.fence"
    says "$2"
}
passes etcd-batch 'SAFE: '
check "a compared column does not vouch for a cursor beside it" 4 check "$loops/sql-lease-leader.fence"
says 'one question: may writes of state.cursor be missing? Apart from that, no single fault that was tried'
passes quorum-scheduler 'NO HARM FOUND'
says 'ignore rule every-round'
for name in advisory-cron kafka-consumer shard-leases skip-locked-reaper sqs-extend; do
    passes "$name" 'NO HARM FOUND'
done
check "a reduced search keeps its question" 4 check "$loops/lease-counter.fence"
says 'UNDECIDED, one question: may writes of db/counter be missing?'
check "a cron job without a requirement about its reports is not judged" 4 check "$loops/cron-run-table.fence"
says 'grows for ever'

for twin in "$loops"/*-[abc].fence; do
    check "$(basename "$twin" .fence) is not safe" 1 check "$twin" --work 20% --no-fix
    says 'NOT SAFE'
    name="$(basename "$twin" .fence) does not pass with little work"
    if "$fencepost" check "$twin" --work 1% --no-fix >out 2>err; then bad "it exits with 0"; else good; fi
done

conclude
