#!/bin/sh
# SPDX-License-Identifier: MIT
#
# split_brain_test.sh: --find split-brain says who led at once, for how long, and whether that did harm.
# Slow: it makes many searches.
# shellcheck disable=SC2016
. sim/tests/outside.sh

# finds NAME SENTENCE ARGUMENTS...
finds() {
    title=$1 sentence=$2
    shift 2
    check "$title" 1 "$@" --find split-brain
    complains ": $sentence"
}

cat >cut.fence <<'END'
fencepost 2
case today violates no-stale-write
case fenced with store-token
lock active central ttl 10s
store storage
node primary standby
primary, standby:
  if me = "standby": wait 1s
  acquire active
  keep active
  repeat 4:
    work 4s
    write storage/state me
at 1s: cut primary - active
END
both='primary and standby both believed that they held active from 10.006s to'
check "a fenced lease passes, although its own run has an overlap" 0 fuzz cut.fence --find split-brain -n 300 -j 1
says 'To look for one, use `--find single-holder`'
for search in fuzz exhaust; do
    finds "$search: the file's own run is the finding" "$both" $search cut.fence --find single-holder
    complains '; no data was harmed in this run'
    cp out found.fence
    check "and it replays" 0 run found.fence
    finds "$search: the harm is named" "$both" $search cut.fence --case today
    complains ', and both wrote storage/state'
    complains 'It violates no-stale-write'
    finds "$search: also beside the overlap" "$both" $search cut.fence --case today --find single-holder
    complains ', and both wrote storage/state; no-stale-write broke at 16.014s'
done
check "the own run is the finding for any rule" 1 fuzz cut.fence --find single-holder --find token-order
says 'violates single-holder by standby'
set -- cut.fence --find split-brain --find single-holder
check "JSON has the sentence" 1 fuzz "$@" --json
says '"calm":"single-actor"'
says "\"split_brain\":\"$both"
finds "a folder gets the finding" "$both" fuzz cut.fence --find single-holder --state kept
is_there kept/fenced.single-actor.fence
for attempt in first second; do
    check "the $attempt search that keeps going counts it" 1 fuzz "$@" --state all --keep-going -n 50 -j 1
    says '2 findings in all: single-actor by primary, single-holder by standby'
done
check "a shard has it" 1 fuzz "$@" --shard 1/2 -n 40 -j 1 -o shard
check "and so has the merged search" 1 fuzz --merge shard
check "which shrinks to it" 0 shrink "$@" shard
complains "$both"

finds "two primaries" 'db.1 and db.3 were both primaries from 20.002s to 50.002s, and both confirmed writes' \
    fuzz -j 1 --case happened "$tree"/scenarios/lessons/11-*.fence
finds "two winners of a quorum" 'a and b both led in term 1' fuzz --case happened "$tree"/scenarios/lessons/05-*.fence

printf 'fencepost 2\nstore s\nnode a b\na, b: write s me\n' >none.fence
{ cat none.fence; printf 'lock unused central ttl 5s\nat 1s: crash unused\n'; } >unused.fence
for search in 'fuzz none.fence' 'exhaust none.fence' 'fuzz --shard 1/2 none.fence' 'fuzz unused.fence'; do
    # shellcheck disable=SC2086
    check "$search: where nothing can lead, it says what to add" 2 $search --find split-brain
    complains 'Add the step `lead`'
    prints_nothing
done

cat >beat.fence <<'END'
fencepost 2
case today
node main spare
store disk
until 15s
main:
  lead
  repeat every 2s:
    send spare "beat"
    write disk/data me
spare:
  repeat:
    receive "beat" within 5s
    on timeout: break
  lead # takes over
  repeat every 2s: write disk/data me
END
sed 's/lead$/& term 1/; s/lead #.*/lead term 2/' beat.fence >terms.fence
for search in 'fuzz -j 1 -n 500' 'exhaust --faults 1'; do
    for file in beat.fence terms.fence; do
        # shellcheck disable=SC2086
        finds "$search prefers two leaders that do harm in $file" '' $search $file
        complains ', and both wrote disk/data'
        holds_not err 'no data was harmed'
    done
done
echo 'at 3s: cut main - spare' | tee -a beat.fence >>terms.fence
led='main and spare both led from 7.001s to the end of the run at 15.000s'
finds "two leaders without terms" "$led, and both wrote disk/data" fuzz beat.fence
check "a store that refuses the old term still leaves an overlap" 1 fuzz terms.fence --with store-token --find single-holder
complains 'main and spare both led from 7.001s to 8.003s, in terms 1 and 2; no data was harmed in this run'
finds "two leaders in one term" 'a and b both led in term 1 (promise forgotten in a crash, line 36).' \
    fuzz --case happened "$tree"/scenarios/lessons/13-*.fence

