#!/bin/sh
# SPDX-License-Identifier: MIT
#
# visible_test.sh: expectations read the state of nodes, and `sometimes` shows what a search has reached.
# shellcheck disable=SC2016 # the program prints backquotes
. sim/tests/outside.sh

# with FILE LINE...: writes a.fence, which is FILE.fence and these lines.
with() {
    base=$1
    shift
    { cat "$base.fence" && printf '%s\n' "$@"; } >a.fence
}

cat >store.fence <<'END'
fencepost 2
safeguard compare "the store refuses a lower token"
safeguard durable "the store saves the token before it answers"
case c with all
lock leader central ttl 10s
node w1 w2 db
until 1m
w1, w2:
  acquire leader as g
  work 2s
  send db "write" token g.token
  receive "ok" within 1s
  release leader
db:
  repeat:
    receive "write" as m
    [compare] if m.token < my.accepted: continue
    let my.accepted = m.token
    [durable] save my.accepted
    send [m.from] "ok"
before w1 sends db: pause w1 for 20s
at 15s: crash db for 1s
END
for head in 'always:' 'rule r "r"
  always:'; do
    with store "$head expect db.my.accepted never decreases"
    check "a fenced store keeps its invariant" 0 run a.fence
    check "without the comparison, the token goes back" 0 explain a.fence --without compare
    says 'db.my.accepted was 1 (down from 2)'
    says 'db.my.accepted was 1: line 18 set it at 22.'
    says 'Before that, it was 2: line 18 set it at 12.'
    check "it spans restarts, and none is lowest" 0 explain a.fence --without durable
    says 'db.my.accepted was none (down from 2)'
    says 'db crashed at 15.000s'
    with store "$head expect db.my.accepted never decreases between restarts"
    check "a restart may lower it" 0 run a.fence --without durable
    check "but nothing else may" 1 run a.fence --without compare
    with store "$head expect db.my.accepted < 5"
    check "a comparison with none is named" 1 run a.fence
    says '`<` with none is always false'
    with store "$head expect db.my.accepted < 5 and db.my.accepted = 77"
    "$fencepost" run a.fence >out 2>err
    says 'db.my.accepted was none'
    says_not 'with none'
done
with store 'at 13s: expect db.my.accepted = 2' 'at 15.5s: expect not db is up and db.my.accepted = 2' \
    'within 1s: expect db is up' 'at end: expect db.my.accepted = 2'
check "lines at a time see the last copy of a crashed node" 0 run a.fence
with store 'rule r "r"' '  after w2 sends db within 1s: expect db.my.accepted = 3'
check "a deadline reads a variable" 1 run a.fence
says 'db.my.accepted was 2 when the 1s'
with store 'rule r "r"' '  always within 30s: expect db.my.accepted = 2'
check "a deadline is met by a variable" 0 run a.fence

cat >data.fence <<'END'
fencepost 2
store db x 0
table t at pg
  row a n 0
node w
w:
  write db/x 5 token 3
  update t/a set n 5
  work 5s
ignore rule no-lost-ack
at 2s: crash db pg for 1s losing everything
END
for place in db/x db.token t/a.n; do
    with data "always: expect $place never decreases"
    check "a lost disk lowers $place" 1 run a.fence
    says '(down from'
    with data 'case today violates right-result' "always: expect $place never decreases between restarts"
    check "$place grows between restarts" 0 run a.fence
done

cat >pair.fence <<'END'
fencepost 2
node a b
group both = a b
both:
  let my.x = 0
  let my.y = 0
  let my.log[1] = 7
  wait 1s
  let my.x = 1
  let step = 1
  let my.log[2] = count both where value < me
  let my.y = count my.log where index < (count my.log)
  if step = 2: let my.error = 1
a.tick:
  wait 1s
  let my.ticks = 1
  save my.ticks
END
with pair 'for n in both: always: expect n.my.x = n.my.y' 'at end: expect b.my.y = 1 and b.my.log[b.my.x] = 7' \
    'always: expect (count a.my.log where index = 1 and (count both where value.my.log[index] = 7) < 2) = 0'
check "no line sees half of an update" 0 run a.fence
with pair 'at end: expect (count a.my.log where value != b.my.log[index]) = 0'
check "a finding names the entry" 0 explain a.fence
says 'a.my.log had 1 entry that matched, a.my.log[2] was 0 and b.my.log[2] was 1'
says 'b.my.log[2] was 1: line 11 set it at 1.000s'
with pair 'always: expect a.my.error never decreases'
check "a variable without a value judges nothing" 4 run -v a.fence
says 'line 18 was never judged, because a.my.error never had a value; give it a first value'
check "nor does it in a search" 4 fuzz -n 50 a.fence
"$fencepost" check a.fence >out 2>err
says_not 'SAFE:'

