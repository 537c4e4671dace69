#!/bin/sh
# SPDX-License-Identifier: MIT
#
# explain_story_test.sh: the dates, beliefs and cures that `fencepost explain` tells of small, ordinary systems.
# Slow: each explanation searches for a fix.
. sim/tests/outside.sh

scenario() { { printf 'fencepost 1\nscenario "story"\n' && cat; } >story.fence; }

# story NAME CASE: explains the case, and joins the wrapped lines.
story() {
    check "$1" 0 explain --commands --case "$2" story.fence
    tr '\n' ' ' <out | tr -s ' ' >joined
    mv joined out
}

scenario <<'END'
case silent violates owner-completes
case refused violates owner-completes
case reads violates owner-completes
case early violates owner-completes
case counts violates owner-completes
case bare without store-token lease-check heartbeat-token effect-key violates owner-completes
table q
  [silent refused reads early bare] as queue owner w until e running s = "run" done s = "done"
  [counts] as queue owner w token t until e running s = "run" done s = "done"
  row 7 s "new" w none e 0s t 0
node a b
a:
  update q/7 set s "run" w me e now + 10s t t + 1 where w = none
  work 60s
  update q/7 set s "done"
a.beat:
  repeat 3:
    wait 5s
    update q/7 set e now + 10s t t + 1 where w = me
  [early] update q/7 set t 0 where t = 99
  wait 20s
  [refused] update q/7 set e now + 10s where w = me
  [reads] read q/7 as row
  [reads] require row.w = me
b:
  wait 30s
  update q/7 set w me e now + 100s t t + 1 where e < now
  work 50s
END
story "a row without a token is lost a lease after its last renewal" silent
says '15.008s q extends the lease of a on q/7 <- the last renewal'
says 'owner of q/7 from 0.003s to 60.006s'
says 'disagreed from 25.008s on'
says 'after it lost its lease at 25.008s'
story "a heartbeat that raises the token is no loss for the thread that works" counts
says 'disagreed from 25.008s on'
says 'after it lost its lease at 25.008s'
says_not 'disagreed from 5.002s'
story "a refused heartbeat ends the belief of the whole process" refused
says 'owner of q/7 from 0.003s to 35.012s'
says 'From 30.003s to 35.012s both believed it'
story "to read another owner ends the belief" reads
says 'owner of q/7 from 0.003s to 35.011s'
story "a refusal of the rightful owner ends no belief" early
says 'owner of q/7 from 0.003s to 60.006s'
story "gates that a table cannot use are not offered" bare
says 'not tested here: An ownership check.'
says_not 'would have changed nothing'

scenario <<'END'
case c violates no-lost-update
table l
  as lock owner o until e
  row 1 o none e 0s
store db
node a b
a:
  update l/1 set o me e now + 10s where o = none
  wait 5s
  update l/1 set e now + 10s where o = me
a.job:
  write db/x 0
  read db/x as x
  work 40s
  write db/x x + 1
b:
  wait 30s
  read db/x as x
  write db/x x + 1
END
story "a belief outlives the thread that took the lock" c
says 'owner of l/1 from 0.003s to 40.008s'
says 'disagreed from 15.005s on'

scenario <<'END'
case c without store-token lease-check stop-on-loss violates no-stale-write
lock l central ttl 9s
store db
node a b
a:
  acquire l
  keep l
  work 50s
  write db/x 1
b:
  wait 30s
  acquire l
  write db/x 2
at 14s: cut a -> l for 20s
END
story "a refusal that the program ignores is told" c
says 'no renewal came after 12.005s'
says '(a.keeper gets the error "not-holder"), and ignored that.'
check "of many missing gates only the cures are listed" 0 explain -v --without all story.fence
says 'store-token would have stopped this, but then a violates owner-extends'
says_not 'would not have stopped it'
sed 's/ttl 9s/& token none/' story.fence >none.fence
check "store-token is no cure under a lock without tokens" 0 explain --commands none.fence
says 'lease-check helps in this run, but is no guarantee'
says_not 'store-token would'

scenario <<'END'
case c violates effect-once
queue q lease 10s
  job "x"
  job "y"
node a b
a:
  claim q as j
  effect "mail"
  wait 2s
  heartbeat j
a.two:
  wait 1s
  claim q as j
  wait 6s
  heartbeat j
b:
  wait 13s
  claim q
  effect "mail"
END
story "the renewal of another job does not date the loss" c
says 'on "x" (token 1) <- no renewal came after 2.005s'
check "effect-key is not offered for an effect without a key" 0 explain -v --without effect-key story.fence
says 'not tested here: An idempotency key. Send one with the side effect'
says_not 'effect-key would'

scenario <<'END'
case c without effect-key violates effect-once
queue q lease 10s
  job "x"
node a
a:
  claim q as j
  effect "charge" key j.token
  complete j