check "a run that holds tells of its two leaders" 0 run -v terms.fence --with store-token
says 'the store refused the late write of main (store-token), but main and spare both led from 7.001s to 8.003s'
awk '/takes over/ { print "  power-off main" } { print }' beat.fence >stonith.fence
check "and of a node that was switched off" 0 run stonith.fence
check "rules speak of leaders and terms" 0 trace terms.fence
says 'spare began to lead in term 2 at 7.001s, while main had led in term 1 since 0.000s'
says 'main wrote disk/data in term 1 at 8.002s, after spare in term 2 at 7.003s'
says_not granted
says_not lease

# --- an old leader in an older term ---
election=$tree/scenarios/start/election.fence
for search in 'fuzz -j 2 -n 2000' 'fuzz -n 500 --state raft --keep-going' 'exhaust --faults 1'; do
    # shellcheck disable=SC2086
    check "$search: a correct Raft has no split-brain" 0 $search "$election" --case raft --find split-brain
    says 'A harmless overlap of an old and a new leader'
done
check "nor has a shard of it" 0 fuzz --shard 1/2 -n 1000 "$election" --case raft --find split-brain -o raft.shard
check "single-holder still finds the overlap" 1 fuzz "$election" --case raft --find single-holder -o overlap.fence
check "which is no split-brain to shrink" 2 shrink overlap.fence --find split-brain
check "it counts beside split-brain too" 1 fuzz "$election" --case raft --find split-brain --find single-holder
says '--find split-brain --find single-holder'

# Nobody writes, so only an old leader that stays can be a finding. `until` comes before the spare's first beat.
cat >stays.fence <<'END'
fencepost 2
case listens
case deaf
case told-once
node main spare
until 6s
main:
  lead term 1
  repeat:
    send spare "beat"
    receive within 1s as m
    on timeout: continue
    [listens told-once] resign
    [listens told-once] stop
spare:
  repeat:
    receive "beat" within 3s
    on timeout: break
  lead term 2
  [told-once] send main "beat"
  repeat:
    wait 4s
    [listens deaf] send main "beat"
may cut
END
stays() {
    if grep -Eq 'the old leader does not step down once|both still lead and work, long after' err; then
        good
    else
        bad "does not say that the old leader stays"
    fi
}
for search in 'fuzz -j 1 -n 1000' 'exhaust --faults 1'; do
    # shellcheck disable=SC2086
    check "$search: an old leader may hear of the new term after \`until\`" 0 $search stays.fence --case listens --find split-brain
    for mistake in deaf told-once; do
        # shellcheck disable=SC2086
        finds "$search: an old leader that stays is found ($mistake)" '' $search stays.fence --case $mistake -o stayed.fence
        stays
        holds stayed.fence ' for '
    done
done
check "and it is still one when shrunk" 0 shrink stayed.fence --find split-brain
stays
{ sed '/^may cut/d' stays.fence; echo 'at 0s: cut main - spare for 20s'; echo 'may duplicate'; } >late.fence
finds "a fault outlasts \`until\`" '' fuzz late.fence --case deaf -o stayed.fence
complains 'to the end of the run at 24.000s'
stays
{ sed 's/^node .*/& idle/' stays.fence; echo 'at 0s: crash idle'; } >down.fence
finds "a node that the file crashes for good excuses nothing" '' fuzz down.fence --case deaf
{ sed '/^may cut/d; s/^until 6s/until 20s/' stays.fence; cat <<'END'; } >both.fence
lock l central ttl 2s
node a b
a, b:
  wait 10s
  acquire l
  work 5s
at 0s: cut main - spare for 4s
END
check "an old leader does not hide two holders of a lock" 1 fuzz both.fence --case listens --find split-brain -n 1000

check "list knows the word" 0 list split-brain
says one-leader-per-term
check "and suggests it" 2 list split-brian
complains "did you mean 'split-brain'?"


check "faults that only keep nodes apart shrink to one partition" 1 fuzz "$tree/fuzz/seeded/election.fence" \
    --case counted-twice --find one-leader-per-term --seed 3 -n 200000 --steps 1
says ': partition '
says_not ': reorder '
conclude