while IFS='|' read -r line message; do
    with pair "$line"
    check "refused: $line" 2 run a.fence
    complains "$message"
done <<'END'
always: expect a.my.eror = 1|did you mean 'error'
always: expect a.my.step = 1|call it my.step
always: expect a.x = 1|write a.my.x here
always: expect my.x = 1|NODE.my.x
always: expect b.my.ticks = 1|b never sets my.ticks
always: expect both.my.x = 1|for n in both:
always: expect aa.my.x = 1|unknown node
always: expect a.my.log = 1|is indexed
always: expect a.my.x[1] = 1|'my.x' has no entries
always: expect (count a.my.x) = 1|no line gives my.x an entry
always: expect a is down|expected up, running, paused or cut off
at end: expect a.my.x never decreases|always: expect X never decreases
always: expect a.my.x never decreases or a.my.y = 1|a line of its own
END

# race FIRST SECOND LINE...: two threads take these steps in the same instant.
race() {
    printf 'fencepost 2\nnode a\na:\n  let my.x = 0\n  let my.y = 0\n  wait until 1s\n  %b\na.other:\n  wait 500ms\n  wait until 1s\n  %b\n' \
        "$1" "$2" >race.fence
    shift 2
    with race "$@"
}
for between in '' 'let my.y = 1' 'if my.y = 7: stop' 'save my.x'; do
    race "let my.x = 1\n  $between\n  effect \"evict\"" 'let my.x = 0' 'always: expect a.my.x != 1' 'always: expect a.my.y < 5'
    check "a value that another thread resets at once is seen: $between" 1 run a.fence
done
race 'let my.x = 1\n  let my.x = 0' 'let my.y = 1' 'always: expect a.my.x != 1'
check "but not one that its own thread resets" 0 run a.fence
race 'let my.x = 1\n  save my.x' 'let my.x = 2\n  save my.x' 'always: expect a.my.x never decreases' \
    'a.first:' '  wait 1ms' '  save my.x' 'before a persists: crash a for 1s'
check "a value that is not yet saved may be lost" 0 run a.fence
race 'let my.x = 2\n  save my.x' 'let my.x = 1\n  save my.x' 'always: expect a.my.x never decreases'
check "but another thread must not lower it" 1 run a.fence
race 'let my.x = 1\n  save my.x' 'let my.x = 2\n  save my.x' 'always: expect a.my.x never decreases' 'always: expect a.my.x != 1'
check "and other lines see it" 1 run a.fence
with race 'always: expect a.my.x never decreases' 'before a persists: crash a for 1s'
check "a crash during both saves goes back to the earlier value" 0 run a.fence
with race 'always: expect a.my.x never decreases' 'at 2s: crash a for 1s'
check "a later one must not" 1 run a.fence
race 'let my.x = 1\n  let my.y = 1' 'let my.x = 1\n  let my.y = 1' 'always: expect a.my.x = a.my.y'
check "two equal updates lose no value" 0 run a.fence
race 'let my.x = 1\n  let my.y = 1' 'let my.x = 2\n  let my.y = 2' 'always: expect a.my.x = a.my.y' 'may crash'
for command in run 'fuzz -j 1 -n 50' 'exhaust --faults 1' 'check -j 1'; do
    # shellcheck disable=SC2086 # a command and its options
    check "two updates that overlap are not judged by $command" 4 $command --strict a.fence
done
says 'two threads updated'
race 'let my.x = 1\n  let my.y = 1' 'let my.x = 2\n  let my.y = 2\n  effect "mail"' 'always: expect a.my.x = a.my.y' \
    'at end: expect effect "mail" once' 'may crash'
check "nor does check say that such a line holds, after it has found other harm" 1 check -j 1 a.fence
says 'undecided   always'
with race 'rule r "r"' '  at end: expect a.my.x = a.my.y'
check "their result is judged" 0 run a.fence

cat >active.fence <<'END'
fencepost 2
lock leader central ttl 10s
node w1 w2
may crash w1
w1, w2:
  acquire leader
  let my.active = 1
  work 2s
  let my.active = 0
  release leader