after a effects: crash a for 1s
END
story "a key that is new after a restart is no cure" c
says 'idempotency key that changes in line 9'
says_not 'effect-key would have stopped'

scenario <<'END'
case shorter violates owner-extends
case longer violates owner-extends
table l
  as lock owner o until e
  row 1 o none e 0s
node a b
a:
  update l/1 set o me e now + 10s where e <= now
  work 20s
  [shorter] update l/1 set e now
  [longer] update l/1 set e now + 30s
  wait 5s
b:
  wait 15s
  update l/1 set o me e now + 30s where e <= now
  work 20s
at end: expect l extends b
END
check "a shorter lease still counts as extends" 0 run --case shorter story.fence
story "a lease that gets shorter is not extended" shorter
says 'l shortened the lease of b'
says 'l shortens the lease of b on l/1 at the request of a'
says 'owner of l/1 from 0.003s to 20.006s'
story "a lease that gets longer is" longer
says 'l extended the lease of b'
says_not 'shorten'
check "the trace keeps the verb of expect lines" 0 trace --case shorter story.fence
says 'l extends b by a of l/1  # the lease gets shorter'
for format in mermaid dot shiviz perfetto; do
    check "$format says that the lease gets shorter" 0 trace --case shorter --format $format story.fence
    says 'shortens b by a'
done

scenario <<'END'
case waiting violates no-lost-job
case running violates no-lost-job
table q
  as queue owner w until e running s = "run" done s = "done"
  row 7 s "new" w none e 0s
node a b cleaner
a:
  wait 1s
  [running] update q/7 set s "run" w me e now + 1s
cleaner:
  wait 5s
  delete q/7
b:
  wait 1m
  update q/7 set s "run" w me e now + 1s
END
for state in waiting running; do
    story "the delete of a $state job is in the story" $state
    says 'after cleaner deleted q/7 at 5.002s'
    says 'q deletes q/7 for cleaner <- this delete lost the job'
done

# begins FILE CASE FIRST SECOND: the details begin with these two sentences, and JSON has them too.
begins() {
    cp "$tree/scenarios/$1.fence" story.fence
    story "the story of $1, case $2" "$2"
    says "In short: $3 $4"
    check "the story of $1 in JSON" 0 explain --json --case "$2" story.fence
    says "\"story\":\"$3 $4"
}
begins start/redis-lock today "No fault happened, but worker-1's lease on redis ran out at 30.000s." \
    'At 40.005s database accepted a stale write from worker-1.'
begins start/etcd today "At 5.000s worker-1 paused for 1m30s, and worker-1's lease on mutex ran out at 60.002s." \
    'At 100.012s database accepted a stale write from worker-1.'
says '(at 5s: pause worker-1 for 90s) was needed'
begins start/queue keyed 'At 10.003s worker-1 crashed.' 'The case holds, because the receiver dropped'
begins faults/verdict-on-a-finished-job by-job \
    'At 25.003s w1 paused for 8s, and at 31.002s a message (reaper -> jobs) was delayed by 5s.' 'At 36.004s job '
begins seeds/j2-where-job-id by-job-id 'No fault happened, but' 'w1 and w2 both had the job jobs/42'
{ cat "$tree/scenarios/start/redis-lock.fence" && echo 'at 1s: pause worker-2 for 1s'; } >story.fence
story "a fault that was not needed is not blamed" today
says "No fault was needed: worker-1's lease on redis ran out"

check "explain takes FILE:CASE, as trace does" 0 explain "$tree/scenarios/faults/redis-restarts.fence:on-disk"
says "Case on-disk holds"
check "a jump ends a lease" 0 explain "$tree/scenarios/faults/redis-clock-jumps.fence:jump"
says "cache ends the expired lease of a   <- the service's wall clock had just jumped ahead"
check "another command says how to choose a case" 2 run "$tree/scenarios/faults/redis-restarts.fence:on-disk"
complains "to choose a case here, write '--case on-disk "
cat >ends.fence <<'END'
fencepost 2
store db n 0
node a b
until 20s
a:
  read db/n as n
  write db/n n + 1
b:
  wait 5s
  read db/n as n
  write db/n n + 1
rule both "both add"
  at end: expect db/n = 2
END
check "a step that a crash has prevented did not run" 0 explain ends.fence --only 'before a writes db/n: crash a'
says 'a was about to run'
sed '/^rule/,$d' ends.fence >lost.fence
check "a pause that outlasts the run is not called harmless" 0 explain -v lost.fence --only 'before a writes db/n: pause a for 15s'
says 'the run holds, but the run ends before the fault does'
"$fencepost" new outbox >outbox.fence
check "a worker that gives up a lock after an error did not act on an old answer" 0 explain -v outbox.fence --case today
says 'believed that it held relay'
says_not 'acted on that'
conclude
