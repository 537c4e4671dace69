#!/bin/sh
# SPDX-License-Identifier: MIT
#
# unfinished_test.sh: `coverage` calls the tests complete only after a search that ran to its end.
. sim/tests/outside.sh

is_undecided() {
    says "Coverage is undecided, because $1"
    holds page/index.html "Coverage is undecided, because $1"
    if grep -Eq 'reach all|Nothing is left' out page/index.html; then bad 'calls the tests complete'; else good; fi
}

check "a search that runs out of time" 0 coverage "$tree/scenarios/start/redis-lock.fence" -j 1 -t 1ms -o page
is_undecided '--time ran out'
conclude
