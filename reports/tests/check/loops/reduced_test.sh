#!/bin/sh
# SPDX-License-Identifier: MIT
#
# reduced_test.sh: a design whose loops are too long for a proof gets NO HARM FOUND, and that never passes for SAFE.
# Slow: it works out a dozen tables.
. sim/tests/outside.sh
loops=$tree/reports/tests/check/loops

{ cat "$loops/shard-leases.fence" && echo 'may pause w1 w2' && echo 'may duplicate'; } >shards.fence
check "with less than the usual work, a reduced search does not pass" 4 check shards.fence --work 25% -j 1
says 'UNDECIDED: no harm was found, but with so little work'
cp out one
check "the number of processes changes nothing" 4 check shards.fence --work 25% -j 2
same one out

check "a loop that counts gets an answer without a proof" 0 check shards.fence
says 'NO HARM FOUND. This is no proof'
says 'but not in every round of a loop, such as that of line 18.'
says 'no harm found'
says 'not violated'
says 'Next: for a proof, add --work '
says_not 'SAFE'
says_not '  holds '

{ cat shards.fence && echo 'ignore rule exact-polls' && echo 'ignore rule every-round'; } >ignoring.fence
check "--strict=safe fails it, no ignore line excuses it, and JSON marks it" 1 check ignoring.fence --strict=safe --json
says '"result":"no-harm-found","severity":"none","reduced":true'
says '"row":"worker-pauses","result":"no-harm-found","text":"no harm found (only pause tried)","reduced":true'
says '"row":"message-twice","result":"safe"'
says '"safe_if":[]'
says_not '"state":"holds"'

check "a reduced search that has not finished is no answer" 4 check shards.fence --work 1% --time 1ms
says 'UNDECIDED'
says_not 'NO HARM FOUND'

{ cat "$loops/lease-counter.fence" && echo 'may pause'; } >counter.fence
check "a search without later rounds goes on as a reduced one, and keeps its question" 4 check counter.fence --work 5%
says 'UNDECIDED, one question: may writes of db/counter be missing? Apart from that, no single fault that was tried'
says 'today: UNDECIDED, one question: may writes of db/counter be missing?'
says_not 'every-round'

{ cat "$loops/etcd-batch.fence" && echo 'may crash w1 w2 w3'; } >batch.fence
check "a proof that fits goes on after the reduced search" 0 check batch.fence --work 5% --strict=safe
says 'SAFE: '
check "with less work, the same design gets no proof" 4 check batch.fence --work 1%
says 'no harm found'

{ cat "$loops/sql-lease-leader.fence" && echo 'may crash a b'; } >cursor.fence
check "a design with a question gets no long proof" 4 check cursor.fence --work 15%
says 'one question: may writes of state.cursor be missing? Apart from that, no single fault that was tried'
says_not 'proof'
echo 'ignore state.cursor' >>cursor.fence
check "once that is answered, it does" 0 check cursor.fence --work 15%
says 'SAFE: '

cat >turns.fence <<'END'
fencepost 2
case today with store-token holds
lock turn central ttl 10s
store db n 0
node w1 w2
w1, w2:
  repeat 60:
    acquire turn
    read db/n as x
    work 1s
    write db/n x + 1
    release turn
    wait 700ms
may duplicate w1 -> db
ignore rule one-request
END
check "too many start times get a reduced search too" 4 check turns.fence --work 1%
says 'Leave out --work'
says 'Start times and faults of 1 kind were tried step by step, but not in every round of a loop'
check "so the row without faults is not called safe" 4 check turns.fence --work 1% --json
says '"row":"none","result":"no-harm-found"'

cat >late.fence <<'END'
fencepost 2
case today holds
lock turn central ttl 10s
store db n 0 m 0
node w1 w2
w1:
  repeat 200:
    acquire turn
    read db/n as x
    work 1s
    write db/n x + 1
    release turn
    wait 700ms
  read db/m as y
  work 1s
  write db/m y + 1
w2:
  acquire turn
  read db/m as y
  write db/m y + 1
  release turn
may step wall w2
ignore rule one-request
END
program=$fencepost fencepost=${fencepost%/*}/without
check "it finds the harm of a start after the last round" 1 samples check late.fence --work 1% -j 1
says 'start w2 at 5m43s'
check "where the exact search runs out of work" 4 samples,reduced check late.fence --work 1% -j 1
fencepost=$program

check "harm that needs one certain round is still found" 1 check "$loops/reduced-search-misses-this.fence" --no-fix
says 'NOT SAFE: lost update'
check "with less work it is missed, and does not pass" 4 check "$loops/reduced-search-misses-this.fence" --work 20%

conclude
