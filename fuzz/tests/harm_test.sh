#!/bin/sh
# SPDX-License-Identifier: MIT
#
# `run`, `fuzz` and `exhaust` name the harm that `check` finds, and none of them blames a retry that `until` cuts off.
# shellcheck source=/dev/null disable=SC2154,SC2034
. sim/tests/outside.sh
cp "$tree"/reports/check/verdicts/lock-only.fence "$tree"/reports/check/verdicts/until-cuts-the-retry.fence .

# shellcheck disable=SC2086 # $search is a list of words
for search in 'fuzz -j 1 -n 2000' 'exhaust --faults 1'; do
    check "$search names a wrong result, and keeps its status" 0 $search lock-only.fence --json
    says '"severity":"harm"'
    check "$search fails on it with --find harm" 1 $search lock-only.fence --find harm -o found.fence
    check "the file that $search found replays the harm" 0 run found.fence --json
    says '"severity":"harm"'
    check "$search lets a retry finish" 0 $search until-cuts-the-retry.fence --json
    says '"severity":"none"'
done
conclude
