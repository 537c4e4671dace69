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
conclude