END
with active 'always: expect not (w1.my.active = 1 and w2.my.active = 1)'
check "a dead node keeps its values" 1 exhaust --faults 1 a.fence
with active 'always: expect not w1 is up or w1.my.active != 1 or w2.my.active != 1'
check "a node is up only with the values of its new start" 0 exhaust --faults 1 a.fence

with active 'node late' 'start late at 1h' 'late: let my.active = 0' 'group all = w1 w2 late' \
    'always: expect (count all where value.my.active = 1) <= 1'
check "a node that has not started hides nothing" 1 exhaust --faults 1 a.fence
with active 'node late' 'start late at 1h' 'late: let my.active = 5' 'always: expect w1.my.active = none or w1.my.active < late.my.active'
check "and is not blamed" 0 run a.fence
with active 'for n in w2 w1: always: expect n.my.active never decreases'
check "check quotes a line below for as it is written" 1 check a.fence
says 'expect n.my.active never'
for line in 'a.my.role != "primray"' 'a.my.at < b.my.at' 'a.my.at > 1s'; do
    printf '%s\n' 'fencepost 2' 'node a b' 'a, b:' '  let my.role = "primary"' '  let my.at = boottime' '  work 1s' \
        'may pause a up to 1s' "always: expect $line" >a.fence
    check "a line that holds by a slip is not plainly safe: $line" 4 check a.fence
    says 'UNDECIDED, one question: is line 8 meant'
done

with active 'sometimes: expect w1.my.active = 1 and w2.my.active = 1' 'sometimes: expect w1 restarts'
check "fuzz counts the runs that get there" 0 fuzz -n 400 -j 1 --json a.fence
grep -o '"sometimes":[^]]*' out >one
holds one '"condition":"w1 restarts","runs":'
check "also with two processes" 0 fuzz -n 200 -j 2 --state saved a.fence
check "and in a saved search" 0 fuzz -n 400 -j 2 --state saved --json a.fence
says "$(cat one)"
for command in run exhaust check; do
    "$fencepost" $command a.fence >out 2>err
    says '`sometimes`'
done
with active 'sometimes: expect w2 restarts' 'sometimes: expect w1 restarts' 'test at 1s: crash w1 for 1s'
check "the first line names what no run reached" 4 fuzz -n 200 a.fence
head -n 1 out >first
holds first 'line 11, whose `sometimes` no run made true'
check "coverage lists both lines" 0 coverage a.fence -o pages
holds pages/index.html 'line 11: true, not tested'
holds pages/index.html 'line 12: true, tested'

with active 'sometime: expect w1.my.active = 1'
check "a mistyped word before a condition gets the right ones" 2 run a.fence
complains "'always:', 'sometimes:'"

printf '%s\n' 'fencepost 2' 'node sometimes' 'sometimes:' '  work 1s' 'at end: expect sometimes works' >a.fence
check "the new words reserve no name" 0 run a.fence

printf '%s\n' 'fencepost 2' 'node a' 'until 1m' 'a:' '  repeat every 1s: let my.t = wall' \
    'always: expect a.my.t never decreases' >a.fence
check "fuzz finds a fault in a run without events" 1 fuzz -n 200 a.fence

printf '%s\n' 'fencepost 2' 'store db' 'node a' 'a:' '  let my.tries = 0' '  repeat:' '    let my.tries = my.tries + 1' \
    '    read db/x within 1s' '    on timeout: continue' '    break' '  let my.done = 1' 'may pause db' \
    'always: expect a.my.done = none or a.my.tries < 50' >a.fence
check "faults last long enough for the count that a line names" 1 exhaust --faults 1 a.fence
printf '%s\n' 'fencepost 2' 'node a' 'a:' '  let my.from = monotonic' '  work 1s' '  let my.to = monotonic' \
    'always: expect a.my.to = none or a.my.to - a.my.from < 9m' >a.fence
check "and for the time that it names" 1 exhaust --faults 1 a.fence

printf '%s\n' 'fencepost 2' 'case c violates split-brain' 'node a b' 'until 9s' 'b:' '  wait 1s' '  lead term 2' '  wait 1m' 'a:' >two.fence
with two '  lead term 2' '  wait 2s'
check "two leaders in one term are a split-brain" 0 run a.fence
with two '  lead term 1' '  wait 1m'
check "so is an old leader that stays" 0 run a.fence
with two '  lead term 1' '  wait 2s'
check "but not one that steps down without harm" 1 run a.fence
says 'the file expects it to violate split-brain'
conclude
