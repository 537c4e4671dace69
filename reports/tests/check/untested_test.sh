#!/bin/sh
# SPDX-License-Identifier: MIT
# shellcheck disable=SC2016 # backquotes are text here
#
# untested_test.sh: an answer says what rests on an excuse, on a default, or on work that is never done.
. sim/tests/outside.sh

cat >valve.fence <<'END'
fencepost 2
scenario "An alarm within 10s"
case today with effect-key
node w
w:
  effect "open valve" key "1"
  wait 5s
  effect "close valve" key "1"
rule closed "the valve is closed within 10s"
  after effect "open valve" within 10s: expect effect "close valve"
may pause up to 3m
END
check "a fault extends the deadline of an after line" 0 check valve.fence -j 1
says 'In some runs, line 10 was false for longer than its limit, but a fault excused it.'
says 'the valve is closed within 10s (closed), plus any time lost to faults'
check "run names that excuse too" 0 run valve.fence --only 'at 1s: pause w for 3m' --json
says '"excuses":["more-time"]'

check "fuzz finds a release that no case holds back" 1 fuzz -j 1 -n 2000 \
    "$tree/reports/tests/check/verdicts/hook-releases-during-the-work.fence"
says 'violates no-lost-update'

design() { printf '%s\n' 'fencepost 2' "$@" >design.fence; }

design 'table t at db' '  row 1 n 0' 'store s' 'node w' 'w:' '  write s/x 1' '  update t/1 set n 1 where n > 5' 'may crash w'
check "a write that is always refused is no plain SAFE" 4 check design.fence -j 1 --strict=safe
says 'UNDECIDED, one question: may every write of t.n be refused, even without faults'
echo 'ignore t.n' >>design.fence
check "the offered line confirms that" 0 check design.fence -j 1
says_not 'be refused'

jobs() {
    design 'queue q lease 10s' '  job "j"' 'store db' 'node a b' 'a, b:' '  claim q within 30s as job' \
        '  on timeout: stop' '  write db/x 1' "$@" 'may pause a up to 1s'
}
jobs
check "nor is a job that is never completed" 4 check design.fence -j 1 --strict=safe
says 'may a job of q stay open for ever, even without faults?'
says '    ignore q'
jobs 'ignore q'
check "the offered line confirms that too" 0 check design.fence -j 1
says_not 'stay open'
jobs '  complete job'
check "a job that is completed needs no such line" 0 check design.fence -j 1
says_not 'stay open'

design 'store s replicas 2' 'node w r' 'w: write s/x 1' 'r: read s.2/x' 'may pause w up to 1s'
check "a read that names a standby asks for its data, however old" 0 check design.fence -j 1
design 'store s replicas 2' 'node w r' 'w: write s/x 1' 'r: read s/x' 'may pause w up to 1s'
check "check asks about other reads of a key with replicas, which it does not judge" 4 check design.fence -j 1
says 'one question: may a read return an old value?'
check "the search that it offers finds one at a deposed primary" 1 fuzz --find linearizable -j 1 -n 2000 \
    "$tree/scenarios/faults/a-deposed-primary-answers-reads.fence"
echo 'ignore rule linearizable' >>design.fence
check "the line that it offers answers that question" 0 check design.fence -j 1

design 'store db n 0' 'node a' 'until 5s' 'a:' '  repeat every 10s:' '    read db/n as n' '    write db/n n + 1' \
    '    if n * n = 900: effect "mail" key "1"' 'ignore db/n' 'may duplicate'
check "a step that no fault reaches leaves the design undecided" 4 check design.fence -j 1
says 'line 9 first runs at'
says_not '  holds'
conclude
