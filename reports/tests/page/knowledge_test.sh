#!/bin/sh
# SPDX-License-Identifier: MIT
#
# knowledge_test.sh: the variables, the clocks and the decisive step, in pictures and in the viewer's data.
. sim/tests/outside.sh
start=$tree/scenarios/start
lessons=$tree/scenarios/lessons

# row_is FILE LANE NAME TEXTS: the lane's row of this name has these texts, from left to right. "": it has no such row.
row_is() {
    found=$(sed -n 's/^<text class="\([^"]*\)" x="\([0-9]*\)" y="\([0-9]*\)"[^>]*>\(.*\)<.*/\3"\2"\1"\4/p' "$1" |
        sort -t'"' -k1,1n -k2,2n | awk -F'"' -v lane="$2" -v name="$3" '
            $3 == "name" && $2 == 10 { here = $4 == lane }
            y == $1 { printf "%s%s", bar, $4; bar = " | " }
            here && $2 == 18 && $4 == name { y = $1 }')
    if [ "$found" = "$4" ]; then good; else bad "$2 has for $3: $found"; fi
}

check "the election shows the vote that a crash lost, and the term that it kept" 0 \
    report -o e --case today "$start/election.fence"
holds e/election.svg '>voted = n1<'
holds e/election.html '"text":"term = 1"'
holds e/election.html '"text":"votes = 2"'
holds_not e/election.html '"text":"patience = '
row_is e/election.svg n3 'wall clock' ''
holds e/election.html 'n3 sends \"vote\" (term=1) to n2, after its crash lost my.voted'
holds e/election.html '"kind":"forgot","of":"voted","who":3,"token":"","from":1100000000,"to":1502000000'

name="the viewer's decisive event is the one that explain names"
event=$(sed -n 's/.*"decisive":\([0-9]*\),.*/\1/p' e/election.html)
holds e/election.html "<tr id=r0-$event><td>1.503s<td>n3<td>sends"

printf '%s\n' 'fencepost 2' 'node a' 'a:' '  work 9s' '  effect "done"' 'at 2s: wall a jumps -30s' >jump.fence
check "a clock's jump ends no bar of work" 0 report -o j jump.fence
holds j/jump.html '"from":0,"to":9000000000'

check "a served store has no lane of its own" 0 report -o s "$tree/scenarios/faults/a-deposed-primary-answers-reads.fence"
holds s/a-deposed-primary-answers-reads.svg '>reader<'
holds_not s/a-deposed-primary-answers-reads.svg '>db<'

check "a run that holds shows its my. variables, and a saved vote outlasts the crash" 0 \
    report -o h --case raft --only 'at 1100ms: crash n3 for 200ms' "$start/election.fence"
holds h/election.html '"text":"voted = n1"'
holds_not h/election.html '"kind":"forgot"'
holds_not h/election.html '"text":"votes = '
holds_not h/election.svg 'decisive'

check "a crash that takes the disk loses a saved vote too" 0 \
    report -o d --case raft --only 'at 1100ms: crash n3 for 200ms losing everything' "$start/election.fence"
holds d/election.html '"to":1100000000,"a":-1,"b":-1,"text":"voted = n1"'
name="a loss that does no harm has no words"
holds_not d/election.html 'the crash lost'

sed 's/my\.voted/my.zz/g' "$start/election.fence" >renamed.fence
check "names play no part in the choice" 0 report -o r --case today renamed.fence
holds r/renamed.svg '>zz = n1<'

check "Paxos shows a promise that is lost in the instant in which it is made" 0 \
    report -o p --case today "$start/paxos.fence"
holds p/paxos.svg '>promised = 3<'
holds p/paxos.svg '>crashes, forgets it<'
holds p/paxos.svg '>decides 7875...<'
holds p/paxos.svg '>decides 4437...<'

check "Figure 8 shows the three logs, and the committed entry that is replaced" 0 \
    report -o f --case today "$start/raft.fence"
row_is f/raft.svg n1 log '1 | 1 | 4 | 1 | 4'
row_is f/raft.svg n2 log '1 | 1 | 2 | 2'
holds f/raft.svg 'Then n3 overwrote it with 2 at n2.<'
row_is f/raft.svg n3 log '2 | 2 | 6 | 2 | 6'
holds f/raft.svg '>n1 decides 1 for index 1, after counting'
holds_not f/raft.svg 'lost'

check "a decision without an index marks its entry too" 0 report -o g --case happened "$lessons"/1[25]-*.fence
holds g/15-*.svg '>n1 decided log[1] = 1. Then n3 overwrote it with 2 at n2.<'
holds g/15-*.svg 'class="entry h0 decided"'
holds g/15-*.svg '>decides 1'
holds g/15-*lost.html '"entries":[["1",0,1,0,0],["3",2,0,0,0]]'
holds g/15-*lost.html '"entries":[["2",1,0,1,1]],"note":"n3 overwrote 1"'
holds_not g/15-*lost.html '"kind":"forgot"'

name="an ignored store is drawn only if the failure concerns it"
holds_not g/15-*.svg '>first<'
holds g/12-*.svg '>disk<'

check "a lesson shows the loss, and does not name its fix" 0 report -o l --case happened "$lessons"/13-*.fence
holds l/13-*.svg '>voted = 1<'
holds_not l/13-*.svg 'save'
# shellcheck disable=SC2016
holds_not l/13-*.html '`save`'

check "only a clock that is wrong has a row" 0 report -o c --case happened "$lessons"/0[134]-*.fence
row_is c/04-*.svg a monotonic 'the clock stands still | 2m behind'
row_is c/04-*.svg a 'wall clock' ''
row_is c/04-*.svg b monotonic ''
row_is c/03-*.svg app-2 'wall clock' '3m ahead'
holds_not c/01-*.svg 'class="known'

cat >own.fence <<'END'
fencepost 2
scenario "Own"
case calm holds
node a
a:
  wait 1s
  let my.text = "<&>"
  let my.n = 1
  save my.n
  wait 1s
  let my.n = 2
  repeat 300:
    let my.busy = unique
    wait 1ms
  wait 10s
at 3s: crash a
at 0s: clock a drifts +100ppm
END
check "a crash goes back to the saved value, a text stays text, and a row of too many changes is left out" 0 \
    report -o o own.fence
holds o/own.html '"to":3000000000,"a":-1,"b":-1,"text":"n = 2"'
row_is o/own.svg a n '1 | 2 | 1'
holds o/own.html '"text":"wall clock: runs fast by 100ppm"'
holds o/own.svg '&lt;&amp;&gt;'
holds_not o/own.svg '>busy<'

cat >boxes.fence <<'END'
fencepost 2
scenario "Boxes"
case calm holds
node a b
a:
  wait 1s
  let my.slot[5] = 7
  let my.slot[1] = 8
  let my.seen[me] = 1
  wait 1s
  let my.slot[1] = 9
  save my.slot
b:
  let my.n = 1
  save my.n
at 1s: hang-disk a for 3s
at 1s: slow-disk b by 800ms for 3s
END
check "boxes are in the order of their numbers, and only a decided entry is replaced in red" 0 report -o b boxes.fence
row_is b/boxes.svg a slot '8 | [5]=7 | 9 | [5]=7'
row_is b/boxes.svg a seen '[a]=1'
holds b/boxes.svg 'class="replaces"'
holds_not b/boxes.svg 'class="replaces alarm"'

name="the faults of a disk are named"
holds b/boxes.svg '>disk hangs for 3s<'
holds b/boxes.svg '>disk is slow by 800ms for 3s<'

cat >own.fence <<'END'
fencepost 2
case c violates agreement
node a b
a:
  let my.log[1] = 5
  wait 1s
  decide my.log[1]
  receive "hello" as m
  let my.log[1] = 6
  wait 1s
  decide my.log[1]
b:
  wait 2s
  send a "hello"
END
check "a sender is not blamed for a value that it did not send" 0 report -o own own.fence
holds own/own.svg 'a overwrote 5'
name="an entry that is set at time 0 has a box"
row_is own/own.svg a log '5 | 5 | 6 | a overwrote 5 | 6 | a overwrote 5'

conclude
