#!/bin/sh
# SPDX-License-Identifier: MIT
#
# times_test.sh: `random`, `receive until` and `lead until`: stories, messages, and what the searches make of them.
. sim/tests/outside.sh

awk '/^fencepost 2/ { close(file); file = "story-" ++n ".fence" } n { print >file }' \
    "$tree/model/tests/clients/times.stories"
for file in story-*; do
    check "$(sed -n 's/^scenario //p' "$file")" 0 run -q "$file"
done

program() { printf 'fencepost 2\nnode a b\na, b:\n  %b\n  send others "x"\n  receive\n' "$1" >a.fence; }
while IFS='|' read -r steps message; do
    program "$steps"
    check "$steps" 2 run a.fence
    cat err >>out
    says "$message"
done <<'END'
wait random 2s..1s|4:15: error: this range ends before it begins; write the shorter time first
wait random 2s|4:8: error: 'random' needs a range of durations, as in random 150ms..300ms
wait random|'random' needs a range
wait random 1s..|expected a duration
wait random 1..5|expected a duration, as in 10s
let t = 1s\n  wait random 1s..2s + t|write (random 1s..2s) + t
if random 1s..2s > 1s: stop|4:6: error: 'random' can stand only in a program's 'let', 'wait', 'work' and 'receive within'
repeat every random 1s..2s: work 1s|'random' can stand only in
receive until boottime + random 1s..2s|draw it there, as in let d = random 1s..2s
wait random 1s..2s\n  stop\nat 0s: stretch all\na.two:|'stretch all' leaves 'random' alone
let n = count v where value < random 1s..2s\n  let v[1] = n|'random' cannot stand in a 'where'; draw it first
receive until 5s|4:17: error: 'until' takes a time on the node's clock, not a duration; write 'within'
lead until 5s|lead until asked + 2s
let due = boottime + 1s\n  receive until due\n  let due = random 1s..2s|6:13: error: this is a duration, but 'until' in line 5
let t = boottime\n  let my.lease = 2s\n  lead until my.lease|put 'boottime +' before it
receive until 5|the value after 'until' is not a time
let due = monotonic + 1s\n  receive until due|the 'boottime' clock, which no line reads
receive until my.due\n  let my.due = boottime|the value after `until` is not a time
receive within 1s until boottime|keep either 'within' or 'until'
lead until boottime + 1s term 1|the term comes first
END

program 'let asked = boottime\n  wait 2s\n  lead until asked + 1s'
check "run says why nobody led" 0 run a.fence
says "no node reached a \`lead\` step before its \`until\` time"

program 'let asked = boottime\n  lead until asked + 1s'
check "check speaks of leaders in a file that has only leases" 1 check a.fence
says 'two leaders'
says_not 'primaries'

program 'receive within 150ms..300ms\n  on timeout: go on'
check "a plain range as the timeout of several nodes gets a warning" 0 run -q a.fence
complains "4:18: warning: all nodes that run this line take the same time"

# election NODES
election() {
    cat >election.fence <<END
fencepost 2
node n1..n$1
until 1s
n1..n$1:
  let term = 0
  let votes = 0
  let due = boottime + random 150ms..300ms
  repeat:
    receive until due as m
    on timeout:
      if votes <= $1 / 2:
        let term = term + 1
        let votes = 1
        let due = boottime + random 150ms..300ms
        send others "ask" term term
      else:
        let due = boottime + 50ms
        send others "beat" term term
      continue
    if m.term < term: continue
    if m.term > term:
      resign
      let term = m.term
      let votes = 0
      if m.kind = "ask": send [m.from] "vote" term term
    if m.kind != "vote":
      let due = boottime + random 150ms..300ms
      continue
    let votes = votes + 1
    if votes > $1 / 2:
      lead term term
      let due = boottime
END
}
for nodes in 3 5 7; do
    election $nodes
    printf '%s\n' 'at 170ms: expect n1 holds leadership' 'at 500ms: crash n1' >>election.fence
    check "$nodes nodes elect a leader in the first term, and the next in the second" 0 trace election.fence
    says "takes-lead term 2"
    says_not "term 3"
done

