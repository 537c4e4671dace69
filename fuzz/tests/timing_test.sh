#!/bin/sh
# SPDX-License-Identifier: MIT
#
# The searches vary the start times of periodic nodes or say that they did not, and they unseat leaders.
# shellcheck source=/dev/null disable=SC2154,SC2034,SC2016
. sim/tests/outside.sh

cp "$tree/reports/tests/check/verdicts/phase-short-lease.fence" lease.fence
cp "$tree/reports/tests/check/verdicts/phase-time-slots.fence" slots.fence

check "a phase shows a lease that is trusted for too long" 1 fuzz lease.fence -j 1 -o found.fence
holds found.fence 'start p2 at '
check "the found file breaks the rule as it predicts" 0 run found.fence --json
says '"verdict":"violates"'
check "two processes find the same" 1 fuzz lease.fence -j 2 -o twice.fence
same found.fence twice.fence
check "a saved search keeps a finding with a phase" 1 fuzz lease.fence --state saved
check "and shows it again" 1 fuzz lease.fence --state saved
find saved -name '*.fence' -exec cat {} + >kept
holds kept 'start p2 at '
check "exhaust says that it skipped the phases" 0 exhaust lease.fence --faults 1 --json
says '"kind":"phases-skipped"'

echo 'start p1 at 0s' >>lease.fence
check "a start line fixes only its own node" 1 fuzz lease.fence
echo 'start p2 at 0s' >>lease.fence
check "no search moves a written start" 0 fuzz lease.fence -n 3000

check "a rule that a phase breaks without a fault is a finding" 1 fuzz slots.fence -n 500
complains 'add the line `ignore rule any-start-time`'
printf '\0\0\0\0\5\0\0\1\0\145\315\35\0\0\0\2\0\0\0\0\0\0\0\3' >input # start a at 500ms
check "so is a fuzzer input with such a phase" 0 shrink slots.fence input
complains 'with no fault'
complains '0.000s  a starts '
echo 'ignore rule any-start-time' >>slots.fence
check "a line confirms the common start to fuzz" 0 fuzz slots.fence -n 500 --json
says_not start-together
check "to shrink" 2 shrink slots.fence input
complains 'breaks nothing'
check "and to check" 0 check slots.fence --strict=safe

cat >fifth.fence <<'END'
fencepost 2
node a b witness
until 20s
may partition a
may partition b
witness:
  let owner = none
  let ends = monotonic
  let term = 0
  repeat:
    receive "ask" as m
    if owner != m.from and monotonic < ends: continue
    if owner != m.from: let term = min(term + 1, 4)
    let owner = m.from
    let ends = monotonic + 1s
    send [m.from] "ok" term term sent m.sent
a, b:
  repeat every 300ms:
    send witness "ask" sent boottime
    receive "ok" within 100ms as r
    on timeout: continue
    lead term r.term until r.sent + 900ms
END
check "unseat finds a bug that needs five leaders in a row" 1 \
    fuzz fifth.fence --strategy unseat --find one-leader-per-term -n 200 --steps 1
write_writers
check "unseat refuses a file without leaders" 2 fuzz writers.fence --strategy unseat
complains 'needs nodes that'
conclude
