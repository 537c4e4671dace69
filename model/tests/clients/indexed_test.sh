#!/bin/sh
# SPDX-License-Identifier: MIT
#
# indexed_test.sh: indexed variables, `count`, groups as recipients, and the other small words of protocols.
. sim/tests/outside.sh

awk '/^fencepost 2/ { close(file); file = "story-" ++n ".fence" } n { print >file }' \
    "$tree/model/tests/clients/indexed.stories"
for file in story-*; do
    check "$(sed -n 's/^scenario //p' "$file")" 0 run -q "$file"
done

program() {
    printf 'fencepost 2\nnode a b\ntable t\n  row 1 n 0\nb: receive\na:\n  read t/1\n  send b "x"\n  %b\n' \
        "$1" >a.fence
}
while IFS='|' read -r steps message; do
    program "$steps"
    check "$steps" 2 run a.fence
    cat out >>err # an error of a run is a result
    complains "$message"
done <<'END'
let x[1s] = 1|a.fence:9:9: error: an index must be a number, a text or a node, and this is a duration
let x[none] = 1|an index must be a number, a text or a node, and this is none
let my.i = none\n  let x[my.i] = 1|this one is none or a duration; test it first
let my.i = 1s\n  let x[1] = 1\n  let y = x[my.i]|this one is none or a duration; test it first
repeat 9: let x[(count x) + 1] = 1|this indexed variable is full; remove entries that are no longer needed, or raise `limit entries`
let x[1] = 1\n  let y = x + 1|'x' is indexed; name one entry, as in x[1], or write count x
let x[1] = 1\n  let x = 2|'x' is indexed in one line and not in another
let my.x[1] = 1\n  let my.x = 2|'x' is indexed; set one entry, as in let my.x[1] = 5, or empty it with = none
let my.x[1] = 1\n  send b "x" log my.x|'my.x' is indexed, and cannot be sent as a whole; send one entry, as in my.x[1]
let my.x[1] = 1\n  save my.x[1]|'save' takes a whole variable
let x = 1\n  let y = x[1]|'x' has no entries, because no line sets one
let x = 1\n  let y = count x|'count' takes a group, a table or an indexed variable
let x[1] = 1\n  let y = count x where value + 1|'where' needs a comparison
let x[1] = 1\n  let y = count x where (count x where value = 1) = 1|one 'count ... where' cannot stand inside another
let x[1] = 1\n  if count x where value = 1 > 0: stop|to compare a count, put it in parentheses
let x[1] = 1\n  update t/1 set n x[1]|a server cannot read an indexed variable
let votes[1] = 1\n  let y = count vote|did you mean 'votes'?
let my.votes[1] = 1\n  let y = count votes|did you mean 'my.votes'?
let x[1] = 1\n  let y = count(x)|write the number of entries as (count NAME)
let y = count others where value < me|count a group instead
let y = count x\nnode c\nc: let x[1] = 1|'x' has no entries in this program
let x = 1\n  let y = count x\nnode c\nc: let x[1] = 1|'x' has no entries in this program
let x[1] = true|use 1 for true
if 1 == 1: stop|compare with a single '='
assert 1 = 1|did you mean 'expect'?
let y = min(1)|'min' takes two values
let y = max(1, 1s)|'max' cannot be used between a number and a duration
let y = 5s % 2|'%' takes two numbers
let y = 5 % 0|division by zero
send b "x" a 1 b 2 c 3 d 4 e 5 f 6 g 7 h 8 i 9|a message has at most 8 fields
END

cat >votes.fence <<'END'
fencepost 2
case set holds
case counter holds
store db
node boss a b c
group voters = a b c
rule majority "the boss needs two voters"
  always: expect db = none
boss:
  send voters "ask"
  let n = 0
  repeat:
    receive "yes" within 1s as m
    on timeout: stop
    let n = n + 1
    [set] let votes[m.from] = n
    [counter] let votes[n] = m.from
    if (count votes) >= min(2, count voters): write db 1
voters:
  receive "ask"
  if me = a: send boss "yes"
may duplicate
END
check "a set counts a duplicated vote once" 0 exhaust votes.fence --case set --faults 2
check "a list counts it twice" 1 exhaust votes.fence --case counter --faults 1 -o found.fence
holds found.fence 'let votes[n] = m.from'
holds found.fence 'min(2, count voters)'
check "explain shows the entries" 0 explain found.fence --commands
says 'it now has [1] = a, [2] = a'

check "a trace shows all eight fields" 0 trace story-5.fence
says '(f1=1, f2=1, f3=0, f4=4, f5="five", f6=6s, f7=a, f8=8)'
check "and so does its JSON" 0 trace --json story-5.fence
says '"message.f8":8'
conclude
