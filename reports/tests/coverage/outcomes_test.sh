#!/bin/sh
# SPDX-License-Identifier: MIT
#
# outcomes_test.sh: each outcome that `coverage` lists happens under its fault, and `test` lines can reach them all.
# Slow: it works out the table of every lesson twice.
# shellcheck disable=SC2016 # backticks are part of the answers
. sim/tests/outside.sh

for lesson in "$tree"/scenarios/lessons/*.fence; do
    if samples; then
        case ${lesson##*/} in 01-* | 06-* | 09-* | 13-*) ;; *) continue ;; esac
    fi
    cp "$lesson" lesson.fence
    check "the outcomes of ${lesson##*/}" 0 coverage lesson.fence --case yours --verbose -j 1
    says '[ ] '
    says 'HARM: it can '
    name="each fault of ${lesson##*/} leads to its outcome in the trace"
    if ! command -v python3 >/dev/null; then
        skip "python3 is missing"
    elif python3 -B "$tree/reports/tests/coverage/outcomes_seen.py" "$fencepost" lesson.fence <out >err 2>&1; then
        good
    else
        bad "it does not"
    fi
    sed -n 's/^ \{10\}//p' out >>lesson.fence
    check "the faults of ${lesson##*/} as tests reach every outcome" 0 coverage lesson.fence --case yours -j 1
    says 'Your tests reach all'
    check "those tests change no run" 0 run lesson.fence
    cp "$lesson" "${lesson##*/}"
    "$fencepost" run --grade "${lesson##*/}" >graded 2>&1
    cp lesson.fence "${lesson##*/}"
    "$fencepost" run --grade "${lesson##*/}" >out 2>&1
    name="those tests change no grade"
    same graded out
done

cat >base.fence <<'END'
fencepost 2
lock l central ttl 3s
store db
node a b
a, b:
  acquire l
  write db/x me
  on timeout: go on
  release l
may pause a b up to 6s
may drop
END
with() { { cat base.fence && printf '%s\n' "$@"; } >design.fence; }

with
check "a file without tests gets an example" 0 coverage design.fence -j 1
says 'add this line'
with 'test after a writes db/x: pause a for 6s' 'test before a writes db/x: pause a for 1s'
check "a file with tests gets none, but learns what they reached and why they missed" 0 coverage design.fence -j 1
says_not 'add this line'
says 'The test in line 12 reaches: line 6 takes over'
says '`after a writes db/x` is the sending of the request of line 7, and not its commit'
says 'The test in line 13 reaches nothing new'
says 'stops for 1s, which is shorter than the lease'
tested=$(sed -n '1s/.*reach \([0-9]* of [0-9]*\) outcomes.*/\1/p' out)
check "the overview has the same count" 0 coverage design.fence base.fence -j 1
says "  ${tested:-no count}  "
with 'ignore db' 'ignore rule no-stale-write'
check "an ignored store has no outcomes" 0 coverage -v design.fence -j 1
says_not 'write db/x'

with 'test before a writes db/x: pause a for 5s'
check "a test reaches the outcome that does harm" 0 coverage design.fence -o pages -j 1
says 'One tested outcome does harm'
says '[x] runs after the lease has ended'
holds pages/index.html 'line 7: after the lease, tested, does harm'
name='the tracefile of the tests has a branch for each outcome, and no count for what only other faults reach'
outcomes=$(sed -n 's/^Your tests reach \([0-9]*\) of \([0-9]*\) .*/\1 \2/p' out)
branches=$(awk -F '[:,]' '$1 == "BRDA" && $3 == 1 { n++; hit += $5 > 0 } END { print hit, n }' pages/index.tests/*.info)
if [ "$outcomes" = "$branches" ]; then good; else bad "$branches, not $outcomes"; fi
holds pages/index.tests/1-*.info 'DA:8,0'
holds pages/index.lcov/1-*.info 'TN:message_lost'

with 'test before a writes db/x #2: pause a for 5s'
check "a test whose event never happens" 0 coverage design.fence -j 1
says 'design.fence:12:6: this fault never strikes, because its event never happens'
with 'test at 1m: drop a -> db'
check "a test that meets no message" 0 coverage design.fence -j 1
says 'no such message is sent'
with 'test at 0s: pause b for 1s'
check "a test that changes nothing" 0 coverage design.fence -j 1
says 'every line ends as it does without faults'
with 'at 0s: crash a' 'before a writes db/x: pause a for 5s'
check "a fault that another gets in the way of" 0 coverage design.fence -j 1
says 'design.fence:13:1: this fault never strikes, because the other faults of its run get in the way'
with 'test at 0s: pause b for 1s' '  at 1s: puase a for 5s'
check "an error in a test" 2 coverage design.fence -j 1
complains "design.fence:13:10: error: unknown"
complains "did you mean 'pause'"
with 'test pause a'
check "a test without a moment" 2 run design.fence
complains 'design.fence:12:6: error: expected'
printf '%s\n' 'fencepost 2' 'store db' 'node test' 'test:' '  write db/x 1' 'test at 0s: pause test for 1s' >design.fence
check "a node may be called test" 0 run design.fence
printf '%s\n' 'fencepost 2' 'store db' 'node a' 'a:' '  write db/x 1' '  write db/y 1' 'test after db commits a: crash a' >design.fence
check "a crash between a commit and its answer follows a write that succeeded" 0 coverage -v design.fence -j 1
says '[x] succeeds, and then its worker crashes'
"$fencepost" new saga >saga.fence
check "a run that violates a line is blamed on that line, as its test would be" 0 coverage -v saga.fence --work 1% --no-fix
says '[x] is violated'
says_not 'makes the last change to a wrong result'
conclude
