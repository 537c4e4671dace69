#!/bin/sh
# SPDX-License-Identifier: MIT
# shellcheck disable=SC2016 # backquotes are text here
#
# starts_test.sh: `check` and `fuzz` start workers late, and blame the design only for harm among rivals.
. sim/tests/outside.sh

designs=$tree/reports/tests/check/verdicts
with() {
    file=$1
    shift
    { grep -v '^may' "$designs/$file.fence" && printf '%s\n' "$@"; } >design.fence
}

with work-outlasts-lease 'may duplicate' 'start w2 at 1s' 'ignore rule any-start-time'
check "rivals get every start, whatever the other lines say" 1 check design.fence -j 1
says 'NOT SAFE: '
says ' run with no fault at all'
check "fuzz draws such starts" 1 fuzz design.fence -j 1 -n 5000 -o found.fence
complains 'with no fault'
check "and its finding replays" 0 run found.fence
says 'violates no-lost-update'

with different-programs 'may duplicate db -> deposit'
check "the order of other workers is an assumption" 4 check design.fence -j 1 --strict=safe -v
says 'This run violates no-lost-update'
says "--only 'start deposit at 1s'"
says 'each worker in turn had every start time, up to'
check "JSON has the bound of the starts" 4 check design.fence -j 1 --json
says_not '"start_bound_ns":null'
check "fuzz finds such harm" 1 fuzz design.fence -j 1 -n 100000
complains 'deposit starts'
echo 'ignore rule any-start-time' >>design.fence
check "one line confirms the order" 0 check design.fence -j 1 --strict=safe
check "also for fuzz" 0 fuzz design.fence -j 1 -n 5000

check "a late producer is no harm for fuzz" 0 fuzz "$designs/late-producer.fence" -j 1 -n 5000
says_not 'starts late'
check "nor are the further rounds after a late start" 0 fuzz "$designs/count-of-rounds.fence" -j 1 -n 5000

with work-outlasts-lease 'may duplicate' 'start w2 at 2490h'
check "a start near the greatest time is no error" 1 check design.fence -j 1 --work 5%
silent

cat >poll.fence <<'END'
fencepost 2
scenario "The shortest harmful pause depends on when the rival polls"
lock l redis-nx ttl 15s retry 10s
store db n 0
node w1 w2
w1, w2:
  acquire l
  read db/n as n
  work 1s
  write db/n n + 1
  release l
may pause w1 w2
END
check "a length does not read as a safe limit" 1 check poll.fence -j 1
says 'LOST from 19s'
says 'With other start times, less may be enough.'
check "because another start does need less" 1 run poll.fence --only 'start w2 at 5.5s; before w1 writes db/n: pause w1 for 15s'

# At 21s, `late` times out between its writes. Only near 5.1s does it see both workers busy.
cat >both.fence <<'END'
fencepost 2
lock l central ttl 20s
table t at db
  row r busy 0 seen 0 a 0 b 0
node w1 w2 late
start late at 15s
w1, w2:
  wait 5s
  update t/r set busy busy + 1
  work 100ms
  update t/r set busy busy - 1
  wait 15s
  acquire l
  work 5s
  release l
late:
  update t/r set seen busy
  update t/r set a 1
  acquire l within 6s
  update t/r set b 1
  release l
always: expect t/r.seen < 2
ignore t.seen
may delay up to 1ms
END
check "half-done work of a later start does not hide the harm of an earlier one" 1 check both.fence -j 1
says 'start late at 5.1s'
conclude
