#!/bin/sh
# SPDX-License-Identifier: MIT
#
# lost_replicas_test.sh: a step that only a lost replica's program could have taken is excused, and nothing else.
. sim/tests/outside.sh

cat >notes.fence <<'END'
fencepost 2
server db replicas 2
table log at db
table sets
  row g size 1
  row h size 1
store flags
node w
until 30s
w:
  insert log/1 body 1
  update sets/h set size 5
db.1:
  wait 2s
  retry every 1s: update sets/g set size 2
  wait 2s
  write flags/synced 1
END
# with FILE LINE...: writes more.fence, which also has these lines.
with() {
    file=$1
    shift
    { cat "$file" && printf '%s\n' "$@"; } >more.fence
}
watch='db.2:
  repeat:
    ping db.1 within 3s
    on ok: wait 1s
    on failure: break
  promote db.2'

for fault in 'at 1s: crash db.1' 'at 3s: crash db.1' 'at 1s: pause db.1' 'at 1s: cut db.1 - sets'; do
    with notes.fence "$fault"
    check "the steps that are left are excused ($fault)" 0 run more.fence
done
with notes.fence "$watch" 'at 1s: crash db.1'
check "also after a failover" 0 run more.fence
with notes.fence 'after w inserts log/1: crash w' 'at 1s: crash db.1'
check "also beside a worker that has stopped part way, which is only a question" 4 run more.fence
says 'the work is half done: sets/h.size ends as 1, not 5'
with notes.fence 'may crash db.1'
check "a search for harm agrees" 4 exhaust more.fence --find harm --faults 1 -j 1
says 'sets/h.size ends as 1, not 5'
says 'no schedule with at most 1 fault does harm'

sed_lines 's/^  retry every 1s: \(.*\)/  \1\n  on failure: go on/' notes.fence >once.fence
with once.fence 'at 1s: cut db.1 - sets for 10s'
check "a program that is alive must do its steps" 1 run more.fence
says 'sets/g.size ends as 1, not 2'
with notes.fence "$watch" '  update sets/g set size 2 where size = 0' '  on refused: go on' 'at 1s: crash db.1'
check "a step that the new primary should have taken over is not excused" 1 run more.fence
says 'a wrong result'
sed_lines 's/^  update sets.h.*/  retry every 1s: update sets\/h set size size + 1/' notes.fence >adds.fence
with adds.fence 'before w updates sets/h: drop sets -> w' 'at 1s: crash db.1'
check "the loss of a replica hides no other difference" 1 run more.fence
says 'sets/h.size ends as 3, not 2'

with notes.fence "$watch" 'at 0s: cut db.1 -> db.2 for 2s' 'at 1s: crash db.1'
check "a worker's acknowledged write that dies with the replica is harm" 1 run more.fence --json
says '"invariant":"no-lost-ack"'
says '"severity":"harm"'
sed 's/update sets.g set size 2/insert log\/2 body 2/' notes.fence >own.fence
with own.fence "$watch" 'at 1900ms: cut db.1 -> db.2 for 2s' 'at 3s: crash db.1'
check "and so is one of the replica's own program" 1 run more.fence --json
says '"invariant":"no-lost-ack"'
says '"severity":"harm"'
conclude
