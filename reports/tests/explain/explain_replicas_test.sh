#!/bin/sh
# SPDX-License-Identifier: MIT
#
# explain_replicas_test.sh: what `run`, `trace` and `explain` say of lost writes, two primaries and failovers that hold.
. sim/tests/outside.sh
cp "$tree"/reports/tests/explain/failover_*.fence .

# story NAME FILE:CASE: explains the case, and joins the wrapped lines.
story() {
    check "$1" 0 explain --commands "failover_$2"
    tr '\n' ' ' <out | tr -s ' ' >joined
    mv joined out
}

story "a lost write is named, with who acknowledged it and who never had it" writes.fence:one
says "At 10.002s db.2 was promoted without app's write of orders/1, which db.1 had acknowledged."
says '1 acknowledged write was lost.'
says "app's write of orders/1 was acknowledged by db.1 at 0.003s. db.2 never had it."
says 'When db.1 confirmed it, no standby had a copy'
story "the writes that the rule does not keep are counted" writes.fence:many
says '5 acknowledged writes were lost.'
says "app's write of orders/2 was acknowledged by db.1 at 0.006s."
says 'lists the other 2'
check "JSON has every lost write" 0 explain --json failover_writes.fence:many
says '"lost_writes":[{"writer":"app","of":"orders/1","acknowledged_by":"db.1","at_ns":3000000,'
says '"of":"orders/5"'
says '"never_on":["db.2"],"left_on":["db.1"]'
story "a write can be lost without a promotion" writes.fence:wiped
says "At 1.000s db.1 went back to an earlier state without app's write of orders/1"
says 'db.1 dropped the last copy at 1.000s.'
story "a fault is moved to the other moments of a replica" writes.fence:at-once
says 'before db.1 confirms app (0.002s): the run holds.'
says 'after db.1 ships db.2 (2.002s): the run holds.'
story "a write is lost if it is still missing once both replicas are back" writes.fence:down
says "orders ends with 0 rows, not 1"
story "the headline says that a write is in doubt" writes.fence:in-doubt
says "The case holds, but no-lost-ack is undecided: db.2 lacks app's write of orders/1"

check "a failover holds for its true reason, and printed lines can be expected" 0 run -v failover_writes.fence
says "  app's write of orders/1 waited for a standby, and db.2 had it when it was promoted"
says "  db.2 had copied app's write of orders/1 before it was promoted; it did not wait for that"
says "  app's write of orders/1, which db.2 lacks, was never acknowledged"
says_not 'fence-first'
check "the trace says on which replica a write counts" 0 trace failover_writes.fence:waited
says 'db.1 logs position 2 of orders/1 for app'
says 'db.2 copies position 2 from db.1'
says 'orders adds orders/1 by app on db.1'
sed 's/by app on db.1/by app on app/' failover_writes.fence >wrong.fence
check "only a replica can stand after on" 2 run wrong.fence
complains "expected a replica after 'on', such as db.1"

story "two primaries have a beginning and a reason" primaries.fence:split
says 'At 3.002s db.2 was promoted while db.1 was still a primary, and both confirmed writes.'
says 'db.1 went on, because nothing had demoted it or switched it off'
story "an old primary acknowledges a write after the promotion" primaries.fence:late-ack
says "At 10.003s db.1 acknowledged old's write of orders/2, but db.2 was promoted without it at 3.002s."
story "there are two primaries only when the crashed one is back" primaries.fence:back
says 'db.1 and db.2 were both primaries from 6.000s on.'
says 'db.1 came back from its crash as a primary.'
check "fence-first is the reason only where it decides" 0 run -v failover_primaries.fence
says 'because db.2 was not promoted while the old primary did not answer (fence-first)'
says 'note: db.1 and db.2 were both primaries from 3.002s on'
says '  db.1 was switched off first'
check "the programs of a replica go by its name" 0 trace failover_primaries.fence:back
says 'net loses db.2 to db.1 what ping'
says_not '.programs'

story "a second grant is put down to the replica that lacked the first" locks.fence:twice
says 'still running: db.2 did not have the grant to w1.'
says 'The grant to w1 was on db.1 from 0.002s, and had not reached db.2 when that was promoted at 5.002s.'
story "a lock in memory is in no log" locks.fence:memory
says 'The grant to w1 was only in the memory of db.1.'
story "a job runs again because its completion was lost" locks.fence:job
says "w1's write of mails/a was on db.1 from 3.008s, and had not reached db.2"
check "a lost grant is noted even if nobody takes the lock" 0 run --case untaken failover_locks.fence
says "note: db.2 lacks w1's write of leader.keys/lock, which db.1 confirmed at 0.002s"

story "of a protocol's steps only those are told that led to the promotion" polling.fence:hung
says 'db.2.agent promotes db.2'
says 'db.1.agent had stood still since 15.000s.'
says '10.004s db.keys changes db.keys/leader for db.1.agent'
says_not ' 0.004s db.keys changes'
story "a pause of the programs alone is not one of the replica" polling.fence:programs
says 'At 15.000s db.1.programs paused for 45s.'
says 'db.1.programs had stood still since 15.000s.'
check "the polling of a protocol is no reason" 4 run -v failover_polling.fence
says 'because db.1.watchdog switched db.1 off'
says_not 'a condition refused'
check "a power-off shows once in the trace" 0 trace failover_polling.fence:watchdog
says 'db.1 crashes'
says_not '.programs'

conclude
