#!/bin/sh
# SPDX-License-Identifier: MIT
#
# requirement_steps_test.sh: `decide` and `expect` state requirements, which every command judges.
# shellcheck disable=SC2016
. sim/tests/outside.sh

# program STEP...: writes p.fence, where the node `a` takes these steps from line 4 on.
program() {
    printf 'fencepost 2\nnode a\na:\n' >p.fence
    printf '  %s\n' "$@" >>p.fence
}

# --- agreement ---

cat >choose.fence <<'END'
fencepost 2
safeguard remember "the coordinator saves its choice"
case forgets
case saves with remember
node c a b
c:
  repeat 2:
    receive "propose" as m
    if my.v = none: let my.v = m.v
    [remember] save my.v
    send [m.from] "chosen" v my.v
a, b:
  if me = "b": wait 5s
  send c "propose" v me
  receive "chosen" as m
  if m.from = "c": expect m.v != none
  decide m.v at 2
END
check "decisions that agree break nothing" 0 trace choose.fence --case saves
says 'b decides a at 2'
check "fuzz finds two decisions that differ" 1 fuzz choose.fence --case forgets -j 1 -o found.fence
holds found.fence 'violates agreement by b'
holds found.fence 'if m.from = "c": expect m.v != none'
check "the verdict names both decisions" 0 run -v found.fence
says 'b decided b for index 2 at 5.002s, but a had decided a at 0.002s'
check "explain follows both decisions back to their messages" 0 explain found.fence
says 'c sends "chosen" (v=a) to a'
says 'c sends "chosen" (v=b) to b'
check "exhaust finds them" 1 exhaust choose.fence --case forgets --faults 1 -j 1
check "check finds them" 1 check choose.fence --case forgets -j 1
says 'can lead to two different decisions'
check "a correct design needs no store and no rule" 0 check choose.fence --case saves -j 1
says 'SAFE: no single fault'
says 'no two decisions for one index differ'
check "fuzz counts the runs that decided" 0 fuzz choose.fence --case saves -j 1 -n 200 --state kept -v
says 'runs decided something, and in '
says 'the first to decide was another node than a'
check "a saved search keeps those counts" 0 fuzz choose.fence --case saves -j 1 -n 400 --state kept --json
mv out resumed.json
check "as if it had not stopped" 0 fuzz choose.fence --case saves -j 2 -n 400 --json
holds resumed.json "$(grep -o '"decided":[0-9]*,"other_first_decider":[1-9][0-9]*' out || echo no counts)"

program 'decide unique' 'wait 5s'
echo 'after a decides: crash a for 1s' >>p.fence
check "a node must agree with itself across a restart" 1 run -v p.fence
says 'before its restart'
program 'decide unique' 'wait 5s'
echo 'before a decides: crash a for 1s' >>p.fence
check "a crash before a decision takes it away" 0 run p.fence
program 'decide me at me' 'decide "a" at "a"' 'decide 2 at 1' 'decide 3 at "1"'
check "a node is equal to its name, and a number is not equal to a text" 0 run p.fence

program 'decide me at 2'
printf 'at end: expect a decides a at 2\nat end: expect not a decides a at 3\n' >>p.fence
check "an expectation can name the value and the index" 0 run p.fence

cat >alike.fence <<'END'
fencepost 2
node a b
a:
  receive within 1s
  on timeout: decide 2
  on ok: decide 1
  wait until 10s
  decide 1
b: send a "x"
may drop
END
check "a search tells apart two states that differ only in what was decided" 1 exhaust alike.fence --faults 1 -j 1
says 'violates agreement'

program 'repeat 100: decide 1 at 1' 'decide 2 at 2'
echo 'limit decisions 2' >>p.fence
check "the same decision again takes no room" 0 run p.fence
program 'decide 1 at 1' 'decide 2 at 2'
echo 'limit decisions 1' >>p.fence
check "a full memory names its limit" 2 run p.fence
says 'raise `limit decisions`'

program 'let x = 1' 'if x = 2: decide x'
check "a run says that nothing was decided" 0 run p.fence
says 'no node decided anything'
check "so does fuzz" 0 fuzz p.fence -n 20 -j 1
says 'no node decides anything'
check "and exhaust" 0 exhaust p.fence --faults 1 -j 1
says 'no node decides anything'
check "and check does not call it safe" 4 check p.fence -j 1
says 'no node decided anything, in any of the runs'

