#!/bin/sh
# SPDX-License-Identifier: MIT
#
# fault_sums_test.sh: a finding says if its jumps or pauses add up to more than `up to`.
. sim/tests/outside.sh

# beat TIMEOUT LINE...
beat() {
    printf '%s\n' 'fencepost 2' 'node a b' 'a:' '  send b "beat"' 'b:' "  receive \"beat\" within $1" \
        '  on timeout: expect me = a' >s.fence
    shift
    printf '%s\n' "$@" >>s.fence
}

# all_say WHAT ADVICE
all_say() {
    for command in 'fuzz -j 1' 'exhaust --faults 2'; do
        # shellcheck disable=SC2086
        check "$command: $1" 1 $command --json s.fence
        says "\"adds_up\":\"The $1 add up to"
        says "$2"
    done
    check "check: $1" 1 check -j 1 s.fence
    says "The $1 add up to"
}

printf '%s\n' 'fencepost 2' 'node a' 'may step wall up to 100ms' 'a:' '  let began = wall' '  work 1s' \
    '  expect wall - began <= 1100ms' >s.fence
all_say 'clock jumps of a' "replace \`step wall\` with \`skew\`"
printf '%s\n' 'at 100ms: wall a jumps +80ms' 'at 200ms: wall a jumps +80ms' >>s.fence
check "shrink says it too" 0 shrink s.fence -o small.fence
complains 'The clock jumps of a add up to'

beat 1100ms 'may pause a up to 1s'
all_say 'pauses of a' 'at most 1 pause'
beat 1100ms 'may pause a up to 1s' 'at most 2 pauses'
all_say 'pauses of a' "replace \`at most 2 pauses\`"
beat 1100ms 'may suspend a up to 1s'
all_say 'suspends of a' 'at most 1 suspend'
beat 1100ms 'may pause a up to 1s' 'at most 1 pause' 'at 0s: pause a for 900ms' 'after a resumes: pause a for 900ms'
check "it suggests no line that the file has" 0 shrink --json s.fence
says 'does not count the faults that are written'

beat 1s 'may pause a up to 2s'
check "one pause gets no note, and no complaint about the may line" 1 fuzz -j 1 s.fence -o found.fence
holds_not err 'add up'
holds_not err 'allow no fault'

printf '%s\n' 'fencepost 2' 'node a b' 'may step wall up to 100ms' 'a:' '  wait 1s' '  let my.t = wall' 'b:' '  wait 1s' \
    '  let my.t = wall' 'at end: expect a.my.t - b.my.t <= 150ms' 'at 100ms: wall a jumps +100ms' \
    'at 200ms: wall b jumps -100ms' >s.fence
check "the jumps of two clocks do not add up" 0 shrink s.fence -o two.fence
holds_not err 'add up'

conclude
