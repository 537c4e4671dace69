#!/bin/sh
# SPDX-License-Identifier: MIT
#
# judge_test.sh: schedules that an older judge has passed do not count as today's.
. sim/tests/outside.sh
releases=$tree/scenarios/tests/released
saved=$tree/fuzz/tests/released
old='an earlier version judged some shards'

cp -R "$saved/b5ec8477/passed" "$saved/b5ec8477/seat.fence" "$saved/a0f25524/fenced.fence" .
check "a search finds harm in the schedules that b5ec8477 has passed" 1 fuzz seat.fence -j 1 -n 2000 --state passed
complains 'its counts begin again'
is_there passed/today.right-result.fence

set -- "$saved/b5ec8477/seat-1.shard" "$saved/b5ec8477/seat-2.shard"
check "the shards of b5ec8477 still merge, but count as not judged" 4 fuzz --merge "$@" -o merged.shard
complains "$old"
check "also after a merge" 4 fuzz --merge merged.shard

set -- fuzz fenced.fence -j 1 -n 600
for half in 1 2; do check "half $half of a search" 0 "$@" --shard $half/2 -o $half.shard; done
check "today's shards pass" 0 fuzz --merge 1.shard 2.shard
holds_not err "$old"
check "a shard of a0f25524 merges with one of today" 4 fuzz --merge "$saved/a0f25524/clean.shard" 2.shard -o mixed.shard
holds mixed.shard 'range 0 600'
check "and the result is not judged" 4 fuzz --merge mixed.shard
complains "$old"

# shellcheck disable=SC2046 # the words of a line
set -- $(tail -n 1 "$releases/releases.txt")
name="JUDGE_VERSION is raised if a fact or an answer of $1 has changed"
today=$(awk 'NR == 1 && $3 == "judge" { print $4 }' 1.shard)
corrections=$(cat "$releases/last/changes.txt" "$releases/last/changed_answers.txt" | grep -c '^[^#]')
least=$2
[ "$corrections" -eq 0 ] || least=$(($2 + 1))
if [ "$today" -ge "$least" ]; then good; else bad "raise it to $least in scenarios/src/runner/judgement.h"; fi
conclude
