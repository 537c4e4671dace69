#!/bin/sh
# SPDX-License-Identifier: MIT
#
# correct_test.sh: a correct design gets no false alarm, and the first line of a search says what it has found.
# shellcheck disable=SC2016 # the backquotes are part of the answers
. sim/tests/outside.sh

cat >torn.fence <<'END'
fencepost 2
table accounts at redis
  in memory
  row a n 10
table escrow at redis
  in memory
  row a n 0
node w
w:
  script redis:
    update accounts/a set n n - 1
    update escrow/a set n n + 1
  wait 5s
at end: expect accounts/a.n + escrow/a.n = 10
END
check "a search crashes all tables of a server together" 1 check torn.fence -j 1
says 'holds       at the end, accounts/a.n + escrow/a.n = 10'
says_not 'affects only'
echo 'may crash accounts' >>torn.fence
check "also if a line names only one of them" 1 check torn.fence -j 1
says 'holds       at the end, accounts/a.n + escrow/a.n = 10'
check "a written fault still crashes only the table that it names" 1 run torn.fence \
    --only 'at 1s: crash accounts for 1s losing memory'
says 'at-end'

cat >batch.fence <<'END'
fencepost 2
queue jobs lease 30s
  job "long" "short"
table batch
  row b left 2
node w1 w2
w1, w2:
  claim jobs as job
  if job = "long": work 5s
  update batch/b set left left - 1 as b
  if b.left = 0: effect "batch done"
  complete job
at end: expect effect "batch done" once
END
check "a side effect of the last job of a batch belongs to no job" 0 run batch.fence
sed 's/if b.left = 0/if b.left <= 1/; /^at end/d' batch.fence >each.fence
check "an effect of each job still names its job" 4 run each.fence --only 'after w2 effects: crash w2'
says 'the side effect "batch done" for "short" happened 1 time'
says_not 'wrong'
check "the batch's effect still must not be missing" 1 check batch.fence -j 1
says '"batch done" happened 0 times, not 1'

cat >loaded.fence <<'END'
fencepost 2
case bug violates loaded
case cure
store config version 7
node a b
may drop
may pause a
until 30s
rule loaded "each running node loads the configuration within 10s"
  for n in a b: always within 10s: expect not n is up or n.my.version = 7
a, b:
  [bug] read config/version as v
  [cure] retry every 1s: read config/version as v
  let my.version = v
at 0s: drop a -> config
END
check "another fault that breaks the same rule is not the old bug" 1 check loaded.fence --case cure -j 1
says 'another fault breaks the same rule'
says_not 'still there'
sed 's/not n is up/not n is running/' loaded.fence >running.fence
check "a rule can leave out a node that does not run" 0 check running.fence --case cure -j 1
check "it still sees the bug" 0 run running.fence --case bug
sed 's/not n is up/n is paused/' loaded.fence >paused.fence
check "a node is not paused once it has resumed" 1 run paused.fence --case cure \
    --only 'at 0s: cut a - config; at 1s: pause a for 2s'
says 'a was not paused'
echo 'may cut' >>running.fence
check "a node that is cut off still runs" 1 check running.fence --case cure -j 1
sed 's/not n is running/& or n is cut off/' running.fence >reached.fence
check "a rule can leave that out too" 0 check reached.fence --case cure -j 1
sed 's/is cut off/is cut/' reached.fence >half.fence
check "half of those words is an error" 2 run half.fence
complains "'off'"
sed 's/is running/is runing/' running.fence >misspelt.fence
check "a misspelt state gets the nearest word" 2 run misspelt.fence
complains "'running'"

cat >peers.fence <<'END'
fencepost 2
node a b c
until 5s
a, b, c:
  send others "beat"
  repeat: receive "beat"
at 1s: partition a | b c
at 2s: expect a is cut off
at 2s: expect not b is cut off
END
check "among peers, only the minority is cut off" 0 run peers.fence

cat >popped.fence <<'END'
fencepost 2
scenario "A crash loses a popped job"
case today
queue jobs sidekiq
  job "1" "2"
node a b
until 1m
a, b:
  repeat:
    claim jobs try as job
    on refused:
      wait 5s
      continue
    work 2s
    effect "mail" key job
    complete job
may crash a b
END
for seed in 6 9; do
    check "a lost job is found with its fault, whoever asks last (seed $seed)" 1 \
        fuzz popped.fence --find harm --seed $seed -j 1 -o found.fence
    complains 'with 1 fault'
    check "and that finding replays" 0 run found.fence
    says 'violates no-lost-job, as expected'
done

cat >unfenced.fence <<'END'
fencepost 2
lock m redis-nx ttl 10s
store db
node a b
a, b:
  acquire m
  work 3s
  write db/x me
  release m
END
check "a search for split-brain looks for harm before it says that it saw none" 1 \
    fuzz -j 1 unfenced.fence --find split-brain
complains 'although a single fault can'

cat >fenced.fence <<'END'
fencepost 2
case fenced with store-token
lock m central ttl 10s
store db
node a b
a, b:
  acquire m
  work 2s
  write db/x me
  release m
END
check "a fenced lease has no split-brain" 0 fuzz -j 1 -n 2000 fenced.fence --find split-brain
says '`--find single-holder`'
check "a search that fails begins with what it has found" 1 fuzz -j 1 -n 2000 fenced.fence --find split-brain --find single-holder
head -n 1 err >first
holds first 'Overlap in case fenced: a and b both believed'
check "a search for harm passes it" 0 fuzz -j 1 -n 2000 fenced.fence --find harm

cat >cleaner.fence <<'END'
fencepost 2
table log
node w1 w2 cleaner
until 20s
always: expect (count log) <= 9
w1, w2:
  let slot = 0
  repeat 9:
    wait 1s
    let slot = slot + 1
    insert log/[slot] id slot
cleaner:
  on failure: go on
  repeat every 2s:
    delete all log where id < 5
END
check "a search that cannot afford its reference runs goes on, and says so" 4 fuzz cleaner.fence -j 1 -n 2000
played 2,000
says 'too many orders to compare with'
sed 's/<= 9/<= 5/' cleaner.fence >tight.fence
check "it still judges the other rules" 1 fuzz tight.fence -j 1 -n 2000

{
    printf '%s\n' 'fencepost 2' 'queue q skip-locked lease 30s retry 30s'
    seq 30 | sed 's/.*/  job "j&"/'
    printf '%s\n' 'table acc' '  row x n 0' 'node a b' 'until 360s' 'a, b:' '  repeat:' '    claim q as job' \
        '    work 10s' '    update acc/x set n n + 1' '    complete job' '    on failure: go on' \
        'at 10.004s: crash a for 1s'
} >thirty.fence
check "the result of thirty jobs is compared" 1 run thirty.fence
says 'acc/x.n ends as 31, not 30'

for file in "$tree"/scenarios/classic/*.fence; do
    check "${file##*/} shows harm, and its fix is plain SAFE" 0 check "$file" -j 1
    if [ "$(tail -n 2 out | sed 's/^[a-z-]*: *//; s/ (.*//' | tr '\n' ,)" = 'NOT SAFE,SAFE under single faults,' ]; then
        good
    else
        bad "it ends with: $(tail -n 2 out)"
    fi
done
check "a verdict line names its assumption" 4 check "$tree/scenarios/seeds/j2-zombie-completion.fence" -j 1
says 'fenced: UNDECIDED, one question: must lines 31 and 32 (not judged) hold under faults?'
conclude