# --- assertion ---

program 'let my.n = 1' 'let x = 2s' 'expect my.n > 1 or x < x' 'decide 5'
check "a false condition is shown with its values, and the program goes on" 0 trace p.fence
says 'a expected `my.n > 1 or x < x` in line 6, which was false at 0.000s: my.n = 1, x = 2s'
says 'a decides 5'
program 'let i = 2' 'let my.log[1] = 5' 'expect my.log[i] = 5'
check "an indexed variable is not shown as if it had one value" 1 run -v p.fence
says 'false at 0.000s: i = 2'
program 'if my.n = none: let my.n = 0' 'let my.n = my.n + 1' 'save my.n' 'expect my.n = 1' 'wait 1s'
check "check finds the fault that makes it false" 1 check p.fence -j 1
says 'can make an `expect` step false'
program 'let x = 1' 'wait 1s' 'expect x = 1'
check "an assertion alone is enough to judge" 0 check p.fence -j 1
program 'let x = 1' 'wait 1s' 'expect x = 1' 'if x = 2: expect x = 3'
check "one that no run reaches is not safe" 4 check p.fence -j 1
says 'no run reached the `expect` in line 7'
program 'let n = 0' 'repeat 5000:' '  wait 1s' '  let n = n + 1' '  expect n != 4000'
check "a search skips no round of a loop that has one" 1 exhaust p.fence --faults 1 -j 1
says 'violates assertion'

# --- bad input ---

# refused MESSAGE STEP...
refused() {
    message=$1
    shift
    program "$@"
    check "refused: $*" 2 run p.fence
    complains "$message"
}
refused "the 'decide' in line 4 has no index" 'decide 1' 'decide 1 at 1'
refused "the 'decide' in line 4 has an index" 'decide 1 at 1' 'decide 1'
refused 'none is no decision' 'decide none'
refused 'the value that the node decides' 'decide'
refused 'a number, a text or a node' 'decide 1 at 2s'
refused "'expect' needs a comparison" 'expect 1'
refused 'a condition, as in' 'expect'
program 'let my.v = none' 'decide my.v'
check "a value that turns out to be none is an error" 2 run p.fence
says 'the value to decide is none'
program 'let my.i = 1s' 'decide 1 at my.i'
check "so is an index that turns out to be a duration" 2 run p.fence
says 'the index of this decision is not a number'

# --- the rules of a file ---

# eight NAME: a file whose eighth rule has this name, and breaks if `a` starts twice.
eight() {
    printf 'fencepost 2\nstore db\nnode a\na:\n  read db as decide\n  if decide = none: write db 1\n'
    printf '  else: write db 2\n  wait 1s\n'
    for i in 1 2 3 4 5 6 7; do printf 'rule r%s "never 9"\n  always: expect db != 9\n' $i; done
    printf 'rule %s "never 2"\n  always: expect db != 2\n' "$1"
}
for rule in last agreement; do
    eight $rule >own.fence
    check "the eighth rule, $rule, holds without a fault" 0 run own.fence
    silent
    check "fuzz breaks it" 1 fuzz own.fence --find $rule -j 1 -o "$rule.fence"
    holds "$rule.fence" "violates $rule"
    check "run confirms that" 0 run "$rule.fence"
    check "explain names it" 0 explain "$rule.fence"
    says "The rule $rule says: never 2"
    check "exhaust breaks it" 1 exhaust own.fence --find $rule --faults 1 -j 1
    check "check breaks it" 1 check own.fence -j 1
    says "can break the rule '$rule'"
    check "a saved search finds it" 1 fuzz own.fence --find $rule -j 1 -n 100 -k --state "$rule"
    check "and remembers it" 1 fuzz own.fence --find $rule -j 1 -n 200 -k --state "$rule"
    check "but is no search for the seventh" 2 fuzz own.fence --find r7 -j 1 -n 200 -k --state "$rule"
done
eight agreement | sed 's/wait 1s/decide 1/' >own.fence
check "a rule that replaces the judge of a step gets a warning" 0 run own.fence
complains "nothing judges 'decide'"

conclude
