#!/bin/sh
# SPDX-License-Identifier: MIT
#
# Every search plays the file's own run first, and what was not judged travels with its answer.
# shellcheck source=/dev/null disable=SC2154,SC2034,SC2016,SC2086
. sim/tests/outside.sh

cat >seeded.fence <<'END'
fencepost 2
case lossy
node a
a:
  if my.n = none: let my.n = 0
  repeat every 1s:
    let my.n = my.n + 1
    save my.n
always: expect a.my.n never decreases
every 3s..5s: crash a for 1s losing everything
until 10s
END
for search in 'fuzz -n 20' 'fuzz -n 20 --seeds 0' 'fuzz -n 20 --seed 9' 'exhaust -k 1'; do
    check "$search fails on the file's own seed" 1 $search seeded.fence --json
    says '"end":"found"'
    says '"run_seed":1,'
done
for more in '' --keep-going; do
    check "a saved search keeps the finding of a seed $more" 1 fuzz seeded.fence -n 20 --state state$more --json $more
    says '"findings":1'
    check "and that finding replays" 1 run state$more/lossy.seed-1.fence
done
check "a shard fails on the file's own seed" 1 fuzz seeded.fence -n 20 --shard 2/2 -o seed.shard
check "and so does its merge" 1 fuzz --merge seed.shard -o all
check "which shrinks to that failure" 0 shrink seeded.fence all --json
says '"invariant":"always"'
check "--rediscover removes the seed, and says so" 0 fuzz seeded.fence -n 20 --rediscover all --seeds 5
complains '--seeds is ignored'

sed 's/^every 3s..5s/at 3500ms/' seeded.fence >dated.fence
check "a shard records that the written faults fail" 1 fuzz dated.fence -n 20 --shard 1/2 -o dated.shard
check "so its merge fails" 1 fuzz --merge dated.shard -o all
check "and shrinks" 0 shrink dated.fence all

sed 's/ losing everything//' seeded.fence >fixed.fence
check "a saved search honours --seeds" 0 fuzz fixed.fence -n 20 --seeds 7 --state fixed --json
says '"seeds":7,'
for i in 1 2 3 4 5; do check "shard $i" 0 fuzz fixed.fence -n 50 --shard $i/5 -o $i.part; done
check "a merge names the missing shards" 4 fuzz --merge 1.part 4.part -o some
complains 'shards 2 to 3, 5 of 5 are missing'
check "also in a second merge" 4 fuzz --merge some 2.part 3.part
complains 'shard 5 of 5 is missing'
check "it passes once it has all of them" 0 fuzz --merge some 2.part 3.part 5.part
check "an old shard does not say what it judged" 4 fuzz --merge "$tree/fuzz/tests/released/f8255ad/clean.shard"

cat >refusing.fence <<'END'
fencepost 2
node s w
store db served by s
s:
  repeat:
    receive as m
    send [m.from] "refusal" id m.id
w:
  write db/x 1
  on failure: go on
until 3s
END
for command in run 'fuzz -n 20' 'fuzz -n 20 --state refusing'; do
    check "$command does not pass a store that refuses everything" 4 $command refusing.fence --json
    says '"not_judged":[{"kind":"unanswered","name":"write"'
done
check "nor does a shard" 4 fuzz refusing.fence -n 20 --shard 1/1 -o refusing.shard
check "nor its merge" 4 fuzz --merge refusing.shard
complains 'never answered `write` with a yes'

cat >rare.fence <<'END'
fencepost 2
store db
node w
w:
  write db/x 1
rule kept "a crash changes nothing"
  after w crashes: expect db/x != 2
END
check "only a fault puts this line to the test" 0 fuzz rare.fence -n 400 --state rare
check "a saved search remembers that" 0 fuzz rare.fence -n 1 --state rare
check "a shard without samples has not judged it" 4 fuzz rare.fence -n 400 --shard 1/500 -o none.shard
{ echo '# This moves each line.' && cat rare.fence; } >moved.fence
check "nor has one of the file with a new comment" 4 fuzz moved.fence -n 400 --shard 1/500 -o moved.shard
check "nor have both" 4 fuzz --merge none.shard moved.shard
complains 'line 7 was never judged'
check "another shard has" 0 fuzz rare.fence -n 400 --shard 1/1 -o whole.shard
check "which does for all" 0 fuzz --merge none.shard whole.shard

cat >soak.fence <<'END'
fencepost 2
case fenced with store-token
lock leader central ttl 10s
store db
node w1 w2
node idle
idle:
  repeat: wait 10s
w1, w2:
  repeat:
    acquire leader
    work 2s
    write db/x me
    release leader
net loss 5%
until 10m
END
check "a seeded run says that its workers have died" 4 run soak.fence --seed 4
says 'no worker was left after'
says 'node w1 w2 restart after 1s'
for command in run 'fuzz -n 1 --seeds 1'; do
    check "$command does not pass it" 4 $command soak.fence --json
    says '{"kind":"no-worker-left","name":"w1 w2"'
done
sed 's/^node w1 w2/& restart after 1s/' soak.fence >cured.fence
check "the cure works" 0 run cured.fence --seed 4
sed 's/^  repeat:$/  repeat 200:/' soak.fence >counted.fence
check "workers that were to end anyway are not missed" 0 run counted.fence --seed 4

cat >late.fence <<'END'
fencepost 2
store db
node w z
until 3s
may pause z
z: wait 100s
w:
  let n = 0
  repeat every 1s:
    let n = n + 1
    write db/n n
rule late "the count reaches 20 in time"
  after w writes db/n within 10s: expect db/n = 20
END
check "a deadline beyond the end is not judged by a longer run that cannot break it" 4 fuzz late.fence -n 5
{ cat late.fence && echo 'every 1s..2s: pause z for 100ms'; } >longer.fence
for command in run 'fuzz -n 5' 'fuzz -n 5 --find harm'; do
    check "$command judges it in a run that a random line makes longer" 1 $command longer.fence
done
{ cat late.fence && echo 'at 2s: expect db/n = 7'; } >false.fence
check "a search fails for a line that is false in the file's own run" 1 fuzz false.fence -n 5 --json
says '{"kind":"false-line","name":null,"line":14}'
conclude
