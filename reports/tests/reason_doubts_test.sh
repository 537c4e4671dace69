#!/bin/sh
# SPDX-License-Identifier: MIT
#
# reason_doubts_test.sh: a run says what it left undone, and names the true cause of a refusal or an error.
# shellcheck disable=SC2016
. sim/tests/outside.sh

# story WHAT STATUS LINES [CASE]: the lines begin at line 4.
story() {
    printf 'fencepost 1\nscenario "t"\ncase c %s\n%b\n' "${4:-holds}" "$3" >t.fence
    check "$1" "$2" run -v t.fence
}
rows='table t at db\n  row x n 1\n  row y n 2\nnode a b'

story "two programs wait for each other" 0 "$rows\na: wait for no t\nb: wait for no t"
says 'a was still waiting in line 8, b in line 9'
says_not 'because'
check "explain says so too" 0 explain --json t.fence
says 'a was still waiting in line 8'
story "a custom lock is never given" 1 'node a\na: acquire l\nlock l custom\n  to acquire:\n    if 1 = 2: hold for 1s'
says 'a was still waiting in line 5'
for lock in 'central ttl 9s permits 2' 'zookeeper permits 2'; do
    printf 'fencepost 2\nlock l %s\nnode a b c\nuntil 1m\nc:\n  wait 1s\n  acquire l\n' "$lock" >t.fence
    printf 'a, b:\n  acquire l\n  keep l\n  work 1h\n' >>t.fence
    check "a wait for a semaphore names all its holders" 0 run t.fence
    says 'c was still waiting in line 7 for l (held by a and b)'
done
story "an error in a handler ends the program" 0 'node a\na:\n  on failure: require 1 = 2\n  require 1 = 2'
says 'a ended at 0.000s, because line 6 failed with `refused`'
story "a handled error does not" 0 'node a\na:\n  on failure: go on\n  require 1 = 2'
says_not 'note:'
story "too many sessions are an error" 2 "$rows\na, b:\n  repeat 9:\n    open db ttl 10s as s\n    keep s\n  delete t/x"
says 't.fence:10: error: a thread can have at most 8 sessions'
story "an exit needs no note" 0 'node a\na: exit for 1s\nuntil 3s'
says_not 'note:'
story "a run without an end needs until" 1 'node a\na: exit for 1s\nlimit events 100'
says '`until 1m`'

both() { printf '\n  transaction db:\n    update t/%s set n 5\n    work 1s\n    update t/%s set n 5' "$1" "$2"; }
story "a deadlock is named" 0 "$rows\na:$(both x y)\nb:$(both y x)"
says 'ended a deadlock by rolling back the transaction of a in line 12'
story "so is skip locked" 0 "$rows\na, b:\n  transaction db:\n    read t/x for update skip locked as j\n    work 1s"
says 'b skipped locked rows'
story "and nowait" 0 "$rows\na, b:\n  transaction db:\n    read t/x for update nowait as j\n    work 1s"
says 'a locked row stopped a step of b'

story "a key that varies is not blamed" 1 'queue q lease 5s\n  job "j"\nnode a b\na, b:\n  claim q as j\n  effect "e" key unique\n  wait 9s'
says 'did "e" for "j" again'
says 'does not count, because it can differ between attempts'

story "an error names the value that is none" 2 'store db\nnode a b\na: let my.x = 1\nb:\n  let y = 2\n  write db my.x + y * 3'
says '(my.x is none, and the right side is 6)'
story "and a key without a row" 2 "$rows\na, b:\n  let k = \"zz\"\n  update t/[k] set n 1"
says '(it is "zz")'

rule='store db\nnode a\na: write db/x 0\nuntil 10s\nrule r "r"\n '
for when in 'at end' 'always within 5s' 'after db commits'; do
    story "$when: a division by zero is no violation" 2 "$rule $when: expect 1 / db/x = 1" 'violates r'
    says 't.fence:9: error: division by zero, at 0.00'
done
story "neither is a wrong type" 2 "$rule always: expect not db/x > 0s"
says '(db/x is 0, and the right side is 0s)'
story "a rule can allow for none" 0 "$rule always: expect db/x = none or db/x + 1 = 1"
story "an every line that was never true is undecided" 4 "$rule every 1m: expect db/x = 2"
says 'undecided  r: the run ended too early'
story "one that was true is not" 0 "$rule every 1m: expect a writes"
says_not undecided
story "a rule without a line" 0 "$rule [-lease-check] always: expect db/x = 7"
says 'the rule r was never judged'
story "a rule without its event" 4 "$rule after a crashes: expect db/x = 7"
says 'line 9 of the rule r was never judged'

late='lock l central ttl 1s\nnode a\na:\n  acquire l\n  check l\n  wait 5s'
story "a check that is off and would have failed" 0 "$late\n  check l" 'without lease-check holds'
says 'the `check` in line 10 let a pass at 5.003s'
story "also if a rule breaks" 0 "$late\n  check l\nrule r \"r\"\n  at end: expect a stops" 'without lease-check violates r'
says 'the `check` in line 10'
story "a check that would have passed" 0 "$late\n  work 1s" 'without lease-check holds'
says_not '`check`'

# Advice fits the language of the file.
newer() { printf 'fencepost 2\ncase c %s\n%b\n' "$2" "$3" >t.fence && check "$1" 0 run -v t.fence; }
newer "a check that the case has not put on" '' "$late\n  check l"
says 'until the case says `with lease-check`'
newer "a worker that stops early" 'with lease-check' "$late\n  write db 1\nstore db"
says 'do not say `with lease-check`'
newer "a side effect without a key" '' 'node a b\na, b: effect "mail"'
says 'write `effect "mail" key "once"`'
says_not 'effect-key'
newer "a stale write without a token" 'violates no-stale-write' \
    'lock l redis ttl 1s\nstore db\nnode a b\na, b:\n  acquire l\n  if me = "a": work 5s\n  write db me'
says_not 'store-token is on'
printf '%s\n' 'fencepost 2' 'lock l central ttl 10s' 'node a b' 'a, b:' '  repeat:' '    acquire l' '    work 2s' \
    '    release l' 'net loss 5%' 'until 1h' >soak.fence
check "an hour without workers is not judged" 4 run soak.fence
says 'warn  today  holds, but no worker was left'
sed "s/^node a b/$(sed -n 's/.*To keep them going, write: //p' out)/" soak.fence >kept.fence
check "its advice keeps them going, until two of them overlap" 1 run kept.fence
says 'two holders are harm'
says_not 'no worker was left'
conclude
