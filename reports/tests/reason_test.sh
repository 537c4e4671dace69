#!/bin/sh
# SPDX-License-Identifier: MIT
#
# reason_test.sh: somebody who knows none of our words learns what `holds` rests on, and finds the failure of his system.
# Slow: each explanation searches for a fix.
# shellcheck disable=SC2016
. sim/tests/outside.sh

cat >own.fence <<'END'
fencepost 1
scenario "Our service"
case today holds
param job = 40s
lock redis central ttl 30s
store postgres
node w1 w2
w1, w2:
  acquire redis
  work job
  write postgres/job-7 "done"
  effect "send mail"
  release redis
at 5s: pause w1 for 20s
END
sentence='after w1 and w2 checked the lease, found it over and stopped (lease-check), but w1 and w2 were both in the critical section of redis from 30.006s to 60.003s'

check "run says what stopped the workers" 0 run -v own.fence
says "$sentence"
says 'note: w1 and w2 were both stopped early by lease-lost, and nothing was written'
check "JSON has the same" 0 run --json own.fence
says "\"reason\":\"holds, $sentence\",\"rests_on\":[\"lease-check\"]"
says '"at_once":[{"nodes":["w1","w2"],"resource":"redis","from_ns":30006000000,"to_ns":60003000000}]'
check "explain has the same" 0 explain --json own.fence
says "$sentence"
check "the page has the same" 0 report -o pages own.fence
holds pages/own.html "<li>holds, $sentence"

printf 'table audit\n  row 1 n 0\nnode reader\nreader: read audit/1 where n = 1\n' | cat own.fence - >reader.fence
check "a program that only reads a table is not among those that wrote nothing" 0 run reader.fence
says 'note: w1 and w2 were both stopped early by lease-lost, and nothing was written'

check "without all, both work and the mail goes out twice" 1 run -v --without all own.fence
says 'but w1 and w2 were both in the critical section of redis from 30.003s to 60.005s'
says '"send mail" happened twice (w1 at 60.005s, w2 at 70.006s)'
says 'write `effect "send mail" key "once"`'
says_not 'nothing was written'
sed 's/effect "send mail"/& key "once"/' own.fence >keyed.fence
check "what the note says to write is judged" 1 run --without all keyed.fence
says 'effect-once'
says 'run --without all --case today'
check "--with puts one back, in either order" 0 run --with effect-key --without all keyed.fence
says 'the receiver dropped the repeated side effect of w2 (effect-key)'

grep -Ev 'effect|pause' own.fence >calm.fence
check "workers that take turns did not work at once" 0 run -v --set job=4s calm.fence
says_not 'critical section'
says_not 'note:'

printf 'fencepost 1\nscenario "t"\ncase c holds\nnode a b\nuntil 5m\na: wait 1s\nb:\n  repeat every 1m: effect "tick"\n' >early.fence
check "a run that ends before its loop says so" 0 run early.fence
says 'the run ended at 1.000s'
says 'write `until 5m exactly`'
sed 's/^until 5m/& exactly/' early.fence >later.fence && mv later.fence early.fence
check "and its advice works" 0 run early.fence
says_not 'the run ended at'
says '"tick" happened 6 times'

{
    cat "$tree/scenarios/start/sql-jobs.fence"
    sed '/^fencepost 2/d; s/ until deadline / /' "$tree/scenarios/protocols/skip-locked.fence"
} >timeless.fence
check "a table that times rows out without an until column says why it fails" 1 run timeless.fence
says 'the `as` line of jobs names no `until` column'

printf 'fencepost 1\nscenario "t"\ncase c holds\ntable runs\nnode a b\na, b:\n  insert runs/monday host me\n  effect "bill" key 1\nat end: expect runs/monday.host = "a"\n' >unique.fence
check "a refused unique insert is told" 0 run -v unique.fence
says 'after a condition refused a step of b'
says_not 'relied on' # the run also holds without the atomic check

# --- searches ---

check "fuzz says which gates were needed" 0 fuzz --verbose -n 200 own.fence
says 'of 200 sampled schedules: does your system have it?'
says 'fencepost fuzz own.fence --case today --without lease-check'
says 'fencepost fuzz own.fence --case today --without all'
says_not 'strict-majority'
says 'Without any added fault, w1 and w2 were both stopped early'
check "so does exhaust" 0 exhaust --verbose --faults 1 own.fence
says 'fencepost exhaust own.fence --case today --without lease-check --faults 1'
check "and JSON" 0 fuzz -n 200 --json own.fence
says '"needed":{"samples":200,"gates":{'
for seed in 1 2 3 4 5 6 7 8; do
    check "harm by an ordinary fault comes first (seed $seed)" 1 fuzz --without all --set job=4s --seed $seed calm.fence
    says 'case today without all violates no-stale-write'
    if grep -Eq 'jumps|drift|suspend' out; then bad "a clock goes wrong"; else good; fi
done
check "in exhaust too" 1 exhaust --without all --with release-token --set job=4s calm.fence
says 'case today without all with release-token violates no-stale-write'
printf 'fencepost 1\nscenario "t"\ncase c holds\n' >empty.fence
check "an empty scenario has no statistics" 0 fuzz --verbose -n 100 empty.fence
says 'nothing happens in this case'
says_not 'confidence'

write_writers
echo 'always: expect not (w2 holds leader and ledger = "from w1" and ledger.token = 2)' >>writers.fence
check "one schedule may break a rule and an always line" 1 fuzz --case open --find no-stale-write writers.fence
says 'violates no-stale-write'

# --- first files ---

for kind in redis-lock sql-lock etcd queue; do
    check "new $kind" 0 new $kind -o $kind.fence
done
check "the cure names its gate" 0 run -v redis-lock.fence
says 'because the store refused the late write of worker-1 (store-token)'
check "so does a line that the file marks" 0 run sql-lock.fence
says 'because a condition refused a step of worker-1 in line 24 (store-token)'
check "an export shows no token of a lock without tokens" 0 trace --format perfetto redis-lock.fence:today
says '"redis of worker-1"'
check "explain names the cure that lasts" 0 explain --json redis-lock.fence
says 'A pause can still end it, so also fence writes'
for clause in 'without store-token with store-token' 'with token none' 'without all store-token'; do
    sed "s/^case today/& $clause/" own.fence >clause.fence
    check "a case cannot say $clause" 2 run clause.fence
    complains 'clause.fence:3:'
done
check "a search says which cases it skipped" 0 fuzz --verbose -n 50 redis-lock.fence
says 'The cases that predict harm (today, restarted)'
sed '/fencing counter/d' redis-lock.fence >tokenless.fence
check "store-token needs a token" 0 run --with store-token --case today tokenless.fence
says 'this write carries no fencing token'
check "new writes over no file" 2 new etcd -o queue.fence
complains 'queue.fence exists already'
same queue.fence "$tree/scenarios/start/queue.fence"
check "new prints without -o" 0 new etcd
same out etcd.fence
check "new names the nearest kind" 2 new redis
complains "did you mean 'redis-lock'?"
check "new says where it cannot write" 3 new etcd -o nowhere/x.fence
conclude