cat >close.fence <<'END'
fencepost 2
node a b
a, b:
  receive within random 150ms..300ms
  on timeout:
    send others "mine"
    lead
    wait 1s
may duplicate a -> b
END
check "the fixed draws of two nodes are apart" 0 run -q close.fence
check "exhaust makes them nearly equal" 1 exhaust -j 1 --faults 0 close.fence
check "so does fuzz, with no fault" 1 fuzz -j 1 --schedules 2000 -o found.fence close.fence
complains "only ordinary timing"
check "the finding has the draw" 0 explain -v found.fence
says "came out as"

cat >narrow.fence <<'END'
fencepost 2
node a b
a:
  lead
  wait 9s
b:
  let d = random 1s..100s
  if d * 3 > 61s and d * 3 < 61001ms: lead
END
check "exhaust finds the few values of a draw that do harm" 1 exhaust -j 1 --faults 0 narrow.fence

# The lost message leaves b one draw behind, and nothing else remembers it.
cat >position.fence <<'END'
fencepost 2
node a b
until 20s
a:
  lead
  send b "draw"
  wait 20s
b:
  receive within 1s
  on timeout: go on
  on ok: let d = random 0s..12s
  wait until 10s
  let d = random 0s..12s
  let e = random 0s..12s
  if d = 500ms and e = 5500ms: lead
may drop a -> b
END
check "without the fault, b begins with its second draw" 0 run -q position.fence
check "states that differ only in the next draw are not merged" 1 check -j 1 position.fence
says "one lost message"

cat >safe.fence <<'END'
fencepost 2
node a b
a, b:
  wait random 1s..2s
  if me = a: lead term 1
  if me = b: lead term 2
  wait 5s
END
check "check says which draws it tried" 0 check -j 1 safe.fence
says "fixed draws"

cat >lease.fence <<'END'
fencepost 2
scenario "minimum_master_nodes, and two sides that overlap"

case zen holds      # who hears no master, and sees two of three nodes, is the master
case joins holds    # a node backs one master at a time, for 3s; the master counts on that for less

node n1 n2 n3
until 20s

n1, n2, n3:
  let patience = 3s
  if me = "n2": let patience = 4s
  if me = "n3": let patience = 5s
  let heard = boottime                 # it may have backed somebody before a restart
  let due = heard
  let master = none
  let asked = none
  repeat:
    let t = boottime
    if t >= due:
      let due = t + 1s
      if asked != none:                # nobody answered the last ping
        resign
        let master = none
        let asked = none
      if master = me or heard <= t - patience:
        let master = me
        let heard = t
        let asked = t
        send others "ping" asked t
    receive within due - t as m
    on timeout: continue
    let t = boottime
    if m.kind = "pong" and m.asked = asked and master = me:
      lead until m.asked + 2s
      let asked = none
    if m.kind = "ping":
      [joins] if master != m.from and heard > t - 3s: continue
      resign
      let master = m.from
      let heard = t
      send [m.from] "pong" asked m.asked
END
check "two sides that overlap have two masters" 1 fuzz -j 1 --schedules 3000 --case zen -o zen.fence lease.fence
check "a master that counts on its majority for less time than it is backed is alone" 0 \
    fuzz -j 1 --schedules 3000 --case joins lease.fence
cat >renews.fence <<'END'
fencepost 2
node a drift +250000ppm
a:
  lead until boottime + 5s
  let due = boottime + 10s
  lead until due
  lead until due
  lead until boottime + 5s
  lead
  wait 1m
END
check "each move of a lease's end is a note, in true time" 0 trace --notes renews.fence
grep -o 'renews-lead[^)]*' out >moves
printf 'renews-lead%s\n' ' until 8.000s' ' until 4.000s' '' >wanted
same moves wanted
check "the page tells which way it moved" 0 report -o page renews.fence
holds page/renews.html "a shortens its lease to 4.000s"
holds page/renews.html "a extends its lease for ever"

cp "$tree/scenarios/traps/t12-early-renewal.fence" early.fence
check "explain shows the renewal that made two leaders" 0 explain early.fence
says "300.003s  owner extends its lease to 900.003s"
check "so does the picture" 0 report -o page --case today early.fence
holds page/early.svg "lease to 15m0.003s"
conclude
