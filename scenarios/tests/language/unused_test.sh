#!/bin/sh
# SPDX-License-Identifier: MIT
#
# unused_test.sh: what a file says is used, or it is reported. Each report has a similar file that gets none.
# shellcheck source=/dev/null disable=SC2154,SC2034,SC2016
. sim/tests/outside.sh

# The lines begin at line 3.
write() { printf 'fencepost 2\nnode a b\n%b\n' "$1" >a.fence; }

while IFS='|' read -r lines warning; do
    write "$lines"
    check "$lines" 0 run --dry a.fence
    if [ -n "$warning" ]; then complains "$warning"; else silent; fi
done <<'END'
a: send b "go" after 10s\nb: receive "go"|a.fence:3:16: warning: 'after' is only a field of the message here, and no node reads it; to send later, put a 'wait'
a: send b "go" within 1s\nb: receive "go"|give the time limit to 'receive'
a: send b "go" every 2s\nb: receive "go"|write 'repeat every 2s: send ...'
a: send b "go" to a\nb: receive "go"|write 'send others'
a: send b "go" n 1 term 2\nb:\n  receive as m\n  wait m.n * 1s|3:20: warning: no node reads the field 'term' of "go"
a: send b "go" after 10s\nb:\n  receive as m\n  wait m.after|
case x\ncase y\na: send b "go" n 1s\nb:\n  receive as m\n  [y] wait m.n|
a:\n  send b "x" n 1s\n  send b "y" n 2s\nb:\n  receive "x" as m\n  wait m.n\n  receive "y"|5:14: warning: no node reads the field 'n' of "y"
a:\n  send b "x" n 1\n  send b "y"\nb:\n  receive "x"\n  receive "y" as m\n  if m.n = 1: stop|9:8: warning: m.n is always none
node c\na: send b "x"\nb: wait 1s\nc: receive "x"|4:9: warning: 'b' never receives "x"
a: send b "x"\nb: wait 1s\nb.listener: receive "x"|
a, b:\n  if me = "A": stop|4:11: warning: no node is named "A"; did you mean "a"?
a, b:\n  if "A" != me: stop|4:6: warning: no node is named "A"
param first = "nobody"\na, b:\n  if me = first: stop|5:11: warning: no node is named "nobody", so the two sides are never equal
store db\na, b:\n  if me = "db": write db 1|no node is named "db"
a: send b "x"\nb:\n  receive as m\n  if m.from = "A": stop|6:15: warning: no node is named "A"
a, b:\n  if me = 1: stop|4:11: warning: a node's name is never equal to a number
table t\na, b: wait for some t where now > 30s|4:33: warning: `now` begins at 12h
table t\na, b: wait for some t where 30s <= now|4:33: warning: `now` begins at 12h
table t\na, b: wait for some t where now > 12h30s|
table t\na, b: wait for some t where now - 12h > 30s|
case x\ncase y\n[y] node c\n[y] c: wait 1s\na, b:\n  if me = "c": stop|
node w1..w3\na, b, w1..w3:\n  if me = "w2": stop|
a, b:\n  let role = "leader"\n  if role = "leder": stop|5:13: warning: no line sets anything to "leder"; did you mean "leader"?
a, b:\n  let my.voted = me\n  if my.voted = "B": stop|no line sets anything to "B"
a, b:\n  let my.voted = me\n  if my.voted = "b": stop|
store db\na, b: write db "done"\nalways: expect db != "Done"|did you mean "done"?
table t\n  row k state "new"\na, b: update t/k set state "old" where state = "nwe"|did you mean "new"?
a, b:\n  let my.voted = 1\n  let my.votd = 2\n  save my.voted my.votd\n  if my.voted = 1: stop|5:10: warning: my.votd is set, but no line reads it
a, b:\n  stop\n  wait 1s|5:3: warning: this step never runs, because no run gets past the 'stop' in line 4
case x\ncase y\na, b:\n  [x] stop\n  wait 1s|
until 5s\na, b:\n  repeat: wait 1s\n  effect "e"|6:3: warning: this step never runs
a, b:\n  repeat:\n    if me = "a": break\n    stop\n  effect "e"|
a: send b "x"\nb:\n  receive "x"\n  on timeout: stop|5:3: warning: this 'receive' waits for ever
a: send b "x"\nb:\n  receive "x" within 1s\n  on timeout: stop|
until 5s\na, b: wait 9s\nat 6s: crash a|5:1: warning: this fault never happens, because 'until' ends the run at 5s
until 5s\na, b: wait 9s\nat 5s: crash a|
until 5s\na, b: wait 9s\nstart b at 6s|5:1: warning: 'b' never starts
until 5s\na, b: wait 9s\nstart b at 5s|
a: send b "x"\nb:\n  receive within 1s\n  on conflict: stop|5:3: warning: a 'receive' never fails with 'conflict'
a: send b "x"\nb:\n  receive within 1s\n  on failure: stop|
a, b: wait 1s\nlimit mailbox 20|4:7: warning: this limit changes nothing, because the file has no 'send'
a: send b "x"\nb: receive\nlimit mailbox 20|
a:\n  send others "x"\n  receive\nat 1s: crash b|4:8: warning: no other node has a program
a, b:\n  send others "x"\n  receive|
END

