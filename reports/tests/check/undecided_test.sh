#!/bin/sh
# SPDX-License-Identifier: MIT
# shellcheck disable=SC2016 # backquotes are text here
#
# undecided_test.sh: UNDECIDED names its true cause, and its advice helps, and is nothing that the file has.
# Slow: it checks several designs.
. sim/tests/outside.sh
# shellcheck source=reports/tests/check/designs.sh
. "$tree/reports/tests/check/designs.sh"

# cron LINE...: one row for each minute. The first lines may go on with its loop.
cron() {
    design 'scenario "A table of cron runs"' 'case today with effect-key' 'table runs' 'node a b' 'until 3m' \
        'may step wall' 'always: expect effect "report" at most 100 times' \
        'a, b:' '  repeat every 1m:' '    let period = wall / 1m' \
        '    insert runs/[period] host me' '    on failure: continue' '    effect "report" key period' "$@"
}

cron
answers "a table with keys from the clock gets room for a jump" 4
says 'UNDECIDED, '

cron 'limit rows 20'
answers "a table that a jump fills is named, with that jump" 4
says 'some runs stopped early because a table was full; let the programs delete old rows.'
says ': wall '
says 'Runs went on until '
says_not 'until 5m`'
says_not 'raise `limit rows`'

cron '    delete runs/[period - 2]' '    on failure: go on' 'limit rows 20'
answers "deleting old rows lets the search finish" 4
says "Apart from that, no single fault that the \`may\` lines allow breaks a rule"
says_not "table was full"

cron '    expect period >= 720'
answers "harm is still found in the table with more rows" 1
eval "check 'its example replays' 0 $(sed -n 's/^Next: fencepost explain/explain/p' out)"
says 'assertion'

design 'scenario "Busy"' 'case today' 'store db' 'node a' 'until 1m' 'limit events 500' 'a:' \
    '  repeat every 100ms: write db/k 1'
answers "a run without faults that stops at a limit names it" 4
says 'the run without faults stops early because a run had too many events'
says_not 'add a line such as `until'

design 'scenario "Squares"' 'case today' 'node a' 'a:' '  let began = monotonic' '  work 1s' \
    '  let took = (monotonic - began) / 1ms' '  let square = took * took' '  expect square != 7' 'may pause'
answers "the line that multiplies a measured time is named" 4
says 'line 9 multiplies or divides by a measured time'
says_not 'too many ways'

conclude
