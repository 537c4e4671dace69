#!/bin/sh
# SPDX-License-Identifier: MIT
#
# `run`, `fuzz` and `exhaust` name the harm that `check` finds, and none of them blames a retry that `until` cuts off.
# shellcheck source=/dev/null disable=SC2154,SC2034
. sim/tests/outside.sh
cp "$tree"/reports/tests/check/verdicts/lock-only.fence "$tree"/reports/tests/check/verdicts/until-cuts-the-retry.fence .

# shellcheck disable=SC2086 # $search is a list of words
for search in 'fuzz -j 1 -n 2000' 'exhaust --faults 1'; do
    check "$search fails on the harm of a lock that protects no data" 1 $search lock-only.fence --json
    says '"severity":"harm"'
    check "$search finds it with --find harm too" 1 $search lock-only.fence --find harm -o found.fence
    check "the file that $search found replays the harm" 0 run found.fence --json
    says '"severity":"harm"'
    check "$search lets a retry finish" 0 $search until-cuts-the-retry.fence --json
    says '"severity":"none"'
done

cat >same.fence <<'END'
fencepost 2
lock a central ttl 10s
store db
store other
node w1 w2 z1 z2
w1:
  acquire a
  work 15s
  write db/x "done"
  release a
w2:
  wait 11s
  acquire a
  write db/x "done"
  release a
z1: write other/k 1
z2: write other/k 2
before a grants w1: crash z1 for 20s
before db commits w1: crash w1 for 5s
after w1 crashes: crash w2 for 5s
after a expires w1 #2: crash z1 for 5s
after w2 asks a #2: crash z2 for 5s
END
check "restarts of unrelated nodes do not take the excuse of a stale write away" 1 run same.fence --json
says '"severity":"broken-promise"'
sed 's/"done"/me/' same.fence >different.fence
check "nor do they give one" 1 run different.fence --json
says '"severity":"harm"'
check "check does not say that an excused rule is never broken" 4 check same.fence
says 'no-stale-write can break, but'
conclude