write 'case x\ncase y\na:\n  lead\n  send b "x" n 1s\n  wait 1s\nb:\n  receive as m\n  [y] wait m.n\n  wait 2s\n  lead'
check "a finding leaves out the line that reads a field" 1 fuzz a.fence -j 1 --case x -o found.fence
check "and gets no warning for it" 0 run found.fence
silent

# --- a full mailbox ---

orders='a:\n  repeat 20: send b "beat"\n  send b "order"\n  send b "order"\nb:\n  wait 10s\n  repeat:\n    receive within 5s as m
    on timeout: stop\n    if m.kind = "order": effect "charge"\nalways: expect effect "charge" at most once'
full='the mailbox of b was full, and dropped 6 messages with no fault. It holds 16; `limit mailbox 32` makes room'
write "$orders"
check "run tells of a full mailbox" 0 run a.fence
says "$full"
check "so does check, beside other harm" 1 check a.fence
says "$full"
write "$orders\nmay crash b"
check "so does a search that finds nothing" 0 fuzz a.fence -j 1 -n 50
says "$full"
write "$orders\nlimit mailbox 32"
check "the limit that it names shows the second charge" 1 run a.fence
says_not 'mailbox'
write 'store db\na:\n  repeat 20: send b "x"\nb:\n  wait 1s\n  receive\n  write db 1\nalways: expect db != 2\nmay drop a -> b'
check "a design is not safe by the default size of a mailbox" 4 check a.fence
says 'UNDECIDED: no harm was found, but the mailbox of b was full, and dropped 4 messages'
echo 'limit mailbox 16' >>a.fence
check "it is safe by a size that the file states" 4 check a.fence
says_not 'mailbox'
write 'a:\n  wait 1s\n  repeat 20: send b "x"\nb:\n  repeat 16: receive\nat 0s: pause b for 2s'
check "a loss during a pause is told as such" 0 run a.fence
says 'dropped 4 messages. It holds 16'
write 'a, b: wait 1s\nlimit mailbox 1025'
check "a mailbox has a greatest size" 2 run a.fence
complains 'a.fence:4:15: error: expected a capacity from 1 to 1024'

write 'store db\nuntil 5s\nb: wait 1s\na:\n  wait 10s\n  write db 1\nalways: expect db = none\nmay pause a'
check "a step that first runs after \`until\` leaves the design undecided" 4 check a.fence
says 'line 8 first runs at 10.000s'
write 'store db\nuntil 5s\nb: wait 1s\na:\n  let n = 0\n  repeat every 3s:\n    let n = n + 1\n    write db n\nalways: expect db != 3\nmay pause a'
check "a rule that only \`until\` keeps true" 4 check a.fence
says 'always, db != 3 (line 11), up to `until`'

