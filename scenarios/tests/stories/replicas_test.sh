#!/bin/sh
# SPDX-License-Identifier: MIT
#
# replicas_test.sh: the stories of replicas.stories, the limits of a run with replicas, and what searches find there.
# Slow: it checks failovers.
. sim/tests/outside.sh

awk '/^fencepost [12]/ { close(file); file = "story-" ++n ".fence" } n { print >file }' \
    "$tree/scenarios/tests/stories/replicas.stories"
for file in story-*.fence; do
    check "$(sed -n 's/^scenario //p' "$file")" 0 run -q "$file"
done

# pair OPTIONS STEPS [LINES]
pair() {
    printf 'fencepost 2\ncase c with fence-first holds\nserver db replicas 2 %s\ntable t at db\n  row a n 0\nnode w\nw:\n  on failure: go on\n  read t/a\n  %b\n%b\n' \
        "$1" "$2" "${3:-}" >pair.fence
}
pair 'sync 1 reads early' 'repeat 200: update t/a set n n + 1 within 1s' 'at 0s: crash db.2'
check "a full log names its limit" 2 run pair.fence
says 'limit log'
echo 'limit log 256' >>pair.fence
check "a larger log has room" 0 run pair.fence
pair '' 'repeat 20:\n    promote db.2\n    promote db.1'
check "a full table of terms names its limit" 2 run pair.fence
says 'limit terms'
echo 'limit terms 64' >>pair.fence
check "a larger table of terms has room" 0 run pair.fence
pair '' 'let name = "db.7"\n  promote [name]'
check "a value that names no replica is an error" 2 run pair.fence
says 'not the name of a replica'
pair 'lag 1s' 'update t/a set n 1\n  promote db.2\n  demote db.2'
check "a write that a demoted primary lacks is undecided" 0 run --json pair.fence
says '"undecided":[{"invariant":"no-lost-ack"'

cat >watched.fence <<'END'
fencepost 2
case async holds
case waits holds
server db replicas 2
  [waits] sync 1
table t at db
node app operator
until 12s
app:
  wait 1s
  insert t/1 n 1
operator:
  repeat:
    ping db.1 within 2s
    on ok: wait 4s
    on failure: break
  promote db.2
may crash db up to 10s
may cut up to 10s
END
check "a search strikes between a write's answer and its copy" 1 exhaust --faults 1 --case async watched.fence
says 'violates no-lost-ack by app'
check "with a standby that is waited for, no single fault loses it" 0 exhaust --faults 1 --case waits watched.fence
says 'complete'

check "check has rows for the primary" 1 check --case async --fix fixed.fence watched.fence
says 'NOT SAFE: one crash of the primary can lose a write that was acknowledged.'
says 'the primary is cut off'
says '1 of 1'
says 'outage after a crash'
says 'sync 1: answer a write only when a standby has it'
check "its fix is safe" 0 check --case fixed --json fixed.fence
says '"row":"writes-lost","result":"measured","text":"none seen"'

cat >split.fence <<'END'
fencepost 2
case today holds
server db replicas 2 sync 1 fallback 1s
table t at db
node old fresh operator
until 12s
old:
  read first t
  on refused: go on
  wait 6s
  insert t/1 n 1
fresh:
  wait 8s
  insert t/2 n 1
operator:
  wait 2s
  ping db.1 within 2s
  on failure: promote db.2
may drop operator - db.1
END
# Each side goes on alone, so only fencing helps.
sed_lines 's/ fallback 1s//; s/fresh operator/fresh/; s/^may.*/may cut db.1 - db.2/; s/^operator:/db.1:\n  wait 2s\n  ping db.2 within 2s\n  on failure: configure db.1 async\ndb.2:/
    s/^  on failure: promote db.2/  on ok: stop\n  on failure: go on\n  promote db.2\n  on ok: configure db.2 async/' split.fence >alone.fence
check_long "check advises fencing first" 1 check alone.fence
says 'with fence-first'
sed 's/^may.*/may cut db.1 - db.2/; s/^  ping db.1 .*/  wait 9s/; s/^  on failure: promote/  promote/' split.fence >late.fence
sed 's/ fallback 1s//' late.fence >outage.fence
check "a reference run without a primary is no reason for an alarm" 0 check outage.fence
says 'SAFE, if the order of the workers may decide'
sed_lines 's/^operator:/db.2:/; s/ operator$//; s/^may.*/may crash fresh/; s|^  insert t/2 n 1|&\n  insert t/3 n 1|' outage.fence >halves.fence
check "half of the work is not compared with runs that found no primary" 4 check halves.fence
says 'a worker that starts late finds no primary'
sed_lines 's/^  promote db.2/&\n  power-off db.1\n  configure db.2 async/' late.fence >semi.fence
check "check advises against a fallback" 1 check --fix strict.fence semi.fence
says 'no fallback'
holds strict.fence '[today] fallback 1s'

cat >short.fence <<'END'
fencepost 2
server db patroni replicas 2 lag 1s
table t at db
node app
app:
  wait 55s
  insert t/1 n 1
END
check "a server protocol that waits for a deadline keeps no run going" 0 run short.fence
printf 'until 1m\nmay crash db.1\n' >>short.fence
check_long "check goes on past the end of a run, until its failover" 1 check short.fence
says 'can lose a write that was acknowledged'
says '  until '

printf 'fencepost 2\nserver redis replicas 2\nlock l redis-nx\nnode a b\na, b:\n  acquire l\n  release l\nmay crash redis.1\n' >empty.fence
check "nor a lock that is not on the server with replicas" 4 check empty.fence
complains "empty.fence:2:8: warning: nothing is kept on the replicas of 'redis': 'l.keys' is at 'redis-server'"
sed 's/redis-nx/central ttl 30s/' empty.fence >built-in.fence
check "a built-in lock is not there either" 0 run built-in.fence
complains 'a built-in lock or queue is not there'
sed 's/redis-nx/& host redis/' empty.fence >alone.fence
check_long "check says if nobody fails over" 0 check alone.fence
says 'But no standby takes over'
conclude
