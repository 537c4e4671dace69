#!/bin/sh
# SPDX-License-Identifier: MIT
#
# hard_deadline_test.sh: no fault extends or excuses `always within D even during faults`.
. sim/tests/outside.sh

hard='always within 3s even during faults'
broken='"invariant":"one-active"'

# pair WHEN LINE...: the spare is active from 3s after the last beat until the next one.
pair() {
    cat >s.fence <<END
fencepost 2
rule one-active "two nodes are not active together for long"
  $1: expect (count pair where value is up and value.my.active = 1) <= 1
node main spare
group pair = main spare
main:
  let my.active = 1
  repeat every 1s: send spare "beat"
spare:
  repeat:
    receive "beat" within 3s
    on ok: let my.active = 0
    on timeout: let my.active = 1
END
    shift
    printf '%s\n' "$@" >>s.fence
}

# searches NAME STATUS
searches() { # TITLE STATUS [STATUS OF CHECK]
    check "fuzz: $1" "$2" fuzz -j 1 -n 300 --json s.fence
    check "exhaust: $1" "$2" exhaust --faults 1 --json s.fence
    check "check: $1" "${3:-$2}" check -j 1 --json s.fence
}

pair "$hard" 'until 80s' 'at 5500ms: cut main -> spare for 59s'
check "the time runs out during a fault" 1 run --json s.fence
says "$broken"
says '"at_ns":11001000000'
pair "$hard" 'until 20s' 'at 5500ms: crash main'
check "a crashed node is not active" 0 run s.fence

pair 'always within 3s' 'until 80s' 'at 5500ms: cut main -> spare for 59s' 'may crash spare up to 1s'
check "run names an excused line" 0 run s.fence
says 'line 3 was false for 57.000s'
check "check does so for the file's own faults" 0 check -j 1 --json s.fence
says '"overdue_lines":[3]'
pair 'always within 3s' 'until 10s' 'may cut main -> spare up to 8s'
check "and for those of its search" 0 check -j 1 s.fence
says 'line 3 was false for longer than its limit'
pair 'always within 3s' 'until 20s' 'at 5500ms: cut main -> spare for 5s'
check "exactly the limit needs no excuse" 0 run s.fence
says_not 'excused'

pair "$hard" 'until 15s' 'at most 1 fault' 'may pause main up to 4900ms'
searches "a pause that is too short" 0 4
says 'do the workers always start when the file says?'
pair "$hard" 'until 15s' 'at most 1 fault' 'may pause main up to 5100ms'
searches "a pause that is just long enough" 1
pair 'always within 1m even during faults' 'until 70s' 'at most 1 fault' 'may pause main'
searches "default lengths outlast the limit" 1
pair 'always within 1m even during faults' 'until 5s' 'may pause main'
check "check goes on beyond the end" 1 check -j 1 s.fence

# writer LINE...
writer() {
    printf '%s\n' 'fencepost 2' 'rule saved "it is saved"' '  always within 3m even during faults: expect db = 1' \
        'store db' 'node a' 'a:' '  repeat every 1s:' '    write db 1' '    on ok: stop' '    on timeout: wait 1s' \
        'at most 1 fault' "$@" >s.fence
}
writer 'may crash a'
searches "the loss of the last worker is no excuse" 1
writer 'may cut a -> db up to 4m'
searches "the time runs out in idle rounds" 1
writer 'may cut a -> db up to 2m'
searches "idle rounds end in time" 0

printf '%s\n' 'fencepost 2' 'rule led "somebody leads"' \
    '  always within 3s even during faults: expect a holds l or b holds l' 'lock l central ttl 5s' 'node a b' 'a, b:' \
    '  acquire l' '  keep l' '  repeat every 1s: work 10ms' 'until 2s' 'may crash a b' 'at most 1 fault' >s.fence
check "a spare that check starts late is not blamed" 0 check -j 1 s.fence

# refused WHEN COMPLAINT
refused() {
    pair "$1"
    check "$1" 2 run s.fence
    complains "$2"
}
refused 'always within 3s evn during faults' "did you mean 'even'?"
refused 'always within 3s even durng faults' "did you mean 'during'?"
refused 'always within 3s even during fault' "did you mean 'faults'?"
refused 'always within 3s during faults' "expected ':' or 'even during faults:'"
for when in always 'every 3s' 'at end' 'after main crashes within 3s' 'after main crashes'; do
    refused "$when even during faults" "'always within D even during faults: expect ...'"
done
pair always "$hard: expect main is up"
check "it needs a rule" 2 run s.fence
complains 'rule'
printf '%s\n' 'fencepost 2' 'node a runs "true"' 'rule up "a is up"' "  $hard: expect a is up" >s.real
check "real programs refuse it" 2 run --real s.real

conclude