# --- nobody leads, and a fault that meets nothing ---

write 'a, b:\n  if my.n = 1: lead\n  let my.n = 1'
check "run says that nobody led" 0 run a.fence
says 'no node reached a `lead` step'
check "so does check" 4 check a.fence
says 'no node reached a `lead` step, in any of the runs'
check "so does fuzz" 0 fuzz a.fence -j 1 -n 50
says 'no node reaches a `lead` step'
write 'a: lead\nb: wait 1s'
check "one leader is enough for a run" 0 run a.fence
says_not 'no node reached'
for fault in 'drop a -> b' 'delay a -> b by 1s' 'duplicate a -> b after 1s' 'reorder a -> b'; do
    write "a:\n  wait 1s\n  repeat 2: send b \"x\"\nb: receive\nat 2s: $fault"
    check "$fault comes after the last message" 0 run a.fence
    says "the \`${fault%% *}\` in line 7 did nothing, because no such message was sent from 2.000s on"
    write "a:\n  wait 1s\n  repeat 2: send b \"x\"\nb: receive\nat 0s: $fault"
    check "$fault meets a message" 0 run a.fence
    says_not 'did nothing'
done

# --- the left side of `and` and `or` ---

while IFS='|' read -r condition value; do
    write "param p = 0\ntable t\n  row k n 0\nstore db\nb: wait p * 1s\na:\n  let x = 0\n  let my.n = none
  read t/k as row\n  if $condition: write db 1\n  else: write db row.n + x\nat end: expect db = ${value#error}0 / 10"
    if [ "$value" = error ]; then check "$condition" 2 run a.fence; else check "$condition" 0 run a.fence; fi
done <<'END'
x != 0 and 4 / x > 2|0
x = 0 or 4 / x > 2|1
my.n != none and my.n + 1 > 2|0
my.n = none or -my.n > 2|1
x != 0 and (x = 0 or 1 + 4 / x > 2 and not x = 1)|0
x != 0 and 4 / x > 2 or x = 0|1
not (x != 0 and 4 / x > 2 and 5 / x > 1)|1
x = 0 or 9223372036854775807 + (x + 1) > 0|1
p != 0 and x = 0 and 4 / p > 2|0
p = 0 or 4 / p > 2|1
some t where n != 0 and 4 / n > 2|0
some t where n = 0 or (some t where 4 / n > 2)|1
x = 0 and 4 / x > 2|error
x != 0 or 4 / x > 2|error
4 / x > 2 and x != 0|error
(x != 0 and 4 / x > 2) or 5 / x > 1|error
p = 0 and 4 / p > 2|error
END
write 'table t\n  row k n 0\nb: wait 1s\na:\n  let x = 0\n  if x != 0 and some t where n = 1: stop'
check "a request on the right is still sent" 0 trace a.fence
says 'a reads t'

# --- several faults in one --only ---

write 'a, b:\n  wait 5s\n  effect "x"'
check "faults in two options" 0 trace a.fence --only 'at 1s: pause a for 1s' --only 'before b effects #1: crash b'
mv out apart
for joined in 'at 1s: pause a for 1s; before b effects #1: crash b' \
    'at 1s: pause a for 1s ;before b effects #1: crash b; ' \
    'at 1s: pause a for 1s; before b effects: crash b # one; two'; do
    check "are the same as $joined" 0 trace a.fence --only "$joined"
    same out apart
done
check "a text is not cut" 2 run a.fence --only 'before b effects "x\"; y": crash b'
complains '; y": crash b'"': expected ':'"
check "a part that is no fault is named" 2 run a.fence --only 'at 1s: pause a; crash b'
complains "but it has 'crash b'"
check "so is a part with an error" 2 run a.fence --only 'at 1s: pause a; at 2s: crash c'
complains "--only 'at 2s: crash c': unknown"
conclude
