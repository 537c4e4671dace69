#!/bin/sh
# SPDX-License-Identifier: MIT
#
# A run that ends too soon is played on in a copy: as long as a jump of a clock can delay something, and no longer.
# shellcheck source=/dev/null disable=SC2154,SC2034
. sim/tests/outside.sh

# design CLOCK LINE...: w pays after ten seconds on that clock, so each run ends before its work. If w has waited for
# over half an hour, it pays twice. That limit is data, because a long time in the program would lengthen every copy.
design() {
    cat >pay.fence <<END
fencepost 2
table jobs at db
  row a paid 0 due 0s patience 1800
node w other
until 5s
w:
  let tries = 0
  update jobs/a set due $1 + 10s
  repeat:
    wait 1s
    let tries = tries + 1
    update jobs/a set paid paid + 1 where due < $1
    on ok: break
    on failure: go on
  update jobs/a set paid paid + 1 where patience < tries
  on refused: go on
other:
  repeat every 1s: read jobs/a as seen
END
    shift
    printf '%s\n' "$@" >>pay.fence
}

for reader in 'now db' 'wall w'; do
    design "${reader% *}"
    check "work that waits for a clock that was set back is not missing ($reader)" 0 \
        run pay.fence --only "at 2s: wall ${reader#* } jumps -20m"
    says_not 'the result'
    check "harm that waits for such a clock is found ($reader)" 1 run pay.fence --only "at 2s: wall ${reader#* } jumps -1h"
    says 'jobs/a.paid ends as 2, not 1'
done

design now 'at 0s: wall db jumps +20m' 'at 2s: wall db jumps -20m'
check "work that waits for a reading from before a clock was corrected is not missing" 0 run pay.fence
says_not 'the result'

# count NAME LINE...: sets `events` to those of a search. With a clock that drifts, no idle round is skipped.
count() {
    name=$1
    shift
    design now 'at 1s: clock other drifts +100ppm' 'may delay up to 1ms' "$@"
    check "$name" 0 fuzz pay.fence -j 1 -n 20 --json
    events=$(sed -n 's/.*"events": *\([0-9]*\).*/\1/p' out)
}
count "a search without a jump"
plain=$events
count "a jump of a clock that nobody reads makes no copy longer" 'at 2s: wall w jumps -10h'
if [ "$events" -lt $((plain * 11 / 10)) ]; then good; else bad "$events events, and $plain without the jump"; fi
count "the events of copies are counted" 'at 2s: wall db jumps -20m'
if [ "$events" -gt $((plain * 11 / 10)) ]; then good; else bad "$events events, and $plain without the jump"; fi

conclude
