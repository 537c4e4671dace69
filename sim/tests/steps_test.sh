#!/bin/sh
# In CI, a test that is skipped for a missing package fails. Elsewhere it only counts as skipped.
. sim/tests/outside.sh

counts() { # NAME ALLOWED-SKIPS COMMAND LAST-LINE
    name=$1
    # shellcheck disable=SC2016 # the inner shell expands them
    BUILD=$work ALLOWED_SKIPS=$2 sh -c '. "$0/.make/steps.sh"; step one sh -c "$1"; finish' "$tree" "$3" >out
    says "$4"
}
in_ci=$tree/.ci/allowed_skips.txt
missing='echo skipped: vim is missing; echo 2 passed, 0 failed, 1 skipped'
counts 'a missing package outside CI' '' "$missing" '2 passed, 0 failed, 1 skipped'
counts 'a missing package in CI' "$in_ci" "$missing" '2 passed, 1 failed'
says 'CI must run this, but it was skipped: vim is missing'
counts 'a skip that the test does not count' "$in_ci" 'echo done; echo skipped: no lcov here' '1 failed'
counts 'a skip without a reason' "$in_ci" 'exit 77' '1 failed'
counts 'a skip that no package cures' "$in_ci" 'echo skipped: this is not root; exit 77' '0 failed, 1 skipped'

printf '%s\n' "cd '$tree' && . sim/tests/outside.sh" 'check "a command" 2 nonsense' 'complanis nonsense' conclude >misspelt_test.sh
name="a misspelt assertion fails its test"
FENCEPOST=$fencepost sh misspelt_test.sh >out 2>err
says '1 passed, 1 failed'
printf '%s\n' 'complanis nonsense' 'echo 1 passed, 0 failed' >plain_test.sh
counts 'so it does in a test without these helpers' '' 'sh plain_test.sh' '1 passed, 1 failed'
conclude
