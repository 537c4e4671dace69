#!/bin/sh
# SPDX-License-Identifier: MIT
# shellcheck disable=SC2016 # backquotes are text here
#
# far_limit_test.sh: a protocol's LIMIT acts in every run, but sets the longest fault only if it is near or was set.
# Slow: it checks several designs.
. sim/tests/outside.sh

# design QUEUE LINE...
design() {
    printf '%s\n' 'fencepost 2' 'scenario "A worker that extends its claim"' 'case today with effect-key' \
        "queue orders $1" '  job "a"' 'node w1 w2' 'until 1m' 'w1, w2:' '  repeat:' \
        '    claim orders within 20s as job' '    on timeout: continue' '    keep job'
    shift
    printf '%s\n' "$@"
}
longest_crash() { if grep -Eq "^  a worker crashes +$1 " out; then good; else bad "crashes do not last up to $1"; fi; }
works='    work 5s
    effect "charge" key job
    complete job
may crash w1'

design 'sqs retry 10s' "$works" >far.fence
check_long "the 12h of sqs does not set the longest fault" 0 check -v far.fence
longest_crash 1m30s
says 'The limit `max-hidden 12h` of sqs is far beyond all other timers'

sed 's/^may crash w1/may slow/' far.fence >slow.fence
check_long "no server stays slow for hours because of it" 0 check slow.fence

design 'sqs retry 10s max-hidden 1m' "$works" >set.fence
check_long "a limit that the file sets is a timer" 0 check -v set.fence
longest_crash 3m
says_not 'The limit'

design 'kafka-group retry 30s' '    effect "charge" key job' '    complete job' 'may crash w1' >kafka.fence
"$fencepost" check -v --work 1% kafka.fence >out 2>err
name="a long DURATION is a timer, although the file does not set it"
longest_crash 15m

sed 's/^protocol sqs/protocol mine/; s/LIMIT = 12h/LIMIT = 2m/' "$tree/scenarios/protocols/sqs.fence" >mine.fence
design 'mine retry 10s' "$works" 'use "mine.fence"' >near.fence
"$fencepost" check -v --work 1% near.fence >out 2>err
name="a limit near the other timers is a timer"
longest_crash 6m
says_not 'The limit'

design sqs '    effect "charge" key job' '    on failure: continue' '    complete job' 'may timeout' >kept.fence
check_long "work that waits for the limit is harm" 1 check kept.fence
says 'can stop the work for ever'

sed -i.old 's/LIMIT = 2m/LIMIT/' mine.fence
check "a limit needs a default" 2 run near.fence
complains 'a LIMIT needs a duration as its default'

conclude
